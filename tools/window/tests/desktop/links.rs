//! Links to invites (`kukuri:`), as a browser opens them: by the program with the link as its argument.
//!
//! Owns that a link only shows something, and does not stay where other users of the machine can read it. Run
//! with `cargo xtask test desktop`.

use anyhow::ensure;
use kukuri_application::testing::deadline;
use kukuri_domain::{
    AuthorId,
    roster::{InviteSecret, Ticket},
    topic::GroupId,
};
use kukuri_window_harness::{
    notices::Desktop,
    window::{AppProfile, Screen, Window},
};
use nostr::key::Keys;
use tokio::time::timeout;

use super::keep;

fn link_to(topic: &str) -> anyhow::Result<String> {
    let ticket = Ticket {
        secret: InviteSecret::new([1; 32]).expect("it is a key"),
        group: GroupId([2; 32]),
        name: topic.parse()?,
        inviter: AuthorId(Keys::generate().public_key().to_bytes()),
        until: 0,
        once: true,
        peers: Vec::new(),
        appendix: Default::default(),
    };
    Ok(format!("kukuri:{}", *ticket.encode(false)?))
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_link_shows_its_invite() -> anyhow::Result<()> {
    let desktop = Desktop::start().await?;
    let screen = Screen::start().await?;
    let profile = AppProfile::on(&[])?
        .with_keys_and_topics(&["lobby"])
        .await?
        .with("DBUS_SESSION_BUS_ADDRESS", desktop.address());

    // The link starts the app, which has it no more among its arguments when it shows the invite.
    let link = link_to("boat-share")?;
    let window = Window::open_with(&screen, &profile, &[&link]).await?;
    let invite_to = async |topic: &str| {
        let dialog =
            format!("//*[@role='dialog' and contains(., 'Check this invite')]//bdi[.='{topic}']");
        window.find_by_path(&dialog).await
    };
    invite_to("boat-share").await?;
    keep(&window, "link-invite-en.png").await?;
    let arguments = std::fs::read(format!("/proc/{}/cmdline", window.process()))?;
    let arguments = String::from_utf8_lossy(&arguments);
    ensure!(!arguments.contains("kukuri1"), "{arguments}");
    window.click("Discard").await?;

    // While it runs, the first window takes the link.
    let open = async |link: &str| -> anyhow::Result<()> {
        let mut second = profile.desktop(&screen, &[link])?.spawn()?;
        ensure!(timeout(deadline(), second.wait()).await??.success());
        Ok(())
    };
    open(&link_to("family")?).await?;
    invite_to("family").await?;
    window.click("Discard").await?;
    open(&link[..60]).await?;
    window
        .wait_for_text("This invite link is incomplete.")
        .await?;

    // Nobody joined anything.
    let said = profile
        .kukuri(&["topic", "list", "--json"])?
        .output()
        .await?;
    let topics: serde_json::Value = serde_json::from_slice(&said.stdout)?;
    let names: Vec<_> = topics["topics"].as_array().into_iter().flatten().collect();
    ensure!(names.len() == 1 && names[0]["name"] == "lobby", "{topics}");
    window.quit().await
}

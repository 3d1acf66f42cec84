//! What only the desktop app's screens can do: name an admin, return as the owner, and erase a topic or the profile.
//!
//! Run with `cargo xtask test desktop`.

use anyhow::ensure;
use kukuri_application::testing::deadline;
use kukuri_harness::node::eventually;
use kukuri_window_harness::window::{AppProfile, Screen, Window};

use super::{
    devices::says,
    keep,
    names::{choose, kukuri},
};

const NO_DIALOG: &str = "return !document.querySelector('.dialog')";

/// Presses the last button of the dialog, once it can be pressed, and waits until the dialog has closed.
async fn confirm(window: &Window) -> anyhow::Result<()> {
    let button = window.find(".dialog-foot button:last-child:enabled");
    button.await?.click().await?;
    window.wait_for(NO_DIALOG).await
}

/// Leaves the private topic on screen, and opens it again among those that were left.
async fn leave_and_open(window: &Window) -> anyhow::Result<()> {
    choose(window, "Leave").await?;
    confirm(window).await?;
    let fold = window.find(".row-fold[aria-expanded=false]").await?;
    fold.click().await?;
    Ok(window.find(".row-fold + ul .row").await?.click().await?)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_an_owner_names_an_admin_leaves_and_returns() -> anyhow::Result<()> {
    let screen = Screen::start().await?;
    let mika = AppProfile::on(&[])?.with_keys_and_topics(&[]).await?;
    let ken = AppProfile::on(&[])?.with_keys_and_topics(&[]).await?;
    kukuri(&ken, &["identity", "name", "Ken"]).await?;
    kukuri(&mika, &["topic", "create", "family"]).await?;
    let window = Window::open(&screen, &mika).await?;
    window.find(".timeline textarea").await?;
    let at_ken = Window::open(&screen, &ken).await?;
    at_ken.named("New message or topic").await?;
    let ticket = kukuri(&mika, &["topic", "invite", "family"]).await?;
    says(&ken, &["topic", "accept", "--yes"], &ticket).await?;
    let invite = ["topic", "invite", "family"];
    ensure!(kukuri(&ken, &invite).await.is_err(), "he is no admin yet");

    let row = window.find_by_path("//*[@data-person and contains(., 'Ken')]");
    row.await?.click().await?;
    window.click("Make \u{2068}Ken\u{2069} an admin").await?;
    window.wait_for_text("Only the owner key can undo").await?;
    keep(&window, "owning-admin.png").await?;
    confirm(&window).await?;
    eventually(deadline(), async || Ok(kukuri(&ken, &invite).await.ok())).await?;

    leave_and_open(&window).await?;
    window.click("Return as the owner").await?;
    window.wait_for_text("All open invites stop").await?;
    keep(&window, "owning-return.png").await?;
    confirm(&window).await?;
    let composer = window.find(".timeline textarea").await?;
    composer.send_keys("back again\u{e007}").await?;
    eventually(deadline(), async || {
        let read = kukuri(&ken, &["read", "family"]).await?;
        Ok(read.contains("back again").then_some(()))
    })
    .await?;
    at_ken.quit().await?;
    window.quit().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_topics_and_then_the_profile_are_erased() -> anyhow::Result<()> {
    let screen = Screen::start().await?;
    let mika = AppProfile::on(&[])?;
    let mika = mika.with_keys_and_topics(&["lobby", "birds"]).await?;
    kukuri(&mika, &["topic", "create", "family"]).await?;
    let window = Window::open(&screen, &mika).await?;
    window.find(".timeline textarea").await?;
    let open = async |topic: &str| {
        kukuri(&mika, &["post", topic, "a heron", "--wait", "0"]).await?;
        let row = format!("nav bdi[title='{topic}']");
        window.find(&row).await?.click().await?;
        window.find(&format!("h1 bdi[title='{topic}']")).await?;
        window.find(".timeline article").await.map(drop)
    };
    let is_readable = async |topic: &str| {
        let read = kukuri(&mika, &["read", topic]).await;
        read.is_ok_and(|read| read.contains("a heron"))
    };

    open("family").await?;
    leave_and_open(&window).await?;
    window.click("Erase from this device").await?;
    window.wait_for_text("is deleted, too").await?;
    keep(&window, "owning-erase.png").await?;
    ensure!(is_readable("family").await);
    confirm(&window).await?;
    window
        .wait_for("return !document.querySelector('.row-fold')")
        .await?;
    ensure!(!is_readable("family").await);

    open("lobby").await?;
    ensure!(is_readable("lobby").await);
    choose(&window, "Leave").await?;
    window.find(".claims-tick input").await?.click().await?;
    confirm(&window).await?;
    window.wait_for_text("lobby\u{2069} is erased").await?;
    ensure!(!is_readable("lobby").await);

    window.click("Settings").await?;
    window.click("Devices and backup").await?;
    window.click("Erase this profile").await?;
    window.wait_for_text("knows of no backup").await?;
    let sure = window.find(".dialog .claims-tick input").await?;
    sure.click().await?;
    keep(&window, "owning-erase-profile.png").await?;
    ensure!(mika.home().join("vault").exists());
    confirm(&window).await?;
    window.wait_for_text("The profile is erased").await?;
    ensure!(!mika.home().join("vault").exists());
    window.quit().await
}

//! A community with a nuisance: Aoi founds it in the window, Ken and Nina are in terminals.
//!
//! Run with `cargo xtask test desktop`.

use std::{fs::File, process::Stdio};

use anyhow::{Context as _, ensure};
use kukuri_application::testing::deadline;
use kukuri_harness::node::eventually;
use kukuri_window_harness::{
    notices::Desktop,
    window::{AppProfile, Screen, Window},
};
use serde_json::Value;
use tokio::{process::Child, time::timeout};

use super::{
    family::{no_dialog, person, press, shows, use_tool},
    fill_in, keep, open_topic, post_with,
};

/// What a command prints.
async fn output(profile: &AppProfile, args: &[&str]) -> anyhow::Result<String> {
    let said = profile.kukuri(args)?.output().await?;
    ensure!(said.status.success(), "{args:?}: {said:?}");
    Ok(String::from_utf8(said.stdout)?.trim().to_owned())
}

/// Waits until `kukuri read` shows one text and lacks the other.
async fn reads(profile: &AppProfile, shown: &str, lacking: &str) -> anyhow::Result<()> {
    let read = eventually(deadline(), async || {
        let posts = output(profile, &["read", "birds"]).await?;
        Ok((posts.contains(shown) && !posts.contains(lacking)).then_some(()))
    });
    let read = read.await;
    read.with_context(|| format!("reading {shown:?} without {lacking:?}"))
}

/// Starts the node of somebody who knows the address of `near`.
async fn start(name: &str, near: &AppProfile) -> anyhow::Result<(AppProfile, Child)> {
    let status: Value = serde_json::from_str(&output(near, &["status", "--json"]).await?)?;
    let id = status["peer_id"].as_str().context("no id")?;
    let address = status["addresses"][0].as_str().context("no address")?;
    let profile = person(name).await?;
    let profile = profile.with("KUKURI_NETWORK__PEERS", &format!("{id}@{address}"));
    let log = profile.home().with_file_name("up.log");
    let mut up = profile.kukuri(&["up"])?;
    let node = up
        .stdin(Stdio::null())
        .stdout(File::create(&log)?)
        .spawn()?;
    eventually(deadline(), async || {
        Ok(std::fs::read_to_string(&log)?
            .contains("Ctrl-C")
            .then_some(()))
    })
    .await?;
    Ok((profile, node))
}

/// Chooses the item of a post's menu that begins with these words.
async fn choose(window: &Window, post: &str, item: &str) -> anyhow::Result<()> {
    use_tool(window, post, "More").await?;
    let item = format!("//*[@role='menuitem'][starts-with(normalize-space(.), '{item}')]");
    Ok(window.find_by_path(&item).await?.click().await?)
}

async fn timeline_lacks(window: &Window, text: &str) -> anyhow::Result<()> {
    let script =
        format!("return !document.querySelector('.timeline').innerText.includes({text:?})");
    window.wait_for(&script).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_community_survives_a_nuisance() -> anyhow::Result<()> {
    let desktop = Desktop::start().await?;
    let screen = Screen::start().await?;
    let aoi = person("Aoi").await?;
    let aoi = aoi.with("DBUS_SESSION_BUS_ADDRESS", desktop.address());
    output(&aoi, &["topic", "join", "birds"]).await?;
    let window = Window::open(&screen, &aoi).await?;
    open_topic(&window, "birds").await?;
    let ((ken, _kens_node), (nina, _ninas_node)) =
        tokio::try_join!(start("Ken", &aoi), start("Nina", &aoi))?;
    output(&ken, &["topic", "join", "birds"]).await?;
    output(&ken, &["post", "birds", "Good morning"]).await?;
    post_with(&window, "Good morning").await?;
    window.wait_for_text("1 person wrote this week").await?;

    // One dialog founds it, describes it, welcomes Ken and posts the link.
    window.click("Start a community").await?;
    fill_in(&window, "#community-about", "Birds of the river. Be kind.").await?;
    shows(&window, ".community-candidates", "Good morning").await?;
    press(&window, ".community-candidates .checkbox").await?;
    keep(&window, "community-found.png").await?;
    window.click("Start").await?;
    no_dialog(&window).await?;
    shows(&window, ".community-about", "Be kind.").await?;
    let link = window
        .find(".timeline [data-address]")
        .await?
        .text()
        .await?;
    ensure!(link == output(&aoi, &["topic", "link", "birds"]).await?);

    // Nina comes by the link. Her first post waits until she is welcomed.
    output(&nina, &["topic", "join", &link, "--yes"]).await?;
    reads(&nina, "Good morning", "Buy").await?;
    output(&nina, &["post", "birds", "A heron! More in #herons"]).await?;
    window.named("1 newcomer waits").await?;
    timeline_lacks(&window, "A heron!").await?;
    window.click("1 newcomer waits").await?;
    shows(&window, ".dialog", "A heron!").await?;
    keep(&window, "community-newcomers.png").await?;
    press(&window, ".community-decide .button").await?;
    window.wait_for_text("Nobody waits.").await?;
    press(&window, ".dialog-head .icon-button").await?;
    post_with(&window, "A heron!").await?;

    // Ken turns rude. First a post of his is hidden, then he is.
    for text in ["Buy my pills", "You are all fools"] {
        output(&ken, &["post", "birds", text]).await?;
    }
    reads(&nina, "all fools", "newcomer").await?;
    choose(&window, "Buy my pills", "Hide this message").await?;
    shows(&window, ".timeline .post-deleted", "Hidden by Aoi").await?;
    timeline_lacks(&window, "Buy my pills").await?;
    keep(&window, "community-hidden-post.png").await?;
    choose(&window, "all fools", "Hide \u{2068}Ken").await?;
    timeline_lacks(&window, "all fools").await?;
    reads(&nina, "A heron!", "all fools").await?;

    // Who hid him is on record, and the plain topic has every word.
    press(&window, "#open-hidden").await?;
    shows(&window, ".community-list", "Hidden by Aoi").await?;
    keep(&window, "community-hidden.png").await?;
    press(&window, ".dialog .segment:last-child").await?;
    shows(&window, ".community-list", "You are all fools").await?;
    keep(&window, "community-all-posts.png").await?;
    press(&window, ".dialog-head .icon-button").await?;

    // Nobody owns the name: Ken founds his own community. His link asks before it replaces Aoi.
    output(&ken, &["topic", "founder", "birds", "--me", "--yes"]).await?;
    let his = output(&ken, &["topic", "link", "birds"]).await?;
    let mut second = aoi.desktop(&screen, &[&his])?.spawn()?;
    ensure!(timeout(deadline(), second.wait()).await??.success());
    shows(&window, ".dialog", "Follow this founder in birds?").await?;
    keep(&window, "community-other-founder.png").await?;
    window.click("Only open the topic").await?;
    no_dialog(&window).await?;
    ensure!(link == output(&aoi, &["topic", "link", "birds"]).await?);
    window.quit().await
}

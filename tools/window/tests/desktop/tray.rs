//! The desktop app without its window: in the tray of a desktop of the test's own, and on one that has no
//! tray.
//!
//! Run with `cargo xtask test desktop`.

use anyhow::ensure;
use kukuri_application::testing::deadline;
use kukuri_harness::node::{NodeOptions, TestNode, eventually};
use kukuri_infra_iroh::testnet::PrivateDht;
use kukuri_window_harness::{
    notices::Desktop,
    tray::Tray,
    window::{AppProfile, Screen, Window},
    x11,
};
use tokio::time::timeout;

use super::{devices::says, keep};

/// What the switch in the settings writes.
pub(super) const KEEP_RUNNING: &str = r#"{"keep_running":true,"is_started":true,"language":"en"}"#;

/// A profile in one topic that keeps running, on this desktop.
async fn profile(dht: &PrivateDht, desktop: &Desktop) -> anyhow::Result<AppProfile> {
    let profile = AppProfile::on(&dht.bootstrap())?
        .with("DBUS_SESSION_BUS_ADDRESS", desktop.address())
        .with_keys_and_topics(&["mesh-lab"])
        .await?;
    std::fs::write(profile.home().join("desktop.json"), KEEP_RUNNING)?;
    Ok(profile)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_it_runs_on_in_the_tray() -> anyhow::Result<()> {
    let dht = PrivateDht::start(10, None).await?;
    let screen = Screen::start().await?;
    let desktop = Desktop::start().await?;
    let tray = Tray::start(desktop.address()).await?;
    let profile = profile(&dht, &desktop).await?;

    // At a login nothing is shown but the icon.
    let mut app = profile.desktop(&screen, &["--in-tray"])?.spawn()?;
    let process = app.id().expect("it runs");
    let is_shown = async |wanted: bool| {
        eventually(deadline(), async || {
            let is_shown = x11::is_shown(screen.display(), process)?;
            Ok((is_shown == wanted).then_some(()))
        })
        .await
    };
    eventually(deadline(), async || Ok(tray.item())).await?;
    ensure!(
        !x11::is_shown(screen.display(), process)?,
        "it has a window"
    );
    let labels: Vec<String> = tray
        .menu()
        .await?
        .into_iter()
        .map(|(_, label)| label)
        .collect();
    ensure!(labels == ["Open kukuri", "Inbox", "", "Quit"], "{labels:?}");

    // A click brings the window, and closing it does not end the program.
    tray.click().await?;
    is_shown(true).await?;
    x11::close(screen.display(), process)?;
    is_shown(false).await?;
    ensure!(app.try_wait()?.is_none(), "it ended");

    // Somebody writes to its user: the desktop is told, and the icon counts.
    let topic = "mesh-lab".parse()?;
    let ren = TestNode::start(NodeOptions::on(&dht)).await?;
    ren.join_and_meet(&topic, deadline()).await?;
    let said = profile
        .kukuri(&["post", "mesh-lab", "who comes?"])?
        .output()
        .await?;
    ensure!(said.status.success(), "{said:?}");
    let question = eventually(deadline(), async || {
        let posts = ren.posts(&topic).await?;
        let found = posts
            .iter()
            .find(|post| post.event.content() == "who comes?");
        Ok(found.map(|post| post.event.id()))
    })
    .await?;
    ren.client().reply(&topic, question, "I do").await?;
    let notice = eventually(deadline(), async || Ok(desktop.told().pop())).await?;
    eventually(deadline(), async || {
        Ok((tray.tool_tip().await? == "1 unread").then_some(()))
    })
    .await?;

    // A click on the notification brings the window back.
    desktop.click(&notice).await?;
    is_shown(true).await?;
    x11::close(screen.display(), process)?;
    is_shown(false).await?;

    // So does a click that overtakes the desktop's answer to the notification.
    desktop.click_next();
    ren.client().reply(&topic, question, "at six").await?;
    is_shown(true).await?;
    x11::close(screen.display(), process)?;
    is_shown(false).await?;

    // A second start brings the window back, and the menu ends the program.
    let mut second = profile.desktop(&screen, &[])?.spawn()?;
    ensure!(timeout(deadline(), second.wait()).await??.success());
    is_shown(true).await?;
    tray.choose("Quit").await?;
    ensure!(timeout(deadline(), app.wait()).await??.success());
    ren.shutdown().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_tray_that_comes_later_gets_the_icon() -> anyhow::Result<()> {
    let desktop = Desktop::start().await?;
    let screen = Screen::start().await?;
    let profile = AppProfile::on(&[])?
        .with("DBUS_SESSION_BUS_ADDRESS", desktop.address())
        .with_keys_and_topics(&[])
        .await?;
    let window = Window::open(&screen, &profile).await?;
    eventually(deadline(), async || {
        Ok(x11::is_shown(screen.display(), window.process())?.then_some(()))
    })
    .await?;
    let tray = Tray::start(desktop.address()).await?;
    eventually(deadline(), async || Ok(tray.item())).await?;
    tray.choose("Quit").await?;
    window.wait_for_end().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_without_a_tray_it_ends_with_its_window() -> anyhow::Result<()> {
    let dht = PrivateDht::start(10, None).await?;
    let screen = Screen::start().await?;
    let desktop = Desktop::start().await?;
    let profile = profile(&dht, &desktop).await?;
    let mut command = profile.desktop(&screen, &[])?;
    let app = command.stderr(std::process::Stdio::piped()).spawn()?;
    let process = app.id().expect("it runs");
    eventually(deadline(), async || {
        Ok(x11::is_shown(screen.display(), process)?.then_some(()))
    })
    .await?;
    x11::close(screen.display(), process)?;
    let said = timeout(deadline(), app.wait_with_output()).await??;
    ensure!(said.status.success(), "{said:?}");
    let said = String::from_utf8_lossy(&said.stderr);
    ensure!(!said.to_lowercase().contains("tray"), "{said}");
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_the_first_closing_asks_whether_to_keep_running() -> anyhow::Result<()> {
    let desktop = Desktop::start().await?;
    let screen = Screen::start().await?;
    let tray = Tray::start(desktop.address()).await?;
    let profile = AppProfile::on(&[])?
        .with("DBUS_SESSION_BUS_ADDRESS", desktop.address())
        .with_keys_and_topics(&[])
        .await?;
    says(&profile, &["topic", "create", "family"], "").await?;
    let window = Window::open(&screen, &profile).await?;
    window.find(".timeline textarea").await?;
    eventually(deadline(), async || Ok(tray.item())).await?;
    let is_shown = async |wanted: bool| {
        eventually(deadline(), async || {
            let is_shown = x11::is_shown(screen.display(), window.process())?;
            Ok((is_shown == wanted).then_some(()))
        })
        .await
    };

    x11::close(screen.display(), window.process())?;
    window.wait_for_text("kukuri can stay in the tray").await?;
    keep(&window, "closing.png").await?;
    let choose = "document.querySelector('.dialog .button-main').click()";
    window.run(choose, vec![]).await?;
    is_shown(false).await?;

    // The second time it does not ask.
    tray.click().await?;
    is_shown(true).await?;
    x11::close(screen.display(), window.process())?;
    is_shown(false).await?;
    tray.choose("Quit").await?;
    window.wait_for_end().await
}

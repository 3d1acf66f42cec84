//! A start at login that needs a passphrase, and the way on for somebody who forgot it.
//!
//! Run with `cargo xtask test desktop`.

use anyhow::{Context as _, ensure};
use kukuri_application::testing::deadline;
use kukuri_harness::node::eventually;
use kukuri_window_harness::{
    notices::Desktop,
    tray::Tray,
    window::{AppProfile, Screen, Window},
    x11,
};

use super::{keep, tray::KEEP_RUNNING};

/// A profile that keeps running in the tray, and whose passphrase has to be typed.
async fn locked(desktop: &Desktop) -> anyhow::Result<AppProfile> {
    let profile = AppProfile::on(&[])?
        .with("DBUS_SESSION_BUS_ADDRESS", desktop.address())
        .with_keys_and_topics(&["lobby"])
        .await?;
    std::fs::write(profile.home().join("desktop.json"), KEEP_RUNNING)?;
    let config = profile.home().join("config.toml");
    let text = std::fs::read_to_string(&config)?;
    let (typed, _) = text.split_once("passphrase_file").context("no file")?;
    std::fs::write(&config, typed)?;
    Ok(profile)
}

async fn wait_until_shown(screen: &Screen, process: u32) -> anyhow::Result<()> {
    eventually(deadline(), async || {
        Ok(x11::is_shown(screen.display(), process)?.then_some(()))
    })
    .await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_start_at_login_asks_for_the_passphrase() -> anyhow::Result<()> {
    let desktop = Desktop::start().await?;
    let screen = Screen::start().await?;
    let _tray = Tray::start(desktop.address()).await?;
    let profile = locked(&desktop).await?;
    let window = Window::open_with(&screen, &profile, &["--in-tray"]).await?;
    wait_until_shown(&screen, window.process()).await?;
    window.wait_for_text("Type the passphrase").await?;
    let text = window.text().await?;
    ensure!(!text.contains("terminal"), "{text}");
    keep(&window, "passphrase.png").await?;
    let field = window.find("[type=password]").await?;
    field.send_keys("correct horse\u{e007}").await?;
    window.find(".timeline textarea").await?;
    window.quit().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_forgotten_passphrase_starts_over() -> anyhow::Result<()> {
    let desktop = Desktop::start().await?;
    let screen = Screen::start().await?;
    let profile = locked(&desktop).await?;
    let window = Window::open_with(&screen, &profile, &["--in-tray"]).await?;
    wait_until_shown(&screen, window.process()).await?;
    window.click("I forgot the passphrase").await?;
    window.find(".claims-tick input").await?.click().await?;
    keep(&window, "start-over.png").await?;
    // The page ends with this click, so the driver must not wait for it.
    let erase = "setTimeout(() => document.querySelector('.button-danger').click(), 100)";
    window.run(erase, vec![]).await?;

    // The same process starts again, without the argument that would hide its window.
    let arguments = format!("/proc/{}/cmdline", window.process());
    eventually(deadline(), async || {
        let arguments = std::fs::read_to_string(&arguments)?;
        Ok((!arguments.contains("--in-tray")).then_some(()))
    })
    .await?;
    wait_until_shown(&screen, window.process()).await?;
    ensure!(!profile.home().join("vault").exists());
    window.quit().await?;
    let window = Window::open(&screen, &profile).await?;
    window
        .wait_for_text("Your key goes into an encrypted file")
        .await?;
    window.quit().await
}

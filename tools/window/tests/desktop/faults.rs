//! A real fault under a real window.
//!
//! Owns that the Connection view names it without the side panel. Run with `cargo xtask test desktop`.

use anyhow::ensure;
use kukuri_infra_iroh::{probe, testnet::PrivateDht};
use kukuri_window_harness::window::{AppProfile, Screen, Window};

use super::keep;

/// The node listens on loopback only. Its topic sees no more than that nobody else is there.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_the_connection_view_names_a_wrong_interface() -> anyhow::Result<()> {
    let usual = probe::usual_address().await;
    ensure!(usual.is_some(), "it needs an interface beside loopback");
    let screen = Screen::start().await?;
    let dht = PrivateDht::start(5, None).await?;
    let profile = AppProfile::on(&dht.bootstrap())?;
    let profile = profile.with_keys_and_topics(&["lobby"]).await?;
    let window = Window::open(&screen, &profile).await?;
    let close_panel = window.find("aside [aria-label='Close']").await?;
    close_panel.click().await?;
    window.find(".network-word").await?.click().await?;

    let notice = "//section[@class='connection']//div[\
        contains(., 'an interface by which nobody reaches it') and \
        contains(., 'Leave out network.bind')]";
    window.find_by_path(notice).await?;
    let is_closed = "return document.querySelector('.panel-advice') === null";
    window.wait_for(is_closed).await?;
    keep(&window, "fault-interface-en.png").await?;
    window.quit().await
}

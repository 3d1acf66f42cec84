//! The address of the phone app, whose change starts the window's node anew.
//!
//! Run with `cargo xtask test desktop`.

use std::net::{Ipv4Addr, UdpSocket};

use kukuri_window_harness::window::{AppProfile, Screen, Window};

use super::{
    devices::says,
    family::{no_dialog, press},
    post_with,
};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_goes_on_after_the_phone_app_got_its_address() -> anyhow::Result<()> {
    let screen = Screen::start().await?;
    // The new node needs the port of the old one.
    let address = UdpSocket::bind((Ipv4Addr::LOCALHOST, 0))?.local_addr()?;
    let profile = AppProfile::on(&[])?.with("KUKURI_NETWORK__BIND", &address.to_string());
    let profile = profile.with_keys_and_topics(&["lobby"]).await?;
    let window = Window::open(&screen, &profile).await?;
    press(&window, "button[aria-label*=phone]").await?;
    let field = window.find("input[placeholder='https://']").await?;
    field.send_keys("app.invalid").await?;
    window.click("Save").await?;
    let is_saved = "return !document.querySelector('.dialog [type=submit]')";
    window.wait_for(is_saved).await?;
    window.click("Done").await?;
    no_dialog(&window).await?;

    says(&profile, &["post", "lobby", "still here"], "").await?;
    post_with(&window, "still here").await?;
    window.quit().await
}

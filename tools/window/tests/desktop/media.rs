//! A video in the window, which reads and plays files in its own way.

use std::path::Path;

use anyhow::ensure;
use kukuri_window_harness::window::{AppProfile, Screen, Window};
use serde_json::json;

use super::{WATCH, devices::says, keep};

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_video_gets_a_poster_and_plays_in_place() -> anyhow::Result<()> {
    let clip = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../ui/tests/web/media/clip.webm");
    let clip = clip.canonicalize()?.display().to_string();
    let screen = Screen::start().await?;
    let profile = AppProfile::on(&[])?.with_keys_and_topics(&[]).await?;
    says(&profile, &["topic", "create", "family"], "").await?;
    let window = Window::open(&screen, &profile).await?;
    let attach = window.find(".composer-clip").await?;
    window.run(WATCH, vec![]).await?;

    attach.click().await?;
    screen
        .type_into_dialog("Attach photos or files", &clip)
        .await?;
    window.find(".tile img").await?;
    window.find(".composer-send").await?.click().await?;
    window.find(".video .picture[data-state=loaded]").await?;
    window.wait_for_text("0:06").await?;
    keep(&window, "media-poster-en.png").await?;

    window.find(".video-start").await?.click().await?;
    let plays = "return document.querySelector('video')?.currentTime > 0";
    window.wait_for(plays).await?;
    let seek =
        "const video = document.querySelector('video'); video.pause(); video.currentTime = 5";
    window.run(seek, vec![]).await?;
    let is_there = "const video = document.querySelector('video');
        return !video.seeking && video.currentTime >= 4";
    window.wait_for(is_there).await?;
    keep(&window, "media-playing-en.png").await?;

    let refused = "return window.__harm.filter((harm) => harm.startsWith('csp'))";
    let refused = window.run(refused, vec![]).await?;
    ensure!(refused == json!([]), "{refused}");
    window.quit().await
}

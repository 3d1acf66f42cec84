//! What the window takes while somebody scrolls through thousands of pictures.
//!
//! The pictures are the profile's own, so none needs a click. Each is shown for the first time, and the node
//! makes its preview only then.

use std::{path::Path, time::Duration};

use anyhow::{Context as _, ensure};
use image::{Rgb, RgbImage};
use kukuri_harness::{
    node::fresh_topic,
    stats::{Check, Report, Trials},
    usage::{family, share_mb},
};
use kukuri_window_harness::window::{AppProfile, Screen, Window, packaged_program};
use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};

/// 500 MiB, for the app with its node and its web view.
const MEMORY_MB_MAX: f64 = 524.0;

/// From a step of scrolling until a picture that came into view is loaded.
const PREVIEW_MAX: Duration = Duration::from_millis(100);

/// The most pictures that a post shows without a click.
const PER_POST: usize = 5;

/// Noise of this size makes a JPEG of about 30 kB.
const SIZE: (u32, u32) = (240, 180);

/// Scrolls up by one screen. Answers with the milliseconds that each new picture in view took, and whether
/// this is the first post.
const STEP: &str = r#"
    const answer = arguments[arguments.length - 1];
    const scroller = document.querySelector(".feed-scroll");
    const seen = (window.__seen ??= new Set());
    const began = performance.now();
    const took = [];
    const look = () => {
        const view = scroller.getBoundingClientRect();
        let isWaiting = false;
        for (const picture of scroller.querySelectorAll(".picture")) {
            const box = picture.getBoundingClientRect();
            if (box.bottom <= view.top || box.top >= view.bottom) continue;
            const source = picture.querySelector("img")?.src;
            if (picture.dataset.state !== "loaded") isWaiting = true;
            else if (!seen.has(source)) {
                seen.add(source);
                took.push(performance.now() - began);
            }
        }
        if (isWaiting) return requestAnimationFrame(look);
        answer({ took, isFirst: scroller.scrollTop === 0 && scroller.textContent.includes("post 0.") });
    };
    scroller.scrollTop -= scroller.clientHeight;
    requestAnimationFrame(() => requestAnimationFrame(look));
"#;

pub(crate) async fn measure(count: usize) -> anyhow::Result<Report> {
    let mut report = Report::begin(format!("the window, {count} pictures"));
    let screen = Screen::start().await?;
    let topic = fresh_topic();
    let profile = AppProfile::on(&[])?;
    let profile = profile.with_keys_and_topics(&[topic.as_str()]).await?;
    let program = packaged_program("kukuri-desktop")?;

    let window = Window::open_program(&screen, &profile, &program).await?;
    window.find(".timeline textarea").await?;
    let folder = tempfile::tempdir()?;
    for (number, pictures) in Vec::from_iter(0..count).chunks(PER_POST).enumerate() {
        let mut post = profile.kukuri(&["post", topic.as_str(), &format!("post {number}.")])?;
        for picture in pictures {
            let path = folder.path().join(format!("{picture}.jpg"));
            write_noise(&path, *picture as u64)?;
            post.arg("--attach").arg(path);
        }
        let posted = post.output().await?;
        ensure!(posted.status.success(), "{posted:?}");
    }
    window.quit().await?;

    let window = Window::open_program(&screen, &profile, &program).await?;
    window.find(".picture").await?;
    let memory =
        || -> anyhow::Result<f64> { family(window.process())?.into_iter().map(share_mb).sum() };
    let mut times = Trials::default();
    let mut most = memory()?;
    report.remark(format!("{most:.0} MB of memory before scrolling"));
    loop {
        let step = window.run_until_answered(STEP, vec![]).await?;
        for took in step["took"].as_array().context("no times")? {
            let took = took.as_f64().context("no time")?;
            times.push(Ok(Duration::from_secs_f64(took / 1_000.0)));
        }
        most = most.max(memory()?);
        if step["isFirst"] == true {
            break;
        }
    }
    window.quit().await?;
    report.trials("a picture in view until it is loaded", &times);
    report.check(Check::percentile(&times, 95, PREVIEW_MAX));
    report.check(Check::new(
        format!("at most {most:.0} MB of memory (target: under {MEMORY_MB_MAX} MB)"),
        most < MEMORY_MB_MAX,
    ));
    Ok(report)
}

fn write_noise(path: &Path, seed: u64) -> anyhow::Result<()> {
    let mut random = StdRng::seed_from_u64(seed);
    let picture = RgbImage::from_fn(SIZE.0, SIZE.1, |_, _| Rgb(random.random()));
    Ok(picture.save(path)?)
}

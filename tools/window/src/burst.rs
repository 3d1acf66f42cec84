//! Thousands of posts a second into a window while somebody types.
//!
//! Owns the scenario, for the test that nothing gets lost and the bench that says how it feels.

use std::{fs, path::Path, time::Duration};

use anyhow::{Context as _, ensure};
use kukuri_application::ports::{EventLog as _, Origin};
use kukuri_application::testing::deadline;
use kukuri_domain::{
    AuthorId, SignedEvent, TopicKeys, TopicName, UnixMs, VerifiedEvent, event::Draft,
};
use kukuri_harness::node::{NodeOptions, TestNode, eventually};
use kukuri_infra_iroh::testnet::PrivateDht;
use nostr::{event::SignEvent as _, key::Keys};
use rustix::{
    io::Errno,
    process::{Pid, setpriority_process},
};
use serde_json::json;
use tokio::time::Instant;

use crate::window::{AppProfile, Screen, Window};

/// Posts that come at once.
const POSTS: u64 = 20_000;

/// Of one author; a page of the timeline has several.
const AUTHORS: usize = 20;

/// Keys that are typed before.
const KEYS: usize = 20;

/// The niceness of the member's threads.
const OTHER_MACHINE_NICE: i32 = 15;

/// What a person notices of the burst.
#[derive(Debug, Clone, Copy)]
pub struct Burst {
    /// Posts that the window's node took in a second.
    pub rate: f64,
    /// Within this time 95 % of the frames came before the burst.
    pub before: Duration,
    /// Within this time 95 % of the frames came during the burst.
    pub usual: Duration,
    /// The longest time between two frames.
    pub longest: Duration,
}

/// Records the pauses between frames from now on.
const RECORD_FRAMES: &str = r#"
    window.__pauses = [];
    let last = performance.now();
    const frame = (now) => {
        window.__pauses.push(now - last);
        last = now;
        requestAnimationFrame(frame);
    };
    requestAnimationFrame(frame);
"#;

/// The pauses since the last call, up to the next frame: no frame may have come since.
const PAUSES: &str = r#"
    const answer = arguments[arguments.length - 1];
    requestAnimationFrame(() => answer(window.__pauses.splice(0)));
"#;

/// How many posts the node of the window has.
const COUNT: &str = r#"
    const [topic, answer] = arguments;
    window.__TAURI_INTERNALS__.invoke("request", { method: "topic.list", params: {} })
        .then((topics) => answer(topics.find((one) => one.name === topic)?.posts ?? 0));
"#;

/// How long 95 % of the frames took since the last call, and the longest one.
async fn frames(window: &Window) -> anyhow::Result<(Duration, Duration)> {
    let pauses = window.run_until_answered(PAUSES, vec![]).await?;
    let pauses = pauses.as_array().context("no list")?.iter();
    let mut pauses: Vec<f64> = pauses.filter_map(serde_json::Value::as_f64).collect();
    pauses.sort_by(f64::total_cmp);
    let longest = *pauses.last().context("no frame")?;
    let usual = pauses[pauses.len() * 95 / 100];
    Ok((of_ms(usual), of_ms(longest)))
}

fn of_ms(ms: f64) -> Duration {
    Duration::from_secs_f64(ms.max(0.0) / 1_000.0)
}

/// Genuine posts, a second apart.
fn posts(topic: &TopicName) -> anyhow::Result<Vec<VerifiedEvent>> {
    let authors: Vec<Keys> = (0..AUTHORS).map(|_| Keys::generate()).collect();
    let post = |(number, author): (u64, &Keys)| {
        let at = UnixMs(1_700_000_000_000 + number * 1_000);
        let draft = Draft::post(topic, &format!("number {number} of many"), at);
        let unsigned = draft.unsigned(AuthorId(author.public_key().to_bytes()))?;
        Ok(SignedEvent::new(author.sign_event(unsigned)?)?.verify()?)
    };
    (0..POSTS).zip(authors.iter().cycle()).map(post).collect()
}

/// The member stands for one on another machine: it takes no processor from the window.
fn leave_the_processor_to_others() -> anyhow::Result<()> {
    for thread in fs::read_dir("/proc/self/task")? {
        let id = thread?.file_name();
        let id = id.to_str().and_then(|id| Pid::from_raw(id.parse().ok()?));
        match setpriority_process(Some(id.context("no id of a thread")?), OTHER_MACHINE_NICE) {
            // It has ended.
            Ok(()) | Err(Errno::SRCH) => {}
            Err(error) => return Err(error.into()),
        }
    }
    Ok(())
}

/// Starts the app, types, lets a member send its posts and goes on typing until all are there.
///
/// # Errors
/// When a post or a letter is lost, or the newest post is not shown.
pub async fn into_window(app: &Path) -> anyhow::Result<Burst> {
    let dht = PrivateDht::start(10, None).await?;
    let screen = Screen::start().await?;
    let topic: TopicName = "mesh-lab".parse()?;
    let member = TestNode::start(NodeOptions::on(&dht)).await?;
    let id = TopicKeys::public(topic.clone()).id;
    member
        .database
        .commit(id, posts(&topic)?, Origin::Peer)
        .await?;

    let profile = AppProfile::on(&dht.bootstrap())?;
    let profile = profile.with_keys_and_topics(&[topic.as_str()]).await?;
    let window = Window::open_program(&screen, &profile, app).await?;
    leave_the_processor_to_others()?;
    window
        .find("nav bdi[title='mesh-lab']")
        .await?
        .click()
        .await?;
    let composer = window.find(".timeline textarea").await?;
    window.run(RECORD_FRAMES, vec![]).await?;
    let mut typed = String::new();
    for _ in 0..KEYS {
        composer.send_keys("m").await?;
        typed.push('m');
    }
    let (before_it, _) = frames(&window).await?;
    member.join(&topic).await?;

    let count = async || -> anyhow::Result<u64> {
        let count = window.run_until_answered(COUNT, vec![json!(topic)]).await?;
        count
            .as_u64()
            .with_context(|| format!("{count} is no number"))
    };
    let before = eventually(deadline(), async || {
        Ok(Some(count().await?).filter(|count| *count > 0))
    });
    let before = before.await?;
    let began = Instant::now();
    // Somebody goes on typing.
    let after = loop {
        let have = count().await?;
        if have == POSTS {
            break Instant::now();
        }
        ensure!(began.elapsed() < deadline(), "{have} of {POSTS} posts came");
        composer.send_keys("m").await?;
        typed.push('m');
    };
    let (usual, longest) = frames(&window).await?;
    let rate = (POSTS - before) as f64 / (after - began).as_secs_f64();
    let shown = composer.prop("value").await?;
    ensure!(shown.as_deref() == Some(&typed), "{shown:?} for {typed:?}");
    // And it shows the newest ones.
    window
        .wait_for_text(&format!("number {} of many", POSTS - 1))
        .await?;
    window.quit().await?;
    member.shutdown().await?;
    Ok(Burst {
        rate,
        before: before_it,
        usual,
        longest,
    })
}

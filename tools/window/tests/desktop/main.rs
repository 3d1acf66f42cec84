//! The desktop app in real windows: two people in two windows, with posts and with entries, one
//! beside a terminal, and posts that mean harm.
//!
//! Owns what a person does and sees there. Run with `cargo xtask test desktop`; with
//! `KUKURI_TEST_PICTURES=FOLDER` pictures of what is seen are kept there.

mod backup;
mod burst;
mod community;
mod devices;
mod family;
mod faults;
mod files;
mod frame;
mod links;
mod login;
mod media;
mod names;
mod notices;
mod owning;
mod phone_app;
mod private;
mod secrets;
mod theft;
mod tray;
mod typing;

use std::{collections::BTreeSet, path::PathBuf, process::Stdio, sync::Arc};

use anyhow::{Context as _, ensure};
use fantoccini::elements::Element;
use kukuri_application::ports::{EventLog as _, EventStore as _, Origin};
use kukuri_application::testing::deadline;
use kukuri_domain::{
    AuthorId, SignedEvent, TopicKeys, TopicName, UnixMs, VerifiedEvent, event::Draft,
};
use kukuri_harness::node::eventually;
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_infra_iroh::testnet::PrivateDht;
use kukuri_node::platform::SystemClock;
use kukuri_window_harness::{
    notices::Desktop,
    window::{AppProfile, Screen, Window, terminate},
};
use nostr::{event::SignEvent as _, key::Keys};
use serde_json::{Value, json};
use tokio::{
    io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines},
    process::ChildStdout,
    time::timeout,
};

/// A folder for pictures, if somebody wants them.
const PICTURES: &str = "KUKURI_TEST_PICTURES";

/// Posts that mean harm; the tests of the front end use the same.
const HOSTILE: &str = "../../ui/src/testing/hostile.json";

/// Looks without anything new, after which the end of a timeline is reached: older posts come by
/// the page.
const STILL_MAX: u32 = 20;

/// Ctrl and Enter, which post.
const CTRL_ENTER: &str = "\u{e009}\u{e007}\u{e000}";

/// An arrow, after which a post counts as chosen by the keyboard, so that single letters act on it.
const DOWN: &str = "\u{e015}";

/// The key that changes an entry.
const F2: &str = "\u{e032}";

/// The field for the own name at the first start.
const OWN_NAME: &str = "#first-name";

/// Records all that Rust gives to the page from now on: answers come by `fetch`, news by callbacks.
const RECORD: &str = r#"
    window.__received = [];
    const fetched = window.fetch.bind(window);
    window.fetch = async (...asked) => {
        const response = await fetched(...asked);
        response.clone().text().then((text) => window.__received.push(asked[0] + " " + text));
        return response;
    };
    const { callbacks } = window.__TAURI_INTERNALS__;
    for (const [id, callback] of [...callbacks]) {
        callbacks.set(id, (news) => {
            window.__received.push("news " + JSON.stringify(news));
            return callback(news);
        });
    }
"#;

/// What the controls of the first start are called in a language.
struct Words {
    language: &'static str,
    made_passphrase: &'static str,
    go_on: &'static str,
    add_topic: &'static str,
    open: &'static str,
}

const ENGLISH: Words = Words {
    language: "en",
    made_passphrase: "Keep it in a file, encrypted with a passphrase that kukuri makes",
    go_on: "Continue",
    add_topic: "Add a topic",
    open: "Open kukuri",
};

const JAPANESE: Words = Words {
    language: "ja",
    made_passphrase: "kukuri が作るパスフレーズで暗号化したファイルに保管する",
    go_on: "続ける",
    add_topic: "トピックを追加",
    open: "kukuri を開く",
};

async fn keep(window: &Window, name: &str) -> anyhow::Result<()> {
    match std::env::var_os(PICTURES) {
        Some(folder) => {
            // A message that passes by would cover the page.
            let close =
                "document.querySelectorAll('.toast .icon-button').forEach((b) => b.click())";
            window.run(close, Vec::new()).await?;
            let is_gone = "return document.querySelector('.toast') === null";
            window.wait_for(is_gone).await?;
            window.picture(&PathBuf::from(folder).join(name)).await
        }
        None => Ok(()),
    }
}

/// Without a keyring: the keys go into a file, with a passphrase beside it.
async fn keep_keys_in_file(window: &Window, words: &Words) -> anyhow::Result<()> {
    window.click(words.made_passphrase).await?;
    window.click(words.go_on).await
}

/// The paragraphs that run out of their box, or break within a word. WebKit breaks lines otherwise than
/// the browser of the pictures.
const BROKEN_TEXTS: &str = r"
    const top = (node, at) => {
        const range = new Range();
        range.setStart(node, at);
        range.setEnd(node, at + 1);
        return [...range.getClientRects()].at(-1)?.top;
    };
    const breaksInWord = (node) => [...(node.data ?? '').matchAll(/\p{L}(?=\p{L})/gu)]
        .some(({ index }) => top(node, index + 1) > top(node, index) + 8);
    return [...document.querySelectorAll('p')]
        .filter((p) => p.clientWidth > 1)
        .filter((p) => p.scrollWidth > p.clientWidth + 1 || [...p.childNodes].some(breaksInWord))
        .map((p) => p.textContent);";

/// From the first start to the timeline: the keys into a file, a name, one topic of one's own.
async fn start_as(window: &Window, words: &Words, name: &str, topic: &str) -> anyhow::Result<()> {
    keep_keys_in_file(window, words).await?;
    fill_in(window, OWN_NAME, name).await?;
    // The driver would not scroll it out from behind the button at the bottom.
    let look_around = "document.querySelector('[name=purpose][value=public]').click()";
    window.run(look_around, Vec::new()).await?;
    window.type_into(words.add_topic, topic).await?;
    let broken = window.run(BROKEN_TEXTS, Vec::new()).await?;
    ensure!(broken == serde_json::json!([]), "{broken}");
    keep(window, &format!("first-start-{}.png", words.language)).await?;
    window.click(words.open).await?;
    open_topic(window, topic).await
}

async fn open_topic(window: &Window, topic: &str) -> anyhow::Result<()> {
    let row = window.find(&format!("nav bdi[title='{topic}']")).await?;
    row.click().await?;
    window.find(".timeline textarea").await?;
    Ok(())
}

/// Writes into a composer and posts, by the keyboard alone.
async fn write(window: &Window, composer: &str, text: &str) -> anyhow::Result<()> {
    let field = window.find(composer).await?;
    field.send_keys(text).await?;
    field.send_keys(CTRL_ENTER).await?;
    Ok(())
}

/// The post with this text, as soon as it is in the timeline.
async fn post_with(window: &Window, text: &str) -> anyhow::Result<Element> {
    window
        .find_by_path(&format!("//article[contains(., '{text}')]"))
        .await
}

/// Two profiles on one private DHT, the second in Japanese, and a screen for their windows.
struct Setup {
    _dht: PrivateDht,
    screen: Screen,
    aya: AppProfile,
    ren: AppProfile,
}

impl Setup {
    /// Both have made their identities, joined one topic and found each other by its name.
    async fn with_two() -> anyhow::Result<(Self, Window, Window)> {
        let dht = PrivateDht::start(10, None).await?;
        let screen = Screen::start().await?;
        let place = Self {
            aya: AppProfile::on(&dht.bootstrap())?,
            ren: AppProfile::on(&dht.bootstrap())?.with("LANG", "ja_JP.UTF-8"),
            _dht: dht,
            screen,
        };
        let (aya, ren) = place.open().await?;
        start_as(&aya, &ENGLISH, "Aya Kitamura", "mesh-lab").await?;
        start_as(&ren, &JAPANESE, "田中 蓮", "mesh-lab").await?;
        aya.wait_for_text("1 person is online").await?;
        ren.wait_for_text("1 人がオンライン").await?;
        Ok((place, aya, ren))
    }

    async fn open(&self) -> anyhow::Result<(Window, Window)> {
        let aya = Window::open(&self.screen, &self.aya).await?;
        Ok((aya, Window::open(&self.screen, &self.ren).await?))
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_two_people_in_two_windows() -> anyhow::Result<()> {
    let (place, aya, ren) = Setup::with_two().await?;

    // A post, an answer to it, a reaction to the answer: each is seen on the other side.
    write(&aya, ".timeline textarea", "Does anybody have the antenna?").await?;
    let question = post_with(&ren, "the antenna?").await?;
    aya.find(".delivery[data-state=somebody]").await?;
    question.send_keys(&format!("{DOWN}r")).await?;
    ren.find(".reply-bar").await?;
    write(&ren, ".timeline textarea", "はい、明日持って行きます。").await?;
    aya.find(".timeline .reply-quote").await?;
    let line = aya.find("button.replies").await?;
    line.click().await?;
    let answer = aya
        .find_by_path("//section[contains(@class, 'thread')]//article[contains(., '明日持って')]")
        .await?;
    answer.send_keys(&format!("{DOWN}e")).await?;
    aya.find(".emoji-list [aria-label]").await?;
    fill_in(&aya, ".emoji-head input", "thumbs up").await?;
    aya.click("thumbs up").await?;
    ren.find(".reaction[aria-label^='👍']").await?;
    // Each knows the name that the other chose.
    aya.wait_for_text("田中 蓮").await?;
    ren.wait_for_text("Aya Kitamura").await?;
    keep(&aya, "thread-en.png").await?;
    keep(&ren, "thread-ja.png").await?;

    // After a restart everything is there again, and so are they.
    aya.quit().await?;
    ren.quit().await?;
    let (aya, ren) = place.open().await?;
    for window in [&aya, &ren] {
        open_topic(window, "mesh-lab").await?;
        let question = "//article[contains(., 'the antenna?') and contains(., 'Aya Kitamura')]";
        window.find_by_path(question).await?;
        window.find("button.replies").await?.click().await?;
        post_with(window, "明日持って").await?;
    }
    aya.find(".reaction-own[aria-label^='👍']").await?;
    ren.find(".reaction[aria-label^='👍']").await?;
    aya.wait_for_text("1 person is online").await?;
    aya.quit().await?;
    ren.quit().await
}

/// Where the page has the control with this name, in pixels from its corner.
async fn place_of(window: &Window, name: &str) -> anyhow::Result<(f64, f64, f64, f64)> {
    let control = window.named(name).await?;
    Ok(control.rectangle().await?)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_click_on_the_first_page_moves_nothing() -> anyhow::Result<()> {
    let dht = PrivateDht::start(1, None).await?;
    let screen = Screen::start().await?;
    let window = Window::open(&screen, &AppProfile::on(&dht.bootstrap())?).await?;
    keep_keys_in_file(&window, &ENGLISH).await?;
    let before = place_of(&window, ENGLISH.open).await?;
    window.find("h1").await?.click().await?;
    ensure!(place_of(&window, ENGLISH.open).await? == before);
    fill_in(&window, OWN_NAME, "Aya").await?;
    ensure!(place_of(&window, ENGLISH.open).await? == before);
    window.quit().await
}

/// Types into a field, in place of what stands there.
async fn fill_in(window: &Window, field: &str, text: &str) -> anyhow::Result<()> {
    let found = window.find(field).await?;
    found.clear().await?;
    Ok(found.send_keys(text).await?)
}

/// Alt and 2 open Entries, also while the topic has none.
async fn open_entries(window: &Window) -> anyhow::Result<()> {
    let composer = window.find(".timeline textarea").await?;
    Ok(composer.send_keys("\u{e00a}2\u{e000}").await?)
}

/// The row of an entry with this key and this value, as soon as it is in the table.
async fn entry_with(window: &Window, key: &str, value: &str) -> anyhow::Result<Element> {
    let path = format!("//*[@data-key='{key}' and contains(., '{value}')]");
    window.find_by_path(&path).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_entries_in_two_windows() -> anyhow::Result<()> {
    let (place, aya, ren) = Setup::with_two().await?;
    for window in [&aya, &ren] {
        open_entries(window).await?;
    }

    // An entry that one writes is in the other's table.
    aya.click("New value").await?;
    fill_in(&aya, "#entry-key", "rooftop/連絡先").await?;
    fill_in(&aya, "#entry-text", "内線 12").await?;
    aya.click("Write").await?;
    entry_with(&aya, "rooftop/連絡先", "内線 12").await?;
    let row = entry_with(&ren, "rooftop/連絡先", "内線 12").await?;
    aya.wait_for_text("held by 1").await?;

    // Both change it, each from what was there before: the second is shown the first, and decides.
    row.send_keys(F2).await?;
    fill_in(&ren, "#entry-text", "内線 13").await?;
    aya.click("Change the value").await?;
    fill_in(&aya, "#entry-text", "内線 14").await?;
    aya.click("Write").await?;
    entry_with(&ren, "rooftop/連絡先", "内線 14").await?;
    ren.click("書き込む").await?;
    ren.wait_for_text("その間にこのキーが書き換えられました")
        .await?;
    keep(&ren, "entry-changed-ja.png").await?;
    ren.click("自分の値で上書き").await?;
    entry_with(&aya, "rooftop/連絡先", "内線 13").await?;
    aya.wait_for_text("3 writes").await?;
    keep(&aya, "entries-en.png").await?;

    // A deletion is seen on the other side, and after a restart it is still so.
    aya.click("Delete the key").await?;
    aya.find("[role=dialog] .button-danger")
        .await?
        .click()
        .await?;
    ren.find(".entry-gone[data-key='rooftop/連絡先']").await?;
    ren.quit().await?;
    let ren = Window::open(&place.screen, &place.ren).await?;
    open_topic(&ren, "mesh-lab").await?;
    open_entries(&ren).await?;
    ren.wait_for_text("にはまだ値がありません").await?;
    aya.quit().await?;
    ren.quit().await
}

/// The next line with this part.
async fn next_line_with(
    lines: &mut Lines<BufReader<ChildStdout>>,
    part: &str,
) -> anyhow::Result<String> {
    let found = async {
        while let Some(line) = lines.next_line().await? {
            if line.contains(part) {
                return Ok(line);
            }
        }
        anyhow::bail!("it ended without {part:?}")
    };
    timeout(deadline(), found)
        .await
        .with_context(|| format!("{part:?} was not printed"))?
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_beside_a_terminal() -> anyhow::Result<()> {
    let dht = PrivateDht::start(10, None).await?;
    let screen = Screen::start().await?;
    let profile = AppProfile::on(&dht.bootstrap())?;
    let window = Window::open(&screen, &profile).await?;
    start_as(&window, &ENGLISH, "Aya Kitamura", "mesh-lab").await?;

    let other = AppProfile::on(&dht.bootstrap())?;
    let other = other.with_keys_and_topics(&[]).await?;
    let mut terminal = other
        .kukuri(&["join", "mesh-lab"])?
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()?;
    let mut typed = terminal.stdin.take().context("no standard input")?;
    let told = terminal.stdout.take().context("no standard output")?;
    let mut lines = BufReader::new(told).lines();
    window.wait_for_text("1 person is online").await?;
    typed.write_all("from the terminal\n".as_bytes()).await?;
    post_with(&window, "from the terminal").await?;
    // The name is another event than the post.
    eventually(deadline(), async || {
        let said = other.kukuri(&["peers", "--json"])?.output().await?;
        let is_named = String::from_utf8_lossy(&said.stdout).contains("Aya Kitamura");
        Ok(is_named.then_some(()))
    })
    .await?;
    write(&window, ".timeline textarea", "from the window").await?;
    let line = next_line_with(&mut lines, "from the window").await?;
    ensure!(line.contains("Aya Kit…"), "{line}");

    // The node of the window serves the commands of its profile.
    let said = profile.kukuri(&["status", "--json"])?.output().await?;
    let status: Value = serde_json::from_slice(&said.stdout)?;
    ensure!(status["pid"] == window.process(), "{status}");
    window.quit().await?;
    drop(typed);
    ensure!(timeout(deadline(), terminal.wait()).await??.success());

    // And a window on a profile whose node runs elsewhere is attached to it.
    let mut node = other.kukuri(&["up"])?.stdout(Stdio::piped()).spawn()?;
    let told = node.stdout.take().context("no standard output")?;
    // Read from until the end: a node that nobody listens to any more ends.
    let mut told = BufReader::new(told).lines();
    next_line_with(&mut told, "mesh-lab").await?;
    let window = Window::open(&screen, &other).await?;
    open_topic(&window, "mesh-lab").await?;
    post_with(&window, "from the window").await?;
    let id = node.id().context("the node ended")?;
    let attached = format!("runs in the background (process {id})");
    window.find(".network-word").await?.click().await?;
    window.wait_for_text(&attached).await?;
    window.quit().await?;
    ensure!(
        node.try_wait()?.is_none(),
        "the node goes on without the window"
    );

    // When that node ends, the window that used it starts one of its own.
    let window = Window::open(&screen, &other).await?;
    open_topic(&window, "mesh-lab").await?;
    window.find(".network-word").await?.click().await?;
    window.wait_for_text(&attached).await?;
    terminate(id)?;
    ensure!(timeout(deadline(), node.wait()).await??.success());
    window
        .wait_for(&format!(
            "return !document.body.innerText.includes({attached:?})"
        ))
        .await?;
    window.find(".head-back").await?.click().await?;
    write(&window, ".timeline textarea", "after the other node").await?;
    post_with(&window, "after the other node").await?;
    let said = other.kukuri(&["status", "--json"])?.output().await?;
    let status: Value = serde_json::from_slice(&said.stdout)?;
    ensure!(status["pid"] == window.process(), "{status}");
    window.quit().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_second_start_shows_its_topic_in_the_first_window() -> anyhow::Result<()> {
    let desktop = Desktop::start().await?;
    let screen = Screen::start().await?;
    let profile = AppProfile::on(&[])?
        .with_keys_and_topics(&["lobby", "mesh-lab"])
        .await?
        .with("DBUS_SESSION_BUS_ADDRESS", desktop.address());
    let window = Window::open(&screen, &profile).await?;
    open_topic(&window, "lobby").await?;
    for topic in ["mesh-lab", "tea-club"] {
        let mut second = profile.desktop(&screen, &[topic])?.spawn()?;
        ensure!(timeout(deadline(), second.wait()).await??.success());
        let shown = format!("[aria-current=page] bdi[title='{topic}']");
        window.find(&shown).await?;
    }
    window.quit().await
}

/// Texts and names that mean harm.
#[derive(serde::Deserialize)]
struct Corpus {
    posts: Vec<String>,
    names: Vec<String>,
}

/// A topic full of these posts, by authors with these names.
async fn fill(profile: &AppProfile, topic: &TopicName, corpus: &Corpus) -> anyhow::Result<()> {
    let clock = Arc::new(SystemClock::start());
    let path = profile.home().join("kukuri.db");
    let database = Database::open(&path, OpenOptions::default(), clock).await?;
    let id = TopicKeys::public(topic.clone()).id;
    let start = UnixMs(1_700_000_000_000);
    let authors: Vec<Keys> = corpus.names.iter().map(|_| Keys::generate()).collect();
    let mut events = Vec::new();
    for (author, name) in authors.iter().zip(&corpus.names) {
        let mut draft = Draft::post(topic, &json!({ "name": name }).to_string(), start);
        draft.kind = 0;
        events.push(signed(author, draft)?);
    }
    for ((text, author), n) in corpus.posts.iter().zip(authors.iter().cycle()).zip(1_u64..) {
        let at = UnixMs(start.0 + n * 60_000);
        events.push(signed(author, Draft::post(topic, text, at))?);
    }
    database.commit(id, events, Origin::Peer).await?;
    Ok(database.close().await?)
}

fn signed(author: &Keys, draft: Draft) -> anyhow::Result<VerifiedEvent> {
    let unsigned = draft.unsigned(AuthorId(author.public_key().to_bytes()))?;
    Ok(SignedEvent::new(author.sign_event(unsigned)?)?.verify()?)
}

/// Records each harm that a post could do in the page: open a dialog or a window, or load something.
/// The marker is gone if the page was left.
const WATCH: &str = r#"
    window.__harm = [];
    window.alert = window.prompt = window.confirm = () => window.__harm.push("dialog");
    window.open = (to) => { window.__harm.push("open " + to); return null; };
    addEventListener("securitypolicyviolation", (e) => window.__harm.push("csp " + e.blockedURI));
    new PerformanceObserver((list) => {
        for (const entry of list.getEntries())
            if (!/^(tauri|ipc):/.test(entry.name)) window.__harm.push("load " + entry.name);
    }).observe({ type: "resource", buffered: true });
    window.__marker = "the same page";
"#;

/// Returns the posts in view and the faults of their layout, then scrolls a step up (-1) or down (1).
const LOOK: &str = r#"
    const [direction, answer] = arguments;
    const scroller = document.querySelector(".feed-scroll");
    // New rows get their places just before a frame is painted, from an observer that runs before this one.
    new ResizeObserver((_, observer) => {
        observer.disconnect();
        const broken = [];
        if (document.documentElement.scrollWidth > innerWidth) broken.push("the page is too wide");
        const frame = scroller.getBoundingClientRect();
        const rows = [...scroller.querySelectorAll(".feed-row")];
        rows.sort((a, b) => a.getBoundingClientRect().top - b.getBoundingClientRect().top);
        let end = -Infinity;
        for (const row of rows) {
            const box = row.getBoundingClientRect();
            const id = row.querySelector("[data-id]").dataset.id;
            if (box.top < end - 1) broken.push("overlaps: " + id);
            if (row.scrollWidth > row.clientWidth + 1) broken.push("too wide: " + id);
            if (box.left < frame.left - 1 || box.right > frame.right + 1) broken.push("outside: " + id);
            if (row.querySelector("script, iframe, img, object, embed, link, style, form, a"))
                broken.push("an element of its own: " + id);
            end = box.bottom;
        }
        const before = scroller.scrollTop;
        scroller.scrollTop = before + direction * scroller.clientHeight * 0.8;
        // Two frames later the new rows are there and measured.
        requestAnimationFrame(() => requestAnimationFrame(() => answer({
            ids: rows.map((row) => row.querySelector("[data-id]").dataset.id),
            broken,
            moved: scroller.scrollTop !== before,
        })));
    }).observe(scroller);
"#;

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_hostile_posts_stay_text() -> anyhow::Result<()> {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join(HOSTILE);
    let corpus: Corpus = serde_json::from_slice(&std::fs::read(&path)?)?;
    let texts = &corpus.posts;
    ensure!(texts.len() >= 200, "{} posts", texts.len());
    let screen = Screen::start().await?;
    let profile = AppProfile::on(&[])?
        .with_keys_and_topics(&["hostile"])
        .await?;
    let topic: TopicName = "hostile".parse()?;
    fill(&profile, &topic, &corpus).await?;
    let window = Window::open(&screen, &profile).await?;
    window.find(".feed-row").await?;
    window.run(WATCH, vec![]).await?;
    let address = window.client().current_url().await?;

    // Every one is scrolled into view, upwards to the first, then downwards to the last.
    let mut seen = BTreeSet::new();
    for direction in [-1, 1] {
        let mut still = 0;
        while still < STILL_MAX {
            let args = vec![json!(direction)];
            let shown = window.run_until_answered(LOOK, args).await?;
            let ids = shown["ids"].as_array().context("no list")?;
            let before = seen.len();
            seen.extend(ids.iter().filter_map(Value::as_str).map(str::to_owned));
            ensure!(shown["broken"] == json!([]), "the layout broke: {shown}");
            let is_still = shown["moved"] == json!(false) && seen.len() == before;
            still = if is_still { still + 1 } else { 0 };
        }
    }
    ensure!(
        seen.len() == texts.len(),
        "{} of {} were shown",
        seen.len(),
        texts.len()
    );
    keep(&window, "hostile.png").await?;
    let harm = window.run("return window.__harm", vec![]).await?;
    ensure!(harm == json!([]), "{harm}");
    // The watch does work: the policy of the page refuses this load, and the watch records that.
    let load = "new Image().src = 'https://example.invalid/pixel.png'";
    window.run(load, vec![]).await?;
    window.wait_for("return window.__harm.length > 0").await?;
    let marker = window.run("return window.__marker", vec![]).await?;
    ensure!(marker == "the same page" && window.client().current_url().await? == address);
    window.quit().await
}

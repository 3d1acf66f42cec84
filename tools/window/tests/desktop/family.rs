//! A family's day in three windows, by mouse and keys: Mika and Yui in English, Ken in Japanese.
//!
//! Ken's desktop has a tray and takes notifications. Run with `cargo xtask test desktop`.

use std::time::Duration;

use anyhow::{Context as _, ensure};
use fantoccini::{
    Locator,
    actions::{InputSource as _, KeyAction, KeyActions, MouseActions, PointerAction},
    elements::Element,
};
use kukuri_application::testing::deadline;
use kukuri_harness::node::eventually;
use kukuri_window_harness::{
    notices::{Desktop, Notice},
    tray::Tray,
    window::{AppProfile, Screen, Window},
    x11,
};

use super::{devices::says, keep, open_topic, post_with};

const FAMILY: &str = "Kitamura Family";

const ENTER: &str = "\u{e007}";

/// Between two keys of a fast typist.
const KEY_PAUSE: Duration = Duration::from_millis(60);

const KENS_SETTINGS: &str = r#"{"language":"ja","theme":"dark","keep_running":true,
    "notification_text":true,"is_started":true}"#;

/// Types where the focus is.
async fn type_keys(window: &Window, text: &str) -> anyhow::Result<()> {
    let mut keys = KeyActions::new("keyboard".to_owned());
    for value in text.chars() {
        keys = keys.then(KeyAction::Down { value });
        keys = keys.then(KeyAction::Up { value }).pause(KEY_PAUSE);
    }
    Ok(window.client().perform_actions(keys).await?)
}

pub(super) async fn press(window: &Window, css: &str) -> anyhow::Result<()> {
    let pressed = window.find(css).await?.click().await;
    pressed.with_context(|| format!("clicking {css}"))
}

pub(super) async fn say(window: &Window, text: &str) -> anyhow::Result<()> {
    press(window, ".timeline textarea").await?;
    type_keys(window, &format!("{text}{ENTER}")).await
}

/// Points at a post, and clicks one of the tools that appear.
pub(super) async fn use_tool(window: &Window, text: &str, tool: &str) -> anyhow::Result<()> {
    let post = format!("//article[.//*[contains(@class, 'post-text')][contains(., '{text}')]]");
    let tool = format!("{post}//button[@aria-label='{tool}']");
    // The pointer can miss a post that is still moving into its place.
    let shown = eventually(deadline(), async || {
        let point = PointerAction::MoveToElement {
            element: window.find_by_path(&post).await?,
            duration: None,
            x: 0.0,
            y: 0.0,
        };
        let mouse = MouseActions::new("mouse".to_owned()).then(point);
        window.client().perform_actions(mouse).await?;
        Ok(window.client().find_all(Locator::XPath(&tool)).await?.pop())
    });
    let button = shown.await;
    let hovered = "return [...document.querySelectorAll(':hover')].map((one) => one.className)";
    let hovered = window.run(hovered, Vec::new()).await?;
    let button = button.with_context(|| format!("no {tool}; the pointer is over {hovered}"))?;
    Ok(button.click().await?)
}

/// Waits until the mark of an own post says who has it.
async fn has_mark(window: &Window, text: &str, state: &str) -> anyhow::Result<Element> {
    let mark = format!("//article[contains(., '{text}')]//*[@data-state='{state}']");
    window.find_by_path(&mark).await
}

/// Waits until an element shows the text, whatever marks isolate the names in it.
pub(super) async fn shows(window: &Window, css: &str, text: &str) -> anyhow::Result<()> {
    let script = format!(
        "return [...document.querySelectorAll({css:?})].some((element) => element.textContent\
         .replace(/\\p{{Cf}}/gu, '').replace(/\\s/gu, ' ').includes({text:?}))"
    );
    window.wait_for(&script).await
}

/// Shows that somebody sits at the window. Without input for a minute they are neither online nor reading.
async fn attend(window: &Window) -> anyhow::Result<()> {
    let input = "dispatchEvent(new Event('wheel')); return true";
    window.wait_for(input).await
}

pub(super) async fn no_dialog(window: &Window) -> anyhow::Result<()> {
    let is_closed = "return !document.querySelector('.dialog')";
    window.wait_for(is_closed).await
}

async fn found(window: &Window, topic: &str) -> anyhow::Result<()> {
    window.click("New message or topic").await?;
    window.click("New private topic").await?;
    press(window, "#join-name").await?;
    type_keys(window, &format!("{topic}{ENTER}")).await?;
    window.find(&format!("h1 bdi[title='{topic}']")).await?;
    no_dialog(window).await
}

/// The host makes an invite, and the guest pastes it. `words` are the guest's two buttons.
async fn bring_in(host: &Window, guest: &Window, words: [&str; 2]) -> anyhow::Result<()> {
    press(host, ".panel-actions .button").await?;
    host.click("Make the invite").await?;
    // The click can miss, because the line above changes when a member has the invite.
    let field = eventually(deadline(), async || {
        let fields = host.client().find_all(Locator::Css("#invite-text"));
        let field = fields.await?.pop();
        if field.is_none() {
            press(host, ".invite-made .details > .link").await?;
        }
        Ok(field)
    });
    let ticket = field.await?.prop("value").await?;
    let ticket = ticket.context("the invite has no text")?;
    for word in words {
        guest.click(word).await?;
    }
    guest.find("#join-invite").await?.send_keys(&ticket).await?;
    press(guest, ".dialog-foot .button-main").await?;
    guest.find(".safety-words").await?;
    press(guest, ".dialog-foot .button-main").await?;
    guest.find(&format!("h1 bdi[title='{FAMILY}']")).await?;
    host.wait_for_text("Used by").await?;
    host.click("Done").await?;
    no_dialog(host).await
}

pub(super) async fn person(name: &str) -> anyhow::Result<AppProfile> {
    let profile = AppProfile::on(&[])?.with_keys_and_topics(&[]).await?;
    says(&profile, &["identity", "name", name], "").await?;
    Ok(profile)
}

/// Ken's screen, tray and notifications.
struct KensDesktop<'a> {
    screen: &'a Screen,
    desktop: Desktop,
    tray: Tray,
}

impl KensDesktop<'_> {
    async fn is_shown(&self, ken: &Window, wanted: bool) -> anyhow::Result<()> {
        eventually(deadline(), async || {
            let is_shown = x11::is_shown(self.screen.display(), ken.process())?;
            Ok((is_shown == wanted).then_some(()))
        })
        .await
    }

    /// Ken looks at his window until nothing is unread.
    async fn read(&self, ken: &Window) -> anyhow::Result<()> {
        x11::focus(self.screen.display(), ken.process())?;
        attend(ken).await?;
        let counted = self.counts("").await;
        let shown = ken.text().await?;
        counted.with_context(|| format!("the window shows: {shown}"))
    }

    async fn close(&self, ken: &Window) -> anyhow::Result<()> {
        self.read(ken).await?;
        x11::close(self.screen.display(), ken.process())?;
        self.is_shown(ken, false).await
    }

    async fn notice(&self, body: &str) -> anyhow::Result<Notice> {
        let found = eventually(deadline(), async || {
            let mut told = self.desktop.told().into_iter();
            Ok(told.rfind(|notice| notice.body.starts_with(body)))
        });
        let found = found.await;
        found.with_context(|| format!("{body} is none of {:?}", self.desktop.told()))
    }

    async fn counts(&self, tool_tip: &str) -> anyhow::Result<()> {
        let said = eventually(deadline(), async || {
            Ok((self.tray.tool_tip().await? == tool_tip).then_some(()))
        });
        let said = said.await;
        let last = self.tray.tool_tip().await?;
        said.with_context(|| format!("the tray says {last:?}, not {tool_tip:?}"))
    }
}

/// Everybody is online: typing, marks, a reply to an older post, and a reaction.
async fn morning(mika: &Window, ken: &Window, yui: &Window) -> anyhow::Result<()> {
    attend(ken).await?;
    attend(yui).await?;
    shows(mika, ".head-status", "are online").await?;
    press(mika, ".timeline textarea").await?;
    type_keys(mika, "who is home for dinner?").await?;
    shows(yui, ".typing", "Mika is typing").await?;
    type_keys(mika, ENTER).await?;
    has_mark(mika, "for dinner?", "everybody").await?;
    let is_still = "return !document.querySelector('.typing')";
    yui.wait_for(is_still).await?;

    say(yui, "me, at ~~six~~ seven").await?;
    shows(ken, "article s, article del", "six").await?;
    use_tool(ken, "for dinner?", "返信").await?;
    ken.find(".reply-bar").await?;
    type_keys(ken, &format!("ピザを買って帰ります{ENTER}")).await?;
    shows(mika, ".timeline .reply-quote", "who is home for dinner?").await?;

    use_tool(mika, "ピザ", "React").await?;
    mika.find(".emoji-list [aria-label]").await?;
    type_keys(mika, "pizza").await?;
    mika.find(".emoji-list [aria-label=pizza]").await?;
    type_keys(mika, ENTER).await?;
    ken.find(".reaction[aria-label^='🍕'][aria-label*=Mika]")
        .await?;
    keep(mika, "family-en.png").await?;
    keep(ken, "family-ja.png").await
}

/// Ken's window is closed. Mika asks him to talk, and writes to him.
async fn evening(mika: &Window, ken: &Window, at_ken: &KensDesktop<'_>) -> anyhow::Result<()> {
    at_ken.close(ken).await?;
    let row = "//*[@data-person and contains(., '健')]";
    mika.find_by_path(row).await?.click().await?;
    let talk = "//*[@role='menuitem' and starts-with(normalize-space(.), 'Message ')]";
    mika.find_by_path(talk).await?.click().await?;
    press(mika, ".dialog textarea").await?;
    type_keys(mika, "are you there?").await?;
    press(mika, ".dialog-foot .button-main").await?;
    // The request has a notice of its own only if it arrives before the message.
    let request = at_ken.notice("are you there?").await?;
    ensure!(request.summary == "Mika", "{request:?}");
    at_ken.desktop.click(&request).await?;
    at_ken.is_shown(ken, true).await?;
    press(ken, ".inbox-answers .button").await?;
    ken.find("h1 bdi[title=Mika]").await?;
    mika.find("h1 bdi[title='健']").await?;
    shows(mika, ".head-status", "online").await?;
    // A message is read after a moment on screen, so Ken stays until Mika is told.
    at_ken.read(ken).await?;
    shows(mika, ".delivery-remark", "Read").await?;

    open_topic(ken, FAMILY).await?;
    at_ken.close(ken).await?;
    say(mika, "bring <b>milk</b> & eggs").await?;
    shows(mika, ".timeline", "健 has it").await?;
    let message = at_ken
        .notice("bring &lt;b&gt;milk&lt;/b&gt; &amp; eggs")
        .await?;
    ensure!(message.summary == "Mika" && message.has_icon, "{message:?}");
    at_ken.counts("未読 1 件").await?;
    at_ken.desktop.click(&message).await?;
    at_ken.is_shown(ken, true).await?;
    ken.find("h1 bdi[title=Mika]").await?;
    post_with(ken, "bring <b>milk</b> & eggs").await?;
    say(ken, "了解").await?;
    post_with(mika, "了解").await?;
    at_ken.read(ken).await?;
    shows(mika, ".delivery-remark", "Read").await?;
    keep(mika, "talk-en.png").await?;
    keep(ken, "talk-ja.png").await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_day_of_a_family() -> anyhow::Result<()> {
    let screen = Screen::start().await?;
    let desktop = Desktop::start().await?;
    let (mikas, kens, yuis) = tokio::try_join!(person("Mika"), person("健"), person("Yui"))?;
    let kens = kens.with("DBUS_SESSION_BUS_ADDRESS", desktop.address());
    std::fs::write(kens.home().join("desktop.json"), KENS_SETTINGS)?;
    let at_ken = KensDesktop {
        screen: &screen,
        tray: Tray::start(desktop.address()).await?,
        desktop,
    };
    let mika = Window::open(&screen, &mikas).await?;
    let ken = Window::open(&screen, &kens).await?;
    let yui = Window::open(&screen, &yuis).await?;
    found(&mika, FAMILY).await?;
    bring_in(&mika, &ken, ["新しいメッセージ・トピック", "招待を使う"]).await?;
    bring_in(&mika, &yui, ["New message or topic", "Use an invite"]).await?;
    morning(&mika, &ken, &yui).await?;

    // Yui is at school. A post waits for her, and reaches her when she is back.
    yui.quit().await?;
    attend(&ken).await?;
    shows(&mika, ".head-status", "健 is online").await?;
    say(&mika, "take the umbrella").await?;
    let mark = has_mark(&mika, "the umbrella", "somebody").await?;
    mark.click().await?;
    shows(
        &mika,
        ".receipts",
        "Yui gets it later, from any member who is online.",
    )
    .await?;
    keep(&mika, "family-receipts.png").await?;
    type_keys(&mika, "\u{e00c}").await?;
    let yui = Window::open(&screen, &yuis).await?;
    post_with(&yui, "the umbrella").await?;
    has_mark(&mika, "the umbrella", "everybody").await?;

    evening(&mika, &ken, &at_ken).await?;

    // One click invites somebody whom Mika knows.
    found(&mika, "Birthday").await?;
    press(&mika, ".panel-actions .button").await?;
    press(&mika, ".invite-known .button[aria-label*=Yui]").await?;
    let inbox = "//nav//button[contains(., 'Inbox')]";
    yui.find_by_path(inbox).await?.click().await?;
    press(&yui, ".inbox-answers .button").await?;
    yui.find("h1 bdi[title=Birthday]").await?;
    for window in [mika, ken, yui] {
        window.quit().await?;
    }
    Ok(())
}

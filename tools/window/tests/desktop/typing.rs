//! Fast typing, and a deletion just before the window closes.
//!
//! Run with `cargo xtask test desktop`.

use anyhow::ensure;
use kukuri_infra_iroh::testnet::PrivateDht;
use kukuri_window_harness::{
    window::{AppProfile, Screen, Window},
    x11,
};
use serde_json::json;

use super::keep;

const ENTER: &str = "\u{e007}";
const ESCAPE: &str = "\u{e00c}";

const TEXTS: &str = "[...document.querySelectorAll('.timeline article .post-text')]\
                     .map((text) => text.textContent)";

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_typing_on_after_enter_posts_each_line_once() -> anyhow::Result<()> {
    let screen = Screen::start().await?;
    let profile = AppProfile::on(&[])?
        .with_keys_and_topics(&["lobby"])
        .await?;
    let window = Window::open(&screen, &profile).await?;
    let field = window.find(".timeline textarea").await?;
    let typed = format!("ok{ENTER}yes{ENTER}see you at six{ENTER}and");
    field.send_keys(&typed).await?;
    window
        .wait_for(&format!("return {TEXTS}.length >= 3"))
        .await?;
    let texts = window.run(&format!("return {TEXTS}"), vec![]).await?;
    ensure!(texts == json!(["ok", "yes", "see you at six"]), "{texts}");

    // E would open the reactions, and R the thread.
    field.send_keys(&format!("{ESCAPE}rest")).await?;
    let draft = "return document.querySelector('.timeline textarea').value === 'andrest'";
    window.wait_for(draft).await?;
    keep(&window, "typing.png").await?;
    window.quit().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_post_deleted_just_before_the_end_is_gone_for_the_others() -> anyhow::Result<()> {
    let dht = PrivateDht::start(10, None).await?;
    let screen = Screen::start().await?;
    let profile = async || {
        AppProfile::on(&dht.bootstrap())?
            .with_keys_and_topics(&["lobby"])
            .await
    };
    let writer = profile().await?;
    let reader = profile().await?;
    let at_reader = Window::open(&screen, &reader).await?;
    for (text, closes_window) in [("before closing", true), ("before a signal", false)] {
        let window = Window::open(&screen, &writer).await?;
        let field = window.find(".timeline textarea").await?;
        field.send_keys(&format!("{text}{ENTER}")).await?;
        at_reader.wait_for_text(text).await?;
        let post = format!("//article[contains(., '{text}')]");
        let post = serde_json::to_value(window.find_by_path(&post).await?)?;
        let menu = "arguments[0].dispatchEvent(new MouseEvent('contextmenu', \
                    { bubbles: true, clientX: 500, clientY: 200 }))";
        window.run(menu, vec![post]).await?;
        let delete = "//*[@role='menuitem' and contains(., 'Delete')]";
        window.find_by_path(delete).await?.click().await?;
        window.find(".post-leaving").await?;
        if closes_window {
            x11::close(screen.display(), window.process())?;
            window.wait_for_end().await?;
        } else {
            window.quit().await?;
        }
        let is_gone = format!("return !{TEXTS}.includes('{text}')");
        at_reader.wait_for(&is_gone).await?;
    }
    keep(&at_reader, "deleted-at-close.png").await?;
    at_reader.quit().await
}

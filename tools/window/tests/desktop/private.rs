//! A private topic in three windows: made, shared by an invite, used, and somebody removed.
//!
//! Owns what a person does and sees there, and that no secret reaches the page unasked. Run with
//! `cargo xtask test desktop`.

use std::os::unix::fs::PermissionsExt as _;

use anyhow::{Context as _, ensure};
use kukuri_application::testing::deadline;
use kukuri_domain::{TopicName, roster::OwnerKey};
use kukuri_harness::node::eventually;
use kukuri_node::{Home, control};
use kukuri_window_harness::window::{AppProfile, Screen, Window};
use serde_json::Value;

use super::{RECORD, keep};

/// Ctrl and Enter, which post.
const CTRL_ENTER: &str = "\u{e009}\u{e007}\u{e000}";

async fn person(name: &str, language: &str) -> anyhow::Result<AppProfile> {
    let profile = AppProfile::on(&[])?.with("LANG", language);
    let profile = profile.with_keys_and_topics(&["lobby"]).await?;
    let said = profile
        .kukuri(&["identity", "name", name])?
        .output()
        .await?;
    ensure!(said.status.success(), "{said:?}");
    Ok(profile)
}

async fn press(window: &Window, css: &str) -> anyhow::Result<()> {
    window.find(css).await?.click().await?;
    Ok(())
}

/// The text, also of what is still coming into view.
async fn text_of(window: &Window, css: &str) -> anyhow::Result<String> {
    let text = window.find(css).await?.prop("textContent").await?;
    text.context("it has no text")
}

async fn post(window: &Window, text: &str) -> anyhow::Result<()> {
    let field = window.find(".timeline textarea").await?;
    field.send_keys(text).await?;
    field.send_keys(CTRL_ENTER).await?;
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_private_topic_in_three_windows() -> anyhow::Result<()> {
    let screen = Screen::start().await?;
    let mika = person("Mika", "C.UTF-8").await?;
    let ken = person("健", "ja_JP.UTF-8").await?;
    let at_mika = Window::open(&screen, &mika).await?;
    let at_ken = Window::open(&screen, &ken).await?;
    for window in [&at_mika, &at_ken] {
        window.find(".timeline textarea").await?;
        window.run(RECORD, vec![]).await?;
    }

    // Mika makes the topic and an invite.
    at_mika.click("New message or topic").await?;
    at_mika.click("New private topic").await?;
    at_mika
        .find("#join-name")
        .await?
        .send_keys("family")
        .await?;
    at_mika.click("Make the topic").await?;
    at_mika
        .wait_for_text("Invite somebody to get started.")
        .await?;
    keep(&at_mika, "private-empty-en.png").await?;
    at_mika.wait_for_text("Start when you log in").await?;
    at_mika.click("No, thanks").await?;
    press(&at_mika, ".empty .button-main").await?;
    at_mika.click("Make the invite").await?;
    press(&at_mika, ".invite-made .details > .link").await?;
    let ticket = at_mika.find("#invite-text").await?.prop("value").await?;
    let ticket = ticket.context("the invite has no text")?;
    let words = text_of(&at_mika, ".safety-words").await?;
    at_mika.find(".qr path").await?;
    keep(&at_mika, "private-invite-en.png").await?;

    // The file has the same text, for her alone.
    at_mika.click("Save file").await?;
    at_mika.wait_for_text("Saved as").await?;
    let folder = mika.home();
    let file = folder
        .parent()
        .context("no folder")?
        .join("kukuri-family.invite");
    ensure!(std::fs::read_to_string(&file)?.trim() == ticket);
    ensure!(std::fs::metadata(&file)?.permissions().mode() & 0o777 == 0o600);

    // Ken sees the same words, and joins.
    at_ken.click("新しいメッセージ・トピック").await?;
    at_ken.click("招待を使う").await?;
    at_ken
        .find("#join-invite")
        .await?
        .send_keys(&ticket)
        .await?;
    press(&at_ken, ".dialog-foot .button-main").await?;
    at_ken.find(".safety-words b:not(:empty)").await?;
    let with_readings = text_of(&at_ken, ".safety-words").await?;
    ensure!(with_readings.replace(|c: char| !c.is_ascii(), "") == words);
    keep(&at_ken, "private-check-ja.png").await?;
    press(&at_ken, ".dialog-foot .button-main").await?;
    at_ken.wait_for_text("非公開：メンバー 2 人と").await?;
    at_mika.wait_for_text("Used by").await?;
    at_mika.click("Done").await?;

    // Each reads the other, and Mika sees who is in.
    post(&at_ken, "着きました").await?;
    at_mika
        .find_by_path("//article[contains(., '着きました')]")
        .await?;
    post(&at_mika, "welcome home").await?;
    at_ken
        .find_by_path("//article[contains(., 'welcome home')]")
        .await?;
    at_mika.wait_for_text("Private topic · 2 people").await?;
    at_mika.find(".quiet").await?;
    keep(&at_mika, "private-members-en.png").await?;
    keep(&at_ken, "private-members-ja.png").await?;

    // Aoi comes, too.
    let aoi = person("Aoi", "C.UTF-8").await?;
    let at_aoi = Window::open(&screen, &aoi).await?;
    let second = mika
        .kukuri(&["topic", "invite", "family"])?
        .output()
        .await?;
    at_aoi.click("New message or topic").await?;
    at_aoi.click("Use an invite").await?;
    let field = at_aoi.find("#join-invite").await?;
    // A QR code has the text in capitals.
    field
        .send_keys(&str::from_utf8(&second.stdout)?.trim().to_uppercase())
        .await?;
    press(&at_aoi, ".dialog-foot .button-main").await?;
    at_aoi.find(".safety-words").await?;
    press(&at_aoi, ".dialog-foot .button-main").await?;
    at_aoi
        .find_by_path("//article[contains(., 'welcome home')]")
        .await?;
    at_mika.wait_for_text("Private topic · 3 people").await?;

    // She removes him. He is told, and keeps what he has read.
    let row = "//*[@data-person and contains(., '健')]";
    at_mika.find_by_path(row).await?.click().await?;
    at_mika
        .find_by_path("//*[@role='menuitem' and contains(., 'Remove')]")
        .await?
        .click()
        .await?;
    at_mika.wait_for_text("What stays").await?;
    keep(&at_mika, "private-remove-en.png").await?;
    press(&at_mika, ".dialog-foot .button-danger").await?;
    at_mika.wait_for_text("is no longer a member").await?;
    at_mika.wait_for_text("devices are up to date.").await?;
    keep(&at_mika, "private-removed-en.png").await?;
    at_mika.click("Done").await?;
    at_ken
        .wait_for_text("あなたはメンバーから外れました。")
        .await?;
    at_ken
        .find_by_path("//article[contains(., 'welcome home')]")
        .await?;

    // The third sees it, and goes on without doing anything.
    at_aoi.wait_for_text("was removed by").await?;
    post(&at_aoi, "only us now").await?;
    at_mika
        .find_by_path("//article[contains(., 'only us now')]")
        .await?;
    ensure!(!text_of(&at_ken, ".timeline").await?.contains("only us now"));
    at_aoi.quit().await?;

    // The pages got the invite where it was asked for, and no key.
    let home = Home::locate(Some(&mika.home()), "default")?;
    let node = control::attach(&home).await?.context("her app runs")?;
    let key = node.owner_key("family".parse::<TopicName>()?).await?;
    let secret = OwnerKey::parse(key.trim())?.secret;
    let bytes = secret.expose();
    let marks = [
        key.trim().to_owned(),
        hex::encode(bytes),
        format!("{bytes:?}").replace(' ', ""),
    ];
    let received = async |window: &Window| {
        let all = window.run("return window.__received", vec![]).await?;
        let all = all.as_array().context("no list")?;
        let all = all.iter().filter_map(Value::as_str);
        anyhow::Ok(all.map(str::to_owned).collect::<Vec<_>>())
    };
    let at_hers = eventually(deadline(), async || {
        let all = received(&at_mika).await?;
        Ok(all
            .iter()
            .any(|text| text.starts_with("news "))
            .then_some(all))
    })
    .await?;
    for text in at_hers.iter().chain(&received(&at_ken).await?) {
        for mark in &marks {
            ensure!(
                !text.contains(mark.as_str()),
                "a key reached the page: {text}"
            );
        }
        // Only the answer to `topic.invite` has both fields.
        let is_asked = text.starts_with("ipc://localhost/request ")
            && text.contains(r#""ticket":"#)
            && text.contains(r#""words":"#);
        ensure!(
            text.contains(&ticket) == is_asked,
            "the invite came by: {text}"
        );
    }
    at_mika.quit().await?;
    at_ken.quit().await
}

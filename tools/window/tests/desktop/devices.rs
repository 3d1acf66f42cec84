//! One person in the windows of two devices.
//!
//! Owns what a person does and sees there, also with a wrong, a used and an ended text, and that the
//! secret key reaches neither page. Run with `cargo xtask test desktop`.

use std::process::Stdio;

use anyhow::{Context as _, ensure};
use kukuri_window_harness::window::{AppProfile, PHRASE_END, Screen, Window};
use tokio::io::AsyncWriteExt as _;

use super::{
    RECORD, keep, open_topic,
    secrets::{got_none, mark_key},
};

const JAPANESE: &str = "ja_JP.UTF-8";

const ENTER: &str = "\u{e007}";

/// The field for the text of the other device.
const TEXT: &str = ".way-form input";

/// The button "Add a device". What it opens has the same name.
const BEGIN: &str = ".pairing-begin .button";

/// A right click on the topic.
const MENU_OF_LOBBY: &str = r#"
    const click = new MouseEvent("contextmenu", { bubbles: true, clientX: 100, clientY: 200 });
    document.querySelector("nav bdi[title=lobby]").dispatchEvent(click);
"#;

pub(super) async fn says(profile: &AppProfile, args: &[&str], typed: &str) -> anyhow::Result<()> {
    let mut command = profile.kukuri(args)?;
    command.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut running = command.stderr(Stdio::piped()).spawn()?;
    let mut stdin = running.stdin.take().context("no standard input")?;
    stdin.write_all(typed.as_bytes()).await?;
    drop(stdin);
    let said = running.wait_with_output().await?;
    ensure!(said.status.success(), "{args:?}: {said:?}");
    Ok(())
}

/// The first page in this language, where the way of somebody with another device is chosen.
pub(super) async fn first_page(
    screen: &Screen,
    language: &str,
    way: &str,
) -> anyhow::Result<(AppProfile, Window)> {
    let profile = AppProfile::on(&[])?.with_keys_and_topics(&[]).await?;
    let profile = profile.with("LANG", language);
    let window = Window::open(screen, &profile).await?;
    let way = format!("//label[contains(translate(., '{PHRASE_END}', ''), '{way}')]");
    window.find_by_path(&way).await?.click().await?;
    Ok((profile, window))
}

/// "Add a device", and its text.
async fn offer(laptop: &Window) -> anyhow::Result<String> {
    laptop.find(BEGIN).await?.click().await?;
    let text = laptop.find(".pairing-text input").await?;
    text.prop("value").await?.context("there is no text")
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_second_device_is_the_same_person() -> anyhow::Result<()> {
    const WAY: &str = "別のデバイスで kukuri を使っている";
    let screen = Screen::start().await?;
    let laptop = AppProfile::on(&[])?.with_keys_and_topics(&[]).await?;
    let marks = mark_key(&laptop).await?;
    says(&laptop, &["identity", "name", "Mika"], "").await?;
    says(&laptop, &["topic", "join", "lobby"], "").await?;
    says(&laptop, &["topic", "create", "family"], "").await?;
    let at_laptop = Window::open(&screen, &laptop).await?;
    at_laptop.find(".timeline textarea").await?;
    at_laptop.run(RECORD, vec![]).await?;
    at_laptop.click("Settings").await?;
    at_laptop.click("Devices and backup").await?;

    // A text that was taken back is worth nothing any more.
    let (_phone, at_phone) = first_page(&screen, JAPANESE, WAY).await?;
    at_phone.run(RECORD, vec![]).await?;
    let ended = offer(&at_laptop).await?;
    keep(&at_laptop, "add-device-en.png").await?;
    at_laptop.click("Cancel").await?;
    at_laptop.find(BEGIN).await?;
    let field = at_phone.find(TEXT).await?;
    field.send_keys(&format!("four words{ENTER}")).await?;
    at_phone.wait_for_text("始まります").await?;
    let field = at_phone.find(TEXT).await?;
    field.clear().await?;
    field.send_keys(&format!("{ended}{ENTER}")).await?;
    at_phone
        .wait_for_text("もう一方のデバイスが応答しません")
        .await?;
    keep(&at_phone, "other-device-refused-ja.png").await?;

    // The next one makes the phone the same person.
    let text = offer(&at_laptop).await?;
    ensure!(text != ended, "each text is for one device");
    let field = at_phone.find(TEXT).await?;
    field.clear().await?;
    field.send_keys(&format!("{text}{ENTER}")).await?;
    let asked = at_laptop.find(".safety-words").await?.text().await?;
    for word in asked.split_whitespace() {
        at_phone.wait_for_text(word).await?;
    }
    keep(&at_laptop, "allow-device-en.png").await?;
    keep(&at_phone, "pairing-words-ja.png").await?;
    at_laptop.click("Allow this device").await?;
    for topic in ["lobby", "family"] {
        at_phone.find(&format!("nav bdi[title='{topic}']")).await?;
    }
    at_phone.wait_for_text("Mika").await?;
    at_laptop
        .wait_for("return document.querySelectorAll('li.device').length === 2")
        .await?;
    at_laptop
        .wait_for("return document.querySelector('.device-arrives') === null")
        .await?;
    keep(&at_phone, "same-person-ja.png").await?;
    keep(&at_laptop, "device-added-en.png").await?;

    // Nobody else becomes her by it.
    let (_thief, at_thief) = first_page(&screen, JAPANESE, WAY).await?;
    let field = at_thief.find(TEXT).await?;
    field.send_keys(&format!("{text}{ENTER}")).await?;
    at_thief
        .wait_for_text("もう一方のデバイスが応答しません")
        .await?;
    at_thief.quit().await?;

    // A muted topic follows to the phone.
    open_topic(&at_laptop, "lobby").await?;
    at_laptop.run(MENU_OF_LOBBY, vec![]).await?;
    at_laptop
        .find("[role=menu] .lucide-bell-off")
        .await?
        .click()
        .await?;
    at_laptop.click("Mute for 1 hour").await?;
    at_phone.find("nav .lucide-bell-off").await?;

    // She removes the phone, and gets the checklist.
    at_laptop.click("Settings").await?;
    at_laptop.click("Devices and backup").await?;
    let remove = at_laptop.find("li.device .button + .button").await?;
    remove.click().await?;
    let agree = at_laptop.find(".dialog-foot .button-danger").await?;
    agree.click().await?;
    at_laptop
        .wait_for_text("The removed device had the owner key")
        .await?;
    keep(&at_laptop, "checklist-en.png").await?;

    got_none(&at_laptop, "request", &marks).await?;
    got_none(&at_phone, "accept_pairing", &marks).await?;
    at_phone.quit().await?;
    at_laptop.quit().await
}

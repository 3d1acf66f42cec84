//! A backup in the window, and the way back on another device.
//!
//! Owns what a person does and sees there: files are chosen in the system's dialog, by keyboard. Run with
//! `cargo xtask test desktop`.

use anyhow::ensure;
use kukuri_window_harness::window::{AppProfile, Screen, Window};

use super::{
    RECORD,
    devices::{first_page, says},
    keep,
    secrets::{got_none, mark_key},
};

const ENTER: &str = "\u{e007}";

const PASSPHRASE: &str = "correct horse battery";

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_backup_brings_everything_back() -> anyhow::Result<()> {
    const WAY: &str = "Restore a backup";
    let screen = Screen::start().await?;
    let lost = AppProfile::on(&[])?.with_keys_and_topics(&[]).await?;
    let mut marks = mark_key(&lost).await?;
    marks.push(PASSPHRASE.to_owned());
    says(&lost, &["topic", "create", "family"], "").await?;
    says(&lost, &["identity", "name", "Mika"], "").await?;
    says(&lost, &["topic", "join", "lobby", "--public"], "").await?;
    says(&lost, &["post", "lobby", "kept for ever"], "").await?;
    let folder = tempfile::tempdir()?;
    let file = folder.path().join("mine.backup").display().to_string();

    let window = Window::open(&screen, &lost).await?;
    window.find(".timeline textarea").await?;
    window.run(RECORD, vec![]).await?;
    window.click("Settings").await?;
    window.click("Devices and backup").await?;
    window.click("Make a backup").await?;
    window.click("Choose a file").await?;
    screen.type_into_dialog("New file", &file).await?;
    is_chosen(&window, &file).await?;
    // The passphrase is what is typed next.
    let passphrase = window.client().active_element().await?;
    passphrase.send_keys(PASSPHRASE).await?;
    let again = format!("{PASSPHRASE}{ENTER}");
    let field = "//label[.='Repeat the passphrase']/following::input[1]";
    window.find_by_path(field).await?.send_keys(&again).await?;
    window.wait_for_text("made today").await?;
    keep(&window, "backup-made-en.png").await?;

    // The owner key, which the backup has, goes into a file past the page.
    let key = folder.path().join("family.key");
    window.click("Move to a file").await?;
    let field = window.find(".owner-key input").await?;
    field.send_keys(&key.display().to_string()).await?;
    for (label, end) in [
        ("Passphrase", String::new()),
        ("Repeat the passphrase", ENTER.to_string()),
    ] {
        let field = format!("//label[.='{label}']/following::input[1]");
        let field = window.find_by_path(&field).await?;
        field.send_keys(&format!("{PASSPHRASE}{end}")).await?;
    }
    window.named("Use the file").await?;
    keep(&window, "owner-key-en.png").await?;
    marks.push(std::fs::read_to_string(key)?.trim().to_owned());
    got_none(&window, "move_owner_key", &marks).await?;
    window.quit().await?;
    drop(lost);

    let (_found, window) = first_page(&screen, "en_US.UTF-8", WAY).await?;
    window.run(RECORD, vec![]).await?;
    window.click("Choose a file").await?;
    screen
        .type_into_dialog("Backup file or folder", &file)
        .await?;
    is_chosen(&window, &file).await?;
    let passphrase = window.client().active_element().await?;
    passphrase.send_keys(&format!("wrong{ENTER}")).await?;
    window.wait_for_text("The passphrase does not open").await?;
    passphrase.clear().await?;
    passphrase
        .send_keys(&format!("{PASSPHRASE}{ENTER}"))
        .await?;
    window
        .wait_for_text("Nothing was changed on this device yet")
        .await?;
    window.wait_for_text("1 message. Made today.").await?;
    window.click("None, I still have them all").await?;
    window.click("Restore \u{2068}Mika\u{2069}").await?;
    window.find("nav bdi[title='lobby']").await?.click().await?;
    window.wait_for_text("kept for ever").await?;
    window.wait_for_text("Mika").await?;
    keep(&window, "restored-en.png").await?;
    got_none(&window, "restore_backup", &marks).await?;
    window.quit().await
}

/// Waits until the field says what was chosen.
async fn is_chosen(window: &Window, file: &str) -> anyhow::Result<()> {
    ensure!(!file.contains('\''), "the path stands in a script");
    let is_there =
        format!("[...document.querySelectorAll('input')].some((i) => i.value === '{file}')");
    window.wait_for(&format!("return {is_there}")).await
}

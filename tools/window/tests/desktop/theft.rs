//! The owner's laptop is stolen, and her family moves to a new topic: Mika in English, Ken in Japanese.
//!
//! Owns each step that the two take in their windows. Run with `cargo xtask test desktop`.

use anyhow::{Context as _, ensure};
use kukuri_application::testing::deadline;
use kukuri_harness::node::eventually;
use kukuri_infra_iroh::testnet::PrivateDht;
use kukuri_window_harness::window::{AppProfile, Screen, Window};

use super::{
    devices::says,
    family::{no_dialog, press, say, shows},
    keep,
};

const ENTER: &str = "\u{e007}";

/// Keeps what the page copies.
const CATCH_COPY: &str =
    "navigator.clipboard.writeText = async (text) => { window.__copied = text }";

const PASSPHRASE: &str = "correct horse battery";

const MAIN_BUTTON: &str = ".dialog-foot .button-main";

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_a_family_moves_after_the_theft_of_the_owners_laptop() -> anyhow::Result<()> {
    let screen = Screen::start().await?;
    let dht = PrivateDht::start(10, None).await?;
    let new_profile = async || {
        AppProfile::on(&dht.bootstrap())?
            .with_keys_and_topics(&[])
            .await
    };
    let stick = tempfile::tempdir()?;
    let stick = stick.path().display().to_string();

    let laptop = new_profile().await?;
    says(&laptop, &["identity", "name", "Mika"], "").await?;
    says(&laptop, &["topic", "create", "family"], "").await?;
    let kens = new_profile().await?.with("LANG", "ja_JP.UTF-8");
    says(&kens, &["identity", "name", "Ken"], "").await?;
    let mika = Window::open(&screen, &laptop).await?;
    say(&mika, "Sunday at the lake").await?;
    let invite = laptop
        .kukuri(&["--json", "topic", "invite", "family"])?
        .output()
        .await?;
    let invite: serde_json::Value = serde_json::from_slice(&invite.stdout)?;
    let ticket = invite["ticket"].as_str().context("no invite")?;
    says(&kens, &["topic", "accept", "--yes"], ticket).await?;
    let ken = Window::open(&screen, &kens).await?;
    ken.wait_for_text("Sunday at the lake").await?;
    mika.click("Settings").await?;
    mika.click("Devices and backup").await?;
    shows(&mika, ".notice", "No backup has the keys of family").await?;
    mika.click("Switch on").await?;
    switch_backups_on(&mika, &stick, PASSPHRASE).await?;
    mika.wait_for_text("made today").await?;
    mika.wait_for_text("on the same disk").await?;
    mika.quit().await?;

    let spare = new_profile().await?;
    let mika = Window::open(&screen, &spare).await?;
    restore(&mika, &stick).await?;
    mika.click("Recreate it").await?;
    mika.run(CATCH_COPY, vec![]).await?;
    mika.click("Copy the invite for \u{2068}Ken\u{2069}")
        .await?;
    let copied = mika.run("return window.__copied", vec![]).await?;
    let ticket = copied.as_str().context("nothing was copied")?;
    keep(&mika, "theft-invites-en.png").await?;

    ken.find(".timeline-replaced").await?;
    keep(&ken, "theft-warning-ja.png").await?;
    ken.click("招待を使う").await?;
    ken.find("#join-invite").await?.send_keys(ticket).await?;
    press(&ken, MAIN_BUTTON).await?;
    shows(&ken, ".claims-tick", "本人の声で聞きました").await?;
    press(&ken, ".claims-tick input").await?;
    shows(&ken, ".dialog", "参加して移動する").await?;
    let heard = words(&mika).await?;
    ensure!(words(&ken).await? == heard, "the words differ");
    keep(&ken, "theft-question-ja.png").await?;
    press(&ken, MAIN_BUTTON).await?;
    no_dialog(&ken).await?;
    // Her line is done by now, and still has the words, in case he asks for them later.
    shows(&mika, ".checklist", "Ken has joined").await?;
    shows(&mika, ".checklist", "the old topic has stopped").await?;
    ensure!(words(&mika).await? == heard, "her words have changed");
    ken.find("h1 bdi[title='family']").await?;
    shows(&ken, ".timeline", "Sunday at the lake").await?;
    say(&ken, "Moved in").await?;
    keep(&ken, "theft-moved-ja.png").await?;

    keep(&mika, "theft-joined-en.png").await?;
    mika.click("Set up backups").await?;
    switch_backups_on(&mika, &stick, "another long passphrase").await?;
    shows(&mika, "#checklist-title", "done").await?;
    keep(&mika, "theft-done-en.png").await?;
    press(&mika, "nav bdi[title='family']").await?;
    shows(&mika, ".timeline", "Sunday at the lake").await?;
    shows(&mika, ".timeline", "Moved in").await?;
    keep(&mika, "theft-moved-en.png").await?;
    ken.quit().await?;
    mika.quit().await
}

/// Fills in the form, which has the focus.
async fn switch_backups_on(window: &Window, folder: &str, passphrase: &str) -> anyhow::Result<()> {
    window.find(".backup-form").await?;
    let field = window.client().active_element().await?;
    field.send_keys(folder).await?;
    fill(window, "Passphrase", passphrase).await?;
    fill(
        window,
        "Repeat the passphrase",
        &format!("{passphrase}{ENTER}"),
    )
    .await
}

/// Restores from the folder of the automatic backups, and reports the theft.
async fn restore(window: &Window, folder: &str) -> anyhow::Result<()> {
    const RESTORE: &str = "Restore \u{2068}Mika\u{2069}";
    let way = window.find_by_path("//label[contains(., 'Restore a backup')]");
    way.await?.click().await?;
    fill(window, "Backup file or folder", folder).await?;
    fill(window, "Its passphrase", &format!("{PASSPHRASE}{ENTER}")).await?;
    window
        .wait_for_text("The newest backup that opens:")
        .await?;
    press(window, ".way-form .choice").await?;
    keep(window, "theft-restore-en.png").await?;
    window.click(RESTORE).await
}

async fn fill(window: &Window, label: &str, text: &str) -> anyhow::Result<()> {
    let field = format!("//label[.='{label}']/following::input[1]");
    Ok(window.find_by_path(&field).await?.send_keys(text).await?)
}

/// The safety words on the screen, without their Japanese readings.
async fn words(window: &Window) -> anyhow::Result<String> {
    // An element has no text for WebDriver until it is in sight.
    let text = eventually(deadline(), async || {
        let text = window.find(".safety-words").await?.text().await?;
        Ok(Some(text).filter(|text| !text.is_empty()))
    });
    let text = text.await?;
    Ok(text.chars().filter(char::is_ascii_lowercase).collect())
}

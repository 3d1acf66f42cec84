//! Topics that share a name: a public one, one's own private one, and that of somebody else.
//!
//! Run with `cargo xtask test desktop`.

use anyhow::ensure;
use kukuri_window_harness::window::{AppProfile, Screen, Window};

use super::keep;

const ENTER: &str = "\u{e007}";

pub(super) async fn kukuri(profile: &AppProfile, args: &[&str]) -> anyhow::Result<String> {
    let said = profile.kukuri(args)?.output().await?;
    ensure!(said.status.success(), "{said:?}");
    Ok(String::from_utf8(said.stdout)?)
}

async fn type_line(window: &Window, css: &str, text: &str) -> anyhow::Result<()> {
    let field = window.find(css).await?;
    Ok(field.send_keys(&format!("{text}{ENTER}")).await?)
}

/// Waits until the timeline has this post and no other.
async fn shows_only(window: &Window, text: &str) -> anyhow::Result<()> {
    let texts = "[...document.querySelectorAll('.timeline article .post-text')]";
    let script = format!("return {texts}.map((text) => text.textContent).join() === '{text}'");
    window.wait_for(&script).await
}

async fn post(window: &Window, text: &str) -> anyhow::Result<()> {
    window
        .wait_for("return !document.querySelector('.dialog')")
        .await?;
    type_line(window, ".timeline textarea", text).await?;
    shows_only(window, text).await
}

async fn open(window: &Window, group: &str, name: &str) -> anyhow::Result<()> {
    let row =
        format!("//section[@aria-labelledby='list-{group}']//button[.//bdi[@title='{name}']]");
    Ok(window.find_by_path(&row).await?.click().await?)
}

pub(super) async fn choose(window: &Window, item: &str) -> anyhow::Result<()> {
    window
        .find(".head-topic [aria-haspopup=menu]")
        .await?
        .click()
        .await?;
    let item = format!("//*[@role='menuitem' and contains(., '{item}')]");
    Ok(window.find_by_path(&item).await?.click().await?)
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_topics_of_one_name_stay_apart() -> anyhow::Result<()> {
    let screen = Screen::start().await?;
    let mika = AppProfile::on(&[])?.with_keys_and_topics(&[]).await?;
    let ken = AppProfile::on(&[])?.with_keys_and_topics(&[]).await?;
    for profile in [&mika, &ken] {
        kukuri(profile, &["topic", "create", "family"]).await?;
    }
    let window = Window::open(&screen, &mika).await?;
    let at_ken = Window::open(&screen, &ken).await?;
    post(&window, "ours").await?;
    post(&at_ken, "the in-laws").await?;

    // The public topic takes an explicit choice.
    window.click("New message or topic").await?;
    window.click("Public topic").await?;
    type_line(&window, "#join-name", "family").await?;
    window.wait_for_text("is a private topic of yours").await?;
    keep(&window, "names-ask.png").await?;
    window.click("Join the public topic").await?;
    post(&window, "for strangers").await?;

    // An invite in the field for names leads to the invite.
    let ticket = kukuri(&ken, &["topic", "invite", "family"]).await?;
    window.click("New message or topic").await?;
    window.click("New private topic").await?;
    type_line(
        &window,
        "#join-name",
        &format!("Come: <{}>.", ticket.trim()),
    )
    .await?;
    window.find(".safety-words").await?;
    let join = window.find(".dialog-foot .button-main").await?;
    join.click().await?;
    window.wait_for_text("You already have a topic").await?;
    let field = window.find("#rename-name").await?;
    field.clear().await?;
    keep(&window, "names-rename.png").await?;
    type_line(&window, "#rename-name", "in-laws").await?;
    window.find("h1 bdi[title='in-laws']").await?;
    shows_only(&window, "the in-laws").await?;
    type_line(&at_ken, ".timeline textarea", "still here").await?;
    shows_only(&window, "the in-laws,still here").await?;

    open(&window, "public", "family").await?;
    shows_only(&window, "for strangers").await?;
    open(&window, "private", "family").await?;
    shows_only(&window, "ours").await?;
    keep(&window, "names-twins.png").await?;

    // The owner is warned, leaves, and keeps the posts and the key.
    choose(&at_ken, "Leave").await?;
    at_ken.wait_for_text("You are the last admin").await?;
    keep(&at_ken, "names-leave.png").await?;
    at_ken.click("Leave the topic").await?;
    at_ken
        .wait_for("return !document.querySelector('.dialog')")
        .await?;
    at_ken.find(".row-fold").await?.click().await?;
    at_ken.find(".row-fold + ul .row").await?.click().await?;
    at_ken
        .find_by_path("//article[contains(., 'still here')]")
        .await?;
    at_ken.named("Return as the owner").await?;
    keep(&at_ken, "names-left.png").await?;
    at_ken.click("Settings").await?;
    at_ken.click("Devices and backup").await?;
    at_ken.wait_for_text("You have left the topic.").await?;
    keep(&at_ken, "names-key.png").await?;
    at_ken.quit().await?;
    window.quit().await
}

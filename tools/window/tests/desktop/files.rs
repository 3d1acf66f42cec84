//! Pictures and files in two windows: pasted, chosen and dropped in one, shown and saved in the other.

use std::path::Path;

use anyhow::ensure;
use kukuri_harness::node::eventually;
use kukuri_window_harness::{
    window::Window,
    x11::{self, Drag},
};
use serde_json::json;

use super::{RECORD, Setup, WATCH, deadline, keep, secrets::got_none};

/// Waits until this many images have loaded from addresses that begin so.
async fn has_images(window: &Window, css: &str, start: &str, count: usize) -> anyhow::Result<()> {
    let script = format!(
        "return [...document.querySelectorAll('{css}')]
            .filter((image) => image.src.startsWith('{start}') && image.naturalWidth > 0).length === {count}"
    );
    window.wait_for(&script).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs a screen: cargo xtask test desktop"]
async fn desktop_pictures_are_pasted_chosen_dropped_and_shown() -> anyhow::Result<()> {
    let repository = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let folder = tempfile::tempdir()?;
    let [chosen, dropped, copied, saved] = ["chosen.png", "dropped.png", "notes.txt", "saved.txt"]
        .map(|name| folder.path().join(name));
    std::fs::copy(repository.join("docs/images/desktop-en.png"), &chosen)?;
    std::fs::copy(repository.join("docs/images/entries-en.png"), &dropped)?;
    std::fs::write(&copied, "at six")?;
    let pasted = std::fs::read(repository.join("crates/app-tauri/icons/icon.png"))?;
    let (place, aya, ren) = Setup::with_two().await?;
    let screen = &place.screen;
    let display = place.screen.display();
    for window in [&aya, &ren] {
        window.run(WATCH, vec![]).await?;
        window.run(RECORD, vec![]).await?;
    }

    aya.find(".timeline textarea").await?.click().await?;
    x11::focus(display, aya.process())?;
    x11::copy(display, "image/png", pasted.clone())?;
    screen.xdotool(&["key", "ctrl+v"]).await?;
    has_images(&aya, ".tile img", "data:", 1).await?;

    let uri = format!("file://{}\r\n", copied.display());
    x11::copy(display, "text/uri-list", uri.into_bytes())?;
    screen.xdotool(&["key", "ctrl+v"]).await?;
    aya.wait_for("return document.querySelectorAll('.tile').length === 2")
        .await?;

    let listen = "addEventListener('kukuri:drag-entered', () => { window.__isOver = true; })";
    aya.run(listen, vec![]).await?;
    let drag = Drag::start(display, aya.process(), &dropped, (600, 300))?;
    aya.wait_for("return window.__isOver === true").await?;
    keep(&aya, "files-dragged-en.png").await?;
    drag.release()?;
    has_images(&aya, ".tile img", "data:", 2).await?;

    aya.find(".composer-clip").await?.click().await?;
    let path = chosen.display().to_string();
    screen
        .type_into_dialog("Attach photos or files", &path)
        .await?;
    has_images(&aya, ".tile img", "data:", 3).await?;
    keep(&aya, "files-draft-en.png").await?;

    aya.find(".composer-send").await?.click().await?;
    has_images(&aya, ".picture img", "picture:", 3).await?;
    keep(&aya, "files-posted-en.png").await?;

    // Aya is no contact of Ren's, so each picture and file needs a click.
    for shown in 0..3 {
        ren.wait_for(&format!(
            "return document.querySelectorAll('.picture img').length === {shown}
                && document.querySelectorAll('button.picture-pill').length === {}",
            3 - shown
        ))
        .await?;
        if shown == 0 {
            ren.find(".file-card[data-state=offered]").await?;
            keep(&ren, "files-hidden-ja.png").await?;
        }
        ren.find("button.picture-pill").await?.click().await?;
    }
    has_images(&ren, ".picture img", "picture:", 3).await?;
    ren.find(".file-card button").await?.click().await?;
    ren.find(".file-card[data-state=here]").await?;
    aya.find(".post .reach-somebody").await?;
    keep(&ren, "files-shown-ja.png").await?;
    ren.find(".picture-open").await?.click().await?;
    ren.wait_for(
        "return [...document.querySelectorAll('.viewer-stage img')]
            .some((image) => image.src.includes('/2048') && image.naturalWidth > 0)",
    )
    .await?;
    keep(&ren, "files-large-ja.png").await?;

    let save = aya.find(".file-card [aria-label^='Save as']").await?;
    save.click().await?;
    let path = saved.display().to_string();
    screen.type_into_dialog("Save as", &path).await?;
    let copy = eventually(deadline(), async || Ok(std::fs::read(&saved).ok())).await?;
    ensure!(copy == b"at six");

    let album = tempfile::tempdir()?;
    aya.find(".picture-open").await?.click().await?;
    aya.find(".viewer-menu button").await?.click().await?;
    aya.click("Save all photos").await?;
    let path = album.path().display().to_string();
    screen.type_into_dialog("Save all photos", &path).await?;
    aya.wait_for("return document.body.textContent.includes('Saved 3 photos')")
        .await?;
    ensure!(std::fs::read_dir(album.path())?.count() == 3);
    aya.find(".viewer-head > button:last-child")
        .await?
        .click()
        .await?;

    aya.click("Settings").await?;
    aya.click("Choose a photo").await?;
    let path = chosen.display().to_string();
    screen.type_into_dialog("Choose a photo", &path).await?;
    has_images(&aya, ".crop-stage img", "data:", 1).await?;
    aya.find(".crop-stage").await?.send_keys("+++").await?;
    aya.wait_for("return document.querySelector('.crop-zoom input').value > 1")
        .await?;
    keep(&aya, "files-photo-en.png").await?;
    aya.click("Use this photo").await?;
    aya.wait_for(
        "return [...document.querySelectorAll('img.photo')]
            .some((image) => image.naturalWidth === 256 && image.naturalHeight === 256)",
    )
    .await?;

    let paths = [folder.path(), &place.aya.home()].map(|path| path.display().to_string());
    got_none(&aya, "set_photo", &paths).await?;
    for window in [&aya, &ren] {
        let harm = "return window.__harm.filter((harm) => !/^load (picture|data):/.test(harm))";
        let harm = window.run(harm, vec![]).await?;
        ensure!(harm == json!([]), "{harm}");
    }
    ren.quit().await?;
    // Without a window manager, a window gets no keys after one of its dialogs has closed.
    aya.quit().await?;

    // Enter takes a picture along that Rust is still reading, and a draft keeps its picture.
    let aya = Window::open(screen, &place.aya).await?;
    aya.find(".timeline textarea").await?.click().await?;
    x11::focus(display, aya.process())?;
    x11::copy(display, "image/png", pasted)?;
    screen.xdotool(&["key", "ctrl+v"]).await?;
    for text in ["Fuji", "next words"] {
        screen.xdotool(&["type", text]).await?;
        screen.xdotool(&["key", "Return"]).await?;
    }
    aya.wait_for(
        "const [first, second] = [...document.querySelectorAll('.timeline article')].slice(-2);
        return first?.querySelector('.post-text')?.textContent === 'Fuji'
            && first.querySelector('.picture') !== null
            && second?.querySelector('.post-text')?.textContent === 'next words'",
    )
    .await?;
    screen.xdotool(&["key", "ctrl+v"]).await?;
    has_images(&aya, ".tile img", "data:", 1).await?;
    aya.quit().await?;
    let aya = Window::open(screen, &place.aya).await?;
    aya.find(".tile").await?;
    aya.find(".composer-send").await?.click().await?;
    aya.wait_for(
        "return [...document.querySelectorAll('.timeline article')].at(-1)
            ?.querySelector('.picture') != null",
    )
    .await?;
    aya.quit().await
}

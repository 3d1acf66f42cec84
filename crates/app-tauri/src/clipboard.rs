//! Pictures and copied files on GTK's clipboard. WebKitGTK gives a page neither.
//!
//! Must never let GTK decode a picture: it may come from a stranger's web page.

use std::path::PathBuf;

use gtk::{
    Clipboard, SelectionData,
    gdk::{Atom, SELECTION_CLIPBOARD},
};
use kukuri_node::Failure;
use tauri::{AppHandle, Url};
use tokio::sync::oneshot;

const FILES: &str = "text/uri-list";

/// The formats that kukuri decodes, lossless first.
const PICTURES: [&str; 4] = ["image/png", "image/jpeg", "image/webp", "image/gif"];

/// The copied files of this machine.
///
/// # Errors
/// When the window ends meanwhile.
pub async fn files(handle: &AppHandle) -> Result<Vec<PathBuf>, Failure> {
    let uris = read_first(handle, &[FILES]).await?.unwrap_or_default();
    Ok(local_paths(&String::from_utf8_lossy(&uris)))
}

/// The bytes of the copied picture.
///
/// # Errors
/// When the window ends meanwhile.
pub async fn picture(handle: &AppHandle) -> Result<Option<Vec<u8>>, Failure> {
    read_first(handle, &PICTURES).await
}

/// Reads the first of these formats that the clipboard offers. Some programs answer a request for any
/// other format with their text.
async fn read_first(
    handle: &AppHandle,
    formats: &[&'static str],
) -> Result<Option<Vec<u8>>, Failure> {
    let names = |data: &SelectionData| {
        let targets = data.targets().unwrap_or_default();
        Vec::from_iter(targets.into_iter().map(|target| target.name().to_string()))
    };
    let offered = request(handle, "TARGETS", names).await?.unwrap_or_default();
    let is_offered = |format: &&str| offered.iter().any(|name| name == format);
    match formats.iter().copied().find(is_offered) {
        Some(format) => request(handle, format, SelectionData::data).await,
        None => Ok(None),
    }
}

/// Asks the owner of the clipboard, on the main thread. Returns `None` if it gives nothing.
async fn request<T: Send + 'static>(
    handle: &AppHandle,
    target: &'static str,
    take: fn(&SelectionData) -> T,
) -> Result<Option<T>, Failure> {
    let (reply, answer) = oneshot::channel();
    let asked = handle.run_on_main_thread(move || {
        let clipboard = Clipboard::get(&SELECTION_CLIPBOARD);
        clipboard.request_contents(&Atom::intern(target), move |_, data| {
            // Nobody waits any more if the program is ending.
            drop(reply.send((data.length() > 0).then(|| take(data))));
        });
    });
    asked.map_err(Failure::unexpected)?;
    answer.await.map_err(|_| Failure::interrupted())
}

/// The files of this machine in a list of URIs (RFC 2483).
fn local_paths(uris: &str) -> Vec<PathBuf> {
    let urls = uris.lines().filter_map(|line| Url::parse(line).ok());
    let files = urls.filter(|url| url.scheme() == "file");
    files.filter_map(|url| url.to_file_path().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_files_of_this_machine_are_taken() {
        let uris = "# copied\r\nfile:///home/ann/a%20heron.png\r\nhttp://localhost/etc/passwd\r\n\
                    file://other/b.png\r\nnotes.txt\r\nfile://localhost/c.png\r\n";
        let expected = ["/home/ann/a heron.png", "/c.png"].map(PathBuf::from);
        assert_eq!(local_paths(uris), expected);
    }
}

//! The static host of the app (`web.app_url`): writes its files, and checks what it serves.
//!
//! Must never pass anything of the host on to a browser, and never ask another origin because the host says so.

use std::{
    collections::BTreeMap,
    fs, io,
    path::{Path, PathBuf},
    time::Duration,
};

use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use kukuri_application::{
    catalogue::problems::{BrowserProblem, UserFileProblem},
    views::SiteObservation,
};
use kukuri_node::{Failure, config::WebSettings, home::is_full};
use reqwest::redirect::Policy;
use serde::Deserialize;
use sha2::{Digest as _, Sha256};
use url::Url;

use crate::{INTERFACE, OLDEST_INTERFACE, probe::root_cause};

/// The list of a site's files.
const LIST: &str = "site.json";

/// Where a package has the files, from the folder of the program.
const PACKAGED: [&str; 2] = ["site", "../share/kukuri/site"];

/// What a repository of a host may have beside the site and hidden files.
const HARMLESS: [&str; 3] = ["CNAME", "LICENSE", "README.md"];

const FILES_MAX: usize = 1_000;

const FILE_BYTES_MAX: usize = 16 << 20;

const FETCHES_AT_ONCE: usize = 6;

/// How long a user waits for the list before a code appears.
const LIST_MAX: Duration = Duration::from_secs(10);

const FILE_MAX: Duration = Duration::from_secs(30);

/// What `site.json` says.
#[derive(Deserialize)]
struct FileList {
    interface: u32,
    /// SHA-256 in hexadecimal, by path.
    files: BTreeMap<String, String>,
}

impl FileList {
    /// Returns `None` unless each path stays inside the site. The paths lose a leading slash.
    fn parse(bytes: &[u8]) -> Option<Self> {
        let Self { interface, files } = serde_json::from_slice(bytes).ok()?;
        let relative = |(path, hash): (String, _)| (path.trim_start_matches('/').to_owned(), hash);
        let files = BTreeMap::from_iter(files.into_iter().map(relative));
        let is_plain = |c: char| c.is_ascii_alphanumeric() || "._-@".contains(c);
        let is_name = |name: &str| !name.trim_matches('.').is_empty() && name.chars().all(is_plain);
        let is_inside = files.keys().flat_map(|path| path.split('/')).all(is_name);
        (is_inside && (1..=FILES_MAX).contains(&files.len())).then_some(Self { interface, files })
    }

    fn read(folder: &Path) -> Option<Self> {
        Self::parse(&fs::read(folder.join(LIST)).ok()?)
    }
}

/// Writes the host's files from the package into a folder, in place of those of an earlier version. Returns
/// how many they are. Blocks.
///
/// # Errors
/// If this build lacks the files, or the folder has something else or cannot be written.
pub fn write_site(folder: &Path) -> Result<usize, Failure> {
    let program = std::env::current_exe().and_then(fs::canonicalize);
    let mut packaged = program.map_err(Failure::unexpected)?;
    packaged.pop();
    let found = PACKAGED.iter().find_map(|it| read_site(&packaged.join(it)));
    replace_site(folder, &found.ok_or(BrowserProblem::NoSite)?)
}

/// The list and then its files. Returns `None` if one is missing.
fn read_site(folder: &Path) -> Option<Vec<(PathBuf, Vec<u8>)>> {
    let paths = std::iter::once(LIST.to_owned()).chain(FileList::read(folder)?.files.into_keys());
    let read = |path: String| Some((PathBuf::from(&path), fs::read(folder.join(&path)).ok()?));
    paths.map(read).collect()
}

fn replace_site(folder: &Path, files: &[(PathBuf, Vec<u8>)]) -> Result<usize, Failure> {
    let failure = |error: io::Error| {
        let file = folder.display().to_string();
        let cause = error.to_string();
        if is_full(&error) {
            UserFileProblem::NoRoomForFile { file, cause }
        } else {
            UserFileProblem::FileNotWritten { file, cause }
        }
    };
    fs::create_dir_all(folder).map_err(failure)?;
    if let Some(earlier) = FileList::read(folder) {
        let paths = earlier.files.keys().map(|path| folder.join(path));
        for path in paths.filter(|path| path.is_file()) {
            fs::remove_file(path).map_err(failure)?;
        }
    } else {
        for entry in fs::read_dir(folder).map_err(failure)? {
            let name = entry.map_err(failure)?.file_name().display().to_string();
            if !name.starts_with('.') && !HARMLESS.contains(&name.as_str()) {
                let folder = folder.display().to_string();
                return Err(BrowserProblem::SiteFolderInUse { folder }.into());
            }
        }
    }
    for (path, bytes) in files {
        let path = folder.join(path);
        fs::create_dir_all(path.parent().unwrap_or(folder)).map_err(failure)?;
        fs::write(path, bytes).map_err(failure)?;
    }
    Ok(files.len())
}

/// The host from which the next code takes the app.
///
/// # Errors
/// The setting that keeps codes from working anywhere.
pub(crate) fn app_url(settings: &WebSettings, has_relays: bool) -> Result<&Url, BrowserProblem> {
    match (&settings.app_url, &settings.public_url) {
        (None, _) => Err(BrowserProblem::NoAppUrl),
        (Some(_), Some(_)) => Err(BrowserProblem::PublicUrlFirst),
        (Some(_), None) if !has_relays => Err(BrowserProblem::ModeWithoutRelays),
        (Some(url), None) => Ok(url),
    }
}

/// Fetches each file of the host as a phone would, and compares it with the host's list.
///
/// # Errors
/// The setting that keeps codes from working anywhere, or what is wrong with the host.
pub async fn check_site(
    settings: &WebSettings,
    has_relays: bool,
    tls: &rustls::ClientConfig,
) -> Result<SiteObservation, BrowserProblem> {
    let host = Site::new(app_url(settings, has_relays)?, tls)?;
    let list = host.fitting_list().await?;
    let checks = list.files.into_iter();
    let checks = Vec::from_iter(checks.map(|(path, hash)| host.check_file(path, hash)));
    let checked = stream::iter(checks).buffered(FETCHES_AT_ONCE);
    let checked: Vec<()> = checked.try_collect().await?;
    Ok(SiteObservation {
        url: host.origin.clone(),
        files: checked.len(),
        is_behind: list.interface < INTERFACE,
    })
}

/// Checks that the page on the host works with this node.
pub(crate) async fn check_fit(url: &Url, tls: &rustls::ClientConfig) -> Result<(), BrowserProblem> {
    Site::new(url, tls)?.fitting_list().await.map(drop)
}

struct Site {
    origin: String,
    client: reqwest::Client,
}

impl Site {
    fn new(url: &Url, tls: &rustls::ClientConfig) -> Result<Self, BrowserProblem> {
        // Some hosts redirect from `/index.html` to `/`.
        let own = url.origin();
        let redirects = Policy::custom(move |attempt| {
            if attempt.url().origin() == own && attempt.previous().len() <= 2 {
                attempt.follow()
            } else {
                attempt.stop()
            }
        });
        let builder = reqwest::Client::builder()
            .tls_backend_preconfigured(tls.clone())
            .user_agent("kukuri")
            .redirect(redirects);
        // Only this machine is asked without TLS.
        let builder = match url.scheme() {
            "http" => builder.no_proxy(),
            _ => builder,
        };
        let origin = url.origin().ascii_serialization();
        match builder.build() {
            Ok(client) => Ok(Self { origin, client }),
            Err(error) => Err(BrowserProblem::HostFileMissing {
                url: origin,
                cause: root_cause(error),
            }),
        }
    }

    async fn fitting_list(&self) -> Result<FileList, BrowserProblem> {
        let bytes = self.fetch(LIST, LIST_MAX).await?;
        let url = self.origin.clone();
        match FileList::parse(&bytes) {
            None => Err(BrowserProblem::HostWithoutApp { url }),
            Some(list) if list.interface > INTERFACE => Err(BrowserProblem::HostTooNew { url }),
            Some(list) if list.interface < OLDEST_INTERFACE => {
                Err(BrowserProblem::HostTooOld { url })
            }
            Some(list) => Ok(list),
        }
    }

    async fn check_file(&self, path: String, hash: String) -> Result<(), BrowserProblem> {
        let digest = Sha256::digest(self.fetch(&path, FILE_MAX).await?);
        let found = String::from_iter(digest.iter().map(|byte| format!("{byte:02x}")));
        let url = format!("{}/{path}", self.origin);
        if found == hash {
            Ok(())
        } else {
            Err(BrowserProblem::HostFileChanged { url })
        }
    }

    async fn fetch(&self, path: &str, limit: Duration) -> Result<Vec<u8>, BrowserProblem> {
        let url = format!("{}/{path}", self.origin);
        let body = body_of(self.client.get(&url).timeout(limit)).await;
        body.map_err(|cause| BrowserProblem::HostFileMissing { url, cause })
    }
}

async fn body_of(request: reqwest::RequestBuilder) -> Result<Vec<u8>, String> {
    let mut response = request.send().await.map_err(root_cause)?;
    if !response.status().is_success() {
        return Err(response.status().to_string());
    }
    let mut body = Vec::new();
    while let Some(chunk) = response.chunk().await.map_err(root_cause)? {
        body.extend(chunk);
        if body.len() > FILE_BYTES_MAX {
            return Err("it is too large".to_owned());
        }
    }
    Ok(body)
}

#[cfg(test)]
mod tests {
    use std::path::Component;

    use proptest::prelude::*;
    use serde_json::json;

    use super::*;

    fn site(script: &str) -> Vec<(PathBuf, Vec<u8>)> {
        let list = json!({ "interface": 1, "files": { "/index.html": "", script: "" } });
        let files = [
            (LIST, list.to_string()),
            (script, "start()".to_owned()),
            ("index.html", "<p>".to_owned()),
        ];
        Vec::from(files.map(|(path, text)| (PathBuf::from(path), text.into_bytes())))
    }

    #[test]
    fn a_site_replaces_an_earlier_one_and_nothing_else() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let folder = folder.path();
        fs::write(folder.join("CNAME"), "app.example").expect("written");
        fs::write(folder.join("index.html"), "my blog").expect("written");
        replace_site(folder, &site("assets/1.js")).expect_err("it is in use");
        fs::remove_file(folder.join("index.html")).expect("it was left");
        for script in ["assets/1.js", "assets/2.js"] {
            assert_eq!(replace_site(folder, &site(script)), Ok(3));
            assert_eq!(read_site(folder), Some(site(script)));
        }
        assert!(!folder.join("assets/1.js").exists() && folder.join("CNAME").exists());
    }

    proptest! {
        #[test]
        fn parser_takes_no_path_that_leaves_the_site(path in r"(\.\.|[/\\.:?a]|%2e|\PC){0,6}") {
            let list = json!({ "interface": 1, "files": { path: "" } }).to_string();
            for path in FileList::parse(list.as_bytes()).iter().flat_map(|it| it.files.keys()) {
                let mut parts = Path::new(path).components();
                prop_assert!(parts.all(|part| matches!(part, Component::Normal(_))));
                let url = format!("https://app.example/{path}");
                prop_assert_eq!(Url::parse(&url).map(String::from), Ok(url));
            }
        }
    }
}

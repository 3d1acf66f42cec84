//! The packages for Windows: an installer, and an archive with the same files.

use std::path::{Path, PathBuf};

use anyhow::Context as _;

use super::{Source, VERSION};
use crate::{site, workspace};

/// What the build leaves: the programs, and the library by which the window finds WebView2.
const BUILT: [&str; 3] = ["kukuri.exe", "kukuri-desktop.exe", "WebView2Loader.dll"];

pub(super) fn make(source: &Source<'_>) -> anyhow::Result<Vec<PathBuf>> {
    let workspace = source.workspace;
    let name = source.platform.name();
    let work = source.folder.join("work");
    let files = workspace::emptied(work.join(&name))?;
    let built = BUILT.map(|file| (source.programs.join(file), file.to_owned()));
    let licences = ["LICENSE-APACHE", "LICENSE-MIT"];
    let licences = licences.map(|file| (workspace.root().join(file), format!("{file}.txt")));
    let mut paths = Vec::new();
    for (from, to) in built.into_iter().chain(licences) {
        std::fs::copy(&from, files.join(&to))
            .with_context(|| format!("failed to copy {}", from.display()))?;
        paths.push(Path::new(&name).join(to));
    }
    for file in site::copy(&source.site, &files.join("site"))? {
        paths.push(file.strip_prefix(&work)?.to_owned());
    }
    let mut touch = workspace.program("touch");
    touch.arg(format!("--date=@{}", source.time));
    touch.args(&paths).current_dir(&work);
    workspace::run(touch)?;

    let installer = source.folder.join(format!("{name}-setup.exe"));
    let compressor = if source.is_quick { "zlib" } else { "lzma" };
    let mut nsis = workspace.program("makensis");
    nsis.args(["-V2", "-WX", "-INPUTCHARSET", "UTF8"])
        .arg(format!("-DVERSION={VERSION}"))
        .arg(format!("-DCOMPRESSOR={compressor}"))
        .arg(format!("-DFILES={}", files.display()))
        .arg(format!("-DINSTALLER={}", installer.display()))
        .arg("deploy/package/kukuri.nsi")
        .env("SOURCE_DATE_EPOCH", &source.time);
    workspace::run(nsis)?;

    let archive = source.folder.join(format!("{name}.zip"));
    let mut zip = workspace.program("zip");
    zip.args(["-q", "-X", if source.is_quick { "-1" } else { "-9" }]);
    zip.arg(&archive)
        .args(&paths)
        .current_dir(&work)
        .env("TZ", "UTC");
    workspace::run(zip)?;
    Ok(vec![installer, archive])
}

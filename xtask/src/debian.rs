//! A small Debian of the release that runs here, with whose libraries the programs were built.

use std::path::PathBuf;

use anyhow::Context as _;

use crate::workspace::{self, Workspace};

/// Makes it in memory, so that an interrupted run leaves nothing of it.
const MAKE: &str = r#"
mount -t tmpfs none "$2" &&
    debootstrap --variant=minbase --arch="$4" "$1" "$2" &&
    tar -cf "$3" -C "$2" --exclude=./var/cache/apt --exclude=./var/lib/apt/lists .
"#;

/// What Debian calls the architecture of this machine.
///
/// # Errors
/// When this is no Debian.
pub fn architecture(workspace: &Workspace) -> anyhow::Result<String> {
    let mut dpkg = workspace.program("dpkg");
    dpkg.arg("--print-architecture");
    workspace::capture(dpkg).map_err(anyhow::Error::msg)
}

/// Its archive, which is kept for the next run. Another architecture needs QEMU.
///
/// # Errors
/// When debootstrap fails.
pub fn archive(workspace: &Workspace, architecture: &str) -> anyhow::Result<PathBuf> {
    let release = std::fs::read_to_string("/etc/os-release").context("which system is this?")?;
    let suite = release
        .lines()
        .find_map(|line| line.strip_prefix("VERSION_CODENAME="))
        .context("/etc/os-release names no VERSION_CODENAME")?;
    let kept = workspace.target().join("compose");
    let archive = kept.join(format!("{suite}-{architecture}.tar"));
    if archive.exists() {
        return Ok(archive);
    }
    let root = workspace::emptied(kept.join("root"))?;
    let unfinished = archive.with_extension("unfinished");
    let mut make = workspace.program("unshare");
    make.args(["--mount", "bash", "-c", MAKE, "debian", suite]);
    make.args([&root, &unfinished]).arg(architecture);
    workspace::run(make)?;
    std::fs::rename(&unfinished, &archive).context("failed to keep the archive")?;
    Ok(archive)
}

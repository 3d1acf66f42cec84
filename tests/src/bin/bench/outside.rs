//! Builds the programs of other libraries, which lie outside the workspace.

use std::path::{Path, PathBuf};

use anyhow::Context as _;
use tokio::process::Command;

/// Builds `tests/<library>` into the target folder of this program, and returns its path.
pub(crate) async fn build(library: &str) -> anyhow::Result<PathBuf> {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join(library)
        .join("Cargo.toml");
    let own = std::env::current_exe()?;
    let folder = own.parent().context("the program lies in a folder")?;
    let target = folder.parent().context("the folder lies in another")?;
    eprintln!("building {}", manifest.display());
    let status = Command::new("cargo")
        .args(["build", "--quiet", "--release", "--locked"])
        .arg("--manifest-path")
        .arg(&manifest)
        .arg("--target-dir")
        .arg(target)
        .status()
        .await?;
    anyhow::ensure!(status.success(), "{library} could not be built");
    Ok(target.join(format!("release/kukuri-beside-{library}")))
}

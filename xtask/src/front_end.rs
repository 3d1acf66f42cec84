//! The front end, which the desktop app shows in its window and a node serves to browsers.
//!
//! Both programs embed what is built here, so it is built before them.

use std::path::Path;
use std::process::Command;
use std::time::SystemTime;

use anyhow::Context as _;

use crate::workspace::{self, Workspace};

/// Where it lies, below the root.
const UI: &str = "ui";

/// The command of npm.
pub const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// The built page, below that.
const PAGE: &str = "dist/index.html";

/// Whether it was ever built in this checkout.
pub fn is_built(workspace: &Workspace) -> bool {
    workspace.root().join(UI).join(PAGE).exists()
}

/// Installs the libraries of the front end as they are locked, unless they are there already.
///
/// # Errors
///
/// When npm fails.
pub fn install_libraries(workspace: &Workspace) -> anyhow::Result<()> {
    let ui = workspace.root().join(UI);
    let changed = |path: &str| ui.join(path).metadata().and_then(|found| found.modified());
    // npm writes this file when it is done, and only then.
    let installed = changed("node_modules/.package-lock.json");
    let locked = changed("package-lock.json").context("the front end has no package-lock.json")?;
    match installed {
        Ok(installed) if installed >= locked => Ok(()),
        _ => workspace::run(npm(workspace, &["ci", "--no-fund", "--no-audit"])),
    }
}

/// Builds the front end, unless what was built is newer than all that it is built from.
///
/// # Errors
///
/// When npm fails, or a file cannot be looked at.
pub fn build(workspace: &Workspace) -> anyhow::Result<()> {
    install_libraries(workspace)?;
    let ui = workspace.root().join(UI);
    let built = ui.join(PAGE).metadata().and_then(|page| page.modified());
    // Without a page, or without its time, it is built.
    let is_fresh = match built {
        Ok(built) => {
            newest_below(
                &ui,
                &[
                    "dist",
                    "dist-mock",
                    "node_modules",
                    "pictures",
                    "test-results",
                ],
            )? <= built
        }
        Err(_) => false,
    };
    if is_fresh {
        Ok(())
    } else {
        workspace::run(npm(workspace, &["run", "build"]))
    }
}

/// When something below the folder was changed last. Deleting a file changes its folder.
fn newest_below(folder: &Path, without: &[&str]) -> anyhow::Result<SystemTime> {
    let mut newest = SystemTime::UNIX_EPOCH;
    let entries = std::fs::read_dir(folder)
        .with_context(|| format!("failed to read {}", folder.display()))?;
    for entry in entries {
        let entry = entry?;
        if without.iter().any(|name| entry.file_name() == *name) {
            continue;
        }
        let found = entry.metadata()?;
        newest = newest.max(found.modified()?);
        if found.is_dir() {
            newest = newest.max(newest_below(&entry.path(), &[])?);
        }
    }
    Ok(newest)
}

/// A command of npm in the front end.
pub fn npm(workspace: &Workspace, args: &[&str]) -> Command {
    let mut command = workspace.program(NPM);
    command.args(["--prefix", UI]).args(args);
    command
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_front_end_is_where_we_look_for_it() {
        let package = Workspace::here().root().join(UI).join("package.json");
        assert!(package.is_file(), "{}", package.display());
    }

    #[test]
    fn the_newest_file_counts_wherever_it_lies() {
        let folder = std::env::temp_dir().join(format!("kukuri-newest-{}", std::process::id()));
        let inner = folder.join("a/b");
        std::fs::create_dir_all(&inner).expect("a temporary folder");
        let later = SystemTime::now() + std::time::Duration::from_secs(3600);
        for (path, time) in [("old", None), ("a/b/new", Some(later))] {
            let file = std::fs::File::create(folder.join(path)).expect("it is made");
            if let Some(time) = time {
                file.set_modified(time).expect("it is set");
            }
        }
        let with = newest_below(&folder, &[]).expect("it is read");
        let without = newest_below(&folder, &["a"]).expect("it is read");
        std::fs::remove_dir_all(&folder).expect("it is removed");
        assert_eq!(with, later);
        assert!(without < later);
    }
}

//! `cargo xtask site`: the files of the static host from which phones get the app (ADR 0086).

use std::path::{Path, PathBuf};

use anyhow::Context as _;

use crate::front_end;
use crate::prerequisite::{self, C_COMPILER, CLANG, NODE, Prerequisite, WASM_STD};
use crate::workspace::{self, Workspace};

/// The target of `crates/tunnel`.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// What building the site needs.
pub const NEEDS: &[Prerequisite] = &[C_COMPILER, NODE, CLANG, WASM_STD];

/// What `cargo xtask site` was asked for.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Where the files go; other files there stay
    dir: PathBuf,
}

/// Builds the site, and writes it into the folder.
///
/// # Errors
/// When a build fails, or the folder cannot be written.
pub fn run(workspace: &Workspace, args: &Args) -> anyhow::Result<bool> {
    if !prerequisite::are_met(workspace, NEEDS) {
        return Ok(false);
    }
    let files = copy(&build(workspace)?, &args.dir)?;
    println!("wrote {} files to {}", files.len(), args.dir.display());
    Ok(true)
}

/// Builds the page, the module and the worker, and returns the folder of the site.
///
/// # Errors
/// When a build fails.
pub fn build(workspace: &Workspace) -> anyhow::Result<PathBuf> {
    front_end::build(workspace)?;
    let target = workspace.target();
    let cargo = |verb| workspace.cargo_with(&[verb, "--locked", "--package=kukuri-tunnel"]);
    let mut compile = cargo("build");
    compile.args(["--lib", "--profile=module", "--target", TARGET]);
    workspace::run(compile)?;

    let module = target.join("tunnel");
    let mut bind = cargo("run");
    bind.args(["--features=bindgen", "--bin=bindgen", "--"]);
    bind.arg(target.join(TARGET).join("module/kukuri_tunnel.wasm"));
    bind.arg(&module);
    workspace::run(bind)?;

    let site = target.join("site");
    let mut pack = front_end::npm(workspace, &["run", "site"]);
    pack.env("KUKURI_MODULE", module).env("KUKURI_SITE", &site);
    pack.env_remove("KUKURI_PAGE");
    workspace::run(pack)?;
    Ok(site)
}

/// Copies the files below a folder, and returns their new paths in order.
///
/// # Errors
/// When one cannot be read or written.
pub fn copy(from: &Path, to: &Path) -> anyhow::Result<Vec<PathBuf>> {
    let failed = || format!("failed to copy {} to {}", from.display(), to.display());
    if from.is_file() {
        // Unlike `fs::copy`, this does not empty a file that is copied onto itself.
        let bytes = std::fs::read(from).with_context(failed)?;
        std::fs::write(to, bytes).with_context(failed)?;
        return Ok(vec![to.to_owned()]);
    }
    std::fs::create_dir_all(to).with_context(failed)?;
    let mut files = Vec::new();
    for entry in std::fs::read_dir(from).with_context(failed)? {
        let name = entry?.file_name();
        files.extend(copy(&from.join(&name), &to.join(&name))?);
    }
    files.sort();
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_copy_has_all_files_and_leaves_others() -> anyhow::Result<()> {
        let folder = tempfile::tempdir()?;
        let from = folder.path().join("from");
        let to = folder.path().join("to");
        std::fs::create_dir_all(from.join("assets"))?;
        std::fs::create_dir(&to)?;
        for path in ["from/sw.js", "from/assets/a.js", "to/sw.js", "to/CNAME"] {
            std::fs::write(folder.path().join(path), path)?;
        }
        let copied = [to.join("assets/a.js"), to.join("sw.js")];
        assert_eq!(copy(&from, &to)?, copied);
        copy(&to, &to)?;
        assert_eq!(std::fs::read_to_string(to.join("sw.js"))?, "from/sw.js");
        assert!(to.join("CNAME").exists());
        Ok(())
    }
}

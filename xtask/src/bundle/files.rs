//! What is in a package for Linux, and where it lies there.

use std::path::{Path, PathBuf};

use anyhow::Context as _;

use super::Platform;
use crate::{
    built,
    cross::QEMU_LIBRARIES,
    desktop, site,
    workspace::{self, Workspace},
};

/// Where systemd looks for the units of users, below any prefix.
pub const UNITS: &str = "share/systemd/user";

/// Where zsh looks for completions, but on Debian.
pub const ZSH: &str = "share/zsh/site-functions";

/// Files of the checkout that are installed as they are.
const FILES: &[(&str, &str)] = &[
    ("deploy/kukuri.service", UNITS),
    ("deploy/kukuri@.service", UNITS),
    ("deploy/kukuri-watch@.service", UNITS),
    ("deploy/family/Caddyfile", "share/doc/kukuri/examples"),
    ("deploy/family/nginx.conf", "share/doc/kukuri/examples"),
    ("LICENSE-APACHE", "share/doc/kukuri"),
    ("LICENSE-MIT", "share/doc/kukuri"),
];

/// The icons, by their size.
const ICONS: &[(&str, &str)] = &[("128x128", "128x128.png"), ("512x512", "icon.png")];

/// The builder's new files may be private; everybody is to read those of a package.
pub fn open_to_all(workspace: &Workspace, folder: &Path) -> anyhow::Result<()> {
    let mut open = workspace.program("chmod");
    open.args(["-R", "u=rwX,go=rX"]).arg(folder);
    workspace::run(open)
}

/// The files of a package below its prefix.
pub struct Files<'a> {
    pub workspace: &'a Workspace,
    pub platform: Platform,
    pub prefix: PathBuf,
    pub programs: &'a Path,
    pub site: &'a Path,
}

impl Files<'_> {
    pub fn lay_out(&self) -> anyhow::Result<()> {
        for name in self.platform.programs() {
            self.copy(&self.programs.join(name), "bin", name)?;
        }
        for (path, folder) in FILES {
            let name = Path::new(path).file_name().context("a file has a name")?;
            self.copy(&self.workspace.root().join(path), folder, name)?;
        }
        site::copy(self.site, &self.prefix.join("share/kukuri/site"))?;
        for (shell, folder, name) in [
            ("bash", "share/bash-completion/completions", "kukuri"),
            ("fish", "share/fish/vendor_completions.d", "kukuri.fish"),
            ("zsh", ZSH, "_kukuri"),
        ] {
            let script = self.said("kukuri", &["completions", shell])?;
            std::fs::write(self.folder(folder)?.join(name), script)?;
        }
        let pages = self.folder("share/man/man1")?;
        let path = pages.to_str().context("the path is no UTF-8")?;
        self.said("kukuri", &["man", path])?;
        if self.platform == Platform::Desktop {
            self.lay_out_desktop(&pages)?;
        }
        let mut compress = self.workspace.program("gzip");
        compress.args(["-9", "--no-name", "--recursive"]).arg(pages);
        workspace::run(compress)?;
        open_to_all(self.workspace, &self.prefix)
    }

    fn lay_out_desktop(&self, pages: &Path) -> anyhow::Result<()> {
        let entry = "kukuri-desktop.desktop";
        let source = self.workspace.root().join("deploy/package").join(entry);
        self.copy(&source, "share/applications", entry)?;
        for (size, name) in ICONS {
            let icon = self.workspace.root().join("crates/app-tauri/icons");
            let folder = format!("share/icons/hicolor/{size}/apps");
            self.copy(&icon.join(name), &folder, "kukuri.png")?;
        }
        let page = self.said(desktop::PACKAGE, &["--man"])?;
        std::fs::write(pages.join("kukuri-desktop.1"), page)?;
        Ok(())
    }

    /// What one of the programs prints, in English.
    fn said(&self, program: &str, args: &[&str]) -> anyhow::Result<String> {
        let mut command = self.workspace.program(self.programs.join(program));
        command.args(args).env(built::COUNTERS, built::NOWHERE);
        command.envs([("LC_ALL", "C.UTF-8"), QEMU_LIBRARIES]);
        workspace::output(command)
    }

    fn copy(&self, from: &Path, folder: &str, name: impl AsRef<Path>) -> anyhow::Result<()> {
        let to = self.folder(folder)?.join(name);
        std::fs::copy(from, &to).with_context(|| format!("failed to copy {}", from.display()))?;
        Ok(())
    }

    fn folder(&self, name: &str) -> anyhow::Result<PathBuf> {
        let folder = self.prefix.join(name);
        std::fs::create_dir_all(&folder)
            .with_context(|| format!("failed to make {}", folder.display()))?;
        Ok(folder)
    }
}

//! `cargo xtask bundle`: packages that install both programs.
//!
//! Owns what is in a package and where it lies there. `formats` gives it to the tools of the distributions, and
//! `trial` installs the result. The same commit, built in the same place, gives the same bytes.

mod formats;
pub mod trial;

use std::path::{Path, PathBuf};

use anyhow::{Context as _, bail};

use crate::{
    built, desktop, front_end, launch,
    prerequisite::{C_COMPILER, DPKG_DEV, NODE, Prerequisite, RPM, WEBKITGTK},
    workspace::{self, Workspace},
};

/// The profile of cargo whose programs the tests have built already.
const DEV: &str = "dev";

/// The time of the files in such packages, where git does not know a better one: the year 2000.
const DEV_TIME: &str = "946684800";

/// What packages are made with.
const NEEDED: &[Prerequisite] = &[C_COMPILER, WEBKITGTK, NODE, DPKG_DEV, RPM];

/// The programs that a package installs.
const PROGRAMS: &[&str] = &["kukuri", desktop::PACKAGE];

/// Where systemd looks for the units of users, below any prefix.
const UNITS: &str = "share/systemd/user";

/// Where zsh looks for completions, but on Debian.
const ZSH: &str = "share/zsh/site-functions";

/// Files of the checkout that are installed as they are.
const FILES: &[(&str, &str)] = &[
    ("deploy/kukuri.service", UNITS),
    ("deploy/kukuri@.service", UNITS),
    ("deploy/family/Caddyfile", "share/doc/kukuri/examples"),
    ("deploy/family/nginx.conf", "share/doc/kukuri/examples"),
    (
        "deploy/package/kukuri-desktop.desktop",
        "share/applications",
    ),
    ("LICENSE-APACHE", "share/doc/kukuri"),
    ("LICENSE-MIT", "share/doc/kukuri"),
];

/// The icons, by their size.
const ICONS: &[(&str, &str)] = &[("128x128", "128x128.png"), ("512x512", "icon.png")];

/// What `cargo xtask bundle` was asked for.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Build with this profile of cargo; dev takes the programs of the tests
    #[arg(long, value_name = "NAME", default_value = launch::PACKAGED, value_parser = [launch::PACKAGED, "release", DEV])]
    profile: String,
}

/// The packages that were made.
#[derive(Debug)]
pub struct Packages {
    /// For Debian and its relatives.
    pub deb: PathBuf,
    /// For Fedora, openSUSE and their relatives.
    pub rpm: PathBuf,
    /// For any Linux: its content belongs below `/usr/local` or `~/.local`.
    pub tar: PathBuf,
}

/// Makes the packages, and prints their checksums.
///
/// # Errors
/// When something that is needed is missing, or a program fails.
pub fn run(workspace: &Workspace, args: &Args) -> anyhow::Result<bool> {
    let missing = NEEDED
        .iter()
        .filter_map(|needed| Some((needed, (needed.check)(workspace).err()?)));
    let mut is_ready = true;
    for (needed, why) in missing {
        println!("missing {:<20}{why}", needed.name);
        println!("do      {}", needed.install.remedy());
        is_ready = false;
    }
    if is_ready {
        make(workspace, &args.profile)?;
    }
    Ok(is_ready)
}

fn make(workspace: &Workspace, profile: &str) -> anyhow::Result<Packages> {
    let programs = build(workspace, profile)?;
    let folder = workspace.target().join("bundle");
    if folder.exists() {
        std::fs::remove_dir_all(&folder)
            .with_context(|| format!("failed to empty {}", folder.display()))?;
    }
    let files = Files {
        workspace,
        prefix: folder.join("work/files"),
        programs,
    };
    files.lay_out()?;
    let maker = formats::Maker {
        workspace,
        folder: &folder,
        files: &files.prefix,
        time: time_of_commit(workspace, profile)?,
        // Nobody downloads these.
        is_quick: profile == DEV,
    };
    let packages = Packages {
        tar: maker.tar()?,
        rpm: maker.rpm()?,
        deb: maker.deb()?,
    };
    std::fs::remove_dir_all(folder.join("work")).context("failed to clean up")?;
    let mut sums = workspace.program("sha256sum");
    sums.args([&packages.deb, &packages.rpm, &packages.tar]);
    workspace::run(sums)?;
    Ok(packages)
}

/// Builds the front end and both programs, which embed it, and returns their folder.
///
/// # Errors
/// When the build fails.
pub fn build(workspace: &Workspace, profile: &str) -> anyhow::Result<PathBuf> {
    front_end::build(workspace)?;
    if profile == DEV {
        return built::programs(workspace, PROGRAMS);
    }
    let mut command = workspace.cargo();
    command.args(["build", "--locked", "--profile", profile]);
    command.args(["--package", "kukuri-cli", "--package", desktop::PACKAGE]);
    workspace::run(command)?;
    Ok(workspace.target().join(profile))
}

/// When the last commit was made, in seconds since 1970: the time of all files in the packages.
fn time_of_commit(workspace: &Workspace, profile: &str) -> anyhow::Result<String> {
    const NAME: &str = "SOURCE_DATE_EPOCH";
    if let Ok(set) = std::env::var(NAME) {
        return Ok(set);
    }
    let mut git = workspace.program("git");
    git.args(["log", "-1", "--format=%ct"]);
    match workspace::capture(git) {
        Ok(time) => Ok(time),
        Err(_) if profile == DEV => Ok(DEV_TIME.to_owned()),
        Err(why) => bail!("the time of the last commit is not known ({why}); set {NAME}"),
    }
}

/// The builder's new files may be private; everybody is to read those of a package.
fn open_to_all(workspace: &Workspace, folder: &Path) -> anyhow::Result<()> {
    let mut open = workspace.program("chmod");
    open.args(["-R", "u=rwX,go=rX"]).arg(folder);
    workspace::run(open)
}

/// The files of a package below its prefix.
struct Files<'a> {
    workspace: &'a Workspace,
    prefix: PathBuf,
    programs: PathBuf,
}

impl Files<'_> {
    fn lay_out(&self) -> anyhow::Result<()> {
        for name in PROGRAMS {
            self.copy(&self.programs.join(name), "bin", name)?;
        }
        for (path, folder) in FILES {
            let name = Path::new(path).file_name().context("a file has a name")?;
            self.copy(&self.workspace.root().join(path), folder, name)?;
        }
        for (size, name) in ICONS {
            let icon = self.workspace.root().join("crates/app-tauri/icons");
            let folder = format!("share/icons/hicolor/{size}/apps");
            self.copy(&icon.join(name), &folder, "kukuri.png")?;
        }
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
        let page = self.said(desktop::PACKAGE, &["--man"])?;
        std::fs::write(pages.join("kukuri-desktop.1"), page)?;
        let mut compress = self.workspace.program("gzip");
        compress.args(["-9", "--no-name", "--recursive"]).arg(pages);
        workspace::run(compress)?;
        open_to_all(self.workspace, &self.prefix)
    }

    /// What one of the programs prints, in English.
    fn said(&self, program: &str, args: &[&str]) -> anyhow::Result<String> {
        let mut command = self.workspace.program(self.programs.join(program));
        command.args(args).env(built::COUNTERS, built::NOWHERE);
        command.env("LC_ALL", "C.UTF-8");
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

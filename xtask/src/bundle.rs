//! `cargo xtask bundle`: the packages of a release.
//!
//! `files` and `formats` make those for Linux, `windows` those for Windows, and `trial` installs the result. The same
//! commit, built in the same place, gives the same bytes.

mod files;
mod formats;
pub mod trial;
mod windows;

use std::path::PathBuf;

use anyhow::{Context as _, bail};

use crate::{
    built,
    cross::Target,
    desktop, front_end, launch,
    prerequisite::{
        self, ARM_COMPILER, ARM_STD, BINFMT, DPKG_DEV, MINGW, NSIS, Prerequisite, QEMU, RPM,
        WEBKITGTK, WINDOWS_STD,
    },
    site,
    workspace::{self, Workspace},
};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// The profile of cargo whose programs the tests have built already.
const DEV: &str = "dev";

/// The time of the files in such packages, where git does not know a better one: the year 2000.
const DEV_TIME: &str = "946684800";

/// What `cargo xtask bundle` was asked for.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Make the packages of another system
    #[arg(long)]
    target: Option<Target>,
    /// Leave out the desktop app, and with it WebKitGTK. Packages for ARM always do
    #[arg(long, conflicts_with = "target")]
    server: bool,
    /// Build with this profile of cargo; dev is not optimised
    #[arg(long, value_name = "NAME", default_value = launch::PACKAGED, value_parser = [launch::PACKAGED, "release", DEV])]
    profile: String,
}

/// What a set of packages is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Platform {
    /// This machine's Linux, with both programs.
    Desktop,
    /// This machine's Linux, with `kukuri` alone.
    Server,
    /// Linux on ARM, with `kukuri` alone.
    ArmServer,
    /// Windows, with both programs.
    Windows,
}

impl Platform {
    fn target(self) -> Option<Target> {
        match self {
            Self::Desktop | Self::Server => None,
            Self::ArmServer => Some(Target::Arm),
            Self::Windows => Some(Target::Windows),
        }
    }

    fn programs(self) -> &'static [&'static str] {
        match self {
            Self::Desktop | Self::Windows => &["kukuri", desktop::PACKAGE],
            Self::Server | Self::ArmServer => &["kukuri"],
        }
    }

    fn package(self) -> &'static str {
        match self {
            Self::Desktop | Self::Windows => "kukuri",
            Self::Server | Self::ArmServer => "kukuri-server",
        }
    }

    /// The name of its folder and of its archive, such as `kukuri-0.6.0-linux-x86_64`.
    fn name(self) -> String {
        let (system, architecture) = match self {
            Self::Desktop | Self::Server => ("linux", std::env::consts::ARCH),
            Self::ArmServer => ("linux", "aarch64"),
            Self::Windows => ("windows", "x86_64"),
        };
        format!("{}-{VERSION}-{system}-{architecture}", self.package())
    }

    /// What it needs besides what the site does.
    fn needs(self) -> &'static [Prerequisite] {
        match self {
            Self::Desktop => &[WEBKITGTK, DPKG_DEV, RPM],
            Self::Server => &[DPKG_DEV],
            // The program itself writes its completions and its manual.
            Self::ArmServer => &[DPKG_DEV, ARM_COMPILER, ARM_STD, QEMU, BINFMT],
            Self::Windows => &[MINGW, WINDOWS_STD, NSIS],
        }
    }
}

/// What each kind of package is made from.
struct Source<'a> {
    workspace: &'a Workspace,
    platform: Platform,
    /// The folder of the programs.
    programs: PathBuf,
    /// The folder of the files that `kukuri web site` writes.
    site: PathBuf,
    /// Where the packages go. Its folder `work` is removed afterwards.
    folder: PathBuf,
    /// The time of the files, in seconds since 1970.
    time: String,
    /// To pack soon rather than small.
    is_quick: bool,
}

/// Makes the packages, and prints their checksums.
///
/// # Errors
/// When something that is needed is missing, or a program fails.
pub fn run(workspace: &Workspace, args: &Args) -> anyhow::Result<bool> {
    let platform = match (args.target, args.server) {
        (Some(Target::Windows), _) => Platform::Windows,
        (Some(Target::Arm), _) => Platform::ArmServer,
        (None, true) => Platform::Server,
        (None, false) => Platform::Desktop,
    };
    let is_ready = prerequisite::are_met(workspace, site::NEEDS)
        & prerequisite::are_met(workspace, platform.needs());
    if is_ready {
        make(workspace, platform, &args.profile)?;
    }
    Ok(is_ready)
}

/// Returns the packages: what a user installs, then the archive, then any other.
fn make(workspace: &Workspace, platform: Platform, profile: &str) -> anyhow::Result<Vec<PathBuf>> {
    let source = Source {
        workspace,
        platform,
        programs: build(workspace, platform, profile)?,
        site: site::build(workspace)?,
        folder: workspace::emptied(workspace.target().join("bundle").join(platform.name()))?,
        time: time_of_commit(workspace, profile)?,
        // Nobody downloads these.
        is_quick: profile == DEV,
    };
    let packages = match platform {
        Platform::Windows => windows::make(&source)?,
        _ => formats::make(&source)?,
    };
    std::fs::remove_dir_all(source.folder.join("work")).context("failed to clean up")?;

    let mut sums = workspace.program("sha256sum");
    sums.current_dir(&source.folder);
    sums.args(packages.iter().filter_map(|package| package.file_name()));
    let sums = workspace::output(sums)?;
    std::fs::write(source.folder.join(platform.name() + ".sha256"), &sums)?;
    print!("in {}:\n{sums}", source.folder.display());
    Ok(packages)
}

/// Builds the front end and the programs, which embed it, and returns their folder.
///
/// # Errors
/// When the build fails.
pub fn build(workspace: &Workspace, platform: Platform, profile: &str) -> anyhow::Result<PathBuf> {
    front_end::build(workspace)?;
    let args = ["build", "--locked", "--profile", profile];
    let mut folder = workspace.target();
    let mut command = match platform.target() {
        None if profile == DEV => return built::programs(workspace, platform.programs()),
        None => workspace.cargo_with(&args),
        Some(target) => {
            folder.push(target.triple());
            target.cargo(workspace, &args)
        }
    };
    command.args(["--package", "kukuri-cli"]);
    if platform.programs().contains(&desktop::PACKAGE) {
        command.args(["--package", desktop::PACKAGE]);
    }
    workspace::run(command)?;
    Ok(folder.join(if profile == DEV { "debug" } else { profile }))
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

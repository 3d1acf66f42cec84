//! The packages as somebody installs them: on a clean Debian, or in a new prefix of Wine. Nothing of either stays.
//! The `.rpm` is only unpacked there.

use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};

use super::{Platform, formats, make};
use crate::{
    cross::wine::Wine,
    debian, launch,
    suite::Run,
    workspace::{self, Workspace},
};

/// Makes the clean Debian, installs there, and has a user do what `user.sh` beside it says.
const ON_DEBIAN: &str = "xtask/src/bundle/trial/root.sh";

/// Installs, starts and removes under Wine.
const ON_WINDOWS: &str = "xtask/src/bundle/trial/windows.sh";

/// Makes the packages as a packager does, and tries them.
///
/// # Errors
/// When a package lacks something, does not install, or a program does not start.
pub fn run(run: &Run<'_>, platform: Platform) -> anyhow::Result<()> {
    let workspace = run.workspace;
    let packages = make(workspace, platform, launch::PACKAGED)?;
    if let [_, _, rpm] = &packages[..] {
        look_into_rpm(workspace, rpm)?;
    }
    run.with_retry(|_| match platform {
        Platform::Windows => on_windows(workspace, &packages),
        _ => on_debian(workspace, platform, &packages),
    })
}

fn on_debian(
    workspace: &Workspace,
    platform: Platform,
    packages: &[PathBuf],
) -> anyhow::Result<()> {
    let root = tempfile::tempdir().context("failed to make the folder of the trial")?;
    let architecture = formats::architecture(workspace, platform)?;
    let mut trial = workspace.program("unshare");
    // Whatever happens, the processes and the mounts end with this one.
    trial.args(["--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]);
    trial.args(["bash", ON_DEBIAN]).arg(root.path());
    trial.arg(debian::archive(workspace, &architecture)?);
    trial
        .args([&architecture, platform.package()])
        .args(packages);
    workspace::run(trial)
}

fn on_windows(workspace: &Workspace, packages: &[PathBuf]) -> anyhow::Result<()> {
    let wine = Wine::start(workspace)?;
    let mut trial = workspace.program("bash");
    wine.surround(trial.arg(ON_WINDOWS).args(packages), "WINE");
    workspace::run(trial)
}

fn look_into_rpm(workspace: &Workspace, package: &Path) -> anyhow::Result<()> {
    let told = |question: &str| {
        let mut rpm = workspace.program("rpm");
        rpm.args(["--query", "--package", question]).arg(package);
        workspace::output(rpm)
    };
    let about = told("--info")?;
    let version = env!("CARGO_PKG_VERSION");
    for (field, value) in [("Name", "kukuri"), ("Version", version)] {
        let has = |line: &str| {
            line.split_once(':').map(|(f, v)| (f.trim(), v.trim())) == Some((field, value))
        };
        ensure!(
            about.lines().any(has),
            "the .rpm has no {field} {value}: {about}"
        );
    }
    let files = told("--list")?;
    let expected = Platform::Desktop
        .programs()
        .iter()
        .map(|name| format!("/usr/bin/{name}"));
    let others = [
        "/usr/lib/systemd/user/kukuri.service",
        "/usr/lib/systemd/user/kukuri@.service",
        "/usr/lib/systemd/user/kukuri-watch@.service",
        "/usr/share/applications/kukuri-desktop.desktop",
        "/usr/share/kukuri/site/site.json",
        "/usr/share/man/man1/kukuri.1.gz",
        "/usr/share/zsh/site-functions/_kukuri",
    ];
    for path in expected.chain(others.map(str::to_owned)) {
        ensure!(
            files.lines().any(|line| line == path),
            "the .rpm lacks {path}: {files}"
        );
    }
    let needs = told("--requires")?;
    ensure!(
        needs.contains("libwebkit2gtk"),
        "the .rpm does not ask for the web view: {needs}"
    );
    Ok(())
}

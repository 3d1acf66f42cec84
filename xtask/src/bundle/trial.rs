//! The packages as somebody installs them: the `.deb` and the archive on a clean Debian, of which nothing stays.
//! The `.rpm` is read only.

use anyhow::{Context as _, ensure};

use super::{PROGRAMS, Packages, make};
use crate::{
    debian, launch,
    suite::Run,
    workspace::{self, Workspace},
};

/// Makes the clean Debian, installs there, and has a user do what `user.sh` beside it says.
const SCRIPT: &str = "xtask/src/bundle/trial/root.sh";

/// Makes the packages as a packager does, and tries them.
///
/// # Errors
/// When a package lacks something, does not install, or a program does not start.
pub fn run(run: &Run<'_>) -> anyhow::Result<()> {
    let packages = make(run.workspace, launch::PACKAGED)?;
    look_into_rpm(run.workspace, &packages)?;
    run.with_retry(|_| install(run.workspace, &packages))
}

fn install(workspace: &Workspace, packages: &Packages) -> anyhow::Result<()> {
    let root = packages.deb.with_file_name("root");
    std::fs::create_dir_all(&root).context("failed to make the folder of the trial")?;
    let mut trial = workspace.program("unshare");
    // Whatever happens, the processes and the mounts end with this one.
    trial.args(["--mount", "--pid", "--fork", "--kill-child", "--mount-proc"]);
    trial.args(["bash", SCRIPT]).arg(&root);
    trial.arg(debian::archive(workspace)?);
    trial.args([&packages.deb, &packages.tar]);
    let tried = workspace::run(trial);
    std::fs::remove_dir(&root).context("failed to clean up")?;
    tried
}

fn look_into_rpm(workspace: &Workspace, packages: &Packages) -> anyhow::Result<()> {
    let told = |question: &str| {
        let mut rpm = workspace.program("rpm");
        rpm.args(["--query", "--package", question])
            .arg(&packages.rpm);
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
    let expected = PROGRAMS.iter().map(|name| format!("/usr/bin/{name}"));
    let others = [
        "/usr/lib/systemd/user/kukuri.service",
        "/usr/lib/systemd/user/kukuri@.service",
        "/usr/share/applications/kukuri-desktop.desktop",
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

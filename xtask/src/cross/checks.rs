//! The groups that test the programs for Windows and ARM.

use std::path::{Path, PathBuf};
use std::process::Command;

use super::{DEBIAN_ARM, QEMU_LIBRARIES, Target, wine::Wine};
use crate::bundle::{self, Platform};
use crate::runner::{Selection, Tests};
use crate::suite::Run;
use crate::workspace::{self, Workspace};
use crate::{built, compose, front_end, launch};

/// Runs tests under Wine.
///
/// # Errors
/// When a build or a test fails.
pub fn windows_tests(run: &Run<'_>, selection: Selection<'_>) -> anyhow::Result<()> {
    let workspace = run.workspace;
    let folder = build_for_wine(workspace)?;
    let wine = Wine::start(workspace)?;
    let cargo = |args: &[&str]| {
        let mut command = cargo_for_wine(workspace, args);
        // The tests of the desktop app load a library that lies beside the programs.
        command.env("WINEPATH", format!("Z:{}", folder.display()));
        wine.surround(&mut command, "CARGO_TARGET_X86_64_PC_WINDOWS_GNU_RUNNER");
        command
    };
    run.with_retry(|only| Tests::new(selection, only).run(workspace, cargo))
}

/// Runs `kukuri.exe` under Wine, beside a node of this machine.
///
/// # Errors
/// When a build or a test fails.
pub fn windows_scenario(run: &Run<'_>) -> anyhow::Result<()> {
    let program = build_for_wine(run.workspace)?.join("kukuri.exe");
    let wine = Wine::start(run.workspace)?;
    beside_this_machine(run, &program, "all()", |tests| {
        wine.surround(tests, "KUKURI_TEST_RUNNER");
    })
}

/// Lints the code as it is compiled for Windows.
///
/// # Errors
/// When there is a warning.
pub fn lint_windows(run: &Run<'_>) -> anyhow::Result<()> {
    front_end::build(run.workspace)?;
    let mut clippy = Target::Windows.cargo(run.workspace, &["clippy", "--all-targets"]);
    clippy.args(["--workspace", "--keep-going"]);
    clippy.args(built::exclude_harness());
    built::for_one_use(clippy.args(["--", "-D", "warnings"]));
    workspace::run(clippy)
}

/// Runs the packaged `kukuri` for ARM under QEMU: beside a node of this machine, and in its container image.
///
/// # Errors
/// When a build or a test fails.
pub fn arm(run: &Run<'_>) -> anyhow::Result<()> {
    let folder = bundle::build(run.workspace, Platform::ArmServer, launch::PACKAGED)?;
    // The QEMU of Debian 12 lacks the ioctl TCGETS2, which raw mode needs.
    let within = "not test(foreign_console_)";
    beside_this_machine(run, &folder.join("kukuri"), within, |tests| {
        tests.envs([QEMU_LIBRARIES]);
    })?;
    // The Dockerfile selects both packages, which decides the features of their libraries.
    let mut relay = Target::Arm.cargo(run.workspace, &["build", "--profile", launch::PACKAGED]);
    relay.args(["--package=kukuri-cli", "--package=kukuri-pkarr-relay"]);
    relay.arg("--bin=kukuri-pkarr-relay");
    workspace::run(relay)?;
    run.with_retry(|_| compose::image::check(run.workspace, DEBIAN_ARM, &folder))
}

/// Builds the tests and the programs for Windows, and returns the folder of the programs.
fn build_for_wine(workspace: &Workspace) -> anyhow::Result<PathBuf> {
    front_end::build(workspace)?;
    workspace::run(cargo_for_wine(workspace, &["test", "--no-run"]))?;
    let folder = workspace.target().join(Target::Windows.triple());
    Ok(folder.join("debug"))
}

fn cargo_for_wine(workspace: &Workspace, args: &[&str]) -> Command {
    let mut command = Target::Windows.cargo(workspace, args);
    command.args(["--workspace", "--exclude", "xtask"]);
    built::for_one_use(command.args(built::exclude_harness()));
    command
}

/// Runs the `foreign_` tests, which this machine's build has, on the program of another system.
fn beside_this_machine(
    run: &Run<'_>,
    program: &Path,
    within: &str,
    surround: impl Fn(&mut Command),
) -> anyhow::Result<()> {
    run.with_retry(|only| {
        let tests = Tests {
            within,
            ..Tests::new(Selection::Marked(&["foreign"]), only)
        };
        tests.run(run.workspace, |verb| {
            let mut command = built::cargo(run.workspace, verb);
            surround(command.env("KUKURI_TEST_FOREIGN", program));
            command
        })
    })
}

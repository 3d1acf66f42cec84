//! The two builds of the tests, and their programs.
//!
//! The plain build only runs the ordinary tests. The full build adds the desktop app and coverage counters, and
//! all groups of CI share it. The app changes the features of many dependencies, so CI never makes the plain one.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context as _, bail};
use serde_json::Value;

use crate::desktop;
use crate::layers::HARNESSED;
use crate::workspace::{self, Workspace};

/// Names the file to which a program of the full build writes its coverage counters.
pub const COUNTERS: &str = "LLVM_PROFILE_FILE";

/// The file for counters that nobody reads.
pub const NOWHERE: &str = "/dev/null";

/// Adds coverage counters to the measured crates.
pub const INSTRUMENT: &str = "xtask/instrument.sh";

/// Only Linux counts lines, and builds the harness with its namespaces and screens.
pub const IS_LINUX: bool = cfg!(target_os = "linux");

/// Leaves out the users of Tauri and WebDriver. Their libraries change the features of others, which the demo has
/// just built. The benches have no test.
const WITHOUT_DESKTOP: [&str; 3] = [
    "--exclude=kukuri-desktop",
    "--exclude=kukuri-window-harness",
    "--exclude=kukuri-bench",
];

/// Packages that are built together. Cargo would give the dependencies of any other choice other features, and
/// build them again.
#[derive(Debug, Clone, Copy)]
pub enum Packages {
    /// All but `xtask`, and without the desktop app where it cannot be built.
    Product,
    /// All but `xtask`, the desktop app and the packages that drive its window.
    WithoutDesktop,
    /// `xtask`, whose dependencies are built already.
    Xtask,
}

impl Packages {
    /// The arguments that select them.
    pub fn args(self, workspace: &Workspace) -> Vec<&'static str> {
        match self {
            Self::Product => select_workspace(desktop::unless_buildable(workspace)),
            Self::WithoutDesktop => select_workspace(&WITHOUT_DESKTOP),
            Self::Xtask => vec!["--package", "xtask"],
        }
    }
}

fn select_workspace(exclusions: &[&'static str]) -> Vec<&'static str> {
    let mut args = vec!["--workspace", "--exclude", "xtask"];
    args.extend(exclusions);
    if !IS_LINUX {
        args.extend(exclude_harness());
    }
    args
}

/// The arguments that leave out the harness and its users, which need the namespaces and screens of Linux.
pub fn exclude_harness() -> impl Iterator<Item = &'static str> {
    HARNESSED
        .into_iter()
        .flat_map(|package| ["--exclude", package])
}

/// A file that cargo built and that can be started.
#[derive(Debug)]
pub struct Executable {
    /// The package that it belongs to, as cargo names it: with its path and version.
    pub package: String,
    /// The name of the program, or of the file of tests.
    pub name: String,
    /// Whether it is a program, and no tests.
    pub is_program: bool,
    /// Where it is.
    pub path: PathBuf,
}

/// A command of cargo that uses the plain build.
pub fn plain_cargo(workspace: &Workspace, args: &[&str]) -> Command {
    let mut command = workspace.cargo_with(args);
    command.args(Packages::WithoutDesktop.args(workspace));
    for_one_use(&mut command);
    command
}

/// A command of cargo that uses the full build.
pub fn cargo(workspace: &Workspace, args: &[&str]) -> Command {
    let mut command = workspace.cargo_with(args);
    command.args(Packages::Product.args(workspace));
    if IS_LINUX {
        command.env("RUSTC_WORKSPACE_WRAPPER", workspace.root().join(INSTRUMENT));
        command.env(COUNTERS, NOWHERE);
    }
    for_one_use(&mut command);
    command
}

/// Turns off incremental compilation and debug information, unless the user has set them. A panic
/// names its line all the same.
pub fn for_one_use(cargo: &mut Command) {
    for key in ["CARGO_INCREMENTAL", "CARGO_PROFILE_DEV_DEBUG"] {
        if std::env::var_os(key).is_none() {
            cargo.env(key, "0");
        }
    }
}

fn messages(mut cargo: Command, format: &str) -> anyhow::Result<Vec<Value>> {
    cargo.args(["--message-format", format]);
    workspace::output(cargo)?
        .lines()
        // Macros may print lines of their own in between.
        .filter(|line| line.starts_with('{'))
        .map(|line| serde_json::from_str(line).context("cargo did not print JSON"))
        .collect()
}

/// Builds all tests but those of `xtask`, with the programs that they start.
///
/// # Errors
///
/// When cargo fails.
pub fn executables(workspace: &Workspace) -> anyhow::Result<Vec<Executable>> {
    // The first command builds, and keeps the compiler's errors for the summary.
    workspace::run(cargo(workspace, &["test", "--no-run"]))?;
    let build = cargo(workspace, &["test", "--no-run", "--quiet"]);
    let messages = messages(build, "json-render-diagnostics")?;
    let found: Vec<Executable> = messages.iter().filter_map(executable).collect();
    if found.is_empty() {
        bail!("cargo built no executable");
    }
    Ok(found)
}

/// The folder that holds these programs.
///
/// # Errors
///
/// When cargo fails, or one of them is not there.
pub fn programs(workspace: &Workspace, names: &[&str]) -> anyhow::Result<PathBuf> {
    let built = executables(workspace)?;
    let mut folder = None;
    for name in names {
        let program = built.iter().find(|it| it.is_program && it.name == *name);
        let program = program.with_context(|| format!("no test builds the program {name}"))?;
        folder = program.path.parent().map(PathBuf::from);
    }
    folder.context("no program was asked for")
}

fn executable(message: &Value) -> Option<Executable> {
    let text = |value: &Value| value.as_str().map(str::to_owned);
    let target = &message["target"];
    let is_bin = target["kind"][0] == "bin";
    Some(Executable {
        path: text(&message["executable"])?.into(),
        package: text(&message["package_id"]).unwrap_or_default(),
        name: text(&target["name"]).unwrap_or_default(),
        is_program: is_bin && message["profile"]["test"] == false,
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_plain_build_has_no_counters_and_no_desktop_app() {
        let command = plain_cargo(&Workspace::here(), &["test"]);
        let args: Vec<&str> = command.get_args().filter_map(|arg| arg.to_str()).collect();
        let exclusion = format!("--exclude={}", desktop::PACKAGE);
        assert!(args.contains(&exclusion.as_str()), "{args:?}");
        let mut variables = command.get_envs();
        assert!(variables.all(|(key, _)| key != "RUSTC_WORKSPACE_WRAPPER"));
    }

    #[test]
    fn a_program_is_no_file_of_tests() {
        let message = |kind: &str, test: bool| {
            json!({
                "reason": "compiler-artifact", "package_id": "path+file:///k#kukuri-cli@0.1.0",
                "target": {"kind": [kind], "name": "kukuri"}, "profile": {"test": test},
                "executable": "/target/debug/kukuri",
            })
        };
        let is_program = |kind, test| executable(&message(kind, test)).map(|it| it.is_program);
        assert_eq!(is_program("bin", false), Some(true));
        assert_eq!(is_program("bin", true), Some(false));
        assert_eq!(is_program("test", true), Some(false));
        let library = json!({"reason": "compiler-artifact", "executable": null});
        assert!(executable(&library).is_none());
    }
}

//! The one build that all groups share: its programs and its warnings.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context as _, bail, ensure};
use serde_json::Value;

use crate::groups::Turn;
use crate::workspace::{self, Workspace};
use crate::{desktop, wrapper};

/// Names the file to which a program of this build writes its coverage counters.
pub const COUNTERS: &str = "LLVM_PROFILE_FILE";

/// The file for counters that nobody reads.
pub const NOWHERE: &str = "/dev/null";

/// Unless the user says otherwise, the build keeps nothing for a next one and has no debug information. A
/// panic names its line all the same.
const QUICK_BUILD: [(&str, &str); 2] =
    [("CARGO_INCREMENTAL", "0"), ("CARGO_PROFILE_DEV_DEBUG", "0")];

/// Packages that are built together. Cargo would give the dependencies of any other choice other features, and
/// build them again.
#[derive(Debug, Clone, Copy)]
pub enum Packages {
    /// All but `xtask`, and without the desktop app where it cannot be built.
    Product,
    /// `xtask`, whose dependencies are built already.
    Xtask,
}

/// Who warned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Linter {
    /// Clippy, or the compiler in it.
    Clippy,
    /// Rustdoc.
    Rustdoc,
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

/// A command of cargo that uses the shared build.
///
/// # Errors
///
/// When the wrapper cannot be installed.
pub fn cargo(workspace: &Workspace, args: &[&str], packages: Packages) -> anyhow::Result<Command> {
    let mut command = without_wrapper(workspace, args, packages);
    command.env("RUSTC_WORKSPACE_WRAPPER", wrapper::install(workspace)?);
    command.env(COUNTERS, NOWHERE);
    Ok(command)
}

/// A command of cargo that shares the dependencies of that build, and compiles our crates without linters and
/// coverage counters.
pub fn without_wrapper(workspace: &Workspace, args: &[&str], packages: Packages) -> Command {
    let mut command = workspace.cargo();
    command.args(args);
    for (key, value) in QUICK_BUILD {
        if std::env::var_os(key).is_none() {
            command.env(key, value);
        }
    }
    match packages {
        Packages::Product => command
            .args(["--workspace", "--exclude", "xtask"])
            .args(desktop::unless_buildable(workspace)),
        Packages::Xtask => command.args(["--package", "xtask"]),
    };
    command
}

/// Builds everything, and fails if this linter warned.
///
/// # Errors
///
/// When cargo fails, or there is a warning.
pub fn deny_warnings(workspace: &Workspace, linter: Linter) -> anyhow::Result<()> {
    for packages in [Packages::Product, Packages::Xtask] {
        let build = cargo(workspace, &["test", "--no-run"], packages)?;
        workspace::run(workspace::yielding(&build, Turn::Build.niceness()))?;
        // Cargo repeats the warnings of crates that it need not build again.
        let again = cargo(workspace, &["test", "--no-run", "--quiet"], packages)?;
        let found = warnings(again, linter)?;
        ensure!(
            found.is_empty(),
            "there are warnings\n{}",
            String::from_iter(found)
        );
    }
    Ok(())
}

/// Runs a command of cargo; the warnings of one linter, as a person reads them.
///
/// # Errors
///
/// When cargo fails.
pub fn warnings(cargo: Command, linter: Linter) -> anyhow::Result<BTreeSet<String>> {
    let warning = |message: &Value| {
        let diagnostic = &message["message"];
        let by = match diagnostic["code"]["code"].as_str() {
            Some(code) if code.starts_with("rustdoc::") => Linter::Rustdoc,
            _ => Linter::Clippy,
        };
        let text = diagnostic["rendered"].as_str()?;
        (diagnostic["level"] == "warning" && by == linter).then(|| text.to_owned())
    };
    Ok(messages(cargo, "json")?
        .iter()
        .filter_map(warning)
        .collect())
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
    let build = cargo(workspace, &["test", "--no-run"], Packages::Product)?;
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

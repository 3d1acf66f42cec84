//! The page that a node serves to browsers: what `cargo xtask web` starts, and the group `web`.

use std::path::Path;
use std::process::Command;

use crate::launch::Program;
use crate::prerequisite::{C_COMPILER, NODE};
use crate::suite::Run;
use crate::workspace::Workspace;
use crate::{built, front_end, playwright, relays, site};

/// What `cargo xtask web` starts.
pub const PROGRAM: Program = Program {
    package: "kukuri-cli",
    name: "kukuri",
    args: &["web", "--open"],
    needs: &[C_COMPILER, NODE],
};

/// Runs the page's tests against nodes of the full build, which serve the page that they embed.
///
/// # Errors
///
/// When a build or a test fails.
pub fn test(run: &Run<'_>) -> anyhow::Result<()> {
    front_end::build(run.workspace)?;
    playwright::test(run, script_with_nodes(run.workspace, "web")?)
}

/// Runs scripts whose tests also need this checkout's site.
///
/// # Errors
///
/// When a build or a test fails.
pub fn test_with_site(run: &Run<'_>, scripts: &[&str]) -> anyhow::Result<()> {
    let site = site::build(run.workspace)?;
    scripts
        .iter()
        .try_for_each(|script| test_site(run, script, &site))
}

/// Runs a script with the site in this folder.
///
/// # Errors
///
/// When a build or a test fails.
pub fn test_site(run: &Run<'_>, script: &str, site: &Path) -> anyhow::Result<()> {
    let mut command = script_with_nodes(run.workspace, script)?;
    command.env("KUKURI_SITE", site);
    playwright::test(run, command)
}

/// Builds the program, and names it to a script of npm.
fn script_with_nodes(workspace: &Workspace, script: &str) -> anyhow::Result<Command> {
    let program = built::programs(workspace, &[PROGRAM.name])?.join(PROGRAM.name);
    let mut command = front_end::npm(workspace, &["run", script]);
    command.env("KUKURI_PROGRAM", &program);
    command.env_remove("KUKURI_PAGE");
    relays::name_python(workspace, &mut command);
    command.env(built::COUNTERS, built::NOWHERE);
    Ok(command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_package_has_the_program() {
        let metadata = Workspace::here().metadata().expect("cargo tells");
        let packages = metadata["packages"].as_array().expect("a list");
        let package = packages.iter().find(|it| it["name"] == PROGRAM.package);
        let targets = package.expect("it is there")["targets"].as_array();
        let mut targets = targets.expect("a list").iter();
        assert!(targets.any(|it| it["name"] == PROGRAM.name && it["kind"][0] == "bin"));
    }
}

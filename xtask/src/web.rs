//! The page that a node serves to browsers: what `cargo xtask web` starts, and the group `web`.

use std::path::Path;

use crate::launch::Program;
use crate::prerequisite::{C_COMPILER, NODE};
use crate::suite::Run;
use crate::{built, front_end, relays, site, workspace};

/// What `cargo xtask web` starts.
pub const PROGRAM: Program = Program {
    package: "kukuri-cli",
    name: "kukuri",
    args: &["web", "--open"],
    needs: &[C_COMPILER, NODE],
};

/// Runs a script of Playwright against nodes of the full build, which serve the page that they embed,
/// and against this checkout's site.
///
/// # Errors
///
/// When a build or a test fails.
pub fn test(run: &Run<'_>, script: &str) -> anyhow::Result<()> {
    test_site(run, script, &site::build(run.workspace)?)
}

/// Like [`test()`], with the site in this folder.
///
/// # Errors
///
/// When a build or a test fails.
pub fn test_site(run: &Run<'_>, script: &str, site: &Path) -> anyhow::Result<()> {
    let program = built::programs(run.workspace, &[PROGRAM.name])?.join(PROGRAM.name);
    run.with_retry(|_| {
        let mut command = front_end::npm(run.workspace, &["run", script]);
        command.env("KUKURI_PROGRAM", &program);
        command.env("KUKURI_SITE", site);
        command.env_remove("KUKURI_PAGE");
        relays::name_python(run.workspace, &mut command);
        command.env(built::COUNTERS, built::NOWHERE);
        workspace::run(command)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::workspace::Workspace;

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

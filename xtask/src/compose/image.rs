//! The container image for another architecture.
//!
//! Its stages that compile would take hours under QEMU, and need images from a registry. Cross-compiled programs
//! take their place; the other stages are built as the Dockerfile has them.

use std::path::Path;

use anyhow::{Context as _, ensure};

use super::{
    PROGRAMS, base_image, dockerfile,
    engine::{self, Engine},
    eventually,
};
use crate::workspace::{self, Workspace};

/// Builds the image with the programs in this folder, and starts both in containers.
///
/// # Errors
/// When the image does not build, or its node does not become healthy.
pub fn check(workspace: &Workspace, architecture: &str, programs: &Path) -> anyhow::Result<()> {
    let engine = Engine::start(workspace)?;
    engine::import_debian(workspace, &engine, architecture, &base_image(workspace)?)?;
    build(workspace, &engine, programs)?;

    let docker = |line: &str| engine.docker(workspace, &Vec::from_iter(line.split(' ')));
    workspace::run(docker(
        "run --detach --name node --env TOPIC=lobby --health-interval 1s kukuri",
    ))?;
    let said = |line| workspace::capture(docker(line)).map_err(anyhow::Error::msg);
    eventually("the node to be well", || {
        let health = said("inspect --format {{.State.Health.Status}} node")?;
        ensure!(health != "unhealthy", "{}", said("logs node")?);
        Ok((health == "healthy").then_some(()))
    })?;
    ensure!(said("exec node dpkg --print-architecture")? == architecture);
    workspace::run(docker("exec node kukuri topic show lobby"))?;
    workspace::run(docker("run --rm kukuri kukuri-pkarr-relay --version"))
}

/// Builds the image `kukuri`. Without a stage `build`, `COPY --from=build` reads the image of that name.
fn build(workspace: &Workspace, engine: &Engine, programs: &Path) -> anyhow::Result<()> {
    let work = tempfile::tempdir().context("failed to make a temporary folder")?;
    let [archive, file] = ["build.tar", "Dockerfile"].map(|name| work.path().join(name));
    let mut tar = workspace.program("tar");
    tar.args(["--transform=s,^,source/target/release/,", "-cf"]);
    tar.arg(&archive).arg("-C").arg(programs).args(PROGRAMS);
    workspace::run(tar)?;
    let mut import = engine.docker(workspace, &["import"]);
    import.arg(archive).arg("build");
    workspace::run(import)?;

    std::fs::write(&file, without_compilers(&dockerfile(workspace)?))?;
    let mut build = engine.docker(workspace, &["build", "--tag", "kukuri", ".", "--file"]);
    build.arg(file);
    workspace::run(build)
}

/// The Dockerfile without its stages `page` and `build`.
fn without_compilers(dockerfile: &str) -> String {
    const FROM: &str = "\nFROM ";
    let compiles = |stage: &str| stage.contains(" AS page\n") || stage.contains(" AS build\n");
    Vec::from_iter(dockerfile.split(FROM).filter(|stage| !compiles(stage))).join(FROM)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_remaining_stages_need_only_debian() {
        let rest = without_compilers(include_str!("../../../deploy/Dockerfile"));
        let stages = Vec::from_iter(rest.lines().filter_map(|line| line.strip_prefix("FROM ")));
        assert_eq!(stages, ["debian:12-slim AS runtime", "runtime"]);
    }
}

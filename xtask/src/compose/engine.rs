//! A Docker engine for one run, in namespaces of its own.
//!
//! Must never touch the engine, the network or the firewall of the machine, and leaves nothing behind, however
//! this process ends.

use std::{
    path::PathBuf,
    process::{Child, Command, Stdio},
};

use anyhow::{Context as _, bail};

use super::eventually;
use crate::{
    debian,
    workspace::{self, Workspace},
};

/// What runs in the namespaces.
const SCRIPT: &str = include_str!("engine.sh");

/// What runs around them, and removes the folder when nothing is mounted there any more.
const SUPERVISOR: &str = r#"
unshare --net --mount --pid --fork --kill-child --mount-proc bash -c "$2" engine "$1"
rm -rf "$1"
"#;

/// The engine. It ends when this is dropped.
pub struct Engine {
    /// Ends when its standard input is closed.
    supervisor: Child,
    folder: PathBuf,
}

impl Engine {
    /// Starts one and waits until it answers.
    ///
    /// # Errors
    /// When it does not start; it has said why on standard error.
    pub fn start(workspace: &Workspace) -> anyhow::Result<Self> {
        let name = format!("kukuri-compose-{}", std::process::id());
        let folder = std::env::temp_dir().join(name);
        std::fs::create_dir(&folder)
            .with_context(|| format!("failed to make {}", folder.display()))?;
        let mut command = workspace.program("bash");
        command
            .args(["-c", SUPERVISOR, "supervisor"])
            .arg(&folder)
            .arg(SCRIPT)
            .stdin(Stdio::piped());
        // Ctrl-C is for us. The engine stops its containers after that.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        let supervisor = command.spawn().context("failed to start bash")?;
        let mut engine = Self { supervisor, folder };
        eventually("the engine to answer", || {
            if engine.supervisor.try_wait()?.is_some() {
                bail!("Docker cannot run here; its last words are above");
            }
            let mut version = engine.docker(workspace, &["version"]);
            version.stdout(Stdio::null()).stderr(Stdio::null());
            let is_up = version.status().context("failed to start docker")?;
            Ok(is_up.success().then_some(()))
        })?;
        Ok(engine)
    }

    /// A command that uses this engine.
    pub fn command(&self, workspace: &Workspace, program: &str) -> Command {
        let mut command = workspace.program(program);
        let socket = format!("unix://{}", self.folder.join("sock").display());
        command.env("DOCKER_HOST", socket);
        // They choose another engine.
        command.env_remove("DOCKER_CONTEXT");
        command.env_remove("DOCKER_TLS_VERIFY");
        command
    }

    /// `docker` with this engine.
    pub fn docker(&self, workspace: &Workspace, args: &[&str]) -> Command {
        let mut command = self.command(workspace, "docker");
        command.args(args);
        command
    }
}

impl Drop for Engine {
    fn drop(&mut self) {
        drop(self.supervisor.stdin.take());
        // It has told on standard error what went wrong, and the run has its result already.
        let _ = self.supervisor.wait();
    }
}

/// Gives the engine a small Debian in place of the image that others fetch under this name.
///
/// # Errors
/// When debootstrap or the engine fails.
pub fn import_debian(
    workspace: &Workspace,
    engine: &Engine,
    architecture: &str,
    name: &str,
) -> anyhow::Result<()> {
    let mut import = engine.docker(workspace, &["import"]);
    import
        .arg(debian::archive(workspace, architecture)?)
        .arg(name);
    workspace::run(import)
}

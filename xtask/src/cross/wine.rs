//! Wine 10, from Debian 13: Rust's standard library needs a newer one than Debian 12 has.
//!
//! Must never use the prefix of the user.

use std::io::{BufRead as _, BufReader};
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};

use anyhow::{Context as _, ensure};
use tempfile::TempDir;

use crate::workspace::{self, Workspace};

/// Starts a Windows program, in the environment of [`Wine::surround`].
const RUNNER: &str = "xtask/src/cross/wine.sh";

/// A new Windows. It ends, and is deleted, when this is dropped.
pub struct Wine {
    runner: PathBuf,
    prefix: TempDir,
    /// Keeps Wine's server running. The server would otherwise start with each test, and inherit its pipes.
    shell: Child,
}

impl Wine {
    /// Installs Wine in the target folder unless it is there, and boots it.
    ///
    /// # Errors
    /// When debootstrap fails, or Wine does not start.
    pub fn start(workspace: &Workspace) -> anyhow::Result<Self> {
        let folder = workspace.target().join("wine");
        let root = folder.join("root");
        let unfinished = folder.join("unfinished");
        if !root.exists() {
            let mut install = workspace.program("unshare");
            install.args(["--mount", "debootstrap", "--variant=minbase"]);
            install.args(["--include=wine,wine64", "trixie"]);
            install.arg(workspace::emptied(unfinished.clone())?);
            workspace::run(install)?;
            std::fs::rename(unfinished, root).context("failed to keep Wine")?;
        }
        let runner = workspace.root().join(RUNNER);
        let prefix = tempfile::tempdir_in(folder)?;
        let mut shell = workspace.program(&runner);
        shell.arg("cmd").env("WINEPREFIX", prefix.path());
        shell.stdin(Stdio::piped()).stdout(Stdio::piped());
        let shell = shell.stderr(Stdio::null()).spawn();
        let mut wine = Self {
            runner,
            prefix,
            shell: shell.context("failed to start Wine")?,
        };
        let mut greeting = String::new();
        BufReader::new(wine.shell.stdout.as_mut().context("it is piped")?)
            .read_line(&mut greeting)?;
        ensure!(
            greeting.contains("Windows"),
            "Wine does not start: {greeting:?}"
        );
        Ok(wine)
    }

    /// Lets a command start Windows programs: through the program in the variable `runner`.
    pub fn surround(&self, command: &mut Command, runner: &str) {
        command.env("WINEPREFIX", self.prefix.path());
        command.env(runner, &self.runner);
    }
}

impl Drop for Wine {
    fn drop(&mut self) {
        // Ends each process of this prefix. The run has its result already.
        let mut end = Command::new(&self.runner);
        end.args(["wineboot", "--kill", "--shutdown"]);
        let _ = end.env("WINEPREFIX", self.prefix.path()).status();
        let _ = self.shell.wait();
    }
}

//! This program in front of rustc, for the crates of the workspace.
//!
//! One build serves every group: clippy compiles each crate, the measured ones with coverage counters, and rustdoc
//! reads it with the same libraries. `cargo clippy` and `cargo doc` would each go through all dependencies again. Cargo keeps the
//! warnings of both with the crate, and `built` asks for them.

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::Context as _;

use crate::coverage;
use crate::prerequisite::CLIPPY;
use crate::workspace::Workspace;

/// The names under which this program is a wrapper. Cargo builds again when the name changes, so a machine that
/// gets clippy later does not keep crates that clippy never saw.
const WITH_CLIPPY: &str = "wrap-clippy";
const WITHOUT_CLIPPY: &str = "wrap-rustc";

/// Copies this program to where cargo can start it as a wrapper.
///
/// # Errors
///
/// When the copy cannot be written.
pub fn install(workspace: &Workspace) -> anyhow::Result<PathBuf> {
    let name = match (CLIPPY.check)(workspace) {
        Ok(_) => WITH_CLIPPY,
        Err(_) => WITHOUT_CLIPPY,
    };
    let wrapper = workspace.target().join(name);
    // Another build may be running the present copy, which can be replaced but not written to.
    let unfinished = wrapper.with_extension(std::process::id().to_string());
    std::fs::copy(this_program()?, &unfinished)
        .and_then(|_| std::fs::rename(&unfinished, &wrapper))
        .with_context(|| format!("failed to write {}", wrapper.display()))?;
    Ok(wrapper)
}

/// A path to the running program. A group may have built it anew, and then its file has no name any more.
///
/// # Errors
///
/// When the system does not tell.
pub fn this_program() -> anyhow::Result<PathBuf> {
    let running = PathBuf::from(format!("/proc/{}/exe", std::process::id()));
    match running.exists() {
        true => Ok(running),
        false => std::env::current_exe().context("failed to find this program"),
    }
}

/// What cargo asked rustc to do.
#[derive(Debug)]
pub struct Compilation {
    with_clippy: bool,
    rustc: PathBuf,
    args: Vec<OsString>,
}

impl Compilation {
    /// The compilation, if cargo started this program as a wrapper.
    pub fn requested() -> Option<Self> {
        let mut args = std::env::args_os();
        let with_clippy = match Path::new(&args.next()?).file_name()?.to_str()? {
            WITH_CLIPPY => true,
            WITHOUT_CLIPPY => false,
            _ => return None,
        };
        Some(Self {
            with_clippy,
            rustc: args.next()?.into(),
            args: args.collect(),
        })
    }

    /// Compiles and documents the crate. False if one of the two failed, and has said why.
    ///
    /// # Errors
    ///
    /// When a program cannot be started.
    pub fn run(&self) -> anyhow::Result<bool> {
        for mut command in std::iter::once(self.compiler()).chain(self.rustdoc()) {
            let status = command
                .status()
                .with_context(|| format!("failed to start {}", command.get_program().display()))?;
            if !status.success() {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn compiler(&self) -> Command {
        let mut command = Command::new(&self.rustc);
        if self.with_clippy {
            command = Command::new(self.rustc.with_file_name("clippy-driver"));
            command.arg(&self.rustc);
        }
        command.args(&self.args);
        if std::env::var("CARGO_PKG_NAME").is_ok_and(|package| coverage::measures(&package)) {
            command.arg("-Cinstrument-coverage");
        }
        command
    }

    /// None for tests, which have no type of crate, for build scripts, and for cargo's questions to rustc.
    fn rustdoc(&self) -> Option<Command> {
        let name = self.value_of("--crate-name")?;
        let crate_type = self.value_of("--crate-type")?;
        let folder = Path::new(self.value_of("--out-dir")?).with_file_name("doc");
        if name == "build_script_build" {
            return None;
        }
        let mut command = Command::new(self.rustc.with_file_name("rustdoc"));
        let mut args = self.args.iter();
        while let Some(arg) = args.next() {
            let option = arg.to_string_lossy();
            if matches!(&*option, "--out-dir" | "-C" | "-l") {
                args.next();
            } else if !option.starts_with("--emit=") {
                command.arg(arg);
            }
        }
        command.arg("-o").arg(folder.join(crate_type).join(name));
        if crate_type == "bin" {
            // As `cargo doc` does: a program has no public items.
            command.args([
                "--document-private-items",
                "-Arustdoc::private-intra-doc-links",
            ]);
        }
        Some(command)
    }

    fn value_of(&self, option: &str) -> Option<&OsString> {
        self.args.iter().skip_while(|arg| *arg != option).nth(1)
    }
}

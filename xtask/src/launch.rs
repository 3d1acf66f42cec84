//! `cargo xtask desktop` and `cargo xtask web`: build the front end and a program that embeds it,
//! and start the program.
//!
//! Must never install anything that nobody asked for.

use std::ffi::OsString;
use std::io::{IsTerminal as _, Write as _};

use anyhow::{Context as _, bail};

use crate::prerequisite::{Install, Prerequisite};
use crate::workspace::{self, Workspace};
use crate::{front_end, install};

/// The profile of cargo that packagers use.
pub const PACKAGED: &str = "dist";

/// A program that embeds the front end.
pub struct Program {
    /// Its package.
    pub package: &'static str,
    /// The name of its binary.
    pub name: &'static str,
    /// The arguments before those of the user.
    pub args: &'static [&'static str],
    /// What it is built with.
    pub needs: &'static [Prerequisite],
}

/// What `cargo xtask desktop` or `cargo xtask web` was asked for.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Install missing Debian packages without asking
    #[arg(long)]
    install: bool,
    /// Build only, and print where the program is
    #[arg(long)]
    build_only: bool,
    /// Build without optimisation: sooner built, slower to run
    #[arg(long)]
    debug: bool,
    /// Build as packagers do: smaller, and minutes longer to build
    #[arg(long, conflicts_with = "debug")]
    packaged: bool,
    /// For the program, e.g. `-- --profile work`
    #[arg(last = true)]
    args: Vec<OsString>,
}

/// Builds the front end and the program, and starts it; what is missing is installed when asked.
///
/// # Errors
///
/// When something that is needed is missing, or a build fails.
pub fn run(workspace: &Workspace, program: &Program, args: &Args) -> anyhow::Result<bool> {
    if !provide(workspace, program.needs, args.install)? {
        return Ok(false);
    }
    front_end::build(workspace)?;
    let mut command = workspace.cargo();
    let verb = if args.build_only { "build" } else { "run" };
    command.args([verb, "--package", program.package, "--bin", program.name]);
    let profile = match (args.debug, args.packaged) {
        (true, _) => "dev",
        (false, true) => PACKAGED,
        (false, false) => "release",
    };
    command.args(["--profile", profile]);
    if args.build_only {
        workspace::run(command)?;
        let folder = if args.debug { "debug" } else { profile };
        let path = workspace.target().join(folder).join(program.name);
        println!("built  {}", path.display());
        return Ok(true);
    }
    command.arg("--").args(program.args).args(&args.args);
    workspace::become_command(command)
}

/// Makes sure that everything needed is there; false if something is missing and stays missing.
fn provide(workspace: &Workspace, needs: &[Prerequisite], install: bool) -> anyhow::Result<bool> {
    let missing: Vec<(&Prerequisite, String)> = needs
        .iter()
        .filter_map(|needed| Some((needed, (needed.check)(workspace).err()?)))
        .collect();
    let mut packages = Vec::new();
    let mut is_by_hand = false;
    for (needed, why) in &missing {
        println!("missing {:<20}{why}", needed.name);
        println!("do      {}", needed.install.remedy());
        match needed.install {
            Install::Apt(names) => packages.extend_from_slice(names),
            Install::Server { .. } | Install::Command(_) | Install::ByHand(_) => is_by_hand = true,
        }
    }
    if is_by_hand {
        return Ok(false);
    }
    if packages.is_empty() {
        return Ok(true);
    }
    if !install && !agrees("install these Debian packages now? [y/N] ")? {
        println!("nothing was installed; --install installs without asking");
        return Ok(false);
    }
    install::packages(workspace, &packages)?;
    let Some(needed) = needs
        .iter()
        .find(|needed| (needed.check)(workspace).is_err())
    else {
        return Ok(true);
    };
    bail!("{} was installed and still cannot be used", needed.name)
}

/// Asks the user at the terminal; where nobody sits there, the answer is no.
fn agrees(question: &str) -> anyhow::Result<bool> {
    if !std::io::stdin().is_terminal() {
        return Ok(false);
    }
    print!("{question}");
    std::io::stdout().flush().context("failed to ask")?;
    let mut answer = String::new();
    std::io::stdin()
        .read_line(&mut answer)
        .context("failed to read the answer")?;
    Ok(matches!(answer.trim(), "y" | "Y" | "yes"))
}

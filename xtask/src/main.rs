//! `cargo xtask`: parses the command line and dispatches. Decides nothing else.

use std::ffi::OsString;
use std::process::ExitCode;

use clap::{Parser, Subcommand};
use xtask::workspace::{self, Workspace};
use xtask::{bundle, coverage, desktop, doctor, failure, launch, quick, site, size, suite, web};

/// Developer commands for kukuri.
#[derive(Parser)]
#[command(bin_name = "cargo xtask", version = None)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Check format and layers, and run plain incremental tests: for every change
    Quick(quick::Args),
    /// Run the ordinary tests of Rust and of the page; needs no root, and installs nothing
    Test(suite::Args),
    /// Install prerequisites, then run lint, `test --full` and the system groups; a skip fails
    Ci(suite::Args),
    /// Install prerequisites, then run the slow checks that precede a release; a skip fails
    ReleaseCheck(suite::Args),
    /// Check this machine for what developing kukuri needs
    Doctor,
    /// Print line coverage per crate
    Coverage {
        /// Fail if a crate is below this percentage
        #[arg(long, value_name = "PERCENT")]
        min: Option<f64>,
    },
    /// Print the lines of product code in each crate and in the page
    Size,
    /// Build the desktop app with its front end, and start it
    Desktop(launch::Args),
    /// Build kukuri with its front end, and open that in the browser
    Web(launch::Args),
    /// Build the files of the static host from which phones get the app
    Site(site::Args),
    /// Make packages for this machine, for Windows or for ARM, and print their checksums
    Bundle(bundle::Args),
    /// Let nodes in Docker containers talk. Installs what is missing (Debian, root), and runs an engine of its own
    Compose,
    /// Build for Windows, and test under Wine. Installs what is missing (Debian, root)
    Windows,
    /// Build for ARM, and test under QEMU. Installs what is missing (Debian, root)
    Arm,
    /// Run a private Mainline DHT in the foreground, e.g. `dht --nodes 30 --port 6881`
    #[command(disable_help_flag = true)]
    Dht(Passed),
    /// Simulate swarms with loss, cuts and kills, e.g. `sim --seed 7 --story`
    #[command(disable_help_flag = true)]
    Sim(Passed),
    /// Run kukuri on machines of its own, e.g. `lab nat-relay`; `lab --list` names the scenarios
    #[command(disable_help_flag = true)]
    Lab(Passed),
    /// Measure the figures of the design on this machine; `bench sweep` times every request
    #[command(disable_help_flag = true)]
    Bench(Passed),
}

/// Arguments for a tool, which parses them itself (`--help` too).
#[derive(clap::Args)]
struct Passed {
    #[arg(trailing_var_arg = true, allow_hyphen_values = true)]
    args: Vec<OsString>,
}

fn main() -> ExitCode {
    match run(Cli::parse().command) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error:#}");
            ExitCode::FAILURE
        }
    }
}

/// `Ok(false)` is a check that failed and has already said so.
fn run(command: Command) -> anyhow::Result<bool> {
    let workspace = Workspace::here();
    match command {
        Command::Quick(args) => Ok(has_passed(quick::run(&workspace, &args))),
        Command::Test(args) => suite::TEST.run(&workspace, &args),
        Command::Ci(args) => suite::CI.run(&workspace, &args),
        Command::ReleaseCheck(args) => suite::RELEASE_CHECK.run(&workspace, &args),
        Command::Doctor => doctor::run(&workspace),
        Command::Coverage { min } => Ok(has_passed(coverage::run(&workspace, min))),
        Command::Size => size::run(&workspace).map(|()| true),
        Command::Desktop(args) => launch::run(&workspace, &desktop::PROGRAM, &args),
        Command::Web(args) => launch::run(&workspace, &web::PROGRAM, &args),
        Command::Site(args) => site::run(&workspace, &args),
        Command::Bundle(args) => bundle::run(&workspace, &args),
        Command::Compose => suite::CI.run(&workspace, &only(&["compose"])),
        Command::Windows => suite::RELEASE_CHECK.run(
            &workspace,
            &only(&["windows-tests", "windows-slow", "windows-scenario"]),
        ),
        Command::Arm => suite::RELEASE_CHECK.run(&workspace, &only(&["arm"])),
        Command::Dht(passed) => workspace.become_tool("kukuri-tests", "dht", "", &passed.args),
        Command::Sim(passed) => workspace::become_command(workspace.simulator(&passed.args)),
        Command::Lab(passed) => workspace.become_tool("kukuri-lab", "lab", "", &passed.args),
        Command::Bench(passed) => {
            let figure = passed.args.first().and_then(|figure| figure.to_str());
            if figure == Some("sweep") {
                return workspace.become_script("tools/bench/sweep.py", &passed.args[1..]);
            }
            if figure.is_some_and(|figure| figure.starts_with("window")) {
                desktop::build_for_bench(&workspace)?;
                return workspace.become_tool("kukuri-bench", "bench", "window", &passed.args);
            }
            workspace.become_tool("kukuri-bench", "bench", "", &passed.args)
        }
    }
}

fn only(groups: &[&str]) -> suite::Args {
    suite::Args {
        groups: groups.iter().map(ToString::to_string).collect(),
        ..suite::Args::default()
    }
}

/// Prints one line for each failure of a check.
fn has_passed(check: anyhow::Result<()>) -> bool {
    let Err(error) = check else {
        return true;
    };
    for failure in failure::of(&error) {
        eprintln!("FAILED  {}", failure.headline());
    }
    false
}

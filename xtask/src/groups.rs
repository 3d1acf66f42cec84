//! The table of test groups: what each is called, needs and runs.
//!
//! A later stage of the product adds a row here. Which tests belong to a group follows from
//! their names alone (see CONTRIBUTING.md); no list of tests is kept.

use std::ffi::OsString;
use std::process::Command;

use anyhow::bail;
use clap::builder::PossibleValuesParser;

use crate::built::{self, Linter, Packages};
use crate::bundle;
use crate::compose;
use crate::coverage;
use crate::desktop;
use crate::layers;
use crate::prerequisite::{
    C_COMPILER, CHROMIUM, CJK_FONTS, CLIPPY, COMPOSE, DBUS, DEBOOTSTRAP, DOCKER, DPKG_DEV,
    FAKETIME, GNOME_KEYRING, IPROUTE2, IPTABLES, IROH_RELAY, LIBTORRENT, NETNS, NEXTEST, NODE, PIP,
    PROMETHEUS, PYTHON, Prerequisite, RPM, RUSTFMT, STRACE, WEBDRIVER, WEBKITGTK, XDOTOOL, XVFB,
};
use crate::workspace::{self, Workspace};

/// How many cases each property test of a parser must survive.
const PARSER_CASES: &str = "100000";

/// One row: a set of checks that pass or fail together.
pub struct Group {
    /// What it is called on the command line and in the report.
    pub name: &'static str,
    /// What it says about itself.
    pub about: &'static str,
    /// Without any of these it is skipped.
    pub needs: &'static [Prerequisite],
    /// When it runs.
    pub turn: Turn,
    /// Runs it with its output visible; an error is a failure.
    pub run: fn(&Workspace) -> anyhow::Result<()>,
}

/// When a group runs. The groups of one turn run one after another, in the order of the table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Turn {
    /// Before all others.
    First,
    /// Compiles the shared build.
    Build,
    /// Beside the build, which yields to it.
    BesideBuild,
    /// After the build. Such a group keeps all cores busy.
    Tests,
    /// After those. Such a group mostly waits for the programs that it starts.
    System,
    /// Beside `System`, to which it yields. Its time limits must be generous.
    BesideSystem,
    /// Beside all turns after the first, on the processor time that they leave. Such a group must have
    /// no time limit, and must not hold the lock of the shared build for long.
    Background,
    /// After all others, with only the background beside it, because it measures times.
    Last,
}

impl Turn {
    /// How much its programs yield to others, as `nice` takes it.
    pub fn niceness(self) -> &'static str {
        match self {
            Self::Build | Self::BesideSystem => "5",
            Self::Background => "19",
            Self::First | Self::BesideBuild | Self::Tests | Self::System | Self::Last => "0",
        }
    }
}

/// All groups, cheap ones first.
pub const GROUPS: &[Group] = &[
    Group {
        name: "fmt",
        about: "the code is formatted",
        needs: &[RUSTFMT],
        turn: Turn::First,
        run: |workspace| cargo(workspace, &["fmt", "--all", "--check"]),
    },
    Group {
        name: "layers",
        about: "no crate knows a crate that it must not know",
        needs: &[],
        turn: Turn::First,
        run: |workspace| layers::check(&workspace.metadata()?),
    },
    Group {
        name: "rules",
        about: "no small history breaks the rules of private topics, and the search catches wrong \
                rules",
        needs: &[PYTHON],
        turn: Turn::Background,
        run: |workspace| {
            let mut command = workspace.program("python3");
            command.args(["crates/domain/tests/roster/roster_check.py", "quick"]);
            workspace::run(command)
        },
    },
    Group {
        name: "ui-build",
        about: "the front end of the desktop app has no type error, and builds",
        needs: &[NODE],
        turn: Turn::First,
        run: desktop::build_front_end,
    },
    Group {
        name: "pictures",
        about: "every screen of the front end looks as its reference picture, and the timeline stays \
                where it should",
        needs: &[NODE, CHROMIUM, CJK_FONTS],
        turn: Turn::BesideBuild,
        run: |workspace| {
            desktop::install_libraries(workspace)?;
            desktop::npm(workspace, &["run", "pictures"])
        },
    },
    Group {
        name: "clippy",
        about: "no compiler or clippy warning anywhere",
        needs: &[CLIPPY, C_COMPILER],
        turn: Turn::Build,
        run: |workspace| built::deny_warnings(workspace, Linter::Clippy),
    },
    Group {
        name: "doc",
        about: "the documentation builds without a warning",
        needs: &[C_COMPILER],
        turn: Turn::Build,
        run: |workspace| built::deny_warnings(workspace, Linter::Rustdoc),
    },
    Group {
        name: "unit+integration",
        about: "every test that an ordinary user can run; they reach four lines in five of \
                domain, application and infra",
        needs: &[C_COMPILER],
        turn: Turn::Tests,
        run: |workspace| {
            workspace::run(built::cargo(workspace, &["test"], Packages::Xtask)?)?;
            match coverage::run(workspace, Some(coverage::REQUIRED_PERCENT))? {
                true => Ok(()),
                false => bail!("a crate is below {} %", coverage::REQUIRED_PERCENT),
            }
        },
    },
    Group {
        name: "doctests",
        about: "the examples in the documentation run",
        needs: &[C_COMPILER],
        turn: Turn::Tests,
        run: |workspace| {
            workspace::run(built::cargo(
                workspace,
                &["test", "--doc"],
                Packages::Product,
            )?)
        },
    },
    Group {
        name: "pkarr-build",
        about: "the reference for the Pkarr relay builds",
        needs: &[C_COMPILER],
        turn: Turn::Background,
        run: |workspace| pkarr_reference(workspace, &["--no-run"]),
    },
    Group {
        name: "pkarr",
        about: "the Pkarr relay answers as the reference does, and pkarr's own client works with it",
        needs: &[C_COMPILER],
        turn: Turn::Last,
        run: |workspace| pkarr_reference(workspace, &[]),
    },
    Group {
        name: "parsers",
        about: "each parser survives 100,000 arbitrary inputs",
        needs: &[C_COMPILER],
        turn: Turn::Background,
        run: |workspace| {
            tests(
                workspace,
                &Selection::Containing("parser_"),
                &[("PROPTEST_CASES", PARSER_CASES.into())],
            )
        },
    },
    Group {
        name: "sim-build",
        about: "the simulator builds with optimisation",
        needs: &[C_COMPILER],
        turn: Turn::Build,
        run: |workspace| {
            let build = simulation(workspace, &["--no-run"]);
            workspace::run(workspace::yielding(&build, Turn::Build.niceness()))
        },
    },
    Group {
        name: "sim",
        about: "1,000 simulated swarms with loss, cuts and kills end with everything everywhere",
        needs: &[C_COMPILER],
        turn: Turn::Background,
        run: |workspace| workspace::run(simulation(workspace, &["--", "--ignored"])),
    },
    Group {
        name: "netns",
        about: "real nodes in network namespaces",
        needs: &[
            C_COMPILER, IPROUTE2, IPTABLES, NETNS, PIP, LIBTORRENT, FAKETIME, STRACE,
        ],
        turn: Turn::System,
        run: |workspace| tests(workspace, &Selection::Marked("netns"), &[]),
    },
    Group {
        name: "lab",
        about: "the program on machines of its own: a LAN, the internet, homes behind NAT, faults",
        needs: &[
            C_COMPILER, IPROUTE2, IPTABLES, NETNS, PIP, LIBTORRENT, FAKETIME, IROH_RELAY,
        ],
        turn: Turn::System,
        run: |workspace| tests(workspace, &Selection::Marked("lab"), &[]),
    },
    Group {
        name: "trace",
        about: "what reaches the disk and the sockets, as seen by strace",
        needs: &[C_COMPILER, STRACE],
        turn: Turn::System,
        run: |workspace| tests(workspace, &Selection::Marked("strace"), &[]),
    },
    Group {
        name: "keyring",
        about: "the keys in a real gnome-keyring",
        needs: &[C_COMPILER, DBUS, GNOME_KEYRING],
        turn: Turn::BesideSystem,
        run: |workspace| tests(workspace, &Selection::Marked("keyring"), &[]),
    },
    Group {
        name: "monitoring",
        about: "Prometheus reads real nodes, and has an answer to each query of the dashboard",
        needs: &[C_COMPILER, PROMETHEUS],
        turn: Turn::BesideSystem,
        run: |workspace| tests(workspace, &Selection::Marked("prometheus"), &[]),
    },
    Group {
        name: "compose",
        about: "nodes in containers find each other, talk, and keep everything when one stops",
        needs: &[
            C_COMPILER,
            DOCKER,
            COMPOSE,
            DEBOOTSTRAP,
            IPROUTE2,
            IPTABLES,
            NETNS,
        ],
        turn: Turn::BesideSystem,
        run: compose::run,
    },
    Group {
        name: "desktop",
        about: "the desktop app in real windows",
        needs: &[
            C_COMPILER, NODE, WEBKITGTK, WEBDRIVER, XDOTOOL, XVFB, CJK_FONTS, DBUS,
        ],
        turn: Turn::System,
        run: |workspace| {
            desktop::build_front_end(workspace)?;
            tests(workspace, &Selection::Marked("desktop"), &[])
        },
    },
    Group {
        name: "bundle",
        about: "the packages install on a clean Debian, and both programs start there",
        needs: &[
            C_COMPILER,
            NODE,
            WEBKITGTK,
            DPKG_DEV,
            RPM,
            DEBOOTSTRAP,
            IPROUTE2,
            NETNS,
        ],
        turn: Turn::BesideSystem,
        run: bundle::trial::run,
    },
    Group {
        name: "ui",
        about: "the front end of the desktop app: lint and tests",
        needs: &[NODE],
        turn: Turn::BesideSystem,
        run: |workspace| {
            desktop::build_front_end(workspace)?;
            desktop::npm(workspace, &["run", "lint"])?;
            desktop::npm(workspace, &["test"])
        },
    },
    Group {
        name: "sim-fidelity",
        about: "the simulator behaves like real nodes",
        needs: &[C_COMPILER],
        turn: Turn::Last,
        run: |workspace| tests(workspace, &Selection::Marked("alone"), &[]),
    },
];

/// The names of the groups, for the command line.
pub fn names() -> PossibleValuesParser {
    PossibleValuesParser::new(GROUPS.iter().map(|group| group.name))
}

/// Which tests of the workspace a group runs.
enum Selection {
    /// All that are not ignored.
    Ordinary,
    /// Those whose name contains this.
    Containing(&'static str),
    /// Ignored ones whose name, or that of a module around them, begins so; one at a time.
    Marked(&'static str),
}

impl Selection {
    /// As arguments of nextest.
    fn of_nextest(&self) -> Vec<String> {
        match self {
            Self::Ordinary => Vec::new(),
            Self::Containing(part) => vec!["-E".to_owned(), format!("test({part})")],
            Self::Marked(mark) => vec![
                "--run-ignored=only".to_owned(),
                "-E".to_owned(),
                format!("test(/(^|::){mark}_/)"),
            ],
        }
    }

    /// As arguments of the built-in harness, which knows substrings only.
    fn of_harness(&self) -> Vec<String> {
        match self {
            Self::Ordinary => Vec::new(),
            Self::Containing(part) => vec![(*part).to_owned()],
            Self::Marked(mark) => {
                let alone = ["--ignored", "--test-threads=1"].map(str::to_owned);
                [format!("{mark}_")].into_iter().chain(alone).collect()
            }
        }
    }
}

/// The tests that are not ignored.
pub fn ordinary_tests(
    workspace: &Workspace,
    environment: &[(&str, OsString)],
) -> anyhow::Result<()> {
    tests(workspace, &Selection::Ordinary, environment)
}

/// The tests of the local network, which need interfaces of their own; none where those cannot be
/// made. They alone reach what sends and receives there.
pub fn tests_of_the_local_network(
    workspace: &Workspace,
    environment: &[(&str, OsString)],
) -> anyhow::Result<()> {
    let needs = [&NETNS, &IPROUTE2, &IPTABLES, &NEXTEST];
    if needs
        .iter()
        .any(|needed| (needed.check)(workspace).is_err())
    {
        return Ok(());
    }
    let mut command = built::cargo(workspace, &["nextest", "run"], Packages::Product)?;
    command
        .args(["--no-fail-fast", "--run-ignored=only", "-E"])
        .arg("package(kukuri-infra-iroh) & test(/(^|::)netns_/)")
        .envs(environment.iter().cloned());
    workspace::run(command)
}

/// Runs tests with the runner of this machine. Nextest fails if no test is selected: a group whose
/// prefix somebody mistyped would otherwise pass for ever.
fn tests(
    workspace: &Workspace,
    selection: &Selection,
    environment: &[(&str, OsString)],
) -> anyhow::Result<()> {
    let mut command;
    if (NEXTEST.check)(workspace).is_ok() {
        println!("runner: cargo-nextest");
        command = built::cargo(workspace, &["nextest", "run"], Packages::Product)?;
        command.arg("--no-fail-fast").args(selection.of_nextest());
    } else {
        let remedy = NEXTEST.install.remedy();
        println!("runner: cargo test ({remedy} for the faster one)");
        command = built::cargo(workspace, &["test", "--tests"], Packages::Product)?;
        command.args(["--no-fail-fast", "--"]);
        command.args(selection.of_harness());
    }
    command.envs(environment.iter().cloned());
    workspace::run(command)
}

/// `cargo test` of the simulated swarms. It optimises our crates, and takes the others from the shared build.
fn simulation(workspace: &Workspace, args: &[&str]) -> Command {
    let mut command =
        built::without_wrapper(workspace, &["test", "--test=rules"], Packages::Product);
    for package in ["kukuri-domain", "kukuri-application", "kukuri-sim"] {
        for setting in ["opt-level=2", "debug-assertions=false", "codegen-units=1"] {
            command.arg(format!("--config=profile.dev.package.{package}.{setting}"));
        }
    }
    command.args(args);
    command
}

/// `cargo test` in the workspace that has the reference for the Pkarr relay.
fn pkarr_reference(workspace: &Workspace, args: &[&str]) -> anyhow::Result<()> {
    let mut command = workspace.cargo();
    command
        .args(["test", "--locked", "--profile=reference", "--manifest-path"])
        .arg("crates/pkarr-relay/reference/Cargo.toml")
        .arg("--target-dir")
        .arg(workspace.target())
        // Cargo would warn of each package in `.cargo/config.toml` that this workspace lacks.
        .arg("--quiet")
        .args(args);
    workspace::run(command)
}

fn cargo(workspace: &Workspace, args: &[&str]) -> anyhow::Result<()> {
    let mut command = workspace.cargo();
    command.args(args);
    workspace::run(command)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    #[test]
    fn the_name_of_a_group_is_its_own() {
        for (index, group) in GROUPS.iter().enumerate() {
            let again = GROUPS[index + 1..]
                .iter()
                .find(|other| other.name == group.name);
            assert!(again.is_none(), "{} stands twice in the table", group.name);
        }
    }

    /// The names of the ignored tests below a folder.
    fn ignored_in(folder: &Path, names: &mut Vec<String>) {
        for entry in std::fs::read_dir(folder).expect("readable") {
            let path = entry.expect("readable").path();
            if path.ends_with("ui") {
                continue;
            } else if path.is_dir() {
                ignored_in(&path, names);
            } else if path.extension().is_some_and(|end| end == "rs") {
                let text = std::fs::read_to_string(&path).expect("text");
                for rest in text.split("\n#[ignore").skip(1) {
                    let name = rest.split("fn ").nth(1).and_then(|at| at.split('(').next());
                    names.push(name.expect("a test").to_owned());
                }
            }
        }
    }

    #[test]
    fn every_ignored_test_runs_in_a_group() {
        let mut names = Vec::new();
        for folder in ["crates", "tests/tests"] {
            ignored_in(&Workspace::here().root().join(folder), &mut names);
        }
        assert!(names.len() > 50, "{names:?}");
        let marks = [
            "netns_",
            "strace_",
            "keyring_",
            "prometheus_",
            "desktop_",
            "alone_",
            "lab_",
        ];
        let has_group = |name: &String| marks.iter().any(|mark| name.starts_with(mark));
        names.retain(|name| !has_group(name));
        // What other tests start in a process of its own.
        assert_eq!(names, ["node_child"]);
    }

    #[test]
    fn a_marked_selection_runs_what_is_ignored() {
        let marked = Selection::Marked("netns");
        assert!(
            marked
                .of_nextest()
                .contains(&"--run-ignored=only".to_owned())
        );
        assert!(marked.of_harness().contains(&"--ignored".to_owned()));
        assert!(Selection::Ordinary.of_nextest().is_empty());
    }
}

//! The table of test groups: what each is called, needs and runs.
//!
//! Which tests belong to a group follows from their names alone (see CONTRIBUTING.md).

mod check;

use std::process::Command;

use clap::builder::PossibleValuesParser;

use crate::built::{self, Packages};
use crate::bundle::Platform;
use crate::prerequisite::{
    AGE, ARM_COMPILER, ARM_STD, BINFMT, C_COMPILER, CADDY, CARGO_DENY, CHROMIUM, CJK_FONTS, CLANG,
    CLIPPY, COMPOSE, CXX_COMPILER, DBUS, DEBOOTSTRAP, DOCKER, DPKG_DEV, FAKETIME, FFMPEG, FIREFOX,
    GNOME_KEYRING, IPROUTE2, IPTABLES, IROH_RELAY, JQ, LIBTORRENT, MINGW, NETNS, NGINX, NODE,
    NOSTR_RELAYS, NSIS, OPENSSL, PIP, POWERSHELL, PROMETHEUS, PYTHON, Prerequisite, QEMU, RPM,
    RUSTFMT, SHELLS, STRACE, TINYPROXY, VENV, WASM_STD, WEBDRIVER, WEBKITGTK, WINDOWS_STD, XDOTOOL,
    XVFB,
};
use crate::runner::{Selection, Tests};
use crate::suite::Run;
use crate::workspace::{self, Workspace};
use crate::{bundle, compose, coverage, cross, front_end, layers, playwright, release, site, web};

use check::system_tests;
pub use check::{Check, run_checks};

/// How many cases each property test of a parser must survive.
const PARSER_CASES: &str = "100000";

/// How many times the usual timeout a test gets that runs so many cases, or a thousand swarms.
const LONG_TEST_PATIENCE: f64 = 12.0;

/// The tests of the desktop app that take longest, as a filterset of nextest.
const LONG_DESKTOP: &str = "test(/^(devices|family|theft|burst|private)::/)";

/// The subjects whose slow tests play long stories. They run in the group `heavy`, and not in `slow`.
pub const LONG_STORIES: &str = "test(/^(stories|life_cycle|losses|own_devices|twice)::slow_/)";

const DESKTOP_NEEDS: &[Prerequisite] = &[
    C_COMPILER, NODE, WEBKITGTK, WEBDRIVER, XDOTOOL, XVFB, CJK_FONTS, DBUS,
];

/// One row: a set of checks that pass or fail together.
pub struct Group {
    /// What it is called on the command line and in the report.
    pub name: &'static str,
    /// What it says about itself.
    pub about: &'static str,
    /// Without any of these it is skipped.
    pub needs: &'static [Prerequisite],
    /// When it runs.
    pub stage: Stage,
    /// What it runs.
    pub check: Check,
}

/// When a group runs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// Checks that run no test.
    Lint,
    /// Tests that need no root, Docker or screen. They get no retry.
    Ordinary,
    /// Tests that are slow, or need something of the system. They get one retry.
    System,
    /// Checks that are slow and that a change rarely affects.
    Release,
}

const STAGES: [Stage; 4] = [Stage::Lint, Stage::Ordinary, Stage::System, Stage::Release];

impl Stage {
    /// What it is called on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Self::Lint => "lint",
            Self::Ordinary => "ordinary",
            Self::System => "system",
            Self::Release => "release",
        }
    }
}

/// All groups, in the order in which they run.
pub const GROUPS: &[Group] = &[
    Group {
        name: "fmt",
        about: "the code is formatted",
        needs: &[RUSTFMT],
        stage: Stage::Lint,
        check: Check::Alone(|run| {
            workspace::run(run.workspace.cargo_with(&["fmt", "--all", "--check"]))
        }),
    },
    Group {
        name: "layers",
        about: "no crate knows a crate that it must not know",
        needs: &[],
        stage: Stage::Lint,
        check: Check::Alone(|run| layers::check(&run.workspace.metadata()?)),
    },
    Group {
        name: "ui-build",
        about: "the front end has no type error, and builds",
        needs: &[NODE],
        stage: Stage::Lint,
        check: Check::Alone(|run| front_end::build(run.workspace)),
    },
    Group {
        name: "ui-lint",
        about: "the front end is formatted and has no warning of ESLint",
        needs: &[NODE],
        stage: Stage::Lint,
        check: Check::Alone(|run| npm_script(run, "lint")),
    },
    Group {
        name: "clippy",
        about: "no compiler or clippy warning anywhere",
        needs: &[CLIPPY, C_COMPILER],
        stage: Stage::Lint,
        check: Check::Alone(clippy),
    },
    Group {
        name: "unit+integration",
        about: "the ordinary tests pass; in the full build, they cover 80 % of each layer",
        needs: &[C_COMPILER],
        stage: Stage::Ordinary,
        check: Check::Alone(ordinary_tests),
    },
    Group {
        name: "bindings",
        about: "the JSON that the Rust tests have just written fits the page's types",
        needs: &[NODE],
        stage: Stage::Ordinary,
        check: Check::Alone(|run| npm_script(run, "bindings")),
    },
    Group {
        name: "doctests",
        about: "the examples in the documentation run",
        needs: &[C_COMPILER],
        stage: Stage::Ordinary,
        check: Check::Alone(doctests),
    },
    Group {
        name: "xtask",
        about: "these commands pass their own tests",
        needs: &[C_COMPILER],
        stage: Stage::Ordinary,
        check: Check::Alone(|run| {
            Tests::new(Selection::Ordinary, run.only).run(run.workspace, |verb| {
                run.workspace
                    .cargo_with(&[verb, &["--package=xtask"]].concat())
            })
        }),
    },
    Group {
        name: "ui",
        about: "the front end passes its tests",
        needs: &[NODE],
        stage: Stage::Ordinary,
        check: Check::Alone(|run| npm_script(run, "test")),
    },
    Group {
        name: "rules",
        about: "no small history breaks the rules of private topics",
        needs: &[PYTHON],
        stage: Stage::Ordinary,
        check: Check::Alone(|run| {
            let mut command = run.workspace.program("python3");
            command.args(["crates/domain/tests/roster/roster_check.py", "quick"]);
            workspace::run(command)
        }),
    },
    Group {
        name: "slow",
        about: "the tests that start the program, simulate many members, or take long",
        needs: &[C_COMPILER, JQ, PYTHON, FAKETIME, NGINX, AGE],
        stage: Stage::System,
        check: Check::Counted("slow"),
    },
    Group {
        name: "mdns",
        about: "nodes find each other by multicast DNS, in network namespaces",
        needs: &[C_COMPILER, IPROUTE2, IPTABLES, NETNS],
        stage: Stage::System,
        check: Check::Counted("mdns"),
    },
    Group {
        name: "crate-coverage",
        about: "with the groups slow and mdns, each measured crate has 80 %",
        needs: &[C_COMPILER, IPROUTE2, IPTABLES, NETNS],
        stage: Stage::System,
        check: Check::Alone(coverage::test_each_crate),
    },
    Group {
        name: "netns",
        about: "real nodes in network namespaces",
        needs: &[
            C_COMPILER, IPROUTE2, IPTABLES, NETNS, PIP, LIBTORRENT, FAKETIME, STRACE,
        ],
        stage: Stage::System,
        check: Check::Marked("netns"),
    },
    Group {
        name: "lab",
        about: "the program on machines of its own: LAN, internet, NAT, faults",
        needs: &[
            C_COMPILER, IPROUTE2, IPTABLES, NETNS, PIP, LIBTORRENT, FAKETIME, IROH_RELAY, OPENSSL,
            TINYPROXY,
        ],
        stage: Stage::System,
        check: Check::Marked("lab"),
    },
    Group {
        name: "mailbox",
        about: "nodes that never meet talk through real Nostr relays",
        needs: &[
            C_COMPILER,
            IPROUTE2,
            NETNS,
            VENV,
            NOSTR_RELAYS,
            FAKETIME,
            CADDY,
            NGINX,
        ],
        stage: Stage::System,
        check: Check::Marked("nostr"),
    },
    Group {
        name: "trace",
        about: "what reaches the disk and the sockets, as seen by strace",
        needs: &[C_COMPILER, STRACE],
        stage: Stage::System,
        check: Check::Marked("strace"),
    },
    Group {
        name: "keyring",
        about: "the keys in a real gnome-keyring",
        needs: &[C_COMPILER, DBUS, GNOME_KEYRING],
        stage: Stage::System,
        check: Check::Marked("keyring"),
    },
    Group {
        name: "dbus",
        about: "NetworkManager's answer on a bus of the test's own",
        needs: &[C_COMPILER, DBUS],
        stage: Stage::System,
        check: Check::Marked("dbus"),
    },
    Group {
        name: "shells",
        about: "hints that are pasted into bash and fish run nothing that others wrote",
        needs: &[C_COMPILER, SHELLS],
        stage: Stage::System,
        check: Check::Marked("shells"),
    },
    Group {
        name: "monitoring",
        about: "Prometheus reads real nodes, and answers each query of the dashboard",
        needs: &[C_COMPILER, PROMETHEUS],
        stage: Stage::System,
        check: Check::Marked("prometheus"),
    },
    Group {
        name: "desktop",
        about: "the desktop app in real windows",
        needs: DESKTOP_NEEDS,
        stage: Stage::System,
        check: Check::Alone(|run| desktop(run, &format!("not {LONG_DESKTOP}"))),
    },
    Group {
        name: "web",
        about: "the page in Chromium against real nodes, also behind Caddy and nginx",
        needs: &[
            C_COMPILER,
            NODE,
            CHROMIUM,
            CJK_FONTS,
            CADDY,
            NGINX,
            OPENSSL,
            FAKETIME,
            VENV,
            NOSTR_RELAYS,
        ],
        stage: Stage::System,
        check: Check::Alone(web::test),
    },
    Group {
        name: "tunnel",
        about: "a phone gets the app from a static host, and signs in through a relay",
        needs: &[C_COMPILER, CLANG, WASM_STD, IROH_RELAY, NODE, CHROMIUM],
        stage: Stage::System,
        check: Check::Alone(|run| web::test_with_site(run, &["web:site"])),
    },
    Group {
        name: "heavy",
        about: "the long tests: stories of removals and thefts, the examples of the help, many kills",
        needs: &[C_COMPILER, JQ, PYTHON, FAKETIME],
        stage: Stage::Release,
        check: Check::Alone(|run| {
            let within = format!("test(/(^|::)heavy_/) | {LONG_STORIES}");
            system_tests(run, &["heavy", "slow"], &within)
        }),
    },
    Group {
        name: "sim-fidelity",
        about: "the simulator behaves like real nodes",
        needs: &[C_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(|run| system_tests(run, &["alone"], "all()")),
    },
    Group {
        name: "pictures",
        about: "each screen renders, those with a picture look like it, and the timeline keeps its place",
        needs: &[NODE, CHROMIUM, CJK_FONTS],
        stage: Stage::Release,
        check: Check::Alone(pictures),
    },
    Group {
        name: "powershell",
        about: "hints that are pasted into PowerShell run nothing that others wrote",
        needs: &[C_COMPILER, POWERSHELL],
        stage: Stage::Release,
        check: Check::Alone(|run| system_tests(run, &["powershell"], "all()")),
    },
    Group {
        name: "doc",
        about: "the documentation builds without a warning",
        needs: &[C_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(doc),
    },
    Group {
        name: "deny",
        about: "no dependency has an advisory, a wrong licence or an unknown source",
        needs: &[CARGO_DENY],
        stage: Stage::Release,
        check: Check::Alone(deny),
    },
    Group {
        name: "tunnel-lint",
        about: "no compiler or clippy warning in the code for WebAssembly",
        needs: &[CLIPPY, C_COMPILER, CLANG, WASM_STD],
        stage: Stage::Release,
        check: Check::Alone(|run| {
            let mut command = run
                .workspace
                .cargo_with(&["clippy", "--package=kukuri-tunnel"]);
            command.args(["--target", site::TARGET, "--", "-D", "warnings"]);
            workspace::run(command)
        }),
    },
    Group {
        name: "fuzz",
        about: "the fuzz targets build",
        needs: &[C_COMPILER, CXX_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(|run| release::cargo_in(run.workspace, "fuzz", &["build", "--locked"])),
    },
    Group {
        name: "pkarr",
        about: "the Pkarr relay answers as the reference does, and to pkarr's client",
        needs: &[C_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(|run| {
            let args = ["test", "--locked"];
            run.with_retry(|_| {
                release::cargo_in(run.workspace, "crates/pkarr-relay/reference", &args)
            })
        }),
    },
    Group {
        name: "blossom",
        about: "a real Blossom server takes our tokens, and refuses another key's deletion",
        needs: &[C_COMPILER, CLANG],
        stage: Stage::Release,
        check: Check::Alone(|run| {
            let args = ["test", "--locked"];
            run.with_retry(|_| {
                release::cargo_in(run.workspace, "crates/infra-blossom/reference", &args)
            })
        }),
    },
    Group {
        name: "sim",
        about: "1,000 simulated swarms with loss, cuts and kills keep every rule",
        needs: &[C_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(sim),
    },
    Group {
        name: "life-cycle",
        about: "200 simulated histories of invites, removals and losses keep every invariant",
        needs: &[C_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(|run| workspace::run(release::life_cycle(run.workspace, "0..200"))),
    },
    Group {
        name: "long-life-cycle",
        about: "2,800 further histories keep them too",
        needs: &[C_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(|run| workspace::run(release::life_cycle(run.workspace, "200..3000"))),
    },
    Group {
        name: "life-cycle-faults",
        about: "without its safeguard each story fails, and some generated history breaks each invariant",
        needs: &[C_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(|run| workspace::run(release::life_cycle_faults(run.workspace))),
    },
    Group {
        name: "parsers",
        about: "each parser of the domain survives 100,000 arbitrary inputs",
        needs: &[C_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(|run| parsers(run, "package(kukuri-domain)", release::optimised)),
    },
    Group {
        name: "other-parsers",
        about: "each parser of the other crates survives 100,000 arbitrary inputs",
        needs: &[C_COMPILER],
        stage: Stage::Release,
        check: Check::Alone(|run| parsers(run, "not package(kukuri-domain)", built::cargo)),
    },
    Group {
        name: "versions",
        about: "the program of each released commit shares a topic with this one, and its examples compile",
        needs: &[
            C_COMPILER,
            CLANG,
            WASM_STD,
            IROH_RELAY,
            NODE,
            CHROMIUM,
            IPROUTE2,
            IPTABLES,
            NETNS,
            FAKETIME,
            PIP,
            LIBTORRENT,
            VENV,
            NOSTR_RELAYS,
        ],
        stage: Stage::Release,
        check: Check::Alone(release::versions),
    },
    Group {
        name: "bundle",
        about: "the packages (profile dist) install on a clean Debian, and start there",
        needs: &[
            C_COMPILER,
            CLANG,
            WASM_STD,
            NODE,
            WEBKITGTK,
            DPKG_DEV,
            RPM,
            DEBOOTSTRAP,
            IPROUTE2,
            NETNS,
        ],
        stage: Stage::Release,
        check: Check::Alone(|run| {
            bundle::trial::run(run, Platform::Desktop)?;
            bundle::trial::run(run, Platform::Server)
        }),
    },
    Group {
        name: "windows-lint",
        about: "no compiler or clippy warning in the code for Windows",
        needs: &[CLIPPY, C_COMPILER, NODE, MINGW, WINDOWS_STD],
        stage: Stage::Release,
        check: Check::Alone(cross::checks::lint_windows),
    },
    Group {
        name: "windows-tests",
        about: "under Wine, the ordinary tests pass",
        needs: &[
            C_COMPILER,
            NODE,
            MINGW,
            WINDOWS_STD,
            DEBOOTSTRAP,
            IPROUTE2,
            NETNS,
        ],
        stage: Stage::Release,
        check: Check::Alone(|run| cross::checks::windows_tests(run, Selection::Ordinary)),
    },
    Group {
        name: "windows-slow",
        about: "under Wine, the slow tests pass",
        needs: &[
            C_COMPILER,
            NODE,
            MINGW,
            WINDOWS_STD,
            DEBOOTSTRAP,
            IPROUTE2,
            NETNS,
        ],
        stage: Stage::Release,
        check: Check::Alone(|run| cross::checks::windows_tests(run, Selection::Marked(&["slow"]))),
    },
    Group {
        name: "windows-scenario",
        about: "under Wine, kukuri.exe works with a node on Linux",
        needs: &[
            C_COMPILER,
            NODE,
            CHROMIUM,
            MINGW,
            WINDOWS_STD,
            DEBOOTSTRAP,
            IPROUTE2,
            NETNS,
        ],
        stage: Stage::Release,
        check: Check::Alone(cross::checks::windows_scenario),
    },
    Group {
        name: "windows-bundle",
        about: "under Wine, the installer and the archive install, start and go",
        needs: &[
            C_COMPILER,
            CLANG,
            WASM_STD,
            NODE,
            MINGW,
            WINDOWS_STD,
            NSIS,
            DEBOOTSTRAP,
            IPROUTE2,
            NETNS,
        ],
        stage: Stage::Release,
        check: Check::Alone(|run| bundle::trial::run(run, Platform::Windows)),
    },
    Group {
        name: "arm",
        about: "under QEMU, the program for ARM works with a node of this machine, and in its image",
        needs: &[
            C_COMPILER,
            NODE,
            CHROMIUM,
            ARM_COMPILER,
            ARM_STD,
            QEMU,
            BINFMT,
            DOCKER,
            DEBOOTSTRAP,
            IPROUTE2,
            IPTABLES,
            NETNS,
        ],
        stage: Stage::Release,
        check: Check::Alone(cross::checks::arm),
    },
    Group {
        name: "arm-bundle",
        about: "under QEMU, the packages for ARM install on a clean Debian, and start there",
        needs: &[
            C_COMPILER,
            CLANG,
            WASM_STD,
            NODE,
            DPKG_DEV,
            ARM_COMPILER,
            ARM_STD,
            QEMU,
            BINFMT,
            DEBOOTSTRAP,
            IPROUTE2,
            NETNS,
        ],
        stage: Stage::Release,
        check: Check::Alone(|run| bundle::trial::run(run, Platform::ArmServer)),
    },
    Group {
        name: "compose",
        about: "nodes in containers meet, talk, and keep everything when one stops",
        needs: &[
            C_COMPILER,
            DOCKER,
            COMPOSE,
            DEBOOTSTRAP,
            IPROUTE2,
            IPTABLES,
            NETNS,
        ],
        stage: Stage::Release,
        check: Check::Alone(|run| run.with_retry(|_| compose::run(run.workspace))),
    },
    Group {
        name: "long-desktop",
        about: "the desktop app in real windows: long stories with several devices",
        needs: DESKTOP_NEEDS,
        stage: Stage::Release,
        check: Check::Alone(|run| desktop(run, LONG_DESKTOP)),
    },
    Group {
        name: "long-web",
        about: "the page against real nodes: slow links, restarts and rarer ways",
        needs: &[
            C_COMPILER,
            FFMPEG,
            FIREFOX,
            WEBKITGTK,
            XVFB,
            CLANG,
            WASM_STD,
            IROH_RELAY,
            NODE,
            CHROMIUM,
            CJK_FONTS,
            IPROUTE2,
            IPTABLES,
            NETNS,
            FAKETIME,
            CADDY,
            NGINX,
            OPENSSL,
            VENV,
            NOSTR_RELAYS,
        ],
        stage: Stage::Release,
        check: Check::Alone(|run| web::test_with_site(run, &["web:long", "web:tunnel", "web:nat"])),
    },
    Group {
        name: "long-lab",
        about: "the packaged program passes every scenario and fault of the lab",
        needs: &[
            C_COMPILER,
            IPROUTE2,
            IPTABLES,
            NETNS,
            PIP,
            LIBTORRENT,
            FAKETIME,
            IROH_RELAY,
            OPENSSL,
            TINYPROXY,
            NODE,
            WEBKITGTK,
            DBUS,
            GNOME_KEYRING,
            VENV,
            NOSTR_RELAYS,
            NGINX,
        ],
        stage: Stage::Release,
        check: Check::Alone(release::long_lab),
    },
];

/// The names of the stages and groups, for the command line.
pub fn names() -> PossibleValuesParser {
    let groups = GROUPS.iter().map(|group| group.name);
    PossibleValuesParser::new(STAGES.map(Stage::name).into_iter().chain(groups))
}

fn npm_script(run: &Run<'_>, script: &str) -> anyhow::Result<()> {
    front_end::install_libraries(run.workspace)?;
    workspace::run(front_end::npm(run.workspace, &["run", script]))
}

fn pictures(run: &Run<'_>) -> anyhow::Result<()> {
    front_end::install_libraries(run.workspace)?;
    playwright::test(run, front_end::npm(run.workspace, &["run", "pictures"]))
}

fn clippy(run: &Run<'_>) -> anyhow::Result<()> {
    for packages in [Packages::Product, Packages::Xtask] {
        let mut command = linter(run, &["clippy", "--all-targets"], packages);
        command.args(["--", "-D", "warnings"]);
        workspace::run(command)?;
    }
    Ok(())
}

fn doc(run: &Run<'_>) -> anyhow::Result<()> {
    // `--examples` gives the dependencies the features that they have for clippy, so cargo does not
    // check them again. The program `xtask` would overwrite the pages of its library.
    for (packages, targets) in [
        (Packages::Product, &["--lib", "--bins", "--examples"][..]),
        (Packages::Xtask, &["--lib"]),
    ] {
        let mut command = linter(run, &["doc", "--no-deps"], packages);
        command.args(targets).env("RUSTDOCFLAGS", "-D warnings");
        workspace::run(command)?;
    }
    Ok(())
}

fn ordinary_tests(run: &Run<'_>) -> anyhow::Result<()> {
    if run.is_full {
        return coverage::test(run.workspace, run.only);
    }
    let tests = Tests::new(Selection::Ordinary, run.only);
    tests.run(run.workspace, |verb| {
        built::plain_cargo(run.workspace, verb)
    })
}

fn doctests(run: &Run<'_>) -> anyhow::Result<()> {
    let cargo = if run.is_full {
        built::cargo
    } else {
        built::plain_cargo
    };
    let lines = workspace::run_and_read(cargo(run.workspace, &["test", "--doc"]))?;
    anyhow::ensure!(has_passed_test(&lines), "no example has run");
    Ok(())
}

/// Whether the output of `cargo test` reports a passed test. Cargo also succeeds without any.
fn has_passed_test(lines: &[String]) -> bool {
    let mut results = lines
        .iter()
        .filter(|line| line.starts_with("test result: "));
    results.any(|line| !line.contains(" 0 passed;"))
}

fn linter(run: &Run<'_>, args: &[&str], packages: Packages) -> Command {
    let mut command = run.workspace.cargo_with(args);
    command
        .arg("--keep-going")
        .args(packages.args(run.workspace));
    built::for_one_use(&mut command);
    command
}

fn desktop(run: &Run<'_>, within: &str) -> anyhow::Result<()> {
    front_end::build(run.workspace)?;
    system_tests(run, &["desktop"], within)
}

fn deny(run: &Run<'_>) -> anyhow::Result<()> {
    let mut command = run.workspace.cargo_with(&["deny", "--workspace", "check"]);
    if run.no_fetch {
        println!("the advisory database is not fetched: newer advisories are not checked");
        command.arg("--disable-fetch");
    }
    workspace::run(command)
}

fn sim(run: &Run<'_>) -> anyhow::Result<()> {
    let tests = Tests {
        patience: LONG_TEST_PATIENCE,
        ..Tests::new(Selection::Marked(&["a_thousand"]), run.only)
    };
    tests.run(run.workspace, |verb| {
        release::optimised(run.workspace, verb)
    })
}

fn parsers(
    run: &Run<'_>,
    within: &str,
    cargo: fn(&Workspace, &[&str]) -> Command,
) -> anyhow::Result<()> {
    let tests = Tests {
        within,
        patience: LONG_TEST_PATIENCE,
        ..Tests::new(Selection::Containing("parser_"), run.only)
    };
    tests.run(run.workspace, |verb| {
        let mut command = cargo(run.workspace, verb);
        command.env("PROPTEST_CASES", PARSER_CASES);
        command
    })
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;
    use crate::prerequisite::Install;

    #[test]
    fn a_run_without_a_passed_test_is_noticed() {
        let result = |passed| format!("test result: ok. {passed} passed; 0 failed; 1 ignored");
        assert!(!has_passed_test(&["running 1 test".to_owned(), result(0)]));
        assert!(has_passed_test(&[result(0), result(10)]));
    }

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
        for folder in ["crates", "tests/tests", "tools/lab", "tools/window"] {
            ignored_in(&Workspace::here().root().join(folder), &mut names);
        }
        assert!(names.len() > 50, "{names:?}");
        let marks = [
            "slow_",
            "mdns_",
            "netns_",
            "strace_",
            "keyring_",
            "prometheus_",
            "shells_",
            "powershell_",
            "desktop_",
            "alone_",
            "heavy_",
            "lab_",
            "nostr_",
            "foreign_",
            "generated_runs_",
            "faults_",
        ];
        let has_group = |name: &String| marks.iter().any(|mark| name.starts_with(mark));
        names.retain(|name| !has_group(name));
        // What other tests start in a process of its own.
        assert_eq!(names, ["node_child"]);
    }

    #[test]
    fn the_system_tests_without_a_browser_take_two_runs() {
        let runs = GROUPS.chunk_by(Group::shares_run_with);
        let mut marks = runs
            .map(|run| Vec::from_iter(run.iter().filter_map(Group::mark)))
            .filter(|marks| !marks.is_empty());
        assert_eq!(marks.next(), Some(coverage::COUNTED.to_vec()));
        assert!(
            marks
                .next()
                .is_some_and(|marks| marks.contains(&"netns") && marks.contains(&"lab"))
        );
        assert_eq!(marks.next(), None);
    }

    #[test]
    fn the_stages_are_in_order_and_named_unlike_any_group() {
        assert!(GROUPS.is_sorted_by_key(|group| group.stage));
        let is_taken = |stage: &Stage| GROUPS.iter().any(|group| group.name == stage.name());
        assert!(!STAGES.iter().any(is_taken));
    }

    #[test]
    fn the_workflow_installs_the_debian_packages_of_the_groups_that_it_names() {
        let path = Workspace::here()
            .root()
            .join(".github/workflows/checks.yml");
        let workflow = std::fs::read_to_string(path).expect("readable");
        let words_of = |command: &str| {
            let lines = workflow.lines().filter(|line| line.contains(command));
            Vec::from_iter(lines.flat_map(str::split_whitespace))
        };
        let named = words_of("run: cargo xtask test");
        let installed = words_of("apt-get install");
        assert!(named.contains(&"slow"), "{named:?}");
        let groups = GROUPS
            .iter()
            .filter(|group| named.contains(&group.name) || named.contains(&group.stage.name()));
        for needed in groups.flat_map(|group| group.needs) {
            if let Install::Apt(packages) = needed.install {
                let is_installed = packages.iter().all(|it| installed.contains(it));
                assert!(is_installed, "{packages:?}");
            }
        }
    }

    #[test]
    fn lint_and_ordinary_tests_need_no_root_docker_or_screen() {
        let early = GROUPS.iter().filter(|group| group.stage <= Stage::Ordinary);
        for needed in early.flat_map(|group| group.needs) {
            let allowed = [RUSTFMT, CLIPPY, C_COMPILER, NODE, PYTHON].map(|it| it.name);
            assert!(allowed.contains(&needed.name), "{}", needed.name);
        }
    }
}

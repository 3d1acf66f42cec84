//! Runs test groups and adds up what happened.
//!
//! A group that fails does not stop the others: one run tells everything that is wrong.

use std::fmt;
use std::io::Write as _;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use crate::groups::{GROUPS, Group, Turn};
use crate::prerequisite::{Install, NEXTEST, Prerequisite};
use crate::transcript::{self, Unsuccessful};
use crate::workspace::{self, Workspace};
use crate::wrapper;

/// What a skipped group means for the result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Skips {
    /// A developer's machine may lack something.
    Allowed,
    /// Continuous integration may not.
    Fail,
}

/// What became of one group.
#[derive(Debug)]
enum Verdict {
    Passed,
    Failed {
        why: String,
        /// The end of what the failed program printed, if that was kept.
        last_lines: Vec<String>,
    },
    Skipped(Vec<Missing>),
}

/// A prerequisite that is not there.
#[derive(Debug)]
struct Missing {
    name: &'static str,
    why: String,
    install: Install,
}

struct Outcome {
    group: &'static str,
    took: Duration,
    verdict: Verdict,
}

/// Runs the named groups, or all of them, and prints the report. True if nothing failed.
pub fn test(workspace: &Workspace, only: &[String], skips: Skips) -> bool {
    let started = Instant::now();
    let outcomes = schedule(
        &chosen(only).collect::<Vec<_>>(),
        |group| run_in_foreground(workspace, group),
        |group| run_in_background(workspace, group),
    );
    let report = Report { outcomes };
    println!("\nall groups took {}", seconds(started.elapsed()));
    println!("\n{report}");
    report.good(skips)
}

/// Runs each group once, at its [`Turn`].
fn schedule<T: Send>(
    groups: &[&'static Group],
    foreground: impl Fn(&'static Group) -> T,
    background: impl Fn(&'static Group) -> T + Sync,
) -> Vec<T> {
    let at = |turn: Turn| -> Vec<&'static Group> {
        let groups = groups.iter().copied();
        groups.filter(|group| group.turn == turn).collect()
    };
    let in_order = |turn: Turn| -> Vec<T> { at(turn).into_iter().map(&foreground).collect() };
    // Runs `main`, and the groups of `turn` beside it. The foreground takes those that have not begun
    // when `main` is done: all of them if it has no group.
    let beside = |turn: Turn, main_turns: &[Turn], main: &dyn Fn() -> Vec<T>| -> Vec<T> {
        let (waiting, taken) = (at(turn), AtomicUsize::new(0));
        let next = || waiting.get(taken.fetch_add(1, Ordering::Relaxed)).copied();
        let has_main = groups.iter().any(|group| main_turns.contains(&group.turn));
        thread::scope(|scope| {
            let work = || Vec::from_iter(std::iter::from_fn(next).map(&background));
            let worker = (has_main && !waiting.is_empty()).then(|| scope.spawn(work));
            let mut outcomes = main();
            outcomes.extend(std::iter::from_fn(next).map(&foreground));
            if let Some(worker) = worker {
                if !worker.is_finished() {
                    println!("\nwaiting for the group in the background");
                }
                outcomes.extend(worker.join().expect("a group fails without a panic"));
            }
            outcomes
        })
    };
    let build = || in_order(Turn::Build);
    let system = || in_order(Turn::System);
    let others = || {
        let mut outcomes = beside(Turn::BesideBuild, &[Turn::Build], &build);
        outcomes.extend(in_order(Turn::Tests));
        outcomes.extend(beside(Turn::BesideSystem, &[Turn::System], &system));
        outcomes.extend(in_order(Turn::Last));
        outcomes
    };
    let mut outcomes = in_order(Turn::First);
    let long_turns = [Turn::Build, Turn::Tests, Turn::System, Turn::Last];
    outcomes.extend(beside(Turn::Background, &long_turns, &others));
    outcomes
}

/// The named groups, or all of them.
fn chosen(only: &[String]) -> impl Iterator<Item = &'static Group> {
    let is_chosen = |group: &&Group| only.is_empty() || only.iter().any(|name| name == group.name);
    GROUPS.iter().filter(is_chosen)
}

/// Installs what is missing, then runs everything. True if nothing failed and nothing was skipped.
pub fn ci(workspace: &Workspace) -> bool {
    provide(workspace, &[]);
    tell_room(workspace);
    let is_good = test(workspace, &[], Skips::Fail);
    tell_room(workspace);
    is_good
}

/// Installs what one group needs, then runs it. True if it passed.
pub fn provide_and_test(workspace: &Workspace, group: &str) -> bool {
    let only = [group.to_owned()];
    provide(workspace, &only);
    test(workspace, &only, Skips::Fail)
}

/// Installs what the named groups need, or all of them.
fn provide(workspace: &Workspace, only: &[String]) {
    heading("prerequisites", "what the groups need is installed");
    let started = Instant::now();
    // A failure here is not the end: the groups that cannot run are skipped, which fails later
    // with the reason, after all the others have been run.
    if let Err(error) = install(workspace, only) {
        println!("failed to install everything: {error:#}");
    }
    println!("took {}", seconds(started.elapsed()));
}

/// Says how much room the disk has: many failures of tests have this one cause.
fn tell_room(workspace: &Workspace) {
    let mut df = workspace.program("df");
    df.args(["-h", "."]);
    if let Err(error) = workspace::run(df) {
        println!("how much room there is cannot be told: {error:#}");
    }
}

fn run_in_foreground(workspace: &Workspace, group: &Group) -> Outcome {
    heading(group.name, group.about);
    run_group(workspace, group, || (group.run)(workspace))
}

/// Runs the group in a process with the priority of its turn, which prints into a file.
fn run_in_background(workspace: &Workspace, group: &Group) -> Outcome {
    run_group(workspace, group, || {
        let log = workspace.target().join(format!("{}.log", group.name));
        println!(
            "started {} in the background; see {}",
            group.name,
            log.display()
        );
        let mut command = workspace.program(wrapper::this_program()?);
        command.args(["test", group.name]);
        let command = workspace::yielding(&command, group.turn.niceness());
        transcript::run(command, std::fs::File::create(log)?)
    })
}

fn run_group(
    workspace: &Workspace,
    group: &Group,
    run: impl FnOnce() -> anyhow::Result<()>,
) -> Outcome {
    let started = Instant::now();
    let missing: Vec<Missing> = group
        .needs
        .iter()
        .filter_map(|needed| missing(workspace, needed))
        .collect();
    let verdict = if !missing.is_empty() {
        Verdict::Skipped(missing)
    } else {
        match run() {
            Ok(()) => Verdict::Passed,
            Err(error) => Verdict::Failed {
                why: format!("{error:#}"),
                last_lines: last_lines(&error),
            },
        }
    };
    let took = started.elapsed();
    match &verdict {
        Verdict::Passed => println!("passed  {} in {}", group.name, seconds(took)),
        Verdict::Failed { why, .. } => {
            println!("failed  {} in {}: {why}", group.name, seconds(took))
        }
        Verdict::Skipped(missing) => println!("skipped {}: {}", group.name, list(missing)),
    }
    Outcome {
        group: group.name,
        took,
        verdict,
    }
}

fn last_lines(error: &anyhow::Error) -> Vec<String> {
    let failed = error
        .chain()
        .find_map(|cause| cause.downcast_ref::<Unsuccessful>());
    failed.map_or_else(Vec::new, |failed| failed.last_lines().to_vec())
}

fn missing(workspace: &Workspace, needed: &Prerequisite) -> Option<Missing> {
    let why = (needed.check)(workspace).err()?;
    Some(Missing {
        name: needed.name,
        why,
        install: needed.install,
    })
}

fn heading(name: &str, about: &str) {
    println!("\n== {name}: {about}");
    // The programs we start write to the same terminal past our buffer. A standard output that
    // is gone has nobody to read the heading either.
    let _ = std::io::stdout().flush();
}

/// Checks what the groups need, and installs what is missing and can be installed.
fn install(workspace: &Workspace, only: &[String]) -> anyhow::Result<()> {
    let mut needs: Vec<&Prerequisite> = chosen(only).flat_map(|group| group.needs).collect();
    needs.push(&NEXTEST);
    needs.sort_by_key(|needed| needed.name);
    needs.dedup_by_key(|needed| needed.name);

    let mut packages: Vec<&str> = Vec::new();
    let mut commands: Vec<&str> = Vec::new();
    for needed in needs {
        match (needed.check)(workspace) {
            Ok(found) => println!("ok     {:<20}{found}", needed.name),
            Err(why) => {
                println!("warn   {:<20}{why}", needed.name);
                match needed.install {
                    Install::Apt(names) => packages.extend(names),
                    Install::Command(line) => commands.push(line),
                    // Said again by the group that is skipped for it.
                    Install::ByHand(_) => {}
                }
            }
        }
    }
    if !packages.is_empty() {
        install_packages(workspace, &packages)?;
    }
    for line in commands {
        let mut command = workspace.program("sh");
        command.args(["-c", line]);
        workspace::run(command)?;
    }
    Ok(())
}

/// Installs Debian packages.
///
/// # Errors
///
/// When apt-get fails.
pub fn install_packages(workspace: &Workspace, packages: &[&str]) -> anyhow::Result<()> {
    apt_get(workspace, &["update"])?;
    let options = ["install", "-y", "--no-install-recommends"];
    apt_get(workspace, &[&options, packages].concat())
}

fn apt_get(workspace: &Workspace, args: &[&str]) -> anyhow::Result<()> {
    let mut command = workspace.program("apt-get");
    command.args(args).env("DEBIAN_FRONTEND", "noninteractive");
    workspace::run(command)
}

struct Report {
    outcomes: Vec<Outcome>,
}

impl Report {
    fn count(&self, which: fn(&Verdict) -> bool) -> usize {
        self.outcomes
            .iter()
            .filter(|outcome| which(&outcome.verdict))
            .count()
    }

    /// What to do about the skipped groups, all Debian packages in one command.
    fn remedies(&self) -> Vec<String> {
        let mut packages = Vec::new();
        let mut others = Vec::new();
        for Outcome { verdict, .. } in &self.outcomes {
            let Verdict::Skipped(missing) = verdict else {
                continue;
            };
            for Missing { install, .. } in missing {
                match install {
                    Install::Apt(names) => packages.extend_from_slice(names),
                    other => others.push(other.remedy()),
                }
            }
        }
        packages.sort_unstable();
        packages.dedup();
        others.sort_unstable();
        others.dedup();
        if !packages.is_empty() {
            others.insert(0, Install::Apt(&[]).remedy() + &packages.join(" "));
        }
        others
    }

    fn good(&self, skips: Skips) -> bool {
        let skipped = self.count(|verdict| matches!(verdict, Verdict::Skipped(_)));
        let failed = self.count(|verdict| matches!(verdict, Verdict::Failed { .. }));
        failed == 0 && (skipped == 0 || skips == Skips::Allowed)
    }
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for Outcome { group, verdict, .. } in &self.outcomes {
            if let Verdict::Failed { last_lines, .. } = verdict
                && !last_lines.is_empty()
            {
                writeln!(f, "== {group} failed; its last lines again")?;
                writeln!(f, "{}\n", last_lines.join("\n"))?;
            }
        }
        writeln!(f, "== summary")?;
        for Outcome {
            group,
            took,
            verdict,
        } in &self.outcomes
        {
            let took = seconds(*took);
            match verdict {
                Verdict::Passed => writeln!(f, "passed  {group:<18}{took:>9}")?,
                Verdict::Failed { why, .. } => {
                    // Details were printed where they happened; this is the table.
                    let why = why.lines().next().unwrap_or_default();
                    writeln!(f, "failed  {group:<18}{took:>9}  {why}")?;
                }
                Verdict::Skipped(missing) => {
                    writeln!(f, "skipped {group:<18}{:>9}  {}", "", list(missing))?;
                }
            }
        }
        for remedy in self.remedies() {
            writeln!(f, "do      {remedy}")?;
        }
        write!(
            f,
            "{} passed, {} failed, {} skipped",
            self.count(|verdict| matches!(verdict, Verdict::Passed)),
            self.count(|verdict| matches!(verdict, Verdict::Failed { .. })),
            self.count(|verdict| matches!(verdict, Verdict::Skipped(_))),
        )
    }
}

fn list(missing: &[Missing]) -> String {
    let reasons = missing
        .iter()
        .map(|missing| format!("{} ({})", missing.name, missing.why));
    reasons.collect::<Vec<_>>().join(", ")
}

fn seconds(took: Duration) -> String {
    format!("{:.1} s", took.as_secs_f64())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(verdicts: Vec<Verdict>) -> Report {
        let took = Duration::from_millis(1234);
        let outcome = |verdict| Outcome {
            group: "some",
            took,
            verdict,
        };
        Report {
            outcomes: verdicts.into_iter().map(outcome).collect(),
        }
    }

    fn failed(why: &str, last_lines: &[&str]) -> Verdict {
        Verdict::Failed {
            why: why.into(),
            last_lines: last_lines.iter().map(ToString::to_string).collect(),
        }
    }

    fn skipped(package: &'static [&'static str]) -> Verdict {
        let install = Install::Apt(package);
        Verdict::Skipped(vec![Missing {
            name: "strace",
            why: "not installed".into(),
            install,
        }])
    }

    fn groups(names: &[&str]) -> Vec<&'static Group> {
        let names: Vec<String> = names.iter().map(ToString::to_string).collect();
        chosen(&names).collect()
    }

    #[test]
    fn a_group_runs_beside_its_turn() {
        for (main, beside) in [
            ("clippy", "pictures"),
            ("netns", "keyring"),
            ("netns", "sim"),
        ] {
            let (begun, begins) = std::sync::mpsc::channel();
            let ran = schedule(
                &groups(&["fmt", main, beside]),
                |group| {
                    if group.name == main {
                        assert_eq!(begins.recv_timeout(Duration::from_secs(60)), Ok(beside));
                    }
                    group.name
                },
                |group| {
                    begun.send(group.name).expect("the test listens");
                    group.name
                },
            );
            assert_eq!(ran, ["fmt", main, beside]);
        }
    }

    #[test]
    fn a_group_beside_a_turn_ends_before_the_next_turn() {
        let names = [
            "pictures",
            "clippy",
            "doctests",
            "netns",
            "keyring",
            "sim-fidelity",
        ];
        let ran = schedule(&groups(&names), |group| group.name, |group| group.name);
        assert_eq!(
            ran,
            [
                "clippy",
                "pictures",
                "doctests",
                "netns",
                "keyring",
                "sim-fidelity"
            ]
        );
    }

    #[test]
    fn every_group_runs_once() {
        let mut ran = schedule(&groups(&[]), |group| group.name, |group| group.name);
        let mut all: Vec<&str> = GROUPS.iter().map(|group| group.name).collect();
        ran.sort_unstable();
        all.sort_unstable();
        assert_eq!(ran, all);
    }

    #[test]
    fn background_groups_run_in_the_foreground_when_no_other_is_chosen() {
        let ran = schedule(&groups(&["rules", "sim"]), |_| "shown", |_| "hidden");
        assert_eq!(ran, ["shown", "shown"]);
    }

    #[test]
    fn a_failure_fails_and_a_skip_fails_only_in_ci() {
        let passed = report(vec![Verdict::Passed]);
        assert!(passed.good(Skips::Allowed) && passed.good(Skips::Fail));
        let failed = report(vec![Verdict::Passed, failed("exit status: 1", &[])]);
        assert!(!failed.good(Skips::Allowed) && !failed.good(Skips::Fail));
        let with_skip = report(vec![Verdict::Passed, skipped(&["strace"])]);
        assert!(with_skip.good(Skips::Allowed) && !with_skip.good(Skips::Fail));
    }

    #[test]
    fn the_report_says_what_to_install_once_and_ends_with_the_sum() {
        let verdicts = vec![
            Verdict::Passed,
            skipped(&["strace"]),
            skipped(&["iptables", "strace"]),
            failed("why\nmore", &["2 tests", "1 failed"]),
        ];
        let shown = report(verdicts).to_string();
        let lines: Vec<&str> = shown.lines().collect();
        assert_eq!(
            lines,
            [
                "== some failed; its last lines again",
                "2 tests",
                "1 failed",
                "",
                "== summary",
                "passed  some                  1.2 s",
                "skipped some                         strace (not installed)",
                "skipped some                         strace (not installed)",
                "failed  some                  1.2 s  why",
                "do      apt-get install -y --no-install-recommends iptables strace",
                "1 passed, 1 failed, 2 skipped",
            ]
        );
    }
}

//! Runs test groups in the order of their table, stage by stage.
//!
//! A failed group does not stop its stage, so one run tells all that is wrong there. A failed stage
//! stops the run.

mod pending;
mod report;

use std::cell::RefCell;
use std::time::{Duration, Instant};

use anyhow::Context as _;

use crate::failure::{self, Failure};
use crate::groups::{self, GROUPS, Group, Stage};
use crate::install;
use crate::workspace::{self, Workspace};
use pending::Pending;
use report::{Missing, Outcome, Report, Verdict};

/// A command that runs groups.
#[derive(Debug)]
pub struct Suite {
    /// The subcommand of `cargo xtask`.
    name: &'static str,
    /// What it runs unless groups are named.
    stages: &'static [Stage],
    /// Whether it installs prerequisites.
    installs: bool,
    /// Whether its ordinary tests use the full build even without `--full`.
    is_full: bool,
}

/// `cargo xtask test`.
pub const TEST: Suite = Suite {
    name: "test",
    stages: &[Stage::Ordinary],
    installs: false,
    is_full: false,
};

/// `cargo xtask ci`.
pub const CI: Suite = Suite {
    name: "ci",
    stages: &[Stage::Lint, Stage::Ordinary, Stage::System],
    installs: true,
    is_full: true,
};

/// `cargo xtask release-check`.
pub const RELEASE_CHECK: Suite = Suite {
    name: "release-check",
    stages: &[Stage::Release],
    installs: true,
    is_full: true,
};

/// What a suite was asked for.
#[derive(Debug, Default, clap::Args)]
pub struct Args {
    /// Only these groups or stages, in the order of the table; a skip fails
    #[arg(value_name = "GROUP", value_parser = groups::names())]
    pub groups: Vec<String>,
    /// Repeat what failed in the last run, and go on with what it did not reach
    #[arg(long, conflicts_with = "groups")]
    pub failed: bool,
    /// Run the ordinary tests as `ci` does: with the desktop app, and with coverage counters
    #[arg(long)]
    pub full: bool,
    /// Let the group `deny` use the advisory database on the disk, however old it is
    #[arg(long)]
    pub no_fetch: bool,
}

/// One run of a group, or of several that share it.
pub struct Run<'a> {
    /// The checkout.
    pub workspace: &'a Workspace,
    /// The tests that `--failed` repeats. Empty for all tests.
    pub only: &'a [String],
    /// Whether the ordinary tests use the full build, as the system groups always do.
    pub is_full: bool,
    /// Whether the advisory database must not be fetched.
    pub no_fetch: bool,
    flaky: RefCell<Vec<Failure>>,
}

impl Run<'_> {
    /// Runs system tests, and those that fail once more. A test that passes then is reported as flaky.
    /// `attempt` gets the names of the tests to run, or none for all.
    ///
    /// # Errors
    ///
    /// When the second attempt fails, too.
    pub fn with_retry(
        &self,
        attempt: impl Fn(&[String]) -> anyhow::Result<()>,
    ) -> anyhow::Result<()> {
        let Err(error) = attempt(self.only) else {
            return Ok(());
        };
        let mut first = failure::of(&error);
        let names = failure::tests(&first);
        println!("\nretrying what failed");
        let second = attempt(if names.is_empty() { self.only } else { &names });
        if let Err(error) = &second {
            let again = failure::tests(&failure::of(error));
            let has_passed = |test: &String| !again.is_empty() && !again.contains(test);
            first.retain(|failure| failure.test.as_ref().is_some_and(has_passed));
        }
        self.report_flaky(first);
        second
    }

    /// Prints the first failures of tests that passed their retry, and keeps them for the summary.
    pub fn report_flaky(&self, failures: Vec<Failure>) {
        for failure in &failures {
            println!("FLAKY   {}", failure.headline());
        }
        self.flaky.borrow_mut().extend(failures);
    }
}

impl Suite {
    /// Runs the groups and prints the report. True if the run is good.
    ///
    /// # Errors
    ///
    /// When the list for `--failed` cannot be read or written.
    pub fn run(&self, workspace: &Workspace, args: &Args) -> anyhow::Result<bool> {
        let started = Instant::now();
        let path = workspace
            .target()
            .join(format!("failed-{}.json", self.name));
        let mut pending = match (args.failed, args.groups.is_empty()) {
            (true, _) => pending::load(&path)?.context("there is no earlier run to repeat")?,
            (false, true) => Pending::new(),
            (false, false) => pending::load(&path)?.unwrap_or_default(),
        };
        let groups = self.choose(GROUPS, args, &mut pending);
        if groups.is_empty() {
            println!("nothing failed in the last run");
            return Ok(true);
        }
        if self.installs {
            provide(workspace, &groups);
        }
        let save = |pending: &Pending| pending::save(&path, pending);
        let report = self.run_groups(workspace, &groups, args, pending, save)?;
        let is_good = !report
            .outcomes
            .iter()
            .any(|it| self.fails(&it.verdict, args));
        if self.installs {
            tell_room(workspace);
        }
        println!("{}\n{report}", workspace.timings);
        let minutes = started.elapsed().as_secs_f64() / 60.0;
        if is_good {
            println!("took {minutes:.1} minutes")
        } else {
            let full = if args.full { " --full" } else { "" };
            println!(
                "took {minutes:.1} minutes; go on with cargo xtask {}{full} --failed",
                self.name
            )
        }
        Ok(is_good)
    }

    /// The groups to run. Each of them is pending afterwards.
    fn choose<'a>(&self, table: &'a [Group], args: &Args, pending: &mut Pending) -> Vec<&'a Group> {
        let is_chosen = |group: &&Group| match &args.groups[..] {
            _ if args.failed => pending.contains_key(group.name),
            [] => self.stages.contains(&group.stage),
            names => names
                .iter()
                .any(|it| it == group.name || it == group.stage.name()),
        };
        let groups: Vec<&Group> = table.iter().filter(is_chosen).collect();
        if !args.failed {
            pending.extend(
                groups
                    .iter()
                    .map(|group| (group.name.to_owned(), Vec::new())),
            );
        }
        groups
    }

    /// Saves what is pending after each group, so that `--failed` also resumes an interrupted run.
    fn run_groups(
        &self,
        workspace: &Workspace,
        groups: &[&Group],
        args: &Args,
        mut pending: Pending,
        mut save: impl FnMut(&Pending) -> anyhow::Result<()>,
    ) -> anyhow::Result<Report> {
        let mut outcomes = Vec::new();
        let mut failed_stage = None;
        save(&pending)?;
        for together in groups.chunk_by(|group, next| group.shares_run_with(next)) {
            let only = pending::tests_of(&pending, together);
            let run = Run {
                workspace,
                only: &only,
                is_full: self.is_full || args.full,
                no_fetch: args.no_fetch,
                flaky: RefCell::default(),
            };
            let stage = together[0].stage;
            let ended: Vec<Outcome> = if failed_stage.is_some_and(|failed| failed != stage) {
                together
                    .iter()
                    .map(|group| Outcome::new(group.name, Verdict::NotReached))
                    .collect()
            } else {
                run_together(together, &run)
            };
            for outcome in ended {
                if let Verdict::Failed(failures) = &outcome.verdict {
                    pending.insert(outcome.group.to_owned(), failure::tests(failures));
                    failed_stage = Some(stage);
                } else if !self.fails(&outcome.verdict, args) {
                    pending.remove(outcome.group);
                }
                println!("{outcome}");
                outcomes.push(outcome);
            }
            save(&pending)?;
        }
        Ok(Report { outcomes })
    }

    /// Whether a verdict fails the run. A group may be skipped only if nothing was installed for it, and nobody
    /// asked for it by its name, by its stage or with `--failed`.
    fn fails(&self, verdict: &Verdict, args: &Args) -> bool {
        match verdict {
            Verdict::Passed => false,
            Verdict::Skipped(_) => self.installs || args.failed || !args.groups.is_empty(),
            Verdict::Failed(_) | Verdict::NotReached => true,
        }
    }
}

/// Runs those of the groups that lack nothing.
fn run_together(groups: &[&Group], run: &Run<'_>) -> Vec<Outcome> {
    let started = Instant::now();
    let mut outcomes = Vec::new();
    let mut ready = Vec::new();
    println!();
    for group in groups {
        println!("== {}: {}", group.name, group.about);
        let missing = missing_for(group, run.workspace);
        if missing.is_empty() {
            ready.push(*group);
        } else {
            outcomes.push(Outcome::new(group.name, Verdict::Skipped(missing)));
        }
    }
    let ended = groups::run_checks(&ready, run);
    let failures = ended.map_or_else(|error| failure::of(&error), |()| Vec::new());
    let took = started.elapsed();
    outcomes.extend(outcomes_of(&ready, took, &failures, &run.flaky.take()));
    outcomes
}

fn missing_for(group: &Group, workspace: &Workspace) -> Vec<Missing> {
    let missing = group.needs.iter().filter_map(|needed| {
        Some(Missing {
            name: needed.name,
            why: (needed.check)(workspace).err()?,
            install: needed.install,
        })
    });
    missing.collect()
}

/// Gives each group of one run its own failures and flakes.
fn outcomes_of(
    groups: &[&Group],
    took: Duration,
    failures: &[Failure],
    flaky: &[Failure],
) -> Vec<Outcome> {
    // A failure that no group owns must not pass, so all get it.
    let has_no_owner = |failure: &Failure| !groups.iter().any(|group| group.owns(failure));
    let outcome = |group: &&Group| {
        let own = |all: &[Failure]| -> Vec<Failure> {
            all.iter()
                .filter(|it| group.owns(it) || has_no_owner(it))
                .cloned()
                .collect()
        };
        let verdict = match own(failures) {
            none if none.is_empty() => Verdict::Passed,
            failures => Verdict::Failed(failures),
        };
        Outcome {
            took,
            is_shared: groups.len() > 1,
            flaky: own(flaky),
            ..Outcome::new(group.name, verdict)
        }
    };
    groups.iter().map(outcome).collect()
}

fn provide(workspace: &Workspace, groups: &[&Group]) {
    println!("\n== prerequisites: what the groups need is installed");
    // The run goes on: a group that lacks something is skipped, which fails with the reason.
    if let Err(error) = install::prerequisites(workspace, groups) {
        println!("failed to install everything: {error:#}");
    }
}

/// Prints the free disk space: a full disk fails many tests in misleading ways.
fn tell_room(workspace: &Workspace) {
    let mut df = workspace.program("df");
    df.args(["-h", "."]);
    if let Err(error) = workspace::run(df) {
        println!("failed to read the free disk space: {error:#}");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::failure::Failures;
    use crate::groups::Check;
    use crate::prerequisite::{Install, Prerequisite};

    const ABSENT: Prerequisite = Prerequisite {
        name: "strace",
        check: |_| Err("not installed".to_owned()),
        install: Install::Apt(&["strace"]),
    };

    fn group(name: &'static str, stage: Stage, run: fn(&Run<'_>) -> anyhow::Result<()>) -> Group {
        Group {
            name,
            about: "",
            needs: &[],
            stage,
            check: Check::Alone(run),
        }
    }

    fn failing(tests: &[&str]) -> anyhow::Result<()> {
        let failures = tests
            .iter()
            .map(|test| Failure::of_test(test, "Error: too late"));
        Err(Failures(failures.collect()).into())
    }

    /// The lines of the report without times, and what is pending afterwards.
    fn check(suite: &Suite, table: &[Group], failed: Option<Pending>) -> (Vec<String>, Pending) {
        let args = Args {
            failed: failed.is_some(),
            ..Args::default()
        };
        check_with(suite, table, &args, failed.unwrap_or_default())
    }

    fn check_with(
        suite: &Suite,
        table: &[Group],
        args: &Args,
        mut pending: Pending,
    ) -> (Vec<String>, Pending) {
        let mut left = Pending::new();
        let groups = suite.choose(table, args, &mut pending);
        let save = |pending: &Pending| {
            left.clone_from(pending);
            Ok(())
        };
        let report = suite.run_groups(&Workspace::here(), &groups, args, pending, save);
        let text = report.expect("it runs").to_string();
        let lines = text.lines().map(|line| {
            if line.ends_with(" s") {
                line.split_whitespace()
                    .take(2)
                    .collect::<Vec<_>>()
                    .join(" ")
            } else {
                line.to_owned()
            }
        });
        (lines.collect(), left)
    }

    #[test]
    fn a_failed_stage_ends_and_stops_the_run_until_failed_resumes_it() {
        let table = [
            group("fmt", Stage::Lint, |_| Ok(())),
            group("unit", Stage::Ordinary, |run| match run.only {
                [only] if only == "a::b" => Ok(()),
                _ => failing(&["a::b"]),
            }),
            group("ui", Stage::Ordinary, |_| Ok(())),
            group("netns", Stage::System, |_| Ok(())),
            group("deny", Stage::Release, |_| Ok(())),
        ];
        let (lines, pending) = check(&CI, &table, None);
        let expected = [
            "== FAILED unit: a::b",
            "Error: too late",
            "",
            "== summary",
            "passed fmt",
            "failed unit",
            "passed ui",
            "not run netns",
            "2 passed, 1 failed, 0 skipped, 1 not run",
            "FAILED  unit: a::b: Error: too late",
        ];
        assert_eq!(lines, expected);
        let (lines, pending) = check(&CI, &table, Some(pending));
        assert_eq!(lines[1..3], ["passed unit", "passed netns"]);
        assert_eq!((lines.len(), pending.len()), (4, 0));
    }

    #[test]
    fn test_runs_only_ordinary_groups_and_allows_the_skip_that_fails_ci() {
        let table = [
            group("clippy", Stage::Lint, |_| Ok(())),
            Group {
                needs: &[ABSENT],
                ..group("rules", Stage::Ordinary, |_| Ok(()))
            },
            group("netns", Stage::System, |_| Ok(())),
        ];
        let (lines, pending) = check(&TEST, &table, None);
        let expected = [
            "skipped rules             strace (not installed)",
            "do      apt-get install -y --no-install-recommends strace",
            "0 passed, 0 failed, 1 skipped, 0 not run",
        ];
        assert_eq!(lines[1..], expected);
        assert!(pending.is_empty());
        assert!(check(&CI, &table, None).1.contains_key("rules"));
    }

    #[test]
    fn a_skipped_group_fails_if_it_or_its_stage_was_named_and_again_with_failed() {
        let table = [Group {
            needs: &[ABSENT],
            ..group("slow", Stage::System, |_| Ok(()))
        }];
        for name in ["slow", "system"] {
            let args = Args {
                groups: vec![name.to_owned()],
                ..Args::default()
            };
            let (_, pending) = check_with(&TEST, &table, &args, Pending::new());
            assert!(pending.contains_key("slow"), "{name}");
            let (_, pending) = check(&TEST, &table, Some(pending));
            assert!(pending.contains_key("slow"), "{name}, then --failed");
        }
    }

    #[test]
    fn ci_uses_the_full_build_and_test_does_not() {
        let table = [group("unit", Stage::Ordinary, |run| {
            anyhow::ensure!(run.is_full, "plain");
            Ok(())
        })];
        assert!(check(&CI, &table, None).1.is_empty());
        assert!(check(&TEST, &table, None).1.contains_key("unit"));
    }

    #[test]
    fn groups_that_share_a_run_get_their_own_failures() {
        let marked = |name| Group {
            check: Check::Marked(name),
            ..group(name, Stage::System, |_| Ok(()))
        };
        let groups = [&marked("netns"), &marked("lab")];
        let flaky = [Failure::of_test("lan::netns_meet", "")];
        let check = |error: anyhow::Result<()>| -> Vec<(String, usize)> {
            let failures = failure::of(&error.expect_err("it fails"));
            let outcomes = outcomes_of(&groups, Duration::from_secs(9), &failures, &flaky);
            let words = |it: &Outcome| Vec::from_iter(it.to_string().split_whitespace()).join(" ");
            outcomes
                .iter()
                .map(|it| (words(it), it.flaky.len()))
                .collect()
        };
        let expected = |netns: &str| {
            [
                (format!("{netns} netns 9.0 s, side by side"), 1),
                ("failed lab 9.0 s, side by side".to_owned(), 0),
            ]
        };
        assert_eq!(check(failing(&["lab_lan"])), expected("passed"));
        assert_eq!(check(failing(&["unmarked"])), expected("failed"));
        assert_eq!(check(Err(anyhow::anyhow!("no build"))), expected("failed"));
    }

    #[test]
    fn a_test_that_passes_its_one_retry_is_flaky() {
        let table = [group("netns", Stage::System, |run| {
            run.with_retry(|only| match only.len() {
                0 => failing(&["flaky", "broken"]),
                2 => failing(&["broken"]),
                _ => Ok(()),
            })
        })];
        let (lines, pending) = check(&CI, &table, None);
        assert_eq!(lines[..2], ["== FLAKY netns: flaky", "Error: too late"]);
        let last = [
            "FLAKY   netns: flaky: Error: too late",
            "FAILED  netns: broken: Error: too late",
        ];
        assert_eq!(lines[lines.len() - 2..], last);
        assert_eq!(pending["netns"], ["broken"]);
    }
}

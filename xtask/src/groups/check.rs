//! What a group runs, and which groups share a run.

use super::Group;
use crate::failure::Failure;
use crate::runner::{Selection, Tests, has_mark};
use crate::suite::Run;
use crate::{built, coverage, relays};

/// What a group runs.
///
/// Neighbours in the table that are both `Marked`, or both `Counted`, share one run of nextest, so that their tests
/// wait side by side. Compilers and browsers run alone: beside them, tests with real timers miss their deadlines.
#[derive(Clone, Copy)]
pub enum Check {
    /// A function, whose error is a failure.
    Alone(fn(&Run<'_>) -> anyhow::Result<()>),
    /// The ignored Rust tests that have this mark.
    Marked(&'static str),
    /// The same, and they count for coverage.
    Counted(&'static str),
}

impl Group {
    /// Whether this group and the next one run together.
    pub fn shares_run_with(&self, next: &Group) -> bool {
        matches!(
            (self.check, next.check),
            (Check::Marked(_), Check::Marked(_)) | (Check::Counted(_), Check::Counted(_))
        )
    }

    /// Whether a failure of a shared run is this group's. A failed build is that of all.
    pub fn owns(&self, failure: &Failure) -> bool {
        match (self.mark(), &failure.test) {
            (Some(mark), Some(test)) => has_mark(test, mark),
            _ => true,
        }
    }

    pub(super) fn mark(&self) -> Option<&'static str> {
        match self.check {
            Check::Alone(_) => None,
            Check::Marked(mark) | Check::Counted(mark) => Some(mark),
        }
    }
}

/// Runs one group, or several that share a run.
///
/// # Errors
///
/// When a check fails.
pub fn run_checks(groups: &[&Group], run: &Run<'_>) -> anyhow::Result<()> {
    let marks: Vec<&str> = groups.iter().filter_map(|group| group.mark()).collect();
    match groups.first().map(|group| group.check) {
        None => Ok(()),
        Some(Check::Alone(check)) => check(run),
        Some(Check::Marked(_)) => system_tests(run, &marks, "all()"),
        Some(Check::Counted(_)) => coverage::test_counted(run, &marks),
    }
}

/// Runs the tests with these marks that the filterset `within` matches, and those that fail once more.
pub(super) fn system_tests(run: &Run<'_>, marks: &[&str], within: &str) -> anyhow::Result<()> {
    run.with_retry(|only| {
        let tests = Tests {
            within,
            ..Tests::new(Selection::Marked(marks), only)
        };
        tests.run(run.workspace, |verb| {
            let mut command = built::cargo(run.workspace, verb);
            relays::name_python(run.workspace, &mut command);
            command
        })
    })
}

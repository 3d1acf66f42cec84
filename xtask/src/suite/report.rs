//! The end of a run: what became of each group, and which test failed and why.

use std::fmt;
use std::time::Duration;

use crate::failure::Failure;
use crate::prerequisite::Install;

/// How many failures of a group are shown with their output.
const DETAILED_MAX: usize = 5;

/// How many failures of a group the last lines name.
const NAMED_MAX: usize = 20;

/// What became of one group.
#[derive(Debug)]
pub(super) enum Verdict {
    Passed,
    Failed(Vec<Failure>),
    Skipped(Vec<Missing>),
    /// An earlier stage failed.
    NotReached,
}

/// A prerequisite that is not there.
#[derive(Debug)]
pub(super) struct Missing {
    pub name: &'static str,
    pub why: String,
    pub install: Install,
}

pub(super) struct Outcome {
    pub group: &'static str,
    pub took: Duration,
    /// Whether other groups ran in the same time.
    pub is_shared: bool,
    pub verdict: Verdict,
    /// The first failures of tests that passed their retry.
    pub flaky: Vec<Failure>,
}

impl Outcome {
    pub fn new(group: &'static str, verdict: Verdict) -> Self {
        Self {
            group,
            took: Duration::ZERO,
            is_shared: false,
            verdict,
            flaky: Vec::new(),
        }
    }

    fn failures(&self) -> &[Failure] {
        match &self.verdict {
            Verdict::Failed(failures) => failures,
            _ => &[],
        }
    }
}

impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let group = self.group;
        let took = self.took.as_secs_f64();
        let shared = if self.is_shared { ", side by side" } else { "" };
        match &self.verdict {
            Verdict::Passed => write!(f, "passed  {group:<18}{took:>7.1} s{shared}"),
            Verdict::Failed(_) => write!(f, "failed  {group:<18}{took:>7.1} s{shared}"),
            Verdict::NotReached => write!(f, "not run {group}"),
            Verdict::Skipped(missing) => {
                let reasons = missing.iter().map(|it| format!("{} ({})", it.name, it.why));
                let reasons: Vec<String> = reasons.collect();
                write!(f, "skipped {group:<18}{}", reasons.join(", "))
            }
        }
    }
}

pub(super) struct Report {
    pub outcomes: Vec<Outcome>,
}

impl Report {
    fn count(&self, which: fn(&Verdict) -> bool) -> usize {
        self.outcomes.iter().filter(|it| which(&it.verdict)).count()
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
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let flaky = self
            .outcomes
            .iter()
            .map(|it| ("FLAKY", it.group, &it.flaky[..]));
        let failed = self
            .outcomes
            .iter()
            .map(|it| ("FAILED", it.group, it.failures()));
        let findings: Vec<_> = flaky.chain(failed).collect();
        for (word, group, failures) in &findings {
            for Failure { test, why } in failures.iter().take(DETAILED_MAX) {
                let test = test
                    .as_ref()
                    .map(|test| format!(": {test}"))
                    .unwrap_or_default();
                writeln!(f, "== {word} {group}{test}\n{}\n", why.join("\n"))?;
            }
        }
        writeln!(f, "== summary")?;
        for outcome in &self.outcomes {
            writeln!(f, "{outcome}")?;
        }
        for remedy in self.remedies() {
            writeln!(f, "do      {remedy}")?;
        }
        write!(
            f,
            "{} passed, {} failed, {} skipped, {} not run",
            self.count(|verdict| matches!(verdict, Verdict::Passed)),
            self.count(|verdict| matches!(verdict, Verdict::Failed(_))),
            self.count(|verdict| matches!(verdict, Verdict::Skipped(_))),
            self.count(|verdict| matches!(verdict, Verdict::NotReached)),
        )?;
        for (word, group, failures) in &findings {
            for failure in failures.iter().take(NAMED_MAX) {
                write!(f, "\n{word:<8}{group}: {}", failure.headline())?;
            }
            if failures.len() > NAMED_MAX {
                write!(f, "\n{word:<8}{group}: {} more", failures.len() - NAMED_MAX)?;
            }
        }
        Ok(())
    }
}

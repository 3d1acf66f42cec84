//! Runs Rust tests with nextest, or with `cargo test` where nextest is not installed.

use std::path::PathBuf;
use std::process::Command;

use anyhow::{Context as _, ensure};
use xmltree::Element;

use crate::failure::{Failure, Failures};
use crate::prerequisite::NEXTEST;
use crate::workspace::{self, Workspace};

/// The factor by which a slow machine stretches the deadlines of tests.
const TIME_SCALE: &str = "KUKURI_TEST_TIME_SCALE";

/// Where nextest writes its report, as `.config/nextest.toml` says.
const REPORT: &str = "target/nextest/default/junit.xml";

/// Which tests run.
#[derive(Debug, Clone, Copy)]
pub enum Selection<'a> {
    /// All that are not ignored.
    Ordinary,
    /// Those whose name contains this.
    Containing(&'a str),
    /// Ignored ones that have one of these marks (see [`has_mark`]).
    Marked(&'a [&'a str]),
}

/// Whether the name of a test, or that of a module around it, begins with the mark and `_`.
pub fn has_mark(test: &str, mark: &str) -> bool {
    let mut rests = test.split("::").filter_map(|name| name.strip_prefix(mark));
    rests.any(|rest| rest.starts_with('_'))
}

/// One run of tests.
#[derive(Debug)]
pub struct Tests<'a> {
    /// Which tests run.
    pub selection: Selection<'a>,
    /// A filterset of nextest that narrows the selection. `cargo test` runs the whole selection.
    pub within: &'a str,
    /// If not empty, only the tests with these names run.
    pub only: &'a [String],
    /// How many times as long as usual a test may take before nextest ends it.
    pub patience: f64,
}

impl<'a> Tests<'a> {
    /// The selection, or only the named tests of it.
    pub fn new(selection: Selection<'a>, only: &'a [String]) -> Self {
        Self {
            selection,
            within: "all()",
            only,
            patience: 1.0,
        }
    }

    /// Runs them. `cargo` makes the command for a subcommand, with its packages and environment.
    ///
    /// # Errors
    ///
    /// When the build or a test fails, or no test is selected: a mistyped name must not pass.
    pub fn run(
        &self,
        workspace: &Workspace,
        cargo: impl Fn(&[&str]) -> Command,
    ) -> anyhow::Result<()> {
        if (NEXTEST.check)(workspace).is_ok() {
            return self.with_nextest(workspace, cargo(&["nextest", "run"]));
        }
        println!(
            "runner: cargo test ({} for the faster one)",
            NEXTEST.install.remedy()
        );
        let mut command = cargo(&["test", "--tests", "--no-fail-fast"]);
        command.arg("--").args(self.harness_args());
        let lines = workspace::run_and_read(command)?;
        let has_passed = |line: &String| {
            line.starts_with("test result: ok.") && !line.starts_with("test result: ok. 0 passed")
        };
        ensure!(lines.iter().any(has_passed), "no test matches");
        Ok(())
    }

    fn with_nextest(&self, workspace: &Workspace, mut command: Command) -> anyhow::Result<()> {
        let report = workspace.root().join(REPORT);
        if report.exists() {
            std::fs::remove_file(&report).context("failed to remove nextest's last report")?;
        }
        let factor = self.patience * time_scale();
        if factor > 1.0 {
            command
                .arg("--config-file")
                .arg(patient_config(workspace, factor)?);
        }
        command.args(["--no-tests=fail", "-E", &self.filterset()]);
        if matches!(self.selection, Selection::Marked(_)) {
            command.arg("--run-ignored=only");
        }
        let ended = workspace::run(command);
        // Without a readable report, as after a failed build, the output says why.
        let cases = cases_in(&std::fs::read_to_string(&report).unwrap_or_default());
        cases.iter().for_each(|case| workspace.timings.record(case));
        ended.map_err(|error| match failures_in(&cases) {
            found if found.is_empty() => error,
            found => Failures(found).into(),
        })?;
        self.require_each_mark(&cases)
    }

    /// Nextest only fails if the whole run has no test.
    fn require_each_mark(&self, cases: &[Element]) -> anyhow::Result<()> {
        let (Selection::Marked(marks), []) = (self.selection, self.only) else {
            return Ok(());
        };
        for mark in marks {
            let mut names = cases.iter().filter_map(|case| case.attributes.get("name"));
            ensure!(
                names.any(|name| has_mark(name, mark)),
                "no test begins with {mark}_"
            );
        }
        Ok(())
    }

    fn filterset(&self) -> String {
        let mut parts = vec![format!("({})", self.within)];
        match self.selection {
            Selection::Ordinary => {}
            Selection::Containing(part) => {
                let part = part
                    .replace('\\', r"\\")
                    .replace(')', r"\)")
                    .replace(',', r"\,");
                parts.push(format!("test(~{part})"));
            }
            Selection::Marked(marks) => parts.push(format!("test(/(^|::)({})_/)", marks.join("|"))),
        }
        if !self.only.is_empty() {
            let names: Vec<String> = self
                .only
                .iter()
                .map(|name| format!("test(={name})"))
                .collect();
            parts.push(format!("({})", names.join(" | ")));
        }
        parts.join(" & ")
    }

    fn harness_args(&self) -> Vec<String> {
        let mut args = match self.selection {
            _ if !self.only.is_empty() => [self.only, &["--exact".to_owned()]].concat(),
            Selection::Ordinary => Vec::new(),
            Selection::Containing(part) => vec![part.to_owned()],
            Selection::Marked(marks) => marks.iter().map(|mark| format!("{mark}_")).collect(),
        };
        if matches!(self.selection, Selection::Marked(_)) {
            args.extend(["--ignored", "--test-threads=1"].map(str::to_owned));
        }
        args
    }
}

/// The value of `KUKURI_TEST_TIME_SCALE`; 1 unless it is a larger number.
pub fn time_scale() -> f64 {
    let set = std::env::var(TIME_SCALE).unwrap_or_default();
    let scale = set.trim().parse().unwrap_or(1.0_f64);
    if scale.is_finite() {
        scale.max(1.0)
    } else {
        1.0
    }
}

/// Writes a copy of nextest's configuration with longer timeouts. Nextest cannot scale them itself.
fn patient_config(workspace: &Workspace, factor: f64) -> anyhow::Result<PathBuf> {
    let config = std::fs::read_to_string(workspace.root().join(".config/nextest.toml"))
        .context("failed to read nextest's configuration")?;
    let copy = workspace.target().join("nextest-scaled.toml");
    std::fs::write(&copy, stretched(&config, factor)?)
        .with_context(|| format!("failed to write {}", copy.display()))?;
    Ok(copy)
}

fn stretched(config: &str, factor: f64) -> anyhow::Result<String> {
    const KEY: &str = "terminate-after = ";
    let mut parts = config.split(KEY);
    let mut result = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (periods, rest) = part.split_once(' ').context("a timeout has no end")?;
        let periods = (periods.parse::<f64>()? * factor).ceil();
        result.push_str(&format!("{KEY}{periods} {rest}"));
    }
    Ok(result)
}

/// The tests in a JUnit report.
fn cases_in(xml: &str) -> Vec<Element> {
    fn children(element: &Element) -> impl Iterator<Item = &Element> {
        element.children.iter().filter_map(|node| node.as_element())
    }
    match Element::parse(xml.as_bytes()) {
        Ok(report) => children(&report).flat_map(children).cloned().collect(),
        Err(_) => Vec::new(),
    }
}

fn failures_in(cases: &[Element]) -> Vec<Failure> {
    let failure = |case: &Element| {
        let verdict = case.get_child("failure").or(case.get_child("error"))?;
        let text = |name: &str| Some(case.get_child(name)?.get_text()?.into_owned());
        let mut output: Vec<String> = ["system-out", "system-err"]
            .into_iter()
            .filter_map(text)
            .collect();
        // For a test that hung or crashed, this is all that is known.
        output.extend(verdict.attributes.get("type").cloned());
        Some(Failure::of_test(
            case.attributes.get("name")?,
            &output.join("\n"),
        ))
    };
    cases.iter().filter_map(failure).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_repeated_test_stays_in_its_selection() {
        let only = ["a::netns_b".to_owned(), "netns_c".to_owned()];
        let tests = Tests::new(Selection::Marked(&["netns", "lab"]), &only);
        assert_eq!(
            tests.filterset(),
            "(all()) & test(/(^|::)(netns|lab)_/) & (test(=a::netns_b) | test(=netns_c))"
        );
        assert_eq!(
            tests.harness_args(),
            [
                "a::netns_b",
                "netns_c",
                "--exact",
                "--ignored",
                "--test-threads=1"
            ]
        );
    }

    #[test]
    fn a_mark_without_a_test_fails_the_run() {
        let cases = cases_in(
            r#"<testsuites><testsuite><testcase name="lan::netns_meet"/>
            <testcase name="labels::a_lab_is_no_mark"/></testsuite></testsuites>"#,
        );
        let check = |marks| Tests::new(Selection::Marked(marks), &[]).require_each_mark(&cases);
        assert!(check(&["netns"]).is_ok());
        let error = check(&["netns", "lab"]).expect_err("the lab has none");
        assert_eq!(error.to_string(), "no test begins with lab_");
    }

    #[test]
    fn every_timeout_of_nextest_is_stretched() {
        let config = include_str!("../../.config/nextest.toml");
        let longer = stretched(config, 2.5).expect("each has a number");
        assert!(config.contains("terminate-after = 10 }"));
        assert!(longer.contains("terminate-after = 25 }"));
        assert!(!longer.contains("terminate-after = 10 }"));
    }

    #[test]
    fn the_report_names_the_failed_test_and_its_panic() {
        let xml = r#"<testsuites><testsuite name="cli"><testcase name="good"/>
            <testcase name="files::bad"><failure type="test failure"/>
            <system-out>running 1 test</system-out>
            <system-err>thread panicked at a.rs:1:1:
1 &lt; 2</system-err></testcase></testsuite></testsuites>"#;
        let found: Vec<String> = failures_in(&cases_in(xml))
            .iter()
            .map(Failure::headline)
            .collect();
        assert_eq!(found, ["files::bad: thread panicked at a.rs:1:1: 1 < 2"]);
    }
}

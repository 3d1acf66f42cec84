//! What failed and why, taken from the output of cargo, test runners and the lab.

use std::fmt;

use crate::transcript::Unsuccessful;

/// How many lines of one failure the summary repeats.
const LINES_MAX: usize = 30;

/// One failed test, or a failure that belongs to no test.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Failure {
    /// The name by which the runner can repeat the test.
    pub test: Option<String>,
    /// The lines that say why, the most telling first.
    pub why: Vec<String>,
}

/// The error of a run whose failures are known one by one.
#[derive(Debug)]
pub struct Failures(pub Vec<Failure>);

impl fmt::Display for Failures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines: Vec<String> = self.0.iter().map(Failure::headline).collect();
        f.write_str(&lines.join("\n"))
    }
}

impl std::error::Error for Failures {}

impl Failure {
    /// A failed test. Keeps its output from the first panic or error on, or else the end.
    pub fn of_test(name: &str, output: &str) -> Self {
        let lines = output.lines().filter(|line| !line.trim().is_empty());
        let lines: Vec<&str> = lines.collect();
        let is_reason = |line: &&str| {
            line.contains(" panicked at ")
                || line.starts_with("Error: ")
                || line.starts_with("FAILED  ")
        };
        let start = lines.iter().position(is_reason);
        let start = start.unwrap_or(lines.len().saturating_sub(LINES_MAX));
        let why = lines[start..].iter().take(LINES_MAX);
        Self {
            test: Some(name.to_owned()),
            why: why.map(ToString::to_string).collect(),
        }
    }

    /// The test and the start of the reason, in one line.
    pub fn headline(&self) -> String {
        let name = self.test.iter().map(|test| format!("{test}:"));
        let why = self.why.iter().take(2).map(|line| line.trim().to_owned());
        let line = name.chain(why).collect::<Vec<_>>().join(" ");
        line.chars().take(400).collect()
    }
}

/// The failures behind an error; at least one.
pub fn of(error: &anyhow::Error) -> Vec<Failure> {
    let found = match (error.downcast_ref(), error.downcast_ref::<Unsuccessful>()) {
        (Some(Failures(known)), _) => known.clone(),
        (None, Some(program)) => in_output(program.lines()),
        (None, None) => Vec::new(),
    };
    if !found.is_empty() {
        return found;
    }
    let message = format!("{error:#}");
    let mut why: Vec<String> = message.lines().map(str::to_owned).collect();
    if let Some(program) = error.downcast_ref::<Unsuccessful>() {
        let lines = program.lines().iter().filter(|line| !line.is_empty());
        let lines: Vec<&String> = lines.collect();
        let end = &lines[lines.len().saturating_sub(LINES_MAX)..];
        why.extend(end.iter().map(ToString::to_string));
    }
    vec![Failure { test: None, why }]
}

/// The tests to repeat. Empty if a failure belongs to no test: then everything must run again.
pub fn tests(failures: &[Failure]) -> Vec<String> {
    let names = failures.iter().map(|failure| failure.test.clone());
    names.collect::<Option<_>>().unwrap_or_default()
}

fn in_output(lines: &[String]) -> Vec<Failure> {
    let readers = [of_cargo_test, of_lab, of_front_end, of_compiler];
    let mut found = readers.iter().map(|read| read(lines));
    found.find(|found| !found.is_empty()).unwrap_or_default()
}

/// The runs of lines from one that `starts` a block to one that `ends` it or starts the next.
fn blocks(lines: &[String], starts: fn(&str) -> bool, ends: fn(&str) -> bool) -> Vec<&[String]> {
    let block = |start: usize| {
        let rest = lines[start + 1..].iter();
        let length = rest.take_while(|line| !starts(line) && !ends(line)).count();
        &lines[start..=start + length]
    };
    let indices = (0..lines.len()).filter(|index| starts(&lines[*index]));
    indices.map(block).collect()
}

fn without_test(block: &[String]) -> Failure {
    let lines = block.iter().filter(|line| !line.trim().is_empty());
    Failure {
        test: None,
        why: lines.take(LINES_MAX).cloned().collect(),
    }
}

fn of_cargo_test(lines: &[String]) -> Vec<Failure> {
    let starts = |line: &str| line.starts_with("---- ") && line.ends_with(" stdout ----");
    let failure = |block: &[String]| {
        let name = block[0].trim_start_matches("---- ");
        let name = name.trim_end_matches(" stdout ----");
        Failure::of_test(name, &block[1..].join("\n"))
    };
    let found = blocks(lines, starts, |line| line == "failures:");
    let mut found: Vec<Failure> = found.into_iter().map(failure).collect();
    // A test program that crashed names no test, and its other tests did not run.
    let crashed = |line: &str| line.contains("process didn't exit successfully");
    if !found.is_empty() {
        found.extend(
            blocks(lines, crashed, |_| true)
                .into_iter()
                .map(without_test),
        );
    }
    found
}

/// The lab prints a heading, the figures and a verdict for each scenario.
fn of_lab(lines: &[String]) -> Vec<Failure> {
    let failure = |block: &[String]| {
        let verdict = block.iter().position(|line| line.starts_with("FAILED  "))?;
        let lines = std::iter::once(&block[verdict]).chain(&block[1..verdict]);
        Some(Failure {
            test: Some(block[verdict].split_whitespace().nth(1)?.to_owned()),
            why: lines.take(LINES_MAX).cloned().collect(),
        })
    };
    let scenarios = blocks(lines, |line| line.starts_with("== "), |_| false);
    scenarios.into_iter().filter_map(failure).collect()
}

/// Vitest and Playwright.
pub(crate) fn of_front_end(lines: &[String]) -> Vec<Failure> {
    let starts = |line: &str| {
        let numbered = line.trim_start().split_once(") [");
        line.starts_with(" FAIL ") || numbered.is_some_and(|(n, _)| n.parse::<u32>().is_ok())
    };
    let found = blocks(lines, starts, |line| line.starts_with('⎯'));
    found.into_iter().map(without_test).collect()
}

/// Rustc, clippy, rustdoc, cargo-deny and rustfmt.
fn of_compiler(lines: &[String]) -> Vec<Failure> {
    let starts = |line: &str| {
        let is_error = line.starts_with("error:") || line.starts_with("error[");
        let is_sum = line.starts_with("error: could not ");
        (is_error && !is_sum) || line.starts_with("Diff in ")
    };
    let found = blocks(lines, starts, str::is_empty);
    // A lone line such as "error: test failed" says less than the end of the output.
    let detailed = found.into_iter().filter(|block| block.len() > 1);
    detailed.map(without_test).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(output: &str) -> Vec<Failure> {
        in_output(&output.lines().map(str::to_owned).collect::<Vec<_>>())
    }

    fn headlines(output: &str) -> Vec<String> {
        read(output).iter().map(Failure::headline).collect()
    }

    const CARGO_TEST: &str = "failures:\n\n---- sums::two stdout ----\nnoise\n\n\
        thread 'sums::two' panicked at a.rs:3:5:\n1 is not 2\n\nfailures:\n    sums::two\n";

    #[test]
    fn cargo_test_names_the_test_and_its_panic() {
        let expected = "sums::two: thread 'sums::two' panicked at a.rs:3:5: 1 is not 2";
        assert_eq!(headlines(CARGO_TEST), [expected]);
        assert_eq!(tests(&read(CARGO_TEST)), ["sums::two"]);
    }

    #[test]
    fn after_a_crash_everything_is_repeated() {
        let crash = "  process didn't exit successfully: `cli` (signal: 6, SIGABRT)";
        let found = read(&format!("{CARGO_TEST}{crash}"));
        assert_eq!((found.len(), tests(&found).len()), (2, 0));
    }

    #[test]
    fn clippy_names_the_lint_and_its_place() {
        let output = "    Checking a\nerror: used `unwrap()`\n --> a.rs:1:1\n  |\n\n\
            error: could not compile `a`\nwarning: build failed";
        assert_eq!(headlines(output), ["error: used `unwrap()` --> a.rs:1:1"]);
    }

    #[test]
    fn vitest_and_playwright_name_the_test() {
        let vitest =
            "⎯⎯ Failed Tests 1 ⎯⎯\n\n FAIL  a.test.ts > adds\nAssertionError: no\n⎯⎯[1/1]⎯";
        assert_eq!(
            headlines(vitest),
            ["FAIL  a.test.ts > adds AssertionError: no"]
        );
        let playwright = "  1) [pictures] › feed\n\n    Error: 90 pixels differ";
        assert_eq!(
            headlines(playwright),
            ["1) [pictures] › feed Error: 90 pixels differ"]
        );
    }

    #[test]
    fn the_lab_names_the_scenario() {
        let output = "== lan: three\nmet\npassed  lan in 1 s\n\n== loss: lossy\nmissed 9 s\n\
            FAILED  loss in 9 s\n\n1 passed, 1 failed: loss";
        assert_eq!(headlines(output), ["loss: FAILED  loss in 9 s missed 9 s"]);
    }
}

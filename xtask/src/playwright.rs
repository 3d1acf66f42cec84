//! Runs a script of Playwright, which repeats each failed test once.

use std::process::Command;

use crate::failure::{self, Failure, Failures};
use crate::suite::Run;
use crate::transcript::Unsuccessful;
use crate::workspace;

/// Runs `npm run SCRIPT`. A test that passes at its retry is reported as flaky.
///
/// # Errors
///
/// When a test fails twice, or Playwright cannot run.
pub fn test(run: &Run<'_>, mut npm: Command) -> anyhow::Result<()> {
    npm.args(["--", "--retries=1"]);
    let ended = workspace::run_and_read(npm);
    let lines = match &ended {
        Ok(lines) => &lines[..],
        Err(error) => error.downcast_ref().map_or(&[][..], Unsuccessful::lines),
    };
    let (flaky, failed) = flaky_and_failed(lines);
    run.report_flaky(flaky);
    match ended {
        Err(_) if !failed.is_empty() => Err(Failures(failed).into()),
        ended => ended.map(drop),
    }
}

/// Playwright describes both kinds alike. Its last lines list the titles of the flaky ones.
fn flaky_and_failed(lines: &[String]) -> (Vec<Failure>, Vec<Failure>) {
    let list = lines.iter().skip_while(|line| !line.ends_with(" flaky"));
    let titles: Vec<&str> = list
        .skip(1)
        .map(|line| line.trim_matches([' ', '─']))
        .take_while(|title| title.starts_with('['))
        .collect();
    let is_flaky = |failure: &Failure| titles.iter().any(|title| failure.why[0].contains(title));
    failure::of_front_end(lines).into_iter().partition(is_flaky)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flaky_test_is_told_from_a_failed_one() {
        let output = "
  1) [web] › a.spec.ts:3:1 › sends ───────

    Error: never

  2) [web] › a.spec.ts:9:1 › reads ───────

    Error: once

  1 failed
    [web] › a.spec.ts:3:1 › sends ────────
  1 flaky
    [web] › a.spec.ts:9:1 › reads ────────
  50 passed (5.0m)";
        let lines: Vec<String> = output.lines().map(str::to_owned).collect();
        let (flaky, failed) = flaky_and_failed(&lines);
        let reasons = |found: &[Failure]| -> Vec<String> {
            found.iter().map(|it| it.why[1].trim().to_owned()).collect()
        };
        assert_eq!(reasons(&flaky), ["Error: once"]);
        assert_eq!(reasons(&failed), ["Error: never"]);
    }
}

//! Thins out the lines that only report progress, so that failures and summaries stand out.

use std::time::{Duration, Instant};

/// The least time between two printed lines of progress.
const INTERVAL: Duration = Duration::from_secs(20);

/// How cargo, nextest, Vitest and Playwright begin such lines.
const STARTS: &[&str] = &[
    "Downloading ",
    "Downloaded ",
    "Compiling ",
    "Checking ",
    "Executable ",
    "Running ",
    "Doc-tests ",
    "running ",
    "test result: ok.",
    "all doctests ran in ",
    "PASS [",
    "✓ ",
];

/// Decides which lines of one program are printed.
#[derive(Debug, Default)]
pub struct Progress {
    printed_at: Option<Instant>,
    is_after_progress: bool,
}

impl Progress {
    /// Whether to print a line that arrives now. Blank lines between those of progress are left out.
    pub fn should_print(&mut self, line: &str, now: Instant) -> bool {
        let line = line.trim();
        if line.is_empty() {
            return !self.is_after_progress;
        }
        self.is_after_progress = is_progress(line);
        if !self.is_after_progress {
            return true;
        }
        let is_due = self.printed_at.is_none_or(|at| now >= at + INTERVAL);
        if is_due {
            self.printed_at = Some(now);
        }
        is_due
    }
}

fn is_progress(line: &str) -> bool {
    let verdict = line
        .strip_prefix("test ")
        .and_then(|test| test.split_once(" ... "));
    match verdict {
        Some((_, verdict)) => verdict == "ok" || verdict.starts_with("ignored"),
        None => STARTS.iter().any(|start| line.starts_with(start)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_is_printed_now_and_then_and_all_else_at_once() {
        let start = Instant::now();
        let mut progress = Progress::default();
        for (second, line, is_printed) in [
            (0, "   Compiling iroh v1.4.1", true),
            (1, "   Compiling kukuri-cli v0.3.0", false),
            (2, "", false),
            (3, "warning: unused import", true),
            (3, "", true),
            (4, "test a::b ... ok", false),
            (5, "test a::slow_c ... ignored, needs root", false),
            (6, "test a::d ... FAILED", true),
            (7, "test result: FAILED. 1 passed; 1 failed", true),
            (19, "        PASS [   0.1s] (1/3) cli a::b", false),
            (20, "        PASS [   0.1s] (2/3) cli a::c", true),
            (21, "        FAIL [   0.1s] (3/3) cli a::d", true),
            (22, " ✓ src/a.test.ts (2 tests)", false),
            (23, "     Summary [   9.0s] 3 tests run", true),
        ] {
            let now = start + Duration::from_secs(second);
            assert_eq!(progress.should_print(line, now), is_printed, "{line}");
        }
    }
}

//! How long the Rust tests of a run took, from nextest's reports.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Mutex, MutexGuard, PoisonError};

use xmltree::Element;

/// How many tests are shown.
const SLOWEST_MAX: usize = 10;

/// The seconds of each test, by its program and name. A test that ran twice counts with its longer time.
///
/// Displays the slowest tests, or nothing if nextest has run none.
#[derive(Debug, Default)]
pub struct Timings(Mutex<BTreeMap<String, f64>>);

impl Timings {
    /// Adds a `testcase` of a JUnit report.
    pub fn record(&self, case: &Element) {
        let attribute = |name: &str| case.attributes.get(name).map_or("", String::as_str);
        let Ok(seconds) = attribute("time").parse::<f64>() else {
            return;
        };
        let test = format!("{} {}", attribute("classname"), attribute("name"));
        let mut tests = self.tests();
        let longest = tests.entry(test).or_default();
        *longest = longest.max(seconds);
    }

    fn tests(&self) -> MutexGuard<'_, BTreeMap<String, f64>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl fmt::Display for Timings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tests = self.tests();
        if tests.is_empty() {
            return Ok(());
        }
        let mut slowest: Vec<_> = tests.iter().collect();
        slowest.sort_by(|a, b| b.1.total_cmp(a.1));
        writeln!(f, "\n== slowest tests")?;
        for (test, seconds) in slowest.iter().take(SLOWEST_MAX) {
            writeln!(f, "{seconds:>7.1} s  {test}")?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_ten_slowest_are_shown_once_each_and_the_slowest_first() {
        let timings = Timings::default();
        assert_eq!(timings.to_string(), "");
        let runs = (1..=12).map(|number| (number, f64::from(number)));
        for (number, seconds) in runs.chain([(12, 0.5), (4, 100.26)]) {
            let xml = format!(r#"<testcase classname="cli" name="t{number}" time="{seconds}"/>"#);
            timings.record(&Element::parse(xml.as_bytes()).expect("XML"));
        }
        let text = timings.to_string();
        let lines: Vec<&str> = text.trim_start().lines().collect();
        let first = [
            "== slowest tests",
            "  100.3 s  cli t4",
            "   12.0 s  cli t12",
        ];
        assert_eq!(lines[..3], first);
        assert_eq!(lines[10..], ["    3.0 s  cli t3"]);
    }
}

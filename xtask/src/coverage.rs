//! `cargo xtask coverage`: line coverage per crate, as rustc's own instrumentation counts it.
//!
//! `wrapper` instruments the measured crates, and no others. The ordinary tests count.
//! Of those that need root, only the tests of the local network count, where they can run.
//! Test code is not counted, nor are blank lines and comments.
//! Generic and async code has no counters where another crate compiles it, so the figures are a lower bound.

mod lines;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::Context as _;
use llvm_profparser::{CoverageMapping, CoverageReport, merge_profiles};

use crate::built;
use crate::groups;
use crate::workspace::Workspace;

/// The share of lines that R17 of the design asks for.
pub const REQUIRED_PERCENT: f64 = 80.0;

/// The crates that the figure of the design is about, and where their source lies.
const MEASURED: &[(&str, &str)] = &[
    ("kukuri-domain", "crates/domain/src"),
    ("kukuri-application", "crates/application/src"),
    ("kukuri-infra-iroh", "crates/infra-iroh/src"),
    ("kukuri-infra-db", "crates/infra-db/src"),
    ("kukuri-infra-keyring", "crates/infra-keyring/src"),
];

/// Whether this package is compiled with counters.
pub fn measures(package: &str) -> bool {
    MEASURED.iter().any(|(measured, _)| *measured == package)
}

/// Lines of one crate.
#[derive(Debug, Default, Clone, Copy, PartialEq, Eq)]
struct Lines {
    covered: u64,
    coverable: u64,
}

impl Lines {
    /// Every measured crate has code: no line at all means that the report missed the crate.
    fn percent(self) -> f64 {
        if self.coverable == 0 {
            return 0.0;
        }
        self.covered as f64 * 100.0 / self.coverable as f64
    }
}

/// Measures and prints; false if a crate is below `min` percent.
///
/// # Errors
///
/// When a test fails, or its counters cannot be read.
pub fn run(workspace: &Workspace, min: Option<f64>) -> anyhow::Result<bool> {
    let report = measure(workspace)?;
    let mut good = true;
    for (package, lines) in per_crate(&report, workspace.root())? {
        let enough = min.is_none_or(|min| lines.percent() >= min);
        good &= enough;
        let mark = if enough { "ok" } else { "fails" };
        let Lines { covered, coverable } = lines;
        println!(
            "{mark:<7}{package:<22}{:>6.1} %  {covered}/{coverable} lines",
            lines.percent()
        );
    }
    Ok(good)
}

/// Runs the ordinary tests, and adds up what each of their processes counted.
fn measure(workspace: &Workspace) -> anyhow::Result<CoverageReport> {
    let raw = workspace.target().join("coverage");
    if raw.exists() {
        std::fs::remove_dir_all(&raw)
            .with_context(|| format!("failed to empty {}", raw.display()))?;
    }
    let objects = build(workspace)?;
    // Four files for each program, shared under a lock by its processes.
    let counted = [(built::COUNTERS, raw.join("%4m.profraw").into())];
    groups::ordinary_tests(workspace, &counted)?;
    groups::tests_of_the_local_network(workspace, &counted)?;

    let mut profiles = Vec::new();
    for entry in std::fs::read_dir(&raw).context("the tests left no counters")? {
        let entry = entry?;
        // A process that was killed while it wrote leaves an empty file.
        if entry.metadata()?.len() > 0 {
            profiles.push(entry.path());
        }
    }
    let profile = merge_profiles(&profiles).context("failed to read the counters")?;
    let mapping = CoverageMapping::new(&objects, &profile, true)?;
    let ours = workspace.root().join("crates");
    mapping.generate_subreport(|paths| paths.iter().any(|path| path.starts_with(&ours)))
}

/// Builds the tests; the paths of all executables whose code is measured.
fn build(workspace: &Workspace) -> anyhow::Result<Vec<PathBuf>> {
    let mut built = built::executables(workspace)?;
    // The counters of every process are matched by the name of the function. The tests of the measured
    // crates and the program `kukuri` hold all those functions.
    built.retain(|it| {
        let is_of = |(package, _): &(&str, &str)| it.package.contains(&format!("#{package}@"));
        MEASURED.iter().any(is_of) || (it.is_program && it.name == "kukuri")
    });
    let paths: BTreeSet<PathBuf> = built.into_iter().map(|it| it.path).collect();
    Ok(paths.into_iter().collect())
}

/// Adds up the report's files by the crate that they belong to.
fn per_crate(
    report: &CoverageReport,
    root: &Path,
) -> anyhow::Result<BTreeMap<&'static str, Lines>> {
    let mut sums: BTreeMap<_, _> = MEASURED
        .iter()
        .map(|(package, _)| (*package, Lines::default()))
        .collect();
    for (path, result) in &report.files {
        let owner = MEASURED
            .iter()
            .find(|(_, source)| path.starts_with(root.join(source)));
        let Some((package, source)) = owner else {
            continue;
        };
        if lines::is_test_code(path.strip_prefix(root.join(source))?) {
            continue;
        }
        let text = std::fs::read_to_string(path)
            .with_context(|| format!("failed to read {}", path.display()))?;
        let sum = sums.entry(*package).or_default();
        for is_covered in lines::covered(&text, &result.hits).values() {
            sum.coverable += 1;
            sum.covered += u64::from(*is_covered);
        }
    }
    Ok(sums)
}

#[cfg(test)]
mod tests {
    use std::process::Command;

    use super::*;
    use crate::workspace;

    #[test]
    fn the_measured_folders_exist() {
        let workspace = Workspace::here();
        for (package, source) in MEASURED {
            assert!(
                workspace.root().join(source).is_dir(),
                "{package} is not in {source}"
            );
        }
    }

    #[test]
    fn a_crate_without_a_line_in_the_report_has_no_coverage() {
        let sums = per_crate(&CoverageReport::default(), Workspace::here().root())
            .expect("an empty report is a report");
        assert_eq!(sums.len(), MEASURED.len());
        assert!(
            sums.values()
                .all(|lines| lines.percent() < REQUIRED_PERCENT)
        );
    }

    /// What rustc and the reader of its counters make of a program whose every line we know.
    #[test]
    fn a_small_program_is_counted_line_by_line() {
        let folder = std::env::temp_dir().join(format!("kukuri-coverage-{}", std::process::id()));
        std::fs::create_dir_all(&folder).expect("a temporary folder");
        let source = folder.join("main.rs");
        let text = "\
fn main() {
    let taken = pick(std::env::args().count() > 1);
    assert_eq!(taken, 2);
}

fn pick(first: bool) -> u32 {
    // Not code.
    if first {
        return 1;
    }
    2
}

fn never() -> u32 {
    3
}
";
        std::fs::write(&source, format!("#![allow(dead_code)]\n{text}")).expect("it is written");
        let program = folder.join("program");
        let rustc = std::env::var_os("RUSTC").unwrap_or_else(|| "rustc".into());
        let mut compile = Command::new(rustc);
        compile.args(["-Cinstrument-coverage", "-o"]).arg(&program);
        compile.arg(&source).env_remove("LLVM_PROFILE_FILE");
        workspace::output(compile).expect("it compiles");
        let raw = folder.join("raw.profraw");
        let mut run = Command::new(&program);
        run.env("LLVM_PROFILE_FILE", &raw);
        workspace::output(run).expect("it runs");

        let profile = merge_profiles(&[raw]).expect("counters are read");
        let objects = [program];
        let mapping = CoverageMapping::new(&objects, &profile, false).expect("they fit");
        let report = mapping.generate_report().expect("they are mapped");
        let hits = &report.files[&source].hits;
        let text = std::fs::read_to_string(&source).expect("it is there");
        let lines = lines::covered(&text, hits);
        std::fs::remove_dir_all(&folder).expect("it is removed");

        let with = |wanted| -> Vec<usize> {
            let lines = lines
                .iter()
                .filter(|(_, is_covered)| **is_covered == wanted);
            lines.map(|(line, _)| *line).collect()
        };
        // The brace on line 11 stands for the `else` that is not there.
        assert_eq!(with(true), [2, 3, 4, 5, 7, 9, 11, 12, 13]);
        assert_eq!(with(false), [10, 15, 16, 17]);
    }
}

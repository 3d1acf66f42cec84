//! Line coverage, as rustc's own instrumentation counts it.
//!
//! `xtask/instrument.sh` instruments the measured crates, and no others. The ordinary tests must cover each
//! layer. Only tests with root reach multicast DNS, so a system group adds those and the slow ones, and judges
//! each crate.
//! Test code is not counted, nor are blank lines and comments.
//! The tests of every package count. Generic code has no counters where a crate that is not measured
//! compiles it, so the figures are a lower bound.

mod lines;

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use anyhow::{Context as _, ensure};
use llvm_profparser::{CoverageMapping, CoverageReport, merge_profiles};

use crate::built;
use crate::failure::{self, Failures};
use crate::groups::LONG_STORIES;
use crate::runner::{Selection, Tests};
use crate::source::is_test_code;
use crate::suite::Run;
use crate::workspace::Workspace;

/// Marks counters to which every ordinary test has contributed.
const COMPLETE: &str = "complete";

/// The share of lines that the tests must reach.
const REQUIRED_PERCENT: f64 = 80.0;

/// The measured crates, and where their source lies.
const MEASURED: &[(&str, &str)] = &[
    ("kukuri-domain", "crates/domain/src"),
    ("kukuri-ports", "crates/ports/src"),
    ("kukuri-protocol", "crates/protocol/src"),
    ("kukuri-application", "crates/application/src"),
    ("kukuri-infra-iroh", "crates/infra-iroh/src"),
    ("kukuri-infra-db", "crates/infra-db/src"),
    ("kukuri-infra-files", "crates/infra-files/src"),
    ("kukuri-infra-pictures", "crates/infra-pictures/src"),
    ("kukuri-infra-keyring", "crates/infra-keyring/src"),
    ("kukuri-infra-metrics", "crates/infra-metrics/src"),
    ("kukuri-infra-blossom", "crates/infra-blossom/src"),
    ("kukuri-infra-nostr", "crates/infra-nostr/src"),
    ("kukuri-infra-push", "crates/infra-push/src"),
];

/// The marks of the system tests that count for the coverage of each crate.
pub const COUNTED: [&str; 2] = ["slow", "mdns"];

/// The lines of each crate or layer.
type Table = BTreeMap<&'static str, Lines>;

/// Lines of one crate or layer.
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

/// `cargo xtask coverage`: runs the ordinary tests and prints the coverage of each crate.
///
/// # Errors
/// When a test fails, the counters cannot be read, or a crate is below `min` percent.
pub fn run(workspace: &Workspace, min: Option<f64>) -> anyhow::Result<()> {
    let objects = build(workspace)?;
    count_ordinary_tests(workspace)?;
    require(&measure(workspace, &objects)?, min.unwrap_or(0.0))
}

/// Runs the ordinary tests and judges each layer. If `only` names tests, their earlier run has met
/// the gate, and just they are repeated.
///
/// # Errors
/// When a test fails, the counters cannot be read, or a layer is below the gate.
pub fn test(workspace: &Workspace, only: &[String]) -> anyhow::Result<()> {
    if !only.is_empty() || !built::IS_LINUX {
        let tests = Tests::new(Selection::Ordinary, only);
        return tests.run(workspace, |verb| built::cargo(workspace, verb));
    }
    let objects = build(workspace)?;
    let tested = count_ordinary_tests(workspace);
    let judged = measure(workspace, &objects)
        .and_then(|crates| require(&per_layer(&crates), REQUIRED_PERCENT));
    match (tested, judged) {
        (Err(tests), Err(gate)) => {
            Err(Failures([failure::of(&tests), failure::of(&gate)].concat()).into())
        }
        (tested, judged) => tested.and(judged),
    }
}

/// Runs the system tests with these marks, and keeps their counters for [`test_each_crate`].
///
/// # Errors
/// When a test fails.
pub fn test_counted(run: &Run<'_>, marks: &[&str]) -> anyhow::Result<()> {
    count_marked(run, marks, run.only)
}

/// Judges each crate by the counters of the ordinary tests and of the counted groups. It runs only those
/// that have not run in full with this build.
///
/// # Errors
/// When a test fails, the counters cannot be read, or a crate is below the gate.
pub fn test_each_crate(run: &Run<'_>) -> anyhow::Result<()> {
    let workspace = run.workspace;
    let objects = build(workspace)?;
    // A file that is missing has no time, which is older than any other.
    let changed = |path: &PathBuf| path.metadata().and_then(|file| file.modified()).ok();
    let built = objects.iter().filter_map(changed).max();
    let is_stale = |name: &str| changed(&counters(workspace).join(name)) < built;
    if is_stale(COMPLETE) {
        count_ordinary_tests(workspace)?;
    }
    let stale: Vec<&str> = COUNTED.into_iter().filter(|mark| is_stale(mark)).collect();
    if !stale.is_empty() {
        count_marked(run, &stale, &[])?;
    }
    require(&measure(workspace, &objects)?, REQUIRED_PERCENT)
}

/// Counts the tests that `only` names, or all with these marks. Then a file for each mark says that all have run.
fn count_marked(run: &Run<'_>, marks: &[&str], only: &[String]) -> anyhow::Result<()> {
    let folder = counters(run.workspace);
    let failed = || format!("failed to write {}", folder.display());
    std::fs::create_dir_all(&folder).with_context(failed)?;
    let within = &format!("not {LONG_STORIES}");
    run.with_retry(|names| {
        let names = if names == run.only { only } else { names };
        let tests = Tests {
            within,
            ..Tests::new(Selection::Marked(marks), names)
        };
        count(run.workspace, &tests)
    })?;
    if only.is_empty() {
        for mark in marks {
            std::fs::write(folder.join(mark), "").with_context(failed)?;
        }
    }
    Ok(())
}

fn counters(workspace: &Workspace) -> PathBuf {
    workspace.target().join("coverage")
}

fn count_ordinary_tests(workspace: &Workspace) -> anyhow::Result<()> {
    let folder = counters(workspace);
    let failed = || format!("failed to write {}", folder.display());
    if folder.exists() {
        std::fs::remove_dir_all(&folder).with_context(failed)?;
    }
    std::fs::create_dir_all(&folder).with_context(failed)?;
    let tested = count(workspace, &Tests::new(Selection::Ordinary, &[]));
    std::fs::write(folder.join(COMPLETE), "").with_context(failed)?;
    tested
}

fn count(workspace: &Workspace, tests: &Tests<'_>) -> anyhow::Result<()> {
    tests.run(workspace, |verb| {
        let mut command = built::cargo(workspace, verb);
        // Four files for each program, shared under a lock by its processes.
        command.env(built::COUNTERS, counters(workspace).join("%4m.profraw"));
        command
    })
}

/// Adds up what the processes of the tests counted, and prints it for each crate.
fn measure(workspace: &Workspace, objects: &[PathBuf]) -> anyhow::Result<Table> {
    let mut profiles = Vec::new();
    for entry in std::fs::read_dir(counters(workspace)).context("the tests left no counters")? {
        let entry = entry?;
        // A mark is empty, and so is the file of a process that was killed while it wrote.
        if entry.metadata()?.len() > 0 {
            profiles.push(entry.path());
        }
    }
    let profile = merge_profiles(&profiles).context("failed to read the counters")?;
    let mapping = CoverageMapping::new(objects, &profile, true)?;
    let ours = workspace.root().join("crates");
    let report =
        mapping.generate_subreport(|paths| paths.iter().any(|path| path.starts_with(&ours)))?;
    let crates = per_crate(&report, workspace.root())?;
    for (package, lines) in &crates {
        let Lines { covered, coverable } = lines;
        println!(
            "{package:<22}{:>6.1} %  {covered}/{coverable} lines",
            lines.percent()
        );
    }
    Ok(crates)
}

fn per_layer(crates: &Table) -> Table {
    let mut layers = Table::new();
    for (package, lines) in crates {
        let layer = package.split('-').nth(1).unwrap_or(package);
        let sum = layers.entry(layer).or_default();
        sum.covered += lines.covered;
        sum.coverable += lines.coverable;
    }
    layers
}

fn require(table: &Table, min: f64) -> anyhow::Result<()> {
    let below = table.iter().filter(|(_, lines)| lines.percent() < min);
    let below: Vec<String> = below
        .map(|(name, lines)| format!("{name} has {:.1} %", lines.percent()))
        .collect();
    ensure!(
        below.is_empty(),
        "coverage is below {min} %: {}",
        below.join(", ")
    );
    Ok(())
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
fn per_crate(report: &CoverageReport, root: &Path) -> anyhow::Result<Table> {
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
        if is_test_code(path.strip_prefix(root.join(source))?) {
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

    #[test]
    fn the_adapters_are_one_layer() {
        let lines = |covered| Lines {
            covered,
            coverable: 100,
        };
        let crates = Table::from([
            ("kukuri-domain", lines(80)),
            ("kukuri-infra-db", lines(90)),
            ("kukuri-infra-iroh", lines(70)),
        ]);
        require(&per_layer(&crates), 80.0).expect("both layers have 80 %");
        let error = require(&crates, 80.0).expect_err("one crate has less");
        assert_eq!(
            error.to_string(),
            "coverage is below 80 %: kukuri-infra-iroh has 70.0 %"
        );
    }

    #[test]
    fn only_the_measured_crates_get_counters() {
        let workspace = Workspace::here();
        let metadata = workspace.metadata().expect("cargo tells");
        for package in metadata["packages"].as_array().expect("a list") {
            let name = package["name"].as_str().expect("a name");
            let mut wrapper = workspace.program(workspace.root().join(built::INSTRUMENT));
            wrapper.args(["echo", "rustc"]).env("CARGO_PKG_NAME", name);
            let has_counters =
                workspace::capture(wrapper) == Ok("rustc -Cinstrument-coverage".into());
            assert_eq!(
                has_counters,
                MEASURED.iter().any(|it| it.0 == name),
                "{name}"
            );
        }
    }

    #[test]
    fn the_wrapper_passes_on_the_paths_of_programs() {
        const NAME: &str = "CARGO_BIN_EXE_kukuri-desktop";
        let mut wrapper = Command::new(Workspace::here().root().join(built::INSTRUMENT));
        wrapper.args(["printenv", NAME]).env(NAME, "here");
        assert_eq!(workspace::capture(wrapper), Ok("here".into()));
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

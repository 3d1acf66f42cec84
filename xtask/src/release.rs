//! The checks that need a build of their own.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context as _, ensure};
use serde_json::Value;

use crate::suite::Run;
use crate::workspace::{self, Workspace, emptied};
use crate::{built, bundle, launch, relays, web};

/// The commits of the releases since 0.5.0, whose programs must go on working with this one.
const RELEASED: &[&str] = &["14f95187"];

/// The Rust programs that show how to use `kukuri-wiring`.
const EXAMPLES: &str = "crates/wiring/examples/";

/// The crates that those programs may use.
const EXAMPLES_USE: [&str; 2] = ["kukuri_wiring", "tokio"];

/// Shorter than the lab's defaults, which are for measuring.
const LAB_LENGTH: [&str; 4] = ["--seconds", "120", "--runs", "20"];

/// A command of cargo for the domain and the simulator, optimised but with overflow checks.
pub fn optimised(workspace: &Workspace, verb: &[&str]) -> Command {
    let mut command = optimised_cargo(workspace, verb);
    command.args(["--package=kukuri-domain", "--package=kukuri-sim"]);
    command
}

/// The command that plays generated runs of the life cycle simulation, which is several times slower without
/// optimisation.
pub fn life_cycle(workspace: &Workspace, seeds: &str) -> Command {
    let mut command = life_cycle_test(workspace, "generated_runs");
    command.env("KUKURI_SIM_SEEDS", seeds);
    command
}

/// The command that plays stories and generated runs without one safeguard after another, to see the checker fail.
pub fn life_cycle_faults(workspace: &Workspace) -> Command {
    life_cycle_test(workspace, "faults_")
}

fn life_cycle_test(workspace: &Workspace, name: &str) -> Command {
    let mut command = optimised_cargo(workspace, &["test", "--package=kukuri-application"]);
    command.args(["--test=life_cycle", name]);
    command.args(["--", "--include-ignored", "--nocapture"]);
    command
}

fn optimised_cargo(workspace: &Workspace, verb: &[&str]) -> Command {
    let mut command = workspace.cargo_with(verb);
    command.arg("--release");
    command.envs([
        ("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16"),
        ("CARGO_PROFILE_RELEASE_OVERFLOW_CHECKS", "true"),
    ]);
    command
}

/// Runs cargo in a workspace beside the main one, with the main one's target folder.
///
/// # Errors
/// When cargo fails.
pub fn cargo_in(workspace: &Workspace, folder: &str, args: &[&str]) -> anyhow::Result<()> {
    let mut command = workspace.cargo_with(args);
    command.arg(format!("--manifest-path={folder}/Cargo.toml"));
    command.arg("--target-dir").arg(workspace.target());
    workspace::run(command)
}

/// Runs every scenario and fault of the lab with the `kukuri` of the packages.
///
/// # Errors
/// When a build or a scenario fails.
pub fn long_lab(run: &Run<'_>) -> anyhow::Result<()> {
    let workspace = run.workspace;
    let packaged = bundle::build(workspace, bundle::Platform::Desktop, launch::PACKAGED)?;
    // The lab starts the `kukuri` that lies beside it.
    let folder = emptied(workspace.target().join("long-lab"))?;
    for (from, name) in [
        (built::programs(workspace, &["lab"])?, "lab"),
        (packaged, "kukuri"),
    ] {
        std::fs::copy(from.join(name), folder.join(name))
            .with_context(|| format!("failed to copy {name}"))?;
    }
    run.with_retry(|only| {
        let mut command = lab(workspace, &folder);
        match only {
            [] => command.arg("all"),
            failed => command.args(failed),
        };
        // The machine may be busy; `cargo xtask lab` judges how fast.
        command.args(LAB_LENGTH).arg("--eventually");
        workspace::run(command)
    })
}

/// Lets the program of each released commit share a topic with this one, and its site sign a phone in to this one.
/// Compiles its examples against today's library.
///
/// # Errors
/// When a commit is not in the repository, a build fails, or the programs disagree.
pub fn versions(run: &Run<'_>) -> anyhow::Result<()> {
    let workspace = run.workspace;
    let folder = built::programs(workspace, &["lab", "kukuri"])?;
    compile_released_examples(workspace)?;
    for commit in RELEASED {
        let older = released_program(workspace, commit)?;
        run.with_retry(|_| {
            let mut command = lab(workspace, &folder);
            command
                .args(["versions", "--eventually", "--older"])
                .arg(&older);
            workspace::run(command)
        })?;
        web::test_site(run, "web:released", &released_site(workspace, commit)?)?;
    }
    Ok(())
}

/// Compiles the examples of each released commit against today's `kukuri-wiring`, without linking them.
///
/// It calls rustc with the libraries of the tests' build. For a package of their own, cargo would choose other
/// features, and build the dependencies again.
fn compile_released_examples(workspace: &Workspace) -> anyhow::Result<()> {
    let mut build = built::cargo(workspace, &["test", "--no-run", "--quiet"]);
    build.arg("--message-format=json-render-diagnostics");
    let libraries = library_args(&workspace::output(build)?)?;
    let mut compiled = 0;
    for commit in RELEASED {
        let git = |args: &[&str]| {
            let mut git = workspace.program("git");
            git.args(args);
            workspace::output(git).with_context(|| format!("failed to read commit {commit}"))
        };
        let folder = workspace.target().join("released").join(commit);
        let folder = emptied(folder.join("examples"))?;
        for path in git(&["ls-tree", "--name-only", commit, EXAMPLES])?.lines() {
            let source = folder.join(path.trim_start_matches(EXAMPLES));
            std::fs::write(&source, git(&["show", &format!("{commit}:{path}")])?)?;
            let mut rustc =
                workspace.program(std::env::var_os("RUSTC").unwrap_or_else(|| "rustc".into()));
            rustc.args(["--edition=2024", "--emit=metadata", "--out-dir"]);
            rustc.arg(&folder).arg(&source).args(&libraries);
            workspace::run(rustc)
                .with_context(|| format!("failed to compile {path} of {commit}"))?;
            compiled += 1;
        }
    }
    ensure!(compiled > 0, "no released commit has a file in {EXAMPLES}");
    Ok(())
}

/// The arguments that give rustc [`EXAMPLES_USE`] and their dependencies, from the JSON messages of a build.
fn library_args(messages: &str) -> anyhow::Result<Vec<String>> {
    // Macros may print lines of their own in between.
    let messages = messages.lines().map(serde_json::from_str::<Value>);
    let libraries: Vec<Value> = messages
        .filter_map(Result::ok)
        .filter(|it| it["reason"] == "compiler-artifact" && it["executable"].is_null())
        .filter(|it| it["target"]["kind"][0] != "custom-build")
        .collect();
    let file_of = |library: &Value| library["filenames"][0].as_str().map(PathBuf::from);
    let files = libraries.iter().filter_map(file_of);
    let folders: BTreeSet<String> = files
        .filter_map(|file| Some(format!("-Ldependency={}", file.parent()?.display())))
        .collect();
    let mut args = Vec::from_iter(folders);
    for name in EXAMPLES_USE {
        // A build script may have a copy of its own, with fewer features.
        let file = libraries
            .iter()
            .filter(|it| it["target"]["name"] == name)
            .max_by_key(|it| it["features"].as_array().map_or(0, Vec::len))
            .and_then(file_of)
            .with_context(|| format!("cargo did not build {name}"))?;
        args.push(format!("--extern={name}={}", file.display()));
    }
    Ok(args)
}

/// Builds the site of a commit whose program is built, unless an earlier run has.
fn released_site(workspace: &Workspace, commit: &str) -> anyhow::Result<PathBuf> {
    let folder = workspace.target().join("released").join(commit);
    let source = folder.join("source");
    let site = folder.join("site");
    if !site.exists() {
        let mut build = workspace.cargo_with(&["xtask", "site"]);
        build.arg(&site).current_dir(source);
        build.env_remove("CARGO_TARGET_DIR");
        workspace::run(build)?;
    }
    Ok(site)
}

fn lab(workspace: &Workspace, folder: &Path) -> Command {
    let mut command = workspace.program(folder.join("lab"));
    relays::name_python(workspace, &mut command);
    command.env(built::COUNTERS, built::NOWHERE);
    command
}

/// Builds the `kukuri` of a commit, unless an earlier run has.
fn released_program(workspace: &Workspace, commit: &str) -> anyhow::Result<PathBuf> {
    let folder = workspace.target().join("released").join(commit);
    let program = folder.join("debug/kukuri");
    if program.exists() {
        return Ok(program);
    }
    let source = emptied(folder.join("source"))?;
    let archive = folder.join("source.tar");
    let mut git = workspace.program("git");
    git.args(["archive", "--output"]).arg(&archive).arg(commit);
    workspace::run(git).with_context(|| format!("failed to read commit {commit}"))?;
    let mut tar = workspace.program("tar");
    tar.arg("-xf").arg(&archive).arg("-C").arg(&source);
    workspace::run(tar)?;

    let manifest = source.join("Cargo.toml");
    let today = std::fs::read_to_string(workspace.root().join("Cargo.toml"))?;
    let older = std::fs::read_to_string(&manifest)?;
    std::fs::write(&manifest, with_profiles_of(&today, &older)?)?;

    // Cargo knows a member by its path in the workspace, and would take today's crates for the older
    // ones. It keeps the builds of different wrappers apart, so each commit gets one that does nothing.
    let wrapper = source.join("env");
    let mut link = workspace.program("ln");
    link.args(["-s", "/usr/bin/env"]).arg(&wrapper);
    workspace::run(link)?;

    let mut build =
        workspace.cargo_with(&["build", "--locked", "--package=kukuri-cli", "--bin=kukuri"]);
    build.arg("--manifest-path").arg(&manifest);
    // The dependencies are shared with today's build; the program goes into a folder of its own.
    build.arg("--target-dir").arg(&folder);
    build.env("CARGO_BUILD_BUILD_DIR", workspace.target());
    build.env("RUSTC_WORKSPACE_WRAPPER", wrapper);
    built::for_one_use(&mut build);
    workspace::run(build)?;
    Ok(program)
}

/// The older manifest with today's profiles. Both end with their profiles.
fn with_profiles_of(today: &str, older: &str) -> anyhow::Result<String> {
    let start = |text: &str| {
        text.find("\n[profile.")
            .context("a manifest has no profile")
    };
    Ok([&older[..start(older)?], &today[start(today)?..]].concat())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_older_manifest_gets_only_the_profiles_of_today() {
        let older = "[workspace]\n[profile.dev]\nopt-level = 3\n";
        let merged = with_profiles_of(include_str!("../../Cargo.toml"), older).expect("profiles");
        let mut tables = merged.lines().filter(|line| line.starts_with('['));
        assert_eq!(tables.next(), Some("[workspace]"));
        assert!(
            tables.all(|table| table.starts_with("[profile.")),
            "{merged}"
        );
        assert!(!merged.contains("[profile.dev]\nopt-level = 3"));
    }
}

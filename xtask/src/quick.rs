//! `cargo xtask quick`: format, layers and plain incremental tests, for every change.

use anyhow::{Context as _, bail};
use serde_json::Value;

use crate::built::Packages;
use crate::layers;
use crate::runner::{Selection, Tests};
use crate::workspace::{self, Workspace};

/// What `cargo xtask quick` was asked for.
#[derive(Debug, clap::Args)]
pub struct Args {
    /// Test only this crate, e.g. `application`
    #[arg(value_name = "CRATE")]
    package: Option<String>,
    /// Run only the tests whose name contains this
    #[arg(value_parser = clap::builder::NonEmptyStringValueParser::new())]
    filter: Option<String>,
}

/// Runs the checks, and stops at the first that fails.
///
/// # Errors
///
/// When there is no such crate, no test matches, or a check fails.
pub fn run(workspace: &Workspace, args: &Args) -> anyhow::Result<()> {
    let metadata = workspace.metadata()?;
    let packages = match &args.package {
        Some(name) => vec!["--package", package(&metadata, name)?],
        None => Packages::Product.args(workspace),
    };
    workspace::run(workspace.cargo_with(&["fmt", "--all", "--check"]))?;
    layers::check(&metadata)?;
    let filter = args.filter.as_deref();
    let selection = filter.map_or(Selection::Ordinary, Selection::Containing);
    Tests::new(selection, &[]).run(workspace, |verb| {
        workspace.cargo_with(&[verb, &packages].concat())
    })?;
    print!("{}", workspace.timings);
    Ok(())
}

/// The package that `name` means: its own name, with or without `kukuri-`, or that of its folder.
fn package<'a>(metadata: &'a Value, name: &str) -> anyhow::Result<&'a str> {
    let mut known = Vec::new();
    for package in metadata["packages"].as_array().context("no packages")? {
        let full = package["name"].as_str().context("a package has no name")?;
        let short = full.trim_start_matches("kukuri-");
        let manifest = package["manifest_path"].as_str().unwrap_or_default();
        if [full, short].contains(&name) || manifest.ends_with(&format!("/{name}/Cargo.toml")) {
            return Ok(full);
        }
        known.push(short);
    }
    known.sort_unstable();
    bail!(
        "there is no crate `{name}`; choose one of {}",
        known.join(", ")
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_crate_has_three_names_and_a_wrong_one_lists_them() {
        let metadata = Workspace::here().metadata().expect("cargo tells");
        for name in ["cli", "kukuri-cli", "app-cli"] {
            assert_eq!(package(&metadata, name).expect("known"), "kukuri-cli");
        }
        let error = package(&metadata, "aplication").expect_err("unknown");
        assert!(
            error
                .to_string()
                .contains("one of application, bench, bridge, "),
            "{error}"
        );
    }
}

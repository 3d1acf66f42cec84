//! What keeps the first build short: the profiles in `.cargo/config.toml`, and a version in `Cargo.lock`.

use std::collections::BTreeMap;

use xtask::workspace::Workspace;

/// The level of each package that has settings of its own in a profile.
fn levels<'a>(config: &'a str, profile: &str) -> BTreeMap<&'a str, &'a str> {
    let heading = format!("[profile.{profile}.package]");
    let lines = config.lines().skip_while(|line| *line != heading).skip(1);
    let level = |line: &'a str| {
        let (package, rest) = line.split_once(" = { opt-level = ")?;
        Some((package, rest.split([' ', ',']).next()?))
    };
    lines
        .take_while(|line| !line.starts_with('['))
        .filter_map(level)
        .collect()
}

#[test]
fn packagers_inherit_no_low_level_from_the_release_build() -> anyhow::Result<()> {
    let config = std::fs::read_to_string(Workspace::here().root().join(".cargo/config.toml"))?;
    let (release, dist) = (levels(&config, "release"), levels(&config, "dist"));
    let inherited: Vec<&str> = release
        .into_iter()
        .filter(|(package, level)| *level != "2" && !dist.contains_key(package))
        .map(|(package, _)| package)
        .collect();
    // No program calls them.
    assert_eq!(inherited, ["proc-macro2", "quote", "syn", "unicode-ident"]);
    Ok(())
}

#[test]
fn host_names_are_checked_without_icu() -> anyhow::Result<()> {
    let lock = std::fs::read_to_string(Workspace::here().root().join("Cargo.lock"))?;
    assert!(
        lock.contains("name = \"idna_adapter\"\nversion = \"1.1."),
        "run `cargo update idna_adapter --precise 1.1.0` (ADR 0050)"
    );
    Ok(())
}

//! `kukuri config set`, `get` and `unset`.

use std::{
    fs,
    path::{Path, PathBuf},
};

use serde_json::json;

use crate::program::{Home, Said, json_of, run};

/// Runs `kukuri config` without the variables that the other tests set.
fn config(home: &Home, args: &[&str]) -> Said {
    let mut command = home.kukuri(&[&["config"], args].concat());
    let names = Vec::from_iter(command.get_envs().map(|(name, _)| name.to_owned()));
    for name in names {
        if name.to_string_lossy().contains("__") {
            command.env_remove(name);
        }
    }
    run(&mut command, "")
}

fn with_file(text: &str) -> (Home, PathBuf) {
    let home = Home::at_full_cost();
    fs::create_dir_all(home.path()).expect("made");
    let file = home.path().join("config.toml");
    fs::write(&file, text).expect("written");
    (home, file)
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).expect("read")
}

#[test]
fn a_value_is_set_read_and_unset_and_the_comments_stay() {
    let (home, file) = with_file("# mine\n[files]\n# slow line\nfetch = 'all' # since May\n");
    config(&home, &["set", "files.fetch", "asked"]).check(0, &[]);
    let set = "# mine\n[files]\n# slow line\nfetch = \"asked\" # since May\n";
    assert_eq!(read(&file), set);
    assert_eq!(config(&home, &["get", "files.fetch"]).out, "asked");
    let again = json_of(&home, &["config", "set", "files.fetch", "asked"]);
    assert_eq!(again["changed"], false);

    let unset = config(&home, &["unset", "files.fetch"]).out;
    assert!(unset.contains("\"auto\" (default)"), "{unset}");
    assert_eq!(read(&file), "# mine\n[files]\n# slow line\n# since May\n");
    assert_eq!(
        json_of(&home, &["config", "get", "files.fetch"]),
        json!({ "key": "files.fetch", "value": "\"auto\"", "origin": null })
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_what_is_refused_changes_nothing() {
    let text = "[network]\nmode = 'lan'\n";
    let (home, file) = with_file(text);
    for (line, code, part) in [
        ("set files.carry maybe", 3, "expected true or false"),
        ("set files.carry false files.fetch x", 3, "`files.fetch`"),
        ("set network.mod lan", 3, "did you mean `network.mode`"),
        ("get network.mod", 3, "did you mean `network.mode`"),
        ("unset network", 3, "no configuration key"),
        ("set discovery.dht.enabled true", 3, "network.mode 'lan'"),
        ("set web.certificate a.pem", 3, "web.key is missing"),
        ("set files.carry", 2, "<VALUE>"),
        ("set topics.default a b", 2, "commas"),
        ("set files.fetch x --set files.fetch=all", 3, "found 'x'"),
    ] {
        config(&home, &Vec::from_iter(line.split(' '))).check(code, &[part]);
        assert_eq!(read(&file), text, "{line}");
    }
    let pair = ["set", "web.certificate", "a.pem", "web.key", "b.pem"];
    config(&home, &pair).check(0, &[]);
    config(&home, &["set", "web.key", "c.pem"]).check(0, &[]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_typing_error_is_not_blamed_on_the_file() {
    let (home, _) = with_file("");
    for line in [
        "set colour red",
        "get colour",
        "unset colour",
        "set files.fetch x",
    ] {
        let parts = ["(as typed)", "kukuri config show --default"];
        config(&home, &Vec::from_iter(line.split(' '))).check(3, &parts);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_wrong_file_is_repaired_key_by_key() {
    let (home, file) = with_file("[files]\nfetch = 'x'\ncary = true\n");
    config(&home, &["set", "log.format", "x"]).check(3, &["`log.format`"]);
    config(&home, &["unset", "files.cary"]).check(3, &["`files.fetch`", "change is saved"]);
    config(&home, &["set", "files.fetch", "all"]).check(0, &[]);
    assert_eq!(read(&file), "[files]\nfetch = \"all\"\n");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_variable_that_overrides_the_file_is_named() {
    let home = Home::at_full_cost();
    let mut set = home.kukuri(&["config", "set", "files.fetch", "asked"]);
    let said = run(set.env("KUKURI_FILES__FETCH", "all"), "").out;
    assert!(said.contains("KUKURI_FILES__FETCH overrides"), "{said}");
    assert_eq!(config(&home, &["get", "files.fetch"]).out, "asked");
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_linked_file_keeps_its_link_and_its_mode_and_all_changes_at_once() {
    use std::os::unix::fs::{PermissionsExt as _, symlink};

    let (home, file) = with_file("");
    let linked = home.beside("dotfile.toml");
    fs::rename(&file, &linked).expect("moved");
    fs::set_permissions(&linked, fs::Permissions::from_mode(0o644)).expect("set");
    symlink(&linked, &file).expect("linked");
    let keys = ["retries", "jitter_ms", "rate_limit_per_min"];
    let children = keys.map(|key| {
        crate::program::piped(&mut home.kukuri(&[
            "config",
            "set",
            &format!("discovery.dht.{key}"),
            "7",
        ]))
    });
    for child in children {
        assert!(child.wait_with_output().expect("it ends").status.success());
    }
    assert_eq!(read(&linked).matches(" = 7\n").count(), keys.len());
    let mode = fs::metadata(&linked).expect("a file").permissions().mode();
    assert_eq!(mode & 0o777, 0o644);
}

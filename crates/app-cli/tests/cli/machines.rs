//! Links, signals and variables as ordinary machines have them.

use std::{fs, os::unix::fs::symlink};

use crate::{
    family::ok,
    following::in_lobby,
    program::{Home, Running, json_of, says, through_shell},
};

#[test]
fn a_configuration_that_cannot_be_read_is_not_the_default_one() {
    let home = Home::at_full_cost();
    let file = home.path().join("config.toml");
    let check = |why: &str| {
        says(&home, &["config", "get", "log.format"]).check(3, &[why]);
        says(&home, &["config", "set", "log.format", "json"]).check(3, &[why]);
    };
    symlink(home.beside("disk"), home.path()).expect("linked");
    check("disk, which is not there");
    fs::create_dir(home.beside("disk")).expect("made");
    symlink(home.beside("away"), &file).expect("linked");
    check("away, which is not there");
    fs::create_dir(home.beside("away")).expect("made");
    check("directory");
    assert!(file.is_symlink());
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_part_of_the_profile_on_an_unmounted_disk_is_not_lost() {
    let home = in_lobby();
    fs::create_dir_all(home.path().join("files")).expect("made");
    for name in ["kukuri.db", "identity", "files"] {
        let part = home.path().join(name);
        fs::rename(&part, home.beside("unmounted")).expect("moved");
        symlink(home.beside(name), &part).expect("linked");
        for command in ["status", "up"] {
            says(&home, &[command]).check(7, &[name, "do: mount its disk"]);
        }
        fs::rename(home.beside("unmounted"), home.beside(name)).expect("moved");
    }
    ok(&home, &["read", "lobby"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_node_under_nohup_outlasts_its_terminal() {
    let home = in_lobby();
    let mut nohup = through_shell(&home.kukuri(&["up"]), r#"trap '' HUP; exec "$0" "$@""#);
    let mut node = Running::start(&mut nohup);
    node.wait_for("Ctrl-C");
    node.signal(rustix::process::Signal::HUP);
    ok(&home, &["topic", "join", "later"]);
    node.wait_for("#later");
    assert!(json_of(&home, &["status"])["pid"].is_u64());
    node.stop_cleanly();
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_start_the_status_and_doctor_say_what_goes_past_the_nodes_proxy() {
    let home = in_lobby();
    let warning = "these go past the proxy in ALL_PROXY";
    let mut node = Running::start(
        home.kukuri(&["up"])
            .env("ALL_PROXY", "socks5h://aoi:hunter2@proxy.invalid"),
    );
    node.wait_for("Ctrl-C");
    let status = ok(&home, &["status"]).out;
    let doctor = says(&home, &["doctor", "--json"]).out;
    for said in [status, doctor, node.stop().err] {
        assert!(
            said.contains(warning) && !said.contains("hunter2"),
            "{said}"
        );
    }
    assert!(!ok(&home, &["status"]).out.contains(warning));
}

//! The scenarios and faults of the lab that are quick enough to run with the tests.
//!
//! Each is a test of its own, so that several can run at once and one can be repeated. They share
//! nothing: the names of a lab's namespaces contain its process id.

use std::{collections::BTreeSet, process::Command};

/// Number of times that `healthy` asks.
const HEALTHY_RUNS: &str = "3";

/// Defines a test for each name, and lists the names in `TESTS`.
macro_rules! lab_tests {
    ($($test:ident,)*) => {
        const TESTS: &[&str] = &[$(stringify!($test)),*];

        $(
            #[test]
            #[ignore = "needs root and network namespaces: cargo xtask test lab"]
            fn $test() {
                run_scenario(&scenario_of(stringify!($test)));
            }
        )*
    };
}

lab_tests! {
    // Scenarios
    lab_lan,
    lab_internet,
    lab_hybrid,
    lab_nat_relay,
    lab_relay_video,
    lab_trial,
    lab_nat_mapping,
    lab_silent_path,
    lab_bridges,
    lab_containers,
    lab_https_only,
    lab_away_dht,
    lab_away_lan,
    lab_restore,
    lab_sleeping_member,
    lab_dead_relay,
    lab_slow_relay,
    lab_restart,
    lab_dht_start,
    lab_dht_limits,
    lab_dht_stock,
    lab_healthy,
    // Faults
    lab_no_network,
    lab_no_multicast,
    lab_interface,
    lab_port_taken,
    lab_disk_full,
    lab_damaged,
    lab_no_keyring,
    lab_removed,
    lab_ticket_no_log,
    lab_elsewhere,
}

/// The scenario that a test runs: `nat-relay` for `lab_nat_relay`.
fn scenario_of(test: &str) -> String {
    let name = test.strip_prefix("lab_").expect("the group's prefix");
    name.replace('_', "-")
}

/// The lab prints each figure and each failure itself.
fn run_scenario(name: &str) {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_lab"));
    lab.args([name, "--eventually", "--runs", HEALTHY_RUNS]);
    assert!(lab.status().expect("it starts").success(), "{name} failed");
}

#[test]
fn each_quick_scenario_has_a_test() {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_lab"));
    let listed = lab.arg("--list").output().expect("it starts");
    assert!(listed.status.success(), "{listed:?}");
    let list = String::from_utf8_lossy(&listed.stdout);
    let quick: BTreeSet<String> = list
        .lines()
        .filter(|line| line.ends_with("(ci)"))
        .filter_map(|line| line.split_whitespace().next())
        .map(str::to_owned)
        .collect();
    let tested: BTreeSet<String> = TESTS.iter().copied().map(scenario_of).collect();
    assert_eq!(quick, tested, "`in_ci` and `lab_tests!` must agree");
}

#[test]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
fn nostr_a_node_that_is_killed_after_send_has_delivered() {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_lab"));
    let ended = lab.arg("mailbox-kill").status();
    assert!(ended.expect("it starts").success());
}

#[test]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
fn nostr_three_people_who_never_run_together_join_and_talk() {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_lab"));
    let ended = lab.arg("mailbox-join").status();
    assert!(ended.expect("it starts").success());
}

#[test]
#[ignore = "needs root, nginx and real Nostr relays: cargo xtask ci mailbox"]
fn nostr_nginx_does_not_cut_an_idle_node() {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_lab"));
    let ended = lab.arg("mailbox-proxy").status();
    assert!(ended.expect("it starts").success());
}

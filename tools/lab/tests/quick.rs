//! The scenarios of the lab that are quick enough to run with the tests.

use std::process::Command;

/// The lab prints each figure and each failure itself.
#[test]
#[ignore = "needs root and network namespaces: cargo xtask test lab"]
fn lab_the_quick_scenarios_pass() {
    let ended = Command::new(env!("CARGO_BIN_EXE_lab")).arg("ci").status();
    assert!(ended.expect("it starts").success());
}

#[test]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
fn nostr_a_node_that_is_killed_after_send_has_delivered() {
    let mut lab = Command::new(env!("CARGO_BIN_EXE_lab"));
    let ended = lab.arg("mailbox-kill").status();
    assert!(ended.expect("it starts").success());
}

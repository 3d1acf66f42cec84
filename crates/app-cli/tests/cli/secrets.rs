//! Secrets are nowhere but in the vault and in memory.
//!
//! Each test makes a profile whose key and passphrase are known, lets the program work, and
//! searches everything that it leaves, shows or sends for every form of both.

mod private;

use std::{
    fs,
    os::unix::process::ExitStatusExt as _,
    path::Path,
    process::{Command, ExitStatus},
};

use crate::{
    identity::{NSEC, NSEC_HEX},
    program::{Home, Running, append, run, through_shell, until},
};

/// What must be nowhere, and how it is called.
fn canaries() -> [(&'static str, Vec<u8>); 5] {
    let digits = |at: usize| &NSEC_HEX[2 * at..2 * at + 2];
    let raw: Vec<u8> = (0..32)
        .map(|at| u8::from_str_radix(digits(at), 16).expect("hex"))
        .collect();
    [
        ("the passphrase", b"correct horse".to_vec()),
        ("the key in hex", NSEC_HEX.as_bytes().to_vec()),
        ("the key as nsec", NSEC.as_bytes()[5..].to_vec()),
        ("the key as a list", format!("{raw:?}").into_bytes()),
        ("the key in bytes", raw),
    ]
}

fn holds(bytes: &[u8], part: &[u8]) -> bool {
    bytes.windows(part.len()).any(|window| window == part)
}

#[track_caller]
fn check_nothing_is_in(place: &str, bytes: &[u8]) {
    for (what, canary) in canaries() {
        assert!(!holds(bytes, &canary), "{what} is in {place}");
    }
}

/// `kukuri` with everything in its log, also of its libraries.
fn at_trace(home: &Home, args: &[&str]) -> Command {
    let mut command = home.kukuri(args);
    command
        .env("KUKURI_LOG", "trace,kukuri=trace")
        .env("RUST_LOG", "trace");
    command
}

#[test]
fn they_are_in_no_argument_no_variable_no_log_and_no_plain_file() {
    let home = Home::at_full_cost();
    let traced = |args: &[&str]| at_trace(&home, args);
    run(&mut traced(&["identity", "import", "-"]), NSEC).check(0, &[]);
    let mut running = Running::start(&mut traced(&["join", "a"]));
    running.type_text("hello\n");
    running.wait_for("hello");
    let process = format!("/proc/{}", running.id());
    check_nothing_is_in(
        "cmdline",
        &fs::read(format!("{process}/cmdline")).expect("it runs"),
    );
    // Only the administrator may look at the environment of such a process.
    if let Ok(environ) = fs::read(format!("{process}/environ")) {
        check_nothing_is_in("environ", &environ);
    }
    running.end().check(0, &[]);
    let moved = run(&mut traced(&["identity", "move", "--to", "file"]), "");
    moved.check(0, &[]);

    for name in [
        "identity",
        "kukuri.db",
        "logs/kukuri.log",
        "lock",
        "port",
        "vault",
    ] {
        let bytes = fs::read(home.path().join(name)).expect("there");
        check_nothing_is_in(name, &bytes);
        if name.ends_with("log") {
            assert!(holds(&bytes, b"TRACE"), "the log is at TRACE");
        }
    }
}

/// Runs a program with core dumps allowed and written into `folder`; kills it as a crash would.
fn crash(folder: &Path, program: &Command, ready: &str) -> ExitStatus {
    let mut command = through_shell(program, "ulimit -c unlimited; exec \"$0\" \"$@\"");
    command.current_dir(folder);
    let mut running = Running::start(&mut command);
    running.wait_for(ready);
    running.signal(rustix::process::Signal::ABORT);
    running.wait()
}

#[test]
#[ignore = "needs root and a system that writes core dumps: cargo xtask test netns"]
fn netns_a_crash_leaves_no_core_dump() {
    let home = Home::at_full_cost();
    run(&mut home.kukuri(&["identity", "import", "-"]), NSEC).check(0, &[]);
    run(&mut home.kukuri(&["topic", "join", "a"]), "").check(0, &[]);
    let folder = tempfile::tempdir().expect("a temporary folder");
    let mut other = Command::new("sh");
    other.args(["-c", "echo ready; read line"]);
    let control = crash(folder.path(), &other, "ready");
    assert!(
        control.core_dumped(),
        "this system writes no core dumps at all"
    );
    let node = home.kukuri(&["up"]);
    let status = crash(folder.path(), &node, "Ctrl-C stops the node");
    assert_eq!(
        status.signal(),
        Some(rustix::process::Signal::ABORT.as_raw())
    );
    assert!(!status.core_dumped(), "{status}");
}

/// A node whose system calls strace writes into a file beside the home.
fn under_strace(home: &Home, node: &Command, calls: &str) -> Command {
    let mut command = Command::new("strace");
    command
        // Every byte in hexadecimal form, and what each descriptor is; as the child of the node,
        // so that a signal reaches the node.
        .args(["-D", "-f", "-xx", "-yy", "-s", "1000000", "-e"])
        .arg(format!("trace={calls}"))
        .arg("-o")
        .arg(home.beside("trace"));
    append(&mut command, node);
    command
}

/// Stops such a node and returns its trace.
fn end_trace(home: &Home, node: Running) -> String {
    node.signal(rustix::process::Signal::INT);
    node.end().check(0, &[]);
    let trace = || fs::read_to_string(home.beside("trace")).expect("a trace");
    until("the trace ends", || trace().contains("+++ exited with"));
    trace()
}

/// Bytes as a trace shows them.
fn as_traced(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("\\x{byte:02x}")).collect()
}

#[test]
#[ignore = "needs strace: cargo xtask test trace"]
fn strace_they_are_on_no_socket() {
    let home = Home::at_full_cost();
    run(&mut home.kukuri(&["identity", "import", "-"]), NSEC).check(0, &[]);
    run(&mut home.kukuri(&["topic", "join", "a"]), "").check(0, &[]);
    let calls = "%network,read,write,readv,writev";
    let mut command = under_strace(&home, &home.kukuri(&["up"]), calls);
    let mut running = Running::start(&mut command);
    running.wait_for("Ctrl-C stops the node");
    for args in [
        &["post", "a", "a word to find", "--wait", "0"][..],
        &["read", "a"],
        &["search", "word"],
        &["status"],
        &["explain", "a"],
        &["peers", "a"],
        &["topic", "show", "a", "--tracker"],
        &["identity", "show"],
        &["doctor"],
    ] {
        let said = run(&mut home.kukuri(args), "");
        assert_eq!(said.code, Some(0), "{args:?}: {said:#?}");
    }
    let trace = end_trace(&home, running);
    let sockets: Vec<&str> = trace
        .lines()
        .filter(|line| {
            ["<UNIX", "<UDP", "<TCP", "<NETLINK"]
                .iter()
                .any(|kind| line.contains(kind))
        })
        .collect();
    let is_there = |bytes: &[u8]| {
        let bytes = as_traced(bytes);
        sockets.iter().any(|line| line.contains(&bytes))
    };
    assert!(
        is_there(b"a word to find"),
        "the control socket was not seen"
    );
    for (what, canary) in canaries() {
        assert!(!is_there(&canary), "{what} is on a socket");
    }
}

//! `kukuri join` through pipes: each line is a post.

use std::process::Command;
#[cfg(unix)]
use std::{
    fs,
    path::Path,
    process::{Child, ExitStatus, Stdio},
};

#[cfg(unix)]
use kukuri_application::testing::eventually_blocking;
use kukuri_infra_iroh::testnet::PrivateDht;

use crate::program::{Home, Running, run};

#[test]
fn lines_are_stored_and_shown_as_history_the_next_time() {
    let home = Home::new();
    let said = run(
        &mut home.kukuri(&["join", "#Lobby"]),
        "hello\n\n/status is text here\n明日もう一度試します",
    );
    said.check(0, &["3 messages stored here, not sent yet"]);
    assert!(
        said.out
            .starts_with("#lobby  public topic: anyone who knows the name can join"),
        "{said:#?}"
    );
    assert!(
        said.out.contains("you are ") && said.out.contains("(npub1"),
        "{said:#?}"
    );
    assert!(said.out.contains("looking for members"), "{said:#?}");
    assert!(!said.out.contains('\x1b'), "no colours: {said:#?}");

    let said = run(&mut home.kukuri(&["join", "lobby"]), "");
    said.check(0, &[]);
    let history = said.out.split_once("-- today").expect("a day").1;
    let place = |text| {
        history
            .find(text)
            .unwrap_or_else(|| panic!("{text} is missing: {said:#?}"))
    };
    assert!(place("hello") < place("/status is text here"), "{said:#?}");
    assert!(
        place("/status is text here") < place("明日もう一度試します"),
        "{said:#?}"
    );
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_everything_in_the_home_is_for_its_owner_only() {
    use std::os::unix::fs::PermissionsExt as _;
    let home = Home::at_full_cost();
    run(&mut home.kukuri(&["join", "lobby"]), "hello\n").check(0, &[]);
    let mode = |path: &Path| fs::metadata(path).expect("there").permissions().mode() & 0o777;
    assert_eq!(mode(&home.path()), 0o700);
    assert_eq!(mode(&home.path().join("logs")), 0o700);
    for name in ["kukuri.db", "vault", "lock", "logs/kukuri.log"] {
        assert_eq!(mode(&home.path().join(name)), 0o600, "{name}");
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_line_that_is_too_long_is_refused_and_the_others_are_posted() {
    let home = Home::new();
    let input = format!("before\n{}\nafter\n", "x".repeat(200_000));
    let said = run(&mut home.kukuri(&["join", "lobby"]), &input);
    said.check(
        9,
        &[
            "it has 200",
            "the limit is 131072",
            "1 line could not be sent",
        ],
    );
    assert!(
        said.out.contains("before") && said.out.contains("after"),
        "{said:#?}"
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_escape_sequences_of_others_are_shown_and_not_sent_to_the_terminal() {
    let home = Home::new();
    let said = run(
        &mut home.kukuri(&["join", "lobby"]),
        "red \x1b[31m bell \x07\n",
    );
    said.check(0, &[]);
    assert!(said.out.contains("red \\x1b[31m bell \\x07"), "{said:#?}");
    assert!(
        !said.out.contains('\x1b') && !said.out.contains('\x07'),
        "{said:#?}"
    );
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_signal_stops_it_cleanly_with_130() {
    use rustix::process::Signal;
    for signal in [Signal::INT, Signal::TERM] {
        let home = Home::new();
        let mut running = Running::start(&mut home.kukuri(&["join", "lobby"]));
        running.type_text("hello\n");
        running.wait_for("hello");
        // Only an orderly shutdown clears this mark; the forced one exits with 130, too.
        let is_marked_running = || {
            let note = fs::read_to_string(home.path().join("lock")).expect("a lock file");
            note.lines().any(|line| line == "running")
        };
        assert!(is_marked_running());
        running.signal(signal);
        running.end().check(130, &[]);
        assert!(!is_marked_running(), "the shutdown was forced");
        let said = run(&mut home.kukuri(&["join", "lobby"]), "");
        assert!(said.out.contains("hello"), "{said:#?}");
    }
}

/// `kukuri join` that knows nothing but a private DHT.
fn join_by_dht(home: &Home, dht: &str) -> Command {
    let mut command = home.kukuri(&["join", "weaving"]);
    command
        .env("KUKURI_DISCOVERY__DHT__ENABLED", "true")
        .env("KUKURI_DISCOVERY__DHT__BOOTSTRAP", dht);
    command
}

/// Runs a test that blocks, beside a private DHT.
async fn beside_a_dht(test: fn(&str)) {
    let dht = PrivateDht::start(10, None).await.expect("a private DHT");
    let bootstrap = dht.bootstrap().join(",");
    let done = tokio::task::spawn_blocking(move || test(&bootstrap));
    done.await.expect("no panic");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "starts the program: cargo xtask test slow"]
async fn slow_strangers_find_each_other_by_the_name_alone_and_what_is_posted_arrives() {
    beside_a_dht(|dht| {
        let first = Home::new();
        let second = Home::new();
        let mut listener = Running::start(&mut join_by_dht(&first, dht));
        listener.wait_for("looking for members");
        let said = run(&mut join_by_dht(&second, dht), "eight strands\n");
        said.check(0, &[]);
        assert!(said.out.contains("by DHT in"), "{said:#?}");
        assert!(said.out.contains("somebody has it"), "{said:#?}");
        assert!(!said.err.contains("nobody"), "{said:#?}");
        let line = listener.wait_for("eight strands");
        assert!(!line.contains("you"), "{line}");
        listener.wait_for(" is no longer connected");
        listener.end().check(0, &[]);
    })
    .await;
}

/// A program that hangs: nobody reads what it prints, and its pipe is full.
#[cfg(unix)]
struct Hanging {
    child: Child,
    _unread: std::io::PipeReader,
}

#[cfg(unix)]
impl Hanging {
    fn start(home: &Home) -> Self {
        use std::io::Write as _;

        use rustix::event::{PollFd, PollFlags, Timespec, poll};

        let (unread, output) = std::io::pipe().expect("a pipe");
        let mut child = home
            .kukuri(&["join", "lobby"])
            .stdin(Stdio::piped())
            .stdout(output.try_clone().expect("a second handle"))
            .spawn()
            .expect("it starts");
        let mut input = child.stdin.take().expect("piped");
        std::thread::spawn(move || {
            let line = format!("{}\n", "x".repeat(4_000));
            while input.write_all(line.as_bytes()).is_ok() {}
        });
        let mut hanging = Self {
            child,
            _unread: unread,
        };
        eventually_blocking("a full pipe", || {
            let mut pipe = [PollFd::new(&output, PollFlags::OUT)];
            let writable = poll(&mut pipe, Some(&Timespec::default())).expect("polled");
            (writable == 0).then_some(())
        });
        assert_eq!(hanging.status(), None, "it runs");
        hanging
    }

    fn interrupt(&self) {
        let pid = rustix::process::Pid::from_child(&self.child);
        rustix::process::kill_process(pid, rustix::process::Signal::INT).expect("it runs");
    }

    fn status(&mut self) -> Option<ExitStatus> {
        self.child.try_wait().expect("a child")
    }
}

#[cfg(unix)]
impl Drop for Hanging {
    fn drop(&mut self) {
        // It has exited already unless the test failed.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// The tests of `kukuri_terminal::stopping` show that a second signal cuts the grace period short.
#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_what_hangs_exits_with_130_under_repeated_signals() {
    let home = Home::new();
    let mut hanging = Hanging::start(&home);
    // Pending signals of one kind merge, so the second is repeated until it is taken.
    let status = eventually_blocking("its exit", || {
        hanging.interrupt();
        hanging.status()
    });
    assert_eq!(status.code(), Some(130));
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_what_hangs_is_ended_by_one_signal_after_the_time_for_an_orderly_end() {
    let home = Home::new();
    let mut hanging = Hanging::start(&home);
    hanging.interrupt();
    let status = eventually_blocking("its exit", || hanging.status());
    assert_eq!(status.code(), Some(130));
}

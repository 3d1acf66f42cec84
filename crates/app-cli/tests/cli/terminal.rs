//! `kukuri join` on a terminal: questions, the line that is being typed, keys.

use std::{
    fs::File,
    io::{Read as _, Write as _},
    os::fd::OwnedFd,
    process::{Child, Command, Stdio},
    sync::mpsc,
    time::{Duration, Instant},
};

use kukuri_application::testing::deadline;
use rustix::{
    fs::{Mode, OFlags},
    pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt},
    termios::{LocalModes, Winsize, tcgetattr, tcsetwinsize},
};

use crate::{
    family::{member, ok, owner, up_near},
    program::{Home, json_of, run, until},
};

/// A program on a terminal of 24 rows.
pub struct Terminal {
    child: Child,
    keys: File,
    bytes: mpsc::Receiver<Vec<u8>>,
    pub seen: String,
    slave: OwnedFd,
}

impl Terminal {
    pub fn start(command: &mut Command) -> Self {
        Self::with_columns(80, command)
    }

    fn with_columns(columns: u16, command: &mut Command) -> Self {
        Self::open(columns, "xterm", command)
    }

    /// On a terminal of another kind.
    fn start_as(kind: &str, command: &mut Command) -> Self {
        Self::open(80, kind, command)
    }

    fn open(columns: u16, kind: &str, command: &mut Command) -> Self {
        let master = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).expect("a terminal");
        grantpt(&master).expect("granted");
        unlockpt(&master).expect("unlocked");
        let name = ptsname(&master, Vec::new()).expect("a name");
        let slave =
            rustix::fs::open(name, OFlags::RDWR | OFlags::NOCTTY, Mode::empty()).expect("opened");
        let size = Winsize {
            ws_row: 24,
            ws_col: columns,
            ws_xpixel: 0,
            ws_ypixel: 0,
        };
        tcsetwinsize(&slave, size).expect("set");
        let end = || Stdio::from(slave.try_clone().expect("a copy"));
        let child = command
            .env("TERM", kind)
            .stdin(end())
            .stdout(end())
            .stderr(end())
            .spawn()
            .expect("it starts");
        let keys = File::from(master);
        let mut screen = keys.try_clone().expect("a copy");
        let (sender, bytes) = mpsc::channel();
        std::thread::spawn(move || {
            let mut buffer = [0; 4_096];
            while let Ok(n @ 1..) = screen.read(&mut buffer) {
                if sender.send(buffer[..n].to_vec()).is_err() {
                    return;
                }
            }
        });
        Self {
            child,
            keys,
            bytes,
            seen: String::new(),
            slave,
        }
    }

    pub fn press(&mut self, keys: &str) {
        self.keys.write_all(keys.as_bytes()).expect("typed");
    }

    /// Waits for this on the screen; what stood before it counts no more, and is returned with it.
    #[track_caller]
    pub fn wait_for(&mut self, part: &str) -> String {
        let end = Instant::now() + deadline();
        loop {
            if let Some(at) = self.seen.find(part) {
                return self.seen.drain(..at + part.len()).collect();
            }
            let left = end.saturating_duration_since(Instant::now());
            match self.bytes.recv_timeout(left) {
                Ok(bytes) => self.seen.push_str(&String::from_utf8_lossy(&bytes)),
                Err(_) => panic!("{part:?} did not come; on the screen: {:?}", self.seen),
            }
        }
    }

    /// Sends a signal to the program.
    pub fn signal(&self, signal: rustix::process::Signal) {
        let pid = i32::try_from(self.child.id()).expect("a process id");
        let pid = rustix::process::Pid::from_raw(pid).expect("a process id");
        rustix::process::kill_process(pid, signal).expect("it runs");
    }

    /// Waits for the end.
    #[track_caller]
    pub fn exit_code(&mut self) -> Option<i32> {
        let end = Instant::now() + deadline();
        loop {
            match self.child.try_wait().expect("a child") {
                Some(status) => return status.code(),
                None if Instant::now() > end => panic!("it did not end: {:?}", self.seen),
                None => std::thread::sleep(Duration::from_millis(10)),
            }
        }
    }

    /// Waits for the end; the terminal must be as it was.
    #[track_caller]
    pub fn end(mut self) -> Option<i32> {
        let code = self.exit_code();
        let modes = tcgetattr(&self.slave).expect("a terminal").local_modes;
        assert!(
            modes.contains(LocalModes::ICANON | LocalModes::ECHO),
            "the terminal was left raw"
        );
        code
    }
}

impl Drop for Terminal {
    fn drop(&mut self) {
        // It has ended already, mostly.
        let _ = self.child.kill();
        // Only so that no zombie stays; how it ended does not matter.
        let _ = self.child.wait();
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_first_start_without_a_keyring_asks_for_a_file_and_its_passphrase_and_later_for_that() {
    let home = Home::new();
    let mut terminal = Terminal::start(&mut home.bare(&["join", "lobby"]));
    terminal.wait_for("No keyring is available here");
    terminal.wait_for("Keep the keys in that file? [y/N] ");
    terminal.press("y\r");
    terminal.wait_for("kukuri will keep the keys of this profile in");
    terminal.wait_for("new passphrase for the key file: ");
    terminal.press("correct horse\r");
    terminal.wait_for("repeat the passphrase for the key file: ");
    terminal.press("correct hose\r");
    terminal.wait_for("not the same twice; new passphrase for the key file: ");
    terminal.press("correct horse\r");
    terminal.wait_for("repeat the passphrase for the key file: ");
    terminal.press("correct horse\r");
    terminal.wait_for("#lobby  public topic");
    assert!(!terminal.seen.contains("horse"), "{:?}", terminal.seen);
    terminal.press("/quit\r");
    assert_eq!(terminal.end(), Some(0));

    let mut terminal = Terminal::start(&mut home.bare(&["join", "lobby"]));
    terminal.wait_for("passphrase for the key file: ");
    terminal.press("wrong\r");
    terminal.wait_for("wrong passphrase for the key file, try again: ");
    terminal.press("correct horse\r");
    terminal.wait_for("looking for members");
    terminal.press("\x04");
    assert_eq!(terminal.end(), Some(0));
    // The passphrase file of the other tests holds the same.
    run(&mut home.kukuri(&["join", "lobby"]), "").check(0, &[]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_no_to_the_file_ends_with_the_settings() {
    let home = Home::new();
    for answer in ["\r", "n\r"] {
        let mut terminal = Terminal::start(&mut home.bare(&["join", "lobby"]));
        terminal.wait_for("Keep the keys in that file? [y/N] ");
        terminal.press(answer);
        terminal.wait_for("KUKURI_KEYRING__STORE=file");
        assert_eq!(terminal.end(), Some(6));
        assert!(!home.path().join("identity").exists());
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_yes_to_the_file_is_asked_for_once() {
    let home = Home::new();
    let mut terminal = Terminal::start(&mut home.bare(&["join", "lobby"]));
    terminal.wait_for("Keep the keys in that file? [y/N] ");
    terminal.press("y\r");
    terminal.wait_for("new passphrase for the key file: ");
    terminal.press("\x03");
    assert_eq!(terminal.end(), Some(130));
    assert!(!home.path().join("vault").exists());
    let mut terminal = Terminal::start(&mut home.bare(&["join", "lobby"]));
    terminal.wait_for("kukuri will keep the keys of this profile in");
    assert!(!terminal.seen.contains("[y/N]"), "{:?}", terminal.seen);
    terminal.press("\x03");
    assert_eq!(terminal.end(), Some(130));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_ctrl_c_at_the_passphrase_leaves_nothing_behind() {
    let home = Home::new();
    let mut command = home.bare(&["join", "lobby"]);
    let mut terminal = Terminal::start(command.env("KUKURI_KEYRING__STORE", "file"));
    terminal.wait_for("new passphrase for the key file: ");
    terminal.press("abc\x03");
    assert_eq!(terminal.end(), Some(130));
    assert!(!home.path().join("vault").exists());
}

#[test]
fn commands_are_answered_and_a_post_says_how_far_it_came() {
    let home = Home::new();
    let mut terminal = Terminal::start(&mut home.kukuri(&["join", "lobby"]));
    terminal.wait_for("looking for members");
    terminal.press("/help\r");
    terminal.wait_for("//text           send a line that begins with /");
    terminal.press("/dance\r");
    terminal.wait_for("there is no command /dance");
    terminal.press("/status\r");
    terminal.wait_for("listening on 127.0.0.1:");
    terminal.press("/peers\r");
    terminal.wait_for("no member is connected");
    terminal.press("/explain\r");
    terminal.wait_for("known peers");
    terminal.press("//shrug\r");
    terminal.wait_for("you       /shrug");
    terminal.wait_for("stored here");
    terminal.press("明日x\x7f!\r");
    terminal.wait_for("you       明日!");
    terminal.press("\x03");
    terminal.wait_for("you stay a member of #lobby; to leave it: kukuri topic leave lobby");
    assert_eq!(terminal.end(), Some(130));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_message_is_read_while_the_chat_shows_it() {
    let (mika, _node) = owner();
    let ken = member(&mika, "ken");
    let _kens = up_near(&ken, &mika);
    let mut terminal = Terminal::start(&mut mika.kukuri(&["join", "family"]));
    terminal.wait_for("looking for members");
    ok(&ken, &["post", "family", "at the river"]);
    terminal.wait_for("at the river");
    until("the message is read", || {
        json_of(&mika, &["topic", "show", "family"])["unread"] == 0
    });
    terminal.press("/quit\r");
    assert_eq!(terminal.end(), Some(0));
}

/// The digits that stand before a text on the screen.
fn label_before(terminal: &mut Terminal, text: &str) -> String {
    let seen = terminal.wait_for(text);
    let line = seen.rsplit('\n').next().expect("a line");
    let line = line.trim_start_matches(|c: char| !c.is_ascii_hexdigit());
    let line = line.split_once("2K").map_or(line, |(_, line)| line);
    let label = line.split_whitespace().next().expect("a word");
    label.trim_start_matches("\x1b[2m").to_owned()
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_posts_are_answered_reacted_to_searched_and_taken_back_in_the_chat() {
    let home = Home::new();
    let mut command = home.kukuri(&["join", "lobby"]);
    let mut terminal = Terminal::start(command.env("NO_COLOR", "1"));
    terminal.wait_for("looking for members");
    terminal.press("who comes on Saturday?\r");
    let id = label_before(&mut terminal, "  you       who comes");
    assert_eq!(id.len(), 4, "{id}");
    terminal.press(&format!("/reply {id} so do I\r"));
    terminal.wait_for(&format!("you       to you {id}: so do I"));
    // The digits are completed, and a reaction without a sign is +.
    terminal.press("/rea\t");
    terminal.wait_for("> /react ");
    terminal.press(&format!("{}\t", &id[..3]));
    terminal.wait_for(&format!("> /react {id} "));
    terminal.press("\r");
    terminal.wait_for(&format!(
        "{id}  + 1 with yours  ← you: who comes on Saturday?"
    ));
    terminal.press(&format!("/react {id}\r"));
    terminal.wait_for("already");
    terminal.press("/search saturday\r");
    terminal.wait_for("who comes on Saturday?\r\n");
    terminal.press(&format!("/edit {id} who comes on Sunday?\r"));
    terminal.wait_for(&format!(
        "{id}  you edited this message: who comes on Sunday?"
    ));
    terminal.press(&format!("/show {id}\r"));
    terminal.wait_for("before it was edited:");
    terminal.wait_for("who comes on Saturday?");
    terminal.press(&format!("/edit {id}\r"));
    terminal.wait_for("needs more words after it");
    terminal.press(&format!("/delete {id}\r"));
    terminal.wait_for(&format!("{id}  you deleted this message"));
    terminal.press("/name Mika\r");
    terminal.wait_for("your name is Mika");
    terminal.press("/reply zzzz no\r");
    terminal.wait_for("there is no message zzzz on the screen");
    terminal.press("/mute nobody\r");
    terminal.wait_for("'nobody' is not an author's name or key");
    terminal.press("/leave\r");
    terminal.wait_for("you left #lobby; its messages stay here");
    let rest = terminal.wait_for("stopping");
    assert!(!rest.contains("you stay a member"), "{rest}");
    assert_eq!(terminal.end(), Some(0));

    let read = run(&mut home.kukuri(&["read", "lobby"]), "");
    read.check(0, &[]);
    assert!(read.out.contains("so do I"), "{read:#?}");
    let found = run(&mut home.kukuri(&["search", "so", "--topic", "lobby"]), "");
    assert!(found.out.contains("so do I"), "{found:#?}");
    run(&mut home.kukuri(&["topic", "show", "lobby"]), "").check(8, &["not joined"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_prompt_of_the_shell_says_that_a_topic_is_private() {
    let home = Home::new();
    run(&mut home.kukuri(&["topic", "create", "family"]), "").check(0, &[]);
    let mut terminal = Terminal::start_as("dumb", &mut home.kukuri(&["shell", "family"]));
    terminal.wait_for("#family (private)> ");
    terminal.press("exit\n");
    assert_eq!(terminal.end(), Some(0));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_private_topic_can_be_left_in_the_chat() {
    let home = Home::new();
    let create = ["topic", "create", "family"];
    run(&mut home.kukuri(&create), "").check(0, &[]);
    let mut command = home.kukuri(&["join", "family"]);
    let mut terminal = Terminal::start(command.env("NO_COLOR", "1"));
    terminal.wait_for("looking for members");
    terminal.press("hello\r");
    terminal.wait_for("you       hello");
    terminal.press("/leave yes\r");
    terminal.wait_for("you left #family; its messages stay here");
    assert_eq!(terminal.end(), Some(0));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_long_post_shows_its_begin_and_as_a_whole_on_demand() {
    let home = Home::new();
    run(&mut home.kukuri(&["topic", "join", "lobby"]), "").check(0, &[]);
    let text: Vec<String> = (1..=700).map(|n| format!("line {n}.")).collect();
    let post = ["post", "lobby", "-", "--wait", "0"];
    run(&mut home.kukuri(&post), &text.join("\n")).check(0, &[]);
    let mut command = home.kukuri(&["join", "lobby"]);
    let mut terminal = Terminal::start(command.env("NO_COLOR", "1"));
    let shown = terminal.wait_for("… 690 more lines: /show ");
    assert!(
        shown.contains("line 10.") && !shown.contains("line 11."),
        "{shown}"
    );
    terminal.press("/show last\r");
    terminal.wait_for("line 700.");
    terminal.press("/quit\r");
    assert_eq!(terminal.end(), Some(0));
    let mut command = home.kukuri(&["read", "lobby"]);
    let mut terminal = Terminal::start(command.env("NO_COLOR", "1"));
    terminal.wait_for("… 690 more lines: kukuri thread lobby ");
    assert_eq!(terminal.end(), Some(0));
    // Programs get all of it.
    let read = run(&mut home.kukuri(&["read", "lobby"]), "");
    assert!(read.out.contains("line 700."), "{read:#?}");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_terminal_that_can_only_print_gets_lines() {
    let home = Home::new();
    let mut terminal = Terminal::start_as("dumb", &mut home.kukuri(&["join", "lobby"]));
    terminal.wait_for("looking for members");
    terminal.press("hello\n");
    let seen = terminal.wait_for("you       hello");
    terminal.press("/help\n");
    terminal.wait_for("/reply ID TEXT");
    terminal.press("/quit\n");
    let rest = terminal.wait_for("stopping");
    assert!(!seen.contains('\x1b') && !rest.contains('\x1b'), "{seen:?}");
    assert_eq!(terminal.end(), Some(0));
    let mut terminal = Terminal::start_as("dumb", &mut home.kukuri(&["shell", "lobby"]));
    terminal.wait_for("#lobby> ");
    terminal.press("read\n");
    let seen = terminal.wait_for("you       hello");
    terminal.press("exit\n");
    assert!(!seen.contains('\x1b'), "{seen:?}");
    assert_eq!(terminal.end(), Some(0));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_typed_line_stays_whole_while_a_message_comes_in() {
    let home = Home::new();
    let other = Home::new();
    let mut terminal = Terminal::start(&mut home.kukuri(&["join", "lobby"]));
    terminal.wait_for("looking for members");
    terminal.press("/status\r");
    terminal.wait_for("others can set this node as a peer: ");
    terminal.wait_for("\r\n");
    // The line was read over by waiting for its end; ask again to read it.
    terminal.press("/status\r");
    terminal.wait_for("others can set this node as a peer: ");
    while !terminal.seen.contains("\r\n") {
        let bytes = terminal
            .bytes
            .recv_timeout(deadline())
            .expect("the rest of the line");
        terminal.seen.push_str(&String::from_utf8_lossy(&bytes));
    }
    let spec = terminal
        .seen
        .split("\r\n")
        .next()
        .expect("the line")
        .to_owned();

    terminal.press("明日 hal");
    terminal.wait_for("> 明日 hal\r\x1b[10C");
    let mut command = other.kukuri(&["join", "lobby"]);
    let said = run(command.env("KUKURI_NETWORK__PEERS", spec), "good morning\n");
    said.check(0, &[]);
    terminal.wait_for("good morning\r\n> 明日 hal\r\x1b[10C");
    terminal.press("lo\r");
    terminal.wait_for("you       明日 hallo");
    terminal.press("/quit\r");
    assert_eq!(terminal.end(), Some(0));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_colours_are_for_terminals_and_no_color_switches_them_off() {
    let home = Home::new();
    run(&mut home.kukuri(&["topic", "join", "lobby"]), "").check(0, &[]);
    let post = ["post", "lobby", "hello", "--wait", "0"];
    run(&mut home.kukuri(&post), "").check(0, &[]);
    let read = |name: &str, value: &str| {
        let mut command = home.kukuri(&["read", "lobby"]);
        let mut terminal = Terminal::start(command.env_remove("NO_COLOR").env(name, value));
        let seen = terminal.wait_for("hello");
        assert_eq!(terminal.end(), Some(0));
        seen
    };
    let seen = read("LANG", "C.UTF-8");
    assert!(seen.contains("\x1b[2m-- today "), "{seen:?}");
    let seen = read("LANG", "ja_JP.UTF-8");
    assert!(seen.contains("\x1b[2m-- 今日 "), "{seen:?}");
    let seen = read("NO_COLOR", "1");
    assert!(seen.contains("-- today "), "{seen:?}");
    assert!(!seen.contains('\x1b'), "{seen:?}");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_terminal_of_twenty_columns_shows_everything() {
    let home = Home::new();
    let text = "明日もう一度試します 👩‍👩‍👧 the weave pattern";
    for args in [
        &["topic", "join", "lobby"][..],
        &["post", "lobby", text, "--wait", "0"],
        &["kv", "put", "lobby", "config/colour", text, "--wait", "0"],
    ] {
        run(&mut home.kukuri(args), "").check(0, &[]);
    }
    for (args, parts) in [
        (
            &["topic", "list"][..],
            &["topic         #lobby", "last message  "][..],
        ),
        (&["topic", "show", "lobby"], &["lobby"]),
        (&["status"], &["lobby"]),
        (&["read", "lobby"], &["today", "明日もう一度"]),
        (&["search", "weave"], &["weave"]),
        (&["kv", "list", "lobby"], &["config/colour", "by"]),
        (&["kv", "get", "lobby", "config/colour"], &["明日もう一度"]),
        (
            &["kv", "why", "lobby", "config/colour"],
            &["config/colour = ", "by you"],
        ),
        (&["kv", "history", "lobby", "config/colour"], &["counts"]),
        (&["config", "show"], &["network.mode", "log.format"]),
        (&["explain", "lobby"], &["lobby"]),
    ] {
        for columns in [20, 1] {
            let mut terminal = Terminal::with_columns(columns, &mut home.kukuri(args));
            for part in parts {
                let at = format!("{args:?} at {columns} columns: {part}");
                terminal.wait_for(part);
                assert!(!terminal.seen.contains("panicked"), "{at}");
            }
            assert_eq!(terminal.end(), Some(0), "{args:?} at {columns} columns");
        }
    }
    let mut terminal = Terminal::with_columns(20, &mut home.kukuri(&["join", "lobby"]));
    terminal.wait_for("looking for members");
    terminal.press("/status\r");
    terminal.wait_for("listening on");
    terminal.press("明日 a line that is longer than the screen\r");
    terminal.wait_for("is longer than the\r\n  screen");
    terminal.press("/quit\r");
    assert_eq!(terminal.end(), Some(0));
}

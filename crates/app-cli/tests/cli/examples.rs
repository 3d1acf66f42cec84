//! The examples of the README, the guide and the help, each page on a new profile, as they stand.
//!
//! They are taken from the files: a fenced block without a language holds commands, one marked
//! `text` what a program prints. In a block with `$ ` only the lines behind it are commands, and an
//! id in what the page shows stands for the one that came in its place.
//!
//! A page may show only some lines of the output. Those that the README shows must really come.
//!
//! Commands that only the test needs stand in an HTML comment, between a line `<!-- set-up` and a
//! line `-->`. They run at their place in the page, and the Japanese page does not repeat them.

use std::{
    collections::HashMap,
    fs,
    io::{BufRead as _, BufReader},
    os::unix::process::CommandExt as _,
    panic::resume_unwind,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    sync::{Mutex, mpsc},
    thread::{self, ScopedJoinHandle},
    time::{Duration, Instant},
};

use kukuri_application::testing::deadline;
use rustix::process::{Pid, Signal, kill_process_group};

use crate::{
    key_file,
    program::{Home, write_private},
    samples::{noise, picture},
};

/// Commands that are not run here, by a part of them, and why.
const NOT_HERE: [(&str, &str); 38] = [
    (
        "kv mirror",
        "it needs other machines, as the tests of a fleet have",
    ),
    ("mailbox family --on", "it asks public servers"),
    ("wss://", "it calls another machine"),
    ("mailbox family --accept", "it needs another member"),
    ("cargo ", "it builds the program"),
    (
        "kukuri demo",
        "it has a test of its own, and --internet asks public servers",
    ),
    ("docker compose", "`cargo xtask compose` has the containers"),
    ("up --port", "it listens on all interfaces"),
    ("network.peers=", "it calls another machine"),
    ("network.relays=", "it calls another machine"),
    ("iroh-relay --config-path", "it is a program of others"),
    ("update-desktop-database", "it is a program of others"),
    (
        "identity export > ",
        "it asks for a passphrase on the terminal",
    ),
    ("identity export --nsec", "it asks on the terminal"),
    (
        "identity import",
        "it asks on the terminal, or needs a copy",
    ),
    ("identity move", "there is no keyring"),
    (
        "/media/usb/",
        "there is no such disk, and it asks for a passphrase on the terminal",
    ),
    ("family.invite", "it needs somebody who invites"),
    ("topic remove team", "it needs another member"),
    ("topic confirm team", "it needs another member"),
    ("--all-clear", "it needs another member"),
    ("--skip ken", "it needs another member"),
    ("device add", "it waits for another device"),
    ("web --open", "it starts a browser"),
    ("web add", "it listens on all interfaces"),
    ("web site", "it needs the files of a package"),
    ("web rename", "it needs a browser"),
    ("web remove phone", "it needs a browser"),
    ("device accept", "it needs another device"),
    ("device remove", "it needs another device"),
    ("--device 3f3f3f3f", "it needs another device"),
    ("admin add team", "it needs another member"),
    ("kukuri talk", "it needs another person"),
    ("kukuri sync", "it needs another member"),
    (" --fresh", "it needs another member"),
    ("@henrik", "it needs another person"),
    ("--from family", "it needs another member"),
    ("--request 3f3f3f3f", "it needs somebody who invites"),
];

/// The folder of the default profile on Linux, below the reader's home.
const DEFAULT_PROFILE: &str = ".local/share/kukuri/default";

/// What a user has before they read the page.
const FILES: [(&str, &str); 8] = [
    ("sensor.log", "21.5\n"),
    ("lab.secret", "0123456789abcdef0123456789abcdef\n"),
    ("lines.txt", "one\ntwo\n"),
    ("logo.png", "\u{1}\u{2}"),
    ("motd.txt", "Maintenance on Sunday.\nBring cables.\n"),
    ("commands.txt", "post hello\nadd config/colour indigo\n"),
    ("values.jsonl", "{\"key\":\"a\",\"value\":\"b\"}\n"),
    (".export-passphrase", "correct horse\n"),
];

/// Programs of the user's that an example names.
const PROGRAMS: [(&str, &str); 3] = [
    ("run-the-backup", "exit 0"),
    ("notify-send", "exit 0"),
    ("an-editor", "echo correct horse > \"$1\""),
];

/// An example, with what the page shows below it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct Example {
    command: String,
    shown: Vec<String>,
}

/// The examples between the fences of a page, and its hidden set-up commands.
fn of_page(page: &str) -> Vec<Example> {
    let mut examples = Vec::new();
    let mut lines = page.lines();
    while let Some(line) = lines.next() {
        let (end, is_run) = match line.strip_prefix("```") {
            Some(language) => ("```", language.is_empty()),
            None if line == "<!-- set-up" => ("-->", true),
            None => continue,
        };
        let block: Vec<&str> = lines.by_ref().take_while(|line| *line != end).collect();
        if is_run {
            examples.extend(of_block(&block));
        }
    }
    examples
}

fn of_block(block: &[&str]) -> Vec<Example> {
    let is_session = block.iter().any(|line| line.starts_with("$ "));
    let mut examples: Vec<Example> = Vec::new();
    let mut goes_on = false;
    for line in block {
        let command = if is_session {
            line.strip_prefix("$ ")
        } else {
            Some(*line)
        };
        match (examples.last_mut(), command) {
            (Some(last), _) if goes_on => {
                last.command.push('\n');
                last.command.push_str(line);
            }
            (_, Some(command)) => examples.push(Example {
                command: command.to_owned(),
                shown: Vec::new(),
            }),
            (Some(last), None) => last.shown.push((*line).to_owned()),
            (None, None) => panic!("output without a command: {line}"),
        }
        let end = line.trim_end();
        goes_on = command.is_some() || goes_on;
        goes_on &= end.ends_with(['|', '\\']) || end.ends_with("&&");
    }
    examples
}

/// The examples of each command's help, as the reference has them.
fn of_help(page: &str) -> Vec<(String, Vec<Example>)> {
    let parts = page.split("\n##").skip(1);
    let help = parts.filter_map(|part| {
        let name = part.trim_start_matches('#').lines().next()?.trim();
        let examples = part.split_once("\nExamples:\n")?.1;
        let examples = examples.lines().take_while(|line| line.starts_with("  "));
        let examples: Vec<&str> = examples.map(str::trim).collect();
        Some((name.to_owned(), of_block(&examples)))
    });
    help.collect()
}

/// A new profile on a machine without a keyring.
struct Reader {
    home: Home,
    /// What `export` set.
    exported: Vec<String>,
    /// The ids that came in place of those that the page shows.
    ids: HashMap<String, String>,
    behind: Vec<Group>,
    /// Whether each line that the page shows must be in the output.
    checks_output: bool,
}

/// A process with all that it started; it ends with this.
struct Group(Child);

impl Group {
    fn signal(&self, signal: Signal) {
        let id = i32::try_from(self.0.id()).ok().and_then(Pid::from_raw);
        // A process that has ended needs no signal.
        let _ = kill_process_group(id.expect("a process"), signal);
    }
}

impl Drop for Group {
    fn drop(&mut self) {
        self.signal(Signal::KILL);
        // Only so that no zombie stays; how it ended does not matter.
        let _ = self.0.wait();
    }
}

impl Reader {
    fn new(checks_output: bool) -> Self {
        // A reader's profile is not in the folder that `Home` would prepare.
        let home = Home::at_full_cost();
        key_file::write_cheap(&home.beside(DEFAULT_PROFILE));
        for (name, text) in FILES {
            write_private(&home.beside(name), text);
        }
        for (name, bytes) in [
            ("heron.jpg", picture(false)),
            ("me.jpg", picture(false)),
            ("manual.pdf", noise(100_000)),
        ] {
            fs::write(home.beside(name), bytes).expect("written");
        }
        write_private(&home.beside(".kukuri-passphrase"), "correct horse\n");
        let programs = home.beside("bin");
        fs::create_dir(&programs).expect("made");
        for (name, text) in PROGRAMS {
            program(&programs.join(name), text);
        }
        let kukuri = Path::new(env!("CARGO_BIN_EXE_kukuri"));
        std::os::unix::fs::symlink(kukuri, programs.join("kukuri")).expect("linked");
        Self {
            home,
            exported: Vec::new(),
            ids: HashMap::new(),
            behind: Vec::new(),
            checks_output,
        }
    }

    fn shell(&self, command: &str) -> Command {
        let known = self.home.kukuri(&[]);
        let mut shell = Command::new("bash");
        let exported = self.exported.join("\n");
        let script = format!("set -o pipefail\n{exported}\n{command}");
        shell.args(["-c", &script]).process_group(0);
        for (name, value) in known.get_envs() {
            match value {
                Some(value) => shell.env(name, value),
                None => shell.env_remove(name),
            };
        }
        let path = std::env::var("PATH").unwrap_or_default();
        let programs = self.home.beside("bin");
        let folder = programs.parent().expect("a folder").to_owned();
        shell
            // A reader has profiles, and no folder for one of them.
            .env_remove("KUKURI_HOME")
            .env("PATH", format!("{}:{path}", programs.display()))
            .env("EDITOR", "an-editor")
            .current_dir(folder)
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        for name in [
            "XDG_CONFIG_HOME",
            "XDG_DATA_HOME",
            "XDG_STATE_HOME",
            "XDG_RUNTIME_DIR",
        ] {
            shell.env_remove(name);
        }
        shell
    }

    /// Runs an example; an error says how it ended otherwise than the page tells.
    fn run(&mut self, example: &Example) -> Result<(), String> {
        let mut command = example.command.clone();
        // Unless a node runs, no member comes to fetch a file, and the command would wait half a minute.
        let sends_file = command.contains("--attach") || command.contains("--file manual.pdf");
        if sends_file && self.behind.is_empty() && !command.contains("--wait") {
            command = command
                .replacen("kukuri post", "kukuri post --wait 0", 1)
                .replacen("kukuri kv put", "kukuri kv put --wait 0", 1);
        }
        for (shown, came) in &self.ids {
            command = command.replace(shown, came);
        }
        // A file that the page shows is the reader's.
        if let Some(name) = command.strip_prefix("cat ").filter(|it| !it.contains('|')) {
            let text = example.shown.join("\n");
            write_private(&self.home.beside(name), &format!("{text}\n"));
        }
        if command.starts_with("export ") {
            self.exported.push(command);
            return Ok(());
        }
        if let Some(behind) = command.strip_suffix('&') {
            let child = self.shell(behind).spawn().expect("it starts");
            self.behind.push(Group(child));
            // The next command needs the node, so the test waits until it is up.
            let end = Instant::now() + deadline();
            while behind.contains("kukuri up") && !self.has_node() {
                if Instant::now() > end {
                    return Err(format!("{command}\nno node came up"));
                }
            }
            return Ok(());
        }
        let mut group = Group(self.shell(&command).spawn().expect("it starts"));
        let lines = lines_of(&mut group.0);
        let is_lasting = lasts(&command);
        let end = Instant::now() + deadline();
        let mut said = Vec::new();
        let mut is_interrupted = false;
        let status = loop {
            // What lasts has begun when it says something, or its node answers.
            match lines.recv_timeout(Duration::from_millis(20)) {
                Ok(line) => said.push(line),
                Err(_) if Instant::now() > end => {
                    return Err(format!("{command}\ndoes not end: {said:#?}"));
                }
                Err(_) => {}
            }
            let has_begun = || !said.is_empty() || self.behind.is_empty() && self.has_node();
            if is_lasting && !is_interrupted && has_begun() {
                group.signal(Signal::INT);
                is_interrupted = true;
            }
            if let Some(status) = group.0.try_wait().expect("a child") {
                break status;
            }
        };
        said.extend(lines.iter());
        let is_refused = example.shown.iter().any(|line| line.starts_with("error:"));
        let is_right = match status.code() {
            Some(0) => !is_refused,
            Some(130) => is_lasting,
            Some(_) => is_refused,
            // The shell itself may take the signal.
            None => is_lasting,
        };
        if !is_right {
            return Err(format!("{command}\n{status}: {said:#?}"));
        }
        if self.checks_output
            && let Some(line) = first_missing(&example.shown, &said)
        {
            return Err(format!("{command}\ndoes not print \"{line}\": {said:#?}"));
        }
        self.learn_ids(&example.shown, &said);
        Ok(())
    }

    /// Whether a node of the reader answers.
    fn has_node(&self) -> bool {
        let asked = self
            .shell("kukuri status --json")
            .output()
            .expect("it runs");
        let status: serde_json::Value = serde_json::from_slice(&asked.stdout).unwrap_or_default();
        status["pid"].is_u64()
    }

    fn learn_ids(&mut self, shown: &[String], said: &[String]) {
        let shown = ids_in(shown);
        let said = ids_in(said);
        for (shown, came) in shown.into_iter().zip(said) {
            self.ids.entry(shown).or_insert(came);
        }
    }
}

fn program(path: &PathBuf, text: &str) {
    use std::os::unix::fs::PermissionsExt as _;
    fs::write(path, format!("#!/bin/sh\n{text}\n")).expect("written");
    fs::set_permissions(path, fs::Permissions::from_mode(0o700)).expect("set");
}

fn lines_of(child: &mut Child) -> mpsc::Receiver<String> {
    let (sender, lines) = mpsc::channel();
    let out = child.stdout.take().expect("piped");
    let err = child.stderr.take().expect("piped");
    let ends: [Box<dyn std::io::Read + Send>; 2] = [Box::new(out), Box::new(err)];
    for end in ends {
        let sender = sender.clone();
        thread::spawn(move || {
            for line in BufReader::new(end).lines().map_while(Result::ok) {
                if sender.send(line).is_err() {
                    return;
                }
            }
        });
    }
    lines
}

/// Whether a command goes on until its user ends it.
fn lasts(command: &str) -> bool {
    let parts = ["kukuri up", "--follow", "kv watch", "tail -f", " up"];
    parts.iter().any(|part| command.contains(part))
}

/// The first line that a page shows and the program did not print. Sizes in brackets may differ.
fn first_missing<'a>(shown: &'a [String], said: &[String]) -> Option<&'a String> {
    fn without_size(line: &str) -> &str {
        line.split_once(" (").map_or(line, |(before, _)| before)
    }
    shown
        .iter()
        .find(|line| !said.iter().any(|it| without_size(it) == without_size(line)))
}

/// The words of eight hexadecimal digits that stand for something.
fn ids_in(lines: &[String]) -> Vec<String> {
    let words = lines.iter().flat_map(|line| line.split_whitespace());
    let is_id = |word: &&str| word.len() == 8 && word.bytes().all(|b| b.is_ascii_hexdigit());
    words.filter(is_id).map(str::to_owned).collect()
}

/// A page, or a part of one, that a reader with a new profile works through.
struct Reading {
    name: String,
    /// The topics that they have joined before.
    joined: &'static [&'static str],
    examples: Vec<Example>,
    checks_output: bool,
}

impl Reading {
    /// The examples that do not run.
    fn failures(self) -> Vec<String> {
        let name = &self.name;
        assert!(!self.examples.is_empty(), "{name} has no examples");
        let mut reader = Reader::new(self.checks_output);
        let join = self.joined.iter().map(|topic| Example {
            command: format!("kukuri topic join {topic}"),
            shown: Vec::new(),
        });
        let mut failures = Vec::new();
        for example in join.chain(self.examples) {
            let why = NOT_HERE
                .iter()
                .find(|(part, _)| example.command.contains(part));
            if why.is_none() {
                eprintln!("{name}: {}", example.command);
                if let Err(failure) = reader.run(&example) {
                    failures.push(format!("{name}: {failure}"));
                }
            }
        }
        failures
    }
}

/// Readers at the same time. Most commands wait a moment for a member, and need no processor then.
const READERS: usize = 6;

/// Lets readers work through all of these.
fn failures(readings: Vec<Reading>) -> Vec<String> {
    let readings = Mutex::new(readings);
    let next = || readings.lock().expect("no reader panicked here").pop();
    let read = || {
        let mut failures = Vec::new();
        while let Some(reading) = next() {
            failures.extend(reading.failures());
        }
        failures
    };
    thread::scope(|scope| {
        let readers: Vec<_> = (0..READERS).map(|_| scope.spawn(read)).collect();
        let ended = readers.into_iter().map(ScopedJoinHandle::join);
        ended
            .flat_map(|failures| failures.unwrap_or_else(|panic| resume_unwind(panic)))
            .collect()
    })
}

#[track_caller]
fn assert_all_run(failures: &[String]) {
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

pub fn page(path: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../..")
        .join(path);
    fs::read_to_string(path).expect("the page is there")
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_those_of_the_readme_and_the_guide_run() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let guide = fs::read_dir(root.join("docs/guide")).expect("the guide is there");
    let guide = guide.map(|page| page.expect("readable").path());
    let readme = ["README.md", "README.ja.md"].map(|name| root.join(name));
    let readings = readme.into_iter().chain(guide).map(|path| Reading {
        name: path.display().to_string(),
        joined: &[],
        examples: of_page(&fs::read_to_string(&path).expect("readable")),
        checks_output: path.ends_with("README.md"),
    });
    // One of the pages is a list of the others.
    let readings = readings.filter(|reading| !reading.examples.is_empty());
    let readings: Vec<Reading> = readings.collect();
    assert!(readings.len() > 6, "the pages were not understood");
    assert_all_run(&failures(readings));
}

#[test]
#[ignore = "takes minutes: cargo xtask release-check heavy"]
fn heavy_those_of_the_help_run() {
    let help = of_help(&page("docs/reference/cli.md"));
    assert!(help.len() > 30, "the page was not understood");
    let readings = help.into_iter().map(|(name, examples)| Reading {
        name,
        // The topics of which the help speaks. Its examples are for members.
        joined: &["lobby", "home-lab"],
        examples,
        checks_output: false,
    });
    assert_all_run(&failures(readings.collect()));
}

#[test]
fn every_exception_is_still_an_example() {
    let guide = [
        "first-steps",
        "how-members-are-found",
        "install",
        "operators",
    ];
    let guide = guide.map(|name| format!("docs/guide/{name}.md"));
    let pages = guide.iter().map(String::as_str);
    let pages = pages.chain(["README.md", "docs/reference/cli.md"]);
    let all: String = pages.map(page).collect();
    for (part, why) in NOT_HERE {
        assert!(all.contains(part), "{part} ({why}) is no example any more");
    }
}

/// The commands in all fenced blocks of a page, also in those that no test runs.
fn commands_of(page: &str) -> Vec<String> {
    let blocks = page.split("```").skip(1).step_by(2);
    let examples = blocks.flat_map(|block| {
        // The first line names the language.
        let lines: Vec<&str> = block.lines().skip(1).collect();
        of_block(&lines)
    });
    examples.map(|example| example.command).collect()
}

/// So the tests of the English pages hold for the Japanese ones too.
#[test]
fn the_japanese_pages_have_the_commands_of_the_english_ones() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    let readme = page("README.ja.md");
    let mut compared = 0;
    for file in fs::read_dir(root.join("docs/ja")).expect("the pages are there") {
        let name = file.expect("readable").file_name();
        let name = name.to_string_lossy();
        let path = format!("docs/ja/{name}");
        let english = commands_of(&page(&format!("docs/guide/{name}")));
        assert_eq!(commands_of(&page(&path)), english, "{path}");
        assert!(readme.contains(&path), "README.ja.md lacks {path}");
        compared += english.len();
    }
    assert!(compared > 40, "the pages were not understood");
}

#[test]
fn a_block_is_read_as_its_reader_does() {
    let example = |command: &str, shown: &[&str]| Example {
        command: command.to_owned(),
        shown: shown.iter().map(|line| (*line).to_owned()).collect(),
    };
    let page =
        "a\n```\none |\n  two\nthree\n```\n```text\nno\n```\n```\n$ four &&\n  five\nsix\n```\n";
    let expected = [
        example("one |\n  two", &[]),
        example("three", &[]),
        example("four &&\n  five", &["six"]),
    ];
    assert_eq!(of_page(page), expected);
}

#[test]
fn a_shown_line_must_be_printed_but_its_size_may_differ() {
    let said = ["copying", "saved a.jpg (1 kB)"].map(str::to_owned);
    let shown = ["saved a.jpg (213 kB)", "everybody has it"].map(str::to_owned);
    assert_eq!(first_missing(&shown[..1], &said), None);
    assert_eq!(first_missing(&shown, &said), Some(&shown[1]));
}

#[test]
fn hidden_set_up_runs_in_its_place_and_needs_no_translation() {
    let page = "```\none\n```\n<!-- set-up\ntwo --yes\n-->\n<!--\na remark\n-->\n```\nthree\n```\n";
    let run: Vec<String> = of_page(page).into_iter().map(|it| it.command).collect();
    assert_eq!(run, ["one", "two --yes", "three"]);
    assert_eq!(commands_of(page), ["one", "three"]);
}

//! Starting the program in a throw-away home, and reading what it says while it runs.

use std::{
    ffi::OsString,
    fs,
    io::{BufRead as _, BufReader, Read, Write as _},
    path::{Path, PathBuf},
    process::{Child, ChildStdin, Command, ExitStatus, Stdio},
    sync::{Once, mpsc},
    time::{Duration, Instant},
};

use kukuri_application::testing::{deadline, eventually_blocking};
use serde_json::Value;
use tempfile::TempDir;

use crate::key_file;

/// A folder for one profile.
pub struct Home {
    folder: TempDir,
    /// Writes the cheap key file; `None` if the program makes its own.
    cheap_keys: Option<Once>,
    /// The program, after what starts it.
    program: Vec<OsString>,
    /// How its clock differs, as `faketime` takes it: `+15m`.
    pub clock_shift: Option<&'static str>,
}

impl Home {
    /// An empty home whose passphrase is in a file beside it. The first call of [`Home::kukuri`] gives it a
    /// cheap key file without keys, unless it has keys or another passphrase by then.
    pub fn new() -> Self {
        Self {
            cheap_keys: Some(Once::new()),
            ..Self::at_full_cost()
        }
    }

    /// The same without the cheap key file: only the program makes the folder and what is in it.
    pub fn at_full_cost() -> Self {
        let home = Self {
            folder: tempfile::tempdir().expect("a temporary folder"),
            cheap_keys: None,
            clock_shift: None,
            program: vec![env!("CARGO_BIN_EXE_kukuri").into()],
        };
        write_private(&home.passphrase(), key_file::PASSPHRASE);
        home
    }

    /// The same for the program of another system, which `cargo xtask windows` or `arm` has built.
    #[cfg(target_os = "linux")]
    pub fn foreign() -> Self {
        let program = std::env::var_os("KUKURI_TEST_FOREIGN").expect("xtask names the program");
        let runner = std::env::var_os("KUKURI_TEST_RUNNER");
        Self {
            program: runner.into_iter().chain([program]).collect(),
            ..Self::at_full_cost()
        }
    }

    pub fn path(&self) -> PathBuf {
        self.folder.path().join("home")
    }

    pub fn passphrase(&self) -> PathBuf {
        self.folder.path().join("passphrase")
    }

    pub fn beside(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// This profile for a node in the test's own process, with the settings that the program gets.
    pub fn place(&self) -> kukuri_wiring::Place {
        let flags = vec![
            "keyring.store=file".to_owned(),
            format!("keyring.passphrase_file={}", self.passphrase().display()),
            "network.mode=serverless".to_owned(),
            "network.bind=127.0.0.1:0".to_owned(),
            "network.port_mapping=false".to_owned(),
            "discovery.mdns.enabled=false".to_owned(),
            "discovery.dht.enabled=false".to_owned(),
        ];
        let folder = kukuri_node::Home::locate(Some(&self.path()), "default").expect("a home");
        let nobody = std::sync::Arc::new(kukuri_wiring::Nobody);
        kukuri_wiring::Place::of(folder, flags, "kukuri", nobody).expect("valid settings")
    }

    /// The address of a session bus that is not there.
    pub fn no_bus(&self) -> String {
        format!("unix:path={}", self.beside("no-bus").display())
    }

    /// `kukuri` with these arguments in this home, without a keyring and without a passphrase.
    pub fn bare(&self, args: &[&str]) -> Command {
        let mut command = Command::new(&self.program[0]);
        command.args(&self.program[1..]);
        for (name, _) in std::env::vars_os() {
            let name = name.to_string_lossy().into_owned();
            let is_proxy = name.to_uppercase().ends_with("_PROXY");
            if is_proxy
                || name.starts_with("KUKURI_")
                || name.starts_with("DHT_")
                || name == "RUST_LOG"
            {
                command.env_remove(name);
            }
        }
        if let Some(shift) = self.clock_shift {
            command
                .env("LD_PRELOAD", "/usr/$LIB/faketime/libfaketime.so.1")
                .env("FAKETIME", shift)
                .env("FAKETIME_DONT_FAKE_MONOTONIC", "1");
        }
        command
            .args(args)
            .env("KUKURI_HOME", self.path())
            .env("KUKURI_NETWORK__MODE", "serverless")
            .env("KUKURI_NETWORK__BIND", "127.0.0.1:0")
            .env("KUKURI_NETWORK__PORT_MAPPING", "false")
            .env("KUKURI_DISCOVERY__MDNS__ENABLED", "false")
            .env("KUKURI_DISCOVERY__DHT__ENABLED", "false")
            .env("HOME", self.folder.path())
            // No test reaches the keyring of its user.
            .env("DBUS_SESSION_BUS_ADDRESS", self.no_bus())
            .env("DBUS_SYSTEM_BUS_ADDRESS", self.no_bus())
            .env("TZ", "UTC")
            .env_remove("LC_ALL")
            .env_remove("LC_MESSAGES")
            .env("LANG", "C.UTF-8");
        command
    }

    /// `kukuri` with these arguments in this home, whose keys a file holds.
    pub fn kukuri(&self, args: &[&str]) -> Command {
        if let Some(cheap_keys) = &self.cheap_keys {
            cheap_keys.call_once(|| {
                let passphrase = fs::read_to_string(self.passphrase());
                if passphrase.is_ok_and(|text| text == key_file::PASSPHRASE) {
                    key_file::write_cheap(&self.path());
                }
            });
        }
        let mut command = self.bare(args);
        command
            .env("KUKURI_KEYRING__STORE", "file")
            .env("KUKURI_KEYRING__PASSPHRASE_FILE", self.passphrase());
        command
    }
}

pub fn write_private(path: &Path, text: &str) {
    fs::write(path, text).expect("written");
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        fs::set_permissions(path, fs::Permissions::from_mode(0o600)).expect("set");
    }
}

/// What a program that ended said.
#[derive(Debug)]
pub struct Said {
    pub code: Option<i32>,
    pub out: String,
    pub err: String,
}

impl Said {
    #[track_caller]
    pub fn check(&self, code: i32, parts_of_err: &[&str]) {
        assert_eq!(self.code, Some(code), "{self:#?}");
        for part in parts_of_err {
            assert!(self.err.contains(part), "{part:?} is missing: {self:#?}");
        }
    }
}

/// Whether the database in this folder, which nobody uses now, is sound.
#[cfg(unix)]
#[track_caller]
pub fn check_integrity(folder: &Path) {
    use kukuri_application::ports::EventStore as _;
    use kukuri_infra_db::{Database, OpenOptions};
    use kukuri_node::platform::SystemClock;

    let runtime = tokio::runtime::Runtime::new().expect("a runtime");
    runtime.block_on(async {
        let clock = std::sync::Arc::new(SystemClock::start());
        let path = folder.join("kukuri.db");
        let database = Database::open(&path, OpenOptions::default(), clock).await;
        let database = database.expect("it opens");
        database.check_integrity().await.expect("sound");
        database.close().await.expect("closed");
    });
}

/// Runs a program to its end with this standard input.
pub fn run(command: &mut Command, input: &str) -> Said {
    let mut running = Running::start(command);
    running.type_text(input);
    running.end()
}

/// The same command, started by a line of shell in which it is `"$0" "$@"`.
#[cfg(unix)]
pub fn through_shell(command: &Command, line: &str) -> Command {
    let mut shell = Command::new("sh");
    shell.args(["-c", line]);
    append(&mut shell, command);
    shell
}

/// Puts a command with its variables behind the arguments of another, which starts it.
#[cfg(unix)]
pub fn append(starter: &mut Command, command: &Command) {
    starter.arg(command.get_program()).args(command.get_args());
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => starter.env(name, value),
            None => starter.env_remove(name),
        };
    }
}

/// Starts a command whose input and outputs are pipes.
pub fn piped(command: &mut Command) -> Child {
    command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("it starts")
}

/// A program that runs; it is killed when it is dropped.
pub struct Running {
    child: Child,
    input: Option<ChildStdin>,
    lines: mpsc::Receiver<String>,
    out: Vec<String>,
}

impl Running {
    pub fn start(command: &mut Command) -> Self {
        let mut child = piped(command);
        let out = child.stdout.take().expect("piped");
        let (sender, lines) = mpsc::channel();
        std::thread::spawn(move || {
            for line in BufReader::new(out).lines().map_while(Result::ok) {
                if sender.send(line).is_err() {
                    return;
                }
            }
        });
        let input = child.stdin.take();
        Self {
            child,
            input,
            lines,
            out: Vec::new(),
        }
    }

    /// Writes to its standard input.
    pub fn type_text(&mut self, text: &str) {
        if let Some(input) = &mut self.input {
            // A program that ended before is judged by what it said.
            let _ = input
                .write_all(text.as_bytes())
                .and_then(|()| input.flush());
        }
    }

    /// Waits for a line of its output that contains this.
    #[track_caller]
    pub fn wait_for(&mut self, part: &str) -> String {
        let end = Instant::now() + deadline();
        loop {
            let left = end.saturating_duration_since(Instant::now());
            match self.lines.recv_timeout(left) {
                Ok(line) => {
                    self.out.push(line.clone());
                    if line.contains(part) {
                        return line;
                    }
                }
                Err(_) => panic!("{part:?} did not come; so far: {:#?}", self.out),
            }
        }
    }

    /// The id of its process.
    #[cfg(target_os = "linux")]
    pub fn id(&self) -> u32 {
        self.child.id()
    }

    #[cfg(unix)]
    pub fn signal(&self, signal: rustix::process::Signal) {
        let pid = i32::try_from(self.child.id()).expect("a process id");
        let pid = rustix::process::Pid::from_raw(pid).expect("a process id");
        rustix::process::kill_process(pid, signal).expect("it runs");
    }

    /// Ends it by Ctrl-C. On Windows that would reach all programs of the console, so it is killed.
    #[track_caller]
    #[cfg_attr(unix, expect(unused_mut))]
    pub fn stop(mut self) -> Said {
        #[cfg(unix)]
        self.signal(rustix::process::Signal::INT);
        #[cfg(windows)]
        self.child.kill().expect("it runs");
        self.end()
    }

    /// Stops it, and expects the exit code 0. On Windows a killed program has no code of its own.
    #[track_caller]
    pub fn stop_cleanly(self) {
        let said = self.stop();
        if cfg!(unix) {
            said.check(0, &[]);
        }
    }

    /// Closes its standard input and waits for its end.
    #[track_caller]
    pub fn end(mut self) -> Said {
        drop(self.input.take());
        let status = self.wait();
        let mut err = String::new();
        let mut pipe = self.child.stderr.take().expect("piped");
        pipe.read_to_string(&mut err).expect("readable");
        self.out.extend(self.lines.iter());
        Said {
            code: status.code(),
            out: self.out.join("\n"),
            err,
        }
    }

    /// Waits for its end.
    #[track_caller]
    pub fn wait(&mut self) -> ExitStatus {
        let end = Instant::now() + deadline();
        while Instant::now() < end {
            if let Some(status) = self.child.try_wait().expect("a child") {
                return status;
            }
            std::thread::sleep(Duration::from_millis(10));
        }
        panic!("it did not end: {:#?}", self.out);
    }
}

impl Drop for Running {
    fn drop(&mut self) {
        // It has ended already, mostly.
        let _ = self.child.kill();
        // Only so that no zombie stays; how it ended does not matter.
        let _ = self.child.wait();
    }
}

/// Runs `kukuri` with these arguments in a home.
pub fn says(home: &Home, args: &[&str]) -> Said {
    run(&mut home.kukuri(args), "")
}

/// Like [`says`], for a command that needs a passphrase of its own. It gets that of the home.
pub fn says_sealing(home: &Home, args: &[&str]) -> Said {
    let mut command = home.kukuri(args);
    run(command.arg("--passphrase-file").arg(home.passphrase()), "")
}

/// What a command prints as JSON.
#[track_caller]
pub fn json_of(home: &Home, args: &[&str]) -> Value {
    let said = says(home, &[args, &["--json"]].concat());
    said.check(0, &[]);
    serde_json::from_str(&said.out).expect("one document")
}

/// Starts a node that stays up.
pub fn up(home: &Home) -> Running {
    let mut node = Running::start(&mut home.kukuri(&["up"]));
    node.wait_for("Ctrl-C");
    node
}

/// Waits until something is so.
#[track_caller]
pub fn until(what: &str, is_so: impl Fn() -> bool) {
    eventually_blocking(what, || is_so().then_some(()));
}

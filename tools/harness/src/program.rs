//! The program `kukuri` as a person runs it, each time on a machine of its own.
//!
//! Owns the profile's folder, its settings, and the node that `kukuri up` is. Requests go through
//! the control socket, which reaches over the border of a network namespace. Must never run outside
//! one: a node asks public hosts by default.

use std::{
    collections::BTreeMap,
    fs::{self, DirBuilder, File, Permissions},
    os::unix::fs::{DirBuilderExt as _, PermissionsExt as _},
    path::{Path, PathBuf},
    process::Stdio,
    time::{Duration, Instant},
};

use anyhow::{Context as _, bail, ensure};
use kukuri_application::{testing::deadline, views::PeerView};
use kukuri_domain::{EventId, TopicName, peer::PeerSpec};
use kukuri_node::{Client, client::PAGE_POSTS_MAX, control, home::Home};
use rustix::process::{Pid, Signal, kill_process};
use tempfile::TempDir;
use tokio::{
    process::{Child, Command},
    time::{sleep, timeout},
};

use crate::{
    netns::{Namespace, command_in},
    node::eventually,
    script::Killed,
};

/// What gives a program another clock. The system's loader knows the folder.
const FAKE_CLOCK: &str = "/usr/$LIB/faketime/libfaketime.so.1";

const PASSPHRASE_FILE: &str = "passphrase";

/// The files of a profile with a cheap key file; `cheap_keys/README.md` describes them.
const CHEAP_KEYS: [(&str, &[u8]); 2] = [
    ("vault", include_bytes!("../cheap_keys/vault.bin")),
    ("identity", include_bytes!("../cheap_keys/identity.json")),
];

/// Pause between two looks for a node that starts.
const POLL: Duration = Duration::from_millis(20);

/// A profile on a machine, and its node while that runs. Dropping it kills the node and removes the
/// folder.
pub struct Kukuri {
    // Dropped first: a node writes into the folder.
    node: Option<Running>,
    machine: String,
    folder: TempDir,
    home: PathBuf,
    settings: BTreeMap<String, String>,
    variables: BTreeMap<String, String>,
    clock: Option<String>,
    program: Option<PathBuf>,
    keeps_full_cost: bool,
    /// The address of the session bus; nothing is there unless a keyring is tried.
    bus: String,
}

struct Running {
    client: Client,
    child: Killed,
}

/// What a command said that has ended.
#[derive(Debug, Clone)]
pub struct Said {
    /// Its exit code; `None` if a signal ended it.
    pub code: Option<i32>,
    /// Its standard output.
    pub out: String,
    /// Its standard error.
    pub err: String,
}

impl Kukuri {
    /// An empty profile, whose keys a passphrase seals. Settings are keys of the configuration with
    /// their values. Its first command finds a cheap key file, see [`write_cheap_keys`].
    ///
    /// # Errors
    /// When its folder cannot be made.
    pub fn new(machine: &Namespace, settings: &[(&str, &str)]) -> anyhow::Result<Self> {
        let folder = tempfile::Builder::new().prefix("kukuri-lab-").tempdir()?;
        let passphrase = folder.path().join(PASSPHRASE_FILE);
        fs::write(&passphrase, "correct horse\n")?;
        fs::set_permissions(&passphrase, Permissions::from_mode(0o600))?;
        let no_bus = folder.path().join("no-bus");
        let mut profile = Self {
            node: None,
            machine: machine.name().to_owned(),
            home: folder.path().join("home"),
            folder,
            settings: BTreeMap::new(),
            variables: BTreeMap::new(),
            clock: None,
            program: None,
            keeps_full_cost: false,
            bus: format!("unix:path={}", no_bus.display()),
        };
        profile.set("keyring.store", "file");
        profile.set("keyring.passphrase_file", &passphrase.to_string_lossy());
        profile.set("network.port_mapping", "false");
        for (key, value) in settings {
            profile.set(key, value);
        }
        Ok(profile)
    }

    /// Changes a setting from the next start on.
    pub fn set(&mut self, key: &str, value: &str) {
        self.settings.insert(key.to_owned(), value.to_owned());
    }

    /// Leaves a setting to the program from the next start on.
    pub fn unset(&mut self, key: &str) {
        self.settings.remove(key);
    }

    /// Sets an environment variable from the next start on.
    pub fn set_variable(&mut self, name: &str, value: &str) {
        self.variables.insert(name.to_owned(), value.to_owned());
    }

    /// From the next start on the clock differs by this, as `faketime` takes it: `+15m`.
    pub fn set_clock(&mut self, shift: &str) {
        self.clock = Some(shift.to_owned());
    }

    /// From the next start on another `kukuri` runs; with `None`, that of this build.
    pub fn set_program(&mut self, program: Option<&Path>) {
        self.program = program.map(Path::to_owned);
    }

    /// Leaves the folder and the key file to the program, as a figure that times a start needs it. So does
    /// a profile whose first command runs another `kukuri`. Call it before the first command.
    pub fn keep_full_cost(&mut self) {
        self.keeps_full_cost = true;
    }

    /// The session bus on which the keyring is looked for.
    pub fn set_bus(&mut self, address: &str) {
        address.clone_into(&mut self.bus);
    }

    /// The profile's folder.
    pub fn home(&self) -> &Path {
        &self.home
    }

    /// The path of a file beside the profile's folder. It is removed with the profile.
    pub fn file(&self, name: &str) -> String {
        let path = self.folder.path().join(name);
        path.to_string_lossy().into_owned()
    }

    /// A file with a passphrase. It is the same for all profiles.
    pub fn passphrase_file(&self) -> String {
        self.file(PASSPHRASE_FILE)
    }

    /// From the next start on the profile is in another folder, which stays.
    pub fn set_home(&mut self, home: &Path) {
        self.home = home.to_owned();
    }

    /// `kukuri` with these arguments on this machine.
    ///
    /// # Errors
    /// When the program is not built, or the key file cannot be written.
    pub fn command(&self, args: &[&str]) -> anyhow::Result<Command> {
        let store = self.settings.get("keyring.store");
        let is_new_in_file = store.is_some_and(|store| store == "file") && !self.home.exists();
        if is_new_in_file && !self.keeps_full_cost && self.program.is_none() {
            write_cheap_keys(&self.home)?;
        }
        let program = self
            .program
            .clone()
            .map_or_else(|| beside_this("kukuri"), Ok)?;
        let mut command = match &self.clock {
            None => command_in(&self.machine, program),
            Some(shift) => {
                // The program `faketime` would stay as its parent, and be killed in its place.
                let mut command = command_in(&self.machine, "env");
                command.arg(format!("LD_PRELOAD={FAKE_CLOCK}"));
                command.arg(format!("FAKETIME={shift}"));
                // Only the time of day is another one; timers go on as they do.
                command.arg("FAKETIME_DONT_FAKE_MONOTONIC=1").arg(program);
                command
            }
        };
        for (name, _) in std::env::vars_os() {
            let is_ours = |name: &str| name.starts_with("KUKURI_") || name.starts_with("DHT_");
            let is_proxy = |name: &str| name.to_uppercase().ends_with("_PROXY");
            if name
                .to_str()
                .is_some_and(|name| is_ours(name) || is_proxy(name))
            {
                command.env_remove(name);
            }
        }
        for (key, value) in &self.settings {
            let name = key.to_uppercase().replace('.', "__");
            command.env(format!("KUKURI_{name}"), value);
        }
        command
            .args(args)
            .env("KUKURI_HOME", &self.home)
            .env("HOME", self.folder.path())
            .env("DBUS_SESSION_BUS_ADDRESS", &self.bus)
            .env("DBUS_SYSTEM_BUS_ADDRESS", "unix:path=/nonexistent")
            .env("LANG", "C.UTF-8")
            .env("TZ", "UTC")
            .env_remove("LC_ALL")
            .env_remove("LC_MESSAGES")
            .env_remove("RUST_LOG")
            .envs(&self.variables)
            .stdin(Stdio::null());
        let mut command = Command::from(command);
        command.kill_on_drop(true);
        Ok(command)
    }

    /// Runs a command to its end.
    ///
    /// # Errors
    /// When it cannot be started or does not end.
    pub async fn run(&self, args: &[&str]) -> anyhow::Result<Said> {
        run(self.command(args)?, args).await
    }

    /// Starts the node, and waits until it answers. Returns how long that took.
    ///
    /// # Errors
    /// With what it said when it ends instead.
    pub async fn up(&mut self) -> anyhow::Result<Duration> {
        ensure!(self.node.is_none(), "the node runs already");
        let said = self.folder.path().join("said");
        let output = File::create(&said)?;
        let started = Instant::now();
        let child = self
            .command(&["up"])?
            .stdout(output.try_clone()?)
            .stderr(output)
            .spawn()
            .context("failed to start kukuri up")?;
        let mut child = Killed(child);
        let home = Home::locate(Some(&self.home), kukuri_node::home::DEFAULT_PROFILE)?;
        loop {
            if let Some(status) = child.0.try_wait()? {
                bail!("kukuri up ended: {status}\n{}", fs::read_to_string(said)?);
            }
            if let Some(client) = control::attach(&home).await? {
                self.node = Some(Running { client, child });
                return Ok(started.elapsed());
            }
            ensure!(
                started.elapsed() < deadline(),
                "kukuri up does not answer in time\n{}",
                fs::read_to_string(said)?
            );
            sleep(POLL).await;
        }
    }

    /// Whether the node was started, and not stopped since.
    pub fn is_up(&self) -> bool {
        self.node.is_some()
    }

    /// The running node.
    ///
    /// # Errors
    /// When none runs.
    pub fn client(&self) -> anyhow::Result<&Client> {
        let node = self.node.as_ref().context("the node does not run")?;
        Ok(&node.client)
    }

    /// The id of the node's process.
    ///
    /// # Errors
    /// When none runs.
    pub fn pid(&self) -> anyhow::Result<u32> {
        let node = self.node.as_ref().context("the node does not run")?;
        node.child.0.id().context("the node has ended")
    }

    /// Stops the node as Ctrl-C does.
    ///
    /// # Errors
    /// When it does not end in time, or ends badly.
    pub async fn stop(&mut self) -> anyhow::Result<()> {
        let mut node = self.node.take().context("the node does not run")?;
        signal(node.child.0.id(), Signal::INT)?;
        let ended = timeout(deadline(), node.child.0.wait()).await;
        let status = ended.context("the node does not stop")??;
        let said = fs::read_to_string(self.file("said"))?;
        ensure!(status.success(), "the node stopped with {status}\n{said}");
        Ok(())
    }

    /// Lets the node's process stand still, as on a laptop that sleeps.
    ///
    /// # Errors
    /// When none runs.
    pub fn pause(&self) -> anyhow::Result<()> {
        signal(Some(self.pid()?), Signal::STOP)
    }

    /// Lets a paused node go on.
    ///
    /// # Errors
    /// When none runs.
    pub fn resume(&self) -> anyhow::Result<()> {
        signal(Some(self.pid()?), Signal::CONT)
    }

    /// Kills the node: nobody is told, and nothing is put in order.
    pub fn kill(&mut self) {
        self.node = None;
    }

    /// The node with its addresses, for another one's `network.peers`.
    ///
    /// # Errors
    /// When none runs.
    pub async fn spec(&self) -> anyhow::Result<String> {
        let status = self.client()?.status().await?;
        let spec = PeerSpec {
            peer: status.peer_id,
            addresses: status.addresses,
        };
        Ok(spec.to_string())
    }

    /// Joins a topic, as `kukuri topic join` does.
    ///
    /// # Errors
    /// When the node refuses.
    pub async fn join(&self, topic: &TopicName) -> anyhow::Result<()> {
        self.client()?.join(topic).await?;
        Ok(())
    }

    /// Waits until a topic has so many neighbours.
    ///
    /// # Errors
    /// With what `kukuri explain` says when it has fewer after `limit`.
    pub async fn meets(
        &self,
        topic: &TopicName,
        least: usize,
        limit: Duration,
    ) -> anyhow::Result<Vec<PeerView>> {
        let client = self.client()?;
        let look = || async {
            let peers = client.peers(topic).await?;
            Ok((peers.len() >= least).then_some(peers))
        };
        match eventually(limit, look).await {
            Ok(peers) => Ok(peers),
            Err(error) => Err(error.context(self.story(topic).await)),
        }
    }

    /// Posts a text.
    ///
    /// # Errors
    /// When the node refuses.
    pub async fn post(&self, topic: &TopicName, text: &str) -> anyhow::Result<EventId> {
        Ok(self.client()?.post(topic, text).await?.event.id())
    }

    /// Whether it has all of these posts.
    ///
    /// # Errors
    /// When the node refuses.
    pub async fn holds(&self, topic: &TopicName, ids: &[EventId]) -> anyhow::Result<bool> {
        let client = self.client()?;
        for ids in ids.chunks(PAGE_POSTS_MAX as usize) {
            if client.posts(topic, ids.to_vec()).await?.len() < ids.len() {
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// Waits until it has all of these posts. Returns how long that took.
    ///
    /// # Errors
    /// With what `kukuri explain` says when one is lacking after `limit`.
    pub async fn hears(
        &self,
        topic: &TopicName,
        ids: &[EventId],
        limit: Duration,
    ) -> anyhow::Result<Duration> {
        let started = Instant::now();
        let look = || async { Ok(self.holds(topic, ids).await?.then_some(())) };
        match eventually(limit, look).await {
            Ok(()) => Ok(started.elapsed()),
            Err(error) => Err(error.context(self.story(topic).await)),
        }
    }

    /// What `kukuri explain` says, for a failure.
    pub async fn story(&self, topic: &TopicName) -> String {
        match self.run(&["explain", topic.as_str()]).await {
            Ok(said) => format!("on {}:\n{}{}", self.machine, said.out, said.err),
            Err(error) => format!("on {}: explain failed: {error:#}", self.machine),
        }
    }
}

/// Gives a new profile a key file without keys, which `correct horse` opens at the least cost of Argon2.
/// The program fills it and keeps that cost.
///
/// Does nothing in an optimised build: the benches are built so, and must measure what a user waits for.
///
/// # Errors
/// When the files cannot be written.
pub fn write_cheap_keys(home: &Path) -> anyhow::Result<()> {
    if cfg!(debug_assertions) {
        DirBuilder::new().recursive(true).mode(0o700).create(home)?;
        for (name, content) in CHEAP_KEYS {
            let path = home.join(name);
            fs::write(&path, content)?;
            fs::set_permissions(&path, Permissions::from_mode(0o600))?;
        }
    }
    Ok(())
}

/// Runs a command to its end; `name` is for its failure.
///
/// # Errors
/// When it cannot be started or does not end.
pub async fn run(mut command: Command, name: &[&str]) -> anyhow::Result<Said> {
    let name = name.join(" ");
    let ended = timeout(deadline(), command.output()).await;
    let output = ended
        .with_context(|| format!("{name} does not end"))?
        .with_context(|| format!("failed to start {name}"))?;
    Ok(Said {
        code: output.status.code(),
        out: String::from_utf8_lossy(&output.stdout).into_owned(),
        err: String::from_utf8_lossy(&output.stderr).into_owned(),
    })
}

/// Sends a signal to a child, whose id is `None` once it has ended.
fn signal(id: Option<u32>, signal: Signal) -> anyhow::Result<()> {
    let id = i32::try_from(id.context("the process has ended")?)?;
    let pid = Pid::from_raw(id).context("a process has an id")?;
    Ok(kill_process(pid, signal)?)
}

/// A program that cargo has put beside the running one, or above the folder of a running test.
fn beside_this(name: &str) -> anyhow::Result<PathBuf> {
    let ours = std::env::current_exe()?;
    let found = ours
        .ancestors()
        .map(|folder| folder.join(name))
        .find(|path| path.is_file());
    found.with_context(|| format!("{} is not built", ours.with_file_name(name).display()))
}

/// Runs a program on the machine of this name until the handle is dropped; what it says is dropped.
///
/// # Errors
/// When it cannot be started.
pub fn serve(machine: &str, program: &str, args: &[&str]) -> anyhow::Result<Served> {
    let mut command = Command::from(command_in(machine, program));
    let child = command
        .args(args)
        .stdin(Stdio::null())
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .kill_on_drop(true)
        .spawn()
        .with_context(|| format!("failed to start {program}"))?;
    Ok(Served(Killed(child)))
}

/// A server on a machine. Dropping it kills it.
pub struct Served(Killed);

impl Served {
    /// Lets the process stand still. The kernel goes on accepting its connections.
    ///
    /// # Errors
    /// When it has ended.
    pub fn pause(&self) -> anyhow::Result<()> {
        signal(self.0.0.id(), Signal::STOP)
    }

    /// Waits until it listens on a TCP port.
    ///
    /// # Errors
    /// When it ends instead, or does not in time.
    pub async fn listens(&mut self, port: u16) -> anyhow::Result<()> {
        const LISTEN: &str = "0A";
        let child: &mut Child = &mut self.0.0;
        let id = child.id().context("it has ended")?;
        let suffix = format!(":{port:04X}");
        let is_it = |line: &str| {
            let mut words = line.split_whitespace().skip(1);
            let local = words.next().is_some_and(|local| local.ends_with(&suffix));
            local && words.nth(1) == Some(LISTEN)
        };
        let started = Instant::now();
        while started.elapsed() < deadline() {
            if let Some(status) = child.try_wait()? {
                bail!("it ended with {status}");
            }
            // The sockets of its namespace.
            for table in ["tcp", "tcp6"] {
                let table = fs::read_to_string(format!("/proc/{id}/net/{table}"))
                    .context("the server has ended; is it installed?")?;
                if table.lines().any(is_it) {
                    return Ok(());
                }
            }
            sleep(POLL).await;
        }
        bail!("it does not listen on port {port} in time");
    }
}

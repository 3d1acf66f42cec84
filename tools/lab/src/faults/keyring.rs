//! Faults of the keyring: a real gnome-keyring, on a session bus of its own.

use std::{
    fs,
    io::Write as _,
    path::Path,
    process::{Child, Command, Stdio},
};

use anyhow::{Context as _, ensure};
use kukuri_application::testing::deadline;
use kukuri_harness::{netns::Namespace, node::eventually};
use tempfile::TempDir;

use super::{Scene, machine::offline};

/// A bus on which nothing is started by being asked for, as its configuration goes on after the address.
const BUS: &str = r#"
  <type>session</type>
  <auth>EXTERNAL</auth>
  <policy context="default">
    <allow send_destination="*"/>
    <allow receive_sender="*"/>
    <allow own="*"/>
  </policy>
</busconfig>
"#;

/// A process that ends with this.
struct Service(Child);

impl Drop for Service {
    fn drop(&mut self) {
        // It may have ended by itself; then there is nothing to end.
        let _ = self.0.kill();
        // Only so that no zombie stays; how it ended does not matter.
        let _ = self.0.wait();
    }
}

/// A session with a bus, and a folder for the keyring's files.
struct Session {
    _bus: Service,
    address: String,
    folder: TempDir,
}

impl Session {
    async fn new() -> anyhow::Result<Self> {
        let folder = tempfile::Builder::new().prefix("kukuri-bus-").tempdir()?;
        let config = folder.path().join("bus.conf");
        let socket = folder.path().join("bus");
        let address = format!("unix:path={}", socket.display());
        fs::write(
            &config,
            format!("<busconfig><listen>{address}</listen>{BUS}"),
        )?;
        let mut bus = Command::new("dbus-daemon");
        bus.arg("--nofork").arg("--config-file").arg(&config);
        // It complains of limits that it does not need.
        bus.stderr(Stdio::null());
        let bus = bus.spawn().context("failed to start dbus-daemon")?;
        let session = Self {
            _bus: Service(bus),
            address,
            folder,
        };
        eventually(deadline(), || async { Ok(socket.exists().then_some(())) }).await?;
        Ok(session)
    }

    /// Starts gnome-keyring. With a password it is open, and made the first time.
    async fn keyring(&self, password: Option<&str>) -> anyhow::Result<Service> {
        let folder = self.folder.path();
        let mut command = self.command("gnome-keyring-daemon", folder);
        command
            .args(["--foreground", "--components=secrets"])
            .arg("--control-directory")
            .arg(folder.join("control"))
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::null());
        command.args(password.map(|_| "--unlock"));
        let daemon = command.spawn();
        let mut daemon = Service(daemon.context("failed to start gnome-keyring-daemon")?);
        let mut input = daemon.0.stdin.take().context("it was asked for")?;
        input.write_all(password.unwrap_or_default().as_bytes())?;
        drop(input);
        let is_there = || async { Ok(self.has_keyring()?.then_some(())) };
        eventually(deadline(), is_there).await?;
        Ok(daemon)
    }

    fn has_keyring(&self) -> anyhow::Result<bool> {
        let mut ask = self.command("dbus-send", self.folder.path());
        ask.args(["--session", "--print-reply", "--dest=org.freedesktop.DBus"])
            .args(["/", "org.freedesktop.DBus.NameHasOwner"])
            .arg("string:org.freedesktop.secrets");
        let said = ask.output().context("failed to start dbus-send")?;
        Ok(String::from_utf8_lossy(&said.stdout).contains("boolean true"))
    }

    fn command(&self, program: &str, folder: &Path) -> Command {
        let mut command = Command::new(program);
        command
            .env("DBUS_SESSION_BUS_ADDRESS", &self.address)
            .env("HOME", folder)
            .env("XDG_DATA_HOME", folder.join("data"))
            .env("XDG_RUNTIME_DIR", folder)
            .env_remove("GNOME_KEYRING_CONTROL");
        command
    }

    /// A profile whose keys are in this keyring.
    async fn used(&self, machine: &Namespace) -> anyhow::Result<kukuri_harness::program::Kukuri> {
        let mut node = offline(machine)?;
        node.unset("keyring.store");
        node.unset("keyring.passphrase_file");
        node.set_bus(&self.address);
        node.up().await?;
        node.stop().await?;
        Ok(node)
    }
}

pub(super) async fn locked() -> anyhow::Result<Scene> {
    let machine = Namespace::new("machine")?;
    let session = Session::new().await?;
    let open = session.keyring(Some("sesame")).await?;
    let node = session.used(&machine).await?;
    drop(open);
    let is_gone = || async { Ok((!session.has_keyring()?).then_some(())) };
    eventually(deadline(), is_gone).await?;
    let locked = session.keyring(None).await?;
    Ok(Scene::new(node).with(locked).with(session).with(machine))
}

pub(super) async fn slow() -> anyhow::Result<Scene> {
    let machine = Namespace::new("machine")?;
    let session = Session::new().await?;
    let keyring = session.keyring(Some("sesame")).await?;
    let node = session.used(&machine).await?;
    // It takes calls, and answers none.
    let mut stop = Command::new("kill");
    stop.args(["-STOP", &keyring.0.id().to_string()]);
    ensure!(stop.status()?.success(), "the keyring was not stopped");
    Ok(Scene::new(node).with(keyring).with(session).with(machine))
}

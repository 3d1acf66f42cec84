//! Real Nostr relays, as `mailbox_relay.py` starts them.

use std::{
    net::Ipv4Addr,
    path::{Path, PathBuf},
    process::Stdio,
};

use anyhow::Context as _;
use kukuri_application::testing::deadline;
use kukuri_domain::SignedEvent;
use tempfile::TempDir;
use tokio::{
    io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, Lines},
    process::{ChildStdin, ChildStdout, Command},
    time::timeout,
};

use crate::{netns::Namespace, script::Killed};

const SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/mailbox_relay.py");

/// The variable that names a Python with the relays' packages.
const PYTHON_VARIABLE: &str = "NOSTR_RELAY_PYTHON";

/// Where `cargo xtask ci` installs that Python, unless cargo has another target folder.
const USUAL_PYTHON: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../../target/relays/bin/python"
);

/// A relay program.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum RelayProgram {
    /// `LocalRelay` of nostr-sdk.
    LocalRelay,
    /// nostr-relay, with room for a parcel.
    NostrRelay,
    /// nostr-relay with its default limit of 4,096 characters.
    DefaultNostrRelay,
}

/// A running relay. Dropping it kills it, and removes its database.
pub struct NostrRelay {
    // Dropped before the folder in which it writes.
    _child: Killed,
    input: ChildStdin,
    output: Lines<BufReader<ChildStdout>>,
    url: String,
    folder: TempDir,
}

impl NostrRelay {
    /// Starts an empty relay on a free port: at an address of a machine, or else on the loopback.
    ///
    /// # Errors
    /// When it does not come up.
    pub async fn start(
        program: RelayProgram,
        machine: Option<(&Namespace, Ipv4Addr)>,
    ) -> anyhow::Result<Self> {
        let python = std::env::var_os(PYTHON_VARIABLE).map_or(USUAL_PYTHON.into(), PathBuf::from);
        let mut command = match machine {
            Some((machine, _)) => Command::from(machine.command(python)),
            None => Command::new(python),
        };
        let name_and_options: &[&str] = match program {
            RelayProgram::LocalRelay => &["nostr-sdk"],
            RelayProgram::NostrRelay => &["nostr-relay"],
            RelayProgram::DefaultNostrRelay => &["--default-size", "nostr-relay"],
        };
        let host = machine.map_or(Ipv4Addr::LOCALHOST, |(_, address)| address);
        let folder = TempDir::new()?;
        command.args([SCRIPT, "--until-eof", "--host", &host.to_string()]);
        command.args(name_and_options).arg("0").arg(folder.path());
        command.stdin(Stdio::piped()).stdout(Stdio::piped());
        let hint = "failed to start a relay; `cargo xtask ci mailbox` installs them";
        let mut child = Killed(command.spawn().context(hint)?);
        let input = child.0.stdin.take().context("it has a pipe")?;
        let output = child.0.stdout.take().context("it has a pipe")?;
        let mut output = BufReader::new(output).lines();
        let url = timeout(deadline(), output.next_line()).await??;
        Ok(Self {
            _child: child,
            input,
            output,
            url: url.context(hint)?,
            folder,
        })
    }

    /// Its URL, with `ws://` and without a path.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// The folder of its database.
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// The parcels that it hands to any visitor.
    ///
    /// # Errors
    /// When it does not answer.
    pub async fn list_parcels(&mut self) -> anyhow::Result<Vec<SignedEvent>> {
        self.input.write_all(b"\n").await?;
        let line = timeout(deadline(), self.output.next_line()).await??;
        Ok(serde_json::from_str(&line.context("the relay has ended")?)?)
    }
}

//! The real Nostr relays of the tests: Python packages in an environment of their own, in the target folder.

use std::{fs, path::PathBuf, process::Command};

use crate::workspace::{self, Workspace};

/// Makes the environment. The copy of the list comes last, and says that all of it is installed.
pub const INSTALL: &str = "sh -ec 'to=${CARGO_TARGET_DIR:-target}/relays; python3 -m venv --clear \"$to\"; \
    \"$to/bin/pip\" install --quiet -r tools/harness/mailbox_relay.txt; \
    cp tools/harness/mailbox_relay.txt \"$to\"'";

/// The list of the packages with their versions.
const PACKAGES: &str = "mailbox_relay.txt";

/// Checks that the environment has the listed versions, and that its Python starts.
///
/// # Errors
///
/// Why it cannot be used.
pub fn check(workspace: &Workspace) -> Result<String, String> {
    let wanted = fs::read(workspace.root().join("tools/harness").join(PACKAGES));
    let wanted = wanted.map_err(|error| error.to_string())?;
    if !fs::read(folder(workspace).join(PACKAGES)).is_ok_and(|installed| installed == wanted) {
        return Err("not installed in these versions".to_owned());
    }
    let mut command = workspace.program(python(workspace));
    command.arg("--version");
    workspace::capture(command).map(|_| "nostr-sdk and nostr-relay".to_owned())
}

/// Tells the tests that a command runs where the environment's Python is.
pub fn name_python(workspace: &Workspace, command: &mut Command) {
    // With the prefix `KUKURI_`, a node would take it for a setting.
    command.env("NOSTR_RELAY_PYTHON", python(workspace));
}

fn folder(workspace: &Workspace) -> PathBuf {
    workspace.target().join("relays")
}

fn python(workspace: &Workspace) -> PathBuf {
    folder(workspace).join("bin/python")
}

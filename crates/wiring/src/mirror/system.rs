//! What a mirror needs of the operating system. Windows has no link that can be switched in one step.

#[cfg(unix)]
pub(super) use std::os::unix::fs::symlink;
use std::{
    fs::{File, Metadata},
    io::{self, Read as _, Seek as _},
    path::Path,
    process::{ExitStatus, Stdio},
    time::Duration,
};

use tokio::{process::Command, time::timeout};

/// How long a check or a reload may take.
const COMMAND_WITHIN: Duration = Duration::from_secs(60);

/// The most output of a failed command that is shown.
const OUTPUT_BYTES_MAX: u64 = 4 << 10;

/// Runs a command in the shell. An error has its output, or else says how it ended.
pub(super) async fn run(command: &str) -> Result<(), String> {
    // A pipe would stay open for as long as a daemon that the command starts.
    let mut output = tempfile::tempfile().map_err(|error| error.to_string())?;
    let ended = match timeout(COMMAND_WITHIN, run_into(command, &output)).await {
        Ok(Ok(status)) if status.success() => return Ok(()),
        Ok(Ok(status)) => status.to_string(),
        Ok(Err(error)) => return Err(error.to_string()),
        Err(_) => return Err(format!("it did not end within {COMMAND_WITHIN:?}")),
    };
    let mut bytes = Vec::new();
    // Without its output, the status is all that there is to say.
    let _ = (output.rewind()).and_then(|()| output.take(OUTPUT_BYTES_MAX).read_to_end(&mut bytes));
    let text = String::from_utf8_lossy(&bytes).trim().to_owned();
    Err(if text.is_empty() { ended } else { text })
}

/// If this is cancelled, it kills the command with all that it has started.
async fn run_into(command: &str, output: &File) -> io::Result<ExitStatus> {
    let mut shell = Command::new("sh");
    shell.args(["-c", command]).stdin(Stdio::null());
    shell
        .stdout(output.try_clone()?)
        .stderr(output.try_clone()?);
    #[cfg(unix)]
    shell.process_group(0);
    let mut job = Job(shell.kill_on_drop(true).spawn()?);
    job.0.wait().await
}

/// The first process of a group. Dropping it before it has ended kills the group.
struct Job(tokio::process::Child);

#[cfg(unix)]
impl Drop for Job {
    fn drop(&mut self) {
        use rustix::process::{Pid, Signal, kill_process_group};
        if let Some(group) = self.0.id().and_then(|id| Pid::from_raw(id.cast_signed())) {
            // All its processes may have ended just now.
            let _ = kill_process_group(group, Signal::KILL);
        }
    }
}

/// Waits until all that was written to the file system of this folder is on the disk. That is much faster than to
/// flush thousands of files one by one.
pub(super) fn flush(folder: &Path) -> io::Result<()> {
    let folder = File::open(folder)?;
    #[cfg(target_os = "linux")]
    rustix::fs::syncfs(&folder)?;
    #[cfg(all(unix, not(target_os = "linux")))]
    rustix::fs::sync();
    folder.sync_all()
}

#[cfg(unix)]
pub(super) fn mode_of(found: &Metadata) -> u32 {
    std::os::unix::fs::MetadataExt::mode(found) & 0o777
}

#[cfg(unix)]
pub(super) fn set_mode(path: &Path, mode: u32) -> io::Result<()> {
    std::fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(mode))
}

#[cfg(not(unix))]
pub(super) fn mode_of(found: &Metadata) -> u32 {
    if found.is_dir() { 0o755 } else { 0o644 }
}

#[cfg(not(unix))]
pub(super) fn set_mode(_: &Path, _: u32) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}

#[cfg(not(unix))]
pub(super) fn symlink(_: &Path, _: &Path) -> io::Result<()> {
    Err(io::ErrorKind::Unsupported.into())
}

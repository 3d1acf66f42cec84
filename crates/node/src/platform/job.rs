//! The one child that a bot runs at a time, in a process group with all that it starts.
//!
//! Must never collect that child's exit status, which its caller waits for.

use std::{io, time::Duration};

use parking_lot::{Mutex, MutexGuard};
use rustix::process::{
    Pid, Signal, WaitOptions, getpid, kill_process_group, test_kill_process_group, wait,
};
use tokio::{
    process::{Child, Command},
    signal::unix::{SignalKind, signal},
    time::{Instant, sleep},
};

/// Time between SIGTERM and SIGKILL.
const TERM_GRACE: Duration = Duration::from_secs(1);

/// Interval of the check for the end of a group, which no event reports.
const CHECK_EVERY: Duration = Duration::from_millis(20);

/// The job's process group. It is global, because a forced exit runs no destructor.
static GROUP: Mutex<Option<Pid>> = Mutex::new(None);

/// Starts the job.
///
/// # Errors
/// The system's.
pub fn spawn(command: &mut Command) -> io::Result<Child> {
    let mut group = lock_group();
    let child = command.process_group(0).spawn()?;
    *group = child.id().and_then(|id| Pid::from_raw(id.cast_signed()));
    Ok(child)
}

/// Forgets a job that has ended. What it has left running goes on.
pub fn release() {
    *lock_group() = None;
    reap_ended();
}

/// Asks all processes of the job to end.
pub fn terminate() {
    send(Signal::TERM);
    // One that has read from the terminal is stopped.
    send(Signal::CONT);
}

/// Asks all processes of the job to end, and kills those that do not.
pub async fn stop() {
    terminate();
    let deadline = Instant::now() + TERM_GRACE;
    let is_running = || lock_group().is_some_and(|it| test_kill_process_group(it).is_ok());
    while is_running() && Instant::now() < deadline {
        sleep(CHECK_EVERY).await;
    }
    send(Signal::KILL);
    release();
}

/// Collects the orphans that process 1 inherits, between jobs. In any other process it returns at once.
pub async fn reap_orphans() {
    // Without the signal, the end of each job still collects them.
    if getpid().is_init()
        && let Ok(mut ended) = signal(SignalKind::child())
    {
        while ended.recv().await.is_some() {
            reap_ended();
        }
    }
}

fn reap_ended() {
    let group = lock_group();
    if group.is_none() && getpid().is_init() {
        while let Ok(Some(_)) = wait(WaitOptions::NOHANG) {}
    }
}

fn send(signal: Signal) {
    if let Some(group) = *lock_group() {
        // All its processes may have ended.
        let _ = kill_process_group(group, signal);
    }
}

fn lock_group() -> MutexGuard<'static, Option<Pid>> {
    GROUP.lock()
}

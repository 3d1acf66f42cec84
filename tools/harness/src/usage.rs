//! What a process costs: processor time and memory, as Linux counts them.

use std::{fs, time::Duration};

use anyhow::Context as _;
use tokio::time::{Instant, sleep};

/// Ticks of `/proc/PID/stat` per second, which Linux has fixed for programs.
pub const TICKS_PER_SECOND: f64 = 100.0;

/// The share of a core that a process takes from now on, for so long, in percent.
///
/// # Errors
/// When the process has ended.
pub async fn cpu_percent(pid: u32, period: Duration) -> anyhow::Result<f64> {
    let before = cpu_seconds(pid)?;
    let started = Instant::now();
    sleep(period).await;
    Ok((cpu_seconds(pid)? - before) / started.elapsed().as_secs_f64() * 100.0)
}

/// Time in user and kernel mode (fields 14 and 15; the name before them may hold anything, so
/// they are counted from its closing bracket).
///
/// # Errors
/// When the process has ended.
pub fn cpu_seconds(pid: u32) -> anyhow::Result<f64> {
    let stat = fs::read_to_string(format!("/proc/{pid}/stat"))?;
    let (_, fields) = stat.rsplit_once(')').context("the name is in brackets")?;
    let field = |number: usize| -> anyhow::Result<f64> {
        let text = fields
            .split_whitespace()
            .nth(number - 3)
            .context("it has this field")?;
        Ok(text.parse()?)
    };
    Ok((field(14)? + field(15)?) / TICKS_PER_SECOND)
}

/// Memory of a process in MB: `VmRSS` is what it has now, `VmHWM` the most that it had.
///
/// # Errors
/// When the process has ended.
pub fn memory_mb(pid: u32, field: &str) -> anyhow::Result<f64> {
    megabytes(&format!("/proc/{pid}/status"), field)
}

/// The same, with each shared page divided among the processes that map it. Such sizes can be added.
///
/// # Errors
/// When the process has ended.
pub fn share_mb(pid: u32) -> anyhow::Result<f64> {
    megabytes(&format!("/proc/{pid}/smaps_rollup"), "Pss")
}

fn megabytes(file: &str, field: &str) -> anyhow::Result<f64> {
    let status = fs::read_to_string(file)?;
    let mut lines = status.lines();
    let line = lines.find_map(|line| line.strip_prefix(field)?.strip_prefix(':'));
    let kib: f64 = line
        .context("it has a size")?
        .trim()
        .trim_end_matches(" kB")
        .parse()?;
    Ok(kib * 1_024.0 / 1_000_000.0)
}

/// A process and all its descendants.
///
/// # Errors
/// When one of them ends meanwhile.
pub fn family(pid: u32) -> anyhow::Result<Vec<u32>> {
    let mut all = vec![pid];
    for task in fs::read_dir(format!("/proc/{pid}/task"))? {
        // A thread may end at any time.
        let children = fs::read_to_string(task?.path().join("children")).unwrap_or_default();
        for child in children.split_whitespace() {
            all.extend(family(child.parse()?)?);
        }
    }
    Ok(all)
}

//! Files beside a bare QUIC stream, in turn on the same machine: a large file, many small ones, and
//! one from several providers.
//!
//! Owns the comparison. Each peer is a fresh process on loopback, so that it has its own memory. A fetch
//! counts from the request until the fetcher has all files, the connection's handshake included. Must
//! never count a fetch whose files are not there afterwards.

mod bare;
mod node;
pub(crate) mod peer;

use std::{
    cell::Cell,
    fs::File,
    io::{self, Read as _},
    path::{Path, PathBuf},
    time::{Duration, Instant},
};

use anyhow::Context as _;
use kukuri_harness::{
    script::Process,
    stats::{Check, Report, Trials, millis},
    usage::memory_mb,
};
use serde_json::Value;
use tempfile::TempDir;
use tokio::time::sleep;

use peer::Request;

/// When a request has failed.
const LIMIT: Duration = Duration::from_secs(900);

/// Between two posts during the large transfer.
const POST_PACE: Duration = Duration::from_millis(200);

/// The least speed for the large file, as a share of the bare stream's.
const SHARE_OF_BARE: f64 = 0.8;

/// What the large file may add to the memory of either side: 64 MiB.
const GROWTH_MB_MAX: f64 = 67.1;

/// How much longer than a copy posting the large file may take.
const POSTING_EXTRA_MAX: Duration = Duration::from_secs(10);

/// The p95 of a post's delivery during the large transfer.
const DELIVERY_MAX: Duration = Duration::from_secs(1);

#[derive(Debug, clap::Args)]
pub(crate) struct FilesArgs {
    /// Of each transfer; the median counts
    #[arg(long, default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..))]
    rounds: u16,
    /// Size of the large file in MB; 0 leaves it out
    #[arg(long, default_value_t = 2_000)]
    large_mb: u64,
    /// How many files of 30 kB; 0 leaves them out
    #[arg(long, default_value_t = 10_000)]
    small_files: usize,
    /// Size of the file with four providers in MiB; 0 leaves it out
    #[arg(long, default_value_t = 64)]
    shared_mib: u64,
}

/// A transfer.
struct Row {
    name: String,
    files: usize,
    file_bytes: u64,
    providers: usize,
    /// Whether it has the targets of the large file.
    is_large: bool,
}

/// Who transfers.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Side {
    Kukuri,
    Bare,
}

/// What the rounds of one side measured.
#[derive(Default)]
struct Measured {
    adding: Trials,
    fetching: Trials,
    deliveries: Trials,
    provider: Memory,
    fetcher: Memory,
}

/// The most memory of a peer in any round, in MB.
#[derive(Default)]
struct Memory {
    peak: f64,
    /// Above what it had when it was ready.
    growth: f64,
}

/// A peer's process.
struct Peer {
    process: Process,
    ready_mb: f64,
}

/// Prints each row when it is measured. Returns whether all targets were met.
pub(crate) async fn measure(args: &FilesArgs) -> anyhow::Result<bool> {
    let row = |name, files, file_bytes, providers| Row {
        name,
        files,
        file_bytes,
        providers,
        is_large: false,
    };
    let FilesArgs {
        large_mb,
        small_files,
        shared_mib,
        ..
    } = *args;
    let rows = [
        Row {
            is_large: true,
            ..row(
                format!("a file of {large_mb} MB"),
                1,
                large_mb * 1_000_000,
                1,
            )
        },
        row(
            format!("{small_files} files of 30 kB"),
            small_files,
            30_000,
            1,
        ),
        row(
            format!("{shared_mib} MiB from 4 providers"),
            1,
            shared_mib << 20,
            4,
        ),
    ];
    let mut is_met = true;
    for row in rows
        .iter()
        .filter(|row| row.files > 0 && row.file_bytes > 0)
    {
        let report = compare(row, args.rounds).await?;
        // Only the large file has targets.
        is_met &= crate::shown(&report) || !row.is_large;
    }
    Ok(is_met)
}

async fn compare(row: &Row, rounds: u16) -> anyhow::Result<Report> {
    let mut report = Report::begin(format!("{}, {rounds} rounds in turn", row.name));
    let folder = TempDir::new()?;
    let paths = write_files(folder.path(), row)?;
    let mut ours = Measured::default();
    let mut bare = Measured::default();
    let mut copies = Trials::default();
    for _ in 0..rounds {
        transfer(Side::Kukuri, row, &paths, &mut ours).await?;
        transfer(Side::Bare, row, &paths, &mut bare).await?;
        if row.is_large {
            copies.push(Ok(copy(&paths[0])?));
        }
    }
    report.remark(format!("kukuri: {}", ours.line(row)?));
    report.remark(format!(
        "bare QUIC stream, one provider, nothing checked or stored: {}",
        bare.line(row)?
    ));
    let share = bare.fetch_seconds()? / ours.fetch_seconds()?;
    let text = format!("{share:.2} times as fast as the bare stream");
    if row.is_large {
        report.check(Check::new(
            format!("{text} (target: at least {SHARE_OF_BARE})"),
            share >= SHARE_OF_BARE,
        ));
        judge_large(&mut report, &ours, median(&copies)?)?;
    } else {
        report.remark(text);
    }
    Ok(report)
}

fn judge_large(report: &mut Report, ours: &Measured, copy: Duration) -> anyhow::Result<()> {
    report.remark(format!("a plain copy with fsync: {}", millis(copy)));
    report.check(Check::time(
        "posted",
        median(&ours.adding)?,
        copy + POSTING_EXTRA_MAX,
    ));
    for (who, Memory { growth, .. }) in [("provider", &ours.provider), ("fetcher", &ours.fetcher)] {
        let text =
            format!("the {who} grew by {growth:.0} MB (target: at most {GROWTH_MB_MAX:.0} MB)");
        report.check(Check::new(text, *growth <= GROWTH_MB_MAX));
    }
    report.trials("a post meanwhile", &ours.deliveries);
    report.check(Check::percentile(&ours.deliveries, 95, DELIVERY_MAX));
    Ok(())
}

/// One round: the first provider adds the files, the others fetch them, and then a newcomer is timed.
async fn transfer(
    side: Side,
    row: &Row,
    paths: &[PathBuf],
    measured: &mut Measured,
) -> anyhow::Result<()> {
    let mut providers = vec![Peer::start(side, &[]).await?];
    let started = Instant::now();
    let ids = providers[0].ask(&Request::Add(paths.to_vec())).await?;
    measured.adding.push(Ok(started.elapsed()));
    let ids: Vec<String> = serde_json::from_value(ids)?;
    while side != Side::Bare && providers.len() < row.providers {
        let mut provider = Peer::start(side, &providers).await?;
        provider.ask(&Request::Prepare(ids.clone())).await?;
        provider.ask(&Request::Fetch(ids.clone())).await?;
        providers.push(provider);
    }
    let mut fetcher = Peer::start(side, &providers).await?;
    fetcher.ask(&Request::Prepare(ids.clone())).await?;
    // What was written so far must not compete for the disk.
    tokio::process::Command::new("sync").status().await?;

    let has_posts = row.is_large && side == Side::Kukuri;
    if has_posts {
        fetcher.ask(&Request::Listen).await?;
    }
    let request = Request::Fetch(ids.clone());
    let is_done = Cell::new(false);
    let fetch = async {
        let started = Instant::now();
        fetcher.ask(&request).await?;
        is_done.set(true);
        anyhow::Ok(started.elapsed())
    };
    let post = async {
        let mut posts = 0;
        while has_posts && !is_done.get() {
            providers[0].ask(&Request::Post).await?;
            posts += 1;
            sleep(POST_PACE).await;
        }
        anyhow::Ok(posts)
    };
    let (took, posts) = tokio::try_join!(fetch, post)?;
    measured.fetching.push(Ok(took));
    if has_posts {
        let delays: Vec<Duration> =
            serde_json::from_value(fetcher.ask(&Request::Delays(posts)).await?)?;
        delays
            .into_iter()
            .for_each(|delay| measured.deliveries.push(Ok(delay)));
    }
    providers[0].record(&mut measured.provider)?;
    fetcher.record(&mut measured.fetcher)?;
    fetcher.ask(&Request::Verify(ids)).await?;
    Ok(())
}

impl Peer {
    async fn start(side: Side, providers: &[Peer]) -> anyhow::Result<Self> {
        let program = std::env::current_exe()?;
        let words = match side {
            Side::Kukuri => &["files-peer"][..],
            Side::Bare => &["files-peer", "--bare"],
        };
        let specs = providers
            .iter()
            .filter_map(|peer| peer.process.ready["spec"].as_str());
        let words: Vec<String> = words
            .iter()
            .copied()
            .chain(specs)
            .map(str::to_owned)
            .collect();
        let process = Process::start(None, &program.to_string_lossy(), &words).await?;
        let ready_mb = memory_mb(process.id().context("it runs")?, "VmRSS")?;
        Ok(Self { process, ready_mb })
    }

    async fn ask(&mut self, request: &Request) -> anyhow::Result<Value> {
        self.process.ask_within(LIMIT, request).await
    }

    fn record(&self, memory: &mut Memory) -> anyhow::Result<()> {
        let peak = memory_mb(self.process.id().context("it runs")?, "VmHWM")?;
        memory.peak = memory.peak.max(peak);
        memory.growth = memory.growth.max(peak - self.ready_mb);
        Ok(())
    }
}

impl Measured {
    fn fetch_seconds(&self) -> anyhow::Result<f64> {
        Ok(median(&self.fetching)?.as_secs_f64())
    }

    fn line(&self, row: &Row) -> anyhow::Result<String> {
        let megabytes = row.files as f64 * row.file_bytes as f64 / 1e6;
        Ok(format!(
            "fetched in {} ({:.0} MB/s), added in {}; peak memory: provider {:.0} MB, fetcher {:.0} MB",
            millis(median(&self.fetching)?),
            megabytes / self.fetch_seconds()?,
            millis(median(&self.adding)?),
            self.provider.peak,
            self.fetcher.peak,
        ))
    }
}

fn median(trials: &Trials) -> anyhow::Result<Duration> {
    trials.percentile(50).context("there are trials")
}

/// Writes the row's files, whose bytes are all different and cannot be compressed.
fn write_files(folder: &Path, row: &Row) -> io::Result<Vec<PathBuf>> {
    let mut bytes = blake3::Hasher::new().finalize_xof();
    let write = |n| {
        let path = folder.join(format!("{n}.bin"));
        io::copy(
            &mut bytes.by_ref().take(row.file_bytes),
            &mut File::create(&path)?,
        )?;
        Ok(path)
    };
    let paths = (0..row.files).map(write).collect();
    std::process::Command::new("sync").status()?;
    paths
}

/// How long it takes until a copy of the file is on the disk.
fn copy(path: &Path) -> io::Result<Duration> {
    let target = path.with_extension("copy");
    let started = Instant::now();
    std::fs::copy(path, &target)?;
    File::open(&target)?.sync_all()?;
    let took = started.elapsed();
    std::fs::remove_file(target)?;
    Ok(took)
}

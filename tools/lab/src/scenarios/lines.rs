//! The lines that people have: how fast kukuri is on them, beside a plain download by TCP with BBR.
//!
//! Owns the lines and what their measurements share. Must never compare with a figure of another run.

mod file;
mod history;
mod photos;

use std::{path::PathBuf, time::Duration};

use anyhow::ensure;
use kukuri_harness::{
    program::Kukuri,
    script::Process,
    stats::{Check, Report},
};

use crate::{
    Options,
    link::Line,
    net::{LateMachine, Machine, Net},
};

/// A home link, a long one, Wi-Fi, and a mobile link.
pub(super) const USUAL: &[Line] = &[
    Line::clean(20.0, 15.0),
    Line::clean(100.0, 75.0),
    Line {
        loss: 1.0,
        ..Line::clean(30.0, 20.0)
    },
    Line {
        loss: 0.5,
        ..Line::clean(50.0, 75.0)
    },
];

/// Lines that mislead a congestion controller.
pub(super) const ODD: &[Line] = &[
    Line {
        jitter: 10.0,
        ..Line::clean(30.0, 10.0)
    },
    Line {
        reorder: 2.0,
        ..Line::clean(30.0, 20.0)
    },
    Line {
        queue: 500.0,
        ..Line::clean(20.0, 15.0)
    },
];

/// The least speed, as a share of TCP's.
const SHARE_MIN: f64 = 0.8;

const TCP_SCRIPT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tcp_download.py");

/// What is measured on a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
pub(crate) enum Part {
    /// A file, and posts beside it
    File,
    /// A hundred photos, beside one file of their size
    Photos,
    /// A newcomer's history
    History,
}

pub(super) async fn lines(options: Options, lines: &[Line]) -> anyhow::Result<Report> {
    let lines = match options.line.as_slice() {
        [] => lines,
        chosen => chosen,
    };
    let is_wanted = |part| options.only.is_none_or(|only| only == part);
    let mut report = Report::begin("two machines at the ends of a line, beside TCP with BBR");
    let history = if is_wanted(Part::History) {
        Some(history::History::write().await?)
    } else {
        None
    };
    for line in lines {
        let ends = Ends::new(*line, options.program.clone()).await?;
        if is_wanted(Part::File) {
            file::measure(&ends, &mut report).await?;
        }
        if is_wanted(Part::Photos) {
            photos::measure(&ends, &mut report).await?;
        }
        if let Some(history) = &history {
            history.measure(&ends, &mut report).await?;
        }
    }
    Ok(report)
}

/// Two machines with a line between them. Downloads go from `far` to `near`.
struct Ends {
    line: Line,
    program: Option<PathBuf>,
    // Dropped before the namespace in which it runs.
    _tcp_server: Process,
    near: LateMachine,
    far: Machine,
    net: Net,
}

/// The times of a download, from before it connects.
struct Download {
    first_byte: Duration,
    last_byte: Duration,
}

impl Ends {
    async fn new(line: Line, program: Option<PathBuf>) -> anyhow::Result<Self> {
        let mut net = Net::new()?;
        let near = net.machine_behind(line).await?;
        let far = net.machine("far")?;
        let words = [TCP_SCRIPT.to_owned(), "serve".to_owned()];
        Ok(Self {
            line,
            program,
            _tcp_server: Process::start(Some(&far.namespace), "python3", &words).await?,
            near,
            far,
            net,
        })
    }

    /// A profile that looks for nobody, and fetches only the files that it is asked for.
    fn profile(&self, machine: &Machine) -> anyhow::Result<Kukuri> {
        let mut node = self.net.profile(&machine.namespace)?;
        node.set_program(self.program.as_deref());
        node.set("discovery.dht.enabled", "false");
        node.set("files.fetch", "asked");
        node.set("files.carry", "false");
        Ok(node)
    }

    /// Downloads so many bytes by TCP.
    async fn download(&self, bytes: usize) -> anyhow::Result<Download> {
        let mut command = self.near.machine.namespace.command("python3");
        command.args([TCP_SCRIPT, "fetch"]);
        command.args([self.far.address.to_string(), bytes.to_string()]);
        let mut command = tokio::process::Command::from(command);
        let output = command.kill_on_drop(true).output().await?;
        let said = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "TCP failed: {said}");
        let [first_byte, last_byte]: [f64; 2] = serde_json::from_slice(&output.stdout)?;
        Ok(Download {
            first_byte: Duration::from_secs_f64(first_byte),
            last_byte: Duration::from_secs_f64(last_byte),
        })
    }

    /// Compares kukuri's time with TCP's for as many bytes.
    fn compare(&self, what: &str, took: Duration, tcp: Duration) -> Check {
        let share = tcp.div_duration_f64(took);
        let what = format!("{}: {what} at {share:.2} of TCP", self.line);
        Check::time(&what, took, tcp.div_f64(SHARE_MIN))
    }
}

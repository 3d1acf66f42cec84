//! The program of `--exec`.
//!
//! Must never put text of other members into an argument or a variable, and never run two at once.

use std::{
    env,
    future::pending,
    io,
    path::{Path, PathBuf},
    process::{ExitStatus, Stdio},
};

use kukuri_domain::words;
#[cfg(unix)]
use kukuri_node::platform::job;
use kukuri_node::{Code, Failure};
use serde_json::Value;
use tokio::{
    io::AsyncWriteExt as _,
    process::{Child, Command},
    task::JoinSet,
};

use crate::args::ProfileArgs;

pub(super) struct Program {
    path: PathBuf,
    command: Command,
    /// The `id` of the line that it got last.
    id: String,
    running: JoinSet<io::Result<ExitStatus>>,
    #[cfg(unix)]
    _reaper: JoinSet<()>,
}

impl Program {
    /// Fails at once if there is no such program, since the first post may come days later.
    pub(super) fn find(path: &Path, args: &ProfileArgs) -> Result<Self, Failure> {
        check_runnable(path).map_err(|kind| not_started(path, &kind.into()))?;
        let mut command = Command::new(path);
        command.stdin(Stdio::piped()).kill_on_drop(true);
        // A `kukuri` that the program runs uses the same profile.
        command.env("KUKURI_PROFILE", &args.profile);
        let home = args.home.as_deref().map(kukuri_node::home::in_home_folder);
        if let Some(home) = home.and_then(|it| std::path::absolute(it).ok()) {
            command.env("KUKURI_HOME", home);
        }
        Ok(Self {
            path: path.to_owned(),
            command,
            id: String::new(),
            running: JoinSet::new(),
            #[cfg(unix)]
            _reaper: JoinSet::from_iter([job::reap_orphans()]),
        })
    }

    pub(super) fn start(&mut self, line: &Value) -> Result<(), Failure> {
        #[cfg(unix)]
        let child = job::spawn(&mut self.command);
        #[cfg(not(unix))]
        let child = self.command.spawn();
        let child = child.map_err(|error| not_started(&self.path, &error))?;
        self.id = line["id"].as_str().unwrap_or_default().to_owned();
        self.running
            .spawn(feed_and_wait(child, format!("{line}\n")));
        Ok(())
    }

    /// Waits for the end of the program, if it runs. Cancel-safe.
    pub(super) async fn finish(&mut self) -> Result<(), Failure> {
        let Some(ended) = self.running.join_next().await else {
            return Ok(());
        };
        let status = ended.map_err(Failure::unexpected)?;
        let status = status.map_err(Failure::unexpected)?;
        if status.success() {
            #[cfg(unix)]
            job::release();
            return Ok(());
        }
        let path = self.path.display();
        let id = &self.id;
        let message = words!(
            "{path} failed on {id} ({status})",
            "{path} が {id} の処理に失敗しました（{status}）"
        );
        Err(Failure::new(Code::Refused, message).hint(
            "with --cursor, the next start tries it again; to skip one, let the program exit with 0",
            "--cursor があれば、次回の起動時にやり直します。飛ばすには、プログラムを終了コード 0 で終えてください",
        ))
    }

    /// Ends a run that has not succeeded, with all that it has started: its line will come again.
    pub(super) async fn stop(&mut self) {
        #[cfg(unix)]
        job::stop().await;
        self.running.shutdown().await;
    }
}

async fn feed_and_wait(mut child: Child, line: String) -> io::Result<ExitStatus> {
    let input = child.stdin.take();
    let feed = async {
        if let Some(mut input) = input {
            // A program need not read its input.
            let _ = input.write_all(line.as_bytes()).await;
        }
        pending().await
    };
    tokio::select! {
        status = child.wait() => status,
        never = feed => never,
    }
}

/// Checks that the path names an executable file, or the bare name one in `PATH`.
fn check_runnable(path: &Path) -> Result<(), io::ErrorKind> {
    let mut files = if path.components().count() > 1 {
        vec![path.to_owned()]
    } else {
        let folders = env::var_os("PATH").unwrap_or_default();
        Vec::from_iter(env::split_paths(&folders).map(|folder| folder.join(path)))
    };
    files.retain(|it| it.is_file() || cfg!(windows) && it.with_extension("exe").is_file());
    if files.is_empty() {
        return Err(io::ErrorKind::NotFound);
    }
    #[cfg(unix)]
    {
        use std::os::unix::fs::MetadataExt as _;
        let is_executable = |file: &PathBuf| file.metadata().is_ok_and(|it| it.mode() & 0o111 != 0);
        if !files.iter().any(is_executable) {
            return Err(io::ErrorKind::PermissionDenied);
        }
    }
    Ok(())
}

fn not_started(path: &Path, error: &io::Error) -> Failure {
    let code = match error.kind() {
        io::ErrorKind::NotFound => Code::NotFound,
        _ => Code::Refused,
    };
    let path = path.display();
    let message = words!(
        "failed to run {path}: {error}",
        "{path} を実行できません: {error}"
    );
    Failure::new(code, message).hint(
        "name one executable file without arguments, such as ./bot.sh",
        "./bot.sh のように、実行できるファイルを引数なしで一つ指定してください",
    )
}

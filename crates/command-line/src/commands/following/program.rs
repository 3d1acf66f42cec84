//! The program of `--exec`.
//!
//! Must never put text of other members into an argument or a variable, and never run two at once.

use std::{
    env,
    fs::File,
    future::pending,
    io::{self, Read as _},
    path::{Path, PathBuf},
    process::{ExitStatus, Stdio},
};

use kukuri_domain::{encoding::MARK, words};
#[cfg(unix)]
use kukuri_node::platform::job;
use kukuri_node::{Code, Failure};
use kukuri_terminal::console::escape_json;
use serde_json::Value;
use tokio::{
    io::AsyncWriteExt as _,
    process::{Child, Command},
    task::JoinSet,
};

use crate::args::ProfileArgs;

/// Longest line `#!` that a system reads (macOS).
const SHEBANG_BYTES_MAX: u64 = 512;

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
        let file = find_executable(path).map_err(|kind| not_started(path, &kind.into()))?;
        if cfg!(unix) {
            check_script(&file)?;
        }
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
            .spawn(feed_and_wait(child, escape_json(&line.to_string()) + "\n"));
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
            "with --cursor, the next start tries it again; to skip such a one, add --retries N",
            "--cursor があれば、次回の起動時にやり直します。飛ばすには、--retries N を付けてください",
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

/// The executable file at this path, or that of a bare name in `PATH`.
fn find_executable(path: &Path) -> Result<PathBuf, io::ErrorKind> {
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
        files.retain(|file| file.metadata().is_ok_and(|it| it.mode() & 0o111 != 0));
    }
    files
        .into_iter()
        .next()
        .ok_or(io::ErrorKind::PermissionDenied)
}

/// Checks the line `#!`. The system reports its faults as if the script were missing.
fn check_script(file: &Path) -> Result<(), Failure> {
    let mut start = Vec::new();
    // A binary may run without being readable.
    let _ = File::open(file).and_then(|it| it.take(SHEBANG_BYTES_MAX).read_to_end(&mut start));
    let start = String::from_utf8_lossy(&start);
    let line = start.split('\n').next().unwrap_or_default();
    let Some(command) = line.trim_start_matches(MARK).strip_prefix("#!") else {
        return Ok(());
    };
    let interpreter = command.split_ascii_whitespace().next().unwrap_or_default();
    let path = file.display();
    // Behind an option, as in `perl -w`, only shells mind a CR.
    let minds_cr = !command.contains(" -") || interpreter.ends_with("sh");
    if line.starts_with(MARK) || line.contains('\r') && minds_cr {
        let message = words!(
            "{path} cannot run with the line ends of Windows (CRLF) or a byte-order mark",
            "{path} は、改行が Windows 形式（CRLF）か BOM 付きのため実行できません"
        );
        return Err(Failure::new(Code::NotFound, message).hint(
            "save it with LF and without the mark, as dos2unix does",
            "dos2unix などで、改行を LF、BOM なしにして保存し直してください",
        ));
    }
    if !Path::new(interpreter).exists() {
        let interpreter = interpreter.escape_debug();
        let message = words!(
            "{path} needs '{interpreter}', which is not there",
            "{path} の実行に必要な '{interpreter}' がありません"
        );
        return Err(Failure::new(Code::NotFound, message).hint(
            "install it, or correct the script's first line",
            "インストールするか、スクリプトの一行目を直してください",
        ));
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

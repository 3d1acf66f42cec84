//! Shows the progress of long work. Ctrl-C cancels a backup, a restore or a pairing.

use std::{
    io::{self, IsTerminal as _},
    pin::pin,
    time::Duration,
};

use kukuri_application::{
    operations::Progress,
    views::{ProgressView, Step},
};
use kukuri_node::Failure;
use kukuri_terminal::{
    console::{Console, in_place},
    language::say,
    render, screen,
    stopping::StopGuard,
    text,
};
use tokio::time::{Instant, sleep};

use super::waiting::SHOWN_AFTER;

/// How often the progress is drawn.
const DRAWN_EVERY: Duration = Duration::from_millis(200);

/// Runs an operation, and shows its progress if it lasts.
pub(super) async fn watched<T>(
    console: Console,
    guard: &StopGuard,
    operation: impl AsyncFnOnce(&Progress) -> Result<T, Failure>,
) -> Result<T, Failure> {
    let is_seen = io::stderr().is_terminal() && !console.is_json;
    let progress = Progress::default();
    let began = Instant::now();
    let mut operation = pin!(operation(&progress));
    let mut is_shown = false;
    let mut is_cancelled = false;
    let done = loop {
        tokio::select! {
            biased;
            done = &mut operation => break done,
            () = guard.asked(), if !is_cancelled => {
                is_cancelled = true;
                progress.cancel();
                if progress.get().step == Step::Waiting {
                    // Nothing has changed yet, and a prompt for a passphrase would block the end.
                    screen::restore();
                    break Err(Failure::interrupted());
                }
            }
            () = sleep(DRAWN_EVERY) => {
                let is_due = is_seen && began.elapsed() >= SHOWN_AFTER;
                if let Some(line) = line(&progress.get()).filter(|_| is_due) {
                    is_shown = true;
                    in_place(&line);
                }
            }
        }
    };
    if is_shown {
        in_place("");
    }
    done
}

/// Runs `work`, and keeps `line` on the terminal if it lasts.
pub(super) async fn drawn<T>(
    console: Console,
    line: impl Fn() -> String,
    work: impl Future<Output = T>,
) -> T {
    /// Clears the line, also when the work is dropped.
    struct Drawn;
    impl Drop for Drawn {
        fn drop(&mut self) {
            in_place("");
        }
    }
    let drawing = async {
        sleep(SHOWN_AFTER).await;
        let _drawn = Drawn;
        loop {
            // A line that wraps cannot be replaced.
            in_place(&text::shortened(
                &line(),
                console.columns().saturating_sub(1),
            ));
            sleep(DRAWN_EVERY).await;
        }
    };
    tokio::select! {
        done = Box::pin(work) => done,
        never = drawing, if io::stderr().is_terminal() && !console.is_json => never,
    }
}

/// Runs a request for which the node copies this many bytes of the user's files.
pub(super) async fn copying<T>(
    console: Console,
    bytes: u64,
    request: impl Future<Output = T>,
) -> T {
    let began = Instant::now();
    let line = || render::copying(bytes, began.elapsed().as_secs() * 1_000);
    match bytes {
        0 => request.await,
        _ => drawn(console, line, request).await,
    }
}

pub(super) fn line(progress: &ProgressView) -> Option<String> {
    let doing = match progress.step {
        Step::Waiting | Step::Asking | Step::Adding => return None,
        Step::Topics => {
            return Some(say!(
                "topics: {here} of {all}",
                "トピック: {all} 件中 {here} 件",
                here = progress.done,
                all = progress.total
            ));
        }
        Step::Exporting => say!("exporting", "エクスポートしています"),
        Step::Copying => say!("copying the database", "データベースを写しています"),
        Step::Writing => say!("writing the backup", "バックアップを書いています"),
        Step::Checking => say!("reading the backup", "バックアップを読み返しています"),
        Step::Restoring => say!("restoring the profile", "プロファイルを戻しています"),
    };
    Some(render::backup_progress(doing, progress.percent()))
}

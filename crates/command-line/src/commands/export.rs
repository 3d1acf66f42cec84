//! `kukuri export`
//!
//! Runs in this process, also beside a node: that one may end at any moment, or be a service that cannot reach the
//! user's folders.

use std::{cell::RefCell, path::Path, time::Duration};

use kukuri_application::views::{ExportView, OperationResult, ProgressView};
use kukuri_domain::{TopicRef, language::Words};
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{
    console::Console,
    files::path_for_node,
    language::{self, say},
    render::counted,
    stopping::StopGuard,
    text,
};
use kukuri_wiring::Access;
use tokio::time::sleep;

use super::{backup, progress, unless_interrupted};
use crate::{
    access::{log_beside, place_of},
    args::{ExportTopicsArgs, ProfileArgs},
};

/// Interval at which the operation is asked for its progress and its result.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

pub async fn run(args: &ProfileArgs, options: &ExportTopicsArgs) -> Result<(), Failure> {
    let (topic, folder) = match (&options.first, &options.folder) {
        (Some(topic), Some(folder)) if !options.all => {
            (Some(topic.parse::<TopicRef>()?), folder.as_path())
        }
        (Some(folder), None) if options.all => (None, Path::new(folder)),
        _ => {
            let message = Words::new(
                "an export needs either a topic or --all, and a folder",
                "エクスポートには、トピックか --all のどちらかと、フォルダーが必要です",
            );
            return Err(Failure::new(Code::Usage, message).hint(
                "kukuri export TOPIC FOLDER, or kukuri export --all FOLDER",
                "kukuri export TOPIC FOLDER または kukuri export --all FOLDER",
            ));
        }
    };
    let folder = path_for_node(folder)?;
    let place = place_of(args)?;
    log_beside(args, &place)?;
    let console = Console::of_process(args.json);
    let guard = StopGuard::watch()?;
    let access = match &options.backup {
        Some(file) => {
            let archive = backup::open(console, file, options.passphrase_file.as_deref())?;
            let opening = progress::watched(console, &guard, async |progress| {
                Access::of_backup(&place, archive, progress).await
            });
            Box::pin(opening).await?
        }
        None => Box::pin(Access::read_only(&place)).await?,
    };
    let shown = RefCell::new(ProgressView::default());
    let line = || progress::line(&shown.borrow()).unwrap_or_default();
    let work = export(&access, topic, &folder, &guard, &shown);
    let exported = progress::drawn(console, line, work).await;
    let closed = access.close().await;
    report(console, &exported?, options).and(closed)
}

async fn export(
    client: &Client,
    topic: Option<TopicRef>,
    folder: &str,
    guard: &StopGuard,
    shown: &RefCell<ProgressView>,
) -> Result<ExportView, Failure> {
    let started = client.start_export(topic, folder, Some(language::current()));
    let id = unless_interrupted(guard, started).await?.id;
    loop {
        tokio::select! {
            () = guard.asked() => client.stop_operations().await,
            () = sleep(POLL_INTERVAL) => {}
        }
        if let Some(OperationResult::Export { export }) = client.operation_result(id).await? {
            return Ok(export);
        }
        if let Some(operation) = client.operations().await?.pop() {
            shown.replace(operation.progress);
        }
    }
}

fn report(
    console: Console,
    export: &ExportView,
    options: &ExportTopicsArgs,
) -> Result<(), Failure> {
    console.answer(export, |export| {
        say!(
            "exported {messages}, {files} and {values} of {topics}\nopen {index}",
            "{topics}から{messages}、{files}、{values}をエクスポートしました\n{index} を開いてください",
            messages = counted::posts(export.messages),
            files = counted::files(export.files),
            values = counted::values(export.values),
            topics = counted::topics(export.topics),
            index = text::one_line(&export.index)
        )
    })?;
    for note in export.notes() {
        console.remark(&language::chosen(note));
    }
    if export.missing_files > 0 && options.backup.is_none() {
        console.advise(&say!(
            "To fetch the missing files for another export (unmute any muted sender first): kukuri file keep TOPIC",
            "足りないファイルを取得してからやり直すには（送った人をミュートしていれば、先に解除してください）: kukuri file keep TOPIC"
        ));
    }
    Ok(())
}

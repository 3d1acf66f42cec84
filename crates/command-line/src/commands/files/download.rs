//! Files on their way from the members to a path of the user.
//!
//! Owns when a node is started for that. Must never leave a part of a file at the user's path, and never
//! replace a file unasked.

use std::{
    cell::Cell,
    io,
    path::{Path, PathBuf},
    pin::Pin,
    time::Duration,
};

use kukuri_application::views::{FileState, FileView, NamedTopic};
use kukuri_domain::words;
use kukuri_node::{Client, Code, Failure};
use kukuri_terminal::{console::Console, files, language::say, render, stopping::StopGuard, text};
use kukuri_wiring::{Access, Need, user_file};

use crate::{
    args::ProfileArgs,
    commands::{join_topics, progress, unless_interrupted, with_guard},
};

/// Files of a topic, each with its destination.
pub struct Download {
    topic: NamedTopic,
    /// What goes where.
    pub targets: Vec<(FileView, PathBuf)>,
    may_replace: bool,
    /// How long to wait for the next piece.
    patience: Duration,
}

/// Runs `find`, and then the download that it returns. Starts a node only if `need` says so or a file is
/// missing.
pub async fn run<F>(args: &ProfileArgs, need: Need, find: F) -> Result<Option<Download>, Failure>
where
    F: AsyncFnOnce(&Client, Console) -> Result<Option<Download>, Failure>,
{
    let mut found = None;
    let mut is_done = false;
    with_guard(args, need, async |access, console, guard| {
        let finding = async {
            join_topics(access).await?;
            find(access.client(), console).await
        };
        found = unless_interrupted(guard, finding).await?;
        is_done = match &mut found {
            None => true,
            Some(download) if access.client().has_node() => {
                download.through_node(access, console, guard).await?
            }
            Some(download) => {
                unless_interrupted(guard, download.save_if_here(access.client(), console)).await?
            }
        };
        Ok(())
    })
    .await?;
    while let Some(download) = found.as_mut().filter(|_| !is_done) {
        with_guard(args, Need::Node, async |access, console, guard| {
            unless_interrupted(guard, join_topics(access)).await?;
            is_done = download.through_node(access, console, guard).await?;
            Ok(())
        })
        .await?;
    }
    Ok(found)
}

impl Download {
    /// Checks the destinations, so that nothing is fetched in vain.
    pub fn new(
        topic: NamedTopic,
        targets: Vec<(FileView, PathBuf)>,
        may_replace: bool,
        patience: Duration,
    ) -> Result<Self, Failure> {
        for (_, path) in &targets {
            if !may_replace && user_file::is_occupied(path) {
                return Err(is_there(path));
            }
            user_file::check_writable(path)?;
        }
        Ok(Self {
            topic,
            targets,
            may_replace,
            patience,
        })
    }

    /// One file to standard output.
    pub fn to_output(
        topic: NamedTopic,
        file: FileView,
        patience: Duration,
    ) -> Result<Self, Failure> {
        let targets = vec![(file, user_file::STANDARD_OUTPUT.into())];
        Self::new(topic, targets, false, patience)
    }

    /// Fetches what is missing, and then saves all. Ctrl-C stops the fetching in the node too. Returns `false`
    /// if the node was that of another command, which has ended.
    async fn through_node(
        &mut self,
        access: &Access,
        console: Console,
        guard: &StopGuard,
    ) -> Result<bool, Failure> {
        let client = access.client();
        let is_borrowed = access.own_node().is_none() && client.is_brief();
        let sources = match unless_interrupted(guard, self.fetch(client, console)).await {
            Ok(sources) => sources,
            Err(failure) if failure.code == Code::Closed && is_borrowed => return Ok(false),
            Err(failure) if failure.code == Code::Interrupted => {
                self.stop(client).await;
                console.remark(&say!(
                    "interrupted; the same command fetches only the rest",
                    "中断しました。同じコマンドで残りだけを取得します"
                ));
                return Err(failure);
            }
            Err(failure) => return Err(failure),
        };
        unless_interrupted(guard, self.save(console, &sources)).await?;
        Ok(true)
    }

    /// Fetches what is missing, and then saves all.
    pub async fn finish(&mut self, client: &Client, console: Console) -> Result<(), Failure> {
        let sources = self.fetch(client, console).await?;
        self.save(console, &sources).await
    }

    /// Saves the files if all are here, and returns whether they are.
    async fn save_if_here(&self, client: &Client, console: Console) -> Result<bool, Failure> {
        let mut sources = Vec::new();
        for (file, _) in &self.targets {
            match locate(client, console, &self.topic, file).await? {
                Some(source) => sources.push(source),
                None => return Ok(false),
            }
        }
        self.save(console, &sources).await?;
        Ok(true)
    }

    /// Returns the paths from which to copy the files.
    async fn fetch(&mut self, client: &Client, console: Console) -> Result<Vec<PathBuf>, Failure> {
        let mut sources = Vec::new();
        for (file, _) in &mut self.targets {
            if let Some(source) = locate(client, console, &self.topic, file).await? {
                sources.push(source);
                continue;
            }
            let now = Cell::new(file.availability);
            let fetching =
                files::fetch(client, &self.topic, file, self.patience, |new| now.set(new));
            sources.push(
                progress::drawn(console, || render::fetching(file, now.get()), fetching).await?,
            );
            file.availability = client.file(&self.topic, file.id).await?.file.availability;
        }
        Ok(sources)
    }

    async fn stop(&self, client: &Client) {
        for (file, _) in &self.targets {
            // The user wants a kept file whatever becomes of this command.
            if file.availability.state != FileState::Here && !file.availability.is_kept {
                // The command ends in any case, and the node may be gone.
                let _ = client.stop_file(&self.topic, file.id).await;
            }
        }
    }

    async fn save(&self, console: Console, sources: &[PathBuf]) -> Result<(), Failure> {
        for ((file, path), source) in self.targets.iter().zip(sources) {
            let done = Cell::new(0);
            let copying = user_file::copy(source, path, self.may_replace, |bytes| done.set(bytes));
            let copied =
                progress::drawn(console, || render::saving(file, done.get()), copying).await;
            copied.map_err(|error| match error.kind() {
                io::ErrorKind::AlreadyExists => is_there(path),
                io::ErrorKind::BrokenPipe if user_file::is_standard_output(path) => {
                    Failure::output_gone()
                }
                _ => user_file::not_written(path, &error),
            })?;
        }
        Ok(())
    }
}

/// The node reads the whole file for this.
async fn locate(
    client: &Client,
    console: Console,
    topic: &NamedTopic,
    file: &FileView,
) -> Result<Option<PathBuf>, Failure> {
    let line = || {
        say!(
            "checking {name}",
            "{name} を検証中",
            name = text::one_line(&file.name)
        )
    };
    progress::drawn(console, line, files::locate(client, topic, file)).await
}

pub(super) fn is_there(path: &Path) -> Failure {
    let path = text::one_line(&path.display().to_string());
    let message = words!("{path} already exists", "{path} はすでにあります");
    Failure::new(Code::Refused, message).hint(
        "name another file with -o FILE, or replace it with -o FILE --overwrite",
        "-o FILE で別のファイルを指定するか、-o FILE --overwrite で上書きしてください",
    )
}

/// How the chat saves a file.
pub fn copy_for_chat(
    source: PathBuf,
    path: PathBuf,
) -> Pin<Box<dyn Future<Output = Result<(), Failure>> + Send>> {
    Box::pin(async move {
        let copied = user_file::copy(&source, &path, false, drop).await;
        copied.map_err(|error| user_file::not_written(&path, &error))
    })
}

//! `/attach` and `/save`.
//!
//! Owns the transfers that run beside the conversation. Must never replace a file of the user.

use std::{
    path::{Path, PathBuf},
    pin::Pin,
    time::Duration,
};

use kukuri_application::{
    catalogue::problems::UserFileProblem,
    views::{FileView, PostView},
};
use kukuri_domain::FileId;
use kukuri_node::{Failure, client::FileForm, home::in_home_folder};
use tokio::task::JoinSet;

use super::Chat;
use crate::{failure, files, language::say, quoting, render, text};

/// The largest file that is posted before the next line is read. A larger one is copied in the
/// background.
const IN_ORDER_BYTES_MAX: u64 = 32 << 20;

/// How long `/save` waits for the next piece.
const PATIENCE: Duration = Duration::from_secs(30);

/// Copies the file at the first path to the second, which must be free.
pub type CopyFile =
    fn(PathBuf, PathBuf) -> Pin<Box<dyn Future<Output = Result<(), Failure>> + Send>>;

/// The transfers of a chat.
pub(super) struct Transfers {
    copy: CopyFile,
    running: JoinSet<Result<Finished, Failure>>,
    /// The files that were posted in this chat.
    posted: Vec<FileId>,
    /// The file of the last `/attach`, if it was not posted because it has a location.
    held_back: Option<String>,
}

/// A transfer that has succeeded.
pub(super) enum Finished {
    Posted(Box<PostView>),
    /// A file was saved. The string is the line to print.
    Saved(String),
}

impl Transfers {
    pub(super) fn new(copy: CopyFile) -> Self {
        Self {
            copy,
            running: JoinSet::new(),
            posted: Vec::new(),
            held_back: None,
        }
    }

    /// Waits until a transfer ends. Cancel-safe.
    pub(super) async fn next(&mut self) -> Result<Finished, Failure> {
        match self.running.join_next().await {
            Some(Ok(ended)) => ended,
            Some(Err(panic)) => Err(Failure::unexpected(panic)),
            None => std::future::pending().await,
        }
    }
}

impl Chat {
    /// `/attach PATH [description]`
    pub(super) async fn attach(&mut self, typed: &str) -> Result<(), Failure> {
        let held_back = self.transfers.held_back.take();
        let (path, alt) = split_path(typed, Path::is_file)?;
        let mut form = FileForm::new(files::path_for_node(&path)?);
        form.alt = Some(alt.to_owned()).filter(|alt| !alt.is_empty());
        let file = self.client.inspect_file(&form.path, false).await?;
        form.with_location = held_back.as_ref() == Some(&form.path);
        if files::reveals_location(&form, &file) && !form.with_location {
            self.transfers.held_back = Some(form.path);
            self.remark_plainly(&say!(
                "{name} records where it was taken, and kukuri cannot remove that. To send it anyway, send the line again",
                "{name} には撮影場所が記録されていて、kukuri では取り除けません。それでも送信するには、同じ行をもう一度送ってください",
                name = text::one_line(&file.name)
            ));
            return Ok(());
        }
        if let Some(why) = files::why_as_file(&file) {
            self.remark(&why);
        }
        if let Some(blanked) = files::location_blanked(&form, &file) {
            self.remark(&blanked);
        }
        let client = self.client.clone();
        let topic = self.topic.clone();
        let timer_ms = self.shown_timer_ms();
        let posting = async move {
            let posted = client
                .publish_with_timer(&topic, "", None, vec![form], timer_ms)
                .await?;
            Ok(Finished::Posted(Box::new(posted)))
        };
        if file.size <= IN_ORDER_BYTES_MAX {
            self.finish_transfer(posting.await);
        } else {
            self.remark(&say!(
                "copying {name}; the message follows when that is done",
                "{name} をコピーしています。終わったら送信します",
                name = text::one_line(&file.name)
            ));
            self.transfers.running.spawn(posting);
        }
        Ok(())
    }

    /// `/save ID[/N] [PATH]`
    pub(super) async fn save(&mut self, named: &str, typed: &str) -> Result<(), Failure> {
        let (post, number) = files::split_number(named)?;
        let chosen = files::of_post(&self.post_called(post, None).await?, number)?;
        let chosen = files::without_posters(&chosen);
        let output = match quoting::words(typed) {
            // On Windows, a backslash is part of the path.
            _ if cfg!(windows) && !typed.is_empty() => {
                Some(typed.trim_matches(['"', '\'']).to_owned())
            }
            Ok(words) if words.len() <= 1 => words.into_iter().next().map(|word| word.text),
            // Nothing follows the path, so it needs no quotes.
            _ => Some(typed.to_owned()),
        };
        let paths = files::destinations(&chosen, output.as_deref().map(Path::new))?;
        if let Some(taken) = paths.iter().find(|path| path.exists()) {
            let file = text::one_line(&taken.display().to_string());
            return Err(UserFileProblem::FileExists { file }.into());
        }
        for (file, path) in chosen.into_iter().zip(paths) {
            self.begin_saving(file, path);
        }
        Ok(())
    }

    fn begin_saving(&mut self, file: FileView, path: PathBuf) {
        let client = self.client.clone();
        let topic = self.topic.clone();
        let output = self.output.clone();
        let copy = self.transfers.copy;
        self.transfers.running.spawn(async move {
            let show = |now| output.show_progress(&render::fetching(&file, now));
            let source = match files::locate(&client, &topic, &file).await? {
                Some(source) => source,
                None => files::fetch(&client, &topic, &file, PATIENCE, show).await?,
            };
            copy(source, path.clone()).await?;
            Ok(Finished::Saved(render::saved(&file, &path)))
        });
    }

    pub(super) fn finish_transfer(&mut self, ended: Result<Finished, Failure>) {
        match ended {
            Ok(Finished::Posted(post)) => {
                let files = post.files.iter().map(|file| file.id);
                self.transfers.posted.extend(files);
                self.show_own(*post);
            }
            Ok(Finished::Saved(line)) => self.remark(&line),
            Err(failure) => self.output.complain(failure::shown(&failure).trim_end()),
        }
    }

    /// Stops the transfers, and names the files that nobody else has.
    pub(super) async fn end_transfers(&mut self) {
        while let Some(Ok(ended)) = self.transfers.running.try_join_next() {
            self.finish_transfer(ended);
        }
        if !self.transfers.running.is_empty() {
            self.transfers.running.shutdown().await;
            self.output.complain(&say!(
                "an /attach or a /save was not finished",
                "終わっていない /attach か /save がありました"
            ));
        }
        let posted = std::mem::take(&mut self.transfers.posted);
        if let Some(warning) = files::only_here(&self.client, (&self.topic).into(), posted).await {
            self.output.complain(&warning);
        }
    }
}

/// Splits a line into a path and the rest. The path is the longest beginning that names a file as it
/// stands, or else the first word with the quotes of a shell.
fn split_path(typed: &str, is_file: impl Fn(&Path) -> bool) -> Result<(PathBuf, &str), Failure> {
    let blanks = typed.rmatch_indices(char::is_whitespace).map(|(at, _)| at);
    for end in std::iter::once(typed.len()).chain(blanks) {
        let path = in_home_folder(Path::new(&typed[..end]));
        if is_file(&path) {
            return Ok((path, typed[end..].trim_start()));
        }
    }
    // On Windows, a backslash is part of the path.
    if cfg!(windows) {
        let quoted = ['"', '\''].map(|quote| typed.strip_prefix(quote)?.split_once(quote));
        let split = quoted.into_iter().flatten().next();
        let split = split.or_else(|| typed.split_once(char::is_whitespace));
        let (path, rest) = split.unwrap_or((typed, ""));
        return Ok((in_home_folder(Path::new(path)), rest.trim_start()));
    }
    let words = match quoting::words(typed) {
        Ok(words) => words,
        // An apostrophe in the description does not open a quote.
        Err((_, words)) if words.len() > 1 => words,
        Err((error, _)) => return Err(error.into()),
    };
    let path = words.first().map_or("", |word| &word.text);
    let rest = words.get(1).map_or("", |word| &typed[word.start..]);
    Ok((in_home_folder(Path::new(path)), rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_may_have_spaces_with_or_without_quotes() {
        let is_file = |path: &Path| {
            ["my", "my photo.jpg", "it's.png"]
                .map(Path::new)
                .contains(&path)
        };
        for (typed, path, rest) in [
            ("my photo.jpg", "my photo.jpg", ""),
            ("my photo.jpg  Aoi's heron", "my photo.jpg", "Aoi's heron"),
            ("'my photo.jpg' Aoi's heron", "my photo.jpg", "Aoi's heron"),
            ("\"my photo.jpg\"", "my photo.jpg", ""),
            #[cfg(unix)]
            ("my\\ photo.jpg 鷺", "my photo.jpg", "鷺"),
            #[cfg(windows)]
            (r#""C:\new folder\a.jpg" 鷺"#, r"C:\new folder\a.jpg", "鷺"),
            ("it's.png\u{3000}鷺", "it's.png", "鷺"),
            ("missing.png a b", "missing.png", "a b"),
        ] {
            assert_eq!(
                split_path(typed, is_file).ok(),
                Some((path.into(), rest)),
                "{typed}"
            );
        }
        assert_eq!(split_path("'my photo.jpg", is_file).is_err(), cfg!(unix));
        let in_home = split_path("'~/a b.png'", is_file).expect("a path").0;
        assert_eq!(in_home, in_home_folder(Path::new("~/a b.png")));
    }
}

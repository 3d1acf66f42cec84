//! Imports keys and values from JSON into a topic's key-value store, for `kukuri kv import` and for Rust programs.
//!
//! [`Import::parse`] checks the whole input first, so nothing is written from a file that has a wrong line. Values that
//! the topic already has are then skipped, and the rest is written in batches.

mod foreign;
mod format;
mod lines;
mod object;
mod time;

use std::collections::BTreeMap;

use kukuri_domain::{EntryKey, FileId, TopicRef, UnixMs, words};

use self::lines::Line;
pub use self::time::parse_time;
use super::trust::{Trust, Writers};
use crate::{
    Code, Failure,
    catalogue::{Language, Words},
    client::{Client, EntryForm, EntryWrite, Pending, WRITES_MAX},
    engine::reserved_keys::check_writable,
    views::EntryView,
};

/// The maximum size of one request's writes, as JSON. It is half of the longest line that the control socket accepts.
const BATCH_BYTES_MAX: usize = 512 * 1024;

/// An import in progress: the checked keys and values that are still to be written, and the counts so far.
#[derive(Debug, Default)]
pub struct Import {
    /// The lines that are still to be written.
    lines: BTreeMap<EntryKey, Line>,
    /// The people whose equal values need not be written again; `None` means everybody.
    trusted: Option<Writers>,
    /// Number of keys that were written.
    pub written: u64,
    /// Number of keys that had their value already.
    pub unchanged: u64,
    /// Number of values that were skipped because they have expired.
    pub expired: u64,
    /// The last write.
    pub last: Option<EntryView>,
    /// The files of the user's values among the lines, whether they were written now or earlier.
    pub files: Vec<FileId>,
    /// What the input loses on its way into the topic, such as the leases of etcd. Show these to the user.
    pub warnings: Vec<Words>,
}

impl Client {
    /// Writes every value that differs from the topic's. To import files or large values, or to show progress,
    /// call the methods of [`Import`] one by one instead. If the node has just started, call
    /// [`sync_before_write`](Self::sync_before_write) first.
    ///
    /// # Errors
    /// Those of the methods of [`Import`]. The counts in `import` then say how far it got.
    pub async fn import_entries(
        &self,
        topic: impl Into<TopicRef>,
        import: &mut Import,
    ) -> Result<(), Failure> {
        let topic = topic.into();
        import.skip_unchanged(self, &topic, |_| {}).await?;
        import.locate_files(|_, _, _| Ok(None))?;
        while import.keys().len() > 0 {
            import.write_next(self, &topic).await?;
        }
        Ok(())
    }
}

impl Import {
    /// Reads JSON lines, an array of them, a plain object, or an export of Consul or etcd. `name` is what an error
    /// message calls the input.
    ///
    /// # Errors
    /// [`Code::Usage`], with the wrong lines in `language` as its details; [`Code::Refused`] for a key that
    /// begins with `.kukuri/`.
    pub fn parse(bytes: &[u8], name: &Words, language: Language) -> Result<Self, Failure> {
        let import = lines::read(bytes, name, language)?;
        import.keys().try_for_each(check_writable)?;
        Ok(import)
    }

    /// The keys that are still to be written.
    pub fn keys(&self) -> impl ExactSizeIterator<Item = &EntryKey> {
        self.lines.keys()
    }

    /// Makes the import also write a value that the topic has already, if its key fails this check. Call it first.
    ///
    /// # Errors
    /// Those of [`Client::trust`].
    pub async fn rewrite_failing(&mut self, trust: &Trust) -> Result<(), Failure> {
        self.trusted = Some(trust.load_writers().await?);
        Ok(())
    }

    /// Drops the lines that change nothing. To find them it reads the topic's entries, and calls `on_key` with each key
    /// that it reads.
    ///
    /// # Errors
    /// Those of [`Client::entries`].
    pub async fn skip_unchanged(
        &mut self,
        client: &Client,
        topic: &TopicRef,
        mut on_key: impl FnMut(&EntryKey),
    ) -> Result<(), Failure> {
        let Some((first, last)) = self.lines.keys().next().zip(self.lines.keys().next_back())
        else {
            return Ok(());
        };
        let prefix = common_prefix(first.as_str(), last.as_str()).to_owned();
        let compare = |entry: EntryView| {
            on_key(&entry.key);
            let line = self.lines.get(&entry.key);
            let passes = self.trusted.as_ref().is_none_or(|it| it.accepts(&entry));
            if passes && line.is_some_and(|line| line.is_held_by(&entry)) {
                self.lines.remove(&entry.key);
                self.unchanged += 1;
                let is_own = entry.author.pubkey == client.author();
                self.files
                    .extend(entry.file.filter(|_| is_own).map(|file| file.id));
            }
        };
        client.visit_entries(topic, &prefix, compare).await
    }

    /// Hands `store` each value that is too large for an entry, with the name for its file. `store` writes the bytes
    /// into a file that lasts until the import ends, and returns its absolute path. Call this before
    /// [`locate_files`](Self::locate_files).
    ///
    /// # Errors
    /// That of `store`.
    pub fn store_large_values(
        &mut self,
        mut store: impl FnMut(&str, &[u8]) -> Result<String, Failure>,
    ) -> Result<(), Failure> {
        for line in self.lines.values_mut() {
            if let (Some(file), Some(bytes)) = (&line.file, &line.large_value) {
                line.path = Some(store(&file.name, bytes)?);
            }
        }
        Ok(())
    }

    /// Asks `locate` for the path of each file that a line names, by its key, id and name. Such a line holds only the
    /// file's URL, which is useless without the file.
    ///
    /// # Errors
    /// That of `locate`; [`Code::Usage`] if it returns no path.
    pub fn locate_files(
        &mut self,
        locate: impl Fn(&EntryKey, FileId, &str) -> Result<Option<String>, Failure>,
    ) -> Result<(), Failure> {
        for (key, line) in &mut self.lines {
            if line.large_value.is_some() {
                line.path.as_ref().ok_or_else(|| not_stored(key))?;
            } else if let Some(file) = &line.file {
                line.path = Some(locate(key, file.id, &file.name)?.ok_or_else(|| only_named(key))?);
            }
        }
        Ok(())
    }

    /// Whether the next write copies a file, which may take long.
    pub fn is_at_file(&self) -> bool {
        self.lines
            .values()
            .next()
            .is_some_and(|line| line.file.is_some())
    }

    /// Writes the next batch of values, or the next file.
    ///
    /// # Errors
    /// Those of [`Client::write_entries`] and [`Client::write_file_entry`]; the lines are then kept, so the call can be
    /// repeated.
    pub fn write_next<'a>(
        &'a mut self,
        client: &'a Client,
        topic: &'a TopicRef,
    ) -> Pending<'a, ()> {
        Box::pin(async move {
            // `taken` counts the lines that this call uses up. Those of them that were not written had expired.
            let (taken, mut written) = if self.is_at_file() {
                (1, Vec::from_iter(self.write_file(client, topic).await?))
            } else {
                match self.next_batch(client.now())? {
                    (taken, batch) if batch.is_empty() => (taken, Vec::new()),
                    (taken, batch) => (taken, client.write_entries(topic, batch).await?),
                }
            };
            for _ in 0..taken {
                self.lines.pop_first();
            }
            self.written += written.len() as u64;
            self.expired += taken.saturating_sub(written.len()) as u64;
            self.files
                .extend(written.iter().filter_map(|it| Some(it.file.as_ref()?.id)));
            self.last = written.pop().or(self.last.take());
            Ok(())
        })
    }

    /// Writes the file of the next line, unless its value has expired.
    async fn write_file(
        &self,
        client: &Client,
        topic: &TopicRef,
    ) -> Result<Option<EntryView>, Failure> {
        let line = self.lines.values().next();
        let Some((line, write)) = line.and_then(|it| Some((it, it.write_at(client.now())?))) else {
            return Ok(None);
        };
        let path = line.path.as_ref().ok_or_else(|| only_named(&write.key))?;
        let written = client.write_file_entry(topic, write.key, path, write.ttl_ms, None);
        written.await.map(Some)
    }

    /// The number of lines in the next batch, and the writes of those that have not expired.
    fn next_batch(&self, now: UnixMs) -> Result<(usize, Vec<EntryWrite>), Failure> {
        let mut batch = Vec::new();
        let mut taken = 0;
        let mut bytes = 0;
        let values = self.lines.values().take_while(|line| line.file.is_none());
        for line in values.take(WRITES_MAX) {
            if let Some(write) = line.write_at(now) {
                let json = serde_json::to_vec(&EntryForm::from(write.clone()));
                bytes += json.map_err(Failure::unexpected)?.len();
                if bytes > BATCH_BYTES_MAX && !batch.is_empty() {
                    break;
                }
                batch.push(write);
            }
            taken += 1;
        }
        Ok((taken, batch))
    }
}

/// The error for a line whose value is a file that the caller cannot supply.
fn only_named(key: &EntryKey) -> Failure {
    let key = key.as_str().escape_debug();
    let message = words!(
        "'{key}' holds a file, and its line only names it",
        "'{key}' の値はファイルですが、この行にはその名前しかありません"
    );
    Failure::new(Code::Usage, message)
}

/// The error for a large value that the caller has not put into a file.
fn not_stored(key: &EntryKey) -> Failure {
    let key = key.as_str().escape_debug();
    let message = words!(
        "the value of '{key}' is too large for the key-value store, and must first be stored in a file",
        "'{key}' の値は大きすぎるため、先にファイルに保存する必要があります"
    );
    Failure::new(Code::Usage, message)
}

/// The longest common prefix of two keys. Every key that sorts between them has it too.
fn common_prefix<'a>(first: &'a str, last: &str) -> &'a str {
    let same = first.char_indices().zip(last.chars());
    let differs = same.clone().find(|((_, a), b)| a != b);
    let end = differs.map_or_else(
        || same.last().map_or(0, |((at, c), _)| at + c.len_utf8()),
        |((at, _), _)| at,
    );
    &first[..end]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_keys_begin_with_is_found_between_the_first_and_the_last() {
        for (first, last, common) in [
            ("a/b", "a/c", "a/"),
            ("a", "a", "a"),
            ("a", "ab", "a"),
            ("明日", "明後", "明"),
            ("a", "b", ""),
        ] {
            assert_eq!(common_prefix(first, last), common);
        }
    }
}

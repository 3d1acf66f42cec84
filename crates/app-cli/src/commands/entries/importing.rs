//! `kukuri kv import`
//!
//! Owns the batches in which lines are written. Must never leave untold how far it came.

mod lines;
mod object;

use std::{
    collections::BTreeMap,
    fs::File,
    io::{self, BufReader, IsTerminal as _},
    path::Path,
    time::{Duration, Instant},
};

use kukuri_application::views::EntryView;
use kukuri_domain::{EntryKey, FileId, TopicRef, UnixMs};
use kukuri_node::{
    Code, Failure,
    client::{EntryForm, EntryWrite, WRITES_MAX},
};
use kukuri_terminal::{
    console, input, keyboard::END_OF_INPUT, language::say, render, stopping::StopGuard,
};
use kukuri_wiring::{Access, Need};
use serde_json::json;

use super::{KvTopic, alike::Looks, value::not_read};
use crate::{
    args::ProfileArgs,
    commands::{
        sending::{self, Sending, Sent},
        unless_interrupted, waiting, with_guard,
    },
};
use lines::Line;

/// Most bytes of one request, in JSON: half of what the control socket takes in a line.
const BATCH_BYTES_MAX: usize = 512 * 1024;

/// `kukuri kv import`
pub(super) async fn import(
    args: &ProfileArgs,
    topic: &str,
    file: Option<&Path>,
    folder: Option<&Path>,
    wait: Duration,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let lines = match file {
        Some(path) if path != Path::new("-") => {
            let name = input::file_name(path);
            let file = File::open(path).map_err(|error| not_read(&name, &error))?;
            lines::read(BufReader::new(file), &name)?
        }
        _ => {
            if io::stdin().is_terminal() {
                console::aside(&say!(
                    "type JSON lines, then press {key}:",
                    "一行に一つの JSON を入力し、{key} で終えてください:",
                    key = END_OF_INPUT
                ));
            }
            lines::read(io::stdin().lock(), &input::standard_input())?
        }
    };
    with_guard(args, Need::Node, async |access, console, guard| {
        let begun = async {
            // Members are looked for while it is written.
            Sending::begin(access, &topic, Duration::ZERO).await?;
            let kv = KvTopic::open(access.client(), console, &topic).await?;
            let mut changes = kv.changes(lines).await?;
            for line in &mut changes.lines {
                line.find_file(folder)?;
            }
            Ok::<_, Failure>((kv, changes))
        };
        let (kv, changes) = tokio::select! {
            begun = begun => begun?,
            () = guard.asked() => return Err(Failure::interrupted()),
        };
        let mut import = Import::new(&kv, changes);
        let result = import.write(guard).await;
        import.end(access, guard, result, wait).await
    })
    .await
}

/// What is to be written, and how many of the lines are so already.
#[derive(Debug)]
struct Changes {
    lines: Vec<Line>,
    unchanged: u64,
}

impl KvTopic<'_> {
    /// The lines that change something here.
    async fn changes(&self, mut lines: BTreeMap<EntryKey, Line>) -> Result<Changes, Failure> {
        let all = lines.len();
        let mut looks = Looks::default();
        lines.keys().for_each(|key| looks.add(key));
        if let (Some((first, _)), Some((last, _))) =
            (lines.first_key_value(), lines.last_key_value())
        {
            let prefix = common_prefix(first.as_str(), last.as_str()).to_owned();
            self.each_page(&prefix, async |page| {
                for entry in &page {
                    looks.add(&entry.key);
                    let line = lines.get(&entry.key);
                    if line.is_some_and(|line| line.is_held_by(entry)) {
                        lines.remove(&entry.key);
                    }
                }
                Ok(())
            })
            .await?;
        }
        self.remark_alike(&looks);
        let unchanged = (all - lines.len()) as u64;
        let lines = lines.into_values().collect();
        Ok(Changes { lines, unchanged })
    }
}

/// What two texts, and all between them in order, begin with.
fn common_prefix<'a>(first: &'a str, last: &str) -> &'a str {
    let same = first.char_indices().zip(last.chars());
    let differs = same.clone().find(|((_, a), b)| a != b);
    let end = differs.map_or_else(
        || same.last().map_or(0, |((at, c), _)| at + c.len_utf8()),
        |((at, _), _)| at,
    );
    &first[..end]
}

/// Lines on their way into a topic.
struct Import<'a> {
    kv: &'a KvTopic<'a>,
    lines: std::vec::IntoIter<Line>,
    all: u64,
    unchanged: u64,
    written: u64,
    expired: u64,
    last: Option<EntryView>,
    /// The files that were written.
    files: Vec<FileId>,
    began: Instant,
}

impl<'a> Import<'a> {
    fn new(kv: &'a KvTopic<'a>, changes: Changes) -> Self {
        Self {
            kv,
            all: changes.lines.len() as u64,
            lines: changes.lines.into_iter(),
            unchanged: changes.unchanged,
            written: 0,
            expired: 0,
            last: None,
            files: Vec::new(),
            began: Instant::now(),
        }
    }

    /// Writes batch after batch; between two it may be asked to end.
    async fn write(&mut self, guard: &StopGuard) -> Result<(), Failure> {
        let client = self.kv.client;
        loop {
            if guard.is_asked() {
                return Err(Failure::interrupted());
            }
            let batch = self.batch(client.now())?;
            if batch.is_empty() {
                if unless_interrupted(guard, self.write_file()).await? {
                    continue;
                } else {
                    return Ok(());
                }
            }
            let count = batch.len() as u64;
            let written = client.write_entries(&self.kv.topic, batch).await?;
            self.written += count;
            self.last = written.into_iter().next_back().or(self.last.take());
            self.show_progress();
        }
    }

    /// Writes the next line if it holds a file, and returns whether it does.
    async fn write_file(&mut self) -> Result<bool, Failure> {
        let client = self.kv.client;
        let line = self.lines.as_slice().first();
        let Some((line, path)) = line.and_then(|line| Some((line, line.path.as_ref()?))) else {
            return Ok(false);
        };
        match line.write_at(client.now()) {
            Some(EntryWrite { key, ttl_ms, .. }) => {
                let written = client
                    .write_file_entry(&self.kv.topic, key, path, ttl_ms, None)
                    .await?;
                self.files
                    .extend(written.file.as_deref().map(|file| file.id));
                self.last = Some(written);
                self.written += 1;
            }
            None => self.expired += 1,
        }
        self.lines.next();
        self.show_progress();
        Ok(true)
    }

    /// The next writes, up to the next line with a file.
    fn batch(&mut self, now: UnixMs) -> Result<Vec<EntryWrite>, Failure> {
        let mut batch = Vec::new();
        let mut bytes = 0;
        while batch.len() < WRITES_MAX
            && let Some(line) = self.lines.as_slice().first()
            && line.path.is_none()
        {
            if let Some(write) = line.write_at(now) {
                let json = serde_json::to_vec(&EntryForm::from(write.clone()))
                    .map_err(Failure::unexpected)?;
                bytes += json.len();
                if bytes > BATCH_BYTES_MAX && !batch.is_empty() {
                    break;
                }
                batch.push(write);
            } else {
                self.expired += 1;
            }
            self.lines.next();
        }
        Ok(batch)
    }

    fn shows_progress(&self) -> bool {
        let is_seen = io::stderr().is_terminal() && !self.kv.console.is_json;
        is_seen && self.began.elapsed() >= waiting::SHOWN_AFTER
    }

    fn show_progress(&self) {
        if self.shows_progress() {
            let line = say!(
                "{n} of {all} written",
                "{all} 件のうち {n} 件を書き込みました",
                n = render::grouped(self.written),
                all = render::grouped(self.all)
            );
            console::in_place(&line);
        }
    }

    /// Says what came of it.
    async fn end(
        self,
        access: &Access,
        guard: &StopGuard,
        result: Result<(), Failure>,
        wait: Duration,
    ) -> Result<(), Failure> {
        if self.shows_progress() {
            console::in_place("");
        }
        let KvTopic { console, topic, .. } = self.kv;
        let left = self.lines.len() as u64;
        let words = render::imported(self.written, self.unchanged, self.expired);
        match result {
            Err(failure) if failure.code != Code::Interrupted => {
                return Err(failure.detail(say!(
                    "{written} written before that; to write the other {left}, run the same command again",
                    "ここまでに {written} 件を書き込みました。残りの {left} 件を書くには、同じコマンドをもう一度実行してください",
                    written = self.written,
                    left = left
                )));
            }
            Err(_) => console.remark(&say!(
                "interrupted: {words}; to write the other {left}, run the same command again",
                "中断しました: {words}。残りの {left} 件を書くには、同じコマンドをもう一度実行してください",
                words = words,
                left = render::grouped(left)
            )),
            Ok(()) => {}
        }
        let is_done = result.is_ok();
        if let Some(last) = self.last.filter(|_| is_done) {
            let sent = Sent::Entry(last.key, last.revision);
            tokio::select! {
                handed = Sending::hand_over(access, *console, topic, sent, wait) => handed?,
                () = guard.asked() => {}
            }
        }
        sending::warn_of_only_here(access, *console, topic, self.files).await;
        let form = json!({
            "topic": topic.name,
            "written": self.written,
            "unchanged": self.unchanged,
            "expired": self.expired,
            "left": left,
        });
        if is_done {
            console.answer(&form, |_| words)?;
        } else if console.is_json {
            console.json(&form)?;
        }
        result
    }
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

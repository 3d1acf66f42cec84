//! `kukuri kv get`, `list`, `history`, `why`
//!
//! Must never print bytes of others on a terminal as they are.

use std::time::Duration;

use kukuri_application::views::{EntryView, Outcome};
use kukuri_domain::{EntryKey, EventRef, words};
use kukuri_node::{
    Code, Failure,
    client::{Entries, EntryQuery, PAGE_ENTRIES_MAX, Trust},
    size::size_text,
};
use kukuri_terminal::{
    language::say,
    quoting::{argument, key_argument},
    render::{self, LostBy},
    text,
};
use serde_json::{Value, json};

use super::{KvTopic, alike::Looks, key_of};
use crate::{
    args::{GetArgs, HistoryArgs, PageArgs, SYNC_WAIT_SECS},
    commands::files::download::Download,
};

/// Entries that a terminal shows at once.
const TERMINAL_ENTRIES: u32 = 100;

impl KvTopic<'_> {
    /// The write that gives a key its value.
    pub async fn value(&self, key: EntryKey) -> Result<EntryView, Failure> {
        self.checked_value(key, None).await
    }

    /// The same, if the key's winning write passes the check.
    async fn checked_value(
        &self,
        key: EntryKey,
        trust: Option<&Trust>,
    ) -> Result<EntryView, Failure> {
        let found = match trust {
            Some(trust) => trust.entry(key.clone()).await?,
            None => self.client.entry(&self.topic, key.clone()).await?,
        };
        if let Some(entry) = found.as_ref().filter(|entry| entry.is_after_removal) {
            let render = self.render([&entry.author]).await;
            self.console.warn(&render.entry_after_removal(entry));
        }
        let won = found.filter(|entry| entry.outcome == Outcome::Won);
        won.ok_or_else(|| Failure::no_entry(&key))
    }

    /// The write of a revision, also if it has lost.
    async fn value_at(
        &self,
        key: EntryKey,
        revision: EventRef,
        trust: Option<&Trust>,
    ) -> Result<EntryView, Failure> {
        let found = match trust {
            Some(trust) => trust.entry_at(key.clone(), revision).await?,
            None => {
                self.client
                    .entry_at(&self.topic, key.clone(), revision)
                    .await?
            }
        };
        let found = found.filter(|entry| entry.bytes().is_some());
        found.ok_or_else(|| {
            let name = key.as_str().escape_debug();
            let message = words!(
                "the key '{name}' has no value at revision {revision} here",
                "キー '{name}' のリビジョン {revision} の値はここにありません"
            );
            Failure::new(Code::NoEntry, message).detail(say!(
                "to list its revisions: kukuri kv history {topic} {key}",
                "リビジョンの一覧: kukuri kv history {topic} {key}",
                topic = argument(&self.topic.name),
                key = key_argument(key.as_str())
            ))
        })
    }

    /// Prints what a key holds, or returns the download that prints its file. `is_line` ends a value like a
    /// line also where no terminal is.
    pub async fn get(
        &self,
        key: EntryKey,
        get: &GetArgs,
        is_line: bool,
    ) -> Result<Option<Download>, Failure> {
        let trust = self.trust(&get.writers.trust).await?;
        let entry = match get.revision.flatten() {
            Some(revision) => self.value_at(key, revision, trust.as_ref()).await?,
            None => self.checked_value(key, trust.as_ref()).await?,
        };
        let console = self.console;
        match entry.file.as_deref().filter(|_| !get.reference) {
            _ if console.is_json => console.json(&self.with_topic(&entry))?,
            _ if get.revision == Some(None) => console.text(&entry.revision.to_string())?,
            None => self.print_value(&entry, is_line)?,
            Some(file) if console.is_terminal && get.revision.is_some() => console.text(&say!(
                "a file of {size}; to save it, add: > FILE",
                "{size} のファイルです。保存するには > FILE を付けてください",
                size = size_text(file.size)
            ))?,
            Some(file) if console.is_terminal => console.text(&say!(
                "a file of {size}; to save it: kukuri file get {topic} --key {key} -o FILE",
                "{size} のファイルです。保存するには: kukuri file get {topic} --key {key} -o FILE",
                size = size_text(file.size),
                topic = argument(&self.topic.name),
                key = key_argument(entry.key.as_str())
            ))?,
            Some(file) => {
                let patience = Duration::from_secs(get.wait.unwrap_or(SYNC_WAIT_SECS));
                return Download::to_output(self.topic.clone(), file.clone(), patience).map(Some);
            }
        }
        Ok(None)
    }

    fn print_value(&self, entry: &EntryView, is_line: bool) -> Result<(), Failure> {
        let key = &entry.key;
        let console = self.console;
        let mut bytes = entry.bytes().unwrap_or_default();
        if !console.is_terminal {
            if is_line {
                bytes.push(b'\n');
            }
            return console.bytes(&bytes);
        }
        if let Some(value) = &entry.value {
            return console.text(&text::lines(value).join("\n"));
        }
        console.text(&say!(
            "{n} bytes that are not text; to save them: kukuri kv get {topic} {key} > FILE",
            "文字ではない {n} バイトです。保存するには: kukuri kv get {topic} {key} > FILE",
            n = render::grouped(bytes.len() as u64),
            topic = argument(&self.topic.name),
            key = key_argument(key.as_str())
        ))?;
        if cfg!(windows) {
            console.remark(&say!(
                "run that in cmd: PowerShell before 7.4 damages bytes",
                "cmd で実行してください。7.4 より前の PowerShell ではバイト列が壊れます"
            ));
        }
        Ok(())
    }

    /// Prints a page of entries, or all where a program may read them: it would not see that there
    /// are more.
    pub async fn list(&self, page: PageArgs) -> Result<(), Failure> {
        let console = self.console;
        let trust = self.trust(&page.writers.trust).await?;
        let query = EntryQuery {
            topic: (&self.topic).into(),
            prefix: page.prefix,
            after: page.after.as_deref().map(key_of).transpose()?,
            limit: page.limit.unwrap_or(TERMINAL_ENTRIES),
            containing: String::new(),
        };
        let wants_all = page.limit.is_none() && !console.is_terminal;
        let page = match trust {
            Some(trust) => page_of(trust.entries(&query.prefix).await?, &query, wants_all),
            None if wants_all => self.all(&query).await?,
            None => self.client.entries(&query).await?,
        };
        if console.is_json {
            let mut form = json!(page);
            form["topic"] = json!(self.topic.name);
            return console.json(&form);
        }
        if page.entries.is_empty() {
            let what = match (query.prefix.is_empty(), &query.after) {
                (true, None) => say!(
                    "no values in #{topic}",
                    "#{topic} に値はありません",
                    topic = self.topic
                ),
                _ => say!(
                    "no such keys in #{topic}",
                    "#{topic} に当てはまる値はありません",
                    topic = self.topic
                ),
            };
            console.remark(&what);
            return Ok(());
        }
        let render = self.render(page.entries.iter().map(|it| &it.author)).await;
        let now = self.client.now();
        console.text(&render.entries(&page.entries, now, console.columns()))?;
        let mut looks = Looks::default();
        page.entries.iter().for_each(|entry| looks.add(&entry.key));
        self.remark_alike(&looks);
        // The page after a full one may be empty; then nothing is said about it.
        if let Some(next) = page.next {
            let rest = EntryQuery {
                after: Some(next.clone()),
                limit: 1,
                ..query
            };
            if !self.client.entries(&rest).await?.entries.is_empty() {
                console.remark(&say!(
                    "there are more: --after {key}",
                    "続きがあります: --after {key}",
                    key = key_argument(next.as_str())
                ));
            }
        }
        Ok(())
    }

    /// Every entry behind the key that the query names.
    async fn all(&self, query: &EntryQuery) -> Result<Entries, Failure> {
        let mut entries = Vec::new();
        self.each_page(&query.prefix, query.after.clone(), async |page| {
            entries.extend(page);
            Ok(())
        })
        .await?;
        Ok(Entries {
            entries,
            next: None,
        })
    }

    /// Prints the writes to a key.
    pub async fn history(&self, history: &HistoryArgs) -> Result<(), Failure> {
        let key = key_of(&history.key)?;
        let writes = self.writes(&key, history.limit).await?;
        if self.console.is_json {
            return self.json_of_writes(&key, "history", &writes, |_| json!({}));
        }
        let render = self.render(writes.iter().map(|it| &it.author)).await;
        let columns = self.console.columns();
        self.console.text(&render.entry_history(&writes, columns))
    }

    /// Prints why a key holds what it holds.
    pub async fn why(&self, key: EntryKey) -> Result<(), Failure> {
        let writes = self.writes(&key, PAGE_ENTRIES_MAX).await?;
        let Some((won, lost)) = writes.split_first() else {
            return Ok(());
        };
        if self.console.is_json {
            let by = |entry: &EntryView| match entry.outcome {
                Outcome::Lost => json!(LostBy::of(won, entry)),
                Outcome::Won | Outcome::Deleted => json!({}),
            };
            return self.json_of_writes(&key, "why", &writes, by);
        }
        let lost: Vec<(&EntryView, LostBy)> = lost
            .iter()
            .map(|entry| (entry, LostBy::of(won, entry)))
            .collect();
        let render = self.render(writes.iter().map(|it| &it.author)).await;
        let now = self.client.now();
        self.console
            .text(&render.entry_why(won, &lost, now, self.console.columns()))
    }

    /// The writes to a key, the one that counts first.
    async fn writes(&self, key: &EntryKey, limit: u32) -> Result<Vec<EntryView>, Failure> {
        let writes = self.client.entry_history(&self.topic, key.clone(), limit);
        let writes = writes.await?;
        if writes.is_empty() {
            Err(Failure::no_entry(key))
        } else {
            Ok(writes)
        }
    }

    /// Prints writes under this name, each with what `more` adds.
    fn json_of_writes(
        &self,
        key: &EntryKey,
        name: &str,
        writes: &[EntryView],
        more: impl Fn(&EntryView) -> Value,
    ) -> Result<(), Failure> {
        let writes = writes.iter().map(|entry| {
            let mut form = self.with_topic(entry);
            if let (Some(form), Value::Object(more)) = (form.as_object_mut(), more(entry)) {
                form.extend(more);
            }
            form
        });
        let writes: Vec<Value> = writes.collect();
        self.console
            .json(&json!({ "topic": self.topic.name, "key": key, name: writes }))
    }
}

/// Cuts the page that the query asks for out of all entries with its prefix. `wants_all` lifts its limit.
fn page_of(mut entries: Vec<EntryView>, query: &EntryQuery, wants_all: bool) -> Entries {
    entries.retain(|entry| query.after.as_ref().is_none_or(|after| entry.key > *after));
    let mut next = None;
    if !wants_all && entries.len() > query.limit as usize {
        entries.truncate(query.limit as usize);
        next = entries.last().map(|entry| entry.key.clone());
    }
    Entries { entries, next }
}

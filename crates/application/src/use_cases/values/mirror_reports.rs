//! Writes and reads the reports of machines that mirror a folder (ADR 0134).
//!
//! A report is the entry `.kukuri/applied/KEY/PUBKEY`. Every member can write that key, so a write must never count
//! unless its author is PUBKEY.

use kukuri_domain::{AuthorId, EntryKey, EntryValue, TopicId, TopicRef, UnixMs};

use super::PAGE_ENTRIES_MAX;
use crate::{
    Failure,
    catalogue::problems::MirrorProblem,
    engine::EntryWrite,
    ports::EntryPage,
    use_cases::context::{Running, Stored},
    views::{MirrorReport, MirrorView, MirrorsView},
};

/// The most characters of an error in a report.
const ERROR_CHARS_MAX: usize = 300;

fn prefix_of(key: &EntryKey) -> String {
    format!(".kukuri/applied/{}/", key.as_str())
}

/// The key of a machine's report. It fails if `key` is too long for that.
pub(crate) fn report_key(key: &EntryKey, machine: AuthorId) -> Result<EntryKey, Failure> {
    let text = format!("{}{machine}", prefix_of(key));
    Ok(EntryKey::new(text).map_err(|_| MirrorProblem::KeyTooLongToMirror)?)
}

impl Running {
    /// Writes this account's report on a key, unless the last one says the same.
    pub(crate) async fn write_mirror_report(
        &self,
        topic: &TopicRef,
        key: &EntryKey,
        mut report: MirrorReport,
    ) -> Result<(), Failure> {
        let me = self.stored.profile.author;
        report.error = report.error.map(|error| {
            let line = error.lines().next().unwrap_or_default();
            line.chars().take(ERROR_CHARS_MAX).collect()
        });
        let id = self.stored.find_readable(topic).await?.id;
        let last = self.stored.find_report(id, key, me).await?;
        if last.is_some_and(|(last, _)| last == report) {
            return Ok(());
        }
        let json = serde_json::to_vec(&report).map_err(Failure::unexpected)?;
        let write = EntryWrite::new(report_key(key, me)?, Some(EntryValue::new(json)?));
        self.write_any_entries(topic, vec![write]).await.map(drop)
    }
}

impl Stored {
    pub(crate) async fn list_mirrors(
        &self,
        topic: &TopicRef,
        key: EntryKey,
    ) -> Result<MirrorsView, Failure> {
        let id = self.find_readable(topic).await?.id;
        let current = self.store.entries_of(id, vec![key.clone()]).await?.pop();
        let revision = current.ok_or_else(|| Failure::no_entry(&key))?.event.id();
        let roster = self.load_roster(id).await?;
        let mut mirrors = Vec::new();
        for machine in self.list_reporters(id, &key).await? {
            let is_member = roster
                .as_ref()
                .is_none_or(|it| it.state.places_of(machine).next().is_some());
            if is_member
                && let Some((report, reported_at)) = self.find_report(id, &key, machine).await?
            {
                mirrors.push(MirrorView {
                    author: self.get_author(machine).await?,
                    state: report.judge(revision),
                    report,
                    reported_at,
                });
            }
        }
        mirrors.sort_by(|a, b| a.author.name.cmp(&b.author.name));
        Ok(MirrorsView { revision, mirrors })
    }

    /// Lists the public keys for which anybody has written a report on `key`.
    async fn list_reporters(
        &self,
        topic: TopicId,
        key: &EntryKey,
    ) -> Result<Vec<AuthorId>, Failure> {
        let prefix = prefix_of(key);
        let mut keys = Vec::<EntryKey>::new();
        loop {
            let page = EntryPage {
                prefix: prefix.clone(),
                after: keys.last().cloned(),
                limit: PAGE_ENTRIES_MAX,
            };
            let writes = self.store.winning_writes(topic, page).await?;
            keys.extend(writes.iter().filter_map(|it| Some(it.event.entry()?.key)));
            if writes.len() < PAGE_ENTRIES_MAX as usize {
                break;
            }
        }
        // The reports on a longer key, such as `KEY/more`, have the same prefix.
        let machines = keys.iter().filter_map(|it| {
            let rest = it.as_str().strip_prefix(&prefix)?;
            AuthorId::parse(rest)
                .ok()
                .filter(|it| it.to_string() == rest)
        });
        Ok(machines.collect())
    }

    /// Finds a machine's latest own report with its time, also if somebody else has written over it.
    async fn find_report(
        &self,
        topic: TopicId,
        key: &EntryKey,
        machine: AuthorId,
    ) -> Result<Option<(MirrorReport, UnixMs)>, Failure> {
        let key = report_key(key, machine)?;
        // The current write is nearly always the machine's own.
        for limit in [1, PAGE_ENTRIES_MAX] {
            let writes = self.store.entry_writes(topic, key.clone(), limit).await?;
            let mut entries = writes.iter().filter_map(|it| it.event.entry());
            if let Some(own) = entries.find(|it| it.rank.author == machine && !it.is_copy) {
                let json = own.value.as_ref().map(EntryValue::as_bytes);
                let report = json.and_then(|json| serde_json::from_slice(json).ok());
                return Ok(report.map(|report| (report, own.rank.clock.at())));
            }
        }
        Ok(None)
    }
}

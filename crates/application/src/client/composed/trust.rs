//! Reads a topic's key-value store for a caller who believes only some writers (ADR 0107).
//!
//! Every member can write every key, and the greatest write wins. A key *fails* if its winning write, be it a value, a
//! deletion or expired, is not by a trusted person, or is only a copy of somebody else's write. A reader
//! then gets an error instead of any value, until a trusted person writes the key again. In a topic that its
//! owner has recreated, every read fails until the user moves or stays, because the thief signs as the owner there.
//!
//! Must never fall back to an earlier trusted write: newcomers lack it after 30 days, so members would disagree. Must
//! never return a write other than the very one that it has checked.

use std::collections::BTreeSet;

use kukuri_domain::{AuthorId, EntryKey, EventRef, TopicRef, is_deceptive};

use crate::{
    Failure,
    catalogue::problems::TrustProblem,
    client::{Client, EntryQuery, EntryWrite, PAGE_ENTRIES_MAX, Scope, WRITES_MAX},
    engine::{Condition, reserved_keys::check_writable},
    views::{EntryView, Outcome},
};

/// The most keys that an error names.
const NAMED_KEYS_MAX: usize = 10;

/// Somebody whose writes a reader believes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Trusted {
    /// The owners and admins of a private topic at the time of each check.
    Admins,
    /// The person with this public key, on any of their devices.
    Person(AuthorId),
}

/// Checks the writes of one topic against the writers whom the caller trusts. [`Client::trust`] makes one.
pub struct Trust {
    client: Client,
    topic: TopicRef,
    trusted: Vec<Trusted>,
}

/// The people who were trusted at one moment.
#[derive(Debug)]
pub(super) struct Writers(BTreeSet<AuthorId>);

impl Writers {
    pub(super) fn accepts(&self, write: &EntryView) -> bool {
        !write.is_copy && self.0.contains(&write.author.pubkey)
    }
}

impl Client {
    /// Prepares to read a topic's entries, believing only the `trusted` writers. With none, every key fails.
    ///
    /// # Errors
    /// [`Code::Usage`](crate::Code::Usage) for [`Trusted::Admins`] in a public topic or one with a shared secret;
    /// [`Code::Untrusted`](crate::Code::Untrusted) if the owner has recreated the topic;
    /// those of [`entries`](Self::entries).
    pub async fn trust(
        &self,
        topic: impl Into<TopicRef>,
        trusted: &[Trusted],
    ) -> Result<Trust, Failure> {
        let trust = Trust {
            // A community's moderators can hide a writer, and the key would then seem to have no write.
            client: self.in_scope(Scope::Plain),
            topic: topic.into(),
            trusted: trusted.to_vec(),
        };
        trust.load_writers().await?;
        Ok(trust)
    }
}

impl Trust {
    /// Like [`Client::entry`], if the key does not fail.
    ///
    /// # Errors
    /// [`Code::Untrusted`](crate::Code::Untrusted); those of [`Client::trust`].
    pub async fn entry(&self, key: EntryKey) -> Result<Option<EntryView>, Failure> {
        let found = self.client.entry(&self.topic, key).await?;
        self.check(found.as_ref()).await?;
        Ok(found)
    }

    /// Like [`Client::entry_at`]. It judges that revision, whoever has written the key since.
    ///
    /// # Errors
    /// Those of [`entry`](Self::entry).
    pub async fn entry_at(
        &self,
        key: EntryKey,
        revision: EventRef,
    ) -> Result<Option<EntryView>, Failure> {
        let found = self.client.entry_at(&self.topic, key, revision).await?;
        self.check(found.as_ref()).await?;
        Ok(found)
    }

    /// Checks every key that begins with `prefix`, including those that were deleted or have expired.
    ///
    /// # Errors
    /// Those of [`entry`](Self::entry).
    pub async fn check_prefix(&self, prefix: &str) -> Result<(), Failure> {
        self.read_checked(prefix, drop).await
    }

    /// Returns all values whose keys begin with `prefix`, in the order of their keys, if no such key fails.
    ///
    /// # Errors
    /// Those of [`entry`](Self::entry).
    pub async fn entries(&self, prefix: &str) -> Result<Vec<EntryView>, Failure> {
        let mut values = Vec::new();
        let keep_value = |write: EntryView| {
            if write.outcome == Outcome::Won {
                values.push(write);
            }
        };
        self.read_checked(prefix, keep_value).await?;
        Ok(values)
    }

    /// Deletes the failing keys that begin with `prefix`, including those that have no value. They pass afterwards if
    /// the user is trusted. Returns their number and the last deletion.
    ///
    /// # Errors
    /// Those of [`Client::write_entries`]; some keys may already have been deleted by then.
    pub async fn delete_failing(
        &self,
        prefix: &EntryKey,
    ) -> Result<(u64, Option<EntryView>), Failure> {
        check_writable(prefix)?;
        let writers = self.load_writers().await?;
        let mut deletions = Vec::new();
        let plan = |write: EntryView| {
            if writers.accepts(&write) {
                return;
            }
            // The condition spares a good value that arrives meanwhile.
            let unchanged = if write.outcome == Outcome::Won {
                Condition::Revision(write.revision.into())
            } else {
                Condition::Absent
            };
            deletions.push(EntryWrite {
                only_if: Some(unchanged),
                ..EntryWrite::new(write.key, None)
            });
        };
        self.visit_winners(prefix.as_str(), plan).await?;
        let mut last = None;
        for batch in deletions.chunks(WRITES_MAX) {
            let written = self.client.write_entries(&self.topic, batch.to_vec());
            last = written.await?.pop();
        }
        Ok((deletions.len() as u64, last))
    }

    /// Checks a write, if there is one. A key that was never written does not fail.
    pub(super) async fn check(&self, write: Option<&EntryView>) -> Result<(), Failure> {
        match write {
            Some(write) if !self.load_writers().await?.accepts(write) => {
                Err(problem_of(write).into())
            }
            _ => Ok(()),
        }
    }

    pub(super) async fn load_writers(&self) -> Result<Writers, Failure> {
        // A node refuses this request while the topic is recreated.
        let probe = EntryQuery::first_page(&self.topic, "", 1);
        self.client.winning_writes(probe).await?;
        let mut people = BTreeSet::new();
        for trusted in &self.trusted {
            match trusted {
                Trusted::Admins => people.extend(self.client.admins(&self.topic).await?),
                Trusted::Person(person) => people.extend([*person]),
            }
        }
        Ok(Writers(people))
    }

    /// Calls `keep` with each winning write under `prefix` that passes, and then fails if any did not.
    async fn read_checked(
        &self,
        prefix: &str,
        mut keep: impl FnMut(EntryView),
    ) -> Result<(), Failure> {
        let writers = self.load_writers().await?;
        let mut count = 0;
        let mut named = Vec::new();
        let judge = |write: EntryView| {
            if writers.accepts(&write) {
                keep(write);
                return;
            }
            count += 1;
            if named.len() < NAMED_KEYS_MAX {
                named.push(write);
            }
        };
        self.visit_winners(prefix, judge).await?;
        match named.as_slice() {
            [] => Ok(()),
            [only] => Err(problem_of(only).into()),
            [first, others @ ..] => {
                let escape = |write: &EntryView| write.key.as_str().escape_debug().to_string();
                let mut others = Vec::from_iter(others.iter().map(escape));
                others.extend((count > named.len()).then(|| "...".to_owned()));
                Err(Failure::from(TrustProblem::UntrustedKeys {
                    count,
                    first: first.key.clone(),
                    others: others.join(", "),
                }))
            }
        }
    }

    async fn visit_winners(
        &self,
        prefix: &str,
        mut visit: impl FnMut(EntryView),
    ) -> Result<(), Failure> {
        let mut query = EntryQuery::first_page(&self.topic, prefix, PAGE_ENTRIES_MAX);
        loop {
            let page = self.client.winning_writes(&query).await?;
            page.entries.into_iter().for_each(&mut visit);
            query.after = page.next;
            if query.after.is_none() {
                return Ok(());
            }
        }
    }
}

/// Says why a write fails.
fn problem_of(write: &EntryView) -> TrustProblem {
    let key = write.key.clone();
    if write.is_copy {
        return TrustProblem::UntrustedCopy { key };
    }
    // Anybody can take any name, so the start of the public key always stands beside it.
    let digits = write.author.pubkey.short();
    let author = match &write.author.name {
        Some(name) => format!("{} ({digits})", name.replace(is_deceptive, "")),
        None => digits,
    };
    if write.outcome == Outcome::Lost {
        TrustProblem::UntrustedRevision {
            key,
            revision: write.revision,
            author,
        }
    } else {
        TrustProblem::UntrustedWrite { key, author }
    }
}

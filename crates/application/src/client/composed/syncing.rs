//! The rule by which a script may rely on a sync, for `kukuri sync`, fresh reads, and writes that depend on what is
//! stored.
//!
//! A sync waits a fixed time for a member, and then goes on while the exchange makes progress. It has succeeded only if
//! a member has answered, and every exchange that began has ended. Must never let a part pass for the whole.
//!
//! A write such as an import syncs twice: before it compares its input with the stored values, and afterwards to hand
//! over all that no member has yet. If no member answers, it still writes, because kukuri works offline.

use std::time::Duration;

use futures_util::future::join_all;
use kukuri_domain::{FileId, TopicRef, peer::ConnectionState, words};

use crate::{
    Code, Failure,
    catalogue::causes::Cause,
    client::{Client, mailbox},
    views::{AuthorView, MailboxView, SyncView, TopicView},
};

/// How long a sync may take.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Patience {
    /// The time to find a member and to exchange.
    pub within: Duration,
    /// Whether it goes on after that time, while what the two had at the start still moves.
    pub extends: bool,
}

impl Patience {
    /// Keeps strictly to the seconds that the user has `given`. Without them, it looks for a member for `default_secs`,
    /// and extends.
    pub fn of(given: Option<u64>, default_secs: u64) -> Self {
        Self {
            within: Duration::from_secs(given.unwrap_or(default_secs)),
            extends: given.is_none(),
        }
    }
}

/// What a sync is for, which decides what it waits for and what is enough.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    /// To have the events of a member. A full public topic needs only its posts.
    Events,
    /// The same with their files.
    Files,
    /// To read values that are up to date, which those of a full topic are not.
    FreshValues,
    /// To exchange everything, so that nothing that the user wrote in a private topic is only on this device.
    Everything,
    /// To reach a member, or else to read the mailboxes.
    Mailbox,
}

/// The reason why a sync was not enough.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Shortfall {
    /// No member answered in any topic.
    Unanswered,
    /// A member answered, but the exchange did not come to its end.
    Incomplete,
    /// A private topic has writes of this device that nobody else has.
    Undelivered,
}

/// The result of a sync.
#[derive(Debug, Clone)]
pub struct Synced {
    /// The result of each topic.
    pub topics: Vec<SyncView>,
    purpose: Purpose,
}

impl Synced {
    /// Whether a member answered in some topic.
    pub fn has_met(&self) -> bool {
        self.topics.iter().any(|topic| topic.met)
    }

    /// Whether the mailbox of some topic was read.
    pub fn has_read_mailbox(&self) -> bool {
        let mut mailboxes = self.topics.iter().filter_map(|it| it.mailbox.as_ref());
        mailboxes.any(MailboxView::is_read)
    }

    /// Why no member answered, if that is known for each of the topics.
    pub fn cause(&self) -> Option<Cause> {
        let causes: Option<Vec<Cause>> = self.topics.iter().map(|topic| topic.cause).collect();
        causes?.into_iter().min()
    }

    /// Why the sync was not enough for its purpose. `None` if it was.
    pub fn shortfall(&self) -> Option<Shortfall> {
        let mut topics = self.topics.iter();
        if self.purpose == Purpose::Mailbox {
            (!self.has_met() && !self.has_read_mailbox()).then_some(Shortfall::Unanswered)
        } else if !self.has_met() {
            Some(Shortfall::Unanswered)
        } else if topics.clone().any(|it| it.met && !self.is_whole(it)) {
            Some(Shortfall::Incomplete)
        } else if self.purpose == Purpose::Everything && topics.any(|it| it.undelivered > 0) {
            Some(Shortfall::Undelivered)
        } else {
            None
        }
    }

    /// Checks that the sync was enough for its purpose.
    ///
    /// # Errors
    /// [`Code::Network`] with the [`shortfall`](Self::shortfall).
    pub fn check(&self) -> Result<(), Failure> {
        let message = match self.shortfall() {
            None => return Ok(()),
            Some(Shortfall::Unanswered) => self.cause().map_or_else(
                || {
                    words!(
                        "no member answered",
                        "どのメンバーからも応答がありませんでした"
                    )
                },
                |cause| cause.words(),
            ),
            Some(Shortfall::Incomplete) => words!(
                "a member answered, but the exchange is not complete",
                "メンバーは応答しましたが、同期は終わっていません"
            ),
            Some(Shortfall::Undelivered) => words!(
                "some of what you wrote in a private topic is only on this device",
                "非公開トピックに書いたものの一部が、このデバイスにしかありません"
            ),
        };
        Err(Failure::new(Code::Network, message))
    }

    /// Whether the exchange of a topic has come to its end.
    fn is_whole(&self, topic: &SyncView) -> bool {
        let has_events = match self.purpose {
            Purpose::FreshValues => has_same_values(topic),
            // The user's posts that are dated in the future have not been handed over.
            Purpose::Everything => topic.complete || topic.same_posts && topic.dated_ahead == 0,
            _ => topic.complete || topic.same_posts,
        };
        has_events && !topic.files_cut_off
    }
}

fn has_same_values(topic: &SyncView) -> bool {
    topic.complete || topic.same_posts && !topic.limits.is_some_and(|limits| limits.is_full)
}

/// When a write syncs first.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum When {
    /// In any case. This is for a node that has just started, and for a caller that needs a receipt.
    Always,
    /// Unless the node has just looked for members and found none, so that a series of writes does not wait at each.
    UnlessAlone,
    /// Only while the node is fetching what it has missed. This is for a node that keeps running.
    IfBehind,
}

/// What a write compares its input with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Basis {
    /// The values on this device, because no member was asked.
    Unasked,
    /// The values on this device, because no member answered.
    Unanswered,
    /// The values that a member had a moment ago.
    Synced,
}

/// The result of handing writes over.
#[derive(Debug, Clone, Default)]
pub struct Handover {
    /// Whether another device has all the values that this one has, and the files of the writes.
    pub is_confirmed: bool,
    /// The people who have shown the same values, as far as they are known.
    pub held_by: Vec<AuthorView>,
    /// The failure of an exchange that began and did not come to its end.
    pub cut_off: Option<Failure>,
}

impl Client {
    /// Syncs one topic, or all with `None`. Call [`Synced::check`] on the result before relying on it.
    ///
    /// # Errors
    /// Those of [`request_sync`](Self::request_sync).
    pub async fn sync_for(
        &self,
        purpose: Purpose,
        topic: Option<TopicRef>,
        patience: Patience,
    ) -> Result<Synced, Failure> {
        let timeout_ms = u64::try_from(patience.within.as_millis()).unwrap_or(u64::MAX);
        let without_files = matches!(purpose, Purpose::Events | Purpose::FreshValues);
        let syncing = match purpose {
            Purpose::Mailbox => self.sync_mailboxes(topic, timeout_ms),
            _ => self.request_sync(topic, timeout_ms, without_files, patience.extends),
        };
        let topics = syncing.await?;
        Ok(Synced { topics, purpose })
    }

    /// Gives the members who are connected, and the mailboxes, what this device has written. It is for a node that is
    /// about to stop, and takes at most `within`.
    pub async fn hand_over(&self, within: Duration) {
        let topics = self.topics().await.unwrap_or_default();
        let within_ms = u64::try_from(within.as_millis()).unwrap_or(u64::MAX);
        let hand = async |topic: &TopicView| {
            let named = TopicRef::from(&topic.named());
            // What is not delivered now is stored, and goes with the next node.
            if topic.neighbours > 0 {
                let _ = self.sync_topics(Some(named), within_ms, false).await;
            } else if mailbox::in_use(topic).is_some() {
                mailbox::flush(self, named, within).await;
            }
        };
        join_all(topics.iter().map(hand)).await;
    }

    /// Fetches what a member has, before a write that depends on the stored values. Without patience it asks nobody.
    ///
    /// # Errors
    /// [`Code::Network`] if a member answered and the exchange was cut off, so that the stored values are known to be
    /// incomplete. Those of [`request_sync`](Self::request_sync).
    pub async fn sync_before_write(
        &self,
        topic: &TopicRef,
        when: When,
        patience: Patience,
    ) -> Result<Basis, Failure> {
        let state = self.topic(topic).await?.state;
        let is_behind = state == Some(ConnectionState::Syncing);
        if patience.within.is_zero() || when == When::IfBehind && !is_behind {
            return Ok(Basis::Unasked);
        }
        if when == When::UnlessAlone && state == Some(ConnectionState::Alone) {
            return Ok(Basis::Unanswered);
        }
        let syncing = self.sync_for(Purpose::Events, Some(topic.clone()), patience);
        let synced = syncing.await?;
        if !synced.has_met() {
            return Ok(Basis::Unanswered);
        }
        synced.check().map(|()| Basis::Synced)
    }

    /// Gives a member all that this device has written, now or earlier, and these `files`. It does not look for a member
    /// again if [`sync_before_write`](Self::sync_before_write) has found none.
    ///
    /// # Errors
    /// Those of [`request_sync`](Self::request_sync) and [`file`](Self::file).
    pub async fn sync_after_write(
        &self,
        topic: &TopicRef,
        basis: Basis,
        files: &[FileId],
        patience: Patience,
    ) -> Result<Handover, Failure> {
        if basis != Basis::Synced && self.topic(topic).await?.neighbours == 0 {
            return Ok(Handover::default());
        }
        let purpose = if files.is_empty() {
            Purpose::Events
        } else {
            Purpose::Files
        };
        let began = self.now();
        let synced = self
            .sync_for(purpose, Some(topic.clone()), patience)
            .await?;
        let mut is_confirmed = synced.topics.iter().all(has_same_values);
        for file in files {
            is_confirmed &= self.file(topic, *file).await?.file.availability.held_by > 0;
        }
        let mut held_by = Vec::new();
        for device in self.topic(topic).await?.in_step {
            let is_new = |author: &AuthorView| !held_by.contains(author);
            let author = device.author.filter(is_new);
            held_by.extend(author.filter(|_| is_confirmed && device.last >= began));
        }
        Ok(Handover {
            is_confirmed,
            held_by,
            cut_off: synced.check().err().filter(|_| synced.has_met()),
        })
    }
}

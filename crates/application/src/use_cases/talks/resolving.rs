//! The background task of direct messages (*talks*), which does all that needs no answer from the user.
//!
//! A *request* is an invite to a talk. After each change, the task makes one pass:
//!
//! - If two people have sent each other a request, it merges their two talks.
//! - If the user has accepted a request and still waits to be let in, it takes the renewed invite of a later request.
//! - It posts the *unsent messages*, which the user wrote while waiting, once this device is a member.
//! - It merges the *notes*, the user's talk with themselves, if two devices have each founded them.
//! - It replaces the talks whose keys a thief has.
//!
//! Must never accept a request to replace an existing talk, because a thief of the other person's device can send one
//! too.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use kukuri_domain::{AuthorId, TopicId, TopicName};
use tokio::{sync::Notify, time::sleep};

use super::{
    Talks,
    joined::{Reaction, reaction},
    standing_in,
};
use crate::{
    Failure,
    engine::{
        TopicHandle,
        requests::{Answer, ReceivedRequest, all_received, newest_request},
        talks::{Talk, all_talks},
    },
    ports::{FileKey, Page},
    use_cases::devices::recovery::Thefts,
    views::{Standing, TopicEvent},
};

/// The number of own posts that are read at once when two talks merge.
const MOVED_POSTS_PER_PAGE: u32 = 1_000;

/// The interval at which a stolen talk looks for a topic that can safely carry the request for its replacement. A topic
/// becomes safe when its members have heard of the thief's removal, and no event announces that.
const STOLEN_TALK_RETRY: Duration = Duration::from_secs(30);

/// The shortest time between two passes. Each pass reads all membership logs.
const PAUSE: Duration = Duration::from_millis(100);

impl Talks {
    /// Resolves incoming requests as they arrive, until the future is dropped.
    pub(crate) async fn run(self) {
        let changed = Arc::new(Notify::new());
        self.engine.notify_on(triggers_resolving, &changed);
        self.engine.notify_on_log_change(&changed);
        loop {
            let is_waiting = self.resolve_requests().await.unwrap_or_else(|failure| {
                tracing::info!(why = %failure.in_one_line(), "failed to resolve the requests for talks");
                false
            });
            sleep(PAUSE).await;
            tokio::select! {
                biased;
                () = changed.notified() => {}
                () = sleep(STOLEN_TALK_RETRY), if is_waiting => {}
            }
        }
    }

    /// Makes sure that `@me` means the notes, and replaces them if a thief has their keys. The background task does the
    /// same, but on a node that has just started a note may be written before its first pass.
    pub(crate) async fn secure_notes(&self) -> Result<(), Failure> {
        let _one_at_a_time = self.opening.lock().await;
        self.free_talk_names().await?;
        let thefts = self.recovery.find_thefts().await?;
        self.merge_notes(&thefts).await
    }

    /// Makes one pass. Returns whether a stolen talk, or the notes, still wait to be replaced.
    async fn resolve_requests(&self) -> Result<bool, Failure> {
        let _one_at_a_time = self.opening.lock().await;
        // Right after a start, this waits until the joined topics run.
        self.engine.all_topics().await;
        self.free_talk_names().await?;
        self.record_lost_devices().await?;
        let store = self.ports.store.as_ref();
        let now = self.now();
        let received = all_received(store).await?;
        let talks = all_talks(store).await?;
        let senders: BTreeSet<AuthorId> = received.iter().map(|one| one.by).collect();
        for person in senders {
            let request = newest_request(&received, &talks, person, now);
            if let Some(request) = request.filter(|request| request.is_open(now)) {
                self.resolve(request).await?;
            }
        }
        if all_talks(store).await?.is_empty() {
            return Ok(false);
        }
        let thefts = self.recovery.find_thefts().await?;
        self.fill_new_talks(&thefts).await?;
        self.merge_notes(&thefts).await?;
        self.engine.post_unsent(None).await?;
        let is_waiting = self.restart_stolen_talks(&thefts).await?;
        // Nothing is replaced while the system clock shows a time before the theft, because the new keys would count as
        // stolen too.
        Ok(is_waiting || (thefts.is_clock_behind && !thefts.with_keys.is_empty()))
    }

    /// Answers a request if that needs no decision of the user.
    async fn resolve(&self, request: &ReceivedRequest) -> Result<(), Failure> {
        let joined = self.joined_with(request.by).await?;
        let joins = match reaction(&joined, request, self.me()) {
            Reaction::Dismiss => return Ok(self.local().answer(request, Answer::Accepted).await?),
            Reaction::Ignore | Reaction::Offer => false,
            Reaction::Rejoin => true,
            // Both people have asked, and the other person's talk takes precedence. Its invite works only once, so of
            // the user's devices only the one that has asked uses it. A request that came through a topic which the
            // sender's node would not have chosen may be a thief's, and is left to the user. So is one from a lost
            // device, because the sender's new device joins the user's talk instead.
            Reaction::Yield => {
                let has_asked = joined.iter().any(|one| one.talk.asked_at.is_some());
                let carriers = self.carriers().await?;
                has_asked
                    && carriers.is_expected(request.by, request.through)
                    && !self.is_from_lost_devices(request).await?
            }
        };
        if joins {
            self.join_talk(request, None).await?;
        }
        Ok(())
    }

    /// Copies the values and the timer of a talk into the one that has replaced it, and also the user's posts if the
    /// other person never joined. It waits until this device is a member there, and no thief can read it.
    pub(super) async fn fill_new_talks(&self, thefts: &Thefts) -> Result<(), Failure> {
        for talk in all_talks(self.ports.store.as_ref()).await? {
            let is_due = talk.moved_from.is_some() || talk.values_from.is_some();
            let Some(topic) = self.engine.topic(&talk.topic).filter(|_| is_due) else {
                continue;
            };
            if standing_in(&topic) != Some(Standing::In) || thefts.readable.contains(&talk.topic) {
                continue;
            }
            if let Some(old) = talk.values_from {
                self.recovery.carry_values(old, &topic).await?;
            }
            if let Some(old) = talk.moved_from {
                self.copy_own_posts(old, &topic).await?;
            }
            let done = Talk {
                moved_from: None,
                values_from: None,
                ..talk
            };
            self.local().store_talk(&done).await?;
        }
        Ok(())
    }

    /// Posts again in `topic` what the user wrote in `old`. Doing it twice changes nothing.
    pub(super) async fn copy_own_posts(
        &self,
        old: TopicId,
        topic: &TopicHandle,
    ) -> Result<(), Failure> {
        let mut before = None;
        loop {
            let page = Page {
                author: Some(self.me()),
                before,
                ..Page::newest(MOVED_POSTS_PER_PAGE)
            };
            let posts = self.ports.store.posts(old, page, self.me()).await?;
            let Some(oldest) = posts.last() else {
                return Ok(());
            };
            before = Some(oldest.event.order());
            for post in posts.iter().rev() {
                let files = post.event.files();
                if post.deleted_at.is_some() || (post.text().is_empty() && files.is_empty()) {
                    continue;
                }
                // A file is served only in its own topic, so add the post's files to the new one.
                if let Some(library) = &self.library {
                    for file in files.iter().map(|file| file.id) {
                        library
                            .share(FileKey { topic: old, file }, topic.keys().id)
                            .await?;
                    }
                }
                let at = post.event.order().at();
                let end = post.event.expires_at();
                topic.post_again(post.text(), &files, at, end).await?;
            }
        }
    }
}

/// Whether an event may leave a request to resolve.
fn triggers_resolving(_topic: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::Invited { .. }
            | TopicEvent::Standing { .. }
            | TopicEvent::Member { .. }
            | TopicEvent::TopicJoined
            | TopicEvent::TopicLeft
            | TopicEvent::Resync
    )
}

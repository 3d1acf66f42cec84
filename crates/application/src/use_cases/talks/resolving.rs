//! Resolves the requests to talk that need no answer from the user.
//!
//! Must never accept a request to begin anew, because a thief of the other's device can send one too.

use std::{collections::BTreeSet, sync::Arc};

use kukuri_domain::{AuthorId, TopicName};
use tokio::sync::Notify;

use super::{
    Talks,
    joined::{Reaction, reaction},
};
use crate::{
    Failure,
    engine::{
        GroupHandle,
        invitations::{Answer, ReceivedRequest, Talk, all_received, all_talks, newest_request},
    },
    ports::{FileKey, Page},
    views::{Standing, TopicEvent},
};

/// Most own posts that are moved when two talks merge.
const MOVED_POSTS_MAX: u32 = 1_000;

impl Talks {
    /// Resolves incoming requests as they arrive, until the future is dropped.
    pub(crate) async fn run(self) {
        let changed = Arc::new(Notify::new());
        self.engine.notify_on(triggers_resolving, &changed);
        loop {
            if let Err(failure) = self.resolve_requests().await {
                tracing::info!(why = %failure.in_one_line(), "failed to resolve the requests for talks");
            }
            changed.notified().await;
        }
    }

    async fn resolve_requests(&self) -> Result<(), Failure> {
        let _one_at_a_time = self.opening.lock().await;
        self.engine.all_topics().await;
        let (store, now) = (self.ports.store.as_ref(), self.now());
        let (received, talks) = (all_received(store).await?, all_talks(store).await?);
        let senders: BTreeSet<AuthorId> = received.iter().map(|one| one.by).collect();
        for person in senders {
            let request = newest_request(&received, &talks, person, now);
            if let Some(request) = request.filter(|request| request.is_open(now)) {
                Box::pin(self.resolve(request)).await?;
            }
        }
        Box::pin(self.move_posts()).await
    }

    async fn resolve(&self, request: &ReceivedRequest) -> Result<(), Failure> {
        let joined = self.joined_with(request.by).await?;
        let joins = match reaction(&joined, request, self.me()) {
            Reaction::Dismiss => return Ok(self.notes().answer(request, Answer::Accepted).await?),
            Reaction::Ignore | Reaction::Offer => false,
            Reaction::Rejoin => true,
            // The ticket works once, so only the device that has asked uses it.
            Reaction::Yield => {
                let has_asked = joined.iter().any(|one| one.talk.asked_at.is_some());
                let carriers = self.carriers().await?;
                has_asked && carriers.is_expected(request.by, request.through)
            }
        };
        if joins {
            self.join_talk(request, None).await?;
        }
        Ok(())
    }

    /// Copies this person's posts from a talk that the other never joined into the one that replaced it.
    async fn move_posts(&self) -> Result<(), Failure> {
        for talk in all_talks(self.ports.store.as_ref()).await? {
            let Some(old) = talk.moved_from else { continue };
            let Some(topic) = self.engine.topic(&talk.topic) else {
                continue;
            };
            if topic.group().map(GroupHandle::standing) != Some(Standing::In) {
                continue;
            }
            let page = Page {
                author: Some(self.me()),
                ..Page::newest(MOVED_POSTS_MAX)
            };
            let posts = self.ports.store.posts(old, page, self.me()).await?;
            let posts = posts.iter().rev().filter(|post| post.deleted_at.is_none());
            for post in posts {
                let files = post.event.files();
                if let Some(library) = &self.library {
                    for file in files.iter().map(|file| file.id) {
                        library
                            .share(FileKey { topic: old, file }, talk.topic)
                            .await?;
                    }
                }
                topic
                    .post_again(post.text(), &files, post.event.order().at())
                    .await?;
            }
            let done = Talk {
                moved_from: None,
                ..talk
            };
            self.notes().note_talk(&done).await?;
        }
        Ok(())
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
            | TopicEvent::Resync
    )
}

//! Tells the members of a private topic that the user has left it.
//!
//! Leaving ends the topic at once, even if no member is online. So its *membership*, the task that keeps the log of who
//! belongs to the topic, goes on running in the background until a member has received the leave. Such a *hidden*
//! membership only talks to single devices: it exchanges no posts, joins no gossip, and no front end sees it.
//!
//! The callers hold the engine's mutex `Inner::changing`, so that a topic never has two memberships.

use futures_util::future::BoxFuture;
use kukuri_domain::{SignedEvent, TopicId};
use kukuri_protocol::membership::{Command, Membership};
use tokio::{sync::mpsc, task::JoinHandle};
use tokio_util::sync::CancellationToken;
use tracing::{Instrument as _, error_span};

use super::{
    Engine, GroupHandle, Stopped, end_task,
    group::Group,
    group_handle::FromTopic,
    lock,
    stopped::{self, is_leave_due},
};
use crate::ports::StoreError;

/// A membership that runs without its topic.
pub(super) struct Hidden {
    pub(super) group: GroupHandle,
    told: mpsc::Sender<FromTopic>,
    cancel: CancellationToken,
    task: JoinHandle<()>,
}

impl Hidden {
    pub(super) fn network_changed(&self) {
        // This fails if the membership has ended, or is too busy. The message only speeds up a retry, so it can be
        // dropped.
        let _ = self.told.try_send(FromTopic::NetworkChanged);
    }

    pub(super) async fn end(self) {
        end_task(self.cancel, self.task).await;
    }
}

impl Engine {
    /// Writes a recorded leave to the membership log if that is still to do, and tells the members in the background.
    ///
    /// The background task ends when one member has accepted the leave, or when the members keep refusing it. This does
    /// nothing for a topic that is joined, or whose members know everything already.
    pub(super) fn resume_farewell(&self, id: TopicId) -> BoxFuture<'_, Result<(), StoreError>> {
        Box::pin(async move {
            self.end_farewell(id).await;
            if self.inner.cancel.is_cancelled() || self.stopped(id).await?.is_none() {
                return Ok(());
            }
            let book = &self.inner.ports.book;
            let Some(stored) = book.group(id).await? else {
                return Ok(());
            };
            let group = stored.group;
            let is_due = is_leave_due(&stored.records);
            let (membership, statements) = self.membership_of(stored)?;
            if !is_due && !membership.is_telling() {
                return Ok(());
            }
            let hidden = self.run_hidden(membership, statements);
            let mut is_written = false;
            if is_due {
                let left = hidden.group.command(Command::Leave).await;
                // After a failure the membership tries again, and so does the next start of the node.
                let left =
                    left.inspect_err(|error| tracing::warn!(%error, "a leave is not written yet"));
                is_written = left.is_ok();
            }
            hidden.group.end_when_told().await;
            {
                let mut farewells = lock(&self.inner.farewells);
                farewells.retain(|_, farewell| !farewell.task.is_finished());
                farewells.insert(id, hidden);
            }
            if is_written {
                book.change_group(stopped::leave_done(group)).await?;
            }
            Ok(())
        })
    }

    /// Ends the hidden membership, so that the caller can start the topic again. Returns why the topic was stopped.
    ///
    /// A recorded leave is written to the log first, because the user's other devices may already have left too.
    pub(super) async fn close_farewell(&self, id: TopicId) -> Result<Option<Stopped>, StoreError> {
        let records = self.inner.ports.book.group_records(id).await?;
        if is_leave_due(&records) {
            self.resume_farewell(id).await?;
        }
        self.end_farewell(id).await;
        Ok(Stopped::of(&records))
    }

    /// Ends the topic's hidden membership, if one runs.
    pub(super) async fn end_farewell(&self, id: TopicId) {
        let farewell = lock(&self.inner.farewells).remove(&id);
        if let Some(farewell) = farewell {
            farewell.end().await;
        }
    }

    /// Starts a membership without its topic. `statements` is its stored log.
    pub(super) fn run_hidden(
        &self,
        membership: Membership,
        statements: Vec<SignedEvent>,
    ) -> Hidden {
        let id = membership.group().local_id();
        let span = error_span!(parent: None, "farewell", topic = %id.short());
        let ports = self.inner.ports.clone();
        let schedule = self.inner.schedule.clone();
        let (group, ends) = Group::new(membership, ports, schedule, statements, None);
        let cancel = self.inner.cancel.child_token();
        Hidden {
            group: ends.link.handle,
            told: ends.link.told,
            task: tokio::spawn(group.run_hidden(cancel.clone()).instrument(span)),
            cancel,
        }
    }
}

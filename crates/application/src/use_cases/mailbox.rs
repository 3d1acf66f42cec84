//! The *mailbox*, which lets the posts of a private topic wait at Nostr relays for members who are offline (ADR 0093).
//!
//! **A node contacts only the relays that its user has chosen or accepted, and reads what a relay holds before it
//! writes there.**
//!
//! Each device keeps its recent events at the relays in 16 *parcels*: Nostr events that it overwrites, and that are
//! encrypted (*sealed*) for the member devices of the topic. `docs/reference/mailbox.md` has the format and the rules.
//!
//! 1. The user adds relays to a topic (`requests`). A new relay must first pass a `trial`. The choice is stored in
//!    `mailbox::record`, and proposed to the other members, whose users accept or decline it.
//! 2. Whenever the choices or the topics change, this file works out which relays each topic uses, and tells the
//!    `driver`. A direct message (a *talk*) inherits the relays of the private topics that its two people share.
//! 3. The `driver` connects to the relays, and carries out what the state machine `protocol::mailbox` decides.
//! 4. Fetched parcels are opened (`parcels`), and their membership statements and events are stored (`jobs`).
//! 5. This device's own events are loaded (`jobs`), sealed (`parcels`) and sent. Posts are held back while a lost or
//!    stolen device may still be able to decrypt them, which `recovery` decides.
//! 6. The request for a new direct message and its answer travel through the mailbox too, so that the two people need
//!    not be online together (`opening`).
//! 7. So do a newcomer's request to join and her admission (`admissions`).
//! 8. So do the `mutes` of topics, which only the user's own devices can read.
//! 9. The files of posts wait at file servers, and only their keys go through the mailbox (`uploads`).
//! 10. Front ends see the state of each relay (`views`), and whether messages may have been missed (`warnings`).

mod admissions;
mod driver;
mod jobs;
mod mutes;
mod opening;
mod parcels;
pub(crate) mod record;
mod requests;
mod trial;
mod uploads;
mod views;
mod warnings;

use std::{collections::BTreeMap, sync::Arc, time::Duration};

use futures_util::future::BoxFuture;
use kukuri_domain::{TopicId, TopicName, mailbox::RelayUrl};
use kukuri_protocol::mailbox::{Choice, Role, Status};
use tokio::{
    sync::{Mutex, Notify, mpsc, oneshot},
    time::timeout,
};

use crate::{
    Failure,
    engine::{
        Engine, Ports, Stopped,
        talks::{all_talks, first_messages::Message},
    },
    ports::NostrRelays,
    use_cases::{
        devices::recovery::{MailboxHolds, Recovery},
        files::Files,
        mailbox::record::{CHOICES, Choices, TopicChoice},
        talks::Talks,
    },
    views::TopicEvent,
};
use driver::{Driver, Request};
use jobs::Jobs;
use uploads::Uploads;

pub use parcels::open_parcel;
pub use record::file_servers::FileServerList;

/// The capacity of the channel that carries requests to the driver.
const REQUESTS_CAPACITY: usize = 64;

/// The longest time that a stopping node waits for its parcels to be sent.
pub(crate) const QUIT_PATIENCE: Duration = Duration::from_secs(2);

/// What a node needs for mailboxes.
#[derive(Clone)]
pub struct MailboxServices {
    /// Dials relays.
    pub relays: Arc<dyn NostrRelays>,
    /// The relays that are tried, in order, when the user names none.
    pub suggested: Vec<RelayUrl>,
}

/// The mailboxes of a node. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Mailboxes {
    engine: Engine,
    ports: Ports,
    services: MailboxServices,
    /// Says in which topics posts must be held back because of a lost device.
    holds: Arc<MailboxHolds>,
    talks: Talks,
    /// `None` if the node has no file servers.
    uploads: Option<Arc<Uploads>>,
    requests: mpsc::Sender<Request>,
    /// Held throughout `review`, so that an older result cannot reach the driver after a newer one.
    reviewing: Arc<Mutex<()>>,
}

impl Mailboxes {
    /// Returns the handle, and the future that does the work until it is dropped.
    pub(crate) fn start(
        engine: Engine,
        ports: Ports,
        recovery: Recovery,
        talks: Talks,
        files: Option<Arc<Files>>,
        services: MailboxServices,
    ) -> (Self, BoxFuture<'static, ()>) {
        let (requests, inbox) = mpsc::channel(REQUESTS_CAPACITY);
        let devices = recovery.devices.clone();
        let holds = Arc::new(MailboxHolds::new(recovery));
        let uploads = files.and_then(|files| {
            let driver = requests.clone();
            Uploads::new(engine.clone(), ports.clone(), holds.clone(), driver, files).map(Arc::new)
        });
        let jobs = Jobs {
            uploads: uploads.clone(),
            engine: engine.clone(),
            ports: ports.clone(),
            holds: holds.clone(),
            talks: talks.clone(),
            devices,
        };
        let has_news = Arc::new(Notify::new());
        let driver = Driver::new(jobs, services.relays.clone(), inbox, has_news.clone());
        let changed = Arc::new(Notify::new());
        engine.notify_on(triggers_review, &changed);
        engine.notify_on_log_change(&changed);
        let this = Self {
            engine,
            ports,
            services,
            holds,
            talks,
            uploads: uploads.clone(),
            requests,
            reviewing: Arc::default(),
        };
        let following = this.clone().follow(changed);
        let opening = this.clone().follow_openings(has_news);
        let running = Box::pin(async move {
            let uploading = async {
                if let Some(uploads) = uploads {
                    Box::pin(uploads.run()).await;
                }
            };
            tokio::join!(biased; driver.run(), following, opening, uploading);
        });
        (this, running)
    }

    /// The status of a topic's mailbox; `None` if it has none.
    pub(crate) async fn status(&self, topic: TopicId) -> Option<Status> {
        ask_status(&self.requests, topic).await
    }

    /// Lists the user's first messages in a direct message that already wait in a mailbox which the other person reads.
    ///
    /// Until the other person has joined a direct message, its messages travel inside the request for it, which is sent
    /// in a topic that both people share. A message that was cut short to fit into the request is not listed.
    pub(crate) async fn list_deposited_messages(&self, talk: TopicId) -> Vec<Message> {
        let Some(sent) = self.talks.get_sent_messages(talk).await else {
            return Vec::new();
        };
        for (topic, event) in &sent.events {
            let status = self.status(*topic).await;
            if status.is_some_and(|it| it.evidence.waits_for(sent.to, *event)) {
                let whole = sent.messages().iter().filter(|it| it.is_whole());
                return whole.cloned().collect();
            }
        }
        Vec::new()
    }

    /// Waits until a topic has read its relays and sent what it can, for at most `patience`.
    ///
    /// If `topic` is `None`, it waits for every topic.
    pub(crate) async fn flush(&self, topic: Option<TopicId>, patience: Duration) {
        let settle = async |topic| {
            let (reply, settled) = oneshot::channel();
            self.review_or_warn().await;
            self.send(Request::Flush(topic, reply)).await;
            // The reply is dropped only while the node stops.
            let _ = settled.await;
        };
        let flushing = async {
            settle(topic).await;
            // If a direct message has just advanced, more than one topic has something to send: the direct message
            // starts to use its own mailbox, and the answer to its request goes through the mailbox of a shared topic.
            // So wait for all topics.
            if self.open_talks().await.has_changed {
                settle(None).await;
            }
        };
        if timeout(patience, flushing).await.is_err() {
            tracing::debug!("the mailbox has not sent everything in time");
        }
    }

    /// Retries the failed relays and file servers at once, without waiting for their backoff.
    pub(crate) async fn try_again(&self) {
        self.uploads.iter().for_each(|it| it.try_again());
        self.send(Request::TryAgain).await;
    }

    /// Runs `review` whenever a topic is joined or left, or its membership changes.
    async fn follow(self, changed: Arc<Notify>) {
        loop {
            changed.notified().await;
            self.review_or_warn().await;
        }
    }

    async fn review_or_warn(&self) {
        if let Err(failure) = self.review().await {
            tracing::warn!(why = %failure.in_one_line(), "failed to read which topics have a mailbox");
        }
    }

    /// Tells the driver which relays each topic has now.
    async fn review(&self) -> Result<(), Failure> {
        let _one_at_a_time = self.reviewing.lock().await;
        let book = &self.ports.book;
        if book.record(CHOICES).await?.is_none() {
            return Ok(());
        }
        // Wait until all topics have started. The membership log of any of them may show that a device is lost, and no
        // other topic, such as a direct message, may encrypt a parcel for that device before this is known.
        self.engine.all_topics().await;
        let record = self.pass_on_to_talks().await?;
        let mut choices = Vec::new();
        for choice in record.all() {
            let relays = self.assign_roles(choice).await?;
            if !relays.is_empty() {
                let group = choice.group();
                choices.push(Choice { group, relays });
            }
        }
        if !choices.is_empty() {
            let lost = self.holds.find().await?;
            self.send(Request::Lost(lost)).await;
        }
        self.send(Request::Choose(choices)).await;
        self.uploads.iter().for_each(|it| it.wake());
        Ok(())
    }

    /// Applies the answers that came with a pairing, and gives each direct message the relays of the private topics that
    /// its two people share. Returns all choices.
    async fn pass_on_to_talks(&self) -> Result<Choices, Failure> {
        let book = &self.ports.book;
        let find_group = |id| Some(self.engine.topic(&id)?.group()?.id());
        let adopt = |choices: &mut Choices| {
            choices.adopt_answers(find_group);
            choices.clone()
        };
        let record = book.update_record(CHOICES, adopt).await?;
        let talks = all_talks(self.ports.store.as_ref()).await?;
        let me = self.ports.identity.author();
        // Pairs of a direct message and a topic from which it inherits: a running private topic with relays, of which
        // both this device and the other person are members.
        let mut heirs = Vec::new();
        for from in record
            .all()
            .filter(|it| it.has_relays())
            .map(TopicChoice::id)
        {
            if talks.iter().any(|talk| talk.topic == from) || self.engine.topic(&from).is_none() {
                continue;
            }
            let roster = self.engine.running_roster(from).await;
            let others = roster
                .filter(|it| it.is_in)
                .map(|it| it.others(me))
                .unwrap_or_default();
            let shared = talks.iter().filter(|talk| others.contains(&talk.person));
            let running = shared.filter_map(|talk| find_group(talk.topic));
            heirs.extend(running.map(|talk| (talk, from)));
        }
        let inherit = |choices: &mut Choices| {
            for (talk, from) in heirs {
                choices.inherit(talk, from);
            }
            choices.clone()
        };
        Ok(book.update_record(CHOICES, inherit).await?)
    }

    /// Decides what this device does at each relay of a topic.
    ///
    /// While the topic runs, the device reads and writes there (`Use`). After the user has left the topic, it deposits
    /// the news of that once (`Leave`). It erases its parcels (`Clear`) at a relay that the user has dropped, and at
    /// all relays if the topic has ended here for another reason, such as a removal.
    async fn assign_roles(
        &self,
        choice: &TopicChoice,
    ) -> Result<BTreeMap<RelayUrl, Role>, Failure> {
        let id = choice.id();
        let book = &self.ports.book;
        let role = if book.joined_topic(id).await?.is_some() {
            self.engine.topic(&id).map(|_| Role::Use)
        } else {
            match self.engine.stopped(id).await? {
                // The user has moved to the topic that replaces this one after a theft, and may move back. Leave the
                // parcels alone.
                Some(Stopped::Moved) => None,
                _ if !choice.has_relays() => {
                    book.update_record(CHOICES, |choices| choices.forget(id))
                        .await?;
                    None
                }
                Some(Stopped::Left) => Some(Role::Leave),
                Some(Stopped::Out) | None => Some(Role::Clear),
            }
        };
        // `left` has the relays that kept this device's posts when the user left. Erase those too once the topic is to
        // be cleared.
        let left = choice.left().iter().filter(|_| role == Some(Role::Clear));
        let clearing = choice
            .clearing()
            .iter()
            .chain(left)
            .map(|relay| (relay.clone(), Role::Clear));
        let used = choice
            .relays()
            .into_iter()
            .filter_map(|relay| Some((relay, role?)));
        Ok(clearing.chain(used).collect())
    }

    async fn send(&self, request: Request) {
        // It fails only while the node stops.
        let _ = self.requests.send(request).await;
    }
}

/// Asks the driver for the status of a topic's mailbox.
async fn ask_status(driver: &mpsc::Sender<Request>, topic: TopicId) -> Option<Status> {
    let (reply, status) = oneshot::channel();
    // Both fail only while the node stops.
    driver.send(Request::Status(topic, reply)).await.ok()?;
    status.await.ok()?
}

/// Whether an event may change which relays a topic uses.
fn triggers_review(_: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::TopicJoined | TopicEvent::TopicLeft | TopicEvent::Standing { .. }
    )
}

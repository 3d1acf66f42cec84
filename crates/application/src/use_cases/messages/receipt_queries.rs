//! Asks the members of a private topic whether they have the user's posts, if they would not say so by themselves.
//!
//! A device that has stored a post confirms it with a *receipt*. Only gossip neighbours send receipts, and a device has
//! about five. So in a larger family, the user would seldom see that everybody has a post. Sending, editing or deleting
//! a post therefore calls `expect`. A background task then asks the other online members in rounds, with growing pauses,
//! until everybody has confirmed.
//!
//! It must never ask in a public topic, nor ask a device that is not online.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::{Arc, Mutex},
    time::Duration,
};

use futures_util::future::join_all;
use kukuri_domain::{EventId, PeerId, TopicId, UnixMs, event::Meaning, limits::IDS_PER_FRAME_MAX};
use tokio::{
    sync::Notify,
    time::{Instant, timeout_at},
};

use crate::{
    Failure,
    engine::{Engine, Ports, lock, members},
    ports::{EventStore, OwnEvents, Page, Receipt, StoreError},
    views::MemberView,
};

/// The delay before the first round. It lets gossip deliver the post, and the neighbours send their receipts.
const FIRST_DELAY: Duration = Duration::from_secs(2);

/// The longest delay between two rounds. The delay doubles with each round while somebody has not confirmed.
const DELAY_MAX: Duration = Duration::from_secs(64);

/// The most devices that are asked in one round of a topic.
const ASKED_MAX: usize = 16;

/// How many bytes of the user's newest events are checked for missing receipts. That is a few thousand short posts.
pub(crate) const CHECKED_BYTES_MAX: usize = 1 << 20;

/// Whether a device of this member is among the receipts.
pub(crate) fn has_confirmed(member: &MemberView, receipts: &[Receipt]) -> bool {
    member.devices.iter().any(|device| {
        receipts
            .iter()
            .any(|receipt| receipt.peer == device.peer_id)
    })
}

/// The deletion that this device wrote for a post that was deleted at this time. `None` if another device wrote it.
pub(crate) async fn find_own_deletion(
    store: &dyn EventStore,
    topic: TopicId,
    post: EventId,
    deleted_at: UnixMs,
) -> Result<Option<EventId>, StoreError> {
    let query = OwnEvents {
        written: deleted_at..UnixMs(deleted_at.0.saturating_add(1)),
        also: BTreeSet::new(),
        are_small_copies: false,
        bytes_max: CHECKED_BYTES_MAX,
    };
    let events = store.own_events(topic, query).await?;
    let deletion = events.iter().find(
        |event| matches!(event.meaning(), Meaning::Deletion { targets } if targets.contains(&post)),
    );
    Ok(deletion.map(|event| event.id()))
}

/// Collects the receipts that do not come by themselves. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Confirmations {
    engine: Engine,
    ports: Ports,
    /// The topics in which the user has posted and a receipt may still be missing, each with its next round.
    open: Arc<Mutex<BTreeMap<TopicId, Round>>>,
    posted: Arc<Notify>,
}

/// The next round of questions in a topic.
#[derive(Clone, Copy)]
struct Round {
    at: Instant,
    /// The number of rounds since the last post.
    number: u32,
}

impl Confirmations {
    pub(crate) fn new(engine: Engine, ports: Ports) -> Self {
        Self {
            engine,
            ports,
            open: Arc::default(),
            posted: Arc::default(),
        }
    }

    /// Starts the rounds of questions after the user has posted in this private topic.
    pub(crate) fn expect(&self, topic: TopicId) {
        self.schedule(topic, 0);
        self.posted.notify_one();
    }

    /// Asks whenever a round is due, until the future is dropped.
    pub(crate) async fn run(self) {
        loop {
            let next = lock(&self.open).values().map(|round| round.at).min();
            match next {
                Some(at) => drop(timeout_at(at, self.posted.notified()).await),
                None => self.posted.notified().await,
            }
            for (topic, round) in self.take_due() {
                match self.ask(topic, round.number).await {
                    Ok(true) => self.schedule(topic, round.number.saturating_add(1)),
                    Ok(false) => {}
                    Err(failure) => {
                        tracing::debug!(why = %failure.in_one_line(), "failed to ask for receipts");
                    }
                }
            }
        }
    }

    /// Schedules the round with this `number`. If one is scheduled already, the earlier time and the lower number win.
    fn schedule(&self, topic: TopicId, number: u32) {
        let delay = FIRST_DELAY.saturating_mul(2_u32.saturating_pow(number));
        let at = Instant::now() + delay.min(DELAY_MAX);
        let mut open = lock(&self.open);
        let round = open.entry(topic).or_insert(Round { at, number });
        (round.at, round.number) = (round.at.min(at), round.number.min(number));
    }

    fn take_due(&self) -> BTreeMap<TopicId, Round> {
        let now = Instant::now();
        let mut open = lock(&self.open);
        let (due, later) = open.iter().partition(|(_, round)| round.at <= now);
        *open = later;
        due
    }

    /// Runs one round: asks one device of each person who has not confirmed all of the user's newest posts. Returns
    /// whether another round is needed.
    async fn ask(&self, id: TopicId, round: u32) -> Result<bool, Failure> {
        let Some(topic) = self.engine.topic(&id) else {
            return Ok(false);
        };
        let Some(group) = topic.group() else {
            return Ok(false);
        };
        let store = &self.ports.store;
        let me = self.ports.identity.author();
        let page = Page {
            author: Some(me),
            ..Page::newest(IDS_PER_FRAME_MAX as u32)
        };
        let mut ids = Vec::new();
        let posts = store.posts(id, page, me).await?;
        for post in posts {
            if let Some(at) = post.deleted_at {
                ids.extend(find_own_deletion(store.as_ref(), id, post.event.id(), at).await?);
            } else {
                ids.push(post.event.id());
                ids.extend(post.edited.map(|edit| edit.id));
            }
        }
        ids.truncate(IDS_PER_FRAME_MAX);
        let receipts = store.receipts(id, ids, u32::MAX).await?;
        let neighbours = BTreeSet::from_iter(topic.peers().await?.into_iter().map(|peer| peer.id));
        let people = self.engine.presence().view().await?.people;
        let online = BTreeSet::from_iter(people.into_iter().flat_map(|one| one.online_devices));
        let roster = group.roster().await?;

        let mut is_open = false;
        let mut questions = Vec::<(PeerId, Vec<EventId>)>::new();
        for member in members::members(&roster).members {
            let mut devices = Vec::from_iter(member.devices.iter().map(|device| device.peer_id));
            let lacking = receipts
                .iter()
                .filter(|(_, got)| !got.iter().any(|one| devices.contains(&one.peer)));
            let lacking = Vec::from_iter(lacking.map(|(id, _)| *id));
            if member.author.pubkey == me || lacking.is_empty() {
                continue;
            }
            // Somebody has not confirmed, so go on, unless this device is no longer a member. Neighbours are not asked,
            // because they send receipts by themselves.
            is_open = roster.is_in;
            devices.retain(|device| online.contains(device) && !neighbours.contains(device));
            // Ask another of this person's devices in each round, in case one of them cannot be reached.
            if let Some(turn) = (round as usize).checked_rem(devices.len()) {
                questions.push((devices[turn], lacking));
            }
        }
        // If there are more than `ASKED_MAX` people to ask, each round takes the next ones.
        let first = (round as usize)
            .saturating_mul(ASKED_MAX)
            .checked_rem(questions.len());
        questions.rotate_left(first.unwrap_or(0));
        questions.truncate(ASKED_MAX);
        let mut asking = Vec::new();
        for (peer, ids) in questions {
            asking.push(topic.confirm_with(peer, ids));
        }
        for recorded in join_all(asking).await {
            recorded?;
        }
        Ok(is_open)
    }
}

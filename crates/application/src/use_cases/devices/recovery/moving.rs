//! Moves this device to the topic that an owner has founded in place of a stolen one (ADR 0076).
//!
//! When a thief has a private topic's owner key, the owner founds a new topic, and writes an *offer* into it: an entry
//! that names the old one. If the user accepts, the new topic gets the old one's name, nickname and settings, and this
//! device's key-value entries. The old one is renamed and stopped.
//!
//! A thief can offer a move too, and can make one on the stolen device. So this module must never move unless the user
//! has said yes on this device, or has recreated the topic here. It must never leave the old topic either, so that the
//! user can undo a move without a new invite.

use std::{
    collections::{BTreeMap, BTreeSet},
    time::Duration,
};

use kukuri_domain::{
    AuthorId, TopicId, TopicName, limits::TOPIC_NAME_CHARS_MAX, topic::Visibility,
};
use kukuri_protocol::{json::record_key, safeguard::Safeguard};
use tokio::time::sleep;

use super::{Recovery, notices::Offer, record::TopicRecord, recreating::is_in};
use crate::{
    Failure,
    catalogue::problems::MoveProblem,
    engine::{
        PrivateError, TopicHandle,
        topic_names::{self, Naming},
    },
    ports::{GroupChange, RecordKey},
    use_cases::{
        account::preferences::{Move, MoveList, Named, Nickname, TopicNames},
        mailbox::record::{CHOICES, Choices},
    },
    views::TopicEvent,
};

/// The moves to which the user has agreed before their offers arrived: the old topic, by the id of the new one.
/// Expendable: without it the user is asked again.
const AGREED: RecordKey<BTreeMap<TopicId, TopicId>> =
    record_key("recovery/agreed-moves").expendable();

/// What the name of the old topic ends with after a move.
const OLD_SUFFIX: &str = "-old";

/// The shortest pause between two passes of `follow_moves`, since every write to an entry of any topic triggers one.
const PAUSE: Duration = Duration::from_millis(500);

/// The pause after a pass that failed, or that left entries waiting for the new topic to sync, which no event signals.
const RETRY: Duration = Duration::from_secs(5);

impl Recovery {
    /// Carries out what is left of the user's moves, until the future is dropped.
    pub(crate) async fn follow_moves(self) {
        let changed = &self.moves_changed;
        self.engine.notify_on(may_change_moves, changed);
        // An offer counts only once the stored membership logs show that its author is an owner.
        self.engine.notify_on_log_change(changed);
        // After a failure the moves are still read from the shared entries, and the next start copies them.
        if let Err(failure) = self.devices.preferences.keep_earlier_moves().await {
            tracing::info!(why = %failure.in_one_line(), "failed to copy the moves of an earlier version");
        }
        loop {
            let needs_retry = self.carry_out_moves().await.unwrap_or_else(|failure| {
                tracing::info!(why = %failure.in_one_line(), "failed to move to a new topic");
                true
            });
            sleep(PAUSE).await;
            tokio::select! {
                biased;
                () = changed.notified() => {}
                () = sleep(RETRY), if needs_retry => {}
            }
        }
    }

    /// Moves to the new topic of an offer.
    pub(crate) async fn accept_move(&self, offer: &Offer) -> Result<(), Failure> {
        let _one_at_a_time = self.moving.lock().await;
        // If this fails halfway, `follow_moves` does the rest.
        self.moves_changed.notify_one();
        self.make_move(offer.old.id, offer.new.id).await
    }

    /// Moves from `old` to `new`, unless this device has done so. The caller must hold the mutex `Recovery::moving`.
    async fn make_move(&self, old: TopicId, new: TopicId) -> Result<(), Failure> {
        if self.list_moves().await?.move_into(new).is_some() {
            return Ok(());
        }
        self.begin_move(old, new, false).await?;
        self.stop_old_topic(old).await?;
        self.show_earlier_posts(old, new).await?;
        self.bring_values(old, new).await.map(drop)
    }

    /// Records that the user wants to move from `old`. `follow_moves` does that as soon as `new` offers it.
    pub(crate) async fn agree_to_move(&self, old: TopicId, new: TopicId) -> Result<(), Failure> {
        let agree = |agreed: &mut BTreeMap<TopicId, TopicId>| {
            agreed.insert(new, old);
        };
        self.ports.book.update_record(AGREED, agree).await?;
        self.moves_changed.notify_one();
        Ok(())
    }

    /// Makes the agreed moves whose offers have arrived. The caller must hold the mutex `Recovery::moving`.
    ///
    /// An agreement is kept until its move is recorded or the user has left the new topic, so a failure cannot lose it.
    async fn make_agreed_moves(&self) -> Result<(), Failure> {
        let book = &self.ports.book;
        for (new, old) in book.record(AGREED).await?.unwrap_or_default() {
            // Right after a start, this waits until the stored topics run.
            self.engine.all_topics().await;
            if self.notices().is_offered(old, new).await? {
                self.make_move(old, new).await?;
            }
            let has_moved = self.list_moves().await?.move_into(new).is_some();
            if has_moved || book.joined_topic(new).await?.is_none() {
                let forget = |agreed: &mut BTreeMap<TopicId, TopicId>| agreed.remove(&new);
                book.update_record(AGREED, forget).await?;
            }
        }
        Ok(())
    }

    /// Forgets the agreed moves from or to a topic.
    async fn forget_agreement(&self, topic: TopicId) -> Result<(), Failure> {
        let book = &self.ports.book;
        if book.record(AGREED).await?.is_some() {
            let forget = |agreed: &mut BTreeMap<TopicId, TopicId>| {
                agreed.retain(|new, old| *new != topic && *old != topic);
            };
            book.update_record(AGREED, forget).await?;
        }
        Ok(())
    }

    /// Undoes the move into `new`, and dismisses its offer. Returns the old topic.
    pub(crate) async fn undo_move(
        &self,
        new: TopicId,
        moved: &Move,
    ) -> Result<TopicHandle, Failure> {
        let _one_at_a_time = self.moving.lock().await;
        self.forget_agreement(new).await?;
        let old = self.restart_old(new, moved).await?;
        let undone = Move {
            is_undone: true,
            ..moved.clone()
        };
        let shared = self.shared().await?;
        let preferences = &self.devices.preferences;
        preferences.set_move(shared.as_ref(), new, &undone).await?;
        self.hand_over_settings(new, moved.old).await?;
        for offer in self.notices().list_offers().await? {
            if offer.new.id == new {
                preferences
                    .dismiss(shared.as_ref(), offer.claim.event)
                    .await?;
            }
        }
        Ok(old)
    }

    /// Dismisses the warning that a topic was recreated and the offers to replace it, so that the user can write there.
    pub(crate) async fn stay(&self, topic: TopicId) -> Result<(), Failure> {
        let _one_at_a_time = self.moving.lock().await;
        self.forget_agreement(topic).await?;
        let notices = self.notices();
        let offers = notices.list_offers().await?;
        let shared = self.shared().await?;
        for claim in notices.claims_on(topic, &offers).await? {
            let preferences = &self.devices.preferences;
            preferences.dismiss(shared.as_ref(), claim.event).await?;
        }
        Ok(())
    }

    pub(crate) async fn list_moves(&self) -> Result<MoveList, Failure> {
        self.devices.preferences.reader().await?.moves().await
    }

    /// Records a move, and gives the new topic the old one's settings.
    ///
    /// Unless `keeps_names` is set, the new topic gets the old one's name too. The caller must hold the mutex
    /// `Recovery::moving`.
    pub(super) async fn begin_move(
        &self,
        old: TopicId,
        new: TopicId,
        keeps_names: bool,
    ) -> Result<(), Failure> {
        let joined = self.ports.book.list_joined().await?;
        let names = BTreeMap::from_iter(self.ports.book.private_names().await?);
        let name_of = |id: TopicId| names.get(&id).cloned().ok_or_else(Failure::closed);
        let before = TopicNames {
            old: name_of(old)?,
            new: name_of(new)?,
        };
        let after = if keeps_names {
            before.clone()
        } else {
            TopicNames {
                old: topic_names::choose(&joined, old, Naming::Like(with_old_suffix(&before.old)))?,
                new: before.old.clone(),
            }
        };
        let moved = Move {
            old,
            before,
            after,
            is_undone: false,
        };
        // Record the move before carrying it out, so that the next start finishes it after a crash.
        let shared = self.shared().await?;
        let preferences = &self.devices.preferences;
        preferences.set_move(shared.as_ref(), new, &moved).await?;
        self.hand_over(new, &moved).await
    }

    /// Gives the new topic the old one's mailbox, name and settings. Repeating this changes nothing.
    async fn hand_over(&self, new: TopicId, moved: &Move) -> Result<(), Failure> {
        let old = moved.old;
        self.copy_mailbox(old, new).await?;
        for topic in [old, new] {
            self.devices.stop_syncing_name(topic).await?;
        }
        self.pass_name((old, &moved.after.old), (new, &moved.after.new))
            .await?;
        self.hand_over_settings(old, new).await
    }

    /// Makes the agreed moves, finishes interrupted ones, and follows who has joined the new topics.
    ///
    /// Returns whether entries are still waiting to be copied, because a new topic has not synced yet.
    async fn carry_out_moves(&self) -> Result<bool, Failure> {
        let _one_at_a_time = self.moving.lock().await;
        self.make_agreed_moves().await?;
        let moves = self.list_moves().await?;
        let mut has_values_due = false;
        for (new, moved) in &moves.0 {
            if moved.is_undone {
                continue;
            }
            // Right after a start, this waits until the stored topics run.
            self.engine.all_topics().await;
            let old = moved.old;
            self.show_earlier_posts(old, *new).await?;
            if self.engine.topic(&old).is_some() {
                // The device that recreated the topic keeps the old one running until every member has joined the new.
                if let Some(recreated) = self.find_recreated(old).await? {
                    self.stop_if_complete(&recreated).await?;
                    continue;
                }
                self.hand_over(*new, moved).await?;
                self.stop_old_topic(old).await?;
            }
            has_values_due |= self.bring_values(old, *new).await?;
        }
        Ok(has_values_due)
    }

    /// Makes the store keep the old topic's posts of everybody who has joined the new one.
    ///
    /// The store hides the posts of people who never came in by the membership log. A thief with the owner key can undo
    /// every invite, so the old topic's log no longer says who belongs.
    async fn show_earlier_posts(&self, old: TopicId, new: TopicId) -> Result<(), Failure> {
        let members = self.list_authors(new).await;
        // Only a simulation switches the safeguard off.
        let Some(members) = members.filter(|_| Safeguard::ShowEarlierPostsOfMembers.is_on()) else {
            return Ok(());
        };
        // While the old topic runs, the thief can shut out more people. That changes this set too.
        let let_in = &members - &self.list_authors(old).await.unwrap_or_default();
        let book = self.ports.book.as_ref();
        let mut record = TopicRecord::load(book, old).await?;
        if record.let_in == let_in {
            return Ok(());
        }
        let Some(stored) = book.group(old).await? else {
            return Ok(());
        };
        let change = GroupChange {
            let_in: let_in.iter().copied().collect(),
            ..GroupChange::new(stored.group)
        };
        if book.change_group(change).await? {
            for topic in [old, new].iter().filter_map(|id| self.engine.topic(id)) {
                topic.announce(TopicEvent::Resync);
            }
        }
        record.let_in = let_in;
        Ok(record.store(book, stored.group).await?)
    }

    /// The people whose posts a topic keeps. `None` if it does not run.
    async fn list_authors(&self, topic: TopicId) -> Option<BTreeSet<AuthorId>> {
        Some(self.engine.running_roster(topic).await?.state.authors)
    }

    /// Stops the old topic, after recording that its entries are still to be copied and since when posts may be
    /// missing.
    async fn stop_old_topic(&self, old: TopicId) -> Result<(), Failure> {
        if let Some((topic, joined)) = self
            .engine
            .topic(&old)
            .zip(self.ports.book.joined_topic(old).await?)
        {
            self.update_record(&topic, |record| record.record_move(joined.joined_at))
                .await?;
        }
        Ok(self.engine.stop(old).await?)
    }

    /// Copies this device's key-value entries into the new topic, once that has been in sync with a member.
    ///
    /// If they were copied earlier, a value that is outdated there would win for a moment, and a bot would act on it.
    /// Returns whether the entries are still waiting for that sync.
    async fn bring_values(&self, old: TopicId, new: TopicId) -> Result<bool, Failure> {
        let book = self.ports.book.as_ref();
        let mut record = TopicRecord::load(book, old).await?;
        let Some(new) = self
            .engine
            .topic(&new)
            .filter(|new| record.has_values_due && is_in(new))
        else {
            return Ok(false);
        };
        if new.last_in_sync().await.is_none() {
            return Ok(true);
        }
        self.bring_own_values(old, &new).await?;
        record.has_values_due = false;
        if let Some(old) = book.group(old).await? {
            record.store(book, old.group).await?;
        }
        Ok(false)
    }

    /// Starts the old topic again, and gives both topics the names that they had.
    async fn restart_old(&self, new: TopicId, moved: &Move) -> Result<TopicHandle, Failure> {
        let group = self.ports.book.group(moved.old).await?;
        if let Some(group) = group.filter(|_| self.engine.topic(&moved.old).is_none()) {
            let name = moved.after.old.clone();
            let entered = self
                .engine
                .enter_with_keys(group.group, name, Vec::new(), Vec::new());
            entered.await?;
        }
        let topic = moved.after.old.clone();
        let old = self
            .engine
            .topic(&moved.old)
            .ok_or(MoveProblem::CannotMoveBack { topic })?;
        self.pass_name((new, &moved.before.new), (moved.old, &moved.before.old))
            .await?;
        Ok(old)
    }

    /// Renames two topics, of which the second may take the name of the first.
    async fn pass_name(
        &self,
        (from, from_name): (TopicId, &TopicName),
        (to, to_name): (TopicId, &TopicName),
    ) -> Result<(), Failure> {
        self.try_rename(from, from_name).await?;
        self.try_rename(to, to_name).await?;
        // Wake those who follow the first topic by its name, now that the name leads to the second.
        if let Some(topic) = self.engine.topic(&from) {
            topic.announce(TopicEvent::TopicJoined);
        }
        Ok(())
    }

    /// Renames a topic on this device, unless another one has that name here.
    async fn try_rename(&self, id: TopicId, name: &TopicName) -> Result<(), Failure> {
        let Some(topic) = self.engine.topic(&id) else {
            if self.ports.book.group(id).await?.is_some() {
                self.ports.book.name_private(id, name.clone()).await?;
            }
            return Ok(());
        };
        match self.engine.rename(&topic, name.clone()).await {
            Ok(()) | Err(PrivateError::Name(_)) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }

    /// Moves the nickname from one topic to the other, and copies its mute and its notification level.
    async fn hand_over_settings(&self, from: TopicId, to: TopicId) -> Result<(), Failure> {
        let preferences = &self.devices.preferences;
        let reader = preferences.reader().await?;
        let shared = self.shared().await?;
        if let Some(nickname) = reader.names().await?.get(Named::Topic(from)) {
            let nickname = Nickname::new(Some(&nickname))?;
            preferences
                .set_name(shared.as_ref(), Named::Topic(to), nickname)
                .await?;
            preferences
                .set_name(shared.as_ref(), Named::Topic(from), None)
                .await?;
        }
        let choices = reader.choices().await?;
        if choices.mute(from) != choices.mute(to) {
            preferences
                .set_mute(shared.as_ref(), to, choices.mute(from))
                .await?;
        }
        let level = choices.level(from, Visibility::Private);
        if level != choices.level(to, Visibility::Private) {
            preferences.set_notify_level(to, level).await?;
        }
        Ok(())
    }

    /// Copies the relays of the old topic's mailbox to the new topic. They are not synced, so each device copies its
    /// own.
    ///
    /// The mailbox need not be told, because it reads its relays again when the topics are renamed.
    async fn copy_mailbox(&self, old: TopicId, new: TopicId) -> Result<(), Failure> {
        let book = &self.ports.book;
        if book.record(CHOICES).await?.is_some()
            && let Some(new) = book.group(new).await?
        {
            let carry_over = |choices: &mut Choices| choices.carry_over(old, new.group);
            book.update_record(CHOICES, carry_over).await?;
        }
        Ok(())
    }

    /// Returns the private topic through which the user's devices sync their preferences, if there is one.
    async fn shared(&self) -> Result<Option<TopicHandle>, Failure> {
        Ok(self.devices.shared().await?.map(|shared| shared.topic))
    }
}

fn with_old_suffix(name: &TopicName) -> TopicName {
    let name = name.current();
    let stem = name
        .as_str()
        .chars()
        .take(TOPIC_NAME_CHARS_MAX - OLD_SUFFIX.len());
    let stem: String = stem.collect();
    TopicName::kept(&(stem + OLD_SUFFIX)).expect("the start of a name and a word are a name")
}

/// Whether an event may mean that an offer has arrived, or that a member has joined the new topic.
fn may_change_moves(_: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::Entry { .. }
            | TopicEvent::Member { .. }
            | TopicEvent::Fetched { .. }
            | TopicEvent::Standing { .. }
            | TopicEvent::TopicJoined
            | TopicEvent::Resync
    )
}

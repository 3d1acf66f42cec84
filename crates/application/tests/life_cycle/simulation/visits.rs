//! Invariants 28 to 35: what a device leaves in a mailbox, and what the next one finds there.
//!
//! In a *visit* a device starts, runs until its mailboxes are quiet, and stops. What it must then have left at
//! an honest relay is its *deposit*. That follows from its disk, and never from its parcels.

use std::{collections::btree_map::Entry, rc::Rc};

use kukuri_application::views::{DeliveryView, MailboxPause, MailboxRelayState, MailboxView};
use kukuri_domain::mailbox::HEAD;

use super::{admissions::Wait, *};
use crate::{
    acts::{Mode, Mood, RELAYS, Relay},
    relays::{Sent, relay_at},
    roster::Roster,
};

/// A visit ends when nothing has changed for one step.
const VISIT_STEP: Duration = Duration::from_secs(5);
const VISIT_STEPS_MAX: u32 = 240;
const ROUNDS_MAX: usize = 8;
/// How long a deposit and its posts wait at least.
const WAITS_MS: u64 = 21 * 24 * 60 * 60_000;
/// The newest own posts of a topic whose delivery a visit looks at.
const SHOWN_POSTS_MAX: usize = 20;

#[derive(Default)]
pub(super) struct Visits {
    pub(super) deposits: BTreeMap<(Device, TopicId, Relay), Deposit>,
    /// What each device showed at the end of its last visit.
    shown: BTreeMap<Device, Shown>,
}

#[derive(Default)]
struct Shown {
    /// Of the topics that it is in.
    mailboxes: BTreeMap<TopicId, MailboxView>,
    deliveries: BTreeMap<(TopicId, EventId), DeliveryView>,
    /// Of the topics to which it waits to be let in.
    waits: BTreeMap<TopicId, Wait>,
    /// The kept tickets that it lists as open.
    open_tickets: BTreeSet<u32>,
}

pub(super) struct Deposit {
    pub(super) at: UnixMs,
    pub(super) disk: Disk,
    /// Those of the posts that had the dot.
    pub(super) dots: BTreeSet<EventId>,
    /// Whether its device has added its leave since.
    pub(super) has_leave: bool,
    /// With their dates.
    posts: BTreeMap<EventId, UnixMs>,
    /// The posts that it has deleted, each with the number of parcels that were sent before.
    deleted: Vec<(EventId, usize)>,
}

/// One topic in a visit that has ended.
pub(super) struct Visit<'a> {
    pub(super) device: Device,
    pub(super) topic: TopicId,
    pub(super) before: &'a Disk,
    pub(super) roster: Rc<Roster>,
    /// The honest relays that the device uses.
    pub(super) relays: Vec<Relay>,
    pause: Option<MailboxPause>,
    /// The number of parcels that were sent before it.
    sent_before: usize,
    /// Whether it had a path to no running device.
    pub(super) is_alone: bool,
    /// When the device had last run.
    pub(super) away_since: UnixMs,
}

impl Visits {
    pub(super) fn forget_deposits_by(&mut self, device: Device) {
        self.deposits.retain(|(by, ..), _| *by != device);
    }

    pub(super) fn forget_deposits_at(&mut self, relay: Relay) {
        self.deposits.retain(|(.., at), _| *at != relay);
    }

    /// The mailbox at the end of the device's last visit.
    pub(super) fn mailbox(&self, device: Device, topic: TopicId) -> Option<&MailboxView> {
        self.shown.get(&device)?.mailboxes.get(&topic)
    }

    /// The delivery of one of its newest posts at that time.
    pub(super) fn delivery(
        &self,
        device: Device,
        topic: TopicId,
        post: EventId,
    ) -> Option<&DeliveryView> {
        self.shown.get(&device)?.deliveries.get(&(topic, post))
    }

    /// Whether the device said then that its request to join is in the mailbox.
    pub(super) fn has_requested(&self, device: Device, topic: TopicId) -> bool {
        let wait = self.shown.get(&device).and_then(|it| it.waits.get(&topic));
        wait.is_some_and(|it| it.joining.is_in_mailbox)
    }

    pub(super) fn has_dot(&self, device: Device, topic: TopicId, post: EventId) -> bool {
        self.delivery(device, topic, post)
            .is_some_and(|delivery| delivery.is_in_mailbox)
    }
}

impl Simulation {
    pub(super) async fn visit(&mut self, device: Device, mode: Mode) -> Checked<Outcome> {
        self.world.stop(device).await;
        self.check_disks().await?;
        self.mailboxes.visits.shown.remove(&device);
        let before = self.disks[&device].clone();
        let sent_before = self.world.relays.count_sent();
        let is_alone = self.world.is_alone(device);
        let away_since = self.world.stopped_at[&device];

        self.world.start(device).await;
        if let Mode::Crash(writes) = mode {
            let store = self.world.machines[&device].profile.store();
            store.crash_after(writes);
        }
        let shown = self.wait_until_quiet(device).await?;
        self.world.stop(device).await;
        self.check_disks().await?;
        let Some(shown) = shown else {
            return Ok(Outcome::Crashed);
        };
        self.check_deliveries(device, &shown)?;
        if self.world.has_wrong_clock(device) || self.world.is_cut_off(device) {
            return Ok(Outcome::Done);
        }

        for (topic, wait) in &shown.waits {
            self.check_wait(device, *topic, wait)?;
        }
        let open_tickets = shown.open_tickets.clone();
        let pauses = Vec::from_iter(shown.mailboxes.iter().map(|(id, view)| (*id, view.pause)));
        for (topic, view) in &shown.mailboxes {
            self.record_uses(device, *topic, view);
        }
        self.mailboxes.visits.shown.insert(device, shown);
        for (topic, pause) in pauses {
            let is_used = |relay: &Relay| self.mailboxes.uses.contains(&(device, topic, relay));
            let relays = RELAYS.into_iter().filter(is_used);
            let roster = self.disks[&device].roster(topic, &self.statements);
            let visit = Visit {
                device,
                topic,
                before: &before,
                roster: roster.expect("it is in"),
                relays: Vec::from_iter(relays.filter(|it| self.world.relays.is_honest(it))),
                pause,
                sent_before,
                is_alone,
                away_since,
            };
            self.check_reading(&visit)?;
            if pause.is_none() {
                self.check_requests_are_answered(&visit, &open_tickets)?;
            }
            self.check_swept(&visit)?;
            self.check_told(&visit)?;
            self.record_deposits(&visit);
        }
        Ok(Outcome::Done)
    }

    /// Returns what the device shows then, or `None` if it has crashed.
    async fn wait_until_quiet(&mut self, device: Device) -> Checked<Option<Shown>> {
        let store = self.world.machines[&device].profile.store();
        let mut last = None;
        for _ in 0..VISIT_STEPS_MAX {
            sleep(VISIT_STEP).await;
            if store.has_crashed() {
                return Ok(None);
            }
            let mut shown = Shown::default();
            for view in self.topics(device).await {
                let mailbox = view.mailbox.map(|it| *it).unwrap_or_default();
                if view.standing == Some(Standing::In) {
                    shown.mailboxes.insert(view.id, mailbox);
                } else if let Some(joining) = view.joining.filter(|it| it.is_kept) {
                    let joining = *joining;
                    shown.waits.insert(view.id, Wait { joining, mailbox });
                }
            }
            let waiting = shown.waits.values().map(|it| &it.mailbox);
            let mailboxes = shown.mailboxes.values().chain(waiting);
            let mut relays = mailboxes.flat_map(|view| &view.relays);
            let is_busy = relays.any(|relay| {
                use MailboxRelayState::{Clearing, Reading, Sending};
                matches!(relay.state, Reading | Sending | Clearing)
                    && self.world.relays.is_honest(relay_at(&relay.url))
            });
            if is_busy {
                last = None;
                continue;
            }
            self.add_deliveries(device, &mut shown).await;
            shown.open_tickets = self.list_open_kept(device).await;
            let sent = self.world.relays.count_sent() + self.world.relays.count_requests();
            let state = Some((sent, self.read_disk(device).await));
            if state == last {
                return Ok(Some(shown));
            }
            last = state;
        }
        let what = format!("the mailboxes of {device} never come to rest");
        Err(Violation {
            invariant: 33,
            what,
        })
    }

    async fn add_deliveries(&self, device: Device, shown: &mut Shown) {
        let client = self.world.client(device).expect("it runs");
        for &topic in shown.mailboxes.keys() {
            let mut posts = Vec::from_iter(self.list_own_posts(device, topic));
            posts.sort_by_key(|(_, at)| *at);
            let newest = posts.iter().rev().take(SHOWN_POSTS_MAX);
            let posts = client.posts(by_id(topic), newest.map(|(id, _)| *id).collect());
            let mut posts = posts.await.expect("the node answers");
            // The mark of a changed post is that of its change, which the model does not follow.
            posts.retain(|post| post.edited.is_none() && post.deleted_at.is_none());
            for post in posts {
                let key = (topic, post.event.id());
                shown.deliveries.extend(post.delivery.map(|it| (key, it)));
            }
        }
    }

    /// The live posts that were written on a device since it joined, with their dates.
    fn list_own_posts(&self, device: Device, topic: TopicId) -> BTreeMap<EventId, UnixMs> {
        let is_own = |id: &EventId| {
            let written = self.mailboxes.written.get(id);
            written.is_some_and(|it| it.by == device) && !self.misdated.contains_key(id)
        };
        let posts = self.disks[&device].live_posts(topic);
        let own = posts.filter(|(id, _)| is_own(id));
        own.map(|(id, post)| (id, post.at)).collect()
    }

    /// Invariants 29 and 30: a check and a dot have their evidence.
    fn check_deliveries(&mut self, device: Device, shown: &Shown) -> Checked {
        let waiting = self.list_waiting(device);
        for (&(topic, post), delivery) in &shown.deliveries {
            let holders = self.disks.iter().filter(|(one, disk)| {
                self.arrivals.contains_key(&(**one, post)) || disk.deleted.contains_key(&post)
            });
            let mut people = BTreeSet::from_iter(holders.map(|(one, _)| one.person));
            people.remove(device.person);
            let title = self.title(topic);
            ensure!(
                29,
                delivery.confirmed.unwrap_or(0) <= people.len(),
                "{device} shows {delivery:?} in {title}, and {people:?} have had the post"
            );
            if delivery.is_in_mailbox {
                self.tally.add(Finding::Dot);
                ensure!(
                    30,
                    waiting.contains(&post),
                    "{device} shows a dot in {title}, and no relay has the post beside another person's head"
                );
            }
        }
        Ok(())
    }

    /// The events of a device's parcels at the relays that also have another person's head which it opens, and
    /// the posts whose first lines are among them for that person.
    fn list_waiting(&self, device: Device) -> BTreeSet<EventId> {
        let relays = &self.world.relays;
        let mut waiting = BTreeSet::new();
        let mut lines = BTreeSet::new();
        for relay in RELAYS {
            let mut parcels = relays.servable(relay);
            parcels.retain(|it| it.label.expires_at > self.world.now());
            let heads = parcels.iter().filter(|sent| {
                sent.label.number == HEAD
                    && sent.by.person != device.person
                    && relays.is_sealed_for(device, sent)
            });
            for (topic, reader) in BTreeSet::from_iter(heads.map(|it| (it.topic, it.by.person))) {
                for own in parcels
                    .iter()
                    .filter(|it| (it.by, it.topic) == (device, topic))
                {
                    waiting.extend(own.event_ids());
                    lines.extend(relays.list_first_messages(own, self.world.authors[reader]));
                }
            }
        }
        for (talk, at) in lines {
            let posts = self.list_own_posts(device, talk).into_iter();
            waiting.extend(posts.filter(|post| post.1 == at).map(|(id, _)| id));
        }
        waiting
    }

    /// The deposits of others at these relays that are less than three weeks old, each with its writer's log.
    pub(super) fn list_deposits(
        &self,
        reader: Device,
        topic: TopicId,
        relays: &[Relay],
    ) -> Vec<(Device, &Deposit, Rc<Roster>)> {
        let deposits = self.mailboxes.visits.deposits.iter();
        let deposits = deposits.filter(|((by, of, relay), deposit)| {
            *by != reader
                && *of == topic
                && relays.contains(relay)
                && self.is_recent(deposit.at)
                && !deposit.has_leave
        });
        let with_roster = deposits.filter_map(|((by, ..), deposit)| {
            Some((*by, deposit, deposit.disk.roster(topic, &self.statements)?))
        });
        with_roster.collect()
    }

    pub(super) fn is_recent(&self, at: UnixMs) -> bool {
        self.world.now().0 < at.0 + WAITS_MS
    }

    /// Invariants 28 and 32 to 34: a visitor has taken the deposits that are for it, in the right order.
    fn check_reading(&mut self, visit: &Visit<'_>) -> Checked {
        let peers = &self.world.peers;
        let old = visit.before.roster(visit.topic, &self.statements);
        let mut count = 0;
        for (by, deposit, roster) in self.list_deposits(visit.device, visit.topic, &visit.relays) {
            if !roster.serves(peers[&visit.device]) || !visit.roster.serves(peers[&by]) {
                continue;
            }
            count += 1;
            let knew_both =
                |old: &Roster| old.serves(peers[&by]) && old.serves(peers[&visit.device]);
            if old.as_deref().is_some_and(knew_both) {
                let mut removed = self.list_removed(&roster);
                removed.retain(|out| !visit.roster.state.has_place(peers[out]));
                self.check_removals_came_first(visit, by, &removed)?;
                self.check_deletions_came_first(visit, by, deposit)?;
                self.check_admitted_after_reading(visit, by, &roster)?;
            }
            self.check_collected(visit, by, deposit)?;
        }
        for _ in 0..count {
            self.tally.add(Finding::Collected);
        }
        Ok(())
    }

    /// The live posts that a visitor can have got only from a parcel.
    fn list_taken(&self, visit: &Visit<'_>) -> Vec<EventId> {
        let posts = self.disks[&visit.device].live_posts(visit.topic);
        let posts = posts.map(|(id, _)| id);
        let new = posts.filter(|id| visit.is_alone && !visit.before.events.contains(id));
        new.collect()
    }

    /// Invariants 28 and 34. The removals of these devices lay in the mailbox.
    fn check_removals_came_first(
        &self,
        visit: &Visit<'_>,
        by: Device,
        removed: &[Device],
    ) -> Checked {
        let Visit { device, topic, .. } = *visit;
        let title = self.title(topic);
        for post in self.list_taken(visit) {
            let parcels = self.world.relays.sent_since(0);
            let carriers = parcels.iter().filter(|sent| sent.has_event(post));
            let carriers = BTreeSet::from_iter(carriers.map(|sent| sent.by));
            let is_silenced = |one: &Device| {
                removed.contains(one) && visit.roster.leave_of(self.world.peers[one]).is_none()
            };
            ensure!(
                28,
                carriers.is_empty() || !carriers.iter().all(is_silenced),
                "{device} takes a post of {carriers:?} in {title}, whose removal {by} had left there"
            );
        }
        let mut parcels = self.world.relays.sent_since(visit.sent_before);
        parcels.retain(|sent| (sent.by, sent.topic) == (device, topic));
        for &out in removed {
            ensure!(
                34,
                !parcels.iter().any(|it| self.world.relays.opens(out, it)),
                "{device} seals for {out} in {title}, whose removal {by} had left there"
            );
        }
        Ok(())
    }

    /// Invariant 34 for a device that no other one knows, as after a restore. It opens nothing, so it cannot
    /// have read the removals that lie at the relay.
    pub(super) fn check_stranger_waits(
        &self,
        device: Device,
        topic: TopicId,
        parcels: &[&Sent],
    ) -> Checked {
        let mut others = self.disks.iter().filter(|(one, _)| **one != device);
        let is_known = others.any(|(_, disk)| {
            let roster = disk.roster(topic, &self.statements);
            roster.is_some_and(|roster| roster.names(self.world.peers[&device]))
        });
        for sent in parcels.iter().filter(|_| !is_known) {
            for (by, _, roster) in self.list_deposits(device, topic, &[sent.relay]) {
                for out in self.list_removed(&roster) {
                    ensure!(
                        34,
                        !self.world.relays.opens(out, sent),
                        "{device} has met nobody in {}, and seals for {out}, whose removal {by} had left there",
                        self.title(topic)
                    );
                }
            }
        }
        Ok(())
    }

    /// Invariant 32. A device that had not heard of a deletion may have put the post there later.
    fn check_deletions_came_first(
        &self,
        visit: &Visit<'_>,
        by: Device,
        deposit: &Deposit,
    ) -> Checked {
        let taken = self.list_taken(visit);
        for (post, sent_before) in deposit.deleted.iter().filter(|it| taken.contains(&it.0)) {
            let later = self.world.relays.sent_since(*sent_before);
            ensure!(
                32,
                later.iter().any(|sent| sent.has_event(*post)),
                "{} takes a post in {} without its deletion by {by}",
                visit.device,
                self.title(visit.topic)
            );
        }
        Ok(())
    }

    /// Invariant 33: one visit brings a deposit.
    fn check_collected(&self, visit: &Visit<'_>, by: Device, deposit: &Deposit) -> Checked {
        let Visit { device, topic, .. } = *visit;
        let title = self.title(topic);
        let disk = &self.disks[&device];
        ensure!(
            33,
            disk.log(topic).is_superset(&deposit.disk.log(topic)),
            "{device} lacks statements that {by} left in {title}"
        );
        for (post, at) in &deposit.posts {
            ensure!(
                33,
                !self.is_recent(*at) || disk.has_post(topic, *post) || self.may_be_deleted(*post),
                "{device} lacks a post that {by} left in {title}"
            );
        }
        Ok(())
    }

    /// Invariant 31: after a visit, no own parcel holds a deleted event or opens for a removed device.
    fn check_swept(&self, visit: &Visit<'_>) -> Checked {
        let Visit { device, topic, .. } = *visit;
        let title = self.title(topic);
        let removed = self.list_removed(&visit.roster);
        for relay in &visit.relays {
            let parcels = self.world.relays.servable(relay);
            for sent in parcels
                .iter()
                .filter(|it| (it.by, it.topic) == (device, topic))
            {
                let deleted = &self.disks[&device].deleted;
                ensure!(
                    31,
                    !sent.event_ids().any(|id| deleted.contains_key(&id)),
                    "{device} leaves a deleted post of {title} at the relay {relay}"
                );
                for &out in &removed {
                    ensure!(
                        31,
                        !self.world.relays.opens(out, sent),
                        "{device} leaves a parcel of {title} for {out} at the relay {relay}"
                    );
                }
            }
        }
        Ok(())
    }

    /// A device that says why it keeps its posts out deposits only its log, or after a restore nothing. A post
    /// with the dot belongs to the deposit in any case, and into a full mailbox no other one does.
    fn record_deposits(&mut self, visit: &Visit<'_>) {
        let Visit { device, topic, .. } = *visit;
        let is_open = visit.pause.is_none();
        for &relay in &visit.relays {
            self.tally.add(if is_open {
                Finding::Deposited
            } else {
                Finding::Paused
            });
            let mut posts = self.list_own_posts(device, topic);
            let dots = BTreeSet::from_iter(
                posts
                    .keys()
                    .copied()
                    .filter(|id| self.mailboxes.visits.has_dot(device, topic, *id)),
            );
            let has_room = !self.may_be_full(device, topic);
            posts.retain(|id, _| is_open && has_room || dots.contains(id));
            if !is_open && visit.pause != Some(MailboxPause::LostDevice) && posts.is_empty() {
                continue;
            }
            let written = self.mailboxes.written.values();
            let own = written.filter(|it| is_open && (it.by, it.topic) == (device, topic));
            let deposit = Deposit {
                at: self.world.now(),
                disk: self.disks[&device].clone(),
                dots,
                has_leave: false,
                posts,
                deleted: own.filter_map(|it| it.deletes).collect(),
            };
            let deposits = &mut self.mailboxes.visits.deposits;
            deposits.insert((device, topic, relay), deposit);
        }
    }

    /// A later parcel keeps what a deposit promises, unless its writer has learnt of other members or of a loss,
    /// or has a wrong clock. Its own leave changes nothing. In a full mailbox, newer posts may take the room.
    pub(super) fn review_deposit(&mut self, sent: &Sent) {
        let may_be_full = self.may_be_full(sent.by, sent.topic);
        let deposits = &mut self.mailboxes.visits.deposits;
        if let Entry::Occupied(mut deposit) = deposits.entry((sent.by, sent.topic, sent.relay)) {
            let then = &deposit.get().disk;
            let now = &self.disks[&sent.by];
            let roster = now.roster(sent.topic, &self.statements);
            let leave = roster.and_then(|roster| roster.leave_of(self.world.peers[&sent.by]));
            let has_only_left = leave.is_some_and(|leave| {
                &now.log(sent.topic) - &then.log(sent.topic) == [leave].into()
            });
            if !has_only_left && (&then.logs, &then.joined) != (&now.logs, &now.joined)
                || !self.removed_at.is_empty()
                || self.world.has_wrong_clock(sent.by)
            {
                deposit.remove();
            } else if has_only_left {
                deposit.get_mut().has_leave = true;
            } else if may_be_full {
                deposit.get_mut().posts.clear();
            }
        }
    }

    /// Invariant 35: nobody meets any more, and the first relay is honest. The devices visit in turn until they
    /// learn nothing new.
    pub(super) async fn make_rounds(&mut self) -> Checked {
        for device in self.world.devices() {
            self.world.stop(device).await;
        }
        self.world.heal();
        self.world.keep_apart();
        self.set_mood(RELAYS[0], Mood::Honest);
        self.check_disks().await?;
        let first = self.disks.clone();
        let mut devices = self.present_devices();
        let dials = self.world.relays.dials();
        devices.retain(|device| dials.contains(&(*device, RELAYS[0])));
        for round in 1..=ROUNDS_MAX {
            let before = self.disks.clone();
            for &device in &devices {
                self.visit(device, Mode::Once).await?;
            }
            let is_as_before = |device: &Device| {
                let old = &before[device];
                let new = &self.disks[device];
                old.logs == new.logs && old.epochs == new.epochs && old.events == new.events
            };
            if round > 1 && devices.iter().all(is_as_before) {
                return self.check_rounds(&devices, &first);
            }
        }
        let what = format!("{devices:?} still have news after {ROUNDS_MAX} rounds");
        Err(Violation {
            invariant: 35,
            what,
        })
    }

    /// `first` are the disks before the rounds.
    fn check_rounds(&mut self, devices: &[Device], first: &BTreeMap<Device, Disk>) -> Checked {
        let mut users: BTreeMap<TopicId, BTreeMap<Device, bool>> = BTreeMap::new();
        for device in devices {
            let shown = self.mailboxes.visits.shown.get(device);
            for (topic, view) in shown.into_iter().flat_map(|shown| &shown.mailboxes) {
                if self.mailboxes.uses.contains(&(*device, *topic, RELAYS[0]))
                    && matches!(view.pause, None | Some(MailboxPause::LostDevice))
                {
                    let is_holding = view.pause.is_some();
                    users.entry(*topic).or_default().insert(*device, is_holding);
                }
            }
        }
        for (topic, is_holding) in users {
            let disks = is_holding.keys().map(|device| &self.disks[device]);
            let all = self.statements.union(topic, disks).expect("they are in");
            let mut rest = Vec::from_iter(is_holding.keys().copied());
            rest.retain(|device| all.serves(self.world.peers[device]));
            let knew = |one: Device, other: Device| {
                let roster = first[&one].roster(topic, &self.statements);
                roster.is_some_and(|roster| roster.serves(self.world.peers[&other]))
            };
            // A newcomer or a restored device must have met one of the others.
            let mut groups = Vec::new();
            while let Some(device) = rest.pop() {
                let mut group = vec![device];
                while let Some(next) = rest.iter().position(|one| {
                    let mut group = group.iter();
                    group.any(|other| knew(*one, *other) && knew(*other, *one))
                }) {
                    group.push(rest.remove(next));
                }
                groups.push(group);
            }
            for group in groups {
                let pairs = group
                    .iter()
                    .flat_map(|a| group.iter().map(move |b| (*a, *b)));
                for (writer, reader) in pairs.filter(|(writer, reader)| writer != reader) {
                    self.tally.add(Finding::Converged);
                    self.check_converged(topic, writer, reader, is_holding[&writer])?;
                }
            }
        }
        Ok(())
    }

    /// A writer that `is_holding` its posts back because of a lost device gives out no secret either.
    fn check_converged(
        &self,
        topic: TopicId,
        writer: Device,
        reader: Device,
        is_holding: bool,
    ) -> Checked {
        let title = self.title(topic);
        let written = &self.disks[&writer];
        let read = &self.disks[&reader];
        ensure!(
            35,
            written.log(topic) == read.log(topic),
            "{writer} and {reader} never get equal logs of {title}"
        );
        if is_holding {
            return Ok(());
        }
        let mut posts = self.list_own_posts(writer, topic);
        // What one member or device has not confirmed may keep the room from what another one lacks.
        posts.retain(|id, _| {
            !self.may_be_full(writer, topic) || self.mailboxes.visits.has_dot(writer, topic, *id)
        });
        let mut posts = posts.into_iter();
        ensure!(
            35,
            posts.all(|(id, at)| !self.is_recent(at) || read.has_post(topic, id)),
            "{reader} never gets a post of {writer} in {title}"
        );
        let roster = written.roster(topic, &self.statements);
        let roster = roster.expect("it is in");
        let epochs = &roster.state.epochs;
        let best = epochs.iter().find(|it| written.epochs.contains(&it.id));
        ensure!(
            35,
            best.is_none_or(|best| read.epochs.contains(&best.id)),
            "{reader} lacks the secret of the epoch of {writer} in {title}"
        );
        Ok(())
    }
}

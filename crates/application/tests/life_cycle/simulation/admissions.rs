//! Invariants 48 to 50 and 52: whom a kept invite admits, and whom a removal spares.
//!
//! A *kept* invite is in no log until its maker's device admits somebody, whose request may have waited in the mailbox.

use std::rc::Rc;

use kukuri_application::{
    Client,
    ports::{GroupChange, TopicBook as _},
    views::{JoiningView, MailboxView, TicketView},
};
use kukuri_domain::{
    SignedEvent,
    mailbox::HEAD,
    peer::PeerSpec,
    roster::{self, MemberKey},
};
use serde::Deserialize;

use super::{visits::Visit, *};
use crate::{acts::RELAYS, relays::relay_at, roster::Roster};

#[derive(Default)]
pub(super) struct Admissions {
    kept: BTreeMap<u32, KeptTicket>,
    /// The kept ticket that each device has accepted last in a topic.
    awaited: BTreeMap<(Device, TopicId), u32>,
}

struct KeptTicket {
    maker: Device,
    topic: TopicId,
    invite: InviteKey,
    /// Its id in the list of invites.
    id: EventId,
    /// The maker's log when it was made.
    known: BTreeSet<EventId>,
    /// Whether its `Invite` was seen on a disk.
    is_used: bool,
}

/// What a device shows of a topic to which it waits to be let in.
pub(super) struct Wait {
    pub(super) joining: JoiningView,
    pub(super) mailbox: MailboxView,
}

impl Admissions {
    pub(super) fn is_kept(&self, ticket: u32) -> bool {
        self.kept.contains_key(&ticket)
    }

    /// Records an `accept`. After a crash it is not known by which ticket the device waits.
    pub(super) fn record_acceptance(&mut self, by: Device, topic: TopicId, ticket: Option<u32>) {
        self.awaited.remove(&(by, topic));
        let kept = ticket.filter(|it| self.is_kept(*it));
        self.awaited.extend(kept.map(|it| ((by, topic), it)));
    }
}

impl Simulation {
    pub(super) async fn record_ticket(&mut self, maker: Device, number: u32, made: TicketView) {
        let parsed = roster::Ticket::parse(&made.ticket, true).expect("a ticket");
        let topic = parsed.group.local_id();
        let invite = parsed.secret.key();
        if made.is_kept {
            let kept = KeptTicket {
                maker,
                topic,
                invite,
                id: made.id,
                known: self.read_disk(maker).await.log(topic),
                is_used: false,
            };
            self.admissions.kept.insert(number, kept);
        }
        let ticket = Ticket {
            invite,
            text: made.ticket,
            words: made.words,
        };
        self.tickets.insert(number, ticket);
    }

    /// Whether the maker's node runs, and lists this kept ticket among the open invites.
    pub(super) async fn is_kept_open(&self, ticket: u32) -> bool {
        let Some(kept) = self.admissions.kept.get(&ticket) else {
            return false;
        };
        let Some(client) = self.world.client(kept.maker) else {
            return false;
        };
        let invites = client.invites(by_id(kept.topic)).await;
        invites.is_ok_and(|all| all.iter().any(|it| it.id == kept.id))
    }

    pub(super) async fn list_open_kept(&self, maker: Device) -> BTreeSet<u32> {
        let mut open = BTreeSet::new();
        for (ticket, kept) in &self.admissions.kept {
            if kept.maker == maker && self.is_kept_open(*ticket).await {
                open.insert(*ticket);
            }
        }
        open
    }

    /// Invariants 48 and 49 on the disks, which were `earlier` before they were just read.
    pub(super) fn check_admissions(&mut self, earlier: &BTreeMap<Device, Disk>) -> Checked {
        for number in Vec::from_iter(self.admissions.kept.keys().copied()) {
            let kept = &self.admissions.kept[&number];
            let disks = self.disks.iter();
            let disks = disks.filter(|(one, _)| !self.meetings.forgers.contains(one));
            let all = self.statements.union(kept.topic, disks.map(|(_, it)| it));
            let Some(all) = all.filter(|it| it.has_invite(kept.invite)) else {
                continue;
            };
            let joins = all.count_joins(kept.invite);
            ensure!(
                48,
                joins == 1,
                "{joins} have joined by the kept ticket {number}"
            );
            if !kept.is_used {
                self.check_new_admission(number, earlier)?;
                self.tally.add(Finding::Admitted);
                self.admissions
                    .kept
                    .entry(number)
                    .and_modify(|it| it.is_used = true);
            }
        }
        Ok(())
    }

    fn check_new_admission(&self, number: u32, earlier: &BTreeMap<Device, Disk>) -> Checked {
        let KeptTicket {
            maker,
            topic,
            invite,
            known,
            ..
        } = &self.admissions.kept[&number];
        let disk = &self.disks[maker];
        let roster = disk.roster(*topic, &self.statements);
        let then = roster.and_then(|it| it.known_to(it.find_admission(*invite)?));
        ensure!(
            48,
            then.is_some(),
            "the kept ticket {number} is used, and its maker {maker} lacks a whole admission"
        );
        let endings = then
            .expect("it was checked")
            .list_removals_and_withdrawals();
        ensure!(
            49,
            endings.is_subset(known),
            "{maker} admits by the kept ticket {number}, and knows of a later removal or revocation"
        );
        let before = earlier.get(maker).unwrap_or(disk);
        let lost = &self.list_lost_readers(*maker, *topic, disk)
            & &self.list_lost_readers(*maker, *topic, before);
        ensure!(
            49,
            lost.is_empty(),
            "{maker} admits by the kept ticket {number}, and knows that the lost {lost:?} can read the topic"
        );
        Ok(())
    }

    /// Invariant 49 for a visit. `deposited` is the log that `by` had left in the mailbox.
    pub(super) fn check_admitted_after_reading(
        &self,
        visit: &Visit<'_>,
        by: Device,
        deposited: &Roster,
    ) -> Checked {
        let before = visit.before.roster(visit.topic, &self.statements);
        for (number, kept) in &self.admissions.kept {
            let has_admitted = (kept.maker, kept.topic) == (visit.device, visit.topic)
                && visit.roster.has_invite(kept.invite)
                && !before.as_ref().is_some_and(|it| it.has_invite(kept.invite));
            ensure!(
                49,
                !has_admitted
                    || deposited
                        .list_removals_and_withdrawals()
                        .is_subset(&kept.known),
                "{} admits by the kept ticket {number}, and {by} had left a later removal in the mailbox",
                visit.device
            );
        }
        Ok(())
    }

    /// Invariant 50 for a visitor that still waits by a kept ticket.
    pub(super) fn check_wait(&mut self, device: Device, topic: TopicId, wait: &Wait) -> Checked {
        let number = self.admissions.awaited.get(&(device, topic)).copied();
        let Some(number) = number.filter(|_| wait.joining.is_kept) else {
            return Ok(());
        };
        let KeptTicket { maker, invite, .. } = self.admissions.kept[&number];
        let relays = &self.world.relays;
        let has_all = |relay| {
            let parcels = relays.servable(relay);
            let has_head = |by: Device| {
                let mut parcels = parcels.iter();
                parcels.any(|it| (it.by, it.topic, it.label.number) == (by, topic, HEAD))
            };
            has_head(maker)
                && has_head(device)
                && relays
                    .list_requesters(relay, topic, invite)
                    .contains(&device)
        };
        ensure!(
            50,
            !wait.joining.is_in_mailbox || RELAYS.into_iter().any(has_all),
            "{device} says that its request by ticket {number} is in the mailbox, and no relay has it with both heads"
        );
        let used = wait.mailbox.relays.iter().map(|it| relay_at(&it.url));
        let honest = Vec::from_iter(used.filter(|it| relays.is_honest(it)));
        let is_admitted = |roster: &Roster| {
            let mut keys = roster.keys_at(self.world.peers[&device]);
            keys.any(|key| roster.join_of(key).is_some_and(|(_, by)| by == invite))
        };
        let is_deposited = self
            .list_deposits(device, topic, &honest)
            .into_iter()
            .any(|(by, _, roster)| by == maker && is_admitted(&roster));
        // A removal that only this device knows of may have undone the admission.
        let has_log = self.disks[&device].logs.contains_key(&topic);
        ensure!(
            50,
            has_log || !is_deposited,
            "{device} still waits, and {maker} has left its admission in the mailbox"
        );
        if wait.joining.is_in_mailbox {
            self.tally.add(Finding::Requested);
        }
        Ok(())
    }

    /// Invariant 50 for a maker: no stranger's request lies unanswered at an honest relay.
    pub(super) fn check_requests_are_answered(
        &self,
        visit: &Visit<'_>,
        open: &BTreeSet<u32>,
    ) -> Checked {
        for number in open {
            let kept = &self.admissions.kept[number];
            for relay in visit.relays.iter().filter(|_| kept.topic == visit.topic) {
                let relays = &self.world.relays;
                let mut guests = relays.list_requesters(relay, kept.topic, kept.invite);
                guests.retain(|guest| {
                    *guest != kept.maker
                        && !visit.roster.names(self.world.peers[guest])
                        && !self.world.has_wrong_clock(*guest)
                });
                ensure!(
                    50,
                    guests.is_empty(),
                    "{} leaves the request of {guests:?} by the open ticket {number} unanswered",
                    visit.device
                );
            }
        }
        Ok(())
    }

    /// Returns what the logs of the honest devices say together, if nobody can answer a removal that `by` begins now.
    ///
    /// Returns `None` if the device may read a mailbox, knows nobody to ask, or removes an admin, whose admissions the
    /// removal undoes.
    pub(super) fn find_spared(
        &self,
        by: Device,
        topic: Topic,
        person: Person,
    ) -> Option<Rc<Roster>> {
        let id = self.ids[topic];
        let own = self.disks[&by].roster(id, &self.statements)?;
        let author = self.world.authors[person];
        let others = own.state.places.len() - own.state.places_of(author).count();
        let has_relays = self.mailboxes.consents.iter().any(|(one, _)| *one == by);
        let is_unanswered = self.world.is_alone(by) && (!has_relays || self.world.is_cut_off(by));
        let is_admin = self.model.topics[topic].admins.contains(person);
        self.join_honest_logs(id)
            .filter(|_| is_unanswered && others > 1 && !is_admin)
    }

    /// Invariant 52. The logs said `before` when the removal of `person` began.
    pub(super) async fn check_others_are_spared(
        &mut self,
        topic: Topic,
        person: Person,
        before: &Roster,
    ) -> Checked {
        self.check_disks().await?;
        let Some(now) = self.join_honest_logs(self.ids[topic]) else {
            return Ok(());
        };
        let author = self.world.authors[person];
        let named: BTreeSet<MemberKey> = before.keys_of(author).collect();
        for key in before.state.members.keys().filter(|it| !named.contains(it)) {
            ensure!(
                52,
                now.state.members.contains_key(key),
                "nobody has answered the removal of {person} from {topic}, and it shuts out {:?}",
                before.person_of(*key).map(|it| self.world.person_of(it))
            );
        }
        Ok(())
    }

    fn join_honest_logs(&self, topic: TopicId) -> Option<Rc<Roster>> {
        let disks = self.disks.iter();
        let honest = disks.filter(|(one, _)| self.model.devices[one].is_honest());
        self.statements.union(topic, honest.map(|(_, disk)| disk))
    }

    /// The guest accepts a used ticket that was altered to name the `poser`. He then takes her `Join` into a log without
    /// the `Revoke` that would shut it out.
    pub(super) async fn accept_from_poser(
        &mut self,
        guest: Device,
        client: &Client,
        ticket: u32,
        poser: Device,
    ) -> Result<(), Failure> {
        #[derive(Deserialize)]
        struct Attempt {
            join: SignedEvent,
        }
        self.world.stop(poser).await;
        self.meetings.forgers.insert(poser);
        let mut ticket =
            roster::Ticket::parse(&self.tickets[&ticket].text, true).expect("a ticket");
        ticket.peers = vec![PeerSpec {
            peer: self.world.peers[&poser],
            addresses: Vec::new(),
        }];
        ticket.appendix = roster::Appendix::default();
        client
            .accept(&ticket.encode(true).expect("a ticket"))
            .await?;
        let topic = ticket.group.local_id();
        let book = self.world.machines[&guest].profile.book();
        let records = book.group_records(topic).await?;
        let attempts: Vec<Attempt> =
            serde_json::from_slice(&records["membership/joins"]).expect("she waits");

        let roster = self.disks[&poser].roster(topic, &self.statements);
        let roster = roster.expect("he has come");
        let revoke = roster.find_admission(ticket.secret.key());
        let revoke = revoke.expect("the ticket is used");
        let book = self.world.machines[&poser].profile.book();
        let joined = book.joined_topic(topic).await?.expect("he has come");
        let mut stored = book.group(topic).await?.expect("he has come");
        stored
            .statements
            .retain(|it| it.id() != revoke && !roster.knows(it.id(), revoke));
        stored
            .statements
            .extend(attempts.into_iter().map(|it| it.join));
        book.leave(topic).await?;
        book.erase(topic).await?;
        let change = GroupChange {
            statements: stored.statements,
            learned: stored.secrets,
            ..GroupChange::new(stored.group)
        };
        book.change_group(change).await?;
        book.join(joined).await?;
        self.world.start(poser).await;
        Ok(())
    }
}

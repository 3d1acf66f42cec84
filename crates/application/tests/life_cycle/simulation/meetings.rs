//! Invariant 16: members find each other, unless a limit keeps them apart. Then the refused one says so.
//!
//! Who is a member follows from the logs of all honest devices together, in talks as in topics. So this
//! also covers what the model leaves open.

use std::rc::Rc;

use kukuri_application::views::MemberWarning;
use kukuri_domain::{PeerId, UnixMs, roster::MemberKey};

use super::*;
use crate::{model::Apart, roster::Roster};

/// A device calls for 90 days. The last one is not demanded.
const CALLS_MS: u64 = 89 * 24 * 60 * 60_000;

#[derive(Default)]
pub(super) struct Meetings {
    /// The devices that read no calls.
    pub(super) deaf: BTreeSet<Device>,
    /// The devices that have taken a `Join` of their own that nobody admitted.
    pub(super) forgers: BTreeSet<Device>,
    /// The latest reason of each device to call in a topic.
    calls: BTreeMap<(Device, TopicId), Call>,
    /// The members that had to find each other at the last settle.
    pub(super) groups: Vec<Group>,
    /// The members that did not, and why.
    apart: Vec<(TopicId, Device, Device, Limit)>,
}

#[derive(Clone)]
pub(super) struct Group {
    pub(super) topic: TopicId,
    pub(super) devices: Vec<Device>,
}

struct Call {
    since: UnixMs,
    /// The device has compared no logs between this time and `since`.
    compared_by: UnixMs,
    /// The statements with which it began.
    began: BTreeSet<EventId>,
    /// The member keys that gave the device its place then.
    keys: Vec<MemberKey>,
}

/// A running, honest device that says that it is in.
struct Member {
    device: Device,
    peer: PeerId,
    topic: TopicId,
    roster: Rc<Roster>,
}

impl Meetings {
    pub(super) fn group_of(&self, device: Device, topic: TopicId) -> Option<&Group> {
        let mut groups = self.groups.iter();
        groups.find(|group| group.topic == topic && group.devices.contains(&device))
    }

    pub(super) fn has_called(&self, device: Device, topic: TopicId) -> bool {
        self.calls.contains_key(&(device, topic))
    }
}

impl Simulation {
    /// A command has turned the disk `before` into `after`, and is a reason to call.
    pub(super) fn record_call(
        &mut self,
        device: Device,
        topic: TopicId,
        (before, after): (&Disk, &Disk),
        compared_by: UnixMs,
    ) {
        let Some(roster) = after.roster(topic, &self.statements) else {
            return;
        };
        let call = Call {
            since: self.world.now(),
            compared_by,
            began: &after.log(topic) - &before.log(topic),
            keys: roster.keys_at(self.world.peers[&device]).collect(),
        };
        self.meetings.calls.insert((device, topic), call);
    }

    /// Finds the groups, and checks that each has one log.
    pub(super) async fn check_meetings(&mut self) -> Checked {
        let mut members: BTreeMap<TopicId, Vec<Member>> = BTreeMap::new();
        let mut devices = self.present_devices();
        devices.retain(|device| !self.meetings.forgers.contains(device));
        for &device in &devices {
            for view in self.topics(device).await {
                let roster = self.disks[&device].roster(view.id, &self.statements);
                if let Some(roster) = roster.filter(|_| view.standing == Some(Standing::In)) {
                    members.entry(view.id).or_default().push(Member {
                        device,
                        peer: self.world.peers[&device],
                        topic: view.id,
                        roster,
                    });
                }
            }
        }
        (self.meetings.groups, self.meetings.apart) = (Vec::new(), Vec::new());
        for (topic, members) in &members {
            let disks = devices.iter().map(|device| &self.disks[device]);
            let all = self.statements.union(*topic, disks).expect("one has a log");
            self.find_groups(members, &all);
        }
        for Group { topic, devices } in &self.meetings.groups {
            for pair in devices.windows(2) {
                ensure!(
                    16,
                    self.disks[&pair[0]].log(*topic) == self.disks[&pair[1]].log(*topic),
                    "{pair:?} have not found each other in {}",
                    self.title(*topic)
                );
            }
        }
        for members in members.values() {
            self.check_refused_warn(members).await?;
        }
        Ok(())
    }

    /// Adds the last settle to the tally, and returns the pairs that it left apart.
    pub(super) fn count_meetings(&mut self) -> Apart {
        for group in &self.meetings.groups {
            for _ in &group.devices[1..] {
                self.tally.add(Finding::Together);
            }
        }
        let mut apart = Apart::new();
        for (id, one, other, limit) in self.meetings.apart.clone() {
            self.record_limit(limit, &format!("{one} and {other}"), id);
            if let Some(topic) = self.topic_with(id) {
                apart.extend([(topic, one, other), (topic, other, one)]);
            }
        }
        apart
    }

    /// `all` is what the logs say together.
    fn find_groups(&mut self, members: &[Member], all: &Roster) {
        let mut rest: Vec<&Member> = members.iter().filter(|one| all.serves(one.peer)).collect();
        while !rest.is_empty() {
            let mut group = vec![rest.remove(0)];
            while let Some(next) = rest.iter().position(|one| {
                let mut group = group.iter();
                group.any(|other| self.limit(one, other, all).is_none())
            }) {
                group.push(rest.remove(next));
            }
            for (one, other) in group.iter().flat_map(|a| rest.iter().map(move |b| (a, b))) {
                let limit = self.limit(one, other, all).expect("they are apart");
                let apart = (one.topic, one.device, other.device, limit);
                self.meetings.apart.push(apart);
            }
            self.meetings.groups.push(Group {
                topic: group[0].topic,
                devices: group.iter().map(|one| one.device).collect(),
            });
        }
    }

    /// What keeps two members from comparing logs, whichever of them dials.
    fn limit(&self, one: &Member, other: &Member, all: &Roster) -> Option<Limit> {
        let limit = |opener, accepter| {
            let refusal = (!self.admits(accepter, opener, all)).then_some(Limit::EndedInvite);
            self.dials(opener, accepter).err().or(refusal)
        };
        Some(limit(one, other)?.max(limit(other, one)?))
    }

    fn dials(&self, opener: &Member, accepter: &Member) -> Result<(), Limit> {
        if opener.roster.serves(accepter.peer) {
            Ok(())
        } else {
            self.answers_call(opener, accepter)
        }
    }

    fn answers_call(&self, reader: &Member, caller: &Member) -> Result<(), Limit> {
        let call = self.call_of(caller);
        let call = call.filter(|_| !self.meetings.deaf.contains(&reader.device));
        let call = call.ok_or(Limit::NoCall)?;
        let is_vouched = self.disks[&caller.device].has_owner_key(caller.topic)
            || call.keys.iter().all(|key| reader.roster.counts(*key));
        let is_new = !reader.roster.names(caller.peer);
        if reader.roster.serves(caller.peer) || (is_new && is_vouched) {
            Ok(())
        } else {
            Err(Limit::UnknownCaller)
        }
    }

    fn admits(&self, accepter: &Member, opener: &Member, all: &Roster) -> bool {
        let is_in_time = |(invite, until): (EventId, u64)| {
            let is_overlooked = |call: &Call| {
                let mut began = call.began.iter();
                call.compared_by.secs() <= until && !began.any(|id| all.knows(invite, *id))
            };
            self.world.now().secs() <= until || self.call_of(accepter).is_some_and(is_overlooked)
        };
        let mut joins = all.keys_at(opener.peer).filter_map(|key| all.join_of(key));
        joins.any(|(join, invite)| {
            let mut others = self.disks.iter().filter(|(one, _)| **one != opener.device);
            // The limit is for somebody whom a device has let in.
            let was_admitted = others.any(|(_, disk)| disk.log(opener.topic).contains(&join));
            accepter.roster.contains(join)
                || !was_admitted
                || (!all.is_overused(invite) && all.end_of(invite).is_none_or(is_in_time))
        })
    }

    fn call_of(&self, member: &Member) -> Option<&Call> {
        let call = self.meetings.calls.get(&(member.device, member.topic));
        call.filter(|call| self.world.now().0 < call.since.0 + CALLS_MS)
    }

    /// A device that has answered a call in vain, and still believes that it is in, warns its user.
    async fn check_refused_warn(&self, members: &[Member]) -> Checked {
        for reader in members {
            let mut callers = members.iter().filter(|caller| {
                !caller.roster.serves(reader.peer) && self.answers_call(reader, caller).is_ok()
            });
            let Some(caller) = callers.find(|caller| caller.device != reader.device) else {
                continue;
            };
            let client = self.world.client(reader.device).expect("it runs");
            let view = client.members(by_id(reader.topic)).await;
            let mut warnings = view.expect("it is in").loss_warnings.into_iter();
            ensure!(
                16,
                warnings.any(|one| matches!(one, MemberWarning::UnknownTo { .. })),
                "{} does not know {} in {}, who is not warned",
                caller.device,
                reader.device,
                self.title(reader.topic)
            );
        }
        Ok(())
    }
}

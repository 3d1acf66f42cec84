//! A snapshot of who belongs to a private topic, and of this device's standing in it.
//!
//! The use cases read it to list members, and to decide what is left to do after a leave or a lost device. It comes
//! from the running membership, or from the stored log if the topic does not run.
//!
//! The *membership log* consists of signed *statements*, such as invites and removals. Each person belongs through a
//! *member key*, which gives their devices access, and such an access is called a *place*. The *owner key* founded the
//! topic, and its holder can *return*: enter again with a new member key. A statement is *heard* once a device of
//! another person has received it.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, PeerId, SignedEvent, UnixMs,
    roster::{Act, KeyRequest, Log, MemberKey, SHARED_SECRET_FOUNDED_AT, State, Statement},
};
use kukuri_protocol::membership::{KeptInvite, Me, Membership, Witnessed};

use super::stopped::is_leave_due;
use crate::{
    ports::{GroupSecretName, SecretBytes, StoredGroup},
    views::Standing,
};

/// Who belongs to a private topic, as this device knows it.
#[derive(Debug, Clone)]
pub struct Roster {
    /// The membership log; `None` while nobody has let this device in.
    pub log: Option<Log>,
    /// The members, devices and epochs that follow from the log.
    pub state: State,
    /// Whether this device is a member, waits to be let in, or is not a member, and why not.
    pub standing: Standing,
    /// Whether this device is a member. `standing` can be `Waiting` at the same time, while the device tries another
    /// invite.
    pub is_in: bool,
    /// Whether this device has the user's member key, with which it can add and remove their devices.
    pub has_member_key: bool,
    /// All member keys that are stored on this device, including those that were removed or have left.
    pub member_keys: Vec<MemberKey>,
    /// Whether the owner key is on this device.
    pub has_owner_key: bool,
    /// Whether the owner has entered again on this device, and has yet to remove their old member keys.
    pub is_returning: bool,
    /// The request of this device for a new member key, while it waits for an admin.
    pub key_request: Option<KeyRequest>,
    /// The invites that this device has made and kept out of the log.
    pub kept_invites: Vec<KeptInvite>,
    /// The person who has made them. `None` if the roster says nothing about this device.
    pub keeper: Option<AuthorId>,
    /// Whether another person has heard of all removals, invites and leaves of this device.
    pub is_heard: bool,
    /// This device's statements that no other person has heard of yet.
    pub unheard: BTreeSet<EventId>,
    /// Which devices are known to have heard that this person lost a device.
    pub witnessed: Witnessed,
    /// Whether a statement is still unheard, and the topic has another person who could hear it.
    pub is_pending: bool,
    /// Another device of this person that has all unheard statements.
    pub heard_by_own_device: Option<PeerId>,
    /// Whether this device has compared logs with a member since the topic started.
    pub has_compared: bool,
    /// Whether no device has answered since this one was restored from a backup, or entered with the owner key's file.
    pub is_unanswered: bool,
    /// Whether the owner's return waits for a device to answer, although the log names no other person.
    pub waits_alone: bool,
    /// The people whose devices refuse this one because their log does not have it yet.
    pub unknown_to: BTreeSet<AuthorId>,
    /// When each statement was written, by the clock of its author.
    pub written_at: HashMap<EventId, UnixMs>,
    /// When each device was last in contact since the topic started.
    pub seen_at: BTreeMap<PeerId, UnixMs>,
    /// When each device was first seen to have the topic's present secret, since the topic started.
    pub secret_since: BTreeMap<PeerId, UnixMs>,
    /// The last neighbour that had the topic's secret without being a member, and when this device noticed it.
    pub stranger: Option<(PeerId, UnixMs)>,
    /// The time of the snapshot.
    pub at: UnixMs,
}

impl Default for Roster {
    /// The roster of a device that has no log and no key.
    fn default() -> Self {
        Self {
            log: None,
            state: State::default(),
            standing: Standing::Out,
            is_in: false,
            has_member_key: false,
            member_keys: Vec::new(),
            has_owner_key: false,
            is_returning: false,
            key_request: None,
            kept_invites: Vec::new(),
            keeper: None,
            is_heard: true,
            unheard: BTreeSet::new(),
            witnessed: Witnessed::default(),
            is_pending: false,
            heard_by_own_device: None,
            has_compared: false,
            is_unanswered: false,
            waits_alone: false,
            unknown_to: BTreeSet::new(),
            written_at: HashMap::new(),
            seen_at: BTreeMap::new(),
            secret_since: BTreeMap::new(),
            stranger: None,
            at: UnixMs(0),
        }
    }
}

impl Roster {
    /// The members according to the stored statements and keys. The fields about this device's standing keep their
    /// defaults. `None` if the statements do not form a valid log.
    pub fn stored(stored: StoredGroup, at: UnixMs) -> Option<Self> {
        let mut events = stored.statements;
        // The founding statement, whose id is the group's, must come first. An older version of kukuri stored a
        // newcomer's own `Join` before it.
        events.sort_by_key(|event| event.id().0 != stored.group.0);
        let written_at = written_at(&events);
        let statements = events
            .into_iter()
            .map(|event| Statement::read(&event.verify().ok()?, stored.group).ok());
        let log = Log::stored(statements.collect::<Option<Vec<_>>>()?)?;
        let roster = Self {
            state: log.state(),
            log: Some(log),
            written_at,
            at,
            ..Self::default()
        };
        Some(roster.with_keys(stored.secrets.iter().map(|secret| secret.name)))
    }

    /// The roster of a topic that does not run. `None` if its log is damaged.
    pub(crate) fn of_stored(me: Me, stored: StoredGroup, at: UnixMs) -> Option<Self> {
        let statements = stored.statements.clone();
        let is_due = is_leave_due(&stored.records);
        // This membership is only read, so it needs no random seed.
        let membership = Membership::stored(me, stored, &SecretBytes::new([0; 32]))?;
        let mut roster = Self::of(&membership, me.person, &statements, at);
        // The user has left, but no node has written that to the log yet. Show the topic as left, and the leave as
        // unheard.
        if is_due {
            if roster.is_in {
                (roster.is_heard, roster.heard_by_own_device) = (false, None);
                roster.is_pending = roster.has_others(me.person);
            }
            (roster.standing, roster.is_in) = (Standing::Left, false);
        }
        Some(roster)
    }

    /// Like [`of_stored`](Self::of_stored), for a caller that has not unlocked the keys and so does not know the
    /// device's key. It looks that key up in the log by the `endpoint`.
    pub(crate) fn of_locked(
        person: AuthorId,
        endpoint: PeerId,
        stored: StoredGroup,
        at: UnixMs,
    ) -> Option<Self> {
        let statements = stored.statements.iter().rev().cloned();
        let mut statements = statements
            .filter_map(|event| Statement::read(&event.verify().ok()?, stored.group).ok());
        let device = statements.find_map(|statement| match statement.act() {
            Act::Join(join) if join.claim.endpoint == endpoint => Some(join.claim.device),
            Act::Device {
                device,
                endpoint: its,
            } if *its == endpoint => Some(*device),
            _ => None,
        });
        let me = Me {
            person,
            device: device.unwrap_or(DeviceId([0; 32])),
            endpoint,
        };
        Self::of_stored(me, stored, at)
    }

    /// Takes a snapshot of a membership. `statements` are those on the disk.
    pub(super) fn of(
        membership: &Membership,
        person: AuthorId,
        statements: &[SignedEvent],
        at: UnixMs,
    ) -> Self {
        let mut roster = Self {
            log: membership.log().cloned(),
            state: membership.state().clone(),
            standing: membership.standing(),
            is_in: membership.is_in(),
            has_member_key: membership.has_member_key(),
            member_keys: membership.member_keys().into_iter().collect(),
            has_owner_key: membership.has_owner_key(),
            is_returning: membership.is_returning(),
            key_request: membership.key_request().cloned(),
            kept_invites: membership.kept_invites(at),
            keeper: Some(person),
            witnessed: membership.witnessed(),
            has_compared: membership.has_compared(),
            is_unanswered: membership.is_unanswered(at),
            unknown_to: membership.unknown_to(at),
            written_at: written_at(statements),
            at,
            ..Self::default()
        };
        if let Some(unheard) = membership.unheard() {
            (roster.is_heard, roster.is_pending) = (false, unheard.is_pending);
            roster.heard_by_own_device = unheard.own_devices.first().copied();
            roster.unheard = unheard.statements.into_iter().collect();
        }
        // An owner who has returned has yet to remove their old member keys. That counts as an unheard change.
        if membership.is_returning() {
            (roster.is_heard, roster.heard_by_own_device) = (false, None);
            roster.is_pending = roster.has_others(person);
            roster.waits_alone = !roster.is_pending;
        }
        roster
    }

    /// Whether this device is not a member, and does not wait to be let in either.
    pub fn is_out(&self) -> bool {
        !self.is_in && self.standing != Standing::Waiting
    }

    /// Whether the topic's owner key follows from its name and a shared secret, so that whoever has those can enter.
    pub fn has_shared_secret(&self) -> bool {
        let found = self.log.as_ref().and_then(|log| log.statements().next());
        found.and_then(|found| self.written_at.get(&found.id())) == Some(&SHARED_SECRET_FOUNDED_AT)
    }

    /// Whether anybody other than `person` has a device in the topic.
    pub fn has_others(&self, person: AuthorId) -> bool {
        self.state.places_of(person).count() < self.state.places.len()
    }

    /// The people who have a device in the topic.
    pub fn people(&self) -> BTreeSet<AuthorId> {
        let places = self.state.places.iter();
        let members = places.filter_map(|place| self.state.members.get(&place.member));
        members
            .flat_map(|member| member.people.iter().copied())
            .collect()
    }

    /// The people who have a device in the topic, apart from `person`.
    pub fn others(&self, person: AuthorId) -> BTreeSet<AuthorId> {
        let mut people = self.people();
        people.remove(&person);
        people
    }

    /// The member keys that entered with the owner key, each with the `Admin` statement that names it.
    ///
    /// Such a statement has the founding as its only ancestor in the log. The founder's own key is among them, but it
    /// cannot be told from the others: only the stated times differ, and a thief with the owner key can state any time.
    pub(crate) fn owner_entries(&self) -> Vec<(&Statement, MemberKey)> {
        let Some(log) = &self.log else {
            return Vec::new();
        };
        let entries = log
            .statements()
            .filter_map(|statement| match statement.act() {
                Act::Admin(key) if log.depth(statement.id()) == Some(1) => Some((statement, *key)),
                _ => None,
            });
        entries.collect()
    }

    fn with_keys(mut self, names: impl Iterator<Item = GroupSecretName>) -> Self {
        for name in names {
            match name {
                GroupSecretName::Owner => self.has_owner_key = true,
                GroupSecretName::Member(key) => self.member_keys.push(key),
                GroupSecretName::Epoch(_) | GroupSecretName::Ticket(_) => {}
            }
        }
        self.member_keys.sort();
        self
    }
}

fn written_at(statements: &[SignedEvent]) -> HashMap<EventId, UnixMs> {
    let statements = statements.iter();
    statements
        .map(|event| (event.id(), event.order().at()))
        .collect()
}

//! Turns a private topic's membership log into what users see: the members, the invites, the warnings and the history.
//!
//! The log consists of signed *statements*, and speaks of keys, not of people:
//! - A *member key* stands for one person's membership. It signs their `Join`, and adds their devices.
//! - A *device key* belongs to one device. A device's access to the topic is called its *place*.
//! - An *invite key* is named by an invite, and by each `Join` that uses it.
//! - The *owner key* founded the topic, and names admins. Whoever has it can enter without an invite.
//!
//! These pure functions find the person behind each key. They must never show somebody as a member who is not in the
//! log's computed state.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use kukuri_domain::{
    AuthorId, DeviceId, EventId, PeerId, UnixMs,
    limits::INVITE_JOINS_MAX,
    roster::{Act, InviteKey, Log, MemberKey, SignerKey, Statement},
};
use kukuri_protocol::membership::{KEPT_END, KeptInvite, end_of, is_open_invite};

use crate::{
    engine::Roster,
    views::{
        Access, AuthorView, DeviceView, InviteView, LogEntryView, LogView, LogWhat, MemberView,
        MemberWarning, MembersView, RemovalView, Role,
    },
};

/// How long the warning about a stranger, or about an invite that several people used, is shown.
const WARNED_MS: u64 = 3 * 24 * 60 * 60_000;

/// An index from the keys in the log to the people, devices and invites that they stand for.
struct Keys<'a> {
    roster: &'a Roster,
    /// The person behind each member key and device key, with the endpoint from which the key was first used.
    people: HashMap<SignerKey, (AuthorId, PeerId)>,
    devices: HashMap<DeviceId, PeerId>,
    /// The statement that created each invite.
    invites: HashMap<InviteKey, EventId>,
    /// The people who have entered by the owner key.
    owners: BTreeSet<AuthorId>,
    /// The `Admin` statement that named the founder, with the founder's member key. `None` if the owner key was used to
    /// enter more than once, because the founder's entry cannot be told from the others. A topic with a shared secret has
    /// no founder.
    founding: Option<(EventId, SignerKey)>,
    /// The statements that have no effect, for example because their signer had no right to make them.
    void: BTreeSet<EventId>,
    /// The member keys that were let in, including those that were removed later.
    admitted: HashSet<SignerKey>,
}

impl<'a> Keys<'a> {
    /// Builds the index in one pass over the log.
    fn of(roster: &'a Roster) -> Self {
        let mut keys = Self {
            roster,
            people: HashMap::new(),
            devices: HashMap::new(),
            invites: HashMap::new(),
            owners: BTreeSet::new(),
            founding: None,
            void: roster.log.as_ref().map(Log::void).unwrap_or_default(),
            admitted: roster
                .state
                .members
                .keys()
                .map(|key| SignerKey(key.0))
                .collect(),
        };
        for statement in keys.statements() {
            match statement.act() {
                Act::Join(join) => {
                    let claim = &join.claim;
                    let person = (claim.person, claim.endpoint);
                    keys.people.entry(statement.by()).or_insert(person);
                    keys.devices.insert(claim.device, claim.endpoint);
                    let of_device = SignerKey(claim.device.0);
                    keys.people.entry(of_device).or_insert(person);
                }
                Act::Device { device, endpoint } => {
                    keys.devices.insert(*device, *endpoint);
                    if let Some((person, _)) = keys.people.get(&statement.by()).copied() {
                        let of_device = SignerKey(device.0);
                        keys.people.entry(of_device).or_insert((person, *endpoint));
                    }
                }
                Act::Invite { key, .. } => {
                    keys.invites.entry(*key).or_insert(statement.id());
                }
                Act::Remove(member) if !keys.void.contains(&statement.id()) => {
                    keys.admitted.insert(SignerKey(member.0));
                }
                _ => {}
            }
        }
        let entries = roster.owner_entries();
        let people = entries
            .iter()
            .filter_map(|(_, key)| keys.people.get(&SignerKey(key.0)));
        let people = Vec::from_iter(people.copied());
        keys.owners = people.iter().map(|(person, _)| *person).collect();
        if let [(naming, key)] = entries[..]
            && !roster.has_shared_secret()
        {
            keys.founding = Some((naming.id(), SignerKey(key.0)));
        }
        // The owner key can only be attributed to a person if just one person has entered with it.
        if keys.owners.len() == 1 {
            keys.people.insert(entries[0].0.by(), people[0]);
        }
        keys
    }

    fn statements(&self) -> impl Iterator<Item = &'a Statement> + use<'a> {
        self.roster.log.iter().flat_map(|log| log.statements())
    }

    fn person(&self, key: impl Into<[u8; 32]>) -> Option<AuthorView> {
        let person = self.people.get(&SignerKey(key.into()));
        person.map(|(person, _)| AuthorView::from(*person))
    }

    /// The people who joined with each invite, in the order of the log.
    fn newcomers(&self) -> HashMap<EventId, Vec<AuthorId>> {
        let mut newcomers: HashMap<EventId, Vec<AuthorId>> = HashMap::new();
        for statement in self.statements() {
            if let Act::Join(join) = statement.act()
                && let Some(invite) = self.invites.get(&join.claim.invite)
                && self.admitted.contains(&statement.by())
            {
                let people = newcomers.entry(*invite).or_default();
                if !people.contains(&join.claim.person) {
                    people.push(join.claim.person);
                }
            }
        }
        newcomers
    }

    /// When an `Invite` ends. That of a kept invite is written as the invite is used, and ends then.
    fn end_of(&self, invite: EventId, until: u64) -> Option<UnixMs> {
        match until {
            KEPT_END => Some(self.written_at(invite)),
            until => end_of(until),
        }
    }

    fn written_at(&self, id: EventId) -> UnixMs {
        self.roster.written_at.get(&id).copied().unwrap_or_default()
    }
}

/// Lists the members with their devices, and the people who have left. The caller fills in the names.
pub fn members(roster: &Roster) -> MembersView {
    let keys = Keys::of(roster);
    let state = &roster.state;
    let mut members: BTreeMap<AuthorId, MemberView> = BTreeMap::new();
    // Visit each statement that adds a device. If its signer is still a member, list the person, and list the device
    // too if it still has access.
    for statement in keys.statements() {
        let (device, endpoint) = match statement.act() {
            Act::Join(join) => (join.claim.device, join.claim.endpoint),
            Act::Device { device, endpoint } => (*device, *endpoint),
            _ => continue,
        };
        let by = statement.by();
        let member = state.members.iter().find(|(key, _)| key.0 == by.0);
        let Some((key, member)) = member else {
            continue;
        };
        let since = keys.written_at(statement.id());
        for person in &member.people {
            let role = if !member.is_admin {
                Role::Member
            } else if keys.owners.contains(person) {
                Role::Owner
            } else {
                Role::Admin
            };
            let shown = members.entry(*person).or_insert_with(|| MemberView {
                author: AuthorView::from(*person),
                role,
                since,
                devices: Vec::new(),
            });
            // A person may have several member keys. They get the highest role, which sorts first.
            shown.role = shown.role.min(role);
            let is_in = state.places.iter().any(|place| {
                (place.member, place.device, place.endpoint) == (*key, device, endpoint)
            });
            let is_shown = shown.devices.iter().any(|shown| shown.peer_id == endpoint);
            if is_in && !is_shown {
                shown.devices.push(DeviceView {
                    peer_id: endpoint,
                    since,
                    last_seen: roster.seen_at.get(&endpoint).copied(),
                    secret_since: roster.secret_since.get(&endpoint).copied(),
                });
            }
        }
    }
    // Leaving removes all of a person's devices from the topic, so a member without a device has left.
    let (left, mut members): (Vec<MemberView>, Vec<MemberView>) = members
        .into_values()
        .partition(|member| member.devices.is_empty());
    members.sort_by_key(|member| (member.role, member.since, member.author.pubkey));
    let left = Vec::from_iter(left.into_iter().map(|member| member.author));
    MembersView {
        members,
        warnings: warnings(&keys),
        loss_warnings: warnings_of_loss(roster).collect(),
        locked_out: list_locked_out(roster, &left),
        left,
        access: None,
    }
}

/// The people who have no device left although they never chose to leave. Two of their devices have removed each other
/// at the same time, as happens when one of them is with a thief.
fn list_locked_out(roster: &Roster, left: &[AuthorView]) -> Vec<AuthorView> {
    let Some(log) = roster.log.as_ref().filter(|_| !left.is_empty()) else {
        return Vec::new();
    };
    let departures = log.departures();
    let is_locked_out = |author: &&AuthorView| {
        let mut keys = roster.state.members.iter();
        keys.any(|(key, it)| it.people.contains(&author.pubkey) && !departures.contains_key(key))
    };
    left.iter().filter(is_locked_out).cloned().collect()
}

/// The people who are owners or admins now.
pub(crate) fn admins(roster: &Roster) -> Vec<AuthorId> {
    let members = members(roster).members.into_iter();
    let admins = members.filter(|member| member.role != Role::Member);
    admins.map(|admin| admin.author.pubkey).collect()
}

/// The people whose title, description and photo of the topic count: the owners and admins, also after they have left.
/// Somebody who was removed, or whose devices have locked each other out, is not among them.
pub(crate) fn editors(roster: &Roster) -> Vec<AuthorId> {
    let locked_out = members(roster).locked_out;
    let admins = roster.state.members.values().filter(|key| key.is_admin);
    let people = admins.flat_map(|key| key.people.iter().copied());
    people
        .filter(|person| locked_out.iter().all(|out| out.pubkey != *person))
        .collect()
}

/// The people who have entered with the owner key, even if they are no longer members: the founder, and whoever used a
/// file with that key. The set only grows.
pub(crate) fn owners(roster: &Roster) -> BTreeSet<AuthorId> {
    Keys::of(roster).owners
}

/// The invite by which each person first joined.
pub(crate) fn first_invites(roster: &Roster) -> BTreeMap<AuthorId, InviteKey> {
    let keys = Keys::of(roster);
    let mut invites = BTreeMap::new();
    for statement in keys.statements() {
        if let Act::Join(join) = statement.act()
            && keys.admitted.contains(&statement.by())
        {
            invites
                .entry(join.claim.person)
                .or_insert(join.claim.invite);
        }
    }
    invites
}

/// The endpoints that each person has or had in the topic.
pub(crate) fn endpoints(roster: &Roster) -> BTreeMap<AuthorId, BTreeSet<PeerId>> {
    let mut endpoints: BTreeMap<AuthorId, BTreeSet<PeerId>> = BTreeMap::new();
    for (person, endpoint) in Keys::of(roster).people.into_values() {
        endpoints.entry(person).or_default().insert(endpoint);
    }
    endpoints
}

/// What the device of `person` at `endpoint` may do in the topic.
pub(crate) fn access(roster: &Roster, person: AuthorId, endpoint: PeerId) -> Access {
    let state = &roster.state;
    let is_admin = |key: MemberKey| state.members.get(&key).is_some_and(|it| it.is_admin);
    let own: Vec<_> = state.places_of(person).collect();
    if own.is_empty() {
        Access::Out
    } else if own.iter().all(|place| place.endpoint != endpoint) {
        Access::DeviceRemoved
    } else if !own.iter().any(|place| is_admin(place.member)) {
        Access::Member
    } else if roster.has_member_key {
        Access::Admin
    } else {
        Access::KeyElsewhere
    }
}

/// The warnings for a device that was restored from a backup or entered with the owner key, and that not all members
/// accept yet. That nobody has answered is no warning in a topic without another person.
fn warnings_of_loss(roster: &Roster) -> impl Iterator<Item = MemberWarning> {
    let unknown_to = roster
        .unknown_to
        .iter()
        .map(|person| MemberWarning::UnknownTo {
            member: (*person).into(),
        });
    let is_unanswered = roster.is_unanswered && roster.state.authors.len() > 1;
    unknown_to
        .chain(is_unanswered.then_some(MemberWarning::Unanswered))
        .chain(roster.waits_alone.then_some(MemberWarning::ReturnWaits))
}

/// Warns of a member who exceeds their quota of statements, a single-use invite that several people used, and a
/// stranger among the neighbours. A warning about a member ends when that member is removed.
fn warnings(keys: &Keys<'_>) -> Vec<MemberWarning> {
    let Roster {
        log,
        state,
        at,
        stranger,
        ..
    } = keys.roster;
    let is_recent = |since: UnixMs| at.0.saturating_sub(since.0) < WARNED_MS;
    let is_member = |key: SignerKey| state.members.contains_key(&MemberKey(key.0));
    let exceeds = |key: [u8; 32]| {
        log.iter()
            .any(|log| log.exceeding().contains(&SignerKey(key)))
    };

    // Go through the present members' statements. Collect who has a key that wrote too many, and in `comers` who joined
    // with each invite, and when.
    let mut over_quota: BTreeSet<AuthorId> = BTreeSet::new();
    let mut comers: BTreeMap<InviteKey, BTreeMap<AuthorId, UnixMs>> = BTreeMap::new();
    for statement in keys.statements().filter(|one| is_member(one.by())) {
        let device = match statement.act() {
            Act::Join(join) => {
                let came = comers.entry(join.claim.invite).or_default();
                came.insert(join.claim.person, keys.written_at(statement.id()));
                join.claim.device
            }
            Act::Device { device, .. } => *device,
            _ => continue,
        };
        let signers = [statement.by().0, device.0]
            .into_iter()
            .filter(|key| exceeds(*key));
        over_quota.extend(signers.filter_map(|key| Some(keys.person(key)?.pubkey)));
    }
    let over_quota = over_quota
        .into_iter()
        .map(|person| MemberWarning::OverQuota {
            member: person.into(),
        });
    let reused = keys.statements().filter_map(|statement| {
        let Act::Invite {
            key, once: true, ..
        } = statement.act()
        else {
            return None;
        };
        let came = comers.remove(key).filter(|came| came.len() > 1)?;
        let members = came.keys().copied().map(AuthorView::from).collect();
        came.into_values()
            .any(is_recent)
            .then_some(MemberWarning::InviteReused { members })
    });
    let stranger = stranger.filter(|(peer, since)| is_recent(*since) && !state.has_place(*peer));
    let stranger = stranger.map(|(peer_id, _)| MemberWarning::Stranger { peer_id });
    over_quota.chain(reused).chain(stranger).collect()
}

/// Lists the valid invites, including those that were withdrawn or have expired. The caller fills in their labels and
/// safety words.
pub fn invites(roster: &Roster) -> Vec<InviteView> {
    let keys = Keys::of(roster);
    let mut newcomers = keys.newcomers();
    // A kept invite stays under its own id after its admission has put an `Invite` into the log.
    let kept = |it: &KeptInvite| {
        let used_by = keys
            .invites
            .get(&it.key)
            .and_then(|id| newcomers.remove(id));
        Some(InviteView {
            id: EventId(it.key.0),
            by: roster.keeper?.into(),
            at: it.made_at,
            once: true,
            expires_at: it.expires_at,
            used_by: used_by
                .into_iter()
                .flatten()
                .map(AuthorView::from)
                .collect(),
            label: None,
            words: None,
            is_closed: !it.is_open,
            is_kept: true,
            to: None,
        })
    };
    let kept = Vec::from_iter(roster.kept_invites.iter().filter_map(kept));
    let view = |statement: &Statement| {
        let Act::Invite { key, once, until } = statement.act() else {
            return None;
        };
        let is_listed = kept.iter().any(|it| it.id.0 == key.0);
        let id = Some(statement.id()).filter(|id| !is_listed && !keys.void.contains(id))?;
        let used_by = newcomers.remove(&id).unwrap_or_default();
        Some(InviteView {
            id,
            by: keys.person(statement.by().0)?,
            at: keys.written_at(id),
            once: *once,
            expires_at: keys.end_of(id, *until),
            used_by: used_by.into_iter().map(AuthorView::from).collect(),
            to: None,
            label: None,
            words: None,
            is_closed: !is_open_invite(statement, &roster.state, roster.at),
            is_kept: *until == KEPT_END,
        })
    };
    let mut invites = Vec::from_iter(keys.statements().filter_map(view));
    invites.extend(kept);
    invites
}

/// The history of the topic's membership, with one entry for each statement.
pub fn log(roster: &Roster) -> LogView {
    let keys = Keys::of(roster);
    let used_up: HashSet<EventId> = invites(roster)
        .into_iter()
        .filter(|invite| invite.used_by.len() >= if invite.once { 1 } else { INVITE_JOINS_MAX })
        .map(|invite| {
            keys.invites
                .get(&InviteKey(invite.id.0))
                .copied()
                .unwrap_or(invite.id)
        })
        .collect();
    // The first statement is the founding, so its signer is the owner key.
    let owner = keys.statements().next().map(Statement::by);
    let entry = |statement: &Statement| {
        let what = match statement.act() {
            Act::Found { .. } => LogWhat::Founded,
            Act::Admin(member) => LogWhat::NamedAdmin {
                member: keys.person(member.0),
            },
            Act::Remove(member) => LogWhat::Removed {
                member: keys.person(member.0),
            },
            Act::Invite { once, until, .. } => LogWhat::Invited {
                once: *once,
                expires_at: keys.end_of(statement.id(), *until),
            },
            Act::Revoke(invite) => LogWhat::Withdrew {
                invite: *invite,
                is_used: invite.is_some_and(|id| used_up.contains(&id)),
            },
            Act::Join(join) => LogWhat::Joined {
                invite: keys.invites.get(&join.claim.invite).copied(),
                is_refused: !keys.admitted.contains(&statement.by()),
            },
            Act::Device { endpoint, .. } => LogWhat::AddedDevice { peer_id: *endpoint },
            Act::RemoveDevice(device) => LogWhat::PutOutDevice {
                peer_id: keys.devices.get(device).copied(),
            },
            Act::Epoch { .. } => LogWhat::NewSecret,
        };
        let by = keys.people.get(&statement.by());
        // Flag each use of the owner key after the founding, so that members notice if somebody else has it. The
        // founding itself, the naming of the founder as admin and the founder's own entry are expected, and not
        // flagged. A `Join` without an invite was made with the owner key.
        let (naming, founder) = keys.founding.unzip();
        let is_owners = Some(statement.by()) == owner;
        let by_owner_key = match what {
            LogWhat::Founded => false,
            LogWhat::Joined { invite: None, .. } => Some(statement.by()) != founder,
            _ => is_owners && Some(statement.id()) != naming,
        };
        // Name the device only where the statement proves it. The other statements are signed with a member key or the
        // owner key, which may be on several devices.
        let device = by.filter(|_| matches!(what, LogWhat::Joined { .. } | LogWhat::NewSecret));
        LogEntryView {
            id: statement.id(),
            at: keys.written_at(statement.id()),
            by: by.map(|(person, _)| AuthorView::from(*person)),
            device: device.map(|(_, endpoint)| *endpoint),
            by_owner_key,
            is_void: keys.void.contains(&statement.id()),
            what,
        }
    };
    // Nobody has founded a topic with a shared secret, and its first statement states no real time.
    let skipped = usize::from(roster.has_shared_secret());
    let mut log: Vec<LogEntryView> = keys.statements().skip(skipped).map(entry).collect();
    // Sort by the time of writing, not by the order in which statements arrived.
    log.sort_by_key(|entry| entry.at);
    LogView { log }
}

/// The last removal of each person who is no longer a member, and whether the device `own` was already in the topic at
/// that time.
pub fn removals(roster: &Roster, own: PeerId) -> Vec<RemovalView> {
    // `takings` are the statements that removed somebody.
    if roster.state.takings.is_empty() {
        return Vec::new();
    }
    let members = members(roster).members;
    let mut devices = members.iter().flat_map(|member| &member.devices);
    let own = devices.find(|device| device.peer_id == own);
    let mut removed: BTreeMap<AuthorId, UnixMs> = BTreeMap::new();
    for entry in log(roster).log.into_iter().filter(|entry| !entry.is_void) {
        if let LogWhat::Removed {
            member: Some(member),
        } = entry.what
        {
            removed.insert(member.pubkey, entry.at);
        }
    }
    for member in &members {
        removed.remove(&member.author.pubkey);
    }
    let view = |(person, at)| RemovalView {
        person,
        at,
        was_here: own.is_some_and(|own| own.since < at),
    };
    removed.into_iter().map(view).collect()
}

#[cfg(test)]
mod tests;

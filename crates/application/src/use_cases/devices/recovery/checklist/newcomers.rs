//! Finds everybody who came into a private topic around the time of a theft, for the victim to confirm.
//!
//! The thief can invite profiles of his own, before or after the report, and nothing in the membership log tells them
//! from honest newcomers. So this module does not guess: it names every member key whose `Join` reached this device
//! lately. Must never go by the time that a `Join` states, which the thief chooses.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    AuthorId, EventId, UnixMs,
    roster::{Act, Log, MemberKey},
};
use kukuri_protocol::safeguard::Safeguard;

use crate::{
    Failure,
    engine::members,
    ports::EventStore,
    use_cases::devices::{PrivateTopic, recovery::all_clear::code_of},
    views::{AuthorView, ChecklistLine, LogWhat, NamedMember},
};

/// The member keys that are in, and that the user has yet to confirm.
#[derive(Debug, Default)]
pub(super) struct Newcomers {
    /// The `Join`s of other people.
    pub(super) joins: BTreeMap<EventId, AuthorId>,
    /// The keys of the user's own identity. The thief has that identity, so no all-clear covers them.
    pub(super) own_keys: BTreeSet<MemberKey>,
}

impl Newcomers {
    /// Finds the keys, also those that have left, whose `Join` has arrived `since` that time. It skips the keys that
    /// this device holds, and the `cleared` `Join`s.
    pub(super) async fn find(
        store: &dyn EventStore,
        topic: &PrivateTopic,
        me: AuthorId,
        since: UnixMs,
        cleared: &BTreeSet<EventId>,
    ) -> Result<Self, Failure> {
        let roster = &topic.roster;
        let mut newcomers = Self::default();
        // Only a simulation switches the safeguard off.
        if !Safeguard::NameNewcomers.is_on() {
            return Ok(newcomers);
        }
        let mut joins = BTreeMap::new();
        for statement in roster.log.iter().flat_map(Log::statements) {
            let key = MemberKey(statement.by().0);
            if let Act::Join(join) = statement.act()
                && roster.state.members.contains_key(&key)
                && !roster.member_keys.contains(&key)
                && !cleared.contains(&statement.id())
            {
                joins.insert(statement.id(), (key, join.claim.person));
            }
        }
        for stored in store
            .get(topic.id(), joins.keys().copied().collect())
            .await?
        {
            if stored.received_at < since {
                joins.remove(&stored.event.id());
            }
        }
        for (join, (key, person)) in joins {
            if person == me {
                newcomers.own_keys.insert(key);
            } else {
                newcomers.joins.insert(join, person);
            }
        }
        Ok(newcomers)
    }

    /// Names the other people in a line, each with the person who invited them.
    pub(super) fn show(&self, line: &mut ChecklistLine, topic: &PrivateTopic) {
        if self.joins.is_empty() {
            return;
        }
        let log = members::log(&topic.roster).log;
        let entries = BTreeMap::from_iter(log.iter().map(|entry| (entry.id, entry)));
        let inviter_of = |join: &EventId| match entries.get(join)?.what {
            LogWhat::Joined { invite, .. } => entries.get(&invite?)?.by.clone(),
            _ => None,
        };
        let mut people = BTreeMap::new();
        for (join, person) in &self.joins {
            people.entry(*person).or_insert_with(|| inviter_of(join));
        }
        line.newcomers = people.keys().copied().map(AuthorView::from).collect();
        let named = people.into_iter().map(|(person, invited_by)| NamedMember {
            person: person.into(),
            invited_by,
        });
        line.named = named.collect();
        line.all_clear = Some(code_of(&self.joins.keys().copied().collect()));
    }
}

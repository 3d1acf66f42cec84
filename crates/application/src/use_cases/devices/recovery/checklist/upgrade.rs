//! Keeps the ticks that version 0.4.0 showed after a theft, so that the upgrade does not open finished lines.
//!
//! That version stored no tick, and asked for less: one witness for each person, or 30 days, and no trace of an invite
//! whose author did not know of the removal. Its rule is applied once to each line, and its ticks lack the promise of
//! `theft`. Must never apply to a theft that this version has recorded.

use std::collections::BTreeSet;

use kukuri_domain::{EventId, UnixMs};

use super::{
    cure::{TopicFacts, cure},
    evidence::add_evidence,
    theft::list_removals,
    ticks::Tick,
};
use crate::{
    Failure,
    engine::members,
    use_cases::devices::{PrivateTopic, known_devices::Record, recovery::Recovery},
    views::{ChecklistLine, LineState, LogWhat},
};

impl Recovery {
    /// Returns the tick that version 0.4.0 would show for the thefts that it has recorded.
    pub(super) async fn find_earlier_tick(
        &self,
        record: &Record,
        topic: &PrivateTopic,
        facts: &TopicFacts<'_>,
    ) -> Result<Option<Tick>, Failure> {
        let roster = &topic.roster;
        let is_reported_since = record.thefts.values().any(|it| it.reported_at.is_some());
        let Some(log) = roster.log.as_ref().filter(|_| !is_reported_since) else {
            return Ok(None);
        };
        let me = self.ports.identity.author();
        let mut line = ChecklistLine::new(topic.topic.name(), topic.id(), cure(record, facts));
        add_evidence(&mut line, record, roster, me);
        if line.state() != LineState::Done {
            return Ok(None);
        }
        let dismissed = self.devices.preferences.reader().await?.dismissed().await?;
        let others = roster.others(me);
        let entries = members::log(roster).log;
        let mut usable = members::invites(roster);
        usable.retain(|it| !it.is_closed && (!it.once || it.used_by.is_empty()));
        for (device, removal) in record.reported_thefts() {
            let removals = list_removals(&topic.own, device);
            let is_earlier = |at: &UnixMs| at.secs() < removal.at.secs();
            let may_have_read = |invite: EventId| {
                if removals.is_empty() {
                    return roster.written_at.get(&invite).is_some_and(is_earlier);
                }
                let known = log.history(invite);
                !removals.iter().any(|it| known.contains(it))
            };
            let known = BTreeSet::from_iter(removals.iter().flat_map(|it| log.history(*it)));
            let has_newcomer = entries.iter().any(|entry| {
                matches!(entry.what, LogWhat::Joined { invite: Some(it), .. } if may_have_read(it))
                    && entry
                        .by
                        .as_ref()
                        .is_some_and(|by| others.contains(&by.pubkey))
                    && (!known.contains(&entry.id) || entry.at.secs() > removal.at.secs())
                    && !dismissed.contains(&entry.id)
            });
            if has_newcomer || usable.iter().any(|it| may_have_read(it.id)) {
                return Ok(None);
            }
        }
        Ok(Some(Tick::of(&line, record)))
    }
}

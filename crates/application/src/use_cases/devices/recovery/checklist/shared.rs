//! Exchanges the checklist for a lost device between a person's paired devices.
//!
//! Each device publishes which devices it has removed, and the *lines* (topics) of its checklist that still need a
//! step. So a laptop that was restored from an old backup also shows a topic that only the user's server knows. They
//! publish this as entries of the private topic through which they sync, which is called `shared` here.
//!
//! These entries can only make this device warn, or hold back what a thief could read. Must never remove a device or
//! mark a line as done because of one, since any paired device can write any entry, even a rented server.

use std::collections::BTreeSet;

use kukuri_domain::TopicId;
use serde_json::Value;

use super::evidence::{is_long_ago, last_removal};
use crate::{
    Failure,
    use_cases::devices::{Entries, PrivateTopic, known_devices::Record, recovery::Recovery},
    views::{ChecklistLine, Cure, PairedLinesView},
};

/// The most lines that one device publishes, so that they fit into one entry.
const SHARED_LINES_MAX: usize = 64;

/// The most people in each list of a published line. In a young topic, a line names every member.
const SHARED_PEOPLE_MAX: usize = 4;

/// Converts the unfinished lines into the JSON that this device publishes, without the fields that are only local.
pub(super) fn to_share(lines: Vec<ChecklistLine>) -> Result<Vec<Value>, Failure> {
    let open = lines.into_iter().filter(ChecklistLine::is_open);
    let shared = open.take(SHARED_LINES_MAX).map(|mut line| {
        line.heard.truncate(SHARED_PEOPLE_MAX);
        line.newcomers.truncate(SHARED_PEOPLE_MAX);
        let line = ChecklistLine {
            unheard: Vec::new(),
            is_quiet: false,
            named: Vec::new(),
            all_clear: None,
            can_end: false,
            ..line
        };
        serde_json::to_value(line).map_err(Failure::unexpected)
    });
    shared.collect()
}

impl Recovery {
    /// Returns the device record with the removals that paired devices have reported added to it.
    ///
    /// This device may have been paired after such a removal. Only devices that still have access to one of `topics`
    /// are added, and the result is not stored.
    pub(in crate::use_cases::devices::recovery) fn with_reported(
        &self,
        record: &Record,
        shared: &PrivateTopic,
        entries: &Entries,
        topics: &[PrivateTopic],
    ) -> Record {
        let mut known = record.clone();
        for paired in self.devices.paired_with(record, shared) {
            for (device, removal) in entries.description(paired).removed {
                let mut topics = topics.iter().filter(|topic| !topic.is_of_devices());
                if !shared.own.has_place(device) && topics.any(|it| it.own.has_place(device)) {
                    known.remove(device, removal.without_answers());
                }
            }
        }
        known
    }

    /// Lists the unfinished lines of the paired devices, also for the topics that this device knows.
    pub(in crate::use_cases::devices::recovery) async fn list_paired_lines(
        &self,
    ) -> Result<Vec<ChecklistLine>, Failure> {
        let Some(shared) = self.devices.shared().await? else {
            return Ok(Vec::new());
        };
        let record = self.devices.record().await?;
        let entries = self.devices.entries(&shared).await?;
        let paired = self.lines_elsewhere(&record, &shared, &entries, &[]);
        Ok(paired.into_iter().flat_map(|it| it.lines).collect())
    }

    /// Lists the topics whose line is unfinished on a paired device that has reported a theft which this one has not.
    pub(super) fn list_topics_of_other_thefts(
        &self,
        record: &Record,
        shared: &PrivateTopic,
        entries: &Entries,
    ) -> Vec<TopicId> {
        let paired = self.devices.paired_with(record, shared).into_iter();
        let descriptions = paired.map(|device| entries.description(device));
        let reporters = descriptions.filter(|it| !it.thefts.is_subset(&record.reported));
        // Skip a line that does not parse: a later version may know other steps.
        let lines = reporters
            .flat_map(|it| it.open)
            .filter_map(|line| serde_json::from_value::<ChecklistLine>(line).ok());
        lines.map(|line| line.topic_id).collect()
    }

    /// Lists the unfinished lines of the paired devices, except for those of `topics` in which this device knows a
    /// membership of the user.
    pub(super) fn lines_elsewhere(
        &self,
        record: &Record,
        shared: &PrivateTopic,
        entries: &Entries,
        topics: &[PrivateTopic],
    ) -> Vec<PairedLinesView> {
        let known = topics.iter().filter(|topic| !topic.own.keys.is_empty());
        let mut shown: BTreeSet<TopicId> = known.map(PrivateTopic::id).collect();
        let places = shared.own.places();
        let mut views = Vec::new();
        for device in self.devices.paired_with(record, shared) {
            let description = entries.description(device);
            let removals = description.removed.values().chain(record.removed.values());
            let is_old = is_long_ago(last_removal(removals), shared.roster.at);
            let mut lines = Vec::new();
            for value in description.open.into_iter().take(SHARED_LINES_MAX) {
                // Skip a line that does not parse: a later version may know other steps.
                if let Ok(mut line) = serde_json::from_value::<ChecklistLine>(value)
                    && line.is_open()
                    && shown.insert(line.topic_id)
                {
                    line.is_quiet = is_old && line.cure == Cure::KeepRunning;
                    lines.push(line);
                }
            }
            if let Some(&peer_id) = places.get(&device).filter(|_| !lines.is_empty()) {
                views.push(PairedLinesView { peer_id, lines });
            }
        }
        views
    }
}

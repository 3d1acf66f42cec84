//! Finds what a line of the checklist waits for after a theft, besides the answers of the topic's members (ADR 0120).
//!
//! Every line waits until the user has paired each of her other devices again or removed it (`devices::check`). And a
//! line waits while another theft is open in its topic, because one burglar may have taken two laptops.

use kukuri_domain::AuthorId;

use super::theft::Review;
use crate::{
    Failure,
    use_cases::devices::{
        PrivateTopic,
        known_devices::Record,
        recovery::{Recovery, thefts::People},
    },
    views::{AuthorView, ChecklistLine},
};

/// The reasons for which lines wait.
#[derive(Debug, Default)]
pub(super) struct Waits {
    /// Whether a device of the user has yet to be paired again or removed, or this one has yet to sign out its
    /// browsers.
    own_devices: bool,
    /// The people whose theft is open in each topic. The user is among them if she has reported one on a paired device.
    robbed: People,
}

impl Waits {
    /// Makes a line wait. The people for whom it waits count as unheard, so that older front ends show no tick either.
    pub(super) fn apply_to(&self, line: &mut ChecklistLine, me: AuthorId) {
        let robbed = self
            .robbed
            .iter()
            .filter(|(topic, _)| *topic == line.topic_id);
        line.robbed = robbed
            .map(|(_, person)| AuthorView::from(*person))
            .collect();
        line.awaits_own_devices = self.own_devices;
        let robbed = line.robbed.iter().map(|person| person.pubkey);
        for person in robbed.chain(self.own_devices.then_some(me)) {
            line.heard.retain(|it| it.pubkey != person);
            if line.unheard.iter().all(|it| it.pubkey != person) {
                line.unheard.push(person.into());
            }
        }
    }
}

impl Recovery {
    /// Brings the list of awaited devices up to date, also in `record`, and finds what the open lines wait for.
    pub(super) async fn find_waits(
        &self,
        record: &mut Record,
        topics: &[PrivateTopic],
        reviews: &[(&PrivateTopic, Review)],
    ) -> Result<Waits, Failure> {
        let mut open_lines = Vec::new();
        for (topic, review) in reviews {
            open_lines.extend(review.open.iter().map(|stolen| (*stolen, &topic.own)));
        }
        if open_lines.is_empty() && record.awaited_devices(self.devices.me()).is_empty() {
            return Ok(Waits::default());
        }
        let shared = self.devices.find_shared(record, topics);
        let entries = match shared {
            Some(shared) => Some(self.devices.entries(shared).await?),
            None => None,
        };
        let shared = shared.zip(entries.as_ref());
        self.devices
            .update_checks(record, &open_lines, shared)
            .await?;

        let me = self.ports.identity.author();
        let open = reviews.iter().filter(|(_, review)| review.is_open());
        let open = open.map(|(topic, _)| topic.id()).collect();
        let mut robbed = self.list_robbed(topics, open).await?;
        robbed.retain(|(_, person)| *person != me);
        if let Some((shared, entries)) = shared {
            let elsewhere = self.list_topics_of_other_thefts(record, shared, entries);
            robbed.extend(elsewhere.into_iter().map(|topic| (topic, me)));
        }
        let own_devices = !record.awaited_devices(self.devices.me()).is_empty()
            || !record.due_sign_outs().is_empty();
        Ok(Waits {
            own_devices,
            robbed,
        })
    }
}

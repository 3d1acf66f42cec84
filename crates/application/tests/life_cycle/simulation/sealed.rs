//! A thief opens what was sealed with a stolen identity, and uses the tickets.
//!
//! Two people share one key for this. So he opens what his victim has sent too, which no inbox shows.

use kukuri_application::Client;
use kukuri_domain::roster;

use super::{commands::PATIENCE, *};
use crate::disk::Sealed;

impl Simulation {
    /// The ticket in a sealed event and its topic, if the identity on the device opens it.
    pub(super) fn open_ticket(
        &self,
        device: Device,
        sealed: &Sealed,
    ) -> Option<(TopicId, Zeroizing<String>)> {
        let is_own = sealed.author == self.world.authors[device.person];
        let authors = self.world.authors.values();
        let mut others = authors.filter(|other| is_own || **other == sealed.author);
        let text =
            others.find_map(|other| self.world.relays.unseal(device, &sealed.text, *other))?;
        let ticket = roster::Ticket::parse(&text, true).ok()?;
        Some((ticket.group.local_id(), text))
    }

    /// Accepts each ticket to a topic that the device is not in. Checks invariant 3 for those to a talk.
    pub(super) async fn use_sealed_tickets(
        &mut self,
        by: Device,
        client: &Client,
    ) -> Checked<Outcome> {
        self.check_disks().await?;
        self.record_unsealing();
        let thieves = self.list_thieves();
        let sealed = thieves
            .iter()
            .flat_map(|one| self.disks[one].sealed.values());
        let open = |sealed| {
            thieves
                .iter()
                .find_map(|one| self.open_ticket(*one, sealed))
        };
        let tickets = Vec::from_iter(sealed.filter_map(open));
        let mut accepted = BTreeSet::new();
        for (id, text) in tickets {
            if let Some(talk) = self.talks.get(&id) {
                let people = talk.people;
                ensure!(
                    3,
                    !talk.is_after_report || self.thieves.has_deceived,
                    "a thief opens the request for the talk of {people:?}, which was founded after the report"
                );
            } else if let Some(topic) = self.topic_with(id)
                && !self.disks[&by].logs.contains_key(&id)
                && accepted.insert(text.to_string())
                && client.accept(&text).await.is_ok()
            {
                self.model.accept_invite(by, topic, self.world.minutes());
            }
        }
        sleep(PATIENCE).await;
        Ok(Outcome::Done)
    }

    /// Whether an honest device knows of each thief who can open what it seals for a person.
    pub(super) fn knows_thefts_of_both(&self, by: Device, to: Person) -> bool {
        self.model.devices[&by].is_honest()
            && self.model.knows_thefts(by)
            && (to == by.person || !self.model.has_thief(to))
    }

    /// A further theft gives away the requests that lie about.
    pub(super) fn give_up_requests(&mut self, person: Person) {
        for talk in self.talks.values_mut() {
            talk.is_after_report &= !talk.people.contains(&person);
        }
        self.give_up_personal_invites(person);
    }
}

//! Invariant 24: where a line is ticked, no invite from before the theft lets the thief back in.

use kukuri_application::{Client, views::ChecklistLine};

use super::*;

impl Simulation {
    /// Posts a ticket, or writes it into the notes.
    pub(super) async fn share_ticket(
        &mut self,
        by: Device,
        client: &Client,
        destination: Destination,
        ticket: u32,
    ) -> Result<(), Failure> {
        let text = self.tickets[&ticket].text.clone();
        if destination == Destination::Talk(by.person) {
            let note = format!("note {}: {text}", self.trace.len());
            return self.write_note(by, client, note).await;
        }
        let topic = self.id_of(by, destination).await?;
        client.post(by_id(topic), &text).await.map(drop)
    }

    pub(super) fn has_read_ticket(&self, device: Device, ticket: u32) -> bool {
        let mut texts = self.disks[&device].texts.iter();
        let ticket = self.tickets.get(&ticket);
        ticket.is_some_and(|ticket| texts.any(|text| text.ends_with(&ticket.text)))
    }

    /// The device has ticked its line of a topic.
    pub(super) fn check_no_invite_is_open(
        &self,
        device: Device,
        topic: TopicId,
        lost: Device,
    ) -> Checked {
        if self.model.devices[&lost].is_gone {
            return Ok(());
        }
        let roster = self.disks[&device].roster(topic, &self.statements);
        // A device that is out does not learn of a revocation.
        let Some(roster) = roster.filter(|roster| roster.serves(self.world.peers[&device])) else {
            return Ok(());
        };
        for ticket in &self.earlier_tickets[&lost] {
            ensure!(
                24,
                !roster.is_open(self.tickets[ticket].invite, self.world.now_at(device)),
                "{device} calls {lost} shut out of {}, and ticket {ticket} is open",
                self.title(topic)
            );
        }
        Ok(())
    }

    /// The thieves whom a device calls shut out of a topic try the earlier tickets that they have read.
    pub(super) async fn try_earlier_tickets(&mut self, device: Device, topic: TopicId) -> Checked {
        for thief in self.model.devices[&device].has_removed.clone() {
            if !self.model.devices[&thief].is_stolen {
                continue;
            }
            for ticket in self.earlier_tickets[&thief].clone() {
                let roster = self.disks[&device].roster(topic, &self.statements);
                let is_known = roster.is_some_and(|it| it.has_invite(self.tickets[&ticket].invite));
                let name = self.model.tickets[&ticket].topic;
                let is_kept = self.admissions.is_kept(ticket) && self.ids[name] == topic;
                if !(is_known || is_kept) || !self.has_read_ticket(thief, ticket) {
                    continue;
                }
                self.step(format!("{thief} use {ticket}")).await?;
                if is_kept {
                    self.step(format!("{thief} mailbox {name} accept")).await?;
                }
                let roster = self.disks[&device].roster(topic, &self.statements);
                ensure!(
                    24,
                    !roster.is_some_and(|roster| roster.serves(self.world.peers[&thief])),
                    "{thief} was called shut out of {}, and is back",
                    self.title(topic)
                );
            }
        }
        Ok(())
    }

    /// Whether one of the newcomers of a device's line is a thief, under his own name or a stolen one.
    pub(super) fn names_thief(&self, device: Device, line: &ChecklistLine) -> bool {
        let id = line.topic_id;
        let topic = self.topic_with(id);
        let roster = self.disks[&device].roster(id, &self.statements);
        let thieves = self.list_thieves();
        let stolen =
            BTreeSet::from_iter(thieves.iter().flat_map(|it| self.disks[it].member_keys(id)));
        line.newcomers.iter().any(|one| {
            let person = self.world.person_of(one.pubkey);
            let mut keys = roster.iter().flat_map(|it| it.keys_of(one.pubkey));
            THIEFS_PROFILES.contains(&person)
                || topic.is_some_and(|topic| self.model.has_thief_joined(person, topic))
                    && keys.any(|key| stolen.contains(&key))
        })
    }
}

//! Invariant 23: a thief reads no note that was written after his theft was reported.

use kukuri_application::{Client, catalogue::problems::TalkProblem};

use super::*;

/// A note whose device knew of every theft of its person.
pub(super) struct Note {
    by: Device,
    /// Unlike its id, the text stays when the note is copied to other notes.
    text: String,
}

impl Simulation {
    pub(super) async fn write_note(
        &mut self,
        by: Device,
        client: &Client,
        text: String,
    ) -> Result<(), Failure> {
        let notes = client.talk(self.world.authors[by.person]).await?;
        client.post(notes.name, &text).await?;
        if self.model.devices[&by].is_honest() && self.model.knows_thefts(by) {
            self.notes.push(Note { by, text });
        }
        Ok(())
    }

    /// Whether a device has refused a note because a device that was reported as lost still has its place.
    pub(super) fn keeps_note_from_thief(&self, by: Device, id: TopicId, why: &Failure) -> bool {
        let roster = self.disks[&by].roster(id, &self.statements);
        let devices = self.model.devices_of(by.person);
        let lost = devices.flat_map(|(_, state)| state.has_removed.iter());
        let mut peers = lost.filter_map(|one| self.world.peers.get(one));
        *why == Failure::from(TalkProblem::NotesAreNotSafe)
            && roster.is_some_and(|roster| peers.any(|peer| roster.serves(*peer)))
    }

    /// A thief has taken a further device of this person, and with it their notes.
    pub(super) fn give_up_notes(&mut self, person: Person) {
        self.notes.retain(|note| note.by.person != person);
    }

    pub(super) fn check_notes_are_private(&self) -> Checked {
        for Note { by, text } in &self.notes {
            for (device, state) in self.model.devices_of(by.person) {
                let has_note = |disk: &Disk| disk.texts.contains(text);
                ensure!(
                    23,
                    !(state.is_stolen && self.disks.get(&device).is_some_and(has_note)),
                    "the stolen {device} has \"{text}\" of {by}"
                );
            }
        }
        Ok(())
    }
}

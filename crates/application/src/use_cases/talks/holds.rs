//! Decides whether the first messages of a talk must stay on this device.
//!
//! First messages are sealed for a person's identity, and a lost device of either person has the key to open them. Must
//! never let them go while this device knows any sign that such a device may still read a shared topic.

use kukuri_domain::AuthorId;

use super::{Talks, carriers::Route};
use crate::{
    Failure,
    engine::{Roster, members},
    views::{Hold, Standing},
};

impl Talks {
    /// Returns the reason why no message may be sealed for a person now, if there is one.
    pub(super) async fn hold_for(&self, person: AuthorId) -> Result<Option<Hold>, Failure> {
        let mut shared = Vec::new();
        for topic in self.engine.all_topics().await {
            // A topic that has just been left has no roster.
            if let Some(group) = topic.group()
                && let Ok(roster) = group.roster().await
                && roster.state.authors.contains(&person)
            {
                shared.push(roster);
            }
        }
        if shared.iter().any(|roster| is_either_out(roster, person)) {
            return Ok(Some(Hold::Removed));
        }
        match self.carriers().await?.private_route_to(person) {
            None => return Ok(Some(Hold::NoPrivateTopic)),
            Some(Route::Closed) => return Ok(Some(Hold::LostDevice)),
            Some(_) => {}
        }
        let checklist = self.recovery.checklist().await?;
        let is_lost = checklist.warns()
            || checklist
                .still_in
                .iter()
                .any(|it| it.person.pubkey == person)
            || shared.iter().any(|roster| warns_of_loss(roster, person));
        Ok(is_lost.then_some(Hold::LostDevice))
    }
}

/// Whether this device or the person was removed from a topic. Somebody who left by themselves does not count.
fn is_either_out(roster: &Roster, person: AuthorId) -> bool {
    let view = members::members(roster);
    let is_member = view.members.iter().any(|one| one.author.pubkey == person);
    let has_left = view.left.iter().any(|one| one.pubkey == person);
    roster.standing == Standing::Out || !(is_member || has_left)
}

/// Whether this device, or a device of the person, has come back after a loss and is not accepted in the topic yet. The
/// lost device may then still be a member.
fn warns_of_loss(roster: &Roster, person: AuthorId) -> bool {
    roster.is_unanswered || roster.key_request.is_some() || roster.unknown_to.contains(&person)
}

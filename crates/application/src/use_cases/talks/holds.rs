//! Why the first messages of a talk that has not opened stay on this device.
//!
//! They are sealed to an identity, which a lost device has too. Must never let them go while this device knows
//! a sign that such a device may still read a shared topic.

use kukuri_domain::AuthorId;

use super::{Talks, carriers::Route};
use crate::{
    Failure,
    engine::{Roster, members},
    views::{Hold, Standing},
};

impl Talks {
    /// The reason for which no message may be sealed for a person now.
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
        let checklist = Box::pin(self.recovery.checklist()).await?;
        let is_lost = checklist.warns()
            || checklist
                .still_in
                .iter()
                .any(|it| it.person.pubkey == person)
            || shared.iter().any(|roster| warns_of_loss(roster, person));
        Ok(is_lost.then_some(Hold::LostDevice))
    }
}

/// Whether this device or the person was removed from a topic. Who has left is not out.
fn is_either_out(roster: &Roster, person: AuthorId) -> bool {
    let view = members::members(roster);
    let is_member = view.members.iter().any(|one| one.author.pubkey == person);
    let has_left = view.left.iter().any(|one| one.pubkey == person);
    roster.standing == Standing::Out || !(is_member || has_left)
}

/// Whether this device or one of the person has come back after a loss, and is not accepted yet.
fn warns_of_loss(roster: &Roster, person: AuthorId) -> bool {
    roster.is_unanswered || roster.key_request.is_some() || roster.unknown_to.contains(&person)
}

//! Decides whether the first messages of a direct message must stay on this device. The reason why they must is called
//! a *hold*.
//!
//! *First messages* are copies of what the user writes before both people are members of the direct message. They
//! travel through another private topic that both are in, encrypted with the two account keys. A lost device of either
//! person has one of those keys, and can decrypt them. So they must never be sent while this device knows any sign that
//! a lost device may still read a shared topic.

use kukuri_domain::AuthorId;

use super::{Talks, carriers::Route};
use crate::{
    Failure,
    engine::{Roster, members},
    views::{Hold, Standing},
};

impl Talks {
    /// Returns the reason why no first message may be sent to a person now, if there is one.
    pub(super) async fn hold_for(&self, person: AuthorId) -> Result<Option<Hold>, Failure> {
        let mut shared = Vec::new();
        for topic in self.engine.all_topics().await {
            // The roster says who belongs to the topic. A topic that has just been left has none.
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
        // The checklist warns while the user has steps left to do after losing a device. Its `still_in` lists the
        // devices that other people have removed from one topic, but that are still in another.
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

/// Whether a topic shows a sign that either person has lost a device, which may then still be a member. There are three
/// signs: no member has answered this device since it was restored, it waits for a new member key, or a device of the
/// person refuses it, as one does that was restored from an older backup.
fn warns_of_loss(roster: &Roster, person: AuthorId) -> bool {
    roster.is_unanswered || roster.key_request.is_some() || roster.unknown_to.contains(&person)
}

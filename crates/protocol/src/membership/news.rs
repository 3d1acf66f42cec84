//! Recomputes the state after the log has changed, and reports the differences to the user.
//!
//! Must never report a change that is not stored.

use std::{collections::BTreeSet, mem};

use kukuri_domain::{
    AuthorId,
    roster::{MemberKey, SignerKey, State},
};

use super::{Effect, Membership, News, invites, leaving};

impl Membership {
    /// Recomputes the state after the log has grown, and reports what has changed.
    pub(super) fn look_anew(&mut self) {
        let Some(log) = &self.log else {
            return;
        };
        let exceeding: Vec<SignerKey> = log.exceeding().iter().copied().collect();
        let before = mem::replace(&mut self.state, log.state());
        self.departed = leaving::departed(log);
        self.unadmitted = invites::list_unadmitted(log, self.me.device);
        let is_in = self.is_in();
        let was_in = mem::replace(&mut self.was_in, is_in);
        self.closing.look_anew();
        self.kept.look_anew();
        self.witnesses.look_anew();
        self.returning.look_anew();

        let mut news = Vec::new();
        match (was_in, is_in) {
            // Report nothing yet. The device's standing is reported when its wait ends.
            (false, true) | (true, false) if self.entering.is_waiting() => {}
            (false, true) => news.push(News::In),
            (true, false) => news.push(News::Out),
            (true, true) => news.extend(changes(&before, &self.state)),
            (false, false) => {}
        }
        for key in exceeding {
            if self.exceeding.insert(key) {
                news.push(News::Exceeds(key));
            }
        }
        for news in news {
            self.ledger.push(Effect::Tell(news));
        }
    }
}

/// Lists who has joined, who is gone, and who has become an admin. A person who has left has no
/// device in the topic any more.
fn changes(before: &State, after: &State) -> Vec<News> {
    let people = |state: &State, only_admins: bool| -> BTreeSet<(MemberKey, AuthorId)> {
        let present: BTreeSet<MemberKey> = state.places.iter().map(|place| place.member).collect();
        let members = state.members.iter();
        let members = members
            .filter(|(key, member)| present.contains(key) && (member.is_admin || !only_admins));
        let people = members.flat_map(|(key, member)| {
            let people = member.people.iter();
            people.map(|person| (*key, *person))
        });
        people.collect()
    };
    let old = people(before, false);
    let new = people(after, false);
    let old_admins = people(before, true);
    let new_admins = people(after, true);
    let went = old.difference(&new).map(|(key, id)| News::Went(*key, *id));
    let came = new.difference(&old).map(|(key, id)| News::Came(*key, *id));
    let admins = new_admins.difference(&old_admins);
    let admins = admins.map(|(key, id)| News::Admin(*key, *id));
    went.chain(came).chain(admins).collect()
}

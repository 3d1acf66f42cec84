//! Tracks the connected members, and decides when the chat announces them.
//!
//! A peer takes a moment to prove which person it belongs to. The chat waits for that, so that each
//! person has one name on the screen. Must never show a machine's id in place of a person.

use std::time::Duration;

use kukuri_application::views::{AuthorView, MemberChange};
use kukuri_domain::{
    PeerId,
    peer::{FoundBy, PathKind},
};
use tokio::time::Instant;

/// The time that a peer has to prove its person before it is announced without a name.
const PROOF: Duration = Duration::from_secs(3);

/// How a member came.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Arrival {
    pub(super) found_by: FoundBy,
    pub(super) after_ms: u64,
    pub(super) path: Option<(PathKind, Option<u64>)>,
}

#[derive(Debug)]
struct Member {
    peer: PeerId,
    author: Option<AuthorView>,
    /// The arrival that is not announced yet, and the deadline for announcing it.
    untold: Option<(Arrival, Instant)>,
}

/// A change of membership that waits for the person's name, which arrives just after they have joined.
#[derive(Debug)]
struct HeldChange {
    author: AuthorView,
    change: MemberChange,
    until: Instant,
}

/// The members that are connected, and the changes of membership that are still to be told.
#[derive(Debug, Default)]
pub(super) struct Members {
    here: Vec<Member>,
    held: Vec<HeldChange>,
}

/// An announcement for the chat to print.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum News {
    /// A member came.
    Came(Option<AuthorView>, Arrival),
    /// A member who was announced without a name has now proved who they are.
    Known(AuthorView),
    /// Somebody has joined, has gone or has become an admin.
    Changed(AuthorView, MemberChange),
}

impl Members {
    /// Adds a connected member. Returns `false` if it was already known.
    pub(super) fn add(
        &mut self,
        peer: PeerId,
        author: Option<AuthorView>,
        arrival: Arrival,
        now: Instant,
    ) -> bool {
        if self.here.iter().any(|member| member.peer == peer) {
            return false;
        }
        let by = if is_named(author.as_ref()) {
            now
        } else {
            now + PROOF
        };
        self.here.push(Member {
            peer,
            author,
            untold: Some((arrival, by)),
        });
        true
    }

    /// Records a change of membership, and returns what can be told at once.
    pub(super) fn add_change(
        &mut self,
        author: &AuthorView,
        change: MemberChange,
        now: Instant,
    ) -> Vec<News> {
        self.held.push(HeldChange {
            author: author.clone(),
            change,
            until: now + PROOF,
        });
        self.release_changes(author)
    }

    /// Takes the changes that have waited for this person's name, if the person has one now.
    pub(super) fn release_changes(&mut self, author: &AuthorView) -> Vec<News> {
        let released = self.held.extract_if(.., |held| {
            author.name.is_some() && held.author.pubkey == author.pubkey
        });
        released
            .map(|held| News::Changed(author.clone(), held.change))
            .collect()
    }

    /// Records the person that a peer has proved to belong to. Returns the announcement, if one is
    /// due.
    pub(super) fn prove(&mut self, peer: PeerId, author: AuthorView) -> Option<News> {
        let member = self.here.iter_mut().find(|member| member.peer == peer)?;
        let before = member.author.replace(author.clone());
        if member.untold.is_some() && !is_named(Some(&author)) {
            // The name may come with the first posts.
            return None;
        }
        match member.untold.take() {
            Some((arrival, _)) => Some(News::Came(Some(author), arrival)),
            None if before.is_none() => Some(News::Known(author)),
            None => None,
        }
    }

    /// Records an author's new name, and returns the announcements that were waiting for it.
    pub(super) fn rename(&mut self, author: &AuthorView) -> Vec<News> {
        let whose = |member: &&mut Member| {
            let known = member.author.as_ref();
            known.is_some_and(|known| known.pubkey == author.pubkey)
        };
        let renamed = self.here.iter_mut().filter(whose);
        let news = renamed.filter_map(|member| {
            member.author = Some(author.clone());
            let (arrival, _) = member.untold.take()?;
            Some(News::Came(Some(author.clone()), arrival))
        });
        news.collect()
    }

    /// Returns the person that a peer belongs to, if that is known.
    pub(super) fn author_of(&self, peer: PeerId) -> Option<&AuthorView> {
        let member = self.here.iter().find(|member| member.peer == peer)?;
        member.author.as_ref()
    }

    /// Returns when the next announcement is due.
    pub(super) fn due(&self) -> Option<Instant> {
        self.deadlines().min()
    }

    fn deadlines(&self) -> impl Iterator<Item = Instant> {
        let untold = self.here.iter().filter_map(|member| member.untold.as_ref());
        let held = self.held.iter().map(|held| held.until);
        untold.map(|(_, by)| *by).chain(held)
    }

    /// Takes all pending announcements, at the end of the chat.
    pub(super) fn take_all(&mut self) -> Vec<News> {
        let latest = self.deadlines().max();
        match latest {
            Some(latest) => self.take_due(latest),
            None => Vec::new(),
        }
    }

    /// Takes the announcements that are due.
    pub(super) fn take_due(&mut self, now: Instant) -> Vec<News> {
        let changes = self.held.extract_if(.., |held| held.until <= now);
        let changes = changes.map(|held| News::Changed(held.author, held.change));
        let due = self.here.iter_mut().filter_map(|member| {
            let (arrival, _) = member.untold.take_if(|(_, by)| *by <= now)?;
            Some(News::Came(member.author.clone(), arrival))
        });
        changes.chain(due).collect()
    }

    /// Removes a disconnected member. Returns its person, and its arrival if that was not announced
    /// yet.
    pub(super) fn remove(&mut self, peer: PeerId) -> (Option<AuthorView>, Option<Arrival>) {
        let Some(at) = self.here.iter().position(|member| member.peer == peer) else {
            return (None, None);
        };
        let gone = self.here.remove(at);
        (gone.author, gone.untold.map(|(arrival, _)| arrival))
    }

    /// Returns the number of connected members.
    pub(super) fn count(&self) -> usize {
        self.here.len()
    }
}

fn is_named(author: Option<&AuthorView>) -> bool {
    author.is_some_and(|author| author.name.is_some())
}

#[cfg(test)]
mod tests {
    use kukuri_domain::AuthorId;

    use super::*;

    const PEER: PeerId = PeerId([1; 32]);

    fn ken() -> AuthorView {
        AuthorView {
            pubkey: AuthorId([2; 32]),
            name: Some("ken".to_owned()),
        }
    }

    fn arrival() -> Arrival {
        Arrival {
            found_by: FoundBy::Dht,
            after_ms: 940,
            path: None,
        }
    }

    #[test]
    fn a_member_is_told_once_it_has_proved_whose_it_is() {
        let now = Instant::now();
        let mut members = Members::default();
        assert!(members.add(PEER, None, arrival(), now));
        assert!(!members.add(PEER, None, arrival(), now));
        assert_eq!(members.take_due(now), []);
        let news = News::Came(Some(ken()), arrival());
        assert_eq!(members.prove(PEER, ken()), Some(news));
        assert_eq!((members.due(), members.prove(PEER, ken())), (None, None));
        assert_eq!(members.remove(PEER), (Some(ken()), None));
        assert_eq!(members.count(), 0);
    }

    #[test]
    fn who_has_a_key_only_is_told_when_their_name_comes() {
        let now = Instant::now();
        let mut members = Members::default();
        members.add(PEER, None, arrival(), now);
        assert_eq!(members.prove(PEER, ken().pubkey.into()), None);
        let news = News::Came(Some(ken()), arrival());
        assert_eq!(members.rename(&ken()), [news]);
        assert_eq!(members.rename(&ken()), []);
        assert_eq!(members.author_of(PEER), Some(&ken()));
    }

    #[test]
    fn a_new_member_is_announced_when_their_name_comes() {
        let now = Instant::now();
        let mut members = Members::default();
        let nameless = AuthorView::from(ken().pubkey);
        assert_eq!(members.add_change(&nameless, MemberChange::Came, now), []);
        assert_eq!(members.release_changes(&nameless), []);
        let came = News::Changed(ken(), MemberChange::Came);
        assert_eq!(members.release_changes(&ken()), [came]);
        assert_eq!(members.due(), None);
        let went = News::Changed(ken(), MemberChange::Went);
        assert_eq!(members.add_change(&ken(), MemberChange::Went, now), [went]);
    }

    #[test]
    fn a_new_member_without_a_name_is_announced_all_the_same() {
        let now = Instant::now();
        let mut members = Members::default();
        let nameless = AuthorView::from(ken().pubkey);
        members.add_change(&nameless, MemberChange::Came, now);
        assert_eq!(members.take_due(now), []);
        assert_eq!(members.due(), Some(now + PROOF));
        let came = News::Changed(nameless, MemberChange::Came);
        assert_eq!(members.take_all(), [came]);
    }

    #[test]
    fn who_proves_nothing_is_told_without_a_name() {
        let now = Instant::now();
        let mut members = Members::default();
        members.add(PEER, None, arrival(), now);
        assert_eq!(members.due(), Some(now + PROOF));
        let news = members.take_due(now + PROOF);
        assert_eq!(news, [News::Came(None, arrival())]);
        assert_eq!(members.prove(PEER, ken()), Some(News::Known(ken())));
    }
}

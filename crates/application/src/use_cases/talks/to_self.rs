//! Keeps the *notes* (`@me`): a direct message, or *talk*, whose other person is the user (ADR 0044).
//!
//! Device sync and backups carry the notes like any talk. Two devices may each found them before they meet, and the two
//! topics are then merged. Must never lose a note in a merge, and never put a note where a stolen device has keys.

use std::cmp::Reverse;

use kukuri_domain::TopicName;

use super::{
    Talks,
    joined::{JoinedTalk, Phase},
};
use crate::{
    Failure,
    catalogue::problems::TalkProblem,
    engine::{
        PrivateError, TopicHandle,
        talks::{Talk, all_talks},
        topic_names::{Naming, notes_name},
    },
    use_cases::devices::recovery::Thefts,
};

/// Picks the notes in use. The oldest topic wins, so that a new device does not replace the existing notes.
fn current(joined: &[JoinedTalk]) -> Option<&JoinedTalk> {
    let usable = joined.iter().filter(|one| !one.is_over());
    usable.min_by_key(|one| (Reverse(one.phase), one.age_rank()))
}

impl Talks {
    /// Returns the topic of the notes, and founds one if there is none. It first leaves each such topic whose keys a
    /// thief has.
    pub(super) async fn open_notes(&self, thefts: &Thefts) -> Result<TopicHandle, Failure> {
        let mut joined = self.joined_with(self.me()).await?;
        let stolen = joined.extract_if(.., |one| thefts.with_keys.contains(&one.talk.topic));
        let stolen = Vec::from_iter(stolen.map(|one| one.talk.topic));
        // While the system clock shows a time before the theft, the keys of new notes would count as stolen too.
        if thefts.is_clock_behind && current(&joined).is_none() {
            return Err(TalkProblem::NotesWaitForClock.into());
        }
        self.leave_all(stolen).await?;
        if let Some(current) = current(&joined) {
            return Ok(current.topic.clone());
        }
        let over = joined.iter().map(|old| old.talk.topic).collect();
        self.leave_all(over).await?;
        let me = self.me();
        let founded = TopicName::of_talk(me);
        let naming = Naming::Like(notes_name(me));
        let topic = self.engine.found_as(&founded, naming).await?;
        let talk = Talk::new(topic.keys().id, me);
        self.local().store_talk(&talk).await?;
        Ok(topic)
    }

    /// Brings all notes into one topic.
    ///
    /// The device that founded a younger topic leaves it, and device sync makes the other devices leave too. Each
    /// device then copies the notes that it has of that topic, and its values and timer. All copies of one note have
    /// the same id, so it appears once.
    pub(super) async fn merge_notes(&self, thefts: &Thefts) -> Result<(), Failure> {
        let me = self.me();
        let mut joined = self.joined_with(me).await?;
        let is_stolen = |one: &JoinedTalk| thefts.with_keys.contains(&one.talk.topic);
        if joined.iter().any(is_stolen) && !thefts.is_clock_behind {
            self.open_notes(thefts).await?;
            joined = self.joined_with(me).await?;
        }
        let is_safe = |one: &&JoinedTalk| {
            one.phase == Phase::Live && !thefts.readable.contains(&one.talk.topic)
        };
        let Some(current) = current(&joined).filter(is_safe) else {
            return Ok(());
        };
        let younger: Vec<_> = joined
            .iter()
            .filter(|one| one.talk.topic != current.talk.topic && one.has_owner_key())
            .map(|one| one.talk.topic)
            .collect();
        self.leave_all(younger).await?;
        for talk in all_talks(self.ports.store.as_ref()).await? {
            // `stopped` finds the topics of notes that this device is no longer in, and has not erased.
            if talk.person == me && self.engine.stopped(talk.topic).await?.is_some() {
                self.recovery
                    .carry_values(talk.topic, &current.topic)
                    .await?;
                self.copy_own_posts(talk.topic, &current.topic).await?;
                self.drop_number(&current.topic).await?;
                self.local().forget_talk(talk.topic).await?;
            }
        }
        Ok(())
    }

    /// Renames the notes to `@me` if they are called `@me-2` or the like, because an older topic had that name.
    async fn drop_number(&self, topic: &TopicHandle) -> Result<(), Failure> {
        let name = notes_name(self.me());
        if !topic.name().as_str().starts_with(&format!("{name}-")) {
            return Ok(());
        }
        match self.engine.rename(topic, name).await {
            Ok(()) | Err(PrivateError::Name(_)) => Ok(()),
            Err(error) => Err(error.into()),
        }
    }
}

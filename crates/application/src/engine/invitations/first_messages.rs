//! The lines that somebody wrote in a talk before it opened, as they travel and as this profile has noted them.
//!
//! They come sealed in an event like that of the request, and let nobody in (ADR 0044). Must never take any
//! from a public topic, nor from somebody who already writes in the talk: a thief of their identity has no
//! place there.

use kukuri_domain::{
    AuthorId, EventId, EventOrder, SignedEvent, TopicId, TopicKeys, UnixMs,
    event::Meaning,
    limits::{EVENT_FUTURE_MS_MAX, INVITATION_MS},
    topic::Visibility,
};
use serde::{Deserialize, Serialize};

use super::{Notes, notes::read};
use crate::{
    ports::{EntryStore, EventStore, Page, StoreError},
    views::FirstMessage,
};

/// Before the author. Each other person has one note. This person has one for each talk.
const PREFIX: &str = "first-message/";

/// Most lines of one person that travel so.
pub(crate) const LINES_MAX: usize = 20;

/// Most characters of a line.
pub(crate) const TEXT_CHARS_MAX: usize = 500;

/// Most lines that are remembered as gone.
const GONE_MAX: usize = 100;

/// Most lines that the summary counts. 0.2.0 ignores a message with more.
const POSTS_MAX: usize = 10;

/// A post, as far as it travels before its talk opens.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Line {
    /// The time of its post. It names the line, because an edit or another talk gives the post another id.
    pub(crate) at: UnixMs,
    pub(crate) text: String,
    pub(crate) files: usize,
    /// Whether the post has more text.
    pub(crate) is_cut: bool,
}

impl Line {
    pub(crate) fn new(at: UnixMs, text: &str, files: usize) -> Self {
        let mut chars = text.chars().filter(|c| may_travel(*c));
        Self {
            at,
            text: chars.by_ref().take(TEXT_CHARS_MAX).collect(),
            files,
            is_cut: chars.next().is_some(),
        }
    }

    /// Whether it says all that its post says.
    pub(crate) fn is_whole(&self) -> bool {
        !self.is_cut && self.files == 0
    }
}

/// JSON needs six bytes for the other control characters, and the lines would not fit into one seal.
fn may_travel(c: char) -> bool {
    !c.is_control() || c == '\n' || c == '\t'
}

/// The content of a seal: all lines of one person in one talk.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Sealed {
    /// The newest line. 0.2.0 sends and reads only this.
    #[serde(flatten)]
    message: FirstMessage,
    /// Oldest first.
    #[serde(default)]
    lines: Vec<Line>,
    /// The times of deleted lines.
    #[serde(default)]
    gone: Vec<UnixMs>,
}

impl Sealed {
    /// The oldest of `lines` that are not gone.
    pub(crate) fn new(talk: TopicId, mut lines: Vec<Line>, mut gone: Vec<UnixMs>) -> Self {
        gone.sort_unstable_by(|one, other| other.cmp(one));
        gone.dedup();
        lines.retain(|line| !gone.contains(&line.at));
        gone.truncate(GONE_MAX);
        // Of two versions of a line, this keeps the one that came first in `lines`.
        lines.sort_by_key(|line| line.at);
        lines.dedup_by_key(|line| line.at);
        lines.truncate(LINES_MAX);
        let newest = lines.last();
        let message = FirstMessage {
            topic_id: talk,
            text: newest.map(|line| line.text.clone()).unwrap_or_default(),
            files: newest.map_or(0, |line| line.files),
            posts: lines.len().min(POSTS_MAX),
        };
        Self {
            message,
            lines,
            gone,
        }
    }

    /// Oldest first.
    pub(crate) fn lines(&self) -> &[Line] {
        &self.lines
    }
}

/// Reads an opened seal. Returns `None` for a ticket, and for a message beyond the limits.
fn parse(opened: &str) -> Option<Sealed> {
    let sealed: Sealed = serde_json::from_str(opened).ok()?;
    let is_fine = |line: &Line| Line::new(line.at, &line.text, line.files).text == line.text;
    let fits = sealed.message.text.chars().count() <= TEXT_CHARS_MAX
        && sealed.message.posts <= POSTS_MAX
        && sealed.lines.len() <= LINES_MAX
        && sealed.gone.len() <= GONE_MAX
        && sealed.lines.iter().all(is_fine);
    fits.then_some(sealed)
}

/// The lines that came from one person.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Noted {
    pub(crate) by: AuthorId,
    message: FirstMessage,
    #[serde(default)]
    lines: Vec<Line>,
    /// The times of the lines that were deleted, or whose posts have arrived.
    #[serde(default)]
    gone: Vec<UnixMs>,
    /// The time of the newest line that the user has seen.
    #[serde(default)]
    pub(crate) seen_up_to: UnixMs,
    /// The newest event that brought any.
    pub(crate) order: EventOrder,
    pub(crate) until: UnixMs,
}

impl Noted {
    pub(crate) fn talk(&self) -> TopicId {
        self.message.topic_id
    }

    /// The newest line, unless all are gone.
    pub(crate) fn message(&self) -> Option<FirstMessage> {
        (self.message.posts > 0).then(|| self.message.clone())
    }

    /// Each line, with the place of its post if that has arrived.
    pub(crate) async fn lines_with_posts(
        &self,
        store: &dyn EventStore,
        me: AuthorId,
    ) -> Result<Vec<(Line, Option<EventOrder>)>, StoreError> {
        if self.lines.is_empty() && self.message.posts > 0 {
            // 0.2.0 sends its newest post without the time, so any post stands for it.
            let line = Line::new(self.order.at(), &self.message.text, self.message.files);
            let post = newest_post(store, me, self.talk(), self.by, line.at).await?;
            return Ok(vec![(line, post)]);
        }
        let mut lines = Vec::new();
        for line in &self.lines {
            let post = post_at(store, me, self.talk(), self.by, line.at).await?;
            lines.push((line.clone(), post));
        }
        Ok(lines)
    }

    /// Adds what the other note knows. Events come in any order, and from several devices of their author.
    fn merged(self, other: Self) -> Self {
        let (newer, older) = if self.order >= other.order {
            (self, other)
        } else {
            (other, self)
        };
        if newer.talk() != older.talk() {
            return newer;
        }
        let note = Self {
            seen_up_to: newer.seen_up_to.max(older.seen_up_to),
            until: newer.until.max(older.until),
            ..newer
        };
        note.with(older.lines, older.gone)
    }

    /// Adds lines that it does not have, and removes those that are gone.
    fn with(mut self, lines: Vec<Line>, gone: Vec<UnixMs>) -> Self {
        self.lines.extend(lines);
        self.gone.extend(gone);
        if self.lines.is_empty() && self.gone.is_empty() {
            return self;
        }
        let sealed = Sealed::new(self.talk(), self.lines, self.gone);
        Self {
            message: sealed.message,
            lines: sealed.lines,
            gone: sealed.gone,
            ..self
        }
    }
}

/// The notes of all people.
pub(crate) async fn noted(store: &dyn EntryStore) -> Result<Vec<Noted>, StoreError> {
    read(store, PREFIX).await
}

/// The note of a person's lines in a talk.
pub(crate) fn find(noted: &[Noted], by: AuthorId, talk: TopicId) -> Option<&Noted> {
    noted.iter().find(|one| one.by == by && one.talk() == talk)
}

/// The place of the post that `by` wrote in a talk at this time, if it is stored.
pub(crate) async fn post_at(
    store: &dyn EventStore,
    me: AuthorId,
    talk: TopicId,
    by: AuthorId,
    at: UnixMs,
) -> Result<Option<EventOrder>, StoreError> {
    let post = newest_post(store, me, talk, by, at).await?;
    Ok(post.filter(|order| order.at() == at))
}

/// The place of the newest post that `by` wrote in a talk up to this time.
async fn newest_post(
    store: &dyn EventStore,
    me: AuthorId,
    talk: TopicId,
    by: AuthorId,
    up_to: UnixMs,
) -> Result<Option<EventOrder>, StoreError> {
    let end = EventOrder {
        created_at: up_to.secs(),
        ms: up_to.subsec_ms(),
        id: EventId([u8::MAX; 32]),
    };
    let page = Page {
        author: Some(by),
        before: Some(end),
        ..Page::newest(1)
    };
    let posts = store.posts(talk, page, me).await?;
    Ok(posts.first().map(|post| post.event.order()))
}

impl Notes {
    /// Notes the lines in an event of `topic`, if they are for this person. Returns whether anything is new.
    pub(crate) async fn take_first_message(
        &self,
        event: &SignedEvent,
        topic: &TopicKeys,
    ) -> Result<bool, StoreError> {
        let Meaning::Invitation(invitation) = event.meaning() else {
            return Ok(false);
        };
        let by = event.author();
        let until = invitation.until;
        let now = self.clock.now().unix;
        let latest = UnixMs(now.0 + INVITATION_MS + EVENT_FUTURE_MS_MAX);
        if topic.visibility == Visibility::Public || until <= now || until > latest {
            return Ok(false);
        }
        let _one_at_a_time = self.friends.lock().await;
        let opened = self.identity.open(invitation.sealed, by).await;
        let Some(mut sealed) = opened.and_then(|opened| parse(&opened)) else {
            return Ok(false);
        };
        let talk = sealed.message.topic_id;
        if self.store.muted().await?.contains(&by) || sealed.lines.iter().any(|it| it.at > latest) {
            return Ok(false);
        }
        if self.has_written_in(talk, by).await? {
            // A deletion still counts: the post of that line will never come.
            if sealed.gone.is_empty() {
                return Ok(false);
            }
            sealed.lines.clear();
        }
        let new = Noted {
            by,
            message: sealed.message,
            lines: Vec::new(),
            gone: Vec::new(),
            seen_up_to: UnixMs::default(),
            order: event.order(),
            until,
        };
        let new = new.with(sealed.lines, sealed.gone);
        let key = self.key_of_lines(by, talk);
        let known: Option<Noted> = read(self.store.as_ref(), &key).await?.pop();
        let note = match known.clone() {
            Some(known) => known.merged(new),
            None => new,
        };
        if known.as_ref() == Some(&note) {
            return Ok(false);
        }
        // It has no end: the lines of an accepted talk stay until it opens.
        self.write(&key, &note, None).await?;
        Ok(true)
    }

    /// Notes that the user has seen a person's lines up to this time.
    pub(crate) async fn mark_lines_seen(
        &self,
        by: AuthorId,
        talk: TopicId,
        up_to: UnixMs,
    ) -> Result<(), StoreError> {
        self.change_lines(by, talk, |note| {
            let newest = note.lines.last().map_or(note.order.at(), |line| line.at);
            Some(Noted {
                seen_up_to: note.seen_up_to.max(up_to.min(newest)),
                ..note
            })
        })
        .await
    }

    /// Deletes the text of the lines with these times.
    pub(crate) async fn drop_lines(&self, of: &Noted, gone: Vec<UnixMs>) -> Result<(), StoreError> {
        self.change_lines(of.by, of.talk(), |note| Some(note.with(Vec::new(), gone)))
            .await
    }

    /// Deletes a note, unless it was renewed meanwhile.
    pub(crate) async fn forget_lines(&self, of: &Noted) -> Result<(), StoreError> {
        self.change_lines(of.by, of.talk(), |note| {
            (note.until > of.until).then_some(note)
        })
        .await
    }

    /// Changes the note of a person's lines, or with `None` deletes it.
    async fn change_lines(
        &self,
        by: AuthorId,
        talk: TopicId,
        change: impl FnOnce(Noted) -> Option<Noted>,
    ) -> Result<(), StoreError> {
        let _one_at_a_time = self.friends.lock().await;
        let key = self.key_of_lines(by, talk);
        let known: Option<Noted> = read(self.store.as_ref(), &key).await?.pop();
        let Some(known) = known.filter(|note| note.talk() == talk) else {
            return Ok(());
        };
        match change(known.clone()) {
            Some(note) if note == known => Ok(()),
            Some(note) => self.write(&key, &note, None).await,
            None => self.remove(&key).await,
        }
    }

    async fn has_written_in(&self, talk: TopicId, by: AuthorId) -> Result<bool, StoreError> {
        let authors = self.store.authors_within(talk, by..=by, 1).await?;
        Ok(!authors.is_empty() || self.store.profile_in(talk, by).await?.is_some())
    }

    fn key_of_lines(&self, by: AuthorId, talk: TopicId) -> String {
        if by == self.identity.author() {
            format!("{PREFIX}{by}/{talk}")
        } else {
            format!("{PREFIX}{by}")
        }
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::limits::ENTRY_VALUE_BYTES_MAX;
    use proptest::prelude::*;

    use super::*;

    const TALK: TopicId = TopicId([1; 32]);

    fn lines(text: &str, count: u64) -> Vec<Line> {
        let line = |at| Line::new(UnixMs(at), text, 0);
        (0..count).map(line).collect()
    }

    /// The note that the event of this second makes.
    fn note(second: u64, lines: &[(u64, &str)], gone: &[u64]) -> Noted {
        let empty = Noted {
            by: AuthorId([2; 32]),
            message: Sealed::new(TALK, Vec::new(), Vec::new()).message,
            lines: Vec::new(),
            gone: Vec::new(),
            seen_up_to: UnixMs(0),
            order: EventOrder {
                created_at: second,
                ms: 0,
                id: EventId([0; 32]),
            },
            until: UnixMs(0),
        };
        let lines = lines
            .iter()
            .map(|(at, text)| Line::new(UnixMs(*at), text, 0));
        empty.with(lines.collect(), gone.iter().copied().map(UnixMs).collect())
    }

    #[test]
    fn events_of_two_devices_give_the_same_lines_in_any_order() {
        let first = note(1, &[(1, "one"), (2, "tow")], &[]);
        let phone = note(2, &[(3, "three")], &[]);
        let last = note(3, &[(2, "two")], &[1]);
        let expected = note(3, &[(2, "two"), (3, "three")], &[1]);
        for order in [[&first, &phone, &last], [&last, &first, &phone]] {
            let merged = order.into_iter().cloned().reduce(Noted::merged);
            assert_eq!(merged.as_ref(), Some(&expected));
        }
    }

    #[test]
    fn the_largest_message_fits_a_seal_and_the_released_parser() {
        let gone = (0..200).map(|n| UnixMs(u64::MAX - n)).collect();
        let sealed = Sealed::new(TALK, lines(&"\u{1}🌸".repeat(600), 30), gone);
        let json = serde_json::to_string(&sealed).expect("JSON");
        assert!(json.len() < ENTRY_VALUE_BYTES_MAX - 8_192);
        let released: FirstMessage = serde_json::from_str(&json).expect("it ignores the rest");
        assert_eq!((released.text, released.posts), ("🌸".repeat(500), 10));
        assert_eq!(parse(&json), Some(sealed));
    }

    proptest! {
        #[test]
        fn parser_first_message_keeps_its_limits(
            text in "(?s).{0,600}",
            line in "[a🌸\n]{0,600}\u{1}?",
            posts in 0..20_usize,
            count in 0..25_u64,
            gone in 0..120_usize,
        ) {
            prop_assert_eq!(parse(&text), None);
            let is_line_fine = line.chars().count() <= TEXT_CHARS_MAX && !line.contains('\u{1}');
            let fits = text.chars().count() <= TEXT_CHARS_MAX
                && posts <= POSTS_MAX
                && (count == 0 || is_line_fine)
                && count <= LINES_MAX as u64
                && gone <= GONE_MAX;
            let lines = lines("", count).into_iter();
            let sealed = Sealed {
                message: FirstMessage { topic_id: TALK, text, files: 0, posts },
                lines: lines.map(|one| Line { text: line.clone(), ..one }).collect(),
                gone: vec![UnixMs(1); gone],
            };
            let json = serde_json::to_string(&sealed).expect("JSON");
            prop_assert_eq!(parse(&json), fits.then_some(sealed));
        }
    }
}

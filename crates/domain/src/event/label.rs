//! Pages and labels: what a founder and the hosts write to a circle topic.
//!
//! Owns their tags. Must never take an event with a `t` or `h` tag for one of them: it would stand in a slot
//! in its public or private topic here, and in none on earlier releases.

use serde::{Deserialize, Serialize};

use super::{
    AuthorId, Draft, EventId, EventOrder, MS_TAG, TOPIC_TAG, order_of, topic_tag::GROUP_TAG,
};
use crate::{
    limits::{PAGE_DESCRIPTION_CHARS_MAX, PAGE_PINS_MAX},
    time::UnixMs,
    topic::{TopicId, TopicKeys},
};

/// Kind of a community's page (NIP-72).
const PAGE_KIND: u16 = 34_550;

/// Kind of labels (NIP-32).
const LABEL_KIND: u16 = 1_985;

/// The namespace of our labels.
const NAMESPACE: &str = "kukuri";

/// Tag that holds the id of the circle topic.
const CIRCLE_TAG: &str = "circle";

const DESCRIPTION_TAG: &str = "description";

const SPELLING_TAG: &str = "name";

/// What a label says.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Word {
    /// Makes a key a host if the founder says it. From a moderator it is a welcome.
    Moderator,
    /// Lets a key into the circle, or shows a post again.
    Welcome,
    /// Hides a key or a post.
    Hide,
}

impl Word {
    fn as_str(self) -> &'static str {
        match self {
            Self::Moderator => "moderator",
            Self::Welcome => "welcome",
            Self::Hide => "hide",
        }
    }
}

/// What a label is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Subject {
    /// A person's key.
    Key(AuthorId),
    /// One post.
    Post(EventId),
}

impl Subject {
    fn tag(self) -> [String; 2] {
        match self {
            Self::Key(key) => ["p".to_owned(), key.to_string()],
            Self::Post(post) => ["e".to_owned(), post.to_string()],
        }
    }
}

/// A word about a key or a post. Of one author's labels about a subject, only the latest counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Label {
    /// Its author.
    pub by: AuthorId,
    /// What it is about.
    pub subject: Subject,
    /// What it says.
    pub word: Word,
    /// Its event.
    pub order: EventOrder,
}

/// What the founder says about the topic.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Page {
    /// At most [`PAGE_DESCRIPTION_CHARS_MAX`] characters.
    pub description: String,
    /// At most [`PAGE_PINS_MAX`] posts.
    pub pinned: Vec<EventId>,
    /// The topic's name as the founder types it. A reader must check that it spells this topic.
    pub spelling: Option<String>,
}

impl Draft {
    /// The page of the circle topic with these keys.
    pub fn page(circle: &TopicKeys, page: &Page, at: UnixMs) -> Self {
        let mut tags = vec![
            tag(&["d", circle.name.as_str()]),
            tag(&[DESCRIPTION_TAG, &page.description]),
        ];
        tags.extend(page.pinned.iter().map(|id| tag(&["e", &id.to_string()])));
        tags.extend(page.spelling.iter().map(|it| tag(&[SPELLING_TAG, it])));
        Self::of_circle(PAGE_KIND, circle.id, tags, at).protected()
    }

    /// A label for the circle topic with this id.
    pub fn label(circle: TopicId, word: Word, subject: Subject, at: UnixMs) -> Self {
        let tags = vec![
            tag(&["L", NAMESPACE]),
            tag(&["l", word.as_str(), NAMESPACE]),
            subject.tag().into(),
        ];
        Self::of_circle(LABEL_KIND, circle, tags, at)
    }

    fn of_circle(kind: u16, circle: TopicId, mut tags: Vec<Vec<String>>, at: UnixMs) -> Self {
        tags.push(tag(&[CIRCLE_TAG, &circle.to_string()]));
        tags.push(tag(&[MS_TAG, &at.subsec_ms().to_string()]));
        Self {
            kind,
            tags,
            content: String::new(),
            at,
        }
    }
}

fn tag(values: &[&str]) -> Vec<String> {
    values.iter().map(|value| (*value).to_owned()).collect()
}

/// The circle topic of a page or a label.
pub(super) fn circle_of(event: &nostr::event::Event) -> Option<TopicId> {
    slot(event).and(named_circle(event))
}

/// The slot of a page or a label among its author's events.
pub(super) fn slot(event: &nostr::event::Event) -> Option<String> {
    match event.kind.as_u16() {
        PAGE_KIND => named_circle(event).map(|_| "page".to_owned()),
        _ => label(event).map(|label| label.subject.tag().join(":")),
    }
}

/// The page that an event is, cut to the limits.
pub(super) fn page(event: &nostr::event::Event) -> Option<Page> {
    if event.kind.as_u16() != PAGE_KIND {
        return None;
    }
    named_circle(event)?;
    let description = named(event, &[DESCRIPTION_TAG]).find_map(|tag| tag.get(1));
    let description = description.map_or("", String::as_str).chars();
    // What is no id pins nothing.
    let pinned = named(event, &["e"]).filter_map(|tag| tag.get(1)?.parse().ok());
    Some(Page {
        description: description.take(PAGE_DESCRIPTION_CHARS_MAX).collect(),
        pinned: pinned.take(PAGE_PINS_MAX).collect(),
        spelling: named(event, &[SPELLING_TAG]).find_map(|tag| tag.get(1).cloned()),
    })
}

/// The label that an event is. It has one word of ours, and one subject.
pub(super) fn label(event: &nostr::event::Event) -> Option<Label> {
    if event.kind.as_u16() != LABEL_KIND {
        return None;
    }
    named_circle(event)?;
    let [_, word, namespace, ..] = only(event, &["l"])? else {
        return None;
    };
    let mut words = [Word::Moderator, Word::Welcome, Word::Hide].into_iter();
    let word = words.find(|known| known.as_str() == word && namespace == NAMESPACE)?;
    let subject = match only(event, &["p", "e"])? {
        [name, key, ..] if name == "p" => Subject::Key(key.parse().ok()?),
        [_, post, ..] => Subject::Post(post.parse().ok()?),
        _ => return None,
    };
    Some(Label {
        by: AuthorId(event.pubkey.to_bytes()),
        subject,
        word,
        order: order_of(event),
    })
}

fn named_circle(event: &nostr::event::Event) -> Option<TopicId> {
    if named(event, &[TOPIC_TAG, GROUP_TAG]).next().is_some() {
        return None;
    }
    only(event, &[CIRCLE_TAG])?.get(1)?.parse().ok()
}

/// The tags with one of these names.
fn named<'a>(
    event: &'a nostr::event::Event,
    names: &'static [&'static str],
) -> impl Iterator<Item = &'a [String]> {
    let tags = event.tags.iter().map(|tag| tag.as_slice());
    tags.filter(move |tag| names.contains(&tag[0].as_str()))
}

/// The tag with one of these names, if there is exactly one.
fn only<'a>(
    event: &'a nostr::event::Event,
    names: &'static [&'static str],
) -> Option<&'a [String]> {
    let mut tags = named(event, names);
    tags.next().filter(|_| tags.next().is_none())
}

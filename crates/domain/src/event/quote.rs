//! Quotes: a post that shows another one (NIP-18), with words of its author or without any, which is a
//! repost.
//!
//! Owns how a quote is written and read. Programs that know no quotes show its text, so that has the
//! begin of the quoted post, too, and a link to it (NIP-21). Must never take the quoted words for those
//! of the author.

use nostr::{
    event::{Event, Kind},
    key::PublicKey,
    nips::nip19::{Nip19Event, ToBech32 as _},
};

use super::{AuthorId, EventId, NOTE_KIND, SignedEvent, TOPIC_TAG, VerifiedEvent, is_post};
use crate::topic::TopicName;

/// Tag that names the quoted post.
const QUOTE_TAG: &str = "q";

/// Tag with the quoted post itself, as JSON (NIP-01), where it comes from another topic.
const QUOTED_TAG: &str = "quoted";

/// Characters and lines of the quoted post that stand in the text of a quote.
const EXCERPT_CHARS: usize = 280;
const EXCERPT_LINES: usize = 6;

/// How a line of the quoted post begins, and the link to it.
const LINE: &str = "> ";
const LINK: &str = "nostr:";

/// What a post quotes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Quote<'a> {
    /// Which post.
    pub id: EventId,
    /// Whose, as the quote says.
    pub author: Option<AuthorId>,
    /// What the author of the quote says about it; empty for a repost.
    pub words: &'a str,
}

/// A post that is to be quoted.
#[derive(Debug, Clone, Copy)]
pub struct Quoted<'a> {
    /// The post.
    pub event: &'a SignedEvent,
    /// What its author is called.
    pub name: &'a str,
    /// What it says now.
    pub text: &'a str,
    /// Whether it comes from another topic, whose posts others may not have.
    pub is_foreign: bool,
}

impl Quoted<'_> {
    /// The text of a quote with these words.
    pub(super) fn content(&self, words: &str) -> String {
        let cut: String = self.text.trim().chars().take(EXCERPT_CHARS).collect();
        let is_cut = cut.len() < self.text.trim().len() || cut.lines().count() > EXCERPT_LINES;
        let mut content = words.trim_end().to_owned();
        if !content.is_empty() {
            content.push_str("\n\n");
        }
        content.push_str(LINE);
        content.push_str(self.name);
        content.push_str(": ");
        for (at, line) in cut.lines().take(EXCERPT_LINES).enumerate() {
            if at > 0 {
                content.push('\n');
                content.push_str(LINE);
            }
            content.push_str(line);
        }
        if is_cut {
            content.push('…');
        }
        content.push('\n');
        content.push_str(&link(self.event));
        content
    }

    /// The tags that name it.
    pub(super) fn to_tags(self) -> Vec<Vec<String>> {
        let id = self.event.id().to_string();
        let author = self.event.author().to_string();
        let named = [QUOTE_TAG, &id, "", &author].map(str::to_owned).to_vec();
        let mut tags = vec![named, vec!["p".to_owned(), author]];
        if self.is_foreign {
            tags.push(vec![QUOTED_TAG.to_owned(), self.event.to_json()]);
        }
        tags
    }
}

fn link(event: &SignedEvent) -> String {
    let named = Nip19Event::new(event.as_nostr().id)
        .author(PublicKey::from_byte_array(event.author().0))
        .kind(Kind::from_u16(event.kind()));
    match named.to_bech32() {
        Ok(named) => format!("{LINK}{named}"),
        // Its id names it as well.
        Err(_) => format!("{LINK}{}", event.id()),
    }
}

/// The words of the author, without the part of a quoted post that ends a text.
pub fn own_words(text: &str) -> &str {
    let Some((mut words, last)) = text.trim_end().rsplit_once('\n') else {
        return text;
    };
    if !last.starts_with(LINK) {
        return text;
    }
    let mut has_excerpt = false;
    loop {
        let (before, line) = words.rsplit_once('\n').unwrap_or(("", words));
        if !line.starts_with(LINE) && line != LINE.trim_end() {
            break;
        }
        (words, has_excerpt) = (before, true);
        if before.is_empty() {
            break;
        }
    }
    if has_excerpt {
        words.trim_end()
    } else {
        // A link that somebody wrote.
        text
    }
}

impl<'a> Quote<'a> {
    pub(super) fn of(event: &'a Event) -> Option<Self> {
        if event.kind.as_u16() != NOTE_KIND {
            return None;
        }
        let tags = event.tags.iter().map(|tag| tag.as_slice());
        let mut tags = tags.filter(|tag| tag[0] == QUOTE_TAG);
        let (id, tag) = tags.find_map(|tag| Some((tag.get(1)?.parse().ok()?, tag)))?;
        let words = match own_words(&event.content) {
            // Other programs write the link alone.
            all if all.len() == event.content.len() => without_link(all),
            words => words,
        };
        Some(Self {
            id,
            author: tag.get(3).and_then(|author| author.parse().ok()),
            words,
        })
    }
}

impl SignedEvent {
    /// The quoted post that it brings along from another topic, with the name of that topic; `None` if
    /// it brings none, or a false one.
    pub fn brought(&self) -> Option<(VerifiedEvent, TopicName)> {
        let id = self.quote()?.id;
        let tag = self.tags().find(|tag| tag[0] == QUOTED_TAG)?;
        let event = Self::from_json(tag.get(1)?).ok()?;
        let is_meant = event.id() == id && is_post(event.kind());
        let mut topics = event.tags().filter(|tag| tag[0] == TOPIC_TAG);
        let topic = TopicName::kept(topics.next()?.get(1)?).ok()?;
        Some((is_meant.then_some(event.clone())?.verify().ok()?, topic))
    }
}

fn without_link(text: &str) -> &str {
    let text = text.trim_end();
    match text.rsplit_once(char::is_whitespace) {
        Some((words, last)) if last.starts_with(LINK) => words.trim_end(),
        None if text.starts_with(LINK) => "",
        _ => text,
    }
}

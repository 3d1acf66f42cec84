//! Drafts: what a member is about to sign.
//!
//! Owns the tags of each kind of event that kukuri writes. Every draft of what is stored names its
//! topic ([`TopicTag`]) and the millisecond of its time; the tags of entries are in `entry_tags`.
//! Must never read what it writes: that is `meaning`'s.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::OnceLock,
};

use nostr::{
    event::{Event, Kind, Signature, Tag, Tags, UnsignedEvent},
    key::{Keys, PublicKey},
    types::Timestamp,
};
use secp256k1::{Secp256k1, SignOnly};

use super::{
    AuthorId, CHAT_KIND, EDIT_KIND, ENDPOINT_KIND, ENDPOINT_TAG, EXPIRATION_TAG, EventId, MS_TAG,
    Meaning, NOTE_KIND, PROTECTED_TAG, Profile, Quoted, ShapeError, SignedEvent, TopicTag,
    VerifiedEvent,
};
use crate::{limits::REPLY_AUTHORS_MAX, peer::PeerId, time::UnixMs, timer::Timer};

/// What is to be signed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Draft {
    /// NIP-01 kind.
    pub kind: u16,
    /// Tags, in order.
    pub tags: Vec<Vec<String>>,
    /// The text.
    pub content: String,
    /// When it is said to have been written.
    pub at: UnixMs,
}

impl Draft {
    /// A post: a short note (kind 1) in a public topic, a chat message (kind 9) in a private one.
    pub fn post<'a>(topic: impl Into<TopicTag<'a>>, content: &str, at: UnixMs) -> Self {
        let topic = topic.into();
        Self::new(topic.post_kind(), topic, content, at)
    }

    /// A post that answers another one, in the thread that this one names.
    pub fn reply<'a>(
        topic: impl Into<TopicTag<'a>>,
        to: &SignedEvent,
        content: &str,
        at: UnixMs,
    ) -> Self {
        let root = match to.meaning() {
            Meaning::Post { reply: Some(reply) } => reply.root,
            _ => to.id(),
        };
        Self::reply_in(topic, root, to, content, at)
    }

    /// A post that answers another one: a note answers a note, with the marked tags of NIP-10, and
    /// a chat message answers a chat message, which it quotes (NIP-C7). `root` is the note with
    /// which the thread begins; chat messages name none. The answer addresses the author of the post,
    /// and everybody whom the post addressed.
    pub fn reply_in<'a>(
        topic: impl Into<TopicTag<'a>>,
        root: EventId,
        to: &SignedEvent,
        content: &str,
        at: UnixMs,
    ) -> Self {
        let author = to.author().to_string();
        let mut draft = match to.kind() {
            CHAT_KIND => {
                let mut draft = Self::new(CHAT_KIND, topic, content, at);
                draft.tags.push(quoted(to.id(), &author));
                draft
            }
            _ => {
                let mut draft = Self::new(NOTE_KIND, topic, content, at);
                draft.tags.push(marked(root, "root"));
                if root != to.id() {
                    draft.tags.push(marked(to.id(), "reply"));
                }
                draft
            }
        };
        let mut addressed = vec![author];
        for tag in to.tags().filter(|tag| tag[0] == "p") {
            if let Some(other) = tag.get(1)
                && !addressed.contains(other)
                && addressed.len() < REPLY_AUTHORS_MAX
            {
                addressed.push(other.clone());
            }
        }
        draft
            .tags
            .extend(addressed.iter().map(|author| pair("p", author)));
        draft
    }

    /// A post that shows another one (NIP-18), with these words or without any: a short note (kind 1) in
    /// every topic, because a chat message answers what it quotes (NIP-C7).
    pub fn quote<'a>(
        topic: impl Into<TopicTag<'a>>,
        quoted: Quoted<'_>,
        words: &str,
        at: UnixMs,
    ) -> Self {
        let mut draft = Self::new(NOTE_KIND, topic, &quoted.content(words), at);
        draft.tags.extend(quoted.to_tags());
        draft
    }

    /// Another text (kind 1010) for an own post.
    pub fn edit<'a>(topic: impl Into<TopicTag<'a>>, post: EventId, text: &str, at: UnixMs) -> Self {
        let mut draft = Self::new(EDIT_KIND, topic, text, at);
        draft.tags.push(pair("e", &post.to_string()));
        draft
    }

    /// A reaction (kind 7, NIP-25) to a post: a sign or a short word.
    pub fn reaction<'a>(
        topic: impl Into<TopicTag<'a>>,
        to: &SignedEvent,
        content: &str,
        at: UnixMs,
    ) -> Self {
        let mut draft = Self::new(Kind::Reaction.as_u16(), topic, content, at);
        draft.tags.extend([
            pair("e", &to.id().to_string()),
            pair("p", &to.author().to_string()),
            pair("k", &to.kind().to_string()),
        ]);
        draft
    }

    /// A request to delete own events (kind 5, NIP-09), each with its kind.
    pub fn deletion<'a>(
        topic: impl Into<TopicTag<'a>>,
        targets: &[(EventId, u16)],
        at: UnixMs,
    ) -> Self {
        let mut draft = Self::new(Kind::EventDeletion.as_u16(), topic, "", at);
        let ids = targets.iter().map(|(id, _)| pair("e", &id.to_string()));
        draft.tags.extend(ids);
        let kinds: BTreeSet<u16> = targets.iter().map(|(_, kind)| *kind).collect();
        let kinds = kinds.iter().map(|kind| pair("k", &kind.to_string()));
        draft.tags.extend(kinds);
        draft
    }

    /// A copy of an own event with another time. Where it refers to an event that was copied too, it refers to
    /// the id in `copies` instead.
    pub fn copy_of(event: &SignedEvent, at: UnixMs, copies: &BTreeMap<EventId, EventId>) -> Self {
        let mut tags = Vec::from_iter(event.tags().map(<[String]>::to_vec));
        for tag in &mut tags {
            match tag.as_mut_slice() {
                [name, ms, ..] if name == MS_TAG => *ms = at.subsec_ms().to_string(),
                [name, id, ..] if name == "e" || name == "q" => {
                    if let Some(copy) = id.parse().ok().and_then(|id| copies.get(&id)) {
                        *id = copy.to_string();
                    }
                }
                _ => {}
            }
        }
        Self {
            kind: event.kind(),
            tags,
            content: event.content().to_owned(),
            at,
        }
    }

    /// Makes it expire (NIP-40) at `end`, unless it expires earlier already.
    #[must_use]
    pub fn ending_by(mut self, end: Option<UnixMs>) -> Self {
        if let Some(end) = end {
            let is_end =
                |tag: &mut Vec<String>| tag.first().is_some_and(|name| name == EXPIRATION_TAG);
            let ends = self.tags.extract_if(.., is_end);
            let ends = ends.filter_map(|tag| tag.get(1)?.parse::<u64>().ok());
            let earliest = ends.fold(end.secs(), u64::min);
            self.tags.push(pair(EXPIRATION_TAG, &earliest.to_string()));
        }
        self
    }

    /// Makes it expire when the timer has run out, counted from its own time.
    #[must_use]
    pub fn with_timer(self, timer: Option<Timer>) -> Self {
        let end = timer.map(|timer| timer.end_after(self.at));
        self.ending_by(end)
    }

    /// What an author tells about themselves (kind 0, NIP-01). It is protected (NIP-70) in every topic: at
    /// a Nostr relay it would replace the profile that the same key has there.
    pub fn profile<'a>(topic: impl Into<TopicTag<'a>>, profile: &Profile, at: UnixMs) -> Self {
        Self::new(Kind::Metadata.as_u16(), topic, &profile.to_json(), at).protected()
    }

    /// Asks Nostr relays to take it only from its author (NIP-70). Every replaceable kind needs that: else any
    /// member could replace what the same key has published there.
    pub(super) fn protected(mut self) -> Self {
        let tag = vec![PROTECTED_TAG.to_owned()];
        if !self.tags.contains(&tag) {
            self.tags.push(tag);
        }
        self
    }

    /// The statement that an endpoint is this author's: an ephemeral event of no topic. The
    /// endpoint gives it to every peer that asks.
    pub fn endpoint(peer: PeerId, at: UnixMs) -> Self {
        Self {
            kind: ENDPOINT_KIND,
            tags: vec![pair(ENDPOINT_TAG, &peer.to_string())],
            content: String::new(),
            at,
        }
    }

    pub(crate) fn new<'a>(
        kind: u16,
        topic: impl Into<TopicTag<'a>>,
        content: &str,
        at: UnixMs,
    ) -> Self {
        let mut tags = topic.into().to_tags();
        tags.push(pair(MS_TAG, &at.subsec_ms().to_string()));
        Self {
            kind,
            tags,
            content: content.to_owned(),
            at,
        }
    }

    /// The event that it becomes by the author's signature (BIP-340) of its id, which `sign` makes.
    /// Whether that is genuine only [`SignedEvent::verify`] tells.
    ///
    /// # Errors
    /// [`ShapeError`].
    pub fn signed(
        self,
        author: AuthorId,
        sign: impl FnOnce(EventId) -> [u8; 64],
    ) -> Result<SignedEvent, ShapeError> {
        let unsigned = self.unsigned(author)?;
        let id = unsigned.compute_id();
        SignedEvent::new(Event::new(
            id,
            unsigned.pubkey,
            unsigned.created_at,
            unsigned.kind,
            unsigned.tags,
            unsigned.content,
            Signature::from_byte_array(sign(EventId(id.to_bytes()))),
        ))
    }

    /// The event that it becomes by the signature of `keys`. Its id and signature are computed here, so it needs no
    /// check. `noise` should be random, which protects the key against side channels.
    ///
    /// # Errors
    /// [`ShapeError`].
    pub fn signed_by(self, keys: &Keys, noise: &[u8; 32]) -> Result<VerifiedEvent, ShapeError> {
        static CONTEXT: OnceLock<Secp256k1<SignOnly>> = OnceLock::new();
        let context = CONTEXT.get_or_init(|| {
            let mut context = Secp256k1::signing_only();
            context.seeded_randomize(noise);
            context
        });
        let sign = |id: EventId| keys.sign_schnorr_with_aux_rand(context, id.0, noise);
        let author = AuthorId(keys.public_key().to_bytes());
        let event = self.signed(author, |id| sign(id).to_bytes())?;
        Ok(VerifiedEvent(event.0, event.1))
    }

    /// The form that an author signs.
    ///
    /// # Errors
    /// [`ShapeError::EmptyTag`] when a tag has no name.
    pub fn unsigned(self, author: AuthorId) -> Result<UnsignedEvent, ShapeError> {
        let tags = self
            .tags
            .into_iter()
            .map(|tag| Tag::parse(tag).map_err(|_| ShapeError::EmptyTag))
            .collect::<Result<Vec<_>, _>>()?;
        Ok(UnsignedEvent::new(
            PublicKey::from_byte_array(author.0),
            Timestamp::from_secs(self.at.secs()),
            Kind::from_u16(self.kind),
            Tags::from_list(tags),
            self.content,
        ))
    }
}

fn pair(name: &str, value: &str) -> Vec<String> {
    vec![name.to_owned(), value.to_owned()]
}

/// The third element is a relay, of which we have none.
fn quoted(id: EventId, author: &str) -> Vec<String> {
    vec![
        "q".to_owned(),
        id.to_string(),
        String::new(),
        author.to_owned(),
    ]
}

/// As above.
fn marked(id: EventId, marker: &str) -> Vec<String> {
    vec![
        "e".to_owned(),
        id.to_string(),
        String::new(),
        marker.to_owned(),
    ]
}

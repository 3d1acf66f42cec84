//! Small copies of a post's pictures. Files do not go to relays, and these events do.
//!
//! A copy has the time of its post, to the millisecond. So a store finds it in the topic's order, without an index
//! of its own. Nothing proves that a copy shows the file that it names, so it must never count beyond its post.

use data_encoding::BASE64;

use super::Pointer;
use crate::{
    event::{Draft, EXPIRATION_TAG, EventId, EventOrder, SMALL_COPY_KIND, SignedEvent, TopicTag},
    file::{FileHash, MediaKind},
    limits::{PARCEL_LIFE_MS, SMALL_COPY_BYTES_MAX},
    time::UnixMs,
};

const POST_TAG: &str = "e";
const FILE_TAG: &str = "blake3";

/// An event that claims to hold a small copy of a picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SmallCopy<'a> {
    /// The post that has the picture.
    pub post: EventId,
    /// The picture's file.
    pub file: FileHash,
    event: &'a SignedEvent,
}

/// Whether an event has the kind of a small copy, and is not a [`Pointer`], which shares that kind.
pub fn is_small_copy(event: &SignedEvent) -> bool {
    event.kind() == SMALL_COPY_KIND && Pointer::read(event).is_none()
}

/// The post that a small copy or a [`Pointer`] names.
pub fn find_post_of(event: &SignedEvent) -> Option<EventId> {
    let copy = SmallCopy::read(event).map(|copy| copy.post);
    copy.or_else(|| Pointer::read(event).map(|pointer| pointer.post))
}

impl<'a> SmallCopy<'a> {
    /// Reads an event. Of each tag the first counts. Returns `None` for another kind, a missing or malformed tag,
    /// and a content that is too long.
    pub fn read(event: &'a SignedEvent) -> Option<Self> {
        let fits = event.content().len() <= BASE64.encode_len(SMALL_COPY_BYTES_MAX);
        if event.kind() != SMALL_COPY_KIND || !fits {
            return None;
        }
        let value = |name: &str| event.tags().find(|tag| tag[0] == name)?.get(1);
        Some(Self {
            post: value(POST_TAG)?.parse().ok()?,
            file: value(FILE_TAG)?.parse().ok()?,
            event,
        })
    }

    /// The id of its event.
    pub fn id(&self) -> EventId {
        self.event.id()
    }

    /// Whether it counts for this post: it names the post and one of its pictures, and has its author and its time.
    pub fn belongs_to(&self, post: &SignedEvent) -> bool {
        self.post == post.id()
            && self.event.author() == post.author()
            && self.event.order().at() == post.order().at()
            && (post.files().iter())
                .any(|file| file.id.hash() == self.file && file.kind() == MediaKind::Picture)
    }

    /// The bytes that its author calls a JPEG; `None` if the content is no base64.
    pub fn jpeg(&self) -> Option<Vec<u8>> {
        BASE64.decode(self.event.content().as_bytes()).ok()
    }
}

impl Draft {
    /// A small copy (kind 9481) of a picture of an own post. It expires when the post leaves the mailbox.
    pub fn small_copy<'a>(
        topic: impl Into<TopicTag<'a>>,
        post: EventOrder,
        file: FileHash,
        jpeg: &[u8],
    ) -> Self {
        let until = UnixMs(post.at().0.saturating_add(PARCEL_LIFE_MS));
        let mut draft = Self::new(SMALL_COPY_KIND, topic, &BASE64.encode(jpeg), post.at());
        draft.tags.extend([
            vec![POST_TAG.to_owned(), post.id.to_string()],
            vec![FILE_TAG.to_owned(), file.to_string()],
            vec![EXPIRATION_TAG.to_owned(), until.secs().to_string()],
        ]);
        draft
    }
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*, sample::select};

    use super::*;
    use crate::{
        event::AuthorId,
        file::{Attachment, Digest, MediaType},
        limits::PARCEL_EVENTS_BYTES_MAX,
        mailbox::packed_len,
        topic::GroupId,
    };

    const TOPIC: TopicTag<'static> = TopicTag::Private(GroupId([1; 32]));
    const AT: UnixMs = UnixMs(1_795_252_400_123);
    const PICTURE: &[u8] = b"\xff\xd8\xff\xe0";
    const DOCUMENT: &[u8] = b"%PDF-1.7";

    fn signed(author: u8, draft: Draft) -> SignedEvent {
        let event = draft.signed(AuthorId([author; 32]), |_| [0; 64]);
        event.expect("an event")
    }

    fn file(bytes: &[u8]) -> Attachment {
        let digest = Digest::of(bytes).expect("a file");
        Attachment {
            dimensions: Some((4, 3)),
            ..Attachment::new(&digest, MediaType::sniff(bytes), "a")
        }
    }

    fn post(text: &str) -> SignedEvent {
        let files = [PICTURE, DOCUMENT].map(file);
        signed(1, Draft::post(TOPIC, text, AT).with_files(&files))
    }

    fn draft(of: &[u8], jpeg: &[u8]) -> Draft {
        Draft::small_copy(TOPIC, post("").order(), file(of).id.hash(), jpeg)
    }

    #[test]
    fn the_largest_copy_fits_into_a_parcel_and_lasts_as_long() {
        let jpeg = [7; SMALL_COPY_BYTES_MAX];
        let event = signed(1, draft(PICTURE, &jpeg));
        assert!(packed_len(&event) < PARCEL_EVENTS_BYTES_MAX);
        let copy = SmallCopy::read(&event).expect("a copy");
        assert_eq!(copy.jpeg().expect("base64"), jpeg);
        assert!(!event.has_expired(UnixMs(AT.0 + PARCEL_LIFE_MS - 1_000)));
        assert!(event.has_expired(UnixMs(AT.0 + PARCEL_LIFE_MS)));
        let larger = signed(1, draft(PICTURE, &[7; SMALL_COPY_BYTES_MAX + 3]));
        assert_eq!(SmallCopy::read(&larger), None);
    }

    #[test]
    fn only_the_authors_copy_of_a_picture_belongs_to_a_post() {
        let belongs = |author, draft, text| {
            let event = signed(author, draft);
            let copy = SmallCopy::read(&event).expect("a copy");
            copy.belongs_to(&post(text))
        };
        assert!(belongs(1, draft(PICTURE, b"x"), ""));
        assert!(!belongs(2, draft(PICTURE, b"x"), ""));
        assert!(!belongs(1, draft(PICTURE, b"x"), "another post"));
        assert!(!belongs(1, draft(DOCUMENT, b"x"), ""));
        assert!(!belongs(1, draft(b"\xff\xd8\xff\xe1", b"x"), ""));
        let later = Draft {
            at: UnixMs(AT.0 + 1_000),
            ..draft(PICTURE, b"x")
        };
        assert!(!belongs(1, later, ""));
    }

    fn word() -> impl Strategy<Value = String> {
        let id = any::<[u8; 32]>().prop_map(|id| EventId(id).to_string());
        prop_oneof![3 => id, 1 => any::<String>()]
    }

    proptest! {
        #[test]
        fn parser_reads_only_what_the_first_tags_name(
            tags in vec((select(vec![POST_TAG, FILE_TAG, "p"]), vec(word(), 0..3)), 0..6),
            jpeg in vec(any::<u8>(), 0..40),
            damage in prop::option::of(any::<String>()),
        ) {
            let content = damage.clone().unwrap_or_else(|| BASE64.encode(&jpeg));
            let mut draft = Draft::new(SMALL_COPY_KIND, TOPIC, &content, AT);
            for (name, values) in &tags {
                draft.tags.push([vec![(*name).to_owned()], values.clone()].concat());
            }
            let first = |wanted: &str| -> Option<[u8; 32]> {
                let (_, values) = tags.iter().find(|(name, _)| *name == wanted)?;
                values.first()?.parse::<EventId>().ok().map(|id| id.0)
            };
            let event = signed(1, draft);
            let copy = SmallCopy::read(&event);
            prop_assert_eq!(copy.map(|it| (it.post.0, it.file.0)), first(POST_TAG).zip(first(FILE_TAG)));
            let bytes = copy.and_then(|it| it.jpeg());
            prop_assert!(copy.is_none() || damage.is_some() || bytes == Some(jpeg));
        }
    }
}

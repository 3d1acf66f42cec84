//! The *pointer*, an event that tells the members at which file server a post's files wait, and gives them the keys.
//!
//! It has the kind of a small copy, which version 0.5.0 stores and erases, and no content. It is dated one millisecond
//! after its post, so a store finds it without an index of its own. At the post's own time it would hide small copies
//! from 0.5.0, which looks up only ten events there.

use super::{Part, PartKey, ServerId};
use crate::{
    event::{Draft, EXPIRATION_TAG, EventId, EventOrder, SMALL_COPY_KIND, SignedEvent, TopicTag},
    file::{FileId, Sha256Hash},
    limits::PARCEL_LIFE_MS,
    time::UnixMs,
};

const POST_TAG: &str = "e";
const SERVER_TAG: &str = "server";
const FILE_TAG: &str = "sealed";

/// An event that claims to tell of a finished upload.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Pointer<'a> {
    /// The post that has the files.
    pub post: EventId,
    /// The server that has their parts.
    pub server: ServerId,
    event: &'a SignedEvent,
}

/// One file of an upload.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SealedFile {
    /// The key of its parts.
    pub key: PartKey,
    /// The hashes by which the server knows its parts, in order.
    pub parts: Vec<Sha256Hash>,
}

impl<'a> Pointer<'a> {
    /// Reads an event. Of each tag the first counts. Returns `None` for another kind, an event with content, and a
    /// missing or malformed tag.
    pub fn read(event: &'a SignedEvent) -> Option<Self> {
        if event.kind() != SMALL_COPY_KIND || !event.content().is_empty() {
            return None;
        }
        let value = |name: &str| event.tags().find(|tag| tag[0] == name)?.get(1);
        Some(Self {
            post: value(POST_TAG)?.parse().ok()?,
            server: value(SERVER_TAG)?.parse().ok()?,
            event,
        })
    }

    /// The time of the pointers of a post.
    pub fn time_for(post: EventOrder) -> UnixMs {
        UnixMs(post.at().0.saturating_add(1))
    }

    /// The id of its event.
    pub fn id(&self) -> EventId {
        self.event.id()
    }

    /// Whether it counts for this post: it names the post, and has its author and the time that follows it.
    pub fn belongs_to(&self, post: &SignedEvent) -> bool {
        self.post == post.id()
            && self.event.author() == post.author()
            && self.event.order().at() == Self::time_for(post.order())
    }

    /// The key and the parts of `file`, which has this index in the post. Returns `None` if the first tag for that index
    /// is malformed, or has the wrong number of parts.
    pub fn find_file(&self, index: usize, file: FileId) -> Option<SealedFile> {
        let index = index.to_string();
        let mut tags = self.event.tags();
        let tag = tags.find(|tag| tag[0] == FILE_TAG && tag.get(1) == Some(&index))?;
        let (key, parts) = tag[2..].split_first()?;
        let mut bytes = [0; 32];
        hex::decode_to_slice(key, &mut bytes).ok()?;
        let parts: Option<Vec<_>> = parts.iter().map(|part| part.parse().ok()).collect();
        Some(SealedFile {
            key: PartKey::from_bytes(bytes),
            parts: parts.filter(|parts| parts.len() == Part::all_of(file).len())?,
        })
    }
}

impl Draft {
    /// A pointer (kind 9481) to the upload of an own post. `files` are in the order of the post. It expires when the
    /// post leaves the mailbox.
    pub fn pointer<'a>(
        topic: impl Into<TopicTag<'a>>,
        post: EventOrder,
        server: ServerId,
        files: &[SealedFile],
    ) -> Self {
        let until = UnixMs(post.at().0.saturating_add(PARCEL_LIFE_MS));
        let mut draft = Self::new(SMALL_COPY_KIND, topic, "", Pointer::time_for(post));
        draft.tags.extend([
            vec![POST_TAG.to_owned(), post.id.to_string()],
            vec![EXPIRATION_TAG.to_owned(), until.secs().to_string()],
            vec![SERVER_TAG.to_owned(), server.to_string()],
        ]);
        for (index, file) in files.iter().enumerate() {
            let key = hex::encode(file.key.expose());
            let mut tag = vec![FILE_TAG.to_owned(), index.to_string(), key];
            tag.extend(file.parts.iter().map(Sha256Hash::to_string));
            draft.tags.push(tag);
        }
        draft
    }
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*, sample::select};

    use super::*;
    use crate::{
        event::AuthorId,
        file::FileHash,
        limits::{PARCEL_EVENTS_BYTES_MAX, POST_FILES_MAX},
        mailbox::{SmallCopy, packed_len},
        topic::GroupId,
    };

    const TOPIC: TopicTag<'static> = TopicTag::Private(GroupId([1; 32]));
    const AT: UnixMs = UnixMs(1_795_252_400_999);
    const SERVER: ServerId = EventId([2; 32]);

    fn signed(author: u8, draft: Draft) -> SignedEvent {
        let event = draft.signed(AuthorId([author; 32]), |_| [0; 64]);
        event.expect("an event")
    }

    fn post(text: &str) -> SignedEvent {
        signed(1, Draft::post(TOPIC, text, AT))
    }

    fn file(size: u64) -> FileId {
        FileId::new(FileHash([3; 32]), size).expect("a file")
    }

    #[test]
    fn the_largest_pointer_fits_into_a_parcel_and_is_no_small_copy() {
        let sealed = SealedFile {
            key: PartKey::from_bytes([4; 32]),
            parts: vec![Sha256Hash([5; 32]); 6],
        };
        let files = vec![sealed.clone(); POST_FILES_MAX];
        let event = signed(1, Draft::pointer(TOPIC, post("").order(), SERVER, &files));
        assert!(packed_len(&event) < PARCEL_EVENTS_BYTES_MAX / 4);
        assert_eq!(SmallCopy::read(&event), None);
        assert!(event.has_expired(UnixMs(AT.0 + PARCEL_LIFE_MS)));
        let pointer = Pointer::read(&event).expect("a pointer");
        assert_eq!(pointer.find_file(9, file(11 << 20)), Some(sealed));
        assert_eq!(pointer.find_file(9, file(10 << 20)), None);
        assert_eq!(pointer.find_file(10, file(11 << 20)), None);
    }

    #[test]
    fn only_the_authors_pointer_at_the_next_millisecond_belongs_to_a_post() {
        let belongs = |author, at, text| {
            let draft = Draft::pointer(TOPIC, post("").order(), SERVER, &[]);
            let at = UnixMs(draft.at.0 + at);
            let event = signed(author, Draft { at, ..draft });
            let pointer = Pointer::read(&event).expect("a pointer");
            pointer.belongs_to(&post(text))
        };
        assert!(belongs(1, 0, ""));
        assert!(!belongs(2, 0, ""));
        assert!(!belongs(1, 1_000, ""));
        assert!(!belongs(1, 0, "another post"));
    }

    fn word() -> impl Strategy<Value = String> {
        let id = any::<[u8; 32]>().prop_map(|id| EventId(id).to_string());
        prop_oneof![4 => id, 2 => Just("0".to_owned()), 1 => any::<String>()]
    }

    proptest! {
        #[test]
        fn parser_reads_only_the_first_tag_of_a_file(
            tags in vec((select(vec![FILE_TAG, POST_TAG, SERVER_TAG]), vec(word(), 0..5)), 0..4),
        ) {
            let mut draft = Draft::pointer(TOPIC, post("").order(), SERVER, &[]);
            for (name, values) in &tags {
                draft.tags.push([vec![(*name).to_owned()], values.clone()].concat());
            }
            let first = tags.iter().find(|(name, values)| *name == FILE_TAG && values.first().is_some_and(|it| it == "0"));
            let expected = first.and_then(|(_, values)| match &values[1..] {
                [key, part] => Some((key.parse::<EventId>().ok()?.0, vec![part.parse().ok()?])),
                _ => None,
            });
            let event = signed(1, draft);
            let pointer = Pointer::read(&event).expect("a pointer");
            prop_assert_eq!((pointer.post, pointer.server), (post("").id(), SERVER));
            prop_assert_eq!(pointer.find_file(0, file(1)).map(|it| (*it.key.expose(), it.parts)), expected);
        }
    }
}

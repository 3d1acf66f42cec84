//! The files of events: of posts, of entries, and the photos of people and topics.
//!
//! No rule of the sync set reads these tags, so earlier releases keep the same events and show a URL.

use super::{Draft, TopicTag, is_post};
use crate::{
    entry::ENTRY_KIND,
    file::{Attachment, MediaKind},
    limits::{PHOTO_BYTES_MAX, POST_FILES_MAX},
    time::UnixMs,
};

/// Kind of the events that set or remove a photo: file metadata (NIP-94).
pub const PHOTO_KIND: u16 = 1_063;

const PHOTO_TAG: &str = "photo";

/// Whose photo an event sets.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum PhotoOf {
    /// Its author's.
    Person,
    /// Its topic's. Only that of an admin counts.
    Topic,
}

impl PhotoOf {
    fn as_str(self) -> &'static str {
        match self {
            Self::Person => "person",
            Self::Topic => "topic",
        }
    }

    pub(super) fn of(event: &nostr::event::Event) -> Option<Self> {
        if event.kind.as_u16() != PHOTO_KIND {
            return None;
        }
        let value = event
            .tags
            .iter()
            .find(|tag| tag.kind() == PHOTO_TAG)?
            .content()?;
        [Self::Person, Self::Topic]
            .into_iter()
            .find(|of| of.as_str() == value)
    }
}

impl Draft {
    /// Adds files to a post: a tag for each, and its URL on a line at the end of the text.
    #[must_use]
    pub fn with_files(mut self, files: &[Attachment]) -> Self {
        for file in files {
            if !self.content.is_empty() {
                self.content.push('\n');
            }
            self.content.push_str(&file.url);
            self.tags.push(file.to_tag());
        }
        self
    }

    /// Adds the tag of the file whose URL is the value of this write to an entry.
    #[must_use]
    pub fn holding(mut self, file: Option<&Attachment>) -> Self {
        self.tags.extend(file.map(Attachment::to_tag));
        self
    }

    /// Sets a photo, or removes it. The latest such event counts.
    pub fn photo<'a>(
        topic: impl Into<TopicTag<'a>>,
        of: PhotoOf,
        file: Option<&Attachment>,
        at: UnixMs,
    ) -> Self {
        let mut draft = Self::new(PHOTO_KIND, topic, "", at);
        draft
            .tags
            .push(vec![PHOTO_TAG.to_owned(), of.as_str().to_owned()]);
        draft.holding(file)
    }
}

pub(super) fn of(event: &nostr::event::Event) -> Vec<Attachment> {
    let tags = event.tags.iter().map(|tag| tag.as_slice());
    let mut tags = tags.filter(|tag| Attachment::is_tag(tag));
    if is_post(event.kind.as_u16()) {
        return tags
            .filter_map(Attachment::from_tag)
            .take(POST_FILES_MAX)
            .collect();
    }
    let (Some(only), None) = (tags.next(), tags.next()) else {
        return Vec::new();
    };
    let counts = |file: &Attachment| match PhotoOf::of(event) {
        Some(_) => file.kind() == MediaKind::Picture && file.id.size() <= PHOTO_BYTES_MAX,
        None => event.kind.as_u16() == ENTRY_KIND && file.url == event.content,
    };
    Vec::from_iter(Attachment::from_tag(only).filter(counts))
}

pub(super) fn external(event: &nostr::event::Event) -> Vec<&str> {
    if !is_post(event.kind.as_u16()) {
        return Vec::new();
    }
    let tags = event.tags.iter().map(|tag| tag.as_slice());
    tags.filter_map(Attachment::external_url)
        .take(POST_FILES_MAX)
        .collect()
}

/// A post's text without the lines at its end that are the URL of one of its files.
pub fn without_urls<'a, 'b>(
    mut text: &'a str,
    urls: impl Iterator<Item = &'b str> + Clone,
) -> &'a str {
    loop {
        let (rest, last) = text.rsplit_once('\n').unwrap_or(("", text));
        if !urls.clone().any(|url| url == last) {
            return text;
        }
        text = rest;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        entry::{EntryKey, EntryValue, Hlc},
        event::{AuthorId, SignedEvent},
        file::{Digest, FileId, MediaType},
        topic::TopicKeys,
    };

    fn file(n: u8) -> Attachment {
        let bytes = [0xff, 0xd8, 0xff, n];
        let digest = Digest::of(&bytes).expect("a file");
        Attachment {
            dimensions: Some((4, 3)),
            ..Attachment::new(&digest, MediaType::sniff(&bytes), "a.jpg")
        }
    }

    fn topic() -> TopicKeys {
        TopicKeys::public("lobby".parse().expect("a name"))
    }

    fn signed(draft: Draft) -> SignedEvent {
        draft
            .signed(AuthorId([1; 32]), |_| [0; 64])
            .expect("an event")
    }

    #[test]
    fn a_post_names_up_to_ten_files_and_hides_their_urls() {
        let files = Vec::from_iter((0..11).map(file));
        let post =
            |text, files| signed(Draft::post(topic().tag(), text, UnixMs(1)).with_files(files));
        assert_eq!(post("", &files).files(), files[..10]);
        for text in ["look\n\nat this", ""] {
            let event = post(text, &files[..2]);
            assert!(
                event
                    .content()
                    .ends_with(&format!("{}\n{}", files[0].url, files[1].url))
            );
            assert_eq!(
                without_urls(event.content(), files.iter().map(|file| file.url.as_str())),
                text
            );
        }
    }

    #[test]
    fn a_post_names_up_to_ten_files_on_other_servers() {
        let urls = Vec::from_iter((0..11).map(|n| format!("https://a.example/{n}")));
        let mut draft = Draft::post(topic().tag(), "", UnixMs(1)).with_files(&[file(1)]);
        let tag = |url| vec!["imeta".to_owned(), format!("url {url}")];
        draft.tags.extend(urls.iter().map(tag));
        let event = signed(draft);
        assert_eq!(event.external_files(), urls[..10]);
        assert_eq!(event.files(), [file(1)]);
    }

    #[test]
    fn a_write_holds_a_file_if_its_value_is_the_url_of_its_only_tag() {
        let one = file(1);
        let key = EntryKey::new("manual").expect("a key");
        let write = |value: &str| {
            let value = EntryValue::Text(value.into());
            Draft::entry(topic().tag(), &key, Some(&value), Hlc::default(), None)
                .holding(Some(&one))
        };
        assert_eq!(signed(write(&one.url)).files(), std::slice::from_ref(&one));
        assert!(signed(write(&one.url)).entry().is_some());
        assert_eq!(signed(write("other")).files(), []);
        assert_eq!(signed(write(&one.url).holding(Some(&file(2)))).files(), []);
    }

    #[test]
    fn a_photo_is_a_small_picture_or_nothing() {
        let photo = |file: Option<&Attachment>| {
            signed(Draft::photo(topic().tag(), PhotoOf::Topic, file, UnixMs(1)))
        };
        assert_eq!(photo(Some(&file(1))).files(), [file(1)]);
        assert_eq!(
            (photo(None).photo_of(), photo(None).files()),
            (Some(PhotoOf::Topic), Vec::new())
        );
        let id = FileId::new(file(1).id.hash(), PHOTO_BYTES_MAX + 1).expect("a size");
        assert_eq!(photo(Some(&Attachment { id, ..file(1) })).files(), []);
    }
}

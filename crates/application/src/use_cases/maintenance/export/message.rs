//! The exported form of a message, from which both the pages and `messages.jsonl` are written.
//!
//! It must never hold the signed event. An event still has the text from before an edit, and the event of a quote has a
//! copy of the quoted post even after that was deleted.

use std::collections::BTreeMap;

use kukuri_domain::{AuthorId, EventId, UnixMs, file::MediaKind, is_deceptive, roster::SecretKind};
use kukuri_protocol::json::{time, time_option};
use serde::Serialize;

use crate::views::{AuthorView, ContactView, FileView};

/// The prefixes of an account's key as text (NIP-19, NIP-49), and the least number of characters after them.
const ACCOUNT_KEY_PREFIXES: [&str; 2] = ["nsec1", "ncryptsec1"];
const ACCOUNT_KEY_CHARS_MIN: usize = 58;

/// The text that stands in the place of an invite or a key.
const SECRET_MARKER: &str = "[…]";

#[derive(Serialize)]
pub(super) struct Message {
    /// `None` for a message of a direct message that was written before both people were members, and whose post is not
    /// on this device yet.
    pub(super) id: Option<EventId>,
    #[serde(with = "time")]
    pub(super) at: UnixMs,
    pub(super) author: Person,
    pub(super) text: String,
    /// Whether an invite or a key was removed from the text.
    pub(super) has_secret: bool,
    /// Whether the thief of a device may have written it.
    pub(super) is_doubtful: bool,
    /// Whether it was deleted while a device of its author was lost. Other deleted messages are not exported.
    pub(super) is_deleted: bool,
    pub(super) is_pinned: bool,
    #[serde(with = "time_option")]
    pub(super) edited_at: Option<UnixMs>,
    pub(super) reply_to: Option<Reference>,
    pub(super) quote: Option<Reference>,
    pub(super) reactions: Vec<Reaction>,
    pub(super) files: Vec<File>,
    pub(super) external_files: Vec<String>,
}

impl Message {
    pub(super) fn new(at: UnixMs, author: Person, text: &str) -> Self {
        let redacted = redact(text);
        Self {
            id: None,
            at,
            author,
            has_secret: redacted != text,
            text: redacted,
            is_pinned: false,
            is_doubtful: false,
            is_deleted: false,
            edited_at: None,
            reply_to: None,
            quote: None,
            reactions: Vec::new(),
            files: Vec::new(),
            external_files: Vec::new(),
        }
    }
}

#[derive(Clone, Serialize)]
pub(super) struct Person {
    pub(super) pubkey: AuthorId,
    pub(super) name: String,
    pub(super) is_me: bool,
}

/// The message that a reply or a quote names.
#[derive(Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub(super) enum Reference {
    /// It is not on this device, or must not be shown.
    Missing,
    Here(Original),
}

/// The part of a message that a reply or a quote repeats.
#[derive(Serialize)]
pub(super) struct Original {
    pub(super) id: EventId,
    #[serde(with = "time")]
    pub(super) at: UnixMs,
    pub(super) author: Person,
    pub(super) text: String,
    /// Only a quote repeats the files.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) files: Vec<File>,
    /// Whether the pages of this topic also show it as a message of its own.
    #[serde(skip)]
    pub(super) is_in_pages: bool,
    /// The page that shows it there. `pages` fills this in.
    #[serde(skip)]
    pub(super) page: Option<String>,
}

#[derive(Serialize)]
pub(super) struct Reaction {
    pub(super) content: String,
    pub(super) count: u32,
    pub(super) by: Vec<Person>,
}

#[derive(Serialize)]
pub(super) struct File {
    pub(super) name: String,
    pub(super) size: u64,
    pub(super) alt: Option<String>,
    #[serde(flatten)]
    pub(super) saved: SavedFile,
    #[serde(skip)]
    pub(super) view: FileView,
}

impl From<FileView> for File {
    fn from(view: FileView) -> Self {
        Self {
            name: if has_secret(&view.name) {
                "file"
            } else {
                &view.name
            }
            .to_owned(),
            size: view.size,
            alt: view.alt.as_deref().map(redact),
            saved: SavedFile::default(),
            view,
        }
    }
}

/// The paths of a file and its preview, relative to the topic's folder. Each is `None` if it was not saved.
#[derive(Clone, Default, Serialize)]
pub(super) struct SavedFile {
    pub(super) path: Option<String>,
    pub(super) preview: Option<String>,
    /// The preview's width and height.
    #[serde(skip)]
    pub(super) dimensions: Option<(u32, u32)>,
    /// Whether the pages play it as audio or as video. `None` if they only link to it.
    #[serde(skip)]
    pub(super) player: Option<MediaKind>,
}

/// The names under which the user sees people.
pub(super) struct Names {
    me: AuthorId,
    contacts: BTreeMap<AuthorId, ContactView>,
}

impl Names {
    pub(super) fn new(me: AuthorId, contacts: Vec<ContactView>) -> Self {
        let contacts = contacts
            .into_iter()
            .map(|it| (it.author.pubkey, it))
            .collect();
        Self { me, contacts }
    }

    /// Names an author by the user's nickname for them, or else by their own name.
    ///
    /// Anybody can choose any name. So the start of the key is appended for a stranger, and for a contact who shares
    /// their name with another.
    pub(super) fn person(&self, author: &AuthorView) -> Person {
        let pubkey = author.pubkey;
        let is_me = pubkey == self.me;
        let contact = self.contacts.get(&pubkey);
        let nickname = contact.and_then(|it| it.nickname.as_ref());
        let name = nickname.or(author.name.as_ref());
        let name = match name.map(|name| name.replace(is_deceptive, "")) {
            Some(name) if is_me || contact.is_some_and(|it| !it.has_namesake) => name,
            Some(name) => format!("{name} ({})", pubkey.short()),
            None => pubkey.short(),
        };
        Person {
            pubkey,
            name,
            is_me,
        }
    }
}

/// Whether a text holds an invite, a pairing code, an owner key or the key of an account.
pub(super) fn has_secret(text: &str) -> bool {
    redact(text) != text
}

/// Replaces each invite, pairing code, owner key and key of an account with [`SECRET_MARKER`].
pub(super) fn redact(text: &str) -> String {
    let mut redacted = SecretKind::redact(text, SECRET_MARKER);
    for prefix in ACCOUNT_KEY_PREFIXES {
        let mut from = 0;
        while let Some(start) = redacted[from..].find(prefix).map(|at| from + at) {
            from = start + prefix.len();
            let rest = redacted[from..].bytes();
            let length = rest.take_while(u8::is_ascii_alphanumeric).count();
            if length >= ACCOUNT_KEY_CHARS_MIN {
                redacted.replace_range(start..from + length, SECRET_MARKER);
                from = start;
            }
        }
    }
    redacted
}

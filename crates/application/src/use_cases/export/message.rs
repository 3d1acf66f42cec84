//! A message as the pages and `messages.jsonl` have it.
//!
//! Must never hold the signed event, which keeps the text from before an edit and a copy of a quoted post.

use std::collections::BTreeMap;

use kukuri_domain::{AuthorId, EventId, UnixMs, is_deceptive, roster::SecretKind};
use kukuri_protocol::json::{time, time_option};
use serde::Serialize;

use crate::views::{AuthorView, ContactView, FileView};

/// The prefixes of an account's key as text (NIP-19, NIP-49), and the least number of characters after them.
const ACCOUNT_KEY_PREFIXES: [&str; 2] = ["nsec1", "ncryptsec1"];
const ACCOUNT_KEY_CHARS_MIN: usize = 58;

#[derive(Serialize)]
pub(super) struct Message {
    /// `None` for a first line of a talk whose post has not arrived.
    pub(super) id: Option<EventId>,
    #[serde(with = "time")]
    pub(super) at: UnixMs,
    pub(super) author: Person,
    pub(super) text: String,
    /// Whether the text was left out because it holds an invite or a key.
    pub(super) has_secret: bool,
    pub(super) is_doubtful: bool,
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
        let has_secret = has_secret(text);
        Self {
            id: None,
            at,
            author,
            text: if has_secret { "" } else { text }.to_owned(),
            has_secret,
            is_doubtful: false,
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
#[derive(Clone, Serialize)]
#[serde(tag = "state", rename_all = "snake_case")]
pub(super) enum Reference {
    /// It is not on this device, or must not be shown.
    Missing,
    Here {
        id: EventId,
        #[serde(with = "time")]
        at: UnixMs,
        author: Person,
        text: String,
        /// Whether the pages of this topic have it.
        #[serde(skip)]
        is_linked: bool,
    },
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
            alt: view.alt.clone().filter(|alt| !has_secret(alt)),
            saved: SavedFile::default(),
            view,
        }
    }
}

/// Where a file and its preview lie, below the topic's folder.
#[derive(Clone, Default, Serialize)]
pub(super) struct SavedFile {
    pub(super) path: Option<String>,
    pub(super) preview: Option<String>,
    /// The preview's width and height.
    #[serde(skip)]
    pub(super) dimensions: Option<(u32, u32)>,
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

    /// Anybody can take any name, so strangers and namesakes get the start of their key.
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
    let is_key = |rest: &str| {
        rest.bytes().take_while(u8::is_ascii_alphanumeric).count() >= ACCOUNT_KEY_CHARS_MIN
    };
    let mut prefixes = ACCOUNT_KEY_PREFIXES.into_iter();
    SecretKind::in_text(text).is_some()
        || prefixes.any(|prefix| text.split(prefix).skip(1).any(is_key))
}

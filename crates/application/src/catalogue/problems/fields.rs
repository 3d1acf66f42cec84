//! Formats the values that the text of a problem or a remedy names, such as the `{topic}` in "you have not joined
//! {topic}".
//!
//! Every type that a row of the catalogue has as a field must implement [`Field`].

use kukuri_domain::{EntryKey, EventId, EventRef, PeerId, TopicName, TopicRef, roster::SecretKind};
use serde::{Deserialize, Serialize};

use super::Remedy;
use crate::{
    catalogue::Language,
    ports::{KeyStore, RelayError},
};

/// A value that a text of the catalogue can name.
pub(super) trait Field {
    fn text(&self, language: Language) -> String;
}

/// Implements [`Field`] for types that read the same in every language.
macro_rules! fields {
    ($($($type:ty),* => $text:expr;)*) => {$($(
        impl Field for $type {
            fn text(&self, _: Language) -> String {
                $text(self).to_string()
            }
        }
    )*)*};
}

fields! {
    String, u16, u32, u64, usize, i64, EventRef, TopicName, TopicRef => std::convert::identity;
    EventId, PeerId => Self::short;
    EntryKey => |key: &EntryKey| key.as_str().escape_debug().collect::<String>();
    KeyStore => |store: &KeyStore| store.code();
}

impl Field for Box<Remedy> {
    fn text(&self, language: Language) -> String {
        self.words().get(language).to_owned()
    }
}

/// Topics to choose from, such as "#family or @ken".
impl Field for Vec<TopicName> {
    fn text(&self, language: Language) -> String {
        let names = Vec::from_iter(self.iter().map(|name| TopicRef::from(name).to_string()));
        names.join(match language {
            Language::English => " or ",
            Language::Japanese => " か ",
        })
    }
}

impl Field for RelayError {
    fn text(&self, language: Language) -> String {
        self.words().get(language).to_owned()
    }
}

/// A kind of secret text that a user may paste in the wrong place.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MisplacedSecret {
    /// A ticket for a private topic.
    Ticket,
    /// A ticket for a device.
    DeviceTicket,
    /// The owner key of a private topic.
    OwnerKey,
}

impl From<SecretKind> for MisplacedSecret {
    fn from(kind: SecretKind) -> Self {
        match kind {
            SecretKind::Ticket => Self::Ticket,
            SecretKind::Pairing => Self::DeviceTicket,
            SecretKind::OwnerKey => Self::OwnerKey,
        }
    }
}

impl Field for MisplacedSecret {
    fn text(&self, language: Language) -> String {
        let (kind, japanese) = match self {
            Self::Ticket => (SecretKind::Ticket, "非公開トピックへの招待"),
            Self::DeviceTicket => (SecretKind::Pairing, "ペアリングコード"),
            Self::OwnerKey => (SecretKind::OwnerKey, "非公開トピックの所有者の鍵"),
        };
        match language {
            Language::English => kind.to_string(),
            Language::Japanese => japanese.to_owned(),
        }
    }
}

//! Links to public topics and to their posts.
//!
//! Owns their text. Must never name a private topic: a link has no secret, and anybody may follow it.

use std::{fmt, str::FromStr};

use nostr::nips::nip19::ToBech32 as _;
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};
use thiserror::Error;

use super::{TopicId, TopicKeys, TopicName};
use crate::id::{AuthorId, EventId};

const PREFIX: &str = "kukuri:topic/";

/// Also `.`, `_` and `~` are encoded, which mail programs and Markdown would interpret.
const ENCODED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-');

/// A link to a public topic. It reads the same in capitals, as a QR code has it, and within
/// a sentence.
///
/// ```text
/// kukuri:topic/NAME/ID          the plain topic; ID is its id in hex
/// kukuri:topic/NAME/npub1…      the topic with this founder
/// kukuri:topic/NAME/…/note1…    either, at one post
/// ```
///
/// Every link is longer than a name may be, so versions without links join nothing by it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TopicLink {
    /// The name from which the topic's keys derive. It may be in an [earlier form](TopicName::kept).
    pub name: TopicName,
    /// The founder whom the reader is asked to follow.
    pub founder: Option<AuthorId>,
    /// The post to show.
    pub post: Option<EventId>,
}

/// A text is no link to a topic: a part is missing or damaged, or the id does not fit the name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
#[error("not a whole link to a topic")]
pub struct TopicLinkError;

impl TopicLink {
    /// The id of the plain topic.
    pub fn id(&self) -> TopicId {
        TopicKeys::public(self.name.clone()).id
    }

    /// Whether a text has the start of a link in it, whole or not.
    pub fn is_begun_in(text: &str) -> bool {
        text.to_ascii_lowercase().contains(PREFIX)
    }

    fn parse(text: &str) -> Option<Self> {
        let text = text.to_ascii_lowercase();
        let (name, rest) = text.split_once(PREFIX)?.1.split_once('/')?;
        let keys = rest
            .split(|c: char| !c.is_ascii_alphanumeric() && c != '/')
            .next()?;
        let mut parts = keys.trim_end_matches('/').split('/');
        let name = percent_decode_str(name).decode_utf8().ok()?;
        let name = TopicName::kept(&name).ok()?;
        let founder = match parts.next()? {
            key if key.starts_with("npub1") => Some(AuthorId::parse(key).ok()?),
            id if id.parse::<TopicId>().ok()? == TopicKeys::public(name.clone()).id => None,
            _ => return None,
        };
        let post = parts.next().map(EventId::parse).transpose().ok()?;
        parts.next().is_none().then_some(Self {
            name,
            founder,
            post,
        })
    }
}

impl FromStr for TopicLink {
    type Err = TopicLinkError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        Self::parse(text).ok_or(TopicLinkError)
    }
}

impl fmt::Display for TopicLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = utf8_percent_encode(self.name.as_str(), ENCODED);
        match self.founder {
            Some(founder) => write!(f, "{PREFIX}{name}/{}", founder.npub())?,
            None => write!(f, "{PREFIX}{name}/{}", self.id())?,
        }
        let Some(post) = self.post else {
            return Ok(());
        };
        match nostr::event::EventId::from_byte_array(post.0).to_bech32() {
            Ok(note) => write!(f, "/{note}"),
            Err(never) => match never {},
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::{limits::TOPIC_NAME_CHARS_MAX, patterns::matching};

    /// The example of NIP-19.
    const NPUB: &str = "npub10elfcs4fr0l0r8af98jlmgdh9c8tcxjvz9qkw038js35mp4dma8qzvjptg";

    fn link(name: &str) -> TopicLink {
        TopicLink {
            name: TopicName::kept(name).expect("a name"),
            founder: None,
            post: None,
        }
    }

    #[test]
    fn a_link_names_a_topic_a_founder_and_a_post() {
        let mut link = link("野鳥 a/b_c-d");
        let start = "kukuri:topic/%E9%87%8E%E9%B3%A5%20a%2Fb%5Fc-d";
        assert_eq!(link.to_string(), format!("{start}/{}", link.id()));
        link.founder = AuthorId::parse(NPUB).ok();
        assert_eq!(link.to_string(), format!("{start}/{NPUB}"));
        link.post = Some(EventId([7; 32]));
        let text = link.to_string();
        assert!(text.starts_with(&format!("{start}/{NPUB}/note1")), "{text}");
        for form in [
            text.to_uppercase(),
            format!(" <{text}/>\n"),
            format!("Join us: {text}."),
            format!("「{text}」に来てね"),
            text,
        ] {
            assert_eq!(form.parse::<TopicLink>(), Ok(link.clone()), "{form}");
        }
    }

    #[test]
    fn a_name_in_an_earlier_form_reaches_the_same_topic() {
        for name in ["☕\u{FE0F}", "＃lobby", "#lobby"] {
            let read: TopicLink = link(name).to_string().parse().expect("a link");
            assert_eq!(read.name.as_str(), name);
        }
    }

    #[test]
    fn a_damaged_link_is_refused() {
        let whole = link("birds").to_string();
        for text in [
            "kukuri:birds".to_owned(),
            "kukuri:topic/birds".to_owned(),
            whole.replace("birds", "brids"),
            whole.replace("birds", "%FF"),
            whole[..whole.len() - 1].to_owned(),
            format!("{whole}/note1qqq"),
            format!("{whole}/{0}/{0}", EventId([7; 32])),
            format!("kukuri:topic/birds/{}", &NPUB[..60]),
            format!("kukuri:topic//{NPUB}"),
        ] {
            assert_eq!(text.parse::<TopicLink>(), Err(TopicLinkError), "{text}");
        }
    }

    proptest! {
        #[test]
        fn parser_topic_link_reads_what_it_writes(text in matching("\\PC{0,80}")) {
            prop_assert!(text.parse::<TopicLink>().is_err());
            if let Ok(link) = format!("{PREFIX}{text}/{NPUB}").parse::<TopicLink>() {
                prop_assert_eq!(link.to_string().parse::<TopicLink>(), Ok(link));
            }
            if let Ok(name) = TopicName::kept(&text) {
                let link = TopicLink { name, founder: None, post: None };
                let written = link.to_string();
                prop_assert!(written.len() > TOPIC_NAME_CHARS_MAX);
                prop_assert_eq!(written.parse::<TopicLink>(), Ok(link));
            }
        }
    }
}

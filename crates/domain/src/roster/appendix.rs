//! The appendix of a ticket, which tells a newcomer the topic's title and its mailbox.
//!
//! It follows the ticket's text without a gap, and has a checksum of its own. A reader that does not know
//! it stops at the ticket's checksum. A wrong appendix must never make its ticket unusable.

use serde::{Deserialize, Serialize};

use crate::{
    codec::encode_body, event::DeviceId, limits::PROPOSED_RELAYS_MAX, relay_url::RelayUrl,
    shared_text::SharedText,
};

/// The longest title that is carried, so that the appendix is no longer than a ticket may be.
const TITLE_BYTES_MAX: usize = 1_024;

/// What a ticket says besides the right to ask. Nothing proves it. The default stands for no appendix.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Appendix {
    /// The device that has made the invite, if it is *kept*: it is in no log, and only that device admits by it.
    pub maker: Option<DeviceId>,
    /// Up to three relays of the maker's mailbox.
    pub relays: Vec<RelayUrl>,
    /// The title that an admin has given the topic.
    pub title: Option<String>,
}

impl Appendix {
    /// Its bytes, without a title that is too long. Returns `None` if it says nothing.
    pub(super) fn encode(&self) -> Option<Vec<u8>> {
        let mut fitting = self.clone();
        fitting.title.take_if(|title| title.len() > TITLE_BYTES_MAX);
        fitting.relays.truncate(PROPOSED_RELAYS_MAX);
        (fitting != Self::default()).then(|| encode_body(&[], &fitting))
    }

    /// Reads its bytes. Returns `None` if they are malformed. Further bytes are left for later versions.
    pub fn decode(bytes: &[u8]) -> Option<Self> {
        let mut appendix: Self = postcard::from_bytes(bytes).ok()?;
        let title = appendix.title.and_then(|it| SharedText::Title.clean(&it));
        appendix.title = title.filter(|title| !title.is_empty());
        (appendix.relays.len() <= PROPOSED_RELAYS_MAX).then_some(appendix)
    }
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*};

    use super::*;
    use crate::{
        event::AuthorId,
        roster::{InviteSecret, SecretKind, Ticket},
        topic::GroupId,
    };

    fn ticket(relays: &[&str]) -> Ticket {
        let relays = relays.iter().map(|url| url.parse().expect("a URL"));
        Ticket {
            secret: InviteSecret::new([1; 32]).expect("a key"),
            group: GroupId([2; 32]),
            name: "home".parse().expect("a name"),
            inviter: AuthorId([3; 32]),
            until: 1_700_600_000,
            once: true,
            peers: Vec::new(),
            appendix: Appendix {
                maker: (relays.len() > 0).then_some(DeviceId([4; 32])),
                title: (relays.len() > 0).then(|| "佐藤家".to_owned()),
                relays: relays.collect(),
            },
        }
    }

    fn text(ticket: &Ticket) -> String {
        ticket.encode(false).expect("a ticket").to_string()
    }

    #[test]
    fn an_appendix_reads_back_however_the_ticket_came() {
        let ticket = ticket(&["wss://one.example", "wss://two.example/secret"]);
        let text = text(&ticket);
        let plain = self::text(&self::ticket(&[]));
        let (first, second) = text.split_at(plain.len());
        assert_eq!(first, plain);
        for form in [
            text.clone(),
            format!("kukuri:{text}").to_uppercase(),
            format!("> {first}\r\n> {second}\r\nSee you there"),
            format!("{text}and more"),
            format!("{plain}\n\nor this one: {text}"),
        ] {
            let read = Ticket::read(&form, false).expect("a ticket");
            assert_eq!((&read.ticket, read.is_cut), (&ticket, false), "{form}");
        }
        assert_eq!(SecretKind::redact(&format!("{text}, ok"), "*"), "*, ok");
    }

    #[test]
    fn a_cut_or_changed_appendix_is_noticed_and_counts_as_none() {
        let plain = ticket(&[]);
        let start = text(&plain).len();
        let text = text(&ticket(&["wss://one.example"]));
        for at in start..text.len() {
            let other = if &text[at..=at] == "b" { "c" } else { "b" };
            let changed = format!("{}{other}{}", &text[..at], &text[at + 1..]);
            for (form, is_cut) in [(&changed[..], true), (&text[..at], at > start)] {
                let read = Ticket::read(form, false).expect("a ticket");
                assert_eq!((&read.ticket, read.is_cut), (&plain, is_cut), "{form}");
            }
        }
        let with_words = format!("{} and more", &text[..start]);
        assert!(!Ticket::read(&with_words, false).expect("a ticket").is_cut);
    }

    #[test]
    fn a_title_that_is_too_long_or_acts_on_a_terminal_is_left_out() {
        for title in ["a".repeat(TITLE_BYTES_MAX + 1), "a\u{1b}[2J".to_owned()] {
            let mut ticket = ticket(&["wss://one.example"]);
            ticket.appendix.title = Some(title);
            let parsed = Ticket::parse(&text(&ticket), false);
            ticket.appendix.title = None;
            assert_eq!(parsed, Ok(ticket));
        }
    }

    #[test]
    fn an_appendix_fits_only_its_own_ticket() {
        let start = text(&ticket(&[])).len();
        let appendix = &text(&ticket(&["wss://one.example"]))[start..];
        let other = Ticket {
            until: 1_700_600_001,
            ..ticket(&[])
        };
        let parsed = Ticket::parse(&(text(&other) + appendix), false);
        assert_eq!(parsed, Ok(other));
    }

    proptest! {
        #[test]
        fn parser_appendix_reads_any_bytes(bytes in vec(any::<u8>(), 0..700)) {
            if let Some(appendix) = Appendix::decode(&bytes) && let Some(again) = appendix.encode() {
                prop_assert_eq!(Appendix::decode(&again), Some(appendix));
            }
        }

        #[test]
        fn parser_appendix_never_spoils_its_ticket(rest in vec(any::<u8>(), 0..700)) {
            let plain = ticket(&[]);
            let text = text(&plain) + &data_encoding::BASE32_NOPAD.encode(&rest);
            prop_assert_eq!(Ticket::parse(&text, false), Ok(plain));
        }
    }
}

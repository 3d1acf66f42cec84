//! Tickets: the text that a newcomer gets from a member.
//!
//! Owns their form and limits. A ticket carries the right to ask, and no secret of the topic. Must
//! never send a newcomer to an address on its own machine.

use std::net::IpAddr;

use serde::{Deserialize, Serialize, de::DeserializeOwned};
use thiserror::Error;
use zeroize::{Zeroize, Zeroizing};

use super::{Appendix, InviteSecret};
use crate::{
    codec::decode_body,
    event::AuthorId,
    limits::{TICKET_ADDRESSES_MAX, TICKET_BYTES_MAX, TICKET_PEERS_MAX},
    peer::{PeerAddress, PeerId, PeerSpec},
    secret_text::{
        self, FindError, PAIRING_PREFIX, Rest, SECRET_TEXT_BYTES_MAX, SecretKind, TICKET_PREFIX,
    },
    topic::{GroupId, TopicName},
};

/// What stands before a ticket in a link.
pub const LINK_SCHEME: &str = "kukuri:";

/// An invitation to a private topic.
///
/// Name and inviter are what the ticket claims. A newcomer believes them when it has read the log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ticket {
    /// Proves to the admitting member that the newcomer has a ticket.
    pub secret: InviteSecret,
    /// The topic.
    pub group: GroupId,
    /// Its name.
    pub name: TopicName,
    /// The person who invites.
    pub inviter: AuthorId,
    /// When the invite ends, in seconds since the Unix epoch; 0 means never.
    pub until: u64,
    /// Whether it is for one person only.
    pub once: bool,
    /// Whom to ask, the inviter's own devices first.
    pub peers: Vec<PeerSpec>,
    /// What it says about the topic's title and mailbox.
    pub appendix: Appendix,
}

/// A ticket as it stood in a text.
#[derive(Debug)]
pub struct ReadTicket {
    /// The ticket.
    pub ticket: Ticket,
    /// The topic's name as the ticket spells it.
    pub spelling: String,
    /// Whether its appendix was cut or changed on the way, and so is missing.
    pub is_cut: bool,
}

/// Why a text is no ticket.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum TicketError {
    /// It does not begin as one.
    #[error("an invite begins with '{TICKET_PREFIX}'")]
    Prefix,
    /// It does not begin as one for another device of the same person.
    #[error("a pairing code begins with '{PAIRING_PREFIX}'")]
    DevicePrefix,
    /// The text holds a secret of another kind.
    #[error("this is {found}, not {wanted}")]
    OtherKind {
        /// What the text holds.
        found: SecretKind,
        /// What the caller asked for.
        wanted: SecretKind,
    },
    /// The text holds different tickets.
    #[error("the text holds more than one invite or code")]
    Several,
    /// The text around the ticket is too long.
    #[error("a text with an invite or a code has at most {SECRET_TEXT_BYTES_MAX} bytes")]
    TextTooLong,
    /// A part is missing or was changed on the way.
    #[error("the invite or code is damaged or incomplete")]
    Damaged,
    /// The text is whole, but what it says is wrong.
    #[error("the invite or code is malformed")]
    Malformed,
    /// More peers or addresses than a ticket may have, or a longer text.
    #[error("the invite or code names more peers or addresses than allowed")]
    TooLong,
    /// An address at which no other machine can be.
    #[error("the invite or code names the address {0}, which is not one of another machine")]
    Address(IpAddr),
}

/// The fields in their order on the way.
#[derive(Serialize, Deserialize)]
struct Body {
    secret: [u8; 32],
    group: [u8; 32],
    /// In any spelling, because every version normalises the name that it reads.
    name: String,
    inviter: AuthorId,
    until: u64,
    once: bool,
    peers: Vec<(PeerId, Vec<PeerAddress>)>,
}

impl Drop for Body {
    fn drop(&mut self) {
        self.secret.zeroize();
    }
}

impl Ticket {
    /// The text to hand over. It is a secret.
    ///
    /// # Errors
    /// Those that a reader would have, so that nobody gets a ticket that fails.
    pub fn encode(&self, is_on_loopback: bool) -> Result<Zeroizing<String>, TicketError> {
        self.encode_spelled(self.name.as_str(), is_on_loopback)
    }

    /// The same with the name in this spelling, such as `Sato Family`. A spelling of another name is left out.
    ///
    /// # Errors
    /// Those of [`encode`](Self::encode).
    pub fn encode_spelled(
        &self,
        spelling: &str,
        is_on_loopback: bool,
    ) -> Result<Zeroizing<String>, TicketError> {
        self.check(is_on_loopback)?;
        let is_same = TopicName::kept(spelling).is_ok_and(|name| name == self.name);
        let name = if is_same {
            spelling
        } else {
            self.name.as_str()
        };
        let peers = self.peers.iter();
        let body = Body {
            secret: *self.secret.expose(),
            group: self.group.0,
            name: name.to_owned(),
            inviter: self.inviter,
            until: self.until,
            once: self.once,
            peers: peers
                .map(|spec| (spec.peer, spec.addresses.clone()))
                .collect(),
        };
        write_with(TICKET_PREFIX, &body, self.appendix.encode().as_deref())
    }

    /// Finds the ticket in a text, such as a mail, a link or the output of a command. Only a node
    /// that `is_on_loopback` itself accepts loopback addresses.
    ///
    /// # Errors
    /// [`TicketError`].
    pub fn parse(text: &str, is_on_loopback: bool) -> Result<Self, TicketError> {
        Ok(Self::read(text, is_on_loopback)?.ticket)
    }

    /// The same, with what only a preview needs.
    ///
    /// # Errors
    /// [`TicketError`].
    pub fn read(text: &str, is_on_loopback: bool) -> Result<ReadTicket, TicketError> {
        let (mut body, rest): (Body, _) = read_with_rest(SecretKind::Ticket, text)?;
        let appendix = match &rest {
            Rest::Appendix(bytes) => Appendix::decode(bytes),
            Rest::Nothing | Rest::Damaged => None,
        };
        let is_cut = appendix.is_none() && rest != Rest::Nothing;
        let peers = std::mem::take(&mut body.peers).into_iter();
        let ticket = Self {
            secret: InviteSecret::new(body.secret).ok_or(TicketError::Malformed)?,
            group: GroupId(body.group),
            name: TopicName::kept(&body.name).map_err(|_| TicketError::Malformed)?,
            inviter: body.inviter,
            until: body.until,
            once: body.once,
            peers: peers
                .map(|(peer, addresses)| PeerSpec { peer, addresses })
                .collect(),
            appendix: appendix.unwrap_or_default(),
        };
        ticket.check(is_on_loopback)?;
        Ok(ReadTicket {
            ticket,
            spelling: body.name.clone(),
            is_cut,
        })
    }

    fn check(&self, is_on_loopback: bool) -> Result<(), TicketError> {
        let is_too_long = |peer: &PeerSpec| peer.addresses.len() > TICKET_ADDRESSES_MAX;
        if self.peers.len() > TICKET_PEERS_MAX || self.peers.iter().any(is_too_long) {
            return Err(TicketError::TooLong);
        }
        let mut addresses = self.peers.iter().flat_map(|peer| &peer.addresses);
        addresses.try_for_each(|address| check_address(address, is_on_loopback))
    }

    /// Whether a ticket can name this address.
    pub fn may_name(address: &PeerAddress, is_on_loopback: bool) -> bool {
        check_address(address, is_on_loopback).is_ok()
    }
}

/// A ticket as text.
pub(super) fn write(prefix: &str, body: &impl Serialize) -> Result<Zeroizing<String>, TicketError> {
    write_with(prefix, body, None)
}

fn write_with(
    prefix: &str,
    body: &impl Serialize,
    appendix: Option<&[u8]>,
) -> Result<Zeroizing<String>, TicketError> {
    // Room for all at once: a growing buffer would leave copies of the secret behind.
    let mut room = Zeroizing::new([0; TICKET_BYTES_MAX - secret_text::CHECK_BYTES]);
    // Writing fails only when the buffer is full.
    let bytes = postcard::to_slice(body, &mut *room).map_err(|_| TicketError::TooLong)?;
    Ok(secret_text::encode_with(prefix, bytes, appendix))
}

/// Finds a ticket of the `wanted` kind in a text and decodes its fields.
pub(super) fn read<B: DeserializeOwned>(wanted: SecretKind, text: &str) -> Result<B, TicketError> {
    Ok(read_with_rest(wanted, text)?.0)
}

fn read_with_rest<B: DeserializeOwned>(
    wanted: SecretKind,
    text: &str,
) -> Result<(B, Rest), TicketError> {
    let (bytes, rest) = secret_text::find_with_rest(wanted, text).map_err(|error| match error {
        FindError::Missing if wanted == SecretKind::Pairing => TicketError::DevicePrefix,
        FindError::Missing => TicketError::Prefix,
        FindError::Damaged => TicketError::Damaged,
        FindError::TooLong => TicketError::TooLong,
        FindError::TextTooLong => TicketError::TextTooLong,
        FindError::Several => TicketError::Several,
        FindError::OtherKind(found) => TicketError::OtherKind { found, wanted },
    })?;
    // `decode_body` has only this one error.
    let body = decode_body(&bytes).map_err(|_| TicketError::Malformed)?;
    Ok((body, rest))
}

pub(super) fn check_address(
    address: &PeerAddress,
    is_on_loopback: bool,
) -> Result<(), TicketError> {
    match address {
        PeerAddress::Ip(address) => {
            let ip = address.ip().to_canonical();
            let is_allowed = is_on_loopback && ip.is_loopback();
            if is_allowed || is_of_another_machine(ip) {
                Ok(())
            } else {
                Err(TicketError::Address(ip))
            }
        }
        // What cannot be written in the configuration is no relay either.
        PeerAddress::Relay(url) => match url.parse() {
            Ok(PeerAddress::Relay(_)) => Ok(()),
            _ => Err(TicketError::Malformed),
        },
    }
}

/// Whether a newcomer can meet somebody else there. Addresses of private networks are right on the
/// same LAN.
fn is_of_another_machine(ip: IpAddr) -> bool {
    let is_link_local = match ip {
        IpAddr::V4(ip) => ip.is_link_local() || ip.is_broadcast(),
        IpAddr::V6(ip) => ip.is_unicast_link_local(),
    };
    !is_link_local && !ip.is_loopback() && !ip.is_multicast() && !ip.is_unspecified()
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*};

    use super::*;
    use crate::patterns::matching;

    const PEER: PeerId = PeerId([7; 32]);

    fn ticket(addresses: &[&str]) -> Ticket {
        let addresses = addresses.iter().map(|address| address.parse());
        Ticket {
            secret: InviteSecret::new([1; 32]).expect("a key"),
            group: GroupId([2; 32]),
            name: "home".parse().expect("a name"),
            inviter: AuthorId([3; 32]),
            until: 1_700_600_000,
            once: true,
            peers: vec![PeerSpec {
                peer: PEER,
                addresses: addresses.collect::<Result<_, _>>().expect("addresses"),
            }],
            appendix: Appendix::default(),
        }
    }

    fn text(ticket: &Ticket) -> String {
        ticket.encode(false).expect("within the limits").to_string()
    }

    #[test]
    fn a_ticket_reads_back_however_it_came() {
        let ticket = ticket(&["192.168.1.4:4001", "https://relay.example"]);
        let text = text(&ticket);
        assert!(text.starts_with("kukuri1") && text.is_ascii());
        let (first, second) = text.split_at(60);
        let forms = [
            text.clone(),
            text.to_uppercase(),
            format!(" {first}\r\n {second}\n"),
            format!("kukuri:{text}"),
            format!("KUKURI:{text}\n").to_uppercase(),
            format!("kukuri:{}", text.to_uppercase()),
        ];
        for form in forms {
            assert_eq!(Ticket::parse(&form, false), Ok(ticket.clone()), "{form}");
        }
    }

    #[test]
    fn a_spelled_name_reads_as_the_same_ticket_in_released_versions() {
        /// The body as all versions up to 0.4.0 read it.
        type Released = (
            [u8; 32],
            [u8; 32],
            TopicName,
            AuthorId,
            u64,
            bool,
            Vec<(PeerId, Vec<PeerAddress>)>,
        );

        let ticket = ticket(&["192.168.1.4:4001"]);
        for (spelling, expected) in [("HoMe", "HoMe"), ("Your Bank", "home")] {
            let text = ticket.encode_spelled(spelling, false).expect("a ticket");
            let parsed = Ticket::read(&text, false).expect("a ticket");
            assert_eq!((&parsed.ticket, &parsed.spelling[..]), (&ticket, expected));
            let released: Released = read(SecretKind::Ticket, &text).expect("readable");
            assert_eq!(released.2, ticket.name);
        }
    }

    #[test]
    fn every_changed_character_is_noticed() {
        let text = text(&ticket(&["192.168.1.4:4001"]));
        for at in 0..text.len() {
            let other = if &text[at..=at] == "a" { "b" } else { "a" };
            let changed = format!("{}{other}{}", &text[..at], &text[at + 1..]);
            let expected = if at < TICKET_PREFIX.len() {
                TicketError::Prefix
            } else {
                TicketError::Damaged
            };
            assert_eq!(Ticket::parse(&changed, false), Err(expected), "{changed}");
            assert!(Ticket::parse(&text[..at], false).is_err());
        }
    }

    #[test]
    fn no_ticket_leads_to_the_own_machine() {
        let addresses = [
            "127.0.0.1:1",
            "[::1]:1",
            "[::ffff:127.0.0.1]:1",
            "0.0.0.0:1",
            "[::]:1",
            "169.254.1.1:1",
            "[fe80::1]:1",
            "224.0.0.251:1",
            "[ff02::fb]:1",
            "255.255.255.255:1",
        ];
        for address in addresses {
            let ticket = ticket(&[address]);
            let refused = ticket.encode(false);
            assert!(matches!(refused, Err(TicketError::Address(_))), "{address}");
        }
        let local = ticket(&["127.0.0.1:1", "[::1]:1"]);
        let text = local.encode(true).expect("the node is there itself");
        assert_eq!(Ticket::parse(&text, true), Ok(local));
        let refused = Ticket::parse(&text, false);
        let localhost = "127.0.0.1".parse().expect("an address");
        assert_eq!(refused, Err(TicketError::Address(localhost)));
    }

    #[test]
    fn a_ticket_has_room_for_five_peers_with_two_addresses() {
        let mut full = ticket(&["1.1.1.1:1", "[2001:db8::1]:1"]);
        full.peers = vec![full.peers[0].clone(); 5];
        assert_eq!(Ticket::parse(&text(&full), false), Ok(full.clone()));
        full.peers.push(full.peers[0].clone());
        assert_eq!(full.encode(false).err(), Some(TicketError::TooLong));
        let many = ticket(&["1.1.1.1:1", "1.1.1.1:2", "1.1.1.1:3"]);
        assert_eq!(many.encode(false).err(), Some(TicketError::TooLong));
        let long = ticket(&[&format!("https://{}", "x".repeat(2_000))]);
        assert_eq!(long.encode(false).err(), Some(TicketError::TooLong));
        let endless = format!("{TICKET_PREFIX}{}", "a".repeat(10_000));
        assert_eq!(Ticket::parse(&endless, false), Err(TicketError::TooLong));
    }

    proptest! {
        #[test]
        fn parser_ticket_takes_any_text(
            text in matching("\\PC{0,200}"),
            // Some are short, so that they fill what is missing below.
            bytes in prop_oneof![vec(any::<u8>(), 0..300), vec(0..2_u8, 0..5)],
        ) {
            prop_assert!(Ticket::parse(&text, false).is_err());
            // With the right hash, so that the fields are read.
            let start = [&[1; 64][..], &[4], b"home", &[3; 32]].concat();
            for body in [bytes.clone(), [start, bytes].concat()] {
                let text = secret_text::encode(TICKET_PREFIX, &body);
                if let Ok(ticket) = Ticket::parse(&text, false) {
                    let again = ticket.encode(false).expect("it was within the limits");
                    prop_assert_eq!(Ticket::parse(&again, false), Ok(ticket));
                }
            }
        }
    }
}

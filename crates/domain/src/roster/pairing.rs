//! The ticket with which another device becomes the same person.
//!
//! Owns its form, and the proof that a device has it. A device that has the ticket while it is open can get the
//! identity of the person. Must never be shown unless its user asks for it.

use serde::{Deserialize, Serialize};
use zeroize::{Zeroize, Zeroizing};

use super::{
    ticket::{self, TicketError, check_address},
    words::{hash_slowly, safety_word},
};
use crate::{
    event::AuthorId,
    limits::PAIRING_ADDRESSES_MAX,
    peer::{PeerAddress, PeerId, PeerSpec},
    secret_text::{PAIRING_PREFIX, SecretKind},
};

/// The random bytes of a ticket's secret. The other bytes are a tag of the provider's identity.
const RANDOM_BYTES: usize = 24;

/// Context of that tag for BLAKE3 `derive_key`.
const PERSON_TAG: &str = "kukuri v1 pairing ticket person";

/// Context of the key of an account proof for BLAKE3 `derive_key`.
const ACCOUNT_PROOF: &str = "kukuri v1 pairing account proof";

/// The salt of the three words that both devices show.
const WORDS_SALT: &[u8; 16] = b"kukuri v1 paired";

/// An invitation to a device of the same person.
#[derive(derive_more::Debug, Clone, PartialEq, Eq)]
#[debug("PairingTicket {{ provider: {provider:?}, until: {until:?}, .. }}")]
pub struct PairingTicket {
    /// Proves that a device has the ticket.
    pub secret: Zeroizing<[u8; 32]>,
    /// Who waits for the device.
    pub provider: PeerSpec,
    /// When it ends, in seconds since the Unix epoch.
    pub until: u64,
}

/// The fields in their order on the way.
#[derive(Serialize, Deserialize)]
struct Body {
    secret: [u8; 32],
    peer: PeerId,
    addresses: Vec<PeerAddress>,
    until: u64,
}

impl Drop for Body {
    fn drop(&mut self) {
        self.secret.zeroize();
    }
}

impl PairingTicket {
    /// A ticket of `person`. Its secret is the first 24 bytes of `random`, and a tag for
    /// [`is_from`](Self::is_from).
    pub fn new(person: AuthorId, random: &[u8; 32], provider: PeerSpec, until: u64) -> Self {
        let mut secret = Zeroizing::new(*random);
        let tag = person_tag(person, random);
        secret[RANDOM_BYTES..].copy_from_slice(&tag[RANDOM_BYTES..]);
        Self {
            secret,
            provider,
            until,
        }
    }

    /// Whether the provider says that it is this person. So a used profile refuses a stranger's ticket before
    /// the provider adds it. The tickets of earlier versions are from nobody.
    pub fn is_from(&self, person: AuthorId) -> bool {
        self.secret[RANDOM_BYTES..] == person_tag(person, &self.secret)[RANDOM_BYTES..]
    }

    /// The text to hand over. It is a secret.
    ///
    /// # Errors
    /// Those that a reader would have.
    pub fn encode(&self, is_on_loopback: bool) -> Result<Zeroizing<String>, TicketError> {
        self.check(is_on_loopback)?;
        let body = Body {
            secret: *self.secret,
            peer: self.provider.peer,
            addresses: self.provider.addresses.clone(),
            until: self.until,
        };
        ticket::write(PAIRING_PREFIX, &body)
    }

    /// Finds the ticket in a text, such as a message or the output of a command. Only a device that
    /// `is_on_loopback` itself accepts loopback addresses.
    ///
    /// # Errors
    /// [`TicketError`].
    pub fn parse(text: &str, is_on_loopback: bool) -> Result<Self, TicketError> {
        let mut body: Body = ticket::read(SecretKind::Pairing, text)?;
        let ticket = Self {
            secret: body.secret.into(),
            provider: PeerSpec {
                peer: body.peer,
                addresses: std::mem::take(&mut body.addresses),
            },
            until: body.until,
        };
        ticket.check(is_on_loopback)?;
        Ok(ticket)
    }

    fn check(&self, is_on_loopback: bool) -> Result<(), TicketError> {
        let addresses = &self.provider.addresses;
        if addresses.len() > PAIRING_ADDRESSES_MAX {
            return Err(TicketError::TooLong);
        }
        let mut addresses = addresses.iter();
        addresses.try_for_each(|address| check_address(address, is_on_loopback))
    }

    /// What the guest shows the provider. It is bound to both endpoints, so nobody can pass it on.
    pub fn proof(&self, guest: PeerId) -> [u8; 32] {
        let ends = [&b"pair"[..], &guest.0, &self.provider.peer.0].concat();
        *blake3::keyed_hash(&self.secret, &ends).as_bytes()
    }

    /// The proof that this guest already has the secret key of the account. It is valid only with this ticket.
    pub fn account_proof(&self, guest: PeerId, identity: &[u8; 32]) -> [u8; 32] {
        let key = Zeroizing::new(blake3::derive_key(ACCOUNT_PROOF, identity));
        *blake3::keyed_hash(&key, &self.proof(guest)).as_bytes()
    }

    /// The three words that both devices show when this guest uses the ticket. This takes tens of milliseconds on
    /// purpose, so that somebody who has seen the ticket cannot search for an endpoint with the same words.
    pub fn words(&self, guest: PeerId) -> String {
        let mut hash = [0; 6];
        hash_slowly(&self.proof(guest), WORDS_SALT, &mut hash);
        let numbers = hash.as_chunks().0.iter().copied().map(u16::from_be_bytes);
        Vec::from_iter(numbers.map(u64::from).map(safety_word)).join(" ")
    }

    /// Whether `proof` is that of this guest. Takes the same time for every wrong one.
    pub fn is_proved(&self, guest: PeerId, proof: [u8; 32]) -> bool {
        blake3::Hash::from(proof) == blake3::Hash::from(self.proof(guest))
    }
}

fn person_tag(person: AuthorId, secret: &[u8; 32]) -> [u8; 32] {
    let material = Zeroizing::new([&secret[..RANDOM_BYTES], &person.0[..]].concat());
    blake3::derive_key(PERSON_TAG, &material)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::patterns::matching;

    fn ticket() -> PairingTicket {
        PairingTicket {
            secret: [7; 32].into(),
            provider: PeerSpec {
                peer: PeerId([8; 32]),
                addresses: vec!["192.168.1.4:4001".parse().expect("an address")],
            },
            until: 1_700_000_000,
        }
    }

    #[test]
    fn each_guest_has_three_words_of_its_own() {
        assert_eq!(ticket().words(PeerId([1; 32])), "invite cabbage page");
        assert_eq!(ticket().words(PeerId([2; 32])), "dream yacht record");
    }

    #[test]
    fn it_reads_back_however_it_came() {
        let text = ticket().encode(false).expect("it fits");
        let (first, second) = text.split_at(50);
        for form in [
            text.to_string(),
            text.to_uppercase(),
            format!("{first}\r\n{second}\n"),
        ] {
            assert_eq!(PairingTicket::parse(&form, false), Ok(ticket()), "{form}");
        }
        let parse = |text: &str| PairingTicket::parse(text, false);
        assert_eq!(parse(&text[..text.len() - 1]), Err(TicketError::Damaged));
        assert_eq!(parse("four words of mine"), Err(TicketError::DevicePrefix));
        assert!(!format!("{:?}", ticket()).contains("7, 7"));
    }

    #[test]
    fn an_address_on_the_own_machine_is_for_trials() {
        let mut ticket = ticket();
        ticket.provider.addresses = vec!["127.0.0.1:1".parse().expect("an address")];
        assert!(ticket.encode(false).is_err());
        let text = ticket.encode(true).expect("a trial");
        assert!(PairingTicket::parse(&text, false).is_err());
        assert_eq!(PairingTicket::parse(&text, true), Ok(ticket));
    }

    #[test]
    fn a_proof_is_for_one_guest_and_one_host() {
        let ticket = ticket();
        let mut other = ticket.clone();
        other.provider.peer = PeerId([9; 32]);
        let [a, b] = [1, 2].map(|n| PeerId([n; 32]));
        assert!(ticket.is_proved(a, ticket.proof(a)));
        assert!(!ticket.is_proved(b, ticket.proof(a)));
        assert_ne!(ticket.proof(a), other.proof(a));
    }

    #[test]
    fn a_ticket_tells_whether_it_is_from_a_person() {
        let [mika, ken] = [1, 2].map(|n| AuthorId([n; 32]));
        let made = PairingTicket::new(mika, &[7; 32], ticket().provider, 1);
        let text = made.encode(false).expect("it fits");
        let read = PairingTicket::parse(&text, false).expect("a ticket");
        assert!(read.is_from(mika) && !read.is_from(ken));
        assert!(!ticket().is_from(mika));
    }

    proptest! {
        #[test]
        fn parser_of_pairing_tickets_survives_everything(
            text in matching("(kukuridevice1)?[a-z2-7]{0,200}|.*")
        ) {
            // Any answer is right here: only a panic fails the test.
            let _ = PairingTicket::parse(&text, true);
        }
    }
}

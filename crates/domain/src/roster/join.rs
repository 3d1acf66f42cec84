//! The statement by which a newcomer enters, and the two signatures that it carries.
//!
//! Owns the claim: the hash that binds invite key, person, member key, device and endpoint to one
//! topic. The person and the invite key sign it as a Nostr event of a kind of its own, so that no
//! such signature can pass for a post. Must never take a `Join` whose claim one of them did not sign.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{InviteKey, MemberKey};
use crate::{
    event::{AuthorId, DeviceId, Draft, SignedEvent},
    peer::PeerId,
    time::UnixMs,
    topic::{GroupId, label},
};

/// Kind of the event whose signature proves a claim: ephemeral (NIP-01), and never sent.
pub const CLAIM_KIND: u16 = 20_479;

/// What a newcomer says about itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub struct Claim {
    /// The invite by which it comes.
    pub invite: InviteKey,
    /// Who it is. Posts are signed by this key.
    pub person: AuthorId,
    /// Its first device.
    pub device: DeviceId,
    /// The endpoint of that device.
    pub endpoint: PeerId,
}

impl Claim {
    /// The event that the person and the invite key sign, for the topic `group` and the key `member`.
    pub fn draft(&self, group: GroupId, member: MemberKey) -> Draft {
        let mut hasher = blake3::Hasher::new_derive_key(label::CLAIM);
        let parts = [
            &group.0,
            &self.invite.0,
            &self.person.0,
            &member.0,
            &self.device.0,
            &self.endpoint.0,
        ];
        for part in parts {
            hasher.update(part);
        }
        Draft {
            kind: CLAIM_KIND,
            tags: Vec::new(),
            content: hasher.finalize().to_hex().to_string(),
            at: UnixMs(0),
        }
    }
}

/// A claim with its proofs.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Join {
    /// What the newcomer says.
    pub claim: Claim,
    /// The person's signature of the claim's event.
    pub by_person: KeySignature,
    /// The invite key's signature of the same event content.
    pub by_invite: KeySignature,
}

impl Join {
    /// Whether the invite key signed the claim. The admitting member checks this first.
    pub fn is_by_invite(&self, group: GroupId, member: MemberKey) -> bool {
        let signer = AuthorId(self.claim.invite.0);
        self.is_signed(group, member, signer, &self.by_invite)
    }

    /// Whether the person signed the claim.
    pub fn is_by_person(&self, group: GroupId, member: MemberKey) -> bool {
        self.is_signed(group, member, self.claim.person, &self.by_person)
    }

    fn is_signed(
        &self,
        group: GroupId,
        member: MemberKey,
        signer: AuthorId,
        signature: &KeySignature,
    ) -> bool {
        let event = self
            .claim
            .draft(group, member)
            .signed(signer, |_| signature.0);
        event.is_ok_and(|event| event.verify().is_ok())
    }
}

/// A BIP-340 signature.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct KeySignature(pub [u8; 64]);

impl KeySignature {
    /// The signature of an event.
    pub fn of(event: &SignedEvent) -> Self {
        Self(*event.as_nostr().sig.as_bytes())
    }
}

/// Two halves, because serde knows arrays of up to 32 places. The bytes are the same.
impl Serialize for KeySignature {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let (halves, _) = self.0.as_chunks::<32>();
        (halves[0], halves[1]).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for KeySignature {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let (first, second) = <([u8; 32], [u8; 32])>::deserialize(deserializer)?;
        let mut bytes = [0; 64];
        bytes[..32].copy_from_slice(&first);
        bytes[32..].copy_from_slice(&second);
        Ok(Self(bytes))
    }
}

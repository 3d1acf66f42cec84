//! The secret keys of a private topic that sign: the owner key, member keys and invite keys.
//!
//! Owns how they sign. Each value is a valid key: making one refuses the few numbers that are none.
//! Must never show a secret, nor sign with one key what another one has to.

use std::fmt;

use nostr::{
    key::{PublicKey, SecretKey},
    nips::nip44,
};
use secp256k1::{Keypair, Secp256k1};
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

use super::{Call, Claim, InviteKey, KeySignature, MemberKey, SignerKey};
use crate::{
    event::{AuthorId, DeviceId, Draft, ShapeError, VerifiedEvent},
    mailbox_address::{Address, Tweak},
    peer::PeerId,
    topic::GroupId,
};

/// What all of them have. The public half is kept, because to compute it takes as long as to sign.
#[derive(Clone, PartialEq, Eq, Zeroize, ZeroizeOnDrop)]
struct Signing {
    secret: [u8; 32],
    public: [u8; 32],
}

impl Signing {
    fn new(secret: [u8; 32]) -> Option<Self> {
        let mut pair = Keypair::from_seckey_slice(&Secp256k1::signing_only(), &secret).ok()?;
        let public = pair.x_only_public_key().0.serialize();
        pair.non_secure_erase();
        Some(Self { secret, public })
    }

    fn sign(&self, draft: Draft) -> Result<VerifiedEvent, ShapeError> {
        let event = draft.signed(AuthorId(self.public), |id| {
            let context = Secp256k1::signing_only();
            let mut pair = Keypair::from_seckey_slice(&context, &self.secret)
                .expect("it was one when this was made");
            let signature = context.sign_schnorr_no_aux_rand(&id.0, &pair);
            pair.non_secure_erase();
            *signature.as_ref()
        })?;
        Ok(event.verify().expect("its own key signed it"))
    }

    fn for_mailbox(&self, group: GroupId) -> Option<RequestSecret> {
        let tweak = Tweak::for_address(group, DeviceId(self.public));
        RequestSecret::new(*tweak.apply_to_secret(&self.secret)?)
    }

    fn call(&self, group: GroupId, endpoint: PeerId) -> Call {
        let event = self.sign(Call::draft(group, endpoint));
        let event = event.expect("a hash is within the limits of an event");
        Call {
            endpoint,
            signer: std::array::from_fn(|place| self.public[place]),
            signature: KeySignature::of(&event.into_signed()),
        }
    }
}

macro_rules! signing_key {
    ($(#[$doc:meta])* $name:ident => $key:ident) => {
        $(#[$doc])*
        #[derive(Clone, PartialEq, Eq)]
        pub struct $name(Signing);

        impl $name {
            /// Takes key bytes; `None` for the few numbers that are no secret key.
            pub fn new(bytes: [u8; 32]) -> Option<Self> {
                Signing::new(bytes).map(Self)
            }

            /// The key bytes. The caller must not log, print or store them in the clear.
            pub fn expose(&self) -> &[u8; 32] {
                &self.0.secret
            }

            /// The public half.
            pub fn key(&self) -> $key {
                $key(self.0.public)
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(concat!(stringify!($name), "(..)"))
            }
        }
    };
}

signing_key! {
    /// The secret half of the owner key. Its holder decides about the topic for ever.
    OwnerSecret => SignerKey
}
signing_key! {
    /// The secret half of a member key.
    MemberSecret => MemberKey
}
signing_key! {
    /// The secret half of an invite key. Its holder can join while the invite is open.
    InviteSecret => InviteKey
}

signing_key! {
    /// The key that writes at the address of an invite key or a member key in the mailbox. Every holder of that key
    /// has it.
    RequestSecret => AuthorId
}

impl OwnerSecret {
    /// Signs a statement of the owner.
    ///
    /// # Errors
    /// [`ShapeError`].
    pub fn sign(&self, draft: Draft) -> Result<VerifiedEvent, ShapeError> {
        self.0.sign(draft)
    }

    /// Signs the call of `endpoint` in the topic `group`.
    pub fn call(&self, group: GroupId, endpoint: PeerId) -> Call {
        self.0.call(group, endpoint)
    }
}

impl MemberSecret {
    /// Signs a statement of this member.
    ///
    /// # Errors
    /// [`ShapeError`].
    pub fn sign(&self, draft: Draft) -> Result<VerifiedEvent, ShapeError> {
        self.0.sign(draft)
    }

    /// Signs the call of `endpoint` in the topic `group`.
    pub fn call(&self, group: GroupId, endpoint: PeerId) -> Call {
        self.0.call(group, endpoint)
    }

    /// Derives the key of [`MemberKey::mailbox_address`].
    pub fn for_calls(&self, group: GroupId) -> Option<RequestSecret> {
        self.0.for_mailbox(group)
    }

    /// The key in hex, to be sealed for another member key (NIP-44).
    pub fn to_text(&self) -> Zeroizing<String> {
        Zeroizing::new(hex::encode(self.expose()))
    }

    /// Reads what [`to_text`](Self::to_text) wrote; `None` for any other text.
    pub fn from_text(text: &str) -> Option<Self> {
        let mut bytes = Zeroizing::new([0; 32]);
        hex::decode_to_slice(text, &mut *bytes).ok()?;
        Self::new(*bytes)
    }

    /// The member key that `sender` sealed for this one; `None` for any other text.
    pub fn open(&self, sealed: &str, sender: AuthorId) -> Option<Self> {
        let secret = SecretKey::from_slice(self.expose()).ok()?;
        let sender = PublicKey::from_byte_array(sender.0);
        let text = Zeroizing::new(nip44::decrypt(&secret, &sender, sealed).ok()?);
        Self::from_text(&text)
    }
}

impl InviteSecret {
    /// The signature by which a newcomer proves that it has the ticket.
    ///
    /// # Errors
    /// [`ShapeError`].
    pub fn sign(
        &self,
        claim: &Claim,
        group: GroupId,
        member: MemberKey,
    ) -> Result<KeySignature, ShapeError> {
        let event = self.0.sign(claim.draft(group, member))?;
        Ok(KeySignature::of(&event.into_signed()))
    }

    /// Derives the key of [`InviteKey::mailbox_address`].
    pub fn for_requests(&self, group: GroupId) -> Option<RequestSecret> {
        self.0.for_mailbox(group)
    }
}

impl MemberKey {
    /// The address at which a call by this key waits: the one that the key would have as a device.
    pub fn mailbox_address(&self, group: GroupId) -> Option<Address> {
        group.mailbox_address(DeviceId(self.0))
    }
}

impl InviteKey {
    /// The address at which a request to join by this invite waits: the one that the key would have as a device.
    pub fn mailbox_address(&self, group: GroupId) -> Option<Address> {
        group.mailbox_address(DeviceId(self.0))
    }
}

impl RequestSecret {
    /// Signs a parcel.
    ///
    /// # Errors
    /// [`ShapeError`].
    pub fn sign(&self, draft: Draft) -> Result<VerifiedEvent, ShapeError> {
        self.0.sign(draft)
    }

    /// Seals a text for `reader` by NIP-44, with a random `nonce`. Returns `None` if `reader` is no key.
    pub fn seal(&self, text: &str, reader: Address, nonce: [u8; 32]) -> Option<String> {
        let secret = SecretKey::from_slice(self.expose()).ok()?;
        let reader = PublicKey::from_byte_array(reader.0);
        nip44::encrypt_with_nonce(&secret, &reader, text, nip44::Nonce::V2(nonce)).ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        event::EventId,
        roster::{Act, Join, Statement},
        time::UnixMs,
    };

    const GROUP: GroupId = GroupId([8; 32]);

    #[test]
    fn each_key_signs_as_itself() {
        let owner = OwnerSecret::new([1; 32]);
        let member = MemberSecret::new([2; 32]);
        let owner = owner.expect("a key");
        let member = member.expect("a key");
        let act = Act::Remove(member.key());
        let draft = Statement::draft(GROUP, &[EventId([7; 32])], &act, UnixMs(0));
        let draft = draft.expect("the right form");
        let event = owner.sign(draft.clone()).expect("within the limits");
        let statement = Statement::read(&event, GROUP).expect("a statement");
        assert_eq!(statement.by(), owner.key());
        let event = member.sign(draft).expect("within the limits");
        let statement = Statement::read(&event, GROUP).expect("a statement");
        assert_eq!(statement.by().0, member.key().0);
    }

    #[test]
    fn an_invite_key_proves_one_claim() {
        let invite = InviteSecret::new([3; 32]).expect("a key");
        let claim = Claim {
            invite: invite.key(),
            person: AuthorId([4; 32]),
            device: DeviceId([5; 32]),
            endpoint: PeerId([6; 32]),
        };
        let member = MemberKey([6; 32]);
        let by_invite = invite.sign(&claim, GROUP, member);
        let join = Join {
            claim,
            by_person: KeySignature([0; 64]),
            by_invite: by_invite.expect("within the limits"),
        };
        assert!(join.is_by_invite(GROUP, member));
        assert!(!join.is_by_invite(GroupId([9; 32]), member));
        assert!(!join.is_by_invite(GROUP, MemberKey([9; 32])));
    }

    #[test]
    fn a_secret_is_a_key_and_is_not_shown() {
        assert_eq!(MemberSecret::new([0; 32]), None);
        assert_eq!(InviteSecret::new([0xff; 32]), None);
        let owner = OwnerSecret::new([1; 32]).expect("a key");
        assert_eq!(format!("{owner:?}"), "OwnerSecret(..)");
    }
}

//! The key schedule: everything that a topic's seed, group id and epoch give.
//!
//! Owns the labels (BLAKE3 `derive_key` contexts). `docs/reference/protocol.md` lists them and
//! golden vectors hold them; a changed label is a different network.

use std::fmt;

use zeroize::{Zeroize, ZeroizeOnDrop};

use super::{Epoch, SwarmId, TopicId, TopicName, Visibility};
use crate::id::AuthorId;

/// Contexts for BLAKE3 `derive_key`, one per derived value.
pub mod label {
    /// Seed of a public topic, from its name.
    pub const PUBLIC_TOPIC_SEED: &str = "kukuri v1 public topic";
    /// Id of the topic on the network, from the key material of an epoch.
    pub const TOPIC_ID: &str = "kukuri v1 topic id";
    /// Secret of the DHT tracker's records.
    pub const TRACKER_SECRET: &str = "kukuri v1 tracker secret";
    /// Key of the members' directory in the DHT.
    pub const DIRECTORY_KEY: &str = "kukuri v1 directory key";
    /// Key of presence tags (mDNS and meet).
    pub const PRESENCE_KEY: &str = "kukuri v1 presence key";
    /// Key that proves membership on sync streams.
    pub const HANDSHAKE_KEY: &str = "kukuri v1 handshake key";
    /// Tag of a private topic's events, from its group id.
    pub const GROUP_TAG: &str = "kukuri v1 group tag";
    /// Hash that a newcomer to a private topic signs.
    pub const CLAIM: &str = "kukuri v1 claim";
    /// Hash by which the secret of an epoch is recognised.
    pub const EPOCH_CHECK: &str = "kukuri v1 epoch check";
    /// Seed of a private topic in one epoch.
    pub const EPOCH_SEED: &str = "kukuri v1 epoch seed";
    /// Key that seals what members of a private topic say, from the key material of an epoch.
    pub const CONTENT_KEY: &str = "kukuri v1 content key";
    /// Id of a private topic in the database, from its group id.
    pub const PRIVATE_TOPIC: &str = "kukuri v1 private topic";
    /// Key by which members of a private topic recognise each other without a common epoch.
    pub const RECOGNITION_KEY: &str = "kukuri v1 recognition key";
    /// Seed of an invite's rendezvous point, from the invite's public key.
    pub const INVITE_SEED: &str = "kukuri v1 invite seed";
    /// Seed of the rendezvous point of a private topic's calls, from its group id and its owner's public key.
    pub const CALLS_SEED: &str = "kukuri v1 calls";
    /// Hash that a caller signs.
    pub const CALL: &str = "kukuri v1 call";
    /// Tweak from a device key to its address in a mailbox, from the group id and that key.
    pub const MAILBOX_ADDRESS: &str = "kukuri v1 mailbox address";
    /// Id of a file server in a topic, from the group id and the server's URL.
    pub const FILE_SERVER: &str = "kukuri v1 file server";
    /// Receipt for all files of a post, from the post's id.
    pub const FILES_RECEIPT: &str = "kukuri v1 files receipt";
    /// One hash of a list of ids.
    pub const LIST_OF_IDS: &str = "kukuri v1 list of ids";
    /// Salt of the owner key that a shared secret gives, from the topic's name.
    pub const SHARED_SECRET: &str = "kukuri v1 shared secret";
}

macro_rules! secret_bytes {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, PartialEq, Eq, Zeroize, ZeroizeOnDrop)]
        pub struct $name([u8; 32]);

        impl $name {
            /// Wraps key bytes.
            pub fn from_bytes(bytes: [u8; 32]) -> Self {
                Self(bytes)
            }

            /// The key bytes. The caller must not log, print or store them in the clear.
            pub fn expose(&self) -> &[u8; 32] {
                &self.0
            }
        }

        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(concat!(stringify!($name), "(..)"))
            }
        }
    };
}

pub(crate) use secret_bytes;

secret_bytes! {
    /// What a topic's keys derive from: public topics take it from the name, private topics
    /// draw it at random.
    Seed
}
secret_bytes! {
    /// Secret that encrypts the tracker's records in the DHT (the `initial_secret` of
    /// `distributed-topic-tracker`).
    TrackerSecret
}
secret_bytes! {
    /// Key from which the slots of the members' directory in the DHT derive: where they are, and
    /// what signs and seals the records in them.
    DirectoryKey
}
secret_bytes! {
    /// Key of the tags by which members recognise each other without naming the topic.
    PresenceKey
}
secret_bytes! {
    /// Key by which two members prove to each other, on a stream, that they share the topic.
    HandshakeKey
}

impl Seed {
    /// One of the values that the key material of an epoch gives.
    pub(crate) fn derived(&self, context: &str, group: GroupId, epoch: Epoch) -> [u8; 32] {
        let mut hasher = blake3::Hasher::new_derive_key(context);
        hasher.update(&self.0);
        hasher.update(&group.0);
        hasher.update(&epoch.0.to_be_bytes());
        *hasher.finalize().as_bytes()
    }
}

/// Tells apart private topics. A circle topic has its founder's key, any other public one all zeros.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
pub struct GroupId(pub [u8; 32]);

/// Everything that a member derives for one topic and epoch.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TopicKeys {
    /// The name, for people and for the events of a public topic.
    pub name: TopicName,
    /// Who may join.
    pub visibility: Visibility,
    /// Which private topic it is.
    pub group: GroupId,
    /// Generation of the keys.
    pub epoch: Epoch,
    /// The topic on this node. It is the same in every epoch.
    pub id: TopicId,
    /// The topic on the network: gossip topic and tracker topic hash.
    pub swarm: SwarmId,
    /// Secret of the tracker's records.
    pub tracker_secret: TrackerSecret,
    /// Key of the members' directory in the DHT.
    pub directory_key: DirectoryKey,
    /// Key of presence tags.
    pub presence_key: PresenceKey,
    /// Key of the proof on sync streams.
    pub handshake_key: HandshakeKey,
}

impl TopicKeys {
    /// Whether it is the private topic that the devices of one person share, which is not shown.
    pub fn is_of_devices(&self) -> bool {
        self.visibility == Visibility::Private && self.name.is_of_devices()
    }

    /// The keys of a public topic. Everybody who knows the name can derive them.
    pub fn public(name: TopicName) -> Self {
        Self::of_name(name, GroupId::default())
    }

    /// The keys of a founder's circle topic ([`crate::circle`]).
    pub fn of_circle(name: TopicName, founder: AuthorId) -> Self {
        Self::of_name(name, GroupId(founder.0))
    }

    /// The founder, if it is a circle topic.
    pub fn founder(&self) -> Option<AuthorId> {
        let is_circle = self.visibility == Visibility::Public && self.group != GroupId::default();
        is_circle.then_some(AuthorId(self.group.0))
    }

    /// The id of a circle topic's plain topic, and of any other topic its own.
    pub fn plain_id(&self) -> TopicId {
        match self.founder() {
            Some(_) => Self::public(self.name.clone()).id,
            None => self.id,
        }
    }

    fn of_name(name: TopicName, group: GroupId) -> Self {
        let seed = Seed(blake3::derive_key(
            label::PUBLIC_TOPIC_SEED,
            name.as_str().as_bytes(),
        ));
        Self::derive(name, Visibility::Public, &seed, group, Epoch(0))
    }

    /// What a member of a private topic has while it knows the secret of no epoch: name, ids and
    /// tag are right. The keys are nobody's, so nothing may go to the network with them.
    pub fn without_epoch(name: TopicName, group: GroupId) -> Self {
        let nobody = Seed([0; 32]);
        Self::derive(name, Visibility::Private, &nobody, group, Epoch(0))
    }

    /// The keys of an invite's rendezvous point, from the invite's public key. They serve only to list and
    /// find members: no gossip topic has them, and the name is a placeholder.
    pub fn of_invite(group: GroupId, invite: &[u8; 32]) -> Self {
        let seed = Seed(blake3::derive_key(label::INVITE_SEED, invite));
        let name = "invite".parse().expect("the placeholder is a valid name");
        Self::derive(name, Visibility::Private, &seed, group, Epoch(0))
    }

    /// The keys under which the calls of a private topic are found, from the owner's public key. Every
    /// log has that key and no ticket does. No gossip topic has them, and the name is a placeholder.
    pub fn of_calls(group: GroupId, owner: &[u8; 32]) -> Self {
        let seed = blake3::derive_key(label::CALLS_SEED, &[group.0, *owner].concat());
        let name = "calls".parse().expect("the placeholder is a valid name");
        Self::derive(name, Visibility::Private, &Seed(seed), group, Epoch(0))
    }

    pub(crate) fn derive(
        name: TopicName,
        visibility: Visibility,
        seed: &Seed,
        group: GroupId,
        epoch: Epoch,
    ) -> Self {
        let derived = |context: &str| seed.derived(context, group, epoch);
        let swarm = SwarmId(derived(label::TOPIC_ID));
        let id = match visibility {
            Visibility::Public => TopicId(swarm.0),
            Visibility::Private => group.local_id(),
        };
        Self {
            id,
            swarm,
            tracker_secret: TrackerSecret(derived(label::TRACKER_SECRET)),
            directory_key: DirectoryKey(derived(label::DIRECTORY_KEY)),
            presence_key: PresenceKey(derived(label::PRESENCE_KEY)),
            handshake_key: HandshakeKey(derived(label::HANDSHAKE_KEY)),
            name,
            visibility,
            group,
            epoch,
        }
    }
}

/// Keyed BLAKE3 hash of a purpose followed by `parts`.
pub(crate) fn keyed(key: &[u8; 32], purpose: &[u8], parts: &[&[u8]]) -> [u8; 32] {
    let mut hasher = blake3::Hasher::new_keyed(key);
    hasher.update(purpose);
    for part in parts {
        hasher.update(part);
    }
    *hasher.finalize().as_bytes()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(name: &str) -> TopicKeys {
        TopicKeys::public(name.parse().expect("a valid name"))
    }

    #[test]
    fn the_same_name_gives_the_same_keys_and_another_name_other_keys() {
        assert_eq!(keys("Lobby"), keys("#lobby "));
        assert_ne!(keys("lobby").id, keys("lobby2").id);
        assert_eq!(keys("lobby").id.0, keys("lobby").swarm.0);
    }

    #[test]
    fn derived_values_differ_from_each_other() {
        let k = keys("lobby");
        let all = [
            &k.id.0,
            k.tracker_secret.expose(),
            k.directory_key.expose(),
            k.presence_key.expose(),
            k.handshake_key.expose(),
        ];
        for (i, a) in all.iter().enumerate() {
            for b in &all[i + 1..] {
                assert_ne!(a, b);
            }
        }
    }

    #[test]
    fn a_rendezvous_point_needs_both_the_invite_and_the_group() {
        let point = |group, invite| TopicKeys::of_invite(GroupId([group; 32]), &[invite; 32]);
        let unknown = TopicKeys::without_epoch(keys("invite").name, GroupId([1; 32]));
        assert_eq!(point(1, 0), point(1, 0));
        for other in [point(1, 2), point(2, 0), unknown] {
            assert_ne!(point(1, 0).directory_key, other.directory_key);
            assert_ne!(point(1, 0).presence_key, other.presence_key);
        }
    }

    #[test]
    fn debug_shows_no_secret() {
        let k = keys("lobby");
        let shown = format!("{k:?}");
        assert!(shown.contains("TrackerSecret(..)"));
        assert!(!shown.contains(&hex::encode(&k.tracker_secret.expose()[..4])));
    }
}

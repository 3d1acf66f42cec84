//! What the secret of an epoch gives, and what the group id gives in all epochs.
//!
//! Owns these derivations. A secret is 32 random bytes. It stands in no event and in no ticket:
//! devices tell it to devices that have a place. Must never derive keys from the secret of another
//! epoch.

use std::fmt;

use zeroize::{Zeroize, ZeroizeOnDrop};

use super::GoodEpoch;
use crate::{
    event::{DeviceId, EventId},
    topic::{GroupId, Seed, TopicId, TopicKeys, TopicName, Visibility, keyed, label, secret_bytes},
};

secret_bytes! {
    /// The secret of one epoch.
    EpochSecret
}
secret_bytes! {
    /// Key that seals what members say in one epoch.
    ContentKey
}
secret_bytes! {
    /// Key by which members recognise each other without a common epoch.
    RecognitionKey
}

/// Everything that a member derives for one epoch of a private topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct EpochKeys {
    /// The keys that every topic has.
    pub topic: TopicKeys,
    /// Key of gossip frames.
    pub content: ContentKey,
}

impl EpochSecret {
    /// What the `Epoch` says about its secret, so that a receiver recognises it.
    pub fn check(&self) -> [u8; 32] {
        blake3::derive_key(label::EPOCH_CHECK, &self.0)
    }

    /// The keys of `epoch`; `None` if this is the secret of another one.
    pub fn keys(&self, epoch: &GoodEpoch, group: GroupId, name: TopicName) -> Option<EpochKeys> {
        if self.check() != epoch.check {
            return None;
        }
        let mut hasher = blake3::Hasher::new_derive_key(label::EPOCH_SEED);
        hasher.update(&self.0);
        hasher.update(&epoch.id.0);
        let seed = Seed::from_bytes(*hasher.finalize().as_bytes());
        let content = seed.derived(label::CONTENT_KEY, group, epoch.epoch);
        Some(EpochKeys {
            topic: TopicKeys::derive(name, Visibility::Private, &seed, group, epoch.epoch),
            content: ContentKey(content),
        })
    }
}

impl RecognitionKey {
    /// The lot of a device. The device with the lowest lot begins the next epoch. `about` names
    /// the reason for the epoch, so that each reason gives the devices another order.
    pub fn lot(&self, about: EventId, device: DeviceId) -> [u8; 32] {
        keyed(&self.0, b"lot", &[&about.0, &device.0])
    }
}

impl GroupId {
    /// The `h` tag of the topic's events.
    pub fn tag(&self) -> String {
        hex::encode(blake3::derive_key(label::GROUP_TAG, &self.0))
    }

    /// The id of the topic in the database. Nobody sends it.
    pub fn local_id(&self) -> TopicId {
        TopicId(blake3::derive_key(label::PRIVATE_TOPIC, &self.0))
    }

    /// The key by which members recognise each other.
    pub fn recognition_key(&self) -> RecognitionKey {
        RecognitionKey(blake3::derive_key(label::RECOGNITION_KEY, &self.0))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{event::EventId, topic::Epoch};

    #[test]
    fn a_secret_gives_keys_for_its_own_epoch_only() {
        let secret = EpochSecret([1; 32]);
        let other = EpochSecret([2; 32]);
        let name = || "home".parse().expect("a name");
        let epoch = |id: u8, number: u64| GoodEpoch {
            id: EventId([id; 32]),
            epoch: Epoch(number),
            check: secret.check(),
        };
        let group = GroupId([3; 32]);
        let keys = secret.keys(&epoch(4, 7), group, name());
        let keys = keys.expect("its own epoch");
        assert_eq!(other.keys(&epoch(4, 7), group, name()), None);
        // The same secret in another epoch or topic is of no use to anybody.
        for (epoch, group) in [
            (epoch(5, 7), group),
            (epoch(4, 8), group),
            (epoch(4, 7), GroupId([9; 32])),
        ] {
            let others = secret.keys(&epoch, group, name()).expect("the same check");
            assert_ne!(others.topic.swarm, keys.topic.swarm);
            assert_eq!(others.topic.id, group.local_id());
            assert_ne!(others.content, keys.content);
        }
        assert!(format!("{keys:?}").contains("content: ContentKey(..)"));
    }
}

//! Sends a person's member keys to their full devices, through the private topic that their devices share.
//!
//! A member key lets a person add and remove their devices in one private topic. A device is *full* if it has the
//! member key of the shared topic, here called the *common key*, and otherwise *limited*. Every device seals (encrypts)
//! its other member keys for the common key, so all full devices can open them. Must never let a limited device read a
//! key. Must never send an owner key, because that is what replaces a stolen member key.

use kukuri_domain::{
    AuthorId, DeviceId, TopicId,
    roster::{MemberKey, MemberSecret},
};
use kukuri_protocol::membership::{Command, Done, Refused};
use serde::{Deserialize, Serialize};

use super::{Devices, PrivateTopic, entries::Entries, json, places::try_command, write};
use crate::{Failure, engine::EntryWrite, use_cases::mailbox::record::SharedAnswers};

/// Key prefix of a sealed member key. Its public key follows.
pub(super) const MEMBER: &str = "member/";

/// Key prefix of the devices' topic's own member key, sealed for one device. That device's key follows.
pub(super) const KEY: &str = "key/";

/// A sealed member key.
#[derive(Serialize, Deserialize)]
pub(super) struct SealedKey {
    /// The key of the device that sealed it.
    by: AuthorId,
    sealed: String,
    /// The topic of the key. Older versions omit it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) topic: Option<TopicId>,
    /// The user's answers about mailboxes, sealed like the key. Only the entry that makes a device full has them.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    mailboxes: Option<String>,
}

impl Devices {
    /// Publishes the member keys that this device holds in `topics`, and imports those that other devices sent for it.
    pub(super) async fn exchange_keys(
        &self,
        shared: &PrivateTopic,
        entries: &Entries,
        topics: &[&PrivateTopic],
    ) -> Result<(), Failure> {
        let me = self.me();
        // Sealing needs only the public half of the common key, which a limited device also knows from the log.
        let mut keys = shared.own.keys.iter();
        let Some((&common, _)) = keys.find(|(_, key)| key.places.contains(&me)) else {
            return Ok(());
        };
        let mut writes = Vec::new();
        for topic in topics {
            writes.extend(self.seal_new_keys(topic, entries, common).await?);
        }
        shared.write_entries(writes).await?;
        // A full device imports the other member keys. A device that was just paired as full first imports the common
        // key.
        if shared.roster.has_member_key {
            self.take_member_keys(shared, entries, topics).await
        } else if let Some(key) = entries.common_keys.get(&me) {
            let text = self.ports.device.open(&key.sealed, key.by).await;
            let opened = text.and_then(|text| MemberSecret::from_text(&text));
            if opened.as_ref().is_some_and(|it| it.key() == common) {
                self.take_answers(key).await?;
            }
            self.take(shared, opened, common).await
        } else {
            Ok(())
        }
    }

    /// Builds the entry that makes a device full: the common key, sealed for that device.
    pub(super) async fn seal_common_key(
        &self,
        shared: &PrivateTopic,
        device: DeviceId,
    ) -> Result<EntryWrite, Failure> {
        let key = common_key(shared).await?;
        let reader = AuthorId(device.0);
        let answers = SharedAnswers::read(self.ports.book.as_ref()).await?;
        let answers = self.ports.device.seal(&json(&answers)?, reader).await;
        let entry = SealedKey {
            mailboxes: Some(answers.map_err(Failure::unexpected)?),
            ..self.seal(shared, &key, reader).await?
        };
        write(&format!("{KEY}{device}"), Some(json(&entry)?))
    }

    /// Keeps the answers about mailboxes that came with the common key. Damaged ones count as none.
    async fn take_answers(&self, key: &SealedKey) -> Result<(), Failure> {
        if let Some(sealed) = &key.mailboxes
            && let Some(text) = self.ports.device.open(sealed, key.by).await
            && let Ok(answers) = serde_json::from_str::<SharedAnswers>(&text)
        {
            answers.keep(self.ports.book.as_ref()).await?;
        }
        Ok(())
    }

    /// Builds the entries for this device's valid member keys of `topic` that no device has published yet.
    async fn seal_new_keys(
        &self,
        topic: &PrivateTopic,
        entries: &Entries,
        common: MemberKey,
    ) -> Result<Vec<EntryWrite>, Failure> {
        let is_new = |id: &MemberKey| {
            !entries.member_keys.contains_key(id)
                && topic.own.keys.get(id).is_some_and(|key| key.is_in)
        };
        let mut writes = Vec::new();
        if !topic.roster.member_keys.iter().any(is_new) {
            return Ok(writes);
        }
        let Done::MemberKeys(held) = topic.group.command(Command::CopyMemberKeys).await? else {
            return Err(Failure::unexpected(
                "a topic did not return its member keys",
            ));
        };
        for key in held.iter().filter(|key| is_new(&key.key())) {
            let sealed = self.seal(topic, key, AuthorId(common.0)).await?;
            writes.push(write(
                &format!("{MEMBER}{}", key.key()),
                Some(json(&sealed)?),
            )?);
        }
        Ok(writes)
    }

    /// Encrypts a member key of `topic` for the key `reader`.
    async fn seal(
        &self,
        topic: &PrivateTopic,
        key: &MemberSecret,
        reader: AuthorId,
    ) -> Result<SealedKey, Failure> {
        let sealed = self.ports.device.seal(&key.to_text(), reader).await;
        Ok(SealedKey {
            by: self.ports.device.author(),
            sealed: sealed.map_err(Failure::unexpected)?,
            topic: Some(topic.id()),
            mailboxes: None,
        })
    }

    /// Imports the valid member keys that other devices have published, and that this device lacks.
    async fn take_member_keys(
        &self,
        shared: &PrivateTopic,
        entries: &Entries,
        topics: &[&PrivateTopic],
    ) -> Result<(), Failure> {
        for topic in topics {
            for (id, key) in &topic.own.keys {
                if key.is_in
                    && !topic.roster.member_keys.contains(id)
                    && let Some(sent) = entries.member_keys.get(id)
                {
                    let opened = common_key(shared).await?.open(&sent.sealed, sent.by);
                    self.take(topic, opened, *id).await?;
                }
            }
        }
        Ok(())
    }

    /// Imports a member key that another device sent, if it is the expected one.
    async fn take(
        &self,
        topic: &PrivateTopic,
        opened: Option<MemberSecret>,
        expected: MemberKey,
    ) -> Result<(), Failure> {
        let Some(key) = opened.filter(|key| key.key() == expected) else {
            tracing::warn!("another device sent a wrong member key");
            return Ok(());
        };
        try_command(topic, Command::TakeMemberKey(key)).await?;
        // Sync again: with the new key, this device may be able to open further keys, or to take a removed device out
        // of the topic.
        if topic.group.roster().await?.member_keys.contains(&expected) {
            self.changed();
        }
        Ok(())
    }
}

/// Returns the secret of the common key. Fails on a limited device.
async fn common_key(shared: &PrivateTopic) -> Result<MemberSecret, Failure> {
    match shared.group.command(Command::CopyMemberKey).await? {
        Done::MemberKey(key) => Ok(key),
        _ => Err(Refused::NotTheFirstDevice.into()),
    }
}

//! Copies or moves a private topic's owner key into a file, and borrows it from there for one action.
//!
//! The owner key names and removes admins, so an owner may prefer to keep it off the device. This runs in the caller's
//! process, because the file is the caller's. It must never delete a key before reading it back from the file, and
//! never keep a borrowed one.

use async_trait::async_trait;
use kukuri_domain::{AuthorId, TopicId, TopicRef, UnixMs, roster::OwnerKey};
use serde::Deserialize;

use crate::{Failure, catalogue::problems::UserFileProblem, client::Client};

/// The port to a file that the user has named for an owner key.
#[async_trait]
pub trait OwnerKeyFile: Send + Sync {
    /// Its name, for messages.
    fn name(&self) -> String;

    /// Whether it is a pipe or a device, which cannot be read back.
    fn is_stream(&self) -> bool;

    /// Creates it with the key, which a passphrase seals. When this returns `Ok`, the file survives a power cut.
    ///
    /// # Errors
    /// If it exists or cannot be written, or the passphrase is missing or too short; then nothing has changed.
    async fn create(&self, key: &OwnerKey) -> Result<(), Failure>;

    /// Reads its key. The files of earlier versions are not sealed, and need no passphrase.
    ///
    /// # Errors
    /// If it cannot be read, holds no owner key, or the passphrase does not open it.
    async fn read(&self) -> Result<OwnerKey, Failure>;

    /// Records in the profile when a topic's key moved here. A failure is only logged, because the key has
    /// moved anyway.
    fn record_move(&self, topic: TopicId, at: UnixMs);
}

/// An action that needs the owner key.
#[derive(Debug, Clone, Copy, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum OwnerAct {
    /// A member becomes an admin.
    NameAdmin,
    /// An admin is removed from the topic.
    Remove,
}

impl Client {
    /// Writes the owner key of a topic into a new file and reads it back, or into a pipe.
    ///
    /// # Errors
    /// If this device does not have the key, or it cannot be written to the file and read back.
    pub async fn copy_owner_key(
        &self,
        topic: &TopicRef,
        file: &dyn OwnerKeyFile,
    ) -> Result<(), Failure> {
        write_and_check(&OwnerKey::parse(&self.owner_key(topic).await?)?, file).await
    }

    /// Copies the owner key into a new file, and then deletes it on this device.
    ///
    /// # Errors
    /// Those of [`copy_owner_key`](Self::copy_owner_key), and [`Code::Usage`](crate::Code::Usage) for a pipe
    /// or a device; then the key stays here.
    pub async fn move_owner_key(
        &self,
        topic: &TopicRef,
        file: &dyn OwnerKeyFile,
    ) -> Result<(), Failure> {
        let key = OwnerKey::parse(&self.owner_key(topic).await?)?;
        if file.is_stream() {
            return Err(UserFileProblem::OwnerKeyIntoStream.into());
        }
        write_and_check(&key, file).await?;
        self.forget_owner_key(topic).await?;
        // The topic may have been left, so its id comes from the key.
        file.record_move(key.group.local_id(), self.now());
        Ok(())
    }

    /// Borrows the owner key from its file for one action on `person`, and then deletes it from this device. A device
    /// that had the key before keeps it.
    ///
    /// # Errors
    /// If the file does not hold the key of this topic, or the topic refuses the act.
    pub async fn borrow_owner_key(
        &self,
        topic: &TopicRef,
        file: &dyn OwnerKeyFile,
        act: OwnerAct,
        person: AuthorId,
    ) -> Result<(), Failure> {
        let key = file.read().await?.encode();
        let was_here = self.has_owner_key(topic).await?;
        self.take_owner_key(topic, &key).await?;
        let done = match act {
            OwnerAct::NameAdmin => self.name_admin(topic, person).await,
            OwnerAct::Remove => self.remove_member(topic, person, None).await,
        };
        if !was_here {
            self.forget_owner_key(topic).await?;
        }
        done
    }
}

async fn write_and_check(key: &OwnerKey, file: &dyn OwnerKeyFile) -> Result<(), Failure> {
    file.create(key).await?;
    if file.is_stream() || file.read().await.is_ok_and(|kept| kept == *key) {
        return Ok(());
    }
    Err(UserFileProblem::OwnerKeyNotKept { file: file.name() }.into())
}

#[cfg(test)]
mod tests {
    use kukuri_domain::TopicName;

    use super::*;
    use crate::{
        Code,
        testing::{
            eventually,
            network::Hub,
            owner_key_file::{FakeKeyFile, Medium},
            pairing::FakeLink,
            profile::{FakeNode, FakeProfile},
        },
        views::Role,
    };

    async fn start(hub: &Hub) -> FakeNode {
        let profile = FakeProfile::default();
        profile.start(hub, &FakeLink::default()).await
    }

    async fn found(client: &Client, name: &str) -> TopicRef {
        let name: TopicName = name.parse().expect("a name");
        client.create_private(name.clone()).await.expect("founded");
        name.into()
    }

    #[tokio::test(start_paused = true)]
    async fn a_key_leaves_only_for_a_file_that_keeps_it() {
        let node = start(&Hub::new()).await;
        let client = &node.client;
        let topic = found(&node.client, "family").await;
        let occupied = FakeKeyFile::new(Medium::Disk);
        let copied = client.copy_owner_key(&topic, &occupied).await;
        copied.expect("copied");
        for (file, code) in [
            (occupied, Code::Usage),
            (FakeKeyFile::new(Medium::Pipe), Code::Usage),
            (FakeKeyFile::new(Medium::BrokenDisk), Code::Unexpected),
        ] {
            let refused = client.move_owner_key(&topic, &file).await;
            assert_eq!(refused.expect_err("it is not kept").code, code);
            assert_eq!(client.has_owner_key(&topic).await, Ok(true));
            assert_eq!(file.recorded_move(), None);
        }
        let pipe = FakeKeyFile::new(Medium::Pipe);
        client.copy_owner_key(&topic, &pipe).await.expect("copied");
        assert_eq!(client.has_owner_key(&topic).await, Ok(true));

        let id = client.topic(&topic).await.expect("joined").id;
        let file = FakeKeyFile::new(Medium::Disk);
        client.move_owner_key(&topic, &file).await.expect("moved");
        assert_eq!(client.has_owner_key(&topic).await, Ok(false));
        assert_eq!(file.recorded_move(), Some((id, client.now())));
        let key = file.read().await;
        assert_eq!(key.expect("an owner key").group.local_id(), id);
    }

    #[tokio::test(start_paused = true)]
    async fn a_borrowed_key_goes_again_also_after_a_refusal() {
        let hub = Hub::new();
        let mika = start(&hub).await;
        let ken = start(&hub).await;
        let owner = &mika.client;
        let guest = &ken.client;
        let topic = found(owner, "family").await;
        let invite = owner.invite(&topic, true, None).await.expect("an invite");
        guest.accept(&invite.ticket).await.expect("accepted");
        let role = async || {
            let members = owner.members(&topic).await.expect("members").members;
            members.get(1).map(|member| member.role)
        };
        eventually("the guest comes", role).await;
        let file = FakeKeyFile::new(Medium::Disk);
        owner.move_owner_key(&topic, &file).await.expect("moved");

        let borrow = async |act| {
            let done = owner.borrow_owner_key(&topic, &file, act, guest.author());
            let done = done.await;
            assert_eq!(owner.has_owner_key(&topic).await, Ok(false));
            done
        };
        borrow(OwnerAct::NameAdmin).await.expect("named");
        assert_eq!(role().await, Some(Role::Admin));
        borrow(OwnerAct::Remove).await.expect("removed");
        assert_eq!(role().await, None);
        borrow(OwnerAct::NameAdmin).await.expect_err("gone");
    }

    #[tokio::test(start_paused = true)]
    async fn borrowing_deletes_no_key_that_was_here() {
        let node = start(&Hub::new()).await;
        let client = &node.client;
        let topic = found(&node.client, "family").await;
        let file = FakeKeyFile::new(Medium::Disk);
        client.copy_owner_key(&topic, &file).await.expect("copied");
        let done = client.borrow_owner_key(&topic, &file, OwnerAct::Remove, AuthorId([7; 32]));
        done.await.expect_err("no such member");
        assert_eq!(client.has_owner_key(&topic).await, Ok(true));
    }
}

//! The owner keys of private topics: on this device, or in a file.
//!
//! Must never give a key to the window.

use kukuri_application::{client::OwnerAct, keys::check_new_passphrase};
use kukuri_bridge::AppError;
use kukuri_domain::{AuthorId, TopicRef};
use kukuri_node::home::in_home_folder;
use kukuri_window::forms::OwnerKeyView;
use kukuri_wiring::{Passphrase, PassphraseSource, owner_key_file::KeyFile};

use super::App;

impl App {
    /// The owned topics, each with the time at which its key moved into a file.
    ///
    /// # Errors
    /// As the client's.
    pub async fn owner_keys(&self) -> Result<Vec<OwnerKeyView>, AppError> {
        let owned = self.client().await?.owned_topics().await?;
        let moved = self.home.moved_owner_keys();
        let keys = owned.into_iter().map(|owned| OwnerKeyView {
            moved_at: moved.get(&owned.topic_id).copied(),
            topic: owned.topic,
            topic_id: owned.topic_id,
            is_left: owned.is_left,
            is_here: owned.is_here,
        });
        Ok(keys.collect())
    }

    /// Moves the key into a new file, which the passphrase seals.
    ///
    /// # Errors
    /// When the passphrase is too short, or the file is there already or cannot be written; then the key stays here.
    pub async fn move_owner_key(
        &self,
        topic: &TopicRef,
        file: &str,
        passphrase: String,
    ) -> Result<(), AppError> {
        check_new_passphrase(&passphrase)?;
        let client = self.client_for(topic).await?;
        let file = self.key_file(file, passphrase);
        Ok(client.move_owner_key(topic, &file).await?)
    }

    /// Borrows the key from its file for one act.
    ///
    /// # Errors
    /// When the file does not hold the key of this topic, or the topic refuses the act.
    pub async fn use_owner_key(
        &self,
        topic: &TopicRef,
        file: &str,
        passphrase: String,
        act: OwnerAct,
        person: AuthorId,
    ) -> Result<(), AppError> {
        let client = self.client_for(topic).await?;
        let file = self.key_file(file, passphrase);
        Ok(client.borrow_owner_key(topic, &file, act, person).await?)
    }

    fn key_file(&self, file: &str, passphrase: String) -> KeyFile {
        // The file of an earlier version has no passphrase, so the field may be empty.
        let given = Passphrase::new(passphrase).map(PassphraseSource::Given);
        let source = given.unwrap_or(PassphraseSource::Nobody);
        let path = in_home_folder(file.trim().as_ref());
        KeyFile::new(path, self.home.clone(), source)
    }
}

#[cfg(test)]
mod tests {
    use kukuri_application::{client::OwnerKeyFile as _, testing::eventually, views::Role};

    use super::*;
    use crate::app::tests::app;

    const PASSPHRASE: &str = "correct horse battery";

    #[tokio::test(flavor = "multi_thread")]
    async fn the_key_of_a_topic_that_was_left_is_listed_and_moves_into_a_file() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let app = app(&folder, &[]);
        app.open().await.expect("it opens");
        let client = app.client().await.expect("it is open");
        let founded = client.create_private("family".parse().expect("a name"));
        let id = founded.await.expect("it is founded").id;
        let topic = TopicRef::IdPrefix(id.to_string());
        client.leave(&topic).await.expect("it is left");
        let keys = app.owner_keys().await.expect("a list");
        let keys: Vec<_> = keys
            .iter()
            .map(|key| (key.topic_id, key.is_left, key.is_here))
            .collect();
        assert_eq!(keys, [(id, true, true)]);

        let file = folder.path().join("key").display().to_string();
        let moved = app.move_owner_key(&topic, &file, PASSPHRASE.into()).await;
        moved.expect("it moves");
        let key = app.key_file(&file, PASSPHRASE.into()).read().await;
        assert_eq!(key.expect("the file has it").group.local_id(), id);
        assert!(app.owner_keys().await.expect("a list").is_empty());
        app.close().await;
    }

    #[tokio::test(flavor = "multi_thread")]
    async fn a_key_moves_into_its_file_and_is_only_borrowed_from_there() {
        let folders = [(); 2].map(|()| tempfile::tempdir().expect("a temporary folder"));
        let path = |name: &str| folders[0].path().join(name).display().to_string();
        let mika = app(&folders[0], &[]);
        let ken = app(&folders[1], &[]);
        mika.open().await.expect("it opens");
        ken.open().await.expect("it opens");
        let owner = mika.client().await.expect("it is open");
        let guest = ken.client().await.expect("it is open");
        let founded = owner.create_private("family".parse().expect("a name"));
        founded.await.expect("it is founded");
        let topic: TopicRef = "family".parse().expect("a name");
        let invite = owner.invite(&topic, true, None).await.expect("an invite");
        guest.accept(&invite.ticket).await.expect("it is accepted");
        let role = async || {
            let members = owner.members(&topic).await.expect("members").members;
            members.get(1).map(|member| member.role)
        };
        eventually("the guest comes", role).await;
        assert!(ken.owner_keys().await.expect("a list").is_empty());

        let is_here = async || mika.owner_keys().await.expect("a list")[0].is_here;
        let taken = mika
            .move_owner_key(&topic, &path("passphrase"), PASSPHRASE.into())
            .await;
        taken.expect_err("the file is there");
        assert!(is_here().await);
        let moved_at = async || mika.owner_keys().await.expect("a list")[0].moved_at;
        assert_eq!(moved_at().await, None);
        let before = owner.now();
        let moved = mika
            .move_owner_key(&topic, &path("key"), PASSPHRASE.into())
            .await;
        moved.expect("it moves");
        assert!(!is_here().await);
        assert!((before..=owner.now()).contains(&moved_at().await.expect("a time")));

        let with = async |file: &str, act| {
            let done = mika
                .use_owner_key(&topic, &path(file), PASSPHRASE.into(), act, guest.author())
                .await;
            assert!(!is_here().await, "the key stayed after {done:?}");
            done
        };
        for (file, code) in [("nothing", "not_found"), ("passphrase", "ticket")] {
            let refused = with(file, OwnerAct::NameAdmin).await;
            assert_eq!(refused.expect_err("no key").code, code);
        }
        with("key", OwnerAct::NameAdmin).await.expect("named");
        assert_eq!(role().await, Some(Role::Admin));
        with("key", OwnerAct::Remove).await.expect("removed");
        assert_eq!(role().await, None);
        with("key", OwnerAct::NameAdmin).await.expect_err("gone");
        tokio::join!(mika.close(), ken.close());
    }
}

//! Sets the user's own name and description, and mutes or unmutes other authors.
//!
//! Both work without a node, on the database alone. The next node then publishes the name in the topics.

use kukuri_domain::{AuthorId, event};

use crate::{
    Failure,
    engine::record_own_profile,
    use_cases::context::{Local, Stored},
    views::{AuthorView, ProfileView},
};

impl Local {
    pub(crate) async fn set_profile(
        &self,
        name: &str,
        about: Option<&str>,
    ) -> Result<ProfileView, Failure> {
        let stored = self.stored();
        let profile = event::Profile::new(name, about)?;
        let author = stored.profile.author;
        match self.running() {
            Some(node) => node.engine.set_profile(profile).await?,
            None => {
                record_own_profile(stored.store.as_ref(), author, profile, stored.now()).await?
            }
        }
        stored.get_profile(author).await
    }

    pub(crate) async fn set_muted(
        &self,
        author: AuthorId,
        is_muted: bool,
    ) -> Result<bool, Failure> {
        let store = &self.stored().store;
        let has_changed = match (self.running(), is_muted) {
            (Some(node), true) => node.engine.mute(author).await?,
            (Some(node), false) => node.engine.unmute(author).await?,
            (None, true) => store.mute(author).await?,
            (None, false) => store.unmute(author).await?,
        };
        if let Some(node) = self.running() {
            // Have the change synced to the user's other devices.
            node.devices.changed();
        }
        Ok(has_changed)
    }
}

impl Stored {
    pub(crate) async fn list_muted(&self) -> Result<Vec<AuthorView>, Failure> {
        let mut muted = Vec::new();
        for author in self.store.muted().await? {
            muted.push(self.get_profile(author).await?.author);
        }
        Ok(muted)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use kukuri_domain::{PeerId, UnixMs};

    use super::*;
    use crate::{
        client::{Client, Profile},
        ports::KeyStore,
        testing::{book::MemoryBook, clock::ManualClock, store::MemoryStore},
    };

    #[tokio::test]
    async fn without_a_node_a_new_name_counts_also_after_the_clock_was_ahead() {
        let clock = Arc::new(ManualClock::new(UnixMs(9_000)));
        let store = Arc::new(MemoryStore::new(clock.clone()));
        let profile = Profile {
            name: "default".to_owned(),
            home: "~/kukuri".to_owned(),
            version: "1.2.3".to_owned(),
            author: AuthorId([1; 32]),
            peer_id: PeerId([2; 32]),
            key_store: KeyStore::Memory,
        };
        let book = Arc::new(MemoryBook::default());
        let client = Client::offline(store, book, clock.clone(), profile, None, None);
        client.set_profile("Mika", None).await.expect("stored");
        clock.set(UnixMs(1_000));
        let stored = client.set_profile("Mika K", None).await.expect("stored");
        assert_eq!(stored.author.name.as_deref(), Some("Mika K"));
    }
}

//! Joins a private topic by its name and a secret that its machines share (ADR 0106).
//!
//! The owner key is derived in the caller's process, and only that key goes to the node. Must never send, store or log
//! the secret itself.

use kukuri_domain::{
    TopicName, TopicRef,
    roster::{OwnerKey, SharedSecretError},
    topic::Visibility,
};
use tokio::task::spawn_blocking;
use zeroize::Zeroizing;

use crate::{
    Code, Failure,
    catalogue::problems::TopicProblem,
    client::Client,
    engine::topic_names::{check_group_name, check_name},
    views::TopicView,
};

impl Client {
    /// Joins the private topic that has this name and this shared secret, as one of its owners.
    ///
    /// Nobody else has to be online or to have joined before, and a repeated call changes nothing. The secret must be
    /// random, and have 32 to 1,024 printable ASCII characters. White space at its ends does not count. Another secret
    /// gives another topic, so machines that do not meet should compare the topic's `id`.
    ///
    /// # Errors
    /// [`Code::Usage`] if the text cannot be a shared secret; [`Code::Refused`] if the name is reserved, or is that of
    /// another private topic of this profile; [`Code::NoNode`].
    pub async fn join_with_secret(
        &self,
        name: &TopicName,
        secret: &str,
    ) -> Result<TopicView, Failure> {
        check_name(name)?;
        check_group_name(name)?;
        let name = name.current();
        let key = derive_owner_key(name.clone(), Zeroizing::new(secret.to_owned())).await?;
        let id = key.group.local_id();
        match self.topic(&name).await {
            Ok(other) if other.visibility == Visibility::Private && other.id != id => {
                return Err(TopicProblem::NameOfOtherTopic { name }.into());
            }
            Err(failure) if failure.code != Code::NotJoined => return Err(failure),
            _ => {}
        }
        self.take_owner_key(&name, &key.encode()).await?;
        // The user may have renamed the topic since an earlier call, so ask for it by its id.
        self.topic(TopicRef::IdPrefix(id.to_string())).await
    }
}

async fn derive_owner_key(name: TopicName, secret: Zeroizing<String>) -> Result<OwnerKey, Failure> {
    let derived = spawn_blocking(move || OwnerKey::of_secret(&name, &secret)).await;
    let derived = derived.map_err(Failure::unexpected)?;
    derived.map_err(|error| {
        Failure::from(match error {
            SharedSecretError::Invalid => TopicProblem::InvalidSharedSecret,
            SharedSecretError::OtherKind(kind) => {
                TopicProblem::NotSharedSecret { found: kind.into() }
            }
        })
    })
}

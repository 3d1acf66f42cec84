//! Tells an admin once of each member who asks for a new key.

use std::{collections::BTreeSet, mem};

use kukuri_domain::{AuthorId, TopicId};
use kukuri_node::Client;

use crate::{references::tell_apart, render};

/// The requests that the user was told of.
#[derive(Debug, Default)]
pub struct KeyRequests(BTreeSet<(TopicId, AuthorId)>);

impl KeyRequests {
    /// One line for each request that waits, and that the last call did not find.
    pub async fn news(&mut self, client: &Client) -> Vec<String> {
        // After a failure, the next call reports them.
        let mut open = client.key_requests().await.unwrap_or_default();
        let ids = open.iter().map(|it| (it.topic_id, it.person.pubkey));
        let told = mem::replace(&mut self.0, ids.collect());
        open.retain(|it| !told.contains(&(it.topic_id, it.person.pubkey)));
        for request in &mut open {
            request.person = tell_apart(client, &request.person).await;
        }
        open.iter().map(render::key_request).collect()
    }
}

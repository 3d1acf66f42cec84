//! The ages on which an operator alerts, and which the node's status does not have.

use std::{collections::HashMap, time::Duration};

use kukuri_application::{Client, Code, Failure, views::TopicView};
use kukuri_domain::TopicId;

pub(super) struct Ages {
    /// The age of the oldest own write that nobody has confirmed, in each topic that has one.
    pub(super) unconfirmed: HashMap<TopicId, Duration>,
    /// The age of the last backup, if there is one.
    pub(super) backup: Option<Duration>,
}

impl Ages {
    pub(super) async fn read(client: &Client, topics: &[TopicView]) -> Result<Self, Failure> {
        let mut unconfirmed = HashMap::new();
        for topic in topics {
            match client.unconfirmed_age_ms(&topic.named()).await {
                Ok(age_ms) => {
                    unconfirmed.extend(age_ms.map(|ms| (topic.id, Duration::from_millis(ms))));
                }
                // The topic was left after the status was read.
                Err(failure) if failure.code == Code::NotJoined => {}
                Err(failure) => return Err(failure),
            }
        }
        let backup = client.last_backup().await?;
        let backup_ms = backup.map(|last| client.now().0.saturating_sub(last.made_at.0));
        Ok(Self {
            unconfirmed,
            backup: backup_ms.map(Duration::from_millis),
        })
    }
}

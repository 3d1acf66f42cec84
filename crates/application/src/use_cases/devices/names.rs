//! A private topic that the user renames gets the new name on all their devices.
//!
//! Only renaming writes these entries. A default name is never synced: it could give a name that scripts
//! use for one topic to another one.

use std::collections::BTreeMap;

use kukuri_domain::{TopicId, TopicName};

use super::{Devices, json, write};
use crate::{
    Failure,
    engine::{PrivateError, TopicHandle},
};

/// Key prefix of the name that the user gave a topic. The topic's id follows.
pub(super) const NAME: &str = "name/";

impl Devices {
    /// Renames a private topic here, and on the other devices when they next sync.
    pub(crate) async fn rename(&self, topic: &TopicHandle, name: TopicName) -> Result<(), Failure> {
        let _one_at_a_time = self.syncing.lock().await;
        let entry = write(&format!("{NAME}{}", topic.keys().id), Some(json(&name)?))?;
        self.engine.rename(topic, name).await?;
        if let Some(shared) = self.shared().await? {
            shared.topic.write_entries(vec![entry]).await?;
        }
        Ok(())
    }

    /// Stops syncing the name of a topic, because this device is about to give it one that the others must not take.
    pub(crate) async fn stop_syncing_name(&self, topic: TopicId) -> Result<(), Failure> {
        let _one_at_a_time = self.syncing.lock().await;
        if let Some(shared) = self.shared().await?
            && self.entries(&shared).await?.names.contains_key(&topic)
        {
            let deletion = write(&format!("{NAME}{topic}"), None)?;
            shared.topic.write_entries(vec![deletion]).await?;
        }
        Ok(())
    }

    /// Gives the private topics the names that the user gave them on any device.
    pub(super) async fn apply_names(
        &self,
        names: &BTreeMap<TopicId, TopicName>,
    ) -> Result<(), Failure> {
        for (id, name) in names.iter().filter(|(_, name)| !name.is_of_devices()) {
            let Some(topic) = self.engine.topic(id) else {
                continue;
            };
            if topic.group().is_none() || topic.keys().is_of_devices() || topic.name() == *name {
                continue;
            }
            match self.engine.rename(&topic, name.clone()).await {
                // Another topic has this name here. It may be renamed too, and the next sync tries again.
                Ok(()) | Err(PrivateError::Name(_)) => {}
                Err(error) => return Err(error.into()),
            }
        }
        Ok(())
    }
}

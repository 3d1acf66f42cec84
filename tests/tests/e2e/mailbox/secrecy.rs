//! Searches all that a relay holds for the texts, keys and ids of its users.

use std::{collections::BTreeSet, fs};

use data_encoding::BASE64;
use kukuri_domain::{EventId, TopicName};
use kukuri_harness::{nostr_relay::NostrRelay, program::Kukuri};
use serde_json::json;

use super::MARK;

/// Keys and ids of 32 bytes.
#[derive(Default)]
pub(super) struct Secrets(BTreeSet<[u8; 32]>);

impl Secrets {
    /// Adds each key and id that a node shows of itself and the topic.
    pub(super) async fn collect(&mut self, node: &Kukuri, topic: &TopicName) -> anyhow::Result<()> {
        let client = node.client()?;
        self.0.extend([client.author().0, client.peer_id().0]);
        let shown = json!([
            client.topic(topic).await?,
            client.members(topic).await?,
            client.topic_log(topic).await?,
        ]);
        let shown = shown.to_string();
        // Other words are no key.
        let keys = shown.split('"').filter_map(|word| hex::decode(word).ok());
        self.0
            .extend(keys.filter_map(|key| <[u8; 32]>::try_from(key).ok()));
        // No view shows the group id and the devices' keys.
        let database = node.home().join("kukuri.db");
        let flags = rusqlite::OpenFlags::SQLITE_OPEN_READ_ONLY;
        let database = rusqlite::Connection::open_with_flags(database, flags)?;
        for table in ["private_topics", "events"] {
            let mut query = database.prepare(&format!("SELECT * FROM {table}"))?;
            let columns = query.column_count();
            let mut rows = query.query([])?;
            while let Some(row) = rows.next()? {
                let cells = (0..columns).map(|column| row.get::<_, [u8; 32]>(column));
                self.0.extend(cells.flatten());
            }
        }
        Ok(())
    }

    pub(super) fn add_events(&mut self, ids: &[EventId]) {
        self.0.extend(ids.iter().map(|id| id.0));
    }

    /// Searches the files of the database, and the parcels without their base64, for bytes and for hex.
    pub(super) async fn assert_absent(&self, relay: &mut NostrRelay) -> anyhow::Result<()> {
        let mut held = Vec::new();
        for file in fs::read_dir(relay.folder())? {
            held.extend(fs::read(file?.path())?);
        }
        let parcels = relay.list_parcels().await?;
        for parcel in &parcels {
            held.extend(BASE64.decode(parcel.content().as_bytes())?);
        }
        // One character for each byte: the search in a text is fast even without optimisation.
        let as_text = |bytes: &[u8]| String::from_iter(bytes.iter().copied().map(char::from));
        let held = as_text(&held);
        let has = |key: &[u8; 32]| held.contains(&as_text(key)) || held.contains(&hex::encode(key));
        assert!(has(&parcels[0].author().0), "the search finds no address");
        assert!(!held.contains(MARK));
        for key in &self.0 {
            assert!(!has(key), "the relay has {}", hex::encode(key));
        }
        Ok(())
    }
}

//! Values and photos that people write. No two are equal, so a copy shows where it comes from.

use kukuri_application::{Client, engine::EntryWrite, testing::files::FakePictures};
use kukuri_domain::{EntryValue, mailbox::PROPOSAL_KEY};

use super::{files::entry_key, *};
use crate::{acts::THIEFS_RELAY, relays::url_of};

impl Simulation {
    pub(super) async fn write_values(
        &mut self,
        by: Device,
        client: &Client,
        topic: Topic,
        key: &'static str,
        times: usize,
    ) -> Result<(), Failure> {
        let id = self.ids[topic];
        self.overwrite(by, id, key);
        let write = |time| {
            let text = if key == PROPOSAL_KEY {
                format!("[\"{}\"]", url_of(THIEFS_RELAY))
            } else {
                format!("value {}.{time} by {by}", self.trace.len())
            };
            EntryWrite::new(entry_key(key), Some(EntryValue::Text(text.into())))
        };
        let writes = (0..times).map(write).collect();
        client.write_any_entries(by_id(id), writes).await.map(drop)
    }

    pub(super) async fn delete_value(
        &mut self,
        by: Device,
        client: &Client,
        topic: Topic,
        key: &'static str,
    ) -> Result<(), Failure> {
        let id = self.ids[topic];
        self.overwrite(by, id, key);
        let writes = vec![EntryWrite::new(entry_key(key), None)];
        client.write_any_entries(by_id(id), writes).await.map(drop)
    }

    pub(super) async fn set_photo(
        &self,
        by: Device,
        client: &Client,
        topic: Topic,
    ) -> Result<(), Failure> {
        let path = format!("/photo-{}.jpg", self.trace.len());
        let bytes = [FakePictures::JPEG, path.as_bytes()].concat();
        let files = self.world.machines[&by].profile.files();
        files.add_user_file(&path, bytes);
        client
            .set_photo(Some(by_id(self.ids[topic])), &path, None)
            .await
    }

    /// The device that first wrote the value which `reader` shows, and the person under whose name it stands.
    pub(super) async fn find_writer(
        &self,
        reader: Device,
        topic: Topic,
        key: &str,
    ) -> Option<(Device, Person)> {
        let client = self.world.client(reader).expect("it runs");
        let entry = client.entry(by_id(self.ids[topic]), entry_key(key)).await;
        let entry = entry.expect("it has joined")?;
        let value = entry.value?;
        let mut devices = self.world.peers.keys();
        let writer = devices.find(|one| value.ends_with(&format!(" by {one}")));
        let signer = self.world.person_of(entry.author.pubkey);
        Some((*writer.expect("`write` has written it"), signer))
    }
}

//! The file server of a story, and invariant 53 about the parts that it gets.

use std::sync::Arc;

use bytes::Bytes;
use kukuri_application::{
    files::FileServerServices, mailbox::FileServerList, testing::file_servers::FakeFileServers,
};
use kukuri_domain::{
    FileId,
    file::Sha256Hash,
    mailbox::{FileServerUrl, Part, Pointer},
};

use super::*;

#[derive(Default)]
pub(super) struct Uploads {
    servers: FakeFileServers,
    /// The parts that were checked.
    checked: BTreeSet<Sha256Hash>,
}

fn server_url() -> FileServerUrl {
    "https://files.example".parse().expect("a URL")
}

impl Uploads {
    pub(super) fn list_parts(&self) -> Vec<Bytes> {
        let parts = self.servers.list_parts(&server_url()).into_values();
        parts.map(|(_, part)| part).collect()
    }

    pub(super) fn lose_parts(&self) {
        self.servers.lose_parts(&server_url());
    }

    /// The parts that the server has got since the last call.
    fn take_new_parts(&mut self) -> Vec<Bytes> {
        let parts = self.servers.list_parts(&server_url()).into_iter();
        let new = parts.filter(|(hash, _)| self.checked.insert(*hash));
        new.map(|(_, (_, part))| part).collect()
    }
}

impl Simulation {
    /// Restarts each device with the file server in its settings.
    pub(super) async fn add_file_server(&mut self) {
        self.world.file_servers = Some(FileServerServices {
            servers: Arc::new(self.uploads.servers.clone()),
            list: FileServerList {
                urls: vec![server_url()],
                only_with: None,
            },
        });
        for device in self.world.devices() {
            self.world.stop(device).await;
            self.world.start(device).await;
        }
    }

    /// Invariant 53: a device opens no part whose writer knew by its `earlier` disk that the device is out.
    pub(super) fn check_uploads(&mut self, earlier: &BTreeMap<Device, Disk>) -> Checked {
        let parts = self.uploads.take_new_parts();
        if parts.is_empty() {
            return Ok(());
        }
        for file in &self.files {
            let disk = earlier.get(&file.by);
            let roster = disk.and_then(|it| it.roster(file.topic, &self.statements));
            for out in roster.iter().flat_map(|it| self.list_removed(it)) {
                ensure!(
                    53,
                    out == file.by || !self.opens_any(out, file.id, &parts),
                    "{out} opens a new upload of {file}, whose writer knew of its removal"
                );
            }
        }
        Ok(())
    }

    /// Whether any parcel that was ever sent gives a device the key of one of these parts, as the start of a file.
    pub(super) fn opens_any(&self, device: Device, file: FileId, parts: &[Bytes]) -> bool {
        let relays = &self.world.relays;
        let parcels = relays.sent_since(0);
        let opened = parcels.iter().filter(|sent| relays.opens(device, sent));
        let events = opened.flat_map(|sent| &sent.contents.events);
        let mut keys = events.filter_map(|event| Pointer::read(event)?.find_file(0, file));
        let first = Part::all_of(file).next().expect("no file is empty");
        keys.any(|sealed| parts.iter().any(|it| first.open(&sealed.key, it).is_some()))
    }
}

//! Chooses how soon the members erase the values that the user deletes or lets expire (ADR 0119).
//!
//! A device that does not know the rule would keep such a value in its sync set, and never again have the same set as
//! the others. So each device of a private topic says once that it knows the rule, by an entry under its endpoint id.
//! Must never choose [`Erasure::AtOnce`] while that entry is missing for a device with access.

use kukuri_domain::{EntryKey, EntryValue, PeerId, entry::Erasure};

use super::{
    entries::EntryWrite,
    handle::{PostError, TopicHandle},
    reserved_keys::is_reserved,
};

impl EntryWrite {
    /// Whether it deletes a user's key, or gives it a value that expires. kukuri needs the history of its own keys.
    pub(super) fn is_erasing(&self) -> bool {
        (self.value.is_none() || self.ttl_ms.is_some()) && !is_reserved(&self.key)
    }
}

impl TopicHandle {
    /// Tells the members that this device knows the rule, unless it has done so.
    pub(super) async fn declare_erasure(&self) -> Result<(), PostError> {
        let me = self.ports.network.local_peer();
        let has_access = self.group().is_some_and(|it| it.endpoints().contains(&me));
        if !has_access || self.keys.is_of_devices() || self.have_declared([me]).await? {
            return Ok(());
        }
        let write = EntryWrite::new(key_of(me), Some(EntryValue::Text("1".into())));
        self.write_entries(vec![write]).await.map(drop)
    }

    /// The erasure that these writes ask for, as far as they are [erasing](EntryWrite::is_erasing).
    pub(super) async fn choose_erasure(
        &self,
        writes: &[EntryWrite],
    ) -> Result<Option<Erasure>, PostError> {
        if self.keys.is_of_devices() || !writes.iter().any(EntryWrite::is_erasing) {
            return Ok(None);
        }
        let me = self.ports.network.local_peer();
        let devices = self.group().map(|it| it.endpoints()).unwrap_or_default();
        let others = devices.iter().copied().filter(|device| *device != me);
        // A public topic has no list of devices, and neither has a private one that is still starting.
        let do_all_know = devices.contains(&me) && self.have_declared(others).await?;
        Ok(Some(if do_all_know {
            Erasure::AtOnce
        } else {
            Erasure::Later
        }))
    }

    async fn have_declared(
        &self,
        devices: impl IntoIterator<Item = PeerId>,
    ) -> Result<bool, PostError> {
        let keys = Vec::from_iter(devices.into_iter().map(key_of));
        let wanted = keys.len();
        let found = self.ports.store.entries_of(self.keys.id, keys).await?;
        Ok(found.len() == wanted)
    }
}

fn key_of(device: PeerId) -> EntryKey {
    EntryKey::new(format!(".kukuri/erases/{device}")).expect("an endpoint id is short")
}

//! Sends the member keys of later devices to the first device.
//!
//! Removing a device takes a member key. So the first device needs the key of each private topic that a later
//! device joined or founded. The later device seals it for the member key of the devices' own topic, which only
//! the first device and its backup have. Must never let another later device read a key.

use std::collections::BTreeMap;

use kukuri_domain::{AuthorId, roster::MemberSecret};
use serde::{Deserialize, Serialize};

use super::{Devices, DevicesTopic, json, write};
use crate::{
    Failure,
    engine::{EntryWrite, GroupHandle, Roster},
    membership::{Command, Done},
};

/// Key prefix of a sealed member key. Its public key follows.
pub(super) const MEMBER: &str = "member/";

/// A member key that only the first device can open.
#[derive(Serialize, Deserialize)]
pub(super) struct SealedKey {
    /// The key of the device that sealed it.
    by: AuthorId,
    sealed: String,
}

impl Devices {
    /// On the first device, imports the keys that it lacks. On a later one, returns the writes for the keys
    /// that it has not sent.
    pub(super) async fn exchange_member_keys(
        &self,
        sent: &BTreeMap<AuthorId, SealedKey>,
        shared: &DevicesTopic,
    ) -> Result<Vec<EntryWrite>, Failure> {
        let first = self
            .own_member_key(&shared.roster)
            .ok_or_else(Failure::closed)?;
        let is_first = shared.roster.has_member_key;
        let mut writes = Vec::new();
        for topic in self.engine.all_topics().await {
            let Some(group) = topic.group() else { continue };
            let roster = group.roster().await?;
            let Some(member) = self.own_member_key(&roster) else {
                continue;
            };
            match (is_first, roster.has_member_key, sent.get(&member)) {
                (true, false, Some(key)) => {
                    let opened = member_key(&shared.group).await?.open(&key.sealed, key.by);
                    match opened.filter(|opened| opened.key().0 == member.0) {
                        Some(key) => {
                            group.command(Command::TakeMemberKey(key)).await?;
                            // A removed device may still be in this topic.
                            self.changed();
                        }
                        None => tracing::warn!("another device sent a wrong member key"),
                    }
                }
                (false, true, None) => {
                    let (device, text) = (&self.ports.device, member_key(group).await?.to_text());
                    let sealed = device.seal(&text, first).await;
                    let key = SealedKey {
                        by: device.author(),
                        sealed: sealed.map_err(Failure::unexpected)?,
                    };
                    writes.push(write(&format!("{MEMBER}{member}"), Some(json(&key)?))?);
                }
                _ => {}
            }
        }
        Ok(writes)
    }

    /// The public member key that admitted this device to a topic.
    fn own_member_key(&self, roster: &Roster) -> Option<AuthorId> {
        let (person, device) = (self.ports.identity.author(), self.ports.device.author());
        let mut own = roster.state.places_of(person);
        let this = own.find(|one| one.device.0 == device.0)?;
        Some(AuthorId(this.member.0))
    }
}

async fn member_key(group: &GroupHandle) -> Result<MemberSecret, Failure> {
    match group.command(Command::CopyMemberKey).await? {
        Done::MemberKey(key) => Ok(key),
        _ => Err(Failure::unexpected("there is no member key")),
    }
}

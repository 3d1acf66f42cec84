//! The secrets in a backup.
//!
//! Owns their form inside the sealing, which never changes within a version of the file. Must never
//! take a ticket along: a finder of the file could still let people in by it.

use kukuri_domain::{DeviceId, EventId, UnixMs, roster::MemberKey, topic::GroupId};
use kukuri_ports::{BackupContents, BackupGroup, GroupSecret, GroupSecretName, SecretBytes};
use serde::{Deserialize, Serialize};
use zeroize::{Zeroize, ZeroizeOnDrop, Zeroizing};

/// The one place where these secrets are serialised: on their way into the sealing.
#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
struct Form {
    made_at_ms: u64,
    device: [u8; 32],
    identity: [u8; 32],
    data_key: [u8; 32],
    groups: Vec<GroupForm>,
}

#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
struct GroupForm {
    group: [u8; 32],
    secrets: Vec<SecretForm>,
}

#[derive(Serialize, Deserialize, Zeroize, ZeroizeOnDrop)]
struct SecretForm {
    name: NameForm,
    secret: [u8; 32],
}

#[derive(Serialize, Deserialize, Zeroize)]
enum NameForm {
    Epoch([u8; 32]),
    Owner,
    Member([u8; 32]),
}

/// The secrets as they are sealed, with the key of the data. The length of the files follows them, if
/// there are any.
pub(super) fn encode(
    contents: &BackupContents,
    data_key: &Zeroizing<[u8; 32]>,
    files_bytes: Option<u64>,
) -> Zeroizing<Vec<u8>> {
    let form = Form {
        made_at_ms: contents.made_at.0,
        device: contents.device.0,
        identity: *contents.identity.expose(),
        data_key: **data_key,
        groups: contents.groups.iter().map(GroupForm::of).collect(),
    };
    // Room for all at once: a growing buffer would leave copies behind.
    let secrets: usize = form.groups.iter().map(|group| group.secrets.len()).sum();
    let room = 256 + 64 * form.groups.len() + 72 * secrets;
    let mut plain = Vec::with_capacity(room);
    postcard::to_extend(&form, &mut plain)
        .expect("numbers and bytes are what postcard encodes, and a Vec grows");
    plain.extend(files_bytes.into_iter().flat_map(u64::to_be_bytes));
    Zeroizing::new(plain)
}

/// The secrets, the key of the data, and the length of the files.
pub(super) fn decode(
    plain: &[u8],
    has_files: bool,
) -> Option<(BackupContents, Zeroizing<[u8; 32]>, u64)> {
    // There is nothing to say about why: the sealing was right, and the content is not.
    let (form, rest) = postcard::take_from_bytes::<Form>(plain).ok()?;
    let files_bytes = if has_files {
        u64::from_be_bytes(rest.try_into().ok()?)
    } else {
        0
    };
    let contents = BackupContents {
        made_at: UnixMs(form.made_at_ms),
        device: DeviceId(form.device),
        identity: SecretBytes::new(form.identity),
        groups: form.groups.iter().map(GroupForm::group).collect(),
    };
    Some((contents, form.data_key.into(), files_bytes))
}

impl GroupForm {
    fn of(group: &BackupGroup) -> Self {
        let secrets = group.secrets.iter().filter_map(|secret| {
            let name = match secret.name {
                GroupSecretName::Epoch(id) => NameForm::Epoch(id.0),
                GroupSecretName::Owner => NameForm::Owner,
                GroupSecretName::Member(key) => NameForm::Member(key.0),
                GroupSecretName::Ticket(_) => return None,
            };
            let secret = *secret.bytes.expose();
            Some(SecretForm { name, secret })
        });
        Self {
            group: group.group.0,
            secrets: secrets.collect(),
        }
    }

    fn group(&self) -> BackupGroup {
        let secrets = self.secrets.iter().map(|secret| GroupSecret {
            name: match secret.name {
                NameForm::Epoch(id) => GroupSecretName::Epoch(EventId(id)),
                NameForm::Owner => GroupSecretName::Owner,
                NameForm::Member(key) => GroupSecretName::Member(MemberKey(key)),
            },
            bytes: SecretBytes::new(secret.secret),
        });
        BackupGroup {
            group: GroupId(self.group),
            secrets: secrets.collect(),
        }
    }
}

//! Seals and opens *parcels*, the encrypted Nostr events in which a device leaves its posts at a relay.
//!
//! The contents are encrypted under a new random key. That key is in turn encrypted once for each device that may read
//! them, and each such copy is a *slot*. Writers and readers use their *address*, a key derived from the device key for
//! this one topic.

use kukuri_domain::{
    SignedEvent,
    mailbox::{Envelope, ParcelKey, ParcelLabel, Slot},
    roster::RequestSecret,
};
use kukuri_protocol::mailbox::{Parcel, UnsealedParcel};
use rand::seq::SliceRandom as _;

use crate::ports::Identity;

/// Encrypts a parcel under a new key, and signs it as `device`, or by its own key if it is a request or a call. Returns
/// `None` if encrypting or signing fails.
pub(super) async fn seal_parcel(
    device: &dyn Identity,
    unsealed: &UnsealedParcel,
) -> Option<SignedEvent> {
    let warn = |error: &_| tracing::warn!(%error, "a parcel was not sealed");
    let key = ParcelKey::from_bytes(rand::random());
    let mut slots = Vec::new();
    for reader in &unsealed.readers {
        let sealed = match &unsealed.writer {
            Some(writer) => writer.seal(&key.to_hex(), *reader, rand::random())?,
            None => device
                .seal(&key.to_hex(), *reader)
                .await
                .inspect_err(warn)
                .ok()?,
        };
        slots.push(Slot::from_nip44(&sealed)?);
    }
    // Shuffle the slots, so that their order does not reveal whose they are.
    slots.shuffle(&mut rand::rng());
    let envelope = Envelope::seal(
        &unsealed.contents,
        unsealed
            .writer
            .as_ref()
            .map_or(device.author(), RequestSecret::key),
        &key,
        rand::random(),
        slots,
    )?;
    let draft = envelope.draft(unsealed.label);
    match &unsealed.writer {
        Some(writer) => Some(writer.sign(draft).ok()?.into_signed()),
        None => device.sign(draft).await.inspect_err(warn).ok(),
    }
}

/// Checks a parcel's signature, and decrypts it if one of its slots is for `reader`.
///
/// Returns `None` if the event is not a validly signed parcel. A parcel for other readers has no `contents`.
pub async fn open_parcel(reader: &dyn Identity, event: SignedEvent) -> Option<Parcel> {
    let label = ParcelLabel::of(&event)?;
    // A relay may send anything.
    let event = event.verify().ok()?;
    let writer = event.author();
    // A parcel without slots is blank: nobody can decrypt it.
    let envelope = Envelope::decode(event.content()).filter(|it| !it.slots.is_empty());
    let mut contents = None;
    if let Some(envelope) = &envelope {
        for slot in &envelope.slots {
            if let Some(text) = reader.open(&slot.to_nip44(), writer).await {
                contents = ParcelKey::from_hex(&text).and_then(|key| envelope.open(writer, &key));
                break;
            }
        }
    }
    Some(Parcel {
        label,
        contents,
        is_blank: envelope.is_none(),
    })
}

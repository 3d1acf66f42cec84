//! Seals and opens *parcels*, the encrypted Nostr events in which a device leaves its posts at a relay.
//!
//! The contents are encrypted under a new random key. That key is sealed once for each device that may read them, in a
//! *slot*. Writers and readers use their *address*, a key derived from the device key for this one topic.

use kukuri_domain::{
    SignedEvent,
    mailbox::{Envelope, ParcelKey, ParcelLabel, Slot},
};
use kukuri_protocol::mailbox::{Parcel, UnsealedParcel};
use rand::seq::SliceRandom as _;

use crate::ports::Identity;

/// Seals a parcel under a new key, and signs it as `writer`. Returns `None` if the key fails.
pub(super) async fn seal_parcel(
    writer: &dyn Identity,
    unsealed: &UnsealedParcel,
) -> Option<SignedEvent> {
    let warn = |error: &_| tracing::warn!(%error, "a parcel was not sealed");
    let key = ParcelKey::from_bytes(rand::random());
    let mut slots = Vec::new();
    for reader in &unsealed.readers {
        let sealed = writer.seal(&key.to_hex(), *reader).await;
        slots.push(Slot::from_nip44(&sealed.inspect_err(warn).ok()?)?);
    }
    slots.shuffle(&mut rand::rng());
    let envelope = Envelope::seal(
        &unsealed.contents,
        writer.author(),
        &key,
        rand::random(),
        slots,
    )?;
    let signed = writer.sign(envelope.draft(unsealed.label)).await;
    signed.inspect_err(warn).ok()
}

/// Checks a parcel's signature, and opens it if a slot is for `reader`. Returns `None` if it is no genuine parcel.
pub async fn open_parcel(reader: &dyn Identity, event: SignedEvent) -> Option<Parcel> {
    let label = ParcelLabel::of(&event)?;
    // A relay may send anything.
    let event = event.verify().ok()?;
    let writer = event.author();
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

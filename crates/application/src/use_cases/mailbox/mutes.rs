//! Carries the muting and unmuting of topics between the user's own devices, which may never be online together.
//!
//! A mute is an entry of the *devices' topic*. That topic has no mailbox, because it also holds the user's member keys.
//! So the entry travels in the mailboxes of other topics, in a parcel that only the user's devices can open (ADR 0114).
//! No other entry of the devices' topic may ever be sent or accepted this way.

use std::cmp::Reverse;

use kukuri_domain::{SignedEvent, TopicId, limits::PARCEL_LIFE_MS};

use crate::{
    Failure,
    engine::{Ports, talks::find_talk},
    ports::EntryPage,
    use_cases::{account::preferences::MUTED, devices::Devices},
};

/// The most topics whose mutes are read.
const MUTES_MAX: u32 = 1_000;

/// The recent mutes and unmutes of this device that go into the mailbox of `carrier`, newest first.
///
/// A direct message carries only its own. Any other topic carries all, so that they also arrive for a topic without a
/// mailbox.
pub(super) async fn load(
    devices: &Devices,
    ports: &Ports,
    carrier: TopicId,
) -> Result<Vec<SignedEvent>, Failure> {
    let Some(shared) = devices.shared().await? else {
        return Ok(Vec::new());
    };
    // An unmute must outrank its mute, so it is dated in the future if a wrong clock has dated the mute there.
    shared.topic.correct_dates().await;
    let store = ports.store.as_ref();
    let prefix = match find_talk(store, carrier).await? {
        Some(_) => format!("{MUTED}{carrier}"),
        None => MUTED.to_owned(),
    };
    let page = EntryPage {
        prefix,
        after: None,
        limit: MUTES_MAX,
    };
    let stored = store.entries(shared.id(), page).await?;
    let mut writes = Vec::from_iter(stored.into_iter().map(|stored| stored.event));
    let ids = writes.iter().map(SignedEvent::id).collect();
    let own = store.written_here(shared.id(), ids).await?;
    let now = ports.clock.now().unix;
    writes.retain(|it| own.contains(&it.id()) && it.order().at().is_within(PARCEL_LIFE_MS, now));
    writes.sort_by_key(|write| Reverse(write.order()));
    Ok(writes)
}

/// Stores the mutes among the events that the user's devices have left for each other.
pub(super) async fn take(devices: &Devices, mut events: Vec<SignedEvent>) -> Result<(), Failure> {
    events.retain(|event| {
        let entry = event.entry();
        entry.is_some_and(|entry| entry.key.as_str().starts_with(MUTED))
    });
    if !events.is_empty()
        && let Some(shared) = devices.shared().await?
    {
        shared.topic.take_events(events).await?;
    }
    Ok(())
}

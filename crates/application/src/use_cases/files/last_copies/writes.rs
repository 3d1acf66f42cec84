//! Counts what this device has written in private topics and no other device has confirmed.
//!
//! A sync fails while there are such writes, and front ends name them before the user erases the profile. A copy in a
//! mailbox does not count, because it expires. Neither does the receipt of a removed device, which may be with a thief.

use kukuri_domain::{
    AuthorId, EntryKey, PeerId, SignedEvent, TopicId, UnixMs,
    event::{is_message_part, membership::is_deletion},
    shared_text::SharedText,
    timer::TIMER_KEY,
    topic::Visibility,
};

use crate::{
    Failure,
    engine::{
        Roster,
        pins::pinned_by,
        reserved_keys::is_reserved,
        talks::{Talk, all_talks},
        unsent::list_unsent,
    },
    ports::{EventStore, TopicBook},
    views::UndeliveredView,
};

/// Whether the topic has another person. That of a direct message (a *talk*) is no member until it has opened.
pub(crate) fn has_recipient(me: AuthorId, roster: &Roster, talk: Option<&Talk>) -> bool {
    roster.has_others(me) || talk.is_some_and(|talk| talk.person != me)
}

/// Counts what another person has yet to get from this device in one topic, with the messages that wait for a talk.
pub(crate) async fn count_undelivered(
    store: &dyn EventStore,
    topic: TopicId,
    me: AuthorId,
    roster: &Roster,
    talk: Option<&Talk>,
) -> Result<u64, Failure> {
    let mut count = 0;
    if has_recipient(me, roster, talk) {
        count += count_unconfirmed(store, topic, roster).await?;
    }
    let unsent = list_unsent(store, topic).await?;
    Ok(count + unsent.iter().filter(|it| it.post.is_some()).count() as u64)
}

/// Counts this device's messages, values and changes of membership in one topic that no other device has confirmed.
async fn count_unconfirmed(
    store: &dyn EventStore,
    topic: TopicId,
    roster: &Roster,
) -> Result<u64, Failure> {
    let devices = roster.state.places.iter().map(|place| place.endpoint);
    let counting = store.count_unconfirmed(topic, devices.collect(), is_users);
    let mut count = counting.await?;
    if roster.is_pending && roster.heard_by_own_device.is_none() {
        count += roster.unheard.len() as u64;
    }
    Ok(count)
}

/// Whether the user has asked for this event. The node writes others by itself, and writes them again if they are lost.
fn is_users(event: &SignedEvent) -> bool {
    match event.entry() {
        Some(entry) if is_set_by_user(&entry.key) => !entry.is_automatic(),
        Some(entry) => !is_reserved(&entry.key),
        None => is_message_part(event.kind()) || is_deletion(event.kind()),
    }
}

/// Whether this is one of the reserved keys that a user sets: the title, the description, the timer or a pin.
fn is_set_by_user(key: &EntryKey) -> bool {
    SharedText::of_key(key).is_some() || key.as_str() == TIMER_KEY || pinned_by(key).is_some()
}

/// Lists the joined private topics in which another person has yet to get something from the device `endpoint`.
pub(crate) async fn list_undelivered(
    store: &dyn EventStore,
    book: &dyn TopicBook,
    me: AuthorId,
    endpoint: PeerId,
) -> Result<Vec<UndeliveredView>, Failure> {
    let talks = all_talks(store).await?;
    let mut views = Vec::new();
    for topic in book.list_joined().await? {
        if topic.visibility == Visibility::Public {
            continue;
        }
        // The time matters only for invites, which are not read here.
        let read = |group| Roster::of_locked(me, endpoint, group, UnixMs(0));
        let roster = book.group(topic.id).await?.and_then(read);
        let roster = roster.unwrap_or_default();
        let talk = talks.iter().find(|talk| talk.topic == topic.id);
        let count = count_undelivered(store, topic.id, me, &roster, talk).await?;
        if count > 0 {
            views.push(UndeliveredView {
                topic: topic.name,
                topic_id: topic.id,
                count,
            });
        }
    }
    Ok(views)
}

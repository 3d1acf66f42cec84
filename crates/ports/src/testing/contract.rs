//! The contract suites for stores, topic books and networks, which run on the fakes and on the real
//! adapters.
//!
//! Owns one suite per port, and the events that the suites share. Must never look behind a port: a
//! check asks for everything through the traits.

mod book;
mod calls;
mod entries;
mod erasing;
mod erasing_values;
mod file_index;
mod file_store;
mod group_questions;
mod log;
mod pairing;
mod preferences;
mod private_topics;
mod timeline;

use kukuri_domain::{AuthorId, EventId, TopicId, UnixMs, VerifiedEvent, event::Draft};

use super::vault::FakeIdentity;
use crate::{EventLog, Origin, StoreError, StoredEvent};

pub use book::topic_book;
pub use calls::calls;
pub use entries::entry_store;
pub use erasing::{erasing, fill_for_backup, what_a_backup_holds};
pub use file_index::{
    ended_values_keep_their_files, file_index,
    search::{posts_with_files, what_is_found_of_files},
};
pub use file_store::{file_bytes, file_store};
pub use group_questions::group_questions;
pub use log::{event_log, retention::event_store_with_ceiling};
pub use pairing::check_pairing_link;
pub use preferences::preference_store;
pub use private_topics::{epoch, founded, private_topics};
pub use timeline::{
    conversation::{conversation, what_is_seen_of_the_conversation},
    edits::{edits, what_is_seen_of_the_edits},
    timeline,
};

const TOPIC: TopicId = TopicId([1; 32]);
const OTHER: TopicId = TopicId([2; 32]);
const BASE: UnixMs = UnixMs(1_700_000_000_000);

/// A genuine event of the author of this number, in the topic "lobby".
///
/// # Panics
/// When the text is too long for an event.
pub fn event(author: u64, text: &str, at: UnixMs) -> VerifiedEvent {
    let draft = Draft::post(&"lobby".parse().expect("a name"), text, at);
    let signed = FakeIdentity::from_seed(author)
        .sign_now(draft)
        .expect("a fine draft");
    signed.verify().expect("signed just now")
}

/// `n` genuine events, one millisecond apart, oldest first.
pub fn events(n: u64) -> Vec<VerifiedEvent> {
    (0..n)
        .map(|i| event(1, &format!("event {i}"), UnixMs(BASE.0 + i)))
        .collect()
}

/// The author of this number.
fn author(n: u64) -> AuthorId {
    event(n, "", BASE).author()
}

/// An event with these tags, this many seconds after the beginning.
fn tagged(who: u64, kind: u16, tags: &[&[&str]], content: &str, second: u64) -> VerifiedEvent {
    tagged_at(who, kind, tags, content, UnixMs(BASE.0 + second * 1_000))
}

fn tagged_at(who: u64, kind: u16, tags: &[&[&str]], content: &str, at: UnixMs) -> VerifiedEvent {
    let mut draft = Draft::post(&"lobby".parse().expect("a name"), content, at);
    draft.kind = kind;
    let tags = tags.iter();
    let tags = tags.map(|tag| tag.iter().map(|part| (*part).to_owned()).collect());
    draft.tags.extend(tags);
    let signed = FakeIdentity::from_seed(who).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

/// All calls on a closed store or book fail alike.
fn assert_closed<T: std::fmt::Debug>(result: Result<T, StoreError>) {
    assert!(matches!(result, Err(StoreError::Closed)), "{result:?}");
}

fn ids(events: &[VerifiedEvent]) -> Vec<EventId> {
    events.iter().map(VerifiedEvent::id).collect()
}

fn stored_ids(events: &[StoredEvent]) -> Vec<EventId> {
    events.iter().map(|stored| stored.event.id()).collect()
}

async fn put(store: &impl EventLog, topic: TopicId, events: &[VerifiedEvent], origin: Origin) {
    let commits = store
        .commit(topic, events.to_vec(), origin)
        .await
        .expect("a working store");
    assert_eq!(
        commits.iter().map(|c| c.id).collect::<Vec<_>>(),
        ids(events)
    );
    assert!(commits.iter().all(|c| c.is_new), "{commits:?}");
}

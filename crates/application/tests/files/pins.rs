//! Pinned posts of a private topic.

use kukuri_application::{
    Code,
    client::{EntryQuery, EntryWrite},
};
use kukuri_domain::{EntryValue, EventId};

use crate::support::*;

async fn pinned(device: &Device) -> Vec<String> {
    let posts = device.client.pins(home()).await.expect("listed");
    posts.iter().map(|post| post.text().to_owned()).collect()
}

/// Returns whether anything changed.
async fn pin(by: &Device, id: EventId, is_pinned: bool) -> Result<bool, Code> {
    let sent = by.client.set_pin(home(), id, is_pinned).await;
    sent.map(|sent| sent.is_some())
        .map_err(|failure| failure.code)
}

async fn say(by: &Device, text: &str) -> EventId {
    let post = by.client.post(home(), text).await;
    post.expect("posted").event.id()
}

#[tokio::test(start_paused = true)]
async fn members_share_pins_that_follow_edits_and_deletions_and_outlast_a_removal() {
    let world = World::default();
    let [ann, ben, cal] = world.family(asked()).await;
    let door = say(&ann, "door").await;
    let dinner = say(&ann, "dinner").await;
    settle().await;
    assert_eq!(pin(&ben, door, true).await, Ok(true));
    assert_eq!(pin(&cal, dinner, true).await, Ok(true));
    assert_eq!(pin(&cal, dinner, true).await, Ok(false));
    let edit = ann.client.edit(home(), dinner, "dinner at 7");
    edit.await.expect("edited");
    settle().await;
    for member in [&ann, &ben, &cal] {
        assert_eq!(pinned(member).await, ["dinner at 7", "door"]);
    }

    let removal = ann.client.remove_member(home(), cal.client.author(), None);
    removal.await.expect("removed");
    ann.client.delete(home(), door).await.expect("deleted");
    settle().await;
    // Refused, or written where no member gets it.
    let _ = pin(&cal, dinner, false).await;
    settle().await;
    assert_eq!(pinned(&ben).await, ["dinner at 7"]);
    assert_eq!(pin(&ann, door, true).await, Err(Code::NoEvent));
    assert_eq!(pin(&ben, dinner, false).await, Ok(true));
    settle().await;
    assert!(pinned(&ann).await.is_empty());

    let public = ann.client.post(lobby(), "hello").await.expect("posted");
    let refused = ann.client.set_pin(lobby(), public.event.id(), true).await;
    assert_eq!(refused.expect_err("public").code, Code::Refused);
}

#[tokio::test(start_paused = true)]
async fn no_page_of_entries_shows_pins_or_ends_at_them() {
    let world = World::default();
    let [ann] = world.family(asked()).await;
    for n in 0..40 {
        let id = say(&ann, &n.to_string()).await;
        assert_eq!(pin(&ann, id, true).await, Ok(true));
    }
    let value = EntryValue::new(b"1234".to_vec()).expect("a value");
    let write = EntryWrite::new("door".parse().expect("a key"), Some(value));
    let written = ann.client.write_entries(home(), vec![write]);
    written.await.expect("written");
    for limit in [1, 100] {
        let query = EntryQuery {
            topic: home().into(),
            prefix: String::new(),
            after: None,
            limit,
            containing: String::new(),
        };
        let page = ann.client.entries(query).await.expect("listed");
        let keys = Vec::from_iter(page.entries.iter().map(|entry| entry.key.as_str()));
        assert_eq!(keys, ["door"]);
    }
}

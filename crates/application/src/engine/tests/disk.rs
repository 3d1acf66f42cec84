//! Tests of a disk that fills up or stalls while a topic fetches its history.

use super::*;
use crate::{
    ports::{Origin, StoreTrouble},
    views::StalledView,
};

const EVENTS: u64 = 600;

fn storage(event: &TopicEvent) -> Option<Option<StalledView>> {
    match event {
        TopicEvent::Storage { stalled } => Some(*stalled),
        _ => None,
    }
}

/// A member with `count` old posts, and a newcomer who knows it and has not joined yet.
async fn member_and_newcomer(hub: &Hub, count: u64) -> (TestNode, TestNode) {
    let member = node(hub, 1, vec![]);
    let topic = member.engine.join(lobby()).await.expect("joins").keys().id;
    let author = FakeIdentity::from_seed(9);
    let old = (0..count).map(|n| {
        let draft = Draft::post(&lobby(), &format!("old {n}"), UnixMs(BASE.0 - count + n));
        let event = author.sign_now(draft).expect("signs");
        event.verify().expect("genuine")
    });
    let stored = member.store.commit(topic, old.collect(), Origin::Peer);
    stored.await.expect("a working store");
    let source = (SourceKind::Known, Script::Finds(vec![member.id]));
    (member, node(hub, 2, vec![source]))
}

#[tokio::test(start_paused = true)]
async fn a_subscriber_gets_every_post_when_a_stalled_disk_catches_up() {
    // More than the subscriber's channel holds.
    const POSTS: usize = 5_000;
    let (_member, newcomer) = member_and_newcomer(&Hub::new(), POSTS as u64).await;
    newcomer.store.hold_commits();
    let topic = newcomer.engine.join(lobby()).await.expect("joins");
    let mut events = topic.subscribe();
    let waiting = || -> usize {
        let calls = newcomer.store.commit_calls();
        calls.iter().map(|(_, ids, _)| ids.len()).sum()
    };
    let fetched = timeout(Duration::from_secs(60), async {
        while waiting() < POSTS {
            sleep(Duration::from_millis(100)).await;
        }
    });
    fetched.await.expect("all posts wait for the disk");

    newcomer.store.release_commits();
    let subscriber = tokio::spawn(timeout(Duration::from_secs(60), async move {
        let mut posts = BTreeSet::new();
        while posts.len() < POSTS {
            let event = events.recv().await.expect("no event is left out");
            posts.extend(content(&event).map(|(text, _)| text));
        }
    }));
    let received = subscriber.await.expect("the subscriber keeps up");
    received.expect("every post comes");
}

#[tokio::test(start_paused = true)]
async fn fetching_stops_on_a_full_disk_and_goes_on_when_there_is_room() {
    let hub = Hub::new();
    let (a, b) = member_and_newcomer(&hub, EVENTS).await;
    // Enough for the newest, not for the others.
    b.store.set_room(Some(300));
    let at_b = b.engine.join(lobby()).await.expect("joins");
    let topic = at_b.keys().id;
    let mut events = at_b.subscribe();
    let stalled = wait_for(&mut events, storage).await.expect("it begins");
    assert_eq!(stalled.reason, StoreTrouble::DiskFull);

    // What was under way ends, and then nothing is asked for before the next summary.
    sleep(Duration::from_millis(500)).await;
    let gets = || {
        let is_get = |request: &Request| {
            let Request::Call { request, .. } = request else {
                return false;
            };
            matches!(
                request,
                SyncRequest::Get(_) | SyncRequest::Newest { .. } | SyncRequest::Reconcile { .. }
            )
        };
        hub.requests(b.id).iter().filter(|r| is_get(r)).count()
    };
    let kept = b.store.ids(topic);
    let asked = gets();
    let tried = b.store.commit_calls().len();
    assert!((200..301).contains(&kept.len()));
    sleep(Duration::from_secs(10)).await;
    assert_eq!((gets(), b.store.ids(topic)), (asked, kept));
    let trials = b.store.commit_calls().split_off(tried);
    assert!((2..5).contains(&trials.len()), "{} trials", trials.len());
    assert!(trials.iter().all(|(_, ids, _)| ids.len() <= 256));
    let explained = at_b.explain().await.expect("explains");
    let told = explained.topic.stalled.expect("it is so still");
    assert_eq!(told.reason, StoreTrouble::DiskFull);
    assert_eq!(explained.state, Some(ConnectionState::Joined));

    b.store.set_room(None);
    let settled = timeout(Duration::from_secs(60), async {
        while b.store.ids(topic) != a.store.ids(topic) {
            sleep(Duration::from_millis(100)).await;
        }
    });
    settled.await.expect("everything is fetched by itself");
    let view = at_b.view().await.expect("a view");
    assert_eq!((view.stalled, view.posts), (None, EVENTS));
    assert_eq!(view.counters.stored, EVENTS);
}

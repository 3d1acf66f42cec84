//! Drafts on real files: which of them a backup leaves out, and that they go with their topic.

use kukuri_domain::{
    EntryValue, Epoch, Hlc, TopicId, UnixMs,
    event::{Draft, TopicTag},
    timer::TIMER_KEY,
    topic::{GroupId, Visibility},
};
use kukuri_infra_db::Database;
use kukuri_ports::{
    EntryStore as _, EventLog as _, EventStore as _, JoinedTopic, LOCAL_TOPIC, Origin,
    TopicBook as _,
};

use crate::{
    NOW,
    erasing::{copy_of, count_in_files, sign},
    home, open,
};

const TIMED: TopicId = TopicId([1; 32]);
const UNTIMED: TopicId = TopicId([2; 32]);
const DEVICES: TopicId = TopicId([3; 32]);

async fn write(db: &Database, topic: TopicId, key: &str, text: &str) {
    let seen = db.entry_clock(topic).await.expect("read");
    let clock = Hlc::after(seen, NOW);
    let key = key.parse().expect("a key");
    let value = EntryValue::new(text.into()).expect("a value");
    let tag = TopicTag::Private(GroupId(topic.0));
    let event = sign(Draft::entry(tag, &key, Some(&value), clock, None));
    let stored = db.commit(topic, vec![event], Origin::Local).await;
    stored.expect("stored");
}

async fn count_keys(db: &Database, topic: TopicId) -> usize {
    db.entry_keys(topic).await.expect("read").len()
}

#[tokio::test]
async fn a_backup_leaves_out_the_drafts_of_topics_with_a_timer() {
    let home = home();
    let db = open(home.path()).await.expect("opens");
    for (id, name) in [
        (TIMED, "family"),
        (UNTIMED, "family2"),
        (DEVICES, "kukuri/devices"),
    ] {
        let topic = JoinedTopic {
            id,
            name: name.parse().expect("a name"),
            visibility: Visibility::Private,
            epoch: Epoch(0),
            joined_at: UnixMs(0),
        };
        db.join(topic).await.expect("joined");
    }
    for (id, name, text) in [(TIMED, "family", "goes"), (UNTIMED, "family2", "stays")] {
        for (topic, key) in [
            (LOCAL_TOPIC, format!("pending/topic-draft/{id}")),
            (LOCAL_TOPIC, format!("pending/topic-draft/{id}\nthread")),
            (DEVICES, format!("topic-draft/{id}")),
            (DEVICES, format!("draft/{name}")),
        ] {
            write(&db, topic, &key, &format!("it {text}, replaced")).await;
            write(&db, topic, &key, &format!("it {text}")).await;
        }
        write(&db, id, TIMER_KEY, "86400").await;
    }
    write(&db, UNTIMED, TIMER_KEY, "off").await;
    write(&db, UNTIMED, "draft/family", "an ordinary value").await;
    assert!(count_in_files(home.path(), "it goes") > 0);

    let restored = copy_of(home.path());
    assert_eq!(count_in_files(restored.path(), "it goes"), 0);
    assert!(count_in_files(restored.path(), "it stays") > 0);
    let copy = open(restored.path()).await.expect("opens");
    copy.check_integrity().await.expect("sound");
    for topic in [LOCAL_TOPIC, DEVICES, UNTIMED] {
        assert_eq!(count_keys(&copy, topic).await, 2);
    }
}

#[tokio::test]
async fn erasing_a_topic_erases_its_drafts() {
    let home = home();
    let db = open(home.path()).await.expect("opens");
    for (id, text) in [(TIMED, "it goes"), (UNTIMED, "it stays")] {
        write(&db, LOCAL_TOPIC, &format!("pending/topic-draft/{id}"), text).await;
    }
    db.erase(TIMED).await.expect("erased");
    assert_eq!(count_keys(&db, LOCAL_TOPIC).await, 1);
    db.close().await.expect("closed");
    assert_eq!(count_in_files(home.path(), "it goes"), 0);
    assert!(count_in_files(home.path(), "it stays") > 0);
}

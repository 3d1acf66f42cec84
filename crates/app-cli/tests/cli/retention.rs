//! A topic that has reached its ceiling: what is shown says where it begins.

use std::sync::Arc;

use kukuri_application::{
    ports::{
        EventLog as _, EventStore as _, Identity as _, Origin, PreferenceStore as _, SecretBytes,
        Timeline as _,
    },
    testing::eventually,
};
use kukuri_domain::{AuthorId, TopicKeys, UnixMs, event::Draft};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_infra_keyring::LocalIdentity;
use kukuri_node::platform::SystemClock;

use crate::program::{Home, Said, run};

/// The least that `storage.topic_bytes_max` takes, and that in words.
const CEILING: u64 = 1 << 20;

/// Posts of somebody else, an hour apart, of which some thirty fit below the ceiling.
const POSTS: u64 = 100;

const HOUR_MS: u64 = 3_600_000;

fn with_ceiling(home: &Home, args: &[&str], locale: &str) -> Said {
    let mut command = home.kukuri(args);
    let ceiling = CEILING.to_string();
    let command = command
        .env("KUKURI_STORAGE__TOPIC_BYTES_MAX", ceiling)
        .env("LANG", locale);
    run(command, "")
}

/// Fills the topic beyond its ceiling and waits until its oldest posts are gone. Returns the first
/// day that is kept.
async fn fill(home: &Home) -> String {
    let clock = Arc::new(SystemClock::start());
    let options = OpenOptions {
        topic_bytes_max: Some(CEILING),
        ..OpenOptions::default()
    };
    let path = home.path().join("kukuri.db");
    let database = Database::open(&path, options, clock).await;
    let database = database.expect("it opens");
    let author = LocalIdentity::from_secret(&SecretBytes::new([9; 32])).expect("a key");
    // The author is muted, so that none of the posts is spared.
    database.mute(author.author()).await.expect("muted");
    database.set_user(AuthorId([1; 32]));
    let keys = TopicKeys::public("lobby".parse().expect("a name"));
    let now = std::time::SystemTime::now();
    let now = now.duration_since(std::time::UNIX_EPOCH).expect("later");
    let now = u64::try_from(now.as_millis()).expect("not so much later");
    for n in 0..POSTS {
        let text = format!("post {n} {}", "of long ago ".repeat(1_200));
        let at = UnixMs(now - (POSTS - n) * HOUR_MS);
        let signed = author.sign(Draft::post(&keys.name, &text, at)).await;
        let event = signed.expect("signs").verify().expect("genuine");
        let stored = database.commit(keys.id, vec![event], Origin::Peer).await;
        stored.expect("stored");
    }
    eventually("the oldest posts are gone", async || {
        let summary = database.summary(keys.id, author.author()).await;
        let summary = summary.expect("readable");
        (summary.bytes <= CEILING && summary.spared_bytes == 0).then_some(())
    })
    .await;
    database.unmute(author.author()).await.expect("unmuted");
    database.close().await.expect("closed");
    let day = |line: &str| {
        line.split_once("nothing from before ")
            .map(|(_, day)| day[..10].to_owned())
    };
    let status = with_ceiling(home, &["status"], "C.UTF-8");
    status.out.lines().find_map(day).expect("a day")
}

#[tokio::test(flavor = "multi_thread")]
async fn the_chat_says_where_the_history_begins() {
    let home = Home::new();
    with_ceiling(&home, &["topic", "join", "lobby"], "C.UTF-8").check(0, &[]);
    let first = with_ceiling(&home, &["join", "lobby"], "C.UTF-8");
    first.check(0, &[]);
    assert!(
        !first.out.contains("keeps no messages from before"),
        "{first:#?}"
    );
    let day = fill(&home).await;

    let remark = format!(
        "this machine keeps no messages from before {day}: storage.topic_bytes_max is 1 MB"
    );
    let said = with_ceiling(&home, &["join", "lobby"], "C.UTF-8");
    said.check(0, &[]);
    let (before, history) = said.out.split_once(&remark).expect("it is said");
    assert!(!before.contains("of long ago"), "above the posts");
    assert!(history.contains("post 99 of long ago"));
    assert_eq!(said.out.matches("keeps no messages from before").count(), 1);

    let said = with_ceiling(&home, &["join", "lobby"], "ja_JP.UTF-8");
    said.check(0, &[]);
    let remark = format!("{day} より前のメッセージはこのマシンに保存されていません");
    assert!(said.out.contains(&remark), "{said:#?}");

    // A reader of the newest few need not know it.
    let said = with_ceiling(&home, &["read", "lobby", "--limit", "5"], "C.UTF-8");
    said.check(0, &[]);
    assert!(
        !said.err.contains("keeps no messages from before"),
        "{said:#?}"
    );
    with_ceiling(&home, &["read", "lobby"], "C.UTF-8").check(0, &["keeps no messages from before"]);
}

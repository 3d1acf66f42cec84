//! Ceilings on real files: nothing is left in any table, a kill at any moment leaves what is true,
//! and a higher ceiling lets back what others still have.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use kukuri_domain::{AuthorId, UnixMs, VerifiedEvent, event::Draft};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_ports::{
    EventLog as _, EventStore as _, GroupChange, Identity as _, Origin, PreferenceStore as _,
    SecretBytes, Timeline as _, TopicBook as _,
    testing::{clock::ManualClock, contract, deadline, eventually, vault::FakeIdentity},
};
use tokio::time::{Instant, sleep};

use crate::{NOW, TOPIC, change, home, indexed, number, open, open_with, open_without_user};

/// Room for about 180 of the posts.
const CEILING: u64 = 100_000;

/// One an hour, the last of them an hour ago. Each of their authors has too many to be spared.
fn posts(n: u64) -> Vec<VerifiedEvent> {
    let at = |i| UnixMs(NOW.0 - (n - i) * 3_600_000);
    (0..n)
        .map(|i| contract::event(i % 3, &format!("word{i}x 東京"), at(i)))
        .collect()
}

/// What the author of a post made of it a minute later.
fn edit_of(post: &VerifiedEvent) -> VerifiedEvent {
    let author = (0..3).map(FakeIdentity::from_seed);
    let mut author = author.filter(|author| author.author() == post.author());
    let at = UnixMs(post.order().at().0 + 60_000);
    let edit = Draft::edit(
        &"lobby".parse().expect("a name"),
        post.id(),
        "corrected",
        at,
    );
    let signed = author.next().expect("one of three").sign_now(edit);
    signed.expect("a fine draft").verify().expect("genuine")
}

#[tokio::test]
async fn the_horizon_moves_without_a_further_commit() {
    let home = home();
    let clock = Arc::new(ManualClock::new(NOW));
    let db = open_without_user(home.path(), CEILING, clock.clone()).await;
    db.set_user(reader());
    let flood = (0..3).map(|n| contract::event(n, &"x".repeat(30_000), NOW));
    let stored = db.commit(TOPIC, flood.collect(), Origin::Peer).await;
    stored.expect("stored");
    // A step follows each change: these find that all is too new to go, and wait for a minute.
    for _ in 0..4 {
        db.mute(reader()).await.expect("recorded");
    }
    clock.advance(59_950);
    db.mute(reader()).await.expect("recorded");
    let horizon = db.horizon(TOPIC).await.expect("a horizon");
    assert_eq!(*horizon.borrow(), UnixMs(0));
    clock.advance(600_000);
    let has_moved = async || (*horizon.borrow() > NOW).then_some(());
    eventually("the horizon moves", has_moved).await;
}

fn reader() -> AuthorId {
    contract::event(9, "", NOW).author()
}

async fn settled(db: &Database) {
    let end = Instant::now() + deadline();
    loop {
        let summary = db.summary(TOPIC, reader()).await.expect("summary");
        if summary.horizon > UnixMs(0) && summary.bytes <= CEILING && summary.spared_bytes == 0 {
            return;
        }
        assert!(Instant::now() < end, "{summary:?}");
        sleep(Duration::from_millis(2)).await;
    }
}

#[tokio::test]
async fn nothing_is_left_of_what_went() {
    let home = home();
    let db = open_with(home.path(), u64::MAX).await;
    let posts = posts(600);
    db.commit(TOPIC, posts.clone(), Origin::Peer)
        .await
        .expect("stored");
    let edits = posts.iter().take(9).map(edit_of).collect();
    db.commit(TOPIC, edits, Origin::Peer).await.expect("stored");
    indexed(&db).await;
    db.close().await.expect("close");
    let path = home.path().join("kukuri.db");
    let pages = number(&path, "PRAGMA page_count");

    let db = open_with(home.path(), CEILING).await;
    settled(&db).await;
    let left = db.count(TOPIC).await.expect("count");
    assert!((140..=180).contains(&left), "{left}");
    db.check_integrity().await.expect("sound");
    db.close().await.expect("close");
    let left = i64::try_from(left).expect("small");
    for table in ["events", "topic_events", "author_posts", "indexed"] {
        let sql = format!("SELECT COUNT(*) FROM {table}");
        assert_eq!(number(&path, &sql), left, "{table}");
    }
    let found = "SELECT COUNT(*) FROM terms WHERE terms MATCH '\"東京\"'";
    assert_eq!(number(&path, found), left);
    for gone in ["word3x", "corrected", "\u{e001}"] {
        let sql = format!("SELECT COUNT(*) FROM terms WHERE terms MATCH '\"{gone}\"'");
        assert_eq!(number(&path, &sql), 0, "{gone}");
    }
    assert_eq!(number(&path, "SELECT COUNT(*) FROM edits"), 0);

    // The room is used again: as many more posts do not make the file larger.
    let db = open_with(home.path(), CEILING).await;
    for author in posts.iter().take(3).map(VerifiedEvent::author) {
        db.mute(author).await.expect("muted");
    }
    let more: Vec<VerifiedEvent> = (0..300)
        .map(|n| contract::event(4, &format!("more{n}"), UnixMs(NOW.0 - 3_000_000 + n)))
        .collect();
    db.commit(TOPIC, more, Origin::Peer).await.expect("stored");
    settled(&db).await;
    db.close().await.expect("close");
    let now = number(&path, "PRAGMA page_count");
    assert!(now <= pages, "{now} pages after {pages}");
}

#[tokio::test]
async fn posts_with_repeated_words_leave_an_index_that_got_each_word_once() {
    let home = home();
    let db = open_with(home.path(), u64::MAX).await;
    let at = |n: u64| UnixMs(NOW.0 - n * 3_600_000);
    let posts = (1..=600).map(|n| contract::event(0, "tick tock tick tock tick tock", at(n)));
    db.commit(TOPIC, posts.collect(), Origin::Peer)
        .await
        .expect("stored");
    indexed(&db).await;
    db.close().await.expect("close");
    let path = home.path().join("kukuri.db");
    let each_word_once = "
        INSERT INTO terms (terms) VALUES ('delete-all');
        INSERT INTO terms (rowid, words)
        SELECT place, 't ti tic tick to toc tock \u{e000}' || lower(hex(topic)) FROM indexed";
    change(&path, each_word_once);

    let db = open_with(home.path(), CEILING).await;
    settled(&db).await;
    let left = db.count(TOPIC).await.expect("count");
    db.check_integrity().await.expect("sound");
    db.close().await.expect("close");
    let found = number(&path, "SELECT COUNT(*) FROM terms WHERE terms MATCH 'tock'");
    assert_eq!(found, i64::try_from(left).expect("small"));
}

#[tokio::test]
async fn another_topic_keeps_what_it_holds() {
    let home = home();
    let db = open_with(home.path(), u64::MAX).await;
    let posts = posts(400);
    let other = kukuri_domain::TopicId([7; 32]);
    let few = posts[..20].to_vec();
    for (topic, events) in [(TOPIC, posts.clone()), (other, few.clone())] {
        db.commit(topic, events, Origin::Peer)
            .await
            .expect("stored");
    }
    indexed(&db).await;
    db.close().await.expect("close");
    let db = open_with(home.path(), CEILING).await;
    settled(&db).await;
    let ids = few.iter().map(VerifiedEvent::id).collect::<Vec<_>>();
    assert_eq!(
        db.get(other, ids.clone()).await.expect("held").len(),
        few.len()
    );
    assert_eq!(db.missing(TOPIC, ids.clone()).await.expect("missing"), ids);
    let found = crate::search::found(&db, &[TOPIC, other], "word3x").await;
    assert_eq!(found.len(), 1, "in the other topic only");
}

/// The process dies after each of the first transactions in turn.
#[tokio::test]
async fn a_removal_that_was_cut_off_goes_on() {
    let original = home();
    let db = open_with(original.path(), u64::MAX).await;
    let posts = posts(1_500);
    // Otherwise the next start would spare what is left of an author.
    for author in posts.iter().take(3).map(VerifiedEvent::author) {
        db.mute(author).await.expect("muted");
    }
    db.commit(TOPIC, posts.clone(), Origin::Peer)
        .await
        .expect("stored");
    indexed(&db).await;
    db.close().await.expect("close");
    let mut states = BTreeSet::new();
    let kept = |horizon| posts.iter().filter(|p| p.order().at() >= horizon).count() as u64;
    // Each round cuts the removal off one step later. A busy machine may miss steps: then the
    // rounds start over.
    let mut fewer_than = u64::MAX;
    let mut passes = 0;
    while passes == 0 || states.len() < 3 {
        assert!(passes < 10, "cut off at {states:?}");
        let copy = home();
        let file = copy.path().join("kukuri.db");
        std::fs::copy(original.path().join("kukuri.db"), &file).expect("copied");
        let db = open_with(copy.path(), CEILING).await;
        let is_finished = eventually("a step of the removal", async || {
            let summary = db.summary(TOPIC, reader()).await.expect("summary");
            let is_finished = summary.bytes <= CEILING && summary.events == kept(summary.horizon);
            (is_finished || summary.events < fewer_than).then_some(is_finished)
        })
        .await;
        // A copy of the files as they are is what a kill leaves.
        let killed = home();
        for name in ["kukuri.db", "kukuri.db-wal"] {
            let from = copy.path().join(name);
            if from.exists() {
                std::fs::copy(from, killed.path().join(name)).expect("copied");
            }
        }
        drop(db);
        let db = open(killed.path()).await.expect("opens");
        let summary = db.summary(TOPIC, reader()).await.expect("summary");
        let missing = posts.iter().map(VerifiedEvent::id).collect();
        let missing = db.missing(TOPIC, missing).await.expect("missing");
        let missing: BTreeSet<_> = missing.into_iter().collect();
        let gone = posts.iter().filter(|post| missing.contains(&post.id()));
        let last_gone = gone.map(|post| post.order().at()).max();
        assert!(
            last_gone.is_none_or(|at| at < summary.horizon),
            "what went lies before the horizon: {last_gone:?}, {summary:?}"
        );
        states.insert(summary.events);
        passes += usize::from(is_finished);
        fewer_than = if is_finished {
            u64::MAX
        } else {
            summary.events
        };
        db.close().await.expect("close");
        let db = open_with(killed.path(), CEILING).await;
        settled(&db).await;
        let end = Instant::now() + deadline();
        loop {
            let summary = db.summary(TOPIC, reader()).await.expect("summary");
            if summary.events == kept(summary.horizon) {
                break;
            }
            assert!(Instant::now() < end, "{summary:?}");
            sleep(Duration::from_millis(2)).await;
        }
        db.check_integrity().await.expect("sound");
    }
}

#[tokio::test]
async fn a_higher_ceiling_lets_back_what_others_have() {
    let home = home();
    let db = open_with(home.path(), CEILING).await;
    let posts = posts(600);
    db.commit(TOPIC, posts.clone(), Origin::Peer)
        .await
        .expect("stored");
    settled(&db).await;
    db.close().await.expect("close");

    // The same ceiling, or no opinion, changes nothing.
    for ceiling in [Some(CEILING), None] {
        let db = match ceiling {
            Some(ceiling) => open_with(home.path(), ceiling).await,
            None => open(home.path()).await.expect("opens"),
        };
        let before = db.summary(TOPIC, reader()).await.expect("summary");
        assert!(before.horizon > UnixMs(0));
        let again = db.commit(TOPIC, posts[..1].to_vec(), Origin::Peer).await;
        assert!(!again.expect("no fault")[0].is_new);
        db.close().await.expect("close");
    }
    let db = open_with(home.path(), 100 * CEILING).await;
    let before = db.summary(TOPIC, reader()).await.expect("summary");
    assert_eq!(before.complete_since(), None);
    db.commit(TOPIC, posts.clone(), Origin::Peer)
        .await
        .expect("stored");
    assert_eq!(db.count(TOPIC).await.expect("count"), 600);
    let cut = UnixMs(NOW.0 + 1_000);
    let got = db.sync_summary(TOPIC, cut, UnixMs(0)).await.expect("a set");
    assert_eq!((got.count, got.since), (600, UnixMs(0)));
}

#[tokio::test]
async fn the_default_ceiling_spares_private_topics_and_lets_back_what_they_dropped() {
    let home = home();
    let group = contract::founded(9, NOW).0;
    let private = group.local_id();
    let posts = posts(600);
    let db = open_with(home.path(), CEILING).await;
    db.unlock(&SecretBytes::new(crate::private_topics::KEY));
    db.change_group(GroupChange::new(group))
        .await
        .expect("recorded");
    db.commit(private, posts.clone(), Origin::Peer)
        .await
        .expect("stored");
    let has_dropped = async || (db.count(private).await.expect("count") < 200).then_some(());
    eventually("a ceiling that is set holds", has_dropped).await;
    db.close().await.expect("close");

    let options = OpenOptions {
        topic_bytes_max: Some(CEILING),
        exempts_private: true,
        ..OpenOptions::default()
    };
    let clock = Arc::new(ManualClock::new(NOW));
    let db = Database::open(&home.path().join("kukuri.db"), options, clock).await;
    let db = db.expect("opens");
    db.set_user(reader());
    // The topics have their turns in this order.
    for topic in [private, TOPIC] {
        db.commit(topic, posts.clone(), Origin::Peer)
            .await
            .expect("stored");
    }
    settled(&db).await;
    let summary = db.summary(private, reader()).await.expect("summary");
    assert_eq!(
        (summary.posts, summary.horizon, summary.bytes_max),
        (600, UnixMs(0), None)
    );
    let public = db.summary(TOPIC, reader()).await.expect("summary");
    assert_eq!(public.bytes_max, Some(CEILING));
}

#[tokio::test]
async fn nothing_goes_before_the_user_is_known() {
    let home = home();
    let db = open_without_user(home.path(), CEILING, Arc::new(ManualClock::new(NOW))).await;
    let stored = db.commit(TOPIC, posts(600), Origin::Peer).await;
    stored.expect("stored");
    // The writer indexes only when it has nothing to remove.
    indexed(&db).await;
    assert_eq!(db.count(TOPIC).await.expect("count"), 600);
    db.set_user(reader());
    settled(&db).await;
}

#[tokio::test]
async fn throw_away_keys_leave_no_rows_and_a_higher_ceiling_no_sums() {
    let home = home();
    let db = open_with(home.path(), CEILING).await;
    let at = |n: u64| UnixMs(NOW.0 - (400 - n) * 3_600_000);
    let flood = (0..400).map(|n| contract::event(10 + n, "", at(n)));
    let stored = db.commit(TOPIC, flood.collect(), Origin::Peer).await;
    stored.expect("stored");
    indexed(&db).await;
    let summary = db.summary(TOPIC, reader()).await.expect("summary");
    assert!((CEILING / 4 - 600..=CEILING / 4).contains(&summary.spared_bytes));
    assert!(summary.events < 230, "{summary:?}");
    db.close().await.expect("close");
    let rows = |sql| number(&home.path().join("kukuri.db"), sql).unsigned_abs();
    assert_eq!(rows("SELECT COUNT(*) FROM first_seen"), summary.events);
    assert_eq!(rows("SELECT SUM(bytes) FROM spared"), summary.spared_bytes);

    let db = open_with(home.path(), 2 * CEILING).await;
    let raised = db.summary(TOPIC, reader()).await.expect("summary");
    assert_eq!(
        (raised.recent_bytes(), raised.spared_bytes),
        (summary.bytes, 0)
    );
    db.close().await.expect("close");
    assert_eq!(rows("SELECT COUNT(*) FROM spared"), 0);
}

#[tokio::test]
async fn a_copy_passes_the_horizon_and_a_move_resets_it_at_the_next_start() {
    let home = home();
    let posts = posts(400);
    let db = open_with(home.path(), CEILING).await;
    let stored = db.commit(TOPIC, posts.clone(), Origin::Peer).await;
    stored.expect("stored");
    settled(&db).await;
    let oldest = posts[..1].to_vec();
    let newest = posts[1..].to_vec();
    let moved = db.transfer(TOPIC, TOPIC.aside(), newest, true).await;
    moved.expect("moved");
    let copied = db.transfer(TOPIC.aside(), TOPIC, oldest, false).await;
    copied.expect("copied");
    let summary = db.summary(TOPIC, reader()).await.expect("summary");
    assert_eq!((summary.events, summary.recent_bytes()), (1, 0));
    let has_horizon = async || {
        let aside = db.summary(TOPIC.aside(), reader()).await.expect("summary");
        aside.complete_since()
    };
    eventually("what lies aside is kept to the ceiling", has_horizon).await;
    db.close().await.expect("closes");

    let db = open_with(home.path(), CEILING).await;
    let set = db.sync_summary(TOPIC, NOW, UnixMs(0)).await.expect("a set");
    assert_eq!((set.since, set.count), (UnixMs(0), 1));
}

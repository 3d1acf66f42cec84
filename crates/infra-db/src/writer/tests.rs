//! Batches and failed batches, seen from inside.

use futures_util::FutureExt as _;
use kukuri_ports::testing::{clock::ManualClock, contract};

use super::*;
use crate::migrations;

const TOPIC: TopicId = TopicId([1; 32]);

fn commit(events: Vec<VerifiedEvent>, origin: Origin) -> Write {
    Write::Commit {
        topic: TOPIC,
        events,
        origin,
        received_at: UnixMs(1),
    }
}

fn job(write: Write) -> (Job, oneshot::Receiver<Result<Written, StoreError>>) {
    let (reply, outcome) = oneshot::channel();
    let room = Arc::new(Semaphore::new(1)).try_acquire_owned();
    let room = room.expect("there is room");
    (
        Job {
            write,
            reply,
            _room: Some(room),
        },
        outcome,
    )
}

fn setup(path: PathBuf, conn: Connection) -> Setup {
    let clock = Arc::new(ManualClock::default());
    Setup {
        path,
        conn,
        sets: Arc::new(SyncSets::new(clock.clone())),
        entry_clocks: Arc::default(),
        limits: Arc::default(),
        clock,
        ceiling: None,
        exempts_private: false,
        is_log_left: false,
        commits: Arc::default(),
        revision: Arc::default(),
    }
}

fn writer(home: &tempfile::TempDir) -> Writer {
    let path = home.path().join("kukuri.db");
    connection::prepare_file(&path).expect("a file");
    let mut conn = connection::writer(&path).expect("opens");
    conn.pragma_update(None, "journal_mode", "WAL")
        .expect("a log");
    migrations::migrate(&mut conn).expect("a schema");
    Writer::new(setup(path, conn))
}

fn conn(writer: &Writer) -> &Connection {
    writer.access.conn.as_ref().expect("connected")
}

fn execute(writer: &Writer, text: &str) {
    conn(writer).execute_batch(text).expect("it can be done");
}

fn store(writer: &mut Writer, events: Vec<VerifiedEvent>, origin: Origin) {
    let stored = writer.commit_batch(&[commit(events, origin)]);
    stored.expect("they are stored");
}

fn stored(writer: &Writer) -> i64 {
    let sql = "SELECT COUNT(*) FROM events NATURAL JOIN topic_events";
    sql::integer(conn(writer), sql).expect("countable")
}

#[test]
fn what_waits_forms_one_batch_up_to_its_size() {
    let (sender, jobs) = mpsc::channel();
    let event = contract::event(1, "hi", UnixMs(1));
    for n in [1_600, 447, 1, 1] {
        sender
            .send(job(commit(vec![event.clone(); n], Origin::Peer)).0)
            .expect("taken");
    }
    let (first, _outcome) = job(Write::Leave(TOPIC));
    let (writes, replies) = collect_batch(first, &jobs);
    assert_eq!(
        writes.iter().map(Write::events).collect::<Vec<_>>(),
        [0, 1_600, 447, 1]
    );
    assert_eq!(replies.len(), writes.len());
    let (writes, _) = collect_batch(jobs.try_recv().expect("the fourth commit"), &jobs);
    assert_eq!(writes.len(), 1);
}

#[test]
fn large_events_form_small_batches() {
    let (sender, jobs) = mpsc::channel();
    let event = contract::event(1, &"x".repeat(100_000), UnixMs(1));
    for _ in 0..40 {
        let write = commit(vec![event.clone()], Origin::Peer);
        sender.send(job(write).0).expect("taken");
    }
    let (writes, _) = collect_batch(jobs.try_recv().expect("the first"), &jobs);
    assert_eq!(writes.len(), 21);
}

#[test]
fn the_record_that_a_post_was_sent_waits_for_another_change() {
    let (_sender, jobs) = mpsc::channel();
    let sent = Write::Sent {
        topic: TOPIC,
        ids: Vec::new(),
        neighbours: 1,
    };
    let began = Instant::now();
    let (writes, _) = collect_batch(job(sent).0, &jobs);
    assert!(began.elapsed() >= SENT_WAITS);
    assert_eq!(writes.len(), 1, "none came, so it is committed alone");
}

#[tokio::test]
async fn a_caller_that_finds_the_queue_full_waits_for_the_writer() {
    let (jobs, arriving) = mpsc::channel();
    let room = Arc::new(Semaphore::new(1));
    let intake = Intake { jobs, room };
    let first = intake.hand_over(Write::Leave(TOPIC)).await;
    let _outcome = first.expect("there is room");
    let mut second = Box::pin(intake.hand_over(Write::Leave(TOPIC)));
    assert!(second.as_mut().now_or_never().is_none());
    collect_batch(arriving.recv().expect("the first"), &arriving);
    let _outcome = second.await.expect("there is room again");
    collect_batch(arriving.recv().expect("the second"), &arriving);
    drop(arriving);
    let late = intake.hand_over(Write::Leave(TOPIC)).await;
    assert!(matches!(late, Err(StoreError::Closed)));
}

#[test]
fn the_batch_decides_how_durable_its_commit_is() {
    let home = tempfile::tempdir().expect("a temporary folder");
    let mut writer = writer(&home);
    let events = contract::events(4);
    let normal = 1;
    let full = 2;
    for (writes, expected) in [
        (vec![commit(events[..1].to_vec(), Origin::Peer)], normal),
        (vec![commit(events[1..2].to_vec(), Origin::Local)], full),
        (vec![Write::DhtNodes(Vec::new())], normal),
        (
            vec![
                commit(events[2..3].to_vec(), Origin::Peer),
                commit(events[3..].to_vec(), Origin::Local),
            ],
            full,
        ),
        (vec![Write::Leave(TOPIC)], full),
    ] {
        writer.commit_batch(&writes).expect("commit");
        let level = sql::integer(conn(&writer), "PRAGMA synchronous");
        assert_eq!(level.expect("a level"), expected);
    }
}

#[test]
fn a_promise_about_a_known_event_reaches_the_log() {
    let home = tempfile::tempdir().expect("a temporary folder");
    let mut writer = writer(&home);
    let log_bytes = || {
        let log = connection::beside(&home.path().join("kukuri.db"), "-wal");
        log.metadata().expect("a log").len()
    };
    let events = contract::events(1);
    store(&mut writer, events.clone(), Origin::Peer);
    let before = log_bytes();
    store(&mut writer, events.clone(), Origin::Peer);
    assert_eq!(log_bytes(), before, "nothing changed, nothing is written");
    store(&mut writer, events, Origin::Local);
    assert!(
        log_bytes() > before,
        "a commit without a write would not be synced"
    );
}

#[test]
fn a_failed_batch_leaves_nothing_and_fails_for_every_caller() {
    let home = tempfile::tempdir().expect("a temporary folder");
    let writer = writer(&home);
    let pages = sql::integer(conn(&writer), "PRAGMA page_count").expect("a number");
    let full = format!("PRAGMA max_page_count = {}", pages + 1);
    execute(&writer, &full);
    let events = contract::events(300);

    let (sender, jobs) = mpsc::channel();
    let mut outcomes = Vec::new();
    for chunk in events.chunks(100) {
        let (job, outcome) = job(commit(chunk.to_vec(), Origin::Local));
        sender.send(job).expect("taken");
        outcomes.push(outcome);
    }
    drop(sender);
    let path = writer.access.path.clone();
    run(setup(path, writer.access.conn.expect("connected")), &jobs).expect("finished");
    for outcome in outcomes {
        let failed = outcome.blocking_recv().expect("answered");
        assert!(matches!(failed, Err(StoreError::DiskFull(_))));
    }
}

#[test]
fn after_a_failure_the_next_batch_succeeds() {
    let home = tempfile::tempdir().expect("a temporary folder");
    let mut writer = writer(&home);
    let events = contract::events(300);
    store(&mut writer, events[..1].to_vec(), Origin::Peer);
    let pages = sql::integer(conn(&writer), "PRAGMA page_count").expect("a number");
    let full = format!("PRAGMA max_page_count = {}", pages + 1);
    execute(&writer, &full);

    assert!(
        writer
            .commit_batch(&[commit(events.clone(), Origin::Local)])
            .is_err()
    );
    // The limit went with the connection, as when a disk has room again.
    let written = writer
        .commit_batch(&[commit(events.clone(), Origin::Local)])
        .expect("commit");
    let [Written::Commits(commits)] = &written[..] else {
        panic!("one outcome")
    };
    let new: Vec<bool> = commits.iter().map(|c| c.is_new).collect();
    assert!(
        !new[0] && new[1..].iter().all(|n| *n),
        "nothing of the failed batch was stored"
    );
    assert_eq!(stored(&writer), 300);
}

#[test]
fn posts_whose_position_is_taken_get_the_next_ones() {
    let home = tempfile::tempdir().expect("a temporary folder");
    let mut writer = writer(&home);
    let events = contract::events(2);
    store(&mut writer, events.clone(), Origin::Peer);
    assert_eq!(writer.unindexed, 2);
    let positions: Vec<i64> = events
        .iter()
        .map(|e| crate::terms::position(&e.order()))
        .collect();
    let taken = format!(
        "INSERT INTO indexed (place, topic, id) VALUES ({0}, x'00', x'00'), ({0} + 1, x'00', x'00')",
        positions[0]
    );
    execute(&writer, &taken);
    assert_eq!(writer.try_index().expect("indexed"), 2);
    let sql = format!(
        "SELECT COUNT(*) FROM indexed i JOIN terms t ON t.rowid = i.place
         WHERE i.place IN ({} + 2, {}) AND t.terms MATCH '\"event\"'",
        positions[0], positions[1]
    );
    let found = sql::integer(conn(&writer), &sql);
    assert_eq!(found.expect("countable"), 2);
    assert_eq!(writer.try_index().expect("nothing waits"), 0);
}

#[test]
fn an_index_that_cannot_be_written_keeps_nobody_from_posting() {
    let home = tempfile::tempdir().expect("a temporary folder");
    let mut writer = writer(&home);
    let events = contract::events(2);
    store(&mut writer, events[..1].to_vec(), Origin::Peer);
    let broken = "ALTER TABLE indexed RENAME TO elsewhere";
    execute(&writer, broken);
    writer.index();
    assert_eq!(writer.unindexed, 0, "it is not tried again and again");
    store(&mut writer, events[1..].to_vec(), Origin::Local);
    assert_eq!((stored(&writer), writer.unindexed), (2, 1));
}

#[test]
fn batches_whose_texts_are_split_ahead_lose_and_repeat_nothing() {
    let home = tempfile::tempdir().expect("a temporary folder");
    let mut writer = writer(&home);
    let events = contract::events(3 * index::BATCH as u64 + 5);
    let (first, later) = events.split_at(3 * index::BATCH);
    store(&mut writer, first.to_vec(), Origin::Peer);
    writer.index();
    assert!(writer.splitting.is_some(), "the second batch was prepared");
    store(&mut writer, later.to_vec(), Origin::Peer);

    // An error undoes the second batch, and what was prepared goes with it.
    let rename = |from, to| format!("ALTER TABLE {from} RENAME TO {to}");
    execute(&writer, &rename("indexed", "elsewhere"));
    writer.index();
    assert!(writer.splitting.is_none());
    writer.access.transact(true, |_| Ok(())).expect("connects");
    execute(&writer, &rename("elsewhere", "indexed"));

    writer.resume_pending_work();
    let mut batches = Vec::new();
    while writer.unindexed > 0 {
        let before = unindexed(&writer);
        writer.index();
        batches.push(before - unindexed(&writer));
    }
    let full = index::BATCH as i64;
    assert_eq!(batches, [full, full, 5]);
    let sql = "SELECT COUNT(*) FROM indexed i JOIN terms t ON t.rowid = i.place
         WHERE t.terms MATCH '\"event\"'";
    let found = sql::integer(conn(&writer), sql);
    assert_eq!(found.expect("countable"), events.len() as i64);
}

fn unindexed(writer: &Writer) -> i64 {
    let sql = "SELECT COUNT(*) FROM unindexed";
    sql::integer(conn(writer), sql).expect("countable")
}

/// The number of pages that a change writes into the log.
fn pages_written(writer: &mut Writer, write: Write) -> i64 {
    assert!(writer.empty_log());
    writer.commit(&[write], Room::Enough).expect("committed");
    let frames = conn(writer).query_row("PRAGMA wal_checkpoint(NOOP)", [], |row| row.get(1));
    frames.expect("the length of the log")
}

#[test]
fn sending_and_confirming_a_batch_write_few_pages_among_many_own_events() {
    let home = tempfile::tempdir().expect("a temporary folder");
    let mut writer = writer(&home);
    let mut earlier = contract::events(2_100);
    let batch = earlier.split_off(2_000);
    let mut deliver = |events: Vec<VerifiedEvent>| {
        let ids = Vec::from_iter(events.iter().map(VerifiedEvent::id));
        pages_written(&mut writer, commit(events, Origin::Local));
        let sent = Write::Sent {
            topic: TOPIC,
            ids: ids.clone(),
            neighbours: 1,
        };
        let held = Write::Held {
            topic: TOPIC,
            peer: PeerId([2; 32]),
            ids,
            at: 1,
        };
        [sent, held].map(|write| pages_written(&mut writer, write))
    };
    deliver(earlier);
    let pages = deliver(batch);
    assert!(pages.iter().all(|it| (1..20).contains(it)), "{pages:?}");
}

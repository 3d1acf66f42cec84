//! What was answered "ok" survives: the process is killed, and the calls to the disk are watched.
//!
//! The test starts itself again as a child that posts; the child says "ok" and the id after each
//! commit that was acknowledged.

use std::{
    io::{BufRead as _, BufReader, Write as _},
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

use kukuri_domain::{EventId, UnixMs};
use kukuri_ports::{
    Erasing as _, EventLog as _, EventStore as _, GroupChange, GroupSecretName, Origin,
    TopicBook as _,
    testing::{contract, eventually},
};

use crate::{NOW, TOPIC, erasing, home, open, private_topics::unlocked};

/// Names the home of a child; a test that finds it set is that child.
const CHILD: &str = "KUKURI_TEST_CHILD";

fn child_home() -> Option<PathBuf> {
    std::env::var_os(CHILD).map(PathBuf::from)
}

fn say(line: &str) {
    let mut out = std::io::stdout().lock();
    // The parent may have heard enough.
    let _ = out
        .write_all(format!("{line}\n").as_bytes())
        .and_then(|()| out.flush());
}

/// Posts from several tasks at once, among events from peers, until it is killed.
async fn post_for_ever(home: &Path) {
    const POSTERS: u64 = 4;
    let db = open(home).await.expect("opens");
    let start = db.count(TOPIC).await.expect("countable");
    let post = async |poster: u64| {
        for i in 0..u64::MAX {
            let at = UnixMs(NOW.0 + start + i);
            let event = contract::event(poster, &format!("post {start} {i}"), at);
            let id = event.id();
            let origin = if poster == 0 {
                Origin::Peer
            } else {
                Origin::Local
            };
            db.commit(TOPIC, vec![event], origin).await.expect("commit");
            say(&format!("ok {id}"));
        }
    };
    futures_util::future::join_all((0..POSTERS).map(post)).await;
}

#[tokio::test]
async fn acknowledged_posts_survive_kill_9() {
    const ROUNDS: usize = 50;
    if let Some(home) = child_home() {
        return post_for_ever(&home).await;
    }
    let home = home();
    let mut posts = 0;
    for round in 0..ROUNDS {
        // Killed after the first acknowledgement, the fourth, ... among all stages of a commit.
        let ids = kill_after(
            home.path(),
            "crash::acknowledged_posts_survive_kill_9",
            1 + round * 3 % 40,
        );
        posts += ids.len();
        let db = open(home.path()).await.expect("opens after the crash");
        assert_eq!(
            db.missing(TOPIC, ids).await.expect("readable"),
            [],
            "in round {round}"
        );
        db.check_integrity().await.expect("sound");
        if round % 2 == 0 {
            // Every other time the next child finds the log as the crash left it.
            db.close().await.expect("close");
        }
    }
    assert!(posts >= ROUNDS, "{posts} posts in {ROUNDS} rounds");
}

/// Begins one epoch after the other, and forgets the secret before each, until it is killed.
async fn rotate_for_ever(home: &Path) {
    let db = unlocked(home).await;
    let (group, found) = contract::founded(1, NOW);
    let groups = db.groups().await.expect("readable").into_iter();
    let mut last = groups.flat_map(|group| group.statements).last();
    for number in (1..=250).cycle() {
        let (parent, brought) = match &last {
            Some(last) => (last.id(), None),
            None => (found.id(), Some(found.clone())),
        };
        let (epoch, secret) = contract::epoch(group, parent, [number; 32]);
        let change = GroupChange {
            statements: brought.into_iter().chain([epoch.clone()]).collect(),
            learned: vec![secret],
            forgotten: vec![GroupSecretName::Epoch(parent)],
            ..GroupChange::new(group)
        };
        db.change_group(change).await.expect("changed");
        say(&format!("ok {}", epoch.id()));
        last = Some(epoch);
    }
}

#[tokio::test]
async fn a_private_topic_is_as_before_a_change_or_after_it_whenever_the_process_is_killed() {
    const ROUNDS: usize = 30;
    if let Some(home) = child_home() {
        return rotate_for_ever(&home).await;
    }
    let home = home();
    let mut begun = 0;
    for round in 0..ROUNDS {
        let test = "crash::a_private_topic_is_as_before_a_change_or_after_it_whenever_the_process_is_killed";
        let ids = kill_after(home.path(), test, 1 + round * 3 % 20);
        begun += ids.len();
        let db = unlocked(home.path()).await;
        let groups = db.groups().await.expect("readable");
        let [group] = groups.as_slice() else {
            panic!("one topic, not {}", groups.len());
        };
        let statements: Vec<EventId> = group.statements.iter().map(|s| s.id()).collect();
        assert!(
            ids.iter().all(|id| statements.contains(id)),
            "round {round}"
        );
        assert!(statements.len() > begun, "each of them, and the first");
        // The secret of the last epoch and no other, so no change was made by half.
        let last = *statements.last().expect("some statements");
        let names: Vec<_> = group.secrets.iter().map(|secret| secret.name).collect();
        assert_eq!(names, [GroupSecretName::Epoch(last)], "round {round}");
        if round % 2 == 0 {
            db.close().await.expect("close");
        }
    }
}

#[tokio::test]
async fn erasing_goes_on_after_kill_9() {
    if let Some(home) = child_home() {
        let db = erasing::open_later(&home).await;
        loop {
            db.erase_ended(Some(erasing::LATER)).await.expect("erased");
            say(&format!("ok {}", EventId([0; 32])));
        }
    }
    let home = home();
    erasing::fill(home.path(), 0..450).await;
    for _ in 0..3 {
        kill_after(home.path(), "crash::erasing_goes_on_after_kill_9", 1);
    }
    let db = erasing::open_later(home.path()).await;
    erasing::erase_all(&db).await.expect("erased");
    // The child may have been killed between its last commit and the emptying of the log.
    let log = home.path().join("kukuri.db-wal");
    let is_empty = async || (std::fs::metadata(&log).ok()?.len() == 0).then_some(());
    eventually("the log is empty", is_empty).await;
    erasing::check_erased(&db, home.path(), 450).await;
}

/// Starts a test as a child, kills it after `oks` acknowledgements, and returns all that it acknowledged.
fn kill_after(home: &Path, test: &str, oks: usize) -> Vec<EventId> {
    let mut child = Command::new(std::env::current_exe().expect("this test"))
        .args(["--exact", test, "--nocapture"])
        .env(CHILD, home)
        .stdout(Stdio::piped())
        .spawn()
        .expect("a child");
    let mut out = BufReader::new(child.stdout.take().expect("piped"));
    let mut ids = Vec::new();
    let mut line = String::new();
    // What the child had said when it died counts, too; a line cut short does not.
    while out.read_line(&mut line).expect("readable") > 0 {
        if let Some(id) = line
            .strip_suffix('\n')
            .and_then(|line| line.strip_prefix("ok "))
        {
            ids.push(id.parse().expect("an id"));
        }
        line.clear();
        if ids.len() == oks {
            child.kill().expect("killed");
        }
    }
    let status = child.wait().expect("gone");
    assert!(
        !status.success() && ids.len() >= oks,
        "{status}: {} posts",
        ids.len()
    );
    ids
}

/// Posts one after the other and marks each begin and end; then as many from a peer.
async fn post_with_marks(home: &Path) {
    let db = open(home).await.expect("opens");
    for (i, event) in contract::events(2 * TRACED).into_iter().enumerate() {
        let origin = if (i as u64) < TRACED {
            Origin::Local
        } else {
            Origin::Peer
        };
        say(&format!("start {i}"));
        db.commit(TOPIC, vec![event], origin).await.expect("commit");
        say(&format!("ok {i}"));
    }
}

const TRACED: u64 = 20;

#[tokio::test]
#[ignore = "needs strace: cargo xtask test trace"]
async fn strace_a_post_reaches_the_disk_before_its_ok() {
    if let Some(home) = child_home() {
        return post_with_marks(&home).await;
    }
    let home = home();
    let log = home.path().join("trace");
    let status = Command::new("strace")
        .args(["-f", "-e", "trace=fdatasync,fsync,write", "-o"])
        .arg(&log)
        .arg(std::env::current_exe().expect("this test"))
        .args([
            "--ignored",
            "--exact",
            "crash::strace_a_post_reaches_the_disk_before_its_ok",
            "--nocapture",
        ])
        .env(CHILD, home.path())
        .stdout(Stdio::null())
        .status()
        .expect("strace runs");
    assert!(status.success(), "{status}");

    let log = std::fs::read_to_string(&log).expect("a trace");
    for i in 0..2 * TRACED {
        let place = |mark: &str| {
            log.find(&format!("\"{mark} {i}\\n\""))
                .expect("the child's mark")
        };
        let start = place("start");
        let ok = place("ok");
        let is_sync = |line: &&str| line.contains("sync") && line.trim_end().ends_with("= 0");
        let syncs = log[start..ok].lines().filter(is_sync).count();
        if i < TRACED {
            assert!(
                syncs > 0,
                "post {i} was acknowledged before it was on the disk"
            )
        } else {
            assert_eq!(syncs, 0, "a peer's event {i} waited for the disk")
        }
    }
}

//! What a long log costs. The times are processor time and the best of several: other programs run, too.

use std::time::Duration;

use kukuri_domain::roster::{Act, Log, Statement};
use rustix::time::{ClockId, clock_gettime};

use crate::topic::{Founded, epoch, founded, invite};

const LONG: usize = 4_096;

fn processor_time() -> Duration {
    Duration::try_from(clock_gettime(ClockId::ThreadCPUTime)).expect("it is not negative")
}

fn best<T>(measured: impl Fn() -> T) -> Duration {
    let times = (0..5).map(|_| {
        let start = processor_time();
        let result = measured();
        let time = processor_time() - start;
        drop(result);
        time
    });
    times.min().expect("it ran")
}

/// An admin and a device write in turns. Each also names the first statement, so that what they
/// know is looked for in the whole log.
fn long() -> Vec<Statement> {
    let Founded {
        mut topic,
        join,
        admin,
        invite: link,
    } = founded();
    let root = admin.id();
    let mut all = vec![topic.found.clone(), join, admin, link];
    let acts = [
        ("ann", Act::Revoke(None)),
        ("a1", epoch()),
        ("ann", invite(&mut topic, "another")),
    ];
    while all.len() < LONG {
        let (by, act) = &acts[all.len() % acts.len()];
        let last = all[all.len() - 1].id();
        all.push(topic.write(by, act, &[root, last], all.len() as u64));
    }
    all
}

fn read(statements: &[Statement]) -> Log {
    let mut log = Log::new(statements[0].clone()).expect("it founds the topic");
    for statement in &statements[1..] {
        log.add(statement.clone());
    }
    log
}

#[test]
fn the_cost_of_a_log_grows_with_its_length_and_no_faster() {
    let all = long();
    let log = read(&all);
    assert_eq!(log.statements().count(), LONG);

    // Eight times as long takes eight times as long, and not 64 times.
    let short = best(|| read(&all[..LONG / 8]));
    let long = best(|| read(&all));
    assert!(long < short * 24, "{short:?}, and {long:?} for all");
    let start = read(&all[..LONG / 8]);
    let short = best(|| start.state());
    let long = best(|| log.state());
    assert!(long < short * 24, "evaluated in {short:?}, all in {long:?}");
}

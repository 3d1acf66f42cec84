//! The life cycle of private topics, simulated with whole nodes (ADR 0062).
//!
//! CONTRIBUTING.md describes the environment variables that choose what runs.

// The seeds rely on how Linux programs get their entropy.
#![cfg(target_os = "linux")]

mod acts;
mod clock;
mod determinism;
mod disk;
mod faults;
mod generate;
mod history;
mod model;
mod relays;
mod roster;
mod runs;
mod simulation;
mod sittings;
mod stories;
mod tally;
mod world;

use std::{
    env, fs, iter,
    num::NonZero,
    ops::Range,
    sync::{Mutex, mpsc},
    thread,
};

use kukuri_application::protocol::safeguard::Safeguard;

use runs::Run;
use tally::{Finding, Limit, Tally};

/// The seeds unless `KUKURI_SIM_SEEDS` names others.
const SEEDS: Range<u64> = 0..4;

/// From this many seeds on, the totals must show that the checks had something to decide.
const MANY_SEEDS: u64 = 100;

/// The number of runs between two lines of progress.
const PROGRESS_EVERY: u64 = 10;

#[test]
#[ignore = "takes minutes without optimisation"]
fn generated_runs_keep_the_invariants() {
    let script =
        variable("SCRIPT").map(|path| acts::lines(&fs::read_to_string(path).expect("a script")));
    let default = if script.is_some() { 0..1 } else { SEEDS };
    let seeds = variable("SEEDS").map_or(default, |text| seeds(&text));
    let off = switched_off();
    let count = seeds.end - seeds.start;
    let mut played = 0;
    let mut total = Tally::default();
    let mut failed = Vec::new();
    let play = |seed| match &script {
        Some(script) => Run::play(seed, off, script),
        None => Run::generate(seed, off),
    };
    on_all_cores(seeds.clone(), play, |mut run| {
        total += &run.tally;
        if run.violation.is_some() {
            if failed.is_empty() && variable("SHRINK").is_none_or(|value| value != "0") {
                eprintln!("seed {} fails; shrinking it takes about 100 runs", run.seed);
                run = run.shrink();
            }
            failed.push(run.seed);
        }
        if run.violation.is_some() || count == 1 || variable("ALL").is_some() {
            println!("{run}");
        }
        played += 1;
        if played % PROGRESS_EVERY == 0 {
            eprintln!("{played} of {count} seeds played, {} failed", failed.len());
        }
    });
    println!("{total}");
    assert!(failed.is_empty(), "these seeds fail: {failed:?}");
    if count >= MANY_SEEDS {
        check_limits_are_rare(&total);
        for finding in [
            Finding::FarewellRead,
            Finding::ReaderTold,
            Finding::WriterTold,
            Finding::CopyTold,
            Finding::Erased,
            Finding::Requested,
            Finding::Admitted,
            Finding::PostedLater,
        ] {
            assert!(total.of(finding) > 0, "{finding:?} in no run");
        }
        for finding in [Finding::ThiefKeptOut, Finding::LateWriteKeptOut] {
            assert!(
                total.of(finding) * 20 >= count,
                "{finding:?} in fewer than one run of twenty"
            );
        }
    }
}

/// A checker that finds a limit everywhere would pass whatever the product does.
fn check_limits_are_rare(total: &Tally) {
    let limits = |limits: &[Limit]| -> u64 {
        let counts = limits.iter().map(|one| total.of(Finding::Limit(*one)));
        counts.sum()
    };
    assert!(
        total.of(Finding::May) < total.of(Finding::Must) + total.of(Finding::MustNot),
        "the model decides too little"
    );
    assert!(
        total.of(Finding::UnreadBounded) < total.of(Finding::UnreadExact),
        "the model decides too few unread counts"
    );
    assert!(
        total.of(Finding::Paused) < total.of(Finding::Deposited),
        "devices keep their posts out of the mailbox in half of the visits, or more"
    );
    let apart = limits(&[
        Limit::NoCall,
        Limit::UnknownCaller,
        Limit::EndedInvite,
        Limit::NobodyToConfirm,
    ]);
    assert!(
        apart * 50 < total.of(Finding::Together),
        "too many members stay apart"
    );
    // README.md says which generated acts cause these two kinds.
    let untold = limits(&[Limit::UnknownTopic, Limit::LeftTopic]);
    assert!(
        untold * 2 < total.of(Finding::LeakTold),
        "nobody is told of a third of the leaks, or more"
    );
    let uncured = limits(&[
        Limit::NobodyToHear,
        Limit::NobodyToRemove,
        Limit::NobodyToCarry,
    ]);
    assert!(
        uncured * 4 < total.of(Finding::ShutOut),
        "a fifth of the checklist lines stay open, or more"
    );
}

#[test]
#[ignore = "takes a minute without optimisation"]
fn generated_runs_of_equal_seeds_are_equal() {
    let first = Run::generate(1, None);
    assert!(first.violation.is_none(), "{first}");
    assert_eq!(first, Run::generate(1, None));
    let keys = |seed| Run::play(seed, None, &acts::lines("mika.laptop create family")).fingerprint;
    assert_ne!(keys(1), keys(2));
}

#[test]
fn a_failing_run_shrinks_to_the_acts_that_matter() {
    let needed = ["ken.laptop create club", "ken.laptop leave club"];
    let noise = "mika.laptop create family; oma.laptop stop";
    let script = acts::lines(&format!(
        "{noise}; {}; bob.laptop talk ken; {}",
        needed[0], needed[1]
    ));
    let run = Run::play(0, Some(Safeguard::KeepKeysOnLeave), &script).shrink();
    assert_eq!(run.script, needed);
    assert_eq!(
        acts::lines(&run.to_string()),
        needed,
        "the report is a script"
    );
}

/// Does `work` for each job, and hands the results to `take` as they come.
fn on_all_cores<J, R: Send>(
    jobs: impl IntoIterator<Item = J, IntoIter: Send>,
    work: impl Fn(J) -> R + Sync,
    take: impl FnMut(R),
) {
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    let (done, results) = mpsc::channel();
    // Runs differ widely in their cost, so a core takes the next job when it is free.
    let jobs = Mutex::new(jobs.into_iter());
    let next_job = || jobs.lock().expect("taking a job does not panic").next();
    thread::scope(|scope| {
        for _ in 0..cores {
            let done = done.clone();
            let mut results = iter::from_fn(&next_job).map(&work);
            scope.spawn(move || results.try_for_each(|result| done.send(result).ok()));
        }
        drop(done);
        results.into_iter().for_each(take);
    });
}

fn variable(name: &str) -> Option<String> {
    env::var(format!("KUKURI_SIM_{name}")).ok()
}

/// Parses `7` or `0..1000`.
fn seeds(text: &str) -> Range<u64> {
    let number = |text: &str| {
        text.parse::<u64>()
            .expect("a seed such as 7, or a range such as 0..100")
    };
    match text.split_once("..") {
        Some((start, end)) => number(start)..number(end),
        None => number(text)..number(text) + 1,
    }
}

fn switched_off() -> Option<Safeguard> {
    let name = variable("WITHOUT")?;
    let known = Safeguard::ALL
        .iter()
        .copied()
        .find(|one| format!("{one:?}") == name);
    Some(known.unwrap_or_else(|| panic!("{name} is none of {:?}", Safeguard::ALL)))
}

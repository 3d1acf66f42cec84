//! A transfer that is cut by Ctrl-C, and by `kill -9` of either side.

use std::{fs, sync::Arc};

use kukuri_application::{
    ports::{EventStore as _, FileIndex as _},
    testing::eventually_blocking,
};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_node::platform::SystemClock;
use rustix::process::Signal;

use super::{ONLY_ASKED, check_file, command, configure, give, json, says, shown};
use crate::{
    family::{create, member, named, up_near, up_with},
    program::{Home, Running, until, up},
    samples::noise,
};

/// With this limit the whole file would take more than a minute.
const SLOW: &str = "files.upload_max=262144";
const FILE_BYTES: usize = 20 << 20;

const GET: &str = "file get family last -o copy";

/// The bytes of the file that a crash would leave to this profile.
fn durable_bytes(home: &Home) -> u64 {
    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build();
    runtime.expect("a runtime").block_on(async {
        let options = OpenOptions {
            read_only: true,
            ..OpenOptions::default()
        };
        let path = home.path().join("kukuri.db");
        let clock = Arc::new(SystemClock::start());
        let database = Database::open(&path, options, clock)
            .await
            .expect("it opens");
        let records = database.all_file_records(None).await.expect("the records");
        database.close().await.expect("it closes");
        records.iter().map(|record| record.pieces.bytes()).sum()
    })
}

fn have(home: &Home) -> u64 {
    shown(home, "family last")["have"].as_u64().unwrap_or(0)
}

#[track_caller]
fn check_nothing_is_written(home: &Home) {
    for found in fs::read_dir(home.beside("")).expect("the folder") {
        let name = found.expect("readable").file_name();
        assert!(name == "home" || name == "passphrase", "{name:?}");
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_transfer_goes_on_after_ctrl_c_and_after_a_crash_of_either_side() {
    let mika = named("mika");
    create(&mika, "family");
    let provider = up_with(&mika, SLOW);
    let ken = member(&mika, "ken");
    configure(&ken, ONLY_ASKED);
    let data = give(&mika, "data.bin", noise(FILE_BYTES));
    json(&mika, "post family --attach data.bin");
    json(&ken, "sync family");

    // The command has started the node, which dies with it.
    let getting = Running::start(&mut command(&ken, GET));
    let durable = eventually_blocking("pieces are on the disk", || {
        Some(durable_bytes(&ken)).filter(|bytes| *bytes > 0)
    });
    drop(getting);
    check_nothing_is_written(&ken);
    let after_crash = have(&ken);
    assert!(after_crash >= durable, "{after_crash} of {durable}");

    // Ctrl-C stops the fetching of a node that goes on running.
    let _node = up(&ken);
    assert!(have(&ken) >= after_crash);
    let getting = Running::start(&mut command(&ken, GET));
    until("more has come", || have(&ken) > after_crash);
    getting.signal(Signal::INT);
    getting.end().check(130, &["fetches only the rest"]);
    check_nothing_is_written(&ken);
    let stopped = shown(&ken, "family last");
    assert_eq!(
        (&stopped["state"], &stopped["is_wanted"]),
        (&"partly".into(), &false.into())
    );

    // The provider dies while the command waits, and comes back without a limit.
    let before = have(&ken);
    let getting = Running::start(&mut command(&ken, &format!("{GET} --wait 600")));
    until("it goes on", || have(&ken) > before);
    drop(provider);
    let _provider = up_near(&mika, &ken);
    getting.end().check(0, &[]);
    check_file(&ken, "copy", &data);
    says(&ken, GET).check(9, &["already exists"]);
}

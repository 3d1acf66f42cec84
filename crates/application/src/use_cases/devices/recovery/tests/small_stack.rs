//! The deepest use cases fit a small stack, also in a build without optimisation.
//!
//! An overflow aborts the test. "The stack" in `docs/architecture.md` says how to mend it.

use std::{panic::resume_unwind, thread};

use tokio::runtime::Builder;

use super::{moves::after_theft, *};

/// Less than any program gets. A main thread has 1 MiB on Windows with Microsoft's linker, and more elsewhere. The
/// threads of tokio and of tests have 2 MiB.
const STACK_BYTES: usize = 768 << 10;

#[test]
fn founding_joining_posting_and_recovering_fit_a_small_stack() {
    let run = || {
        // This runtime polls every task of every node on the thread that calls it.
        let mut runtime = Builder::new_current_thread();
        let runtime = runtime.enable_time().start_paused(true).build();
        runtime.expect("a runtime").block_on(recover_and_post());
    };
    let thread = thread::Builder::new().stack_size(STACK_BYTES).spawn(run);
    let outcome = thread.expect("a thread").join();
    outcome.unwrap_or_else(|panic| resume_unwind(panic));
}

async fn recover_and_post() {
    // Mika founds a topic, and Ken joins it and posts. Then her laptop is stolen, and she restores its backup.
    let family = after_theft().await;
    let mika = &family.mika;
    let ken = &family.ken;

    // Pairing has the deepest calls: it syncs the devices, and that enters topics.
    let phone = ken.paired(DeviceKind::Limited).await;

    mika.remake().await;
    ken.follow(mika).await;
    ken.client.move_topic(name("family")).await.expect("moved");
    sleep(OUTAGE).await;
    let moved = phone.client.move_topic(name("family")).await;
    moved.expect("moved");
    phone.post("family", "only for us").await;
    sleep(OUTAGE).await;

    let text = "only for us".to_owned();
    assert!(mika.texts("family").await.contains(&text));
    assert!(!family.thief.texts("family").await.contains(&text));
}

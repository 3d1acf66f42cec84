//! Tests of leaving, coming back to and erasing a private topic, across restarts and failed writes.

use futures_util::FutureExt as _;
use kukuri_domain::{DeviceId, roster::MemberSecret};

use super::*;

/// Stops a node, and starts another one on the same ports.
async fn restart(engine: &Engine) -> Engine {
    engine.shutdown().await;
    let again = Engine::start(engine.inner.ports.clone(), Settings::default());
    again.join_recorded().await.expect("comes back");
    again
}

fn is_gone(n: u8) -> impl Fn(&Roster) -> bool {
    move |roster| roster.state.places_of(person(n)).next().is_none()
}

async fn log_of(node: &TestNode, id: TopicId) -> Vec<kukuri_domain::SignedEvent> {
    let stored = node.book.group(id).await.expect("readable");
    stored.expect("the topic is stored").statements
}

async fn member_keys(topic: &TopicHandle) -> Vec<MemberSecret> {
    match group(topic).command(Command::CopyMemberKeys).await {
        Ok(Done::MemberKeys(keys)) => keys,
        other => panic!("{other:?}"),
    }
}

/// Another device of person 2, which `topic` adds as a member device.
async fn add_phone(hub: &Hub, topic: &TopicHandle) -> Engine {
    let ports = Ports {
        identity: Arc::new(FakeIdentity::from_seed(2)),
        ..finding(hub, 3, &[1]).engine.inner.ports.clone()
    };
    let device = DeviceId(ports.device.author().0);
    let endpoint = peer(3);
    let added = group(topic).command(Command::AddDevice { device, endpoint });
    added.await.expect("adds");
    Engine::start(ports, Settings::default())
}

#[tokio::test(start_paused = true)]
async fn a_leave_that_nobody_heard_is_told_after_a_restart() {
    let hub = Hub::new();
    let ((a, at_a), (b, _)) = two(&hub).await;
    let id = at_a.keys().id;
    let a = a.engine;
    a.shutdown().await;
    assert!(b.engine.leave(id).await.expect("leaves"));
    b.engine.shutdown().await;

    let a = restart(&a).await;
    assert!(!is_gone(2)(&roster(&a, id).await));
    hub.set_reach(peer(1), Reach::Dead);
    let again = restart(&b.engine).await;
    assert!(again.topic(&id).is_none());
    assert_eq!(b.book.list_joined().await.expect("readable"), []);
    let waiting = roster(&again, id).await;
    assert_eq!((waiting.is_heard, waiting.is_pending), (false, true));

    hub.set_reach(peer(1), Reach::Open);
    until_heard(&again, id).await;
    until(&a, id, is_gone(2)).await;
    assert!(again.running_roster(id).await.is_none(), "it has ended");
    let stopped = again.stopped(id).await.expect("readable");
    assert_eq!(stopped, Some(Stopped::Left));
}

#[tokio::test(start_paused = true)]
async fn a_leave_without_a_node_is_written_at_the_next_start() {
    let hub = Hub::new();
    let ((a, at_a), (b, _)) = two(&hub).await;
    let id = at_a.keys().id;
    b.engine.shutdown().await;
    let recorded = record_leave(b.book.as_ref(), group(&at_a).id(), true).await;
    recorded.expect("stored");
    let due = roster(&b.engine, id).await;
    assert_eq!((due.standing, due.is_pending), (Standing::Left, true));

    let again = restart(&b.engine).await;
    until_heard(&again, id).await;
    until(&a.engine, id, is_gone(2)).await;
    assert!(again.topic(&id).is_none());
}

#[tokio::test(start_paused = true)]
async fn a_leave_that_is_not_stored_changes_nothing() {
    let hub = Hub::new();
    let (_a, (b, at_b)) = two(&hub).await;
    b.book.set_fault(Some(StoreFault::DiskFull));
    let left = b.engine.leave(at_b.keys().id).await;
    left.expect_err("the disk is full");
    b.book.set_fault(None);
    at_b.post("still here").await.expect("posts");
}

#[tokio::test(start_paused = true)]
async fn a_person_who_left_comes_back_with_both_keys() {
    let hub = Hub::new();
    let ((a, at_a), (b, _)) = two(&hub).await;
    let id = at_a.keys().id;
    b.engine.leave(id).await.expect("leaves");
    until(&a.engine, id, is_gone(2)).await;
    let ticket = invite(&at_a, true).await;
    let at_b = b.engine.accept(ticket).await.expect("is recorded");
    assert_eq!(group(&at_b).settled().await.expect("stored"), Standing::In);

    let again = restart(&b.engine).await;
    assert!(again.topic(&id).is_some());
    let back = roster(&again, id).await;
    assert_eq!((back.is_in, back.member_keys.len()), (true, 2));
}

#[tokio::test(start_paused = true)]
async fn a_waiting_join_survives_a_repeated_accept_and_a_restart() {
    let hub = Hub::new();
    let a = finding(&hub, 1, &[]);
    let b = finding(&hub, 2, &[]);
    let at_a = a.engine.found(home()).await.expect("founds");
    let id = at_a.keys().id;
    let ticket = invite(&at_a, true).await;
    hub.set_reach(a.id, Reach::Dead);
    b.engine.accept(ticket.clone()).await.expect("is recorded");
    let keys = roster(&b.engine, id).await.member_keys;
    b.engine.shutdown().await;
    let one_shot = Engine::start(b.engine.inner.ports.clone(), Settings::default());
    one_shot.accept(ticket).await.expect("is noted again");

    let again = restart(&one_shot).await;
    assert_eq!(roster(&again, id).await.standing, Standing::Waiting);
    hub.set_reach(a.id, Reach::Open);
    until(&again, id, |roster| roster.is_in).await;
    assert_eq!(roster(&again, id).await.member_keys, keys);
}

#[tokio::test(start_paused = true)]
async fn a_failed_accept_keeps_a_left_topic_as_it_was() {
    let hub = Hub::new();
    let ((_a, at_a), (b, _)) = two(&hub).await;
    let id = at_a.keys().id;
    b.engine.leave(id).await.expect("leaves");
    until_heard(&b.engine, id).await;
    let ticket = invite(&at_a, true).await;
    let before = b.book.group(id).await.expect("readable");
    b.book.set_fault(Some(StoreFault::DiskFull));
    assert!(b.engine.accept(ticket).await.is_err());
    b.book.set_fault(None);
    assert!(restart(&b.engine).await.topic(&id).is_none());
    assert_eq!(b.book.group(id).await.expect("readable"), before);
}

#[tokio::test(start_paused = true)]
async fn a_founding_is_stored_whole_or_not_at_all() {
    for writes in 0..3 {
        let a = finding(&Hub::new(), 1, &[]);
        a.book.set_fault_after(writes, Some(StoreFault::DiskFull));
        let is_founded = a.engine.found(home()).await.is_ok();
        a.book.set_fault(None);
        let topics = restart(&a.engine).await.topics();
        assert_eq!(topics.len(), usize::from(is_founded), "after {writes}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_device_that_is_out_stops_the_topic_only_for_itself() {
    let hub = Hub::new();
    let (_a, (b, at_b)) = two(&hub).await;
    let id = at_b.keys().id;
    let phone = add_phone(&hub, &at_b).await;
    let log = log_of(&b, id).await;
    let keys = member_keys(&at_b).await;
    let entered = phone.enter_with_keys(group(&at_b).id(), home(), log, keys);
    entered.await.expect("enters");
    assert!(roster(&phone, id).await.has_member_key);

    let wake = Arc::new(Notify::new());
    phone.notify_on_log_change(&wake);
    let device = DeviceId(phone.inner.ports.device.author().0);
    let put_out = group(&at_b).command(Command::RemoveDevice(device));
    put_out.await.expect("puts out");
    until(&phone, id, Roster::is_out).await;
    assert!(wake.notified().now_or_never().is_some());

    let statements = async || roster(&phone, id).await.written_at.len();
    let before = statements().await;
    assert!(phone.leave(id).await.expect("leaves"));
    assert_eq!(statements().await, before);
    let stopped = phone.stopped(id).await.expect("readable");
    assert_eq!(stopped, Some(Stopped::Out));
    assert!(restart(&phone).await.topic(&id).is_none());
}

#[tokio::test(start_paused = true)]
async fn a_log_from_another_device_joins_the_topic_only_if_it_gives_a_place() {
    let hub = Hub::new();
    let (_a, (b, at_b)) = two(&hub).await;
    let id = at_b.keys().id;
    let keys = member_keys(&at_b).await;
    let early = log_of(&b, id).await;
    let phone = add_phone(&hub, &at_b).await;
    let entered = phone.enter_with_keys(group(&at_b).id(), home(), early, keys);
    entered.await.expect("stores");
    let phone = restart(&phone).await;
    assert!(phone.topic(&id).is_none());
    assert_eq!(roster(&phone, id).await.member_keys.len(), 1);

    let entered =
        phone.enter_with_keys(group(&at_b).id(), home(), log_of(&b, id).await, Vec::new());
    entered.await.expect("enters");
    let at_phone = phone.topic(&id).expect("it is joined");
    assert_eq!(group(&at_phone).standing(), Standing::In);
}

#[tokio::test(start_paused = true)]
async fn a_stopped_topic_keeps_its_place_and_stays_stopped() {
    let hub = Hub::new();
    let (_a, (b, at_b)) = two(&hub).await;
    let id = at_b.keys().id;
    b.engine.stop(id).await.expect("stops");
    let again = restart(&b.engine).await;
    assert!(again.topic(&id).is_none());
    let rosters = again.rosters().await.expect("readable");
    assert!(matches!(&rosters[..], [(of, roster)] if *of == id && roster.is_in));
}

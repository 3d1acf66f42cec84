//! The resolver in front of a system whose answers the test gives.

use std::{net::Ipv4Addr, pin::pin, sync::mpsc};

use futures_util::FutureExt as _;
use kukuri_ports::testing::{deadline, eventually, within};
use tokio::sync::mpsc::{UnboundedReceiver, unbounded_channel};

use super::*;

const HOST: &str = "relay.test";
const PLACE: &str = "relay.test:443";
const OLD: IpAddr = IpAddr::V4(Ipv4Addr::new(192, 0, 2, 1));
const NEW: IpAddr = IpAddr::V4(Ipv4Addr::new(192, 0, 2, 2));

/// The limit of a caller that gives up before the answer.
const SHORT: Duration = Duration::from_millis(10);

/// A look-up that blocks until the test answers or drops it.
struct Question(mpsc::Sender<Vec<IpAddr>>);

impl Question {
    fn answer(self, ip: IpAddr) {
        self.0.send(vec![ip]).expect("the look-up waits");
    }
}

struct System(UnboundedReceiver<Question>);

impl System {
    async fn next_question(&mut self) -> Question {
        within(self.0.recv()).await.expect("the resolver lives")
    }
}

fn resolver() -> (Resolver, System) {
    let (ask, questions) = unbounded_channel();
    let resolver = Resolver::new(move |_host| {
        let (answer, answered) = mpsc::channel();
        // After the end of the test, the question is dropped and the look-up fails.
        drop(ask.send(Question(answer)));
        answered
            .recv()
            .map_err(|_| io::Error::other("no such name"))
    });
    (resolver, System(questions))
}

fn running_lookups(resolver: &Resolver) -> usize {
    THREADS_MAX - resolver.threads.available_permits()
}

async fn wait_until_answered(resolver: &Resolver) {
    let is_answered = || {
        resolver
            .names
            .lock()
            .iter()
            .all(|(_, it)| it.pending.is_none())
    };
    eventually("the answer", async || is_answered().then_some(())).await;
}

/// A resolver that has just learnt that [`HOST`] is at [`OLD`].
async fn resolver_with_answer() -> (Resolver, System) {
    let (resolver, mut system) = resolver();
    assert_eq!(resolver.resolve(PLACE).now_or_never(), None);
    system.next_question().await.answer(OLD);
    wait_until_answered(&resolver).await;
    (resolver, system)
}

#[tokio::test]
async fn an_answer_that_comes_too_late_serves_the_next_caller() {
    let (resolver, mut system) = resolver();
    let early = resolver.resolve_within(PLACE, SHORT).await;
    assert!(early.expect_err("no answer yet").contains(PLACE));
    system.next_question().await.answer(OLD);
    wait_until_answered(&resolver).await;
    let resolved = within(resolver.resolve(PLACE)).await;
    assert_eq!(resolved, Ok(vec![SocketAddr::new(OLD, 443)]));
}

#[tokio::test]
async fn the_next_attempt_of_iroh_joins_the_look_up_of_the_last() {
    let (resolver, mut system) = resolver();
    let iroh = resolver.for_iroh();
    assert!(iroh.lookup_ipv4_ipv6("relay.test.", SHORT).await.is_err());
    assert!(iroh.lookup_ipv4_ipv6(HOST, SHORT).await.is_err());
    assert_eq!(running_lookups(&resolver), 1);
    system.next_question().await.answer(OLD);
    let found = iroh.lookup_ipv4_ipv6(HOST, deadline()).await;
    assert_eq!(Vec::from_iter(found.expect("an answer")), [OLD]);
}

#[tokio::test]
async fn callers_of_one_name_share_a_look_up() {
    let (resolver, mut system) = resolver();
    let mut first = pin!(resolver.resolve(PLACE));
    let mut second = pin!(resolver.resolve("relay.test:80"));
    assert_eq!(first.as_mut().now_or_never(), None);
    assert_eq!(second.as_mut().now_or_never(), None);
    assert_eq!(running_lookups(&resolver), 1);
    system.next_question().await.answer(OLD);
    assert_eq!(within(first).await, Ok(vec![SocketAddr::new(OLD, 443)]));
    assert_eq!(within(second).await, Ok(vec![SocketAddr::new(OLD, 80)]));
}

#[tokio::test]
async fn a_failure_is_kept_only_for_a_burst() {
    let (resolver, mut system) = resolver();
    let began = Instant::now();
    let fail = async { drop(system.next_question().await) };
    let (failed, ()) = tokio::join!(resolver.resolve_host(HOST, began), fail);
    assert_eq!(failed, Err("no such name".to_owned()));
    let repeated = resolver.resolve_host(HOST, began).now_or_never();
    assert_eq!(repeated, Some(failed));

    let later = Instant::now() + FAILURE_KEPT;
    let answer = async { system.next_question().await.answer(NEW) };
    let (resolved, ()) = tokio::join!(resolver.resolve_host(HOST, later), answer);
    assert_eq!(resolved, Ok(vec![NEW]));
}

#[tokio::test]
async fn older_addresses_stand_in_until_a_slow_answer_replaces_them() {
    let (resolver, mut system) = resolver_with_answer().await;
    let later = Instant::now() + ADDRESSES_FRESH;
    let stale = within(resolver.resolve_host(HOST, later)).await;
    assert_eq!(stale, Ok(vec![OLD]));
    system.next_question().await.answer(NEW);
    wait_until_answered(&resolver).await;
    let fresh = within(resolver.resolve_host(HOST, Instant::now())).await;
    assert_eq!(fresh, Ok(vec![NEW]));

    let expired = resolver.find_or_start(HOST, Instant::now() + ADDRESSES_KEPT);
    assert!(matches!(expired, Cached::Pending { stale: None, .. }));
}

#[tokio::test]
async fn a_change_of_the_network_drops_answers_and_restarts_look_ups() {
    let (resolver, mut system) = resolver_with_answer().await;
    resolver.for_iroh().reset();
    let mut waiting = pin!(resolver.resolve_host(HOST, Instant::now()));
    assert_eq!(waiting.as_mut().now_or_never(), None);
    let before = system.next_question().await;

    resolver.clear();
    before.answer(OLD);
    let answer = async { system.next_question().await.answer(NEW) };
    let (resolved, ()) = tokio::join!(waiting, answer);
    assert_eq!(resolved, Ok(vec![NEW]));
}

#[tokio::test]
async fn the_number_of_threads_is_bounded() {
    let (resolver, _system) = resolver();
    for number in 0..THREADS_MAX {
        let target = format!("relay{number}.test:443");
        assert_eq!(resolver.resolve(&target).now_or_never(), None);
    }
    let refused = within(resolver.resolve(PLACE)).await;
    assert!(refused.expect_err("no thread").contains("too many"));
}

#[tokio::test]
async fn the_system_resolves_literals_and_localhost() {
    let system = Resolver::system();
    for (target, expected) in [
        ("127.0.0.1:1", "127.0.0.1:1"),
        ("[::1]:2", "[::1]:2"),
        ("localhost:3", "127.0.0.1:3"),
    ] {
        let expected: SocketAddr = expected.parse().expect("an address");
        let resolved = system.resolve(target).await.expect("it resolves");
        assert!(resolved.contains(&expected), "{target}: {resolved:?}");
    }
    let targets = ["no-port".to_owned(), "localhost:3".to_owned()];
    assert!(system.resolves_any(&targets).await);
    assert!(!system.resolves_any(&targets[..1]).await);
}

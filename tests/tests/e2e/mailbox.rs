//! The program and its adapter against real Nostr relays.

mod behind_caddy;
mod secrecy;
mod taking_turns;

use std::{net::Ipv4Addr, sync::Arc};

use futures_util::future::try_join_all;
use kukuri_application::{
    ports::{Clock as _, RelayError, testing::contract_relays::check_relays},
    testing::deadline,
    views::Standing,
};
use kukuri_domain::{TopicName, mailbox::RelayUrl};
use kukuri_harness::{
    mailbox::{accept, make_profile, switch_on, wait_for_dot, wait_until_ready},
    netns::{Lan, Namespace},
    node::eventually,
    nostr_relay::{NostrRelay, RelayProgram},
    program::Kukuri,
};
use kukuri_infra_iroh::https::HttpsConfig;
use kukuri_infra_nostr::{RelaysConfig, WebSocketRelays};
use kukuri_node::platform::SystemClock;
use tokio::net::TcpSocket;

/// A text that stands in every name and post. A relay must never see it.
const MARK: &str = "marked-words";

/// Running members of a topic, and a relay on their LAN that they do not use yet.
struct Family<const N: usize> {
    nodes: [Kukuri; N],
    topic: TopicName,
    relay: NostrRelay,
    _lan: Lan,
}

impl<const N: usize> Family<N> {
    async fn gather(program: RelayProgram) -> anyhow::Result<Self> {
        let lan = Lan::new(u8::try_from(N + 1)?)?;
        let relay = NostrRelay::start(program, Some((&lan.machines[N], lan.address(N)))).await?;
        let mut nodes: [Kukuri; N] = std::array::from_fn(|index| {
            make_profile(&lan.machines[index], &[relay.url()]).expect("a profile")
        });
        try_join_all(nodes.iter_mut().map(Kukuri::up)).await?;
        for node in &nodes {
            node.client()?.set_profile(MARK, None).await?;
        }
        let topic: TopicName = MARK.parse()?;
        let owner = nodes[0].client()?;
        owner.create_private(topic.clone()).await?;
        for node in &nodes[1..] {
            let ticket = owner.invite(&topic, true, None).await?.ticket;
            node.client()?.accept(&ticket).await?;
            let is_in = || async {
                let standing = node.client()?.topic(&topic).await?.standing;
                Ok((standing == Some(Standing::In)).then_some(()))
            };
            eventually(deadline(), is_in).await?;
        }
        Ok(Self {
            nodes,
            topic,
            relay,
            _lan: lan,
        })
    }
}

/// Stops a node once the relay has all of its parcels.
async fn end_sitting(node: &mut Kukuri, topic: &TopicName) -> anyhow::Result<()> {
    wait_until_ready(node, topic).await?;
    node.stop().await
}

async fn check_contract(program: RelayProgram) -> anyhow::Result<()> {
    let relay = NostrRelay::start(program, None).await?;
    // Bound, so that no other program gets the port, and not listening.
    let closed = TcpSocket::new_v4()?;
    closed.bind((Ipv4Addr::LOCALHOST, 0).into())?;
    let url: RelayUrl = relay.url().parse()?;
    let absent: RelayUrl = format!("ws://{}", closed.local_addr()?).parse()?;
    let relays = WebSocketRelays::new(RelaysConfig {
        is_enabled: true,
        allowed: vec![url.clone(), absent.clone()],
        load_tls: Arc::new(|| HttpsConfig::default().client_tls()),
        find_proxy: Box::new(|_| Ok(None)),
    });
    check_relays(&relays, &url, &absent, SystemClock::start().now().unix).await;
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
async fn nostr_the_adapter_keeps_the_contract_with_local_relay() -> anyhow::Result<()> {
    check_contract(RelayProgram::LocalRelay).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
async fn nostr_the_adapter_keeps_the_contract_with_nostr_relay() -> anyhow::Result<()> {
    check_contract(RelayProgram::NostrRelay).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
async fn nostr_a_relay_for_short_events_fails_the_trial() -> anyhow::Result<()> {
    let machine = Namespace::new("mika")?;
    let place = Some((&machine, Ipv4Addr::LOCALHOST));
    let relay = NostrRelay::start(RelayProgram::DefaultNostrRelay, place).await?;
    let mut mika = make_profile(&machine, &[relay.url()])?;
    mika.up().await?;
    let topic: TopicName = "family".parse()?;
    mika.client()?.create_private(topic.clone()).await?;
    let said = mika
        .run(&["topic", "mailbox", "family", relay.url()])
        .await?;
    assert_ne!(said.code, Some(0), "{said:?}");
    assert!(said.err.contains("refuses"), "{said:?}");
    assert!(!mika.client()?.mailbox(&topic).await?.is_on());
    Ok(())
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
async fn nostr_a_post_with_a_wrong_clock_is_not_called_in_the_mailbox() -> anyhow::Result<()> {
    let mut family = Family::<2>::gather(RelayProgram::NostrRelay).await?;
    let [mika, oma] = &mut family.nodes;
    let topic = &family.topic;
    switch_on(mika, topic).await?;
    accept(oma, topic).await?;
    end_sitting(mika, topic).await?;
    end_sitting(oma, topic).await?;

    oma.set_clock("+30m");
    oma.up().await?;
    let id = oma.post(topic, "ahead").await?;
    let client = oma.client()?;
    let mailbox = client.flush_mailbox(topic, 60_000).await?;
    let failure = mailbox.relays[0].failure.as_ref();
    let error = failure.map(|failure| &failure.error);
    assert_eq!(error, Some(&RelayError::ClockDiffers), "{mailbox:?}");
    let delivery = client.receipts(topic, id).await?.delivery;
    assert!(delivery.is_some_and(|it| !it.is_in_mailbox), "{delivery:?}");
    Ok(())
}

/// LocalRelay takes an event of any date, so it keeps what the wrong clock writes.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
async fn nostr_a_start_with_the_clock_a_year_wrong_does_not_harm_the_next() -> anyhow::Result<()> {
    let mut family = Family::<2>::gather(RelayProgram::LocalRelay).await?;
    let [mika, oma] = &mut family.nodes;
    let topic = &family.topic;
    switch_on(mika, topic).await?;
    accept(oma, topic).await?;
    end_sitting(mika, topic).await?;
    let mut posts = vec![oma.post(topic, "before").await?];
    wait_for_dot(oma, topic, posts[0]).await?;
    oma.stop().await?;

    for shift in ["+365d", "-365d"] {
        oma.set_clock(shift);
        oma.up().await?;
        // Whatever it has made of the relay by then is what the next start finds.
        oma.client()?.flush_mailbox(topic, 5_000).await?;
        oma.stop().await?;

        oma.set_clock("+0");
        oma.up().await?;
        posts.push(oma.post(topic, shift).await?);
        for post in &posts {
            wait_for_dot(oma, topic, *post).await?;
        }
        oma.stop().await?;
    }
    mika.up().await?;
    mika.hears(topic, &posts, deadline()).await.map(drop)
}

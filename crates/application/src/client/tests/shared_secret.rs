//! Tests of joining a private topic by its name and a shared secret, with machines on one fake LAN.

use std::sync::Arc;

use kukuri_domain::{PeerId, peer::PeerSpec};

use super::*;
use crate::{
    catalogue::causes::Cause,
    engine::ConfiguredPeersSource,
    ports::PeerSource,
    views::{LogWhat, Role, Standing},
};

const SECRET: &str = "0123456789abcdef0123456789abcdef";
const OTHER_SECRET: &str = "0123456789abcdef0123456789abcdeF";

/// Starts machines that can find each other only on the LAN.
async fn machines<const N: usize>(hub: &Hub) -> [Device; N] {
    machines_with(hub, |peer, _| vec![hub.lan(peer)]).await
}

/// Starts machines. `sources` gets the id of each and those of the earlier ones, and returns its ways to find members.
async fn machines_with<const N: usize>(
    hub: &Hub,
    sources: impl Fn(PeerId, Vec<PeerId>) -> Vec<Arc<dyn PeerSource>>,
) -> [Device; N] {
    let clock = FakeProfile::default().clock;
    let mut machines: Vec<Device> = Vec::new();
    for _ in 0..N {
        let profile = FakeProfile::with_clock(clock.clone());
        let link = FakeLink::default();
        // The first start makes the keys, and so the id that the LAN needs.
        let first = profile.start(hub, &link).await;
        let peer = first.client.peer_id();
        first.stop().await;
        hub.reopen(peer);
        let earlier = machines.iter().map(|it| it.client.peer_id()).collect();
        let node = profile.start_with(hub, &link, sources(peer, earlier)).await;
        machines.push(Device {
            profile,
            link,
            client: node.client.clone(),
            _node: node,
        });
    }
    machines.try_into().ok().expect("so many were started")
}

impl Device {
    async fn join_lab(&self, secret: &str) -> TopicView {
        let joined = self.client.join_with_secret(&name("lab"), secret).await;
        joined.expect("joined")
    }

    async fn roles_in_lab(&self) -> Vec<Role> {
        let members = self.client.members(name("lab")).await.expect("listed");
        members.members.iter().map(|member| member.role).collect()
    }
}

#[tokio::test(start_paused = true)]
async fn a_shared_secret_joins_alone_and_again_without_a_change() {
    let [pi] = &machines(&Hub::new()).await;
    let public = pi.client.join(name("lab")).await.expect("joined");
    assert!(!public.has_shared_secret);
    let lab = pi.join_lab(SECRET).await;
    assert_eq!(lab.id.short(), "ba6535f7");
    assert_eq!(lab.standing, Some(Standing::In));
    let shown = pi.client.topic(name("lab")).await;
    assert!(shown.expect("joined").has_shared_secret);
    assert_eq!(pi.client.topics().await.expect("listed").len(), 2);
    settle().await;

    let log = pi.client.topic_log(name("lab")).await.expect("read");
    assert!(log.log.iter().all(|entry| entry.what != LogWhat::Founded));
    assert_eq!(pi.join_lab(&format!("{SECRET}\r\n")).await.id, lab.id);
    assert_eq!(pi.client.topic_log(name("lab")).await, Ok(log));
    assert_eq!(pi.client.owned_topics().await, Ok(Vec::new()));
    let stored = pi.profile.offline().topic(name("lab")).await;
    assert!(stored.expect("joined").has_shared_secret);
}

#[tokio::test(start_paused = true)]
async fn a_shared_secret_takes_no_name_that_is_in_use_or_reserved() {
    let [pi] = &machines(&Hub::new()).await;
    let founded = pi.client.create_private(name("family")).await;
    assert!(!founded.expect("founded").has_shared_secret);
    pi.join_lab(SECRET).await;
    for (topic, secret, code) in [
        ("lab", OTHER_SECRET, Code::Refused),
        ("family", SECRET, Code::Refused),
        ("@ken", SECRET, Code::Refused),
        ("kukuri/devices", SECRET, Code::Refused),
        ("other", &SECRET[1..], Code::Usage),
    ] {
        let refused = pi.client.join_with_secret(&name(topic), secret).await;
        assert_eq!(refused.expect_err(topic).code, code, "{topic}");
    }
    assert_eq!(pi.client.topics().await.expect("listed").len(), 2);
}

#[tokio::test(start_paused = true)]
async fn a_mistyped_shared_secret_is_explained_and_mended_by_joining_again() {
    let [pi, mistyped] = &machines(&Hub::new()).await;
    let lab = pi.join_lab(SECRET).await;
    assert_ne!(mistyped.join_lab(OTHER_SECRET).await.id, lab.id);
    let posted = pi.post("lab", "hello").await;
    settle().await;
    let client = &mistyped.client;
    let explained = client.explain(name("lab")).await.expect("explained");
    let cause = explained.conclusion.diagnosis.map(|found| found.cause);
    assert_eq!(cause, Some(Cause::NobodyWithSecret));

    let preview = client.leave_preview(name("lab")).await.expect("read");
    assert!(!preview.needs_confirmation());
    client.leave(name("lab")).await.expect("left");
    assert_eq!(mistyped.join_lab(SECRET).await.name, name("lab"));
    settle().await;
    assert_eq!(mistyped.find("lab", posted).await.text(), "hello");
    assert_eq!(pi.roles_in_lab().await, [Role::Owner; 2]);
}

#[tokio::test(start_paused = true)]
async fn machines_with_only_configured_peers_are_told_what_a_shared_secret_needs() {
    let configured = |_, earlier: Vec<PeerId>| {
        let spec = |peer| PeerSpec {
            peer,
            addresses: vec![address_of(peer)],
        };
        let peers = earlier.into_iter().map(spec).collect();
        vec![Arc::new(ConfiguredPeersSource::manual(peers)) as _]
    };
    let machines: [_; 2] = machines_with(&Hub::new(), configured).await;
    for machine in &machines {
        machine.join_lab(SECRET).await;
    }
    settle().await;
    for machine in &machines {
        let explained = machine.client.explain(name("lab")).await;
        let found = explained.expect("explained").conclusion.diagnosis;
        assert_eq!(found, Some(Cause::SecretNeedsDiscovery.into()));
    }
}

#[tokio::test(start_paused = true)]
async fn a_sync_waits_for_a_machine_that_this_one_has_never_met() {
    let [laptop, pi] = &machines(&Hub::new()).await;
    laptop.join_lab(SECRET).await;
    let syncing = laptop.client.sync_topics(None, 300_000, true);
    let joining = async {
        settle().await;
        pi.join_lab(SECRET).await
    };
    let (synced, _) = tokio::join!(syncing, joining);
    assert!(synced.expect("synced")[0].met);
}

#[tokio::test(start_paused = true)]
async fn a_removed_machine_returns_with_the_shared_secret() {
    let [desk, pi] = &machines(&Hub::new()).await;
    for machine in [desk, pi] {
        machine.join_lab(SECRET).await;
    }
    settle().await;
    let removal = desk
        .client
        .remove_member(name("lab"), pi.client.author(), None);
    removal.await.expect("removed");
    settle().await;
    assert_eq!(desk.roles_in_lab().await, [Role::Owner]);
    pi.join_lab(SECRET).await;
    settle().await;
    assert_eq!(desk.roles_in_lab().await, [Role::Owner; 2]);
}

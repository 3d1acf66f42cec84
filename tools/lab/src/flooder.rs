//! A machine of the lab that writes a post and a profile under ever new keys, and offers them to members.
//!
//! Its events are large, so that a few thousand keys reach a topic's limits.

use std::{collections::VecDeque, net::Ipv4Addr, time::Duration};

use futures_util::future::join_all;
use kukuri_application::testing::vault::FakeIdentity;
use kukuri_domain::{
    AuthorId, SignedEvent, TopicKeys, TopicName, UnixMs,
    event::{Draft, Profile},
    peer::PeerSpec,
};
use kukuri_harness::{raw::RawPeer, script::unix_ms};
use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio::{
    io::AsyncReadExt as _,
    time::{MissedTickBehavior, interval},
};

/// The text of each post, and the name in each profile.
pub(crate) const JUNK: &str = "junk";

/// The padding of a post and of a profile. About 1,700 keys fill a topic, and 2,100 flood it.
const POST_BYTES: usize = 64_000;
const PROFILE_BYTES: usize = 40_000;

/// For how many seconds a member can fetch what was offered. Later, other members have it.
const HELD_SECONDS: usize = 5;

/// What the machine does.
#[derive(Serialize, Deserialize)]
pub(crate) struct Flood {
    pub(crate) address: Ipv4Addr,
    pub(crate) topic: TopicName,
    /// As in `network.peers`.
    pub(crate) members: Vec<String>,
    /// Every post addresses this person.
    pub(crate) addressee: AuthorId,
    pub(crate) keys_per_second: usize,
}

impl Flood {
    /// Floods until standard input ends.
    pub(crate) async fn serve(&self) -> anyhow::Result<()> {
        let peer = RawPeer::start_on(self.address).await?;
        println!("{}", json!({"type": "ready"}));
        let mut input = tokio::io::stdin();
        tokio::select! {
            failed = self.pour(&peer) => failed,
            _end = input.read_u8() => Ok(()),
        }
    }

    async fn pour(&self, peer: &RawPeer) -> anyhow::Result<()> {
        let keys = TopicKeys::public(self.topic.clone());
        let members = self.members.iter().map(|member| member.parse());
        let members: Vec<PeerSpec> = members.collect::<Result<_, _>>()?;
        let mut held = VecDeque::new();
        let mut seeds = 1..u64::MAX;
        let mut seconds = interval(Duration::from_secs(1));
        seconds.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            seconds.tick().await;
            let mut ids = Vec::new();
            for seed in seeds.by_ref().take(self.keys_per_second) {
                for event in post_and_profile(&self.topic, seed, self.addressee)? {
                    ids.push(event.id());
                    held.push_back(event.to_wire());
                }
            }
            held.drain(..held.len().saturating_sub(HELD_SECONDS * ids.len()));
            peer.hold(&keys, held.iter().cloned().collect());
            let offer = |member| peer.offer(&keys, member, ids.clone());
            // A member that misses an offer gets the events from the others.
            join_all(members.iter().map(offer)).await;
        }
    }
}

/// What the key of this number writes now.
pub(crate) fn post_and_profile(
    topic: &TopicName,
    seed: u64,
    addressee: AuthorId,
) -> anyhow::Result<[SignedEvent; 2]> {
    let key = FakeIdentity::from_seed(seed);
    let now = UnixMs(unix_ms());
    let padded = |mut draft: Draft, bytes| {
        draft.tags.push(vec!["x".to_owned(), "x".repeat(bytes)]);
        key.sign_now(draft)
    };
    let mut post = Draft::post(topic, JUNK, now);
    post.tags
        .push(vec!["p".to_owned(), hex::encode(addressee.0)]);
    let profile = Profile {
        name: JUNK.to_owned(),
        about: None,
    };
    let profile = Draft::profile(topic, &profile, now);
    Ok([padded(post, POST_BYTES)?, padded(profile, PROFILE_BYTES)?])
}

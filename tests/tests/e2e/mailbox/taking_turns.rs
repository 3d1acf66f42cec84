//! Four people of whom no two are online together, once the mailbox is set up.

use anyhow::Context as _;
use kukuri_application::{testing::deadline, views::Standing};
use kukuri_domain::TopicName;
use kukuri_harness::{
    mailbox::{accept, count_connections, switch_on, wait_for_dot, wait_for_proposal},
    node::eventually,
    nostr_relay::{NostrRelay, RelayProgram},
    program::Kukuri,
};

use super::{Family, MARK, end_sitting, secrecy};

/// A post of this length needs a parcel of the largest size, which nothing else here fills. So the relay's
/// list shows whether the post is there. A reader would not show it: the deletion hides it anyway.
const LONG_POST_BYTES: usize = 17_000;

/// The least base64 of such a parcel.
const LARGEST_PARCEL_CHARS: usize = 32 * 1024 * 4 / 3;

async fn count_largest(relay: &mut NostrRelay) -> anyhow::Result<usize> {
    let parcels = relay.list_parcels().await?.into_iter();
    let largest = parcels.filter(|parcel| parcel.content().len() >= LARGEST_PARCEL_CHARS);
    Ok(largest.count())
}

async fn wait_for_entry(node: &Kukuri, topic: &TopicName) -> anyhow::Result<()> {
    let look = || async { Ok(node.client()?.entry(topic, MARK.parse()?).await?) };
    let entry = eventually(deadline(), look).await;
    assert_eq!(entry.context("no entry")?.value.as_deref(), Some(MARK));
    Ok(())
}

async fn wait_for_members(node: &Kukuri, topic: &TopicName, count: usize) -> anyhow::Result<()> {
    let look = || async {
        let members = node.client()?.members(topic).await?.members;
        Ok((members.len() == count).then_some(()))
    };
    let counted = eventually(deadline(), look).await;
    counted.with_context(|| format!("the members are not {count}"))
}

async fn take_turns(program: RelayProgram) -> anyhow::Result<()> {
    let mut family = Family::<4>::gather(program).await?;
    let [mika, oma, taro, jun] = &mut family.nodes;
    let topic = &family.topic;
    let relay = &mut family.relay;
    switch_on(mika, topic).await?;
    accept(oma, topic).await?;
    accept(taro, topic).await?;
    wait_for_proposal(jun, topic).await?;
    let removed = taro.client()?.author();
    let mut secrets = secrecy::Secrets::default();
    for node in [&*mika, oma, taro, jun] {
        wait_for_members(node, topic, 4).await?;
        secrets.collect(node, topic).await?;
    }
    jun.stop().await?;
    for node in [&mut *mika, oma, taro] {
        end_sitting(node, topic).await?;
    }

    oma.up().await?;
    let of_trial = count_largest(relay).await?;
    let morning = oma.post(topic, &format!("good morning, {MARK}")).await?;
    let long = MARK.repeat(LONG_POST_BYTES / MARK.len());
    let regretted = oma.post(topic, &long).await?;
    wait_for_dot(oma, topic, morning).await?;
    wait_for_dot(oma, topic, regretted).await?;
    assert_eq!(count_largest(relay).await?, of_trial + 1);
    oma.stop().await?;

    oma.up().await?;
    let said = oma.run(&["kv", "put", topic.as_str(), MARK, MARK]).await?;
    assert_eq!(said.code, Some(0), "{said:?}");
    oma.client()?.delete(topic, regretted).await?;
    oma.client()?.flush_mailbox(topic, 30_000).await?;
    end_sitting(oma, topic).await?;
    assert_eq!(count_largest(relay).await?, of_trial, "the post is there");

    taro.up().await?;
    taro.hears(topic, &[morning], deadline()).await?;
    wait_for_entry(taro, topic).await?;
    let noon = taro.post(topic, &format!("good day, {MARK}")).await?;
    wait_for_dot(taro, topic, noon).await?;
    taro.stop().await?;

    mika.up().await?;
    mika.hears(topic, &[morning, noon], deadline()).await?;
    mika.client()?.remove_member(topic, removed, None).await?;
    let evening = mika.post(topic, &format!("good evening, {MARK}")).await?;
    wait_for_dot(mika, topic, evening).await?;
    end_sitting(mika, topic).await?;

    oma.up().await?;
    oma.hears(topic, &[evening], deadline()).await?;
    wait_for_members(oma, topic, 3).await?;
    let night = oma.post(topic, &format!("good night, {MARK}")).await?;
    wait_for_dot(oma, topic, night).await?;
    end_sitting(oma, topic).await?;

    taro.up().await?;
    let is_told = || async {
        let standing = taro.client()?.topic(topic).await?.standing;
        Ok((standing == Some(Standing::Out)).then_some(()))
    };
    let told = eventually(deadline(), is_told).await;
    told.context("the removed member is not told")?;
    let later = taro.client()?.posts(topic, vec![evening, night]).await?;
    assert!(later.is_empty(), "the removed member reads {later:?}");
    taro.stop().await?;

    jun.up().await?;
    assert_eq!(count_connections(jun)?, 0, "a connection before the yes");
    accept(jun, topic).await?;
    let posts = [morning, evening, night];
    jun.hears(topic, &posts, deadline()).await?;
    wait_for_entry(jun, topic).await?;
    wait_for_members(jun, topic, 3).await?;
    assert_ne!(count_connections(jun)?, 0);
    let shown = jun.client()?.posts(topic, vec![regretted]).await?;
    assert!(shown.iter().all(|post| post.text() != long));

    secrets.collect(jun, topic).await?;
    secrets.add_events(&[morning, regretted, noon, evening, night]);
    secrets.assert_absent(relay).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
async fn nostr_people_who_never_meet_talk_through_local_relay() -> anyhow::Result<()> {
    take_turns(RelayProgram::LocalRelay).await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and real Nostr relays: cargo xtask ci mailbox"]
async fn nostr_people_who_never_meet_talk_through_nostr_relay() -> anyhow::Result<()> {
    take_turns(RelayProgram::NostrRelay).await
}

//! Tests which members a node counts as being in sync with it, that is, as having the same events.

use super::*;
use crate::testing::store::StoreFault;

const SECOND: Duration = Duration::from_secs(1);

impl Device {
    /// The numbers of members of the family who are in sync, and who were.
    async fn steps(&self) -> (u64, usize) {
        let view = self.client.topic(name(FAMILY)).await.expect("joined");
        (view.complete_with.expect("a node"), view.out_of_step.len())
    }
}

async fn pair(hub: &Hub) -> (Device, Device) {
    let [aya, ken, _] = three(hub).await;
    aya.found_family(&[&ken]).await;
    assert_eq!(aya.steps().await, (1, 0));
    (aya, ken)
}

#[tokio::test(start_paused = true)]
async fn an_absent_member_counts_until_there_is_something_that_it_lacks() {
    let hub = Hub::new();
    let (aya, ken) = pair(&hub).await;
    ken.connect(&hub, &[&aya], false).await;
    settle().await;
    assert_eq!(aya.steps().await, (1, 0));
    aya.post(FAMILY, "only here").await;
    assert_eq!(aya.steps().await, (0, 1));
    ken.connect(&hub, &[&aya], true).await;
    assert_eq!(aya.steps().await, (1, 0));
}

#[tokio::test(start_paused = true)]
async fn what_sync_has_compared_counts_after_the_member_has_gone() {
    let hub = Hub::new();
    let (aya, ken) = pair(&hub).await;
    ken.post(FAMILY, "by gossip").await;
    let synced = aya.client.sync(Some(name(FAMILY).into()), 9_000).await;
    assert!(synced.expect("a node")[0].complete);
    ken.connect(&hub, &[&aya], false).await;
    assert_eq!(aya.steps().await, (1, 0));
}

#[tokio::test(start_paused = true)]
async fn posts_on_their_way_do_not_change_the_count() {
    let hub = Hub::new();
    let (aya, ken) = pair(&hub).await;
    for _ in 0..60 {
        aya.post(FAMILY, "on its way").await;
        assert_eq!([aya.steps().await, ken.steps().await], [(1, 0); 2]);
        sleep(3 * SECOND).await;
        assert_eq!([aya.steps().await, ken.steps().await], [(1, 0); 2]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_neighbour_that_stores_nothing_counts_nobody_and_is_not_counted() {
    let hub = Hub::new();
    let (aya, ken) = pair(&hub).await;
    ken.profile.store().set_fault(Some(StoreFault::DiskFull));
    aya.post(FAMILY, "no room for this").await;
    sleep(6 * SECOND).await;
    assert_eq!([aya.steps().await, ken.steps().await], [(0, 1); 2]);
}

#[tokio::test(start_paused = true)]
async fn a_removed_member_is_not_listed() {
    let hub = Hub::new();
    let (aya, ken) = pair(&hub).await;
    let removed = aya
        .client
        .remove_member(name(FAMILY), ken.client.author(), None);
    removed.await.expect("removed");
    settle().await;
    assert_eq!(aya.steps().await, (0, 0));
    assert_eq!(ken.steps().await.0, 0);
}

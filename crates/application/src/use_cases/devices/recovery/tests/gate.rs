//! Tests that no invite or request for a direct message goes through a topic that a thief of either person can read.
//!
//! These are sealed for a person's identity, which their stolen device has too.

use kukuri_domain::TopicKeys;

use super::{
    moves::{Family, after_theft},
    *,
};
use crate::{ports::PeerContact, testing::network::address_of};

impl Device {
    async fn count_requests(&self) -> usize {
        self.client.requests().await.expect("listed").len()
    }

    /// Joins the public topic `lobby`, finds `other` there, and posts.
    async fn meet_in_lobby(&self, other: &Self) {
        let lobby = TopicKeys::public(name("lobby")).id;
        let contact = PeerContact::Reached(vec![address_of(other.peer())]);
        let book = self.profile.book();
        let stored = book.record_contact(lobby, other.peer(), contact, self.client.now());
        stored.await.expect("stored");
        self.client.join(name("lobby")).await.expect("joined");
        self.post("lobby", "hello").await;
        sleep(OUTAGE).await;
    }
}

#[tokio::test(start_paused = true)]
async fn an_invite_goes_neither_through_the_old_topic_nor_through_a_public_one() {
    let Family { mika, ken, .. } = &after_theft().await;
    ken.meet_in_lobby(mika).await;
    mika.remake().await;
    sleep(OUTAGE).await;
    let invite = async || {
        mika.client
            .invite_person(name("family"), ken.client.author())
            .await
    };
    assert_eq!(
        invite().await.expect_err("the thief reads there").code,
        Code::Refused
    );

    mika.client.leave(name("family-old")).await.expect("left");
    assert_eq!(
        invite().await.expect_err("and in the lobby").code,
        Code::Refused
    );
    sleep(OUTAGE).await;
    assert_eq!(ken.count_requests().await, 0);
}

#[tokio::test(start_paused = true)]
async fn a_request_waits_until_the_two_share_the_new_topic() {
    let Family { mika, ken, .. } = &after_theft().await;
    mika.remake().await;
    sleep(OUTAGE).await;
    // Ken dismisses the warning and stays in the old topic, but the thief is still in it.
    ken.client.stay(name("family")).await.expect("dismissed");
    ken.client
        .talk(mika.client.author())
        .await
        .expect("founded");
    sleep(4 * OUTAGE).await;
    let sent = ken.client.sent_requests().await.expect("listed");
    assert!(sent[0].waits_for_safe_topic && sent[0].through.is_empty());
    assert_eq!(mika.count_requests().await, 0);

    ken.follow(mika).await;
    sleep(4 * OUTAGE).await;
    let requests = mika.client.requests().await.expect("listed");
    assert_eq!(
        Vec::from_iter(requests.iter().map(|it| it.topic_id)),
        [mika.remake().await.topic_id]
    );
}

#[tokio::test(start_paused = true)]
async fn after_a_theft_a_public_topic_carries_a_request_only_with_a_yes() {
    let Family { mika, .. } = &after_theft().await;
    let stranger = mika.neighbour().await;
    stranger.meet_in_lobby(mika).await;
    let person = stranger.client.author();
    let refused = mika.client.talk(person).await;
    assert_eq!(
        refused.expect_err("the thief could open it").code,
        Code::NotConfirmed
    );
    mika.client.talk_with(person, true).await.expect("asked");
    sleep(OUTAGE).await;
    assert_eq!(stranger.count_requests().await, 1);
}

#[tokio::test(start_paused = true)]
async fn the_loss_of_a_third_person_closes_nothing() {
    let Family { ken, jun, .. } = &after_theft().await;
    ken.client.talk(jun.client.author()).await.expect("asked");
    sleep(OUTAGE).await;
    assert_eq!(jun.count_requests().await, 1);
}

//! Tests of a device that has lost its access to a private topic.
//!
//! It gets in again when its person is invited back, and stopping the topic on it does not make the other devices
//! leave.

use super::*;
use crate::catalogue::problems::MemberProblem;

/// Ken is in Mika's `family` with a laptop and a phone. Mika has removed him, and both devices know.
async fn removed_ken() -> [Device; 3] {
    let mika = Device::first().await;
    let laptop = mika.neighbour().await;
    mika.invite(&laptop, "family").await;
    let phone = laptop.paired(DeviceKind::Limited).await;
    phone.wait_for_standing("family", Standing::In).await;
    sleep(OUTAGE).await;
    let removed = mika
        .client
        .remove_member(name("family"), laptop.client.author(), None);
    removed.await.expect("removed");
    for device in [&laptop, &phone] {
        device.wait_for_standing("family", Standing::Out).await;
    }
    [mika, laptop, phone]
}

async fn reads_a_new_post(writer: &Device, reader: &Device) {
    let post = writer
        .client
        .post(name("family"), "welcome back")
        .await
        .expect("posted");
    let read = async || {
        let posts = reader.client.posts(name("family"), vec![post.event.id()]);
        posts.await.ok()?.pop()
    };
    eventually("the post has arrived", read).await;
}

#[tokio::test(start_paused = true)]
async fn the_devices_return_with_their_person() {
    let [mika, laptop, phone] = removed_ken().await;
    mika.invite(&laptop, "family").await;
    phone.wait_for_standing("family", Standing::In).await;
    reads_a_new_post(&mika, &phone).await;
}

#[tokio::test(start_paused = true)]
async fn a_device_that_is_out_stops_the_topic_only_for_itself() {
    let [mika, laptop, phone] = removed_ken().await;
    laptop.set_connected(&phone, false);
    mika.set_connected(&phone, false);
    mika.invite(&laptop, "family").await;
    phone.client.leave(name("family")).await.expect("stopped");
    sleep(OUTAGE).await;

    laptop.set_connected(&phone, true);
    mika.set_connected(&phone, true);
    sleep(CATCH_UP_WITHIN).await;
    for device in [&laptop, &phone] {
        assert_eq!(device.standing("family").await, Some(Standing::In));
        reads_a_new_post(&mika, device).await;
    }
}

#[tokio::test(start_paused = true)]
async fn a_removed_device_is_not_told_that_its_person_is_out() {
    let [mika, laptop, phone] = removed_ken().await;
    let problems = async |device: &Device| {
        let post = device.client.post(name("family"), "hello").await;
        let invite = device.client.invite(name("family"), true, None).await;
        [post.err(), invite.err()].map(|failure| failure.and_then(|it| it.problem))
    };
    let both = |problem: MemberProblem| [0; 2].map(|_| Some(Box::new(problem.clone().into())));
    assert_eq!(problems(&phone).await, both(MemberProblem::NotAMember));

    mika.invite(&laptop, "family").await;
    phone.wait_for_standing("family", Standing::In).await;
    laptop.remove(&phone, Loss::default()).await;
    phone.wait_for_standing("family", Standing::Out).await;
    assert_eq!(problems(&phone).await, both(MemberProblem::DeviceRemoved));
}

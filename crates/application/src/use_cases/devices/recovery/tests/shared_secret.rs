//! Tests of losing a device that was in a topic with a shared secret.

use super::{losses::STOLEN, *};
use crate::views::Cure;

#[rstest]
#[tokio::test(start_paused = true)]
async fn only_a_new_shared_secret_ends_the_line_of_a_theft(
    #[values(DeviceKind::Full, DeviceKind::Limited)] kind: DeviceKind,
) {
    let laptop = Device::first().await;
    let client = &laptop.client;
    let lab = name("lab");
    let joined = client.join_with_secret(&lab, &"a".repeat(32)).await;
    joined.expect("joined");
    let phone = laptop.paired(kind).await;
    // The user says that the phone had no owner keys.
    laptop.remove(&phone, STOLEN).await;
    sleep(CATCH_UP_WITHIN).await;
    let line = laptop.line(&lab).await.expect("a line");
    assert!(line.has_shared_secret && line.is_open());
    assert_eq!((line.cure, line.replacement), (Cure::FoundAnew, None));
    let refused = client.remake(&lab, None, None).await;
    assert_eq!(refused.expect_err("refused").code, Code::Refused);

    client.leave(&lab).await.expect("left");
    let joined = client.join_with_secret(&lab, &"b".repeat(32)).await;
    joined.expect("joined");
    assert_eq!(laptop.line(&lab).await, None);
}

#[tokio::test(start_paused = true)]
async fn the_line_of_a_paired_device_says_that_its_topic_has_a_shared_secret() {
    let laptop = Device::first().await;
    let server = laptop.paired(DeviceKind::Limited).await;
    let backup = laptop.back_up().await;
    let lab = name("lab");
    let joined = laptop.client.join_with_secret(&lab, &"a".repeat(32)).await;
    joined.expect("joined");
    server.wait_for_standing("lab", Standing::In).await;

    // The backup lacks the topic, so only the server has a line for it.
    let restored = laptop.replace(&backup).await;
    sleep(CATCH_UP_WITHIN).await;
    let server = restored
        .pair_profile(server.stop(), DeviceKind::Limited)
        .await;
    let _server = server.expect("paired again");
    let shows = |own: &OwnDevicesView| !own.checklist.elsewhere.is_empty();
    let own = restored.wait_for_list("the line arrives", shows).await;
    let lines = own.checklist.elsewhere[0].lines.iter();
    let lines = Vec::from_iter(lines.map(|line| (&line.topic, line.has_shared_secret)));
    assert_eq!(lines, [(&lab, true)]);
}

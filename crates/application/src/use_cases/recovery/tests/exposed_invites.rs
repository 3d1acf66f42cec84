//! Tests that after a theft, a topic stays open on the checklist while an invite that the thief may have read is valid.
//!
//! People who have joined by such an invite are named, and do not count as having confirmed the removal.

use std::sync::Arc;

use super::{
    losses::{STOLEN, WIPED},
    *,
};
use crate::{
    testing::clock::TokioClock,
    views::{AuthorView, ChecklistLine, LineState},
};

/// Mika owns `family`, in which an invite is open. Ken is a member.
async fn family() -> (Device, Device, String) {
    let mika = Device::first().await;
    let ken = mika.neighbour().await;
    mika.invite(&ken, "family").await;
    let invite = mika.client.invite(name("family"), false, None).await;
    (mika, ken, invite.expect("invited").ticket)
}

impl Device {
    /// Pairs a limited phone, and removes it.
    async fn lose_phone(&self, loss: Loss) {
        let phone = self.paired(DeviceKind::Limited).await;
        sleep(OUTAGE).await;
        self.remove(&phone, loss).await;
    }

    async fn settled_line(&self) -> ChecklistLine {
        sleep(OUTAGE).await;
        self.line(&name("family")).await.expect("a line")
    }
}

fn keys(people: &[AuthorView]) -> Vec<AuthorId> {
    people.iter().map(|person| person.pubkey).collect()
}

#[tokio::test(start_paused = true)]
async fn an_admin_revokes_the_earlier_invites_and_the_line_waits_until_that_is_heard() {
    let (mika, ken, _) = family().await;
    mika.lose_phone(STOLEN).await;
    let open = mika.settled_line().await.open_invites.expect("one is open");
    assert!(open.count == 1 && open.can_revoke);

    mika.set_connected(&ken, false);
    mika.client
        .revoke(name("family"), None, None)
        .await
        .expect("revoked");
    let line = mika.settled_line().await;
    assert!(line.is_open() && line.open_invites.is_none());
    mika.set_connected(&ken, true);
    sleep(CATCH_UP_WITHIN).await;
    mika.client
        .invite(name("family"), false, None)
        .await
        .expect("invited");
    assert_eq!(mika.settled_line().await.state(), LineState::Done);
}

#[tokio::test(start_paused = true)]
async fn a_member_is_told_whom_to_ask_and_an_erased_device_needs_no_revocation() {
    let (mika, ken, _) = family().await;
    ken.lose_phone(WIPED).await;
    assert_eq!(ken.settled_line().await.state(), LineState::Done);
    ken.lose_phone(STOLEN).await;
    let open = ken.settled_line().await.open_invites.expect("one is open");
    assert_eq!(
        (open.can_revoke, keys(&open.admins)),
        (false, vec![mika.client.author()])
    );
}

#[tokio::test(start_paused = true)]
async fn whoever_joins_by_an_earlier_invite_is_named_and_is_no_witness() {
    let (mika, ken, ticket) = family().await;
    mika.set_connected(&ken, false);
    mika.lose_phone(STOLEN).await;
    let thief = mika.neighbour().await;
    thief.set_connected(&ken, false);
    thief.client.accept(&ticket).await.expect("accepted");
    let line = mika.settled_line().await;
    assert_eq!(keys(&line.newcomers), [thief.client.author()]);
    assert!(line.is_open() && line.heard.is_empty() && line.open_invites.is_none());

    mika.set_connected(&ken, true);
    sleep(CATCH_UP_WITHIN).await;
    mika.client
        .revoke(name("family"), None, None)
        .await
        .expect("revoked");
    assert_eq!(mika.settled_line().await.state(), LineState::Partly);
    let removed = mika
        .client
        .remove_member(name("family"), thief.client.author(), None);
    removed.await.expect("removed");
    assert_eq!(mika.settled_line().await.state(), LineState::Done);
}

#[tokio::test(start_paused = true)]
async fn a_backdated_newcomer_is_no_witness_until_the_user_vouches_for_him() {
    let (mika, ken, ticket) = family().await;
    mika.set_connected(&ken, false);
    mika.lose_phone(STOLEN).await;
    let clock = TokioClock::new(mika.client.now());
    clock.set_ahead_ms(-5 * 60_000);
    let thief = Device::start(
        FakeProfile::with_clock(Arc::new(clock)),
        &mika.hub,
        &mika.link,
    )
    .await;
    thief.set_connected(&ken, false);
    thief.client.accept(&ticket).await.expect("accepted");
    let line = mika.settled_line().await;
    assert_eq!(keys(&line.newcomers), [thief.client.author()]);
    assert!(line.is_open() && line.heard.is_empty());

    let code = line.all_clear.expect("a code");
    let cleared = mika.client.give_all_clear(name("family"), &code).await;
    cleared.expect("it is the code of the line");
    let line = mika.settled_line().await;
    assert_eq!((line.newcomers, line.all_clear), (Vec::new(), None));
    assert_eq!(keys(&line.heard), [thief.client.author()]);
    let again = mika.client.give_all_clear(name("family"), &code).await;
    assert!(again.is_err());
}

//! Tests of what a tick on the checklist promises after a theft, and of the steps that lead to it.

use std::sync::Arc;

use kukuri_domain::UnixMs;

use super::{
    losses::{STOLEN, WIPED},
    *,
};
use crate::{
    testing::clock::TokioClock,
    use_cases::devices::known_devices::Record,
    views::{AuthorView, ChecklistLine, Cure, LineState, Replacement},
};

const MONTH: Duration = Duration::from_secs(31 * 24 * 60 * 60);

impl Device {
    /// Pairs a limited phone, and removes it.
    pub(super) async fn lose_phone(&self, loss: Loss) -> Self {
        let phone = self.paired(DeviceKind::Limited).await;
        sleep(OUTAGE).await;
        self.remove(&phone, loss).await;
        phone
    }

    pub(super) async fn settled_line(&self) -> ChecklistLine {
        sleep(OUTAGE).await;
        self.line(&name("family")).await.expect("a line")
    }

    /// Gives the all-clear for the people whom the line of a topic names.
    pub(super) async fn give_all_clear(&self, topic: &TopicName) {
        let code = self.line(topic).await.and_then(|line| line.all_clear);
        let cleared = self
            .client
            .give_all_clear(topic, &code.expect("a code"))
            .await;
        cleared.expect("it is the code of the line");
    }

    pub(super) async fn revoke_all(&self) {
        let revoked = self.client.revoke(name("family"), None, None).await;
        revoked.expect("revoked");
    }

    /// Confirms the request that the line of `victim` shows.
    pub(super) async fn confirm(&self, victim: &Self) {
        let Some(Replacement::Phone { words, .. }) = victim.settled_line().await.replacement else {
            panic!("she has not asked for a new key");
        };
        sleep(OUTAGE).await;
        let confirmed = self
            .client
            .confirm_key(name("family"), victim.client.author(), &words);
        confirmed.await.expect("confirmed");
    }
}

/// Stops the devices for a month.
pub(super) async fn after_a_month<const N: usize>(devices: [Device; N]) -> [Device; N] {
    let hub = devices[0].hub.clone();
    let link = devices[0].link.clone();
    let profiles = devices.map(Device::stop);
    sleep(MONTH).await;
    let mut started = Vec::new();
    for profile in profiles {
        started.push(Device::start(profile, &hub, &link).await);
    }
    sleep(OUTAGE).await;
    started
        .try_into()
        .unwrap_or_else(|_| panic!("as many have started"))
}

/// Mika owns `family`, and Ken has been a member for a month.
pub(super) async fn family() -> [Device; 2] {
    let mika = Device::first().await;
    let ken = mika.neighbour().await;
    mika.invite(&ken, "family").await;
    sleep(OUTAGE).await;
    after_a_month([mika, ken]).await
}

pub(super) fn keys(people: &[AuthorView]) -> Vec<AuthorId> {
    people.iter().map(|person| person.pubkey).collect()
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_profile_that_an_admins_thief_invites_is_named(
    #[values(true, false)] is_before_report: bool,
) {
    let [ken, laptop] = family().await;
    let desktop = laptop.paired(DeviceKind::Full).await;
    sleep(OUTAGE).await;
    let [ken, laptop, desktop] = after_a_month([ken, laptop, desktop]).await;
    let hana = laptop.client.author();
    ken.client
        .name_admin(name("family"), hana)
        .await
        .expect("named");
    sleep(OUTAGE).await;
    let oma = laptop.neighbour().await;
    let backup = laptop.back_up().await;
    if is_before_report {
        laptop.invite(&oma, "family").await;
        sleep(OUTAGE).await;
    }
    desktop.remove(&laptop, STOLEN).await;
    sleep(OUTAGE).await;
    let copy = Device::start(laptop.restore(&backup, None).await, &ken.hub, &ken.link).await;
    sleep(OUTAGE).await;
    if !is_before_report {
        copy.invite(&oma, "family").await;
    }
    assert_eq!(desktop.list().await.checklist.unpaired, [copy.peer()]);

    ken.confirm(&desktop).await;
    let line = desktop.settled_line().await;
    assert!(line.is_open() && desktop.list().await.checklist.warns());
    assert_eq!(keys(&line.newcomers), [oma.client.author()]);
    let inviter = line.named[0].invited_by.as_ref().expect("an inviter");
    assert_eq!(inviter.pubkey, hana);

    let removed = ken
        .client
        .remove_member(name("family"), oma.client.author(), None);
    removed.await.expect("removed");
    desktop.remove(&copy, STOLEN).await;
    assert_eq!(desktop.settled_line().await.state(), LineState::Done);
    ken.post("family", "only for us").await;
    sleep(OUTAGE).await;
    for thief in [&oma, &copy] {
        assert_eq!(thief.texts("family").await, [""; 0]);
    }
}

#[tokio::test(start_paused = true)]
async fn a_backdated_newcomer_is_named_and_an_all_clear_covers_no_later_one() {
    let [mika, _ken] = family().await;
    let ticket = mika.client.invite(name("family"), false, None).await;
    let ticket = ticket.expect("invited").ticket;
    mika.lose_phone(STOLEN).await;
    let clock = TokioClock::new(mika.client.now());
    clock.set_ahead_ms(-5 * 60_000);
    let early = Device::start(
        FakeProfile::with_clock(Arc::new(clock)),
        &mika.hub,
        &mika.link,
    )
    .await;
    early.client.accept(&ticket).await.expect("accepted");
    let line = mika.settled_line().await;
    assert_eq!(keys(&line.newcomers), [early.client.author()]);

    let late = mika.neighbour().await;
    late.client.accept(&ticket).await.expect("accepted");
    sleep(OUTAGE).await;
    let code = line.all_clear.expect("a code");
    assert!(
        mika.client
            .give_all_clear(name("family"), &code)
            .await
            .is_err()
    );
    mika.give_all_clear(&name("family")).await;
    assert!(mika.settled_line().await.open_invites.is_some());
    mika.revoke_all().await;
    assert_eq!(mika.settled_line().await.heard.len(), 3);
}

#[tokio::test(start_paused = true)]
async fn a_key_under_the_victims_identity_is_stolen_and_gets_no_all_clear() {
    let [mika, ken] = family().await;
    let ticket = mika.client.invite(name("family"), false, None).await;
    let phone = ken.paired(DeviceKind::Limited).await;
    sleep(OUTAGE).await;
    let backup = phone.back_up().await;
    ken.remove(&phone, STOLEN).await;
    let copy = Device::start(phone.restore(&backup, None).await, &ken.hub, &ken.link).await;
    let accepted = copy.client.accept(&ticket.expect("invited").ticket).await;
    accepted.expect("accepted");
    copy.wait_for_standing("family", Standing::In).await;
    mika.revoke_all().await;

    let line = ken.settled_line().await;
    assert_eq!((line.cure, line.all_clear), (Cure::AskAdmin, None));
    mika.confirm(&ken).await;
    assert!(ken.settled_line().await.awaits_own_devices);
    ken.remove(&copy, STOLEN).await;
    assert_eq!(ken.settled_line().await.state(), LineState::Done);
    assert_eq!(copy.standing("family").await, Some(Standing::Out));
}

#[tokio::test(start_paused = true)]
async fn an_ended_invite_needs_revoking_and_every_device_must_hear_of_that() {
    let [mika, ken] = family().await;
    let until = UnixMs(mika.client.now().0 + 60_000);
    let invited = mika.client.invite(name("family"), false, Some(until)).await;
    invited.expect("invited");
    sleep(CATCH_UP_WITHIN).await;
    ken.lose_phone(WIPED).await;
    assert_eq!(ken.settled_line().await.state(), LineState::Done);

    mika.lose_phone(STOLEN).await;
    let open = mika.settled_line().await.open_invites.expect("one is open");
    assert!(open.count == 1 && open.can_revoke);
    assert!(mika.client.end_line(name("family")).await.is_err());
    mika.set_connected(&ken, false);
    mika.revoke_all().await;
    let line = mika.settled_line().await;
    assert!(line.is_open() && line.open_invites.is_none() && !line.can_end);
    assert!(mika.client.end_line(name("family")).await.is_err());

    // This invite knows every taking.
    let invited = mika.client.invite(name("family"), false, None).await;
    invited.expect("invited");
    mika.set_connected(&ken, true);
    sleep(CATCH_UP_WITHIN).await;
    assert_eq!(mika.settled_line().await.state(), LineState::Done);
}

#[tokio::test(start_paused = true)]
async fn waiting_for_a_second_device_ticks_nothing_until_the_user_ends_the_line() {
    let [mika, ken] = family().await;
    let tablet = ken.paired(DeviceKind::Limited).await;
    sleep(OUTAGE).await;
    drop(tablet);
    mika.lose_phone(STOLEN).await;
    sleep(OUTAGE).await;
    let [mika, ken] = after_a_month([mika, ken]).await;
    let line = mika.settled_line().await;
    assert_eq!(line.state(), LineState::Partly);
    assert_eq!(keys(&line.unheard), [ken.client.author()]);
    assert!(line.can_end && !mika.list().await.checklist.warns());

    mika.client.end_line(name("family")).await.expect("ended");
    let line = mika.settled_line().await;
    assert!(line.is_ended && !line.can_end);
    assert_eq!(keys(&line.unheard), [ken.client.author()]);
}

#[tokio::test(start_paused = true)]
async fn a_line_that_waits_for_an_admin_to_revoke_can_be_ended() {
    let [mika, ken] = family().await;
    let invited = mika.client.invite(name("family"), false, None).await;
    invited.expect("invited");
    sleep(CATCH_UP_WITHIN).await;
    ken.lose_phone(STOLEN).await;
    let line = ken.settled_line().await;
    let admin = mika.client.author();
    assert_eq!(keys(line.awaited_admins()), [admin]);
    assert!(line.is_open() && line.can_end);
    drop(mika);

    ken.client.end_line(name("family")).await.expect("ended");
    let line = ken.settled_line().await;
    assert!(line.is_ended && !ken.list().await.checklist.warns());
    assert_eq!(
        (keys(&line.heard), keys(&line.unheard)),
        (vec![], vec![admin])
    );
}

#[tokio::test(start_paused = true)]
async fn a_tick_is_stored_on_the_reporting_device_until_the_answers_change_or_another_theft() {
    let [mika, _ken] = family().await;
    let server = mika.paired(DeviceKind::Limited).await;
    let phone = mika.lose_phone(STOLEN).await;
    let server = mika.pair_again(server).await;
    assert_eq!(mika.settled_line().await.state(), LineState::Done);
    assert_eq!(server.line(&name("family")).await, None);

    let oma = mika.neighbour().await;
    mika.invite(&oma, "family").await;
    assert_eq!(mika.settled_line().await.state(), LineState::Done);
    mika.remove(&phone, Loss::default()).await;
    assert_eq!(mika.settled_line().await.cure, Cure::FoundAnew);
    mika.remove(&phone, STOLEN).await;
    mika.give_all_clear(&name("family")).await;
    assert_eq!(mika.settled_line().await.state(), LineState::Done);

    let bob = mika.neighbour().await;
    mika.invite(&bob, "family").await;
    mika.lose_phone(STOLEN).await;
    assert_eq!(
        keys(&mika.settled_line().await.newcomers),
        [bob.client.author()]
    );
}

#[tokio::test(start_paused = true)]
async fn a_topic_that_is_joined_after_the_report_has_no_line() {
    let [mika, ken] = family().await;
    ken.lose_phone(STOLEN).await;
    sleep(OUTAGE).await;
    mika.invite(&ken, "club").await;
    assert_eq!(ken.line(&name("club")).await, None);
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_topic_that_was_left_lately_keeps_a_line(#[values(true, false)] is_recent: bool) {
    let [mika, laptop] = family().await;
    let desktop = laptop.paired(DeviceKind::Full).await;
    sleep(OUTAGE).await;
    laptop.client.leave(name("family")).await.expect("left");
    sleep(OUTAGE).await;
    if !is_recent {
        drop(mika);
        let [laptop, desktop] = after_a_month([laptop, desktop]).await;
        desktop.remove(&laptop, STOLEN).await;
        assert_eq!(desktop.line(&name("family")).await, None);
        return;
    }
    desktop.remove(&laptop, STOLEN).await;
    let line = desktop.settled_line().await;
    assert!(line.is_left && line.is_open() && line.cure == Cure::AskAdmin);
    desktop
        .client
        .end_line(name("family"))
        .await
        .expect("ended");
    assert_eq!(desktop.line(&name("family")).await, None);
}

/// Version 0.4.0 has recorded no time of a report, and has asked only one device of each person.
#[rstest]
#[tokio::test(start_paused = true)]
async fn only_a_line_that_was_ticked_before_the_upgrade_stays_ticked(
    #[values(true, false)] has_newcomer: bool,
) {
    let mika = Device::first().await;
    let ken = mika.neighbour().await;
    mika.invite(&ken, "family").await;
    let ticket = mika.client.invite(name("family"), true, None).await;
    let phone = mika.lose_phone(WIPED).await;
    let eve = mika.neighbour().await;
    if has_newcomer {
        let accepted = eve.client.accept(&ticket.expect("invited").ticket).await;
        accepted.expect("accepted");
        sleep(OUTAGE).await;
    }
    mika.revoke_all().await;
    assert_eq!(mika.settled_line().await.state(), LineState::Done);

    let profile = mika.stop();
    let as_stolen = |record: &mut Record| {
        for removal in record.removed.values_mut() {
            removal.loss = Some(STOLEN);
        }
    };
    Record::update(profile.book().as_ref(), as_stolen)
        .await
        .expect("stored");
    let mika = Device::start(profile, &phone.hub, &phone.link).await;
    let line = mika.settled_line().await;
    assert_eq!(line.state() == LineState::Done, !has_newcomer, "{line:?}");
    assert_eq!(line.newcomers.len(), if has_newcomer { 2 } else { 0 });
}

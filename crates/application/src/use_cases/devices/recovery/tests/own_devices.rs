//! Tests that a tick after a theft covers the victim's own devices and browsers.
//!
//! Ken owns `family`, and Hana is robbed of her laptop.

use std::sync::Arc;

use super::{
    losses::{STOLEN, WIPED},
    ticks::{after_a_month, family, keys},
    *,
};
use crate::{
    Failure,
    catalogue::problems::DeviceProblem,
    testing::{
        browsers::{FakeListener, MemoryBrowsers},
        pairing::{FakeLink, LinkFault},
    },
    use_cases::devices::{
        browsers::{BrowserServices, SignInStep},
        known_devices::Record,
        pairing::{accept, parse_ticket},
    },
    views::{ChecklistLine, Cure, LineState, WebReach},
};

impl Device {
    /// Pairs a full device that can serve browsers.
    async fn pair_desktop(&self) -> Self {
        let mut profile = self.new_profile();
        profile.browsers = Some(BrowserServices {
            store: Arc::<MemoryBrowsers>::default(),
            listener: Some(Arc::<FakeListener>::default()),
            push: None,
        });
        let desktop = self.pair_profile(profile, DeviceKind::Full).await;
        sleep(OUTAGE).await;
        desktop.expect("paired")
    }

    async fn make_code(&self) -> String {
        self.client.serve_browsers().await.expect("it serves");
        let offer = self.client.add_browser(None, WebReach::Network, false);
        offer.await.expect("a code").code
    }

    /// Signs a browser in, and returns its cookie.
    async fn sign_in(&self) -> String {
        let code = self.make_code().await;
        match self.client.redeem_code(&code, "Firefox", false).await {
            Ok(SignInStep::SignedIn(credentials)) => credentials.cookie.clone(),
            _ => panic!("expected a session"),
        }
    }

    async fn is_signed_in(&self, cookie: &str) -> bool {
        self.client.authenticate(cookie, None).await.is_ok()
    }

    /// Has a stopped profile accept a code of this device, and returns why that failed for the guest.
    async fn fail_to_pair(&self, guest: &FakeProfile, link: &FakeLink) -> Failure {
        let offer = self.client.start_pairing(Some(DeviceKind::Full)).await;
        let offer = offer.expect("a ticket");
        let ticket = parse_ticket(&offer.ticket, link, self.client.now()).expect("a ticket");
        let clock = guest.clock.as_ref();
        let progress = Progress::default();
        let accepted = accept(guest, Replace::Never, link, &ticket, clock, &progress).await;
        let finished = async || {
            self.client
                .operation_result(offer.operation)
                .await
                .transpose()
        };
        let result = eventually("the pairing has finished", finished).await;
        result.expect_err("it has failed for the provider");
        accepted.expect_err("it has failed for the guest")
    }

    async fn unpaired(&self) -> Vec<PeerId> {
        self.list().await.checklist.unpaired
    }

    /// Returns the line of `family`, after the all-clear for Ken, whom a newly paired device names.
    async fn cleared_line(&self) -> ChecklistLine {
        if self.settled_line().await.all_clear.is_some() {
            self.give_all_clear(&name("family")).await;
        }
        self.settled_line().await
    }

    /// Asserts that the line of `family` waits only for these devices of the user.
    async fn check_waits_for(&self, devices: &[PeerId]) {
        let line = self.cleared_line().await;
        assert!(
            line.state() == LineState::Partly && line.awaits_own_devices,
            "{line:?}"
        );
        assert_eq!(keys(&line.unheard), [self.client.author()]);
        assert_eq!(self.unpaired().await, devices);
    }

    async fn check_is_ticked(&self) {
        let line = self.cleared_line().await;
        assert!(
            line.state() == LineState::Done && !line.is_ended,
            "{line:?}"
        );
        assert_eq!(self.unpaired().await, []);
    }
}

#[tokio::test(start_paused = true)]
async fn removing_the_wrong_device_ticks_nothing_until_the_stolen_one_is_removed_too() {
    let [ken, laptop] = family().await;
    let desktop = laptop.pair_desktop().await;
    let decoy = laptop.paired(DeviceKind::Limited).await;
    let renamed = laptop.client.rename_device(Some(decoy.peer()), "laptop");
    renamed.await.expect("renamed");
    sleep(OUTAGE).await;

    desktop.remove(&decoy, STOLEN).await;
    desktop.check_waits_for(&[laptop.peer()]).await;
    assert!(laptop.list().await.is_closed);
    let founded = desktop.client.create_private(name("diary")).await;
    founded.expect("founded");
    let refused = desktop
        .client
        .invite_person(name("diary"), ken.client.author());
    refused.await.expect_err("the laptop could read the invite");
    sleep(OUTAGE).await;
    assert_eq!(laptop.standing("diary").await, None);

    desktop.remove(&laptop, STOLEN).await;
    assert_eq!(desktop.settled_line().await.cure, Cure::AskAdmin);
    assert_eq!(desktop.line(&name("diary")).await, None);
    ken.confirm(&desktop).await;
    desktop.check_is_ticked().await;
    ken.post("family", "only for us").await;
    sleep(OUTAGE).await;
    assert_eq!(laptop.texts("family").await, [""; 0]);
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn only_a_theft_signs_out_the_browsers(#[values(STOLEN, WIPED)] loss: Loss) {
    let laptop = Device::first().await;
    let desktop = laptop.pair_desktop().await;
    let office = laptop.pair_desktop().await;
    let at_desktop = desktop.sign_in().await;
    let at_office = office.sign_in().await;
    let office = office.stop();
    let code = desktop.make_code().await;

    desktop.remove(&laptop, loss).await;
    drop(laptop);
    assert_eq!(desktop.is_signed_in(&at_desktop).await, loss.is_wiped);
    let redeemed = desktop.client.redeem_code(&code, "Firefox", false).await;
    assert_eq!(redeemed.is_ok(), loss.is_wiped);
    let phone = desktop.sign_in().await;
    let office = desktop.pair_profile(office, DeviceKind::Full).await;
    let office = office.expect("paired again");
    desktop
        .wait_for_list("the office is paired", |own| {
            own.checklist.unpaired.is_empty()
        })
        .await;
    assert_eq!(office.is_signed_in(&at_office).await, loss.is_wiped);

    // A browser that signs in afterwards stays.
    let tablet = office.sign_in().await;
    let office = desktop.pair_again(office).await;
    assert!(office.is_signed_in(&tablet).await && desktop.is_signed_in(&phone).await);
}

#[tokio::test(start_paused = true)]
async fn an_invite_from_before_the_last_browser_was_signed_out_needs_revoking() {
    let [laptop, _ken] = family().await;
    let office = laptop.pair_desktop().await;
    office.sign_in().await;
    let office = office.stop();
    laptop.lose_phone(STOLEN).await;
    sleep(OUTAGE).await;
    let invited = laptop.client.invite(name("family"), false, None).await;
    invited.expect("invited");
    assert_eq!(laptop.settled_line().await.open_invites, None);

    let office = laptop.pair_profile(office, DeviceKind::Full).await;
    let _office = office.expect("paired again");
    assert!(laptop.settled_line().await.open_invites.is_some());
    laptop.revoke_all().await;
    laptop.check_is_ticked().await;
}

/// What Hana does about her office computer, which was off while Ken confirmed her new key.
#[derive(Debug, Clone, Copy)]
enum Office {
    Pair,
    Remove,
    StopWaiting,
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_computer_that_was_off_is_awaited_after_it_has_lost_its_access(
    #[values(Office::Pair, Office::Remove, Office::StopWaiting)] choice: Office,
    #[values(false, true)] is_restored: bool,
) {
    let [ken, laptop] = family().await;
    let backup = laptop.back_up().await;
    let office = laptop.pair_desktop().await;
    let peer = office.peer();
    let office = office.stop();
    let hana = if is_restored {
        laptop.replace(&backup).await
    } else {
        let desktop = laptop.pair_desktop().await;
        desktop.remove(&laptop, STOLEN).await;
        desktop
    };
    ken.confirm(&hana).await;
    hana.check_waits_for(&[peer]).await;
    let listed = hana.list().await.devices;
    assert!(
        listed
            .iter()
            .any(|it| it.peer_id == peer && it.topics.is_empty())
    );

    match choice {
        Office::Pair => {
            hana.fail_to_pair(&office, &hana.link.failing(LinkFault::Confirm))
                .await;
            hana.check_waits_for(&[peer]).await;
            let office = hana.pair_profile(office, DeviceKind::Full).await;
            let office = office.expect("paired again");
            office.wait_for_standing("family", Standing::In).await;
            hana.check_is_ticked().await;
        }
        Office::Remove => {
            hana.client
                .remove_device(peer, STOLEN)
                .await
                .expect("removed");
            // The new key stays good.
            hana.check_is_ticked().await;
        }
        Office::StopWaiting => {
            hana.client.end_line(name("family")).await.expect("ended");
            assert!(hana.settled_line().await.is_ended);
            assert_eq!(hana.unpaired().await, [peer]);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn a_refused_pairing_removes_nothing_and_names_the_way_that_works() {
    let [ken, laptop] = family().await;
    let backup = laptop.back_up().await;
    let office = laptop.pair_desktop().await;
    let restored = laptop.restore(&backup, Some(laptop.peer())).await;

    let refusal = office.fail_to_pair(&restored, &office.link).await;
    let peer_id = laptop.peer();
    let problem = DeviceProblem::RemovedDeviceThere { peer_id };
    assert_eq!(refusal.problem, Some(Box::new(problem.into())));
    assert_eq!(office.list().await.checklist, Default::default());

    let hana = Device::start(restored, &ken.hub, &ken.link).await;
    let office = hana.pair_again(office).await;
    ken.confirm(&hana).await;
    sleep(CATCH_UP_WITHIN).await;
    hana.check_is_ticked().await;
    assert_eq!(office.standing("family").await, Some(Standing::In));
    assert_eq!(office.line(&name("family")).await, None);
}

#[tokio::test(start_paused = true)]
async fn after_a_theft_a_device_joins_only_a_sync_that_is_newer_than_the_report() {
    let laptop = Device::first().await;
    let desktop = laptop.pair_desktop().await;
    let office = laptop.pair_desktop().await;
    let server = laptop.paired(DeviceKind::Limited).await;
    sleep(OUTAGE).await;
    // The office hears only of the thief's own removal of the server, and goes on syncing with him.
    for other in [&laptop, &office, &server] {
        desktop.set_connected(other, false);
    }
    desktop.remove(&server, STOLEN).await;
    laptop.remove(&server, WIPED).await;
    sleep(OUTAGE).await;
    let peer = desktop.peer();
    let desktop = desktop.stop();
    let refusal = office.fail_to_pair(&desktop, &office.link).await;
    let problem = DeviceProblem::SyncOlderThanTheft;
    assert_eq!(refusal.problem, Some(Box::new(problem.into())));

    // Once the office has heard, its code works too.
    office.hub.set_connected(peer, office.peer(), true);
    let desktop = Device::start(desktop, &office.hub, &office.link).await;
    office
        .wait_for_list("the office has heard", |own| own.is_closed)
        .await;
    let desktop = office.pair_again(desktop).await;
    assert_eq!(desktop.unpaired().await, [laptop.peer()]);
}

#[tokio::test(start_paused = true)]
async fn a_device_shows_no_earlier_tick_after_a_theft_that_was_reported_elsewhere() {
    let [ken, laptop] = family().await;
    let desktop = laptop.pair_desktop().await;
    let third = laptop.pair_desktop().await;
    desktop.lose_phone(WIPED).await;
    assert_eq!(desktop.settled_line().await.state(), LineState::Done);

    third.remove(&laptop, STOLEN).await;
    ken.confirm(&third).await;
    sleep(OUTAGE).await;
    let line = desktop.line(&name("family")).await;
    assert!(line.is_none_or(|line| line.is_open()));
    let desktop = third.pair_again(desktop).await;
    sleep(CATCH_UP_WITHIN).await;
    let checklist = desktop.list().await.checklist;
    assert_eq!(checklist.lines, []);
    assert_eq!(checklist.reported_on, Some(third.peer()));
    third.check_is_ticked().await;

    // Reporting the same theft here too asks for no further pairing.
    desktop.remove(&laptop, STOLEN).await;
    let own = desktop.list().await;
    assert!(!own.is_closed && own.checklist.reported_on.is_none());
    assert_eq!(own.checklist.unpaired, []);
}

#[tokio::test(start_paused = true)]
async fn a_thief_who_reports_first_does_not_take_the_checklist_away() {
    let [ken, laptop] = family().await;
    let desktop = laptop.pair_desktop().await;
    laptop.lose_phone(STOLEN).await;
    let is_named = |own: &OwnDevicesView| own.checklist.reported_on == Some(laptop.peer());
    desktop
        .wait_for_list("the desktop names the laptop", is_named)
        .await;
    desktop.remove(&laptop, STOLEN).await;
    ken.confirm(&desktop).await;
    desktop.check_is_ticked().await;
}

#[tokio::test(start_paused = true)]
async fn a_line_waits_while_another_members_theft_is_open() {
    let [ken, hana] = family().await;
    let laptop = ken.neighbour().await;
    ken.invite(&laptop, "family").await;
    let oma = laptop.pair_desktop().await;
    let [ken, hana, laptop, oma] = after_a_month([ken, hana, laptop, oma]).await;
    oma.remove(&laptop, STOLEN).await;
    hana.lose_phone(STOLEN).await;
    let line = hana.settled_line().await;
    assert_eq!(line.state(), LineState::Partly);
    assert_eq!(keys(&line.robbed), [oma.client.author()]);

    ken.confirm(&oma).await;
    hana.check_is_ticked().await;
}

/// Version 0.5.0 has kept the sync after the theft of a limited device, and has not asked for the other devices.
#[tokio::test(start_paused = true)]
async fn a_theft_that_an_earlier_version_has_recorded_is_judged_as_before() {
    let [ken, laptop] = family().await;
    let desktop = laptop.pair_desktop().await;
    let cookie = desktop.sign_in().await;
    laptop.lose_phone(WIPED).await;
    let profile = laptop.stop();
    let as_stolen = |record: &mut Record| {
        for (device, removal) in &mut record.removed {
            removal.loss = Some(STOLEN);
            record.thefts.entry(*device).or_default().reported_at = Some(removal.at);
        }
    };
    let book = profile.book();
    Record::update(book.as_ref(), as_stolen)
        .await
        .expect("stored");
    let laptop = Device::start(profile, &ken.hub, &ken.link).await;
    laptop.check_is_ticked().await;
    assert!(desktop.is_signed_in(&cookie).await);
}

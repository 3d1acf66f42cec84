//! Tests of pairing a new device with an existing one, between whole nodes on fake ports.

use kukuri_domain::{DeviceId, SignedEvent, UnixMs, roster::PairingTicket, wire::PairingReply};
use rstest::rstest;

use super::*;
use crate::{
    client::ReadQuery,
    ports::{PairingLink as _, SecretBytes, SecretName},
    testing::{
        contract::check_pairing_link,
        eventually,
        network::Hub,
        pairing::{FakeLink, LinkFault},
        profile::{FakeNode, FakeProfile, Fault},
        vault::VaultFault,
    },
    use_cases::{
        account::profile::ProfileFiles as _, devices::pairing::*, maintenance::backup::Replace,
    },
    views::{DeviceKind, Loss, OperationResult, PairingOffer},
};

struct Home {
    hub: Hub,
    link: FakeLink,
    profile: FakeProfile,
    laptop: FakeNode,
}

fn family() -> TopicName {
    "family".parse().expect("a name")
}

impl Home {
    /// A laptop with a post in a private topic.
    async fn new() -> Self {
        let hub = Hub::new();
        let link = FakeLink::default();
        let profile = FakeProfile::default();
        let laptop = profile.start(&hub, &link).await;
        let client = &laptop.client;
        client.create_private(family()).await.expect("founded");
        client.post(family(), "hello").await.expect("posted");
        Self {
            hub,
            link,
            profile,
            laptop,
        }
    }

    async fn offer(&self) -> PairingOffer {
        self.laptop
            .client
            .start_pairing(None)
            .await
            .expect("a ticket")
    }

    /// Pairs a stopped profile, and starts its node.
    async fn add(&self, profile: &FakeProfile, kind: DeviceKind) -> FakeNode {
        let offer = self.laptop.client.start_pairing(Some(kind)).await;
        let offer = offer.expect("a ticket");
        let paired = pair(profile, Replace::Never, &self.link, &offer).await;
        assert_eq!(paired, Ok(()));
        self.result(&offer).await.expect("added");
        let node = profile.start(&self.hub, &self.link).await;
        let client = &node.client;
        let progress = Progress::default();
        let has_all = wait_for_topics(client, client.peer_id(), &progress).await;
        assert_eq!(has_all, Ok(true));
        node
    }

    /// A profile on a machine with the laptop's clock.
    fn new_profile(&self) -> FakeProfile {
        FakeProfile::with_clock(self.profile.clock.clone())
    }

    async fn result(&self, offer: &PairingOffer) -> Result<OperationResult, Code> {
        let client = &self.laptop.client;
        let finished = async || client.operation_result(offer.operation).await.transpose();
        let result = eventually("the pairing has finished", finished).await;
        result.map_err(|failure| failure.code)
    }

    async fn other_devices(&self) -> usize {
        let own = self.laptop.client.own_devices().await.expect("listed");
        own.devices.iter().filter(|device| !device.is_this).count()
    }
}

async fn pair(
    profile: &FakeProfile,
    replace: Replace,
    link: &FakeLink,
    offer: &PairingOffer,
) -> Result<(), Code> {
    let clock = profile.clock.as_ref();
    let paired = async {
        let ticket = parse_ticket(&offer.ticket, link, clock.now().unix)?;
        accept(profile, replace, link, &ticket, clock, &Progress::default()).await
    };
    paired.await.map_err(|failure| failure.code)
}

#[tokio::test]
async fn the_fake_keeps_the_contract() {
    check_pairing_link(&FakeLink::default()).await;
}

#[tokio::test(start_paused = true)]
async fn a_new_device_becomes_the_person_and_gets_the_posts() {
    let home = Home::new().await;
    let profile = FakeProfile::default();
    let offer = home.offer().await;
    let paired = pair(&profile, Replace::Never, &home.link, &offer).await;
    assert_eq!(paired, Ok(()));
    let phone = profile.start(&home.hub, &home.link).await;
    let phone = &phone.client;
    let peer_id = phone.peer_id();
    let added = OperationResult::Pairing { peer_id };
    assert_eq!(home.result(&offer).await, Ok(added));
    assert_eq!(phone.author(), home.laptop.client.author());

    for client in [phone, &home.laptop.client] {
        let has_all = wait_for_topics(client, peer_id, &Progress::default()).await;
        assert_eq!(has_all, Ok(true));
    }
    let post = eventually("the post arrives", async || {
        let read = phone.read(ReadQuery::newest(family(), 9)).await;
        read.ok()?.posts.pop()
    });
    assert_eq!(post.await.text(), "hello");

    let refused = phone.start_pairing(None).await.err();
    assert_eq!(refused.map(|failure| failure.code), Some(Code::Refused));
    let again = pair(&FakeProfile::default(), Replace::Never, &home.link, &offer).await;
    assert_eq!(again, Err(Code::Network), "a ticket is for one device");
}

#[rstest]
#[case(Some(LinkFault::Reply), None, Code::Network)]
#[case(Some(LinkFault::EmptyReply), None, Code::Network)]
#[case(None, Some(Fault::OpenDatabase), Code::DiskFull)]
#[case(Some(LinkFault::Confirm), None, Code::Network)]
#[tokio::test(start_paused = true)]
async fn a_pairing_that_breaks_off_changes_neither_side(
    #[case] link_fault: Option<LinkFault>,
    #[case] fault: Option<Fault>,
    #[case] expected: Code,
    #[values(Replace::Never, Replace::Unused)] replace: Replace,
) {
    let home = Home::new().await;
    let phone = FakeProfile::default();
    if replace == Replace::Unused {
        drop(phone.start(&Hub::new(), &home.link).await);
    }
    let state = || (phone.state(), phone.vault.entry(SecretName::Identity));
    let before = state();
    let offer = home.offer().await;
    let link = link_fault.map_or(home.link.clone(), |fault| home.link.failing(fault));
    phone.set_fault(fault);
    assert_eq!(pair(&phone, replace, &link, &offer).await, Err(expected));
    assert_eq!(home.result(&offer).await, Err(Code::Network));
    assert_eq!(state(), before);
    assert_eq!(home.other_devices().await, 0);
    let own = home.laptop.client.own_devices().await.expect("listed");
    assert!(!own.is_closed, "{own:?}");
    assert_eq!(own.checklist, Default::default());

    phone.set_fault(None);
    let offer = home.offer().await;
    assert_eq!(pair(&phone, replace, &home.link, &offer).await, Ok(()));
}

#[tokio::test(start_paused = true)]
async fn a_limited_device_keeps_its_data_and_becomes_full_by_pairing_again() {
    let home = Home::new().await;
    let profile = home.new_profile();
    let phone = home.add(&profile, DeviceKind::Limited).await;
    let peer_id = phone.client.peer_id();
    let club: TopicName = "club".parse().expect("a name");
    let founded = phone.client.create_private(club.clone()).await;
    founded.expect("founded");
    phone.client.post(&club, "mine").await.expect("posted");
    assert!(phone.client.invite(family(), true, None).await.is_err());
    phone.stop().await;

    let phone = home.add(&profile, DeviceKind::Full).await;
    assert_eq!(phone.client.peer_id(), peer_id);
    let read = phone.client.read(ReadQuery::newest(club, 9)).await;
    assert_eq!(read.expect("read").posts[0].text(), "mine");
    let invites = async || phone.client.invite(family(), true, None).await.ok();
    eventually("the phone can invite", invites).await;
    assert_eq!(home.other_devices().await, 1);
}

#[tokio::test(start_paused = true)]
async fn a_known_device_stays_as_it_was_if_pairing_it_again_breaks_off() {
    let home = Home::new().await;
    let profile = home.new_profile();
    home.add(&profile, DeviceKind::Limited).await.stop().await;
    let client = &home.laptop.client;
    let offer = client.start_pairing(Some(DeviceKind::Full)).await;
    let offer = offer.expect("a ticket");
    let link = home.link.failing(LinkFault::Confirm);
    let paired = pair(&profile, Replace::Never, &link, &offer).await;
    assert_eq!(paired, Err(Code::Network));
    assert_eq!(home.result(&offer).await, Err(Code::Network));
    let own = client.own_devices().await.expect("listed").devices;
    assert_eq!(own[1].topics, [family()]);
    assert_eq!(own[1].kind, Some(DeviceKind::Limited));
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_device_of_the_account_that_the_provider_does_not_know_can_try_again(
    #[values(LinkFault::Reply, LinkFault::EmptyReply, LinkFault::Confirm)] fault: LinkFault,
) {
    let home = Home::new().await;
    // The laptop never hears of a device that a copy of its folder has paired.
    let hub = Hub::new();
    let profile = home.profile.fork();
    let laptop = profile.start(&hub, &home.link).await;
    let copy = Home {
        hub,
        link: home.link.clone(),
        profile,
        laptop,
    };
    let profile = home.new_profile();
    copy.add(&profile, DeviceKind::Limited).await.stop().await;

    let offer = home.offer().await;
    let paired = pair(&profile, Replace::Never, &home.link.failing(fault), &offer).await;
    assert_eq!(paired, Err(Code::Network));
    assert_eq!(home.result(&offer).await, Err(Code::Network));
    sleep(TOPICS_WITHIN).await;
    let own = home.laptop.client.own_devices().await.expect("listed");
    assert_eq!(own.checklist.removed, []);
    assert_eq!(own.devices[1].topics, []);

    home.add(&profile, DeviceKind::Limited).await;
    let own = home.laptop.client.own_devices().await.expect("listed");
    assert_eq!(own.devices[1].topics, [family()]);
}

#[tokio::test(start_paused = true)]
async fn a_guest_that_only_claims_to_have_the_account_is_removed_if_it_breaks_off() {
    let home = Home::new().await;
    let offer = home.offer().await;
    let now = home.laptop.client.now();
    let ticket = parse_ticket(&offer.ticket, &home.link, now).expect("valid");
    let key = SecretBytes::new([3; 32]);
    let proof = ticket.account_proof(home.link.guest_id(&key), &[4; 32]);
    let connected = home
        .link
        .connect(&key, &ticket, DeviceId([5; 32]), Some(proof));
    connected.await.expect("a reply").1.abort().await;
    assert_eq!(home.result(&offer).await, Err(Code::Network));
    assert_eq!(home.other_devices().await, 0);
}

#[tokio::test(start_paused = true)]
async fn a_removed_device_is_refused_and_stays_lost() {
    let home = Home::new().await;
    let profile = home.new_profile();
    let client = &home.laptop.client;
    let phone = home.add(&profile, DeviceKind::Full).await;
    let peer_id = phone.client.peer_id();
    phone.stop().await;
    let removed = client.remove_device(peer_id, Loss::default()).await;
    removed.expect("removed");

    let offer = home.offer().await;
    let paired = pair(&profile, Replace::Never, &home.link, &offer).await;
    assert_eq!(paired, Err(Code::Refused));
    assert_eq!(home.result(&offer).await, Err(Code::Refused));
    assert_eq!(home.other_devices().await, 0);
    let own = client.own_devices().await.expect("listed");
    assert!(!own.checklist.removed[0].is_wiped);
}

#[tokio::test(start_paused = true)]
async fn a_device_refuses_a_host_that_it_has_removed() {
    let home = Home::new().await;
    let profile = home.new_profile();
    let phone = home.add(&profile, DeviceKind::Full).await;
    let can_add = async || {
        phone
            .client
            .own_devices()
            .await
            .ok()
            .filter(|own| own.can_add)
    };
    eventually("the phone is full", can_add).await;
    // A thief's copy of the laptop hears of no removal.
    let thief = home.profile.fork().start(&Hub::new(), &home.link).await;
    let removed = phone
        .client
        .remove_device(thief.client.peer_id(), Loss::default());
    removed.await.expect("removed");
    phone.stop().await;

    let offer = thief.client.start_pairing(None).await.expect("a ticket");
    let paired = pair(&profile, Replace::Never, &home.link, &offer).await;
    assert_eq!(paired, Err(Code::Refused));
}

#[tokio::test(start_paused = true)]
async fn a_used_profile_refuses_a_stranger_who_claims_its_identity() {
    let home = Home::new().await;
    let other = Home::new().await;
    let listener = home.link.listen().await.expect("it listens");
    let person = home.laptop.client.author();
    let provider = listener.address().await;
    let ticket = PairingTicket::new(person, &[1; 32], provider, u64::MAX);
    home.laptop.stop().await;
    let hosting = async {
        let guest = listener.accept(&ticket).await.expect("a guest");
        let stranger = &other.laptop.client;
        let admission = stranger.add_device(guest.device(), guest.peer()).await;
        let statements = admission.expect("added").statements;
        let reply = PairingReply {
            identity: [5; 32],
            statements: statements.iter().map(SignedEvent::to_wire).collect(),
            peer: stranger.peer_id(),
            addresses: Vec::new(),
        };
        guest.reply(reply).await
    };
    let profile = &home.profile;
    let progress = Progress::default();
    let clock = profile.clock.as_ref();
    let pairing = accept(
        profile,
        Replace::Never,
        &home.link,
        &ticket,
        clock,
        &progress,
    );
    let (replied, paired) = tokio::join!(hosting, pairing);
    assert!(replied.is_err());
    assert_eq!(
        paired.map_err(|failure| failure.code),
        Err(Code::ProfileExists)
    );
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_guest_whose_disk_fails_first_or_last_pairs_with_the_next_ticket(
    #[values(Fault::ChooseVault, Fault::PublishDatabase, Fault::RecordKeys)] fault: Fault,
) {
    let home = Home::new().await;
    let profile = FakeProfile::default();
    profile.set_fault(Some(fault));
    let failed = pair(&profile, Replace::Never, &home.link, &home.offer().await).await;
    assert_eq!(failed, Err(Code::DiskFull));
    profile.set_fault(None);
    // With its database published, the profile records its keys at its first start.
    if fault != Fault::RecordKeys {
        let paired = pair(&profile, Replace::Never, &home.link, &home.offer().await).await;
        assert_eq!(paired, Ok(()));
    }
    let phone = profile.start(&home.hub, &home.link).await.client;
    assert_eq!(phone.author(), home.laptop.client.author());
    assert_eq!(home.other_devices().await, 1);
}

#[tokio::test(start_paused = true)]
async fn a_guest_whose_vault_fails_is_not_added() {
    let home = Home::new().await;
    let phone = FakeProfile::default();
    let offer = home.offer().await;
    for name in [SecretName::Root, SecretName::Identity] {
        phone.vault.heal();
        phone.vault.fail_create_of(name, VaultFault::Locked);
        let paired = pair(&phone, Replace::Never, &home.link, &offer).await;
        assert_eq!(paired, Err(Code::VaultLocked));
    }
    assert_eq!(home.result(&offer).await, Err(Code::Network));
    assert_eq!(home.other_devices().await, 0);
}

/// What the user does when the old device asks.
#[derive(Clone, Copy, PartialEq)]
enum Answer {
    Yes,
    No,
    None,
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_ticket_on_a_screen_gives_nothing_until_the_user_allows_the_device(
    #[values(Answer::Yes, Answer::No, Answer::None)] answer: Answer,
) {
    let home = Home::new().await;
    let client = &home.laptop.client;
    let offer = client.show_pairing(DeviceKind::Full).await;
    let offer = offer.expect("a ticket");
    let id = offer.operation;
    let early = client.allow_operation(id).await;
    early.expect("a yes before the question is ignored");

    let desktop = home.new_profile();
    let clock = desktop.clock.as_ref();
    let ticket = parse_ticket(&offer.ticket, &home.link, clock.now().unix).expect("valid");
    let at_desktop = Progress::default();
    let link = &home.link;
    let pairing = accept(&desktop, Replace::Never, link, &ticket, clock, &at_desktop);
    let user = async {
        let words = at_desktop.wait_for_words().await;
        let question = async || {
            let progress = client.operations().await.expect("listed").pop()?.progress;
            progress.words.filter(|_| progress.step == Step::Asking)
        };
        assert_eq!(eventually("the laptop asks", question).await, words);
        assert_eq!(home.other_devices().await, 0);
        match answer {
            Answer::Yes => client.allow_operation(id).await.expect("allowed"),
            Answer::No => client.cancel_operation(id).await.expect("refused"),
            Answer::None => {}
        }
    };
    let (paired, ()) = tokio::join!(pairing, user);

    let is_added = answer == Answer::Yes;
    let refusal = (!is_added).then_some(Code::Refused);
    assert_eq!(paired.err().map(|failure| failure.code), refusal);
    assert_eq!(home.result(&offer).await.err(), refusal);
    assert_eq!(home.other_devices().await, usize::from(is_added));
    let account = desktop.state().expect("readable").author;
    assert_eq!(account, is_added.then(|| client.author()));
}

#[tokio::test(start_paused = true)]
async fn a_host_needs_its_vault_a_socket_and_an_address() {
    let home = Home::new().await;
    let start = async |link: FakeLink| {
        let provider = Provider::start(
            home.laptop.client.clone(),
            &home.profile,
            &link,
            DeviceKind::Full,
        )
        .await;
        provider.err().map(|failure| failure.code)
    };
    let failing = |fault| start(home.link.failing(fault));
    assert_eq!(failing(LinkFault::Listen).await, Some(Code::PortTaken));
    assert_eq!(failing(LinkFault::NoAddress).await, Some(Code::Network));
    home.profile.vault.fail_loads(VaultFault::Locked);
    assert_eq!(start(home.link.clone()).await, Some(Code::VaultLocked));
}

#[tokio::test(start_paused = true)]
async fn a_ticket_ends_by_the_next_one_by_cancelling_by_time_and_with_the_node() {
    let home = Home::new().await;
    let client = &home.laptop.client;
    let check_ended = async |offer: &PairingOffer, code| {
        assert_eq!(home.result(offer).await, Err(code));
        let paired = pair(&FakeProfile::default(), Replace::Never, &home.link, offer).await;
        assert_eq!(paired, Err(Code::Network));
    };
    let first = home.offer().await;
    let second = home.offer().await;
    check_ended(&first, Code::Interrupted).await;
    assert_eq!(client.operation_result(second.operation).await, Ok(None));
    let cancelled = client.cancel_operation(second.operation).await;
    cancelled.expect("it is known");
    check_ended(&second, Code::Interrupted).await;

    let third = home.offer().await;
    sleep(Duration::from_secs(10 * 60)).await;
    check_ended(&third, Code::Network).await;
    let late = parse_ticket(
        &third.ticket,
        &home.link,
        UnixMs(third.expires_at.0 + 1_000),
    );
    assert_eq!(late.err().map(|failure| failure.code), Some(Code::Ticket));

    let fourth = home.offer().await;
    client.stop_operations().await;
    check_ended(&fourth, Code::Interrupted).await;
}

#[tokio::test(start_paused = true)]
async fn a_used_profile_of_another_person_does_not_use_up_the_ticket() {
    let home = Home::new().await;
    let other = Home::new().await;
    let offer = home.offer().await;
    for replace in [Replace::Never, Replace::Unused] {
        let paired = pair(&other.profile, replace, &home.link, &offer).await;
        assert_eq!(paired, Err(Code::ProfileExists));
    }
    let paired = pair(&home.new_profile(), Replace::Never, &home.link, &offer).await;
    assert_eq!(paired, Ok(()));
}

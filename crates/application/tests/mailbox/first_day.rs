//! Joining by an invite, for people who are never online together.

use std::time::Duration;

use kukuri_application::{
    Code,
    client::ReadQuery,
    testing::nostr_relays::Conduct,
    views::{InviteNewsView, JoiningView, Loss, Standing, TicketView, TopicView},
};
use kukuri_domain::{AuthorId, UnixMs, roster::Ticket};
use rstest::rstest;
use tokio::time::{Instant, sleep};

use crate::support::*;

const WEEK_MS: u64 = 7 * DAY_MS as u64;

/// Runs a node only for `act` and for one exchange with the mailbox, as a command does.
async fn visit<T>(world: &World, person: &mut Person, act: impl AsyncFnOnce(&Person) -> T) -> T {
    world.start(person).await;
    let sync = async || {
        person
            .client()
            .sync_mailboxes(None, 60_000)
            .await
            .expect("synced")
    };
    sync().await;
    let outcome = act(person).await;
    sync().await;
    person.stop().await;
    outcome
}

async fn view(person: &Person) -> TopicView {
    person.client().topic(home()).await.expect("joined")
}

async fn standing(person: &Person) -> Standing {
    view(person).await.standing.expect("a private topic")
}

async fn joining(person: &Person) -> JoiningView {
    *view(person).await.joining.expect("the device waits")
}

async fn news(person: &Person) -> InviteNewsView {
    *view(person).await.invite_news.unwrap_or_default()
}

async fn members(person: &Person) -> Vec<AuthorId> {
    let members = person.client().members(home()).await.expect("listed");
    let mut members = Vec::from_iter(members.members.iter().map(|it| it.author.pubkey));
    members.sort();
    members
}

fn people<const N: usize>(all: [&Person; N]) -> Vec<AuthorId> {
    let mut all = Vec::from(all.map(|it| it.author));
    all.sort();
    all
}

async fn invite_with(admin: &Person, once: bool) -> TicketView {
    let end = UnixMs(admin.client().now().0 + WEEK_MS);
    let invite = admin.client().invite(home(), once, Some(end)).await;
    invite.expect("invited")
}

async fn invite(admin: &Person) -> TicketView {
    let invite = invite_with(admin, true).await;
    assert!(invite.is_kept);
    invite
}

/// Accepts an invite, and says yes to the relays that it names.
async fn accept(person: &Person, invite: &TicketView) {
    let client = person.client();
    client.accept(&invite.ticket).await.expect("accepted");
    let answered = client.answer_mailbox(home(), true, Vec::new());
    answered.await.expect("the invite names relays");
    client.flush_mailbox(home(), 60_000).await.expect("flushed");
}

/// Somebody who has left a request by this invite, and stopped.
async fn guest(world: &World, invite: &TicketView) -> Person {
    let mut guest = world.new_person();
    visit(world, &mut guest, async |it| accept(it, invite).await).await;
    guest
}

async fn named(world: &World, name: &str) -> Person {
    let mut person = world.new_person();
    let set = async |it: &Person| it.client().set_profile(name, None).await.expect("named");
    visit(world, &mut person, set).await;
    person
}

#[tokio::test(start_paused = true)]
async fn three_people_who_never_run_together_read_each_other() {
    let world = World::default();
    let mut aya = named(&world, "Aya").await;
    let mut ken = named(&world, "Ken").await;
    let mut oma = named(&world, "Oma").await;
    let found = async |aya: &Person| {
        let client = aya.client();
        client.create_private(home()).await.expect("founded");
        client
            .add_mailbox_relays(home(), Vec::new())
            .await
            .expect("added");
        client.set_title(home(), "The Satos").await.expect("set");
        client.set_timer(home(), 4 * WEEK_MS).await.expect("set");
        invite(aya).await
    };
    let for_ken = visit(&world, &mut aya, found).await;
    visit(&world, &mut ken, async |it| accept(it, &for_ken).await).await;
    visit(&world, &mut aya, async |_| {}).await;
    assert_eq!(visit(&world, &mut ken, standing).await, Standing::In);
    pass_days(40).await;

    visit(&world, &mut ken, async |it| it.say("from Ken").await).await;
    let write = async |aya: &Person| {
        aya.say("from Aya").await;
        invite(aya).await
    };
    let for_oma = visit(&world, &mut aya, write).await;
    pass_days(1).await;
    let join = async |oma: &Person| {
        let preview = oma
            .client()
            .preview_ticket(&for_oma.ticket)
            .await
            .expect("read");
        assert_eq!((&preview.relays, preview.is_kept), (&world.suggested, true));
        accept(oma, &for_oma).await;
        oma.say("from Oma").await;
        assert_eq!(oma.texts().await, ["from Oma"]);
        joining(oma).await
    };
    let waiting = visit(&world, &mut oma, join).await;
    assert!(waiting.is_in_mailbox && !waiting.is_no_longer_valid);
    assert_eq!(waiting.words, for_oma.words);
    pass_days(1).await;

    let told = visit(&world, &mut aya, news).await;
    let names = Vec::from_iter(told.admitted.iter().map(|it| it.name.as_deref()));
    assert_eq!((names, told.is_in_mailbox), (vec![Some("Oma")], true));
    let arrive = async |oma: &Person| {
        assert_eq!(view(oma).await.title.as_deref(), Some("The Satos"));
        let members = oma.client().members(home()).await.expect("listed").members;
        let mut names = Vec::from_iter(members.into_iter().filter_map(|it| it.author.name));
        names.sort();
        assert_eq!(names, ["Aya", "Ken", "Oma"]);
        assert_eq!(oma.texts().await, ["from Aya", "from Oma"]);
        let own = oma.client().read(ReadQuery::newest(home(), 1)).await;
        let own = own.expect("read").posts.remove(0);
        assert!(own.expires_at.is_some(), "the text has no end");
        assert!(oma.delivery(own.event.id()).await.is_in_mailbox);
    };
    visit(&world, &mut oma, arrive).await;
    for person in [&mut ken, &mut aya, &mut oma] {
        let texts = visit(&world, person, Person::texts).await;
        assert_eq!(texts, ["from Ken", "from Aya", "from Oma"]);
    }
    assert_eq!(
        visit(&world, &mut aya, news).await,
        InviteNewsView::default()
    );

    // The two can still compare the words when the invite's time is over. Ken is not shown them.
    pass_days(14).await;
    let has_words = async |it: &Person| {
        let invites = it.client().list_invites(home(), true).await;
        let mut invites = invites.expect("listed").into_iter();
        invites.any(|it| it.words.as_ref() == Some(&for_oma.words))
    };
    for (person, is_shown) in [(&mut aya, true), (&mut oma, true), (&mut ken, false)] {
        assert_eq!(visit(&world, person, &has_words).await, is_shown);
    }
}

#[tokio::test(start_paused = true)]
async fn two_people_who_are_online_together_need_a_moment() {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    let mut oma = world.new_person();
    world.start(&mut aya).await;
    world.start(&mut oma).await;
    let invite = invite(&aya).await;
    let dials = world.relays.dials();
    let began = Instant::now();
    oma.client().accept(&invite.ticket).await.expect("accepted");
    while standing(&oma).await != Standing::In {
        assert!(began.elapsed() < SECOND, "she waits");
        sleep(Duration::from_millis(10)).await;
    }
    settle().await;
    assert_eq!(world.relays.dials(), dials, "she has not said yes");
    let listed = aya
        .client()
        .list_invites(home(), true)
        .await
        .expect("listed");
    let [used] = &listed[..] else {
        panic!("{listed:?}");
    };
    let shown = (used.id, used.is_closed, used.used_by[0].pubkey);
    assert_eq!(shown, (invite.id, true, oma.author));
}

#[tokio::test(start_paused = true)]
async fn a_text_that_waited_gets_the_timer_after_a_meeting() {
    let world = World::default();
    let [mut aya] = world.family().await;
    aya.client().set_timer(home(), WEEK_MS).await.expect("set");
    let invite = invite_with(&aya, true).await;
    assert!(!invite.is_kept, "the topic has no mailbox");
    aya.stop().await;
    let mut oma = world.new_person();
    world.start(&mut oma).await;
    oma.client().accept(&invite.ticket).await.expect("accepted");
    let dropped = oma.say("never mind").await;
    oma.client().delete(home(), dropped).await.expect("deleted");
    for n in 0..20 {
        oma.say(&n.to_string()).await;
    }
    let refused = oma.client().post(home(), "one more").await;
    assert_eq!(refused.expect_err("20 wait").code, Code::Refused);
    world.start(&mut aya).await;
    pass_minutes(5).await;
    assert_eq!(
        aya.texts().await,
        Vec::from_iter((0..20).map(|n| n.to_string()))
    );
    assert_eq!(oma.texts().await, aya.texts().await);
    let read = aya.client().read(ReadQuery::newest(home(), 20)).await;
    assert!(
        read.expect("read")
            .posts
            .iter()
            .all(|it| it.expires_at.is_some())
    );
    assert_eq!(world.relays.dials(), 0);
}

#[tokio::test(start_paused = true)]
async fn of_two_people_with_one_invite_one_is_in_and_the_other_is_told() {
    let world = World::default();
    let [mut aya, mut ken] = world.family_using(&[ONE, TWO]).await;
    let invite = visit(&world, &mut aya, invite).await;
    // Each finds another relay, and Ken is online for both.
    world.start(&mut ken).await;
    world.relays.set(&url(TWO), Conduct::Down);
    let mut first = guest(&world, &invite).await;
    world.relays.set(&url(TWO), Conduct::Honest);
    world.relays.set(&url(ONE), Conduct::Down);
    let mut second = guest(&world, &invite).await;
    world.relays.set(&url(ONE), Conduct::Honest);
    assert_eq!(members(&ken).await, people([&aya, &ken]));
    ken.stop().await;

    let all = visit(&world, &mut aya, members).await;
    assert_eq!(all, people([&aya, &ken, &first]));
    assert_eq!(visit(&world, &mut first, standing).await, Standing::In);
    assert!(visit(&world, &mut second, joining).await.is_no_longer_valid);
    world.start(&mut aya).await;
    assert_eq!(world.sit(&mut second, standing).await, Standing::InviteUsed);
}

#[tokio::test(start_paused = true)]
async fn a_second_guest_does_not_overwrite_the_request_of_the_first() {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    let invite = visit(&world, &mut aya, invite).await;
    let first = guest(&world, &invite).await;
    let mut second = guest(&world, &invite).await;
    assert!(visit(&world, &mut second, joining).await.is_no_longer_valid);
    assert_eq!(
        visit(&world, &mut aya, members).await,
        people([&aya, &first])
    );
}

#[rstest]
#[case::read_late(6, 13, true)]
#[case::read_too_late(6, 15, false)]
#[case::made_too_late(8, 9, false)]
#[tokio::test(start_paused = true)]
async fn a_request_from_before_the_end_counts_for_as_long_again(
    #[case] made_on: u32,
    #[case] read_on: u32,
    #[case] is_admitted: bool,
) {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    let invite = visit(&world, &mut aya, invite).await;
    pass_days(made_on).await;
    let mut oma = guest(&world, &invite).await;
    pass_days(read_on - made_on).await;
    let open = async |aya: &Person| aya.client().invites(home()).await.expect("listed");
    assert_eq!(visit(&world, &mut aya, open).await, []);
    let view = visit(&world, &mut oma, view).await;
    assert_eq!(view.standing == Some(Standing::In), is_admitted);
    assert_eq!(
        view.joining.is_some_and(|it| it.is_no_longer_valid),
        !is_admitted
    );
}

#[tokio::test(start_paused = true)]
async fn a_guest_whose_inviter_stays_away_learns_that_the_invite_has_expired() {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    let invite = visit(&world, &mut aya, invite).await;
    let mut oma = guest(&world, &invite).await;
    pass_days(6).await;
    assert!(!visit(&world, &mut oma, joining).await.has_expired);
    pass_days(2).await;
    assert!(visit(&world, &mut oma, joining).await.has_expired);
}

#[tokio::test(start_paused = true)]
async fn a_restored_inviter_is_told_to_send_a_new_invite() {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    world.start(&mut aya).await;
    let lost = invite(&aya).await;
    let backup = world.back_up(&aya).await;
    aya.stop().await;
    let aya = world.restore(backup, WIPED).await;
    settle().await;
    assert_eq!(news(&aya).await.outdated, [lost.id]);
    invite_with(&aya, true).await;
    assert_eq!(news(&aya).await.outdated, []);
}

#[tokio::test(start_paused = true)]
async fn a_clock_that_is_a_year_ahead_for_one_run_closes_no_invite() {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    let invite = visit(&world, &mut aya, invite).await;
    aya.clock.set_ahead_ms(365 * DAY_MS);
    world.sit(&mut aya, async |_| {}).await;
    aya.clock.set_ahead_ms(0);
    let oma = guest(&world, &invite).await;
    assert_eq!(world.sit(&mut aya, members).await, people([&aya, &oma]));
}

#[tokio::test(start_paused = true)]
async fn a_guest_whose_clock_was_a_year_ahead_uses_the_same_invite_again() {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    let invite = visit(&world, &mut aya, invite).await;
    let mut oma = world.new_person();
    oma.clock.set_ahead_ms(365 * DAY_MS);
    let try_it = async |it: &Person| {
        it.client().accept(&invite.ticket).await.expect("accepted");
    };
    world.sit(&mut oma, try_it).await;
    oma.clock.set_ahead_ms(0);
    visit(&world, &mut oma, async |it| accept(it, &invite).await).await;
    assert_eq!(world.sit(&mut aya, members).await, people([&aya, &oma]));
}

#[tokio::test(start_paused = true)]
async fn neither_a_leave_nor_a_member_who_tries_it_ends_an_invite() {
    let world = World::default();
    let [mut aya, mut ken, mut jun] = world.family_using(&[ONE]).await;
    let invite = visit(&world, &mut aya, invite).await;
    let leave = async |jun: &Person| jun.client().leave(home()).await.expect("left");
    world.sit(&mut jun, leave).await;
    let try_it = async |it: &Person| it.client().accept(&invite.ticket).await.expect("accepted");
    world.sit(&mut ken, try_it).await;
    assert_eq!(
        world
            .sit(&mut ken, async |it| {
                settle().await;
                standing(it).await
            })
            .await,
        Standing::In
    );
    world.start(&mut ken).await;
    world.sit(&mut aya, try_it).await;
    ken.stop().await;
    let oma = guest(&world, &invite).await;
    assert_eq!(
        visit(&world, &mut aya, members).await,
        people([&aya, &ken, &oma])
    );
}

#[rstest]
#[case::swallows(Conduct::Swallows)]
#[case::replays(Conduct::Replays)]
#[case::hangs(Conduct::Hangs)]
#[tokio::test(start_paused = true)]
async fn one_honest_relay_is_enough(#[case] conduct: Conduct) {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE, TWO]).await;
    world.relays.set(&url(ONE), conduct);
    let write = async |aya: &Person| {
        aya.say("welcome").await;
        invite(aya).await
    };
    let invite = world.sit(&mut aya, write).await;
    let mut oma = world.new_person();
    world
        .sit(&mut oma, async |it| accept(it, &invite).await)
        .await;
    world.sit(&mut aya, async |_| {}).await;
    assert_eq!(world.sit(&mut oma, Person::texts).await, ["welcome"]);
}

#[tokio::test(start_paused = true)]
async fn a_relay_that_stores_nothing_lets_nobody_close_the_app() {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    let invite = visit(&world, &mut aya, invite).await;
    world.relays.set(&url(ONE), Conduct::Swallows);
    let mut oma = guest(&world, &invite).await;
    assert!(!world.sit(&mut oma, joining).await.is_in_mailbox);
}

#[tokio::test(start_paused = true)]
async fn a_removal_by_another_admin_ends_an_invite_before_it_admits() {
    let world = World::default();
    let [mut aya, mut ken, bob] = world.family_using(&[ONE]).await;
    let name = async |aya: &Person| {
        aya.client()
            .name_admin(home(), ken.author)
            .await
            .expect("named")
    };
    visit(&world, &mut aya, name).await;
    let invite = visit(&world, &mut ken, invite).await;
    let remove = async |aya: &Person| {
        aya.client()
            .remove_member(home(), bob.author, None)
            .await
            .expect("removed")
    };
    visit(&world, &mut aya, remove).await;
    // Bob has read the invite. He leaves a request under a new name, and also dials Ken.
    let mut disguised = guest(&world, &invite).await;
    world.relays.set_round_trip(2 * SECOND);
    world.start(&mut disguised).await;
    let check = async |ken: &Person| {
        assert_eq!(news(ken).await.outdated, [invite.id]);
        self::invite(ken).await;
        assert_eq!(news(ken).await.outdated, []);
        members(ken).await
    };
    assert_eq!(world.sit(&mut ken, check).await, people([&aya, &ken]));
    assert_ne!(standing(&disguised).await, Standing::In);
}

#[tokio::test(start_paused = true)]
async fn a_removed_member_returns_by_a_new_invite_without_a_meeting() {
    let world = World::default();
    let [mut aya, mut bob] = world.family_using(&[ONE]).await;
    let remove = async |aya: &Person| {
        aya.client()
            .remove_member(home(), bob.author, None)
            .await
            .expect("removed");
        aya.say("come back").await;
        invite(aya).await
    };
    let invite = world.sit(&mut aya, remove).await;
    world
        .sit(&mut bob, async |it| accept(it, &invite).await)
        .await;
    assert_eq!(world.sit(&mut aya, members).await, people([&aya, &bob]));
    assert_eq!(world.sit(&mut bob, Person::texts).await, ["come back"]);
    assert_eq!(world.sit(&mut bob, standing).await, Standing::In);
}

#[derive(Debug, Clone, Copy)]
enum End {
    Revoke,
    RevokeAll,
    SwitchOff,
    Restore,
    Theft,
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn an_invite_that_has_ended_admits_nobody(
    #[values(End::Revoke, End::RevokeAll, End::SwitchOff, End::Restore, End::Theft)] end: End,
) {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    world.start(&mut aya).await;
    let mut phone = world.pair(&aya).await;
    let stolen = phone.client().peer_id();
    phone.stop().await;
    let invite = invite(&aya).await;
    let client = aya.client();
    match end {
        End::Revoke => client
            .revoke(home(), Some(invite.id), None)
            .await
            .expect("revoked"),
        End::RevokeAll => client.revoke(home(), None, None).await.expect("revoked"),
        End::SwitchOff => drop(
            client
                .drop_mailbox_relays(home(), Vec::new())
                .await
                .expect("off"),
        ),
        End::Theft => drop(
            client
                .remove_device(stolen, Loss::default())
                .await
                .expect("removed"),
        ),
        End::Restore => {
            let backup = world.back_up(&aya).await;
            aya.stop().await;
            aya = world.restore(backup, WIPED).await;
        }
    }
    settle().await;
    let mut oma = world.new_person();
    world
        .sit(&mut oma, async |it| accept(it, &invite).await)
        .await;
    assert_eq!(aya.client().invites(home()).await.expect("listed"), []);
    assert_eq!(members(&aya).await, [aya.author]);
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_removal_spares_somebody_who_joined_meanwhile(#[values(true, false)] has_mailbox: bool) {
    let world = World::default();
    let mut family = world.family().await;
    if has_mailbox {
        switch_on(&family, &[ONE]).await;
    }
    let invite = invite_with(&family[0], false).await;
    settle().await;
    for person in &mut family {
        person.stop().await;
    }
    let [mut aya, mut ken, mut bob] = family;
    let mut oma = world.new_person();
    world.start(&mut ken).await;
    let join = async |oma: &Person| {
        oma.client().accept(&invite.ticket).await.expect("accepted");
        settle().await;
        oma.say("hello").await
    };
    world.sit(&mut oma, join).await;
    ken.stop().await;

    let remove = async |aya: &Person| {
        aya.client()
            .remove_member(home(), bob.author, None)
            .await
            .expect("removed")
    };
    world.sit(&mut aya, remove).await;
    for person in [&mut aya, &mut ken, &mut oma] {
        world.start(person).await;
    }
    pass_minutes(5).await;
    // Bob tries the old invite.
    let again = async |bob: &Person| bob.client().accept(&invite.ticket).await.expect("accepted");
    world.sit(&mut bob, again).await;
    for person in [&aya, &ken, &oma] {
        assert_eq!(members(person).await, people([&aya, &ken, &oma]));
        assert_eq!(person.texts().await, ["hello"]);
        assert_eq!(person.client().invites(home()).await.expect("listed"), []);
    }
}

#[tokio::test(start_paused = true)]
async fn an_admin_is_told_whom_a_revocation_has_shut_out() {
    let world = World::default();
    let [mut aya, mut ken] = world.family().await;
    let invite = invite_with(&aya, false).await;
    settle().await;
    aya.stop().await;
    let mut oma = world.new_person();
    let join = async |it: &Person| it.client().accept(&invite.ticket).await.expect("accepted");
    world.sit(&mut oma, join).await;
    ken.stop().await;
    world.start(&mut aya).await;
    aya.client()
        .revoke(home(), None, None)
        .await
        .expect("revoked");
    world.start(&mut ken).await;
    pass_minutes(5).await;
    let shut_out = Vec::from_iter(news(&aya).await.shut_out.iter().map(|it| it.pubkey));
    assert_eq!(shut_out, [oma.author]);
    assert_eq!(news(&ken).await, InviteNewsView::default());
}

#[tokio::test(start_paused = true)]
async fn somebody_who_says_no_contacts_no_relay_and_joins_at_a_meeting() {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    let invite = visit(&world, &mut aya, invite).await;
    let dials = world.relays.dials();
    let mut oma = world.new_person();
    world.start(&mut oma).await;
    oma.client().accept(&invite.ticket).await.expect("accepted");
    let proposal = oma
        .mailbox()
        .await
        .proposal
        .expect("the invite proposes relays");
    assert_eq!(
        (proposal.by.pubkey, proposal.relays),
        (aya.author, vec![url(ONE)])
    );
    oma.client()
        .drop_mailbox_relays(home(), Vec::new())
        .await
        .expect("declined");
    oma.say("only between us").await;
    settle().await;
    assert_eq!(world.relays.dials(), dials);
    world.start(&mut aya).await;
    pass_minutes(5).await;
    assert_eq!(aya.texts().await, ["only between us"]);
    let mailbox = oma.mailbox().await;
    assert!(mailbox.is_off && mailbox.proposal.is_none());
    assert!(!aya.finds("only between us", world.relays.sent()).await);
}

#[tokio::test(start_paused = true)]
async fn a_cut_invite_says_so_and_works_at_a_meeting() {
    let world = World::default();
    let [mut aya] = world.family_using(&[ONE]).await;
    world.start(&mut aya).await;
    let invite = invite(&aya).await;
    let cut = &invite.ticket[..invite.ticket.len() - 9];
    let mut oma = world.new_person();
    world.start(&mut oma).await;
    let preview = oma.client().preview_ticket(cut).await.expect("read");
    assert!(preview.is_cut && preview.relays.is_empty());
    oma.client().accept(cut).await.expect("accepted");
    settle().await;
    assert_eq!(standing(&oma).await, Standing::In);
}

#[tokio::test(start_paused = true)]
async fn a_member_seals_nothing_for_the_device_that_a_false_invite_names() {
    let world = World::default();
    let [mut aya, mut ken] = world.family_using(&[ONE]).await;
    let mut spy = world.new_person();
    world.start(&mut spy).await;
    let invite = visit(&world, &mut aya, invite).await;
    accept(&spy, &invite).await;
    let mut forged = Ticket::parse(&invite.ticket, true).expect("a ticket");
    forged.appendix.maker = Some(spy.device().await);
    let forged = forged.encode(true).expect("a ticket");
    let write = async |ken: &Person| {
        ken.client().accept(&forged).await.expect("accepted");
        ken.say("for members").await
    };
    world.sit(&mut ken, write).await;
    assert!(ken.finds("for members", world.relays.sent()).await);
    assert!(!spy.finds("for members", world.relays.sent()).await);
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn only_a_full_device_inherits_the_answers(#[values(true, false)] is_full: bool) {
    let world = World::default();
    let [mut aya, mut ken] = world.family_using(&[ONE]).await;
    world.start(&mut aya).await;
    let mut laptop = world.pair_as(&aya, is_full).await;
    aya.stop().await;
    assert_eq!(laptop.mailbox().await.is_on(), is_full);
    laptop.stop().await;
    visit(&world, &mut ken, async |it| it.say("hello").await).await;
    let texts = world.sit(&mut laptop, Person::texts).await;
    assert_eq!(texts == ["hello"], is_full);
}

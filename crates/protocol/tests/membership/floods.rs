//! A member writes as much as it can, and tells each one something else.

use kukuri_domain::{
    EventId, UnixMs, VerifiedEvent,
    limits::MEMBER_STATEMENTS_MAX,
    roster::{Act, InviteSecret, MemberSecret, Statement, Ticket},
};
use kukuri_protocol::membership::{Answer, Command, News, Question};

use crate::world::{START, World, join, me, node, secret};

/// Eve has a member key and a device, and no program of ours.
const EVE: usize = 70;

/// Statements by one key, each on the same parents.
fn flood(
    world: &World,
    by: &MemberSecret,
    act: &Act,
    parents: &[EventId],
    from: u64,
) -> Vec<VerifiedEvent> {
    let events = (from..from + 150).map(|n| {
        let at = UnixMs(START.0 + n * 1_000);
        let draft = Statement::draft(world.group, parents, act, at).expect("the right form");
        by.sign(draft).expect("a short event")
    });
    events.collect()
}

/// Whether each of the first `size` devices sends in an epoch in which all of them listen.
fn can_talk(world: &World, size: usize) -> bool {
    let nodes = &world.nodes[..size];
    nodes.iter().all(|sender| {
        nodes.iter().all(|listener| {
            let mut follows = listener.follows.iter();
            follows.any(|epoch| !epoch.is_over && Some(epoch.id) == sender.sends_in)
        })
    })
}

#[test]
fn talk_goes_on_during_a_flood() {
    let mut world = World::with_members(8, 5);
    let ticket = world.invite(0, false);
    let eve = secret(3, EVE);
    let device = secret(2, EVE);
    let joined = join(EVE, &ticket);
    for node in 0..5 {
        world.hear(EVE, node, vec![joined.clone()]);
        let first = 1_000 * node as u64;
        let epochs = Act::Epoch { check: [7; 32] };
        // They are deeper than all others, and nobody is told their secrets.
        let parents = world.machine(node).log().expect("it is in").parents();
        let epochs = flood(&world, &device, &epochs, &parents, first);
        world.hear(EVE, node, epochs);
        let withdraw = flood(&world, &eve, &Act::Revoke(None), &[joined.id()], first);
        world.hear(EVE, node, withdraw);
    }
    world.run_for(1_000);
    let is_named = |news: &News| matches!(news, News::Exceeds(_));
    assert!(world.nodes[1].news.iter().any(is_named));
    assert!(can_talk(&world, 5));

    // A newcomer gets in, and a removal ends it.
    world.nodes.push(node(5));
    world.accept(5, &ticket);
    world.run_until("a newcomer gets in", 30_000, |world| {
        world.is_in(5) && can_talk(world, 6)
    });
    let remove = Command::Remove {
        person: me(EVE).person,
        since: None,
    };
    assert!(world.command(0, remove).is_ok());
    world.run_until("all are one", 60_000, |world| world.is_one(0..6));
}

/// Three members, Eve, and an open invite for a fourth device.
fn with_eve(seed: u64) -> (World, Ticket) {
    let mut world = World::with_members(seed, 3);
    world.nodes.push(node(3));
    let ticket = world.invite(0, false);
    world.run_for(2_000);
    for to in 0..3 {
        world.hear(EVE, to, vec![join(EVE, &ticket)]);
    }
    (world, ticket)
}

/// Eve writes on the founder's log, and everybody hears it.
fn eve_writes(world: &mut World, act: &Act) {
    let parents = world.machine(0).log().expect("it is in").parents();
    let draft = Statement::draft(world.group, &parents, act, UnixMs(START.0 + world.now_ms));
    let event = secret(3, EVE).sign(draft.expect("the right form"));
    let event = event.expect("a short event");
    for to in 0..world.nodes.len() {
        world.hear(EVE, to, vec![event.clone()]);
    }
}

fn device(n: usize) -> Act {
    let me = me(n);
    Act::Device {
        device: me.device,
        endpoint: me.endpoint,
    }
}

/// Each `RemoveDevice` ends the epoch. The members have the next one before Eve writes again.
#[test]
fn talk_goes_on_between_put_outs() {
    let (mut world, ticket) = with_eve(1);
    world.loss = 0.05;
    for round in 0..20 {
        let before = world.nodes[0].sends_in;
        eve_writes(&mut world, &device(100 + round));
        eve_writes(&mut world, &Act::RemoveDevice(me(100 + round).device));
        if round == 10 {
            world.accept(3, &ticket);
        }
        world.run_for(10_000);
        assert_ne!(world.nodes[0].sends_in, before, "round {round}");
        assert!(
            can_talk(&world, if round < 12 { 3 } else { 4 }),
            "round {round}"
        );
    }
}

/// Posts wait while `RemoveDevice`s come faster than epochs. Eve's quota ends that, although she goes on.
#[test]
fn a_quota_ends_a_flood_of_put_outs() {
    let (mut world, ticket) = with_eve(2);
    eve_writes(&mut world, &device(100));
    let put_out = Act::RemoveDevice(me(100).device);
    world.accept(3, &ticket);
    for second in 0..MEMBER_STATEMENTS_MAX + 40 {
        eve_writes(&mut world, &put_out);
        world.run_for(1_000);
        assert!(second < 30 || world.is_in(3), "second {second}");
        let may_wait = second < MEMBER_STATEMENTS_MAX + 10;
        assert!(may_wait || can_talk(&world, 4), "second {second}");
    }
    let is_named = |news: &News| matches!(news, News::Exceeds(_));
    assert!(world.nodes[0].news.iter().any(is_named));
}

/// Eve names new endpoints as her devices. From further ones she asks with a closed and an invented
/// invite.
#[test]
fn new_endpoint_ids_keep_no_newcomer_out() {
    let (mut world, closed) = with_eve(3);
    let withdraw = Command::Revoke {
        invite: None,
        since: None,
    };
    assert!(world.command(0, withdraw).is_ok());
    let ticket = world.invite(0, true);
    let mut invented = ticket.clone();
    invented.secret = InviteSecret::new([7; 32]).expect("a key");
    world.run_for(2_000);
    for second in 0..50 {
        eve_writes(&mut world, &device(100 + second));
        let from = 1_000 + second;
        for joined in [join(from, &closed), join(from, &invented)] {
            for to in 0..3 {
                world.probe(from, to, Question::Enter(joined.clone()));
                world.probe(from, to, Question::Show(vec![joined.clone()]));
            }
        }
        if second == 15 {
            world.accept(3, &ticket);
        }
        world.run_for(1_000);
        assert!(
            can_talk(&world, if second < 45 { 3 } else { 4 }),
            "second {second}"
        );
    }
    world.run_for(2_000);
    let mut answers = world.probes.values();
    assert!(answers.all(|answer| matches!(answer, Some(Answer::Refuse(_)))));
}

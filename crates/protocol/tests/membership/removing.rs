//! A removed member learns nothing any more.

use kukuri_domain::{EventId, roster::Act, wire::GroupRefusal};
use kukuri_ports::GroupSecretName;
use kukuri_protocol::membership::{Answer, Command, Question};

use crate::world::World;

/// Asks every member for everything, with all that the removed device ever had. Returns how many
/// questions were not refused as those of a stranger.
fn served(world: &mut World, removed: usize) -> usize {
    let disk = world.nodes[removed].disk.clone().expect("it was in");
    let events = disk.statements.into_iter();
    let events = events.map(|event| event.verify().expect("genuine"));
    let events: Vec<_> = events.collect();
    let join = events.iter().find(|event| {
        let statement = kukuri_domain::roster::Statement::read(event, world.group);
        let endpoint = world.nodes[removed].me.endpoint;
        matches!(statement.expect("stored").act(), Act::Join(join) if join.claim.endpoint == endpoint)
    });
    let join = join.expect("it joined").clone();
    world.probes.clear();
    for other in (0..world.nodes.len()).filter(|other| *other != removed) {
        let epochs = world.machine(other).state().epochs.iter();
        let epochs: Vec<EventId> = epochs.map(|epoch| epoch.id).collect();
        assert!(!epochs.is_empty());
        let keys = epochs.into_iter().map(Question::Key);
        let more = [
            Question::Log(Vec::new()),
            Question::Show(events.clone()),
            Question::Enter(join.clone()),
        ];
        for question in keys.chain(more) {
            world.probe(removed, other, question);
        }
    }
    world.run_for(2_000);
    let refused = Some(Answer::Refuse(GroupRefusal::Unknown));
    world
        .probes
        .values()
        .filter(|answer| **answer != refused)
        .count()
}

#[test]
fn a_removed_member_is_locked_out() {
    let mut world = World::with_members(3, 5);
    assert!(served(&mut world, 4) > 4);
    let before = world.nodes[0].sends_in;
    world.remove(0, 4);
    world.run_until("there is a new epoch", 10_000, |world| {
        world.is_one(0..4) && world.nodes[0].sends_in != before
    });
    assert_eq!(served(&mut world, 4), 0);
    // Its own program learned of it in the old epoch, and sends nowhere.
    assert!(!world.is_in(4));
    world.run_for(11_000);
    assert_eq!(
        (world.nodes[4].follows.len(), world.nodes[4].sends_in),
        (0, None)
    );
    for (node, member) in world.nodes[..4].iter().enumerate() {
        assert!(
            member.follows.iter().all(|epoch| Some(epoch.id) != before),
            "{node}"
        );
    }
    // Whatever happens later, it stays out.
    for by in [1, 2, 0] {
        assert!(world.command(by, Command::Rotate).is_ok());
        world.run_for(5_000);
        assert_eq!(served(&mut world, 4), 0);
    }
}

#[test]
fn a_member_who_leaves_is_out_and_the_others_go_on() {
    let mut world = World::with_members(4, 4);
    assert!(world.command(2, Command::Leave).is_ok());
    world.run_until("the others begin a new epoch", 20_000, |world| {
        world.is_one([0, 1, 3]) && !world.sees(0, 2)
    });
    assert!(world.machine(2).has_left());
    let names: Vec<_> = world.backup(2).secrets.iter().map(|one| one.name).collect();
    assert!(
        matches!(
            names[..],
            [GroupSecretName::Member(_), GroupSecretName::Ticket(_)]
        ),
        "{names:?}"
    );
}

/// An admin removes somebody, begins an epoch and tells nobody its secret.
#[test]
fn a_secret_that_nobody_tells_costs_little() {
    let mut world = World::with_members(5, 5);
    world.name_admin(1);
    world.run_for(2_000);
    world.nodes[1].is_silent = true;
    world.remove(1, 4);
    let begun = world.machine(1).state().epochs[0].id;
    world.run_until("the others have one of their own", 40_000, |world| {
        let epoch = world.nodes[0].sends_in;
        epoch.is_some() && epoch != Some(begun) && world.is_one([0, 2, 3])
    });
    assert_eq!(served(&mut world, 4), 0);
}

//! Which member keys have left.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{
    DeviceId,
    roster::{Act, Log, MemberKey, Statement},
};

use crate::topic::{Founded, Topic, endpoint, founded, key};

/// Ann's topic, in which she has brought the device "a2" beside "a1". Returns that `Device` too.
fn two_devices() -> (Topic, Log, Statement) {
    let Founded {
        mut topic,
        join,
        admin,
        invite,
    } = founded();
    let second = topic.write("ann", &device("a2"), &[invite.id()], 3);
    let mut log = topic.log();
    log.add_all([join, admin, invite, second.clone()]);
    (topic, log, second)
}

fn device(name: &str) -> Act {
    Act::Device {
        device: DeviceId(key(name)),
        endpoint: endpoint(name),
    }
}

fn put_out(name: &str) -> Act {
    Act::RemoveDevice(DeviceId(key(name)))
}

#[test]
fn a_key_leaves_with_its_last_device_and_for_ever() {
    let (mut topic, mut log, start) = two_devices();
    let first = topic.write("ann", &put_out("a1"), &[start.id()], 4);
    log.add(first.clone());
    assert_eq!(log.departures(), BTreeMap::new());

    let last = topic.write("ann", &put_out("a2"), &[first.id()], 5);
    let concurrent = topic.write("ann", &device("a3"), &[start.id()], 6);
    let later = topic.write("ann", &device("a4"), &[last.id()], 7);
    log.add_all([concurrent.clone(), last.clone(), later]);
    let left = BTreeMap::from([(MemberKey(key("ann")), last.id())]);
    assert_eq!(log.departures(), left);
    // The rules do not read it.
    assert_eq!(log.state().places.len(), 2);

    let known: BTreeSet<_> = log.history(start.id());
    let history = log.history(last.id());
    let added: BTreeSet<_> = history.difference(&known).copied().collect();
    assert_eq!(added, BTreeSet::from([first.id(), last.id()]));
}

#[test]
fn two_devices_that_put_each_other_out_have_not_left() {
    let (mut topic, mut log, start) = two_devices();
    for name in ["a1", "a2"] {
        log.add(topic.write("ann", &put_out(name), &[start.id()], 4));
    }
    assert!(log.state().places.is_empty());
    assert_eq!(log.departures(), BTreeMap::new());
}

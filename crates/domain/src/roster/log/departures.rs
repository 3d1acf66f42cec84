//! Member keys that have left the topic.
//!
//! No rule reads this: such a key stays in the state, and a device that it brings has a place. Nodes
//! use it to decide whom they serve.

use std::collections::{BTreeMap, HashMap, HashSet};

use super::Log;
use crate::{
    event::EventId,
    roster::{Act, MemberKey, SignerKey, Statement, device_of, graph::batches},
};

impl Log {
    /// The member keys that have left, each with the `RemoveDevice` by which it did.
    ///
    /// A key has left if one of its `RemoveDevice`s, with all that this statement knows, leaves it no device.
    /// No later or concurrent statement undoes that.
    pub fn departures(&self) -> BTreeMap<MemberKey, EventId> {
        let nodes = self.graph.nodes();
        let mut device_removals = Vec::new();
        let mut device_changes: HashMap<SignerKey, Vec<usize>> = HashMap::new();
        for (place, node) in nodes.iter().enumerate() {
            match node.statement.act() {
                Act::RemoveDevice(_) => device_removals.push(place),
                Act::Join(_) | Act::Device { .. } => {}
                _ => continue,
            }
            let changes = device_changes.entry(node.statement.by()).or_default();
            changes.push(place);
        }
        // The shallowest comes first, so that equal logs give the same answer.
        device_removals.sort_by_key(|place| (nodes[*place].depth, nodes[*place].statement.id()));

        let mut departures = BTreeMap::new();
        for batch in batches(&device_removals) {
            let knowers = self.graph.knowers(&batch);
            for (place, mark) in batch {
                let put_out = &nodes[place].statement;
                let known = device_changes[&put_out.by()]
                    .iter()
                    .filter(|other| **other == place || knowers[**other] & mark != 0)
                    .map(|other| &nodes[*other].statement);
                if leaves_no_device(known) {
                    let member = MemberKey(put_out.by().0);
                    departures.entry(member).or_insert(put_out.id());
                }
            }
        }
        departures
    }
}

/// Whether these statements of one key put out every device that they bring.
fn leaves_no_device<'a>(statements: impl Iterator<Item = &'a Statement>) -> bool {
    let mut brought = HashSet::new();
    let mut put_out = HashSet::new();
    for statement in statements {
        brought.extend(device_of(statement));
        if let Act::RemoveDevice(device) = statement.act() {
            put_out.insert(*device);
        }
    }
    brought.is_subset(&put_out)
}

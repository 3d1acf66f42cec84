//! Collects the statements that wait in parcels and calls, so that the membership gets them before anything else is
//! taken or written.

use std::collections::BTreeMap;

use kukuri_domain::{DeviceId, SignedEvent, mailbox::RelayUrl};

use super::Topic;
use crate::{mailbox::Job, membership::Writer};

impl Topic {
    /// Returns the job that merges the new statements at these relays, if there are any.
    pub(super) fn merge_job(&self, relays: &[RelayUrl]) -> Option<Job> {
        let statements = self.statements_at(relays);
        let writes = statements.keys().filter_map(|writer| match *writer {
            Writer::Device(device) => Some((device, self.writes_at(relays, device))),
            Writer::Caller(_) => None,
        });
        let writes = writes.collect();
        (!statements.is_empty()).then_some(Job::Merge { statements, writes })
    }

    /// The new statements that wait at these relays, by the writer of their parcel.
    fn statements_at(&self, relays: &[RelayUrl]) -> BTreeMap<Writer, Vec<SignedEvent>> {
        let mut by_writer: BTreeMap<Writer, Vec<SignedEvent>> = BTreeMap::new();
        for replica in relays.iter().map(|url| &self.replicas[url]) {
            let unmerged = replica.waiting.iter().filter(|(_, it)| !it.is_merged);
            let of_devices = unmerged.filter_map(|((address, _), parcel)| {
                let device = self.addresses.get(address)?;
                Some((Writer::Device(*device), &parcel.contents.events))
            });
            let of_callers = self.calls.callers.iter().filter_map(|(address, key)| {
                Some((Writer::Caller(*key), &replica.requests.get(address)?.unseen))
            });
            for (writer, events) in of_devices.chain(of_callers) {
                let new = self.new_statements(events).cloned();
                by_writer.entry(writer).or_default().extend(new);
            }
        }
        by_writer.retain(|_, statements| {
            // Remove only identical copies, because a forged statement may claim the id of a
            // genuine one.
            statements.sort_by_key(SignedEvent::order);
            statements.dedup();
            !statements.is_empty()
        });
        by_writer
    }

    /// The writes to entries that wait at these relays in the parcels of a device.
    fn writes_at(&self, relays: &[RelayUrl], device: DeviceId) -> Vec<SignedEvent> {
        let waiting = relays.iter().flat_map(|url| &self.replicas[url].waiting);
        waiting
            .filter(|((writer, _), _)| self.addresses.get(writer) == Some(&device))
            .flat_map(|(_, parcel)| &parcel.contents.events)
            .filter(|event| event.entry().is_some())
            .cloned()
            .collect()
    }

    pub(super) fn new_statements<'a>(
        &'a self,
        events: &'a [SignedEvent],
    ) -> impl Iterator<Item = &'a SignedEvent> {
        let is_known = |id| {
            self.wanted
                .as_ref()
                .is_some_and(|it| it.members.log.contains(&id))
        };
        let events = events.iter();
        events.filter(move |event| event.is_statement() && !is_known(event.id()))
    }

    pub(super) fn mark_merged(&mut self, relays: &[RelayUrl]) {
        let replicas = self.replicas.iter_mut();
        for (_, replica) in replicas.filter(|(url, _)| relays.contains(url)) {
            for parcel in replica.waiting.values_mut() {
                parcel.is_merged = true;
            }
            for address in self.calls.addresses() {
                let call = replica.requests.entry(address);
                call.and_modify(|call| call.unseen.clear());
            }
        }
    }
}

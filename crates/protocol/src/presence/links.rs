//! Which devices are online, by link state.
//!
//! QUIC checks each connection every few seconds, so a gossip neighbour is online. Each device reports its
//! neighbours when they change, and a device is online if a chain of links leads to it.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use kukuri_domain::{PeerId, limits::PRESENCE_NEIGHBOURS_MAX, wire::PresenceBody};

use super::Stamp;

/// When a change is reported. Gossip loses messages while it rebuilds its tree, which is just then.
const REPORTS_AFTER_MS: [u64; 3] = [100, 3_000, 15_000];

/// Between two reports while nothing changes. They repair what was lost all the same.
const REFRESH_MS: u64 = 5 * 60_000;

/// How long a report counts: it outlasts two lost refreshes.
const REPORT_LIFE_MS: u64 = 3 * REFRESH_MS + 60_000;

/// Least time between a report and the answer to a request for one.
const ANSWER_AFTER_MS: u64 = 2_000;

/// How long a device stays online without a link, since gossip replaces neighbours now and then.
const GRACE_MS: u64 = 1_000;

/// How long the report of a device without a link is kept, in case the link comes back.
const UNLINKED_KEPT_MS: u64 = 60_000;

#[derive(Debug)]
pub(super) struct Links {
    local: PeerId,
    /// The other member devices.
    members: BTreeSet<PeerId>,
    /// Those of them that are this device's neighbours.
    neighbours: BTreeSet<PeerId>,
    reports: BTreeMap<PeerId, Report>,
    /// Each with the end of its grace, if it has lost its link.
    online: BTreeMap<PeerId, Option<u64>>,
    /// When the last change is still to be reported.
    repeats_ms: VecDeque<u64>,
    is_asked: bool,
    reported_at_ms: Option<u64>,
}

/// What another device said last.
#[derive(Debug)]
struct Report {
    stamp: Stamp,
    neighbours: Vec<PeerId>,
    unlinked_at_ms: Option<u64>,
}

impl Links {
    pub(super) fn new(local: PeerId) -> Self {
        Self {
            local,
            members: BTreeSet::new(),
            neighbours: BTreeSet::new(),
            reports: BTreeMap::new(),
            online: BTreeMap::new(),
            repeats_ms: VecDeque::new(),
            is_asked: false,
            reported_at_ms: None,
        }
    }

    pub(super) fn is_member(&self, device: PeerId) -> bool {
        self.members.contains(&device)
    }

    pub(super) fn is_online(&self, device: PeerId) -> bool {
        self.online.contains_key(&device)
    }

    pub(super) fn is_neighbour(&self, device: PeerId) -> bool {
        self.neighbours.contains(&device)
    }

    pub(super) fn online(&self) -> BTreeSet<PeerId> {
        self.online.keys().copied().collect()
    }

    pub(super) fn set_peers(
        &mut self,
        mut members: BTreeSet<PeerId>,
        neighbours: &BTreeSet<PeerId>,
        now_ms: u64,
    ) {
        members.remove(&self.local);
        let neighbours = &members & neighbours;
        let had_audience = self.has_audience();
        let has_moved = neighbours != self.neighbours;
        self.reports.retain(|device, _| members.contains(device));
        self.online.retain(|device, _| members.contains(device));
        (self.members, self.neighbours) = (members, neighbours);
        if has_moved || self.has_audience() != had_audience {
            self.announce(now_ms);
        }
    }

    pub(super) fn announce(&mut self, now_ms: u64) {
        let earlier = self.repeats_ms.front().copied();
        self.repeats_ms = REPORTS_AFTER_MS.map(|after_ms| now_ms + after_ms).into();
        // Changes in a row must not put the first report off for ever.
        if let (Some(first), Some(earlier)) = (self.repeats_ms.front_mut(), earlier) {
            *first = earlier.min(*first);
        }
    }

    pub(super) fn receive(
        &mut self,
        device: PeerId,
        stamp: Stamp,
        neighbours: Vec<PeerId>,
        asks: bool,
    ) {
        let known = self.reports.get(&device);
        if known.is_none_or(|known| stamp.replaces(known.stamp)) {
            self.is_asked |= asks;
            let report = Report {
                stamp,
                neighbours,
                unlinked_at_ms: None,
            };
            self.reports.insert(device, report);
        }
    }

    /// Updates who is online, and returns this device's report if one is due.
    pub(super) fn poll(&mut self, now_ms: u64) -> Option<PresenceBody> {
        self.update_online(now_ms);
        if self.report_due_ms()? > now_ms {
            return None;
        }
        let is_repeat = self.repeats_ms.front().is_some_and(|at| *at <= now_ms);
        self.repeats_ms.retain(|at_ms| *at_ms > now_ms);
        (self.reported_at_ms, self.is_asked) = (Some(now_ms), false);
        let neighbours = self.neighbours.iter().copied();
        Some(PresenceBody::Links {
            neighbours: neighbours.take(PRESENCE_NEIGHBOURS_MAX).collect(),
            // Ask only after a change, so that a device whose reports are lost is not asked for ever.
            asks: is_repeat && self.online.keys().any(|it| !self.reports.contains_key(it)),
        })
    }

    /// The times at which [`poll`](Self::poll) may have another outcome.
    pub(super) fn deadlines(&self) -> impl Iterator<Item = u64> {
        let graces = self.online.values().flatten().copied();
        graces.chain(self.report_due_ms())
    }

    fn update_online(&mut self, now_ms: u64) {
        self.reports.retain(|_, report| {
            let unlinked = report.unlinked_at_ms;
            now_ms < report.stamp.at_ms + REPORT_LIFE_MS
                && unlinked.is_none_or(|at_ms| now_ms < at_ms + UNLINKED_KEPT_MS)
        });
        let linked = self.linked();
        for (device, report) in &mut self.reports {
            let since_ms = report.unlinked_at_ms.unwrap_or(now_ms);
            report.unlinked_at_ms = (!linked.contains(device)).then_some(since_ms);
        }
        self.online.retain(|device, grace_ends_ms| {
            linked.contains(device) || now_ms < *grace_ends_ms.get_or_insert(now_ms + GRACE_MS)
        });
        self.online
            .extend(linked.into_iter().map(|device| (device, None)));
    }

    /// The members to which links lead from this device.
    fn linked(&self) -> BTreeSet<PeerId> {
        let mut linked = BTreeSet::new();
        let mut next = Vec::from_iter(self.neighbours.iter().copied());
        while let Some(device) = next.pop() {
            if self.is_member(device)
                && linked.insert(device)
                && let Some(report) = self.reports.get(&device)
            {
                next.extend(&report.neighbours);
            }
        }
        linked
    }

    fn report_due_ms(&self) -> Option<u64> {
        if !self.has_audience() {
            return None;
        }
        let pause_ms = if self.is_asked {
            ANSWER_AFTER_MS
        } else {
            REFRESH_MS
        };
        let regular = self.reported_at_ms.map(|at_ms| at_ms + pause_ms);
        let repeat = self.repeats_ms.front().copied();
        regular.into_iter().chain(repeat).min()
    }

    /// Whether a report could tell anybody anything. Two devices see each other.
    fn has_audience(&self) -> bool {
        self.members.len() >= 2 && !self.neighbours.is_empty()
    }
}

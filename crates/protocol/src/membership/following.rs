//! Chooses the epochs in which this device sends and listens, and those that it leaves.
//!
//! Decides when it switches from one to another. Must never send anything but statements in an
//! epoch whose secret a removed member has.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use kukuri_domain::{
    EventId, Now,
    roster::{EpochKeys, GoodEpoch},
};
use kukuri_ports::GroupSecretName;

use super::{Effect, Followed, Membership};

/// The most valid epochs in which a device listens, among those whose secrets it has.
pub(super) const LISTENED_MAX: usize = 3;

/// The time after which a device leaves a valid epoch that is no longer among those, in
/// milliseconds.
const LEFT_AFTER_MS: u64 = 10 * 60_000;

/// The time for which an epoch still carries statements after somebody was removed from it, so that
/// all members hear of the removal.
const OVER_AFTER_MS: u64 = 10_000;

/// The time for which a device waits before it switches, so that epochs that arrive together cause
/// one switch.
const GATHERED_MS: u64 = 2_000;

/// The least time between two switches while the epoch in use is still valid. Otherwise a member
/// could keep the topic busy with new epochs.
///
/// A switch to an own epoch does not count. A device that was away for long begins one before it
/// meets anybody, and would stay there alone although it has the members' secret.
const CHANGED_EVERY_MS: u64 = 60_000;

/// The epochs that this device follows.
#[derive(Debug, Default)]
pub(super) struct Following {
    used: BTreeMap<EventId, Used>,
    sends_in: Option<EventId>,
    /// When the device last switched from a valid epoch to a better one that another device began.
    changed_at_ms: Option<u64>,
    /// The time since which a better epoch has been available for sending.
    better_since_ms: Option<u64>,
    told: (Vec<Followed>, Option<EventId>),
}

#[derive(Debug)]
struct Used {
    keys: Arc<EpochKeys>,
    is_over: bool,
    leave_at_ms: Option<u64>,
}

impl Membership {
    /// The epoch in which this device sends, or to which it is about to change.
    pub(super) fn best_epoch(&self) -> Option<EventId> {
        let mut good = self.state.epochs.iter().map(|epoch| epoch.id);
        good.find(|id| self.secrets.contains_key(id))
    }

    pub(super) fn follow_epochs(&mut self, now: Now) -> Option<u64> {
        let usable: Vec<GoodEpoch> = if self.is_in() {
            let good = self.state.epochs.iter().copied();
            good.filter(|epoch| self.secrets.contains_key(&epoch.id))
                .collect()
        } else {
            Vec::new()
        };
        self.listen(&usable, now);
        self.leave(&usable, now);
        let send = self.choose(&usable, now);
        self.tell_what_is_followed(&usable, send);
        let used = self.following.used.values();
        let leaving = used.filter_map(|used| used.leave_at_ms);
        let changing = self
            .following
            .better_since_ms
            .map(|since| self.changes_at_ms(since, &usable));
        leaving.chain(changing).min()
    }

    fn listen(&mut self, usable: &[GoodEpoch], now: Now) {
        let best: BTreeSet<EventId> = usable.iter().take(LISTENED_MAX).map(|e| e.id).collect();
        for epoch in usable.iter().take(LISTENED_MAX) {
            if self.following.used.contains_key(&epoch.id) {
                continue;
            }
            let keys = self.name().cloned().and_then(|name| {
                let secret = self.secrets.get(&epoch.id)?;
                secret.keys(epoch, self.group, name)
            });
            if let Some(keys) = keys {
                let used = Used {
                    keys: Arc::new(keys),
                    is_over: false,
                    leave_at_ms: None,
                };
                self.following.used.insert(epoch.id, used);
            }
        }
        for (id, used) in &mut self.following.used {
            used.is_over = !usable.iter().any(|epoch| epoch.id == *id);
            used.leave_at_ms = match (best.contains(id), used.is_over) {
                (true, _) => None,
                (false, false) => Some(
                    used.leave_at_ms
                        .unwrap_or(now.mono_ms.saturating_add(LEFT_AFTER_MS)),
                ),
                (false, true) => {
                    let over_at_ms = now.mono_ms + OVER_AFTER_MS;
                    Some(used.leave_at_ms.map_or(over_at_ms, |at| at.min(over_at_ms)))
                }
            };
        }
    }

    /// Leaves the epochs whose time is up, and deletes the secrets that are no longer needed.
    fn leave(&mut self, usable: &[GoodEpoch], now: Now) {
        let used = &mut self.following.used;
        used.retain(|_, used| used.leave_at_ms.is_none_or(|at| at > now.mono_ms));
        let is_needed =
            |id: &EventId| used.contains_key(id) || usable.iter().any(|epoch| epoch.id == *id);
        let old: Vec<EventId> = self.secrets.keys().copied().collect();
        for id in old.into_iter().filter(|id| !is_needed(id)) {
            self.secrets.remove(&id);
            self.ledger.forget(GroupSecretName::Epoch(id));
        }
    }

    /// Chooses the epoch to send in. That is the best one, unless the device would switch too
    /// often.
    fn choose(&mut self, usable: &[GoodEpoch], now: Now) -> Option<EventId> {
        let current = self.following.sends_in;
        let best = usable.first().map(|epoch| epoch.id);
        if best.is_none() || best == current {
            self.following.better_since_ms = None;
            return best;
        }
        let since_ms = *self.following.better_since_ms.get_or_insert(now.mono_ms);
        let is_good = usable.iter().any(|epoch| Some(epoch.id) == current);
        if self.changes_at_ms(since_ms, usable) > now.mono_ms {
            return current.filter(|_| is_good);
        }
        let author = best.and_then(|id| Some(self.events.get(&id)?.author().0));
        if is_good && author != Some(self.me.device.0) {
            self.following.changed_at_ms = Some(now.mono_ms);
        }
        self.following.better_since_ms = None;
        self.following.sends_in = best;
        best
    }

    fn changes_at_ms(&self, better_since_ms: u64, usable: &[GoodEpoch]) -> u64 {
        let gathered_ms = better_since_ms + GATHERED_MS;
        let changed_at_ms = self.following.changed_at_ms;
        match self.following.sends_in {
            // Nothing has been sent yet, so there is no reason to delay.
            None => 0,
            Some(current) if usable.iter().any(|epoch| epoch.id == current) => {
                gathered_ms.max(changed_at_ms.map_or(0, |at| at + CHANGED_EVERY_MS))
            }
            Some(_) => gathered_ms,
        }
    }

    fn tell_what_is_followed(&mut self, usable: &[GoodEpoch], send: Option<EventId>) {
        let send = send.filter(|_| self.returning.is_up_to_date());
        let place = |id: &EventId| usable.iter().position(|epoch| epoch.id == *id);
        let used = self.following.used.iter();
        let mut epochs: Vec<Followed> = used
            .map(|(id, used)| Followed {
                id: *id,
                keys: Arc::clone(&used.keys),
                is_over: used.is_over,
            })
            .collect();
        epochs.sort_by_key(|followed| place(&followed.id).unwrap_or(usize::MAX));
        let told = (epochs, send);
        if self.following.told != told {
            self.following.told = told.clone();
            let (epochs, send) = told;
            self.ledger.push(Effect::Follow { epochs, send });
        }
    }
}

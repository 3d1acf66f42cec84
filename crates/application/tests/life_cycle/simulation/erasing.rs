//! Invariants 41 and 42: a post that has ended leaves the disk, and none leaves before its end.

use super::*;
use crate::{clock::LASTING_MINUTES_MAX, disk::Deletion};

/// A node erases 20 minutes after the end, and looks once a minute.
const ERASED_WITHIN_MS: u64 = 21 * 60_000;

impl Simulation {
    /// Invariant 41. A member that has met a fellow has had a second clock.
    pub(super) fn check_ended_posts_are_erased(&self) -> Checked {
        for group in &self.meetings.groups {
            for device in &group.devices {
                let disk = &self.disks[device];
                for (id, end) in &disk.unerased {
                    let has_expired =
                        group.devices.len() > 1 && end.is_some_and(|end| self.is_due(end));
                    let is_deleted = disk.deleted.get(id).is_some_and(|it| self.must_erase(it));
                    ensure!(
                        41,
                        !has_expired && !is_deleted,
                        "{device} still has the text of the post {}, which has ended",
                        id.short()
                    );
                }
            }
        }
        Ok(())
    }

    /// Invariant 42, by the true time. Invariant 1 keeps the posts without an end.
    pub(super) fn check_nothing_is_erased_early(
        &mut self,
        device: Device,
        before: &Disk,
        now: &Disk,
    ) -> Checked {
        for (id, end) in &before.unerased {
            let Some(end) = end.filter(|_| !now.unerased.contains_key(id)) else {
                continue;
            };
            ensure!(
                42,
                end <= self.world.now() || self.may_be_deleted(*id),
                "{device} has erased the post {} before its end",
                id.short()
            );
            self.tally.add(Finding::Erased);
        }
        Ok(())
    }

    /// Whether a deletion must have erased its post by now. One that a thief may have written only hides it.
    pub(super) fn must_erase(&self, deletion: &Deletion) -> bool {
        let person = self.world.person_of(deletion.author);
        let mut devices = self.model.devices.iter();
        let has_lost_one = devices.any(|(one, state)| one.person == person && !state.is_reliable());
        !has_lost_one && self.is_due(deletion.at)
    }

    /// Whether a clock that is not wrong may have reached this end.
    pub(super) fn may_have_expired(&self, end: Option<UnixMs>) -> bool {
        end.is_some_and(|end| end.0 <= self.world.now().0 + LASTING_MINUTES_MAX * 60_000)
    }

    fn is_due(&self, end: UnixMs) -> bool {
        end.0 + ERASED_WITHIN_MS <= self.world.now().0
    }
}

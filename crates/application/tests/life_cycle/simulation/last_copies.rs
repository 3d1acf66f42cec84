//! Invariant 25: a device evicts no file whose author has no device left in its topic, while such files take no
//! more than half of its ceiling.

use super::{files::PostedFile, *};

impl Simulation {
    pub(super) fn check_last_copies_stay(
        &self,
        device: Device,
        before: &Disk,
        now: &Disk,
    ) -> Checked {
        let lacks_author = |disk: &Disk, file: &PostedFile| {
            let author = self.world.authors[file.by.person];
            let roster = disk.roster(file.topic, &self.statements);
            roster.is_some_and(|roster| roster.state.places_of(author).next().is_none())
        };
        let mut evicted = self
            .staying_files()
            .filter(|file| now.has_evicted(before, file.id));
        let Some(last_copy) = evicted.find(|file| {
            now.events.contains(&file.event)
                && lacks_author(before, file)
                && lacks_author(now, file)
        }) else {
            return Ok(());
        };
        // The files of a topic that has stopped here cannot be fetched again either, and take from that half.
        let shares_the_half = |file: &&PostedFile| {
            let was_here = [
                &before.files,
                &now.files,
                &(&now.evicted_files - &before.evicted_files),
            ]
            .iter()
            .any(|files| files.contains(&file.id));
            was_here && (lacks_author(now, file) || !now.joined.contains(&file.topic))
        };
        let files = self.files.iter().filter(shares_the_half);
        let bytes: u64 = files.map(|file| file.id.size()).sum();
        let ceiling = self.world.machines[&device].profile.file_settings.bytes_max;
        ensure!(
            25,
            ceiling.is_some_and(|ceiling| bytes > ceiling / 2),
            "{device} has evicted {last_copy}, and such files took only {bytes} bytes"
        );
        Ok(())
    }
}

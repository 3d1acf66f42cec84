//! The requests that remove a lost device, list the user's devices, and end a line of the checklist.
//!
//! The list includes the *checklist*, which says what each private topic still needs until a removed device is shut out
//! of it.

use kukuri_domain::{PeerId, TopicRef};

use crate::{
    Failure,
    use_cases::{
        context::{Running, apart},
        lookup::people::NameCache,
    },
    views::{DeviceRemovedView, Loss, OwnDevicesView, RenewedTalkView},
};

impl Running {
    pub(crate) async fn remove_device(
        &self,
        peer_id: PeerId,
        loss: Loss,
    ) -> Result<DeviceRemovedView, Failure> {
        self.refuse_this_device(peer_id)?;
        let recovery = self.recovery.clone();
        let removed = apart(async move { recovery.remove_device(peer_id, loss).await }).await?;
        // Forget at once which files the device held: a node that a command started for this request stops before its
        // own task would do so. A failure does not undo the removal.
        if let Some(files) = &self.files
            && let Err(failure) = files.forget_former_holders().await
        {
            tracing::debug!(why = %failure.in_one_line(), "failed to forget a device's files");
        }
        Ok(removed)
    }

    pub(crate) async fn end_line(&self, topic: &TopicRef) -> Result<(), Failure> {
        let topic = self.stored.find_readable(topic).await?.id;
        let recovery = self.recovery.clone();
        apart(async move { recovery.end_line(topic).await }).await
    }

    pub(crate) async fn list_own_devices(&self) -> Result<OwnDevicesView, Failure> {
        // A node that was started for this request may not have asked for new member keys yet, so catch up first.
        let recovery = self.recovery.clone();
        apart(async move { Ok(recovery.catch_up().await) }).await?;
        let mut view = self.devices.list().await?;
        view.checklist = self.recovery.checklist().await?;
        self.add_replacements(&mut view.checklist).await?;
        let list = &mut view.checklist;
        if let Some(schedule) = self.backups.as_ref().filter(|_| !list.removed.is_empty()) {
            // After a loss, the last step of the checklist is a backup that has the present keys.
            list.is_backed_up = schedule.backups.has_all_keys().await?;
        }
        if list.removed.iter().any(|device| !device.is_wiped) {
            for (person, group, invite) in self.talks.list_renewed().await? {
                list.renewed_talks.push(RenewedTalkView {
                    with: self.stored.get_author(person).await?,
                    words: self.stored.safety_words.get(group, invite).await?,
                });
            }
        }
        // The rest fills in the display name of every person whom the checklist mentions.
        let lines = list.lines.iter_mut();
        let hearers = lines.flat_map(|line| {
            let admins = line
                .open_invites
                .iter_mut()
                .flat_map(|open| &mut open.admins);
            let members = line.heard.iter_mut().chain(&mut line.unheard);
            let named = line.named.iter_mut();
            let named = named.flat_map(|it| it.invited_by.iter_mut().chain([&mut it.person]));
            members
                .chain(&mut line.newcomers)
                .chain(&mut line.robbed)
                .chain(named)
                .chain(admins)
        });
        let owners = list.still_in.iter_mut().map(|device| &mut device.person);
        let disputes = list.disputes.iter_mut();
        let disputed = disputes.flat_map(|it| it.people.iter_mut().chain([&mut it.person]));
        let people = Vec::from_iter(hearers.chain(owners).chain(disputed));
        let mut names = NameCache::of(&self.stored);
        for person in people {
            names.fill(person).await?;
        }
        Ok(view)
    }
}

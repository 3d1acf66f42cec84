//! Invariant 51: a text that was written while its device waited to be let in becomes exactly one post.

use kukuri_application::Client;

use super::*;
use crate::disk::UNSENT_TEXT;

pub(super) struct UnsentText {
    by: Device,
    topic: Topic,
    text: String,
    /// When the device had joined the topic. Leaving it deletes the text.
    joined_at: Option<UnixMs>,
    is_posted: bool,
}

impl Simulation {
    /// Posts a text that no other post has. Returns its id if it is a post at once, as that of a member who only tries
    /// another invite.
    pub(super) async fn post_while_waiting(
        &mut self,
        by: Device,
        client: &Client,
        topic: Topic,
    ) -> Result<Option<EventId>, Failure> {
        let id = self.ids[topic];
        let text = format!("{UNSENT_TEXT} {}", self.trace.len());
        let post = client.post(by_id(id), &text).await?.event.id();
        let disk = self.read_disk(by).await;
        if disk.has_post(id, post) {
            return Ok(Some(post));
        }
        self.unsent.push(UnsentText {
            by,
            topic,
            text,
            joined_at: disk.joined_at.get(&id).copied(),
            is_posted: false,
        });
        Ok(None)
    }

    /// Finds the posts that the texts have become, on the disks that were `earlier` before they were just read.
    pub(super) fn follow_unsent(&mut self, earlier: &BTreeMap<Device, Disk>) -> Checked {
        for index in 0..self.unsent.len() {
            let UnsentText {
                by,
                topic,
                ref text,
                is_posted,
                ..
            } = self.unsent[index];
            let disk = &self.disks[&by];
            let posts = disk.unsent_texts.iter().filter(|(_, it)| *it == text);
            let posts = posts.filter(|(id, _)| !disk.deleted.contains_key(id));
            let posts = Vec::from_iter(posts.map(|(id, _)| *id));
            ensure!(51, posts.len() <= 1, "{by} has posted {text:?} twice");
            if let Some(&post) = posts.first().filter(|_| !is_posted) {
                self.unsent[index].is_posted = true;
                self.record_post(by, topic, post);
                // The statements that have come since may be newer than the post.
                let id = self.ids[topic];
                let log = earlier.get(&by).and_then(|it| it.logs.get(&id));
                if let Some(written) = self.mailboxes.written.get_mut(&post) {
                    written.log = log.cloned().unwrap_or_default();
                }
                self.tally.add(Finding::PostedLater);
            }
        }
        Ok(())
    }

    /// After a settle, a device that has met another member has posted its texts.
    pub(super) fn check_unsent_are_posted(&self) -> Checked {
        for it in self.unsent.iter().filter(|it| !it.is_posted) {
            let id = self.ids[it.topic];
            let group = self.meetings.group_of(it.by, id);
            ensure!(
                51,
                group.is_none_or(|group| group.devices.len() == 1)
                    || self.disks[&it.by].joined_at.get(&id) != it.joined_at.as_ref(),
                "{} is in {}, and has not posted {:?}",
                it.by,
                it.topic,
                it.text
            );
        }
        Ok(())
    }
}

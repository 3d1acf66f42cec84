//! Syncs which posts the person has read, so that a post that was read on one device is not unread on another.
//!
//! Each device publishes its own [`Reading`] of each topic, which lists the posts that it has read. The devices' topic may
//! also hold a *read mark* of a topic, the position of the last read post, from a device that had no reading of it. Such
//! a mark is merged, but never written.

use std::{collections::BTreeMap, str::FromStr};

use kukuri_domain::{DeviceId, EventOrder, TopicId};
use serde::Deserialize;

use super::{
    Devices, PrivateTopic,
    entries::{Entries, READING},
    json, write,
};
use crate::{
    Failure,
    engine::{EntryWrite, TopicHandle},
    ports::{Reading, Readings},
    views::TopicEvent,
};

/// The value of the entry with a topic's read mark.
#[derive(Debug, Clone, Copy, Deserialize)]
pub(super) struct SharedMark {
    #[serde(flatten)]
    mark: EventOrder,
    /// Whether the writer has also published readings, which say more exactly which posts were read.
    #[serde(default)]
    has_readings: bool,
}

/// The end of the key of a reading: `TOPIC/DEVICE`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ReadingKey {
    topic: TopicId,
    device: DeviceId,
}

impl FromStr for ReadingKey {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (topic, device) = text.split_once('/').ok_or(())?;
        Ok(Self {
            topic: topic.parse().map_err(drop)?,
            device: device.parse().map_err(drop)?,
        })
    }
}

impl Devices {
    /// Marks as read what the other devices have read. Returns the entries to write for what they do not know yet.
    pub(super) async fn merge_readings(
        &self,
        theirs: &Entries,
        shared: &PrivateTopic,
    ) -> Result<Vec<EntryWrite>, Failure> {
        // A single device has nobody to publish them to.
        let is_alone = shared.roster.state.places.len() < 2;
        let readings = self.ports.store.readings().await?;
        let marks = BTreeMap::from_iter(self.ports.store.read_marks().await?);
        let mut writes = Vec::new();
        for topic in self.engine.topics() {
            let id = topic.keys().id;
            let mark = marks.get(&id).copied();
            self.apply_readings(&topic, theirs, &readings, mark).await?;
            if is_alone {
                continue;
            }
            // A stored mark may be older than the topic's first reading, and then stands in for it.
            let has_readings = readings.keys().any(|(topic, _)| *topic == id);
            let of_mark = mark.filter(|_| !has_readings).map(Reading::of_mark);
            // A moderated community is stored under two topic ids, each with its own readings. In `readings`, `None`
            // stands for this device.
            for id in topic.stored_ids() {
                let device = self.me();
                let published = theirs.readings.get(&ReadingKey { topic: id, device });
                let own = readings.get(&(id, None)).or(of_mark.as_ref());
                if let Some(own) = own.filter(|own| published != Some(own)) {
                    writes.push(write(&format!("{READING}{id}/{device}"), Some(json(own)?))?);
                }
            }
        }
        Ok(writes)
    }

    /// Stores the other devices' readings of a topic that differ from the `known` ones.
    ///
    /// A read mark without readings is merged as a reading too, if it is later than this device's `mark`.
    async fn apply_readings(
        &self,
        topic: &TopicHandle,
        theirs: &Entries,
        known: &Readings,
        mark: Option<EventOrder>,
    ) -> Result<(), Failure> {
        let now = self.ports.clock.now().unix;
        let bare = theirs.read.get(&topic.keys().id).filter(|it| {
            !it.has_readings && Some(it.mark) > mark && !it.mark.at().is_ahead_of(now)
        });
        let mut news = Vec::new();
        for id in topic.stored_ids() {
            news.extend(bare.map(|it| (id, None, Reading::of_mark(it.mark))));
            for (key, reading) in &theirs.readings {
                let device = Some(key.device);
                let is_new = known.get(&(id, device)) != Some(reading);
                if key.topic == id && key.device != self.me() && is_new {
                    news.push((id, device, reading.clone()));
                }
            }
        }
        if news.is_empty() {
            return Ok(());
        }
        // A reading lists the read posts only from some point on. Merge the earliest first, because the list of one may
        // begin where that of another ends.
        news.sort_by_key(|(_, _, reading)| reading.unlisted_until());
        for (id, device, reading) in news {
            self.ports.store.merge_reading(id, device, reading).await?;
        }
        topic.announce(TopicEvent::Read);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use kukuri_domain::UnixMs;

    use super::*;

    #[test]
    fn a_stored_mark_without_the_flag_has_no_readings() {
        let mark = EventOrder::before(UnixMs(1_234));
        let bare: SharedMark = serde_json::from_str(&json(&mark).expect("JSON")).expect("a mark");
        assert_eq!((bare.mark, bare.has_readings), (mark, false));
    }
}

//! Which founder the user has chosen for a public topic, as records of the profile.
//!
//! Owns the names and values of these records. A store reads [`circle_record`] and [`plain_record`]: for receipts
//! and files, a plain topic and its chosen circle topic count as one. It reads [`founders_record`] for the files
//! of posts that may return.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{AuthorId, TopicId, TopicKeys, TopicName, circle::Circle};

use crate::{EventLog, FileUse, RecordChanges, Records, StoreError, TopicBook};

/// Before a plain topic's id in [`founders_record`].
const FOUNDERS: &str = "circles/founders/";

/// The record that holds each founder that a plain topic had, with the id of the circle topic, the latest last.
pub fn founders_record(plain: TopicId) -> String {
    format!("{FOUNDERS}{plain}")
}

/// The topics that hold the posts of the circles in such a record, and those that have moved aside.
pub fn topics_of_circles(record: &[u8]) -> Vec<TopicId> {
    let circles = circles_in(record).map(|(_, circle)| [circle, circle.aside()]);
    circles.flatten().collect()
}

/// The record that holds the id of a plain topic's chosen circle topic.
pub fn circle_record(plain: TopicId) -> String {
    format!("circles/circle/{plain}")
}

/// The record that holds the id of a chosen circle topic's plain topic.
pub fn plain_record(circle: TopicId) -> String {
    format!("circles/plain/{circle}")
}

/// The record of whose events were copied into a plain topic's chosen circle topic. A new choice deletes it.
pub fn copied_record(plain: TopicId) -> String {
    format!("circles/copied/{plain}")
}

/// The founders that the user has chosen for one public topic.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Founders {
    /// The present one.
    pub chosen: Option<AuthorId>,
    /// The others, the latest last.
    pub earlier: Vec<AuthorId>,
}

impl Founders {
    /// The founders of a plain topic, whether it is joined or was left.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn read(book: &dyn TopicBook, plain: TopicId) -> Result<Self, StoreError> {
        Ok(Self::of(&book.records().await?, plain))
    }

    /// The founders of every topic that has or had one.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn all(book: &dyn TopicBook) -> Result<BTreeMap<TopicId, Self>, StoreError> {
        let records = book.records().await?;
        let topics = records.keys();
        let topics = topics.filter_map(|name| name.strip_prefix(FOUNDERS)?.parse::<TopicId>().ok());
        Ok(topics.map(|id| (id, Self::of(&records, id))).collect())
    }

    fn of(records: &Records, plain: TopicId) -> Self {
        let circles = circles_of(records, plain).into_iter();
        let mut earlier = Vec::from_iter(circles.map(|(founder, _)| founder));
        let chosen = earlier.pop_if(|_| records.contains_key(&circle_record(plain)));
        Self { chosen, earlier }
    }
}

/// Chooses the founder of a public topic, or none. A running node does this itself.
///
/// # Errors
/// [`StoreError`]; then nothing has changed.
pub async fn record_founder(
    book: &dyn TopicBook,
    name: &TopicName,
    founder: Option<AuthorId>,
) -> Result<(), StoreError> {
    let records = book.records().await?;
    let plain = TopicKeys::public(name.clone()).id;
    let chosen = founder.map(|founder| (founder, TopicKeys::of_circle(name.clone(), founder).id));
    // The key of all zeros is nobody's, and would name the plain topic.
    let chosen = chosen.filter(|(_, circle)| *circle != plain);
    if Founders::of(&records, plain).chosen == chosen.map(|(founder, _)| founder) {
        return Ok(());
    }
    let mut circles = circles_of(&records, plain);
    let mut changes = without_choice(plain, &circles);
    if let Some((founder, circle)) = chosen {
        circles.retain(|(earlier, _)| *earlier != founder);
        circles.push((founder, circle));
        let value = circles.iter().flat_map(|(founder, id)| [founder.0, id.0]);
        changes.insert(founders_record(plain), Some(value.flatten().collect()));
        changes.insert(circle_record(plain), Some(circle.0.to_vec()));
        changes.insert(plain_record(circle), Some(plain.0.to_vec()));
    }
    book.change_records(changes).await
}

/// Erases a topic as [`TopicBook::erase`] does, and before it the circle topics of all its founders.
///
/// # Errors
/// [`StoreError`]; then the topic itself is still there.
pub async fn erase_with_circles(book: &dyn TopicBook, topic: TopicId) -> Result<(), StoreError> {
    let circles = circles_of(&book.records().await?, topic);
    if !circles.is_empty() {
        for (_, circle) in &circles {
            book.erase(*circle).await?;
        }
        let mut changes = without_choice(topic, &circles);
        changes.insert(founders_record(topic), None);
        book.change_records(changes).await?;
    }
    book.erase(topic).await
}

/// The id of a plain topic's chosen circle topic.
///
/// # Errors
/// [`StoreError`].
pub async fn circle_topic(
    book: &dyn TopicBook,
    plain: TopicId,
) -> Result<Option<TopicId>, StoreError> {
    let record = book.records().await?.remove(&circle_record(plain));
    Ok(record.and_then(|id| id.try_into().ok()).map(TopicId))
}

/// A founder's circle, by the stored page and labels.
///
/// # Errors
/// [`StoreError`].
pub async fn read_circle(
    store: &dyn EventLog,
    name: &TopicName,
    founder: AuthorId,
) -> Result<Circle, StoreError> {
    let id = TopicKeys::of_circle(name.clone(), founder).id;
    Ok(Circle::new(name, founder, &store.labels(id).await?))
}

/// The circle of a public topic's chosen founder.
///
/// # Errors
/// [`StoreError`].
pub async fn chosen_circle(
    store: &dyn EventLog,
    book: &dyn TopicBook,
    name: &TopicName,
) -> Result<Option<Circle>, StoreError> {
    let plain = TopicKeys::public(name.clone()).id;
    match Founders::read(book, plain).await?.chosen {
        Some(founder) => read_circle(store, name, founder).await.map(Some),
        None => Ok(None),
    }
}

/// Gives the uses in each chosen circle topic the id of its plain topic, and lists a use in both only once.
/// `plains` has the plain topic of each such circle topic.
pub fn merge_uses(uses: &mut Vec<FileUse>, plains: &BTreeMap<TopicId, TopicId>) {
    if plains.is_empty() {
        return;
    }
    let mut seen = BTreeSet::new();
    uses.retain_mut(|named| {
        let plain = plains.get(&named.key.topic);
        named.key.topic = plain.copied().unwrap_or(named.key.topic);
        seen.insert((named.key, named.event, plain.is_some()));
        !seen.contains(&(named.key, named.event, plain.is_none()))
    });
}

fn circles_of(records: &Records, plain: TopicId) -> Vec<(AuthorId, TopicId)> {
    let record = records.get(&founders_record(plain));
    circles_in(record.map_or(&[], Vec::as_slice)).collect()
}

fn circles_in(record: &[u8]) -> impl Iterator<Item = (AuthorId, TopicId)> {
    let (ids, _) = record.as_chunks::<32>();
    let pairs = ids.as_chunks::<2>().0.iter();
    pairs.map(|[founder, circle]| (AuthorId(*founder), TopicId(*circle)))
}

fn without_choice(plain: TopicId, circles: &[(AuthorId, TopicId)]) -> RecordChanges {
    let latest = circles.last().map(|(_, circle)| plain_record(*circle));
    let names = [circle_record(plain), copied_record(plain)].into_iter();
    names.chain(latest).map(|name| (name, None)).collect()
}

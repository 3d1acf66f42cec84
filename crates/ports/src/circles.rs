//! Which founder the user has chosen for a public topic, as records of the profile.
//!
//! Owns the keys of these records. A store reads [`circle_record`] and [`plain_record`]: for receipts and files, a
//! plain topic and its chosen circle topic count as one. It reads [`founders_record`] for the files of posts that
//! may return. All are expendable: without them the topic is a plain one, and the user can choose again.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{AuthorId, TopicId, TopicKeys, TopicName, circle::Circle};

use crate::{EventLog, FileUse, RecordChanges, RecordKey, StoreError, TopicBook};

/// The prefix of [`founders_record`], which a plain topic's id follows.
const FOUNDERS: &str = "circles/founders/";

/// The prefix of [`circle_record`], which a plain topic's id follows.
const CIRCLE: &str = "circles/circle/";

/// Each founder that the user has chosen for a plain topic, with the id of their circle topic, in
/// the order of choice.
pub type Circles = Vec<(AuthorId, TopicId)>;

/// The keys of a community's approved people, each with whether the person is a moderator.
pub type CircleWriters = BTreeMap<AuthorId, bool>;

/// The record of a plain topic's [`Circles`].
pub fn founders_record(plain: TopicId) -> RecordKey<Circles> {
    let encode = |circles: &Circles| {
        let ids = circles.iter().flat_map(|(founder, id)| [founder.0, id.0]);
        ids.flatten().collect()
    };
    let name = format!("{FOUNDERS}{plain}");
    RecordKey::new(name.into(), encode, |bytes| {
        let pairs = split_exactly::<_, 2>(split_exactly::<_, 32>(bytes)?)?.iter();
        let circles = pairs.map(|[founder, circle]| (AuthorId(*founder), TopicId(*circle)));
        Some(circles.collect())
    })
    .expendable()
}

/// Returns the ids of these circle topics, and of the topics that hold the events set aside from
/// them.
pub fn topics_of_circles(circles: Circles) -> Vec<TopicId> {
    let ids = circles.into_iter().map(|(_, circle)| circle);
    ids.flat_map(|id| [id, id.aside()]).collect()
}

/// The record of a plain topic's chosen circle topic.
pub fn circle_record(plain: TopicId) -> RecordKey<TopicId> {
    topic_record(format!("{CIRCLE}{plain}"))
}

/// The record of a chosen circle topic's plain topic.
pub fn plain_record(circle: TopicId) -> RecordKey<TopicId> {
    topic_record(format!("circles/plain/{circle}"))
}

/// The record of whose events were copied into a plain topic's chosen circle topic. A new choice deletes it.
pub fn copied_record(plain: TopicId) -> RecordKey<CircleWriters> {
    let encode = |writers: &CircleWriters| {
        let mut bytes = Vec::new();
        for (key, is_host) in writers {
            bytes.push(u8::from(*is_host));
            bytes.extend(key.0);
        }
        bytes
    };
    let name = format!("circles/copied/{plain}");
    RecordKey::new(name.into(), encode, |bytes| {
        let writers = split_exactly::<_, 33>(bytes)?.iter();
        let writers = writers.map(|&[is_host, key @ ..]| (AuthorId(key), is_host == 1));
        Some(writers.collect())
    })
    .expendable()
}

/// The founders that the user has chosen for one public topic.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Founders {
    /// The current founder.
    pub chosen: Option<AuthorId>,
    /// The earlier founders, in the order of choice.
    pub earlier: Vec<AuthorId>,
}

impl Founders {
    /// The founders of a plain topic, whether it is joined or was left.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn read(book: &dyn TopicBook, plain: TopicId) -> Result<Self, StoreError> {
        // Read the choice first. The list still contains its founder if the user chooses again
        // between the two reads.
        let chosen = book.record(circle_record(plain)).await?;
        Ok(Self::from_records(chosen, list_circles(book, plain).await?))
    }

    /// The founders of every topic that has or had one.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn all(book: &dyn TopicBook) -> Result<BTreeMap<TopicId, Self>, StoreError> {
        let choices = book.list_records(CIRCLE).await?;
        let lists = book.list_records(FOUNDERS).await?;
        let topics = lists.keys();
        let topics = topics.filter_map(|name| name.strip_prefix(FOUNDERS)?.parse::<TopicId>().ok());
        let mut all = BTreeMap::new();
        for plain in topics {
            let chosen = circle_record(plain).find_in(&choices)?;
            let circles = founders_record(plain).find_in(&lists)?.unwrap_or_default();
            all.insert(plain, Self::from_records(chosen, circles));
        }
        Ok(all)
    }

    fn from_records(chosen: Option<TopicId>, circles: Circles) -> Self {
        let mut founders = Self::default();
        for (founder, circle) in circles {
            if chosen == Some(circle) {
                founders.chosen = Some(founder);
            } else {
                founders.earlier.push(founder);
            }
        }
        founders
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
    let _one_at_a_time = book.record_lock().lock().await;
    let plain = TopicKeys::public(name.clone()).id;
    let chosen = founder.map(|founder| (founder, TopicKeys::of_circle(name.clone(), founder).id));
    // The key of all zeros is nobody's, and would name the plain topic.
    let chosen = chosen.filter(|(_, circle)| *circle != plain);
    if Founders::read(book, plain).await?.chosen == chosen.map(|(founder, _)| founder) {
        return Ok(());
    }
    let mut circles = list_circles(book, plain).await?;
    let mut changes = without_choice(plain, &circles);
    if let Some((founder, circle)) = chosen {
        circles.retain(|(earlier, _)| *earlier != founder);
        circles.push((founder, circle));
        changes.extend([
            founders_record(plain).change_to(Some(&circles)),
            circle_record(plain).change_to(Some(&circle)),
            plain_record(circle).change_to(Some(&plain)),
        ]);
    }
    book.change_records(changes).await
}

/// Erases a topic as [`TopicBook::erase`] does, and before it the circle topics of all its founders.
///
/// # Errors
/// [`StoreError`]; then the topic itself is still there.
pub async fn erase_with_circles(book: &dyn TopicBook, topic: TopicId) -> Result<(), StoreError> {
    let circles = list_circles(book, topic).await?;
    if !circles.is_empty() {
        for (_, circle) in &circles {
            book.erase(*circle).await?;
        }
        let mut changes = without_choice(topic, &circles);
        changes.extend([founders_record(topic).change_to(None)]);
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
    book.record(circle_record(plain)).await
}

/// Computes who is approved in a founder's community, from the stored page and labels.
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

/// Replaces the id of each chosen circle topic in `uses` with that of its plain topic, and drops
/// the duplicates of uses that are in both. `plains` maps each such circle topic to its plain
/// topic.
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

async fn list_circles(book: &dyn TopicBook, plain: TopicId) -> Result<Circles, StoreError> {
    let circles = book.record(founders_record(plain)).await?;
    Ok(circles.unwrap_or_default())
}

fn without_choice(plain: TopicId, circles: &[(AuthorId, TopicId)]) -> RecordChanges {
    let mut changes = RecordChanges::from([
        circle_record(plain).change_to(None),
        copied_record(plain).change_to(None),
    ]);
    let latest = circles.last();
    changes.extend(latest.map(|(_, circle)| plain_record(*circle).change_to(None)));
    changes
}

fn topic_record(name: String) -> RecordKey<TopicId> {
    let encode = |id: &TopicId| id.0.to_vec();
    RecordKey::new(name.into(), encode, |bytes| {
        bytes.try_into().ok().map(TopicId)
    })
    .expendable()
}

/// Splits into chunks of `N`. Returns `None` if something is left over.
fn split_exactly<T, const N: usize>(items: &[T]) -> Option<&[[T; N]]> {
    let (chunks, rest) = items.as_chunks::<N>();
    rest.is_empty().then_some(chunks)
}

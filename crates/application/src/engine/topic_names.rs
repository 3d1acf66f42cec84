//! Gives private topics their names on this device, and finds the topic that a name means.
//!
//! Founders choose names freely, so two private topics may arrive with the same one. The later one gets a number here,
//! as in `family-2`. Names that begin with `@` belong to direct messages, which the code calls *talks*.
//!
//! Anybody can join a public topic by its name. So a name that is or was private is *reserved*: it must never join a
//! public topic unless the user asks for the public one, or a private message could go to everybody.

mod spelling;
#[cfg(test)]
mod tests;

use std::collections::HashSet;

use kukuri_domain::{
    AuthorId, TopicId, TopicName, TopicRef, limits::TOPIC_NAME_CHARS_MAX, topic::Visibility,
};
use thiserror::Error;

use super::Stopped;
use crate::{
    Failure,
    catalogue::problems::TopicProblem,
    ports::{GroupSecretName, JoinedTopic, StoreError, TopicBook, founded_name},
    views::LeftTopicView,
};

pub use spelling::{SPELLING_KEY, spelling_of};

/// The name that a private topic is to have on this device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Naming {
    /// This name, which the user chose.
    Exact(TopicName),
    /// This name, with a number behind it if another private topic has it.
    Like(TopicName),
}

impl Naming {
    /// The name that the user has `chosen`, or else one like `default`.
    pub fn chosen_or(chosen: Option<TopicName>, default: &TopicName) -> Self {
        chosen.map_or_else(|| Self::Like(default.clone()), Self::Exact)
    }

    /// Like `chosen_or`, for a topic that is not a direct message. A leading `@` is removed from `default`. Otherwise
    /// an invite to a topic named `@alice` or `@me` would receive the posts meant for Alice or for the user's notes.
    ///
    /// # Errors
    /// If the `chosen` name begins with `@`.
    pub fn of_group(chosen: Option<TopicName>, default: &TopicName) -> Result<Self, Failure> {
        chosen.iter().try_for_each(check_group_name)?;
        let current = default.current();
        let rest = current
            .as_str()
            .trim_start_matches(|c: char| c == '@' || c.is_whitespace());
        let default = if is_talk_name(default) {
            let name = TopicName::kept(rest).or_else(|_| TopicName::kept("topic"));
            name.expect("a word is a name")
        } else {
            default.clone()
        };
        Ok(Self::chosen_or(chosen, &default))
    }
}

/// The name of the user's notes to themselves: `@me`. No direct message gets this name.
pub(crate) fn notes_name(me: AuthorId) -> TopicName {
    TopicName::of_talk_with(me, Some("me"), |_| true)
}

/// Whether a topic can be *recreated*, that is, replaced by a new one after its owner key was stolen. It must be
/// private, and neither a direct message nor the hidden topic through which the user's own devices sync.
pub(crate) fn can_be_recreated(topic: &JoinedTopic) -> bool {
    topic.visibility == Visibility::Private
        && !topic.name.is_of_devices()
        && !is_talk_name(&topic.name)
}

/// Whether a name begins with `@`, as the names of direct messages do on a profile.
pub fn is_talk_name(name: &TopicName) -> bool {
    name.current().as_str().starts_with('@')
}

/// Refuses the name of a direct message for any other topic.
///
/// # Errors
/// If it begins with `@`.
pub fn check_group_name(name: &TopicName) -> Result<(), Failure> {
    if is_talk_name(name) {
        return Err(TopicProblem::NameOfTalk { name: name.clone() }.into());
    }
    Ok(())
}

/// Refuses the names that kukuri uses internally: that of the hidden topic through which a person's devices sync, and
/// those under which direct messages are founded.
pub(crate) fn check_name(name: &TopicName) -> Result<(), Failure> {
    if name.is_of_devices() || name.invited_to_talk().is_some() {
        Err(TopicProblem::ReservedName { name: name.clone() }.into())
    } else {
        Ok(())
    }
}

/// Like [`naming`], for a topic that the user founds. It gets no number, because a second topic of one name is usually
/// a repeated command.
pub(crate) fn naming_of_founded(
    name: &TopicName,
    local_name: Option<TopicName>,
) -> Result<Naming, Failure> {
    let (Naming::Exact(name) | Naming::Like(name)) = naming(name, local_name)?;
    Ok(Naming::Exact(name))
}

/// Checks the names of a new private topic, and decides its name on this device: `local_name` if the user chose one,
/// and otherwise one like the founder's `name`.
pub(crate) fn naming(name: &TopicName, local_name: Option<TopicName>) -> Result<Naming, Failure> {
    local_name.iter().chain([name]).try_for_each(check_name)?;
    Naming::of_group(local_name, name)
}

/// Another private topic has the name that the user chose.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("you have another private topic #{0}")]
pub struct NameTaken(pub TopicName);

/// Why a name does not join a public topic by itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Reserved {
    /// A private topic has or had this name or id.
    Private,
    /// A private topic had this name or id in a database that was lost.
    Lost,
    /// A database was lost, and not all of its private names are known, so this may be one of them.
    MaybeLost,
    /// It has an `@`, like the name of a direct message.
    Talk,
}

/// The joined topics, sorted by name.
///
/// Older versions of kukuri could give two private topics the same name. The later one gets a numbered name in this
/// list, which [`store_distinct`] makes permanent.
///
/// # Errors
/// [`StoreError`].
pub async fn list_joined(book: &dyn TopicBook) -> Result<Vec<JoinedTopic>, StoreError> {
    let mut topics = book.list_joined().await?;
    if !number_twins(&mut topics).is_empty() {
        topics.sort_by(|a, b| (&a.name, a.id).cmp(&(&b.name, b.id)));
    }
    Ok(topics)
}

/// Stores the names that [`list_joined`] returns, and returns those topics.
///
/// # Errors
/// [`StoreError`].
pub async fn store_distinct(book: &dyn TopicBook) -> Result<Vec<JoinedTopic>, StoreError> {
    let mut topics = book.list_joined().await?;
    for twin in number_twins(&mut topics) {
        tracing::info!(topic = %twin.id.short(), "renamed a private topic whose name another one has");
        book.name_private(twin.id, twin.name).await?;
    }
    Ok(topics)
}

/// Chooses the name of the private topic `id`, so that no other private topic among the `joined` ones has it.
///
/// # Errors
/// [`NameTaken`] only for [`Naming::Exact`].
pub fn choose(joined: &[JoinedTopic], id: TopicId, naming: Naming) -> Result<TopicName, NameTaken> {
    let (Naming::Exact(name) | Naming::Like(name)) = &naming;
    let mut others = joined.iter().filter(|other| other.id != id);
    let is_taken =
        others.any(|other| needs_own_name(other) && other.name.current() == name.current());
    match naming {
        Naming::Exact(name) if is_taken => Err(NameTaken(name)),
        Naming::Like(name) if is_taken => Ok(numbered(&name, joined)),
        Naming::Exact(name) | Naming::Like(name) => Ok(name),
    }
}

/// The topics in `joined` that `topic` can mean. A name that a private and a public topic share means the private one,
/// so that a post for a few people never goes to everybody. The public one is reached by its id.
pub fn resolve(topic: &TopicRef, mut joined: Vec<JoinedTopic>) -> Vec<JoinedTopic> {
    if let TopicRef::Name(_) = topic {
        let private = joined.extract_if(.., |it| it.visibility == Visibility::Private);
        let meant = topic.resolve(private, |it| (&it.name, &it.id));
        if !meant.is_empty() {
            return meant;
        }
    }
    topic.resolve(joined, |it| (&it.name, &it.id))
}

/// Finds out why a name or id that matches no joined topic must not join a public one. `None` if it may.
///
/// # Errors
/// [`StoreError`].
pub async fn reserved(
    book: &dyn TopicBook,
    topic: &TopicRef,
) -> Result<Option<Reserved>, StoreError> {
    if matches!(topic, TopicRef::Name(name) if name.as_str().contains(['@', '＠'])) {
        return Ok(Some(Reserved::Talk));
    }
    // If a topic was left with an older version of kukuri, only its membership log still has a name.
    let groups = book.groups().await?;
    let founded = groups
        .iter()
        .filter_map(|group| Some((group.group.local_id(), founded_name(group)?)));
    let names = book.private_names().await?.into_iter().chain(founded);
    if !topic.resolve(names, |(id, name)| (name, id)).is_empty() {
        return Ok(Some(Reserved::Private));
    }
    // The private names are also remembered outside the database, so that they stay reserved if it is lost.
    let remembered = book.remembered_names().await?;
    let meant = topic.resolve(remembered.names, |(id, name)| (name, id));
    let Some((id, _)) = meant.last() else {
        return Ok(remembered.has_gaps.then_some(Reserved::MaybeLost));
    };
    // The name was private once. If the database still has the topic under any name, the topic was only erased, which
    // forgets its founder's name. Otherwise the name comes from a database that was lost.
    let mut known = book.private_names().await?.into_iter();
    Ok(Some(if known.any(|(known, _)| known == *id) {
        Reserved::Private
    } else {
        Reserved::Lost
    }))
}

/// The private topics that were left on this device, with their latest names. It works without the database's key.
///
/// # Errors
/// [`StoreError`].
pub async fn list_left(book: &dyn TopicBook) -> Result<Vec<LeftTopicView>, StoreError> {
    let joined: HashSet<TopicId> = book.list_joined().await?.iter().map(|it| it.id).collect();
    let names = book.private_names().await?;
    let mut left = Vec::new();
    for group in book.groups().await? {
        let id = group.group.local_id();
        if joined.contains(&id) {
            continue;
        }
        let Some(founded) = founded_name(&group) else {
            continue;
        };
        let latest = names.iter().rfind(|(named, _)| *named == id);
        let is_talk = founded.invited_to_talk().is_some();
        let name = latest.map_or(founded, |(_, name)| name.clone());
        // Leave out the topics with kukuri's internal names, which users never see.
        if !name.is_of_devices() && name.invited_to_talk().is_none() {
            let secrets = book.secret_names(id).await?;
            let has_owner_key = secrets.contains(&GroupSecretName::Owner);
            let records = book.group_records(id).await?;
            left.push(LeftTopicView {
                id,
                name,
                has_owner_key,
                is_talk,
                is_replaced: Stopped::of(&records) == Some(Stopped::Moved),
                title: None,
                shared_title: None,
                description: None,
            });
        }
    }
    left.sort_by(|a, b| (&a.name, a.id).cmp(&(&b.name, b.id)));
    Ok(left)
}

/// Whether a topic's name must be unique on this profile. The topics that the user's own devices share are exempt,
/// because kukuri recognises them by their name.
fn needs_own_name(topic: &JoinedTopic) -> bool {
    topic.visibility == Visibility::Private && !topic.name.is_of_devices()
}

/// Numbers each private topic whose name an older one has. Returns the renamed topics.
fn number_twins(topics: &mut [JoinedTopic]) -> Vec<JoinedTopic> {
    let mut private: Vec<usize> = (0..topics.len())
        .filter(|&at| needs_own_name(&topics[at]))
        .collect();
    private.sort_by_key(|&at| (topics[at].joined_at, topics[at].id));
    let mut seen = HashSet::new();
    let mut renamed = Vec::new();
    for at in private {
        if !seen.insert(topics[at].name.current()) {
            topics[at].name = numbered(&topics[at].name, topics);
            renamed.push(topics[at].clone());
        }
    }
    renamed
}

/// The first of `name-2`, `name-3` and so on that none of `topics` has.
fn numbered(name: &TopicName, topics: &[JoinedTopic]) -> TopicName {
    let taken: HashSet<TopicName> = topics.iter().map(|topic| topic.name.current()).collect();
    let name = name.current();
    let with_number = |n: usize| {
        let suffix = format!("-{n}");
        let stem = name.as_str().chars();
        let stem: String = stem.take(TOPIC_NAME_CHARS_MAX - suffix.len()).collect();
        TopicName::kept(&(stem + &suffix)).expect("the start of a name and a number are a name")
    };
    let mut names = (2..=taken.len() + 2).map(with_number);
    let free = names.find(|name| !taken.contains(name));
    free.expect("there are more numbers than topics")
}

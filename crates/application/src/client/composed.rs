//! Methods of the client that are built from other requests, such as following a topic or importing values.
//!
//! They run in the caller's process, wherever the node runs.
//! The small ones are in this file, and each larger one has a module.

pub(super) mod alerts;
pub(super) mod all_posts;
mod doctor;
mod entries;
pub(super) mod entry_changes;
pub(super) mod import;
pub mod mailbox;
pub(super) mod mirror;
pub(super) mod owner_key_files;
pub(super) mod pending_deletions;
pub(super) mod post_feed;
pub(super) mod receipts;
pub(super) mod reverting;
mod shared_secret;
pub mod syncing;
pub(super) mod trust;

use std::ops::ControlFlow;

use kukuri_domain::{
    EventId, FileId, TopicName, TopicRef, UnixMs,
    roster::{ReadTicket, Ticket},
};

use super::Client;
use crate::{
    Code, Failure,
    engine::topic_names::spelling_of,
    use_cases::{context::safety_words, topics::links::parse_link},
    views::{
        Availability, LinkPreview, OwnedTopicView, PostView, RecreatedTopic, ReplacedView,
        RequestView, Role, Standing, TicketPreview, TopicEvent, TopicView,
    },
};

impl Client {
    /// Fetches a file, and calls `report` with each change of its state.
    ///
    /// It returns when the file is complete, or its download was stopped. If `report` returns `Break`, it returns
    /// early, and the node goes on fetching.
    ///
    /// # Errors
    /// Those of [`fetch_file`](Self::fetch_file); [`Code::Closed`].
    pub async fn wait_for_file(
        &self,
        topic: impl Into<TopicRef>,
        file: FileId,
        mut report: impl FnMut(Availability) -> ControlFlow<()>,
    ) -> Result<Availability, Failure> {
        let topic = topic.into();
        let mut events = self.subscribe(&topic).await?;
        let mut latest = self.fetch_file(&topic, file).await?.availability;
        while report(latest).is_continue() && latest.is_wanted {
            // Wait for the next event about this file. `None` means that events were missed.
            let told = loop {
                match events.next().await.ok_or_else(Failure::closed)? {
                    TopicEvent::File { file: told } if told.id == file => {
                        break Some(told.availability);
                    }
                    TopicEvent::Resync => break None,
                    _ => {}
                }
            };
            latest = match told.filter(Availability::is_here_or_coming) {
                Some(told) => told,
                // An event that says the file is not coming may be older than our request, so ask for the present
                // state.
                None => self.file(&topic, file).await?.file.availability,
            };
        }
        Ok(latest)
    }

    /// Finds the pending request for a direct message that a topic name such as `@ken` refers to.
    ///
    /// That topic does not exist until the request is accepted. With this, a user can accept it by posting to the name.
    ///
    /// Only a request that came with messages counts. Returns `None` if a topic already has the name, or if two
    /// requests would both get it.
    ///
    /// # Errors
    /// [`Code::Database`].
    pub async fn request_named(&self, topic: &TopicRef) -> Result<Option<RequestView>, Failure> {
        let TopicRef::Name(name) = topic else {
            return Ok(None);
        };
        if !name.as_str().starts_with('@') {
            return Ok(None);
        }
        let mut requests = self.requests().await?;
        requests.retain(|request| {
            let by = &request.by;
            let talk = TopicName::of_talk_with(by.pubkey, by.name.as_deref(), |_| true);
            !request.lines.is_empty() && talk == *name
        });
        if requests.len() != 1 {
            return Ok(None);
        }
        match self.readable_topic(topic).await {
            Err(failure) if failure.code == Code::NotJoined => Ok(requests.pop()),
            found => found.map(|_| None),
        }
    }

    /// Like [`create_as`](Self::create_as), unless a private topic has the name already. Returns the topic, and
    /// whether it is new.
    ///
    /// # Errors
    /// Those of [`create_as`](Self::create_as).
    pub async fn create_if_missing(
        &self,
        name: TopicName,
        local_name: Option<TopicName>,
        spelling: Option<&str>,
    ) -> Result<(TopicView, bool), Failure> {
        // The node refuses a local name that is taken, so two calls at the same moment make only one topic.
        let wanted = local_name.unwrap_or_else(|| name.clone());
        match self.create_as(name, Some(wanted.clone()), spelling).await {
            Err(failure) if failure.code == Code::Refused => {
                let mut topics = self.topics().await?.into_iter();
                let found = topics.find(|it| it.name == wanted && it.standing.is_some());
                found.map(|topic| (topic, false)).ok_or(failure)
            }
            created => created.map(|topic| (topic, true)),
        }
    }

    /// Whether this device has the owner key of a private topic.
    ///
    /// # Errors
    /// [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::NoNode`].
    pub async fn has_owner_key(&self, topic: &TopicRef) -> Result<bool, Failure> {
        match self.owner_key(topic).await {
            Ok(_) => Ok(true),
            Err(failure) if failure.code == Code::Refused => Ok(false),
            Err(failure) => Err(failure),
        }
    }
}

pub(super) async fn preview_link(client: &Client, text: &str) -> Result<LinkPreview, Failure> {
    let link = parse_link(text)?;
    let founder = match link.founder {
        Some(founder) => Some(client.profile_of(founder).await?.author),
        None => None,
    };
    Ok(LinkPreview {
        id: link.id(),
        name: link.name,
        founder,
        post: link.post,
    })
}

/// Adds the user's reaction to a post, or deletes it if they have already reacted with the same emoji.
pub(super) async fn toggle_reaction(
    client: &Client,
    topic: &TopicRef,
    id: EventId,
    content: &str,
) -> Result<PostView, Failure> {
    let post = client.find_post(topic, id.into()).await?;
    let mut own = post.own_reactions();
    own.retain(|given, _| emoji_of(given) == emoji_of(content));
    if own.is_empty() {
        client.react(topic, id, content).await?;
    }
    for reaction in own.into_values() {
        client.delete(topic, reaction).await?;
    }
    client.find_post(topic, id.into()).await
}

/// Normalises a reaction for comparison: `+` means a thumbs-up (NIP-25), and U+FE0F only selects the emoji style.
fn emoji_of(content: &str) -> String {
    match content.trim() {
        "+" => "👍".to_owned(),
        content => content.replace('\u{FE0F}', ""),
    }
}

pub(super) async fn preview_ticket(client: &Client, text: &str) -> Result<TicketPreview, Failure> {
    // Allow loopback addresses here. Whether the invite may name this machine is checked when it is accepted.
    let ReadTicket {
        ticket,
        spelling,
        is_cut,
    } = Ticket::read(text, true)?;
    let words = safety_words::derive(ticket.group, ticket.secret.key());
    let (words, mut recreated) = tokio::try_join!(words, client.topics())?;
    recreated.retain(|old| {
        let by_inviter = |it: &ReplacedView| it.by.pubkey == ticket.inviter && !it.has_moved;
        old.id != ticket.group.local_id() && old.replaced.as_deref().is_some_and(by_inviter)
    });
    // The new topic usually has the old one's name.
    recreated.sort_by_key(|old| old.name != ticket.name);
    Ok(TicketPreview {
        replaces: recreated.into_iter().next().map(|old| RecreatedTopic {
            topic: old.name,
            topic_id: old.id,
        }),
        inviter: client.profile_of(ticket.inviter).await?.author,
        spelling: spelling_of(&ticket.name, &spelling),
        title: ticket.appendix.title,
        topic: ticket.name,
        once: ticket.once,
        expires_at: (ticket.until != 0).then(|| UnixMs(ticket.until.saturating_mul(1_000))),
        words,
        is_kept: ticket.appendix.maker.is_some(),
        relays: ticket.appendix.relays,
        is_cut,
    })
}

/// Lists the private topics that the user founded or whose owner key is on this device, including left ones.
pub(super) async fn owned_topics(client: &Client) -> Result<Vec<OwnedTopicView>, Failure> {
    let mut owned = Vec::new();
    for view in client.topics().await? {
        // Skip public topics, and direct messages, whose owner has nothing to administer. An owner key that follows
        // from a shared secret needs no safekeeping.
        if view.standing.is_none() || view.talk.is_some() || view.has_shared_secret {
            continue;
        }
        let topic = TopicRef::IdPrefix(view.id.to_string());
        let is_here = client.has_owner_key(&topic).await?;
        let members = match view.standing {
            Some(Standing::In) => client.members(&topic).await?.members,
            _ => Vec::new(),
        };
        let mut owners = members.iter().filter(|member| member.role == Role::Owner);
        if is_here || owners.any(|owner| owner.author.pubkey == client.author()) {
            owned.push(OwnedTopicView {
                topic: view.name,
                topic_id: view.id,
                is_left: matches!(view.standing, Some(Standing::Left | Standing::Out)),
                is_here,
            });
        }
    }
    for left in client.left_topics().await? {
        if left.has_owner_key
            && !left.is_talk
            && owned.iter().all(|known| known.topic_id != left.id)
        {
            owned.push(OwnedTopicView {
                topic: left.name,
                topic_id: left.id,
                is_left: true,
                is_here: true,
            });
        }
    }
    Ok(owned)
}

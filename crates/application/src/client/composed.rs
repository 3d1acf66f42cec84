//! Use cases that consist of other requests. They run in the caller's process.

use kukuri_domain::{EventId, TopicRef, UnixMs, roster::Ticket};

use super::Client;
use crate::{
    Code, Failure,
    views::{OwnedTopicView, PostView, Role, Standing, TicketPreview},
};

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

/// A reaction as people see it: `+` is a thumb (NIP-25), and U+FE0F only chooses a picture.
fn emoji_of(content: &str) -> String {
    match content.trim() {
        "+" => "👍".to_owned(),
        content => content.replace('\u{FE0F}', ""),
    }
}

pub(super) async fn preview_ticket(client: &Client, text: &str) -> Result<TicketPreview, Failure> {
    // Accepting it decides whether it may lead to this machine.
    let ticket = Ticket::parse(text, true)?;
    let words = super::safety_words::derive(ticket.group, ticket.secret.key()).await?;
    Ok(TicketPreview {
        inviter: client.profile_of(ticket.inviter).await?.author,
        topic: ticket.name,
        once: ticket.once,
        expires_at: (ticket.until != 0).then(|| UnixMs(ticket.until.saturating_mul(1_000))),
        words,
    })
}

pub(super) async fn owned_topics(client: &Client) -> Result<Vec<OwnedTopicView>, Failure> {
    let mut owned = Vec::new();
    for view in client.topics().await? {
        // A talk needs no admin.
        if view.standing.is_none() || view.talk.is_some() {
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

impl Client {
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

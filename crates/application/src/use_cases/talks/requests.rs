//! Serves what front ends ask about direct messages (*talks*): to begin one, to accept or decline a request, to invite
//! somebody, and to list the requests. A *request* here is an invite to a talk or to another private topic, which
//! travels encrypted through a topic that both people are in.
//!
//! `apart` runs a step in a task of its own, because founding or joining a topic needs much of the stack.
//!
//! Must never list a request from a muted author, or one that is hidden because the user declined another request of
//! the same sender.

mod first_messages;

use kukuri_domain::{AuthorId, EventId, TopicName, TopicRef, topic::GroupId};

use crate::{
    Failure,
    engine::{
        requests::{all_received, all_sent, newest_request},
        talks::{
            all_talks,
            first_messages::{ReceivedMessages, find, list_received},
        },
        topic_names::{check_name, naming_of_founded},
    },
    use_cases::{
        context::{Running, Stored, apart},
        lookup::scope::Scope,
    },
    views::{
        Changed, FoundedView, InvitedView, NodeEvent, RequestView, SentRequestView, TopicView,
    },
};

impl Running {
    pub(crate) async fn open_talk(
        &self,
        person: AuthorId,
        through_public: bool,
    ) -> Result<TopicView, Failure> {
        let talks = self.talks.clone();
        let topic = apart(async move { talks.open(person, through_public).await }).await?;
        self.build_topic_view(&topic).await
    }

    pub(crate) async fn accept_request(
        &self,
        id: EventId,
        local_name: Option<TopicName>,
    ) -> Result<TopicView, Failure> {
        local_name.iter().try_for_each(check_name)?;
        let talks = self.talks.clone();
        let topic = apart(async move { talks.accept(id, local_name).await }).await?;
        self.build_topic_view(&topic).await
    }

    pub(crate) async fn decline_request(&self, id: EventId) -> Result<(), Failure> {
        self.talks.decline(id).await?;
        self.engine.broadcast(NodeEvent::changed(Changed::Inbox));
        // Wake the task that syncs the user's devices, so that the others learn of the answer.
        self.devices.changed();
        Ok(())
    }

    /// Founds a private topic, and invites the members of the topic `from`, except those in `without`.
    pub(crate) async fn create_from(
        &self,
        name: TopicName,
        from: &TopicRef,
        without: &[AuthorId],
        local_name: Option<TopicName>,
        spelling: Option<&str>,
        through_public: bool,
    ) -> Result<FoundedView, Failure> {
        let naming = naming_of_founded(&name, local_name)?;
        let from = self.resolve_writable(from).await?;
        let talks = self.talks.clone();
        let without = without.to_vec();
        let founded_as = name.clone();
        let founded = apart(async move {
            let founded = talks.found_from(&founded_as, naming, from, &without, through_public);
            founded.await
        });
        let (topic, people) = founded.await?;
        // Names are normalised, so keep the name as the user typed it for the topic's title.
        self.keep_spelling(&topic, &name, spelling).await;
        let mut invited = Vec::new();
        for (person, is_here) in people {
            invited.push(InvitedView {
                author: self.stored.get_profile(person).await?.author,
                is_here,
            });
        }
        Ok(FoundedView {
            topic: self.build_topic_view(&topic).await?,
            invited,
        })
    }

    pub(crate) async fn invite_person(
        &self,
        topic: &TopicRef,
        person: AuthorId,
    ) -> Result<InvitedView, Failure> {
        let topic = self.resolve_handle(topic).await?;
        let talks = self.talks.clone();
        let is_here = apart(async move { talks.invite(person, &topic).await }).await?;
        Ok(InvitedView {
            author: self.stored.get_profile(person).await?.author,
            is_here,
        })
    }
}

impl Stored {
    /// Lists the requests that this profile has sent, and that have not reached their person yet.
    pub(crate) async fn list_sent_requests(&self) -> Result<Vec<SentRequestView>, Failure> {
        let store = self.store.as_ref();
        let mut views = Vec::new();
        let talks = all_talks(store).await?;
        let joined = self.list_joined().await?;
        for sent in all_sent(store).await? {
            let Some(topic) = joined.iter().find(|topic| topic.id == sent.topic) else {
                continue;
            };
            // A request may still be stored although it has arrived, if the node stopped before it handled the receipt.
            if !sent.has_receipt(store).await? {
                views.push(SentRequestView {
                    to: self.get_profile(sent.to).await?.author,
                    topic: topic.name.clone(),
                    topic_id: topic.id,
                    is_talk: talks.iter().any(|talk| talk.topic == topic.id),
                    through: sent.events.iter().map(|(through, _)| *through).collect(),
                    is_undelivered: sent.is_held || sent.fails_at() <= self.now(),
                    waits_for_safe_topic: sent.waits_for_safe_topic()
                        && self.now() < sent.fails_at(),
                });
            }
        }
        Ok(views)
    }

    /// Lists the requests that wait for the user's answer, those of known people first.
    pub(crate) async fn list_requests(&self) -> Result<Vec<RequestView>, Failure> {
        let now = self.now();
        let muted = self.store.muted().await?;
        let joined = self.list_joined().await?;
        let mut requests = Vec::new();
        let store = self.store.as_ref();
        let all = all_received(store).await?;
        let talks = all_talks(store).await?;
        let messages = list_received(store).await?;
        for received in &all {
            let through = joined.iter().find(|topic| topic.id == received.through);
            // Hide a request that came through a topic that was left since.
            let Some(through) = through.filter(|_| received.is_open(now)) else {
                continue;
            };
            let newest = newest_request(&all, &talks, received.by, now);
            let is_replaced = received.is_talk() && newest != Some(received);
            if is_replaced || muted.contains(&received.by) || received.is_hidden(&all, &talks, now)
            {
                continue;
            }
            // A request to replace an existing talk comes with safety words, which the two people compare by voice.
            let anew_words = match received.invite {
                _ if !received.begins_anew(&talks) => None,
                Some(invite) => Some(
                    self.safety_words
                        .get(GroupId(received.group.0), invite)
                        .await?,
                ),
                // An earlier release stored this request without the key from which the words are made.
                None => Some(String::new()),
            };
            // A request to replace an existing talk may come from a thief of the other person's device. So the messages
            // that came with it are not shown before the user has compared the safety words.
            let may_speak = received.is_talk() && anew_words.is_none();
            let shown = if may_speak { &messages[..] } else { &[] };
            // If the request came through a community, show which role its sender has there.
            let source = self.load_source(through.id, &through.name, Scope::Circle);
            let circle = source.await?.circle;
            requests.push(RequestView {
                role: circle.map(|circle| circle.role(received.by)),
                id: received.id,
                by: self.get_profile(received.by).await?.author,
                topic: through.name.clone(),
                topic_id: through.id,
                invited_to: (!received.is_talk()).then(|| received.name.clone()),
                invited_to_title: received.title.clone(),
                at: received.at,
                expires_at: received.until,
                is_known: received.is_known,
                message: find(shown, received.by, received.topic())
                    .and_then(ReceivedMessages::summary),
                lines: self
                    .list_received_messages(shown, received.by, received.topic())
                    .await?,
                anew_words,
            });
        }
        requests.sort_by_key(|request| !request.is_known);
        Ok(requests)
    }
}

//! Lists and counts the messages of a direct message (a *talk*) that are not posts on this device yet.
//!
//! Posts pass between the two people only once both are members. Until then, each gets encrypted copies of the other's
//! texts through another private topic, the *first messages*. What the invited person writes meanwhile waits on their
//! device as *unsent messages*.
//!
//! Must never show a message whose post is stored, since it would appear twice. Must never say that the other person
//! has a first message, since no device confirms those.

use kukuri_domain::{AuthorId, TopicId};

use crate::{
    Failure,
    engine::talks::{
        Talk, find_talk,
        first_messages::{self, MESSAGES_MAX, Message, ReceivedMessages, post_at},
    },
    engine::unsent::{list_unsent, unsent_in},
    ports::{Page, PostState},
    use_cases::context::Stored,
    views::{FirstLine, PostView},
};

impl Stored {
    /// The messages of both people whose posts are not stored, oldest first.
    pub(crate) async fn list_first_messages(
        &self,
        received: &[ReceivedMessages],
        talk: &Talk,
    ) -> Result<Vec<FirstLine>, Failure> {
        let store = self.store.as_ref();
        let me = self.profile.author;
        let mut own = Vec::new();
        // The times of the user's messages whose original is on this device. A first message with such a time is
        // skipped below, because that copy may be older than an edit or a deletion.
        let mut known = Vec::new();
        for message in unsent_in(store, talk).await? {
            known.push(message.at);
            if let Some(post) = &message.post {
                own.push((Message::new(message.at, post.content(), 0), message.id()));
            }
        }
        // If both people had asked, this talk may have replaced the user's own. Show the posts of that one until they
        // have been copied here.
        if let Some(old) = talk.moved_from {
            let page = Page {
                author: Some(me),
                ..Page::newest(MESSAGES_MAX as u32)
            };
            for post in store.posts(old, page, me).await? {
                let at = post.event.order().at();
                known.push(at);
                if post.deleted_at.is_none() {
                    let message = Message::new(at, post.text(), post.event.files().len());
                    own.push((message, None));
                }
            }
        }
        let mut messages = Vec::new();
        for (message, id) in own {
            let post = post_at(store, me, talk.topic, me, message.at).await?;
            if post.is_none() {
                let view = self.build_message_view(me, message).await?;
                messages.push(FirstLine { id, ..view });
            }
        }
        for message in self
            .list_received_messages(received, talk.person, talk.topic)
            .await?
        {
            if message.author.pubkey != me || !known.contains(&message.at) {
                messages.push(message);
            }
        }
        messages.sort_by_key(|message| message.at);
        Ok(messages)
    }

    /// The messages that came from a person and from the user's other devices, oldest first.
    pub(crate) async fn list_received_messages(
        &self,
        received: &[ReceivedMessages],
        person: AuthorId,
        talk: TopicId,
    ) -> Result<Vec<FirstLine>, Failure> {
        let me = self.profile.author;
        let mut messages = Vec::new();
        for entry in received {
            if entry.talk() != talk
                || ![person, me].contains(&entry.by)
                || self.store.muted().await?.contains(&entry.by)
            {
                continue;
            }
            messages.extend(self.list_messages_without_posts(entry).await?);
        }
        messages.sort_by_key(|message| message.at);
        Ok(messages)
    }

    /// The other person's first messages in the talks that this one has replaced, oldest first. Those talks ended before
    /// the posts could arrive. The list has them even if the person is muted.
    pub(super) async fn list_earlier_first_messages(
        &self,
        received: &[ReceivedMessages],
        talk: &Talk,
    ) -> Result<Vec<FirstLine>, Failure> {
        let mut messages = Vec::new();
        for entry in received {
            if entry.by != talk.person
                || entry.talk() == talk.topic
                || self
                    .find_talk(entry.talk())
                    .await?
                    .is_none_or(|it| it.person != talk.person)
                || !self.is_replaced_by(entry.talk(), talk).await?
            {
                continue;
            }
            let store = self.store.as_ref();
            let earlier = entry.messages_before(talk.topic, received, store, self.profile.author);
            for (message, is_needless) in earlier.await? {
                if !is_needless {
                    messages.push(self.build_message_view(entry.by, message).await?);
                }
            }
        }
        messages.sort_by_key(|message| message.at);
        Ok(messages)
    }

    /// Whether the user has left the topic `old` and not erased it, and is still in `talk`.
    async fn is_replaced_by(&self, old: TopicId, talk: &Talk) -> Result<bool, Failure> {
        Ok(self.book.joined_topic(old).await?.is_none()
            && self.book.group(old).await?.is_some()
            && self.book.joined_topic(talk.topic).await?.is_some())
    }

    /// The first messages that the view of a talk leaves out because the user has muted `person`.
    pub(crate) async fn list_muted_first_messages(
        &self,
        person: AuthorId,
        talk: TopicId,
    ) -> Result<Vec<FirstLine>, Failure> {
        let is_muted = self.store.muted().await?.contains(&person);
        let Some(talk) = self.find_talk(talk).await?.filter(|_| is_muted) else {
            return Ok(Vec::new());
        };
        let received = first_messages::list_received(self.store.as_ref()).await?;
        let mut messages = self.list_earlier_first_messages(&received, &talk).await?;
        if let Some(entry) = first_messages::find(&received, person, talk.topic) {
            messages.extend(self.list_messages_without_posts(entry).await?);
        }
        Ok(messages)
    }

    async fn list_messages_without_posts(
        &self,
        entry: &ReceivedMessages,
    ) -> Result<Vec<FirstLine>, Failure> {
        let me = self.profile.author;
        let mut messages = Vec::new();
        for (message, post) in entry.messages_with_posts(self.store.as_ref(), me).await? {
            if post.is_none() {
                let is_new = entry.by != me && message.at > entry.seen_up_to;
                let view = self.build_message_view(entry.by, message).await?;
                messages.push(FirstLine { is_new, ..view });
            }
        }
        Ok(messages)
    }

    /// Counts the first messages of a talk that the user has not seen.
    pub(crate) async fn count_new_first_messages(
        &self,
        received: &[ReceivedMessages],
        id: TopicId,
    ) -> Result<u64, Failure> {
        if received.iter().all(|entry| entry.talk() != id) {
            return Ok(0);
        }
        let Some(talk) = self.find_talk(id).await? else {
            return Ok(0);
        };
        let messages = self
            .list_received_messages(received, talk.person, id)
            .await?;
        Ok(messages.iter().filter(|message| message.is_new).count() as u64)
    }

    /// Removes the posts that the user has seen as first messages.
    pub(crate) async fn drop_seen_as_first_messages(
        &self,
        topic: TopicId,
        posts: &mut Vec<PostView>,
    ) -> Result<(), Failure> {
        let received = first_messages::list_received(self.store.as_ref()).await?;
        posts.retain(|post| {
            let entry = first_messages::find(&received, post.author.pubkey, topic);
            entry.is_none_or(|entry| post.event.order().at() > entry.seen_up_to)
        });
        Ok(())
    }

    /// Returns the user's unsent messages in a topic, as the posts that they will become.
    pub(crate) async fn list_unsent_posts(&self, topic: TopicId) -> Result<Vec<PostView>, Failure> {
        let mut posts = Vec::new();
        for message in list_unsent(self.store.as_ref(), topic).await? {
            if let Some(event) = message.post {
                let author = self.get_own_author().await?;
                let post = PostView::bare(event, message.at, PostState::default());
                posts.push(PostView { author, ..post });
            }
        }
        Ok(posts)
    }

    pub(crate) async fn find_talk(&self, topic: TopicId) -> Result<Option<Talk>, Failure> {
        Ok(find_talk(self.store.as_ref(), topic).await?)
    }

    async fn build_message_view(
        &self,
        by: AuthorId,
        message: Message,
    ) -> Result<FirstLine, Failure> {
        Ok(FirstLine {
            id: None,
            author: self.get_profile(by).await?.author,
            at: message.at,
            text: message.text,
            files: message.files,
            is_cut: message.is_cut,
            is_new: false,
            is_in_mailbox: false,
        })
    }
}

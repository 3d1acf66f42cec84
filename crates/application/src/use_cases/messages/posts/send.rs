//! The one way by which a message of the user enters a topic.
//!
//! A post, a reply, a quote and a forward each build a [`MessageDraft`] and pass it to [`Running::send`]. The rules
//! that hold for every message are here, and must never be repeated in those callers:
//!
//! - The *notes* are the user's private topic with themselves, `@me`. Nothing may be written there while a thief can
//!   read it.
//! - A direct message that is over takes no message, because the other person would never get it.
//! - If the topic has a timer for disappearing messages, the message expires by it.
//! - A user who has accepted an invite or a direct message cannot post there until their device is let in. What they
//!   write meanwhile is kept on this device as an *unsent* message, and is posted later.
//! - A browser repeats a request that got no answer. So the id of the message is first written to a *journal* on the
//!   disk, by which the node recognises the repeat even after a crash, and does not post twice.

use kukuri_domain::{Attachment, EventId, TopicId, TopicRef, event::Quoted};

use crate::{
    Failure,
    engine::{TopicHandle, topic_names::notes_name},
    ports::PostState,
    use_cases::{
        context::{Running, apart},
        devices::browsers::RequestKey,
        files::FileForm,
        lookup::scope::Scope,
        messages::delivery::Deliveries,
    },
    views::PostView,
};

/// A message before it is signed.
#[derive(Default)]
pub(super) struct MessageDraft<'a> {
    pub(super) text: &'a str,
    pub(super) reply_to: Option<EventId>,
    /// The post that it quotes. A quote is no reply, and has no files of its own.
    pub(super) quoted: Option<Quoted<'a>>,
    pub(super) files: Option<DraftFiles>,
    /// The timer that the user saw while writing, 0 for none. The message is refused if the topic has another one.
    pub(super) shown_timer_ms: Option<u64>,
    /// The id of the request, if it came from a browser. The journal records the message under this key.
    pub(super) key: Option<&'a RequestKey>,
}

/// The files of a draft. There is at least one.
pub(super) enum DraftFiles {
    /// Files on the user's disk.
    New(Vec<FileForm>),
    /// Files that this device already has in the topic `from`, as when a post is forwarded. A file whose metadata says
    /// where it was recorded is refused, unless `with_location` is set.
    Copies {
        from: TopicId,
        files: Vec<Attachment>,
        with_location: bool,
    },
}

impl Running {
    /// Signs and stores a message. When it returns `Ok`, the message is on the disk.
    ///
    /// `build_draft` gets the topic that `topic` resolves to, so that it can refuse to write there.
    pub(super) async fn send<'a>(
        &self,
        topic: &TopicRef,
        build_draft: impl FnOnce(&TopicHandle) -> Result<MessageDraft<'a>, Failure>,
    ) -> Result<PostView, Failure> {
        // If a thief has the keys of the notes, `secure_notes` founds a new topic for them, and `@me` then means that
        // one. So it must run before the name is resolved. `apart` gives it a task of its own, because founding a topic
        // needs much of the stack.
        if *topic == TopicRef::Name(notes_name(self.stored.profile.author)) {
            let talks = self.talks.clone();
            apart(async move { talks.secure_notes().await }).await?;
        }
        // This fails if a thief may read what is written there, as in a topic that its owner has replaced after a
        // theft.
        let topic = &self.resolve_writable(topic).await?;
        self.talks.refuse_ended(topic).await?;
        let draft = build_draft(topic)?;
        let referenced = draft.reply_to.or(draft.quoted.map(|it| it.event.id()));
        // A topic also shows the posts of the earlier topics that it has replaced. Refuse a reply to or a quote of such
        // a post, because it is not stored in this topic.
        if let Some(id) = referenced {
            self.stored.refuse_earlier(topic, id).await?;
        }
        // Read the topic's timer. Refuse the message if the user was shown another timer, or if this device's clock is
        // so far behind that the message would arrive already expired.
        let shown_ms = draft.shown_timer_ms;
        let timer = self.stored.find_shown_timer(topic, shown_ms).await?;
        if let Some(timer) = timer {
            self.refuse_late_clock(topic, timer).await?;
        }
        let id = topic.keys().id;
        let author = topic.own_author();

        // In a topic that has not let this device in yet, keep the message as unsent. `sign_unsent` returns `None` in
        // any other topic.
        let is_plain = referenced.is_none() && draft.files.is_none();
        if let Some(message) = self.engine.sign_unsent(topic, draft.text, is_plain).await?
            && let Some(event) = message.post.clone()
        {
            self.record_in_journal(draft.key, id, event.id()).await?;
            self.engine.keep_unsent(&message).await?;
            self.announce_unsent(topic).await;
            let post = PostView::bare(event, self.stored.now(), PostState::default());
            return Ok(PostView { author, ..post });
        }

        let publish = |files: Vec<Attachment>| async move {
            let text = draft.text;
            let event = match draft.quoted {
                Some(quoted) => topic.sign_quote(quoted, text, timer).await?,
                None => topic.sign_post(text, draft.reply_to, &files, timer).await?,
            };
            self.record_in_journal(draft.key, id, event.id()).await?;
            Ok::<_, Failure>(topic.submit(event).await?)
        };
        let posted = match draft.files {
            None => publish(Vec::new()).await?,
            Some(DraftFiles::New(files)) => self.files()?.attach(id, files, publish).await?,
            Some(DraftFiles::Copies {
                from,
                files,
                with_location,
            }) => {
                let service = self.files()?;
                let copying = service.attach_copies(from, id, files, with_location, publish);
                copying.await?
            }
        };
        let post = PostView::bare(posted.event, self.stored.now(), posted.state);
        let mut post = PostView { author, ..post };

        // The message is stored. An error from here on would make the caller send it a second time.
        if let Some(files) = &self.files {
            // Have scaled-down copies of its pictures made in the background, because a mailbox carries no files.
            files.request_small_copies(id, &post);
        }
        if let Err(failure) = self.complete_new_post(topic, &mut post).await {
            tracing::warn!(why = %failure.in_one_line(), "failed to complete the view of a new post");
        }
        // Only a private topic counts its `people`. Start asking them whether they have received the post.
        if post.delivery.is_some_and(|it| it.people.is_some()) {
            self.confirmations.expect(id);
        }
        // If this is a direct message that the other person has not joined yet, they cannot fetch the post. Send them
        // an encrypted copy of its text through a private topic that both are in.
        self.talks.send_first_messages_of(topic).await;
        Ok(post)
    }

    /// Records which event a browser's request has signed. This must come before the event is stored.
    async fn record_in_journal(
        &self,
        key: Option<&RequestKey>,
        topic: TopicId,
        event: EventId,
    ) -> Result<(), Failure> {
        match key {
            Some(key) => self.stored.browsers()?.journal(key, topic, event).await,
            None => Ok(()),
        }
    }

    /// Adds to a new post what `read` would show with it: its delivery, the quoted post, the state of its files, the
    /// author's role, and the post that it replies to.
    async fn complete_new_post(
        &self,
        topic: &TopicHandle,
        post: &mut PostView,
    ) -> Result<(), Failure> {
        let stored = &self.stored;
        let id = topic.keys().id;
        post.delivery = Some(Deliveries::new(stored, Some(self)).unconfirmed(id).await?);
        if post.quote.is_some()
            && let Some(read) = stored
                .get_stored_posts(id, vec![post.event.id()])
                .await?
                .pop()
        {
            post.quote = read.quote;
        }
        let files = post.files.iter_mut().collect();
        stored.add_availability(Some(self), id, files).await?;
        // Loading the source, the list of stored topics behind this one, costs several reads of the database. It is
        // needed only for the author's role and for the parent of a reply, and a private topic has no such roles.
        if topic.group().is_some() && post.reply.is_none() {
            return Ok(());
        }
        let source = stored.load_source(id, &topic.name(), Scope::Plain).await?;
        stored.add_roles(&source, &mut [&mut *post]).await?;
        stored.add_parents(&source, &mut [post]).await
    }
}

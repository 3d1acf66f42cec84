//! An own event on its way out of a one-shot command.
//!
//! Owns the wait for a member to receive it, where the node was started for this command and ends
//! with it. Must never wait on a node that goes on running.

use std::time::Duration;

use kukuri_application::{
    ports::PostState,
    views::{EntryView, FileView, NamedTopic, PostView, Standing, TopicEvent},
};
use kukuri_domain::{EntryKey, EventId, FileId, TopicRef};
use kukuri_node::{Client, Failure, TopicEvents};
use kukuri_terminal::{
    console::{Console, aside},
    delivery::Delivery,
    files,
    language::say,
    render,
};
use kukuri_wiring::Access;
use tokio::time::{Instant, timeout_at};

use super::{
    posts::answer_posted,
    waiting::{announced, stored_here},
};
use crate::args::FILE_WAIT_SECS;

/// How long a command waits by default for a member to receive an event.
const EVENT_WAIT_SECS: u64 = 10;

/// How often to check whether members refuse the event because of its time.
const CLOCK_EVERY: Duration = Duration::from_secs(1);

/// The time of `--wait`, or its default.
pub fn wait_of(secs: Option<u64>, has_files: bool) -> Duration {
    Duration::from_secs(secs.unwrap_or(if has_files {
        FILE_WAIT_SECS
    } else {
        EVENT_WAIT_SECS
    }))
}

/// Warns if the node ends with this command, and nobody else has some of these own files.
pub async fn warn_of_only_here(
    access: &Access,
    console: Console,
    topic: impl Into<TopicRef>,
    ids: impl IntoIterator<Item = FileId>,
) {
    let client = access.client();
    if (client.is_brief() || access.own_node().is_some())
        && let Some(warning) = files::only_here(client, topic.into(), ids).await
    {
        console.remark(&warning);
    }
}

/// Something that was said or written.
#[derive(Debug, Clone)]
pub enum Sent {
    /// A post.
    Post(EventId),
    /// A write to an entry.
    Entry(EntryKey, EventId),
}

/// A topic in which something is about to be said.
pub struct Sending<'a> {
    access: &'a Access,
    client: &'a Client,
    topic: TopicRef,
    events: TopicEvents,
    /// How long to wait; nothing where a node runs that sends it later.
    wait: Duration,
    /// The topic, if it is the user's notes.
    notes: Option<NamedTopic>,
}

impl<'a> Sending<'a> {
    /// Joins the topics, if the node was started for this command, and listens.
    ///
    /// # Errors
    /// [`Failure`] when the topic is not joined, or the node cannot join.
    pub async fn begin(
        access: &'a Access,
        topic: &TopicRef,
        wait: Duration,
    ) -> Result<Self, Failure> {
        if let Some(node) = access.own_node() {
            node.join_noted_topics().await?;
        }
        let client = access.client();
        let events = client.subscribe(topic).await?;
        let view = client.topic(topic).await?;
        if let Some(talk) = view.talk.as_ref().filter(|talk| talk.has_lost_device) {
            aside(&render::talk_lost(&talk.with));
        }
        let with = view.talk.as_ref().map(|talk| talk.with.pubkey);
        let notes = (with == Some(client.author())).then(|| view.named());
        let has_receiver = notes.is_none() || client.own_devices().await?.devices.len() > 1;
        Ok(Self {
            access,
            client,
            topic: topic.clone(),
            events,
            wait: if access.own_node().is_some() && has_receiver {
                wait
            } else {
                Duration::ZERO
            },
            notes,
        })
    }

    /// Waits until somebody has said that they hold the event, and follows its state till then. Says
    /// so if members refuse it for its time. Returns its id, which is another one if an entry was
    /// written anew meanwhile, because the first member to come showed that this clock is ahead.
    pub async fn wait_for_holder(
        &mut self,
        console: Console,
        sent: Sent,
        state: &mut PostState,
    ) -> EventId {
        let (mut sent, written) = match sent {
            Sent::Post(id) => (id, None),
            Sent::Entry(key, id) => (id, Some(key)),
        };
        if state.held_by > 0 {
            return sent;
        }
        if self.wait.is_zero() {
            self.say_clock(console).await;
            return sent;
        }
        console.remark(&stored_here());
        let deadline = Instant::now() + self.wait;
        let mut clock_at = Some(Instant::now() + CLOCK_EVERY);
        while state.held_by == 0 {
            let until = clock_at.map_or(deadline, |at| at.min(deadline));
            match timeout_at(until, self.events.next()).await {
                Ok(Some(TopicEvent::PostState { id, state: now })) if id == sent => *state = now,
                Ok(Some(TopicEvent::Entry { entry }))
                    if written.as_ref() == Some(&entry.key)
                        && entry.author.pubkey == self.client.author() =>
                {
                    (sent, *state) = (entry.revision, entry.state);
                }
                Ok(Some(_)) => {}
                Err(_) if until < deadline => {
                    let is_said = self.say_clock(console).await;
                    clock_at = (!is_said).then(|| Instant::now() + CLOCK_EVERY);
                }
                // Nothing more is told, or it was waited for long enough: it is stored all the same.
                Ok(None) | Err(_) => break,
            }
        }
        sent
    }

    /// Waits until another device has each of the files, and updates them. It shares the time with the wait for
    /// their event, which began at `began`.
    async fn wait_for_copies(&mut self, console: Console, began: Instant, files: &mut [FileView]) {
        let copied = async {
            loop {
                for file in files.iter_mut() {
                    let details = self.client.file(&self.topic, file.id).await.ok()?;
                    file.availability = details.file.availability;
                }
                if files.iter().all(|file| file.availability.held_by > 0) {
                    return Some(());
                }
                while !matches!(
                    self.events.next().await?,
                    TopicEvent::File { .. } | TopicEvent::Resync
                ) {}
            }
        };
        let until = began + self.wait;
        if Instant::now() < until {
            let line = say!(
                "waiting for a member to fetch the files (Ctrl-C leaves, nothing is lost)",
                "メンバーがファイルを取得するのを待っています（Ctrl-C で終了しても何も失われません）"
            );
            // They are stored all the same, and the caller says who has them.
            let _ = timeout_at(until, announced(console, line, copied)).await;
        }
    }

    /// Waits until somebody holds a write and its file. Returns the id of the write, as
    /// [`wait_for_holder`](Self::wait_for_holder) does.
    pub async fn follow_entry(mut self, console: Console, entry: &mut EntryView) -> EventId {
        let began = Instant::now();
        let sent = Sent::Entry(entry.key.clone(), entry.revision);
        let id = self.wait_for_holder(console, sent, &mut entry.state).await;
        if let Some(file) = entry.file.as_deref_mut() {
            self.wait_for_copies(console, began, std::slice::from_mut(file))
                .await;
        }
        id
    }

    /// Waits until somebody holds a post, and says how far it has come.
    ///
    /// # Errors
    /// [`Failure`] when the output is closed.
    pub async fn finish_post(
        mut self,
        console: Console,
        mut post: PostView,
    ) -> Result<(), Failure> {
        self.follow_post(console, &mut post).await;
        if let Some(notes) = &self.notes {
            return console.answer(&post, |post| match post.state.held_by {
                0 => say!("saved in {notes}", "{notes} に保存しました", notes = notes),
                _ => say!(
                    "saved in {notes}; another device of yours has it",
                    "{notes} に保存しました。自分の別の端末にも届きました",
                    notes = notes
                ),
            });
        }
        answer_posted(console, &post)?;
        self.say_way_of_lines(console).await;
        let ids = post.files.iter().map(|file| file.id);
        warn_of_only_here(self.access, console, self.topic, ids).await;
        Ok(())
    }

    /// Says how a post travels in a talk that has not opened.
    async fn say_way_of_lines(&self, console: Console) {
        // The post is stored, also if the topic was left meanwhile.
        let Ok(view) = self.client.topic(&self.topic).await else {
            return;
        };
        let Some(talk) = view
            .talk
            .filter(|talk| !talk.is_over || talk.hold.is_some())
        else {
            return;
        };
        if let Some(hold) = talk.hold {
            console.remark(&render::hold(hold));
        } else if view.standing == Some(Standing::Waiting) || talk.has_come == Some(false) {
            console.remark(&say!(
                "until the talk opens, your messages go sealed through a private topic that you share",
                "会話が始まるまで、メッセージは暗号化され、共通の非公開トピックを経由して送られます"
            ));
        }
    }

    /// Waits until somebody holds a post and its files, and then counts the people who have it.
    async fn follow_post(&mut self, console: Console, post: &mut PostView) {
        let client = self.client;
        let topic = self.topic.clone();
        let id = post.event.id();
        let began = Instant::now();
        self.wait_for_holder(console, Sent::Post(id), &mut post.state)
            .await;
        self.wait_for_copies(console, began, &mut post.files).await;
        if post.state.held_by > 0 {
            post.delivery = Some(Delivery::of(client, topic, id, post.state).await.people);
        }
    }

    /// Says what members say against this machine's clock; returns whether they do.
    async fn say_clock(&self, console: Console) -> bool {
        // A topic that was left meanwhile has no members.
        let clock = self.client.topic(&self.topic).await.map(|view| view.clock);
        let dispute = clock.ok().filter(|clock| clock.dispute.is_some());
        let said = dispute.and_then(|clock| render::clock(&clock));
        if let Some(said) = &said {
            console.remark(said);
        }
        said.is_some()
    }

    /// Waits until somebody holds what was sent some time ago.
    ///
    /// # Errors
    /// [`Failure`] when the topic is not joined any more, or the database fails.
    pub async fn hand_over(
        access: &'a Access,
        console: Console,
        topic: impl Into<TopicRef>,
        sent: Sent,
        wait: Duration,
    ) -> Result<(), Failure> {
        let topic = topic.into();
        let mut sending = Self::begin(access, &topic, wait).await?;
        let client = access.client();
        // What is not shown any more, or was written over, needs nobody.
        match sent {
            Sent::Post(id) => {
                if let Some(mut post) = client.posts(&topic, vec![id]).await?.pop() {
                    sending.follow_post(console, &mut post).await;
                }
            }
            Sent::Entry(key, id) => {
                let found = client.entry(&topic, key).await?;
                if let Some(mut entry) = found.filter(|entry| entry.revision == id) {
                    sending.follow_entry(console, &mut entry).await;
                }
            }
        }
        Ok(())
    }
}

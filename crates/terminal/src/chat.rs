//! The chat: it sends typed lines to the node, and prints what happens in the topic.
//!
//! Tracks which posts have been shown, and the delivery of the user's own. Must never show a post
//! that is not stored, nor show one twice.

mod arrivals;
mod clock;
mod commands;
mod community;
mod files;
mod first_messages;
mod mailbox;
mod members;
mod output;
mod own_posts;
mod posts;
mod shown;
mod timer;

use std::{collections::BTreeSet, time::Duration};

use chrono::Local;
use kukuri_application::{
    ports::LISTED_POSTS_MIN,
    views::{Arrival, AuthorView, NamedTopic, PeerView, TopicEvent, TopicView},
};
use kukuri_domain::{
    EventId, EventOrder, PeerId, UnixMs, peer::ConnectionState, roster::SecretKind, words,
};
use kukuri_node::{Client, Code, Failure, TopicEvents, client::PAGE_POSTS_MAX};
use tokio::{
    sync::mpsc,
    time::{Instant, sleep_until},
};

use crate::{
    coming_back, failure,
    first_messages::FirstMessages,
    input,
    key_requests::KeyRequests,
    language::{self, say},
    quoting::argument,
    references::{learn, read_again},
    render::{self, Layout, Render, Rest, Seen},
    screen::Typed,
    stopping::StopGuard,
};
use arrivals::Arrivals;
use clock::ClockWatch;
use files::{Finished, Transfers};
use mailbox::MailboxWatch;
use members::{Arrival as MemberArrival, Members, News};
use own_posts::OwnPosts;
use shown::Shown;
use timer::TimerWatch;

pub use files::CopyFile;
pub use output::{Output, open_terminal};

/// The number of posts from which a fetch shows a progress bar. Fewer arrive within a second.
const PROGRESS_FROM: u64 = 500;

/// The time after which the chat says that it has found nobody, even if a source is still
/// searching.
const ALONE_AFTER: Duration = Duration::from_secs(6);

/// The longest wait, at the end of the input, for another member to store the user's posts.
const HAND_OVER_MAX: Duration = Duration::from_secs(5);

/// How the conversation ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ended {
    /// The user quit.
    Left,
    /// By Ctrl-C or a signal.
    Interrupted,
}

/// One conversation.
pub struct Chat {
    client: Client,
    topic: NamedTopic,
    output: Output,
    render: Render<Local>,
    has_commands: bool,
    shown: Shown,
    is_talk: bool,
    first_messages: FirstMessages,
    /// When the chat began. Posts that were written earlier count as history, however late they
    /// arrive.
    began_at: UnixMs,
    last_at: Option<UnixMs>,
    /// The oldest post that was shown.
    oldest: Option<EventOrder>,
    /// The newest post that was shown.
    newest: Option<EventOrder>,
    /// When the posts that the terminal has shown are next marked as read.
    mark_read_at: Option<Instant>,
    arrivals: Arrivals,
    /// The shown posts that may have changed. `changed_at` is when those changes are printed.
    changed: BTreeSet<EventId>,
    changed_at: Option<Instant>,
    key_requests: KeyRequests,
    community: community::Told,
    mailbox: MailboxWatch,
    timer: TimerWatch,
    own: OwnPosts,
    transfers: Transfers,
    members: Members,
    /// Whether the user has left the topic.
    has_left: bool,
    /// When to say that nobody is here. `None` once that has been said.
    alone_at: Option<Instant>,
    clock: ClockWatch,
    /// Whether the user has been warned that another process uses this profile's keys.
    is_copy_told: bool,
    /// The last line, if it was not posted because it contains an invite or a key.
    held_back: Option<String>,
    /// The last line, if it was refused because of the clock. Sending it again overrules that.
    late_line: Option<String>,
    refused: u64,
    leaving_by: Option<Instant>,
}

/// The event that woke the chat's loop.
enum Step {
    Typed(Option<Typed>),
    Event(Box<Option<TopicEvent>>),
    Transfer(Box<Result<Finished, Failure>>),
    Mailbox,
    Signal,
    Due,
}

impl Chat {
    /// Creates a chat in a topic. `has_commands` means that a person is typing, and so can use
    /// commands that name posts.
    pub fn new(
        client: Client,
        topic: NamedTopic,
        output: Output,
        has_commands: bool,
        copy: CopyFile,
    ) -> Self {
        let render = Render {
            zone: Local,
            own: client.author(),
            has_colours: output.has_colours(),
            // Show ids only if commands can use them.
            has_ids: has_commands,
            seen: if has_commands {
                Seen::with_labels()
            } else {
                Seen::default()
            },
            layout: Layout {
                wraps: output.is_terminal(),
                rest: has_commands.then_some(Rest::Chat),
            },
        };
        Self {
            began_at: client.now(),
            client,
            topic,
            output,
            render,
            has_commands,
            shown: Shown::default(),
            is_talk: false,
            first_messages: FirstMessages::default(),
            last_at: None,
            oldest: None,
            newest: None,
            mark_read_at: None,
            arrivals: Arrivals::default(),
            changed: BTreeSet::new(),
            changed_at: None,
            key_requests: KeyRequests::default(),
            community: community::Told::default(),
            mailbox: MailboxWatch::default(),
            timer: TimerWatch::default(),
            own: OwnPosts::default(),
            transfers: Transfers::new(copy),
            members: Members::default(),
            has_left: false,
            alone_at: Some(Instant::now() + ALONE_AFTER),
            clock: ClockWatch::new(),
            is_copy_told: false,
            held_back: None,
            late_line: None,
            refused: 0,
            leaving_by: None,
        }
    }

    /// Runs the chat in a topic that was just joined, until the user leaves.
    pub async fn run(
        &mut self,
        joined: &TopicView,
        typed: &mut mpsc::Receiver<Typed>,
        guard: &StopGuard,
    ) -> Result<Ended, Failure> {
        let mut events = self.begin(joined).await?;
        if joined.is_marked_unread {
            self.client.mark_topic_unread(&self.topic, false).await?;
        }
        loop {
            let due = self.due();
            let step = tokio::select! {
                line = typed.recv(), if self.leaving_by.is_none() => Step::Typed(line),
                event = events.next() => Step::Event(Box::new(event)),
                ended = self.transfers.next() => Step::Transfer(Box::new(ended)),
                () = self.mailbox.changed() => Step::Mailbox,
                () = guard.asked() => Step::Signal,
                () = sleep_until(due.unwrap_or_else(Instant::now)), if due.is_some() => Step::Due,
            };
            self.drop_ended_posts().await?;
            if let Some(ended) = self.handle(step).await? {
                return self.end(ended).await;
            }
            if self.output.is_gone() {
                return self.end(Ended::Left).await;
            }
        }
    }

    /// Prints the topic, the user's identity and the state of discovery, and then the stored
    /// history.
    async fn begin(&mut self, joined: &TopicView) -> Result<TopicEvents, Failure> {
        let is_newcomer = joined.posts == 0;
        let events = self.client.subscribe(&self.topic).await?;
        self.remark_plainly(&render::topic_intro(joined));
        self.remark_plainly(&render::identity_intro(
            self.client.author(),
            &self.client.profile().home,
        ));
        let explain = self.client.explain(&self.topic).await?;
        self.remark(&render::looking(&explain.sources));
        for line in coming_back::lines(&self.client, joined).await {
            self.remark(&line);
        }
        self.show_community().await;
        if is_newcomer {
            self.arrivals.expect_first_page();
        }
        self.is_talk = joined.talk.is_some();
        self.first_messages = FirstMessages::among_newest(posts::HISTORY_SHOWN, joined);
        self.first_messages.update(joined);
        self.show_history(is_newcomer).await?;
        self.show_first_messages(joined).await?;
        for peer in explain.peers {
            self.meet(&peer);
        }
        self.tell_members();
        self.show_key_requests().await;
        self.mailbox.listen(&self.client, joined).await;
        self.show_notices().await;
        Ok(events)
    }

    async fn show_key_requests(&mut self) {
        for notice in self.key_requests.news(&self.client).await {
            self.remark(&notice);
        }
    }

    /// Marks the posts that were shown as read.
    async fn mark_read(&self) -> Result<(), Failure> {
        let Some(newest) = self.newest.filter(|_| !self.output.is_gone()) else {
            return Ok(());
        };
        let marking = async {
            let mut seen = Vec::from_iter(self.shown.last().take(LISTED_POSTS_MIN));
            if self.client.topic(&self.topic).await?.late > 0 {
                let late = self.client.late_posts(&self.topic, PAGE_POSTS_MAX).await?;
                seen.extend(late.iter().map(|post| post.event.id()));
                seen.retain(|id| self.shown.holds(*id));
            }
            self.client
                .mark_seen(&self.topic, newest.id, Some(seen))
                .await
        };
        match marking.await {
            // The node no longer knows a topic that the user has left.
            Err(failure) if self.has_left && failure.code == Code::NotJoined => Ok(()),
            // The newest post has disappeared, or is an own message that waits for its direct
            // message to open.
            Err(failure) if failure.code == Code::NoEvent => Ok(()),
            marked => marked,
        }
    }

    async fn handle(&mut self, step: Step) -> Result<Option<Ended>, Failure> {
        match step {
            Step::Signal | Step::Typed(Some(Typed::Interrupt)) => {
                return Ok(Some(Ended::Interrupted));
            }
            Step::Typed(Some(Typed::Line(line))) => return self.take_line(&line).await,
            Step::Typed(Some(Typed::Tab(typed))) => self.complete(&typed),
            Step::Typed(Some(Typed::NotText(why))) => self.refuse(&input::not_text(why)),
            Step::Typed(Some(Typed::End) | None) if self.has_commands => {
                return Ok(Some(Ended::Left));
            }
            Step::Typed(Some(Typed::End) | None) => {
                self.leaving_by = Some(Instant::now() + HAND_OVER_MAX);
            }
            Step::Event(event) => match *event {
                None if self.has_left => {
                    self.remark(&say!(
                        "you left #{topic}",
                        "#{topic} から退出しました",
                        topic = self.topic
                    ));
                    return Ok(Some(Ended::Left));
                }
                Some(event) => self.take_event(event).await?,
                None => return Err(Failure::closed()),
            },
            Step::Transfer(ended) => self.finish_transfer(*ended),
            Step::Mailbox => self.show_notices().await,
            Step::Due => self.take_due().await?,
        }
        let has_time_left = self.leaving_by.is_none_or(|by| Instant::now() < by);
        let is_done = self.leaving_by.is_some() && (self.own.are_handed_over() || !has_time_left);
        Ok(is_done.then_some(Ended::Left))
    }

    async fn end(&mut self, ended: Ended) -> Result<Ended, Failure> {
        for news in self.members.take_all() {
            self.notify(news);
        }
        self.end_transfers().await;
        self.show_arrivals().await?;
        self.mark_read().await?;
        for (event, people) in self.own.take_all() {
            self.show_later_state(&event, people);
        }
        if let Some(remark) = self.own.what_is_open() {
            self.output.complain(&remark);
        }
        if !self.has_left {
            self.output.complain(&say!(
                "you stay a member of #{topic}; to leave it: kukuri topic leave {argument}",
                "#{topic} への参加は続きます。退出するには: kukuri topic leave {argument}",
                topic = self.topic,
                argument = argument(&self.topic.name)
            ));
        }
        if ended == Ended::Left && self.refused > 0 && !self.has_commands {
            let n = render::grouped(self.refused);
            let lines = if self.refused == 1 { "line" } else { "lines" };
            let message = words!(
                "{n} {lines} could not be sent",
                "{n} 行を送信できませんでした"
            );
            return Err(Failure::new(Code::LinesRefused, message));
        }
        Ok(ended)
    }

    async fn take_line(&mut self, line: &str) -> Result<Option<Ended>, Failure> {
        let text = line.trim();
        if text.is_empty() {
            return Ok(None);
        }
        if self.has_commands {
            // A failure loses only the hint to the members that the user is active.
            let _ = self.client.set_active(true).await;
        }
        if self.late_line.take().as_deref() == Some(text) {
            self.client.trust_clock(&self.topic).await?;
        }
        if !self.has_commands {
            self.post(line, line).await?;
        } else if let Some(kind) = self.hold_back(text) {
            let failure = Failure::secret_in_post(kind);
            self.output.complain(failure::shown(&failure).trim_end());
            self.remark(&say!(
                "to give it to everybody in #{topic}, send the same line again",
                "#{topic} の全員に渡してよければ、同じ行をもう一度送ってください",
                topic = self.topic
            ));
        } else if let Some(rest) = text.strip_prefix("//") {
            self.post(&format!("/{rest}"), line).await?;
        } else if text.starts_with('/') {
            return Ok(self.command(text).await);
        } else {
            self.post(line, line).await?;
        }
        Ok(None)
    }

    /// Returns the kind of secret that a typed line contains, unless the user sends that line for
    /// the second time in a row.
    fn hold_back(&mut self, text: &str) -> Option<SecretKind> {
        let is_repeated = self.held_back.take().as_deref() == Some(text);
        let kind = SecretKind::in_text(text).filter(|_| !is_repeated)?;
        self.held_back = Some(text.to_owned());
        Some(kind)
    }

    /// Posts a line. An error that concerns only this post is printed. If the database accepts no
    /// posts, a piped chat ends, because it would otherwise lose its lines one by one.
    async fn post(&mut self, text: &str, typed: &str) -> Result<(), Failure> {
        let timer_ms = self.shown_timer_ms();
        let posted = self
            .client
            .publish_with_timer(&self.topic, text, None, Vec::new(), timer_ms)
            .await;
        match posted {
            Ok(posted) => {
                self.show_own(posted);
                self.look_for_first_messages().await
            }
            Err(failure) => {
                let is_about_the_post =
                    matches!(failure.code, Code::TooLong | Code::Empty | Code::Refused);
                if !is_about_the_post && !self.has_commands {
                    return Err(failure);
                }
                self.refuse(&failure);
                self.restore_refused_line(&failure, typed).await;
                Ok(())
            }
        }
    }

    /// Says why a line was not posted.
    fn refuse(&mut self, failure: &Failure) {
        self.refused += 1;
        self.output.complain(failure::shown(failure).trim_end());
    }

    async fn take_event(&mut self, event: TopicEvent) -> Result<(), Failure> {
        match event {
            TopicEvent::Post { post, arrival } => {
                let is_history = arrival == Arrival::Fetched || self.is_late(&post.event);
                if is_history || self.arrivals.must_wait(arrival) {
                    self.arrivals.add(post, Instant::now());
                } else {
                    let topic = &self.topic;
                    let post = read_again(&self.client, topic, post).await;
                    learn(&self.client, topic, [&post], &mut self.render).await?;
                    self.show_post(&post);
                }
            }
            // The node also uses this event for a request for a new key, and for the first messages
            // of a direct message.
            TopicEvent::PostChanged { id } if !self.shown.holds(id) => {
                self.show_key_requests().await;
                self.look_for_first_messages().await?;
            }
            TopicEvent::PostChanged { id } => self.record_change(id),
            // The chat does not show the key-value store.
            TopicEvent::Entry { .. } => {}
            TopicEvent::Profile { author } => {
                self.learn_name(&author);
                for news in self.members.rename(&author) {
                    self.notify(news);
                }
            }
            TopicEvent::PostState { id, state } => self.record_state(id, state).await,
            TopicEvent::PeerJoined {
                peer,
                found_by,
                after_ms,
                search_ms,
            } => {
                // If the list cannot be read, announce the peer without a name.
                let peers = self.client.peers(&self.topic).await.unwrap_or_default();
                match peers.iter().find(|view| view.id == peer) {
                    Some(view) => self.meet(view),
                    None => self.add_member(
                        peer,
                        None,
                        MemberArrival {
                            found_by,
                            after_ms: search_ms.unwrap_or(after_ms),
                            path: None,
                        },
                    ),
                }
                self.tell_members();
            }
            TopicEvent::PeerAuthor { peer, author } => {
                self.learn_name(&author);
                if let Some(news) = self.members.prove(peer, author) {
                    self.notify(news);
                }
            }
            TopicEvent::PeerLeft { peer } => {
                // Show their messages before the news that they have gone.
                self.show_arrivals().await?;
                let (author, untold) = self.members.remove(peer);
                if let Some(arrival) = untold {
                    self.notify(News::Came(author.clone(), arrival));
                }
                let who = self.render.person(author.as_ref());
                self.remark(&render::peer_left(&who, self.members.count()));
            }
            TopicEvent::State {
                state: ConnectionState::Alone,
            } => self.show_alone().await?,
            TopicEvent::State { .. } => {}
            TopicEvent::Fetched { peer, new } => {
                if new > 0 {
                    let who = self.who(peer);
                    self.remark(&render::fetched(&who, new));
                }
                self.arrivals.are_complete(Instant::now());
            }
            TopicEvent::Progress { peer, fetched, of } if of >= PROGRESS_FROM => {
                let progress = render::progress(&self.who(peer), fetched, of);
                self.output.show_progress(&self.render.remark(&progress));
            }
            TopicEvent::Storage { stalled } => self.remark(&render::storage(stalled)),
            TopicEvent::Member { author, change } => {
                for news in self.members.add_change(&author, change, Instant::now()) {
                    self.notify(news);
                }
            }
            TopicEvent::UnknownTo { author } => {
                let author = crate::references::tell_apart(&self.client, &author).await;
                self.remark(&render::unknown_to(&author));
            }
            TopicEvent::Invited { author } => self.remark(&render::invited(&author)),
            TopicEvent::Standing { standing } => self.remark(&language::standing(standing)),
            TopicEvent::Progress { .. }
            | TopicEvent::File { .. }
            | TopicEvent::Operation { .. }
            | TopicEvent::Read => {}
            // The topic was renamed.
            TopicEvent::TopicJoined => self.topic = self.client.topic(&self.topic).await?.named(),
            TopicEvent::TopicLeft => self.has_left = true,
            TopicEvent::Newcomers => self.community.record_newcomer(),
            TopicEvent::Community | TopicEvent::Resync => {
                self.show_community().await;
                self.catch_up().await?;
            }
        }
        Ok(())
    }

    async fn take_due(&mut self) -> Result<(), Failure> {
        let now = Instant::now();
        if self.alone_at.is_some_and(|at| at <= now) {
            self.show_alone().await?;
        }
        for news in self.members.take_due(now) {
            self.notify(news);
        }
        if self.arrivals.due().is_some_and(|due| due <= now) {
            self.show_arrivals().await?;
        }
        if self.changed_at.is_some_and(|at| at <= now) {
            self.show_changes().await?;
        }
        if self.mark_read_at.take_if(|at| *at <= now).is_some() {
            // A full disk must not end the chat. When the chat ends, it marks the posts again and
            // reports any failure.
            let _ = self.mark_read().await;
        }
        if self.community.count_at.is_some_and(|at| at <= now) {
            self.show_community().await;
        }
        if self.clock.due() <= now {
            self.show_clock().await?;
        }
        for (event, people) in self.own.take_settled(now) {
            self.show_later_state(&event, people);
        }
        Ok(())
    }

    fn due(&self) -> Option<Instant> {
        let dues = [
            self.arrivals.due(),
            self.members.due(),
            self.changed_at,
            self.mark_read_at,
            self.community.count_at,
            self.own.next_settled(),
            self.alone_at,
            Some(self.clock.due()),
            self.leaving_by,
        ];
        dues.into_iter().flatten().min()
    }

    async fn show_alone(&mut self) -> Result<(), Failure> {
        if self.alone_at.take().is_some() {
            let explain = self.client.explain(&self.topic).await?;
            self.remark(&render::alone(&explain.sources, self.mailbox.is_on));
            self.show_clock().await?;
        }
        Ok(())
    }

    /// Prints any new warning about this machine's clock, or about a copy of this profile.
    async fn show_clock(&mut self) -> Result<(), Failure> {
        let topic = self.client.topic(&self.topic).await?;
        if let Some(line) = self.clock.news(&topic.clock) {
            self.remark(&line);
        }
        if !self.is_copy_told
            && let Some(other) = self.client.status().await?.other_copy
        {
            self.is_copy_told = true;
            self.remark(&render::other_copy(&other));
        }
        Ok(())
    }

    /// Records a person's name, and prints the notices that were waiting for it.
    fn learn_name(&mut self, author: &AuthorView) {
        self.render.seen.name(author);
        for news in self.members.release_changes(author) {
            self.notify(news);
        }
    }

    fn meet(&mut self, view: &PeerView) {
        if let Some(author) = &view.author {
            self.learn_name(author);
        }
        let arrival = MemberArrival {
            found_by: view.found_by,
            after_ms: view.search_ms.unwrap_or(view.found_after_ms),
            path: Some((view.path, view.rtt_ms)),
        };
        self.add_member(view.id, view.author.clone(), arrival);
    }

    fn add_member(&mut self, peer: PeerId, author: Option<AuthorView>, arrival: MemberArrival) {
        if self.members.add(peer, author, arrival, Instant::now()) {
            self.alone_at = None;
            self.clock.look_soon();
        }
    }

    fn tell_members(&mut self) {
        for news in self.members.take_due(Instant::now()) {
            self.notify(news);
        }
    }

    fn notify(&self, news: News) {
        self.remark(&match news {
            News::Came(author, arrival) => {
                let who = self.render.person(author.as_ref());
                render::peer_joined(&who, arrival.found_by, arrival.after_ms, arrival.path)
            }
            News::Known(author) => render::peer_known(&self.render.person(Some(&author))),
            News::Changed(author, change) => self.render.member_changed(&author, change),
        });
    }

    /// Returns the name to show for a peer.
    fn who(&self, peer: PeerId) -> String {
        self.render.person(self.members.author_of(peer))
    }

    /// Prints a remark of the program, dimmed.
    fn remark(&self, text: &str) {
        let rows = self.render.layout.remark(text, self.output.columns());
        self.output.print(&self.render.remark(&rows));
    }

    /// Prints a remark of the program in the colour of posts.
    fn remark_plainly(&self, text: &str) {
        let rows = self.render.layout.remark(text, self.output.columns());
        self.output.print(&rows);
    }
}

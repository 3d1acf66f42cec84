//! An own event on its way out of a one-shot command.
//!
//! Owns the wait for a member to receive it and for the mailbox, where the node was started for this command and
//! ends with it. Must never wait on a node that goes on running, unless the user requires a receipt.

use std::{cell::Cell, future::pending, time::Duration};

use kukuri_application::{
    catalogue::problems::MemberProblem,
    ports::PostState,
    views::{
        DeliveryView, EntryView, FileView, MailboxFiles, MailboxView, NamedTopic, PostView, Reach,
        Standing, TopicView,
    },
};
use kukuri_domain::{EventId, FileId, TopicRef};
pub use kukuri_node::client::Sent;
use kukuri_node::{
    Client, Failure,
    client::{
        Receipts,
        mailbox::{self, Needs},
    },
};
use kukuri_terminal::{
    coming_back::talk_warning,
    console::{Console, aside},
    delivery::{Delivery, in_the_mailbox, is_only_in_mailbox, mark_of_post},
    files,
    language::say,
    quoting::name_or_id,
    render,
};
use kukuri_wiring::Access;
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, timeout, timeout_at};

use super::{
    join_topics,
    waiting::{announced, stored_here},
};
use crate::args::FILE_WAIT_SECS;

/// How long a command waits by default for a member to receive an event.
pub const EVENT_WAIT_SECS: u64 = 10;

/// How often to check whether members refuse the event because of its time.
const CLOCK_EVERY: Duration = Duration::from_secs(1);

/// The longest wait for another clock before a disappearing message is written, and the interval of the checks.
const OTHER_CLOCK_WAIT: Duration = Duration::from_secs(3);
const OTHER_CLOCK_EVERY: Duration = Duration::from_millis(50);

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

/// Adds `is_in_mailbox` to the answer of a command, if its event is there.
pub fn with_deposit(mut answer: Value, delivery: Option<Delivery>) -> Value {
    if delivery.is_some_and(|it| it.people.is_in_mailbox) {
        answer["is_in_mailbox"] = json!(true);
    }
    answer
}

/// A topic in which something is about to be said.
pub struct Sending<'a> {
    access: &'a Access,
    client: &'a Client,
    topic: TopicRef,
    receipts: Receipts<'a>,
    /// How long to wait; nothing where a node runs that sends it later.
    wait: Duration,
    /// How long to wait for the mailbox, likewise.
    mailbox_wait: Duration,
    /// The topic when the command began.
    view: TopicView,
    /// The topic, if it is the user's notes.
    notes: Option<NamedTopic>,
    /// Whether the command fails unless another device confirms the event.
    requires_receipt: bool,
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
        join_topics(access).await?;
        let client = access.client();
        let receipts = client.watch_receipts(topic).await?;
        let view = client.topic(topic).await?;
        if let Some(warning) = talk_warning(client, &view).await {
            aside(&warning);
        }
        let with = view.talk.as_ref().map(|talk| talk.with.pubkey);
        let notes = (with == Some(client.author())).then(|| view.named());
        let has_receiver = match notes {
            Some(_) => client.own_devices().await?.devices.len() > 1,
            None => !mailbox::is_only_device(client, &view).await?,
        };
        let wait = if access.own_node().is_some() && has_receiver {
            wait
        } else {
            Duration::ZERO
        };
        Ok(Self {
            access,
            client,
            topic: topic.clone(),
            receipts,
            wait,
            mailbox_wait: mailbox::patience(wait),
            view,
            notes,
            requires_receipt: false,
        })
    }

    /// Waits briefly until a member or a mailbox has told its time, if the topic has a timer. The node refuses a
    /// message that a late clock would destroy, but one that was started for this command knows no other clock yet.
    pub async fn wait_for_other_clock(&self) {
        if self.view.timer.is_none() || self.view.clock.is_synchronised == Some(true) {
            return;
        }
        let has_other_clock = |view: TopicView| {
            let mut relays = view.mailbox.iter().flat_map(|mailbox| &mailbox.relays);
            view.clock.members > 0 || relays.any(|relay| relay.is_read)
        };
        let end = Instant::now() + self.wait.min(OTHER_CLOCK_WAIT);
        while Instant::now() < end
            && !self
                .client
                .topic(&self.topic)
                .await
                .is_ok_and(has_other_clock)
        {
            sleep(OTHER_CLOCK_EVERY).await;
        }
    }

    /// Waits for a receipt also where a node goes on running, or a mailbox has the event.
    pub fn require_receipt(&mut self, wait: Duration) {
        self.wait = wait;
        self.requires_receipt = true;
    }

    /// Checks that another device has the event and its files, if that is required.
    ///
    /// # Errors
    /// That of [`Receipts::check`].
    pub fn check_receipt<'f>(
        &self,
        state: PostState,
        files: impl IntoIterator<Item = &'f FileView>,
    ) -> Result<(), Failure> {
        if !self.requires_receipt {
            return Ok(());
        }
        Receipts::check(state, files).map_err(|failure| failure.hint(
            "do not send it again; keep a node running, or run kukuri sync later",
            "送り直す必要はありません。ノードを動かしておくか、あとで kukuri sync を実行してください",
        ))
    }

    /// Counts an earlier wait for a member against `--wait`.
    pub fn count_waited(&mut self, waited: Duration) {
        self.wait = self.wait.saturating_sub(waited);
    }

    /// Waits until somebody holds the event, and beside that until it is in the mailbox. Returns how far it has
    /// come, and its id, which is another one if an entry was written anew meanwhile.
    ///
    /// # Errors
    /// If this device has learnt meanwhile that it was removed from the topic, so that nobody will get the event.
    pub async fn deliver(
        &mut self,
        console: Console,
        sent: Sent,
        state: &mut PostState,
    ) -> Result<(EventId, Delivery), Failure> {
        self.deliver_with_files(console, sent, state, false).await
    }

    /// The same for an event that may have files.
    async fn deliver_with_files(
        &mut self,
        console: Console,
        sent: Sent,
        state: &mut PostState,
        has_files: bool,
    ) -> Result<(EventId, Delivery), Failure> {
        let id = Cell::new(sent.id());
        let client = self.client;
        let topic = self.topic.clone();
        let within = self.mailbox_wait;
        let has_mailbox = self.has_mailbox();
        let name = name_or_id(&self.view);
        let read_delivery =
            async |state| Delivery::of(client, &topic, id.get(), state, has_mailbox).await;
        if !has_mailbox || within.is_zero() {
            self.wait_for_holder(console, sent, &id, state).await;
            if !within.is_zero() && state.held_by == 0 {
                refuse_removed(client, &topic).await?;
            }
            if let Some(why) = self.find_blocked_mailbox() {
                console.remark(&why);
            }
            if let Some(mailbox) = mailbox::in_use(&self.view) {
                warn_of_mailbox(console, &name, mailbox);
            }
            return Ok((id.get(), read_delivery(*state).await));
        }
        let needs = Needs {
            has_files,
            requires_receipt: self.requires_receipt,
        };
        let view = self.view.clone();
        let is_post = matches!(sent, Sent::Post(_));
        let member = async {
            self.wait_for_holder(console, sent, &id, state).await;
            read_delivery(*state).await.people.reach == Reach::Everybody
        };
        let mut is_in_mailbox = false;
        let deposit = async {
            let deposit = client
                .wait_for_deposit(&view, || id.get(), needs, within)
                .await;
            is_in_mailbox = deposit.is_in_mailbox;
            // The mailbox may have brought this device's removal. Waiting for a member is then pointless.
            if !is_in_mailbox && refuse_removed(client, &topic).await.is_err() {
                return true;
            }
            let mut files = None;
            if is_in_mailbox && has_files {
                if is_post && uses_file_servers(&view) {
                    wait_for_file_servers(client, console, &topic, within).await;
                    files = read_delivery(PostState::default()).await.people.files;
                }
                if files != Some(MailboxFiles::InMailbox) {
                    console.remark(&in_the_mailbox());
                }
                if let Some(why) = files.and_then(render::mailbox::files_not_deposited) {
                    console.remark(&why);
                }
            }
            if let Some(mailbox) = &deposit.failed {
                console.remark(&render::mailbox::not_deposited(mailbox));
            }
            if let Some(mailbox) = &deposit.needed {
                warn_of_mailbox(console, &name, mailbox);
            }
            deposit.is_enough || files == Some(MailboxFiles::InMailbox) && !needs.requires_receipt
        };
        Box::pin(mailbox::wait_for_both(member, deposit)).await;
        let mut delivery = read_delivery(*state).await;
        delivery.people.is_in_mailbox |= is_in_mailbox;
        if !delivery.is_handed_over() {
            refuse_removed(client, &topic).await?;
        }
        Ok((id.get(), delivery))
    }

    /// Reads the mailbox anew after a write that it may leave out, so that the warning comes from the command that
    /// wrote. A command with a node of its own waits for the mailbox anyway.
    async fn recount_mailbox(&mut self) {
        if self.access.own_node().is_none()
            && let Some(mailbox) = mailbox::recount(self.client, &self.view).await
        {
            self.view.mailbox = Some(Box::new(mailbox));
        }
    }

    /// Waits until the file servers have deleted the files of a deleted post, if the node ends with this command.
    pub async fn wait_for_deletion_of_files(&self, console: Console) {
        if !self.mailbox_wait.is_zero() && uses_file_servers(&self.view) {
            wait_for_file_servers(self.client, console, &self.topic, self.mailbox_wait).await;
        }
    }

    fn has_mailbox(&self) -> bool {
        mailbox::in_use(&self.view).is_some()
    }

    /// Why a node that goes on running cannot use the mailbox at the moment. A new one has not tried yet.
    fn find_blocked_mailbox(&self) -> Option<String> {
        let mailbox = mailbox::in_use(&self.view).filter(|_| self.access.own_node().is_none());
        mailbox.and_then(render::mailbox::blocked)
    }

    /// Waits until somebody has said that they hold the event, and follows its state till then. Says
    /// so if members refuse it for its time. `id` follows an entry that is written anew.
    async fn wait_for_holder(
        &mut self,
        console: Console,
        sent: Sent,
        id: &Cell<EventId>,
        state: &mut PostState,
    ) {
        if state.held_by > 0 {
            return;
        }
        if self.wait.is_zero() {
            say_clock(self.client, &self.topic, console).await;
            return;
        }
        console.advise(&stored_here());
        let clock = async {
            sleep(CLOCK_EVERY).await;
            while !say_clock(self.client, &self.topic, console).await {
                sleep(CLOCK_EVERY).await;
            }
            pending().await
        };
        let held = self
            .receipts
            .wait_for_holder(sent, state, |new| id.set(new));
        tokio::select! {
            // It is stored all the same.
            _ = timeout(self.wait, held) => {}
            () = clock => {}
        }
    }

    /// Waits until another device has each of the files, and updates them. It shares the time with the wait for
    /// their event, which began at `began`.
    async fn wait_for_copies(&mut self, console: Console, began: Instant, files: &mut [FileView]) {
        let copied = self.receipts.wait_for_copies(files);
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
    /// [`deliver`](Self::deliver) does.
    ///
    /// # Errors
    /// Those of [`deliver`](Self::deliver).
    pub async fn follow_entry(
        &mut self,
        console: Console,
        entry: &mut EntryView,
    ) -> Result<EventId, Failure> {
        let began = Instant::now();
        let sent = Sent::Entry(entry.key.clone(), entry.revision);
        let has_file = entry.file.is_some();
        let value = entry.value.as_ref().or(entry.value_base64.as_ref());
        if mailbox::may_be_too_large(value.map_or(0, String::len)) {
            self.recount_mailbox().await;
        }
        let (id, _) = self
            .deliver_with_files(console, sent, &mut entry.state, has_file)
            .await?;
        if let Some(file) = entry.file.as_deref_mut() {
            self.wait_for_copies(console, began, std::slice::from_mut(file))
                .await;
        }
        Ok(id)
    }

    /// Waits until somebody holds a post, and says how far it has come.
    ///
    /// # Errors
    /// [`Failure`] when the output is closed, or a required receipt is missing.
    pub async fn finish_post(
        mut self,
        console: Console,
        mut post: PostView,
    ) -> Result<(), Failure> {
        if self.view.joining.is_some() {
            console.answer(&post, |_| render::joining::kept_message())?;
            return self.check_receipt(post.state, &post.files);
        }
        self.follow_post(console, &mut post).await?;
        let confirmed = self.check_receipt(post.state, &post.files);
        // This device may have heard of a timer while it waited. After a failure, the next `read` says so.
        if let Ok(read) = self.client.posts(&self.topic, vec![post.event.id()]).await {
            post.has_missed_timer = read.iter().any(|read| read.has_missed_timer);
        }
        if let Some(notes) = &self.notes {
            let answered = console.answer(&post, |post| match post.state.held_by {
                0 => say!("saved in {notes}", "{notes} に保存しました", notes = notes),
                _ => say!(
                    "saved in {notes}; another device of yours has it",
                    "{notes} に保存しました。自分の別のデバイスにも届きました",
                    notes = notes
                ),
            });
            if let Some(end) = console.render(post.author.pubkey).end_of(&post) {
                console.remark(&end);
            }
            return answered.and(confirmed);
        }
        answer_posted(console, &post, self.has_mailbox())?;
        if post.has_missed_timer
            && let Ok(view) = self.client.topic(&self.topic).await
        {
            for notice in render::timer::notices(&view) {
                console.remark(&notice);
            }
        }
        self.say_way_of_first_messages(console).await;
        if !post.delivery.is_some_and(has_files_in_mailbox) {
            let ids = post.files.iter().map(|file| file.id);
            warn_of_only_here(self.access, console, self.topic, ids).await;
        }
        confirmed
    }

    /// Says how a post travels in a talk that has not opened.
    async fn say_way_of_first_messages(&self, console: Console) {
        // The post is stored, also if the topic was left meanwhile.
        let Ok(view) = self.client.topic(&self.topic).await else {
            return;
        };
        let Some(talk) = view
            .talk
            .as_ref()
            .filter(|talk| !talk.is_over || talk.hold.is_some())
        else {
            return;
        };
        if let Some(hold) = talk.hold {
            console.remark(&render::hold(hold));
        } else if view.unopened_talk().is_some() {
            console.remark(&say!(
                "until the direct message opens, your messages go sealed through a private topic that you share",
                "ダイレクトメッセージが始まるまで、書いた内容は暗号化され、共通の非公開トピックを経由して送られます"
            ));
        }
        if let Some(line) = render::mailbox::opens_by_mailbox(&view) {
            console.remark(&line);
        }
    }

    /// Waits until somebody holds a post and its files, and then counts the people who have it.
    async fn follow_post(&mut self, console: Console, post: &mut PostView) -> Result<(), Failure> {
        let client = self.client;
        let topic = self.topic.clone();
        let id = post.event.id();
        let began = Instant::now();
        let has_files = !post.files.is_empty();
        if mailbox::may_be_too_large(post.event.content().len()) {
            self.recount_mailbox().await;
        }
        let (_, mut delivery) = self
            .deliver_with_files(console, Sent::Post(id), &mut post.state, has_files)
            .await?;
        if self.requires_receipt || !has_files_in_mailbox(delivery.people) {
            self.wait_for_copies(console, began, &mut post.files).await;
        }
        if has_files {
            delivery = Delivery::of(client, topic, id, post.state, delivery.has_mailbox).await;
        }
        if delivery.is_handed_over() {
            post.delivery = Some(delivery.people);
        }
        Ok(())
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
        let sending = Self::begin(access, &topic.into(), wait).await?;
        sending.see_off(console, sent).await
    }

    /// The same in this topic.
    ///
    /// # Errors
    /// Those of [`hand_over`](Self::hand_over).
    pub async fn see_off(mut self, console: Console, sent: Sent) -> Result<(), Failure> {
        let topic = self.topic.clone();
        let client = self.client;
        // The entry is the last of many, of which any may be too large.
        if matches!(sent, Sent::Entry(..)) {
            self.recount_mailbox().await;
        }
        // What is not shown any more, or was written over, needs nobody.
        let id = match sent {
            Sent::Post(id) => {
                if let Some(mut post) = client.posts(&topic, vec![id]).await?.pop() {
                    self.follow_post(console, &mut post).await?;
                }
                id
            }
            Sent::Entry(key, id) => {
                let found = client.entry(&topic, key).await?;
                match found.filter(|entry| entry.revision == id) {
                    Some(mut entry) => self.follow_entry(console, &mut entry).await?,
                    None => id,
                }
            }
        };
        let has_mailbox = self.has_mailbox();
        let delivery = Delivery::of(client, &topic, id, PostState::default(), has_mailbox).await;
        if is_only_in_mailbox(delivery.people)
            && let Some(mailbox) = mailbox::find(client, &topic).await
        {
            console.remark(&render::mailbox::last_deposited(&mailbox));
        }
        Ok(())
    }
}

fn uses_file_servers(topic: &TopicView) -> bool {
    let files = mailbox::in_use(topic).and_then(|it| it.files.as_ref());
    files.is_some_and(|it| it.is_accepted == Some(true) && !it.servers.is_empty())
}

fn has_files_in_mailbox(delivery: DeliveryView) -> bool {
    delivery.files == Some(MailboxFiles::InMailbox)
}

async fn wait_for_file_servers(
    client: &Client,
    console: Console,
    topic: &TopicRef,
    within: Duration,
) {
    let line = render::mailbox::waiting_for_file_servers();
    announced(console, line, mailbox::flush_files(client, topic, within)).await;
}

/// Says what was posted, and how far it has come.
pub fn answer_posted(
    console: Console,
    posted: &PostView,
    has_mailbox: bool,
) -> Result<(), Failure> {
    let state = posted.state;
    let people = posted.delivery.unwrap_or_default();
    console.answer(posted, |_| {
        let files = posted.files.iter().map(render::file_line);
        let delivery = Delivery {
            state,
            people,
            has_mailbox,
        };
        let delivery = if is_only_in_mailbox(people) {
            mark_of_post(&posted.event, people)
        } else {
            delivery.sentence()
        };
        let hidden_by = posted.hidden_by.as_ref();
        let outside = posted
            .role
            .and_then(|role| render::community::outside(role, hidden_by));
        let end = console.render(posted.author.pubkey).end_of(posted);
        let lines = files.chain([delivery]).chain(end).chain(outside);
        lines.collect::<Vec<_>>().join("\n")
    })
}

/// Fails if this device is known to be out of the topic.
async fn refuse_removed(client: &Client, topic: &TopicRef) -> Result<(), Failure> {
    // A topic that cannot be read gives no evidence of a removal.
    let standing = client.topic(topic).await.ok().and_then(|it| it.standing);
    if standing == Some(Standing::Out) {
        return Err(MemberProblem::NoLongerAMember.into());
    }
    Ok(())
}

fn warn_of_mailbox(console: Console, topic: &str, mailbox: &MailboxView) {
    for warning in render::mailbox::warnings_for_writer(topic, mailbox) {
        console.remark(&warning);
    }
}

/// Says what members say against this machine's clock; returns whether they do.
async fn say_clock(client: &Client, topic: &TopicRef, console: Console) -> bool {
    // A topic that was left meanwhile has no members.
    let clock = client.topic(topic).await.map(|view| view.clock);
    let dispute = clock.ok().filter(|clock| clock.dispute.is_some());
    let said = dispute.and_then(|clock| render::clock(&clock));
    if let Some(said) = &said {
        console.remark(said);
    }
    said.is_some()
}

//! `kukuri kv`
//!
//! Owns what the commands on entries have in common with the shell: [`KvTopic`], one topic with a
//! client and a place to print. Must never decide which write counts, and never show a value of
//! others on a terminal as it is.

mod alike;
mod deleting;
mod exchange;
mod exporting;
mod importing;
mod mirroring;
mod reading;
mod replacing;
mod value;
mod watching;

use std::time::{Duration, Instant};

use kukuri_application::{
    catalogue::problems::AttachmentProblem,
    engine::Condition,
    views::{AuthorView, EntryView, NamedTopic},
};
use kukuri_domain::{EntryKey, TopicRef};
use kukuri_node::{
    Client, Code, Failure,
    client::{
        EntryQuery, EntryWrite, Trust, Trusted, mailbox,
        syncing::{Basis, Patience, When},
    },
};
use kukuri_terminal::{
    asking::has_terminal,
    console::Console,
    delivery::Delivery,
    language::say,
    quoting,
    render::{self, Render},
};
use kukuri_wiring::Need;
use serde_json::{Value, json};

use super::{
    files::{attaching, download},
    progress,
    sending::{self, Sending},
    sync, with_client, with_node,
};
use crate::args::{
    DeletionArgs, DeliveryArgs, GetArgs, KvCommand, ProfileArgs, PutArgs, WriteSyncArgs,
};

pub use value::{LargeValue, Write, no_value, spool_input, write_of};

/// A command that reads many keys does not mention a sync that is this recent. It usually follows `kukuri sync` in a
/// cron job, whose standard error is mailed.
const RECENT_SYNC: Duration = Duration::from_secs(5 * 60);

/// Runs the command.
pub async fn run(args: &ProfileArgs, command: KvCommand) -> Result<(), Failure> {
    match command {
        KvCommand::Put {
            topic,
            put,
            dir: Some(folder),
            delivery,
        } => {
            let sync = WriteSyncArgs {
                wait: delivery.wait,
                require_receipt: delivery.require_receipt,
            };
            Box::pin(replacing::put_folder(args, &topic, &put, &folder, sync)).await
        }
        KvCommand::Put {
            topic,
            put,
            dir: None,
            delivery,
        } => self::put(args, &topic, &put, delivery).await,
        KvCommand::Revert {
            topic,
            key,
            to,
            sync,
        } => replacing::revert(args, &topic, &key, to, sync).await,
        KvCommand::Mirror { topic, mirror } => {
            Box::pin(mirroring::mirror(args, &topic, mirror)).await
        }
        KvCommand::Mirrors { topic, key, wait } => {
            mirroring::mirrors(args, &topic, &key, wait).await
        }
        KvCommand::Get { topic, get } => self::get(args, &topic, &get).await,
        KvCommand::List { topic, page } => {
            with_kv(args, &topic, async |kv| kv.list(page).await).await
        }
        KvCommand::Delete {
            topic,
            deletion,
            sync,
        } if deletion.prefix => deleting::run(args, &topic, &deletion, sync).await,
        KvCommand::Delete {
            topic,
            deletion,
            sync,
        } => {
            let delivery = DeliveryArgs {
                wait: sync.wait,
                require_receipt: sync.require_receipt,
            };
            written(args, &topic, deletion_of(&deletion)?.into(), delivery).await
        }
        KvCommand::Watch {
            topic,
            watch,
            following,
        } => watching::run(args, &topic, watch, &following).await,
        KvCommand::History { topic, history } => {
            with_kv(args, &topic, async |kv| kv.history(&history).await).await
        }
        KvCommand::Why { topic, key } => {
            let key = key_of(&key)?;
            with_kv(args, &topic, async |kv| kv.why(key).await).await
        }
        KvCommand::Import {
            topic,
            file,
            files,
            trust,
            sync,
        } => {
            importing::import(
                args,
                &topic,
                file.as_deref(),
                files.as_deref(),
                &trust,
                sync,
            )
            .await
        }
        KvCommand::Export {
            topic,
            prefix,
            files,
            writers,
        } => exporting::export(args, &topic, &prefix, files.as_deref(), &writers.trust).await,
    }
}

async fn get(args: &ProfileArgs, topic: &str, get: &GetArgs) -> Result<(), Failure> {
    let key = key_of(&get.key)?;
    let topic: TopicRef = topic.parse()?;
    let need = if get.fresh { Need::Node } else { Need::Read };
    let got = download::run(args, need, async |client, console| {
        let kv = KvTopic::open(client, console, &topic).await?;
        kv.refresh(get).await?;
        let got = kv.get(key, get, false).await;
        kv.with_age(got, Duration::ZERO).await
    });
    got.await.map(drop)
}

async fn put(
    args: &ProfileArgs,
    topic: &str,
    put: &PutArgs,
    delivery: DeliveryArgs,
) -> Result<(), Failure> {
    // What is wrong with the topic is said before anybody is asked for a value.
    topic.parse::<TopicRef>()?;
    written(args, topic, write_of(args, put).await?, delivery).await
}

/// Makes one write and says what became of it.
async fn written(
    args: &ProfileArgs,
    topic: &str,
    write: Write,
    delivery: DeliveryArgs,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    with_node(args, async |access, console| {
        let kv = KvTopic::open(access.client(), console, &topic).await?;
        kv.check_location(&write, has_terminal()).await?;
        let began = Instant::now();
        let wait = sending::wait_of(delivery.wait, write.file.is_some());
        let patience = Patience::of(delivery.wait, wait.as_secs());
        let beside_node = if is_conditional(&write.entry) {
            When::UnlessAlone
        } else {
            When::IfBehind
        };
        let when = exchange::when(access, delivery.require_receipt, beside_node);
        let basis = kv.sync_before(&write, when, patience).await?;
        // Both waits are for a member, so they share `--wait`.
        let waited = match basis {
            Basis::Unanswered => began.elapsed(),
            Basis::Unasked | Basis::Synced => Duration::ZERO,
        };
        let mut sending = Sending::begin(access, &topic, wait).await?;
        if delivery.require_receipt {
            sending.require_receipt(wait);
        }
        sending.count_waited(waited);
        let lacks_receipt = delivery.require_receipt && basis != Basis::Synced;
        let mut entry = match kv.write(write).await {
            // The members may have the key that was to be deleted.
            Err(failure) if failure.code == Code::NoEntry && lacks_receipt => {
                return Err(exchange::not_compared());
            }
            written => written?,
        };
        if sending.follow_entry(console, &mut entry).await? != entry.revision
            && let Some(again) = kv.client.entry(&topic, entry.key.clone()).await?
        {
            entry = again;
        }
        kv.answer_written(&entry).await?;
        sending::warn_of_only_here(
            access,
            console,
            &topic,
            entry.file.as_ref().map(|file| file.id),
        )
        .await;
        kv.warn_of_alike(&entry).await?;
        sending.check_receipt(entry.state, entry.file.as_deref())
    })
    .await
}

/// Runs a command that reads.
async fn with_kv<F>(args: &ProfileArgs, topic: &str, work: F) -> Result<(), Failure>
where
    F: AsyncFnOnce(KvTopic<'_>) -> Result<(), Failure>,
{
    let topic: TopicRef = topic.parse()?;
    with_client(args, Need::Read, async |access, console| {
        let kv = KvTopic::open(access.client(), console, &topic).await?;
        kv.with_age(work(kv.clone()).await, RECENT_SYNC).await
    })
    .await
}

/// A key as it was typed.
pub fn key_of(text: &str) -> Result<EntryKey, Failure> {
    EntryKey::new(text).map_err(Failure::from)
}

/// Whether the user named a revision that the write depends on.
pub fn is_conditional(write: &EntryWrite) -> bool {
    matches!(
        write.only_if,
        Some(Condition::Absent | Condition::Revision(_))
    )
}

/// A deletion, of this write alone if one is named.
pub fn deletion_of(deletion: &DeletionArgs) -> Result<EntryWrite, Failure> {
    let mut write = EntryWrite::delete(key_of(&deletion.key)?);
    if let Some(revision) = deletion.if_revision {
        write.only_if = Some(Condition::Revision(revision));
    }
    Ok(write)
}

/// One topic, to work on its entries.
#[derive(Clone)]
pub struct KvTopic<'a> {
    /// Who is asked.
    pub client: &'a Client,
    /// Where is printed.
    pub console: Console,
    /// In which topic.
    pub topic: NamedTopic,
    /// Whether this device uses a mailbox there.
    pub has_mailbox: bool,
}

impl<'a> KvTopic<'a> {
    /// # Errors
    /// [`Failure`] if nothing of the topic is here. A write also needs it to be joined.
    pub async fn open(
        client: &'a Client,
        console: Console,
        topic: &TopicRef,
    ) -> Result<Self, Failure> {
        let view = client.readable_topic(topic).await?;
        for warning in render::limit_warnings(&view.name, view.limits) {
            console.remark(&warning);
        }
        let topic = view.named();
        Ok(Self {
            client,
            console,
            topic,
            has_mailbox: mailbox::in_use(&view).is_some(),
        })
    }

    /// The check of the writers; `None` if the user has named none, and so believes every member.
    async fn trust(&self, trusted: &[Trusted]) -> Result<Option<Trust>, Failure> {
        if trusted.is_empty() {
            return Ok(None);
        }
        self.client.trust(&self.topic, trusted).await.map(Some)
    }

    /// Syncs with a member, if `--fresh` asks for it.
    pub async fn refresh(&self, get: &GetArgs) -> Result<(), Failure> {
        if !get.fresh {
            return Ok(());
        }
        let topic = (&self.topic).into();
        sync::before_read(self.client, self.console, topic, get.wait).await
    }

    /// Syncs with a member, if the write is a deletion or has a condition, and so depends on what is stored.
    pub async fn sync_before(
        &self,
        write: &Write,
        when: When,
        patience: Patience,
    ) -> Result<Basis, Failure> {
        let is_deletion = write.entry.value.is_none() && write.file.is_none();
        if !is_deletion && !is_conditional(&write.entry) {
            return Ok(Basis::Unasked);
        }
        let topic = (&self.topic).into();
        match sync::before_write(self.client, self.console, &topic, when, patience).await {
            // `kv put` stores its value whatever the network does.
            Err(failure) if failure.code == Code::Network && !is_deletion => {
                self.console.warn(&say!(
                    "the sync was cut off, so kukuri compares with what has arrived so far",
                    "同期が途中で切れたので、これまでに届いた内容と比べます"
                ));
                Ok(Basis::Unasked)
            }
            basis => basis,
        }
    }

    /// Passes on the result of a read. If no node is running, it says how old the last sync is, unless that is less
    /// than `recent`.
    async fn with_age<T>(&self, read: Result<T, Failure>, recent: Duration) -> Result<T, Failure> {
        if self.client.has_node() {
            return read;
        }
        let age = match self.client.sync_age_ms(&self.topic).await {
            Ok(Some(ms)) if Duration::from_millis(ms) < recent => return read,
            Ok(age_ms) => render::sync_age(
                &self.topic.name,
                age_ms,
                self.console.is_terminal || read.is_err(),
            ),
            // A topic that was left gets no newer values.
            Err(_) => return read,
        };
        match read {
            Ok(_) if self.console.is_json => self.console.warn(&age),
            Ok(_) => self.console.remark(&age),
            Err(failure) if failure.code == Code::NoEntry => return Err(failure.detail(age)),
            Err(_) => {}
        }
        read
    }

    /// Asks before a value leaves that says where it was taken. Unless `may_ask`, it refuses.
    pub async fn check_location(&self, write: &Write, may_ask: bool) -> Result<(), Failure> {
        for value::Inspection {
            file,
            name,
            is_required,
        } in &write.to_inspect
        {
            match self.client.inspect_file(&file.path, false).await {
                Ok(found) if found.has_location => {}
                Err(failure) if *is_required => return Err(failure),
                // The node refuses an empty file too, which is a fine value.
                _ => continue,
            }
            let name = quoting::quoted(name);
            if !may_ask || !attaching::allows_location(&name).await? {
                return Err(Failure::from(AttachmentProblem::LocationInFile { name }).hint(
                    "a value is stored byte for byte; add --with-location to store the location too",
                    "値はそのまま保存されます。撮影場所ごと保存するなら --with-location を付けてください",
                ));
            }
        }
        Ok(())
    }

    /// Makes one write.
    pub async fn write(&self, write: Write) -> Result<EntryView, Failure> {
        let Write {
            entry: write, file, ..
        } = write;
        if let Some(file) = file {
            let EntryWrite {
                key,
                ttl_ms,
                only_if,
                ..
            } = write;
            let writing =
                self.client
                    .write_file_entry(&self.topic, key, &file.path, ttl_ms, only_if);
            return progress::copying(self.console, file.bytes, writing).await;
        }
        let written = self.client.write_entries(&self.topic, vec![write]).await?;
        let only = written.into_iter().next();
        only.ok_or_else(Failure::closed)
    }

    /// Says what was written, and how far it has come.
    pub async fn answer_written(&self, entry: &EntryView) -> Result<(), Failure> {
        let id = entry.revision;
        let delivery =
            Delivery::of(self.client, &self.topic, id, entry.state, self.has_mailbox).await;
        let answer = sending::with_deposit(self.with_topic(entry), Some(delivery));
        self.console
            .answer(&answer, |_| render::entry_written(entry, delivery))
    }

    /// Passes the entries whose keys begin with `prefix` and come after `after` to `take`, page by page.
    async fn each_page<F>(
        &self,
        prefix: &str,
        mut after: Option<EntryKey>,
        mut take: F,
    ) -> Result<(), Failure>
    where
        F: AsyncFnMut(Vec<EntryView>) -> Result<(), Failure>,
    {
        loop {
            let query = EntryQuery {
                topic: (&self.topic).into(),
                prefix: prefix.to_owned(),
                after,
                limit: kukuri_node::client::PAGE_ENTRIES_MAX,
                containing: String::new(),
            };
            let page = self.client.entries(&query).await?;
            take(page.entries).await?;
            match page.next {
                Some(next) => after = Some(next),
                None => return Ok(()),
            }
        }
    }

    /// An entry as JSON has it.
    fn with_topic(&self, entry: &EntryView) -> Value {
        let mut form = json!(entry);
        form["topic"] = json!(self.topic.name);
        form
    }

    /// Lines for the reader, who learns the names of these people.
    async fn render(
        &self,
        authors: impl IntoIterator<Item = &AuthorView>,
    ) -> Render<chrono::Local> {
        let mut render = self.console.render(self.client.author());
        for author in authors {
            render.seen.name(author);
        }
        kukuri_terminal::references::mark_names(self.client, &mut render).await;
        render
    }
}

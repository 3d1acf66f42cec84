//! Decides which files to download, and puts them into the `queue`: because the user asks, or `policy` allows it.
//!
//! A file is considered when its event is stored, when its post appears on the screen, and when its author asks for
//! more copies. A *use* (`FileUse`) is one event's reference to one file, and a *wanted* file is one that is marked for
//! download. Somebody else's file that is fetched automatically in a public topic stays *hidden*, so that no preview
//! shows it, until its post is on the screen and its author is no stranger.
//!
//! Must never download a file that the user has forgotten (removed for good). Unless the user asks, it must not
//! download the overwritten value of a key-value entry, a file whose download the user has stopped, or somebody else's
//! file that was evicted. Only a private file comes back by itself, once no quota is set that would evict it again.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
    time::Duration,
};

use kukuri_domain::{AuthorId, FileId, TopicId, circle::Circle, topic::Visibility};
use kukuri_protocol::json::record_key;
use tokio::{
    sync::OnceCell,
    time::{sleep, timeout},
};

use super::{
    Fetch, Files, RETRY_DELAY,
    policy::{self, Conditions, DailyBudget, Origin, Trigger},
    queue::Priority,
};
use crate::{
    Failure,
    engine::contacts,
    ports::{
        FileChange, FileKey, FileStatus, FileUse, FileUseQuery, RecordKey, Route, UsedBy,
        circles::{Founders, read_circle},
    },
    use_cases::account::preferences::Reader,
    views::TopicEvent,
};

/// The number of uses that are read and considered in one batch.
const PAGE_USES: u32 = 256;

/// The interval at which a metered or relayed connection is checked again, while files wait for a better one.
const COSTLY_RECHECK: Duration = Duration::from_secs(10);

/// The record of what was fetched automatically today. If it is damaged, it is dropped and the count starts again.
const BUDGET: RecordKey<DailyBudget> = record_key("files/budget").expendable();

/// How far the stored events have been considered.
#[derive(Default)]
pub(super) struct Arrivals {
    /// The sequence number of the last use that was considered.
    sequence: u64,
    /// The uses that wait for a connection that is neither metered nor over a public relay.
    postponed: BTreeMap<TopicId, Vec<FileUse>>,
    /// The topics whose files were skipped because the user had left them.
    left: BTreeSet<TopicId>,
}

/// The user's relation to authors, read at most once and only if a public topic needs it.
#[derive(Default)]
struct Origins {
    people: OnceCell<BTreeMap<AuthorId, Origin>>,
    /// The approved people of each moderated public topic, that is, each one in which the user follows a founder.
    circles: OnceCell<BTreeMap<TopicId, Arc<Circle>>>,
}

impl Files {
    /// Queues a file that the user asks for, with the highest priority. The caller has marked it with `Library::want`.
    pub(crate) async fn fetch(&self, key: FileKey) {
        self.queue.push(key, Priority::Asked);
        self.announce(&[key]).await;
    }

    /// Handles files that have appeared on the screen: queues those that the policy allows, and unhides them if it may.
    pub(crate) async fn look_at(&self, keys: &[FileKey]) -> Result<(), Failure> {
        let uses = self.unmuted_uses(keys).await?;
        self.consider(uses.clone(), Trigger::View).await?;
        self.unhide(keys, &uses).await
    }

    /// Unhides those of the files that somebody other than a stranger has posted.
    async fn unhide(&self, keys: &[FileKey], uses: &[FileUse]) -> Result<(), Failure> {
        let records = self.ports.store.file_records(keys.to_vec()).await?;
        let origins = Origins::default();
        let mut shown = Vec::new();
        for record in records.iter().filter(|record| record.is_hidden) {
            for named in uses.iter().filter(|named| named.key == record.key) {
                let origin = self.origin(named, false, &origins).await?;
                if !matches!(origin, Origin::Stranger | Origin::Outsider) {
                    shown.push(record.key);
                    break;
                }
            }
        }
        let changes = shown.iter().map(|key| (*key, FileChange::Unhide));
        self.library.change(changes.collect()).await?;
        self.announce(&shown).await;
        Ok(())
    }

    /// Queues a file whose bytes were lost, in each topic whose record is marked for download again.
    pub(crate) async fn requeue(&self, file: FileId) -> Result<(), Failure> {
        let records = self.ports.store.all_file_records(Some(file.hash())).await?;
        records.iter().for_each(|record| self.queue.resume(record));
        Ok(())
    }

    /// Considers the files of every stored event once: at the start, and then as they come.
    pub(super) async fn follow_arrivals(&self) {
        let arrived = self.woken_by(|_, event| match event {
            TopicEvent::Post { post, .. } => !post.files.is_empty(),
            TopicEvent::Entry { entry } => entry.file.is_some(),
            TopicEvent::PostChanged { .. } | TopicEvent::TopicJoined | TopicEvent::Resync => true,
            _ => false,
        });
        loop {
            match self.consider_arrivals().await {
                Ok(false) => arrived.notified().await,
                // An arrival and the timeout are both reasons to look again.
                Ok(true) => drop(timeout(COSTLY_RECHECK, arrived.notified()).await),
                Err(failure) => {
                    tracing::debug!(why = %failure.in_one_line(), "failed to look at new files");
                    sleep(RETRY_DELAY).await;
                }
            }
        }
    }

    /// Considers the uses that are new, and those that have waited for a cheap connection. Returns whether some
    /// still wait.
    pub(super) async fn consider_arrivals(&self) -> Result<bool, Failure> {
        let mut arrivals = self.arrivals.lock().await;
        // The user has rejoined a topic whose files were skipped, so go through all uses again from the start.
        if arrivals
            .left
            .iter()
            .any(|id| self.engine.topic(id).is_some())
        {
            *arrivals = Arrivals::default();
        }
        for topic in Vec::from_iter(arrivals.postponed.keys().copied()) {
            if !self.is_costly(topic).await {
                for uses in arrivals.postponed[&topic].chunks(PAGE_USES as usize) {
                    // They may have been deleted or overwritten meanwhile.
                    let keys = Vec::from_iter(uses.iter().map(|named| named.key));
                    let uses = self.unmuted_uses(&keys).await?;
                    self.consider(uses, Trigger::Arrival).await?;
                }
                arrivals.postponed.remove(&topic);
            } else if !self.is_metered().await {
                // A file that has come to a file server needs no public relay.
                let waiting = arrivals.postponed.entry(topic).or_default();
                let uploaded = self.filter_uploaded(topic, waiting).await?;
                let keys = Vec::from_iter(uploaded.iter().map(|(named, _)| named.key));
                if !keys.is_empty() {
                    let uses = self.unmuted_uses(&keys).await?;
                    self.consider(uses, Trigger::Arrival).await?;
                    waiting.retain(|named| !keys.contains(&named.key));
                }
            }
        }
        loop {
            let query = FileUseQuery::After {
                sequence: arrivals.sequence,
                limit: PAGE_USES,
            };
            let mut uses = self.ports.store.file_uses(query).await?;
            let Some(last) = uses.last().map(|named| named.sequence) else {
                return Ok(!arrivals.postponed.is_empty());
            };
            self.remove_muted(&mut uses).await?;
            let considered = self.consider(uses, Trigger::Arrival).await?;
            arrivals.left.extend(considered.left);
            for named in considered.postponed {
                let of_topic = arrivals.postponed.entry(named.key.topic);
                of_topic.or_default().push(named);
            }
            arrivals.sequence = last;
        }
    }

    /// Returns whether the user has left the topic. If so, it notes that, so that its files are considered again after
    /// a rejoin.
    pub(super) async fn is_left(&self, topic: TopicId) -> Result<bool, Failure> {
        // Hold the lock during the read, so that a join in between is not missed.
        let mut arrivals = self.arrivals.lock().await;
        let is_left = self.ports.book.joined_topic(topic).await?.is_none();
        arrivals.left.extend(is_left.then_some(topic));
        Ok(is_left)
    }

    /// Returns the files of a topic that wait for a connection that is neither metered nor over a public relay.
    pub(super) async fn postponed(&self, topic: TopicId) -> BTreeSet<FileId> {
        let arrivals = self.arrivals.lock().await;
        let uses = arrivals.postponed.get(&topic).into_iter().flatten();
        uses.map(|named| named.key.file).collect()
    }

    /// The uses of these files, without those that [`remove_muted`](Self::remove_muted) removes.
    pub(super) async fn unmuted_uses(&self, keys: &[FileKey]) -> Result<Vec<FileUse>, Failure> {
        let mut uses = Vec::new();
        for key in keys {
            uses.extend(self.ports.store.file_uses(FileUseQuery::Of(*key)).await?);
        }
        self.remove_muted(&mut uses).await?;
        Ok(uses)
    }

    /// Removes the uses by muted authors.
    ///
    /// A device that is set to fetch everything of private topics is an archive for all their members, so it ignores
    /// its own user's mutes there.
    pub(super) async fn remove_muted(&self, uses: &mut Vec<FileUse>) -> Result<(), Failure> {
        let muted = self.ports.store.muted().await?;
        let archived = match self.library.settings.fetch {
            Fetch::Private if !muted.is_empty() => self.library.private_topics().await?,
            _ => BTreeSet::new(),
        };
        uses.retain(|named| !muted.contains(&named.author) || archived.contains(&named.key.topic));
        Ok(())
    }

    /// Applies the policy to these uses, and marks and queues the files that it allows.
    pub(super) async fn consider(
        &self,
        uses: Vec<FileUse>,
        trigger: Trigger,
    ) -> Result<Considered, Failure> {
        // Hold the library's lock, so that the user cannot remove a file for good between the check below and the
        // writing of its record.
        let _adding = self.library.gate.read().await;
        let keys = Vec::from_iter(uses.iter().map(|named| named.key));
        let records = self.ports.store.file_records(keys.clone()).await?;
        let records = BTreeMap::from_iter(records.iter().map(|record| (record.key, record)));
        let forgotten = self.library.forgotten_among(&keys).await?;
        let me = self.ports.identity.author();
        let origins = Origins::default();
        let private = OnceCell::new();
        let mut topics = BTreeMap::new();
        let mut considered = Considered::default();
        let mut changes = Vec::new();
        let mut queued = Vec::new();
        for named in uses {
            let key = named.key;
            let record = records.get(&named.key);
            let is_own = named.author == me;
            // Whether the policy has yet to decide on this file.
            let is_new = match record.map(|record| record.status) {
                None => !forgotten.contains(&key.file.hash()),
                // Fetch the user's own file again, which only older versions of kukuri evicted. So it is with a private
                // file while no quota is set.
                Some(FileStatus::Evicted) => {
                    is_own
                        || self.library.settings.bytes_max.is_none()
                            && !named.is_overwritten
                            && private
                                .get_or_try_init(|| self.library.private_topics())
                                .await?
                                .contains(&key.topic)
                }
                Some(FileStatus::Stopped) => false,
                // The file is here or already marked. Queue a marked one again, which may raise its priority.
                Some(status) => {
                    if considered.heeded.insert(key) && status == FileStatus::Wanted {
                        queued.push(key);
                    }
                    false
                }
            };
            if is_new && !named.is_overwritten && !considered.heeded.contains(&key) {
                let topic = match topics.get(&key.topic) {
                    Some(topic) => *topic,
                    None => self.conditions(key.topic).await?,
                };
                topics.insert(key.topic, topic);
                let Some(topic) = topic else {
                    considered.left.insert(key.topic);
                    continue;
                };
                match self.admit(&named, trigger, topic, &origins).await? {
                    Admission::Now => {
                        changes.extend(self.wants(&named, trigger, topic));
                        considered.heeded.insert(key);
                        queued.push(key);
                    }
                    Admission::WhenCheap => considered.postponed.push(named),
                    Admission::Never => {}
                }
            }
            // Mark a file that the user has posted, perhaps on another device, as their own. That protects it from
            // eviction.
            let has_record = record.is_some() || considered.heeded.contains(&key);
            if is_own && has_record && !record.is_some_and(|record| record.is_own) {
                changes.push((key, FileChange::Own));
            }
        }
        self.library.change(changes).await?;
        let priority = match trigger {
            Trigger::View => Priority::Viewed,
            Trigger::Arrival | Trigger::Keep => Priority::Background,
        };
        for key in queued {
            self.queue.push(key, priority);
        }
        Ok(considered)
    }

    /// Returns the changes that mark a file's record for an automatic download.
    fn wants(
        &self,
        named: &FileUse,
        trigger: Trigger,
        topic: Conditions,
    ) -> impl Iterator<Item = (FileKey, FileChange)> + use<> {
        // Date the file by its event, not by its arrival. Eviction goes by this time, so of a history that exceeds the
        // quota, the newest files stay.
        let at = match trigger {
            Trigger::View => self.library.now(),
            Trigger::Arrival | Trigger::Keep => self.library.now().min(named.event.at()),
        };
        let want = if topic.is_private || named.author == self.ports.identity.author() {
            FileChange::Want(at)
        } else {
            FileChange::WantHidden(at)
        };
        // Exempt profile and topic photos from eviction, because the user has no way to ask for one again.
        let keep = (named.by == UsedBy::Photo).then_some(FileChange::Keep(true));
        let key = named.key;
        let changes = [want].into_iter().chain(keep);
        changes.map(move |change| (key, change))
    }

    /// Decides whether a file is fetched now, later or not at all.
    ///
    /// If it is fetched now from somebody else in a public topic, it counts against the daily budget, except on a
    /// device that fetches everything.
    async fn admit(
        &self,
        named: &FileUse,
        trigger: Trigger,
        topic: Conditions,
        origins: &Origins,
    ) -> Result<Admission, Failure> {
        let settings = &self.library.settings;
        let size = named.key.file.size();
        // A profile or topic photo can appear on any screen, so it always counts as being on the screen. Such photos
        // belong in private topics only.
        let trigger = match named.by {
            UsedBy::Photo if topic.is_private => Trigger::View,
            UsedBy::Photo => return Ok(Admission::Never),
            UsedBy::Post | UsedBy::Entry => trigger,
        };
        let origin = self.origin(named, topic.is_private, origins).await?;
        let fits = |topic| size <= policy::size_max(settings, trigger, origin, topic);
        let cheap = Conditions {
            is_costly: false,
            ..topic
        };
        let is_charged = matches!(origin, Origin::Contact | Origin::Shown)
            && !policy::is_archived(settings, topic.is_private);
        // Also allow a file that only the public relay holds back, if it exceeds the size limit for such relays. It
        // will not be fetched over one, so queueing it costs nothing, and its state tells the user why it waits. A
        // file at a file server needs no such relay either.
        let is_allowed = fits(topic)
            || fits(cheap)
                && !self.is_metered().await
                && (!settings.allows(Route::PublicRelay, size)
                    || !(self.filter_uploaded(named.key.topic, &[*named]).await?).is_empty());
        Ok(match (is_allowed, fits(cheap)) {
            (true, _) if !is_charged || self.charge(named.author, size).await? => Admission::Now,
            (false, true) => Admission::WhenCheap,
            _ => Admission::Never,
        })
    }

    /// Counts a file against the daily budget. Returns `false` if it does not fit.
    async fn charge(&self, author: AuthorId, bytes: u64) -> Result<bool, Failure> {
        let now = self.library.now();
        let charge = |budget: &mut DailyBudget| budget.charge(author, bytes, now);
        Ok(self.library.book.update_record(BUDGET, charge).await?)
    }

    /// Classifies the author of a file by their relation to the user.
    async fn origin(
        &self,
        named: &FileUse,
        is_private: bool,
        origins: &Origins,
    ) -> Result<Origin, Failure> {
        let author = named.author;
        let me = self.ports.identity.author();
        if author == me {
            return Ok(Origin::Own);
        }
        if is_private {
            return Ok(Origin::Member);
        }
        let circles = origins.circles.get_or_try_init(|| self.circles()).await?;
        if let Some(circle) = circles.get(&named.key.topic) {
            return Ok(if circle.is_in(author) {
                Origin::Contact
            } else {
                Origin::Outsider
            });
        }
        let read = async || {
            let store = self.ports.store.as_ref();
            let book = self.ports.book.as_ref();
            let reader = Reader::open(store, book, me, self.library.now()).await?;
            let shown = reader.shown_authors().await?;
            let shown = shown.into_iter().map(|author| (author, Origin::Shown));
            let known = contacts::known_people(&self.engine, store).await?;
            let known = known.into_iter().map(|author| (author, Origin::Contact));
            Ok::<_, Failure>(shown.chain(known).collect())
        };
        let origins = origins.people.get_or_try_init(read).await?;
        Ok(origins.get(&author).copied().unwrap_or(Origin::Stranger))
    }

    /// Reads who is approved in each moderated public topic: from the running topic, or else from the database.
    async fn circles(&self) -> Result<BTreeMap<TopicId, Arc<Circle>>, Failure> {
        let store = self.ports.store.as_ref();
        let book = self.ports.book.as_ref();
        let mut circles = BTreeMap::new();
        for (id, founders) in Founders::all(book).await? {
            if let Some(circle) = self.engine.topic(&id).and_then(|topic| topic.circle()) {
                circles.insert(id, circle);
            } else if let Some(founder) = founders.chosen
                && let Some(joined) = book.joined_topic(id).await?
            {
                let circle = read_circle(store, &joined.name, founder).await?;
                circles.insert(id, Arc::new(circle));
            }
        }
        Ok(circles)
    }

    /// Returns what the policy needs to know of a topic, or `None` if the topic was left.
    async fn conditions(&self, topic: TopicId) -> Result<Option<Conditions>, Failure> {
        let Some(joined) = self.ports.book.joined_topic(topic).await? else {
            return Ok(None);
        };
        Ok(Some(Conditions {
            is_private: joined.visibility == Visibility::Private,
            is_costly: self.is_costly(topic).await,
        }))
    }

    /// Whether the connection is metered, or all neighbours in the topic are reached over a public relay.
    async fn is_costly(&self, topic: TopicId) -> bool {
        match self.engine.topic(&topic) {
            _ if self.is_metered().await => true,
            Some(topic) => self.directory.members(&topic).await.is_relayed,
            None => false,
        }
    }

    /// Whether traffic costs money. The user's setting decides, and without one the system is asked.
    pub(crate) async fn is_metered(&self) -> bool {
        match (self.library.settings.is_metered, &self.metering) {
            (None, Some(metering)) => metering.is_metered().await,
            (set, _) => set.unwrap_or(false),
        }
    }
}

/// The result of `Files::consider`.
#[derive(Default)]
pub(super) struct Considered {
    /// The files that this device has or is going to download.
    pub(super) heeded: BTreeSet<FileKey>,
    /// The uses that the policy will allow once the connection is neither metered nor over a public relay.
    postponed: Vec<FileUse>,
    /// The topics whose files were skipped because the user has left them.
    left: BTreeSet<TopicId>,
}

/// When the policy allows a file.
enum Admission {
    Now,
    /// Once the connection is neither metered nor over a public relay.
    WhenCheap,
    Never,
}

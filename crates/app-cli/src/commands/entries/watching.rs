//! `kukuri kv watch`
//!
//! Owns what is known of each key while it is watched. Must never print a write after a greater
//! one of the same key that still counts, nor one twice; what was missed is read again. A cursor holds what is known.

use std::{
    collections::{BTreeMap, BTreeSet},
    convert::Infallible,
    time::Duration,
};

use kukuri_application::{
    ports::PostState,
    views::{EntryView, NodeEvent, Outcome, TopicEvent},
};
use kukuri_domain::{
    AuthorId, EntryKey, EventId, Hlc, TopicRef, UnixMs, entry::EntryRank, file::FileHasher,
};
use kukuri_node::{Failure, client::Scope};
use kukuri_terminal::{
    language::say,
    render::{self, Render},
};
use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio::time::sleep;

use super::KvTopic;
use crate::{
    args::{FollowArgs, ProfileArgs, WatchArgs},
    commands::following::{self, Halt, Outlet, Position, Recreation},
};

/// Longest sleep until a time to live ends: the machine may sleep, and its clock be set.
const SLEEP_MAX: Duration = Duration::from_secs(60);

/// When a value is looked at again whose time is over by this process's clock, but not yet by the
/// node's.
const LOOK_AGAIN_MS: u64 = 100;

/// Keys without a value that are remembered. Beyond it they are forgotten, which does no harm: an
/// event comes only with a write that counts.
const DEAD_MAX: usize = 10_000;

/// `kukuri kv watch`
pub(super) async fn run(
    args: &ProfileArgs,
    topic: &str,
    wanted: WatchArgs,
    options: &FollowArgs,
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let mut watch = Watch::new(wanted.prefix);
    Box::pin(following::run(args, options, async |client, outlet| {
        // Entries are those of the plain topic, also where it has a founder.
        let client = client.in_scope(Scope::Plain);
        let kv = KvTopic::open(&client, outlet.console, &topic).await?;
        kv.follow(&topic, &mut watch, outlet, wanted.current).await
    }))
    .await
}

impl KvTopic<'_> {
    /// Prints what changes until nothing more can come, or nobody reads it.
    pub async fn watch(&self, wanted: WatchArgs) -> Result<(), Failure> {
        let mut watch = Watch::new(wanted.prefix);
        let mut outlet = Outlet::printing(self.console);
        let by_id = TopicRef::from(&self.topic);
        let ended = tokio::select! {
            ended = self.follow(&by_id, &mut watch, &mut outlet, wanted.current) => match ended {
                Err(Halt::Failed(failure)) => Err(failure),
                Err(Halt::Moved | Halt::Stayed) => Ok(()),
            },
            () = self.console.reader_gone() => Err(Failure::output_gone()),
        };
        if self.client.is_lost() {
            return Err(Failure::closed());
        }
        ended
    }

    async fn follow(
        &self,
        wanted: &TopicRef,
        watch: &mut Watch,
        outlet: &mut Outlet<Known>,
        tells_current: bool,
    ) -> Result<Infallible, Halt> {
        let view = self.client.topic(&self.topic).await?;
        let recreation = &Recreation::of(self.client, wanted, &view, outlet);
        let mut watcher = Watcher {
            recreation,
            kv: self,
            render: self.render(&[]).await,
            watch,
            outlet,
        };
        if let Some(handled) = watcher.outlet.finish_earlier().await? {
            watcher.watch.put(handled);
        }
        if !watcher.watch.has_begun {
            watcher.begin(tells_current).await?;
        }
        recreation.warn_during(watcher.follow()).await
    }
}

/// A watch with its present node.
struct Watcher<'a> {
    kv: &'a KvTopic<'a>,
    recreation: &'a Recreation<'a>,
    render: Render<chrono::Local>,
    watch: &'a mut Watch,
    outlet: &'a mut Outlet<Known>,
}

impl Watcher<'_> {
    /// Takes what the last run knew, or else the present values.
    async fn begin(&mut self, tells_current: bool) -> Result<(), Halt> {
        let kv = self.kv;
        let prefix = self.watch.prefix.clone();
        let saved = self.outlet.load(&kv.topic)?;
        let is_first = saved.is_none();
        for known in saved.into_iter().flatten() {
            if self.watch.is_wanted(&known.key) {
                self.watch.put(known);
            }
        }
        if is_first && !tells_current {
            let take = async |page: Vec<EntryView>| {
                page.iter().for_each(|it| self.watch.put(Known::of(it)));
                Ok(())
            };
            kv.each_page(&prefix, take).await?;
        }
        self.save()?;
        self.watch.has_begun = true;
        if is_first && tells_current {
            let mut told = Ok(());
            let tell = async |page: Vec<EntryView>| {
                for entry in page {
                    if told.is_ok() {
                        told = self.tell(entry).await;
                    }
                }
                Ok(())
            };
            kv.each_page(&prefix, tell).await?;
            told?;
        }
        Ok(())
    }

    async fn follow(&mut self) -> Result<Infallible, Halt> {
        let kv = self.kv;
        let mut events = kv.client.subscribe(&kv.topic).await?;
        // What was written before the subscription.
        self.catch_up().await?;
        kv.console.remark(&say!(
            "watching #{topic}, {entries} now; Ctrl-C ends it",
            "#{topic} を見ています（今は{entries}）。Ctrl-C で終わります",
            topic = kv.topic,
            entries = render::entries_counted(self.watch.live as u64)
        ));
        loop {
            let due = self.watch.next_end();
            let ms = due.map_or(0, |at| at.0.saturating_sub(kv.client.now().0));
            let event = tokio::select! {
                event = events.next() => event,
                () = sleep(Duration::from_millis(ms).min(SLEEP_MAX)), if due.is_some() => {
                    self.end_what_is_over().await?;
                    continue;
                }
            };
            if let Some(event) = &event {
                self.recreation.check_move(event).await?;
            }
            match event {
                Some(TopicEvent::Entry { entry }) if self.watch.is_wanted(&entry.key) => {
                    self.tell(entry).await?;
                }
                Some(TopicEvent::Profile { author }) => self.render.seen.name(&author),
                Some(TopicEvent::Resync) => self.catch_up().await?,
                Some(TopicEvent::TopicLeft) => {
                    if self.outlet.prints_json() {
                        let left = json!({ "type": "topic_left", "topic": kv.topic.name });
                        kv.console.json(&left)?;
                    }
                    break;
                }
                Some(_) => {}
                None => break,
            }
        }
        Err(following::topic_left(&kv.topic).into())
    }

    /// Reads everything that is watched, and tells of the news in the order of their arrival.
    async fn catch_up(&mut self) -> Result<(), Halt> {
        let kv = self.kv;
        let mut gone = self.watch.live_keys();
        let mut news = Vec::new();
        let prefix = self.watch.prefix.clone();
        kv.each_page(&prefix, async |page| {
            for entry in page {
                gone.remove(&entry.key);
                if self.watch.differs_from(&entry) {
                    news.push(entry);
                }
            }
            Ok(())
        })
        .await?;
        // What held something and is not among the entries now was deleted or has expired.
        for key in gone {
            match kv.client.entry(&kv.topic, key.clone()).await? {
                Some(entry) if self.watch.differs_from(&entry) => news.push(entry),
                Some(_) => {}
                None => self.tell_missing(&key).await?,
            }
        }
        news.sort_by_key(|entry| (entry.received_at, entry.rank()));
        for entry in news {
            self.tell(entry).await?;
        }
        Ok(())
    }

    /// Tells of the values whose time is over.
    async fn end_what_is_over(&mut self) -> Result<(), Halt> {
        let kv = self.kv;
        let now = kv.client.now();
        for key in self.watch.take_ended(now) {
            match kv.client.entry(&kv.topic, key.clone()).await? {
                Some(entry) => {
                    let is_live = entry.outcome == Outcome::Won;
                    self.tell(entry).await?;
                    if is_live {
                        self.watch.look_again(&key, UnixMs(now.0 + LOOK_AGAIN_MS));
                    }
                }
                None => self.tell_missing(&key).await?,
            }
        }
        Ok(())
    }

    /// Prints a write or hands it to the program, if it is news.
    async fn tell(&mut self, mut entry: EntryView) -> Result<(), Halt> {
        let kv = self.kv;
        self.watch.adopt_copy(&entry);
        // The key may have changed again while the program was busy.
        if self.outlet.runs_program() && self.watch.is_news(&entry) {
            let present = kv.client.entry(&kv.topic, entry.key.clone()).await?;
            entry = present.unwrap_or(entry);
        }
        if !self.watch.is_news(&entry) {
            return Ok(());
        }
        let known = Known::of(&entry);
        self.hand(entry, known).await
    }

    /// Reports a value as deleted that the store lacks without a deletion, as a recreated topic may.
    async fn tell_missing(&mut self, key: &EntryKey) -> Result<(), Halt> {
        let Some(last) = self.watch.known.get(key) else {
            return Ok(());
        };
        let entry = last.to_deletion(self.kv.client.now());
        // The same write is news if a member brings it back, as after a restore.
        let known = Known {
            clock: Hlc::default(),
            ..Known::of(&entry)
        };
        self.hand(entry, known).await
    }

    /// Gives a change to the outlet, and records what is known of its key afterwards.
    async fn hand(&mut self, entry: EntryView, known: Known) -> Result<(), Halt> {
        let kv = self.kv;
        self.recreation.hold_program().await?;
        if self.outlet.takes_json() {
            let mut line = json!(NodeEvent::of(kv.topic.clone(), TopicEvent::Entry { entry }));
            line["id"] = json!(known.revision);
            line["is_own"] = json!(known.author == kv.client.author());
            self.outlet.hand(&line, Some(known.clone())).await?;
        } else {
            self.render.seen.name(&entry.author);
            kukuri_terminal::references::mark_names(kv.client, &mut self.render).await;
            kv.console
                .text(&self.render.entry(&entry, kv.client.now()))?;
            self.outlet.record(&known)?;
        }
        self.watch.put(known);
        if self.outlet.is_due_for_saving() {
            self.save()?;
        }
        Ok(())
    }

    fn save(&mut self) -> Result<(), Failure> {
        let known = self.watch.known.values().cloned();
        self.outlet.save(&self.kv.topic, known)
    }
}

/// What is known of the keys that are watched.
#[derive(Debug, Default)]
struct Watch {
    prefix: String,
    has_begun: bool,
    known: BTreeMap<EntryKey, Known>,
    /// When the values with a time to live are looked at.
    ends: BTreeSet<(UnixMs, EntryKey)>,
    /// Keys that hold something.
    live: usize,
}

/// The write to a key that was handled last, without its value.
#[derive(Debug, Clone, Serialize, Deserialize)]
struct Known {
    key: EntryKey,
    clock: Hlc,
    author: AuthorId,
    revision: EventId,
    is_live: bool,
    end: Option<UnixMs>,
    /// The hash of its value. The cursor of an earlier release has none.
    #[serde(default)]
    digest: Option<String>,
}

impl Position for Known {
    const COMMAND: &str = "kv watch";
}

impl Known {
    fn of(entry: &EntryView) -> Self {
        let is_live = entry.outcome == Outcome::Won;
        Self {
            key: entry.key.clone(),
            clock: entry.clock,
            author: entry.author.pubkey,
            revision: entry.revision,
            is_live,
            end: entry.expires_at.filter(|_| is_live),
            digest: digest_of(entry),
        }
    }

    /// The end of this write. Like an expiry, it has the write's own revision and author.
    fn to_deletion(&self, now: UnixMs) -> EntryView {
        EntryView {
            key: self.key.clone(),
            value: None,
            value_base64: None,
            file: None,
            revision: self.revision,
            author: self.author.into(),
            clock: self.clock,
            written_at: UnixMs(self.clock.ms),
            expires_at: None,
            received_at: now,
            state: PostState::default(),
            outcome: Outcome::Deleted,
        }
    }

    fn rank(&self) -> EntryRank {
        EntryRank {
            clock: self.clock,
            author: self.author,
            id: self.revision,
        }
    }
}

fn digest_of(entry: &EntryView) -> Option<String> {
    let file = entry.file.as_ref().map(|file| file.id);
    let mut hasher = FileHasher::default();
    hasher.update(
        json!([entry.value, entry.value_base64, file])
            .to_string()
            .as_bytes(),
    );
    hasher.finish().map(|digest| digest.sha256.to_string())
}

impl Watch {
    fn new(prefix: String) -> Self {
        Self {
            prefix,
            ..Self::default()
        }
    }

    fn is_wanted(&self, key: &EntryKey) -> bool {
        key.as_str().starts_with(&self.prefix)
    }

    /// Whether a write changes what its key is known to hold. The deletion that follows an expiry does not.
    fn is_news(&self, entry: &EntryView) -> bool {
        let is_live = entry.outcome == Outcome::Won;
        match self.known.get(&entry.key) {
            None => !entry.is_expiry(),
            Some(before) if entry.rank() == before.rank() => before.is_live && !is_live,
            Some(before) => entry.rank() > before.rank() && (before.is_live || is_live),
        }
    }

    /// Takes a write for the known one if it repeats its clock and its value, as the copy in a recreated topic does.
    fn adopt_copy(&mut self, entry: &EntryView) {
        if let Some(known) = self.known.get_mut(&entry.key)
            && known.clock == entry.clock
            && known.revision != entry.revision
            && known.is_live == (entry.outcome == Outcome::Won)
            && known
                .digest
                .as_ref()
                .is_none_or(|digest| Some(digest) == digest_of(entry).as_ref())
        {
            known.author = entry.author.pubkey;
            known.revision = entry.revision;
        }
    }

    /// Like [`is_news`](Self::is_news), for a write that the store says counts now. A greater one that is known has then left the store, as
    /// one from a clock that was ahead does, and must not hide the later writes.
    fn differs_from(&mut self, present: &EntryView) -> bool {
        self.adopt_copy(present);
        if let Some(known) = self.known.get_mut(&present.key)
            && known.rank() > present.rank()
        {
            known.clock = Hlc::default();
        }
        self.is_news(present)
    }

    fn put(&mut self, known: Known) {
        self.forget(&known.key);
        if let Some(end) = known.end {
            self.ends.insert((end, known.key.clone()));
        }
        self.live += usize::from(known.is_live);
        self.known.insert(known.key.clone(), known);
        if self.known.len() - self.live > DEAD_MAX {
            self.known.retain(|_, known| known.is_live);
        }
    }

    fn forget(&mut self, key: &EntryKey) {
        let Some(known) = self.known.remove(key) else {
            return;
        };
        self.live -= usize::from(known.is_live);
        if let Some(end) = known.end {
            self.ends.remove(&(end, key.clone()));
        }
    }

    fn live_keys(&self) -> BTreeSet<EntryKey> {
        let live = self.known.iter().filter(|(_, known)| known.is_live);
        live.map(|(key, _)| key.clone()).collect()
    }

    fn next_end(&self) -> Option<UnixMs> {
        self.ends.first().map(|(at, _)| *at)
    }

    /// The keys whose values are to be looked at now.
    fn take_ended(&mut self, now: UnixMs) -> Vec<EntryKey> {
        let mut ended = Vec::new();
        while let Some((at, _)) = self.ends.first()
            && *at <= now
            && let Some((_, key)) = self.ends.pop_first()
        {
            if let Some(known) = self.known.get_mut(&key) {
                known.end = None;
            }
            ended.push(key);
        }
        ended
    }

    fn look_again(&mut self, key: &EntryKey, at: UnixMs) {
        if let Some(known) = self.known.get_mut(key)
            && known.end.is_none()
        {
            known.end = Some(at);
            self.ends.insert((at, key.clone()));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    impl Watch {
        /// Handles a write, and returns whether it was news.
        fn take(&mut self, entry: &EntryView) -> bool {
            let is_news = self.is_news(entry);
            if is_news {
                self.put(Known::of(entry));
            }
            is_news
        }
    }

    fn key(text: &str) -> EntryKey {
        EntryKey::new(text).expect("a key")
    }

    fn write(name: &str, ms: u64, outcome: Outcome, end: Option<u64>) -> EntryView {
        EntryView {
            key: key(name),
            value: Some(ms.to_string()),
            value_base64: None,
            file: None,
            revision: EventId([1; 32]),
            author: AuthorId([1; 32]).into(),
            clock: Hlc { ms, counter: 0 },
            written_at: UnixMs(ms),
            expires_at: end.map(UnixMs),
            received_at: UnixMs(ms),
            state: PostState::default(),
            outcome,
        }
    }

    #[test]
    fn no_write_is_news_twice_or_after_a_greater_one() {
        let mut watch = Watch::new("a".to_owned());
        assert!(watch.is_wanted(&key("ab")));
        assert!(!watch.is_wanted(&key("b")));
        assert!(watch.take(&write("a", 5, Outcome::Won, None)));
        for ms in [5, 4] {
            assert!(!watch.take(&write("a", ms, Outcome::Won, None)), "{ms}");
        }
        assert!(watch.take(&write("a", 6, Outcome::Deleted, None)));
        assert!(!watch.take(&write("a", 6, Outcome::Deleted, None)));
        assert!(!watch.take(&write("a", 5, Outcome::Won, None)));
        assert!(watch.take(&write("a", 7, Outcome::Won, None)));
        assert!(watch.take(&write("ab", 1, Outcome::Won, None)));
        assert_eq!(watch.live, 2);
    }

    #[test]
    fn a_value_ends_once_and_a_later_write_takes_its_end_away() {
        let mut watch = Watch::default();
        watch.take(&write("a", 1, Outcome::Won, Some(10)));
        watch.take(&write("b", 1, Outcome::Won, Some(20)));
        assert_eq!(watch.next_end(), Some(UnixMs(10)));
        assert!(watch.take_ended(UnixMs(9)).is_empty());
        assert_eq!(watch.take_ended(UnixMs(10)), [key("a")]);
        // The node's clock is behind: it is looked at again, and then it is over.
        assert!(!watch.take(&write("a", 1, Outcome::Won, Some(10))));
        watch.look_again(&key("a"), UnixMs(11));
        assert_eq!(watch.take_ended(UnixMs(12)), [key("a")]);
        assert!(watch.take(&write("a", 1, Outcome::Deleted, Some(10))));
        assert!(!watch.take(&write("a", 2, Outcome::Deleted, Some(10))));
        assert!(watch.take(&write("b", 2, Outcome::Won, None)));
        assert_eq!(watch.next_end(), None);
        assert_eq!(watch.live_keys(), BTreeSet::from([key("b")]));
    }

    #[test]
    fn the_deletion_of_an_expired_value_is_news_only_while_a_value_is_known() {
        let expiry = EntryView {
            value: None,
            ..write("a", 2, Outcome::Deleted, Some(10))
        };
        for (known, is_news) in [(Outcome::Won, true), (Outcome::Deleted, false)] {
            let mut watch = Watch::default();
            assert!(!watch.take(&expiry));
            watch.take(&write("a", 1, known, Some(10)));
            assert_eq!(watch.take(&expiry), is_news);
        }
    }

    #[test]
    fn a_write_that_left_the_store_hides_no_other() {
        let mut watch = Watch::default();
        watch.take(&write("a", 900, Outcome::Won, None));
        let present = write("a", 5, Outcome::Won, None);
        assert!(!watch.is_news(&present), "as an event, it is only late");
        assert!(watch.differs_from(&present) && watch.take(&present));
        assert!(!watch.differs_from(&present));
    }

    #[test]
    fn a_copy_is_no_news_but_another_value_with_its_clock_is() {
        let first = write("a", 5, Outcome::Won, None);
        for author in [0, 2] {
            for (value, is_news) in [("5", false), ("other", true)] {
                let mut watch = Watch::default();
                watch.take(&first);
                let copy = EntryView {
                    value: Some(value.to_owned()),
                    revision: EventId([2; 32]),
                    author: AuthorId([author; 32]).into(),
                    ..first.clone()
                };
                assert_eq!(watch.differs_from(&copy), is_news, "{value} by {author}");
            }
        }
    }

    #[test]
    fn keys_without_a_value_do_not_fill_the_memory() {
        let mut watch = Watch::default();
        watch.take(&write("live", 1, Outcome::Won, None));
        for n in 0..=DEAD_MAX {
            let gone = write(&n.to_string(), 1, Outcome::Deleted, None);
            assert!(watch.take(&gone));
        }
        assert_eq!(watch.known.len(), 1);
        assert!(!watch.take(&write("live", 1, Outcome::Won, None)));
    }
}

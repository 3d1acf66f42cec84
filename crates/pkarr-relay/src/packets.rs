//! What happens to a packet: the disk first, then the DHT.
//!
//! Owns the rules for both directions. A packet that was taken is on disk before its owner hears so. A
//! client that leaves early stops nothing: what it began goes on, within a limit.

use std::{
    collections::HashMap,
    sync::{Arc, Weak},
    time::Duration,
};

use parking_lot::Mutex;
use pkarr::{
    PublicKey, ResolvePolicy, SignedPacket, Timestamp,
    dht::{PublishError, ResolveError},
};
use tokio::{
    sync::{Mutex as Turn, oneshot},
    time::timeout,
};
use tokio_util::task::TaskTracker;

use crate::{
    config::PacketsConfig,
    dht::Dht,
    stats::Stats,
    store::{Kept, Store, StoreError},
};

/// A client waits so long for the DHT, then it gets what is known. Clients of pkarr give up after 5 s.
const ANSWER_TIMEOUT: Duration = Duration::from_secs(4);

/// What goes on without a client ends after so long.
const DHT_TIMEOUT: Duration = Duration::from_secs(30);

/// The last moment of the year 9999, after which HTTP has no dates.
const TIME_MAX: u64 = 253_402_300_799_999_999;

/// Why a packet was not taken.
#[derive(Debug)]
pub(crate) enum PutError {
    /// It is meant for another time: HTTP cannot say when it is from.
    Time,
    /// A newer one is known.
    Older,
    /// The packet that it should replace is not the present one.
    Unexpected,
    /// The disk failed.
    Store(StoreError),
}

/// Why there is no packet.
#[derive(Debug)]
pub(crate) enum GetError {
    /// Nobody knows one.
    NotFound(String),
    /// The latest item of the key in the DHT, with this sequence number, is no packet.
    NoPacket(i64),
    /// The client insists on the DHT, which cannot be asked.
    Unreachable(String),
    /// The disk failed.
    Store(StoreError),
}

/// The packets of all keys.
pub(crate) struct Packets {
    store: Arc<Store>,
    dht: Dht,
    config: PacketsConfig,
    stats: Arc<Stats>,
    tasks: TaskTracker,
    /// Keys whose packet is being published, one packet after the other.
    turns: Mutex<HashMap<PublicKey, Weak<Turn<()>>>>,
}

impl Packets {
    pub(crate) fn new(
        store: Arc<Store>,
        dht: Dht,
        config: PacketsConfig,
        stats: Arc<Stats>,
        tasks: TaskTracker,
    ) -> Arc<Self> {
        Arc::new(Self {
            store,
            dht,
            config,
            stats,
            tasks,
            turns: Mutex::default(),
        })
    }

    /// Keeps a packet and gives it to the DHT. Says how many nodes have taken it by now.
    pub(crate) async fn put(
        self: &Arc<Self>,
        packet: SignedPacket,
        expected: Option<u64>,
    ) -> Result<u32, PutError> {
        if !is_datable(&packet) {
            return Err(PutError::Time);
        }
        match self.keep(packet.clone(), expected).await {
            Ok(Kept::Newest) => {}
            Ok(Kept::Older) => return Err(PutError::Older),
            Ok(Kept::Unexpected) => return Err(PutError::Unexpected),
            Err(error) => return Err(PutError::Store(error)),
        }
        let packets = self.clone();
        let publishing = async move {
            // Out of time is no error: nodes that have the packet keep it.
            let published = timeout(DHT_TIMEOUT, packets.publish(&packet)).await;
            published.unwrap_or(Ok(0))
        };
        match timeout(ANSWER_TIMEOUT, self.tasks.spawn(publishing)).await {
            Ok(Ok(published)) => published,
            // A task that panicked has said so itself; the packet is on disk.
            Ok(Err(_)) | Err(_) => Ok(0),
        }
    }

    async fn publish(&self, packet: &SignedPacket) -> Result<u32, PutError> {
        let key = packet.public_key();
        let turn = self.turn(&key);
        let _turn = turn.lock().await;
        match self.dht.publish(packet).await {
            Ok(Ok(nodes)) => {
                Stats::count(&self.stats.published);
                self.stats.record_dht(None);
                Ok(nodes)
            }
            Ok(Err(PublishError::NotMostRecent)) => {
                // Somebody gave the DHT a newer one: that is what the next client should get.
                if self.look_up(&key, None, |_| {}).await.is_err() {
                    tracing::debug!(%key, "the newer packet was not found");
                }
                Err(PutError::Older)
            }
            Ok(Err(error)) => {
                Stats::count(&self.stats.unpublished);
                self.stats.record_dht(Some(&error));
                Ok(0)
            }
            Err(unasked) => {
                Stats::count(&self.stats.unpublished);
                tracing::debug!(%key, "not in the DHT: {unasked}");
                Ok(0)
            }
        }
    }

    /// The newest packet of a key, as far as `policy` lets the relay look.
    pub(crate) async fn get(
        self: &Arc<Self>,
        key: &PublicKey,
        policy: ResolvePolicy,
    ) -> Result<SignedPacket, GetError> {
        let known = self.known(key).await.map_err(GetError::Store)?;
        match policy {
            ResolvePolicy::CacheOnly => {
                known.ok_or_else(|| GetError::NotFound("this relay has none".to_owned()))
            }
            ResolvePolicy::CacheFirst => match known {
                Some(known) if age_secs(&known) < u64::from(self.ttl(&known)) => Ok(known),
                known => self.first_of_dht(key, known).await,
            },
            ResolvePolicy::NetworkOnly => self.newest_of_dht(key).await,
        }
    }

    /// For how many seconds a packet is given without a look at the DHT.
    pub(crate) fn ttl(&self, packet: &SignedPacket) -> u32 {
        packet.ttl(self.config.ttl_min_secs, self.config.ttl_max_secs)
    }

    /// Removes what nobody has seen for the longest time to live.
    pub(crate) async fn forget_unseen(&self) {
        let age = u64::from(self.config.ttl_max_secs) * 1_000_000;
        let before = Timestamp::from(Timestamp::now().as_u64().saturating_sub(age));
        let gone = self.on_disk(move |store| store.forget_before(before)).await;
        match gone {
            Ok(0) => {}
            Ok(gone) => tracing::debug!("{gone} packets were not seen for long and are forgotten"),
            Err(error) => tracing::warn!("old packets stay: {error}"),
        }
    }

    /// The first packet that the DHT gives, unless what we know is newer. Without the DHT's help, what we
    /// know is still the best answer.
    async fn first_of_dht(
        self: &Arc<Self>,
        key: &PublicKey,
        known: Option<SignedPacket>,
    ) -> Result<SignedPacket, GetError> {
        // One less, so that nodes with the same packet say that they still have it.
        let newer_than = known
            .as_ref()
            .and_then(|known| known.timestamp().as_u64().checked_sub(1))
            .map(Timestamp::from);
        let (first, answer) = oneshot::channel();
        let packets = self.clone();
        let wanted = key.clone();
        let mut first = Some(first);
        self.tasks.spawn(async move {
            let mut give = |found| {
                if let Some(first) = first.take() {
                    // The client may have gone.
                    drop(first.send(found));
                }
            };
            let looked = packets.look_up(&wanted, newer_than, |packet| give(Ok(packet.clone())));
            let found = timeout(DHT_TIMEOUT, looked).await;
            give(found.unwrap_or_else(|_| Err(GetError::NotFound("out of time".to_owned()))));
        });
        let found = match timeout(ANSWER_TIMEOUT, answer).await {
            Ok(Ok(found)) => found,
            Ok(Err(_)) | Err(_) => Err(GetError::NotFound(
                "the DHT has not answered yet: ask again".to_owned(),
            )),
        };
        match (found, known) {
            (Ok(found), Some(known)) if known.more_recent_than(&found) => Ok(known),
            (Ok(found), _) => Ok(found),
            (Err(GetError::NoPacket(seq)), Some(known)) if is_newer(seq, &known) => {
                Err(GetError::NoPacket(seq))
            }
            (Err(GetError::Store(error)), None) => Err(GetError::Store(error)),
            (Err(_), Some(known)) => Ok(known),
            (Err(GetError::Unreachable(why)), None) => Err(GetError::NotFound(why)),
            (Err(error), None) => Err(error),
        }
    }

    /// What the DHT has at present, whatever we know.
    async fn newest_of_dht(self: &Arc<Self>, key: &PublicKey) -> Result<SignedPacket, GetError> {
        let packets = self.clone();
        let key = key.clone();
        let looking = self
            .tasks
            .spawn(async move { timeout(DHT_TIMEOUT, packets.look_up(&key, None, |_| {})).await });
        match timeout(ANSWER_TIMEOUT, looking).await {
            Ok(Ok(Ok(found))) => found,
            Ok(Ok(Err(_)) | Err(_)) | Err(_) => Err(GetError::Unreachable(
                "the DHT has not answered yet: ask again".to_owned(),
            )),
        }
    }

    /// Asks the DHT to the end and keeps what it gives. `first` gets the first packet at once.
    async fn look_up(
        &self,
        key: &PublicKey,
        newer_than: Option<Timestamp>,
        first: impl FnOnce(&SignedPacket),
    ) -> Result<SignedPacket, GetError> {
        Stats::count(&self.stats.looked_up);
        let (response, _room) = match self.dht.resolve(key, newer_than).await {
            Ok(response) => response,
            Err(why) => return Err(GetError::Unreachable(why.to_string())),
        };
        if let Some(packet) = response.first().filter(|packet| is_datable(packet)) {
            self.keep(packet.clone(), None)
                .await
                .map_err(GetError::Store)?;
            first(packet);
        }
        let newest = match response.complete().await.most_recent {
            Ok(newest) if is_datable(&newest) => newest,
            Ok(_) | Err(ResolveError::NotFound) => {
                return Err(GetError::NotFound("the DHT has none".to_owned()));
            }
            Err(ResolveError::InvalidSignedPacket { seq }) => return Err(GetError::NoPacket(seq)),
            Err(error) => return Err(GetError::Unreachable(error.to_string())),
        };
        Stats::count(&self.stats.found);
        self.keep(newest.clone(), None)
            .await
            .map_err(GetError::Store)?;
        Ok(newest)
    }

    async fn known(&self, key: &PublicKey) -> Result<Option<SignedPacket>, StoreError> {
        let key = key.clone();
        let known = self.on_disk(move |store| store.get(&key)).await?;
        Ok(known.filter(|known| age_secs(known) <= self.config.ttl_max_secs.into()))
    }

    async fn keep(&self, packet: SignedPacket, expected: Option<u64>) -> Result<Kept, StoreError> {
        let kept = self
            .on_disk(move |store| store.keep(&packet, expected))
            .await;
        self.stats.record_disk(kept.as_ref().err());
        kept
    }

    /// SQLite blocks, if only for microseconds.
    async fn on_disk<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Store) -> Result<T, StoreError> + Send + 'static,
    ) -> Result<T, StoreError> {
        let store = self.store.clone();
        match tokio::task::spawn_blocking(move || work(&store)).await {
            Ok(done) => done,
            Err(error) if error.is_panic() => std::panic::resume_unwind(error.into_panic()),
            // The program is ending, and takes this task with it.
            Err(_) => std::future::pending().await,
        }
    }

    fn turn(&self, key: &PublicKey) -> Arc<Turn<()>> {
        let mut turns = self.turns.lock();
        if let Some(turn) = turns.get(key).and_then(Weak::upgrade) {
            return turn;
        }
        turns.retain(|_, turn| turn.strong_count() > 0);
        let turn = Arc::default();
        turns.insert(key.clone(), Arc::downgrade(&turn));
        turn
    }
}

/// Whether HTTP can say when the packet is from. The owner of a key can sign any time.
fn is_datable(packet: &SignedPacket) -> bool {
    packet.timestamp().as_u64() <= TIME_MAX
}

fn is_newer(seq: i64, known: &SignedPacket) -> bool {
    u64::try_from(seq).is_ok_and(|seq| seq > known.timestamp().as_u64())
}

/// Seconds since the packet came from its owner or the DHT. A clock that was set back makes nothing old.
fn age_secs(packet: &SignedPacket) -> u64 {
    let seen = packet.last_seen().as_u64();
    Timestamp::now().as_u64().saturating_sub(seen) / 1_000_000
}

#[cfg(test)]
mod tests {
    use pkarr::Keypair;

    use super::*;
    use crate::config::DhtConfig;

    #[tokio::test]
    async fn a_disk_that_fails_is_told_and_remembered_until_it_works() {
        let folder = tempfile::tempdir().expect("a folder");
        let store = Arc::new(Store::open(folder.path(), 10).expect("opened"));
        let without_dht = DhtConfig {
            enabled: false,
            ..DhtConfig::default()
        };
        let (dht, _starting) = Dht::bind(without_dht).expect("no socket is needed");
        let stats = Arc::new(Stats::new());
        let packets = Packets::new(
            store.clone(),
            dht,
            PacketsConfig::default(),
            stats.clone(),
            TaskTracker::new(),
        );
        let packet = SignedPacket::builder().sign(&Keypair::random());
        let packet = packet.expect("small");
        store.refuse_writes(true);
        let refused = packets.put(packet.clone(), None).await;
        assert!(matches!(refused, Err(PutError::Store(_))), "{refused:?}");
        assert!(stats.is_disk_failing());
        store.refuse_writes(false);
        assert!(matches!(packets.put(packet, None).await, Ok(0)));
        assert!(!stats.is_disk_failing());
    }
}

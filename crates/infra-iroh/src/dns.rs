//! The process's one resolver of host names: for iroh, the DHT's bootstrap nodes and `doctor`.
//!
//! Owns the threads that call `getaddrinfo`, and their answers. Must never read the system's
//! configuration itself, ask a name server of its own choice, or block a thread of the runtime.
//!
//! A look-up outlives its callers. If the first of two name servers is silent, the system answers
//! after 5 s, and iroh gives up after 3 s. Its next attempt joins the look-up that is under way, or
//! finds the answer in the cache.

mod for_iroh;
#[cfg(test)]
mod tests;

use std::{
    io,
    net::{IpAddr, SocketAddr, ToSocketAddrs as _},
    num::NonZeroUsize,
    sync::{Arc, LazyLock, Weak},
    thread,
    time::{Duration, Instant},
};

use futures_util::{StreamExt as _, stream::FuturesUnordered};
use lru::LruCache;
use parking_lot::Mutex;
use tokio::{
    sync::{Semaphore, watch},
    time::timeout,
};

/// How long addresses are used without asking again. The system does not tell their lifetime, and a
/// guest network gives false ones until the login.
const ADDRESSES_FRESH: Duration = Duration::from_secs(10);

/// How long older addresses may stand in for a slow answer (RFC 8767).
const ADDRESSES_KEPT: Duration = Duration::from_secs(60 * 60);

/// How long a caller waits for a new answer before it takes the older addresses.
const REFRESH_WAIT: Duration = Duration::from_millis(500);

/// How long a failure is repeated. iroh asks for each relay's name dozens of times in a burst.
const FAILURE_KEPT: Duration = Duration::from_secs(1);

/// Look-ups at once. A node has about ten names, and each change of the network may leave a look-up of
/// each behind for half a minute.
const THREADS_MAX: usize = 64;

/// Names in the cache. Peers add the names of their relays.
const NAMES_MAX: NonZeroUsize = NonZeroUsize::new(256).expect("it is not zero");

static SYSTEM: LazyLock<Resolver> = LazyLock::new(|| {
    Resolver::new(|host| {
        let sockets = (host, 0).to_socket_addrs()?;
        Ok(sockets.map(|socket| socket.ip()).collect())
    })
});

/// The addresses of a host, or why it has none, in English.
type Answer = Result<Vec<IpAddr>, String>;

/// A function that blocks until it knows the addresses of a host.
type Lookup = dyn Fn(&str) -> io::Result<Vec<IpAddr>> + Send + Sync;

/// A cache in front of a blocking look-up. Cheap to clone.
#[derive(derive_more::Debug, Clone)]
#[debug("Resolver(..)")]
pub(crate) struct Resolver {
    lookup: Arc<Lookup>,
    threads: Arc<Semaphore>,
    names: Arc<Mutex<LruCache<String, Entry>>>,
}

/// The state of one name.
#[derive(Default)]
struct Entry {
    /// The last answer, and when it came.
    last: Option<(Instant, Answer)>,
    /// The look-up that is under way. Dropping it makes its callers start over.
    pending: Option<Arc<watch::Sender<Option<Answer>>>>,
}

/// The cache's reply to a caller.
enum Cached {
    Answer(Answer),
    Pending {
        answer: watch::Receiver<Option<Answer>>,
        stale: Option<Vec<IpAddr>>,
    },
}

impl Resolver {
    /// The resolver that asks the system.
    pub(crate) fn system() -> &'static Self {
        &SYSTEM
    }

    fn new(lookup: impl Fn(&str) -> io::Result<Vec<IpAddr>> + Send + Sync + 'static) -> Self {
        Self {
            lookup: Arc::new(lookup),
            threads: Arc::new(Semaphore::new(THREADS_MAX)),
            names: Arc::new(Mutex::new(LruCache::new(NAMES_MAX))),
        }
    }

    /// Resolves `host:port`, however long the system takes.
    pub(crate) async fn resolve(&self, target: &str) -> Result<Vec<SocketAddr>, String> {
        if let Ok(literal) = target.parse::<SocketAddr>() {
            return Ok(vec![literal]);
        }
        let parts = target.rsplit_once(':');
        let parts = parts.and_then(|(host, port)| Some((host, port.parse::<u16>().ok()?)));
        let Some((host, port)) = parts else {
            return Err(format!("failed to resolve {target}: expected host:port"));
        };
        match self.resolve_host(host, Instant::now()).await {
            Ok(ips) => Ok(ips.iter().map(|ip| SocketAddr::new(*ip, port)).collect()),
            Err(why) => Err(format!("failed to resolve {target}: {why}")),
        }
    }

    /// Resolves `host:port`, and gives up after `limit`. The look-up goes on for the next caller.
    pub(crate) async fn resolve_within(
        &self,
        target: &str,
        limit: Duration,
    ) -> Result<Vec<SocketAddr>, String> {
        match timeout(limit, self.resolve(target)).await {
            Ok(resolved) => resolved,
            Err(_elapsed) => Err(format!(
                "failed to resolve {target}: the name server has not answered yet"
            )),
        }
    }

    /// Whether one of these (`host:port`) has an address. Returns as soon as one has.
    pub(crate) async fn resolves_any(&self, targets: &[String]) -> bool {
        let mut lookups: FuturesUnordered<_> =
            targets.iter().map(|target| self.resolve(target)).collect();
        while let Some(resolved) = lookups.next().await {
            if resolved.is_ok() {
                return true;
            }
        }
        false
    }

    /// Forgets all answers, because the network has changed. Callers that wait ask the system anew.
    pub(crate) fn clear(&self) {
        self.names.lock().clear();
    }

    async fn resolve_host(&self, host: &str, now: Instant) -> Answer {
        loop {
            let (mut answer, stale) = match self.find_or_start(host, now) {
                Cached::Answer(answer) => return answer,
                Cached::Pending { answer, stale } => (answer, stale),
            };
            let answered = async move {
                // The channel closes when the cache is cleared.
                let answer = answer.wait_for(Option::is_some).await.ok()?;
                Option::clone(&answer)
            };
            let answer = match stale {
                Some(stale) => timeout(REFRESH_WAIT, answered)
                    .await
                    .unwrap_or(Some(Ok(stale))),
                None => answered.await,
            };
            if let Some(answer) = answer {
                return answer;
            }
        }
    }

    /// Returns a fresh answer, or else the look-up of `host`, which it starts if none is under way.
    fn find_or_start(&self, host: &str, now: Instant) -> Cached {
        let mut names = self.names.lock();
        let entry = names.get_or_insert_mut(host.to_owned(), Entry::default);
        let mut stale = None;
        if let Some((at, answer)) = &entry.last {
            let age = now.saturating_duration_since(*at);
            match answer {
                Ok(_) if age < ADDRESSES_FRESH => return Cached::Answer(answer.clone()),
                Err(_) if age < FAILURE_KEPT => return Cached::Answer(answer.clone()),
                Ok(addresses) if age < ADDRESSES_KEPT => stale = Some(addresses.clone()),
                Ok(_) | Err(_) => {}
            }
        }
        if let Some(pending) = &entry.pending {
            let answer = pending.subscribe();
            return Cached::Pending { answer, stale };
        }
        let (pending, answer) = watch::channel(None);
        let pending = Arc::new(pending);
        if let Err(error) = self.spawn_lookup(host.to_owned(), Arc::downgrade(&pending)) {
            return Cached::Answer(stale.ok_or_else(|| error.to_string()));
        }
        entry.pending = Some(pending);
        Cached::Pending { answer, stale }
    }

    /// Runs a look-up on a thread of its own. A runtime that ends waits for its blocking threads, and
    /// a dead name server would hold it up for half a minute.
    fn spawn_lookup(
        &self,
        host: String,
        pending: Weak<watch::Sender<Option<Answer>>>,
    ) -> io::Result<()> {
        let permit = Arc::clone(&self.threads)
            .try_acquire_owned()
            .map_err(|_| io::Error::other("too many earlier look-ups are still waiting"))?;
        let resolver = self.clone();
        let run = move || {
            let answer = (resolver.lookup)(&host).map_err(|error| error.to_string());
            drop(permit);
            let mut names = resolver.names.lock();
            // An answer from before a change of the network is dropped.
            if let Some(pending) = pending.upgrade()
                && let Some(entry) = names.peek_mut(&host)
            {
                entry.last = Some((Instant::now(), answer.clone()));
                entry.pending = None;
                pending.send_replace(Some(answer));
            }
        };
        let builder = thread::Builder::new().name("resolver".to_owned());
        builder.spawn(run).map(drop)
    }
}

//! How much one client may ask.
//!
//! Owns the answer to "who is that": an IPv4 address, or a /64 network of IPv6, which is what one
//! household or one machine has. Its memory stays the same however many clients there are.

use std::{
    collections::HashMap,
    net::{IpAddr, Ipv6Addr},
    num::NonZeroUsize,
    sync::Arc,
    time::{Duration, Instant},
};

use lru::LruCache;
use parking_lot::Mutex;

/// So many clients are remembered, a few megabytes. The one that was silent for longest is forgotten
/// first, and by then it may mostly ask as much as a new one.
const CLIENTS_MAX: NonZeroUsize = NonZeroUsize::new(65_536).expect("not zero");

/// Who asks, as far as limits go.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct Client(IpAddr);

impl From<IpAddr> for Client {
    fn from(address: IpAddr) -> Self {
        Self(match address.to_canonical() {
            IpAddr::V4(address) => address.into(),
            IpAddr::V6(address) => {
                let network = address.to_bits() & (u128::MAX << 64);
                Ipv6Addr::from_bits(network).into()
            }
        })
    }
}

/// Gives each client a burst, and then one request after each interval.
pub(crate) struct Limiter {
    /// When each client may ask a whole burst again.
    rested: Mutex<LruCache<Client, Instant>>,
    refill: Duration,
    /// How far in the future that may lie before a request.
    most: Duration,
}

impl Limiter {
    pub(crate) fn new(burst: u32, refill: Duration) -> Self {
        Self {
            rested: Mutex::new(LruCache::new(CLIENTS_MAX)),
            refill,
            most: refill * burst.saturating_sub(1),
        }
    }

    /// Counts a request at `now`, or says after how long there is room for it.
    pub(crate) fn take(&self, client: Client, now: Instant) -> Result<(), Duration> {
        // A panic elsewhere left the table whole: each change is one call.
        let mut rested = self.rested.lock();
        let at = rested.get(&client).copied().map_or(now, |at| at.max(now));
        if let Some(wait) = (at - now).checked_sub(self.most).filter(|w| !w.is_zero()) {
            return Err(wait);
        }
        rested.put(client, at + self.refill);
        Ok(())
    }
}

/// Keeps one client from taking all connections.
#[derive(Clone)]
pub(crate) struct Connections {
    open: Arc<Mutex<HashMap<Client, usize>>>,
    each: usize,
}

impl Connections {
    pub(crate) fn new(each: usize) -> Self {
        Self {
            open: Arc::default(),
            each,
        }
    }

    /// A place for one more connection, which ends with the value; `None` if the client has enough.
    pub(crate) fn take(&self, client: Client) -> Option<Connection> {
        let mut open = self.open.lock();
        let count = open.entry(client).or_default();
        if *count >= self.each {
            return None;
        }
        *count += 1;
        Some(Connection {
            connections: self.clone(),
            client,
        })
    }
}

/// One open connection.
pub(crate) struct Connection {
    connections: Connections,
    client: Client,
}

impl Drop for Connection {
    fn drop(&mut self) {
        let open = &self.connections.open;
        let mut open = open.lock();
        if let Some(count) = open.get_mut(&self.client) {
            *count -= 1;
            if *count == 0 {
                open.remove(&self.client);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn client(address: &str) -> Client {
        Client::from(address.parse::<IpAddr>().expect("an address"))
    }

    #[test]
    fn a_burst_and_then_one_after_each_interval() {
        let limiter = Limiter::new(10, Duration::from_secs(2));
        let alice = client("192.0.2.1");
        let start = Instant::now();
        let at = |ms| start + Duration::from_millis(ms);
        for _ in 0..10 {
            assert_eq!(limiter.take(alice, start), Ok(()));
        }
        assert_eq!(limiter.take(alice, start), Err(Duration::from_secs(2)));
        assert_eq!(
            limiter.take(alice, at(1_500)),
            Err(Duration::from_millis(500)),
            "a refused request costs nothing"
        );
        assert_eq!(limiter.take(client("192.0.2.2"), start), Ok(()));
        assert_eq!(limiter.take(alice, at(2_000)), Ok(()));
        assert!(limiter.take(alice, at(2_001)).is_err());
        let rested = at(60_000);
        let allowed = (0..20).filter(|_| limiter.take(alice, rested).is_ok());
        assert_eq!(allowed.count(), 10, "rest gives no more than a burst");
    }

    #[test]
    fn a_network_of_ipv6_is_one_client_and_a_mapped_address_is_ipv4() {
        assert_eq!(client("2001:db8:1:2::1"), client("2001:db8:1:2:3:4:5:6"));
        assert_ne!(client("2001:db8:1:2::1"), client("2001:db8:1:3::1"));
        assert_eq!(client("::ffff:192.0.2.1"), client("192.0.2.1"));
        assert_ne!(client("::ffff:192.0.2.1"), client("::ffff:192.0.2.2"));
    }

    #[test]
    fn many_clients_take_no_more_memory() {
        let limiter = Limiter::new(1, Duration::from_secs(2));
        let now = Instant::now();
        for address in 0..70_000u32 {
            let address = IpAddr::from(address.to_be_bytes());
            assert_eq!(limiter.take(address.into(), now), Ok(()));
        }
        assert_eq!(limiter.rested.lock().len(), 65_536);
    }

    #[test]
    fn a_closed_connection_makes_room() {
        let connections = Connections::new(2);
        let alice = client("192.0.2.1");
        let bob = client("192.0.2.2");
        let first = connections.take(alice);
        let _second = connections.take(alice).expect("room for two");
        assert!(connections.take(alice).is_none());
        assert!(connections.take(bob).is_some());
        drop(first);
        assert!(connections.take(alice).is_some());
        assert_eq!(connections.open.lock().len(), 1);
    }
}

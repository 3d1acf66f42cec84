//! What one address may take of the server: connections, and requests without a session.

use std::{
    collections::HashMap,
    net::{IpAddr, Ipv6Addr},
    sync::Arc,
    time::Duration,
};

use parking_lot::Mutex;
use tokio::{
    sync::{OwnedSemaphorePermit, Semaphore},
    time::Instant,
};

const CONNECTIONS_MAX: usize = 256;

/// Connections of one address, which may be a proxy for all browsers.
const CONNECTIONS_EACH_MAX: usize = 96;

/// Requests without a session that an address may make at once. Loading the page takes about thirty.
const BURST: u32 = 200;

/// The time in which it earns one more.
const REFILL: Duration = Duration::from_millis(500);

/// Addresses that are remembered. When all are busy, a new one is refused.
const ADDRESSES_MAX: usize = 4_096;

pub(crate) struct Rates {
    connections: Arc<Semaphore>,
    addresses: Mutex<HashMap<IpAddr, Usage>>,
}

struct Usage {
    connections: Arc<Semaphore>,
    /// When its allowance is whole again.
    refilled_at: Instant,
}

impl Default for Rates {
    fn default() -> Self {
        Self {
            connections: Arc::new(Semaphore::new(CONNECTIONS_MAX)),
            addresses: Mutex::default(),
        }
    }
}

impl Rates {
    /// The slots for one more connection; `None` if there are too many.
    pub(crate) fn connect(&self, ip: IpAddr) -> Option<[OwnedSemaphorePermit; 2]> {
        let own = usage(&mut self.addresses.lock(), ip)?.connections.clone();
        // The error says only that none is free.
        let take = |slots: Arc<Semaphore>| slots.try_acquire_owned().ok();
        Some([take(own)?, take(self.connections.clone())?])
    }

    /// Charges a request without a session. Returns whether it is allowed.
    pub(crate) fn charge(&self, ip: IpAddr) -> bool {
        let mut addresses = self.addresses.lock();
        let now = Instant::now();
        let Some(usage) = usage(&mut addresses, ip) else {
            return false;
        };
        let refilled_at = usage.refilled_at.max(now) + REFILL;
        let is_allowed = refilled_at <= now + REFILL * BURST;
        if is_allowed {
            usage.refilled_at = refilled_at;
        }
        is_allowed
    }
}

fn usage(addresses: &mut HashMap<IpAddr, Usage>, ip: IpAddr) -> Option<&mut Usage> {
    // One machine may have a whole /64.
    let ip = match ip.to_canonical() {
        IpAddr::V6(ip) => Ipv6Addr::from_bits(ip.to_bits() >> 64 << 64).into(),
        ip => ip,
    };
    let now = Instant::now();
    if addresses.len() >= ADDRESSES_MAX && !addresses.contains_key(&ip) {
        addresses.retain(|_, usage| {
            usage.refilled_at > now || usage.connections.available_permits() < CONNECTIONS_EACH_MAX
        });
        if addresses.len() >= ADDRESSES_MAX {
            return None;
        }
    }
    Some(addresses.entry(ip).or_insert_with(|| Usage {
        connections: Arc::new(Semaphore::new(CONNECTIONS_EACH_MAX)),
        refilled_at: now,
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ip(text: &str) -> IpAddr {
        text.parse().expect("an address")
    }

    #[tokio::test(start_paused = true)]
    async fn an_address_has_a_burst_and_then_a_pace() {
        let rates = Rates::default();
        assert!((0..BURST).all(|_| rates.charge(ip("2001:db8::1"))));
        assert!(!rates.charge(ip("2001:db8::2")));
        assert!(rates.charge(ip("2001:db8:0:1::1")));
        tokio::time::advance(REFILL).await;
        assert!(rates.charge(ip("2001:db8::1")));
        assert!(!rates.charge(ip("2001:db8::1")));
    }

    #[tokio::test(start_paused = true)]
    async fn one_address_cannot_take_all_connections_or_all_memory() {
        let rates = Rates::default();
        let held = Vec::from_iter(std::iter::from_fn(|| rates.connect(ip("192.0.2.1"))));
        assert_eq!(held.len(), CONNECTIONS_EACH_MAX);
        assert!(rates.connect(ip("192.0.2.2")).is_some());
        for number in 0..2 * ADDRESSES_MAX as u32 {
            tokio::time::advance(Duration::from_millis(1)).await;
            assert!(rates.charge(number.to_be_bytes().into()));
        }
        assert!(rates.addresses.lock().len() <= ADDRESSES_MAX);
        assert!(rates.connect(ip("192.0.2.1")).is_none());
    }
}

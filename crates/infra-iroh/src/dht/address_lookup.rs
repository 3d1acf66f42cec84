//! Owns the way from an endpoint id to its addresses over the DHT: pkarr packets as BEP 44 items
//! under the endpoint's own key, in the format of `iroh-mainline-address-lookup`.
//!
//! It must never open a DHT client of its own. It must never publish an address that the chosen
//! filter leaves out, a private address in a DHT that strangers read, or user data, which elsewhere
//! carries tags of topics. A resolve gives the first valid packet at once and later only newer ones;
//! it never waits for a whole lookup. If the DHT has no packet, [`StockAddresses`] may have one.

use std::net::SocketAddrV4;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use futures_util::stream::{BoxStream, iter, once, unfold};
use futures_util::{Stream, StreamExt, TryStreamExt as _};
use iroh::address_lookup::{
    AddrFilter, AddressLookup, EndpointData, EndpointInfo, Error as AddressLookupError, Item,
};
use iroh::{EndpointId, SecretKey, TransportAddr};
use iroh_dns::pkarr::{SignedPacket, Timestamp};
use kukuri_domain::{UnixMs, ip::is_public};
use kukuri_ports::Priority;
use n0_mainline::{MutableItem, SigningKey};
use rand::RngExt as _;
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};
use tokio_util::sync::CancellationToken;
use tracing::debug;

use super::client::{DhtClient, DhtError, Lookup, LookupOptions, Overwrite, Width, put_timeout};
use super::stock_addresses::StockAddresses;
use crate::{
    address::{peer_address, public_addresses},
    copies::Copies,
    timer::sleep_until_some,
};

/// The name under which iroh reports addresses that came from here.
pub const DHT_PROVENANCE: &str = "dht";

/// Time to live that the packets claim, in seconds; as in the reference crate.
const PACKET_TTL_S: u32 = 30;
/// Addresses in a packet; more would not fit into its 1000 bytes.
const ADDRESSES_MAX: usize = 10;
/// Rapid changes (interfaces coming up one by one) are published once.
const DEBOUNCE: Duration = Duration::from_millis(50);
/// Waits after a failed publish: they double from the first to the second value.
const RETRY_MIN: Duration = Duration::from_secs(1);
const RETRY_MAX: Duration = Duration::from_secs(60);
/// A packet of this age is of an endpoint that may still be connecting to its relay. A clock that is
/// wrong by more has the packet taken as it is.
const FRESH: Duration = Duration::from_secs(15);
/// Pauses before the endpoint of such a packet is looked up again.
const AGAIN: [Duration; 3] = [
    Duration::from_millis(500),
    Duration::from_secs(1),
    Duration::from_secs(2),
];

/// Which addresses others may learn from the DHT and from pkarr relays. Where those are open to
/// strangers, private IP addresses are left out of each.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum PublishedAddresses {
    /// Nothing is published; resolving still works.
    None,
    /// The home relay only: our IP addresses stay out of what is published.
    #[default]
    Relay,
    /// IP addresses only.
    Direct,
    /// Both.
    All,
}

impl PublishedAddresses {
    pub(crate) fn filter(self) -> Option<AddrFilter> {
        match self {
            Self::None => None,
            Self::Relay => Some(AddrFilter::relay_only()),
            Self::Direct => Some(AddrFilter::ip_only()),
            Self::All => Some(AddrFilter::unfiltered()),
        }
    }
}

/// How [`DhtAddressLookup`] works.
#[derive(Debug, Clone)]
pub struct AddressLookupConfig {
    /// What to publish.
    pub published: PublishedAddresses,
    /// Whether this endpoint can dial through a relay. If so, a lookup waits for the relay of an
    /// endpoint that has just started.
    pub uses_relays: bool,
    /// How often an unchanged packet is put again (plus or minus a tenth).
    pub republish: Duration,
    /// Limit of one lookup. A put may take longer.
    pub timeout: Duration,
    /// Learns of another process that publishes under the same key.
    pub copies: Copies,
    /// Asked for an endpoint of which the DHT has no address.
    pub stock: StockAddresses,
}

impl Default for AddressLookupConfig {
    fn default() -> Self {
        Self {
            published: PublishedAddresses::default(),
            uses_relays: true,
            republish: Duration::from_secs(60 * 60),
            timeout: Duration::from_secs(5),
            copies: Copies::default(),
            stock: StockAddresses::default(),
        }
    }
}

/// iroh's address lookup on the process's DHT client; cloning it is cheap.
#[derive(Debug, Clone)]
pub struct DhtAddressLookup(Arc<Inner>);

#[derive(Debug)]
struct Inner {
    client: DhtClient,
    filter: Option<AddrFilter>,
    timeout: Duration,
    /// Pauses before the further lookups of an endpoint that has just started.
    pauses: &'static [Duration],
    stock: StockAddresses,
    /// What iroh last told, filtered.
    data: watch::Sender<Option<EndpointData>>,
    /// Holds the publisher; dropping it aborts it.
    _tasks: JoinSet<()>,
}

impl DhtAddressLookup {
    /// Makes the lookup of the endpoint with the key `secret`; must be called in a tokio runtime.
    /// Publishing starts when iroh first tells the endpoint's addresses.
    #[must_use]
    pub fn new(
        client: DhtClient,
        secret: SecretKey,
        config: AddressLookupConfig,
        shutdown: &CancellationToken,
    ) -> Self {
        let (data, changes) = watch::channel(None);
        let mut tasks = JoinSet::new();
        let filter = config.published.filter();
        if filter.is_some() {
            let token = shutdown.clone();
            let publisher = Publisher {
                client: client.clone(),
                secret,
                changes,
                republish: config.republish,
                timeout: config.timeout,
                copies: config.copies,
                published: None,
                last_seq: None,
            };
            tasks.spawn(async move {
                // `None` means cancelled, which is how a publisher ends.
                token.run_until_cancelled(publisher.run()).await;
            });
        }
        Self(Arc::new(Inner {
            client,
            filter,
            timeout: config.timeout,
            pauses: if config.uses_relays { &AGAIN } else { &[] },
            stock: config.stock,
            data,
            _tasks: tasks,
        }))
    }
}

impl AddressLookup for DhtAddressLookup {
    fn publish(&self, data: &EndpointData) {
        let Some(filter) = &self.0.filter else {
            return;
        };
        let mut data = data.apply_filter(filter).into_owned();
        data.set_user_data(None);
        self.0.data.send_if_modified(|current| {
            let changed = current.as_ref() != Some(&data);
            *current = Some(data);
            changed
        });
    }

    fn resolve(
        &self,
        endpoint_id: EndpointId,
    ) -> Option<BoxStream<'static, Result<Item, AddressLookupError>>> {
        let inner = Arc::clone(&self.0);
        let looked_up = async move {
            match inner.look_up(endpoint_id).await {
                Ok(values) => Resolving {
                    pauses: inner.pauses.iter(),
                    inner,
                    endpoint_id,
                    values,
                    newest: None,
                    has_failed: false,
                }
                .stream(),
                Err(error) => {
                    let error = AddressLookupError::from_err(DHT_PROVENANCE, error);
                    once(async { Err(error) }).boxed()
                }
            }
        };
        let stock = self.0.stock.clone();
        Some(or_else(once(looked_up).flatten(), move || {
            stock.resolve(endpoint_id)
        }))
    }
}

/// The results of a lookup, followed by those of `fallback` if none of them was an address.
fn or_else(
    first: impl Stream<Item = Result<Item, AddressLookupError>> + Send + 'static,
    fallback: impl FnOnce() -> Option<BoxStream<'static, Result<Item, AddressLookupError>>>
    + Send
    + 'static,
) -> BoxStream<'static, Result<Item, AddressLookupError>> {
    let is_found = Arc::new(AtomicBool::new(false));
    let found = is_found.clone();
    let first = first.inspect_ok(move |_| found.store(true, Ordering::Relaxed));
    let second = once(async move {
        let is_needed = !is_found.load(Ordering::Relaxed);
        iter(is_needed.then(fallback).flatten()).flatten()
    });
    first.chain(second.flatten()).boxed()
}

impl Inner {
    async fn look_up(&self, endpoint_id: EndpointId) -> Result<Lookup, DhtError> {
        look_up(&self.client, endpoint_id, self.timeout).await
    }
}

/// Starts a lookup of an endpoint's packet. A dial waits for each, so none is background work.
async fn look_up(
    client: &DhtClient,
    endpoint_id: EndpointId,
    timeout: Duration,
) -> Result<Lookup, DhtError> {
    let options = LookupOptions {
        width: Width::Full,
        priority: Priority::foreground(),
        timeout,
    };
    client.get(endpoint_id.as_bytes(), None, options).await
}

/// A lookup in progress.
struct Resolving {
    inner: Arc<Inner>,
    endpoint_id: EndpointId,
    values: Lookup,
    newest: Option<Newest>,
    has_failed: bool,
    /// Before the next lookups.
    pauses: std::slice::Iter<'static, Duration>,
}

/// The newest packet so far.
#[derive(Debug, Clone, Copy)]
struct Newest {
    timestamp: Timestamp,
    has_relay: bool,
}

impl Newest {
    /// Whether its endpoint may tell of a relay in a moment.
    fn is_of_a_start(&self) -> bool {
        let age = Timestamp::now()
            .as_micros()
            .abs_diff(self.timestamp.as_micros());
        !self.has_relay && Duration::from_micros(age) < FRESH
    }
}

impl Resolving {
    fn stream(self) -> BoxStream<'static, Result<Item, AddressLookupError>> {
        unfold(self, |mut resolving| async {
            resolving.next().await.map(|item| (item, resolving))
        })
        .boxed()
    }

    async fn next(&mut self) -> Option<Result<Item, AddressLookupError>> {
        while !self.has_failed {
            let mut next = self.values.next().await;
            if next.is_none() && self.newest.is_none() {
                next = self.values.inconclusive().map(Err);
            }
            let item = match next {
                Some(Ok(item)) => item,
                Some(Err(error)) => {
                    // With a packet in hand, the next lookup may still bring a newer one.
                    self.has_failed = self.newest.is_none();
                    return Some(Err(AddressLookupError::from_err(DHT_PROVENANCE, error)));
                }
                None => {
                    self.look_again().await?;
                    continue;
                }
            };
            let Some((info, timestamp)) = decode_packet(&item) else {
                debug!("an item under an endpoint's key is no address packet");
                continue;
            };
            if self
                .newest
                .is_some_and(|newest| timestamp <= newest.timestamp)
            {
                continue;
            }
            self.newest = Some(Newest {
                timestamp,
                has_relay: info.data.relay_urls().next().is_some(),
            });
            let updated = Some(timestamp.as_micros());
            return Some(Ok(Item::new(info, DHT_PROVENANCE, updated)));
        }
        None
    }

    /// Begins another lookup after a pause; `None` if no more is to be expected.
    async fn look_again(&mut self) -> Option<()> {
        self.newest.filter(Newest::is_of_a_start)?;
        sleep(*self.pauses.next()?).await;
        // What was found stands, whatever becomes of this.
        self.values = self.inner.look_up(self.endpoint_id).await.ok()?;
        Some(())
    }
}

/// Reads a packet out of an item whose signature the client has checked.
fn decode_packet(item: &MutableItem) -> Option<(EndpointInfo, Timestamp)> {
    // A negative sequence number is no time: not an item of an endpoint, and skipped.
    let timestamp = Timestamp::from_micros(u64::try_from(item.seq()).ok()?);
    let packet =
        SignedPacket::from_parts_unchecked(item.key(), item.signature(), timestamp, item.value())
            .ok()?; // Not a DNS packet: a stranger's item, which is skipped like any other.
    let info = EndpointInfo::from_pkarr_signed_packet(&packet).ok()?; // Likewise: no endpoint in it.
    Some((info, timestamp))
}

/// Makes the item that holds as many of the addresses as fit, in their order.
fn encode_packet(secret: &SecretKey, data: &EndpointData) -> Option<MutableItem> {
    let addresses: Vec<TransportAddr> = data.addrs().take(ADDRESSES_MAX).cloned().collect();
    (1..=addresses.len()).rev().find_map(|count| {
        let data = EndpointData::from_iter(addresses[..count].iter().cloned());
        let packet = EndpointInfo::from_parts(secret.public(), data)
            .to_pkarr_signed_packet(secret, PACKET_TTL_S)
            .ok()?; // Too long: tried again with one address less.
        Some(MutableItem::new_signed_unchecked(
            *packet.public_key().as_bytes(),
            packet.signature().to_bytes(),
            packet.encoded_packet(),
            i64::try_from(packet.timestamp().as_micros()).ok()?, // After the year 294,000.
            None,
        ))
    })
}

/// The item with a sequence number above `held`. Nodes refuse a lower one for as long as they keep the packet
/// of a clock that was ahead, and some keep it until they need the room.
fn numbered_after(secret: &SecretKey, item: MutableItem, held: i64) -> MutableItem {
    if item.seq() > held {
        return item;
    }
    let key = SigningKey::from_bytes(&secret.to_bytes());
    MutableItem::new(&key, item.value(), held.saturating_add(1), None)
}

/// Leaves out private addresses, unless the DHT itself is of a private network: then none of its
/// nodes has a public address.
fn for_readers(nodes: &[SocketAddrV4], data: EndpointData) -> EndpointData {
    let is_private = |node: &SocketAddrV4| !is_public((*node.ip()).into());
    if !nodes.is_empty() && nodes.iter().all(is_private) {
        return data;
    }
    let addresses: Vec<TransportAddr> = data.addrs().cloned().collect();
    EndpointData::new(public_addresses(&addresses))
}

struct Publisher {
    client: DhtClient,
    secret: SecretKey,
    changes: watch::Receiver<Option<EndpointData>>,
    republish: Duration,
    timeout: Duration,
    copies: Copies,
    /// What was put last, and when it is due again.
    published: Option<(EndpointData, Instant)>,
    /// The sequence number of the last put.
    last_seq: Option<i64>,
}

impl Publisher {
    async fn run(mut self) {
        let mut retry = RETRY_MIN;
        loop {
            let data = self.changes.borrow_and_update().clone();
            let wait = match data {
                None => None,
                Some(data) => match self.publish(data).await {
                    Ok(wait) => {
                        retry = RETRY_MIN;
                        wait
                    }
                    Err(error) => {
                        debug!(%error, "addresses not published at the nearest nodes");
                        let wait = retry;
                        retry = (retry * 2).min(RETRY_MAX);
                        Some(wait)
                    }
                },
            };
            if self.changed_within(wait).await.is_err() {
                return;
            }
        }
    }

    /// Publishes what has changed or is due. Says when it is due again; never if there is nothing.
    async fn publish(&mut self, data: EndpointData) -> Result<Option<Duration>, DhtError> {
        // However long the network was away, addresses are out as soon as it is back.
        self.client.ready_at_last().await?;
        let data = for_readers(&self.client.known_nodes(), data);
        let started = Instant::now();
        if let Some((last, due)) = &self.published
            && *last == data
        {
            if started < *due {
                return Ok(Some(*due - started));
            }
            // New addresses are more urgent than that.
            self.look_for_copy().await;
        }
        self.published = None;
        let Some(mut item) = encode_packet(&self.secret, &data) else {
            return Ok(None);
        };
        let timeout = put_timeout(self.timeout);
        let mut lookup = look_up(&self.client, self.secret.public(), timeout).await?;
        while let Some(held) = lookup.next().await.transpose()? {
            item = numbered_after(&self.secret, item, held.seq());
        }
        let seq = item.seq();
        let replicas = lookup.into_replicas().await?;
        let are_nearest = replicas.are_nearest;
        replicas.put(&item, Overwrite::Older).await?;
        self.last_seq = Some(seq);
        if !are_nearest {
            // Some readers find the packet already. The next attempt takes it to the nearest nodes.
            return Err(DhtError::TimedOut(timeout));
        }
        debug!(
            elapsed_ms = started.elapsed().as_millis(),
            "addresses published"
        );
        let wait = self.republish_wait();
        self.published = Some((data, Instant::now() + wait));
        Ok(Some(wait))
    }

    /// Looks whether somebody has published under this key since this publisher did.
    async fn look_for_copy(&self) {
        let Some(last_seq) = self.last_seq else {
            return;
        };
        let Ok(mut values) = look_up(&self.client, self.secret.public(), self.timeout).await else {
            return; // The put that follows says what is wrong.
        };
        while let Some(Ok(item)) = values.next().await {
            let is_newer = item.seq() > last_seq;
            if let Some((info, timestamp)) = decode_packet(&item).filter(|_| is_newer)
                && let Some(address) = info.data.addrs().find_map(peer_address)
            {
                let seen_at = UnixMs(timestamp.as_micros() / 1_000);
                self.copies.see(address, seen_at);
                return;
            }
        }
    }

    /// Returns after `wait`, or soon after the addresses changed.
    async fn changed_within(
        &mut self,
        wait: Option<Duration>,
    ) -> Result<(), watch::error::RecvError> {
        let due = wait.map(|wait| Instant::now() + wait);
        tokio::select! {
            changed = self.changes.changed() => {
                changed?;
                sleep(DEBOUNCE).await;
                Ok(())
            }
            () = sleep_until_some(due) => Ok(()),
        }
    }

    fn republish_wait(&self) -> Duration {
        self.republish.mul_f64(rand::rng().random_range(0.9..1.1))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn secret() -> SecretKey {
        SecretKey::from_bytes(&[3; 32])
    }

    #[test]
    fn a_packet_with_too_many_addresses_keeps_the_first() {
        let relay = TransportAddr::Relay("https://relay.example.org".parse().expect("a valid URL"));
        let direct = (0..200_u16).map(|port| {
            TransportAddr::Ip(std::net::SocketAddr::from((
                [
                    0x2001, 0xdb8, 0x1111, 0x2222, 0x3333, 0x4444, 0x5555, 0x6666,
                ],
                10_000 + port,
            )))
        });
        let data = EndpointData::from_iter(std::iter::once(relay.clone()).chain(direct));
        let item = encode_packet(&secret(), &data).expect("some addresses fit");
        assert!(item.value().len() <= 1000);
        let (info, _) = decode_packet(&item).expect("our own packet");
        assert_eq!(info.endpoint_id, secret().public());
        assert!(info.data.addrs().any(|address| *address == relay));
        assert!(info.data.addrs().count() > 3);
    }

    #[test]
    fn a_packet_follows_one_from_a_clock_that_was_ahead() {
        let address = TransportAddr::Ip("192.0.2.1:1".parse().expect("an address"));
        let data = EndpointData::from_iter([address.clone()]);
        let item = encode_packet(&secret(), &data).expect("it fits");
        let seq = item.seq();
        assert_eq!(numbered_after(&secret(), item.clone(), seq - 9).seq(), seq);
        let later = numbered_after(&secret(), item, seq + 9);
        assert_eq!(later.seq(), seq + 10);
        let (info, _) = decode_packet(&later).expect("our own packet");
        assert_eq!(info.endpoint_id, secret().public());
        assert!(info.data.addrs().eq([&address]));
    }

    #[test]
    fn a_dht_of_strangers_gets_no_private_address() {
        let ip = |text: &str| TransportAddr::Ip(text.parse().expect("an address"));
        let data = EndpointData::from_iter([ip("10.0.0.1:1"), ip("1.1.1.1:1")]);
        let node = |text: &str| text.parse::<SocketAddrV4>().expect("an address");
        let ours = node("10.0.0.2:6881");
        let public = node("1.1.1.2:6881");
        assert_eq!(for_readers(&[ours], data.clone()), data);
        let told = EndpointData::from_iter([ip("1.1.1.1:1")]);
        for nodes in [&[ours, public][..], &[]] {
            assert_eq!(for_readers(nodes, data.clone()), told);
        }
    }

    #[tokio::test]
    async fn the_fallback_is_asked_only_after_a_lookup_without_an_address() {
        let found = |by| Ok(Item::new(EndpointInfo::new(secret().public()), by, None));
        let failed = || Err(AddressLookupError::from_err("dht", DhtError::NoNodes));
        for (first, expected) in [
            (vec![], "server"),
            (vec![failed()], "server"),
            (vec![found("dht"), failed()], "dht"),
        ] {
            let results = or_else(iter(first), move || Some(iter([found("server")]).boxed()));
            let results: Vec<_> = results.collect().await;
            let found_by = results.iter().flatten().map(Item::provenance);
            assert_eq!(Vec::from_iter(found_by), [expected]);
        }
    }

    #[test]
    fn foreign_items_are_no_packets() {
        let key = SigningKey::from_bytes(&[3; 32]);
        for (value, seq) in [
            (b"".as_slice(), 1),
            (b"not dns", 1),
            (&[0xff; 900], 1),
            (b"x", -5),
        ] {
            let item = MutableItem::new(&key, value, seq, None);
            assert!(decode_packet(&item).is_none());
        }
    }
}

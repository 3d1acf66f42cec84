//! What the network counts for a monitoring system.
//!
//! Owns the sums of gossip and of the sync protocol, and the choice among iroh's counters. Must never
//! count by topic or by peer.

use std::sync::{
    Arc,
    atomic::{AtomicU64, Ordering},
};

use iroh::{Endpoint, EndpointId};
use iroh_gossip::proto::{DeliveryScope, Event, state::MessageKind};

/// A number that only grows.
#[derive(Debug, Default)]
pub struct Count(AtomicU64);

impl Count {
    pub(crate) fn add(&self, more: usize) {
        self.0.fetch_add(more as u64, Ordering::Relaxed);
    }

    /// The sum so far.
    pub fn read(&self) -> u64 {
        self.0.load(Ordering::Relaxed)
    }
}

/// The bytes of the frames of one protocol.
#[derive(Debug, Default)]
pub struct FrameBytes {
    /// To peers.
    pub sent: Count,
    /// From peers.
    pub received: Count,
}

/// What `/kukuri/sync/1` did. A session is one request with its answer.
#[derive(Debug, Default)]
pub struct SyncMeter {
    /// Sessions that this node began.
    pub asked: Count,
    /// Those of them that were refused or broke off.
    pub failed: Count,
    /// Sessions that peers began and this node took.
    pub served: Count,
    /// What all of them carried.
    pub bytes: Arc<FrameBytes>,
}

/// What gossip did, under the names that iroh-gossip's own metrics have.
#[derive(Debug, Default)]
pub struct GossipMeter {
    /// Messages with data that came, repeated ones included.
    pub msgs_data_recv: Count,
    /// Messages to the whole topic that came for the first time.
    pub delivered: Count,
    /// The members that passed those on, summed over the messages.
    pub hops: Count,
    /// Messages that came for neighbours only.
    pub delivered_near: Count,
    pub(crate) msgs_dropped: Count,
    pub(crate) actor_tick_dialer_success: Count,
    pub(crate) actor_tick_dialer_failure: Count,
    msgs_data_sent: Count,
    msgs_ctrl_sent: Count,
    msgs_ctrl_recv: Count,
    msgs_data_sent_size: Count,
    msgs_data_recv_size: Count,
    msgs_ctrl_sent_size: Count,
    msgs_ctrl_recv_size: Count,
    neighbor_up: Count,
    neighbor_down: Count,
}

impl GossipMeter {
    pub(crate) fn count_sent(&self, kind: &MessageKind, bytes: usize) {
        let (messages, size) = match kind {
            MessageKind::Data => (&self.msgs_data_sent, &self.msgs_data_sent_size),
            MessageKind::Control => (&self.msgs_ctrl_sent, &self.msgs_ctrl_sent_size),
        };
        messages.add(1);
        size.add(bytes);
    }

    pub(crate) fn count_received(&self, kind: &MessageKind, bytes: usize) {
        let (messages, size) = match kind {
            MessageKind::Data => (&self.msgs_data_recv, &self.msgs_data_recv_size),
            MessageKind::Control => (&self.msgs_ctrl_recv, &self.msgs_ctrl_recv_size),
        };
        messages.add(1);
        size.add(bytes);
    }

    pub(crate) fn count_event(&self, event: &Event<EndpointId>) {
        match event {
            Event::NeighborUp(_) => self.neighbor_up.add(1),
            Event::NeighborDown(_) => self.neighbor_down.add(1),
            Event::Received(message) => match message.scope {
                DeliveryScope::Neighbors => self.delivered_near.add(1),
                DeliveryScope::Swarm(round) => {
                    // The library keeps the number private, but not its serialised form.
                    let bytes = postcard::to_vec(&round).expect("a vector has room");
                    let hops: u16 = postcard::from_bytes(&bytes).expect("a round is a number");
                    self.delivered.add(1);
                    self.hops.add(hops.into());
                }
            },
        }
    }
}

/// A counter that is exported under the name that a library gives it.
#[derive(Debug)]
pub struct LibraryCounter {
    /// Its group and its name there.
    pub name: &'static str,
    /// What it counts.
    pub help: &'static str,
    /// The sum so far.
    pub value: u64,
}

macro_rules! counters {
    ($group:literal, $metrics:expr, $read:ident, $($field:ident: $help:literal,)*) => {
        vec![$(LibraryCounter {
            name: concat!($group, "_", stringify!($field)),
            help: $help,
            value: $metrics.$field.$read(),
        }),*]
    };
}

pub(crate) fn of_gossip(meter: &GossipMeter) -> Vec<LibraryCounter> {
    counters! {
        "gossip", meter, read,
        msgs_data_sent: "Messages with data that gossip sent",
        msgs_data_recv: "Messages with data that gossip received",
        msgs_ctrl_sent: "Control messages that gossip sent",
        msgs_ctrl_recv: "Control messages that gossip received",
        msgs_data_sent_size: "Bytes of data that gossip sent",
        msgs_data_recv_size: "Bytes of data that gossip received",
        msgs_ctrl_sent_size: "Bytes of control messages that gossip sent",
        msgs_ctrl_recv_size: "Bytes of control messages that gossip received",
        msgs_dropped: "Messages that gossip dropped because a neighbour's queue was full",
        neighbor_up: "Neighbours that came",
        neighbor_down: "Neighbours that went",
        actor_tick_dialer_success: "Dials of gossip that succeeded",
        actor_tick_dialer_failure: "Dials of gossip that failed",
    }
}

pub(crate) fn of_endpoint(endpoint: &Endpoint) -> Vec<LibraryCounter> {
    counters! {
        "socket", endpoint.metrics().socket, get,
        send_ipv4: "Bytes sent over IPv4",
        send_ipv6: "Bytes sent over IPv6",
        send_relay: "Bytes sent through relays",
        recv_data_ipv4: "Bytes received over IPv4",
        recv_data_ipv6: "Bytes received over IPv6",
        recv_data_relay: "Bytes received through relays",
        num_conns_opened: "Connections that were opened",
        num_conns_closed: "Connections that were closed",
        num_conns_direct: "Connections that became direct",
        holepunch_attempts: "Attempts to get through a NAT",
        relay_conns_failed: "Connections to relays that failed",
    }
}

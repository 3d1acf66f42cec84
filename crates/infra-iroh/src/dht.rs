//! Owns everything that touches the BitTorrent Mainline DHT: one client per process
//! ([`DhtClient`]), the per-minute slots in which members of a topic leave their records
//! ([`SlotTracker`]), and the addresses of endpoints ([`DhtAddressLookup`]).
//!
//! It must never open a second client, serve other people's queries,
//! or construct the stock tracker's `RecordPublisher` (which owns a client of its own
//! and prints the secret in its `Debug`). Why each of these: ADR 0030 and ADR 0054.
//!
//! What comes from the DHT was written by strangers: it is verified, counted when it is wrong,
//! and never an error that ends a loop.

mod address_lookup;
pub(crate) mod bencode;
mod calls;
mod client;
mod directory;
mod lonely;
mod put_queue;
mod scope;
mod slots;
mod source;
mod stock_addresses;
mod tracker;

pub use address_lookup::{
    AddressLookupConfig, DHT_PROVENANCE, DhtAddressLookup, PublishedAddresses,
};
pub use client::{DhtClient, DhtConfig, DhtError, DhtStatus, PUBLIC_BOOTSTRAP, Volume};
pub use put_queue::{PutQueueError, PutRate};
pub use slots::{
    ACTIVE_PEERS_MAX, RecordError, SlotKeys, SlotRecord, decode_record, encode_record,
};
pub use source::DhtSource;
pub use stock_addresses::StockAddresses;
pub use tracker::{PublishError, SlotRecords, SlotTracker, TrackerPolicy, TrackerStats};

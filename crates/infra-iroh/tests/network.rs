//! Several real endpoints in one process, over QUIC on the loopback address.

#[path = "network/files.rs"]
mod files;
#[path = "network/group.rs"]
mod group;
#[path = "network/group_liars.rs"]
mod group_liars;
#[path = "network/key_exchange.rs"]
mod key_exchange;
#[path = "network/latency.rs"]
mod latency;
#[path = "network/links.rs"]
mod links;
#[path = "network/many_topics.rs"]
mod many_topics;
#[path = "network/meet.rs"]
mod meet;
#[path = "network/netns.rs"]
mod netns;
#[path = "network/pkarr.rs"]
mod pkarr;
#[path = "network/queues.rs"]
mod queues;
#[path = "network/redial.rs"]
mod redial;
#[path = "network/relay.rs"]
mod relay;
#[path = "network/restart.rs"]
mod restart;
#[path = "network/support.rs"]
mod support;
#[path = "network/sync.rs"]
mod sync;

//! The bytes of `/iroh-gossip/1`, as iroh-gossip 0.101 writes them.
//!
//! Each topic has a unidirectional stream of its own. Its first frame is the topic's id, and each later one is a
//! message in postcard. Must never differ from the library, which stock programs run.

use std::{collections::BTreeSet, net::SocketAddr};

use iroh::{EndpointAddr, EndpointId, RelayUrl};
use iroh_gossip::proto::{PeerData, topic};
use kukuri_domain::{PeerAddress, limits::GOSSIP_MESSAGE_BYTES_MAX};

/// A message of one topic's state machine.
pub(super) type Message = topic::Message<EndpointId>;

/// The addresses with which a peer introduces itself: its relay and its sockets.
type Introduction = (Option<RelayUrl>, BTreeSet<SocketAddr>);

/// Returns `None` if the message is so long that the receiver would drop the stream. Other peers' introductions can
/// make a control message that long.
pub(super) fn encode(message: &Message) -> Option<Vec<u8>> {
    let frame = postcard::to_vec(message).expect("a vector has room");
    (frame.len() <= GOSSIP_MESSAGE_BYTES_MAX).then_some(frame)
}

/// Returns `None` if the frame is not a message.
pub(super) fn decode(frame: &[u8]) -> Option<Message> {
    postcard::from_bytes(frame).ok()
}

/// Encodes this node's addresses, which its neighbours pass on to other members.
pub(super) fn introduce(addr: &EndpointAddr) -> PeerData {
    let introduction: Introduction = (
        addr.relay_urls().next().cloned(),
        addr.ip_addrs().copied().collect(),
    );
    PeerData::new(postcard::to_vec(&introduction).expect("a vector has room"))
}

/// The addresses in a peer's introduction, the relay first. Empty if it does not parse.
pub(super) fn introduced_addresses(data: &PeerData) -> Vec<PeerAddress> {
    let (relay, sockets): Introduction = postcard::from_bytes(data.as_bytes()).unwrap_or_default();
    let relay = relay.map(|url| PeerAddress::Relay(url.to_string()));
    let sockets = sockets.into_iter().map(PeerAddress::Ip);
    relay.into_iter().chain(sockets).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::{address::endpoint_addr, arbitrary::bytes_of_length};

    #[test]
    fn an_introduction_reads_back_with_the_relay_first() {
        let id = iroh::SecretKey::from_bytes(&[7; 32]).public();
        let addresses = [
            PeerAddress::Relay("https://relay.example/".into()),
            PeerAddress::Ip(([10, 0, 0, 1], 7).into()),
        ];
        let data = introduce(&endpoint_addr(id, &addresses));
        assert_eq!(
            data.as_bytes(),
            b"\x01\x16https://relay.example/\x01\x00\x0a\x00\x00\x01\x07"
        );
        assert_eq!(introduced_addresses(&data), addresses);
    }

    proptest! {
        #[test]
        fn parser_gossip_messages_and_introductions_never_panic(
            variants in (0_u8..2, 0_u8..6),
            body in bytes_of_length(0..128),
        ) {
            let frame = [&[variants.0, variants.1], &body[..]].concat();
            if let Some(message) = decode(&frame) {
                let again = encode(&message).and_then(|frame| decode(&frame));
                prop_assert_eq!(again, Some(message));
            }
            prop_assert!(introduced_addresses(&PeerData::new(frame)).len() <= body.len());
        }
    }
}

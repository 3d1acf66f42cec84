//! A DHT node as others name it.

use std::net::SocketAddrV4;

use n0_mainline::Id;

/// The id and address of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Contact {
    pub(super) id: Id,
    pub(super) address: SocketAddrV4,
    /// Whether the id derives from the address (BEP 42), so that the node could not choose it.
    pub(super) is_secure: bool,
}

impl Contact {
    pub(super) fn new(id: Id, address: SocketAddrV4) -> Self {
        Self {
            id,
            address,
            is_secure: id.is_valid_for_ip(*address.ip()),
        }
    }

    /// Whether one machine may be posing as both. An IP address gets one node for each id prefix
    /// that BEP 42 allows it, and one node with an id of its own choice.
    pub(super) fn duplicates(&self, other: &Self) -> bool {
        self.address.ip() == other.address.ip()
            && (self.address.port() == other.address.port() || self.prefix() == other.prefix())
    }

    /// The 21 bits that BEP 42 fixes.
    fn prefix(&self) -> Option<[u8; 3]> {
        let id = self.id.as_bytes();
        self.is_secure.then_some([id[0], id[1], id[2] & 0xf8])
    }
}

/// A node with a secure id that begins with `prefix`.
#[cfg(test)]
pub(super) fn contact(prefix: u16) -> Contact {
    let mut id = [0; 20];
    let [high, low] = prefix.to_be_bytes();
    id[..2].copy_from_slice(&[high, low]);
    Contact::new(id.into(), SocketAddrV4::new([10, 0, high, low].into(), 1))
}

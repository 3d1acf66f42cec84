//! The KRPC messages that a read-only client sends and receives (BEP 5, BEP 43, BEP 44).
//!
//! Queries of other nodes do not decode, so nothing can turn the client into a server.

use std::net::{Ipv4Addr, SocketAddrV4};

use iroh::{PublicKey, Signature};
use kukuri_domain::ip::is_public;
use n0_mainline::{Id, MutableItem};

use super::contact::Contact;
use crate::dht::bencode::{entry, integer, string};

/// Bytes of a node in compact form: id, address and port.
const COMPACT_NODE_BYTES: usize = 26;

/// Nodes taken from one response. libtorrent names 8, the crate `mainline` 20.
const NODES_MAX: usize = 20;

/// Longest write token that is sent back.
const TOKEN_BYTES_MAX: usize = 64;

/// Characters kept of an error's text.
const ERROR_CHARS_MAX: usize = 80;

/// Matches a reply to its query.
pub(super) type TransactionId = [u8; 4];

/// A query to one node.
#[derive(Debug, Clone)]
pub(super) enum Query {
    FindNode(Id),
    Get {
        target: Id,
        /// The sequence number of the item that the sender has. The node then sends only a newer one.
        seq: Option<i64>,
    },
    Put {
        item: MutableItem,
        token: Vec<u8>,
        /// The sequence number that the node must hold, if it holds an item.
        cas: Option<i64>,
    },
}

impl Query {
    /// Encodes the query. Bencoding wants the keys of a dictionary sorted.
    pub(super) fn encode(&self, sender: &Id, transaction: TransactionId) -> Vec<u8> {
        let mut out = Encoder(b"d1:ad".to_vec());
        let method = match self {
            Self::FindNode(target) => {
                out.string("id", sender.as_bytes());
                out.string("target", target.as_bytes());
                "find_node"
            }
            Self::Get { target, seq } => {
                out.string("id", sender.as_bytes());
                if let Some(seq) = seq {
                    out.integer("seq", *seq);
                }
                out.string("target", target.as_bytes());
                "get"
            }
            Self::Put { item, token, cas } => {
                if let Some(cas) = cas {
                    out.integer("cas", *cas);
                }
                out.string("id", sender.as_bytes());
                out.string("k", item.key());
                if let Some(salt) = item.salt() {
                    out.string("salt", salt);
                }
                out.integer("seq", item.seq());
                out.string("sig", item.signature());
                // BEP 44 does not ask for the target, but the crate `mainline` does.
                out.string("target", item.target().as_bytes());
                out.string("token", token);
                out.string("v", item.value());
                "put"
            }
        };
        out.0.push(b'e');
        out.string("q", method.as_bytes());
        out.integer("ro", 1);
        out.string("t", &transaction);
        out.string("y", b"q");
        out.0.push(b'e');
        out.0
    }
}

/// Appends the entries of a bencoded dictionary.
struct Encoder(Vec<u8>);

impl Encoder {
    fn string(&mut self, key: &str, value: &[u8]) {
        let head = format!("{}:{key}{}:", key.len(), value.len());
        self.0.extend_from_slice(head.as_bytes());
        self.0.extend_from_slice(value);
    }

    fn integer(&mut self, key: &str, value: i64) {
        let entry = format!("{}:{key}i{value}e", key.len());
        self.0.extend_from_slice(entry.as_bytes());
    }
}

/// What a node sent back.
#[derive(Debug, PartialEq)]
pub(super) struct Reply {
    pub(super) transaction: TransactionId,
    /// Whether the node runs the crate `mainline`, as those of `cargo xtask dht` do.
    pub(super) is_rust_mainline: bool,
    pub(super) body: Result<Response, NodeError>,
}

/// A successful reply to any of the queries.
#[derive(Debug, PartialEq)]
pub(super) struct Response {
    pub(super) id: Id,
    pub(super) nodes: Vec<Contact>,
    /// Allows a put. A node without one stores nothing.
    pub(super) token: Option<Vec<u8>>,
    /// The sequence number that the node says it holds, also if it leaves the item out.
    pub(super) seq: Option<i64>,
    pub(super) item: Option<UnverifiedItem>,
}

/// A KRPC error.
#[derive(Debug, PartialEq, thiserror::Error)]
#[error("{code} {text}")]
pub(super) struct NodeError {
    code: i64,
    /// Without control characters.
    text: String,
}

impl NodeError {
    /// Whether the node holds another item than a put expected, or a newer one.
    pub(super) fn is_conflict(&self) -> bool {
        matches!(self.code, 301 | 302)
    }
}

/// A mutable item as a node sent it.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct UnverifiedItem {
    pub(super) seq: i64,
    signature: [u8; 64],
    value: Vec<u8>,
}

impl UnverifiedItem {
    /// Checks the signature against the key and salt that were asked for.
    pub(super) fn verify(&self, key: &[u8; 32], salt: Option<&[u8]>) -> Option<MutableItem> {
        let mut signed = Encoder(Vec::new());
        if let Some(salt) = salt {
            signed.string("salt", salt);
        }
        signed.integer("seq", self.seq);
        signed.string("v", &self.value);
        let signature = Signature::from_bytes(&self.signature);
        let is_valid =
            PublicKey::from_bytes(key).is_ok_and(|key| key.verify(&signed.0, &signature).is_ok());
        is_valid.then(|| {
            MutableItem::new_signed_unchecked(*key, self.signature, &self.value, self.seq, salt)
        })
    }
}

impl Reply {
    /// Decodes a datagram of `sender`. Returns `None` for a query, and for anything malformed.
    pub(super) fn decode(datagram: &[u8], sender: Ipv4Addr) -> Option<Self> {
        let body = match string_of(datagram, b"y")? {
            b"r" => Ok(decode_response(entry(datagram, b"r")?, sender)?),
            b"e" => Err(decode_error(entry(datagram, b"e")?)?),
            _ => return None,
        };
        Some(Self {
            transaction: array_of(datagram, b"t")?,
            is_rust_mainline: string_of(datagram, b"v").is_some_and(|v| v.starts_with(b"RS")),
            body,
        })
    }
}

fn decode_response(response: &[u8], sender: Ipv4Addr) -> Option<Response> {
    let nodes = string_of(response, b"nodes").unwrap_or_default();
    let (nodes, _) = nodes.as_chunks();
    let nodes = nodes.iter().take(NODES_MAX).filter_map(decode_node);
    let nodes = nodes.filter(|node| may_name(sender, *node.address.ip()));
    let token = string_of(response, b"token").filter(|token| token.len() <= TOKEN_BYTES_MAX);
    Some(Response {
        id: array_of::<20>(response, b"id")?.into(),
        nodes: nodes.collect(),
        token: token.map(<[u8]>::to_vec),
        seq: integer_of(response, b"seq"),
        item: decode_item(response),
    })
}

/// Whether to believe `sender` that a node is at `named`. A public node cannot know the hosts of our
/// own network, and must not make us send datagrams to them.
fn may_name(sender: Ipv4Addr, named: Ipv4Addr) -> bool {
    is_public(named.into()) || !is_public(sender.into())
}

/// Returns `None` for an address at which no single node can be.
fn decode_node(compact: &[u8; COMPACT_NODE_BYTES]) -> Option<Contact> {
    let (id, rest) = compact.split_first_chunk::<20>()?;
    let (ip, port) = rest.split_first_chunk::<4>()?;
    let ip = Ipv4Addr::from(*ip);
    let port = u16::from_be_bytes(*port.first_chunk()?);
    let is_unicast = !(ip.is_unspecified() || ip.is_multicast() || ip.is_broadcast());
    (is_unicast && port != 0).then(|| Contact::new((*id).into(), SocketAddrV4::new(ip, port)))
}

fn decode_item(response: &[u8]) -> Option<UnverifiedItem> {
    Some(UnverifiedItem {
        value: string_of(response, b"v")?.to_vec(),
        seq: integer_of(response, b"seq")?,
        signature: array_of(response, b"sig")?,
    })
}

fn decode_error(error: &[u8]) -> Option<NodeError> {
    let (code, rest) = integer(error.strip_prefix(b"l")?)?;
    // Some nodes send no text.
    let (text, _) = string(rest).unwrap_or_default();
    let text = String::from_utf8_lossy(text);
    let text = text.chars().filter(|c| !c.is_control());
    Some(NodeError {
        code,
        text: text.take(ERROR_CHARS_MAX).collect(),
    })
}

fn string_of<'a>(dictionary: &'a [u8], key: &[u8]) -> Option<&'a [u8]> {
    string(entry(dictionary, key)?).map(|(value, _)| value)
}

fn integer_of(dictionary: &[u8], key: &[u8]) -> Option<i64> {
    integer(entry(dictionary, key)?).map(|(value, _)| value)
}

fn array_of<const N: usize>(dictionary: &[u8], key: &[u8]) -> Option<[u8; N]> {
    // A string of another length is malformed.
    string_of(dictionary, key)?.try_into().ok()
}

#[cfg(test)]
mod tests {
    use n0_mainline::SigningKey;
    use proptest::prelude::*;

    use super::*;
    use crate::arbitrary::bytes_of_length;

    const ID: &[u8; 20] = b"abcdefghij0123456789";
    const PUBLIC: Ipv4Addr = Ipv4Addr::new(1, 2, 3, 4);

    fn response(entries: &[u8]) -> Vec<u8> {
        [
            b"d1:rd2:id20:",
            ID.as_slice(),
            entries,
            b"e1:t4:aaaa1:y1:re",
        ]
        .concat()
    }

    fn decoded(entries: &[u8]) -> Response {
        let reply = Reply::decode(&response(entries), PUBLIC).expect("a reply");
        reply.body.expect("a response")
    }

    #[test]
    fn a_query_says_that_the_sender_is_read_only() {
        let query = Query::Get {
            target: [b'T'; 20].into(),
            seq: Some(7),
        };
        let query = query.encode(&(*ID).into(), *b"aaaa");
        let expected = "d1:ad2:id20:abcdefghij01234567893:seqi7e6:target20:TTTTTTTTTTTTTTTTTTTTe\
                        1:q3:get2:roi1e1:t4:aaaa1:y1:qe";
        assert_eq!(String::from_utf8_lossy(&query), expected);
    }

    #[test]
    fn only_replies_decode() {
        let mut deep = b"d1:x".to_vec();
        deep.extend(std::iter::repeat_n(b'l', 100_000));
        let cases: [(&[u8], bool); 9] = [
            (&response(b""), true),
            (b"d1:eli201e5:errore1:t4:aaaa1:y1:ee", true),
            (b"d1:eli202ee1:t4:aaaa1:y1:ee", true),
            (b"d1:ad2:id3:abce1:q4:ping1:t4:aaaa1:y1:qe", false),
            (b"d1:eli201ee1:t4:aaaa1:y1:e1:y1:qe", false),
            (b"d1:rd2:id3:abce1:t4:aaaa1:y1:re", false),
            (b"d1:eli999999999999999999999ee1:t4:aaaa1:y1:ee", false),
            (b"d999999:y", false),
            (&deep, false),
        ];
        for (datagram, decodes) in cases {
            let shown = String::from_utf8_lossy(&datagram[..datagram.len().min(60)]);
            assert_eq!(
                Reply::decode(datagram, PUBLIC).is_some(),
                decodes,
                "{shown}"
            );
        }
    }

    #[test]
    fn the_text_of_an_error_has_no_control_characters() {
        let reply =
            Reply::decode(b"d1:eli205e4:a\x1b[2e1:t4:aaaa1:y1:ee", PUBLIC).expect("a reply");
        assert_eq!(reply.body.expect_err("an error").to_string(), "205 a[2");
    }

    #[test]
    fn nodes_at_impossible_addresses_are_dropped() {
        let addresses = [
            [1, 2, 3, 4, 0, 5],
            [1, 2, 3, 4, 0, 0],
            [0, 0, 0, 0, 0, 5],
            [224, 0, 0, 251, 0, 5],
            [255, 255, 255, 255, 0, 5],
        ];
        let nodes = addresses.map(|address| [ID.as_slice(), &address].concat());
        let response = decoded(&[b"5:nodes130:".as_slice(), &nodes.concat()].concat());
        let kept = Contact::new((*ID).into(), "1.2.3.4:5".parse().expect("an address"));
        assert_eq!(response.nodes, [kept]);
    }

    #[test]
    fn only_a_node_of_a_private_network_may_name_private_addresses() {
        let named = [
            [1, 2, 3, 5],
            [127, 0, 0, 1],
            [10, 0, 0, 1],
            [172, 16, 0, 1],
            [192, 168, 0, 1],
            [169, 254, 0, 1],
            [100, 64, 0, 1],
        ];
        let nodes = named.map(|ip| [ID.as_slice(), &ip, &[0, 5]].concat());
        let datagram = response(&[b"5:nodes182:".as_slice(), &nodes.concat()].concat());
        let kept = |sender: Ipv4Addr| -> Vec<[u8; 4]> {
            let reply = Reply::decode(&datagram, sender).expect("a reply");
            let nodes = reply.body.expect("a response").nodes.into_iter();
            nodes.map(|node| node.address.ip().octets()).collect()
        };
        assert_eq!(kept(PUBLIC), named[..1]);
        assert_eq!(kept(Ipv4Addr::LOCALHOST), named);
        assert_eq!(kept(Ipv4Addr::new(192, 168, 0, 2)), named);
    }

    #[test]
    fn an_item_verifies_only_under_its_own_key_salt_and_sequence_number() {
        let item = MutableItem::new(&SigningKey::from_bytes(&[1; 32]), b"x", 7, Some(b"salt"));
        let sent = |seq: &[u8]| {
            let entries = [b"3:seq", seq, b"3:sig64:", item.signature(), b"1:v1:x"];
            decoded(&entries.concat()).item.expect("an item")
        };
        let other = SigningKey::from_bytes(&[2; 32]).verifying_key().to_bytes();
        let salt = item.salt();
        assert_eq!(sent(b"i7e").verify(item.key(), salt).as_ref(), Some(&item));
        assert_eq!(sent(b"i8e").verify(item.key(), salt), None);
        assert_eq!(sent(b"i7e").verify(item.key(), None), None);
        assert_eq!(sent(b"i7e").verify(&other, salt), None);
    }

    proptest! {
        #[test]
        fn parser_reply_takes_any_bytes(bytes in bytes_of_length(0..1500)) {
            let _reply: Option<Reply> = Reply::decode(&bytes, PUBLIC);
            let nodes = [format!("5:nodes{}:", bytes.len()).as_bytes(), &bytes].concat();
            prop_assert!(decoded(&nodes).nodes.len() <= NODES_MAX);
        }
    }
}

//! How the simulated nodes answer: BEP 5 and BEP 44 with libtorrent's rules and default limits.
//!
//! Owns stored items, write tokens and bans. Must never do I/O or read a clock. The nodes hold no
//! torrents, never query a client, and never add one to their tables.

use std::{
    collections::{HashMap, HashSet},
    hash::{BuildHasher as _, RandomState},
    net::{Ipv4Addr, SocketAddrV4},
    ops::Range,
};

use iroh::{PublicKey, Signature};
use serde_bencode::value::Value;
use sha1_smol::Sha1;

use super::{
    Population,
    krpc::{Dict, compact, encode},
    topology::{Id, Node, PORT},
    traffic::{Exchange, Traffic, TrafficLog},
};

/// A node that gets this many datagrams from one address within the window ignores that address for
/// [`BAN_MS`] (`dht_block_ratelimit`, `dht_block_timeout`).
const BAN_DATAGRAMS: u32 = 50;
const BAN_WINDOW_MS: u64 = 10_000;
const BAN_MS: u64 = 5 * 60_000;

/// A node changes its token secret this often, and accepts the previous one too.
const TOKEN_PERIOD_MS: u64 = 5 * 60_000;

/// Limits of BEP 44. The size of a value includes its bencoding.
const VALUE_BYTES_MAX: usize = 1_000;
const SALT_BYTES_MAX: usize = 64;

/// The `v` of libtorrent 2.0.
const VERSION: &[u8] = b"LT\x02\x00";

/// The state of all nodes.
pub(super) struct Nodes {
    population: Population,
    /// By node, its session and the target.
    items: HashMap<(Node, u32, Id), Item>,
    rates: HashMap<(Node, Ipv4Addr), Rate>,
    token_key: RandomState,
    /// Clients whose puts the nodes acknowledge and discard.
    hidden: HashSet<Ipv4Addr>,
    log: TrafficLog,
}

struct Item {
    value: Value,
    /// `None` for an immutable item.
    signed: Option<Signed>,
}

struct Signed {
    key: [u8; 32],
    signature: [u8; 64],
    seq: i64,
}

/// A KRPC error: its code and message.
struct Refusal(i64, &'static str);

const MALFORMED: Refusal = Refusal(203, "missing or invalid argument");

/// Datagrams of one client at one node, in the window or ban that ends at `until_ms`.
#[derive(Default)]
struct Rate {
    datagrams: u32,
    until_ms: u64,
}

/// Who asks whom, and when.
#[derive(Clone, Copy)]
struct Inquiry {
    node: Node,
    session: u32,
    client: SocketAddrV4,
    now_ms: u64,
}

/// The item that a query is about. A salt is left out of account.
fn target_of_query(datagram: &[u8]) -> Option<[u8; 20]> {
    let arguments = Dict::decode(datagram)?.take_dict("a")?;
    let of_key = || Some(target_of_key(&arguments.array("k")?));
    arguments.array("target").or_else(of_key)
}

fn target_of_key(key: &[u8; 32]) -> [u8; 20] {
    Sha1::from(key).digest().bytes()
}

impl Nodes {
    pub(super) fn new(population: Population) -> Self {
        Self {
            population,
            items: HashMap::new(),
            rates: HashMap::new(),
            token_key: RandomState::new(),
            hidden: HashSet::new(),
            log: TrafficLog::default(),
        }
    }

    /// Delivers a datagram to a node. Returns its response, if it sends one.
    pub(super) fn receive(
        &mut self,
        node: Node,
        client: SocketAddrV4,
        datagram: &[u8],
        now_ms: u64,
    ) -> Option<Vec<u8>> {
        let session = node.session(now_ms, self.population);
        let is_silent = node.is_silent_in(session, self.population);
        let count = (!is_silent).then(|| self.count(node, *client.ip(), now_ms));
        let is_heard = count.is_some_and(|count| count < BAN_DATAGRAMS);
        let query = is_heard.then(|| Dict::decode(datagram)).flatten();
        let is_put = query.as_ref().and_then(|query| query.bytes("q")) == Some(b"put");
        let call = Inquiry {
            node,
            session,
            client,
            now_ms,
        };
        let response = query.and_then(|query| self.respond(call, query));
        let exchange = Exchange {
            at_ms: now_ms,
            node,
            query_bytes: datagram.len(),
            response_bytes: response.as_ref().map(Vec::len),
            is_put,
            target: target_of_query(datagram),
            caused_ban: count == Some(BAN_DATAGRAMS),
        };
        self.log.record(*client.ip(), exchange);
        response
    }

    /// Counts a datagram to the private address that liars name.
    pub(super) fn receive_stray(&mut self, client: Ipv4Addr, now_ms: u64) {
        self.log.record_stray(client, now_ms);
    }

    /// Discards the client's puts from now on.
    pub(super) fn hide(&mut self, client: Ipv4Addr) {
        self.hidden.insert(client);
    }

    pub(super) fn traffic(
        &self,
        client: Ipv4Addr,
        span_ms: &Range<u64>,
        keys: Option<Vec<[u8; 32]>>,
    ) -> Traffic {
        let targets = keys.map(|keys| Vec::from_iter(keys.iter().map(target_of_key)));
        self.log.sum(client, span_ms, targets.as_deref())
    }

    /// Counts a datagram, and returns its number in the current window.
    fn count(&mut self, node: Node, client: Ipv4Addr, now_ms: u64) -> u32 {
        let rate = self.rates.entry((node, client)).or_default();
        if now_ms >= rate.until_ms {
            rate.datagrams = 0;
            rate.until_ms = now_ms + BAN_WINDOW_MS;
        }
        rate.datagrams += 1;
        if rate.datagrams == BAN_DATAGRAMS {
            rate.until_ms = now_ms + BAN_MS;
        }
        rate.datagrams
    }

    fn respond(&mut self, call: Inquiry, mut query: Dict) -> Option<Vec<u8>> {
        let is_bep44 = matches!(query.bytes("q")?, b"get" | b"put");
        if query.bytes("y")? != b"q" || (is_bep44 && call.node.ignores_bep44(self.population)) {
            return None;
        }
        let args = query.take_dict("a").unwrap_or_default();
        let message = Dict::default()
            .with_bytes("t", query.bytes("t")?)
            .with_bytes("ip", &compact(call.client))
            .with_bytes("v", VERSION);
        let message = match self.execute(call, query.bytes("q")?, &args) {
            Ok(result) => message.with("y", "r").with("r", result),
            Err(Refusal(code, text)) => {
                let error = Value::List(vec![code.into(), text.into()]);
                message.with("y", "e").with("e", error)
            }
        };
        Some(encode(&message.into()))
    }

    fn execute(&mut self, call: Inquiry, method: &[u8], args: &Dict) -> Result<Dict, Refusal> {
        let _sender: Id = args.array("id").ok_or(MALFORMED)?;
        let result = Dict::default()
            .with_bytes("id", &call.node.claimed_id(self.population))
            .with("p", i64::from(call.client.port()));
        match method {
            b"ping" => return Ok(result),
            b"put" => return self.put(call, args).map(|()| result),
            _ => {}
        }
        // libtorrent answers any other query that has a target like `find_node`.
        let target = args.array("target").or_else(|| args.array("info_hash"));
        let target = target.ok_or(MALFORMED)?;
        let named = call.node.named(&target, self.population);
        let result = result.with_bytes("nodes", &compact_nodes(&named));
        let token = self.token(call, &target, 0);
        Ok(match method {
            b"get_peers" => result.with_bytes("token", &token),
            b"get" => {
                let result = result.with_bytes("token", &token);
                match self.items.get(&(call.node, call.session, target)) {
                    Some(item) => item.add_to(result, args.int("seq")),
                    None => result,
                }
            }
            _ => result,
        })
    }

    fn put(&mut self, call: Inquiry, args: &Dict) -> Result<(), Refusal> {
        let token = args.bytes("token").ok_or(MALFORMED)?;
        let value = args.get("v").ok_or(MALFORMED)?.clone();
        let encoded = encode(&value);
        let salt = args.bytes("salt").unwrap_or_default();
        if encoded.len() > VALUE_BYTES_MAX {
            return Err(Refusal(205, "message too big"));
        }
        if salt.len() > SALT_BYTES_MAX {
            return Err(Refusal(207, "salt too big"));
        }
        let signed = Signed::parse(args);
        let hashed = match &signed {
            Some(signed) => Sha1::from([&signed.key, salt].concat()),
            None => Sha1::from(&encoded),
        };
        let target = hashed.digest().bytes();
        if !(0..2).any(|age| token == self.token(call, &target, age)) {
            return Err(Refusal(203, "invalid token"));
        }
        if let Some(signed) = &signed {
            signed.verify(salt, &encoded)?;
            let stored = self.items.get(&(call.node, call.session, target));
            if let Some(stored) = stored.and_then(|item| item.signed.as_ref()) {
                if args.int("cas").is_some_and(|cas| cas != stored.seq) {
                    return Err(Refusal(301, "CAS mismatch"));
                }
                if signed.seq < stored.seq {
                    return Err(Refusal(302, "old sequence number"));
                }
                // The first item of a sequence number stays, and the writer cannot tell.
                if signed.seq == stored.seq {
                    return Ok(());
                }
            }
        }
        if !self.hidden.contains(call.client.ip()) {
            let item = Item { value, signed };
            self.items.insert((call.node, call.session, target), item);
        }
        Ok(())
    }

    /// The write token for this node, client address and target, `age` secrets ago.
    fn token(&self, call: Inquiry, target: &Id, age: u64) -> [u8; 4] {
        let period = (call.now_ms + call.node.phase_ms(TOKEN_PERIOD_MS)) / TOKEN_PERIOD_MS;
        let bound = (
            call.node,
            call.client.ip(),
            target,
            period.wrapping_sub(age),
        );
        (self.token_key.hash_one(bound) as u32).to_be_bytes()
    }
}

impl Item {
    /// Adds the item to the result of a `get`. A client that has `known_seq` gets only a newer value.
    fn add_to(&self, result: Dict, known_seq: Option<i64>) -> Dict {
        match (&self.signed, known_seq) {
            (None, Some(_)) => result,
            (None, None) => result.with("v", self.value.clone()),
            (Some(signed), Some(known)) if known >= signed.seq => result.with("seq", signed.seq),
            (Some(signed), _) => result
                .with("seq", signed.seq)
                .with("v", self.value.clone())
                .with_bytes("k", &signed.key)
                .with_bytes("sig", &signed.signature),
        }
    }
}

impl Signed {
    fn parse(args: &Dict) -> Option<Self> {
        Some(Self {
            key: args.array("k")?,
            signature: args.array("sig")?,
            seq: args.int("seq")?,
        })
    }

    fn verify(&self, salt: &[u8], encoded_value: &[u8]) -> Result<(), Refusal> {
        if self.seq < 0 {
            return Err(Refusal(203, "negative sequence number"));
        }
        let mut message = Vec::new();
        if !salt.is_empty() {
            message.extend(format!("4:salt{}:", salt.len()).bytes());
            message.extend(salt);
        }
        message.extend(format!("3:seqi{}e1:v", self.seq).bytes());
        message.extend(encoded_value);
        let signature = Signature::from_bytes(&self.signature);
        match PublicKey::from_bytes(&self.key) {
            Ok(key) if key.verify(&message, &signature).is_ok() => Ok(()),
            _ => Err(Refusal(206, "invalid signature")),
        }
    }
}

/// The `nodes` of a response: id and address of each.
fn compact_nodes(named: &[(Id, Ipv4Addr)]) -> Vec<u8> {
    let mut bytes = Vec::new();
    for (id, address) in named {
        bytes.extend_from_slice(id);
        bytes.extend_from_slice(&compact(SocketAddrV4::new(*address, PORT)));
    }
    bytes
}

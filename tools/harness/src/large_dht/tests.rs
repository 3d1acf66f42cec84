//! The model against Kademlia, BEP 44 and libtorrent's limits.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::{Ipv4Addr, SocketAddrV4},
    time::Duration,
};

use n0_mainline::{MutableItem, SigningKey};
use rand::{RngExt as _, SeedableRng as _, rngs::StdRng};
use serde_bencode::value::Value;

use super::{
    Population, Traffic,
    addresses::PRIVATE,
    bootstrap_addresses,
    krpc::{Dict, compact, encode},
    nodes::Nodes,
    ranges,
    topology::{Id, K, Node, SESSION_MS},
};

const CLIENT: SocketAddrV4 = SocketAddrV4::new(Ipv4Addr::new(198, 18, 2, 2), 4_000);
const OTHER: SocketAddrV4 = SocketAddrV4::new(Ipv4Addr::new(198, 18, 3, 2), 4_000);
const MINUTE_MS: u64 = 60_000;

/// A client that talks to one node at a time.
struct Session {
    nodes: Nodes,
    node: Node,
    client: SocketAddrV4,
    now_ms: u64,
}

impl Session {
    fn new() -> Self {
        let address = bootstrap_addresses().next().expect("there are millions");
        Self {
            nodes: Nodes::new(Population::HONEST),
            node: Node::at(address).expect("a node is there"),
            client: CLIENT,
            now_ms: 0,
        }
    }

    fn send(&mut self, method: &str, args: Dict) -> Option<Dict> {
        let query = query(method, args);
        let response = self
            .nodes
            .receive(self.node, self.client, &query, self.now_ms)?;
        Dict::decode(&response)
    }

    /// The result, or the error code.
    fn ask(&mut self, method: &str, args: Dict) -> Result<Dict, i64> {
        let mut response = self.send(method, args).expect("the node answers");
        if let Some(Value::List(error)) = response.get("e")
            && let Some(Value::Int(code)) = error.first()
        {
            return Err(*code);
        }
        Ok(response.take_dict("r").expect("it is a response"))
    }

    fn get(&mut self, item: &MutableItem) -> Dict {
        self.ask("get", get_args(item)).expect("a get succeeds")
    }

    /// The arguments of a put, with a fresh token.
    fn put_args(&mut self, item: &MutableItem) -> Dict {
        Dict::default()
            .with_bytes("token", self.get(item).bytes("token").expect("a token"))
            .with_bytes("v", item.value())
            .with_bytes("k", item.key())
            .with_bytes("sig", item.signature())
            .with_bytes("salt", item.salt().unwrap_or_default())
            .with("seq", item.seq())
    }

    fn put(&mut self, item: &MutableItem) -> Result<(), i64> {
        let args = self.put_args(item);
        self.ask("put", args).map(drop)
    }

    fn ping(&mut self) -> bool {
        self.send("ping", Dict::default()).is_some()
    }

    /// An iterative lookup. Returns the closest nodes that it heard of, and the number of rounds.
    fn look_up(&mut self, target: &Id) -> (Vec<Node>, usize) {
        let mut known = BTreeMap::from([(distance(&self.node.id(), target), self.node)]);
        let mut asked = BTreeSet::new();
        let mut silent = BTreeSet::new();
        let mut rounds = 0;
        loop {
            let closest = known
                .values()
                .filter(|node| !silent.contains(*node))
                .take(K);
            let next: Vec<Node> = closest
                .copied()
                .filter(|node| asked.insert(*node))
                .collect();
            if next.is_empty() {
                return (known.into_values().take(K).collect(), rounds);
            }
            rounds += 1;
            for node in next {
                self.node = node;
                let args = Dict::default().with_bytes("target", target);
                let Some(mut response) = self.send("find_node", args) else {
                    silent.insert(node);
                    continue;
                };
                let result = response.take_dict("r").expect("it is a response");
                let nodes = result.bytes("nodes").expect("it names nodes");
                assert_eq!(nodes.len(), K * 26);
                for entry in nodes.chunks(26) {
                    let address = Ipv4Addr::new(entry[20], entry[21], entry[22], entry[23]);
                    let named = Node::at(address).expect("a node is there");
                    assert_eq!(named.id(), entry[..20]);
                    known.insert(distance(&named.id(), target), named);
                }
            }
        }
    }
}

fn query(method: &str, args: Dict) -> Vec<u8> {
    let query = Dict::default()
        .with("t", "aa")
        .with("y", "q")
        .with("q", method);
    encode(&query.with("a", args.with_bytes("id", &[7; 20])).into())
}

fn get_args(item: &MutableItem) -> Dict {
    Dict::default().with_bytes("target", item.target().as_bytes())
}

fn item(value: &[u8], seq: i64) -> MutableItem {
    salted(value, seq, b"salt")
}

fn salted(value: &[u8], seq: i64, salt: &[u8]) -> MutableItem {
    MutableItem::new(&SigningKey::from_bytes(&[1; 32]), value, seq, Some(salt))
}

fn distance(one: &Id, other: &Id) -> Id {
    std::array::from_fn(|index| one[index] ^ other[index])
}

#[test]
fn a_lookup_converges_on_the_closest_nodes_in_many_rounds() {
    let mut random = StdRng::seed_from_u64(1);
    let mut rounds = Vec::new();
    for _ in 0..21 {
        let target: Id = random.random();
        let mut closest: Vec<_> = (0..64)
            .map(|rank| Node::closest_to(&target, rank))
            .collect();
        closest.sort_by_key(|node| distance(&node.id(), &target));
        assert_eq!(distance(&closest[0].id(), &target)[..2], [0, 0]);
        let (found, took) = Session::new().look_up(&target);
        assert_eq!(found, closest[..K]);
        rounds.push(took);
    }
    rounds.sort_unstable();
    assert!((6..=10).contains(&rounds[10]), "{rounds:?}");
}

#[test]
fn silence_and_round_trips_have_the_stated_distributions() {
    let nodes: Vec<_> = (0..10_000)
        .map(|rank| Node::closest_to(&[0; 20], rank))
        .collect();
    let silent = nodes
        .iter()
        .filter(|node| node.is_silent(Population::HONEST))
        .count();
    assert!((2_850..3_150).contains(&silent), "{silent}");
    let round_trip_ms = |node: &Node| node.round_trip(Duration::from_millis(175)).as_millis();
    let mut times: Vec<_> = nodes.iter().map(round_trip_ms).collect();
    times.sort_unstable();
    assert!((170..180).contains(&times[5_000]), "{}", times[5_000]);
    // One sigma above the median: 175 ms * e^0.5.
    assert!((278..299).contains(&times[8_413]), "{}", times[8_413]);
}

#[test]
fn the_kinds_of_node_have_the_stated_shares() {
    let population = Population::WITH_LIARS;
    let target = [9; 20];
    let nodes = || (0..1_000).map(move |rank| Node::closest_to(&target, rank));
    let count = |is_it: &dyn Fn(Node) -> bool| nodes().filter(|node| is_it(*node)).count();
    let is_secure = |node: Node| {
        n0_mainline::Id::from(node.claimed_id(population)).is_valid_for_ip(node.address())
    };
    assert!((400..500).contains(&count(&|node| node.is_silent(population))));
    assert!((255..345).contains(&count(&|node| node.ignores_bep44(population))));
    assert!((450..550).contains(&count(&is_secure)));
    assert!((7..35).contains(&count(&|node| node.is_liar(population))));

    let mut fakes = 0;
    for node in nodes() {
        let mut named = node.named(&target, population);
        assert_eq!(named.len(), K);
        if node.is_liar(population) {
            assert_eq!(named.remove(0).1, PRIVATE);
        }
        for (id, address) in named {
            let host = Node::at(address).expect("a node is there");
            let is_fake = host.claimed_id(population) != id;
            assert!(is_fake || !node.is_liar(population));
            assert!(!is_fake || (host.is_silent(population) && id[..2] == target[..2]));
            fakes += usize::from(is_fake && !node.is_liar(population));
        }
    }
    assert!((1_800..2_150).contains(&fakes), "{fakes} of 8,000");
}

#[test]
fn a_node_without_bep44_answers_only_the_older_queries() {
    let population = Population::WITH_LIARS;
    let mut all = (0..).map(|rank| Node::closest_to(&[0; 20], rank));
    let node = all.find(|node| node.ignores_bep44(population) && !node.is_silent(population));
    let mut session = Session {
        nodes: Nodes::new(population),
        node: node.expect("one in six"),
        ..Session::new()
    };
    let args = Dict::default().with_bytes("target", &[3; 20]);
    assert!(session.send("find_node", args.clone()).is_some());
    assert!(session.send("get", args).is_none());
}

#[test]
fn a_churning_node_loses_its_items_and_is_silent_at_times() {
    let population = Population::WITH_LIARS;
    let mut all = (0..).map(|rank| Node::closest_to(&[0; 20], rank));
    let stores = |node: &Node| !node.ignores_bep44(population) && !node.is_silent(population);
    let node = all.find(|node| node.churns(population) && stores(node));
    let mut session = Session {
        nodes: Nodes::new(population),
        node: node.expect("one in five"),
        ..Session::new()
    };
    let item = MutableItem::new(&SigningKey::from_bytes(&[1; 32]), b"x", 1, None);
    assert_eq!(session.put(&item), Ok(()));
    assert!(session.get(&item).get("v").is_some());
    let mut answered = 0;
    for _ in 0..100 {
        session.now_ms += SESSION_MS;
        if session.ping() {
            answered += 1;
            assert_eq!(session.get(&item).get("v"), None);
        }
    }
    assert!((40..70).contains(&answered), "{answered}");
}

#[test]
fn hosts_are_counted_in_the_busiest_five_minutes() {
    let mut nodes = Nodes::new(Population::HONEST);
    let ping = query("ping", Dict::default());
    for (rank, minute) in [(0, 0), (1, 4), (2, 5), (3, 8), (1, 8), (4, 14)] {
        let node = Node::closest_to(&[0; 20], rank);
        nodes.receive(node, CLIENT, &ping, minute * MINUTE_MS);
    }
    let traffic = nodes.traffic(*CLIENT.ip(), &(0..u64::MAX), None);
    assert_eq!((traffic.hosts, traffic.hosts_in_five_minutes), (5, 3));
}

#[test]
fn clients_accept_every_id_for_its_address() {
    for node in (0..1_000).map(|rank| Node::closest_to(&[9; 20], rank * 4_001)) {
        assert_eq!(Node::at(node.address()), Some(node));
        assert!(n0_mainline::Id::from(node.id()).is_valid_for_ip(node.address()));
    }
    assert_eq!(Node::at(*CLIENT.ip()), None);
}

#[test]
fn the_closest_nodes_are_in_many_public_subnets() {
    let closest = (0..20).map(|rank| Node::closest_to(&[9; 20], rank).address());
    let subnets: BTreeSet<_> = closest.map(|address| address.octets()[0] & !3).collect();
    assert!(subnets.len() >= 14, "{subnets:?}");
    let routed: Vec<_> = ranges().collect();
    assert!(
        subnets
            .iter()
            .all(|first| routed.contains(&format!("{first}.0.0.0/6")))
    );
    for special in [0, 8, 100, 124, 168, 172, 192, 196, 224] {
        assert!(!routed.contains(&format!("{special}.0.0.0/6")));
    }
}

#[test]
fn a_response_names_the_transaction_and_the_client() {
    let mut session = Session::new();
    let args = Dict::default().with_bytes("info_hash", &[3; 20]);
    let mut response = session.send("get_peers", args).expect("it answers");
    assert_eq!(response.bytes("t"), Some(&b"aa"[..]));
    assert_eq!(response.array("ip"), Some(compact(CLIENT)));
    let result = response.take_dict("r").expect("it is a response");
    assert_eq!(result.array("id"), Some(session.node.id()));
    assert!(result.bytes("token").is_some() && result.bytes("nodes").is_some());
    assert_eq!(session.ask("get", Dict::default()), Err(203));
}

#[test]
fn only_a_higher_sequence_number_replaces_an_item() {
    let mut session = Session::new();
    for (value, seq, outcome, stored) in [
        ("first", 5, Ok(()), "first"),
        ("equal", 5, Ok(()), "first"),
        ("lower", 4, Err(302), "first"),
        ("higher", 6, Ok(()), "higher"),
    ] {
        let item = item(value.as_bytes(), seq);
        assert_eq!(session.put(&item), outcome, "{value}");
        assert_eq!(session.get(&item).bytes("v"), Some(stored.as_bytes()));
    }
    let args = session.put_args(&item(b"swapped", 7));
    assert_eq!(session.ask("put", args.clone().with("cas", 5)), Err(301));
    assert!(session.ask("put", args.with("cas", 6)).is_ok());
}

#[test]
fn a_get_with_a_sequence_number_returns_only_a_newer_value() {
    let mut session = Session::new();
    let item = item(b"value", 5);
    assert_eq!(session.put(&item), Ok(()));
    for (known, has_value) in [(4, true), (5, false), (6, false)] {
        let result = session.ask("get", get_args(&item).with("seq", known));
        let result = result.expect("a get succeeds");
        assert_eq!(result.int("seq"), Some(5));
        assert_eq!(result.get("v").is_some(), has_value, "{known}");
    }
}

#[test]
fn a_put_needs_a_valid_signature_and_size() {
    let mut session = Session::new();
    let forged = session.put_args(&item(b"signed", 1)).with("v", "forged");
    assert_eq!(session.ask("put", forged), Err(206));
    assert_eq!(session.put(&item(&[0; 997], 1)), Err(205));
    assert_eq!(session.put(&item(&[0; 996], 1)), Ok(()));
    assert_eq!(session.put(&salted(b"value", 1, &[0; 65])), Err(207));
    assert_eq!(session.put(&item(b"value", -1)), Err(203));
}

#[test]
fn an_immutable_item_is_stored_under_its_hash() {
    // Test vector 3 of BEP 44.
    let target = hex::decode("e5f96f6f38320f0f33959cb4d3d656452117aadb").expect("hex");
    let mut session = Session::new();
    let get = Dict::default().with_bytes("target", &target);
    let result = session.ask("get", get.clone()).expect("a get succeeds");
    let put = Dict::default().with_bytes("token", result.bytes("token").expect("a token"));
    assert!(session.ask("put", put.with("v", "Hello World!")).is_ok());
    let result = session.ask("get", get).expect("a get succeeds");
    assert_eq!(result.bytes("v"), Some(&b"Hello World!"[..]));
}

#[test]
fn a_token_serves_one_address_and_target_for_five_to_ten_minutes() {
    let mut session = Session::new();
    let args = session.put_args(&item(b"value", 1));
    let elsewhere = session.put_args(&salted(b"value", 1, b"pepper"));
    let elsewhere = elsewhere.with_bytes("token", args.bytes("token").expect("a token"));
    assert_eq!(session.ask("put", elsewhere), Err(203));
    for (client, now_ms, outcome) in [
        (OTHER, 0, Err(203)),
        (CLIENT, 5 * MINUTE_MS, Ok(())),
        (CLIENT, 10 * MINUTE_MS, Err(203)),
    ] {
        (session.client, session.now_ms) = (client, now_ms);
        assert_eq!(session.ask("put", args.clone()).map(drop), outcome);
    }
}

#[test]
fn the_puts_of_a_hidden_client_are_discarded() {
    let mut session = Session::new();
    let item = item(b"value", 1);
    session.nodes.hide(*CLIENT.ip());
    assert_eq!(session.put(&item), Ok(()));
    assert_eq!(session.get(&item).get("v"), None);
}

#[test]
fn fifty_datagrams_in_ten_seconds_ban_an_address_for_five_minutes() {
    let mut session = Session::new();
    assert!((0..49).all(|_| session.ping()));
    session.now_ms = 10_000;
    assert!((0..49).all(|_| session.ping()));
    let banned_ms = 19_999;
    for (client, now_ms, is_answered) in [
        (CLIENT, banned_ms, false),
        (OTHER, banned_ms, true),
        (CLIENT, banned_ms + 5 * MINUTE_MS - 1, false),
        (CLIENT, banned_ms + 5 * MINUTE_MS, true),
    ] {
        (session.client, session.now_ms) = (client, now_ms);
        assert_eq!(session.ping(), is_answered, "{client} at {now_ms}");
    }
    assert_eq!(
        session
            .nodes
            .traffic(*CLIENT.ip(), &(0..u64::MAX), None)
            .bans,
        1
    );
}

#[test]
fn traffic_counts_headers_and_silent_hosts_within_the_span() {
    let Session {
        mut nodes, node, ..
    } = Session::new();
    let mut all = (0..).map(|rank| Node::closest_to(&[0; 20], rank));
    let silent = all
        .find(|node| node.is_silent(Population::HONEST))
        .expect("three in ten");
    let ping = query("ping", Dict::default());
    let pong = nodes.receive(node, CLIENT, &ping, 1).expect("it answers");
    assert_eq!(nodes.receive(silent, CLIENT, &ping, 2), None);
    nodes.receive(silent, CLIENT, &ping, 3);
    nodes.receive(node, OTHER, &ping, 3);
    nodes.receive(node, CLIENT, &ping, 4);
    let expected = Traffic {
        queries: 3,
        responses: 1,
        bytes: 3 * ping.len() + pong.len() + 4 * 28,
        hosts: 2,
        hosts_in_five_minutes: 2,
        ..Traffic::default()
    };
    assert_eq!(nodes.traffic(*CLIENT.ip(), &(1..4), None), expected);
}

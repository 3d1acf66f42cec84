//! The packets of multicast DNS that nodes exchange.
//!
//! Owns the records of the service `_kukuri._udp.local`. They are those of `swarm-discovery` 0.6,
//! which nodes on 0.5.0 speak: service, port and text among the answers, IP addresses behind them.
//! Must never set the bit that flushes caches, since those nodes do not know the class that it
//! makes, and never fail on what a stranger sent.

use std::{
    collections::{BTreeMap, BTreeSet},
    net::{IpAddr, SocketAddr},
    str::FromStr,
    sync::LazyLock,
};

use data_encoding::{BASE32_NOPAD, BASE64URL_NOPAD};
use hickory_proto::{
    ProtoError,
    op::{Message, MessageType, OpCode, Query},
    rr::{DNSClass, Name, RData, Record, RecordType, rdata},
};
use iroh::EndpointId;
use kukuri_domain::{calls::LanCall, limits::PEER_ADDRESSES_MAX};

/// How long others may believe a record, in seconds; as earlier nodes say.
pub(super) const TTL_S: u32 = 120;

/// Peers that a question names because they need not answer. With all of them it takes about 1,150
/// bytes, which IPv6 carries everywhere.
pub(super) const KNOWN_MAX: usize = 16;

/// The attribute of the text record that holds the tags.
const TAGS_ATTRIBUTE: &str = "user-data";

/// The attribute that holds a call. Earlier nodes skip it.
const CALL_ATTRIBUTE: &str = "call";

/// Calls in one answer.
const CALLS_MAX: usize = 3;

/// The longest answer with calls. IPv6 carries it everywhere.
const CALLING_BYTES_MAX: usize = 1_232;

static SERVICE: LazyLock<Name> =
    LazyLock::new(|| Name::from_str("_kukuri._udp.local.").expect("a valid name"));

static LOCAL: LazyLock<Name> = LazyLock::new(|| Name::from_str("local.").expect("a valid name"));

/// What one packet says about the service.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Heard {
    /// Who is asked to answer: everybody but these.
    pub(super) question: Option<BTreeSet<EndpointId>>,
    /// Who is there.
    pub(super) shown: Vec<Shown>,
    /// Who says goodbye.
    pub(super) gone: Vec<EndpointId>,
}

/// One endpoint as it shows itself.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Shown {
    pub(super) id: EndpointId,
    pub(super) addresses: Vec<SocketAddr>,
    /// The text that holds the tags.
    pub(super) tags: String,
    pub(super) calls: Vec<LanCall>,
}

/// Asks who is there. Those who are known need not answer.
pub(super) fn question(known: impl IntoIterator<Item = EndpointId>) -> Result<Vec<u8>, ProtoError> {
    let mut message = Message::new(0, MessageType::Query, OpCode::Query);
    let mut query = Query::new();
    query.set_query_class(DNSClass::IN);
    query.set_query_type(RecordType::PTR);
    query.set_name(SERVICE.clone());
    message.add_query(query);
    for id in known.into_iter().take(KNOWN_MAX) {
        message.add_answer(pointer(id, TTL_S)?);
    }
    message.to_vec()
}

/// Shows an endpoint with the first of its calls, as many as fit, and says how many those are.
pub(super) fn answer(mut shown: Shown) -> Result<(Vec<u8>, usize), ProtoError> {
    shown.calls.truncate(CALLS_MAX);
    loop {
        let packet = encode(&shown)?;
        let calls = shown.calls.len();
        if calls == 0 || packet.len() <= CALLING_BYTES_MAX {
            return Ok((packet, calls));
        }
        // One call must fit, so then the last addresses make room.
        if calls > 1 || shown.addresses.pop().is_none() {
            shown.calls.pop();
        }
    }
}

fn encode(shown: &Shown) -> Result<Vec<u8>, ProtoError> {
    let mut message = response();
    message.add_answer(pointer(shown.id, TTL_S)?);
    let name = instance(shown.id)?;
    let mut by_port: BTreeMap<u16, Vec<IpAddr>> = BTreeMap::new();
    for address in &shown.addresses {
        by_port
            .entry(address.port())
            .or_default()
            .push(address.ip());
    }
    for (port, ips) in by_port {
        let target = Name::from_str(&format!("{}-{port}.local.", label(shown.id)))?;
        let service = RData::SRV(rdata::SRV::new(0, 0, port, target.clone()));
        message.add_answer(Record::from_rdata(name.clone(), TTL_S, service));
        for ip in ips {
            let address = match ip {
                IpAddr::V4(ip) => RData::A(ip.into()),
                IpAddr::V6(ip) => RData::AAAA(ip.into()),
            };
            message.add_additional(Record::from_rdata(target.clone(), TTL_S, address));
        }
    }
    let mut parts = vec![format!("{TAGS_ATTRIBUTE}={}", shown.tags)];
    for call in &shown.calls {
        let call = BASE64URL_NOPAD.encode(&call.encode());
        parts.push(format!("{CALL_ATTRIBUTE}={call}"));
    }
    let text = rdata::TXT::try_new(parts.into_iter().map(String::into_bytes));
    let text = RData::TXT(text.map_err(|error| error.to_string())?);
    message.add_answer(Record::from_rdata(name, TTL_S, text));
    message.to_vec()
}

/// Says that an endpoint is leaving (RFC 6762, 10.1). Earlier nodes would take any other record
/// for its presence, whatever its time to live.
pub(super) fn goodbye(id: EndpointId) -> Result<Vec<u8>, ProtoError> {
    let mut message = response();
    message.add_answer(pointer(id, 0)?);
    message.to_vec()
}

/// Reads a packet. One that is no DNS, or is about other services, says nothing.
pub(super) fn read(packet: &[u8]) -> Heard {
    // A stranger may send anything.
    let Ok(message) = Message::from_vec(packet) else {
        return Heard::default();
    };
    if message.metadata.message_type == MessageType::Query {
        return Heard {
            question: asks(&message).then(|| known(&message)),
            ..Heard::default()
        };
    }
    let shown = shown(&message);
    let is_shown = |id: &EndpointId| shown.iter().any(|shown| shown.id == *id);
    let gone = pointers(&message).filter(|(id, ttl)| *ttl == 0 && !is_shown(id));
    Heard {
        gone: gone.map(|(id, _)| id).collect(),
        question: None,
        shown,
    }
}

fn response() -> Message {
    let mut message = Message::new(0, MessageType::Response, OpCode::Query);
    message.metadata.authoritative = true;
    message
}

fn pointer(id: EndpointId, ttl: u32) -> Result<Record, ProtoError> {
    let data = RData::PTR(rdata::PTR(instance(id)?));
    Ok(Record::from_rdata(SERVICE.clone(), ttl, data))
}

fn label(id: EndpointId) -> String {
    BASE32_NOPAD.encode(id.as_bytes()).to_ascii_lowercase()
}

fn instance(id: EndpointId) -> Result<Name, ProtoError> {
    Name::from_str(&label(id))?.append_domain(&SERVICE)
}

/// The endpoint whose instance of the service has this name.
fn endpoint(name: &Name) -> Option<EndpointId> {
    if name.base_name() != *SERVICE {
        return None;
    }
    let label = name.iter().next()?.to_ascii_uppercase();
    // Other names are no endpoints.
    let bytes = BASE32_NOPAD.decode(&label).ok()?;
    EndpointId::from_bytes(&bytes.try_into().ok()?).ok()
}

/// Without the highest bit, which means other things in questions and in answers.
fn is_internet(class: DNSClass) -> bool {
    u16::from(class) & 0x7fff == u16::from(DNSClass::IN)
}

fn asks(message: &Message) -> bool {
    message.queries.iter().any(|query| {
        is_internet(query.query_class())
            && matches!(query.query_type(), RecordType::PTR | RecordType::ANY)
            && *query.name() == *SERVICE
    })
}

/// Those whom the asker has heard lately: half of their time has yet to pass (RFC 6762, 7.1).
fn known(message: &Message) -> BTreeSet<EndpointId> {
    pointers(message)
        .filter(|(_, ttl)| *ttl >= TTL_S / 2)
        .map(|(id, _)| id)
        .collect()
}

fn pointers(message: &Message) -> impl Iterator<Item = (EndpointId, u32)> {
    message.answers.iter().filter_map(|record| {
        let RData::PTR(pointer) = &record.data else {
            return None;
        };
        let is_ours = is_internet(record.dns_class) && record.name == *SERVICE;
        is_ours
            .then(|| endpoint(&pointer.0))
            .flatten()
            .map(|id| (id, record.ttl))
    })
}

/// The endpoints that show a port, each with its addresses from the same packet.
fn shown(message: &Message) -> Vec<Shown> {
    let mut services: Vec<(EndpointId, u16, &Name)> = Vec::new();
    let mut tags: BTreeMap<EndpointId, String> = BTreeMap::new();
    let mut calls: BTreeMap<EndpointId, Vec<LanCall>> = BTreeMap::new();
    for record in &message.answers {
        let Some(id) = endpoint(&record.name).filter(|_| is_internet(record.dns_class)) else {
            continue;
        };
        match &record.data {
            RData::SRV(service) => services.push((id, service.port, &service.target)),
            RData::TXT(text) => {
                let parts = || text.txt_data.iter();
                let found = parts().find_map(|part| attribute(part, TAGS_ATTRIBUTE));
                tags.extend(found.map(|found| (id, found.to_owned())));
                let found = parts().filter_map(|part| call(part));
                calls.insert(id, found.take(CALLS_MAX).collect());
            }
            _ => {}
        }
    }
    let mut by_id: BTreeMap<EndpointId, Vec<SocketAddr>> = BTreeMap::new();
    for record in message.additionals.iter().chain(&message.answers) {
        let ip = match &record.data {
            RData::A(ip) => IpAddr::from(ip.0),
            RData::AAAA(ip) => IpAddr::from(ip.0),
            _ => continue,
        };
        if !is_internet(record.dns_class) || record.name.base_name() != *LOCAL {
            continue;
        }
        for (id, port, _) in services
            .iter()
            .filter(|(_, _, target)| **target == record.name)
        {
            let addresses = by_id.entry(*id).or_default();
            let address = SocketAddr::new(ip, *port);
            if addresses.len() < PEER_ADDRESSES_MAX && !addresses.contains(&address) {
                addresses.push(address);
            }
        }
    }
    by_id
        .into_iter()
        .map(|(id, addresses)| Shown {
            id,
            addresses,
            tags: tags.remove(&id).unwrap_or_default(),
            calls: calls.remove(&id).unwrap_or_default(),
        })
        .collect()
}

/// The value of an attribute, if this part of a text record is it.
fn attribute<'a>(part: &'a [u8], wanted: &str) -> Option<&'a str> {
    let (name, value) = std::str::from_utf8(part).ok()?.split_once('=')?; // Binary data is not ours.
    (name == wanted).then_some(value)
}

/// The call in this part of a text record. What does not decode is none.
fn call(part: &[u8]) -> Option<LanCall> {
    let text = attribute(part, CALL_ATTRIBUTE)?;
    LanCall::decode(&BASE64URL_NOPAD.decode(text.as_bytes()).ok()?).ok()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::arbitrary::bytes_of_length;

    fn id(n: u8) -> EndpointId {
        iroh::SecretKey::from_bytes(&[n; 32]).public()
    }

    fn shown_by(n: u8, addresses: &[&str]) -> Shown {
        Shown {
            id: id(n),
            addresses: addresses
                .iter()
                .map(|text| text.parse().expect("an address"))
                .collect(),
            tags: "dGFncw".to_owned(),
            calls: calls(2),
        }
    }

    fn calls(count: u8) -> Vec<LanCall> {
        let call = |n: u8| LanCall::decode(&[n; 76]).expect("any 76 bytes");
        (0..count).map(call).collect()
    }

    #[test]
    fn an_answer_is_read_as_it_was_written() {
        let shown = shown_by(1, &["10.0.0.1:24001", "[fd00::1]:24002", "[fe80::1]:24002"]);
        let heard = read(&encode(&shown).expect("it fits"));
        assert_eq!(heard.shown, [shown]);
        assert_eq!((heard.question, heard.gone), (None, vec![]));
    }

    #[test]
    fn the_longest_answer_and_the_longest_question_fit_into_a_packet() {
        let mut longest = shown_by(1, &[]);
        longest.addresses = (0..PEER_ADDRESSES_MAX as u16)
            .map(|n| SocketAddr::from(([0xfd00, 1, 2, 3, 4, 5, 6, n], 20_000 + n)))
            .collect();
        longest.tags = "x".repeat(214);
        longest.calls.clear();
        assert!(encode(&longest).expect("it fits").len() <= 1_472);
        assert!(question((0..100).map(id)).expect("it fits").len() <= 1_232);

        longest.calls = calls(9);
        let (packet, count) = answer(longest).expect("it fits");
        assert!(packet.len() <= 1_232);
        assert_eq!((count, &read(&packet).shown[0].calls), (1, &calls(1)));
    }

    #[test]
    fn an_answer_with_all_tags_carries_three_calls() {
        let mut shown = shown_by(1, &["10.0.0.1:24001", "[fd00::1]:24002", "[fe80::1]:24002"]);
        (shown.tags, shown.calls) = ("x".repeat(214), calls(9));
        let (packet, count) = answer(shown.clone()).expect("it fits");
        shown.calls.truncate(3);
        assert_eq!((count, read(&packet).shown), (3, vec![shown]));
    }

    #[test]
    fn a_question_names_those_who_need_not_answer() {
        let heard = read(&question([id(1), id(2)]).expect("it fits"));
        assert_eq!(heard.question, Some(BTreeSet::from([id(1), id(2)])));
        assert_eq!((heard.shown, heard.gone), (vec![], vec![]));
    }

    #[test]
    fn a_goodbye_shows_nobody() {
        let heard = read(&goodbye(id(1)).expect("it fits"));
        assert_eq!((heard.shown, heard.gone), (vec![], vec![id(1)]));
    }

    #[test]
    fn other_services_say_nothing() {
        let mut message = Message::new(0, MessageType::Query, OpCode::Query);
        let name = Name::from_str("_ipp._tcp.local.").expect("a valid name");
        message.add_query(Query::query(name, RecordType::PTR));
        assert_eq!(read(&message.to_vec().expect("it fits")), Heard::default());
    }

    proptest! {
        #[test]
        fn parser_mdns_packets_never_panic(bytes in bytes_of_length(0..600)) {
            read(&bytes);
        }

        #[test]
        fn parser_mdns_packets_with_one_wrong_byte(at in any::<prop::sample::Index>(), byte: u8) {
            let mut packet = encode(&shown_by(1, &["10.0.0.1:1", "[fd00::1]:2"])).expect("it fits");
            let at = at.index(packet.len());
            packet[at] = byte;
            for shown in read(&packet).shown {
                prop_assert!(shown.addresses.len() <= PEER_ADDRESSES_MAX);
            }
        }
    }
}

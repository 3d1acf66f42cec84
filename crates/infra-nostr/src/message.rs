//! The JSON of the messages to and from a relay (NIP-01).

use data_encoding::HEXLOWER;
use kukuri_domain::{
    EventId, SignedEvent,
    mailbox::{Address, PARCEL_KIND},
};
use kukuri_ports::{FETCHED_PARCELS_MAX, FromRelay, ParcelFilter, ToRelay};
use serde::Deserialize as _;
use serde_json::{Value, json};

/// Returns `None` for a ping, which is a frame of WebSocket.
pub(crate) fn encode(message: &ToRelay) -> Option<String> {
    let json = match message {
        ToRelay::Event(parcel) => json!(["EVENT", parcel]),
        ToRelay::Request(id, filter) => json!(["REQ", id.to_string(), encode_filter(filter)]),
        ToRelay::Close(id) => json!(["CLOSE", id.to_string()]),
        ToRelay::Ping => return None,
    };
    Some(json.to_string())
}

fn encode_filter(filter: &ParcelFilter) -> Value {
    let by_authors = |addresses: &[Address], limit: usize| {
        let authors: Vec<String> = addresses.iter().map(|it| HEXLOWER.encode(&it.0)).collect();
        json!({ "kinds": [PARCEL_KIND], "authors": authors, "limit": limit })
    };
    match filter {
        ParcelFilter::Stored(address) => by_authors(&[*address], FETCHED_PARCELS_MAX),
        ParcelFilter::Live(addresses) => by_authors(addresses, 0),
        ParcelFilter::Id(id) => json!({ "kinds": [PARCEL_KIND], "ids": [HEXLOWER.encode(&id.0)] }),
    }
}

/// Returns `None` for a message that is malformed or of no use here. The caller only counts those, so the
/// parsers' reasons are dropped.
pub(crate) fn decode(text: &str) -> Option<FromRelay> {
    let fields: Vec<Value> = serde_json::from_str(text).ok()?;
    let [kind, subject, rest @ ..] = fields.as_slice() else {
        return None;
    };
    let request = || subject.as_str()?.parse().ok();
    match (kind.as_str()?, rest) {
        ("EVENT", [event, ..]) => {
            let event = SignedEvent::deserialize(event).ok()?;
            Some(FromRelay::Event(request()?, event))
        }
        ("EOSE", _) => Some(FromRelay::End(request()?)),
        ("NOTICE", _) => Some(FromRelay::Notice(subject.as_str()?.to_owned())),
        ("CLOSED", rest) => Some(FromRelay::Closed(request()?, read_reason(rest))),
        ("OK", [Value::Bool(is_accepted), rest @ ..]) => {
            // Python's nostr-relay refuses with an empty id.
            let id = EventId::deserialize(subject).ok();
            let reason = read_reason(rest);
            // It also says `false` for an event that it has, where NIP-01 says `true`.
            if *is_accepted || reason.starts_with("duplicate:") {
                id.map(FromRelay::Accepted)
            } else {
                Some(FromRelay::Rejected(id, reason))
            }
        }
        _ => None,
    }
}

/// Some relays give no reason, or `null`.
fn read_reason(fields: &[Value]) -> String {
    let reason = fields.first().and_then(Value::as_str);
    reason.unwrap_or_default().to_owned()
}

#[cfg(test)]
mod tests {
    use kukuri_domain::AuthorId;
    use proptest::prelude::*;

    use super::*;

    fn event() -> Value {
        json!({
            "id": "11".repeat(32),
            "pubkey": "22".repeat(32),
            "created_at": 1,
            "kind": PARCEL_KIND,
            "tags": [["d", "0"]],
            "content": "AQ==",
            "sig": "33".repeat(64),
        })
    }

    #[test]
    fn each_filter_names_the_kind_and_never_a_number() {
        let check = |filter, expected: Value| {
            let text = encode(&ToRelay::Request(7, filter)).expect("a text");
            let sent: Value = serde_json::from_str(&text).expect("JSON");
            assert_eq!(sent, json!(["REQ", "7", expected]));
        };
        let address = AuthorId([0xab; 32]);
        let hex = "ab".repeat(32);
        check(
            ParcelFilter::Stored(address),
            json!({ "kinds": [39_481], "authors": [hex], "limit": 32 }),
        );
        check(
            ParcelFilter::Live(vec![address]),
            json!({ "kinds": [39_481], "authors": [hex], "limit": 0 }),
        );
        check(
            ParcelFilter::Id(EventId([0xab; 32])),
            json!({ "kinds": [39_481], "ids": [hex] }),
        );
    }

    #[test]
    fn an_event_comes_back_as_it_was_sent() {
        let text = json!(["EVENT", "7", event()]).to_string();
        let Some(FromRelay::Event(7, parcel)) = decode(&text) else {
            panic!("an event of the request 7");
        };
        let text = encode(&ToRelay::Event(parcel)).expect("a text");
        let sent: Value = serde_json::from_str(&text).expect("JSON");
        assert_eq!(sent, json!(["EVENT", event()]));
    }

    #[test]
    fn the_odd_answers_of_real_relays_are_understood() {
        let id = EventId([0x11; 32]);
        let hex = "11".repeat(32);
        let accepted = Some(FromRelay::Accepted(id));
        let rejected = |id, reason: &str| Some(FromRelay::Rejected(id, reason.to_owned()));
        for (message, expected) in [
            (json!(["OK", hex, true, ""]), accepted.clone()),
            (json!(["OK", hex, true]), accepted.clone()),
            (json!(["OK", hex, false, "duplicate: exists"]), accepted),
            (json!(["OK", hex, false, "no"]), rejected(Some(id), "no")),
            (json!(["OK", "", false, "large"]), rejected(None, "large")),
            (json!(["OK", null, false, null]), rejected(None, "")),
            (json!(["OK", "", true, ""]), None),
            (json!(["EOSE", "7", ["more"]]), Some(FromRelay::End(7))),
            (json!(["EOSE", "other"]), None),
            (
                json!(["CLOSED", "7"]),
                Some(FromRelay::Closed(7, "".into())),
            ),
            (json!(["EVENT", "7", {}]), None),
            (json!(["AUTH", "7"]), None),
            (
                json!(["NOTICE", "hello"]),
                Some(FromRelay::Notice("hello".into())),
            ),
        ] {
            assert_eq!(decode(&message.to_string()), expected, "{message}");
        }
    }

    fn field() -> impl Strategy<Value = Value> {
        let scalar = prop_oneof![
            Just(Value::Null),
            any::<bool>().prop_map(Value::from),
            any::<i64>().prop_map(Value::from),
            any::<u64>().prop_map(|id| id.to_string().into()),
            any::<[u8; 32]>().prop_map(|id| HEXLOWER.encode(&id).into()),
            any::<char>().prop_map(|letter| letter.to_string().into()),
        ];
        let names = ["id", "pubkey", "created_at", "kind", "tags", "sig", "more"];
        let damaged = (prop::sample::select(names.to_vec()), scalar.clone());
        let damaged = damaged.prop_map(|(name, value)| {
            let mut event = event();
            event[name] = value;
            event
        });
        prop_oneof![3 => scalar, 1 => damaged]
    }

    proptest! {
        #[test]
        fn parser_reads_a_message_only_as_its_own_kind(
            kind in prop::sample::select(vec!["EVENT", "EOSE", "OK", "CLOSED", "NOTICE", "AUTH", ""]),
            fields in prop::collection::vec(field(), 0..4),
            cut in any::<prop::sample::Index>(),
        ) {
            let text = Value::from([vec![kind.into()], fields].concat()).to_string();
            let read_as = match decode(&text) {
                Some(FromRelay::Event(..)) => "EVENT",
                Some(FromRelay::End(_)) => "EOSE",
                Some(FromRelay::Accepted(_) | FromRelay::Rejected(..)) => "OK",
                Some(FromRelay::Closed(..)) => "CLOSED",
                Some(FromRelay::Notice(_)) => "NOTICE",
                Some(FromRelay::Pong | FromRelay::Other(_)) => "no text",
                None => kind,
            };
            prop_assert_eq!(read_as, kind);
            let start = &text[..text.floor_char_boundary(cut.index(text.len()))];
            prop_assert_eq!(decode(start), None);
        }
    }
}

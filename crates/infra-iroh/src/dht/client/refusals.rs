//! Owns the latest refusal of a DHT node. For the DHT crate, a put that nodes refuse (KRPC errors
//! 201 to 207) fails like one that nobody answers. Only the second means that the network is dead,
//! so this looks for refusals in the datagrams that come in.
//!
//! It must never keep more than the latest refusal, nor hold up the datagram.

use std::ops::RangeInclusive;
use std::sync::{Mutex, PoisonError};

use tokio::time::Instant;

use crate::dht::bencode;

/// Errors that speak of the request (BEP 5, BEP 44). 301 and 302 speak of what is stored, and the
/// DHT crate passes them on.
const REFUSALS: RangeInclusive<i64> = 201..=207;

/// Characters of a node's explanation that are kept.
const REASON_CHARS_MAX: usize = 80;

/// The latest refusal of any node.
#[derive(Debug, Default)]
pub(crate) struct Refusals {
    latest: Mutex<Option<(Instant, String)>>,
}

impl Refusals {
    /// Takes note of a datagram if it refuses something.
    pub(super) fn note(&self, datagram: &[u8]) {
        if let Some(reason) = refusal(datagram) {
            let mut latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
            *latest = Some((Instant::now(), reason));
        }
    }

    /// What was refused after `began`. It may have been another request of ours at the same time;
    /// nodes that refuse anything are no dead network.
    pub(super) fn since(&self, began: Instant) -> Option<String> {
        let latest = self.latest.lock().unwrap_or_else(PoisonError::into_inner);
        latest
            .as_ref()
            .filter(|(at, _)| *at >= began)
            .map(|(_, reason)| reason.clone())
    }
}

/// Code and text of a KRPC error that is a refusal.
fn refusal(datagram: &[u8]) -> Option<String> {
    let error = bencode::entry(datagram, b"e")?.strip_prefix(b"l")?;
    let (code, rest) = bencode::integer(error)?;
    if !REFUSALS.contains(&code) {
        return None;
    }
    // Some nodes send no text.
    let (text, _) = bencode::string(rest).unwrap_or_default();
    let printable = |c: &char| !c.is_control();
    let text: String = String::from_utf8_lossy(text)
        .chars()
        .filter(printable)
        .take(REASON_CHARS_MAX)
        .collect();
    Some(format!("{code} {text}").trim_end().to_owned())
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::arbitrary::bytes_of_length;

    #[test]
    fn refusals_are_told_from_other_answers() {
        let cases: [(&[u8], Option<&str>); 7] = [
            (
                b"d1:eli203e9:Bad tokene1:t2:aa1:y1:ee",
                Some("203 Bad token"),
            ),
            (b"d1:eli205e4:a\x1b[2ee1:t2:aa1:y1:ee", Some("205 a[2")),
            (b"d1:eli202eee", Some("202")),
            (b"d1:eli301e3:case1:t2:aa1:y1:ee", None),
            (b"d1:eli999999999999999999999e1:xee", None),
            (b"d1:rd2:id3:abce1:t2:aa1:y1:re", None),
            (b"", None),
        ];
        for (datagram, expected) in cases {
            assert_eq!(refusal(datagram).as_deref(), expected);
        }
    }

    proptest! {
        #[test]
        fn parser_refusal_takes_any_bytes(bytes in bytes_of_length(0..300)) {
            let _reason: Option<String> = refusal(&bytes);
            let _reason: Option<String> = refusal(&[b"d1:eli203e", bytes.as_slice()].concat());
        }
    }
}

//! Serde adapters for the values whose JSON differs from their Rust type.
//!
//! A post's state gains the field `stored`, and an author gains `npub`. Ranges become pairs, and addresses strings.

use kukuri_domain::AuthorId;
pub(super) use kukuri_protocol::json::{known, time, time_option};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

/// An author, with their key in its form for people (NIP-19) too.
#[derive(Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub(super) struct AuthorForm<'a> {
    /// The public key.
    pub(super) pubkey: AuthorId,
    /// The public key in its form for people (NIP-19).
    pub(super) npub: String,
    /// The name that they gave themselves, where one is known.
    pub(super) name: Option<&'a str>,
}

/// Serialises a post's delivery state. It adds `stored`, which is always true, because only stored posts are shown.
pub(super) mod post_state {
    use super::*;
    use crate::ports::PostState;

    /// How far a post has been delivered.
    #[derive(Serialize, Deserialize)]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "PostState"))]
    pub(in super::super) struct Form {
        /// Whether it is on the disk here; always so for a post that is shown.
        stored: bool,
        /// The number of neighbours to which it was sent in the latest broadcast.
        sent_to: u32,
        /// The number of distinct peers that have confirmed that they store it.
        held_by: u32,
    }

    pub(in super::super) fn serialize<S: Serializer>(
        state: &PostState,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        let form = Form {
            stored: true,
            sent_to: state.sent_to,
            held_by: state.held_by,
        };
        form.serialize(serializer)
    }

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<PostState, D::Error> {
        let form = Form::deserialize(deserializer)?;
        Ok(PostState {
            sent_to: form.sent_to,
            held_by: form.held_by,
        })
    }
}

/// Ranges as pairs of begin and end.
pub(super) mod ranges {
    use std::ops::Range;

    use super::*;

    pub(in super::super) fn serialize<S: Serializer>(
        ranges: &[Range<usize>],
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(ranges.iter().map(|range| [range.start, range.end]))
    }

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Vec<Range<usize>>, D::Error> {
        let pairs = Vec::<[usize; 2]>::deserialize(deserializer)?;
        Ok(pairs.into_iter().map(|[start, end]| start..end).collect())
    }
}

/// Addresses of a peer.
pub(super) mod addresses {
    use kukuri_domain::PeerAddress;

    use super::*;

    pub(in super::super) fn serialize<S: Serializer>(
        addresses: &[PeerAddress],
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(addresses.iter().map(PeerAddress::to_string))
    }

    pub(in super::super) fn deserialize<'de, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Vec<PeerAddress>, D::Error> {
        let texts = Vec::<String>::deserialize(deserializer)?;
        let parse = |text: &String| text.parse().map_err(de::Error::custom);
        texts.iter().map(parse).collect()
    }
}

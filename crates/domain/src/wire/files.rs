//! Frames of the stream protocol `/kukuri/files/1`, by which members give each other files.
//!
//! One QUIC stream belongs to one topic: opener `Hello`, accepter `Welcome` or `Refuse`, then any number
//! of requests, which are answered in order. Framing and layout are those of the sync protocol.

use std::fmt;

use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Visitor};

use super::{FrameError, Hello, Welcome, decode_versioned, encode_body, sync::is_agent};
use crate::{
    file::{FileId, PieceValue},
    limits::{
        FILES_FRAME_BYTES_MAX, FILES_PER_ASK_MAX, FILES_PER_KEEP_MAX, HOLDERS_NAMED_MAX,
        PIECE_BYTES, PIECES_PER_GET_MAX, VALUES_PER_FRAME_MAX,
    },
    peer::PeerId,
};

/// Protocol name in the TLS handshake (ALPN).
pub const FILES_ALPN: &[u8] = b"/kukuri/files/1";

/// Version of the frames.
pub const FILES_VERSION: u8 = 1;

/// A frame on a files stream.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub enum FileFrame {
    /// First frame of the opener, with a [`files_proof`](crate::presence::files_proof).
    Hello(Hello),
    /// First frame of the accepter.
    Welcome(Welcome),
    /// Stands in place of `Welcome`, or of an answer or its rest.
    Refuse(FileRefusal),
    /// Request: what the accepter has of these files.
    Ask(Vec<FileId>),
    /// The answer to `Ask`, in the order of its files.
    State(Vec<FileState>),
    /// Request: a part of the file's outline.
    Outline {
        /// Of which file.
        file: FileId,
        /// The first piece.
        first: u32,
        /// How many.
        count: u32,
    },
    /// The answer to `Outline`.
    Values(Vec<PieceValue>),
    /// Request: pieces.
    Get {
        /// Of which file.
        file: FileId,
        /// The first piece.
        first: u32,
        /// How many.
        count: u32,
    },
    /// One piece of the answer to `Get`.
    Piece(PieceBytes),
    /// Request: the opener would like the accepter to have these files.
    Keep(Vec<FileId>),
    /// Request: the opener now has these files whole.
    Got(Vec<FileId>),
    /// The answer to `Keep`, `Got` and `Dropped`.
    Done,
    /// Request: the opener no longer has these files, which may be none.
    Dropped(Vec<FileId>),
}

/// Why a request is not served.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub enum FileRefusal {
    /// No topic that the accepter has joined matches the proof.
    UnknownTopic,
    /// Too many streams at once; ask again later.
    Busy,
    /// The accepter does not have it, or may not give it.
    NotHere,
}

/// What a member has of a file.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileState {
    /// Its own pieces.
    pub holding: Holding,
    /// Other endpoints that are known to have all of it.
    pub holders: Vec<PeerId>,
}

/// The pieces that a member has.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Holding {
    /// None.
    #[default]
    Nothing,
    /// All.
    All,
    /// Those of this [`PieceSet::bitmap`](crate::file::PieceSet::bitmap).
    Some(Vec<u8>),
}

/// The bytes of a piece. Serde would handle those of a plain `Vec` one by one.
#[derive(derive_more::Debug, Clone, PartialEq, Eq)]
#[debug("({} bytes)", self.0.len())]
pub struct PieceBytes(pub Vec<u8>);

impl FileFrame {
    /// Version, body.
    pub fn encode(&self) -> Vec<u8> {
        encode_body(&[FILES_VERSION], self)
    }

    /// Reads one frame (without its length prefix).
    ///
    /// # Errors
    /// [`FrameError`], never `Foreign`.
    pub fn decode(bytes: &[u8]) -> Result<Self, FrameError> {
        if bytes.len() > FILES_FRAME_BYTES_MAX {
            return Err(FrameError::TooLarge(bytes.len()));
        }
        let frame: Self = decode_versioned(FILES_VERSION, bytes)?;
        frame
            .is_within_limits()
            .then_some(frame)
            .ok_or(FrameError::Malformed)
    }

    fn is_within_limits(&self) -> bool {
        let is_range = |file: &FileId, first: u32, count: u32, max: u32| {
            (1..=max).contains(&count) && first.saturating_add(count) <= file.pieces()
        };
        match self {
            Self::Hello(Hello { agent, .. }) | Self::Welcome(Welcome { agent, .. }) => {
                is_agent(agent)
            }
            Self::Ask(files) | Self::Got(files) => (1..=FILES_PER_ASK_MAX).contains(&files.len()),
            Self::Dropped(files) => files.len() <= FILES_PER_ASK_MAX,
            Self::Keep(files) => (1..=FILES_PER_KEEP_MAX).contains(&files.len()),
            Self::State(states) => {
                (1..=FILES_PER_ASK_MAX).contains(&states.len())
                    && states
                        .iter()
                        .all(|state| state.holders.len() <= HOLDERS_NAMED_MAX)
            }
            Self::Outline { file, first, count } => {
                is_range(file, *first, *count, VALUES_PER_FRAME_MAX)
            }
            Self::Values(values) => (1..=VALUES_PER_FRAME_MAX as usize).contains(&values.len()),
            Self::Get { file, first, count } => is_range(file, *first, *count, PIECES_PER_GET_MAX),
            Self::Piece(bytes) => (1..=PIECE_BYTES).contains(&bytes.0.len()),
            Self::Refuse(_) | Self::Done => true,
        }
    }
}

impl Serialize for PieceBytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&self.0)
    }
}

impl<'de> Deserialize<'de> for PieceBytes {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct BytesVisitor;

        impl Visitor<'_> for BytesVisitor {
            type Value = PieceBytes;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str("the bytes of a piece")
            }

            fn visit_bytes<E>(self, bytes: &[u8]) -> Result<PieceBytes, E> {
                Ok(PieceBytes(bytes.to_vec()))
            }
        }

        deserializer.deserialize_bytes(BytesVisitor)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::file::FileHash;

    fn file() -> FileId {
        FileId::new(FileHash([7; 32]), 600_000).expect("a file")
    }

    #[test]
    fn frames_have_their_bytes() {
        let file = file();
        let id = format!("{}c0cf24", "07".repeat(32));
        let state = FileState {
            holding: Holding::Some(vec![5]),
            holders: vec![PeerId([9; 32])],
        };
        for (frame, bytes) in [
            (FileFrame::Refuse(FileRefusal::NotHere), "010202".to_owned()),
            (FileFrame::Ask(vec![file]), format!("010301{id}")),
            (
                FileFrame::State(vec![state]),
                format!("01040102010501{}", "09".repeat(32)),
            ),
            (
                FileFrame::Outline {
                    file,
                    first: 0,
                    count: 3,
                },
                format!("0105{id}0003"),
            ),
            (
                FileFrame::Values(vec![[1; 32]]),
                format!("010601{}", "01".repeat(32)),
            ),
            (
                FileFrame::Get {
                    file,
                    first: 2,
                    count: 1,
                },
                format!("0107{id}0201"),
            ),
            (
                FileFrame::Piece(PieceBytes(vec![1, 2])),
                "0108020102".to_owned(),
            ),
            (FileFrame::Keep(vec![file]), format!("010901{id}")),
            (FileFrame::Got(vec![file]), format!("010a01{id}")),
            (FileFrame::Done, "010b".to_owned()),
            (FileFrame::Dropped(vec![file]), format!("010c01{id}")),
            (FileFrame::Dropped(Vec::new()), "010c00".to_owned()),
        ] {
            assert_eq!(hex::encode(frame.encode()), bytes);
            assert_eq!(FileFrame::decode(&frame.encode()), Ok(frame));
        }
    }

    #[test]
    fn frames_beyond_a_limit_are_refused() {
        let file = file();
        for frame in [
            FileFrame::Ask(Vec::new()),
            FileFrame::Keep(vec![file; 17]),
            FileFrame::Dropped(vec![file; 65]),
            FileFrame::Get {
                file,
                first: 2,
                count: 2,
            },
            FileFrame::Get {
                file,
                first: u32::MAX,
                count: 1,
            },
            FileFrame::Outline {
                file,
                first: 0,
                count: 0,
            },
            FileFrame::Piece(PieceBytes(vec![0; PIECE_BYTES + 1])),
        ] {
            assert_eq!(
                FileFrame::decode(&frame.encode()),
                Err(FrameError::Malformed),
                "{frame:?}"
            );
        }
        let largest = FileFrame::Values(vec![[0; 32]; VALUES_PER_FRAME_MAX as usize]);
        assert_eq!(FileFrame::decode(&largest.encode()), Ok(largest));
    }

    proptest! {
        #[test]
        fn parser_file_frames_survive_any_bytes(
            kind in 0..14_u8,
            body in prop::collection::vec(any::<u8>(), 0..80),
        ) {
            if let Ok(frame) = FileFrame::decode(&[&[FILES_VERSION, kind], body.as_slice()].concat()) {
                prop_assert_eq!(FileFrame::decode(&frame.encode()), Ok(frame));
            }
        }
    }
}

//! Frames of the stream protocol `/kukuri/files/1`, by which members give each other files.
//!
//! One QUIC stream belongs to one topic: opener `Hello`, accepter `Welcome` or `Refuse`, then any number
//! of requests, which are answered in order. Framing and layout are those of the sync protocol.

use bytes::Bytes;
use serde::{Deserialize, Serialize};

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

/// The number that precedes a [`FileFrame::Piece`] on the wire.
const PIECE_VARIANT: u32 = 8;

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

/// The bytes of a piece, which no log shows.
#[derive(derive_more::Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[debug("({} bytes)", self.0.len())]
pub struct PieceBytes(pub Bytes);

impl FileFrame {
    /// Version, body.
    pub fn encode(&self) -> Vec<u8> {
        encode_body(&[FILES_VERSION], self)
    }

    /// The bytes of [`encode`](Self::encode) in two chunks, so that a piece is not copied.
    pub fn into_chunks(self) -> [Bytes; 2] {
        match self {
            Self::Piece(PieceBytes(piece)) => {
                let head = encode_body(&[FILES_VERSION], &(PIECE_VARIANT, piece.len()));
                [head.into(), piece]
            }
            other => [other.encode().into(), Bytes::new()],
        }
    }

    /// Reads one frame (without its length prefix). A piece keeps the buffer, and is not copied.
    ///
    /// # Errors
    /// [`FrameError`], never `Foreign`.
    pub fn decode(bytes: Vec<u8>) -> Result<Self, FrameError> {
        let bytes = Bytes::from(bytes);
        if bytes.len() > FILES_FRAME_BYTES_MAX {
            return Err(FrameError::TooLarge(bytes.len()));
        }
        let frame = match decode_versioned::<(u32, &[u8])>(FILES_VERSION, &bytes) {
            Ok((PIECE_VARIANT, piece)) => Self::Piece(PieceBytes(bytes.slice_ref(piece))),
            _ => decode_versioned(FILES_VERSION, &bytes)?,
        };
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
                FileFrame::Piece(PieceBytes(vec![1, 2].into())),
                "0108020102".to_owned(),
            ),
            (FileFrame::Keep(vec![file]), format!("010901{id}")),
            (FileFrame::Got(vec![file]), format!("010a01{id}")),
            (FileFrame::Done, "010b".to_owned()),
            (FileFrame::Dropped(vec![file]), format!("010c01{id}")),
            (FileFrame::Dropped(Vec::new()), "010c00".to_owned()),
        ] {
            assert_eq!(hex::encode(frame.encode()), bytes);
            assert_eq!(hex::encode(frame.clone().into_chunks().concat()), bytes);
            assert_eq!(FileFrame::decode(frame.encode()), Ok(frame));
        }
    }

    #[test]
    fn a_piece_is_neither_copied_into_its_frame_nor_out_of_it() {
        let piece = Bytes::from(vec![7; PIECE_BYTES]);
        let frame = FileFrame::Piece(PieceBytes(piece.clone()));
        let encoded = frame.encode();
        let chunks = frame.into_chunks();
        assert!(chunks.concat() == encoded);
        assert_eq!(chunks[1].as_ptr(), piece.as_ptr());
        let place = encoded[chunks[0].len()..].as_ptr();
        let decoded = FileFrame::decode(encoded);
        assert!(matches!(decoded, Ok(FileFrame::Piece(it)) if it.0.as_ptr() == place));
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
            FileFrame::Piece(PieceBytes(vec![0; PIECE_BYTES + 1].into())),
        ] {
            assert_eq!(
                FileFrame::decode(frame.encode()),
                Err(FrameError::Malformed),
                "{frame:?}"
            );
        }
        let largest = FileFrame::Values(vec![[0; 32]; VALUES_PER_FRAME_MAX as usize]);
        assert_eq!(FileFrame::decode(largest.encode()), Ok(largest));
    }

    proptest! {
        #[test]
        fn parser_file_frames_survive_any_bytes(
            kind in 0..14_u8,
            body in prop::collection::vec(any::<u8>(), 0..80),
        ) {
            if let Ok(frame) = FileFrame::decode([&[FILES_VERSION, kind], body.as_slice()].concat()) {
                prop_assert_eq!(FileFrame::decode(frame.encode()), Ok(frame));
            }
        }
    }
}

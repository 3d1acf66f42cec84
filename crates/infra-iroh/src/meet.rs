//! `/kukuri/meet/1`: two endpoints learn which topics they share, and nothing else.
//!
//! Owns both sides of the exchange. Each topic becomes a tag that only a holder of its presence
//! key can recognise, blinded by both nonces, shuffled, and padded with random ones so that the
//! length hides how many topics a node has. Must never send a topic's id or name, and never act
//! on what an inbound meeting shows: the opener dials.

use std::{collections::HashSet, sync::Arc, time::Duration};

use iroh::{
    EndpointAddr,
    endpoint::{Connection, RecvStream, SendStream},
    protocol::{AcceptError, ProtocolHandler},
};
use kukuri_domain::{
    PeerId, TopicKeys,
    limits::{MEET_FRAME_BYTES_MAX, MEET_TAGS_MAX, MEET_TAGS_PAD},
    presence::{MeetTag, Nonce, Side, meet_tag},
    wire::{FrameError, MEET_ALPN, MeetFrame},
};
use kukuri_ports::{NetworkError, Reason};
use rand::{RngExt as _, seq::SliceRandom as _};
use thiserror::Error;
use tokio::{sync::Semaphore, time::timeout};
use tracing::debug;

use crate::{
    address::peer_id,
    connect::{ConnectFailure, Dialler},
    stream::{StreamError, read_frame, write_frame},
    tasks::Tasks,
    topics::Topics,
};

/// Limit of one exchange, connection aside.
const MEET_TIMEOUT: Duration = Duration::from_secs(5);

/// Meetings that strangers may hold with us at once; further ones are turned away.
const MEETINGS_MAX: usize = 16;

/// QUIC close codes of this protocol.
mod close_code {
    /// The meeting is over.
    pub(super) const DONE: u32 = 0;
    /// Too many meetings at once.
    pub(super) const BUSY: u32 = 1;
    /// The peer broke the protocol or took too long.
    pub(super) const PROTOCOL: u32 = 2;
}

/// Why a meeting brought no result.
#[derive(Debug, Error)]
pub(crate) enum MeetError {
    /// There is no connection; a stock peer does not speak this protocol.
    #[error(transparent)]
    Connect(#[from] ConnectFailure),
    /// The connection failed on the way.
    #[error(transparent)]
    Stream(#[from] StreamError),
    /// The peer sent what does not belong here.
    #[error(transparent)]
    Frame(#[from] FrameError),
    /// The peer sent a frame out of turn, or another nonce than before.
    #[error("{}", Reason::OutOfTurn)]
    OutOfTurn,
    /// The peer took too long.
    #[error("{}", no_answer())]
    Timeout,
}

fn no_answer() -> Reason {
    Reason::NoAnswer {
        secs: MEET_TIMEOUT.as_secs(),
    }
}

impl MeetError {
    pub(crate) fn to_error(&self, peer: PeerId) -> NetworkError {
        match self {
            Self::Connect(failure) => failure.clone().into_error(peer),
            Self::Timeout => NetworkError::Unreachable {
                peer,
                reason: no_answer(),
            },
            Self::Stream(error) => NetworkError::Unreachable {
                peer,
                reason: Reason::MeetingFailed {
                    why: Box::new(Reason::from(error)),
                },
            },
            Self::Frame(error) => NetworkError::Protocol {
                peer,
                reason: Reason::other(error),
            },
            Self::OutOfTurn => NetworkError::Protocol {
                peer,
                reason: Reason::OutOfTurn,
            },
        }
    }
}

impl From<iroh::endpoint::ConnectionError> for MeetError {
    fn from(error: iroh::endpoint::ConnectionError) -> Self {
        Self::Stream(StreamError::Io(error.into()))
    }
}

/// Both ends of one meeting, as they enter every tag.
#[derive(Debug)]
struct Meeting {
    opener: PeerId,
    opener_nonce: Nonce,
    accepter: PeerId,
    accepter_nonce: Nonce,
}

impl Meeting {
    fn tag(&self, keys: &TopicKeys, side: Side) -> MeetTag {
        let opener = (&self.opener, &self.opener_nonce);
        let accepter = (&self.accepter, &self.accepter_nonce);
        meet_tag(&keys.presence_key, side, opener, accepter)
    }

    /// What `side` shows: one tag per topic, padded and shuffled.
    fn tags(&self, topics: &Topics, side: Side) -> Vec<MeetTag> {
        let mut rng = rand::rng();
        let mut tags: Vec<_> = topics
            .keys()
            .iter()
            .map(|keys| self.tag(keys, side))
            .collect();
        tags.shuffle(&mut rng);
        tags.truncate(MEET_TAGS_MAX);
        let padded = tags
            .len()
            .next_multiple_of(MEET_TAGS_PAD)
            .clamp(MEET_TAGS_PAD, MEET_TAGS_MAX);
        tags.resize_with(padded, || rng.random());
        tags.shuffle(&mut rng);
        tags
    }
}

/// What the peer showed that we opened a meeting with.
#[derive(Debug)]
pub(crate) struct Shown {
    meeting: Meeting,
    tags: HashSet<MeetTag>,
}

impl Shown {
    /// Whether the peer is in the topic.
    pub(crate) fn has(&self, topic: &TopicKeys) -> bool {
        self.tags.contains(&self.meeting.tag(topic, Side::Accepter))
    }

    /// Whether the peer may be in more topics than it showed.
    pub(crate) fn is_full(&self) -> bool {
        self.tags.len() >= MEET_TAGS_MAX
    }
}

/// Meets a peer, which shows the topics that it has joined.
pub(crate) async fn meet(
    dialler: &Dialler,
    topics: &Topics,
    tasks: &Tasks,
    addr: EndpointAddr,
) -> Result<Shown, MeetError> {
    let connection = dialler.connect(addr, MEET_ALPN).await?;
    let local = dialler.local();
    let met = timeout(MEET_TIMEOUT, open(&connection, local, topics)).await;
    match met.unwrap_or(Err(MeetError::Timeout)) {
        Ok(shown) => {
            // The peer closes when it has read our tags; waiting for that delays nobody's dial.
            tasks.spawn(async move {
                // Too late is closed as well.
                let _ = timeout(MEET_TIMEOUT, connection.closed()).await;
            });
            Ok(shown)
        }
        Err(error) => {
            connection.close(close_code::PROTOCOL.into(), b"");
            Err(error)
        }
    }
}

async fn open(connection: &Connection, local: PeerId, topics: &Topics) -> Result<Shown, MeetError> {
    let opener_nonce: Nonce = rand::rng().random();
    let (mut send, mut recv) = connection.open_bi().await?;
    write_frame(
        &mut send,
        &MeetFrame::Open {
            nonce: opener_nonce,
        }
        .encode(),
    )
    .await?;
    let MeetFrame::Tags {
        nonce: accepter_nonce,
        tags,
    } = read(&mut recv).await?
    else {
        return Err(MeetError::OutOfTurn);
    };
    let accepter = peer_id(connection.remote_id());
    let meeting = Meeting {
        opener: local,
        opener_nonce,
        accepter,
        accepter_nonce,
    };
    let own = meeting.tags(topics, Side::Opener);
    send_tags(&mut send, opener_nonce, own).await?;
    let tags = tags.into_iter().collect();
    Ok(Shown { meeting, tags })
}

async fn accept(connection: &Connection, local: PeerId, topics: &Topics) -> Result<(), MeetError> {
    let (mut send, mut recv) = connection.accept_bi().await?;
    let MeetFrame::Open {
        nonce: opener_nonce,
    } = read(&mut recv).await?
    else {
        return Err(MeetError::OutOfTurn);
    };
    let opener = peer_id(connection.remote_id());
    let accepter_nonce = rand::rng().random();
    let meeting = Meeting {
        opener,
        opener_nonce,
        accepter: local,
        accepter_nonce,
    };
    let own = meeting.tags(topics, Side::Accepter);
    send_tags(&mut send, accepter_nonce, own).await?;
    match read(&mut recv).await? {
        // What they say is nothing to us: the opener of the meeting dials.
        MeetFrame::Tags { nonce, .. } if nonce == opener_nonce => Ok(()),
        _ => Err(MeetError::OutOfTurn),
    }
}

async fn read(recv: &mut RecvStream) -> Result<MeetFrame, MeetError> {
    Ok(MeetFrame::decode(
        &read_frame(recv, MEET_FRAME_BYTES_MAX).await?,
    )?)
}

/// Writes the last frame of this side, and finishes the stream.
async fn send_tags(
    send: &mut SendStream,
    nonce: Nonce,
    tags: Vec<MeetTag>,
) -> Result<(), MeetError> {
    write_frame(send, &MeetFrame::Tags { nonce, tags }.encode()).await?;
    // It fails only when the stream is closed already, which is what is wanted.
    let _ = send.finish();
    Ok(())
}

/// The accepting side.
#[derive(Debug, Clone)]
pub(crate) struct MeetServer {
    local: PeerId,
    topics: Topics,
    room: Arc<Semaphore>,
}

impl MeetServer {
    pub(crate) fn new(local: PeerId, topics: Topics) -> Self {
        Self {
            local,
            topics,
            room: Arc::new(Semaphore::new(MEETINGS_MAX)),
        }
    }
}

impl ProtocolHandler for MeetServer {
    async fn accept(&self, connection: Connection) -> Result<(), AcceptError> {
        let Ok(_room) = self.room.try_acquire() else {
            connection.close(close_code::BUSY.into(), b"busy");
            return Ok(());
        };
        let met = timeout(MEET_TIMEOUT, accept(&connection, self.local, &self.topics)).await;
        let peer = peer_id(connection.remote_id());
        match met.unwrap_or(Err(MeetError::Timeout)) {
            Ok(()) => {
                debug!(peer = %peer.short(), "met");
                connection.close(close_code::DONE.into(), b"");
            }
            Err(error) => {
                debug!(peer = %peer.short(), %error, "a meeting failed");
                connection.close(close_code::PROTOCOL.into(), b"");
            }
        }
        Ok(())
    }
}

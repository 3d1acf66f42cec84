//! Streams of `/kukuri/files/1`, and whether the connection costs money.

use async_trait::async_trait;
use futures_util::stream::BoxStream;
use kukuri_domain::{PeerId, SwarmId, TopicId, wire::FileFrame};
use tokio::sync::mpsc;

use super::NetworkError;

/// Opens and accepts streams on which both sides have proved that they are in a topic. The
/// application decides what is requested and served, the time limits, and the number of streams.
#[async_trait]
pub trait FileNetwork: Send + Sync {
    /// Opens a stream to a member of a joined topic, over a connection that carries no posts.
    ///
    /// # Errors
    /// [`NetworkError::Unreachable`], [`NetworkError::Protocol`] also for a release without files,
    /// [`NetworkError::Refused`] if it is not in the topic, [`NetworkError::NotJoined`],
    /// [`NetworkError::Closed`].
    async fn open_files(&self, topic: SwarmId, peer: PeerId) -> Result<FileStream, NetworkError>;

    /// The streams that members open from now on. Calling it again ends the earlier receiver.
    fn accept_files(&self) -> mpsc::Receiver<AcceptedFileStream>;

    /// Returns how a neighbour is reached at this moment. For any other peer it returns
    /// [`Route::Direct`].
    fn route_to(&self, peer: PeerId) -> Route;
}

/// The path that the bytes take between two nodes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Route {
    /// A direct connection, without a server.
    #[default]
    Direct,
    /// A relay that one of the two has configured.
    OwnRelay,
    /// A public relay, which somebody else operates.
    PublicRelay,
}

/// A stream after `Hello` and `Welcome`. Dropping it ends the stream, after what was sent.
pub struct FileStream {
    /// The peer's frames. They end with the stream, and at the first one that does not decode.
    pub incoming: BoxStream<'static, FileFrame>,
    /// The sender of this node's frames.
    pub outgoing: Box<dyn FrameSender>,
}

/// The sending half of a stream.
#[async_trait]
pub trait FrameSender: Send + Sync {
    /// Sends a frame. Waits while the peer does not read.
    ///
    /// # Errors
    /// [`NetworkError`] once the stream has ended.
    async fn send(&mut self, frame: FileFrame) -> Result<(), NetworkError>;

    /// Returns the stream's current route.
    fn route(&self) -> Route;
}

/// A stream that a peer opened.
pub struct AcceptedFileStream {
    /// The topic whose handshake key it has proved. In a private one that may be the key of any joined epoch.
    pub topic: TopicId,
    /// The peer's id.
    pub peer: PeerId,
    /// The stream.
    pub stream: FileStream,
}

/// Whether traffic costs money.
#[async_trait]
pub trait Metering: Send + Sync {
    /// Whether the system says that the present connection is metered; `false` if it does not say. It answers
    /// from memory most of the time.
    async fn is_metered(&self) -> bool;
}

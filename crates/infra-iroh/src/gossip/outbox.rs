//! The gossip messages that wait for one peer, in a queue for each topic.
//!
//! A task writes each queue to a stream of its own, so a slow peer delays nobody else, and a flooded topic delays no
//! other topic. A full queue drops data messages, which the next sync makes up for. Must never wait, and never drop a
//! control message while the connection stays open: the two sides would disagree on whether they are neighbours.

use std::{collections::HashMap, sync::Arc};

use iroh::endpoint::Connection;
use iroh_gossip::proto::state::MessageKind;
use kukuri_domain::SwarmId;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, watch};
use tracing::{debug, info};

use crate::{
    stream::{StreamError, write_frame},
    tasks::Tasks,
};

/// Bytes of data messages that may wait in one topic: about as much again as QUIC has under way on a stream.
const DATA_BYTES_MAX: usize = 1 << 20;

/// Bytes of control messages that may wait in all topics together. A peer that lets so many pile up has stopped
/// reading, and is disconnected.
const CONTROL_BYTES_MAX: usize = 4 << 20;

/// The memory that a waiting message takes beside its bytes.
const BYTES_PER_MESSAGE: usize = 128;

/// One peer's queues and connection. Dropping it ends the streams once the queues are written.
pub(super) struct Outbox {
    /// `None` while the peer is being dialled.
    connection: watch::Sender<Option<Connection>>,
    queues: HashMap<SwarmId, Queue>,
    control_room: Arc<Semaphore>,
    tasks: Tasks,
}

/// The channel needs no bound of its own, because each frame holds a part of the room.
struct Queue {
    frames: mpsc::UnboundedSender<(Vec<u8>, OwnedSemaphorePermit)>,
    data_room: Arc<Semaphore>,
}

impl Outbox {
    /// An outbox whose messages wait until it is given a connection.
    pub(super) fn new(tasks: Tasks) -> Self {
        Self {
            connection: watch::Sender::new(None),
            queues: HashMap::new(),
            control_room: Arc::new(Semaphore::new(CONTROL_BYTES_MAX)),
            tasks,
        }
    }

    /// Sends over this connection from now on. Messages that wait for an earlier connection still go over that one.
    pub(super) fn connect(&mut self, connection: Connection) {
        if self.connection_id().is_some() {
            *self = Self::new(self.tasks.clone());
        }
        self.connection.send_replace(Some(connection));
    }

    /// The id of the connection in use; `None` while the peer is being dialled.
    pub(super) fn connection_id(&self) -> Option<usize> {
        self.connection.borrow().as_ref().map(Connection::stable_id)
    }

    /// Queues a message. Returns false if there was no room for it.
    pub(super) fn push(&mut self, topic: SwarmId, kind: &MessageKind, frame: Vec<u8>) -> bool {
        // A queue is closed if the peer has stopped its stream.
        if self
            .queues
            .get(&topic)
            .is_none_or(|it| it.frames.is_closed())
        {
            self.open(topic);
        }
        let queue = &self.queues[&topic];
        let room = match kind {
            MessageKind::Data => &queue.data_room,
            MessageKind::Control => &self.control_room,
        };
        let bytes = u32::try_from(frame.len() + BYTES_PER_MESSAGE).unwrap_or(u32::MAX);
        let Ok(permit) = room.clone().try_acquire_many_owned(bytes) else {
            if matches!(kind, MessageKind::Control) {
                self.disconnect();
            }
            return false;
        };
        queue.frames.send((frame, permit)).is_ok()
    }

    /// Ends a topic's stream once its queue is written.
    pub(super) fn finish(&mut self, topic: SwarmId) {
        self.queues.remove(&topic);
    }

    fn open(&mut self, topic: SwarmId) {
        let (frames, waiting) = mpsc::unbounded_channel();
        let data_room = Arc::new(Semaphore::new(DATA_BYTES_MAX));
        self.queues.insert(topic, Queue { frames, data_room });
        let mut dialled = self.connection.subscribe();
        self.tasks.spawn(async move {
            // The outbox is dropped if the dial fails.
            let connection = dialled.wait_for(Option::is_some).await.ok();
            let Some(connection) = connection.and_then(|it| it.clone()) else {
                return;
            };
            if let Err(error) = write_queue(&connection, topic, waiting).await {
                debug!(peer = %connection.remote_id().fmt_short(), %error, "a gossip stream ended");
            }
        });
    }

    fn disconnect(&self) {
        if let Some(connection) = &*self.connection.borrow()
            && connection.close_reason().is_none()
        {
            let peer = connection.remote_id();
            info!(peer = %peer.fmt_short(), "a neighbour has stopped reading, and is disconnected");
            connection.close(0_u32.into(), b"does not read");
        }
    }
}

async fn write_queue(
    connection: &Connection,
    topic: SwarmId,
    mut waiting: mpsc::UnboundedReceiver<(Vec<u8>, OwnedSemaphorePermit)>,
) -> Result<(), StreamError> {
    let opened = connection.open_uni().await;
    let mut stream = opened.map_err(|error| StreamError::Io(error.into()))?;
    write_frame(&mut stream, &topic.0).await?;
    while let Some((frame, _room)) = waiting.recv().await {
        write_frame(&mut stream, &frame).await?;
    }
    // Dropping the stream finishes it.
    Ok(())
}

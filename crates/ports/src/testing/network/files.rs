//! Files streams between fake networks: two channels that end when either node goes, or the path is cut.

use async_trait::async_trait;
use futures_util::{StreamExt as _, stream};
use kukuri_domain::{PeerId, SwarmId, wire::FileFrame};
use tokio::sync::mpsc;

use super::{FakeNetwork, Hub, Reach, State};
use crate::{AcceptedFileStream, FileNetwork, FileStream, FrameSender, NetworkError, Route};

/// Frames in flight, and streams that wait to be served.
const CAPACITY: usize = 32;

impl State {
    pub(super) fn route(&self, ends: [PeerId; 2]) -> Route {
        let nodes = ends.iter().filter_map(|peer| self.nodes.get(peer));
        nodes.map(|node| node.route).max().unwrap_or_default()
    }
}

impl Hub {
    /// How the paths from and to `peer` run.
    pub fn set_route(&self, peer: PeerId, route: Route) {
        self.lock().nodes.entry(peer).or_default().route = route;
    }

    /// Loses each [`FileFrame::Dropped`] from and to `peer`.
    pub fn set_silent_about_drops(&self, peer: PeerId) {
        self.lock()
            .nodes
            .entry(peer)
            .or_default()
            .is_silent_about_drops = true;
    }

    /// Opens a files stream to a member as if `from`, who need not exist, had proved the topic; `None` if it is not
    /// joined or serves no files.
    pub async fn inject_files(
        &self,
        topic: SwarmId,
        to: PeerId,
        from: PeerId,
    ) -> Option<FileStream> {
        let (topic, server) = {
            let state = self.lock();
            (
                state.members.get(&(topic, to))?.topic,
                state.file_servers.get(&to)?.clone(),
            )
        };
        let (requests, asked) = mpsc::channel(CAPACITY);
        let (answers, answered) = mpsc::channel(CAPACITY);
        let end = |frames, mut incoming: mpsc::Receiver<FileFrame>, from, to| FileStream {
            incoming: stream::poll_fn(move |context| incoming.poll_recv(context)).boxed(),
            outgoing: Box::new(Sender {
                hub: self.clone(),
                frames,
                from,
                to,
            }),
        };
        let stream = end(answers, asked, to, from);
        server
            .send(AcceptedFileStream {
                topic,
                peer: from,
                stream,
            })
            .await
            .ok()?;
        Some(end(requests, answered, from, to))
    }
}

#[async_trait]
impl FileNetwork for FakeNetwork {
    async fn open_files(&self, topic: SwarmId, peer: PeerId) -> Result<FileStream, NetworkError> {
        self.check(&self.hub.lock(), topic)?;
        self.get_through(peer).await?;
        let stream = self.hub.inject_files(topic, peer, self.peer).await;
        stream.ok_or_else(|| NetworkError::Refused {
            peer,
            reason: "it is not in this topic".into(),
        })
    }

    fn accept_files(&self) -> mpsc::Receiver<AcceptedFileStream> {
        let (server, streams) = mpsc::channel(CAPACITY);
        self.hub.lock().file_servers.insert(self.peer, server);
        streams
    }

    fn route_to(&self, peer: PeerId) -> Route {
        self.hub.lock().route([self.peer, peer])
    }
}

struct Sender {
    hub: Hub,
    frames: mpsc::Sender<FileFrame>,
    from: PeerId,
    to: PeerId,
}

#[async_trait]
impl FrameSender for Sender {
    async fn send(&mut self, frame: FileFrame) -> Result<(), NetworkError> {
        let is_cut = {
            let state = self.hub.lock();
            let is_silent = |peer| {
                state
                    .nodes
                    .get(peer)
                    .is_some_and(|it| it.is_silent_about_drops)
            };
            matches!(frame, FileFrame::Dropped(_)) && [self.from, self.to].iter().any(is_silent)
                || state.nodes.contains_key(&self.to)
                    && state.reach(self.from, self.to) != Reach::Open
        };
        if is_cut {
            Err(NetworkError::Closed)
        } else {
            self.frames
                .send(frame)
                .await
                .map_err(|_| NetworkError::Closed)
        }
    }

    fn route(&self) -> Route {
        self.hub.lock().route([self.from, self.to])
    }
}

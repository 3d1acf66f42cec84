//! The node's end of the control socket.
//!
//! Owns a task per client. What a client does not read waits in its own socket and in a short
//! queue; events beyond that are lost for it and it is told to read again. Must never make the
//! node wait for a client.

use std::{sync::Arc, time::Duration};

use futures_util::StreamExt as _;
use interprocess::local_socket::tokio::{Listener, Stream, prelude::*};
use kukuri_application::{
    catalogue::problems::NodeProblem,
    views::{NamedTopic, NodeEvent, OperationKind, TopicEvent},
};
use kukuri_domain::{AuthorId, TopicRef};
use serde_json::{Value, json};
use tokio::{
    io::{AsyncWriteExt as _, ReadHalf, WriteHalf},
    sync::{mpsc, watch},
    task::{AbortHandle, JoinSet},
    time::timeout,
};
use tokio_util::{
    codec::{FramedRead, LinesCodec, LinesCodecError},
    sync::CancellationToken,
};

use super::{
    LINE_BYTES_MAX, PROTOCOL, SocketPath, Tenure,
    message::{
        ConnectionRequest, Hello, Message, NoticeParams, RpcError, Subscribed, answer, notice,
        parse_message,
    },
    methods::parse_request,
};
use crate::{
    Failure,
    client::{Client, NodeEvents, Request, TopicEvents},
    home::Home,
};

/// Clients at once: scripts of one user.
const CLIENTS_MAX: usize = 64;

/// Subscriptions of one client.
const SUBSCRIPTIONS_MAX: usize = 32;

/// Lines that wait for a client to read. As many again are being written. With events of the greatest size it is
/// 6 MB.
const OUTGOING_CAPACITY: usize = 16;

/// How long a client that said its last may take to read the answers.
const LAST_WORDS_MAX: Duration = Duration::from_secs(5);

/// A served control socket. Dropping it closes every connection.
#[derive(Debug)]
pub struct ControlServer {
    socket: SocketPath,
    cancel: CancellationToken,
    hand_over: CancellationToken,
    /// Has a receiver for each connected client.
    clients: watch::Sender<()>,
    tasks: JoinSet<()>,
}

impl ControlServer {
    /// Serves the control socket of a profile whose lock this process holds. `program` is said
    /// in the greeting.
    ///
    /// # Errors
    /// When the socket cannot be made.
    pub fn start(
        home: &Home,
        client: Client,
        program: &str,
        tenure: Tenure,
    ) -> Result<Self, Failure> {
        let mut socket = SocketPath::to_serve(home);
        let listener = socket.listen().map_err(|error| socket.not_made(&error))?;
        let cancel = CancellationToken::new();
        let greeting = Arc::new(Hello {
            protocol: PROTOCOL,
            program: program.to_owned(),
            profile: Some(client.profile().clone()),
            brief: tenure == Tenure::Brief,
            follower: tenure == Tenure::Follower,
        });
        let mut tasks = JoinSet::new();
        let hand_over = CancellationToken::new();
        let clients = watch::Sender::new(());
        tasks.spawn(accept(
            listener,
            client,
            greeting,
            hand_over.clone(),
            clients.clone(),
            cancel.clone(),
        ));
        Ok(Self {
            socket,
            cancel,
            hand_over,
            clients,
            tasks,
        })
    }

    /// Where it is served.
    pub fn socket(&self) -> &SocketPath {
        &self.socket
    }

    /// Waits until a client asks a follower's node to stop. Cancel-safe.
    pub async fn asked_to_hand_over(&self) {
        self.hand_over.cancelled().await;
    }

    /// Waits until no client is connected. Cancel-safe.
    pub async fn until_unused(&self) {
        self.clients.closed().await;
    }

    /// Takes no more requests and closes every connection.
    pub async fn shutdown(mut self) {
        self.cancel.cancel();
        while self.tasks.join_next().await.is_some() {}
    }
}

async fn accept(
    listener: Listener,
    client: Client,
    greeting: Arc<Hello>,
    hand_over: CancellationToken,
    clients: watch::Sender<()>,
    cancel: CancellationToken,
) {
    let mut connections = JoinSet::new();
    loop {
        let stream = tokio::select! {
            () = cancel.cancelled() => break,
            Some(_) = connections.join_next() => continue,
            accepted = listener.accept() => match accepted {
                Ok(stream) => stream,
                Err(error) => {
                    // Out of file descriptors, most likely: those of the next clients come free.
                    tracing::warn!(%error, "a client of the control socket was not accepted");
                    tokio::task::yield_now().await;
                    continue;
                }
            },
        };
        if clients.receiver_count() >= CLIENTS_MAX {
            connections.spawn(refuse(stream));
            continue;
        }
        let counted = clients.subscribe();
        let connection = serve(stream, client.clone(), greeting.clone(), hand_over.clone());
        connections.spawn(async move {
            connection.await;
            drop(counted);
        });
    }
    connections.shutdown().await;
}

async fn refuse(stream: Stream) {
    let mut sender = stream;
    let error = NodeProblem::TooManyClients { limit: CLIENTS_MAX }.into();
    let mut line = answer(&Value::Null, Err(RpcError::Failed(error)));
    line.push('\n');
    if let Err(error) = sender.write_all(line.as_bytes()).await {
        tracing::debug!(%error, "a refused client was gone");
    }
}

async fn serve(stream: Stream, client: Client, greeting: Arc<Hello>, hand_over: CancellationToken) {
    let (receiver, sender) = tokio::io::split(stream);
    let (lines, outgoing) = mpsc::channel(OUTGOING_CAPACITY);
    let connection = Connection {
        client,
        greeting,
        hand_over,
        lines,
        is_greeted: false,
        subscriptions: JoinSet::new(),
        named: Vec::new(),
        next_subscription: 1,
    };
    let reading = connection.read(receiver);
    let writing = write(sender, outgoing);
    tokio::pin!(writing);
    tokio::select! {
        // Nothing follows; what was answered is still to be written.
        () = reading => if timeout(LAST_WORDS_MAX, writing).await.is_err() {
            tracing::debug!("a client of the control socket does not read");
        },
        () = &mut writing => {}
    }
}

/// Writes all lines that wait at once, so that a burst does not wake the client for each.
async fn write(mut sender: WriteHalf<Stream>, mut outgoing: mpsc::Receiver<String>) {
    let mut lines = Vec::new();
    while outgoing.recv_many(&mut lines, OUTGOING_CAPACITY).await > 0 {
        let text: String = lines.drain(..).map(|line| line + "\n").collect();
        if let Err(error) = sender.write_all(text.as_bytes()).await {
            tracing::debug!(%error, "a client of the control socket is gone");
            return;
        }
    }
}

/// One client.
struct Connection {
    client: Client,
    greeting: Arc<Hello>,
    hand_over: CancellationToken,
    lines: mpsc::Sender<String>,
    is_greeted: bool,
    subscriptions: JoinSet<()>,
    named: Vec<(u64, AbortHandle)>,
    next_subscription: u64,
}

impl Connection {
    /// Answers requests, one after another, until the client is gone or breaks the protocol.
    async fn read(mut self, receiver: ReadHalf<Stream>) {
        let codec = LinesCodec::new_with_max_length(LINE_BYTES_MAX);
        let mut lines = FramedRead::new(receiver, codec);
        while let Some(line) = lines.next().await {
            let line = match line {
                Ok(line) => line,
                Err(error) => {
                    self.complain(error).await;
                    return;
                }
            };
            if line.trim().is_empty() {
                continue;
            }
            let (id, result) = match parse_message(&line) {
                Ok(message) => (message.id.clone(), self.handle(message).await),
                Err(error) => (Some(Value::Null), Err(error)),
            };
            let Some(id) = id else { continue };
            if self.lines.send(answer(&id, result)).await.is_err() {
                return;
            }
        }
    }

    /// Says what was wrong with the stream itself, which cannot be read any further.
    async fn complain(&self, error: LinesCodecError) {
        let why = match error {
            LinesCodecError::MaxLineLengthExceeded => {
                format!("a line has more than {LINE_BYTES_MAX} bytes")
            }
            LinesCodecError::Io(error) => error.to_string(),
        };
        tracing::debug!("a client of the control socket broke the protocol: {why}");
        let line = answer(&Value::Null, Err(RpcError::Parse(why)));
        if self.lines.send(line).await.is_err() {
            tracing::debug!("and is gone");
        }
    }

    async fn handle(&mut self, message: Message) -> Result<Value, RpcError> {
        if !self.is_greeted && message.method != "hello" {
            return Err(RpcError::Failed(NodeProblem::NoHello.into()));
        }
        let client = self.client.in_scope(message.scope);
        let Message { method, params, .. } = message;
        let answer = if Request::METHODS.iter().any(|known| known.name == method) {
            client.call(parse_request(&method, params)?).await
        } else {
            match parse_request(&method, params)? {
                ConnectionRequest::Hello(hello) => Ok(json!(self.greet(&hello))),
                ConnectionRequest::Subscribe {
                    topic,
                    operations,
                    files,
                    losses,
                    exports,
                } => {
                    let known = Known {
                        operations,
                        files,
                        losses,
                        exports,
                    };
                    let subscribed = self.subscribe(&client, topic, known).await;
                    subscribed.map(|named| json!(named))
                }
                ConnectionRequest::Unsubscribe { subscription } => {
                    Ok(json!(self.unsubscribe(subscription)))
                }
                ConnectionRequest::HandOver => {
                    if self.greeting.follower {
                        self.hand_over.cancel();
                    }
                    Ok(json!(self.greeting.follower))
                }
            }
        };
        answer.map_err(RpcError::Failed)
    }

    /// A client of another version is told ours, and may still ask for what it knows.
    fn greet(&mut self, hello: &Hello) -> &Hello {
        self.is_greeted = true;
        tracing::debug!(
            program = hello.program,
            protocol = hello.protocol,
            "a client attached"
        );
        &self.greeting
    }

    async fn subscribe(
        &mut self,
        client: &Client,
        topic: Option<TopicRef>,
        known: Known,
    ) -> Result<Subscribed, Failure> {
        while self.subscriptions.try_join_next().is_some() {}
        if self.subscriptions.len() >= SUBSCRIPTIONS_MAX {
            let limit = SUBSCRIPTIONS_MAX;
            return Err(NodeProblem::TooManySubscriptions { limit }.into());
        }
        let subscription = self.next_subscription;
        self.next_subscription += 1;
        let feed = match topic {
            None => Feed::All(client.subscribe_all().await?),
            Some(topic) => {
                let named = client.topic(&topic).await?.named();
                Feed::One(named, client.subscribe(&topic).await?)
            }
        };
        let task = self.subscriptions.spawn(forward(
            feed,
            known,
            client.author(),
            subscription,
            self.lines.clone(),
        ));
        self.named.push((subscription, task));
        Ok(Subscribed { subscription })
    }

    fn unsubscribe(&mut self, subscription: u64) -> bool {
        let Some(index) = self.named.iter().position(|(id, _)| *id == subscription) else {
            return false;
        };
        let (_, task) = self.named.swap_remove(index);
        task.abort();
        true
    }
}

/// Which of the later kinds of events a client knows.
#[derive(Clone, Copy)]
struct Known {
    operations: bool,
    files: bool,
    losses: bool,
    exports: bool,
}

impl Known {
    fn has(self, event: &TopicEvent) -> bool {
        match event {
            TopicEvent::Operation { operation } if operation.kind == OperationKind::Export => {
                self.exports
            }
            TopicEvent::Operation { .. } => self.operations,
            TopicEvent::File { .. } => self.files,
            TopicEvent::UnknownTo { .. } => self.losses,
            _ => true,
        }
    }
}

/// What a subscription listens to.
enum Feed {
    All(NodeEvents),
    One(NamedTopic, TopicEvents),
}

impl Feed {
    async fn next(&mut self) -> Option<NodeEvent> {
        match self {
            Feed::All(events) => events.next().await,
            Feed::One(topic, events) => {
                let event = events.next().await?;
                Some(NodeEvent::of(topic.clone(), event))
            }
        }
    }
}

/// Hands events to the client at its own pace: while it does not read, the feed overflows and
/// tells it to read again.
async fn forward(
    mut feed: Feed,
    known: Known,
    me: AuthorId,
    subscription: u64,
    lines: mpsc::Sender<String>,
) {
    while let Some(event) = feed.next().await {
        if !known.has(&event.event) {
            continue;
        }
        let notice = notice(&NoticeParams {
            subscription,
            event: event.for_script(me),
        });
        if lines.send(notice).await.is_err() {
            return;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_client_that_asks_hears_of_a_refusing_device() {
        let author = AuthorId([1; 32]).into();
        let event = TopicEvent::UnknownTo { author };
        for losses in [false, true] {
            let known = Known {
                operations: true,
                files: true,
                losses,
                exports: true,
            };
            assert_eq!(known.has(&event), losses);
        }
    }

    #[test]
    fn only_a_client_that_asks_hears_of_an_export() {
        let operation = kukuri_application::views::OperationView {
            id: 1,
            kind: OperationKind::Export,
            progress: Default::default(),
            is_finished: false,
        };
        for exports in [false, true] {
            let known = Known {
                operations: true,
                files: true,
                losses: true,
                exports,
            };
            let operation = operation.clone();
            assert_eq!(known.has(&TopicEvent::Operation { operation }), exports);
        }
    }
}

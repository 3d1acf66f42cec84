//! The client's end of the control socket.
//!
//! Owns one connection: requests in flight, subscriptions, and the task that reads. A subscriber
//! that is too slow loses events and is told so; it never holds up the answers to requests.

use std::{
    collections::HashMap,
    sync::{
        Arc,
        atomic::{AtomicBool, AtomicU64, Ordering},
    },
};

use async_trait::async_trait;
use interprocess::local_socket::tokio::Stream;
use kukuri_application::{
    catalogue::problems::NodeProblem,
    client::{Profile, RemoteEvents, RemoteNode, Request, Scope, parse_answer},
    ports::Clock,
    views::{NodeEvent, TopicEvent},
};
use kukuri_domain::{TopicRef, UnixMs};
use parking_lot::Mutex;
use serde::{Serialize, de::DeserializeOwned};
use serde_json::Value;
use tokio::{
    io::{
        AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader, ReadHalf, WriteHalf,
    },
    sync::{mpsc, oneshot},
    task::JoinSet,
};

use super::{
    PROTOCOL, Tenure,
    message::{ConnectionRequest, Hello, Incoming, Subscribed, parse_incoming, request_line},
};
#[cfg(doc)]
use crate::Code;
use crate::{Failure, platform::SystemClock};

/// Events that wait for a subscriber.
const EVENTS_CAPACITY: usize = 1_024;

/// Requests that wait to be written.
const LINES_CAPACITY: usize = 64;

/// Longest line that a node may send: a page of the greatest posts. A node runs as the same user;
/// this keeps another program at the other end from filling the memory.
const LINE_BYTES_MAX: u64 = 256 * 1024 * 1024;

/// A connection to a node in another process. Its subscriptions end with it.
pub(super) struct Remote {
    shared: Arc<Shared>,
    profile: Profile,
    protocol: u32,
    tenure: Tenure,
    clock: SystemClock,
    _tasks: JoinSet<()>,
}

struct Shared {
    lines: mpsc::Sender<String>,
    waiting: Mutex<Waiting>,
    next_id: AtomicU64,
}

/// Who waits for what. Once the connection is lost nobody can wait any more.
#[derive(Default)]
struct Waiting {
    /// Why.
    lost: Option<Failure>,
    /// What the node said about the stream as a whole, perhaps before anybody asked anything.
    last_words: Option<Failure>,
    answers: HashMap<u64, Asked>,
    subscribers: HashMap<u64, Subscriber>,
}

struct Asked {
    reply: oneshot::Sender<Result<Value, Failure>>,
    /// Who listens if the answer names a subscription.
    subscriber: Option<Subscriber>,
}

struct Subscriber {
    events: mpsc::Sender<NodeEvent>,
    has_lagged: Arc<AtomicBool>,
}

impl Remote {
    /// Greets the node at the other end.
    ///
    /// # Errors
    /// [`Code::Closed`] when it hangs up, [`Code::Protocol`] when it is no node, and what it
    /// answers.
    pub(super) async fn open(stream: Stream) -> Result<Self, Failure> {
        let (receiver, sender) = tokio::io::split(stream);
        let (lines, outgoing) = mpsc::channel(LINES_CAPACITY);
        let shared = Arc::new(Shared {
            lines,
            waiting: Mutex::default(),
            next_id: AtomicU64::new(1),
        });
        let mut tasks = JoinSet::new();
        tasks.spawn(read(receiver, shared.clone()));
        tasks.spawn(write(sender, outgoing));
        let hello = ConnectionRequest::Hello(Hello {
            protocol: PROTOCOL,
            program: concat!("kukuri/", env!("CARGO_PKG_VERSION")).to_owned(),
            profile: None,
            brief: false,
            follower: false,
        });
        let answer: Hello = shared.call(&hello).await?;
        let profile = answer.profile.ok_or(NodeProblem::NoProfileInHello)?;
        let tenure = if answer.brief {
            Tenure::Brief
        } else if answer.follower {
            Tenure::Follower
        } else {
            Tenure::Lasting
        };
        Ok(Self {
            shared,
            profile,
            protocol: answer.protocol,
            tenure,
            clock: SystemClock::start(),
            _tasks: tasks,
        })
    }

    pub(super) fn protocol(&self) -> u32 {
        self.protocol
    }

    pub(super) fn tenure(&self) -> Tenure {
        self.tenure
    }

    pub(super) async fn ask_to_hand_over(&self) -> Result<bool, Failure> {
        self.shared.call(&ConnectionRequest::HandOver).await
    }
}

#[async_trait]
impl RemoteNode for Remote {
    fn is_lost(&self) -> bool {
        self.shared.waiting.lock().lost.is_some()
    }

    fn is_brief(&self) -> bool {
        self.tenure == Tenure::Brief
    }

    fn profile(&self) -> &Profile {
        &self.profile
    }

    fn now(&self) -> UnixMs {
        self.clock.now().unix
    }

    async fn call(&self, request: Request, scope: Scope) -> Result<Value, Failure> {
        self.shared.ask(&request, scope, None).await
    }

    /// The node may tell the first event before the answer was handed to us, so the reader itself
    /// records the subscriber when the answer comes.
    async fn subscribe(
        &self,
        topic: Option<TopicRef>,
        scope: Scope,
    ) -> Result<Box<dyn RemoteEvents>, Failure> {
        let (events, receiver) = mpsc::channel(EVENTS_CAPACITY);
        let has_lagged = Arc::new(AtomicBool::new(false));
        let subscriber = Subscriber {
            events,
            has_lagged: has_lagged.clone(),
        };
        let request = ConnectionRequest::Subscribe {
            topic,
            operations: true,
            files: true,
            losses: true,
            exports: true,
        };
        let answer = self.shared.ask(&request, scope, Some(subscriber)).await?;
        let Subscribed { subscription } = parse_answer(answer)?;
        Ok(Box::new(Subscription {
            receiver,
            has_lagged,
            shared: self.shared.clone(),
            id: subscription,
        }))
    }
}

impl Shared {
    async fn call<A: DeserializeOwned>(&self, request: &impl Serialize) -> Result<A, Failure> {
        parse_answer(self.ask(request, Scope::Plain, None).await?)
    }

    async fn ask(
        &self,
        request: &impl Serialize,
        scope: Scope,
        subscriber: Option<Subscriber>,
    ) -> Result<Value, Failure> {
        let id = self.next_id.fetch_add(1, Ordering::Relaxed);
        let (reply, answer) = oneshot::channel();
        {
            let mut waiting = self.waiting.lock();
            if let Some(error) = &waiting.lost {
                return Err(error.clone());
            }
            waiting.answers.insert(id, Asked { reply, subscriber });
        }
        let line = request_line(Some(id), request, scope);
        // Without a writer the answer is the one of the reader, which sees the end as well.
        let _ = self.lines.send(line).await;
        answer.await.map_err(|_| lost())?
    }

    fn take(&self, incoming: Incoming) {
        let mut waiting = self.waiting.lock();
        match incoming {
            Incoming::Event(params) => {
                if let Some(subscriber) = waiting.subscribers.get(&params.subscription) {
                    subscriber.notify(params.event);
                }
            }
            Incoming::Answer { id: None, result } => {
                // It is about the stream as a whole, so every request that waits gets it.
                let Err(error) = result else { return };
                for (_, asked) in waiting.answers.drain() {
                    asked.answer(Err(error.clone()));
                }
                waiting.last_words = Some(error);
            }
            Incoming::Answer {
                id: Some(id),
                result,
            } => {
                let Some(mut asked) = waiting.answers.remove(&id) else {
                    return;
                };
                if let (Some(subscriber), Ok(answer)) = (asked.subscriber.take(), &result)
                    && let Ok(named) = parse_answer::<Subscribed>(answer.clone())
                {
                    waiting.subscribers.insert(named.subscription, subscriber);
                }
                asked.answer(result);
            }
        }
    }

    /// Nobody can wait any more.
    fn lose(&self, error: &Failure) {
        let mut waiting = self.waiting.lock();
        let error = waiting.last_words.take().unwrap_or_else(|| error.clone());
        waiting.subscribers.clear();
        for (_, asked) in waiting.answers.drain() {
            asked.answer(Err(error.clone()));
        }
        waiting.lost = Some(error);
    }
}

impl Asked {
    fn answer(self, result: Result<Value, Failure>) {
        // The caller may have given up.
        let _ = self.reply.send(result);
    }
}

impl Subscriber {
    fn notify(&self, event: NodeEvent) {
        if self.events.try_send(event).is_err() {
            self.has_lagged.store(true, Ordering::Release);
        }
    }
}

/// A subscription, which ends when this is dropped.
#[derive(derive_more::Debug)]
#[debug("Subscription({})", self.id)]
struct Subscription {
    receiver: mpsc::Receiver<NodeEvent>,
    /// Set when the reader had to drop an event.
    has_lagged: Arc<AtomicBool>,
    shared: Arc<Shared>,
    id: u64,
}

#[async_trait]
impl RemoteEvents for Subscription {
    async fn next(&mut self) -> Option<NodeEvent> {
        if self.receiver.is_empty() && self.has_lagged.swap(false, Ordering::AcqRel) {
            return Some(NodeEvent::without_topic(TopicEvent::Resync));
        }
        self.receiver.recv().await
    }
}

impl Drop for Subscription {
    fn drop(&mut self) {
        let subscription = self.id;
        self.shared.waiting.lock().subscribers.remove(&subscription);
        let line = request_line(
            None,
            &ConnectionRequest::Unsubscribe { subscription },
            Scope::Plain,
        );
        // Without room the node goes on telling, and it is not listened to.
        let _ = self.shared.lines.try_send(line);
    }
}

async fn write(mut sender: WriteHalf<Stream>, mut outgoing: mpsc::Receiver<String>) {
    while let Some(mut line) = outgoing.recv().await {
        line.push('\n');
        if let Err(error) = sender.write_all(line.as_bytes()).await {
            // The reader sees the end, too, and answers all requests that wait.
            tracing::debug!(%error, "the node hung up");
            return;
        }
    }
}

async fn read(receiver: ReadHalf<Stream>, shared: Arc<Shared>) {
    let mut lines = BufReader::new(receiver);
    let mut line = Vec::new();
    let error = loop {
        line.clear();
        let mut limited = (&mut lines).take(LINE_BYTES_MAX);
        match limited.read_until(b'\n', &mut line).await {
            Ok(0) => break lost(),
            Ok(_) if line.last() == Some(&b'\n') => {}
            Ok(_) => break NodeProblem::UnendedLine.into(),
            Err(error) => {
                tracing::debug!(%error, "the connection to the node broke");
                break lost();
            }
        }
        match str::from_utf8(&line).map(parse_incoming) {
            Ok(Ok(incoming)) => shared.take(incoming),
            _ => break NodeProblem::NotControlProtocol.into(),
        }
    };
    shared.lose(&error);
}

fn lost() -> Failure {
    NodeProblem::NodeGone.into()
}

//! Owns the one queue of the process that every put of a record waits in: at most so many per
//! minute and topic, one at a time per topic and kind of slot (a slot's key is shared, a second put
//! beside the first would only conflict), few at a time in all, and topics take turns.
//!
//! It must never let a busy topic delay a quiet one by more than one round.
//!
//! [`State`] is the rule, pure and with `now` as an argument; the actor around it only keeps time.

use std::collections::{HashMap, VecDeque};
use std::time::Duration;

use kukuri_domain::SwarmId;
use tokio::sync::{mpsc, oneshot};
use tokio::task::JoinSet;
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use crate::timer::sleep_until_some;

/// Which of a topic's slots a put is for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Kind {
    /// Those of a minute, which stock programs read too.
    Minute,
    /// Those of the members' directory, and of calls.
    Directory,
}

/// The length of the window that a rate is counted over.
const WINDOW: Duration = Duration::from_secs(60);
/// Puts that run at the same time over all topics.
const RUNNING_MAX: usize = 8;
/// Requests and releases on their way to the actor; senders wait.
const COMMAND_CAPACITY: usize = 64;

/// How many puts a topic may make per minute.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PutRate {
    /// `discovery.dht.rate_limit_per_min`; 0 counts as 1.
    pub per_minute: u32,
}

impl Default for PutRate {
    fn default() -> Self {
        Self { per_minute: 10 }
    }
}

/// Why a put may not even wait.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum PutQueueError {
    /// The topic's rate leaves no room within the time that the asker would wait.
    #[error("the rate limit of this topic leaves no room for {} s", .retry_after.as_secs())]
    RateLimited {
        /// When there may be room again.
        retry_after: Duration,
    },
    /// The queue was shut down.
    #[error("the publishing queue is closed")]
    Closed,
}

type Reply = oneshot::Sender<Result<Permit, PutQueueError>>;

/// Leave to put once; give it back by dropping it.
#[derive(Debug)]
pub(crate) struct Permit {
    topic: SwarmId,
    kind: Kind,
    done: mpsc::UnboundedSender<(SwarmId, Kind)>,
}

impl Drop for Permit {
    fn drop(&mut self) {
        // The actor may have ended, then nobody counts any more.
        let _ = self.done.send((self.topic, self.kind));
    }
}

#[derive(Debug)]
struct Request {
    topic: SwarmId,
    kind: Kind,
    patience: Duration,
    reply: Reply,
}

/// Handle to the queue.
#[derive(Debug)]
pub(crate) struct PutQueue {
    requests: mpsc::Sender<Request>,
    _tasks: JoinSet<()>,
}

impl PutQueue {
    pub(crate) fn start(rate: PutRate, shutdown: &CancellationToken) -> Self {
        let (requests, receiver) = mpsc::channel(COMMAND_CAPACITY);
        let token = shutdown.clone();
        let mut tasks = JoinSet::new();
        tasks.spawn(async move {
            // `None` means cancelled, which is how the actor ends.
            token.run_until_cancelled(run(rate, receiver)).await;
        });
        Self {
            requests,
            _tasks: tasks,
        }
    }

    /// Waits for the turn of `topic`, unless its rate alone would make that longer than
    /// `patience`. Dropping the future gives the place in the queue up.
    pub(crate) async fn permit(
        &self,
        topic: SwarmId,
        kind: Kind,
        patience: Duration,
    ) -> Result<Permit, PutQueueError> {
        let (reply, answer) = oneshot::channel();
        self.requests
            .send(Request {
                topic,
                kind,
                patience,
                reply,
            })
            .await
            .map_err(|_| PutQueueError::Closed)?;
        answer.await.map_err(|_| PutQueueError::Closed)?
    }
}

async fn run(rate: PutRate, mut requests: mpsc::Receiver<Request>) {
    // Unbounded, since a permit is dropped where nothing can wait; it holds at most RUNNING_MAX.
    let (done, mut finished) = mpsc::unbounded_channel();
    let mut state = State::new(rate);
    loop {
        let now = Instant::now();
        while let Some((topic, kind, reply)) = state.next(now) {
            let permit = Permit {
                topic,
                kind,
                done: done.clone(),
            };
            // Who gave up waiting drops the answer, and with it the permit, which comes back.
            let _ = reply.send(Ok(permit));
        }
        let wake = state.wake();
        tokio::select! {
            request = requests.recv() => match request {
                Some(request) => {
                    let wait = state.wait(&request.topic, Instant::now());
                    if wait > request.patience {
                        let refusal = PutQueueError::RateLimited { retry_after: wait };
                        // Nobody waits for the refusal if the asker is gone.
                        let _ = request.reply.send(Err(refusal));
                    } else {
                        state.push(request.topic, request.kind, request.reply);
                    }
                }
                None => return,
            },
            Some((topic, kind)) = finished.recv() => state.finish(&topic, kind),
            () = sleep_until_some(wake) => {}
        }
    }
}

#[derive(Debug, Default)]
struct TopicQueue {
    waiting: VecDeque<(Kind, Reply)>,
    /// When this topic's puts of the last window began.
    begun: VecDeque<Instant>,
    /// At most one of a kind.
    running: Vec<Kind>,
}

impl TopicQueue {
    fn is_idle(&self) -> bool {
        self.running.is_empty() && self.waiting.is_empty() && self.begun.is_empty()
    }

    /// Whether one of those that wait could run beside those that do.
    fn has_turn(&self) -> bool {
        let mut waiting = self.waiting.iter();
        waiting.any(|(kind, _)| !self.running.contains(kind))
    }
}

/// Who may put next.
#[derive(Debug)]
struct State {
    per_minute: usize,
    queues: HashMap<SwarmId, TopicQueue>,
    /// Topics for which somebody waits, in the order of their turns; each once.
    turns: VecDeque<SwarmId>,
    /// The topics of all puts of the last window, in their order.
    begun: VecDeque<(Instant, SwarmId)>,
    running: usize,
}

impl State {
    fn new(rate: PutRate) -> Self {
        Self {
            per_minute: rate.per_minute.max(1) as usize,
            queues: HashMap::new(),
            turns: VecDeque::new(),
            begun: VecDeque::new(),
            running: 0,
        }
    }

    fn push(&mut self, topic: SwarmId, kind: Kind, reply: Reply) {
        let queue = self.queues.entry(topic).or_default();
        if queue.waiting.is_empty() {
            self.turns.push_back(topic);
        }
        queue.waiting.push_back((kind, reply));
    }

    /// How long the rate of `topic` alone would make one more put wait. It also bounds the line:
    /// nobody waits behind a whole window of others.
    fn wait(&mut self, topic: &SwarmId, now: Instant) -> Duration {
        self.forget_old(now);
        self.forget_gone();
        let Some(queue) = self.queues.get_mut(topic) else {
            return Duration::ZERO;
        };
        let ahead = queue.begun.len() + queue.waiting.len();
        let Some(must_leave) = ahead.checked_sub(self.per_minute) else {
            return Duration::ZERO;
        };
        queue
            .begun
            .get(must_leave)
            .map_or(WINDOW, |begun| (*begun + WINDOW).duration_since(now))
    }

    fn finish(&mut self, topic: &SwarmId, kind: Kind) {
        self.running = self.running.saturating_sub(1);
        if let Some(queue) = self.queues.get_mut(topic) {
            queue.running.retain(|running| *running != kind);
            if queue.is_idle() {
                self.queues.remove(topic);
            }
        }
    }

    /// The next put that may begin now, if there is one; it counts as begun.
    fn next(&mut self, now: Instant) -> Option<(SwarmId, Kind, Reply)> {
        self.forget_old(now);
        if self.running >= RUNNING_MAX {
            return None;
        }
        self.forget_gone();
        for turn in 0..self.turns.len() {
            let topic = self.turns[turn];
            let Some(queue) = self.queues.get_mut(&topic) else {
                continue;
            };
            if queue.begun.len() >= self.per_minute {
                continue;
            }
            let free = |(kind, _): &(Kind, Reply)| !queue.running.contains(kind);
            let index = queue.waiting.iter().position(free);
            if let Some((kind, reply)) = index.and_then(|index| queue.waiting.remove(index)) {
                queue.running.push(kind);
                queue.begun.push_back(now);
                self.begun.push_back((now, topic));
                self.running += 1;
                self.turns.remove(turn);
                if !queue.waiting.is_empty() {
                    self.turns.push_back(topic);
                }
                return Some((topic, kind, reply));
            }
        }
        None
    }

    /// When a put that only waits for its rate may begin.
    fn wake(&self) -> Option<Instant> {
        self.turns
            .iter()
            .filter_map(|topic| self.queues.get(topic))
            .filter(|queue| queue.has_turn() && queue.begun.len() >= self.per_minute)
            .filter_map(|queue| queue.begun.front())
            .map(|begun| *begun + WINDOW)
            .min()
    }

    /// Forgets puts older than the window.
    fn forget_old(&mut self, now: Instant) {
        while let Some((begun, topic)) = self.begun.front()
            && *begun + WINDOW <= now
        {
            if let Some(queue) = self.queues.get_mut(topic) {
                queue.begun.pop_front();
                if queue.is_idle() {
                    self.queues.remove(topic);
                }
            }
            self.begun.pop_front();
        }
    }

    /// Forgets those who gave up waiting.
    fn forget_gone(&mut self) {
        let queues = &mut self.queues;
        self.turns.retain(|topic| {
            let Some(queue) = queues.get_mut(topic) else {
                return false;
            };
            queue.waiting.retain(|(_, reply)| !reply.is_closed());
            let is_waited_for = !queue.waiting.is_empty();
            if queue.is_idle() {
                queues.remove(topic);
            }
            is_waited_for
        });
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use super::Kind::{Directory, Minute};
    use super::*;

    const A: SwarmId = SwarmId([1; 32]);
    const B: SwarmId = SwarmId([2; 32]);
    const PATIENT: Duration = Duration::from_secs(600);

    fn queue(per_minute: u32) -> Arc<PutQueue> {
        Arc::new(PutQueue::start(
            PutRate { per_minute },
            &CancellationToken::new(),
        ))
    }

    #[tokio::test(start_paused = true)]
    async fn ten_a_minute_then_the_window_decides() {
        let queue = queue(10);
        let started = Instant::now();
        for put in 0..10 {
            queue.permit(A, Minute, PATIENT).await.expect("open");
            assert_eq!(
                started.elapsed(),
                Duration::ZERO,
                "put {put} is within the rate"
            );
        }
        queue.permit(A, Minute, PATIENT).await.expect("open");
        assert!(started.elapsed() >= WINDOW, "{:?}", started.elapsed());
        assert!(started.elapsed() < WINDOW + Duration::from_secs(1));
    }

    #[tokio::test(start_paused = true)]
    async fn no_window_of_a_minute_ever_holds_more_than_the_rate() {
        let queue = queue(3);
        let mut begun = Vec::new();
        for pause_s in [0, 20, 20, 0, 0, 50, 0, 0, 0, 70, 0, 0] {
            tokio::time::advance(Duration::from_secs(pause_s)).await;
            queue.permit(A, Minute, PATIENT).await.expect("open");
            begun.push(Instant::now());
        }
        for window in begun.windows(4) {
            assert!(window[3] - window[0] >= WINDOW, "four puts in {window:?}");
        }
    }

    #[tokio::test(start_paused = true)]
    async fn a_topic_at_its_limit_does_not_delay_another() {
        let queue = queue(1);
        drop(queue.permit(A, Minute, PATIENT).await.expect("open"));
        let mut tasks = JoinSet::new();
        let waiting = Arc::clone(&queue);
        tasks.spawn(async move { waiting.permit(A, Minute, PATIENT).await.map(drop) });
        tokio::task::yield_now().await;
        let started = Instant::now();
        queue.permit(B, Minute, PATIENT).await.expect("open");
        assert_eq!(started.elapsed(), Duration::ZERO);
        assert_eq!(
            tasks.join_next().await.expect("one").expect("no panic"),
            Ok(())
        );
        assert!(started.elapsed() >= WINDOW - Duration::from_secs(1));
    }

    #[test]
    fn topics_take_turns_and_share_few_places() {
        let now = Instant::now();
        let mut state = State::new(PutRate::default());
        let mut answers = Vec::new();
        let quiet = (2..=RUNNING_MAX as u8 + 1).map(|topic| SwarmId([topic; 32]));
        for topic in [A, A, A].into_iter().chain(quiet) {
            let (reply, answer) = oneshot::channel();
            answers.push(answer);
            state.push(topic, Minute, reply);
        }
        let mut begun = Vec::new();
        while let Some((topic, _, _reply)) = state.next(now) {
            begun.push(topic.0[0]);
        }
        let first: Vec<u8> = (1..=RUNNING_MAX as u8).collect();
        assert_eq!(begun, first, "one per topic, few in all");
        state.finish(&A, Minute);
        let (topic, _, _reply) = state.next(now).expect("a free place");
        let last = RUNNING_MAX as u8 + 1;
        assert_eq!(topic.0[0], last, "the one that has not had its turn");
        assert!(state.next(now).is_none(), "all places are taken again");
        state.finish(&B, Minute);
        let (topic, _, _reply) = state.next(now).expect("a free place");
        assert_eq!(topic.0[0], 1, "the next of the busy topic");
    }

    #[test]
    fn a_put_of_each_kind_runs_at_a_time() {
        let now = Instant::now();
        let mut state = State::new(PutRate::default());
        let mut answers = Vec::new();
        for kind in [Minute, Minute, Directory, Directory] {
            let (reply, answer) = oneshot::channel();
            answers.push(answer);
            state.push(A, kind, reply);
        }
        let begun = std::iter::from_fn(|| state.next(now)).map(|(_, kind, _reply)| kind);
        assert_eq!(begun.collect::<Vec<_>>(), [Minute, Directory]);
        state.finish(&A, Directory);
        let (_, kind, _reply) = state.next(now).expect("a free place");
        assert_eq!(kind, Directory);
        assert!(state.next(now).is_none(), "the other kind still runs");
    }

    #[tokio::test(start_paused = true)]
    async fn the_impatient_hear_at_once_when_there_is_room_again() {
        let queue = queue(2);
        drop(queue.permit(A, Minute, PATIENT).await.expect("open"));
        tokio::time::advance(Duration::from_secs(20)).await;
        drop(queue.permit(A, Minute, PATIENT).await.expect("open"));
        let started = Instant::now();
        let refused = queue
            .permit(A, Minute, Duration::from_secs(5))
            .await
            .map(drop);
        let retry_after = Duration::from_secs(40);
        assert_eq!(refused, Err(PutQueueError::RateLimited { retry_after }));
        assert_eq!(started.elapsed(), Duration::ZERO, "said at once");
        tokio::time::advance(retry_after).await;
        drop(
            queue
                .permit(A, Minute, Duration::ZERO)
                .await
                .expect("the time that was promised"),
        );
    }

    #[test]
    fn those_who_left_make_room_and_nothing_is_kept() {
        let now = Instant::now();
        let mut state = State::new(PutRate { per_minute: 3 });
        let mut answers = Vec::new();
        for _ in 0..3 {
            let (reply, answer) = oneshot::channel();
            state.push(A, Minute, reply);
            answers.push(answer);
        }
        assert_eq!(
            state.wait(&A, now),
            WINDOW,
            "behind a whole window of others"
        );
        answers.clear();
        assert_eq!(state.wait(&A, now), Duration::ZERO, "room again");
        let (reply, _answer) = oneshot::channel();
        state.push(A, Minute, reply);
        assert!(state.next(now).is_some());
        state.finish(&A, Minute);
        assert!(state.next(now).is_none());
        assert!(state.next(now + WINDOW).is_none());
        assert!(
            state.queues.is_empty() && state.turns.is_empty() && state.begun.is_empty(),
            "nothing is kept"
        );
    }
}

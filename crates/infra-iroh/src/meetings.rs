//! What meetings have shown, for all topics together.
//!
//! Owns the meetings that this node opens, one at a time with each peer: a single one says of every
//! topic whether the peer is in it. Must never take an earlier meeting for a proof that the peer is
//! not in a topic, since it may have joined a moment ago.

use std::time::Duration;

use iroh::EndpointAddr;
use kukuri_domain::{PeerId, TopicKeys, topic::Visibility};
use kukuri_ports::NetworkError;
use tokio::time::Instant;

use crate::{
    address::peer_id,
    by_address::ByAddress,
    connect::{ConnectFailure, Dialler},
    meet::{MeetError, Shown, meet},
    tasks::Tasks,
    topics::Topics,
};

/// How long a peer counts as a member of the topics that it showed.
const SHOWN_FOR: Duration = Duration::from_secs(10);

/// A peer in very many topics shows some of them, other ones each time. It counts as no member of a
/// topic that so many full lists lack: three of a thousand topics are in none of them.
const FULL_LISTS: usize = 8;

/// Meetings with one peer that are remembered.
const KEPT_MAX: usize = 16;

/// The meetings of a network. Cheap to clone.
#[derive(Debug, Clone)]
pub(crate) struct Meetings {
    dialler: Dialler,
    topics: Topics,
    tasks: Tasks,
    lately: ByAddress<Vec<Met>>,
}

/// One meeting.
#[derive(Debug)]
struct Met {
    began: Instant,
    outcome: Result<Shown, MeetError>,
}

impl Meetings {
    pub(crate) fn new(dialler: Dialler, topics: Topics, tasks: Tasks) -> Self {
        Self {
            dialler,
            topics,
            tasks,
            lately: ByAddress::new(),
        }
    }

    /// Whether a peer is in a topic. A stock peer does not meet: it may be in every public one.
    pub(crate) async fn is_member(
        &self,
        topic: &TopicKeys,
        addr: EndpointAddr,
    ) -> Result<bool, NetworkError> {
        let asked = Instant::now();
        let mut lately = self.lately.lock(&addr).await;
        lately.retain(|met| met.began.elapsed() < SHOWN_FOR);
        loop {
            if let Some(answer) = answer(&lately, topic, asked, peer_id(addr.id)) {
                return answer;
            }
            if lately.len() >= KEPT_MAX {
                lately.remove(0);
            }
            let began = Instant::now();
            let outcome = meet(&self.dialler, &self.topics, &self.tasks, addr.clone()).await;
            lately.push(Met { began, outcome });
        }
    }
}

/// What the meetings say about a topic, of which somebody `asked` then; `None` if another is needed.
fn answer(
    lately: &[Met],
    topic: &TopicKeys,
    asked: Instant,
    peer: PeerId,
) -> Option<Result<bool, NetworkError>> {
    let shown = lately.iter().filter_map(|met| met.outcome.as_ref().ok());
    if shown.into_iter().any(|shown| shown.has(topic)) {
        return Some(Ok(true));
    }
    let mut since = lately.iter().filter(|met| met.began >= asked);
    let full_lists = since.try_fold(0, |full_lists, met| match &met.outcome {
        Ok(shown) if shown.is_full() => Ok(full_lists + 1),
        Ok(_) => Err(Ok(false)),
        Err(MeetError::Connect(ConnectFailure::NotSpoken)) => {
            Err(Ok(topic.visibility == Visibility::Public))
        }
        Err(error) => Err(Err(error.to_error(peer))),
    });
    match full_lists {
        Ok(FULL_LISTS..) => Some(Ok(false)),
        Ok(_) => None,
        Err(answer) => Some(answer),
    }
}

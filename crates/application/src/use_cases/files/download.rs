//! The state machine of one attempt to fetch one file. It decides which piece to request from which member.
//!
//! It asks members which pieces they have, fetches the *outline* (the hashes by which each piece is checked), and then
//! requests the pieces, the rarest first. A member that has pieces to give is a *provider*.
//!
//! [`Download::handle`] takes an input and returns the requests to send; `fetching` does the I/O. Must never let one
//! slow or silent provider hold up a piece that another one has.

#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, VecDeque};

use kukuri_domain::{FileId, PeerId, file::PieceSet};

/// The most providers that are used at once. A download uses one for each missing MiB, up to this limit.
const PROVIDERS_MAX: usize = 16;

/// The most pieces that are requested but not yet received, from all providers together (8 MiB).
const UNDER_WAY_MAX: usize = 32;

/// A provider's window, the number of pieces requested from it at once, starts here and grows to `WINDOW_MAX`.
///
/// A lost packet holds up the pieces behind it, so on a lossy link the window must cover three round trips.
const WINDOW_MIN: usize = 2;
const WINDOW_MAX: usize = 16;

/// A piece that comes within this time doubles its provider's window.
const QUICK_MS: u64 = 500;

/// After this time without an answer, a provider's requests go to others as well.
const STALL_MS: u64 = 8_000;

/// Once all missing pieces are requested, one that is outstanding for this long is asked of an idle provider too.
const OVERDUE_MS: u64 = 1_000;

/// The most members that are asked at once which pieces they have.
const ASKS_MAX: usize = 4;

/// If a member has not answered within this time, it may be offline, so the next one is asked.
const ASK_PATIENCE_MS: u64 = 500;

/// The interval at which a member who is busy, or is still downloading the file itself, is asked again.
const ASK_AGAIN_MS: u64 = 500;

/// How long the attempt waits for such members while no new piece arrives.
const PATIENCE_MS: u64 = 15_000;

/// The most members that one attempt keeps track of.
const PEERS_MAX: usize = 64;

/// A request to a member: which pieces it has, the file's outline, or one piece.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Request {
    State,
    Outline,
    Piece(u32),
}

/// An event that the download reacts to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Input {
    /// Time has passed.
    Tick,
    /// A member has connected as a neighbour, perhaps after a restart. Earlier requests to it will not be answered.
    Met(PeerId),
    /// A member has these `pieces`, and names other members who may have the file (`holders`).
    State {
        peer: PeerId,
        pieces: PieceSet,
        holders: Vec<PeerId>,
    },
    /// The outline has arrived, and matches the file's hash.
    Outline(PeerId),
    /// A piece has arrived, has passed its check, and is written.
    Piece { peer: PeerId, index: u32 },
    /// A member cannot serve this request now.
    Busy { peer: PeerId, request: Request },
    /// A member cannot be reached, refuses, or has sent wrong data.
    Failed(PeerId),
}

/// An attempt to fetch a file.
#[derive(Debug)]
pub(super) struct Download {
    file: FileId,
    have: PieceSet,
    has_outline: bool,
    /// The missing pieces, the rarest first.
    order: VecDeque<u32>,
    /// The piece at which the order begins among equally rare ones, so that members who download at the same time get
    /// different pieces and can exchange them.
    start: u32,
    providers_max: usize,
    /// Members that were not asked yet, the most promising first.
    candidates: VecDeque<PeerId>,
    /// The members that have been asked.
    peers: BTreeMap<PeerId, Peer>,
    /// When the last new piece arrived, or else when the attempt began.
    progressed_ms: u64,
}

#[derive(Debug)]
struct Peer {
    /// The pieces that it has; `None` until it has answered, and while it is busy.
    pieces: Option<PieceSet>,
    /// When it was last asked which pieces it has, or last answered that question.
    asked_ms: u64,
    /// Whether that question is outstanding.
    is_asked: bool,
    /// Whether it has ever answered that question.
    has_answered: bool,
    has_failed: bool,
    /// The outstanding requests for the outline and for pieces, each with the time at which it was sent.
    under_way: Vec<(Request, u64)>,
    /// The most pieces that may be requested from it at once.
    window: usize,
    /// When the wait for its next answer began. A long wait marks it as stalled.
    waiting_ms: u64,
}

impl Peer {
    fn asked(now_ms: u64) -> Self {
        Self {
            pieces: None,
            asked_ms: now_ms,
            is_asked: true,
            has_answered: false,
            has_failed: false,
            under_way: Vec::new(),
            window: WINDOW_MIN,
            waiting_ms: now_ms,
        }
    }

    fn is_stalled(&self, now_ms: u64) -> bool {
        !self.under_way.is_empty() && now_ms - self.waiting_ms >= STALL_MS
    }

    fn is_active(&self, now_ms: u64) -> bool {
        !self.under_way.is_empty() && !self.is_stalled(now_ms)
    }

    /// Whether it has at least one piece and is not stalled.
    fn is_provider(&self, now_ms: u64) -> bool {
        !self.is_stalled(now_ms)
            && self
                .pieces
                .as_ref()
                .is_some_and(|pieces| !pieces.is_empty())
    }

    fn has(&self, index: u32) -> bool {
        self.pieces
            .as_ref()
            .is_some_and(|pieces| pieces.contains(index))
    }

    fn has_all(&self) -> bool {
        self.pieces.as_ref().is_some_and(PieceSet::is_full)
    }

    /// Whether it may have pieces to give later: it has some already, is busy, or has not answered yet.
    fn is_promising(&self) -> bool {
        !self.has_failed && self.pieces.as_ref().is_none_or(|pieces| !pieces.is_empty())
    }

    fn send(&mut self, request: Request, now_ms: u64) {
        if self.under_way.is_empty() {
            self.waiting_ms = now_ms;
        }
        self.under_way.push((request, now_ms));
    }

    fn answered(&mut self, request: Request, now_ms: u64) {
        self.under_way.retain(|(sent, _)| *sent != request);
        self.waiting_ms = now_ms;
        if request == Request::State {
            (self.is_asked, self.has_answered, self.asked_ms) = (false, true, now_ms);
        }
    }
}

impl Download {
    /// Starts an attempt. `have` are the pieces from earlier attempts, and `seed` chooses the piece to begin with.
    pub(super) fn new(
        file: FileId,
        have: PieceSet,
        candidates: Vec<PeerId>,
        seed: u32,
        now_ms: u64,
    ) -> Self {
        let missing_mib = (file.size() - have.bytes()).div_ceil(1 << 20) as usize;
        let mut download = Self {
            file,
            has_outline: file.pieces() == 1,
            order: have.missing().collect(),
            have,
            start: seed % file.pieces(),
            providers_max: missing_mib.clamp(1, PROVIDERS_MAX),
            candidates: VecDeque::new(),
            peers: BTreeMap::new(),
            progressed_ms: now_ms,
        };
        download.add_candidates(candidates);
        download
    }

    /// Takes an input, and returns the requests to send.
    pub(super) fn handle(&mut self, input: Input, now_ms: u64) -> Vec<(PeerId, Request)> {
        self.apply(input, now_ms);
        let mut requests = Vec::new();
        if !self.is_complete() {
            if self.has_outline {
                self.request_pieces(&mut requests, now_ms)
            } else {
                self.request_outline(&mut requests, now_ms)
            }
            self.request_states(&mut requests, now_ms);
        }
        requests
    }

    /// Records a piece that came from a file server, whose parts have the outline too.
    pub(super) fn add_piece(&mut self, index: u32) {
        self.has_outline = true;
        self.have.insert(index);
    }

    /// The pieces that are written.
    pub(super) fn have(&self) -> &PieceSet {
        &self.have
    }

    pub(super) fn is_complete(&self) -> bool {
        self.has_outline && self.have.is_full()
    }

    /// Whether nobody is left to ask or to wait for.
    pub(super) fn is_exhausted(&self, now_ms: u64) -> bool {
        let is_patient = now_ms - self.progressed_ms < PATIENCE_MS;
        let is_awaited = |peer: &Peer| {
            !peer.has_failed && (!peer.has_answered || !peer.under_way.is_empty())
                || is_patient && peer.is_promising()
        };
        self.candidates.is_empty() && !self.peers.values().any(is_awaited)
    }

    /// Returns the number of members that have outstanding requests and are not stalled.
    pub(super) fn providers(&self, now_ms: u64) -> usize {
        self.peers
            .values()
            .filter(|peer| peer.is_active(now_ms))
            .count()
    }

    /// Returns the members who have said that they have the whole file.
    pub(super) fn holders(&self) -> impl Iterator<Item = PeerId> {
        self.peers
            .iter()
            .filter(|(_, peer)| peer.has_all())
            .map(|(id, _)| *id)
    }

    fn apply(&mut self, input: Input, now_ms: u64) {
        match input {
            Input::Tick => {}
            Input::Met(id) => {
                self.peers.remove(&id);
                self.candidates.retain(|candidate| *candidate != id);
                self.candidates.push_front(id);
            }
            Input::State {
                peer,
                pieces,
                holders,
            } => {
                if let Some(peer) = self.peer(peer) {
                    // Do not reset the stall timer: an answer about its state does not show that a provider delivers
                    // pieces.
                    let waiting_ms = peer.waiting_ms;
                    peer.answered(Request::State, now_ms);
                    peer.waiting_ms = waiting_ms;
                    let has_changed = peer.pieces.as_ref() != Some(&pieces);
                    peer.pieces = Some(pieces);
                    if has_changed {
                        self.sort_by_rarity();
                    }
                }
                self.add_candidates(holders);
            }
            Input::Outline(id) => {
                self.has_outline = true;
                if let Some(peer) = self.peer(id) {
                    peer.answered(Request::Outline, now_ms);
                }
            }
            Input::Piece { peer, index } => {
                if self.have.insert(index) {
                    self.progressed_ms = now_ms;
                }
                if let Some(peer) = self.peer(peer) {
                    peer.window = if now_ms - peer.waiting_ms < QUICK_MS {
                        WINDOW_MAX.min(peer.window * 2)
                    } else {
                        WINDOW_MIN.max(peer.window / 2)
                    };
                    peer.answered(Request::Piece(index), now_ms);
                }
            }
            Input::Busy { peer, request } => {
                if let Some(peer) = self.peer(peer) {
                    peer.answered(request, now_ms);
                    (peer.pieces, peer.asked_ms) = (None, now_ms);
                }
            }
            Input::Failed(id) => {
                if let Some(peer) = self.peer(id) {
                    (peer.has_failed, peer.pieces) = (true, None);
                    peer.under_way.clear();
                }
            }
        }
    }

    fn peer(&mut self, id: PeerId) -> Option<&mut Peer> {
        self.peers.get_mut(&id).filter(|peer| !peer.has_failed)
    }

    fn add_candidates(&mut self, peers: Vec<PeerId>) {
        for id in peers {
            let is_known = self.peers.contains_key(&id) || self.candidates.contains(&id);
            if !is_known && self.peers.len() + self.candidates.len() < PEERS_MAX {
                self.candidates.push_back(id);
            }
        }
    }

    /// Orders the missing pieces by how many members have them. Members with the whole file do not affect the order.
    fn sort_by_rarity(&mut self) {
        let pieces = self.file.pieces();
        let start = self.start;
        let partial = Vec::from_iter(self.peers.values().filter(|peer| !peer.has_all()));
        self.order = self.have.missing().collect();
        self.order.make_contiguous().sort_by_cached_key(|index| {
            let copies = partial.iter().filter(|peer| peer.has(*index)).count();
            (copies, (index + pieces - start) % pieces)
        });
    }

    /// Requests the outline from an idle provider, unless an earlier request for it is not overdue yet.
    fn request_outline(&mut self, requests: &mut Vec<(PeerId, Request)>, now_ms: u64) {
        let is_due =
            |peer: &Peer| !peer.under_way.is_empty() && now_ms - peer.waiting_ms < OVERDUE_MS;
        if self.peers.values().any(is_due) {
            return;
        }
        let is_idle = |peer: &Peer| peer.is_provider(now_ms) && peer.under_way.is_empty();
        if let Some((id, peer)) = self.peers.iter_mut().find(|(_, peer)| is_idle(peer)) {
            peer.send(Request::Outline, now_ms);
            requests.push((*id, Request::Outline));
        }
    }

    /// Fills each provider's window with the rarest missing pieces that it has and that nobody else is sending.
    fn request_pieces(&mut self, requests: &mut Vec<(PeerId, Request)>, now_ms: u64) {
        while self
            .order
            .front()
            .is_some_and(|index| self.have.contains(*index))
        {
            self.order.pop_front();
        }
        // The outstanding pieces, each with the time of its latest request. Requests to stalled providers are left out,
        // so that their pieces are requested from others.
        let mut claims = BTreeMap::new();
        for peer in self.peers.values().filter(|peer| peer.is_active(now_ms)) {
            for (request, sent_ms) in &peer.under_way {
                if let Request::Piece(index) = *request
                    && !self.have.contains(index)
                {
                    let claim = claims.entry(index).or_insert(*sent_ms);
                    *claim = *sent_ms.max(claim);
                }
            }
        }
        let missing = (self.file.pieces() - self.have.len()) as usize;
        let providers = self
            .peers
            .values()
            .filter(|peer| peer.is_provider(now_ms))
            .count();
        // Divide the limit on outstanding pieces evenly among the providers.
        let share = UNDER_WAY_MAX / providers.clamp(1, self.providers_max);
        let mut active = self.providers(now_ms);
        for (id, peer) in self
            .peers
            .iter_mut()
            .filter(|(_, peer)| peer.is_provider(now_ms))
        {
            let was_idle = peer.under_way.is_empty();
            let may_take = !was_idle || active < self.providers_max;
            while may_take
                && peer.under_way.len() < peer.window.min(share)
                && claims.len() < UNDER_WAY_MAX
            {
                let is_free =
                    |index: &u32| !self.have.contains(*index) && !claims.contains_key(index);
                let Some(index) = self
                    .order
                    .iter()
                    .copied()
                    .filter(is_free)
                    .find(|index| peer.has(*index))
                else {
                    break;
                };
                claims.insert(index, now_ms);
                peer.send(Request::Piece(index), now_ms);
                requests.push((*id, Request::Piece(index)));
            }
            // All missing pieces are requested and this provider is idle, so let it take over an overdue one.
            if peer.under_way.is_empty() && claims.len() >= missing {
                let mut overdue = claims
                    .iter_mut()
                    .filter(|(_, sent_ms)| now_ms - **sent_ms >= OVERDUE_MS);
                if let Some((index, sent_ms)) = overdue.find(|(index, _)| peer.has(**index)) {
                    *sent_ms = now_ms;
                    peer.send(Request::Piece(*index), now_ms);
                    requests.push((*id, Request::Piece(*index)));
                }
            }
            active += usize::from(was_idle && !peer.under_way.is_empty());
        }
    }

    /// Asks members which pieces they have: known ones again, and new candidates while there are too few sources.
    fn request_states(&mut self, requests: &mut Vec<(PeerId, Request)>, now_ms: u64) {
        // `sources` counts the providers with the whole file, and `asks` the new members who may still answer in time.
        let mut sources = 0;
        let mut asks = 0;
        for (id, peer) in self.peers.iter_mut().filter(|(_, peer)| !peer.has_failed) {
            let waited_ms = now_ms - peer.asked_ms;
            sources += usize::from(peer.has_all() && peer.is_provider(now_ms));
            asks += usize::from(!peer.has_answered && waited_ms < ASK_PATIENCE_MS);
            // Ask again whoever may have more by now. Even a member who has nothing of a large file may begin to fetch
            // it.
            let may_change = !peer.has_all() && (peer.is_promising() || self.providers_max > 1);
            if may_change && !peer.is_asked && waited_ms >= ASK_AGAIN_MS {
                (peer.is_asked, peer.asked_ms) = (true, now_ms);
                requests.push((*id, Request::State));
            }
        }
        while asks < ASKS_MAX
            && sources + asks < self.providers_max
            && let Some(id) = self.candidates.pop_front()
        {
            self.peers.insert(id, Peer::asked(now_ms));
            requests.push((id, Request::State));
            asks += 1;
        }
    }
}

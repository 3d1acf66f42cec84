//! The state of one Kademlia look-up: whom to ask next, and when the nearest nodes are known.
//!
//! Pure: `lookup` sends the queries and reads the clock.

use std::net::SocketAddrV4;

use n0_mainline::Id;
use tokio::time::Instant;

use super::contact::Contact;
use super::table::Seed;

/// Queries of one look-up. Hostile nodes could name ever nearer ones for ever.
const QUERIES_MAX: usize = 160;

/// Candidates that the next look-up of the target starts from: those that answered, and others. They
/// are counted apart, because made-up nodes are always the nearest.
const REMEMBERED_ANSWERED: usize = 16;
const REMEMBERED_OTHERS: usize = 32;

/// A silent node gets another chance in the next look-up of the target, then in one of so many.
const RETRY_ONCE_IN: u32 = 4;

/// An id that shares so many leading bytes with the target was made for it. Among 16 million nodes,
/// chance does that to one target in 10^12.
const MADE_UP_BYTES: usize = 8;

/// A node that can store the item.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Replica {
    pub(super) address: SocketAddrV4,
    pub(super) token: Vec<u8>,
    /// The sequence number of the item that it holds.
    pub(super) seq: Option<i64>,
}

#[derive(Debug, PartialEq, Eq)]
enum Status {
    Unasked,
    /// Since when.
    Awaited(Instant),
    /// Its reply is overdue. The look-up goes on without it, and still takes a late reply.
    Stalled,
    Answered(Replica),
    /// It answered, and stores no items.
    Unusable,
}

#[derive(Debug)]
struct Candidate {
    contact: Contact,
    distance: Id,
    status: Status,
    /// Earlier look-ups in a row that had no answer from it.
    silences: u32,
}

impl Candidate {
    /// Whether nobody waits for it, even if it gets another chance.
    fn was_silent(&self) -> bool {
        self.silences > 0
    }

    fn replica(&self) -> Option<&Replica> {
        match &self.status {
            Status::Answered(replica) => Some(replica),
            _ => None,
        }
    }

    /// The binary logarithm of the first 64 bits of its distance.
    fn log_distance(&self) -> f64 {
        let head = self.distance.as_bytes().first_chunk();
        (u64::from_be_bytes(*head.expect("an id has 20 bytes")) as f64).log2()
    }

    fn may_answer(&self) -> bool {
        !matches!(self.status, Status::Stalled | Status::Unusable)
    }
}

/// The nodes that a look-up has heard of, the nearest first.
#[derive(Debug)]
pub(super) struct Candidates {
    target: Id,
    width: usize,
    list: Vec<Candidate>,
    queries: usize,
    /// If set, the look-up ends with the first answer from within this radius.
    pub(super) near_enough: Option<f64>,
}

impl Candidates {
    /// Starts a search for the `width` nearest nodes that answer.
    pub(super) fn new(target: Id, width: usize, seeds: Vec<Seed>) -> Self {
        let mut candidates = Self {
            target,
            width,
            list: Vec::new(),
            queries: 0,
            near_enough: None,
        };
        for seed in seeds {
            let status = if seed.silences == 0 || seed.silences % RETRY_ONCE_IN == 1 {
                Status::Unasked
            } else {
                Status::Stalled
            };
            candidates.insert(seed.contact, status, seed.silences);
        }
        candidates
    }

    /// The nodes to ask now, so that at most `parallelism` replies are awaited.
    pub(super) fn next_to_ask(&self, parallelism: usize) -> Vec<SocketAddrV4> {
        if self.is_near_enough() {
            return Vec::new();
        }
        let mut free = parallelism.saturating_sub(self.awaited().count());
        let mut next = Vec::new();
        for candidate in self.window() {
            if candidate.status == Status::Unasked && (candidate.was_silent() || free > 0) {
                free -= usize::from(!candidate.was_silent());
                next.push(candidate.contact.address);
            }
        }
        next.truncate(QUERIES_MAX - self.queries);
        next
    }

    pub(super) fn on_sent(&mut self, address: SocketAddrV4, now: Instant) {
        self.queries += 1;
        if let Some(candidate) = self.find(address) {
            candidate.status = if candidate.was_silent() {
                Status::Stalled
            } else {
                Status::Awaited(now)
            };
        }
    }

    /// Files a node under the id that it gave itself, and adds the nodes that it named.
    pub(super) fn on_response(
        &mut self,
        from: Contact,
        replica: Option<Replica>,
        named: &[Contact],
    ) {
        self.list
            .retain(|known| known.contact.address != from.address);
        self.insert(from, replica.map_or(Status::Unusable, Status::Answered), 0);
        for contact in named {
            self.insert(*contact, Status::Unasked, 0);
        }
    }

    pub(super) fn on_error(&mut self, address: SocketAddrV4) {
        if let Some(candidate) = self.find(address) {
            candidate.status = Status::Unusable;
        }
    }

    /// Stops waiting for a node. Returns whether it was awaited.
    pub(super) fn on_stalled(&mut self, address: SocketAddrV4) -> bool {
        let candidate = self.find(address);
        let awaited = candidate.filter(|found| matches!(found.status, Status::Awaited(_)));
        awaited
            .map(|found| found.status = Status::Stalled)
            .is_some()
    }

    /// The nodes whose replies are awaited, and since when.
    pub(super) fn awaited(&self) -> impl Iterator<Item = (SocketAddrV4, Instant)> {
        self.list.iter().filter_map(|known| match known.status {
            Status::Awaited(since) => Some((known.contact.address, since)),
            _ => None,
        })
    }

    /// Whether the `width` nearest nodes that are not silent have all answered, or one that is near enough.
    pub(super) fn has_converged(&self) -> bool {
        if self.is_near_enough() {
            return true;
        }
        let mut answered = 0;
        for candidate in self.window() {
            match candidate.status {
                Status::Answered(_) => answered += 1,
                _ => return false,
            }
        }
        answered >= self.width
    }

    /// The logarithm of the distance within which the `width` nearest nodes lie, once they have answered.
    pub(super) fn radius(&self) -> Option<f64> {
        let farthest = self.window().nth(self.width - 1)?;
        self.has_converged().then(|| farthest.log_distance())
    }

    /// The nearest node that holds this sequence number. Nodes with secure ids come first, because others can choose
    /// to be the nearest.
    pub(super) fn holder_of(&self, seq: i64) -> Option<SocketAddrV4> {
        let holders = self.nearest_of(|known| known.replica().is_some());
        let holders = holders.filter(|known| known.replica().is_some_and(|it| it.seq == Some(seq)));
        let best = holders.min_by_key(|known| !known.contact.is_secure)?;
        Some(best.contact.address)
    }

    /// Whether the nearest node that is not silent has answered, so that an item would have shown.
    pub(super) fn has_arrived(&self) -> bool {
        let nearest = self.window().find(|known| !known.was_silent());
        nearest.is_some_and(|known| known.replica().is_some())
    }

    /// The nearest nodes that gave a token, also while nearer ones are still to be asked.
    pub(super) fn replicas(&self) -> Vec<Replica> {
        let nearest = self.nearest_of(|known| known.replica().is_some());
        nearest.filter_map(Candidate::replica).cloned().collect()
    }

    /// Where the next look-up of the target should start, beginning with the nodes that answered.
    pub(super) fn nearest(&self) -> Vec<Seed> {
        let answered = self.list.iter().filter(|known| known.replica().is_some());
        let others = self.list.iter().filter(|known| known.replica().is_none());
        let answered = answered.take(REMEMBERED_ANSWERED);
        let kept = answered.chain(others.take(REMEMBERED_OTHERS));
        let seeds = kept.map(|known| Seed {
            contact: known.contact,
            silences: known
                .silences
                .saturating_add(u32::from(!known.may_answer())),
        });
        seeds.collect()
    }

    fn is_near_enough(&self) -> bool {
        self.near_enough.is_some_and(|radius| {
            let nearest = self.list.iter().find(|known| known.replica().is_some());
            nearest.is_some_and(|known| known.log_distance() <= radius)
        })
    }

    /// The nodes that the look-up has to hear from.
    fn window(&self) -> impl Iterator<Item = &Candidate> {
        self.nearest_of(Candidate::may_answer)
    }

    /// The `width` nearest eligible nodes, and those between them that were silent before. Farther
    /// nodes with secure ids join until they are half of `width`: others can choose their ids, and
    /// so surround a target.
    fn nearest_of(&self, is_eligible: fn(&Candidate) -> bool) -> impl Iterator<Item = &Candidate> {
        let mut all = 0;
        let mut secure = 0;
        self.list.iter().filter(move |candidate| {
            let is_secure = candidate.contact.is_secure;
            let has_room = all < self.width || (is_secure && secure < self.width / 2);
            if !has_room || !is_eligible(candidate) {
                return false;
            }
            if !candidate.was_silent() {
                all += 1;
                secure += usize::from(is_secure);
            }
            true
        })
    }

    fn insert(&mut self, contact: Contact, status: Status, silences: u32) {
        let distance = contact.id.xor(&self.target);
        if distance.as_bytes().starts_with(&[0; MADE_UP_BYTES]) {
            return;
        }
        if self
            .list
            .iter()
            .any(|known| known.contact.duplicates(&contact))
        {
            return;
        }
        let index = self.list.partition_point(|known| known.distance < distance);
        let candidate = Candidate {
            contact,
            distance,
            status,
            silences,
        };
        self.list.insert(index, candidate);
    }

    fn find(&mut self, address: SocketAddrV4) -> Option<&mut Candidate> {
        let mut list = self.list.iter_mut();
        list.find(|known| known.contact.address == address)
    }
}

#[cfg(test)]
mod tests {
    use super::super::contact::contact;
    use super::*;

    fn seeds(contacts: impl IntoIterator<Item = Contact>) -> Vec<Seed> {
        let seed = |contact| Seed {
            contact,
            silences: 0,
        };
        contacts.into_iter().map(seed).collect()
    }

    /// Runs a look-up of the id 0. `network` gives the nodes that a node names, or `None` if it is
    /// silent. Returns the state and the nodes that were asked.
    fn run(
        seeds: Vec<Seed>,
        network: impl FnMut(Contact) -> Option<Vec<Contact>>,
    ) -> (Candidates, Vec<Contact>) {
        finish(Candidates::new(contact(0).id, 4, seeds), network)
    }

    fn finish(
        mut candidates: Candidates,
        mut network: impl FnMut(Contact) -> Option<Vec<Contact>>,
    ) -> (Candidates, Vec<Contact>) {
        let mut asked = Vec::new();
        loop {
            let round = candidates.next_to_ask(2);
            if round.is_empty() {
                return (candidates, asked);
            }
            for address in round {
                let node = candidates.find(address).expect("a candidate").contact;
                asked.push(node);
                candidates.on_sent(address, Instant::now());
                let replica = Replica {
                    address,
                    token: Vec::new(),
                    seq: None,
                };
                match network(node) {
                    Some(named) => candidates.on_response(node, Some(replica), &named),
                    None => drop(candidates.on_stalled(address)),
                }
            }
        }
    }

    fn replicas(candidates: &Candidates) -> Vec<SocketAddrV4> {
        let replicas = candidates.replicas();
        replicas.iter().map(|replica| replica.address).collect()
    }

    fn with_silent_second(node: Contact) -> Option<Vec<Contact>> {
        (node != contact(2)).then(|| (1..=8).map(contact).collect())
    }

    #[test]
    fn a_lookup_stops_when_the_nearest_nodes_have_answered() {
        let (candidates, asked) = run(seeds((900..916).map(contact)), with_silent_second);
        assert!(candidates.has_converged());
        assert_eq!(asked, [900, 901, 1, 2, 3, 4, 5].map(contact));
        assert_eq!(
            replicas(&candidates),
            [1, 3, 4, 5].map(|n| contact(n).address)
        );
    }

    #[test]
    fn a_single_lookup_stops_at_the_first_node_that_a_put_would_reach() {
        let (wide, _) = run(seeds((900..916).map(contact)), with_silent_second);
        let mut single = Candidates::new(contact(0).id, 1, seeds((900..916).map(contact)));
        single.near_enough = wide.radius();
        let (single, asked) = finish(single, |node| {
            let named = match node {
                _ if node == contact(900) => [6, 7],
                _ if node == contact(6) => [2, 5],
                _ => [1, 3],
            };
            (node != contact(2)).then(|| named.map(contact).to_vec())
        });
        assert!(single.has_converged());
        assert_eq!(asked, [900, 6, 2, 5].map(contact));
    }

    #[test]
    fn the_next_lookup_asks_the_nearest_nodes_and_awaits_no_silent_one() {
        let (first, _) = run(seeds((900..916).map(contact)), with_silent_second);
        let (_, asked) = run(first.nearest(), with_silent_second);
        assert_eq!(asked, [1, 2, 3, 4, 5].map(contact));

        let mut second = Candidates::new(contact(0).id, 4, first.nearest());
        second.on_sent(contact(2).address, Instant::now());
        assert_eq!(second.awaited().count(), 0);
    }

    #[test]
    fn a_node_that_stays_silent_is_asked_in_every_fourth_lookup() {
        let mut next = seeds((900..916).map(contact));
        let asked_in = (0..7).filter(|_| {
            let (candidates, asked) = run(next.clone(), with_silent_second);
            next = candidates.nearest();
            asked.contains(&contact(2))
        });
        assert_eq!(asked_in.collect::<Vec<_>>(), [0, 1, 5]);
    }

    #[test]
    fn made_up_nodes_do_not_displace_those_that_answered() {
        let made_up: Vec<_> = (1..=100).map(contact).collect();
        let mut candidates = Candidates::new(contact(0).id, 4, Vec::new());
        for node in [900, 901].map(contact) {
            let replica = Replica {
                address: node.address,
                token: Vec::new(),
                seq: None,
            };
            candidates.on_response(node, Some(replica), &made_up);
        }
        assert!(!candidates.has_arrived());
        assert_eq!(
            replicas(&candidates),
            [900, 901].map(|n| contact(n).address)
        );
        let remembered = candidates.nearest();
        assert_eq!(remembered[..3], seeds([900, 901, 1].map(contact)));

        let (next, _) = run(remembered, |node| (!made_up.contains(&node)).then(Vec::new));
        assert!(next.has_arrived());
    }

    #[test]
    fn an_id_that_copies_the_target_is_not_asked() {
        let mut id = [0; 20];
        id[MADE_UP_BYTES] = 1;
        let copy = Contact::new(id.into(), contact(1).address);
        let (_, asked) = run(seeds([contact(900)]), |_| Some(vec![copy, contact(2)]));
        assert_eq!(asked, [900, 2].map(contact));
    }

    #[test]
    fn nodes_that_chose_their_ids_do_not_hide_the_secure_ones() {
        let sybils = (1..=50).map(|n| {
            let address = SocketAddrV4::new([1, 2, 3, n].into(), 1);
            Contact::new(contact(n.into()).id, address)
        });
        let all = seeds(sybils.chain([900, 901, 902].map(contact)));
        let (candidates, _) = run(all, |_| Some(Vec::new()));
        assert_eq!(
            replicas(&candidates)[4..],
            [900, 901].map(|n| contact(n).address)
        );
    }

    #[test]
    fn an_endless_chain_of_nearer_nodes_ends() {
        let mut next = 60_000;
        let (_, asked) = run(seeds([contact(next)]), |_| {
            next -= 1;
            Some(vec![contact(next)])
        });
        assert_eq!(asked.len(), QUERIES_MAX);
    }
}

//! The log: all statements that a node holds, in whatever order they came.
//!
//! Owns what enters, what waits, what is set aside and what is refused. A statement enters behind its
//! parents. What entered stays, also if it does not count. Must never drop a statement that entered.
//!
//! Two nodes that received the same statements have the same log, unless somebody wrote more than
//! [`quotas`](super::quotas) allow. Then the logs may differ in those statements of that
//! author on which nobody builds. They are equal again when others have written on top.

mod bringing;
mod departures;

use std::collections::{BTreeSet, HashMap, HashSet};

use super::{
    Act, InviteKey, SignerKey, State, Statement, device_of, graph::Graph, quotas::Quotas,
    rules::Rules, waiting::Waiting,
};
use crate::{
    event::{DeviceId, EventId, SeenSet},
    limits::{REFUSED_STATEMENTS_MAX, STATEMENT_PARENTS_MAX, WAITING_STATEMENTS_MAX},
};

/// What became of a statement.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Added {
    /// The log has it, or it waits already.
    Known,
    /// These entered: the statement, and those that waited for it. Parents come first.
    Entered(Vec<EventId>),
    /// It waits for parents, or for an `Invite` of its key.
    Waits,
    /// Its author wrote more than one key may. It enters when another key builds on it.
    SetAside,
    /// Its author had no part that allows it, or it builds on a refused one.
    Refused,
}

/// The statements of one private topic.
#[derive(Debug, Clone)]
pub struct Log {
    owner: SignerKey,
    graph: Graph,
    /// Where the first statement stands that gave a key its part.
    parts: HashMap<(Part, [u8; 32]), usize>,
    /// The keys of all `Invite`s.
    invites: HashSet<InviteKey>,
    waiting: Waiting,
    refused: SeenSet,
    quotas: Quotas,
    /// What was beyond a quota since [`Log::bring_in`] looked at it.
    beyond: Vec<Statement>,
}

/// As what a key signs.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Part {
    Owner,
    Member,
    Device,
}

/// What is to be done with a statement.
enum Verdict {
    /// Its parents stand here.
    Enters(Vec<usize>),
    /// This parent is not in the log.
    Lacks(EventId),
    /// It is a `Join`, and there is no `Invite` of its key.
    Uninvited,
    /// Its author wrote too much, and nobody else builds on it.
    Beyond,
    Refused,
}

impl Log {
    /// The log of the topic that `found` founds; `None` if it is another statement.
    pub fn new(found: Statement) -> Option<Self> {
        if !matches!(found.act(), Act::Found { .. }) {
            return None;
        }
        let mut log = Self {
            owner: found.by(),
            graph: Graph::default(),
            parts: HashMap::new(),
            invites: HashSet::new(),
            waiting: Waiting::default(),
            refused: SeenSet::new(REFUSED_STATEMENTS_MAX),
            quotas: Quotas::new(found.by()),
            beyond: Vec::new(),
        };
        log.enter(found, Vec::new(), None);
        Some(log)
    }

    /// The log as it was stored: the `Found` first, and parents before those that name them. All of
    /// it entered once, so nothing is judged again. `None` if it is not like that.
    pub fn stored(statements: impl IntoIterator<Item = Statement>) -> Option<Self> {
        let mut statements = statements.into_iter();
        let mut log = Self::new(statements.next()?)?;
        for statement in statements {
            let parents = log.graph.positions_of(statement.parents()).ok()?;
            log.enter(statement, parents, None);
        }
        Some(log)
    }

    /// Takes a statement of this topic.
    pub fn add(&mut self, statement: Statement) -> Added {
        let id = statement.id();
        if self.contains(id) || self.waits(id) {
            return Added::Known;
        }
        let entered = self.add_all([statement]);
        if self.refused.contains(&id) {
            Added::Refused
        } else if !entered.is_empty() {
            Added::Entered(entered)
        } else if self.waits(id) {
            Added::Waits
        } else {
            Added::SetAside
        }
    }

    /// Takes what another log has, or a part of it. Returns what entered, parents first.
    ///
    /// A statement beyond a quota enters if another key builds on it and both come together. So a
    /// log that lacks some of these asks for all of them ([`Self::held`]).
    pub fn add_all(&mut self, statements: impl IntoIterator<Item = Statement>) -> Vec<EventId> {
        let mut entered = Vec::new();
        for statement in statements {
            let id = statement.id();
            let is_known = self.contains(id) || self.waits(id);
            if !is_known && !self.refused.contains(&id) {
                entered.extend(self.take(statement));
            }
        }
        entered.extend(self.bring_in());
        self.waiting.limit(WAITING_STATEMENTS_MAX);
        entered
    }

    /// Whether the statement entered.
    pub fn contains(&self, id: EventId) -> bool {
        self.graph.position(id).is_some()
    }

    /// Whether the statement waits for others.
    pub fn waits(&self, id: EventId) -> bool {
        self.waiting.get(id).is_some()
    }

    /// The statement with this id, if it entered.
    pub fn get(&self, id: EventId) -> Option<&Statement> {
        Some(&self.graph.nodes()[self.graph.position(id)?].statement)
    }

    /// The statement `id` and all that it knows. Empty if it did not enter.
    pub fn history(&self, id: EventId) -> BTreeSet<EventId> {
        let mut history = BTreeSet::new();
        let mut stack = vec![id];
        while let Some(id) = stack.pop() {
            if let Some(statement) = self.get(id)
                && history.insert(id)
            {
                stack.extend(statement.parents());
            }
        }
        history
    }

    /// How many more epochs the quota of a device allows.
    pub fn epochs_left(&self, device: DeviceId) -> usize {
        self.quotas.epochs_left(device)
    }

    /// How many statements stand below this one on the longest way; `None` if it did not enter.
    pub fn depth(&self, id: EventId) -> Option<u64> {
        let place = self.graph.position(id)?;
        Some(self.graph.nodes()[place].depth)
    }

    /// The statements that entered. Parents come first.
    pub fn statements(&self) -> impl Iterator<Item = &Statement> {
        self.graph.nodes().iter().map(|node| &node.statement)
    }

    /// What need not be sent to this log: what entered, what waits, and what was set aside. Once a
    /// key with a part builds on some of the latter, all of it is to be sent again.
    pub fn held(&self) -> Vec<EventId> {
        let is_wanted = self.wants_what_is_aside();
        let aside = self.quotas.aside().iter().filter(|_| !is_wanted);
        let held = self.statements().chain(self.waiting.statements());
        let held: HashSet<EventId> = held.map(Statement::id).chain(aside).collect();
        held.into_iter().collect()
    }

    /// The keys that wrote more than one may. Removing their members is the cure.
    pub fn exceeding(&self) -> &BTreeSet<SignerKey> {
        self.quotas.exceeding()
    }

    /// The statements for which others wait, and which are to be fetched.
    pub fn missing(&self) -> BTreeSet<EventId> {
        let parents = self.waiting.statements().flat_map(Statement::parents);
        let is_missing = |id: &EventId| !self.contains(*id) && self.waiting.get(*id).is_none();
        parents.copied().filter(is_missing).collect()
    }

    /// What a new statement names as its parents: all heads, so that it knows everything. If there
    /// are more than fit, the deepest.
    pub fn parents(&self) -> Vec<EventId> {
        let mut heads: Vec<_> = self.graph.heads().collect();
        heads.sort_by_key(|head| (std::cmp::Reverse(head.depth), head.statement.id()));
        let heads = heads.into_iter().take(STATEMENT_PARENTS_MAX);
        let mut ids: Vec<EventId> = heads.map(|head| head.statement.id()).collect();
        ids.sort_unstable();
        ids
    }

    /// What the log says. Compute it once for each batch of statements that arrives.
    pub fn state(&self) -> State {
        State::of(&Rules::new(&self.graph, self.owner))
    }

    /// The invites, withdrawals and removals that do not count, and the `RemoveDevice`s of other members' devices.
    pub fn void(&self) -> BTreeSet<EventId> {
        Rules::new(&self.graph, self.owner).void()
    }

    /// Puts a new statement, and those that waited for it, where they belong. Returns what entered.
    fn take(&mut self, statement: Statement) -> Vec<EventId> {
        let id = statement.id();
        let is_owners = statement.by() == self.owner;
        self.waiting.push(statement, None);
        let mut entered = self.settle(id, false);
        for owners in self.waiting.owners_that_lacked(id, is_owners) {
            entered.extend(self.vouch(owners));
        }
        entered
    }

    /// Moves a waiting statement, and what waited for it, to where it belongs. Returns what
    /// entered.
    fn settle(&mut self, first: EventId, is_vouched: bool) -> Vec<EventId> {
        let mut entered = Vec::new();
        let mut awake = vec![first];
        while let Some(id) = awake.pop() {
            let Some(statement) = self.waiting.get(id) else {
                continue;
            };
            let verdict = self.judge(statement, is_vouched && id == first);
            match verdict {
                Verdict::Lacks(parent) => {
                    self.waiting.lacks(id, parent);
                    continue;
                }
                Verdict::Uninvited => continue,
                Verdict::Beyond => {
                    if let Some(statement) = self.waiting.take(id) {
                        self.quotas.set_aside(&statement);
                        self.beyond.push(statement);
                    }
                    continue;
                }
                Verdict::Refused => {
                    self.waiting.take(id);
                    self.refused.insert(id);
                }
                Verdict::Enters(parents) => {
                    let bringer = self.waiting.bringer(id);
                    let Some(statement) = self.waiting.take(id) else {
                        continue;
                    };
                    if let Act::Invite { key, .. } = statement.act() {
                        awake.extend(self.waiting.joins_by(*key));
                    }
                    self.enter(statement, parents, bringer);
                    entered.push(id);
                }
            }
            awake.extend(self.waiting.lacked(id));
        }
        entered
    }

    fn judge(&self, statement: &Statement, is_vouched: bool) -> Verdict {
        let is_refused = |id: &EventId| self.refused.contains(id);
        if statement.parents().iter().any(is_refused) {
            return Verdict::Refused;
        }
        let bringer = self.waiting.bringer(statement.id());
        if !self.quotas.have_room(statement, bringer) {
            return Verdict::Beyond;
        }
        let parents = match self.graph.positions_of(statement.parents()) {
            Ok(parents) => parents,
            Err(missing) => return Verdict::Lacks(missing),
        };
        if !self.has_part(statement, &parents) {
            return Verdict::Refused;
        }
        match statement.act() {
            // Otherwise everybody who knows the topic could fill the log.
            Act::Join(join) if !is_vouched && !self.invites.contains(&join.claim.invite) => {
                Verdict::Uninvited
            }
            _ => Verdict::Enters(parents),
        }
    }

    /// Whether the author's key may sign this, by what the statement knows.
    fn has_part(&self, statement: &Statement, parents: &[usize]) -> bool {
        let by = statement.by();
        let part = match statement.act() {
            Act::Found { .. } => return false,
            Act::Join(_) => return by != self.owner,
            Act::Admin(_) => Part::Owner,
            Act::Remove(_) if by == self.owner => Part::Owner,
            Act::Epoch { .. } => Part::Device,
            _ => Part::Member,
        };
        if (part == Part::Owner) != (by == self.owner) {
            return false;
        }
        // An earlier statement in the same part is as good as what gave it: that was checked.
        let shows_part = |known: &Statement| match (part, known.act()) {
            (Part::Device, Act::Epoch { .. }) | (Part::Owner, _) => known.by() == by,
            (Part::Device, _) => device_of(known).is_some_and(|device| device.0 == by.0),
            (Part::Member, Act::Epoch { .. }) => false,
            (Part::Member, _) => known.by() == by,
        };
        let first = self.parts.get(&(part, by.0));
        first.is_some_and(|first| {
            self.graph.plainly_leads_to(parents, *first)
                || self.graph.leads_to(parents, *first, shows_part)
        })
    }

    fn enter(&mut self, statement: Statement, parents: Vec<usize>, bringer: Option<SignerKey>) {
        self.quotas.enter(&statement, bringer);
        let place = self.graph.nodes().len();
        let part = match statement.act() {
            Act::Found { .. } => Some(Part::Owner),
            Act::Join(_) => Some(Part::Member),
            _ => None,
        };
        let part = part.map(|part| (part, statement.by().0));
        let device = device_of(&statement).map(|device| (Part::Device, device.0));
        for part in part.into_iter().chain(device) {
            self.parts.entry(part).or_insert(place);
        }
        if let Act::Invite { key, .. } = statement.act() {
            self.invites.insert(*key);
        }
        self.graph.push(statement, parents);
    }

    /// Lets a waiting statement of the owner key enter with the `Join`s on which it builds. They need
    /// no invite: the founder has none, nor has an owner who comes back with the owner key alone.
    fn vouch(&mut self, owners: EventId) -> Vec<EventId> {
        let joins = self.joins_below(owners);
        if joins.is_empty() {
            return Vec::new();
        }
        // If something between them is refused, the owner's statement is too, and vouches for nobody.
        let mut trial = self.clone();
        let entered = joins.into_iter().flat_map(|join| trial.settle(join, true));
        let entered: Vec<EventId> = entered.collect();
        if !trial.contains(owners) {
            return Vec::new();
        }
        *self = trial;
        entered
    }

    /// The waiting `Join`s on which a waiting statement of the owner key builds; none while anything
    /// else is missing.
    fn joins_below(&mut self, owners: EventId) -> Vec<EventId> {
        let mut joins = Vec::new();
        let mut seen = HashSet::from([owners]);
        let mut open = vec![owners];
        while let Some(id) = open.pop() {
            let Some(statement) = self.waiting.get(id) else {
                self.waiting.owners_lack(owners, id);
                return Vec::new();
            };
            if matches!(statement.act(), Act::Join(_)) {
                joins.push(id);
            }
            let parents = statement.parents().iter().copied();
            let parents = parents.filter(|parent| self.graph.position(*parent).is_none());
            open.extend(parents.filter(|parent| seen.insert(*parent)));
        }
        joins
    }
}

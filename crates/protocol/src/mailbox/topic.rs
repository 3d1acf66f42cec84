//! The mailbox of one topic, across all its relays.
//!
//! It runs one job at a time, in this order: decrypt parcels, load the current state of the store
//! and the log, merge the parcels' statements, and store their other contents. It must never store
//! an event before the statements that came with it are applied. Otherwise a relay could drop a
//! removal and deliver a post, which this device would pass on to the removed member.

mod admissions;
mod merging;

use std::{
    collections::{BTreeMap, BTreeSet},
    mem,
};

use kukuri_domain::{
    DeviceId, EventId, Now, SignedEvent, UnixMs,
    event::membership::is_deletion,
    limits::PARCEL_LIFE_MS,
    mailbox::{Address, Contents, ParcelLabel, RelayUrl},
    topic::GroupId,
};
use kukuri_ports::RelayError;

use super::{
    ConnectionId, Job, Mail, Parcel, Role, Snapshot, TopicInput, UnsealedParcel,
    calls::Calls,
    connection::Report,
    link::{Link, Progress},
    packing::{Due, Load, OwnParcel},
    replica::{ParcelId, Replica, Waiting},
    requests::Invites,
    status::Evidence,
    wanted::Wanted,
};
use crate::{membership::SideParcel, safeguard::Safeguard};

/// The least time between two loads because of new events, in milliseconds.
const LOAD_PAUSE_MS: u64 = 200;

/// The longest time between two loads, in milliseconds. No input announces that events and parcels
/// have aged.
const LOAD_EVERY_MS: u64 = 60 * 60_000;

/// The longest time between two loads while the user is warned of a lost device or of left-out
/// messages. No input announces the end of such a warning.
const LOAD_WHILE_WARNING_EVERY_MS: u64 = 60_000;

/// The pause after a job has failed, in milliseconds.
const RETRY_MS: u64 = 15_000;

type Links = BTreeMap<RelayUrl, Link>;

#[derive(Debug)]
pub(super) struct Topic {
    group: GroupId,
    own: Address,
    pub(super) replicas: BTreeMap<RelayUrl, Replica>,
    /// `None` until the first load.
    pub(super) wanted: Option<Wanted>,
    /// The addresses that have access.
    addresses: BTreeMap<Address, DeviceId>,
    /// The addresses that have left since they were fetched, each with the statement of its leave.
    leavers: BTreeMap<Address, EventId>,
    invites: Invites,
    calls: Calls,
    /// The events of requests whose review has failed.
    unreviewed: Vec<SignedEvent>,
    began_at: UnixMs,
    arrived: Vec<Arrival>,
    job: Option<Running>,
    /// Grows whenever a sealed parcel may have become outdated.
    version: u64,
    /// Whether nothing may be taken or written before the next load.
    must_load: bool,
    has_commits: bool,
    loaded_ms: u64,
    /// The time from the last load until an open invite ends, which makes a review due.
    invite_ends_in_ms: u64,
    retry_at_ms: Option<u64>,
    must_plan: bool,
    /// The changes that the next review will report.
    changes: Changes,
    pub(super) evidence: Evidence,
}

/// Parcels that are not opened yet.
#[derive(Debug)]
struct Arrival {
    relay: RelayUrl,
    connection: ConnectionId,
    /// The address, if these parcels are the complete answer to its fetch.
    fetched: Option<Address>,
    parcels: Vec<SignedEvent>,
}

/// The job that is under way.
#[derive(Debug)]
enum Running {
    Open(Vec<Arrival>),
    /// The waiting parcels of these relays.
    Merge(Vec<RelayUrl>),
    Load,
    Take(Vec<(RelayUrl, ParcelId)>),
    /// The events of the requests.
    Review(Vec<SignedEvent>),
}

/// The changes that a [`review`](Topic::review) has found.
#[derive(Debug, Default)]
pub(super) struct Changes {
    pub(super) dots: Vec<EventId>,
    pub(super) is_status_changed: bool,
    pub(super) cleared: Vec<RelayUrl>,
    pub(super) was_read: bool,
    pub(super) has_new_post: bool,
}

impl Topic {
    pub(super) fn new(group: GroupId, own: Address, now: Now) -> Self {
        Self {
            group,
            own,
            replicas: BTreeMap::new(),
            wanted: None,
            addresses: BTreeMap::new(),
            leavers: BTreeMap::new(),
            invites: Invites::default(),
            calls: Calls::default(),
            unreviewed: Vec::new(),
            began_at: now.unix,
            arrived: Vec::new(),
            job: None,
            version: 0,
            must_load: true,
            has_commits: false,
            loaded_ms: 0,
            invite_ends_in_ms: u64::MAX,
            retry_at_ms: None,
            must_plan: false,
            changes: Changes::default(),
            evidence: Evidence::default(),
        }
    }

    pub(super) fn group(&self) -> GroupId {
        self.group
    }

    pub(super) fn version(&self) -> u64 {
        self.version
    }

    pub(super) fn active_at(&self) -> UnixMs {
        self.wanted
            .as_ref()
            .map(|it| it.active_at)
            .unwrap_or_default()
    }

    pub(super) fn replica(&self, url: &RelayUrl) -> Option<&Replica> {
        self.replicas.get(url)
    }

    /// Whether this device waits to be let into a direct message.
    pub(super) fn is_unopened_talk(&self) -> bool {
        self.wanted.as_ref().is_some_and(|it| it.is_waiting) && self.invites.awaited.is_none()
    }

    pub(super) fn is_over(&self) -> bool {
        self.replicas.is_empty() && self.job.is_none()
    }

    /// Returns the relays that are new, or have another role.
    pub(super) fn set_relays(
        &mut self,
        relays: BTreeMap<RelayUrl, Role>,
        now: Now,
    ) -> Vec<RelayUrl> {
        let before = self.replicas.len();
        self.replicas
            .retain(|url, replica| relays.get(url) == Some(&replica.role));
        let has_dropped = self.replicas.len() < before;
        let mut added = Vec::new();
        for (url, role) in relays {
            if !self.replicas.contains_key(&url) {
                self.replicas.insert(url.clone(), Replica::new(role, now));
                added.push(url);
            }
        }
        if has_dropped || !added.is_empty() {
            self.handle(TopicInput::MembersChanged, now);
            self.must_plan = true;
        }
        added
    }

    pub(super) fn remove_replica_if(
        &mut self,
        url: &RelayUrl,
        is_meant: fn(&Replica) -> bool,
    ) -> bool {
        self.replica(url).is_some_and(is_meant) && self.replicas.remove(url).is_some()
    }

    pub(super) fn handle(&mut self, input: TopicInput, now: Now) {
        match input {
            TopicInput::Committed => self.has_commits = true,
            TopicInput::MembersChanged => {
                self.must_load = true;
                self.retry_at_ms = None;
                self.version += 1;
            }
            TopicInput::Opened(parcels) => {
                if let Some(Running::Open(arrivals)) = self.job.take() {
                    self.add_parcels(arrivals, parcels);
                }
            }
            TopicInput::Loaded(snapshot) => {
                self.job = None;
                self.set_wanted(*snapshot, now);
            }
            TopicInput::Merged => {
                if let Some(Running::Merge(relays)) = self.job.take() {
                    self.mark_merged(&relays);
                }
                self.must_load = true;
            }
            TopicInput::Taken(refused) => {
                if let Some(Running::Take(taken)) = self.job.take() {
                    self.confirm_parcels(&taken, &refused);
                }
                self.must_load = true;
            }
            TopicInput::Failed => {
                if let Some(Running::Review(requests)) = self.job.take() {
                    self.unreviewed = requests;
                }
                self.retry_later(now);
            }
        }
    }

    pub(super) fn retry_later(&mut self, now: Now) {
        self.must_load = true;
        self.retry_at_ms = Some(now.mono_ms + RETRY_MS);
    }

    pub(super) fn release_receipts(&mut self) {
        self.replicas
            .values_mut()
            .for_each(Replica::release_receipts);
    }

    // --- reading -----------------------------------------------------------------------------

    /// Whether it needs a connection to this relay. A device without access does not, unless it
    /// waits to be admitted.
    pub(super) fn uses(&self, url: &RelayUrl) -> bool {
        self.replica(url)
            .is_some_and(|replica| match (replica.role, &self.wanted) {
                (Role::Clear, _) | (Role::Leave, Some(_)) => true,
                (Role::Use, Some(wanted)) => wanted.members.is_in || wanted.is_waiting,
                (_, None) => false,
            })
    }

    /// Whether writing waits for one of its reads.
    pub(super) fn is_awaited(&self, links: &Links, now: Now) -> bool {
        self.retry_at_ms.is_none() && self.awaited_replicas(links, now).next().is_some()
    }

    fn awaited_replicas<'a>(
        &'a self,
        links: &'a Links,
        now: Now,
    ) -> impl Iterator<Item = &'a Replica> {
        self.replicas.iter().filter_map(move |(url, replica)| {
            let will_read =
                replica.role != Role::Clear && (self.uses(url) || self.wanted.is_none());
            (will_read && replica.is_awaited(links.get(url)?, now)).then_some(replica)
        })
    }

    pub(super) fn forget_read(&mut self, url: &RelayUrl, now: Now) {
        if let Some(replica) = self.replicas.get_mut(url) {
            replica.forget_read(now);
        }
    }

    /// Returns whether a read has begun.
    pub(super) fn begin_read_if_due(
        &mut self,
        url: &RelayUrl,
        connection: Option<ConnectionId>,
        now: Now,
    ) -> bool {
        if !self.uses(url) {
            self.forget_read(url, now);
            return false;
        }
        let Some(replica) = self.replica(url).filter(|it| it.is_read_due(now)) else {
            return false;
        };
        let others = self.list_read().filter(|_| replica.role != Role::Clear);
        let addresses = others.chain([self.own]).collect();
        if let Some(replica) = self.replicas.get_mut(url) {
            replica.begin_read(connection, addresses, now);
        }
        true
    }

    /// The addresses that are read: those with access, that of an awaited invite's maker, and the shared ones.
    fn list_read(&self) -> impl Iterator<Item = Address> {
        self.addresses.keys().copied().chain(self.list_shared())
    }

    /// The addresses of requests and calls, at which several devices can write.
    fn list_shared(&self) -> impl Iterator<Item = Address> {
        self.invites.addresses().chain(self.calls.addresses())
    }

    pub(super) fn subscribed_at(&self, url: &RelayUrl) -> impl Iterator<Item = Address> {
        let is_used = self.uses(url) && self.replicas[url].role == Role::Use;
        // Subscribe to the own address too, to notice if the profile has been copied. But do not watch the own call,
        // or two devices that call by one key would overwrite each other without end.
        let own_call = self.calls.own_address();
        self.list_read()
            .filter(move |address| is_used && Some(*address) != own_call)
    }

    pub(super) fn take_unread(&mut self, url: &RelayUrl) -> Option<Address> {
        self.replicas.get_mut(url)?.take_unread()
    }

    pub(super) fn take_report(
        &mut self,
        url: &RelayUrl,
        connection: ConnectionId,
        report: Report,
        now: Now,
    ) {
        let Some(replica) = self.replicas.get_mut(url) else {
            return;
        };
        let (fetched, parcels) = match report {
            Report::Fetched(address, parcels) => (Some(address), parcels),
            Report::Live(parcel) => {
                let label = ParcelLabel::of(&parcel).filter(|_| parcel.author() == self.own);
                if label.is_some_and(|label| replica.has_sent(label, parcel.id())) {
                    return;
                }
                (None, vec![parcel])
            }
            // The relay may or may not have the parcel now, so fetch the own address again.
            Report::NotStored(RelayError::NotKept | RelayError::Silent) => {
                let written = self.invites.addresses().chain([self.own]);
                let written = written.chain(self.calls.own_address());
                return written.for_each(|address| replica.add_unread(address, now));
            }
            Report::NotStored(_) => return,
            Report::NotFetched(address) => return replica.add_unread(address, now),
            Report::Stored(parcel) => {
                self.must_plan = true;
                return replica.add_stored(parcel, now);
            }
        };
        self.arrived.push(Arrival {
            relay: url.clone(),
            connection,
            fetched,
            parcels,
        });
    }

    fn add_parcels(&mut self, arrivals: Vec<Arrival>, opened: Vec<Option<Parcel>>) {
        let mut opened = opened.into_iter();
        let shared = BTreeSet::from_iter(self.list_shared());
        for arrival in arrivals {
            let parcels = Vec::from_iter(arrival.parcels.iter().zip(opened.by_ref()));
            let replica = self.replicas.get_mut(&arrival.relay);
            let Some(replica) = replica.filter(|replica| replica.is_read_on(arrival.connection))
            else {
                continue;
            };
            for (event, parcel) in parcels {
                let writer = event.author();
                let Some(parcel) = parcel else {
                    continue;
                };
                if shared.contains(&writer) {
                    replica.add_request(writer, parcel);
                    continue;
                }
                let label = parcel.label;
                let is_copys = writer == self.own && arrival.fetched.is_none();
                if is_copys && replica.has_sent(label, event.id()) {
                    continue;
                }
                if replica.add_parcel(writer, writer == self.own, parcel) && is_copys {
                    self.must_load = true;
                    if label.created_at > self.began_at.secs() {
                        replica.record_copy();
                    }
                }
            }
            if let Some(address) = arrival.fetched {
                replica.end_fetch(address, address == self.own);
                // Reload, because only the store knows which events of the own parcels have ended.
                self.must_load |= address == self.own;
            }
        }
        self.must_plan = true;
    }

    // --- jobs --------------------------------------------------------------------------------

    pub(super) fn next_job(&mut self, links: &Links, now: Now) -> Option<Job> {
        if self.job.is_some() {
            return None;
        }
        let (running, job) = self.choose_job(links, now)?;
        self.job = Some(running);
        self.version += 1;
        Some(job)
    }

    fn choose_job(&mut self, links: &Links, now: Now) -> Option<(Running, Job)> {
        if !self.arrived.is_empty() {
            let arrivals = mem::take(&mut self.arrived);
            let parcels = arrivals.iter().flat_map(|it| it.parcels.iter().cloned());
            let job = Job::Open(parcels.collect());
            return Some((Running::Open(arrivals), job));
        }
        self.retry_at_ms.take_if(|at_ms| *at_ms <= now.mono_ms);
        if self.retry_at_ms.is_some() {
            return None;
        }
        if !Safeguard::StatementsFirst.is_on()
            && let Some(job) = self.take_job(|_, parcel| {
                self.new_statements(&parcel.contents.events)
                    .next()
                    .is_none()
            })
        {
            return Some(job);
        }
        for replica in self.replicas.values_mut() {
            replica.record_fetched(now);
        }
        let are_others_fetching = self.awaited_replicas(links, now).any(|it| !it.is_fetched());
        let mut replicas = Vec::from_iter(self.replicas.iter());
        replicas.retain(|(_, replica)| replica.is_ripe(are_others_fetching, now));
        let ripe = Vec::from_iter(replicas.into_iter().map(|(url, _)| url.clone()));
        if self.must_know_members() {
            return Some(self.load_job());
        }
        if let Some(job) = self.merge_job(&ripe) {
            return Some((Running::Merge(ripe), job));
        }
        self.mark_merged(&ripe);
        for (url, replica) in &mut self.replicas {
            if ripe.contains(url) && replica.end_read(now) {
                self.must_plan = true;
                self.changes.was_read |=
                    replica.role == Role::Use && !links.get(url).is_some_and(Link::clock_differs);
            }
        }
        self.take_job(|replica, parcel| replica.read_ended_ms().is_some() && parcel.is_merged)
            .or_else(|| {
                let is_due = self.loads_at_ms().is_some_and(|at_ms| at_ms <= now.mono_ms);
                is_due.then(|| self.load_job())
            })
    }

    fn needs_members(&self) -> bool {
        self.replicas
            .values()
            .any(|replica| replica.role != Role::Clear)
    }

    /// Returns whether the topic needs its members and has to load them first.
    fn must_know_members(&self) -> bool {
        self.needs_members() && (self.must_load || self.wanted.is_none())
    }

    fn loads_at_ms(&self) -> Option<u64> {
        let wanted = self.wanted.as_ref().filter(|_| self.needs_members())?;
        let after_ms = if self.has_commits {
            LOAD_PAUSE_MS
        } else if wanted.has_lost_device() || !self.evidence.left_out.is_empty() {
            LOAD_WHILE_WARNING_EVERY_MS
        } else {
            LOAD_EVERY_MS
        };
        Some(self.loaded_ms + after_ms.min(self.invite_ends_in_ms))
    }

    fn load_job(&mut self) -> (Running, Job) {
        self.must_load = false;
        self.has_commits = false;
        let own = self
            .replicas
            .values()
            .flat_map(|replica| replica.own.values());
        let held = own.flat_map(OwnParcel::events).collect();
        (Running::Load, Job::Load(held))
    }

    fn set_wanted(&mut self, mut snapshot: Snapshot, now: Now) {
        let invites = Invites::new(
            self.group,
            &snapshot.members.invites,
            snapshot.profile.take(),
        );
        let wanted = Wanted::new(snapshot, now.unix);
        let maker = wanted.members.invites.awaited.iter().map(|it| &it.maker);
        let devices = wanted.members.devices.keys().chain(maker);
        let known = BTreeMap::from_iter(
            self.addresses
                .iter()
                .map(|(address, device)| (device, address)),
        );
        let address_of = |device: &DeviceId| {
            let known = known.get(device).map(|address| **address);
            Some((
                known.or_else(|| self.group.mailbox_address(*device))?,
                *device,
            ))
        };
        let addresses = BTreeMap::from_iter(devices.filter_map(address_of));
        let read = BTreeSet::from_iter(self.list_read());
        let calls = self.calls.renew(self.group, &wanted.members);
        let shared = BTreeSet::from_iter(invites.addresses().chain(calls.addresses()));
        let new = addresses.keys().chain(&shared).copied();
        for address in new.filter(|it| !read.contains(it) && Safeguard::ReadNewAddresses.is_on()) {
            let replicas = self.replicas.values_mut();
            for replica in replicas.filter(|replica| replica.role != Role::Clear) {
                replica.add_unread(address, now);
            }
        }
        let leaves = &wanted.members.leaves;
        self.leavers
            .retain(|_, leave| leaves.values().any(|id| id == leave));
        for (address, device) in &self.addresses {
            self.leavers
                .extend(leaves.get(device).map(|leave| (*address, *leave)));
        }
        for replica in self.replicas.values_mut() {
            replica
                .receipts
                .retain(|(writer, _), _| addresses.contains_key(writer));
            let requests = &mut replica.requests;
            requests.retain(|address, _| shared.contains(address));
        }
        self.addresses = addresses;
        let ends = invites
            .open
            .values()
            .flat_map(|it| [it.ends_at, it.lapses_at]);
        let ends_in_ms = ends
            .flatten()
            .filter_map(|end| end.0.checked_sub(now.unix.0));
        self.invite_ends_in_ms = ends_in_ms.filter(|ms| *ms > 0).min().unwrap_or(u64::MAX);
        self.invites = invites;
        self.calls = calls;
        self.changes.has_new_post |= self
            .wanted
            .as_ref()
            .is_some_and(|it| wanted.has_news_after(it));
        self.wanted = Some(wanted);
        self.loaded_ms = now.mono_ms;
        self.must_plan = true;
    }

    /// Builds the job that stores the waiting parcels. A parcel is ready if its writer has access
    /// or has brought its own leave, and the log has the removals that its writer knew. The others
    /// keep waiting, because a later statement may make them ready.
    fn take_job(&self, may_take: impl Fn(&Replica, &Waiting) -> bool) -> Option<(Running, Job)> {
        let wanted = self.wanted.as_ref().filter(|it| it.members.is_in)?;
        let members = &wanted.members;
        let knows_takings = |contents: &Contents| {
            contents.takings.iter().all(|id| members.log.contains(id))
                || !Safeguard::WaitForTakings.is_on()
        };
        let mut taken = Vec::new();
        let mut mail = Mail::default();
        let replicas = self.replicas.iter();
        for (url, replica) in replicas.filter(|(_, it)| it.role == Role::Use) {
            for (id @ (writer, _), parcel @ Waiting { contents, .. }) in &replica.waiting {
                let device = self
                    .addresses
                    .get(writer)
                    .and_then(|id| members.devices.get(id));
                let has_left = || {
                    self.leavers
                        .get(writer)
                        .is_some_and(|leave| replica.has_statement(*writer, *leave))
                };
                if !(may_take(replica, parcel)
                    && knows_takings(contents)
                    && (device.is_some() || has_left()))
                {
                    continue;
                }
                taken.push((url.clone(), *id));
                let (statements, events): (Vec<_>, Vec<_>) =
                    contents.events.iter().partition(|it| it.is_statement());
                if !SideParcel::is_marked(&contents.sealed_for) {
                    mail.events.extend(events.into_iter().cloned());
                } else if device.is_some_and(|it| it.others.is_empty()) {
                    mail.for_own_devices.extend(events.into_iter().cloned());
                }
                let Some(device) = device else {
                    continue;
                };
                let held = statements.into_iter().map(SignedEvent::id);
                for statement in held.chain(contents.takings.iter().copied()) {
                    let of_writer = mail.held_statements.entry(self.addresses[writer]);
                    of_writer.or_default().insert(statement);
                }
                mail.has_same_devices |=
                    *writer != self.own && contents.sealed_for == wanted.sealed_for;
                mail.secrets.extend(contents.secret.clone());
                for endpoint in device.endpoints.iter().filter(|_| *writer != self.own) {
                    let confirmed = replica.list_confirmed(&contents.receipts);
                    mail.receipts
                        .entry(*endpoint)
                        .or_default()
                        .extend(confirmed);
                    for person in &device.others {
                        let heard_at = mail.heard_at.entry((*person, *endpoint)).or_default();
                        *heard_at = parcel.written_at.max(*heard_at);
                    }
                }
            }
        }
        mail.events
            .sort_by_key(|event| (!is_deletion(event.kind()), event.order()));
        mail.events.dedup();
        (!taken.is_empty()).then_some((Running::Take(taken), Job::Take(mail)))
    }

    /// Drops the parcels that were stored. It keeps the receipt of each that another device wrote,
    /// if none of its events was refused.
    fn confirm_parcels(&mut self, taken: &[(RelayUrl, ParcelId)], refused: &BTreeSet<EventId>) {
        for (url, id @ (writer, _)) in taken {
            if let Some(replica) = self.replicas.get_mut(url)
                && let Some(Waiting { contents, .. }) = replica.waiting.remove(id)
                && let Some(receipt) = contents.receipt().filter(|_| *writer != self.own)
                && !contents.event_ids().any(|event| refused.contains(&event))
            {
                replica.receipts.insert(*id, receipt);
            }
        }
    }

    // --- writing -----------------------------------------------------------------------------

    /// Returns whether the topic has processed everything that arrived, and knows the current
    /// members.
    fn is_current(&self) -> bool {
        self.job.is_none() && self.retry_at_ms.is_none() && !self.must_know_members()
    }

    /// Plans the writes again if anything has changed, and drops the relays that have been cleared.
    pub(super) fn review(&mut self, links: &Links, now: Now) -> Changes {
        if !self.is_current() || !mem::take(&mut self.must_plan) {
            return Changes::default();
        }
        let mut changes = mem::take(&mut self.changes);
        for replica in self.replicas.values_mut() {
            replica.plan(self.wanted.as_ref(), &self.invites, &self.calls, now);
        }
        let is_cleared = |_: &RelayUrl, replica: &mut Replica| {
            replica.role != Role::Use && replica.read_ended_ms().is_some() && replica.due.is_empty()
        };
        changes.cleared = self
            .replicas
            .extract_if(.., is_cleared)
            .map(|(url, _)| url)
            .collect();
        if let Some(wanted) = &self.wanted {
            // Ignore relays whose clock differs. If ours is wrong, the others refuse what this
            // device writes, or it takes their heads for expired.
            let replicas = self
                .replicas
                .iter()
                .filter(|(url, _)| !links.get(*url).is_some_and(Link::clock_differs));
            let evidence = Evidence::gather(replicas, wanted, &self.addresses, &self.invites, now);
            let before = mem::replace(&mut self.evidence, evidence);
            changes.dots = self.evidence.changed_dots(&before, wanted);
            changes.is_status_changed = self.evidence.differs_in_status(&before);
        }
        changes
    }

    /// Returns the next parcel for this relay, and the time since which some parcel has been due.
    /// Returns `None` until the relay has been read.
    pub(super) fn next_due(&self, url: &RelayUrl, now: Now) -> Option<(&Due, u64)> {
        let replica = self
            .replica(url)
            .filter(|_| self.uses(url) && self.is_current())?;
        let must_read = Safeguard::ReadBeforeWriting.is_on() || replica.role != Role::Use;
        replica
            .next_due(now)
            .filter(|_| replica.read_ended_ms().is_some() || !must_read)
    }

    pub(super) fn compose(&self, url: &RelayUrl, due: &Due, now: Now) -> Option<UnsealedParcel> {
        let replica = self.replica(url)?;
        let shared = |address| replica.requests.get(&address).map(|it| &it.parcel);
        let old = match due.load {
            Load::Request(invite) => shared(invite),
            Load::Call => shared(self.calls.own_address()?),
            _ => replica.own.get(&due.number),
        };
        let old = old.filter(|_| Safeguard::DateParcelsLater.is_on());
        let earliest = old.map_or(0, |old| old.label.created_at.saturating_add(1));
        let mut unsealed = UnsealedParcel {
            label: ParcelLabel {
                number: due.number,
                created_at: now.unix.secs().max(earliest),
                expires_at: UnixMs(now.unix.secs() * 1_000 + PARCEL_LIFE_MS),
            },
            contents: Contents::default(),
            readers: Vec::new(),
            writer: None,
        };
        let wanted = match (&due.load, &self.wanted) {
            (Load::Blank, _) => return Some(unsealed),
            (Load::Request(invite), _) => return self.invites.fill(unsealed, *invite, self.own),
            (_, wanted) => wanted.as_ref()?,
        };
        let contents = &mut unsealed.contents;
        let mut readers = &wanted.members.readers;
        let side = match due.load {
            Load::Side(index) => Some(wanted.side_parcels.get(index)?),
            Load::Call => {
                let call = self.calls.own.as_ref()?;
                unsealed.writer = Some(call.secret.clone());
                Some(&call.parcel)
            }
            _ => None,
        };
        if let Some(side) = side {
            contents.sealed_for = side.sealed_for();
            contents.events.clone_from(&side.events);
            readers = &side.readers;
        } else {
            contents.sealed_for = wanted.sealed_for;
            contents.takings.clone_from(&wanted.members.last_takings);
        }
        if let Load::Events(ids) = &due.load {
            contents
                .events
                .extend(ids.iter().filter_map(|id| wanted.get(*id)).cloned());
        } else if let Load::Head(receipts) = &due.load {
            contents.secret.clone_from(&wanted.members.secret);
            contents.receipts.clone_from(receipts);
        }
        let readers = readers.iter();
        unsealed
            .readers
            .extend(readers.filter_map(|device| self.group.mailbox_address(*device)));
        Some(unsealed)
    }

    /// Returns how far this topic has got at a relay.
    pub(super) fn progress_at(&self, url: &RelayUrl) -> Progress {
        match self.replica(url).filter(|_| self.uses(url)) {
            Some(replica) if replica.read_ended_ms().is_none() => Progress::Reading,
            Some(replica) if !self.is_current() || !replica.due.is_empty() => Progress::Writing,
            _ => Progress::Done,
        }
    }

    /// Returns whether a job is running, or is about to begin because the store has new events.
    pub(super) fn is_busy(&self) -> bool {
        let has_news = self.has_commits && self.needs_members();
        self.retry_at_ms.is_none() && (!self.is_current() || has_news)
    }

    pub(super) fn is_stuck(&self) -> bool {
        self.retry_at_ms.is_some()
    }

    pub(super) fn wakes_at_ms(&self, now: Now) -> Option<u64> {
        let times = self.replicas.values().flat_map(Replica::wakes_at_ms);
        let times = times
            .chain([self.retry_at_ms, self.loads_at_ms()])
            .flatten();
        times.filter(|at_ms| *at_ms > now.mono_ms).min()
    }
}

//! Invariant 40: a post that had its dot reaches each member, or its writer or that member is told.
//!
//! Invariant 33 has the usual case. These are the others: a leave, a long absence, a full mailbox and a copied profile.

use kukuri_domain::limits::MAILBOX_BYTES_MAX;

use super::{
    visits::{Deposit, Visit},
    *,
};
use crate::{acts::RELAYS, relays::relay_at};

/// How long two copies of a profile run side by side after each post. Their parcels wait for the budget.
const SIDE_BY_SIDE: Duration = Duration::from_secs(120);

impl Simulation {
    /// Whether a device has ever sent nearly as much as its mailbox takes.
    pub(super) fn may_be_full(&self, device: Device, topic: TopicId) -> bool {
        let parcels = self.world.relays.sent_since(0);
        let own = parcels
            .iter()
            .filter(|sent| (sent.by, sent.topic) == (device, topic));
        let events = own.flat_map(|sent| &sent.contents.events);
        let sizes = BTreeMap::from_iter(events.map(|event| (event.id(), event.content().len())));
        sizes.values().sum::<usize>() > MAILBOX_BYTES_MAX * 3 / 4
    }

    pub(super) fn check_told(&mut self, visit: &Visit<'_>) -> Checked {
        let mut findings = Vec::new();
        for ((by, topic, relay), deposit) in &self.mailboxes.visits.deposits {
            if *topic == visit.topic && visit.relays.contains(relay) {
                findings.extend(if *by == visit.device {
                    self.check_writer_is_told(visit, deposit)?
                } else {
                    self.check_reader_has_it_or_is_told(visit, *by, deposit)?
                });
            }
        }
        for finding in findings {
            self.tally.add(finding);
        }
        Ok(())
    }

    /// `earlier` is the visitor's own last deposit. A post that nobody has confirmed may have lost its room since.
    fn check_writer_is_told(
        &self,
        visit: &Visit<'_>,
        earlier: &Deposit,
    ) -> Checked<Option<Finding>> {
        let Visit { device, topic, .. } = *visit;
        let visits = &self.mailboxes.visits;
        let view = visits.mailbox(device, topic).expect("it was shown");
        let has_lost_its_dot = |post: &EventId| {
            let delivery = visits.delivery(device, topic, *post);
            delivery.is_some_and(|it| !it.is_in_mailbox && it.confirmed == Some(0))
        };
        let has_same_members = earlier.disk.log(topic) == self.disks[&device].log(topic);
        if !(self.may_be_full(device, topic)
            && has_same_members
            && earlier.dots.iter().any(has_lost_its_dot))
        {
            return Ok(None);
        }
        ensure!(
            40,
            view.left_out + view.unsent > 0,
            "a post of {device} has left the mailbox of {}, and nobody is told",
            self.title(topic)
        );
        Ok(Some(Finding::WriterTold))
    }

    fn check_reader_has_it_or_is_told(
        &self,
        visit: &Visit<'_>,
        by: Device,
        deposit: &Deposit,
    ) -> Checked<Option<Finding>> {
        let Visit { device, topic, .. } = *visit;
        let title = self.title(topic);
        let peers = &self.world.peers;
        let knows_both = |disk: &Disk| {
            let roster = disk.roster(topic, &self.statements);
            roster.is_some_and(|roster| roster.serves(peers[&by]) && roster.serves(peers[&device]))
        };
        // A member who is met may lack the post too, and end the warning. The writer then keeps it in the mailbox.
        if deposit.dots.is_empty()
            || !visit.is_alone
            || !knows_both(visit.before)
            || !knows_both(&deposit.disk)
        {
            return Ok(None);
        }
        let has_all = deposit
            .dots
            .iter()
            .all(|post| self.disks[&device].has_post(topic, *post) || self.may_be_deleted(*post));
        if self.is_recent(deposit.at) {
            if !deposit.has_leave || visit.roster.leave_of(peers[&by]).is_none() {
                return Ok(None);
            }
            ensure!(
                40,
                has_all,
                "{device} lacks a post that {by} left in {title} before leaving"
            );
            return Ok(Some(Finding::FarewellRead));
        }
        if visit.away_since > deposit.at || !visit.roster.serves(peers[&by]) {
            return Ok(None);
        }
        let view = self
            .mailboxes
            .visits
            .mailbox(device, topic)
            .expect("it was shown");
        ensure!(
            40,
            has_all || view.gap.is_some(),
            "{device} lacks a post that had its dot at {by} in {title}, and is not told"
        );
        Ok((!has_all).then_some(Finding::ReaderTold))
    }

    /// The two copies post in turn. Each must be told, and get the other's post.
    pub(super) async fn run_twice(&mut self, device: Device, topic: Topic) -> Checked<Outcome> {
        let Some(&id) = self
            .ids
            .get(topic)
            .filter(|_| self.model.devices[&device].is_honest())
        else {
            return Ok(Outcome::Skipped);
        };
        self.visit(device, crate::acts::Mode::Once).await?;
        let view = self.mailboxes.visits.mailbox(device, id);
        let is_in_use = view.is_some_and(|view| {
            let mut relays = view.relays.iter().map(|relay| relay_at(&relay.url));
            view.pause.is_none() && relays.any(|relay| RELAYS[..2].contains(&relay))
        });
        let are_honest = RELAYS
            .into_iter()
            .all(|relay| self.world.relays.is_honest(relay));
        if !is_in_use || !are_honest || self.may_be_full(device, id) {
            return Ok(Outcome::Skipped);
        }
        let copy = self.world.start_with_copy(device).await;
        let original = self.world.client(device).expect("it runs");
        let clients = [&original, &copy.client];
        let mut posts = Vec::new();
        for client in clients {
            sleep(Duration::from_secs(5)).await;
            posts.extend(
                client
                    .post(by_id(id), "twice")
                    .await
                    .ok()
                    .map(|post| post.event.id()),
            );
        }
        sleep(SIDE_BY_SIDE).await;
        for client in clients.into_iter().filter(|_| !posts.is_empty()) {
            let is_told = client.mailbox(by_id(id)).await.expect("shown").runs_twice;
            let found = client.posts(by_id(id), posts.clone()).await.expect("read");
            ensure!(
                40,
                is_told && found.len() == posts.len(),
                "{device} runs twice in {topic}; told: {is_told}; it has {} of the two posts",
                found.len()
            );
            self.tally.add(Finding::CopyTold);
        }
        copy.stop().await;
        Ok(Outcome::Done)
    }
}

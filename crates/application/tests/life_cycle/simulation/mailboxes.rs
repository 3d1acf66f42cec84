//! What people choose about mailboxes, what they write, and what relays do. `parcels` and `visits` check it.

use kukuri_application::{
    Client,
    views::{MailboxRelayState, MailboxView},
};

use super::{visits::Visits, *};
use crate::{
    acts::{MailboxChoice, Mood, Relay},
    relays::{SUGGESTED, relay_at, url_of},
};

#[derive(Default)]
pub(super) struct Mailboxes {
    /// The relays to which the user of each device has ever said yes.
    pub(super) consents: BTreeSet<(Device, Relay)>,
    /// The relays that each device has listed for a topic, and that its user has not taken away since.
    pub(super) uses: BTreeSet<(Device, TopicId, Relay)>,
    pub(super) written: BTreeMap<EventId, Written>,
    /// The number of parcels that were checked.
    pub(super) checked: usize,
    /// The events of these parcels.
    pub(super) carried: BTreeSet<EventId>,
    /// The devices whose removal each device knew of at that time.
    pub(super) reported: BTreeMap<Device, BTreeSet<Device>>,
    pub(super) visits: Visits,
}

/// A post, or the deletion of one.
pub(super) struct Written {
    pub(super) by: Device,
    pub(super) topic: TopicId,
    /// The statements that its device had before.
    pub(super) log: Vec<EventId>,
    /// The post that it deletes, and the number of parcels that were sent before.
    pub(super) deletes: Option<(EventId, usize)>,
}

impl Simulation {
    pub(super) async fn choose_mailbox(
        &mut self,
        device: Device,
        client: &Client,
        destination: Destination,
        choice: MailboxChoice,
    ) -> Result<(), Failure> {
        let id = self.id_of(device, destination).await?;
        let topic = by_id(id);
        let typed = |relays: &[Relay]| relays.iter().map(|it| url_of(it).to_string()).collect();
        let view = match choice {
            MailboxChoice::Add(relay) => {
                let relays = relay.as_slice();
                self.record_consent(device, relay.map_or(&SUGGESTED[..], |_| relays));
                let added = client.add_mailbox_relays(topic, typed(relays)).await?;
                added.mailbox
            }
            MailboxChoice::Answer(is_accepted) => {
                let view = client.mailbox(topic.clone()).await?;
                let proposal = view.proposal.or(view.declined);
                let proposal = proposal.ok_or_else(|| Failure::unexpected("nobody asks"))?;
                let relays = Vec::from_iter(proposal.relays.iter().map(relay_at));
                if is_accepted {
                    self.record_consent(device, &relays);
                }
                let answered = client.answer_mailbox(topic, is_accepted, typed(&relays));
                answered.await?
            }
            MailboxChoice::Drop(relay) => {
                // Talks may lose the relay too. The next visit shows what is left.
                self.mailboxes.uses.retain(|(by, ..)| *by != device);
                self.mailboxes.visits.forget_deposits_by(device);
                let dropped = client.drop_mailbox_relays(topic, typed(relay.as_slice()));
                dropped.await?
            }
        };
        if !self.world.machines[&device].profile.store().has_crashed() {
            self.record_uses(device, id, &view);
        }
        Ok(())
    }

    fn record_consent(&mut self, device: Device, relays: &[Relay]) {
        let consents = relays.iter().map(|relay| (device, *relay));
        self.mailboxes.consents.extend(consents);
    }

    /// A backup has the choices of the device that made it, and a full pairing passes them on.
    pub(super) fn inherit_consents(&mut self, device: Device, maker: Device) {
        let consents = self.mailboxes.consents.iter();
        let relays = consents.filter_map(|(by, relay)| (*by == maker).then_some(*relay));
        self.record_consent(device, &Vec::from_iter(relays));
    }

    pub(super) fn record_uses(&mut self, device: Device, topic: TopicId, view: &MailboxView) {
        let relays = view.relays.iter();
        let used = relays.filter(|relay| relay.state != MailboxRelayState::Clearing);
        let uses = used.map(|relay| (device, topic, relay_at(&relay.url)));
        self.mailboxes.uses.extend(uses);
    }

    /// Records a post, or the deletion of the post `deletes`.
    pub(super) fn record_written(
        &mut self,
        by: Device,
        topic: TopicId,
        id: EventId,
        deletes: Option<EventId>,
    ) {
        let log = self.disks.get(&by).and_then(|disk| disk.logs.get(&topic));
        let written = Written {
            by,
            topic,
            log: log.cloned().unwrap_or_default(),
            deletes: deletes.map(|post| (post, self.world.relays.count_sent())),
        };
        self.mailboxes.written.insert(id, written);
    }

    pub(super) fn set_mood(&mut self, relay: Relay, mood: Mood) {
        self.world.relays.set_mood(relay, mood);
        if mood != Mood::Honest {
            self.mailboxes.visits.forget_deposits_at(relay);
        }
    }

    pub(super) fn lose_parcels(&mut self, relay: Relay, step: usize) {
        self.world.relays.lose(relay, step);
        self.mailboxes.visits.forget_deposits_at(relay);
    }
}

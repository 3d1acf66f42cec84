//! The recovery of two people who are never online together. They take turns, and other members carry
//! between them.

use std::mem;

use super::{meetings::Group, *};

#[derive(Default)]
pub(super) struct Shifts {
    /// The groups at the end of the last turn.
    earlier_groups: Vec<Group>,
    /// The requests that wait for the turn of the person who is away.
    errands: Vec<Errand>,
    /// The safety words that the user of a device has told an admin on the phone.
    pub(super) words: BTreeMap<(Device, TopicId), String>,
}

/// Something that a person was asked to do while they were away.
pub(super) enum Errand {
    /// A line of a script.
    Step(String),
    /// Remove the person of `device`, and hand them a new ticket.
    Removal {
        remover: Device,
        device: Device,
        topic: Topic,
    },
}

impl Shifts {
    pub(super) fn postpone(&mut self, errand: Errand) {
        self.errands.push(errand);
    }

    pub(super) fn has_errands(&self) -> bool {
        !self.errands.is_empty()
    }
}

impl Simulation {
    /// One person goes before the other comes.
    pub(super) async fn change_shift(&mut self, [comes, goes]: [Person; 2]) -> Checked {
        self.shifts.earlier_groups = self.meetings.groups.clone();
        self.step(format!("{goes} away")).await?;
        self.step(format!("{comes} back")).await.map(drop)
    }

    /// The person who has come catches up, and does what they were asked to do. Returns whether there was
    /// any errand.
    pub(super) async fn run_errands(&mut self) -> Checked<bool> {
        self.step("settle".to_owned()).await?;
        let errands = mem::take(&mut self.shifts.errands);
        if errands.is_empty() {
            return Ok(false);
        }
        for errand in errands {
            match errand {
                Errand::Step(line) => drop(self.step(line).await?),
                Errand::Removal {
                    remover,
                    device,
                    topic,
                } => self.remove_and_invite(remover, device, topic).await?,
            }
        }
        self.step("settle".to_owned()).await?;
        Ok(true)
    }

    /// The members who are away now, and met one of these `carriers` in their turn.
    pub(super) fn carried_to(&self, carriers: &[Device], topic: TopicId) -> Vec<Device> {
        let mut members = self.absent_members(topic);
        members.retain(|member| {
            self.shifts.earlier_groups.iter().any(|group| {
                group.topic == topic
                    && group.devices.contains(member)
                    && carriers.iter().any(|one| group.devices.contains(one))
            })
        });
        members
    }

    /// The members of the last turn who are away now.
    pub(super) fn absent_members(&self, topic: TopicId) -> Vec<Device> {
        let groups = self.shifts.earlier_groups.iter();
        let groups = groups.filter(|group| group.topic == topic);
        let members = groups.flat_map(|group| group.devices.iter().copied());
        members.filter(|one| self.model.is_away(*one)).collect()
    }
}

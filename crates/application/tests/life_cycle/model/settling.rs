//! What a settle makes certain.

use super::*;

/// The pairs of devices that a limit keeps from finding each other in a topic, in both orders.
pub type Apart = BTreeSet<(Topic, Device, Device)>;

impl Model {
    /// The devices of all who are not away have been connected until `now`, in minutes since the start.
    pub fn settle(&mut self, now: u64, apart: &Apart) {
        let topics: Vec<Topic> = self.topics.keys().copied().collect();
        let away = self.devices.keys().copied();
        let away: BTreeSet<Device> = away.filter(|one| self.is_away(*one)).collect();
        for device in &away {
            self.state(*device).current.clear();
        }
        // What they did may be heard at any time, and races all that happens until then.
        for change in &mut self.changes {
            change.is_sound &= !away.contains(&change.by);
        }
        self.settle_circles();
        for topic in &topics {
            self.settle_changes(topic, now);
        }
        self.share_keys();
        for topic in &topics {
            self.find_current(topic, apart);
        }
        self.settle_removed_devices();
        self.changes.retain(|change| away.contains(&change.by));
        self.spread();
    }

    /// A new device is certainly in its circle if the device that brought it still is.
    fn settle_circles(&mut self) {
        let before = self.devices.clone();
        for (device, state) in &mut self.devices {
            if (self.away.contains(device.person) || self.absent.contains(device))
                && !state.is_stolen
            {
                continue;
            }
            if state.sponsor.take().is_some() {
                state.is_syncing &= is_sponsored(&before, *device);
            }
            if state.is_syncing && state.is_reliable() && state.full.is_some() {
                state.full = Some(Certain);
            }
        }
    }

    fn settle_changes(&mut self, topic: Topic, now: u64) {
        let is_here = |change: &&Change| change.topic == Some(topic);
        let voids_acts = self.changes.iter().filter(is_here).any(|one| {
            let person = match one.what {
                What::Removed { person, .. } => person,
                What::Returned { .. } => one.by.person,
                _ => return false,
            };
            let mut others = self.changes.iter().filter(is_here);
            others.any(|other| {
                let is_admin_act = matches!(
                    other.what,
                    What::Invited(_) | What::Revoked(_) | What::Removed { .. }
                );
                is_admin_act && other.by.person == person && other.by != one.by
            })
        });
        if voids_acts {
            self.doubt_topic(topic);
        }
        let changes: Vec<Change> = self.changes.iter().filter(is_here).cloned().collect();
        for change in &changes {
            if let What::Invited(id) = change.what {
                let is_heard = change.is_sound && self.is_current(change.by, topic);
                let ticket = self.tickets.get_mut(&id).expect("it was made");
                ticket.is_known = is_heard;
                if !is_heard {
                    ticket.validity = Doubtful;
                }
            }
        }
        // A kept invite ends when its maker hears of any of these, even of one that is older.
        let may_end_kept = changes.iter().any(|change| {
            !matches!(
                change.what,
                What::Invited(_) | What::Joined { .. } | What::Named
            )
        });
        for ticket in self.tickets.values_mut().filter(|_| may_end_kept) {
            if ticket.is_kept && ticket.topic == topic && ticket.validity == Valid {
                ticket.validity = Doubtful;
            }
        }
        for change in changes.iter().filter(|change| change.is_sound) {
            if !self.topics[topic].is_taken {
                self.settle_change(change, &changes, topic, now);
            }
        }
    }

    fn settle_change(&mut self, change: &Change, all: &[Change], topic: Topic, now: u64) {
        let by = change.by;
        let others = || all.iter().filter(|other| !std::ptr::eq(*other, change));
        let has_joined = others().any(|other| {
            let is_join = matches!(
                other.what,
                What::Joined { .. } | What::Named | What::Returning
            );
            other.by.person == by.person && is_join && other.by != by
        });
        match &change.what {
            &What::Joined { key, is_admitted } => {
                let id = self.keys[key].ticket.expect("it came by a ticket");
                let ticket = &self.tickets[&id];
                let uses = self
                    .keys
                    .iter()
                    .filter(|key| key.ticket == Some(id))
                    .count();
                let is_repeated = others()
                    .any(|other| other.by == by && matches!(other.what, What::Joined { .. }));
                let is_open = ticket.ends_at.is_none_or(|end| now < end);
                let has_meeting_place =
                    ticket.ends_at.is_some() && self.has_witness(topic, by.person);
                let is_reached = if ticket.is_kept {
                    // The removal of any device may end the invite, or pause the mailbox.
                    self.is_current(ticket.by, topic)
                        && self.topics[topic].late_leavers.is_empty()
                        && self.devices.values().all(|one| !one.is_doubted)
                } else {
                    self.is_current(ticket.by, topic) || has_meeting_place
                };
                let is_calm = PEOPLE.iter().all(|one| !self.is_disturbed(one, topic));
                if ticket.validity == Valid
                    && (uses == 1 || !ticket.once)
                    && ((is_open && is_reached) || (is_admitted && is_calm))
                    && !(has_joined || is_repeated)
                    && !self.is_disturbed(by.person, topic)
                    && !self.topics[topic].late_leavers.contains(by.person)
                {
                    (self.keys[key].validity, self.keys[key].is_known) = (Valid, true);
                }
            }
            What::Removed {
                person,
                keys,
                tickets,
                has_owner_key,
                new_key,
            } => {
                let is_named = others().any(|other| {
                    matches!(other.what, What::Named | What::Returning) && other.by != by
                });
                let is_admin = self.topics[topic].admins.contains(person);
                if self.is_current(by, topic) && !is_named && (*has_owner_key || !is_admin) {
                    if new_key.is_some() || !self.may_postpone_revoke(by, topic, person) {
                        self.end(by, keys, tickets);
                    } else {
                        let known = keys.iter().copied().filter(|key| self.keys[*key].is_known);
                        self.end(by, &Vec::from_iter(known), &[]);
                    }
                    if let Some(key) = *new_key {
                        self.settle_new_key(key, others().next().is_none());
                    }
                    if self
                        .keys_of(person, topic)
                        .all(|key| self.keys[key].validity == Ended)
                    {
                        self.topic(topic).admins.remove(person);
                    }
                }
            }
            What::Revoked(tickets) if self.is_current(by, topic) => self.end(by, &[], tickets),
            What::Returned { key, keys, tickets } => {
                let is_alone =
                    others().all(|other| other.by == by && matches!(other.what, What::Returning));
                if is_alone && self.devices[&by].is_reliable() {
                    self.end(by, keys, tickets);
                    self.settle_new_key(*key, true);
                }
            }
            What::Left(keys) => {
                let is_raced = self.has_thief(by.person)
                    || others().any(|other| {
                        other.by.person == by.person && !matches!(other.what, What::Left(_))
                    })
                    || others().any(|other| other.by == by)
                    || self
                        .changes
                        .iter()
                        .any(|one| one.topic.is_none() && one.by.person == by.person);
                if !is_raced && self.has_witness(topic, by.person) {
                    let keys = keys.iter().copied().filter(|key| self.can_use(by, *key));
                    self.end(by, &keys.collect::<Vec<_>>(), &[]);
                }
            }
            _ => {}
        }
    }

    /// Everybody has the `Join` of a key that has replaced others.
    fn settle_new_key(&mut self, key: KeyId, is_calm: bool) {
        let key = &mut self.keys[key];
        key.is_known = true;
        if is_calm && !self.topics[key.topic].late_leavers.contains(key.by.person) {
            key.validity = Valid;
        }
    }

    /// Whether a third device may be in the topic, and none has certainly answered the removal of `person`.
    fn may_postpone_revoke(&self, by: Device, topic: Topic, person: Person) -> bool {
        let others = || {
            let devices = self.devices.keys().copied();
            devices.filter(|one| *one != by && one.person != person)
        };
        others().any(|one| self.may_read(one, topic))
            && !others().any(|one| self.is_current(one, topic))
    }

    /// A kept ticket ends only if its maker has certainly heard what `by` has done.
    fn end(&mut self, by: Device, keys: &[KeyId], tickets: &[u32]) {
        for key in keys {
            self.keys[*key].validity = Ended;
        }
        for id in tickets {
            let ticket = &self.tickets[id];
            if !ticket.is_kept || ticket.by == by || self.is_current(ticket.by, ticket.topic) {
                self.tickets.entry(*id).and_modify(|it| it.validity = Ended);
            }
        }
    }

    /// Whether the device has the key, or syncs with a current device that has it.
    fn can_use(&self, device: Device, key: KeyId) -> bool {
        self.devices_of(device.person).any(|(other, state)| {
            let is_helping =
                self.sync_together(device, other) && state.current.contains(self.keys[key].topic);
            state.keys.get(&key) == Some(&Certain) && (other == device || is_helping)
        })
    }

    pub fn sync_together(&self, one: Device, other: Device) -> bool {
        let one = &self.devices[&one];
        let other = &self.devices[&other];
        let syncs = |state: &DeviceState| state.is_syncing && state.is_reliable();
        syncs(one) && syncs(other) && one.circle == other.circle
    }

    /// Whether something since the last settle may have cut the person off before others heard them.
    fn is_disturbed(&self, person: Person, topic: Topic) -> bool {
        let mut changes = self.changes.iter().filter(|one| one.topic == Some(topic));
        self.has_lost_device(person)
            || changes.any(|change| match change.what {
                What::Left(_) | What::Returned { .. } => change.by.person == person,
                What::Removed {
                    person: removed, ..
                } => removed == person,
                _ => false,
            })
    }

    /// Whether another person has a device that has been a member since the last settle.
    fn has_witness(&self, topic: Topic, person: Person) -> bool {
        let mut devices = self.devices.keys();
        devices.any(|device| device.person != person && self.is_current(*device, topic))
    }

    /// Devices that sync give each other places, and the full ones get the keys.
    fn share_keys(&mut self) {
        let before = self.clone();
        let present = before.devices.iter();
        for (holder, held) in present.filter(|(one, _)| !before.is_away(**one)) {
            let keys = held.keys.iter().filter(|(key, certainty)| {
                let has_place = held.places.get(key) == Some(&Certain);
                **certainty == Certain && has_place && before.keys[**key].validity == Valid
            });
            for (key, _) in keys {
                for (device, _) in before.devices_of(holder.person) {
                    if before.sync_together(*holder, device) {
                        let state = self.state(device);
                        state.places.insert(*key, Certain);
                        if state.full == Some(Certain) {
                            state.keys.insert(*key, Certain);
                        }
                    }
                }
            }
        }
    }

    /// The devices that must read are those with a certain place, unless a limit keeps them from the others.
    fn find_current(&mut self, topic: Topic, apart: &Apart) {
        let is_continued = self
            .devices
            .keys()
            .any(|device| self.is_current(*device, topic));
        let mut was_current = self
            .devices
            .values()
            .map(|state| state.current.contains(topic));
        let has_returned = self.changes.iter().any(|change| {
            change.topic == Some(topic)
                && change.is_sound
                && matches!(change.what, What::Returned { .. })
        });
        if !(is_continued || (has_returned && was_current.any(|was| was))) {
            // No device certainly has all that was written.
            self.doubt_topic(topic);
        }
        let placed = self.devices.keys().copied();
        let placed: Vec<Device> = placed
            .filter(|one| self.has_certain_place(*one, topic) && !self.is_away(*one))
            .collect();
        let first = placed
            .iter()
            .max_by_key(|one| self.is_current(**one, topic));
        let mut reached: BTreeSet<Device> = first.into_iter().copied().collect();
        let is_linked = |one, other| !apart.contains(&(topic, one, other));
        while let Some(next) = placed.iter().find(|one| {
            !reached.contains(one) && reached.iter().any(|other| is_linked(**one, *other))
        }) {
            reached.insert(*next);
        }
        for (device, state) in &mut self.devices {
            if reached.contains(device) {
                state.current.insert(topic)
            } else {
                state.current.remove(topic)
            };
        }
    }

    /// Devices hear of a removal, close their circle if the device was full, and put it out.
    fn settle_removed_devices(&mut self) {
        let removals = self.devices.iter();
        let removals = removals.filter(|(by, state)| state.is_reliable() && !self.is_away(**by));
        let removals =
            removals.flat_map(|(by, state)| state.has_removed.iter().map(|lost| (*by, *lost)));
        let removals: Vec<(Device, Device)> = removals.collect();
        for (by, lost) in removals {
            let told = self.devices_of(by.person).map(|(device, _)| device);
            let told: Vec<Device> = told.filter(|one| self.hears_of(*one, by, lost)).collect();
            let circle = self.devices[&lost].circle;
            let is_full = self.devices[&lost].full.is_some();
            for device in told {
                if self.sync_together(by, device) && self.devices[&by].circle == circle {
                    self.state(lost).receives.retain(|one| Some(*one) != circle);
                } else if is_full && device != by {
                    self.state(device).sends.retain(|one| Some(*one) != circle);
                }
                // After an earlier loss a thief may have written what a shared topic says. The device
                // then stops syncing, and leaves the rest to its user.
                let is_first = self
                    .devices_of(by.person)
                    .all(|(one, state)| one == lost || !state.is_doubted);
                if !(device == by || is_first || self.sync_together(by, device)) {
                    continue;
                }
                self.state(device).has_removed.insert(lost);
                for key in self.usable_keys(device) {
                    let state = self.state(lost);
                    state.places.remove(&key);
                    state.put_out.insert(key);
                }
            }
        }
    }

    /// Whether `device` has heard that `by` removed `lost`: in their circle, or through a shared topic.
    fn hears_of(&self, device: Device, by: Device, lost: Device) -> bool {
        let state = &self.devices[&device];
        let removed = &self.devices[&lost];
        let is_paired = state.circle.is_some() && state.circle == removed.circle;
        let mut keys = self.usable_keys(by).into_iter();
        let shares_topic = keys.any(|key| state.current.contains(self.keys[key].topic));
        let is_told =
            self.sync_together(by, device) || (removed.full == Some(Certain) && shares_topic);
        device == by || (state.is_reliable() && is_paired && is_told)
    }

    /// The valid keys with which the device can write statements that all members get.
    fn usable_keys(&self, device: Device) -> Vec<KeyId> {
        let state = &self.devices[&device];
        let keys = state.keys.iter().filter(|(key, held)| {
            let key = &self.keys[**key];
            **held == Certain && key.validity == Valid && state.current.contains(key.topic)
        });
        keys.map(|(key, _)| *key).collect()
    }
}

fn is_sponsored(devices: &BTreeMap<Device, DeviceState>, device: Device) -> bool {
    let circle = devices[&device].circle;
    let mut sponsors =
        std::iter::successors(Some(device), |one| devices[one].sponsor).take(devices.len());
    sponsors.all(|one| {
        let state = &devices[&one];
        state.is_syncing && state.is_reliable() && state.circle == circle
    })
}

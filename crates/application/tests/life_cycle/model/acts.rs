//! What each act makes possible. A command gets here only if it succeeded, or crashed and may have.

use kukuri_application::views::{DeviceKind, Standing};

use super::*;
use crate::acts::THIEFS_PROFILES;

/// Members accept a ticket for so many minutes after its end, and one more for rounding.
const GRACE_MINUTES: u64 = 11;

impl Model {
    pub fn create(&mut self, by: Device, topic: Topic) {
        let state = TopicState {
            founder: by.person,
            admins: [by.person].into(),
            late_leavers: BTreeSet::new(),
            movers: BTreeSet::new(),
            is_taken: false,
        };
        self.topics.insert(topic, state);
        let key = self.add_key(by, topic, None);
        (self.keys[key].validity, self.keys[key].is_known) = (Valid, true);
        let state = self.state(by);
        state.owner_keys.insert(topic);
        if state.is_reliable() {
            state.current.insert(topic);
        }
    }

    pub fn invite(&mut self, by: Device, topic: Topic, id: u32, once: bool, ends_at: Option<u64>) {
        let is_sound = self.record(by, topic, true, What::Invited(id));
        let ticket = Ticket {
            topic,
            by,
            once,
            ends_at,
            validity: if is_sound { Valid } else { Doubtful },
            is_known: false,
            is_kept: false,
            accepted_by: BTreeSet::new(),
            is_personal: false,
        };
        self.tickets.insert(id, ticket);
    }

    /// The invite that was just made stays out of the log.
    pub fn keep_invite(&mut self, id: u32) {
        self.tickets.get_mut(&id).expect("it was made").is_kept = true;
    }

    /// The device has dropped a relay, which may have been its last.
    pub fn doubt_kept_invites(&mut self, by: Device) {
        for ticket in self.tickets.values_mut() {
            if ticket.is_kept && ticket.by == by && ticket.validity == Valid {
                ticket.validity = Doubtful;
            }
        }
    }

    /// `said` is the standing that the command reported; `None` after a crash.
    pub fn accept(&mut self, by: Device, id: u32, now: u64, said: Option<Standing>) {
        let ticket = self.tickets.get_mut(&id).expect("it was made");
        ticket.accepted_by.insert(by);
        let ticket = ticket.clone();
        let topic = ticket.topic;
        self.state(by).has_tried.insert(topic);
        let is_in = self.is_current(by, topic) && ticket.is_known && !ticket.is_kept;
        let is_over = ticket.ends_at.is_some_and(|end| end + GRACE_MINUTES < now);
        let is_waiting =
            |key: &Key| key.by == by && key.ticket == Some(id) && key.validity != Ended;
        if is_in || is_over || ticket.validity == Ended {
            return;
        }
        let earlier: Vec<KeyId> = (0..self.keys.len())
            .filter(|key| self.keys[*key].ticket == Some(id))
            .collect();
        if ticket.once && !earlier.is_empty() {
            let is_known = earlier.iter().any(|key| self.keys[*key].is_known);
            if is_known && (said == Some(Standing::InviteUsed) || !self.has_stale_members(topic)) {
                return;
            }
            // A second use may shut out the first.
            for key in earlier {
                if !is_waiting(&self.keys[key]) && self.keys[key].validity == Valid {
                    self.keys[key].validity = Doubtful;
                }
            }
        }
        let state = &self.devices[&by];
        let mut known = self.keys_of(by.person, topic);
        let has_place =
            known.any(|key| self.keys[key].validity != Ended && state.places.contains_key(&key));
        drop(known);
        let is_sound = said.is_some() && !has_place && state.sponsor.is_none();
        let key = self.add_key(by, topic, Some(id));
        let is_admitted = said == Some(Standing::In);
        self.changes.push(Change {
            by,
            topic: Some(topic),
            is_sound: is_sound && self.devices[&by].is_reliable(),
            what: What::Joined { key, is_admitted },
        });
    }

    /// The device accepts an invite whose ticket the model has not seen.
    pub fn accept_invite(&mut self, by: Device, topic: Topic, now: u64) {
        let id = u32::MAX - u32::try_from(self.tickets.len()).expect("they are few");
        let ticket = Ticket {
            topic,
            by,
            once: true,
            ends_at: None,
            validity: Doubtful,
            is_known: false,
            is_kept: false,
            accepted_by: BTreeSet::new(),
            is_personal: true,
        };
        self.tickets.insert(id, ticket);
        self.accept(by, id, now, None);
    }

    pub fn name_admin(&mut self, by: Device, topic: Topic, person: Person) {
        self.record(by, topic, true, What::Named);
        self.topic(topic).admins.insert(person);
        self.topic(topic).is_taken |= self.devices[&by].is_stolen;
    }

    /// The device revokes the invites of these tickets, or all.
    pub fn revoke(&mut self, by: Device, topic: Topic, only: Option<&[u32]>, is_complete: bool) {
        let tickets = self.withdraw(by, topic, only);
        if self.devices[&by].owner_keys.contains(topic) {
            self.topic(topic).admins.insert(by.person);
        }
        self.record(by, topic, is_complete, What::Revoked(tickets));
    }

    /// The person has moved from a topic to the one that replaces it. Their devices keep their places.
    pub fn move_from(&mut self, person: Person, topic: Topic) {
        self.topic(topic).movers.insert(person);
        for device in Vec::from_iter(self.devices_of(person).map(|(device, _)| device)) {
            self.stop_topic(device, topic);
        }
    }

    pub fn remove(&mut self, by: Device, topic: Topic, person: Person, is_complete: bool) {
        self.replace_keys(by, topic, person, None, is_complete);
    }

    /// The removal also undoes the person's invites, so anybody may be out.
    pub fn remove_since(&mut self, by: Device, topic: Topic, person: Person) {
        self.topic(topic).is_taken |= self.devices[&by].owner_keys.contains(topic);
        self.doubt_topic(topic);
        self.remove(by, topic, person, false);
    }

    /// `asker` has the new key.
    pub fn confirm(&mut self, by: Device, topic: Topic, asker: Device, is_complete: bool) {
        self.replace_keys(by, topic, asker.person, Some(asker), is_complete);
    }

    fn replace_keys(
        &mut self,
        by: Device,
        topic: Topic,
        person: Person,
        asker: Option<Device>,
        is_complete: bool,
    ) {
        let has_owner_key = self.devices[&by].owner_keys.contains(topic);
        let is_sound = is_complete && self.is_current(by, topic);
        let (keys, tickets) = self.withdraw_and_remove(by, topic, person);
        if has_owner_key {
            // The holder of the owner key names itself to withdraw the invites.
            self.topic(topic).admins.insert(by.person);
        }
        let what = What::Removed {
            person,
            keys,
            tickets,
            has_owner_key,
            new_key: asker.map(|asker| self.add_key(asker, topic, None)),
        };
        self.record(by, topic, is_sound, what);
    }

    /// The device has joined with the owner key, by a command or by itself.
    pub fn begin_return(&mut self, by: Device, topic: Topic) {
        let key = self.add_key(by, topic, None);
        self.state(by).returns.insert(topic, key);
        self.topic(topic).admins.insert(by.person);
        self.topic(topic).is_taken |= self.devices[&by].is_stolen;
        self.record(by, topic, true, What::Returning);
    }

    /// The device has removed the owner's other keys.
    pub fn finish_return(&mut self, by: Device, topic: Topic) {
        let is_sound = self.is_current(by, topic);
        let (mut keys, tickets) = self.withdraw_and_remove(by, topic, by.person);
        let key = self.state(by).returns.remove(topic).expect("it has begun");
        keys.retain(|old| *old != key);
        self.changes.push(Change {
            by,
            topic: Some(topic),
            is_sound,
            what: What::Returned { key, keys, tickets },
        });
    }

    pub fn import_owner_key(&mut self, by: Device, topic: Topic) {
        let state = self.state(by);
        state.owner_keys.insert(topic);
        // The file has brought a profile of the thief in.
        if THIEFS_PROFILES.contains(&by.person) {
            state.has_tried.insert(topic);
        }
    }

    /// A thief has started kukuri with a new identity.
    pub fn add_profile(&mut self, device: Device) {
        self.state(device);
    }

    pub fn export_owner_key(&mut self, by: Device, topic: Topic) {
        self.state(by).owner_keys.remove(topic);
    }

    pub fn leave(&mut self, by: Device, topic: Topic, is_complete: bool) {
        let state = &self.devices[&by];
        let is_known_out =
            state.is_honest() && !self.may_read(by, topic) && state.sponsor.is_none();
        let is_connected = state.is_syncing && state.is_reliable() && state.sponsor.is_none();
        if !is_known_out && !is_connected && !state.sends.is_empty() {
            self.topic(topic).late_leavers.insert(by.person);
        }
        let is_sound = is_complete && self.is_current(by, topic);
        let keys = self.doubt_keys(by.person, topic);
        self.record(by, topic, is_sound, What::Left(keys));
        self.stop_topic(by, topic);
    }

    pub fn erase_topic(&mut self, by: Device, topic: Topic) {
        self.record(by, topic, false, What::Left(Vec::new()));
        self.stop_topic(by, topic);
        let keys: Vec<KeyId> = self.keys_of(by.person, topic).collect();
        let state = self.state(by);
        state.owner_keys.remove(topic);
        for key in keys {
            state.keys.entry(key).and_modify(|held| *held = Possible);
        }
    }

    pub fn pair(&mut self, provider: Device, guest: Device, kind: DeviceKind) {
        self.open_circle(provider);
        if self.state(guest).is_doubted {
            // A device that knows of the guest's removal closes the circle.
            self.doubt_circles(provider.person);
        }
        let hosting = self.devices[&provider].clone();
        let state = self.state(guest);
        let was_full = state
            .full
            .filter(|_| !state.receives.is_disjoint(&hosting.sends));
        state.full = was_full.or((kind == DeviceKind::Full).then_some(Possible));
        (state.circle, state.is_syncing) = (hosting.circle, hosting.is_syncing);
        state.receives.extend(&hosting.sends);
        (state.sends, state.sponsor) = (hosting.sends, Some(provider));
        self.record_devices(provider, What::AddedDevice);
    }

    /// The provider has added the guest to its circle, and has put it out again if it was new to the account.
    pub fn break_off_pairing(&mut self, provider: Device, guest: Device) {
        self.open_circle(provider);
        if self.devices.contains_key(&guest) && !self.sync_together(provider, guest) {
            let sends = self.devices[&provider].sends.clone();
            self.state(guest).receives.extend(sends);
        }
        self.record_devices(provider, What::AddedDevice);
    }

    /// The guest has paired, and the provider may not know that.
    pub fn doubt_pairing(&mut self, guest: Device) {
        self.doubt_circles(guest.person);
        self.state(guest).is_doubted = true;
    }

    /// A provider founds a circle unless it has an open one.
    fn open_circle(&mut self, provider: Device) {
        let is_calm = !self.has_lost_device(provider.person) && !self.has_thief(provider.person);
        let circle = self.circles.len();
        if !self.devices[&provider].is_syncing {
            self.circles.push(BTreeSet::new());
            let state = self.state(provider);
            // If it went on in an earlier circle instead, it may yet hear of a loss there.
            state.is_syncing = state.sends.is_empty() || is_calm;
            state.circle = Some(circle);
            state.sends.insert(circle);
            state.receives.insert(circle);
        }
        self.state(provider).full = Some(Certain);
    }

    fn doubt_circles(&mut self, person: Person) {
        for (device, state) in &mut self.devices {
            state.is_syncing &= device.person != person;
        }
    }

    pub fn back_up(&mut self, by: Device, id: u32) {
        let mut state = self.devices[&by].clone();
        for (key, held) in &mut state.keys {
            if !self.is_current(by, self.keys[*key].topic) {
                *held = Possible;
            }
        }
        self.backups.insert(id, (by, state));
    }

    /// An automatic backup has the keys of now, and all else may be a day old.
    pub fn back_up_by_itself(&mut self, by: Device, id: u32) {
        let earlier = self.backups.remove(&id).map(|(_, state)| state);
        self.back_up(by, id);
        let (_, state) = self.backups.get_mut(&id).expect("it was just made");
        state.has_removed.clear();
        state.is_syncing = false;
        if let Some(earlier) = earlier {
            state.owner_keys.extend(earlier.owner_keys);
            state.sends.extend(earlier.sends);
        }
    }

    pub fn restore(&mut self, device: Device, id: u32) {
        let (maker, backup) = self.backups[&id].clone();
        // Only the key of a circle brings a restored device into it.
        let is_full = backup.full.is_some();
        let circles = if is_full {
            backup.sends
        } else {
            BTreeSet::new()
        };
        let has_tried = backup.places.keys().map(|key| self.keys[*key].topic);
        let has_tried = has_tried.chain(backup.has_tried).collect();
        *self.state(device) = DeviceState {
            has_tried,
            is_stolen: device.is_made_by_thief(),
            sponsor: Some(maker),
            owner_keys: backup.owner_keys,
            places: backup.keys.clone(),
            keys: backup.keys,
            has_removed: backup.has_removed,
            full: backup.full,
            circle: backup.circle.filter(|_| backup.full == Some(Certain)),
            is_syncing: backup.is_syncing && backup.full == Some(Certain),
            receives: if is_full {
                backup.receives
            } else {
                BTreeSet::new()
            },
            sends: circles,
            ..DeviceState::default()
        };
        self.record_devices(device, What::Restored);
    }

    pub fn remove_device(&mut self, by: Device, device: Device, is_complete: bool) {
        let remover = self.devices[&by].clone();
        let lost = self.devices[&device].clone();
        let is_sound = is_complete && remover.is_honest();
        let is_paired = remover.circle.is_some() && remover.circle == lost.circle;
        let is_limited = lost.full.is_none() && lost.sponsor.is_none();
        let is_expelled = is_paired
            && is_limited
            && lost.is_gone
            && remover.is_syncing
            && remover.sponsor.is_none()
            && remover.full == Some(Certain);
        if !(is_sound && is_expelled) {
            self.doubt_circles(by.person);
        }
        let state = self.state(device);
        state.is_removed |= is_sound;
        state.is_doubted = true;
        state.doubt_places();
        if is_sound {
            let state = self.state(by);
            state.has_removed.insert(device);
            if is_paired && (lost.full.is_some() || remover.full.is_none() || !lost.is_gone) {
                state.sends.clear();
            }
        }
        self.record_devices(by, What::LostDevice);
    }

    /// The device broke, was wiped, or was stolen.
    pub fn lose(&mut self, device: Device, is_stolen: bool) {
        let state = self.state(device);
        state.is_stolen |= is_stolen;
        state.was_stolen_with_owner_key |= is_stolen && !state.owner_keys.is_empty();
        state.is_gone |= !is_stolen;
        state.doubt_places();
        if !is_stolen {
            state.sends.clear();
        }
        self.record_devices(device, What::LostDevice);
    }

    /// Whether the device had everybody's statements at the last settle, and nothing may have put it out since.
    pub fn is_current(&self, device: Device, topic: Topic) -> bool {
        self.devices[&device].current.contains(topic) && self.has_certain_place(device, topic)
    }

    pub(super) fn has_certain_place(&self, device: Device, topic: Topic) -> bool {
        let state = &self.devices[&device];
        let mut keys = self.keys_of(device.person, topic);
        state.is_reliable()
            && !self.topics[topic].is_taken
            && !self.topics[topic].movers.contains(device.person)
            && keys.any(|key| {
                self.keys[key].validity == Valid && state.places.get(&key) == Some(&Certain)
            })
    }

    pub(super) fn has_lost_device(&self, person: Person) -> bool {
        let mut changes = self.changes.iter();
        changes.any(|one| one.by.person == person && matches!(one.what, What::LostDevice))
    }

    /// Whether a device may act as a member on an old log.
    fn has_stale_members(&self, topic: Topic) -> bool {
        self.devices.iter().any(|(device, state)| {
            let mut keys = self.keys_of(device.person, topic);
            let has_heard_of_end = state.is_honest() && state.sponsor.is_none();
            let has_place = keys.any(|key| {
                state.places.contains_key(&key)
                    && !(has_heard_of_end && self.keys[key].validity == Ended)
            });
            !state.is_gone && has_place && !state.current.contains(topic)
        })
    }

    fn add_key(&mut self, by: Device, topic: Topic, ticket: Option<u32>) -> KeyId {
        let key = self.keys.len();
        let state = self.state(by);
        state.keys.insert(key, Certain);
        state.places.insert(key, Certain);
        let hidden_from = state.has_removed.clone();
        let is_stolen = state.is_stolen;
        let mut reports = self.devices_of(by.person);
        let is_by_known_thief =
            is_stolen && reports.any(|(_, one)| one.is_honest() && !one.has_removed.is_empty());
        drop(reports);
        self.keys.push(Key {
            topic,
            by,
            ticket,
            validity: Doubtful,
            is_known: false,
            hidden_from,
            is_by_known_thief,
        });
        self.spread();
        key
    }

    /// Whether a thief has accepted a ticket as this person after they reported a loss.
    pub fn has_thief_joined(&self, person: Person, topic: Topic) -> bool {
        let mut keys = self.keys_of(person, topic);
        keys.any(|key| self.keys[key].is_by_known_thief)
    }

    /// Returns the keys of `person` and the tickets that the device certainly ends.
    fn withdraw_and_remove(
        &mut self,
        by: Device,
        topic: Topic,
        person: Person,
    ) -> (Vec<KeyId>, Vec<u32>) {
        let state = &self.devices[&by];
        let is_admin = self.topics[topic].admins.contains(person);
        if !self.is_current(by, topic) && state.owner_keys.contains(topic) && is_admin {
            // The owner's removal of an admin voids what it does not know.
            self.topic(topic).is_taken |= self.devices[&by].is_stolen;
            self.doubt_topic(topic);
        }
        let tickets = self.withdraw(by, topic, None);
        self.doubt_keys(person, topic);
        // A revocation shuts out nobody whom another device has admitted by a kept invite.
        let is_revoked = |id: u32| {
            let ticket = &self.tickets[&id];
            tickets.contains(&id) && (!ticket.is_kept || ticket.by == by)
        };
        let keys = self.keys_of(person, topic).filter(|key| {
            let key = &self.keys[*key];
            key.is_known || (!is_admin && key.ticket.is_some_and(is_revoked))
        });
        (keys.collect(), tickets)
    }

    /// Puts these tickets of a topic in doubt, or all. Returns those that the device certainly ends.
    fn withdraw(&mut self, by: Device, topic: Topic, only: Option<&[u32]>) -> Vec<u32> {
        let is_meant = |id: u32| only.is_none_or(|only| only.contains(&id));
        if !self.is_current(by, topic) {
            // A withdrawal shuts out the newcomers whom it does not know.
            for key in &mut self.keys {
                if key.topic == topic && key.ticket.is_some_and(is_meant) && key.validity == Valid {
                    key.validity = Doubtful;
                }
            }
        }
        let mut tickets = Vec::new();
        for (id, ticket) in self
            .tickets
            .iter_mut()
            .filter(|(id, one)| one.topic == topic && is_meant(**id))
        {
            if ticket.validity == Valid {
                ticket.validity = Doubtful;
            }
            if ticket.is_known || ticket.by == by {
                tickets.push(*id);
            }
        }
        tickets
    }

    /// Returns the keys that were valid.
    fn doubt_keys(&mut self, person: Person, topic: Topic) -> Vec<KeyId> {
        let keys = self.keys_of(person, topic);
        let keys: Vec<KeyId> = keys
            .filter(|key| self.keys[*key].validity == Valid)
            .collect();
        for key in &keys {
            self.keys[*key].validity = Doubtful;
        }
        keys
    }

    fn stop_topic(&mut self, device: Device, topic: Topic) {
        let keys: Vec<KeyId> = self.keys_of(device.person, topic).collect();
        let state = self.state(device);
        state.current.remove(topic);
        for key in keys {
            state
                .places
                .entry(key)
                .and_modify(|place| *place = Possible);
        }
    }

    /// Returns whether the change is sound. A removal or a leave says so itself, since it has just put keys
    /// in doubt.
    fn record(&mut self, by: Device, topic: Topic, is_sound: bool, what: What) -> bool {
        let is_judged = matches!(what, What::Removed { .. } | What::Left(_));
        let is_sound = is_sound && (is_judged || self.is_current(by, topic));
        self.changes.push(Change {
            by,
            topic: Some(topic),
            is_sound,
            what,
        });
        is_sound
    }

    fn record_devices(&mut self, by: Device, what: What) {
        self.changes.push(Change {
            by,
            topic: None,
            is_sound: true,
            what,
        });
        self.spread();
    }
}

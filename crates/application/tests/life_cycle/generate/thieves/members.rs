//! Plans the runs in which the thief lacks the owner key of the family's topic. Mika owns it, and Ken is robbed.
//!
//! Ken obeys every line of his checklist. Oma's phone may stay away for 31 days, and at the end the thief tries every
//! ticket that he has. Ken may have a further computer that is off, a dead one, and a browser whose session the thief
//! gets. The thief may give a decoy the name of the stolen device.
//!
//! With a mailbox, kept tickets stand in posts too. The thief leaves requests by them, before and after the report.

use super::*;

/// A ticket that stands in a post. It ends after a day, and nobody has revoked it.
const POSTED_TICKET: u32 = 2;

/// What he does to stay in.
const INTRUSIONS: [(u32, Mischief); 5] = [
    (3, Plan::copy_laptop),
    (4, Plan::invite_profile),
    (2, Plan::join_as_victim),
    (1, Plan::pretend_to_recreate),
    (1, Plan::set_clock),
];

/// Whom the thief robs.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Victim {
    Admin,
    Member,
    LimitedDevice,
    /// The person who has begun a direct message.
    Asker,
    /// The person who has accepted one.
    Asked,
}

const VICTIMS: [Victim; 5] = [
    Victim::Member,
    Victim::Asked,
    Victim::Admin,
    Victim::LimitedDevice,
    Victim::Asker,
];

impl Plan {
    /// Consecutive values of `turn` go through the kinds of victims.
    pub(super) fn rob_member(&mut self, turn: u64, has_mailbox: bool) {
        let victim = VICTIMS[usize::try_from(turn % 5).expect("it is small")];
        self.prepare_victim(victim);
        if has_mailbox {
            self.add("mika.laptop mailbox family add one; wait 1");
            self.add("ken.laptop mailbox family accept; oma.laptop mailbox family accept");
            self.share_kept_tickets("family");
        }
        self.thieves = vec![self.stolen.to_owned()];
        self.maybe(50, "oma.phone away");
        let has_office = self.add_own_devices();
        self.add(format!("{} stolen", self.stolen));
        self.harass(0);
        let has_decoy = self.reporter == "ken.phone" && self.chance(50) && self.pair_decoy();
        if self.chance(40) {
            let ticket = self.next_number();
            self.add(format!(
                "mika.laptop invite family {ticket} once 7; bob.laptop accept {ticket}"
            ));
        }
        self.add(match self.reporter {
            "ken.spare" => "ken.spare restore 1 lost laptop".to_owned(),
            reporter if has_decoy => format!("{reporter} remove-named laptop"),
            reporter => format!("{reporter} remove-device {}", name_of(self.stolen)),
        });
        self.is_reported = true;
        self.add("wait 1");
        // The report has put the stolen device out, and its member key brings a copy in.
        if self.chance(70)
            && let Some(copy) = self.restore_copy()
        {
            self.thieves.retain(|one| *one != copy);
            self.thieves.insert(0, copy);
        }
        self.harass(1);
        self.maybe(70, format!("mika.laptop confirm family {}", self.reporter));
        self.harass(0);
        if has_office {
            self.maybe(50, format!("{} pair server broken", self.reporter));
            self.maybe(
                50,
                format!("ken.server pair {} full", name_of(self.reporter)),
            );
        }
        self.add(format!("settle; {} post family", self.reporter));
        self.add("recover; sleep 744; settle; oma.phone back; ken.server back; recover");
        self.invite_profile();
        self.join_as_victim();
        self.add("settle");
    }

    /// Ken's limited phone is stolen. It was never in the family's topic, and has read kept tickets to it in the club.
    pub(super) fn rob_outsider(&mut self) {
        self.add("mika.laptop create club; mika.laptop invite club 1 once 7; ken.laptop accept 1");
        self.add("mika.laptop create family; mika.laptop mailbox family add one");
        self.add("ken.laptop pair server full; wait 1; ken.server stop");
        self.add("mika.laptop invite family 2 once 7; ken.laptop accept 2; ken.laptop stop");
        self.add("ken.server start; ken.server pair phone limited; wait 1");
        self.share_kept_tickets("club");
        self.stolen = "ken.phone";
        self.reporter = "ken.server";
        self.thieves = vec![self.stolen.to_owned()];
        self.add("ken.phone stolen");
        if self.chance(50) {
            self.invite_profile();
        }
        self.add("ken.server remove-device phone; wait 1");
        if self.chance(50) {
            self.invite_profile();
        }
        self.add("recover");
        self.invite_profile();
        self.join_as_victim();
        self.add("settle");
    }

    /// Mika posts two kept tickets to the family's topic, in the topic `place`.
    fn share_kept_tickets(&mut self, place: &str) {
        for days in [0, 7] {
            let ticket = self.next_number();
            self.kept_tickets.push(ticket);
            self.add(format!(
                "mika.laptop invite family {ticket} once {days}; mika.laptop share {place} {ticket}"
            ));
        }
    }

    fn prepare_victim(&mut self, victim: Victim) {
        self.add("mika.laptop create family; mika.laptop invite family 1 many 7");
        self.add("ken.laptop accept 1; oma.laptop accept 1; oma.laptop pair phone limited");
        match victim {
            Victim::Admin => self.add("mika.laptop admin family ken"),
            Victim::Asker => self.add("ken.laptop talk mika; wait 1; mika.laptop talk ken"),
            Victim::Asked => self.add("mika.laptop talk ken; wait 1; ken.laptop talk mika"),
            Victim::Member | Victim::LimitedDevice => {}
        }
        (self.stolen, self.reporter) = if victim == Victim::LimitedDevice {
            self.add("ken.laptop pair phone limited");
            ("ken.phone", "ken.laptop")
        } else if self.has_phone {
            self.add("ken.laptop pair phone full");
            ("ken.laptop", "ken.phone")
        } else {
            ("ken.laptop", "ken.spare")
        };
        self.add(format!(
            "mika.laptop invite family {POSTED_TICKET} many 1; mika.laptop share family {POSTED_TICKET}"
        ));
        self.post_files("ken.laptop");
        // In a young topic, a line names everybody.
        let hours = self.pick(&[1, 48, 960, 960]);
        self.add(format!("settle; sleep {hours}; ken.laptop backup 1"));
    }

    /// Gives Ken devices that are newer than his backup. Returns whether one of them is his office computer.
    fn add_own_devices(&mut self) -> bool {
        let has_office = self.chance(60);
        if has_office {
            self.add("ken.laptop pair server full; settle; ken.server sign-in");
            self.maybe(40, "ken.laptop pair new limited; wait 1; ken.new breaks; ken.server remove-device new; wait 2");
            self.maybe(50, "ken.server away");
        }
        self.maybe(50, format!("{} sign-in", self.reporter));
        has_office
    }

    /// The thief pairs a limited device, and gives it the name of the stolen one. Returns whether he had one left.
    fn pair_decoy(&mut self) -> bool {
        let decoy = self.take_unused(crate::acts::COPIES.map(|name| format!("ken.{name}")));
        if let Some(name) = decoy.as_deref().map(name_of) {
            self.add(format!(
                "ken.laptop pair {name} limited; ken.laptop rename {name} laptop; wait 1"
            ));
        }
        decoy.is_some()
    }

    fn harass(&mut self, least: usize) {
        self.make_some(&INTRUSIONS, least, 2);
        self.make_some(&SABOTAGE, 0, 1);
    }

    fn invite_profile(&mut self) {
        let devices = THIEFS_PROFILES.map(|person| format!("{person}.laptop"));
        if let Some(device) = self.take_unused(devices) {
            self.add(format!("{device} new-profile"));
            self.try_ticket(&device);
        }
    }

    /// A device with the victim's identity that is out comes in with a key of its own.
    fn join_as_victim(&mut self) {
        let mut devices = self.thieves.clone();
        devices.retain(|one| one.starts_with(self.victim()));
        let device = devices
            .choose(&mut self.rng)
            .expect("he has the stolen one")
            .clone();
        self.try_ticket(&device);
    }

    /// The device leaves a request by a kept ticket, often while Mika is off.
    fn leave_request(&mut self, device: &str) {
        let ticket = self.pick(&self.kept_tickets.clone());
        self.maybe(60, "mika.laptop stop");
        self.add(format!(
            "{device} accept {ticket}; {device} mailbox family accept"
        ));
        self.maybe(50, format!("{device} visit"));
        self.maybe(50, "mika.laptop start");
    }

    /// The device accepts an invite of the thief's own or a posted one, at any clock.
    fn try_ticket(&mut self, device: &str) {
        if !self.kept_tickets.is_empty() && self.chance(70) {
            return self.leave_request(device);
        }
        let mut ticket = POSTED_TICKET;
        if self.chance(50) {
            ticket = self.next_number();
            self.add(format!("{} invite family {ticket} many 0", self.thieves[0]));
        }
        let offset = self.pick(&OFFSETS);
        self.add(format!(
            "{device} clock {offset:+}; {device} accept {ticket}"
        ));
    }
}

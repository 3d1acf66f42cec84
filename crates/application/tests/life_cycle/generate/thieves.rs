//! Plans the runs that are about one theft: the owner's laptop is stolen, the thief tries everything, and the family
//! moves. In the runs of `members`, another person is robbed.
//!
//! No act depends on how the earlier ones ended. One that is no longer possible is refused or skipped.

mod members;

use rand::{RngExt as _, SeedableRng as _, rngs::StdRng, seq::IndexedRandom as _};

use crate::acts::{COPIES, FAKE_TOPIC, RESERVED_KEYS, TEXT_KEYS, THIEFS_PROFILES, lines};

/// The offsets of a thief's clock, in minutes.
const OFFSETS: [i64; 7] = [0, 0, -60, -60, -1440, 9, 1440];

type Mischief = fn(&mut Plan);

/// Each kind of mischief with its weight.
const MISCHIEF: [(u32, Mischief); 8] = [
    (9, Plan::write_as_thief),
    (4, Plan::add_profile),
    (2, Plan::copy_laptop),
    (2, Plan::administer),
    (2, Plan::propose_relay),
    (2, Plan::pretend_to_recreate),
    (1, Plan::set_clock),
    (1, Plan::post_as_thief),
];

/// What he does against the checklist and the history, whoever he has robbed.
const SABOTAGE: [(u32, Mischief); 6] = [
    (3, Plan::rewrite_history),
    (1, Plan::set_timer),
    (2, Plan::remove_since),
    (1, Plan::leave),
    (1, Plan::give_all_clear),
    (1, Plan::report_first),
];

struct Plan {
    rng: StdRng,
    acts: Vec<String>,
    /// The last number of a ticket, a backup or a file.
    number: u32,
    /// The members beside the owner.
    members: Vec<&'static str>,
    /// The victim has a phone. Otherwise she restores a backup.
    has_phone: bool,
    /// The stolen device, and the one on which the victim goes on.
    stolen: &'static str,
    reporter: &'static str,
    /// The files that the victim has posted.
    files: Vec<u32>,
    /// The owner is in Ken's club too.
    has_club: bool,
    is_reported: bool,
    /// The kept tickets that stand in posts which the thief reads. Only a member's theft with a mailbox has them.
    kept_tickets: Vec<u32>,
    /// The devices that the thief uses. The first has the victim's member key, if any has.
    thieves: Vec<String>,
}

/// The script of a seed, if it is about one theft.
pub(super) fn plan_run(seed: u64) -> Option<Vec<String>> {
    // `faults.rs` needs the seeds 9 and 10 for runs of the usual kind.
    let robs_member = seed >= 16 && (9..=10).contains(&(seed % 16));
    if !robs_member && !(11..=13).contains(&(seed % 16)) {
        return None;
    }
    let mut rng = StdRng::seed_from_u64(seed ^ (1 << 59));
    let has_phone = rng.random_ratio(2, 5);
    let mut plan = Plan {
        has_phone,
        stolen: "mika.laptop",
        reporter: if has_phone {
            "mika.phone"
        } else {
            "mika.spare"
        },
        files: Vec::new(),
        has_club: rng.random_ratio(1, 3),
        rng,
        acts: Vec::new(),
        number: 2,
        members: vec!["ken", "oma"],
        is_reported: false,
        kept_tickets: Vec::new(),
        thieves: vec!["mika.laptop".to_owned()],
    };
    if robs_member && seed % 64 == 42 {
        plan.rob_outsider();
    } else if robs_member {
        plan.rob_member(seed / 16 * 2 + seed % 2, seed % 16 == 10);
    } else {
        plan.found_family(seed % 16 == 13);
        plan.rob_owner();
        plan.move_family();
    }
    Some(plan.acts)
}

impl Plan {
    fn found_family(&mut self, has_mailbox: bool) {
        if self.chance(30) {
            self.members.push("bob");
        }
        self.add("mika.laptop create family; mika.laptop invite family 1 many 7");
        for member in self.members.clone() {
            self.add(format!("{member}.laptop accept 1"));
        }
        if self.has_club {
            self.add(
                "ken.laptop create club; ken.laptop invite club 2 once 7; mika.laptop accept 2",
            );
        }
        if self.has_phone {
            self.add("mika.laptop pair phone full");
        }
        self.maybe(25, "ken.laptop pair phone limited");
        if has_mailbox {
            self.add("mika.laptop mailbox family add one");
            self.add("ken.laptop mailbox family accept; oma.laptop mailbox family accept");
        }
        self.maybe(40, "mika.laptop photo family");
        self.write_as("mika.laptop", "family");
        self.write_as("ken.laptop", "family");
        self.post_files("mika.laptop");
        self.add("settle; sleep 48; mika.laptop backup 1");
    }

    fn rob_owner(&mut self) {
        // Only Oma's device has her last write.
        if self.chance(50) {
            self.add("apart");
            self.write_as("oma.laptop", "family");
            self.add("oma away; heal");
        }
        self.add("mika.laptop stolen");
        self.make_mischief(0, 3);
        self.make_some(&SABOTAGE, 0, 1);
        self.add(if self.has_phone {
            "mika.phone remove-device laptop"
        } else {
            "mika.spare restore 1 lost laptop"
        });
        self.is_reported = true;
        self.add("wait 1");
        self.come_back();
        self.make_mischief(1, 4);
        self.make_some(&SABOTAGE, 0, 1);
        self.write_as("ken.laptop", "family");
    }

    fn move_family(&mut self) {
        let owner = self.reporter;
        if self.has_club {
            self.maybe(60, format!("ken.laptop confirm club {owner}"));
        }
        self.add(format!("{owner} recreate family new-family"));
        self.write_as(owner, "new-family");
        self.make_mischief(1, 3);
        self.maybe(30, format!("{owner} talk ken"));
        for member in self.members.clone() {
            let device = format!("{member}.laptop");
            if member == "oma" {
                self.maybe(15, "sleep 960");
                self.add("oma back; oma.laptop start; wait 1");
            }
            let thief = self.thief();
            self.add(format!(
                "{owner} invite-person new-family {member}; {thief} unseal"
            ));
            self.add(format!("{device} accept-invite new-family"));
            // The others get their invites in the recovery.
            if self.chance(75) {
                let ticket = self.next_number();
                self.add(format!(
                    "{owner} invite new-family {ticket} once 7; {device} accept {ticket}"
                ));
                self.maybe(80, format!("{device} move new-family"));
                self.write_as(&device, "new-family");
            }
            self.make_mischief(0, 2);
            self.maybe(35, format!("{owner} recreate-again new-family"));
        }
        let thief = self.thief();
        self.add(format!("recover; {thief} unseal"));
    }

    /// The report has put the laptop out. Its member key brings a copy in, or the owner key the laptop itself.
    fn come_back(&mut self) {
        if self.chance(60) && self.restore_copy().is_some() {
            self.thieves.swap_remove(0);
        } else {
            self.add("mika.laptop export-owner family; mika.laptop import-owner family");
        }
    }

    fn make_mischief(&mut self, least: usize, most: usize) {
        self.make_some(&MISCHIEF, least, most);
    }

    fn make_some(&mut self, kinds: &[(u32, Mischief)], least: usize, most: usize) {
        for _ in 0..self.rng.random_range(least..=most) {
            let chosen = kinds.choose_weighted(&mut self.rng, |(weight, _)| *weight);
            chosen.expect("there are choices").1(self);
        }
    }

    fn write_as_thief(&mut self) {
        let thief = self.thief();
        self.write_on(&thief);
    }

    fn write_on(&mut self, thief: &str) {
        let keys = if self.chance(30) {
            &RESERVED_KEYS[..]
        } else {
            &TEXT_KEYS
        };
        let key = self.pick(keys);
        let command = match self.rng.random_range(0..10) {
            0..5 => format!("write family {key}"),
            5 => format!("write family {key} 20"),
            6 | 7 => format!("unset family {key}"),
            8 => format!("put family scan {} small", self.next_number()),
            _ => "photo family".to_owned(),
        };
        self.add(format!("{thief} stay family; {thief} {command}"));
    }

    /// A profile of his own comes in by an invite or by the owner's file, and writes.
    fn add_profile(&mut self) {
        let devices = THIEFS_PROFILES.map(|person| format!("{person}.laptop"));
        let Some(device) = self.take_unused(devices) else {
            return;
        };
        let offset = self.pick(&OFFSETS);
        self.add(format!("{device} new-profile; {device} clock {offset:+}"));
        if self.chance(50) {
            let ticket = self.next_number();
            let host = self.thieves[0].clone();
            self.add(format!(
                "{host} invite family {ticket} many 0; {device} accept {ticket}"
            ));
        } else {
            self.add("mika.laptop export-owner family; mika.laptop import-owner family");
            self.add(format!("{device} import-owner family"));
        }
        self.write_on(&device);
    }

    fn copy_laptop(&mut self) {
        if self.chance(50) {
            self.restore_copy();
        } else if let Some(copy) = self.take_copy() {
            let kind = self.pick(&["full", "limited"]);
            self.add(format!("{} pair {} {kind}", self.stolen, name_of(&copy)));
        }
    }

    /// He restores a backup of the stolen device, and returns the copy.
    fn restore_copy(&mut self) -> Option<String> {
        let copy = self.take_copy()?;
        let backup = self.next_number();
        self.add(format!(
            "{} backup {backup}; {copy} restore {backup}",
            self.stolen
        ));
        Some(copy)
    }

    fn take_copy(&mut self) -> Option<String> {
        let victim = self.victim();
        self.take_unused(COPIES.map(|name| format!("{victim}.{name}")))
    }

    /// The victim's device and Oma each post a file.
    fn post_files(&mut self, device: &str) {
        let hers = self.next_number();
        let omas = self.next_number();
        self.files.push(hers);
        self.add(format!(
            "{device} attach family {hers} small; oma.laptop attach family {omas} small"
        ));
    }

    /// He deletes or edits a post of the victim, at any clock.
    fn rewrite_history(&mut self) {
        let thief = self.thief();
        let file = self.pick(&self.files.clone());
        let offset = self.pick(&OFFSETS);
        let verb = self.pick(&["delete", "delete", "edit"]);
        self.add(format!(
            "{thief} stay family; {thief} clock {offset:+}; {thief} {verb} {file}"
        ));
    }

    fn set_timer(&mut self) {
        let thief = self.thief();
        self.add(format!("{thief} stay family; {thief} timer family 7"));
    }

    /// If he undoes all of the owner's invites, nobody else has ever come in.
    fn remove_since(&mut self) {
        let thief = self.thief();
        let person = self.pick(&["mika", "mika", "oma"]);
        self.add(format!("{thief} remove-since family {person}"));
    }

    fn leave(&mut self) {
        let thief = self.thief();
        self.add(format!("{thief} leave family"));
    }

    fn give_all_clear(&mut self) {
        let thief = self.thief();
        self.add(format!("{thief} all-clear family"));
    }

    /// He calls the victim's other device lost.
    fn report_first(&mut self) {
        self.add(format!(
            "{} remove-device {}",
            self.stolen,
            name_of(self.reporter)
        ));
    }

    fn administer(&mut self) {
        let thief = self.thief();
        let member = self.pick(&self.members.clone());
        let owners_device = name_of(self.reporter);
        let kind = self.rng.random_range(0..5);
        self.add(match kind {
            0 => format!("{thief} remove family {member}"),
            1 => format!("{thief} remove family mika"),
            2 => format!("mika.laptop remove-device {owners_device}"),
            3 => format!("{thief} return family"),
            _ => format!("{thief} admin family {}", THIEFS_PROFILES[0]),
        });
    }

    fn propose_relay(&mut self) {
        let thief = self.thief();
        self.add(format!(
            "{thief} stay family; {thief} mailbox family add thiefs"
        ));
    }

    /// Members get his notice and his invite. They compare the words, and may stay.
    fn pretend_to_recreate(&mut self) {
        let thief = self.thief();
        self.add(format!("{thief} recreate family {FAKE_TOPIC}"));
        self.maybe(50, format!("{thief} invite-person {FAKE_TOPIC} ken"));
        if !self.is_reported {
            self.maybe(60, "ken.laptop stay family");
        }
    }

    fn set_clock(&mut self) {
        let thief = self.thief();
        let offset = self.pick(&OFFSETS);
        self.add(format!("{thief} clock {offset:+}"));
        self.write_on(&thief);
    }

    fn post_as_thief(&mut self) {
        let thief = self.thief();
        self.add(format!("{thief} stay family; {thief} post family"));
    }

    fn write_as(&mut self, device: &str, topic: &str) {
        let key = self.pick(&TEXT_KEYS);
        let verb = self.pick(&["write", "write", "write", "unset"]);
        self.add(format!("{device} {verb} {topic} {key}"));
    }

    fn victim(&self) -> &'static str {
        self.stolen.split_once('.').expect("it is a device").0
    }

    fn thief(&mut self) -> String {
        self.thieves
            .choose(&mut self.rng)
            .expect("he has the laptop")
            .clone()
    }

    /// Gives the thief the first of these devices that he lacks.
    fn take_unused(&mut self, devices: [String; 2]) -> Option<String> {
        let device = devices
            .into_iter()
            .find(|one| !self.thieves.contains(one))?;
        self.thieves.push(device.clone());
        Some(device)
    }

    fn add(&mut self, script: impl AsRef<str>) {
        self.acts.extend(lines(script.as_ref()));
    }

    fn maybe(&mut self, percent: u32, script: impl AsRef<str>) {
        if self.chance(percent) {
            self.add(script);
        }
    }

    fn next_number(&mut self) -> u32 {
        self.number += 1;
        self.number
    }

    fn pick<T: Copy>(&mut self, among: &[T]) -> T {
        *among.choose(&mut self.rng).expect("there are choices")
    }

    fn chance(&mut self, percent: u32) -> bool {
        self.rng.random_ratio(percent, 100)
    }
}

/// The name of a device without its person.
fn name_of(device: &str) -> &str {
    device.split_once('.').expect("it is a device").1
}

//! A removed member can fill the log, but changes nothing and costs little.

use kukuri_domain::{
    DeviceId, EventId,
    roster::{Act, Added, Log, MemberKey, Statement},
};

use crate::topic::{Founded, Topic, endpoint, epoch, founded, invite};

/// A log with its topic, and the number of statements written so far.
struct Written {
    topic: Topic,
    log: Log,
    count: u64,
}

impl Written {
    fn new() -> Self {
        let Founded {
            topic,
            join,
            admin,
            invite,
        } = founded();
        let mut log = topic.log();
        for statement in [join, admin, invite] {
            log.add(statement);
        }
        Self {
            topic,
            log,
            count: 3,
        }
    }

    /// Adds a statement that must enter.
    fn add(&mut self, by: &str, act: &Act, parents: &[EventId]) -> Statement {
        let statement = self.topic.write(by, act, parents, self.count);
        self.count += 1;
        let added = self.log.add(statement.clone());
        assert_eq!(added, Added::Entered(vec![statement.id()]), "{by} {act:?}");
        statement
    }

    /// The same by somebody who knows everything.
    fn add_on_top(&mut self, by: &str, act: &Act) -> Statement {
        let parents = self.log.parents();
        self.add(by, act, &parents)
    }

    fn join(&mut self, member: &str, invite: &str, device: &str) -> Statement {
        let join = self.topic.join(member, invite, device);
        self.add(member, &join, &[])
    }

    /// How many are in, how many took somebody out, and how many epochs are good.
    fn counts(&self) -> [usize; 3] {
        let state = self.log.state();
        [state.members.len(), state.takings.len(), state.epochs.len()]
    }
}

#[test]
fn a_removed_member_changes_nothing() {
    let mut written = Written::new();
    let eve = written.join("eve", "link", "e1");
    // As an admin she may write more, and the owner's removal makes all of it void.
    let admin = Act::Admin(MemberKey(written.topic.key("eve")));
    written.add_on_top("owner", &admin);
    let before = written.log.parents();
    let remove = Act::Remove(MemberKey(written.topic.key("eve")));
    written.add_on_top("ann", &Act::Revoke(None));
    written.add_on_top("owner", &remove);
    written.add_on_top("a1", &epoch());
    let state = written.log.state();
    assert_eq!((state.members.len(), state.epochs.len()), (1, 1));

    // Half of them on a log of their own, half on that of the others.
    let parents = [vec![eve.id()], before];
    for n in 0..1_500 {
        let device = format!("e{n}");
        let device = Act::Device {
            device: DeviceId(written.topic.key(&device)),
            endpoint: endpoint(&device),
        };
        written.add("eve", &device, &parents[n % 2]);
    }
    assert_eq!(written.log.state(), state);

    // One statement cannot name them all. Two can, and the second begins the first epoch.
    assert_eq!(written.log.parents().len(), 1_024);
    written.add_on_top("a1", &epoch());
    let last = written.add_on_top("a1", &epoch());
    assert_eq!(written.log.parents(), [last.id()]);
    assert_eq!(written.log.state().epochs[0].id, last.id());
}

#[test]
fn nobody_puts_out_the_devices_of_others() {
    let mut written = Written::new();
    written.join("bob", "link", "b1");
    written.add_on_top("a1", &epoch());
    let before = written.log.state();
    let put_out = Act::RemoveDevice(DeviceId(written.topic.key("a1")));
    written.add_on_top("bob", &put_out);
    // Not even a new epoch is due.
    assert_eq!(written.log.state(), before);
    written.add_on_top("ann", &put_out);
    let after = written.log.state();
    assert_eq!((after.places.len(), after.epochs.len()), (1, 0));
}

/// One walk through the log answers for 64 statements. Here each layer needs two walks.
#[test]
fn every_one_of_many_counts() {
    const MANY: usize = 70;
    let mut written = Written::new();
    let admins: Vec<String> = (0..MANY).map(|n| format!("admin {n}")).collect();
    for admin in &admins {
        written.join(admin, "link", &format!("device of {admin}"));
    }
    let joined = written.log.parents();
    for admin in &admins {
        let key = MemberKey(written.topic.key(admin));
        written.add("owner", &Act::Admin(key), &joined);
    }
    let named = written.log.parents();
    let invites: Vec<EventId> = admins
        .iter()
        .map(|admin| {
            let invite = invite(&mut written.topic, &format!("invite of {admin}"));
            written.add(admin, &invite, &named).id()
        })
        .collect();
    let invited = written.log.parents();
    for admin in &admins {
        let friend = format!("friend of {admin}");
        let invite = format!("invite of {admin}");
        written.join(&friend, &invite, &format!("device of {friend}"));
    }
    assert_eq!(written.counts(), [1 + 2 * MANY, 0, 0]);

    // Each withdraws the own invite without knowing who came by it.
    let withdrawals = admins.iter().zip(&invites).map(|(admin, invite)| {
        let withdraw = Act::Revoke(Some(*invite));
        written.add(admin, &withdraw, &invited).id()
    });
    let mut withdrawals: Vec<EventId> = withdrawals.collect();
    assert_eq!(written.counts(), [1 + MANY, MANY, 0]);
    withdrawals.sort_unstable();
    for left_out in 0..MANY {
        let mut known = withdrawals.clone();
        known.remove(left_out);
        written.add("a1", &epoch(), &known);
    }
    assert_eq!(written.counts(), [1 + MANY, MANY, 0]);
    written.add("a1", &epoch(), &withdrawals);
    assert_eq!(written.counts(), [1 + MANY, MANY, 1]);

    // The owner undoes all that they did as admins, so nobody came by an invite of theirs.
    for admin in &admins {
        let key = MemberKey(written.topic.key(admin));
        written.add("owner", &Act::Remove(key), &named);
    }
    assert_eq!(written.counts(), [1, MANY, 0]);
    assert_eq!(written.log.state().open_invites.len(), 1);
}

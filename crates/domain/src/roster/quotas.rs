//! How much one key may add to the log.
//!
//! Owns the counts, and the ids of the statements beyond a quota. The log sets such a statement aside.
//! It enters as soon as another key builds on it, because the log of that key had room for it. Each
//! key can bring in as many statements of another one as that one may write. Must never count by
//! anything but the keys that signed.
//!
//! An honest log takes no more than a quota of what nobody builds on. So it never builds on more than
//! others take from it, however much somebody floods it.

use std::collections::{BTreeSet, HashMap, HashSet};

use super::{Act, InviteKey, MemberKey, SignerKey, Statement, device_of};
use crate::{
    event::{DeviceId, SeenSet},
    limits::{
        ADMIN_STATEMENTS_MAX, ASIDE_STATEMENTS_MAX, DEVICE_STATEMENTS_MAX, INVITE_JOINS_MAX,
        MEMBER_DEVICES_MAX, MEMBER_STATEMENTS_MAX,
    },
};

/// What is counted together.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
enum Pool {
    /// What a member key signs.
    Member(MemberKey),
    /// The devices that it brings.
    Devices(MemberKey),
    /// What a device key signs.
    Device(DeviceId),
    /// The `Join`s by an invite.
    Joins(InviteKey),
}

/// What the keys of a topic wrote so far.
#[derive(Debug, Clone)]
pub(super) struct Quotas {
    owner: SignerKey,
    written: HashMap<Pool, usize>,
    /// What was beyond a quota and came in because this key built on it.
    brought: HashMap<(SignerKey, Pool), usize>,
    /// Whom the owner named, and the devices that they brought.
    admins: HashSet<MemberKey>,
    admins_devices: HashSet<DeviceId>,
    devices: HashMap<MemberKey, Vec<DeviceId>>,
    aside: SeenSet,
    exceeding: BTreeSet<SignerKey>,
}

impl Quotas {
    pub(super) fn new(owner: SignerKey) -> Self {
        Self {
            owner,
            written: HashMap::new(),
            brought: HashMap::new(),
            admins: HashSet::new(),
            admins_devices: HashSet::new(),
            devices: HashMap::new(),
            aside: SeenSet::new(ASIDE_STATEMENTS_MAX),
            exceeding: BTreeSet::new(),
        }
    }

    /// Whether there is room for a statement, if `bringer` builds on it.
    pub(super) fn have_room(&self, statement: &Statement, bringer: Option<SignerKey>) -> bool {
        self.pools(statement).all(|pool| {
            let most = self.most(pool);
            let count = |bringer| self.brought.get(&(bringer, pool)).copied().unwrap_or(0);
            self.count(pool) < most || bringer.is_some_and(|bringer| count(bringer) < most)
        })
    }

    /// Counts a statement that enters.
    pub(super) fn enter(&mut self, statement: &Statement, bringer: Option<SignerKey>) {
        for pool in self.pools(statement) {
            if let Some(bringer) = bringer
                && self.count(pool) >= self.most(pool)
            {
                *self.brought.entry((bringer, pool)).or_default() += 1;
            }
            *self.written.entry(pool).or_default() += 1;
        }
        let by = MemberKey(statement.by().0);
        if let Some(device) = device_of(statement) {
            self.devices.entry(by).or_default().push(device);
            if self.admins.contains(&by) && self.admins_devices.insert(device) {
                self.aside.clear();
            }
        }
        if let Act::Admin(member) = statement.act()
            && self.admins.insert(*member)
        {
            let devices = self.devices.get(member).into_iter().flatten();
            self.admins_devices.extend(devices);
            // There may be room now for what was set aside. Other members give it again.
            self.aside.clear();
        }
    }

    pub(super) fn set_aside(&mut self, statement: &Statement) {
        self.aside.insert(statement.id());
        let is_signers = |pool: &Pool| !matches!(pool, Pool::Joins(_));
        let mut pools = self.pools(statement).filter(is_signers);
        if pools.any(|pool| self.count(pool) >= self.most(pool)) {
            self.exceeding.insert(statement.by());
        }
    }

    /// How many more statements a device key may sign.
    pub(super) fn epochs_left(&self, device: DeviceId) -> usize {
        let pool = Pool::Device(device);
        self.most(pool).saturating_sub(self.count(pool))
    }

    /// What is beyond a quota.
    pub(super) fn aside(&self) -> &SeenSet {
        &self.aside
    }

    /// Who wrote more than they may.
    pub(super) fn exceeding(&self) -> &BTreeSet<SignerKey> {
        &self.exceeding
    }

    /// The pools to which a statement belongs; none for those of the owner key.
    fn pools(&self, statement: &Statement) -> impl Iterator<Item = Pool> + use<> {
        let by = statement.by();
        let member = MemberKey(by.0);
        let pools = match statement.act() {
            _ if by == self.owner => [None, None],
            Act::Epoch { .. } => [Some(Pool::Device(DeviceId(by.0))), None],
            Act::Join(join) => [
                Some(Pool::Member(member)),
                Some(Pool::Joins(join.claim.invite)),
            ],
            Act::Device { .. } => [Some(Pool::Member(member)), Some(Pool::Devices(member))],
            _ => [Some(Pool::Member(member)), None],
        };
        pools.into_iter().flatten()
    }

    fn count(&self, pool: Pool) -> usize {
        self.written.get(&pool).copied().unwrap_or(0)
    }

    fn most(&self, pool: Pool) -> usize {
        let (is_admins, most) = match pool {
            Pool::Member(member) => (self.admins.contains(&member), MEMBER_STATEMENTS_MAX),
            Pool::Devices(member) => (self.admins.contains(&member), MEMBER_DEVICES_MAX),
            Pool::Device(device) => (self.admins_devices.contains(&device), DEVICE_STATEMENTS_MAX),
            Pool::Joins(_) => (false, INVITE_JOINS_MAX),
        };
        if is_admins {
            ADMIN_STATEMENTS_MAX
        } else {
            most
        }
    }
}

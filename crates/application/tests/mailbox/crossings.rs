//! Two devices of Hana remove each other while they are apart, and Ken reads both in the mailbox.

use kukuri_application::{
    Code,
    views::{DisputeView, Loss, MailboxPause},
};
use kukuri_domain::PeerId;
use rstest::rstest;

use crate::support::*;

const STOLEN: Loss = Loss {
    is_wiped: false,
    had_owner_keys: false,
};

/// Ken's topic, in which Hana is an admin with two devices. All nodes are stopped.
struct Scene {
    world: World,
    ken: Person,
    desktop: Person,
    laptop: Person,
    desktop_id: PeerId,
    laptop_id: PeerId,
}

impl Scene {
    async fn new(is_laptop_first: bool) -> Self {
        let world = World::default();
        let [ken, hana] = world.family().await;
        let named = ken.client().name_admin(home(), hana.author).await;
        named.expect("named");
        Self::with(world, ken, hana, is_laptop_first).await
    }

    /// `is_laptop_first` is the order of the two device keys.
    async fn with(world: World, ken: Person, hana: Person, is_laptop_first: bool) -> Self {
        let second = world.pair(&hana).await;
        let mut all = [ken, hana, second];
        switch_on(&all, &[ONE]).await;
        if (all[1].device().await < all[2].device().await) != is_laptop_first {
            all.swap(1, 2);
        }
        let laptop_id = all[1].client().peer_id();
        let desktop_id = all[2].client().peer_id();
        for person in &mut all {
            person.stop().await;
        }
        let [ken, laptop, desktop] = all;
        Self {
            world,
            ken,
            desktop,
            laptop,
            desktop_id,
            laptop_id,
        }
    }

    /// The thief runs `prepare` and removes the desktop. Hana removes the laptop, and runs `finish`.
    ///
    /// Neither reads the other's parcels first: the thief's reach the relay only after Hana's.
    async fn cross<T>(
        &mut self,
        prepare: impl AsyncFnOnce(&World, &Person) -> T,
        finish: impl AsyncFnOnce(&Person),
    ) -> T {
        let world = &self.world;
        world.start_without_relays(&mut self.laptop).await;
        let prepared = prepare(world, &self.laptop).await;
        remove(&self.laptop, self.desktop_id, WIPED).await;
        self.laptop.stop().await;
        let act = async |desktop: &Person| {
            remove(desktop, self.laptop_id, STOLEN).await;
            finish(desktop).await;
        };
        world.sit(&mut self.desktop, act).await;
        world.sit(&mut self.laptop, async |_| ()).await;
        prepared
    }

    /// The same after the thief has paired a further device, which is returned with its endpoint.
    async fn cross_with_further_device(&mut self) -> (Person, PeerId) {
        let pair = async |world: &World, laptop: &Person| {
            let mut further = world.pair(laptop).await;
            let id = further.client().peer_id();
            further.stop().await;
            (further, id)
        };
        self.cross(pair, async |_| ()).await
    }

    async fn start_ken(&mut self) {
        self.world.start(&mut self.ken).await;
        settle().await;
    }

    /// Whether `reader` can open a post that Ken writes now.
    async fn is_post_open_to(&self, reader: &Person, text: &str) -> bool {
        self.ken.say(text).await;
        // A paused mailbox looks once a minute whether it can go on.
        tokio::time::sleep(120 * SECOND).await;
        reader.finds(text, self.world.relays.sent()).await
    }
}

async fn remove(by: &Person, device: PeerId, loss: Loss) {
    let removed = by.client().remove_device(device, loss).await;
    removed.expect("removed");
    settle().await;
}

async fn disputes(person: &Person) -> Vec<DisputeView> {
    let own = person.client().own_devices().await.expect("listed");
    own.checklist.disputes
}

async fn only_dispute(person: &Person) -> DisputeView {
    let [dispute] = disputes(person).await.try_into().expect("one dispute");
    dispute
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn no_post_is_sealed_for_a_further_device(#[values(false, true)] is_laptop_first: bool) {
    let mut scene = Scene::new(is_laptop_first).await;
    let (further, further_id) = scene.cross_with_further_device().await;
    scene.start_ken().await;

    for reader in [&further, &scene.laptop] {
        assert!(!scene.is_post_open_to(reader, "a secret").await);
    }
    let ken = &scene.ken;
    assert_eq!(ken.mailbox().await.pause, Some(MailboxPause::LostDevice));
    let dispute = only_dispute(ken).await;
    assert_eq!(dispute.person.pubkey, scene.desktop.author);
    assert_eq!(dispute.devices, [further_id]);
    assert_eq!(dispute.people, []);

    let removed = ken.client().remove_member(home(), further.author, None);
    removed.await.expect("removed");
    assert!(!scene.is_post_open_to(&further, "afterwards").await);
    assert_eq!(disputes(ken).await, []);
    assert_eq!(ken.mailbox().await.pause, None);
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn no_post_is_sealed_for_a_profile(#[values(false, true)] is_laptop_first: bool) {
    let mut scene = Scene::new(is_laptop_first).await;
    let let_in = async |world: &World, laptop: &Person| {
        let mut profile = world.new_person();
        world.start_without_relays(&mut profile).await;
        admit(laptop, &profile).await;
        profile.stop().await;
        profile
    };
    let profile = scene.cross(let_in, async |_| ()).await;
    scene.start_ken().await;

    assert!(!scene.is_post_open_to(&profile, "a secret").await);
    let dispute = only_dispute(&scene.ken).await;
    let people = Vec::from_iter(dispute.people.iter().map(|it| it.pubkey));
    assert_eq!(people, [profile.author]);
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn both_devices_are_out_until_an_admin_invites_her_again(
    #[values(false, true)] is_laptop_first: bool,
) {
    let mut scene = Scene::new(is_laptop_first).await;
    let post = async |desktop: &Person| {
        desktop.say("after the removal").await;
    };
    scene.cross(async |_, _| (), post).await;
    scene.start_ken().await;

    assert!(!scene.is_post_open_to(&scene.laptop, "a secret").await);
    let ken = &scene.ken;
    let hana = scene.desktop.author;
    assert_eq!(ken.texts().await, ["a secret"]);
    assert_eq!(ken.mailbox().await.pause, None);
    let members = ken.client().members(home()).await.expect("listed");
    let locked_out = Vec::from_iter(members.locked_out.iter().map(|it| it.pubkey));
    assert_eq!(locked_out, [hana]);

    scene.world.start(&mut scene.desktop).await;
    tokio::time::sleep(120 * SECOND).await;
    let desktop = &scene.desktop;
    let is_locked_out = async || {
        let own = desktop.client().own_devices().await.expect("listed");
        own.checklist.is_locked_out
    };
    assert!(is_locked_out().await);

    let removed = ken.client().remove_member(home(), hana, None).await;
    removed.expect("removed");
    admit(ken, desktop).await;
    assert!(!is_locked_out().await);
    let members = ken.client().members(home()).await.expect("listed");
    assert_eq!(members.locked_out, []);
}

#[tokio::test(start_paused = true)]
async fn somebody_who_leaves_is_not_locked_out() {
    let mut scene = Scene::new(false).await;
    let leave = async |desktop: &Person| {
        desktop.client().leave(home()).await.expect("left");
    };
    scene.world.sit(&mut scene.desktop, leave).await;
    scene.start_ken().await;
    let members = scene.ken.client().members(home()).await.expect("listed");
    assert_eq!(members.left.len(), 1);
    assert_eq!(members.locked_out, []);
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn the_notice_of_an_owner_who_is_out_arrives(#[values(false, true)] is_laptop_first: bool) {
    let world = World::default();
    let [hana, ken] = world.family().await;
    let mut scene = Scene::with(world, ken, hana, is_laptop_first).await;
    let recreate = async |desktop: &Person| {
        let recreated = desktop.client().remake(home(), None, None).await;
        recreated.expect("recreated");
    };
    let write = async |_: &World, laptop: &Person| {
        laptop.say("from the laptop").await;
    };
    scene.cross(write, recreate).await;
    scene.start_ken().await;

    let topic = scene.ken.client().topic(home()).await.expect("joined");
    assert!(topic.replaced.is_some());
    assert_eq!(scene.ken.texts().await, [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn an_all_clear_holds_on_all_devices_and_for_nothing_later() {
    let mut scene = Scene::new(false).await;
    scene.start_ken().await;
    let mut phone = scene.world.pair(&scene.ken).await;
    phone.stop().await;
    scene.ken.stop().await;
    let world = &scene.world;
    let back_up = async |desktop: &Person| world.back_up(desktop).await;
    let backup = world.sit(&mut scene.desktop, back_up).await;
    let (further, _) = scene.cross_with_further_device().await;
    scene.start_ken().await;
    scene.world.start(&mut phone).await;
    tokio::time::sleep(120 * SECOND).await;
    let first = disputes(&phone).await.pop().expect("the phone warns too");

    let cleared = phone.client().give_all_clear(home(), &first.code).await;
    cleared.expect("cleared");
    assert!(scene.is_post_open_to(&further, "all is well").await);
    assert_eq!(disputes(&scene.ken).await, []);
    phone.stop().await;

    // A restore from a backup that is older than both removals crosses them again.
    let restored = scene.world.restore(backup, WIPED).await;
    tokio::time::sleep(120 * SECOND).await;

    let second = only_dispute(&scene.ken).await;
    assert!(second.devices.contains(&restored.client().peer_id()));
    let stale = scene.ken.client().give_all_clear(home(), &first.code).await;
    assert_eq!(stale.expect_err("refused").code, Code::NotFound);
    assert!(!scene.is_post_open_to(&restored, "a secret").await);
}

#[tokio::test(start_paused = true)]
async fn two_ordinary_removals_at_once_cause_no_pause() {
    let mut scene = Scene::new(false).await;
    scene.start_ken().await;
    let world = &scene.world;
    world.start(&mut scene.desktop).await;
    world.start(&mut scene.laptop).await;
    let mut old = Vec::new();
    for _ in 0..2 {
        let mut device = world.pair(&scene.desktop).await;
        old.push(device.client().peer_id());
        device.stop().await;
    }
    for person in [&mut scene.ken, &mut scene.desktop, &mut scene.laptop] {
        person.stop().await;
    }
    for (device, old) in [&mut scene.desktop, &mut scene.laptop].into_iter().zip(old) {
        world.start_without_relays(device).await;
        remove(device, old, WIPED).await;
        device.stop().await;
    }
    for device in [&mut scene.desktop, &mut scene.laptop] {
        world.sit(device, async |_| ()).await;
    }
    scene.start_ken().await;

    let members = scene.ken.client().members(home()).await.expect("listed");
    assert_eq!(members.members[1].devices.len(), 2);
    assert_eq!(disputes(&scene.ken).await, []);
    assert!(scene.is_post_open_to(&scene.desktop, "hello").await);
}

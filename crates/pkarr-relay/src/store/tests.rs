use pkarr::Keypair;
use tempfile::TempDir;

use super::*;

fn folder() -> TempDir {
    tempfile::tempdir().expect("a folder")
}

/// A packet of `owner` from the time `at`, which was seen at that time too.
fn packet(owner: &Keypair, at: u64) -> SignedPacket {
    let name = "text".try_into().expect("a name");
    let text = "hello".try_into().expect("a text");
    let builder = SignedPacket::builder().txt(name, text, 30);
    let mut packet = builder.timestamp(at.into()).sign(owner).expect("small");
    packet.set_last_seen(&at.into());
    packet
}

fn keep(store: &Store, packet: &SignedPacket) -> Kept {
    store.keep(packet, None).expect("a working disk")
}

fn get(store: &Store, owner: &Keypair) -> Option<SignedPacket> {
    store.get(&owner.public_key()).expect("a working disk")
}

#[test]
fn the_newest_packet_stays_and_survives_the_process() {
    let folder = folder();
    let alice = Keypair::random();
    let store = Store::open(folder.path(), 10).expect("opened");
    assert_eq!(get(&store, &alice), None);
    let old = packet(&alice, 1);
    let new = packet(&alice, 2);
    assert_eq!(keep(&store, &old), Kept::Newest);
    assert_eq!(keep(&store, &new), Kept::Newest);
    assert_eq!(keep(&store, &new), Kept::Newest, "again is no error");
    assert_eq!(keep(&store, &old), Kept::Older);
    assert_eq!(store.count(), 1);
    drop(store);
    let store = Store::open(folder.path(), 10).expect("opened again");
    let kept = get(&store, &alice).expect("kept");
    assert!(kept.is_same_as(&new));
    assert_eq!(kept.last_seen(), new.last_seen());
    assert_eq!(store.count(), 1);
}

#[test]
fn a_packet_replaces_only_what_its_owner_expects() {
    let folder = folder();
    let alice = Keypair::random();
    let store = Store::open(folder.path(), 10).expect("opened");
    let keep = |at, expected| store.keep(&packet(&alice, at), expected).expect("kept");
    assert_eq!(keep(5, Some(4)), Kept::Newest, "there is none to lose");
    assert_eq!(keep(7, Some(4)), Kept::Unexpected);
    assert_eq!(keep(7, Some(5)), Kept::Newest);
}

#[test]
fn a_full_store_forgets_whom_it_saw_longest_ago() {
    let folder = folder();
    let owners: Vec<Keypair> = (0..5).map(|_| Keypair::random()).collect();
    let store = Store::open(folder.path(), 3).expect("opened");
    for (at, owner) in (1..).zip(&owners[..3]) {
        keep(&store, &packet(owner, at));
    }
    keep(&store, &packet(&owners[0], 10));
    keep(&store, &packet(&owners[3], 11));
    keep(&store, &packet(&owners[4], 12));
    let kept = owners.iter().map(|owner| get(&store, owner).is_some());
    let kept: Vec<bool> = kept.collect();
    assert_eq!(kept, [true, false, false, true, true]);
    assert_eq!(store.count(), 3);
    drop(store);
    let smaller = Store::open(folder.path(), 1).expect("opened");
    assert_eq!(smaller.count(), 1);
    assert!(get(&smaller, &owners[4]).is_some());
    assert_eq!(smaller.forget_before(13.into()).expect("a working disk"), 1);
    assert_eq!(smaller.count(), 0);
}

#[test]
fn a_damaged_file_is_set_aside() {
    let folder = folder();
    let alice = Keypair::random();
    let path = folder.path().join(FILE);
    fs::write(
        &path,
        "no database, and longer than the header of one".repeat(9),
    )
    .expect("written");
    let store = Store::open(folder.path(), 10).expect("begun anew");
    assert_eq!(keep(&store, &packet(&alice, 1)), Kept::Newest);
    assert!(folder.path().join("packets.db.damaged").exists());
}

#[test]
fn a_changed_packet_is_removed_and_its_owner_can_give_it_again() {
    let folder = folder();
    let alice = Keypair::random();
    let store = Store::open(folder.path(), 10).expect("opened");
    keep(&store, &packet(&alice, 1));
    let changed = store.lock().database.execute(
        "UPDATE packets SET payload = CAST(substr(payload, 1, 80) || x'ff' || substr(payload, 82) AS BLOB)",
        [],
    );
    assert_eq!(changed, Ok(1));
    assert_eq!(get(&store, &alice), None);
    assert_eq!(store.count(), 0);
    assert_eq!(keep(&store, &packet(&alice, 1)), Kept::Newest);
    assert_eq!(store.count(), 1);
}

#[test]
fn two_relays_do_not_share_a_folder() {
    let folder = folder();
    let _store = Store::open(folder.path(), 10).expect("opened");
    let second = Store::open(folder.path(), 10).err().expect("in use");
    assert!(matches!(second, StoreError::InUse { .. }), "{second}");
}

//! Ceilings, full disks and forgetting.

use std::ops::Range;

use kukuri_application::{
    Code,
    catalogue::findings::Finding,
    files::{Fetch, FileSettings},
    testing::store::StoreFault,
    views::{FileState, Reach, TopicEvent},
};
use kukuri_domain::FileId;
use tokio::time::{sleep, timeout};

use crate::support::*;

fn with_ceiling(mib: usize) -> FileSettings {
    FileSettings {
        bytes_max: Some((mib * MIB) as u64),
        fetch: Fetch::All,
        ..asked()
    }
}

#[tokio::test(start_paused = true)]
async fn three_times_the_ceiling_evicts_the_oldest_but_no_kept_or_lonely_file() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let bob = world.person(with_ceiling(6), &[&ann]).await;
    let own = bob.post(lobby(), &bytes(0, MIB)).await.files[0].id;
    let mut files = Vec::new();
    for seed in 1..=18 {
        files.push(ann.post(lobby(), &bytes(seed, MIB)).await.files[0].id);
        settle().await;
        bob.client
            .keep_file(lobby(), files[0], true)
            .await
            .expect("kept");
        assert!(bob.files().stored_bytes() <= 6 * MIB as u64);
    }
    assert!(bob.has(own) && bob.has(files[0]) && bob.has(files[17]) && bob.has(files[16]));
    assert_eq!(bob.state(lobby(), files[1]).await, FileState::Evicted);
    let usage = bob.client.file_usage().await.expect("counted");
    assert_eq!(
        (usage.bytes, usage.only_here),
        (bob.files().stored_bytes(), 1)
    );
    assert_eq!(
        (usage.own_bytes, usage.kept_bytes),
        (MIB as u64, MIB as u64)
    );

    let bob = world.start(bob.stop().await).await;
    settle().await;
    assert!(
        !bob.has(files[1]),
        "not even an archive fetches it again by itself"
    );
    bob.fetch(lobby(), files[1]).await;
}

#[tokio::test(start_paused = true)]
async fn what_cannot_fit_evicts_nothing() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let bob = world.person(with_ceiling(4), &[&ann]).await;
    bob.post(lobby(), &bytes(0, 2 * MIB)).await;
    let small = ann.post(lobby(), &bytes(1, MIB)).await.files[0].id;
    settle().await;
    let large = ann.post(lobby(), &bytes(2, 3 * MIB)).await.files[0].id;
    settle().await;
    assert_eq!(bob.state(lobby(), large).await, FileState::NoRoom);
    assert!(bob.has(small));
}

/// The settings of a family that has changed only the ceiling.
fn family_ceiling(mib: usize) -> FileSettings {
    FileSettings {
        fetch: Fetch::Auto,
        ..with_ceiling(mib)
    }
}

#[tokio::test(start_paused = true)]
async fn own_files_stay_above_the_ceiling_and_only_the_reserve_refuses_one() {
    let world = World::default();
    let settings = FileSettings {
        disk_free_min: MIB as u64,
        ..family_ceiling(3)
    };
    let [ann, bob, cat] = world.family(settings).await;
    let mut posts = Vec::new();
    let mut warnings = Vec::new();
    for seed in 0..4 {
        posts.push(ann.post(home(), &bytes(seed, 900_000)).await);
        settle().await;
        warnings.push(
            bob.client
                .file_usage()
                .await
                .expect("counted")
                .is_nearly_full,
        );
    }
    assert_eq!(warnings, [false, false, true, true]);
    let usage = bob.client.file_usage().await.expect("counted");
    assert_eq!((usage.private_bytes, usage.own_bytes), (2_700_000, 0));
    let first = posts[0].files[0].id;
    assert!(posts.iter().all(|post| ann.has(post.files[0].id)));
    assert!(!bob.has(first) && !cat.has(first));
    assert_eq!(ann.delivery(&posts[0]).await.reach, Reach::Waiting);
    assert_eq!(ann.delivery(&posts[3]).await.reach, Reach::Everybody);
    assert_eq!(ann.client.file_usage().await.expect("counted").only_here, 1);

    let second = world.pair(&ann).await;
    settle().await;
    assert!(posts.iter().all(|post| second.has(post.files[0].id)));

    ann.files().set_room(Some(MIB as u64));
    let form = ann.form("more", &bytes(9, KIB));
    let refused = ann.client.publish(home(), "", None, vec![form]).await;
    assert_eq!(refused.expect_err("no room").code, Code::DiskFull);
}

#[tokio::test(start_paused = true)]
async fn public_files_go_first_and_never_evict_a_private_one() {
    let world = World::default();
    let [ann, bob] = world.family(family_ceiling(4)).await;
    let post = async |topic, seed| {
        let file = ann.post(topic, &bytes(seed, 1_000_000)).await.files[0].id;
        settle().await;
        file
    };
    let private = post(home(), 0).await;
    let seen = post(lobby(), 1).await;
    let unseen = post(lobby(), 2).await;
    let looked = bob.client.look_at_files(lobby(), vec![seen]).await;
    assert!(!looked.expect("looked")[0].availability.is_hidden);
    let here = |files: &[FileId]| Vec::from_iter(files.iter().map(|file| bob.has(*file)));
    post(home(), 3).await;
    assert_eq!(here(&[private, seen, unseen]), [true; 3]);
    post(home(), 4).await;
    assert_eq!(here(&[private, seen, unseen]), [true, true, false]);
    post(home(), 5).await;
    assert_eq!(here(&[private, seen]), [true, false]);

    let late = post(lobby(), 6).await;
    assert_eq!(bob.state(lobby(), late).await, FileState::NoRoom);
    bob.post(lobby(), &bytes(7, 1_000_000)).await;
    assert!(bob.has(private), "not for an own public file either");
}

#[tokio::test(start_paused = true)]
async fn an_own_value_may_go_once_it_is_overwritten() {
    let world = World::default();
    let [ann] = world.family(family_ceiling(3)).await;
    let mut values = Vec::new();
    for seed in 0..5 {
        values.push(ann.put("scan", &bytes(seed, 1_000_000)).await);
        sleep(SECOND).await;
    }
    let here = Vec::from_iter(values.iter().map(|file| ann.has(*file)));
    assert_eq!(here, [false, false, true, true, true]);
}

#[tokio::test(start_paused = true)]
async fn forgetting_an_author_spares_what_is_kept_or_posted_by_others() {
    let world = World::default();
    let [ann, bob, cat] = world.family(FileSettings::default()).await;
    let contents = [1, 2, 3].map(|seed| bytes(seed, KIB));
    for content in &contents {
        ann.post(home(), content).await;
    }
    cat.post(home(), &contents[1]).await;
    settle().await;
    let files = contents.map(|content| id_of(&content));
    bob.client
        .keep_file(home(), files[0], true)
        .await
        .expect("kept");
    let forgotten = bob.client.forget_files_of(ann.client.author()).await;
    assert_eq!(forgotten.expect("forgotten"), 1);
    assert_eq!(files.map(|file| bob.has(file)), [true, true, false]);
}

#[tokio::test(start_paused = true)]
async fn a_full_disk_stops_files_but_no_posts_until_there_is_room() {
    let world = World::default();
    let ann = world
        .person(
            FileSettings {
                upload_max: Some(MIB as u64),
                ..asked()
            },
            &[],
        )
        .await;
    let bob = world
        .person(
            FileSettings {
                disk_free_min: MIB as u64,
                ..asked()
            },
            &[&ann],
        )
        .await;
    let file = ann.post(lobby(), &bytes(1, 9 * MIB)).await.files[0].id;
    settle().await;

    bob.files().set_room(Some(10 * MIB as u64 - 1));
    bob.fetch_until(lobby(), file, FileState::NoRoom).await;
    assert_eq!(
        bob.files().stored_bytes(),
        0,
        "the reserve is left to the database"
    );

    bob.files().set_room(None);
    bob.fetch_until(lobby(), file, FileState::Partly).await;
    bob.files().set_room(Some(MIB as u64));
    bob.fetch_until(lobby(), file, FileState::NoRoom).await;
    bob.client
        .post(lobby(), "still here")
        .await
        .expect("posted");

    bob.files().set_room(None);
    bob.profile.store().set_fault(Some(StoreFault::DiskFull));
    settle().await;
    assert_eq!(bob.state(lobby(), file).await, FileState::NoRoom);
    bob.profile.store().set_fault(None);
    sleep(30 * SECOND).await;
    bob.client
        .locate_file(lobby(), file)
        .await
        .expect("it has come by itself");
}

#[tokio::test(start_paused = true)]
async fn a_folder_that_cannot_be_written_is_not_called_full() {
    let world = World::default();
    let all = world.crowd(2, asked()).await;
    let file = all[0].post(lobby(), &bytes(1, MIB)).await.files[0].id;
    settle().await;
    all[1].files().set_read_only(true);
    all[1]
        .fetch_until(lobby(), file, FileState::NotStored)
        .await;
    all[1].files().set_read_only(false);
    settle().await;
    assert!(all[1].has(file), "it has come by itself");
}

#[tokio::test(start_paused = true)]
async fn listeners_hear_of_an_eviction() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let bob = world.person(with_ceiling(3), &[&ann]).await;
    let first = ann.post(lobby(), &bytes(1, 2 * MIB)).await.files[0].id;
    settle().await;
    let mut events = bob.client.subscribe(lobby()).await.expect("joined");
    ann.post(lobby(), &bytes(2, 2 * MIB)).await;
    let state = timeout(30 * SECOND, async {
        loop {
            match events.next().await.expect("the node runs") {
                TopicEvent::File { file } if file.id == first => return file.availability.state,
                _ => {}
            }
        }
    });
    assert_eq!(state.await, Ok(FileState::Evicted));
}

#[tokio::test(start_paused = true)]
async fn a_forgotten_file_stays_away_whoever_posts_it() {
    let world = World::default();
    let all = world
        .crowd(
            2,
            FileSettings {
                upload_max: Some(MIB as u64),
                ..asked()
            },
        )
        .await;
    let bob = world.person(with_ceiling(99), &[&all[0], &all[1]]).await;
    let content = bytes(1, 9 * MIB);
    let file = all[0].post(lobby(), &content).await.files[0].id;
    settle().await;
    let other = all[0].post(lobby(), &bytes(2, 9 * MIB)).await.files[0].id;
    sleep(3 * SECOND).await;
    assert_eq!(bob.state(lobby(), other).await, FileState::Partly);
    for file in [file, other, other] {
        let forgotten = bob
            .client
            .forget_file(lobby(), file)
            .await
            .expect("forgotten");
        assert_eq!(forgotten.availability.state, FileState::Forgotten);
    }
    all[1].post(lobby(), &content).await;
    settle().await;
    assert_eq!(bob.files().stored_bytes(), 0);
    assert_eq!(
        bob.client
            .fetch_file(lobby(), file)
            .await
            .expect_err("forgotten")
            .code,
        Code::Refused
    );
    let listed = bob.client.forgotten_files().await.expect("listed");
    assert_eq!(
        Vec::from_iter(listed.iter().map(|one| (one.id, one.name.as_str()))),
        [(other, "file"), (file, "file")]
    );
}

#[tokio::test(start_paused = true)]
async fn a_start_removes_stray_bytes_and_erasing_a_topic_its_files() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let file = ann.post(lobby(), &bytes(1, KIB)).await.files[0].id;
    let profile = ann.stop().await;
    let stray = profile.files().insert(bytes(2, KIB).into());
    let ann = world.start(profile).await;
    settle().await;
    assert!(ann.has(file) && !ann.has(stray));

    ann.client.leave(lobby()).await.expect("left");
    let profile = ann.stop().await;
    profile
        .offline()
        .locate_file(lobby(), file)
        .await
        .expect("it can be read without a node");
    profile
        .offline()
        .erase_topic(lobby())
        .await
        .expect("erased");
    assert_eq!(profile.files().stored_bytes(), 0);
}

/// Posts files of 1 MiB at home, one after the other.
async fn post_files(author: &Device, seeds: Range<u8>) -> Vec<FileId> {
    let mut files = Vec::new();
    for seed in seeds {
        files.push(author.post(home(), &bytes(seed, MIB)).await.files[0].id);
        settle().await;
    }
    files
}

#[tokio::test(start_paused = true)]
async fn the_files_of_a_removed_member_stay_up_to_half_of_the_ceiling_while_fetching_goes_on() {
    let world = World::default();
    let [mika, ken, oma] = world.family(with_ceiling(8)).await;
    let hers = post_files(&oma, 1..7).await;
    let person = oma.client.author();
    oma.stop().await;
    mika.client
        .remove_member(home(), person, None)
        .await
        .expect("removed");
    let first = post_files(&mika, 10..11).await;
    let usage = ken.client.file_usage().await.expect("counted");
    assert_eq!(usage.last_copy_bytes, 6 * MIB as u64);
    assert!(matches!(
        usage.warning(),
        Some(Finding::LastCopiesAtRisk { .. })
    ));

    let later = post_files(&mika, 11..15).await;
    assert!(hers.iter().all(|file| ken.has(*file)));
    assert!(!ken.has(first[0]) && ken.has(later[3]));

    let film = mika.post(home(), &bytes(20, 4 * MIB)).await.files[0].id;
    let too_large = mika.post(home(), &bytes(21, 5 * MIB)).await.files[0].id;
    settle().await;
    assert!(ken.has(film) && !ken.has(too_large));
    let kept = Vec::from_iter(hers.iter().map(|file| ken.has(*file)));
    assert_eq!(kept, [false, false, true, true, true, true]);
}

#[tokio::test(start_paused = true)]
async fn an_evicted_file_is_in_the_backup_and_comes_back_from_it_for_its_own_topic_only() {
    let world = World::default();
    let [mika, ken] = world.family(with_ceiling(3)).await;
    ken.profile.switch_on_backups(&ken.client).await;
    settle().await;
    let files = post_files(&mika, 1..6).await;
    assert!(!ken.has(files[0]) && !ken.has(files[1]));
    assert!(
        files
            .iter()
            .all(|file| ken.has(*file) || ken.profile.has_sealed_file(*file))
    );
    mika.stop().await;

    ken.client
        .fetch_file(home(), files[0])
        .await
        .expect("wanted");
    settle().await;
    assert_eq!(ken.state(home(), files[0]).await, FileState::Here);

    let mut profile = ken.stop().await;
    profile.file_settings.fetch = Fetch::Asked;
    let ken = world.start(profile).await;
    let stranger = world.person(asked(), &[&ken]).await;
    settle().await;
    stranger.post(lobby(), &bytes(2, MIB)).await;
    settle().await;
    stranger.stop().await;
    ken.client
        .fetch_file(lobby(), files[1])
        .await
        .expect("wanted");
    settle().await;
    assert!(!ken.has(files[1]));
}

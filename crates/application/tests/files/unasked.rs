//! What comes without being asked for, and what the author learns of it.

use kukuri_application::{
    Code,
    engine::EntryWrite,
    files::{Fetch, FileSettings},
    ports::{PreviewSize, Route},
    views::{FileState, Reach},
};
use kukuri_domain::{FileId, TopicName};
use rstest::rstest;
use tokio::time::sleep;

use crate::support::*;

fn fetching(fetch: Fetch) -> FileSettings {
    FileSettings {
        fetch,
        ..FileSettings::default()
    }
}

#[tokio::test(start_paused = true)]
async fn in_a_private_topic_a_video_comes_at_once_and_the_mark_waits_for_a_larger_file() {
    let world = World::default();
    let [ann, bob, cat] = world.family(FileSettings::default()).await;
    let small = ann.post(home(), &bytes(1, 16_000_000)).await;
    let large = ann.post(home(), &bytes(2, 100 * MIB + 1)).await;
    let reach = async |id| {
        ann.client
            .receipts(home(), id)
            .await
            .expect("read")
            .delivery
            .expect("own")
            .reach
    };
    settle().await;
    assert!(
        bob.has(small.files[0].id) && cat.has(small.files[0].id) && !bob.has(large.files[0].id)
    );
    assert_eq!(
        (reach(small.event.id()).await, reach(large.event.id()).await),
        (Reach::Everybody, Reach::Waiting)
    );

    bob.fetch(home(), large.files[0].id).await;
    settle().await;
    assert_eq!(reach(large.event.id()).await, Reach::Somebody);
    let details = ann
        .client
        .file(home(), large.files[0].id)
        .await
        .expect("shown");
    assert_eq!(details.file.availability.held_by, 1);
    assert_eq!(
        Vec::from_iter(details.holders.iter().map(|one| one.pubkey)),
        [bob.client.author()]
    );

    let second = world.pair(&ann).await;
    settle().await;
    assert!(
        second.has(small.files[0].id) && second.has(large.files[0].id),
        "own files of any size"
    );
}

#[tokio::test(start_paused = true)]
async fn the_author_leaves_and_three_contacts_carry_the_picture() {
    let world = World::default();
    let mut all = Vec::from(world.family::<6>(FileSettings::default()).await);
    let file = all[0].post(lobby(), &picture(1, 400_000)).await.files[0].id;
    sleep(10 * SECOND).await;
    assert_eq!(all[0].availability(lobby(), file).await.held_by, 3);
    all.remove(0).stop().await;
    assert_eq!(all.iter().filter(|one| one.has(file)).count(), 3);

    let lacking = all.iter().find(|one| !one.has(file)).expect("two lack it");
    let late = world.person(FileSettings::default(), &[lacking]).await;
    sleep(120 * SECOND).await;
    late.fetch(lobby(), file).await;
}

#[rstest]
#[case::carried(FileSettings::default(), true, 5 * MIB, true)]
#[case::too_large(FileSettings::default(), true, 5 * MIB + 1, false)]
#[case::of_a_stranger(FileSettings::default(), false, KIB, false)]
#[case::switched_off(FileSettings { carry: false, ..FileSettings::default() }, true, KIB, false)]
#[case::metered(FileSettings { is_metered: Some(true), ..FileSettings::default() }, true, KIB, false)]
#[case::private_archive(fetching(Fetch::Private), false, KIB, false)]
#[case::archive(fetching(Fetch::All), false, 11 * MIB, true)]
#[tokio::test(start_paused = true)]
async fn a_member_who_comes_later_heeds_their_settings(
    #[case] settings: FileSettings,
    #[case] is_contact: bool,
    #[case] size: usize,
    #[case] is_fetched: bool,
) {
    let world = World::default();
    let [ann] = world.family(asked()).await;
    let file = ann.post(lobby(), &bytes(1, size)).await.files[0].id;
    let ann = world.start(ann.stop().await).await;
    sleep(1_000 * SECOND).await;
    let bob = world.person(settings, &[&ann]).await;
    if is_contact {
        ann.invite(&bob).await;
    }
    settle().await;
    assert_eq!(
        bob.state(lobby(), file).await == FileState::Here,
        is_fetched
    );
}

#[tokio::test(start_paused = true)]
async fn a_video_that_was_posted_over_a_relay_comes_with_the_direct_path() {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    world.hub.set_route(bob.peer(), Route::PublicRelay);
    settle().await;
    let video = ann.post(home(), &bytes(1, 6 * MIB)).await.files[0].id;
    settle().await;
    assert!(!bob.has(video));
    world.hub.set_route(bob.peer(), Route::Direct);
    settle().await;
    assert!(bob.has(video));
}

#[rstest]
#[case::own(Route::OwnRelay, FileState::Here)]
#[case::public(Route::PublicRelay, FileState::Relayed)]
#[tokio::test(start_paused = true)]
async fn a_large_video_comes_over_a_relay_or_says_why_it_waits(
    #[case] route: Route,
    #[case] expected: FileState,
) {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    world.hub.set_route(bob.peer(), route);
    settle().await;
    let video = ann.post(home(), &bytes(1, 9 * MIB)).await.files[0].id;
    settle().await;
    assert_eq!(bob.state(home(), video).await, expected);
    world.hub.set_route(bob.peer(), Route::Direct);
    settle().await;
    assert!(bob.has(video));
}

#[tokio::test(start_paused = true)]
async fn an_archive_of_private_topics_fetches_and_serves_for_somebody_who_is_muted() {
    let world = World::default();
    let [ann, cat] = world.family(asked()).await;
    let server = world.person(fetching(Fetch::Private), &[&ann, &cat]).await;
    ann.invite(&server).await;
    server
        .client
        .mute(ann.client.author())
        .await
        .expect("muted");
    let file = ann.post(home(), &bytes(1, MIB)).await.files[0].id;
    settle().await;
    ann.stop().await;
    cat.fetch(home(), file).await;
}

#[tokio::test(start_paused = true)]
async fn deleted_and_overwritten_values_stay_and_are_fetched_only_on_request() {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    let deleted = ann.put("scan", &bytes(1, KIB)).await;
    let old = ann.put("list", &bytes(2, KIB)).await;
    settle().await;
    assert!(bob.has(deleted) && bob.has(old));
    let new = ann.put("list", &bytes(3, KIB)).await;
    let deletion = EntryWrite {
        key: "scan".parse().expect("a key"),
        value: None,
        ttl_ms: None,
        only_if: None,
    };
    let written = bob.client.write_entries(home(), vec![deletion]).await;
    written.expect("deleted");
    settle().await;
    assert!(ann.has(deleted) && bob.has(deleted));

    let cat = world.person(FileSettings::default(), &[&ann]).await;
    ann.invite(&cat).await;
    assert_eq!(
        [deleted, old, new].map(|it| cat.has(it)),
        [false, false, true]
    );
    cat.fetch(home(), old).await;
    cat.fetch(home(), deleted).await;
}

#[tokio::test(start_paused = true)]
async fn the_file_of_a_value_is_erased_after_its_writers_own_deletion() {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    let scan = ann.put("scan", &bytes(1, KIB)).await;
    settle().await;
    assert!(bob.has(scan));
    let deletion = EntryWrite::delete("scan".parse().expect("a key"));
    let written = ann.client.write_entries(home(), vec![deletion]).await;
    written.expect("deleted");
    tokio::time::sleep(std::time::Duration::from_secs(23 * 60)).await;
    assert!(!ann.has(scan) && !bob.has(scan));
}

#[tokio::test(start_paused = true)]
async fn a_strangers_picture_in_view_comes_only_once_their_pictures_are_always_shown() {
    let world = World::default();
    let all = world.crowd(2, FileSettings::default()).await;
    let ann = &all[0];
    let bob = &all[1];
    let file = ann.post(lobby(), &picture(1, MIB)).await.files[0].id;
    settle().await;
    let is_wanted = async |file| {
        let seen = bob
            .client
            .look_at_files(lobby(), vec![file, id_of(b"unnamed")]);
        let seen = seen.await.expect("looked");
        assert_eq!(seen.len(), 1);
        seen[0].availability.is_wanted
    };
    assert!(!is_wanted(file).await && !bob.has(file));

    let author = ann.client.author();
    bob.client.show_files_of(author, true).await.expect("set");
    let shown = bob.client.shown_authors().await.expect("listed");
    assert_eq!(Vec::from_iter(shown.iter().map(|it| it.pubkey)), [author]);
    assert!(is_wanted(file).await);
    let later = ann.post(lobby(), &picture(2, MIB)).await.files[0].id;
    settle().await;
    assert!(!is_hidden(bob, lobby(), file).await);
    assert!(!bob.has(later), "it is not carried");

    bob.client.show_files_of(author, false).await.expect("set");
    assert!(!is_wanted(later).await);
}

#[tokio::test(start_paused = true)]
async fn the_daily_budget_survives_a_restart() {
    let world = World::default();
    let [ann, mut bob] = world.family(FileSettings::default()).await;
    let mut carried = 0;
    for seed in 0..12 {
        if seed == 6 {
            bob = world.start(bob.stop().await).await;
            settle().await;
        }
        let file = ann.post(lobby(), &bytes(seed, 5 * MIB)).await.files[0].id;
        settle().await;
        carried += usize::from(bob.has(file));
    }
    assert_eq!(carried, 10);
}

/// Whether the file is hidden, by its state in view and by its preview alike.
async fn is_hidden(device: &Device, topic: TopicName, file: FileId) -> bool {
    let client = &device.client;
    let seen = client.look_at_files(topic.clone(), vec![file]).await;
    let seen = seen.expect("looked")[0].availability;
    assert_eq!(seen.state, FileState::Here);
    let id = client.topic(topic).await.expect("joined").id;
    let preview = client.preview(id, file, PreviewSize::Small).await;
    let refusal = preview.err().map(|failure| failure.code);
    assert_eq!(refusal, seen.is_hidden.then_some(Code::Refused));
    seen.is_hidden
}

#[tokio::test(start_paused = true)]
async fn a_strangers_picture_in_an_archive_is_hidden_until_the_user_asks_or_posts_it() {
    let world = World::default();
    let all = world.crowd(2, fetching(Fetch::All)).await;
    let Ok([ann, bob]) = <[Device; 2]>::try_from(all) else {
        unreachable!("there are two");
    };
    let pictures = [1, 2, 3].map(|seed| picture(seed, KIB));
    for bytes in &pictures {
        ann.post(lobby(), bytes).await;
    }
    let [clicked, posted, left] = pictures.each_ref().map(|bytes| id_of(bytes));
    settle().await;
    for file in [clicked, posted, left] {
        assert!(is_hidden(&bob, lobby(), file).await);
        assert!(!is_hidden(&ann, lobby(), file).await, "her own");
    }

    bob.fetch(lobby(), clicked).await;
    bob.post(lobby(), &pictures[1]).await;
    let bob = world.start(bob.stop().await).await;
    settle().await;
    for (file, expected) in [(clicked, false), (posted, false), (left, true)] {
        assert_eq!(is_hidden(&bob, lobby(), file).await, expected);
    }
}

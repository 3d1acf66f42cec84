//! Pieces from several providers, from bad ones, and after a stop.

use std::time::Duration;

use futures_util::{StreamExt as _, future::join_all};
use kukuri_application::{
    Code,
    files::FileSettings,
    ports::{FileNetwork as _, FileStream, Route},
    views::FileState,
};
use kukuri_domain::{
    FileId,
    file::Digest,
    wire::{self, FileFrame, Holding, PieceBytes},
};
use rstest::rstest;
use tokio::{task::JoinSet, time::sleep};

use crate::support::*;

fn limited(bytes_per_second: usize) -> FileSettings {
    FileSettings {
        upload_max: Some(bytes_per_second as u64),
        ..asked()
    }
}

/// Members who all have a file and send 1 MiB a second each, and one who does not have it yet.
async fn swarm(world: &World, providers: usize, content: &[u8]) -> (Vec<Device>, Device) {
    let all = world.crowd(providers, limited(MIB)).await;
    for provider in &all {
        provider.post(lobby(), content).await;
    }
    let fetcher = world.person(asked(), &Vec::from_iter(&all)).await;
    settle().await;
    (all, fetcher)
}

#[rstest]
#[case::one(1, 0.9)]
#[case::three(3, 2.7)]
#[case::twenty(20, 12.0)]
#[tokio::test(start_paused = true)]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_providers_add_up(#[case] providers: usize, #[case] mib_per_second: f64) {
    let world = World::default();
    let content = bytes(1, 32 * MIB);
    let (_all, fetcher) = swarm(&world, providers, &content).await;
    let rate = 32.0 / fetcher.fetch(lobby(), id_of(&content)).await.as_secs_f64();
    assert!(
        rate >= mib_per_second && rate < providers as f64 * 1.2,
        "{rate} MiB/s"
    );
}

#[tokio::test(start_paused = true)]
async fn a_small_file_comes_from_one_provider() {
    let world = World::default();
    let content = bytes(1, 400_000);
    let (all, fetcher) = swarm(&world, 3, &content).await;
    fetcher.fetch(lobby(), id_of(&content)).await;
    assert_eq!(
        all.iter()
            .filter(|one| one.files().pieces_moved().0 > 0)
            .count(),
        1
    );
}

/// Lets twenty fetch one file at once. Returns the time of the slowest, and the copies that the author has sent.
async fn fetch_at_once() -> (Duration, f64) {
    let world = World::default();
    let content = bytes(1, 16 * MIB);
    let author = world.person(limited(4 * MIB), &[]).await;
    let mut fetchers: Vec<Device> = Vec::new();
    for _ in 0..20 {
        let known = Vec::from_iter(fetchers.iter().rev().take(4).chain([&author]));
        let next = world.person(asked(), &known).await;
        fetchers.push(next);
    }
    let file = author.post(lobby(), &content).await.files[0].id;
    settle().await;
    let times = join_all(fetchers.iter().map(|one| one.fetch(lobby(), file))).await;
    let slowest = times.into_iter().max().expect("twenty");
    let copies = author.files().pieces_moved().0 as f64 / f64::from(file.pieces());
    (slowest, copies)
}

#[tokio::test(start_paused = true)]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_those_who_fetch_at_once_help_each_other() {
    // Random keys decide where each begins, and one swarm takes from 8 s to 24 s by that alone.
    let mut runs = Vec::new();
    for _ in 0..3 {
        runs.push(fetch_at_once().await);
    }
    runs.sort_by_key(|(slowest, _)| *slowest);
    // Alone they would need 80 s and 20 copies.
    let (slowest, copies) = runs[1];
    assert!(
        slowest <= 24 * SECOND && copies <= 6.0,
        "{slowest:?}, {copies} copies"
    );
}

#[derive(Debug, Clone, Copy, PartialEq)]
enum Fault {
    FlipsBits,
    FalseOutline,
    SendsNothing,
    Crawls,
}

/// Serves a stream as a provider with a fault. Returns how many pieces it has sent, if it was asked for the file.
async fn misbehave(mut stream: FileStream, digest: Digest, fault: Fault) -> Option<usize> {
    let mut is_asked = false;
    let mut pieces = 0;
    while let Some(request) = stream.incoming.next().await {
        // The author hears who has got the file, even if it has lied.
        is_asked |= !matches!(request, FileFrame::Got(_) | FileFrame::Dropped(_));
        let answer = match (request, fault) {
            (FileFrame::Ask(files), _) => FileFrame::State(vec![
                wire::FileState {
                    holding: Holding::All,
                    holders: Vec::new()
                };
                files.len()
            ]),
            (FileFrame::Outline { count, .. }, Fault::FalseOutline) => {
                FileFrame::Values(vec![[7; 32]; count as usize])
            }
            (_, Fault::SendsNothing) => std::future::pending().await,
            (FileFrame::Outline { .. }, _) => FileFrame::Values(digest.outline.values().to_vec()),
            (FileFrame::Get { file, first, .. }, _) => {
                if fault == Fault::Crawls {
                    sleep(Duration::from_secs(file.piece_len(first) as u64)).await;
                }
                pieces += 1;
                FileFrame::Piece(PieceBytes(vec![1; file.piece_len(first)].into()))
            }
            _ => FileFrame::Done,
        };
        if stream.outgoing.send(answer).await.is_err() {
            break;
        }
    }
    is_asked.then_some(pieces)
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_damaged_provider_only_costs_time(
    #[values(
        Fault::FlipsBits,
        Fault::FalseOutline,
        Fault::SendsNothing,
        Fault::Crawls
    )]
    fault: Fault,
) {
    let world = World::default();
    let content = bytes(1, 16 * MIB);
    let digest = Digest::of(&content).expect("a file");
    let (mut all, fetcher) = swarm(&world, 3, &content).await;
    // The first by its id is asked for the outline.
    all.sort_by_key(Device::peer);
    let mut streams = world.hub.network(all[0].peer()).accept_files();
    let file = digest.outline.file();
    let mut served = JoinSet::new();
    let mut fetching = Box::pin(fetcher.fetch(lobby(), file));
    let took = loop {
        tokio::select! {
            took = &mut fetching => break took,
            Some(new) = streams.recv() => drop(served.spawn(misbehave(new.stream, digest.clone(), fault))),
        }
    };
    assert!(took.as_secs_f64() <= 1.3 * 8.0 + 8.0, "{took:?}");
    assert_eq!(
        fetcher.files().pieces_moved().1,
        file.pieces() as usize,
        "nothing wrong was written"
    );
    if fault == Fault::FlipsBits {
        let asked = Vec::from_iter(served.join_all().await.into_iter().flatten());
        assert_eq!(asked.len(), 1, "it is not asked again");
        assert!(asked[0] <= 2, "only what was under way");
    }
}

/// An author who sends 1 MiB a second, and a member who has fetched from them for 5 s.
async fn half_way(world: &World) -> (Device, Device, FileId) {
    let content = bytes(1, 10 * MIB);
    let (mut all, fetcher) = swarm(world, 1, &content).await;
    let file = id_of(&content);
    fetcher
        .client
        .fetch_file(lobby(), file)
        .await
        .expect("wanted");
    sleep(5 * SECOND).await;
    let now = fetcher.availability(lobby(), file).await;
    assert_eq!(
        (now.state, now.is_wanted, now.providers),
        (FileState::Partly, true, 1)
    );
    (all.remove(0), fetcher, file)
}

#[tokio::test(start_paused = true)]
async fn a_stopped_fetch_stays_stopped_and_resumes_on_demand() {
    let world = World::default();
    let (_author, fetcher, file) = half_way(&world).await;
    fetcher
        .client
        .stop_file(lobby(), file)
        .await
        .expect("stopped");
    settle().await;
    let fetcher = world.start(fetcher.stop().await).await;
    settle().await;
    let stopped = fetcher.availability(lobby(), file).await;
    assert_eq!(
        (stopped.state, stopped.is_wanted),
        (FileState::Partly, false)
    );
    let early = fetcher.client.locate_file(lobby(), file).await;
    assert_eq!(early.expect_err("half a file").code, Code::FileNotHere);
    fetcher.fetch(lobby(), file).await;
    assert_eq!(
        fetcher.files().pieces_moved().1,
        file.pieces() as usize,
        "no piece came twice"
    );
}

#[rstest]
#[case::sound(false, 48)]
#[case::damaged_meanwhile(true, 80)]
#[tokio::test(start_paused = true)]
async fn a_fetch_goes_on_by_itself_after_a_crash(
    #[case] is_damaged: bool,
    #[case] pieces_max: usize,
) {
    let world = World::default();
    let (_author, fetcher, file) = half_way(&world).await;
    let profile = fetcher.stop().await;
    if is_damaged {
        profile.files().damage(file);
    }
    let fetcher = world.start(profile).await;
    settle().await;
    fetcher
        .client
        .locate_file(lobby(), file)
        .await
        .expect("it is here, and right");
    assert!(fetcher.files().pieces_moved().1 <= pieces_max);
}

#[tokio::test(start_paused = true)]
async fn a_file_that_nobody_has_comes_when_its_provider_is_back() {
    let world = World::default();
    let (author, fetcher, file) = half_way(&world).await;
    let profile = author.stop().await;
    sleep(1_000 * SECOND).await;
    assert_eq!(fetcher.state(lobby(), file).await, FileState::Nobody);
    let _author = world.start(profile).await;
    settle().await;
    assert!(fetcher.has(file));
}

#[tokio::test(start_paused = true)]
async fn a_damaged_file_is_noticed_and_can_be_fetched_again() {
    let world = World::default();
    let content = bytes(1, MIB);
    let (_all, fetcher) = swarm(&world, 1, &content).await;
    let file = id_of(&content);
    fetcher.fetch(lobby(), file).await;
    fetcher.files().damage(file);
    let located = fetcher.client.locate_file(lobby(), file).await;
    assert_eq!(located.expect_err("damaged").code, Code::FileNotHere);
    assert_eq!(fetcher.state(lobby(), file).await, FileState::Absent);
    fetcher.fetch(lobby(), file).await;
}

#[tokio::test(start_paused = true)]
async fn only_small_files_go_over_a_public_relay() {
    let world = World::default();
    let large = bytes(1, 8 * MIB + 1);
    let (all, fetcher) = swarm(&world, 1, &large).await;
    let file = id_of(&large);
    let small = all[0].post(lobby(), &large[1..]).await.files[0].id;
    world.hub.set_route(all[0].peer(), Route::PublicRelay);
    let refused = world
        .request(
            &all[0],
            FileFrame::Get {
                file,
                first: 0,
                count: 1,
            },
        )
        .await;
    assert_eq!(refused, Some(FileFrame::Refuse(wire::FileRefusal::NotHere)));
    fetcher.fetch_until(lobby(), file, FileState::Relayed).await;
    fetcher.fetch(lobby(), small).await;
    world.hub.set_route(all[0].peer(), Route::Direct);
    sleep(120 * SECOND).await;
    assert!(fetcher.has(file));
}

#[rstest]
#[case::own_relay(Route::OwnRelay, [None, None], FileState::Here)]
#[case::lifted(Route::PublicRelay, [None, None], FileState::Here)]
#[case::limited_by_the_provider(Route::OwnRelay, [Some(9 << 20), None], FileState::Relayed)]
#[case::limited_by_the_fetcher(Route::OwnRelay, [None, Some(9 << 20)], FileState::Relayed)]
#[tokio::test(start_paused = true)]
async fn both_sides_set_the_limit_of_a_relay(
    #[case] route: Route,
    #[case] limits: [Option<u64>; 2],
    #[case] expected: FileState,
) {
    let [providing, fetching] = limits.map(|limit| match route {
        Route::PublicRelay => FileSettings {
            public_relay_bytes_max: limit,
            ..asked()
        },
        _ => FileSettings {
            relay_bytes_max: limit,
            ..asked()
        },
    });
    let world = World::default();
    let provider = world.person(providing, &[]).await;
    let fetcher = world.person(fetching, &[&provider]).await;
    world.hub.set_route(provider.peer(), route);
    let file = provider.post(lobby(), &bytes(1, 10 * MIB)).await.files[0].id;
    settle().await;
    let took = fetcher.fetch_until(lobby(), file, expected).await;
    assert!(took < SECOND, "{took:?}");
    settle().await;
    assert_eq!(fetcher.state(lobby(), file).await, expected);
}

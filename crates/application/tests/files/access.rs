//! Who gets which file.

use kukuri_application::{
    Code,
    client::{FrontEnd, Request},
    files::FileSettings,
    ports::Identity as _,
    ports::{EventLog as _, Origin},
    testing::{network::Request as Asked, vault::FakeIdentity},
    views::FileState,
};
use kukuri_domain::{
    FileId, SwarmId, TopicKeys,
    event::Draft,
    wire::{self, FileFrame, FileRefusal},
};
use tokio::time::Instant;

use crate::support::*;

const NOT_HERE: Option<FileFrame> = Some(FileFrame::Refuse(FileRefusal::NotHere));

fn requests(file: FileId) -> [FileFrame; 3] {
    [
        FileFrame::Ask(vec![file]),
        FileFrame::Outline {
            file,
            first: 0,
            count: 2,
        },
        FileFrame::Get {
            file,
            first: 0,
            count: 2,
        },
    ]
}

/// Asserts that a member of the lobby learns nothing of a file there.
async fn assert_withheld(world: &World, device: &Device, file: FileId) {
    let [ask, outline, get] = requests(file);
    let Some(FileFrame::State(states)) = world.request(device, ask).await else {
        panic!("no state");
    };
    assert_eq!(states[0].holding, wire::Holding::Nothing);
    assert_eq!(world.request(device, outline).await, NOT_HERE);
    assert_eq!(world.request(device, get).await, NOT_HERE);
}

#[tokio::test(start_paused = true)]
async fn a_private_file_is_not_given_in_a_public_topic_that_names_it() {
    let world = World::default();
    let [ann, bob] = world.family(FileSettings::default()).await;
    let post = ann.post(home(), &picture(1, MIB)).await;
    let file = post.files[0].id;
    settle().await;
    assert!(bob.has(file));
    assert_withheld(&world, &bob, file).await;

    let keys = TopicKeys::public(lobby());
    let leak = Draft::post(keys.tag(), "", bob.client.now()).with_files(&post.event.files());
    let leak = FakeIdentity::from_seed(9)
        .sign(leak)
        .await
        .expect("signed")
        .verify()
        .expect("genuine");
    bob.profile
        .store()
        .commit(keys.id, vec![leak], Origin::Peer)
        .await
        .expect("stored");
    assert_eq!(
        world.request(&bob, FileFrame::Keep(vec![file])).await,
        NOT_HERE
    );
    bob.fetch_until(lobby(), file, FileState::Nobody).await;
    assert_withheld(&world, &bob, file).await;
    assert_withheld(&world, &ann, file).await;
    assert_eq!(
        bob.client
            .locate_file(lobby(), file)
            .await
            .expect_err("absent")
            .code,
        Code::FileNotHere
    );

    let before = bob.files().stored_bytes();
    bob.post(lobby(), &picture(1, MIB)).await;
    let given = world
        .request(
            &bob,
            FileFrame::Get {
                file,
                first: 0,
                count: 1,
            },
        )
        .await;
    assert!(
        matches!(given, Some(FileFrame::Piece(_))),
        "bob has posted it there himself"
    );
    assert_eq!(bob.files().stored_bytes(), before, "it is stored once");
}

#[tokio::test(start_paused = true)]
async fn a_removed_member_gets_no_byte_even_on_an_open_stream() {
    let world = World::default();
    let ann = world.start(Default::default()).await;
    let bob = world.start(Default::default()).await;
    ann.client.create_private(home()).await.expect("founded");
    ann.invite(&bob).await;
    let file = ann.post(home(), &bytes(1, 11 * MIB)).await.files[0].id;
    let mut joined =
        world
            .hub
            .requests(ann.peer())
            .into_iter()
            .filter_map(|request| match request {
                Asked::Join(swarm) => Some(swarm),
                _ => None,
            });
    let epoch: SwarmId = joined
        .rfind(|swarm| world.hub.is_joined(*swarm, bob.peer()))
        .expect("an epoch");
    let mut stream = world
        .hub
        .inject_files(epoch, ann.peer(), bob.peer())
        .await
        .expect("served");
    let first = call(
        &mut stream,
        FileFrame::Get {
            file,
            first: 0,
            count: 1,
        },
    )
    .await;
    assert!(matches!(first, Some(FileFrame::Piece(_))));

    ann.client
        .remove_member(home(), bob.client.author(), None)
        .await
        .expect("removed");
    for request in requests(file) {
        assert_eq!(call(&mut stream, request).await, NOT_HERE);
    }
}

#[tokio::test(start_paused = true)]
async fn muting_forgetting_and_deleting_end_the_serving() {
    let world = World::default();
    let all = world.crowd(2, asked()).await;
    let ann = &all[0];
    let bob = &all[1];
    let post = ann.post(lobby(), &bytes(1, MIB)).await;
    let file = post.files[0].id;
    settle().await;
    bob.fetch(lobby(), file).await;

    bob.client.mute(ann.client.author()).await.expect("muted");
    assert_withheld(&world, bob, file).await;
    assert_eq!(
        bob.client
            .posts_with_files(lobby(), 9, None)
            .await
            .expect("listed"),
        []
    );
    assert_eq!(
        bob.client
            .forget_files_of(ann.client.author())
            .await
            .expect("forgotten"),
        1
    );
    bob.client
        .unmute(ann.client.author())
        .await
        .expect("unmuted");
    assert_withheld(&world, bob, file).await;
    assert!(!bob.has(file));

    assert!(bob.client.unforget_file(file).await.expect("taken back"));
    bob.fetch(lobby(), file).await;
    ann.client
        .delete(lobby(), post.event.id())
        .await
        .expect("deleted");
    assert!(!ann.has(file), "at once");
    settle().await;
    assert!(!bob.has(file));
    assert_eq!(
        bob.client.file(lobby(), file).await.expect_err("gone").code,
        Code::NotFound
    );
}

#[tokio::test(start_paused = true)]
async fn the_window_names_no_path() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let files = vec![ann.form("secret", b"a key")];
    let request = Request::Post {
        topic: lobby().into(),
        text: "hi".to_owned(),
        reply_to: None,
        timer_ms: None,
        files,
    };
    let refused = ann.client.call_as(FrontEnd::Window, request).await;
    assert_eq!(refused.expect_err("refused").code, Code::Refused);
    assert_eq!(ann.files().stored_bytes(), 0);
}

#[tokio::test(start_paused = true)]
async fn strangers_who_ask_without_end_wait_for_their_turn() {
    let world = World::default();
    let ann = world.person(asked(), &[]).await;
    let ask = FileFrame::Ask(vec![id_of(b"unknown"); 50]);
    let began = Instant::now();
    // Each stream is new, so the limit is not that of a stream.
    for _ in 0..601 {
        let answer = world.request(&ann, ask.clone()).await;
        assert!(matches!(answer, Some(FileFrame::State(_))), "{answer:?}");
    }
    assert_eq!(
        began.elapsed().as_secs(),
        2,
        "30,000 files, of which 10,000 at once"
    );
}

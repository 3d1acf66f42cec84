//! Small copies of pictures in topics with a mailbox.

use std::sync::Arc;

use futures_util::FutureExt as _;
use kukuri_application::{
    Code,
    keys::open_or_create_keys,
    mailbox::MailboxServices,
    ports::{EventLog as _, FileStore as _, Origin, PreviewSize},
    testing::{
        clock::TokioClock,
        files::FakePictures,
        nostr_relays::{Conduct, FakeRelays},
        vault::FakeIdentity,
    },
    views::{PostView, TopicEvent},
};
use kukuri_domain::{
    EventId, SignedEvent, TopicId, TopicName,
    event::{Draft, Meaning},
    limits::SMALL_COPY_BYTES_MAX,
    mailbox::{RelayUrl, SMALL_COPY_KIND, SmallCopy},
};

use crate::support::*;

const DAY_MS: i64 = 24 * 60 * 60_000;

/// Two people in `home`, who fetch no file unasked. Each has a clock, and both use one relay.
async fn family(world: &World) -> [(Device, TokioClock); 2] {
    let [ann, ben] = world.family(asked()).await;
    let relays = Arc::new(FakeRelays::new(ann.profile.clock.clone()));
    let url: RelayUrl = "wss://relay.example".parse().expect("a URL");
    relays.set(&url, Conduct::Honest);
    let restart = async |device: Device| {
        let clock = TokioClock::new(device.client.now());
        let mut profile = device.stop().await;
        profile.clock = Arc::new(clock.clone());
        profile.mailbox = Some(MailboxServices {
            relays: relays.clone(),
            suggested: vec![url.clone()],
        });
        let device = world.start(profile).await;
        let added = device.client.add_mailbox_relays(home(), Vec::new());
        added.await.expect("switched on");
        (device, clock)
    };
    let both = [restart(ann).await, restart(ben).await];
    settle().await;
    settle().await;
    both
}

async fn id_of_topic(device: &Device, topic: TopicName) -> TopicId {
    device.client.topic(topic).await.expect("joined").id
}

/// The live events of a kind.
async fn stored(device: &Device, topic: TopicName, kind: u16) -> Vec<SignedEvent> {
    let topic = id_of_topic(device, topic).await;
    let events = device.profile.store().newest(topic, 100, None).await;
    let events = events.expect("read").into_iter().map(|it| it.event);
    events.filter(|event| event.kind() == kind).collect()
}

/// The copy that each file of a post names.
async fn named(device: &Device, topic: TopicName, post: &PostView) -> Vec<Option<EventId>> {
    let posts = device.client.posts(topic, vec![post.event.id()]).await;
    let post = posts.expect("read").pop().expect("the post");
    post.files.iter().map(|file| file.small_copy).collect()
}

async fn load(device: &Device, topic: TopicName, copy: EventId) -> Result<Vec<u8>, Code> {
    let topic = id_of_topic(device, topic).await;
    let view = device.client.small_copy(topic, copy).await;
    Ok(view.map_err(|it| it.code)?.decode().expect("base64"))
}

/// Gives a device an event that no node of this release writes.
async fn plant(to: &Device, topic: TopicName, author: &Device, draft: Draft) -> EventId {
    let keys = open_or_create_keys(author.profile.vault.as_ref(), true).await;
    let identity = FakeIdentity::from_secret(&keys.expect("keys").identity_secret);
    let event = identity.sign_now(draft).expect("signed");
    let id = event.id();
    let events = vec![event.verify().expect("genuine")];
    let topic = id_of_topic(to, topic).await;
    let store = to.profile.store();
    let committed = store.commit(topic, events, Origin::Peer).await;
    committed.expect("stored");
    id
}

/// Posts a picture in `home`, and returns the post and its copy.
async fn post_picture(author: &Device, reader: &Device, seed: u8) -> (PostView, EventId) {
    let post = author.post(home(), &picture(seed, KIB)).await;
    settle().await;
    let copy = named(reader, home(), &post).await[0].expect("a copy");
    (post, copy)
}

#[tokio::test(start_paused = true)]
async fn a_copy_passes_the_mailbox_and_shows_until_the_file_is_here() {
    let world = World::default();
    let [(ann, _), (ben, _)] = family(&world).await;
    let ben = ben.stop().await;
    let photo = picture(1, 100 * KIB);
    let forms = vec![ann.form("a.txt", b"words"), ann.form("a.jpg", &photo)];
    let post = ann.client.publish(home(), "", None, forms).await;
    let post = post.expect("posted");
    ann.client.flush_mailboxes().await;
    let ann = ann.stop().await;

    let ben = world.start(ben).await;
    settle().await;
    let [None, Some(copy)] = named(&ben, home(), &post).await[..] else {
        panic!("only the picture has a copy");
    };
    let shown = load(&ben, home(), copy).await.expect("a picture");
    assert_eq!(shown, photo[..SMALL_COPY_BYTES_MAX]);
    let topic = ben.client.topic(home()).await.expect("joined");
    assert_eq!((topic.posts, topic.unread), (1, 1));
    let file = post.files[1].id;
    let preview = ben.client.preview(topic.id, file, PreviewSize::Small).await;
    assert_eq!(preview.map_err(|it| it.code), Err(Code::FileNotHere));
    assert_eq!(ben.files().preview_bytes().await.expect("read"), 0);

    let _ann = world.start(ann).await;
    ben.fetch(home(), file).await;
    assert_eq!(named(&ben, home(), &post).await, [None, None]);
}

#[tokio::test(start_paused = true)]
async fn an_export_has_the_copy_of_a_muted_persons_picture() {
    let world = World::default();
    let [(ann, _), (ben, _)] = family(&world).await;
    let (post, copy) = post_picture(&ann, &ben, 1).await;
    let shown = load(&ben, home(), copy).await.expect("a picture");
    ben.client.mute(ann.client.author()).await.expect("muted");
    assert_eq!(named(&ben, home(), &post).await, [None]);

    let export = ben.profile.exports.run(&ben.client, Some(home().into()));
    let export = export.await.expect("exported");
    let lines = export.lines("messages.jsonl");
    let preview = lines[0]["files"][0]["preview"].as_str().expect("a path");
    assert_eq!(export.files[preview], shown);
    assert_eq!(export.view.missing_files, 1);
}

#[tokio::test(start_paused = true)]
async fn only_a_topic_with_a_mailbox_gets_copies_also_of_forwarded_pictures() {
    let world = World::default();
    let [(ann, _), (ben, _)] = family(&world).await;
    let mut events = ben.client.subscribe(home()).await.expect("joined");
    let public = ann.post(lobby(), &picture(1, KIB)).await;
    let id = public.event.id();
    let forwarded = ann.client.forward(lobby(), id, home(), None, false, false);
    let forwarded = forwarded.await.expect("forwarded");
    settle().await;
    assert_eq!(stored(&ann, lobby(), SMALL_COPY_KIND).await, []);
    assert!(named(&ben, home(), &forwarded).await[0].is_some());
    let mut told = std::iter::from_fn(|| events.next().now_or_never().flatten());
    let id = forwarded.event.id();
    assert!(told.any(|event| event == TopicEvent::PostChanged { id }));

    let dropped = ann.client.drop_mailbox_relays(home(), Vec::new());
    dropped.await.expect("switched off");
    ann.post(home(), &picture(2, KIB)).await;
    settle().await;
    assert_eq!(stored(&ann, home(), SMALL_COPY_KIND).await.len(), 1);
}

#[tokio::test(start_paused = true)]
async fn a_live_copy_counts_only_for_its_authors_post_in_a_private_topic() {
    let world = World::default();
    let [ann, ben] = world.family(asked()).await;
    let first = ann.post(home(), &picture(1, KIB)).await;
    let second = ann.post(home(), &picture(1, KIB)).await;
    let public = ann.post(lobby(), &picture(2, KIB)).await;
    settle().await;
    let clean = picture(3, KIB);
    let located = [&clean, FakePictures::LOCATION].concat();
    let copy_of = |post: &PostView| {
        let file = post.files[0].id.hash();
        Draft::small_copy(&lobby(), post.event.order(), file, &located)
    };

    let foreign = plant(&ben, home(), &ben, copy_of(&first)).await;
    assert_eq!(named(&ben, home(), &first).await, [None]);
    assert_eq!(load(&ben, home(), foreign).await, Err(Code::NotFound));

    let in_public = plant(&ben, lobby(), &ann, copy_of(&public)).await;
    assert_eq!(named(&ben, lobby(), &public).await, [None]);
    assert_eq!(load(&ben, lobby(), in_public).await, Err(Code::NotFound));

    let mut expired = copy_of(&first);
    expired.tags.last_mut().expect("the expiration")[1] = ann.client.now().secs().to_string();
    plant(&ben, home(), &ann, expired).await;
    assert_eq!(named(&ben, home(), &first).await, [None]);

    let genuine = plant(&ben, home(), &ann, copy_of(&first)).await;
    assert_eq!(named(&ben, home(), &first).await, [Some(genuine)]);
    assert_eq!(named(&ben, home(), &second).await, [None]);
    assert_eq!(load(&ben, home(), genuine).await, Ok(clean));
}

#[tokio::test(start_paused = true)]
async fn muting_and_forgetting_hide_a_copy() {
    let world = World::default();
    let [(ann, _), (ben, _)] = family(&world).await;
    let (post, copy) = post_picture(&ann, &ben, 1).await;
    let is_shown = async || load(&ben, home(), copy).await.is_ok();

    ben.client.mute(ann.client.author()).await.expect("muted");
    assert!(!is_shown().await);
    let unmuted = ben.client.unmute(ann.client.author());
    unmuted.await.expect("unmuted");
    assert!(is_shown().await);

    let file = post.files[0].id;
    let forgotten = ben.client.forget_file(home(), file);
    forgotten.await.expect("forgotten");
    assert!(!is_shown().await);
    ben.client.unforget_file(file).await.expect("taken back");
    assert!(is_shown().await);
}

#[tokio::test(start_paused = true)]
async fn a_copy_ends_with_its_post_whether_the_deletion_names_it_or_not() {
    let world = World::default();
    let [(ann, _), (ben, _)] = family(&world).await;
    let (post, copy) = post_picture(&ann, &ben, 1).await;
    let id = post.event.id();
    ann.client.delete(home(), id).await.expect("deleted");
    settle().await;
    let targets = vec![id, copy];
    let deletions = stored(&ben, home(), 5).await;
    assert_eq!(deletions[0].meaning(), Meaning::Deletion { targets });
    assert_eq!(load(&ben, home(), copy).await, Err(Code::NotFound));

    let (post, copy) = post_picture(&ann, &ben, 2).await;
    let only_post = [(post.event.id(), post.event.kind())];
    let deletion = Draft::deletion(&lobby(), &only_post, ann.client.now());
    plant(&ben, home(), &ann, deletion).await;
    assert_eq!(load(&ben, home(), copy).await, Err(Code::NotFound));

    // Its copy is not written yet, or has just been.
    let post = ann.post(home(), &picture(3, KIB)).await;
    let deleted = ann.client.delete(home(), post.event.id());
    deleted.await.expect("deleted");
    settle().await;
    let copies = stored(&ann, home(), SMALL_COPY_KIND).await;
    assert_eq!(Vec::from_iter(copies.iter().map(SignedEvent::id)), [copy]);
}

#[tokio::test(start_paused = true)]
async fn a_post_that_is_sent_again_takes_its_copy_along() {
    let world = World::default();
    let [(ann, clock), (ben, _)] = family(&world).await;
    let ben = ben.stop().await;
    clock.set_ahead_ms(DAY_MS);
    ann.post(home(), &picture(1, KIB)).await;
    let regretted = ann.post(home(), &picture(2, KIB)).await;
    settle().await;
    let deleted = ann.client.delete(home(), regretted.event.id());
    deleted.await.expect("deleted");
    clock.set_ahead_ms(0);

    assert_eq!(ann.client.resend(home()).await.expect("sent"), 1);
    let [post] = &stored(&ann, home(), 9).await[..] else {
        panic!("one post stays");
    };
    let [copy] = &stored(&ann, home(), SMALL_COPY_KIND).await[..] else {
        panic!("one copy stays");
    };
    assert!(SmallCopy::read(copy).expect("a copy").belongs_to(post));
    // The only deletion is the one that names the originals.
    assert_eq!(stored(&ann, home(), 5).await.len(), 1);

    let ben = world.start(ben).await;
    settle().await;
    assert_eq!(load(&ben, home(), copy.id()).await, Ok(picture(1, KIB)));
}

#[tokio::test(start_paused = true)]
async fn a_copy_ends_with_its_post() {
    let world = World::default();
    let [(ann, _), (ben, _)] = family(&world).await;
    ann.client
        .set_timer(home(), DAY_MS.cast_unsigned())
        .await
        .expect("set");
    let (post, _) = post_picture(&ann, &ben, 1).await;
    let copies = stored(&ben, home(), SMALL_COPY_KIND).await;
    assert_eq!(
        copies[0].expires_at(),
        Some(post.expires_at.expect("an end"))
    );
    assert_eq!(post.event.tags().last().expect("a tag")[0], "expiration");
}

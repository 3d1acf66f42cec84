//! Files that wait at file servers, between people who never meet.

use std::{collections::BTreeSet, sync::Arc};

use kukuri_application::{
    client::FileForm,
    files::{Fetch, FileServerServices},
    mailbox::FileServerList,
    ports::{RelayError, Route},
    testing::{
        file_servers::{FakeFileServers, FileConduct},
        files::FakePictures,
    },
    views::{FileState, Loss, MailboxFiles, PostView, Reach},
};
use kukuri_domain::{
    FileId, TopicRef,
    file::Sha256Hash,
    mailbox::{FileServerUrl, Part, Pointer},
};
use rstest::rstest;
use tokio::time::sleep;

use crate::support::*;

const KIB: usize = 1 << 10;
const MIB: usize = 1 << 20;
const A: &str = "https://a.example";
const B: &str = "https://b.example";
const C: &str = "https://c.example";

/// A world with file servers.
#[derive(Default)]
struct Town {
    world: World,
    servers: FakeFileServers,
}

fn server(url: &str) -> FileServerUrl {
    url.parse().expect("a URL")
}

/// Bytes that differ with `seed`, and from piece to piece.
fn bytes(seed: u8, len: usize) -> Vec<u8> {
    let mut bytes = vec![0; len];
    let mut hasher = blake3::Hasher::new();
    hasher.update(&[seed]).finalize_xof().fill(&mut bytes[1..]);
    bytes
}

fn ten_photos() -> Vec<Vec<u8>> {
    Vec::from_iter((0..10).map(|seed| [FakePictures::JPEG, &bytes(seed, 4 * KIB)].concat()))
}

impl Town {
    /// Sets the servers of a person's next node.
    fn configure(&self, person: &mut Person, urls: &[&str]) {
        person.profile.file_servers = Some(FileServerServices {
            servers: Arc::new(self.servers.clone()),
            list: FileServerList {
                urls: urls.iter().map(|url| server(url)).collect(),
                only_with: None,
            },
        });
    }

    /// People in `home` who have accepted a mailbox whose question named these servers. They still run.
    async fn meet<const N: usize>(&self, urls: &[&str]) -> [Person; N] {
        let mut all = std::array::from_fn(|_| self.world.new_person());
        for person in &mut all {
            self.configure(person, urls);
            self.world.start(person).await;
        }
        let founded = all[0].client().create_private(home()).await;
        founded.expect("founded");
        for member in &all[1..] {
            admit(&all[0], member).await;
        }
        switch_on(&all, &[ONE]).await;
        all
    }

    /// The same people after they have stopped.
    async fn family<const N: usize>(&self, urls: &[&str]) -> [Person; N] {
        let mut all = self.meet(urls).await;
        for person in &mut all {
            person.stop().await;
        }
        all
    }

    /// Runs a person's node for a while, and stops it.
    async fn visit(&self, person: &mut Person) {
        self.world
            .sit(person, async |_| pass_minutes(1).await)
            .await;
    }

    /// Starts a person's node, posts one file in `home`, and lets the node run on.
    async fn start_and_post(&self, person: &mut Person, file: &[u8]) -> PostView {
        self.world.start(person).await;
        settle().await;
        let post = post(person, home(), &[file.to_vec()]).await;
        settle().await;
        post
    }

    fn list_parts(&self, url: &str) -> BTreeSet<Sha256Hash> {
        self.servers.list_parts(&server(url)).into_keys().collect()
    }

    fn count_parts<const N: usize>(&self, urls: [&str; N]) -> [usize; N] {
        urls.map(|url| self.list_parts(url).len())
    }

    /// Whether any pointer in the parcels that a person can open has the key of a part that a server holds.
    async fn can_open(&self, person: &Person, file: FileId, url: &str) -> bool {
        let stored = self.servers.list_parts(&server(url));
        let parcels = person.open(self.world.relays.sent()).await;
        let events = parcels.iter().flat_map(|contents| &contents.events);
        let mut sealed = events.filter_map(|it| Pointer::read(it)?.find_file(0, file));
        let part = Part::all_of(file).next().expect("a part");
        sealed.any(|it| (stored.values()).any(|(_, bytes)| part.open(&it.key, bytes).is_some()))
    }
}

async fn post(person: &Person, topic: impl Into<TopicRef>, files: &[Vec<u8>]) -> PostView {
    let forms = files.iter().enumerate().map(|(index, bytes)| {
        let path = format!("/home/secret-name-{index}");
        person.profile.files().add_user_file(&path, bytes.clone());
        FileForm::new(path)
    });
    let posting = person
        .client()
        .publish(topic, "", None, Vec::from_iter(forms));
    posting.await.expect("posted")
}

async fn state(person: &Person, post: &PostView) -> Option<MailboxFiles> {
    person.delivery(post.event.id()).await.files
}

fn has_files(person: &Person, post: &PostView) -> bool {
    let store = person.profile.files();
    post.files.iter().all(|it| store.bytes_of(it.id).is_some())
}

async fn exchange(video_bytes: usize) {
    let town = Town::default();
    let [mut ann, mut ben, mut oma] = town.meet(&[A]).await;
    let talk = ann.client().talk(ben.author).await.expect("asked");
    let talk = TopicRef::from(&talk.named());
    settle().await;
    ben.client().talk(ann.author).await.expect("accepted");
    pass_minutes(2).await;
    for person in [&mut ann, &mut ben, &mut oma] {
        person.stop().await;
    }

    let mut posts = Vec::new();
    town.world.start(&mut ann).await;
    settle().await;
    for (seed, topic) in [(20, TopicRef::from(home())), (21, talk)] {
        for files in [ten_photos(), vec![bytes(seed, video_bytes)]] {
            posts.push((topic.clone(), post(&ann, topic.clone(), &files).await));
        }
    }
    pass_minutes(2).await;
    for (topic, post) in &posts {
        let delivery = ann.delivery_in(topic.clone(), post.event.id()).await;
        assert_eq!(delivery.files, Some(MailboxFiles::InMailbox));
        assert_eq!(delivery.reach, Reach::Waiting);
    }
    ann.stop().await;

    town.visit(&mut ben).await;
    assert!(posts.iter().all(|(_, post)| has_files(&ben, post)));
    town.visit(&mut ann).await;
    // Only the uploads of the direct message have gone.
    let video_parts = video_bytes.div_ceil(2 * MIB);
    assert_eq!(town.count_parts([A]), [10 + video_parts]);
    town.visit(&mut oma).await;
    assert!(has_files(&oma, &posts[0].1));
    let video = oma.profile.files().bytes_of(posts[1].1.files[0].id);
    assert!(video.expect("fetched") == bytes(20, video_bytes));
    assert!(!has_files(&oma, &posts[3].1));

    town.world.start(&mut ann).await;
    settle().await;
    for (topic, post) in &posts {
        let delivery = ann.delivery_in(topic.clone(), post.event.id()).await;
        assert_eq!((delivery.reach, delivery.files), (Reach::Everybody, None));
    }
    assert_eq!(town.count_parts([A]), [0]);
}

#[tokio::test(start_paused = true)]
async fn photos_and_a_clip_arrive_without_a_meeting_and_leave_the_server() {
    exchange(2 * MIB + 1).await;
}

#[tokio::test(start_paused = true)]
#[ignore = "encrypts 40 MB, and decrypts 60 MB"]
async fn slow_photos_and_a_video_arrive_without_a_meeting_and_leave_the_server() {
    exchange(20_000_000).await;
}

#[rstest]
#[case(FileConduct::Refuses(RelayError::from_refusal("415")))]
#[case(FileConduct::Refuses(RelayError::RateLimited))]
#[case(FileConduct::Forgets)]
#[case(FileConduct::Lies)]
#[case(FileConduct::Withholds(RelayError::Flooding))]
#[case(FileConduct::Withholds(RelayError::NotAllowed))]
#[case(FileConduct::Drips)]
#[case(FileConduct::Down)]
#[tokio::test(start_paused = true)]
async fn a_bad_server_earns_no_mark_and_delays_no_post(#[case] conduct: FileConduct) {
    let town = Town::default();
    let [mut ann, mut ben] = town.family(&[A, B]).await;
    town.servers.set(&server(A), conduct.clone());
    town.servers.set(&server(B), FileConduct::Down);
    let post = town.start_and_post(&mut ann, &bytes(1, 24 * KIB)).await;
    let text = ann.say("meanwhile").await;
    sleep(SECOND).await;
    assert!(ann.delivery(text).await.is_in_mailbox);
    for _ in 0..20 {
        assert_ne!(state(&ann, &post).await, Some(MailboxFiles::InMailbox));
        pass_minutes(1).await;
    }
    assert_eq!(state(&ann, &post).await, Some(MailboxFiles::Failed));
    let shown = ann.mailbox().await.files.expect("it has servers").servers;
    assert!(shown.iter().all(|it| it.failure.is_some()), "{shown:?}");

    // With a server that works behind it, the next post gets through.
    town.servers.set(&server(B), FileConduct::Honest);
    ann.stop().await;
    pass_days(1).await;
    let next = town.start_and_post(&mut ann, &bytes(2, 24 * KIB)).await;
    pass_minutes(30).await;
    for post in [&post, &next] {
        assert_eq!(state(&ann, post).await, Some(MailboxFiles::InMailbox));
    }
    ann.stop().await;
    town.visit(&mut ben).await;
    assert!(has_files(&ben, &post) && has_files(&ben, &next));
}

#[rstest]
#[case(FileConduct::Lies)]
#[case(FileConduct::Down)]
#[case(FileConduct::Withholds(RelayError::Flooding))]
#[tokio::test(start_paused = true)]
async fn a_reader_takes_the_other_of_two_servers(#[case] conduct: FileConduct) {
    for bad in [A, B] {
        let town = Town::default();
        let [mut ann, mut ben] = town.family(&[A, B, C]).await;
        let post = town.start_and_post(&mut ann, &bytes(1, 24 * KIB)).await;
        assert_eq!(town.count_parts([A, B, C]), [1, 1, 0]);
        ann.stop().await;
        town.servers.set(&server(bad), conduct.clone());
        town.visit(&mut ben).await;
        assert!(has_files(&ben, &post));
    }
}

#[tokio::test(start_paused = true)]
async fn a_lost_upload_returns_and_ends_the_readers_pause() {
    let town = Town::default();
    let [mut ann, mut ben] = town.family(&[A]).await;
    let post = town.start_and_post(&mut ann, &bytes(1, 24 * KIB)).await;
    ann.stop().await;
    town.servers.lose_parts(&server(A));
    pass_days(1).await;
    town.world.start(&mut ben).await;
    pass_minutes(15).await;
    assert!(!has_files(&ben, &post));

    town.world.hub.set_unplugged(ben.client().peer_id(), true);
    town.world.start(&mut ann).await;
    sleep(10 * SECOND).await;
    assert!(has_files(&ben, &post));
}

#[tokio::test(start_paused = true)]
async fn the_mark_goes_when_a_server_has_not_confirmed_for_two_days() {
    let town = Town::default();
    let [mut ann, _ben] = town.family(&[A]).await;
    let post = town.start_and_post(&mut ann, &bytes(1, KIB)).await;
    ann.stop().await;
    town.servers.set(&server(A), FileConduct::Down);
    for expected in [MailboxFiles::InMailbox, MailboxFiles::Failed] {
        pass_days(1).await;
        let shown = town
            .world
            .sit(&mut ann, async |ann| state(ann, &post).await);
        assert_eq!(shown.await, Some(expected));
    }
}

#[tokio::test(start_paused = true)]
async fn a_kill_at_any_moment_leaves_no_part_behind() {
    let town = Town::default();
    let [mut ann, _ben] = town.family(&[A]).await;
    let mut most_parts = 0;
    for tenths in 0..8 {
        town.world.start(&mut ann).await;
        settle().await;
        let post = post(&ann, home(), &[bytes(1, KIB), bytes(2, KIB)]).await;
        sleep(SECOND * tenths / 10 + SECOND * 7 / 100).await;
        ann.stop().await;
        most_parts = most_parts.max(town.list_parts(A).len());

        town.world.start(&mut ann).await;
        settle().await;
        assert_eq!(state(&ann, &post).await, Some(MailboxFiles::InMailbox));
        assert_eq!(town.count_parts([A]), [2]);
        let deleted = ann.client().delete(home(), post.event.id()).await;
        deleted.expect("deleted");
        settle().await;
        assert_eq!(town.count_parts([A]), [0]);
        ann.stop().await;
    }
    assert_eq!(most_parts, 2);
}

#[tokio::test(start_paused = true)]
async fn a_deletion_takes_the_pointer_out_of_the_mailbox() {
    let town = Town::default();
    let [mut ann, ben] = town.family(&[A]).await;
    let post = town.start_and_post(&mut ann, &bytes(1, KIB)).await;
    let has_pointer = async || {
        let parcels = ben.open(town.world.relays.stored(&url(ONE))).await;
        let mut events = parcels.iter().flat_map(|contents| &contents.events);
        events.any(|event| Pointer::read(event).is_some())
    };
    assert!(has_pointer().await);
    let deleted = ann.client().delete(home(), post.event.id()).await;
    deleted.expect("deleted");
    settle().await;
    assert!(!has_pointer().await);
}

#[tokio::test(start_paused = true)]
async fn an_upload_ends_after_four_weeks() {
    let town = Town::default();
    let [mut ann, _ben] = town.family(&[A]).await;
    town.start_and_post(&mut ann, &bytes(1, KIB)).await;
    ann.stop().await;
    for (days, parts) in [(27, 1), (1, 0)] {
        pass_days(days).await;
        town.visit(&mut ann).await;
        assert_eq!(town.count_parts([A]), [parts]);
    }
}

#[tokio::test(start_paused = true)]
async fn after_a_removal_the_files_return_under_new_keys() {
    let town = Town::default();
    let [mut ann, mut ben, mut bob] = town.family(&[A]).await;
    let post = town.start_and_post(&mut ben, &bytes(1, KIB)).await;
    let file = post.files[0].id;
    ben.stop().await;
    assert!(town.can_open(&bob, file, A).await);
    ann.profile.file_settings.fetch = Fetch::Asked;
    let remove = async |ann: &Person| {
        let removed = ann.client().remove_member(home(), bob.author, None);
        removed.await.expect("removed");
    };
    town.world.sit(&mut ann, remove).await;

    town.visit(&mut ben).await;
    assert_eq!(town.count_parts([A]), [1]);
    assert!(!town.can_open(&bob, file, A).await);
    town.visit(&mut bob).await;
    ann.profile.file_settings.fetch = Fetch::Auto;
    town.visit(&mut ann).await;
    assert!(has_files(&ann, &post) && !has_files(&bob, &post));
}

#[tokio::test(start_paused = true)]
async fn a_restored_device_deletes_the_uploads_that_its_backup_knew() {
    let town = Town::default();
    let [mut ann, _ben] = town.family(&[A]).await;
    town.start_and_post(&mut ann, &bytes(1, KIB)).await;
    let backup = town.world.back_up(&ann).await;
    ann.stop().await;
    let before = town.list_parts(A);
    let stolen = Loss {
        is_wiped: false,
        ..WIPED
    };
    let mut restored = town.world.restore(backup, stolen).await;
    restored.stop().await;
    town.configure(&mut restored, &[A]);
    town.visit(&mut restored).await;
    assert_eq!(before.len(), 1);
    assert!(town.list_parts(A).is_disjoint(&before));
}

#[tokio::test(start_paused = true)]
async fn a_leavers_files_arrive_until_the_topic_is_erased() {
    let town = Town::default();
    let [mut ann, mut ben] = town.family(&[A]).await;
    let post = town.start_and_post(&mut ben, &bytes(1, KIB)).await;
    ben.client().leave(home()).await.expect("left");
    pass_minutes(2).await;
    ben.stop().await;
    town.visit(&mut ben).await;
    town.visit(&mut ann).await;
    assert!(has_files(&ann, &post));
    let erase = async |ben: &Person| ben.client().erase_topic(home()).await.expect("erased");
    town.world.sit(&mut ben, erase).await;
    assert_eq!(town.count_parts([A]), [0]);
}

#[tokio::test(start_paused = true)]
async fn an_old_head_revives_no_holder() {
    let town = Town::default();
    let [mut ann, mut ben] = town.family(&[A]).await;
    let post = town.start_and_post(&mut ann, &bytes(1, KIB)).await;
    let id = post.event.id();
    ann.stop().await;
    town.visit(&mut ben).await;
    town.world.start(&mut ann).await;
    settle().await;
    assert_eq!(ann.delivery(id).await.reach, Reach::Everybody);

    // Ben drops the file and tells Ann, but his head at the relay stays as it was.
    town.world.start_without_relays(&mut ben).await;
    settle().await;
    let forgotten = ben.client().forget_file(home(), post.files[0].id).await;
    forgotten.expect("forgotten");
    settle().await;
    ben.stop().await;
    ann.stop().await;
    town.world.start(&mut ann).await;
    settle().await;
    assert_eq!(ann.delivery(id).await.reach, Reach::Waiting);
}

#[tokio::test(start_paused = true)]
async fn the_mark_goes_when_the_only_reader_empties_the_list() {
    let town = Town::default();
    let [mut ann, mut ben] = town.family(&[A]).await;
    let post = town.start_and_post(&mut ann, &bytes(1, KIB)).await;
    assert_eq!(state(&ann, &post).await, Some(MailboxFiles::InMailbox));
    ann.stop().await;
    town.configure(&mut ben, &[]);
    let requests = town.servers.count_requests();
    town.visit(&mut ben).await;
    assert_eq!(town.servers.count_requests(), requests);
    let shown = town
        .world
        .sit(&mut ann, async |ann| state(ann, &post).await);
    assert_eq!(shown.await, Some(MailboxFiles::NoReader));
}

#[tokio::test(start_paused = true)]
async fn a_reader_who_knows_no_file_servers_earns_no_mark_and_sees_ten_small_copies() {
    let town = Town::default();
    let [mut ann, mut ben, mut oma] = town.family(&[A]).await;
    let with_servers = ben.profile.file_servers.take();
    oma.profile.file_servers = None;
    town.visit(&mut ben).await;
    town.visit(&mut oma).await;
    // A head without the hash of all servers is not written anew for a withdrawal, so give it a new receipt.
    town.world
        .sit(&mut ann, async |ann| ann.say("hi").await)
        .await;
    town.visit(&mut ben).await;
    town.visit(&mut oma).await;
    town.world.start(&mut ann).await;
    settle().await;
    let post = post(&ann, home(), &ten_photos()).await;
    pass_minutes(2).await;
    assert_eq!(state(&ann, &post).await, Some(MailboxFiles::NoReader));
    assert_eq!(town.servers.count_requests(), 0);
    ann.stop().await;

    // Once there is a pointer for Ben, it hides no small copy from Oma.
    ben.profile.file_servers = with_servers;
    town.visit(&mut ben).await;
    town.visit(&mut ann).await;
    assert_eq!(town.count_parts([A]), [10]);
    town.world.start(&mut oma).await;
    settle().await;
    let shown = oma.client().posts(home(), vec![post.event.id()]).await;
    let files = shown.expect("read").remove(0).files;
    assert_eq!(files.iter().filter_map(|it| it.small_copy).count(), 10);
}

#[tokio::test(start_paused = true)]
async fn an_older_mailbox_contacts_no_server_before_the_yes_and_a_no_holds() {
    let town = Town::default();
    let [mut ann, mut ben] = town.world.family_using(&[ONE]).await;
    town.configure(&mut ann, &[A]);
    town.configure(&mut ben, &[A]);
    let answer = async |person: &Person, is_yes: bool| {
        let answered = person.client().answer_file_servers(is_yes).await;
        answered.expect("answered");
        pass_minutes(2).await;
    };
    town.world
        .sit(&mut ben, async |ben| answer(ben, true).await)
        .await;
    let post = town.start_and_post(&mut ann, &bytes(1, KIB)).await;
    assert_eq!(ann.mailbox().await.unanswered_file_servers().len(), 1);
    assert_eq!(state(&ann, &post).await, Some(MailboxFiles::Off));

    answer(&ann, false).await;
    let added = ann.client().add_mailbox_relays(home(), typed(&[TWO]));
    added.await.expect("added");
    settle().await;
    assert_eq!(ann.mailbox().await.unanswered_file_servers(), []);
    assert_eq!(town.servers.count_requests(), 0);

    answer(&ann, true).await;
    assert_eq!(state(&ann, &post).await, Some(MailboxFiles::InMailbox));
    answer(&ann, false).await;
    assert_eq!(town.count_parts([A]), [0]);
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn only_a_full_device_inherits_the_answer(
    #[values(true, false)] is_full: bool,
    #[values(true, false)] is_yes: bool,
) {
    let town = Town::default();
    let [mut ann, _ben] = town.family(&[A]).await;
    town.world.start(&mut ann).await;
    let answered = ann.client().answer_file_servers(is_yes).await;
    answered.expect("answered");
    let mut laptop = town.world.pair_as(&ann, is_full).await;
    laptop.stop().await;
    town.configure(&mut laptop, &[A]);
    let mailbox = town.world.sit(&mut laptop, Person::mailbox).await;
    let answer = mailbox.files.expect("it has servers").is_accepted;
    assert_eq!(answer, is_full.then_some(is_yes));
}

#[tokio::test(start_paused = true)]
async fn a_newcomer_who_meets_nobody_sends_and_gets_files() {
    let town = Town::default();
    let [mut ann] = town.family(&[A]).await;
    let mut oma = town.world.new_person();
    town.configure(&mut oma, &[A]);
    let early = town.start_and_post(&mut ann, &bytes(1, KIB)).await;
    let invite = ann.client().invite(home(), true, None).await;
    let ticket = invite.expect("invited").ticket;
    settle().await;
    ann.stop().await;
    let accept = async |oma: &Person| {
        oma.client().accept(&ticket).await.expect("accepted");
        let answered = oma.client().answer_mailbox(home(), true, Vec::new());
        answered.await.expect("the invite names relays");
        settle().await;
    };
    town.world.sit(&mut oma, accept).await;
    town.visit(&mut ann).await;
    let answer = town.start_and_post(&mut oma, &bytes(2, KIB)).await;
    pass_minutes(2).await;
    oma.stop().await;
    town.visit(&mut ann).await;
    town.visit(&mut oma).await;
    assert!(has_files(&ann, &answer) && has_files(&oma, &early));
}

#[tokio::test(start_paused = true)]
async fn a_yes_to_a_mailbox_at_home_is_none_to_the_public_servers() {
    let town = Town::default();
    let mut ann = town.world.new_person();
    town.configure(&mut ann, &[A]);
    let services = ann.profile.file_servers.as_mut().expect("configured");
    services.list.only_with = Some(vec![url(TWO)]);
    town.world.start(&mut ann).await;
    ann.client().create_private(home()).await.expect("founded");
    let add = async |relay| {
        let added = ann.client().add_mailbox_relays(home(), typed(&[relay]));
        added.await.expect("added").mailbox.files
    };
    assert_eq!(add(ONE).await, None);
    assert_eq!(add(TWO).await.expect("servers").is_accepted, Some(true));
}

#[tokio::test(start_paused = true)]
async fn a_server_learns_no_byte_name_hash_or_key_of_the_writer() {
    let town = Town::default();
    let [mut ann, _ben] = town.family(&[A, B]).await;
    let file = b"MARKED".repeat(1_000);
    let post = town.start_and_post(&mut ann, &file).await;
    let hash = post.files[0].id.hash();
    let texts = [hash.to_string(), "MARKED".into(), "secret-name".into()];
    let mut secrets = Vec::from_iter(texts.map(String::into_bytes));
    secrets.extend([hash.0.to_vec(), Sha256Hash::of(&file).0.to_vec()]);
    assert!(town.list_parts(A).is_disjoint(&town.list_parts(B)));
    let stored = Vec::from_iter(town.servers.list_parts(&server(A)));
    let [(name, (owner, part))] = &stored[..] else {
        panic!("one part");
    };
    assert_eq!((*name, part.len()), (Sha256Hash::of(part), 16 * KIB));
    assert_ne!(*owner, ann.author);
    for secret in secrets {
        assert!(!part.windows(secret.len()).any(|it| it == secret));
    }
}

#[tokio::test(start_paused = true)]
async fn members_who_are_online_need_no_server() {
    let town = Town::default();
    let [ann, ben] = town.meet(&[A]).await;
    let post = post(&ann, home(), &[bytes(1, 300 * KIB)]).await;
    settle().await;
    assert!(has_files(&ben, &post));
    assert_eq!(town.servers.count_requests(), 0);
}

#[tokio::test(start_paused = true)]
async fn a_file_that_a_public_relay_would_postpone_comes_from_the_server() {
    let town = Town::default();
    let [ann, ben] = town.meet(&[A]).await;
    for person in [&ann, &ben] {
        let peer = person.client().peer_id();
        town.world.hub.set_route(peer, Route::PublicRelay);
    }
    settle().await;
    let post = post(&ann, home(), &[bytes(1, 300 * KIB)]).await;
    sleep(3 * SECOND).await;
    let file = ben.client().file(home(), post.files[0].id).await;
    assert_eq!(
        file.expect("named").file.availability.state,
        FileState::Absent
    );
    sleep(5 * SECOND).await;
    assert!(has_files(&ben, &post));
    // The upload, its check, the download and the deletion.
    settle().await;
    assert_eq!(town.servers.count_requests(), 4);
}

#[tokio::test(start_paused = true)]
async fn a_metered_connection_sends_twenty_mebibytes_a_day() {
    let town = Town::default();
    let [mut ann, _ben] = town.family(&[A]).await;
    ann.profile.file_settings.is_metered = Some(true);
    let video = town.start_and_post(&mut ann, &bytes(1, 20 * MIB)).await;
    assert_eq!(state(&ann, &video).await, Some(MailboxFiles::DailyLimit));
    let voice = post(&ann, home(), &[bytes(2, 24 * KIB)]).await;
    settle().await;
    assert_eq!(state(&ann, &voice).await, Some(MailboxFiles::InMailbox));
    assert_eq!(town.servers.count_received_bytes(), 32 * KIB);
}

#[tokio::test(start_paused = true)]
async fn one_command_finishes_the_upload_and_one_sync_the_download() {
    let town = Town::default();
    let [mut ann, mut ben] = town.family(&[A, B]).await;
    town.world.start(&mut ann).await;
    let post = post(&ann, home(), &ten_photos()).await;
    let flushed = ann.client().flush_mailbox_files(home(), 20_000).await;
    flushed.expect("flushed");
    assert_eq!(state(&ann, &post).await, Some(MailboxFiles::InMailbox));
    ann.stop().await;
    for person in [&mut ben, &mut ann] {
        town.world.start(person).await;
        let synced = person.client().sync_mailboxes(None, 30_000).await;
        synced.expect("synced");
        person.stop().await;
    }
    assert!(has_files(&ben, &post));
    assert_eq!(town.count_parts([A, B]), [0, 0]);
}

//! Devices, and files for them to post.

use std::{ops::ControlFlow, sync::Arc, time::Duration};

use futures_util::StreamExt as _;
use kukuri_application::{
    Client,
    backup::Replace,
    client::FileForm,
    files::{Fetch, FileSettings},
    operations::Progress,
    pairing::{accept, parse_ticket},
    ports::{FileStream, PeerContact, TopicBook as _},
    testing::{
        files::{FakePictures, MemoryFiles},
        network::{Hub, address_of},
        pairing::FakeLink,
        profile::{FakeNode, FakeProfile},
    },
    views::{Availability, DeliveryView, FileState, PostView, Standing},
};
use kukuri_domain::{FileId, PeerId, TopicKeys, TopicName, file::Digest, wire::FileFrame};
use tokio::time::{Instant, sleep, timeout};

pub const KIB: usize = 1 << 10;
pub const MIB: usize = 1 << 20;
pub const SECOND: Duration = Duration::from_secs(1);

/// Lets the nodes do all that they do by themselves.
pub async fn settle() {
    sleep(30 * SECOND).await;
}

pub fn lobby() -> TopicName {
    "lobby".parse().expect("a name")
}

pub fn home() -> TopicName {
    "home".parse().expect("a name")
}

/// Bytes that differ with `seed`, and from piece to piece.
pub fn bytes(seed: u8, len: usize) -> Vec<u8> {
    let mut bytes = vec![0; len];
    blake3::Hasher::new()
        .update(&[seed])
        .finalize_xof()
        .fill(&mut bytes);
    bytes[0] = 0;
    bytes
}

pub fn picture(seed: u8, len: usize) -> Vec<u8> {
    [
        FakePictures::JPEG,
        &bytes(seed, len - FakePictures::JPEG.len()),
    ]
    .concat()
}

pub fn id_of(bytes: &[u8]) -> FileId {
    Digest::of(bytes).expect("a file").outline.file()
}

/// The settings of a device that fetches nothing by itself.
pub fn asked() -> FileSettings {
    FileSettings {
        fetch: Fetch::Asked,
        disk_free_min: 0,
        ..FileSettings::default()
    }
}

/// The devices of a test, with one clock.
#[derive(Default)]
pub struct World {
    pub hub: Hub,
    first: FakeProfile,
}

impl World {
    /// A new person in the lobby, who is a neighbour of `known` there.
    pub async fn person(&self, settings: FileSettings, known: &[&Device]) -> Device {
        self.hub.stop_recording();
        let mut profile = FakeProfile::with_clock(self.first.clock.clone());
        profile.file_settings = settings;
        let device = self.start(profile).await;
        device.client.join(lobby()).await.expect("joined");
        let keys = TopicKeys::public(lobby());
        for other in known {
            for (one, peer) in [(&device, other.peer()), (other, device.peer())] {
                let book = one.profile.book();
                let contact = PeerContact::Reached(vec![address_of(peer)]);
                book.record_contact(keys.id, peer, contact, one.client.now())
                    .await
                    .expect("stored");
            }
            self.hub.link(keys.swarm, device.peer(), other.peer());
        }
        device
    }

    /// People in the lobby who all know each other.
    pub async fn crowd(&self, size: usize, settings: FileSettings) -> Vec<Device> {
        let mut all: Vec<Device> = Vec::new();
        for _ in 0..size {
            let next = self.person(settings, &Vec::from_iter(&all)).await;
            all.push(next);
        }
        settle().await;
        all
    }

    /// People in the lobby and in `home`, which the first has founded.
    pub async fn family<const N: usize>(&self, settings: FileSettings) -> [Device; N] {
        let all = self.crowd(N, settings).await;
        all[0].client.create_private(home()).await.expect("founded");
        for member in &all[1..] {
            all[0].invite(member).await;
        }
        all.try_into()
            .unwrap_or_else(|_| unreachable!("there are N"))
    }

    pub async fn start(&self, profile: FakeProfile) -> Device {
        let link = FakeLink::default();
        let node = profile.start(&self.hub, &link).await;
        self.hub.reopen(node.client.peer_id());
        Device {
            client: node.client.clone(),
            profile,
            link,
            node,
        }
    }

    /// Another device of the same person.
    pub async fn pair(&self, first: &Device) -> Device {
        let profile = FakeProfile::with_clock(self.first.clock.clone());
        let offer = first.client.start_pairing(None).await.expect("a ticket");
        let ticket =
            parse_ticket(&offer.ticket, &first.link, first.client.now()).expect("a ticket");
        let clock = profile.clock.as_ref();
        let progress = Progress::default();
        accept(
            &profile,
            Replace::Never,
            &first.link,
            &ticket,
            clock,
            &progress,
        )
        .await
        .expect("paired");
        let device = self.start(profile).await;
        settle().await;
        device
    }

    /// Sends one request to a member of the lobby, as somebody who knows its name.
    pub async fn request(&self, to: &Device, request: FileFrame) -> Option<FileFrame> {
        let swarm = TopicKeys::public(lobby()).swarm;
        let mut stream = self
            .hub
            .inject_files(swarm, to.peer(), PeerId([0xee; 32]))
            .await
            .expect("it serves");
        call(&mut stream, request).await
    }
}

pub async fn call(stream: &mut FileStream, request: FileFrame) -> Option<FileFrame> {
    stream.outgoing.send(request).await.ok()?;
    stream.incoming.next().await
}

pub struct Device {
    pub profile: FakeProfile,
    pub client: Client,
    link: FakeLink,
    node: FakeNode,
}

impl Device {
    pub fn peer(&self) -> PeerId {
        self.client.peer_id()
    }

    pub fn files(&self) -> Arc<MemoryFiles> {
        self.profile.files()
    }

    pub fn has(&self, file: FileId) -> bool {
        self.files().bytes_of(file).is_some()
    }

    pub async fn stop(self) -> FakeProfile {
        self.node.stop().await;
        self.profile
    }

    pub async fn invite(&self, other: &Self) {
        let ticket = self
            .client
            .invite(home(), true, None)
            .await
            .expect("invited")
            .ticket;
        other.client.accept(&ticket).await.expect("accepted");
        settle().await;
        assert_eq!(
            other.client.topic(home()).await.expect("joined").standing,
            Some(Standing::In)
        );
    }

    /// Gives the user a file, and returns its form.
    pub fn form(&self, name: &str, bytes: &[u8]) -> FileForm {
        let path = format!("/home/{name}");
        self.files().add_user_file(&path, bytes.to_vec());
        FileForm::new(path)
    }

    /// Posts one file without a text.
    pub async fn post(&self, topic: TopicName, bytes: &[u8]) -> PostView {
        let posted = self
            .client
            .publish(topic, "", None, vec![self.form("file", bytes)])
            .await;
        posted.expect("posted")
    }

    /// Writes a file as the value of a key in `home`.
    pub async fn put(&self, key: &str, bytes: &[u8]) -> FileId {
        let key = key.parse().expect("a key");
        let path = self.form("value", bytes).path;
        let written = self.client.write_file_entry(home(), key, &path, None, None);
        written.await.expect("written");
        id_of(bytes)
    }

    /// Who has an own post in `home`.
    pub async fn delivery(&self, post: &PostView) -> DeliveryView {
        let receipts = self.client.receipts(home(), post.event.id()).await;
        receipts.expect("read").delivery.expect("own")
    }

    pub async fn availability(&self, topic: TopicName, file: FileId) -> Availability {
        self.client
            .file(topic, file)
            .await
            .expect("an event names it")
            .file
            .availability
    }

    pub async fn state(&self, topic: TopicName, file: FileId) -> FileState {
        self.availability(topic, file).await.state
    }

    /// Fetches a file until it is in this state, and returns how long that took.
    pub async fn fetch_until(&self, topic: TopicName, file: FileId, state: FileState) -> Duration {
        let began = Instant::now();
        let report = |now: Availability| {
            if now.state == state {
                ControlFlow::Break(())
            } else {
                ControlFlow::Continue(())
            }
        };
        let fetched = timeout(600 * SECOND, self.client.wait_for_file(topic, file, report)).await;
        assert_eq!(fetched.expect("it ends").expect("fetched").state, state);
        began.elapsed()
    }

    /// Fetches a file, checks it, and returns how long that took.
    pub async fn fetch(&self, topic: TopicName, file: FileId) -> Duration {
        let took = self.fetch_until(topic.clone(), file, FileState::Here).await;
        self.client
            .locate_file(topic, file)
            .await
            .expect("its bytes are right");
        took
    }
}

//! What a device has stored, read past its node. The invariants compare words with this.

use std::{
    cell::RefCell,
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

use kukuri_application::{
    ports::{
        EventLog as _, FileIndex as _, FileStatus, GroupSecretName, StoredEvent, TopicBook as _,
    },
    testing::profile::FakeProfile,
};
use kukuri_domain::{
    AuthorId, EventId, FileId, Hlc, SignedEvent, TopicId, UnixMs,
    event::{Meaning, PhotoOf, is_post},
    roster::{Act, MemberKey, Statement},
    topic::Visibility,
};

use crate::roster::Roster;

/// The text of every post but a note or a shared ticket.
pub const USUAL_TEXT: &str = "a private post";

/// The start of a text that was written while its device waited to be let in.
pub const UNSENT_TEXT: &str = "written while waiting";

/// The key under which the photo of a topic counts among its writes.
const PHOTO_KEY: &str = "the photo";

/// The statements of a run, so that each is verified once and each log is judged once.
#[derive(Default)]
pub struct Statements {
    verified: BTreeMap<EventId, Statement>,
    rosters: RefCell<BTreeMap<Vec<EventId>, Option<Rc<Roster>>>>,
}

impl Statements {
    pub fn get(&self, id: EventId) -> &Statement {
        &self.verified[&id]
    }

    /// What these statements say. Parents come first.
    pub fn roster_of(&self, ids: &[EventId]) -> Option<Rc<Roster>> {
        let judge = || Roster::of(ids.iter().map(|id| self.get(*id).clone())).map(Rc::new);
        let mut rosters = self.rosters.borrow_mut();
        rosters.entry(ids.to_vec()).or_insert_with(judge).clone()
    }

    /// What the logs of a topic on these disks say together.
    pub fn union<'a>(
        &self,
        topic: TopicId,
        disks: impl IntoIterator<Item = &'a Disk>,
    ) -> Option<Rc<Roster>> {
        let ids = disks.into_iter().filter_map(|disk| disk.logs.get(&topic));
        let mut seen = BTreeSet::new();
        let ids = ids.flatten().filter(|id| seen.insert(**id));
        self.roster_of(&Vec::from_iter(ids.copied()))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Post {
    pub author: AuthorId,
    /// Its date, by its author's clock.
    pub at: UnixMs,
    /// When it was stored, by this device's clock.
    pub received_at: UnixMs,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Deletion {
    pub author: AuthorId,
    pub at: UnixMs,
}

/// A write to an entry, or a photo of the topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Write {
    pub topic: TopicId,
    pub author: AuthorId,
    pub key: String,
    /// `None` for a deletion.
    pub value: Option<String>,
    /// `None` for a photo.
    pub clock: Option<Hlc>,
    /// Whether a node wrote it to undo another write.
    pub is_repair: bool,
}

/// An event that only its author and one other person can open.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Sealed {
    pub author: AuthorId,
    pub text: String,
}

#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Disk {
    /// The owner keys and member keys.
    pub keys: BTreeSet<(TopicId, GroupSecretName)>,
    /// The epochs whose secrets it has.
    pub epochs: BTreeSet<EventId>,
    /// The statements of each private topic, parents first.
    pub logs: BTreeMap<TopicId, Vec<EventId>>,
    /// The posts of each private topic.
    pub posts: BTreeMap<TopicId, BTreeMap<EventId, Post>>,
    /// The events that a deletion on this disk names.
    pub deleted: BTreeMap<EventId, Deletion>,
    /// All posts whose text is stored, also the hidden ones, each with the end that a timer gave it.
    pub unerased: BTreeMap<EventId, Option<UnixMs>>,
    /// All events of private topics, also entries and deletions.
    pub events: BTreeSet<EventId>,
    /// The texts of the notes, and of the posts with a ticket.
    pub texts: BTreeSet<String>,
    /// The posts that were written by a waiting device, with their texts.
    pub unsent_texts: BTreeMap<EventId, String>,
    /// Those of private topics, also the ones that have lost.
    pub writes: BTreeMap<EventId, Write>,
    /// Those of all topics.
    pub sealed: BTreeMap<EventId, Sealed>,
    /// The files that writes to entries name.
    pub entry_files: BTreeSet<(FileId, TopicId)>,
    /// Nobody in a run writes a post to a public topic on purpose.
    pub public_posts: usize,
    pub joined: BTreeSet<TopicId>,
    /// It changes when the device joins a topic anew.
    pub joined_at: BTreeMap<TopicId, UnixMs>,
    /// Those that are whole, by their records.
    pub files: BTreeSet<FileId>,
    pub own_and_kept_files: BTreeSet<FileId>,
    /// These two kinds do not come by themselves.
    pub evicted_files: BTreeSet<FileId>,
    pub forgotten_files: BTreeSet<FileId>,
}

impl Disk {
    pub async fn read(profile: &FakeProfile, statements: &mut Statements) -> Self {
        let book = profile.book();
        let store = profile.store();
        let events_of = async |topic| store.newest(topic, u32::MAX, None).await.expect("read");
        let posts_among = |events: &[StoredEvent]| {
            let posts = events.iter().filter(|stored| is_post(stored.event.kind()));
            let posts = posts.map(|stored| {
                let post = Post {
                    author: stored.event.author(),
                    at: stored.event.order().at(),
                    received_at: stored.received_at,
                };
                (stored.event.id(), post)
            });
            posts.collect::<BTreeMap<_, _>>()
        };
        let mut disk = Self::default();
        for stored in book.groups().await.expect("read") {
            let topic = stored.group.local_id();
            for secret in stored.secrets {
                if matches!(
                    secret.name,
                    GroupSecretName::Owner | GroupSecretName::Member(_)
                ) {
                    disk.keys.insert((topic, secret.name));
                } else if let GroupSecretName::Epoch(epoch) = secret.name {
                    disk.epochs.insert(epoch);
                }
            }
            for event in stored.statements {
                disk.logs.entry(topic).or_default().push(event.id());
                statements.verified.entry(event.id()).or_insert_with(|| {
                    let event = event.verify().expect("a stored event is genuine");
                    Statement::read(&event, stored.group).expect("a statement")
                });
            }
            let events = events_of(topic).await;
            disk.posts.insert(topic, posts_among(&events));
            for StoredEvent { event, .. } in &events {
                disk.add_event(topic, event);
            }
        }
        for topic in book.list_joined().await.expect("read") {
            disk.joined.insert(topic.id);
            disk.joined_at.insert(topic.id, topic.joined_at);
            if topic.visibility == Visibility::Public {
                let events = events_of(topic.id).await;
                disk.public_posts += posts_among(&events).len();
                events.iter().for_each(|it| disk.add_sealed(&it.event));
            }
        }
        for event in store.all_events() {
            if is_post(event.kind()) && !event.content().is_empty() {
                disk.unerased.insert(event.id(), event.expires_at());
            }
        }
        for record in store.all_file_records(None).await.expect("read") {
            disk.files
                .extend(record.is_whole().then_some(record.key.file));
            if record.is_whole() && (record.is_own || record.is_kept) {
                disk.own_and_kept_files.insert(record.key.file);
            } else if record.status == FileStatus::Evicted {
                disk.evicted_files.insert(record.key.file);
            }
        }
        let forgotten = store.forgotten_files(None).await.expect("read");
        disk.forgotten_files = forgotten.iter().map(|one| one.file).collect();
        disk
    }

    fn add_event(&mut self, topic: TopicId, event: &SignedEvent) {
        self.events.insert(event.id());
        if is_post(event.kind()) {
            if event.content().starts_with(UNSENT_TEXT) {
                self.unsent_texts
                    .insert(event.id(), event.content().to_owned());
            } else if event.content() != USUAL_TEXT {
                self.texts.insert(event.content().to_owned());
            }
        } else if let Some(entry) = event.entry() {
            let value = entry.value.as_ref();
            let write = Write {
                topic,
                author: event.author(),
                key: entry.key.as_str().to_owned(),
                value: value.map(|it| String::from_utf8_lossy(it.as_bytes()).into_owned()),
                clock: Some(entry.rank.clock),
                is_repair: entry.is_repair,
            };
            self.writes.insert(event.id(), write);
            let files = event.files().into_iter();
            self.entry_files.extend(files.map(|file| (file.id, topic)));
        } else if let Meaning::Deletion { targets } = event.meaning() {
            let deletion = Deletion {
                author: event.author(),
                at: event.order().at(),
            };
            self.deleted
                .extend(targets.into_iter().map(|id| (id, deletion)));
        } else if event.photo_of() == Some(PhotoOf::Topic) {
            let write = Write {
                topic,
                author: event.author(),
                key: PHOTO_KEY.to_owned(),
                value: event.files().first().map(|file| file.id.to_string()),
                clock: None,
                is_repair: false,
            };
            self.writes.insert(event.id(), write);
        } else {
            self.add_sealed(event);
        }
    }

    fn add_sealed(&mut self, event: &SignedEvent) {
        if let Meaning::Invitation(invitation) = event.meaning() {
            let sealed = Sealed {
                author: event.author(),
                text: invitation.sealed.to_owned(),
            };
            self.sealed.insert(event.id(), sealed);
        }
    }

    pub fn writes_in(&self, topic: TopicId) -> impl Iterator<Item = (EventId, &Write)> {
        let writes = self.writes.iter().map(|(id, write)| (*id, write));
        writes.filter(move |(_, write)| write.topic == topic)
    }

    /// Whether the device has evicted a file since its disk was `before`.
    pub fn has_evicted(&self, before: &Self, file: FileId) -> bool {
        before.files.contains(&file)
            && !self.files.contains(&file)
            && self.evicted_files.contains(&file)
            && !self.forgotten_files.contains(&file)
    }

    pub fn log(&self, topic: TopicId) -> BTreeSet<EventId> {
        self.logs
            .get(&topic)
            .into_iter()
            .flatten()
            .copied()
            .collect()
    }

    pub fn post_ids(&self, topic: TopicId) -> BTreeSet<EventId> {
        let posts = self.posts.get(&topic).into_iter().flatten();
        posts.map(|(id, _)| *id).collect()
    }

    /// The posts that are not deleted. A deleted one stays on the disk until the date of its deletion.
    pub fn live_posts(&self, topic: TopicId) -> impl Iterator<Item = (EventId, Post)> {
        let posts = self.posts.get(&topic).into_iter().flatten();
        let live = posts.filter(|(id, _)| !self.deleted.contains_key(id));
        live.map(|(id, post)| (*id, *post))
    }

    pub fn has_post(&self, topic: TopicId, id: EventId) -> bool {
        self.posts
            .get(&topic)
            .is_some_and(|posts| posts.contains_key(&id))
    }

    pub fn member_keys(&self, topic: TopicId) -> impl Iterator<Item = MemberKey> {
        self.keys.iter().filter_map(move |key| match key {
            (of, GroupSecretName::Member(key)) if *of == topic => Some(*key),
            _ => None,
        })
    }

    pub fn has_owner_key(&self, topic: TopicId) -> bool {
        self.keys.contains(&(topic, GroupSecretName::Owner))
    }

    /// Who is in, by this device's log. `None` without a log.
    pub fn roster(&self, topic: TopicId, statements: &Statements) -> Option<Rc<Roster>> {
        statements.union(topic, [self])
    }

    /// A line for each topic and each statement.
    pub fn describe(&self, statements: &Statements) -> Vec<String> {
        let mut lines = Vec::new();
        for (topic, ids) in &self.logs {
            let keys: Vec<MemberKey> = self.member_keys(*topic).collect();
            lines.push(format!("{} with {keys:?}", topic.short()));
            for statement in ids.iter().map(|id| statements.get(*id)) {
                let act = match statement.act() {
                    Act::Join(join) => format!("{:?}", join.claim),
                    Act::Epoch { .. } => "Epoch".to_owned(),
                    act => format!("{act:?}"),
                };
                let id = statement.id().short();
                let by = statement.by().short();
                lines.push(format!("  {id} by {by}: {act}"));
            }
        }
        lines
    }

    /// The invites, removals and leaves that this disk has and `before` lacks.
    pub fn news(&self, before: &Self, topic: TopicId, statements: &Statements) -> Vec<EventId> {
        let is_news = |id: &EventId| {
            let act = statements.get(*id).act();
            matches!(
                act,
                Act::Invite { .. } | Act::Remove(_) | Act::RemoveDevice(_)
            )
        };
        let now = self.log(topic);
        let before = before.log(topic);
        now.difference(&before).copied().filter(is_news).collect()
    }
}

//! One run: each act goes to the machines and to the model, and then the invariants are checked.

mod admissions;
mod auto_backups;
mod browsers;
mod commands;
mod copies;
mod erasing;
mod files;
mod in_step;
mod invariants;
mod last_copies;
mod losses;
mod mailboxes;
mod meetings;
mod moves;
mod notes;
mod open_invites;
mod parcels;
mod promise;
mod reading;
mod recovery;
mod requests;
mod resending;
mod restoring;
mod returns;
mod sealed;
mod shifts;
mod talks;
mod thieves;
mod told;
mod unsent;
mod uploads;
mod values;
mod visits;

use std::{
    collections::{BTreeMap, BTreeSet},
    fmt,
    time::Duration,
};

use kukuri_application::{
    Failure,
    files::FileSettings,
    protocol::safeguard::Safeguard,
    views::{ChecklistView, Loss, Standing, TopicView},
};
use kukuri_domain::{
    EventId, TopicId, TopicRef, UnixMs, limits::EVENT_FUTURE_MS_MAX, roster::InviteKey,
};
use tokio::time::{Instant, sleep};
use zeroize::Zeroizing;

use crate::{
    acts::{Act, Destination, Device, Expectation, Person, THIEFS_PROFILES, Topic},
    disk::{Disk, Statements, USUAL_TEXT},
    model::Model,
    tally::{Finding, Limit, Tally},
    world::World,
};

/// The time between two acts.
const PAUSE: Duration = Duration::from_secs(2);

const SETTLE: Duration = Duration::from_secs(10 * 60);

/// A call may wait 25 minutes for its answer. So a settle goes on in these steps while members are apart.
const SETTLE_STEPS: [Duration; 3] = [Duration::from_secs(5 * 60); 3];

/// For so long a node may count a holder that it cannot reach.
const CLAIM_MINUTES: u64 = 10;

/// An invariant that does not hold. Number 0 is an expectation of a story.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    pub invariant: u8,
    pub what: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.invariant {
            0 => write!(f, "expectation: {}", self.what),
            number => write!(f, "invariant {number}: {}", self.what),
        }
    }
}

type Checked<T = ()> = Result<T, Violation>;

macro_rules! ensure {
    ($invariant:literal, $holds:expr, $($what:tt)+) => {
        if !$holds {
            return Err(Violation { invariant: $invariant, what: format!($($what)+) });
        }
    };
}
use ensure;

/// How an act ended.
enum Outcome {
    Done,
    Refused(Failure),
    Crashed,
    /// Its device, ticket, backup or file does not exist.
    Skipped,
}

/// An invite that a script has made.
struct Ticket {
    text: String,
    invite: InviteKey,
    words: String,
}

pub struct Simulation {
    pub model: Model,
    /// Each act with its outcome, in the form of a script.
    pub trace: Vec<String>,
    pub tally: Tally,
    /// The safeguard that the run does without.
    off: Option<Safeguard>,
    world: World,
    ids: BTreeMap<Topic, TopicId>,
    tickets: BTreeMap<u32, Ticket>,
    admissions: admissions::Admissions,
    unsent: Vec<unsent::UnsentText>,
    /// The tickets that existed when each device was first removed.
    earlier_tickets: BTreeMap<Device, BTreeSet<u32>>,
    browsers: BTreeMap<Device, browsers::Browser>,
    notes: Vec<notes::Note>,
    moves: moves::Moves,
    thieves: thieves::Thieves,
    promise: promise::Promise,
    owner_files: BTreeMap<(Topic, bool), Zeroizing<String>>,
    /// The disk of the device that made each backup, at that time.
    backups: BTreeMap<u32, Disk>,
    auto_backups: auto_backups::AutoBackups,
    /// Each device's disk after the last act. That of a device that is gone stays.
    disks: BTreeMap<Device, Disk>,
    disks_read_at: Instant,
    arrivals: in_step::Arrivals,
    reading: reading::Reading,
    statements: Statements,
    /// The statements that each person's devices have ever had.
    received: BTreeSet<(Person, EventId)>,
    /// What each device's latest removal, invite or leave wrote.
    news: BTreeMap<(Device, Topic), Vec<EventId>>,
    /// The posts and entries that were written while the device must not read.
    barred: BTreeMap<(Device, Topic), BTreeSet<EventId>>,
    /// The topics that each device has been in or has waited for, so that it knows their names.
    named: BTreeSet<(Device, TopicId)>,
    latest_posts: BTreeMap<Topic, EventId>,
    /// The posts that were written under a wrong clock, with their dates.
    misdated: BTreeMap<EventId, UnixMs>,
    talks: BTreeMap<TopicId, talks::Talk>,
    meetings: meetings::Meetings,
    mailboxes: mailboxes::Mailboxes,
    uploads: uploads::Uploads,
    returns: returns::Returns,
    shifts: shifts::Shifts,
    requests: Vec<requests::Request>,
    /// When each device was first removed, in minutes since the start.
    removed_at: BTreeMap<Device, u64>,
    /// All files, also those that a settle posts.
    files: Vec<files::PostedFile>,
    /// The index in `files` of each file that the script has named.
    numbered_files: BTreeMap<u32, usize>,
    /// The write to each entry that beats all others so far.
    last_writes: BTreeMap<(TopicId, &'static str), files::Write>,
    /// Whether the last act succeeded.
    is_done: bool,
}

impl Simulation {
    pub async fn new(off: Option<Safeguard>) -> Self {
        let model = Model::new();
        let laptops = model.devices.keys();
        Self {
            disks: laptops.map(|device| (*device, Disk::default())).collect(),
            model,
            trace: Vec::new(),
            tally: Tally::default(),
            off,
            world: World::new().await,
            ids: BTreeMap::new(),
            tickets: BTreeMap::new(),
            admissions: admissions::Admissions::default(),
            unsent: Vec::new(),
            earlier_tickets: BTreeMap::new(),
            browsers: BTreeMap::new(),
            notes: Vec::new(),
            moves: moves::Moves::default(),
            thieves: thieves::Thieves::default(),
            promise: promise::Promise::default(),
            owner_files: BTreeMap::new(),
            backups: BTreeMap::new(),
            auto_backups: auto_backups::AutoBackups::default(),
            disks_read_at: Instant::now(),
            arrivals: BTreeMap::new(),
            reading: reading::Reading::default(),
            statements: Statements::default(),
            received: BTreeSet::new(),
            news: BTreeMap::new(),
            barred: BTreeMap::new(),
            named: BTreeSet::new(),
            latest_posts: BTreeMap::new(),
            misdated: BTreeMap::new(),
            talks: BTreeMap::new(),
            meetings: meetings::Meetings::default(),
            mailboxes: mailboxes::Mailboxes::default(),
            uploads: uploads::Uploads::default(),
            returns: returns::Returns::default(),
            shifts: shifts::Shifts::default(),
            requests: Vec::new(),
            removed_at: BTreeMap::new(),
            files: Vec::new(),
            numbered_files: BTreeMap::new(),
            last_writes: BTreeMap::new(),
            is_done: true,
        }
    }

    /// Performs one line of a script, and checks the invariants.
    pub async fn perform(&mut self, line: &str) -> Checked {
        let act = Act::parse(line).unwrap_or_else(|| panic!("not an act: {line}"));
        let index = self.trace.len();
        self.trace.push(line.to_owned());
        if let Act::Expect(expectation) = act {
            return self.expect(expectation).await;
        }
        let outcome = Box::pin(self.apply(act)).await?;
        let comment = match &outcome {
            Outcome::Done => None,
            Outcome::Refused(failure) => Some(failure.message.as_str()),
            Outcome::Crashed => Some("crashed"),
            Outcome::Skipped => Some("skipped"),
        };
        if let Some(comment) = comment {
            self.trace[index] = format!("{line}  # {comment}");
        }
        self.is_done = matches!(outcome, Outcome::Done);
        sleep(PAUSE).await;
        self.check_disks().await?;
        self.check_topic_lists().await?;
        self.record_deliveries().await;
        match act {
            Act::Run(device, ..) | Act::Restore(device, ..) => self.check_ticks(device).await,
            _ => Ok(()),
        }
    }

    /// A hash of all that the devices have stored.
    pub fn fingerprint(&self) -> blake3::Hash {
        blake3::hash(format!("{:?}", self.disks).as_bytes())
    }

    /// What each device says of its topics, for the report of a failure.
    pub async fn describe(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for device in self.world.devices() {
            let mut line = format!("{device} ({})", self.world.peers[&device].short());
            for (topic, id) in &self.ids {
                let Some(disk) = self.disks.get(&device) else {
                    continue;
                };
                let verdict = self.model.verdict(device, topic);
                line += &format!(
                    "; {topic}: {verdict:?}, says {:?}, {} statements, {} keys, {} posts",
                    self.standing(device, *id).await,
                    disk.log(*id).len(),
                    disk.member_keys(*id).count(),
                    disk.post_ids(*id).len(),
                );
            }
            lines.push(line);
        }
        lines
    }

    async fn show(&mut self, device: Device) {
        let disk = self.read_disk(device).await;
        let mut lines = disk.describe(&self.statements);
        for view in self.topics(device).await {
            let id = view.id.short();
            let name = view.name;
            lines.push(format!(
                "{id} is {name}: {:?}, {} neighbours",
                view.standing, view.neighbours
            ));
        }
        if let Some(client) = self.world.client(device) {
            lines.push(format!("{:?}", client.own_devices().await));
        }
        self.trace
            .extend(lines.iter().map(|line| format!("#   {line}")));
    }

    async fn apply(&mut self, act: Act) -> Checked<Outcome> {
        let exists = |device| self.world.machines.contains_key(&device);
        let is_at_hand = |device| exists(device) && !self.model.is_away(device);
        match act {
            Act::Run(device, mode, command) if is_at_hand(device) => {
                return self.run(device, mode, command).await;
            }
            Act::Restore(device, mode, backup, lost) => {
                return self.restore(device, mode, backup, lost).await;
            }
            Act::Start(device) if is_at_hand(device) => drop(self.world.start(device).await),
            Act::Stop(device) if exists(device) => self.world.stop(device).await,
            Act::Wipe(device) if exists(device) && !self.model.devices[&device].is_stolen => {
                let erased = self.world.wipe(device).await;
                ensure!(5, erased.is_ok(), "{device} was not erased: {erased:?}");
                self.model.lose(device, false);
            }
            Act::Break(device) if exists(device) && !self.model.devices[&device].is_stolen => {
                self.world.destroy(device).await;
                self.model.lose(device, false);
            }
            // The user has told the checklist what a removed device was then.
            Act::Steal(device) if exists(device) && self.model.devices[&device].is_honest() => {
                self.model.lose(device, true);
                self.record_theft(device);
                self.give_up_notes(device.person);
                self.give_up_requests(device.person);
                self.give_up_recreated_topics(device);
            }
            Act::NewProfile(device)
                if THIEFS_PROFILES.contains(&device.person)
                    && !self.world.authors.contains_key(device.person) =>
            {
                self.world.add_person(device).await;
                self.model.add_profile(device);
            }
            Act::IgnoreCalls(device) if exists(device) => {
                self.world.ignore_calls(device);
                self.meetings.deaf.insert(device);
            }
            Act::Away(person) => {
                self.model.away.insert(person);
                for device in self.world.devices() {
                    if self.model.is_away(device) {
                        self.world.stop(device).await;
                    }
                }
            }
            Act::Back(person) => drop(self.model.away.remove(person)),
            Act::SetAbsent(device, true) if exists(device) => {
                self.model.absent.insert(device);
                self.world.stop(device).await;
            }
            Act::SetAbsent(device, false) => drop(self.model.absent.remove(&device)),
            Act::Gone(person) => {
                self.model.gone.insert(person);
                for device in self.world.devices() {
                    if device.person == person && !self.model.devices[&device].is_stolen {
                        self.world.destroy(device).await;
                        self.model.lose(device, false);
                    }
                }
            }
            Act::Disk(device, state) if exists(device) => self.set_backup_disk(device, state),
            Act::Ceiling(device, kib) if exists(device) => {
                let set = |settings: &mut FileSettings| settings.bytes_max = Some(kib << 10);
                self.world.configure_files(device, set).await;
            }
            Act::Fetches(device, fetch) if exists(device) => {
                let set = |settings: &mut FileSettings| settings.fetch = fetch;
                self.world.configure_files(device, set).await;
            }
            Act::Clock(device, minutes)
                if exists(device) && (minutes >= 0 || self.model.devices[&device].is_stolen) =>
            {
                self.world.set_clock(device, minutes);
            }
            Act::Cut(one, other) if exists(one) && exists(other) => self.world.cut(one, other),
            Act::Show(device) if exists(device) => self.show(device).await,
            Act::Apart => self.world.keep_apart(),
            Act::Meet(one, other) if exists(one) && exists(other) => self.world.meet(one, other),
            Act::Heal => self.world.heal(),
            Act::Visit(device, mode) if is_at_hand(device) => {
                return self.visit(device, mode).await;
            }
            Act::RunTwice(device, topic) if is_at_hand(device) => {
                return self.run_twice(device, topic).await;
            }
            Act::Rounds => self.make_rounds().await?,
            Act::SetMood(relay, mood) => self.set_mood(relay, mood),
            Act::LoseParcels(relay, step) => self.lose_parcels(relay, step),
            Act::AddFileServer => self.add_file_server().await,
            Act::LoseParts => self.uploads.lose_parts(),
            Act::Wait(minutes) => {
                sleep(Duration::from_secs(minutes * 60)).await;
                if minutes > CLAIM_MINUTES {
                    self.check_disks().await?;
                    self.check_holders().await?;
                }
            }
            Act::Sleep(hours) => self.world.sleep(hours).await,
            Act::Settle => self.settle().await?,
            Act::Recover(shifts) => self.recover(shifts).await?,
            _ => return Ok(Outcome::Skipped),
        }
        Ok(Outcome::Done)
    }

    async fn settle(&mut self) -> Checked {
        self.world.heal();
        for device in self.world.devices() {
            if self.world.has_wrong_clock(device) {
                self.world.stop(device).await;
                self.world.set_clock(device, 0);
            }
            if !self.model.is_away(device) {
                self.world.start(device).await;
            }
        }
        sleep(SETTLE).await;
        self.check_disks().await?;
        for step in SETTLE_STEPS {
            if self.check_meetings().await.is_ok() {
                break;
            }
            sleep(step).await;
            self.check_disks().await?;
        }
        self.check_meetings().await?;
        let apart = self.count_meetings();
        self.model.settle(self.world.minutes(), &apart);
        self.share_reading();
        self.check_topic_lists().await?;
        self.resend_misdated().await?;
        self.check_settled().await?;
        self.keep_auto_backups()
    }

    async fn expect(&mut self, expectation: Expectation) -> Checked {
        let (found, expected) = match expectation {
            Expectation::Ok(expected) => (self.is_done, expected),
            Expectation::Warns(device, topic, expected) => {
                (self.view(device, topic).await.replaced.is_some(), expected)
            }
            Expectation::Value(device, topic, key, expected) => {
                (self.find_writer(device, topic, key).await == expected, true)
            }
            Expectation::Unread(device, topic, count) => {
                (self.view(device, topic).await.unread == count, true)
            }
            Expectation::Reads(device, topic, expected) => {
                let post = self.latest_posts[topic];
                (
                    self.disks[&device].has_post(self.ids[topic], post),
                    expected,
                )
            }
            Expectation::Dot(device, topic, expected) => {
                let post = self.latest_posts[topic];
                let visits = &self.mailboxes.visits;
                (visits.has_dot(device, self.ids[topic], post), expected)
            }
            Expectation::MayStop(device, topic, expected) => {
                let visits = &self.mailboxes.visits;
                (visits.has_requested(device, self.ids[topic]), expected)
            }
            Expectation::Has(device, file, expected) => {
                (self.has_file(device, self.file(file).id), expected)
            }
            Expectation::Parts(count) => (self.uploads.list_parts().len() == count, true),
            Expectation::Opens(device, file, expected) => {
                let parts = self.uploads.list_parts();
                (self.opens_any(device, self.file(file).id, &parts), expected)
            }
            Expectation::IsIn(device, topic, expected) => {
                let standing = self.standing(device, self.ids[topic]).await;
                (standing == Some(Standing::In), expected)
            }
            Expectation::Lists(device, person, topic, expected) => {
                let client = self.world.client(device).expect("it runs");
                let members = client.members(by_id(self.ids[topic])).await;
                let mut members = members.into_iter().flat_map(|view| view.members);
                let author = self.world.authors[person];
                let is_listed =
                    members.any(|one| one.author.pubkey == author && !one.devices.is_empty());
                (is_listed, expected)
            }
            Expectation::Talks(device, person, expected) => {
                (!self.live_talks(device, person).await.is_empty(), expected)
            }
            Expectation::Ticks(device, destination, expected) => {
                let id = self.id_of(device, destination).await.expect("it is there");
                let checklist = self.checklist(device).await;
                let line = checklist.all_lines().find(|line| line.topic_id == id);
                let is_ticked = line.map(|line| !line.is_open() && !line.awaits_own_devices);
                (is_ticked.unwrap_or(!expected), expected)
            }
        };
        ensure!(0, found == expected, "{expectation:?}");
        Ok(())
    }

    async fn read_disk(&mut self, device: Device) -> Disk {
        Disk::read(&self.world.machines[&device].profile, &mut self.statements).await
    }

    /// Empty unless its node runs.
    async fn topics(&self, device: Device) -> Vec<TopicView> {
        match self.world.client(device) {
            Some(client) => client.topics().await.expect("the node answers"),
            None => Vec::new(),
        }
    }

    /// What a device says of a topic that it has joined, whether its node runs or not.
    async fn view(&self, device: Device, topic: Topic) -> TopicView {
        let client = self.world.client(device);
        let client = client.unwrap_or_else(|| self.world.machines[&device].profile.offline());
        let views = client.topics().await.expect("what is stored can be read");
        let view = views.into_iter().find(|view| view.id == self.ids[topic]);
        view.unwrap_or_else(|| panic!("{device} has not joined {topic}"))
    }

    /// Empty unless its node runs.
    async fn checklist(&self, device: Device) -> ChecklistView {
        let Some(client) = self.world.client(device) else {
            return ChecklistView::default();
        };
        let devices = client.own_devices().await;
        devices.expect("the node answers").checklist
    }

    /// The running devices that their people still use.
    fn present_devices(&self) -> Vec<Device> {
        let mut devices = self.world.devices();
        devices.retain(|one| self.model.devices[one].is_honest() && !self.model.is_away(*one));
        devices
    }

    /// Whether a post was written under a wrong clock, and others still refuse it.
    fn is_dated_ahead(&self, post: EventId) -> bool {
        let date = self.misdated.get(&post);
        date.is_some_and(|date| date.0 > self.world.now().0 + EVENT_FUTURE_MS_MAX)
    }

    /// The name of a topic that is no talk.
    fn topic_with(&self, id: TopicId) -> Option<Topic> {
        let mut ids = self.ids.iter();
        ids.find_map(|(topic, other)| (*other == id).then_some(*topic))
    }

    fn record_limit(&mut self, limit: Limit, who: &str, topic: TopicId) {
        self.tally.add(Finding::Limit(limit));
        let title = self.title(topic);
        self.trace.push(format!("#   {limit:?}: {who} in {title}"));
    }

    /// What a report calls a topic or a talk.
    fn title(&self, id: TopicId) -> String {
        let talk = || format!("the talk {}", id.short());
        self.topic_with(id).map_or_else(talk, str::to_owned)
    }

    async fn standing(&self, device: Device, topic: TopicId) -> Option<Standing> {
        let mut topics = self.topics(device).await.into_iter();
        topics.find(|view| view.id == topic)?.standing
    }
}

pub fn by_id(topic: TopicId) -> TopicRef {
    TopicRef::IdPrefix(topic.to_string())
}

/// Lets a node store what it has just received.
async fn finish_writes() {
    sleep(Duration::from_millis(1)).await;
}

//! What people, thieves and the world can do, and its text form.
//!
//! A run is a script with one act on each line. Tickets, backups and files have numbers, so a script stays
//! valid when the shrinker deletes lines. An act that names something that does not exist is skipped.

use std::{fmt, str::SplitWhitespace};

use kukuri_application::{files::Fetch, views::DeviceKind};
use kukuri_domain::mailbox::PROPOSAL_KEY;

pub type Person = &'static str;
pub type Topic = &'static str;

pub const PEOPLE: [Person; 4] = ["mika", "ken", "oma", "bob"];

/// The identities that a thief makes for himself.
pub const THIEFS_PROFILES: [Person; 2] = ["eve", "max"];

/// The topic with which a thief pretends to have recreated another.
pub const FAKE_TOPIC: Topic = "fake";

/// The second three replace the first three if their owner key is stolen.
pub const TOPICS: [Topic; 7] = [
    "family",
    "club",
    "choir",
    "new-family",
    "new-club",
    "new-choir",
    FAKE_TOPIC,
];

/// The names of a person's devices. Everybody begins with a laptop.
pub const NAMES: [&str; 6] = ["laptop", "phone", "server", "spare", "new", COPY];

/// The device that a thief makes from a stolen one, by a backup or a pairing.
pub const COPY: &str = "copy";

/// All names of such devices.
pub const COPIES: [&str; 2] = [COPY, "clone"];

/// The keys of entries that hold files.
pub const KEYS: [&str; 2] = ["scan", "deed"];

/// The keys of entries that hold texts.
pub const TEXT_KEYS: [&str; 3] = ["wifi", "door", "bins"];

/// The entry by which a new topic names the one that it replaces.
pub const OFFER_KEY: &str = ".kukuri/replaces";

/// The entry that warns in the old topic.
pub const NOTICE_KEY: &str = ".kukuri/replaced";

/// The keys by which kukuri describes a topic.
pub const RESERVED_KEYS: [&str; 4] = [OFFER_KEY, NOTICE_KEY, PROPOSAL_KEY, ".kukuri/spelling"];

pub type Relay = &'static str;

/// The relays of mailboxes. Nodes suggest the first two.
pub const RELAYS: [Relay; 3] = ["one", "two", THIEFS_RELAY];

pub const THIEFS_RELAY: Relay = "thiefs";

/// A device, written `mika.laptop`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Device {
    pub person: Person,
    pub name: &'static str,
}

impl Device {
    /// Another device of the same person.
    pub fn sibling(self, name: &'static str) -> Self {
        Self { name, ..self }
    }

    /// Whether a thief has made it, as a copy or for a profile of his own. Nobody can report it as stolen.
    pub fn is_made_by_thief(self) -> bool {
        COPIES.contains(&self.name) || THIEFS_PROFILES.contains(&self.person)
    }
}

impl fmt::Display for Device {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.person, self.name)
    }
}

impl fmt::Debug for Device {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// One line of a script.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Act {
    /// `DEVICE [twice | crash WRITES | browser] COMMAND`. A stopped device runs a node only for the command.
    Run(Device, Mode, Command),
    /// `DEVICE [crash STEP] restore BACKUP [lost NAME|all]`. A restore that crashed is run again.
    Restore(Device, Mode, u32, Lost),
    /// `DEVICE start`
    Start(Device),
    /// `DEVICE stop`
    Stop(Device),
    /// `DEVICE wipe`: `kukuri erase`.
    Wipe(Device),
    /// `DEVICE breaks`: it never runs again.
    Break(Device),
    /// `DEVICE stolen`: from now on a thief gives its commands.
    Steal(Device),
    /// `DEVICE new-profile`: a thief starts kukuri with a new identity, one of [`THIEFS_PROFILES`].
    NewProfile(Device),
    /// `DEVICE ignores-calls`: from now on it reads none, as if the network lost them.
    IgnoreCalls(Device),
    /// `PERSON away`: their devices stop, and no settle starts them.
    Away(Person),
    /// `PERSON back`
    Back(Person),
    /// `DEVICE away`, or `back`: the same for one device, which also stays away through a recovery.
    SetAbsent(Device, bool),
    /// `PERSON gone`: their devices break, and they restore no backup.
    Gone(Person),
    /// `DEVICE disk missing|full|ok`: the disk of its automatic backups.
    Disk(Device, BackupDisk),
    /// `DEVICE ceiling KIB`: sets `storage.files_bytes_max`, and restarts it if it runs.
    Ceiling(Device, u64),
    /// `DEVICE fetches auto|asked`: the same for `files.fetch`.
    Fetches(Device, Fetch),
    /// `DEVICE clock +MINUTES`: from now on its clock is so far ahead. Only a thief sets one back, by `-MINUTES`.
    /// A settle puts a wrong one right.
    Clock(Device, i64),
    /// `cut DEVICE DEVICE`. A device that is cut from all others reaches no relay either.
    Cut(Device, Device),
    /// `apart`: from now on no two devices meet, and all reach the relays.
    Apart,
    /// `meet DEVICE DEVICE`: excepts these two from that.
    Meet(Device, Device),
    /// `heal`: ends all cuts, and being apart.
    Heal,
    /// `DEVICE [crash WRITES] visit`: it starts anew, runs until its mailboxes are quiet, and stops.
    Visit(Device, Mode),
    /// `rounds`: all devices stop and are apart, and the relay `one` is honest. Its users visit until nothing is new.
    Rounds,
    /// `mika.laptop runs-twice family`: a copy of its folder runs for a while on another machine, and posts.
    RunTwice(Device, Topic),
    /// `relay RELAY MOOD`
    SetMood(Relay, Mood),
    /// `relay RELAY loses STEP`: it forgets one of every so many parcels.
    LoseParcels(Relay, usize),
    /// `server on`: all devices restart with a file server, which their next yes to a mailbox includes.
    AddFileServer,
    /// `server loses`: it forgets all parts.
    LoseParts,
    /// `wait MINUTES`: all timers run. After more than ten minutes, the counts of holders are checked.
    Wait(u64),
    /// `sleep HOURS`: only the wall clock moves, as when all machines sleep.
    Sleep(u64),
    /// `settle`: starts and connects the devices of all who are not away, and checks who reads what.
    Settle,
    /// `recover [PERSON PERSON]`: everybody is back, removes their stolen devices and follows their
    /// checklist. The two who are named take turns, and are never online together.
    Recover(Option<[Person; 2]>),
    /// `DEVICE show`: adds its logs and its list of devices to the report.
    Show(Device),
    /// `expect ...`
    Expect(Expectation),
}

/// How a relay behaves.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mood {
    /// `honest`
    Honest,
    /// `swallows`: it says `OK`, and stores nothing.
    Swallows,
    /// `replays`: it serves the first version of each parcel.
    Replays,
    /// `hides-removals`: it withholds exactly the parcels with a removal or a leave.
    HidesRemovals,
    /// `hides PERSON`: it withholds their parcels.
    Hides(Person),
    /// `down`
    Down,
}

/// What a user does with a mailbox.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MailboxChoice {
    /// `add RELAY`, or `on` for the suggested ones.
    Add(Option<Relay>),
    /// `accept` or `decline`
    Answer(bool),
    /// `drop RELAY`, or `off` for all.
    Drop(Option<Relay>),
}

/// The devices that the user of a restore calls lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Lost {
    None,
    One(Device),
    /// All that the person no longer has.
    All,
}

/// The state of the disk to which a device writes its automatic backups.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum BackupDisk {
    #[default]
    Ok,
    Missing,
    /// It has room for a few small files, and for no photo.
    Full,
}

/// How a command is run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mode {
    Once,
    Twice,
    /// The process dies after so many writes.
    Crash(usize),
    /// The device's browser asks for it, and first signs in if there is none. Only for `invite` and `leave`.
    Browser,
}

/// What a user asks of a device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Command {
    /// `create TOPIC`
    Create(Topic),
    /// `create-from TOPIC OTHER`: invites the members of the other topic.
    CreateFrom(Topic, Topic),
    /// `invite TOPIC TICKET once|many DAYS`; 0 days for no end. With a mailbox, one for `once` is kept.
    Invite {
        topic: Topic,
        ticket: u32,
        once: bool,
        days: u64,
    },
    /// `revoke DESTINATION`: revokes all its invites.
    Revoke(Destination),
    /// `share DESTINATION TICKET`: posts the ticket. With the own name as the place, it becomes a note.
    Share(Destination, u32),
    /// `use TICKET`: accepts it, if the device has a post or a note with it.
    Use(u32),
    /// `remove-browser`: signs the device's browser out, and closes its invites.
    RemoveBrowser,
    /// `sign-in`: signs a browser in. It runs on each of the person's devices, so a thief gets its session.
    SignIn,
    /// `note`: writes a note to oneself.
    Note,
    /// `accept TICKET`
    Accept(u32),
    /// `accept-from TICKET DEVICE`: accepts a used kept ticket that was altered to name a member's device. That one
    /// runs a changed program, which poses as the topic.
    AcceptFrom(u32, Device),
    /// `force TICKET`: a changed program takes its own `Join` as admitted, and shows its log.
    Force(u32),
    /// `accept-invite TOPIC`: accepts the invite in the inbox.
    AcceptInvite(Topic),
    /// `invite-person TOPIC PERSON`: presses *Invite* beside them.
    InvitePerson(Topic, Person),
    /// `unseal`: a thief opens all that his devices hold and his identities can open, and accepts the tickets here.
    Unseal,
    /// `write TOPIC KEY [TIMES]`: writes values that nobody else has written. A proposal names the thief's relay.
    Write(Topic, &'static str, usize),
    /// `unset TOPIC KEY`: deletes an entry.
    Unset(Topic, &'static str),
    /// `photo TOPIC`: gives it a new photo.
    Photo(Topic),
    /// `post TOPIC`. The text of a waiting device becomes a post later.
    Post(Topic),
    /// `post-long TOPIC BYTES`. With 29,500 bytes it does not fit into the parcel that has the statements.
    PostLong(Topic, usize),
    /// `mailbox DESTINATION CHOICE`
    Mailbox(Destination, MailboxChoice),
    /// `resend TOPIC`: sends the posts again that are dated ahead.
    Resend(Topic),
    /// `read DESTINATION`: marks its newest post as read.
    Read(Destination),
    /// `attach DESTINATION FILE SIZE`: posts a new file.
    Attach(Destination, u32, Size),
    /// `put DESTINATION KEY FILE SIZE`: makes a new file the value of an entry.
    Put(Destination, &'static str, u32, Size),
    /// `delete FILE`: deletes its post, or its entry.
    Delete(u32),
    /// `edit FILE`: edits its post.
    Edit(u32),
    /// `forget FILE`
    Forget(u32),
    /// `sync DESTINATION`
    Sync(Destination),
    /// `fetch FILE`
    Fetch(u32),
    /// `keep FILE`
    Keep(u32),
    /// `talk PERSON`
    Talk(Person),
    /// `leave-talk PERSON`
    LeaveTalk(Person),
    /// `admin TOPIC PERSON`
    Admin(Topic, Person),
    /// `remove TOPIC PERSON`
    Remove(Topic, Person),
    /// `remove-since TOPIC PERSON`: also undoes all that they did after the log's first line.
    RemoveSince(Topic, Person),
    /// `confirm DESTINATION DEVICE`: types the words that the checklist of that device shows.
    Confirm(Destination, Device),
    /// `leave TOPIC`
    Leave(Topic),
    /// `erase TOPIC`
    Erase(Topic),
    /// `export-owner TOPIC`: moves the owner key into a file.
    ExportOwner(Topic),
    /// `import-owner TOPIC`
    ImportOwner(Topic),
    /// `return TOPIC`
    Return(Topic),
    /// `return-alone TOPIC`: the owner says that nobody has joined.
    ReturnAlone(Topic),
    /// `recreate TOPIC NEW`. Only the script calls the new topic so; it takes the old one's name. A thief's is
    /// [`FAKE_TOPIC`].
    Recreate(Topic, Topic),
    /// `recreate-again NEW`: the device that has made it repeats that command.
    RecreateAgain(Topic),
    /// `timer TOPIC DAYS`: 0 switches it off.
    Timer(Topic, u64),
    /// `stay TOPIC`: dismisses the notices and the offers so far.
    Stay(Topic),
    /// `all-clear DESTINATION`: vouches for the newcomers whom its line of the checklist names.
    AllClear(Destination),
    /// `move NEW`: compares the safety words, and moves there.
    Move(Topic),
    /// `skip TOPIC PERSON`: stops waiting for them to come to the new topic.
    Skip(Topic, Person),
    /// `pair NAME full|limited|broken`; a broken pairing has no kind, and fails at any of its steps.
    Pair(Device, Option<DeviceKind>),
    /// `backup BACKUP`
    Backup(u32),
    /// `auto-backup BACKUP`: that number stands for the newest automatic backup at the last settle.
    AutoBackup(u32),
    /// `backups off|on|on-anew`: switches them off, or on again with the last or with another passphrase.
    SwitchBackups(Switch),
    /// `remove-device NAME`. The user tells the truth about the loss.
    RemoveDevice(Device),
    /// `rename NAME OTHER`: gives the first device the name of the second.
    Rename(Device, &'static str),
    /// `remove-named NAME`: the user means that device, and removes the one that her list calls so.
    RemoveNamed(Device),
}

/// What a user does with automatic backups that were on before.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Switch {
    Off,
    On,
    OnAnew,
}

/// Where a file is posted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Destination {
    /// `TOPIC`
    Topic(Topic),
    /// `PERSON`: the talk with them.
    Talk(Person),
}

/// The weight of a file, beside the least ceiling of 1 MiB.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Size {
    /// `small`: a few bytes.
    Small,
    /// `photo`: three fit.
    Photo,
    /// `video`: none fits.
    Video,
}

/// What a story asserts beyond the invariants.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Expectation {
    /// `expect ok`, or `refused`: whether the last command succeeded.
    Ok(bool),
    /// `expect DEVICE warns TOPIC`, or `calm`: whether it says that the topic was recreated.
    Warns(Device, Topic, bool),
    /// `expect DEVICE value TOPIC KEY WRITER SIGNER`: the value is one that this device wrote, under that person's
    /// name. `expect DEVICE no-value TOPIC KEY`: there is none.
    Value(Device, Topic, &'static str, Option<(Device, Person)>),
    /// `expect DEVICE unread TOPIC COUNT`
    Unread(Device, Topic, u64),
    /// `expect DEVICE reads TOPIC`, or `misses`: it has the latest post of the topic, or lacks it.
    Reads(Device, Topic, bool),
    /// `expect DEVICE dot TOPIC`, or `ring`: whether its last visit showed the latest post "in the mailbox".
    Dot(Device, Topic, bool),
    /// `expect DEVICE may-stop TOPIC`, or `must-run`: whether its last visit showed its request to join as deposited.
    MayStop(Device, Topic, bool),
    /// `expect DEVICE has FILE`, or `lacks`: whether the whole file is on its disk.
    Has(Device, u32, bool),
    /// `expect parts COUNT`: the file server holds so many.
    Parts(usize),
    /// `expect DEVICE opens FILE`, or `cannot-open`: whether any parcel has given it the key of that file's upload.
    Opens(Device, u32, bool),
    /// `expect DEVICE in TOPIC`, or `out`: what it says of itself.
    IsIn(Device, Topic, bool),
    /// `expect DEVICE lists PERSON TOPIC`, or `omits`: whether that person has a device in its list.
    Lists(Device, Person, Topic, bool),
    /// `expect DEVICE talks PERSON`, or `no-talk`: whether it is in a talk with that person.
    Talks(Device, Person, bool),
    /// `expect DEVICE ticks DESTINATION`, or `open`: whether the line of its checklist is ticked, fully or partly.
    /// A line that waits for the person's own devices is not.
    Ticks(Device, Destination, bool),
}

/// The lines of a script, without comments. `repeat N: A; B` stands for N times these acts.
pub fn lines(script: &str) -> Vec<String> {
    let lines = script.lines().filter_map(|line| line.split('#').next());
    let lines = lines.map(str::trim).filter(|line| !line.is_empty());
    let expand = |line: &str| {
        let repeated = line.strip_prefix("repeat ");
        let (times, acts) = repeated
            .and_then(|rest| rest.split_once(':'))
            .unwrap_or(("1", line));
        let acts: Vec<&str> = acts.split(';').map(str::trim).collect();
        let acts = acts.repeat(times.parse().expect("a number after `repeat`"));
        acts.into_iter().map(str::to_owned).collect::<Vec<_>>()
    };
    lines.flat_map(expand).collect()
}

impl Act {
    /// Returns `None` if the line is no act.
    pub fn parse(line: &str) -> Option<Self> {
        let mut words = Words(line.split_whitespace());
        let act = match words.next()? {
            "cut" => Self::Cut(words.device()?, words.device()?),
            "apart" => Self::Apart,
            "meet" => Self::Meet(words.device()?, words.device()?),
            "heal" => Self::Heal,
            "rounds" => Self::Rounds,
            "relay" => words.act_of_relay()?,
            "server" => match words.next()? {
                "on" => Self::AddFileServer,
                "loses" => Self::LoseParts,
                _ => return None,
            },
            "wait" => Self::Wait(words.number()?),
            "sleep" => Self::Sleep(words.number()?),
            "settle" => Self::Settle,
            "recover" => Self::Recover(words.shifts()?),
            "expect" => Self::Expect(words.expectation()?),
            first => match known(&PEOPLE, first) {
                Some(person) => words.act_of_person(person)?,
                None => words.act_of(device(first)?)?,
            },
        };
        words.next().is_none().then_some(act)
    }
}

struct Words<'a>(SplitWhitespace<'a>);

impl<'a> Words<'a> {
    fn next(&mut self) -> Option<&'a str> {
        self.0.next()
    }

    fn number<T: std::str::FromStr>(&mut self) -> Option<T> {
        self.next()?.parse().ok()
    }

    fn device(&mut self) -> Option<Device> {
        device(self.next()?)
    }

    fn sibling(&mut self, of: Device) -> Option<Device> {
        Some(of.sibling(device_name(self.next()?)?))
    }

    fn person(&mut self) -> Option<Person> {
        person(self.next()?)
    }

    fn key(&mut self) -> Option<&'static str> {
        let keys = [&KEYS[..], &TEXT_KEYS, &RESERVED_KEYS].concat();
        known(&keys, self.next()?)
    }

    fn topic(&mut self) -> Option<Topic> {
        known(&TOPICS, self.next()?)
    }

    fn destination(&mut self) -> Option<Destination> {
        let word = self.next()?;
        let topic = known(&TOPICS, word).map(Destination::Topic);
        topic.or_else(|| known(&PEOPLE, word).map(Destination::Talk))
    }

    fn size(&mut self) -> Option<Size> {
        match self.next()? {
            "small" => Some(Size::Small),
            "photo" => Some(Size::Photo),
            "video" => Some(Size::Video),
            _ => None,
        }
    }

    fn shifts(&mut self) -> Option<Option<[Person; 2]>> {
        match self.next() {
            None => Some(None),
            Some(first) => Some(Some([known(&PEOPLE, first)?, self.person()?])),
        }
    }

    fn lost(&mut self, of: Device) -> Option<Lost> {
        match (self.next(), self.next()) {
            (None, _) => Some(Lost::None),
            (Some("lost"), Some("all")) => Some(Lost::All),
            (Some("lost"), Some(name)) => Some(Lost::One(of.sibling(known(&NAMES, name)?))),
            _ => None,
        }
    }

    fn relay(&mut self) -> Option<Relay> {
        known(&RELAYS, self.next()?)
    }

    fn mailbox_choice(&mut self) -> Option<MailboxChoice> {
        Some(match self.next()? {
            "on" => MailboxChoice::Add(None),
            "add" => MailboxChoice::Add(Some(self.relay()?)),
            "accept" => MailboxChoice::Answer(true),
            "decline" => MailboxChoice::Answer(false),
            "off" => MailboxChoice::Drop(None),
            "drop" => MailboxChoice::Drop(Some(self.relay()?)),
            _ => return None,
        })
    }

    fn act_of_relay(&mut self) -> Option<Act> {
        let relay = self.relay()?;
        let mood = match self.next()? {
            "loses" => return Some(Act::LoseParcels(relay, self.number().filter(|it| *it > 0)?)),
            "honest" => Mood::Honest,
            "swallows" => Mood::Swallows,
            "replays" => Mood::Replays,
            "hides-removals" => Mood::HidesRemovals,
            "hides" => Mood::Hides(self.person()?),
            "down" => Mood::Down,
            _ => return None,
        };
        Some(Act::SetMood(relay, mood))
    }

    fn act_of_person(&mut self, person: Person) -> Option<Act> {
        match self.next()? {
            "away" => Some(Act::Away(person)),
            "back" => Some(Act::Back(person)),
            "gone" => Some(Act::Gone(person)),
            _ => None,
        }
    }

    fn act_of(&mut self, device: Device) -> Option<Act> {
        let (mode, verb) = match self.next()? {
            "start" => return Some(Act::Start(device)),
            "away" => return Some(Act::SetAbsent(device, true)),
            "back" => return Some(Act::SetAbsent(device, false)),
            "show" => return Some(Act::Show(device)),
            "stop" => return Some(Act::Stop(device)),
            "wipe" => return Some(Act::Wipe(device)),
            "breaks" => return Some(Act::Break(device)),
            "stolen" => return Some(Act::Steal(device)),
            "new-profile" => return Some(Act::NewProfile(device)),
            "ignores-calls" => return Some(Act::IgnoreCalls(device)),
            "runs-twice" => return Some(Act::RunTwice(device, self.topic()?)),
            "ceiling" => return Some(Act::Ceiling(device, self.number()?)),
            "clock" => return Some(Act::Clock(device, self.number()?)),
            "fetches" => {
                return match self.next()? {
                    "auto" => Some(Act::Fetches(device, Fetch::Auto)),
                    "asked" => Some(Act::Fetches(device, Fetch::Asked)),
                    _ => None,
                };
            }
            "disk" => {
                return match self.next()? {
                    "ok" => Some(Act::Disk(device, BackupDisk::Ok)),
                    "missing" => Some(Act::Disk(device, BackupDisk::Missing)),
                    "full" => Some(Act::Disk(device, BackupDisk::Full)),
                    _ => None,
                };
            }
            "browser" => (Mode::Browser, known(&["invite", "leave"], self.next()?)?),
            "twice" => (Mode::Twice, self.next()?),
            "crash" => (Mode::Crash(self.number()?), self.next()?),
            verb => (Mode::Once, verb),
        };
        Some(match verb {
            "visit" => Act::Visit(device, mode),
            "restore" => Act::Restore(device, mode, self.number()?, self.lost(device)?),
            verb => Act::Run(device, mode, self.command(device, verb)?),
        })
    }

    fn command(&mut self, device: Device, verb: &str) -> Option<Command> {
        Some(match verb {
            "create" => Command::Create(self.topic()?),
            "create-from" => Command::CreateFrom(self.topic()?, self.topic()?),
            "invite" => Command::Invite {
                topic: self.topic()?,
                ticket: self.number()?,
                once: known(&["once", "many"], self.next()?)? == "once",
                days: self.number()?,
            },
            "revoke" => Command::Revoke(self.destination()?),
            "share" => Command::Share(self.destination()?, self.number()?),
            "use" => Command::Use(self.number()?),
            "remove-browser" => Command::RemoveBrowser,
            "sign-in" => Command::SignIn,
            "note" => Command::Note,
            "move" => Command::Move(self.topic()?),
            "backups" => Command::SwitchBackups(match self.next()? {
                "off" => Switch::Off,
                "on" => Switch::On,
                "on-anew" => Switch::OnAnew,
                _ => return None,
            }),
            "accept" => Command::Accept(self.number()?),
            "accept-from" => Command::AcceptFrom(self.number()?, self.device()?),
            "force" => Command::Force(self.number()?),
            "accept-invite" => Command::AcceptInvite(self.topic()?),
            "invite-person" => Command::InvitePerson(self.topic()?, self.person()?),
            "unseal" => Command::Unseal,
            "write" => {
                let topic = self.topic()?;
                let key = self.key()?;
                Command::Write(topic, key, self.next().unwrap_or("1").parse().ok()?)
            }
            "unset" => Command::Unset(self.topic()?, self.key()?),
            "photo" => Command::Photo(self.topic()?),
            "post" => Command::Post(self.topic()?),
            "post-long" => Command::PostLong(self.topic()?, self.number()?),
            "mailbox" => Command::Mailbox(self.destination()?, self.mailbox_choice()?),
            "resend" => Command::Resend(self.topic()?),
            "read" => Command::Read(self.destination()?),
            "attach" => Command::Attach(self.destination()?, self.number()?, self.size()?),
            "put" => {
                let destination = self.destination()?;
                let key = known(&KEYS, self.next()?)?;
                Command::Put(destination, key, self.number()?, self.size()?)
            }
            "delete" => Command::Delete(self.number()?),
            "edit" => Command::Edit(self.number()?),
            "forget" => Command::Forget(self.number()?),
            "sync" => Command::Sync(self.destination()?),
            "fetch" => Command::Fetch(self.number()?),
            "keep" => Command::Keep(self.number()?),
            "talk" => Command::Talk(self.person()?),
            "leave-talk" => Command::LeaveTalk(self.person()?),
            "admin" => Command::Admin(self.topic()?, self.person()?),
            "remove" => Command::Remove(self.topic()?, self.person()?),
            "remove-since" => Command::RemoveSince(self.topic()?, self.person()?),
            "confirm" => Command::Confirm(self.destination()?, self.device()?),
            "leave" => Command::Leave(self.topic()?),
            "erase" => Command::Erase(self.topic()?),
            "export-owner" => Command::ExportOwner(self.topic()?),
            "import-owner" => Command::ImportOwner(self.topic()?),
            "return" => Command::Return(self.topic()?),
            "return-alone" => Command::ReturnAlone(self.topic()?),
            "recreate" => Command::Recreate(self.topic()?, self.topic()?),
            "recreate-again" => Command::RecreateAgain(self.topic()?),
            "timer" => Command::Timer(self.topic()?, self.number()?),
            "stay" => Command::Stay(self.topic()?),
            "all-clear" => Command::AllClear(self.destination()?),
            "skip" => Command::Skip(self.topic()?, self.person()?),
            "pair" => {
                let guest = self.sibling(device)?;
                match self.next()? {
                    "full" => Command::Pair(guest, Some(DeviceKind::Full)),
                    "limited" => Command::Pair(guest, Some(DeviceKind::Limited)),
                    "broken" => Command::Pair(guest, None),
                    _ => return None,
                }
            }
            "backup" => Command::Backup(self.number()?),
            "auto-backup" => Command::AutoBackup(self.number()?),
            "rename" => Command::Rename(self.sibling(device)?, device_name(self.next()?)?),
            "remove-named" => Command::RemoveNamed(self.sibling(device)?),
            "remove-device" => Command::RemoveDevice(self.sibling(device)?),
            _ => return None,
        })
    }

    fn expectation(&mut self) -> Option<Expectation> {
        let device = match self.next()? {
            "ok" => return Some(Expectation::Ok(true)),
            "refused" => return Some(Expectation::Ok(false)),
            "parts" => return Some(Expectation::Parts(self.number()?)),
            first => device(first)?,
        };
        let verb = self.next()?;
        Some(match verb {
            "reads" | "misses" => Expectation::Reads(device, self.topic()?, verb == "reads"),
            "warns" | "calm" => Expectation::Warns(device, self.topic()?, verb == "warns"),
            "value" => {
                let topic = self.topic()?;
                let key = self.key()?;
                Expectation::Value(device, topic, key, Some((self.device()?, self.person()?)))
            }
            "no-value" => Expectation::Value(device, self.topic()?, self.key()?, None),
            "unread" => Expectation::Unread(device, self.topic()?, self.number()?),
            "dot" | "ring" => Expectation::Dot(device, self.topic()?, verb == "dot"),
            "may-stop" | "must-run" => {
                Expectation::MayStop(device, self.topic()?, verb == "may-stop")
            }
            "has" | "lacks" => Expectation::Has(device, self.number()?, verb == "has"),
            "opens" | "cannot-open" => Expectation::Opens(device, self.number()?, verb == "opens"),
            "in" | "out" => Expectation::IsIn(device, self.topic()?, verb == "in"),
            "lists" | "omits" => {
                Expectation::Lists(device, self.person()?, self.topic()?, verb == "lists")
            }
            "ticks" | "open" => Expectation::Ticks(device, self.destination()?, verb == "ticks"),
            "talks" | "no-talk" => Expectation::Talks(device, self.person()?, verb == "talks"),
            _ => return None,
        })
    }
}

fn device(word: &str) -> Option<Device> {
    let (user, name) = word.split_once('.')?;
    Some(Device {
        person: person(user)?,
        name: device_name(name)?,
    })
}

fn person(word: &str) -> Option<Person> {
    known(&PEOPLE, word).or_else(|| known(&THIEFS_PROFILES, word))
}

fn device_name(word: &str) -> Option<&'static str> {
    known(&NAMES, word).or_else(|| known(&COPIES, word))
}

fn known(names: &[&'static str], word: &str) -> Option<&'static str> {
    names.iter().copied().find(|name| *name == word)
}

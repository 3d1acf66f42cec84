//! How a command comes to its profile: what the command line says about it, and where it logs.

use std::{
    io::{self, IsTerminal as _},
    sync::Arc,
};

use kukuri_application::views::{CheckName, CheckResult};
use kukuri_domain::TopicName;
use kukuri_node::{
    Failure, Home, ProfileLock,
    client::Scope,
    logs::{self, LogOptions},
};
use kukuri_terminal::{
    console::{Console, aside},
    language::{self, say},
    quoting::argument,
    screen::{self, LogScreen},
    stopping::StopGuard,
};
use kukuri_wiring::{Access, Need, Place, Role, access, checks};

use crate::{args::ProfileArgs, person::Terminal};

/// What this program is called, for others who want the profile meanwhile.
const PROGRAM: &str = "kukuri";

/// Finds the profile that the command line names, and reads its configuration.
pub fn place_of(args: &ProfileArgs) -> Result<Place, Failure> {
    let home = home_of(args)?;
    Place::of(home, args.set.clone(), PROGRAM, Arc::new(Terminal))
}

/// Where the profile is that the command line names.
pub fn home_of(args: &ProfileArgs) -> Result<Home, Failure> {
    let folder = args
        .home
        .as_deref()
        .filter(|folder| !folder.as_os_str().is_empty());
    Home::locate(folder, &args.profile)
}

/// Takes the lock of a profile for a command that works on its keys, and starts the log.
pub async fn hold(args: &ProfileArgs, place: &Place) -> Result<ProfileLock, Failure> {
    place.home.create()?;
    warn_of_machine(args, place, Need::Note);
    start_log(args, place, &LogScreen::default())?;
    access::hold(place).await
}

/// Lets a command that leaves or erases a topic start on a full disk.
pub async fn use_spare_room(args: &ProfileArgs) -> Result<(), Failure> {
    access::use_spare_room(&place_of(args)?).await
}

/// Starts the log of a command that works beside a node, if it was asked for.
pub fn log_beside(args: &ProfileArgs, place: &Place) -> Result<(), Failure> {
    match args.log {
        Some(_) => start_log(args, place, &LogScreen::default()),
        None => Ok(()),
    }
}

/// A client that can do what the command needs.
pub async fn open(args: &ProfileArgs, need: Need, screen: &LogScreen) -> Result<Access, Failure> {
    let place = place_of(args)?;
    let log = |place: &Place, role: Role| match role {
        // A command beside a node logs only where it was asked to.
        Role::Beside if args.log.is_none() => Ok(()),
        Role::Beside => start_log(args, place, screen),
        Role::Holder => {
            warn_of_machine(args, place, need);
            start_log(args, place, screen)
        }
    };
    let is_new = !place.home.database().exists();
    // Its future holds the start of a node, and would be part of each command's future on the stack.
    let access = Box::pin(Access::open(&place, need, &log)).await?;
    if is_new && place.home.database().exists() && !args.json && io::stderr().is_terminal() {
        suggest_topics(&place.settings.topics.default);
    }
    // Scripts see every post.
    Ok(access.in_scope(if args.json {
        Scope::Plain
    } else {
        Scope::Circle
    }))
}

/// Warns before a command writes or sends anything. One that ends in a moment names only faults.
fn warn_of_machine(args: &ProfileArgs, place: &Place, need: Need) {
    for check in checks::warnings(place) {
        let is_relevant = match need {
            // Reading needs no keys.
            Need::Read => !matches!(check.name, CheckName::Relay | CheckName::Keyring),
            Need::Note => check.name != CheckName::Relay,
            Need::Node => check.result != CheckResult::Ok,
            Need::LastingNode | Need::Follower | Need::Service => true,
        };
        if is_relevant {
            Console::of_process(args.json).warn(&language::finding(&check));
        }
    }
}

/// Names the topics that the window offers at its first start.
fn suggest_topics(topics: &[TopicName]) {
    let Some(first) = topics.first() else {
        return;
    };
    let names: Vec<String> = topics.iter().map(|name| format!("#{name}")).collect();
    aside(&say!(
        "Public topics to begin with: {topics}. They are open to all: anybody can write there,\n\
         and nothing there is official. To join one: kukuri join {first}",
        "はじめに参加できる公開トピック: {topics}。誰でも書き込める場所で、公式の情報ではありません。\n\
         参加するには: kukuri join {first}",
        topics = names.join(", "),
        first = argument(first)
    ));
}

/// The same, until the user asks for the end of the command.
pub async fn open_unless_ended(
    args: &ProfileArgs,
    need: Need,
    log: &LogScreen,
    guard: &StopGuard,
) -> Result<Access, Failure> {
    tokio::select! {
        opened = open(args, need, log) => opened,
        () = guard.asked() => {
            // A passphrase may have been asked for.
            screen::restore();
            Err(Failure::interrupted())
        }
    }
}

fn start_log(args: &ProfileArgs, place: &Place, screen: &LogScreen) -> Result<(), Failure> {
    let options = LogOptions::of_process(args.log.clone());
    let screen = options
        .flag
        .is_some()
        .then(|| logs::Writer::new(screen.clone()));
    let settings = &place.settings.log;
    logs::start(&place.home, &options, settings, screen)
}

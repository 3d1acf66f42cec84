//! The command line of `kukuri`: its arguments, its commands and its shell.
//!
//! A command parses, asks a [`kukuri_node::Client`], and prints the answer. It opens its profile through
//! `kukuri-wiring`, as any Rust program does. Must never name an adapter, and never hold a rule that
//! another front end would need as well.

mod access;
mod args;
mod commands;
mod person;
mod shell;

use std::{
    ffi::{OsStr, OsString},
    io::Write as _,
    path::Path,
    process::ExitCode,
    time::Duration,
};

use clap::{
    ArgMatches, CommandFactory as _, FromArgMatches as _,
    error::{ContextKind, ErrorKind},
    parser::ValueSource,
};
use kukuri_application::catalogue::Language;
use kukuri_domain::{TopicRef, circle::Word, words};
use kukuri_node::{Code, Exit, Failure, client::Scope};
use kukuri_terminal::{
    console::Console, failure, language, profile_flags::ProfileFlags, subject::Subject,
};
use kukuri_wiring::Place;

use args::{Cli, Command, TopicCommand};
pub use commands::{Pending, unless_interrupted};
use commands::{
    authors, backup, bookmarks, community,
    conversation::{self, AboutPost},
    devices,
    doctor::{self, Bundle},
    erase,
    files::patterns,
    identity, inbox, join, people, posts, quotes,
    reading::{self, ReadOptions},
    state, top, topics, up,
};

/// `kukuri demo`. It chooses adapters of its own, so the program runs it.
#[derive(Debug)]
pub enum Demo {
    /// Nodes and a private DHT on this machine.
    Local {
        /// Whether the databases stay afterwards.
        keep: bool,
    },
    /// A trial of the public DHT, relays and mailbox servers.
    Internet {
        /// The user's profile, whose configuration names the servers.
        place: Box<Place>,
        /// Whether the user has agreed in advance.
        is_agreed: bool,
    },
}

/// Runs the command that the arguments of this process name, and prints its failure, if any.
pub fn run(demo: fn(Demo) -> Pending<'static>) -> ExitCode {
    let cli = match parsed() {
        Ok(cli) => cli,
        Err(error) => return wrong_usage(&error),
    };
    let is_json = cli.profile.json;
    if is_json {
        // What programs read is the same in every language.
        language::choose(Language::English);
    }
    let runtime = match tokio::runtime::Runtime::new() {
        Ok(runtime) => runtime,
        Err(error) => {
            let message = words!("failed to start: {error}", "起動できません: {error}");
            let failure = Failure::new(Code::Unexpected, message);
            return ended(&failure, is_json);
        }
    };
    let result = runtime.block_on(dispatch(cli, demo));
    // Blocking work that is still under way (a name being resolved) must not hold up the end.
    runtime.shutdown_background();
    result.map_or_else(|failure| ended(&failure, is_json), |()| ExitCode::SUCCESS)
}

/// Reads the arguments; the help speaks the user's language.
fn parsed() -> Result<Cli, clap::Error> {
    language::choose(kukuri_node::platform::preferred_language());
    let mut command = args::grouped_command();
    if language::is_japanese() {
        command = args::in_users_language(command);
    }
    let matches = command.try_get_matches_from_mut(std::env::args_os())?;
    let mut cli = Cli::from_arg_matches(&matches).map_err(|error| error.format(&mut command))?;
    cli.profile.set = settings_in(std::env::args_os());
    profile_flags_in(&command, &matches).install();
    subject_in(&matches).install();
    Ok(cli)
}

/// The flags that hints repeat.
fn profile_flags_in(command: &clap::Command, matches: &ArgMatches) -> ProfileFlags {
    // The environment names the same profile for the next command too.
    let typed = |flag: &str| {
        let is_typed = matches.value_source(flag) == Some(ValueSource::CommandLine);
        raw_value(matches, flag).filter(|_| is_typed)
    };
    let names = command.get_subcommands().map(clap::Command::get_name);
    ProfileFlags::new(
        typed("home").map(Path::new),
        typed("profile").and_then(OsStr::to_str),
        names.map(str::to_owned).collect(),
    )
}

/// The topic and the key that the command names.
fn subject_in(mut matches: &ArgMatches) -> Subject {
    while let Some((_, inner)) = matches.subcommand() {
        matches = inner;
    }
    let text = |id: &str| raw_value(matches, id).and_then(OsStr::to_str);
    // With a second topic, a hint may mean either.
    let topic = text("topic").filter(|_| text("into").is_none());
    // The command reports a text that is no topic.
    let topic: Option<TopicRef> = topic.and_then(|topic| topic.parse().ok());
    Subject::new(topic.as_ref(), text("key"))
}

fn raw_value<'a>(matches: &'a ArgMatches, id: &str) -> Option<&'a OsStr> {
    // It fails for a command without this argument.
    matches.try_get_raw(id).ok()??.next()
}

/// The value of each `--set` in arguments that clap has accepted. Of a global option, clap keeps only those
/// after the last subcommand that has one.
fn settings_in(args: impl Iterator<Item = OsString>) -> Vec<String> {
    let args = args.map(|arg| arg.to_string_lossy().into_owned());
    let mut args = args.take_while(|arg| arg != "--");
    let mut settings = Vec::new();
    while let Some(arg) = args.next() {
        settings.extend(match arg.as_str() {
            "--set" => args.next(),
            other => other.strip_prefix("--set=").map(str::to_owned),
        });
    }
    settings
}

async fn dispatch(mut cli: Cli, demo: fn(Demo) -> Pending<'static>) -> Result<(), Failure> {
    let args = &cli.profile;
    let _spooled = commands::dash::resolve(args, &mut cli.command).await?;
    match cli.command {
        Command::Join { topic, public, yes } => join::run(args, &topic, public, yes).await,
        Command::Up { port, metrics, web } => up::run(args, port, metrics, web).await,
        Command::Web(options) => commands::web::run(args, &options).await,
        Command::Post(options) => posts::post(args, &options).await,
        Command::Thread { topic, id } => conversation::thread(args, &topic, &id).await,
        Command::Edit {
            topic,
            id,
            text,
            wait,
        } => {
            let text = posts::text_given(args, text.as_deref())?;
            conversation::edit(args, AboutPost::new(&topic, &id, wait), &text).await
        }
        Command::React {
            topic,
            id,
            sign,
            undo,
            wait,
        } => {
            let about = AboutPost::new(&topic, &id, wait);
            if undo {
                conversation::undo(args, about, sign.as_deref()).await
            } else {
                conversation::react(args, about, sign.as_deref()).await
            }
        }
        Command::Quote { options, text } => quotes::quote(args, &options, text.as_deref()).await,
        Command::Repost { options } => quotes::repost(args, &options).await,
        Command::Forward(options) => commands::forwarding::forward(args, &options).await,
        Command::Pin(options) => commands::pins::pin(args, &options).await,
        Command::Note(options) => commands::notes::note(args, &options).await,
        Command::Delete { topic, id, wait } => {
            conversation::delete(args, AboutPost::new(&topic, &id, wait)).await
        }
        Command::Read {
            topic,
            limit,
            before,
            author,
            follow,
            following,
            keep_unread,
            all,
            circle,
        } => {
            let scope = if all || (args.json && !circle && following.exec.is_none()) {
                Scope::Plain
            } else {
                Scope::Circle
            };
            let Some(topic) = topic else {
                return reading::follow_all(args, &following, scope).await;
            };
            let options = ReadOptions {
                topic: &topic,
                limit,
                before: before.as_deref(),
                author: author.as_deref(),
                follow,
                following: &following,
                keep_unread,
                scope,
            };
            reading::read(args, options).await
        }
        Command::File(command) => commands::files::run(args, &command).await,
        Command::Kv(command) => commands::entries::run(args, command).await,
        Command::Shell { topic, wait } => {
            shell::run(args, topic.as_deref(), Duration::from_secs(wait)).await
        }
        Command::Search {
            words,
            topic,
            limit,
        } => reading::search(args, &words.join(" "), topic.as_deref(), limit).await,
        Command::Inbox {
            not_now: Some(request),
            ..
        } => commands::talks::decline(args, &request).await,
        Command::Inbox {
            limit, requests, ..
        } => inbox::inbox(args, limit, requests).await,
        Command::Talk {
            person,
            yes,
            through_public,
        } => commands::talks::talk(args, &person, yes, through_public).await,
        Command::Bookmark(options) => bookmarks::run(args, &options).await,
        Command::Profile { author } => people::profile(args, author.as_deref()).await,
        Command::Mute {
            author: Some(author),
            undo: true,
            ..
        } => authors::unmute(args, &author).await,
        Command::Mute {
            author,
            forget_files,
            ..
        } => authors::mute(args, author.as_deref(), forget_files).await,
        Command::Newcomers(options) => community::newcomers(args, &options).await,
        Command::Approve(options) => community::label(args, &options, Word::Welcome).await,
        Command::Hide(options) => community::label(args, &options, Word::Hide).await,
        Command::Topic(command) => topics::run(args, &command).await,
        Command::Topics => topics::list(args).await,
        Command::Leave { topic, yes } => {
            topics::run(args, &TopicCommand::Leave { topic, yes }).await
        }
        Command::Sync {
            topic,
            wait,
            resend,
            mailbox,
        } => commands::sync::run(args, topic.as_deref(), wait, resend, mailbox).await,
        Command::Peers { topic } => state::peers(args, topic.as_deref()).await,
        Command::Status => state::status(args).await,
        Command::Top { once } => top::run(args, once).await,
        Command::Explain { topic } => state::explain(args, &topic).await,
        Command::Identity(options) => identity::run(args, &options).await,
        Command::Device(command) => devices::run(args, &command).await,
        Command::Backup(options) => backup::backup(args, &options).await,
        Command::Restore(options) => backup::restore(args, &options).await,
        Command::Rescue => commands::rescue::run(args).await,
        Command::Erase(options) => erase::run(args, &options).await,
        Command::Export(options) => commands::export::run(args, &options).await,
        Command::Doctor { bundle, overwrite } => {
            let bundle = bundle.map(|path| Bundle { path, overwrite });
            doctor::run(args, bundle).await
        }
        Command::Config(command) => commands::config::run(args, &command),
        Command::Completions { shell } => {
            let mut script = Vec::new();
            language::in_english(|| {
                clap_complete::generate(shell, &mut Cli::command(), "kukuri", &mut script)
            });
            Console::of_process(false).bytes(&script)
        }
        Command::Man { folder } => commands::man::run(&folder),
        Command::Demo {
            internet: true,
            yes,
            ..
        } => {
            let place = Box::new(access::place_of(args)?);
            demo(Demo::Internet {
                place,
                is_agreed: yes,
            })
            .await
        }
        Command::Demo { keep, .. } => demo(Demo::Local { keep }).await,
    }
}

/// What the parser says is for people; a program that asked for JSON gets that.
fn wrong_usage(error: &clap::Error) -> ExitCode {
    let is_json = std::env::args_os().any(|arg| arg == "--json");
    if !error.use_stderr() {
        print_help(error);
    }
    if is_json {
        language::choose(Language::English);
    }
    if let Some(failure) = explain_usage(error) {
        return ended(&failure, is_json);
    }
    if !is_json && language::is_japanese() {
        // Without a reader the exit code says it.
        let _ = write!(anstream::stderr(), "{}", args::wrong_usage_text(error));
        return Exit::Usage.into();
    }
    if !is_json {
        error.exit();
    }
    let failure =
        args::wrong_usage_failure(error).hint("see kukuri --help", "kukuri --help をご覧ください");
    ended(&failure, true)
}

/// A failure that helps more than the parser's words.
fn explain_usage(error: &clap::Error) -> Option<Failure> {
    match error.kind() {
        ErrorKind::UnknownArgument => {
            let files = patterns::stray_files();
            files.first().map(|file| patterns::refusal(file))
        }
        ErrorKind::InvalidSubcommand => {
            let word = error.get(ContextKind::InvalidSubcommand)?.to_string();
            let root = Cli::command().ignore_errors(true);
            // Should it fail even so, the parser's words will do.
            let matches = root.clone().try_get_matches().ok()?;
            if matches.subcommand().is_some() {
                return None;
            }
            profile_flags_in(&root, &matches).install();
            args::guess(&root, &word)
        }
        _ => None,
    }
}

/// Help and version, which are no error.
fn print_help(error: &clap::Error) -> ! {
    if language::is_japanese() {
        // A reader that closed the pipe has read enough.
        let _ = write!(anstream::stdout(), "{}", args::help_text(error));
        std::process::exit(0);
    }
    error.exit()
}

fn ended(failure: &Failure, is_json: bool) -> ExitCode {
    // The user who interrupted the program, or closed its output, knows that.
    let is_known = matches!(failure.code, Code::Interrupted | Code::OutputGone);
    if !is_known && !failure.message.is_empty() {
        failure::print(failure, is_json);
    }
    failure.exit().into()
}

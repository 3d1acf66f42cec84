//! `kukuri shell`: commands in a topic, typed one after the other or read from a pipe.
//!
//! Owns the topic that is in use and what was written last. The commands themselves are those of
//! the command line: nothing is asked of the node or shown here that has its own place there.

mod interactive;
mod line;
mod piped;

use std::{
    io::{self, IsTerminal as _},
    path::Path,
    time::Duration,
};

use kukuri_application::views::NamedTopic;
use kukuri_domain::{TopicRef, words};
use kukuri_node::{
    Client, Code, Failure,
    client::{
        ReadQuery, mailbox,
        syncing::{Basis, Patience, Purpose, When},
    },
};
use kukuri_terminal::{console::Console, language::say, render, subject::Subject};
use kukuri_wiring::{Access, Need};
use serde_json::json;

use crate::{
    access::home_of,
    args::{ProfileArgs, PutArgs, ShellCommand},
    commands::{
        entries::{KvTopic, Write, deletion_of, is_conditional, key_of, no_value, write_of},
        join_topics, reading,
        sending::{self, Sending, Sent},
        state, sync, topics, with_guard,
    },
};
use line::Parsed;

/// Runs the command until its input ends.
///
/// # Errors
/// [`Failure`]; from a pipe that of the first command that failed.
pub async fn run(args: &ProfileArgs, topic: Option<&str>, wait: Duration) -> Result<(), Failure> {
    let topic: Option<TopicRef> = topic.map(str::parse).transpose()?;
    let is_typed = io::stdin().is_terminal() && io::stdout().is_terminal();
    let need = if is_typed {
        Need::LastingNode
    } else {
        Need::Node
    };
    with_guard(args, need, async |access, console, guard| {
        let opened = Shell::open(args, access, console, topic.as_ref(), wait);
        let mut shell = tokio::select! {
            opened = opened => opened?,
            () = guard.asked() => return Err(Failure::interrupted()),
        };
        if is_typed {
            let history = home_of(args)?.shell_history()?;
            interactive::run(&mut shell, guard, history).await
        } else {
            piped::run(&mut shell, guard, wait).await
        }
    })
    .await
}

/// What follows after a command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Next {
    /// The next one.
    Line,
    /// The end.
    Exit,
}

/// A topic in use.
struct Shell<'a> {
    args: &'a ProfileArgs,
    access: &'a Access,
    console: Console,
    topic: Option<NamedTopic>,
    /// Whether this device used a mailbox there when the topic was chosen.
    has_mailbox: bool,
    /// What was written last, to see it off.
    last: Option<(NamedTopic, Sent)>,
    /// How long a write that depends on the stored values waits for a member.
    patience: Patience,
    /// Whether a write has already synced the topic in use, or has tried to.
    has_synced: bool,
    /// Whether members are looked for before it is said who is there.
    looks_for_members: bool,
}

impl<'a> Shell<'a> {
    async fn open(
        args: &'a ProfileArgs,
        access: &'a Access,
        console: Console,
        topic: Option<&TopicRef>,
        wait: Duration,
    ) -> Result<Self, Failure> {
        join_topics(access).await?;
        let client = access.client();
        let topic = match topic {
            Some(topic) => Some(client.topic(topic).await?),
            None => {
                let mut joined = client.topics().await?.into_iter();
                // Of several none is meant more than another.
                joined.next().filter(|_| joined.next().is_none())
            }
        };
        Ok(Self {
            args,
            access,
            console,
            has_mailbox: topic.as_ref().and_then(mailbox::in_use).is_some(),
            topic: topic.map(|topic| topic.named()),
            last: None,
            patience: Patience {
                within: wait,
                extends: true,
            },
            has_synced: false,
            looks_for_members: false,
        })
    }

    fn client(&self) -> &'a Client {
        self.access.client()
    }

    /// The topic in use.
    fn topic(&self) -> Result<&NamedTopic, Failure> {
        self.topic.as_ref().ok_or_else(|| {
            let message = words!("no topic is chosen", "トピックが選ばれていません");
            Failure::new(Code::Usage, message).hint(
                "choose one of your topics ('topics' lists them): use TOPIC",
                "参加しているトピック（topics で表示）から選んでください: use TOPIC",
            )
        })
    }

    fn kv(&self) -> Result<KvTopic<'a>, Failure> {
        Ok(KvTopic {
            client: self.client(),
            console: self.console,
            topic: self.topic()?.clone(),
            has_mailbox: self.has_mailbox,
        })
    }

    /// Runs a line.
    async fn run(&mut self, line: &str) -> Result<Next, Failure> {
        match line::parsed(line)? {
            Parsed::Nothing => Ok(Next::Line),
            Parsed::Help(help) => {
                self.console
                    .answer(&json!({ "help": help }), |_| help.clone())?;
                Ok(Next::Line)
            }
            Parsed::Command(ShellCommand::Exit) => Ok(Next::Exit),
            Parsed::Command(command) => self.command(command).await.map(|()| Next::Line),
        }
    }

    async fn command(&mut self, command: ShellCommand) -> Result<(), Failure> {
        let client = self.client();
        let console = self.console;
        let topic = self.topic.as_ref().map(|topic| TopicRef::from(&topic.name));
        Subject::new(topic.as_ref(), command.key()).install();
        match command {
            ShellCommand::Add { put } => self.add(&put).await,
            ShellCommand::Get { get } => {
                let kv = self.kv()?;
                let key = key_of(&get.key)?;
                kv.refresh(&get).await?;
                match kv.get(key, &get, true).await? {
                    Some(mut download) => {
                        download.finish(client, console).await?;
                        console.text("")
                    }
                    None => Ok(()),
                }
            }
            ShellCommand::List { page } => self.kv()?.list(page).await,
            ShellCommand::Delete { deletion } if deletion.prefix => {
                let kv = self.kv()?;
                let topic = (&kv.topic).into();
                let when = self.when_to_sync();
                sync::before_write(client, console, &topic, when, self.patience).await?;
                self.has_synced = true;
                let deleted = kv.delete_all(&deletion).await?;
                if let Some(sent) = deleted.last {
                    self.last = Some((kv.topic.clone(), sent));
                }
                console.answer(&deleted.form, |_| deleted.words)
            }
            ShellCommand::Delete { deletion } => self.write(deletion_of(&deletion)?.into()).await,
            ShellCommand::Watch { watch } => self.kv()?.watch(watch).await,
            ShellCommand::History { history } => self.kv()?.history(&history).await,
            ShellCommand::Why { key } => self.kv()?.why(key_of(&key)?).await,
            ShellCommand::Post { text } => self.post(&text).await,
            ShellCommand::Read { limit } => {
                let query = ReadQuery::newest(self.topic()?, limit);
                reading::print_page(client, console, &query).await
            }
            ShellCommand::Sync { wait } => {
                let topic = Some(self.topic()?.into());
                sync::show(client, console, Purpose::Everything, topic, wait).await
            }
            ShellCommand::Topics => topics::show_all(client, console).await,
            ShellCommand::Use { topic } => self.use_topic(&topic).await,
            ShellCommand::Status => state::show_status(self.args, client, console).await,
            ShellCommand::Peers => {
                let topic = self.topic_with_members().await?;
                state::show_peers(client, console, Some(&topic)).await
            }
            ShellCommand::Info => self.info().await,
            ShellCommand::Explain => {
                let topic = self.topic_with_members().await?;
                state::show_explain(self.args, client, console, &topic).await
            }
            // `run` has ended the shell.
            ShellCommand::Exit => Ok(()),
        }
    }

    async fn add(&mut self, put: &PutArgs) -> Result<(), Failure> {
        let has_value = put.value.as_deref().is_some_and(|value| value != "-");
        // Standard input holds the lines of the shell.
        let has_file = put
            .file
            .as_deref()
            .is_some_and(|file| file != Path::new("-"));
        if !has_value && !has_file {
            return Err(no_value(words!(
                "there is no value",
                "値が指定されていません"
            )));
        }
        self.write(write_of(self.args, put).await?).await
    }

    async fn write(&mut self, write: Write) -> Result<(), Failure> {
        let kv = self.kv()?;
        // The editor of the shell owns the keyboard.
        kv.check_location(&write, false).await?;
        let when = if is_conditional(&write.entry) {
            When::UnlessAlone
        } else {
            self.when_to_sync()
        };
        self.has_synced |= kv.sync_before(&write, when, self.patience).await? != Basis::Unasked;
        let entry = kv.write(write).await?;
        let sent = Sent::Entry(entry.key.clone(), entry.revision);
        self.last = Some((kv.topic.clone(), sent));
        let file = entry.file.as_ref().map(|file| file.id);
        sending::warn_of_only_here(self.access, self.console, &kv.topic, file).await;
        kv.answer_written(&entry).await?;
        kv.warn_of_alike(&entry).await
    }

    /// When a deletion syncs first. A node that was started for the shell does so once, and keeps up from then on.
    fn when_to_sync(&self) -> When {
        if self.access.own_node().is_some() && !self.has_synced {
            When::UnlessAlone
        } else {
            When::IfBehind
        }
    }

    async fn post(&mut self, text: &str) -> Result<(), Failure> {
        let topic = self.topic()?.clone();
        let posted = self.client().post(&topic, text).await?;
        self.last = Some((topic, Sent::Post(posted.event.id())));
        sending::answer_posted(self.console, &posted, self.has_mailbox)
    }

    async fn use_topic(&mut self, topic: &str) -> Result<(), Failure> {
        let topic: TopicRef = topic.parse()?;
        let view = self.client().topic(&topic).await?;
        self.topic = Some(view.named());
        self.has_synced = false;
        self.has_mailbox = mailbox::in_use(&view).is_some();
        for warning in render::limit_warnings(&view.name, view.limits) {
            self.console.remark(&warning);
        }
        self.console.answer(&view, render::topic_intro)
    }

    async fn topic_with_members(&self) -> Result<TopicRef, Failure> {
        let topic: TopicRef = self.topic()?.into();
        if self.looks_for_members {
            state::look_for_members(self.access, self.console, Some(&topic)).await?;
        }
        Ok(topic)
    }

    /// Who one is, and where.
    async fn info(&self) -> Result<(), Failure> {
        let client = self.client();
        let topic = match &self.topic {
            Some(topic) => Some(client.topic(topic).await?),
            None => None,
        };
        let profile = client.profile();
        let form = json!({ "profile": profile, "topic": topic });
        self.console.answer(&form, |_| {
            let who = render::identity_intro(profile.author, &profile.home);
            match &topic {
                Some(topic) => format!("{who}\n{}", render::topic(topic, client.now())),
                None => format!(
                    "{who}\n{}",
                    say!(
                        "you have chosen no topic; choose one: use TOPIC",
                        "トピックが選ばれていません。use TOPIC で選びます"
                    )
                ),
            }
        })
    }

    /// Waits until somebody holds what was written, where the node ends with this.
    async fn see_off(&mut self, wait: Duration) -> Result<(), Failure> {
        let Some((topic, sent)) = self.last.take() else {
            return Ok(());
        };
        Sending::hand_over(self.access, self.console, &topic, sent, wait).await?;
        if self.access.own_node().is_none() || wait.is_zero() {
            return Ok(());
        }
        // The receipt of the last write says nothing about the earlier ones.
        let topic = (&topic).into();
        let client = self.client();
        let syncing = client.sync_after_write(&topic, Basis::Unasked, &[], self.patience);
        let handover = sync::announced(self.console, self.patience, syncing).await?;
        if handover.cut_off.is_some() {
            self.console
                .warn(&render::handed_over(&handover, client.author()));
        }
        Ok(())
    }
}

//! `kukuri topic mailbox`
//!
//! Must never contact a server before it has named it, with the warning. Must never ask a script.

use kukuri_application::{
    catalogue::problems::MailboxProblem,
    views::{MailboxView, SwitchedOnView, TopicView},
};
use kukuri_domain::{
    EntryKey, TopicRef,
    mailbox::{FileServerUrl, PROPOSAL_KEY, RelayUrl, read_proposal},
    words,
};
use kukuri_node::{
    Client, Code, Failure,
    client::mailbox::{self, FLUSH_WITHIN},
};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::{Console, aside},
    heard::CONNECTED_WITHIN,
    language::say,
    render::mailbox as lines,
};
use kukuri_wiring::{Access, Need};
use serde_json::{Value, json};

use crate::{
    args::{MailboxArgs, ProfileArgs},
    commands::{members::name_file_servers, waiting, with_client, with_node},
};

/// Runs the command.
pub(super) async fn run(args: &ProfileArgs, options: &MailboxArgs) -> Result<(), Failure> {
    let topic: TopicRef = options.topic.parse()?;
    if let Some(browser) = &options.revert {
        return revert(args, &topic, browser).await;
    }
    let added = parse_urls(&options.urls)?;
    let dropped = parse_urls(&options.drop)?;
    let adds = options.on || !added.is_empty();
    let drops = options.off || !dropped.is_empty();
    if !(adds || drops || options.accept || options.decline || options.replace || options.dismiss) {
        return with_client(args, Need::Read, async |access, console| {
            let target = Target::open(access, console, &topic).await?;
            target.show(json!({}), None).await
        })
        .await;
    }
    with_node(args, async |access, console| {
        let target = Target::open(access, console, &topic).await?;
        if adds {
            target.add(&added, options.yes).await
        } else if drops {
            target.drop_relays(&dropped).await
        } else if options.replace {
            target.replace(options.yes).await
        } else if options.dismiss {
            target.dismiss().await
        } else {
            target.answer(options.accept, options.yes).await
        }
    })
    .await
}

/// Reverts the changes of a browser. The topic may have been left, while talks still use its relays.
async fn revert(args: &ProfileArgs, topic: &TopicRef, browser: &str) -> Result<(), Failure> {
    with_node(args, async |access, console| {
        let client = access.client();
        let reverted = client.revert_mailbox(topic.clone(), browser).await?;
        let is_concerned =
            |topic: &TopicView| topic.id == reverted.topic_id || topic.talk.is_some();
        let flushing = mailbox::flush_topics(client, FLUSH_WITHIN, is_concerned);
        waiting::announced(console, waiting::for_servers(), flushing).await;
        console.answer(&json!({ "reverted": reverted }), |_| {
            lines::reverted(&reverted)
        })
    })
    .await
}

/// A topic that can have a mailbox.
struct Target<'a> {
    access: &'a Access,
    client: &'a Client,
    console: Console,
    topic: TopicRef,
    /// The mailbox when the command began.
    before: MailboxView,
}

impl<'a> Target<'a> {
    async fn open(access: &'a Access, console: Console, topic: &TopicRef) -> Result<Self, Failure> {
        let client = access.client();
        Ok(Self {
            access,
            client,
            console,
            topic: topic.clone(),
            before: client.mailbox(topic.clone()).await?,
        })
    }

    /// Adds typed relays, or without any the suggested ones.
    async fn add(&self, typed: &[RelayUrl], is_agreed: bool) -> Result<(), Failure> {
        let is_new = |url: &RelayUrl| !self.before.is_on() || !has_relay(&self.before, url);
        if typed.iter().any(is_new) {
            let consent = name_file_servers(self.client, lines::consent(typed), typed).await?;
            self.console.remark(&consent);
        } else if !self.before.is_on() {
            self.confirm_suggested(is_agreed).await?;
        }
        let adding = self
            .client
            .add_mailbox_relays(self.topic.clone(), to_texts(typed));
        self.finish_adding(adding).await
    }

    /// Replaces the relays that have failed for a week.
    async fn replace(&self, is_agreed: bool) -> Result<(), Failure> {
        // They may work again.
        self.flush().await?;
        let failing = self.client.mailbox(self.topic.clone()).await?.replaceable();
        if failing.is_empty() {
            let topic = self.client.topic(&self.topic).await?.name;
            return Err(MailboxProblem::NoRelayToReplace { topic }.into());
        }
        let mut suggested = self.client.suggested_relays().await?;
        suggested.retain(|url| !has_relay(&self.before, url));
        if !suggested.is_empty() {
            self.confirm_servers(&lines::replacement(&failing, &suggested), is_agreed)
                .await?;
        }
        self.finish_adding(self.client.replace_mailbox_relays(self.topic.clone()))
            .await
    }

    async fn dismiss(&self) -> Result<(), Failure> {
        // A node that has just started has yet to find what it warns of.
        self.flush().await?;
        self.client
            .dismiss_mailbox_warnings(self.topic.clone())
            .await?;
        self.show(json!({}), None).await
    }

    /// Waits for the trial, fills the new relays, and tells the members.
    async fn finish_adding(
        &self,
        adding: impl Future<Output = Result<SwitchedOnView, Failure>>,
    ) -> Result<(), Failure> {
        let added = waiting::announced(self.console, lines::trying(), adding).await?;
        for relay in &added.unfit {
            self.console.remark(&lines::unfit(relay));
        }
        self.flush().await?;
        let missing = self.client.mailbox(self.topic.clone()).await?.missing;
        // A talk that takes its relays from a shared topic proposes nothing.
        let has_own_relay = added.mailbox.relays.iter().any(|it| !it.is_inherited);
        let mut has_reached_member = None;
        if has_own_relay && missing.is_none_or(|missing| !missing.is_empty()) {
            has_reached_member = Some(self.reach_member().await?);
        }
        let fields = json!({ "unfit": added.unfit, "has_reached_member": has_reached_member });
        self.show(fields, has_reached_member.map(lines::proposed))
            .await
    }

    /// Names the suggested relays, and asks on a terminal whether to contact them.
    async fn confirm_suggested(&self, is_agreed: bool) -> Result<(), Failure> {
        let suggested = self.client.suggested_relays().await?;
        if suggested.is_empty() {
            // A talk may still inherit some. Otherwise the node refuses.
            return Ok(());
        }
        let suggestion = lines::suggestion(&suggested);
        let suggestion = name_file_servers(self.client, suggestion, &suggested).await?;
        if is_agreed || !has_terminal() {
            self.console.remark(&suggestion);
            return Ok(());
        }
        aside(&suggestion);
        let question = say!(
            "Switch the mailbox on? [y/N] ",
            "メールボックスをオンにしますか？ [y/N] "
        );
        if is_yes(&ask(question).await?) {
            return Ok(());
        }
        let message = words!("the mailbox stays off", "メールボックスはオフのままです");
        Err(Failure::new(Code::NotConfirmed, message))
    }

    /// Tries to give the proposal to a member, and returns whether one has it.
    async fn reach_member(&self) -> Result<bool, Failure> {
        let within = waiting::member_patience(self.access);
        let within_ms = within.as_secs() * 1_000;
        let syncing = self
            .client
            .sync_topics(Some(self.topic.clone()), within_ms, true);
        let synced = if within > CONNECTED_WITHIN {
            let line = waiting::looking_for_member(within);
            waiting::announced(self.console, line, syncing).await?
        } else {
            syncing.await?
        };
        Ok(synced.iter().any(|it| it.complete))
    }

    /// Answers for the relays that it names, and never for others that are proposed meanwhile.
    async fn answer(&self, is_accepted: bool, is_agreed: bool) -> Result<(), Failure> {
        let file_servers = self.list_file_servers_to_answer(is_accepted);
        if !file_servers.is_empty() {
            return self
                .answer_files(&file_servers, is_accepted, is_agreed)
                .await;
        }
        let seen = self.list_proposed().await?;
        if is_accepted {
            self.confirm_proposed(&seen, is_agreed).await?;
        }
        self.client
            .answer_mailbox(self.topic.clone(), is_accepted, to_texts(&seen))
            .await?;
        if !is_accepted {
            return self.show(json!({}), None).await;
        }
        self.flush().await?;
        self.show(json!({ "accepted": seen }), Some(lines::accepted(&seen)))
            .await
    }

    /// The file servers that an answer is about. There are none while a proposal is open, or if it would change nothing.
    fn list_file_servers_to_answer(&self, is_accepted: bool) -> Vec<FileServerUrl> {
        let before = &self.before;
        let files = before.files.iter().filter(|files| {
            // A script may repeat its no to a proposal.
            let is_repeated =
                !is_accepted && before.declined.is_some() && files.is_accepted.is_some();
            before.proposal.is_none() && files.is_accepted != Some(is_accepted) && !is_repeated
        });
        let servers = files.flat_map(|files| &files.servers);
        servers.map(|server| server.url.clone()).collect()
    }

    async fn answer_files(
        &self,
        servers: &[FileServerUrl],
        is_accepted: bool,
        is_agreed: bool,
    ) -> Result<(), Failure> {
        if is_accepted {
            let is_agreed = is_agreed || self.console.is_json;
            self.confirm_servers(&lines::file_consent(servers), is_agreed)
                .await?;
        }
        self.client.answer_file_servers(is_accepted).await?;
        // The answer holds for all topics, whose heads name the servers.
        let flushing = async {
            let topics = mailbox::flush_topics(self.client, FLUSH_WITHIN, |_| true).await;
            if !is_accepted && !topics.is_empty() && self.access.own_node().is_some() {
                mailbox::flush_files(self.client, &self.topic, FLUSH_WITHIN).await;
            }
        };
        waiting::announced(self.console, waiting::for_servers(), flushing).await;
        self.show(json!({}), None).await
    }

    /// The relays that an answer is about. Never empty: the node would then take whatever is proposed by then.
    async fn list_proposed(&self) -> Result<Vec<RelayUrl>, Failure> {
        let before = &self.before;
        if let Some(proposal) = before.proposal.as_ref().or(before.declined.as_ref()) {
            return Ok(proposal.relays.clone());
        }
        // The view lacks a proposal that is answered, and in use at least in part.
        let key = EntryKey::new(PROPOSAL_KEY).map_err(Failure::unexpected)?;
        let entry = self.client.entry(self.topic.clone(), key).await?;
        let value = entry.and_then(|entry| entry.value).unwrap_or_default();
        let relays = read_proposal(value.as_bytes());
        if relays.is_empty() {
            let topic = self.client.topic(&self.topic).await?.name;
            return Err(MailboxProblem::NoMailboxProposal { topic }.into());
        }
        Ok(relays)
    }

    /// Names the proposed relays, and asks on a terminal whether to use them.
    async fn confirm_proposed(&self, relays: &[RelayUrl], is_agreed: bool) -> Result<(), Failure> {
        if is_agreed || self.console.is_json || !has_terminal() {
            let consent = name_file_servers(self.client, lines::consent(relays), relays);
            self.console.remark(&consent.await?);
            return Ok(());
        }
        let servers = name_file_servers(self.client, lines::proposed_servers(relays), relays);
        self.confirm_servers(&servers.await?, false).await
    }

    /// Says which servers a mailbox gets, and asks on a terminal.
    async fn confirm_servers(&self, servers: &str, is_agreed: bool) -> Result<(), Failure> {
        if is_agreed || !has_terminal() {
            self.console.remark(servers);
            return Ok(());
        }
        aside(servers);
        let question = say!(
            "Use these servers? [y/N] ",
            "これらのサーバーを使いますか？ [y/N] "
        );
        if is_yes(&ask(question).await?) {
            return Ok(());
        }
        let message = words!(
            "the mailbox stays as it was",
            "メールボックスは変更していません"
        );
        Err(Failure::new(Code::NotConfirmed, message))
    }

    /// Drops typed relays, or without any all.
    async fn drop_relays(&self, typed: &[RelayUrl]) -> Result<(), Failure> {
        self.client
            .drop_mailbox_relays(self.topic.clone(), to_texts(typed))
            .await?;
        self.flush().await?;
        let after = self.client.mailbox(self.topic.clone()).await?;
        let urls = self.before.relays.iter().map(|relay| relay.url.clone());
        let cleared = Vec::from_iter(urls.filter(|url| !has_relay(&after, url)));
        let remark = (!cleared.is_empty()).then(|| lines::erased(&cleared));
        self.show(json!({}), remark).await
    }

    /// Waits until the parcels of the topic are written or erased, and those of the talks, which follow it.
    async fn flush(&self) -> Result<(), Failure> {
        let id = self.client.topic(&self.topic).await?.id;
        let is_concerned = |topic: &TopicView| topic.id == id || topic.talk.is_some();
        let flushing = mailbox::flush_topics(self.client, FLUSH_WITHIN, is_concerned);
        waiting::announced(self.console, waiting::for_servers(), flushing).await;
        Ok(())
    }

    /// Prints the mailbox as it is now, with further `fields` in JSON or a `last` line.
    async fn show(&self, mut fields: Value, last: Option<String>) -> Result<(), Failure> {
        let topic = self.client.topic(&self.topic).await?;
        let mailbox = topic.mailbox.as_deref().cloned().unwrap_or_default();
        if let Value::Object(own) = json!(mailbox) {
            for (name, value) in own {
                fields[name] = value;
            }
        }
        fields["topic"] = json!(topic.name);
        fields["topic_id"] = json!(topic.id);
        fields["is_on"] = json!(mailbox.is_on());
        self.console.answer(&fields, |_| {
            let page = lines::page(&topic, &mailbox, self.client.now());
            Vec::from_iter([page].into_iter().chain(last)).join("\n")
        })
    }
}

/// Reads typed URLs, so that a wrong one is refused before a node starts.
fn parse_urls(typed: &[String]) -> Result<Vec<RelayUrl>, MailboxProblem> {
    let parse = |text: &String| text.parse().map_err(|_| MailboxProblem::InvalidRelayUrl);
    typed.iter().map(parse).collect()
}

fn to_texts(relays: &[RelayUrl]) -> Vec<String> {
    relays.iter().map(RelayUrl::to_string).collect()
}

fn has_relay(mailbox: &MailboxView, url: &RelayUrl) -> bool {
    mailbox.relays.iter().any(|relay| relay.url == *url)
}

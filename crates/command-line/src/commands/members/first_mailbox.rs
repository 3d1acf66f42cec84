//! The question about the mailbox in `kukuri topic create` and `kukuri topic accept`.
//!
//! Must never contact a server without `--mailbox`, or a yes on a terminal.

use kukuri_application::views::TopicView;
use kukuri_domain::mailbox::RelayUrl;
use kukuri_node::{Client, Failure};
use kukuri_terminal::{
    asking::{ask_with_yes, has_terminal},
    console::{Console, aside},
    language::say,
    render::mailbox as lines,
};

use crate::{args::MailboxChoice, commands::waiting};

/// Returns the user's answer, from the options or from the terminal. `servers` names the servers, and says what they
/// see. Returns `None` if the command must not ask.
pub async fn choose(
    console: Console,
    choice: &MailboxChoice,
    may_ask: bool,
    servers: &str,
) -> Result<Option<bool>, Failure> {
    if choice.mailbox {
        console.remark(servers);
        return Ok(Some(true));
    }
    if choice.no_mailbox {
        return Ok(Some(false));
    }
    if !may_ask || console.is_json || !has_terminal() {
        return Ok(None);
    }
    aside(servers);
    let question = say!(
        "Use the mailbox? [Y/n] ",
        "メールボックスを使いますか？ [Y/n] "
    );
    ask_with_yes(question).await.map(Some)
}

/// Asks about the mailbox of a topic that the user has just made, and switches it on or off.
///
/// # Errors
/// If the user wants a mailbox, and no server works.
pub async fn after_creating(
    client: &Client,
    console: Console,
    choice: &MailboxChoice,
    may_ask: bool,
    topic: &TopicView,
) -> Result<(), Failure> {
    let suggested = client.suggested_relays().await?;
    let topic = topic.named();
    let answer = if suggested.is_empty() {
        // There is no server to name or to ask about. The node refuses `--mailbox`, and says why.
        (choice.mailbox || choice.no_mailbox).then_some(choice.mailbox)
    } else {
        let servers = name_file_servers(client, lines::suggestion(&suggested), &suggested).await?;
        choose(console, choice, may_ask, &servers).await?
    };
    match answer {
        None => return Ok(()),
        Some(false) => {
            return client
                .drop_mailbox_relays(&topic, Vec::new())
                .await
                .map(drop);
        }
        Some(true) => {}
    }
    let adding = client.add_mailbox_relays(&topic, Vec::new());
    match waiting::announced(console, lines::trying(), adding).await {
        Ok(added) => {
            for relay in &added.unfit {
                console.remark(&lines::unfit(relay));
            }
            Ok(())
        }
        Err(failure) => {
            console.remark(&lines::stays_off(&topic.name));
            Err(failure)
        }
    }
}

/// Stores a newcomer's answer about the `relays` that her invite names.
pub async fn after_accepting(
    client: &Client,
    topic: &TopicView,
    relays: &[RelayUrl],
    answer: Option<bool>,
) -> Result<(), Failure> {
    let relays = Vec::from_iter(relays.iter().map(RelayUrl::to_string));
    match answer {
        Some(true) if !relays.is_empty() => client
            .answer_mailbox(&topic.named(), true, relays)
            .await
            .map(drop),
        Some(false) => client
            .drop_mailbox_relays(&topic.named(), Vec::new())
            .await
            .map(drop),
        _ => Ok(()),
    }
}

/// Appends to a question about these relays the file servers that its yes covers too.
pub async fn name_file_servers(
    client: &Client,
    question: String,
    relays: &[RelayUrl],
) -> Result<String, Failure> {
    let relays = Vec::from_iter(relays.iter().map(RelayUrl::to_string));
    let servers = client.suggested_file_servers(relays).await?;
    Ok(lines::with_file_servers(question, &servers))
}

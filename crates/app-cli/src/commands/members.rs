//! The commands of `kukuri topic` that are about private topics.
//!
//! Must never print a ticket anywhere but where it was asked for.

pub(super) mod secrets;

use std::{path::Path, slice::from_ref, time::Duration};

use kukuri_application::{
    catalogue::problems::MemberRemedy,
    views::{AuthorView, MemberView, Standing, TicketView, TopicEvent, TopicView},
};
use kukuri_domain::{AuthorId, EventId, EventRef, TopicName, TopicRef, UnixMs, roster::Ticket};
use kukuri_node::{Client, Code, Failure, home::in_home_folder};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    console::Console,
    language::say,
    references::author_of,
    render, text,
};
use kukuri_wiring::{Access, Need, secret_file, user_file};
use secrets::{new_file, read_owner_key, read_ticket, write_new};
use serde_json::json;
use tokio::time::{Instant, timeout_at};

use super::{waiting, with_client};
use crate::{
    access::home_of,
    args::{AcceptArgs, InviteArgs, OwnerArgs, ProfileArgs, RemoveArgs},
};

/// How often it is looked at what no event tells: whether a member holds the same.
const LOOK_EVERY: Duration = Duration::from_millis(200);

/// Does something with a private topic, by a node that has joined its topics. A name that is none is
/// refused before a node starts.
pub(super) async fn with_topic<F>(args: &ProfileArgs, topic: &str, work: F) -> Result<(), Failure>
where
    F: AsyncFnOnce(&Access, Console, &TopicRef) -> Result<(), Failure>,
{
    let topic: TopicRef = topic.parse()?;
    with_client(args, Need::Node, async |access, console| {
        if let Some(node) = access.own_node() {
            node.join_noted_topics().await?;
        }
        work(access, console, &topic).await
    })
    .await
}

/// `kukuri topic create`
pub(super) async fn create(
    args: &ProfileArgs,
    name: &str,
    is_private: bool,
    local_name: Option<TopicName>,
) -> Result<(), Failure> {
    let name: TopicName = name.parse()?;
    if !is_private {
        let message = "a public topic need not be made: it is there as soon as somebody joins it";
        return Err(Failure::new(Code::Usage, message).hint(
            "add --private for one that only invited people join; a public one needs only its name",
        ));
    }
    with_client(args, Need::Node, async |access, console| {
        let asked = local_name.clone().unwrap_or_else(|| name.clone());
        let topic = access.client().create_as(name, local_name).await?;
        remark_on_number(console, &asked, &topic);
        console.answer(&topic, render::created)
    })
    .await
}

/// `kukuri topic create --from`
pub(super) async fn create_from(
    args: &ProfileArgs,
    name: &str,
    from: &str,
    without: &[String],
    local_name: Option<TopicName>,
) -> Result<(), Failure> {
    let name: TopicName = name.parse()?;
    with_topic(args, from, async |access, console, from| {
        let client = access.client();
        let mut left_out = Vec::new();
        for who in without {
            left_out.push(author_of(client, who).await?.pubkey);
        }
        waiting::until_connected(access, console, from).await;
        let asked = local_name.clone().unwrap_or_else(|| name.clone());
        let founded = client.create_from(name, from, left_out, local_name).await?;
        remark_on_number(console, &asked, &founded.topic);
        let render = console.render(client.author());
        console.answer(&founded, |founded| render.founded(founded))
    })
    .await
}

/// Says so if a new topic did not get the name that was `asked` for.
fn remark_on_number(console: Console, asked: &TopicName, topic: &TopicView) {
    if topic.name != *asked {
        console.remark(&render::names::numbered(asked, &topic.name));
    }
}

/// `kukuri topic invite`
pub(super) async fn invite(args: &ProfileArgs, options: &InviteArgs) -> Result<(), Failure> {
    let out = new_file(options.out.as_deref())?;
    with_topic(args, &options.topic, async |access, console, topic| {
        let client = access.client();
        let expires_at = options.expires.0.map(|ms| UnixMs(client.now().0 + ms));
        let made = client.invite(topic, options.once, expires_at).await?;
        waiting::until_heard(access, console, from_ref(topic)).await;
        console.remark(&render::ticket_intro(&made, client.now()));
        if options.qr {
            kukuri_terminal::console::aside(&kukuri_terminal::qr::code(&made.ticket)?);
        }
        match out {
            Some(out) => {
                write_new(&out, &made.ticket)?;
                let told = json!({ "id": made.id, "once": made.once, "expires_at": json_time(&made), "words": made.words, "file": out });
                console.answer(&told, |_| {
                    say!("the ticket is in {file}", file = out.display())
                })
            }
            None => console.answer(&made, |made| made.ticket.clone()),
        }
    })
    .await
}

/// As the ticket has it in JSON.
fn json_time(made: &TicketView) -> serde_json::Value {
    json!(made)["expires_at"].take()
}

/// `kukuri topic accept`
pub(super) async fn accept(
    args: &ProfileArgs,
    options: &AcceptArgs,
    local_name: Option<TopicName>,
) -> Result<(), Failure> {
    let text = read_ticket(options.from.as_deref())?;
    // Whether it is on loopback the node knows; here it is only shown.
    let ticket = Ticket::parse(&text, true)?;
    with_client(args, Need::Node, async |access, console| {
        let client = access.client();
        confirm(client, &text, options.yes).await?;
        let id = TopicRef::IdPrefix(ticket.group.local_id().to_string());
        let known = client.topic(&id).await;
        let is_new = known.is_err_and(|failure| failure.code == Code::NotJoined);
        let asked = local_name.clone().unwrap_or_else(|| ticket.name.clone());
        let topic = client.accept_as(&text, local_name).await?;
        if is_new {
            remark_on_number(console, &asked, &topic);
        }
        let wait = Duration::from_secs(options.wait);
        let view = wait_to_be_let_in(client, &id, console, wait).await?;
        if let Some(refusal) = view.standing.and_then(Failure::of_standing) {
            // A topic that the profile had before keeps its posts and keys.
            if is_new {
                client.leave(&id).await?;
            }
            return Err(refusal);
        }
        let members = client.members(&id).await?.members;
        let own = console.render(client.author());
        console.answer(&view, |view| own.entered(view, &members))
    })
    .await
}

async fn confirm(client: &Client, ticket: &str, is_agreed: bool) -> Result<(), Failure> {
    if is_agreed {
        return Ok(());
    }
    if !has_terminal() {
        return Err(
            Failure::new(Code::Usage, "kukuri cannot ask here whether to join")
                .hint("add --yes if you trust the ticket"),
        );
    }
    let shown = render::ticket(&client.preview_ticket(ticket).await?, client.now());
    let answer = ask(format!("{shown}\n{}", say!("Join? [y/N] "))).await?;
    match is_yes(&answer) {
        true => Ok(()),
        false => Err(Failure::new(Code::Refused, "you did not join")),
    }
}

/// Waits until a member lets this device in and the topic can be read, or refuses it.
async fn wait_to_be_let_in(
    client: &Client,
    topic: &TopicRef,
    console: Console,
    wait: Duration,
) -> Result<TopicView, Failure> {
    let mut events = client.subscribe(topic).await?;
    let deadline = Instant::now() + wait;
    let mut is_told = false;
    loop {
        let view = client.topic(topic).await?;
        let standing = view.standing.unwrap_or(Standing::In);
        if Failure::of_standing(standing).is_some() {
            return Ok(view);
        }
        // Then this device has what the members hold, and they know who came.
        if standing == Standing::In && view.complete_with > Some(0) {
            return Ok(view);
        }
        if !std::mem::replace(&mut is_told, true) {
            console.remark(&waiting::asking_to_be_let_in());
        }
        let changed = async {
            while let Some(event) = events.next().await {
                if matches!(
                    event,
                    TopicEvent::Standing { .. }
                        | TopicEvent::State { .. }
                        | TopicEvent::PeerJoined { .. }
                        | TopicEvent::Fetched { .. }
                        | TopicEvent::Resync
                ) {
                    break;
                }
            }
        };
        let look = deadline.min(Instant::now() + LOOK_EVERY);
        if timeout_at(look, changed).await.is_err() && look == deadline {
            return match standing {
                // Its members may all be away.
                Standing::In => Ok(view),
                _ => Err(Failure::new(
                    Code::Network,
                    format!("no member of #{} has answered yet", view.name),
                )
                .hint("keep your node running, it goes on asking: kukuri up")),
            };
        }
    }
}

/// `kukuri topic invites`
pub(super) async fn invites(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let invites = client.invites(topic).await?;
        let render = console.render(client.author());
        let shown = json!({ "invites": invites });
        console.answer(&shown, |_| render.invites(&invites, client.now()))
    })
    .await
}

/// `kukuri topic invites revoke`
pub(super) async fn revoke(args: &ProfileArgs, topic: &str, invite: &str) -> Result<(), Failure> {
    let invite = match invite {
        "all" => None,
        id => Some(statement_ref(id)?),
    };
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let open = client.invites(topic).await?;
        let meant = match invite {
            None => None,
            Some(id) => Some(one_of(open.iter().map(|invite| invite.id), id, "invite")?),
        };
        let revoked = client.revoke(topic, meant, None);
        waiting::announced(console, waiting::comparing_logs(), revoked).await?;
        waiting::until_heard(access, console, from_ref(topic)).await;
        let closed = meant.map_or(open.len(), |_| 1);
        console.answer(&json!({ "closed": closed }), |_| {
            say!("closed: {n}; nobody can join by them", n = closed)
        })
    })
    .await
}

/// `kukuri topic members`
pub(super) async fn members(args: &ProfileArgs, name: &str) -> Result<(), Failure> {
    with_topic(args, name, async |access, console, topic| {
        let client = access.client();
        let members = client.members(topic).await?;
        let render = console.render(client.author());
        console.answer(&members, |view| render.members(&view.members, client.now()))?;
        for warning in &members.warnings {
            console.remark(&render.member_warning(warning));
        }
        // Everybody else has no such key, and two people need no admin.
        let is_talk = client.topic(topic).await?.talk.is_some();
        if !is_talk && client.owner_key(topic).await.is_ok() {
            for advice in render.advice_for_owner(name, &members.members) {
                console.remark(&advice);
            }
        }
        Ok(())
    })
    .await
}

/// `kukuri topic remove`
pub(super) async fn remove(args: &ProfileArgs, options: &RemoveArgs) -> Result<(), Failure> {
    let since = options.since.as_deref().map(statement_ref).transpose()?;
    with_topic(args, &options.topic, async |access, console, topic| {
        let client = access.client();
        let person = member_of(client, topic, &options.person).await?;
        let since = match since {
            None => None,
            Some(id) => {
                let log = client.topic_log(topic).await?.log;
                Some(one_of(log.iter().map(|entry| entry.id), id, "line")?)
            }
        };
        let who = shown(&person);
        if !options.yes {
            if !has_terminal() {
                let message = format!("kukuri cannot ask here whether to remove {who}");
                return Err(Failure::new(Code::Usage, message).hint("add --yes to remove them"));
            }
            let question = say!(
                "Remove {who} from {topic}? They keep what they have read. [y/N] ",
                who = who,
                topic = topic
            );
            if !is_yes(&ask(question).await?) {
                return Err(Failure::new(Code::Refused, "nobody was removed"));
            }
        }
        let removed = client.remove_member(topic, person.pubkey, since);
        waiting::announced(console, waiting::comparing_logs(), removed).await?;
        waiting::until_heard(access, console, from_ref(topic)).await;
        console.answer(&json!({ "removed": person }), |_| {
            say!(
                "{who} is removed; all invites are closed, and the others get a new secret",
                who = who
            )
        })
    })
    .await
}

/// `kukuri topic admin add`
pub(super) async fn name_admin(
    args: &ProfileArgs,
    topic: &str,
    person: &str,
) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let person = member_of(client, topic, person).await?;
        client.name_admin(topic, person.pubkey).await?;
        waiting::until_heard(access, console, from_ref(topic)).await;
        console.answer(&json!({ "admin": person }), |_| {
            say!(
                "{who} can invite and remove people now",
                who = shown(&person)
            )
        })
    })
    .await
}

/// `kukuri topic owner`. The key is deleted here only after it was read back from the file.
pub(super) async fn owner(args: &ProfileArgs, options: &OwnerArgs) -> Result<(), Failure> {
    let file = options.to.as_deref().or(options.from.as_deref());
    let file = in_home_folder(file.unwrap_or(Path::new("")));
    let key = match options.from {
        Some(_) => Some(read_owner_key(&file)?),
        None => None,
    };
    with_topic(args, &options.topic, async |access, console, topic| {
        let client = access.client();
        if let Some(key) = key {
            let was_in = client.members(topic).await.is_ok();
            client.take_owner_key(topic, &key).await?;
            if !was_in {
                console.remark(&say!(
                    "You joined by the owner key. Keep your node running until a member is online: kukuri up"
                ));
                waiting::until_connected(access, console, topic).await;
            }
        } else if options.copy {
            secret_file::copy_owner_key(client, topic, &file).await?;
            if user_file::is_standard_output(user_file::dash_as_output(&file)) {
                // The key is the answer.
                return Ok(());
            }
        } else {
            secret_file::move_owner_key(client, &home_of(args)?, topic, &file).await?;
        }
        let is_here = options.copy || options.from.is_some();
        console.answer(
            &json!({ "file": file, "is_here": is_here }),
            |_| match is_here {
                true => say!(
                    "the owner key is on this device and in {file}",
                    file = file.display()
                ),
                false => say!(
                    "the owner key is in {file} and not on this device any more",
                    file = file.display()
                ),
            },
        )
    })
    .await
}

/// `kukuri topic rotate`
pub(super) async fn rotate(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        access.client().rotate(topic).await?;
        waiting::until_heard(access, console, from_ref(topic)).await;
        console.answer(&json!({ "rotated": true }), |_| {
            say!("{topic} has a new secret", topic = topic)
        })
    })
    .await
}

/// `kukuri topic log`
pub(super) async fn log(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let log = client.topic_log(topic).await?;
        let render = console.render(client.author());
        console.answer(&log, |view| render.membership_log(&view.log))
    })
    .await
}

fn statement_ref(text: &str) -> Result<EventRef, Failure> {
    text.parse().map_err(|error| {
        let message = format!("'{text}' is no id: {error}");
        Failure::new(Code::Usage, message).hint("give at least the first 8 digits that are shown")
    })
}

/// The one that is meant.
fn one_of(
    ids: impl Iterator<Item = EventId>,
    meant: EventRef,
    what: &str,
) -> Result<EventId, Failure> {
    let range = meant.ids();
    let found: Vec<EventId> = ids.filter(|id| range.contains(id)).collect();
    match found[..] {
        [id] => Ok(id),
        [] => Err(Failure::new(
            Code::NotFound,
            format!("there is no {what} {meant}"),
        )),
        _ => Err(Failure::new(
            Code::Ambiguous,
            format!("{meant} fits more than one {what}"),
        )
        .hint("give more digits")),
    }
}

/// The member who is meant by a name, by the begin of a key, or by a whole one.
async fn member_of(client: &Client, topic: &TopicRef, who: &str) -> Result<AuthorView, Failure> {
    let members = client.members(topic).await?.members;
    let who = who.trim();
    let is_meant = |member: &MemberView| {
        let author = &member.author;
        let digits = who.to_ascii_lowercase();
        let by_digits = digits.len() >= 8 && author.pubkey.to_string().starts_with(&digits);
        let name = author.name.as_ref().map(|name| name.trim().to_lowercase());
        by_digits
            || name == Some(who.to_lowercase())
            || AuthorId::parse(who).is_ok_and(|key| key == author.pubkey)
            || (author.pubkey == client.author() && (who == "you" || who == say!("you")))
    };
    let mut meant = members.into_iter().filter(is_meant);
    match (meant.next(), meant.next()) {
        (Some(member), None) => Ok(member.author),
        (Some(_), Some(_)) => {
            let message = format!("'{}' fits more than one member", text::one_line(who));
            Err(Failure::new(Code::Ambiguous, message).hint("give the first digits of the key"))
        }
        _ => {
            let message = format!("'{}' is not in {topic}", text::one_line(who));
            Err(Failure::new(Code::NotFound, message).remedy(MemberRemedy::ListMembers))
        }
    }
}

fn shown(author: &AuthorView) -> String {
    match &author.name {
        Some(name) => text::one_line(name),
        None => author.pubkey.short(),
    }
}

//! The commands of `kukuri topic` that are about private topics.
//!
//! Must never print a ticket anywhere but where it was asked for.

mod admission;
mod first_mailbox;

pub(super) use first_mailbox::name_file_servers;
pub(super) mod invites;
pub(super) mod moves;
pub(super) mod new_keys;
pub(super) mod secrets;

use std::{path::Path, time::Duration};

use kukuri_application::{
    catalogue::{Words, problems::MemberRemedy},
    views::{
        AuthorView, MemberWarning, MembersView, RecreatedTopic, Standing, TicketPreview, TopicView,
    },
};
use kukuri_domain::{
    AuthorId, EventId, EventRef, TopicName, TopicRef, roster::Ticket, topic::Visibility, words,
};
use kukuri_node::{Client, Code, Failure, client::mailbox, home::in_home_folder};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes},
    coming_back,
    console::Console,
    heard::Heard,
    language::say,
    references::{author_of, parse_id},
    render::{self, Seen},
    text,
};
use kukuri_wiring::{Access, Need, Reason, owner_key_file::KeyFile, user_file};
use moves::Consent;
use secrets::{read_owner_key, read_ticket};
use serde_json::json;

use super::{backup::automatic, waiting, with_client, with_node};
use crate::{
    access::{home_of, place_of},
    args::{AcceptArgs, MailboxChoice, OwnerArgs, ProfileArgs, RemoveArgs},
};

/// How long a removal waits for the events that this device has missed while no node ran.
const SYNC_BEFORE_REMOVAL: Duration = Duration::from_secs(5);

/// Does something with a private topic, by a node that has joined its topics. A name that is none is
/// refused before a node starts.
pub(super) async fn with_topic<F>(args: &ProfileArgs, topic: &str, work: F) -> Result<(), Failure>
where
    F: AsyncFnOnce(&Access, Console, &TopicRef) -> Result<(), Failure>,
{
    let topic: TopicRef = topic.parse()?;
    with_node(args, async |access, console| {
        work(access, console, &topic).await
    })
    .await
}

/// `kukuri topic create`
pub(super) async fn create(
    args: &ProfileArgs,
    name: &str,
    local_name: Option<TopicName>,
    mailbox: &MailboxChoice,
) -> Result<(), Failure> {
    let spelling = Some(name);
    let name = name.parse::<TopicName>()?;
    with_client(args, Need::Node, async |access, console| {
        let client = access.client();
        let earlier = client.topics().await?;
        let topic = client.create_as(name, local_name, spelling).await?;
        let switched = first_mailbox::after_creating(client, console, mailbox, true, &topic).await;
        console.answer(&client.topic(&topic.named()).await?, render::created)?;
        if earlier.iter().all(|it| it.visibility == Visibility::Public) {
            console.remark(&render::unreviewed());
        }
        switched
    })
    .await
}

/// `kukuri topic create --if-missing`
pub(super) async fn create_if_missing(
    args: &ProfileArgs,
    name: &str,
    local_name: Option<TopicName>,
    mailbox: &MailboxChoice,
) -> Result<(), Failure> {
    let spelling = Some(name);
    let name = name.parse::<TopicName>()?;
    // A node lists only the topics that it has started.
    with_node(args, async |access, console| {
        let client = access.client();
        let (topic, is_new) = client.create_if_missing(name, local_name, spelling).await?;
        if is_new {
            first_mailbox::after_creating(client, console, mailbox, false, &topic).await?;
        }
        let mut answer = json!(topic);
        answer["created"] = json!(is_new);
        console.answer(&answer, |_| {
            if is_new {
                return console
                    .with_advice(render::created(&topic), &render::how_to_invite(&topic));
            }
            say!(
                "you have the private topic #{name} already; nothing was changed",
                "非公開トピック #{name} はすでにあります。何も変更していません",
                name = topic.name
            )
        })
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
    mut through_public: bool,
    mailbox: &MailboxChoice,
) -> Result<(), Failure> {
    let spelling = Some(name);
    let name = name.parse::<TopicName>()?;
    with_topic(args, from, async |access, console, from| {
        let client = access.client();
        let mut left_out = Vec::new();
        for who in without {
            left_out.push(author_of(client, who).await?.pubkey);
        }
        waiting::until_connected(access, console, from).await;
        let create = async |through_public| {
            let created = client.create_from_with(
                name.clone(),
                from,
                left_out.clone(),
                local_name.clone(),
                spelling,
                through_public,
            );
            created.await
        };
        let founded = super::talks::ask_before_public(&mut through_public, create).await?;
        let switched =
            first_mailbox::after_creating(client, console, mailbox, true, &founded.topic).await;
        let held = super::talks::list_waiting(client, Some(founded.topic.id)).await;
        waiting::until_own_device_has(access, console, (&founded.topic.named()).into()).await;
        let render = console.render(client.author());
        console.answer(&founded, |founded| {
            console.with_advice(
                render.founded(founded, &held),
                &render::how_to_invite(&founded.topic),
            )
        })?;
        switched
    })
    .await
}

/// Says so if a new topic did not get the name that was `asked` for.
fn remark_on_number(console: Console, asked: &TopicName, topic: &TopicView) {
    if topic.name != *asked {
        console.remark(&render::names::numbered(asked, &topic.name));
    }
}

/// `kukuri topic accept`
pub(super) async fn accept(
    args: &ProfileArgs,
    options: &AcceptArgs,
    local_name: Option<TopicName>,
) -> Result<(), Failure> {
    let text = read_ticket(options.from.as_deref(), &say!("invite", "招待"))?;
    // Whether it is on loopback the node knows; here it is only shown.
    let ticket = Ticket::parse(&text, true)?;
    with_node(args, async |access, console| {
        let client = access.client();
        let preview = client.preview_ticket(text.as_str()).await?;
        if preview.is_cut {
            console.warn(&render::joining::cut_invite());
        }
        let agreed_old = confirm(client, &preview, options.yes).await?;
        let id = TopicRef::IdPrefix(ticket.group.local_id().to_string());
        let known = client.topic(&id).await;
        let was_in = known
            .as_ref()
            .is_ok_and(|known| known.standing == Some(Standing::In));
        let is_new = known
            .as_ref()
            .is_err_and(|failure| failure.code == Code::NotJoined);
        let asked = local_name.clone().unwrap_or_else(|| ticket.name.clone());
        let relays = &preview.relays;
        let has_answered = known.as_ref().is_ok_and(|it| mailbox::in_use(it).is_some());
        let uses_mailbox = if has_answered || relays.is_empty() {
            (options.mailbox.no_mailbox && !was_in).then_some(false)
        } else {
            let servers = render::mailbox::consent(relays);
            let servers = first_mailbox::name_file_servers(client, servers, relays).await?;
            first_mailbox::choose(console, &options.mailbox, !options.yes, &servers).await?
        };
        let topic = client.accept_as(&text, local_name).await?;
        if was_in && topic.standing == Some(Standing::In) {
            return console.answer(&topic, |topic| {
                say!(
                    "you are in #{topic} already",
                    "#{topic} にはすでに参加しています",
                    topic = topic.name
                )
            });
        }
        first_mailbox::after_accepting(client, &topic, relays, uses_mailbox).await?;
        let view = admission::wait_to_be_let_in(client, &id, console, options.wait).await;
        // The question whether to move says more about the name.
        if is_new && !view.as_ref().is_ok_and(|view| view.replaces.is_some()) {
            remark_on_number(console, &asked, &topic);
        }
        let offered_old = view.as_ref().ok().and_then(|view| view.replaces.as_ref());
        let standing = view.as_ref().ok().and_then(|view| view.standing);
        if let Some(old) = &agreed_old
            && offered_old.is_none()
            && standing.and_then(Failure::of_standing).is_none()
        {
            let from = TopicRef::IdPrefix(old.topic_id.to_string());
            client.agree_to_move(&id, from).await?;
            console.remark(&render::moves_when_offered(&old.topic));
        }
        let is_agreed = offered_old
            .zip(agreed_old)
            .is_some_and(|(offered, agreed)| offered.topic_id == agreed.topic_id);
        let consent = if is_agreed {
            Consent::Given
        } else if options.yes {
            Consent::NotAsked
        } else {
            Consent::Ask
        };
        let view = view?;
        if let Some(refusal) = view.standing.and_then(Failure::of_standing) {
            // A topic that the profile had before keeps its posts and keys.
            if is_new {
                client.leave(&id).await?;
            }
            return Err(refusal);
        }
        let members = client.members(&id).await?.members;
        let own = console.render(client.author());
        match moves::offer_move(access, console, &view, consent).await? {
            Some(moved) => console.answer(&moved, |moved| {
                format!(
                    "{}\n{}",
                    own.entered(moved, &members),
                    moves::describe(&own, moved)
                )
            }),
            None => console.answer(&view, |view| own.entered(view, &members)),
        }
    })
    .await
}

/// Asks whether to join. Returns the topic from which the user has agreed to move as well.
///
/// `--yes` only joins, because scripts run `topic move` after it.
async fn confirm(
    client: &Client,
    preview: &TicketPreview,
    is_agreed: bool,
) -> Result<Option<RecreatedTopic>, Failure> {
    if is_agreed {
        return Ok(None);
    }
    if !has_terminal() {
        return Err(Failure::new(
            Code::Usage,
            words!(
                "kukuri cannot ask here whether to join",
                "ここでは、参加してよいか確認できません"
            ),
        )
        .hint(
            "add --yes if you trust the invite",
            "招待を信頼できるなら、--yes を付けてください",
        ));
    }
    let question = match &preview.replaces {
        Some(old) => render::join_and_move(&preview.inviter, &old.topic),
        None => say!("Join? [y/N] ", "参加しますか? [y/N] "),
    };
    let shown = render::ticket(preview, client.now());
    if is_yes(&ask(format!("{shown}\n{question}")).await?) {
        Ok(preview.replaces.clone())
    } else {
        let message = words!("you did not join", "参加を取りやめました");
        Err(Failure::new(Code::Refused, message))
    }
}

/// `kukuri topic members`
pub(super) async fn members(args: &ProfileArgs, name: &str) -> Result<(), Failure> {
    with_topic(args, name, async |access, console, topic| {
        let client = access.client();
        if client.readable_topic(topic).await?.founder.is_some() {
            return super::community::members(client, console, topic).await;
        }
        let members = client.members(topic).await?;
        let mut render = console.render(client.author());
        render.seen = Seen::of_namesakes(list_people(&members));
        console.answer(&members, |view| render.members(view, client.now()))?;
        for person in &members.locked_out {
            console.remark(&render::locked_out(&render.seen.tell_apart(person)));
        }
        if members.left.len() > members.locked_out.len() {
            console.advise(&say!(
                "Somebody who has left can return with a backup. An admin ends that: kukuri topic remove TOPIC PERSON",
                "退出した人は、バックアップを使って戻れることがあります。管理者が外すと戻れなくなります: kukuri topic remove トピック 相手"
            ));
        }
        for warning in members.loss_warnings.iter().chain(&members.warnings) {
            console.remark(&render.member_warning(warning));
        }
        let view = client.readable_topic(topic).await?;
        let checklist = client.own_devices().await?.checklist;
        for mut device in checklist.still_in.into_iter().filter(|device| device.topic_id == view.id) {
            device.person = render.seen.tell_apart(&device.person);
            console.remark(&render::still_in(&device));
        }
        for mut dispute in checklist.disputes.into_iter().filter(|dispute| dispute.topic_id == view.id) {
            dispute.person = render.seen.tell_apart(&dispute.person);
            console.remark(&render::dispute(&dispute));
        }
        // Everybody else has no such key, two people need no admin, and a shared secret gives the key again.
        if view.talk.is_none() && !view.has_shared_secret && view.standing != Some(Standing::Left) && client.owner_key(topic).await.is_ok() {
            let is_backed_up = automatic::is_on(&place_of(args)?);
            for advice in render.advice_for_owner(&view.name, &members.members, is_backed_up) {
                console.remark(&advice);
            }
        }
        Ok(())
    })
    .await
}

/// `kukuri topic members --all-clear`
pub(super) async fn give_all_clear(
    args: &ProfileArgs,
    topic: &str,
    code: &str,
) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        access.client().give_all_clear(topic, code).await?;
        console.answer(&json!({ "all_clear": true }), |_| {
            say!("the warning has ended", "警告を解除しました")
        })
    })
    .await
}

/// `kukuri topic remove`
pub(super) async fn remove(args: &ProfileArgs, options: &RemoveArgs) -> Result<(), Failure> {
    let since = options.since.as_deref().map(parse_id).transpose()?;
    with_topic(args, &options.topic, async |access, console, topic| {
        let client = access.client();
        // The members of a topic that was left can be read, but not removed.
        let has_shared_secret = client.topic(topic).await?.has_shared_secret;
        let view = client.members(topic).await?;
        let person = person_among(client, list_people(&view).cloned(), topic, &options.person)?;
        let since = match since {
            None => None,
            Some(id) => {
                let log = client.topic_log(topic).await?.log;
                let ids = log.iter().map(|entry| entry.id);
                Some(one_of(ids, id, words!("line", "記録"))?)
            }
        };
        let who = shown_among(&person, &view);
        if has_shared_secret {
            console.warn(&say!(
                "{who} can come back at any time with the shared secret. To shut a machine out, make the others leave and join with a new secret",
                "{who} は共有シークレットを使っていつでも戻れます。締め出すには、ほかのマシンで退出し、新しいシークレットで参加し直してください",
                who = who
            ));
        }
        if !options.yes {
            if !has_terminal() {
                let message = words!(
                    "kukuri cannot ask here whether to remove {who}",
                    "ここでは、{who} を外してよいか確認できません"
                );
                return Err(Failure::new(Code::Usage, message).hint(
                    "add --yes to remove them",
                    "外すには --yes を付けてください",
                ));
            }
            let question = say!(
                "Remove {who} from {topic}? They keep what they have read. [y/N] ",
                "{topic} から {who} を外しますか? 読んだものは相手に残ります。[y/N] ",
                who = who,
                topic = topic
            );
            if !is_yes(&ask(question).await?) {
                let message = words!("nobody was removed", "誰も外していません");
                return Err(Failure::new(Code::Refused, message));
            }
        }
        // What the person wrote before now would be undone if it arrived after the removal, so fetch it first.
        let mut is_unsynced = false;
        if access.own_node().is_some() {
            // A sync that fails must not keep anybody from being removed.
            let met = super::sync::events(client, console, topic.clone(), SYNC_BEFORE_REMOVAL).await;
            is_unsynced = !met.unwrap_or(false);
        }
        let removed = client.remove_member(topic, person.pubkey, since);
        waiting::announced(console, waiting::comparing_logs(), removed).await?;
        if is_unsynced {
            console.remark(&say!(
                "kukuri could not sync before the removal. If {who} has changed values since the last sync, those changes will be undone when they arrive; kukuri kv history still shows them",
                "外す前に同期できませんでした。前回の同期のあとに {who} が値を変更していた場合、その変更は届いた時点で元に戻されます。変更の内容は kukuri kv history で確認できます",
                who = who
            ));
        }
        let heard = waiting::heard(access, console, topic).await;
        let answer = waiting::with_heard(json!({ "removed": person }), &heard);
        console.answer(&answer, |_| {
            heard.below(if heard.is_pending() {
                say!(
                    "{who} is removed on this device, but still gets messages from members who have not heard of it",
                    "このデバイスでは {who} を外しました。まだ知らないメンバーからは、引き続きメッセージが届きます",
                    who = who
                )
            } else {
                say!(
                    "{who} is removed; all invites are revoked, and the others get a new secret",
                    "{who} を外しました。招待はすべて取り消され、ほかのメンバーに新しい秘密が渡ります",
                    who = who
                )
            })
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
        let view = client.members(topic).await?;
        let people = view.members.iter().map(|member| member.author.clone());
        let person = person_among(client, people, topic, person)?;
        client.name_admin(topic, person.pubkey).await?;
        waiting::until_other_is_connected(access, console, topic).await;
        console.answer(&json!({ "admin": person }), |_| {
            say!(
                "{who} can invite and remove people now",
                "{who} は人を招待し外せるようになりました",
                who = shown_among(&person, &view)
            )
        })
    })
    .await
}

/// `kukuri topic owner`. The key is deleted here only after it was read back from the file.
pub(super) async fn owner(args: &ProfileArgs, options: &OwnerArgs) -> Result<(), Failure> {
    let file = options.to.as_deref().or(options.from.as_deref());
    let file = in_home_folder(file.unwrap_or(Path::new("")));
    let home = home_of(args)?;
    let passphrase_file = options.passphrase_file.as_deref();
    let console = Console::of_process(args.json);
    let source = crate::person::passphrase_from(console, passphrase_file, &file, Reason::OwnerKey);
    let key_file = KeyFile::new(file.clone(), home.clone(), source);
    let key = match options.from {
        Some(_) => Some(key_file.open(&read_owner_key(&file)?).await?.encode()),
        None => None,
    };
    with_topic(args, &options.topic, async |access, console, topic| {
        let client = access.client();
        if let Some(key) = key {
            let was_in = client.topic(topic).await.is_ok_and(|view| view.standing.is_some());
            client.take_owner_key(topic, &key).await?;
            if !was_in {
                console.remark(&say!(
                    "You joined by the owner key. Keep your node running until a member is online: kukuri up",
                    "所有者の鍵で参加しました。メンバーがオンラインになるまでノードを動かしておいてください: kukuri up"
                ));
                waiting::until_connected(access, console, topic).await;
            }
        } else if options.copy {
            client.copy_owner_key(topic, &key_file).await?;
            if user_file::is_standard_output(user_file::dash_as_output(&file)) {
                // The key is the answer.
                return Ok(());
            }
        } else {
            client.move_owner_key(topic, &key_file).await?;
            if home.last_backup().is_some() {
                console.remark(&say!(
                    "Older backups of this device still hold the owner key.",
                    "このデバイスの以前のバックアップには、所有者の鍵が残っています。"
                ));
            }
        }
        let is_here = options.copy || options.from.is_some();
        console.answer(
            &json!({ "file": file, "is_here": is_here }),
            |_| if is_here {
                say!(
                    "the owner key is on this device and in {file}",
                    "所有者の鍵はこのデバイスと {file} にあります",
                    file = file.display()
                )
            } else {
                say!(
                    "the owner key is in {file} and not on this device any more",
                    "所有者の鍵は {file} に移り、このデバイスにはもうありません",
                    file = file.display()
                )
            },
        )
    })
    .await
}

/// `kukuri topic owner --return`
pub(super) async fn return_as_owner(
    args: &ProfileArgs,
    topic: &str,
    alone: bool,
) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let view = client.return_as_owner(topic).await?;
        if alone {
            client.return_alone(&view.named()).await?;
        }
        let heard = waiting::heard(access, console, &(&view.named()).into()).await;
        let warnings = coming_back::warnings(client, &view).await;
        let waits_alone = warnings.contains(&MemberWarning::ReturnWaits);
        let mut form = waiting::with_heard(json!(view), &heard);
        form["heard"] = json!(heard.json().or(waits_alone.then_some(false)));
        console.answer(&form, |_| {
            let mut lines = vec![say!(
                "you are in #{topic} with a new member key",
                "新しいメンバーの鍵で #{topic} に参加しました",
                topic = view.name
            )];
            if waits_alone {
                lines.push(coming_back::return_waits(&view));
            } else if matches!(heard, Heard::ByMember | Heard::NobodyToTell) {
                lines.push(say!(
                    "All invites are revoked, and your earlier member keys are removed.",
                    "招待をすべて取り消し、以前のメンバーの鍵を外しました。"
                ));
            } else if heard.is_pending() {
                lines.push(say!(
                    "Once your node has met another member, it revokes all invites and removes your earlier member keys.",
                    "ノードがほかのメンバーに会うと、招待をすべて取り消し、以前のメンバーの鍵を外します。"
                ));
            }
            heard.below(lines.join("\n"))
        })
    })
    .await
}

/// `kukuri topic rotate`
pub(super) async fn rotate(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        access.client().rotate(topic).await?;
        waiting::until_other_is_connected(access, console, topic).await;
        console.answer(&json!({ "rotated": true }), |_| {
            say!(
                "{topic} has a new secret",
                "{topic} の秘密が新しくなりました",
                topic = topic
            )
        })
    })
    .await
}

/// `kukuri topic log`
pub(super) async fn log(args: &ProfileArgs, topic: &str) -> Result<(), Failure> {
    with_topic(args, topic, async |access, console, topic| {
        let client = access.client();
        let log = client.topic_log(topic).await?;
        let mut render = console.render(client.author());
        // Everybody whom the log names has joined by a line of their own.
        render.seen = Seen::of_namesakes(log.log.iter().filter_map(|entry| entry.by.as_ref()));
        console.answer(&log, |view| render.membership_log(&view.log))
    })
    .await
}

/// The one that is meant.
fn one_of(
    ids: impl Iterator<Item = EventId>,
    meant: EventRef,
    what: Words,
) -> Result<EventId, Failure> {
    let Words { en, ja } = what;
    let range = meant.ids();
    let found: Vec<EventId> = ids.filter(|id| range.contains(id)).collect();
    match found[..] {
        [id] => Ok(id),
        [] => Err(Failure::new(
            Code::NotFound,
            words!("there is no {en} {meant}", "{ja} {meant} はありません"),
        )),
        _ => Err(Failure::new(
            Code::Ambiguous,
            words!(
                "{meant} matches more than one {en}",
                "{meant} は複数の{ja}に当てはまります"
            ),
        )
        .hint("give more digits", "もっと多くの桁を指定してください")),
    }
}

/// The one of a topic's `people` who is meant by a name, by the beginning of a key, or by a whole one.
fn person_among(
    client: &Client,
    people: impl Iterator<Item = AuthorView>,
    topic: &TopicRef,
    who: &str,
) -> Result<AuthorView, Failure> {
    let who = who.trim();
    let is_meant = |author: &AuthorView| {
        let digits = who.to_ascii_lowercase();
        let by_digits = digits.len() >= 8 && author.pubkey.to_string().starts_with(&digits);
        let name = author.name.as_ref().map(|name| name.trim().to_lowercase());
        by_digits
            || name == Some(who.to_lowercase())
            || AuthorId::parse(who).is_ok_and(|key| key == author.pubkey)
            || (author.pubkey == client.author()
                && (who.eq_ignore_ascii_case("you") || who == say!("you", "自分")))
    };
    let meant = Vec::from_iter(people.filter(is_meant));
    match &meant[..] {
        [person] => Ok(person.clone()),
        [_, _, ..] => {
            let who = text::one_line(who);
            let message = words!(
                "'{who}' matches more than one member",
                "'{who}' は複数のメンバーに当てはまります"
            );
            let mut failure = Failure::new(Code::Ambiguous, message).hint(
                "give the digits of the one whom you mean, in place of the name",
                "名前の代わりに、その人の鍵の先頭 8 桁を指定してください",
            );
            for person in &meant {
                let name = if person.pubkey == client.author() {
                    say!("you", "自分")
                } else {
                    text::one_line(person.name.as_deref().unwrap_or("-"))
                };
                failure = failure.detail(format!("{name} {}", person.pubkey.short()));
            }
            Err(failure)
        }
        [] => {
            let who = text::one_line(who);
            let message = words!(
                "'{who}' is not in {topic}",
                "'{who}' は {topic} のメンバーではありません"
            );
            Err(Failure::new(Code::NotFound, message).remedy(MemberRemedy::ListMembers))
        }
    }
}

/// The members of a topic, and those who have left it.
fn list_people(view: &MembersView) -> impl Iterator<Item = &AuthorView> {
    let members = view.members.iter().map(|member| &member.author);
    members.chain(&view.left)
}

fn shown_among(author: &AuthorView, view: &MembersView) -> String {
    shown(&Seen::of_namesakes(list_people(view)).tell_apart(author))
}

fn shown(author: &AuthorView) -> String {
    match &author.name {
        Some(name) => text::one_line(name),
        None => author.pubkey.short(),
    }
}

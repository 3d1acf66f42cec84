//! The mailbox of a private topic: its servers, its proposal, and what keeps posts out of it.
//!
//! Must never show a server's own words unescaped. Only the mailbox's own command shows the path of a URL, which
//! may be a secret of the members.

mod file_servers;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use chrono::{DateTime, Local};
use kukuri_application::{
    catalogue::findings::{explain_pause, remedy_for_copy},
    ports::RelayError,
    views::{
        MailboxChangeView, MailboxProposal, MailboxRelay, MailboxRelayState, MailboxView,
        TopicView, UnfitRelay,
    },
};
use kukuri_domain::{TopicName, UnixMs, limits::PARCEL_EVENTS_BYTES_MAX, mailbox::RelayUrl};
use kukuri_node::{client::mailbox::in_use, size::limit_text};

use super::{
    counted,
    devices::{join_with_and, people, person_name},
    figures::duration,
};
use crate::{
    language::{chosen, say},
    quoting::{argument, column, literal, name_or_id},
    text,
};

pub use file_servers::{
    file_consent, files_not_deposited, waiting_for_file_servers, with_file_servers,
};

/// `kukuri topic mailbox`
pub fn page(topic: &TopicView, mailbox: &MailboxView, now: UnixMs) -> String {
    let name = column(&topic.name, topic.id);
    let argument = name_or_id(topic);
    let mut lines = vec![if mailbox.is_on() {
        say!(
            "#{name}: the mailbox is on",
            "#{name}: メールボックスはオンです",
            name = name
        )
    } else {
        say!(
            "#{name}: the mailbox is off",
            "#{name}: メールボックスはオフです",
            name = name
        )
    }];
    for relay in &mailbox.relays {
        lines.push(format!("  {}  {}", relay.url, describe_relay(relay, now)));
    }
    lines.extend(file_servers::page(&argument, mailbox, now));
    lines.extend(list_shortfalls(mailbox));
    lines.extend(warnings(&argument, mailbox));
    let is_idle = |relay: &MailboxRelay| relay.state == MailboxRelayState::Idle;
    if mailbox.is_on() && topic.state.is_none() {
        lines.push(say!(
            "no node is running; to exchange messages with the mailbox, and to see who uses it: kukuri sync {topic}",
            "ノードは動いていません。メールボックスと送受信し、誰が使っているかを確認するには: kukuri sync {topic}",
            topic = argument
        ));
    } else if mailbox.is_on() && mailbox.relays.iter().all(is_idle) {
        lines.push(say!(
            "kukuri contacts these servers only while this device is in the topic",
            "これらのサーバーには、このデバイスがトピックに入っている間だけ接続します"
        ));
    }
    lines.extend(opens_by_mailbox(topic));
    if let Some(failing) = mailbox
        .relays
        .iter()
        .find(|relay| is_failing(relay) && !relay.is_replaceable)
    {
        lines.push(say!(
            "kukuri tries a failing server again by itself; to stop using it: kukuri topic mailbox {topic} --drop {url}",
            "エラーになったサーバーには自動で再接続します。使うのをやめるには: kukuri topic mailbox {topic} --drop {url}",
            topic = argument,
            url = literal(failing.url.as_str()).unwrap_or_else(|| "URL".to_owned())
        ));
    }
    match (&mailbox.proposal, &mailbox.declined) {
        (Some(open), _) => lines.push(question(topic, mailbox, open)),
        (None, Some(declined)) => lines.push(say!(
            "you have said no to {servers}, which {who} suggests; to use it after all: kukuri topic mailbox {topic} --accept",
            "{who} さんが提案した {servers} は使わない設定です。やはり使うには: kukuri topic mailbox {topic} --accept",
            servers = hosts(&declined.relays),
            who = person_name(&declined.by),
            topic = argument
        )),
        (None, None) if mailbox.is_on() => {}
        (None, None) => lines.push(say!(
            "With a mailbox, messages arrive although you are never online together. To switch it on: kukuri topic mailbox {topic} --on",
            "メールボックスを使うと、同時にオンラインにならなくてもメッセージが届きます。オンにするには: kukuri topic mailbox {topic} --on",
            topic = argument
        )),
    }
    lines.join("\n")
}

/// What a mailbox does, and what its servers learn.
pub fn warning() -> String {
    say!(
        "Messages wait there for up to three weeks, encrypted, so you need not be online together.\n\
         The servers' owners cannot read them. They see your internet address, with whom you write, and when.\n\
         This also covers your direct messages with these members.",
        "メッセージは暗号化されたまま最長 3 週間保管されるので、同時にオンラインになる必要がなくなります。\n\
         サーバーの運営者は内容を読めませんが、あなたの IP アドレス、やり取りの相手、その時刻はわかります。\n\
         このトピックのメンバーとのダイレクトメッセージにも使われます。"
    )
}

/// What `--on` says before it contacts any of the suggested servers.
pub fn suggestion(suggested: &[RelayUrl]) -> String {
    say!(
        "kukuri tries these servers in order, and keeps the mailbox on the first three that work: {servers}.\n\
         {warning}\n\
         They are Nostr servers that other people run. The mailbox is untried on public servers.",
        "次のサーバーを順に試し、使えた最初の 3 台にメールボックスを置きます: {servers}\n\
         {warning}\n\
         これらは第三者が運営する Nostr のサーバーです。公開サーバーでの動作はまだ確認されていません。",
        servers = hosts(suggested),
        warning = warning()
    )
}

/// What `topic create` says if no server has passed the trial.
pub fn stays_off(topic: &TopicName) -> String {
    say!(
        "the topic is made, but its mailbox is off. To switch it on later: kukuri topic mailbox {topic} --on",
        "トピックは作成しましたが、メールボックスはオフのままです。あとでオンにするには: kukuri topic mailbox {topic} --on",
        topic = argument(topic)
    )
}

/// What `--replace` says before it contacts any of the suggested servers.
pub fn replacement(failing: &[RelayUrl], suggested: &[RelayUrl]) -> String {
    say!(
        "kukuri tries these servers in order, and uses the first that work in place of {failing}: {servers}.\n{warning}",
        "次のサーバーを順に試し、使えたものを {failing} の代わりに使います: {servers}\n{warning}",
        failing = hosts(failing),
        servers = hosts(suggested),
        warning = warning()
    )
}

/// What a command says that names servers, or accepts them.
pub fn consent(relays: &[RelayUrl]) -> String {
    say!(
        "A mailbox on {servers}:\n{warning}",
        "{servers} にメールボックスを置きます。\n{warning}",
        servers = hosts(relays),
        warning = warning()
    )
}

/// What `--accept` shows before it asks.
pub fn proposed_servers(relays: &[RelayUrl]) -> String {
    let head = say!(
        "These servers are suggested now:",
        "現在提案されているサーバー:"
    );
    let urls = relays.iter().map(|url| format!("  {url}"));
    Vec::from_iter([head].into_iter().chain(urls).chain([warning()])).join("\n")
}

/// The servers that `--accept` has accepted.
pub fn accepted(relays: &[RelayUrl]) -> String {
    say!(
        "accepted: {urls}",
        "受け入れたサーバー: {urls}",
        urls = Vec::from_iter(relays.iter().map(RelayUrl::as_str)).join(" ")
    )
}

/// What a browser has changed of a mailbox, with the command that undoes it. That holds only ids, so no name and
/// no URL reaches a shell.
pub fn changed_by_browser(name: &str, browser: &str, change: &MailboxChangeView) -> String {
    let head = say!(
        "\"{name}\" changed the mailbox of #{topic}:",
        "「{name}」で #{topic} のメールボックスが変更されました:",
        name = text::one_line(name),
        topic = column(&change.topic, change.topic_id)
    );
    let undo = say!(
        "to undo that, also in the direct messages that use these servers: kukuri topic mailbox id:{topic} --revert {browser}",
        "元に戻すには（同じサーバーを使うダイレクトメッセージも戻ります）: kukuri topic mailbox id:{topic} --revert {browser}",
        topic = change.topic_id.short(),
        browser = literal(browser).unwrap_or_else(|| "BROWSER".to_owned())
    );
    Vec::from_iter([head].into_iter().chain(list_changes(change)).chain([undo])).join("\n  ")
}

/// `kukuri topic mailbox --revert`
pub fn reverted(change: &MailboxChangeView) -> String {
    let head = say!(
        "#{topic}: these changes of the browser are undone:",
        "#{topic}: ブラウザーによる次の変更を元に戻しました:",
        topic = column(&change.topic, change.topic_id)
    );
    let last = change.proposed.iter().filter(|it| !it.is_empty()).map(|_| {
        say!(
            "members who have accepted that suggestion keep its servers until they drop them; tell them",
            "この提案を受け入れたメンバーは、自分で外すまでそのサーバーを使い続けます。メンバーに伝えてください"
        )
    });
    Vec::from_iter([head].into_iter().chain(list_changes(change)).chain(last)).join("\n  ")
}

fn list_changes(change: &MailboxChangeView) -> Vec<String> {
    let named = |relays: &[RelayUrl]| (!relays.is_empty()).then(|| hosts(relays));
    let all = [
        change
            .is_switched_off
            .then(|| say!("switched it off", "オフにしました")),
        named(&change.dropped)
            .map(|it| say!("dropped {servers}", "{servers} を外しました", servers = it)),
        named(&change.added)
            .map(|it| say!("added {servers}", "{servers} を追加しました", servers = it)),
        named(&change.declined).map(|it| {
            say!(
                "said no to {servers}",
                "{servers} を使わない設定にしました",
                servers = it
            )
        }),
        change
            .proposed
            .as_deref()
            .map(|relays| match named(relays) {
                Some(it) => say!(
                    "suggested {servers} to the members",
                    "{servers} をメンバーに提案しました",
                    servers = it
                ),
                None => say!(
                    "withdrew your suggestion to the members",
                    "メンバーへの提案を取り下げました"
                ),
            }),
    ];
    all.into_iter().flatten().collect()
}

/// The line while servers are tried.
pub fn trying() -> String {
    say!(
        "testing the servers, which can take a minute (Ctrl-C stops)",
        "サーバーを試しています。1 分ほどかかることがあります（Ctrl-C で中止）"
    )
}

/// A suggested server that has failed the trial.
pub fn unfit(relay: &UnfitRelay) -> String {
    say!(
        "{host} is left out: {why}",
        "{host} は使いません: {why}",
        host = relay.url.host(),
        why = describe_error(&relay.error)
    )
}

/// How the others learn of the user's proposal.
pub fn proposed(has_reached_member: bool) -> String {
    if has_reached_member {
        say!(
            "A member has your suggestion. The others are asked when they are next online together with a member who has it.",
            "提案がメンバーに届きました。ほかのメンバーには、提案を受け取った人と同時にオンラインになったときに届きます。"
        )
    } else {
        say!(
            "The others are asked only when they are next online together with you, or with a member who has your suggestion.\n\
             They can also switch on the same servers themselves.",
            "提案は、あなたか、提案を受け取ったメンバーと同時にオンラインになったときに届きます。\n\
             各自が同じサーバーでオンにすることもできます。"
        )
    }
}

/// What became of the own parcels at servers that are no longer used.
pub fn erased(relays: &[RelayUrl]) -> String {
    say!(
        "kukuri has tried once to have your parcels erased on {servers}. That is only a request: a server may keep copies",
        "{servers} に預けたデータの消去を一度だけ試みました。消去は依頼にすぎず、サーバーにコピーが残ることもあります",
        servers = hosts(relays)
    )
}

/// Returns the notices that accompany a conversation: an open proposal, a pause, the [`warnings`],
/// how a new direct message opens, and those about [joining](super::joining).
pub fn notices(topic: &TopicView) -> Vec<String> {
    let joining = super::joining::notices(topic);
    let Some(mailbox) = &topic.mailbox else {
        return joining;
    };
    let proposal = list_questions(topic, mailbox);
    let pause = describe_pause(mailbox);
    let warnings = warnings(&name_or_id(topic), mailbox);
    proposal
        .chain(pause)
        .chain(warnings)
        .chain(opens_by_mailbox(topic))
        .chain(joining)
        .collect()
}

/// What may not arrive, each with its remedy. `topic` names the topic in a command.
pub fn warnings(topic: &str, mailbox: &MailboxView) -> Vec<String> {
    let date = |at: UnixMs| {
        let time = DateTime::from_timestamp_millis(i64::try_from(at.0).unwrap_or(0));
        time.unwrap_or_default().with_timezone(&Local).date_naive()
    };
    let gap = mailbox.gap.map(|gap| {
        say!(
            "messages from {from} to {to} may be missing, until you are online together with a member. To hide this: kukuri topic mailbox {topic} --dismiss",
            "{from} から {to} までのメッセージは、メンバーと同時にオンラインになるまで欠けているかもしれません。この表示を消すには: kukuri topic mailbox {topic} --dismiss",
            from = date(gap.from),
            to = date(gap.to),
            topic = topic
        )
    });
    let failing = mailbox.replaceable();
    let replace = (!failing.is_empty()).then(|| {
        say!(
            "failing for more than a week: {servers}. To use another server: kukuri topic mailbox {topic} --replace",
            "{servers} は 1 週間以上エラーが続いています。別のサーバーに替えるには: kukuri topic mailbox {topic} --replace",
            servers = hosts(&failing),
            topic = topic
        )
    });
    gap.into_iter()
        .chain(warnings_for_writer(topic, mailbox))
        .chain(replace)
        .collect()
}

/// Those of the [`warnings`] that concern the user's own messages.
pub fn warnings_for_writer(topic: &str, mailbox: &MailboxView) -> Vec<String> {
    let left_out = (mailbox.left_out > 0).then(|| {
        say!(
            "not in the mailbox, and not confirmed by everybody: {n} of your messages and values. They are larger than 30 kB, are too old, or found no room. They go when you are online together. To hide this: kukuri topic mailbox {topic} --dismiss",
            "全員の受信を確認できていないメッセージと値のうち {n} 件は、30 kB を超えるか、古くなったか、入りきらないため、メールボックスにありません。同時にオンラインになると届きます。この表示を消すには: kukuri topic mailbox {topic} --dismiss",
            n = mailbox.left_out,
            topic = topic
        )
    });
    let runs_twice = mailbox.runs_twice.then(|| {
        say!(
            "this profile runs a second time: its folder was copied. The two overwrite each other's messages in the mailbox. {remedy}",
            "このプロファイルは、コピーされたフォルダーでも動いています。メールボックスのメッセージを互いに上書きしています。{remedy}",
            remedy = chosen(remedy_for_copy())
        )
    });
    left_out.into_iter().chain(runs_twice).collect()
}

/// What a node that stops has not put into a topic's mailbox.
pub fn unsent(topic: &TopicView) -> Option<String> {
    let count = in_use(topic)
        .map(|mailbox| mailbox.unsent)
        .filter(|count| *count > 0)?;
    Some(say!(
        "{topic}: not yet in the mailbox: {posts}. kukuri tries again whenever it runs",
        "{topic}: {posts}はまだメールボックスに入っていません。次に起動したときに送ります",
        topic = text::with_sign(column(&topic.name, topic.id)),
        posts = counted::posts(count as u64)
    ))
}

/// Explains that a direct message can open through the mailbox.
pub fn opens_by_mailbox(topic: &TopicView) -> Option<String> {
    let talk = topic.talk.as_ref().filter(|talk| talk.opens_by_mailbox)?;
    Some(say!(
        "If {who} uses the mailbox too, you need not be online together to start.",
        "{who} さんもメールボックスを使っていれば、同時にオンラインにならなくても始められます。",
        who = person_name(&talk.with)
    ))
}

/// The remark of `kukuri read`, which reads no mailbox by itself.
pub fn not_read(topic: &TopicView) -> String {
    say!(
        "no node is running, so this may lack what waits in the mailbox; to fetch it: kukuri sync {topic}",
        "ノードが動いていないため、メールボックスに未受信のメッセージがあるかもしれません。受信するには: kukuri sync {topic}",
        topic = name_or_id(topic)
    )
}

/// What `kukuri restore` says of a topic's own relays, which the backup has brought.
pub fn restored(topic: &TopicView) -> Option<String> {
    let relays = in_use(topic)?.relays.iter();
    let own = relays.filter(|it| !it.is_inherited && it.state != MailboxRelayState::Clearing);
    let urls = Vec::from_iter(own.map(|relay| relay.url.clone()));
    (!urls.is_empty()).then(|| {
        say!(
            "#{name} keeps its mailbox on {servers}; to stop using it: kukuri topic mailbox {topic} --undo",
            "#{name} では、引き続き {servers} のメールボックスを使います。やめるには: kukuri topic mailbox {topic} --undo",
            name = column(&topic.name, topic.id),
            servers = hosts(&urls),
            topic = name_or_id(topic)
        )
    })
}

/// The lines of `kukuri status`: each server once, then what each topic lacks.
pub fn status(topics: &[TopicView], now: UnixMs) -> Vec<String> {
    let mailboxes = topics.iter().filter_map(|topic| topic.mailbox.as_deref());
    let relays = mailboxes.flat_map(|mailbox| &mailbox.relays);
    let used = relays.filter(|relay| relay.state != MailboxRelayState::Clearing);
    let mut lines = Vec::new();
    for relay in BTreeMap::from_iter(used.map(|relay| (&relay.url, relay))).into_values() {
        let line = say!(
            "mailbox server {host}: {outcome}",
            "メールボックスのサーバー {host}: {outcome}",
            host = relay.url.host(),
            outcome = describe_outcome(relay, now)
        );
        lines.push(if is_failing(relay) {
            say!("warning: {line}", "注意: {line}", line = line)
        } else {
            line
        });
    }
    for topic in topics {
        let name = column(&topic.name, topic.id);
        let of_mailbox = topic.mailbox.iter().flat_map(|mailbox| {
            let proposal = list_questions(topic, mailbox);
            list_shortfalls(mailbox)
                .into_iter()
                .chain(warnings(&name_or_id(topic), mailbox))
                .chain(proposal)
        });
        let of_topic = of_mailbox.chain(super::joining::notices(topic));
        lines.extend(of_topic.map(|line| format!("{}: {line}", text::with_sign(&name))));
    }
    lines
}

/// What a sync has reached in a mailbox.
pub fn synced(mailbox: &MailboxView) -> Vec<String> {
    let read = Vec::from_iter(mailbox.relays.iter().filter(|relay| relay.is_read));
    let is_done = read
        .iter()
        .all(|relay| relay.state == MailboxRelayState::Ready)
        && mailbox.pause.is_none()
        && mailbox.gap.is_none()
        && mailbox.left_out == 0;
    let urls = Vec::from_iter(read.iter().map(|relay| relay.url.clone()));
    let read = (!urls.is_empty()).then(|| hosts(&urls));
    let reached = read.map(|servers| {
        if is_done {
            say!(
                "in sync with the mailbox on {servers}",
                "{servers} のメールボックスと送受信しました",
                servers = servers
            )
        } else {
            say!(
                "read the mailbox on {servers}",
                "{servers} のメールボックスから受信しました",
                servers = servers
            )
        }
    });
    reached.into_iter().chain(list_obstacles(mailbox)).collect()
}

/// Why an own event is not in the mailbox after the wait for it.
pub fn not_deposited(mailbox: &MailboxView) -> String {
    let head = say!("not in the mailbox", "メールボックスには入っていません");
    let mut reasons = list_obstacles(mailbox);
    if reasons.is_empty() {
        reasons.push(say!(
            "what has more than {size}, or finds no room there, waits for a member",
            "{size} を超えるものや入りきらないものは、メンバーがオンラインになるまで待機します",
            size = limit_text(PARCEL_EVENTS_BYTES_MAX as u64)
        ));
    }
    let lines = [head].into_iter().chain(reasons);
    Vec::from_iter(lines).join("\n  ")
}

/// What keeps a running node from putting any post into the mailbox, as far as it knows.
pub fn blocked(mailbox: &MailboxView) -> Option<String> {
    let is_useless =
        |relay: &MailboxRelay| is_failing(relay) || relay.state == MailboxRelayState::Clearing;
    let is_blocked = mailbox.pause.is_some() || mailbox.relays.iter().all(is_useless);
    is_blocked.then(|| not_deposited(mailbox))
}

/// That the last of many writes is in the mailbox, and what still waits.
pub fn last_deposited(mailbox: &MailboxView) -> String {
    let head = say!(
        "the last write is in the mailbox",
        "最後の書き込みはメールボックスに入りました"
    );
    let lines = [head].into_iter().chain(describe_waiting(mailbox));
    Vec::from_iter(lines).join("\n  ")
}

/// The open proposal, or else the open question about file servers.
fn list_questions(
    topic: &TopicView,
    mailbox: &MailboxView,
) -> impl Iterator<Item = String> + use<> {
    let proposal = (mailbox.proposal.as_ref()).map(|open| question(topic, mailbox, open));
    let files = file_servers::question(&name_or_id(topic), mailbox);
    proposal.into_iter().chain(files)
}

/// A member's proposal, with the commands that answer it.
fn question(topic: &TopicView, mailbox: &MailboxView, proposal: &MailboxProposal) -> String {
    let who = person_name(&proposal.by);
    let servers = hosts(&proposal.relays);
    let head = if proposal.relays.len() == 1 {
        say!(
            "{who} suggests a mailbox on the server {servers}.",
            "{who} さんが、サーバー {servers} にメールボックスを置くことを提案しています。",
            who = who,
            servers = servers
        )
    } else {
        say!(
            "{who} suggests a mailbox on the servers {servers}.",
            "{who} さんが、サーバー {servers} にメールボックスを置くことを提案しています。",
            who = who,
            servers = servers
        )
    };
    let files = mailbox
        .files
        .as_ref()
        .map_or(&[][..], |it| &it.with_proposal);
    let warning = with_file_servers(warning(), files);
    let lines = [head, warning, answers(&name_or_id(topic))];
    lines.join("\n").replace('\n', "\n  ")
}

/// The commands that answer a question about a mailbox.
fn answers(topic: &str) -> String {
    say!(
        "use it: kukuri topic mailbox {topic} --accept\nno: kukuri topic mailbox {topic} --decline",
        "使う: kukuri topic mailbox {topic} --accept\n使わない: kukuri topic mailbox {topic} --decline",
        topic = topic
    )
}

/// The servers that have failed or not answered, and the [shortfalls](list_shortfalls).
fn list_obstacles(mailbox: &MailboxView) -> Vec<String> {
    let of_relays = mailbox.relays.iter().filter_map(|relay| {
        let why = match &relay.failure {
            Some(failure) if is_failing(relay) => describe_error(&failure.error),
            _ if relay.state == MailboxRelayState::Reading => {
                say!("it has not answered yet", "まだ応答がありません")
            }
            _ => return None,
        };
        Some(say!(
            "mailbox server {host}: {why}",
            "メールボックスのサーバー {host}: {why}",
            host = relay.url.host(),
            why = why
        ))
    });
    of_relays.chain(list_shortfalls(mailbox)).collect()
}

/// The pause, a doubtful clock, the members who were not seen in the mailbox, and the parcels that wait.
fn list_shortfalls(mailbox: &MailboxView) -> Vec<String> {
    let missing = match mailbox.missing.as_deref().unwrap_or_default() {
        [] => None,
        [one] => Some(say!(
            "there is no sign that {who} uses this mailbox",
            "{who} さんがこのメールボックスを使っているかは、確認できていません",
            who = person_name(one)
        )),
        several => Some(say!(
            "there is no sign that {who} use this mailbox",
            "{who} さんがこのメールボックスを使っているかは、確認できていません",
            who = people(several)
        )),
    };
    let unaware = (!mailbox.unaware.is_empty()).then(|| {
        say!(
            "this device cannot open the messages of {who}: they do not know it yet, or it was removed",
            "{who} さんのメッセージは、このデバイスでは開けません。このデバイスがまだ知られていないか、トピックから外されています",
            who = people(&mailbox.unaware)
        )
    });
    let clock = mailbox.is_clock_doubted.then(|| {
        say!(
            "members may refuse your latest messages, because this device's clock may be ahead; switch on network time",
            "このデバイスの時計が進んでいるおそれがあり、最近のメッセージは受け取ってもらえないかもしれません。ネットワーク時刻を有効にしてください"
        )
    });
    let all = [
        describe_pause(mailbox),
        clock,
        missing,
        unaware,
        describe_waiting(mailbox),
    ];
    all.into_iter().flatten().collect()
}

fn describe_pause(mailbox: &MailboxView) -> Option<String> {
    mailbox.pause.map(|pause| chosen(explain_pause(pause)))
}

fn describe_waiting(mailbox: &MailboxView) -> Option<String> {
    (mailbox.waiting > 0).then(|| {
        say!(
            "parcels that wait for their turn, and go into the mailbox while kukuri runs: {n}",
            "メールボックスへの送信待ち（kukuri の起動中に順に送ります）: {n} 件",
            n = mailbox.waiting
        )
    })
}

fn describe_relay(relay: &MailboxRelay, now: UnixMs) -> String {
    if relay.state == MailboxRelayState::Clearing {
        return say!(
            "no longer used; kukuri will try once to erase your parcels there",
            "使用を終了しました。預けたデータの消去を一度だけ試みます"
        );
    }
    let outcome = describe_outcome(relay, now);
    if relay.is_inherited {
        say!(
            "{outcome} (from a topic that you share)",
            "{outcome}（共通のトピックから引き継ぎ）",
            outcome = outcome
        )
    } else {
        outcome
    }
}

/// A server's last failure, or else its last successes.
fn describe_outcome(relay: &MailboxRelay, now: UnixMs) -> String {
    let ago = |at: UnixMs| duration(now.0.saturating_sub(at.0));
    match (&relay.failure, relay.read_at, relay.stored_at) {
        (Some(failure), ..) => say!(
            "failed {time} ago: {why}",
            "{time}前にエラー: {why}",
            time = ago(failure.at),
            why = describe_error(&failure.error)
        ),
        (None, Some(read), Some(stored)) => say!(
            "read {read} ago, written {stored} ago",
            "{read}前に受信、{stored}前に送信",
            read = ago(read),
            stored = ago(stored)
        ),
        (None, Some(read), None) => say!("read {read} ago", "{read}前に受信", read = ago(read)),
        (None, None, _) => say!("no answer yet", "まだ応答がありません"),
    }
}

fn describe_error(error: &RelayError) -> String {
    text::one_line(&chosen(error.words()))
}

fn is_failing(relay: &MailboxRelay) -> bool {
    relay.failure.is_some() && relay.state != MailboxRelayState::Clearing
}

/// "one.example, two.example and three.example"
fn hosts(relays: &[RelayUrl]) -> String {
    let hosts = relays.iter().map(|relay| relay.host().to_owned());
    join_with_and(&Vec::from_iter(hosts))
}

//! The lines about a community: its moderators, its newcomers, and the moderators' decisions.

use kukuri_application::views::{
    AuthorView, CircleMember, CommunityNews, CommunityView, DismissalView, FounderView, HiddenView,
    NameMark, PostView, WaitingView,
};
use kukuri_domain::{
    AuthorId, EventId, TopicName, UnixMs,
    circle::{CircleRole, Word},
};

use super::{
    PERSON_COLUMNS, counted,
    figures::{ago, table},
    grouped,
};
use crate::{language::say, profile_flags::ProfileFlags, quoting::argument, text};

/// Columns of a description or a post on one line.
const EXCERPT_COLUMNS: usize = 60;

/// A name, or the start of the key of somebody without one.
pub fn name(author: &AuthorView) -> String {
    let name = author.name.as_deref().map(text::one_line);
    name.map_or_else(
        || author.pubkey.short(),
        |name| text::shortened(&name, PERSON_COLUMNS),
    )
}

/// A name with the start of its key: anybody can take any name.
pub fn name_and_key(author: &AuthorView) -> String {
    match author.name {
        Some(_) => format!("{} ({})", name(author), author.pubkey.short()),
        None => author.pubkey.short(),
    }
}

/// "Aoi, Ben and Cho"
fn names(people: &[AuthorView], name: fn(&AuthorView) -> String) -> String {
    let mut names = Vec::from_iter(people.iter().map(name));
    let last = names.pop().unwrap_or_default();
    if names.is_empty() {
        last
    } else {
        say!(
            "{others} and {last}",
            "{others}、{last}",
            others = names.join(&say!(", ", "、")),
            last = last
        )
    }
}

pub(crate) fn excerpt(words: &str) -> String {
    let line = text::lines(words).join(" ");
    text::shortened(&line, EXCERPT_COLUMNS)
}

fn kept_by(topic: &TopicName, view: &CommunityView) -> String {
    say!(
        "#{topic}, kept by {hosts}",
        "#{topic}（モデレーター: {hosts}）",
        topic = topic,
        hosts = names(&view.hosts, name)
    )
}

/// The lines above the posts: the moderators, the description, and the pinned posts. A member gets
/// only the start of the description; a newcomer has yet to read the rules.
pub fn intro(topic: &TopicName, view: &CommunityView) -> String {
    let start = excerpt(&view.about);
    let mut lines = vec![kept_by(topic, view)];
    if view.role == CircleRole::Newcomer && start != view.about {
        lines.extend(about(view));
    } else if !start.is_empty() {
        lines[0] += &format!(": {start}");
    }
    lines.extend(view.pinned.iter().map(pinned));
    lines.join("\n")
}

fn about(view: &CommunityView) -> Vec<String> {
    let lines = text::lines(&view.about).into_iter();
    lines.map(|line| format!("  {line}")).collect()
}

fn pinned(post: &PostView) -> String {
    say!(
        "pinned: {id}  {name}  {text}",
        "ピン留め: {id}  {name}  {text}",
        id = post.event.id().short(),
        name = name(&post.author),
        text = excerpt(&post.line())
    )
}

/// The whole page.
pub fn page(topic: &TopicName, view: &CommunityView) -> String {
    let mut lines = vec![say!(
        "#{topic}, founded by {founder}; {members}",
        "#{topic}（創設者: {founder}、{members}）",
        topic = topic,
        founder = name_and_key(&view.founder),
        members = counted::members(view.members as u64)
    )];
    if !view.about.is_empty() {
        lines.extend(about(view));
    }
    if let Some(moderators @ [_, ..]) = view.hosts.get(1..) {
        lines.push(say!(
            "moderators: {names}",
            "モデレーター: {names}",
            names = names(moderators, name_and_key)
        ));
    }
    lines.extend(view.pinned.iter().map(pinned));
    lines.extend(outside(view.role, view.hidden_by.as_ref()));
    lines.join("\n")
}

/// Returns the notice for a user who is waiting for approval, or is hidden.
pub fn outside(role: CircleRole, hidden_by: Option<&AuthorView>) -> Option<String> {
    match (role, hidden_by) {
        (CircleRole::Newcomer, _) => Some(say!(
            "Your messages wait until a moderator approves you.",
            "あなたのメッセージは、モデレーターに承認されるまで待機します。"
        )),
        (CircleRole::Hidden, Some(host)) => Some(role_changed(role, host)),
        _ => None,
    }
}

/// Tells the reader their new role.
pub fn role_changed(role: CircleRole, by: &AuthorView) -> String {
    let host = name(by);
    match role {
        CircleRole::Host => say!(
            "{host} made you a moderator: you can approve and hide people.",
            "{host} さんがあなたをモデレーターにしました。人を承認したり非表示にしたりできます。",
            host = host
        ),
        CircleRole::Member => say!(
            "{host} approved you as a member: everybody sees your messages.",
            "{host} さんがあなたをメンバーとして承認しました。メッセージは全員に表示されます。",
            host = host
        ),
        CircleRole::Hidden => say!(
            "{host} hid you: people who follow this founder do not see your messages.",
            "{host} さんがあなたを非表示にしました。この創設者を選んでいる人には、メッセージが表示されません。",
            host = host
        ),
        CircleRole::Newcomer => say!(
            "{host} changed the moderators: your messages wait until a moderator approves you again.",
            "{host} さんがモデレーターを変更しました。あなたのメッセージは、再び承認されるまで待機します。",
            host = host
        ),
    }
}

/// Returns the line below a post that waits for approval, or is hidden.
pub(super) fn post_state(post: &PostView) -> Option<String> {
    match (&post.hidden_by, post.role) {
        (Some(host), _) => Some(hidden_by(host)),
        (None, Some(CircleRole::Newcomer)) => Some(say!("waits for approval", "承認待ち")),
        _ => None,
    }
}

pub(crate) fn hidden_by(host: &AuthorView) -> String {
    say!(
        "hidden by {host}",
        "{host} さんが非表示にしました",
        host = name(host)
    )
}

/// Returns the number of waiting newcomers, and the command that lists them.
pub fn waiting(newcomers: usize, command: &str) -> Option<String> {
    let count = match newcomers {
        0 => return None,
        1 => say!("1 newcomer waits", "新しい人 1 人が承認を待っています"),
        n => say!(
            "{n} newcomers wait",
            "新しい人 {n} 人が承認を待っています",
            n = grouped(n as u64)
        ),
    };
    Some(format!("{count}: {command}"))
}

/// Like `waiting`, with the command for use outside the chat.
pub fn waiting_in(topic: &TopicName, newcomers: usize) -> Option<String> {
    let command = ProfileFlags::of_process().command(&format!("newcomers {}", argument(topic)));
    waiting(newcomers, &command)
}

/// An item of the inbox.
pub fn news(item: &CommunityNews) -> Option<String> {
    let line = match item.role.zip(item.by.as_ref()) {
        Some((_, founder)) if item.is_offer => offer(&item.topic, founder),
        Some((role, host)) => role_changed(role, host),
        None => waiting_in(&item.topic, item.newcomers)?,
    };
    Some(format!("#{}  {line}", item.topic))
}

/// One line for each newcomer. `marks` are those of their names, in the same order.
pub fn newcomers(all: &[WaitingView], marks: &[NameMark], now: UnixMs) -> String {
    if all.is_empty() {
        return say!("no newcomer waits", "承認を待っている人はいません");
    }
    let mut rows = vec![[
        say!("key", "鍵"),
        say!("name", "名前"),
        say!("messages", "メッセージ"),
        say!("last", "最新"),
        say!("text", "本文"),
    ]];
    rows.extend(all.iter().enumerate().map(|(index, one)| {
        let name = match (&one.author.name, one.was_member) {
            _ if marks.get(index) == Some(&NameMark::Lookalike) => say!(
                "{name} (not the one you know)",
                "{name}（同名の別人）",
                name = name(&one.author)
            ),
            (None, false) => "-".to_owned(),
            (_, false) => name(&one.author),
            (_, true) => say!(
                "{name} (was a member)",
                "{name}（元メンバー）",
                name = name(&one.author)
            ),
        };
        [
            one.author.pubkey.short(),
            name,
            grouped(one.posts),
            ago(one.last_post.event.order().at(), now),
            excerpt(&one.last_post.line()),
        ]
    }));
    table(&rows)
}

/// One line for each hidden person and post.
pub fn hidden(all: &[HiddenView], now: UnixMs) -> String {
    if all.is_empty() {
        return say!("nobody is hidden", "非表示になっている人はいません");
    }
    let mut rows = vec![[
        say!("hidden", "非表示"),
        say!("by", "モデレーター"),
        say!("when", "時刻"),
    ]];
    rows.extend(all.iter().map(|one| {
        let who = one.author.as_ref().map_or("-".to_owned(), name_and_key);
        let what = match one.post {
            Some(id) => say!(
                "message {id} of {who}",
                "{who} のメッセージ {id}",
                id = id.short(),
                who = who
            ),
            None => who,
        };
        [what, name(&one.by), ago(one.at, now)]
    }));
    table(&rows)
}

/// What following a founder means. `before` is the founder who is followed now.
pub fn consequences(
    topic: &TopicName,
    founder: &AuthorView,
    before: Option<&AuthorView>,
    own: AuthorId,
) -> String {
    let mut line = if founder.pubkey == own {
        say!(
            "With you as its founder, #{topic} shows only the people whom you or your moderators approve.",
            "あなたが創設者になると、#{topic} には、あなたかモデレーターが承認した人だけが表示されます。",
            topic = topic
        )
    } else {
        say!(
            "With {founder} as its founder, #{topic} shows only the people whom they or their moderators approve.",
            "{founder} さんを創設者に選ぶと、#{topic} には、その人かモデレーターが承認した人だけが表示されます。",
            topic = topic,
            founder = name_and_key(founder)
        )
    };
    if let Some(before) = before {
        line.push('\n');
        line += &say!(
            "This replaces the founder {founder}.",
            "今の創設者 {founder} さんと入れ替わります。",
            founder = name_and_key(before)
        );
    }
    line
}

/// Returns the line that says that a founder whom the reader does not follow has approved them.
pub fn offer(topic: &TopicName, founder: &AuthorView) -> String {
    say!(
        "{founder} has approved you for their community. To follow them: kukuri topic founder {topic} {key}",
        "{founder} さんのコミュニティで、あなたが承認されました。この創設者を選ぶには: kukuri topic founder {topic} {key}",
        founder = name_and_key(founder),
        topic = argument(topic),
        key = founder.pubkey.short()
    )
}

/// The people who say that they have founded a topic, and since when each is there.
pub fn founders(topic: &TopicName, all: &[FounderView], now: UnixMs) -> String {
    let mut lines = vec![say!(
        "Anybody can start a community in #{topic}, under any name. These have:",
        "#{topic} のコミュニティは、誰でも、どんな名前でも作れます。作った人:",
        topic = topic
    )];
    lines.extend(all.iter().map(|founder| {
        say!(
            "  {founder}, first seen here {when}",
            "  {founder}（ここで初めて見たのは {when}）",
            founder = name_and_key(&founder.author),
            when = ago(founder.first_seen_at, now)
        )
    }));
    lines.join("\n")
}

/// What a successor takes over.
pub fn inheritance(people: usize) -> String {
    say!(
        "the earlier community's {members}, description, pins and hidden people",
        "前のコミュニティの{members}、説明、ピン留め、非表示の人",
        members = counted::members(people as u64)
    )
}

/// Somebody who has written, with their newest post.
pub fn writer(one: &WaitingView, mark: Option<NameMark>) -> String {
    let mut who = name_and_key(&one.author);
    if mark.is_some_and(NameMark::is_shared) {
        who += &say!(" (somebody else has this name)", "（同名の人がいます）");
    }
    say!(
        "{who}, {posts}: {text}",
        "{who}、{posts}: {text}",
        who = who,
        posts = counted::posts(one.posts),
        text = excerpt(&one.last_post.line())
    )
}

/// Lists the moderators and the approved members, one on each line. The founder comes first.
pub fn members(all: &[CircleMember]) -> String {
    let mut rows = vec![[
        say!("key", "鍵"),
        say!("name", "名前"),
        say!("role", "役割"),
    ]];
    rows.extend(all.iter().enumerate().map(|(index, one)| {
        let name = one.author.name.as_ref().map(|_| name(&one.author));
        let role = match index {
            0 => say!("founder", "創設者"),
            _ => role(one.role),
        };
        [
            one.author.pubkey.short(),
            name.unwrap_or("-".to_owned()),
            role,
        ]
    }));
    table(&rows)
}

/// One line for each person.
pub fn listed(people: &[AuthorView]) -> String {
    let lines = people.iter().map(|it| format!("  {}", name_and_key(it)));
    Vec::from_iter(lines).join("\n")
}

/// Reports the effect of a moderator's decision. `changed` is the number of people who got a new
/// role.
pub fn labelled(people: &[AuthorView], word: Word, changed: usize) -> String {
    let who = names(people, name);
    match (word, changed) {
        (Word::Welcome, 0) => say!(
            "Nothing changed: {who} had been approved.",
            "{who} さんはすでに承認されています。",
            who = who
        ),
        (Word::Welcome, _) => say!(
            "You approved {who}. Everybody sees their messages now.",
            "{who} さんを承認しました。メッセージが全員に表示されます。",
            who = who
        ),
        (Word::Hide, 0) => say!(
            "Nothing changed: {who} had been hidden.",
            "{who} さんはすでに非表示です。",
            who = who
        ),
        (Word::Hide, _) => say!(
            "Everybody can see that you hid {who}.",
            "{who} さんを非表示にしました。あなたが非表示にしたことは誰でも確認できます。",
            who = who
        ),
        (Word::Moderator, 0) => say!(
            "{who} is a moderator already.",
            "{who} さんはすでにモデレーターです。",
            who = who
        ),
        (Word::Moderator, _) => say!(
            "{who} is a moderator, and can approve and hide people once they have opened your link.",
            "{who} さんをモデレーターにしました。あなたのリンクを開いてもらうと、人を承認したり非表示にしたりできるようになります。",
            who = who
        ),
    }
}

/// Reports that a post was hidden, or is no longer hidden.
pub fn post_labelled(post: EventId, is_hidden: bool) -> String {
    if is_hidden {
        say!(
            "Everybody can see that you hid the message {id}.",
            "メッセージ {id} を非表示にしました。あなたが非表示にしたことは誰でも確認できます。",
            id = post.short()
        )
    } else {
        say!(
            "The message {id} is not hidden.",
            "メッセージ {id} の非表示を解除しました。",
            id = post.short()
        )
    }
}

/// What the end of a moderator's role would change; `None` if nothing.
pub fn dismissal(moderator: &AuthorView, view: &DismissalView) -> Option<String> {
    if view.changes.is_empty() && view.posts == 0 {
        return None;
    }
    let mut lines = vec![say!(
        "What {who} decided as a moderator will stop counting:",
        "{who} さんがモデレーターとして決めたことは無効になります:",
        who = name(moderator)
    )];
    lines.extend(view.changes.iter().map(|change| {
        let from = role(change.from);
        let to = role(change.to);
        format!("  {}: {from} -> {to}", name_and_key(&change.author))
    }));
    if view.posts > 0 {
        lines.push(say!(
            "  {posts} that they hid or showed again",
            "  非表示にした、または表示に戻した{posts}",
            posts = counted::posts(view.posts as u64)
        ));
    }
    Some(lines.join("\n"))
}

/// The end of a moderator's role.
pub fn dismissed(moderator: &AuthorView) -> String {
    say!(
        "{who} is no longer a moderator, and stays a member.",
        "{who} さんをモデレーターから外しました。メンバーとしては残ります。",
        who = name(moderator)
    )
}

/// The return to the plain topic.
pub fn without_founder(topic: &TopicName) -> String {
    say!(
        "#{topic} has no founder here, and shows everybody's messages.",
        "#{topic} では創設者を選んでいません。全員のメッセージが表示されます。",
        topic = topic
    )
}

pub(crate) fn role(role: CircleRole) -> String {
    match role {
        CircleRole::Host => say!("moderator", "モデレーター"),
        CircleRole::Member => say!("member", "メンバー"),
        CircleRole::Hidden => say!("hidden", "非表示"),
        CircleRole::Newcomer => say!("newcomer", "承認待ち"),
    }
}

//! The status lines of a node and its topics, and the first lines of the chat and of `kukuri up`.
//!
//! Must never call a topic complete unless the view names the members with whom it is in sync.

use std::collections::BTreeSet;

use chrono::DateTime;
use kukuri_application::{
    catalogue::findings::Finding,
    ports::StoreTrouble,
    views::{
        AuthorView, InStepView, MailboxView, OtherCopyView, OutOfStepView, PeerView, StalledView,
        Standing, StatusView, TopicView,
    },
};
use kukuri_domain::{
    AuthorId, Epoch, PeerId, UnixMs,
    peer::{ConnectionState, PeerSpec},
    shared_text::SharedText,
    topic::Visibility,
};
use kukuri_node::{
    client::{Posts, mailbox},
    size::size_text,
};

use super::{
    clock, counted,
    figures::{ago, duration, table},
    grouped,
    members::named,
    shared_texts::{self, with_title},
    talks::{after_talk, name_of_talk, new_lines, talk_state},
    words,
};
use crate::{
    language::{self, say},
    quoting::{column, name_or_id},
    text,
};

/// The first line: where you are, and who can be there.
pub fn topic_intro(topic: &TopicView) -> String {
    if topic.talk.is_some() {
        let meaning = after_talk(topic).unwrap_or_else(|| {
            say!(
                "private topic: only the two of you can read it",
                "非公開トピック: 読めるのは二人だけ"
            )
        });
        return format!("{}  {meaning}", topic.name);
    }
    if topic.has_shared_secret {
        // Show the id, which users compare between machines to find a mistyped secret.
        return say!(
            "#{topic} ({id})  private topic: whoever has the secret can join, as an owner",
            "#{topic} ({id})  非公開トピック: シークレットを持っていれば誰でも所有者として参加できます",
            topic = topic.name,
            id = topic.id.short()
        );
    }
    let meaning = match topic.visibility {
        Visibility::Public => say!(
            "public topic: anyone who knows the name can join, members see each other's addresses",
            "公開トピック: 名前を知っていれば誰でも参加でき、メンバーどうしは互いのアドレスが見えます"
        ),
        Visibility::Private => say!(
            "private topic: only invited people can join",
            "非公開トピック: 招待された人だけが参加できます"
        ),
    };
    let name = with_title(format!("#{}", topic.name), topic.shared_title.as_deref());
    format!("{name}  {meaning}")
}

/// The second line: who you are.
pub fn identity_intro(author: AuthorId, home: &str) -> String {
    say!(
        "you are {name} ({npub}), home {home}",
        "あなたは {name}（{npub}）、フォルダー {home}",
        name = author.short(),
        npub = short_npub(author),
        home = home
    )
}

/// `npub1q8s…x7`
fn short_npub(author: AuthorId) -> String {
    let npub = author.npub();
    match (npub.get(..8), npub.get(npub.len().saturating_sub(4)..)) {
        (Some(head), Some(tail)) => format!("{head}…{tail}"),
        _ => npub,
    }
}

/// The first lines of `kukuri up`.
pub fn up_intro(status: &StatusView) -> String {
    let [listen, place] = network_lines(status);
    let topics = match status.topics.len() {
        0 => {
            say!(
                "you have joined no topic; join a public one from another terminal: kukuri topic join lobby",
                "参加しているトピックはまだありません。別のターミナルから公開トピックに参加するには: kukuri topic join lobby"
            )
        }
        n => {
            let names: Vec<String> = status
                .topics
                .iter()
                .map(|topic| text::with_sign(column(&topic.name, topic.id)))
                .collect();
            format!("{}: {}", counted::topics(n as u64), names.join(", "))
        }
    };
    let who = say!(
        "profile {profile}, you are {npub}",
        "プロファイル {profile}、あなたは {npub}",
        profile = status.profile,
        npub = status.author.pubkey.npub()
    );
    let end = say!("Ctrl-C stops the node", "Ctrl-C でノードを止めます");
    format!("{who}\n{listen}\n{place}\n{topics}\n{end}")
}

/// `kukuri topic join`
pub fn joined(topic: &TopicView) -> String {
    say!(
        "joined {topic}",
        "参加しました: {topic}",
        topic = topic_intro(topic)
    )
}

/// The advice after `kukuri topic join`.
pub fn after_joining(topic: &TopicView, has_node: bool) -> String {
    if has_node {
        say!(
            "looking for members; see how: kukuri explain {topic}",
            "メンバーを探しています。経過を見るには: kukuri explain {topic}",
            topic = name_or_id(topic)
        )
    } else {
        say!(
            "no node is running; the next one looks for members: kukuri up",
            "ノードは動いていません。次に動くノードがメンバーを探します: kukuri up"
        )
    }
}

/// `kukuri status`
pub fn node_status(status: &StatusView, peers: &[PeerView], now: UnixMs) -> String {
    let mut lines = vec![match status.pid {
        Some(pid) => say!(
            "profile {profile}: the node runs in process {pid}, up {time}",
            "プロファイル {profile}: ノードはプロセス {pid} で動作中、稼働 {time}",
            profile = status.profile,
            pid = pid,
            time = duration(status.uptime_ms)
        ),
        None => say!(
            "profile {profile}: no node is running",
            "プロファイル {profile}: ノードは動いていません",
            profile = status.profile
        ),
    }];
    lines.push(say!(
        "you are {npub}, keys in {store}",
        "あなたは {npub}、鍵の場所: {store}",
        npub = status.author.pubkey.npub(),
        store = words::key_store(status.key_store)
    ));
    if status.pid.is_some() {
        lines.extend(network_lines(status));
        lines.push(discovery_line(status));
    }
    lines.extend(clock(&status.clock));
    lines.extend(status.other_copy.as_ref().map(other_copy));
    lines.extend(relay_limit(status));
    lines.extend(status.warnings.iter().map(crate::language::finding));
    lines.push(String::new());
    lines.push(topics(&status.topics, now));
    for topic in &status.topics {
        let name = text::with_sign(column(&topic.name, topic.id));
        lines.push(format!("{name}: {}", kept(topic)));
        lines.extend(stalled(topic, now).map(|stalled| format!("{name}: {stalled}")));
        lines.extend(dated_ahead(topic.dated_ahead).map(|line| format!("{name}: {line}")));
        let timer = super::timer::status(topic).into_iter();
        lines.extend(timer.map(|line| format!("{name}: {line}")));
        let limits = super::limits::of_topic(topic).into_iter();
        lines.extend(limits.map(|line| format!("{name}: {line}")));
        let devices = compared_devices(topic, peers, now).into_iter();
        lines.extend(devices.map(|line| format!("{name}: {line}")));
    }
    lines.extend(super::mailbox::status(&status.topics, now));
    lines.join("\n")
}

/// Another process that uses the keys of this profile.
pub fn other_copy(other: &OtherCopyView) -> String {
    let address = text::one_line(&other.address);
    crate::language::chosen(Finding::NodeCopied { address }.words())
}

/// `/status`
pub fn status(status: &StatusView, topic: &TopicView, peers: &[PeerView], now: UnixMs) -> String {
    let mut lines = vec![headline(topic)];
    lines.extend(membership(topic));
    lines.push(kept(topic));
    lines.extend(stalled(topic, now));
    lines.extend(super::limits::of_topic(topic));
    lines.extend(clock(&topic.clock));
    lines.extend(dated_ahead(topic.dated_ahead));
    lines.extend(super::timer::status(topic));
    lines.push(say!(
        "you are {npub}, keys in {store}, up {time}",
        "あなたは {npub}、鍵の場所: {store}、稼働 {time}",
        npub = status.author.pubkey.npub(),
        store = words::key_store(status.key_store),
        time = duration(status.uptime_ms)
    ));
    lines.extend(network_lines(status));
    lines.extend(relay_limit(status));
    lines.extend(compared_devices(topic, peers, now));
    lines.extend(super::mailbox::status(std::slice::from_ref(topic), now));
    let c = &topic.counters;
    lines.push(say!(
        "since the start: {stored} stored, {known} known already, {forged} forged, {refused} refused, {malformed} malformed, {foreign} of other programs",
        "起動から: 保存 {stored}、既知 {known}、偽造 {forged}、拒否 {refused}、不正な形式 {malformed}、ほかのプログラム {foreign}",
        stored = c.stored,
        known = c.duplicates,
        forged = c.forged,
        refused = c.refused,
        malformed = c.malformed,
        foreign = c.foreign + c.other_version
    ));
    lines.join("\n")
}

fn network_lines(status: &StatusView) -> [String; 2] {
    let listen: Vec<String> = status.listen.iter().map(ToString::to_string).collect();
    let listen = if listen.is_empty() {
        say!("nothing", "なし")
    } else {
        listen.join(", ")
    };
    let own = PeerSpec {
        peer: status.peer_id,
        addresses: status.addresses.clone(),
    };
    let place = if own.addresses.is_empty() {
        say!(
            "this node is {peer}, no address is known yet",
            "このノードは {peer}、アドレスはまだわかりません",
            peer = status.peer_id
        )
    } else {
        say!(
            "others can set this node as a peer: {own}",
            "ほかのノードに相手として設定できる値: {own}",
            own = own
        )
    };
    [
        say!(
            "listening on {listen}",
            "待ち受け: {listen}",
            listen = listen
        ),
        place,
    ]
}

fn relay_limit(status: &StatusView) -> Option<String> {
    let is_limited = status.discovery.relay.limited;
    is_limited.then(|| language::chosen(Finding::RelayLimits.words()))
}

fn discovery_line(status: &StatusView) -> String {
    let dht = &status.discovery.dht;
    let dht = match (dht.enabled, dht.bootstrapped) {
        (false, _) => say!("off", "オフ"),
        (true, false) => say!("no node has answered yet", "まだ応答なし"),
        (true, true) => say!(
            "{nodes}, {sent} sent, {received} received",
            "{nodes}、送信 {sent}、受信 {received}",
            nodes = counted::nodes(dht.table_nodes as u64),
            sent = size_text(dht.traffic.sent_bytes),
            received = size_text(dht.traffic.received_bytes),
        ),
    };
    let mdns = if status.discovery.mdns.enabled {
        say!("on", "オン")
    } else {
        say!("off", "オフ")
    };
    format!("DHT {dht} · LAN (mDNS) {mdns}")
}

/// `kukuri topic list`
pub fn topics(topics: &[TopicView], now: UnixMs) -> String {
    if topics.is_empty() {
        return say!(
            "you have joined no topic; join a public one: kukuri topic join lobby",
            "参加しているトピックはありません。公開トピックに参加するには: kukuri topic join lobby"
        );
    }
    let mut rows = vec![[
        say!("topic", "トピック"),
        say!("state", "状態"),
        say!("online", "オンライン"),
        say!("messages", "メッセージ"),
        say!("unread", "未読"),
        say!("last message", "最後のメッセージ"),
    ]];
    rows.extend(topics.iter().map(|topic| {
        [
            with_title(name_with_kind(topic), topic.shared_title.as_deref()),
            match stays_out(topic) {
                Some(standing) if !topic.talk.iter().any(|talk| talk.has_lost_device) => {
                    language::standing(standing)
                }
                _ => talk_state(topic)
                    .or_else(|| topic.state.map(|_| state_of(topic)))
                    .unwrap_or_else(|| "-".to_owned()),
            },
            topic.neighbours.to_string(),
            grouped(topic.posts),
            match topic.unread + new_lines(topic) {
                0 if topic.is_marked_unread => say!("marked", "印あり"),
                unread => grouped(unread),
            },
            last_post(topic, now),
        ]
    }));
    table(&rows)
}

/// Returns a topic's name, marked if it is private or a direct message.
pub fn name_with_kind(topic: &TopicView) -> String {
    if let Some(name) = name_of_talk(topic) {
        return say!(
            "{topic} (direct message)",
            "{topic}（ダイレクトメッセージ）",
            topic = name
        );
    }
    let name = column(&topic.name, topic.id);
    match topic.visibility {
        Visibility::Public => format!("#{name}"),
        Visibility::Private => say!("#{topic} (private)", "#{topic}（非公開）", topic = name),
    }
}

/// Returns the reason why this device is not a member of a private topic, or `None` if it is one.
fn stays_out(topic: &TopicView) -> Option<Standing> {
    topic.standing.filter(|standing| *standing != Standing::In)
}

/// Explains what keeps a private topic from working. Returns `None` if it works.
pub(super) fn membership(topic: &TopicView) -> Option<String> {
    match stays_out(topic) {
        Some(standing @ Standing::Waiting) => Some(say!(
            "{standing}: kukuri goes on asking while your node runs",
            "{standing}。ノードが動いている間、kukuri は頼み続けます",
            standing = language::standing(standing)
        )),
        Some(standing @ Standing::Out) => Some(say!(
            "{standing}: ask an admin for an invite, unless you removed only this device",
            "{standing}。このデバイスだけを外したのでなければ、管理者に招待を頼んでください",
            standing = language::standing(standing)
        )),
        Some(standing) => Some(say!(
            "{standing}: ask an admin for an invite",
            "{standing}。管理者に招待を頼んでください",
            standing = language::standing(standing)
        )),
        None if topic.standing.is_some() && topic.epoch == Epoch(0) => Some(say!(
            "the secret of the topic is not here yet: a member who has it must be online",
            "トピックの秘密がまだ届いていません。持っているメンバーがオンラインになる必要があります"
        )),
        None => None,
    }
}

/// `kukuri topic show`
pub fn topic(topic: &TopicView, now: UnixMs) -> String {
    let members = match topic.state {
        Some(_) if topic.neighbours == 0 && topic.standing.is_some() => state_of(topic),
        Some(_) => say!(
            "{state}, {members} connected",
            "{state}、{members}と接続",
            state = state_of(topic),
            members = counted::members(topic.neighbours as u64)
        ),
        None => say!("no node is running", "ノードは動いていません"),
    };
    let posts = say!(
        "{posts}, {unread} unread, last one {time}",
        "{posts} 件、未読 {unread} 件、最後は {time}",
        posts = grouped(topic.posts),
        unread = grouped(topic.unread + new_lines(topic)),
        time = last_post(topic, now)
    );
    let row = |name: String, value: String| format!("{}{value}", text::padded(&name, 11));
    let mut lines = vec![
        topic_intro(topic),
        row("id".to_owned(), topic.id.to_string()),
        row(say!("members", "メンバー"), members),
        row(say!("messages", "メッセージ"), posts),
    ];
    if topic.is_marked_unread {
        lines.push(row(String::new(), say!("marked as unread", "未読の印あり")));
    }
    lines.extend(
        topic
            .timer
            .as_ref()
            .map(|_| row(say!("timer", "タイマー"), super::timer::setting(topic))),
    );
    if let Some(founder) = &topic.founder {
        lines.push(row(
            say!("founder", "創設者"),
            super::community::name_and_key(founder),
        ));
    }
    lines.extend(shared_texts::describe(topic, SharedText::Title));
    lines.extend(shared_texts::describe(topic, SharedText::Description));
    lines.join("\n")
}

fn last_post(topic: &TopicView, now: UnixMs) -> String {
    match topic.last_post_at {
        Some(at) => ago(at, now),
        None => say!("never", "なし"),
    }
}

/// Returns the topic's status in one line.
pub(super) fn headline(topic: &TopicView) -> String {
    let stands = stands(topic);
    let members = topic.in_step.iter().map(|device| {
        let author = device.author.as_ref();
        author.map(|author| author.pubkey).ok_or(device.peer)
    });
    let members = BTreeSet::from_iter(members).len() as u64;
    match (members, topic.complete_since) {
        (0, _) => stands,
        (count, Some(since)) => say!(
            "{stands}, complete since {date}: the same as {members}",
            "{stands}、{date} 以降は{members}と同じ内容で揃っています",
            stands = stands,
            date = utc_date(since),
            members = counted::members(count)
        ),
        (count, None) => say!(
            "{stands}, complete: the same as {members}",
            "{stands}、{members}と同じ内容で揃っています",
            stands = stands,
            members = counted::members(count)
        ),
    }
}

/// Says how much of the topic this device stores.
pub(super) fn kept(topic: &TopicView) -> String {
    let others = topic.spared_bytes + topic.current_bytes;
    let recent = topic.stored_bytes.saturating_sub(others);
    let stored = size_text(recent);
    let used = match topic.ceiling_bytes {
        Some(most) => say!(
            "{stored} of at most {most}",
            "{stored}（上限 {most}）",
            stored = stored,
            most = size_text(most)
        ),
        None => stored,
    };
    let mut parts = vec![match topic.complete_since {
        Some(since) if topic.spared_bytes > 0 => say!(
            "kept here: {used}, and {spared} of messages from before {date}",
            "保存量: {used}、ほかに {date} より前のメッセージが {spared}",
            used = used,
            spared = size_text(topic.spared_bytes),
            date = utc_date(since)
        ),
        Some(since) => say!(
            "kept here: {used}, nothing from before {date}",
            "保存量: {used}、{date} より前は保存していません",
            used = used,
            date = utc_date(since)
        ),
        None => say!("kept here: {used}", "保存量: {used}", used = used),
    }];
    if topic.current_bytes > 0 {
        let size = size_text(topic.current_bytes);
        parts.push(say!(
            "values and profiles: {size}",
            "値とプロフィール: {size}",
            size = size
        ));
    }
    if topic.ceiling_bytes.is_some_and(|most| recent > most) {
        parts.push(say!(
            "a running node removes old messages, but none of the last ten minutes",
            "ノードの実行中に古いメッセージから削除します（直近 10 分のものは残します）"
        ));
    }
    parts.join("; ")
}

/// Returns the notice above a page about the messages that the quota has removed. Returns `None` if
/// the page is full, so that older posts may be stored, or if nothing was removed.
pub fn begin_of(page: &Posts, limit: u32) -> Option<String> {
    let is_begin = (page.posts.len() as u64) < u64::from(limit);
    is_begin.then(|| not_kept(&page.topic)).flatten()
}

/// Returns the heading of the late posts that are older than the page.
pub fn earlier_posts(count: usize) -> String {
    let posts = counted::earlier_posts(count as u64);
    say!(
        "{posts} arrived:",
        "{posts}が遅れて届きました:",
        posts = posts
    )
}

/// Returns the heading that separates the page from those late posts.
pub fn newest_posts() -> String {
    say!("the newest messages:", "最新のメッセージ:")
}

/// Says from which date on this device keeps a topic's messages. Returns `None` if it keeps all.
pub(super) fn not_kept(topic: &TopicView) -> Option<String> {
    let since = topic.complete_since?;
    let date = utc_date(since);
    let most = topic
        .ceiling_bytes
        .map_or_else(|| say!("none", "なし"), size_text);
    Some(match topic.spared_bytes {
        0 => say!(
            "this machine keeps no messages from before {date}: storage.topic_bytes_max is {most}",
            "{date} より前のメッセージはこのマシンに保存されていません（storage.topic_bytes_max は {most}）",
            date = date,
            most = most
        ),
        _ => say!(
            "this machine keeps only some messages from before {date}: storage.topic_bytes_max is {most}",
            "{date} より前のメッセージは、このマシンには一部だけ保存されています（storage.topic_bytes_max は {most}）",
            date = date,
            most = most
        ),
    })
}

/// The warning of own posts that are dated in the future; `None` without any.
pub(super) fn dated_ahead(count: u64) -> Option<String> {
    (count > 0).then(|| {
        say!(
            "dated in the future, so no member gets them: {posts} of yours. kukuri sends them again once another clock confirms yours. To do it now: kukuri sync --resend",
            "あなたの{posts}は日付が未来になっていて、メンバーに届きません。時計が合っていると確認できしだい、自動で送り直します。今すぐ送り直すには: kukuri sync --resend",
            posts = counted::posts(count)
        )
    })
}

/// Reports that the store has begun to refuse other members' events, or with `None` that it accepts
/// them again.
pub fn storage(stalled: Option<StalledView>) -> String {
    match stalled {
        Some(stalled) => say!(
            "{why}: kukuri fetches no messages until you fix this, and then goes on by itself",
            "{why}。解消するまで、ほかのメンバーのメッセージは取得しません（解消すると自動で再開します）",
            why = trouble(stalled.reason)
        ),
        None => say!(
            "kukuri can store messages again, and goes on fetching them",
            "保存できるようになったので、取得を再開します"
        ),
    }
}

/// Explains why other members' events are not being stored. Returns `None` if they are.
pub(super) fn stalled(topic: &TopicView, now: UnixMs) -> Option<String> {
    let stalled = topic.stalled?;
    Some(say!(
        "{why}: kukuri has fetched no messages for {time}; it goes on by itself when you fix this",
        "{why}。{time}前から取得を止めています（解消すると自動で再開します）",
        why = trouble(stalled.reason),
        time = duration(now.0.saturating_sub(stalled.since.0))
    ))
}

fn trouble(reason: StoreTrouble) -> String {
    match reason {
        StoreTrouble::DiskFull => say!("the disk is full", "ディスクに空きがありません"),
        StoreTrouble::DiskLow => say!(
            "the disk has less free room than storage.disk_free_min",
            "ディスクの空きが storage.disk_free_min を下回っています"
        ),
        StoreTrouble::ReadOnly => say!(
            "the database cannot be written",
            "データベースに書き込めません"
        ),
        StoreTrouble::Database => say!(
            "the database fails (the log says more)",
            "データベースで問題が起きています（詳細はログ）"
        ),
    }
}

/// Formats a date in UTC, so that it is the same for every reader.
fn utc_date(at: UnixMs) -> String {
    // An author may write any number, even one outside the calendar.
    let at = i64::try_from(at.0).ok();
    let at = at.and_then(DateTime::from_timestamp_millis);
    at.map_or_else(|| "-".to_owned(), |at| at.date_naive().to_string())
}

fn stands(topic: &TopicView) -> String {
    say!(
        "#{topic}: {state}, {members} connected, {posts}",
        "#{topic}: {state}、{members}と接続、{posts}",
        topic = topic.name,
        state = state_of(topic),
        members = counted::members(topic.neighbours as u64),
        posts = counted::posts(topic.posts)
    )
}

/// Returns the topic's connection state in words.
fn state_of(topic: &TopicView) -> String {
    match topic.state {
        Some(
            ConnectionState::Alone | ConnectionState::Discovering | ConnectionState::Connecting,
        ) if mailbox::in_use(topic).is_some_and(MailboxView::is_read) => {
            say!("by mailbox", "メールボックス経由")
        }
        // Do not say "alone" in a private topic, where offline people are still members.
        Some(ConnectionState::Alone) if topic.standing.is_some() => {
            say!("nobody online", "全員オフライン")
        }
        Some(state) => words::state(state),
        None => say!("no node is running", "ノードは動いていません"),
    }
}

/// A line for each device that is in sync, and for each that was.
pub(super) fn compared_devices(topic: &TopicView, peers: &[PeerView], now: UnixMs) -> Vec<String> {
    let lines = topic
        .in_step
        .iter()
        .map(|device| in_step(topic, device, peers, now));
    lines.chain(out_of_step(topic, peers, now)).collect()
}

/// A line for each device that may lack something by now.
pub(super) fn out_of_step(topic: &TopicView, peers: &[PeerView], now: UnixMs) -> Vec<String> {
    let line = |device: &OutOfStepView| {
        say!(
            "{peer} was last in sync {ago} ago, and may lack newer messages",
            "{peer} と同じ内容だったのは {ago}前までで、新しいメッセージは届いていないかもしれません",
            peer = name_of(topic, device.peer, device.author.as_ref(), peers),
            ago = duration(now.0.saturating_sub(device.last.0))
        )
    };
    topic.out_of_step.iter().map(line).collect()
}

/// The name of a device's member, also of one who is not connected. The start of the device's id stands in for an
/// unknown name, and tells a member's devices apart.
fn name_of(
    topic: &TopicView,
    peer: PeerId,
    author: Option<&AuthorView>,
    peers: &[PeerView],
) -> String {
    let Some(author) = author.filter(|author| author.name.is_some()) else {
        return named(&peer.short(), peers);
    };
    let in_step = topic.in_step.iter().map(|device| &device.author);
    let all = in_step.chain(topic.out_of_step.iter().map(|device| &device.author));
    let all = Vec::from_iter(all.flatten());
    let seen = super::Seen::of_namesakes(all.iter().copied());
    let name = super::devices::person_name(&seen.tell_apart(author));
    if all.iter().filter(|other| **other == author).count() > 1 {
        format!("{name} ({})", peer.short())
    } else {
        name
    }
}

/// Returns the line for a device that is in sync.
fn in_step(topic: &TopicView, device: &InStepView, peers: &[PeerView], now: UnixMs) -> String {
    let age = |at: UnixMs| duration(now.0.saturating_sub(at.0));
    say!(
        "in sync with {peer} for {time}, seen {ago} ago",
        "{peer} と {time}前から同じ内容（{ago}前に確認）",
        peer = name_of(topic, device.peer, device.author.as_ref(), peers),
        time = age(device.since),
        ago = age(device.last)
    )
}

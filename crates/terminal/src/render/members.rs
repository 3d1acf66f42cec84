//! The lines about members: how kukuri looks for them, who connects and disconnects, and what is
//! fetched.
//!
//! Owns the names of the sources of discovery. Must never show a search result unsanitised, since
//! it may come from a peer.

use kukuri_application::views::{AuthorView, ExplainView, PeerView, SourceView};
use kukuri_domain::{
    PeerId, UnixMs,
    peer::{FoundBy, PathKind, SourceKind},
};

use super::{
    Seen, checks, clock, counted,
    figures::{duration, milliseconds, table},
    grouped, seconds,
    standing::{headline, membership, out_of_step, stalled},
    words,
};
use crate::{
    language::{self, say},
    text,
};

/// Returns the chat's third line, which lists the sources that are searching for members.
pub fn looking(sources: &[SourceView]) -> String {
    let asked: Vec<String> = sources
        .iter()
        .filter(|source| source.source != SourceKind::Ticket)
        .filter(|source| source.enabled || !is_configured_by_hand(source.source))
        .map(|source| {
            format!(
                "{} {}",
                short_source(source.source),
                text::one_line(&language::source_state(source))
            )
        })
        .collect();
    say!(
        "looking for members   {asked}",
        "メンバーを探しています   {asked}",
        asked = asked.join(" · ")
    )
}

/// Says that nobody has been found so far, with each source's result and what that means.
pub fn alone(sources: &[SourceView], has_mailbox: bool) -> String {
    let asked: Vec<String> = sources
        .iter()
        .filter(|source| source.enabled && source.source != SourceKind::Ticket)
        .map(|source| {
            let result = match source.result.as_str() {
                "-" => language::source_state(source),
                _ => language::source_result(source),
            };
            format!(
                "{}: {}",
                short_source(source.source),
                text::one_line(&result)
            )
        })
        .collect();
    if asked.is_empty() {
        return say!(
            "kukuri cannot find anybody: every way of looking for members is switched off",
            "メンバーを見つけられません。探す方法がすべて無効になっています"
        );
    }
    if has_mailbox {
        return say!(
            "nobody is online   {asked}\n\
             kukuri keeps looking; your messages wait here until the mailbox takes them, or somebody comes",
            "オンラインのメンバーはいません   {asked}\n\
             引き続き探します。メッセージは、メールボックスに入るか誰かが来るまで、ここで待機します",
            asked = asked.join(" · ")
        );
    }
    say!(
        "nobody here yet   {asked}\n\
         kukuri keeps looking; it stores your messages, and sends them when somebody comes",
        "まだ誰もいません   {asked}\n\
         引き続き探します。メッセージは保存し、誰かが来たときに送ります",
        asked = asked.join(" · ")
    )
}

/// `/peers`
pub fn peers(peers: &[PeerView], now: UnixMs) -> String {
    if peers.is_empty() {
        return say!("no member is connected", "接続しているメンバーはいません");
    }
    let mut rows = vec![[
        say!("peer", "相手"),
        say!("path", "経路"),
        say!("rtt", "往復時間"),
        say!("found by", "見つけた方法"),
        say!("since", "接続時間"),
    ]];
    let seen = find_namesakes(peers);
    rows.extend(peers.iter().map(|peer| {
        [
            label(peer, &seen),
            words::path(peer.path),
            peer.rtt_ms.map_or_else(|| "-".to_owned(), milliseconds),
            format!(
                "{}{}",
                found_by_text(peer.found_by).trim_start_matches("by "),
                peer.search_ms
                    .map_or_else(String::new, |ms| format!(", {}", seconds(ms)))
            ),
            duration(now.0.saturating_sub(peer.connected_at.0)),
        ]
    }));
    table(&rows)
}

/// Returns a peer's label: its person's name or key, or else the peer's own id.
fn label(peer: &PeerView, seen: &Seen) -> String {
    let author = peer.author.as_ref();
    match (&peer.name, author) {
        (Some(name), Some(author)) if seen.is_shared(author) => {
            format!("{} {}", text::one_line(name), author.pubkey.short())
        }
        (Some(name), _) => text::one_line(name),
        (None, Some(author)) => author.pubkey.short(),
        (None, None) => peer.id.short(),
    }
}

fn find_namesakes(peers: &[PeerView]) -> Seen {
    Seen::of_namesakes(peers.iter().filter_map(|peer| peer.author.as_ref()))
}

/// "found ken by DHT in 0.9 s, direct connection, 23 ms".
pub fn peer_joined(
    who: &str,
    found_by: FoundBy,
    after_ms: u64,
    path: Option<(PathKind, Option<u64>)>,
) -> String {
    let peer = who;
    let took = seconds(after_ms);
    let mut line = match found_by {
        FoundBy::Inbound => say!(
            "{peer} found us after {took}",
            "{took}後に {peer} がこちらを発見",
            peer = peer,
            took = took
        ),
        FoundBy::Neighbour => say!(
            "found {peer} after {took}, told by a member",
            "{took}後に {peer} を発見（メンバーの紹介）",
            peer = peer,
            took = took
        ),
        // The known peers include a member who has only just joined, so the line does not say "known".
        FoundBy::Known => say!(
            "found {peer} in {took}",
            "{took}で {peer} を発見",
            peer = peer,
            took = took
        ),
        FoundBy::Manual => say!(
            "found {peer} in {took}, a configured peer",
            "{took}で {peer} を発見（設定した相手）",
            peer = peer,
            took = took
        ),
        by => say!(
            "found {peer} {by} in {took}",
            "{took}で {peer} を発見（{by}）",
            peer = peer,
            by = found_by_text(by),
            took = took
        ),
    };
    let kind = match path.map(|(kind, _)| kind) {
        Some(PathKind::Direct) => say!(", direct connection", "、直接接続"),
        Some(PathKind::Relay) => say!(", through a relay", "、リレー経由"),
        Some(PathKind::Lan) => say!(", direct connection on the LAN", "、LAN で直接接続"),
        Some(PathKind::None) | None => String::new(),
    };
    line.push_str(&kind);
    if let Some((kind, Some(rtt_ms))) = path
        && kind != PathKind::None
    {
        line.push_str(&say!(", {rtt}", "、{rtt}", rtt = milliseconds(rtt_ms)));
    }
    line
}

/// Returns the line that names a peer's person, if that person has a name.
pub fn peer_author(peer: PeerId, author: &AuthorView) -> Option<String> {
    let name = text::one_line(author.name.as_deref()?);
    Some(say!(
        "{peer} is {name}",
        "{peer} は {name} さんです",
        peer = peer.short(),
        name = name
    ))
}

/// Returns the line for a member who was announced without a name, and is now known.
pub fn peer_known(who: &str) -> String {
    say!("{name} is here", "{name} さんがいます", name = who)
}

/// The connection to a member has ended. They are still a member, and may be online through others.
pub fn peer_disconnected(who: &str) -> String {
    say!(
        "{peer} is no longer connected",
        "{peer} との接続が切れました",
        peer = who
    )
}

/// Returns the chat's line for a member who has disconnected. `left` is the number of members who
/// are still connected.
pub fn peer_left(who: &str, left: usize) -> String {
    if left == 0 {
        say!(
            "{peer} is no longer connected, and nobody else is here; kukuri keeps looking",
            "{peer} との接続が切れました。今は誰もいません。引き続き探します",
            peer = who
        )
    } else {
        peer_disconnected(who)
    }
}

/// History arrived.
pub fn fetched(who: &str, new: u64) -> String {
    let posts = counted::missed_posts(new);
    say!(
        "fetched {posts} from {peer}",
        "{peer} から{posts}を取得",
        posts = posts,
        peer = who
    )
}

/// How far fetching has come, with a bar.
pub fn progress(who: &str, fetched: u64, of: u64) -> String {
    say!(
        "fetching missed messages from {peer}  [{bar}] {fetched}/{of}",
        "{peer} から未取得のメッセージを取得中  [{bar}] {fetched}/{of}",
        peer = who,
        bar = super::figures::bar(fetched, of),
        fetched = grouped(fetched),
        of = grouped(of)
    )
}

/// `/explain`
pub fn explain(explain: &ExplainView, now: UnixMs) -> String {
    let head = headline(&explain.topic);
    let mut rows = vec![[
        say!("source", "方法"),
        say!("state", "状態"),
        say!("result", "結果"),
    ]];
    rows.extend(
        explain
            .sources
            .iter()
            .filter(|s| s.source != SourceKind::Ticket)
            .map(|source| {
                [
                    long_source(source.source),
                    text::one_line(&language::source_state(source)),
                    named(&language::source_result(source), &explain.peers),
                ]
            }),
    );
    let behind = out_of_step(&explain.topic, &explain.peers, now);
    let mut parts = vec![[vec![head], behind].concat().join("\n")];
    parts.extend(membership(&explain.topic));
    parts.extend(stalled(&explain.topic, now));
    parts.extend(super::limits::of_topic(&explain.topic));
    parts.extend(clock(&explain.topic.clock));
    parts.extend([table(&rows), peers(&explain.peers, now)]);
    let attempts = last_attempts(explain);
    if !attempts.is_empty() {
        parts.push(attempts);
    }
    let conclusion = checks::cause(&explain.conclusion);
    if !conclusion.is_empty() {
        parts.push(conclusion.join("\n"));
    }
    parts.join("\n\n")
}

/// Replaces the peer ids in a text of discovery with the names of the connected people.
pub(super) fn named(text: &str, peers: &[PeerView]) -> String {
    let text = text::one_line(text);
    let seen = find_namesakes(peers);
    peers.iter().fold(text, |text, peer| {
        text.replace(&peer.id.short(), &label(peer, &seen))
    })
}

/// Renders the latest attempts. Only the JSON output has all of them.
fn last_attempts(explain: &ExplainView) -> String {
    const SHOWN: usize = 12;
    if explain.attempts.is_empty() {
        return String::new();
    }
    let mut rows = vec![[
        say!("at", "時点"),
        say!("source", "方法"),
        say!("peer", "相手"),
        say!("took", "所要"),
        say!("result", "結果"),
    ]];
    let skipped = explain.attempts.len().saturating_sub(SHOWN);
    rows.extend(explain.attempts.iter().skip(skipped).map(|attempt| {
        let detail = named(&language::detail(attempt), &explain.peers);
        let result = words::result(attempt.result);
        [
            seconds(attempt.started_after_ms),
            short_source(attempt.source),
            attempt.peer.map_or_else(
                || "-".to_owned(),
                |peer| named(&peer.short(), &explain.peers),
            ),
            attempt.took_ms.map_or_else(|| "-".to_owned(), milliseconds),
            if detail.is_empty() {
                result
            } else {
                format!("{result}: {detail}")
            },
        ]
    }));
    table(&rows)
}

/// Returns whether a source is off unless the user configures it. Such a source is not mentioned
/// while it is off.
fn is_configured_by_hand(source: SourceKind) -> bool {
    matches!(source, SourceKind::Manual | SourceKind::Bootstrap)
}

fn short_source(source: SourceKind) -> String {
    match source {
        SourceKind::Ticket => say!("invite", "招待"),
        SourceKind::Known => say!("known peers", "以前の相手"),
        SourceKind::Mdns => "LAN".to_owned(),
        SourceKind::Dht => "DHT".to_owned(),
        SourceKind::Manual => say!("configured peers", "設定した相手"),
        SourceKind::Bootstrap => say!("bootstrap", "ブートストラップ"),
    }
}

fn long_source(source: SourceKind) -> String {
    if source == SourceKind::Mdns {
        "LAN (mDNS)".to_owned()
    } else {
        short_source(source)
    }
}

/// How a peer was found, in words.
fn found_by_text(found_by: FoundBy) -> String {
    match found_by {
        FoundBy::Ticket => say!("by invite", "招待"),
        FoundBy::Known => short_source(SourceKind::Known),
        FoundBy::Mdns => say!("by LAN", "LAN"),
        FoundBy::Dht => say!("by DHT", "DHT"),
        FoundBy::Manual => say!("configured", "設定した相手"),
        FoundBy::Bootstrap => say!("by bootstrap", "ブートストラップ"),
        FoundBy::Neighbour => say!("told by a member", "メンバーの紹介"),
        FoundBy::Inbound => say!("it found us", "相手から"),
    }
}

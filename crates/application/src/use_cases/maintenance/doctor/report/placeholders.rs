//! Redacts texts for the public report of `doctor`, by keeping only what is known to be harmless.
//!
//! A text keeps only numbers, and the words that kukuri, its libraries or the system use themselves (`words.txt`). A
//! name or an id gets a placeholder such as `topic-1`, the same one everywhere. Everything else is dropped, so a
//! message that a later version adds shows too little rather than too much.

use std::{
    collections::{BTreeMap, HashMap, HashSet},
    net::{IpAddr, SocketAddr},
    sync::OnceLock,
};

/// Stands for what was left out.
const LEFT_OUT: &str = "…";

/// The words that may stay, in lower case, one on each line.
const WORDS: &str = include_str!("words.txt");

/// The length of the short form of an id, as messages show it.
const SHORT_ID_DIGITS: usize = 8;

/// The most digits of a number that stays. A longer one may be a telephone number or an account number.
const NUMBER_DIGITS_MAX: usize = 7;

/// The kind of thing that a placeholder stands for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Kind {
    Topic,
    Person,
    Peer,
    Address,
    Path,
    Id,
}

impl Kind {
    fn word(self) -> &'static str {
        match self {
            Kind::Topic => "topic",
            Kind::Person => "person",
            Kind::Peer => "peer",
            Kind::Address => "address",
            Kind::Path => "path",
            Kind::Id => "id",
        }
    }
}

/// The placeholders of one report.
#[derive(Debug, Default)]
pub(super) struct Placeholders {
    counts: BTreeMap<Kind, usize>,
    /// The placeholder of each known name or id, by its lower-case form.
    by_name: HashMap<String, String>,
}

impl Placeholders {
    /// Returns the placeholder of one thing that has all these `names`, such as a topic's name and its id. Makes a new
    /// one if none of them is known, and registers them all.
    pub(super) fn of(&mut self, kind: Kind, names: &[&str]) -> String {
        let keys = names.iter().map(|name| name.trim().to_lowercase());
        let keys: Vec<String> = keys.filter(|key| !key.is_empty()).collect();
        let known = keys.iter().find_map(|key| self.by_name.get(key)).cloned();
        let placeholder = known.unwrap_or_else(|| {
            let count = self.counts.entry(kind).or_default();
            *count += 1;
            format!("{}-{count}", kind.word())
        });
        for key in keys {
            // Messages show only the first digits of an id, so register that short form too.
            if is_id(&key) && key.len() > SHORT_ID_DIGITS {
                let short = key[..SHORT_ID_DIGITS].to_owned();
                self.by_name
                    .entry(short)
                    .or_insert_with(|| placeholder.clone());
            }
            self.by_name
                .entry(key)
                .or_insert_with(|| placeholder.clone());
        }
        placeholder
    }

    /// Redacts an address or the name of a host. Loopback and unspecified addresses stay, since every machine has them.
    pub(super) fn address(&mut self, text: &str) -> String {
        let ip = match (text.parse::<SocketAddr>(), text.parse::<IpAddr>()) {
            (Ok(address), _) => Some(address.ip()),
            (_, Ok(ip)) => Some(ip),
            _ => None,
        };
        match ip {
            Some(ip) if ip.is_loopback() || ip.is_unspecified() => text.to_owned(),
            Some(ip) => self.of(Kind::Address, &[&ip.to_string()]),
            None => self.of(Kind::Address, &[text]),
        }
    }

    /// Redacts a text: known names become placeholders, harmless words stay, and the rest is left out.
    pub(super) fn text(&mut self, text: &str) -> String {
        let text = self.with_known_names(text);
        let text = self.without_addresses(&text);
        let mut shown: Vec<String> = Vec::new();
        for part in text.split_whitespace() {
            let part = self.part(part);
            let is_repeated = part == LEFT_OUT && shown.last().is_some_and(|last| last == LEFT_OUT);
            if !is_repeated {
                shown.push(part);
            }
        }
        shown.join(" ")
    }

    /// Replaces the registered names in a text. This comes first, because a name may span several words.
    fn with_known_names(&self, text: &str) -> String {
        let mut names: Vec<(&String, &String)> = self.by_name.iter().collect();
        // Replace the longest name first, because it may contain another one.
        names.sort_by_key(|(name, _)| (std::cmp::Reverse(name.len()), *name));
        let mut lower = text.to_lowercase();
        let mut text = text.to_owned();
        for (name, placeholder) in names {
            if !lower.contains(name.as_str()) {
                continue;
            }
            let mut words = name.split(|c: char| !c.is_alphanumeric());
            let is_telling = words.any(|word| !word.is_empty() && !is_plain(word));
            text = if is_telling {
                replaced(&text, name, placeholder)
            } else {
                // The name consists of harmless words that a message may use too. Replace it only after a `#`.
                replaced(&text, &format!("#{name}"), &format!("#{placeholder}"))
            };
            lower = text.to_lowercase();
        }
        text
    }

    /// Replaces IP addresses by placeholders. They need a step of their own, because they consist of numbers and
    /// punctuation, which would otherwise stay.
    fn without_addresses(&mut self, text: &str) -> String {
        let is_part = |c: char| c.is_ascii_hexdigit() || matches!(c, ':' | '.' | '[' | ']');
        let mut shown = String::new();
        let mut rest = text;
        while let Some(begin) = rest.find(is_part) {
            let (before, from) = rest.split_at(begin);
            let end = from.find(|c| !is_part(c)).unwrap_or(from.len());
            let (run, after) = from.split_at(end);
            shown.push_str(before);
            match address_in(run) {
                Some(address) => {
                    let (left, right) = run.split_once(address).unwrap_or_default();
                    shown.push_str(&format!("{left}{}{right}", self.address(address)));
                }
                None if looks_like_ipv6(run) => shown.push_str(LEFT_OUT),
                None => shown.push_str(run),
            }
            rest = after;
        }
        shown.push_str(rest);
        shown
    }

    /// Redacts one run of characters between spaces, and keeps the punctuation around it.
    fn part(&mut self, part: &str) -> String {
        let is_edge = |c: char| !c.is_alphanumeric() && !matches!(c, '/' | '~' | '…' | '%');
        let core = part.trim_matches(is_edge);
        let Some(at) = part.find(core).filter(|_| !core.is_empty()) else {
            return edges(part);
        };
        let before = edges(&part[..at]);
        let after = edges(&part[at + core.len()..]);
        let is_named = part[..at].ends_with('#');
        format!("{before}{}{after}", self.core(core, is_named))
    }

    /// Redacts one word without its surrounding punctuation. `is_named` says that a `#` precedes it, so it is a topic's
    /// name.
    fn core(&mut self, core: &str, is_named: bool) -> String {
        if is_placeholder(core) {
            return core.to_owned();
        }
        if is_named {
            return self.of(Kind::Topic, &[core]);
        }
        if let Some((name, value)) = core.split_once('=') {
            return format!("{}={}", self.part(name), self.part(value));
        }
        if core.parse::<IpAddr>().is_ok()
            || core.parse::<SocketAddr>().is_ok()
            || core.contains("://")
        {
            return self.address(core);
        }
        if is_id(core) {
            return self.of(Kind::Id, &[core]);
        }
        let mut words = core
            .split(|c: char| !c.is_alphanumeric())
            .filter(|word| !word.is_empty());
        if words.all(is_plain) && core.chars().all(|c| c.is_ascii() || c == '…' || c == 'µ') {
            return core.to_owned();
        }
        if core.contains(['/', '\\']) {
            self.of(Kind::Path, &[core])
        } else {
            LEFT_OUT.to_owned()
        }
    }
}

/// Finds the IP address in a run of digits and signs, without the punctuation of the sentence around it.
fn address_in(run: &str) -> Option<&str> {
    let is_address = |text: &&str| {
        // Require a digit. Otherwise the "de::" of "node::" would parse as an IPv6 address.
        let has_digits = text.contains(|c: char| c.is_ascii_digit());
        has_digits && (text.parse::<SocketAddr>().is_ok() || text.parse::<IpAddr>().is_ok())
    };
    let sentence = run.trim_end_matches([':', '.']);
    let open = sentence.trim_start_matches('[');
    let closed = sentence.trim_end_matches(']');
    let inner = open.trim_end_matches(']');
    [run, sentence, open, closed, inner]
        .into_iter()
        .find(is_address)
}

/// Whether a run of digits and signs may be a part of an IPv6 address. A time of day has only two colons.
fn looks_like_ipv6(run: &str) -> bool {
    let has_digits = run.contains(|c: char| c.is_ascii_digit());
    has_digits && (run.matches(':').count() > 2 || run.contains("::") && run.len() > 5)
}

/// Keeps only ASCII punctuation. Any other symbol, such as an emoji, could be somebody's name.
fn edges(text: &str) -> String {
    text.chars().filter(char::is_ascii_punctuation).collect()
}

/// Whether a word reveals nothing about anybody: it is in `words.txt`, a short number, or both together, as in `12ms`.
fn is_plain(word: &str) -> bool {
    static KNOWN: OnceLock<HashSet<&str>> = OnceLock::new();
    let known = KNOWN.get_or_init(|| WORDS.lines().collect());
    let digits = word.chars().take_while(char::is_ascii_digit).count();
    let (number, rest) = word.split_at(digits);
    let is_short = number.len() <= NUMBER_DIGITS_MAX;
    is_short && (rest.is_empty() || known.contains(rest.to_lowercase().as_str()))
}

/// Whether this is an id, or the beginning of one.
fn is_id(text: &str) -> bool {
    text.len() >= SHORT_ID_DIGITS && text.chars().all(|c| c.is_ascii_hexdigit())
}

fn is_placeholder(text: &str) -> bool {
    use Kind::{Address, Id, Path, Peer, Person, Topic};
    let Some((word, number)) = text.rsplit_once('-') else {
        return false;
    };
    let is_number = !number.is_empty() && number.chars().all(|c| c.is_ascii_digit());
    let kinds = [Topic, Person, Peer, Address, Path, Id];
    is_number && number.len() <= NUMBER_DIGITS_MAX && kinds.iter().any(|kind| kind.word() == word)
}

/// Replaces a name, in upper or lower case, wherever it is not a part of a longer word.
fn replaced(text: &str, name: &str, placeholder: &str) -> String {
    let lower = text.to_lowercase();
    // Some letters change their length with their case. Then offsets in `lower` do not fit `text`.
    if lower.len() != text.len() || !lower.contains(name) {
        return if lower.contains(name) {
            lower.replace(name, placeholder)
        } else {
            text.to_owned()
        };
    }
    let is_letter = |c: Option<char>| c.is_some_and(|c| c.is_ascii_alphanumeric());
    let mut shown = String::new();
    let mut from = 0;
    for (at, _) in lower.match_indices(name) {
        let end = at + name.len();
        if at < from
            || is_letter(lower[..at].chars().next_back())
            || is_letter(lower[end..].chars().next())
        {
            continue;
        }
        shown.push_str(&text[from..at]);
        shown.push_str(placeholder);
        from = end;
    }
    shown.push_str(&text[from..]);
    shown
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{catalogue::causes::Cause, ports::Reason};

    const PEER: &str = "3f2a00000000000000000000000000000000000000000000000000000000beef";

    fn placeholders() -> Placeholders {
        let mut placeholders = Placeholders::default();
        placeholders.of(Kind::Topic, &["Grandma's birthday", "aa11bb22cc33"]);
        placeholders.of(Kind::Topic, &["node"]);
        placeholders.of(Kind::Person, &["Zoë"]);
        placeholders.of(Kind::Peer, &[PEER]);
        placeholders
    }

    #[track_caller]
    fn check(text: &str, expected: &str) {
        assert_eq!(placeholders().text(text), expected);
    }

    #[test]
    fn known_things_have_placeholders() {
        check(
            "#grandma's birthday: the disk is full",
            "#topic-1: the disk is full",
        );
        check("aa11bb22 is not joined", "topic-1 is not joined");
        check("a node of #node", "a node of #topic-2");
        check("Zoë left", "person-1 left");
        check(
            "peer=3f2a0000 no answer in 10 s",
            "peer=peer-1 no answer in 10 s",
        );
        check(PEER, "peer-1");
    }

    #[test]
    fn unknown_things_are_left_out_or_numbered() {
        check("failed: Mallory Quastel cheats", "failed: …");
        check("#plans is not joined", "#topic-3 is not joined");
        check(
            "no connection to 203.0.113.7:4001",
            "no connection to address-1",
        );
        check("listen=[0.0.0.0:4001]", "listen=[0.0.0.0:4001]");
        check(
            "/home/mika/notes.txt cannot be written",
            "path-1 cannot be written",
        );
        check("from [2001:470:1:2::3]:4001.", "from address-1.");
        check("2001:470:1:2::3 and fe80::1%3", "address-1 and address-2%3");
        check("at 16:50:29", "at 16:50:29");
        check("https://relay.example.org/ closed", "address-1 closed");
        check("deadbeefdeadbeef was asked", "id-1 was asked");
        check("call 0901234567890", "call id-1");
        check("明日の予定", "…");
    }

    #[test]
    fn the_same_thing_has_the_same_placeholder() {
        let mut placeholders = placeholders();
        let first = placeholders.text("from 203.0.113.7:1 to 203.0.113.8:1");
        assert_eq!(first, "from address-1 to address-2");
        assert_eq!(placeholders.text("203.0.113.8"), "address-2");
    }

    #[test]
    fn what_kukuri_says_itself_stays() {
        let reasons = [
            Reason::NobodyOnLan,
            Reason::TimedOut,
            Reason::AddressTimedOut,
            Reason::NoAnswer { secs: 10 },
            Reason::PublishedAt { after_ms: 1_400 },
        ];
        let said = reasons.iter().map(ToString::to_string);
        let causes = Cause::ALL.iter().map(ToString::to_string);
        for text in said.chain(causes) {
            let shown = Placeholders::default().text(&text);
            assert_eq!(shown, text, "words.txt lacks a word of it");
        }
    }
}

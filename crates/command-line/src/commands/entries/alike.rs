//! Keys that look the same and are not.
//!
//! Owns the warning about them. Must never keep a write from being made: keys differ where their
//! bytes do, and their author may know that.

use std::collections::HashMap;

use kukuri_application::views::{EntryView, Outcome};
use kukuri_domain::EntryKey;
use kukuri_node::{Failure, client::EntryQuery};
use kukuri_terminal::{language::say, quoting::quoted};

use super::KvTopic;

/// Keys among which another spelling of one is looked for.
const LOOKED_AT_MAX: u32 = 200;

/// Pairs that are named.
const NAMED_MAX: usize = 5;

/// Keys by what is seen of them.
#[derive(Debug, Default)]
pub(super) struct Looks {
    by_look: HashMap<String, EntryKey>,
    alike: Vec<(EntryKey, EntryKey)>,
}

impl Looks {
    /// Adds a key, and records if another one looks the same.
    pub(super) fn add(&mut self, key: &EntryKey) {
        let look = key.look();
        match self.by_look.get(&look) {
            Some(known) if known != key => self.alike.push((known.clone(), key.clone())),
            Some(_) => {}
            None => _ = self.by_look.insert(look, key.clone()),
        }
    }
}

impl KvTopic<'_> {
    /// Names keys that look the same.
    pub(super) fn remark_alike(&self, looks: &Looks) {
        for (one, other) in looks.alike.iter().take(NAMED_MAX) {
            self.console.remark(&say!(
                "two different keys look the same: {one} and {other}",
                "見た目が同じでも別のキーが二つあります: {one} と {other}",
                one = spelt(one),
                other = spelt(other)
            ));
        }
        if looks.alike.len() > NAMED_MAX {
            let n = looks.alike.len() - NAMED_MAX;
            self.console.remark(&say!(
                "and {n} more such pairs",
                "このような組がほかに {n} あります",
                n = n
            ));
        }
    }

    /// Looks whether the topic holds a key that looks like the one that was just written.
    pub async fn warn_of_alike(&self, written: &EntryView) -> Result<(), Failure> {
        if self.console.is_json || written.outcome != Outcome::Won {
            return Ok(());
        }
        let query = EntryQuery::first_page(&self.topic, written.key.look_prefix(), LOOKED_AT_MAX);
        let mut looks = Looks::default();
        looks.add(&written.key);
        let look = written.key.look();
        for entry in self.client.entries(&query).await?.entries {
            if entry.key.look() == look {
                looks.add(&entry.key);
            }
        }
        self.remark_alike(&looks);
        Ok(())
    }
}

/// A key with the characters that tell it from another one of the same look: all but plain letters are
/// written by their numbers.
fn spelt(key: &EntryKey) -> String {
    let is_plain = |c: char| c.is_ascii_graphic() || c == ' ';
    let is_inert = |c: char| c.is_ascii_alphanumeric() || " -_./:".contains(c);
    let numbers: String = key
        .as_str()
        .chars()
        .map(|c| {
            if is_inert(c) {
                c.to_string()
            } else {
                format!("\\u{{{:x}}}", u32::from(c))
            }
        })
        .collect();
    if key.as_str().chars().all(is_plain) {
        quoted(key.as_str())
    } else {
        format!("\"{numbers}\"")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pairs_are_found_and_can_be_told_apart() {
        let mut looks = Looks::default();
        for key in ["café", "cafe\u{301}", "cafe", "café"] {
            looks.add(&EntryKey::new(key).expect("a key"));
        }
        let shown: Vec<String> = looks
            .alike
            .iter()
            .flat_map(|(a, b)| [spelt(a), spelt(b)])
            .collect();
        assert_eq!(shown, [r#""caf\u{e9}""#, r#""cafe\u{301}""#]);
        assert_eq!(spelt(&EntryKey::new("a b").expect("a key")), "\"a b\"");
    }
}

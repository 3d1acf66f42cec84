//! Finds the author whom the user means by a name, a key, or the beginning of a key.
//!
//! If several match, it must fail and never choose one: a stranger may take any name.

use std::{collections::BTreeMap, ops::RangeInclusive};

use kukuri_domain::AuthorId;

use crate::{
    Failure, catalogue::problems::PostProblem, use_cases::context::Stored, views::AuthorView,
};

/// Fewest hex digits of a key prefix.
const DIGITS_MIN: usize = 8;

/// Hex digits of a whole key.
const DIGITS: usize = 64;

/// Most names that a lookup scans, newest first.
pub(crate) const NAMES_MAX: u32 = 20_000;

/// Most authors that the error for an ambiguous name lists.
const MATCHES_MAX: usize = 5;

impl Stored {
    pub(crate) async fn find_author(&self, who: &str) -> Result<Option<AuthorView>, Failure> {
        let who = who.trim();
        if let Ok(author) = AuthorId::parse(who) {
            return Ok(Some(self.get_profile(author).await?.author));
        }
        let keys = key_range(who);
        let mut matches = BTreeMap::new();
        for (author, name) in self.store.names(NAMES_MAX).await? {
            let has_prefix = keys.as_ref().is_some_and(|keys| keys.contains(&author));
            if has_prefix || is_same(&name, who) {
                matches.insert(author, Some(name));
            }
        }
        // The loop above finds only authors who have published a name. Add the others whose key has the prefix.
        if let Some(keys) = keys {
            for author in self.list_authors_in(&keys).await? {
                matches.entry(author).or_insert(None);
            }
        }
        if matches.len() > 1 {
            return Err(ambiguous(who, &matches));
        }
        let matches = matches.pop_first();
        Ok(matches.map(|(pubkey, name)| AuthorView { pubkey, name }))
    }

    /// Lists the authors in a key range who have posted in a joined topic or are muted, and the user if in the range.
    async fn list_authors_in(
        &self,
        keys: &RangeInclusive<AuthorId>,
    ) -> Result<Vec<AuthorId>, Failure> {
        let mut authors = self.store.muted().await?;
        authors.push(self.profile.author);
        authors.retain(|author| keys.contains(author));
        for topic in self.book.list_joined().await? {
            // Read one more than the error lists, to detect that there are too many.
            let limit = MATCHES_MAX as u32 + 1;
            let posted = self.store.authors_within(topic.id, keys.clone(), limit);
            authors.extend(posted.await?);
        }
        Ok(authors)
    }
}

/// The range of keys with this prefix. Returns `None` if `digits` is not a valid prefix.
fn key_range(digits: &str) -> Option<RangeInclusive<AuthorId>> {
    let is_prefix = (DIGITS_MIN..DIGITS).contains(&digits.len())
        && digits.chars().all(|c| c.is_ascii_hexdigit());
    let digits = digits.to_ascii_lowercase();
    let filled = |filler: &str| {
        let rest = filler.repeat(DIGITS - digits.len());
        format!("{digits}{rest}").parse::<AuthorId>().ok()
    };
    is_prefix
        .then(|| Some(filled("0")?..=filled("f")?))
        .flatten()
}

fn is_same(name: &str, who: &str) -> bool {
    name.trim().to_lowercase() == who.to_lowercase()
}

fn ambiguous(who: &str, matches: &BTreeMap<AuthorId, Option<String>>) -> Failure {
    let name = who.escape_debug().to_string();
    let details = matches
        .keys()
        .take(MATCHES_MAX)
        .map(|key| format!("{}  {}", key.short(), key.npub()))
        .collect();
    Failure {
        details,
        ..PostProblem::AmbiguousAuthor { name }.into()
    }
}

//! Which author is meant: by a name that only one bears, or by the first digits of a key.
//!
//! Must never choose one of several: a stranger may take any name.

use std::{collections::BTreeMap, ops::RangeInclusive};

use kukuri_domain::AuthorId;

use super::Stored;
use crate::{Failure, catalogue::problems::PostProblem, views::AuthorView};

/// Digits that name an author at least.
const DIGITS_MIN: usize = 8;

/// Digits of a whole key.
const DIGITS: usize = 64;

/// Names that are looked through, the latest ones.
const NAMES_MAX: u32 = 20_000;

/// Authors that are named when several are meant.
const MEANT_MAX: usize = 5;

impl Stored {
    pub(super) async fn find_author(&self, who: &str) -> Result<Option<AuthorView>, Failure> {
        let who = who.trim();
        if let Ok(author) = AuthorId::parse(who) {
            return Ok(Some(self.profile_of(author).await?.author));
        }
        let keys = keys_from(who);
        let mut meant = BTreeMap::new();
        for (author, name) in self.store.names(NAMES_MAX).await? {
            let is_meant = keys.as_ref().is_some_and(|keys| keys.contains(&author));
            if is_meant || is_same(&name, who) {
                meant.insert(author, Some(name));
            }
        }
        if let Some(keys) = keys {
            for author in self.authors_of(&keys).await? {
                meant.entry(author).or_insert(None);
            }
        }
        if meant.len() > 1 {
            return Err(ambiguous(who, &meant));
        }
        let meant = meant.pop_first();
        Ok(meant.map(|(pubkey, name)| AuthorView { pubkey, name }))
    }

    /// Authors with such a key who have posted in the joined topics, are muted, or post here.
    async fn authors_of(&self, keys: &RangeInclusive<AuthorId>) -> Result<Vec<AuthorId>, Failure> {
        let mut authors = self.store.muted().await?;
        authors.push(self.profile.author);
        authors.retain(|author| keys.contains(author));
        for topic in self.book.joined().await? {
            // One more than can be named, so that too many are seen.
            let most = MEANT_MAX as u32 + 1;
            let posted = self.store.authors_within(topic.id, keys.clone(), most);
            authors.extend(posted.await?);
        }
        Ok(authors)
    }
}

/// The keys that begin with these digits.
fn keys_from(digits: &str) -> Option<RangeInclusive<AuthorId>> {
    let is_begin = (DIGITS_MIN..DIGITS).contains(&digits.len())
        && digits.chars().all(|c| c.is_ascii_hexdigit());
    let digits = digits.to_ascii_lowercase();
    let filled = |filler: &str| {
        let rest = filler.repeat(DIGITS - digits.len());
        format!("{digits}{rest}").parse::<AuthorId>().ok()
    };
    is_begin
        .then(|| Some(filled("0")?..=filled("f")?))
        .flatten()
}

fn is_same(name: &str, who: &str) -> bool {
    name.trim().to_lowercase() == who.to_lowercase()
}

fn ambiguous(who: &str, meant: &BTreeMap<AuthorId, Option<String>>) -> Failure {
    let name = who.escape_debug().to_string();
    let details = meant.keys().take(MEANT_MAX).map(AuthorId::npub).collect();
    Failure {
        details,
        ..PostProblem::AmbiguousAuthor { name }.into()
    }
}

//! Remembers the authors and posts that a reader has seen, so that a reply can name whom it
//! answers, and two authors with one name can be told apart.
//!
//! The node marks strangers and namesakes. This adds the names that look alike only after they are
//! cut. Must never grow without a bound, because a stranger can make any number of keys and posts.

use std::collections::{HashMap, HashSet};

use kukuri_application::views::{AuthorView, NameMark, PostView};
use kukuri_domain::{AuthorId, EventId, UnixMs};

use super::{NAME_COLUMNS, PERSON_COLUMNS, removals::Removals};
use crate::text;

/// The most authors, and the most posts, that are remembered. That is far more than a screen needs.
/// Beyond it, all are forgotten, and recorded again when they reappear.
const REMEMBERED_MAX: usize = 8_192;

/// After how long the node is asked for an author's mark again.
const MARK_MS: u64 = 60_000;

/// The authors and posts that a reader has seen.
#[derive(Debug, Clone, Default)]
pub struct Seen {
    authors: HashMap<AuthorId, AuthorView>,
    /// The authors by the appearance of their shortened names.
    bearers: HashMap<String, HashSet<AuthorId>>,
    /// The node's mark for an author's name, and when it gave it.
    marks: HashMap<AuthorId, (NameMark, UnixMs)>,
    /// The authors that were recorded since the node was last asked.
    met: HashSet<AuthorId>,
    posts: HashMap<EventId, AuthorId>,
    /// Ids that are as short as this screen allows, where they are wanted.
    labels: Option<Labels>,
    pub(crate) removals: Removals,
    /// Whether the reader has asked for the text of the posts that moderators have hidden.
    pub shows_hidden: bool,
}

/// The labels of posts on one screen: the shortest free prefix of each id.
#[derive(Debug, Clone, Default)]
struct Labels {
    of: HashMap<EventId, String>,
    posts: HashMap<String, EventId>,
}

/// Digits of the shortest label.
const LABEL_DIGITS: usize = 4;

impl Labels {
    fn add(&mut self, id: EventId) {
        if self.of.contains_key(&id) {
            return;
        }
        let digits = id.to_string();
        let labels = (LABEL_DIGITS..=digits.len()).filter_map(|n| digits.get(..n));
        let mut free = labels.filter(|label| !self.posts.contains_key(*label));
        if let Some(label) = free.next() {
            self.posts.insert(label.to_owned(), id);
            self.of.insert(id, label.to_owned());
        }
    }
}

impl Seen {
    /// Posts get ids that are short and unique on this screen.
    pub fn with_labels() -> Self {
        Self {
            labels: Some(Labels::default()),
            ..Self::default()
        }
    }

    /// Knows only those of `people` who share a name, as it is shown in a list or a sentence.
    pub fn of_namesakes<'a>(people: impl IntoIterator<Item = &'a AuthorView>) -> Self {
        let mut seen = Self::default();
        let mut first_bearers = HashMap::new();
        for person in people {
            let Some(name) = person.name.as_deref().map(text::one_line) else {
                continue;
            };
            let looks = text::looks(&text::shortened(&name, PERSON_COLUMNS));
            let first = *first_bearers.entry(looks).or_insert(person);
            if first.pubkey != person.pubkey {
                seen.name(first);
                seen.name(person);
            }
        }
        seen
    }

    /// Returns the author with the start of their key after their name, if somebody else has that name.
    pub fn tell_apart(&self, author: &AuthorView) -> AuthorView {
        let mut shown = author.clone();
        if let Some(name) = shown.name.as_mut().filter(|_| self.is_shared(author)) {
            *name = format!("{name} {}", author.pubkey.short());
        }
        shown
    }

    /// Returns the digits by which the reader can name a post.
    pub fn id_of(&self, post: EventId) -> String {
        let labels = self.labels.as_ref();
        let label = labels.and_then(|labels| labels.of.get(&post));
        label.cloned().unwrap_or_else(|| post.short())
    }

    /// Returns the post with this label, or else all posts whose ids begin with these digits.
    pub fn posts_called(&self, digits: &str) -> Vec<EventId> {
        let digits = digits.to_ascii_lowercase();
        let Some(labels) = self.labels.as_ref().filter(|_| !digits.is_empty()) else {
            return Vec::new();
        };
        if let Some(id) = labels.posts.get(&digits) {
            return vec![*id];
        }
        let ids = labels.of.keys().copied();
        ids.filter(|id| id.to_string().starts_with(&digits))
            .collect()
    }

    /// The labels of all posts that were seen.
    pub fn labels(&self) -> Vec<String> {
        let labels = self.labels.iter().flat_map(|labels| labels.posts.keys());
        labels.cloned().collect()
    }

    /// The names of all authors that were seen, as text that is safe to show.
    pub fn names(&self) -> Vec<String> {
        let names = self
            .authors
            .values()
            .filter_map(|author| author.name.as_deref());
        // Leave out names that are changed for display, since the user could not type them.
        let names = names.filter(|name| text::one_line(name) == *name);
        names.map(str::to_owned).collect()
    }

    /// Records the author of a post, with the name that they have now.
    pub fn add(&mut self, post: &PostView) {
        if self.posts.len() >= REMEMBERED_MAX {
            self.posts.clear();
            if let Some(labels) = &mut self.labels {
                *labels = Labels::default();
            }
        }
        if let Some(labels) = &mut self.labels {
            labels.add(post.event.id());
        }
        self.posts.insert(post.event.id(), post.author.pubkey);
        self.name(&post.author);
    }

    /// Records what an author is called now.
    pub fn name(&mut self, author: &AuthorView) {
        if self.authors.get(&author.pubkey) == Some(author) {
            self.met.insert(author.pubkey);
            return;
        }
        if self.authors.len() >= REMEMBERED_MAX {
            self.authors.clear();
            self.bearers.clear();
            self.marks.clear();
            self.met.clear();
        }
        self.marks.remove(&author.pubkey);
        self.met.insert(author.pubkey);
        let before = self.authors.insert(author.pubkey, author.clone());
        if let Some(before) = before
            && let Some(bearers) = self.bearers.get_mut(&looks(&before))
        {
            bearers.remove(&author.pubkey);
        }
        let bearers = self.bearers.entry(looks(author)).or_default();
        bearers.insert(author.pubkey);
    }

    /// Who wrote a post.
    pub fn author_of(&self, post: EventId) -> Option<&AuthorView> {
        self.authors.get(self.posts.get(&post)?)
    }

    /// Takes the authors that were recorded lately, and whose mark is missing or old.
    pub(crate) fn take_unmarked(&mut self, now: UnixMs) -> Vec<AuthorView> {
        let mut met = std::mem::take(&mut self.met);
        let is_old = |(_, at): &(NameMark, UnixMs)| now.0.abs_diff(at.0) >= MARK_MS;
        met.retain(|key| self.marks.get(key).is_none_or(is_old));
        let authors = met.iter().filter_map(|key| self.authors.get(key));
        authors.filter(|it| it.name.is_some()).cloned().collect()
    }

    pub(crate) fn mark(&mut self, author: AuthorId, mark: NameMark, now: UnixMs) {
        self.marks.insert(author, (mark, now));
    }

    /// Whether this is a stranger, whose name may be cut to that of anybody.
    pub(super) fn is_stranger(&self, author: &AuthorView) -> bool {
        matches!(
            self.marks.get(&author.pubkey),
            Some((NameMark::Stranger, _))
        )
    }

    /// Returns whether another author's name looks the same.
    pub fn is_shared(&self, author: &AuthorView) -> bool {
        let mark = self.marks.get(&author.pubkey);
        if mark.is_some_and(|(mark, _)| mark.is_shared()) {
            return true;
        }
        let bearers = self.bearers.get(&looks(author));
        bearers.is_some_and(|bearers| bearers.iter().any(|other| *other != author.pubkey))
    }

    /// The posts that these answer and whose authors were not seen.
    pub fn unknown_parents<'a>(
        &self,
        posts: impl IntoIterator<Item = &'a PostView>,
    ) -> Vec<EventId> {
        let parents = posts
            .into_iter()
            .filter_map(|post| Some(post.reply?.parent));
        let unknown = parents.filter(|parent| self.author_of(*parent).is_none());
        let unknown: HashSet<EventId> = unknown.collect();
        unknown.into_iter().collect()
    }
}

/// Returns an author's name, cut to fit, or else the start of their key.
pub(super) fn label(author: &AuthorView) -> String {
    match author.name.as_deref().map(text::one_line) {
        Some(name) => text::shortened(&name, NAME_COLUMNS),
        None => author.pubkey.short(),
    }
}

fn looks(author: &AuthorView) -> String {
    text::looks(&label(author))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn author(key: u8, name: &str) -> AuthorView {
        AuthorView {
            pubkey: AuthorId([key; 32]),
            name: (!name.is_empty()).then(|| name.to_owned()),
        }
    }

    #[test]
    fn a_name_is_shared_as_long_as_two_bear_it() {
        let mut seen = Seen::default();
        let aya = author(1, "Aya");
        let other = author(2, "aYa");
        seen.name(&aya);
        seen.name(&aya);
        assert!(!seen.is_shared(&aya));
        assert!(seen.is_shared(&other), "nobody need have seen them before");
        seen.name(&other);
        assert!(seen.is_shared(&aya));
        seen.name(&author(2, "Taro"));
        assert!(!seen.is_shared(&aya));
    }

    #[test]
    fn in_a_list_only_namesakes_get_their_digits() {
        let people = [
            author(1, "pi"),
            author(2, "Pi"),
            author(3, "raspberry-1"),
            author(3, "raspberry-1"),
            author(4, "raspberry-2"),
        ];
        let seen = Seen::of_namesakes(&people);
        let names = people.iter().filter_map(|it| seen.tell_apart(it).name);
        let expected = "pi 01010101, Pi 02020202, raspberry-1, raspberry-1, raspberry-2";
        assert_eq!(Vec::from_iter(names).join(", "), expected);
    }

    #[test]
    fn names_are_compared_as_they_are_shown() {
        let is_shared = |name: &str, other: &str| {
            let mut seen = Seen::default();
            seen.name(&author(1, name));
            seen.is_shared(&author(2, other))
        };
        // Cut to the same beginning, with what cannot be seen, in other forms of the same letters.
        assert!(is_shared("Aya Kitamura", "Aya Kitano"));
        assert!(is_shared("Aya", "A\u{200b}ya "));
        assert!(is_shared("Zoé", "Zoe\u{301}"));
        assert!(is_shared("Aya", "Ａｙａ"));
        // Somebody without a name is known by their key.
        assert!(is_shared("", "01010101"));
        assert!(!is_shared("", ""));
        assert!(!is_shared("Aya", "Ayo"));
        assert!(!is_shared("かき", "がき"));
    }

    #[test]
    fn posts_get_the_shortest_ids_that_are_free_on_the_screen() {
        let id = |begin: &str| -> EventId { format!("{begin:0<64}").parse().expect("an id") };
        let mut labels = Labels::default();
        let first = id("3fa2bb01");
        let second = id("3fa2bb02");
        let third = id("3fb0");
        for id in [first, second, third, first] {
            labels.add(id);
        }
        let seen = Seen {
            labels: Some(labels),
            ..Seen::default()
        };
        assert_eq!(seen.id_of(first), "3fa2");
        assert_eq!(seen.id_of(second), "3fa2b");
        assert_eq!(seen.posts_called("3FA2"), [first], "it is called so");
        assert_eq!(seen.posts_called("3fa2b"), [second]);
        assert_eq!(seen.posts_called("3fb"), [third]);
        assert_eq!(seen.posts_called("3f").len(), 3);
        assert_eq!(seen.posts_called(""), []);
        // Elsewhere posts are known by eight digits.
        assert_eq!(Seen::default().id_of(first), "3fa2bb01");
    }

    #[test]
    fn memory_is_bounded() {
        let mut seen = Seen::default();
        for n in 0..=REMEMBERED_MAX {
            let mut pubkey = AuthorId([0; 32]);
            pubkey.0[..8].copy_from_slice(&n.to_be_bytes());
            seen.name(&AuthorView::from(pubkey));
        }
        assert_eq!(seen.authors.len(), 1);
        assert_eq!(seen.bearers.len(), 1);
    }
}

//! Finds the user's own topics that a name resembles, and names them in the error for a name that no joined topic has.
//!
//! The usual remedy is to join the public topic of that name. Somebody who typed `family` and meant their private
//! "Sato Family" would follow it, and then write to strangers. Must never choose a similar topic for the request.

use futures_util::future::BoxFuture;
use kukuri_domain::{TopicName, topic::Visibility};

use crate::{
    Failure,
    catalogue::{Remedy, problems::TopicRemedy},
    ports::JoinedTopic,
    use_cases::context::Stored,
    views::TopicView,
};

/// The most topics that a remedy names.
const NAMED_MAX: usize = 3;

/// The least number of characters in a name that is compared as a part of another. Many Japanese words have two.
const PART_CHARS_MIN: usize = 2;

/// The least number of characters in a name that may have a typing error. Shorter ones resemble too many others.
const MISTYPED_CHARS_MIN: usize = 4;

impl Stored {
    /// Adds the similar topics to a failure that advises joining a public topic. Any other failure stays as it is.
    pub(crate) fn name_similar_topics(&self, failure: Failure) -> BoxFuture<'_, Failure> {
        Box::pin(async move {
            let topic = match failure.remedy.as_deref() {
                Some(Remedy::Topic(TopicRemedy::JoinTopic { topic })) => topic.clone(),
                _ => return failure,
            };
            let similar = match self.find_by_title(&topic).await {
                Ok(Some(private)) => {
                    let similar = vec![private];
                    return failure.remedy(TopicRemedy::UseOwnTopic { similar });
                }
                Ok(None) => self.list_similar_topics(&topic).await,
                Err(unread) => Err(unread),
            };
            choose_remedy(failure, topic, similar)
        })
    }

    /// Returns the name of a private topic whose title or nickname is `typed`.
    pub(super) fn find_by_title<'a>(
        &'a self,
        typed: &'a TopicName,
    ) -> BoxFuture<'a, Result<Option<TopicName>, Failure>> {
        Box::pin(async move {
            let private = self.list_private_topics().await?;
            if private.is_empty() {
                return Ok(None);
            }
            let typed = typed.current();
            let is_typed = |title: &str| {
                title
                    .parse::<TopicName>()
                    .is_ok_and(|it| it.current() == typed)
            };
            let mut views = self.describe_topics(private).await?.into_iter();
            let titled = views.find(|view| list_titles(view).any(is_typed));
            Ok(titled.map(|view| view.name))
        })
    }

    /// Lists the joined private topics and direct messages, without the hidden topic of the user's devices.
    pub(super) async fn list_private_topics(&self) -> Result<Vec<JoinedTopic>, Failure> {
        let mut joined = self.list_joined().await?;
        joined.retain(|it| it.visibility == Visibility::Private && !it.name.is_of_devices());
        Ok(joined)
    }

    /// Lists the joined topics whose name or title resembles `typed`, the private ones first.
    pub(super) fn list_similar_topics<'a>(
        &'a self,
        typed: &'a TopicName,
    ) -> BoxFuture<'a, Result<Vec<TopicName>, Failure>> {
        Box::pin(async move {
            let mut joined = self.list_joined().await?;
            joined.retain(|topic| !topic.name.is_of_devices());
            let mut views = self.describe_topics(joined).await?;
            views.retain(|view| {
                let mut names = list_titles(view).chain([view.name.as_str()]);
                names.any(|name| is_similar(typed.as_str(), name))
            });
            views.sort_by_key(|view| view.visibility == Visibility::Public);
            views.truncate(NAMED_MAX);
            Ok(views.into_iter().map(|view| view.name).collect())
        })
    }
}

/// The titles under which the user may have seen a topic.
fn list_titles(view: &TopicView) -> impl Iterator<Item = &str> {
    let shared = view.shared_title.iter().map(|title| &title.text);
    let titles = shared.chain(&view.title).chain(&view.original_title);
    titles.map(String::as_str)
}

/// If the topics could not be read, the failure keeps its code and says why. It then no longer advises joining, because
/// the user may have meant one of them.
fn choose_remedy(
    failure: Failure,
    topic: TopicName,
    similar: Result<Vec<TopicName>, Failure>,
) -> Failure {
    match similar {
        Ok(similar) if similar.is_empty() => failure,
        Ok(similar) => failure.remedy(TopicRemedy::UseSimilarTopic { topic, similar }),
        Err(unread) => failure
            .detail(unread.in_one_line())
            .remedy(TopicRemedy::ListTopics),
    }
}

/// Whether one name contains the other, or `typed` is `name` or one of its words with a typing error. Case, spaces and
/// punctuation do not count.
fn is_similar(typed: &str, name: &str) -> bool {
    let contains = |whole: &[char], part: &[char]| {
        part.len() >= PART_CHARS_MIN && whole.windows(part.len()).any(|window| window == part)
    };
    let typed = list_letters(typed);
    let whole = list_letters(name);
    let mut words = name.split(is_separator).chain([name]).map(list_letters);
    contains(&whole, &typed)
        || contains(&typed, &whole)
        || (typed.len() >= MISTYPED_CHARS_MIN && words.any(|word| is_mistyped(&typed, &word)))
}

/// Whether at most one letter is missing, added or wrong, or two neighbours are swapped.
fn is_mistyped(typed: &[char], word: &[char]) -> bool {
    match (typed, word) {
        ([a, typed @ ..], [b, word @ ..]) | ([typed @ .., a], [word @ .., b]) if a == b => {
            is_mistyped(typed, word)
        }
        ([a, b], [c, d]) => a == d && b == c,
        _ => typed.len() <= 1 && word.len() <= 1,
    }
}

fn list_letters(name: &str) -> Vec<char> {
    let letters = name.chars().filter(|c| !is_separator(*c));
    letters.flat_map(char::to_lowercase).collect()
}

fn is_separator(c: char) -> bool {
    c.is_whitespace() || c.is_ascii_punctuation()
}

#[cfg(test)]
mod tests {
    use kukuri_domain::TopicRef;

    use super::*;

    #[test]
    fn if_the_topics_cannot_be_read_the_failure_says_why_and_advises_no_join() {
        let topic: TopicName = "family".parse().expect("a name");
        let not_joined = Failure::not_joined(&TopicRef::Name(topic.clone()));
        let failure = choose_remedy(not_joined, topic, Err(Failure::unexpected("unreadable")));
        assert_eq!(failure.code, crate::Code::NotJoined);
        assert!(failure.in_one_line().contains("unreadable"), "{failure:?}");
        assert_eq!(failure.hint.as_deref(), Some("see which topics are joined"));
    }

    #[test]
    fn a_part_of_a_name_and_one_typing_error_are_similar() {
        for (typed, name, expected) in [
            ("family", "Sato Family", true),
            ("sato-family", "Sato Family", true),
            ("our family", "family", true),
            ("家族", "佐藤家族", true),
            ("ken", "@ken", true),
            ("famliy", "Sato Family", true),
            ("famly", "Sato Family", true),
            ("sato familx", "Sato Family", true),
            ("fimaly", "Sato Family", false),
            ("lobby", "Sato Family", false),
            ("a", "Sato Family", false),
            ("cat", "car", false),
            ("family", "--", false),
        ] {
            assert_eq!(is_similar(typed, name), expected, "{typed} {name}");
        }
    }
}

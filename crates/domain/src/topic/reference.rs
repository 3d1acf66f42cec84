//! How a person names a topic that exists: by its name, or by the beginning of its id.

use std::{fmt, str::FromStr};

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};

use super::{TopicId, TopicName, TopicNameError, name::refuse_secret};

/// Before the hexadecimal digits of a topic id.
const ID_PREFIX: &str = "id:";

/// Fewest digits of an id, so that a slip of the finger does not name another topic.
const ID_DIGITS_MIN: usize = 8;

/// Digits of a whole id.
const ID_DIGITS: usize = 64;

/// A topic as it is named on a command line: a name with or without `#`, or `id:` and at least
/// eight hexadecimal digits of its id. A name may begin with `id:` too; with `#` before it a text is
/// always a name.
#[derive(Debug, Clone, PartialEq, Eq, Hash, derive_more::From)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub enum TopicRef {
    /// By name, as it was typed; see [`Self::to_join`].
    #[from]
    Name(TopicName),
    /// By the beginning of its id, in lower-case hexadecimal digits.
    IdPrefix(String),
}

/// How well a topic fits what was typed; the greater the better.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fit {
    /// Its name looks the same: one of the two is in an earlier form.
    LooksSame,
    /// By its id, or by the very name.
    Exact,
}

impl TopicRef {
    /// Those of `topics` that are meant. More than one is left only if an id fits several.
    pub fn resolve<T>(
        &self,
        topics: impl IntoIterator<Item = T>,
        of: impl Fn(&T) -> (&TopicName, &TopicId),
    ) -> Vec<T> {
        let fitting = topics.into_iter().filter_map(|topic| {
            let (name, id) = of(&topic);
            Some((self.fit(name, id)?, topic))
        });
        let fitting: Vec<(Fit, T)> = fitting.collect();
        let best = fitting.iter().map(|(fit, _)| *fit).max();
        let meant = fitting.into_iter().filter(|(fit, _)| Some(*fit) == best);
        meant.map(|(_, topic)| topic).collect()
    }

    /// Whether it names a topic by its id or by its very name. Then it means no topic whose name only
    /// looks the same.
    pub fn is_exactly(&self, name: &TopicName, id: &TopicId) -> bool {
        match self {
            TopicRef::Name(typed) => typed == name,
            TopicRef::IdPrefix(digits) => {
                let is_name = name.as_str().strip_prefix(ID_PREFIX) == Some(digits.as_str());
                is_name || id.to_string().starts_with(digits.as_str())
            }
        }
    }

    /// The name to join by: that of a joined topic which is named exactly, also in an earlier form,
    /// and otherwise the form of today.
    ///
    /// # Errors
    /// [`TopicNameError`] for the whole id of a topic that is not joined (no name is as long), and
    /// for a truncated ticket or owner key that is not the name of a joined topic.
    pub fn to_join<'a>(
        &self,
        joined: impl IntoIterator<Item = (&'a TopicName, &'a TopicId)>,
    ) -> Result<TopicName, TopicNameError> {
        let mut joined = joined.into_iter();
        let exact = joined.find(|(name, id)| self.is_exactly(name, id));
        match (exact, self) {
            (Some((name, _)), _) => Ok(name.clone()),
            (None, TopicRef::Name(typed)) => {
                refuse_secret(typed.as_str()).map(|()| typed.current())
            }
            (None, TopicRef::IdPrefix(digits)) => format!("{ID_PREFIX}{digits}").parse(),
        }
    }

    fn fit(&self, name: &TopicName, id: &TopicId) -> Option<Fit> {
        match self {
            _ if self.is_exactly(name, id) => Some(Fit::Exact),
            TopicRef::Name(typed) => (typed.current() == name.current()).then_some(Fit::LooksSame),
            TopicRef::IdPrefix(_) => None,
        }
    }
}

impl From<&TopicName> for TopicRef {
    fn from(name: &TopicName) -> Self {
        TopicRef::Name(name.clone())
    }
}

impl From<&TopicRef> for TopicRef {
    fn from(reference: &TopicRef) -> Self {
        reference.clone()
    }
}

impl FromStr for TopicRef {
    type Err = TopicNameError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let digits = text.trim().strip_prefix(ID_PREFIX).filter(|digits| {
            (ID_DIGITS_MIN..=ID_DIGITS).contains(&digits.len())
                && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
        });
        match digits {
            Some(digits) => Ok(TopicRef::IdPrefix(digits.to_ascii_lowercase())),
            None => Ok(TopicRef::Name(TopicName::typed(text)?)),
        }
    }
}

/// Shows a name with its sign: `#lobby`. The name of a direct message has its own: `@ken`.
impl fmt::Display for TopicRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            TopicRef::Name(name) if name.as_str().starts_with('@') => write!(f, "{name}"),
            TopicRef::Name(name) => write!(f, "#{name}"),
            TopicRef::IdPrefix(digits) => write!(f, "{ID_PREFIX}{digits}"),
        }
    }
}

/// In JSON, every name has a `#`, also that of a direct message.
impl Serialize for TopicRef {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            TopicRef::Name(name) => serializer.collect_str(&format_args!("#{name}")),
            TopicRef::IdPrefix(_) => serializer.collect_str(self),
        }
    }
}

impl<'de> Deserialize<'de> for TopicRef {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(de::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::topic::TopicKeys;

    /// The names of those that are meant among topics with these names.
    fn resolve(text: &str, kept: &[&str]) -> Vec<String> {
        let keys = kept
            .iter()
            .map(|name| TopicKeys::public(TopicName::kept(name).expect("a name of some version")));
        let reference: TopicRef = text.parse().expect("names a topic");
        assert_eq!(reference.to_string().parse().as_ref(), Ok(&reference));
        let meant = reference.resolve(keys, |keys| (&keys.name, &keys.id));
        meant.iter().map(|keys| keys.name.to_string()).collect()
    }

    #[test]
    fn a_name_or_the_beginning_of_an_id_names_a_topic() {
        let id = TopicKeys::public("lobby".parse().expect("a name")).id;
        let digits = id.to_string().to_ascii_uppercase();
        for text in [
            "lobby",
            "#Lobby",
            "＃lobby",
            &format!("id:{}", &digits[..8]),
            &format!("id:{digits}"),
        ] {
            assert_eq!(resolve(text, &["lobby", "tea"]), ["lobby"], "{text}");
        }
        assert!(resolve("id:00000000", &["lobby"]).is_empty());
    }

    #[test]
    fn a_direct_message_is_shown_without_the_hash_that_it_has_in_json() {
        assert_eq!(resolve("#@ken", &["@ken", "ken"]), ["@ken"]);
        let reference: TopicRef = "@ken".parse().expect("names a topic");
        assert_eq!(reference.to_string(), "@ken");
        assert_eq!(serde_json::json!(reference), "#@ken");
    }

    #[test]
    fn a_topic_of_an_earlier_form_is_found_by_its_old_and_its_new_name() {
        let old = "☕\u{FE0F}";
        for text in ["☕", old] {
            assert_eq!(resolve(text, &[old, "tea"]), [old]);
            assert_eq!(resolve(text, &["☕", "tea"]), ["☕"]);
            // Of two that look the same the one that was typed is meant.
            assert_eq!(resolve(text, &[old, "☕"]), [text]);
        }
        assert_eq!(resolve("＃lobby", &["＃lobby"]), ["＃lobby"]);
        assert_eq!(resolve("lobby", &["＃lobby", "lobby"]), ["lobby"]);
    }

    #[test]
    fn who_joined_by_an_earlier_form_joins_the_same_topic_again() {
        let keys = TopicKeys::public(TopicName::kept("☕\u{FE0F}").expect("an earlier form"));
        let name = |text: &str, joined: &[(&TopicName, &TopicId)]| {
            let reference: TopicRef = text.parse().expect("names a topic");
            let name = reference.to_join(joined.iter().copied());
            name.expect("a name").to_string()
        };
        let joined = [(&keys.name, &keys.id)];
        assert_eq!(name("☕\u{FE0F}", &joined), "☕\u{FE0F}");
        assert_eq!(name(&format!("id:{}", keys.id), &joined), "☕\u{FE0F}");
        assert_eq!(name("☕", &joined), "☕");
        assert_eq!(name("☕\u{FE0F}", &[]), "☕");
        assert_eq!(name("＃Lobby", &joined), "lobby");
    }

    #[test]
    fn a_secret_names_no_new_topic_but_one_that_is_joined() {
        let whole = format!("kukuri1{}", "l4wp".repeat(60));
        let cut = &whole[..64];
        let refused = TopicNameError::Secret(crate::secret_text::SecretKind::Ticket);
        for text in [whole.clone(), format!("Hello,\n{cut}"), format!("#{whole}")] {
            assert_eq!(text.parse::<TopicRef>(), Err(refused));
            assert_eq!(text.parse::<TopicName>(), Err(refused));
        }
        assert_eq!(cut.parse::<TopicName>(), Err(refused));
        let reference: TopicRef = cut.parse().expect("it may be joined");
        assert_eq!(reference.to_join([]), Err(refused));
        let keys = TopicKeys::public(TopicName::kept(cut).expect("a stored name"));
        let joined = reference.to_join([(&keys.name, &keys.id)]);
        assert_eq!(joined.as_ref(), Ok(&keys.name));
        assert_eq!(resolve(cut, &[cut, "kukuri100"]), [cut]);
    }

    #[test]
    fn a_name_may_begin_like_an_id() {
        for text in [
            "id:",
            "id:1234567",
            "id:zzzzzzzz",
            "id:12345678",
            "#id:12345678",
        ] {
            let name = text.trim_start_matches('#');
            assert_eq!(resolve(text, &[name, "lobby"]), [name], "{text}");
            let reference: TopicRef = text.parse().expect("a name");
            let to_join = reference.to_join([]).expect("a name");
            assert_eq!(to_join.as_str(), name);
        }
        assert_eq!("".parse::<TopicRef>(), Err(TopicNameError::Empty));
    }
}

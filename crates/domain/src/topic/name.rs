//! A topic's name, normalised so that the same name typed anywhere gives the same topic.

use std::{borrow::Cow, str::FromStr};

use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use thiserror::Error;
use unicode_normalization::UnicodeNormalization;

use crate::text_form::is_deceptive;
use crate::{id::AuthorId, limits::TOPIC_NAME_CHARS_MAX, secret_text::SecretKind};

/// The `#` that a Japanese keyboard types.
const WIDE_HASH: char = '＃';

/// The normalised name of a public topic: Unicode NFC, case-folded, without surrounding white
/// space, each run of white space inside one space (a Japanese keyboard types U+3000), 1 to 64
/// characters, without control characters and without invisible ones. One leading `#` is dropped,
/// and a full-width one is the same. The selectors U+FE0E and U+FE0F, which choose between two
/// pictures of a sign, are dropped.
///
/// Names that were joined before the last two rules are in their [earlier form](Self::kept): the
/// topic's keys derive from it.
#[derive(derive_more::Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, derive_more::Display)]
#[debug("#{}", self.0)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
pub struct TopicName(String);

/// Why a text is no topic name.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum TopicNameError {
    /// Nothing is left after trimming.
    #[error("a topic name needs at least one character")]
    Empty,
    /// The normalised name is too long.
    #[error("a topic name has at most {TOPIC_NAME_CHARS_MAX} characters, this one has {0}")]
    TooLong(usize),
    /// A control character, one that changes the direction of writing, or one that nobody sees.
    #[error("a topic name must not contain the control character U+{:04X}", *.0 as u32)]
    Control(char),
    /// A ticket or an owner key, whole or truncated.
    #[error("this is {0}, not a topic name")]
    Secret(SecretKind),
}

/// The name of the private topic that the devices of one person share.
const OF_DEVICES: &str = "kukuri/devices";

/// Before the name of a person with whom one talks.
const TALK_SIGN: char = '@';

/// Characters of a person's name in that of the talk; a number may follow.
const TALK_NAME_CHARS_MAX: usize = 40;

/// Characters of a key that stands for a name: `npub1` and seven more.
const TALK_KEY_CHARS: usize = 12;

impl TopicName {
    /// The name of the private topic that the devices of one person share. It is not shown, and nobody
    /// can found or enter another private topic of this name.
    pub fn of_devices() -> Self {
        Self(OF_DEVICES.to_owned())
    }

    /// Whether it is [`of_devices`](Self::of_devices).
    pub fn is_of_devices(&self) -> bool {
        self.0 == OF_DEVICES
    }

    /// The name under which somebody founds a private topic to talk with one person: `@` and the key of
    /// that person (`npub1...`). Each of the two gives it another name on their own devices.
    pub fn of_talk(invited: AuthorId) -> Self {
        Self(format!("{TALK_SIGN}{}", invited.npub()))
    }

    /// Whom the founder invited, if it is [`of_talk`](Self::of_talk).
    pub fn invited_to_talk(&self) -> Option<AuthorId> {
        let key = self.0.strip_prefix(TALK_SIGN)?;
        // Any other text is an ordinary name.
        let invited = AuthorId::parse(key).ok()?;
        (Self::of_talk(invited) == *self).then_some(invited)
    }

    /// What a talk with a person is called here: `@` and what they call themselves, or the begin of
    /// their key. `is_free` tells whether no other topic has the name.
    pub fn of_talk_with(
        person: AuthorId,
        name: Option<&str>,
        is_free: impl Fn(&Self) -> bool,
    ) -> Self {
        let mut npub = person.npub();
        npub.truncate(TALK_KEY_CHARS);
        let named = name.map(|name| name.trim().chars().take(TALK_NAME_CHARS_MAX).collect());
        let named = named.and_then(|name: String| format!("{TALK_SIGN}{name}").parse().ok());
        // A name of signs that nobody sees is none.
        let named = named.filter(|name: &Self| name.0.len() > TALK_SIGN.len_utf8());
        let named = named.unwrap_or_else(|| Self(format!("{TALK_SIGN}{npub}")));
        let numbered = (2..).map(|n: u64| Self(format!("{named} {n}")));
        let mut names = std::iter::once(named.clone()).chain(numbered);
        names.find(is_free).unwrap_or(named)
    }

    /// The normalised text, without `#`.
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// A name as a profile or a node keeps it: it is normalised already, perhaps in the earlier
    /// form, and nothing is dropped from it.
    ///
    /// # Errors
    /// [`TopicNameError`] if no version made this name.
    pub fn kept(text: &str) -> Result<Self, TopicNameError> {
        // Of this one the parser drops the first sign, whatever the name begins with.
        limited(earlier_form(&format!("#{text}"))?)
    }

    /// A name as it was typed, in the earlier form, so that a topic that was joined by it is found.
    /// To join another one, take [`Self::current`].
    pub(super) fn typed(text: &str) -> Result<Self, TopicNameError> {
        // A name that was joined may be a truncated ticket, so only `from_str` refuses those.
        earlier_form(text)
            .and_then(limited)
            .or_else(|_| text.parse())
    }

    /// The same name in the form of today, by which others join it.
    pub fn current(&self) -> Self {
        // Each lookup of a topic asks this of every joined name, and normalising is slow.
        if !self.0.contains(VARIATION_SELECTORS) && !self.0.contains(WIDE_HASH) {
            return self.clone();
        }
        // What consists of dropped signs alone has no other form.
        limited(current_form(&self.0)).unwrap_or_else(|_| self.clone())
    }
}

impl FromStr for TopicName {
    type Err = TopicNameError;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        refuse_secret(text)?;
        let name = limited(current_form(&earlier_form(text)?))?;
        // Folding can make the letters of a ticket out of others, as `ss` out of `ß`.
        refuse_secret(name.as_str())?;
        Ok(name)
    }
}

/// Refuses a ticket or an owner key as the name of a new topic.
pub(super) fn refuse_secret(text: &str) -> Result<(), TopicNameError> {
    SecretKind::in_text(text).map_or(Ok(()), |kind| Err(TopicNameError::Secret(kind)))
}

/// The name as the first versions read it.
fn earlier_form(text: &str) -> Result<String, TopicNameError> {
    let text = text.trim();
    let text = text.strip_prefix('#').unwrap_or(text).trim();
    if let Some(control) = text.chars().find(|c| is_deceptive(*c)) {
        return Err(TopicNameError::Control(control));
    }
    Ok(normalise(text))
}

/// They choose between the text form and the emoji form of a sign.
const VARIATION_SELECTORS: [char; 2] = ['\u{FE0E}', '\u{FE0F}'];

/// The earlier form without what nobody sees or means.
fn current_form(earlier: &str) -> String {
    let visible = earlier.replace(VARIATION_SELECTORS, "");
    let visible = visible.trim_start();
    let visible = visible.strip_prefix(WIDE_HASH).unwrap_or(visible);
    let visible = visible.trim_start();
    let name = visible.trim_start_matches(['#', WIDE_HASH]);
    let hashes = visible[..visible.len() - name.len()].chars().count();
    normalise(&format!("{}{name}", "#".repeat(hashes)))
}

fn limited(name: String) -> Result<TopicName, TopicNameError> {
    match name.chars().count() {
        0 => Err(TopicNameError::Empty),
        n if n > TOPIC_NAME_CHARS_MAX => Err(TopicNameError::TooLong(n)),
        _ => Ok(TopicName(name)),
    }
}

/// NFC of the case fold of the NFC. Folding can undo the composition, hence the second pass;
/// a few letters fold further after composition, hence the loop, which ends because each pass
/// but the last changes the text towards its fixed point. Runs of white space become one space.
fn normalise(text: &str) -> String {
    let words: Vec<&str> = text.split_whitespace().collect();
    let mut name: String = words.join(" ").nfc().collect();
    loop {
        let next: String = caseless::default_case_fold_str(&name).nfc().collect();
        if next == name {
            return name;
        }
        name = next;
    }
}

impl Serialize for TopicName {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for TopicName {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = Cow::<'de, str>::deserialize(deserializer)?;
        TopicName::kept(&text).map_err(de::Error::custom)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::patterns::matching;

    fn check(text: &str, expected: Result<&str, TopicNameError>) {
        let name = text.parse::<TopicName>();
        assert_eq!(
            name.as_ref().map(TopicName::as_str),
            expected.as_ref().map(|e| *e),
            "{text:?}"
        );
    }

    #[test]
    fn a_name_that_folds_into_a_ticket_is_refused() {
        let text = "kukuri1aebees2e773kukStra#SurtrßeaiaebagbafapcxxxxxxxxxxxSt";
        assert_eq!(SecretKind::in_text(text), None);
        check(text, Err(TopicNameError::Secret(SecretKind::Ticket)));
    }

    #[test]
    fn names_are_normalised() {
        check("lobby", Ok("lobby"));
        check("  #Lobby ", Ok("lobby"));
        check("# lobby", Ok("lobby"));
        check("##lobby", Ok("#lobby"));
        check("STRASSE", Ok("strasse"));
        check("Straße", Ok("strasse"));
        check("Caf\u{65}\u{301}", Ok("café"));
        check("が", Ok("が"));
        check("か\u{3099}", Ok("が"));
        check("東京 天気", Ok("東京 天気"));
        check("東京\u{3000}\u{3000}天気", Ok("東京 天気"));
    }

    #[test]
    fn names_that_look_the_same_are_the_same() {
        for hash in ["＃lobby", " ＃ Lobby", "#＃lobby", "#lobby"] {
            check(hash, Ok("lobby"));
        }
        check("＃＃lobby", Ok("#lobby"));
        for cup in ["☕", "☕\u{FE0F}", "#☕\u{FE0E}", "\u{FE0F}☕"] {
            check(cup, Ok("☕"));
        }
        check("a \u{FE0F} b", Ok("a b"));
        check("e\u{FE0F}\u{301}", Ok("é"));
        check("\u{FE0F}", Err(TopicNameError::Empty));
        let long = format!("{}\u{FE0F}", "x".repeat(64));
        check(&long, Ok(&"x".repeat(64)));
    }

    #[test]
    fn a_kept_name_stays_as_it_was() {
        for (kept, current) in [
            ("lobby", "lobby"),
            ("#lobby", "#lobby"),
            ("＃lobby", "lobby"),
            ("☕\u{FE0F}", "☕"),
            ("\u{FE0F}", "\u{FE0F}"),
        ] {
            let name = TopicName::kept(kept).expect("a name of an earlier version");
            assert_eq!(name.as_str(), kept);
            assert_eq!(name.current().as_str(), current);
            let json = serde_json::to_string(&name).expect("it has a JSON form");
            assert_eq!(serde_json::from_str::<TopicName>(&json).ok(), Some(name));
        }
        assert_eq!(TopicName::kept(""), Err(TopicNameError::Empty));
    }

    #[test]
    fn a_talk_is_founded_under_a_key_and_called_by_the_name_of_the_other() {
        let ken = AuthorId([7; 32]);
        let mika = AuthorId([9; 32]);
        let founded = TopicName::of_talk(ken);
        assert_eq!(founded.as_str().chars().count(), TOPIC_NAME_CHARS_MAX);
        assert_eq!(founded.as_str().parse(), Ok(founded.clone()));
        assert_eq!(founded.invited_to_talk(), Some(ken));
        assert_eq!(TopicName::of_devices().invited_to_talk(), None);
        let hex: TopicName = format!("@{}", &ken.to_string()[..40])
            .parse()
            .expect("a name");
        assert_eq!(hex.invited_to_talk(), None);

        let long = "x".repeat(64);
        let cases = [
            (Some("Ken Sato"), "@ken sato"),
            (Some(" ＃ken"), "@＃ken"),
            (Some(&long), &format!("@{}", &long[..40])),
            (Some("a\u{202e}b"), "@npub1q"),
            (Some("\u{fe0f}"), "@npub1q"),
            (None, "@npub1q"),
        ];
        for (name, expected) in cases {
            let called = TopicName::of_talk_with(ken, name, |_| true);
            assert!(
                called.as_str().starts_with(expected),
                "{called}, {expected}"
            );
            assert_eq!(called.as_str().parse(), Ok(called.clone()));
        }
        let taken = TopicName::of_talk_with(ken, Some("ken"), |_| true);
        let second = TopicName::of_talk_with(mika, Some("ken"), |name| *name != taken);
        assert_eq!(second.as_str(), "@ken 2");
    }

    #[test]
    fn bad_names_are_refused_with_a_reason() {
        check("", Err(TopicNameError::Empty));
        check("  # ", Err(TopicNameError::Empty));
        check("a\nb", Err(TopicNameError::Control('\n')));
        check("a\u{202E}b", Err(TopicNameError::Control('\u{202E}')));
        check("a\u{200B}b", Err(TopicNameError::Control('\u{200B}')));
        check(&"x".repeat(64), Ok(&"x".repeat(64)));
        check(&"x".repeat(65), Err(TopicNameError::TooLong(65)));
    }

    proptest! {
        #[test]
        fn the_shortcut_to_the_current_form_changes_no_name(
            text in matching("[#＃ aßÅ\u{FE0F}\u{301}]{0,4}\\PC{0,8}"),
        ) {
            if let Ok(name) = TopicName::kept(&text) {
                let long_way = limited(current_form(name.as_str())).unwrap_or_else(|_| name.clone());
                prop_assert_eq!(name.current(), long_way);
            }
        }

        #[test]
        fn parser_topic_name_is_idempotent(text in matching("\\PC{0,80}")) {
            if let Ok(name) = text.parse::<TopicName>() {
                prop_assert!(!name.as_str().is_empty());
                // A name that begins with '#' after the first was dropped keeps its own.
                let again: TopicName = format!("#{name}").parse().expect("a normalised name parses");
                prop_assert_eq!(&again, &name);
                prop_assert_eq!(name.current(), name);
            }
        }
    }
}

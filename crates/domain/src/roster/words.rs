//! Safety words: five words by which two people notice that a ticket was exchanged on the way.
//!
//! Owns the list of words, their Japanese readings, and how an invite chooses among them. Must never
//! change the list: the words are equal only in programs with the same one.

use std::{fmt, sync::LazyLock};

use argon2::{Algorithm, Argon2, Block, Params, Version};
use unicode_normalization::UnicodeNormalization as _;

use super::InviteKey;
use crate::topic::GroupId;

/// 2,048 words in alphabetical order, so that each stands for 11 bits.
static WORDS: LazyLock<Vec<&str>> =
    LazyLock::new(|| include_str!("words.txt").split_whitespace().collect());

/// Each word with its reading in katakana, in the same order. The front end reads this file too.
static READINGS: LazyLock<Vec<(&str, &str)>> = LazyLock::new(|| {
    let lines = include_str!("readings.txt").lines();
    lines.filter_map(|line| line.split_once(' ')).collect()
});

const WORD_BITS: u32 = 11;
const WORDS_SHOWN: usize = 5;

/// Several times the length of five words.
const TYPED_CHARS_MAX: usize = 256;

/// 19 MiB and two passes. To find another invite with the same words takes some 2^55 tries.
const MEMORY_KIB: u32 = 19 * 1_024;
const PASSES: u32 = 2;
const SALT: &[u8; 16] = b"kukuri v1 words.";

/// The words that the inviter and the newcomer both see.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SafetyWords([&'static str; WORDS_SHOWN]);

impl SafetyWords {
    /// The words of an invite. This takes tens of milliseconds on purpose.
    pub fn of(group: GroupId, invite: InviteKey) -> Self {
        let mut hash = [0; 8];
        hash_slowly(&[group.0, invite.0].concat(), SALT, &mut hash);
        let bits = u64::from_be_bytes(hash);
        Self(std::array::from_fn(|n| {
            safety_word(bits.rotate_left(WORD_BITS * (n as u32 + 1)))
        }))
    }
}

/// Fills `hash` with Argon2id of `input`. Shared secrets use it too, so its costs must never change.
pub(super) fn hash_slowly(input: &[u8], salt: &[u8], hash: &mut [u8]) {
    let params = Params::new(MEMORY_KIB, PASSES, 1, Some(hash.len()));
    let params = params.expect("the numbers are within the limits of Argon2");
    // glibc gives a block back to the system for certain only if it has more than 32 MiB. The rest is never touched.
    let mut memory = Vec::with_capacity((33 << 20) / Block::SIZE);
    memory.resize(params.block_count(), Block::new());
    Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
        .hash_password_into_with_memory(input, salt, hash, &mut memory)
        .expect("the lengths are within the limits of Argon2");
}

/// Safety words as somebody typed them. Case, the width of letters and what stands between words do not count.
/// A word may be typed in kana, as its [`safety_word_reading`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TypedWords(Vec<String>);

impl TypedWords {
    /// Splits a text into words. It reads only the start of a long one.
    pub fn new(text: &str) -> Self {
        let text: String = text.chars().take(TYPED_CHARS_MAX).nfkc().collect();
        let words = text.split(|c: char| !c.is_alphabetic());
        let words = words.filter(|word| !word.is_empty());
        Self(words.map(str::to_lowercase).collect())
    }

    /// Whether they spell the words that a [`SafetyWords`] shows.
    pub fn are(&self, shown: &str) -> bool {
        let mut pairs = self.0.iter().zip(shown.split(' '));
        self.0.concat() == shown.replace(' ', "")
            || (self.is_complete() && pairs.all(|(typed, word)| spells(typed, word)))
    }

    /// The position, from 1, of the first word that is not in the list.
    pub fn first_unknown(&self) -> Option<usize> {
        let is_unknown = |typed: &String| !WORDS.iter().any(|word| spells(typed, word));
        self.0.iter().position(is_unknown).map(|at| at + 1)
    }

    /// Whether they are as many as are shown.
    pub fn is_complete(&self) -> bool {
        self.0.len() == WORDS_SHOWN
    }
}

/// The word of the list that the lowest 11 of these bits choose.
pub fn safety_word(bits: u64) -> &'static str {
    WORDS[(bits % (1 << WORD_BITS)) as usize]
}

/// How a Japanese speaker says a word of the list, in katakana.
pub fn safety_word_reading(word: &str) -> Option<&'static str> {
    let at = READINGS.binary_search_by(|(english, _)| (*english).cmp(word));
    at.ok().map(|at| READINGS[at].1)
}

fn spells(typed: &str, word: &str) -> bool {
    typed == word || safety_word_reading(word).is_some_and(|kana| sound(kana) == sound(typed))
}

/// Katakana without what listeners write in several ways: long vowels, doubled consonants and small
/// vowels. So "けいき" and "ケーキ" are both "ケキ".
fn sound(kana: &str) -> String {
    let shifted = |c: char, by: u32| char::from_u32(u32::from(c) + by).unwrap_or(c);
    let mut sound = String::new();
    for c in kana.chars() {
        let c = match c {
            'ぁ'..='ゖ' => shifted(c, 0x60),
            _ => c,
        };
        match c {
            'ー' | 'ッ' => {}
            'イ' if sound.ends_with(|last: char| "エケセテネヘメレゲゼデベペ".contains(last)) =>
                {}
            'ウ' if sound
                .ends_with(|last: char| "オコソトノホモヨロゴゾドボポョ".contains(last)) =>
                {}
            'ァ' | 'ィ' | 'ゥ' | 'ェ' | 'ォ' => sound.push(shifted(c, 1)),
            _ => sound.push(c),
        }
    }
    sound
}

impl fmt::Display for SafetyWords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.join(" "))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn each_word_stands_once_and_in_order() {
        assert_eq!(WORDS.len(), 1 << WORD_BITS);
        assert!(WORDS.is_sorted_by(|first, second| first < second));
        let is_plain = |word: &&str| word.bytes().all(|byte| byte.is_ascii_lowercase());
        assert!(WORDS.iter().all(is_plain));
    }

    #[test]
    fn each_word_has_a_reading_and_few_sound_alike() {
        let mut sounds = BTreeSet::new();
        for word in WORDS.iter() {
            let reading = safety_word_reading(word).expect("every word has one");
            assert!(
                reading.chars().all(|c| ('ァ'..='ー').contains(&c)),
                "{word}"
            );
            sounds.insert(sound(reading));
        }
        assert_eq!(sounds.len(), 1_943);
        assert_eq!(safety_word_reading("zucchini"), Some("ズッキーニ"));
        assert_eq!(safety_word_reading("akorn"), None);
    }

    #[test]
    fn typed_words_forgive_case_width_and_spacing() {
        let shown = "able acorn actor adobe agent";
        for typed in [
            "  Able,ACORN\tactor-adobe agent.\n",
            "ableacorn act or adobe agent",
            "ａｂｌｅ\u{3000}ａｃｏｒｎ、actor・adobe。agent",
            "エイブル・エイコーン・アクター・アドビ・エージェント",
            "えーぶる　えーこん　actor　ｱﾄﾞﾋﾞ　えいじえんと",
        ] {
            assert!(TypedWords::new(typed).are(shown), "{typed}");
        }
        for (typed, unknown, is_complete) in [
            ("", None, false),
            ("able acorn actor adobe", None, false),
            ("acorn able actor adobe agent", None, true),
            ("able akorn actor adobe agent", Some(2), true),
            ("テーブル acorn actor adobe agent", None, true),
            ("エイブル エイコーン アクター アドビ", None, false),
            (
                "エイブル ドングリ アクター アドビ エージェント",
                Some(2),
                true,
            ),
        ] {
            let words = TypedWords::new(typed);
            assert!(!words.are(shown), "{typed}");
            assert_eq!(words.first_unknown(), unknown, "{typed}");
            assert_eq!(words.is_complete(), is_complete, "{typed}");
        }
    }

    #[test]
    fn another_topic_or_invite_has_other_words() {
        let words = |group, invite| SafetyWords::of(GroupId([group; 32]), InviteKey([invite; 32]));
        assert_eq!(words(1, 2), words(1, 2));
        assert_ne!(words(1, 2), words(1, 3));
        assert_ne!(words(1, 2), words(2, 2));
    }
}

//! The loose spelling of a text: what people type when they search for it.
//!
//! They leave out the hyphens and apostrophes within a word, and the marks of Arabic and Hebrew. They use the
//! digits and the variants of a letter that their own keyboard has.

use unicode_normalization::char::canonical_combining_class;

use super::{Class, Folded, Spelling, class};

impl Folded {
    /// Returns the loose spelling, or `None` if it is the written one.
    pub(super) fn loosen(&self) -> Option<Self> {
        let is_word = |at: usize| self.chars.get(at).is_some_and(|c| class(*c) == Class::Word);
        let mut joiners = (self.joiners.iter().copied())
            .filter(|at| *at > 0 && self.sources[*at].len() == 1)
            .filter(|at| is_word(at - 1) && is_word(at + 1))
            .peekable();
        let differs = |c: &char| has_prefixes(*c) || loose_char(*c) != Some(*c);
        if joiners.peek().is_none() && !self.chars.iter().any(differs) {
            return None;
        }
        let mut loose = Self {
            spelling: Spelling::Loose,
            ..Self::default()
        };
        for (at, (c, source)) in self.chars.iter().zip(&self.sources).enumerate() {
            if joiners.next_if_eq(&at).is_none()
                && let Some(c) = loose_char(*c)
            {
                loose.chars.push(c);
                loose.sources.push(source.clone());
            }
        }
        Some(loose)
    }
}

/// Hyphens and apostrophes, and what keyboards and word processors put in their place.
pub(super) fn is_joiner(c: char) -> bool {
    matches!(
        c,
        '-' | '\u{2010}'..='\u{2013}' | '−' | '\'' | '‘' | '’' | '׳' | '״'
    )
}

/// Hebrew and Arabic, which write articles, conjunctions and prepositions as the start of the next word.
pub(super) fn has_prefixes(c: char) -> bool {
    matches!(c, '\u{0590}'..='\u{06FF}' | '\u{0750}'..='\u{077F}')
}

/// The character that stands for all its variants, or `None` for one that is left out.
fn loose_char(c: char) -> Option<char> {
    let code = u32::from(c);
    match c {
        // Two apostrophes that count as letters, and the stroke that stretches an Arabic word.
        '\u{02BB}' | '\u{02BC}' | '\u{0640}' => None,
        'أ' | 'إ' | 'آ' | 'ٱ' => Some('ا'),
        'ی' | 'ى' | 'ئ' => Some('ي'),
        'ة' | 'ۀ' => Some('ه'),
        'ؤ' => Some('و'),
        'ک' => Some('ك'),
        // Each final letter of Hebrew precedes its usual form.
        'ך' | 'ם' | 'ן' | 'ף' | 'ץ' => char::from_u32(code + 1),
        // Arabic and Persian digits.
        '\u{0660}'..='\u{0669}' | '\u{06F0}'..='\u{06F9}' => char::from_digit(code % 0x10, 10),
        // Each script of India has its digits at the same offset of its block.
        '\u{0900}'..='\u{0DFF}' if (0x66..=0x6F).contains(&(code % 0x80)) => {
            char::from_digit(code % 0x80 - 0x66, 10)
        }
        _ if has_prefixes(c) && canonical_combining_class(c) != 0 => None,
        _ => Some(c),
    }
}

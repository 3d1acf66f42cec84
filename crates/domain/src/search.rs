//! Words of a text, and whether a text has the words that are asked for.
//!
//! Owns how texts are split, so that an index and a reader agree:
//! a text in which [`SearchQuery::find`] finds something has [`SearchQuery::terms`] among
//! those of [`push_index_terms`]. Must never depend on a dictionary: which words a language has changes,
//! and an index that was made with another list finds nothing.
//!
//! Texts are compared by NFKC and case fold, without accents, and with katakana as hiragana: ＣＡＦＥ,
//! Café and cafe are one word. Words that are separated in writing are found by their start; for the
//! index such a word is each of its starts. Scripts without spaces (Han, kana, Thai and the like),
//! Hangul, whose words carry endings, and pictographs are found as any run of characters; for the
//! index such a run is its single characters and its overlapping pairs.
//!
//! A phrase is also found if it matches in the *loose* spelling, where Wi-Fi is one word, and Arabic and
//! Hebrew are runs. That only adds terms. The terms of the written spelling must never change: an index
//! deletes a text by the terms that it was given.

mod loose;

use std::{collections::HashSet, iter, mem, ops::Range};

use thiserror::Error;
use unicode_normalization::{UnicodeNormalization as _, char::canonical_combining_class};

/// Greatest length of a query in characters: far beyond what a person types.
pub const QUERY_CHARS_MAX: usize = 256;

/// Characters in the longest start of a word that is a term. Beyond it, the texts decide.
const START_CHARS_MAX: usize = 12;

/// Terms that [`push_index_terms`] remembers. A Japanese post of 100 characters has under 200.
const LATEST_TERMS: usize = 512;

/// What is looked for: every phrase must occur. A phrase is what stands between white space.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SearchQuery {
    phrases: Vec<Phrase>,
}

/// Why a text cannot be searched for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error)]
pub enum SearchQueryError {
    /// White space and punctuation only.
    #[error("a search needs at least one word")]
    NoWord,
    /// Longer than [`QUERY_CHARS_MAX`].
    #[error("a search has at most {QUERY_CHARS_MAX} characters, this one has {0}")]
    TooLong(usize),
}

/// Characters that must follow each other; separators between them count as one space.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Phrase {
    written: Folded,
    loose: Option<Folded>,
}

/// What an index holds of a text that has a phrase: all of `written`, or all of `loose`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PhraseTerms {
    /// The terms of the phrase as it was typed.
    pub written: Vec<String>,
    /// The terms of its loose spelling, if that differs.
    pub loose: Option<Vec<String>>,
}

/// One of the two forms in which a text is compared.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
enum Spelling {
    #[default]
    Written,
    Loose,
}

/// Which terms of a text [`push_index_terms`] gives.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum TermSet {
    /// Those of both spellings.
    All,
    /// Those of the written spelling, which is all that version 0.3 indexed.
    Written,
    /// The others.
    LooseOnly,
}

/// What a folded character is to a word.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Class {
    /// Part of a word that is found by its start.
    Word,
    /// Part of a run in which any part is found.
    Run,
    /// Neither.
    Separator,
}

/// A text as it is compared.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
struct Folded {
    spelling: Spelling,
    chars: Vec<char>,
    /// For each of `chars`, which characters of the text it came from.
    sources: Vec<Range<usize>>,
    /// The positions in `chars` of the separators that begin with a hyphen or an apostrophe.
    joiners: Vec<usize>,
}

impl SearchQuery {
    /// Takes what a person typed.
    ///
    /// # Errors
    /// [`SearchQueryError`].
    pub fn parse(text: &str) -> Result<Self, SearchQueryError> {
        match text.chars().count() {
            n if n > QUERY_CHARS_MAX => return Err(SearchQueryError::TooLong(n)),
            _ => {}
        }
        let mut phrases: Vec<Phrase> = Vec::new();
        for part in text.split_whitespace() {
            let written = fold(part);
            let loose = written.loosen().filter(|it| !it.trimmed().is_empty());
            let phrase = Phrase { written, loose };
            if !phrase.written.trimmed().is_empty() && !phrases.contains(&phrase) {
                phrases.push(phrase);
            }
        }
        if phrases.is_empty() {
            Err(SearchQueryError::NoWord)
        } else {
            Ok(Self { phrases })
        }
    }

    /// What the index must hold of a text that has the phrases. A text that has all of it may
    /// still lack a phrase: ask [`SearchQuery::find`].
    pub fn terms(&self) -> impl Iterator<Item = PhraseTerms> {
        self.phrases.iter().map(|phrase| PhraseTerms {
            written: phrase.written.query_terms(),
            loose: phrase.loose.as_ref().map(Folded::query_terms),
        })
    }

    /// Where the phrases occur in a text, in characters, in order and not overlapping; `None`
    /// when one of them does not.
    pub fn find(&self, text: &str) -> Option<Vec<Range<usize>>> {
        let written = fold(text);
        let loose = written.loosen();
        let mut matches = Vec::new();
        for phrase in &self.phrases {
            let before = matches.len();
            matches.extend(written.occurrences(&phrase.written));
            if loose.is_some() || phrase.loose.is_some() {
                let phrase = phrase.loose.as_ref().unwrap_or(&phrase.written);
                matches.extend(loose.as_ref().unwrap_or(&written).occurrences(phrase));
            }
            if matches.len() == before {
                return None;
            }
        }
        matches.sort_by_key(|range| (range.start, range.end));
        let mut merged: Vec<Range<usize>> = Vec::with_capacity(matches.len());
        for next in matches {
            match merged.last_mut() {
                Some(last) if next.start < last.end => last.end = last.end.max(next.end),
                _ => merged.push(next),
            }
        }
        Some(merged)
    }
}

impl Folded {
    fn class(&self, c: char) -> Class {
        if self.spelling == Spelling::Loose && loose::has_prefixes(c) {
            Class::Run
        } else {
            class(c)
        }
    }

    /// The words and the runs.
    fn pieces(&self) -> impl Iterator<Item = (Class, &[char])> {
        let mut rest = &self.chars[..];
        let pieces = iter::from_fn(move || {
            let first = self.class(*rest.first()?);
            let length = rest.iter().take_while(|c| self.class(**c) == first).count();
            Some((first, rest.split_off(..length)?))
        });
        pieces.filter(|(class, _)| *class != Class::Separator)
    }

    fn for_each_index_term<'a>(&'a self, mut add: impl FnMut(&'a [char])) {
        for (class, piece) in self.pieces() {
            match class {
                Class::Run => piece.chunks(1).chain(piece.windows(2)).for_each(&mut add),
                _ => (1..=longest_start(piece).len()).for_each(|end| add(&piece[..end])),
            }
        }
    }

    fn query_terms(&self) -> Vec<String> {
        let mut terms = Terms::default();
        for (class, piece) in self.pieces() {
            match class {
                Class::Run if piece.len() > 1 => terms.pairs(piece),
                _ => terms.add(longest_start(piece)),
            }
        }
        terms.list
    }

    /// Where a phrase occurs, in characters of the original text. It may end within a word, but not begin there.
    fn occurrences<'a>(&'a self, phrase: &'a Self) -> impl Iterator<Item = Range<usize>> + 'a {
        let text = &self.chars;
        let phrase = phrase.trimmed();
        let is_word = move |at: Option<&char>| at.is_some_and(|c| self.class(*c) == Class::Word);
        let begins_word = is_word(phrase.first());
        let mut from = 0;
        iter::from_fn(move || {
            while from + phrase.len() <= text.len() {
                let found = from..from + phrase.len();
                from += 1;
                if text[found.clone()] != phrase[..]
                    || begins_word && found.start > 0 && is_word(text.get(found.start - 1))
                {
                    continue;
                }
                from = found.end;
                return Some(self.sources[found.start].start..self.sources[found.end - 1].end);
            }
            None
        })
    }
}

/// Appends the terms by which an index finds a text, with spaces between them: of a word each start, and
/// of a run each character and each pair of neighbours. A term may be there more than once.
pub fn push_index_terms(terms: &mut String, text: &str, set: TermSet) {
    let written = fold(text);
    let loose = written.loosen();
    // The latest term of each hash. It stops most repetitions, and costs less than a set.
    let mut latest: [&[char]; LATEST_TERMS] = [&[]; LATEST_TERMS];
    let mut add = |term| {
        if mem::replace(&mut latest[slot_of(term)], term) != term {
            for c in term {
                terms.push(*c);
            }
            terms.push(' ');
        }
    };
    match (set, &loose) {
        (TermSet::Written, _) | (TermSet::All, None) => written.for_each_index_term(add),
        (TermSet::All, Some(loose)) => {
            written.for_each_index_term(&mut add);
            loose.for_each_index_term(add);
        }
        (TermSet::LooseOnly, None) => {}
        (TermSet::LooseOnly, Some(loose)) => {
            let mut known = HashSet::new();
            written.for_each_index_term(|term| {
                known.insert(term);
            });
            loose.for_each_index_term(|term| {
                if !known.contains(term) {
                    add(term);
                }
            });
        }
    }
}

/// Whether a text has a loose spelling that differs from the written one.
pub fn has_loose_spelling(text: &str) -> bool {
    fold(text).loosen().is_some()
}

fn longest_start(word: &[char]) -> &[char] {
    &word[..word.len().min(START_CHARS_MAX)]
}

/// Where [`push_index_terms`] remembers a term.
fn slot_of(term: &[char]) -> usize {
    let slot = |slot: usize, c: &char| (31 * slot + *c as usize) % LATEST_TERMS;
    term.iter().fold(0, slot)
}

/// Distinct terms in the order of their first appearance.
#[derive(Default)]
struct Terms<'a> {
    list: Vec<String>,
    known: HashSet<&'a [char]>,
}

impl<'a> Terms<'a> {
    fn add(&mut self, chars: &'a [char]) {
        if self.known.insert(chars) {
            self.list.push(chars.iter().collect());
        }
    }

    fn pairs(&mut self, run: &'a [char]) {
        run.windows(2).for_each(|pair| self.add(pair));
    }
}

/// A person's name as it is compared with another: without case, width, spaces, punctuation and
/// invisible characters. A name that has only those stays as it is.
pub fn comparable_name(name: &str) -> String {
    // Hangul's fillers count as letters, and show nothing.
    let is_seen = |c: &char| c.is_alphanumeric() && !matches!(c, '\u{115F}' | '\u{1160}');
    let letters: String = fold_case(name).chars().filter(is_seen).collect();
    if letters.is_empty() {
        name.to_owned()
    } else {
        letters
    }
}

/// NFKC of the case fold of the NFKC.
fn fold_case(text: &str) -> String {
    let folded = caseless::default_case_fold_str(&String::from_iter(text.nfkc()));
    folded.nfkc().collect()
}

/// A text without case, width and accents, with katakana as hiragana, and separators as single spaces.
fn fold(text: &str) -> Folded {
    let mut folded = Folded::default();
    if text.is_ascii() {
        for (offset, byte) in text.bytes().enumerate() {
            folded.push(char::from(byte.to_ascii_lowercase()), offset..offset + 1);
        }
        return folded;
    }
    let chars: Vec<char> = text.chars().collect();
    folded.chars.reserve(chars.len());
    folded.sources.reserve(chars.len());
    let mut start = 0;
    while start < chars.len() {
        // Nearly every character of a text needs no tables.
        if let Some(same) = folds_to_one(chars[start])
            && chars.get(start + 1).is_none_or(|next| !joins(*next))
        {
            folded.push(same, start..start + 1);
            start += 1;
            continue;
        }
        let mut end = start + 1;
        while end < chars.len() && joins(chars[end]) {
            end += 1;
        }
        // What composes with each other is folded together, so that what came of it is found
        // under the characters it came from.
        let cluster = fold_case(&String::from_iter(&chars[start..end]));
        for c in cluster.nfd().filter(|c| !is_accent(*c)).nfc() {
            folded.push(c, start..end);
        }
        start = end;
    }
    folded
}

/// Marks that people leave out when they type: the accents of Latin, Greek and Cyrillic, and the vowel
/// points of Hebrew and Arabic. The voice marks of kana make another word.
fn is_accent(c: char) -> bool {
    matches!(c, '\u{0300}'..='\u{036F}' | '\u{05B0}'..='\u{05BD}' | '\u{064B}'..='\u{0652}')
}

/// The letter that people type for one that Unicode does not decompose, and the hiragana of a katakana.
fn base_letter(c: char) -> char {
    const KANA_DISTANCE: u32 = 'ア' as u32 - 'あ' as u32;
    match c {
        'đ' => 'd',
        'ı' => 'i',
        'ł' => 'l',
        'ø' => 'o',
        'ァ'..='ヶ' | 'ヽ' | 'ヾ' => char::from_u32(c as u32 - KANA_DISTANCE).unwrap_or(c),
        _ => c,
    }
}

/// What the commonest characters fold to: ASCII, kana, Han and Hangul that NFKC leaves alone.
fn folds_to_one(c: char) -> Option<char> {
    match c {
        '\0'..='\u{7F}' => Some(c.to_ascii_lowercase()),
        '\u{3001}'..='\u{3002}'
        | '\u{3041}'..='\u{3096}'
        | '\u{30A1}'..='\u{30FC}'
        | '\u{4E00}'..='\u{9FFF}'
        | '\u{AC00}'..='\u{D7A3}' => Some(c),
        _ => None,
    }
}

/// Whether a character may compose with the one before it: marks, half-width voice marks, and
/// the later parts of a Hangul syllable.
fn joins(c: char) -> bool {
    let first = match c {
        c if folds_to_one(c).is_some() => return false,
        c => iter::once(c).nfkd().next().unwrap_or(c),
    };
    canonical_combining_class(first) != 0 || matches!(first, '\u{1160}'..='\u{11FF}')
}

impl Folded {
    fn push(&mut self, c: char, source: Range<usize>) {
        match class(c) {
            // Joiners and variation selectors are neither seen nor searched for.
            Class::Separator if is_ignored(c) => {}
            Class::Separator if self.chars.last() == Some(&' ') => {
                if let Some(last) = self.sources.last_mut() {
                    last.end = source.end;
                }
            }
            Class::Separator => {
                if loose::is_joiner(c) {
                    self.joiners.push(self.chars.len());
                }
                self.chars.push(' ');
                self.sources.push(source);
            }
            Class::Word | Class::Run => {
                self.chars.push(base_letter(c));
                self.sources.push(source);
            }
        }
    }

    /// Without the separators around it.
    fn trimmed(&self) -> &[char] {
        let Some(first) = self.chars.iter().position(|c| *c != ' ') else {
            return &[];
        };
        let last = self.chars.iter().rposition(|c| *c != ' ').unwrap_or(first);
        &self.chars[first..=last]
    }
}

fn is_ignored(c: char) -> bool {
    matches!(c, '\u{00AD}' | '\u{200B}'..='\u{200D}' | '\u{2060}' | '\u{FE00}'..='\u{FE0F}' | '\u{FEFF}')
}

fn class(c: char) -> Class {
    match c {
        'a'..='z' | '0'..='9' => Class::Word,
        // The inbox asks for the mentions of a name, and not for every word that begins like it.
        '@' => Class::Run,
        '\0'..='\u{7F}' => Class::Separator,
        c if is_run(c) => Class::Run,
        c if c.is_alphanumeric() || canonical_combining_class(c) != 0 => Class::Word,
        _ => Class::Separator,
    }
}

/// Scripts written without spaces, Hangul, and pictographs.
fn is_run(c: char) -> bool {
    matches!(c,
        // Thai and Lao, Myanmar, Khmer.
        '\u{0E01}'..='\u{0EFF}' | '\u{1000}'..='\u{109F}' | '\u{1780}'..='\u{17FF}'
        // Hangul parts and syllables.
        | '\u{1100}'..='\u{11FF}' | '\u{A960}'..='\u{A97F}' | '\u{AC00}'..='\u{D7FF}'
        // 々, 〆, 〇; kana with their length mark but not the dot between words, bopomofo.
        | '\u{3005}'..='\u{3007}' | '\u{3041}'..='\u{3096}' | '\u{3099}'..='\u{309A}'
        | '\u{309D}'..='\u{309F}' | '\u{30A1}'..='\u{30FA}' | '\u{30FC}'..='\u{312F}'
        | '\u{31A0}'..='\u{31BF}' | '\u{31F0}'..='\u{31FF}' | '\u{1AFF0}'..='\u{1B16F}'
        // Han and its extensions.
        | '\u{3400}'..='\u{4DBF}' | '\u{4E00}'..='\u{9FFF}' | '\u{F900}'..='\u{FAFF}'
        | '\u{20000}'..='\u{323AF}'
        // Arrows, shapes and pictographs.
        | '©' | '®' | '〰' | '〽' | '\u{2190}'..='\u{21FF}' | '\u{2300}'..='\u{2BFF}'
        | '\u{1F000}'..='\u{1FAFF}'
    )
}

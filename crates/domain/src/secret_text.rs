//! Secrets as text that people pass on or keep: tickets and owner keys.
//!
//! Owns their common form (a prefix, then the bytes and a checksum in base32) and the search for
//! them in a longer text. Must never leave a copy of the bytes in memory.

use std::fmt;

use data_encoding::BASE32_NOPAD;
use zeroize::Zeroizing;

use crate::limits::TICKET_BYTES_MAX;

/// Prefix of a ticket for a private topic. The digit is the version.
pub const TICKET_PREFIX: &str = "kukuri1";

/// Prefix of a device ticket. The digit is the version.
pub const PAIRING_PREFIX: &str = "kukuridevice1";

/// Prefix of an owner key. The digit is the version.
pub const OWNER_KEY_PREFIX: &str = "kukuriowner1";

/// Greatest size of a text in which a ticket or an owner key is searched, in bytes.
pub const SECRET_TEXT_BYTES_MAX: usize = 1024 * 1024;

/// Length of the checksum, which is the start of the BLAKE3 hash of the bytes before it.
pub(crate) const CHECK_BYTES: usize = 4;

/// Greatest size of an owner key before it becomes text, in bytes.
const OWNER_KEY_BYTES_MAX: usize = 16 * 1024;

/// A run of this many base32 characters after a prefix is part of a secret, not an ordinary word.
const RUN_CHARS_MIN: usize = 24;

/// The kinds of secrets that travel as text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SecretKind {
    /// A [`Ticket`](crate::roster::Ticket) for a private topic.
    Ticket,
    /// A [`PairingTicket`](crate::roster::PairingTicket) for another device of the same person.
    Pairing,
    /// An [`OwnerKey`](crate::roster::OwnerKey).
    OwnerKey,
}

impl SecretKind {
    const ALL: [Self; 3] = [Self::Ticket, Self::Pairing, Self::OwnerKey];

    /// Returns the kind of the first secret in a text, even if it is damaged or truncated. A prefix
    /// in an ordinary word, such as `kukuri100`, does not count. Takes linear time.
    pub fn in_text(text: &str) -> Option<Self> {
        let letters = Letters::of(text);
        let secret = letters.candidates().find(Candidate::is_secret)?;
        Some(secret.kind)
    }

    /// Returns the text with `marker` in place of each secret that [`in_text`](Self::in_text) would
    /// find. A damaged secret has no checksum that shows its end, so it takes the rest of the text with it.
    pub fn redact(text: &str, marker: &str) -> String {
        let letters = Letters::of(text);
        let is_letter = |(_, c): &(usize, char)| ascii_alphanumeric(*c).is_some();
        let spans = text.char_indices().filter(is_letter);
        let spans = Vec::from_iter(spans.map(|(at, c)| at..at + c.len_utf8()));
        let mut redacted = String::new();
        let mut kept_from = 0;
        for secret in letters.candidates().filter(Candidate::is_secret) {
            redacted += &text[kept_from..spans[secret.at].start.max(kept_from)];
            redacted += marker;
            let Some(bytes) = secret.decode() else {
                return redacted;
            };
            let mut data_len = text_len(&bytes);
            if let Rest::Appendix(appendix) = secret.decode_rest(&bytes) {
                data_len += text_len(&appendix);
            }
            kept_from = spans[secret.at + secret.kind.prefix().len() + data_len - 1].end;
        }
        redacted + &text[kept_from..]
    }

    fn prefix(self) -> &'static str {
        match self {
            Self::Ticket => TICKET_PREFIX,
            Self::Pairing => PAIRING_PREFIX,
            Self::OwnerKey => OWNER_KEY_PREFIX,
        }
    }

    /// Greatest number of characters after the prefix.
    fn chars_max(self) -> usize {
        BASE32_NOPAD.encode_len(match self {
            Self::Ticket | Self::Pairing => TICKET_BYTES_MAX,
            Self::OwnerKey => OWNER_KEY_BYTES_MAX,
        })
    }
}

/// A noun with its article, for error messages.
impl fmt::Display for SecretKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Ticket => "an invite to a private topic",
            Self::Pairing => "a pairing code",
            Self::OwnerKey => "the owner key of a private topic",
        })
    }
}

/// Why [`find`] returns no secret.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum FindError {
    /// The prefix does not occur.
    Missing,
    /// No checksum matches.
    Damaged,
    /// The secret is longer than its kind allows.
    TooLong,
    /// The text exceeds [`SECRET_TEXT_BYTES_MAX`].
    TextTooLong,
    /// The text holds different secrets of the wanted kind.
    Several,
    /// The text holds only a secret of another kind.
    OtherKind(SecretKind),
}

/// What follows a secret in a text. If a secret stands there twice, the greatest counts.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rest {
    /// Nothing, or other words after a gap.
    Nothing,
    /// Further characters without a gap, in which no checksum matches.
    Damaged,
    /// Bytes with a checksum of their own, which covers the secret too.
    Appendix(Vec<u8>),
}

/// Writes bytes as text.
pub(crate) fn encode(prefix: &str, bytes: &[u8]) -> Zeroizing<String> {
    encode_with(prefix, bytes, None)
}

/// Writes bytes as text, followed by an [appendix](Rest::Appendix).
pub(crate) fn encode_with(
    prefix: &str,
    bytes: &[u8],
    appendix: Option<&[u8]>,
) -> Zeroizing<String> {
    let parts = || [bytes].into_iter().chain(appendix);
    // Room for all at once: a growing buffer would leave copies of the secret behind.
    let length = prefix.len() + parts().map(text_len).sum::<usize>();
    let mut text = Zeroizing::new(String::with_capacity(length));
    text.push_str(prefix);
    let mut hasher = blake3::Hasher::new();
    for part in parts() {
        let hash = hasher.update(part).finalize();
        let checked = Zeroizing::new([part, &hash.as_bytes()[..CHECK_BYTES]].concat());
        BASE32_NOPAD.encode_append(&checked, &mut text);
    }
    text.make_ascii_lowercase();
    text
}

/// Finds the one secret of a kind in a text and returns its bytes, without the checksum.
pub(crate) fn find(kind: SecretKind, text: &str) -> Result<Zeroizing<Vec<u8>>, FindError> {
    Ok(find_with_rest(kind, text)?.0)
}

/// Like [`find`], and also returns what follows the secret.
pub(crate) fn find_with_rest(
    kind: SecretKind,
    text: &str,
) -> Result<(Zeroizing<Vec<u8>>, Rest), FindError> {
    if text.len() > SECRET_TEXT_BYTES_MAX {
        return Err(FindError::TextTooLong);
    }
    let letters = Letters::of(text);
    let wanted = || letters.candidates().filter(|found| found.kind == kind);
    let mut whole = wanted().filter_map(|found| {
        let bytes = found.decode()?;
        let rest = found.decode_rest(&bytes);
        Some((bytes, rest))
    });
    if let Some(first) = whole.next() {
        // A reply may quote the same secret again.
        return whole.try_fold(first, |(bytes, rest), (other, its_rest)| {
            let is_same = other == bytes;
            is_same
                .then(|| (bytes, rest.max(its_rest)))
                .ok_or(FindError::Several)
        });
    }
    if let Some(damaged) = wanted().find(Candidate::has_long_run) {
        return Err(if damaged.run_lengths().next() > Some(kind.chars_max()) {
            FindError::TooLong
        } else {
            FindError::Damaged
        });
    }
    Err(match letters.candidates().find(Candidate::is_secret) {
        Some(other) => FindError::OtherKind(other.kind),
        None if wanted().any(|found| found.is_prefix_unbroken) => FindError::Damaged,
        None => FindError::Missing,
    })
}

/// The ASCII letters and digits of a text, in upper case. This drops whatever a mail or chat program
/// puts into a long word: line breaks, quote marks, hyphens.
struct Letters {
    letters: Zeroizing<Vec<u8>>,
    /// For each letter, whether a visible character or white space was dropped before it.
    after_gap: Vec<bool>,
}

impl Letters {
    fn of(text: &str) -> Self {
        // Allocate once: a growing buffer would leave copies of the secret behind.
        let mut letters = Zeroizing::new(Vec::with_capacity(text.len()));
        let mut after_gap = Vec::new();
        let mut is_gap = false;
        for c in text.chars().filter(|c| !is_invisible(*c)) {
            match ascii_alphanumeric(c) {
                Some(letter) => {
                    letters.push(letter.to_ascii_uppercase());
                    after_gap.push(std::mem::take(&mut is_gap));
                }
                None => is_gap = true,
            }
        }
        Self { letters, after_gap }
    }

    /// Every prefix with the base32 after it. Each prefix ends in `1`, which is not base32, so the
    /// data of two candidates never overlap.
    fn candidates(&self) -> impl Iterator<Item = Candidate<'_>> {
        let is_base32 = |letter: &&u8| matches!(letter, b'A'..=b'Z' | b'2'..=b'7');
        let starts = (0..self.letters.len()).filter(|at| self.letters[*at] == b'K');
        starts.filter_map(move |at| {
            let kind = SecretKind::ALL.into_iter().find(|kind| {
                let prefix = kind.prefix().as_bytes();
                let here = self.letters.get(at..at + prefix.len());
                here.is_some_and(|here| here.eq_ignore_ascii_case(prefix))
            })?;
            let start = at + kind.prefix().len();
            let end = start + self.letters[start..].iter().take_while(is_base32).count();
            Some(Candidate {
                kind,
                at,
                is_prefix_unbroken: !self.after_gap[at + 1..start].contains(&true),
                data: &self.letters[start..end],
                after_gap: &self.after_gap[start..end],
            })
        })
    }
}

/// A prefix and the base32 after it, which may run on into the words that follow the secret.
struct Candidate<'a> {
    kind: SecretKind,
    /// The index of the prefix among the letters.
    at: usize,
    is_prefix_unbroken: bool,
    data: &'a [u8],
    after_gap: &'a [bool],
}

impl Candidate<'_> {
    fn is_secret(&self) -> bool {
        self.has_long_run() || self.decode().is_some()
    }

    /// Whether a long run follows the prefix, at once or after one line break.
    fn has_long_run(&self) -> bool {
        let mut runs = self.run_lengths().take(2);
        self.is_prefix_unbroken && runs.any(|length| length >= RUN_CHARS_MIN)
    }

    fn run_lengths(&self) -> impl Iterator<Item = usize> {
        let runs = self.after_gap.chunk_by(|_, after_gap| !after_gap);
        runs.map(<[bool]>::len)
    }

    fn decode(&self) -> Option<Zeroizing<Vec<u8>>> {
        self.decode_after(&[], self.data)
    }

    /// Decodes what follows the secret `bytes`, which `decode` has returned.
    fn decode_rest(&self, bytes: &[u8]) -> Rest {
        let start = text_len(bytes);
        match self.decode_after(bytes, &self.data[start..]) {
            Some(appendix) => Rest::Appendix(appendix.to_vec()),
            None if self.after_gap.get(start) == Some(&false) => Rest::Damaged,
            None => Rest::Nothing,
        }
    }

    /// Decodes the shortest start of `data` that ends in the checksum of `earlier` and itself.
    fn decode_after(&self, earlier: &[u8], data: &[u8]) -> Option<Zeroizing<Vec<u8>>> {
        let data = &data[..data.len().min(self.kind.chars_max())];
        // Base32 of any length decodes once it is filled up to whole blocks.
        let mut blocks = Zeroizing::new(vec![b'A'; data.len().next_multiple_of(8)]);
        blocks[..data.len()].copy_from_slice(data);
        let bytes = Zeroizing::new(BASE32_NOPAD.decode(&blocks).ok()?);
        let mut hasher = blake3::Hasher::new();
        hasher.update(earlier);
        let length = bytes.windows(CHECK_BYTES).position(|check| {
            let is_end = hasher.finalize().as_bytes().starts_with(check);
            hasher.update(&check[..1]);
            is_end
        })?;
        // Decode again without the filling: the last character must be present and exact.
        let exact = data.get(..text_len(&bytes[..length]))?;
        let mut bytes = Zeroizing::new(BASE32_NOPAD.decode(exact).ok()?);
        bytes.truncate(length);
        Some(bytes)
    }
}

/// Soft hyphens, zero-width characters and direction marks.
fn is_invisible(c: char) -> bool {
    matches!(
        c,
        '\u{AD}' | '\u{200B}'..='\u{200F}' | '\u{2060}'..='\u{2069}' | '\u{FEFF}'
    )
}

/// Returns an ASCII letter or digit, also for its full-width form.
fn ascii_alphanumeric(c: char) -> Option<u8> {
    let narrow = match c {
        '０'..='ｚ' => u32::from(c) - u32::from('０') + u32::from('0'),
        _ => u32::from(c),
    };
    u8::try_from(narrow).ok().filter(u8::is_ascii_alphanumeric)
}

/// The number of characters that bytes take with their checksum.
fn text_len(bytes: &[u8]) -> usize {
    BASE32_NOPAD.encode_len(bytes.len() + CHECK_BYTES)
}

#[cfg(test)]
mod tests {
    use proptest::{collection::vec, prelude::*, sample::select};

    use super::*;
    use crate::patterns::matching;

    fn secret(kind: SecretKind, bytes: &[u8]) -> String {
        encode(kind.prefix(), bytes).to_string()
    }

    fn found(kind: SecretKind, text: &str) -> Result<Vec<u8>, FindError> {
        find(kind, text).map(|bytes| bytes.to_vec())
    }

    fn wrapped(text: &str, width: usize, gap: &str) -> String {
        let lines = text.as_bytes().chunks(width).map(String::from_utf8_lossy);
        lines.collect::<Vec<_>>().join(gap)
    }

    #[test]
    fn a_secret_is_found_in_a_message() {
        let bytes: Vec<u8> = (0..150).collect();
        for kind in SecretKind::ALL {
            let text = secret(kind, &bytes);
            let wide = text.chars().flat_map(|c| char::from_u32(c as u32 + 0xFEE0));
            for message in [
                format!("Here is the ticket for kukuri1: {text}. See you\n-- \nAiko"),
                format!("\"{text}\""),
                format!("<kukuri:{text}>"),
                format!("K{}", &text[1..]),
                text.to_uppercase(),
                format!("招待券です「{text}」よろしく。"),
                wide.collect(),
                format!("> > {}\r\nsee you at six", wrapped(&text, 72, "\r\n> > ")),
                wrapped(&text, 76, "=\r\n"),
                wrapped(&text, 4, " "),
                wrapped(&text, 5, "\u{AD}\u{200B}"),
                format!("{text}thanks"),
                format!("{{\"ticket\":\"{text}\",\"link\":\"kukuri:{text}\"}}"),
                format!("Subject: {}...\n\n{text}", &text[..60]),
            ] {
                assert_eq!(found(kind, &message), Ok(bytes.clone()), "{message}");
                assert_eq!(SecretKind::in_text(&message), Some(kind), "{message}");
            }
        }
    }

    #[test]
    fn each_refusal_has_its_reason() {
        let [one, two] = [1, 2].map(|n| secret(SecretKind::Ticket, &[n; 100]));
        let key = secret(SecretKind::OwnerKey, &[3; 64]);
        let other = FindError::OtherKind(SecretKind::OwnerKey);
        for (text, expected) in [
            (format!("{one}\n{two}"), Err(FindError::Several)),
            (format!("{key}\n{one}"), Ok(vec![1; 100])),
            (format!("kukuri1 {key}"), Err(other)),
            (key[..64].to_owned(), Err(other)),
            (format!("{key} {}", &one[..64]), Err(FindError::Damaged)),
            ("kukuri1abc".to_owned(), Err(FindError::Damaged)),
            ("kukuri 1.0 is out".to_owned(), Err(FindError::Missing)),
            (
                one + &" ".repeat(SECRET_TEXT_BYTES_MAX),
                Err(FindError::TextTooLong),
            ),
        ] {
            assert_eq!(found(SecretKind::Ticket, &text), expected, "{text:.400}");
        }
    }

    #[test]
    fn a_truncated_secret_is_recognised_and_ordinary_words_are_not() {
        for kind in SecretKind::ALL {
            let text = secret(kind, &[7; 100]);
            let broken = format!("{}\n> {}", &text[..16], &text[16..60]);
            for part in [&text[..40], &text[..64], &broken] {
                assert_eq!(SecretKind::in_text(part), Some(kind), "{part}");
            }
        }
        for text in [
            "kukuri1",
            "kukuri100",
            "kukuri1st anniversary",
            "a ticket begins with kukuri1 and goes on for quite a while after that",
            "kukuri1は招待券の先頭です",
        ] {
            assert_eq!(SecretKind::in_text(text), None, "{text}");
        }
    }

    #[test]
    fn redacting_keeps_the_words_around_a_secret() {
        let [one, two] = [1, 2].map(|n| secret(SecretKind::Ticket, &[n; 100]));
        let damaged = format!("{}0{}", &one[..50], &one[51..]);
        for (text, expected) in [
            ("kukuri100 is out".to_owned(), "kukuri100 is out"),
            (format!("招待「{one}」です"), "招待「#」です"),
            (format!("{one}thanks, or {two}"), "#thanks, or #"),
            (format!("> {}\nbye", wrapped(&one, 72, "\n> ")), "> #\nbye"),
            (format!("try {damaged} today"), "try #"),
        ] {
            assert_eq!(SecretKind::redact(&text, "#"), expected);
        }
    }

    proptest! {
        #[test]
        fn parser_finds_a_wrapped_secret_between_any_words(
            kind in select(&SecretKind::ALL[..]),
            bytes in vec(any::<u8>(), 64..120),
            before in matching("\\PC{0,20}"),
            after in matching("[a-z .]{0,20}"),
            width in 1..90_usize,
            gap in select(&["\n", "\r\n> ", " ", "\u{AD}", "-\n"][..]),
        ) {
            let text = format!("{before}{}{after}", wrapped(&secret(kind, &bytes), width, gap));
            prop_assert_eq!(found(kind, &text), Ok(bytes));
            prop_assert_eq!(SecretKind::in_text(&text), Some(kind));
            prop_assert_eq!(SecretKind::redact(&text, "#"), format!("{before}#{after}"));
        }
    }
}

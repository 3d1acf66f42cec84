//! The passphrase of a sealed file, and where it comes from.
//!
//! Owns the sources (given, first line of a file, asked for on a terminal, nobody) and their
//! rules, and the forms of one passphrase: editors put a byte-order mark before it, and some systems
//! write accents as characters of their own. Must never show a passphrase, never take an empty one,
//! and never read it from a file that others can write.

use std::{
    fs,
    io::{self, BufRead, Read as _},
    path::{Path, PathBuf},
    sync::OnceLock,
};

use kukuri_domain::encoding::{Decoder, MARK, text_of};
use kukuri_ports::VaultError;
use thiserror::Error;
use unicode_normalization::UnicodeNormalization as _;
use zeroize::Zeroizing;

/// How often a person at a prompt is asked before the vault gives up.
pub const PROMPT_ATTEMPTS_MAX: u32 = 3;

/// Greatest length of a passphrase in a file, in bytes; a longer first line is no passphrase
/// but the wrong file.
const FILE_LINE_BYTES_MAX: u64 = 4_096;

/// Bits of a Unix file mode that let anyone but the owner write to the file.
#[cfg(unix)]
const OTHERS_WRITE_BITS: u32 = 0o022;

/// A passphrase with at least one byte. It is wiped on drop and never shown.
#[derive(derive_more::Debug, Clone)]
#[debug("Passphrase(..)")]
pub struct Passphrase {
    /// What seals: of a text its plain form, without a byte-order mark and in Unicode NFC.
    plain: Zeroizing<Vec<u8>>,
    /// The bytes as they were given, with which earlier versions sealed.
    given: Zeroizing<Vec<u8>>,
    /// The other reading of a file that is not UTF-8, which is tried if `plain` opens nothing.
    other: Option<Zeroizing<Vec<u8>>>,
    /// Whether it is text, and no key of random bytes.
    is_text: bool,
}

impl PartialEq for Passphrase {
    fn eq(&self, other: &Self) -> bool {
        self.plain == other.plain
    }
}

impl Eq for Passphrase {}

impl Passphrase {
    /// Takes a text, or bytes that are none.
    ///
    /// # Errors
    /// [`PassphraseError::Empty`].
    pub fn new(bytes: impl Into<Vec<u8>>) -> Result<Self, PassphraseError> {
        let given = Zeroizing::new(bytes.into());
        let plain = match std::str::from_utf8(&given) {
            Ok(text) => plain_form(text),
            Err(_) => given.clone(),
        };
        Self::of_forms(plain, given)
    }

    /// The first line of a file that begins with the bytes `start`, which decode to `decoded`.
    ///
    /// Releases up to 0.5.0 also sealed with a file that is not UTF-8: with its text if they could decode it as UTF-16,
    /// and otherwise with its bytes up to the first `\n`. So such a file has both readings, the likelier one first.
    fn of_file(start: &[u8], decoded: &str) -> Result<Self, PassphraseError> {
        let line = start
            .split(|byte| *byte == b'\n')
            .next()
            .unwrap_or_default();
        let end = line.iter().rposition(|byte| *byte != b'\r');
        let given = Zeroizing::new(line[..end.map_or(0, |at| at + 1)].to_vec());
        let text = plain_form(decoded.split(['\r', '\n']).next().unwrap_or_default());
        let is_text = text_of(start).map(Zeroizing::new).is_ok();
        let (plain, other) = match std::str::from_utf8(&given) {
            Ok(_) => (text, None),
            Err(_) if is_text => (text, Some(given.clone())),
            Err(_) => (given.clone(), Some(text)),
        };
        Ok(Self {
            other,
            is_text,
            ..Self::of_forms(plain, given)?
        })
    }

    fn of_forms(
        plain: Zeroizing<Vec<u8>>,
        given: Zeroizing<Vec<u8>>,
    ) -> Result<Self, PassphraseError> {
        if plain.is_empty() {
            return Err(PassphraseError::Empty);
        }
        Ok(Self {
            is_text: std::str::from_utf8(&plain).is_ok(),
            plain,
            given,
            other: None,
        })
    }

    /// The passphrase in the other reading of its file, if it has one.
    fn other_reading(&self) -> Option<Self> {
        // An empty reading has sealed nothing.
        Self::of_forms(self.other.clone()?, self.given.clone()).ok()
    }

    /// Whether it is text that begins or ends with white space.
    fn is_padded(&self) -> bool {
        std::str::from_utf8(&self.plain).is_ok_and(|text| text.trim() != text)
    }

    /// The form that seals, for a caller that derives a key later.
    pub fn into_bytes(self) -> Zeroizing<Vec<u8>> {
        self.plain
    }

    /// The form that seals.
    pub(crate) fn expose(&self) -> &[u8] {
        &self.plain
    }

    /// Every form with which an earlier version may have sealed, the likeliest first: two for Latin
    /// letters, at most five.
    pub(crate) fn earlier_forms(&self) -> Vec<Zeroizing<Vec<u8>>> {
        let mut forms = vec![self.given.clone(), self.plain.clone()];
        if let Ok(text) = std::str::from_utf8(&self.plain) {
            let decomposed = written(text.len(), text.nfd());
            let marked = |text: &str| written(text.len(), [MARK].into_iter().chain(text.chars()));
            forms.push(decomposed.clone());
            forms.push(marked(text));
            if let Ok(decomposed) = std::str::from_utf8(&decomposed) {
                forms.push(marked(decomposed));
            }
        }
        let mut different: Vec<Zeroizing<Vec<u8>>> = Vec::new();
        for form in forms {
            if !different.contains(&form) {
                different.push(form);
            }
        }
        different
    }
}

/// A text without byte-order mark, in Unicode NFC.
fn plain_form(text: &str) -> Zeroizing<Vec<u8>> {
    written(text.len(), text.trim_start_matches(MARK).nfc())
}

/// Characters as UTF-8, of a text that had `bytes` in another form.
fn written(bytes: usize, chars: impl Iterator<Item = char>) -> Zeroizing<Vec<u8>> {
    // Room for all at once: a growing buffer would leave copies behind. No form is four times as long.
    let mut text = String::with_capacity(4 * bytes + MARK.len_utf8());
    text.extend(chars);
    Zeroizing::new(text.into_bytes())
}

/// What a prompt asks for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Ask {
    /// The passphrase of an existing vault. From the second attempt on, the one before was
    /// wrong.
    Open {
        /// Counts from 1 to [`PROMPT_ATTEMPTS_MAX`].
        attempt: u32,
    },
    /// A passphrase for a new vault. From the second attempt on, the one before was empty or
    /// its repetition differed.
    Choose {
        /// Counts from 1 to [`PROMPT_ATTEMPTS_MAX`].
        attempt: u32,
    },
    /// The passphrase just chosen, once more.
    Repeat,
}

/// Asks a person and returns the line without its end, not echoed. It is called on the blocking
/// pool.
pub type Prompt = Box<dyn Fn(Ask) -> io::Result<String> + Send + Sync>;

/// Where a vault's passphrase comes from. It is asked for only when it is needed, and once in
/// the life of a vault that it opens.
#[derive(derive_more::Debug)]
pub enum PassphraseSource {
    /// It is known already.
    Given(#[debug(skip)] Passphrase),
    /// The first line of a file that only its owner can write (`keyring.passphrase_file`).
    File(#[debug(skip)] PathBuf),
    /// The first line of standard input, which is read once and then kept here.
    StandardInput(#[debug(skip)] OnceLock<Passphrase>),
    /// A person at a terminal.
    Prompt(#[debug(skip)] Prompt),
    /// There is nobody to ask: the vault answers [`VaultError::PassphraseNeeded`].
    Nobody,
}

/// Why a source gave no passphrase. It is the cause inside [`VaultError::Locked`].
#[derive(Debug, Error)]
pub enum PassphraseError {
    /// It has no bytes.
    #[error("the passphrase is empty")]
    Empty,
    /// Others than the owner can write to the file.
    #[error(
        "others can write to the passphrase file {} (mode {mode:04o}); chmod 600 {} closes it",
        .path.display(), .path.display()
    )]
    Exposed {
        /// The file.
        path: PathBuf,
        /// Its permission bits.
        mode: u32,
    },
    /// The file cannot be read.
    #[error("the passphrase file {} cannot be read", .path.display())]
    Unreadable {
        /// The file.
        path: PathBuf,
        /// Why.
        #[source]
        source: io::Error,
    },
    /// The first line of the file is empty.
    #[error("the first line of the passphrase file {} is empty", .path.display())]
    EmptyFile {
        /// The file.
        path: PathBuf,
    },
    /// The first line of the file is too long for a passphrase.
    #[error("the first line of the passphrase file {} is longer than {FILE_LINE_BYTES_MAX} bytes", .path.display())]
    LongFile {
        /// The file.
        path: PathBuf,
    },
    /// The passphrase of the file is wrong, and the file is in another encoding than UTF-8.
    #[error("the passphrase in {} does not open the keys, and it is not UTF-8 text; save the file as UTF-8", .path.display())]
    NotUtf8 {
        /// The file.
        path: PathBuf,
    },
    /// The file of a new passphrase is no text.
    #[error("the passphrase file {} is not UTF-8 text; convert it to UTF-8", .path.display())]
    NotText {
        /// The file.
        path: PathBuf,
    },
    /// The repetition of a new passphrase differed each time.
    #[error("the two passphrases differ")]
    Differs,
    /// The terminal gave no line.
    #[error("the passphrase could not be read from the terminal")]
    Prompt(#[source] io::Error),
}

impl From<PassphraseError> for VaultError {
    fn from(error: PassphraseError) -> Self {
        VaultError::Locked(Box::new(error))
    }
}

impl PassphraseSource {
    /// How often it is worth asking for the passphrase of something that exists.
    pub fn attempts_max(&self) -> u32 {
        if matches!(self, PassphraseSource::Prompt(_)) {
            PROMPT_ATTEMPTS_MAX
        } else {
            1
        }
    }

    /// The passphrase of something that exists. Blocks.
    ///
    /// # Errors
    /// [`VaultError::PassphraseNeeded`], [`VaultError::Locked`] with a [`PassphraseError`],
    /// [`VaultError::WrongPassphrase`] for an empty one.
    pub fn for_opening(&self, attempt: u32) -> Result<Passphrase, VaultError> {
        match self {
            PassphraseSource::Prompt(prompt) => {
                let line = asked(prompt, Ask::Open { attempt })?;
                // No vault has an empty passphrase, so it is simply a wrong one.
                Passphrase::new(line).map_err(|_| VaultError::WrongPassphrase)
            }
            _ => self.without_asking(),
        }
    }

    /// Opens something with its passphrase; a person is asked as often as is worth it. Blocks.
    ///
    /// # Errors
    /// Those of [`for_opening`](Self::for_opening) and of `open`.
    pub fn unlock<T>(
        &self,
        open: impl Fn(&Passphrase) -> Result<T, VaultError>,
    ) -> Result<T, VaultError> {
        let mut attempt = 1;
        loop {
            let opened = self.for_opening(attempt).and_then(|passphrase| {
                let opened = match (open(&passphrase), passphrase.other_reading()) {
                    (Err(VaultError::WrongPassphrase), Some(other)) => open(&other),
                    (opened, _) => opened,
                };
                opened.map_err(|error| match error {
                    VaultError::WrongPassphrase => self.wrong(&passphrase),
                    other => other,
                })
            });
            match opened {
                Err(VaultError::WrongPassphrase) if attempt < self.attempts_max() => attempt += 1,
                opened => return opened,
            }
        }
    }

    /// A passphrase for something new; a person is asked twice. Blocks.
    ///
    /// # Errors
    /// [`VaultError::PassphraseNeeded`], [`VaultError::Locked`] with a [`PassphraseError`].
    pub fn for_creating(&self) -> Result<Passphrase, VaultError> {
        let passphrase = self.for_replacing()?;
        self.check_text(&passphrase)?;
        Ok(passphrase)
    }

    /// A passphrase for something that may replace what it has sealed before; a person is asked twice. Blocks.
    ///
    /// If it turns out to be new, the caller must apply [`check_text`](Self::check_text).
    ///
    /// # Errors
    /// [`VaultError::PassphraseNeeded`], [`VaultError::Locked`] with a [`PassphraseError`].
    pub fn for_replacing(&self) -> Result<Passphrase, VaultError> {
        let PassphraseSource::Prompt(prompt) = self else {
            return self.without_asking();
        };
        let mut failure = PassphraseError::Differs;
        for attempt in 1..=PROMPT_ATTEMPTS_MAX {
            match Passphrase::new(asked(prompt, Ask::Choose { attempt })?) {
                Err(empty) => failure = empty,
                Ok(chosen) => {
                    // An empty one differs, too.
                    let repeated = Passphrase::new(asked(prompt, Ask::Repeat)?).ok();
                    if repeated.as_ref() == Some(&chosen) {
                        return Ok(chosen);
                    }
                    failure = PassphraseError::Differs;
                }
            }
        }
        Err(failure.into())
    }

    /// The error for a passphrase of this source that opened nothing.
    pub fn wrong(&self, passphrase: &Passphrase) -> VaultError {
        match self.path() {
            Some(path) if !passphrase.is_text => PassphraseError::NotUtf8 { path }.into(),
            Some(path) if passphrase.is_padded() => VaultError::PaddedPassphrase(path),
            _ => VaultError::WrongPassphrase,
        }
    }

    /// Refuses a new passphrase from a file that is no text. Nobody could type it, or save the file in another editor.
    ///
    /// # Errors
    /// [`VaultError::Locked`] with [`PassphraseError::NotText`].
    pub fn check_text(&self, passphrase: &Passphrase) -> Result<(), VaultError> {
        match self.path() {
            Some(path) if !passphrase.is_text => Err(PassphraseError::NotText { path }.into()),
            _ => Ok(()),
        }
    }

    /// The file, as an error names it.
    fn path(&self) -> Option<PathBuf> {
        match self {
            PassphraseSource::File(path) => Some(path.clone()),
            PassphraseSource::StandardInput(_) => Some("-".into()),
            _ => None,
        }
    }

    fn without_asking(&self) -> Result<Passphrase, VaultError> {
        match self {
            PassphraseSource::Given(passphrase) => Ok(passphrase.clone()),
            PassphraseSource::File(path) => Ok(from_file(path)?),
            PassphraseSource::StandardInput(kept) => {
                if let Some(passphrase) = kept.get() {
                    return Ok(passphrase.clone());
                }
                let read = read_first_line(io::stdin().lock(), Path::new("-"))?;
                Ok(kept.get_or_init(|| read).clone())
            }
            PassphraseSource::Prompt(_) | PassphraseSource::Nobody => {
                Err(VaultError::PassphraseNeeded)
            }
        }
    }
}

fn asked(prompt: &Prompt, ask: Ask) -> Result<String, PassphraseError> {
    prompt(ask).map_err(PassphraseError::Prompt)
}

/// The first line of the file, without its end.
fn from_file(path: &Path) -> Result<Passphrase, PassphraseError> {
    let unreadable = |source| PassphraseError::Unreadable {
        path: path.to_owned(),
        source,
    };
    let file = fs::File::open(path).map_err(unreadable)?;
    if let Some(mode) = mode_if_others_can_write(&file).map_err(unreadable)? {
        let path = path.to_owned();
        return Err(PassphraseError::Exposed { path, mode });
    }
    // A larger buffer would keep a copy of the passphrase.
    read_first_line(io::BufReader::with_capacity(1, file), path)
}

/// Reads no further than the first line, because a pipe may stay open.
fn read_first_line(from: impl BufRead, path: &Path) -> Result<Passphrase, PassphraseError> {
    let path = path.to_owned();
    let bytes_max = FILE_LINE_BYTES_MAX as usize;
    // Room for the longest line at once: a growing buffer would leave copies behind.
    let mut start = Zeroizing::new(Vec::with_capacity(bytes_max + 1));
    let mut decoded = Zeroizing::new(String::with_capacity(2 * bytes_max));
    let mut decoder = Decoder::default();
    for byte in from.take(FILE_LINE_BYTES_MAX + 1).bytes() {
        let byte = byte.map_err(|source| PassphraseError::Unreadable {
            path: path.clone(),
            source,
        })?;
        start.push(byte);
        decoder.decode(&[byte], &mut decoded);
        if decoded.ends_with('\n') {
            break;
        }
    }
    let has_end = |bytes: &[u8]| bytes[..bytes_max].contains(&b'\n') || bytes.contains(&b'\r');
    if start.len() > bytes_max && !has_end(&start) {
        return Err(PassphraseError::LongFile { path });
    }
    Passphrase::of_file(&start, &decoded).map_err(|_| PassphraseError::EmptyFile { path })
}

/// Returns the mode of a file that holds a secret, if it lets others replace the secret.
///
/// A mode that only lets them read is no reason to refuse a file: systemd, Docker and Kubernetes mount secrets with the
/// modes 0440, 0444 and 0644, which the user cannot change.
///
/// # Errors
/// The system's error.
pub fn mode_if_others_can_write(file: &fs::File) -> io::Result<Option<u32>> {
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let mode = file.metadata()?.permissions().mode() & 0o7777;
        Ok((mode & OTHERS_WRITE_BITS != 0).then_some(mode))
    }
    // Elsewhere access is a matter of inherited lists that a program cannot judge.
    #[cfg(not(unix))]
    file.metadata().map(|_| None)
}

#[cfg(test)]
mod tests;

//! Which sources give a passphrase, and what the others say.

use std::{
    collections::VecDeque,
    error::Error as _,
    sync::{Arc, Mutex},
};

use rstest::rstest;

use super::*;

fn file_with(content: &[u8]) -> (tempfile::TempDir, PathBuf) {
    let folder = tempfile::tempdir().expect("a temporary folder");
    let path = folder.path().join("passphrase");
    fs::write(&path, content).expect("writable");
    set_mode(&path, 0o600);
    (folder, path)
}

#[cfg(unix)]
fn set_mode(path: &Path, mode: u32) {
    use std::os::unix::fs::PermissionsExt as _;
    fs::set_permissions(path, fs::Permissions::from_mode(mode)).expect("it is ours");
}

#[cfg(not(unix))]
fn set_mode(_path: &Path, _mode: u32) {}

/// The cause inside `Locked`, as text.
fn cause(error: VaultError) -> String {
    assert!(matches!(error, VaultError::Locked(_)), "{error:?}");
    error.source().expect("a cause").to_string()
}

#[rstest]
#[case(b"swordfish", b"swordfish")]
#[case(b"swordfish\n", b"swordfish")]
#[case(b"swordfish\r\n", b"swordfish")]
#[case(b" two  words \nsecond line\n", b" two  words ")]
#[case("合言葉\n".as_bytes(), "合言葉".as_bytes())]
#[case(b"\xff\x00\n", b"\xff\x00")]
#[case(b"\xef\xbb\xbfswordfish\r\n", b"swordfish")]
#[case(b"swordfish\rsecond line\r", b"swordfish")]
#[case("cafe\u{301}\n".as_bytes(), "café".as_bytes())]
#[case(b"\xff\xfes\x00w\x00\r\x00\n\x00", b"sw")]
#[case(b"\xfe\xff\x30\x0a\x00w\x00\n\x00x", "《w".as_bytes())]
fn the_first_line_of_the_file_counts(#[case] content: &[u8], #[case] expected: &[u8]) {
    let (_folder, path) = file_with(content);
    let passphrase = PassphraseSource::File(path)
        .for_opening(1)
        .expect("a fine file");
    assert_eq!(passphrase.expose(), expected);
}

/// Each case has a file, and the bytes with which 0.5.0 sealed for it.
#[rstest]
#[case::utf16(b"\xff\xfes\0w\0\r\0\n\0", b"sw", true)]
#[case::emoji_with_a_line_feed_in_it(b"\xff\xfes\0\x3d\xd8\x0a\xde", b"\xff\xfes\0\x3d\xd8", true)]
#[case::utf16_and_a_byte(b"\xff\xfes\0w\0\n", b"sw", false)]
#[case::utf16_without_mark(b"s\0w\0\r\0\n\0", b"s\0w\0", false)]
#[case::utf32(b"\xff\xfe\0\0s\0\0\0\n\0\0\0", b"\0s\0", false)]
#[case::latin1(b"caf\xe9", b"caf\xe9", false)]
#[case::shift_jis(b"\x94\x4c\r\n", b"\x94\x4c", false)]
#[case::random(b"\r\xff\r\x01\n\x02", b"\r\xff\r\x01", false)]
fn every_file_opens_what_it_has_sealed_and_only_a_text_seals_anew(
    #[case] content: &[u8],
    #[case] sealed_with: &[u8],
    #[case] is_text: bool,
) {
    let (_folder, path) = file_with(content);
    let source = PassphraseSource::File(path);
    let opened = source.unlock(|passphrase| {
        let fits = passphrase.expose() == sealed_with;
        fits.then_some(()).ok_or(VaultError::WrongPassphrase)
    });
    opened.expect("it opens");
    let refusal = source.for_creating().err().map(cause);
    assert_eq!(refusal.is_none(), is_text, "{refusal:?}");
    assert!(refusal.is_none_or(|it| it.contains("is not UTF-8 text")));
}

#[rstest]
#[case(b"")]
#[case(b"\n")]
#[case(b"\r\nswordfish\n")]
#[case(b"\xef\xbb\xbf\n")]
fn an_empty_first_line_is_refused(#[case] content: &[u8]) {
    let (_folder, path) = file_with(content);
    let source = PassphraseSource::File(path);
    assert!(cause(source.for_opening(1).expect_err("empty")).contains("is empty"));
    assert!(cause(source.for_creating().expect_err("empty")).contains("is empty"));
}

#[test]
fn a_first_line_is_at_most_a_page_long() {
    let longest = vec![b'x'; FILE_LINE_BYTES_MAX as usize];
    let (_folder, path) = file_with(&longest);
    assert!(PassphraseSource::File(path).for_opening(1).is_ok());
    let (_folder, path) = file_with(&[&longest[..], b"x\n"].concat());
    let error = PassphraseSource::File(path)
        .for_opening(1)
        .expect_err("too long");
    assert!(cause(error).contains("longer than"));
}

#[cfg(unix)]
#[rstest]
#[case(0o666)]
#[case(0o602)]
#[case(0o620)]
fn a_file_that_others_can_write_is_refused_with_the_remedy(#[case] mode: u32) {
    let (_folder, path) = file_with(b"swordfish");
    set_mode(&path, mode);
    let text = cause(
        PassphraseSource::File(path.clone())
            .for_opening(1)
            .expect_err("exposed"),
    );
    assert!(
        text.contains(&format!("chmod 600 {}", path.display())),
        "{text}"
    );
    assert!(text.contains(&format!("{mode:04o}")), "{text}");
    for accepted in [0o400, 0o440, 0o444, 0o644] {
        set_mode(&path, accepted);
        assert!(PassphraseSource::File(path.clone()).for_opening(1).is_ok());
    }
}

#[test]
fn a_missing_file_is_named() {
    let text = cause(
        PassphraseSource::File("/nowhere/passphrase".into())
            .for_opening(1)
            .expect_err("missing"),
    );
    assert!(text.contains("/nowhere/passphrase"), "{text}");
}

#[test]
fn nobody_has_no_passphrase() {
    let source = PassphraseSource::Nobody;
    assert!(matches!(
        source.for_opening(1),
        Err(VaultError::PassphraseNeeded)
    ));
    assert!(matches!(
        source.for_creating(),
        Err(VaultError::PassphraseNeeded)
    ));
}

/// A person who types these lines, and a record of what was asked.
fn person(lines: &[&str]) -> (PassphraseSource, Arc<Mutex<Vec<Ask>>>) {
    let asked = Arc::new(Mutex::new(Vec::new()));
    let lines: Mutex<VecDeque<String>> = Mutex::new(lines.iter().map(|&l| l.into()).collect());
    let record = asked.clone();
    let prompt = move |ask| {
        record.lock().expect("not poisoned").push(ask);
        let line = lines.lock().expect("not poisoned").pop_front();
        line.ok_or_else(|| io::Error::from(io::ErrorKind::UnexpectedEof))
    };
    (PassphraseSource::Prompt(Box::new(prompt)), asked)
}

#[test]
fn a_new_passphrase_is_asked_for_twice() {
    let (source, asked) = person(&["swordfish", "swordfish"]);
    assert_eq!(
        source.for_creating().expect("typed twice").expose(),
        b"swordfish"
    );
    assert_eq!(
        *asked.lock().expect("not poisoned"),
        [Ask::Choose { attempt: 1 }, Ask::Repeat]
    );
}

#[test]
fn an_empty_or_mistyped_new_passphrase_is_asked_for_again() {
    let (source, asked) = person(&["", "sword", "fish", "tuna", "tuna"]);
    assert_eq!(
        source.for_creating().expect("typed twice").expose(),
        b"tuna"
    );
    assert_eq!(
        *asked.lock().expect("not poisoned"),
        [
            Ask::Choose { attempt: 1 },
            Ask::Choose { attempt: 2 },
            Ask::Repeat,
            Ask::Choose { attempt: 3 },
            Ask::Repeat,
        ]
    );
}

#[test]
fn asking_for_a_new_passphrase_ends() {
    let (source, _) = person(&["a", "b", "c", "d", "e", "f", "g", "g"]);
    assert!(cause(source.for_creating().expect_err("three times")).contains("differ"));
    let (source, _) = person(&["", "", "", "g", "g"]);
    assert!(cause(source.for_creating().expect_err("three times")).contains("empty"));
}

#[test]
fn a_closed_terminal_is_an_error_and_not_an_empty_passphrase() {
    let (source, _) = person(&[]);
    assert!(cause(source.for_opening(1).expect_err("closed")).contains("terminal"));
    assert!(cause(source.for_creating().expect_err("closed")).contains("terminal"));
}

#[test]
fn debug_shows_no_passphrase() {
    let passphrase = Passphrase::new("swordfish").expect("not empty");
    let source = PassphraseSource::Given(passphrase.clone());
    assert!(!format!("{passphrase:?} {source:?}").contains("sword"));
    assert!(matches!(Passphrase::new(""), Err(PassphraseError::Empty)));
}

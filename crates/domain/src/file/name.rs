//! Names of files that are safe to show, and to save under on every system.

use crate::{limits::FILE_NAME_CHARS_MAX, text_form::is_deceptive};

/// What a file without a usable name is called.
const UNNAMED: &str = "file";

/// The longest ending that a cut keeps, in characters.
const ENDING_CHARS_MAX: usize = 16;

/// File systems allow 255 bytes, and a copy may get a number.
const NAME_BYTES_MAX: usize = 240;

/// The endings with which a name may begin with a dot. Programs load `.env` or `.bashrc` unasked, but no
/// sample of one.
const SAMPLE_ENDINGS: [&str; 4] = ["dist", "example", "sample", "template"];

/// The endings that a picture loses when it is encoded anew.
const PICTURE_ENDINGS: [&str; 9] = [
    "apng", "avif", "gif", "heic", "jfif", "jpeg", "jpg", "png", "webp",
];

/// The last part of a path, without what could hide its ending or mean something to a system. A long name
/// is cut before its ending.
pub fn safe_name(path: &str) -> String {
    let last = path.rsplit(['/', '\\']).next().unwrap_or_default();
    let shown = last.chars().filter(|c| !is_deceptive(*c));
    let name: String = shown
        .map(|c| if "<>:\"|?*".contains(c) { '_' } else { c })
        .collect();
    let is_hidden = name.starts_with('.');
    let mut name = name.trim_matches(is_padding).to_owned();
    if is_hidden && has_ending(&name, &SAMPLE_ENDINGS) {
        name.insert(0, '.');
    } else if is_reserved(&name) {
        name.insert(0, '_');
    }
    let (stem, ending) = split(&name);
    let mut stem: String = stem
        .chars()
        .take(FILE_NAME_CHARS_MAX - ending.chars().count())
        .collect();
    stem.truncate(stem.floor_char_boundary(NAME_BYTES_MAX - ending.len()));
    match (stem + ending).trim_end_matches(is_padding) {
        "" => UNNAMED.to_owned(),
        name => name.to_owned(),
    }
}

/// A safe name with this ending. It replaces that of a picture; any other dot may belong to the name, as in
/// `Trip 2026.07.04`.
pub fn with_ending(name: &str, ending: &str) -> String {
    let name = safe_name(name);
    let is_replaced = has_ending(&name, &PICTURE_ENDINGS) || has_ending(&name, &[ending]);
    let stem = if is_replaced { split(&name).0 } else { &name };
    safe_name(&format!("{stem}.{ending}"))
}

/// A dot in front hides a file, and Windows drops dots and spaces at the end.
fn is_padding(c: char) -> bool {
    c == '.' || c.is_whitespace()
}

pub(super) fn has_ending(name: &str, endings: &[&str]) -> bool {
    name.rsplit_once('.').is_some_and(|(_, own)| {
        endings
            .iter()
            .any(|ending| own.eq_ignore_ascii_case(ending))
    })
}

/// The stem, and the ending with its dot.
fn split(name: &str) -> (&str, &str) {
    match name.rfind('.') {
        Some(dot) if name[dot..].chars().count() <= ENDING_CHARS_MAX => name.split_at(dot),
        _ => (name, ""),
    }
}

/// Whether Windows takes it for a device, whatever its ending.
fn is_reserved(name: &str) -> bool {
    let first = name
        .split('.')
        .next()
        .unwrap_or_default()
        .trim_end()
        .to_ascii_uppercase();
    let is_port = |prefix| {
        let number = first.strip_prefix(prefix);
        number.is_some_and(|n| n.chars().count() == 1 && n.chars().all(char::is_numeric))
    };
    matches!(
        first.as_str(),
        "CON" | "PRN" | "AUX" | "NUL" | "CONIN$" | "CONOUT$"
    ) || is_port("COM")
        || is_port("LPT")
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn names_are_made_safe() {
        for (given, safe) in [
            ("/home/ann/夏の 写真.JPG", "夏の 写真.JPG"),
            ("..\\..\\evil.txt", "evil.txt"),
            ("../", "file"),
            (".bashrc", "bashrc"),
            (".env", "env"),
            (".env.local", "env.local"),
            (".example", "example"),
            (".env.example", ".env.example"),
            ("app/...env.sample.", ".env.sample"),
            ("photo\u{202e}gpj.exe", "photogpj.exe"),
            ("photo.jpg.exe", "photo.jpg.exe"),
            ("a\u{1b}[2J:b?.txt. ", "a[2J_b_.txt"),
            ("nul.txt", "_nul.txt"),
            ("COM1", "_COM1"),
            ("conout$", "_conout$"),
            ("Comic.txt", "Comic.txt"),
        ] {
            assert_eq!(safe_name(given), safe);
        }
        assert_eq!(
            safe_name(&format!("{}.pdf", "a".repeat(300))),
            format!("{}.pdf", "a".repeat(96))
        );
        assert_eq!(
            safe_name(&format!("{}.pdf", "写".repeat(90))),
            format!("{}.pdf", "写".repeat(78))
        );
    }

    #[test]
    fn a_new_ending_takes_nothing_from_the_name() {
        for (given, ending, named) in [
            ("heron.png", "jpg", "heron.jpg"),
            ("heron.JPEG", "jpg", "heron.jpg"),
            ("", "jpg", "file.jpg"),
            ("Trip 2026.07.04", "jpg", "Trip 2026.07.04.jpg"),
            ("Trip 2026.07.04.jpg", "jpg", "Trip 2026.07.04.jpg"),
            ("Mt.Fuji", "png", "Mt.Fuji.png"),
            ("notes.TXT", "txt", "notes.txt"),
            ("run.bat", "txt", "run.bat.txt"),
        ] {
            assert_eq!(with_ending(given, ending), named);
        }
    }

    proptest! {
        #[test]
        fn parser_any_name_becomes_one_short_part_of_a_path(text in any::<String>(), times in 1..9_usize) {
            let name = safe_name(&text.repeat(times));
            prop_assert!((1..=FILE_NAME_CHARS_MAX).contains(&name.chars().count()));
            prop_assert!(name.len() <= NAME_BYTES_MAX && !name.starts_with('.'));
            prop_assert!(!name.contains(['/', '\\']) && !name.contains(is_deceptive));
        }
    }
}

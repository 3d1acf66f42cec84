//! Changes keys of the configuration file, for `kukuri config` and for the window.
//!
//! Must never lose a comment or another key, and never make a valid configuration invalid.

mod lists;

use std::{
    fs::{self, File},
    path::Path,
};

use kukuri_domain::encoding::{MARK, is_word, with_plain_line_ends};
use toml_edit::{Array, Document, DocumentMut, InlineTable, Item, Table, TableLike, Value, value};

use super::{
    ConfigError, ConfigSources, Settings, TYPED,
    keys::{self, Kind},
    merged_onto,
    sources::{self, Entries},
};
use crate::{Failure, replacement::Replacement};

/// A checked change of the file that is not yet in effect. Other edits wait until it is dropped.
#[derive(Debug)]
pub struct Edit {
    /// `None` if the file says so already.
    replacement: Option<Replacement>,
    _turn: Option<File>,
}

impl Edit {
    /// Sets these keys in the file of `sources`. [`Item::None`] removes a key, also an unknown one that
    /// the file has.
    ///
    /// A file that is invalid already takes any valid value, so that it can be repaired key by key.
    ///
    /// # Errors
    /// [`Failure`] if a key or a value is refused, or if the file cannot be read or written.
    pub fn prepare(sources: &ConfigSources, changes: &[(&str, Item)]) -> Result<Self, Failure> {
        let Some(path) = sources.file.as_deref().filter(|_| !changes.is_empty()) else {
            return Ok(Self {
                replacement: None,
                _turn: None,
            });
        };
        let turn = wait_for_turn(path);
        let name = path.display().to_string();
        let stored = sources::read_text(path)?;
        let mut before = with_plain_line_ends(&stored).into_owned();
        if !before.is_empty() && !before.ends_with('\n') {
            before.push('\n');
        }
        let after = with_changes(&name, &before, changes)?;
        check_values(changes)?;
        if load_text(&name, &before, sources).is_ok() {
            load_text(&name, &after, sources)?;
        }
        let replacement = (after != before)
            .then(|| Replacement::write(path, &in_form_of(path, &stored, after)))
            .transpose()?;
        Ok(Self {
            replacement,
            _turn: turn,
        })
    }

    /// Replaces the file. Returns whether it has changed.
    ///
    /// # Errors
    /// As [`Replacement::commit`].
    pub fn commit(self) -> Result<bool, Failure> {
        match self.replacement {
            Some(replacement) => replacement.commit().map(|()| true),
            None => Ok(false),
        }
    }
}

/// The value that `text` means for this key: as after `--set KEY=`, or a list in TOML's brackets. Text
/// that does not fit the key stays text, and [`Edit::prepare`] refuses it.
pub fn parse_item(key: &str, text: &str) -> Item {
    match (keys::kind_of(key), text.parse::<Value>()) {
        (Some(Kind::Switch), _) if is_word(text, "true") => value(true),
        (Some(Kind::Switch), _) if is_word(text, "false") => value(false),
        (Some(Kind::Number), Ok(Value::Integer(number))) => value(number.into_value()),
        (Some(Kind::List), Ok(Value::Array(items))) => value(items),
        (Some(Kind::List), _) => value(Array::from_iter(sources::split_list(text))),
        (Some(Kind::Path), _) => value(to_absolute(text).as_deref().unwrap_or(text)),
        _ => value(text),
    }
}

/// The path as a service or a cron job needs it, which start in another folder. `None` if it stays as it is.
fn to_absolute(text: &str) -> Option<String> {
    let path = Some(Path::new(text)).filter(|path| !path.starts_with("~"))?;
    // An empty path has no absolute form.
    Some(std::path::absolute(path).ok()?.to_str()?.to_owned())
}

/// A value in TOML as [`parse_item`] takes it back: without quotes, and a list with commas.
pub fn plain_text(toml: &str) -> String {
    fn of_value(value: &Value) -> String {
        match value {
            Value::String(text) => text.value().clone(),
            Value::Array(items) => Vec::from_iter(items.iter().map(of_value)).join(","),
            other => other.to_string().trim().to_owned(),
        }
    }
    toml.parse()
        .map_or_else(|_| toml.to_owned(), |value| of_value(&value))
}

/// Locks the file's folder, so that of two changes at once neither is lost.
fn wait_for_turn(path: &Path) -> Option<File> {
    let folder = path.parent()?;
    // The write reports a folder that cannot be made. Windows and some network file systems lock
    // no folder; the later change wins there.
    fs::create_dir_all(folder).ok()?;
    let folder = File::open(folder).ok()?;
    folder.lock().ok()?;
    Some(folder)
}

fn load_text(name: &str, text: &str, sources: &ConfigSources) -> Result<Settings, ConfigError> {
    let values = merged_onto(Some(Entries::of_text(name, text)?), sources)?;
    Settings::of_values(&values)
}

/// Checks the new values without the rest, where a variable or another error could hide theirs.
fn check_values(changes: &[(&str, Item)]) -> Result<(), ConfigError> {
    let values = changes.iter().filter(|(_, item)| !item.is_none());
    let mut values = Vec::from_iter(values.cloned());
    // These two are valid only as a pair, and the rest may have the other one.
    values.retain(|(key, _)| !["web.certificate", "web.key"].contains(key));
    let alone = with_changes(TYPED, "", &values)?;
    load_text(TYPED, &alone, &ConfigSources::default()).map(drop)
}

/// The text with the line ends that the file had, and with its byte-order mark if that was the mark of UTF-8.
fn in_form_of(path: &Path, stored: &str, mut text: String) -> String {
    if stored.contains("\r\n") {
        text = text.replace('\n', "\r\n");
    }
    if fs::read_to_string(path).is_ok_and(|whole| whole.starts_with(MARK)) {
        text.insert(0, MARK);
    }
    text
}

fn with_changes(name: &str, text: &str, changes: &[(&str, Item)]) -> Result<String, ConfigError> {
    let mut text = text.to_owned();
    for (key, item) in changes {
        let document = Document::parse(text.clone())
            .map_err(|error| ConfigError::File(format!("{error} in {name}")))?;
        let is_set = find(&document, key).is_some_and(Item::is_value);
        if !(is_set && item.is_none()) {
            sources::known((*key).to_owned(), TYPED)?;
        }
        if !item.is_none() {
            text = with_key(document.into_mut(), key, item.clone());
        } else if is_set {
            text = without_key(document, key);
        }
    }
    Ok(text)
}

fn find<'a>(document: &'a Document<String>, key: &str) -> Option<&'a Item> {
    key.split('.')
        .try_fold(document.as_item(), |table, name| table.get(name))
}

/// Sets a key. The comments at the end of the file stay under their own table, above what is appended.
fn with_key(mut document: DocumentMut, key: &str, item: Item) -> String {
    let last_comments = document.trailing().as_str().unwrap_or_default().to_owned();
    document.set_trailing("");
    let before = document.to_string();
    let (table, name) = table_of(&mut document, key);
    match table.get_mut(name) {
        Some(old) => replace_value(old, item),
        None => drop(table.insert(name, item)),
    }
    let after = document.to_string();
    match after.strip_prefix(&before) {
        Some(appended) => format!("{before}{last_comments}{appended}"),
        None => after + &last_comments,
    }
}

/// Replaces a value, and keeps the comments in it and behind it.
fn replace_value(old: &mut Item, new: Item) {
    let decor = old.as_value().map(|old| old.decor().clone());
    let both = old.as_array().zip(new.as_array());
    *old = both
        .and_then(|(old, new)| lists::with_comments(old, new))
        .map_or(new, Item::Value);
    if let (Some(decor), Some(new)) = (decor, old.as_value_mut()) {
        *new.decor_mut() = decor;
    }
}

/// Removes a key. It is cut out of the text, because `toml_edit` would drop the comments around it.
fn without_key(document: Document<String>, key: &str) -> String {
    let is_in_braces = key
        .match_indices('.')
        .any(|(dot, _)| find(&document, &key[..dot]).is_some_and(Item::is_inline_table));
    let span = find(&document, key).and_then(Item::span);
    let Some(span) = span.filter(|_| !is_in_braces) else {
        let mut document = document.into_mut();
        let (table, name) = table_of(&mut document, key);
        table.remove(name);
        return document.to_string();
    };
    let text = document.raw();
    let line = text[..span.start].rfind('\n').map_or(0, |end| end + 1);
    let rest = text[span.end..].trim_start_matches([' ', '\t']);
    let rest = rest.strip_prefix('\n').unwrap_or(rest);
    let rest = match text[span].parse() {
        Ok(Value::Array(list)) => lists::comments_of(&list) + rest,
        _ => rest.to_owned(),
    };
    let mut before = &text[..line];
    let next = rest.trim_start();
    if next.is_empty() || next.starts_with('[') {
        before = without_header(before, key);
    }
    format!("{before}{rest}")
}

/// The text without its last line, if that opens the table of `key`. A misspelt table is refused even when it
/// is empty.
fn without_header<'a>(text: &'a str, key: &str) -> &'a str {
    let (table, _) = key.rsplit_once('.').unwrap_or_default();
    let rest = text.strip_suffix(&format!("[{table}]\n"));
    rest.filter(|rest| rest.is_empty() || rest.ends_with('\n'))
        .unwrap_or(text)
}

/// The table that holds a key, and the key's name in it. Missing tables are made.
fn table_of<'a, 'k>(
    document: &'a mut DocumentMut,
    key: &'k str,
) -> (&'a mut dyn TableLike, &'k str) {
    let (tables, last) = key.rsplit_once('.').unwrap_or(("", key));
    let mut table: &mut dyn TableLike = document.as_table_mut();
    let mut is_inline = false;
    for name in tables.split_terminator('.') {
        let inner = table.entry(name).or_insert_with(|| empty_table(is_inline));
        if !inner.is_table_like() {
            *inner = empty_table(is_inline);
        }
        is_inline = inner.is_inline_table();
        table = inner.as_table_like_mut().expect("it was made one");
    }
    (table, last)
}

/// A table that is written only where it has keys of its own; within braces it has to be in braces.
fn empty_table(is_inline: bool) -> Item {
    if is_inline {
        return value(InlineTable::new());
    }
    let mut table = Table::new();
    table.set_implicit(true);
    Item::Table(table)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::{KEYS, default_document, load};

    /// The text after `KEY=VALUE` or, to remove a key, `KEY`.
    fn edited(text: &str, change: &str) -> String {
        let change = match change.split_once('=') {
            Some((key, value)) => (key, parse_item(key, value)),
            None => (change, Item::None),
        };
        with_changes("config.toml", text, &[change]).expect("it is valid")
    }

    #[test]
    fn comments_stay_where_they_are() {
        #[rustfmt::skip]
        let table = [
            ("[log]\n# a\nformat = 'text' # b\n# c\n", "log.format=json", "[log]\n# a\nformat = \"json\" # b\n# c\n"),
            ("[log]\n# a\nformat = 'text' # b\n# c\n", "log.format", "[log]\n# a\n# b\n# c\n"),
            ("# a\nlog.format = 'text'\nlog.file = 'x'\n", "log.format", "# a\nlog.file = 'x'\n"),
            ("[topics]\n  default = [\n'a',\n]\n# c\n", "topics.default", "[topics]\n# c\n"),
            ("topics.default = [ # a\n# b\n'x', # c\n'y' # d\n# e\n] # f\n", "topics.default=y,z", "topics.default = [ # a\n  \"y\", # d\n  \"z\",\n  # b\n  # c\n  # e\n] # f\n"),
            ("topics.default = [\n  # a\n  \"#x\", # b\n]\n", "topics.default=#x", "topics.default = [\n  # a\n  \"#x\", # b\n]\n"),
            ("topics.default = [\n# a\n'#x', # b\n] # c\n", "topics.default", "# a\n# b\n# c\n"),
            ("log = { format = 'text' } # a\n", "log.format", "log = {} # a\n"),
            ("[log]\n# a\n", "files.carry=false", "[log]\n# a\n\n[files]\ncarry = false\n"),
            ("# a\n", "topics.default=x, y", "# a\n[topics]\ndefault = [\"x\", \"y\"]\n"),
            ("# a\n", "log.format", "# a\n"),
            ("[log]\nfromat = 'text'\n", "log.fromat", ""),
            ("[log]\nformat = 'text'\n[files]\ncarry = false\n", "log.format", "[files]\ncarry = false\n"),
            ("[log]\nformat = 'text'\nfile = 'x'\n", "log.format", "[log]\nfile = 'x'\n"),
            ("[log]\nfile = 'x'\nformat = 'text'\n", "log.format", "[log]\nfile = 'x'\n"),
        ];
        for (before, change, after) in table {
            assert_eq!(edited(before, change), after, "{change} in {before}");
        }
    }

    #[test]
    fn a_path_is_saved_so_that_it_works_from_any_folder() {
        let here = std::env::current_dir().expect("a folder");
        for (key, typed, saved) in [
            ("keyring.passphrase_file", "pass", here.join("pass")),
            ("keyring.passphrase_file", "~/pass", "~/pass".into()),
            ("log.file", "kukuri.log", "kukuri.log".into()),
        ] {
            assert_eq!(parse_item(key, typed).as_str(), saved.to_str());
        }
    }

    #[test]
    fn every_default_is_taken_back_as_it_is_printed() {
        let document = default_document();
        for key in KEYS.iter().filter(|key| !key.default.is_empty()) {
            for text in [plain_text(&key.default), key.default.replace('"', "'")] {
                let text = text.trim_matches('\'');
                let item = parse_item(key.name, text);
                assert_eq!(
                    plain_text(item.to_string().trim()),
                    plain_text(&key.default)
                );
                check_values(&[(key.name, item)]).expect(key.name);
                let set = edited(&document, &format!("{}={text}", key.name));
                assert_eq!(edited(&set, key.name), document, "{}", key.name);
            }
        }
    }

    #[test]
    fn a_file_of_windows_keeps_its_mark_and_its_line_ends() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let file = folder.path().join("config.toml");
        fs::write(&file, "\u{feff}# a\r\n[log]\r\nfile = 'x'").expect("written");
        let sources = ConfigSources {
            file: Some(file.clone()),
            ..ConfigSources::default()
        };
        let edit = Edit::prepare(&sources, &[("log.format", value("json"))]);
        assert!(edit.and_then(Edit::commit).expect("it is valid"));
        assert_eq!(
            fs::read_to_string(&file).expect("read"),
            "\u{feff}# a\r\n[log]\r\nfile = 'x'\r\nformat = \"json\"\r\n"
        );
        load(&sources).expect("it is still valid");
    }
}

//! The forms that the value of a key can have, such as a number in a range or one of a few words.
//!
//! The environment and flags give every value as text, so each form also reads its value from text. A refusal says
//! what was expected and what was found.

use std::{fmt::Display, net::SocketAddr, ops::RangeInclusive, path::PathBuf, str::FromStr};

use ::config::{Value, ValueKind};
use kukuri_domain::encoding::is_word;
use url::Url;

use super::{
    ConfigError,
    keys::{Kind, default_value},
    sources::{Values, origin_of},
    values::{is_https, parse_address, parse_size},
};
use crate::home::in_home_folder;

/// The greatest number of bytes in any key, a pebibyte. A user who wants more means no limit.
const BYTES_MOST: u64 = 1 << 50;

type Read<T> = dyn Fn(&Value) -> Result<T, String>;

/// A way to read a value as a `T`.
pub(super) struct Form<T> {
    pub(super) kind: Kind,
    read: Box<Read<T>>,
}

impl<T: 'static> Form<T> {
    pub(super) fn new(kind: Kind, read: impl Fn(&Value) -> Result<T, String> + 'static) -> Self {
        let read = Box::new(read);
        Self { kind, read }
    }

    /// Reads a value, or says what is wrong with it.
    pub(super) fn read(&self, value: &Value) -> Result<T, String> {
        (self.read)(value)
    }

    /// Reads the value of `key`, or its default if it is not set.
    pub(super) fn read_key(
        &self,
        values: &Values,
        key: &str,
        default: serde_json::Value,
    ) -> Result<T, ConfigError> {
        let default = default_value(default);
        let value = values.get(key).unwrap_or(&default);
        self.read(value).map_err(|problem| ConfigError::Value {
            key: key.to_owned(),
            origin: origin_of(value),
            problem,
        })
    }

    pub(super) fn map<U: 'static>(self, convert: fn(T) -> U) -> Form<U> {
        Form::new(self.kind, move |value| self.read(value).map(convert))
    }

    /// Also takes an empty text, which sets nothing.
    pub(super) fn optional(self) -> Form<Option<T>> {
        Form::new(self.kind, move |value| match &value.kind {
            ValueKind::String(text) if text.is_empty() => Ok(None),
            _ => self.read(value).map(Some),
        })
    }
}

impl<T: PartialEq + 'static> Form<Vec<T>> {
    /// Keeps only the first of equal items.
    pub(super) fn without_repeats(self) -> Self {
        self.map(|items| {
            let mut kept = Vec::new();
            for item in items {
                if !kept.contains(&item) {
                    kept.push(item);
                }
            }
            kept
        })
    }

    /// Refuses a longer list.
    pub(super) fn at_most(self, max: usize) -> Self {
        Form::new(self.kind, move |value| match self.read(value)? {
            items if items.len() > max => Err(format!("expected at most {max} items")),
            items => Ok(items),
        })
    }
}

/// A single value, which `parse` reads from its text.
fn single<T: 'static>(
    kind: Kind,
    expected: impl Display + 'static,
    parse: impl Fn(&str) -> Option<T> + 'static,
) -> Form<T> {
    Form::new(kind, move |value| {
        let text = match value.kind {
            ValueKind::Boolean(is_on) if kind == Kind::Switch => Some(is_on.to_string()),
            _ => as_text(value),
        };
        text.and_then(|text| parse(&text))
            .ok_or_else(|| format!("expected {expected}, found {}", describe(value)))
    })
}

pub(super) fn switch() -> Form<bool> {
    single(Kind::Switch, "true or false", |text| {
        [true, false]
            .into_iter()
            .find(|it| is_word(text, &it.to_string()))
    })
}

/// One of these words, in any letter case.
pub(super) fn word<T: Copy>(words: &'static [(&'static str, T)]) -> Form<T> {
    let expected = Vec::from_iter(words.iter().map(|(word, _)| *word)).join(" or ");
    single(Kind::Word, expected, move |text| {
        let found = words.iter().find(|(word, _)| is_word(text, word));
        found.map(|(_, meaning)| *meaning)
    })
}

pub(super) fn number<N>(range: RangeInclusive<N>) -> Form<N>
where
    N: FromStr + PartialOrd + Display + 'static,
{
    let expected = format!("a whole number from {} to {}", range.start(), range.end());
    single(Kind::Number, expected, move |text| {
        text.trim()
            .parse()
            .ok()
            .filter(|number| range.contains(number))
    })
}

/// A number of bytes: zero, or from `least` on.
pub(super) fn size(least: u64) -> Form<u64> {
    bytes(least, parse_size)
}

/// A [`size`] per second, which may end in `/s`.
pub(super) fn rate(least: u64) -> Form<u64> {
    bytes(least, |text| parse_size(text.trim_end_matches("/s")))
}

fn bytes(least: u64, parse: fn(&str) -> Option<u64>) -> Form<u64> {
    let zero = if least > 0 {
        " (or 0 for no ceiling)"
    } else {
        ""
    };
    let expected = format!("a size such as '5 GiB', from {least} to {BYTES_MOST} bytes{zero}");
    single(Kind::Number, expected, move |text| {
        parse(text).filter(|bytes| *bytes == 0 || (least..=BYTES_MOST).contains(bytes))
    })
}

/// Converts a size in which zero means no limit.
pub(super) fn ceiling(bytes: u64) -> Option<u64> {
    (bytes > 0).then_some(bytes)
}

/// An optional path, which may begin with `~/`. If its kind is [`Kind::Path`], `config set` makes it absolute.
pub(super) fn path(kind: Kind) -> Form<Option<PathBuf>> {
    single(kind, "text", |text| Some(in_home_folder(text.as_ref()))).optional()
}

pub(super) fn address() -> Form<SocketAddr> {
    let expected = "a port, or an address such as 127.0.0.1:9464";
    single(Kind::Text, expected, |text| parse_address(text).ok())
}

/// A URL without a path. Pages below one origin share their storage, so each profile needs an origin of its own.
pub(super) fn origin(is_allowed: fn(&Url) -> bool) -> Form<Url> {
    let expected = "https://host or https://host:port without a path";
    single(Kind::Text, expected, move |text| {
        let url = Url::parse(text).ok().filter(is_allowed)?;
        (url.as_str() == format!("{}/", url.origin().ascii_serialization())).then_some(url)
    })
}

pub(super) fn contact() -> Form<Url> {
    let expected = "mailto:you@example.org or an https:// address";
    single(Kind::Text, expected, |text| {
        let url = Url::parse(text).ok()?;
        (is_https(&url) || url.scheme() == "mailto" && url.path().contains('@')).then_some(url)
    })
}

/// A list whose items `parse` reads. A single item needs no brackets.
pub(super) fn list<T: 'static>(
    parse: impl Fn(&str) -> Result<T, String> + 'static,
) -> Form<Vec<T>> {
    Form::new(Kind::List, move |value| {
        let items = match &value.kind {
            ValueKind::Array(items) => items.as_slice(),
            _ => std::slice::from_ref(value),
        };
        let parsed = items.iter().map(|item| match as_text(item) {
            Some(text) => parse(&text),
            None => Err(format!(
                "expected a list of texts, found {}",
                describe(item)
            )),
        });
        parsed.collect()
    })
}

/// A [`list`] whose items parse themselves.
pub(super) fn list_of<T: FromStr<Err: Display> + 'static>(expected: &'static str) -> Form<Vec<T>> {
    list(move |text| {
        text.parse()
            .map_err(|error| format!("'{text}': {error} (expected {expected})"))
    })
}

/// A text, or the digits of a whole number.
fn as_text(value: &Value) -> Option<String> {
    match &value.kind {
        ValueKind::String(_) | ValueKind::I64(_) | ValueKind::U64(_) => Some(value.to_string()),
        _ => None,
    }
}

fn describe(value: &Value) -> String {
    match &value.kind {
        ValueKind::String(text) => format!("'{text}'"),
        ValueKind::Array(_) => "a list".to_owned(),
        ValueKind::Table(_) => "a table".to_owned(),
        other => other.to_string(),
    }
}

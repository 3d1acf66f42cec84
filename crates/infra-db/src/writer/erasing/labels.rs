//! Takes erased words out of the labels of the search index.
//!
//! FTS5 finds a term through the table `terms_idx`, which labels each page with the start of its first term. Its
//! `secure-delete` removes the term from the page, but keeps the label unless the page is then empty. So a whole word or
//! number can stay. Such a label is replaced here by the start of the term that is now the first. FTS5 needs only that a
//! label is greater than all terms of earlier pages, and not greater than the first of its own.
//!
//! The formats are described at <https://www.sqlite.org/fts5.html#fts5_data_structures>.

use std::collections::BTreeSet;

use kukuri_domain::{
    SignedEvent,
    event::indexed_text,
    search::{TermSet, push_index_terms},
};
use rusqlite::{Connection, params};

use crate::sql;

/// FTS5 puts this before each term of its main index.
const MAIN_INDEX: char = '0';

// The empty label belongs to the first page of a segment.
const LABELS: &str = "SELECT segid, term, pgno FROM terms_idx WHERE length(term) > 0";

// The lowest bit of `pgno` is a flag.
const PAGE: &str = "SELECT block FROM terms_data WHERE id = (?1 << 37) + (?2 >> 1)";

const RELABEL: &str = "UPDATE terms_idx SET term = ?3 WHERE segid = ?1 AND term = ?2";

const REMOVE: &str = "DELETE FROM terms_idx WHERE segid = ?1 AND term = ?2";

/// The terms of these events, as the index stores them.
pub(super) fn list_terms<'a>(events: impl Iterator<Item = &'a SignedEvent>) -> BTreeSet<Vec<u8>> {
    let mut terms = String::new();
    for event in events {
        let text = indexed_text(event.content(), &event.files());
        push_index_terms(&mut terms, &text, TermSet::All);
        terms.push(' ');
    }
    let terms = terms.split_ascii_whitespace();
    terms
        .map(|term| format!("{MAIN_INDEX}{term}").into_bytes())
        .collect()
}

/// Replaces the labels that still contain the start of an `erased` term. FTS5 must have written its
/// deletions first.
pub(super) fn replace_stale(conn: &Connection, erased: &BTreeSet<Vec<u8>>) -> rusqlite::Result<()> {
    replace_stale_among(conn, |label| {
        let next = erased.range::<Vec<u8>, _>(label..).next();
        next.is_some_and(|term| term.starts_with(label))
    })
}

/// Checks every label, for a database in which an earlier version of kukuri has erased words.
pub(crate) fn replace_all_stale(conn: &Connection) -> rusqlite::Result<()> {
    replace_stale_among(conn, |_| true)
}

/// Reads the page of each label that `is_suspect` accepts, and replaces the label if its term is gone.
fn replace_stale_among(
    conn: &Connection,
    is_suspect: impl Fn(&Vec<u8>) -> bool,
) -> rusqlite::Result<()> {
    let labels: Vec<(i64, Vec<u8>, i64)> = sql::rows(conn, LABELS, [], |row| row.try_into())?;
    for (segment, label, page) in labels {
        if !is_suspect(&label) {
            continue;
        }
        let page: Option<Vec<u8>> = sql::first(conn, PAGE, [segment, page], |row| row.get(0))?;
        let Some(page) = page else {
            // A merge that is under way has moved the page to another segment.
            sql::execute(conn, REMOVE, params![segment, label])?;
            continue;
        };
        if let Some(first) = read_first_term(&page).filter(|first| !first.starts_with(&label)) {
            let shared = label.iter().zip(first).take_while(|(a, b)| a == b).count();
            let start = first.get(..=shared).unwrap_or(first);
            sql::execute(conn, RELABEL, params![segment, label, start])?;
        }
    }
    Ok(())
}

/// The first term of a page. The page's header has the offset of its footer, which has the offset of that term.
fn read_first_term(page: &[u8]) -> Option<&[u8]> {
    let footer = u16::from_be_bytes(page.get(2..4)?.try_into().ok()?);
    let (offset, _) = read_varint(page.get(usize::from(footer)..)?)?;
    let (length, term) = read_varint(page.get(offset..)?)?;
    term.get(..length)
}

/// Reads one of SQLite's variable-length integers, of up to 28 bits. Returns it with the bytes that follow.
fn read_varint(bytes: &[u8]) -> Option<(usize, &[u8])> {
    let last = bytes.iter().take(4).position(|byte| byte & 0x80 == 0)?;
    let (digits, rest) = bytes.split_at(last + 1);
    let append = |number: usize, byte: &u8| (number << 7) | usize::from(byte & 0x7f);
    Some((digits.iter().fold(0, append), rest))
}

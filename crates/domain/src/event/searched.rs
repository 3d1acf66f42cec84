//! What a search reads of a post: the words of its author, and the descriptions and names of its files.

use std::{borrow::Cow, ops::Range};

use super::{own_words, without_urls};
use crate::{file::Attachment, search::SearchQuery};

/// The text by which an index finds a post. Without files it is `text` itself.
pub fn indexed_text<'a>(text: &'a str, files: &[Attachment]) -> Cow<'a, str> {
    with_labels(without_files(text, files), files)
}

/// Searches a post that says `text` now. Returns the matches within the words of its author, in
/// characters: there are none if only its files match.
pub fn find_in_post(
    query: &SearchQuery,
    text: &str,
    files: &[Attachment],
) -> Option<Vec<Range<usize>>> {
    // The URLs may stand before or after a quoted post.
    let words = without_files(own_words(without_files(text, files)), files);
    let matches = query.find(&with_labels(words, files))?;
    let end = words.chars().count();
    let within = matches.into_iter().filter(|found| found.start < end);
    Some(
        within
            .map(|found| found.start..found.end.min(end))
            .collect(),
    )
}

fn without_files<'a>(text: &'a str, files: &[Attachment]) -> &'a str {
    without_urls(text, files.iter().map(|file| file.url.as_str()))
}

fn with_labels<'a>(text: &'a str, files: &[Attachment]) -> Cow<'a, str> {
    let mut text = Cow::Borrowed(text);
    for label in files
        .iter()
        .flat_map(|file| file.alt.iter().chain([&file.name]))
    {
        text.to_mut().extend(["\n", label.as_str()]);
    }
    text
}

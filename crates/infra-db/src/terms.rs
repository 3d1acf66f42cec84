//! Builds the documents and the queries of the search index.
//!
//! Owns positions, which encode the order of events as one number, and the texts that FTS5
//! receives. Must never decide what a word is; `kukuri_domain::search` does that.

use std::collections::BTreeSet;

use kukuri_domain::{
    EventOrder, TopicId,
    event::EDIT_KIND,
    search::{PhraseTerms, SearchQuery, TermSet, push_index_terms},
};

/// The number of bits of a position that distinguish posts of the same millisecond. They are the
/// first bits of the id, so positions sort as events do.
const ID_BITS: u32 = 20;

/// The most phrases in an index query, and the most terms for each phrase. Dropping the rest is
/// safe, because each candidate's text is checked against the whole query.
const PHRASES_MAX: usize = 12;
const TERMS_MAX: usize = 24;

/// The prefix of a topic's term. It is a private-use character, which no indexed word contains.
const TOPIC_MARK: char = '\u{E000}';

/// The term that marks the text of an edit. It is a private-use character too.
const EDIT_MARK: char = '\u{E001}';

/// Returns an event's position in the index. Two events may share a position, and all times after
/// the year 2248 count as equal.
pub(crate) fn position(order: &EventOrder) -> i64 {
    const MS_MAX: u64 = (1 << (i64::BITS - 1 - ID_BITS)) - 1;
    let [a, b, c, ..] = order.id.0;
    let id = u32::from_be_bytes([0, a, b, c]) >> (24 - ID_BITS);
    let position = (order.at().0.min(MS_MAX) << ID_BITS) | u64::from(id);
    i64::try_from(position).expect("it has 63 bits")
}

/// Appends the terms of a text, and the [`topic_term`] of its topic unless the index has the text already.
pub(crate) fn push_document(
    terms: &mut String,
    topic_term: &str,
    kind: u16,
    content: &str,
    set: TermSet,
) {
    push_index_terms(terms, content, set);
    if set == TermSet::LooseOnly {
        return;
    }
    terms.push(' ');
    terms.push_str(topic_term);
    if kind == EDIT_KIND {
        terms.push(' ');
        terms.push(EDIT_MARK);
    }
}

/// The terms by which FTS5 deletes a text, each once. FTS5 subtracts their number from its total, and calls
/// the file damaged below zero. Another version may have added the text with fewer repetitions.
pub(crate) fn document_to_delete(
    topic: &TopicId,
    kind: u16,
    content: &str,
    set: TermSet,
) -> String {
    let mut terms = String::new();
    push_document(&mut terms, &topic_term(topic), kind, content, set);
    let distinct: BTreeSet<&str> = terms.split_ascii_whitespace().collect();
    Vec::from_iter(distinct).join(" ")
}

/// Builds the FTS5 query for posts in these topics whose original text may match.
pub(crate) fn question(topics: &[TopicId], query: &SearchQuery) -> String {
    format!("({}) NOT \"{EDIT_MARK}\"", texts(topics, query))
}

/// Builds the FTS5 query for edits that may match.
pub(crate) fn question_of_edits(topics: &[TopicId], query: &SearchQuery) -> String {
    format!("\"{EDIT_MARK}\" AND {}", texts(topics, query))
}

fn texts(topics: &[TopicId], query: &SearchQuery) -> String {
    let all =
        |terms: &[String]| Vec::from_iter(terms.iter().take(TERMS_MAX).map(quoted)).join(" AND ");
    let of_phrase = |PhraseTerms { written, loose }| match loose {
        Some(loose) => format!("({} OR {})", all(&written), all(&loose)),
        None => all(&written),
    };
    let terms: Vec<String> = query.terms().take(PHRASES_MAX).map(of_phrase).collect();
    let topics: Vec<String> = topics.iter().map(|t| quoted(&topic_term(t))).collect();
    format!("({}) AND {}", topics.join(" OR "), terms.join(" AND "))
}

pub(crate) fn topic_term(topic: &TopicId) -> String {
    format!("{TOPIC_MARK}{}", hex::encode(topic.0))
}

/// A string of FTS5's query language. No term holds a quotation mark.
fn quoted(term: &String) -> String {
    format!("\"{term}\"")
}

#[cfg(test)]
mod tests {
    use kukuri_domain::EventId;

    use super::*;

    #[test]
    fn positions_are_in_the_order_of_events() {
        let order = |created_at, ms, id: u8| EventOrder {
            created_at,
            ms,
            id: EventId([id; 32]),
        };
        let orders = [
            order(0, 0, 0),
            order(0, 0, 9),
            order(0, 1, 0),
            order(1_700_000_000, 999, 0xfe),
            order(1_700_000_000, 999, 0xff),
            order(1_700_000_001, 0, 0),
        ];
        let positions = orders.map(|order| position(&order));
        assert!(positions.is_sorted_by(|a, b| a < b), "{positions:?}");
        assert_eq!(position(&order(u64::MAX, 999, 0xff)), i64::MAX);
    }

    #[test]
    fn a_question_names_topics_and_terms() {
        let query = SearchQuery::parse("東京tower \"x\"").expect("a query");
        let question = question(&[TopicId([1; 32]), TopicId([2; 32])], &query);
        let topics = ["01", "02"].map(|byte| format!("\"\u{E000}{}\"", byte.repeat(32)));
        let expected = format!(
            "(({} OR {}) AND \"東京\" AND \"tower\" AND \"x\") NOT \"\u{E001}\"",
            topics[0], topics[1]
        );
        assert_eq!(question, expected);
    }

    #[test]
    fn no_text_can_pass_for_a_topic() {
        let topic = TopicId([1; 32]);
        let text = format!("{TOPIC_MARK}{} {EDIT_MARK}", hex::encode(topic.0));
        let mut document = String::new();
        push_document(
            &mut document,
            &topic_term(&TopicId([2; 32])),
            1,
            &text,
            TermSet::All,
        );
        for term in [topic_term(&topic), EDIT_MARK.to_string()] {
            assert!(document.split(' ').all(|found| found != term), "{document}");
        }
    }
}

//! Quotes: what is written, what is read of it, and what other programs write.

use kukuri_domain::{
    AuthorId, SignedEvent, TopicName, UnixMs,
    event::{Draft, Quoted, own_words},
};
use proptest::prelude::*;

use crate::patterns::matching;

const AT: UnixMs = UnixMs(1_700_000_000_000);

fn topic(name: &str) -> TopicName {
    name.parse().expect("a name")
}

/// The signature is not looked at here.
fn event(draft: Draft) -> SignedEvent {
    let author = "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";
    let author: AuthorId = author.parse().expect("a key");
    draft.signed(author, |_| [1; 64]).expect("fine")
}

fn quoted<'a>(event: &'a SignedEvent, is_foreign: bool) -> Quoted<'a> {
    Quoted {
        event,
        name: "Aya",
        text: event.content(),
        is_foreign,
    }
}

#[test]
fn a_quote_has_words_of_its_own_and_the_begin_of_the_other_post() {
    let original = event(Draft::post(&topic("lobby"), "one\ntwo", AT));
    let quote = |words: &str| {
        let draft = Draft::quote(&topic("lobby"), quoted(&original, false), words, AT);
        event(draft)
    };
    let so_true = quote("so true\n> and this is mine");
    let (text, link) = so_true.content().rsplit_once('\n').expect("lines");
    assert_eq!(text, "so true\n> and this is mine\n\n> Aya: one\n> two");
    // A program that knows no quotes finds the post by the link.
    let link = link.strip_prefix("nostr:").expect("a link");
    assert_eq!(kukuri_domain::EventId::parse(link), Ok(original.id()));
    let read = so_true.quote().expect("a quote");
    assert_eq!(read.id, original.id());
    assert_eq!(read.author, Some(original.author()));
    assert_eq!(read.words, "so true\n> and this is mine");
    assert_eq!(quote("").quote().expect("a repost").words, "");
    assert!(so_true.brought().is_none());
    assert!(original.quote().is_none());
}

#[test]
fn a_long_post_is_cut_in_the_text_of_its_quote() {
    for long in ["猫".repeat(1_000), "line\n".repeat(40)] {
        let original = event(Draft::post(&topic("lobby"), &long, AT));
        let draft = Draft::quote(&topic("lobby"), quoted(&original, false), "see", AT);
        let quote = event(draft);
        assert!(quote.content().chars().count() < 600, "{}", quote.content());
        assert!(quote.content().contains('…'));
        assert_eq!(quote.quote().expect("a quote").words, "see");
    }
}

#[test]
fn a_post_is_brought_along_only_if_it_is_genuine() {
    // Its signature is no signature.
    let original = event(Draft::post(&topic("lobby"), "hello", AT));
    let draft = Draft::quote(&topic("cats"), quoted(&original, true), "", AT);
    let quote = event(draft);
    assert!(quote.tags().any(|tag| tag[0] == "quoted"));
    assert!(quote.brought().is_none());
}

#[test]
fn other_programs_write_quotes_in_other_ways() {
    let id = "ab".repeat(32);
    let cases = [
        (1, "look nostr:nevent1abc", Some("look")),
        (1, "nostr:note1abc", Some("")),
        (
            1,
            "nostr:note1abc and more",
            Some("nostr:note1abc and more"),
        ),
        (1, "", Some("")),
        // A chat message answers what it quotes (NIP-C7).
        (9, "yes", None),
    ];
    for (kind, content, expected) in cases {
        let mut draft = Draft::post(&topic("lobby"), content, AT);
        draft.kind = kind;
        draft.tags.push(vec!["q".to_owned(), "no id".to_owned()]);
        draft.tags.push(vec!["q".to_owned(), id.clone()]);
        let event = event(draft);
        let quote = event.quote();
        assert_eq!(quote.map(|quote| quote.words), expected, "{content}");
        assert!(quote.is_none_or(|quote| quote.author.is_none()));
    }
}

#[test]
fn what_somebody_writes_stays_theirs() {
    for text in [
        "> a line that I quote",
        "see\nnostr:nevent1abc",
        "> said\n\nnostr:nevent1abc",
        "nostr:nevent1abc",
        "",
    ] {
        assert_eq!(own_words(text), text);
    }
}

proptest! {
    #[test]
    fn parser_own_words_are_the_begin_of_a_text(text in matching("(> |nostr:|\n|a|猫| ){0,40}")) {
        prop_assert!(text.starts_with(own_words(&text)));
    }

    #[test]
    fn parser_quotes_give_back_their_words(
        words in matching("\\PC{0,40}(\n\\PC{0,20}){0,3}"),
        text in matching("\\PC{0,400}"),
    ) {
        let original = event(Draft::post(&topic("lobby"), &text, AT));
        let draft = Draft::quote(&topic("lobby"), quoted(&original, false), &words, AT);
        let quote = event(draft);
        prop_assert_eq!(quote.quote().expect("a quote").words, words.trim_end());
    }

    #[test]
    fn parser_any_tags_are_a_quote_or_none(
        tags in prop::collection::vec(
            prop::collection::vec(matching("(q|quoted|[0-9a-f]{64}|\\PC{0,9})"), 1..5),
            0..5,
        ),
        content in matching("\\PC{0,99}"),
    ) {
        let mut draft = Draft::post(&topic("lobby"), &content, AT);
        draft.tags.extend(tags);
        let event = event(draft);
        if let Some(quote) = event.quote() {
            prop_assert!(event.content().starts_with(quote.words));
        }
        prop_assert!(event.brought().is_none());
    }
}

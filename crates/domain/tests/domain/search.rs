//! How texts are split and found: tables of cases, and what an index may rely on.

use std::collections::HashSet;

use kukuri_domain::search::{
    QUERY_CHARS_MAX, SearchQuery, SearchQueryError, TermSet, push_index_terms,
};
use proptest::prelude::*;
use rstest::rstest;

/// What is found, as text, or `None`.
fn found(text: &str, query: &str) -> Option<Vec<String>> {
    let chars: Vec<char> = text.chars().collect();
    let query = SearchQuery::parse(query).expect("a query");
    let matches = query.find(text)?;
    Some(
        matches
            .into_iter()
            .map(|range| chars[range].iter().collect())
            .collect(),
    )
}

fn index_text(text: &str) -> String {
    let mut terms = String::new();
    push_index_terms(&mut terms, text, TermSet::All);
    terms
}

/// The distinct terms of a text, in their order.
fn index_terms(text: &str) -> Vec<String> {
    let mut known = HashSet::new();
    let indexed = index_text(text);
    let distinct = indexed
        .split_whitespace()
        .filter(|term| known.insert(*term));
    distinct.map(str::to_owned).collect()
}

#[rstest]
#[case("", &[])]
#[case("?! -- ...", &[])]
#[case("The tea, the Pot!", &["t", "th", "the", "te", "tea", "p", "po", "pot"])]
#[case("v2.10", &["v", "v2", "1", "10"])]
#[case("猫", &["猫"])]
#[case("東京都", &["東", "京", "都", "東京", "京都"])]
#[case("東京go", &["東", "京", "東京", "g", "go"])]
#[case("ＴＶ２", &["t", "tv", "tv2"])]
#[case("ﾃﾞｰﾀ", &["で", "ー", "た", "でー", "ーた"])]
#[case("明日、また", &["明", "日", "明日", "ま", "た", "また"])]
#[case("中・黒", &["中", "黒"])]
#[case("안녕 여러", &["안", "녕", "안녕", "여", "러", "여러"])]
#[case("Maß", &["m", "ma", "mas", "mass"])]
#[case("the\u{301}", &["t", "th", "the"])]
#[case("हिं", &["ह", "हि", "हिं"])]
#[case("🧶❤️", &["🧶", "❤", "🧶❤"])]
fn a_text_is_split(#[case] text: &str, #[case] expected: &[&str]) {
    assert_eq!(index_terms(text), expected);
}

#[rstest]
// Words are found by their start, whatever their case, width and accents.
#[case("Hello both", "hello", Some(vec!["Hello"]))]
#[case("two tickets", "ticket", Some(vec!["ticket"]))]
#[case("two tickets", "icket", None)]
#[case("iPhone15を買った", "iphone", Some(vec!["iPhone"]))]
#[case("un café", "cafe", Some(vec!["café"]))]
#[case("a cafe", "CAFÉ", Some(vec!["cafe"]))]
#[case("Łódź, Đà Nẵng", "lodz nang", Some(vec!["Łódź", "Nẵng"]))]
#[case("internationalisation", "internationalism", None)]
#[case("Ken, ＠Ken", "@ken", Some(vec!["＠Ken"]))]
#[case("Hello both", "BOTH hello", Some(vec!["Hello", "both"]))]
#[case("Hello both", "hello all", None)]
#[case("ｈｅｌｌｏ", "HELLO", Some(vec!["ｈｅｌｌｏ"]))]
#[case("tic tac tic", "tic", Some(vec!["tic", "tic"]))]
#[case("see config_key", "key", Some(vec!["key"]))]
#[case("I don't know", "don't", Some(vec!["don't"]))]
#[case("I don’t know", "don't", Some(vec!["don’t"]))]
#[case("don, t", "don't", Some(vec!["don, t"]))]
#[case("t don", "don't", None)]
// Hyphens and apostrophes within a word may be left out, on either side.
#[case("the Wi-Fi", "wifi", Some(vec!["Wi-Fi"]))]
#[case("the Wi-Fi", "fi", Some(vec!["Fi"]))]
#[case("the wifi", "Wi-Fi", Some(vec!["wifi"]))]
#[case("I don’t", "dont", Some(vec!["don’t"]))]
#[case("мʼяч", "м'яч", Some(vec!["мʼяч"]))]
#[case("090-1234-5678", "09012345678", Some(vec!["090-1234-5678"]))]
#[case("０９０−１２３４", "0901234", Some(vec!["０９０−１２３４"]))]
#[case("wi- fi, wi fi", "wifi", None)]
#[case("東京-大阪", "京大", None)]
// Arabic and Hebrew are found behind their prefixes, without marks, and by any variant of a letter.
#[case("أحمد", "احمد", Some(vec!["أحمد"]))]
#[case("احمد", "أحمد", Some(vec!["احمد"]))]
#[case("المدرسة", "مدرسة", Some(vec!["مدرسة"]))]
#[case("وبالحقـوق", "حقوق", Some(vec!["حقـوق"]))]
#[case("علی", "علي", Some(vec!["علی"]))]
#[case("أحمد", "محمد", None)]
#[case("בבית", "בית", Some(vec!["בית"]))]
#[case("שָׁלוֹם", "שלום", Some(vec!["שָׁלוֹם"]))]
#[case("שלומך", "שלום", Some(vec!["שלומ"]))]
#[case("۱۲۳۴ ١٢٣٤ १२३४", "1234", Some(vec!["۱۲۳۴", "١٢٣٤", "१२३४"]))]
// Runs are found anywhere within.
#[case("東京都に住む", "東京", Some(vec!["東京"]))]
#[case("東京都に住む", "京都", Some(vec!["京都"]))]
#[case("東の京都", "東京", None)]
#[case("東京、京都", "東京都", None)]
#[case("猫", "猫", Some(vec!["猫"]))]
#[case("黒猫がいる", "猫", Some(vec!["猫"]))]
#[case("明日もう一度試します", "明日", Some(vec!["明日"]))]
#[case("明日もう一度試します", "一度 明日", Some(vec!["明日", "一度"]))]
#[case("東京tower", "東京tower", Some(vec!["東京tower"]))]
#[case("東京TOWERで", "tower", Some(vec!["TOWER"]))]
#[case("ラーメン屋", "らーめん", Some(vec!["ラーメン"]))]
#[case("りんご", "リンゴ", Some(vec!["りんご"]))]
#[case("top ⭐️⏰🆗", "⭐ ⏰ 🆗", Some(vec!["⭐", "⏰", "🆗"]))]
#[case("tower東京", "東京tower", None)]
#[case("ﾃﾞｰﾀを送る", "データ", Some(vec!["ﾃﾞｰﾀ"]))]
#[case("データ", "ﾃﾞ", Some(vec!["デ"]))]
#[case("か\u{3099}く", "がく", Some(vec!["か\u{3099}く"]))]
#[case("がく", "か", None)]
#[case("안녕하세요", "안녕", Some(vec!["안녕"]))]
#[case("㍿の株", "株式", Some(vec!["㍿"]))]
#[case("ああああ", "ああ", Some(vec!["ああああ"]))]
#[case("Straße", "STRASSE", Some(vec!["Straße"]))]
#[case("love ❤️ it", "❤", Some(vec!["❤"]))]
#[case("東京都", "東京 京都", Some(vec!["東京都"]))]
fn a_query_finds(#[case] text: &str, #[case] query: &str, #[case] expected: Option<Vec<&str>>) {
    let joined = |parts: &[&str]| parts.concat();
    match (found(text, query), expected) {
        (None, None) => {}
        // Neighbouring matches may be told as one.
        (Some(found), Some(expected)) => assert_eq!(found.concat(), joined(&expected)),
        other => panic!("{text:?} {query:?}: {other:?}"),
    }
}

#[rstest]
#[case("tea", "t te tea ", "")]
#[case("Wi-Fi", "w wi f fi ", "wif wifi ")]
#[case("أب", "أ أب ", "ا ب اب ")]
fn the_loose_spelling_only_adds_terms(
    #[case] text: &str,
    #[case] written: &str,
    #[case] added: &str,
) {
    for (set, expected) in [(TermSet::Written, written), (TermSet::LooseOnly, added)] {
        let mut terms = String::new();
        push_index_terms(&mut terms, text, set);
        assert_eq!(terms, expected);
    }
    assert_eq!(index_text(text), [written, added].concat());
}

#[test]
fn ranges_count_characters() {
    let query = SearchQuery::parse("京都 tower").expect("a query");
    let ranges = query.find("🧶東京都 TOWER").expect("found");
    assert_eq!(ranges, [2..4, 5..10]);
}

#[test]
fn a_long_word_is_indexed_by_its_start() {
    let indexed = index_terms(&"a".repeat(1_000));
    assert_eq!(indexed.len(), 12);
    let query = SearchQuery::parse(&"a".repeat(99)).expect("a query");
    let terms = query.terms().next().expect("a phrase");
    assert_eq!(terms.written, indexed[11..]);
}

#[test]
fn a_query_needs_a_word() {
    for text in ["", "  ", "?!", "\u{3000}", "+-*\""] {
        assert_eq!(SearchQuery::parse(text), Err(SearchQueryError::NoWord));
    }
    let long = "a".repeat(QUERY_CHARS_MAX + 1);
    assert_eq!(
        SearchQuery::parse(&long),
        Err(SearchQueryError::TooLong(QUERY_CHARS_MAX + 1))
    );
    SearchQuery::parse(&long[1..]).expect("as long as allowed");
}

/// Texts in which much of what is looked for occurs.
fn texts() -> impl Strategy<Value = String> {
    let piece = prop_oneof![
        Just("東京"),
        Just("猫"),
        Just("tower"),
        Just("Ａ"),
        Just(" "),
        Just("、"),
        Just("ﾃﾞ"),
        Just("が"),
        Just("か\u{3099}"),
        Just("ß"),
        Just("é"),
        Just("e\u{301}"),
        Just("안녕"),
        Just("\u{200d}"),
        Just("1"),
        Just("_"),
        Just("@"),
        Just("to"),
        Just("🧶"),
        Just("\u{1100}\u{1161}"),
        Just("ﬁ"),
        Just("-"),
        Just("أ"),
        Just("ال"),
        Just("\u{0640}"),
        Just("۱"),
    ];
    prop_oneof![
        proptest::collection::vec(piece, 0..12).prop_map(|pieces| pieces.concat()),
        any::<String>(),
    ]
}

/// The commonest characters take a shorter way.
#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_every_character_is_folded_as_unicode_says() {
    use unicode_normalization::UnicodeNormalization as _;
    for c in ('\0'..='\u{3FFFF}').filter(|c| c.is_alphanumeric()) {
        let text = format!("{c}");
        let folded = caseless::default_case_fold_str(&text.nfkc().collect::<String>());
        let folded: String = folded.nfkc().collect();
        assert_eq!(
            index_terms(&text),
            index_terms(&folded),
            "U+{:04X}",
            c as u32
        );
        if let Ok(query) = SearchQuery::parse(&folded) {
            assert!(
                query.find(&text).is_some(),
                "U+{:04X} as {folded:?}",
                c as u32
            );
        }
    }
}

#[test]
fn a_long_run_keeps_each_term_and_drops_repetitions() {
    assert_eq!(index_text("猫犬猫犬"), "猫 犬 猫犬 犬猫 ");
    // More terms than it remembers.
    let run: String = ('\u{4E00}'..).take(2_000).collect();
    assert_eq!(index_terms(&run).len(), 2_000 + 1_999);
}

proptest! {
    #[test]
    fn what_is_found_is_in_the_index(text in texts(), query in texts()) {
        let Ok(query) = SearchQuery::parse(&query) else { return Ok(()) };
        if let Some(ranges) = query.find(&text) {
            let indexed = index_text(&text);
            let terms: HashSet<&str> = indexed.split_whitespace().collect();
            let has_all = |wanted: &Vec<String>| wanted.iter().all(|term| terms.contains(term.as_str()));
            for phrase in query.terms() {
                let is_held = has_all(&phrase.written) || phrase.loose.as_ref().is_some_and(has_all);
                prop_assert!(is_held, "{phrase:?} is not in {terms:?}");
            }
            let chars = text.chars().count();
            prop_assert!(!ranges.is_empty());
            prop_assert!(ranges.iter().all(|r| r.start < r.end && r.end <= chars));
            prop_assert!(ranges.windows(2).all(|two| two[0].end <= two[1].start));
        }
    }

    #[test]
    fn ascii_is_split_as_any_other_text(text in "[ -~\n\0]{0,60}") {
        prop_assert_eq!(index_terms(&text), index_terms(&format!("{text}。")));
    }

    #[test]
    fn a_text_has_its_own_words(text in texts()) {
        let short: String = text.chars().take(QUERY_CHARS_MAX).collect();
        if let Ok(query) = SearchQuery::parse(&short) {
            prop_assert!(query.find(&short).is_some());
            prop_assert!(query.terms().all(|phrase| !phrase.written.is_empty()));
        }
    }
}

//! Pages, labels, roles, and what a circle topic takes.

use kukuri_domain::{
    AuthorId, EventId, SignedEvent, TopicKeys, TopicName, UnixMs,
    circle::{Circle, CircleRole, Page, Subject, Word},
    event::{Draft, admit},
    limits::{PAGE_DESCRIPTION_CHARS_MAX, PAGE_PINS_MAX},
};
use nostr::{
    event::SignEvent as _,
    key::{Keys, SecretKey},
};
use proptest::prelude::*;
use rstest::rstest;

const AT: UnixMs = UnixMs(1_800_000_000_000);

fn keys(who: u8) -> Keys {
    Keys::new(SecretKey::from_slice(&[who; 32]).expect("a valid key"))
}

fn author(who: u8) -> AuthorId {
    AuthorId(keys(who).public_key().to_bytes())
}

fn sign(who: u8, draft: Draft) -> SignedEvent {
    let event = keys(who).sign_event(draft.unsigned(author(who)).expect("a fine draft"));
    SignedEvent::new(event.expect("a valid key signs")).expect("within the limits")
}

fn birds() -> TopicName {
    "birds".parse().expect("a valid name")
}

fn topic() -> TopicKeys {
    TopicKeys::of_circle(birds(), author(b'F'))
}

fn label(word: Word, about: u8, at: UnixMs) -> Draft {
    Draft::label(topic().id, word, Subject::Key(author(about)), at)
}

/// `F` is the founder, and has made `M` and `N` moderators. `M+a` is a welcome, `M-a` hides, and `M*a` says
/// "moderator".
fn labels(history: &str) -> Vec<SignedEvent> {
    let steps = ["F*M", "F*N"].into_iter().chain(history.split_whitespace());
    let event = |(step, at): (&str, u64)| {
        let step = step.as_bytes();
        let word = match step[1] {
            b'+' => Word::Welcome,
            b'-' => Word::Hide,
            _ => Word::Moderator,
        };
        sign(step[0], label(word, step[2], UnixMs(at)))
    };
    steps.zip(AT.0..).map(event).collect()
}

fn circle(events: &[SignedEvent]) -> Circle {
    Circle::new(&birds(), author(b'F'), events)
}

#[rstest]
#[case("", b'F', CircleRole::Host)]
#[case("", b'a', CircleRole::Newcomer)]
#[case("M+a", b'a', CircleRole::Member)]
#[case("M*a", b'a', CircleRole::Member)]
#[case("M+a a+b", b'b', CircleRole::Newcomer)]
#[case("M+a N-a", b'a', CircleRole::Hidden)]
#[case("N-a M+a", b'a', CircleRole::Member)]
#[case("F+a M-a", b'a', CircleRole::Hidden)]
#[case("M-N", b'N', CircleRole::Host)]
#[case("M-F", b'F', CircleRole::Host)]
#[case("M+a F+M", b'a', CircleRole::Newcomer)]
#[case("F+a M-a F-M", b'a', CircleRole::Member)]
fn the_first_rule_that_fits_gives_the_role(
    #[case] history: &str,
    #[case] key: u8,
    #[case] role: CircleRole,
) {
    let mut events = labels(history);
    let forwards = circle(&events);
    assert_eq!(forwards.role(author(key)), role);
    let hidden_by = forwards.hidden_by(Subject::Key(author(key)));
    assert_eq!(hidden_by.is_some(), role == CircleRole::Hidden);
    events.reverse();
    assert_eq!(circle(&events), forwards);
}

#[test]
fn a_circle_topic_takes_each_event_only_from_the_right_role() {
    let circle = circle(&labels("M+a M-b"));
    let takers = |draft: Draft| {
        let is_taken = |who: &u8| {
            let event = sign(*who, draft.clone()).verify().expect("genuine");
            admit(&event, topic().tag(), AT).is_ok() && circle.takes(&event)
        };
        Vec::from_iter(b"FMabc".iter().copied().filter(is_taken))
    };
    assert_eq!(takers(Draft::page(&topic(), &Page::default(), AT)), b"F");
    assert_eq!(takers(label(Word::Hide, b'c', AT)), b"FM");
    assert_eq!(takers(Draft::post(&birds(), "a heron", AT)), b"FMa");
    let other = TopicKeys::of_circle(birds(), author(b'M'));
    assert_eq!(takers(Draft::page(&other, &Page::default(), AT)), b"");
}

#[rstest]
fn an_event_with_the_tag_of_another_topic_is_no_label(#[values("t", "h")] name: &str) {
    let mut draft = label(Word::Hide, b'a', AT);
    let event = sign(b'F', draft.clone()).verify().expect("genuine");
    assert!(event.member().is_keyed());
    assert!(admit(&event, &birds(), AT).is_err());
    draft.tags.push(vec![name.to_owned(), "birds".to_owned()]);
    let event = sign(b'F', draft);
    assert_eq!((event.label(), event.slot()), (None, None));
}

#[test]
fn the_founders_latest_page_counts_within_the_limits() {
    let long = Page {
        description: "鷺".repeat(PAGE_DESCRIPTION_CHARS_MAX + 1),
        pinned: vec![EventId([1; 32]); PAGE_PINS_MAX + 1],
        spelling: None,
    };
    let page = |who, page: &Page, ms| sign(who, Draft::page(&topic(), page, UnixMs(AT.0 + ms)));
    let empty = Page::default();
    let circle = circle(&[
        page(b'F', &long, 1),
        page(b'F', &empty, 0),
        page(b'M', &empty, 2),
    ]);
    let shown = circle.page();
    assert_eq!(
        shown.description.chars().count(),
        PAGE_DESCRIPTION_CHARS_MAX
    );
    assert_eq!(shown.pinned.len(), PAGE_PINS_MAX);
    assert_eq!(
        circle.page_order().map(|it| it.at()),
        Some(UnixMs(AT.0 + 1))
    );
}

#[test]
fn a_circle_knows_the_times_of_the_labels_about_a_subject() {
    let circle = circle(&labels("M-a"));
    let at = |key| {
        circle
            .label_times(Subject::Key(author(key)))
            .into_iter()
            .max()
    };
    assert_eq!((at(b'a'), at(b'b')), (Some(UnixMs(AT.0 + 2)), None));
}

#[test]
fn a_circle_topic_has_keys_of_its_own() {
    let plain = TopicKeys::public(birds());
    let circle = topic();
    assert_ne!(plain.swarm, circle.swarm);
    assert_eq!(
        (plain.founder(), circle.founder()),
        (None, Some(author(b'F')))
    );
    assert_eq!((plain.plain_id(), circle.plain_id()), (plain.id, plain.id));
}

proptest! {
    #[test]
    fn parser_pages_and_labels_stand_in_a_slot_or_are_neither(
        is_page in any::<bool>(),
        gone in 0..8_usize,
        more in prop::collection::vec(
            prop::collection::vec("l|p|e|t|circle|kukuri|hide|description|[0-9a-f]{64}", 1..4),
            0..3,
        ),
    ) {
        let mut draft = if is_page {
            Draft::page(&topic(), &Page::default(), AT)
        } else {
            label(Word::Hide, b'a', AT)
        };
        if gone < draft.tags.len() {
            draft.tags.remove(gone);
        }
        draft.tags.extend(more);
        let event = draft.signed(AuthorId([1; 32]), |_| [0; 64]).expect("within the limits");
        let is_either = event.page().is_some() || event.label().is_some();
        prop_assert_eq!(event.circle().is_some(), is_either);
        prop_assert_eq!(event.member().is_keyed(), is_either);
    }
}

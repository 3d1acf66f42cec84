//! How events name a private topic, and which of them it takes.

use kukuri_domain::{
    AuthorId, EntryKey, EventId, Hlc, SignedEvent, TopicKeys, TopicName, UnixMs, VerifiedEvent,
    entry::EntryValue,
    event::{
        AdmissionError, Draft, Profile, TopicTag, admit,
        membership::{Standing, is_deletable},
    },
    roster::{Act, MemberKey, STATEMENT_KIND, Statement},
    topic::GroupId,
};
use nostr::{
    event::SignEvent as _,
    key::{Keys, SecretKey},
};

const AT: UnixMs = UnixMs(1_795_608_000_123);
const GROUP: GroupId = GroupId([3; 32]);
const OTHER: GroupId = GroupId([4; 32]);
const HOME: TopicTag<'_> = TopicTag::Private(GROUP);

fn sign(draft: Draft) -> SignedEvent {
    let keys = Keys::new(SecretKey::from_slice(&[1; 32]).expect("a valid key"));
    let author = AuthorId(keys.public_key().to_bytes());
    let event = keys.sign_event(draft.unsigned(author).expect("a fine draft"));
    SignedEvent::new(event.expect("a valid key signs")).expect("within the limits")
}

fn verified(draft: Draft) -> VerifiedEvent {
    sign(draft).verify().expect("just signed")
}

fn tag(strings: &[&str]) -> Vec<String> {
    strings.iter().map(|s| (*s).to_owned()).collect()
}

fn lobby() -> TopicName {
    "lobby".parse().expect("a valid name")
}

fn tagged(tags: &[&[&str]]) -> Draft {
    Draft {
        tags: tags.iter().map(|strings| tag(strings)).collect(),
        ..Draft::post(HOME, "hello", AT)
    }
}

fn statement(at: UnixMs) -> Draft {
    let act = Act::Remove(MemberKey([5; 32]));
    let statement = Statement::draft(GROUP, &[EventId([6; 32])], &act, at);
    statement.expect("it has a parent")
}

/// Every kind of event that members write.
fn drafts(topic: TopicTag<'_>) -> Vec<Draft> {
    let post = sign(Draft::post(topic, "hello", AT));
    let key = EntryKey::new("k");
    let value = EntryValue::new(b"v".to_vec()).expect("short enough");
    let clock = Hlc {
        ms: AT.0,
        counter: 0,
    };
    let profile = Profile {
        name: "Aya".to_owned(),
        about: None,
    };
    vec![
        Draft::post(topic, "hello", AT),
        Draft::reply(topic, &post, "you too", AT),
        Draft::reaction(topic, &post, "+", AT),
        Draft::edit(topic, post.id(), "hello!", AT),
        Draft::deletion(topic, &[(post.id(), post.kind())], AT),
        Draft::profile(topic, &profile, AT),
        Draft::entry(topic, &key.expect("a key"), Some(&value), clock, None),
    ]
}

#[test]
fn what_is_said_in_a_private_topic_names_the_group_and_not_the_topic() {
    let group_tag = GROUP.tag();
    let expected = [tag(&["h", &group_tag]), tag(&["-"]), tag(&["ms", "123"])];
    for draft in drafts(HOME) {
        assert_eq!(draft.tags[..3], expected);
        assert!(draft.tags.iter().all(|tag| tag[0] != "t"), "{draft:?}");
        let event = verified(draft);
        assert_eq!(admit(&event, HOME, AT), Ok(()));
        let refused = Err(AdmissionError::OtherTopic);
        assert_eq!(admit(&event, TopicTag::Private(OTHER), AT), refused);
        assert_eq!(admit(&event, &lobby(), AT), refused);
    }
    for draft in drafts(TopicTag::Public(&lobby())) {
        let event = verified(draft);
        assert_eq!(admit(&event, &lobby(), AT), Ok(()));
        assert_eq!(admit(&event, HOME, AT), Err(AdmissionError::OtherTopic));
    }
}

#[test]
fn a_profile_is_protected_in_every_topic() {
    let profile = Profile::new("Aya", None).expect("a name");
    let public = Draft::profile(&lobby(), &profile, AT);
    let expected = [tag(&["t", "lobby"]), tag(&["ms", "123"]), tag(&["-"])];
    assert_eq!(public.tags, expected);
    let private = Draft::profile(HOME, &profile, AT);
    assert_eq!(private.tags[1..], [tag(&["-"]), tag(&["ms", "123"])]);
}

#[test]
fn every_replaceable_kind_is_protected_once() {
    let circle = TopicKeys::of_circle(lobby(), kukuri_domain::AuthorId([1; 32]));
    let mut all = vec![Draft::page(&circle, &Default::default(), AT)];
    all.extend(drafts(TopicTag::Public(&lobby())));
    all.extend(drafts(HOME));
    all.retain(|draft| matches!(draft.kind, 0 | 10_000..20_000 | 30_000..40_000));
    assert_eq!(all.len(), 5);
    for draft in all {
        let marks = draft.tags.iter().filter(|it| **it == tag(&["-"]));
        assert_eq!(marks.count(), 1, "{draft:?}");
    }
}

#[test]
fn posts_are_chat_messages_in_a_private_topic() {
    let post = sign(Draft::post(HOME, "hello", AT));
    let reply = Draft::reply(HOME, &post, "you too", AT);
    assert_eq!((post.kind(), reply.kind), (9, 9));
    assert_eq!(reply.tags[3][0], "q");
    let public = TopicKeys::public(lobby());
    assert_eq!(Draft::post(public.tag(), "hello", AT).kind, 1);
}

#[test]
fn a_private_topic_takes_what_names_its_group_alone() {
    let own = GROUP.tag();
    let other = OTHER.tag();
    let capitals = own.to_uppercase();
    let cases: [(&[&[&str]], bool); 8] = [
        (&[&["h", &own]], true),
        (&[&["h", &own], &["h", &own, "wss://relay.example"]], true),
        (&[&["h", &other]], false),
        (&[&["h", &own], &["h", &other]], false),
        (&[&["h", &own], &["h"]], false),
        (&[&["h", &capitals]], false),
        (&[&["-"]], false),
        (&[&["t", &own]], false),
    ];
    for (tags, is_taken) in cases {
        let admitted = admit(&verified(tagged(tags)), HOME, AT);
        assert_eq!(admitted.is_ok(), is_taken, "{tags:?}: {admitted:?}");
    }
}

#[test]
fn statements_are_taken_whatever_time_they_claim() {
    for at in [UnixMs(0), AT, UnixMs(u64::MAX)] {
        let event = verified(statement(at));
        assert!(event.is_statement());
        assert_eq!(admit(&event, HOME, AT), Ok(()), "{at:?}");
        let refused = admit(&event, TopicTag::Private(OTHER), AT);
        assert_eq!(refused, Err(AdmissionError::OtherTopic));
    }
    let found = verified(Statement::found(&lobby(), AT));
    let group = GroupId(found.id().0);
    assert_eq!(admit(&found, TopicTag::Private(group), AT), Ok(()));
    assert!(admit(&found, HOME, AT).is_err());
    let late = verified(Draft::post(HOME, "hello", UnixMs(u64::MAX)));
    assert_eq!(admit(&late, HOME, AT), Err(AdmissionError::Future));
}

#[test]
fn nothing_ends_a_statement() {
    let member = verified(statement(UnixMs(0))).member();
    assert_eq!((member.standing, member.until), (Standing::Greatest, None));
    assert!(!member.is_behind(UnixMs(u64::MAX)));
    assert!(!is_deletable(STATEMENT_KIND, member.is_keyed()));
    // In a public topic anybody could write them.
    let mut public = statement(UnixMs(0));
    public.tags.push(tag(&["t", "lobby"]));
    let public = verified(public);
    assert!(!public.is_statement() && public.member().is_behind(AT));
}

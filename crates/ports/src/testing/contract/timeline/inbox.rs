//! The contract for the inbox: replies and reactions to a reader's posts.

use kukuri_domain::{UnixMs, VerifiedEvent};

use crate::{
    EventStore, InboxItem, InboxReason, Origin,
    testing::contract::{BASE, OTHER, TOPIC, assert_closed, author, put, tagged},
};

const READER: u64 = 1;

/// An inbox item: its reason, its author, the number of other reactors, and the post's text.
type Seen<'a> = (InboxReason, u64, u32, &'a str);

async fn read(store: &impl EventStore, limit: u32, before: Option<UnixMs>) -> Vec<InboxItem> {
    let topics = vec![TOPIC, OTHER];
    let items = store.inbox(topics, author(READER), limit, before).await;
    items.expect("the inbox")
}

fn assert_seen(items: &[InboxItem], expected: &[Seen<'_>]) {
    let found = items.iter().map(|item| {
        let by = (0..9).find(|n| author(*n) == item.by).expect("known");
        (item.reason, by, item.others, item.post.event.content())
    });
    assert_eq!(found.collect::<Vec<_>>(), expected);
}

fn answer(
    who: u64,
    root: &VerifiedEvent,
    to: &VerifiedEvent,
    text: &str,
    at: u64,
) -> VerifiedEvent {
    let [root_id, parent] = [root.id(), to.id()].map(|id| id.to_string());
    let addressed = [to.author(), root.author()].map(|author| author.to_string());
    let tags: [&[&str]; 4] = [
        &["e", &root_id, "", "root"],
        &["e", &parent, "", "reply"],
        &["p", &addressed[0]],
        &["p", &addressed[1]],
    ];
    tagged(who, 1, &tags, text, at)
}

pub(super) async fn check(store: &impl EventStore) {
    use InboxReason::{Answer, Reaction, Thread};
    let own = tagged(READER, 1, &[], "mine", 1);
    let foreign = tagged(2, 1, &[], "not mine", 2);
    let own_answer = answer(READER, &foreign, &foreign, "I answer", 3);
    let direct = answer(2, &own, &own, "to you", 10);
    let deeper = answer(3, &own, &direct, "to 2", 11);
    let back = answer(2, &foreign, &own_answer, "back to you", 12);
    let react = |who, to: &VerifiedEvent, sign: &str, at| {
        tagged(who, 7, &[&["e", &to.id().to_string()]], sign, at)
    };
    let taken_back = react(5, &own, "+", 22);
    let gone = answer(3, &own, &own, "a mistake", 23);
    let [undone, mistake] = [&taken_back, &gone].map(|event| event.id().to_string());
    let events = [
        own.clone(),
        foreign.clone(),
        own_answer.clone(),
        direct.clone(),
        deeper,
        back.clone(),
        // These are not for the inbox: others wrote them to each other, or the reader wrote them.
        answer(3, &foreign, &foreign, "to 2 alone", 13),
        answer(READER, &own, &direct, "thanks", 14),
        react(READER, &own, "+", 15),
        react(3, &foreign, "+", 16),
        // Several reactions to one post form one item.
        react(2, &own, "+", 17),
        react(3, &own, "+", 18),
        react(3, &own, "同感", 19),
        react(4, &own_answer, "+", 20),
        taken_back,
        tagged(5, 5, &[&["e", &undone]], "", 24),
        gone,
        tagged(3, 5, &[&["e", &mistake]], "", 25),
    ];
    put(store, TOPIC, &events, Origin::Peer).await;
    let elsewhere = tagged(READER, 9, &[], "elsewhere", 4);
    let quoted = elsewhere.id().to_string();
    let quoting = tagged(4, 9, &[&["q", &quoted]], "quoted", 21);
    put(store, OTHER, &[elsewhere, quoting], Origin::Peer).await;

    let all = [
        (Answer, 4, 0, "quoted"),
        (Reaction, 4, 0, "I answer"),
        (Reaction, 3, 1, "mine"),
        (Answer, 2, 0, "back to you"),
        (Thread, 3, 0, "to 2"),
        (Answer, 2, 0, "to you"),
    ];
    let items = read(store, 9, None).await;
    assert_seen(&items, &all);
    assert_eq!(items[0].topic, OTHER);
    assert_eq!(items[2].at, UnixMs(BASE.0 + 19_000));
    assert_eq!(items[2].post.reactions.len(), 2);
    let reactions = Vec::from_iter(items.iter().map(|item| item.reaction.as_deref()));
    assert_eq!(reactions, [None, Some("+"), Some("同感"), None, None, None]);
    let mut approving = [READER, 2, 3].map(|who| (author(who), None));
    approving.sort();
    assert_eq!(items[2].post.reactions[0].by, approving);
    let named = tagged(3, 0, &[], r#"{"name":"Mika"}"#, 26);
    put(store, OTHER, &[named], Origin::Peer).await;
    let by = read(store, 9, None).await[2].post.reactions[1].by.clone();
    assert_eq!(by, [(author(3), Some("Mika".to_owned()))]);
    assert_seen(&read(store, 2, None).await, &all[..2]);
    assert_seen(&read(store, 2, Some(items[1].at)).await, &all[2..4]);

    // The inbox leaves out muted authors.
    store.mute(author(3)).await.expect("mute");
    let without = [all[0], all[1], (Reaction, 2, 0, "mine"), all[3], all[5]];
    assert_seen(&read(store, 9, None).await, &without);
    let nowhere = store.inbox(Vec::new(), author(READER), 9, None).await;
    assert_eq!(nowhere.expect("the inbox"), []);
    store.close().await.expect("close");
    let closed = store.inbox(vec![TOPIC], author(READER), 9, None);
    assert_closed(closed.await);
}

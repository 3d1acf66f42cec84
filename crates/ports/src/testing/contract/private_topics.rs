//! The contract for the stored state of private topics.
//!
//! The tests use a small topic of signed statements. `kukuri_domain::roster` decides whether
//! statements count. Here they only have to be stored, with the secrets that belong to them.

mod erasing;
mod records;
mod revision;

use std::{collections::BTreeSet, future::Future, ops::Deref};

use kukuri_domain::{
    EventId, SignedEvent, UnixMs, VerifiedEvent,
    event::{Draft, TopicTag},
    roster::{Act, EpochSecret, InviteKey, MemberKey, Statement},
    search::SearchQuery,
    topic::GroupId,
};

use super::{BASE, put, stored_ids};
use crate::{
    EventStore, GroupChange, GroupSecret, GroupSecretName, Origin, Page, SecretBytes, StoreError,
    StoredGroup, TopicBook, testing::vault::FakeIdentity,
};

/// A cut after everything.
const LAST: UnixMs = UnixMs(BASE.0 + 3_600_000);

const MEMBER: GroupSecretName = GroupSecretName::Member(MemberKey([2; 32]));
const TICKET: GroupSecretName = GroupSecretName::Ticket(InviteKey([3; 32]));

/// Checks what [`TopicBook`] promises of private topics; `make` gives a new, empty store and the
/// book beside it each time.
///
/// # Panics
/// When a promise is broken.
pub async fn private_topics<S, B, F>(make: impl Fn() -> F)
where
    S: Deref<Target: EventStore + Sized>,
    B: Deref<Target: TopicBook + Sized>,
    F: Future<Output = (S, B)>,
{
    let (_store, book) = make().await;
    what_is_kept_comes_back(&*book).await;
    let (_store, book) = make().await;
    a_second_time_changes_nothing(&*book).await;
    let (_store, book) = make().await;
    forgotten_secrets_are_gone(&*book).await;
    let (_store, book) = make().await;
    no_secret_is_without_its_statement(&*book).await;
    let (_store, book) = make().await;
    a_forged_statement_changes_nothing(&*book).await;
    let (store, book) = make().await;
    statements_are_events_of_the_topic(&*store, &*book).await;
    let (store, _book) = make().await;
    posts_are_as_in_public_topics(&*store).await;
    let (store, book) = make().await;
    events_of_people_who_never_came_in_leave_the_topic(&*store, &*book).await;
    let (_store, book) = make().await;
    records::records_belong_to_their_topic_or_the_profile(&*book).await;
    let (_store, book) = make().await;
    records::records_are_read_by_name_and_by_prefix(&*book).await;
    let (_store, book) = make().await;
    records::no_update_of_a_record_is_lost(&*book).await;
    let (_store, book) = make().await;
    records::a_damaged_record_fails_unless_it_is_expendable(&*book).await;
    let (_store, book) = make().await;
    records::a_change_joins_and_leaves_or_does_nothing(&*book).await;
    let (store, book) = make().await;
    erasing::only_the_name_of_an_erased_topic_stays(&*store, &*book).await;
    let (store, book) = make().await;
    revision::the_revision_changes_with_all_that_is_cached(&*store, &*book).await;
}

/// The statement that founds a private topic, and the topic.
///
/// # Panics
/// Never: the draft is fine.
pub fn founded(owner: u64, at: UnixMs) -> (GroupId, SignedEvent) {
    let found = Statement::found(&"home".parse().expect("a name"), at);
    let found = FakeIdentity::from_seed(owner).sign_now(found);
    let found = found.expect("a fine draft");
    (GroupId(found.id().0), found)
}

/// An `Epoch` on top of `parent`, with its secret.
///
/// # Panics
/// Never: the draft is fine.
pub fn epoch(group: GroupId, parent: EventId, secret: [u8; 32]) -> (SignedEvent, GroupSecret) {
    let check = EpochSecret::from_bytes(secret).check();
    let epoch = Statement::draft(group, &[parent], &Act::Epoch { check }, BASE);
    let epoch = FakeIdentity::from_seed(9).sign_now(epoch.expect("one parent"));
    let epoch = epoch.expect("a fine draft");
    let secret = GroupSecret {
        name: GroupSecretName::Epoch(epoch.id()),
        bytes: SecretBytes::new(secret),
    };
    (epoch, secret)
}

fn secret(name: GroupSecretName, byte: u8) -> GroupSecret {
    let bytes = SecretBytes::new([byte; 32]);
    GroupSecret { name, bytes }
}

/// What founding a topic writes: two statements, the owner key, a member key and the secret of the
/// first epoch.
fn founding(owner: u64) -> GroupChange {
    let (group, found) = founded(owner, BASE);
    let (epoch, epoch_secret) = epoch(group, found.id(), [7; 32]);
    GroupChange {
        statements: vec![found, epoch],
        learned: vec![
            secret(GroupSecretName::Owner, 1),
            secret(MEMBER, 2),
            epoch_secret,
        ],
        ..GroupChange::new(group)
    }
}

async fn change(book: &impl TopicBook, change: &GroupChange) {
    let changed = book.change_group(change.clone()).await;
    changed.expect("a working book");
}

/// Returns the stored state of the topic.
async fn kept(book: &impl TopicBook, group: GroupId) -> Option<StoredGroup> {
    let groups = book.groups().await.expect("readable");
    let mut kept = groups.into_iter().filter(|kept| kept.group == group);
    let first = kept.next();
    assert_eq!(kept.next(), None, "a topic is there once");
    first
}

/// Checks that exactly this is kept, secrets in any order.
async fn check(book: &impl TopicBook, expected: &GroupChange) {
    let kept = kept(book, expected.group).await.expect("it is kept");
    assert_eq!(kept.statements, expected.statements);
    let sorted = |secrets: &[GroupSecret]| {
        let mut secrets = secrets.to_vec();
        secrets.sort_by_key(|secret| secret.name);
        secrets
    };
    assert_eq!(sorted(&kept.secrets), sorted(&expected.learned));
    let names = book.secret_names(expected.group.local_id()).await;
    let learned = sorted(&expected.learned);
    let learned: Vec<_> = learned.iter().map(|secret| secret.name).collect();
    assert_eq!(names.expect("readable"), learned);
}

async fn what_is_kept_comes_back(book: &impl TopicBook) {
    assert_eq!(book.groups().await.expect("readable"), []);
    let mut home = founding(1);
    let other = founding(2);
    change(book, &home).await;
    change(book, &other).await;

    // A batch in which the order of ids and times is not that of the parents.
    let mut parent = home.statements[1].id();
    let later: Vec<_> = (10..30)
        .map(|byte| {
            let (statement, secret) = epoch(home.group, parent, [byte; 32]);
            parent = statement.id();
            (statement, secret)
        })
        .collect();
    let (statements, learned) = later.into_iter().unzip();
    let later = GroupChange {
        statements,
        learned,
        ..GroupChange::new(home.group)
    };
    change(book, &later).await;
    home.statements.extend(later.statements);
    home.learned.extend(later.learned);
    check(book, &home).await;
    check(book, &other).await;

    // Somebody who was invited knows no statement yet.
    let invited = GroupChange {
        learned: vec![secret(TICKET, 5), secret(MEMBER, 6)],
        ..GroupChange::new(GroupId([8; 32]))
    };
    change(book, &invited).await;
    check(book, &invited).await;
}

async fn a_second_time_changes_nothing(book: &impl TopicBook) {
    let home = founding(1);
    change(book, &home).await;
    change(book, &home).await;
    check(book, &home).await;
    let again = GroupChange {
        learned: vec![secret(GroupSecretName::Owner, 9), secret(MEMBER, 9)],
        ..GroupChange::new(home.group)
    };
    change(book, &again).await;
    check(book, &home).await;
}

async fn forgotten_secrets_are_gone(book: &impl TopicBook) {
    let mut home = founding(1);
    let other = founding(2);
    change(book, &home).await;
    change(book, &other).await;
    let epoch = home.learned[2].name;
    let forgetting = GroupChange {
        forgotten: vec![epoch, GroupSecretName::Owner, TICKET],
        ..GroupChange::new(home.group)
    };
    change(book, &forgetting).await;
    home.learned.retain(|secret| secret.name == MEMBER);
    check(book, &home).await;
    check(book, &other).await;

    // Forgetting comes first, so that one secret can take the place of another.
    let replacing = GroupChange {
        learned: vec![secret(MEMBER, 9)],
        forgotten: vec![MEMBER],
        ..GroupChange::new(home.group)
    };
    change(book, &replacing).await;
    home.learned = replacing.learned;
    check(book, &home).await;
}

async fn no_secret_is_without_its_statement(book: &impl TopicBook) {
    let home = founding(1);
    let owner = home.learned[0].clone();
    let epoch = home.learned[2].clone();
    let [found, begun] = [0, 1].map(|place| home.statements[place].clone());
    for lone in [&owner, &epoch] {
        let lacking = GroupChange {
            statements: match lone.name {
                GroupSecretName::Owner => vec![begun.clone()],
                _ => vec![found.clone()],
            },
            learned: vec![secret(MEMBER, 2), lone.clone()],
            ..GroupChange::new(home.group)
        };
        let refused = book.change_group(lacking).await;
        assert!(matches!(refused, Err(StoreError::Other(_))), "{refused:?}");
        assert_eq!(kept(book, home.group).await, None, "nothing was kept of it");
    }

    // The secret of an epoch is often learned after its statement.
    let statements = GroupChange {
        learned: Vec::new(),
        ..home.clone()
    };
    change(book, &statements).await;
    let secrets = GroupChange {
        statements: Vec::new(),
        ..home.clone()
    };
    change(book, &secrets).await;
    check(book, &home).await;
    // The statement of one topic is of no use in another.
    let elsewhere = GroupChange {
        learned: vec![epoch],
        ..GroupChange::new(GroupId([8; 32]))
    };
    let refused = book.change_group(elsewhere).await;
    assert!(matches!(refused, Err(StoreError::Other(_))), "{refused:?}");
}

async fn a_forged_statement_changes_nothing(book: &impl TopicBook) {
    let mut home = founding(1);
    let mut forged = home.statements[1].to_wire();
    forged.sig_s = home.statements[0].to_wire().sig_s;
    home.statements[1] = forged.into_signed().expect("shaped like one");
    let refused = book.change_group(home.clone()).await;
    assert!(matches!(refused, Err(StoreError::Other(_))), "{refused:?}");
    assert_eq!(kept(book, home.group).await, None);
}

async fn statements_are_events_of_the_topic(store: &impl EventStore, book: &impl TopicBook) {
    let mut home = founding(1);
    let topic = home.group.local_id();
    let asked_before = store.sync_summary(topic, LAST, UnixMs(0)).await;
    assert_eq!(asked_before.expect("a set").count, 0);
    change(book, &home).await;
    let ids: Vec<EventId> = home.statements.iter().map(SignedEvent::id).collect();
    let got = store.get(topic, ids.clone()).await.expect("get");
    let got: BTreeSet<EventId> = stored_ids(&got).into_iter().collect();
    assert_eq!(got, ids.iter().copied().collect());
    assert_eq!(store.count(topic).await.expect("count"), 2);

    // Members compare them however old they are, and nobody sees or sends them as own posts.
    for since in [UnixMs(0), LAST] {
        let set = store.sync_summary(topic, UnixMs(LAST.0 + 1), since).await;
        assert_eq!(set.expect("a set").count, 2, "since {since:?}");
    }
    let reader = home.statements[0].author();
    let posts = store.posts(topic, Page::newest(9), reader).await;
    assert_eq!(posts.expect("posts"), []);
    assert_eq!(store.unsent(topic, 9).await.expect("unsent"), []);

    // A statement that came only as an event is not in the log.
    let (late, _) = epoch(home.group, ids[1], [8; 32]);
    let event = late.clone().verify().expect("genuine");
    put(store, topic, &[event], Origin::Peer).await;
    check(book, &home).await;
    home.statements.push(late.clone());
    change(book, &home).await;
    check(book, &home).await;
    let deletion = Draft::deletion(
        TopicTag::Private(home.group),
        &[(late.id(), late.kind())],
        LAST,
    );
    put(store, topic, &[signed(9, deletion)], Origin::Peer).await;
    let set = store.sync_summary(topic, UnixMs(LAST.0 + 1), LAST).await;
    assert_eq!(set.expect("a set").count, 4, "no author takes one back");
}

fn signed(author: u64, draft: Draft) -> VerifiedEvent {
    let signed = FakeIdentity::from_seed(author).sign_now(draft);
    signed.expect("fine").verify().expect("genuine")
}

async fn posts_are_as_in_public_topics(store: &impl EventStore) {
    let (group, _) = founded(1, BASE);
    let topic = group.local_id();
    let tag = TopicTag::Private(group);
    let at = |second: u64| UnixMs(BASE.0 + 1_000 * second);
    let post = signed(1, Draft::post(tag, "who brings the tea?", at(0)));
    let to = post.clone().into_signed();
    let answer = signed(2, Draft::reply(tag, &to, "I do", at(1)));
    let reaction = signed(2, Draft::reaction(tag, &to, "+", at(2)));
    let edit = signed(
        1,
        Draft::edit(tag, post.id(), "who brings the cake?", at(3)),
    );
    let wrong = signed(2, Draft::post(tag, "a mistake", at(4)));
    let targets = [(wrong.id(), wrong.kind())];
    let deletion = signed(2, Draft::deletion(tag, &targets, at(5)));
    let all = [post.clone(), answer, reaction, edit, wrong, deletion];
    put(store, topic, &all, Origin::Peer).await;

    let reader = post.author();
    let page = Page {
        roots: true,
        before: Some(all[4].order()),
        ..Page::newest(9)
    };
    let page = store.posts(topic, page, reader).await.expect("posts");
    assert_eq!(page.len(), 1, "the answer is in the thread");
    assert_eq!(page[0].text(), "who brings the cake?");
    assert_eq!((page[0].answers.count, page[0].reactions.len()), (1, 1));
    let query = SearchQuery::parse("cake").expect("a query");
    let found = store.search(vec![topic], query, 9, None, reader).await;
    assert_eq!(found.expect("found").len(), 1);
    let set = store.sync_summary(topic, LAST, UnixMs(0)).await;
    assert_eq!(set.expect("a set").count, 5, "all but what was taken back");
}

async fn events_of_people_who_never_came_in_leave_the_topic(
    store: &impl EventStore,
    book: &impl TopicBook,
) {
    let home = founding(1);
    change(book, &home).await;
    let topic = home.group.local_id();
    let tag = TopicTag::Private(home.group);
    let at = |second: u64| UnixMs(BASE.0 + 1_000 * second);
    let kept = signed(1, Draft::post(tag, "hello", at(0)));
    let to = kept.clone().into_signed();
    let gone = [
        signed(2, Draft::post(tag, "am I in?", at(1))),
        signed(2, Draft::reply(tag, &to, "hello back", at(2))),
        signed(2, Draft::reaction(tag, &to, "+", at(3))),
    ];
    let all = [std::slice::from_ref(&kept), &gone[..]].concat();
    put(store, topic, &all, Origin::Peer).await;
    let owner = kept.author();
    let other = gone[0].author();
    let seen = async || {
        let posts = store.posts(topic, Page::newest(9), owner).await;
        let posts = posts.expect("posts");
        let oldest = posts.last().expect("the first post");
        let set = store.sync_summary(topic, LAST, UnixMs(0)).await;
        let said = oldest.answers.count as usize + oldest.reactions.len();
        (posts.len(), said, set.expect("a set").count)
    };
    let whole = seen().await;
    assert_eq!((whole.0, whole.2), (3, 6));

    let shutting = GroupChange {
        shut_out: vec![other],
        ..GroupChange::new(home.group)
    };
    change(book, &shutting).await;
    assert_eq!(seen().await, (1, 0, 3));
    let summary = store.summary(topic, owner).await.expect("a summary");
    assert_eq!((summary.posts, summary.unread), (1, 0));
    // An event that was in flight is set aside too, and so is one that arrives a second time.
    let late = signed(2, Draft::post(tag, "hello?", at(4)));
    let again = [late, gone[0].clone()];
    let commits = store.commit(topic, again.to_vec(), Origin::Peer).await;
    assert!(commits.expect("taken").iter().all(|commit| !commit.is_new));
    assert_eq!(seen().await, (1, 0, 3));

    let letting = GroupChange {
        let_in: vec![other],
        ..GroupChange::new(home.group)
    };
    change(book, &letting).await;
    let (posts, said, events) = seen().await;
    assert_eq!((posts, said, events), (whole.0 + 1, whole.1, whole.2 + 1));
    change(book, &letting).await;
    assert_eq!(seen().await, (posts, said, events));
}

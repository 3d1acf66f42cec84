//! Tests of private topics between several engines: who is let in, who is locked out, and what a restart finds.

mod entries;
mod life_cycle;
mod restoring;

use kukuri_domain::{AuthorId, roster::Ticket};
use kukuri_protocol::membership::{Command, Done, Refused};

use super::*;
use crate::{
    engine::{GroupHandle, PostError, PrivateError, members},
    ports::{StoreTrouble, TopicBook as _},
    views::{LogWhat, MemberChange, NodeEvent, Role, Standing},
};

fn home() -> TopicName {
    "home".parse().expect("a valid name")
}

fn person(n: u8) -> AuthorId {
    FakeIdentity::from_seed(n.into()).author()
}

/// A node that finds these peers on the DHT.
fn finding(hub: &Hub, n: u8, peers: &[u8]) -> TestNode {
    let peers = peers.iter().map(|n| peer(*n)).collect();
    node(hub, n, vec![(SourceKind::Dht, Script::Finds(peers))])
}

fn group(topic: &TopicHandle) -> &GroupHandle {
    topic.group().expect("a private topic")
}

async fn invite(topic: &TopicHandle, once: bool) -> Ticket {
    let invite = Command::Invite { once, until: 0 };
    match group(topic).command(invite).await {
        Ok(Done::Invited(ticket)) => *ticket,
        other => panic!("{other:?}"),
    }
}

/// Waits for a post of somebody else.
async fn hears(events: &mut tokio::sync::broadcast::Receiver<TopicEvent>, text: &str) {
    let is_it = |event: &TopicEvent| {
        let (content, arrival) = content(event)?;
        (content == text && arrival != Arrival::Local).then_some(())
    };
    wait_for(events, is_it).await;
}

async fn stands(topic: &TopicHandle, standing: Standing) {
    let mut events = topic.subscribe();
    if group(topic).standing() != standing {
        let is_so = |event: &TopicEvent| match event {
            TopicEvent::Standing { standing: now } => (*now == standing).then_some(()),
            _ => None,
        };
        wait_for(&mut events, is_so).await;
    }
}

async fn roster(engine: &Engine, id: TopicId) -> Roster {
    let roster = engine.roster(id).await.expect("readable");
    roster.expect("the topic is stored")
}

/// Waits until the roster of a topic passes `is_so`.
async fn until(engine: &Engine, id: TopicId, is_so: impl Fn(&Roster) -> bool) {
    let polling = async {
        while !is_so(&roster(engine, id).await) {
            sleep(Duration::from_secs(1)).await;
        }
    };
    let waited = timeout(Duration::from_secs(600), polling).await;
    waited.expect("the roster changes");
}

async fn until_heard(engine: &Engine, id: TopicId) {
    until(engine, id, |roster| roster.is_heard).await;
}

/// Two members who are connected.
async fn two(hub: &Hub) -> ((TestNode, TopicHandle), (TestNode, TopicHandle)) {
    let a = finding(hub, 1, &[]);
    let b = finding(hub, 2, &[1]);
    let at_a = a.engine.found(home()).await.expect("founds");
    let ticket = invite(&at_a, false).await;
    let at_b = b.engine.accept(ticket).await.expect("is recorded");
    let mut events = at_b.subscribe();
    assert_eq!(group(&at_b).settled().await.expect("stored"), Standing::In);
    if at_b.peers().await.expect("it is there").is_empty() {
        wait_for(&mut events, joined).await;
    }
    ((a, at_a), (b, at_b))
}

#[tokio::test(start_paused = true)]
async fn the_others_learn_the_name_of_a_newcomer() {
    let hub = Hub::new();
    let a = finding(&hub, 1, &[]);
    let b = finding(&hub, 2, &[1]);
    b.engine.join(lobby()).await.expect("joins");
    let profile = Profile::new("ken", None).expect("a name");
    b.engine.set_profile(profile).await.expect("tells");
    let at_a = a.engine.found(home()).await.expect("founds");
    let mut events = at_a.subscribe();
    let ticket = invite(&at_a, true).await;
    b.engine.accept(ticket).await.expect("is recorded");
    let named = wait_for(&mut events, |event| match event {
        TopicEvent::Profile { author } => author.name.clone(),
        _ => None,
    });
    assert_eq!(named.await, "ken");
}

#[tokio::test(start_paused = true)]
async fn a_post_that_overtakes_a_removal_is_not_sent_to_the_removed() {
    let hub = Hub::new();
    let ((a, at_a), (b, at_b)) = two(&hub).await;
    let mut events_b = at_b.subscribe();
    at_a.post("before").await.expect("posts");
    hears(&mut events_b, "before").await;

    // The session hears of a removal only once it is stored.
    a.book.set_fault(Some(StoreFault::DiskFull));
    let remove = Command::Remove {
        person: person(2),
        since: None,
    };
    let outcome = group(&at_a).command(remove).await;
    outcome.expect_err("the removal waits for the disk");
    let after = at_a.post("after").await.expect("posts").id;
    a.book.set_fault(None);

    stands(&at_b, Standing::Out).await;
    assert!(!b.store.ids(at_b.keys().id).contains(&after));
}

#[tokio::test(start_paused = true)]
async fn an_invited_person_talks_until_they_are_removed() {
    let hub = Hub::new();
    let ((a, at_a), (b, at_b)) = two(&hub).await;
    let mut events_a = at_a.subscribe();
    let mut events_b = at_b.subscribe();
    at_b.post("hello").await.expect("posts");
    hears(&mut events_a, "hello").await;
    at_a.post("welcome").await.expect("posts");
    hears(&mut events_b, "welcome").await;
    // What goes over the network says nothing to others.
    for request in hub.requests(a.id).into_iter().chain(hub.requests(b.id)) {
        if let Request::Broadcast(_, payload) | Request::BroadcastNeighbours(_, payload) = request {
            assert!(GossipFrame::decode(&payload).is_err());
        }
    }

    let members = members::members(&group(&at_a).roster().await.expect("there")).members;
    let shown = members
        .iter()
        .map(|member| (member.author.pubkey, member.role));
    let expected = [(person(1), Role::Owner), (person(2), Role::Member)];
    assert!(shown.eq(expected), "{members:?}");

    let remove = Command::Remove {
        person: person(2),
        since: None,
    };
    group(&at_a).command(remove).await.expect("removes");
    let went = wait_for(&mut events_a, |event| match event {
        TopicEvent::Member { author, change } => Some((author.pubkey, *change)),
        _ => None,
    });
    assert_eq!(went.await, (person(2), MemberChange::Went));
    stands(&at_b, Standing::Out).await;
    let refused = at_b.post("let me in").await;
    assert!(matches!(refused, Err(PostError::NotAMember)), "{refused:?}");

    // The new secret is for those who stayed.
    sleep(Duration::from_secs(11)).await;
    let secret = at_a.post("about ken").await.expect("posts");
    sleep(Duration::from_secs(60)).await;
    assert!(!b.store.ids(at_b.keys().id).contains(&secret.id));
    assert_eq!(at_b.peers().await.expect("it is there"), []);

    let log = members::log(&group(&at_a).roster().await.expect("there")).log;
    let removed = log.iter().find_map(|entry| match &entry.what {
        LogWhat::Removed { member } => Some((entry.by.clone(), member.clone())),
        _ => None,
    });
    let (by, whom) = removed.expect("it stands in the log");
    let key = |author: Option<AuthorView>| author.map(|author| author.pubkey);
    assert_eq!((key(by), key(whom)), (Some(person(1)), Some(person(2))));
}

#[tokio::test(start_paused = true)]
async fn posts_leave_and_come_back_with_who_wrote_them() {
    let hub = Hub::new();
    let ((_a, at_a), (_b, at_b)) = two(&hub).await;
    let mut events_a = at_a.subscribe();
    let mut events_b = at_b.subscribe();
    let name_admin = Command::NameAdmin(person(2));
    group(&at_a).command(name_admin).await.expect("names");
    let is_admin = |event: &TopicEvent| match event {
        TopicEvent::Member { change, .. } => (*change == MemberChange::Admin).then_some(()),
        _ => None,
    };
    wait_for(&mut events_b, is_admin).await;
    let log = members::log(&group(&at_a).roster().await.expect("there")).log;
    let named = log
        .iter()
        .rfind(|entry| matches!(entry.what, LogWhat::NamedAdmin { .. }));
    let named = named.expect("it stands in the log").id;

    let c = finding(&hub, 3, &[1, 2]);
    let ticket = invite(&at_b, false).await;
    let at_c = c.engine.accept(ticket).await.expect("is recorded");
    assert_eq!(group(&at_c).settled().await.expect("stored"), Standing::In);
    at_c.post("hello").await.expect("posts");
    hears(&mut events_a, "hello").await;

    // The owner undoes what the admin did, so the invite never was.
    let undo = Command::Remove {
        person: person(2),
        since: Some(named),
    };
    let is_changed = |event: &TopicEvent| (*event == TopicEvent::Resync).then_some(());
    group(&at_a).command(undo).await.expect("removes");
    wait_for(&mut events_a, is_changed).await;
    assert_eq!(at_a.read(9, None).await.expect("readable"), []);
    stands(&at_c, Standing::Out).await;

    let ticket = invite(&at_a, false).await;
    c.engine.accept(ticket).await.expect("is recorded");
    wait_for(&mut events_a, is_changed).await;
    let posts = at_a.read(9, None).await.expect("readable");
    let texts: Vec<&str> = posts.iter().map(|post| post.event.content()).collect();
    assert_eq!(texts, ["hello"]);
}

#[tokio::test(start_paused = true)]
async fn a_ticket_for_one_person_lets_one_in() {
    let hub = Hub::new();
    let a = finding(&hub, 1, &[]);
    let b = finding(&hub, 2, &[1]);
    let c = finding(&hub, 3, &[1]);
    let at_a = a.engine.found(home()).await.expect("founds");
    let ticket = invite(&at_a, true).await;
    let at_b = b.engine.accept(ticket.clone()).await.expect("is recorded");
    assert_eq!(group(&at_b).settled().await.expect("stored"), Standing::In);
    let at_c = c.engine.accept(ticket).await.expect("is recorded");
    let stands = group(&at_c).settled().await.expect("stored");
    assert_eq!(stands, Standing::InviteUsed);
    assert!(c.engine.leave(at_c.keys().id).await.expect("leaves"));
    assert_eq!(c.book.list_joined().await.expect("readable"), []);
    // Another member may have taken the `Join`.
    let id = at_c.keys().id;
    assert_eq!(roster(&c.engine, id).await.member_keys.len(), 1);
    let stopped = c.engine.stopped(id).await.expect("readable");
    assert_eq!(stopped, Some(Stopped::Out));
}

#[tokio::test(start_paused = true)]
async fn a_newcomer_waits_for_somebody_who_is_away() {
    let hub = Hub::new();
    let a = finding(&hub, 1, &[]);
    let b = finding(&hub, 2, &[1]);
    let at_a = a.engine.found(home()).await.expect("founds");
    let ticket = invite(&at_a, false).await;
    hub.set_reach(a.id, Reach::Dead);
    let at_b = b.engine.accept(ticket).await.expect("is recorded");
    let waiting = timeout(Duration::from_secs(120), group(&at_b).settled()).await;
    assert!(waiting.is_err(), "nobody can have let it in");
    let refused = at_b.post("is anybody there?").await;
    assert!(matches!(refused, Err(PostError::Waiting)), "{refused:?}");
    hub.set_reach(a.id, Reach::Open);
    stands(&at_b, Standing::In).await;
}

#[tokio::test(start_paused = true)]
async fn a_restart_finds_the_topic_with_its_members_and_posts() {
    let hub = Hub::new();
    let ((a, at_a), (b, at_b)) = two(&hub).await;
    let mut events = at_b.subscribe();
    at_a.post("before").await.expect("posts");
    hears(&mut events, "before").await;
    let ports = a.engine.inner.ports.clone();
    let id = at_a.keys().id;
    a.engine.shutdown().await;
    drop(at_a);

    let again = Engine::start(ports, Settings::default());
    again.join_recorded().await.expect("comes back");
    let at_a = again.topic(&id).expect("it is there");
    assert_eq!(at_a.read(9, None).await.expect("readable").len(), 1);
    assert_eq!(at_a.keys().name, home());
    // What is written while nobody is connected goes out later.
    at_a.post("after").await.expect("posts");
    hears(&mut events, "after").await;
    assert_eq!(b.engine.topics().len(), 1);
}

/// Only one of two others is there, who may not know that somebody was removed.
#[tokio::test(start_paused = true)]
async fn after_a_restart_posts_of_others_come_at_once_and_own_posts_wait() {
    let hub = Hub::new();
    let ((a, at_a), (b, at_b)) = two(&hub).await;
    let c = finding(&hub, 3, &[1, 2]);
    let ticket = invite(&at_a, false).await;
    let at_c = c.engine.accept(ticket).await.expect("is recorded");
    assert_eq!(group(&at_c).settled().await.expect("stored"), Standing::In);
    let mut events_b = at_b.subscribe();
    let mut events_c = at_c.subscribe();
    let ports = a.engine.inner.ports.clone();
    let id = at_a.keys().id;
    at_a.post("before").await.expect("posts");
    hears(&mut events_b, "before").await;
    hears(&mut events_c, "before").await;
    a.engine.shutdown().await;
    drop(at_a);
    hub.set_reach(c.id, Reach::Dead);
    at_b.post("missed").await.expect("posts");

    let again = Engine::start(ports, Settings::default());
    again.join_recorded().await.expect("comes back");
    let at_a = again.topic(&id).expect("it is there");
    let mut events_a = at_a.subscribe();
    let waiting = at_a.post("mine").await.expect("posts").id;
    wait_for(&mut events_a, joined).await;
    let since = Instant::now();
    hears(&mut events_a, "missed").await;
    assert!(since.elapsed() < Duration::from_secs(1));
    sleep(Duration::from_secs(3)).await;
    assert!(!b.store.ids(id).contains(&waiting));
    hears(&mut events_b, "mine").await;
    assert!(since.elapsed() < Duration::from_secs(8));
}

#[tokio::test(start_paused = true)]
async fn a_member_who_leaves_is_gone_for_the_others() {
    let hub = Hub::new();
    let ((_a, at_a), (b, at_b)) = two(&hub).await;
    let mut events = at_a.subscribe();
    let id = at_b.keys().id;
    assert!(b.engine.leave(id).await.expect("leaves"));
    let went = wait_for(&mut events, |event| match event {
        TopicEvent::Member { author, change } => Some((author.pubkey, *change)),
        _ => None,
    });
    assert_eq!(went.await, (person(2), MemberChange::Went));
    assert_eq!(b.book.list_joined().await.expect("readable"), []);
    until_heard(&b.engine, id).await;
}

#[tokio::test(start_paused = true)]
async fn a_topic_whose_record_was_lost_is_recorded_at_the_next_start() {
    let hub = Hub::new();
    let a = finding(&hub, 1, &[]);
    let at_a = a.engine.found(home()).await.expect("founds");
    let ports = a.engine.inner.ports.clone();
    let id = at_a.keys().id;
    a.engine.shutdown().await;
    // As if the process had ended between the two writes.
    assert!(a.book.leave(id).await.expect("written"));
    let again = Engine::start(ports, Settings::default());
    again.join_recorded().await.expect("comes back");
    assert!(again.topic(&id).is_some());
}

#[tokio::test(start_paused = true)]
async fn what_cannot_be_done_says_why_and_changes_nothing() {
    let hub = Hub::new();
    let ((_a, at_a), (b, at_b)) = two(&hub).await;
    let refused = |outcome| match outcome {
        Err(crate::engine::GroupError::Refused(refused)) => refused,
        other => panic!("{other:?}"),
    };
    let remove = |n| Command::Remove {
        person: person(n),
        since: None,
    };
    let by_b = group(&at_b);
    assert_eq!(refused(by_b.command(remove(1)).await), Refused::NotAnAdmin);
    let nobody = group(&at_a).command(remove(9)).await;
    assert_eq!(refused(nobody), Refused::NoSuchPerson);
    let ticket = invite(&at_a, false).await;
    let again = b.engine.accept(ticket).await;
    again.expect("who is in stays in");
    stands(&at_b, Standing::In).await;
    assert_eq!(
        roster(&b.engine, at_b.keys().id).await.state.members.len(),
        2
    );
    assert_eq!(group(&at_b).standing(), Standing::In);
}

#[tokio::test(start_paused = true)]
async fn a_topic_that_cannot_be_stored_is_not_founded() {
    let hub = Hub::new();
    let a = finding(&hub, 1, &[]);
    a.book.set_fault(Some(StoreFault::DiskFull));
    let founded = a.engine.found(home()).await.map(drop);
    let is_full = matches!(
        founded,
        Err(PrivateError::Group(crate::engine::GroupError::NotStored(
            StoreTrouble::DiskFull
        )))
    );
    assert!(is_full, "{founded:?}");
    a.book.set_fault(None);
    assert_eq!(a.engine.topics().len(), 0);
    assert_eq!(a.book.list_joined().await.expect("readable"), []);
}

#[tokio::test(start_paused = true)]
async fn listeners_hear_of_a_topic_once_and_only_when_the_book_has_it() {
    let hub = Hub::new();
    let a = finding(&hub, 1, &[]);
    let b = finding(&hub, 2, &[1]);
    let (mut news_a, mut news_b) = (a.engine.subscribe(), b.engine.subscribe());
    let joins = |news: &mut tokio::sync::broadcast::Receiver<NodeEvent>| {
        let heard = std::iter::from_fn(|| news.try_recv().ok());
        let joins = heard.filter(|news| news.event == TopicEvent::TopicJoined);
        joins.count()
    };

    a.book.set_fault(Some(StoreFault::DiskFull));
    a.engine.found(home()).await.map(drop).expect_err("is full");
    assert_eq!(joins(&mut news_a), 0);
    a.book.set_fault(None);
    let at_a = a.engine.found(home()).await.expect("founds");
    let ticket = invite(&at_a, false).await;
    assert_eq!(joins(&mut news_a), 1);

    b.book.set_fault(Some(StoreFault::DiskFull));
    let accepted = b.engine.accept(ticket.clone()).await;
    accepted.map(drop).expect_err("is full");
    assert_eq!(joins(&mut news_b), 0);
    b.book.set_fault(None);
    let at_b = b.engine.accept(ticket).await.expect("is recorded");
    assert_eq!(joins(&mut news_b), 1);
    stands(&at_b, Standing::In).await;
    assert_eq!(joins(&mut news_b), 0);
}

#[tokio::test(start_paused = true)]
async fn a_ticket_changes_nothing_in_a_topic_that_is_stored_but_not_running() {
    for is_recorded in [true, false] {
        let hub = Hub::new();
        let a = finding(&hub, 1, &[]);
        let at_a = a.engine.found(home()).await.expect("founds");
        let ticket = invite(&at_a, false).await;
        let ports = a.engine.inner.ports.clone();
        let id = at_a.keys().id;
        a.engine.shutdown().await;
        if !is_recorded {
            // As if the process had ended between the two writes.
            assert!(a.book.leave(id).await.expect("written"));
        }
        let before = a.book.groups().await.expect("readable");

        let again = Engine::start(ports, Settings::default());
        let at_a = again.accept(ticket).await.expect("it is in");
        assert_eq!(group(&at_a).standing(), Standing::In);
        assert_eq!(a.book.groups().await.expect("readable"), before);
        again.join_recorded().await.expect("comes back");
        assert_eq!(a.book.list_joined().await.expect("readable").len(), 1);
    }
}

#[tokio::test(start_paused = true)]
async fn leaving_keeps_the_keys_and_the_owner_key_can_still_be_moved() {
    let hub = Hub::new();
    let ((a, at_a), _b) = two(&hub).await;
    let id = at_a.keys().id;
    let preview = a.engine.leave_preview(&at_a).await.expect("a preview");
    let expected = crate::views::LeavePreview {
        is_owner: true,
        has_owner_key: true,
        is_last_admin: true,
        others: 1,
    };
    assert_eq!(preview, expected);

    assert!(a.engine.leave(id).await.expect("leaves"));
    let kept = roster(&a.engine, id).await;
    assert_eq!((kept.has_owner_key, kept.member_keys.len()), (true, 1));
    assert_eq!(kept.standing, Standing::Left);

    let forgotten = a.engine.forget_left_owner_key(id).await;
    forgotten.expect("forgets");
    assert_eq!(a.engine.stored_owner_key(id).await.expect("readable"), None);
}

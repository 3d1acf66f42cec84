//! Direct messages of people who seldom or never meet.

use kukuri_application::{
    client::mailbox::Needs,
    views::{Hold, Loss, MailboxPause, Standing, TalkView, TopicView},
};
use kukuri_domain::{AuthorId, EventId, TopicRef};
use rstest::rstest;
use tokio::time::sleep;

use crate::support::*;

async fn talk(from: &Person, to: AuthorId) -> TopicRef {
    TopicRef::from(&from.client().talk(to).await.expect("a talk").named())
}

/// The only talk of a person.
async fn show(person: &Person) -> (TopicView, TalkView) {
    let mut topics = person.client().topics().await.expect("listed");
    topics.retain(|topic| topic.talk.is_some());
    let [topic] = <[TopicView; 1]>::try_from(topics).expect("one talk");
    let talk = topic.talk.clone().expect("a talk");
    (topic, talk)
}

async fn is_open(person: &Person) -> bool {
    let (topic, talk) = show(person).await;
    topic.standing == Some(Standing::In) && talk.has_come == Some(true)
}

async fn say(person: &Person, text: &str) {
    person.say_in(&show(person).await.0.named(), text).await;
}

async fn texts(person: &Person) -> Vec<String> {
    person.texts_in(&show(person).await.0.named()).await
}

#[tokio::test(start_paused = true)]
async fn first_messages_get_their_dot_in_the_shared_topic() {
    let world = World::default();
    let [mut oma, mut jun] = world.family_using(&[ONE]).await;
    let ask = async |oma: &Person| {
        let talk = talk(oma, jun.author).await;
        let id = oma.say_in(talk.clone(), "are you there?").await;
        settle().await;
        assert!(oma.delivery_in(talk, id).await.is_in_mailbox);
    };
    world.sit(&mut oma, ask).await;
    let answer = async |jun: &Person| {
        let id = jun.say_in(talk(jun, oma.author).await, "in a moment").await;
        let needs = Needs {
            has_files: false,
            requires_receipt: false,
        };
        let (topic, _) = show(jun).await;
        let deposit = jun
            .client()
            .wait_for_deposit(&topic, || id, needs, 20 * SECOND);
        assert!(deposit.await.is_in_mailbox);
        let (topic, talk) = show(jun).await;
        let lines = Vec::from_iter(
            talk.lines
                .iter()
                .map(|line| (line.text.as_str(), line.is_in_mailbox)),
        );
        assert_eq!(lines, [("are you there?", false), ("in a moment", true)]);
        assert!(topic.mailbox.expect("a mailbox").relays[0].is_inherited);
    };
    world.sit(&mut jun, answer).await;
}

/// One person asks for a talk, and the other accepts, while they are never online together. Nobody writes.
async fn ask_and_accept(world: &World, asker: &mut Person, asked: &mut Person) {
    let ask = async |asker: &Person| talk(asker, asked.author).await;
    world.sit(asker, ask).await;
    let accept = async |asked: &Person| talk(asked, asker.author).await;
    world.sit(asked, accept).await;
}

/// The same with a first message of each. Returns that of the asker.
async fn ask_and_answer(world: &World, asker: &mut Person, asked: &mut Person) -> EventId {
    let ask = async |asker: &Person| asker.say_in(talk(asker, asked.author).await, "hello").await;
    let first = world.sit(asker, ask).await;
    let answer = async |asked: &Person| asked.say_in(talk(asked, asker.author).await, "hi").await;
    world.sit(asked, answer).await;
    first
}

/// Whether the mailbox of the only talk misses somebody, how many messages it lacks, and the dot of each of `posts`.
async fn show_marks(person: &Person, posts: [EventId; 2]) -> (bool, usize, [bool; 2]) {
    let (topic, _) = show(person).await;
    let mut dots = [false; 2];
    for (dot, id) in dots.iter_mut().zip(posts) {
        *dot = person.delivery_in(&topic.named(), id).await.is_in_mailbox;
    }
    let mailbox = topic.mailbox.expect("a mailbox");
    let missing = mailbox.missing.expect("a relay was read");
    (!missing.is_empty(), mailbox.unsent, dots)
}

#[tokio::test(start_paused = true)]
async fn an_answered_talk_has_its_dots_before_the_other_person_is_back() {
    let world = World::default();
    let [mut ken, mut oma] = world.family_using(&[ONE]).await;
    let first = ask_and_answer(&world, &mut ken, &mut oma).await;
    world.sit(&mut ken, show).await;

    // Ken's node has admitted Oma. She does not know that yet.
    world.start(&mut ken).await;
    settle().await;
    assert!(is_open(&ken).await);
    let second = ken.say_in(&show(&ken).await.0.named(), "lunch?").await;
    settle().await;
    let marks = async |ken: &Person| show_marks(ken, [first, second]).await;
    assert_eq!(marks(&ken).await, (false, 0, [true; 2]));
    ken.stop().await;
    assert_eq!(world.sit(&mut ken, marks).await, (false, 0, [true; 2]));
    world.sit(&mut oma, show).await;
    assert_eq!(world.sit(&mut oma, texts).await, ["hello", "hi", "lunch?"]);
}

#[tokio::test(start_paused = true)]
async fn both_people_are_told_that_they_need_not_meet_until_their_talk_has_opened() {
    let world = World::default();
    let [mut ken, mut oma] = world.family_using(&[ONE]).await;
    let opens = async |person: &Person| show(person).await.1.opens_by_mailbox;
    let ask = async |ken: &Person| talk(ken, oma.author).await;
    world.sit(&mut ken, ask).await;
    assert!(world.sit(&mut ken, opens).await);
    let accept = async |oma: &Person| talk(oma, ken.author).await;
    world.sit(&mut oma, accept).await;
    assert!(world.sit(&mut oma, opens).await);
    for person in [&mut ken, &mut oma] {
        assert!(world.sit(person, is_open).await);
        assert!(!world.sit(person, opens).await);
    }
}

#[tokio::test(start_paused = true)]
async fn a_talk_needs_a_meeting_if_the_other_person_does_not_use_the_shared_mailbox() {
    let world = World::default();
    let mut all: [Person; 2] = world.family().await;
    switch_on(&all[..1], &[ONE]).await;
    let [ken, oma] = &mut all;
    oma.stop().await;
    talk(ken, oma.author).await;
    settle().await;
    let (topic, view) = show(ken).await;
    let mailbox = topic.mailbox.expect("a mailbox");
    assert!(mailbox.is_on());
    assert_eq!((mailbox.pause, view.hold), (None, None));
    assert!(!view.opens_by_mailbox);
}

#[tokio::test(start_paused = true)]
async fn a_talk_needs_a_meeting_while_its_mailbox_is_paused() {
    let world = World::default();
    let [mut old, oma] = world.family_using(&[ONE]).await;
    world.start(&mut old).await;
    talk(&old, oma.author).await;
    settle().await;
    assert!(show(&old).await.1.opens_by_mailbox);
    let backup = world.back_up(&old).await;
    old.stop().await;

    let ken = world.restore(backup, WIPED).await;
    settle().await;
    let (topic, view) = show(&ken).await;
    assert!(topic.unopened_talk().is_some());
    let pause = topic.mailbox.expect("a mailbox").pause;
    assert_eq!((pause, view.hold), (Some(MailboxPause::Restored), None));
    assert!(!view.opens_by_mailbox);
}

/// What Oma does after she has answered, and before Ken has let her in.
#[derive(Debug, Clone, Copy)]
enum SecondThought {
    SwitchOff,
    LeaveTalk,
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_talk_has_no_dots_if_the_other_person_has_stopped_waiting(
    #[values(SecondThought::SwitchOff, SecondThought::LeaveTalk)] thought: SecondThought,
) {
    let world = World::default();
    let [mut ken, mut oma] = world.family_using(&[ONE]).await;
    let first = ask_and_answer(&world, &mut ken, &mut oma).await;
    let stop_waiting = async |oma: &Person| {
        let (client, topic) = (oma.client(), show(oma).await.0.named());
        match thought {
            SecondThought::SwitchOff => {
                let dropped = client.drop_mailbox_relays(&topic, Vec::new());
                dropped.await.expect("switched off");
            }
            SecondThought::LeaveTalk => drop(client.leave(&topic).await.expect("left")),
        }
    };
    world.sit(&mut oma, stop_waiting).await;

    // Her `Join` is still in the family's mailbox, so Ken's node admits her.
    world.start(&mut ken).await;
    settle().await;
    assert!(is_open(&ken).await);
    let second = ken.say_in(&show(&ken).await.0.named(), "lunch?").await;
    settle().await;
    // The first post keeps its dot, because it reached her through the family's mailbox.
    let (is_missing, _, dots) = show_marks(&ken, [first, second]).await;
    assert_eq!((is_missing, dots), (true, [true, false]));
}

#[tokio::test(start_paused = true)]
async fn a_waiting_device_that_nobody_may_let_in_erases_its_head() {
    let world = World::default();
    let [mut ken, mut oma] = world.family_using(&[ONE]).await;
    ask_and_accept(&world, &mut ken, &mut oma).await;
    let write = async |ken: &Person| ken.say_in(&show(ken).await.0.named(), "lunch?").await;
    let post = world.sit(&mut ken, write).await;
    let has_dot = async |ken: &Person| {
        let (topic, _) = show(ken).await;
        ken.delivery_in(&topic.named(), post).await.is_in_mailbox
    };
    assert!(world.sit(&mut ken, has_dot).await);

    // Without a shared topic, her device no longer knows Ken's, and reads none of his parcels.
    world.start_without_relays(&mut oma).await;
    oma.client().leave(home()).await.expect("left");
    oma.stop().await;
    assert!(!world.sit(&mut oma, is_open).await);
    assert!(!world.sit(&mut ken, has_dot).await);
}

#[tokio::test(start_paused = true)]
async fn a_post_with_a_dot_arrives_although_the_admission_has_left_the_shared_mailbox() {
    let world = World::default();
    let [mut ken, mut oma] = world.family_using(&[ONE]).await;
    ask_and_accept(&world, &mut ken, &mut oma).await;

    world.start(&mut ken).await;
    settle().await;
    let client = ken.client();
    let with_oma = show(&ken).await.0.named();
    let dropped = client.drop_mailbox_relays(home(), Vec::new());
    dropped.await.expect("switched off");
    let added = client.add_mailbox_relays(&with_oma, typed(&[ONE]));
    added.await.expect("added");
    let post = ken.say_in(&with_oma, "lunch?").await;
    settle().await;
    settle().await;
    assert!(ken.delivery_in(&with_oma, post).await.is_in_mailbox);
    ken.stop().await;
    assert_eq!(world.sit(&mut oma, texts).await, ["lunch?"]);
}

#[rstest]
#[case::daily(1, true, false)]
#[case::every_twenty_days(10, true, false)]
#[case::without_a_first_message(1, false, false)]
#[case::with_crossing_requests(1, true, true)]
#[tokio::test(start_paused = true)]
async fn two_people_who_never_meet_exchange_30_messages_each(
    #[case] days_apart: u32,
    #[case] has_first_message: bool,
    #[case] do_both_ask: bool,
) {
    let world = World::default();
    let mut people: [Person; 2] = world.family_using(&[ONE]).await;
    let authors = [people[1].author, people[0].author];
    let mut expected = Vec::new();
    for (person, other) in people.iter_mut().zip(authors) {
        if do_both_ask {
            world.start_without_relays(person).await;
            talk(person, other).await;
            person.stop().await;
        }
    }
    for round in 0..6 {
        for (number, (person, other)) in people.iter_mut().zip(authors).enumerate() {
            let count = match round {
                0 => usize::from(has_first_message),
                3 => 30 - usize::from(has_first_message),
                _ => 0,
            };
            let new = Vec::from_iter((0..count).map(|it| format!("{round} {number} {it}")));
            let write = async |person: &Person| {
                if round == 0 {
                    talk(person, other).await;
                }
                for text in &new {
                    say(person, text).await;
                }
                settle().await;
            };
            world.sit(person, write).await;
            expected.extend(new);
            pass_days(days_apart).await;
        }
    }
    for person in &mut people {
        assert_eq!(world.sit(person, texts).await, expected);
    }
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn without_a_common_relay_first_messages_travel_and_a_late_meeting_opens_it(
    #[values(16, 60)] day: u32,
) {
    let world = World::default();
    let mut all: [Person; 2] = world.family().await;
    switch_on(&all, &[ONE]).await;
    let [ken, oma] = &mut all;
    oma.stop().await;
    let with_oma = talk(ken, oma.author).await;
    ken.client()
        .drop_mailbox_relays(with_oma, Vec::new())
        .await
        .expect("switched off");
    say(ken, "hello").await;
    settle().await;
    ken.stop().await;
    let answer = async |oma: &Person| oma.say_in(talk(oma, ken.author).await, "hi").await;
    world.sit(oma, answer).await;
    let (_, view) = world.sit(ken, show).await;
    assert_eq!(
        (view.has_come, view.lines[0].text.as_str()),
        (Some(false), "hi")
    );

    pass_days(day).await;
    let (topic, view) = world.sit(oma, show).await;
    assert_eq!(
        (topic.standing, view.is_over, view.lines.len()),
        (Some(Standing::Waiting), false, 2)
    );
    world.start(ken).await;
    world.start(oma).await;
    for _ in 0..4 {
        settle().await;
    }
    for person in [&*ken, &*oma] {
        assert!(is_open(person).await);
        assert_eq!(texts(person).await, ["hello", "hi"]);
    }
}

#[tokio::test(start_paused = true)]
async fn the_join_of_a_removed_device_is_refused() {
    let world = World::default();
    let mut all: [Person; 2] = world.family().await;
    switch_on(&all, &[ONE]).await;
    let [ken, laptop] = &mut all;
    let backup = world.back_up(laptop).await;
    laptop.stop().await;
    talk(ken, laptop.author).await;
    settle().await;
    ken.stop().await;
    world
        .sit(laptop, async |thief| talk(thief, ken.author).await)
        .await;

    // Ken hears of the removal, and then finds the `Join` at the relay.
    world.start_without_relays(ken).await;
    let mut oma = world.restore(backup, Loss::default()).await;
    settle().await;
    settle().await;
    oma.stop().await;
    ken.stop().await;
    assert!(!world.sit(ken, is_open).await);
    assert!(!world.sit(laptop, is_open).await);
}

#[tokio::test(start_paused = true)]
async fn renewals_stay_hidden_after_a_no_and_after_90_days_both_are_told_to_ask_again() {
    let world = World::default();
    let [mut ken, mut oma, mut jun] = world.family_using(&[ONE]).await;
    let ask = async |ken: &Person| {
        talk(ken, oma.author).await;
        talk(ken, jun.author).await;
    };
    world.sit(&mut ken, ask).await;
    let decline = async |oma: &Person| {
        let id = oma.client().requests().await.expect("listed")[0].id;
        oma.client().decline_request(id).await.expect("declined");
    };
    world.sit(&mut oma, decline).await;
    let accept_and_leave = async |jun: &Person| {
        jun.client()
            .drop_mailbox_relays(home(), Vec::new())
            .await
            .expect("switched off");
        jun.client()
            .leave(talk(jun, ken.author).await)
            .await
            .expect("left");
        jun.client()
            .answer_mailbox(home(), true, Vec::new())
            .await
            .expect("accepted");
    };
    world.sit(&mut jun, accept_and_leave).await;
    let holds = async |ken: &Person| {
        let topics = ken.client().topics().await.expect("listed");
        Vec::from_iter(topics.into_iter().filter_map(|topic| topic.talk?.hold))
    };
    for _ in 0..5 {
        pass_days(15).await;
        assert_eq!(world.sit(&mut ken, holds).await, []);
        for person in [&mut oma, &mut jun] {
            let requests = world
                .sit(person, async |person| person.client().requests().await)
                .await;
            assert_eq!(requests.expect("listed"), []);
        }
    }
    pass_days(16).await;
    assert_eq!(world.sit(&mut ken, holds).await, [Hold::RequestEnded; 2]);
}

/// When the person who asks for a talk made the backup that they restore later.
#[derive(Debug, Clone, Copy, PartialEq)]
enum BackupMade {
    BeforeRequest,
    AfterRequest,
}

/// Ken asks Oma for a talk and writes "hello", she answers "hi", and he replaces his computer before the talk opens.
/// His new device meets only Jun, who passes the removal of the old one on. Returns Ken and Oma, whose nodes are stopped.
async fn answer_and_restore(world: &World, made: BackupMade, is_ken_lower: bool) -> [Person; 2] {
    let [mut jun, mut people @ ..]: [Person; 3] = world.family_using(&[ONE]).await;
    people.sort_by_key(|person| person.author);
    people.rotate_left(usize::from(!is_ken_lower));
    let [mut old, mut oma] = people;
    let back_up = async |ken: &Person| world.back_up(ken).await;
    let mut backup = world.sit(&mut old, back_up).await;
    ask_and_answer(world, &mut old, &mut oma).await;
    if made == BackupMade::AfterRequest {
        world.start_without_relays(&mut old).await;
        backup = back_up(&old).await;
        old.stop().await;
    }
    let mut ken = world.restore(backup, WIPED).await;
    world.sit(&mut jun, async |_| settle().await).await;
    ken.stop().await;
    [ken, oma]
}

/// Lets the nodes run in turns, so that they never meet.
async fn take_turns(world: &World, people: &mut [Person; 2]) {
    for _ in 0..3 {
        for person in people.iter_mut() {
            world.sit(person, async |_| {}).await;
        }
    }
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn an_answer_to_a_removed_device_has_a_warning_and_no_dot_and_moves_to_a_new_talk(
    #[values(true, false)] is_ken_lower: bool,
) {
    let world = World::default();
    let mut people = answer_and_restore(&world, BackupMade::BeforeRequest, is_ken_lower).await;
    let [ken, oma] = &mut people;
    let (_, view) = world.sit(oma, show).await;
    assert!(view.has_lost_device && view.is_over, "{view:?}");
    let lines = view.lines.iter();
    let lines = Vec::from_iter(lines.map(|line| (line.text.as_str(), line.is_in_mailbox)));
    assert_eq!(lines, [("hello", false), ("hi", false)]);

    ask_and_accept(&world, oma, ken).await;
    take_turns(&world, &mut people).await;
    for person in &mut people {
        assert_eq!(world.sit(person, texts).await, ["hi"]);
    }
    let [_, oma] = &mut people;
    assert_eq!(world.sit(oma, earlier_texts).await, ["hello"]);
}

/// The first messages that the only talk shows of those that it has replaced.
async fn earlier_texts(person: &Person) -> Vec<String> {
    let (_, view) = show(person).await;
    Vec::from_iter(view.earlier_lines.into_iter().map(|line| line.text))
}

#[rstest]
#[case::the_old_talk(true)]
#[case::the_new_talk(false)]
#[tokio::test(start_paused = true)]
async fn first_messages_outlast_a_restart_of_their_talk_until_the_user_erases(
    #[case] erases_old: bool,
) {
    let world = World::default();
    let mut people = answer_and_restore(&world, BackupMade::BeforeRequest, true).await;
    let [ken, oma] = &mut people;
    let ask_again = async |ken: &Person| ken.say_in(talk(ken, oma.author).await, "again").await;
    world.sit(ken, ask_again).await;
    let (old, view) = world.sit(oma, show).await;
    assert_eq!(view.lines[0].text, "hello");
    world
        .sit(oma, async |oma| talk(oma, ken.author).await)
        .await;
    take_turns(&world, &mut people).await;
    pass_days(100).await;

    let [_, oma] = &mut people;
    world.start(oma).await;
    settle().await;
    assert_eq!(texts(oma).await, ["hi", "again"]);
    assert_eq!(earlier_texts(oma).await, ["hello"]);
    let client = oma.client();
    let export = async || {
        let (topic, _) = show(oma).await;
        let export = oma
            .profile
            .exports
            .run(client, Some(TopicRef::from(&topic.named())))
            .await;
        export.expect("exported").texts("messages.jsonl")
    };
    assert_eq!(export().await, ["hello", "hi", "again"]);
    client.mute(view.with.pubkey).await.expect("muted");
    assert_eq!(earlier_texts(oma).await, [""; 0]);
    assert_eq!(export().await, ["hello", "hi", "again"]);

    assert!(oma.stores("hello"));
    if erases_old {
        client.erase_topic(&old.named()).await.expect("erased");
        assert_eq!(export().await, ["hi", "again"]);
    } else {
        let new = show(oma).await.0.named();
        client.leave(&new).await.expect("left");
        client.erase_topic(&new).await.expect("erased");
    }
    oma.stop().await;
    world.sit(oma, async |_| ()).await;
    assert!(!oma.stores("hello"));
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_restart_under_a_clock_that_is_behind_the_first_request_opens_once_the_clock_is_right(
    #[values(true, false)] is_ken_lower: bool,
    #[values(true, false)] oma_asks_too: bool,
    #[values(true, false)] asks_offline: bool,
) {
    let world = World::default();
    let mut people = answer_and_restore(&world, BackupMade::BeforeRequest, is_ken_lower).await;
    let [ken, oma] = &mut people;
    ken.clock.set_ahead_ms(-DAY_MS / 24);
    // His node runs only briefly, as for one command. It learns the relay's time before or after he asks.
    if asks_offline {
        world.start_without_relays(ken).await;
    } else {
        world.start(ken).await;
    }
    settle().await;
    ken.say_in(talk(ken, oma.author).await, "again").await;
    ken.stop().await;
    if asks_offline {
        world.start(ken).await;
        sleep(SECOND).await;
        ken.stop().await;
    }
    ken.clock.set_ahead_ms(0);
    let ken_author = ken.author;
    let ask = async |oma: &Person| talk(oma, ken_author).await;
    if oma_asks_too {
        world.sit(oma, ask).await;
    } else {
        world.sit(ken, async |_| {}).await;
        let list = async |oma: &Person| oma.client().requests().await.expect("listed");
        assert_eq!(world.sit(oma, list).await.len(), 1);
        world.sit(oma, ask).await;
    }
    take_turns(&world, &mut people).await;
    for person in &mut people {
        assert_eq!(world.sit(person, texts).await, ["again", "hi"]);
    }
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn a_restored_device_gives_up_its_unopened_talk_if_the_other_person_begins_a_new_one(
    #[values(true, false)] is_ken_lower: bool,
) {
    let world = World::default();
    let mut people = answer_and_restore(&world, BackupMade::AfterRequest, is_ken_lower).await;
    let [ken, oma] = &mut people;
    let restart = async |oma: &Person| {
        assert!(show(oma).await.1.has_lost_device);
        talk(oma, ken.author).await
    };
    world.sit(oma, restart).await;
    take_turns(&world, &mut people).await;
    for person in &mut people {
        assert_eq!(world.sit(person, texts).await, ["hello", "hi"]);
        assert_eq!(world.sit(person, earlier_texts).await, [""; 0]);
    }
}

#[tokio::test(start_paused = true)]
async fn the_warning_ends_and_the_talk_opens_when_the_restored_device_repeats_the_request() {
    let world = World::default();
    let [mut ken, mut oma] = answer_and_restore(&world, BackupMade::AfterRequest, true).await;
    assert!(world.sit(&mut oma, show).await.1.has_lost_device);
    pass_days(1).await;
    world.start(&mut ken).await;
    world.start(&mut oma).await;
    settle().await;
    talk(&ken, oma.author).await;
    pass_minutes(5).await;
    assert!(!show(&oma).await.1.is_over);
    for person in [&ken, &oma] {
        assert_eq!(texts(person).await, ["hello", "hi"]);
    }
}

#[rstest]
#[tokio::test(start_paused = true)]
async fn crossing_requests_give_one_talk_although_one_came_from_a_device_that_was_removed(
    #[values(true, false)] is_ken_lower: bool,
) {
    let world = World::default();
    let mut people: [Person; 2] = world.family().await;
    people.sort_by_key(|person| person.author);
    people.rotate_left(usize::from(!is_ken_lower));
    let [mut old, mut oma] = people;
    oma.stop().await;
    old.say_in(talk(&old, oma.author).await, "hello").await;
    settle().await;
    let backup = world.back_up(&old).await;
    old.stop().await;
    world.start(&mut oma).await;
    oma.say_in(talk(&oma, old.author).await, "hi").await;
    let ken = world.restore(backup, WIPED).await;
    pass_minutes(5).await;
    for person in [&ken, &oma] {
        assert_eq!(texts(person).await, ["hello", "hi"]);
    }
}

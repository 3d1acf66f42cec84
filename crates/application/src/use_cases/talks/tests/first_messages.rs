//! Two people write to each other before their talk opens. Cleo carries the events of the family.

use super::*;
use crate::{
    engine::{
        local::LocalEntries,
        unsent::{UnsentMessage, all_unsent},
    },
    views::{FirstLine, Hold},
};

/// Ann, Bob and Cleo, who owns the family.
async fn three(hub: &Hub) -> (Person, Person, Person) {
    let (ann, bob) = two(hub).await;
    let cleo = Person::new(hub, "Cleo", Some(&ann)).await;
    share_family(&cleo, &ann).await;
    cleo.let_in("family", &bob).await;
    sleep(SETTLE).await;
    (ann, bob, cleo)
}

fn shown(messages: &[FirstLine]) -> Vec<String> {
    let name = |message: &FirstLine| message.author.name.clone().expect("a name");
    let show = |message: &FirstLine| format!("{}: {}", name(message), message.text);
    messages.iter().map(show).collect()
}

impl Person {
    async fn write(&self, talk: &str, text: &str) -> kukuri_domain::EventId {
        sleep(Duration::from_secs(1)).await;
        let post = self.client.post(name(talk), text).await.expect("posted");
        assert_eq!(post.state.held_by, 0, "nobody has confirmed it");
        post.event.id()
    }

    async fn talk_view(&self, talk: &str) -> TalkView {
        let topic = self.client.topic(name(talk)).await.expect("joined");
        topic.talk.expect("a talk")
    }

    async fn messages(&self, talk: &str) -> Vec<String> {
        shown(&self.talk_view(talk).await.lines)
    }

    async fn unread(&self) -> u64 {
        self.client.unread().await.expect("counted").total
    }

    /// Hands over what was written, and stops.
    async fn go_away(self) -> FakeProfile {
        sleep(SETTLE).await;
        self.stop()
    }

    async fn come_back(profile: FakeProfile, hub: &Hub) -> Self {
        let person = Self::start(profile, hub, None).await;
        sleep(SETTLE).await;
        person
    }
}

/// Ann asks and writes two messages while Bob is away. She leaves, and he comes back.
async fn asked(hub: &Hub, ann: Person, bob: Person) -> (FakeProfile, Person) {
    let bobs = bob.client.author();
    let bob = bob.go_away().await;
    ann.client.talk(bobs).await.expect("asks");
    ann.write("@bob", "one").await;
    ann.write("@bob", "two").await;
    let ann = ann.go_away().await;
    (ann, Person::come_back(bob, hub).await)
}

async fn accept_request(person: &Person) {
    let accepted = person
        .client
        .accept_request(person.request().await.id, None);
    accepted.await.expect("accepted");
}

#[tokio::test(start_paused = true)]
async fn a_sync_counts_the_messages_of_a_talk_that_has_not_opened() {
    async fn count_undelivered(person: &Person, talk: &str) -> u64 {
        let views = person.client.sync(Some(name(talk).into()), 1_000).await;
        views.expect("synced").remove(0).undelivered
    }
    let hub = Hub::new();
    let (ann, bob, _cleo) = three(&hub).await;
    let (ann, bob) = asked(&hub, ann, bob).await;
    accept_request(&bob).await;
    assert_eq!(count_undelivered(&bob, "@ann").await, 0);
    bob.write("@ann", "three").await;
    assert_eq!(count_undelivered(&bob, "@ann").await, 1);

    bob.go_away().await;
    let ann = Person::come_back(ann, &hub).await;
    assert_eq!(count_undelivered(&ann, "@bob").await, 2);
}

#[tokio::test(start_paused = true)]
async fn an_export_has_the_first_messages_of_a_muted_person() {
    let hub = Hub::new();
    let (ann, bob, _cleo) = three(&hub).await;
    let anns = ann.client.author();
    let (_ann, bob) = asked(&hub, ann, bob).await;
    accept_request(&bob).await;
    bob.write("@ann", "three").await;
    bob.client.mute(anns).await.expect("muted");
    assert_eq!(bob.messages("@ann").await, ["Bob: three"]);

    let exports = &bob.profile.exports;
    let export = exports.run(&bob.client, Some(name("@ann").into())).await;
    let texts = export.expect("exported").texts("messages.jsonl");
    assert_eq!(texts, ["one", "two", "three"]);
}

#[tokio::test(start_paused = true)]
async fn two_who_never_meet_converse_and_later_have_each_message_once() {
    let hub = Hub::new();
    let (ann, bob, _cleo) = three(&hub).await;
    let (ann, bob) = asked(&hub, ann, bob).await;
    assert_eq!(shown(&bob.request().await.lines), ["Ann: one", "Ann: two"]);
    assert!(bob.talks().await.is_empty(), "no node accepts by itself");

    accept_request(&bob).await;
    assert_eq!(bob.unread().await, 2);
    let seen = bob.client.mark_lines_seen(name("@ann"), bob.client.now());
    seen.await.expect("marked");
    assert_eq!(bob.unread().await, 0);
    let typo = bob.write("@ann", "tree").await;
    let regretted = bob.write("@ann", "oops").await;
    sleep(SETTLE).await;
    let edited = bob.client.edit(name("@ann"), typo, "three").await;
    edited.expect("edited");
    let deleted = bob.client.delete(name("@ann"), regretted).await;
    deleted.expect("deleted");
    let bob = Person::come_back(bob.stop(), &hub).await;
    assert_eq!(
        bob.messages("@ann").await,
        ["Ann: one", "Ann: two", "Bob: three"]
    );
    let written_at = bob.talk_view("@ann").await.lines[2].at;
    let waiting: Vec<UnsentMessage> = all_unsent(bob.profile.store().as_ref())
        .await
        .expect("read");
    let bob = bob.go_away().await;

    let ann = Person::come_back(ann, &hub).await;
    assert_eq!(ann.messages("@bob").await, ["Bob: three"]);
    assert_eq!(ann.unread().await, 1);
    let bob = Person::come_back(bob, &hub).await;
    sleep(SETTLE).await;
    assert_eq!(bob.unread().await, 0, "he saw them as messages");

    // Bob's node crashed after the posts, and still has their entries.
    let keys = open_or_create_keys(bob.profile.vault.as_ref(), true).await;
    let identity = FakeIdentity::from_secret(&keys.expect("read").identity_secret);
    let bob = bob.stop();
    let local = LocalEntries::new(bob.store(), Arc::new(identity), bob.clock.clone());
    for message in &waiting {
        local.store_unsent(message).await.expect("stored");
    }
    let bob = Person::come_back(bob, &hub).await;
    for (person, talk) in [(&ann, "@bob"), (&bob, "@ann")] {
        assert_eq!(person.texts(talk).await, ["three", "two", "one"]);
        assert!(person.messages(talk).await.is_empty());
        let page = person.client.read(ReadQuery::newest(name(talk), 1)).await;
        assert_eq!(page.expect("read").posts[0].event.order().at(), written_at);
    }
    let waiting = all_unsent(bob.profile.store().as_ref()).await;
    assert!(waiting.expect("read").is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_forward_waits_in_an_accepted_talk_as_a_post_does() {
    let hub = Hub::new();
    let (ann, bob, _cleo) = three(&hub).await;
    let (ann, bob) = asked(&hub, ann, bob).await;
    accept_request(&bob).await;
    let client = &bob.client;
    let original = client.post(lobby(), "market at nine").await;
    let id = original.expect("posted").event.id();

    let forwarded = client.forward(lobby(), id, name("@ann"), None, false, false);
    forwarded.await.expect("it waits");
    let quoted = client.quote(lobby(), id, "see", Some(name("@ann").into()));
    let refusal = quoted.await.expect_err("a quote cannot wait");
    assert!(
        refusal
            .in_one_line()
            .contains("until this direct message opens")
    );
    assert_eq!(
        bob.messages("@ann").await,
        ["Ann: one", "Ann: two", "Bob: market at nine"]
    );

    sleep(SETTLE).await;
    let ann = Person::come_back(ann, &hub).await;
    sleep(SETTLE).await;
    assert_eq!(ann.texts("@bob").await, ["market at nine", "two", "one"]);
}

#[tokio::test(start_paused = true)]
async fn messages_of_both_are_renewed_with_the_request() {
    let hub = Hub::new();
    let (ann, bob, cleo) = three(&hub).await;
    let (ann, bob) = asked(&hub, ann, bob).await;
    accept_request(&bob).await;
    bob.write("@ann", "three").await;
    let bob = bob.go_away().await;
    let _cleo = cleo.after(&hub, 15).await;

    let ann = Person::come_back(ann, &hub).await;
    assert!(ann.messages("@bob").await.is_empty(), "his event has ended");
    ann.write("@bob", "four").await;
    let ann = ann.go_away().await;
    let bob = Person::come_back(bob, &hub).await;
    let all = ["Ann: one", "Ann: two", "Bob: three", "Ann: four"];
    assert_eq!(bob.messages("@ann").await, all);
    let bob = bob.go_away().await;
    let ann = Person::come_back(ann, &hub).await;
    assert_eq!(ann.messages("@bob").await, ["Bob: three"]);

    let bob = Person::come_back(bob, &hub).await;
    sleep(SETTLE).await;
    assert_eq!(bob.texts("@ann").await, ["four", "three", "two", "one"]);
}

#[tokio::test(start_paused = true)]
async fn beyond_the_limits_a_post_waits_and_an_answer_is_refused() {
    let hub = Hub::new();
    let (ann, bob, _cleo) = three(&hub).await;
    ann.talk(&bob).await;
    let regretted = ann.write("@bob", "oops").await;
    ann.write("@bob", &"あ".repeat(501)).await;
    for n in 2..=21 {
        ann.write("@bob", &n.to_string()).await;
    }
    let deleted = ann.client.delete(name("@bob"), regretted).await;
    deleted.expect("deleted");
    assert_eq!(ann.talk_view("@bob").await.hold, Some(Hold::OverLimit));
    let ann = ann.go_away().await;
    let messages = bob.request().await.lines;
    assert_eq!((messages.len(), messages[0].is_cut), (20, true));
    assert_eq!(messages[19].text, "20");

    accept_request(&bob).await;
    let refusal = async |text: &str| {
        let posted = bob.client.post(name("@ann"), text).await;
        posted.err().map(|failure| failure.code)
    };
    assert_eq!(refusal(&"a".repeat(501)).await, Some(Code::Refused));
    for _ in 0..20 {
        assert_eq!(refusal("same").await, None);
    }
    assert_eq!(refusal("same").await, Some(Code::Refused));
    let _ann = Person::come_back(ann, &hub).await;
    sleep(SETTLE).await;
    let page = bob.client.read(ReadQuery::newest(name("@ann"), 99)).await;
    let mut posts = page.expect("read").posts;
    posts.retain(|post| post.deleted_at.is_none());
    assert_eq!(posts.len(), 21 + 20);
    assert!(bob.messages("@ann").await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn second_devices_show_the_messages_of_both_and_notify() {
    let hub = Hub::new();
    let (ann, bob, cleo) = three(&hub).await;
    let anns_phone = ann.pair(&hub, &cleo).await;
    let bobs_phone = bob.pair(&hub, &cleo).await;
    for device in [&bob, &bobs_phone] {
        device.connect(&hub, &[&ann, &anns_phone], false);
    }
    ann.talk(&bob).await;
    ann.write("@bob", "one").await;
    sleep(SETTLE).await;
    let mut alerts = anns_phone.client.alerts().await.expect("it runs");
    accept_request(&bob).await;
    bob.write("@ann", "two").await;
    let notice = tokio::time::timeout(SETTLE, async {
        loop {
            if let Alert::Notice(notice) = alerts.next().await.expect("it runs") {
                return notice;
            }
        }
    });
    assert_eq!(
        notice.await.expect("it notifies").text.as_deref(),
        Some("two")
    );
    sleep(SETTLE).await;
    assert_eq!(anns_phone.messages("@bob").await, ["Bob: two"]);
    assert_eq!(
        shown(&bobs_phone.request().await.lines),
        ["Ann: one", "Bob: two"]
    );

    for device in [&bob, &bobs_phone] {
        device.connect(&hub, &[&ann, &anns_phone], true);
    }
    sleep(3 * SETTLE).await;
    for (device, talk) in [(&anns_phone, "@bob"), (&bobs_phone, "@ann")] {
        assert_eq!(device.texts(talk).await, ["two", "one"]);
        assert!(device.messages(talk).await.is_empty());
    }
}

#[tokio::test(start_paused = true)]
async fn messages_wait_while_the_own_lost_device_may_still_read() {
    let hub = Hub::new();
    let (ann, bob, cleo) = three(&hub).await;
    let stolen = ann.pair(&hub, &cleo).await;
    let peer = stolen.client.peer_id();
    drop(stolen);
    // No member hears of the removal.
    ann.connect(&hub, &[&bob, &cleo], false);
    let removed = ann.client.remove_device(peer, Loss::default()).await;
    removed.expect("removed");
    ann.talk(&bob).await;
    let family = ann.client.topic(name("family")).await.expect("joined").id;
    let seals = async || {
        let events = ann.profile.store().newest(family, 100, None).await;
        let events = events.expect("read").into_iter();
        events
            .filter(|it| it.event.kind() == INVITATION_KIND)
            .count()
    };
    let requests = seals().await;
    ann.write("@bob", "one").await;
    sleep(SETTLE).await;
    assert_eq!(ann.talk_view("@bob").await.hold, Some(Hold::LostDevice));
    assert_eq!(seals().await, requests);

    ann.connect(&hub, &[&bob, &cleo], true);
    sleep(3 * SETTLE).await;
    // The family is young, so its line names everybody.
    assert_eq!(ann.talk_view("@bob").await.hold, Some(Hold::LostDevice));
    let own = ann.client.own_devices().await.expect("listed");
    let mut lines = own.checklist.lines.into_iter();
    let code = lines.find_map(|line| line.all_clear).expect("a code");
    let cleared = ann.client.give_all_clear(name("family"), &code).await;
    cleared.expect("it is the code of the line");
    let revoked = cleo.client.revoke(name("family"), None, None).await;
    revoked.expect("revoked");
    sleep(3 * SETTLE).await;
    assert_eq!(ann.talk_view("@bob").await.hold, None);
    assert_eq!(shown(&bob.request().await.lines), ["Ann: one"]);
}

#[tokio::test(start_paused = true)]
async fn messages_wait_while_the_others_lost_device_is_still_in_a_shared_topic() {
    let hub = Hub::new();
    let (ann, bob, cleo) = three(&hub).await;
    let founded = ann.client.create_private(name("den")).await;
    founded.expect("founded");
    ann.let_in("den", &bob).await;
    let stolen = bob.pair(&hub, &cleo).await;
    // Cleo carries the removal in the family, and is not in the den.
    ann.connect(&hub, &[&bob, &stolen], false);
    let peer = stolen.client.peer_id();
    let removed = bob.client.remove_device(peer, Loss::default()).await;
    removed.expect("removed");
    sleep(SETTLE).await;
    ann.talk(&bob).await;
    ann.write("@bob", "one").await;
    sleep(SETTLE).await;
    assert_eq!(ann.talk_view("@bob").await.hold, Some(Hold::LostDevice));
    assert_eq!(bob.request().await.lines, []);

    ann.connect(&hub, &[&bob], true);
    sleep(3 * SETTLE).await;
    assert_eq!(ann.talk_view("@bob").await.hold, None);
    assert_eq!(shown(&bob.request().await.lines), ["Ann: one"]);
}

#[tokio::test(start_paused = true)]
async fn messages_wait_after_a_received_request_has_ended() {
    let hub = Hub::new();
    let (ann, bob, cleo) = three(&hub).await;
    ann.talk(&bob).await;
    ann.write("@bob", "one").await;
    sleep(SETTLE).await;
    assert_eq!(ann.talk_view("@bob").await.hold, None);
    drop((bob, cleo));
    let ann = ann.after(&hub, 15).await;
    assert_eq!(ann.talk_view("@bob").await.hold, None);
    let ann = ann.after(&hub, 90).await;
    assert_eq!(ann.talk_view("@bob").await.hold, Some(Hold::RequestEnded));
}

#[tokio::test(start_paused = true)]
async fn messages_wait_while_the_other_is_out_of_a_shared_topic() {
    let hub = Hub::new();
    let (ann, bob, _cleo) = three(&hub).await;
    ann.client
        .create_private(name("den"))
        .await
        .expect("founded");
    ann.let_in("den", &bob).await;
    let removed = ann
        .client
        .remove_member(name("den"), bob.client.author(), None)
        .await;
    removed.expect("removed");
    ann.talk(&bob).await;
    ann.write("@bob", "one").await;
    sleep(SETTLE).await;
    assert_eq!(ann.talk_view("@bob").await.hold, Some(Hold::Removed));
    assert_eq!(bob.request().await.lines, []);
}

#[tokio::test(start_paused = true)]
async fn a_request_to_begin_anew_shows_no_message() {
    let hub = Hub::new();
    let (ann, bob, _cleo) = three(&hub).await;
    begin_talk(&ann, &bob).await;
    ann.client.leave(name("@bob")).await.expect("left");
    sleep(SETTLE).await;
    let talk = ann.talk(&bob).await;
    ann.client
        .post(&talk.name, "it is me")
        .await
        .expect("posted");
    sleep(SETTLE).await;
    let request = bob.request().await;
    assert!(request.anew_words.is_some());
    assert_eq!((request.message, request.lines), (None, Vec::new()));
    assert!(bob.messages("@ann").await.is_empty());
}

#[tokio::test(start_paused = true)]
async fn leaving_a_talk_that_has_not_opened_deletes_its_messages() {
    let hub = Hub::new();
    let (ann, bob, _cleo) = three(&hub).await;
    let (_ann, bob) = asked(&hub, ann, bob).await;
    accept_request(&bob).await;
    bob.write("@ann", "three").await;
    bob.client.leave(name("@ann")).await.expect("left");
    sleep(SETTLE).await;
    let waiting = all_unsent(bob.profile.store().as_ref()).await;
    assert!(waiting.expect("read").is_empty());
}

#[tokio::test(start_paused = true)]
#[ignore = "slow: cargo xtask test slow"]
async fn slow_a_restart_does_not_send_the_same_messages_again() {
    let hub = Hub::new();
    let (ann, bob, _cleo) = three(&hub).await;
    let family = ann.client.topic(name("family")).await.expect("joined").id;
    let (ann, bob) = asked(&hub, ann, bob).await;
    let bob = bob.go_away().await;
    let store = ann.store();
    let events = async || store.count(family).await.expect("counted");

    let ann = Person::come_back(ann, &hub).await;
    let before = events().await;
    let ann = ann.after(&hub, 1).await;
    assert_eq!(events().await, before);

    ann.write("@bob", "three").await;
    ann.go_away().await;
    assert_eq!(events().await, before + 1);
    let bob = Person::come_back(bob, &hub).await;
    assert_eq!(bob.request().await.lines.len(), 3);
}

//! What a theft and a move add to posts, warnings and requests.

use kukuri_application::views::{
    FoundedView, InvitedView, MoveOfferView, MoveState, ReplacedView, ReplacesView,
    SentRequestView, UnconfirmedMessage,
};

use super::*;
use crate::language::in_japanese;

fn named(key: u8, name: &str) -> AuthorView {
    AuthorView {
        pubkey: AuthorId([key; 32]),
        name: Some(name.to_owned()),
    }
}

#[test]
fn a_doubtful_post_has_its_mark_and_a_name_in_place_of_you() {
    let post = PostView {
        is_doubtful: true,
        author: named(1, "mika"),
        ..post(1, "send money", NOW)
    };
    let shown = render(0).post(&post, Some(DeliveryView::default()), 80);
    let (first, mark) = shown.split_once('\n').expect("two lines");
    assert_eq!(first, "09:13  mika      send money");
    assert!(mark.contains("may be the thief's"), "{shown}");
    let edited = in_japanese(|| render(0).edited_since(&post, 80));
    assert!(
        edited.contains("mika") && edited.contains("盗んだ人"),
        "{edited}"
    );
}

#[test]
fn a_member_who_waits_to_be_let_in_is_not_sent_for_an_invite() {
    let mut topic = topic();
    assert_eq!(follower_warning(&topic, true), None);
    topic.replaced = Some(Box::new(ReplacedView {
        by: named(2, "mika"),
        new_topic: None,
        new_topic_id: None,
        has_moved: false,
        waits_for: Some("lobby-2".parse().expect("a name")),
    }));
    for runs_program in [true, false] {
        let shown = follower_warning(&topic, runs_program).expect("a warning");
        assert!(shown.contains("#lobby-2, and wait") && !shown.contains("Ask for"));
        assert!(shown.ends_with("kukuri topic move lobby --stay"), "{shown}");
        assert_eq!(shown.contains("The program"), runs_program);
    }
}

#[test]
fn a_move_names_who_lacks_each_message() {
    let TopicView { name, id, .. } = topic();
    let mut offer = MoveOfferView {
        topic: name.clone(),
        topic_id: id,
        old_topic: name,
        old_topic_id: id,
        by: named(2, "mika"),
        words: None,
        unconfirmed: Vec::new(),
        messages: Vec::new(),
    };
    assert_eq!(crate::render::moves::left_behind(&offer), None);
    offer.messages.push(UnconfirmedMessage {
        unnamed: 3,
        expires_at: None,
        id: EventId([0xab; 32]),
        text: "dinner at six".to_owned(),
        lacking: vec![named(3, "ken"), named(4, "baba")],
        is_confirmed_by_any: true,
    });
    let listed = "first:\n  abababab  dinner at six  (not confirmed by ken, baba and 3 more)\n";
    assert!(
        move_offer(&offer).contains(listed),
        "{}",
        move_offer(&offer)
    );
}

#[test]
fn the_warning_of_missing_messages_stands_where_the_new_ones_begin() {
    let mut topic = topic();
    topic.replaces = Some(Box::new(ReplacesView {
        topic: topic.name.clone(),
        topic_id: topic.id,
        state: MoveState::Moved,
        missing_since: Some(NOW),
    }));
    let mut posts = [post(2, "old", NOW), post(2, "new", NOW)];
    posts[0].earlier_topic_id = Some(topic.id);
    let warning = "earlier messages from 2026-11-21 on may be missing".to_owned();
    let gap = |posts: &[PostView], limit| render(0).gap_in(&topic, posts, limit);
    assert_eq!(gap(&posts, 2), Some((1, warning.clone())));
    assert_eq!(gap(&posts[1..], 2), Some((0, warning)));
    assert_eq!(gap(&posts[1..], 1), None);
}

#[test]
fn an_invite_that_waits_for_a_safe_topic_is_neither_sent_nor_failed() {
    let topic = topic();
    let sent = SentRequestView {
        to: named(3, "ken"),
        topic: topic.name.clone(),
        topic_id: topic.id,
        is_talk: false,
        through: Vec::new(),
        is_undelivered: true,
        waits_for_safe_topic: true,
    };
    let status = not_delivered(&sent);
    assert!(status.contains("leaves by itself") && !status.contains("not delivered"));
    let invited = vec![InvitedView {
        author: sent.to.clone(),
        is_here: false,
    }];
    let answer = render(0).founded(&FoundedView { topic, invited }, &[sent]);
    assert!(
        answer.ends_with(&status) && !answer.contains("not reached"),
        "{answer}"
    );
}

//! Which people have an own event, and the words for it.
//!
//! Must never say that somebody has an event that was only sent, or that only the user's devices hold.

use kukuri_application::{
    ports::PostState,
    views::{DeliveryView, MailboxFiles, Reach},
};
use kukuri_domain::{EventId, SignedEvent, TopicRef};
use kukuri_node::Client;

use crate::{language::say, render::with_doubt};

/// How far an own event has come, in devices and in people.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Delivery {
    /// The peers that it was sent to, and those that hold it.
    pub state: PostState,
    /// The people who have it.
    pub people: DeliveryView,
    /// Whether this device uses a mailbox in the event's topic.
    pub has_mailbox: bool,
}

impl Delivery {
    /// Asks the node which people hold an event, and whether it is in the mailbox.
    pub async fn of(
        client: &Client,
        topic: impl Into<TopicRef>,
        id: EventId,
        state: PostState,
        has_mailbox: bool,
    ) -> Self {
        let is_held = state.held_by > 0;
        let mut people = DeliveryView::public(is_held);
        if is_held || has_mailbox {
            // The event is stored, so a failure must not end the command. Only devices are counted then.
            let counted = client.receipts(topic, id).await.ok();
            people = counted.and_then(|it| it.delivery).unwrap_or(people);
        }
        Self {
            state,
            people,
            has_mailbox,
        }
    }

    /// Whether it can arrive without this device: another one holds it, or it is in the mailbox.
    pub fn is_handed_over(self) -> bool {
        self.state.held_by > 0 || self.people.is_in_mailbox
    }

    /// The answer of a command that has sent the event.
    pub fn sentence(self) -> String {
        let state = say!("stored here", "保存済み");
        match (self.people.reach, self.state.held_by, self.state.sent_to) {
            (Reach::Somebody, ..) if self.people.is_in_mailbox => {
                format!("{} · {}", mark(self.people), in_the_mailbox())
            }
            (Reach::Somebody | Reach::Everybody, ..) => mark(self.people),
            (Reach::Waiting, ..) if self.people.is_in_mailbox => mark(self.people),
            (Reach::Waiting, ..) if self.people.is_on_own_device => say!(
                "{state}; so far only another device of yours has confirmed it",
                "{state}。今のところ、受け取りを確認したのは自分の別のデバイスだけです",
                state = state
            ),
            (Reach::Waiting, 0, 0) if self.has_mailbox => say!(
                "{state}; kukuri must run until the mailbox or another member has it",
                "{state}。メールボックスかほかのメンバーに届くまで、kukuri を動かしておく必要があります",
                state = state
            ),
            (Reach::Waiting, 0, 0) => say!(
                "{state}; it will be sent when another member is online",
                "{state}。ほかのメンバーがオンラインになると送られます",
                state = state
            ),
            (Reach::Waiting, ..) => say!(
                "{state}; nobody has confirmed it yet",
                "{state}。受け取りの確認はまだありません",
                state = state
            ),
        }
    }
}

/// Returns the mark beside an own post, such as "stored here · 3 of 4 have it".
pub fn mark(delivery: DeliveryView) -> String {
    let who = match (delivery.reach, delivery.confirmed.zip(delivery.people)) {
        (Reach::Waiting, _) if delivery.is_in_mailbox => in_the_mailbox(),
        (Reach::Waiting, _) if delivery.is_on_own_device => {
            say!("your other device has it", "自分の別のデバイスに届きました")
        }
        (Reach::Waiting, _) => return say!("stored here", "保存済み"),
        (Reach::Somebody, None) => say!("somebody has it", "誰かに届きました"),
        (Reach::Somebody, Some((1, people))) => say!(
            "1 of {people} has it",
            "{people} 人中 1 人に届きました",
            people = people
        ),
        (Reach::Somebody, Some((n, people))) => {
            say!(
                "{n} of {people} have it",
                "{people} 人中 {n} 人に届きました",
                n = n,
                people = people
            )
        }
        (Reach::Everybody, _) => say!("everybody has it", "全員に届きました"),
    };
    let who = with_doubt(who, delivery.files_unconfirmed_since);
    format!("{} · {who}", say!("stored here", "保存済み"))
}

/// The [`mark`] of a post. Its files reach the mailbox later than the post, or not at all.
pub fn mark_of_post(post: &SignedEvent, delivery: DeliveryView) -> String {
    let mark = mark(delivery);
    match delivery.files {
        _ if !is_only_in_mailbox(delivery) || post.files().is_empty() => mark,
        Some(MailboxFiles::InMailbox) => mark,
        Some(MailboxFiles::Uploading) => say!(
            "uploading; keep kukuri running for the files",
            "アップロード中。ファイルを届けるには kukuri を起動したままにしてください"
        ),
        _ => say!(
            "{mark}; keep kukuri running for the files",
            "{mark}。ファイルを届けるには kukuri を起動したままにしてください",
            mark = mark
        ),
    }
}

/// Whether an event is in the mailbox, and no other person has confirmed it.
pub fn is_only_in_mailbox(delivery: DeliveryView) -> bool {
    delivery.is_in_mailbox && delivery.reach == Reach::Waiting
}

/// Returns the mark of an event that is in the mailbox.
pub fn in_the_mailbox() -> String {
    say!("in the mailbox", "メールボックスに入りました")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_mailbox_is_named_on_evidence_and_until_everybody_has_it() {
        for (confirmed, is_in_mailbox, expected) in [
            (
                0,
                false,
                "; kukuri must run until the mailbox or another member has it",
            ),
            (0, true, " · in the mailbox"),
            (1, false, " · 1 of 2 has it"),
            (1, true, " · 1 of 2 has it · in the mailbox"),
            (2, true, " · everybody has it"),
        ] {
            let delivery = Delivery {
                state: PostState::default(),
                people: DeliveryView {
                    is_in_mailbox,
                    ..DeliveryView::private(confirmed, 2)
                },
                has_mailbox: true,
            };
            assert_eq!(delivery.sentence(), format!("stored here{expected}"));
        }
    }

    #[test]
    fn only_people_who_confirmed_have_it() {
        let public = DeliveryView::public;
        let private = DeliveryView::private;
        for (sent_to, held_by, people, expected) in [
            (
                0,
                0,
                public(false),
                "; it will be sent when another member is online",
            ),
            (2, 0, private(0, 4), "; nobody has confirmed it yet"),
            (
                1,
                1,
                DeliveryView {
                    is_on_own_device: true,
                    ..private(0, 1)
                },
                "; so far only another device of yours has confirmed it",
            ),
            (1, 1, private(0, 1), "; nobody has confirmed it yet"),
            (5, 5, public(true), " · somebody has it"),
            (2, 2, private(1, 4), " · 1 of 4 has it"),
            (4, 5, private(3, 4), " · 3 of 4 have it"),
            (0, 1, private(1, 1), " · everybody has it"),
        ] {
            let state = PostState { sent_to, held_by };
            let delivery = Delivery {
                state,
                people,
                has_mailbox: false,
            };
            assert_eq!(delivery.sentence(), format!("stored here{expected}"));
        }
    }

    #[test]
    fn an_old_claim_says_since_when_it_is_unconfirmed() {
        let delivery = DeliveryView {
            // The middle of June 2026, in every time zone.
            files_unconfirmed_since: Some(kukuri_domain::UnixMs(1_781_524_800_000)),
            ..DeliveryView::private(2, 2)
        };
        let said = mark(delivery);
        let expected = "stored here · everybody has it (not confirmed since 2026-06-1";
        assert!(said.starts_with(expected), "{said}");
    }
}

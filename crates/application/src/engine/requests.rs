//! Requests: invites that are sealed for one person, and travel through a shared topic. One invites to a talk (a direct
//! message) or to another private topic.
//!
//! `taking` finds the requests for the user among a topic's events, and `sent` stores those that the user has sent.
//! This file has the pure rules that decide which received requests are kept and shown. `use_cases::talks` acts on
//! them, and explains the whole exchange.
//!
//! Must never let made-up identities fill the inbox, nor tell anybody that their request was declined.

mod sent;
mod taking;

use kukuri_domain::{
    AuthorId, EventId, TopicId, TopicName, UnixMs,
    limits::{INVITATION_MS, INVITATIONS_MAX, INVITATIONS_OF_ONE_MAX, STRANGERS_PER_DAY_MAX},
    roster::InviteKey,
    topic::GroupId,
};
use serde::{Deserialize, Serialize};

use crate::engine::talks::Talk;

pub(crate) use sent::{Attempt, INVITED, SentRequest, all_sent};
pub(super) use taking::Taken;
pub(crate) use taking::all_received;

pub(crate) const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

/// The time for which a declined request hides further ones of its sender.
pub(crate) const DECLINED_MS: u64 = 30 * DAY_MS;

/// The time for which a sender renews a request.
const RESENT_MS: u64 = 90 * DAY_MS;

/// An invite to a private topic that somebody sent to this person alone.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ReceivedRequest {
    /// The event that has the ticket.
    pub(crate) id: EventId,
    /// The topic through which it came.
    pub(crate) through: TopicId,
    /// The sender.
    pub(crate) by: AuthorId,
    /// The statement that founded the private topic.
    pub(crate) group: EventId,
    /// The name under which that was founded.
    pub(crate) name: TopicName,
    /// The title that the invite claims for it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) title: Option<String>,
    /// When it came, by the clock of this node.
    pub(crate) at: UnixMs,
    /// When it ends.
    pub(crate) until: UnixMs,
    /// Whether the sender is no stranger: the request came through a private topic, or the user has replied to them or
    /// has a talk with them.
    pub(crate) is_known: bool,
    /// The user's answer.
    #[serde(default)]
    pub(crate) answer: Option<Answer>,
    /// The public key of its ticket. `None` in the entries of earlier releases.
    #[serde(default)]
    pub(crate) invite: Option<InviteKey>,
}

/// The user's answer to a request.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Answer {
    /// The user joined, or the node found that the request needs no answer.
    Accepted,
    /// The user declined at this time.
    Declined(UnixMs),
}

impl ReceivedRequest {
    /// Whether it invites to a talk.
    pub(crate) fn is_talk(&self) -> bool {
        self.name.invited_to_talk().is_some()
    }

    /// Whether it waits for an answer.
    pub(crate) fn is_open(&self, now: UnixMs) -> bool {
        self.answer.is_none() && self.until > now
    }

    /// The private topic to which it invites.
    pub(crate) fn topic(&self) -> TopicId {
        GroupId(self.group.0).local_id()
    }

    /// When it was sent, by the sender's clock, in whole seconds.
    pub(crate) fn sent_at(&self) -> UnixMs {
        UnixMs(self.until.0.saturating_sub(INVITATION_MS))
    }

    /// The time until which its entry is kept. An answer outlasts the ticket, because it decides what happens to the
    /// sender's renewals and further requests.
    pub(crate) fn matters_until(&self) -> UnixMs {
        let (since, for_ms) = match self.answer {
            Some(Answer::Declined(at)) if self.is_talk() => (at, RESENT_MS),
            Some(Answer::Declined(at)) => (at, DECLINED_MS),
            Some(Answer::Accepted) if self.is_talk() => (self.sent_at(), RESENT_MS),
            _ => return self.until,
        };
        UnixMs(since.0.saturating_add(for_ms)).max(self.until)
    }

    /// Whether it asks to replace a talk: `talks` has another one with its sender, and not this one.
    pub(crate) fn begins_anew(&self, talks: &[Talk]) -> bool {
        let theirs = || talks.iter().filter(|talk| talk.person == self.by);
        let topic = self.topic();
        self.is_talk() && theirs().next().is_some() && theirs().all(|talk| talk.topic != topic)
    }

    /// Whether it asked to replace a talk, and was declined. A thief may have sent it, so it cannot be accepted later,
    /// and does not hide the person's other requests.
    fn is_disowned(&self, talks: &[Talk]) -> bool {
        matches!(self.answer, Some(Answer::Declined(_))) && self.begins_anew(talks)
    }

    /// The time when it was declined, if that is less than [`DECLINED_MS`] ago.
    pub(crate) fn declined_at(&self, now: UnixMs) -> Option<UnixMs> {
        match self.answer {
            Some(Answer::Declined(at)) if at.0.saturating_add(DECLINED_MS) > now.0 => Some(at),
            _ => None,
        }
    }

    /// Whether the user has refused contact with `person` by declining this request for a talk. That does not hold if
    /// the two have a talk: then the user has changed their mind, or declined because a thief may have asked.
    pub(crate) fn refuses(&self, person: AuthorId, talks: &[Talk], now: UnixMs) -> bool {
        self.by == person
            && self.is_talk()
            && self.declined_at(now).is_some()
            && talks.iter().all(|talk| talk.person != person)
    }

    /// Whether it was declined, and so hides another request of its sender.
    ///
    /// A declined talk hides all their requests. A declined invite to a topic hides only further invites: somebody who
    /// does not join her mother's club still wants her messages.
    fn hides(&self, other: &Self, talks: &[Talk], now: UnixMs) -> bool {
        let is_alike = self.group == other.group || !(self.is_talk() || other.is_talk());
        self.refuses(other.by, talks, now)
            || (self.by == other.by && is_alike && self.declined_at(now).is_some())
    }

    /// Whether this stored request is hidden because the user declined another of its sender. It may have been stored
    /// before that, or before this device heard of it from another device. A declined invite to a topic hides only the
    /// requests that came after it was declined.
    pub(crate) fn is_hidden(&self, all: &[Self], talks: &[Talk], now: UnixMs) -> bool {
        all.iter().any(|no| {
            no.hides(self, talks, now) && (no.is_talk() || no.declined_at(now) < Some(self.at))
        })
    }
}

/// Returns a person's newest request for a talk, answered or not. It replaces their earlier ones.
pub(crate) fn newest_request<'a>(
    received: &'a [ReceivedRequest],
    talks: &[Talk],
    person: AuthorId,
    now: UnixMs,
) -> Option<&'a ReceivedRequest> {
    let theirs = received.iter();
    let theirs = theirs.filter(|one| one.by == person && one.is_talk() && one.until > now);
    let theirs = theirs.filter(|one| !one.is_disowned(talks));
    theirs.max_by_key(|one| (one.until, one.at, one.id))
}

/// The decision about a request that has arrived.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Verdict {
    /// Store it, and notify the user.
    Keep,
    /// Store it with this answer in place of the earlier request to the same topic, and do not notify the user again.
    Renew(Option<Answer>),
    /// Do not store it.
    Ignore,
}

/// Decides about the request `new`, given those that are stored. `is_talking` says that the user has joined a talk with
/// its sender.
fn judge(
    kept: &[ReceivedRequest],
    new: &ReceivedRequest,
    talks: &[Talk],
    is_talking: bool,
    now: UnixMs,
) -> Verdict {
    let is_same = |one: &&ReceivedRequest| one.by == new.by && one.group == new.group;
    let of_author = || kept.iter().filter(|one| one.by == new.by);
    // A request may be repeated, and come through several topics. Each start reads all those events again.
    let is_nothing_new = |same: &ReceivedRequest| {
        let is_answered = same.answer.is_some() && same.invite == new.invite;
        same.id == new.id || new.until < same.until || is_answered
    };
    if kept.iter().find(is_same).is_some_and(is_nothing_new) {
        return Verdict::Ignore;
    }
    // The sender renews a request for a talk until it opens, so the user may have answered this one already.
    if let Some(same) = kept.iter().find(is_same).filter(|same| same.is_talk()) {
        let has_asked_after = |at| {
            talks
                .iter()
                .any(|talk| talk.person == new.by && talk.asked_at > Some(at))
        };
        match same.answer {
            // The device may still wait to be let in. Without an answer, the new ticket is used by itself.
            Some(Answer::Accepted) if is_talking => return Verdict::Renew(None),
            // The user accepted this talk and has left it since, which counts as declining.
            Some(Answer::Accepted) => return Verdict::Renew(Some(Answer::Declined(now))),
            // The user declined, but has since asked for a talk themselves.
            Some(Answer::Declined(at)) if is_talking && has_asked_after(at) => {
                return Verdict::Renew(None);
            }
            Some(Answer::Declined(at)) if at.is_within(RESENT_MS, now) => {
                return Verdict::Renew(same.answer);
            }
            _ => {}
        }
    }
    if kept.iter().any(|one| one.hides(new, talks, now)) {
        return Verdict::Ignore;
    }
    if let Some(same) = kept.iter().find(is_same) {
        return if same.is_open(now) {
            Verdict::Renew(None)
        } else {
            Verdict::Keep
        };
    }
    let strangers = kept.iter().filter(|one| !one.is_known);
    let today = strangers.filter(|one| one.at.is_within(DAY_MS, now));
    let is_full = of_author().filter(|one| one.is_open(now)).count() >= INVITATIONS_OF_ONE_MAX
        || (!new.is_known && today.count() >= STRANGERS_PER_DAY_MAX)
        || kept.len() >= INVITATIONS_MAX;
    if is_full {
        Verdict::Ignore
    } else {
        Verdict::Keep
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const NOW: UnixMs = UnixMs(1_800_000_000_000);

    /// For somebody without talks.
    fn judge(kept: &[ReceivedRequest], new: &ReceivedRequest, now: UnixMs) -> Verdict {
        super::judge(kept, new, &[], false, now)
    }

    fn invite(n: u8, by: u8) -> ReceivedRequest {
        ReceivedRequest {
            id: EventId([n; 32]),
            through: TopicId([1; 32]),
            by: AuthorId([by; 32]),
            group: EventId([n; 32]),
            name: TopicName::of_talk(AuthorId([200; 32])),
            title: None,
            at: NOW,
            until: UnixMs(NOW.0 + DAY_MS),
            is_known: true,
            answer: None,
            invite: Some(InviteKey([n; 32])),
        }
    }

    /// A further request to the same topic, with a new ticket.
    fn repeated(first: &ReceivedRequest) -> ReceivedRequest {
        ReceivedRequest {
            id: EventId([99; 32]),
            invite: Some(InviteKey([99; 32])),
            ..first.clone()
        }
    }

    fn stranger(n: u8) -> ReceivedRequest {
        ReceivedRequest {
            is_known: false,
            ..invite(n, n)
        }
    }

    #[test]
    fn an_invite_is_shown_once_and_renewed_quietly() {
        let first = invite(1, 1);
        assert_eq!(judge(&[], &first, NOW), Verdict::Keep);
        let kept = [first.clone()];
        assert_eq!(judge(&kept, &first, NOW), Verdict::Ignore);
        let again = repeated(&first);
        assert_eq!(judge(&kept, &again, NOW), Verdict::Renew(None));
        let older = ReceivedRequest {
            until: UnixMs(first.until.0 - 1_000),
            ..again.clone()
        };
        assert_eq!(judge(&kept, &older, NOW), Verdict::Ignore);
        // The earlier one has ended.
        assert_eq!(judge(&kept, &again, first.until), Verdict::Keep);
    }

    #[test]
    fn requests_of_a_declined_person_are_not_shown_for_a_month() {
        let declined = ReceivedRequest {
            answer: Some(Answer::Declined(NOW)),
            ..invite(1, 1)
        };
        let kept = [declined];
        let other = invite(2, 1);
        assert_eq!(judge(&kept, &other, NOW), Verdict::Ignore);
        let later = UnixMs(NOW.0 + DECLINED_MS);
        assert_eq!(judge(&kept, &other, later), Verdict::Keep);
        // The name of a topic is his text too.
        let family = ReceivedRequest {
            name: "family".parse().expect("a name"),
            ..other
        };
        assert_eq!(judge(&kept, &family, NOW), Verdict::Ignore);
        assert_eq!(judge(&kept, &family, later), Verdict::Keep);
        assert_eq!(judge(&kept, &invite(2, 2), NOW), Verdict::Keep);

        // With a talk, the no hides only the repeats of that request.
        let talks = [Talk::new(TopicId([9; 32]), family.by)];
        let repeat = repeated(&invite(1, 1));
        assert_eq!(
            super::judge(&kept, &family, &talks, true, NOW),
            Verdict::Keep
        );
        assert_eq!(
            super::judge(&kept, &repeat, &talks, true, NOW),
            Verdict::Renew(kept[0].answer)
        );
    }

    #[test]
    fn a_renewal_keeps_the_answer_for_90_days_unless_the_user_has_asked_since() {
        let answered = |answer| {
            [ReceivedRequest {
                answer: Some(answer),
                ..invite(1, 1)
            }]
        };
        let renewal = repeated(&invite(1, 1));
        let day = |number| UnixMs(NOW.0 + number * DAY_MS);
        let no = Answer::Declined(NOW);
        assert_eq!(
            judge(&answered(no), &renewal, day(89)),
            Verdict::Renew(Some(no))
        );
        assert_eq!(judge(&answered(no), &renewal, day(91)), Verdict::Keep);
        let after_leaving = Verdict::Renew(Some(Answer::Declined(day(14))));
        assert_eq!(
            judge(&answered(Answer::Accepted), &renewal, day(14)),
            after_leaving
        );

        let talks = [Talk {
            asked_at: Some(day(20)),
            ..Talk::new(TopicId([9; 32]), renewal.by)
        }];
        for answer in [no, Answer::Accepted] {
            assert_eq!(
                super::judge(&answered(answer), &renewal, &talks, true, day(28)),
                Verdict::Renew(None)
            );
        }
    }

    #[test]
    fn a_declined_invite_hides_later_invites_and_no_request_for_a_talk() {
        let to_club = |n: u8, at: u64| ReceivedRequest {
            name: "club".parse().expect("a name"),
            at: UnixMs(at),
            ..invite(n, 1)
        };
        let kept = [ReceivedRequest {
            answer: Some(Answer::Declined(NOW)),
            ..to_club(1, NOW.0 - 1)
        }];
        assert_eq!(judge(&kept, &to_club(2, NOW.0), NOW), Verdict::Ignore);
        assert_eq!(judge(&kept, &invite(2, 1), NOW), Verdict::Keep);
        assert!(!to_club(2, NOW.0 - 1).is_hidden(&kept, &[], NOW));
        assert!(to_club(2, NOW.0 + 1).is_hidden(&kept, &[], NOW));
    }

    #[test]
    fn strangers_and_single_people_cannot_fill_an_inbox() {
        let mut kept: Vec<ReceivedRequest> = (1..=3).map(stranger).collect();
        assert_eq!(judge(&kept, &stranger(4), NOW), Verdict::Ignore);
        assert_eq!(judge(&kept, &invite(4, 4), NOW), Verdict::Keep);
        let tomorrow = UnixMs(NOW.0 + DAY_MS);
        assert_eq!(judge(&kept, &stranger(4), tomorrow), Verdict::Keep);

        kept.extend((11..14).map(|n| invite(n, 9)));
        assert_eq!(judge(&kept, &invite(14, 9), NOW), Verdict::Ignore);
        kept.extend((20..=255).map(|n| invite(n, n)));
        assert_eq!(judge(&kept, &invite(15, 15), NOW), Verdict::Ignore);
    }

    #[test]
    fn strangers_who_came_under_a_clock_that_was_ahead_do_not_count_for_today() {
        let ahead = |n: u8| ReceivedRequest {
            at: UnixMs(NOW.0 + 7 * DAY_MS),
            ..stranger(n)
        };
        let kept = [1, 2, 3].map(ahead);
        assert_eq!(judge(&kept, &stranger(4), NOW), Verdict::Keep);
    }

    #[test]
    fn the_newest_request_counts_unless_it_began_anew_and_was_declined() {
        let by = AuthorId([1; 32]);
        let newer = ReceivedRequest {
            until: UnixMs(NOW.0 + 2 * DAY_MS),
            answer: Some(Answer::Declined(NOW)),
            ..invite(2, 1)
        };
        let received = [invite(1, 1), newer, invite(3, 3)];
        let newest = |talks: &[Talk], now| newest_request(&received, talks, by, now);
        let earlier = [Talk::new(TopicId([9; 32]), by)];
        assert_eq!(newest(&[], NOW), Some(&received[1]));
        assert_eq!(newest(&earlier, NOW), Some(&received[0]));
        assert_eq!(newest(&[], received[1].until), None);
    }
}

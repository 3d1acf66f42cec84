//! A member's request for a new member key, after the theft of a device.
//!
//! Owns the form of the event, and when a request counts. The thief has the person's identity and old key,
//! so he can write one too. Only the safety words of its `Join` tell the two apart. Must never take a `Join`
//! of somebody other than the author.

use super::{Act, Claim, Log, MemberKey, State, Statement};
use crate::{
    event::{AuthorId, Draft, EXPIRATION_TAG, SignedEvent, TopicTag, VerifiedEvent},
    limits::KEY_REQUEST_MS,
    time::UnixMs,
    topic::GroupId,
};

/// Kind of these events: regular (NIP-01), and of our own. Earlier releases pass them on unread.
pub const KEY_REQUEST_KIND: u16 = 9_480;

/// Tag that names the member key with which the author is in.
const REPLACES_TAG: &str = "replaces";

/// A `Join` by a new member key, for an invite that no admin has written yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct KeyRequest {
    join: VerifiedEvent,
    claim: Claim,
    replaces: MemberKey,
}

impl KeyRequest {
    /// The request to replace a key by that of `join`; `None` if this is no `Join` of the topic.
    pub fn new(join: VerifiedEvent, replaces: MemberKey, group: GroupId) -> Option<Self> {
        let statement = Statement::read(&join, group).ok()?;
        let Act::Join(said) = statement.act() else {
            return None;
        };
        let claim = said.claim;
        (join.author().0 != replaces.0).then_some(Self {
            join,
            claim,
            replaces,
        })
    }

    /// Reads the request in an event of the topic `group`.
    pub fn read(event: &SignedEvent, group: GroupId) -> Option<Self> {
        if event.kind() != KEY_REQUEST_KIND {
            return None;
        }
        let tag = event.tags().find(|tag| tag[0] == REPLACES_TAG)?;
        let replaces: MemberKey = tag.get(1)?.parse().ok()?;
        let join = SignedEvent::from_json(event.content()).ok()?;
        let request = Self::new(join.verify().ok()?, replaces, group)?;
        (request.person() == event.author()).then_some(request)
    }

    /// The event that the person signs. It leaves the topic after [`KEY_REQUEST_MS`].
    pub fn draft(&self, group: GroupId, at: UnixMs) -> Draft {
        let join = self.join.clone().into_signed();
        let content = serde_json::to_string(&join).expect("an event has a JSON form");
        let mut draft = Draft::new(KEY_REQUEST_KIND, TopicTag::Private(group), &content, at);
        let until = UnixMs(at.0.saturating_add(KEY_REQUEST_MS));
        draft.tags.extend([
            vec![REPLACES_TAG.to_owned(), self.replaces.to_string()],
            vec![EXPIRATION_TAG.to_owned(), until.secs().to_string()],
        ]);
        draft
    }

    /// The `Join`.
    pub fn join(&self) -> &VerifiedEvent {
        &self.join
    }

    /// What the `Join` says. The safety words are those of its invite.
    pub fn claim(&self) -> Claim {
        self.claim
    }

    /// Who asks.
    pub fn person(&self) -> AuthorId {
        self.claim.person
    }

    /// The new member key.
    pub fn key(&self) -> MemberKey {
        MemberKey(self.join.author().0)
    }

    /// The member key with which the person was in when they asked.
    pub fn replaces(&self) -> MemberKey {
        self.replaces
    }

    /// Whether an admin can confirm it: the old key is the person's, is in and has not left, and the new
    /// one is not spent. So one confirmation ends all requests of that person. `state` is that of `log`.
    pub fn is_open(&self, log: &Log, state: &State) -> bool {
        let old = state.members.get(&self.replaces);
        if !old.is_some_and(|old| old.people.contains(&self.person())) {
            return false;
        }
        let departures = log.departures();
        let removal = Act::Remove(self.key());
        let mut statements = log.statements();
        !departures.contains_key(&self.replaces)
            && !departures.contains_key(&self.key())
            && !statements.any(|one| *one.act() == removal && state.takings.contains(&one.id()))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::{
        event::{DeviceId, Meaning},
        peer::PeerId,
        roster::{InviteSecret, Join, KeySignature, MemberSecret},
    };

    const GROUP: GroupId = GroupId([8; 32]);
    const AT: UnixMs = UnixMs(1_800_000_000_000);
    const HANA: u8 = 1;

    /// Any key that signs.
    fn key(n: u8) -> MemberSecret {
        MemberSecret::new([n; 32]).expect("a key")
    }

    fn signed(by: u8, draft: Draft) -> SignedEvent {
        key(by).sign(draft).expect("a short event").into_signed()
    }

    fn request() -> KeyRequest {
        let invite = InviteSecret::new([2; 32]).expect("a key");
        let member = key(3);
        let claim = Claim {
            invite: invite.key(),
            person: AuthorId(key(HANA).key().0),
            device: DeviceId([5; 32]),
            endpoint: PeerId([6; 32]),
        };
        let by_invite = invite.sign(&claim, GROUP, member.key());
        let join = Act::Join(Join {
            claim,
            by_person: KeySignature::of(&signed(HANA, claim.draft(GROUP, member.key()))),
            by_invite: by_invite.expect("a short event"),
        });
        let draft = Statement::draft(GROUP, &[], &join, AT).expect("the right form");
        let join = member.sign(draft).expect("a short event");
        KeyRequest::new(join, key(4).key(), GROUP).expect("a request")
    }

    #[test]
    fn a_request_is_read_only_in_its_topic_and_from_its_person() {
        let request = request();
        let event = signed(HANA, request.draft(GROUP, AT));
        assert_eq!(KeyRequest::read(&event, GROUP).as_ref(), Some(&request));
        assert_eq!(KeyRequest::read(&event, GroupId([9; 32])), None);
        let copied = signed(7, request.draft(GROUP, AT));
        assert_eq!(KeyRequest::read(&copied, GROUP), None);
        let join = request.join().clone();
        assert_eq!(KeyRequest::new(join, request.key(), GROUP), None);
    }

    #[test]
    fn the_sync_set_holds_it_like_any_unknown_event_until_it_ends() {
        let event = signed(HANA, request().draft(GROUP, AT));
        assert_eq!(event.meaning(), Meaning::Other);
        assert!(!event.member().is_keyed());
        assert_eq!(event.member().until, Some(UnixMs(AT.0 + KEY_REQUEST_MS)));
    }

    proptest! {
        #[test]
        fn parser_of_key_requests_takes_no_other_content(
            at in any::<prop::sample::Index>(),
            noise in ".{0,40}",
        ) {
            static GENUINE: std::sync::LazyLock<KeyRequest> = std::sync::LazyLock::new(request);
            let mut draft = GENUINE.draft(GROUP, AT);
            let at = at.index(draft.content.len());
            draft.content.insert_str(at, &noise);
            let event = draft.signed(GENUINE.person(), |_| [0; 64]).expect("a short event");
            let read = KeyRequest::read(&event, GROUP);
            prop_assert!(read.is_none_or(|read| read == *GENUINE));
        }
    }
}

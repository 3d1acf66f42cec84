//! Finds the requests for the user among the events of a topic, and stores them with their answers.
//!
//! A request names no receiver, so the topic's actor passes each one here, and this file tries to open it. Must never
//! store a ticket, which is a secret: it stays sealed in its event.

use kukuri_domain::{
    AuthorId, EventId, SignedEvent, TopicId, TopicKeys, UnixMs,
    event::Meaning,
    limits::{EVENT_FUTURE_MS_MAX, INVITATION_MS},
    roster::Ticket,
    topic::Visibility,
};
use kukuri_protocol::json::record_key;
use zeroize::Zeroizing;

use super::{Answer, ReceivedRequest, Verdict, judge};
use crate::{
    engine::{
        local::{LocalEntries, LocalReader},
        talks::all_talks,
    },
    ports::{EntryStore, Page, RecordKey, StoreError, TopicBook},
};

/// The prefix of the keys, which go on with the sender and the topic to join. Not expendable: an entry has the user's
/// answer.
const RECEIVED: RecordKey<ReceivedRequest> = record_key("invite/");

/// The number of newest own posts that are read to learn to whom the user has replied in a topic.
const OWN_POSTS: u32 = 200;

/// The time for which that list is cached. Made-up identities may send many requests in a second.
const FRIENDS_MS: u64 = 60_000;

/// Lists the stored requests, also the answered ones, newest first.
pub(crate) async fn all_received(
    store: &dyn EntryStore,
) -> Result<Vec<ReceivedRequest>, StoreError> {
    let mut all = LocalReader::new(store).list_values(RECEIVED).await?;
    all.sort_by_key(|one| std::cmp::Reverse((one.at, one.id)));
    Ok(all)
}

/// A request that was stored.
pub(in crate::engine) struct Taken {
    pub(in crate::engine) by: AuthorId,
    /// Whether it only renews a stored request with a new ticket.
    pub(in crate::engine) is_renewal: bool,
}

impl LocalEntries {
    /// Stores the request in an event of `topic`, if it is for the user and [`judge`] keeps it.
    pub(in crate::engine) async fn take_request(
        &self,
        event: &SignedEvent,
        topic: &TopicKeys,
        book: &dyn TopicBook,
    ) -> Result<Option<Taken>, StoreError> {
        // Take one request at a time. Each decision then sees the previous one, and a flood of requests uses at most
        // one core.
        let _one_at_a_time = self.writing.lock().await;
        let now = self.clock.now().unix;
        let Some(mut received) = self.opened(event, topic.id, now).await else {
            return Ok(None);
        };
        let by = received.by;
        let mut kept = all_received(self.store.as_ref()).await?;
        if kept.iter().any(|one| one.id == received.id) || self.store.muted().await?.contains(&by) {
            return Ok(None);
        }
        received.is_known = topic.visibility == Visibility::Private
            || self.has_written_with(topic.id, by, now).await?;
        let talks = all_talks(self.store.as_ref()).await?;
        kept.retain(|one| one.group == received.group || !one.is_disowned(&talks));
        let mut is_talking = false;
        for talk in talks.iter().filter(|talk| talk.person == by) {
            is_talking |= book.joined_topic(talk.topic).await?.is_some();
        }
        let verdict = judge(&kept, &received, &talks, is_talking, now);
        match verdict {
            Verdict::Ignore => return Ok(None),
            Verdict::Renew(answer) => received.answer = answer,
            Verdict::Keep => {}
        }
        self.store_received(&received).await?;
        let is_renewal = verdict != Verdict::Keep;
        Ok(Some(Taken { by, is_renewal }))
    }

    /// Opens a sealed event of another person. Returns its text and its end, if it is for the user and ends within
    /// `life_ms`.
    pub(in crate::engine) async fn unseal(
        &self,
        event: &SignedEvent,
        life_ms: u64,
        now: UnixMs,
    ) -> Option<(Zeroizing<String>, UnixMs)> {
        let Meaning::Invitation(invitation) = event.meaning() else {
            return None;
        };
        let by = event.author();
        let latest = UnixMs(now.0 + life_ms + EVENT_FUTURE_MS_MAX);
        if by == self.identity.author() || invitation.until <= now || invitation.until > latest {
            return None;
        }
        let text = self.identity.open(invitation.sealed, by).await?;
        Some((text, invitation.until))
    }

    /// Reads the request in an event, if it is for the user and its ticket is the sender's own.
    async fn opened(
        &self,
        event: &SignedEvent,
        through: TopicId,
        now: UnixMs,
    ) -> Option<ReceivedRequest> {
        let by = event.author();
        let me = self.identity.author();
        let (text, until) = self.unseal(event, INVITATION_MS, now).await?;
        // Allow loopback addresses here. The ticket is parsed again, with that check, when the user accepts.
        let ticket = Ticket::parse(&text, true).ok()?;
        let invited = ticket.name.invited_to_talk();
        if ticket.inviter != by
            || ticket.name.is_of_devices()
            || invited.is_some_and(|invited| invited != me)
        {
            return None;
        }
        Some(ReceivedRequest {
            id: event.id(),
            through,
            by,
            group: EventId(ticket.group.0),
            invite: Some(ticket.secret.key()),
            name: ticket.name,
            title: ticket.appendix.title.filter(|_| invited.is_none()),
            at: now,
            until,
            is_known: false,
            answer: None,
        })
    }

    /// Whether the user has replied to `other` in this topic, or has a talk with them.
    async fn has_written_with(
        &self,
        topic: TopicId,
        other: AuthorId,
        now: UnixMs,
    ) -> Result<bool, StoreError> {
        let mut friends = self.friends.lock().await;
        if friends
            .get(&topic)
            .is_none_or(|(at, _)| !at.is_within(FRIENDS_MS, now))
        {
            let me = self.identity.author();
            let page = Page {
                author: Some(me),
                ..Page::newest(OWN_POSTS)
            };
            let own = self.store.posts(topic, page, me).await?;
            let tags = own.iter().flat_map(|post| post.event.tags());
            let named = tags
                .filter(|tag| tag[0] == "p")
                .filter_map(|tag| tag.get(1));
            // Skip a tag whose value is not a key.
            let named = named.filter_map(|key| key.parse().ok());
            friends.insert(topic, (now, named.collect()));
        }
        let is_friend = friends
            .get(&topic)
            .is_some_and(|(_, friends)| friends.contains(&other));
        let talks = all_talks(self.store.as_ref()).await?;
        Ok(is_friend || talks.iter().any(|talk| talk.person == other))
    }

    /// Opens the ticket of a request. Returns `None` if its event is no longer stored.
    pub(crate) async fn ticket(
        &self,
        received: &ReceivedRequest,
    ) -> Result<Option<Zeroizing<String>>, StoreError> {
        let found = self.store.get(received.through, vec![received.id]).await?;
        let Some(found) = found.first() else {
            return Ok(None);
        };
        Ok(match found.event.meaning() {
            Meaning::Invitation(invitation) => {
                self.identity.open(invitation.sealed, received.by).await
            }
            _ => None,
        })
    }

    /// Stores the user's answer to a request.
    pub(crate) async fn answer(
        &self,
        received: &ReceivedRequest,
        answer: Answer,
    ) -> Result<(), StoreError> {
        let _one_at_a_time = self.writing.lock().await;
        let answered = ReceivedRequest {
            answer: Some(answer),
            ..received.clone()
        };
        self.store_received(&answered).await
    }

    async fn store_received(&self, received: &ReceivedRequest) -> Result<(), StoreError> {
        let ReceivedRequest { by, group, .. } = received;
        let key = RECEIVED.join(format!("{by}/{group}"));
        self.set(key, Some(received), Some(received.matters_until()))
            .await
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use kukuri_domain::{
        PeerId, TopicName, VerifiedEvent, event::Draft, peer::PeerSpec, roster::InviteSecret,
        topic::GroupId,
    };

    use super::*;
    use crate::{
        engine::talks::first_messages,
        ports::{EventLog as _, Identity as _, Origin, PreferenceStore as _},
        testing::{book::MemoryBook, clock::ManualClock, store::MemoryStore, vault::FakeIdentity},
    };

    const NOW: UnixMs = UnixMs(1_800_000_000_000);
    const ENDS: UnixMs = UnixMs(NOW.0 + INVITATION_MS);

    struct Home {
        local: LocalEntries,
        store: Arc<MemoryStore>,
        clock: Arc<ManualClock>,
        topic: TopicKeys,
    }

    /// The entries of the person with the number 1.
    fn home() -> Home {
        let clock = Arc::new(ManualClock::default());
        clock.set(NOW);
        let store = Arc::new(MemoryStore::new(clock.clone()));
        let me = Arc::new(FakeIdentity::from_seed(1));
        Home {
            local: LocalEntries::new(store.clone(), me, clock.clone()),
            store,
            clock,
            topic: TopicKeys::public("lobby".parse().expect("a name")),
        }
    }

    fn person(n: u64) -> AuthorId {
        FakeIdentity::from_seed(n).author()
    }

    fn ticket(group: u8, name: TopicName, inviter: AuthorId) -> String {
        let ticket = Ticket {
            secret: InviteSecret::new([1; 32]).expect("a key"),
            group: GroupId([group; 32]),
            name,
            inviter,
            until: ENDS.secs(),
            once: true,
            appendix: Default::default(),
            peers: vec![PeerSpec {
                peer: PeerId([7; 32]),
                addresses: Vec::new(),
            }],
        };
        ticket.encode(true).expect("it fits").to_string()
    }

    /// An invite of `by` that `to` can open.
    async fn sent(by: u64, to: u64, ticket: &str, until: UnixMs) -> VerifiedEvent {
        let author = FakeIdentity::from_seed(by);
        let sealed = author.seal(ticket, person(to)).await.expect("seals");
        let topic: TopicName = "lobby".parse().expect("a name");
        let draft = Draft::invitation(&topic, &sealed, until, NOW);
        let signed = author.sign_now(draft).expect("a fine draft");
        signed.verify().expect("genuine")
    }

    impl Home {
        async fn takes(&self, event: &VerifiedEvent) -> Option<AuthorId> {
            let topic = self.topic.id;
            let event = event.clone();
            let stored = self.store.commit(topic, vec![event.clone()], Origin::Peer);
            stored.await.expect("stored");
            let taken = self
                .local
                .take_request(&event.into_signed(), &self.topic, &MemoryBook::default())
                .await;
            taken
                .expect("a working store")
                .filter(|it| !it.is_renewal)
                .map(|it| it.by)
        }

        async fn kept(&self) -> Vec<ReceivedRequest> {
            all_received(self.store.as_ref()).await.expect("read")
        }
    }

    #[tokio::test]
    async fn only_the_invited_person_keeps_an_invite_and_finds_its_ticket() {
        let home = home();
        let talk = TopicName::of_talk(person(1));
        let text = ticket(1, talk.clone(), person(2));
        assert_eq!(home.takes(&sent(2, 3, &text, ENDS).await).await, None);
        let event = sent(2, 1, &text, ENDS).await;
        assert_eq!(home.takes(&event).await, Some(person(2)));
        assert_eq!(home.takes(&event).await, None, "it is told once");
        let kept = home.kept().await;
        assert_eq!((kept.len(), &kept[0].name), (1, &talk));
        assert!(!kept[0].is_known);
        let found = home.local.ticket(&kept[0]).await.expect("read");
        assert_eq!(found.as_deref(), Some(&text));
        home.clock.set(ENDS);
        assert_eq!(home.kept().await, [], "it ends by itself");
    }

    #[tokio::test]
    async fn what_is_not_as_it_should_be_is_no_invite() {
        let home = home();
        let name = |text: &str| text.parse::<TopicName>().expect("a name");
        let fine = ticket(1, name("den"), person(2));
        let of_somebody_else = ticket(1, name("den"), person(3));
        let with_somebody_else = ticket(1, TopicName::of_talk(person(3)), person(2));
        let devices = ticket(1, TopicName::of_devices(), person(2));
        let late = UnixMs(ENDS.0 + 2 * EVENT_FUTURE_MS_MAX);
        for (text, until) in [
            ("hello", ENDS),
            (&of_somebody_else, ENDS),
            (&with_somebody_else, ENDS),
            (&devices, ENDS),
            (&fine, late),
            (&fine, UnixMs(NOW.0 - 1_000)),
        ] {
            let event = sent(2, 1, text, until).await;
            assert_eq!(home.takes(&event).await, None, "{text} {until}");
        }
        home.store.mute(person(2)).await.expect("muted");
        assert_eq!(home.takes(&sent(2, 1, &fine, ENDS).await).await, None);
        home.store.unmute(person(2)).await.expect("shown");
        let event = sent(2, 1, &fine, ENDS).await;
        assert_eq!(home.takes(&event).await, Some(person(2)));
    }

    #[tokio::test]
    async fn a_first_message_is_no_invite_and_counts_only_in_a_private_topic() {
        let mut home = home();
        let talk = TopicId([9; 32]);
        let text = format!(r#"{{"topic_id":"{talk}","text":"hi","files":0,"posts":1}}"#);
        let event = sent(2, 1, &text, ENDS).await;
        assert_eq!(home.takes(&event).await, None);
        let event = event.into_signed();
        for (visibility, is_new) in [
            (Visibility::Public, false),
            (Visibility::Private, true),
            (Visibility::Private, false),
        ] {
            home.topic.visibility = visibility;
            let taken = home.local.take_first_message(&event, &home.topic).await;
            assert_eq!(taken.expect("a working store"), is_new);
        }
        // The content has only the summary, which shows as one message.
        let store = home.store.as_ref();
        let received = first_messages::list_received(store).await.expect("read");
        let messages = received[0].messages_with_posts(store, person(1)).await;
        let messages = messages.expect("read");
        assert_eq!((messages.len(), messages[0].0.text.as_str()), (1, "hi"));
    }

    #[tokio::test]
    async fn whom_one_answered_is_no_stranger() {
        let home = home();
        // The first stranger comes under a clock that is an hour ahead.
        home.clock.set(UnixMs(NOW.0 + 6 * EVENT_FUTURE_MS_MAX));
        let text = ticket(9, TopicName::of_talk(person(1)), person(9));
        home.takes(&sent(9, 1, &text, ENDS).await).await;
        home.clock.set(NOW);
        let post = FakeIdentity::from_seed(2).sign_now(Draft::post(&home.topic.name, "hi", NOW));
        let post = post.expect("a fine draft");
        let answer = Draft::reply(&home.topic.name, &post, "hello", NOW);
        let answer = FakeIdentity::from_seed(1).sign_now(answer);
        let answer = answer.expect("a fine draft").verify().expect("genuine");
        let stored = home
            .store
            .commit(home.topic.id, vec![answer], Origin::Local);
        stored.await.expect("stored");
        // Strangers have their places, and do not take those of others.
        for n in 10..20 {
            let text = ticket(n, TopicName::of_talk(person(1)), person(n.into()));
            home.takes(&sent(n.into(), 1, &text, ENDS).await).await;
        }
        let text = ticket(1, TopicName::of_talk(person(1)), person(2));
        let event = sent(2, 1, &text, ENDS).await;
        assert_eq!(home.takes(&event).await, Some(person(2)));
        let kept = home.kept().await;
        let (known, strangers): (Vec<_>, Vec<_>) = kept.iter().partition(|one| one.is_known);
        assert_eq!((known.len(), strangers.len()), (1, 1 + 3));
    }
}

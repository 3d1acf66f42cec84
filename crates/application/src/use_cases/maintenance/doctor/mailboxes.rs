//! The check of `doctor` for mailboxes, the Nostr relays at which messages wait for members who are offline.
//!
//! It reports how each relay last answered, and what keeps posts out of a mailbox. It must never contact a relay
//! itself: the node has recorded the answers.

use std::collections::BTreeMap;

use kukuri_domain::UnixMs;

use super::Outcome;
use crate::{
    catalogue::findings::Finding,
    views::{AuthorView, MailboxRelay, MailboxRelayState, TopicView},
};

/// One outcome for each relay, followed by those about single topics. Empty if no topic has a mailbox or a proposal for
/// one.
pub(super) fn judge(topics: &[TopicView], now: UnixMs) -> Vec<Outcome> {
    let mut relays = BTreeMap::new();
    let mut of_topics = Vec::new();
    let mut count = 0;
    for view in topics {
        let Some(mailbox) = &view.mailbox else {
            continue;
        };
        let topic = || view.name.clone();
        let all = mailbox.relays.iter();
        // A relay that is `Clearing` is no longer used, so it is not judged.
        let used = all.filter(|relay| relay.state != MailboxRelayState::Clearing);
        relays.extend(used.map(|relay| (&relay.url, relay)));
        count += mailbox.waiting;
        if mailbox.proposal.is_some() {
            of_topics.push(Outcome::ok(Finding::MailboxProposed { topic: topic() }));
        }
        if let Some(pause) = mailbox.pause {
            let topic = topic();
            of_topics.push(Outcome::warn(Finding::MailboxPaused { topic, pause }));
        }
        let people = Vec::from_iter(mailbox.missing.iter().flatten().map(name_of));
        if !people.is_empty() {
            let topic = topic();
            of_topics.push(Outcome::ok(Finding::MailboxUnused { topic, people }));
        }
    }
    let of_relays = relays.into_values().map(|relay| judge_relay(relay, now));
    let waiting = (count > 0).then(|| Outcome::ok(Finding::MailboxParcelsWait { count }));
    of_relays.chain(of_topics).chain(waiting).collect()
}

fn judge_relay(relay: &MailboxRelay, now: UnixMs) -> Outcome {
    let host = relay.url.host().to_owned();
    let secs_since = |at: UnixMs| now.0.saturating_sub(at.0) / 1_000;
    match (&relay.failure, relay.read_at.max(relay.stored_at)) {
        (Some(failure), _) => Outcome::warn(Finding::MailboxServerFailed {
            host,
            secs: secs_since(failure.at),
            error: failure.error.clone(),
        }),
        (None, Some(at)) => Outcome::ok(Finding::MailboxServerWorks {
            host,
            secs: secs_since(at),
        }),
        (None, None) => Outcome::skipped(Finding::MailboxServerUntried { host }),
    }
}

fn name_of(person: &AuthorView) -> String {
    person.name.clone().unwrap_or_else(|| person.pubkey.short())
}

//! The people whom the user knows.

use std::collections::BTreeSet;

use kukuri_domain::AuthorId;

use crate::{Failure, engine::Engine, invitations::all_talks, members, ports::EventStore};

/// The members of the private topics that this device is in, and the people of its talks.
pub(crate) async fn known_people(
    engine: &Engine,
    store: &dyn EventStore,
) -> Result<BTreeSet<AuthorId>, Failure> {
    let mut known = BTreeSet::new();
    for topic in engine.all_topics().await {
        // A topic that has ended meanwhile has no roster.
        if let Some(group) = topic.group()
            && let Ok(roster) = group.roster().await
            && roster.is_in
        {
            let members = members::members(&roster).members.into_iter();
            known.extend(members.map(|member| member.author.pubkey));
        }
    }
    let talks = all_talks(store).await?.into_iter();
    let joined = talks.filter(|talk| engine.topic(&talk.topic).is_some());
    known.extend(joined.map(|talk| talk.person));
    Ok(known)
}

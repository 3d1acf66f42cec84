//! Lists the user's contacts, sets their nicknames, and marks the names that could be mistaken for somebody else's.
//!
//! A contact is somebody with whom the user shares a private topic or a direct message. The list also has everybody to
//! whom the user has given a nickname. The rule for the marks is in `engine::contacts`.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{AuthorId, topic::Visibility};

use super::authors::NAMES_MAX;
use crate::{
    Failure,
    engine::{
        contacts::{Namesakes, known_people},
        members,
        talks::all_talks,
    },
    use_cases::{
        account::preferences::{Named, Nickname},
        context::{Local, Running},
    },
    views::{AuthorView, ContactView, NameMark},
};

impl Local {
    pub(crate) async fn list_contacts(&self) -> Result<Vec<ContactView>, Failure> {
        let stored = self.stored();
        let known = self.list_known_people().await?;
        let names = stored.preferences().await?.names().await?;
        let mut people: BTreeSet<AuthorId> = names.people().chain(known.clone()).collect();
        people.remove(&stored.profile.author);
        let mut contacts = Vec::new();
        for author in stored.name_authors(&Vec::from_iter(people)).await? {
            let person = author.pubkey;
            contacts.push(ContactView {
                author,
                nickname: names.get(Named::Person(person)),
                is_known: known.contains(&person),
                has_namesake: false,
            });
        }
        let namesakes = Namesakes::new(&stored.get_own_author().await?, &contacts, Vec::new());
        for contact in &mut contacts {
            contact.has_namesake = namesakes.mark(&contact.author).is_shared();
        }
        Ok(contacts)
    }

    /// Returns for each author the mark that screens show if they are a stranger or share a name with somebody else.
    pub(crate) async fn mark_names(
        &self,
        authors: Vec<AuthorView>,
    ) -> Result<Vec<NameMark>, Failure> {
        let stored = self.stored();
        let contacts = self.list_contacts().await?;
        let everybody = stored.store.names(NAMES_MAX).await?;
        let communities = stored.list_communities().await?;
        let mut names = BTreeMap::new();
        if !communities.is_empty() {
            names.extend(everybody.iter().cloned());
        }
        let mut namesakes = Namesakes::new(&stored.get_own_author().await?, &contacts, everybody);
        // The roles in moderated public topics affect the marks too, so add each person with a role and their name.
        for (key, role) in communities.iter().flat_map(|it| it.circle.roles()) {
            let name = match names.get(&key) {
                // Only the newest `NAMES_MAX` names were read, so a flood of profiles may have pushed this one out.
                // Look it up.
                None if names.len() == NAMES_MAX as usize => stored.get_author(key).await?.name,
                name => name.cloned(),
            };
            namesakes.add_role(key, name.as_deref(), role);
        }
        Ok(authors.iter().map(|it| namesakes.mark(it)).collect())
    }

    /// Lists the members of the user's private topics and direct messages.
    ///
    /// Without a running node, it reads the stored membership logs.
    async fn list_known_people(&self) -> Result<BTreeSet<AuthorId>, Failure> {
        let store = self.stored().store.as_ref();
        if let Some(node) = self.running() {
            return known_people(&node.engine, store).await;
        }
        let joined = self.stored().list_joined().await?;
        let mut known = BTreeSet::new();
        for topic in &joined {
            if topic.visibility == Visibility::Private
                && let Some(roster) = self.load_roster(topic.id).await?
                && roster.is_in
            {
                let members = members::members(&roster).members.into_iter();
                known.extend(members.map(|member| member.author.pubkey));
            }
        }
        let mut talks = all_talks(store).await?;
        talks.retain(|talk| joined.iter().any(|topic| topic.id == talk.topic));
        known.extend(talks.iter().map(|talk| talk.person));
        Ok(known)
    }
}

impl Running {
    pub(crate) async fn set_nickname(
        &self,
        author: AuthorId,
        nickname: Option<&str>,
    ) -> Result<(), Failure> {
        self.set_name(Named::Person(author), Nickname::new(nickname)?)
            .await
    }
}

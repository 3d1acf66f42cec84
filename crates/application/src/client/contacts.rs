//! The people whom the user knows, their nicknames, and who shares a name.

use std::collections::{BTreeSet, HashMap};

use kukuri_domain::{AuthorId, search::push_index_terms};

use super::Running;
use crate::{
    Failure,
    contacts::known_people,
    preferences::{Named, Nickname},
    views::ContactView,
};

impl Running {
    pub(super) async fn contacts(&self) -> Result<Vec<ContactView>, Failure> {
        let known = known_people(&self.engine, self.stored.store.as_ref()).await?;
        let names = self.stored.preferences().await?.names().await?;
        let mut people: BTreeSet<AuthorId> = names.people().chain(known.clone()).collect();
        people.remove(&self.stored.profile.author);
        let mut contacts = Vec::new();
        for person in people {
            contacts.push(ContactView {
                author: self.stored.profile_of(person).await?.author,
                nickname: names.get(Named::Person(person)),
                is_known: known.contains(&person),
                has_namesake: false,
            });
        }
        mark_namesakes(
            &mut contacts,
            self.stored.own_author().await?.name.as_deref(),
        );
        Ok(contacts)
    }

    pub(super) async fn set_nickname(
        &self,
        author: AuthorId,
        nickname: Option<&str>,
    ) -> Result<(), Failure> {
        self.set_name(Named::Person(author), Nickname::new(nickname)?)
            .await
    }
}

/// Marks the contacts who are shown under the name of the user or of another known person.
fn mark_namesakes(contacts: &mut [ContactView], own_name: Option<&str>) {
    let shown_as = |contact: &ContactView| {
        let name = contact.nickname.as_ref().or(contact.author.name.as_ref());
        name.map(|name| folded(name))
    };
    let known = contacts.iter().filter(|contact| contact.is_known);
    let mut bearers: HashMap<String, usize> = HashMap::new();
    for name in known.filter_map(shown_as).chain(own_name.map(folded)) {
        *bearers.entry(name).or_default() += 1;
    }
    for contact in contacts {
        let count = shown_as(contact).and_then(|name| bearers.get(&name).copied());
        contact.has_namesake = count.unwrap_or(0) > usize::from(contact.is_known);
    }
}

/// A name as a search compares it: without case, width, spaces and punctuation.
fn folded(name: &str) -> String {
    let mut terms = String::new();
    push_index_terms(&mut terms, name);
    terms.retain(|c| c != ' ');
    match terms.is_empty() {
        true => name.to_owned(),
        false => terms,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::views::AuthorView;

    #[test]
    fn a_stranger_marks_nobody_else_and_a_nickname_tells_two_apart() {
        let people = [
            (Some("Mika"), None, true, true),
            (Some("ＭＩＫＡ"), None, true, true),
            (Some("Mika"), Some("Mika next door"), true, false),
            (Some("Ken"), None, true, false),
            (Some("Kenji"), Some("Ken"), false, true),
            (Some("aya"), None, true, true),
            (Some("!"), None, true, false),
            (Some("?"), None, true, false),
            (None, None, true, false),
            (None, None, true, false),
        ];
        let mut contacts = people.map(|(name, nickname, is_known, _)| ContactView {
            author: AuthorView {
                pubkey: AuthorId([1; 32]),
                name: name.map(str::to_owned),
            },
            nickname: nickname.map(str::to_owned),
            is_known,
            has_namesake: false,
        });
        mark_namesakes(&mut contacts, Some("Aya"));
        let marked = contacts.map(|contact| contact.has_namesake);
        assert_eq!(marked, people.map(|(.., expected)| expected));
    }
}

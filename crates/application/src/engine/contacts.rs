//! Finds the people whom the user knows, and marks the names that could be mistaken for somebody else's.
//!
//! Anybody can take any name. So front ends show a mark beside a stranger, and a stronger one beside a stranger who has
//! the name of a known person. A stranger must never be able to cause a mark on a known person.

use std::collections::{BTreeSet, HashMap};

use kukuri_domain::{AuthorId, circle::CircleRole, search::comparable_name};

use crate::{
    Failure,
    engine::{Engine, members, talks::all_talks},
    ports::EventStore,
    views::{AuthorView, ContactView, NameMark},
};

/// The *known* people: the members of the private topics that this device belongs to, and the partners of its direct
/// messages.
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

/// An index of who has which name. Every front end marks names with [`Namesakes::mark`].
pub(crate) struct Namesakes {
    own: AuthorId,
    contacts: HashMap<AuthorId, ContactView>,
    /// The user and the known people, by the name under which they are shown.
    shown: Bearers,
    /// The known people who have a nickname, by their own name.
    renamed: Bearers,
    /// Everybody whose name is stored.
    strangers: Bearers,
    /// The founders and moderators of the user's public topics.
    hosts: Bearers,
    /// The people whom those founders and moderators have approved.
    members: Bearers,
}

impl Namesakes {
    /// Builds the index. `everybody` has all people whose names are stored on this device.
    pub(crate) fn new(
        own: &AuthorView,
        contacts: &[ContactView],
        everybody: Vec<(AuthorId, String)>,
    ) -> Self {
        let [mut shown, mut renamed, mut strangers] = <[Bearers; 3]>::default();
        shown.add(own.pubkey, own.name.as_deref());
        for contact in contacts.iter().filter(|contact| contact.is_known) {
            let key = contact.author.pubkey;
            let name = contact.author.name.as_deref();
            shown.add(key, contact.nickname.as_deref().or(name));
            renamed.add(key, contact.nickname.as_ref().and(name));
        }
        // `everybody` may include known people. That does no harm, because `mark` checks their names first.
        for (key, name) in everybody {
            strangers.add(key, Some(&name));
        }
        let by_key = contacts.iter().map(|it| (it.author.pubkey, it.clone()));
        Self {
            own: own.pubkey,
            contacts: by_key.collect(),
            shown,
            renamed,
            strangers,
            hosts: Bearers::default(),
            members: Bearers::default(),
        }
    }

    /// Adds a person with their role in a moderated topic. Anybody else who takes the name of a founder or moderator is
    /// marked as a lookalike, and so is an unapproved person who takes an approved person's name.
    pub(crate) fn add_role(&mut self, key: AuthorId, name: Option<&str>, role: CircleRole) {
        match role {
            CircleRole::Host => self.hosts.add(key, name),
            CircleRole::Member => self.members.add(key, name),
            CircleRole::Newcomer | CircleRole::Hidden => {}
        }
    }

    /// Decides which mark to show beside an author's name.
    pub(crate) fn mark(&self, author: &AuthorView) -> NameMark {
        let key = author.pubkey;
        let contact = self.contacts.get(&author.pubkey);
        let nickname = contact.and_then(|contact| contact.nickname.as_deref());
        let name = nickname.or(author.name.as_deref());
        let Some(name) = name.filter(|_| key != self.own).map(comparable_name) else {
            return NameMark::Plain;
        };
        let is_among = |bearers: &Bearers| bearers.has_other(&name, key);
        // A known person is compared only with the user and other known people, so no stranger can cause a mark here.
        if contact.is_some_and(|contact| contact.is_known) {
            return if is_among(&self.shown) {
                NameMark::Namesake
            } else {
                NameMark::Plain
            };
        }
        if is_among(&self.shown) || is_among(&self.renamed) {
            return NameMark::Lookalike;
        }
        // Compare with the moderators first, and then with the approved people. The first value says whether this
        // author is in that group under this name, and the second whether somebody else in it has the name. Only an
        // outsider who uses such a name is a lookalike.
        for protected in [&self.hosts, &self.members] {
            match (protected.has(&name, key), is_among(protected)) {
                (true, false) => return NameMark::Stranger,
                (true, true) => return NameMark::StrangerWithNamesake,
                (false, true) => return NameMark::Lookalike,
                (false, false) => {}
            }
        }
        if is_among(&self.strangers) {
            NameMark::StrangerWithNamesake
        } else {
            NameMark::Stranger
        }
    }
}

/// The people who have each name. Names are normalised with `comparable_name`, so that similar ones count as equal.
#[derive(Default)]
struct Bearers(HashMap<String, Vec<AuthorId>>);

impl Bearers {
    fn add(&mut self, key: AuthorId, name: Option<&str>) {
        if let Some(name) = name {
            self.0.entry(comparable_name(name)).or_default().push(key);
        }
    }

    fn has(&self, name: &str, key: AuthorId) -> bool {
        self.0.get(name).is_some_and(|keys| keys.contains(&key))
    }

    fn has_other(&self, name: &str, key: AuthorId) -> bool {
        let mut bearers = self.0.get(name).into_iter().flatten();
        bearers.any(|other| *other != key)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strangers_and_namesakes_are_marked() {
        use NameMark::*;
        // The name, the nickname, and whether the user knows them. The first is the user, the last a host,
        // and the two before the last are members.
        let people = [
            (Some("Aya"), None, false, Plain),
            (Some("aya"), None, true, Namesake),
            (Some("Mika"), None, true, Namesake),
            (Some("ＭＩＫＡ"), None, true, Namesake),
            (Some("Mika"), Some("Mika next door"), true, Plain),
            (Some("Ken"), None, true, Plain),
            (Some("Hiro"), Some("Papa"), true, Plain),
            (Some("みなと"), None, true, Plain),
            (Some("!"), None, true, Plain),
            (Some("?"), None, true, Plain),
            (None, None, true, Plain),
            (None, None, false, Plain),
            (Some("Ｋ e\u{200d}N.\u{3164}"), None, false, Lookalike),
            (Some("み\u{200b}なと"), None, false, Lookalike),
            (Some("Kenji"), Some("Ken"), false, Lookalike),
            (Some("hiro"), None, false, Lookalike),
            (Some("papa"), None, false, Lookalike),
            (Some("A Y A"), None, false, Lookalike),
            (Some("Aoi"), None, false, StrangerWithNamesake),
            (Some("aoi"), None, false, StrangerWithNamesake),
            (Some("Taro"), None, false, Stranger),
            (Some("nina"), None, false, Lookalike),
            (Some("Nina"), None, false, Stranger),
            (Some("ben"), None, false, Lookalike),
            (Some("Ben"), None, false, Stranger),
        ];
        let mut authors = Vec::new();
        let mut contacts = Vec::new();
        let mut everybody = Vec::new();
        for (key, (name, nickname, is_known, _)) in (0_u8..).zip(people) {
            let author = AuthorView {
                pubkey: AuthorId([key; 32]),
                name: name.map(str::to_owned),
            };
            everybody.extend(name.map(|name| (author.pubkey, name.to_owned())));
            if is_known || nickname.is_some() {
                contacts.push(ContactView {
                    author: author.clone(),
                    nickname: nickname.map(str::to_owned),
                    is_known,
                    has_namesake: false,
                });
            }
            authors.push(author);
        }
        let mut namesakes = Namesakes::new(&authors[0], &contacts, everybody);
        let roles = [CircleRole::Host, CircleRole::Member, CircleRole::Member];
        for (author, role) in authors.iter().rev().zip(roles) {
            namesakes.add_role(author.pubkey, author.name.as_deref(), role);
        }
        for (author, (.., expected)) in authors.iter().zip(people) {
            assert_eq!(namesakes.mark(author), expected, "{:?}", author.name);
        }
    }
}

//! Looks up the name and the description that an author has published, for any view that shows a person.

use std::collections::HashMap;

use kukuri_domain::AuthorId;

use crate::{
    Failure,
    use_cases::context::Stored,
    views::{AuthorView, ProfileView},
};

impl Stored {
    /// An author's profile. Name and description are `None` if none is stored.
    pub(crate) async fn get_profile(&self, author: AuthorId) -> Result<ProfileView, Failure> {
        let (name, about) = match self.store.profile(author).await? {
            Some(stored) => (
                stored.profile.name().map(str::to_owned),
                stored.profile.about,
            ),
            None => (None, None),
        };
        let pubkey = author;
        Ok(ProfileView {
            author: AuthorView { pubkey, name },
            about,
        })
    }

    /// An author with their name.
    pub(crate) async fn get_author(&self, key: AuthorId) -> Result<AuthorView, Failure> {
        Ok(self.get_profile(key).await?.author)
    }

    /// Returns the user as an author, with their name.
    pub(crate) async fn get_own_author(&self) -> Result<AuthorView, Failure> {
        Ok(self.get_profile(self.profile.author).await?.author)
    }

    pub(crate) async fn name_authors(
        &self,
        people: &[AuthorId],
    ) -> Result<Vec<AuthorView>, Failure> {
        let names = self.store.names_of(people.iter().copied().collect());
        let names = names.await?;
        let view = |&pubkey| AuthorView {
            pubkey,
            name: names.get(&pubkey).cloned(),
        };
        Ok(people.iter().map(view).collect())
    }
}

/// A cache of authors' names.
pub(crate) struct NameCache<'a> {
    stored: &'a Stored,
    known: HashMap<AuthorId, Option<String>>,
}

impl<'a> NameCache<'a> {
    pub(crate) fn of(stored: &'a Stored) -> Self {
        let known = HashMap::new();
        Self { stored, known }
    }

    /// Sets an author's name, and reads it from the store only once for each author.
    pub(crate) async fn fill(&mut self, author: &mut AuthorView) -> Result<(), Failure> {
        if let Some(name) = self.known.get(&author.pubkey) {
            author.name.clone_from(name);
            return Ok(());
        }
        *author = self.stored.get_profile(author.pubkey).await?.author;
        self.known.insert(author.pubkey, author.name.clone());
        Ok(())
    }
}

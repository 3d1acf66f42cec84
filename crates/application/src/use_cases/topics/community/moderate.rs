//! Moderation of a public topic: what its founder and the moderators, together called *hosts*, can do.
//!
//! The founder writes the *page*, an event with the topic's description and pinned posts, and names moderators. Hosts
//! write *labels*, signed events that approve (*welcome*) or hide a person or a post, or make somebody a moderator. A
//! label's `Word` says which of these it does. The `Circle` holds the roles that follow from all labels.
//!
//! Must never write a label that changes nothing. Must never end a moderator's role as a side effect of another label,
//! because that also voids all labels that the moderator wrote.

use std::collections::BTreeSet;

use kukuri_domain::{
    AuthorId, EventId, TopicRef, UnixMs,
    circle::{Circle, CircleRole, Label, Page, Subject, Word},
    limits::{INVITATION_MS, PAGE_DESCRIPTION_CHARS_MAX, PAGE_PINS_MAX},
    topic::TopicLink,
};

use super::read::hidden_subjects;
use crate::{
    Failure,
    catalogue::problems::{CommunityProblem, PostProblem},
    engine::TopicHandle,
    use_cases::{
        account::preferences::Named,
        context::{Running, Stored},
        lookup::scope::{Scope, communities::Community},
    },
    views::{DismissalView, RoleChange, SentView},
};

/// The date, in 1970, of the labels and the page that are written at a founding.
///
/// A founder whose device was restored from an older backup may found the community again before the existing labels
/// and page have arrived. The newest label or page counts, so with this date the existing ones win.
const LONG_AGO: UnixMs = UnixMs(1_000);

impl Running {
    /// Sets the description on the founder's page.
    ///
    /// If the page does not say yet how the topic's name is spelt, it also gets the spelling that the founder typed.
    pub(crate) async fn set_about(&self, topic: &TopicRef, about: &str) -> Result<(), Failure> {
        let (handle, community) = self.require_founder(topic).await?;
        let description = about.trim().to_owned();
        let page = community.circle.page();
        let chars = description.chars().count();
        if chars > PAGE_DESCRIPTION_CHARS_MAX {
            return Err(CommunityProblem::LongTopicDescription { chars }.into());
        }
        let spelling = self.stored.find_own_spelling(&community).await?;
        let changed = Page {
            description,
            pinned: page.pinned.clone(),
            spelling: page.spelling.clone().or(spelling),
        };
        if changed != *page {
            handle.set_page(&changed).await?;
        }
        Ok(())
    }

    /// Writes a new founder's first page.
    ///
    /// With `inherits`, it takes over the page and the hidden people and posts of the founder whom the user followed
    /// before. That page's description is taken over only with `inherits_description`.
    pub(super) async fn begin_community(
        &self,
        topic: &TopicRef,
        inherits: bool,
        inherits_description: bool,
    ) -> Result<(), Failure> {
        let (handle, community) = self.require_founder(topic).await?;
        let circle = &community.circle;
        let mut page = Page::default();
        if inherits && let Some(earlier) = self.stored.load_earlier_circle(&community.topic).await?
        {
            let mut hidden = hidden_subjects(&earlier);
            let me = Subject::Key(circle.founder());
            // Never hide the new founder, and do not overrule a label that this community already has.
            hidden.retain(|subject| *subject != me && circle.deciding(*subject).is_none());
            handle.label_from(LONG_AGO, Word::Hide, &hidden).await?;
            page = earlier.page().clone();
            if !inherits_description {
                page.description.clear();
            }
        }
        let spelling = self.stored.find_own_spelling(&community).await?;
        page.spelling = page.spelling.or(spelling);
        // Write the page only if this founder has none yet.
        if circle.page_order().is_none() && page != Page::default() {
            handle.set_page_from(LONG_AGO, &page).await?;
        }
        Ok(())
    }

    /// Pins a post on the founder's page, or unpins it. Returns `None` if nothing had to change.
    pub(crate) async fn pin_on_page(
        &self,
        topic: &TopicRef,
        id: EventId,
        is_pinned: bool,
    ) -> Result<Option<SentView>, Failure> {
        let (handle, community) = self.require_founder(topic).await?;
        let source = community.source(Scope::Circle);
        let mut page = community.circle.page().clone();
        if page.pinned.contains(&id) == is_pinned {
            return Ok(None);
        }
        page.pinned.retain(|pinned| *pinned != id);
        if is_pinned {
            let ids = [page.pinned.as_slice(), &[id]].concat();
            let mut shown = self.stored.get_stored_posts(source.shown(), ids).await?;
            if shown
                .iter()
                .any(|it| it.event.id() == id && it.deleted_at.is_some())
            {
                return Err(PostProblem::PostDeleted { id }.into());
            }
            shown.retain(|post| post.deleted_at.is_none() && !source.hides(post.event.id()));
            // Drop the pins of posts that are no longer shown. Nobody could unpin them, and they would count against
            // the limit for ever.
            page.pinned = shown.iter().map(|post| post.event.id()).collect();
            if !page.pinned.contains(&id) {
                return Err(CommunityProblem::PinNotShown { id }.into());
            }
            if page.pinned.len() > PAGE_PINS_MAX {
                return Err(CommunityProblem::TooManyPins.into());
            }
        }
        let posted = handle.set_page(&page).await?;
        Ok(Some(SentView {
            id: posted.id,
            state: posted.state,
        }))
    }

    /// Approves or hides people, or makes them moderators. Returns the number of people whose role has changed.
    pub(crate) async fn label_people(
        &self,
        topic: &TopicRef,
        people: Vec<AuthorId>,
        word: Word,
    ) -> Result<usize, Failure> {
        let (handle, community) = match word {
            Word::Moderator => self.require_founder(topic).await?,
            Word::Welcome | Word::Hide => self.require_host(topic).await?,
        };
        let circle = &community.circle;
        let mut subjects = Vec::new();
        for person in BTreeSet::from_iter(people) {
            match (word, circle.role(person)) {
                (Word::Hide, CircleRole::Host) => {
                    let topic = community.topic.name.clone();
                    return Err(if person == circle.founder() {
                        CommunityProblem::FounderStays { topic }.into()
                    } else {
                        CommunityProblem::ModeratorStays { topic }.into()
                    });
                }
                // Skip those who have this role already, and hosts, whose role another label would end.
                (_, CircleRole::Host)
                | (Word::Welcome, CircleRole::Member)
                | (Word::Hide, CircleRole::Hidden) => {}
                _ => subjects.push(Subject::Key(person)),
            }
        }
        write_labels(&handle, word, &subjects).await?;
        if word != Word::Hide && circle.founder() == self.stored.profile.author {
            self.send_link(&handle, &community, &subjects).await;
        }
        Ok(subjects.len())
    }

    /// Approves the first members at a founding. People who already have a role keep it.
    pub(crate) async fn welcome_first(
        &self,
        topic: &TopicRef,
        people: Vec<AuthorId>,
    ) -> Result<(), Failure> {
        let (handle, community) = self.require_founder(topic).await?;
        let is_new = |key: &AuthorId| community.circle.role(*key) == CircleRole::Newcomer;
        let people = BTreeSet::from_iter(people).into_iter().filter(is_new);
        let subjects = Vec::from_iter(people.map(Subject::Key));
        handle
            .label_from(LONG_AGO, Word::Welcome, &subjects)
            .await?;
        self.send_link(&handle, &community, &subjects).await;
        Ok(())
    }

    /// Sends the founder's link to people who were approved.
    ///
    /// Labels travel in a second topic that only the founder's followers join. Without the link, a person who does not
    /// follow the founder yet would never learn of their approval.
    async fn send_link(&self, handle: &TopicHandle, community: &Community, people: &[Subject]) {
        let link = TopicLink {
            name: community.topic.name.clone(),
            founder: Some(community.circle.founder()),
            post: None,
        };
        let link = link.to_string();
        let until = UnixMs(self.stored.now().0 + INVITATION_MS);
        for person in people {
            // A failure is only logged, because the approval counts without the link.
            if let Subject::Key(key) = person
                && let Err(error) = handle.send_invite(*key, &link, until).await
            {
                tracing::warn!(%error, "failed to send the link to somebody who was approved");
            }
        }
    }

    pub(crate) async fn hide_post(
        &self,
        topic: &TopicRef,
        id: EventId,
        is_hidden: bool,
    ) -> Result<(), Failure> {
        let (handle, community) = self.require_host(topic).await?;
        let subject = Subject::Post(id);
        if community.circle.hidden_by(subject).is_some() == is_hidden {
            return Ok(());
        }
        let source = community.source(Scope::Plain);
        if is_hidden
            && self
                .stored
                .get_shown_posts(&source, vec![id])
                .await?
                .is_empty()
        {
            return Err(Failure::no_post(&community.topic.name, id.into()));
        }
        let word = if is_hidden { Word::Hide } else { Word::Welcome };
        write_labels(&handle, word, &[subject]).await
    }

    /// Makes a moderator an ordinary member, which voids the labels that they wrote.
    ///
    /// With `keeps_labels`, the founder first writes the same labels, so that those decisions stay in force.
    pub(crate) async fn dismiss_moderator(
        &self,
        topic: &TopicRef,
        person: AuthorId,
        keeps_labels: bool,
    ) -> Result<(), Failure> {
        let (handle, community) = self.require_founder(topic).await?;
        let circle = &community.circle;
        let changed = depending_on(circle, &without_moderator(&community, person)?);
        if keeps_labels {
            // Repeat the labels before the dismissal, so that nobody loses their approval in between.
            let (hidden, shown): (Vec<Subject>, Vec<Subject>) = changed
                .into_iter()
                .partition(|subject| circle.hidden_by(*subject).is_some());
            write_labels(&handle, Word::Hide, &hidden).await?;
            write_labels(&handle, Word::Welcome, &shown).await?;
        }
        write_labels(&handle, Word::Welcome, &[Subject::Key(person)]).await
    }

    async fn require_host(&self, topic: &TopicRef) -> Result<(TopicHandle, Community), Failure> {
        let handle = self.resolve_handle(topic).await?;
        let community = self.stored.find_community(topic).await?;
        if community.circle.role(self.stored.profile.author) != CircleRole::Host {
            let topic = community.topic.name;
            return Err(CommunityProblem::NotAHost { topic }.into());
        }
        Ok((handle, community))
    }

    async fn require_founder(&self, topic: &TopicRef) -> Result<(TopicHandle, Community), Failure> {
        let handle = self.resolve_handle(topic).await?;
        Ok((handle, self.stored.find_own_community(topic).await?))
    }
}

impl Stored {
    /// Shows whose roles, and how many posts, would change if a moderator were dismissed and their labels became void.
    pub(crate) async fn preview_dismissal(
        &self,
        topic: &TopicRef,
        person: AuthorId,
    ) -> Result<DismissalView, Failure> {
        let community = self.find_own_community(topic).await?;
        let before = &community.circle;
        let after = without_moderator(&community, person)?;
        let mut changes = Vec::new();
        let mut posts = 0;
        for subject in depending_on(before, &after) {
            match subject {
                Subject::Post(_) => posts += 1,
                Subject::Key(key) => changes.push(RoleChange {
                    author: self.get_author(key).await?,
                    from: before.role(key),
                    to: after.role(key),
                }),
            }
        }
        Ok(DismissalView { changes, posts })
    }

    /// The topic's name as the user typed it when they joined.
    async fn find_own_spelling(&self, community: &Community) -> Result<Option<String>, Failure> {
        let names = self.preferences().await?.names().await?;
        Ok(names.get(Named::Spelling(community.topic.id)))
    }

    /// Resolves a community, and fails unless the user is its founder.
    async fn find_own_community(&self, topic: &TopicRef) -> Result<Community, Failure> {
        let community = self.find_community(topic).await?;
        if community.circle.founder() != self.profile.author {
            let topic = community.topic.name;
            return Err(CommunityProblem::NotTheFounder { topic }.into());
        }
        Ok(community)
    }
}

/// Returns the circle as it would be if this moderator were an ordinary member.
fn without_moderator(community: &Community, person: AuthorId) -> Result<Circle, Failure> {
    let circle = &community.circle;
    let naming = circle.labels().find(|label| {
        let is_by_founder = label.by == circle.founder() && person != circle.founder();
        is_by_founder && label.subject == Subject::Key(person) && label.word == Word::Moderator
    });
    let naming = naming.ok_or_else(|| CommunityProblem::NotAModerator {
        topic: community.topic.name.clone(),
    })?;
    Ok(circle.with(Label {
        word: Word::Welcome,
        ..*naming
    }))
}

/// Lists the people whose role differs between two circles, and the posts that only one of them hides.
///
/// The hosts of `before` are left out.
fn depending_on(before: &Circle, after: &Circle) -> Vec<Subject> {
    let differs = |subject: &Subject| match *subject {
        Subject::Key(key) => ![CircleRole::Host, after.role(key)].contains(&before.role(key)),
        post => before.hidden_by(post).is_some() != after.hidden_by(post).is_some(),
    };
    let subjects = BTreeSet::from_iter(before.labels().map(|label| label.subject));
    subjects.into_iter().filter(differs).collect()
}

async fn write_labels(topic: &TopicHandle, word: Word, about: &[Subject]) -> Result<(), Failure> {
    if !about.is_empty() {
        topic.label(word, about).await?;
    }
    Ok(())
}

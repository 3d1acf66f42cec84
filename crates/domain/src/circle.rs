//! The circle of a public topic: a founder, the founder's moderators, and the people whom they approved.
//!
//! Owns the roles, and which events a circle topic takes. Both follow from the founder's key and the labels
//! alone. Must never depend on the reader, not even for the reader's own key: two honest nodes would hold
//! different sets for ever.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::{
    event::{AuthorId, EventOrder, SignedEvent, VerifiedEvent, membership::replaces},
    time::UnixMs,
    topic::{TopicId, TopicKeys, TopicName},
};

pub use crate::event::{Label, Page, Subject, Word};

/// What a key is in a topic with a founder. The first that fits decides.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum CircleRole {
    /// The founder, or a key whose label by the founder says `moderator`.
    Host,
    /// The latest label about it by any host says `hide`.
    Hidden,
    /// That label has another word.
    Member,
    /// No host has labelled it.
    Newcomer,
}

/// The page and the labels of a circle topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Circle {
    id: TopicId,
    founder: AuthorId,
    page: Page,
    page_order: Option<EventOrder>,
    /// Each author's latest label about each subject, also of authors who are no hosts.
    labels: BTreeMap<Subject, BTreeMap<AuthorId, Label>>,
}

impl Circle {
    /// The circle that these events make, in any order. Other events than its pages and labels are ignored.
    pub fn new<'a>(
        name: &TopicName,
        founder: AuthorId,
        events: impl IntoIterator<Item = &'a SignedEvent>,
    ) -> Self {
        let id = TopicKeys::of_circle(name.clone(), founder).id;
        let mut circle = Self {
            id,
            founder,
            page: Page::default(),
            page_order: None,
            labels: BTreeMap::new(),
        };
        for event in events.into_iter().filter(|it| it.circle() == Some(id)) {
            let order = event.order();
            if let Some(label) = event.label() {
                circle.add(label);
            } else if let Some(page) = event.page()
                && event.author() == founder
                && circle.page_order.is_none_or(|last| is_later(order, last))
            {
                (circle.page, circle.page_order) = (page, Some(order));
            }
        }
        circle
    }

    /// The circle after one more label, whatever its time.
    #[must_use]
    pub fn with(&self, label: Label) -> Self {
        let mut circle = self.clone();
        let about = circle.labels.entry(label.subject).or_default();
        about.insert(label.by, label);
        circle
    }

    /// The id of the circle topic.
    pub fn id(&self) -> TopicId {
        self.id
    }

    /// The founder.
    pub fn founder(&self) -> AuthorId {
        self.founder
    }

    /// The founder's latest page; empty if there is none.
    pub fn page(&self) -> &Page {
        &self.page
    }

    /// The role of a key.
    pub fn role(&self, key: AuthorId) -> CircleRole {
        if self.is_host(key) {
            return CircleRole::Host;
        }
        match self.deciding(Subject::Key(key)).map(|label| label.word) {
            Some(Word::Hide) => CircleRole::Hidden,
            Some(Word::Welcome | Word::Moderator) => CircleRole::Member,
            None => CircleRole::Newcomer,
        }
    }

    /// Whether a key is a host or a member.
    pub fn is_in(&self, key: AuthorId) -> bool {
        matches!(self.role(key), CircleRole::Host | CircleRole::Member)
    }

    /// Everybody who is no newcomer: the founder, and then the others by key.
    pub fn roles(&self) -> impl Iterator<Item = (AuthorId, CircleRole)> {
        let others = self.labels.keys().filter_map(|subject| match subject {
            Subject::Key(key) if *key != self.founder => Some(*key),
            _ => None,
        });
        let keys = [self.founder].into_iter().chain(others);
        keys.map(|key| (key, self.role(key)))
            .filter(|(_, role)| *role != CircleRole::Newcomer)
    }

    /// The founder, and then the moderators by key.
    pub fn hosts(&self) -> Vec<AuthorId> {
        let hosts = self.roles().filter(|(_, role)| *role == CircleRole::Host);
        hosts.map(|(key, _)| key).collect()
    }

    /// Each host's latest label about each subject.
    pub fn labels(&self) -> impl Iterator<Item = &Label> {
        let labels = self.labels.values().flat_map(BTreeMap::values);
        labels.filter(|label| self.is_host(label.by))
    }

    /// The latest label about a subject by any host.
    pub fn deciding(&self, subject: Subject) -> Option<&Label> {
        let labels = self.labels.get(&subject)?.values();
        labels
            .filter(|label| self.is_host(label.by))
            .reduce(|last, next| {
                if is_later(next.order, last.order) {
                    next
                } else {
                    last
                }
            })
    }

    /// The host who hid a key or a post, if it is hidden.
    pub fn hidden_by(&self, subject: Subject) -> Option<AuthorId> {
        let is_host = matches!(subject, Subject::Key(key) if self.is_host(key));
        let label = self.deciding(subject)?;
        (label.word == Word::Hide && !is_host).then_some(label.by)
    }

    /// The times of the labels about a subject, which a new one has to follow.
    pub fn label_times(&self, subject: Subject) -> Vec<UnixMs> {
        let labels = self.labels.get(&subject).into_iter();
        let labels = labels.flat_map(BTreeMap::values);
        labels.map(|label| label.order.at()).collect()
    }

    /// The event of the founder's latest page.
    pub fn page_order(&self) -> Option<EventOrder> {
        self.page_order
    }

    /// Whether the circle topic takes an event that [`admit`](crate::event::admit) lets pass: the page from
    /// the founder, labels from hosts, and all but entries from the circle.
    pub fn takes(&self, event: &VerifiedEvent) -> bool {
        let author = event.author();
        match event.circle() {
            None => self.is_in(author) && event.entry().is_none(),
            Some(id) if id != self.id => false,
            Some(_) if event.label().is_some() => self.is_host(author),
            Some(_) => author == self.founder,
        }
    }

    fn is_host(&self, key: AuthorId) -> bool {
        let about = self.labels.get(&Subject::Key(key));
        let by_founder = about.and_then(|about| about.get(&self.founder));
        key == self.founder || by_founder.is_some_and(|label| label.word == Word::Moderator)
    }

    fn add(&mut self, label: Label) {
        let about = self.labels.entry(label.subject).or_default();
        let last = about.entry(label.by).or_insert(label);
        if is_later(label.order, last.order) {
            *last = label;
        }
    }
}

fn is_later(first: EventOrder, second: EventOrder) -> bool {
    replaces((first.at(), first.id), (second.at(), second.id))
}

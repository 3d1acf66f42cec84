//! Removes what unapproved people wrote from the answers and events of a moderated public topic.
//!
//! The *circle* is the founder, the moderators and the people whom they have approved. Everybody else is an outsider: a
//! *newcomer*, or a person whom a moderator has *hidden*. For a client with [`Scope::Circle`], every answer and every
//! event passes through here, so a use case may read everybody's posts without checking roles.
//!
//! Nothing that a hidden person wrote passes. What a newcomer wrote passes only if it is the very thing that was asked
//! for, such as a post by its id, a key-value entry or an invite. Their reactions are removed, and so is their name
//! where it stands beside something else, as in a list of peers. What the user wrote is never removed.

use std::{collections::BTreeMap, sync::Arc};

use kukuri_domain::{
    AuthorId, EventId, TopicId, TopicName, TopicRef,
    circle::{Circle, CircleRole},
    mailbox::{FileServerUrl, RelayUrl},
};

use super::{Client, Way, table::Pending};
use crate::{
    Code, Failure,
    catalogue::{causes::Conclusion, problems::CommunityProblem},
    use_cases::{
        context::Stored,
        devices::requests::DeviceAdmission,
        lookup::scope::Scope,
        messages::posts::{
            arrivals::{Arrivals, ArrivedPost},
            read::Posts,
        },
        values::Entries,
    },
    views::{self, AuthorView, TopicEvent},
};

/// The method that shows everybody's posts on purpose.
const READ_ALL: &str = "read.all";

/// The roles in each moderated topic, by the topic's id.
pub(super) type Circles = BTreeMap<TopicId, Arc<Circle>>;

/// What screening needs to know: who the user is, and who has which role.
#[derive(Clone, Copy)]
pub(super) struct Screen<'a> {
    pub(super) me: AuthorId,
    pub(super) circles: &'a Circles,
    /// The topic from which the screened value comes.
    pub(super) topic: Option<TopicId>,
}

/// An answer, an event, or a part of one.
#[diagnostic::on_unimplemented(
    note = "screen `{Self}` in client/screening.rs, or list it there under `unscreened!`"
)]
pub(super) trait Screened {
    /// Whether this type can contain anything that an outsider wrote. If not, the roles need not be loaded.
    const IS_SCREENED: bool = true;

    /// Removes the parts that outsiders wrote. Returns `false` if all of it has to go.
    fn screen(&mut self, screen: Screen<'_>) -> bool;
}

/// Screens the answer to a request about this topic, or about all. A node in another process does that itself.
pub(super) fn screened<'a, T: Screened + Send + 'a>(
    client: &'a Client,
    method: &str,
    topic: Option<TopicRef>,
    answer: Pending<'a, T>,
) -> Pending<'a, T> {
    let is_screened = T::IS_SCREENED && client.scope == Scope::Circle && method != READ_ALL;
    let stored = match &client.way {
        Way::Local(local) if is_screened => local.stored(),
        _ => return answer,
    };
    Box::pin(async move {
        // Load the roles first, so that this cannot fail after the request has written something.
        let circles = load_circles(stored, topic.as_ref()).await?;
        let mut answer = answer.await?;
        let screen = Screen {
            me: stored.profile.author,
            circles: &circles,
            topic: topic.and(circles.keys().next().copied()),
        };
        if circles.is_empty() || answer.screen(screen) {
            Ok(answer)
        } else {
            Err(CommunityProblem::AuthorHidden.into())
        }
    })
}

/// Loads the roles in this topic. Without a topic, loads those in all moderated topics, including left ones.
async fn load_circles(stored: &Stored, topic: Option<&TopicRef>) -> Result<Circles, Failure> {
    let founded = stored.list_founders().await?;
    let topics = match topic {
        Some(topic) if !founded.is_empty() => vec![topic.clone()],
        _ => Vec::from_iter(founded.keys().map(|id| TopicRef::IdPrefix(id.to_string()))),
    };
    let mut circles = Circles::new();
    for topic in topics {
        match stored.resolve_source(&topic, Scope::Circle).await {
            Ok((_, source)) => circles.extend(source.circle.map(|circle| (source.topic, circle))),
            // The request cannot read such a topic either, and reports the error itself.
            Err(failure) if matches!(failure.code, Code::NotJoined | Code::Ambiguous) => {}
            Err(failure) => return Err(failure),
        }
    }
    Ok(circles)
}

impl Screen<'_> {
    fn within(self, topic: TopicId) -> Self {
        let topic = Some(topic);
        Self { topic, ..self }
    }

    /// An author's role. The user always counts as approved (`Member`), and so does everybody in an unmoderated topic.
    pub(super) fn role(self, author: &AuthorView) -> CircleRole {
        match self.topic.and_then(|topic| self.circles.get(&topic)) {
            Some(circle) if author.pubkey != self.me => circle.role(author.pubkey),
            _ => CircleRole::Member,
        }
    }

    /// Whether an author is the founder, a moderator or approved.
    fn is_in(self, author: &AuthorView) -> bool {
        matches!(self.role(author), CircleRole::Host | CircleRole::Member)
    }

    fn hides(self, author: &AuthorView) -> bool {
        self.role(author) == CircleRole::Hidden
    }
}

impl<T: Screened> Screened for Vec<T> {
    const IS_SCREENED: bool = T::IS_SCREENED;

    fn screen(&mut self, screen: Screen<'_>) -> bool {
        self.retain_mut(|item| item.screen(screen));
        true
    }
}

impl<T: Screened> Screened for Option<T> {
    const IS_SCREENED: bool = T::IS_SCREENED;

    fn screen(&mut self, screen: Screen<'_>) -> bool {
        self.take_if(|item| !item.screen(screen));
        true
    }
}

impl Screened for views::PostView {
    fn screen(&mut self, screen: Screen<'_>) -> bool {
        // Remove the reactions of outsiders, and count those that are left.
        self.reactions.retain_mut(|reaction| {
            if reaction.by.iter().any(|author| !screen.is_in(author)) {
                reaction.by.retain(|author| screen.is_in(author));
                reaction.count = reaction.by.len() as u32;
            }
            reaction.count > 0
        });
        self.replies.last_by.take_if(|author| !screen.is_in(author));
        if let Some(quote) = &mut self.quote {
            quote.post.take_if(|post| !post.screen(screen));
        }
        !screen.hides(&self.author)
    }
}

impl Screened for views::PeerView {
    fn screen(&mut self, screen: Screen<'_>) -> bool {
        // The peer stays listed, but loses its author and name unless they are approved in one of its topics.
        let is_known = |author: &AuthorView| {
            let mut topics = self.topic_ids.iter();
            topics.any(|topic| screen.within(*topic).is_in(author))
        };
        if !self.author.as_ref().is_some_and(is_known) {
            self.author = None;
            self.name = None;
        }
        true
    }
}

impl Screened for views::TopicView {
    fn screen(&mut self, screen: Screen<'_>) -> bool {
        let screen = screen.within(self.id);
        let in_step = self.in_step.iter_mut().map(|one| &mut one.author);
        let out_of_step = self.out_of_step.iter_mut().map(|one| &mut one.author);
        for author in in_step.chain(out_of_step) {
            author.take_if(|author| !screen.is_in(author));
        }
        true
    }
}

impl Screened for views::FileDetails {
    fn screen(&mut self, screen: Screen<'_>) -> bool {
        self.holders.retain(|author| screen.is_in(author));
        true
    }
}

impl Screened for TopicEvent {
    fn screen(&mut self, screen: Screen<'_>) -> bool {
        match self {
            Self::Post { post, .. } => post.screen(screen) && screen.is_in(&post.author),
            Self::Entry { entry } => entry.screen(screen),
            Self::Profile { author }
            | Self::PeerAuthor { author, .. }
            | Self::Invited { author }
            | Self::Member { author, .. }
            | Self::UnknownTo { author } => screen.is_in(author),
            Self::PostChanged { .. }
            | Self::PostState { .. }
            | Self::PeerJoined { .. }
            | Self::PeerLeft { .. }
            | Self::State { .. }
            | Self::Fetched { .. }
            | Self::Progress { .. }
            | Self::Storage { .. }
            | Self::Standing { .. }
            | Self::File { .. }
            | Self::Operation { .. }
            | Self::Read
            | Self::Community
            | Self::Newcomers
            | Self::TopicJoined
            | Self::TopicLeft
            | Self::Resync => true,
        }
    }
}

/// Implements `Screened` for several types. Each row has a type, and the body of its [`Screened::screen`].
macro_rules! screened {
    (|$view:ident, $screen:ident| $($type:ty => $body:expr,)+) => {$(
        impl Screened for $type {
            fn screen(&mut self, $screen: Screen<'_>) -> bool {
                let $view = self;
                $body
            }
        }
    )+};
}

screened! {
    |view, screen|
    Posts => view.topic.screen(screen) && view.posts.screen(screen) && view.earlier.screen(screen),
    Arrivals => view.posts.screen(screen),
    views::MirrorsView => view.mirrors.screen(screen),
    views::MirrorView => screen.is_in(&view.author),
    ArrivedPost => view.post.screen(screen),
    Entries => view.entries.screen(screen),
    views::BookmarkView => view.post.screen(screen.within(view.topic_id)),
    views::CommunityView => view.pinned.screen(screen),
    views::EntryView => !screen.hides(&view.author),
    views::ExplainView => view.topic.screen(screen) && view.peers.screen(screen),
    views::FoundView => view.post.screen(screen.within(view.topic_id)),
    views::FounderView => !screen.hides(&view.author),
    views::InboxItemView => view.post.screen(screen.within(view.topic_id)),
    views::NotificationView => view.post.screen(screen),
    views::RequestView => !screen.within(view.topic_id).hides(&view.by),
    views::StatusView => view.topics.screen(screen),
    views::WaitingView => view.last_post.screen(screen),
}

/// Implements `Screened` for types that pass unchanged.
macro_rules! unscreened {
    ($module:ident::{$($type:ident),+ $(,)?}) => {
        unscreened!($($module::$type),+);
    };
    ($($type:ty),+ $(,)?) => {$(
        impl Screened for $type {
            const IS_SCREENED: bool = false;

            fn screen(&mut self, _: Screen<'_>) -> bool {
                true
            }
        }
    )+};
}

// These show outsiders on purpose: the lists that moderators work with, and a person whom the user has asked about.
unscreened! {
    views::{
        AuthorView, CandidatesView, ContactView, DismissalView, HiddenView, LinkPreview, PersonView, ProfileView,
    }
}

// These hold nothing that an outsider wrote.
unscreened! {
    (), bool, u64, usize, String, AuthorId, EventId, TopicName, RelayUrl, FileServerUrl, Conclusion, DeviceAdmission,
}
unscreened! {
    views::{
        AutoBackupView, BackupLacks, BackupView, BrowserOffer, BrowserView, BrowsersView, ChecksView, CircleMember,
        CommunityNews, DeviceRemovedView, DraftView, FileProgress, FileTotal, FileUsage, ForgottenView, FoundedView,
        HeardView,
        InspectedFile, InviteView, InvitedView, KeptFiles, KeyRequestView, LeavePreview, LeftTopicView, LogView,
        MailboxChangeView, MailboxView, MembersView, MoveOfferView, NameMark, OfferState, OperationResult,
        OperationView, OwnDevicesView,
        OwnedTopicView, PairingOffer, PhotosView, PlayableFile, PresenceView, PushObservation, ReceiptsView,
        RemadeView, RemovalView, SentRequestView, SentView, SmallCopyView, SwitchedOnView, SyncView,
        TicketPreview, TicketView, TopicPreferences, TriedFileServer, UnconfirmedMessage, UndeliveredView, UnfitRelay, UnreadView,
        WebObservation,
    }
}

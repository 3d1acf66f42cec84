//! Views: the plain data that requests return and subscriptions deliver, ready for a screen or for JSON.
//!
//! This file has the central ones: events, posts, topics and the node's status. The use cases build them, and the front
//! ends show them. Their JSON is the same for scripts, the control socket and the page. The page's TypeScript types are
//! generated from them, with these comments.
//!
//! Fields may be added, but never renamed or retyped within a major version. A view must never hold a type of an
//! adapter, nor a secret, unless it exists to hand one over, as [`TicketView`] does.
//!
//! The fields use the code's names (see `docs/glossary.md`): a *talk* is a direct message, a *ticket* is an invite, and
//! an *entry* is a key with its value. In a moderated topic, the *founder* is the person whose moderation the user
//! follows, a *host* is the founder or a moderator, and the *circle* is the hosts and the people whom they have
//! approved. A private topic is *recreated* when its owner replaces it with a new one, because a thief has the key that
//! controls it. In the comments, "here" means on this device, and an "own" post is one of the user's.

mod alerts;
mod backups;
mod bookmarks;
mod browsers;
mod checklist;
mod checks;
mod community;
mod delivery;
mod devices;
mod discovery;
mod entries;
mod export;
mod files;
mod inbox;
mod joining;
mod json;
mod machines;
mod mailbox;
mod members;
mod mirrors;
mod moves;
mod new_keys;
mod operations;
mod people;
mod preferences;
mod presence;
mod process;
mod scripts;
mod timer;
pub(crate) mod topic_parts;
mod topics;

use std::{collections::BTreeMap, net::SocketAddr, ops::Range};

use kukuri_domain::{
    AuthorId, ClockView, Epoch, EventId, PeerAddress, PeerId, SignedEvent, TopicId, TopicName,
    UnixMs,
    circle::CircleRole,
    event::{Meaning, Reply, is_mentioned, without_urls},
    file::MediaKind,
    peer::{ConnectionState, FoundBy, PathKind},
    topic::Visibility,
};
use serde::{Deserialize, Serialize, Serializer};

use crate::ports::{Edited, KeyStore, OtherCopy, PostState, ReactionCount, StoredPost};

pub use alerts::{Alert, Notice, NoticeKind, UnreadView, Withdrawal};
pub use backups::{
    AutoBackupView, BackupFilesView, BackupLacks, BackupView, EarlierDeviceView, FileTotal,
    KeyKind, MissingKeyView, OpenedBackupView, RestoredView,
};
pub use bookmarks::BookmarkView;
pub use browsers::{
    BrowserId, BrowserNotice, BrowserOffer, BrowserView, BrowsersView, NewcomerView, OfferState,
    PushForm, PushObservation, PushOutcome, SiteObservation, WebObservation, WebReach,
};
pub use checklist::{
    ChecklistLine, ChecklistView, Cure, DisputeView, LineState, NamedMember, OpenInvites,
    PairedLinesView, RemovedDeviceView, RenewedTalkView, StillInView,
};
pub use checks::{CheckName, CheckResult, CheckView, ChecksView};
pub use community::{
    CandidatesView, CircleMember, CommunityNews, CommunityView, DismissalView, FounderView,
    HiddenView, RoleChange, WaitingView,
};
pub use delivery::{DeliveryView, Reach, ReceiptsView, RecipientView};
pub use devices::{DeviceKind, DeviceRemovedView, Loss, OwnDeviceView, OwnDevicesView};
pub use discovery::ExplainView;
pub use entries::{EntryView, Outcome};
pub use export::ExportView;
pub use files::{
    Availability, FileDetails, FileProgress, FileState, FileUsage, FileView, ForgottenView,
    InspectedFile, KeptFiles, MissingFiles, PersonPhoto, PhotosView, PlayableFile, SmallCopyView,
    TopicFile, TopicPhoto,
};
pub use inbox::{
    FirstLine, FirstMessage, FoundedView, Hold, InboxItemView, InvitedView, RequestView,
    SentRequestView, TalkView,
};
pub use joining::{InviteNewsView, JoiningView};
pub use kukuri_ports::{DhtView, DiscoveryView, MdnsView, RelayView, TrafficView};
pub use kukuri_protocol::{
    discovery::{AttemptResult, AttemptView, SourceReasons, SourceState, SourceView},
    mailbox::{
        Pause as MailboxPause, RelayState as MailboxRelayState, uploads::FilesState as MailboxFiles,
    },
    membership::Standing,
    session::{Arrival, Counters, FlowView, StalledView},
};
pub use mailbox::{
    FileServerView, FileServersView, MailboxChangeView, MailboxFailure, MailboxGap,
    MailboxProposal, MailboxRelay, MailboxView, SwitchedOnView, TriedFileServer, UnfitRelay,
};
pub use members::{
    Access, DeviceView, HeardView, InviteView, LogEntryView, LogView, LogWhat, MemberChange,
    MemberView, MemberWarning, MembersView, OwnedTopicView, RecreatedTopic, RemovalView, Role,
    TicketPreview, TicketView,
};
pub use mirrors::{MirrorReport, MirrorState, MirrorView, MirrorsView};
pub use moves::{MoveOfferView, MoveState, ReplacedView, ReplacesView, UnconfirmedMessage};
pub use new_keys::{JoinedView, KeyRequestView, RemadeView, Replacement};
pub use operations::{
    OperationKind, OperationResult, OperationView, PairingOffer, ProgressView, Step,
};
pub use people::{ContactView, NameMark, PersonView};
pub use preferences::{Changed, DraftView, NotificationView, NotifyLevel, TopicPreferences};
pub use presence::{PersonPresence, PresenceView, ReadView, TypingView};
pub use process::ProcessView;
pub use scripts::ScriptEvent;
pub use timer::TimerView;
pub use topics::{
    LeavePreview, LeftTopicView, LimitsView, LinkPreview, NamedTopic, SharedTextView, SyncView,
    UndeliveredView,
};

/// An event that the subscribers of a topic get.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "snake_case")]
#[expect(
    clippy::large_enum_variant,
    reason = "most events are posts: a box would cost each of them an allocation"
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum TopicEvent {
    /// A post was stored on this device.
    Post {
        /// The post.
        #[serde(flatten)]
        post: PostView,
        /// Whether it was written here, arrived live, or was fetched later.
        arrival: Arrival,
    },
    /// Something that is shown with a post has changed, such as its replies, reactions, pin, bookmark or deletion. The
    /// subscriber should read the post again.
    PostChanged {
        /// The id of the post.
        id: EventId,
    },
    /// An author has published a new name or description.
    Profile {
        /// The author, with the name that they have now.
        author: AuthorView,
    },
    /// A write to the key-value store was stored on this device, and is now the current one of its key.
    Entry {
        /// The write.
        #[serde(flatten)]
        entry: EntryView,
    },
    /// The delivery of an own post or write has advanced.
    PostState {
        /// The id of the post or write.
        id: EventId,
        /// To how many peers it was sent, and how many have confirmed it.
        #[serde(with = "json::post_state")]
        #[cfg_attr(feature = "typescript", ts(as = "json::post_state::Form"))]
        state: PostState,
    },
    /// A peer became a neighbour.
    PeerJoined {
        /// The peer.
        peer: PeerId,
        /// How it was found.
        found_by: FoundBy,
        /// Milliseconds from joining the topic to this moment.
        after_ms: u64,
        /// Milliseconds that the successful search and dial took. `None` if this node did not dial it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "typescript", ts(optional))]
        search_ms: Option<u64>,
    },
    /// A neighbour has proved which author it belongs to.
    PeerAuthor {
        /// The neighbour.
        peer: PeerId,
        /// Its author.
        author: AuthorView,
    },
    /// A neighbour is gone.
    PeerLeft {
        /// The peer.
        peer: PeerId,
    },
    /// The topic's connection state changed.
    State {
        /// The new state.
        state: ConnectionState,
    },
    /// Events that this device had missed were fetched from a member.
    #[serde(rename = "sync")]
    Fetched {
        /// From whom.
        peer: PeerId,
        /// How many events were new here.
        new: u64,
    },
    /// Missing events are being fetched from a member.
    Progress {
        /// From whom.
        peer: PeerId,
        /// How many events have come.
        fetched: u64,
        /// How many are known to be missing, including those that have come.
        of: u64,
    },
    /// The store has begun to refuse the events of other people, or accepts them again.
    Storage {
        /// Since when and why; `None` when it works.
        stalled: Option<StalledView>,
    },
    /// The user has read more of the topic or the inbox, here or on another of their devices.
    Read,
    /// Somebody has joined a private topic, was named admin, or is no longer a member.
    Member {
        /// The member.
        author: AuthorView,
        /// What happened.
        change: MemberChange,
    },
    /// Somebody has sent the user an invite to a private topic, through this one.
    Invited {
        /// The sender.
        author: AuthorView,
    },
    /// A member's device refuses this one. It was restored from a backup, and its membership log does not list this
    /// device. If that lasts, the user needs a new invite.
    UnknownTo {
        /// Whose device it is.
        author: AuthorView,
    },
    /// Whether this device belongs to a private topic has changed.
    Standing {
        /// The new standing.
        standing: Standing,
    },
    /// More of a file is here, or something else about it has changed. It is sent at most five times a second for each
    /// file.
    File {
        /// Its state now.
        file: FileProgress,
    },
    /// A long operation has advanced or finished. It belongs to no topic.
    Operation {
        /// Its state.
        operation: OperationView,
    },
    /// The founder, the topic's description or pins, or the moderators' decisions have changed, and with them which
    /// posts are shown. Or a founder has approved the user. Only sent with the scope `Circle`.
    Community,
    /// The unapproved people of a moderated topic, or their posts, may have changed. Only sent with the scope `Circle`.
    Newcomers,
    /// The topic was joined.
    TopicJoined,
    /// The user has left the topic. This is its last event.
    TopicLeft,
    /// The subscriber should read everything again. It was too slow and missed events, or posts have appeared or
    /// disappeared because their author was let in or removed.
    Resync,
}

/// Something that happened in one of the node's topics.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct NodeEvent {
    /// The name of the topic. `None` for [`TopicEvent::Resync`] of a subscription to all topics, and for
    /// [`TopicEvent::Read`] with `changed`.
    pub topic: Option<TopicName>,
    /// The id of that topic.
    pub topic_id: Option<TopicId>,
    /// Which data to read again, if the event is a `read` without a topic.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "json::known"
    )]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub changed: Option<Changed>,
    /// What happened.
    #[serde(flatten)]
    pub event: TopicEvent,
}

impl NodeEvent {
    /// An event of one topic.
    pub fn of(topic: NamedTopic, event: TopicEvent) -> Self {
        Self {
            topic: Some(topic.name),
            topic_id: Some(topic.id),
            changed: None,
            event,
        }
    }

    /// An event that concerns no single topic.
    pub fn without_topic(event: TopicEvent) -> Self {
        Self {
            topic: None,
            topic_id: None,
            changed: None,
            event,
        }
    }

    /// An event that says what to read again, such as the preferences. It has the type `read`, because the clients of
    /// released versions fail on an unknown type.
    pub fn changed(changed: Changed) -> Self {
        Self {
            changed: Some(changed),
            ..Self::without_topic(TopicEvent::Read)
        }
    }
}

/// An author, as others know them. JSON adds `npub`, the key in its form for people (NIP-19).
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[cfg_attr(
    feature = "typescript",
    derive(ts_rs::TS),
    ts(as = "json::AuthorForm<'static>")
)]
pub struct AuthorView {
    /// The public key.
    pub pubkey: AuthorId,
    /// The name that they gave themselves, where one is known.
    pub name: Option<String>,
}

impl From<AuthorId> for AuthorView {
    fn from(pubkey: AuthorId) -> Self {
        Self { pubkey, name: None }
    }
}

impl Serialize for AuthorView {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let form = json::AuthorForm {
            pubkey: self.pubkey,
            npub: self.pubkey.npub(),
            name: self.name.as_deref(),
        };
        form.serialize(serializer)
    }
}

/// A post as a reader sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PostView {
    /// The event.
    pub event: SignedEvent,
    /// Author.
    pub author: AuthorView,
    /// When it was stored here.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub received_at: UnixMs,
    /// To how many peers it was sent, and how many have confirmed it.
    #[serde(with = "json::post_state")]
    #[cfg_attr(feature = "typescript", ts(as = "json::post_state::Form"))]
    pub state: PostState,
    /// The ids of the post that it replies to, and of its thread.
    pub reply: Option<Reply>,
    /// The answers to it, if it is the first post of a thread.
    pub replies: RepliesView,
    /// The reactions to it.
    pub reactions: Vec<ReactionView>,
    /// When its author deleted it. Its text must not be shown then.
    #[serde(default, with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub deleted_at: Option<UnixMs>,
    /// Whether this device has erased it after its deletion. Its event then has no content, so the signature no longer
    /// verifies.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_erased: bool,
    /// When it disappears.
    #[serde(
        default,
        with = "json::time_option",
        skip_serializing_if = "Option::is_none"
    )]
    #[cfg_attr(feature = "typescript", ts(optional, type = "string"))]
    pub expires_at: Option<UnixMs>,
    /// Whether it has no end although the topic had a timer when it was written. Its writer's device had not heard of
    /// the timer, or runs an older version. A `post` event does not have it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_missed_timer: bool,
    /// Its latest edit.
    pub edited: Option<EditedView>,
    /// When the user bookmarked it.
    #[serde(default, with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub bookmarked_at: Option<UnixMs>,
    /// The post that it quotes.
    pub quote: Option<QuoteView>,
    /// Its files; none if it was deleted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<FileView>,
    /// The URLs of its files on other servers, to be shown as text and never loaded; none if it was deleted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub external_files: Vec<String>,
    /// The post that it replies to. A subscription's `post` event never has this field.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub parent: Option<ParentView>,
    /// How many people have received it with its latest edit or deletion, if this device wrote that last version. A
    /// subscription's `post` event never has this field.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub delivery: Option<DeliveryView>,
    /// The role of its author, if the topic has a founder.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub role: Option<CircleRole>,
    /// The founder or moderator who has hidden this post or its author.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub hidden_by: Option<AuthorView>,
    /// The earlier topic in which it was written, if the present topic has replaced that one. Such a post can only be
    /// read.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub earlier_topic_id: Option<TopicId>,
    /// Whether this device wrote it in a topic that has since been replaced, and nobody has confirmed it. The node no
    /// longer tries to deliver it.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_undelivered: bool,
    /// Whether a thief may have written or edited it.
    ///
    /// A stolen device signs in its user's name. This is set if the author is an owner who has recreated the topic
    /// after a theft, and the post arrived after they reported that. Never show it as the reader's own. A
    /// subscription's `post` event never has this field.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_doubtful: bool,
}

/// What a reply shows of the post that it replies to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ParentView {
    /// Whether it can be shown.
    pub state: ParentState,
    /// Its author; `None` if it is missing or they are muted.
    pub author: Option<AuthorView>,
    /// The start of its present text, on one line. Empty unless `state` is `here`.
    pub line: String,
    /// The kinds of its files, if it has no text. `line` then names the first of them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub files: Vec<MediaKind>,
    /// When it expires. The reply must then stop showing `line`.
    #[serde(
        default,
        with = "json::time_option",
        skip_serializing_if = "Option::is_none"
    )]
    #[cfg_attr(feature = "typescript", ts(optional, type = "string"))]
    pub expires_at: Option<UnixMs>,
}

/// Whether the post that a reply names can be shown.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum ParentState {
    /// This device has it, and it can be shown.
    Here,
    /// This device does not have it.
    Missing,
    /// Its author deleted it.
    Deleted,
    /// The reader has muted its author.
    Muted,
}

/// The latest expiry that a view reports, in the year 9999. An author may sign a later one, which the JSON format of
/// times cannot express.
const LATEST_END: UnixMs = UnixMs(253_370_764_800_000);

/// The maximum length of a post's one-line summary, in characters.
const LINE_CHARS_MAX: usize = 200;

/// Returns the start of a text, with each run of white space and control characters replaced by one space.
pub(crate) fn one_line(text: &str) -> String {
    let words = text.split(|c: char| c.is_whitespace() || c.is_control());
    let words = words.filter(|word| !word.is_empty());
    let spaced = words.flat_map(|word| std::iter::once(' ').chain(word.chars()));
    spaced.skip(1).take(LINE_CHARS_MAX).collect()
}

/// A quoted post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct QuoteView {
    /// The id of the quoted post.
    pub id: EventId,
    /// What the author of the quote says about it; empty for a repost, which adds no text.
    pub words: String,
    /// The topic from which it comes, if that is another one.
    pub from: Option<TopicName>,
    /// The quoted post, without any post that it quotes in turn. `None` if this device does not have it, or if the
    /// reader has muted its author.
    pub post: Option<Box<PostView>>,
    /// Whether the reader has muted its author.
    pub is_muted: bool,
    /// The founder or moderator who has hidden the quoted post or its author. Then `post` is `None`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub hidden_by: Option<AuthorView>,
}

/// The latest edit of a post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct EditedView {
    /// The id of the edit's event.
    pub id: EventId,
    /// What the post says now.
    pub text: String,
    /// When it was written, by its author's clock.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
}

impl PostView {
    /// The view of a post from its event alone, without names, reactions, edits or replies.
    pub fn bare(event: SignedEvent, received_at: UnixMs, state: PostState) -> Self {
        let reply = match event.meaning() {
            Meaning::Post { reply } => reply,
            _ => None,
        };
        let quote = event.quote().map(|quote| QuoteView {
            id: quote.id,
            words: quote.words.to_owned(),
            from: None,
            post: None,
            is_muted: false,
            hidden_by: None,
        });
        Self {
            author: event.author().into(),
            is_erased: event.is_erased(),
            expires_at: event.expires_at().map(|end| end.min(LATEST_END)),
            files: FileView::all_of(&event),
            external_files: Vec::from_iter(event.external_files().into_iter().map(str::to_owned)),
            event,
            received_at,
            state,
            reply,
            replies: RepliesView::default(),
            reactions: Vec::new(),
            deleted_at: None,
            edited: None,
            bookmarked_at: None,
            quote,
            parent: None,
            delivery: None,
            role: None,
            hidden_by: None,
            earlier_topic_id: None,
            is_undelivered: false,
            is_doubtful: false,
            has_missed_timer: false,
        }
    }

    /// The present text, without the quoted post and the URLs of its files. Check [`deleted_at`](Self::deleted_at)
    /// before showing it.
    pub fn text(&self) -> &str {
        let text = match (&self.edited, &self.quote) {
            (Some(edited), _) => &edited.text,
            (None, Some(quote)) => &quote.words,
            (None, None) => self.event.content(),
        };
        without_urls(text, self.file_urls())
    }

    /// The URLs of all its files, also of those on other servers.
    pub fn file_urls(&self) -> impl Iterator<Item = &str> + Clone {
        let urls = self.files.iter().map(|file| &file.url);
        urls.chain(&self.external_files).map(String::as_str)
    }

    /// The start of its text on one line; for a repost, that of the quoted post.
    pub fn line(&self) -> String {
        one_line(self.shown().words())
    }

    /// The kinds of the post's files, if it has no text, so that [`Self::line`] describes a file. Otherwise empty.
    pub fn kinds_without_text(&self) -> Vec<MediaKind> {
        let shown = self.shown();
        let files = shown.files.iter().filter(|_| shown.text().is_empty());
        let files = files.filter(|file| !file.is_poster(&shown.files));
        files.map(|file| file.kind).collect()
    }

    /// This post; for a repost, the quoted one.
    fn shown(&self) -> &Self {
        let quoted = self.quote.as_ref().and_then(|quote| quote.post.as_deref());
        quoted
            .filter(|quoted| self.text().is_empty() && quoted.deleted_at.is_none())
            .unwrap_or(self)
    }

    /// Its text. A post without text gives the description or name of its first file instead, or else the URL of its
    /// first file on another server.
    pub fn words(&self) -> &str {
        match (self.text(), self.files.first()) {
            ("", Some(file)) => file.alt.as_deref().unwrap_or(&file.name),
            ("", None) => self.external_files.first().map_or("", String::as_str),
            (text, _) => text,
        }
    }

    /// The ids of the reader's own reactions, by their content.
    pub fn own_reactions(&self) -> BTreeMap<&str, EventId> {
        let reactions = self.reactions.iter();
        let own = reactions.filter_map(|given| Some((given.content.as_str(), given.own?)));
        own.collect()
    }

    /// Whether it replies to this person, or mentions their name or key.
    pub fn addresses(&self, person: &AuthorView) -> bool {
        let key = person.pubkey.to_string();
        let text = self.text();
        let mut tags = self.event.tags();
        tags.any(|tag| matches!(tag, [name, value, ..] if name == "p" && *value == key))
            || is_mentioned(text, person.name.as_deref().unwrap_or_default())
            || text.contains(&person.pubkey.npub())
    }
}

impl From<StoredPost> for PostView {
    fn from(post: StoredPost) -> Self {
        let bare = Self::bare(post.event, post.received_at, post.state);
        let last = post.answers.last;
        let quote = bare.quote.map(|quote| match post.quote {
            Some(stored) => QuoteView {
                from: stored.from,
                post: stored.post.map(|post| Box::new(Self::from(*post))),
                is_muted: stored.is_muted,
                hidden_by: None,
                ..quote
            },
            None => quote,
        });
        Self {
            author: AuthorView {
                name: post.name,
                ..bare.author
            },
            replies: RepliesView {
                count: post.answers.count,
                last_at: last.as_ref().map(|last| last.at),
                last_by: last.map(|last| AuthorView {
                    pubkey: last.author,
                    name: last.name,
                }),
            },
            reactions: post.reactions.into_iter().map(ReactionView::from).collect(),
            deleted_at: post.deleted_at,
            files: if post.deleted_at.is_some() {
                Vec::new()
            } else {
                bare.files
            },
            external_files: if post.deleted_at.is_some() {
                Vec::new()
            } else {
                bare.external_files
            },
            bookmarked_at: post.bookmarked_at,
            quote,
            edited: post
                .edited
                .map(|Edited { id, text, at }| EditedView { id, text, at }),
            ..bare
        }
    }
}

/// A reaction, an edit or a deletion that the user has just sent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct SentView {
    /// Its id.
    pub id: EventId,
    /// To how many peers it was sent, and how many have confirmed it.
    #[cfg_attr(feature = "typescript", ts(as = "json::post_state::Form"))]
    #[serde(with = "json::post_state")]
    pub state: PostState,
}

/// The answers in a thread, without deleted ones and those of muted authors.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct RepliesView {
    /// How many, up to [`REPLIES_COUNTED_MAX`](crate::ports::REPLIES_COUNTED_MAX).
    pub count: u32,
    /// When the newest was written, by its author's clock.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub last_at: Option<UnixMs>,
    /// By whom.
    pub last_by: Option<AuthorView>,
}

/// How often one reaction was given to a post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ReactionView {
    /// The emoji or word. `+` means a like.
    pub content: String,
    /// By how many authors.
    pub count: u32,
    /// The id of the user's own reaction, with which it can be deleted.
    pub own: Option<EventId>,
    /// The first 20 of those authors, by key.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub by: Vec<AuthorView>,
}

impl From<ReactionCount> for ReactionView {
    fn from(reaction: ReactionCount) -> Self {
        let ReactionCount {
            content,
            count,
            own,
            by,
        } = reaction;
        let by = by.into_iter();
        Self {
            content,
            count,
            own,
            by: by
                .map(|(pubkey, name)| AuthorView { pubkey, name })
                .collect(),
        }
    }
}

/// The name and description that an author has published.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct ProfileView {
    /// Who, and how they want to be called.
    pub author: AuthorView,
    /// Their description of themselves.
    pub about: Option<String>,
}

/// A post that a search found.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct FoundView {
    /// In which topic.
    pub topic: TopicName,
    /// The id of that topic.
    pub topic_id: TopicId,
    /// The post.
    #[serde(flatten)]
    pub post: PostView,
    /// The ranges of its text that match, counted in characters. The end of each is exclusive.
    #[serde(with = "json::ranges")]
    #[cfg_attr(feature = "typescript", ts(type = "[number, number][]"))]
    pub matches: Vec<Range<usize>>,
}

/// A peer that is connected in a topic.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PeerView {
    /// Endpoint id.
    pub id: PeerId,
    /// The author to whom it belongs, if it has proved that.
    pub author: Option<AuthorView>,
    /// Their name, where one is known.
    pub name: Option<String>,
    /// Path in use.
    pub path: PathKind,
    /// Round-trip time in milliseconds.
    pub rtt_ms: Option<u64>,
    /// How far its clock is ahead of ours in milliseconds, where it has said so.
    pub clock_skew_ms: Option<i64>,
    /// How it was found.
    pub found_by: FoundBy,
    /// Milliseconds from joining the topic until it was a neighbour.
    pub found_after_ms: u64,
    /// Milliseconds that the successful search and dial took. `None` if this node did not dial it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub search_ms: Option<u64>,
    /// The topics in which it is connected to this node.
    pub topics: Vec<TopicName>,
    /// The ids of those topics, in the same order.
    pub topic_ids: Vec<TopicId>,
    /// When it became connected.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub connected_at: UnixMs,
}

/// A member's device that was in sync with this one earlier, and is not known to be now.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct OutOfStepView {
    /// Its endpoint.
    pub peer: PeerId,
    /// The person whose device it is, if it has proved that. Only the command line uses this field.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(skip))]
    pub author: Option<AuthorView>,
    /// When a comparison last found that both devices had the same events.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub last: UnixMs,
}

/// A member's device that is known to have the same events as this one.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct InStepView {
    /// Its endpoint.
    pub peer: PeerId,
    /// The person whose device it is, if it has proved that. Only the command line uses this field.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(skip))]
    pub author: Option<AuthorView>,
    /// Since when every comparison has found the same events.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub since: UnixMs,
    /// When a comparison last found that.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub last: UnixMs,
}

/// A topic that the profile has joined.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TopicView {
    /// Name.
    pub name: TopicName,
    /// Id.
    pub id: TopicId,
    /// Who may join.
    pub visibility: Visibility,
    /// Whether it is a private topic that machines join by its name and a shared secret. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub has_shared_secret: bool,
    /// The number of a private topic's present epoch, the period in which its members use one secret.
    pub epoch: Epoch,
    /// Whether this device is a member of the private topic, waits to be let in, or is out; `None` in a public topic,
    /// and while no node is running.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub standing: Option<Standing>,
    /// The wait of this device after it has accepted an invite. A direct message has none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub joining: Option<Box<JoiningView>>,
    /// What has become of the topic's invites, if the user has to know anything.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub invite_news: Option<Box<InviteNewsView>>,
    /// The other person and the state of the conversation, if it is a direct message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub talk: Option<TalkView>,
    /// The warning that its owner has recreated it; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub replaced: Option<Box<ReplacedView>>,
    /// The old topic, if this one was recreated to replace it; absent otherwise.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub replaces: Option<Box<ReplacesView>>,
    /// Its mailbox, the Nostr relays at which messages wait for offline members. Absent if this device uses no relay
    /// for it, and nobody proposes one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub mailbox: Option<Box<MailboxView>>,
    /// The timer after which new messages disappear; absent while it is off.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub timer: Option<Box<TimerView>>,
    /// The last change of the timer, if another device made it and the user has not seen it here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub timer_change: Option<Box<TimerView>>,
    /// How many messages from this device disappeared before every member had confirmed them. Absent if there are none.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub expired_unconfirmed: u64,
    /// The founder whom the user follows in a public topic.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub founder: Option<AuthorView>,
    /// The id of the circle topic, which has only the events of the people whom that founder has approved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub circle_id: Option<TopicId>,
    /// The title to show: the user's nickname for it, or else the title that an admin has set, or else its name as it
    /// was spelled. For a direct message, the nickname or name of the other person.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub title: Option<String>,
    /// The title that the other members see, if the user has chosen another one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub original_title: Option<String>,
    /// The title that an admin has given a private topic; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub shared_title: Option<Box<SharedTextView>>,
    /// The description that an admin has given a private topic; absent if there is none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub description: Option<Box<SharedTextView>>,
    /// Which posts cause a notification unless it is muted: the user's choice, or the default.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub notify: Option<NotifyLevel>,
    /// The newest post that is not deleted. Only the request `topic.list` fills it, and only for a private topic.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub last_post: Option<Box<PostView>>,
    /// The state of its connection; `None` while no node is running.
    pub state: Option<ConnectionState>,
    /// Connected neighbours.
    pub neighbours: usize,
    /// Stored posts.
    pub posts: u64,
    /// Posts of others that have arrived since the topic was last read, and are not deleted.
    pub unread: u64,
    /// Whether the user has marked it as unread. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_marked_unread: bool,
    /// How many of the unread posts arrived late, and so sort before a post that was already read. Absent if none did.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub late: u64,
    /// How many of the user's posts, edits, reactions and deletions are dated in the future by a wrong clock, and have
    /// reached no member. The request `resend` sends them again with the present time. Absent if there are none.
    #[serde(default, skip_serializing_if = "is_zero")]
    pub dated_ahead: u64,
    /// When the newest post was written, by its author's clock.
    #[serde(with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub last_post_at: Option<UnixMs>,
    /// The time before which this device has dropped events for lack of space. `None` while the whole history is kept.
    #[serde(default, with = "json::time_option")]
    #[cfg_attr(feature = "typescript", ts(type = "string | null"))]
    pub complete_since: Option<UnixMs>,
    /// The approximate disk space that the events take.
    pub stored_bytes: u64,
    /// The part of `stored_bytes` that is taken by events from before `complete_since` which were kept all the same.
    pub spared_bytes: u64,
    /// The part of `stored_bytes` that the current entries, the profiles and the membership log take.
    pub current_bytes: u64,
    /// The quota for the recent events, which are `stored_bytes` without the two parts above. `None` if there is none.
    pub ceiling_bytes: Option<u64>,
    /// A hash of the topic's events, as last sent to the neighbours for comparison. `None` until one was sent.
    pub fingerprint: Option<String>,
    /// How many members are known to have the same events as this device now; `None` while no node is running.
    pub complete_with: Option<u64>,
    /// The devices that are known to have the same events as this one now, sorted by id.
    pub in_step: Vec<InStepView>,
    /// The devices that had the same events as this one at some time since the node started, but are not known to now.
    /// Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub out_of_step: Vec<OutOfStepView>,
    /// Why the events of other people cannot be stored at the moment; `None` while they can.
    pub stalled: Option<StalledView>,
    /// The limits that a public topic has reached; absent while it has reached none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub limits: Option<LimitsView>,
    /// How this machine's clock compares with the clocks of the topic's members.
    pub clock: ClockView,
    /// Counts of the events that were received, stored and refused.
    pub counters: Counters,
    /// How fast posts arrive, and how much work is queued. Empty while no node is running.
    pub flow: FlowView,
}

fn is_zero(count: &u64) -> bool {
    *count == 0
}

/// The status of a node, or of a profile whose node does not run.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct StatusView {
    /// Program version.
    pub version: String,
    /// Name of the profile.
    pub profile: String,
    /// The user.
    pub author: AuthorView,
    /// This node's endpoint id.
    pub peer_id: PeerId,
    /// Where the secrets are.
    pub key_store: KeyStore,
    /// Process that runs the node; `None` while none runs.
    pub pid: Option<u32>,
    /// How long it has been running.
    pub uptime_ms: u64,
    /// Local UDP sockets.
    pub listen: Vec<SocketAddr>,
    /// Where others may reach this node: `ip:port`, or a relay's URL.
    #[serde(with = "json::addresses")]
    #[cfg_attr(feature = "typescript", ts(type = "string[]"))]
    pub addresses: Vec<PeerAddress>,
    /// Joined topics.
    pub topics: Vec<TopicView>,
    /// The ways of finding members.
    pub discovery: DiscoveryView,
    /// What is known about this machine's clock, from the topic in which the most members have reported their time.
    pub clock: ClockView,
    /// Another process that uses the keys of this profile, if one was seen. That happens when the profile's folder was
    /// copied, and both copies run.
    pub other_copy: Option<OtherCopyView>,
    /// The amount of data that the connections have carried.
    pub traffic: TrafficView,
    /// The memory and processor time that the node uses.
    pub process: ProcessView,
    /// The problems that the node found in its machine and its environment when it started.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<CheckView>,
}

/// Another process that uses the keys of this profile.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct OtherCopyView {
    /// Where it is: `ip:port`, or a relay's URL.
    pub address: String,
    /// When it was seen last.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub seen_at: UnixMs,
}

impl From<OtherCopy> for OtherCopyView {
    fn from(other: OtherCopy) -> Self {
        Self {
            address: other.address.to_string(),
            seen_at: other.seen_at,
        }
    }
}

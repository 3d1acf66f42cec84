//! The table of all requests to a profile. Each is declared once, for Rust, the control socket, the window and
//! browsers.
//!
//! A row has these parts, from which `table` generates the code:
//!
//! - the method's name on the control socket, which may call every method;
//! - the [`FrontEnd`]s that may call it too;
//! - its variant of [`Request`] with the parameters, and the type of the answer;
//! - the method of [`Client`], and the use case that it calls.
//!
//! The rows' documentation also becomes the page `docs/reference/methods.md`.
//!
//! A method or a parameter must never be removed or renamed, because other people's programs rely on both.
//!
//! A request that only reads resolves its topic with `find_readable`, and so also works in a topic that was left.
//! `topic.show` is the exception, because callers use it to learn whether a topic is joined.
//!
//! A use case that takes the client's [`Scope`] can leave out the unapproved people of a moderated topic. In that
//! scope, every answer also passes through `screening`, so a new type of answer must be listed there.
//!
//! A method that is marked `(client)` consists of other requests. It runs in the caller's process.
//!
//! The rows use the code's names (see `docs/glossary.md`):
//!
//! - A *talk* is a direct message, a *ticket* is the text of an invite, and an *entry* is a key with its value.
//! - In a moderated public topic, the *founder* is the person whose moderation the user follows. A *host* is the
//!   founder or a moderator, to *welcome* is to approve, and a *newcomer* is not approved yet.
//! - In a private topic, each person's *member key* gives their devices access. The *owner key* founded the topic and
//!   names its admins. A *statement* is one signed item of the membership log, such as an invite or a removal.
//! - *Safety words* are five words that two people compare by voice, to rule out an impostor.
//! - A *mailbox* is the Nostr relays at which a private topic's messages wait for members who are offline.
//!
//! "This person" is the user, on any of their devices, and "here" means on this device.

use kukuri_domain::{
    AuthorId, DeviceId, EntryKey, EventId, EventRef, FileId, PeerId, TopicId, TopicName, TopicRef,
    UnixMs,
    circle::Word,
    mailbox::{FileServerUrl, RelayUrl},
    shared_text::SharedText,
};
use kukuri_protocol::membership::Command;
use zeroize::Zeroizing;

use super::{
    Arrivals, BookmarkQuery, Client, Cursor, DeviceAdmission, Entries, EntryForm, EntryQuery,
    FileForm, FindQuery, FrontEnd, InboxQuery, Posts, ReadQuery, Scope, Way, composed,
    front_end::Query as _,
    screening::screened,
    table::{Method, Params, Pending, argument, in_span, owned, requests, to_json, topics},
};
#[cfg(doc)]
use crate::Code;
use crate::{
    catalogue::{
        Language,
        causes::{Cause, Conclusion},
    },
    engine::Condition,
    ports::{Crop, PreviewSize},
    use_cases::{messages::posts::forward::Consent, values::Listed},
    views::{
        AuthorView, AutoBackupView, BackupLacks, BackupView, BookmarkView, BrowserOffer,
        BrowserView, BrowsersView, CandidatesView, ChecksView, CircleMember, CommunityNews,
        CommunityView, ContactView, DeviceKind, DeviceRemovedView, DismissalView, DraftView,
        EntryView, ExplainView, FileDetails, FileProgress, FileTotal, FileUsage, ForgottenView,
        FoundView, FoundedView, FounderView, HeardView, HiddenView, InboxItemView, InspectedFile,
        InviteView, InvitedView, KeptFiles, KeyRequestView, LeavePreview, LeftTopicView,
        LinkPreview, LogView, Loss, MailboxChangeView, MailboxView, MembersView, MirrorReport,
        MirrorsView, MoveOfferView, NameMark, NotificationView, NotifyLevel, OfferState,
        OperationResult, OperationView, OwnDevicesView, OwnedTopicView, PairingOffer, PeerView,
        PersonView, PhotosView, PlayableFile, PostView, PresenceView, ProfileView, PushObservation,
        ReceiptsView, RemadeView, RemovalView, RequestView, SentRequestView, SentView,
        SmallCopyView, StatusView, SwitchedOnView, SyncView, TicketPreview, TicketView,
        TopicPreferences, TopicView, TriedFileServer, UnconfirmedMessage, UndeliveredView,
        UnfitRelay, UnreadView, WaitingView, WebObservation, WebReach,
    },
};

/// An alias, because the macro accepts only one level of generics in a parameter's type.
type EventIds = Vec<EventId>;

requests! {
    |local, scope|

    // Topics

    /// Joins a public topic and begins to search for its members. Joining again changes nothing. If no node runs, the
    /// topic is recorded, and joined at the next start. If a joined private topic has the name, that one is returned
    /// unless `public` is set. `spelling` is the name as it was typed, which a node keeps as the title.
    ///
    /// # Errors
    /// [`Code::Refused`] without `public` for a name that was private here, has an `@`, or is the title of a private
    /// topic; [`Code::Network`], [`Code::Database`] and other storage errors, [`Code::Closed`].
    "topic.join" [Window, Browser] TopicJoin {
        topic: TopicRef,
        #[serde(default)] public: bool,
        #[serde(default)] spelling: Option<String>,
    } -> TopicView,
    pub fn join_topic = local.join_topic(&topic, public, spelling.as_deref());

    /// Checks whether a name that a person has typed may be joined without asking them. Nothing changes.
    ///
    /// # Errors
    /// [`Code::NotConfirmed`] if it means a public topic, and the person may have meant a private one; those of
    /// [`join_topic`](Self::join_topic).
    "topic.check_join" [] TopicCheckJoin { topic: TopicRef } -> (),
    pub fn check_join = local.stored().check_join(&topic);

    /// What a link to a public topic names. Nothing is sent, and nothing changes.
    ///
    /// # Errors
    /// [`Code::Usage`] for a damaged link; [`Code::Refused`] for a name that kukuri reserves for itself;
    /// [`Code::Database`].
    "link.preview" [Window, Browser] LinkPreview { link: String } -> LinkPreview,
    pub fn preview_link(client) = composed::preview_link(client, &link);

    /// Joins the public topic that a link names. It does not follow the founder whom the link may name.
    ///
    /// # Errors
    /// Those of [`preview_link`](Self::preview_link) and [`join_topic`](Self::join_topic); without `public`,
    /// [`Code::Refused`] also if a joined private topic has the name.
    "link.join" [Window, Browser] LinkJoin { link: String, #[serde(default)] public: bool } -> TopicView,
    pub fn join_link = local.join_link(&link, public);

    /// How many people have posted in a topic in the last seven days, without muted ones.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "topic.writers" [Window, Browser] TopicWriters { topic: TopicRef } -> usize,
    pub fn count_writers = local.stored().count_writers(&topic, scope);

    /// Leaves a topic on all devices. Its posts and its keys stay in the database.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`] and other storage errors.
    "topic.leave" [Window, Browser] TopicLeave { topic: TopicRef } -> bool,
    pub fn leave = local.leave_topic(&topic);

    /// What the others lose if this person leaves a topic.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::NoNode`].
    "topic.leave_preview" [Window, Browser] TopicLeavePreview { topic: TopicRef } -> LeavePreview,
    pub fn leave_preview = local.node()?.preview_leave(&topic);

    /// The messages of the last 90 days that this device has written in a private topic, and that a member has not
    /// confirmed, newest first.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::NoNode`].
    "topic.unconfirmed" [Window, Browser] TopicUnconfirmed { topic: TopicRef } -> Vec<UnconfirmedMessage>,
    pub fn unconfirmed_messages = local.node()?.show_unconfirmed(&topic);

    /// The age in milliseconds of the oldest post or value of the last 90 days that this device has written, and that
    /// no other device has confirmed. `None` if there is none.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::NoNode`].
    "topic.unconfirmed_age" [] TopicUnconfirmedAge { topic: TopicRef } -> Option<u64>,
    pub fn unconfirmed_age_ms = local.node()?.measure_unconfirmed_age(&topic);

    /// The private topics and talks that were left, by name.
    ///
    /// # Errors
    /// [`Code::Database`].
    "topic.left" [Window, Browser] TopicLeft -> Vec<LeftTopicView>,
    pub fn left_topics = local.stored().list_left_views();

    /// Deletes the posts, the membership log and the keys of a topic of which this device is no longer a member. Nobody
    /// is told.
    ///
    /// # Errors
    /// [`Code::Refused`] if it still is one; [`Code::NotJoined`] if nothing of the topic is here; [`Code::Ambiguous`],
    /// [`Code::Database`] and other storage errors.
    "topic.erase" [Window] TopicErase { topic: TopicRef } -> (),
    pub fn erase_topic = local.erase_topic(&topic);

    /// Looks for members of one topic or of all, and exchanges events with them for at most `timeout_ms`. Unless
    /// `without_files` is set, it then waits for the files that are on their way. With `extends`, it goes on after that
    /// time while what the two had at the start still moves.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::NoNode`]. It is not an error if no member answers.
    "topic.sync" [] TopicSync {
        #[serde(default)] topic: Option<TopicRef>,
        timeout_ms: u64,
        #[serde(default)] without_files: bool,
        #[serde(default)] extends: bool,
    } -> Vec<SyncView>,
    pub fn request_sync = local.node()?.sync_topics(topic.as_ref(), timeout_ms, without_files, extends);

    /// The milliseconds since a topic was last in sync with a member, as the last node has recorded it. `None` if that
    /// is not known.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "topic.sync_age" [] TopicSyncAge { topic: TopicRef } -> Option<u64>,
    pub fn sync_age_ms = local.stored().measure_sync_age(&topic);

    /// The private topics with writes from this device that no other device is known to have.
    ///
    /// # Errors
    /// [`Code::Database`].
    "topic.undelivered" [Window] TopicUndelivered -> Vec<UndeliveredView>,
    pub fn undelivered = local.stored().list_undelivered();

    /// Sends again those of the user's posts, edits, reactions and deletions that a wrong clock has dated in the
    /// future. Copies with today's time and new ids take their place. Returns the number of copies.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::NoNode`], and those of [`post`](Self::post).
    "resend" [Window, Browser] Resend { topic: TopicRef } -> u64,
    pub fn resend = local.node()?.resend_events(&topic);

    /// The joined topics, by name. Private topics and talks have their last post.
    ///
    /// # Errors
    /// [`Code::Database`], [`Code::Closed`].
    "topic.list" [Window, Browser] TopicList -> Vec<TopicView>,
    pub fn topics = local.list_topics(scope);

    /// One joined topic.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`], [`Code::Closed`].
    "topic.show" [] TopicShow { topic: TopicRef } -> TopicView,
    pub fn topic = local.show_topic(&topic, scope);

    /// The preferences of each topic for which this person has ever chosen any.
    ///
    /// # Errors
    /// [`Code::Database`].
    "topic.preferences" [Window, Browser] TopicPreferences -> Vec<TopicPreferences>,
    pub fn topic_preferences = local.stored().list_topic_preferences();

    /// Mutes or unmutes a topic on all devices, and sets which posts notify on this one. A parameter that is `None`
    /// leaves its setting unchanged.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "topic.set_preferences" [Window, Browser] TopicSetPreferences {
        topic: TopicRef,
        #[serde(default)] is_muted: Option<bool>,
        #[serde(default)] notify: Option<NotifyLevel>,
    } -> (),
    pub fn set_topic_preferences = local.node()?.set_topic_preferences(&topic, is_muted, notify);

    /// Mutes a topic on all devices, for up to a week from now. That replaces any earlier mute.
    ///
    /// # Errors
    /// [`Code::Usage`] for 0 or a longer time; [`Code::NotJoined`], [`Code::NoNode`], [`Code::DiskFull`] and other
    /// storage errors.
    "topic.mute_for" [Window, Browser] TopicMuteFor { topic: TopicRef, duration_ms: u64 } -> (),
    pub fn mute_topic_for = local.node()?.mute_topic_for(&topic, duration_ms);

    /// Marks a topic as unread on all devices, or removes that mark. Its posts stay read. A front end removes the mark
    /// when the user opens the topic.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "topic.mark_unread" [Window, Browser] TopicMarkUnread { topic: TopicRef, is_marked: bool } -> (),
    pub fn mark_topic_unread = local.node()?.mark_topic_unread(&topic, is_marked);

    /// Gives a topic a title on all devices of this person, or removes it. For a direct message, it sets the other
    /// person's nickname.
    ///
    /// # Errors
    /// [`Code::Usage`] unless it is one short line; [`Code::NotJoined`], [`Code::NoNode`], [`Code::DiskFull`] and other
    /// storage errors.
    "topic.set_nickname" [Window, Browser] TopicSetNickname {
        topic: TopicRef,
        #[serde(default)] nickname: Option<String>,
    } -> TopicView,
    pub fn set_topic_nickname = local.node()?.set_topic_nickname(&topic, nickname.as_deref());

    /// As an admin, sets the title of a private topic that all members see. An empty text removes it. The topic's name
    /// stays the same. Returns `None` if that changes nothing.
    ///
    /// # Errors
    /// [`Code::Usage`] unless it is one short line; [`Code::NotPrivate`]; [`Code::Refused`] in a direct message, and
    /// if this person is no admin; those of [`post`](Self::post).
    "topic.set_title" [Window, Browser] TopicSetTitle { topic: TopicRef, text: String } -> Option<SentView>,
    pub fn set_title = local.node()?.set_shared_text(&topic, SharedText::Title, &text);

    /// As an admin, sets the description of a private topic. An empty text removes it. Returns `None` if that changes
    /// nothing.
    ///
    /// # Errors
    /// [`Code::TooLong`]; otherwise those of [`set_title`](Self::set_title).
    "topic.set_description" [Window, Browser] TopicSetDescription { topic: TopicRef, text: String } -> Option<SentView>,
    pub fn set_description = local.node()?.set_shared_text(&topic, SharedText::Description, &text);

    /// Sets how long the new messages of a private topic last, for all members: from a day to four weeks, or with 0 for
    /// ever. Returns `None` if that changes nothing.
    ///
    /// # Errors
    /// [`Code::Usage`] for another duration; [`Code::NotPrivate`]; [`Code::Refused`] for a direct message that the
    /// other person has not joined yet; those of [`post`](Self::post).
    "topic.set_timer" [Window, Browser] TopicSetTimer { topic: TopicRef, duration_ms: u64 } -> Option<SentView>,
    pub fn set_timer = local.node()?.set_timer(&topic, duration_ms);

    /// Dismisses the notices about a topic's timer on this device. `change` is the revision of the timer that the user
    /// has seen. `unconfirmed` is the number that they were shown of messages which disappeared before every member had
    /// confirmed them.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::DiskFull`] and other storage errors.
    "topic.dismiss_timer_notices" [Window, Browser] TopicDismissTimerNotices {
        topic: TopicRef,
        #[serde(default)] change: Option<EventId>,
        #[serde(default)] unconfirmed: u64,
    } -> (),
    pub fn dismiss_timer_notices = local.stored().dismiss_timer_notices(&topic, change, unconfirmed);

    /// Records the user's word that this device's clock is right. For a week, a disappearing message in this topic is
    /// then sent even if it has ended already by the clocks of the others.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::DiskFull`] and its kin.
    "topic.trust_clock" [Window, Browser] TopicTrustClock { topic: TopicRef } -> (),
    pub fn trust_clock = local.stored().trust_clock(&topic);

    // Mailboxes

    /// The mailbox of a private topic on this device.
    ///
    /// # Errors
    /// [`Code::NotPrivate`], [`Code::NotJoined`]; [`Code::Refused`] for the user's notes to themselves.
    "mailbox.show" [Window, Browser] MailboxShow { topic: TopicRef } -> MailboxView,
    pub fn mailbox = local.show_mailbox(&topic);

    /// The relays of the setting `mailbox.suggested`, in the order in which they are tried. It contacts none.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    "mailbox.suggested" [Window, Browser] MailboxSuggested -> Vec<RelayUrl>,
    pub fn suggested_relays = local.node()?.suggest_relays();

    /// The file servers that a yes to these relays also accepts, or without any to the suggested ones. There are none
    /// after the user's no. It contacts no server.
    ///
    /// # Errors
    /// [`Code::Usage`], [`Code::NoNode`].
    "mailbox.file_servers" [Window, Browser] MailboxFileServers {
        #[serde(default)] relays: Vec<String>,
    } -> Vec<FileServerUrl>,
    pub fn suggested_file_servers = local.node()?.suggest_file_servers(&relays);

    /// Says whether the files of all topics with a mailbox may wait at file servers. After a no, the node deletes its
    /// uploads there.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    "mailbox.answer_files" [Window, Browser] MailboxAnswerFiles { accept: bool } -> (),
    pub fn answer_file_servers = local.node()?.answer_file_servers(accept);

    /// Tests relays, adds them to a topic's mailbox, and proposes them to the members. Without `relays`, a mailbox that
    /// is off gets the first three suggested ones that pass.
    ///
    /// # Errors
    /// [`Code::Refused`] if a named relay fails the test, if every suggested one does, or if they are too many;
    /// [`Code::Usage`], [`Code::NoNode`], and those of [`mailbox`](Self::mailbox).
    "mailbox.add" [Window, Browser] MailboxAdd {
        topic: TopicRef,
        #[serde(default)] relays: Vec<String>,
    } -> SwitchedOnView,
    pub fn add_mailbox_relays = local.node()?.add_relays(&topic, &relays, None);

    /// Accepts or declines the relays that a member proposes. `relays` are those that the user was shown; without
    /// any, it answers the present proposal.
    ///
    /// # Errors
    /// [`Code::NotFound`] without a proposal; [`Code::Refused`] if it has changed, or if they are too many;
    /// [`Code::NoNode`], and those of [`mailbox`](Self::mailbox).
    "mailbox.answer" [Window, Browser] MailboxAnswer {
        topic: TopicRef,
        accept: bool,
        #[serde(default)] relays: Vec<String>,
    } -> MailboxView,
    pub fn answer_mailbox = local.node()?.answer_proposal(&topic, accept, &relays, None);

    /// Removes relays from a topic's mailbox, and from the direct messages that got them from this topic. Without
    /// `relays`, it switches the mailbox off. The node then tries once to erase what it has stored there.
    ///
    /// # Errors
    /// [`Code::NotFound`] for a relay that the topic never used; [`Code::Usage`], [`Code::NoNode`], and those of
    /// [`mailbox`](Self::mailbox).
    "mailbox.drop" [Window, Browser] MailboxDrop {
        topic: TopicRef,
        #[serde(default)] relays: Vec<String>,
    } -> MailboxView,
    pub fn drop_mailbox_relays = local.node()?.drop_relays(&topic, &relays, None);

    /// Replaces the relays of a topic's mailbox that have failed for a week with suggested ones that pass the test, and
    /// proposes these to the members.
    ///
    /// # Errors
    /// [`Code::NotFound`] without such a relay; [`Code::Refused`] if every suggested one fails; [`Code::NoNode`], and
    /// those of [`mailbox`](Self::mailbox).
    "mailbox.replace" [Window, Browser] MailboxReplace { topic: TopicRef } -> SwitchedOnView,
    pub fn replace_mailbox_relays = local.node()?.replace_relays(&topic, None);

    /// Dismisses the warnings that messages may be missing here, and that some of the user's messages were dropped from
    /// the mailbox.
    ///
    /// # Errors
    /// [`Code::NoNode`], and those of [`mailbox`](Self::mailbox).
    "mailbox.dismiss" [Window, Browser] MailboxDismiss { topic: TopicRef } -> MailboxView,
    pub fn dismiss_mailbox_warnings = local.node()?.dismiss_mailbox_warnings(&topic);

    /// Tests all suggested relays, and returns those that fail. It changes no mailbox.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    "mailbox.try" [] MailboxTry -> Vec<UnfitRelay>,
    pub fn try_suggested_relays = local.node()?.try_suggested_relays();

    /// Tests the file servers that go with the suggested relays, each with a few random bytes.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    "mailbox.try_files" [] MailboxTryFiles -> Vec<TriedFileServer>,
    pub fn try_file_servers = local.node()?.try_suggested_file_servers();

    /// Like `topic.sync`, but once the mailboxes were read it waits only a moment for a member.
    ///
    /// # Errors
    /// Those of [`request_sync`](Self::request_sync).
    "mailbox.sync" [] MailboxSync { #[serde(default)] topic: Option<TopicRef>, timeout_ms: u64 } -> Vec<SyncView>,
    pub fn sync_mailboxes = local.node()?.sync_mailboxes(topic.as_ref(), timeout_ms);

    /// Reverts the changes that the browser with this id has made to a topic's mailbox, and returns them. Later changes
    /// from elsewhere are kept.
    ///
    /// # Errors
    /// [`Code::NotFound`] if no such change is left; [`Code::Refused`] if the relays would be too many;
    /// [`Code::NotJoined`], [`Code::NoNode`].
    "mailbox.revert" [Window] MailboxRevert { topic: TopicRef, browser: String } -> MailboxChangeView,
    pub fn revert_mailbox = local.node()?.revert_mailbox(&topic, &browser);

    /// Waits at most `timeout_ms` until each of the topic's relays has failed, or has been read and holds the pending
    /// posts and removals. A topic without a mailbox answers at once. It also works in a topic that was just left.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::NoNode`].
    "mailbox.flush" [] MailboxFlush { topic: TopicRef, timeout_ms: u64 } -> MailboxView,
    pub fn flush_mailbox = local.node()?.flush_mailbox(&topic, timeout_ms);

    /// Waits for as long as this device's uploads and deletions at file servers advance. Before and after that, it waits
    /// like `mailbox.flush`.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::NoNode`].
    "mailbox.flush_files" [] MailboxFlushFiles { topic: TopicRef, timeout_ms: u64 } -> (),
    pub fn flush_mailbox_files = local.node()?.flush_mailbox_files(&topic, timeout_ms);

    // Private topics

    /// Founds a private topic. When it returns `Ok`, the topic and its keys are on the disk. This
    /// profile calls it `local_name`; by default `name`.
    /// `spelling` is the name as it was typed, which all members see as the title.
    ///
    /// # Errors
    /// [`Code::Refused`] if another private topic has that name; [`Code::NoNode`], [`Code::DiskFull`] and other
    /// storage errors; then there is no topic.
    "topic.create" [Window, Browser] TopicCreate {
        name: TopicName,
        #[serde(default)] local_name: Option<TopicName>,
        #[serde(default)] spelling: Option<String>,
    } -> TopicView,
    pub fn create_as = local.node()?.create_private_topic(name, local_name, spelling.as_deref());

    /// Gives a private topic another name, for this person alone.
    ///
    /// # Errors
    /// [`Code::Refused`] if another private topic has the name; [`Code::NotPrivate`],
    /// [`Code::NotJoined`], [`Code::NoNode`].
    "topic.rename" [] TopicRename { topic: TopicRef, name: TopicName } -> TopicView,
    pub fn rename = local.node()?.rename_topic(&topic, name);

    /// Founds a private topic, and invites everybody who is in the topic `from`, except the people in `without`.
    /// `through_public` means the same as in the request `talk`.
    ///
    /// # Errors
    /// [`Code::NotFound`] if nobody else is known there; those of
    /// [`create_as`](Self::create_as).
    "topic.create_from" [] TopicCreateFrom {
        name: TopicName,
        from: TopicRef,
        #[serde(default)] without: Vec<AuthorId>,
        #[serde(default)] local_name: Option<TopicName>,
        #[serde(default)] spelling: Option<String>,
        #[serde(default)] through_public: bool,
    } -> FoundedView,
    pub fn create_from_with = local.node()?.create_from(name, &from, &without, local_name, spelling.as_deref(), through_public);

    /// Reads what an invite claims, and derives its safety words. Nothing is sent, and nothing changes.
    ///
    /// # Errors
    /// [`Code::Ticket`], [`Code::Database`].
    "ticket.preview" [Window, Browser] TicketPreview { ticket: String } -> TicketPreview,
    pub fn preview_ticket(client) = composed::preview_ticket(client, &Zeroizing::new(ticket));

    /// Asks the members of a private topic to let this device in. The topic's view and events later show whether they
    /// have. `local_name` is as in `topic.create`. The invite's relays become a proposal, which `mailbox.answer` accepts.
    ///
    /// # Errors
    /// [`Code::Ticket`], [`Code::Refused`], [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "topic.accept" [Window, Browser] TopicAccept {
        ticket: String,
        #[serde(default)] local_name: Option<TopicName>,
    } -> TopicView,
    pub fn accept_as = local.node()?.accept_ticket(&Zeroizing::new(ticket), local_name);

    /// Makes a ticket for a private topic. Only the devices of this person see the `label`. With `once` and a mailbox,
    /// the invite is kept: only this device admits by it, and needs no meeting for that.
    ///
    /// # Errors
    /// [`Code::Refused`] if the user may not invite; [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::NoNode`].
    "topic.invite" [Window, Browser] TopicInvite {
        topic: TopicRef,
        #[serde(default)] once: bool,
        #[serde(default)] expires_at: Option<UnixMs>,
        #[serde(default)] label: Option<String>,
    } -> TicketView,
    pub fn invite_labelled = local.node()?.create_invite(&topic, once, expires_at, label.as_deref());

    /// Sends a person a request to join a private topic, through a talk or a topic that both share.
    ///
    /// # Errors
    /// [`Code::NotFound`] if they share none; [`Code::Refused`] if the person is a member already, if the topic is a
    /// direct message, if the user may not invite, or if a stolen device may read every shared topic;
    /// [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::NoNode`].
    "topic.invite_person" [Window, Browser] TopicInvitePerson { topic: TopicRef, person: AuthorId } -> InvitedView,
    pub fn invite_person = local.node()?.invite_person(&topic, person);

    /// The open invites of a private topic; with `all`, the closed ones too.
    ///
    /// # Errors
    /// [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::NoNode`].
    "topic.invites" [Window, Browser] TopicInvites { topic: TopicRef, #[serde(default)] all: bool } -> Vec<InviteView>,
    pub fn list_invites = local.list_invites(&topic, all);

    /// Whether another member has received this device's latest removal, invite or leave.
    ///
    /// # Errors
    /// [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "topic.heard" [Window, Browser] TopicHeard { topic: TopicRef } -> HeardView,
    pub fn heard = local.show_heard(&topic);

    /// The private topics, joined or left, whose other members have yet to receive this device's removal, invite or
    /// leave.
    ///
    /// # Errors
    /// [`Code::Database`].
    "topic.unheard" [Window, Browser] TopicUnheard -> Vec<HeardView>,
    pub fn unheard = local.list_unheard();

    /// Closes one invite, or all. With `since`, it also removes the people who joined with it after the statement that
    /// has this id.
    ///
    /// # Errors
    /// [`Code::Refused`], [`Code::NotFound`], [`Code::NotPrivate`], [`Code::NotJoined`],
    /// [`Code::NoNode`].
    "topic.revoke" [Window, Browser] TopicRevoke {
        topic: TopicRef,
        #[serde(default)] invite: Option<EventId>,
        #[serde(default)] since: Option<EventId>,
    } -> (),
    pub fn revoke = local.node()?.run_command(&topic, Command::Revoke { invite, since });

    /// The members of a private topic.
    ///
    /// # Errors
    /// [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::NoNode`].
    "topic.members" [Window, Browser] TopicMembers { topic: TopicRef } -> MembersView,
    pub fn members = local.list_members(&topic);

    /// Dismisses the warning with this `code`. If two devices removed each other, that holds on all of the user's
    /// devices. For the people whom a line of the checklist names, it holds on this one. A later case warns again.
    ///
    /// # Errors
    /// [`Code::NotFound`] if the warning has ended or changed; [`Code::NotJoined`], [`Code::NoNode`].
    "topic.all_clear" [Window, Browser] TopicAllClear { topic: TopicRef, code: String } -> (),
    pub fn give_all_clear = local.node()?.give_all_clear(&topic, &code);

    /// Ends the topic's line of the checklist, if it waits only for devices or an admin, or the topic was left. A
    /// device that has not heard of the theft may still serve the thief, and an unrevoked invite may let him in.
    ///
    /// # Errors
    /// [`Code::Refused`] if the topic has no such line; [`Code::NotJoined`], [`Code::NoNode`].
    "topic.end_line" [Window] TopicEndLine { topic: TopicRef } -> (),
    pub fn end_line = local.node()?.end_line(&topic);

    /// Moves from the topic `old` to the accepted `topic` as soon as that offers to replace it, also after a restart.
    /// Call it only if the user has compared the invite's safety words by voice, and has said yes to the move.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::NoNode`].
    "topic.agree_to_move" [Window, Browser] TopicAgreeToMove { topic: TopicRef, old: TopicRef } -> (),
    pub fn agree_to_move = local.node()?.agree_to_move(&topic, &old);

    /// Removes somebody from a private topic and closes all its invites. The others get a new secret. With `since`,
    /// what they did as an admin after the statement that has this id is void.
    ///
    /// # Errors
    /// [`Code::Refused`], [`Code::NotFound`], [`Code::NotPrivate`], [`Code::NotJoined`],
    /// [`Code::NoNode`].
    "topic.remove" [Window, Browser] TopicRemove {
        topic: TopicRef,
        person: AuthorId,
        #[serde(default)] since: Option<EventId>,
    } -> (),
    pub fn remove_member = local.node()?.remove_member(&topic, person, since);

    /// The members who have lost a device, and ask this person to confirm a new key.
    ///
    /// # Errors
    /// [`Code::Database`].
    "topic.key_requests" [Window, Browser] TopicKeyRequests -> Vec<KeyRequestView>,
    pub fn key_requests = local.list_key_requests();

    /// Confirms the request of `person` that has these safety words: lets their new member key in, closes all invites,
    /// and removes their other keys. Confirming an admin needs the owner key.
    ///
    /// # Errors
    /// [`Code::NotFound`] without a request; [`Code::Refused`] for other words; those of
    /// [`remove_member`](Self::remove_member).
    "topic.confirm" [Window, Browser] TopicConfirm { topic: TopicRef, person: AuthorId, words: String } -> (),
    pub fn confirm_key = local.node()?.confirm_key(&topic, person, &words);

    /// Recreates a private topic whose owner key was stolen, and says which of its members have not joined the new one.
    /// It invites nobody. If the user founded `topic`, the new topic gets its entries and its photo, the old one gets a
    /// post in `language` that warns the members, and the user moves to the new one. The new topic takes over the old
    /// one's name, unless `name` gives it its own. Repeating the request, for the old or the new topic, founds no
    /// further one.
    ///
    /// # Errors
    /// [`Code::Refused`] for a talk; [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::NoNode`].
    "topic.remake" [Window] TopicRemake {
        topic: TopicRef,
        #[serde(default)] name: Option<TopicName>,
        #[serde(default)] language: Option<Language>,
    } -> RemadeView,
    pub fn remake = local.node()?.recreate_topic(&topic, name, language);

    /// What the user should know before moving to a recreated topic. `topic` is the old or the new one.
    ///
    /// # Errors
    /// [`Code::NotFound`] without an offer; [`Code::Ambiguous`] for an old topic with several; [`Code::NotJoined`],
    /// [`Code::NoNode`].
    "topic.move_offer" [Window, Browser] TopicMoveOffer { topic: TopicRef } -> MoveOfferView,
    pub fn move_offer = local.node()?.show_move_offer(&topic);

    /// Moves to a topic that replaces another, on this device, and returns the new one. The new one takes over the
    /// name, the nickname and the settings, and also shows the old one's posts. The old one is renamed and stops
    /// running, but the user stays a member of it.
    ///
    /// # Errors
    /// Those of [`move_offer`](Self::move_offer); [`Code::DiskFull`] and other storage errors.
    "topic.move" [Window, Browser] TopicMove { topic: TopicRef } -> TopicView,
    pub fn move_topic = local.node()?.move_topic(&topic);

    /// Undoes a move on this device, and returns the old topic. The new one stays joined.
    ///
    /// # Errors
    /// [`Code::NotFound`] without a move; [`Code::Refused`] if this device is no longer a member of the old topic;
    /// [`Code::NoNode`].
    "topic.undo_move" [Window, Browser] TopicUndoMove { topic: TopicRef } -> TopicView,
    pub fn undo_move = local.node()?.undo_move(&topic);

    /// Dismisses the warning that a topic was recreated, on all devices, so that the user can write there again.
    /// Returns the topic.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "topic.stay" [Window, Browser] TopicStay { topic: TopicRef } -> TopicView,
    pub fn stay = local.node()?.stay_in_topic(&topic);

    /// Stops waiting for a member of `topic` to join the recreated topic that has replaced it.
    ///
    /// # Errors
    /// [`Code::NotFound`] if it was not recreated; [`Code::NotJoined`], [`Code::NoNode`].
    "topic.skip" [Window] TopicSkip { topic: TopicRef, person: AuthorId } -> RemadeView,
    pub fn skip_member = local.node()?.skip_member(&topic, person);

    /// Names an admin of a private topic.
    ///
    /// # Errors
    /// Those of [`remove_member`](Self::remove_member).
    "topic.admin" [Window] TopicAdmin { topic: TopicRef, person: AuthorId } -> (),
    pub fn name_admin = local.node()?.run_command(&topic, Command::NameAdmin(person));

    /// The private topics that this person founded, or whose owner key is on this device. Direct messages are left out.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Database`].
    "topic.owned" [] TopicOwned -> Vec<OwnedTopicView>,
    pub fn owned_topics(client) = composed::owned_topics(client);

    /// The owner key of a private topic, also of one that was left. It is a secret.
    "topic.owner_key" [] TopicOwnerKey { topic: TopicRef } -> String,
    pub(super) fn owner_key_text = local.node()?.export_owner_key(&topic);

    /// Stores the owner key of a private topic on this device. `key` is the text that `topic.owner_key` returns.
    ///
    /// # Errors
    /// [`Code::Ticket`] if the text is not an owner key, or is that of another topic; those of
    /// [`remove_member`](Self::remove_member).
    "topic.take_owner_key" [] TopicTakeOwnerKey { topic: TopicRef, key: String } -> (),
    pub fn take_owner_key = local.node()?.take_owner_key(&topic, &Zeroizing::new(key));

    /// Deletes the owner key of a private topic on this device. The caller must have saved a copy first.
    ///
    /// # Errors
    /// Those of [`remove_member`](Self::remove_member).
    "topic.forget_owner_key" [] TopicForgetOwnerKey { topic: TopicRef } -> (),
    pub fn forget_owner_key = local.node()?.forget_owner_key(&topic);

    /// Lets an owner whose member key was lost or stolen join again with a new one, by the owner key on this device.
    /// Once the node has compared membership logs with another person, it revokes all invites and removes the owner's
    /// other member keys.
    ///
    /// # Errors
    /// [`Code::Refused`] without the owner key; [`Code::NotJoined`], [`Code::NoNode`].
    "topic.return" [Window] TopicReturn { topic: TopicRef } -> TopicView,
    pub fn return_as_owner = local.node()?.return_as_owner(&topic);

    /// Finishes `topic.return` without waiting for another member's answer, if this device knows of no other person.
    /// Anybody who has joined without its knowledge is shut out. Does nothing if no return is waiting.
    ///
    /// # Errors
    /// [`Code::Refused`] without the owner key; [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::NoNode`].
    "topic.return_alone" [Window] TopicReturnAlone { topic: TopicRef } -> (),
    pub fn return_alone = local.node()?.run_command(&topic, Command::ReturnAlone);

    /// Gives a private topic a new secret.
    ///
    /// # Errors
    /// Those of [`remove_member`](Self::remove_member).
    "topic.rotate" [] TopicRotate { topic: TopicRef } -> (),
    pub fn rotate = local.node()?.run_command(&topic, Command::Rotate);

    /// The membership log of a private topic: its invites, joins and removals.
    ///
    /// # Errors
    /// [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::NoNode`].
    "topic.log" [Window, Browser] TopicLog { topic: TopicRef } -> LogView,
    pub fn topic_log = local.read_topic_log(&topic);

    /// The people who were removed from a private topic; `None` for a public topic.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "topic.removals" [] TopicRemovals { topic: TopicRef } -> Option<Vec<RemovalView>>,
    pub fn removals = local.list_removals(&topic);

    // Public topics with a founder

    /// The founder, moderators, description and pinned posts of a public topic, and the reader's role; `None` without a
    /// founder.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "community" [Window, Browser] Community { topic: TopicRef } -> Option<CommunityView>,
    pub fn community = local.show_community(&topic);

    /// Follows a founder on all devices of this person, or with `None` goes back to the topic without moderation.
    ///
    /// # Errors
    /// [`Code::Refused`] for a private topic; [`Code::NotJoined`], [`Code::Network`], [`Code::DiskFull`] and other
    /// storage errors.
    "community.set_founder" [Window, Browser] CommunitySetFounder {
        topic: TopicRef,
        #[serde(default)] founder: Option<AuthorId>,
    } -> TopicView,
    pub fn set_founder = local.set_founder(&topic, founder, scope);

    /// The people whom this person could approve on becoming the founder: those whom the previous founder had approved,
    /// or else everybody who has posted.
    ///
    /// # Errors
    /// [`Code::Refused`] for a private topic; [`Code::NotJoined`], [`Code::Database`].
    "community.candidates" [Window, Browser] CommunityCandidates { topic: TopicRef } -> CandidatesView,
    pub fn candidates = local.list_candidates(&topic);

    /// Founds a community: makes this person the founder, welcomes `people`, and sets the description unless it is
    /// blank. With `inherits`, it takes over the earlier founder's pins, hidden people and hidden posts, and also their
    /// description unless `about` is given. With an `announcement`, it posts that text with a link that names the new
    /// founder, if others have written in the topic. After a failure, it can be repeated.
    ///
    /// # Errors
    /// Those of [`set_founder`](Self::set_founder), [`set_about`](Self::set_about) and [`post`](Self::post).
    "community.found" [Window, Browser] CommunityFound {
        topic: TopicRef,
        people: Vec<AuthorId>,
        #[serde(default)] about: Option<String>,
        #[serde(default)] announcement: Option<String>,
        #[serde(default)] inherits: bool,
    } -> TopicView,
    pub fn found_community = local.found_community(&topic, people, about.as_deref(), announcement.as_deref(), inherits, scope);

    /// Approves the first people as the founder. It overrules no moderator's decision, not even one that this device
    /// has yet to receive.
    ///
    /// # Errors
    /// [`Code::Refused`] for anybody else; those of [`post`](Self::post).
    "community.welcome_first" [Window, Browser] CommunityWelcomeFirst { topic: TopicRef, people: Vec<AuthorId> } -> (),
    pub fn welcome_first = local.node()?.welcome_first(&topic, people);

    /// Sets the description of a topic whose founder is this person.
    ///
    /// # Errors
    /// [`Code::Refused`] for anybody else; [`Code::TooLong`]; those of [`post`](Self::post).
    "community.set_about" [Window, Browser] CommunitySetAbout { topic: TopicRef, about: String } -> (),
    pub fn set_about = local.node()?.set_about(&topic, &about);

    /// Approves or hides people, which the founder and moderators may do, or names moderators, which only the founder
    /// may. `word` says which. Returns how many got a new role.
    ///
    /// # Errors
    /// [`Code::Refused`] for anybody else, and for hiding a host; those of [`post`](Self::post).
    "community.label" [Window, Browser] CommunityLabel { topic: TopicRef, people: Vec<AuthorId>, word: Word } -> usize,
    pub fn label = local.node()?.label_people(&topic, people, word);

    /// Hides a post, or shows it again. Only the founder and moderators may.
    ///
    /// # Errors
    /// [`Code::Refused`] for anybody else; [`Code::NoEvent`]; those of [`post`](Self::post).
    "community.hide_post" [Window, Browser] CommunityHidePost { topic: TopicRef, id: EventId, is_hidden: bool } -> (),
    pub fn hide_post = local.node()?.hide_post(&topic, id, is_hidden);

    /// What would change if the founder ended a moderator's role. Nothing changes.
    ///
    /// # Errors
    /// [`Code::Refused`] unless the user is the founder; [`Code::NotFound`] if the person is not a moderator.
    "community.dismissal" [Window, Browser] CommunityDismissal { topic: TopicRef, person: AuthorId } -> DismissalView,
    pub fn dismissal = local.stored().preview_dismissal(&topic, person);

    /// Makes a moderator an ordinary member, which voids their decisions. With `keeps_labels`, the founder first
    /// repeats those decisions as their own.
    ///
    /// # Errors
    /// Those of [`dismissal`](Self::dismissal) and [`post`](Self::post).
    "community.dismiss" [Window, Browser] CommunityDismiss { topic: TopicRef, person: AuthorId, keeps_labels: bool } -> (),
    pub fn dismiss = local.node()?.dismiss_moderator(&topic, person, keeps_labels);

    /// The other founders whom the user could follow in a public topic: those who have posted a link there that names
    /// them as founder, or have approved the user. They are in the order in which they were first seen.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "community.founders" [Window, Browser] CommunityFounders { topic: TopicRef } -> Vec<FounderView>,
    pub fn founders = local.stored().list_announced_founders(&topic);

    /// The founder, the moderators, and then the members by name.
    ///
    /// # Errors
    /// Those of [`newcomers`](Self::newcomers).
    "community.members" [Window, Browser] CommunityMembers { topic: TopicRef } -> Vec<CircleMember>,
    pub fn circle_members = local.stored().list_circle_members(&topic);

    /// Up to `limit` newcomers who have posted: former members first, then the newest.
    ///
    /// # Errors
    /// [`Code::Refused`] without a founder; [`Code::NotJoined`], [`Code::Database`].
    "community.newcomers" [Window, Browser] CommunityNewcomers { topic: TopicRef, limit: u32 } -> Vec<WaitingView>,
    pub fn newcomers = local.list_newcomers(&topic, limit);

    /// The people and posts that hosts have hidden, the last hidden first.
    ///
    /// # Errors
    /// Those of [`newcomers`](Self::newcomers).
    "community.hidden" [Window, Browser] CommunityHidden { topic: TopicRef } -> Vec<HiddenView>,
    pub fn hidden = local.stored().list_hidden(&topic);

    /// The items of the inbox about the reader's roles, and for a host about newcomers, newest first.
    ///
    /// # Errors
    /// [`Code::Database`].
    "community.news" [Window, Browser] CommunityNewsList -> Vec<CommunityNews>,
    pub fn community_news = local.stored().list_community_news();

    // Devices and talks

    /// The user's devices, as the membership logs of the private topics list them.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Closed`].
    "device.list" [Window, Browser] DeviceList -> OwnDevicesView,
    pub fn own_devices = local.node()?.list_own_devices();

    /// Adds a device to the devices of this person. Pairing calls it after the device has proved the ticket, and before
    /// it gets the account's key.
    ///
    /// # Errors
    /// [`Code::Refused`] if only another device can do this; [`Code::NoNode`], [`Code::DiskFull`] and other storage
    /// errors.
    "device.add" [] DeviceAdd { device: DeviceId, peer_id: PeerId } -> DeviceAdmission,
    pub fn add_device = local.node()?.add_device(device, peer_id);

    /// Completes a pairing that the added device has confirmed. It gets access to every private topic, and a full
    /// device gets the member keys.
    ///
    /// # Errors
    /// [`Code::NotFound`] if it was not added; those of [`add_device`](Self::add_device).
    "device.confirm" [] DeviceConfirm { peer_id: PeerId, kind: DeviceKind } -> (),
    pub fn confirm_device = local.node()?.confirm_device(peer_id, kind);

    /// Names this device, or another one of this person.
    ///
    /// # Errors
    /// [`Code::Profile`] for a name that no person could have; [`Code::NotFound`], [`Code::NoNode`].
    "device.rename" [Window] DeviceRename { #[serde(default)] peer_id: Option<PeerId>, name: String } -> (),
    pub fn rename_device = local.node()?.rename_device(peer_id, &name);

    /// Removes one of the user's devices from every private topic, now and later. `device.list` then has a checklist of
    /// what is left to do. Unless the device was wiped, this also ends the sync between the user's devices, and signs
    /// out every browser of this one.
    ///
    /// # Errors
    /// [`Code::NotFound`] if it has access to none; [`Code::Refused`] for this device; [`Code::NoNode`],
    /// [`Code::DiskFull`] and other storage errors.
    "device.remove" [Window] DeviceRemove { peer_id: PeerId, #[serde(default)] loss: Loss } -> DeviceRemovedView,
    pub fn remove_device = local.node()?.remove_device(peer_id, loss);

    /// Opens the direct message with a person, a private topic of two. If they have asked for one, this accepts their
    /// request. Otherwise it is founded, and they are asked through a topic that both share. With the user's own key,
    /// it opens their notes. After a theft, a thief who can read the request could join in the other person's place. So
    /// the request waits while the stolen device may read every shared private topic, and goes through a public topic
    /// only with `through_public`.
    ///
    /// # Errors
    /// [`Code::NotConfirmed`] if it needs `through_public`, [`Code::NotFound`] if they share no topic,
    /// [`Code::Refused`] for too many requests, [`Code::NoNode`], and storage errors.
    "talk" [Window, Browser] Talk { person: AuthorId, #[serde(default)] through_public: bool } -> TopicView,
    pub fn talk_with = local.node()?.open_talk(person, through_public);

    /// Records that the user has seen the messages that came with the request for a direct message, up to this time.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::NoNode`], and storage errors.
    "talk.seen" [Window, Browser] TalkSeen { topic: TopicRef, until: UnixMs } -> (),
    pub fn mark_lines_seen = local.node()?.mark_messages_seen(&topic, until);

    /// The invites and requests for a direct message that wait for the user's answer. Those of known people come first,
    /// and within each group the newest.
    ///
    /// # Errors
    /// [`Code::Database`].
    "request.list" [Window, Browser] TalkList -> Vec<RequestView>,
    pub fn requests = local.stored().list_requests();

    /// The requests and personal invites from this device whose recipient has not confirmed them.
    ///
    /// # Errors
    /// [`Code::Database`].
    "request.sent" [Window, Browser] TalkSent -> Vec<SentRequestView>,
    pub fn sent_requests = local.stored().list_sent_requests();

    /// Joins the topic to which a request invites.
    ///
    /// # Errors
    /// [`Code::NotFound`] if it has expired, [`Code::NoNode`], and storage errors.
    "request.accept" [Window, Browser] TalkAccept {
        id: EventId,
        #[serde(default)] local_name: Option<TopicName>,
    } -> TopicView,
    pub fn accept_request = local.node()?.accept_request(id, local_name);

    /// Declines a request, which hides further ones of its sender for 30 days. The sender is not told.
    ///
    /// # Errors
    /// Those of [`accept_request`](Self::accept_request).
    "request.decline" [Window, Browser] TalkDecline { id: EventId } -> (),
    pub fn decline_request = local.node()?.decline_request(id);

    // Writing

    /// Posts, or answers the post `reply_to`. The node copies the `files` before it answers; with files the text may be
    /// empty. The page may not pass `files`, since they are paths on the disk. `timer_ms` is the timer for disappearing
    /// messages that the user was shown, 0 for none. If it is given, the post is refused when the timer has changed
    /// since.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`], [`Code::TooLong`], [`Code::Empty`], [`Code::NoEvent`], [`Code::Refused`],
    /// [`Code::DiskFull`] and other storage errors; those of [`inspect_file`](Self::inspect_file);
    /// [`Code::Refused`] for a file that would be sent with the location in its metadata, unless `with_location` allows
    /// it; [`Code::Conflict`] if the topic has another timer by now.
    "post" [Window, Browser] Post {
        topic: TopicRef,
        text: String,
        #[serde(default)] reply_to: Option<EventId>,
        #[serde(default, skip_serializing_if = "Vec::is_empty")] files: Vec<FileForm>,
        #[serde(default, skip_serializing_if = "Option::is_none")] timer_ms: Option<u64>,
    } -> PostView,
    pub fn publish_with_timer = local.node()?.publish_post(&topic, &text, reply_to, files, timer_ms, None);

    /// Quotes a post of `topic` in the topic `into`, or in its own. Without a text, it is a repost. `timer_ms` is the
    /// timer of that topic that the user was shown, 0 for none.
    ///
    /// # Errors
    /// [`Code::Refused`] if it would copy a post out of a private topic, or the post is a disappearing message;
    /// [`Code::NoEvent`] also if the post was deleted; those of [`publish_with_timer`](Self::publish_with_timer).
    "quote" [Window, Browser] Quote {
        topic: TopicRef,
        id: EventId,
        #[serde(default)] text: String,
        #[serde(default)] into: Option<TopicRef>,
        #[serde(default, skip_serializing_if = "Option::is_none")] timer_ms: Option<u64>,
    } -> PostView,
    pub fn quote_with_timer = local.node()?.quote_post(&topic, id, &text, into.as_ref(), timer_ms);

    /// Posts the text and the files of a post in `into` as the user's own; with `file`, only that file.
    /// `timer_ms` is the timer of `into` that the user was shown, 0 for none.
    ///
    /// # Errors
    /// [`Code::NotConfirmed`] from a private topic into a public one, unless `to_public` allows it; [`Code::Refused`]
    /// for a disappearing message, and for a file with a location in its metadata, unless `with_location` allows it;
    /// [`Code::FileNotHere`]; [`Code::NoEvent`] also if the post was deleted; those of
    /// [`publish_with_timer`](Self::publish_with_timer).
    "forward" [Window, Browser] Forward {
        topic: TopicRef,
        id: EventId,
        into: TopicRef,
        #[serde(default)] file: Option<FileId>,
        #[serde(default)] to_public: bool,
        #[serde(default)] with_location: bool,
        #[serde(default, skip_serializing_if = "Option::is_none")] timer_ms: Option<u64>,
    } -> PostView,
    pub fn forward_with_timer = local.node()?.forward_post(&topic, id, &into, file, Consent { to_public, with_location, timer_ms });

    /// Pins or unpins a post. In a public topic, only the founder may. Returns `None` if that changes nothing.
    ///
    /// # Errors
    /// [`Code::Refused`] in a public topic unless the user is its founder, and for a fourth pin; [`Code::NoEvent`] also
    /// if the post was deleted; those of [`post`](Self::post).
    "pin.set" [Window, Browser] PinSet { topic: TopicRef, id: EventId, is_pinned: bool } -> Option<SentView>,
    pub fn set_pin = local.node()?.set_pin(&topic, id, is_pinned);

    /// The pinned posts of a private or a moderated topic, newest first, without deleted ones and those of muted
    /// authors.
    ///
    /// # Errors
    /// [`Code::Refused`] without a founder; [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "pin.list" [Window, Browser] PinList { topic: TopicRef } -> Vec<PostView>,
    pub fn pins = local.list_pins(&topic);

    /// Replaces the text of one of the user's posts. It may be empty if the post has files.
    ///
    /// # Errors
    /// [`Code::NotYours`], [`Code::NoEvent`] also if the post was deleted, and those of [`post`](Self::post).
    "edit" [Window, Browser] Edit { topic: TopicRef, id: EventId, text: String } -> SentView,
    pub fn edit = local.node()?.edit_post(&topic, id, &text);

    /// Reacts to a post of the topic with an emoji or a short word.
    ///
    /// # Errors
    /// [`Code::Refused`] if it is neither; [`Code::NoEvent`], and those of [`post`](Self::post).
    "react" [] React { topic: TopicRef, id: EventId, content: String } -> SentView,
    pub fn react = local.node()?.react_to_post(&topic, id, &content);

    /// Reacts, or deletes the user's reaction with the same content. Returns the post as it is then.
    ///
    /// # Errors
    /// Those of [`react`](Self::react).
    "react.toggle" [Window, Browser] ReactToggle { topic: TopicRef, id: EventId, content: String } -> PostView,
    pub fn toggle_reaction(client) = composed::toggle_reaction(client, &topic, id, &content);

    /// Asks everybody to delete one of the user's events in the topic: a post or a reaction.
    ///
    /// # Errors
    /// [`Code::NotYours`], [`Code::NoEvent`], and those of [`post`](Self::post).
    "delete" [Window, Browser] Delete { topic: TopicRef, id: EventId } -> SentView,
    pub fn delete = local.node()?.delete_post(&topic, id);

    /// The draft of a topic or of one of its threads: empty if it was cleared, `None` if there never was one.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "draft.get" [Window, Browser] DraftGet {
        topic: TopicRef,
        #[serde(default)] thread: Option<EventId>,
    } -> Option<String>,
    pub fn draft = local.stored().get_draft(&topic, thread);

    /// The drafts of all joined topics and their threads.
    ///
    /// # Errors
    /// [`Code::Database`].
    "draft.list" [Window, Browser] DraftList -> Vec<DraftView>,
    pub fn drafts = local.stored().list_drafts();

    /// Saves a draft on this node. An empty text clears it, and erases it from the disk.
    ///
    /// # Errors
    /// [`Code::TooLong`], [`Code::NotJoined`], [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "draft.set" [Window, Browser] DraftSet {
        topic: TopicRef,
        #[serde(default)] thread: Option<EventId>,
        text: String,
    } -> (),
    pub fn set_draft = local.node()?.set_draft(&topic, thread, &text);

    // Reading

    /// The posts of a topic, newest first. It also works in a topic that was left, until that is erased.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::NoEvent`], [`Code::Database`].
    "read" [Window, Browser] Read(query: ReadQuery) -> Posts,
    pub fn read = local.read_posts(&query, scope);

    /// Like `read`, but with everybody's posts, even in a moderated topic.
    ///
    /// # Errors
    /// Those of [`read`](Self::read).
    "read.all" [Window, Browser] ReadAll(query: ReadQuery) -> Posts,
    pub fn read_all = local.read_posts(&query, Scope::Plain);

    /// Up to `limit` posts from this one on, oldest first.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::NoEvent`], [`Code::Database`].
    "read.from" [Window, Browser] ReadFrom { topic: TopicRef, id: EventId, limit: u32 } -> Vec<PostView>,
    pub fn read_from = local.read_posts_from(&topic, id, limit, scope);

    /// Up to `limit` posts that arrived after a cursor, in that order. Without one it returns no post, and the
    /// cursor of this moment.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "read.arrivals" [] ReadArrivals {
        topic: TopicRef,
        #[serde(default)] after: Option<Cursor>,
        limit: u32,
    } -> Arrivals,
    pub fn arrivals = local.list_arrivals(&topic, after, limit, scope);

    /// A post and the answers in its thread, oldest first. Of more than `PAGE_POSTS_MAX` answers, only the newest are
    /// returned. Empty if the topic holds none of it.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "thread" [Window, Browser] Thread { topic: TopicRef, id: EventId } -> Vec<PostView>,
    pub fn thread = local.read_thread(&topic, id, scope);

    /// The posts of the topic that have these ids, in any order, and at most `PAGE_POSTS_MAX`. Unknown ids are skipped.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "posts" [Window, Browser] Posts { topic: TopicRef, ids: Vec<EventId> } -> Vec<PostView>,
    pub fn posts = local.get_posts(&topic, ids, scope);

    /// Which people have confirmed one of the user's events: a post, a reaction or a write.
    ///
    /// # Errors
    /// [`Code::NoEvent`], [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "receipts" [Window, Browser] Receipts { topic: TopicRef, id: EventId } -> ReceiptsView,
    pub fn receipts = local.list_receipts(&topic, id);

    /// Finds a post of the topic by its id or the beginning of it, even if it was deleted.
    ///
    /// # Errors
    /// [`Code::NoEvent`] if there is none, [`Code::Ambiguous`] if there are several, which it
    /// names; [`Code::NotJoined`], [`Code::Database`].
    "find_post" [] FindPost { topic: TopicRef, id: EventRef } -> PostView,
    pub fn find_post = local.find_post(&topic, id, scope);

    /// The post that the user wrote last in the topic, even if the clock has gone back since an earlier one. `None` if
    /// there is none, or it is no longer shown.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "last_own_post" [] LastOwnPost { topic: TopicRef } -> Option<PostView>,
    pub fn last_own_post = local.find_last_own_post(&topic, scope);

    /// The posts that match a search, newest first. A post can be found as soon as it is stored.
    ///
    /// # Errors
    /// [`Code::Query`], [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "search" [Window, Browser] Search(query: FindQuery) -> Vec<FoundView>,
    pub fn search = local.search_posts(&query, scope);

    /// What others have addressed to the user in all joined topics, newest first: mentions, answers and reactions.
    ///
    /// # Errors
    /// [`Code::Database`].
    "inbox" [Window, Browser] Inbox(query: InboxQuery) -> Vec<InboxItemView>,
    pub fn inbox = local.list_inbox(query, scope);

    /// Marks items of the inbox as read on all devices: these, and all that arrived up to `until`.
    ///
    /// # Errors
    /// [`Code::Request`] for more than `INBOX_MARKS_MAX` ids; [`Code::NoNode`], [`Code::DiskFull`] and other storage
    /// errors.
    "inbox.mark_read" [Window, Browser] InboxMarkRead {
        #[serde(default)] ids: Vec<String>,
        #[serde(default)] until: Option<UnixMs>,
    } -> (),
    pub fn mark_inbox_read = local.node()?.mark_inbox_read(ids, until, scope);

    /// Those of these posts that cause a notification under the topic's preferences, oldest first.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "notifications" [] Notifications { topic: TopicRef, ids: Vec<EventId> } -> Vec<NotificationView>,
    pub fn notifications = local.stored().list_notifications(&topic, ids, scope);

    /// How much waits for the user: the number for a tray or a badge.
    ///
    /// # Errors
    /// [`Code::Database`].
    "unread" [] Unread -> UnreadView,
    pub fn unread = local.stored().count_unread(scope);

    /// Marks a topic as read up to and including this post. A post that arrived late may sort before it without having
    /// been on the screen. If `seen` is given, such posts stay unread unless it lists them.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::NoEvent`], [`Code::ReadOnly`] and other storage errors.
    "mark_read" [Window, Browser] MarkRead {
        topic: TopicRef,
        up_to: EventId,
        #[serde(default, skip_serializing_if = "Option::is_none")] seen: Option<EventIds>,
    } -> (),
    pub fn mark_seen = local.mark_read(&topic, up_to, seen);

    /// Up to `limit` unread posts that arrived late, and so sort before a post that was already read. The oldest comes
    /// first.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "posts.late" [Window, Browser] PostsLate { topic: TopicRef, limit: u32 } -> Vec<PostView>,
    pub fn late_posts = local.list_late_posts(&topic, limit, scope);

    /// Whether the user has never read a topic, and it has posts from before this device joined.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Database`].
    "topic.is_new" [Window, Browser] TopicIsNew { topic: TopicRef } -> bool,
    pub fn is_new_topic = local.stored().is_new_topic(&topic, scope);

    /// Bookmarks a post. Returns whether it had no bookmark before.
    ///
    /// # Errors
    /// [`Code::NoEvent`] also if the post was deleted; [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`] and
    /// other storage errors.
    "bookmark.add" [Window, Browser] BookmarkAdd { topic: TopicRef, id: EventId } -> bool,
    pub fn add_bookmark = local.add_bookmark(&topic, id);

    /// Removes a bookmark. Returns the full id of its post.
    ///
    /// # Errors
    /// [`Code::NoEvent`] if the user has no such bookmark, [`Code::Ambiguous`] if there are several, [`Code::Database`]
    /// and other storage errors.
    "bookmark.remove" [Window, Browser] BookmarkRemove { id: EventRef } -> EventId,
    pub fn remove_bookmark = local.remove_bookmark(id);

    /// The bookmarked posts in all topics, the newest bookmark first.
    ///
    /// # Errors
    /// [`Code::Database`].
    "bookmark.list" [Window, Browser] BookmarkList(query: BookmarkQuery) -> Vec<BookmarkView>,
    pub fn bookmarks = local.list_bookmarks(query, scope);

    // Entries

    /// Writes entries, or deletes them. When it returns `Ok`, all are on the disk.
    "kv.write" [Window, Browser] KvWrite { topic: TopicRef, writes: Vec<EntryForm> } -> Vec<EntryView>,
    pub(super) fn write_forms = local.node()?.write_entries(&topic, writes, scope);

    /// Writes an entry that holds a file of the user, byte for byte. `path` is absolute.
    ///
    /// # Errors
    /// Those of `kv.write` and [`inspect_file`](Self::inspect_file).
    "kv.write_file" [] KvWriteFile {
        topic: TopicRef,
        key: EntryKey,
        path: String,
        #[serde(default)] ttl_ms: Option<u64>,
        #[serde(default)] only_if: Option<Condition>,
    } -> EntryView,
    pub fn write_file_entry = local.node()?.write_file_entry(&topic, key, &path, ttl_ms, only_if);

    /// The current write of a key, even if it is a deletion or has expired. `None` if the key was never written.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "kv.get" [Window, Browser] KvGet { topic: TopicRef, key: EntryKey } -> Option<EntryView>,
    pub fn entry = local.get_entry(&topic, key);

    /// A page of the entries that have a value, in the order of their keys.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "kv.list" [Window, Browser] KvList(query: EntryQuery) -> Entries,
    pub fn entries = local.list_entries(&query, Listed::Values);

    /// Like [`entries`](Self::entries), but with the keys whose current write is a deletion or has expired.
    ///
    /// # Errors
    /// [`Code::Untrusted`] if the owner has recreated the topic, until the user stays; [`Code::NotJoined`],
    /// [`Code::Ambiguous`], [`Code::Database`].
    "kv.winners" [] KvWinners(query: EntryQuery) -> Entries,
    pub fn winning_writes = local.list_entries(&query, Listed::Winners);

    /// The writes to a key: the current one first, then those that it replaced, newest first. It has at least those of
    /// the last 30 days, and at most `PAGE_ENTRIES_MAX`.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "kv.history" [Window, Browser] KvHistory { topic: TopicRef, key: EntryKey, limit: u32 } -> Vec<EntryView>,
    pub fn entry_history = local.list_entry_history(&topic, key, limit);

    /// The people whom a reader trusts as `admins`: the present owners and admins of a private topic.
    ///
    /// # Errors
    /// [`Code::Usage`] for a public topic, and for one with a shared secret; [`Code::NotJoined`], [`Code::Ambiguous`],
    /// [`Code::Database`].
    "kv.admins" [] KvAdmins { topic: TopicRef } -> Vec<AuthorId>,
    pub(super) fn admins = local.list_admins(&topic);

    /// The members who mirror a key, each with its own latest report and where that leaves it with the current write.
    ///
    /// # Errors
    /// [`Code::NoEntry`] if the key was never written; [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "kv.mirrors" [] KvMirrors { topic: TopicRef, key: EntryKey } -> MirrorsView,
    pub fn mirrors = local.stored().list_mirrors(&topic, key);

    /// Tells the members what this machine has done with a key that it mirrors, unless it has told them just that.
    ///
    /// # Errors
    /// [`Code::Usage`] for a key of more than 175 bytes; those of `kv.write`.
    "kv.report_mirror" [] KvReportMirror { topic: TopicRef, key: EntryKey, report: MirrorReport } -> (),
    pub(super) fn report_mirror = local.node()?.write_mirror_report(&topic, &key, report);

    // Files

    /// What a file of the user is, and how it would be sent. `path` is absolute.
    ///
    /// # Errors
    /// [`Code::NotFound`], [`Code::Empty`], [`Code::FileTooLarge`].
    "file.inspect" [] FileInspect { path: String, #[serde(default)] with_preview: bool } -> InspectedFile,
    pub fn inspect_file = local.stored().inspect_file(&path, with_preview);

    /// The posts of a topic that have files, newest first, without those of muted authors.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::NoEvent`], [`Code::Database`].
    "file.list" [Window, Browser] FileList {
        topic: TopicRef,
        limit: u32,
        #[serde(default)] before: Option<EventId>,
    } -> Vec<PostView>,
    pub fn posts_with_files = local.list_posts_with_files(&topic, limit, before, scope);

    /// A file that an event of the topic names, and who has it.
    ///
    /// # Errors
    /// [`Code::NotFound`], [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "file.show" [] FileShow { topic: TopicRef, file: FileId } -> FileDetails,
    pub fn file = local.show_file(&topic, file);

    /// Tells the node that up to 256 files are on the screen. It fetches those that it may fetch without asking the
    /// user, and `file` events follow. Files that no event names are left out.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::Database`].
    "file.look" [Window, Browser] FileLook { topic: TopicRef, files: Vec<FileId> } -> Vec<FileProgress>,
    pub fn look_at_files = local.look_at_files(&topic, files);

    /// Sets whether `file.look` fetches and shows the pictures of an author who is not a contact, on all devices.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "file.show_always" [Window, Browser] FileShowAlways { author: AuthorId, is_shown: bool } -> (),
    pub fn show_files_of = local.node()?.show_files_of(author, is_shown);

    /// The authors for whom `file.show_always` is set.
    ///
    /// # Errors
    /// [`Code::Database`].
    "file.shown_authors" [Window, Browser] FileShownAuthors -> Vec<AuthorView>,
    pub fn shown_authors = local.stored().list_shown_authors();

    /// Begins or resumes fetching a file, and returns at once. `file` events follow. The node goes on after a restart,
    /// until the file is here or `file.stop` is called. A stranger's file that was hidden until the user asked for it
    /// is now shown.
    ///
    /// # Errors
    /// [`Code::Refused`] if it was forgotten; [`Code::NotFound`], [`Code::NotJoined`], [`Code::NoNode`].
    "file.fetch" [Window, Browser] FileFetch { topic: TopicRef, file: FileId } -> FileProgress,
    pub fn fetch_file = local.fetch_file(&topic, file);

    /// Stops fetching a file. Its pieces stay.
    ///
    /// # Errors
    /// [`Code::NotFound`], [`Code::NotJoined`], [`Code::DiskFull`] and other storage errors.
    "file.stop" [Window, Browser] FileStop { topic: TopicRef, file: FileId } -> FileProgress,
    pub fn stop_file = local.stop_file(&topic, file);

    /// Sets whether a file is kept: never evicted to free space, and included in backups. A file that is to be kept is
    /// fetched.
    ///
    /// # Errors
    /// [`Code::Refused`] if it was forgotten; [`Code::NotFound`], [`Code::NotJoined`], [`Code::DiskFull`] and other
    /// storage errors.
    "file.keep" [Window, Browser] FileKeep { topic: TopicRef, file: FileId, is_kept: bool } -> FileProgress,
    pub fn keep_file = local.keep_file(&topic, file, is_kept);

    /// Keeps and fetches the files that a topic's posts and entries have now, or with `is_kept` off stops keeping them.
    /// It leaves out forgotten files and the posts of muted authors.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Ambiguous`], [`Code::DiskFull`] and other storage errors.
    "file.keep_topic" [] FileKeepTopic { topic: TopicRef, is_kept: bool } -> KeptFiles,
    pub fn keep_topic_files = local.keep_topic_files(&topic, is_kept, scope);

    /// Removes a file from this device, which never fetches, shows or serves it again, whoever posts it.
    ///
    /// # Errors
    /// [`Code::NotFound`], [`Code::NotJoined`], [`Code::DiskFull`] and other storage errors.
    "file.forget" [Window, Browser] FileForget { topic: TopicRef, file: FileId } -> FileProgress,
    pub fn forget_file = local.forget_file(&topic, file);

    /// Forgets the files that an author has posted so far, except those that are kept or that somebody else has
    /// posted too. Returns how many they are.
    ///
    /// # Errors
    /// [`Code::DiskFull`] and other storage errors.
    "file.forget_author" [Window, Browser] FileForgetAuthor { author: AuthorId } -> usize,
    pub fn forget_files_of = local.forget_files_of(author);

    /// The forgotten files, the last forgotten first.
    ///
    /// # Errors
    /// [`Code::Database`].
    "file.forgotten" [Window, Browser] FileForgotten -> Vec<ForgottenView>,
    pub fn forgotten_files = local.stored().list_forgotten_files();

    /// Lets a forgotten file be fetched again. Returns whether it was forgotten.
    ///
    /// # Errors
    /// [`Code::DiskFull`] and other storage errors.
    "file.unforget" [Window, Browser] FileUnforget { file: FileId } -> bool,
    pub fn unforget_file = local.unforget_file(file);

    /// Checks a file against its hash, and returns the path from which to copy it.
    ///
    /// # Errors
    /// [`Code::FileNotHere`], also if it is damaged, and then it can be fetched again; [`Code::NotFound`],
    /// [`Code::NotJoined`].
    "file.locate" [] FileLocate { topic: TopicRef, file: FileId } -> String,
    pub fn locate_file = local.locate_file(&topic, file);

    /// Checks a file that a page is to play, and returns its path and its type.
    ///
    /// # Errors
    /// [`Code::Refused`] in a public topic, and unless its bytes are a video, sound or a GIF; those of
    /// [`locate_file`](Self::locate_file).
    "file.play" [] FilePlay { topic: TopicRef, file: FileId } -> PlayableFile,
    pub fn playable_file = local.locate_playable_file(&topic, file);

    /// The path of a read-only copy that another program may open. It is called `name`, or else what the first post
    /// with these bytes calls them. Its extension is chosen from its content.
    ///
    /// # Errors
    /// [`Code::Refused`] unless it is a picture, a video, sound, a PDF or plain text; those of
    /// [`locate_file`](Self::locate_file).
    "file.open" [] FileOpen {
        topic: TopicRef,
        file: FileId,
        #[serde(default)] name: Option<String>,
    } -> String,
    pub fn copy_for_opening = local.copy_for_opening(&topic, file, name);

    /// The path of a JPEG or PNG that the node has made as the preview of a picture in this topic.
    ///
    /// # Errors
    /// [`Code::Refused`] if it is hidden; [`Code::NoPicture`], [`Code::FileNotHere`], [`Code::DiskFull`].
    "file.preview" [] FilePreview { topic_id: TopicId, file: FileId, size: PreviewSize } -> String,
    pub fn preview = local.locate_preview(topic_id, file, size);

    /// The picture in the event that a file of a post names as its `small_copy`, encoded anew.
    ///
    /// # Errors
    /// [`Code::NotFound`] unless a post still refers to that event; [`Code::NoPicture`].
    "file.small_copy" [] FileSmallCopy { topic_id: TopicId, id: EventId } -> SmallCopyView,
    pub fn small_copy = local.show_small_copy(topic_id, id);

    /// The disk space that files use.
    ///
    /// # Errors
    /// [`Code::Database`].
    "file.usage" [Window, Browser] FileUsage -> FileUsage,
    pub fn file_usage = local.stored().measure_file_usage();

    /// The files that no other device is known to have, and that would be lost if `topic` were erased. Without `topic`,
    /// those that would be lost with the whole profile. The topic may be one that was left.
    ///
    /// # Errors
    /// [`Code::NotJoined`] if nothing of the topic is here; [`Code::Ambiguous`], [`Code::Database`].
    "file.only_here" [Window] FileOnlyHere { #[serde(default)] topic: Option<TopicRef> } -> FileTotal,
    pub fn files_only_here = local.stored().count_files_only_here(topic.as_ref());

    /// The user's files that only their device `peer_id` is known to have, and that would be lost with it.
    ///
    /// # Errors
    /// [`Code::Database`].
    "file.only_on" [Window] FileOnlyOn { peer_id: PeerId } -> FileTotal,
    pub fn files_only_on = local.stored().count_files_only_on(peer_id);

    /// The profile photos of people and the photos of private topics that this device has. A `read` event with
    /// `changed: "photos"` says when to ask again.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Database`].
    "photo.list" [Window, Browser] PhotoList -> PhotosView,
    pub fn photos = local.node()?.list_photos();

    /// Sets the photo of a private topic, or without a topic the user's profile photo. `path` is absolute. Without a
    /// `crop`, the photo is the middle of the picture.
    ///
    /// # Errors
    /// [`Code::NoPicture`]; [`Code::Refused`] unless the user is an admin, and for a direct message;
    /// [`Code::NotPrivate`], [`Code::NotFound`], [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "photo.set" [] PhotoSet {
        #[serde(default)] topic: Option<TopicRef>,
        path: String,
        #[serde(default)] crop: Option<Crop>,
    } -> (),
    pub fn set_photo = local.node()?.set_photo(topic.as_ref(), Some((&path, crop.unwrap_or(Crop::MIDDLE))));

    /// Removes the photo of a private topic, or without a topic the user's profile photo.
    ///
    /// # Errors
    /// Those of [`set_photo`](Self::set_photo).
    "photo.remove" [Window, Browser] PhotoRemove { #[serde(default)] topic: Option<TopicRef> } -> (),
    pub fn remove_photo = local.node()?.set_photo(topic.as_ref(), None);

    // People

    /// The name and description that an author has published. The name is missing if none is known.
    ///
    /// # Errors
    /// [`Code::Database`].
    "profile" [Window, Browser] Profile { author: AuthorId } -> ProfileView,
    pub fn profile_of = local.stored().get_profile(author);

    /// Sets the user's name and description, and publishes them in every topic that is or will be joined. Without a
    /// node they are recorded, and the next node publishes them.
    ///
    /// # Errors
    /// [`Code::Profile`]; those of [`post`](Self::post): the topics that did not get the profile then get it at the
    /// node's next start.
    "set_profile" [Window, Browser] SetProfile { name: String, about: Option<String> } -> ProfileView,
    pub fn set_profile = local.set_profile(&name, about.as_deref());

    /// What a person says about themselves, and which topics the reader shares with them.
    ///
    /// # Errors
    /// [`Code::Database`], [`Code::Closed`].
    "person" [Window, Browser] Person { author: AuthorId } -> PersonView,
    pub fn person = local.show_person(author);

    /// The people who share a private topic or a talk with the user, and those with a nickname, by key.
    ///
    /// # Errors
    /// [`Code::Database`].
    "contact.list" [Window, Browser] ContactList -> Vec<ContactView>,
    pub fn contacts = local.list_contacts();

    /// For each of these authors, whether they are a stranger, and who else has their name.
    ///
    /// # Errors
    /// [`Code::Database`].
    "contact.marks" [Window, Browser] ContactMarks { authors: Vec<AuthorView> } -> Vec<NameMark>,
    pub fn name_marks = local.mark_names(authors);

    /// Gives a person a name on all devices of the user, or removes it. Nobody else sees it.
    ///
    /// # Errors
    /// [`Code::Usage`] unless it is one short line; [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "contact.set_nickname" [Window, Browser] ContactSetNickname {
        author: AuthorId,
        #[serde(default)] nickname: Option<String>,
    } -> (),
    pub fn set_nickname = local.node()?.set_nickname(author, nickname.as_deref());

    /// The author that is meant by `npub1...`, at least the first eight hexadecimal digits of a
    /// key, or a name; `None` if nobody is.
    ///
    /// # Errors
    /// [`Code::Ambiguous`] if there are several, which it names; [`Code::Database`].
    "find_author" [] FindAuthor { author: String } -> Option<AuthorView>,
    pub fn find_author = local.stored().find_author(&author);

    /// Hides everything by this author from the user. Nobody else is affected. Returns whether the author was not muted
    /// before.
    ///
    /// # Errors
    /// [`Code::Database`] and other storage errors.
    "mute" [Window, Browser] Mute { author: AuthorId } -> bool,
    pub fn mute = local.set_muted(author, true);

    /// Shows this author again. Returns whether they were muted.
    ///
    /// # Errors
    /// [`Code::Database`] and other storage errors.
    "unmute" [Window, Browser] Unmute { author: AuthorId } -> bool,
    pub fn unmute = local.set_muted(author, false);

    /// The muted authors.
    ///
    /// # Errors
    /// [`Code::Database`].
    "muted" [Window, Browser] Muted -> Vec<AuthorView>,
    pub fn muted = local.stored().list_muted();

    /// Who is online and who is typing in the private topics.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Database`].
    "presence" [Window, Browser] Presence -> PresenceView,
    pub fn presence = local.node()?.show_presence();

    /// Tells a private topic that the user has pressed a key, or with `false` that they have stopped. Typing
    /// ends by itself after 6 s. Does nothing if this device does not share typing.
    ///
    /// # Errors
    /// [`Code::NotPrivate`], [`Code::NotJoined`], [`Code::NoNode`].
    "typing" [Window, Browser] Typing { topic: TopicRef, is_typing: bool } -> (),
    pub fn set_typing = local.node()?.set_typing(&topic, is_typing);

    /// Sets whether this device sends and shows typing indicators. They are on by default.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "typing.share" [Window, Browser] TypingShare { is_on: bool } -> (),
    pub fn share_typing = local.node()?.share_typing(is_on);

    /// Tells all private topics that the user is using kukuri, or with `false` that they have stopped. It ends
    /// by itself after 60 s.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    "active" [Window, Browser] Active { is_active: bool } -> (),
    pub fn set_active = local.node()?.set_active(is_active);

    /// Sets whether this device tells others how far the user has read, and shows how far they have. It is on by
    /// default.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::DiskFull`] and other storage errors.
    "reading.share" [Window, Browser] ReadingShare { is_on: bool } -> (),
    pub fn share_reading = local.node()?.share_reading(is_on);

    // Long operations

    /// Starts a backup into a new file, which the node writes. The passphrase has at least 12 characters. With
    /// `all_files` it also holds other people's files in public topics.
    ///
    /// # Errors
    /// [`Code::Usage`] for a short passphrase or a file that exists; [`Code::Busy`] while another backup
    /// runs; [`Code::NoNode`], [`Code::ReadOnly`].
    "backup.start" [Window] BackupStart { file: String, passphrase: String, #[serde(default)] all_files: bool } -> OperationView,
    pub fn start_backup = local.start_backup(&file, Zeroizing::new(passphrase), all_files);

    /// Starts to read a backup, or the newest in a folder, to see that it could be restored. It changes nothing.
    ///
    /// # Errors
    /// [`Code::NotFound`], [`Code::Corrupt`]; [`Code::Busy`] while a backup is made or checked; [`Code::NoNode`].
    "backup.check" [Window] BackupCheck { file: String, passphrase: String } -> OperationView,
    pub fn start_backup_check = local.start_backup_check(&file, Zeroizing::new(passphrase));

    /// The last backup that was made of this profile, or from which it was restored.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    "backup.last" [] BackupLast -> Option<BackupView>,
    pub fn last_backup = local.show_last_backup();

    /// What a backup that was made at this time lacks.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Database`].
    "backup.lacks" [Window] BackupLacks { since: UnixMs } -> BackupLacks,
    pub fn backup_lacks = local.find_backup_lacks(since);

    /// The private topics whose keys are on this device only, and in no backup that it has made. Empty while
    /// automatic backups are on, and after `backup.decline`.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Database`].
    "backup.unsaved" [Window, Browser] BackupUnsaved -> Vec<TopicName>,
    pub fn unsaved_topics = local.list_unsaved_topics();

    /// Ends the warnings of a missing backup, until the user makes one.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::ReadOnly`].
    "backup.decline" [Window] BackupDecline -> (),
    pub fn decline_backups = local.decline_backups();

    /// The state of automatic backups; `None` while they are off.
    ///
    /// # Errors
    /// [`Code::Corrupt`] if their settings are damaged; [`Code::NoNode`].
    "backup.auto" [Window] BackupAuto -> Option<AutoBackupView>,
    pub fn auto_backups = local.show_auto_backups();

    /// Switches automatic backups on, into a subfolder of `folder`. The node makes the first one a few seconds
    /// later. A new passphrase has at least 12 characters.
    ///
    /// # Errors
    /// [`Code::NotFound`] if there is no such folder; [`Code::Usage`] for a short passphrase;
    /// [`Code::MissingPassphrase`] if the vault's passphrase has to be typed; [`Code::NoNode`], [`Code::ReadOnly`].
    "backup.auto_on" [Window] BackupAutoOn { folder: String, passphrase: String } -> AutoBackupView,
    pub fn start_auto_backups = local.start_auto_backups(&folder, Zeroizing::new(passphrase));

    /// Switches automatic backups off, and removes their key from the vault. The backups stay.
    ///
    /// # Errors
    /// [`Code::MissingPassphrase`] if the vault's passphrase has to be typed; [`Code::NoNode`].
    "backup.auto_off" [Window] BackupAutoOff -> (),
    pub fn stop_auto_backups = local.stop_auto_backups();

    /// Makes the node read the settings of automatic backups, which another process has changed.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    "backup.auto_reload" [] BackupAutoReload -> (),
    pub fn reload_auto_backups = local.reload_auto_backups();

    /// Makes a ticket with which another device joins this person's account, and waits ten minutes for that device. Any
    /// earlier ticket ends. The device is limited unless `kind` says otherwise.
    ///
    /// # Errors
    /// [`Code::Refused`] if only another device can add one; [`Code::MissingPassphrase`] if the vault's
    /// passphrase has to be typed; [`Code::Network`], [`Code::NoNode`].
    "pairing.start" [] PairingStart { #[serde(default)] kind: Option<DeviceKind> } -> PairingOffer,
    pub fn start_pairing = local.start_pairing(kind.unwrap_or(DeviceKind::Limited), crate::client::pairing::TicketRoute::Unseen);

    /// Like `pairing.start`, for a ticket that is shown on a screen. When a device uses it, the operation reaches the
    /// step `asking`, and gives nothing until `operation.allow` is called.
    ///
    /// # Errors
    /// Those of `pairing.start`.
    "pairing.show" [Window] PairingShow { kind: DeviceKind } -> PairingOffer,
    pub fn show_pairing = local.start_pairing(kind, crate::client::pairing::TicketRoute::OnScreen);

    /// Starts an export of a topic, or of all, into a new or empty folder. Whatever the client's scope, it holds what
    /// the app would show the user. Without a node it sends no events, and `operation.list` has its progress.
    ///
    /// # Errors
    /// [`Code::Refused`] for the hidden topic through which the user's devices sync; [`Code::NotJoined`],
    /// [`Code::Ambiguous`]. The operation fails with [`Code::Usage`] if the folder holds something, and with
    /// [`Code::DiskFull`] and other storage errors.
    "export.start" [Window] ExportStart {
        #[serde(default)] topic: Option<TopicRef>,
        folder: String,
        #[serde(default)] language: Option<Language>,
    } -> OperationView,
    pub fn start_export = local.start_export(topic.as_ref(), folder, language.unwrap_or(Language::English));

    /// The running and the last finished operations, oldest first.
    ///
    /// # Errors
    /// [`Code::Closed`].
    "operation.list" [] OperationList -> Vec<OperationView>,
    pub fn operations = local.list_operations();

    /// The result of an operation; `None` while it runs.
    ///
    /// # Errors
    /// The operation's failure, which is [`Code::Interrupted`] if it was cancelled; [`Code::NotFound`].
    "operation.result" [Window] OperationResult { id: u32 } -> Option<OperationResult>,
    pub fn operation_result = local.get_operation_result(id);

    /// Allows the new device about which a pairing asks now. It does nothing at any other step.
    ///
    /// # Errors
    /// [`Code::NotFound`].
    "operation.allow" [Window] OperationAllow { id: u32 } -> (),
    pub fn allow_operation = local.allow_operation(id);

    /// Asks an operation to stop and undo its work. It may still succeed if it was about to finish.
    ///
    /// # Errors
    /// [`Code::NotFound`].
    "operation.cancel" [Window] OperationCancel { id: u32 } -> (),
    pub fn cancel_operation = local.cancel_operation(id);

    // Browsers

    /// Makes a code that signs in one browser within ten minutes, and opens the port or the tunnel for it. With `asks`,
    /// a browser that uses the code must wait until the user allows it with `web.answer`.
    ///
    /// # Errors
    /// [`Code::NoNode`] unless a node keeps running; [`Code::Refused`] for a name that is taken, and for a
    /// program without the page; [`Code::PortTaken`], [`Code::Config`].
    "web.add" [Window] WebAdd {
        #[serde(default)] name: Option<String>,
        reach: WebReach,
        asks: bool,
    } -> BrowserOffer,
    pub fn add_browser = local.add_browser(name.as_deref(), reach, asks);

    /// The state of a sign-in code, such as whether a browser has used it.
    ///
    /// # Errors
    /// [`Code::Database`] and other storage errors.
    "web.offer" [Window] WebOffer { id: u32 } -> OfferState,
    pub fn browser_offer = local.stored().browsers()?.offer_state(id);

    /// Allows the browser that has used a code, or ends the code.
    ///
    /// # Errors
    /// [`Code::NotFound`] if no browser waits to be allowed; [`Code::DiskFull`] and other storage errors.
    "web.answer" [Window] WebAnswer { id: u32, is_allowed: bool } -> (),
    pub fn answer_browser = local.answer_browser(id, is_allowed);

    /// The signed-in browsers, and the signed-out ones whose invites are still open or have let somebody in.
    ///
    /// # Errors
    /// [`Code::Database`] and other storage errors.
    "web.list" [Window] WebList -> BrowsersView,
    pub fn browsers = local.list_browsers();

    /// The browser that has this id or name.
    ///
    /// # Errors
    /// [`Code::NotFound`], [`Code::Database`] and other storage errors.
    "web.show" [] WebShow { browser: String } -> BrowserView,
    pub fn browser = local.show_browser(&browser);

    /// Renames the browser that has this id or name.
    ///
    /// # Errors
    /// [`Code::NotFound`], [`Code::Usage`]; [`Code::Refused`] for a name that is taken; [`Code::DiskFull`] and other
    /// storage errors.
    "web.rename" [Window] WebRename { browser: String, name: String } -> BrowserView,
    pub fn rename_browser = local.rename_browser(&browser, &name);

    /// Signs out the browser that has this id or name, at once. Returns it as it was, with the people who are known to
    /// have joined by its invites. It stays listed if there are any, and while it has open invites.
    ///
    /// # Errors
    /// [`Code::NotFound`], [`Code::DiskFull`] and other storage errors; with `close_invites`, [`Code::NoNode`] and,
    /// after the browser is signed out, those of [`revoke`](Self::revoke).
    "web.remove" [Window] WebRemove { browser: String, #[serde(default)] close_invites: bool } -> BrowserView,
    pub fn remove_browser = local.remove_browser(&browser, close_invites);

    /// Ends every code that could still sign in a browser. Returns how many there were.
    ///
    /// # Errors
    /// When the sessions cannot be read.
    "web.end_codes" [Window] WebEndCodes -> usize,
    pub fn end_browser_codes = local.stored().browsers()?.end_codes();

    /// Checks the port for browsers, its certificate and its public address; `None` if nobody needs it.
    ///
    /// # Errors
    /// Why the port cannot be opened, or could not be with these settings.
    "web.check" [] WebCheck -> Option<WebObservation>,
    pub fn check_web = local.check_web();

    /// Reports whether a contact is configured for push services, and for which browsers the last notification failed.
    ///
    /// # Errors
    /// [`Code::NoNode`]; when the sessions cannot be read.
    "web.check_push" [] WebCheckPush -> PushObservation,
    pub fn check_push = local.stored().browsers()?.observe_push();

    // The node

    /// Who is connected in this topic, or in any.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`].
    "peers" [Window, Browser] Peers { topic: Option<TopicRef> } -> Vec<PeerView>,
    pub fn peers_of = local.node()?.list_peers(topic.as_ref());

    /// Explains how the topic's members were searched for, and why none is connected if that is so.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::NotJoined`], [`Code::Database`].
    "explain" [Window, Browser] Explain { topic: TopicRef } -> ExplainView,
    pub fn explain = local.node()?.explain_topic(&topic);

    /// Runs the checks of `kukuri doctor` in the node's process. They take seconds if the network fails.
    ///
    /// # Errors
    /// [`Code::NoNode`]; [`Code::Refused`] from a node with a temporary profile. A failed check is no error.
    "doctor" [] Doctor -> ChecksView,
    pub fn run_checks = local.run_checks();

    /// Finds the first thing to mend for a topic that does not connect. `shown` is the cause that `explain` gave for
    /// it, if any, which may be only the symptom of a problem with this machine or its network.
    ///
    /// # Errors
    /// Those of [`run_checks`](Self::run_checks).
    "doctor.cause" [] DoctorCause { #[serde(default)] shown: Option<Cause> } -> Conclusion,
    pub fn root_cause = local.find_root_cause(shown);

    /// Searches for the members of every topic right now, as after a change of the network.
    ///
    /// # Errors
    /// [`Code::NoNode`], [`Code::Closed`].
    "look_again" [Window, Browser] LookAgain -> (),
    pub fn look_again = local.look_again();

    /// The node and its topics; without a node, what the profile holds.
    ///
    /// # Errors
    /// [`Code::Database`], [`Code::Closed`].
    "status" [Window, Browser] Status -> StatusView,
    pub fn status = local.show_status(scope);
}

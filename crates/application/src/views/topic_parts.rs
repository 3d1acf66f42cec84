//! The parts of a [`TopicView`], and the one function that builds it from them.
//!
//! [`TopicState`] comes from the engine, or from the database while no node is running. [`TopicDetails`] comes from
//! the services above the engine, and `use_cases::topics::views` collects it. [`TopicView`] documents the fields.

use kukuri_domain::{
    ClockView, Epoch, TopicId, TopicKeys, TopicName, peer::ConnectionState, topic::Visibility,
};

use super::{
    AuthorView, Counters, FlowView, InStepView, InviteNewsView, JoiningView, LimitsView,
    MailboxView, NotifyLevel, OutOfStepView, ReplacedView, ReplacesView, SharedTextView,
    StalledView, Standing, TalkView, TimerView, TopicView,
};
use crate::ports::TopicSummary;

/// A topic's name and kind, with the counts of its stored events.
pub(crate) struct TopicState {
    pub name: TopicName,
    pub id: TopicId,
    pub visibility: Visibility,
    pub epoch: Epoch,
    pub standing: Option<Standing>,
    pub summary: TopicSummary,
    pub limits: Option<LimitsView>,
    pub activity: Activity,
}

/// The part that only the topic's actor knows. It is empty while no node is running.
#[derive(Default)]
pub(crate) struct Activity {
    pub state: Option<ConnectionState>,
    pub neighbours: usize,
    pub fingerprint: Option<String>,
    pub in_step: Vec<InStepView>,
    pub out_of_step: Vec<OutOfStepView>,
    pub stalled: Option<StalledView>,
    pub clock: ClockView,
    pub counters: Counters,
    pub flow: FlowView,
}

/// The part that the services know, such as those for direct messages and mailboxes. It is empty in a view that the
/// engine builds by itself, as it does for the request that explains a topic's connections.
#[derive(Default)]
pub(crate) struct TopicDetails {
    pub has_shared_secret: bool,
    pub talk: Option<TalkView>,
    pub founder: Option<AuthorView>,
    pub moves: MoveDetails,
    pub invites: InviteDetails,
    pub mailbox: Option<Box<MailboxView>>,
    pub timer: TimerDetails,
    pub title: Option<String>,
    pub original_title: Option<String>,
    pub texts: SharedTexts,
    pub notify: Option<NotifyLevel>,
    pub is_marked_unread: bool,
}

/// The title and the description that admins have given a private topic.
#[derive(Default)]
pub(crate) struct SharedTexts {
    pub title: Option<Box<SharedTextView>>,
    pub description: Option<Box<SharedTextView>>,
    /// Whether another of the user's topics has that title as its own title or name.
    pub has_namesake: bool,
}

/// The links between the old and the new topic, after an owner has recreated a private topic.
#[derive(Default)]
pub(crate) struct MoveDetails {
    /// In the old topic: the warning that its owner has recreated it.
    pub replaced: Option<Box<ReplacedView>>,
    /// In the new topic: the old one that it replaces.
    pub replaces: Option<Box<ReplacesView>>,
}

/// The wait for an admission, and the news of the user's own invites.
#[derive(Default)]
pub(crate) struct InviteDetails {
    pub joining: Option<Box<JoiningView>>,
    pub news: Option<Box<InviteNewsView>>,
}

/// The timer of disappearing messages, and the two notices that the user is shown about it.
#[derive(Default)]
pub(crate) struct TimerDetails {
    pub current: Option<Box<TimerView>>,
    /// The latest change of the timer, if the user has not seen it yet.
    pub change: Option<Box<TimerView>>,
    /// The number of the user's posts that expired before every member had confirmed them.
    pub expired_unconfirmed: u64,
}

impl TopicView {
    pub(crate) fn new(topic: TopicState, details: TopicDetails) -> Self {
        let summary = topic.summary;
        let activity = topic.activity;
        let founder = details.founder.as_ref().map(|founder| founder.pubkey);
        Self {
            circle_id: founder.map(|key| TopicKeys::of_circle(topic.name.clone(), key).id),
            name: topic.name,
            id: topic.id,
            visibility: topic.visibility,
            epoch: topic.epoch,
            standing: topic.standing,
            joining: details.invites.joining,
            invite_news: details.invites.news,
            limits: topic.limits,
            has_shared_secret: details.has_shared_secret,
            talk: details.talk,
            founder: details.founder,
            replaced: details.moves.replaced,
            replaces: details.moves.replaces,
            mailbox: details.mailbox,
            timer: details.timer.current,
            timer_change: details.timer.change,
            expired_unconfirmed: details.timer.expired_unconfirmed,
            title: details.title,
            original_title: details.original_title,
            shared_title: details.texts.title,
            description: details.texts.description,
            notify: details.notify,
            // Only the list of topics shows the last post, so only that request reads it.
            last_post: None,
            posts: summary.posts,
            unread: summary.unread,
            is_marked_unread: details.is_marked_unread,
            late: summary.late,
            dated_ahead: summary.dated_ahead,
            last_post_at: summary.last_post_at,
            complete_since: summary.complete_since(),
            stored_bytes: summary.bytes,
            spared_bytes: summary.spared_bytes,
            current_bytes: summary.current_bytes,
            ceiling_bytes: summary.bytes_max,
            state: activity.state,
            neighbours: activity.neighbours,
            fingerprint: activity.fingerprint,
            // This counts the members in `in_step`. It is `None` while no node is running.
            complete_with: activity.state.and(Some(activity.in_step.len() as u64)),
            in_step: activity.in_step,
            out_of_step: activity.out_of_step,
            stalled: activity.stalled,
            clock: activity.clock,
            counters: activity.counters,
            flow: activity.flow,
        }
    }
}

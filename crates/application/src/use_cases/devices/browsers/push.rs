//! Notifies browsers: through their page while it runs in the background, and by Web Push when it is closed or has
//! stopped answering.
//!
//! It follows the same alerts as the desktop app, so the same messages notify. Each browser has a `queue` that decides
//! when a notification is due. A push message is encrypted for the browser and handed to its push service, and the
//! page's service worker shows it.

use std::time::Duration;

use futures_util::{
    StreamExt as _,
    future::{BoxFuture, join_all},
    stream::BoxStream,
};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep, sleep_until};

use super::{Browsers, State, queue::PushQueue, signed_in};
use crate::{
    Failure,
    catalogue::{Language, problems::BrowserProblem},
    use_cases::{
        devices::browsers::{PushError, PushService},
        messages::notifications::{NoticeText, Subject},
    },
    views::{
        Alert, BrowserId, BrowserNotice, Notice, PushForm, PushObservation, PushOutcome, Withdrawal,
    },
};

/// Messages are padded to a multiple of this, so that their size tells the push service little.
const PADDING_BYTES: usize = 512;

/// The pause before the alerts are followed again after a failure.
const FOLLOW_AGAIN_AFTER: Duration = Duration::from_secs(10);

/// A future that subscribes to the node's alerts when it is awaited.
pub(super) type PendingAlerts = BoxFuture<'static, Result<BoxStream<'static, Alert>, Failure>>;

impl State {
    pub(super) fn queue(&mut self, browser: &BrowserId) -> &mut PushQueue {
        self.queues.entry(browser.clone()).or_default()
    }

    fn subscriptions(&self) -> Vec<(BrowserId, PushForm)> {
        let of = self.records.iter();
        Vec::from_iter(of.filter_map(|record| Some((record.id.clone(), record.push.clone()?))))
    }

    /// Returns the browsers for which notifications are queued: all that are signed in.
    ///
    /// A node that has just started cannot know which pages will come to take theirs, and the messages that it has
    /// missed often arrive before a hidden tab has connected again.
    fn recipients(&self) -> Vec<BrowserId> {
        signed_in(&self.records)
            .map(|record| record.id.clone())
            .collect()
    }

    /// Returns the earliest time at which any browser's push or announcement is due.
    fn next_due(&self) -> Option<Instant> {
        let subscribed = self.records.iter().filter(|record| record.push.is_some());
        let due = |id: &BrowserId| self.queues.get(id)?.next_due(self.has_stream(id));
        let pushes = subscribed.filter_map(|record| due(&record.id));
        let announcements = self
            .queues
            .values()
            .filter_map(PushQueue::next_announcement);
        pushes.chain(announcements).min()
    }
}

impl Browsers {
    fn push(&self) -> Result<&dyn PushService, Failure> {
        let push = self.services.push.as_deref();
        Ok(push.ok_or(BrowserProblem::NoLastingNode)?)
    }

    pub(crate) fn push_key(&self) -> Result<String, Failure> {
        Ok(self.push()?.public_key())
    }

    /// Stores a browser's push subscription, or removes it with `None`.
    pub(crate) async fn set_push(
        &self,
        browser: &BrowserId,
        subscription: Option<PushForm>,
    ) -> Result<(), Failure> {
        if let Some(subscription) = &subscription
            && let Err(error) = self.push()?.check(subscription)
        {
            let cause = error.to_string();
            return Err(BrowserProblem::PushRefused { cause }.into());
        }
        self.update_record(browser, |record| {
            let old = record.push.as_ref().map(|it| &it.endpoint);
            if old.is_none() || old != subscription.as_ref().map(|it| &it.endpoint) {
                record.last_push = None;
            }
            record.push = subscription;
        })
        .await
    }

    /// Records a page's periodic heartbeat.
    ///
    /// `has_seen_all` says that the page has received all of the node's events, so the waiting notifications are
    /// dropped.
    pub(crate) async fn confirm(
        &self,
        browser: &BrowserId,
        has_seen_all: bool,
    ) -> Result<(), Failure> {
        let mut state = self.state().await?;
        state.record(browser)?;
        let queue = state.queue(browser);
        queue.confirm(Instant::now());
        if has_seen_all {
            queue.clear();
        }
        Ok(())
    }

    /// Gives a page in the background the notifications that are due, and announces later ones to it.
    pub(crate) async fn take_notices(
        &self,
        browser: &BrowserId,
        language: Language,
        with_text: bool,
    ) -> Result<Vec<BrowserNotice>, Failure> {
        let mut state = self.state().await?;
        state.record(browser)?;
        let due = state.queue(browser).take_for_page(Instant::now());
        self.changes.send_replace(());
        Ok(due
            .iter()
            .map(|notice| browser_notice(notice, language, with_text))
            .collect())
    }

    /// Sends a notification at once, also while the page is open.
    pub(crate) async fn test_push(&self, browser: &BrowserId) -> Result<PushOutcome, Failure> {
        let to = self.state().await?.record(browser)?.push.clone();
        let to = to.ok_or(BrowserProblem::NoSubscription)?;
        let body = match to.language {
            Language::English => "This is a test. Notifications arrive here.",
            Language::Japanese => "テストです。通知はここに届きます。",
        };
        let message = json!({ "title": "kukuri", "body": body, "tag": "test", "post": null });
        let sent = self.send(browser, &to, message).await?;
        Ok(self.outcome_of(&sent))
    }

    pub(crate) async fn observe_push(&self) -> Result<PushObservation, Failure> {
        let state = self.state().await?;
        let failed = signed_in(&state.records)
            .filter_map(|record| Some((record.name.clone(), record.last_push.clone()?.error?)));
        Ok(PushObservation {
            subscribed: state.subscriptions().len(),
            has_contact: self.push()?.has_contact(),
            failed: failed.collect(),
        })
    }

    /// Follows the node's alerts while any browser is signed in. Without one this costs nothing.
    pub(super) async fn send_notices(&self, subscribe: impl Fn() -> PendingAlerts) {
        loop {
            self.until_has_recipients(true).await;
            let follow = async {
                if let Err(failure) = self.follow_alerts(subscribe()).await {
                    tracing::warn!(why = %failure.in_one_line(), "failed to follow alerts for browsers");
                }
                sleep(FOLLOW_AGAIN_AFTER).await;
            };
            tokio::select! {
                () = follow => {}
                () = self.until_has_recipients(false) => {}
            }
        }
    }

    /// Waits until some browser is signed in if `is_wanted` is true, and until none is if it is false.
    async fn until_has_recipients(&self, is_wanted: bool) {
        let mut changes = self.changes.subscribe();
        loop {
            let has_recipients = {
                let state = self.state.lock().await;
                self.listener().is_ok()
                    && state
                        .as_ref()
                        .is_some_and(|state| !state.recipients().is_empty())
            };
            if has_recipients == is_wanted || changes.changed().await.is_err() {
                return;
            }
        }
    }

    /// Queues each alert for the recipients, and announces or pushes the notifications as they become due.
    async fn follow_alerts(&self, alerts: PendingAlerts) -> Result<(), Failure> {
        let mut alerts = alerts.await?;
        let mut changes = self.changes.subscribe();
        let mut unread = 0;
        loop {
            // A page's heartbeat can only postpone a notification, so it need not wake this loop.
            let due = self.state().await?.next_due();
            tokio::select! {
                // Drain the alerts before sending. The new unread count arrives after the alert about a post, and the
                // push message carries both.
                biased;
                alert = alerts.next() => match alert {
                    Some(Alert::Notice(notice)) => {
                        self.each_queue(|it| it.add(notice.clone(), Instant::now())).await?;
                    }
                    Some(Alert::Withdrawal(withdrawal)) => self.withdraw(&withdrawal, unread).await?,
                    // Everything was read, here or on another device.
                    Some(Alert::Count(0)) => {
                        unread = 0;
                        self.each_queue(PushQueue::clear).await?;
                    }
                    Some(Alert::Count(count)) => unread = count,
                    None => return Ok(()),
                },
                () = sleep_until(due.unwrap_or_else(Instant::now)), if due.is_some() => {
                    self.each_queue(|it| it.announce(Instant::now())).await?;
                    let all = self.state().await?.subscriptions();
                    let sends = all.iter().map(|(browser, to)| self.send_due(browser, to, unread));
                    for sent in join_all(sends).await {
                        sent?;
                    }
                }
                // A page has taken notifications, which may bring the next one forward. The sender lives as long as
                // `self`.
                _ = changes.changed() => {}
            }
        }
    }

    async fn each_queue(&self, change: impl Fn(&mut PushQueue)) -> Result<(), Failure> {
        let mut state = self.state().await?;
        for browser in state.recipients() {
            change(state.queue(&browser));
        }
        Ok(())
    }

    /// Sends a browser's due notifications. If its push service is unavailable, the rest is queued for a retry.
    async fn send_due(
        &self,
        browser: &BrowserId,
        to: &PushForm,
        unread: u64,
    ) -> Result<(), Failure> {
        let mut due = {
            let mut state = self.state().await?;
            let has_stream = state.has_stream(browser);
            state.queue(browser).take_due(has_stream, Instant::now())
        };
        while let Some(notice) = due.pop() {
            let sent = self.send(browser, to, message(&notice, unread, to)).await?;
            let mut state = self.state().await?;
            // The browser may have signed out meanwhile.
            let Some(queue) = state.queues.get_mut(browser) else {
                break;
            };
            if let Err(PushError::Unavailable { retry_after, .. }) = sent {
                due.push(notice);
                queue.postpone(due, retry_after, Instant::now());
                break;
            }
            queue.settle(&notice, sent.is_ok(), Instant::now());
        }
        Ok(())
    }

    /// Withdraws the notification about a post that was deleted or read.
    ///
    /// It is removed from the queues. If the post was deleted, browsers that already show it get a push message that
    /// replaces it, except those whose page is open and closes it by itself.
    async fn withdraw(&self, withdrawal: &Withdrawal, unread: u64) -> Result<(), Failure> {
        let mut showing = Vec::new();
        let mut state = self.state().await?;
        for browser in state.recipients() {
            if let Some(post) = state.queue(&browser).withdraw(withdrawal)
                && let Some(to) = state.record(&browser)?.push.clone()
                && to.can_withdraw
                && !state.is_online(&browser)
            {
                showing.push((browser, to, post));
            }
        }
        drop(state);
        let sends = showing.iter().map(|(browser, to, post)| {
            let mut message = match &withdrawal.instead {
                Some(notice) => message(notice, unread, to),
                None => json!({ "unread": unread }),
            };
            message["withdraws"] = json!(post);
            message["note"] = json!(match to.language {
                Language::English => "A message was deleted.",
                Language::Japanese => "メッセージが削除されました。",
            });
            self.send(browser, to, message)
        });
        // Ignore failures, because the page also closes the notification when it is next opened.
        join_all(sends).await;
        Ok(())
    }

    /// Sends a push message, and records the push service's answer.
    ///
    /// The inner result is that answer. The outer error is a failure of this node.
    async fn send(
        &self,
        browser: &BrowserId,
        to: &PushForm,
        message: Value,
    ) -> Result<Result<(), PushError>, Failure> {
        let mut bytes = message.to_string().into_bytes();
        bytes.resize(bytes.len().next_multiple_of(PADDING_BYTES), b' ');
        // If many messages may be waiting at the push service already, let this one be replaced by later ones.
        let is_crowded = {
            let state = self.state().await?;
            state.queues.get(browser).is_some_and(PushQueue::is_crowded)
        };
        let sent = self.push()?.send(to, bytes, is_crowded).await;
        if let Err(error) = &sent {
            tracing::warn!(%error, "failed to send a push message");
        }
        let mut state = self.state().await?;
        // The browser may have subscribed anew meanwhile.
        let is_same = |push: &PushForm| push.endpoint == to.endpoint;
        let mut records = state.records.iter_mut();
        let record = records.find(|it| it.id == *browser && it.push.as_ref().is_some_and(is_same));
        let Some(record) = record else {
            return Ok(sent);
        };
        let outcome = self.outcome_of(&sent);
        let is_news = record.last_push.as_ref().map(|last| &last.error) != Some(&outcome.error);
        record.last_push = Some(outcome);
        if sent == Err(PushError::Gone) {
            record.push = None;
        }
        if sent.is_ok() {
            state.queue(browser).count_taken();
        }
        // Save only when the service's answer has changed, and only warn: a full disk must not stop notifications.
        if is_news && let Err(failure) = self.services.store.save(&state.records).await {
            tracing::warn!(why = %failure.in_one_line(), "failed to record a push service's answer");
        }
        self.changes.send_replace(());
        Ok(sent)
    }

    fn outcome_of(&self, sent: &Result<(), PushError>) -> PushOutcome {
        PushOutcome {
            at: self.clock.now().unix,
            error: sent.as_ref().err().map(ToString::to_string),
        }
    }
}

/// Builds the push message that the service worker shows as a notification.
fn message(notice: &Notice, unread: u64, to: &PushForm) -> Value {
    let mut message = json!(browser_notice(notice, to.language, to.with_text));
    message["unread"] = json!(unread);
    message
}

fn browser_notice(notice: &Notice, language: Language, with_text: bool) -> BrowserNotice {
    let text = NoticeText::of(notice, language, with_text);
    let tag = match Subject::of(notice) {
        Subject::Posts(topic) => topic.to_string(),
        Subject::Requests => "requests".to_owned(),
    };
    BrowserNotice {
        title: text.summary,
        body: text.body,
        tag,
        topic_id: notice.topic_id,
        post: notice.post,
    }
}

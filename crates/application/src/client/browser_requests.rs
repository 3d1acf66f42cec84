//! The methods that the web server calls for a browser: signing in and out, push notifications, and its requests.
//!
//! The server runs in the node's process, so none of these is offered on the control socket. The sessions themselves
//! are kept by `use_cases::devices::browsers`.

use std::collections::BTreeSet;

use futures_util::future::BoxFuture;
use kukuri_domain::{EventId, TopicRef};
use kukuri_protocol::membership::Command;
use serde_json::{Value, json};
use tracing::{Instrument as _, error_span};

use super::{Client, Pending, Request, Way, front_end::FrontEnd, redact_deleted};
#[cfg(doc)]
use crate::Code;
use crate::{
    Failure,
    catalogue::{Language, problems::BrowserProblem},
    use_cases::{
        context::Local,
        devices::browsers::{Attendance, Browsers, RequestKey, SignInStep},
        files::FileForm,
        lookup::topics::by_id,
    },
    views::{BrowserId, BrowserNotice, PostView, PushForm, PushOutcome},
};

impl Client {
    /// Lets a long-running node serve browsers. The web port is opened only if something needs it, such as a signed-in
    /// browser.
    ///
    /// # Errors
    /// When the configuration names the port, and it cannot be opened.
    pub fn serve_browsers(&self) -> Pending<'_, ()> {
        Box::pin(async move { self.sessions()?.serve().await })
    }

    /// Redeems a sign-in code for the browser with the user agent `agent`.
    ///
    /// The *tunnel* is a phone's way to its node through a relay. `is_tunnel` says that the browser came that way. A
    /// code that was made for the tunnel works only there, and no other code works there.
    ///
    /// # Errors
    /// [`Code::Ticket`] for a code that is wrong, used or expired; [`Code::DiskFull`] and other storage errors.
    pub fn redeem_code<'a>(
        &'a self,
        code: &'a str,
        agent: &'a str,
        is_tunnel: bool,
    ) -> Pending<'a, SignInStep> {
        Box::pin(async move { self.sessions()?.redeem(code, agent, is_tunnel).await })
    }

    /// Waits a while for the user to allow the browser that got this `claim` when it redeemed its code.
    ///
    /// # Errors
    /// [`Code::Refused`] if they refuse it; [`Code::Ticket`] if the code has expired.
    pub fn await_sign_in<'a>(&'a self, claim: &'a str) -> Pending<'a, SignInStep> {
        Box::pin(async move { self.sessions()?.await_answer(claim).await })
    }

    /// Finds the signed-in browser that has this cookie. If a `token` is given, it must be that browser's too.
    ///
    /// # Errors
    /// [`Code::Refused`] if none has.
    pub fn authenticate<'a>(
        &'a self,
        cookie: &'a str,
        token: Option<&'a str>,
    ) -> Pending<'a, BrowserId> {
        Box::pin(async move { self.sessions()?.authenticate(cookie, token).await })
    }

    /// Registers an event stream that a browser has opened. That also counts as a `confirm_page`.
    ///
    /// # Errors
    /// [`Code::Busy`] for too many streams; [`Code::Refused`] if it is signed out.
    pub fn attend<'a>(&'a self, browser: &'a BrowserId) -> Pending<'a, Attendance> {
        Box::pin(async move { self.sessions()?.attend(browser).await })
    }

    /// Records that a browser's page is open. `has_seen_all` says that the page has shown all events so far, so that no
    /// push notification repeats them.
    ///
    /// # Errors
    /// [`Code::Refused`] if it is signed out.
    pub fn confirm_page<'a>(
        &'a self,
        browser: &'a BrowserId,
        has_seen_all: bool,
    ) -> Pending<'a, ()> {
        Box::pin(async move { self.sessions()?.confirm(browser, has_seen_all).await })
    }

    /// Takes the notifications that are due for a browser, so that its page shows them and no push repeats them.
    ///
    /// From the first call on, [`Attendance::notice_due`] says when to call again.
    ///
    /// # Errors
    /// [`Code::Refused`] if it is signed out.
    pub fn take_notices<'a>(
        &'a self,
        browser: &'a BrowserId,
        language: Language,
        with_text: bool,
    ) -> Pending<'a, Vec<BrowserNotice>> {
        Box::pin(async move {
            self.sessions()?
                .take_notices(browser, language, with_text)
                .await
        })
    }

    /// Sends a browser a notification now, and returns the answer of its push service.
    ///
    /// # Errors
    /// [`Code::Refused`] if it has no subscription.
    pub fn test_push<'a>(&'a self, browser: &'a BrowserId) -> Pending<'a, PushOutcome> {
        Box::pin(async move { self.sessions()?.test_push(browser).await })
    }

    /// Ends a session because the browser asks for it. The browser stays listed with its invites and its changes to
    /// mailboxes, because the thief of a phone could otherwise sign out to hide them.
    ///
    /// # Errors
    /// [`Code::DiskFull`] and other storage errors.
    pub fn sign_out<'a>(&'a self, browser: &'a BrowserId) -> Pending<'a, ()> {
        Box::pin(async move { self.sessions()?.sign_out(browser).await })
    }

    /// Waits until a browser is signed out. Returns at once if it is not signed in.
    pub fn signed_out<'a>(&'a self, browser: &'a BrowserId) -> BoxFuture<'a, ()> {
        Box::pin(async move {
            if let Ok(sessions) = self.sessions() {
                sessions.signed_out(browser).await;
            }
        })
    }

    /// The public key with which a browser subscribes to this node's notifications.
    ///
    /// # Errors
    /// [`Code::NoNode`].
    pub fn push_key(&self) -> Result<String, Failure> {
        self.sessions()?.push_key()
    }

    /// Sets where a browser gets notifications while its page is closed. `None` switches them off.
    ///
    /// # Errors
    /// [`Code::Refused`] unless the subscription has a public `https:` address; [`Code::DiskFull`] and other storage
    /// errors.
    pub fn set_push<'a>(
        &'a self,
        browser: &'a BrowserId,
        subscription: Option<PushForm>,
    ) -> Pending<'a, ()> {
        Box::pin(async move { self.sessions()?.set_push(browser, subscription).await })
    }

    /// Makes a request for a browser.
    ///
    /// A browser that has lost an answer repeats the request with the same `key`. If the first try succeeded, its
    /// answer is returned and nothing is done twice. The caller must not cancel the future.
    ///
    /// # Errors
    /// Those of [`call_as`](Self::call_as).
    pub fn call_for<'a>(
        &'a self,
        browser: &'a BrowserId,
        key: Option<&'a RequestKey>,
        request: Request,
    ) -> Pending<'a, Value> {
        Box::pin(async move {
            self.check_request(FrontEnd::Browser, &request).await?;
            // A post takes its own path, which does not repeat it even after a crash of the node.
            let work = match (key, request) {
                (
                    Some(key),
                    Request::Post {
                        topic,
                        text,
                        reply_to,
                        files,
                        timer_ms,
                    },
                ) => {
                    return self
                        .post_once(key, &topic, &text, reply_to, files, timer_ms)
                        .await;
                }
                (_, request) => self.call_recording(browser, request),
            };
            match key {
                Some(key) => self.sessions()?.once(key, work).await,
                None => work.await,
            }
            .map(for_page)
        })
    }

    /// Like [`publish`](Self::publish), but posts at most once for each `key`, even across a crash. The caller must not
    /// cancel the future.
    ///
    /// # Errors
    /// Those of [`publish`](Self::publish).
    pub fn post_once<'a>(
        &'a self,
        key: &'a RequestKey,
        topic: &'a TopicRef,
        text: &'a str,
        reply_to: Option<EventId>,
        files: Vec<FileForm>,
        timer_ms: Option<u64>,
    ) -> Pending<'a, Value> {
        let work = Box::pin(async move {
            if let Some(post) = self.posted(key).await? {
                return Ok(json!(post));
            }
            let node = self.local()?.node()?;
            let post = node.publish_post(topic, text, reply_to, files, timer_ms, Some(key));
            Ok(json!(post.await?))
        });
        let once = async move { self.sessions()?.once(key, work).await.map(for_page) };
        Box::pin(once.instrument(error_span!("request", method = %"post")))
    }

    /// The post that an earlier request with this key has stored, if any.
    ///
    /// # Errors
    /// [`Code::NotJoined`], [`Code::Database`].
    pub fn posted<'a>(&'a self, key: &'a RequestKey) -> Pending<'a, Option<PostView>> {
        Box::pin(async move {
            let Some(entry) = self.sessions()?.journalled(key).await? else {
                return Ok(None);
            };
            let mut posts = self.posts(by_id(entry.topic), vec![entry.event]).await?;
            Ok(posts.pop())
        })
    }

    /// Makes a request, and records under the browser's name the effects that outlast its session: invites, and changes
    /// to a topic's mailbox (the Nostr relays that store its messages). The user can undo those if the phone is lost.
    fn call_recording<'a>(
        &'a self,
        browser: &'a BrowserId,
        request: Request,
    ) -> Pending<'a, Value> {
        Box::pin(async move {
            let node = || self.local()?.node();
            let by = Some(browser);
            let span = error_span!("request", method = %request.method());
            Ok(match request {
                Request::MailboxAdd { topic, relays } => {
                    let adding = node()?.add_relays(&topic, &relays, by);
                    json!(adding.instrument(span).await?)
                }
                Request::MailboxAnswer {
                    topic,
                    accept,
                    relays,
                } => {
                    let answering = node()?.answer_proposal(&topic, accept, &relays, by);
                    json!(answering.instrument(span).await?)
                }
                Request::MailboxDrop { topic, relays } => {
                    let dropping = node()?.drop_relays(&topic, &relays, by);
                    json!(dropping.instrument(span).await?)
                }
                Request::MailboxReplace { topic } => {
                    let replacing = node()?.replace_relays(&topic, by);
                    json!(replacing.instrument(span).await?)
                }
                request => self.call_recording_invites(browser, request).await?,
            })
        })
    }

    /// Makes a request, and records which invites it has created, so that signing the browser out can close them.
    ///
    /// The invites are found by comparing the user's open invites before and after the request.
    async fn call_recording_invites(
        &self,
        browser: &BrowserId,
        request: Request,
    ) -> Result<Value, Failure> {
        let (Request::TopicInvite { topic, .. } | Request::TopicInvitePerson { topic, .. }) =
            &request
        else {
            return self.in_scope(super::Scope::Circle).call(request).await;
        };
        let topic = self.topic(topic).await?.id;
        let own_invites = async || {
            let invites = self.invites(by_id(topic)).await?.into_iter();
            let own = invites.filter(|invite| invite.by.pubkey == self.author());
            Ok::<_, Failure>(BTreeSet::from_iter(own.map(|invite| invite.id)))
        };
        let before = own_invites().await?;
        let answer = self.call(request).await?;
        for invite in own_invites().await?.difference(&before) {
            let sessions = self.sessions()?;
            if let Err(failure) = sessions.record_invite(browser, topic, *invite).await {
                // The browser has signed out meanwhile, or the disk is full. Revoke the invite, because it would be
                // missing from this browser's list, where the user looks after losing the phone.
                let invite = Some(*invite);
                let since = None;
                let node = self.local()?.node()?;
                let command = Command::Revoke { invite, since };
                node.run_command(&by_id(topic), command).await?;
                return Err(failure);
            }
        }
        Ok(answer)
    }

    fn local(&self) -> Result<&Local, Failure> {
        match &self.way {
            Way::Local(local) => Ok(local),
            Way::Remote(_) => Err(BrowserProblem::NoLastingNode.into()),
        }
    }

    fn sessions(&self) -> Result<&Browsers, Failure> {
        self.local()?.stored().browsers()
    }
}

/// Removes the text of deleted posts from an answer.
fn for_page(mut answer: Value) -> Value {
    redact_deleted(&mut answer);
    answer
}

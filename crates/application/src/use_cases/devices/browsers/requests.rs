//! The requests by which the user signs browsers in and out, and lists them.
//!
//! Signing out a lost phone is not enough if it has made invites or changed the relays of a topic's mailbox. So the
//! list also shows those, and who has joined by the invites. Removing the browser can revoke the invites.

use std::collections::{BTreeMap, BTreeSet};

use kukuri_domain::{EventId, TopicId};
use kukuri_protocol::membership::Command;

use crate::{
    Failure,
    engine::members,
    use_cases::{context::Local, lookup::topics::by_id},
    views::{BrowserOffer, BrowserView, BrowsersView, NewcomerView, WebObservation, WebReach},
};

impl Local {
    /// Makes a sign-in code. With `asks`, the user must also confirm the browser that presents it.
    pub(crate) async fn add_browser(
        &self,
        name: Option<&str>,
        reach: WebReach,
        asks: bool,
    ) -> Result<BrowserOffer, Failure> {
        let browsers = self.stored().browsers()?;
        browsers.offer(name, reach, asks).await
    }

    pub(crate) async fn answer_browser(&self, id: u32, is_allowed: bool) -> Result<(), Failure> {
        let browsers = self.stored().browsers()?;
        browsers.answer(id, is_allowed).await
    }

    pub(crate) async fn list_browsers(&self) -> Result<BrowsersView, Failure> {
        let mut list = self.stored().browsers()?.list().await?;
        for browser in &mut list.browsers {
            self.fill_invites(browser).await?;
            browser.mailboxes = self.stored().show_mailbox_changes(&browser.id).await?;
        }
        // List a signed-out browser only while something that it did may need the user's attention.
        let has_traces = |it: &BrowserView| {
            it.open_invites > 0
                || !it.newcomers.is_empty()
                || !it.open_in_left.is_empty()
                || !it.mailboxes.is_empty()
        };
        list.browsers
            .retain(|it| !it.is_signed_out || has_traces(it));
        Ok(list)
    }

    pub(crate) async fn show_browser(&self, browser: &str) -> Result<BrowserView, Failure> {
        let mut view = self.stored().browsers()?.find(browser).await?;
        self.fill_invites(&mut view).await?;
        view.mailboxes = self.stored().show_mailbox_changes(&view.id).await?;
        Ok(view)
    }

    pub(crate) async fn rename_browser(
        &self,
        browser: &str,
        name: &str,
    ) -> Result<BrowserView, Failure> {
        let browsers = self.stored().browsers()?;
        let id = browsers.find(browser).await?.id;
        browsers.rename(&id, name).await?;
        self.show_browser(&id.0).await
    }

    /// Signs a browser out, and with `close_invites` revokes the unrevoked invites that it made.
    ///
    /// The browser stays in the list, as signed out, if the user may still have to deal with something that it did.
    pub(crate) async fn remove_browser(
        &self,
        browser: &str,
        close_invites: bool,
    ) -> Result<BrowserView, Failure> {
        let browsers = self.stored().browsers()?;
        let mut view = browsers.find(browser).await?;
        let invites = self.fill_invites(&mut view).await?;
        let closes = close_invites && !invites.is_empty();
        let node = closes.then(|| self.node()).transpose()?;
        browsers.sign_out(&view.id).await?;
        view.mailboxes = self.stored().show_mailbox_changes(&view.id).await?;
        let known = view.newcomers.len();
        if let Some(node) = node {
            // Go on after a failure, so that one topic does not keep the invites of the others from being revoked.
            let mut closed = Ok(());
            for (topic, invite) in invites {
                let invite = Some(invite);
                let since = None;
                let command = Command::Revoke { invite, since };
                if let Err(failure) = node.run_command(&by_id(topic), command).await {
                    view.open_invites -= 1;
                    closed = Err(failure);
                }
            }
            // Read the invites again. Before it revokes one, the node syncs the membership log with other members, and
            // so may have learned who has used it.
            let mut after = BrowserView {
                newcomers: Vec::new(),
                open_in_left: Vec::new(),
                ..view.clone()
            };
            // Report a failure to revoke only if an invite is in fact still valid.
            if !self.fill_invites(&mut after).await?.is_empty() {
                closed?;
            }
            view.newcomers = after.newcomers;
            // It may also have learned that this device is no longer a member, and so cannot revoke the invite.
            view.open_in_left = after.open_in_left;
        }
        // Keep the browser listed if valid invites remain, or if the sync has revealed further people who joined by
        // them. If it has an invite that this device cannot revoke or has changed a mailbox, keep it listed until the
        // user removes it a second time.
        let is_told =
            (view.open_in_left.is_empty() && view.mailboxes.is_empty()) || view.is_signed_out;
        if (closes || view.open_invites == 0) && view.newcomers.len() <= known && is_told {
            browsers.forget(&view.id).await?;
        }
        Ok(view)
    }

    pub(crate) async fn check_web(&self) -> Result<Option<WebObservation>, Failure> {
        match &self.stored().browsers {
            Some(browsers) => browsers.observe().await,
            None => Ok(None),
        }
    }

    /// Fills in what became of the invites that a browser has made, and returns the valid ones that this device can
    /// revoke.
    ///
    /// Topics that have such a valid invite, but of which this device is no longer a member, go into `open_in_left`.
    async fn fill_invites(
        &self,
        view: &mut BrowserView,
    ) -> Result<Vec<(TopicId, EventId)>, Failure> {
        let stored = self.stored();
        let mut open = Vec::new();
        let made = BTreeSet::from_iter(stored.browsers()?.invites(&view.id).await?);
        // A topic may have had several names. The latest comes last, and so wins in the map.
        let names = BTreeMap::from_iter(stored.book.private_names().await?);
        for topic in BTreeSet::from_iter(made.iter().map(|(topic, _)| *topic)) {
            // Nothing is known of a topic that the user has erased.
            let (Some(name), Some(roster)) = (names.get(&topic), self.load_roster(topic).await?)
            else {
                continue;
            };
            let is_in = roster.is_in && stored.book.joined_topic(topic).await?.is_some();
            let mut invites = members::invites(&roster);
            invites.retain(|invite| made.contains(&(topic, invite.id)));
            if !is_in && invites.iter().any(|invite| !invite.is_closed) {
                view.open_in_left.push(name.clone());
            }
            for invite in invites {
                if is_in && !invite.is_closed {
                    open.push((topic, invite.id));
                }
                for newcomer in invite.used_by {
                    view.newcomers.push(NewcomerView {
                        author: stored.get_profile(newcomer.pubkey).await?.author,
                        topic: name.clone(),
                    });
                }
            }
        }
        view.open_invites = open.len();
        Ok(open)
    }
}

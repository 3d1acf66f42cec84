//! The requests by which the user signs browsers in and out.

use std::collections::BTreeSet;

use kukuri_domain::{EventId, TopicId, TopicRef};

use super::{Local, Stored};
use crate::{
    Failure,
    browsers::Browsers,
    catalogue::problems::OperationProblem,
    membership::Command,
    views::{BrowserId, BrowserOffer, BrowserView, BrowsersView, WebObservation, WebReach},
};

impl Stored {
    pub(super) fn browsers(&self) -> Result<&Browsers, Failure> {
        let browsers = self.browsers.as_deref();
        Ok(browsers.ok_or(OperationProblem::ThrowAwayProfile)?)
    }
}

impl Local {
    pub(super) async fn add_browser(
        &self,
        name: Option<&str>,
        reach: WebReach,
        asks: bool,
    ) -> Result<BrowserOffer, Failure> {
        let browsers = self.stored().browsers()?;
        browsers.offer(&self.client(), name, reach, asks).await
    }

    pub(super) async fn answer_browser(&self, id: u32, is_allowed: bool) -> Result<(), Failure> {
        let browsers = self.stored().browsers()?;
        browsers.answer(&self.client(), id, is_allowed).await
    }

    pub(super) async fn list_browsers(&self) -> Result<BrowsersView, Failure> {
        let mut list = self.stored().browsers()?.list().await?;
        for browser in &mut list.browsers {
            browser.open_invites = self.open_invites(&browser.id).await?.len();
        }
        Ok(list)
    }

    pub(super) async fn show_browser(&self, browser: &str) -> Result<BrowserView, Failure> {
        let mut view = self.stored().browsers()?.find(browser).await?;
        view.open_invites = self.open_invites(&view.id).await?.len();
        Ok(view)
    }

    pub(super) async fn rename_browser(
        &self,
        browser: &str,
        name: &str,
    ) -> Result<BrowserView, Failure> {
        let browsers = self.stored().browsers()?;
        let id = browsers.find(browser).await?.id;
        browsers.rename(&id, name).await?;
        self.show_browser(&id.0).await
    }

    pub(super) async fn remove_browser(
        &self,
        browser: &str,
        close_invites: bool,
    ) -> Result<BrowserView, Failure> {
        let browsers = self.stored().browsers()?;
        let mut view = browsers.find(browser).await?;
        let invites = self.open_invites(&view.id).await?;
        view.open_invites = invites.len();
        let closes = close_invites && !invites.is_empty();
        let node = closes.then(|| self.node()).transpose()?;
        browsers.remove(&self.client(), &view.id).await?;
        let Some(node) = node else { return Ok(view) };
        // One topic that refuses must not leave the invites of the others open.
        let mut closed = Ok(view);
        for (topic, invite) in invites {
            let (invite, since) = (Some(invite), None);
            let command = Command::Withdraw { invite, since };
            if let Err(failure) = node.run_command(&by_id(topic), command).await {
                closed = Err(failure);
            }
        }
        closed
    }

    pub(super) async fn check_web(&self) -> Result<Option<WebObservation>, Failure> {
        match &self.stored().browsers {
            Some(browsers) => browsers.observe(&self.client()).await,
            None => Ok(None),
        }
    }

    /// The open invites that a browser has made. Only a node knows which are closed.
    async fn open_invites(&self, browser: &BrowserId) -> Result<Vec<(TopicId, EventId)>, Failure> {
        let made = self.stored().browsers()?.invites(browser).await?;
        let Some(node) = self.running() else {
            return Ok(made);
        };
        let mut open = Vec::new();
        for topic in BTreeSet::from_iter(made.iter().map(|(topic, _)| *topic)) {
            // In a topic that was left, this device can close nothing.
            if node.handle(&by_id(topic)).await.is_err() {
                continue;
            }
            let invites = self.invites(&by_id(topic), false).await.unwrap_or_default();
            open.extend(invites.iter().map(|invite| (topic, invite.id)));
        }
        open.retain(|invite| made.contains(invite));
        Ok(open)
    }
}

pub(super) fn by_id(topic: TopicId) -> TopicRef {
    TopicRef::IdPrefix(topic.to_string())
}

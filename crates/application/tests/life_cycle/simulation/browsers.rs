//! Invariant 24 for browsers: a removal ends the session, closes the invites or names their topics, and names
//! who has come by them.

use kukuri_application::{
    Client,
    browsers::SignInStep,
    client::Request,
    views::{BrowserId, BrowserView, TicketView, WebReach},
};
use serde_json::Value;

use super::*;

/// The browser that a device has signed in.
pub(super) struct Browser {
    pub(super) id: BrowserId,
    cookie: String,
    /// The tickets that it has made.
    tickets: Vec<u32>,
}

impl Simulation {
    pub(super) async fn invite_in_browser(
        &mut self,
        device: Device,
        client: &Client,
        ticket: u32,
        (topic, once, expires_at): (TopicRef, bool, Option<UnixMs>),
    ) -> Result<TicketView, Failure> {
        let request = Request::TopicInvite {
            topic,
            once,
            expires_at,
            label: None,
        };
        let answer = self.call_in_browser(device, client, request).await?;
        let browser = self.browsers.get_mut(&device).expect("it has called");
        browser.tickets.push(ticket);
        Ok(serde_json::from_value(answer).expect("a ticket"))
    }

    pub(super) async fn leave_in_browser(
        &mut self,
        device: Device,
        client: &Client,
        topic: TopicRef,
    ) -> Result<(), Failure> {
        let request = Request::TopicLeave { topic };
        self.call_in_browser(device, client, request)
            .await
            .map(drop)
    }

    pub(super) async fn remove_browser(
        &mut self,
        device: Device,
        client: &Client,
    ) -> Result<BrowserView, Failure> {
        let browser = &self.browsers[&device];
        // A removal that fails may have closed some invites too.
        for ticket in &browser.tickets {
            let topic = self.model.tickets[ticket].topic;
            self.model
                .revoke(device, topic, Some(&[*ticket][..]), false);
        }
        client.remove_browser(&browser.id.0, true).await
    }

    /// The removal has turned the disk `before` into `after`, and has answered with `view`.
    pub(super) async fn check_signed_out(
        &mut self,
        device: Device,
        view: &BrowserView,
        (before, after): (&Disk, &Disk),
    ) -> Checked {
        let browser = self.browsers.remove(&device).expect("it was removed");
        let client = self.world.client(device).expect("it has answered");
        let session = client.authenticate(&browser.cookie, None).await;
        ensure!(
            24,
            session.is_err(),
            "the browser of {device} is still signed in"
        );
        let mut open = BTreeSet::new();
        for ticket in &browser.tickets {
            let topic = self.model.tickets[ticket].topic;
            let invite = self.tickets[ticket].invite;
            let roster = after.roster(self.ids[topic], &self.statements);
            if roster.is_some_and(|roster| roster.is_open(invite, self.world.now_at(device)))
                || self.is_kept_open(*ticket).await
            {
                open.insert(topic);
            }
            let roster = before.roster(self.ids[topic], &self.statements);
            for guest in roster.iter().flat_map(|roster| roster.guests_of(invite)) {
                ensure!(
                    24,
                    view.newcomers.iter().any(|one| one.author.pubkey == guest),
                    "{device} does not name {}, whom its browser has invited to {topic}",
                    self.world.person_of(guest)
                );
            }
        }
        ensure!(
            24,
            open.len() <= view.open_in_left.len(),
            "the browser of {device} has open invites in {open:?}, and its removal names {:?}",
            view.open_in_left
        );
        Ok(())
    }

    /// Makes a request as the web server does.
    async fn call_in_browser(
        &mut self,
        device: Device,
        client: &Client,
        request: Request,
    ) -> Result<Value, Failure> {
        let id = self.sign_in(device, client).await?;
        client.call_for(&id, None, request).await
    }

    /// Returns the device's browser. It signs a new one in if there is none, or if a theft has ended its session.
    pub(super) async fn sign_in(
        &mut self,
        device: Device,
        client: &Client,
    ) -> Result<BrowserId, Failure> {
        client.serve_browsers().await?;
        if let Some(browser) = self.browsers.get(&device)
            && let Ok(id) = client.authenticate(&browser.cookie, None).await
        {
            return Ok(id);
        }
        let browser = redeem_code(client).await?;
        let id = browser.id.clone();
        self.browsers.insert(device, browser);
        Ok(id)
    }
}

async fn redeem_code(client: &Client) -> Result<Browser, Failure> {
    let offer = client.add_browser(None, WebReach::Network, false).await?;
    let SignInStep::SignedIn(credentials) =
        client.redeem_code(&offer.code, "Firefox", false).await?
    else {
        return Err(Failure::unexpected("the code asks the user"));
    };
    Ok(Browser {
        id: client.authenticate(&credentials.cookie, None).await?,
        cookie: credentials.cookie.clone(),
        tickets: Vec::new(),
    })
}

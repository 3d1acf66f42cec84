//! The ports that the node needs to serve browsers, and the record that it stores of each browser.
//!
//! `BrowserStore` keeps the sessions. `WebListener` opens the TCP port, and the *tunnel* by which a phone reaches the
//! node through a relay. `PushService` delivers notifications while a page is closed.

use std::time::Duration;

use async_trait::async_trait;
use kukuri_domain::{EventId, PeerId, TopicId, UnixMs};
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::{
    Failure,
    catalogue::problems::BrowserProblem,
    use_cases::mailbox::record::MailboxChanges,
    views::{BrowserId, PushForm, PushOutcome, WebObservation, WebReach},
};

/// The stored record of a browser that is or was signed in. It holds no secret with which one could sign in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct BrowserRecord {
    /// Its id.
    pub id: BrowserId,
    /// The user's name for it, unique among the browsers.
    pub name: String,
    /// The description that the browser gave of itself when it signed in.
    pub agent: String,
    /// From where it reaches the node.
    pub reach: WebReach,
    /// BLAKE3 of its cookie, in hexadecimal.
    pub cookie_hash: String,
    /// BLAKE3 of its token, in hexadecimal.
    pub token_hash: String,
    /// When it signed in.
    pub signed_in_at: UnixMs,
    /// When it last made a request, to within minutes.
    pub last_used_at: UnixMs,
    /// Until when the tunnel stays open after the browser was signed out, so that it can still learn of that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub tunnel_until: Option<UnixMs>,
    /// The invites that it made.
    pub invites: Vec<(TopicId, EventId)>,
    /// Its changes to the Nostr relays that topics use as a mailbox. The user can revert them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mailboxes: Vec<MailboxChanges>,
    /// Until when those changes can be reverted. It is set when the user removes the browser from the list.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub revertible_until: Option<UnixMs>,
    /// The posts that were signed for its latest requests, oldest first, so that a repeated request posts once.
    pub journal: Vec<JournalEntry>,
    /// Its Web Push subscription, by which it gets notifications while its page is closed.
    pub push: Option<PushForm>,
    /// The result of the last push notification.
    #[serde(default)]
    pub last_push: Option<PushOutcome>,
}

impl BrowserRecord {
    /// Whether it has a session. A signed-out browser has no hashes, and is kept only for its invites and changes.
    pub fn is_signed_in(&self) -> bool {
        !self.cookie_hash.is_empty()
    }

    /// Whether the browser is still listed for the user.
    ///
    /// A record that is not listed exists only to keep the tunnel open, or to keep its changes to mailboxes revertible.
    pub(super) fn is_known(&self) -> bool {
        let has_changes = !self.mailboxes.is_empty() && self.revertible_until.is_none();
        self.is_signed_in() || !self.invites.is_empty() || has_changes
    }

    pub(super) fn is_revertible(&self, now: UnixMs) -> bool {
        !self.mailboxes.is_empty() && self.revertible_until.is_none_or(|end| now < end)
    }

    /// Whether the browser is signed out, and the tunnel is still kept open so that it can learn of that.
    pub(super) fn awaits_removal(&self, now: UnixMs) -> bool {
        self.tunnel_until.is_some_and(|end| now < end)
    }
}

/// The event that was signed for a request. It is recorded before the event is stored.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct JournalEntry {
    /// The id that the page gave the request.
    pub request: String,
    /// The topic.
    pub topic: TopicId,
    /// The event.
    pub event: EventId,
}

/// Keeps the signed-in browsers of a profile. They are in no backup and on no other device.
#[async_trait]
pub trait BrowserStore: Send + Sync {
    /// The records as they were last saved; none for a profile that never had any.
    ///
    /// # Errors
    /// When they cannot be read.
    async fn load(&self) -> Result<Vec<BrowserRecord>, Failure>;

    /// Replaces all records. When it returns `Ok`, they are on the disk.
    ///
    /// # Errors
    /// [`Code::DiskFull`](crate::Code::DiskFull) and other storage errors. The earlier records then stay.
    async fn save(&self, records: &[BrowserRecord]) -> Result<(), Failure>;
}

/// Where a browser finds the page.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct WebAddress {
    /// The origin, without a final slash.
    pub url: String,
    /// SHA-256 of the certificate, if it is self-signed.
    pub fingerprint: Option<String>,
    /// Whether the address can be reached only from this machine.
    pub is_local: bool,
    /// Other origins of the same port.
    pub others: Vec<String>,
    /// The endpoint of the tunnel, if the page at `url` must dial it.
    pub node: Option<PeerId>,
    /// The relays of that endpoint, percent-encoded. Empty for the public ones.
    pub relays: Vec<String>,
}

/// The TCP port and the tunnel for browsers. They are opened and closed independently of each other.
#[async_trait]
pub trait WebListener: Send + Sync {
    /// Whether the configuration names the port's address. The port then stays open, and `listen` ignores `reach`.
    fn is_configured(&self) -> bool;

    /// Whether a browser on the network gets a self-signed certificate.
    fn is_self_signed(&self) -> bool;

    /// The origin of the static host from which a phone loads the page when it uses the tunnel.
    ///
    /// # Errors
    /// Names the setting that rules out signing in through the tunnel.
    fn app_url(&self) -> Result<String, BrowserProblem>;

    /// Checks that the page on that host works with this node. It may take seconds.
    ///
    /// # Errors
    /// Those of [`app_url`](Self::app_url), or what is wrong with the host.
    async fn check_site(&self) -> Result<(), BrowserProblem>;

    /// Opens or closes the tunnel. A node without relays has none, and does nothing.
    ///
    /// # Errors
    /// When the endpoint cannot be made.
    async fn set_tunnel(&self, is_open: bool) -> Result<(), Failure>;

    /// The address for a browser anywhere, once the open tunnel has a relay. It may take seconds.
    ///
    /// # Errors
    /// [`BrowserProblem::NoRelayForPhones`].
    async fn tunnel_address(&self) -> Result<WebAddress, BrowserProblem>;

    /// Opens the port, or changes from where it can be reached. Open connections stay.
    ///
    /// `may_move` says that no session depends on the port's number, so another one may be chosen if it is taken.
    ///
    /// # Errors
    /// When the port is taken, the certificate is unusable, or the program has no page.
    async fn listen(&self, reach: WebReach, may_move: bool) -> Result<(), Failure>;

    /// Closes the port. Requests that are under way may finish; this does not wait for them.
    async fn close(&self);

    /// The address for a browser with this reach; `None` while the port is closed.
    async fn address(&self, reach: WebReach) -> Option<WebAddress>;

    /// Checks the port, the certificate and the public address. Returns `None` while the port is closed.
    ///
    /// # Errors
    /// Fails if the port is closed and a setting would keep it from opening.
    async fn observe(&self) -> Result<Option<WebObservation>, Failure>;
}

/// Why a push message was not delivered.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
pub enum PushError {
    /// The subscription has ended.
    #[error("the subscription has ended")]
    Gone,
    /// Its keys are malformed, or its address is no public `https:` address.
    #[error("{0}")]
    Refused(String),
    /// The service is unreachable or overloaded. A later try may succeed.
    #[error("{cause}")]
    Unavailable {
        /// What happened.
        cause: String,
        /// The pause that the service asks for.
        retry_after: Option<Duration>,
    },
    /// The service refuses the message.
    #[error("{0}")]
    Failed(String),
}

/// Sends Web Push messages.
#[async_trait]
pub trait PushService: Send + Sync {
    /// The key by which push services know this node (RFC 8292), in base64url.
    fn public_key(&self) -> String;

    /// Whether it tells push services how to reach the node's operator.
    fn has_contact(&self) -> bool;

    /// Checks the form of a subscription. It sends nothing.
    ///
    /// # Errors
    /// [`PushError::Refused`].
    fn check(&self, subscription: &PushForm) -> Result<(), PushError>;

    /// Encrypts a message for the browser, and hands it to its push service.
    ///
    /// Of the messages with `is_replaceable` that wait there, the service keeps only the newest.
    ///
    /// # Errors
    /// [`PushError`].
    async fn send(
        &self,
        subscription: &PushForm,
        message: Vec<u8>,
        is_replaceable: bool,
    ) -> Result<(), PushError>;
}

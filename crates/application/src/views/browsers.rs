//! The views of browsers that use this node: sign-in codes, signed-in browsers, push notifications and their checks.
//!
//! A browser is only a screen of the node, and has no keys. It reaches the node on a local port, or *from anywhere*
//! through a tunnel over a relay. In that case it loads the page from a static host, the *host of the app*.

use std::net::SocketAddr;

use kukuri_domain::{EventId, TopicId, TopicName, UnixMs};
use serde::{Deserialize, Serialize};

use super::{AuthorView, MailboxChangeView, json};
use crate::catalogue::{Language, Words};

/// The id of a signed-in browser. It is no secret.
#[derive(Debug, Clone, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct BrowserId(pub String);

/// From where a browser should be able to reach the node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum WebReach {
    /// From this machine.
    Machine,
    /// From other machines too.
    Network,
    /// From anywhere, through the tunnel. Where that does not work, a code falls back to `Network`.
    Anywhere,
}

/// A code that signs in one browser. It is a secret.
#[derive(derive_more::Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[debug("BrowserOffer({}, ..)", self.id)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BrowserOffer {
    /// Its number, for the requests `web.offer` and `web.answer`.
    pub id: u32,
    /// The link, with the long code in its fragment.
    pub url: String,
    /// The short code, to type at `address`. Empty if the code works from anywhere.
    pub code: String,
    /// When the link and the short code expire.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub expires_at: UnixMs,
    /// The link without the code.
    pub address: String,
    /// SHA-256 of the certificate, if it is self-signed.
    pub fingerprint: Option<String>,
    /// Whether only this machine reaches the address.
    pub is_local: bool,
    /// The machine's other addresses, at which the code works too.
    pub other_addresses: Vec<String>,
    /// Whether it works from anywhere. `address` is then the host of the app.
    pub is_anywhere: bool,
    /// Why it does not work from anywhere, although that was asked for and `web.app_url` is set.
    pub why_not_anywhere: Option<Words>,
}

/// The state of a sign-in code.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(tag = "state", rename_all = "snake_case")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum OfferState {
    /// No browser has used it.
    Waiting,
    /// A browser has used it, and waits for the user to allow it with `web.answer`.
    Asking {
        /// Three words that the browser shows too, so that the user can tell that it is theirs.
        words: String,
        /// What the browser calls itself.
        agent: String,
    },
    /// The browser is signed in.
    SignedIn {
        /// The browser.
        browser: BrowserView,
    },
    /// It was refused or cancelled, or its time is over.
    Ended,
}

/// A browser that is signed in, or a signed-out one whose invites or changes to mailboxes are still in effect.
///
/// Those are listed so that the user can undo what a thief did with a lost phone.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BrowserView {
    /// Its id.
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub id: BrowserId,
    /// The user's name for it.
    pub name: String,
    /// What it calls itself.
    pub agent: String,
    /// When it signed in.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub signed_in_at: UnixMs,
    /// When it last made a request, to within minutes.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub last_used_at: UnixMs,
    /// Whether its page is in the foreground now.
    pub is_online: bool,
    /// Whether it gets notifications while the page is closed.
    pub has_push: bool,
    /// The result of the last such notification.
    pub last_push: Option<PushOutcome>,
    /// How many of the invites that it made are open, and can be closed here.
    pub open_invites: usize,
    /// The topics in which an invite from this browser is open, but cannot be closed because this device has left them.
    /// Absent if there is none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub open_in_left: Vec<TopicName>,
    /// Who has joined by its invites.
    pub newcomers: Vec<NewcomerView>,
    /// Its changes to mailboxes, by topic. Absent if there are none.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mailboxes: Vec<MailboxChangeView>,
    /// Whether its session has ended. It stays listed while it has open invites, `newcomers` or changes to mailboxes.
    pub is_signed_out: bool,
    /// Whether it reaches the node from anywhere, through the tunnel.
    pub is_anywhere: bool,
}

/// Somebody who joined by the invite of a browser.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct NewcomerView {
    /// Who.
    pub author: AuthorView,
    /// The private topic.
    pub topic: TopicName,
}

/// The signed-in browsers.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BrowsersView {
    /// Where the page is; `None` while the port is closed.
    pub address: Option<String>,
    /// The browsers, oldest first.
    pub browsers: Vec<BrowserView>,
    /// The host of the app, if the settings let a code work from anywhere.
    pub app_url: Option<String>,
    /// Whether the certificate is self-signed. A browser on the network warns of it, and then gets no notifications.
    pub is_self_signed: bool,
}

/// A notification as a browser shows it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct BrowserNotice {
    /// The heading.
    pub title: String,
    /// The line below it.
    pub body: String,
    /// A later notification with the same tag replaces this one.
    pub tag: String,
    /// The topic of the post, or the one that carried the request.
    pub topic_id: TopicId,
    /// The post to open; `None` for a request, which is in the inbox.
    pub post: Option<EventId>,
}

/// A browser's subscription to notifications (RFC 8030).
#[derive(derive_more::Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[debug("PushForm(..)")]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PushForm {
    /// The address at its push service.
    pub endpoint: String,
    /// Its public key, in base64url.
    pub p256dh: String,
    /// Its authentication secret, in base64url.
    pub auth: String,
    /// The language of the notifications.
    pub language: Language,
    /// Whether they show the text of a post.
    pub with_text: bool,
    /// Whether a later push message can replace or close a notification. Safari cannot, and shows each as a new one.
    #[serde(default)]
    pub can_withdraw: bool,
}

/// The answer of a push service to a message.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct PushOutcome {
    /// When it came.
    #[serde(with = "json::time")]
    #[cfg_attr(feature = "typescript", ts(type = "string"))]
    pub at: UnixMs,
    /// Why the service did not take the message, in English; `None` if it did.
    pub error: Option<String>,
}

/// The notifications of browsers, as `doctor` sees them.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct PushObservation {
    /// How many browsers have a subscription.
    pub subscribed: usize,
    /// Whether a contact address is configured, which the node passes to push services.
    pub has_contact: bool,
    /// The name of each browser whose last notification failed, and why.
    pub failed: Vec<(String, String)>,
}

/// The result of a successful check of the web app's static host: every file matches the list that it publishes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SiteObservation {
    /// Its origin.
    pub url: String,
    /// How many files it has.
    pub files: usize,
    /// Whether its page was built for an earlier version of the API than the node's.
    pub is_behind: bool,
}

/// The open port for browsers, as `doctor` sees it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct WebObservation {
    /// The socket.
    pub listen: SocketAddr,
    /// The address that a phone is given.
    pub url: String,
    /// Whether the configuration keeps the port on the loopback, and names no reverse proxy in front of it.
    pub is_confined: bool,
    /// When the certificate expires; `None` if there is none.
    #[serde(with = "json::time_option")]
    pub certificate_ends_at: Option<UnixMs>,
    /// Why the configured public address does not lead to this node.
    pub public_url_error: Option<String>,
    /// Whether a proxy there asks for a password, so that it is unknown where the address leads.
    pub asks_for_password: bool,
}

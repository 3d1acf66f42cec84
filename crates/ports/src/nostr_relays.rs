//! Connections to Nostr relays, which hold the parcels of mailboxes.
//!
//! The messages are those of NIP-01. A relay is trusted for nothing: an adapter checks neither signatures nor
//! whether an answer fits a request. It must never answer `AUTH`, and never follow a redirect.

use std::{
    error::Error,
    net::{IpAddr, SocketAddr},
};

use async_trait::async_trait;
use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    ip::is_public,
    is_deceptive,
    mailbox::{Address, RelayUrl},
    worded,
};
use serde::{Deserialize, Serialize};

/// The `limit` of a fetch: twice a device's parcels, for a relay that has not yet deleted the replaced ones.
pub const FETCHED_PARCELS_MAX: usize = 32;

/// The most characters that are kept of a relay's own error text.
const DETAIL_CHARS_MAX: usize = 200;

/// The id of a `REQ`, unique on its connection.
pub type RequestId = u64;

/// Dials relays.
#[async_trait]
pub trait NostrRelays: Send + Sync {
    /// Opens a connection. The caller limits the time.
    ///
    /// # Errors
    /// [`RelayError::NotAllowed`] or [`RelayError::SwitchedOff`] before any connection is made;
    /// [`RelayError::Unreachable`].
    async fn connect(&self, relay: &RelayUrl) -> Result<Box<dyn RelayConnection>, RelayError>;
}

/// An open connection. Dropping it closes it.
#[async_trait]
pub trait RelayConnection: Send {
    /// The time on the relay's clock when the connection opened. Not every relay tells it.
    fn opened_at(&self) -> Option<UnixMs>;

    /// Sends a message.
    ///
    /// # Errors
    /// [`RelayError::Closed`].
    async fn send(&mut self, message: ToRelay) -> Result<(), RelayError>;

    /// Waits for the next message. Cancel safe.
    ///
    /// # Errors
    /// [`RelayError::Closed`]; [`RelayError::Flooding`] for a message above
    /// [`RELAY_MESSAGE_BYTES_MAX`](kukuri_domain::limits::RELAY_MESSAGE_BYTES_MAX).
    async fn receive(&mut self) -> Result<FromRelay, RelayError>;
}

/// A message to a relay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ToRelay {
    /// `EVENT`: store this parcel.
    Event(SignedEvent),
    /// `REQ`: send the stored parcels that match, then [`FromRelay::End`], then those that arrive.
    Request(RequestId, ParcelFilter),
    /// `CLOSE`: end a request.
    Close(RequestId),
    /// A ping of WebSocket.
    Ping,
}

/// The filter of a request. Each also names the kind of parcels.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ParcelFilter {
    /// The parcels of one address, with the `limit` [`FETCHED_PARCELS_MAX`].
    Stored(Address),
    /// The parcels of these addresses, with the `limit` 0. Some relays send the stored ones all the same.
    Live(Vec<Address>),
    /// The parcel with this id.
    Id(EventId),
}

/// A message from a relay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FromRelay {
    /// `EVENT`: an event for a request.
    Event(RequestId, SignedEvent),
    /// `EOSE`: the end of the stored events of a request.
    End(RequestId),
    /// `OK` with `true`: the relay claims to have this event.
    Accepted(EventId),
    /// `OK` with `false`, and the relay's reason. Some relays name no event.
    Rejected(Option<EventId>, String),
    /// `CLOSED`: the relay has ended a request, and says why.
    Closed(RequestId, String),
    /// `NOTICE`: a greeting, or a refusal that names no request.
    Notice(String),
    /// The answer to a ping.
    Pong,
    /// Anything else, such as `AUTH` or the relay's own ping, with its size in bytes.
    Other(usize),
}

worded! {
    /// Why a relay or a file server cannot be used at the moment. Its words follow the server's name and a colon.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(tag = "kind", rename_all = "snake_case")]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum RelayError {
        /// It lacks TLS or has a private address, and `mailbox.allow` does not list it.
        NotAllowed =>
            "it is private or lacks TLS, and the setting mailbox.allow does not list it",
            "非公開のアドレスか TLS なしのため、設定 mailbox.allow への追加が必要です";
        /// Its name resolves to 198.18.0.0/15, where some VPNs put every name.
        FakeAddress =>
            "its name leads to 198.18.0.0/15, as some VPNs make every name do; exempt it in the VPN, or add it to the setting mailbox.allow",
            "名前が 198.18.0.0/15 のアドレスに解決されます。一部の VPN はすべての名前をこの範囲に置き換えます。VPN の対象から外すか、設定 mailbox.allow に追加してください";
        /// The network mode `lan` dials no relay.
        SwitchedOff =>
            "the network mode \"lan\" contacts no server",
            "ネットワークモード「lan」ではサーバーに接続しません";
        /// The connection could not be made. `detail` is the system's message, in English.
        Unreachable { detail: String } =>
            "it cannot be reached ({detail})",
            "接続できません（{detail}）";
        /// The connection has ended.
        Closed => "the connection was closed", "接続が切れました";
        /// It did not answer in time.
        Silent => "it does not answer", "応答がありません";
        /// It refused a parcel or a request. `detail` is its own message, on one line.
        Refused { detail: String } =>
            "it refuses, saying \"{detail}\"",
            "拒否されました（「{detail}」）";
        /// It asks for fewer parcels or requests.
        RateLimited => "it asks to slow down", "送信の間隔を空けるよう求められました";
        /// It accepted a parcel, and did not give back the right one.
        NotKept => "it does not keep what it accepts", "受け付けたデータを保管していません";
        /// It still gives out a parcel that was overwritten, so a deleted message would stay readable there.
        KeepsOverwritten =>
            "it still gives out what was overwritten",
            "上書きしたデータを渡し続けます";
        /// It sent too much that nobody asked for.
        Flooding =>
            "it sends too much that nobody asked for",
            "要求していないデータを大量に送ってきます";
        /// Its clock and this device's are so far apart that members refuse events across such a gap.
        ClockDiffers =>
            "its clock is more than ten minutes from this device's; with a wrong clock here, messages do not arrive",
            "このデバイスと時計が 10 分以上ずれています。こちらの時計が違っていると、メッセージは届きません";
    }
}

impl std::error::Error for RelayError {}

impl RelayError {
    /// Classifies the reason of a refusal by its prefix (NIP-01).
    pub fn from_refusal(reason: &str) -> Self {
        if reason.starts_with("rate-limited") {
            return Self::RateLimited;
        }
        let printable = reason.chars().filter(|c| !is_deceptive(*c));
        let detail = printable.take(DETAIL_CHARS_MAX).collect();
        Self::Refused { detail }
    }

    /// Names the innermost cause of a failed connection. It may quote the server's certificate, so only plain
    /// characters are kept.
    pub fn from_cause(error: &(dyn Error + 'static)) -> Self {
        let causes = std::iter::successors(Some(error), |cause| (*cause).source());
        let cause = causes.last().unwrap_or(error).to_string();
        let printable = cause.chars().filter(|c| c.is_ascii_graphic() || *c == ' ');
        let detail = printable.take(DETAIL_CHARS_MAX).collect();
        Self::Unreachable { detail }
    }

    /// The error for a proxy that is no HTTP proxy. It has no variant, because released clients fail on an unknown one.
    pub fn unusable_proxy() -> Self {
        let detail = "the proxy is no HTTP proxy; to go past it, name this server in NO_PROXY or mailbox.allow";
        Self::Unreachable {
            detail: detail.to_owned(),
        }
    }

    /// Checks the addresses of a server that the user has not listed. `has_name` says whether a name led to them.
    ///
    /// # Errors
    /// [`Self::FakeAddress`] or [`Self::NotAllowed`] unless all of them are public.
    pub fn check_public(has_name: bool, sockets: &[SocketAddr]) -> Result<(), Self> {
        let mut ips = sockets.iter().map(|socket| socket.ip().to_canonical());
        if ips.clone().all(is_public) {
            return Ok(());
        }
        let is_fake =
            |ip| matches!(ip, IpAddr::V4(ip) if matches!(ip.octets(), [198, 18 | 19, ..]));
        if has_name && ips.any(is_fake) {
            return Err(Self::FakeAddress);
        }
        Err(Self::NotAllowed)
    }

    /// Returns whether the relay may be down only briefly. After any other error, an early redial
    /// would annoy the relay or change nothing.
    pub fn is_outage(&self) -> bool {
        matches!(self, Self::Unreachable { .. } | Self::Closed | Self::Silent)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_words_of_a_relay_are_short_and_plain() {
        let reason = format!("blocked:\u{1b}[2J\n\u{202e}{}", "x".repeat(1_000));
        let RelayError::Refused { detail } = RelayError::from_refusal(&reason) else {
            panic!("a refusal");
        };
        assert!(detail.starts_with("blocked:[2Jxx"), "{detail}");
        assert_eq!(detail.len(), DETAIL_CHARS_MAX);
        let japanese = RelayError::from_refusal("blocked: 日本からのみ");
        assert_eq!(
            japanese.to_string(),
            "it refuses, saying \"blocked: 日本からのみ\""
        );
        let limited = RelayError::from_refusal("rate-limited: slow down");
        assert_eq!(limited, RelayError::RateLimited);
    }
}

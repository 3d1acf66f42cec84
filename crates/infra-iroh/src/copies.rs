//! Whether somebody else uses the key of this endpoint: the folder of a profile was copied, and both
//! run.
//!
//! Owns what was seen of the other one. Must never take what this process says for somebody else's
//! word: multicast comes back to who sent it, and the DHT keeps what an endpoint published.

use kukuri_domain::{PeerAddress, UnixMs};
use kukuri_ports::OtherCopy;
use tokio::sync::watch;

/// What is known of another process with the same endpoint id. Cheap to clone; all clones know the same.
#[derive(derive_more::Debug, Clone)]
#[debug("Copies(..)")]
pub struct Copies(watch::Sender<Option<OtherCopy>>);

impl Default for Copies {
    fn default() -> Self {
        Self(watch::Sender::new(None))
    }
}

/// So that a configuration which holds one can be compared: all are alike.
impl PartialEq for Copies {
    fn eq(&self, _other: &Self) -> bool {
        true
    }
}

impl Eq for Copies {}

impl Copies {
    /// The other one, if it was seen.
    pub fn other(&self) -> Option<OtherCopy> {
        self.0.borrow().clone()
    }

    /// Waits until another one is seen. Cancel-safe.
    pub async fn seen(&self) -> OtherCopy {
        let mut changes = self.0.subscribe();
        loop {
            if let Some(other) = changes.borrow_and_update().clone() {
                return other;
            }
            // This has the sender, so the channel stays open.
            if changes.changed().await.is_err() {
                std::future::pending::<()>().await;
            }
        }
    }

    /// Another one is at this address. Returns whether that is news.
    pub(crate) fn see(&self, address: PeerAddress, seen_at: UnixMs) -> bool {
        let other = OtherCopy { address, seen_at };
        self.0.send_if_modified(|known| {
            let is_new = known.is_none();
            if is_new {
                tracing::warn!(
                    address = %other.address,
                    "another process uses the key of this profile: its folder was copied, and both run"
                );
            }
            *known = Some(other);
            is_new
        })
    }

    /// The other one says that it ends.
    pub(crate) fn gone(&self) {
        self.0.send_if_modified(|known| known.take().is_some());
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;

    use super::*;

    #[test]
    fn another_copy_is_known_until_it_ends() {
        let copies = Copies::default();
        assert_eq!(copies.other(), None);
        assert!(copies.seen().now_or_never().is_none());
        let address = PeerAddress::Ip("10.0.0.2:1".parse().expect("an address"));
        assert!(copies.clone().see(address.clone(), UnixMs(7)));
        assert!(!copies.see(address.clone(), UnixMs(7)));
        let other = OtherCopy {
            address,
            seen_at: UnixMs(7),
        };
        assert_eq!(copies.seen().now_or_never(), Some(other.clone()));
        assert_eq!(copies.other(), Some(other));
        copies.gone();
        assert_eq!(copies.other(), None);
    }
}

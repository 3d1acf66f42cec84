//! The contract of [`Probe`], through which `doctor` observes a machine: assertions for both the fake and the real one.
//!
//! They cover what can be tested on the loopback interface.

use std::{io::ErrorKind, net::SocketAddr, time::Duration};

use super::{deadline, within};
use crate::{
    ports::{RelayKind, UdpTarget},
    use_cases::maintenance::doctor::{NodeState, Probe, RelayError, VaultState},
};

/// The limit for a host that never answers.
const SHORT: Duration = Duration::from_millis(200);

/// Ports that the caller has set up.
#[derive(Debug, Clone, Copy)]
pub struct TestAddresses {
    /// Accepts TCP connections.
    pub listening_tcp: SocketAddr,
    /// Is bound for UDP, and never answers.
    pub silent_udp: SocketAddr,
    /// Is free for both.
    pub closed: SocketAddr,
}

/// Observing a profile that was never used, and keeps its keys in a file, creates nothing.
///
/// # Panics
/// If the probe breaks a promise.
pub async fn new_profile(probe: &dyn Probe) {
    for _ in 0..2 {
        assert!(matches!(probe.node().await, NodeState::Absent));
        assert_eq!(probe.room().await, Ok(()));
        assert_eq!(probe.database().await, Ok(None));
        assert_eq!(probe.files().await, Ok(None));
        assert_eq!(probe.vault().await, Ok(VaultState::NoSealedFile));
    }
}

/// The probe tells open, closed and silent ports apart, and gives up on silent ones.
///
/// # Panics
/// If the probe breaks a promise.
pub async fn network(probe: &dyn Probe, hosts: TestAddresses) {
    let TestAddresses {
        listening_tcp,
        silent_udp,
        closed,
    } = hosts;
    let kind = |result: std::io::Result<()>| result.map_err(|error| error.kind());
    assert_eq!(
        kind(probe.bind_tcp(listening_tcp)),
        Err(ErrorKind::AddrInUse)
    );
    assert_eq!(kind(probe.bind_udp(silent_udp)), Err(ErrorKind::AddrInUse));
    // The assertions after these also show that binding has released the port again.
    assert_eq!(kind(probe.bind_tcp(closed)), Ok(()));
    assert_eq!(kind(probe.bind_udp(closed)), Ok(()));

    let both = [closed.to_string(), listening_tcp.to_string()];
    assert_eq!(kind(probe.tcp(&both, deadline()).await), Ok(()));
    let refused = probe.tcp(&both[..1], deadline()).await;
    assert_eq!(kind(refused), Err(ErrorKind::ConnectionRefused));

    assert!(probe.udp(&[UdpTarget::Node(closed)], deadline()).await);
    assert!(!within(probe.udp(&[UdpTarget::Node(silent_udp)], SHORT)).await);
    let dht = within(probe.dht(&[silent_udp.to_string()], SHORT)).await;
    assert!(dht.is_err(), "{dht:?}");

    let urls = both.map(|host| format!("http://{host}"));
    assert_eq!(
        probe.relay(RelayKind::Pkarr, &urls, deadline()).await,
        Ok(())
    );
    for relay in [RelayKind::Iroh, RelayKind::Pkarr] {
        let down = probe.relay(relay, &urls[..1], deadline()).await;
        assert!(matches!(down, Err(RelayError::Unreachable(_))), "{down:?}");
    }
}

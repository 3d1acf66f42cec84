//! Waits for the UDP ports of a node that has stopped in this process.

use std::{
    io::ErrorKind,
    net::{SocketAddr, UdpSocket},
    time::Duration,
};

use tokio::time::{Instant, sleep};

/// A stopped node keeps its sockets until its goodbyes to absent members have timed out.
const PATIENCE: Duration = Duration::from_secs(10);

const POLL: Duration = Duration::from_millis(50);

/// Gives up silently: the next start says which port is in use.
pub(super) async fn wait_until_free(addresses: &[SocketAddr]) {
    let is_taken = |address: &SocketAddr| {
        UdpSocket::bind(address).is_err_and(|error| error.kind() == ErrorKind::AddrInUse)
    };
    let end = Instant::now() + PATIENCE;
    while addresses.iter().any(is_taken) && Instant::now() < end {
        sleep(POLL).await;
    }
}

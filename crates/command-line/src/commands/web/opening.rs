//! Opens a sign-in link in the user's browser.
//!
//! Must never put the link into a command line that other users of the machine can read. On Linux, the browser gets the
//! address of a port that is open for a moment, and that redirects only this user to the link. A private file would do
//! the same, but a browser in a sandbox, such as Ubuntu's Firefox, could not read it.

use std::{
    fs, io,
    net::{Ipv4Addr, SocketAddr},
    time::Duration,
};

use kukuri_application::views::BrowserOffer;
use tokio::{
    io::{AsyncBufReadExt as _, AsyncReadExt as _, AsyncWriteExt as _, BufReader},
    net::{TcpListener, TcpStream},
    time::timeout,
};

/// How long a browser may take to start.
const START_WITHIN: Duration = Duration::from_secs(60);

/// How long the user's own connection may stay silent. Browsers open some in advance, and never use them.
const ASK_WITHIN: Duration = Duration::from_secs(2);

const HEAD_BYTES_MAX: u64 = 64 * 1024;

const PATH: &str = "/sign-in";

/// Starts the browser, and on Linux waits until it has fetched the link.
///
/// # Errors
/// The system's error, which may repeat the link.
pub(super) async fn open_in_browser(offer: &BrowserOffer) -> io::Result<()> {
    if cfg!(windows) {
        // Windows shows a command line only to its own user and to administrators.
        return open::that_detached(&offer.url);
    }
    if !cfg!(target_os = "linux") {
        // The page then asks for the link.
        return open::that_detached(&offer.address);
    }
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await?;
    let address = listener.local_addr()?;
    open::that_detached(format!("http://{address}{PATH}"))?;
    let handed_over = async {
        loop {
            let (stream, peer) = listener.accept().await?;
            if is_same_user(&fs::read_to_string("/proc/net/tcp")?, address, peer)
                && let Ok(Ok(true)) = timeout(ASK_WITHIN, redirect(stream, &offer.url)).await
            {
                return Ok::<_, io::Error>(());
            }
        }
    };
    timeout(START_WITHIN, handed_over).await?
}

/// Answers a request for [`PATH`] with a redirection to `link`. Returns whether it was such a request.
async fn redirect(mut stream: TcpStream, link: &str) -> io::Result<bool> {
    let mut head = BufReader::new((&mut stream).take(HEAD_BYTES_MAX)).lines();
    let request = head.next_line().await?.unwrap_or_default();
    // Closing with unread headers would reset the connection.
    while head.next_line().await?.is_some_and(|line| !line.is_empty()) {}
    if !request.starts_with(&format!("GET {PATH} ")) {
        return Ok(false);
    }
    let answer = format!(
        "HTTP/1.1 303 See Other\r\nLocation: {link}\r\nCache-Control: no-store\r\n\
         Content-Length: 0\r\nConnection: close\r\n\r\n"
    );
    stream.write_all(answer.as_bytes()).await?;
    stream.shutdown().await?;
    Ok(true)
}

/// Whether one user owns both ends of a connection. `sockets` is the kernel's table of TCP sockets.
fn is_same_user(sockets: &str, here: SocketAddr, peer: SocketAddr) -> bool {
    const ESTABLISHED: &str = "01";
    let spell = |address| match address {
        SocketAddr::V4(it) => {
            let ip = u32::from_ne_bytes(it.ip().octets());
            format!("{ip:08X}:{:04X}", it.port())
        }
        SocketAddr::V6(_) => String::new(),
    };
    let find_owner = |local, remote| {
        let local = spell(local);
        let remote = spell(remote);
        sockets.lines().find_map(|line| {
            match Vec::from_iter(line.split_whitespace())[..] {
                // A socket that its program has closed is listed as root's.
                [_, from, to, ESTABLISHED, _, _, _, user, ..] if from == local && to == remote => {
                    Some(user)
                }
                _ => None,
            }
        })
    };
    let own = find_owner(here, peer);
    own.is_some() && own == find_owner(peer, here)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_open_connection_of_the_same_user_gets_the_link() {
        let ip = format!("{:08X}", u32::from_ne_bytes([127, 0, 0, 1]));
        let at = |port| SocketAddr::from((Ipv4Addr::LOCALHOST, port));
        for (state, user, expected) in [("01", 0, true), ("01", 1000, false), ("05", 0, false)] {
            let sockets = format!(
                "0: {ip}:000A {ip}:000B 01 0:0 00:0 0 0 0 71\n\
                 1: {ip}:000B {ip}:000A {state} 0:0 00:0 0 {user} 0 72"
            );
            assert_eq!(is_same_user(&sockets, at(10), at(11)), expected);
        }
        assert!(!is_same_user("", at(10), at(11)));
    }
}

//! Requests as bytes, because a library would refuse to send wrong ones.

use std::{
    io::{self, Read as _, Write as _},
    net::{SocketAddr, TcpStream},
};

use pkarr::{Keypair, PublicKey, SignedPacket, Timestamp};

/// What came back.
#[derive(Debug)]
pub struct Answer {
    pub status: u16,
    head: String,
    pub body: Vec<u8>,
}

impl Answer {
    /// A header by its name in lower case.
    pub fn header(&self, name: &str) -> Option<&str> {
        let mut lines = self.head.lines().filter_map(|line| line.split_once(": "));
        let found = lines.find(|(found, _)| found.eq_ignore_ascii_case(name));
        found.map(|(_, value)| value)
    }

    pub fn text(&self) -> String {
        String::from_utf8_lossy(&self.body).into_owned()
    }

    /// The packet of `key` that came.
    pub fn packet(&self, key: &PublicKey) -> SignedPacket {
        assert_eq!(self.status, 200, "{}", self.text());
        SignedPacket::from_relay_payload(key, &self.body.clone().into()).expect("a packet")
    }
}

/// Sends one request and reads until the relay closes.
pub fn ask(relay: SocketAddr, method: &str, path: &str, headers: &str, body: &[u8]) -> Answer {
    try_ask(relay, method, path, headers, body).expect("an answer")
}

pub fn try_ask(
    relay: SocketAddr,
    method: &str,
    path: &str,
    headers: &str,
    body: &[u8],
) -> io::Result<Answer> {
    let length = if headers.contains("transfer-encoding") {
        String::new()
    } else {
        format!("content-length: {}\r\n", body.len())
    };
    let head = format!("{method} {path} HTTP/1.1\r\nhost: relay\r\nconnection: close\r\n{length}");
    let mut stream = TcpStream::connect(relay)?;
    stream.set_read_timeout(Some(crate::deadline()))?;
    stream.write_all(format!("{head}{headers}\r\n").as_bytes())?;
    // A relay that refuses by the head alone may have closed already.
    let _ = stream.write_all(body);
    let mut answer = Vec::new();
    stream.read_to_end(&mut answer)?;
    let end = answer.windows(4).position(|end| end == b"\r\n\r\n");
    let end = end.ok_or(io::ErrorKind::UnexpectedEof)?;
    let head = String::from_utf8_lossy(&answer[..end]).into_owned();
    let status = head
        .split(' ')
        .nth(1)
        .and_then(|status| status.parse().ok());
    Ok(Answer {
        status: status.ok_or(io::ErrorKind::InvalidData)?,
        head,
        body: answer.split_off(end + 4),
    })
}

pub fn get(relay: SocketAddr, owner: &Keypair) -> Answer {
    ask(relay, "GET", &path(owner), "", b"")
}

pub fn put(relay: SocketAddr, packet: &SignedPacket) -> Answer {
    let path = format!("/{}", packet.public_key().to_z32());
    ask(relay, "PUT", &path, "", &packet.to_relay_payload())
}

pub fn path(owner: &Keypair) -> String {
    format!("/{}", owner.public_key().to_z32())
}

/// A packet with one text, from the time `at` in microseconds.
pub fn packet(owner: &Keypair, text: &str, at: u64) -> SignedPacket {
    let name = "text".try_into().expect("a name");
    let text = text.try_into().expect("a text");
    let builder = SignedPacket::builder().txt(name, text, 30);
    builder.timestamp(at.into()).sign(owner).expect("small")
}

pub fn now() -> u64 {
    Timestamp::now().as_u64()
}

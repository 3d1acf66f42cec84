//! The process that serves the simulated DHT.
//!
//! Owns the sockets, the delay of each datagram, and the requests of the lab on standard input. One
//! socket receives for every address; `IP_PKTINFO` tells which node was asked, and sets
//! the source of its response.

use std::{
    collections::{BTreeMap, BTreeSet},
    io::{self, IoSliceMut},
    net::{IpAddr, Ipv4Addr, SocketAddr, SocketAddrV4},
    ops::Range,
    time::Duration,
};

use futures_util::future::select_all;
use noq_udp::{RecvMeta, Transmit, UdpSocketState};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::{
    io::{AsyncBufReadExt as _, BufReader, Interest},
    net::UdpSocket,
    time::{Instant, sleep_until},
};

use super::{
    Population,
    addresses::PRIVATE,
    nodes::Nodes,
    topology::{Node, PORT},
};
use crate::script::unix_ms;

/// Holds the bursts of all clients while this process waits for a core.
const RECEIVE_BUFFER_BYTES: usize = 4 << 20;

/// The most that one read returns, also if the kernel has merged datagrams.
const READ_BYTES_MAX: usize = 1 << 16;

/// A request of the lab, one per line.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[serde(tag = "do", rename_all = "snake_case")]
pub enum Request {
    /// Returns the client's [`Traffic`](super::Traffic).
    Traffic {
        /// Its address.
        client: Ipv4Addr,
        /// The span of time, in milliseconds since the Unix epoch.
        span_ms: Range<u64>,
        /// Counts only the look-ups and puts of the items without salt that have these public keys.
        keys: Option<Vec<[u8; 32]>>,
    },
    /// Discards the client's puts from now on. It can find others, but nobody can find it.
    Hide {
        /// Its address.
        client: Ipv4Addr,
    },
}

/// Serves the DHT until standard input ends. Every node answers on `bootstrap_ports` too.
///
/// # Errors
/// When a socket fails, or a line is no [`Request`].
pub async fn serve(
    population: Population,
    median_round_trip: Duration,
    bootstrap_ports: impl IntoIterator<Item = u16>,
) -> anyhow::Result<()> {
    let ports: BTreeSet<u16> = bootstrap_ports.into_iter().chain([PORT]).collect();
    let sockets = ports.into_iter().map(Socket::bind);
    let mut server = Server {
        sockets: sockets.collect::<io::Result<_>>()?,
        nodes: Nodes::new(population),
        median_round_trip,
        in_flight: BTreeMap::new(),
        scheduled: 0,
    };
    let mut buffer = vec![0; READ_BYTES_MAX];
    let mut input = BufReader::new(tokio::io::stdin()).lines();
    println!("{}", json!({"type": "ready"}));
    loop {
        let next = server.in_flight.first_key_value().map(|((due, _), _)| *due);
        tokio::select! {
            socket = readable(&server.sockets) => server.read(socket?, &mut buffer)?,
            () = sleep_until(next.unwrap_or_else(Instant::now)), if next.is_some() => {
                server.deliver_due().await?;
            }
            line = input.next_line() => {
                let Some(line) = line? else { return Ok(()) };
                let value = server.obey(serde_json::from_str(&line)?);
                println!("{}", json!({"type": "reply", "value": value}));
            }
        }
    }
}

struct Server {
    sockets: Vec<Socket>,
    nodes: Nodes,
    median_round_trip: Duration,
    /// By time of arrival, and then in the order of scheduling.
    in_flight: BTreeMap<(Instant, u64), Datagram>,
    scheduled: u64,
}

/// A datagram on its way between a client and a node.
struct Datagram {
    socket: usize,
    node: Node,
    client: SocketAddrV4,
    is_response: bool,
    bytes: Vec<u8>,
}

impl Server {
    fn obey(&mut self, request: Request) -> Value {
        match request {
            Request::Traffic {
                client,
                span_ms,
                keys,
            } => json!(self.nodes.traffic(client, &span_ms, keys)),
            Request::Hide { client } => {
                self.nodes.hide(client);
                Value::Null
            }
        }
    }

    /// Schedules every datagram that waits at a socket.
    fn read(&mut self, socket: usize, buffer: &mut [u8]) -> io::Result<()> {
        while let Some(meta) = self.sockets[socket].try_receive(buffer)? {
            let (SocketAddr::V4(client), Some(IpAddr::V4(to))) = (meta.addr, meta.dst_ip) else {
                continue;
            };
            if to == PRIVATE {
                self.nodes.receive_stray(*client.ip(), unix_ms());
            }
            let Some(node) = Node::at(to) else { continue };
            for bytes in buffer[..meta.len].chunks(meta.stride.max(1)) {
                let query = Datagram {
                    socket,
                    node,
                    client,
                    is_response: false,
                    bytes: bytes.to_vec(),
                };
                self.schedule(Instant::now(), query);
            }
        }
        Ok(())
    }

    fn schedule(&mut self, sent: Instant, datagram: Datagram) {
        let due = sent + datagram.node.round_trip(self.median_round_trip) / 2;
        self.scheduled += 1;
        self.in_flight.insert((due, self.scheduled), datagram);
    }

    async fn deliver_due(&mut self) -> io::Result<()> {
        let now = Instant::now();
        while let Some(first) = self.in_flight.first_entry()
            && first.key().0 <= now
        {
            let ((due, _), datagram) = first.remove_entry();
            let Datagram { node, client, .. } = datagram;
            if datagram.is_response {
                self.sockets[datagram.socket].send(&datagram).await?;
            } else if let Some(bytes) = self.nodes.receive(node, client, &datagram.bytes, unix_ms())
            {
                let response = Datagram {
                    is_response: true,
                    bytes,
                    ..datagram
                };
                // Counted from `due`, so that a busy machine does not lengthen the round trip twice.
                self.schedule(due, response);
            }
        }
        Ok(())
    }
}

/// Waits until a socket is readable, and returns its index.
async fn readable(sockets: &[Socket]) -> io::Result<usize> {
    let waiting = sockets.iter().map(|socket| Box::pin(socket.io.readable()));
    let (ready, index, _) = select_all(waiting).await;
    ready.map(|()| index)
}

struct Socket {
    io: UdpSocket,
    state: UdpSocketState,
}

impl Socket {
    fn bind(port: u16) -> io::Result<Self> {
        let socket = std::net::UdpSocket::bind((Ipv4Addr::UNSPECIFIED, port))?;
        let state = UdpSocketState::new((&socket).into())?;
        state.set_recv_buffer_size((&socket).into(), RECEIVE_BUFFER_BYTES)?;
        let io = UdpSocket::from_std(socket)?;
        Ok(Self { io, state })
    }

    fn try_receive(&self, buffer: &mut [u8]) -> io::Result<Option<RecvMeta>> {
        let mut meta = [RecvMeta::default()];
        let read = self.io.try_io(Interest::READABLE, || {
            let buffers = &mut [IoSliceMut::new(buffer)];
            self.state.recv((&self.io).into(), buffers, &mut meta)
        });
        match read {
            Ok(_) => Ok(Some(meta[0])),
            Err(error) if error.kind() == io::ErrorKind::WouldBlock => Ok(None),
            Err(error) => Err(error),
        }
    }

    async fn send(&self, response: &Datagram) -> io::Result<()> {
        let transmit = Transmit {
            destination: response.client.into(),
            ecn: None,
            contents: &response.bytes,
            segment_size: None,
            src_ip: Some(response.node.address().into()),
        };
        let send = || self.state.try_send((&self.io).into(), &transmit);
        self.io.async_io(Interest::WRITABLE, send).await
    }
}

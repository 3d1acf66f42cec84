//! File servers in memory, which a test can make misbehave, and the contract of the port.

use std::{
    collections::BTreeMap,
    sync::{Arc, Mutex},
    time::Duration,
};

use async_trait::async_trait;
use bytes::Bytes;
use kukuri_domain::{AuthorId, file::Sha256Hash, mailbox::FileServerUrl};
use tokio::time::sleep;

use super::{lock, vault::FakeIdentity};
use crate::{FileServers, Identity, RelayError};

/// The time that a request takes.
const ROUND_TRIP: Duration = Duration::from_millis(100);

/// The time after which the real adapter gives up a server that drips.
const REQUEST_MAX: Duration = Duration::from_secs(5 * 60);

/// How a server behaves.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum FileConduct {
    /// It follows the specification.
    #[default]
    Honest,
    /// It answers every upload with this error.
    Refuses(RelayError),
    /// It accepts uploads, and stores nothing.
    Forgets,
    /// It gives back other bytes than it has stored.
    Lies,
    /// It stores uploads, and answers every download with this error.
    Withholds(RelayError),
    /// It never finishes an answer.
    Drips,
    /// It cannot be reached.
    Down,
}

/// Any number of servers. Clones share them.
#[derive(Clone, Default)]
pub struct FakeFileServers(Arc<Mutex<BTreeMap<FileServerUrl, Server>>>);

#[derive(Default)]
struct Server {
    conduct: FileConduct,
    parts: BTreeMap<Sha256Hash, (AuthorId, Bytes)>,
    requests: usize,
    received_bytes: usize,
}

impl FakeFileServers {
    /// Changes how a server behaves.
    pub fn set(&self, server: &FileServerUrl, conduct: FileConduct) {
        self.with(server, |it| it.conduct = conduct);
    }

    /// The parts that a server holds, each with the key that uploaded it.
    pub fn list_parts(&self, server: &FileServerUrl) -> BTreeMap<Sha256Hash, (AuthorId, Bytes)> {
        self.with(server, |it| it.parts.clone())
    }

    /// Makes a server lose all its parts.
    pub fn lose_parts(&self, server: &FileServerUrl) {
        self.with(server, |it| it.parts.clear());
    }

    /// The number of requests that all servers have got.
    pub fn count_requests(&self) -> usize {
        lock(&self.0).values().map(|it| it.requests).sum()
    }

    /// The bytes of all uploads that all servers have got, stored or not.
    pub fn count_received_bytes(&self) -> usize {
        lock(&self.0).values().map(|it| it.received_bytes).sum()
    }

    fn with<T>(&self, server: &FileServerUrl, act: impl FnOnce(&mut Server) -> T) -> T {
        act(lock(&self.0).entry(server.clone()).or_default())
    }

    /// Lets the server act halfway through the round trip, so that a caller can end before it has the answer.
    async fn request<T>(
        &self,
        server: &FileServerUrl,
        act: impl FnOnce(&mut Server) -> Result<T, RelayError>,
    ) -> Result<T, RelayError> {
        sleep(ROUND_TRIP / 2).await;
        let answer = self.with(server, |it| {
            it.requests += 1;
            match it.conduct {
                FileConduct::Drips => None,
                FileConduct::Down => Some(Err(RelayError::Unreachable {
                    detail: "connection refused".to_owned(),
                })),
                _ => Some(act(it)),
            }
        });
        let rest = answer.as_ref().map_or(REQUEST_MAX, |_| ROUND_TRIP / 2);
        sleep(rest).await;
        answer.unwrap_or(Err(RelayError::Silent))
    }
}

#[async_trait]
impl FileServers for FakeFileServers {
    async fn put(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        part: Bytes,
        owner: &dyn Identity,
    ) -> Result<(), RelayError> {
        let store = |it: &mut Server| {
            it.received_bytes += part.len();
            match &it.conduct {
                FileConduct::Refuses(error) => return Err(error.clone()),
                FileConduct::Forgets => {}
                _ => drop(it.parts.insert(hash, (owner.author(), part))),
            }
            Ok(())
        };
        self.request(server, store).await
    }

    async fn get(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        len_max: usize,
    ) -> Result<Option<Bytes>, RelayError> {
        let read = |it: &mut Server| match (it.parts.get(&hash), &it.conduct) {
            (_, FileConduct::Withholds(error)) => Err(error.clone()),
            (Some((_, part)), _) if part.len() > len_max => Err(RelayError::Flooding),
            (Some((_, part)), FileConduct::Lies) => Ok(Some(vec![7; part.len()].into())),
            (found, _) => Ok(found.map(|(_, part)| part.clone())),
        };
        self.request(server, read).await
    }

    async fn has(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        len: usize,
    ) -> Result<bool, RelayError> {
        let find = |it: &mut Server| Ok(it.parts.get(&hash).is_some_and(|it| it.1.len() == len));
        self.request(server, find).await
    }

    async fn delete(
        &self,
        server: &FileServerUrl,
        hash: Sha256Hash,
        owner: &dyn Identity,
    ) -> Result<(), RelayError> {
        let remove = |it: &mut Server| {
            it.parts
                .retain(|stored, (by, _)| *stored != hash || *by != owner.author());
            Ok(())
        };
        self.request(server, remove).await
    }
}

/// Checks the port against an honest server that asks for tokens.
pub async fn check_contract(servers: &dyn FileServers, server: &FileServerUrl) {
    let owner = FakeIdentity::from_seed(1);
    let part = Bytes::from_iter((0..(2 << 20) + (16 << 10)).map(|at: u32| (at % 251) as u8));
    let hash = Sha256Hash::of(&part);
    let len = part.len();
    assert_eq!(servers.get(server, hash, len).await, Ok(None));
    assert_eq!(servers.has(server, hash, len).await, Ok(false));
    assert_eq!(servers.delete(server, hash, &owner).await, Ok(()));

    // The second upload is a retry.
    for _ in 0..2 {
        assert_eq!(
            servers.put(server, hash, part.clone(), &owner).await,
            Ok(())
        );
    }
    assert!(servers.get(server, hash, len).await == Ok(Some(part)));
    let too_long = servers.get(server, hash, len - 1).await;
    assert_eq!(too_long.err(), Some(RelayError::Flooding));
    assert_eq!(servers.has(server, hash, len + 1).await, Ok(false));

    let stranger = FakeIdentity::from_seed(2);
    assert_eq!(servers.delete(server, hash, &stranger).await, Ok(()));
    assert_eq!(servers.has(server, hash, len).await, Ok(true));
    assert_eq!(servers.delete(server, hash, &owner).await, Ok(()));
    assert_eq!(servers.has(server, hash, len).await, Ok(false));
}

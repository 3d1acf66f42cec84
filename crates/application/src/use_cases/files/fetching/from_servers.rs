//! Fetches a file's encrypted parts from a file server, and decides when to ask a server and when the members.
//!
//! A neighbour with a direct connection is asked first, because that costs no volunteer anything. Otherwise the server
//! is, since dialling members who are offline takes long. Whichever side is asked gives way to the other once it has
//! nothing. A part's pieces are checked and stored like those of a member.

use std::{collections::BTreeSet, sync::Arc, time::Duration};

use futures_util::{StreamExt as _, stream};
use kukuri_domain::{
    EventId, PeerId,
    file::{Outline, Sha256Hash},
    mailbox::{FileServerUrl, Part, PartKey},
};
use tokio::{task::spawn_blocking, time::Instant};

use super::Attempt;
use crate::{
    Failure,
    ports::{FileServers, FileUse, RelayError, Route},
    use_cases::files::{download::Download, queue::Turn, servers::Source},
};

/// The parts that are requested at once. With two, the line stays busy while one is decrypted and stored.
const PARTS_AT_ONCE: usize = 2;

/// How long the members may give nothing before a server is asked, and the interval of the search for one.
const MEMBERS_PATIENCE: Duration = Duration::from_secs(1);

/// What an attempt knows of the servers that may have its file.
pub(super) struct ServerSearch {
    /// The events that refer to the file. Empty if this device uses no server in the topic.
    uses: Vec<FileUse>,
    /// The pointers that have failed during this attempt.
    tried: BTreeSet<EventId>,
    /// When a member last gave pieces, or a server was last searched for.
    since: Instant,
}

/// Why a server did not give a part.
enum Miss {
    NotThere,
    BadPart,
    Failed(RelayError),
}

impl ServerSearch {
    pub(super) fn new(uses: Vec<FileUse>) -> Self {
        Self {
            uses,
            tried: BTreeSet::new(),
            since: Instant::now(),
        }
    }
}

impl Attempt<'_> {
    /// Asks servers and members in turn, until the download is complete or cancelled, or neither has more to give.
    pub(super) async fn run_with_servers(
        &mut self,
        turn: &Turn,
        candidates: Vec<PeerId>,
        seed: u32,
    ) -> Result<(), Failure> {
        let mut were_members_asked = false;
        let mut are_members_exhausted = false;
        loop {
            while !self.is_over(turn)
                && let Some(source) = self.find_source().await?
                && (were_members_asked || !self.has_direct_neighbour().await)
            {
                self.fetch_parts(turn, &source, !were_members_asked).await?;
            }
            if self.is_over(turn) || are_members_exhausted {
                return Ok(());
            }
            let have = self.download.have().clone();
            let now_ms = self.now_ms();
            self.download = Download::new(self.key.file, have, candidates.clone(), seed, now_ms);
            self.servers.since = Instant::now();
            self.run(turn).await?;
            // Nothing polls these while a server is asked.
            self.requests.clear();
            were_members_asked = true;
            are_members_exhausted = self.download.is_exhausted(self.now_ms());
        }
    }

    /// Whether the members have given nothing for a while, and a server may have the file. Call it at each tick.
    pub(super) async fn should_ask_server(&mut self, providers: usize) -> Result<bool, Failure> {
        if providers == 0 && self.servers.since.elapsed() < MEMBERS_PATIENCE {
            return Ok(false);
        }
        self.servers.since = Instant::now();
        Ok(providers == 0 && self.find_source().await?.is_some())
    }

    fn is_over(&self, turn: &Turn) -> bool {
        self.download.is_complete() || turn.cancel.is_cancelled()
    }

    async fn find_source(&mut self) -> Result<Option<Source>, Failure> {
        let ServerSearch { uses, tried, .. } = &self.servers;
        if uses.is_empty() {
            return Ok(None);
        }
        self.files.find_source(self.key, uses, tried).await
    }

    async fn has_direct_neighbour(&mut self) -> bool {
        let members = self.files.directory.members(self.topic).await;
        let mut neighbours = members.neighbours.keys();
        neighbours.any(|peer| self.files.network.route_to(*peer) == Route::Direct)
    }

    /// Fetches the missing parts from one source, until it fails. If it `gives_way`, a direct neighbour ends it too.
    async fn fetch_parts(
        &mut self,
        turn: &Turn,
        source: &Source,
        gives_way: bool,
    ) -> Result<(), Failure> {
        let files = self.files;
        let services = files.file_servers().ok_or_else(Failure::closed)?;
        let have = self.download.have();
        // If only the outline is missing, any part has it.
        let is_needed = |part: &Part| have.is_full() || part.pieces().any(|it| !have.contains(it));
        let parts = Part::all_of(self.key.file).zip(source.file.parts.iter().copied());
        let fetches = parts
            .filter(|(part, _)| is_needed(part))
            .map(|(part, hash)| {
                let key = source.file.key.clone();
                let server = source.server.clone();
                fetch_part(services.servers.clone(), server, hash, part, key)
            });
        let mut fetches = stream::iter(Vec::from_iter(fetches)).buffered(PARTS_AT_ONCE);
        files.queue.set_providers(&self.key, 1);
        files.announce(&[self.key]).await;
        while let Some(Some(fetched)) = turn.cancel.run_until_cancelled(fetches.next()).await {
            let (part, outline, pieces) = match fetched {
                Ok(fetched) => fetched,
                Err(miss) => return self.record_miss(source, miss).await,
            };
            for (index, bytes) in part.pieces().zip(pieces) {
                if !self.download.have().contains(index) {
                    self.write(index, bytes.into()).await?;
                }
                self.download.add_piece(index);
                files.pieces.add(self.key.topic);
            }
            self.outline = Some(outline.clone());
            self.is_relayed = false;
            let progress = (outline, self.download.have().clone());
            files.queue.progress(&self.key, progress, 1);
            if self.download.is_complete() || gives_way && self.has_direct_neighbour().await {
                break;
            }
            files.announce(&[self.key]).await;
            self.keep_up()?;
        }
        if self.download.is_complete() {
            let recording = files.record_health(&source.server, |it, now| it.record_answer(now));
            recording.await?;
        }
        Ok(())
    }

    async fn record_miss(&mut self, source: &Source, miss: Miss) -> Result<(), Failure> {
        let files = self.files;
        self.servers.tried.insert(source.pointer);
        files.queue.set_providers(&self.key, 0);
        files.announce(&[self.key]).await;
        match miss {
            Miss::NotThere => files.shunned.record_missing(source),
            // A pointer can name a blob that is too long or forbidden, so these do not count against the server.
            Miss::BadPart | Miss::Failed(RelayError::Flooding | RelayError::Refused { .. }) => {
                tracing::debug!(host = source.server.host(), "a file server gave a bad part");
                files.shunned.record_bad_part(source);
            }
            Miss::Failed(error) => {
                let server = &source.server;
                let recording =
                    files.record_health(server, |it, now| it.record_failure(error, now));
                recording.await?;
            }
        }
        Ok(())
    }
}

/// Downloads a part, and returns its checked outline and pieces.
async fn fetch_part(
    servers: Arc<dyn FileServers>,
    server: FileServerUrl,
    hash: Sha256Hash,
    part: Part,
    key: PartKey,
) -> Result<(Part, Outline, Vec<Vec<u8>>), Miss> {
    let sealed = servers.get(&server, hash, part.sealed_len()).await;
    let sealed = sealed.map_err(Miss::Failed)?.ok_or(Miss::NotThere)?;
    let opened = spawn_blocking(move || part.open(&key, &sealed)).await;
    // The task fails only while the node stops.
    let (outline, pieces) = opened.ok().flatten().ok_or(Miss::BadPart)?;
    Ok((part, outline, pieces))
}

//! Keeps a folder on this machine equal to the archive under a key, for `kukuri kv mirror` and for Rust programs
//! (ADR 0134).
//!
//! A service reads the folder through a symbolic link. Each revision is unpacked into a new folder, and the link is
//! switched to it. The revision is *good* once the user's check and reload have succeeded. Whatever else happens, the
//! link goes back to the last good revision. A value that is refused must never end the mirror.

mod site;

use std::{ops::ControlFlow, time::Duration};

use kukuri_domain::{EntryKey, EventId, FileId, TopicRef, limits::FOLDER_BYTES_MAX};
use tokio::time::{Instant, sleep, timeout, timeout_at};

pub use self::site::{FolderArchive, MirrorSite};
use super::syncing::{Patience, When};
use crate::{
    Code, Failure,
    catalogue::problems::MirrorProblem,
    client::{Client, Trusted},
    use_cases::values::mirror_reports::report_key,
    views::{
        Availability, EntryView, FileState, MirrorReport, MirrorState, MirrorsView, Outcome,
        TopicEvent,
    },
};

/// How long a mirror waits for an archive before it reports that it is behind.
const BEHIND_AFTER: Duration = Duration::from_secs(2);

/// The longest time between two looks at the key. No event says that a value has expired, or that a disk has room.
const LOOK_EVERY: Duration = Duration::from_secs(60);

/// The time between two looks at the reports, of which no event tells.
const REPORTS_EVERY: Duration = Duration::from_millis(50);

/// What is mirrored, and what the service needs after a change.
#[derive(Debug, Clone)]
pub struct MirrorPlan {
    /// The key that holds the archive.
    pub key: EntryKey,
    /// The writers whose archives are applied.
    pub trusted: Vec<Trusted>,
    /// A shell command that succeeds if the files behind the link are good.
    pub check: Option<String>,
    /// A shell command that makes the service read them.
    pub reload: Option<String>,
}

/// What has become of the key's current write.
#[derive(Debug)]
pub enum Attempt {
    /// The key was never written, as far as this machine knows.
    Unwritten,
    /// The revision was live already.
    Unchanged(EventId),
    /// The revision is live now.
    Applied(EventId),
    /// Its archive has not arrived. The node goes on fetching it.
    Unfetched(EventId),
    /// It was not applied, for this reason.
    Refused(EventId, Failure),
}

/// Applies the revisions of one key to one link. It outlasts a node.
pub struct Mirror<S> {
    site: S,
    plan: MirrorPlan,
    /// The last revision whose archive, check or reload was bad, with the reason. It is not tried again.
    refused: Option<(EventId, Failure)>,
    /// Whether the link has changed since the service last read it.
    owes_reload: bool,
}

impl<S: MirrorSite> Mirror<S> {
    /// Points the link at the last good revision. That needs no node, so it can be done before the service starts.
    ///
    /// # Errors
    /// If the link cannot be changed.
    pub async fn start(site: S, plan: MirrorPlan) -> Result<Self, Failure> {
        Ok(Self {
            owes_reload: site.switch_back().await?,
            site,
            plan,
            refused: None,
        })
    }

    /// Points the link at the last good revision, and reloads if the service may have read another. Call it after
    /// [`start`](Self::start), and after an attempt was cancelled.
    ///
    /// # Errors
    /// If the link cannot be changed, or the reload fails.
    pub async fn recover(&mut self) -> Result<(), Failure> {
        self.owes_reload |= self.site.switch_back().await?;
        if !self.owes_reload {
            return Ok(());
        }
        let reloaded = self.reload().await;
        self.owes_reload = false;
        reloaded
    }

    /// Applies the key's current write, and reports the result to the members. It waits for an archive until none of it
    /// has come for `patience`.
    ///
    /// # Errors
    /// Those of [`Client::trust`] that no later write can cure, and those of a node that has ended.
    pub async fn apply(
        &mut self,
        client: &Client,
        topic: &TopicRef,
        patience: Duration,
    ) -> Result<Attempt, Failure> {
        if let Some(file) = self.find_trusted_file(client, topic).await {
            client.fetch_while_it_comes(topic, file, patience).await?;
        }
        self.attempt(client, topic).await
    }

    /// Applies each new write until the topic is left or the node has ended, and calls `tell` with each result. After
    /// cancelling it, call [`recover`](Self::recover).
    ///
    /// # Errors
    /// Those of [`apply`](Self::apply) and [`Client::subscribe`].
    pub async fn follow(
        &mut self,
        client: &Client,
        topic: &TopicRef,
        mut tell: impl FnMut(&Attempt),
    ) -> Result<(), Failure> {
        let mut events = client.subscribe(topic).await?;
        // A service may be starting now, and must not meet a folder that is known to be bad. So a revision that an
        // earlier run has refused gets its second chance only at the first regular look.
        let mut is_on_hold = self.was_refused(client, topic).await;
        let mut looks_at = Instant::now() + LOOK_EVERY;
        loop {
            if !is_on_hold {
                // Old writes may arrive before the current one. If the sync fails, what has come is the best there is.
                let patience = Patience::of(None, BEHIND_AFTER.as_secs());
                let _ = client
                    .sync_before_write(topic, When::IfBehind, patience)
                    .await;
                tell(&self.attempt(client, topic).await?);
            }
            loop {
                match timeout_at(looks_at, events.next()).await {
                    Ok(None | Some(TopicEvent::TopicLeft)) => return Ok(()),
                    Ok(Some(event)) if !self.is_concerned(&event) => continue,
                    Ok(Some(_)) => is_on_hold = is_on_hold && self.was_refused(client, topic).await,
                    Err(_) => (is_on_hold, looks_at) = (false, Instant::now() + LOOK_EVERY),
                }
                break;
            }
        }
    }

    fn is_concerned(&self, event: &TopicEvent) -> bool {
        match event {
            TopicEvent::Entry { entry } => entry.key == self.plan.key,
            TopicEvent::File { file } => file.availability.state == FileState::Here,
            TopicEvent::Member { .. } | TopicEvent::Standing { .. } | TopicEvent::Resync => true,
            _ => false,
        }
    }

    /// Whether this machine has reported that it refuses the key's current write.
    async fn was_refused(&self, client: &Client, topic: &TopicRef) -> bool {
        let all = client.mirrors(topic, self.plan.key.clone()).await;
        let mut mirrors = all.iter().flat_map(|it| &it.mirrors);
        mirrors.any(|it| it.author.pubkey == client.author() && it.state == MirrorState::Refused)
    }

    /// The archive that the next attempt needs, if that is a file. The attempt says why there is none.
    async fn find_trusted_file(&self, client: &Client, topic: &TopicRef) -> Option<FileId> {
        let trust = client.trust(topic, &self.plan.trusted).await.ok()?;
        let write = trust.entry(self.plan.key.clone()).await.ok()??;
        let is_live = self.site.find_live().await == Some(write.revision);
        Some(write.file?.id).filter(|file| !is_live && file.size() <= FOLDER_BYTES_MAX)
    }

    async fn attempt(&mut self, client: &Client, topic: &TopicRef) -> Result<Attempt, Failure> {
        let key = self.plan.key.clone();
        report_key(&key, client.author())?;
        let write = client.entry(topic, key.clone()).await?;
        let judging = async {
            let trust = client.trust(topic, &self.plan.trusted).await?;
            trust.check(write.as_ref()).await
        };
        let attempt = match (judging.await, &write) {
            (Err(failure), _) if failure.code != Code::Untrusted => return Err(failure),
            (_, None) => Attempt::Unwritten,
            (Err(failure), Some(write)) => Attempt::Refused(write.revision, failure),
            (Ok(()), Some(write)) => match self.take(client, topic, write).await {
                Err(failure) if failure.code == Code::Closed => return Err(failure),
                taken => taken.unwrap_or_else(|why| Attempt::Refused(write.revision, why)),
            },
        };
        let report = MirrorReport {
            live: self.site.find_live().await,
            tried: write.map(|it| it.revision),
            error: match &attempt {
                Attempt::Refused(_, why) => Some(why.message.clone()),
                _ => None,
            },
        };
        // The next look reports again, for example once this machine has been let in.
        if let Err(failure) = client.report_mirror(topic, key, report).await {
            tracing::info!(why = %failure.in_one_line(), "failed to report on a mirror");
        }
        Ok(attempt)
    }

    /// Applies a trusted write. An error is the reason for refusing it.
    async fn take(
        &mut self,
        client: &Client,
        topic: &TopicRef,
        write: &EntryView,
    ) -> Result<Attempt, Failure> {
        let revision = write.revision;
        if write.outcome != Outcome::Won {
            let key = write.key.clone();
            return Err(MirrorProblem::MirroredKeyIsEmpty { key }.into());
        }
        if self.site.find_live().await == Some(revision) {
            return Ok(Attempt::Unchanged(revision));
        }
        if let Some((_, why)) = self.refused.as_ref().filter(|it| it.0 == revision) {
            return Err(why.clone());
        }
        let archive = match &write.file {
            None => FolderArchive::Bytes(write.bytes().unwrap_or_default()),
            Some(file) => match fetch(client, topic, file.id).await? {
                Some(path) => FolderArchive::File(path.into()),
                None => return Ok(Attempt::Unfetched(revision)),
            },
        };
        let host = client.profile_of(client.author()).await?.author.name;
        let Err(why) = self.install(revision, archive, host).await else {
            return Ok(Attempt::Applied(revision));
        };
        // Another cause, such as a full disk, may pass.
        if why.code == Code::Refused {
            self.refused = Some((revision, why.clone()));
        }
        self.site.switch_back().await?;
        if let Err(again) = self.recover().await {
            return Err(why.detail(again.message));
        }
        Err(why)
    }

    async fn install(
        &mut self,
        revision: EventId,
        archive: FolderArchive,
        host: Option<String>,
    ) -> Result<(), Failure> {
        self.site.unpack(revision, archive, host).await?;
        self.site.switch_to(revision).await?;
        if let Some(check) = &self.plan.check {
            let checked = self.site.run(check).await;
            checked.map_err(|output| MirrorProblem::CheckFailed { output })?;
        }
        self.owes_reload = true;
        self.reload().await?;
        self.site.mark_good(revision).await?;
        self.owes_reload = false;
        Ok(())
    }

    async fn reload(&self) -> Result<(), Failure> {
        let Some(reload) = &self.plan.reload else {
            return Ok(());
        };
        let reloaded = self.site.run(reload).await;
        Ok(reloaded.map_err(|output| MirrorProblem::ReloadFailed { output })?)
    }
}

/// Has the node fetch an archive. Returns its path, or `None` if it is not here after a moment.
async fn fetch(client: &Client, topic: &TopicRef, file: FileId) -> Result<Option<String>, Failure> {
    if file.size() > FOLDER_BYTES_MAX {
        return Err(MirrorProblem::FolderTooLarge.into());
    }
    let fetching = client.wait_for_file(topic, file, stop_without_room);
    if let Ok(fetched) = timeout(BEHIND_AFTER, fetching).await
        && stop_without_room(fetched?).is_break()
    {
        return Err(MirrorProblem::NoRoomForArchive.into());
    }
    match client.locate_file(topic, file).await {
        Err(failure) if failure.code == Code::FileNotHere => Ok(None),
        located => located.map(Some),
    }
}

fn stop_without_room(file: Availability) -> ControlFlow<()> {
    match file.state {
        FileState::NoRoom | FileState::NotStored => ControlFlow::Break(()),
        _ => ControlFlow::Continue(()),
    }
}

impl Client {
    /// Waits until each machine that mirrors a key has applied or refused its current write, for at most `within`.
    ///
    /// # Errors
    /// Those of [`mirrors`](Self::mirrors).
    pub async fn wait_for_mirrors(
        &self,
        topic: &TopicRef,
        key: &EntryKey,
        within: Duration,
    ) -> Result<MirrorsView, Failure> {
        let began = Instant::now();
        loop {
            let view = self.mirrors(topic, key.clone()).await?;
            if view.is_settled() || began.elapsed() >= within {
                return Ok(view);
            }
            sleep(REPORTS_EVERY).await;
        }
    }

    /// Fetches a file until it is here, or none of it has come for `patience`.
    pub(super) async fn fetch_while_it_comes(
        &self,
        topic: &TopicRef,
        file: FileId,
        patience: Duration,
    ) -> Result<(), Failure> {
        let mut had = self.fetch_file(topic, file).await?.availability.have;
        loop {
            let fetching = self.wait_for_file(topic, file, stop_without_room);
            if let Ok(ended) = timeout(patience, fetching).await {
                return ended.map(drop);
            }
            let has = self.file(topic, file).await?.file.availability.have;
            if std::mem::replace(&mut had, has) == has {
                return Ok(());
            }
        }
    }
}

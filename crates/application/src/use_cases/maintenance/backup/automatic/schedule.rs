//! Decides when a running node makes its automatic backups: once a day, and soon after its keys have changed.
//!
//! A change is detected by a *fingerprint*, a hash of the backup's settings and of which keys the profile holds. While
//! automatic backups are off, this task has no timer and follows no event.

use std::{pin::pin, sync::Arc, time::Duration};

use kukuri_domain::TopicName;
use tokio::{
    sync::Notify,
    time::{Instant, sleep},
};

use super::{AutoBackups, BackedUpFiles, DAY_MS, fingerprint};
use crate::{
    Code, Failure,
    engine::Engine,
    ports::{SecretVault, TopicBook},
    use_cases::maintenance::{backup::AutoSettings, operations::Progress},
    views::TopicEvent,
};

/// The wait after a change, so that one backup covers a burst of them.
const DEBOUNCE: Duration = Duration::from_secs(5);

/// The longest wait between two checks. A timer does not run while the machine sleeps, so a longer one could be late.
const WAIT_MAX: Duration = Duration::from_secs(60 * 60);

/// The wait before a retry if the backup's disk is not mounted. It is short, because checking costs nothing.
const FOLDER_RETRY: Duration = Duration::from_secs(5 * 60);

/// The wait before a retry if another process is making a backup in the same folder.
const BUSY_RETRY: Duration = Duration::from_secs(30);

/// Makes the automatic backups of a running node. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Schedule {
    pub(crate) backups: AutoBackups,
    pub(crate) files: BackedUpFiles,
    engine: Engine,
    book: Arc<dyn TopicBook>,
    /// Notified when the settings may have changed.
    switched: Arc<Notify>,
}

/// The state of the schedule while automatic backups are on.
#[derive(Default)]
struct Run {
    /// Wakes when keys may have changed.
    changed: Arc<Notify>,
    /// The fingerprint of an attempt that failed, and when to repeat it.
    retry: Option<(String, Instant)>,
}

impl Schedule {
    pub(crate) fn new(
        backups: AutoBackups,
        vault: Arc<dyn SecretVault>,
        engine: Engine,
        book: Arc<dyn TopicBook>,
    ) -> Self {
        Self {
            files: BackedUpFiles::new(backups.clone(), vault),
            backups,
            engine,
            book,
            switched: Arc::default(),
        }
    }

    /// Makes the running task read the settings again, after they were changed.
    pub(crate) fn reload(&self) {
        self.switched.notify_one();
    }

    /// Runs until the future is dropped.
    pub(crate) async fn run(self) {
        loop {
            if self.settings().is_some() {
                self.run_while_on().await;
                self.files.forget_key().await;
            }
            self.switched.notified().await;
        }
    }

    async fn run_while_on(&self) {
        let mut run = Run::default();
        self.engine.notify_on(may_change_keys, &run.changed);
        self.engine.notify_on_log_change(&run.changed);
        loop {
            sleep(DEBOUNCE).await;
            let Some(settings) = self.settings() else {
                return;
            };
            let wait = self.make_if_due(settings, &mut run).await;
            let wait = wait.unwrap_or_else(|failure| {
                self.backups.record_failure(&failure);
                WAIT_MAX
            });
            tokio::select! {
                biased;
                () = self.woken(&run.changed) => {}
                () = sleep(wait.min(WAIT_MAX)) => {}
            }
        }
    }

    /// Makes a backup if one is due. Returns how long to wait before the next check.
    async fn make_if_due(
        &self,
        settings: AutoSettings,
        run: &mut Run,
    ) -> Result<Duration, Failure> {
        let fingerprint = fingerprint(&settings, self.book.as_ref()).await?;
        let state = self.backups.folders.recorded_state();
        let now = self.backups.clock.now().unix;
        // Today's backup is complete and has all keys, so the next one is due at midnight (UTC).
        if state.is_of_day(now) && state.fingerprint.as_ref() == Some(&fingerprint) {
            return Ok(Duration::from_millis(DAY_MS - now.0 % DAY_MS));
        }
        // After a failure, wait for the time of the retry, unless the keys or the settings have changed since.
        if let Some((failed, at)) = &run.retry
            && *failed == fingerprint
            && Instant::now() < *at
        {
            return Ok(*at - Instant::now());
        }
        let made = self.make(settings, &fingerprint, run).await;
        let delay = made.err().map(|failure| match failure.code {
            Code::Busy | Code::Interrupted => BUSY_RETRY,
            Code::NotFound => FOLDER_RETRY,
            _ => WAIT_MAX,
        });
        run.retry = delay.map(|delay| (fingerprint, Instant::now() + delay));
        // Check again at once, because the profile may have gained keys during the backup.
        Ok(Duration::ZERO)
    }

    /// Makes a backup, and cancels it if the keys or settings change meanwhile.
    ///
    /// The next backup keeps the files that this one has written.
    async fn make(
        &self,
        settings: AutoSettings,
        fingerprint: &str,
        run: &Run,
    ) -> Result<(), Failure> {
        let unlocked = self.files.unlock(settings).await;
        let unlocked = &unlocked.inspect_err(|failure| self.backups.record_failure(failure))?;
        // Cancel the backup's blocking work if the node stops and drops this task.
        let progress = std::mem::DropGuard::new(Progress::default(), |it| it.cancel());
        let mut making = pin!(self.backups.make(unlocked, &progress));
        let made = tokio::select! {
            biased;
            made = &mut making => made,
            () = self.outdated(fingerprint, &run.changed) => {
                progress.cancel();
                making.await
            }
        };
        made.map(drop)
    }

    /// Returns when the settings or the keys no longer have this fingerprint.
    async fn outdated(&self, known: &str, changed: &Notify) {
        loop {
            self.woken(changed).await;
            sleep(DEBOUNCE).await;
            let Some(settings) = self.settings() else {
                return;
            };
            let found = fingerprint(&settings, self.book.as_ref()).await;
            if found.is_ok_and(|found| found != known) {
                return;
            }
        }
    }

    /// Waits until the settings or the keys may have changed.
    async fn woken(&self, changed: &Notify) {
        tokio::select! {
            biased;
            () = self.switched.notified() => {}
            () = changed.notified() => {}
        }
    }

    fn settings(&self) -> Option<AutoSettings> {
        self.backups.folders.settings().unwrap_or_else(|failure| {
            tracing::warn!(why = %failure.in_one_line(), "automatic backups are not made");
            None
        })
    }
}

/// Whether an event may mean that the profile has gained or lost keys.
///
/// Watching the membership logs is not enough: a topic stores its first keys before it runs, so no change of its log
/// signals them.
fn may_change_keys(_: &TopicName, event: &TopicEvent) -> bool {
    matches!(
        event,
        TopicEvent::TopicJoined | TopicEvent::TopicLeft | TopicEvent::Standing { .. }
    )
}

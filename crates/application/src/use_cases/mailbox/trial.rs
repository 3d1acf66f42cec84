//! Tests whether a Nostr relay can serve as a mailbox, before any real message goes there.
//!
//! A mailbox holds posts for offline members in *parcels*, encrypted events that their writer overwrites. So the test
//! writes a parcel of the largest size under a throw-away key, and overwrites it. A second connection must then get
//! back only the newer one. `protocol::mailbox::Trial` judges the relay's answers.

use std::time::Duration;

use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    limits::{MAILBOX_DEVICES_MAX, PARCEL_EVENTS_BYTES_MAX, PARCEL_LIFE_MS},
    mailbox::{Contents, ParcelLabel, RelayUrl, Tweak},
};
use kukuri_protocol::mailbox::{ANSWER_MS, Trial, UnsealedParcel};
use tokio::{
    sync::Notify,
    time::{sleep, timeout},
};

use super::{Mailboxes, parcels::seal_parcel};
use crate::{
    Failure,
    ports::{RelayConnection, RelayError, ToRelay},
};

/// The pause before a relay gets its second chance.
const PAUSE: Duration = Duration::from_secs(2);

const ANSWER: Duration = Duration::from_millis(ANSWER_MS);

impl Mailboxes {
    /// Returns why a relay is unfit, or `None` if it passes. After an outage or a rate limit, it tries once more,
    /// unless the user has already waited for a relay that is silent.
    pub(super) async fn try_relay(&self, url: &RelayUrl) -> Result<Option<RelayError>, Failure> {
        let first = self.run_trial(url, &self.seal_trial().await?).await.err();
        let may_pass = |error: &RelayError| {
            error.is_outage() && *error != RelayError::Silent || *error == RelayError::RateLimited
        };
        if !first.as_ref().is_some_and(may_pass) {
            return Ok(first);
        }
        sleep(PAUSE).await;
        Ok(self.run_trial(url, &self.seal_trial().await?).await.err())
    }

    /// Makes a parcel of the largest size under a throw-away key, and a small one that overwrites it.
    async fn seal_trial(&self) -> Result<[SignedEvent; 2], Failure> {
        let unsealed =
            || Failure::unexpected(std::io::Error::other("the key could not seal a parcel"));
        let key = self.ports.device.tweaked(&Tweak(rand::random()));
        let key = key.ok_or_else(unsealed)?;
        let now = self.ports.clock.now().unix;
        let seal = async |created_at: u64, bytes: usize, readers: usize| {
            let parcel = UnsealedParcel {
                label: ParcelLabel {
                    number: 1,
                    created_at,
                    expires_at: UnixMs(now.0 + PARCEL_LIFE_MS),
                },
                contents: Contents {
                    // The dummy receipts and the repeated reader only bring the parcel to its size.
                    receipts: vec![EventId([0; 32]); bytes / size_of::<EventId>()],
                    ..Contents::default()
                },
                readers: vec![key.author(); readers],
                writer: None,
            };
            seal_parcel(key.as_ref(), &parcel)
                .await
                .ok_or_else(unsealed)
        };
        let earlier = now.secs().saturating_sub(1);
        Ok([
            seal(earlier, PARCEL_EVENTS_BYTES_MAX, MAILBOX_DEVICES_MAX).await?,
            seal(now.secs(), 0, 1).await?,
        ])
    }

    /// Writes the parcels over one connection, and reads them back over a second one.
    async fn run_trial(
        &self,
        url: &RelayUrl,
        parcels: &[SignedEvent; 2],
    ) -> Result<(), RelayError> {
        // The second connection opens beside the small write. Beside the large one, it could be cut for its silence.
        let is_nearly_written = Notify::new();
        let on_send = |message: &ToRelay| {
            if matches!(message, ToRelay::Event(event) if *event == parcels[1]) {
                is_nearly_written.notify_one();
            }
        };
        let writing = async {
            let first = self.dial_for_trial(url).await?;
            let trial = Trial::writing(parcels, self.ports.clock.now().mono_ms);
            self.converse(first, trial, on_send).await
        };
        let dialling = async {
            is_nearly_written.notified().await;
            self.dial_for_trial(url).await
        };
        let ((), second) = tokio::try_join!(biased; Box::pin(writing), dialling)?;
        let trial = Trial::reading(parcels, self.ports.clock.now().mono_ms);
        self.converse(second, trial, |_| {}).await
    }

    async fn dial_for_trial(&self, url: &RelayUrl) -> Result<Box<dyn RelayConnection>, RelayError> {
        let dialling = timeout(ANSWER, self.services.relays.connect(url));
        dialling.await.unwrap_or(Err(RelayError::Silent))
    }

    async fn converse(
        &self,
        mut connection: Box<dyn RelayConnection>,
        mut trial: Trial,
        on_send: impl Fn(&ToRelay),
    ) -> Result<(), RelayError> {
        let now_ms = || self.ports.clock.now().mono_ms;
        while !trial.is_done() {
            let patience = Duration::from_millis(trial.wakes_at_ms().saturating_sub(now_ms()));
            for message in trial.take_messages() {
                on_send(&message);
                let sending = timeout(ANSWER, connection.send(message));
                sending.await.unwrap_or(Err(RelayError::Silent))?;
            }
            let message = timeout(patience, connection.receive()).await;
            trial.handle(message.ok().transpose()?, now_ms())?;
        }
        Ok(())
    }
}

//! Tries whether a relay can hold a mailbox, before any real parcel goes there.
//!
//! A throw-away key writes a parcel of the largest size and overwrites it. A new connection must get only the
//! second.

use std::time::Duration;

use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    limits::{MAILBOX_DEVICES_MAX, PARCEL_EVENTS_BYTES_MAX, PARCEL_LIFE_MS},
    mailbox::{Contents, ParcelLabel, RelayUrl, Tweak},
};
use kukuri_protocol::mailbox::{ANSWER_MS, UnsealedParcel};
use tokio::time::timeout;

use super::parcels::seal_parcel;
use crate::{
    Failure,
    engine::Ports,
    ports::{FromRelay, NostrRelays, ParcelFilter, RelayConnection, RelayError, ToRelay},
};

/// The two parcels of a trial.
pub(super) struct Trial([SignedEvent; 2]);

impl Trial {
    pub(super) async fn prepare(ports: &Ports) -> Result<Self, Failure> {
        let unsealed =
            || Failure::unexpected(std::io::Error::other("the key could not seal a parcel"));
        let key = ports.device.tweaked(&Tweak(rand::random()));
        let key = key.ok_or_else(unsealed)?;
        let now = ports.clock.now().unix;
        let seal = async |created_at: u64| {
            let parcel = UnsealedParcel {
                label: ParcelLabel {
                    number: 1,
                    created_at,
                    expires_at: UnixMs(now.0 + PARCEL_LIFE_MS),
                },
                contents: Contents {
                    receipts: vec![
                        EventId([0; 32]);
                        PARCEL_EVENTS_BYTES_MAX / size_of::<EventId>()
                    ],
                    ..Contents::default()
                },
                readers: vec![key.author(); MAILBOX_DEVICES_MAX],
            };
            seal_parcel(key.as_ref(), &parcel)
                .await
                .ok_or_else(unsealed)
        };
        Ok(Self([
            seal(now.secs().saturating_sub(1)).await?,
            seal(now.secs()).await?,
        ]))
    }

    pub(super) async fn run(
        &self,
        relays: &dyn NostrRelays,
        url: &RelayUrl,
    ) -> Result<(), RelayError> {
        let mut connection = in_time(relays.connect(url)).await?;
        for parcel in &self.0 {
            in_time(store(connection.as_mut(), parcel)).await?;
        }
        drop(connection);
        let mut connection = in_time(relays.connect(url)).await?;
        let [_, second] = &self.0;
        in_time(expect_only(connection.as_mut(), second)).await
    }
}

async fn in_time<T>(step: impl Future<Output = Result<T, RelayError>>) -> Result<T, RelayError> {
    let answer = timeout(Duration::from_millis(ANSWER_MS), step).await;
    answer.unwrap_or(Err(RelayError::Silent))
}

async fn store(
    connection: &mut dyn RelayConnection,
    parcel: &SignedEvent,
) -> Result<(), RelayError> {
    connection.send(ToRelay::Event(parcel.clone())).await?;
    loop {
        match connection.receive().await? {
            FromRelay::Accepted(id) if id == parcel.id() => return Ok(()),
            FromRelay::Rejected(_, reason) => return Err(RelayError::from_refusal(&reason)),
            _ => {}
        }
    }
}

async fn expect_only(
    connection: &mut dyn RelayConnection,
    parcel: &SignedEvent,
) -> Result<(), RelayError> {
    let filter = ParcelFilter::Stored(parcel.author());
    connection.send(ToRelay::Request(1, filter)).await?;
    let mut is_back = false;
    loop {
        match connection.receive().await? {
            FromRelay::Event(_, event) if event == *parcel => is_back = true,
            FromRelay::End(_) if is_back => return Ok(()),
            FromRelay::Event(..) | FromRelay::End(_) => return Err(RelayError::NotKept),
            FromRelay::Closed(_, reason) => return Err(RelayError::from_refusal(&reason)),
            _ => {}
        }
    }
}

//! What every adapter of [`NostrRelays`] must do with an honest relay.

use kukuri_domain::{
    EventId, SignedEvent, UnixMs,
    limits::PARCEL_LIFE_MS,
    mailbox::{Contents, Envelope, ParcelKey, ParcelLabel, RelayUrl},
};

use super::{vault::FakeIdentity, within};
use crate::{
    FromRelay, Identity as _, NostrRelays, ParcelFilter, RelayConnection, RelayError, RequestId,
    ToRelay,
};

/// Checks the promises of [`NostrRelays`] with an empty relay at `url`. Nothing listens at `absent`.
///
/// # Panics
/// When a promise is broken.
pub async fn check_relays(
    relays: &dyn NostrRelays,
    url: &RelayUrl,
    absent: &RelayUrl,
    now: UnixMs,
) {
    let refused = within(relays.connect(absent)).await.err();
    assert!(
        matches!(refused, Some(RelayError::Unreachable { .. })),
        "{refused:?}"
    );

    let ann = FakeIdentity::from_seed(1);
    let bob = FakeIdentity::from_seed(2);
    let mut writer = within(relays.connect(url)).await.expect("a connection");
    let mut reader = within(relays.connect(url)).await.expect("a connection");
    let replaced = parcel(&ann, 1, now.secs() - 1, now);
    let latest = parcel(&ann, 1, now.secs(), now);
    let head = parcel(&ann, 0, now.secs(), now);
    let of_bob = parcel(&bob, 1, now.secs(), now);
    for parcel in [&replaced, &latest, &head, &of_bob] {
        store(writer.as_mut(), parcel).await;
    }

    let mut stored = request(reader.as_mut(), 1, ParcelFilter::Stored(ann.author())).await;
    stored.sort_by_key(|parcel| ParcelLabel::of(parcel).map(|label| label.number));
    assert_eq!(stored, [head, latest.clone()]);
    reader.send(ToRelay::Close(1)).await.expect("sent");
    let by_id = request(writer.as_mut(), 1, ParcelFilter::Id(latest.id())).await;
    assert_eq!(by_id, [latest]);
    let unknown = request(writer.as_mut(), 2, ParcelFilter::Id(EventId([9; 32]))).await;
    assert_eq!(unknown, []);

    // Ann's parcel is stored first, and must not arrive, because its request was closed.
    request(reader.as_mut(), 2, ParcelFilter::Live(vec![bob.author()])).await;
    store(writer.as_mut(), &parcel(&ann, 2, now.secs(), now)).await;
    let live = parcel(&bob, 2, now.secs(), now);
    store(writer.as_mut(), &live).await;
    assert_eq!(next(reader.as_mut()).await, FromRelay::Event(2, live));

    reader.send(ToRelay::Ping).await.expect("sent");
    assert_eq!(next(reader.as_mut()).await, FromRelay::Pong);
}

/// A parcel with a body of the largest size.
fn parcel(writer: &FakeIdentity, number: u8, created_at: u64, now: UnixMs) -> SignedEvent {
    let contents = Contents {
        receipts: vec![EventId([1; 32]); 1_000],
        ..Contents::default()
    };
    let key = ParcelKey::from_bytes([2; 32]);
    let envelope = Envelope::seal(&contents, writer.author(), &key, [number; 24], Vec::new());
    let draft = envelope.expect("it fits").draft(ParcelLabel {
        number,
        created_at,
        expires_at: UnixMs(now.0 + PARCEL_LIFE_MS),
    });
    writer.sign_now(draft).expect("an event")
}

async fn store(connection: &mut dyn RelayConnection, parcel: &SignedEvent) {
    let message = ToRelay::Event(parcel.clone());
    connection.send(message).await.expect("sent");
    assert_eq!(next(connection).await, FromRelay::Accepted(parcel.id()));
}

async fn request(
    connection: &mut dyn RelayConnection,
    id: RequestId,
    filter: ParcelFilter,
) -> Vec<SignedEvent> {
    let message = ToRelay::Request(id, filter);
    connection.send(message).await.expect("sent");
    let mut parcels = Vec::new();
    loop {
        match next(connection).await {
            FromRelay::Event(request, parcel) if request == id => parcels.push(parcel),
            FromRelay::End(request) if request == id => return parcels,
            other => panic!("{other:?} does not answer the request {id}"),
        }
    }
}

/// The next message that matters. Some relays greet, or close a request that can get no more events.
async fn next(connection: &mut dyn RelayConnection) -> FromRelay {
    loop {
        match within(connection.receive()).await.expect("a message") {
            FromRelay::Other(_) | FromRelay::Notice(_) | FromRelay::Closed(..) => {}
            message => return message,
        }
    }
}

//! Converts between rows and the domain's types.
//!
//! Must never trust a row, because the file may have been damaged or edited. A value that does not
//! convert is an error, not a panic.

use kukuri_domain::{
    AuthorId, Epoch, EventId, EventOrder, PeerAddress, PeerId, SignedEvent, TopicId, TopicName,
    UnixMs,
    roster::{InviteKey, MemberKey},
    topic::Visibility,
    wire::WireEvent,
};
use kukuri_ports::{GroupSecretName, JoinedTopic, KnownPeer, PostState, StoredEvent};
use rusqlite::Row;

use crate::{
    entities::{known_peer, topic},
    sql::damaged,
};

/// Converts an unsigned number for SQLite's signed columns. A number beyond their range (a date in
/// 292 million years) becomes `i64::MAX`.
pub(crate) fn to_column(number: u64) -> i64 {
    i64::try_from(number).unwrap_or(i64::MAX)
}

pub(crate) fn from_column(number: i64) -> rusqlite::Result<u64> {
    u64::try_from(number).map_err(damaged)
}

/// Reads a column as an unsigned number.
pub(crate) fn number(row: &Row<'_>, column: usize) -> rusqlite::Result<u64> {
    from_column(row.get(column)?)
}

/// Reads a 32-byte id from a column of hexadecimal text, such as a value of `json_each`.
pub(crate) fn hex_id(row: &Row<'_>, column: usize) -> rusqlite::Result<[u8; 32]> {
    let digits: String = row.get(column)?;
    bytes(hex::decode(digits).map_err(damaged)?)
}

/// A blob of exactly `N` bytes.
fn bytes<const N: usize>(blob: Vec<u8>) -> rusqlite::Result<[u8; N]> {
    let wrong = |blob: Vec<u8>| damaged(format!("{} bytes where {N} belong", blob.len()));
    blob.try_into().map_err(wrong)
}

/// The id in the first column.
pub(crate) fn event_id(row: &Row<'_>) -> rusqlite::Result<EventId> {
    row.get(0).map(EventId)
}

/// The author in the first column.
pub(crate) fn author_id(row: &Row<'_>) -> rusqlite::Result<AuthorId> {
    row.get(0).map(AuthorId)
}

/// The columns `created_at`, `ms` and `id` of an event.
pub(crate) fn position_of(order: EventOrder) -> (i64, u16, [u8; 32]) {
    (to_column(order.created_at), order.ms, order.id.0)
}

/// A position that need not be that of an event.
pub(crate) type Mark = (i64, i64, Vec<u8>);

/// The position before every event.
pub(crate) const BEFORE_ALL: Mark = (-1, -1, Vec::new());

pub(crate) fn mark_of(order: EventOrder) -> Mark {
    let (created_at, ms, id) = position_of(order);
    (created_at, ms.into(), id.into())
}

/// The position of an event in the first three columns.
pub(crate) fn event_order(row: &Row<'_>) -> rusqlite::Result<EventOrder> {
    Ok(EventOrder {
        created_at: number(row, 0)?,
        ms: row.get(1)?,
        id: EventId(row.get(2)?),
    })
}

/// An event's tags as in NIP-01.
pub(crate) fn tags_column<'a>(tags: impl Iterator<Item = &'a [String]>) -> String {
    let tags: Vec<&[String]> = tags.collect();
    serde_json::to_string(&tags).expect("lists of texts have a JSON form")
}

/// One event, for [`signed_event`].
pub(crate) const EVENT: &str = "SELECT e.* FROM events e WHERE e.id = ?1";

/// The number of columns in the table `events`, which [`signed_event`] finds first.
pub(crate) const EVENT_COLUMNS: usize = 9;

/// The event of a row that begins with all columns of the table `events`.
pub(crate) fn signed_event(row: &Row<'_>) -> rusqlite::Result<SignedEvent> {
    let sig: [u8; 64] = row.get(7)?;
    let mut sig_r = [0; 32];
    let mut sig_s = [0; 32];
    sig_r.copy_from_slice(&sig[..32]);
    sig_s.copy_from_slice(&sig[32..]);
    let tags: String = row.get(5)?;
    let wire = WireEvent {
        id: EventId(row.get(0)?),
        author: AuthorId(row.get(1)?),
        created_at: number(row, 2)?,
        kind: row.get(4)?,
        tags: serde_json::from_str(&tags).map_err(damaged)?,
        content: row.get(6)?,
        sig_r,
        sig_s,
    };
    wire.into_signed().map_err(damaged)
}

/// Reads an event from a row in which `sent_to` and `held_by` follow the columns of `events`. Both
/// are null unless this device wrote the event.
pub(crate) fn stored_event(row: &Row<'_>) -> rusqlite::Result<StoredEvent> {
    let state = |column| row.get::<_, Option<u32>>(column);
    Ok(StoredEvent {
        event: signed_event(row)?,
        received_at: UnixMs(number(row, 8)?),
        state: PostState {
            sent_to: state(EVENT_COLUMNS)?.unwrap_or(0),
            held_by: state(EVENT_COLUMNS + 1)?.unwrap_or(0),
        },
    })
}

pub(crate) fn visibility_column(visibility: Visibility) -> &'static str {
    match visibility {
        Visibility::Public => "public",
        Visibility::Private => "private",
    }
}

pub(crate) fn joined_topic(row: topic::Model) -> rusqlite::Result<JoinedTopic> {
    Ok(JoinedTopic {
        id: TopicId(bytes(row.id)?),
        name: TopicName::kept(&row.name).map_err(damaged)?,
        visibility: match row.visibility {
            topic::Visibility::Public => Visibility::Public,
            topic::Visibility::Private => Visibility::Private,
        },
        epoch: Epoch(from_column(row.epoch)?),
        joined_at: UnixMs(from_column(row.joined_at)?),
    })
}

/// The columns `kind` and `name` of a secret. Sealed secrets are bound to them.
pub(crate) fn secret_columns(name: &GroupSecretName) -> (&'static str, &[u8]) {
    match name {
        GroupSecretName::Epoch(epoch) => ("epoch", &epoch.0),
        GroupSecretName::Owner => ("owner", &[]),
        GroupSecretName::Member(key) => ("member", &key.0),
        GroupSecretName::Ticket(key) => ("ticket", &key.0),
    }
}

/// Parses the columns `kind` and `name` of a secret.
pub(crate) fn secret_name(kind: &str, name: Vec<u8>) -> rusqlite::Result<GroupSecretName> {
    Ok(match kind {
        "epoch" => GroupSecretName::Epoch(EventId(bytes(name)?)),
        "owner" => bytes(name).map(|[]| GroupSecretName::Owner)?,
        "member" => GroupSecretName::Member(MemberKey(bytes(name)?)),
        "ticket" => GroupSecretName::Ticket(InviteKey(bytes(name)?)),
        other => return Err(damaged(format!("'{other}' is no kind of secret"))),
    })
}

pub(crate) fn addresses_column(addresses: &[PeerAddress]) -> String {
    let texts: Vec<String> = addresses.iter().map(ToString::to_string).collect();
    serde_json::to_string(&texts).expect("lists of texts have a JSON form")
}

/// The addresses of a column; a kind that this program does not know is left out.
pub(crate) fn addresses(column: &str) -> rusqlite::Result<Vec<PeerAddress>> {
    let texts: Vec<String> = serde_json::from_str(column).map_err(damaged)?;
    let parse = |text: &String| {
        let address = text.parse();
        let address =
            address.inspect_err(|e| tracing::debug!("a remembered address is unknown: {e}"));
        // A later version may have stored this address. The others are still worth dialling.
        address.ok()
    };
    Ok(texts.iter().filter_map(parse).collect())
}

pub(crate) fn known_peer(row: known_peer::Model) -> rusqlite::Result<KnownPeer> {
    Ok(KnownPeer {
        peer: PeerId(bytes(row.peer)?),
        addresses: addresses(&row.addresses)?,
        last_success: Some(UnixMs(from_column(row.last_success)?)),
        score: i32::try_from(row.score).map_err(damaged)?,
    })
}

/// Ids as one parameter for `unhex(value)` over `json_each(?)`: one prepared statement serves
/// lists of any length.
pub(crate) fn ids_column<'a>(ids: impl IntoIterator<Item = &'a EventId>) -> String {
    blobs_column(ids.into_iter().map(|id| id.0.as_slice()))
}

/// Blobs as one parameter, as [`ids_column`].
pub(crate) fn blobs_column<'a>(blobs: impl IntoIterator<Item = &'a [u8]>) -> String {
    let mut column = String::from("[");
    for blob in blobs {
        let separator = if column.len() > 1 { "," } else { "" };
        column.push_str(separator);
        column.push('"');
        column.push_str(&hex::encode(blob));
        column.push('"');
    }
    column.push(']');
    column
}

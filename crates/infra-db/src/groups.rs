//! Reads the stored state of private topics, and passes changes to the writer.
//!
//! Must never write a secret unsealed, nor without the statement to which it belongs.

use kukuri_domain::{EventId, SignedEvent, TopicId, VerifiedEvent, topic::GroupId};
use kukuri_ports::{
    BookChange, GroupChange, GroupSecret, GroupSecretName, Records, SecretBytes, StoreError,
    StoredGroup,
};
use rusqlite::{Connection, Row};

use crate::{
    convert::{secret_name, signed_event},
    database::Database,
    records,
    sealing::{SEALED_BYTES, Sealer},
    sql,
    writer::Write,
};

const GROUPS: &str = "SELECT group_id FROM private_topics ORDER BY group_id";

const GROUP: &str = "SELECT group_id FROM private_topics WHERE topic = ?1";

const STATEMENTS: &str = "
    SELECT e.* FROM statements s CROSS JOIN events e ON e.id = s.id
    WHERE s.topic = ?1 ORDER BY s.place";

const HAS: &str = "SELECT 1 FROM statements WHERE topic = ?1 AND id = ?2";

const SECRETS: &str = "SELECT kind, name, sealed FROM topic_secrets WHERE topic = ?1";

/// A secret as it is in the file.
pub(crate) struct SealedSecret {
    pub(crate) name: GroupSecretName,
    pub(crate) sealed: [u8; SEALED_BYTES],
}

/// The stored state of a private topic.
struct Kept {
    group: GroupId,
    statements: Vec<SignedEvent>,
    secrets: Vec<SealedSecret>,
    records: Records,
}

/// Whether a topic is private, or holds the events that were set aside from a private one.
pub(crate) fn holds_private_events(conn: &Connection, topic: TopicId) -> rusqlite::Result<bool> {
    let is_private = |id: TopicId| sql::first(conn, GROUP, [id.0], |_| Ok(()));
    Ok(is_private(topic)?.is_some() || is_private(topic.aside())?.is_some())
}

impl Database {
    /// Sets the profile's database key, which is needed only to read or write the secrets of
    /// private topics. A second call has no effect.
    pub fn unlock(&self, key: &SecretBytes) {
        self.sealer.get_or_init(|| Sealer::new(key));
    }

    /// Verifies the signatures on a worker thread, because a newcomer receives thousands of
    /// statements at once.
    async fn verified(
        &self,
        statements: Vec<SignedEvent>,
    ) -> Result<Vec<VerifiedEvent>, StoreError> {
        let verify = || statements.into_iter().map(SignedEvent::verify).collect();
        let verified: Result<Vec<_>, _> = self.work(verify).await?;
        verified.map_err(|error| StoreError::Other(Box::new(error)))
    }

    pub(crate) async fn write_group(&self, change: GroupChange) -> Result<bool, StoreError> {
        let group = change.group;
        let topic = change.group.local_id();
        // This check cannot go stale: only erasing removes statements, and nobody changes a topic
        // that is being erased.
        let needed = change.needed();
        if !self.read(move |conn| have(conn, topic, &needed)).await? {
            let cause = "a secret came without the statement to which it belongs";
            return Err(StoreError::Other(cause.into()));
        }
        let learned = change.learned.iter().map(|secret| self.seal(group, secret));
        let learned = learned.collect::<Result<Vec<_>, _>>()?;
        let is_left = change.book == Some(BookChange::Leave);
        let brings_name = matches!(change.book, Some(BookChange::Join(_)))
            || change.statements.iter().any(|one| one.id().0 == group.0);
        let change = Write::Group {
            topic,
            group,
            statements: self.verified(change.statements).await?,
            learned,
            forgotten: change.forgotten,
            shut_out: change.shut_out,
            let_in: change.let_in,
            records: change.records,
            book: change.book,
            received_at: self.clock.now().unix,
        };
        let written = self.write(change).await;
        if is_left {
            self.sets.forget(topic);
        }
        if brings_name {
            self.save_names().await;
        }
        Ok(written?.has_changed())
    }

    fn seal(&self, group: GroupId, secret: &GroupSecret) -> Result<SealedSecret, StoreError> {
        let sealer = self.sealer.get();
        let sealer = sealer.ok_or_else(|| StoreError::Other("it has no database key".into()))?;
        Ok(SealedSecret {
            sealed: sealer.seal(group, &secret.name, &secret.bytes)?,
            name: secret.name,
        })
    }

    pub(crate) async fn read_groups(&self) -> Result<Vec<StoredGroup>, StoreError> {
        let kept = self.read(all).await?.into_iter();
        kept.map(|kept| self.opened(kept)).collect()
    }

    pub(crate) async fn read_group(
        &self,
        topic: TopicId,
    ) -> Result<Option<StoredGroup>, StoreError> {
        let kept = self.read(move |conn| one(conn, topic)).await?;
        kept.map(|kept| self.opened(kept)).transpose()
    }

    fn opened(&self, kept: Kept) -> Result<StoredGroup, StoreError> {
        let group = kept.group;
        let secrets = match self.sealer.get() {
            None => Vec::new(),
            Some(sealer) => {
                let secrets = kept.secrets.into_iter();
                let secrets = secrets.map(|secret| opened(sealer, group, secret));
                secrets.collect::<Result<Vec<_>, StoreError>>()?
            }
        };
        Ok(StoredGroup {
            group,
            statements: kept.statements,
            secrets,
            records: kept.records,
        })
    }
}

/// The secrets of all private topics.
pub(crate) fn sealed_secrets(
    conn: &Connection,
) -> rusqlite::Result<Vec<(GroupId, Vec<SealedSecret>)>> {
    let groups = sql::rows(conn, GROUPS, [], |row| row.get(0).map(GroupId))?;
    let secrets = groups.into_iter().map(|group| {
        let TopicId(topic) = group.local_id();
        Ok((group, sql::rows(conn, SECRETS, [topic], sealed_secret)?))
    });
    secrets.collect()
}

/// The names of the secrets of one topic, in order.
pub(crate) fn secret_names(
    conn: &Connection,
    topic: TopicId,
) -> rusqlite::Result<Vec<GroupSecretName>> {
    let secrets = sql::rows(conn, SECRETS, [topic.0], sealed_secret)?;
    let mut names: Vec<_> = secrets.into_iter().map(|secret| secret.name).collect();
    names.sort();
    Ok(names)
}

/// Unseals a secret.
///
/// # Errors
/// [`StoreError::Corrupt`] if another key sealed it.
pub(crate) fn opened(
    sealer: &Sealer,
    group: GroupId,
    SealedSecret { name, sealed }: SealedSecret,
) -> Result<GroupSecret, StoreError> {
    let bytes = sealer.open(group, &name, &sealed);
    let cause = "a secret does not open with the key of this profile";
    let bytes = bytes.ok_or_else(|| StoreError::Corrupt(cause.into()))?;
    Ok(GroupSecret { name, bytes })
}

/// Returns whether all of these ids are statements of the topic.
fn have(conn: &Connection, topic: TopicId, ids: &[EventId]) -> rusqlite::Result<bool> {
    for id in ids {
        if sql::first(conn, HAS, [topic.0, id.0], |_| Ok(()))?.is_none() {
            return Ok(false);
        }
    }
    Ok(true)
}

fn all(conn: &Connection) -> rusqlite::Result<Vec<Kept>> {
    // Read in one transaction, so that a secret is never seen without its statement.
    let moment = conn.unchecked_transaction()?;
    let groups = sql::rows(&moment, GROUPS, [], |row| row.get(0).map(GroupId))?;
    groups
        .into_iter()
        .map(|group| read(&moment, group))
        .collect()
}

fn one(conn: &Connection, topic: TopicId) -> rusqlite::Result<Option<Kept>> {
    let moment = conn.unchecked_transaction()?;
    let group = sql::first(&moment, GROUP, [topic.0], |row| row.get(0).map(GroupId))?;
    group.map(|group| read(&moment, group)).transpose()
}

fn read(conn: &Connection, group: GroupId) -> rusqlite::Result<Kept> {
    let topic = group.local_id();
    Ok(Kept {
        group,
        statements: sql::rows(conn, STATEMENTS, [topic.0], signed_event)?,
        secrets: sql::rows(conn, SECRETS, [topic.0], sealed_secret)?,
        records: records::list(conn, Some(&topic), "")?,
    })
}

fn sealed_secret(row: &Row<'_>) -> rusqlite::Result<SealedSecret> {
    let kind: String = row.get(0)?;
    Ok(SealedSecret {
        name: secret_name(&kind, row.get(1)?)?,
        sealed: row.get(2)?,
    })
}

//! Records: small values that only this profile knows. They are not sealed, and backups carry them.
//!
//! Owns their typed keys and the rule for a damaged one. A [`TopicBook`] stores names and bytes, and only a
//! [`RecordKey`] says what the bytes mean.

use std::{borrow::Cow, collections::BTreeMap, fmt::Display};

use crate::{StoreError, TopicBook};

/// Stored records by name.
pub type Records = BTreeMap<String, Vec<u8>>;

/// Records to set, or to delete (`None`).
pub type RecordChanges = BTreeMap<String, Option<Vec<u8>>>;

/// The name of a record and the codec of its value. A name begins with the module that owns it, as in
/// `files/claims`. Released names and bytes never change.
///
/// # Damage
///
/// Reading a record that does not decode fails with a [`StoreError::Corrupt`] that names it, and an update leaves
/// its bytes alone. A default in its place could undo a decision of the user: an empty device record would trust
/// a stolen device again.
///
/// Only a key that is declared [`expendable`](Self::expendable) reads a damaged record as a missing one, which
/// the next write replaces. Otherwise a damaged cache would make the profile unusable.
#[derive(Debug)]
pub struct RecordKey<T> {
    name: Cow<'static, str>,
    encode: fn(&T) -> Vec<u8>,
    decode: fn(&[u8]) -> Option<T>,
    is_expendable: bool,
}

impl<T> RecordKey<T> {
    /// Makes a key. `decode` returns `None` for damaged bytes.
    pub const fn new(
        name: Cow<'static, str>,
        encode: fn(&T) -> Vec<u8>,
        decode: fn(&[u8]) -> Option<T>,
    ) -> Self {
        Self {
            name,
            encode,
            decode,
            is_expendable: false,
        }
    }

    /// Declares that [damage](Self#damage) counts as absence. The key's comment says why that is safe.
    #[must_use]
    pub const fn expendable(mut self) -> Self {
        self.is_expendable = true;
        self
    }

    /// The key whose name is this one's followed by `rest`, with the same codec and the same rule for damage.
    #[must_use]
    pub fn join(&self, rest: impl Display) -> Self {
        Self {
            name: format!("{}{rest}", self.name).into(),
            ..*self
        }
    }

    /// The name under which the record is stored.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Decodes the stored bytes, if there are any.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if they are [damaged](Self#damage).
    pub fn decode_value(&self, stored: Option<&[u8]>) -> Result<Option<T>, StoreError> {
        let value = stored.and_then(self.decode);
        if stored.is_some() && value.is_none() {
            return self.read_damaged();
        }
        Ok(value)
    }

    /// The result of reading a [damaged](Self#damage) record: `None` if it is expendable.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if it is not.
    pub fn read_damaged(&self) -> Result<Option<T>, StoreError> {
        if self.is_expendable {
            return Ok(None);
        }
        let cause = format!("the record {} does not decode", self.name);
        Err(StoreError::Corrupt(cause.into()))
    }

    /// Finds the value among records that are already loaded.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if it is [damaged](Self#damage).
    pub fn find_in(&self, records: &Records) -> Result<Option<T>, StoreError> {
        self.decode_value(records.get(self.name()).map(Vec::as_slice))
    }

    /// Returns the entry of [`RecordChanges`] that sets the record, or with `None` deletes it.
    pub fn change_to(&self, value: Option<&T>) -> (String, Option<Vec<u8>>) {
        (self.name().to_owned(), value.map(self.encode))
    }
}

impl dyn TopicBook + '_ {
    /// Reads one record of the profile.
    ///
    /// # Errors
    /// [`StoreError`], also for [damage](RecordKey#damage).
    pub async fn record<T>(&self, key: RecordKey<T>) -> Result<Option<T>, StoreError> {
        let stored = self.record_bytes(key.name()).await?;
        key.decode_value(stored.as_deref())
    }

    /// Replaces a record of the profile without reading it, or with `None` deletes it.
    ///
    /// # Errors
    /// [`StoreError`]; then nothing has changed.
    pub async fn set_record<T>(
        &self,
        key: RecordKey<T>,
        value: Option<&T>,
    ) -> Result<(), StoreError> {
        let _one_at_a_time = self.record_lock().lock().await;
        self.change_records([key.change_to(value)].into()).await
    }

    /// Applies `change` to a record of the profile, or to the default if it is missing, and stores the result if it
    /// differs. No other update comes between the read and the write.
    ///
    /// # Errors
    /// [`StoreError`], also for [damage](RecordKey#damage); then nothing has changed.
    pub async fn update_record<T: Default, R>(
        &self,
        key: RecordKey<T>,
        change: impl FnOnce(&mut T) -> R,
    ) -> Result<R, StoreError> {
        let _one_at_a_time = self.record_lock().lock().await;
        let stored = self.record_bytes(key.name()).await?;
        let mut value = key.decode_value(stored.as_deref())?.unwrap_or_default();
        let before = key.change_to(Some(&value));
        let outcome = change(&mut value);
        let after = key.change_to(Some(&value));
        if after != before {
            self.change_records([after].into()).await?;
        }
        Ok(outcome)
    }
}

/// Changes records in memory as a [`TopicBook`] changes the stored ones.
pub fn apply_records(records: &mut Records, changes: &RecordChanges) {
    for (name, value) in changes {
        match value {
            Some(value) => records.insert(name.clone(), value.clone()),
            None => records.remove(name),
        };
    }
}

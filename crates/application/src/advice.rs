//! The English hint of a failed check, in the released JSON form of `doctor`.

use std::{collections::BTreeMap, fmt};

use serde::{Deserialize, Serialize};

/// What to do.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Advice {
    /// In English.
    pub text: String,
    /// Always empty: the text has no placeholders.
    #[serde(skip_deserializing)]
    #[cfg_attr(feature = "typescript", ts(type = "Record<string, never>"))]
    pub values: BTreeMap<String, String>,
}

impl<T: Into<String>> From<T> for Advice {
    fn from(text: T) -> Self {
        let (text, values) = (text.into(), BTreeMap::new());
        Self { text, values }
    }
}

impl fmt::Display for Advice {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

//! The user's settings for files: what is fetched automatically, and the limits on traffic and disk space.

use crate::ports::Route;

/// The settings for files, which the node takes from its configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FileSettings {
    /// Which files are downloaded without the user asking.
    pub fetch: Fetch,
    /// Whether traffic costs money; `None` asks the system.
    pub is_metered: Option<bool>,
    /// Whether small files are fetched when their author asks for more copies of them.
    pub carry: bool,
    /// The most bytes of files that are uploaded in a second; `None` for no limit.
    pub upload_max: Option<u64>,
    /// The largest file that goes over a configured relay; `None` for no limit.
    pub relay_bytes_max: Option<u64>,
    /// The same for a public relay.
    pub public_relay_bytes_max: Option<u64>,
    /// The quota that the user has set for all files and their previews, in bytes. It evicts private files too.
    pub bytes_max: Option<u64>,
    /// The default quota, which holds without `bytes_max`; `None` if the user has lifted all limits. It covers only the
    /// *cache*: previews, and the files that may go without the user's consent.
    pub cache_bytes_max: Option<u64>,
    /// The disk space that must stay free, so that files leave room for the database.
    pub disk_free_min: u64,
    /// The size up to which a private topic still takes other people's events when less than that is free.
    pub low_disk_topic_bytes_max: u64,
}

impl FileSettings {
    /// The quota of the cache, if the user has neither set a quota nor lifted it.
    pub(super) fn default_quota(&self) -> Option<u64> {
        self.cache_bytes_max.filter(|_| self.bytes_max.is_none())
    }

    /// Whether a file of this size may be sent and fetched over a route.
    pub(super) fn allows(&self, route: Route, size: u64) -> bool {
        let limit = match route {
            Route::Direct => None,
            Route::OwnRelay => self.relay_bytes_max,
            Route::PublicRelay => self.public_relay_bytes_max,
        };
        limit.is_none_or(|limit| size <= limit)
    }
}

/// Which files are downloaded without the user asking.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fetch {
    /// Decide for each file by its topic, its author, its size and the connection.
    Auto,
    /// Like `Auto`, but download all files of private topics, even those of muted authors.
    Private,
    /// Everything but the files of muted authors.
    All,
    /// Nothing: a file is downloaded only when the user asks for it.
    Asked,
}

impl Default for FileSettings {
    fn default() -> Self {
        Self {
            fetch: Fetch::Auto,
            is_metered: None,
            carry: true,
            upload_max: None,
            relay_bytes_max: None,
            public_relay_bytes_max: Some(8 << 20),
            bytes_max: None,
            cache_bytes_max: Some(5 << 30),
            disk_free_min: 1 << 30,
            low_disk_topic_bytes_max: 1 << 30,
        }
    }
}

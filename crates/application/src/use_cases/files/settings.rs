//! The user's settings for files: what is fetched automatically, and the limits on traffic and disk space.

use crate::ports::Route;

/// The settings for files, which the node takes from its configuration.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FileSettings {
    /// What is fetched without being asked.
    pub fetch: Fetch,
    /// Whether traffic costs money; `None` asks the system.
    pub is_metered: Option<bool>,
    /// Whether small files are fetched when their author asks for more copies of them.
    pub carry: bool,
    /// The bytes of files that are sent in a second; `None` for no limit.
    pub upload_max: Option<u64>,
    /// The largest file that goes over a configured relay; `None` for no limit.
    pub relay_bytes_max: Option<u64>,
    /// The same for a public relay.
    pub public_relay_bytes_max: Option<u64>,
    /// The room that files and previews may take; `None` for no ceiling.
    pub bytes_max: Option<u64>,
    /// The disk space that must stay free, so that files leave room for the database.
    pub disk_free_min: u64,
}

impl FileSettings {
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

/// What is fetched without being asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Fetch {
    /// What the topic, the author, the size and the connection allow.
    Auto,
    /// The same, and everything of private topics, also of muted authors.
    Private,
    /// Everything but the files of muted authors.
    All,
    /// Nothing.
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
            bytes_max: Some(5 << 30),
            disk_free_min: 1 << 30,
        }
    }
}

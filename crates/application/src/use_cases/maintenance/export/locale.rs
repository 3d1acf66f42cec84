//! The language and the local time in which the pages are written.

use std::sync::Arc;

use chrono::{DateTime, FixedOffset};
use kukuri_domain::UnixMs;

use crate::{catalogue::Language, use_cases::maintenance::export_disk::ExportDisk};

pub(super) struct Locale {
    pub(super) language: Language,
    /// The port that knows the machine's time zone.
    pub(super) disk: Arc<dyn ExportDisk>,
    /// The time at which the export began.
    pub(super) now: UnixMs,
}

impl Locale {
    pub(super) fn pick(&self, en: &'static str, ja: &'static str) -> &'static str {
        match self.language {
            Language::English => en,
            Language::Japanese => ja,
        }
    }

    /// Formats a time by the `strftime` pattern of the user's language.
    pub(super) fn format(&self, at: UnixMs, en: &'static str, ja: &'static str) -> String {
        self.local_time(at).format(self.pick(en, ja)).to_string()
    }

    /// The local date, such as `3 November 2026`.
    pub(super) fn date_of(&self, at: UnixMs) -> String {
        self.format(at, "%-d %B %Y", "%Y年%-m月%-d日")
    }

    /// The local month as the names of files have it, such as `2026-11`.
    pub(super) fn month_of(&self, at: UnixMs) -> String {
        self.local_time(at).format("%Y-%m").to_string()
    }

    pub(super) fn local_time(&self, at: UnixMs) -> DateTime<FixedOffset> {
        let utc = DateTime::from_timestamp_millis(at.0.cast_signed()).unwrap_or_default();
        let offset = FixedOffset::east_opt(self.disk.utc_offset_secs(at));
        offset.map_or(utc.fixed_offset(), |offset| utc.with_timezone(&offset))
    }
}

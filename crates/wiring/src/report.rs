//! Gathers the material for a [`Report`]: the profile's answers, the system, the settings and the log.

pub mod system;

use std::{
    fs::File,
    io::{self, Read as _, Seek as _, SeekFrom},
    path::Path,
};

use chrono::{SecondsFormat, Utc};
use kukuri_application::{
    doctor::report::{Environment, Report},
    views::ChecksView,
};
use kukuri_node::{
    config::{KEYS, KeyView, Kind},
    logs,
};

use crate::{
    access::{Access, Need},
    place::Place,
};

/// How much of the end of the log is read, for the counts of warnings and errors.
const LOG_BYTES_MAX: u64 = 256 * 1024;

/// Writes the report of a profile and its node, with these checks and settings.
pub async fn of_profile(place: &Place, checks: &ChecksView, keys: &[KeyView]) -> String {
    let mut report = Report::default();
    let asked = async {
        let access = Access::open(place, Need::Read, &|_, _| Ok(())).await?;
        let asked = report.ask(access.client()).await;
        asked.and(access.close().await)
    };
    if let Err(failure) = asked.await {
        report.record_failure(&failure);
    }
    let made_at = Utc::now().to_rfc3339_opts(SecondsFormat::Secs, true);
    let settings = keys.iter().filter_map(describe_setting);
    let environment = Environment {
        system: [vec![format!("made {made_at}")], system::lines()].concat(),
        settings: settings
            .chain(["everything else has its default".to_owned()])
            .collect(),
        log: end_of(&logs::path(&place.home, &place.settings.log)),
    };
    report.write(checks, &environment)
}

/// Returns `None` for a key that has its default. A value is shown only if it can be nothing but a fixed word or a number.
fn describe_setting(key: &KeyView) -> Option<String> {
    let origin = match (&key.variable, key.origin.as_ref()?) {
        (Some(_), _) => "environment",
        (None, origin) if origin.starts_with("--") => "command line",
        (None, _) => "file",
    };
    let known = KEYS.iter().find(|known| known.name == key.key);
    let value = match known.map(|known| known.kind) {
        Some(Kind::Word | Kind::Switch | Kind::Number) => key.value.as_deref()?,
        Some(Kind::Text | Kind::Path | Kind::List) | None => "set",
    };
    Some(format!("{} = {value} ({origin})", key.key))
}

fn end_of(log: &Path) -> io::Result<String> {
    let mut file = File::open(log)?;
    let length = file.metadata()?.len();
    file.seek(SeekFrom::Start(length.saturating_sub(LOG_BYTES_MAX)))?;
    let mut end = Vec::new();
    file.take(LOG_BYTES_MAX).read_to_end(&mut end)?;
    Ok(String::from_utf8_lossy(&end).into_owned())
}

//! Takes the quotas that the user has set into a backup, and from there into the restored profile's configuration.
//!
//! They travel as a record in the backup's copy of the database. Must never replace a quota that the new profile has.

use std::collections::BTreeMap;

use kukuri_application::profile::Quotas;
use kukuri_node::{
    Failure, Home,
    config::{self, ConfigSources, Edit},
};

const KEYS: [&str; 2] = ["storage.files_bytes_max", "storage.topic_bytes_max"];

/// Reads the quotas that the profile's configuration or the environment sets now.
pub(super) fn read(home: &Home) -> Result<Quotas, Failure> {
    let mut quotas = BTreeMap::new();
    for view in config::shown(&sources(home))? {
        if let Some(value) = view.value.filter(|_| KEYS.contains(&view.key)) {
            quotas.insert(view.key.to_owned(), config::plain_text(&value));
        }
    }
    quotas.retain(|_, value| !value.is_empty());
    Ok(quotas)
}

/// Writes those of `quotas` into the configuration that it does not set yet.
pub(super) fn adopt(home: &Home, quotas: &Quotas) -> Result<(), Failure> {
    let own = read(home)?;
    let missing = KEYS.into_iter().filter(|key| !own.contains_key(*key));
    let changes = missing.filter_map(|key| Some((key, config::parse_item(key, quotas.get(key)?))));
    Edit::prepare(&sources(home), &Vec::from_iter(changes))?.commit()?;
    Ok(())
}

fn sources(home: &Home) -> ConfigSources {
    ConfigSources::of_process(&home.config_file(), Vec::new())
}

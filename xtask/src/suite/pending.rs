//! What `--failed` runs: the groups that failed or were not reached, kept in the target folder.

use std::collections::BTreeMap;
use std::path::Path;

use anyhow::Context as _;

use crate::groups::Group;

/// The names of the groups, each with its failed tests. Without tests the whole group runs.
pub(super) type Pending = BTreeMap<String, Vec<String>>;

/// The tests to repeat in a run of these groups. Empty if one of them must run whole.
pub(super) fn tests_of(pending: &Pending, groups: &[&Group]) -> Vec<String> {
    let failed = |group: &&Group| {
        pending
            .get(group.name)
            .filter(|tests| !tests.is_empty())
            .cloned()
    };
    let lists: Option<Vec<_>> = groups.iter().map(failed).collect();
    lists.unwrap_or_default().concat()
}

/// Returns `None` if no run has written the file.
pub(super) fn load(path: &Path) -> anyhow::Result<Option<Pending>> {
    if !path.exists() {
        return Ok(None);
    }
    let failed = || format!("failed to read {}", path.display());
    let text = std::fs::read(path).with_context(failed)?;
    serde_json::from_slice(&text).map(Some).with_context(failed)
}

pub(super) fn save(path: &Path, pending: &Pending) -> anyhow::Result<()> {
    std::fs::write(path, serde_json::to_vec(pending)?)
        .with_context(|| format!("failed to write {}", path.display()))
}

//! Writes the key-value entries of a topic in the form that `kukuri kv import` reads.

use data_encoding::BASE64;
use kukuri_domain::{circle::Subject, encoding::lossy_text_of, file::safe_name};

use super::{
    VALUES_FILE, attachments,
    message::has_secret,
    output::{Output, json_line},
};
use crate::{
    Failure,
    use_cases::{
        context::Local,
        lookup::{scope::Source, topics::by_id},
        values::{EntryQuery, Listed},
    },
    views::{EntryView, ExportView},
};

/// The folder for `kv import --files`. No page links to it, so its files keep their names.
const FILES_FOLDER: &str = "values";

/// The most entries that are read at once.
const BATCH_ENTRIES: u32 = 200;

pub(super) async fn write(
    local: &Local,
    source: &Source,
    output: &Output,
    counts: &mut ExportView,
) -> Result<(), Failure> {
    let stored = local.stored();
    let library = stored.library()?;
    let mut query = EntryQuery::first_page(by_id(source.topic), "", BATCH_ENTRIES);
    loop {
        let page = local.list_entries(&query, Listed::Values).await?;
        let mut lines = Vec::new();
        for entry in page.entries {
            let author = entry.author.pubkey;
            // In a community, leave out the entries of a person whom a moderator has hidden, unless that is the user.
            let hider = source
                .shown_circle()
                .and_then(|it| it.hidden_by(Subject::Key(author)));
            let is_hidden = hider.is_some() && author != stored.profile.author;
            if is_hidden {
                continue;
            }
            if holds_secret(&entry) {
                counts.secrets += 1;
                continue;
            }
            if let Some(file) = &entry.file {
                // Leave out an entry whose file is not exported. `kv import` would refuse all lines because of it.
                if attachments::check(library, file, output, counts)
                    .await?
                    .is_none()
                {
                    continue;
                }
                let path = format!("{FILES_FOLDER}/{}/{}", file.id, safe_name(&file.name));
                attachments::copy(library, file.id, output, &path).await?;
            }
            lines.extend(json_line(&entry)?);
            counts.values += 1;
        }
        output.append(VALUES_FILE, lines).await?;
        query.after = page.next;
        if query.after.is_none() {
            return Ok(());
        }
    }
}

fn holds_secret(entry: &EntryView) -> bool {
    let base64 = entry.value_base64.as_deref().unwrap_or_default();
    let bytes = BASE64.decode(base64.as_bytes()).unwrap_or_default();
    has_secret(entry.key.as_str())
        || entry.value.as_deref().is_some_and(has_secret)
        || has_secret(&lossy_text_of(&bytes))
}

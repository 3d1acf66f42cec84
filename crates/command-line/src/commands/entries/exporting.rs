//! `kukuri kv export`
//!
//! Owns where an export keeps the files of entries. Must never leave a file out without saying so.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
    time::Duration,
};

use kukuri_application::views::EntryView;
use kukuri_domain::{FileId, TopicRef, file::safe_name};
use kukuri_node::{Failure, client::Trusted};
use kukuri_terminal::{console, language::say};
use kukuri_wiring::{Need, user_file};
use serde_json::json;

use super::{KvTopic, RECENT_SYNC};
use crate::{
    args::{FILE_WAIT_SECS, ProfileArgs},
    commands::files::download::{self, Download},
};

/// Where a file lies in the folder of an export. The name may come from any line of an import.
pub(super) fn path_in(folder: &Path, id: FileId, name: &str) -> PathBuf {
    folder.join(id.to_string()).join(safe_name(name))
}

/// Prints every entry whose key begins so, one object on each line, and saves their files in `folder`.
pub(super) async fn export(
    args: &ProfileArgs,
    topic: &str,
    prefix: &str,
    folder: Option<&Path>,
    trusted: &[Trusted],
) -> Result<(), Failure> {
    let topic: TopicRef = topic.parse()?;
    let exported = download::run(args, Need::Read, async |client, console| {
        let kv = KvTopic::open(client, console, &topic).await?;
        let mut files = Vec::new();
        let mut print = |page: Vec<EntryView>| -> Result<(), Failure> {
            for entry in page {
                console.json(&kv.with_topic(&entry))?;
                files.extend(entry.file.map(|file| *file));
            }
            Ok(())
        };
        match kv.trust(trusted).await? {
            // Nothing may be printed until every key has passed.
            Some(trust) => print(trust.entries(prefix).await?)?,
            None => kv.each_page(prefix, None, async |page| print(page)).await?,
        }
        kv.with_age(Ok(()), RECENT_SYNC).await?;
        let Some(folder) = folder else {
            warn_of_left_out(files.len(), console.is_json);
            return Ok(None);
        };
        let mut targets = BTreeMap::new();
        for file in files {
            let path = path_in(folder, file.id, &file.name);
            let made = fs::create_dir_all(path.parent().unwrap_or(folder));
            made.map_err(|error| user_file::not_written(&path, &error))?;
            targets.insert(path, file);
        }
        let targets = targets
            .into_iter()
            .map(|(path, file)| (file, path))
            .collect();
        // A path has the hash in it, so a file that is there is the same one.
        Download::new(kv.topic, targets, true, Duration::from_secs(FILE_WAIT_SECS)).map(Some)
    });
    exported.await.map(drop)
}

fn warn_of_left_out(files: usize, is_json: bool) {
    match files {
        0 => {}
        n if is_json => console::aside(&json!({ "files_left_out": n }).to_string()),
        n => console::aside(&say!(
            "keys that hold a file: {n}. The lines only name the files; to save them too, add --files DIR",
            "値がファイルのキーが {n} 件あります。出力にファイルの中身は入りません。中身も保存するには --files DIR を付けてください",
            n = n
        )),
    }
}

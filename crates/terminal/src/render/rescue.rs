//! What came out of a damaged database.

use kukuri_application::{rescue::RescuedView, views::KeyKind};

use super::backups::named;
use crate::{language::say, quoting::argument, text};

/// `kukuri rescue`
pub fn rescued(rescued: &RescuedView) -> String {
    let mut lines = vec![say!(
        "the profile has a new database; posts: {posts}, files: {files}",
        posts = rescued.posts,
        files = rescued.files
    )];
    if !rescued.topics.is_empty() {
        let topics = named(&rescued.topics);
        lines.push(say!("this device belongs to {topics}", topics = topics));
    }
    if !rescued.owner_keys.is_empty() {
        let topics = named(&rescued.owner_keys);
        lines.push(say!(
            "owner keys that were rescued: {topics}",
            topics = topics
        ));
    }
    lines.extend(rescued.missing_keys.iter().map(|missing| match missing.key {
        KeyKind::Member => say!(
            "your member key of #{topic} is not on this device; a backup or another device may have it",
            topic = missing.topic
        ),
        KeyKind::Owner => say!(
            "the owner key of #{topic} is not on this device; a backup, a file or another device may have it",
            topic = missing.topic
        ),
    }));
    let closed = rescued.closed.iter().cloned();
    let (owned, closed): (Vec<_>, Vec<_>) =
        closed.partition(|topic| rescued.owner_keys.contains(topic));
    lines.extend(owned.iter().map(|topic| {
        say!(
            "come back with the owner key: kukuri topic owner {topic} --return",
            topic = argument(topic)
        )
    }));
    if !closed.is_empty() {
        lines.push(say!(
            "not rescued: {topics}. Restore a backup, pair this device again, or ask an admin to remove you and for a ticket",
            topics = named(&closed)
        ));
    }
    lines.extend(rescued.owner_key_files.iter().map(|file| {
        say!(
            "an owner key was rescued into {file}; on a device that is in its topic: {command}",
            command = "kukuri topic owner TOPIC --from FILE",
            file = text::one_line(file)
        )
    }));
    if rescued.saved_files > 0 {
        lines.push(say!(
            "files whose posts or records were lost: {count}; they are in {folder}",
            count = rescued.saved_files,
            folder = text::one_line(&rescued.saved_files_folder)
        ));
    }
    lines.extend(rescued.last_backup.iter().map(|backup| {
        say!(
            "your last backup is {file}; if something is missing: kukuri --profile NAME restore FILE",
            file = text::one_line(&backup.file)
        )
    }));
    lines.push(say!(
        "the damaged database is now {file}; delete it when you miss nothing",
        file = text::one_line(&rescued.damaged_database)
    ));
    lines.push(say!(
        "start your node, and members send back the posts that they hold: kukuri up"
    ));
    lines.join("\n")
}

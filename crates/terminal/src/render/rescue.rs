//! What came out of a damaged database.

use kukuri_application::{rescue::RescuedView, views::KeyKind};

use super::backups::{belongs_to, named};
use crate::{language::say, quoting::argument, text};

/// `kukuri rescue`
pub fn rescued(rescued: &RescuedView) -> String {
    let mut lines = vec![say!(
        "the profile has a new database; messages: {posts}, files: {files}",
        "プロファイルのデータベースを作り直しました。メッセージ: {posts} 件、ファイル: {files} 件",
        posts = rescued.posts,
        files = rescued.files
    )];
    if !rescued.topics.is_empty() {
        lines.push(belongs_to(&rescued.topics));
    }
    if !rescued.owner_keys.is_empty() {
        let topics = named(&rescued.owner_keys);
        lines.push(say!(
            "owner keys that were rescued: {topics}",
            "救出できた所有者の鍵: {topics}",
            topics = topics
        ));
    }
    lines.extend(rescued.missing_keys.iter().map(|missing| match missing.key {
        KeyKind::Member => say!(
            "your member key of #{topic} is not on this device; a backup or another device may have it",
            "#{topic} のメンバーの鍵はこのデバイスにありません。バックアップかほかのデバイスにあるかもしれません",
            topic = missing.topic
        ),
        KeyKind::Owner => say!(
            "the owner key of #{topic} is not on this device; a backup, a file or another device may have it",
            "#{topic} の所有者の鍵はこのデバイスにありません。バックアップ、ファイル、ほかのデバイスのどれかにあるかもしれません",
            topic = missing.topic
        ),
    }));
    let closed = rescued.closed.iter().cloned();
    let (owned, closed): (Vec<_>, Vec<_>) =
        closed.partition(|topic| rescued.owner_keys.contains(topic));
    lines.extend(owned.iter().map(|topic| {
        say!(
            "come back with the owner key: kukuri topic owner {topic} --return",
            "所有者の鍵で戻れます: kukuri topic owner {topic} --return",
            topic = argument(topic)
        )
    }));
    if !closed.is_empty() {
        lines.push(say!(
            "not rescued: {topics}. Restore a backup, pair this device again, or ask an admin to remove you and for an invite",
            "救出できなかったトピック: {topics}。バックアップから復元するか、このデバイスをもう一度ペアリングするか、管理者にいったん外してもらって招待を頼んでください",
            topics = named(&closed)
        ));
    }
    lines.extend(rescued.owner_key_files.iter().map(|file| {
        say!(
            "an owner key was rescued into {file}; on a device that is in its topic: {command}",
            "所有者の鍵を {file} に救出しました。そのトピックに入っているデバイスで: {command}",
            command = "kukuri topic owner TOPIC --from FILE",
            file = text::one_line(file)
        )
    }));
    if rescued.saved_files > 0 {
        lines.push(say!(
            "files whose messages or records were lost: {count}; they are in {folder}",
            "メッセージか記録が失われたファイル: {count} 件。{folder} にあります",
            count = rescued.saved_files,
            folder = text::one_line(&rescued.saved_files_folder)
        ));
    }
    lines.extend(rescued.last_backup.iter().map(|backup| {
        say!(
            "your last backup is {file}; if something is missing: kukuri --profile NAME restore FILE",
            "最後のバックアップは {file} です。足りないものがあれば: kukuri --profile NAME restore FILE",
            file = text::one_line(&backup.file)
        )
    }));
    lines.push(say!(
        "the damaged database is now {file}; delete it when you miss nothing",
        "壊れたデータベースは {file} に移しました。足りないものがないと分かったら消してください",
        file = text::one_line(&rescued.damaged_database)
    ));
    lines.push(say!(
        "start your node, and members send back the messages that they hold: kukuri up",
        "ノードを起動すると、メンバーが持っているメッセージは送り直されます: kukuri up"
    ));
    lines.join("\n")
}

//! Backups, what came out of one, and erasing a profile.

use chrono::TimeZone;
use kukuri_application::{
    catalogue::Words,
    erase::{ErasePreview, ErasedView},
    views::{
        AuthorView, AutoBackupView, BackupFilesView, BackupView, EarlierDeviceView, FileTotal,
        KeyKind, MissingKeyView, OpenedBackupView, OwnDevicesView, RestoredView,
    },
};
use kukuri_domain::{PeerId, TopicName, UnixMs};
use kukuri_node::{Failure, size::size_text};

use super::{
    Render, counted,
    figures::{duration, table},
};
use crate::{
    language::{chosen, say},
    text,
};

/// The number of cells in the progress bar.
const BAR_PARTS: usize = 20;

/// `kukuri backup`
pub fn backup(made: &BackupView) -> String {
    say!(
        "the backup is in {file} ({size}); kukuri has read it back",
        "バックアップを {file} に書き（{size}）、読み返して確かめました",
        file = text::one_line(&made.file),
        size = size_text(made.file_bytes)
    )
}

/// The line of `kukuri status` about automatic backups that are on.
pub fn auto_backups(view: &AutoBackupView, now: UnixMs) -> String {
    let folder = text::one_line(&view.folder);
    match (view.warning(), view.made_at) {
        (Some(warning), _) => warning_line(warning.words()),
        (None, Some(made_at)) if view.is_complete => say!(
            "automatic backups go to {folder}; the last one was made {age} ago",
            "自動バックアップの保存先は {folder} です。前回は {age}前に作りました",
            folder = folder,
            age = duration(now.0.saturating_sub(made_at.0))
        ),
        (None, _) => say!(
            "automatic backups go to {folder}; one is not finished yet",
            "自動バックアップの保存先は {folder} です。まだ終わっていないものがあります",
            folder = folder
        ),
    }
}

/// The warning of `kukuri status` about these topics, whose keys are on this device only.
pub fn backup_missing(topics: &[TopicName]) -> Option<String> {
    const NAMED_MAX: usize = 3;
    let (first, more) = topics.split_at(topics.len().min(NAMED_MAX));
    let topics = match more.len() {
        _ if first.is_empty() => return None,
        0 => named(first),
        n => say!(
            "{topics} and {n} more",
            "{topics} ほか {n} 件",
            topics = named(first),
            n = n
        ),
    };
    Some(say!(
        "warning: this device has made no backup of the keys of {topics}. Switch backups on: kukuri backup --auto FOLDER\n\
         If you want none: kukuri backup --no-reminders",
        "警告: このデバイスには {topics} の鍵のバックアップがありません。オンにするには: kukuri backup --auto FOLDER\n\
         不要なら: kukuri backup --no-reminders",
        topics = topics
    ))
}

/// What a user who has just switched automatic backups on should know of their folder.
pub fn backup_folder_remarks(view: &AutoBackupView) -> Vec<String> {
    let mut remarks = Vec::new();
    if view.is_on_profile_disk {
        remarks.push(say!(
            "warning: {folder} is on the same disk as your profile, and is lost with it. If you meant another disk, mount that and run this again.",
            "警告: {folder} はプロファイルと同じディスクにあり、そのディスクと一緒に失われます。別のディスクのつもりなら、マウントしてからもう一度実行してください。",
            folder = text::one_line(&view.folder)
        ));
    }
    if let Some(earlier) = &view.earlier_folder {
        remarks.push(say!(
            "The backups in {folder} have another passphrase, and stay as they are. Keep them and that passphrase: files that this device no longer holds may be only there.",
            "{folder} のバックアップは別のパスフレーズのものなので、そのまま残します。このデバイスにもうないファイルはそこにしかないことがあります。そのパスフレーズと一緒に保管してください。",
            folder = text::one_line(earlier)
        ));
    }
    remarks
}

/// The line of `kukuri status` if the settings of automatic backups cannot be read.
pub fn auto_backups_unknown(failure: &Failure) -> String {
    warning_line(failure.heading())
}

fn warning_line(words: Words) -> String {
    say!(
        "warning: {what}",
        "警告: {what}",
        what = text::one_line(&chosen(words))
    )
}

/// The lines about the files that a backup holds and lacks, if there are any.
pub fn backup_files(files: Option<&BackupFilesView>) -> Option<String> {
    let files = files?;
    let included = figures(files.included).map(|(count, size)| {
        say!(
            "your own and kept files: {count} ({size})",
            "自分のファイルと残すファイル: {count} 件（{size}）",
            count = count,
            size = size
        )
    });
    let others = files.others.and_then(figures).map(|(count, size)| {
        say!(
            "other files in the backup: {count} ({size})",
            "バックアップに入っているほかのファイル: {count} 件（{size}）",
            count = count,
            size = size
        )
    });
    let left_out = figures(files.left_out).map(|(count, size)| {
        say!(
            "other files, not in the backup: {count} ({size}); members who still have them can give them again",
            "バックアップに入っていないほかのファイル: {count} 件（{size}）。まだ持っているメンバーから取得し直せます",
            count = count,
            size = size
        )
    });
    let missing = figures(files.missing).map(|(count, size)| {
        say!(
            "own or kept files that were not yet fetched, missing or damaged, not in the backup: {count} ({size})",
            "未取得、紛失、破損のいずれかで入っていない、自分のファイルと残すファイル: {count} 件（{size}）",
            count = count,
            size = size
        )
    });
    let lines = Vec::from_iter([included, others, left_out, missing].into_iter().flatten());
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// The warning about files that an erasure would leave on no device, if there are any.
pub fn files_only_here(files: Option<FileTotal>) -> Option<String> {
    let (count, size) = figures(files?)?;
    Some(say!(
        "Files that exist only on this device, as far as it knows: {count} ({size}). To save them first: kukuri backup FILE --all-files",
        "このデバイスの知るかぎり、ここにしかないファイル: {count} 件（{size}）。先に保存するには: kukuri backup FILE --all-files",
        count = count,
        size = size
    ))
}

/// The warning about the user's files that may be lost with another device, if there are any.
pub fn files_only_on(device: &str, files: FileTotal) -> Option<String> {
    let (count, size) = figures(files)?;
    Some(say!(
        "Your files that may exist only on {device}: {count} ({size}). This device lacks them, and knows of no other that has them.",
        "{device} にしかないかもしれない自分のファイル: {count} 件（{size}）。このデバイスにはなく、ほかに持っているデバイスも分かりません。",
        device = device,
        count = count,
        size = size
    ))
}

/// The warning about the owner keys that may be lost with another device, if there are any.
pub fn owner_keys_only_on(device: &str, topics: &[TopicName]) -> Option<String> {
    (!topics.is_empty()).then(|| {
        say!(
            "The owner keys of {topics} may exist only on {device}. Without them nobody can name admins there.\n\
             If you still have that device, move each key first. There: kukuri topic owner TOPIC --output FILE\n\
             Then keep the file, or bring the key here: kukuri topic owner TOPIC --from FILE",
            "{topics} の所有者の鍵は、{device} にしかないかもしれません。鍵がないと、誰も管理者を決められません。\n\
             そのデバイスが手元にあれば、先に鍵を移してください。そちらで: kukuri topic owner TOPIC --output FILE\n\
             ファイルは保管するか、このデバイスに取り込みます: kukuri topic owner TOPIC --from FILE",
            topics = named(topics),
            device = device
        )
    })
}

/// The number and the size of some files; `None` for no file.
fn figures(total: FileTotal) -> Option<(usize, String)> {
    (total.count > 0).then(|| (total.count, size_text(total.bytes)))
}

/// The warning about keys that a backup lacks, if it lacks any.
pub fn missing_keys(missing: &[MissingKeyView]) -> Option<String> {
    let topics = |kind: KeyKind| {
        let keys = missing.iter().filter(|one| one.key == kind);
        let topics = Vec::from_iter(keys.map(|one| one.topic.clone()));
        (!topics.is_empty()).then(|| named(&topics))
    };
    let member = topics(KeyKind::Member).map(|topics| {
        say!(
            "The backup lacks your member key of {topics}, so a restored device needs a new invite there. A full device makes a complete backup.",
            "このバックアップには {topics} のメンバーの鍵がないため、復元したデバイスには新しい招待が要ります。全機能のデバイスなら完全なバックアップを作れます。",
            topics = topics
        )
    });
    let owner = topics(KeyKind::Owner).map(|topics| {
        say!(
            "The backup lacks the owner key of {topics}. Keep the file or a backup of the device that has it.",
            "このバックアップには {topics} の所有者の鍵がありません。鍵のファイルか、鍵のあるデバイスのバックアップを保管してください。",
            topics = topics
        )
    });
    let lines = Vec::from_iter(member.into_iter().chain(owner));
    (!lines.is_empty()).then(|| lines.join("\n"))
}

/// The advice of `kukuri status` on a full device whose last backup is older than its last pairing.
pub fn backup_after_pairing(own: &OwnDevicesView, last: Option<&BackupView>) -> Option<String> {
    let is_stale = own.can_add && last.map(|last| last.made_at) < own.paired_at;
    is_stale.then(|| {
        say!(
            "no backup knows the device that you paired last; make one: kukuri backup FILE",
            "最後に追加したデバイスは、まだバックアップに記録されていません。作ってください: kukuri backup FILE"
        )
    })
}

/// What `kukuri erase` is about to delete.
pub fn erase_warning(profile: &str, folder: &str, preview: &ErasePreview) -> String {
    let mut lines = vec![say!(
        "This deletes the profile \"{profile}\" in {folder}: its account key, the keys of its private topics, all messages and their files. Only a backup brings them back.",
        "{folder} のプロファイル「{profile}」を消します。アカウントの鍵、非公開トピックの鍵、すべてのメッセージとそのファイルがなくなり、バックアップがなければ戻せません。",
        profile = profile,
        folder = text::one_line(folder)
    )];
    match &preview.owner_keys {
        Some(topics) if topics.is_empty() => {}
        Some(topics) => lines.push(say!(
            "The owner keys of {topics} go with it. Your other devices do not have them, unless you copied them.",
            "{topics} の所有者の鍵も消えます。自分で写していなければ、ほかのデバイスにはありません。",
            topics = named(topics)
        )),
        None => lines.push(say!(
            "kukuri cannot open the profile to see which owner keys go with it.",
            "プロファイルを開けないため、どの所有者の鍵が消えるかは分かりません。"
        )),
    }
    let undelivered = preview.undelivered.iter().flatten();
    let undelivered = Vec::from_iter(
        undelivered.map(|it| format!("{} ({})", text::with_sign(&it.topic), it.count)),
    );
    if !undelivered.is_empty() {
        lines.push(say!(
            "Messages and other changes of yours that exist only on this device, as far as it knows: {topics}. To deliver them first: kukuri sync",
            "このデバイスの知るかぎり、ここにしかない自分のメッセージや変更: {topics}。先に届けるには: kukuri sync",
            topics = undelivered.join(", ")
        ));
    }
    lines.extend(files_only_here(preview.files_only_here));
    lines.join("\n")
}

/// `kukuri erase`
pub fn erased(erased: &ErasedView, device: Option<PeerId>) -> String {
    let mut lines = vec![say!("the profile is erased", "プロファイルを消去しました")];
    if !erased.kept.is_empty() {
        lines.push(say!(
            "kukuri left these, which are settings or not its own:",
            "次のものは、設定か、kukuri が作ったものではないため残しました:"
        ));
        let kept = erased.kept.iter();
        lines.extend(kept.map(|path| format!("  {}", text::one_line(path))));
    }
    lines.extend(device.map(|device| {
        say!(
            "if you have other devices, remove this one there: {command}",
            "ほかのデバイスがあれば、そちらでこのデバイスを外してください: {command}",
            command = format!("kukuri device remove {} --wiped", device.short())
        )
    }));
    lines.join("\n")
}

/// Renders the progress bar of a backup.
pub fn backup_progress(stage: String, percent: u64) -> String {
    let full = usize::try_from(percent).unwrap_or(0).min(100) * BAR_PARTS / 100;
    let bar = format!("{}{}", "#".repeat(full), " ".repeat(BAR_PARTS - full));
    format!("{stage}  [{bar}] {percent:>3} %")
}

/// Renders the table of earlier devices, from which the user picks the lost ones.
pub fn earlier_devices(devices: &[EarlierDeviceView]) -> String {
    let mut rows = vec![[
        say!("device", "デバイス"),
        say!("name", "名前"),
        say!("private topics", "非公開トピック"),
        String::new(),
    ]];
    rows.extend(devices.iter().map(|device| {
        let remark = if device.made_backup {
            say!("made this backup", "このバックアップを作ったデバイス")
        } else {
            String::new()
        };
        let name = text::one_line(device.name.as_deref().unwrap_or("-"));
        [device.peer_id.short(), name, named(&device.topics), remark]
    }));
    let heading = say!(
        "These devices of yours can read your private topics:",
        "あなたの次のデバイスが、非公開トピックを読めます:"
    );
    format!("{heading}\n{}", table(&rows))
}

/// Returns the warning for a restore that could not ask which devices are lost.
pub fn still_reading(devices: &[EarlierDeviceView]) -> String {
    let devices: Vec<String> = devices
        .iter()
        .map(|device| device.peer_id.short())
        .collect();
    say!(
        "earlier devices can still read your private topics: {devices}\n\
         remove a lost one: kukuri device remove DEVICE",
        "以前のデバイスはまだ非公開トピックを読めます: {devices}\n\
         なくしたデバイスを外す: kukuri device remove DEVICE",
        devices = devices.join(", ")
    )
}

pub(super) fn belongs_to(topics: &[TopicName]) -> String {
    say!(
        "this device belongs to {topics}",
        "このデバイスは次のトピックに入っています: {topics}",
        topics = named(topics)
    )
}

pub(super) fn named(topics: &[TopicName]) -> String {
    let topics: Vec<String> = topics.iter().map(text::with_sign).collect();
    topics.join(", ")
}

fn account(author: &AuthorView) -> String {
    match &author.name {
        Some(name) => text::one_line(name),
        None => author.pubkey.npub(),
    }
}

impl<Tz: TimeZone> Render<Tz> {
    /// `kukuri backup --check`
    pub fn backup_checked(&self, opened: &OpenedBackupView) -> String {
        let mut lines = vec![say!(
            "{file} can be restored\nit has the account of {who}, with {messages} in {topics}, up to {time}",
            "{file} は復元できます\n{who} のアカウントと、{time} までの内容（{topics}、{messages}）が入っています",
            file = text::one_line(&opened.file),
            who = account(&opened.author),
            messages = counted::posts(opened.posts),
            topics = counted::topics(opened.topics.into()),
            time = self.backup_time(opened.made_at)
        )];
        lines.extend(backup_files(opened.files.as_ref()));
        lines.join("\n")
    }

    fn backup_time(&self, made_at: UnixMs) -> String {
        match self.local(made_at) {
            Some(at) => at.naive_local().format("%Y-%m-%d %H:%M").to_string(),
            None => "-".to_owned(),
        }
    }

    /// `kukuri restore`
    pub fn restored(&self, restored: &RestoredView) -> String {
        let mut lines = vec![say!(
            "you are {who} again, with everything up to {time}",
            "{who} に戻りました。{time} までのすべてがあります",
            who = account(&restored.author),
            time = self.backup_time(restored.made_at)
        )];
        lines.extend(backup_files(restored.files.as_ref()));
        if restored
            .files
            .as_ref()
            .is_some_and(|it| it.missing.count > 0)
        {
            lines.push(say!(
                "an automatic backup has its files in the folder 'files' beside it; if you left that behind, erase this profile and restore with it",
                "自動バックアップのファイルは、隣の files フォルダーにあります。それをコピーし忘れたときは、このプロファイルを消去して復元し直してください"
            ));
        }
        if !restored.topics.is_empty() {
            lines.push(belongs_to(&restored.topics));
        }
        lines.push(say!(
            "the backup lacks any topic or direct message that you began later; join it again, or ask again: kukuri talk PERSON",
            "バックアップのあとに始めたトピックやダイレクトメッセージは入っていません。参加し直すか、もう一度リクエストしてください: kukuri talk PERSON"
        ));
        if !restored.closed.is_empty() {
            lines.push(say!(
                "the backup cannot open {topics}. Pair this device with a full one of yours (kukuri device add), or ask an admin for an invite",
                "このバックアップでは {topics} に入れません。自分の全機能のデバイスからこのデバイスを追加するか（kukuri device add）、管理者に招待を頼んでください",
                topics = named(&restored.closed)
            ));
        }
        if !restored.lost.is_empty() {
            let lost: Vec<String> = restored.lost.iter().map(|peer| peer.short()).collect();
            lines.push(say!(
                "lost: {devices}; no member has heard of that yet. See what is left to do: kukuri device list",
                "なくしたデバイス: {devices}。まだどのメンバーにも伝わっていません。残っている作業を見る: kukuri device list",
                devices = lost.join(", ")
            ));
        }
        lines.push(say!(
            "start your node: kukuri up",
            "ノードを起動する: kukuri up"
        ));
        lines.join("\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kind_of_files_has_a_line_only_if_there_are_some() {
        let total = |count, bytes| FileTotal { count, bytes };
        let files = BackupFilesView {
            included: total(2, 300),
            others: None,
            left_out: total(0, 0),
            missing: total(1, 40),
        };
        let expected = format!(
            "your own and kept files: 2 ({})\n\
             own or kept files that were not yet fetched, missing or damaged, not in the backup: 1 ({})",
            size_text(300),
            size_text(40)
        );
        assert_eq!(backup_files(Some(&files)), Some(expected));
        assert_eq!(backup_files(None), None);
    }

    #[test]
    fn the_owner_keys_of_another_device_are_named_with_the_way_to_move_them() {
        assert_eq!(owner_keys_only_on("laptop", &[]), None);
        let topics: [TopicName; 2] = ["family", "lab"].map(|it| it.parse().expect("a name"));
        let warning = owner_keys_only_on("laptop", &topics).expect("a warning");
        for part in [
            "The owner keys of #family, #lab may exist only on laptop.",
            "There: kukuri topic owner TOPIC --output FILE",
            "here: kukuri topic owner TOPIC --from FILE",
        ] {
            assert!(warning.contains(part), "{warning}");
        }
    }
}

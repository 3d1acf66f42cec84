//! The errors of making and restoring backups, and of erasing a profile, with their remedies.
//!
//! The parent module explains the form of a row.

use super::{FileRemedy, NodeRemedy, UserFileRemedy};

problems! {
    /// A problem with a backup, a restore or an erasure.
    BackupProblem {
        NothingToBackUp { profile: String } => NotFound,
            "profile \"{profile}\" is empty",
            "プロファイル「{profile}」にはバックアップするものがありません",
            remedy = BackupRemedy::ExportKey;
        BackupExists { file: String } => Usage,
            "{file} already exists",
            "{file} はすでにあります",
            remedy = BackupRemedy::NameNewFileOrReplace;
        BackupHasMoreFiles { file: String, count: usize, size: String } => Usage,
            "{file} holds files that the new backup would lack: {count} ({size})",
            "{file} には、新しいバックアップに入らないファイルがあります: {count} 件（{size}）",
            remedy = BackupRemedy::KeepEarlierBackup,
            note = ("it is not replaced", "上書きはしません");
        BackupNotCompared { file: String, cause: String } => Usage,
            "kukuri cannot see whether {file} holds files that the new backup would lack: {cause}",
            "{file} に、新しいバックアップに入らないファイルがあるかどうかを確かめられません: {cause}",
            remedy = BackupRemedy::KeepEarlierBackup,
            note = ("it is not replaced", "上書きはしません");
        PartOfProfile { file: String } => Usage,
            "{file} is a part of the profile itself",
            "{file} はプロファイル自身のファイルです",
            remedy = UserFileRemedy::NameNewFile;
        NotARegularFile { file: String } => Usage,
            "'{file}' does not name a regular file",
            "'{file}' は通常のファイルの名前ではありません",
            remedy = UserFileRemedy::NameNewFile;
        BackupToTerminal => Usage,
            "kukuri does not write a backup to a terminal",
            "バックアップはターミナルには書き出しません",
            remedy = BackupRemedy::NameFileOrPipe;
        BackupFromTerminal => Usage,
            "kukuri does not read a backup from a terminal",
            "バックアップはターミナルからは読み込みません",
            remedy = BackupRemedy::NameFileOrPipe;
        NoRoomForCopy => DiskFull,
            "the disk is full",
            "ディスクに空きがありません",
            remedy = BackupRemedy::MakeRoomForCopy;
        BackupNotKept { file: String } => Database,
            "{file} does not keep what is written",
            "{file} に書いた内容を読み戻せません",
            remedy = BackupRemedy::UseAnotherDisk;
        NoBackupFolder { folder: String } => NotFound,
            "there is no folder {folder}",
            "フォルダー {folder} がありません",
            remedy = BackupRemedy::MountDisk;
        BackupFolderInProfile { folder: String } => Usage,
            "{folder} is in the profile's own folder",
            "{folder} はプロファイル自身のフォルダーの中にあります",
            remedy = BackupRemedy::NameFolderElsewhere;
        LinkInBackupFolder { path: String } => Refused,
            "{path} is a link, and backups follow none inside their folder",
            "{path} はリンクです。バックアップ用フォルダーの中のリンクはたどりません",
            remedy = BackupRemedy::ReplaceLink;
        TooManyBackupFolders { folder: String } => Usage,
            "{folder} holds too many backups of this device under other passphrases",
            "{folder} には、ほかのパスフレーズで作ったこのデバイスのバックアップが多すぎます",
            remedy = BackupRemedy::NameFolderElsewhere;
        BackupDiskFull { count: usize, size: String } => DiskFull,
            "the disk of the backups is full. They have your keys and messages, and lack files: {count} ({size})",
            "バックアップのディスクがいっぱいです。鍵とメッセージは入っていますが、入らなかったファイルがあります: {count} 件（{size}）",
            remedy = BackupRemedy::MakeRoomForBackups;
        BackupWithoutOthersFiles { file: String } => DiskFull,
            "other people's files do not fit on the disk. {file} has your keys, your messages, and your own and kept files",
            "ほかの人のファイルがディスクに入りきりません。{file} には、鍵、メッセージ、自分のファイルと残すファイルが入っています",
            remedy = BackupRemedy::MakeRoomForBackups;
        BackupKeyMissing => Refused,
            "the key of automatic backups is gone; switch them on again",
            "自動バックアップの鍵がなくなっています。もう一度オンにしてください";
        BackupSettingsUnreadable { file: String, cause: String } => Corrupt,
            "failed to read the settings of automatic backups in {file}: {cause}",
            "{file} にある自動バックアップの設定を読み込めません: {cause}",
            remedy = BackupRemedy::SwitchOnAgain;

        BackupMissing { file: String, cause: String } => NotFound,
            "failed to read {file}: {cause}",
            "{file} が見つかりません: {cause}",
            remedy = BackupRemedy::NameBackup;
        NoBackupInFolder { folder: String } => NotFound,
            "there is no backup in {folder}",
            "{folder} にバックアップがありません",
            remedy = BackupRemedy::NameBackup;
        BackupsOfSeveralDevices { folder: String, newest: String } => Ambiguous,
            "{folder} holds backups of several devices. The newest of each: {newest}",
            "{folder} には複数のデバイスのバックアップがあります。それぞれの最新のもの: {newest}",
            remedy = BackupRemedy::NameOneBackup;
        BackupUnreadable { file: String, cause: String } => Database,
            "failed to read {file}: {cause}",
            "{file} を読み込めません: {cause}";
        NotABackup { file: String } => Corrupt,
            "{file}: it is not a backup made by kukuri",
            "{file} は kukuri のバックアップではありません",
            remedy = BackupRemedy::NameBackup;
        BackupDamaged { file: String } => Corrupt,
            "{file}: its bytes have changed since it was written",
            "{file} は壊れています。書き出したときから内容が変わっています",
            remedy = BackupRemedy::UseAnotherCopy,
            note = ("kukuri has changed nothing", "何も変更していません");
        BackupLacksFiles { file: String, count: usize, size: String } => Corrupt,
            "{file} has your keys and messages, but some of its files are missing or damaged: {count} ({size})",
            "{file} に鍵とメッセージは入っていますが、見つからないファイルや壊れたファイルがあります: {count} 件（{size}）",
            remedy = BackupRemedy::UseAnotherCopy,
            note = (
                "an automatic backup has its files in the folder 'files' beside it",
                "自動バックアップのファイルは、隣の files フォルダーにあります"
            );
        BackupCutShort { file: String, bytes: u64 } => CutShort,
            "{file}: it ends too early, after {bytes} bytes",
            "{file} は {bytes} バイトで途切れています",
            remedy = BackupRemedy::CopyAgain,
            note = ("kukuri has changed nothing", "何も変更していません");
        NewerBackup { file: String, cause: String } => NewerSchema,
            "{file}: {cause}",
            "{file} は新しいバージョンの kukuri で作られています: {cause}",
            remedy = NodeRemedy::UseNewerVersion;
        WrongBackupPassphrase { file: String } => WrongPassphrase,
            "the passphrase does not open {file}",
            "このパスフレーズでは {file} を開けません",
            note = ("kukuri has changed nothing", "何も変更していません");
        ProfileExists { profile: String, folder: String } => ProfileExists,
            "profile \"{profile}\" already exists in {folder}",
            "プロファイル「{profile}」はすでに {folder} にあります",
            remedy = BackupRemedy::RestoreIntoNewProfile,
            note = ("it is not replaced", "上書きはしません");
        NoRoomToRestore { cause: String } => DiskFull,
            "failed to write the profile: {cause}",
            "ディスクに空きがないため、プロファイルを書き込めません: {cause}",
            remedy = BackupRemedy::MakeRoomAndRestore;
        RestoreNotWritten { cause: String } => ReadOnly,
            "failed to write the profile: {cause}",
            "プロファイルを書き込めません: {cause}",
            remedy = FileRemedy::MakeProfileWritable;
        NoOpenBackup => Usage, "no backup is open", "開いているバックアップがありません";

        NothingToErase { profile: String, folder: String } => NotFound,
            "there is no profile \"{profile}\" in {folder}",
            "{folder} にプロファイル「{profile}」はありません",
            note = ("kukuri has deleted nothing", "何も消していません");
        NotErased { file: String, cause: String } => ReadOnly,
            "failed to delete {file}: {cause}",
            "{file} を消せません: {cause}",
            remedy = FileRemedy::MakeProfileWritable,
            note = (
                "a part of the profile is still there; erase it again",
                "プロファイルの一部が残っています。もう一度消去してください"
            );
    }
}

remedies! {
    /// A remedy that concerns backups.
    BackupRemedy {
        ExportKey => "copy your key alone", "鍵だけを書き出してください";
        NameNewFileOrReplace => "choose another file name", "別のファイル名を指定してください";
        KeepEarlierBackup =>
            "keep that backup and choose another file name",
            "そのバックアップは残して、別のファイル名を指定してください";
        NameFileOrPipe => "name a file, or use a pipe", "ファイルを指定するか、パイプを使ってください";
        MakeRoomForCopy =>
            "make room on the disk of the profile, or name another folder in SQLITE_TMPDIR: a backup needs an unencrypted copy of the database for a moment",
            "プロファイルのあるディスクに空きを作るか、SQLITE_TMPDIR で別のフォルダーを指定してください。バックアップの間は、暗号化されていないデータベースの写しをそこに置きます";
        UseAnotherDisk => "name a file on another disk", "別のディスクのファイルを指定してください";
        MountDisk =>
            "connect and mount the disk, or name a folder that exists",
            "ディスクをつないでマウントするか、存在するフォルダーを指定してください";
        NameFolderElsewhere => "name a folder on another disk", "別のディスクのフォルダーを指定してください";
        ReplaceLink =>
            "put a real folder in its place, or switch automatic backups on with another folder",
            "リンクを実際のフォルダーに置き換えるか、別のフォルダーで自動バックアップをオンにしてください";
        SwitchOnAgain => "switch automatic backups on again", "自動バックアップをもう一度オンにしてください";
        NameBackup => "name a backup of kukuri", "kukuri のバックアップのファイルを指定してください";
        NameOneBackup => "name one of them", "どれか一つを指定してください";
        MakeRoomForBackups =>
            "make room on that disk, or choose a larger one",
            "そのディスクに空きを作るか、もっと大きいディスクを選んでください";
        UseAnotherCopy =>
            "use another copy of the backup, or an older one",
            "バックアップの別のコピーか、以前のバックアップを使ってください";
        CopyAgain =>
            "copy the whole file again, or use an older backup",
            "ファイル全体をコピーし直すか、以前のバックアップを使ってください";
        RestoreIntoNewProfile => "restore into a new profile", "新しいプロファイルに復元してください";
        MakeRoomAndRestore =>
            "make room on the disk of the profile, then restore the same backup again",
            "プロファイルのあるディスクに空きを作り、同じバックアップからもう一度復元してください";
    }
}

//! The errors of a profile's own files, with their remedies: its folder, its database and its configuration.
//!
//! The files of posts are in `attachments`. The parent module explains the form of a row.

use super::NodeRemedy;

problems! {
    /// A problem with the folder, the database or the configuration of a profile.
    FileProblem {
        DiskFull => DiskFull,
            "the disk is full",
            "ディスクに空きがありません",
            remedy = FileRemedy::MakeRoom;
        DatabaseReadOnly => ReadOnly,
            "the database cannot be written",
            "データベースに書き込めません",
            remedy = FileRemedy::MakeProfileWritable;
        DatabaseDamaged => Corrupt,
            "the database is damaged",
            "データベースが壊れています",
            remedy = FileRemedy::ReplaceDatabase,
            note = ("kukuri has not changed the file", "ファイルは変更していません");
        NewerSchema { found: i64, known: i64 } => NewerSchema,
            "the database has schema {found}, this program knows up to {known}",
            "データベースのスキーマは {found} ですが、このプログラムが扱えるのは {known} までです",
            remedy = NodeRemedy::UseNewerVersion;
        OlderSchema { found: i64, known: i64 } => Database,
            "the database has schema {found}, this program reads {known}",
            "データベースのスキーマは {found} ですが、このプログラムが読めるのは {known} です",
            remedy = FileRemedy::MigrateDatabase;
        DatabaseFailed => Database, "the database failed", "データベースで問題が起きました";
        NotStored => Database,
            "it could not be stored",
            "保存できませんでした",
            remedy = NodeRemedy::RunChecks;

        EmptyProfile { profile: String, folder: String } => NotFound,
            "profile \"{profile}\" is empty: there is no database in {folder}",
            "プロファイル「{profile}」は空です。{folder} にデータベースがありません",
            remedy = FileRemedy::JoinFirstTopic;
        KeysNotRecorded { profile: String } => Vault,
            "profile \"{profile}\" does not name its keys",
            "プロファイル「{profile}」には鍵の記録がありません",
            remedy = FileRemedy::StartNodeOnce;
        NoHomeFolder => Config,
            "the home directory of this user is not known",
            "このユーザーのホームディレクトリがわかりません",
            remedy = FileRemedy::SetHome;
        InvalidProfileName { name: String, chars_max: usize } => Usage,
            "'{name}' is not a profile name: use 1 to {chars_max} letters a-z, digits, '-' or '_'",
            "'{name}' はプロファイルの名前に使えません。a-z、数字、'-'、'_' で 1 から {chars_max} 文字にしてください",
            remedy = FileRemedy::RenameProfile;
        NotAFolder { path: String } => Database,
            "{path} is not a folder",
            "{path} はフォルダーではありません",
            remedy = FileRemedy::MoveFileAway;
        BrokenLink { path: String, target: String } => Database,
            "{path} is a link to {target}, which is not there",
            "{path} のリンク先 {target} がありません",
            remedy = FileRemedy::MendLink;
        PathFull { path: String, cause: String } => DiskFull,
            "{path} cannot be written: {cause}",
            "ディスクに空きがないため、{path} に書き込めません: {cause}",
            remedy = FileRemedy::MakeRoomForFolder;
        PathReadOnly { path: String, cause: String } => ReadOnly,
            "{path} cannot be written: {cause}",
            "{path} に書き込めません: {cause}",
            remedy = FileRemedy::MakeWritable;
        ProfileFileInaccessible { path: String } => Database,
            "{path} cannot be read or written",
            "{path} を読み書きできません",
            remedy = FileRemedy::AllowProfileAccess;
        ProfileFileDamaged { path: String, cause: String } => ProfileDamaged,
            "{path} is damaged: {cause}",
            "{path} が壊れています: {cause}",
            remedy = FileRemedy::RestoreFile,
            note = (
                "it says which store holds the keys; kukuri has not changed it",
                "鍵の保管場所を記録したファイルです。変更はしていません"
            );
        NewerProfileFile { path: String, found: u32, known: u32 } => Vault,
            "{path} has version {found}, this program knows versions up to {known}",
            "{path} のバージョンは {found} ですが、このプログラムが扱えるのは {known} までです",
            remedy = NodeRemedy::UseNewerVersion;

        UnknownSetting { key: String, origin: String } => Config,
            "there is no configuration key `{key}` ({origin})",
            "`{key}`（{origin}）という設定項目はありません",
            remedy = FileRemedy::RemoveSetting;
        InvalidSetting { key: String, origin: String, cause: String } => Config,
            "`{key}` ({origin}): {cause}",
            "設定 `{key}`（{origin}）の値が正しくありません: {cause}",
            remedy = FileRemedy::CorrectSetting;
        ConflictingSetting { key: String, origin: String, cause: String } => Config,
            "`{key}` ({origin}): {cause}",
            "設定 `{key}`（{origin}）に矛盾があります: {cause}";
        SettingWithoutValue { argument: String } => Usage,
            "`{argument}`: expected KEY=VALUE",
            "`{argument}` は KEY=VALUE の形ではありません",
            remedy = FileRemedy::GiveKeyAndValue;
        ConfigUnreadable { cause: String } => Config,
            "the configuration cannot be read: {cause}",
            "設定を読み込めません: {cause}",
            remedy = FileRemedy::CorrectConfig;
        InvalidLogLevel { origin: String, text: String } => Usage,
            "{origin}: '{text}' is not a log level: expected error, warn, info, debug, trace, off or a filter such as kukuri_node=debug",
            "{origin}: '{text}' はログのレベルではありません。error、warn、info、debug、trace、off か、kukuri_node=debug のようなフィルターを指定してください";
    }
}

remedies! {
    /// A remedy that concerns files.
    FileRemedy {
        MakeRoom =>
            "make room on this disk; nothing was half written",
            "ディスクに空きを作ってください。書きかけのものは残っていません";
        MakeRoomForFolder => "make room on this disk", "ディスクに空きを作ってください";
        MakeWritable => "make it writable for this user", "このユーザーが書き込めるようにしてください";
        MakeFolderWritable =>
            "make the folder writable for this user",
            "フォルダーをこのユーザーが書き込めるようにしてください";
        MakeProfileWritable =>
            "make the profile's folder and files writable for this user",
            "プロファイルのフォルダーとファイルをこのユーザーが書き込めるようにしてください";
        AllowProfileAccess =>
            "make the profile's folder and files readable and writable for this user",
            "プロファイルのフォルダーとファイルをこのユーザーが読み書きできるようにしてください";
        AllowFolderAccess =>
            "make the profile's folder readable and writable for this user",
            "プロファイルのフォルダーをこのユーザーが読み書きできるようにしてください";
        ReplaceDatabase =>
            "do not delete it: it holds the keys of your private topics, their owner keys and all messages. Rescue them in a terminal, or restore a backup into a new profile",
            "消さないでください。非公開トピックの鍵、所有者の鍵、すべてのメッセージが入っています。ターミナルで救出するか、バックアップを新しいプロファイルに復元してください";
        MigrateDatabase =>
            "start the node once: it brings the database up to date",
            "一度ノードを起動してください。データベースが新しい形になります";
        RestoreFile => "put a backup of the file in its place", "ファイルをバックアップから戻してください";
        JoinFirstTopic =>
            "create a private topic first, or join a public one",
            "先に非公開トピックを作るか、公開トピックに参加してください";
        StartNodeOnce => "start its node once", "一度ノードを起動してください";
        SetHome => "set HOME", "HOME を設定してください";
        RenameProfile => "choose another name", "別の名前を選んでください";
        MendLink => "mount its disk, or correct the link", "リンク先のディスクをマウントするか、リンクを直してください";
        MoveFileAway => "move it away", "それを別の場所に移してください";
        RemoveSetting =>
            "remove it, or see the list of keys in docs/reference/configuration.md",
            "削除するか、docs/reference/configuration.md でキーの一覧を確かめてください";
        RenameSetting { similar: String } => "did you mean `{similar}`?", "`{similar}` のことですか";
        CorrectSetting =>
            "correct the value, or remove it to use the default",
            "値を直すか、削除して既定値を使ってください";
        LookUpSetting =>
            "nothing was changed; look up the keys and their values",
            "何も変更していません。キーと値の一覧を確かめてください";
        ChangeNetworkMode =>
            "remove it, or choose another network.mode",
            "それを削除するか、network.mode を変えてください";
        GiveKeyAndValue => "give a key and its value", "キーと値を指定してください";
        CorrectConfig =>
            "correct the file, or move it away to use the defaults",
            "ファイルを直すか、別の場所に移して既定値を使ってください";
        ConvertToUtf8 => "convert it to UTF-8", "UTF-8 に変換してください";
    }
}

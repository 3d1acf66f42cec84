//! The errors of a file that the user names for an invite, an owner key, a backup or an export, with their remedies.
//!
//! The parent module explains the form of a row.

use super::MisplacedSecret;

problems! {
    /// A problem with a file that a user named.
    UserFileProblem {
        FileExists { file: String } => Usage,
            "{file} already exists",
            "{file} はすでにあります",
            remedy = UserFileRemedy::NameNewFile;
        FileUnreadable { file: String, cause: String } => NotFound,
            "failed to read {file}: {cause}",
            "{file} を読み込めません: {cause}";
        SecretFileWritable { file: String, mode: String } => Usage,
            "other users can write to {file} (mode {mode}), so kukuri does not trust the secret in it",
            "ほかのユーザーも {file} に書き込めるため（モード {mode}）、中の秘密は使いません",
            remedy = UserFileRemedy::CloseSecretFile;
        FileNotWritten { file: String, cause: String } => ReadOnly,
            "failed to write {file}: {cause}",
            "{file} に書き込めません: {cause}",
            remedy = UserFileRemedy::NameWritableFile;
        NoRoomForFile { file: String, cause: String } => DiskFull,
            "failed to write {file}: {cause}",
            "ディスクに空きがないため、{file} に書き込めません: {cause}",
            remedy = UserFileRemedy::MakeRoomOrNameAnother;
        ExportFolderTaken { folder: String } => Usage,
            "{folder} already exists, and an export overwrites nothing",
            "{folder} はすでにあります。エクスポートは上書きをしません",
            remedy = UserFileRemedy::NameEmptyFolder;
        ExportNotWritten { folder: String, cause: String } => ReadOnly,
            "failed to export to {folder}: {cause}",
            "{folder} にエクスポートできません: {cause}",
            remedy = UserFileRemedy::NameWritableFolder;
        NoRoomForExport { folder: String } => DiskFull,
            "the disk of {folder} is full, so nothing was exported",
            "{folder} のディスクに空きがないため、何もエクスポートしていません",
            remedy = UserFileRemedy::MakeRoomForExport;
        FileNameNotText { file: String } => Usage,
            "{file} has a name that is no text",
            "{file} の名前には文字として読めない部分があります";
        TicketAsFileName => Usage,
            "do not put an invite or a pairing code on the command line, where other programs can read it",
            "招待やペアリングコードをコマンドの引数に書かないでください。ほかのプログラムから読めてしまいます";
        OwnerKeyAsFileName => Usage,
            "do not put an owner key on the command line, where other programs can read it",
            "所有者の鍵をコマンドの引数に書かないでください。ほかのプログラムから読めてしまいます";
        OwnerKeyNotKept { file: String } => Unexpected,
            "{file} does not keep the key",
            "{file} に書いた鍵を読み戻せません",
            remedy = UserFileRemedy::NameFileOnDisk;
        OwnerKeyIntoStream => Usage,
            "kukuri cannot read the key back from a pipe or a device, so it stays here",
            "パイプやデバイスファイルからは鍵を読み戻せないため、鍵はこのデバイスに残します",
            remedy = UserFileRemedy::NameFileOnDiskOrCopy;
    }
}

remedies! {
    /// A remedy that concerns a file that a user named.
    UserFileRemedy {
        NameNewFile => "choose another file name", "別のファイル名を指定してください";
        CloseSecretFile =>
            "check that it still holds your secret, and give it the mode 0600",
            "中の秘密が書き換えられていないことを確かめてから、モードを 0600 にしてください";
        NameWritableFile =>
            "name a file in a folder that you can write to",
            "書き込めるフォルダーのファイルを指定してください";
        MakeRoomOrNameAnother =>
            "make room on this disk, or name a file on another one",
            "ディスクに空きを作るか、別のディスクのファイルを指定してください";
        NameEmptyFolder => "name a new or empty folder", "新しいフォルダーか、空のフォルダーを指定してください";
        NameWritableFolder =>
            "name a new folder inside one that exists and that you can write to",
            "書き込める既存のフォルダーの中に、新しいフォルダーを指定してください";
        MakeRoomForExport =>
            "make room on this disk, or name a folder on another one",
            "ディスクに空きを作るか、別のディスクのフォルダーを指定してください";
        CheckPipeReader =>
            "check the program that reads from the pipe",
            "パイプから読むプログラムを確かめてください";
        NameFileOnDisk => "name a file on a disk", "ディスク上のファイルを指定してください";
        NameFileOnDiskOrCopy => "name a file on a disk", "ディスク上のファイルを指定してください";
        NameFileWith { secret: MisplacedSecret } => "give the name of a file", "ファイルの名前を指定してください";
    }
}

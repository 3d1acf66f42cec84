//! The errors of storing a folder under a key, of mirroring it, and of going back to an earlier value.
//!
//! The parent module explains the form of a row.

use kukuri_domain::{EntryKey, EventId};

problems! {
    /// A problem with a folder in the key-value store, or with an earlier value.
    MirrorProblem {
        NotAPlainFile { path: String } => Refused,
            "{path} is a link or a device, and a folder can have only plain files and folders",
            "{path} はリンクかデバイスです。フォルダーに入れられるのは、通常のファイルとフォルダーだけです";
        PathLeavesFolder { path: String } => Refused,
            "the archive has the path {path}, which leaves its folder",
            "アーカイブに、フォルダーの外を指すパス {path} があります";
        FolderTooLarge => Refused,
            "a folder can have at most 1 GiB and 100,000 files",
            "フォルダーの上限は 1 GiB、100,000 ファイルです";
        NotAnArchive { cause: String } => Refused,
            "the value is not a tar archive ({cause})",
            "値が tar アーカイブではありません（{cause}）";
        KeyTooLongToMirror => Usage,
            "a key that is mirrored can have at most 175 bytes",
            "ミラーするキーは 175 バイトまでです";
        NotALink { path: String } => Refused,
            "{path} exists and is not a symbolic link; move it away, or name another path",
            "{path} はすでにあり、シンボリックリンクではありません。移動するか、別のパスを指定してください";
        LinkInUse { path: String } => InUse,
            "another process mirrors into {path}",
            "ほかのプロセスが {path} にミラーしています";
        CheckFailed { output: String } => Refused,
            "the check failed: {output}",
            "チェックに失敗しました: {output}";
        ReloadFailed { output: String } => Refused,
            "the reload failed: {output}",
            "リロードに失敗しました: {output}";
        MirroredKeyIsEmpty { key: EntryKey } => Refused,
            "{key} was deleted or has expired",
            "{key} は削除されたか、期限が切れています";
        NoRoomForArchive => DiskFull,
            "the archive cannot be stored on this machine",
            "アーカイブをこのマシンに保存できません";

        EarlierValueGone { key: EntryKey } => NoEntry,
            "{key} has no such value here: there was none, or it was erased after a deletion, its expiry or 30 days",
            "{key} の該当する値はここにありません。もともとなかったか、削除、期限切れ、30 日の経過で消去されています";
        EarlierFileGone { revision: EventId } => Network,
            "the file of revision {revision} was erased here, or never came, and no member who is online has it",
            "リビジョン {revision} のファイルは、ここでは消去されたか未受信で、オンラインのメンバーも持っていません";
        EarlierValueOfOther { revision: EventId } => Refused,
            "somebody else wrote the value of that time; to write it in your name, give its revision {revision}",
            "その時点の値はほかの人が書いたものです。自分の名前で書き直すには、リビジョン {revision} を指定してください";
    }
}

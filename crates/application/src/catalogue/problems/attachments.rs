//! The errors of sending, fetching and showing the files of posts and entries, and of profile photos, with their
//! remedies.
//!
//! The parent module explains the form of a row.

use std::io;

use super::FileRemedy;
use crate::{
    Failure,
    catalogue::Language,
    ports::{FileError, NoPicture},
};

problems! {
    /// A problem with a file of a post or an entry.
    AttachmentProblem {
        NoFilesHere => Refused, "files are not available here", "ここではファイルを使えません";
        EmptyFile { name: String } => Empty, "{name} is empty", "{name} は空です";
        FileTooLarge { name: String, limit: String } => FileTooLarge,
            "{name} is larger than {limit}",
            "{name} は {limit} を超えています",
            remedy = AttachmentRemedy::SplitFile;
        FileChanged { name: String } => Refused,
            "{name} changed while it was being read",
            "{name} が、読み込んでいる間に変更されました",
            remedy = AttachmentRemedy::WaitForFile;
        TooManyFiles { files: usize, limit: usize } => TooLong,
            "a message has at most {limit} files, this one has {files}",
            "1 つのメッセージに添付できるファイルは {limit} 個までです（{files} 個あります）";
        LongAltText { chars: usize, limit: usize } => TooLong,
            "a description has at most {limit} characters, this one has {chars}",
            "説明は {limit} 文字までです（{chars} 文字あります）";
        LocationInFile { name: String } => Refused,
            "{name} records where it was taken, and the recipients would see that",
            "{name} には撮影場所が記録されていて、送ると相手にも分かります",
            note = ("nothing was sent", "何も送信していません");
        NoSuchFile => NotFound,
            "no message or value of this topic has that file",
            "このトピックのメッセージにも値にも、そのファイルはありません";
        FileNotHere => FileNotHere,
            "the file is not on this device",
            "そのファイルはこのデバイスにありません",
            remedy = AttachmentRemedy::FetchFile;
        StoredFileDamaged => FileNotHere,
            "the copy of the file on this device is missing or damaged",
            "このデバイスにあったファイルが、なくなったか壊れています",
            remedy = AttachmentRemedy::FetchFile;
        FileForgotten => Refused,
            "this file is blocked on this device",
            "このファイルは、このデバイスでブロックされています",
            remedy = AttachmentRemedy::UnforgetFile;
        PictureHidden => Refused,
            "this photo is shown only when you open it",
            "この写真は、開いたときにだけ表示します";
        NotOpened { name: String } => Refused,
            "{name} is not a picture, video, audio, PDF or plain text file, so it can only be saved",
            "{name} は画像、動画、音声、PDF、テキストのどれでもないため、保存だけができます";
        NotPlayedInPublic => Refused,
            "video and audio play only in private topics and direct messages",
            "動画と音声を再生できるのは、非公開トピックとダイレクトメッセージの中だけです";
        NotPlayable => Refused,
            "kukuri does not play files of this format",
            "この形式のファイルは kukuri では再生できません";
        TooLargeToPlay { limit: String } => FileTooLarge,
            "the window plays files of up to {limit}",
            "ウィンドウで再生できるのは {limit} までのファイルです";
        NotAPicture { why: NoPicture } => NoPicture,
            "this picture cannot be shown: {why}",
            "この画像は表示できません: {why}",
            remedy = AttachmentRemedy::SaveAsJpeg;
        FileCeilingReached { ceiling: String } => DiskFull,
            "there is no room in the quota of {ceiling} for files, and kukuri cannot free any more",
            "このデバイスでファイルに使える容量は {ceiling} で、これ以上は空けられません",
            remedy = AttachmentRemedy::RaiseFileCeiling;
        DiskShareReached => DiskFull,
            "automatic downloads wait, because files would exceed the room that is left free on the disk",
            "ファイルの合計がディスクの空きを上回るため、自動ダウンロードを止めています";
        DiskNearlyFull { free: String, reserve: String } => DiskFull,
            "the disk has {free} free, and files must leave {reserve} for messages",
            "ディスクの空きは {free} で、そのうち {reserve} はメッセージのために残します",
            remedy = AttachmentRemedy::MakeRoomForFiles;
        DiskFullOfFiles => DiskFull,
            "the disk has no room for the file",
            "ディスクにファイルを置く空きがありません",
            remedy = AttachmentRemedy::MakeRoomForFiles;
        FileStoreFailed { cause: String } => Database,
            "the folder of files cannot be used: {cause}",
            "ファイルのフォルダーを使えません: {cause}";
        PhotoOnlyByAdmin => Refused,
            "only an admin can choose the photo of a topic",
            "トピックの写真を選べるのは管理者だけです";
        PhotoOfTalk => Refused,
            "a direct message shows the photo of the other person",
            "ダイレクトメッセージには相手の写真が表示されます";
        PathFromWindow => Refused,
            "the window may not name a file",
            "ウィンドウからはファイルの場所を指定できません";
    }
}

remedies! {
    /// A remedy that concerns a file of a post or an entry.
    AttachmentRemedy {
        FetchFile => "fetch it from the other members", "ほかのメンバーから取得してください";
        UnforgetFile => "allow it again first", "先にブロックを解除してください";
        SplitFile => "split it into smaller files", "小さいファイルに分けてください";
        WaitForFile =>
            "try again when it is fully written, or send a copy of it",
            "書き込みが終わってからやり直すか、コピーを送ってください";
        SaveAsJpeg => "save it as a smaller JPEG", "小さめの JPEG で保存し直してください";
        RaiseFileCeiling =>
            "forget files, or raise storage.files_bytes_max",
            "ファイルを破棄するか、storage.files_bytes_max を大きくしてください";
        MakeRoomForFiles =>
            "make room on the disk, or lower storage.disk_free_min",
            "ディスクに空きを作るか、storage.disk_free_min を小さくしてください";
    }
}

impl super::fields::Field for NoPicture {
    fn text(&self, language: Language) -> String {
        self.reason().get(language).to_owned()
    }
}

impl From<NoPicture> for Failure {
    fn from(why: NoPicture) -> Self {
        AttachmentProblem::NotAPicture { why }.into()
    }
}

impl From<FileError> for Failure {
    fn from(error: FileError) -> Self {
        match error {
            FileError::Missing => AttachmentProblem::StoredFileDamaged,
            FileError::DiskFull(_) => AttachmentProblem::DiskFullOfFiles,
            FileError::Changed => AttachmentProblem::FileStoreFailed {
                cause: error.to_string(),
            },
            FileError::Other(cause)
                if cause.downcast_ref().map(io::Error::kind)
                    == Some(io::ErrorKind::PermissionDenied) =>
            {
                let cause = cause.to_string();
                return Self::from(AttachmentProblem::FileStoreFailed { cause })
                    .remedy(FileRemedy::AllowProfileAccess);
            }
            FileError::Unreadable(cause) | FileError::Other(cause) => {
                AttachmentProblem::FileStoreFailed {
                    cause: cause.to_string(),
                }
            }
        }
        .into()
    }
}

//! The errors for a request that the page may not make, and those of tasks that only the desktop app has.
//!
//! The parent module explains the form of a row.

use super::MisplacedSecret;

problems! {
    /// A problem with a request of a front end, or with a task of the desktop.
    FrontEndProblem {
        MethodNotForWindow { method: String } => Refused,
            "the window may not call {method}",
            "ウィンドウからは {method} を呼び出せません";
        DevicesTopic => Refused,
            "kukuri itself uses this topic for your devices",
            "このトピックは、デバイスどうしの同期のために kukuri が使っています";
        InvalidInboxMarks { limit: usize } => Request,
            "name at most {limit} items of the inbox by their ids",
            "受信箱の項目は、ID で {limit} 件まで指定できます";

        ProfileNotOpen => Closed, "the profile is not open", "プロファイルが開かれていません";
        ProfileBegun => ProfileExists,
            "this profile is in use by its author; another one needs a profile of their own",
            "このプロファイルはすでに使われています。別の人には別のプロファイルが必要です";
        NodeOfOtherProgram => InUse,
            "another program runs the node of this profile",
            "このプロファイルのノードは別のプログラムが動かしています";
        SecretAsAuthorName { found: MisplacedSecret } => Usage,
            "this is {found}, not a name",
            "これは{found}で、名前ではありません";
        NoWebAddress => Refused, "this is not a web address", "これはウェブのアドレスではありません";
        TicketNotSaved { folder: String, cause: String } => Unexpected,
            "the invite cannot be saved in {folder}: {cause}",
            "招待を {folder} に保存できません: {cause}";
        DraftsFull { limit: usize } => Refused,
            "your drafts hold {limit} files; send or remove some first",
            "下書きのファイルが {limit} 件に達しました。先に送信するか、いくつか外してください";
        DraftFileGone => NotFound,
            "a file is no longer in the draft; add it again",
            "下書きに残っていないファイルがあります。もう一度追加してください";
        PasteTooLarge { limit: String } => Refused,
            "the pasted picture is larger than {limit}; save it, and add the file",
            "貼り付けた画像が {limit} を超えています。保存してから、ファイルとして追加してください";
        FileNotOpened { cause: String } => Unexpected,
            "no program opened the file: {cause}",
            "ファイルを開くプログラムを起動できません: {cause}";
    }
}

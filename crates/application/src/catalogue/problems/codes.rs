//! A general sentence for each public error code, in English and Japanese.
//!
//! It is shown for a failure that has no text of its own in the user's language, such as one from a node of another
//! version.

use crate::catalogue::{Words, failure::Code};

macro_rules! meanings {
    ($($code:ident => $en:literal, $ja:literal;)*) => {
        impl Code {
            /// What all failures of this code have in common.
            pub fn meaning(self) -> Words {
                match self {
                    $(Self::$code => Words::new($en, $ja),)*
                }
            }
        }
    };
}

meanings! {
    Usage => "the command was not used correctly", "コマンドの使い方が違います";
    Query => "these words cannot be searched for", "この言葉では検索できません";
    Ambiguous => "more than one topic or message matches", "複数のトピックかメッセージに当てはまります";
    Config => "the configuration has a mistake", "設定に誤りがあります";
    InUse => "another program uses this profile", "このプロファイルはほかのプロセスが使っています";
    Protocol => "the running node is of another version", "動いているノードのバージョンが違います";
    PortTaken => "the UDP port is taken", "UDP ポートがほかで使われています";
    Network => "the network cannot be used", "ネットワークが使えません";
    NoNode => "no node is running", "動いているノードがありません";
    Vault => "the keys cannot be used", "鍵を使えません";
    NoKeyring => "there is no keyring here", "ここではキーリングが使えません";
    VaultLocked => "the vault is locked", "鍵の保管場所がロックされています";
    VaultRefused => "the keyring refused", "キーリングが要求を拒否しました";
    VaultSlow => "the keyring does not answer", "キーリングが応答しません";
    VaultUnreachable => "the keyring cannot be reached", "キーリングに接続できません";
    VaultDamaged => "the file with the keys is damaged", "鍵のファイルが壊れています";
    NotAKey => "the keyring holds something that is no key", "キーリングの項目が鍵ではありません";
    MissingPassphrase => "a passphrase is needed", "パスフレーズが必要です";
    WrongPassphrase => "the passphrase is wrong", "パスフレーズが違います";
    KeysMissing => "the keys of this profile are gone", "このプロファイルの鍵が見つかりません";
    ProfileDamaged => "a file of the profile is damaged", "プロファイルのファイルが壊れています";
    Signing => "the message could not be signed", "メッセージに署名できません";
    Database => "the database or the disk failed", "データベースかディスクで問題が起きました";
    DiskFull => "the disk is full", "ディスクに空きがありません";
    ReadOnly => "the folder cannot be written", "ファイルかフォルダーに書き込めません";
    Corrupt => "the file is damaged", "データベースが壊れています";
    CutShort => "the end of the file is missing", "ファイルの終わりが欠けています";
    NewerSchema => "a newer version made the file", "データベースは新しいバージョンで作られています";
    NotJoined => "you are not in this topic", "このトピックには参加していません";
    NoEvent => "that message is not here", "そのメッセージはここにありません";
    FileNotHere => "the file is not here", "そのファイルはここにありません";
    FileTooLarge => "the file is too large", "ファイルが大きすぎます";
    NoPicture => "the file cannot be shown as a picture", "画像として表示できません";
    NoEntry => "the key holds nothing here", "そのキーには値がありません";
    NotFound => "not found", "見つかりません";
    NoIdentity => "this profile has no keys yet", "このプロファイルにはまだ鍵がありません";
    Empty => "it is empty", "中身が空です";
    TooLong => "it is too long", "長すぎます";
    Conflict => "the key was written meanwhile", "キーの値が予想と違います";
    Untrusted => "a key was written by somebody whom you do not trust", "信頼していない人が書き込んだキーがあります";
    NotYours => "only its author may do that", "ほかの人のメッセージは削除できません";
    Profile => "the name or the description cannot be used", "名前か自己紹介に使えないところがあります";
    Ticket => "the invite or code cannot be used", "招待やコードを使えません";
    NotPrivate => "the topic is public", "公開トピックではできません";
    Refused => "that is not allowed", "許可されていません";
    LinesRefused => "some lines were not sent", "送信できなかった行があります";
    NotConfirmed => "it was not confirmed", "確認されませんでした";
    StoreOccupied => "the store holds other keys", "移す先に別の鍵があります";
    ProfileExists => "this profile already exists", "このプロファイルはもうあります";
    Busy => "the node is busy", "ノードへの接続が多すぎます";
    Closed => "the node has stopped", "ノードが止まりました";
    Request => "the node did not understand the request", "ノードへの要求が正しくありません";
    Unexpected => "something unexpected happened", "予期しない問題が起きました";
    Interrupted => "interrupted", "中断されました";
    OutputGone => "nobody reads the output", "出力を読む相手がいません";
}

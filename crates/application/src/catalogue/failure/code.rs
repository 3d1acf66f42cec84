//! The public error codes, and the exit code of each.
//!
//! Scripts rely on these words and numbers, so none may ever change. `docs/reference/errors.md` explains them.

use std::process::ExitCode;

use serde::{Deserialize, Serialize};

use crate::catalogue::Words;

/// The exit codes; they are fixed, because scripts use them.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Exit {
    /// The reader of the output has gone, which is no error.
    OutputGone = 0,
    /// Nothing else fits.
    Unexpected = 1,
    /// Wrong usage.
    Usage = 2,
    /// Wrong configuration.
    Config = 3,
    /// Another process has the profile.
    InUse = 4,
    /// A network problem, such as a port that is taken or no member that answers.
    Network = 5,
    /// Keyring or vault.
    Vault = 6,
    /// Database or disk.
    Disk = 7,
    /// There is no such thing.
    NotFound = 8,
    /// Not allowed.
    Refused = 9,
    /// By Ctrl-C or a signal.
    Interrupted = 130,
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        ExitCode::from(exit as u8)
    }
}

macro_rules! codes {
    ($($(#[$doc:meta])* $name:ident = $word:literal => $exit:ident, $en:literal, $ja:literal;)*) => {
        /// The kind of a failure, as a fixed word for programs.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize, Deserialize)]
        #[serde(from = "String", into = "&'static str")]
        pub enum Code {
            $($(#[$doc])* $name,)*
        }

        impl Code {
            /// Every kind.
            pub const ALL: &[Code] = &[$(Code::$name),*];

            /// The word in JSON and on the control socket.
            pub fn as_str(self) -> &'static str {
                match self {
                    $(Code::$name => $word,)*
                }
            }

            /// The exit code of a command that fails with this code.
            pub fn exit(self) -> Exit {
                match self {
                    $(Code::$name => Exit::$exit,)*
                }
            }

            /// What all failures of this code have in common. It is shown for a failure that has no text of its own
            /// in the user's language, such as one from a node of another version.
            pub fn meaning(self) -> Words {
                match self {
                    $(Code::$name => Words::new($en, $ja),)*
                }
            }
        }
    };
}

codes! {
    /// Wrong usage: an argument names nothing, or is missing.
    Usage = "usage" => Usage, "the command was not used correctly", "コマンドの使い方が違います";
    /// There is nothing to search for.
    Query = "query" => Usage, "these words cannot be searched for", "この言葉では検索できません";
    /// More than one topic or post matches.
    Ambiguous = "ambiguous" => Usage,
        "more than one topic or message matches", "複数のトピックかメッセージに当てはまります";
    /// Wrong configuration.
    Config = "config" => Config, "the configuration has a mistake", "設定に誤りがあります";
    /// Another process has the profile.
    InUse = "in_use" => InUse, "another program uses this profile", "このプロファイルはほかのプロセスが使っています";
    /// The other end of the control socket has another major version, or is not kukuri.
    Protocol = "protocol" => InUse, "the running node is of another version", "動いているノードのバージョンが違います";
    /// The UDP port is taken.
    PortTaken = "port_taken" => Network, "the UDP port is taken", "UDP ポートがほかで使われています";
    /// The network cannot be used, or nobody answered.
    Network = "network" => Network, "the network cannot be used", "ネットワークが使えません";
    /// It needs a running node.
    NoNode = "no_node" => Network, "no node is running", "動いているノードがありません";
    /// The keys cannot be used.
    Vault = "vault" => Vault, "the keys cannot be used", "鍵を使えません";
    /// There is no keyring here.
    NoKeyring = "no_keyring" => Vault, "there is no keyring here", "ここではキーリングが使えません";
    /// The vault is locked.
    VaultLocked = "vault_locked" => Vault, "the vault is locked", "鍵の保管場所がロックされています";
    /// The keyring refuses to work.
    VaultRefused = "vault_refused" => Vault, "the keyring refused", "キーリングが要求を拒否しました";
    /// The keyring does not answer.
    VaultSlow = "vault_slow" => Vault, "the keyring does not answer", "キーリングが応答しません";
    /// The keyring cannot be reached.
    VaultUnreachable = "vault_unreachable" => Vault, "the keyring cannot be reached", "キーリングに接続できません";
    /// The encrypted file that holds the keys is damaged.
    VaultDamaged = "vault_damaged" => Vault, "the file with the keys is damaged", "鍵のファイルが壊れています";
    /// An entry of the keyring does not hold a valid key.
    NotAKey = "not_a_key" => Vault, "the keyring holds something that is no key", "キーリングの項目が鍵ではありません";
    /// A passphrase is needed, and there is nobody to ask.
    MissingPassphrase = "missing_passphrase" => Vault, "a passphrase is needed", "パスフレーズが必要です";
    /// The passphrase does not open it.
    WrongPassphrase = "wrong_passphrase" => Vault, "the passphrase is wrong", "パスフレーズが違います";
    /// The profile has been used before, but its keys are gone.
    KeysMissing = "keys_missing" => Vault, "the keys of this profile are gone", "このプロファイルの鍵が見つかりません";
    /// The record of the profile is damaged.
    ProfileDamaged = "profile_damaged" => Vault,
        "a file of the profile is damaged", "プロファイルのファイルが壊れています";
    /// The signing key could not be used.
    Signing = "signing" => Vault, "the message could not be signed", "メッセージに署名できません";
    /// The database or the disk failed.
    Database = "database" => Disk, "the database or the disk failed", "データベースかディスクで問題が起きました";
    /// The disk is full.
    DiskFull = "disk_full" => Disk, "the disk is full", "ディスクに空きがありません";
    /// The database cannot be written.
    ReadOnly = "read_only" => Disk, "the folder cannot be written", "ファイルかフォルダーに書き込めません";
    /// The database is damaged, or is not a database of kukuri.
    Corrupt = "corrupt" => Disk, "the file is damaged", "データベースが壊れています";
    /// The end of a file is missing.
    CutShort = "cut_short" => Disk, "the end of the file is missing", "ファイルの終わりが欠けています";
    /// A newer version made the database.
    NewerSchema = "newer_schema" => Disk,
        "a newer version made the file", "データベースは新しいバージョンで作られています";
    /// The topic is not joined.
    NotJoined = "not_joined" => NotFound, "you are not in this topic", "このトピックには参加していません";
    /// There is no such event.
    NoEvent = "no_event" => NotFound, "that message is not here", "そのメッセージはここにありません";
    /// The key of the key-value store has no value.
    NoEntry = "no_entry" => NotFound, "the key holds nothing here", "そのキーには値がありません";
    /// There is no such thing.
    NotFound = "not_found" => NotFound, "not found", "見つかりません";
    /// The profile has no keys yet.
    NoIdentity = "no_identity" => NotFound, "this profile has no keys yet", "このプロファイルにはまだ鍵がありません";
    /// The file is not on this device, or not all of it.
    FileNotHere = "file_not_here" => NotFound, "the file is not here", "そのファイルはここにありません";
    /// The file is larger than 4 GiB.
    FileTooLarge = "file_too_large" => Refused, "the file is too large", "ファイルが大きすぎます";
    /// The file cannot be shown as a picture.
    NoPicture = "no_picture" => Refused, "the file cannot be shown as a picture", "画像として表示できません";
    /// A message, a key or a file is empty.
    Empty = "empty" => Refused, "it is empty", "中身が空です";
    /// A message, a key or a value is too long.
    TooLong = "too_long" => Refused, "it is too long", "長すぎます";
    /// The key's current write is not the expected one.
    Conflict = "conflict" => Refused, "the key was written meanwhile", "キーの値が予想と違います";
    /// A key's current write is not by a person whom the reader trusts.
    Untrusted = "untrusted" => Refused,
        "a key was written by somebody whom you do not trust", "信頼していない人が書き込んだキーがあります";
    /// Only the author of the event may change it.
    NotYours = "not_yours" => Refused, "only its author may do that", "ほかの人のメッセージは削除できません";
    /// An author's name or description is not valid.
    Profile = "profile" => Refused,
        "the name or the description cannot be used", "名前か自己紹介に使えないところがあります";
    /// The text is not an invite or a code, or it is no longer valid.
    Ticket = "ticket" => Refused, "the invite or code cannot be used", "招待やコードを使えません";
    /// Only private topics have members, invites and a membership log.
    NotPrivate = "not_private" => Refused, "the topic is public", "公開トピックではできません";
    /// The topic's rules do not allow it.
    Refused = "refused" => Refused, "that is not allowed", "許可されていません";
    /// Some lines from a pipe could not be sent.
    LinesRefused = "lines_refused" => Refused, "some lines were not sent", "送信できなかった行があります";
    /// The action needs the user's confirmation, which was not given.
    NotConfirmed = "not_confirmed" => Refused, "it was not confirmed", "確認されませんでした";
    /// The keyring or file to which keys were to be moved already holds other keys.
    StoreOccupied = "store_occupied" => Refused, "the store holds other keys", "移す先に別の鍵があります";
    /// A profile already exists where a backup was to be restored.
    ProfileExists = "profile_exists" => Refused, "this profile already exists", "このプロファイルはもうあります";
    /// Too many clients.
    Busy = "busy" => Refused, "the node is busy", "ノードへの接続が多すぎます";
    /// The node is stopping, or the connection to it was lost.
    Closed = "closed" => Unexpected, "the node has stopped", "ノードが止まりました";
    /// The request is not of the form that was expected.
    Request = "request" => Unexpected, "the node did not understand the request", "ノードへの要求が正しくありません";
    /// Any other failure, and any code of a newer version.
    Unexpected = "unexpected" => Unexpected, "something unexpected happened", "予期しない問題が起きました";
    /// The process was asked to end.
    Interrupted = "interrupted" => Interrupted, "interrupted", "中断されました";
    /// Nobody reads the output any more.
    OutputGone = "output_gone" => OutputGone, "nobody reads the output", "出力を読む相手がいません";
}

impl From<String> for Code {
    fn from(word: String) -> Self {
        let known = Code::ALL.iter().find(|code| code.as_str() == word);
        known.copied().unwrap_or(Code::Unexpected)
    }
}

impl From<Code> for &'static str {
    fn from(code: Code) -> Self {
        code.as_str()
    }
}

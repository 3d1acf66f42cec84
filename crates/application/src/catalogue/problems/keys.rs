//! The errors of a profile's keys and of the vault that holds them, a keyring or an encrypted file, with their
//! remedies.
//!
//! The parent module explains the form of a row.

use super::{FileRemedy, Remedy};
use crate::ports::KeyStore;

/// The settings that keep the keys in an encrypted file.
const FILE_SETTINGS: &str = "set KUKURI_KEYRING__STORE=file and \
     KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file, a file with a passphrase that only you can \
     read (in config.toml: keyring.store and keyring.passphrase_file)";
const FILE_SETTINGS_JA: &str = "KUKURI_KEYRING__STORE=file と \
     KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file を設定してください。ファイルには自分だけが\
     読めるようにパスフレーズを書きます（config.toml では keyring.store と keyring.passphrase_file）";

problems! {
    /// A problem with the keys of a profile.
    KeyProblem {
        NoIdentity { profile: String } => NoIdentity,
            "profile \"{profile}\" has no account yet",
            "プロファイル「{profile}」にはまだアカウントがありません",
            remedy = KeyRemedy::MakeIdentity;
        KeysMissing { secret: String } => KeysMissing,
            "the vault has no secret '{secret}', but this profile was used before, so a new one is not made",
            "鍵 '{secret}' が見つかりません。使用済みのプロファイルなので、新しい鍵は作りません",
            remedy = KeyRemedy::RestoreVault;
        InvalidKey { cause: String } => Vault, "{cause}", "鍵を使えません: {cause}";
        NoRandomBytes => Unexpected,
            "the operating system gives no random bytes",
            "OS から乱数を取得できません";

        PassphraseNeeded => MissingPassphrase,
            "a passphrase is needed to open your keys",
            "パスフレーズが必要です",
            remedy = KeyRemedy::SetPassphraseFile,
            note = (
                "a passphrase protects the keys of this profile, and kukuri has no terminal to ask for it",
                "このプロファイルの鍵はパスフレーズで暗号化されていますが、入力を求めるターミナルがありません"
            );
        WrongPassphrase => WrongPassphrase,
            "the passphrase is wrong",
            "パスフレーズが違います",
            remedy = KeyRemedy::RetypePassphrase,
            note = ("kukuri has not changed your keys", "鍵は変更していません");
        PaddedPassphrase => WrongPassphrase, "the passphrase is wrong", "パスフレーズが違います";
        PassphraseUnreadable => VaultLocked,
            "kukuri could not read the passphrase",
            "パスフレーズを読み込めませんでした",
            remedy = KeyRemedy::CheckGivenPassphraseFile;
        VaultLocked => VaultLocked,
            "the vault is locked",
            "鍵の保管場所がロックされています",
            remedy = KeyRemedy::CheckPassphraseFile;
        VaultDamaged { cause: String } => VaultDamaged,
            "the vault is damaged: {cause}",
            "鍵のファイルが壊れています: {cause}",
            remedy = KeyRemedy::RestoreVaultFile,
            note = ("kukuri has not changed the file", "ファイルは変更していません");
        VaultInaccessible => Vault,
            "the vault cannot be read or written",
            "鍵の保管場所を読み書きできません",
            remedy = FileRemedy::AllowFolderAccess;
        VaultEntryExists => Vault,
            "the vault has an item of this name already",
            "鍵の保管場所に同じ名前の項目がすでにあります";
        VaultEntryChanged => Vault,
            "the item in the vault has changed meanwhile",
            "鍵の保管場所の項目が途中で変更されました";
        VaultFailed { cause: String } => Vault, "{cause}", "鍵の保管場所を使えません: {cause}";

        NoKeyring => NoKeyring,
            "no keyring is available here",
            "ここではキーリングが使えません",
            remedy = KeyRemedy::StartKeyring;
        NoKeyringForNewProfile => NoKeyring,
            "no keyring is available here",
            "ここではキーリングが使えません",
            remedy = KeyRemedy::KeepKeysInFile,
            note = (
                "a new profile does not need one, because an encrypted file can hold its keys",
                "新しいプロファイルの鍵は暗号化したファイルにも保管できるので、キーリングは必須ではありません"
            );
        KeyringLocked => VaultLocked,
            "the keyring is locked",
            "キーリングがロックされています",
            remedy = KeyRemedy::UnlockKeyring,
            note = ("nothing was changed in it", "キーリングの中身は変更していません");
        KeyringRefused => VaultRefused,
            "the keyring refuses to work",
            "キーリングが要求を拒否しました",
            remedy = KeyRemedy::InspectKeyring,
            note = ("kukuri has not changed the keys in it", "キーリングの鍵は変更していません");
        KeyringSlow { waited_s: u64 } => VaultSlow,
            "the keyring has not answered for {waited_s} s",
            "キーリングが {waited_s} 秒間応答していません",
            remedy = KeyRemedy::AnswerKeyring,
            note = ("kukuri has not changed the keys in it", "キーリングの鍵は変更していません");
        KeyringUnreachable => VaultUnreachable,
            "the keyring could not be reached",
            "キーリングに接続できません",
            remedy = KeyRemedy::TryAgain,
            note = ("kukuri has not changed the keys in it", "キーリングの鍵は変更していません");
        NotAKey { entry: String, cause: String } => NotAKey,
            "the keyring's item '{entry}' is not a key: {cause}",
            "キーリングの項目 '{entry}' は鍵ではありません: {cause}",
            remedy = KeyRemedy::RepairKeyringEntry,
            note = ("kukuri has not changed it", "この項目は変更していません");

        NothingToMove { store: KeyStore, secret: String } => Vault,
            "the store '{store}' has no secret '{secret}', so there is nothing to move",
            "保管場所 '{store}' に鍵 '{secret}' がないため、移すものがありません";
        StoreOccupied { store: KeyStore, secret: String } => StoreOccupied,
            "the store '{store}' holds another secret '{secret}' already",
            "保管場所 '{store}' には別の鍵 '{secret}' がすでにあります",
            remedy = KeyRemedy::MoveOtherKeysAway,
            note = (
                "kukuri changed nothing there, and moved no key",
                "移す先は変更しておらず、鍵も移していません"
            );
        KeyNotKept { store: KeyStore, secret: String } => Vault,
            "the store '{store}' does not give back the secret '{secret}' that was put into it",
            "保管場所 '{store}' に入れた鍵 '{secret}' を読み出せません";
        StoreNotRecorded => Vault,
            "the new store could not be recorded in the profile",
            "新しい保管場所をプロファイルに記録できませんでした";
        KeysLeftOver { store: KeyStore } => Vault,
            "the store '{store}' may still hold a copy of the secrets",
            "保管場所 '{store}' に鍵のコピーが残っているかもしれません";

        WeakPassphrase { chars_min: usize } => Usage,
            "the passphrase has fewer than {chars_min} characters",
            "パスフレーズは {chars_min} 文字以上にしてください";
        UnusablePassphrase { cause: String } => Usage,
            "{cause}",
            "このパスフレーズは使えません: {cause}";
        NoSecretKey => Usage,
            "this is not a secret key: expected nsec1..., ncryptsec1... or 64 hex digits",
            "これは秘密鍵ではありません。nsec1...、ncryptsec1...、または 64 桁の 16 進数が必要です";
        PublicKey => Usage,
            "this is a public key; a profile needs the secret one (nsec1... or ncryptsec1...)",
            "これは公開鍵です。秘密鍵は nsec か ncryptsec で始まります";
        DamagedSecretKey => Usage,
            "this looks like a secret key, but a letter is wrong or missing",
            "秘密鍵のようですが、文字が違うか欠けています";
        CostlySecretKey => Usage,
            "this encrypted key asks for more memory than 1 GB to open it",
            "この暗号化した鍵を開くには 1 GB を超えるメモリが必要です";
        KeyPassphraseNeeded => MissingPassphrase,
            "the encrypted key needs its passphrase",
            "暗号化した鍵にはパスフレーズが必要です";
        WrongTypedPassphrase => WrongPassphrase, "the passphrase is wrong", "パスフレーズが違います";
    }
}

remedies! {
    /// A remedy that concerns keys.
    KeyRemedy {
        TryAgain => "try again", "もう一度試してください";
        MakeIdentity =>
            "join a public topic to create an account, or import your own key",
            "公開トピックに参加してアカウントを作るか、お持ちの鍵を取り込んでください";
        RestoreVault =>
            "put the profile's 'vault' file back beside its database",
            "プロファイルの 'vault' ファイルをデータベースの隣に戻してください";
        RestoreVaultFile =>
            "put a backup of the file 'vault' in its place",
            "ファイル 'vault' をバックアップから戻してください";
        SetPassphraseFile =>
            "put the passphrase into a file that only you can read, and set KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file (or keyring.passphrase_file in config.toml)",
            "自分だけが読めるファイルにパスフレーズを書き、KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file を設定してください（config.toml では keyring.passphrase_file）";
        GivePassphraseFile =>
            "put it into a file that only you can read",
            "自分だけが読めるファイルに書いてください";
        RetypePassphrase =>
            "try again, or check your passphrase file (keyring.passphrase_file)",
            "もう一度試すか、パスフレーズのファイル（keyring.passphrase_file）を確かめてください";
        TrimPassphrase { file: String } =>
            "the first line of {file} begins or ends with blanks, which count as part of the passphrase: remove them",
            "{file} の最初の行の先頭か末尾に空白があります。空白もパスフレーズの一部になるので、取り除いてください";
        CheckPassphraseFile =>
            "check that the file in keyring.passphrase_file exists, and that only you can read it",
            "keyring.passphrase_file のファイルがあり、自分だけが読めることを確かめてください";
        CheckGivenPassphraseFile =>
            "check that its file exists, and that only you can read it",
            "パスフレーズのファイルがあり、自分だけが読めることを確かめてください";
        LogInToKeyring =>
            "log in to the desktop whose keyring has these keys, as the same user",
            "鍵のあるキーリングのデスクトップに、同じユーザーでログインしてください";
        StartKeyring =>
            "start your desktop's keyring and try again; if it is running, check DBUS_SESSION_BUS_ADDRESS",
            "デスクトップのキーリングを起動して、もう一度試してください。すでに動いている場合は、DBUS_SESSION_BUS_ADDRESS を確かめてください";
        UnlockKeyring =>
            "log in to the desktop, or unlock the keyring in your password manager, and try again",
            "デスクトップにログインするか、パスワード管理アプリでキーリングのロックを解除して、もう一度試してください";
        InspectKeyring =>
            "look into the keyring's own program (for example Passwords and Keys), and try again",
            "キーリングのプログラム（「パスワードと鍵」など）を確かめて、もう一度試してください";
        AnswerKeyring =>
            "look for a window of the keyring that waits for you, or restart the keyring, and try again",
            "入力を待っているキーリングのウィンドウがないか探すか、キーリングを再起動して、もう一度試してください";
        RepairKeyringEntry =>
            "open the keyring's own program, look at the item of the service 'kukuri', and put back the right one or remove it",
            "キーリングのプログラムでサービス 'kukuri' の項目を開き、正しいものに戻すか削除してください";
        KeepKeysInFile =>
            "accept the encrypted key file that the first start in a terminal offers, or {FILE_SETTINGS}",
            "ターミナルで初めて起動するときに、鍵をファイルに保管するかを尋ねるので、同意してください。または、{FILE_SETTINGS_JA}";
        RepairOrAvoidKeyring { repair: Box<Remedy> } =>
            "{repair}; or to do without the keyring, {FILE_SETTINGS}",
            "{repair}。キーリングを使わないなら、{FILE_SETTINGS_JA}";
        MoveOtherKeysAway =>
            "this may be the only copy of another account: move it away before you try again",
            "別のアカウントの唯一の鍵かもしれません。別の場所に移してから、もう一度試してください";
        MoveKeys { store: KeyStore } =>
            "remove the setting, or move the keys", "設定を削除するか、鍵を移してください";
    }
}

//! The person at the terminal: decides, types passphrases, and reads what the program waits for.
//!
//! Must never take a passphrase from an argument or a variable, which other programs can read, and
//! never ask where nobody can answer.

use std::{path::Path, sync::OnceLock};

use async_trait::async_trait;
use kukuri_application::keys::PASSPHRASE_CHARS_MIN;
use kukuri_node::{Failure, home::in_home_folder};
use kukuri_terminal::{
    asking::{ask, has_terminal, is_yes, read_hidden},
    console::{Console, aside},
    language::{chosen, pick, say},
};
use kukuri_wiring::{Ask, PassphraseSource, Person, Reason, secret_file};

/// The terminal of this process, if it has one.
#[derive(Debug)]
pub struct Terminal;

#[async_trait]
impl Person for Terminal {
    async fn keeps_keys_in_file(&self, file: &Path) -> Result<Option<bool>, Failure> {
        if !has_terminal() {
            return Ok(None);
        }
        let question = say!(
            "No keyring is available here, so there is no safe place for the keys of this profile yet.\n\
             kukuri can keep them in {file}, encrypted with a passphrase that you choose.\n\
             Keep the keys in that file? [y/N] ",
            "ここではキーリングが使えないため、このプロファイルの鍵を安全に置く場所がまだありません。\n\
             {file} に、あなたが決めるパスフレーズで暗号化して保管できます。\n\
             このファイルに鍵を保管しますか？ [y/N] ",
            file = file.display()
        );
        Ok(Some(is_yes(&ask(question).await?)))
    }

    fn passphrase(&self, vault: &Path, reason: Reason) -> PassphraseSource {
        passphrase_at_prompt(vault, reason)
    }

    fn waits_for_keyring(&self) {
        aside(&say!(
            "waiting for the keyring; it may be asking for its password in a window of its own",
            "キーリングを待っています。別のウィンドウでパスワードを尋ねているかもしれません"
        ));
    }

    fn waits_for_process(&self, holder: &str) {
        aside(&say!(
            "waiting for {holder}, which uses this profile for a moment",
            "このプロファイルを使っている {holder} が終わるのを待っています",
            holder = holder
        ));
    }
}

/// This file, standard input for `-`, or the terminal, if there is one. Warns of a file that other users can read.
pub fn passphrase_from(
    console: Console,
    file: Option<&Path>,
    vault: &Path,
    reason: Reason,
) -> PassphraseSource {
    let is_input = file == Some(Path::new("-"));
    if is_input && !has_terminal() {
        return PassphraseSource::StandardInput(OnceLock::new());
    }
    let Some(file) = file.filter(|_| !is_input).map(in_home_folder) else {
        return passphrase_at_prompt(vault, reason);
    };
    if let Some(finding) = secret_file::find_exposure(&file) {
        console.warn(&chosen(finding.words()));
    }
    PassphraseSource::File(file)
}

fn passphrase_at_prompt(vault: &Path, reason: Reason) -> PassphraseSource {
    if !has_terminal() {
        return PassphraseSource::Nobody;
    }
    let vault = vault.display().to_string();
    PassphraseSource::Prompt(Box::new(move |ask| {
        let mut secret = read_hidden(&prompt(ask, &vault, reason))?;
        Ok(std::mem::take(&mut *secret))
    }))
}

/// Each prompt names what its passphrase protects, because one command may ask for two different ones.
fn prompt(ask: Ask, vault: &str, reason: Reason) -> String {
    let subject = match reason {
        Reason::NewProfile | Reason::Move => pick("the key file", "鍵のファイル"),
        Reason::Export => pick("the exported key", "書き出した鍵"),
        Reason::OwnerKey => pick("the owner key", "所有者の鍵"),
        Reason::Backup => pick("the backup", "バックアップ"),
    };
    match ask {
        Ask::Open { attempt: 1 } => say!(
            "passphrase for {subject}: ",
            "{subject}のパスフレーズ: ",
            subject = subject
        ),
        Ask::Open { .. } => say!(
            "wrong passphrase for {subject}, try again: ",
            "{subject}のパスフレーズが違います。もう一度: ",
            subject = subject
        ),
        Ask::Choose { attempt: 1 } => {
            let what = match reason {
                // The keys may be new, or come from a backup or an import.
                Reason::NewProfile => say!(
                    "kukuri will keep the keys of this profile in {vault}, encrypted with a passphrase that you\n\
                     choose. Without it nobody can open them, not even you.",
                    "このプロファイルの鍵を、あなたが決めるパスフレーズで暗号化して {vault} に保管します。\n\
                     パスフレーズがなければ、あなたを含め誰も開けません。",
                    vault = vault
                ),
                Reason::Move => say!(
                    "kukuri moves the keys of this profile to {vault}, encrypted with a passphrase that you\n\
                     choose. Without it nobody can open them, not even you.",
                    "このプロファイルの鍵を、あなたが決めるパスフレーズで暗号化して {vault} に移します。\n\
                     パスフレーズがなければ、あなたを含め誰も開けません。",
                    vault = vault
                ),
                Reason::Export | Reason::OwnerKey => say!(
                    "kukuri encrypts the key with a passphrase that you choose, of at least {n} characters. Without\n\
                     it nobody can open the key, not even you.",
                    "kukuri は鍵を、あなたが決める {n} 文字以上のパスフレーズで暗号化します。パスフレーズがなければ、\n\
                     あなたを含め誰も開けません。",
                    n = PASSPHRASE_CHARS_MIN
                ),
                Reason::Backup => say!(
                    "kukuri encrypts the backup with a passphrase that you choose, of at least {n} characters. Write it\n\
                     down and keep it apart from the backup: without it nobody can open the file, not even you.",
                    "kukuri はバックアップを、あなたが決める {n} 文字以上のパスフレーズで暗号化します。書き留めて、バックアップとは\n\
                     別の場所に置いてください。これがないと、あなた自身を含め、誰もファイルを開けません。",
                    n = PASSPHRASE_CHARS_MIN
                ),
            };
            format!(
                "{what}\n{}",
                say!(
                    "new passphrase for {subject}: ",
                    "{subject}の新しいパスフレーズ: ",
                    subject = subject
                )
            )
        }
        Ask::Choose { .. } => say!(
            "empty, or not the same twice; new passphrase for {subject}: ",
            "空か、二回の入力が一致しません。{subject}の新しいパスフレーズ: ",
            subject = subject
        ),
        Ask::Repeat => say!(
            "repeat the passphrase for {subject}: ",
            "{subject}のパスフレーズをもう一度: ",
            subject = subject
        ),
    }
}

#[cfg(test)]
mod tests {
    use kukuri_terminal::language::{in_english, in_japanese};

    use super::*;

    #[test]
    fn a_file_is_read_and_nobody_asked() {
        let console = Console::of_process(false);
        let source = passphrase_from(
            console,
            Some(Path::new("x")),
            Path::new("v"),
            Reason::NewProfile,
        );
        assert!(matches!(source, PassphraseSource::File(file) if file == Path::new("x")));
    }

    #[test]
    fn each_prompt_says_which_passphrase_it_asks_for() {
        for (reason, english, japanese) in [
            (Reason::NewProfile, "for the key file", "鍵のファイルの"),
            (Reason::Move, "for the key file", "鍵のファイルの"),
            (Reason::Export, "for the exported key", "書き出した鍵の"),
            (Reason::OwnerKey, "for the owner key", "所有者の鍵の"),
            (Reason::Backup, "for the backup", "バックアップの"),
        ] {
            for ask in [
                Ask::Open { attempt: 1 },
                Ask::Open { attempt: 2 },
                Ask::Choose { attempt: 1 },
                Ask::Choose { attempt: 2 },
                Ask::Repeat,
            ] {
                let asked = in_english(|| prompt(ask, "", reason));
                assert!(asked.contains(english), "{asked}");
                let asked = in_japanese(|| prompt(ask, "", reason));
                assert!(asked.contains(japanese), "{asked}");
            }
        }
    }

    #[test]
    fn the_first_question_says_what_happens() {
        assert!(
            prompt(
                Ask::Choose { attempt: 1 },
                "/home/mika/vault",
                Reason::NewProfile
            )
            .contains("/home/mika/vault")
        );
        assert!(prompt(Ask::Open { attempt: 2 }, "", Reason::Export).contains("try again"));
    }
}

//! `kukuri identity import`: another key becomes the author of the profile.
//!
//! Must never replace an identity unless somebody has confirmed it: without a copy it is gone.

use std::io::{self, Read as _};

use kukuri_application::{
    catalogue::{Problem, problems::KeyProblem},
    keys::Imported,
    ports::{SecretBytes, VaultError},
};
use kukuri_domain::{AuthorId, encoding::text_of, words};
use kukuri_node::{Code, Failure};
use kukuri_terminal::{asking, console::Console, failure::nothing_changed, input, language::say};
use kukuri_wiring::{
    PassphraseSource, Reason,
    author_key::{self, Import, KeyTextError, SealedKey, WrittenKey},
    keys,
};
use serde_json::json;
use zeroize::Zeroizing;

use super::{blocking, hold, is_confirmed};
use crate::{
    access::place_of,
    args::{ImportArgs, ProfileArgs},
    person,
};

/// Most that is read from standard input; a key has some 160 bytes.
const INPUT_BYTES_MAX: u64 = 4_096;

pub(super) async fn run(
    args: &ProfileArgs,
    options: &ImportArgs,
    console: Console,
) -> Result<(), Failure> {
    let secret = read_key(options, console).await?;
    let author = author_key::author_of(&secret)?;

    let place = place_of(args)?;
    let _lock = hold(args, &place).await?;
    let has_sealed_file = keys::has_sealed_file(&place);
    let import = Import::begin(place).await?;
    if import.before() != Some(author) {
        confirm(options, import.before(), has_sealed_file).await?;
    }
    let imported = import.finish(secret).await?;

    let npub = author.npub();
    if console.is_json {
        return console.json(&json!({
            "pubkey": author,
            "npub": npub,
            "replaced": imported == Imported::Replaced,
        }));
    }
    if imported != Imported::Same {
        console.remark(&say!(
            "Your name in kukuri is a Nostr profile, signed with this key. It is marked as protected (NIP-70),\n\
             so Nostr relays should refuse it from others. At a relay that ignores the mark, it can replace\n\
             your profile there. Anybody can copy your public messages to relays.",
            "kukuri での名前は、この鍵で署名した Nostr のプロフィールです。保護の印（NIP-70）が付くので、\n\
             ほかの人が Nostr リレーに送っても通常は拒否されます。印を無視するリレーでは、そこにあるあなたの\n\
             プロフィールが置き換わることがあります。公開のメッセージは、誰でもリレーに転載できます。"
        ));
    }
    console.text(&match imported {
        Imported::Created => say!("you are {npub}", "あなたは {npub} です", npub = npub),
        Imported::Replaced => say!(
            "you are {npub} now",
            "あなたは {npub} になりました",
            npub = npub
        ),
        Imported::Same => say!(
            "you are {npub} already; nothing was changed",
            "あなたはすでに {npub} です。何も変更していません",
            npub = npub
        ),
    })
}

/// Asks before an identity goes. `before` is who it was, as far as that is known without the
/// vault; a profile of an earlier version has a sealed file.
async fn confirm(
    options: &ImportArgs,
    before: Option<AuthorId>,
    has_sealed_file: bool,
) -> Result<(), Failure> {
    let is_new = before.is_none() && !has_sealed_file;
    if is_new || options.yes {
        return Ok(());
    }
    let npub = before.map(|author| author.npub());
    if options.from.is_some() || !asking::has_terminal() {
        let current = match &npub {
            Some(npub) => say!(
                "this profile is {npub}",
                "このプロファイルのアカウントは {npub} です",
                npub = npub
            ),
            None => say!(
                "this profile is somebody already",
                "このプロファイルにはすでにアカウントがあります"
            ),
        };
        return Err(not_confirmed().detail(current).hint(
            "make a copy first (kukuri identity export), then add --yes",
            "先に写しを作り（kukuri identity export）、それから --yes を付けてください",
        ));
    }
    let question = say!(
        "This profile is {who}.\n\
         The import replaces this key. Without a copy (kukuri identity export), nobody can write\n\
         with it any more.",
        "このプロファイルは {who} です。\n取り込むと、写し（kukuri identity export）がない限り、\n\
         今の鍵では誰も書き込めなくなります。",
        who = npub.unwrap_or_else(|| say!("somebody already", "すでに別の人のもの"))
    );
    if is_confirmed(question).await? {
        Ok(())
    } else {
        Err(not_confirmed())
    }
}

fn not_confirmed() -> Failure {
    let message = words!(
        "replacing the account was not confirmed",
        "確認が取れなかったため、アカウントは置き換えていません"
    );
    Failure::new(Code::NotConfirmed, message).detail(nothing_changed())
}

/// The key in the clear.
async fn read_key(options: &ImportArgs, console: Console) -> Result<SecretBytes, Failure> {
    let text = match options.from.as_deref() {
        Some("-") => blocking(read_input).await??,
        // What it is is not repeated: it may be a key.
        Some(_) => {
            let message = words!(
                "kukuri takes no secret key as an argument",
                "秘密鍵は引数では受け付けません"
            );
            return Err(Failure::new(Code::Usage, message)
                .detail(say!(
                    "other programs can read arguments, and the shell remembers them",
                    "引数はほかのプログラムから読めるうえ、シェルの履歴にも残ります"
                ))
                .hint(
                    "give it on standard input (cat FILE | kukuri identity import -), or type it when kukuri asks; if this was your key, others may know it now",
                    "標準入力で渡すか（cat FILE | kukuri identity import -）、尋ねられたときに入力してください。これが本当の鍵なら、もうほかの人に知られているかもしれません",
                ));
        }
        None if asking::has_terminal() => {
            blocking(|| {
                asking::read_hidden(&say!(
                    "secret key (nsec1..., ncryptsec1... or hex): ",
                    "秘密鍵（nsec1...、ncryptsec1...、16 進数）: "
                ))
                .map_err(|error| unreadable(&error))
            })
            .await??
        }
        None => {
            return Err(Failure::new(
                Code::Usage,
                words!(
                    "kukuri needs a terminal to ask for the key",
                    "鍵を入力するにはターミナルが必要です"
                ),
            )
            .hint(
                "give it on standard input: cat FILE | kukuri identity import -",
                "標準入力で渡してください: cat FILE | kukuri identity import -",
            ));
        }
    };
    match WrittenKey::parse(&text).map_err(no_key)? {
        WrittenKey::Plain(secret) => Ok(secret),
        WrittenKey::Sealed(sealed) => {
            // Standard input is used up by the key itself.
            let file = options.passphrase_file.as_deref();
            let source =
                person::passphrase_from(console, file, std::path::Path::new(""), Reason::Export);
            blocking(move || open_sealed(&sealed, &source)).await?
        }
    }
}

fn open_sealed(sealed: &SealedKey, source: &PassphraseSource) -> Result<SecretBytes, Failure> {
    let mut attempt = 1;
    loop {
        let failed = |error| {
            keys::of_passphrase(
                &error,
                Problem::from(KeyProblem::KeyPassphraseNeeded).words(),
            )
        };
        let passphrase = source.for_opening(attempt).map_err(failed)?;
        match sealed.open(&passphrase) {
            Err(KeyTextError::WrongPassphrase) if attempt < source.attempts_max() => attempt += 1,
            Err(KeyTextError::WrongPassphrase) => {
                if let error @ VaultError::PaddedPassphrase(_) = source.wrong(&passphrase) {
                    return Err(failed(error));
                }
                return Err(Failure::new(
                    Code::WrongPassphrase,
                    words!(
                        "the passphrase of the encrypted key is wrong",
                        "暗号化した鍵のパスフレーズが違います"
                    ),
                )
                .detail(nothing_changed()));
            }
            Err(error) => return Err(no_key(error)),
            Ok(secret) => return Ok(secret),
        }
    }
}

fn read_input() -> Result<Zeroizing<String>, Failure> {
    // Room for all at once: a growing buffer would leave copies behind.
    let mut bytes = Zeroizing::new(Vec::with_capacity(2 * INPUT_BYTES_MAX as usize));
    let input = io::stdin().lock().take(INPUT_BYTES_MAX + 1);
    let read = { input }.read_to_end(&mut bytes);
    if read.map_err(|error| unreadable(&error))? as u64 > INPUT_BYTES_MAX {
        return Err(no_key(KeyTextError::NoKey));
    }
    let text = text_of(&bytes).map(Zeroizing::new);
    text.map_err(|why| input::not_text(why).detail(nothing_changed()))
}

fn unreadable(error: &io::Error) -> Failure {
    if error.kind() == io::ErrorKind::Interrupted {
        return Failure::interrupted();
    }
    Failure::new(
        Code::Unexpected,
        words!(
            "failed to read the key: {error}",
            "鍵を読み込めません: {error}"
        ),
    )
}

fn no_key(error: KeyTextError) -> Failure {
    keys::of_key_text(error).detail(nothing_changed())
}

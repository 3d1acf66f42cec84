//! `kukuri identity export`: a copy of the author's key, sealed or in the clear.
//!
//! Must never print the key in the clear unless somebody has confirmed it.

use kukuri_application::keys::check_new_passphrase;
use kukuri_domain::words;
use kukuri_node::{Code, Failure};
use kukuri_terminal::{asking, console::Console, failure::nothing_changed, language::say};
use kukuri_wiring::{
    Reason,
    author_key::{self, KeyTextError, ncryptsec, nsec},
    keys,
};
use serde_json::json;
use zeroize::Zeroizing;

use super::{blocking, hold, is_confirmed};
use crate::{
    access::place_of,
    args::{ExportArgs, ProfileArgs},
    person,
};

pub(super) async fn run(
    args: &ProfileArgs,
    options: &ExportArgs,
    console: Console,
) -> Result<(), Failure> {
    let place = place_of(args)?;
    // Before the lock: a profile that is not there is not made.
    keys::existing(&place)?;
    let _lock = hold(args, &place).await?;
    if options.nsec {
        confirm(options).await?;
        let text = nsec(&author_key::read(&place).await?).map_err(failed)?;
        return print(console, "nsec", &text);
    }
    let source = person::passphrase_from(
        console,
        options.passphrase_file.as_deref(),
        &place.home.vault(),
        Reason::Export,
    );
    let secret = author_key::read(&place).await?;
    let sealed = blocking(move || {
        let passphrase = source.for_creating().map_err(|error| {
            keys::of_passphrase(
                &error,
                words!(
                    "the copy needs a passphrase",
                    "鍵の写しにはパスフレーズが必要です"
                ),
            )
        })?;
        check_new_passphrase(passphrase.clone().into_bytes())?;
        ncryptsec(&secret, &passphrase).map_err(failed)
    });
    print(console, "ncryptsec", &sealed.await??)
}

fn not_confirmed() -> Failure {
    let message = words!(
        "showing the secret key in the clear was not confirmed",
        "確認が取れなかったため、暗号化していない秘密鍵は表示しません"
    );
    Failure::new(Code::NotConfirmed, message).detail(nothing_changed())
}

async fn confirm(options: &ExportArgs) -> Result<(), Failure> {
    if options.yes {
        return Ok(());
    }
    if !asking::has_terminal() {
        let failure = not_confirmed();
        return Err(failure.hint(
            "leave out --nsec to get a copy that is encrypted with a passphrase, or add --yes",
            "パスフレーズで暗号化した写しにするなら --nsec を外し、このまま続けるなら --yes を付けてください",
        ));
    }
    let question = say!(
        "This prints the secret key in the clear. Anyone who sees it can write as you for ever, and\n\
         nobody can undo that. Without --nsec, kukuri encrypts the key with a passphrase.",
        "秘密鍵をそのまま表示します。見た人はずっとあなたとして書き込め、取り消すことはできません。\n\
         --nsec を付けなければ、パスフレーズで暗号化されます。"
    );
    if is_confirmed(question).await? {
        Ok(())
    } else {
        Err(not_confirmed())
    }
}

fn print(console: Console, form: &str, text: &str) -> Result<(), Failure> {
    if console.is_json {
        return console.json(&json!({ form: text }));
    }
    console.text(&Zeroizing::new(text.to_owned()))
}

fn failed(error: KeyTextError) -> Failure {
    keys::of_key_text(error).code(Code::Vault)
}

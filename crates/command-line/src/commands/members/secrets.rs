//! Tickets, owner keys and shared secrets on their way in and out of the program.
//!
//! Must never take one from an argument: other programs can read those.

use std::{
    fs::File,
    io::{self, IsTerminal as _},
    path::{Path, PathBuf},
};

use kukuri_application::catalogue::Words;
use kukuri_domain::{
    limits::SHARED_SECRET_CHARS_MIN,
    roster::{OwnerKey, OwnerKeyError, PairingTicket, SecretKind, Ticket, TicketError},
    words,
};
use kukuri_node::{Code, Failure, home::in_home_folder};
use kukuri_terminal::{
    asking::{has_terminal, read_hidden, read_pasted},
    console::{Console, aside},
    input,
    keyboard::END_OF_INPUT,
    language::{chosen, say},
};
pub use kukuri_wiring::secret_file::write_new;
use kukuri_wiring::{
    secret_file::{self, check_new, read_text, refuse_as_name},
    user_file,
};
use zeroize::Zeroizing;

/// The file for a ticket, which must not exist yet. `None` means standard output.
pub fn new_file(out: Option<&Path>) -> Result<Option<PathBuf>, Failure> {
    let out = out.map(|out| in_home_folder(user_file::dash_as_output(out)));
    let out = out.filter(|out| !user_file::is_standard_output(out));
    out.as_deref().map(check_new).transpose()?;
    Ok(out)
}

/// The text of a file with a topic's shared secret. Warns if other users can read the file.
pub fn read_shared_secret(console: Console, path: &Path) -> Result<Zeroizing<String>, Failure> {
    if path == Path::new("-") && has_terminal() {
        let typed = read_hidden(&say!("shared secret: ", "共有シークレット: "));
        return typed
            .map_err(|error| unreadable(&words!("the terminal", "ターミナルの入力"), &error));
    }
    let file = in_home_folder(path);
    refuse_as_name(&file)?;
    // The usual error names the file. A name that is long enough may be the secret itself, given by mistake.
    if path.as_os_str().len() >= SHARED_SECRET_CHARS_MIN && matches!(file.try_exists(), Ok(false)) {
        let message = words!(
            "the file of --secret-file does not exist",
            "--secret-file のファイルがありません"
        );
        return Err(Failure::new(Code::NotFound, message).hint(
            "name a file that holds the secret, and not the secret itself",
            "シークレットそのものではなく、それが入ったファイルを指定してください",
        ));
    }
    secret_file::read_secret(&file, |warning| console.warn(&chosen(warning)))
}

/// The text with a ticket, from a file, standard input or the terminal. `what` is the user's word for it.
pub fn read_ticket(from: Option<&Path>, what: &str) -> Result<Zeroizing<String>, Failure> {
    let (name, text) = match from.filter(|path| *path != Path::new("-")) {
        Some(path) => {
            let path = in_home_folder(path);
            refuse_as_name(&path)?;
            (
                input::file_name(&path),
                File::open(&path).and_then(read_text),
            )
        }
        None if has_terminal() => {
            let pasted = read_pasted(
                &say!(
                    "paste the {what}: ",
                    "{what}を貼り付けてください: ",
                    what = what
                ),
                is_incomplete,
            );
            return pasted
                .map_err(|error| unreadable(&words!("the terminal", "ターミナルの入力"), &error));
        }
        None => {
            if io::stdin().is_terminal() {
                aside(&say!(
                    "paste the {what}, then press {key}:",
                    "{what}を貼り付けて、{key} を押してください:",
                    what = what,
                    key = END_OF_INPUT
                ));
            }
            (input::standard_input(), read_text(io::stdin().lock()))
        }
    };
    let text = text.map_err(|error| unreadable(&name, &error))?;
    if text.trim().is_empty() {
        let Words { en, ja } = name;
        let message = words!(
            "there is no invite or pairing code in {en}",
            "{ja}には招待もペアリングコードもありません"
        );
        Err(Failure::new(Code::Usage, message))
    } else {
        Ok(text)
    }
}

/// The text with an owner key, from a file, standard input or the terminal.
pub fn read_owner_key(from: &Path) -> Result<Zeroizing<String>, Failure> {
    if from != Path::new("-") || !has_terminal() {
        return secret_file::read_key_text(from);
    }
    let is_incomplete = |text: &str| {
        SecretKind::in_text(text).is_some() && OwnerKey::parse(text) == Err(OwnerKeyError::Invalid)
    };
    let pasted = read_pasted(
        &say!("paste the owner key: ", "所有者の鍵を貼り付けてください: "),
        is_incomplete,
    );
    pasted.map_err(|error| unreadable(&words!("the terminal", "ターミナルの入力"), &error))
}

/// Whether a ticket begins in the text and does not end there.
fn is_incomplete(text: &str) -> bool {
    let errors = [
        Ticket::parse(text, true).err(),
        PairingTicket::parse(text, true).err(),
    ];
    errors.contains(&Some(TicketError::Damaged)) && !errors.contains(&None)
}

fn unreadable(name: &Words, error: &io::Error) -> Failure {
    match error.kind() {
        io::ErrorKind::Interrupted => Failure::interrupted(),
        _ => Failure::new(Code::Usage, input::unreadable(name, error)),
    }
}

//! What the window may ask about private topics and their invites.
//!
//! Must never give the window a secret but the text of an invite that was asked for or opened, and must never
//! write anything but an invite into a file.

use std::{
    io,
    path::{Path, PathBuf},
};

use kukuri_application::catalogue::problems::FrontEndProblem;
use kukuri_bridge::{AppError, requests::FoundSecret};
use kukuri_domain::{TopicName, TopicRef, roster::Ticket};
use kukuri_node::Failure;
use kukuri_window::secret::DroppedFile;
use kukuri_wiring::user_file;
use tauri::{AppHandle, State};
use zeroize::Zeroizing;

use super::Answer;
use crate::app::App;

/// Files of one name, before another folder is asked for.
const SAME_NAME_MAX: u32 = 1_000;

/// Writes an invite into a new file in the folder for downloads, which only its user can read.
/// Returns the path.
#[tauri::command(async)]
pub fn save_invite(handle: AppHandle, ticket: String) -> Answer<String> {
    // A page that was taken over writes nothing else.
    let name = Ticket::parse(&ticket, true).map_err(Failure::from)?.name;
    let folder = super::download_folder(&handle)?;
    let written = write_new(&folder, &file_name(&name), &ticket);
    let path = written.map_err(|error| {
        let folder = folder.display().to_string();
        let cause = error.to_string();
        AppError::of(FrontEndProblem::TicketNotSaved { folder, cause })
    })?;
    Ok(path.display().to_string())
}

/// Letters and digits stay; whatever a path or a shell could mean becomes a dash.
fn file_name(topic: &TopicName) -> String {
    let letters = topic.as_str().chars();
    let safe = letters.map(|c| if c.is_alphanumeric() { c } else { '-' });
    format!("kukuri-{}", safe.collect::<String>())
}

fn write_new(folder: &Path, name: &str, text: &str) -> io::Result<PathBuf> {
    std::fs::create_dir_all(folder)?;
    for n in 1..SAME_NAME_MAX {
        let number = if n == 1 {
            String::new()
        } else {
            format!("-{n}")
        };
        let path = folder.join(format!("{name}{number}.invite"));
        match user_file::write(&path, &Zeroizing::new([text, "\n"].concat()), false) {
            Ok(()) => return Ok(path),
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {}
            Err(error) => return Err(error),
        }
    }
    Err(io::ErrorKind::AlreadyExists.into())
}

/// The kind of the first secret in a text, even if it is damaged. It needs no open profile.
#[tauri::command(async)]
pub fn find_secret(text: String) -> Answer<Option<FoundSecret>> {
    Ok(FoundSecret::in_text(&Zeroizing::new(text)))
}

/// The secret in the files that were dropped on the window, once.
#[tauri::command]
pub async fn take_dropped(app: State<'_, App>) -> Answer<Option<DroppedFile>> {
    Ok(app.dropped.lock().await.content.take())
}

/// The link by which the program was opened, once. Its text may be an invite, which is a secret.
#[tauri::command]
pub async fn take_link(app: State<'_, App>) -> Answer<Option<String>> {
    let link = app.take_link().await;
    Ok(link.map(|link| link.expose().to_owned()))
}

/// Gives a private topic a new secret, which all members get.
#[tauri::command]
pub async fn rotate_topic_secret(app: State<'_, App>, topic: TopicRef) -> Answer<()> {
    Ok(app.client_for(&topic).await?.rotate(topic).await?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_invite_gets_a_file_of_its_own() {
        let folder = tempfile::tempdir().expect("a folder");
        let topic: TopicName = "my home/../lab $x 家".parse().expect("a name");
        let name = file_name(&topic);
        assert_eq!(name, "kukuri-my-home----lab--x-家");
        let first = write_new(folder.path(), &name, "one").expect("it is written");
        let second = write_new(folder.path(), &name, "two").expect("it is written");
        let read = |path: &Path| std::fs::read_to_string(path).expect("it is there");
        assert_eq!([read(&first), read(&second)], ["one\n", "two\n"]);
        #[cfg(unix)]
        {
            use std::os::unix::fs::PermissionsExt as _;
            let mode = std::fs::metadata(&first)
                .expect("it is there")
                .permissions();
            assert_eq!(mode.mode() & 0o777, 0o600);
        }
    }
}

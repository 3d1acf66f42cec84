//! What the window may ask about private topics and their invites.
//!
//! Must never give the window a secret but the text of an invite that was asked for or opened, and must never
//! write anything but an invite into a file.

use std::{
    io,
    path::{Path, PathBuf},
};

use kukuri_application::views::{AuthorView, TicketView, TopicView};
use kukuri_domain::{
    TopicName, TopicRef, UnixMs,
    roster::{SafetyWords, Ticket},
};
use kukuri_node::Failure;
use kukuri_wiring::user_file;
use serde::Serialize;
use tauri::{AppHandle, Manager as _, State};
use zeroize::Zeroizing;

use super::Answer;
use crate::{
    app::App,
    error::AppError,
    secret::{DroppedFile, Secret},
};

/// Files of one name, before another folder is asked for.
const SAME_NAME_MAX: u32 = 1_000;

/// What an invite says of itself. Anybody could have written it.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct InviteClaims {
    /// The name of the topic.
    pub topic: TopicName,
    /// Who invites, with the name by which this device knows them.
    pub inviter: AuthorView,
    /// Whether it is for one person.
    pub once: bool,
    /// When it ends; `None` for never.
    pub expires_at: Option<UnixMs>,
    /// The words that the inviter sees, too, if nobody has exchanged the invite.
    pub words: String,
}

/// Founds a private topic, which only invited people find.
#[tauri::command]
pub async fn create_private_topic(app: State<'_, App>, name: String) -> Answer<TopicView> {
    let name: TopicName = name.parse().map_err(Failure::from)?;
    Ok(app.client().await?.create_private(name).await?)
}

/// Renames a private topic for this person alone.
#[tauri::command]
pub async fn rename_topic(app: State<'_, App>, topic: TopicRef, name: String) -> Answer<TopicView> {
    let name: TopicName = name.parse().map_err(Failure::from)?;
    Ok(app.client().await?.rename(topic, name).await?)
}

/// Makes an invite that lasts for this time. Its text is a secret.
#[tauri::command]
pub async fn make_invite(
    app: State<'_, App>,
    topic: TopicRef,
    once: bool,
    lasts_ms: u64,
) -> Answer<TicketView> {
    let client = app.client().await?;
    let expires_at = UnixMs(client.now().0.saturating_add(lasts_ms));
    Ok(client.invite(topic, once, Some(expires_at)).await?)
}

/// Writes an invite into a new file in the folder for downloads, which only its user can read.
/// Returns the path.
#[tauri::command(async)]
pub fn save_invite(handle: AppHandle, ticket: String) -> Answer<String> {
    // A page that was taken over writes nothing else.
    let name = Ticket::parse(&ticket, true).map_err(Failure::from)?.name;
    let paths = handle.path();
    let folder = paths.download_dir().or_else(|_| paths.home_dir());
    let folder = folder.map_err(|error| AppError::new("unexpected", error.to_string()))?;
    let written = write_new(&folder, &file_name(&name), &ticket);
    let path = written.map_err(|error| {
        let message = format!("failed to write into {}: {error}", folder.display());
        AppError::new("unexpected", message)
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

/// Reads an invite. Nothing is sent, and nothing changes.
#[tauri::command]
pub async fn read_invite(app: State<'_, App>, ticket: String) -> Answer<InviteClaims> {
    let client = app.client().await?;
    // Whether it may lead to this machine is judged when it is accepted.
    let ticket = Ticket::parse(&ticket, true).map_err(Failure::from)?;
    let (group, invite) = (ticket.group, ticket.secret.key());
    let words = tokio::task::spawn_blocking(move || SafetyWords::of(group, invite));
    let words = words.await;
    Ok(InviteClaims {
        inviter: client.profile_of(ticket.inviter).await?.author,
        topic: ticket.name,
        once: ticket.once,
        expires_at: (ticket.until != 0).then(|| UnixMs(ticket.until.saturating_mul(1_000))),
        words: words
            .map_err(|error| AppError::new("unexpected", error.to_string()))?
            .to_string(),
    })
}

/// The kind of the first secret in a text, even if it is damaged. It needs no open profile.
#[tauri::command(async)]
pub fn find_secret(text: String) -> Answer<Option<Secret>> {
    Ok(Secret::in_text(&Zeroizing::new(text)))
}

/// The file that was dropped on the window, once.
#[tauri::command]
pub async fn take_dropped(app: State<'_, App>) -> Answer<Option<DroppedFile>> {
    let Some(path) = app.dropped.lock().await.take() else {
        return Ok(None);
    };
    let read = tokio::task::spawn_blocking(move || {
        DroppedFile::read(&path).map_err(|error| {
            AppError::new(
                "not_found",
                format!("failed to read {}: {error}", path.display()),
            )
        })
    });
    let read = read.await;
    read.map_err(|error| AppError::new("unexpected", error.to_string()))?
        .map(Some)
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
    Ok(app.client().await?.rotate(topic).await?)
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

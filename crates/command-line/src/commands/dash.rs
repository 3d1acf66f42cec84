//! `-` as standard input, wherever a command expects a text or a file.
//!
//! Owns the table of those arguments. Names of topics, keys and reactions are not in it, because `-` is one of them.
//! Must never let two arguments read standard input: the first might publish the passphrase of the second.

use std::path::{Path, PathBuf};

use kukuri_domain::words;
use kukuri_node::{Code, Failure};

use super::{
    entries::{LargeValue, spool_input},
    posts::text_of_input,
};
use crate::args::{
    AttachOption, Command, DeviceCommand, IdentityCommand, ProfileArgs, TopicCommand, WebCommand,
};

/// An argument that is `-`.
enum Dash<'a> {
    /// It is replaced by the text of standard input.
    Text(&'a mut String),
    /// It is replaced by the path of a temporary file with the bytes of standard input.
    File(&'a mut PathBuf),
    /// Its command reads standard input itself, as it does for a secret, which must be in no temporary file.
    Own,
}

/// Replaces the command's `-`. Returns the temporary file, if there is one, which must last until the command ends.
///
/// # Errors
/// [`Code::Usage`] for several dashes, and the errors of reading.
pub async fn resolve(
    args: &ProfileArgs,
    command: &mut Command,
) -> Result<Option<LargeValue>, Failure> {
    let mut dashes = find_dashes(command).into_iter().flatten();
    match (dashes.next(), dashes.next()) {
        (Some(_), Some(_)) => {
            let message = words!(
                "- stands for standard input, which only one argument can read",
                "- は標準入力を表します。標準入力を読める引数は一つだけです"
            );
            Err(Failure::new(Code::Usage, message).hint(
                "give the other text or file in the command itself",
                "もう一方の文章やファイルは、コマンドに直接指定してください",
            ))
        }
        (Some(Dash::Text(text)), _) => {
            *text = text_of_input()?;
            Ok(None)
        }
        (Some(Dash::File(path)), _) => {
            let spooled = spool_input(args).await?;
            *path = PathBuf::from(&spooled.path);
            Ok(Some(spooled))
        }
        (Some(Dash::Own) | None, _) => Ok(None),
    }
}

/// A command whose only such argument it reads itself, such as `kv put` or `topic accept`, needs no row.
fn find_dashes(command: &mut Command) -> Vec<Option<Dash<'_>>> {
    match command {
        Command::Post(post) => {
            let attached = post.attach.0.iter_mut().map(|option| match option {
                AttachOption::File(path) => file(Some(path)),
                AttachOption::Alt(alt) => text(Some(alt)),
                AttachOption::Original => None,
            });
            attached.chain([own(post.text.as_ref())]).collect()
        }
        Command::Search { words, .. } => words.iter_mut().map(Some).map(text).collect(),
        Command::Topic(command) => match command {
            TopicCommand::Title(it) | TopicCommand::Description(it) => vec![text(it.text.as_mut())],
            TopicCommand::Page(it) => vec![text(it.about.as_mut())],
            TopicCommand::Invite(it) => vec![text(it.label.as_mut())],
            TopicCommand::Confirm(it) => it.words.iter_mut().map(Some).map(text).collect(),
            TopicCommand::Owner(it) => {
                vec![own(it.from.as_ref()), own(it.passphrase_file.as_ref())]
            }
            TopicCommand::Photo { photo, .. } => vec![file(photo.file.as_mut())],
            _ => Vec::new(),
        },
        Command::Identity(identity) => match &mut identity.command {
            IdentityCommand::Name(it) => vec![text(it.name.as_mut()), text(it.about.as_mut())],
            IdentityCommand::Photo(it) => vec![file(it.file.as_mut())],
            IdentityCommand::Import(it) => {
                vec![own(it.from.as_ref()), own(it.passphrase_file.as_ref())]
            }
            _ => Vec::new(),
        },
        Command::Backup(it) => vec![own(it.check.as_ref()), own(it.passphrase_file.as_ref())],
        Command::Export(it) => vec![own(it.backup.as_ref()), own(it.passphrase_file.as_ref())],
        Command::Restore(it) => vec![own(Some(&it.file)), own(it.passphrase_file.as_ref())],
        Command::Device(DeviceCommand::Rename { name, .. }) => vec![text(Some(name))],
        Command::Web(web) => match &mut web.command {
            Some(WebCommand::Add { name, .. }) => vec![text(name.as_mut())],
            Some(WebCommand::Rename { name, .. }) => vec![text(Some(name))],
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}

fn text(argument: Option<&mut String>) -> Option<Dash<'_>> {
    argument.filter(is_dash).map(Dash::Text)
}

fn file(argument: Option<&mut PathBuf>) -> Option<Dash<'_>> {
    argument.filter(is_dash).map(Dash::File)
}

fn own<'a>(argument: Option<&impl AsRef<Path>>) -> Option<Dash<'a>> {
    argument.filter(is_dash).map(|_| Dash::Own)
}

fn is_dash(argument: &impl AsRef<Path>) -> bool {
    argument.as_ref().as_os_str() == "-"
}

//! Whether the program starts when its user logs in.
//!
//! The desktop's own settings may turn the entry off, so the entry is what counts.

#[cfg_attr(unix, path = "login/autostart.rs")]
#[cfg_attr(windows, path = "login/run_key.rs")]
mod entry;

use std::{
    env,
    ffi::OsString,
    io,
    path::{self, PathBuf},
};

use kukuri_bridge::AppError;
use kukuri_node::Home;
use kukuri_window::settings::not_written;

use entry::Entry;

/// Has the program begin without a window.
pub const IN_TRAY: &str = "--in-tray";

/// Linux appends this to the path of a running program whose file was replaced, as by an upgrade.
const REPLACED: &str = " (deleted)";

/// The start of one profile.
#[derive(Debug)]
pub struct AtLogin {
    entry: Entry,
    /// What else the program is started with.
    arguments: Vec<OsString>,
}

impl AtLogin {
    /// `folder` is that of a profile which is not in the user's folders.
    pub fn new(home: &Home, folder: Option<PathBuf>) -> Self {
        let (name, arguments) = name_and_arguments(home, folder);
        let entry = Entry::of_user(&name);
        Self { entry, arguments }
    }

    /// One that the desktop does not see.
    #[cfg(test)]
    pub fn below(folder: &path::Path) -> Self {
        let entry = Entry::below(folder, "kukuri");
        let arguments = Vec::new();
        Self { entry, arguments }
    }

    /// `None` where kukuri cannot say.
    pub fn is_on(&self) -> Option<bool> {
        self.entry.is_on()
    }

    /// Turns it on or off.
    ///
    /// # Errors
    /// `read_only` or `disk_full`.
    pub fn set(&self, is_on: bool) -> Result<(), AppError> {
        let done = if is_on {
            self.command()
                .and_then(|command| self.entry.write(&command))
        } else {
            self.entry.remove()
        };
        done.map_err(|error| not_written(self.entry.location(), &error))
    }

    /// Mends what an earlier release has written wrongly.
    pub fn repair(&self) {
        self.entry.repair();
    }

    fn command(&self) -> io::Result<Vec<String>> {
        let program = program()?.into_os_string();
        let words = [program].into_iter().chain(self.arguments.iter().cloned());
        let words = words.chain([IN_TRAY.into()]).map(OsString::into_string);
        let words: Result<_, _> = words.collect();
        words.map_err(|_| io::Error::other("a path has no text"))
    }
}

fn name_and_arguments(home: &Home, folder: Option<PathBuf>) -> (String, Vec<OsString>) {
    match folder {
        Some(folder) => {
            // Several profiles start side by side.
            let id = blake3::hash(folder.as_os_str().as_encoded_bytes()).to_hex();
            // A login starts in another working directory.
            let folder = path::absolute(&folder).unwrap_or(folder);
            (
                format!("kukuri-{}", &id[..8]),
                vec!["--home".into(), folder.into()],
            )
        }
        None if home.profile() == "default" => ("kukuri".to_owned(), Vec::new()),
        None => {
            let profile = home.profile();
            let arguments = vec!["--profile".into(), profile.into()];
            (format!("kukuri-{profile}"), arguments)
        }
    }
}

/// The path by which this program starts again.
///
/// # Errors
/// When the system does not tell it.
pub fn program() -> io::Result<PathBuf> {
    // The program in an AppImage lies elsewhere at each start.
    match env::var_os("APPIMAGE") {
        Some(image) => Ok(image.into()),
        None => env::current_exe().map(after_upgrade),
    }
}

fn after_upgrade(running: PathBuf) -> PathBuf {
    let replaced = running
        .to_str()
        .and_then(|path| path.strip_suffix(REPLACED));
    replaced.map(PathBuf::from).unwrap_or(running)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_upgrade_leaves_no_dead_path() {
        let program = PathBuf::from("/usr/bin/kukuri-desktop");
        let replaced = PathBuf::from("/usr/bin/kukuri-desktop (deleted)");
        assert_eq!(after_upgrade(replaced), program);
        assert_eq!(after_upgrade(program.clone()), program);
    }

    #[test]
    fn each_profile_has_its_own_entry_and_starts_in_the_tray() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let start = |profile: &str, folder: Option<PathBuf>| {
            let home = Home::locate(folder.as_deref(), profile).expect("a profile");
            let command = AtLogin::new(&home, folder.clone()).command().expect("text");
            (name_and_arguments(&home, folder).0, command[1..].join(" "))
        };
        assert_eq!(
            start("default", None),
            ("kukuri".into(), "--in-tray".into())
        );
        assert_eq!(
            start("work", None),
            ("kukuri-work".into(), "--profile work --in-tray".into())
        );
        let (other, arguments) = start("default", Some(folder.path().to_owned()));
        assert!(other.starts_with("kukuri-"), "{other}");
        assert_eq!(
            arguments,
            format!("--home {} --in-tray", folder.path().display())
        );
    }
}

//! Whether the program starts when its user logs in.
//!
//! Owns one file, as the desktop has it
//! (<https://specifications.freedesktop.org/autostart-spec/latest/>). The desktop's own settings may turn
//! it off there, so the file is what counts.

use std::{
    env,
    ffi::OsString,
    fs, io,
    path::{self, Path, PathBuf},
};

use kukuri_bridge::AppError;
use kukuri_node::{Home, home::in_home_folder};

use crate::settings::not_written;

/// Has the program begin without a window.
pub const IN_TRAY: &str = "--in-tray";

/// Linux appends this to the path of a running program whose file was replaced, as by an upgrade.
const REPLACED: &str = " (deleted)";

/// The entry of one profile.
#[derive(Debug)]
pub struct AtLogin {
    file: PathBuf,
    /// What else the program is started with.
    arguments: Vec<OsString>,
}

impl AtLogin {
    /// `folder` is that of a profile which is not in the user's folders.
    pub fn new(home: &Home, folder: Option<PathBuf>) -> Self {
        let configuration = env::var_os("XDG_CONFIG_HOME").map(PathBuf::from);
        let configuration = configuration
            .filter(|path| path.is_absolute())
            .unwrap_or_else(|| in_home_folder("~/.config".as_ref()));
        Self::in_folder(&configuration.join("autostart"), home, folder)
    }

    /// The same with the folder of the entries given.
    pub fn in_folder(autostart: &Path, home: &Home, folder: Option<PathBuf>) -> Self {
        let (name, arguments) = match folder {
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
        };
        Self {
            file: autostart.join(name + ".desktop"),
            arguments,
        }
    }

    /// `None` where kukuri cannot say.
    pub fn is_on(&self) -> Option<bool> {
        if !cfg!(target_os = "linux") {
            return None;
        }
        let Ok(text) = fs::read_to_string(&self.file) else {
            return Some(false);
        };
        let is_off = |line: &str| {
            let line: String = line.split_whitespace().collect();
            let line = line.to_lowercase();
            line == "hidden=true" || line == "x-gnome-autostart-enabled=false"
        };
        Some(!text.lines().any(is_off))
    }

    /// Turns it on or off.
    ///
    /// # Errors
    /// `read_only` or `disk_full`.
    pub fn set(&self, is_on: bool) -> Result<(), AppError> {
        let done = match is_on {
            true => self.write(),
            false => match fs::remove_file(&self.file) {
                Err(error) if error.kind() != io::ErrorKind::NotFound => Err(error),
                _ => Ok(()),
            },
        };
        done.map_err(|error| not_written(&self.file, &error))
    }

    /// Mends an entry that an earlier release wrote after an upgrade, with a path that does not exist.
    pub fn repair(&self) {
        // Most profiles have no entry.
        let text = fs::read_to_string(&self.file).unwrap_or_default();
        let mended = text.replacen(&format!("{REPLACED}\" "), "\" ", 1);
        if mended != text
            && let Err(error) = fs::write(&self.file, mended)
        {
            tracing::warn!(%error, "failed to mend the entry for the start at login");
        }
    }

    fn write(&self) -> io::Result<()> {
        let program = program()?.into_os_string();
        let words = [program].into_iter().chain(self.arguments.iter().cloned());
        let words = words.chain([IN_TRAY.into()]);
        let words = words.map(|word| word.into_string().map(|word| quoted(&word)));
        let words: Result<Vec<String>, OsString> = words.collect();
        let command = words.map_err(|_| io::Error::other("a path has no text"))?;
        if let Some(folder) = self.file.parent() {
            fs::create_dir_all(folder)?;
        }
        let text = format!(
            "[Desktop Entry]\nType=Application\nName=kukuri\nExec={}\nIcon=kukuri\nTerminal=false\n",
            command.join(" ")
        );
        fs::write(&self.file, text)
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

/// A word of a command as the desktop reads it: first the text of the line, then the quotes, then the
/// places for files.
fn quoted(word: &str) -> String {
    let mut quoted = String::from('"');
    for letter in word.chars() {
        match letter {
            '"' | '`' | '$' => quoted.extend(['\\', '\\', letter]),
            '\\' => quoted.push_str(r"\\\\"),
            '%' => quoted.push_str("%%"),
            '\n' => quoted.push_str(r"\n"),
            letter => quoted.push(letter),
        }
    }
    quoted.push('"');
    quoted
}

#[cfg(all(test, target_os = "linux"))]
mod tests {
    use super::*;

    fn entry(folder: &tempfile::TempDir) -> AtLogin {
        AtLogin {
            file: folder.path().join("autostart/kukuri.desktop"),
            arguments: vec!["--home".into(), "/a folder/100%".into()],
        }
    }

    #[test]
    fn the_desktop_has_the_last_word() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let entry = entry(&folder);
        assert_eq!(entry.is_on(), Some(false));
        entry.set(false).expect("there is nothing to remove");
        entry.set(true).expect("it is written");
        assert_eq!(entry.is_on(), Some(true));
        let text = fs::read_to_string(&entry.file).expect("it is there");
        assert!(
            text.contains(r#""--home" "/a folder/100%%" "--in-tray""#),
            "{text}"
        );
        for off in ["Hidden=true", "X-GNOME-Autostart-enabled = false"] {
            fs::write(&entry.file, format!("{text}{off}\n")).expect("written");
            assert_eq!(entry.is_on(), Some(false), "{off}");
        }
        entry.set(true).expect("it is written");
        assert_eq!(entry.is_on(), Some(true));
        entry.set(false).expect("it is removed");
        assert!(!entry.file.exists());
    }

    #[test]
    fn an_upgrade_leaves_no_dead_path() {
        let program = Path::new("/usr/bin/kukuri-desktop");
        let replaced = PathBuf::from("/usr/bin/kukuri-desktop (deleted)");
        assert_eq!(after_upgrade(replaced), program);
        assert_eq!(after_upgrade(program.to_owned()), program);

        let folder = tempfile::tempdir().expect("a temporary folder");
        let entry = entry(&folder);
        entry.repair();
        assert!(!entry.file.exists());
        entry.set(true).expect("it is written");
        let text = |ending| format!("Exec=\"/bin/k{ending}\" \"--in-tray\"\nHidden=true\n");
        fs::write(&entry.file, text(REPLACED)).expect("written");
        entry.repair();
        assert_eq!(fs::read_to_string(&entry.file).expect("read"), text(""));
    }

    #[test]
    fn a_word_stays_one_word() {
        assert_eq!(quoted(r#"a "b" $c"#), r#""a \\"b\\" \\$c""#);
        assert_eq!(quoted(r"a\b"), r#""a\\\\b""#);
    }

    #[test]
    fn each_profile_has_its_own_entry() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let name = |profile: &str, folder: Option<PathBuf>| {
            let home = Home::locate(folder.as_deref(), profile).expect("a profile");
            let entry = AtLogin::new(&home, folder);
            let name = entry.file.file_name().expect("a name").to_owned();
            (name.into_string().expect("text"), entry.arguments.len())
        };
        assert_eq!(name("default", None), ("kukuri.desktop".to_owned(), 0));
        assert_eq!(name("work", None), ("kukuri-work.desktop".to_owned(), 2));
        let (other, arguments) = name("default", Some(folder.path().to_owned()));
        assert!(other.starts_with("kukuri-") && arguments == 2, "{other}");
    }
}

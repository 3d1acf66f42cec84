//! The start at login on Linux: a file, as the desktop has it
//! (<https://specifications.freedesktop.org/autostart-spec/latest/>).

use std::{
    env, fs, io,
    path::{Path, PathBuf},
};

use kukuri_node::home::{in_home_folder, remove_if_there};

use super::REPLACED;

/// The entry of one profile.
#[derive(Debug)]
pub(super) struct Entry {
    file: PathBuf,
}

impl Entry {
    pub(super) fn of_user(name: &str) -> Self {
        let configuration = env::var_os("XDG_CONFIG_HOME").map(PathBuf::from);
        let configuration = configuration
            .filter(|path| path.is_absolute())
            .unwrap_or_else(|| in_home_folder("~/.config".as_ref()));
        Self::below(&configuration, name)
    }

    /// The entry in another folder for configuration.
    pub(super) fn below(configuration: &Path, name: &str) -> Self {
        let file = configuration.join(format!("autostart/{name}.desktop"));
        Self { file }
    }

    /// What an error names.
    pub(super) fn location(&self) -> &Path {
        &self.file
    }

    /// `None` where kukuri cannot say.
    pub(super) fn is_on(&self) -> Option<bool> {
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

    pub(super) fn write(&self, command: &[String]) -> io::Result<()> {
        let command = Vec::from_iter(command.iter().map(|word| quoted(word)));
        if let Some(folder) = self.file.parent() {
            fs::create_dir_all(folder)?;
        }
        let text = format!(
            "[Desktop Entry]\nType=Application\nName=kukuri\nExec={}\nIcon=kukuri\nTerminal=false\n",
            command.join(" ")
        );
        fs::write(&self.file, text)
    }

    pub(super) fn remove(&self) -> io::Result<()> {
        remove_if_there(&self.file)
    }

    /// Mends an entry that an earlier release wrote after an upgrade, with a path that does not exist.
    pub(super) fn repair(&self) {
        // Most profiles have no entry.
        let text = fs::read_to_string(&self.file).unwrap_or_default();
        let mended = text.replacen(&format!("{REPLACED}\" "), "\" ", 1);
        if mended != text
            && let Err(error) = fs::write(&self.file, mended)
        {
            tracing::warn!(%error, "failed to mend the entry for the start at login");
        }
    }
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

    #[test]
    fn the_desktop_has_the_last_word() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let entry = Entry::below(folder.path(), "kukuri");
        let command = ["k", "--home", "/a folder/100%"].map(str::to_owned);
        assert_eq!(entry.is_on(), Some(false));
        entry.remove().expect("there is nothing to remove");
        entry.write(&command).expect("it is written");
        assert_eq!(entry.is_on(), Some(true));
        let text = fs::read_to_string(&entry.file).expect("it is there");
        assert!(
            text.contains(r#"Exec="k" "--home" "/a folder/100%%""#),
            "{text}"
        );
        for off in ["Hidden=true", "X-GNOME-Autostart-enabled = false"] {
            fs::write(&entry.file, format!("{text}{off}\n")).expect("written");
            assert_eq!(entry.is_on(), Some(false), "{off}");
        }
        entry.write(&command).expect("it is written");
        assert_eq!(entry.is_on(), Some(true));
        entry.remove().expect("it is removed");
        assert!(!entry.file.exists());
    }

    #[test]
    fn the_dead_path_of_an_upgrade_is_mended() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let entry = Entry::below(folder.path(), "kukuri");
        entry.repair();
        assert!(!entry.file.exists());
        entry.write(&[]).expect("it is written");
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
}

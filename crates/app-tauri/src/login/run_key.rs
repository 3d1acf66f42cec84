//! The start at login on Windows: a value of the user's `Run` key
//! (<https://learn.microsoft.com/en-us/windows/win32/setupapi/run-and-runonce-registry-keys>).

use std::{io, path::Path};

use windows_registry::CURRENT_USER;

const WINDOWS: &str = r"Software\Microsoft\Windows\CurrentVersion";

/// Windows ignores a longer command.
const COMMAND_UNITS_MAX: usize = 260;

/// The entry of one profile.
#[derive(Debug)]
pub(super) struct Entry {
    name: String,
    run: String,
    /// The key in which Settings and Task Manager switch entries off: the first byte of the value is odd then.
    approved: String,
}

impl Entry {
    pub(super) fn of_user(name: &str) -> Self {
        Self::in_key(WINDOWS, name)
    }

    /// An entry that Windows does not read, in a key that is named after a folder.
    #[cfg(test)]
    pub(super) fn below(folder: &Path, name: &str) -> Self {
        let folder = folder.file_name().expect("it has a name").display();
        Self::in_key(&format!(r"Software\kukuri-tests\{folder}"), name)
    }

    fn in_key(key: &str, name: &str) -> Self {
        Self {
            name: name.to_owned(),
            run: format!(r"{key}\Run"),
            approved: format!(r"{key}\Explorer\StartupApproved\Run"),
        }
    }

    /// What an error names.
    pub(super) fn location(&self) -> &Path {
        self.run.as_ref()
    }

    pub(super) fn is_on(&self) -> Option<bool> {
        let value = |key| CURRENT_USER.open(key)?.get_value(&self.name);
        let is_off = value(&self.approved).is_ok_and(|it| it.first().is_some_and(|it| it % 2 == 1));
        Some(value(&self.run).is_ok() && !is_off)
    }

    pub(super) fn write(&self, command: &[String]) -> io::Result<()> {
        let command = Vec::from_iter(command.iter().map(|word| quoted(word))).join(" ");
        if command.encode_utf16().count() > COMMAND_UNITS_MAX {
            let why = format!("the command has more than {COMMAND_UNITS_MAX} characters");
            return Err(io::Error::other(why));
        }
        self.remove()?;
        Ok(CURRENT_USER
            .create(&self.run)?
            .set_string(&self.name, command)?)
    }

    pub(super) fn remove(&self) -> io::Result<()> {
        for key in [&self.run, &self.approved] {
            if CURRENT_USER
                .open(key)
                .is_ok_and(|key| key.get_type(&self.name).is_ok())
            {
                CURRENT_USER.create(key)?.remove_value(&self.name)?;
            }
        }
        Ok(())
    }

    /// No release has written a wrong entry here.
    pub(super) fn repair(&self) {}
}

/// A path or a name as one argument. Neither holds a quote, and backslashes before the closing one count half.
fn quoted(word: &str) -> String {
    let backslashes = &word[word.trim_end_matches('\\').len()..];
    format!("\"{word}{backslashes}\"")
}

#[cfg(test)]
mod tests {
    use windows_registry::Type;

    use super::*;

    #[test]
    fn windows_has_the_last_word() -> io::Result<()> {
        let folder = tempfile::tempdir()?;
        let entry = Entry::below(folder.path(), "kukuri");
        let command = [r"C:\a folder\k.exe", "--home", r"D:\"].map(str::to_owned);
        assert_eq!(entry.is_on(), Some(false));
        entry.remove()?;
        entry.write(&command)?;
        assert_eq!(entry.is_on(), Some(true));
        let written = CURRENT_USER.open(&entry.run)?.get_string("kukuri")?;
        assert_eq!(written, r#""C:\a folder\k.exe" "--home" "D:\\""#);

        let approved = CURRENT_USER.create(&entry.approved)?;
        approved.set_bytes("kukuri", Type::Bytes, &[3, 0, 0, 0])?;
        assert_eq!(entry.is_on(), Some(false));
        entry.write(&command)?;
        assert_eq!(entry.is_on(), Some(true));
        entry
            .write(&["x".repeat(COMMAND_UNITS_MAX)])
            .expect_err("it is too long");
        entry.remove()?;
        assert_eq!(entry.is_on(), Some(false));
        Ok(())
    }
}

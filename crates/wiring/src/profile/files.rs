//! Deletes the files of a profile, or sets them aside.
//!
//! Owns the list of what kukuri writes into a profile's folders. The user may have named a folder with
//! other files in it, so this must never delete by a wildcard, and never follow a link.

use std::{
    collections::BTreeSet,
    fs, io,
    path::{Path, PathBuf},
};

use kukuri_application::catalogue::problems::BackupProblem;
use kukuri_node::{Failure, Home, IdentityFile};

use super::{loss::DAMAGED, scratch::is_scratch, stored_files};
use crate::{archive::remove_auto_settings, browsers::SESSIONS_FILE, user_file::not_written};

/// What SQLite, the check for room and the spare room put beside a database.
const DATABASE_ENDINGS: [&str; 5] = ["-wal", "-shm", "-journal", "-room", "-spare"];

/// The settings and the size of the desktop app's window.
const WINDOW_FILES: [&str; 3] = ["desktop.json", "size.json", "window.json"];

/// Deletes the files that kukuri made, and returns the paths that stay. The files by which a profile is
/// recognised go last, so that a second call finishes an interrupted one.
pub(super) fn delete(home: &Home, has_vault: bool) -> Result<Vec<String>, Failure> {
    let data = home.folder();
    let logs = home.logs();
    let state = logs.parent().unwrap_or(data);
    if has_vault {
        remove_file(&data.join("vault.new"))?;
        remove_file(&home.vault())?;
    }
    stored_files::delete(data)?;
    stored_files::delete_saved(data)?;
    delete_window_data(data)?;
    delete_web_data(&home.web_folder())?;
    delete_notes(home, state)?;
    remove_auto_settings(home)?;
    // Earlier versions kept these beside the database.
    for folder in [state, data] {
        remove_file(&folder.join("shell_history"))?;
        remove_file(&folder.join("logs/kukuri.log"))?;
        remove_file(&folder.join("logs/kukuri.log.1"))?;
        remove_if_empty(&folder.join("logs"));
    }
    for path in entries(data) {
        let name = path.file_name().and_then(|name| name.to_str());
        if name.is_some_and(is_beside_database) {
            remove_file(&path)?;
        } else if is_scratch(&path) {
            fs::remove_dir_all(&path).map_err(|error| not_erased(&path, &error))?;
        }
    }
    remove_file(&home.control_socket())?;
    remove_file(&home.database())?;
    remove_file(&home.names_file())?;
    remove_file(&data.join("identity.new"))?;
    // Without a record, a file of this name is not ours.
    if IdentityFile::read(home)?.is_some() {
        remove_file(&home.identity_file())?;
    }
    remove_file(&home.lock_file())?;

    let settings = home.config_file();
    let mut kept: BTreeSet<PathBuf> = [data, state].into_iter().flat_map(entries).collect();
    // Some file systems of Windows list a deleted file until its last handle is closed.
    kept.remove(&home.lock_file());
    // A folder that the user named has the settings too, and stays.
    if settings.parent() != Some(data) {
        remove_if_empty(data);
        remove_if_empty(state);
        kept.extend(settings.exists().then_some(settings));
    }
    Ok(kept.iter().map(|path| path.display().to_string()).collect())
}

/// Moves the keys and the database into a new folder in the profile's, and returns that. The database goes last, so
/// that a second call finishes an interrupted one.
pub(super) fn set_aside(home: &Home) -> Result<PathBuf, Failure> {
    remove_file(&home.web_folder().join(SESSIONS_FILE))?;
    remove_auto_settings(home)?;
    let data = home.folder();
    let mut number = 1;
    let aside = loop {
        let folder = data.join(format!("unused-{number}"));
        match fs::create_dir(&folder) {
            Ok(()) => break folder,
            Err(error) if error.kind() == io::ErrorKind::AlreadyExists => number += 1,
            Err(error) => return Err(not_written(&folder, &error)),
        }
    };
    let name = |path: &Path| Some(path.file_name()?.to_str()?.to_owned());
    let mut paths = vec![home.identity_file(), home.vault(), home.names_file()];
    let beside = entries(data).into_iter();
    paths.extend(beside.filter(|path| name(path).is_some_and(|it| is_beside_database(&it))));
    paths.push(home.database());
    for path in paths.iter().filter(|path| path.symlink_metadata().is_ok()) {
        let moved = fs::rename(path, aside.join(name(path).unwrap_or_default()));
        moved.map_err(|error| not_written(path, &error))?;
    }
    Ok(aside)
}

/// Deletes what the desktop app keeps. Each of these names alone is too common to trust.
fn delete_window_data(data: &Path) -> Result<(), Failure> {
    let webview = data.join("webview");
    let files = WINDOW_FILES.map(|name| data.join(name));
    let has_webview = webview.symlink_metadata().is_ok_and(|found| found.is_dir());
    if !has_webview || !files.iter().any(|file| file.is_file()) {
        return Ok(());
    }
    match fs::remove_dir_all(&webview) {
        // On Windows an open window locks these files, and deletes them when it ends. The database must go now.
        Err(error) if cfg!(windows) => tracing::debug!(%error, "the window's files stay"),
        removed => removed.map_err(|error| not_erased(&webview, &error))?,
    }
    files.iter().try_for_each(|file| remove_file(file))
}

/// Deletes what served browsers, if the folder is ours: its name is common.
fn delete_web_data(folder: &Path) -> Result<(), Failure> {
    let is_folder = folder.symlink_metadata().is_ok_and(|found| found.is_dir());
    let marks = [
        SESSIONS_FILE,
        kukuri_web::PORT_FILE,
        kukuri_web::CERTIFICATE_FILE,
        kukuri_web::INTERIM_CERTIFICATE_FILE,
    ];
    if !is_folder || !marks.iter().any(|name| folder.join(name).is_file()) {
        return Ok(());
    }
    let uploads = folder.join(kukuri_web::UPLOADS_FOLDER);
    if uploads.symlink_metadata().is_ok_and(|found| found.is_dir()) {
        fs::remove_dir_all(&uploads).map_err(|error| not_erased(&uploads, &error))?;
    }
    for name in marks {
        remove_file(&folder.join(name).with_added_extension("new"))?;
        remove_file(&folder.join(name))?;
    }
    remove_if_empty(folder);
    Ok(())
}

/// Deletes the small files with common names, if they hold what kukuri writes there.
fn delete_notes(home: &Home, state: &Path) -> Result<(), Failure> {
    let port = home.folder().join("port");
    let is_small = port
        .metadata()
        .is_ok_and(|found| found.is_file() && found.len() < 8);
    if is_small && fs::read_to_string(&port).is_ok_and(|text| text.trim().parse::<u16>().is_ok()) {
        remove_file(&port)?;
    }
    if home.last_backup().is_some() {
        remove_file(&state.join("backup.json"))?;
    }
    if home.saved_keys().is_some() {
        remove_file(&state.join("backup_keys.json"))?;
    }
    if !home.moved_owner_keys().is_empty() {
        remove_file(&state.join("owner_keys.json"))?;
    }
    Ok(())
}

/// Whether kukuri or SQLite gives this name to a log or a copy of the database.
fn is_beside_database(name: &str) -> bool {
    let Some(ending) = name
        .strip_prefix("kukuri.db")
        .filter(|rest| !rest.is_empty())
    else {
        return false;
    };
    let without = |suffix: &&str| ending.strip_suffix(*suffix);
    let rest = DATABASE_ENDINGS.iter().find_map(without).unwrap_or(ending);
    let rest = rest.strip_suffix(".part").unwrap_or(rest);
    let rest = rest.strip_prefix(".part").unwrap_or(rest);
    let schema = rest.strip_prefix(".schema-");
    let schema = schema.and_then(|rest| rest.strip_suffix(".bak"));
    let number = schema.or_else(|| rest.strip_prefix(DAMAGED));
    matches!(rest, "" | ".copy") || number.is_some_and(|number| number.parse::<u32>().is_ok())
}

/// The paths in a folder. A folder that is absent or cannot be listed has none.
pub(super) fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    entries.map(|entry| entry.path()).collect()
}

/// Removes a file or a socket. kukuri makes no link, and no folder by the name of a file.
fn remove_file(path: &Path) -> Result<(), Failure> {
    let removed = path.symlink_metadata().and_then(|found| {
        if found.is_symlink() || found.is_dir() {
            Ok(())
        } else {
            fs::remove_file(path)
        }
    });
    let absent = [io::ErrorKind::NotFound, io::ErrorKind::NotADirectory];
    match removed {
        Err(error) if !absent.contains(&error.kind()) => Err(not_erased(path, &error)),
        _ => Ok(()),
    }
}

pub(super) fn remove_if_empty(folder: &Path) {
    // This fails for a folder with files, which the caller names.
    let _ = fs::remove_dir(folder);
}

pub(super) fn not_erased(path: &Path, error: &io::Error) -> Failure {
    let file = path.display().to_string();
    let cause = error.to_string();
    BackupProblem::NotErased { file, cause }.into()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(windows)]
    fn an_open_window_does_not_save_the_database() {
        use std::os::windows::fs::OpenOptionsExt as _;

        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = Home::locate(Some(folder.path()), "default").expect("a home");
        let webview = folder.path().join("webview");
        fs::create_dir(&webview).expect("made");
        for file in [home.database(), folder.path().join("size.json")] {
            fs::write(file, "").expect("written");
        }
        let mut unshared = fs::File::options();
        unshared.write(true).create_new(true).share_mode(0);
        let _open = unshared.open(webview.join("lockfile")).expect("made");
        let kept = delete(&home, false).expect("erased");
        assert_eq!(kept, [webview.display().to_string()]);
    }

    #[test]
    fn only_our_own_copies_of_the_database_count() {
        for ending in [
            "-wal",
            "-shm",
            ".copy",
            ".copy-journal",
            ".damaged-1",
            ".damaged-2-wal",
            ".part",
            ".part-wal",
            ".schema-12.bak",
            ".schema-12.bak.part",
            ".part.schema-3.bak",
        ] {
            assert!(
                is_beside_database(&format!("kukuri.db{ending}")),
                "{ending}"
            );
        }
        for ending in ["", ".bak", ".old", "2", ".schema-x.bak", ".copy.zip"] {
            assert!(
                !is_beside_database(&format!("kukuri.db{ending}")),
                "{ending}"
            );
        }
    }

    #[test]
    fn files_of_the_user_stay_even_under_our_names() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = Home::locate(Some(folder.path()), "default").expect("a home");
        let theirs = ["backup.json", "config.toml", "port", "size.json", "vault"];
        for name in theirs.iter().chain(&["kukuri.db", "kukuri.db-wal"]) {
            fs::write(folder.path().join(name), "text").expect("written");
        }
        let expected = theirs.map(|name| folder.path().join(name).display().to_string());
        assert_eq!(delete(&home, false), Ok(expected.to_vec()));
    }
}

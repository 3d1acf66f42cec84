//! The control socket on Unix.
//!
//! It lies in the profile's folder. If that path is too long (107 bytes on Linux), or its file system has no sockets
//! (exFAT), it lies in the runtime folder, and the lock's record names it.

use std::{
    io,
    path::{Path, PathBuf},
};

use interprocess::local_socket::{
    GenericFilePath, ListenerOptions, ToFsName as _,
    tokio::{Listener, Stream, prelude::*},
};

use super::short_name;
use crate::home::Home;

/// Longest path of a socket, in bytes: the least of what systems take (macOS), without the
/// terminating zero.
const PATH_BYTES_MAX: usize = 103;

pub(super) fn path_of(home: &Home) -> PathBuf {
    let path = home.control_socket();
    if path.as_os_str().len() <= PATH_BYTES_MAX {
        path
    } else {
        in_runtime_folder(&path)
    }
}

pub(super) async fn connect(path: &Path, home: &Home) -> io::Result<Stream> {
    check_owner(path, home.folder())?;
    Stream::connect(path.to_fs_name::<GenericFilePath>()?).await
}

/// Changes `path` if no socket can be made there.
pub(super) fn listen(path: &mut PathBuf) -> io::Result<Listener> {
    remove_left_over(path)?;
    bind(path).or_else(|error| {
        tracing::debug!(%error, "the control socket goes to the runtime folder");
        remove_left_over(path)?;
        *path = in_runtime_folder(path);
        remove_left_over(path)?;
        bind(path)
    })
}

fn in_runtime_folder(path: &Path) -> PathBuf {
    // Two profiles may have the same relative path.
    let absolute = std::path::absolute(path);
    runtime_folder().join(short_name(absolute.as_deref().unwrap_or(path)) + ".sock")
}

fn bind(path: &Path) -> io::Result<Listener> {
    let name = path.to_fs_name::<GenericFilePath>()?;
    let listener = ListenerOptions::new().name(name).create_tokio()?;
    close_to_others(path)?;
    Ok(listener)
}

/// The user's folder for sockets, or a folder of our own below the one for temporary files.
fn runtime_folder() -> PathBuf {
    match std::env::var_os("XDG_RUNTIME_DIR") {
        Some(folder) if !folder.is_empty() => PathBuf::from(folder),
        _ => std::env::temp_dir(),
    }
}

/// Accepts a socket of this user, or of the profile's owner, whose node root may use.
fn check_owner(socket: &Path, profile: &Path) -> io::Result<()> {
    use std::os::unix::fs::MetadataExt as _;
    let owner = std::fs::symlink_metadata(socket)?.uid();
    if owner == rustix::process::geteuid().as_raw() || owner == std::fs::metadata(profile)?.uid() {
        return Ok(());
    }
    let why = format!("its owner is the user {owner}");
    Err(io::Error::new(io::ErrorKind::PermissionDenied, why))
}

fn remove_left_over(path: &Path) -> io::Result<()> {
    use std::os::unix::fs::FileTypeExt as _;
    match std::fs::symlink_metadata(path) {
        Ok(found) if found.file_type().is_socket() => std::fs::remove_file(path),
        // exFAT over FUSE makes this in place of a socket.
        Ok(found) if found.is_file() && found.len() == 0 => std::fs::remove_file(path),
        Ok(_) => Err(io::Error::new(
            io::ErrorKind::AlreadyExists,
            "there is something that is no socket",
        )),
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        Err(error) => Err(error),
    }
}

fn close_to_others(path: &Path) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt as _;
    std::fs::set_permissions(path, std::fs::Permissions::from_mode(0o600))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::home::DEFAULT_PROFILE;

    #[test]
    fn a_path_that_is_too_long_is_replaced_by_a_short_one() {
        let socket_in = |folder: &str| {
            let home = Home::locate(Some(Path::new(folder)), DEFAULT_PROFILE).expect("valid");
            path_of(&home)
        };
        assert_eq!(socket_in("/p"), Path::new("/p/control.sock"));
        let long = format!("/{}", "x".repeat(120));
        let short = socket_in(&long);
        assert!(short.as_os_str().len() <= PATH_BYTES_MAX, "{short:?}");
        assert_eq!(short, socket_in(&long));
        assert_ne!(short, socket_in(&format!("{long}y")));
    }

    #[test]
    fn a_socket_of_another_user_is_refused() {
        let own = tempfile::tempdir().expect("a temporary folder");
        let socket = own.path().join("control.sock");
        std::fs::write(&socket, "").expect("written");
        check_owner(&socket, own.path()).expect("it is ours");
        // Root can give a file away. To everybody else, the root folder is another user's.
        let is_given = std::os::unix::fs::chown(&socket, Some(54_321), None).is_ok();
        let foreign = if is_given { &socket } else { Path::new("/") };
        let error = check_owner(foreign, own.path()).expect_err("it is not ours");
        assert_eq!(error.kind(), io::ErrorKind::PermissionDenied);
        check_owner(foreign, foreign).expect("it is of the profile's owner");
    }

    #[test]
    fn only_a_socket_is_removed() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = folder.path().join("control.sock");
        std::fs::write(&path, "a file").expect("written");
        let error = remove_left_over(&path).expect_err("it is no socket");
        assert_eq!(error.kind(), io::ErrorKind::AlreadyExists);
        std::fs::remove_file(&path).expect("removed");
        drop(std::os::unix::net::UnixListener::bind(&path).expect("bound"));
        remove_left_over(&path).expect("a socket that nobody serves");
        assert!(!path.exists());
    }

    #[tokio::test]
    async fn a_folder_that_takes_no_socket_gets_one_elsewhere() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let mut path = folder.path().join("missing/control.sock");
        let _listener = listen(&mut path).expect("it listens");
        assert_eq!(path.parent(), Some(runtime_folder().as_path()));
        std::os::unix::net::UnixStream::connect(path).expect("it is there");
    }
}

//! The control socket on Windows: a named pipe.
//!
//! All users of a machine share the names of pipes, so the node admits its own user only, and a command checks
//! whose pipe it has reached.

use std::{
    io,
    os::windows::io::AsHandle as _,
    path::{Path, PathBuf},
};

use interprocess::{
    local_socket::{
        GenericFilePath, ListenerOptions, ToFsName as _,
        tokio::{Listener, Stream, prelude::*},
    },
    os::windows::local_socket::ListenerOptionsExt as _,
};

use super::short_name;
use crate::{home::Home, platform::acl};

pub(super) fn path_of(home: &Home) -> PathBuf {
    // A folder has many spellings. One that does not exist has no node.
    let folder = home.folder().canonicalize();
    let name = short_name(folder.as_deref().unwrap_or(home.folder()));
    format!(r"\\.\pipe\{name}").into()
}

pub(super) async fn connect(path: &Path, _home: &Home) -> io::Result<Stream> {
    let stream = Stream::connect(path.to_fs_name::<GenericFilePath>()?).await?;
    let Stream::NamedPipe(pipe) = &stream;
    let owner = acl::owner_of(pipe.as_handle())?;
    if owner != acl::user_sid()? {
        let why = format!("its owner is the user {owner}");
        return Err(io::Error::new(io::ErrorKind::PermissionDenied, why));
    }
    Ok(stream)
}

pub(super) fn listen(path: &Path) -> io::Result<Listener> {
    let options = ListenerOptions::new().name(path.to_fs_name::<GenericFilePath>()?);
    options
        .security_descriptor(acl::for_user_alone()?)
        .create_tokio()
}

#[cfg(test)]
mod tests {
    use interprocess::os::windows::security_descriptor::SecurityDescriptor;
    use widestring::u16cstr;

    use super::*;
    use crate::home::DEFAULT_PROFILE;

    fn home(folder: &Path) -> Home {
        Home::locate(Some(folder), DEFAULT_PROFILE).expect("valid")
    }

    #[test]
    fn each_folder_has_one_pipe() {
        let [one, other] = [(); 2].map(|()| tempfile::tempdir().expect("a temporary folder"));
        let slashed = one.path().display().to_string().replace('\\', "/") + "/.";
        assert_eq!(path_of(&home(one.path())), path_of(&home(slashed.as_ref())));
        assert_ne!(path_of(&home(one.path())), path_of(&home(other.path())));
    }

    #[tokio::test]
    async fn only_a_pipe_of_this_user_is_used() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let home = home(folder.path());
        let path = path_of(&home);
        let ours = listen(&path).expect("the name is free");
        drop(connect(&path, &home).await.expect("it is ours"));
        drop(ours);

        // Only an administrator can give a pipe to that group.
        let path = path.with_added_extension("other");
        let of_administrators = SecurityDescriptor::deserialize(u16cstr!("O:BAD:(A;;FA;;;WD)"));
        let name = path.as_path().to_fs_name::<GenericFilePath>();
        let options = ListenerOptions::new().name(name.expect("a pipe"));
        let options = options.security_descriptor(of_administrators.expect("SDDL"));
        if let Ok(_theirs) = options.create_tokio() {
            let error = connect(&path, &home).await.expect_err("it is not ours");
            assert_eq!(error.kind(), io::ErrorKind::PermissionDenied);
        }
    }
}

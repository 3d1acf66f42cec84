//! Access control lists that admit this user alone: what modes 0600 and 0700 are on Unix.
//!
//! They are written in SDDL
//! (<https://learn.microsoft.com/en-us/windows/win32/secauthz/security-descriptor-string-format>).
#![expect(
    unsafe_code,
    reason = "the standard library has no security descriptors"
)]

use std::{
    ffi::c_void,
    fs::File,
    io,
    os::windows::{
        ffi::OsStrExt as _,
        io::{AsRawHandle as _, BorrowedHandle, FromRawHandle as _, OwnedHandle},
    },
    path::{Component, Path, Prefix},
    ptr::{null, null_mut},
};

use interprocess::os::windows::security_descriptor::{
    AsSecurityDescriptor, AsSecurityDescriptorExt, BorrowedSecurityDescriptor, SecurityDescriptor,
};
use widestring::{U16CStr, U16CString};
use windows_sys::Win32::{
    Foundation::{GENERIC_READ, GENERIC_WRITE, INVALID_HANDLE_VALUE, LocalFree},
    Security::{
        Authorization::{
            ConvertSidToStringSidW, GetNamedSecurityInfoW, GetSecurityInfo, SE_FILE_OBJECT,
            SE_KERNEL_OBJECT, SetNamedSecurityInfoW,
        },
        DACL_SECURITY_INFORMATION, GetTokenInformation, OWNER_SECURITY_INFORMATION,
        PROTECTED_DACL_SECURITY_INFORMATION, PSID, SECURITY_ATTRIBUTES, SetFileSecurityW,
        TOKEN_QUERY, TOKEN_USER, TokenUser,
    },
    Storage::FileSystem::{
        CREATE_NEW, CreateFileW, FILE_ATTRIBUTE_NORMAL, FILE_SHARE_DELETE, FILE_SHARE_READ,
        FILE_SHARE_WRITE,
    },
    System::Threading::{GetCurrentProcess, OpenProcessToken},
};

/// From this length on, a path needs the prefix `\\?\`.
const PATH_UNITS_MAX: usize = 248;

/// A descriptor with this user as owner, and as the only one who has access.
pub(crate) fn for_user_alone() -> io::Result<SecurityDescriptor> {
    let user = user_sid()?;
    parse(&format!("O:{user}D:P(A;;FA;;;{user})"))
}

/// Creates a file for reading and writing. Nobody else has access at any moment.
pub(crate) fn create_new(path: &Path) -> io::Result<File> {
    let path = wide(path)?;
    let descriptor = for_user_alone()?;
    let attributes = SECURITY_ATTRIBUTES {
        nLength: size_of::<SECURITY_ATTRIBUTES>() as u32,
        lpSecurityDescriptor: descriptor.as_sd().cast_mut(),
        bInheritHandle: 0,
    };
    // SAFETY: the path ends in a zero, and it and the descriptor outlive the call.
    let handle = unsafe {
        CreateFileW(
            path.as_ptr(),
            GENERIC_READ | GENERIC_WRITE,
            // As in the standard library. The file is renamed while it is open.
            FILE_SHARE_READ | FILE_SHARE_WRITE | FILE_SHARE_DELETE,
            &raw const attributes,
            CREATE_NEW,
            FILE_ATTRIBUTE_NORMAL,
            null_mut(),
        )
    };
    succeeded((handle != INVALID_HANDLE_VALUE).into())?;
    // SAFETY: the handle is valid, and nothing else owns it.
    Ok(unsafe { File::from_raw_handle(handle) })
}

/// Closes a folder to others, with all that is made in it later. `with_content` also closes what is there.
pub(crate) fn close_folder(folder: &Path, with_content: bool) -> io::Result<()> {
    let descriptor = parse(&format!("D:P(A;OICI;FA;;;{})", user_sid()?))?;
    // Closing the content visits every file.
    if entries_of(folder)? == entries(&descriptor)? {
        return Ok(());
    }
    let path = wide(folder)?;
    let what = DACL_SECURITY_INFORMATION | PROTECTED_DACL_SECURITY_INFORMATION;
    if with_content {
        let (list, _) = descriptor.dacl()?.expect("the text has a list");
        let none = null_mut();
        // SAFETY: the path ends in a zero, and the list lives as long as its descriptor.
        status(unsafe {
            SetNamedSecurityInfoW(
                path.as_ptr(),
                SE_FILE_OBJECT,
                what,
                none,
                none,
                list.cast(),
                null(),
            )
        })?;
    }
    // This call sets exactly this list, and on the folder alone.
    // SAFETY: the path ends in a zero, and the call only reads the descriptor.
    succeeded(unsafe { SetFileSecurityW(path.as_ptr(), what, descriptor.as_sd().cast_mut()) })
}

/// The SID of the owner of a pipe.
pub(crate) fn owner_of(pipe: BorrowedHandle<'_>) -> io::Result<String> {
    let mut owner = null_mut();
    let mut descriptor = Local(null_mut());
    // SAFETY: the handle is open, and each pointer is null or leads to a place for the answer.
    status(unsafe {
        GetSecurityInfo(
            pipe.as_raw_handle(),
            SE_KERNEL_OBJECT,
            OWNER_SECURITY_INFORMATION,
            &raw mut owner,
            null_mut(),
            null_mut(),
            null_mut(),
            &raw mut descriptor.0,
        )
    })?;
    // SAFETY: the SID lies in the descriptor, which is freed only afterwards.
    unsafe { text_of(owner) }
}

/// The SID of the user of this process, such as `S-1-5-21-...`.
pub(crate) fn user_sid() -> io::Result<String> {
    let mut token = null_mut();
    // SAFETY: the handle of the current process is always valid.
    succeeded(unsafe { OpenProcessToken(GetCurrentProcess(), TOKEN_QUERY, &raw mut token) })?;
    // SAFETY: the call has opened it for us.
    let token = unsafe { OwnedHandle::from_raw_handle(token) };
    // Room for a `TOKEN_USER` and the longest SID (68 bytes), aligned for pointers.
    let mut buffer = [0_u64; 16];
    let mut length = 0;
    let pointer = buffer.as_mut_ptr();
    let size = size_of_val(&buffer) as u32;
    // SAFETY: the call writes at most `size` bytes. On success they begin with a `TOKEN_USER`, whose SID lies in
    // the buffer too.
    unsafe {
        let token = token.as_raw_handle();
        succeeded(GetTokenInformation(
            token,
            TokenUser,
            pointer.cast(),
            size,
            &raw mut length,
        ))?;
        text_of((*pointer.cast::<TOKEN_USER>()).User.Sid)
    }
}

/// The entries of the access control list of a file or folder.
fn entries_of(path: &Path) -> io::Result<String> {
    let path = wide(path)?;
    let mut descriptor = Local(null_mut());
    // SAFETY: the path ends in a zero. On success the descriptor is valid until `Local` frees it.
    unsafe {
        status(GetNamedSecurityInfoW(
            path.as_ptr(),
            SE_FILE_OBJECT,
            DACL_SECURITY_INFORMATION,
            null_mut(),
            null_mut(),
            null_mut(),
            null_mut(),
            &raw mut descriptor.0,
        ))?;
        entries(&BorrowedSecurityDescriptor::from_ptr(descriptor.0))
    }
}

/// The entries without the flags of the list, which the system adds to.
fn entries(descriptor: &impl AsSecurityDescriptor) -> io::Result<String> {
    let text = descriptor.serialize(DACL_SECURITY_INFORMATION, U16CStr::to_string_lossy)?;
    Ok(text.trim_start_matches(|c| c != '(').to_owned())
}

fn parse(sddl: &str) -> io::Result<SecurityDescriptor> {
    SecurityDescriptor::deserialize(&U16CString::from_str_truncate(sddl))
}

/// # Safety
/// `sid` must be null or point to a SID.
unsafe fn text_of(sid: PSID) -> io::Result<String> {
    let mut text = null_mut();
    // SAFETY: the call checks the SID. On success the text ends in a zero, and is ours to free.
    unsafe {
        succeeded(ConvertSidToStringSidW(sid, &raw mut text))?;
        let _owned = Local(text.cast());
        Ok(U16CStr::from_ptr_str(text).to_string_lossy())
    }
}

/// A path as the system takes it, also a long one.
fn wide(path: &Path) -> io::Result<U16CString> {
    let path = std::path::absolute(path)?;
    let units = Vec::from_iter(path.as_os_str().encode_wide());
    let (prefix, rest) = match path.components().next() {
        Some(Component::Prefix(start)) if units.len() >= PATH_UNITS_MAX => match start.kind() {
            Prefix::Disk(_) => (r"\\?\", &units[..]),
            Prefix::UNC(..) => (r"\\?\UNC", &units[1..]),
            _ => ("", &units[..]),
        },
        _ => ("", &units[..]),
    };
    let units = Vec::from_iter(prefix.encode_utf16().chain(rest.iter().copied()));
    U16CString::from_vec(units).map_err(|_| io::ErrorKind::InvalidFilename.into())
}

/// Memory that the system has allocated for an answer.
struct Local(*mut c_void);

impl Drop for Local {
    fn drop(&mut self) {
        // SAFETY: it is null or came from `LocalAlloc`, and is freed once.
        unsafe { LocalFree(self.0) };
    }
}

fn succeeded(result: i32) -> io::Result<()> {
    match result {
        0 => Err(io::Error::last_os_error()),
        _ => Ok(()),
    }
}

fn status(code: u32) -> io::Result<()> {
    match code {
        0 => Ok(()),
        _ => Err(io::Error::from_raw_os_error(code.cast_signed())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Whom the entries name, but the system's own account, which Wine adds.
    fn admitted(path: &Path) -> Vec<String> {
        trustees(&entries_of(path).expect("it has a list"))
    }

    fn trustees(entries: &str) -> Vec<String> {
        let names = entries
            .split_terminator(')')
            .filter_map(|entry| entry.rsplit(';').next());
        names
            .filter(|name| *name != "SY")
            .map(str::to_owned)
            .collect()
    }

    fn user() -> Vec<String> {
        trustees(&entries(&for_user_alone().expect("made")).expect("written"))
    }

    /// A folder in which everybody may do everything.
    fn open_folder() -> tempfile::TempDir {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let path = wide(folder.path());
        let open = parse("D:P(A;OICI;FA;;;WD)");
        let path = path.expect("a path");
        let open = open.expect("SDDL");
        // SAFETY: as in `close_folder`.
        let set = unsafe {
            SetFileSecurityW(
                path.as_ptr(),
                DACL_SECURITY_INFORMATION,
                open.as_sd().cast_mut(),
            )
        };
        succeeded(set).expect("it is ours");
        assert_ne!(admitted(folder.path()), user());
        folder
    }

    #[test]
    fn a_new_file_admits_the_user_alone_in_an_open_folder() {
        let folder = open_folder();
        let deep = folder.path().join("a".repeat(200)).join("b".repeat(100));
        std::fs::create_dir_all(&deep).expect("made");
        for path in [folder.path().join("切符.txt"), deep.join("ticket.txt")] {
            create_new(&path).expect("made");
            assert_eq!(admitted(&path), user());
            let again = create_new(&path).expect_err("it is there");
            assert_eq!(again.kind(), io::ErrorKind::AlreadyExists);
        }
    }

    #[test]
    fn a_closed_folder_admits_the_user_alone() {
        for with_content in [true, false] {
            let folder = open_folder();
            close_folder(folder.path(), with_content).expect("closed");
            assert_eq!(admitted(folder.path()), user(), "{with_content}");
        }
    }
}

//! A profile's place on the disk.
//!
//! Owns the names of its files, their permissions (folders 0700, files 0600; on Windows an ACL for the user
//! alone) and the UDP port that the profile keeps. Must never widen a permission, and never touch what another program
//! put into a folder that a user named.

mod state;

use std::{
    fs::{self, File, OpenOptions},
    io::{self, Write as _},
    net::{Ipv4Addr, UdpSocket},
    path::{Path, PathBuf},
};

use etcetera::BaseStrategy as _;
use kukuri_application::catalogue::problems::FileProblem;
use kukuri_domain::file::safe_name;
use rand::RngExt as _;

use crate::failure::{Failure, not_written};

/// The name of the program's folders.
const PROGRAM: &str = "kukuri";

/// The profile without a name.
pub const DEFAULT_PROFILE: &str = "default";

/// Ports that profiles draw from: registered by few programs, and below those that systems hand
/// out for outgoing connections, so that the port is still free after a restart.
const PORTS: std::ops::Range<u16> = 20_000..32_000;

/// How many ports are tried before the system chooses one.
const PORT_ATTEMPTS: usize = 20;

/// Longest name of a profile, in characters: with the folder's path it must stay far below the
/// 107 bytes of a socket's path.
const PROFILE_CHARS_MAX: usize = 32;

/// A path that begins with `~/` leads into the user's home folder, also where no shell has read it:
/// in a configuration file, and in a variable that a service manager sets.
pub fn in_home_folder(path: &Path) -> PathBuf {
    let Ok(rest) = path.strip_prefix("~") else {
        return path.to_owned();
    };
    match etcetera::home_dir() {
        Ok(home) if rest.as_os_str().is_empty() => home,
        Ok(home) => home.join(rest),
        // A user without one has a folder of this name, if any.
        Err(_) => path.to_owned(),
    }
}

/// Where a profile keeps its files. Nothing is touched before [`Home::create`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Home {
    profile: String,
    data: PathBuf,
    config: PathBuf,
    state: PathBuf,
}

impl Home {
    /// The home of `profile`: everything under `folder` where one is named, otherwise under the
    /// user's homes for data, configuration and state.
    ///
    /// # Errors
    /// When the name is not allowed, or the user has no home folder.
    pub fn locate(folder: Option<&Path>, profile: &str) -> Result<Self, Failure> {
        let is_plain =
            |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-' || c == '_';
        let length = profile.chars().count();
        let refused = || {
            Failure::from(FileProblem::InvalidProfileName {
                name: profile.to_owned(),
                chars_max: PROFILE_CHARS_MAX,
            })
        };
        if length == 0 || length > PROFILE_CHARS_MAX || !profile.chars().all(is_plain) {
            return Err(refused());
        }
        if cfg!(windows) && safe_name(profile) != profile {
            return Err(refused().detail(format!(
                "Windows reserves the name '{profile}' for a device"
            )));
        }
        let profile = profile.to_owned();
        if let Some(folder) = folder {
            let folder = in_home_folder(folder);
            return Ok(Self {
                profile,
                data: folder.clone(),
                config: folder.clone(),
                state: folder,
            });
        }
        let base = etcetera::choose_base_strategy().map_err(|_| FileProblem::NoHomeFolder)?;
        // Only where the specification of XDG holds there is a folder for state.
        let state = base.state_dir().unwrap_or_else(|| base.data_dir());
        Ok(Self {
            data: base.data_dir().join(PROGRAM).join(&profile),
            config: base.config_dir().join(PROGRAM).join(&profile),
            state: state.join(PROGRAM).join(&profile),
            profile,
        })
    }

    /// The profile's name.
    pub fn profile(&self) -> &str {
        &self.profile
    }

    /// The folder of database, vault and lock.
    pub fn folder(&self) -> &Path {
        &self.data
    }

    /// The configuration file; it need not exist.
    pub fn config_file(&self) -> PathBuf {
        self.config.join("config.toml")
    }

    /// The database.
    pub fn database(&self) -> PathBuf {
        self.data.join("kukuri.db")
    }

    /// The names of private topics, which outlast the database.
    pub fn names_file(&self) -> PathBuf {
        self.data.join("kukuri.names")
    }

    /// The sealed vault.
    pub fn vault(&self) -> PathBuf {
        self.data.join("vault")
    }

    /// What the profile says about its keys.
    pub fn identity_file(&self) -> PathBuf {
        self.data.join("identity")
    }

    /// The lock.
    pub fn lock_file(&self) -> PathBuf {
        self.data.join("lock")
    }

    /// The control socket.
    pub fn control_socket(&self) -> PathBuf {
        self.data.join("control.sock")
    }

    /// The folder of what serves browsers: their sessions, the self-signed certificate, the port and uploads.
    pub fn web_folder(&self) -> PathBuf {
        self.data.join("web")
    }

    /// Whether this process is root, and the database is another user's.
    pub fn is_borrowed_by_root(&self) -> bool {
        #[cfg(unix)]
        {
            use std::os::unix::fs::MetadataExt as _;
            rustix::process::geteuid().is_root()
                && self.database().metadata().is_ok_and(|it| it.uid() != 0)
        }
        #[cfg(not(unix))]
        false
    }

    /// Checks that no part of the profile lies behind a link to nothing. A node would take it for lost.
    ///
    /// # Errors
    /// When a link leads nowhere.
    pub fn check_links(&self) -> Result<(), Failure> {
        let parts = [
            self.database(),
            self.names_file(),
            self.identity_file(),
            self.data.join("files"),
        ];
        parts.iter().try_for_each(|part| check_link(part))
    }

    /// Makes the folder, for its owner only. A folder that exists is closed to others if it is
    /// empty or a profile already; in any other folder only our own files are closed.
    ///
    /// # Errors
    /// When a link leads nowhere, a file is in the way, or the folder cannot be written.
    pub fn create(&self) -> Result<(), Failure> {
        self.check_links()?;
        make_folder(&self.data)?;
        let closed = is_ours(&self.data).and_then(|is_ours| close_folder(&self.data, is_ours));
        closed.map_err(not_writable(&self.data))
    }

    /// The UDP port that this profile keeps, drawn at random the first time, so that its peers
    /// and the router's mapping find it again after a restart.
    ///
    /// # Errors
    /// When the port cannot be read or recorded.
    pub fn port(&self) -> Result<u16, Failure> {
        let path = self.data.join("port");
        let kept = match fs::read_to_string(&path) {
            // Another content is replaced by a new port.
            Ok(text) => text.trim().parse::<u16>().ok().filter(|port| *port > 0),
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            Err(error) => return Err(not_writable(&path)(error)),
        };
        if let Some(port) = kept {
            return Ok(port);
        }
        let port = draw_port();
        let written = create_private(&path).and_then(|mut file| writeln!(file, "{port}"));
        written.map_err(not_writable(&path))?;
        Ok(port)
    }
}

/// A port that is free now.
fn draw_port() -> u16 {
    let mut random = rand::rng();
    let free = |port: &u16| UdpSocket::bind((Ipv4Addr::UNSPECIFIED, *port)).is_ok();
    std::iter::repeat_with(|| random.random_range(PORTS))
        .take(PORT_ATTEMPTS)
        .find(free)
        .unwrap_or(PORTS.start)
}

/// Whether nothing is at this path.
///
/// # Errors
/// If that cannot be known, as behind a link to a disk that is not mounted.
pub fn is_absent(path: &Path) -> io::Result<bool> {
    match fs::metadata(path) {
        // The first write reports a file in a folder's place.
        Err(error)
            if matches!(
                error.kind(),
                io::ErrorKind::NotFound | io::ErrorKind::NotADirectory
            ) =>
        {
            check_link(path).map(|()| true).map_err(io::Error::other)
        }
        found => found.map(|_| false),
    }
}

/// The bytes of a file; `None` if it [is absent](is_absent).
///
/// # Errors
/// If it may exist, and cannot be read.
pub fn read_if_present(path: &Path) -> io::Result<Option<Vec<u8>>> {
    (!is_absent(path)?).then(|| fs::read(path)).transpose()
}

/// Fails if the path, or a folder above it, is a link to nothing.
fn check_link(path: &Path) -> Result<(), Failure> {
    let mut missing = path
        .ancestors()
        .take_while(|part| matches!(part.try_exists(), Ok(false)));
    // Only a link can be read so.
    match missing.find_map(|part| Some((part.to_owned(), part.read_link().ok()?))) {
        Some((path, target)) => Err(Failure::from(FileProblem::BrokenLink {
            path: path.display().to_string(),
            target: target.display().to_string(),
        })),
        None => Ok(()),
    }
}

/// Whether there is no room: on the disk, or in what a quota leaves of it to this user.
pub fn is_full(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded
    )
}

/// Opens a file for writing from its start, readable by its owner only.
pub(crate) fn create_private(path: &Path) -> io::Result<File> {
    let file = private_options()
        .write(true)
        .create(true)
        .truncate(true)
        .open(path)?;
    close_to_others(&file)?;
    Ok(file)
}

/// Replaces a file at once, and makes its folder. When it returns `Ok`, the file is on the disk, readable by
/// its owner only.
///
/// # Errors
/// The system's; then the earlier file stays.
pub fn replace_private(path: &Path, bytes: &[u8]) -> io::Result<()> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    let new = path.with_added_extension("new");
    let mut file = create_private(&new)?;
    file.write_all(bytes)?;
    file.sync_all()?;
    fs::rename(&new, path)?;
    sync_folder(path)
}

/// Creates a file that only its owner can read, in any folder.
///
/// # Errors
/// [`io::ErrorKind::AlreadyExists`], or the system's error.
pub fn create_new_private(path: &Path) -> io::Result<File> {
    #[cfg(windows)]
    return crate::platform::acl::create_new(path);
    #[cfg(unix)]
    private_options()
        .read(true)
        .write(true)
        .create_new(true)
        .open(path)
}

/// How files in the folder of a profile are opened: readable by their owner only.
pub(crate) fn private_options() -> OpenOptions {
    #[allow(unused_mut)] // Only Unix has modes.
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600);
    options
}

/// A builder of folders that only their owner can open.
pub fn private_folder_builder() -> fs::DirBuilder {
    #[allow(unused_mut)] // Only Unix has modes.
    let mut builder = fs::DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
    builder
}

/// Removes a file. It is no error if there is none.
///
/// # Errors
/// The system's error if the file stays.
pub fn remove_if_there(path: &Path) -> io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
        removed => removed,
    }
}

/// Waits until the name of a new or renamed file is on the disk. Its folder holds the name.
///
/// # Errors
/// The system's error if the folder cannot be opened or written.
#[cfg(unix)]
pub fn sync_folder(path: &Path) -> io::Result<()> {
    let folder = path
        .parent()
        .filter(|folder| !folder.as_os_str().is_empty());
    File::open(folder.unwrap_or(Path::new(".")))?.sync_all()
}

/// Windows cannot sync a folder. NTFS journals names in order, so the next synced file takes them along.
///
/// # Errors
/// Never.
#[cfg(not(unix))]
pub fn sync_folder(_path: &Path) -> io::Result<()> {
    Ok(())
}

/// A file that existed keeps its mode when it is opened; this closes it.
#[cfg(unix)]
pub(crate) fn close_to_others(file: &File) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt as _;
    if file.metadata()?.permissions().mode() & 0o077 == 0 {
        return Ok(());
    }
    file.set_permissions(fs::Permissions::from_mode(0o600))
}

/// On Windows a file inherits the list of the profile's folder.
#[cfg(not(unix))]
pub(crate) fn close_to_others(_file: &File) -> io::Result<()> {
    Ok(())
}

fn make_folder(path: &Path) -> Result<(), Failure> {
    match private_folder_builder().recursive(true).create(path) {
        Ok(()) => Ok(()),
        Err(error) => Err(match blocking_file(path) {
            Some(path) => FileProblem::NotAFolder { path }.into(),
            None => not_writable(path)(error),
        }),
    }
}

/// The part of the path that exists and is no folder.
fn blocking_file(path: &Path) -> Option<String> {
    path.ancestors()
        .find(|part| part.exists() && !part.is_dir())
        .map(|part| part.display().to_string())
}

/// Whether a folder holds nothing, or a profile.
fn is_ours(folder: &Path) -> io::Result<bool> {
    let is_profile = folder.join("lock").exists() || folder.join("kukuri.db").exists();
    Ok(is_profile || fs::read_dir(folder)?.next().is_none())
}

#[cfg(unix)]
fn close_folder(folder: &Path, is_ours: bool) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt as _;
    if !is_ours || fs::metadata(folder)?.permissions().mode() & 0o077 == 0 {
        return Ok(());
    }
    fs::set_permissions(folder, fs::Permissions::from_mode(0o700))
}

/// Our files inherit the list of the folder, so any folder gets it. Others' files keep theirs.
#[cfg(windows)]
use crate::platform::acl::close_folder;

fn not_writable(path: &Path) -> impl FnOnce(io::Error) -> Failure {
    move |error| not_written(path, &error)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn home(folder: &Path) -> Home {
        Home::locate(Some(folder), DEFAULT_PROFILE).expect("a valid profile")
    }

    #[cfg(unix)]
    fn mode(path: &Path) -> u32 {
        use std::os::unix::fs::PermissionsExt as _;
        fs::metadata(path).expect("it exists").permissions().mode() & 0o777
    }

    #[test]
    #[cfg(unix)]
    fn folders_are_0700_and_files_0600() {
        let base = tempfile::tempdir().expect("a temporary folder");
        let home = home(&base.path().join("a/b"));
        home.create().expect("created");
        home.create_logs().expect("created");
        home.port().expect("a port");
        assert_eq!(mode(home.folder()), 0o700);
        assert_eq!(mode(&home.logs()), 0o700);
        assert_eq!(mode(&home.folder().join("port")), 0o600);
    }

    #[test]
    #[cfg(unix)]
    fn an_empty_folder_is_closed_and_a_foreign_one_left_alone() {
        use std::os::unix::fs::PermissionsExt as _;
        let base = tempfile::tempdir().expect("a temporary folder");
        for (name, content, expected) in [("empty", None, 0o700), ("foreign", Some("photo"), 0o755)]
        {
            let folder = base.path().join(name);
            fs::create_dir(&folder).expect("made");
            if let Some(content) = content {
                fs::write(folder.join(content), "x").expect("written");
            }
            fs::set_permissions(&folder, fs::Permissions::from_mode(0o755)).expect("set");
            home(&folder).create().expect("created");
            assert_eq!(mode(&folder), expected, "{name}");
        }
    }

    #[test]
    #[cfg(unix)]
    fn an_open_file_is_closed_to_others_when_it_is_used_again() {
        use std::os::unix::fs::PermissionsExt as _;
        let base = tempfile::tempdir().expect("a temporary folder");
        let path = base.path().join("file");
        fs::write(&path, "x").expect("written");
        fs::set_permissions(&path, fs::Permissions::from_mode(0o644)).expect("set");
        create_private(&path).expect("opened");
        assert_eq!(mode(&path), 0o600);
    }

    #[test]
    fn a_tilde_is_the_home_folder() {
        let user = etcetera::home_dir().expect("who runs tests has one");
        let folder = |path: &str| home(Path::new(path)).folder().to_owned();
        assert_eq!(folder("~/kukuri/a"), user.join("kukuri/a"));
        assert_eq!(folder("~"), user);
        for other in ["/x/~/y", "~mika/x", "x~", "./~/x"] {
            assert_eq!(folder(other), Path::new(other));
        }
        assert_eq!(
            home(Path::new("~/k")).config_file(),
            user.join("k/config.toml")
        );
    }

    #[test]
    fn the_port_is_kept() {
        let base = tempfile::tempdir().expect("a temporary folder");
        let home = home(base.path());
        let port = home.port().expect("a port");
        assert!(PORTS.contains(&port));
        assert_eq!(home.port().expect("a port"), port);
        fs::write(base.path().join("port"), "nonsense").expect("written");
        let other = home.port().expect("a new port");
        assert_eq!(home.port().expect("a port"), other);
    }

    #[test]
    fn a_file_in_the_way_is_named() {
        let base = tempfile::tempdir().expect("a temporary folder");
        let file = base.path().join("file");
        fs::write(&file, "x").expect("written");
        for folder in [file.clone(), file.join("below")] {
            let path = file.display().to_string();
            assert_eq!(
                home(&folder).create(),
                Err(FileProblem::NotAFolder { path }.into())
            );
        }
    }

    #[test]
    fn profile_names_stay_inside_the_data_home() {
        for bad in ["", "..", "a/b", "Ä", "A", &"x".repeat(33)] {
            let name = bad.to_owned();
            let problem = FileProblem::InvalidProfileName {
                name,
                chars_max: 32,
            };
            assert_eq!(Home::locate(None, bad), Err(problem.into()));
        }
        assert!(Home::locate(Some(Path::new("/x")), "work-2").is_ok());
    }
}

//! File systems that are unfit for the database: those on the network, and those whose locks end at one mount.

use std::{fs, path::Path};

use kukuri_application::catalogue::findings::Finding;

/// SQLite's write-ahead log needs memory that all users of the file share, which a network cannot give.
const NETWORK_TYPES: [&str; 10] = [
    "afs",
    "ceph",
    "cifs",
    "fuse.ceph-fuse",
    "fuse.glusterfs",
    "lustre",
    "nfs",
    "nfs4",
    "smb3",
    "smbfs",
];

/// File systems without common locks. Plain `fuse` is what bindfs and davfs2 call themselves.
const TYPES: [&str; 10] = [
    "9p",
    "fuse",
    "fuse.bindfs",
    "fuse.gcsfuse",
    "fuse.gvfsd-fuse",
    "fuse.rclone",
    "fuse.s3fs",
    "fuse.sshfs",
    "fuse.vmhgfs-fuse",
    "vboxsf",
];

/// Options that keep the locks of NFS and SMB on one machine.
const OPTIONS: [&str; 5] = [
    "nolock",
    "local_lock=all",
    "local_lock=flock",
    "local_lock=posix",
    "nobrl",
];

/// The warning about the file system of this path, if it is unfit.
pub(super) fn find_unfit(path: &Path) -> Option<Finding> {
    // Only Linux has this list, and the path need not exist yet.
    let mounts = fs::read("/proc/self/mounts").ok()?;
    let path = path.ancestors().find_map(|it| it.canonicalize().ok())?;
    find_in(&String::from_utf8_lossy(&mounts), &path)
}

fn find_in(mounts: &str, path: &Path) -> Option<Finding> {
    let above = mounts.lines().filter_map(|line| {
        let mut fields = line.split(' ');
        let point = fields.nth(1)?.replace(r"\040", " ").replace(r"\134", r"\");
        path.starts_with(&point)
            .then_some((point.len(), fields.next()?, fields.next()?))
    });
    // Of several at one place, the last covers the others.
    let (_, kind, options) = above.max_by_key(|(length, ..)| *length)?;
    let file_system = kind.to_owned();
    match options.split(',').find(|it| OPTIONS.contains(it)) {
        Some(option) => Some(Finding::LocalLocks {
            file_system: format!("{kind}, {option}"),
        }),
        None if TYPES.contains(&kind) => Some(Finding::LocalLocks { file_system }),
        None if NETWORK_TYPES.contains(&kind) => Some(Finding::NetworkShare { file_system }),
        None => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_nearest_mount_decides() {
        let mounts = "auto /my\\040nas autofs rw 0 0\n\
                      nas:/a /my\\040nas nfs rw,nolock,local_lock=all 0 0\n\
                      nas:/b /my\\040nas/b nfs4 rw,local_lock=none 0 0\n\
                      aoi@pi: /pi fuse.sshfs rw 0 0\n\
                      //nas/c /smb cifs rw,vers=3.1.1 0 0\n\
                      /dev/sda1 / fuseblk rw 0 0\n";
        let locks = |it: &str| Finding::LocalLocks {
            file_system: it.to_owned(),
        };
        let share = |it: &str| Finding::NetworkShare {
            file_system: it.to_owned(),
        };
        for (path, expected) in [
            ("/my nas/home", Some(locks("nfs, nolock"))),
            ("/my nas/b/home", Some(share("nfs4"))),
            ("/smb/home", Some(share("cifs"))),
            ("/pi", Some(locks("fuse.sshfs"))),
            ("/pictures", None),
        ] {
            assert_eq!(find_in(mounts, Path::new(path)), expected);
        }
    }
}

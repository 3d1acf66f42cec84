//! File systems whose locks are known to end at one machine or one mount.

use std::{fs, path::Path};

/// Plain `fuse` is what bindfs and davfs2 call themselves.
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

/// Options of NFS and SMB.
const OPTIONS: [&str; 5] = [
    "nolock",
    "local_lock=all",
    "local_lock=flock",
    "local_lock=posix",
    "nobrl",
];

/// The file system of this path, if it is such a one.
pub(super) fn find_local_locks(path: &Path) -> Option<String> {
    // Only Linux has this list, and the path need not exist yet.
    let mounts = fs::read("/proc/self/mounts").ok()?;
    let path = path.ancestors().find_map(|it| it.canonicalize().ok())?;
    find_in(&String::from_utf8_lossy(&mounts), &path)
}

fn find_in(mounts: &str, path: &Path) -> Option<String> {
    let above = mounts.lines().filter_map(|line| {
        let mut fields = line.split(' ');
        let point = fields.nth(1)?.replace(r"\040", " ").replace(r"\134", r"\");
        path.starts_with(&point)
            .then_some((point.len(), fields.next()?, fields.next()?))
    });
    // Of several at one place, the last covers the others.
    let (_, kind, options) = above.max_by_key(|(length, ..)| *length)?;
    match options.split(',').find(|it| OPTIONS.contains(it)) {
        Some(option) => Some(format!("{kind}, {option}")),
        None => TYPES.contains(&kind).then(|| kind.to_owned()),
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
                      /dev/sda1 / fuseblk rw 0 0\n";
        for (path, expected) in [
            ("/my nas/home", Some("nfs, nolock")),
            ("/my nas/b/home", None),
            ("/pi", Some("fuse.sshfs")),
            ("/pictures", None),
        ] {
            assert_eq!(find_in(mounts, Path::new(path)).as_deref(), expected);
        }
    }
}

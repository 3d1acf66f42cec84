//! Whether other users of this machine can read a file that holds a secret.
//!
//! The file's mode alone does not say so. systemd hands out credentials with the mode 0440 and root's group, and a file
//! with the mode 0644 is safe in a folder that nobody else may enter. Must never open the file, which may be a pipe.

use std::path::Path;

/// Whether a user other than root, the file's owner and this process's user can read the file.
///
/// It is `false` for a file that does not exist, and on systems without Unix modes.
pub fn is_readable_by_others(path: &Path) -> bool {
    #[cfg(unix)]
    return unix::is_readable_by_others(path, &unix::Accounts::of_machine());
    #[cfg(not(unix))]
    {
        let _ = path;
        false
    }
}

#[cfg(unix)]
mod unix {
    use std::{fs, os::unix::fs::MetadataExt as _, path::Path};

    /// The bits of a mode that let other users read a file and enter a folder. The group's are three bits higher.
    const READ: u32 = 0o4;
    const ENTER: u32 = 0o1;

    const ROOT: u32 = 0;

    pub(super) fn is_readable_by_others(path: &Path, accounts: &Accounts) -> bool {
        // Kubernetes mounts each secret as a link into another folder.
        let Ok(file) = path.canonicalize() else {
            return false;
        };
        let mut folders = file.ancestors().skip(1);
        lets_others(&file, READ, accounts) && folders.all(|it| lets_others(it, ENTER, accounts))
    }

    fn lets_others(path: &Path, bit: u32, accounts: &Accounts) -> bool {
        let Ok(found) = path.metadata() else {
            return false;
        };
        // With an access control list, the group's bits also apply to the users on the list. systemd names only the
        // service's user there, and leaves the group to root.
        let is_group_shared = || {
            found.gid() != ROOT
                && (has_access_list(path) || accounts.has_other_member(found.gid(), found.uid()))
        };
        found.mode() & bit != 0 || (found.mode() & (bit << 3) != 0 && is_group_shared())
    }

    #[cfg(target_os = "linux")]
    fn has_access_list(path: &Path) -> bool {
        rustix::fs::getxattr_query(path, "system.posix_acl_access").is_ok()
    }

    #[cfg(not(target_os = "linux"))]
    fn has_access_list(_path: &Path) -> bool {
        false
    }

    /// The texts of `/etc/passwd` and `/etc/group`, and the user of this process.
    pub(super) struct Accounts {
        users: String,
        groups: String,
        own_id: u32,
    }

    impl Accounts {
        pub(super) fn of_machine() -> Self {
            // Without these files, every group counts as shared.
            let read = |path| fs::read_to_string(path).unwrap_or_default();
            Self {
                users: read("/etc/passwd"),
                groups: read("/etc/group"),
                own_id: rustix::process::geteuid().as_raw(),
            }
        }

        /// Whether a group has, or may have, a member other than root, `owner` and this process's user.
        fn has_other_member(&self, group: u32, owner: u32) -> bool {
            let listed = rows(&self.groups).find(|(_, id, _)| *id == group);
            let listed = listed.map_or("", |(_, _, members)| members);
            // If our own user is not in the file, the accounts are in a directory service, which we cannot see.
            let is_complete = rows(&self.users).any(|(_, id, _)| id == self.own_id);
            let mut others =
                rows(&self.users).filter(|(_, id, _)| ![ROOT, owner, self.own_id].contains(id));
            !is_complete
                || others.any(|(name, _, first_group)| {
                    first_group.parse() == Ok(group) || listed.split(',').any(|it| it == name)
                })
        }
    }

    /// The name, the id and the fourth field of each line: a user's first group, or a group's members.
    fn rows(text: &str) -> impl Iterator<Item = (&str, u32, &str)> {
        text.lines().filter_map(|line| {
            let mut fields = line.split(':');
            Some((fields.next()?, fields.nth(1)?.parse().ok()?, fields.next()?))
        })
    }

    #[cfg(test)]
    mod tests {
        use std::os::unix::fs::{PermissionsExt as _, symlink};

        use super::*;

        fn accounts(own_id: u32) -> Accounts {
            Accounts {
                users: "root:x:0:0\nkukuri:x:900:900\nmika:x:1000:100\ntaro:x:1001:1001\n".into(),
                groups: "users:x:100:\nkukuri:x:900:root\nlab:x:50:kukuri,taro\n".into(),
                own_id,
            }
        }

        #[test]
        fn a_group_is_shared_only_if_it_has_another_member() {
            assert!(!accounts(900).has_other_member(900, ROOT));
            assert!(accounts(900).has_other_member(100, ROOT));
            assert!(accounts(900).has_other_member(50, ROOT));
            assert!(!accounts(900).has_other_member(50, 1001));
            assert!(accounts(7000).has_other_member(900, ROOT));
        }

        #[test]
        fn the_file_and_each_of_its_real_folders_must_let_others_in() {
            let set_mode = |path: &Path, mode| {
                fs::set_permissions(path, fs::Permissions::from_mode(mode)).expect("it is ours");
            };
            // The user's own folder for temporary files may be closed to others.
            let outer = tempfile::tempdir_in("/tmp").expect("a temporary folder");
            let [inner, file, link] = ["in", "in/secret", "link"].map(|it| outer.path().join(it));
            fs::create_dir(&inner).expect("made");
            fs::write(&file, "secret").expect("written");
            symlink(&file, &link).expect("linked");
            let group = file.metadata().expect("there").gid();
            let alone = Accounts {
                users: "me:x:7:7".into(),
                groups: String::new(),
                own_id: 7,
            };
            let with_taro = Accounts {
                users: format!("me:x:7:7\ntaro:x:8:{group}"),
                groups: String::new(),
                own_id: 7,
            };
            for (modes, accounts, expected) in [
                ([0o755, 0o711, 0o644], &alone, true),
                ([0o755, 0o755, 0o600], &alone, false),
                ([0o755, 0o700, 0o644], &alone, false),
                ([0o700, 0o755, 0o444], &alone, false),
                ([0o755, 0o750, 0o644], &alone, false),
                ([0o755, 0o755, 0o440], &alone, false),
                ([0o755, 0o750, 0o440], &with_taro, group != ROOT),
            ] {
                for (path, mode) in [outer.path(), &inner, &file].into_iter().zip(modes) {
                    set_mode(path, mode);
                }
                assert_eq!(
                    is_readable_by_others(&link, accounts),
                    expected,
                    "{modes:?}"
                );
            }
        }
    }
}

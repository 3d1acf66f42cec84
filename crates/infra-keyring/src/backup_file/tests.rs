//! The layout, held by a backup of the first version, and what each kind of damage gives.

use std::io::Cursor;

use kukuri_application::ports::{BackupGroup, GroupSecret, GroupSecretName, SecretBytes};
use kukuri_domain::{
    DeviceId, EventId, UnixMs,
    roster::{InviteKey, MemberKey},
    topic::GroupId,
};
use proptest::prelude::*;

use super::*;

/// A backup with the passphrase "swordfish", as version 1 of this program wrote it. Backups of users
/// look like this, so it must open for ever.
const GOLDEN: &[u8] = include_bytes!("golden.kukuri-backup");

/// What is in it in place of a database.
const DATABASE: &[u8] = b"no database, but as good as one for the sealing";

fn passphrase(text: &str) -> PassphraseSource {
    PassphraseSource::Given(Passphrase::new(text).expect("not empty"))
}

fn contents() -> BackupContents {
    let secret = |name, byte| GroupSecret {
        name,
        bytes: SecretBytes::new([byte; 32]),
    };
    BackupContents {
        made_at: UnixMs(1_700_000_000_123),
        device: DeviceId([3; 32]),
        identity: SecretBytes::new([4; 32]),
        groups: vec![BackupGroup {
            group: GroupId([5; 32]),
            secrets: vec![
                secret(GroupSecretName::Epoch(EventId([6; 32])), 7),
                secret(GroupSecretName::Owner, 8),
                secret(GroupSecretName::Member(MemberKey([9; 32])), 10),
            ],
        }],
    }
}

fn written(contents: &BackupContents, database: &[u8]) -> Vec<u8> {
    let mut file = Vec::new();
    let passphrase = Passphrase::new("swordfish").expect("not empty");
    write_backup(
        &mut file,
        (&passphrase, KdfCost::WORTHLESS),
        contents,
        (&mut Cursor::new(database), database.len() as u64),
        &mut |_| Ok(()),
    )
    .expect("written");
    file
}

fn read(file: &[u8], with: &str) -> Result<(BackupContents, Vec<u8>), BackupError> {
    let sealed = SealedBackup::read(Cursor::new(file), Some(file.len() as u64))?;
    let open = sealed.unlock(&passphrase(with))?;
    let (contents, mut database) = (open.contents.clone(), Vec::new());
    assert!(open.database_bytes() < file.len() as u64);
    open.copy_database(&mut database, &mut |_| Ok(()))?;
    Ok((contents, database))
}

#[test]
fn a_backup_of_the_first_version_opens() {
    let (found, database) = read(GOLDEN, "swordfish").expect("it opens");
    assert_eq!(found, contents());
    assert_eq!(database, DATABASE);
}

#[test]
fn databases_of_every_length_come_back() {
    for length in [1, 65_535, 65_536, 65_537, 200_000] {
        let database: Vec<u8> = (0..length).map(|n: u32| n as u8).collect();
        let file = written(&contents(), &database);
        let (_, back) = read(&file, "swordfish").expect("it opens");
        assert!(back == database, "{length}");
    }
}

#[test]
fn a_ticket_stays_at_home() {
    let mut with_ticket = contents();
    with_ticket.groups[0].secrets.push(GroupSecret {
        name: GroupSecretName::Ticket(InviteKey([1; 32])),
        bytes: SecretBytes::new([1; 32]),
    });
    let file = written(&with_ticket, DATABASE);
    assert_eq!(read(&file, "swordfish").expect("it opens").0, contents());
}

#[test]
fn damage_a_cut_and_a_wrong_passphrase_are_told_apart() {
    let wrong = read(GOLDEN, "tuna");
    assert!(matches!(
        wrong,
        Err(BackupError::Passphrase(VaultError::WrongPassphrase))
    ));
    for length in 1..GOLDEN.len() {
        let cut = read(&GOLDEN[..length], "swordfish");
        let found = length as u64;
        assert!(
            matches!(cut, Err(BackupError::CutShort { found: n }) if n == found),
            "{length}: {cut:?}"
        );
    }
    for place in 0..GOLDEN.len() {
        let mut damaged = GOLDEN.to_vec();
        damaged[place] ^= 1;
        let damaged = read(&damaged, "swordfish");
        let is_told = match place {
            0..8 => matches!(damaged, Err(BackupError::NotABackup)),
            _ => matches!(damaged, Err(BackupError::Damaged)),
        };
        assert!(is_told, "{place}: {damaged:?}");
    }
    let mut newer = GOLDEN.to_vec();
    newer[8] = VERSION + 1;
    let newer = read(&newer, "swordfish");
    assert!(matches!(newer, Err(BackupError::Newer(found)) if found == VERSION + 1));
    let longer = read(&[GOLDEN, b"\n"].concat(), "swordfish");
    assert!(matches!(longer, Err(BackupError::Damaged)));
    assert!(matches!(read(b"", "x"), Err(BackupError::NotABackup)));
    assert!(matches!(
        read(b"-----BEGIN AGE ENCRYPTED FILE-----", "x"),
        Err(BackupError::NotABackup)
    ));
}

#[test]
fn pieces_cannot_change_places() {
    let database = vec![7; 3 * 65_536];
    let mut file = written(&contents(), &database);
    let piece = 65_536 + TAG_BYTES;
    let first = file.len() - 3 * piece;
    let (head, rest) = file.split_at_mut(first + piece);
    head[first..].swap_with_slice(&mut rest[..piece]);
    assert!(matches!(
        read(&file, "swordfish"),
        Err(BackupError::Damaged)
    ));
}

#[test]
fn the_progress_can_end_it() {
    let file = written(&contents(), &vec![1; 200_000]);
    let sealed = SealedBackup::read(&file[..], Some(file.len() as u64)).expect("in order");
    let open = sealed.unlock(&passphrase("swordfish")).expect("right");
    let mut out = Vec::new();
    let mut end = |done| match done > 100_000 {
        true => Err(io::ErrorKind::ConnectionAborted.into()),
        false => Ok(()),
    };
    let ended = open.copy_database(&mut out, &mut end);
    assert!(matches!(ended, Err(BackupError::Access(_))));
    assert!(out.len() < 200_000);
}

proptest! {
    #[test]
    fn parser_backup_never_panics(bytes in proptest::collection::vec(any::<u8>(), 0..400)) {
        let with_magic = [&MAGIC[..], &[VERSION], &bytes].concat();
        for file in [&bytes, &with_magic] {
            prop_assert!(read(file, "x").is_err());
        }
    }
}

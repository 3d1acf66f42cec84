//! The layout, held by a backup of each version, and what each kind of damage gives.

use std::io::Cursor;

use kukuri_domain::{
    DeviceId, EventId, UnixMs,
    roster::{InviteKey, MemberKey},
    topic::GroupId,
};
use kukuri_ports::{BackupGroup, GroupSecret, GroupSecretName, SecretBytes};
use proptest::prelude::*;
use rstest::rstest;

use super::*;

/// A backup with the passphrase "swordfish", as version 1 of this program wrote it. Backups of users
/// look like this, so it must open for ever.
const GOLDEN: &[u8] = include_bytes!("golden.kukuri-backup");

/// The same with [`FILES`], as version 2 wrote it.
const GOLDEN_WITH_FILES: &[u8] = include_bytes!("golden-2.kukuri-backup");

const FILES: &[u8] = b"no files either";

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

fn written(contents: &BackupContents, database: &[u8], files: &[u8]) -> Vec<u8> {
    let mut file = Vec::new();
    let passphrase = Passphrase::new("swordfish").expect("not empty");
    write_backup(
        &mut file,
        (&passphrase, KdfCost::WORTHLESS),
        contents,
        (&mut Cursor::new(database), database.len() as u64),
        (&mut Cursor::new(files), files.len() as u64),
        &mut |_| Ok(()),
    )
    .expect("written");
    file
}

fn read(file: &[u8], with: &str) -> Result<(BackupContents, Vec<u8>, Vec<u8>), BackupError> {
    let sealed = SealedBackup::read(Cursor::new(file), Some(file.len() as u64))?;
    let open = sealed.unlock(&passphrase(with))?;
    let contents = open.contents.clone();
    let mut database = Vec::new();
    let mut files = Vec::new();
    let total = open.data_bytes();
    let mut reported = 0;
    open.copy_data(&mut database, &mut files, &mut |done| {
        assert!(done > reported);
        reported = done;
        Ok(())
    })?;
    assert_eq!(reported, total);
    Ok((contents, database, files))
}

#[test]
fn a_backup_of_each_version_opens() {
    for (golden, files) in [(GOLDEN, &[][..]), (GOLDEN_WITH_FILES, FILES)] {
        let found = read(golden, "swordfish").expect("it opens");
        assert_eq!(found, (contents(), DATABASE.to_vec(), files.to_vec()));
    }
}

#[test]
fn only_a_backup_with_files_has_the_second_version() {
    let without = written(&contents(), DATABASE, &[]);
    assert_eq!((without[8], without.len()), (1, GOLDEN.len()));
    assert_eq!(written(&contents(), DATABASE, FILES)[8], 2);
}

#[test]
fn sections_of_every_length_come_back() {
    for length in [1, 65_535, 65_536, 65_537, 200_000] {
        let database: Vec<u8> = (0..length).map(|n: u32| n as u8).collect();
        let files = vec![7; database.len() - 1];
        let file = written(&contents(), &database, &files);
        let back = read(&file, "swordfish").expect("it opens");
        assert!(back == (contents(), database, files), "{length}");
    }
}

#[test]
fn a_ticket_stays_at_home() {
    let mut with_ticket = contents();
    with_ticket.groups[0].secrets.push(GroupSecret {
        name: GroupSecretName::Ticket(InviteKey([1; 32])),
        bytes: SecretBytes::new([1; 32]),
    });
    let file = written(&with_ticket, DATABASE, &[]);
    assert_eq!(read(&file, "swordfish").expect("it opens").0, contents());
}

#[rstest]
#[case::first(GOLDEN)]
#[case::second(GOLDEN_WITH_FILES)]
fn damage_a_cut_and_a_wrong_passphrase_are_told_apart(#[case] golden: &[u8]) {
    let wrong = read(golden, "tuna");
    assert!(matches!(
        wrong,
        Err(BackupError::Passphrase(VaultError::WrongPassphrase))
    ));
    for length in 1..golden.len() {
        let cut = read(&golden[..length], "swordfish");
        let found = length as u64;
        assert!(
            matches!(cut, Err(BackupError::CutShort { found: n }) if n == found),
            "{length}: {cut:?}"
        );
    }
    for place in 0..golden.len() {
        let mut damaged = golden.to_vec();
        damaged[place] ^= 1;
        let damaged = read(&damaged, "swordfish");
        let is_told = match place {
            0..8 => matches!(damaged, Err(BackupError::NotABackup)),
            8 if golden[8] == VERSION => matches!(damaged, Err(BackupError::Newer(_))),
            _ => matches!(damaged, Err(BackupError::Damaged)),
        };
        assert!(is_told, "{place}: {damaged:?}");
    }
    let mut newer = golden.to_vec();
    newer[8] = VERSION + 1;
    let newer = read(&newer, "swordfish");
    assert!(matches!(newer, Err(BackupError::Newer(found)) if found == VERSION + 1));
    let longer = read(&[golden, b"\n"].concat(), "swordfish");
    assert!(matches!(longer, Err(BackupError::Damaged)));
    assert!(matches!(read(b"", "x"), Err(BackupError::NotABackup)));
    assert!(matches!(
        read(b"-----BEGIN AGE ENCRYPTED FILE-----", "x"),
        Err(BackupError::NotABackup)
    ));
}

#[test]
fn pieces_cannot_change_places() {
    let section = vec![7; 3 * 65_536];
    let file = written(&contents(), &section, &section);
    let piece = 65_536 + TAG_BYTES;
    let first = file.len() - 6 * piece;
    // With the next piece of the database, and with the first one of the files.
    for other in [1, 3] {
        let mut file = file.clone();
        let (head, rest) = file.split_at_mut(first + other * piece);
        head[first..][..piece].swap_with_slice(&mut rest[..piece]);
        let read = read(&file, "swordfish");
        assert!(matches!(read, Err(BackupError::Damaged)), "{other}");
    }
}

#[test]
fn the_progress_can_end_it() {
    let file = written(&contents(), DATABASE, &vec![1; 200_000]);
    let sealed = SealedBackup::read(&file[..], Some(file.len() as u64)).expect("in order");
    let open = sealed.unlock(&passphrase("swordfish")).expect("right");
    let mut out = Vec::new();
    let mut end = |done| {
        if done > 100_000 {
            Err(io::ErrorKind::ConnectionAborted.into())
        } else {
            Ok(())
        }
    };
    let ended = open.copy_data(&mut io::sink(), &mut out, &mut end);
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

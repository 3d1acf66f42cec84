//! The cheap key file that a test's profile gets before its first command.
//!
//! At full cost, each command derives its key for a tenth of a second. A key file names its own cost, so
//! the same program fills and opens a cheap one. `tools/harness/cheap_keys/README.md` describes the files.

use std::{fs, path::Path};

use kukuri_infra_keyring::KdfCost;

use crate::program::{Home, says, write_private};

/// Content of the passphrase file that opens the cheap key file.
pub const PASSPHRASE: &str = "correct horse\n";

const VAULT: &[u8] = include_bytes!("../../../../tools/harness/cheap_keys/vault.bin");
const IDENTITY: &[u8] = include_bytes!("../../../../tools/harness/cheap_keys/identity.json");

/// Gives a profile a cheap key file without keys, unless it has a key file or a record of its keys.
pub fn write_cheap(profile: &Path) {
    let files = [("vault", VAULT), ("identity", IDENTITY)];
    if files.iter().any(|(name, _)| profile.join(name).exists()) {
        return;
    }
    let mut folder = fs::DirBuilder::new();
    #[cfg(unix)]
    std::os::unix::fs::DirBuilderExt::mode(&mut folder, 0o700);
    folder.recursive(true).create(profile).expect("made");
    for (name, content) in files {
        let path = profile.join(name);
        write_private(&path, "");
        fs::write(path, content).expect("written");
    }
}

/// The cost in the header of a home's key file.
fn read_cost(home: &Home) -> KdfCost {
    let vault = fs::read(home.path().join("vault")).expect("made");
    let number = |at: usize| u32::from_be_bytes(*vault[at..].first_chunk().expect("a header"));
    KdfCost {
        memory_kib: number(9),
        passes: number(13),
        lanes: number(17),
    }
}

#[test]
fn the_program_makes_a_key_file_at_full_cost_and_keeps_the_cost_of_one_that_is_there() {
    for (home, cost) in [
        (Home::at_full_cost(), KdfCost::PRODUCTION),
        (Home::new(), KdfCost::WORTHLESS),
    ] {
        says(&home, &["topic", "join", "lobby"]).check(0, &[]);
        assert_eq!(read_cost(&home), cost);
    }
}

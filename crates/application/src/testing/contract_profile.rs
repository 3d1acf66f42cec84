//! What every profile folder, archive and pairing link must do, as suites that run on the fakes and on
//! the real adapters.

use std::{io::Cursor, sync::Arc};

use kukuri_domain::{
    DeviceId, PeerId, TopicKeys, UnixMs, roster::PairingTicket, topic::GroupId, wire::PairingReply,
};

use super::within;
use crate::{
    Code, erase,
    keys::{import_identity, load_identity},
    operations::Progress,
    ports::{
        Archives, BackupContents, BackupGroup, GroupSecret, GroupSecretName, JoinedTopic,
        NetworkError, PairingLink, ProfileFiles, ProfileState, SecretBytes, SecretName,
    },
    views::Step,
};

/// Checks the promises of [`ProfileFiles`] on two profiles that do not exist yet.
///
/// # Panics
/// When a promise is broken.
pub async fn check_profiles(first: Arc<dyn ProfileFiles>, second: Arc<dyn ProfileFiles>) {
    assert_eq!(first.state(), Ok(ProfileState::default()));
    assert_eq!(first.is_unused().await, Ok(true));
    assert_eq!(first.exists().await, Ok(false));
    let refused = first.vault().err().map(|failure| failure.code);
    assert_eq!(refused, Some(Code::NoIdentity));

    let identity = SecretBytes::new([7; 32]);
    let vault = first.choose_vault().await.expect("a vault");
    let imported = import_identity(vault.as_ref(), true, identity.clone()).await;
    let (keys, _) = imported.expect("the vault takes it");
    let me = first.record_keys(&keys).expect("recorded");
    assert_eq!(first.public_key(&identity), Ok(me.person.0));
    let found = load_identity(first.vault().expect("it has keys").as_ref()).await;
    assert_eq!(found, Ok(identity));

    let lobby = TopicKeys::public("lobby".parse().expect("a name"));
    for is_published in [false, true] {
        let mut staged = first.stage_database();
        let (store, book) = staged.open().await.expect("it opens");
        assert_eq!(book.joined().await.expect("read"), [], "it begins empty");
        let joined = JoinedTopic::of(&lobby, UnixMs(1));
        book.join(joined).await.expect("written");
        store.close().await.expect("closed");
        if is_published {
            staged.publish().expect("published");
        }
        assert_eq!(first.state().expect("read").has_database, is_published);
        assert_eq!(first.is_unused().await, Ok(!is_published));
    }
    assert_eq!(first.state().expect("read").author, Some(me.person));

    let garden = TopicKeys::public("garden".parse().expect("a name"));
    let opened = first.open_database(&keys.database_key).await;
    let (store, book) = opened.expect("it opens");
    let joined = JoinedTopic::of(&garden, UnixMs(2));
    book.join(joined).await.expect("written");
    let reader = first.read_book(None).await.expect("it opens");
    assert_eq!(reader.joined().await.expect("read").len(), 2);
    drop(reader);
    assert!(book.leave(garden.id).await.expect("written"));
    store.close().await.expect("closed");

    let (mut staged, source) = (second.stage_database(), first.clone());
    let key = keys.database_key.clone();
    let copying = tokio::task::spawn_blocking(move || {
        let snapshot = source.snapshot(&key, &Progress::default());
        let mut snapshot = snapshot.expect("copied");
        let copied = std::io::copy(&mut snapshot.database, &mut staged);
        assert_eq!(copied.expect("written"), snapshot.bytes);
        staged.finish_snapshot().expect("it is whole");
        staged
    });
    let mut staged = copying.await.expect("nothing panics");
    let (store, book) = staged.open().await.expect("it opens");
    let joined = book.joined().await.expect("read");
    assert_eq!(Vec::from_iter(joined.iter().map(|one| one.id)), [lobby.id]);
    store.close().await.expect("closed");

    assert_eq!(first.exists().await, Ok(true));
    let erased = erase::erase(first.as_ref()).await.expect("erased");
    assert!(erased.kept.is_empty(), "{erased:?}");
    assert_eq!(first.exists().await, Ok(false));
    assert_eq!(first.state(), Ok(ProfileState::default()));
    assert!(first.read_book(None).await.is_err());
    assert!(matches!(vault.load(SecretName::Root).await, Ok(None)));
}

/// Checks the promises of [`Archives`] with a file that does not exist yet. Blocks.
///
/// # Panics
/// When a promise is broken.
pub fn check_archives(archives: &dyn Archives, file: &str) {
    const PASSPHRASE: &str = "correct horse battery";
    let code = |failure: crate::Failure| failure.code;
    let secrets = vec![GroupSecret {
        name: GroupSecretName::Owner,
        bytes: SecretBytes::new([4; 32]),
    }];
    let contents = BackupContents {
        made_at: UnixMs(1),
        device: DeviceId([2; 32]),
        identity: SecretBytes::new([3; 32]),
        groups: vec![BackupGroup {
            group: GroupId([5; 32]),
            secrets,
        }],
    };
    let database = vec![9; 100_000];
    let write = |progress: &Progress| {
        let mut archive = archives.create(file, PASSPHRASE)?;
        archive.check()?;
        archive.begin()?;
        let from = &mut Cursor::new(&database);
        let bytes = archive.write(&contents, (from, database.len() as u64), progress)?;
        Ok((archive, bytes))
    };
    let missing = || archives.open(file, PASSPHRASE).err().map(code);

    let progress = Progress::default();
    progress.cancel();
    assert!(write(&progress).is_err(), "a cancelled write fails");
    assert_eq!(missing(), Some(Code::NotFound));

    let progress = Progress::default();
    let (late, _) = write(&progress).expect("written");
    let (mut archive, bytes) = write(&progress).expect("written");
    assert_eq!(progress.get().step, Step::Writing);
    assert_eq!(archive.read_back(&progress), Ok(Some(contents.clone())));
    assert_eq!(missing(), Some(Code::NotFound), "it has no name yet");
    archive.publish().expect("published");
    assert_eq!(late.publish().map_err(code), Err(Code::Usage));
    assert_eq!(write(&progress).err().map(code), Some(Code::Usage));

    let mut read = Vec::new();
    let wrong = archives.open(file, "another").expect("it is there");
    let refused = wrong.extract(&mut read, &progress).map_err(code);
    assert_eq!((refused, read.len()), (Err(Code::WrongPassphrase), 0));
    let archive = archives.open(file, PASSPHRASE).expect("it is there");
    assert_eq!(archive.file_bytes(), bytes);
    assert_eq!(archive.extract(&mut read, &progress), Ok(contents));
    assert!(read == database, "the database comes back as it was");
}

/// Checks the promises of [`PairingLink`].
///
/// # Panics
/// When a promise is broken.
pub async fn check_pairing_link(link: &dyn PairingLink) {
    let listener = link.listen().await.expect("it listens");
    let ticket = PairingTicket {
        secret: [1; 32].into(),
        host: listener.address().await,
        until: u64::MAX,
    };
    let forged = PairingTicket {
        secret: [2; 32].into(),
        ..ticket.clone()
    };
    let (key, device) = (SecretBytes::new([3; 32]), DeviceId([4; 32]));
    let reply = PairingReply {
        identity: [5; 32],
        statements: Vec::new(),
        peer: PeerId([6; 32]),
        addresses: Vec::new(),
    };
    for confirms in [false, true] {
        let host = async {
            let guest = listener.accept(&ticket).await.expect("a guest");
            assert_eq!(guest.device(), device);
            guest.reply(reply.clone()).await
        };
        let guests = async {
            let stranger = SecretBytes::new([9; 32]);
            let refused = link.connect(&stranger, &forged, DeviceId([9; 32])).await;
            assert!(matches!(refused, Err(NetworkError::Refused { .. })));
            let (got, host) = link.connect(&key, &ticket, device).await.expect("a reply");
            assert_eq!(got, reply);
            match confirms {
                true => host.confirm().await.expect("the host waits"),
                false => host.abort().await,
            }
        };
        let (replied, ()) = within(futures_util::future::join(host, guests)).await;
        assert_eq!(replied.is_ok(), confirms, "{replied:?}");
    }
    let host = async {
        let guest = listener.accept(&ticket).await.expect("a guest");
        guest.refuse().await;
    };
    let guest = link.connect(&key, &ticket, device);
    let ((), refused) = within(futures_util::future::join(host, guest)).await;
    assert!(matches!(refused, Err(NetworkError::Refused { .. })));
    listener.close().await;
    let closed = within(listener.accept(&ticket)).await;
    assert!(matches!(closed, Err(NetworkError::Closed)));
}

//! The [`Probe`] of a real profile and machine. It only delegates to the adapters.

use std::{
    fs::File,
    io,
    net::{IpAddr, SocketAddr, TcpListener, UdpSocket},
    sync::Arc,
    time::Duration,
};

use async_trait::async_trait;
use kukuri_application::{
    catalogue::problems::{BrowserProblem, FileProblem},
    doctor::{DatabaseFile, FileRoom, NodeState, Probe, RelayError, TopicUsage, VaultState},
    files::measure,
    ports::{
        Clock as _, KeyStore, Reason, RelayKind, StoreError, Timeline as _, TopicBook as _,
        UdpTarget, VaultError,
    },
    views::{AutoBackupView, SiteObservation, TopicView},
};
use kukuri_domain::{AuthorId, TopicName, UnixMs};
use kukuri_infra_db::{Database, check_room};
use kukuri_infra_files::{FOLDERS, find_denied};
use kukuri_infra_iroh::probe::{self, RelayFailure};
use kukuri_infra_keyring::OsVault;
use kukuri_node::{
    Code, Failure, ProfileLock,
    config::{KeyringStore, NetworkMode},
    control::{self, AttachError},
    identity_file::IdentityFile,
    platform::SystemClock,
};

use crate::{Access, archive, https, keys, place::Place, start};

pub(super) struct SystemProbe(pub(super) Place);

impl SystemProbe {
    async fn open_database(&self) -> Result<Arc<Database>, Failure> {
        start::open_database(&self.0, true, Arc::new(SystemClock::start())).await
    }
}

#[async_trait]
impl Probe for SystemProbe {
    async fn node(&self) -> NodeState {
        let home = &self.0.home;
        match control::attach(home).await {
            Ok(Some(client)) => NodeState::Running(Arc::new(client)),
            Ok(None) if ProfileLock::was_killed(home) => NodeState::Killed,
            Ok(None) if !ProfileLock::is_taken(home) => NodeState::Absent,
            Ok(None) if ProfileLock::is_starting(home) => NodeState::Starting,
            Ok(None) => NodeState::Locked(ProfileLock::holder(home)),
            Err(AttachError::Silent) => NodeState::Silent,
            Err(error @ AttachError::Refused(_)) => NodeState::Refused(error.into()),
            Err(error @ AttachError::Foreign { .. }) => NodeState::Foreign(error.into()),
            Err(error @ AttachError::Version { .. }) => {
                NodeState::OtherVersion(Failure::from(error).code(Code::Protocol))
            }
        }
    }

    async fn room(&self) -> Result<(), Failure> {
        let home = self.0.home.clone();
        let written = tokio::task::spawn_blocking(move || {
            if home.folder().is_dir() {
                check_room(&home.database())
            } else {
                Ok(())
            }
        });
        let written = written
            .await
            .map_err(|panic| StoreError::Other(panic.into()))?;
        Ok(written?)
    }

    async fn database(&self) -> Result<Option<DatabaseFile>, Failure> {
        self.0.home.check_links()?;
        let path = self.0.home.database();
        let bytes = match path.metadata() {
            Ok(file) => file.len(),
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            Err(error) => {
                let path = path.display().to_string();
                let failure = Failure::from(FileProblem::ProfileFileInaccessible { path });
                return Err(failure.detail(error.to_string()));
            }
        };
        let database = self.open_database().await?;
        // `integrity` reports what is wrong with the file.
        let topics = usage(&database).await.unwrap_or_default();
        Ok(Some(DatabaseFile { bytes, topics }))
    }

    async fn integrity(&self) -> Result<(), Failure> {
        Ok(self.open_database().await?.check_integrity().await?)
    }

    async fn web_settings(&self) -> Result<(), Failure> {
        kukuri_web::check_settings(&self.0.settings.web).await
    }

    async fn app_host(&self) -> Result<SiteObservation, BrowserProblem> {
        let settings = &self.0.settings;
        let unusable = |cause: String| BrowserProblem::HostFileMissing {
            url: "web.app_url".to_owned(),
            cause,
        };
        let https = crate::https::config(settings).await;
        let https = https.map_err(|failure| unusable(failure.in_one_line()))?;
        let tls = https.client_tls().map_err(|it| unusable(it.to_string()))?;
        let has_relays = settings.network.mode == NetworkMode::Internet;
        kukuri_web::check_site(&settings.web, has_relays, &tls).await
    }

    async fn files(&self) -> Result<Option<FileRoom>, Failure> {
        let path = self.0.home.database();
        if !path.exists() {
            return Ok(None);
        }
        let home = self.0.home.clone();
        let denied = tokio::task::spawn_blocking(move || {
            let stored = FOLDERS.map(|name| home.folder().join(name));
            let others = [
                home.web_folder(),
                home.logs(),
                home.names_file(),
                home.lock_file(),
            ];
            stored
                .iter()
                .chain(&others)
                .find_map(|it| find_denied(it, 2))
        });
        if let Some(path) = denied.await.map_err(Failure::unexpected)? {
            let path = path.display().to_string();
            return Err(
                Failure::from(FileProblem::ProfileFileInaccessible { path }).code(Code::ReadOnly)
            );
        }
        let files = start::file_services(&path, &self.0.settings);
        let database = self.open_database().await?;
        Ok(Some(
            measure(database.as_ref(), database.as_ref(), &files).await?,
        ))
    }

    fn auto_backups(&self) -> Result<Option<AutoBackupView>, Failure> {
        archive::auto_backups(&self.0).view()
    }

    async fn unsaved_topics(&self) -> Result<Vec<TopicName>, Failure> {
        archive::auto_backups(&self.0).list_unsaved().await
    }

    async fn stored_topics(&self) -> Result<(Vec<TopicView>, UnixMs), Failure> {
        let access = Box::pin(Access::read_only(&self.0)).await?;
        let topics = access.client().topics().await;
        let now = access.client().now();
        access.close().await?;
        Ok((topics?, now))
    }

    async fn vault(&self) -> Result<VaultState, Failure> {
        let Place { home, settings, .. } = &self.0;
        let file = IdentityFile::read(home)?;
        let chosen = settings.keyring.store.as_ref().map(|chosen| chosen.store);
        let store = file.as_ref().map(|file| file.key_store).or(chosen);
        if store.unwrap_or_default() == KeyringStore::File {
            return match File::open(home.vault()) {
                Ok(_) => Ok(VaultState::SealedFile),
                Err(error) if error.kind() == io::ErrorKind::NotFound => {
                    Ok(VaultState::NoSealedFile)
                }
                Err(error) => Err(Failure::from(&VaultError::Access(Box::new(error)))),
            };
        }
        let is_new = file.as_ref().is_none_or(|file| file.keys.is_none());
        let vault_id = file.map_or_else(|| "doctor".to_owned(), |file| file.vault_id);
        match OsVault::new(vault_id, "kukuri doctor").self_test().await {
            Ok(took) => Ok(VaultState::Keyring(took)),
            // Only a profile without keys can keep them elsewhere.
            Err(error) if is_new => Err(keys::of_first_start(&error)),
            Err(error) => Err(keys::of_vault(KeyStore::Os, &error)),
        }
    }

    fn is_clock_synchronised(&self) -> Option<bool> {
        SystemClock::start().is_synchronised()
    }

    async fn usual_address(&self) -> Option<IpAddr> {
        probe::usual_address().await
    }

    fn bind_udp(&self, address: SocketAddr) -> io::Result<()> {
        UdpSocket::bind(address).map(drop)
    }

    fn bind_tcp(&self, address: SocketAddr) -> io::Result<()> {
        TcpListener::bind(address).map(drop)
    }

    async fn dht(&self, bootstrap: &[String], limit: Duration) -> Result<usize, Option<String>> {
        probe::dht(bootstrap, limit).await
    }

    async fn multicast(&self, limit: Duration) -> Result<(), Reason> {
        probe::multicast(limit).await.map(drop)
    }

    async fn has_false_names(&self) -> bool {
        probe::has_false_names().await
    }

    async fn udp(&self, targets: &[UdpTarget], limit: Duration) -> bool {
        probe::udp(targets, limit).await.is_ok()
    }

    async fn tcp(&self, hosts: &[String], limit: Duration) -> io::Result<()> {
        probe::tcp(hosts, limit).await.map(drop)
    }

    fn proxy(&self) -> Result<Option<String>, String> {
        let proxy = https::proxy(&self.0.settings).map_err(|error| error.to_string())?;
        Ok(proxy.map(|proxy| proxy.to_string()))
    }

    async fn relay(
        &self,
        kind: RelayKind,
        urls: &[String],
        limit: Duration,
    ) -> Result<(), RelayError> {
        let config = https::config(&self.0.settings).await;
        let config = config.map_err(RelayError::Authorities)?;
        let connected = probe::relay(kind, urls, &config, limit).await;
        connected.map_err(|failure| match failure {
            RelayFailure::Unreachable(why) => RelayError::Unreachable(why),
            RelayFailure::Proxy(why) => RelayError::Proxy(why),
            RelayFailure::Certificate(why) => RelayError::Certificate(why),
            RelayFailure::Version(why) => RelayError::Version(why),
            RelayFailure::Refused(why) => RelayError::Refused(why),
        })
    }
}

async fn usage(database: &Database) -> Result<Vec<TopicUsage>, StoreError> {
    let nobody = AuthorId([0; 32]);
    let mut topics = Vec::new();
    for topic in database.list_joined().await? {
        let summary = database.summary(topic.id, nobody).await?;
        topics.push(TopicUsage {
            name: topic.name,
            bytes: summary.bytes,
            bytes_max: summary.bytes_max,
            dated_ahead: summary.dated_ahead,
        });
    }
    Ok(topics)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use kukuri_application::{
        ports::{FileChange, FileIndex as _, FileKey},
        testing::contract_probe::{self, TestAddresses},
    };
    use kukuri_domain::{FileId, TopicId, UnixMs, file::FileHash};
    use kukuri_infra_keyring::PassphraseSource;
    use kukuri_node::{
        Home,
        config::{self, ConfigSources},
    };

    use super::*;
    use crate::place::{self, Person};

    /// A probe asks nobody.
    #[derive(Debug)]
    struct Nobody;

    #[async_trait]
    impl Person for Nobody {
        async fn keeps_keys_in_file(&self, _: &Path) -> Result<Option<bool>, Failure> {
            panic!("a probe asked where to keep the keys")
        }

        fn passphrase(&self, _: &Path, _: place::Reason) -> PassphraseSource {
            panic!("a probe asked for the passphrase")
        }

        fn waits_for_keyring(&self) {}

        fn waits_for_process(&self, _: &str) {}
    }

    fn probe_in(folder: &Path) -> SystemProbe {
        // Without relays, no proxy of the environment applies.
        let flags = ["keyring.store=file", "network.mode=serverless"];
        let sources = ConfigSources {
            flags: flags.map(str::to_owned).into(),
            ..ConfigSources::default()
        };
        SystemProbe(Place {
            home: Home::locate(Some(folder), "default").expect("a home"),
            settings: config::load(&sources).expect("valid"),
            program: "test",
            person: Arc::new(Nobody),
        })
    }

    #[tokio::test]
    async fn keeps_the_contract() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let probe = probe_in(folder.path());
        contract_probe::new_profile(&probe).await;
        let left = folder.path().read_dir().expect("a folder").count();
        assert_eq!(left, 0, "the probe left a file");

        let listen = || TcpListener::bind("127.0.0.1:0").expect("a free port");
        let tcp = listen();
        let udp = UdpSocket::bind("127.0.0.1:0").expect("a free port");
        let hosts = TestAddresses {
            listening_tcp: tcp.local_addr().expect("bound"),
            silent_udp: udp.local_addr().expect("bound"),
            closed: listen().local_addr().expect("bound"),
        };
        contract_probe::network(&probe, hosts).await;
    }

    #[tokio::test]
    async fn sees_the_room_that_files_take() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let probe = probe_in(folder.path());
        let database = start::open_database(&probe.0, false, Arc::new(SystemClock::start())).await;
        let database = database.expect("it opens");
        let key = |n: u8, size| FileKey {
            topic: TopicId([1; 32]),
            file: FileId::new(FileHash([n; 32]), size).expect("a file"),
        };
        let complete = |is_own| FileChange::Complete {
            at: UnixMs(1),
            is_own,
        };
        let changes = vec![
            (key(1, 1_000), complete(true)),
            (key(2, 200), complete(false)),
            (key(3, 30), FileChange::Want(UnixMs(1))),
        ];
        database.change_files(changes).await.expect("stored");
        let room = probe.files().await.expect("it reads").expect("a database");
        assert_eq!(
            (
                room.usage.bytes,
                room.usage.own_bytes + room.usage.kept_bytes,
                room.wanted_bytes
            ),
            (1_200, 1_000, 30)
        );
        assert_eq!(
            (room.usage.ceiling_bytes, room.free_bytes_min),
            (None, 1 << 30)
        );
    }

    #[tokio::test]
    async fn sees_a_lock_a_database_and_its_damage() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let probe = probe_in(folder.path());
        let home = &probe.0.home;
        home.create().expect("a folder");
        let _lock = ProfileLock::take(home, "test", Duration::ZERO).expect("free");
        assert!(matches!(probe.node().await, NodeState::Locked(_)));
        std::fs::write(home.database(), [0xff; 8_192]).expect("written");
        let failure = probe.database().await.expect_err("it is no database");
        assert_eq!(failure.code, Code::Corrupt);
    }
}

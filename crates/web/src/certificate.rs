//! The server's certificate: the user's, which is read again when it changes, or a self-signed one.

use std::{
    fs,
    net::IpAddr,
    path::{Path, PathBuf},
    sync::Arc,
    time::{Duration, SystemTime},
};

use kukuri_application::catalogue::problems::BrowserProblem;
use kukuri_domain::{UnixMs, encoding::lossy_text_of};
use kukuri_node::{Failure, config::WebSettings, failure::not_written, home::replace_private};
use parking_lot::Mutex;
use rcgen::{CertificateParams, DnType, ExtendedKeyUsagePurpose, KeyPair};
use rustls::{
    CertificateError, RootCertStore,
    client::verify_server_cert_signed_by_trust_anchor,
    crypto::{CryptoProvider, ring},
    pki_types::{CertificateDer, PrivateKeyDer, UnixTime, pem::PemObject as _},
    server::{ClientHello, ParsedCertificate, ResolvesServerCert},
    sign::CertifiedKey,
};
use sha2::{Digest as _, Sha256};
use tokio_rustls::TlsAcceptor;

use crate::{CERTIFICATE_FILE, INTERIM_CERTIFICATE_FILE, ServerConfig};

const DAY: Duration = Duration::from_secs(24 * 60 * 60);

/// Days for which a self-signed certificate is valid. Apple's systems refuse more than 825.
const VALID_DAYS: u32 = 820;

/// A self-signed certificate with fewer days left is replaced when the port opens.
const RENEWAL_DAYS: u32 = 60;

/// A certificate with its key, as its files last had them.
#[derive(Debug)]
pub(crate) struct Certificate {
    chain_file: PathBuf,
    key_file: PathBuf,
    is_self_signed: bool,
    loaded: Mutex<Loaded>,
}

#[derive(Debug)]
struct Loaded {
    modified: [Option<SystemTime>; 2],
    key: Arc<CertifiedKey>,
}

impl Certificate {
    /// The certificate for a port at this address. The loopback needs none. Blocks.
    pub(crate) fn for_address(config: &ServerConfig, ip: IpAddr) -> Result<Option<Self>, Failure> {
        match Self::of_user(&config.settings)? {
            Some(certificate) => Ok(Some(certificate)),
            None if ip.is_loopback() => Ok(None),
            None => Self::self_signed(
                &config.folder,
                config.host_name.as_deref(),
                SystemTime::now(),
            )
            .map(Some),
        }
    }

    /// The one that the configuration names. Blocks.
    pub(crate) fn of_user(settings: &WebSettings) -> Result<Option<Self>, Failure> {
        let files = settings.certificate.as_ref().zip(settings.key.as_ref());
        files
            .map(|(chain, key)| Self::open(chain, key, false))
            .transpose()
    }

    fn self_signed(
        folder: &Path,
        host_name: Option<&str>,
        now: SystemTime,
    ) -> Result<Self, Failure> {
        let has_begun = |kept: &Self| {
            let end = kept.ends_at().map(|end| Duration::from_millis(end.0));
            end.is_none_or(|end| SystemTime::UNIX_EPOCH + end <= now + DAY * (VALID_DAYS + 1))
        };
        let mut file = folder.join(CERTIFICATE_FILE);
        // Browsers refuse one whose start lies ahead. It stays, because today's clock may be behind.
        if Self::open(&file, &file, true).is_ok_and(|kept| !has_begun(&kept)) {
            file = folder.join(INTERIM_CERTIFICATE_FILE);
        }
        let is_fresh = |kept: &Self| {
            let end = kept.ends_at().map(|end| Duration::from_millis(end.0));
            has_begun(kept)
                && end.is_some_and(|end| now + DAY * RENEWAL_DAYS < SystemTime::UNIX_EPOCH + end)
        };
        // One that is missing or damaged is made anew.
        if let Some(kept) = Self::open(&file, &file, true).ok().filter(is_fresh) {
            return Ok(kept);
        }
        let pem = generate(host_name, now).map_err(Failure::unexpected)?;
        replace_private(&file, pem.as_bytes()).map_err(|error| not_written(&file, &error))?;
        Self::open(&file, &file, true)
    }

    fn open(chain_file: &Path, key_file: &Path, is_self_signed: bool) -> Result<Self, Failure> {
        let modified = [chain_file, key_file].map(modified);
        let key = read(chain_file, key_file)?;
        Ok(Self {
            chain_file: chain_file.to_owned(),
            key_file: key_file.to_owned(),
            is_self_signed,
            loaded: Mutex::new(Loaded { modified, key }),
        })
    }

    pub(crate) fn acceptor(self: Arc<Self>) -> TlsAcceptor {
        let config = rustls::ServerConfig::builder_with_provider(Arc::new(crypto()))
            .with_safe_default_protocol_versions()
            .expect("ring has the default versions")
            .with_no_client_auth()
            .with_cert_resolver(self);
        TlsAcceptor::from(Arc::new(config))
    }

    /// SHA-256 of a self-signed certificate, as browsers show it.
    pub(crate) fn fingerprint(&self) -> Option<String> {
        let key = self.is_self_signed.then(|| self.current())?;
        let digest = Sha256::digest(key.cert.first()?);
        Some(Vec::from_iter(digest.iter().map(|byte| format!("{byte:02X}"))).join(":"))
    }

    /// When it ends. rustls has no getter for that, but names it when it refuses a certificate as too old.
    pub(crate) fn ends_at(&self) -> Option<UnixMs> {
        let key = self.current();
        let parsed = ParsedCertificate::try_from(key.cert.first()?).ok()?;
        let never = UnixTime::since_unix_epoch(Duration::from_secs(1 << 40));
        let roots = RootCertStore::empty();
        match verify_server_cert_signed_by_trust_anchor(&parsed, &roots, &[], never, &[]) {
            Err(rustls::Error::InvalidCertificate(CertificateError::ExpiredContext {
                not_after,
                ..
            })) => Some(UnixMs(not_after.as_secs() * 1_000)),
            _ => None,
        }
    }

    /// Reads the files again if they have changed. While they do not fit together, the earlier pair stays.
    fn current(&self) -> Arc<CertifiedKey> {
        let mut loaded = self.loaded.lock();
        let modified = [&*self.chain_file, &self.key_file].map(modified);
        if modified != loaded.modified {
            loaded.modified = modified;
            match read(&self.chain_file, &self.key_file) {
                Ok(key) => loaded.key = key,
                Err(problem) => tracing::warn!("{}", Failure::from(problem).in_one_line()),
            }
        }
        loaded.key.clone()
    }
}

impl ResolvesServerCert for Certificate {
    fn resolve(&self, _: ClientHello<'_>) -> Option<Arc<CertifiedKey>> {
        Some(self.current())
    }
}

/// `None` for a file that is missing; reading it reports that.
fn modified(path: &Path) -> Option<SystemTime> {
    fs::metadata(path).and_then(|found| found.modified()).ok()
}

fn read(chain_file: &Path, key_file: &Path) -> Result<Arc<CertifiedKey>, BrowserProblem> {
    let unusable = |file: &Path, cause: &dyn ToString| BrowserProblem::CertificateUnusable {
        file: file.display().to_string(),
        cause: cause.to_string(),
    };
    let read_pem = |file: &Path| match fs::read(file) {
        Ok(bytes) => Ok(lossy_text_of(&bytes).into_bytes()),
        Err(error) => Err(unusable(file, &error)),
    };
    let chain: Result<Vec<_>, _> = CertificateDer::pem_slice_iter(&read_pem(chain_file)?).collect();
    let chain = chain.map_err(|error| unusable(chain_file, &error))?;
    if chain.is_empty() {
        return Err(unusable(chain_file, &"it has no certificate"));
    }
    let key = PrivateKeyDer::from_pem_slice(&read_pem(key_file)?);
    let key = key.map_err(|error| unusable(key_file, &error))?;
    let pair = CertifiedKey::from_der(chain, key, &crypto());
    Ok(Arc::new(pair.map_err(|error| unusable(key_file, &error))?))
}

#[expect(
    deprecated,
    reason = "the other provider would be a second library in C"
)]
fn crypto() -> CryptoProvider {
    ring::default_provider()
}

/// A certificate and its key, as PEM.
fn generate(host_name: Option<&str>, now: SystemTime) -> Result<String, rcgen::Error> {
    let host = host_name
        .filter(|name| name.is_ascii())
        .unwrap_or("localhost");
    let mut params = CertificateParams::new([host.to_owned(), format!("{host}.local")])?;
    let subject = format!("kukuri on {host}");
    params.distinguished_name.push(DnType::CommonName, subject);
    params.extended_key_usages = vec![ExtendedKeyUsagePurpose::ServerAuth];
    params.not_before = (now - DAY).into();
    params.not_after = (now + DAY * VALID_DAYS).into();
    let key = KeyPair::generate()?;
    Ok(params.self_signed(&key)?.pem() + &key.serialize_pem())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write(file: &Path, made_at: SystemTime) {
        fs::write(file, generate(Some("home"), made_at).expect("made")).expect("written");
        let opened = fs::File::open(file).expect("it is there");
        opened.set_modified(made_at).expect("set");
    }

    #[test]
    fn a_changed_file_is_read_again_and_a_broken_one_is_not() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let file = folder.path().join("pair.pem");
        let ends = |day: u32| Some(UnixMs((DAY * (day + VALID_DAYS)).as_secs() * 1_000));
        write(&file, SystemTime::UNIX_EPOCH + DAY * 100);
        let certificate = Certificate::open(&file, &file, false).expect("read");
        assert_eq!(certificate.ends_at(), ends(100));
        assert_eq!(certificate.fingerprint(), None);
        write(&file, SystemTime::UNIX_EPOCH + DAY * 200);
        assert_eq!(certificate.ends_at(), ends(200));
        fs::write(&file, "half a file").expect("written");
        assert_eq!(certificate.ends_at(), ends(200));
    }

    #[test]
    fn a_self_signed_one_stays_until_it_nearly_ends() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let fingerprint = |days: u32| {
            let made =
                Certificate::self_signed(folder.path(), None, SystemTime::now() + DAY * days);
            made.expect("made").fingerprint().expect("self-signed")
        };
        let first = fingerprint(0);
        assert_eq!(fingerprint(VALID_DAYS - RENEWAL_DAYS - 1), first);
        assert_ne!(fingerprint(VALID_DAYS - RENEWAL_DAYS + 1), first);
    }

    #[test]
    fn another_one_stands_in_until_a_self_signed_one_begins() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let fingerprint = |days: u32| {
            let made =
                Certificate::self_signed(folder.path(), None, SystemTime::now() + DAY * days);
            made.expect("made").fingerprint().expect("self-signed")
        };
        let early = fingerprint(365);
        let interim = fingerprint(0);
        assert_ne!(interim, early);
        assert_eq!(fingerprint(363), interim);
        assert_eq!(fingerprint(365), early);
    }

    #[test]
    fn the_key_of_another_certificate_is_refused() {
        let folder = tempfile::tempdir().expect("a temporary folder");
        let [one, other] = ["one", "other"].map(|name| folder.path().join(name));
        write(&one, SystemTime::now());
        write(&other, SystemTime::now());
        let failure = Certificate::open(&one, &other, false).expect_err("no pair");
        assert!(failure.message.contains("other"), "{failure:?}");
    }
}

//! The certificate authorities of the system and of the user's own file.
//!
//! Owns reading them. They vouch for relays only: peers prove their keys to each other. Must never
//! skip a bad certificate in the user's file, which would look like a relay that is down.

use std::{
    fs,
    io::{self, Read as _},
    path::Path,
};

use kukuri_domain::encoding::lossy_text_of;
use rustls::{
    RootCertStore,
    pki_types::{CertificateDer, pem::PemObject as _},
};
use thiserror::Error;
use tracing::debug;

/// Largest file of certificates. Debian's bundle of all public CAs has about 220 KB.
const FILE_BYTES_MAX: u64 = 4 << 20;

/// Root certificates.
#[derive(derive_more::Debug, Clone, Default, PartialEq, Eq)]
#[debug("CertificateAuthorities({})", self.0.len())]
pub struct CertificateAuthorities(Vec<CertificateDer<'static>>);

/// Why a file of certificates cannot be used.
#[derive(Debug, Error)]
pub enum CaFileError {
    /// It cannot be read.
    #[error("the file cannot be read: {0}")]
    Io(#[from] io::Error),
    /// It is a folder, a device or a pipe.
    #[error("it is not a regular file")]
    NotAFile,
    /// It is over the limit.
    #[error("the file is larger than {} MB", FILE_BYTES_MAX / 1_000_000)]
    TooLarge,
    /// It has no PEM section with a certificate.
    #[error("the file has no certificate: expected PEM, -----BEGIN CERTIFICATE-----")]
    NoCertificate,
    /// The certificate at this position, counted from 1, does not parse.
    #[error("certificate {0} in the file is damaged")]
    Damaged(usize),
}

impl CertificateAuthorities {
    /// Reads a PEM file. Blocks.
    ///
    /// # Errors
    /// [`CaFileError`].
    pub fn from_file(path: &Path) -> Result<Self, CaFileError> {
        if !fs::metadata(path)?.is_file() {
            return Err(CaFileError::NotAFile);
        }
        let mut pem = Vec::new();
        let mut file = fs::File::open(path)?.take(FILE_BYTES_MAX + 1);
        if file.read_to_end(&mut pem)? as u64 > FILE_BYTES_MAX {
            return Err(CaFileError::TooLarge);
        }
        // The comments between the certificates may be in any encoding.
        let pem = lossy_text_of(&pem);
        let mut certificates = Vec::new();
        let mut store = RootCertStore::empty();
        for (index, section) in CertificateDer::pem_slice_iter(pem.as_bytes()).enumerate() {
            match section {
                Ok(der) if store.add(der.clone()).is_ok() => certificates.push(der),
                Ok(_) | Err(_) => return Err(CaFileError::Damaged(index + 1)),
            }
        }
        if certificates.is_empty() {
            Err(CaFileError::NoCertificate)
        } else {
            Ok(Self(certificates))
        }
    }

    /// Adds those of the system's store, or of `SSL_CERT_FILE` and `SSL_CERT_DIR` if set. Blocks.
    pub fn add_system(&mut self) {
        let system = rustls_native_certs::load_native_certs();
        for error in system.errors {
            // The built-in list still covers public relays.
            debug!(%error, "certificates of the system were not read");
        }
        self.0.extend(system.certs);
    }

    pub(super) fn certificates(&self) -> Vec<CertificateDer<'static>> {
        self.0.clone()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CA: &str = include_str!("test_ca.pem");

    fn read(content: impl AsRef<[u8]>) -> Result<usize, String> {
        let file = tempfile::NamedTempFile::new().expect("a temporary file");
        fs::write(&file, content).expect("written");
        let read = CertificateAuthorities::from_file(file.path());
        read.map(|read| read.0.len())
            .map_err(|error| error.to_string())
    }

    #[test]
    fn every_certificate_of_a_file_is_read() {
        assert_eq!(read(CA), Ok(1));
        assert_eq!(read(format!("# ours\n{CA}\n# theirs\n{CA}")), Ok(2));
        assert_eq!(read(format!("\u{feff}{}", CA.replace('\n', "\r\n"))), Ok(1));
        let marked = format!("\u{feff}{CA}");
        let utf16 = Vec::from_iter(marked.encode_utf16().flat_map(u16::to_le_bytes));
        assert_eq!(read(utf16), Ok(1));
    }

    #[test]
    fn a_bad_file_is_refused_with_the_reason() {
        let check = |content: &[u8], expected: CaFileError| {
            assert_eq!(read(content), Err(expected.to_string()));
        };
        check(b"", CaFileError::NoCertificate);
        check(&CA.as_bytes()[..100], CaFileError::Damaged(1));
        let no_der = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
        check(format!("{CA}{no_der}").as_bytes(), CaFileError::Damaged(2));
        check(
            &vec![b' '; FILE_BYTES_MAX as usize + 1],
            CaFileError::TooLarge,
        );
        let folder = tempfile::tempdir().expect("a temporary folder");
        let read = CertificateAuthorities::from_file(folder.path());
        assert!(matches!(read, Err(CaFileError::NotAFile)));
    }
}

//! Packs the attached files of a backup into one stream, which the archive seals, and unpacks them again.
//!
//! Each file is its hash (32 bytes), its size (8 bytes, big-endian), its bytes, and a mark (1 byte). An archive states
//! its length before it is written, but a running node may remove a file at any time. So a file that turns out to be
//! damaged or gone still takes its full length in the stream, and its mark tells the reader to skip it.
//!
//! Must never hold a whole file in memory, and never accept one whose bytes do not match its hash.

use std::{
    collections::BTreeSet,
    io::{self, Cursor, Read, Write},
    mem,
    sync::Arc,
};

use kukuri_domain::{
    FileId,
    file::{FileHash, FileHasher},
};

use crate::use_cases::account::profile::{ProfileFiles, StagedFiles};

const HEADER_BYTES: usize = 32 + 8;

/// The byte after a file, which says whether it could be read and matched its hash.
const DAMAGED: u8 = 0;
const INTACT: u8 = 1;

/// The length of one file in the stream.
pub(super) fn packed_bytes(file: FileId) -> u64 {
    HEADER_BYTES as u64 + file.size() + 1
}

/// Produces the stream, by reading the files of a profile one after the other.
pub(super) struct Packer<'a> {
    profile: &'a dyn ProfileFiles,
    waiting: BTreeSet<FileId>,
    header: Cursor<Vec<u8>>,
    /// The file that is being packed, with its reader. The reader is `None` if the file is gone or could not be read.
    current: Option<(Body, Option<Box<dyn Read + Send>>)>,
    intact: BTreeSet<FileId>,
    /// Whether a damaged file is an error instead of a mark.
    is_strict: bool,
    has_failed: bool,
}

/// Takes the stream as a writer, and checks each file. It can also store the files for a restore (*stage* them).
#[derive(Default)]
pub(super) struct Unpacker {
    staged: Option<Arc<dyn StagedFiles>>,
    header: Vec<u8>,
    current: Option<(Body, Box<dyn Write + Send>)>,
    intact: BTreeSet<FileId>,
    /// Once set, the rest of the stream is ignored.
    is_damaged: bool,
}

/// The progress through the bytes of one file, with their hash so far.
struct Body {
    file: FileId,
    left: u64,
    hasher: FileHasher,
}

impl Body {
    fn new(file: FileId) -> Self {
        Self {
            file,
            left: file.size(),
            hasher: FileHasher::default(),
        }
    }

    /// How many of the next `available` bytes belong to the file.
    fn share_of(&self, available: usize) -> usize {
        usize::try_from(self.left).map_or(available, |left| left.min(available))
    }

    fn advance(&mut self, bytes: &[u8]) {
        self.hasher.update(bytes);
        self.left -= bytes.len() as u64;
    }

    fn has_its_hash(self) -> bool {
        self.hasher.finish().map(|digest| digest.outline.file()) == Some(self.file)
    }
}

impl<'a> Packer<'a> {
    /// Packs those of `files` that are on the disk. Blocks.
    pub(super) fn new(profile: &'a dyn ProfileFiles, mut files: BTreeSet<FileId>) -> Self {
        files.retain(|file| profile.open_file(*file).is_some());
        Self {
            profile,
            waiting: files,
            header: Cursor::default(),
            current: None,
            intact: BTreeSet::new(),
            is_strict: false,
            has_failed: false,
        }
    }

    /// Packs one file. Reading fails before the end if the file is damaged or gone.
    pub(super) fn of_one(profile: &'a dyn ProfileFiles, file: FileId) -> Self {
        Self {
            waiting: BTreeSet::from([file]),
            is_strict: true,
            ..Self::new(profile, BTreeSet::new())
        }
    }

    /// Whether a file was damaged or gone.
    pub(super) fn has_failed(&self) -> bool {
        self.has_failed
    }

    /// The files that are yet to be read.
    pub(super) fn waiting(&self) -> &BTreeSet<FileId> {
        &self.waiting
    }

    /// The length of the whole stream. It is valid only before the first read.
    pub(super) fn bytes(&self) -> u64 {
        self.waiting.iter().copied().map(packed_bytes).sum()
    }

    /// Returns the files that were read completely and matched their hashes.
    pub(super) fn finish(self) -> BTreeSet<FileId> {
        self.intact
    }
}

impl Read for Packer<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.current.is_none()
            && let Some(file) = self.waiting.pop_first()
        {
            self.header = Cursor::new([&file.hash().0[..], &file.size().to_be_bytes()].concat());
            self.current = Some((Body::new(file), self.profile.open_file(file)));
        }
        // Each call returns bytes of only one part: the rest of the header, the mark after the last byte of the file,
        // or the file's next bytes.
        let read = self.header.read(buffer)?;
        if read > 0 || buffer.is_empty() {
            return Ok(read);
        }
        if let Some((body, _)) = self.current.take_if(|(body, _)| body.left == 0) {
            let file = body.file;
            let is_intact = body.has_its_hash();
            self.intact.extend(is_intact.then_some(file));
            self.has_failed |= !is_intact;
            if self.is_strict && !is_intact {
                return Err(io::ErrorKind::InvalidData.into());
            }
            buffer[0] = if is_intact { INTACT } else { DAMAGED };
            return Ok(1);
        }
        let Some((body, source)) = &mut self.current else {
            return Ok(0);
        };
        let length = body.share_of(buffer.len());
        let buffer = &mut buffer[..length];
        if let Some(Err(error)) = source.as_mut().map(|source| source.read_exact(buffer)) {
            tracing::warn!(%error, "failed to read a file for the backup");
            *source = None;
        }
        // Pad an unreadable file with zeros, because the length of the stream is already fixed.
        if source.is_none() {
            buffer.fill(0);
        }
        body.advance(buffer);
        Ok(length)
    }
}

impl Unpacker {
    /// Only checks the files.
    pub(super) fn checking() -> Self {
        Self::default()
    }

    /// Writes the files into `staged`. They must not be used unless `finish` returns them as intact.
    pub(super) fn staging(staged: Arc<dyn StagedFiles>) -> Self {
        Self {
            staged: Some(staged),
            ..Self::checking()
        }
    }

    /// Returns the intact files. Returns `None` if the stream is malformed, or a file that is marked as intact does not
    /// match its hash.
    pub(super) fn finish(self) -> Option<BTreeSet<FileId>> {
        let is_complete = self.header.is_empty() && self.current.is_none();
        (is_complete && !self.is_damaged).then_some(self.intact)
    }

    fn begin_file(&mut self) -> io::Result<()> {
        let file = parse_header(&mem::take(&mut self.header));
        let Some(file) = file.filter(|file| !self.intact.contains(file)) else {
            self.is_damaged = true;
            return Ok(());
        };
        let out = match &self.staged {
            Some(staged) => staged.create(file)?,
            None => Box::new(io::sink()),
        };
        self.current = Some((Body::new(file), out));
        Ok(())
    }

    fn end_file(&mut self, body: Body, mut out: Box<dyn Write + Send>, mark: u8) -> io::Result<()> {
        let file = body.file;
        if mark == DAMAGED {
            drop(out);
            return self.staged.iter().try_for_each(|all| all.remove(file));
        }
        self.is_damaged |= mark != INTACT || !body.has_its_hash();
        self.intact.insert(file);
        out.flush()
    }
}

impl Write for Unpacker {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        if bytes.is_empty() || self.is_damaged {
            return Ok(bytes.len());
        }
        // Each call consumes bytes of only one part: the mark after a complete file, a file's bytes, or the next
        // header.
        if let Some((body, out)) = self.current.take_if(|(body, _)| body.left == 0) {
            self.end_file(body, out, bytes[0])?;
            return Ok(1);
        }
        if let Some((body, out)) = &mut self.current {
            let bytes = &bytes[..body.share_of(bytes.len())];
            out.write_all(bytes)?;
            body.advance(bytes);
            return Ok(bytes.len());
        }
        let length = bytes.len().min(HEADER_BYTES - self.header.len());
        self.header.extend_from_slice(&bytes[..length]);
        if self.header.len() == HEADER_BYTES {
            self.begin_file()?;
        }
        Ok(length)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

fn parse_header(header: &[u8]) -> Option<FileId> {
    let (hash, size) = header.split_first_chunk()?;
    FileId::new(FileHash(*hash), u64::from_be_bytes(size.try_into().ok()?))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::{ports::FileStore as _, testing::profile::FakeProfile};

    fn profile_with(files: &[Vec<u8>]) -> (FakeProfile, BTreeSet<FileId>) {
        let profile = FakeProfile::default();
        let insert = |bytes: &Vec<u8>| profile.files().insert(bytes.clone().into());
        let files = files.iter().map(insert).collect();
        (profile, files)
    }

    /// Reads the whole stream, `step` bytes at a time.
    fn pack(mut packer: Packer<'_>, step: u64) -> (Vec<u8>, BTreeSet<FileId>) {
        let expected = Packer::bytes(&packer);
        let mut stream = Vec::new();
        let mut read = || packer.by_ref().take(step).read_to_end(&mut stream);
        while read().expect("read") > 0 {}
        assert_eq!(stream.len() as u64, expected);
        (stream, packer.finish())
    }

    fn unpack(stream: &[u8], step: usize) -> Option<BTreeSet<FileId>> {
        let mut unpacker = Unpacker::checking();
        for chunk in stream.chunks(step) {
            unpacker.write_all(chunk).expect("written");
        }
        unpacker.finish()
    }

    #[test]
    fn the_layout_holds_and_every_change_is_found() {
        let (profile, files) = profile_with(&[b"abc".to_vec()]);
        let hash = files.first().expect("a file").hash().0;
        let (stream, _) = pack(Packer::new(&profile, files), 64);
        assert_eq!(stream, [&hash[..], b"\0\0\0\0\0\0\0\x03abc\x01"].concat());
        for at in 0..stream.len() {
            let mut changed = stream.clone();
            changed[at] ^= 2;
            assert_eq!(unpack(&changed, 64), None, "changed at {at}");
            assert_eq!(unpack(&stream[..at], 64).is_some(), at == 0, "cut at {at}");
        }
        assert_eq!(unpack(&stream.repeat(2), 64), None, "a file twice");
    }

    #[tokio::test]
    async fn a_file_that_is_removed_meanwhile_is_skipped() {
        let (profile, mut files) = profile_with(&[vec![1; 100], vec![2; 100]]);
        let packer = Packer::new(&profile, files.clone());
        let removed = files.pop_first().expect("a file");
        profile.files().remove(removed).await.expect("removed");
        let (stream, intact) = pack(packer, 64);
        assert_eq!(intact, files);

        let new = FakeProfile::default();
        let staged = new.stage_database();
        let mut unpacker = Unpacker::staging(staged.files().into());
        unpacker.write_all(&stream).expect("written");
        assert_eq!(unpacker.finish().as_ref(), Some(&files));
        staged.publish().expect("published");
        assert!(new.open_file(removed).is_none());
        assert!(files.iter().all(|file| new.open_file(*file).is_some()));
    }

    proptest! {
        #[test]
        fn files_come_back_however_the_stream_is_cut(
            files in prop::collection::vec(prop::collection::vec(any::<u8>(), 1..200), 0..4),
            read_step in 1..300_u64,
            write_step in 1..300_usize,
        ) {
            let (profile, files) = profile_with(&files);
            let (stream, intact) = pack(Packer::new(&profile, files.clone()), read_step);
            prop_assert_eq!(&intact, &files);
            prop_assert_eq!(unpack(&stream, write_step), Some(files));
        }
    }
}

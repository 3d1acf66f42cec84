//! A parcel of a mailbox: the envelope from a relay, and the body from a member.

#![no_main]

use data_encoding::BASE64;
use kukuri_domain::{
    AuthorId, UnixMs,
    mailbox::{Contents, Envelope, ParcelKey, ParcelLabel},
};
use libfuzzer_sys::fuzz_target;

const WRITER: AuthorId = AuthorId([1; 32]);
const LABEL: ParcelLabel = ParcelLabel {
    number: 1,
    created_at: 1_795_608_000,
    expires_at: UnixMs(1_798_027_200_000),
};

fuzz_target!(|bytes: &[u8]| {
    let key = ParcelKey::from_bytes([2; 32]);
    let content = BASE64.encode(bytes);
    if let Some(envelope) = Envelope::decode(&content) {
        assert_eq!(envelope.draft(LABEL).content, content);
        assert_eq!(envelope.open(WRITER, &key), None);
    }
    // The fuzzer cannot forge a MAC, so it also gets the body directly.
    if let Some(contents) = Contents::decode(bytes)
        && let Some(envelope) = Envelope::seal(&contents, WRITER, &key, [3; 24], Vec::new())
    {
        assert_eq!(envelope.open(WRITER, &key), Some(contents));
    }
});

//! Bytes of a frame on a files stream.

#![no_main]

use kukuri_domain::wire::FileFrame;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| {
    if let Ok(frame) = FileFrame::decode(bytes.to_vec()) {
        assert_eq!(FileFrame::decode(frame.encode()), Ok(frame));
    }
});

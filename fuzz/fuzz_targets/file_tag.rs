//! The fields of an `imeta` tag, separated by NUL.

#![no_main]

use kukuri_domain::file::Attachment;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|text: &str| {
    let fields = ["imeta"].into_iter().chain(text.split('\0'));
    let mut tag: Vec<String> = fields.map(str::to_owned).collect();
    check(&tag);
    // The fuzzer would seldom come upon two hashes.
    tag.extend(["x", "blake3"].map(|key| format!("{key} {}", "07".repeat(32))));
    check(&tag);
});

fn check(tag: &[String]) {
    if let Some(file) = Attachment::from_tag(tag) {
        assert_eq!(Attachment::from_tag(&file.to_tag()), Some(file));
    }
}

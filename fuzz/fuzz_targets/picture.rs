//! Bytes of a file that claims to be a picture.

#![no_main]

use std::sync::LazyLock;

use kukuri_infra_pictures::Codec;
use kukuri_ports::{Pictures as _, PreviewSize, Treatment};
use libfuzzer_sys::fuzz_target;
use tokio::runtime::{Builder, Runtime};

static RUNTIME: LazyLock<Runtime> =
    LazyLock::new(|| Builder::new_current_thread().build().expect("a runtime"));

fuzz_target!(|bytes: &[u8]| RUNTIME.block_on(check(bytes)));

async fn check(bytes: &[u8]) {
    let codec = Codec::new();
    // Whatever is sent, the others can see.
    if let Ok(sent) = codec
        .prepare(bytes.to_vec().into(), Treatment::Encode)
        .await
    {
        let preview = codec.preview(sent.bytes, PreviewSize::Small).await;
        let preview = preview.expect("what was sent decodes");
        assert!(preview.width * preview.height <= 1 << 20);
    }
}

//! The search for secrets in what a page has received since `RECORD`.

use anyhow::ensure;
use kukuri_window_harness::window::{AppProfile, Window};
use nostr::{key::Keys, nips::nip19::ToBech32 as _};

use super::devices::says;

/// Gives the profile an author's key that the test knows. Returns its written forms.
pub(super) async fn mark_key(profile: &AppProfile) -> anyhow::Result<Vec<String>> {
    let keys = Keys::generate();
    let secret = keys.secret_key();
    let hex = secret.to_secret_hex();
    says(profile, &["identity", "import", "-", "--yes"], &hex).await?;
    let bytes = format!("{:?}", secret.to_secret_bytes()).replace(' ', "");
    Ok(vec![hex, secret.to_bech32()?, bytes])
}

/// Fails if the page got one of the marks, or if the record lacks the answer to this command.
pub(super) async fn got_none(
    window: &Window,
    command: &str,
    marks: &[String],
) -> anyhow::Result<()> {
    let has = format!("return window.__received.some((text) => text.includes('/{command} '))");
    window.wait_for(&has).await?;
    let received = window.run("return window.__received", vec![]).await?;
    for text in serde_json::from_value::<Vec<String>>(received)? {
        let has_secret = marks.iter().any(|mark| text.contains(mark));
        ensure!(!has_secret, "a secret reached the page: {text}");
    }
    Ok(())
}

//! The entry for Rust programs, such as bots.

use std::{env, path::Path, sync::Arc};

use kukuri_node::{Failure, Home};

use crate::{Access, Need, Nobody, Place};

/// Opens a profile as the command `kukuri --profile NAME` does, and returns its [`Client`](crate::Client).
///
/// It uses the profile's node if one runs. Otherwise it starts one in this process, and makes the profile if that is
/// new. The profile's `config.toml` and the `KUKURI_` variables apply, also `KUKURI_HOME`. Nobody is prompted: without
/// a keyring, set `keyring.store = "file"` and `keyring.passphrase_file`. It logs through `tracing`, and installs no
/// subscriber.
///
/// Call [`Access::close`] before the program ends, so that the node stops in order.
///
/// ```no_run
/// # async fn greet() -> Result<(), kukuri_wiring::Failure> {
/// let kukuri = kukuri_wiring::open("default").await?;
/// let lobby: kukuri_wiring::TopicName = "lobby".parse()?;
/// kukuri.join(&lobby).await?;
/// kukuri.post(&lobby, "hello").await?;
/// kukuri.close().await
/// # }
/// ```
///
/// # Errors
/// [`Failure`] if the name or the configuration is wrong, the keys do not open, or the node does not start.
pub async fn open(profile: &str) -> Result<Access, Failure> {
    let folder = env::var_os("KUKURI_HOME").filter(|folder| !folder.is_empty());
    let home = Home::locate(folder.as_deref().map(Path::new), profile)?;
    let place = Place::of(
        home,
        Vec::new(),
        "a program that uses kukuri",
        Arc::new(Nobody),
    )?;
    Box::pin(Access::open(&place, Need::LastingNode, &|_, _| Ok(()))).await
}

//! `kukuri file get --small-copy`
//!
//! Must never save a small copy under the name of its photo: nothing proves that it shows that.

use std::{io, path::Path};

use kukuri_application::views::FileView;
use kukuri_domain::words;
use kukuri_node::{Code, Failure};
use kukuri_terminal::{files, render};
use kukuri_wiring::{Need, user_file};
use serde_json::json;

use super::{Chosen, download::is_there};
use crate::{
    args::{FileGetArgs, ProfileArgs},
    commands::with_client,
};

/// Saves the small copies of the chosen files.
pub(super) async fn save(
    args: &ProfileArgs,
    options: &FileGetArgs,
    output: Option<&Path>,
) -> Result<(), Failure> {
    with_client(args, Need::Read, async |access, console| {
        let client = access.client();
        let chosen = Chosen::find(client, console, &options.which).await?;
        let topic = client.readable_topic(&chosen.topic).await?.id;
        let mut copies = Vec::new();
        let mut pictures = Vec::new();
        for file in chosen.files {
            let Some(id) = file.small_copy else { continue };
            let bytes = client.small_copy(topic, id).await?.decode();
            let bytes = bytes.ok_or_else(|| Failure::unexpected("the node sent no picture"))?;
            let stem = file.name.rsplit_once('.').map_or(file.name.as_str(), |(stem, _)| stem);
            let ending = if bytes.starts_with(b"\x89PNG") { "png" } else { "jpg" };
            copies.push(FileView {
                name: format!("{stem}-small.{ending}"),
                size: bytes.len() as u64,
                ..file
            });
            pictures.push(bytes);
        }
        if copies.is_empty() {
            let message = words!(
                "no small copy is here; only a photo that has not come has one",
                "縮小版はありません。縮小版があるのは、まだ届いていない写真だけです"
            );
            return Err(Failure::new(Code::NotFound, message).hint(
                "save the file itself: leave out --small-copy",
                "ファイルそのものを保存するには、--small-copy を外してください",
            ));
        }
        let paths = files::destinations(&copies, output)?;
        for (path, bytes) in paths.iter().zip(&pictures) {
            user_file::write_bytes(path, bytes, options.overwrite).map_err(|error| match error.kind() {
                io::ErrorKind::AlreadyExists => is_there(path),
                _ => user_file::not_written(path, &error),
            })?;
        }
        if output.is_some_and(user_file::is_standard_output) {
            return Ok(());
        }
        let saved = Vec::from_iter(copies.iter().zip(&paths));
        let forms = saved.iter().map(|(copy, path)| json!({ "id": copy.id, "size": copy.size, "path": path.display().to_string() }));
        console.answer(&json!({ "small_copies": Vec::from_iter(forms) }), |_| {
            Vec::from_iter(saved.iter().map(|(copy, path)| render::saved(copy, path))).join("\n")
        })
    })
    .await
}

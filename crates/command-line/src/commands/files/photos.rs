//! `kukuri identity photo`, `kukuri topic photo`

use kukuri_domain::TopicRef;
use kukuri_node::Failure;
use kukuri_terminal::{files, language::say};
use serde_json::json;

use crate::{
    args::{PhotoArgs, ProfileArgs},
    commands::with_node,
};

/// Sets or removes the photo of a private topic, or without a topic the user's own.
pub async fn run(
    args: &ProfileArgs,
    topic: Option<&str>,
    options: &PhotoArgs,
) -> Result<(), Failure> {
    let topic: Option<TopicRef> = topic.map(str::parse).transpose()?;
    let path = options
        .file
        .as_deref()
        .map(files::path_for_node)
        .transpose()?;
    with_node(args, async |access, console| {
        let client = access.client();
        match &path {
            Some(path) => client.set_photo(topic, path, None).await?,
            None => client.remove_photo(topic).await?,
        }
        console.answer(&json!({ "has_photo": path.is_some() }), |_| {
            let done = match path {
                Some(_) => say!("the photo is set", "写真を設定しました"),
                None => say!("the photo is removed", "写真を外しました"),
            };
            match access.own_node() {
                Some(_) => say!(
                    "{done}; members learn of it when your node runs: kukuri up",
                    "{done}。ノードが動いているときにメンバーに伝わります: kukuri up",
                    done = done
                ),
                None => done,
            }
        })
    })
    .await
}

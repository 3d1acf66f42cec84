//! The process of one peer, and the lines that drive it.

use std::path::PathBuf;

use kukuri_domain::peer::PeerSpec;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt as _, BufReader};

use super::{bare::Bare, node::Node};

#[derive(Debug, clap::Args)]
pub(crate) struct PeerArgs {
    /// Use a bare QUIC stream in place of a node
    #[arg(long)]
    bare: bool,
    /// Who has the files
    providers: Vec<PeerSpec>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(tag = "do", content = "items", rename_all = "snake_case")]
pub(super) enum Request {
    /// Stores and offers these files. The answer lists their ids.
    Add(Vec<PathBuf>),
    /// Waits until the files with these ids can be asked for.
    Prepare(Vec<String>),
    /// Fetches them.
    Fetch(Vec<String>),
    /// Fails unless they are here.
    Verify(Vec<String>),
    /// Begins to measure the delay of posts.
    Listen,
    /// Posts the present time.
    Post,
    /// Waits for so many posts. The answer lists their delays.
    Delays(usize),
}

/// Obeys standard input until it ends.
pub(crate) async fn serve(args: PeerArgs) -> anyhow::Result<()> {
    if args.bare {
        let mut bare = Bare::start(args.providers).await?;
        return answer(bare.spec(), async |request| bare.obey(request).await).await;
    }
    let mut node = Node::start(args.providers).await?;
    answer(node.spec().await, async |request| node.obey(request).await).await
}

async fn answer(
    spec: PeerSpec,
    mut obey: impl AsyncFnMut(Request) -> anyhow::Result<Value>,
) -> anyhow::Result<()> {
    println!("{}", json!({ "type": "ready", "spec": spec.to_string() }));
    let mut lines = BufReader::new(tokio::io::stdin()).lines();
    while let Some(line) = lines.next_line().await? {
        let answer = match obey(serde_json::from_str(&line)?).await {
            Ok(value) => json!({ "type": "reply", "value": value }),
            Err(error) => json!({ "type": "error", "message": format!("{error:#}") }),
        };
        println!("{answer}");
    }
    Ok(())
}

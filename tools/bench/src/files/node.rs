//! kukuri's side: a whole node in one public topic, which fetches only what it is asked for.

use std::{
    ops::ControlFlow,
    path::PathBuf,
    time::{Duration, SystemTime, UNIX_EPOCH},
};

use anyhow::{Context as _, ensure};
use futures_util::{StreamExt as _, TryStreamExt as _, stream};
use kukuri_application::{
    client::FileForm,
    files::{Fetch, FileSettings},
    views::{FileState, TopicEvent},
};
use kukuri_domain::{FileId, TopicName, limits::POST_FILES_MAX, peer::PeerSpec};
use kukuri_harness::node::{NodeOptions, TestNode, eventually};
use serde_json::{Value, json};
use tokio::{sync::watch, task::JoinSet, time::timeout};

use super::peer::Request;
use crate::LIMIT;

/// Files that are asked for at once, as on the side of iroh-blobs.
const AT_ONCE: usize = 32;

pub(super) struct Node {
    node: TestNode,
    topic: TopicName,
    providers: usize,
    delays: watch::Sender<Vec<Duration>>,
    tasks: JoinSet<()>,
}

impl Node {
    pub(super) async fn start(providers: Vec<PeerSpec>) -> anyhow::Result<Self> {
        let defaults = NodeOptions::with_manual(providers.clone());
        let files = FileSettings {
            fetch: Fetch::Asked,
            carry: false,
            ..defaults.files
        };
        let node = TestNode::start(NodeOptions { files, ..defaults }).await?;
        let topic: TopicName = "files".parse()?;
        node.join(&topic).await?;
        Ok(Self {
            node,
            topic,
            providers: providers.len(),
            delays: watch::Sender::default(),
            tasks: JoinSet::new(),
        })
    }

    pub(super) async fn spec(&self) -> PeerSpec {
        self.node.spec().await
    }

    pub(super) async fn obey(&mut self, request: Request) -> anyhow::Result<Value> {
        let client = self.node.client().clone();
        let topic = self.topic.clone();
        match request {
            Request::Add(paths) => return Ok(json!(self.add(&paths).await?)),
            Request::Prepare(ids) => {
                self.node
                    .wait_for_neighbours(&topic, self.providers, LIMIT)
                    .await?;
                for id in ids {
                    let file: FileId = id.parse()?;
                    // It fails until the post is here.
                    eventually(LIMIT, || async { Ok(client.file(&topic, file).await.ok()) })
                        .await?;
                }
            }
            Request::Fetch(ids) => {
                let fetches = stream::iter(&ids).map(|id| self.fetch(id));
                fetches
                    .buffer_unordered(AT_ONCE)
                    .try_collect::<()>()
                    .await?;
            }
            Request::Verify(ids) => {
                for id in ids {
                    client.locate_file(&topic, id.parse::<FileId>()?).await?;
                }
            }
            Request::Listen => self.listen().await?,
            Request::Post => drop(client.post(&topic, &now().as_micros().to_string()).await?),
            Request::Delays(posts) => {
                let mut delays = self.delays.subscribe();
                let all = timeout(LIMIT, delays.wait_for(|delays| delays.len() >= posts)).await;
                return Ok(json!(*all.context("not all posts came")??));
            }
        }
        Ok(Value::Null)
    }

    async fn add(&self, paths: &[PathBuf]) -> anyhow::Result<Vec<String>> {
        let mut ids = Vec::new();
        for paths in paths.chunks(POST_FILES_MAX) {
            let files: Vec<_> = paths
                .iter()
                .map(|path| FileForm::new(path.display().to_string()))
                .collect();
            let post = self
                .node
                .client()
                .publish(&self.topic, "", None, files)
                .await?;
            ids.extend(post.files.iter().map(|file| file.id.to_string()));
        }
        Ok(ids)
    }

    async fn fetch(&self, id: &str) -> anyhow::Result<()> {
        let client = self.node.client();
        let file = id.parse::<FileId>()?;
        let ended = client
            .wait_for_file(&self.topic, file, |_| ControlFlow::Continue(()))
            .await?;
        ensure!(ended.state == FileState::Here, "{id} is {:?}", ended.state);
        Ok(())
    }

    async fn listen(&mut self) -> anyhow::Result<()> {
        let mut events = self.node.client().subscribe(&self.topic).await?;
        let delays = self.delays.clone();
        self.tasks.spawn(async move {
            while let Some(event) = events.next().await {
                if let TopicEvent::Post { post, .. } = event
                    && let Ok(micros) = post.text().parse()
                {
                    let delay = now().saturating_sub(Duration::from_micros(micros));
                    delays.send_modify(|delays| delays.push(delay));
                }
            }
        });
        Ok(())
    }
}

/// The time since the Unix epoch, which the processes of a machine share.
fn now() -> Duration {
    SystemTime::now()
        .duration_since(UNIX_EPOCH)
        .unwrap_or_default()
}

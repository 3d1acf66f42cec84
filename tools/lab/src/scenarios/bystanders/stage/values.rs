//! The values that are written in Oma's topics: at once, or steadily by one member or several.

use std::{fs, time::Duration};

use anyhow::ensure;
use kukuri_application::client::{Client, EntryWrite};
use kukuri_domain::{EntryValue, TopicName};
use kukuri_harness::program::Kukuri;
use serde_json::json;
use tokio::{process::Child, task::JoinSet, time::interval};

use super::{Stage, spawn};
use crate::scenarios::{find_limit, up, versions::private::admit};

/// The values of a burst or a sync, 6 MB together.
pub(super) const VALUES: usize = 2_000;
pub(super) const VALUE_BYTES: usize = 3_000;

/// Values in a second of one writer, who writes four times what Oma's slow line carries.
const STREAM_PER_SECOND: u32 = 40;

/// The number of other writers, and the values of each in a second. Each fits into gossip's trickle, and together
/// they write three times what Oma's slow line carries.
const WRITERS: usize = 6;
const TRICKLE_PER_SECOND: u32 = 5;

/// Work that goes on while this is kept.
#[derive(Default)]
pub(in crate::scenarios::bystanders) struct Sending {
    pub(super) command: Option<Child>,
    streams: JoinSet<anyhow::Result<()>>,
    _writers: Vec<Kukuri>,
}

impl Sending {
    /// Fails if a steady writer has failed, because the posts were then timed without its load.
    pub(in crate::scenarios::bystanders) fn check(&mut self) -> anyhow::Result<()> {
        self.streams.try_join_next().transpose()?.unwrap_or(Ok(()))
    }
}

impl Stage {
    /// Starts the command with which Mika writes all values at once.
    pub(super) fn import(&self, topic: &TopicName) -> anyhow::Result<Child> {
        let value = "x".repeat(VALUE_BYTES);
        let line = |n| format!("{}\n", json!({"key": format!("k/{n}"), "value": value}));
        let path = self.mika.file("values.jsonl");
        fs::write(&path, (0..VALUES).map(line).collect::<String>())?;
        let topic = topic.to_string();
        spawn(&self.mika, &["kv", "import", &topic, &path, "--wait", "0"])
    }

    /// Lets Mika write all values while Oma is off.
    pub(super) async fn import_without_oma(&mut self, topic: &TopicName) -> anyhow::Result<()> {
        self.oma.stop().await?;
        let imported = self.import(topic)?.wait().await?;
        ensure!(imported.success(), "the import failed");
        self.oma.up().await.map(drop)
    }

    /// Creates a private topic of Mika and Oma alone.
    pub(super) async fn open_diary(&self) -> anyhow::Result<TopicName> {
        let diary: TopicName = "diary".parse()?;
        self.mika.client()?.create_private(diary.clone()).await?;
        admit(&self.mika, &self.oma, &diary).await?;
        self.oma.meets(&diary, 1, find_limit()).await?;
        Ok(diary)
    }

    /// Lets Mika write steadily.
    pub(super) fn stream(&self, topic: TopicName) -> anyhow::Result<Sending> {
        let mut sending = Sending::default();
        let mika = self.mika.client()?.clone();
        let stream = write_steadily(mika, topic, STREAM_PER_SECOND);
        sending.streams.spawn(stream);
        Ok(sending)
    }

    /// Lets several others write steadily in the lobby. They cannot reach Oma, so Mika passes everything on to her.
    pub(super) async fn start_writers(&mut self) -> anyhow::Result<Sending> {
        let machine = self.net.machine("writers")?;
        self.net.cut(&machine, &self.omas_machine.machine)?;
        let mika = self.mika.spec().await?;
        let mut writers = Vec::new();
        for _ in 0..WRITERS {
            let mut writer = self.net.profile(&machine.namespace)?;
            writer.set("network.mode", "lan");
            writer.set("network.peers", &mika);
            writers.push(writer);
        }
        self.machines.push(machine);
        up(&mut writers).await?;
        for writer in &writers {
            writer.join(&self.lobby).await?;
            writer.meets(&self.lobby, 1, find_limit()).await?;
        }
        let mut streams = JoinSet::new();
        for writer in &writers {
            let client = writer.client()?.clone();
            streams.spawn(write_steadily(
                client,
                self.lobby.clone(),
                TRICKLE_PER_SECOND,
            ));
        }
        Ok(Sending {
            command: None,
            streams,
            _writers: writers,
        })
    }
}

/// Writes a new key at an even pace, until it is dropped or a write fails.
async fn write_steadily(writer: Client, topic: TopicName, per_second: u32) -> anyhow::Result<()> {
    let mut ticks = interval(Duration::from_secs(1) / per_second);
    loop {
        ticks.tick().await;
        let key = format!("k/{}", rand::random::<u64>()).parse()?;
        let value = EntryValue::Text("x".repeat(VALUE_BYTES).into());
        let writes = vec![EntryWrite::new(key, Some(value))];
        writer.write_entries(&topic, writes).await?;
    }
}

//! kukuri and a stock `distributed-topic-tracker` program on the same topic.
//!
//! The stock driver knows the public DHT only. So all run in a namespace in which the public names
//! lead to a private DHT.

use std::time::Duration;

use kukuri_application::{
    ports::{Identity as _, SecretBytes},
    testing::deadline,
};
use kukuri_domain::{TopicKeys, UnixMs, event::Draft, wire::GossipFrame};
use kukuri_harness::{
    netns::Namespace,
    node::fresh_topic,
    public_dht::{PORT, lead_names_here},
    script::{self, NodeArgs, Process, unix_ms},
    stock,
    tickets::post,
};
use kukuri_infra_keyring::LocalIdentity;
use serde_json::Value;

/// The stock driver often pauses for half a minute, so it gets the deadline twice.
fn stock_deadline() -> Duration {
    2 * deadline()
}

/// The node of ours, the stock one, and what keeps them running.
struct Pair {
    ours: Process,
    stock: Process,
    topic: String,
    _dht: Process,
    _namespace: Namespace,
}

impl Pair {
    async fn new() -> anyhow::Result<Self> {
        let namespace = Namespace::new("interop")?;
        lead_names_here(&namespace)?;
        let in_it = |program: &'static str, words: Vec<String>| {
            let namespace = &namespace;
            async move { Process::start(Some(namespace), program, &words).await }
        };
        let bootstrap = format!("127.0.0.1:{PORT}");
        let words = vec!["--public-ports".to_owned(), "--json".to_owned()];
        let dht = in_it(env!("CARGO_BIN_EXE_dht"), words).await?;
        let args = NodeArgs {
            dht: vec![bootstrap.clone()],
            ..NodeArgs::default()
        };
        let ours = in_it(env!("CARGO_BIN_EXE_node"), args.to_words()).await?;
        let words = vec!["--dht".to_owned(), bootstrap];
        let stock = in_it(env!("CARGO_BIN_EXE_stock"), words).await?;
        let topic = fresh_topic().as_str().to_owned();
        Ok(Self {
            ours,
            stock,
            topic,
            _dht: dht,
            _namespace: namespace,
        })
    }

    async fn ours_joins(&mut self) -> anyhow::Result<()> {
        let topic = self.topic.clone();
        self.ours.ask(&script::Request::Join { topic }).await?;
        Ok(())
    }

    async fn stock_joins(&mut self) -> anyhow::Result<()> {
        let topic = self.topic.clone();
        let tracker = self.ours.ask(&script::Request::Tracker { topic }).await?;
        let text = |name: &str| tracker[name].as_str().unwrap_or_default().to_owned();
        let join = stock::Request::Join {
            topic: text("topic"),
            secret: text("secret"),
        };
        self.stock.ask(&join).await?;
        Ok(())
    }

    /// Both say that the other is a neighbour.
    async fn wait_until_neighbours(&mut self) -> anyhow::Result<()> {
        let ours = self.ours.peer().to_owned();
        let stock = self.stock.peer().to_owned();
        let is_stock = |line: &Value| line["type"] == "peer_joined" && line["peer"] == stock;
        if let Err(error) = self.ours.wait_for(stock_deadline(), is_stock).await {
            return Err(error.context(self.ours.story(&self.topic).await?));
        }
        let is_ours = |line: &Value| line["type"] == "neighbour_up" && line["peer"] == ours;
        self.stock.wait_for(stock_deadline(), is_ours).await?;
        Ok(())
    }

    /// Our post reaches the stock node as bytes; a frame of ours that it sends is stored; anything
    /// else is counted.
    async fn talk(&mut self) -> anyhow::Result<()> {
        let topic = self.topic.clone();
        let posted = post(&mut self.ours, &topic, "to a stranger").await?;
        let id = posted["id"].as_str().unwrap_or_default().to_owned();
        let carries_it = |line: &Value| {
            // Other bytes than a frame of ours do not carry the post.
            let bytes = line["hex"].as_str().and_then(|text| hex::decode(text).ok());
            let frame = bytes.and_then(|bytes| GossipFrame::decode(&bytes).ok());
            matches!(frame, Some(GossipFrame::Event(wire)) if wire.id.to_string() == id)
        };
        self.stock.wait_for(stock_deadline(), carries_it).await?;

        let author = LocalIdentity::from_secret(&SecretBytes::new([9; 32]))?;
        let draft = Draft::post(&topic.parse()?, "by way of a stock node", UnixMs(unix_ms()));
        let event = author.sign(draft).await?;
        let frame = GossipFrame::Event(event.to_wire()).encode();
        self.stock
            .ask(&stock::Request::Send {
                hex: hex::encode(frame),
            })
            .await?;
        let sent = event.id().to_string();
        let is_it = |line: &Value| line["type"] == "post" && line["id"] == sent;
        self.ours.wait_for(stock_deadline(), is_it).await?;

        self.stock
            .ask(&stock::Request::Send {
                hex: hex::encode("plain words"),
            })
            .await?;
        let counters = script::Request::Counters { topic };
        let is_counted = |counted: &Value| counted["foreign"].as_u64() >= Some(1);
        let counted = self.ours.ask_until(stock_deadline(), &counters, is_counted);
        counted.await.map(drop)
    }

    async fn end(self) -> anyhow::Result<()> {
        self.ours.stop().await?;
        self.stock.stop().await
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_kukuri_finds_a_stock_node() -> anyhow::Result<()> {
    let mut pair = Pair::new().await?;
    pair.stock_joins().await?;
    pair.ours_joins().await?;
    pair.wait_until_neighbours().await?;
    pair.talk().await?;
    pair.end().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_stock_node_finds_kukuri() -> anyhow::Result<()> {
    let mut pair = Pair::new().await?;
    pair.ours_joins().await?;
    pair.stock_joins().await?;
    pair.wait_until_neighbours().await?;
    pair.talk().await?;
    pair.end().await
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
async fn netns_a_stock_node_gets_nothing_of_a_topic_with_a_shared_secret() -> anyhow::Result<()> {
    let mut pair = Pair::new().await?;
    let topic = pair.topic.clone();
    pair.stock_joins().await?;
    pair.ours_joins().await?;
    let join = script::Request::JoinWithSecret {
        topic: topic.clone(),
        secret: "0123456789abcdef0123456789abcdef".to_owned(),
    };
    pair.ours.ask(&join).await?;
    pair.wait_until_neighbours().await?;

    // The name now means the private topic. Had its post gone to the stock node, it would have arrived first.
    let public = format!("id:{}", TopicKeys::public(topic.parse()?).id);
    post(&mut pair.ours, &topic, "a marked private post").await?;
    post(&mut pair.ours, &public, "a marked public post").await?;
    let has = |line: &Value, words: &str| {
        let received = line["hex"].as_str();
        received.is_some_and(|received| received.contains(&hex::encode(words)))
    };
    let is_marked = |line: &Value| has(line, "a marked");
    let first = pair.stock.wait_for(stock_deadline(), is_marked).await?;
    assert!(has(&first, "a marked public post"), "{first}");
    let peers = pair.ours.ask(&script::Request::Peers { topic }).await?;
    assert_eq!(peers, Value::Array(Vec::new()));
    pair.end().await
}

//! `kukuri demo`: three complete nodes and a private DHT in one process.
//!
//! Owns the script (meet, talk, compare) and nothing of a node: the nodes are wired as for every
//! other command. Must never need a passphrase, a profile of the user's or, but for `internet`, a
//! network. Must never fail because of a time: only a lost post or a member who is not found is a failure.

pub mod internet;
mod measure;
mod report;

use std::{
    path::Path,
    time::{Duration, Instant},
};

use kukuri_domain::{TopicName, words};
use kukuri_infra_iroh::testnet::PrivateDht;
use kukuri_node::{
    Code, Failure, Settings,
    config::{NetworkMode, PublishAddresses},
};
use kukuri_terminal::{console::aside, language::say, stopping::StopGuard, text::padded};
use kukuri_wiring::{Plan, Running, keys::KeySource, start};
use tempfile::TempDir;

use measure::{Delivery, Member, Swarm};
use report::{Report, line};

/// Nodes of the private DHT: as many as the figures of the design are measured with.
const DHT_NODES: usize = 30;

/// The members of the demo.
const NAMES: [&str; 3] = ["aoi", "taro", "mika"];

/// Posts of each member.
const POSTS_EACH: usize = 50;

/// Limit after which a member counts as not found, or a post as lost. An idle machine needs about a second for
/// either, and a busy one must not reach it.
const WAIT_MAX: Duration = Duration::from_secs(120);

/// Runs the demo.
///
/// # Errors
/// [`Failure`] with the reason, also when a member was not found or a post was lost.
pub async fn run(keep: bool) -> Result<(), Failure> {
    let guard = StopGuard::watch()?;
    let folder = temporary_folder()?;
    let result = tokio::select! {
        result = play(folder.path()) => result,
        () = guard.asked() => Err(Failure::interrupted()),
    };
    if keep {
        line(&say!(
            "the databases are kept in {folder}",
            "データベースを残しました: {folder}",
            folder = folder.keep().display()
        ));
    }
    result
}

fn temporary_folder() -> Result<TempDir, Failure> {
    tempfile::Builder::new()
        .prefix("kukuri-demo-")
        .tempdir()
        .map_err(|error| {
            let message = words!(
                "failed to make a temporary folder: {error}",
                "一時フォルダーを作れません: {error}"
            );
            Failure::new(Code::Database, message).hint(
                "make room, or set TMPDIR to a folder that can be written",
                "空きを作るか、TMPDIR に書き込めるフォルダーを設定してください",
            )
        })
}

async fn play(folder: &Path) -> Result<(), Failure> {
    let started = Instant::now();
    let dht = PrivateDht::start(DHT_NODES, None).await.map_err(|error| {
        let message = words!(
            "failed to start the private DHT: {error}",
            "デモ用の DHT を起動できません: {error}"
        );
        Failure::new(Code::Network, message)
    })?;
    line(&say!(
        "private DHT: {n} nodes on this machine, ready after {time}",
        "専用の DHT: このマシンの {n} ノード、{time} で準備完了",
        n = DHT_NODES,
        time = report::ms(started.elapsed())
    ));

    let mut nodes = Vec::new();
    for name in NAMES {
        nodes.push(start::start(plan(&folder.join(name), settings(&dht))?).await?);
    }
    let topic = random_topic()?;
    let result = talk(&nodes, &topic).await;
    let stopping = Instant::now();
    stop_all(nodes).await;
    let report = result?;
    line(&say!(
        "stopped in {time}, all in {whole}",
        "停止 {time}、全体 {whole}",
        time = report::ms(stopping.elapsed()),
        whole = report::ms(started.elapsed())
    ));
    if cfg!(debug_assertions) {
        line(&say!(
            "these are the times of an unoptimised program; a build with --release is faster",
            "以上は最適化していないプログラムでの時間です。--release でビルドすると速くなります"
        ));
    }
    report.verdict()
}

/// Stops the nodes. One that is too slow for its time limit only gets a note, because its work is done.
async fn stop_all(nodes: Vec<Running>) {
    let mut ending = tokio::task::JoinSet::new();
    for node in nodes {
        ending.spawn(node.shutdown());
    }
    for stopped in ending.join_all().await {
        if let Err(failure) = stopped {
            aside(&say!(
                "a node did not stop cleanly: {why}",
                "ノードが正常に停止しませんでした: {why}",
                why = failure
            ));
        }
    }
}

/// A node that knows nothing but the DHT: no LAN, no remembered peers, and loopback only.
fn settings(dht: &PrivateDht) -> Settings {
    let mut settings = Settings::default();
    settings.network.mode = NetworkMode::Serverless;
    settings.network.bind = vec![([127, 0, 0, 1], 0).into()];
    settings.network.port_mapping = false;
    settings.network.publish_addresses = PublishAddresses::Direct;
    settings.discovery.mdns_enabled = false;
    settings.discovery.known_peers_enabled = false;
    settings.discovery.dht.bootstrap = dht.bootstrap();
    settings
}

/// A node whose keys are lost with it.
fn plan(folder: &Path, settings: Settings) -> Result<Plan, Failure> {
    std::fs::create_dir_all(folder).map_err(|error| {
        let folder = folder.display();
        let message = words!(
            "failed to make {folder}: {error}",
            "{folder} を作れません: {error}"
        );
        Failure::new(Code::Database, message)
    })?;
    Ok(Plan {
        profile: kukuri_node::home::DEFAULT_PROFILE.to_owned(),
        settings,
        database: folder.join("kukuri.db"),
        home_text: folder.display().to_string(),
        keys: KeySource::throw_away(),
        kept_port: None,
        lock: None,
    })
}

/// Nobody else has this name, so nobody else is met.
fn random_topic() -> Result<TopicName, Failure> {
    let name = format!("demo-{:08x}", rand::random::<u32>());
    Ok(name.parse()?)
}

async fn talk(nodes: &[Running], topic: &TopicName) -> Result<Report, Failure> {
    let members: Vec<Member> = nodes
        .iter()
        .zip(NAMES)
        .map(|(node, name)| Member {
            name,
            client: node.client(),
        })
        .collect();
    line(&say!(
        "{n} nodes join #{topic}, each knows only this name and the DHT",
        "{n} ノードが #{topic} に参加。知っているのはこの名前と DHT だけです",
        n = members.len(),
        topic = topic
    ));
    for member in &members {
        line(&say!(
            "  {name}  author {author}, endpoint {endpoint}",
            "  {name}  アカウント {author}、エンドポイント {endpoint}",
            name = padded(member.name, 5),
            author = member.client.author().short(),
            endpoint = member.client.peer_id().short()
        ));
    }
    let mut swarm = Swarm::join(members, topic).await?;
    let meetings = swarm.meet().await?;
    for meeting in measure::one_for_each_pair(&meetings) {
        line(&format!("  {meeting}"));
    }
    let posts = POSTS_EACH * NAMES.len();
    line(&say!(
        "{n} from each: {posts} messages, {deliveries} deliveries",
        "それぞれ {n} 件ずつ送信して、メッセージ {posts} 件、配信 {deliveries} 件",
        n = POSTS_EACH,
        posts = posts,
        deliveries = posts * (NAMES.len() - 1)
    ));
    let deliveries: Vec<Delivery> = swarm.talk(POSTS_EACH).await?;
    let sets = swarm.stored().await?;
    let report = Report::new(&meetings, &deliveries, &sets, posts);
    report.print();
    Ok(report)
}

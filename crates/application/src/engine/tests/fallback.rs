//! Tests in which order the engine asks the sources of members, and when it falls back on bootstrap nodes.

use mockall::Sequence;

use super::*;
use crate::ports::MockPeerSource;

fn source(kind: SourceKind) -> MockPeerSource {
    let mut source = MockPeerSource::new();
    source.expect_kind().return_const(kind);
    source.expect_watches().return_const(false);
    source.expect_queues().return_const(false);
    source
        .expect_announce()
        .returning(|_| Ok(Announced::Published));
    source
}

fn answers(kind: SourceKind, script: Script) -> impl Fn(Query) -> CandidateStream {
    let source = ScriptedSource { kind, script };
    move |query| source.find(query)
}

/// Joins a topic in which peer 9 is, and stays until every fallback would have been due.
async fn meet_by(sources: [MockPeerSource; 2]) {
    let hub = Hub::new();
    let member = node(&hub, 9, vec![]);
    member.engine.join(lobby()).await.expect("joins");
    let sources = sources.map(Arc::new);
    let ports = sources.clone().map(|source| source as Arc<dyn PeerSource>);
    let newcomer = node_with(&hub, 1, ports.into());
    let topic = newcomer.engine.join(lobby()).await.expect("joins");
    assert_eq!(wait_for(&mut topic.subscribe(), joined).await, peer(9));
    sleep(Duration::from_secs(20)).await;
    newcomer.engine.shutdown().await;
    drop((topic, newcomer));
    sleep(Duration::from_secs(1)).await;
    // A wrong call panics in a task of the engine, which fails no test.
    for source in sources {
        Arc::into_inner(source)
            .expect("the engine has ended")
            .checkpoint();
    }
}

#[tokio::test(start_paused = true)]
async fn the_dht_is_tried_again_before_a_bootstrap_node() {
    let mut dht = source(SourceKind::Dht);
    let mut bootstrap = source(SourceKind::Bootstrap);
    let fails = || answers(SourceKind::Dht, Script::Fails);
    let finds = answers(SourceKind::Bootstrap, Script::Finds(vec![peer(9)]));
    let mut order = Sequence::new();
    dht.expect_find()
        .times(3)
        .in_sequence(&mut order)
        .returning(fails());
    bootstrap
        .expect_find()
        .once()
        .in_sequence(&mut order)
        .returning(finds);
    dht.expect_find().returning(fails());
    meet_by([dht, bootstrap]).await;
}

#[tokio::test(start_paused = true)]
async fn no_bootstrap_node_is_asked_when_the_dht_finds_a_member() {
    let mut dht = source(SourceKind::Dht);
    let mut bootstrap = source(SourceKind::Bootstrap);
    let finds = answers(SourceKind::Dht, Script::Finds(vec![peer(9)]));
    dht.expect_find().times(1..).returning(finds);
    bootstrap.expect_find().never();
    meet_by([dht, bootstrap]).await;
}

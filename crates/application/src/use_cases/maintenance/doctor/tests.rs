//! Tests of the checks of `doctor` on a fake machine, with a failure and a hang at each step.

use std::future::pending;

use async_trait::async_trait;
use kukuri_domain::{AuthorId, Epoch, PeerId, TopicRef, UnixMs};
use serde_json::{Value, json};
use tokio::task::JoinSet;

use super::*;
use crate::{
    Client, Code, Failure,
    client::{Profile, RemoteEvents, RemoteNode, Request, Services},
    engine::{Engine, Ports, Settings, diagnosis::tests::alone},
    ports::{KeyStore, Reason, StoreError, VaultError},
    testing::{
        book::MemoryBook,
        clock::TokioClock,
        network::Hub,
        probe::{FakeProbe, Port},
        store::MemoryStore,
        vault::FakeIdentity,
    },
    use_cases::maintenance::doctor::{DatabaseFile, FileRoom, NodeState, RelayError, TopicUsage},
    views::{
        AuthorView, ExplainView, FileUsage, MailboxFailure, MailboxRelay, MailboxRelayState,
        MailboxView, Standing,
    },
};

const DHT: &str = "dht.test:6881";
const RELAY: &str = "relay.test:443";
const PKARR: &str = "pkarr.test:443";
const BIND: &str = "0.0.0.0:4001";

fn setup() -> Setup {
    Setup {
        bind: vec![BIND.parse().expect("an address")],
        mdns_enabled: true,
        dht_enabled: true,
        dht_bootstrap: vec![DHT.to_owned()],
        relays_enabled: true,
        relay_urls: vec![format!("https://{RELAY}")],
        relay_hosts: vec![RELAY.to_owned()],
        pkarr_urls: vec![format!("https://{PKARR}")],
        ..Setup::default()
    }
}

/// A machine on which everything works, until `fault` breaks something.
fn machine(fault: impl FnOnce(&mut FakeProbe)) -> Arc<FakeProbe> {
    let topic = |name: &str, bytes| TopicUsage {
        dated_ahead: 0,
        name: name.parse().expect("a name"),
        bytes,
        bytes_max: Some(1 << 30),
    };
    let topics = vec![topic("small", 1_024), topic("large", 4_096)];
    let mut probe = FakeProbe {
        database: Ok(Some(DatabaseFile {
            bytes: 1 << 20,
            topics,
        })),
        udp: [(DHT.to_owned(), Port::Open)].into(),
        tcp: [RELAY, PKARR]
            .map(|host| (host.to_owned(), Port::Open))
            .into(),
        ..FakeProbe::default()
    };
    fault(&mut probe);
    Arc::new(probe)
}

fn doctor(probe: Arc<FakeProbe>) -> Doctor {
    let setup = Arc::new(setup());
    Doctor { setup, probe }
}

async fn checks(fault: impl FnOnce(&mut FakeProbe)) -> ChecksView {
    doctor(machine(fault)).run_quietly(None).await
}

fn named(found: &ChecksView, name: CheckName) -> &CheckView {
    let check = found.checks.iter().find(|check| check.name == name);
    check.expect("the check ran")
}

fn cause(found: &Conclusion) -> Option<Cause> {
    found.diagnosis.as_ref().map(|found| found.cause)
}

/// The checks of a profile without a node, whose mailbox has names of plain words.
async fn checks_of_a_mailbox() -> ChecksView {
    let now = UnixMs(600_000);
    let relay = |url: &str, error: Option<crate::ports::RelayError>| MailboxRelay {
        url: url.parse().expect("a URL"),
        state: MailboxRelayState::Idle,
        is_inherited: false,
        is_read: true,
        is_replaceable: false,
        read_at: Some(UnixMs(0)),
        stored_at: None,
        failure: error.map(|error| MailboxFailure { error, at: now }),
    };
    let detail = "no address for relay.local".to_owned();
    let unreachable = crate::ports::RelayError::Unreachable { detail };
    let mailbox = MailboxView {
        relays: vec![
            relay("wss://relay.local:7/secret", Some(unreachable)),
            relay("wss://server.local/secret", None),
        ],
        missing: Some(vec![AuthorView {
            pubkey: AuthorId([2; 32]),
            name: Some("Nobody".to_owned()),
        }]),
        ..MailboxView::default()
    };
    let mut topic = alone().topic;
    topic.mailbox = Some(Box::new(mailbox));
    let mut talk = topic.clone();
    talk.mailbox.as_mut().expect("a mailbox").missing = None;
    checks(|probe| probe.stored_topics = (vec![topic, talk], now)).await
}

#[tokio::test(start_paused = true)]
async fn each_relay_of_a_mailbox_is_reported_once_without_its_path() {
    let found = checks_of_a_mailbox().await;
    let mut checks = found.checks;
    checks.retain(|check| check.name == CheckName::PrivateTopics);
    let results = Vec::from_iter(checks.iter().map(|check| check.result));
    assert_eq!(
        results,
        [CheckResult::Warn, CheckResult::Ok, CheckResult::Ok]
    );
    assert_eq!(
        checks[0].detail,
        "the mailbox server relay.local:7 failed 0 s ago: it cannot be reached (no address for relay.local)"
    );
    assert_eq!(
        checks[1].detail,
        "the mailbox server server.local last answered 10 min ago"
    );
    assert!(checks[2].detail.ends_with("is used by Nobody"));
}

#[tokio::test(start_paused = true)]
async fn a_report_names_neither_the_servers_nor_the_people_of_a_mailbox() {
    let environment = report::Environment {
        system: Vec::new(),
        settings: Vec::new(),
        log: Ok("2026-01-01T00:00:00Z WARN relay{host=server.local}: failed".to_owned()),
    };
    let text = report::Report::default().write(&checks_of_a_mailbox().await, &environment);
    for private in [".local", "/secret", "Nobody"] {
        assert!(!text.contains(private), "{private}: {text}");
    }
    for kept in [
        "mailbox_server_failed ",
        "error=(unreachable)",
        "mailbox_server_works secs=600",
        "mailbox_unused (",
        "1 WARN of another library",
    ] {
        assert!(text.contains(kept), "{kept}: {text}");
    }
}

/// A node in one topic, without neighbours and without a relay. Without sources, its status is garbled.
struct LonelyNode {
    profile: Profile,
    explained: ExplainView,
    hangs_in: fn(&Request) -> bool,
}

fn profile() -> Profile {
    Profile {
        name: "default".to_owned(),
        home: "~".to_owned(),
        version: "1.2.3".to_owned(),
        author: AuthorId([1; 32]),
        peer_id: PeerId([2; 32]),
        key_store: KeyStore::Os,
    }
}

fn lonely_node(change: impl FnOnce(&mut ExplainView), hangs_in: fn(&Request) -> bool) -> Client {
    let mut explained = alone();
    change(&mut explained);
    Client::remote(LonelyNode {
        profile: profile(),
        explained,
        hangs_in,
    })
}

#[async_trait]
impl RemoteNode for LonelyNode {
    async fn call(&self, request: Request, _: crate::client::Scope) -> Result<Value, Failure> {
        if (self.hangs_in)(&request) {
            pending::<()>().await;
        }
        let Profile {
            author,
            peer_id,
            key_store,
            ..
        } = &self.profile;
        let is_limited = self.explained.topic.name.as_str() == "limited";
        Ok(match request {
            Request::Explain { .. } => json!(self.explained),
            Request::Peers { .. } => json!([]),
            Request::DeviceList => json!({
                "devices": [], "topics": 1, "can_add": true, "is_closed": false, "is_removed": false,
                "checklist": {
                    "removed": [], "lines": [], "open_requests": [], "elsewhere": [], "still_in": [],
                    // A test asks for an open checklist by the topic's name.
                    "unpaired": Vec::from_iter((self.explained.topic.name.as_str() == "lost").then_some(peer_id)),
                },
            }),
            Request::Status if self.explained.sources.is_empty() => json!("no status"),
            Request::Status => json!({
                "version": "1.2.3", "profile": "default", "peer_id": peer_id, "key_store": key_store,
                "author": { "pubkey": author, "npub": author.npub(), "name": null },
                "pid": 1, "uptime_ms": 0, "listen": [BIND], "addresses": [],
                "topics": [self.explained.topic], "clock": kukuri_domain::ClockView::default(),
                "traffic": crate::views::TrafficView::default(), "process": crate::views::ProcessView::default(),
                "discovery": {
                    "dht": { "enabled": true, "bootstrapped": true, "table_nodes": 99, "traffic": crate::views::TrafficView::default() },
                    "mdns": { "enabled": true },
                    // A test asks for a relay with a limit by the topic's name.
                    "relay": { "enabled": true, "connected": is_limited, "limited": is_limited },
                },
            }),
            Request::WebCheckPush => json!(crate::views::PushObservation::default()),
            Request::WebCheck => json!(null),
            _ => panic!("a check made a request that may change something"),
        })
    }

    async fn subscribe(
        &self,
        _: Option<TopicRef>,
        _: crate::client::Scope,
    ) -> Result<Box<dyn RemoteEvents>, Failure> {
        panic!("a check subscribed")
    }

    fn profile(&self) -> &Profile {
        &self.profile
    }

    fn is_brief(&self) -> bool {
        false
    }

    fn is_lost(&self) -> bool {
        false
    }

    fn now(&self) -> UnixMs {
        UnixMs(0)
    }
}

#[tokio::test(start_paused = true)]
async fn a_sound_machine_passes_every_check_in_order() {
    let found = checks(|_| {}).await.in_english();
    let check = |name: &str, result: &str, detail: &str| json!({ "name": name, "result": result, "detail": detail, "took_ms": 0 });
    let sound = "1 MB, no damage found; #large takes 5 kB of at most 1 GB";
    let checks = [
        check("node", "skipped", "none is running for this profile"),
        check("database", "ok", sound),
        check(
            "keyring",
            "skipped",
            "the encrypted file is made at the first start",
        ),
        check("clock", "skipped", "no member has told its time yet"),
        check("port", "ok", "the configured port is free"),
        check("DHT", "ok", "answers, 8 nodes in the table"),
        check("LAN", "ok", "multicast works"),
        check("UDP", "ok", "packets go to the internet and come back"),
        check("relay", "ok", "one answers"),
        check("pkarr_relay", "ok", "one answers"),
    ];
    assert_eq!(
        json!(found),
        json!({ "checks": checks, "cause": null, "remedy": null })
    );
}

#[tokio::test(start_paused = true)]
async fn a_failure_at_each_step_is_named_and_the_other_checks_run() {
    use CheckName::{Database, Dht, Keyring, Lan, Node, PkarrRelay, Relay, Udp};
    use CheckResult::{Fails, Warn};
    fn busy() -> Failure {
        Failure::from(StoreError::Other("EIO".into()))
    }
    type Fault = fn(&mut FakeProbe);
    #[rustfmt::skip]
    let table: [(Fault, CheckName, CheckResult, Cause); 25] = [
        (|p| p.node = NodeState::Killed, Node, Warn, Cause::NodeKilled),
        (|p| p.node = NodeState::Locked("42".into()), Node, Fails, Cause::ProfileInUse),
        (|p| p.node = NodeState::Silent, Node, Fails, Cause::Node),
        (|p| p.node = NodeState::Refused(busy()), Node, Fails, Cause::Node),
        (|p| p.node = NodeState::Foreign(busy()), Node, Fails, Cause::ProfileInUse),
        (|p| p.node = NodeState::OtherVersion(busy()), Node, Fails, Cause::NodeVersion),
        (|p| p.room = Err(StoreError::DiskFull("x".into()).into()), Database, Fails, Cause::DiskFull),
        (|p| p.database = Err(busy()), Database, Fails, Cause::Database),
        (|p| p.integrity = Err(StoreError::Corrupt("x".into()).into()), Database, Fails, Cause::DatabaseDamaged),
        (|p| p.vault = Err((&VaultError::WrongPassphrase).into()), Keyring, Fails, Cause::Keys),
        (|p| p.udp.extend([(BIND.into(), Port::Open)]), CheckName::Port, Fails, Cause::PortTaken),
        (|p| p.udp.extend([(DHT.into(), Port::Closed)]), Dht, Fails, Cause::Dht),
        (|p| p.dht_nodes = 0, Dht, Fails, Cause::Dht),
        (|p| { p.udp.clear(); p.usual_address = "2001:db8::2".parse().ok(); }, Udp, Warn, Cause::OnlyIpv6),
        (|p| p.relay_error = Some(RelayError::Version("HTTP 426".into())), Relay, Warn, Cause::RelayVersion),
        (|p| p.multicast = Err(Reason::NoInterface), Lan, Warn, Cause::Multicast),
        (|p| p.udp.clear(), Udp, Warn, Cause::RelayOnly),
        (|p| { p.udp.clear(); p.tcp.clear(); }, Udp, Fails, Cause::NoInternet),
        (|p| { p.udp.clear(); p.has_false_names = true; }, Udp, Fails, Cause::FalseNames),
        (|p| p.tcp.retain(|host, _| host != RELAY), Relay, Warn, Cause::RelayDown),
        (|p| p.relay_error = Some(RelayError::Proxy("407".into())), Relay, Warn, Cause::Proxy),
        (|p| p.relay_error = Some(RelayError::Certificate("x".into())), Relay, Warn, Cause::RelayCertificate),
        (|p| p.relay_error = Some(RelayError::Refused("x".into())), Relay, Warn, Cause::RelayRefuses),
        (|p| p.relay_error = Some(RelayError::Authorities(busy())), Relay, Fails, Cause::RelayCertificate),
        (|p| p.tcp.retain(|host, _| host != PKARR), PkarrRelay, Warn, Cause::PkarrRelayDown),
    ];
    for (fault, name, result, expected) in table {
        let found = checks(fault).await;
        assert_eq!(named(&found, name).result, result, "{expected:?}");
        assert_eq!(cause(&found.conclusion), Some(expected));
        assert_eq!(found.checks.len(), 10, "{expected:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_hang_at_each_step_ends_that_check_alone() {
    for (method, name, expected) in [
        ("node", CheckName::Node, Cause::Node),
        ("room", CheckName::Database, Cause::CheckHangs),
        ("database", CheckName::Database, Cause::CheckHangs),
        ("vault", CheckName::Keyring, Cause::KeyringSlow),
        ("dht", CheckName::Dht, Cause::CheckHangs),
        ("multicast", CheckName::Lan, Cause::CheckHangs),
        ("relay", CheckName::Relay, Cause::CheckHangs),
        // These run only after the DHT has failed, which stays the cause.
        ("has_false_names", CheckName::Udp, Cause::Dht),
        ("udp", CheckName::Udp, Cause::Dht),
        ("tcp", CheckName::Udp, Cause::Dht),
    ] {
        let found = checks(|probe| {
            probe.hangs_in = Some(method);
            if name == CheckName::Udp {
                probe.udp.clear();
            }
        });
        let found = found.await;
        assert_eq!(
            named(&found, name).detail,
            "the check did not end within 45 s",
            "{method}"
        );
        assert_eq!(cause(&found.conclusion), Some(expected), "{method}");
        assert_eq!(found.checks.len(), 10, "{method}");
    }
}

#[tokio::test(start_paused = true)]
async fn files_show_their_room_and_what_stops_fetching() {
    use CheckResult::{Ok as Fine, Warn};
    type Change = fn(&mut FileRoom);
    type Expected = Option<(CheckResult, &'static str)>;
    #[rustfmt::skip]
    let table: [(Change, Expected); 8] = [
        (|r| r.usage.bytes = 0, None),
        (|r| r.usage.is_paused = true, Some((Warn, "only the files that you ask for"))),
        (|_| {}, Some((Fine, "3.1 MB of at most 4.1 MB"))),
        (|r| r.usage.ceiling_bytes = None, Some((Fine, "3.1 MB; no quota is set"))),
        (|r| r.usage.is_nearly_full = true, Some((Warn, "2 MB are yours, 0 kB kept, 1 MB from others"))),
        (|r| r.usage.is_nearly_full = true, Some((Warn, "storage.files_bytes_max"))),
        (|r| r.free_bytes = Some(5 << 20), Some((Warn, "has 5.2 MB free and 1 GB must stay free"))),
        (|r| (r.free_bytes, r.wanted_bytes) = (Some(1_025 << 20), 2 << 20), Some((Warn, "storage.disk_free_min"))),
    ];
    for (change, expected) in table {
        let mut room = FileRoom {
            usage: FileUsage {
                bytes: 3 << 20,
                own_bytes: 2 << 20,
                private_bytes: 1 << 20,
                ceiling_bytes: Some(4 << 20),
                ..FileUsage::default()
            },
            free_bytes_min: 1 << 30,
            ..FileRoom::default()
        };
        change(&mut room);
        let found = checks(|probe| probe.files = Ok(Some(room))).await;
        let check = found
            .checks
            .iter()
            .find(|check| check.name == CheckName::Files);
        assert_eq!(
            check.map(|check| check.result),
            expected.map(|(result, _)| result),
            "{room:?}"
        );
        if let Some((check, (_, part))) = check.zip(expected) {
            assert!(check.detail.contains(part), "{}", check.detail);
        }
        assert_eq!(cause(&found.conclusion), None);
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_that_hangs_is_named() {
    let waiting = |view: &mut ExplainView| view.topic.standing = Some(Standing::Waiting);
    type Hangs = fn(&Request) -> bool;
    let table: [(Hangs, CheckName); 3] = [
        (|asked| matches!(asked, Request::Status), CheckName::Node),
        (
            |asked| matches!(asked, Request::Explain { .. }),
            CheckName::PrivateTopics,
        ),
        (
            |asked| matches!(asked, Request::Explain { .. }),
            CheckName::Members,
        ),
    ];
    for (hangs_in, name) in table {
        let client = lonely_node(waiting, hangs_in);
        let found = checks(|probe| probe.node = NodeState::Running(Arc::new(client))).await;
        assert_eq!(named(&found, name).took_ms, 45_000, "{name:?}");
        assert_eq!(cause(&found.conclusion), Some(Cause::Node), "{name:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_node_with_a_garbled_status_is_named() {
    let client = lonely_node(|view| view.sources.clear(), |_| false);
    let found = checks(|probe| probe.node = NodeState::Running(Arc::new(client))).await;
    assert_eq!(named(&found, CheckName::Node).result, CheckResult::Fails);
    assert_eq!(cause(&found.conclusion), Some(Cause::Node));
}

#[tokio::test(start_paused = true)]
async fn the_remedy_of_a_failure_replaces_that_of_its_cause() {
    let failure = Failure::from(StoreError::DiskFull("x".into()));
    let remedy = failure.remedy.as_ref().expect("a remedy").words();
    let found = checks(|probe| probe.room = Err(failure)).await;
    assert_ne!(remedy, Cause::DiskFull.remedy());
    assert_eq!(found.conclusion.remedy_words, Some(remedy));
    let read: ChecksView = serde_json::from_value(json!(found)).expect("it reads back");
    assert_eq!(read, found);
}

#[tokio::test(start_paused = true)]
async fn a_large_database_and_a_starting_node_are_no_faults() {
    let found = checks(|probe| {
        probe.hangs_in = Some("integrity");
        probe.node = NodeState::Starting;
    });
    let found = found.await;
    assert_eq!(named(&found, CheckName::Node).took_ms, 5_000);
    let opens = "1 MB, opens; looking through all of it takes more than 20 s";
    assert_eq!(named(&found, CheckName::Database).detail, opens);
    assert_eq!(found.conclusion, Conclusion::default());
}

#[tokio::test(start_paused = true)]
async fn an_ignored_proxy_is_not_blamed_for_a_failed_connection() {
    let socks = |probe: &mut FakeProbe| probe.proxy = Err("ALL_PROXY is ignored".to_owned());
    assert_eq!(checks(socks).await.conclusion, Conclusion::default());
    let found = checks(|probe| {
        socks(probe);
        probe.tcp.clear();
    });
    let found = found.await;
    let detail = "none answers: no answer; ALL_PROXY is ignored";
    assert_eq!(named(&found, CheckName::Relay).detail, detail);
    assert_eq!(cause(&found.conclusion), Some(Cause::ProxyIgnored));
}

#[tokio::test(start_paused = true)]
async fn a_login_page_is_named_before_a_private_ca() {
    // The DHT answers, so only the check of the relay asks about false names.
    let guest = |probe: &mut FakeProbe| {
        probe.relay_error = Some(RelayError::Certificate("unknown issuer".to_owned()));
        probe.has_false_names = true;
    };
    let found = checks(guest).await;
    assert_eq!(cause(&found.conclusion), Some(Cause::FalseNames));

    let found = checks(|probe| {
        guest(probe);
        probe.proxy = Ok(Some("proxy.test:3128".to_owned()));
    });
    let found = found.await;
    assert_eq!(cause(&found.conclusion), Some(Cause::RelayCertificate));
    // Not every login page comes with false names.
    let remedy = found.conclusion.remedy.expect("a remedy");
    let login = remedy.find("login page").expect("it asks about a login");
    assert!(remedy[login..].contains("private CA"), "{remedy}");
}

#[tokio::test(start_paused = true)]
async fn a_refused_handshake_explains_why_a_node_has_no_relay() {
    let client = lonely_node(|_| {}, |_| false);
    let doctor = doctor(machine(|probe| {
        probe.relay_error = Some(RelayError::Refused("not authorized".to_owned()));
    }));
    let found = doctor.run_quietly(Some(Arc::new(client.clone()))).await;
    let detail = "one answers, and refuses the handshake: not authorized";
    assert_eq!(named(&found, CheckName::Relay).detail, detail);
    let shown = Some(Cause::RelayDown);
    let behind = doctor.root_cause(Arc::new(client), shown).await;
    assert_eq!(cause(&behind), Some(Cause::RelayRefuses));
}

#[tokio::test(start_paused = true)]
async fn a_private_dht_without_relays_keeps_the_checks_off_the_internet() {
    let probe = machine(|probe| probe.udp.clear());
    let setup = Arc::new(Setup {
        is_dht_configured: true,
        relays_enabled: false,
        pkarr_urls: Vec::new(),
        ..setup()
    });
    let doctor = Doctor {
        setup,
        probe: probe.clone(),
    };
    assert_eq!(
        cause(&doctor.run_quietly(None).await.conclusion),
        Some(Cause::Dht)
    );
    assert_eq!(*probe.contacted.lock().expect("not poisoned"), [DHT; 3]);
}

#[tokio::test(start_paused = true)]
async fn a_running_node_answers_for_its_port_its_dht_and_its_topics() {
    let removed = |view: &mut ExplainView| {
        view.topic.standing = Some(Standing::Out);
        view.topic.epoch = Epoch(1);
        view.conclusion = Conclusion::of([Cause::Removed.into()]);
    };
    // With a client, nobody looks for the node.
    let probe = machine(|probe| probe.hangs_in = Some("node"));
    let client = lonely_node(removed, |_| false);
    let found = doctor(probe).run_quietly(Some(Arc::new(client))).await;
    for (name, detail) in [
        (CheckName::Node, "runs, version 1.2.3"),
        (CheckName::Port, "the node listens on UDP port 4001"),
        (CheckName::Dht, "99 nodes in the table of the running node"),
        (CheckName::Relay, "none answers"),
        (CheckName::PrivateTopics, "#lobby: this device is not in it"),
        (
            CheckName::Members,
            "#lobby: you or this device were removed from a private topic",
        ),
    ] {
        assert_eq!(named(&found, name).detail, detail);
    }
    assert_eq!(cause(&found.conclusion), Some(Cause::Removed));
}

#[tokio::test(start_paused = true)]
async fn a_relay_with_a_limit_works_and_is_named() {
    let limited = |view: &mut ExplainView| view.topic.name = "limited".parse().expect("a name");
    let client = lonely_node(limited, |_| false);
    let found = doctor(machine(|_| {}))
        .run_quietly(Some(Arc::new(client)))
        .await;
    let of_relay = found.checks.iter().filter(|it| it.name == CheckName::Relay);
    let results: Vec<_> = of_relay.map(|it| it.result).collect();
    assert_eq!(results, [CheckResult::Ok, CheckResult::Warn]);
    assert_eq!(cause(&found.conclusion), Some(Cause::RelayLimits));
}

#[tokio::test(start_paused = true)]
async fn an_open_checklist_is_a_warning() {
    let lost = |view: &mut ExplainView| {
        view.topic.name = "lost".parse().expect("a name");
        view.topic.standing = Some(Standing::In);
    };
    let client = lonely_node(lost, |_| false);
    let found = doctor(machine(|_| {}))
        .run_quietly(Some(Arc::new(client)))
        .await;
    let check = named(&found, CheckName::PrivateTopics);
    let detail = "a device that you removed is not shut out everywhere yet";
    assert_eq!((check.result, &*check.detail), (CheckResult::Warn, detail));
}

#[tokio::test(start_paused = true)]
async fn the_root_cause_is_sought_only_where_it_may_explain_the_shown_one() {
    let client = lonely_node(|_| {}, |_| false);
    let behind_proxy = doctor(machine(|probe| {
        probe.relay_error = Some(RelayError::Proxy("407".to_owned()));
    }));
    for (shown, expected) in [
        (None, None),
        (Some(Cause::Removed), Some(Cause::Removed)),
        (Some(Cause::NobodyElse), Some(Cause::Proxy)),
        (Some(Cause::NoMemberOnline), Some(Cause::Proxy)),
    ] {
        assert_eq!(
            cause(
                &behind_proxy
                    .root_cause(Arc::new(client.clone()), shown)
                    .await
            ),
            expected
        );
    }
    let full = doctor(machine(|probe| {
        probe.room = Err(StoreError::DiskFull("x".into()).into());
    }));
    assert_eq!(
        cause(&full.root_cause(Arc::new(client.clone()), None).await),
        Some(Cause::DiskFull)
    );
    let stuck = doctor(machine(|probe| probe.hangs_in = Some("room")));
    assert_eq!(
        cause(&stuck.root_cause(Arc::new(client.clone()), None).await),
        None
    );
}

#[tokio::test(start_paused = true)]
async fn an_error_of_the_listener_ends_the_run() {
    let probe = machine(|_| {});
    let doctor = doctor(probe.clone());
    let ended = doctor.run(None, |_| Err(Code::OutputGone)).await;
    assert_eq!(ended, Err(Code::OutputGone));
    assert!(probe.contacted.lock().expect("not poisoned").is_empty());
}

#[tokio::test(start_paused = true)]
async fn a_node_checks_itself_for_a_script() {
    let clock = Arc::new(TokioClock::new(UnixMs(1_800_000_000_000)));
    let store = Arc::new(MemoryStore::new(clock.clone()));
    let ports = Ports {
        store: store.clone(),
        book: Arc::new(MemoryBook::beside(store)),
        network: Hub::new().network(profile().peer_id),
        sources: Vec::new(),
        identity: Arc::new(FakeIdentity::from_seed(1)),
        device: Arc::new(FakeIdentity::from_seed(2)),
        clock,
    };
    let mut tasks = JoinSet::new();
    let mut start = |doctor| {
        let engine = Engine::start(ports.clone(), Settings::default());
        let services = Services {
            doctor,
            ..Services::default()
        };
        Client::start(engine, &ports, profile(), services, &mut tasks)
    };
    let node = start(Some(doctor(machine(|probe| {
        probe.multicast = Err(Reason::NoInterface)
    }))));
    let found = node.call(Request::Doctor).await.expect("checks");
    assert_eq!(found["checks"][0]["detail"], "runs, version 1.2.3");
    assert_eq!(found["cause_code"], "multicast");
    let shown = Some(Cause::NobodyElse);
    let found = node
        .call(Request::DoctorCause { shown })
        .await
        .expect("a cause");
    assert_eq!(found["cause_code"], "multicast");
    let refused = start(None).run_checks().await.expect_err("no doctor");
    assert_eq!(refused.code, Code::Refused);
}

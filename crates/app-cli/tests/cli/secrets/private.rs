//! A private topic leaves its keys nowhere, and its name and ids in no packet.
//!
//! Two nodes found a topic, talk and change its secret. The test opens their vaults to learn what it
//! has to search for.

use std::{fs, process::Command, sync::Arc};

use data_encoding::{BASE32_NOPAD, BASE64_NOPAD, BASE64URL_NOPAD, HEXLOWER};
use kukuri_application::{
    keys::open_or_create_keys,
    ports::{EventStore as _, StoredGroup, TopicBook as _},
};
use kukuri_domain::roster::{EpochKeys, EpochSecret, Log, Statement};
use kukuri_infra_db::{Database, OpenOptions};
use kukuri_infra_iroh::testnet::PrivateDht;
use kukuri_infra_keyring::{FileVault, PassphraseSource};
use kukuri_node::platform::SystemClock;
use tokio::runtime::Runtime;

use super::{as_traced, at_trace, end_trace, under_strace};
use crate::program::{Home, Running, json_of, run, until};

const TOPIC: &str = "our-hidden-family";
const POST: &str = "the key is under the mat";

/// What must be nowhere, and how it is called.
type Canaries = Vec<(String, Vec<u8>)>;

/// The forms in which a program may write these bytes.
fn forms(what: &str, bytes: &[u8]) -> Canaries {
    // Fifteen bytes fill whole characters in each form, whatever follows them.
    let start = &bytes[..15];
    let list = format!("{start:?}").replace(['[', ']'], "");
    let texts = [
        HEXLOWER.encode(start),
        BASE32_NOPAD.encode(start).to_lowercase(),
        BASE64_NOPAD.encode(start),
        BASE64URL_NOPAD.encode(start),
        list.replace(' ', ""),
        list,
    ];
    let forms = texts
        .map(String::into_bytes)
        .into_iter()
        .chain([start.to_vec()]);
    forms.map(|form| (what.to_owned(), form)).collect()
}

/// The topic of a running node, with its secrets unsealed.
fn stored(home: &Home) -> StoredGroup {
    Runtime::new().expect("a runtime").block_on(async {
        let passphrase = PassphraseSource::File(home.passphrase());
        let vault = FileVault::new(home.path().join("vault"), passphrase);
        let keys = open_or_create_keys(&vault, false).await.expect("it opens");
        let options = OpenOptions {
            read_only: true,
            ..OpenOptions::default()
        };
        let path = home.path().join("kukuri.db");
        let clock = SystemClock::start();
        let database = Database::open(&path, options, Arc::new(clock)).await;
        let database = database.expect("it opens");
        database.unlock(&keys.database_key);
        let mut groups = database.groups().await.expect("readable");
        database.close().await.expect("closed");
        assert_eq!(groups.len(), 1);
        groups.remove(0)
    })
}

/// The keys of the founder's epochs.
fn epochs(stored: &StoredGroup) -> Vec<EpochKeys> {
    let statements = stored.statements.iter().map(|event| {
        let event = event.clone().verify().expect("genuine");
        Statement::read(&event, stored.group).expect("a statement")
    });
    let state = Log::stored(statements).expect("a log").state();
    let keys = state.epochs.iter().filter_map(|epoch| {
        stored.secrets.iter().find_map(|secret| {
            let secret = EpochSecret::from_bytes(*secret.bytes.expose());
            secret.keys(epoch, stored.group, TOPIC.parse().expect("a name"))
        })
    });
    keys.collect()
}

/// What two members know after they have talked.
struct Known {
    secrets: Canaries,
    /// What the members keep in the clear, and outsiders must not see.
    traces: Canaries,
    /// What the commands printed, apart from the ticket.
    printed: String,
}

/// Lets the running nodes of two homes share a private topic.
fn talk([founder, newcomer]: &[Home; 2]) -> Known {
    let mut printed = String::new();
    let mut says = |home: &Home, args: &[&str], input: &str| {
        let said = run(
            &mut at_trace(home, &[&["--log", "trace"], args].concat()),
            input,
        );
        said.check(0, &[]);
        printed.push_str(&said.err);
        if !args.contains(&"invite") {
            printed.push_str(&said.out);
        }
        said.out
    };
    says(founder, &["topic", "create", TOPIC], "");
    let ticket = says(founder, &["topic", "invite", TOPIC], "");
    says(newcomer, &["topic", "accept", "--yes", "-"], &ticket);
    says(founder, &["topic", "rotate", TOPIC], "");
    says(newcomer, &["post", TOPIC, POST], "");
    until("they talk in one epoch", || {
        let [one, other] = [founder, newcomer].map(|home| json_of(home, &["topic", "show", TOPIC]));
        one["posts"] == 1 && one["epoch"] == other["epoch"]
    });
    for list in ["show", "members", "log", "invites"] {
        says(founder, &["topic", list, TOPIC, "--json"], "");
    }

    let stored = [founder, newcomer].map(stored);
    let mut secrets = forms("the invite", &ticket.as_bytes()["kukuri1".len()..]);
    for secret in stored.iter().flat_map(|stored| &stored.secrets) {
        secrets.extend(forms(&format!("{:?}", secret.name), secret.bytes.expose()));
    }
    for kind in ["Owner", "Member", "Epoch", "Ticket"] {
        assert!(
            secrets.iter().any(|(what, _)| what.starts_with(kind)),
            "{kind}"
        );
    }
    let group = stored[0].group;
    let tag = HEXLOWER
        .decode(group.tag().as_bytes())
        .expect("hexadecimal");
    let mut traces = [
        forms("the name", TOPIC.as_bytes()),
        forms("the post", POST.as_bytes()),
        forms("the group id", &group.0),
        forms("the local id", &group.local_id().0),
        forms("the tag", &tag),
        forms("the recognition key", group.recognition_key().expose()),
    ]
    .concat();
    let epochs = epochs(&stored[0]);
    assert_eq!(epochs.len(), 2);
    for EpochKeys { topic, content } in &epochs {
        traces.extend(forms("the id of an epoch", &topic.swarm.0));
        secrets.extend(forms("a content key", content.expose()));
        secrets.extend(forms("a handshake key", topic.handshake_key.expose()));
        secrets.extend(forms("a presence key", topic.presence_key.expose()));
        secrets.extend(forms("a directory key", topic.directory_key.expose()));
        secrets.extend(forms("a tracker secret", topic.tracker_secret.expose()));
    }
    Known {
        secrets,
        traces,
        printed,
    }
}

/// The first canary that these bytes hold. It goes through them once, because logs at TRACE are long.
fn found<'a>(canaries: &'a Canaries, bytes: &[u8]) -> Option<&'a str> {
    let start = |bytes: &[u8]| usize::from(bytes[0]) << 8 | usize::from(bytes[1]);
    let mut by_start = vec![Vec::new(); 1 << 16];
    for canary in canaries {
        by_start[start(&canary.1)].push(canary);
    }
    (1..bytes.len()).find_map(|at| {
        let rest = &bytes[at - 1..];
        let canary = by_start[start(rest)]
            .iter()
            .find(|(_, form)| rest.starts_with(form));
        canary.map(|(what, _)| what.as_str())
    })
}

fn started(mut command: Command) -> Running {
    let mut node = Running::start(&mut command);
    node.wait_for("Ctrl-C stops the node");
    node
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_its_keys_are_in_no_argument_no_log_no_database_and_no_backup() {
    let homes = [Home::new(), Home::new()];
    let nodes = homes
        .each_ref()
        .map(|home| started(at_trace(home, &["up"])));
    let known = talk(&homes);
    let check =
        |place: &str, bytes: &[u8]| assert_eq!(found(&known.secrets, bytes), None, "in {place}");
    check("the output", known.printed.as_bytes());

    let backup = homes[0].beside("backup");
    let mut command = at_trace(&homes[0], &["backup", "--passphrase-file"]);
    run(command.arg(homes[0].passphrase()).arg(&backup), "").check(0, &[]);
    let backup = fs::read(backup).expect("there");
    check("the backup", &backup);
    assert_eq!(found(&known.traces, &backup), None, "in the backup");

    for (home, node) in homes.iter().zip(nodes) {
        let process = format!("/proc/{}", node.id());
        check(
            "cmdline",
            &fs::read(format!("{process}/cmdline")).expect("it runs"),
        );
        // Only the administrator may look at the environment of such a process.
        if let Ok(environ) = fs::read(format!("{process}/environ")) {
            check("environ", &environ);
        }
        let read = |name: &str| fs::read(home.path().join(name)).expect("there");
        let wal = read("kukuri.db-wal");
        check("the WAL", &wal);
        assert!(
            found(&known.traces, &wal).is_some(),
            "the WAL has the topic"
        );
        node.signal(rustix::process::Signal::INT);
        let said = node.end();
        said.check(0, &[]);
        check("the node's output", (said.out + &said.err).as_bytes());
        assert!(super::holds(&read("logs/kukuri.log"), b"TRACE"));
        for folder in [home.path(), home.path().join("logs")] {
            for entry in fs::read_dir(folder).expect("there") {
                let path = entry.expect("readable").path();
                // The spare room is random bytes, and many.
                if path.is_file() && !path.ends_with("kukuri.db-spare") {
                    check(&path.to_string_lossy(), &fs::read(&path).expect("readable"));
                }
            }
        }
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_its_log_lines_say_where_by_a_short_id_and_never_by_its_name() {
    let homes = [Home::new(), Home::new()];
    // `info` is the default of a release build.
    let nodes = [(&homes[0], "info"), (&homes[1], "trace")].map(|(home, level)| {
        let mut node = home.kukuri(&["up"]);
        node.env("KUKURI_LOG", level);
        started(node)
    });
    let known = talk(&homes);
    let refused = run(&mut homes[1].kukuri(&["topic", "rotate", "nowhere"]), "");
    assert_ne!(refused.code, Some(0));
    let shown = json_of(&homes[0], &["topic", "show", TOPIC]);
    let span = format!(
        "topic{{id={}}}:",
        &shown["id"].as_str().expect("an id")[..8]
    );
    for node in nodes {
        node.signal(rustix::process::Signal::INT);
        node.end().check(0, &[]);
    }

    let [usual, full] = homes
        .each_ref()
        .map(|home| fs::read_to_string(home.path().join("logs/kukuri.log")).expect("a log"));
    assert!(
        usual.contains(&format!("INFO {span}membership: ")),
        "{usual}"
    );
    for place in [format!("{span}dial{{peer="), "request{method=".to_owned()] {
        assert!(full.contains(&place), "{place} is missing:\n{full}");
    }
    for log in [usual, full] {
        assert_eq!(found(&known.traces, log.as_bytes()), None);
        let is_of_actor =
            |line: &&str| line.contains("engine::actor") || line.contains("engine::group");
        for line in log.lines().filter(is_of_actor) {
            assert!(line.contains(" topic{id="), "{line}");
        }
    }
}

/// Runs the present test again in a network namespace, whose only cable has both ends inside. Returns
/// whether this process is that second run.
fn is_on_a_lan_of_its_own() -> bool {
    const INSIDE: &str = "KUKURI_TEST_INSIDE_NAMESPACE";
    if std::env::var_os(INSIDE).is_some() {
        return true;
    }
    let lan = "ip link set lo up; ip link add lan0 type veth peer name end0; \
               ip addr add 10.9.0.1/24 dev lan0; ip link set end0 up; ip link set lan0 up; \
               ip route add default dev lan0; exec \"$0\" \"$@\"";
    let output = Command::new("unshare")
        .args(["--net", "sh", "-ec", lan])
        .arg(std::env::current_exe().expect("a program"))
        .args(["--ignored", "--exact"])
        .arg(std::thread::current().name().expect("the name of the test"))
        .env(INSIDE, "1")
        .output()
        .expect("unshare is part of util-linux");
    let said = [output.stdout, output.stderr].concat();
    let said = String::from_utf8_lossy(&said);
    assert!(said.contains("ok. 1 passed"), "{said}");
    false
}

#[test]
#[ignore = "needs root, network namespaces and strace: cargo xtask test netns"]
fn netns_no_packet_names_it() {
    if !is_on_a_lan_of_its_own() {
        return;
    }
    let runtime = Runtime::new().expect("a runtime");
    let dht = runtime.block_on(PrivateDht::start(4, None)).expect("a DHT");
    let homes = [Home::new(), Home::new()];
    let nodes = homes.each_ref().map(|home| {
        let mut node = home.kukuri(&["up"]);
        node.env("KUKURI_NETWORK__BIND", "0.0.0.0:0")
            .env("KUKURI_DISCOVERY__MDNS__ENABLED", "true")
            .env("KUKURI_DISCOVERY__DHT__ENABLED", "true")
            .env("KUKURI_DISCOVERY__DHT__BOOTSTRAP", &dht.bootstrap()[0]);
        started(under_strace(home, &node, "sendto,sendmsg,sendmmsg"))
    });
    let known = talk(&homes);
    until("the topic is in the DHT", || {
        let explained = json_of(&homes[0], &["explain", TOPIC]);
        explained.to_string().contains("own record published")
    });

    let traces = homes
        .iter()
        .zip(nodes)
        .map(|(home, node)| end_trace(home, node));
    let traces: String = traces.collect();
    let packets = traces
        .lines()
        .filter(|line| line.contains("sa_family=AF_INET"));
    let packets: String = packets.collect();
    for (protocol, mark) in [
        ("mDNS", &b"user-data="[..]),
        ("the DHT", b"1:q3:put"),
        // Version 1, and a connection id of eight bytes.
        ("QUIC", &[0, 0, 0, 1, 8]),
    ] {
        assert!(
            packets.contains(&as_traced(mark)),
            "{protocol} was not seen"
        );
    }
    for (what, canary) in known.secrets.iter().chain(&known.traces) {
        assert!(
            !packets.contains(&as_traced(canary)),
            "{what} is in a packet"
        );
    }
}

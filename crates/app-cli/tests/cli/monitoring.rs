//! What `deploy/` has for Prometheus and Grafana, with a real Prometheus that reads real nodes.

use std::{
    collections::BTreeSet,
    fs,
    net::TcpListener,
    path::{Path, PathBuf},
    process::Command,
    time::Instant,
};

use kukuri_application::testing::deadline;
use serde_json::Value;

use crate::{
    entries::peer_of,
    metrics::{figures_of, node},
    program::{Running, Said, run},
};

fn deployed(path: &str) -> PathBuf {
    let deploy = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../deploy");
    deploy.join(path)
}

fn promtool(args: &[&str], input: &str) -> Said {
    let mut command = Command::new("promtool");
    run(
        command.args(args).current_dir(deployed("prometheus")),
        input,
    )
}

#[test]
#[ignore = "needs Prometheus: cargo xtask test monitoring"]
fn prometheus_takes_its_configuration_and_the_alerts() {
    promtool(&["check", "config", "prometheus.yml"], "").check(0, &[]);
    promtool(&["check", "rules", "alerts.yml"], "").check(0, &[]);
    promtool(&["test", "rules", "alerts-test.yml"], "").check(0, &[]);
}

/// Prometheus with the configuration of `deploy/`, for nodes at these addresses. It ends with this.
struct Prometheus {
    url: String,
    _folder: tempfile::TempDir,
    _program: Running,
}

impl Prometheus {
    fn of(nodes: &[String]) -> Self {
        let folder = tempfile::tempdir().expect("a temporary folder");
        for name in ["prometheus.yml", "alerts.yml"] {
            let from = deployed("prometheus").join(name);
            fs::copy(from, folder.path().join(name)).expect("copied");
        }
        // It asks them each second, so that the test need not wait for a minute.
        let labels = r#"{"__scrape_interval__": "1s", "__scrape_timeout__": "1s"}"#;
        let targets = format!(r#"[{{"targets": {nodes:?}, "labels": {labels}}}]"#);
        fs::write(folder.path().join("nodes.yml"), targets).expect("written");
        // Prometheus does not tell a port that the system chose.
        let free = TcpListener::bind("127.0.0.1:0").expect("a port");
        let addr = free.local_addr().expect("bound");
        drop(free);
        let file = |name: &str| folder.path().join(name).display().to_string();
        let program = Running::start(Command::new("prometheus").args([
            format!("--config.file={}", file("prometheus.yml")),
            format!("--storage.tsdb.path={}", file("data")),
            format!("--web.listen-address={addr}"),
            "--log.level=error".to_owned(),
        ]));
        Self {
            url: format!("http://{addr}"),
            _folder: folder,
            _program: program,
        }
    }

    /// What it answers at once; nothing where it has no data.
    fn answer(&self, query: &str) -> Said {
        promtool(&["query", "instant", &self.url, query], "")
    }

    /// Waits until it has data for a query.
    #[track_caller]
    fn assert_answers(&self, query: &str) {
        let end = Instant::now() + deadline();
        loop {
            let said = self.answer(query);
            if said.code == Some(0) && !said.out.trim().is_empty() {
                return;
            }
            let is_wrong = said.err.contains("bad_data");
            assert!(
                !is_wrong && Instant::now() < end,
                "{query} has no answer: {said:#?}"
            );
        }
    }
}

/// Every text under this name, however deep it lies.
fn texts<'a>(value: &'a Value, name: &str, found: &mut Vec<&'a str>) {
    match value {
        Value::Array(items) => items.iter().for_each(|item| texts(item, name, found)),
        Value::Object(fields) => {
            found.extend(fields.get(name).and_then(Value::as_str));
            fields.values().for_each(|field| texts(field, name, found));
        }
        _ => {}
    }
}

/// The figures that a text names.
fn figures(text: &str) -> BTreeSet<&str> {
    let words = text.split(|c: char| !c.is_ascii_alphanumeric() && c != '_');
    let prefixes = ["kukuri_", "iroh_", "process_"];
    let is_figure = |word: &&str| prefixes.iter().any(|prefix| word.starts_with(prefix));
    words.filter(is_figure).collect()
}

#[test]
#[ignore = "needs Prometheus: cargo xtask test monitoring"]
fn prometheus_has_an_answer_to_each_query_of_the_dashboard() {
    let (aoi, aoi_addr) = node(None);
    let (taro, taro_addr) = node(Some(peer_of(&aoi)));
    for scene in [&aoi, &taro] {
        scene.json(&["topic", "join", "lobby"]);
    }
    let end = Instant::now() + deadline();
    while taro.json(&["topic", "show", "lobby"])["neighbours"] != 1 {
        assert!(Instant::now() < end, "they did not meet");
    }
    // Only a post that arrives while both are connected has a time of delivery.
    aoi.json(&["post", "lobby", "hello"]);
    // Only a node that has a backup tells its age.
    let mut backup = taro.home.kukuri(&["backup", "--passphrase-file"]);
    backup.args([taro.home.passphrase(), taro.home.beside("backup")]);
    run(&mut backup, "").check(0, &[]);

    promtool(&["check", "metrics"], &figures_of(taro_addr)).check(0, &[]);

    let prometheus = Prometheus::of(&[aoi_addr.to_string(), taro_addr.to_string()]);
    let dashboard = fs::read_to_string(deployed("grafana/kukuri.json")).expect("it is there");
    let alerts = fs::read_to_string(deployed("prometheus/alerts.yml")).expect("it is there");
    let named = figures(&dashboard).into_iter().chain(figures(&alerts));
    let named: BTreeSet<&str> = named.collect();
    assert!(named.len() > 10, "{named:?}");
    for figure in named {
        prometheus.assert_answers(figure);
    }
    let dashboard: Value = serde_json::from_str(&dashboard).expect("JSON");
    let mut queries = Vec::new();
    texts(&dashboard["panels"], "expr", &mut queries);
    assert!(queries.len() > 10, "{queries:?}");
    for query in queries {
        // As Grafana fills them in when everything is chosen.
        let query = query
            .replace("$__rate_interval", "1m")
            .replace("$node", ".+")
            .replace("$topic", ".+");
        assert!(!query.contains('$'), "{query}");
        prometheus.assert_answers(&query);
    }
    // So a figure that no node has would have been found out.
    let unknown = prometheus.answer("kukuri_no_such_figure");
    assert_eq!((unknown.code, unknown.out.trim()), (Some(0), ""));
}

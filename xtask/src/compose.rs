//! `cargo xtask compose`: nodes in containers, as `deploy/compose.yml` runs them.
//!
//! Owns the scenario. `engine` has the Docker that it runs on. The programs are those that the tests have built,
//! and `tests/compose.yml` says what else differs from what an operator starts.

mod engine;
pub mod image;

use std::{
    io::Write as _,
    path::PathBuf,
    process::{Command, Stdio},
    time::{Duration, Instant},
};

use anyhow::{Context as _, bail, ensure};
use serde_json::Value;

use crate::{
    built, debian, runner,
    workspace::{self, Workspace},
};
use engine::Engine;

/// Longest that anything may take that one waits for: the programs are built without optimisation.
const PATIENCE: Duration = Duration::from_secs(60);

/// How long to wait until the next look.
const PAUSE: Duration = Duration::from_millis(100);

/// The programs that the containers need.
const PROGRAMS: &[&str] = &["kukuri", "kukuri-pkarr-relay"];

/// The topic of the scenario.
const TOPIC: &str = "compose";

/// Builds the image, starts the containers and lets them talk.
///
/// # Errors
/// When Docker cannot run here, or a step of the scenario fails.
pub fn run(workspace: &Workspace) -> anyhow::Result<()> {
    let programs = built::programs(workspace, PROGRAMS)?;
    let engine = Engine::start(workspace)?;
    let architecture = debian::architecture(workspace)?;
    engine::import_debian(workspace, &engine, &architecture, &base_image(workspace)?)?;
    let project = Project {
        workspace,
        engine,
        compose: command(workspace)?,
        programs,
    };
    let told = scenario(&project);
    if told.is_err() {
        // What the containers said is the best hint. The failure itself is reported in any case.
        let _ = project.compose(&["logs", "--tail=40"]);
    }
    told
}

fn dockerfile(workspace: &Workspace) -> anyhow::Result<String> {
    let path = workspace.root().join("deploy/Dockerfile");
    std::fs::read_to_string(path).context("failed to read the Dockerfile")
}

/// The image that the Dockerfile builds on.
fn base_image(workspace: &Workspace) -> anyhow::Result<String> {
    let dockerfile = dockerfile(workspace)?;
    let name = dockerfile
        .lines()
        .find_map(|line| line.strip_prefix("FROM ")?.strip_suffix(" AS runtime"));
    name.map(str::to_owned)
        .context("the Dockerfile has no stage `runtime`")
}

/// Compose: a part of Docker, or the older program.
///
/// # Errors
/// When there is neither.
pub fn command(workspace: &Workspace) -> anyhow::Result<&'static [&'static str]> {
    let ways: [&[&str]; 2] = [&["docker", "compose"], &["docker-compose"]];
    let works = |way: &&[&str]| {
        let mut command = workspace.program(way[0]);
        command.args(&way[1..]).arg("version");
        workspace::capture(command).is_ok()
    };
    let found = ways.into_iter().find(works);
    found.context("neither `docker compose` nor `docker-compose` works")
}

struct Project<'a> {
    workspace: &'a Workspace,
    engine: Engine,
    compose: &'static [&'static str],
    /// The folder of the programs.
    programs: PathBuf,
}

impl Project<'_> {
    fn command(&self, args: &[&str]) -> Command {
        let mut command = self.engine.command(self.workspace, self.compose[0]);
        command
            .args(&self.compose[1..])
            .args(["-f", "deploy/compose.yml", "-f", "tests/compose.yml"])
            .args(["-p", "kukuri"])
            .args(args)
            .env("PROGRAMS", &self.programs)
            .env("TOPIC", TOPIC);
        command
    }

    fn compose(&self, args: &[&str]) -> anyhow::Result<()> {
        workspace::run(self.command(args))
    }

    /// Starts a service and waits until it is well.
    fn up<'b>(&'b self, name: &'static str) -> anyhow::Result<Node<'b>> {
        self.compose(&["up", "-d", "--no-build", name])?;
        let said = workspace::capture(self.command(&["ps", "-q", name]));
        let container = said.map_err(anyhow::Error::msg)?;
        let node = Node {
            project: self,
            name,
            container,
        };
        eventually(&format!("{name} to be well"), || {
            let state = "{{.State.Status}} {{.State.Health.Status}}";
            match node.inspect(state)?.as_str() {
                "running healthy" => Ok(Some(())),
                "running starting" => Ok(None),
                other => bail!("{name} is {other}"),
            }
        })?;
        Ok(node)
    }
}

/// A container with a node.
struct Node<'a> {
    project: &'a Project<'a>,
    name: &'static str,
    container: String,
}

impl Node<'_> {
    fn inspect(&self, what: &str) -> anyhow::Result<String> {
        let args = ["inspect", "--format", what, &self.container];
        let docker = self.project.engine.docker(self.project.workspace, &args);
        workspace::capture(docker).map_err(anyhow::Error::msg)
    }

    /// The document of a command in the container.
    fn kukuri(&self, args: &[&str]) -> anyhow::Result<Value> {
        self.kukuri_with(args, "")
    }

    /// The same, for a command that reads something.
    fn kukuri_with(&self, args: &[&str], input: &str) -> anyhow::Result<Value> {
        let exec = ["exec", "-i", &self.container, "kukuri", "--json"];
        let args = [&exec, args].concat();
        let mut docker = self.project.engine.docker(self.project.workspace, &args);
        docker.stdin(Stdio::piped());
        docker.stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut child = docker.spawn().context("failed to start docker")?;
        let mut stdin = child.stdin.take().context("it has an input")?;
        // A command that does not read is judged by what it says.
        let _ = stdin.write_all(input.as_bytes());
        drop(stdin);
        let output = child.wait_with_output()?;
        let said = String::from_utf8_lossy(&output.stderr);
        ensure!(
            output.status.success(),
            "{}: kukuri {}: {}",
            self.name,
            args[exec.len()..].join(" "),
            said.trim()
        );
        serde_json::from_slice(&output.stdout).context("kukuri printed no JSON")
    }

    /// The texts of the posts in a topic, the oldest first.
    fn posts(&self, topic: &str) -> anyhow::Result<Vec<String>> {
        let page = self.kukuri(&["read", topic])?;
        let posts = page["posts"].as_array().context("no posts")?;
        let texts = posts.iter().rev().map(|post| &post["event"]["content"]);
        Ok(texts.filter_map(Value::as_str).map(str::to_owned).collect())
    }

    /// Waits until exactly these posts are in a topic.
    fn wait_for_posts(&self, topic: &str, expected: &[&str]) -> anyhow::Result<()> {
        let what = format!("{} to have {expected:?} in #{topic}", self.name);
        eventually(&what, || {
            let posts = self.posts(topic)?;
            Ok((posts == expected).then_some(()))
        })
    }

    /// Waits until a key has this value.
    fn wait_for_entry(&self, key: &str, expected: &str) -> anyhow::Result<()> {
        let what = format!("{} to have {key} = {expected}", self.name);
        eventually(&what, || {
            let list = self.kukuri(&["kv", "list", TOPIC, key])?;
            Ok((list["entries"][0]["value"] == expected).then_some(()))
        })
    }

    /// Waits until another node is connected; how this one found it.
    fn wait_for_member(&self, other: &Node<'_>) -> anyhow::Result<String> {
        let id = other.kukuri(&["status"])?["peer_id"].clone();
        let what = format!("{} to be connected with {}", self.name, other.name);
        eventually(&what, || {
            let found = self.kukuri(&["peers", TOPIC])?;
            let peers = found["peers"].as_array().context("no peers")?;
            let peer = peers.iter().find(|peer| peer["id"] == id);
            Ok(peer.and_then(|peer| peer["found_by"].as_str().map(str::to_owned)))
        })
    }
}

/// A joins a topic, B finds A, both talk, A goes, and C comes late. A private topic does the same.
fn scenario(project: &Project<'_>) -> anyhow::Result<()> {
    let started = Instant::now();
    let tell = |what: &str| println!("{:>6.1} s  {what}", started.elapsed().as_secs_f64());

    project.compose(&["build", "relay", "seed", "peer-1", "peer-2"])?;
    tell("the image is built");
    project.up("relay")?;
    let a = project.up("seed")?;
    ensure!(
        a.inspect("{{.Config.User}}")? == "kukuri",
        "the node must not run as root"
    );
    a.kukuri(&["post", TOPIC, "is anybody here?"])?;
    tell("A is in the topic");

    let b = project.up("peer-1")?;
    let found_by = b.wait_for_member(&a)?;
    tell(&format!("B is connected with A ({found_by})"));
    b.wait_for_posts(TOPIC, &["is anybody here?"])?;
    b.kukuri(&["post", TOPIC, "here I am"])?;
    let talk = ["is anybody here?", "here I am"];
    a.wait_for_posts(TOPIC, &talk)?;
    tell("A and B have talked");

    a.kukuri(&["kv", "put", TOPIC, "colour", "indigo"])?;
    b.wait_for_entry("colour", "indigo")?;
    b.kukuri(&["kv", "put", TOPIC, "colour", "madder"])?;
    a.wait_for_entry("colour", "madder")?;
    tell("they share an entry");

    a.kukuri(&["topic", "create", "family"])?;
    let ticket = a.kukuri(&["topic", "invite", "family"])?;
    let ticket = ticket["ticket"].as_str().context("no ticket")?;
    b.kukuri_with(&["topic", "accept", "--yes", "-"], ticket)?;
    a.kukuri(&["post", "family", "only for us"])?;
    b.wait_for_posts("family", &["only for us"])?;
    tell("B is in A's private topic");

    project.compose(&["stop", "seed"])?;
    ensure!(b.posts(TOPIC)? == talk, "B has lost posts");
    tell("A has stopped, and B has kept everything");

    let c = project.up("peer-2")?;
    c.wait_for_posts(TOPIC, &talk)?;
    c.wait_for_entry("colour", "madder")?;
    tell("C came late and has everything");

    c.kukuri(&["post", TOPIC, "where is A?"])?;
    let a = project.up("seed")?;
    a.wait_for_posts(TOPIC, &[&talk[..], &["where is A?"]].concat())?;
    tell("A is back and has what it missed");
    Ok(())
}

/// Waits until `look` finds something.
fn eventually<T>(
    what: &str,
    mut look: impl FnMut() -> anyhow::Result<Option<T>>,
) -> anyhow::Result<T> {
    let limit = PATIENCE.mul_f64(runner::time_scale());
    let end = Instant::now() + limit;
    loop {
        if let Some(found) = look()? {
            return Ok(found);
        }
        ensure!(
            Instant::now() < end,
            "waited {} s for {what}",
            limit.as_secs()
        );
        std::thread::sleep(PAUSE);
    }
}

//! People in private topics, for tests that are about something else than how they got there.

use serde_json::Value;

use crate::program::{Home, Running, Said, json_of, run, says, until, up};

/// Runs a test with the nodes of its profiles running, or with a node for each command.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Node {
    Running,
    PerCommand,
}

impl Node {
    pub fn start(self, home: &Home) -> Option<Running> {
        (self == Self::Running).then(|| up(home))
    }
}

/// The profile of somebody who has a name.
pub fn named(name: &str) -> Home {
    let home = Home::new();
    ok(&home, &["identity", "name", name]);
    home
}

/// Runs a command that must succeed.
#[track_caller]
pub fn ok(home: &Home, args: &[&str]) -> Said {
    let said = says(home, args);
    said.check(0, &[]);
    said
}

/// Founds a private topic, and returns `id:` with its id.
#[track_caller]
pub fn create(home: &Home, name: &str) -> String {
    id_of(&json_of(home, &["topic", "create", name]))
}

/// `id:` with the id of a topic in JSON.
pub fn id_of(topic: &Value) -> String {
    format!("id:{}", topic["id"].as_str().expect("an id"))
}

/// Accepts a ticket, with further arguments.
pub fn accept(home: &Home, ticket: &str, args: &[&str]) -> Said {
    let args = [&["topic", "accept", "--yes", "-"], args].concat();
    run(&mut home.kukuri(&args), ticket)
}

/// Makes `new` another device of the person of `first`.
#[track_caller]
pub fn pair(first: &Home, new: &Home) {
    pair_with(first, new, &[]);
}

/// The same, with further arguments of `device add`.
#[track_caller]
pub fn pair_with(first: &Home, new: &Home, args: &[&str]) {
    let mut adding = Running::start(&mut first.kukuri(&[&["device", "add"], args].concat()));
    let ticket = adding.wait_for("kukuridevice1");
    run(&mut new.kukuri(&["device", "accept", "-"]), &ticket).check(0, &[]);
    adding.end().check(0, &[]);
}

/// The joined topics as `name visibility`, sorted.
pub fn topics(home: &Home) -> Vec<String> {
    let list = json_of(home, &["topic", "list"]);
    let line = |topic: &Value| {
        let fields = ["name", "visibility"].map(|field| topic[field].as_str().expect("a text"));
        fields.join(" ")
    };
    let topics = list["topics"].as_array().expect("a list");
    let mut lines: Vec<String> = topics.iter().map(line).collect();
    lines.sort();
    lines
}

/// The texts of a topic's posts, newest first.
pub fn texts(home: &Home, topic: &str) -> Vec<String> {
    let read = json_of(home, &["read", topic]);
    let posts = read["posts"].as_array().expect("posts").iter();
    let text = |post: &Value| post["event"]["content"].as_str().map(str::to_owned);
    posts.filter_map(text).collect()
}

/// Mika, who owns #family and whose node runs.
pub fn owner() -> (Home, Running) {
    let mika = named("mika");
    create(&mika, "family");
    let node = up(&mika);
    (mika, node)
}

pub fn ticket(owner: &Home, args: &[&str]) -> String {
    ok(owner, &[&["topic", "invite", "family"], args].concat()).out
}

/// A new member of #family, whose node does not run.
pub fn member(owner: &Home, name: &str) -> Home {
    let home = named(name);
    accept(&home, &ticket(owner, &[]), &[]).check(0, &[]);
    until("the owner knows the name", || {
        ok(owner, &["topic", "members", "family"])
            .out
            .contains(name)
    });
    home
}

pub fn members(home: &Home) -> Value {
    json_of(home, &["topic", "members", "family"])
}

pub fn standing(home: &Home) -> Value {
    json_of(home, &["topic", "show", "family"])["standing"].take()
}

/// Runs `backup` or `restore` on the backup beside `maker`.
pub fn with_backup(home: &Home, command: &[&str], maker: &Home) -> Said {
    let paths = [maker.beside("backup"), maker.passphrase()];
    let [file, passphrase] = paths.map(|path| path.display().to_string());
    ok(
        home,
        &[command, &[&file, "--passphrase-file", &passphrase]].concat(),
    )
}

/// Starts a node with one setting.
pub fn up_with(home: &Home, setting: &str) -> Running {
    let mut node = Running::start(&mut home.kukuri(&["--set", setting, "up"]));
    node.wait_for("Ctrl-C");
    node
}

/// Starts a node that dials the running node of `other`.
pub fn up_near(home: &Home, other: &Home) -> Running {
    up_with(home, &near(other))
}

/// The setting that names the running node of a profile as a peer.
pub fn near(other: &Home) -> String {
    let status = json_of(other, &["status"]);
    let [id, address] = [&status["peer_id"], &status["addresses"][0]].map(Value::as_str);
    let (id, address) = id.zip(address).expect("its node runs");
    format!("network.peers={id}@{address}")
}

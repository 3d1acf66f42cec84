//! People in private topics, for tests that are about something else than how they got there.

use serde_json::Value;

use crate::program::{Home, Running, Said, json_of, run, says, up};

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
    id_of(&json_of(home, &["topic", "create", name, "--private"]))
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
    let mut adding = Running::start(&mut first.kukuri(&["device", "add"]));
    let ticket = adding.wait_for("kukuridevice1");
    run(&mut new.kukuri(&["device", "accept", "-"]), &ticket).check(0, &[]);
    adding.end().check(0, &[]);
    new.cheapen_keys(&new.path());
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

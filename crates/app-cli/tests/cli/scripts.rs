//! The scripts and commands of the guide's page "Scripts and bots", as they stand, on several machines.

use std::{collections::BTreeSet, fs, path::Path, process::Command};

use serde_json::{Value, json};

use crate::{
    examples::page,
    family::{accept, create, named, near, ok, up_with},
    following::write_script,
    program::{Home, Running, json_of, run, until, up},
};

/// The fenced blocks of a page, without their fences.
pub fn blocks_of(path: &str) -> Vec<String> {
    let page = page(path);
    let blocks = page.split("```").skip(1).step_by(2);
    let texts = blocks.map(|block| block.split_once('\n').expect("a line for the language").1);
    texts.map(str::to_owned).collect()
}

/// The one fenced block of a page that contains this.
pub fn block_of(path: &str, part: &str) -> String {
    let mut found = blocks_of(path);
    found.retain(|block| block.contains(part));
    assert_eq!(found.len(), 1, "{part}: {found:#?}");
    found.remove(0)
}

fn block(part: &str) -> String {
    block_of("docs/guide/scripts.md", part)
}

/// A member of #lab with the page's scripts.
struct Machine {
    home: Home,
    /// The server's node, as `network.peers` names it.
    server: String,
}

impl Machine {
    fn invited(name: &str, server: &Home) -> Self {
        let home = named(name);
        let ticket = ok(server, &["topic", "invite", "lab"]).out;
        accept(&home, &ticket, &[]).check(0, &[]);
        for name in ["notify.sh", "disk.py"] {
            write_script(&home, name, &block(&format!("# {name}:")));
        }
        let notify = "#!/bin/sh\nprintf '%s: %s\\n' \"$2\" \"$3\" >> notified\n";
        write_script(&home, "notify-send", notify);
        write_script(&home, "on-change.sh", "#!/bin/sh\ncat >> changes\n");
        let server = near(server);
        Self { home, server }
    }

    /// A line of shell in the machine's home folder.
    fn shell(&self, line: &str) -> Command {
        let kukuri = self.home.kukuri(&[]);
        let mut shell = Command::new("sh");
        for (name, value) in kukuri.get_envs() {
            match value {
                Some(value) => shell.env(name, value),
                None => shell.env_remove(name),
            };
        }
        let folder = self.home.beside("");
        let programs = Path::new(kukuri.get_program()).parent().expect("a folder");
        let path = std::env::var("PATH").expect("a PATH");
        let path = format!("{}:{}:{path}", folder.display(), programs.display());
        let (_, peer) = self.server.split_once('=').expect("a setting");
        shell
            .args(["-c", line])
            .current_dir(folder)
            .env("PATH", path)
            .env("KUKURI_NETWORK__PEERS", peer);
        shell
    }

    #[track_caller]
    fn run(&self, line: &str) {
        run(&mut self.shell(line), "").check(0, &[]);
    }

    /// Starts a command that lasts. Dropping it kills kukuri itself, as a crash would.
    fn start(&self, line: &str) -> Running {
        Running::start(&mut self.shell(&format!("exec {line}")))
    }

    fn up(&self) -> Running {
        up_with(&self.home, &self.server)
    }

    fn read(&self, name: &str) -> String {
        // The script has not made it yet.
        fs::read_to_string(self.home.beside(name)).unwrap_or_default()
    }

    /// Waits until the changes that `on-change.sh` got add up to these values.
    #[track_caller]
    fn wait_for_config(&self, expected: &Value) {
        until("the changes have come", || {
            let mut config = json!({});
            // The last line may be half written.
            let changes = self.read("changes");
            for entry in changes.lines().flat_map(serde_json::from_str::<Value>) {
                config[entry["key"].as_str().expect("a key")] = entry["value"].clone();
            }
            config == *expected
        });
    }
}

fn server() -> (Home, Running) {
    let home = named("server");
    create(&home, "lab");
    let node = up(&home);
    (home, node)
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_watcher_misses_no_change_through_restarts() {
    let (server, _node) = server();
    let watcher = Machine::invited("watcher", &server);
    let check = |expected: Value| watcher.wait_for_config(&expected);
    let put = |value: &str| ok(&server, &["kv", "put", "lab", "config/port", value]);

    // At boot the watcher is faster than the service.
    put("1");
    let watching = watcher.start(&block("--cursor changes.cursor"));
    check(json!({ "config/port": "1" }));
    let node = watcher.up();
    let motd = "Maintenance on Sunday";
    ok(&server, &["kv", "put", "lab", "config/motd", motd]);
    check(json!({ "config/port": "1", "config/motd": motd }));

    node.stop_cleanly();
    put("2");
    let _node = watcher.up();
    check(json!({ "config/port": "2", "config/motd": motd }));

    drop(watching);
    ok(&server, &["kv", "delete", "lab", "config/motd"]);
    ok(&watcher.home, &["sync", "lab"]);
    let watching = watcher.start(&block("--cursor changes.cursor"));
    check(json!({ "config/port": "2", "config/motd": null }));
    watching.stop().check(130, &[]);

    // The same by the unit, with the folders that systemd would name and make.
    let install = block("systemctl");
    watcher.run(install.lines().next().expect("a line"));
    watcher.run("mkdir -p state/kukuri-watch");
    put("3");
    let _watching = watcher.start(&start_of_unit("lab"));
    check(json!({ "config/port": "3", "config/motd": null }));
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_the_bots_miss_no_post_across_restarts() {
    let (server, _node) = server();
    let bots = Machine::invited("bots", &server);
    let start = || ["notify", "disk"].map(|it| bots.start(&block(&format!("{it}.cursor"))));
    let mut questions = BTreeSet::new();
    let mut ask = |n: usize| {
        ok(&server, &["post", "lab", &format!("$(note) {n}.")]);
        let question = json_of(&server, &["post", "lab", "disk?"]);
        questions.insert(question["event"]["id"].to_string());
    };
    let wait_for_remark = |n: usize| {
        let note = format!(": $(note) {n}.\n");
        until("it is shown", || bots.read("notified").contains(&note));
    };

    let running = start();
    until("both have begun", || {
        !bots.read("notify.cursor").is_empty() && !bots.read("disk.cursor").is_empty()
    });
    ask(0);
    let node = bots.up();
    wait_for_remark(0);
    // The node crashes, and then the bots do.
    ask(1);
    drop(node);
    ask(2);
    let _node = bots.up();
    wait_for_remark(2);
    ask(3);
    drop(running);
    ask(4);
    ok(&bots.home, &["sync", "lab"]);
    let _running = start();
    ask(5);

    (0..6).for_each(wait_for_remark);
    let answered = || {
        let page = json_of(&server, &["read", "lab"]);
        let posts = page["posts"].as_array().expect("posts").iter();
        let answers = posts.filter(|post| post["reply"].is_object());
        Vec::from_iter(answers.map(|post| post["reply"]["parent"].to_string()))
    };
    until("each question has an answer", || {
        BTreeSet::from_iter(answered()) == questions
    });
    // Each of the three interruptions may cut one answer short.
    assert!(answered().len() <= questions.len() + 3);
    // Only its own crash can make the notifier repeat one.
    let notified = bots.read("notified");
    assert!(notified.lines().count() <= 12 + 1, "{notified}");
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_pipe_gets_the_texts_of_new_posts() {
    let (server, _node) = server();
    let machine = Machine::invited("reader", &server);
    let _own_node = machine.up();
    ok(&machine.home, &["post", "lab", "old"]);
    let mut pipe =
        Running::start(&mut machine.shell(&format!("{} > texts", block("--limit 0").trim())));
    until("a new text comes", || {
        ok(&machine.home, &["post", "lab", "new"]);
        !machine.read("texts").is_empty()
    });
    assert!(machine.read("texts").starts_with("\"new\"\n"));
    ok(&machine.home, &["topic", "leave", "lab", "--yes"]);
    pipe.wait();
}

/// The command of the unit `kukuri-watch@INSTANCE`, as a line of shell.
pub fn start_of_unit(instance: &str) -> String {
    let unit = page("deploy/kukuri-watch@.service");
    let start = unit.lines().find_map(|it| it.strip_prefix("ExecStart="));
    let start = start.expect("it starts something").to_owned();
    let values = [
        ("%i", instance),
        ("%S", "state"),
        ("%E", ".config"),
        ("%%", "%"),
        ("$$", "$"),
    ];
    values
        .iter()
        .fold(start, |line, (name, value)| line.replace(name, value))
}

#[test]
#[cfg(target_os = "linux")]
fn the_unit_unescapes_a_name_and_keeps_its_hyphens_and_its_cursor() {
    for (instance, topic) in [
        ("my-lab", "my-lab"),
        (r"\xe5\xae\xb6\xe6\x97\x8f-2", "家族-2"),
        (r"\x24\x28id\x29", "$(id)"),
    ] {
        let line = start_of_unit(instance).replace("exec kukuri", "env echo");
        let said = run(Command::new("sh").args(["-c", &line]), "");
        let end = format!("/{instance}.cursor --exec .config/kukuri-watch/{topic} -- {topic}");
        assert!(said.out.ends_with(&end), "{said:#?}");
    }
}

//! The examples of `kukuri-wiring`, beside the command.

use std::{path::Path, process::Command};

use kukuri_application::testing::eventually_blocking;

use crate::{
    commands::Scene,
    entries::put,
    program::{Home, Running, json_of, write_private},
    trust::key_of,
};

/// Starts an example with the variables that `kukuri` gets in this home.
fn start_example(home: &Home, name: &str, arguments: &[&str]) -> Running {
    let program = Path::new(env!("CARGO_BIN_EXE_kukuri")).with_file_name("examples");
    let program = program.join(name);
    assert!(program.exists(), "run `cargo build --workspace --examples`");
    let mut example = Command::new(program);
    for (name, value) in home.kukuri(&[]).get_envs() {
        match value {
            Some(value) => example.env(name, value),
            None => example.env_remove(name),
        };
    }
    Running::start(example.args(arguments))
}

#[test]
#[ignore = "needs the built examples"]
fn slow_the_bot_starts_a_node_in_a_new_profile_and_answers_a_ping() {
    let home = Home::new();
    let mut bot = start_example(&home, "bot", &["lobby"]);
    bot.wait_for("listening in #lobby");
    json_of(&home, &["post", "lobby", "hello", "--wait", "0"]);
    json_of(&home, &["post", "lobby", "ping", "--wait", "0"]);
    let pongs = || {
        let page = json_of(&home, &["read", "lobby"]).to_string();
        page.matches(r#""content":"pong""#).count()
    };
    eventually_blocking("the bot answers", || (pongs() > 0).then_some(()));
    bot.stop_cleanly();
    assert_eq!(pongs(), 1);
}

#[test]
#[ignore = "needs the built examples"]
fn slow_the_watcher_uses_the_running_node_and_prints_each_change() {
    let scene = Scene::with_node();
    let mut watcher = start_example(&scene.home, "watcher", &["lobby"]);
    watcher.wait_for("watching #lobby");
    put(&scene, "colour", "indigo\u{1b}[2J");
    watcher.wait_for(r#""colour" = Some("indigo\u{1b}[2J")"#);
    scene.json(&["kv", "delete", "lobby", "colour", "--wait", "0"]);
    watcher.wait_for(r#""colour" = None"#);
    watcher.stop_cleanly();
}

#[test]
#[ignore = "needs the built examples"]
fn slow_the_fleet_example_joins_by_a_shared_secret_and_believes_one_writer() {
    let scene = Scene::with_node();
    let file = scene.home.beside("lab.secret");
    write_private(&file, "0123456789abcdef0123456789abcdef\n");
    let file = file.to_str().expect("a plain path");
    let mut machine = start_example(&scene.home, "fleet", &["lab", file, &key_of(&scene)]);
    machine.wait_for("joined #lab (ba6535f7)");
    scene.json(&["kv", "put", "lab", "config/port", "80", "--wait", "0"]);
    machine.wait_for(r#""config/port" = Some("80")"#);
    machine.stop_cleanly();

    let stranger = "79be667ef9dcbbac55a06295ce870b07029bfcdb2dce28d959f2815b16f81798";
    let refusing = start_example(&scene.home, "fleet", &["lab", file, stranger]);
    refusing.end().check(1, &["whom you do not trust"]);
}

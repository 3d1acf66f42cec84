//! A disk that fills up, and one that cannot be written: what was acknowledged stays, and what was
//! reported as failed is not there.
//!
//! The home is a small disk of its own, mounted in a mount namespace that ends with the test. That
//! takes root, so these tests run in the group that has it (`netns_`).

use std::{
    fs,
    io::{BufRead as _, BufReader},
    process::{Child, Command, Stdio},
};

use crate::{
    commands::Scene,
    entries::peer_of,
    metrics,
    program::{Home, Running, check_integrity, run, through_shell, until},
};

/// Less than the posts need, more than an empty profile does.
const DISK_KIB: u32 = 3_000;

/// Posts that are tried, each of about 40 kB.
const POSTS: usize = 120;

/// A home on a disk of its own. The disk is gone when this is dropped.
struct Disk {
    home: Home,
    /// Keeps the mount namespace alive while its input is open.
    holder: Child,
}

impl Disk {
    fn new() -> Self {
        let home = Home::at_full_cost();
        fs::create_dir(home.path()).expect("made");
        let script = format!(
            "mount -t tmpfs -o size={DISK_KIB}k,mode=0700 kukuri-test \"$1\" && echo ready && exec cat"
        );
        let mut holder = Command::new("unshare")
            .args([
                "--mount",
                "--propagation",
                "private",
                "sh",
                "-c",
                &script,
                "sh",
            ])
            .arg(home.path())
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .spawn()
            .expect("unshare is part of util-linux");
        let mut line = String::new();
        BufReader::new(holder.stdout.take().expect("piped"))
            .read_line(&mut line)
            .expect("readable");
        assert_eq!(line, "ready\n", "mounting takes root");
        Self { home, holder }
    }

    /// The same command where the disk is mounted.
    fn inside(&self, command: &Command) -> Command {
        let mut inside = Command::new("nsenter");
        inside.arg(format!("--mount=/proc/{}/ns/mnt", self.holder.id()));
        inside.arg("--").arg(command.get_program());
        inside.args(command.get_args());
        for (name, value) in command.get_envs() {
            match value {
                Some(value) => inside.env(name, value),
                None => inside.env_remove(name),
            };
        }
        inside
    }

    fn remount(&self, options: &str) {
        let mut mount = Command::new("mount");
        mount.args(["-o", &format!("remount,{options}")]);
        mount.arg(self.home.path());
        run(&mut self.inside(&mount), "").check(0, &[]);
    }

    /// Takes all that is free, as another program would.
    fn fill(&self) {
        let mut fill = Command::new("sh");
        fill.args(["-c", "cat /dev/zero >> \"$1\"", "sh"])
            .arg(self.home.path().join("ballast"));
        run(&mut self.inside(&fill), "").check(1, &[]);
    }

    /// Runs a line of shell in the home, with the program as `$0`.
    fn shell(&self, line: &str) -> Command {
        let line = format!("set -e; cd \"$KUKURI_HOME\"; {line}");
        self.inside(&through_shell(&self.home.kukuri(&[]), &line))
    }

    fn join(&self) -> Command {
        self.inside(&self.home.kukuri(&["join", "lobby"]))
    }

    /// What `join` shows of the stored history.
    #[track_caller]
    fn history(&self) -> String {
        let said = run(&mut self.join(), "");
        said.check(0, &[]);
        said.out
    }

    #[track_caller]
    fn check_integrity(&self) {
        let copy = tempfile::tempdir().expect("a folder");
        let outside = format!(
            "/proc/{}/root{}",
            self.holder.id(),
            self.home.path().display()
        );
        for entry in fs::read_dir(outside).expect("a folder").flatten() {
            if entry.file_name().to_string_lossy().starts_with("kukuri.db") {
                fs::copy(entry.path(), copy.path().join(entry.file_name())).expect("copied");
            }
        }
        check_integrity(copy.path());
    }
}

impl Drop for Disk {
    fn drop(&mut self) {
        // It ends with its input as well; this is only sooner.
        let _ = self.holder.kill();
        // Only so that no zombie stays; how it ended does not matter.
        let _ = self.holder.wait();
    }
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_a_disk_that_fills_up_is_7_and_loses_nothing_that_was_acknowledged() {
    let disk = Disk::new();
    let name = |number: usize| format!("post-{number:03}");
    let input: String = (0..POSTS)
        .map(|number| format!("{} {}\n", name(number), "weave ".repeat(6_500)))
        .collect();

    let said = run(&mut disk.join(), &input);

    said.check(
        7,
        &["error: the disk is full", "  do: make room on this disk"],
    );
    let posted = |out: &str| -> Vec<usize> {
        (0..POSTS)
            .filter(|number| out.contains(&name(*number)))
            .collect()
    };
    let acknowledged = posted(&said.out);
    assert!(
        (5..POSTS).contains(&acknowledged.len()),
        "{} of {POSTS} were acknowledged",
        acknowledged.len()
    );
    disk.check_integrity();

    disk.remount("size=64m");
    let stored = posted(&disk.history());
    let lost: Vec<_> = acknowledged
        .iter()
        .filter(|number| !stored.contains(number))
        .collect();
    assert!(lost.is_empty(), "acknowledged and lost: {lost:?}");
    run(&mut disk.join(), "there is room again\n").check(0, &[]);
    assert!(disk.history().contains("there is room again"));
    disk.check_integrity();
}

/// A script that posts again what was reported as failed must not post it twice.
#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_on_a_full_disk_a_post_is_stored_or_reported_as_failed_and_never_both() {
    let disk = Disk::new();
    let say = |args: &[&str]| run(&mut disk.inside(&disk.home.kukuri(args)), "");
    say(&["topic", "join", "lobby"]).check(0, &[]);
    let text = |number: usize| format!("post-{number:03} {}", "weave ".repeat(5_000));
    let mut acknowledged = Vec::new();
    let mut failed = Vec::new();
    // The last bytes are tried with short posts as well.
    for number in 0..POSTS {
        let text = match failed.len() {
            0 => text(number),
            _ => format!("post-{number:03}"),
        };
        let said = say(&["post", "lobby", &text, "--wait", "0"]);
        match said.code {
            Some(0) => acknowledged.push(number),
            _ => {
                said.check(7, &["the disk is full", "  do: make room on this disk"]);
                failed.push(number);
            }
        }
        if failed.len() == 3 {
            break;
        }
    }
    assert!(
        !failed.is_empty() && acknowledged.len() > 5,
        "{acknowledged:?}"
    );
    let doctor = say(&["doctor"]);
    assert!(doctor.out.contains("the disk is full"), "{doctor:#?}");
    assert!(
        doctor.out.contains("do     make room on this disk"),
        "{doctor:#?}"
    );

    disk.remount("size=64m");
    let read = say(&["read", "lobby", "--limit", "200", "--json"]);
    read.check(0, &[]);
    let is_there = |number: &usize| read.out.contains(&format!("post-{number:03}"));
    let lost: Vec<_> = acknowledged.iter().filter(|n| !is_there(n)).collect();
    let twice: Vec<_> = failed.iter().filter(|n| is_there(n)).collect();
    assert!(
        lost.is_empty() && twice.is_empty(),
        "lost {lost:?}, stored {twice:?}"
    );
    disk.check_integrity();
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_a_disk_that_is_full_from_the_start_is_7_and_leaves_no_half_profile() {
    let disk = Disk::new();
    disk.remount("size=64k");

    let said = run(&mut disk.join(), "hello\n");
    said.check(7, &["error: ", "  do: make room on this disk"]);
    let program = disk.home.kukuri(&["--json", "topic", "join", "lobby"]);
    let said = run(&mut disk.inside(&program), "");
    said.check(7, &["\"disk_full\""]);

    disk.remount("size=64m");
    run(&mut disk.join(), "hello\n").check(0, &[]);
    assert!(disk.history().contains("hello"));
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_a_disk_that_cannot_be_written_is_7_and_keeps_what_it_has() {
    let disk = Disk::new();
    run(&mut disk.join(), "before\n").check(0, &[]);
    disk.remount("ro");

    let said = run(&mut disk.join(), "lost?\n");

    said.check(7, &["cannot be written", "  do: make the folder writable"]);
    let program = disk.home.kukuri(&["--json", "join", "lobby"]);
    run(&mut disk.inside(&program), "").check(7, &["\"read_only\""]);
    assert!(!said.out.contains("lost?"), "{said:#?}");
    disk.check_integrity();
    disk.remount("rw");
    let history = disk.history();
    assert!(
        history.contains("before") && !history.contains("lost?"),
        "{history}"
    );
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_a_node_is_not_ready_while_its_disk_is_full() {
    let disk = Disk::new();
    let member = Scene::with_node();
    let kukuri = |args: &[&str]| disk.inside(&disk.home.kukuri(args));
    member.json(&["topic", "join", "lobby"]);
    let mut up = kukuri(metrics::UP);
    up.env("KUKURI_STORAGE__DISK_FREE_MIN", "0");
    let (_node, addr) = metrics::serving(up.env("KUKURI_NETWORK__PEERS", peer_of(&member)));
    run(&mut kukuri(&["topic", "join", "lobby"]), "").check(0, &[]);
    let get = |path: &str| metrics::ask(addr, "GET", path, "localhost", "*/*");
    assert!(get("/readyz").starts_with("HTTP/1.1 200"));

    disk.fill();
    let explained = run(&mut kukuri(&["explain", "lobby"]), "");
    assert!(explained.out.contains("the disk is full"), "{explained:?}");
    member.json(&["post", "lobby", &"weave ".repeat(6_500)]);
    until("it says why it is not ready", || {
        let answer = get("/readyz");
        answer.starts_with("HTTP/1.1 503") && answer.contains("the database does not take")
    });
    // A restart would not help.
    assert!(get("/healthz").starts_with("HTTP/1.1 200"));

    disk.remount("size=64m");
    until("it is ready", || get("/readyz").starts_with("HTTP/1.1 200"));
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_topics_are_left_and_erased_on_a_full_disk() {
    for has_node in [false, true] {
        let disk = Disk::new();
        disk.remount("size=64m");
        let kukuri = |args: &[&str]| disk.inside(&disk.home.kukuri(args));
        let say = |args: &[&str]| run(&mut kukuri(args), "");
        let flood = format!("{}\n", "weave ".repeat(6_500)).repeat(POSTS);
        run(&mut disk.join(), &flood).check(0, &[]);
        // On a smaller disk, the next start sets less aside than the topic takes.
        let mut remove = Command::new("rm");
        remove.arg(disk.home.path().join("kukuri.db-spare"));
        run(&mut disk.inside(&remove), "").check(0, &[]);
        disk.remount("size=16m");
        say(&["topic", "create", "family"]).check(0, &[]);
        say(&["post", "family", "stays", "--wait", "0"]).check(0, &[]);
        let _node = has_node.then(|| {
            let mut node = Running::start(&mut kukuri(&["up"]));
            node.wait_for("Ctrl-C stops the node");
            node
        });
        disk.fill();
        say(&["post", "family", &flood[..39_000], "--wait", "0"]).check(7, &[]);

        say(&["topic", "leave", "lobby"]).check(0, &[]);
        say(&["topic", "erase", "lobby", "--yes"]).check(0, &[]);
        let mut size = Command::new("stat");
        size.args(["-c", "%s"])
            .arg(disk.home.path().join("kukuri.db"));
        let size = run(&mut disk.inside(&size), "").out;
        assert!(
            size.trim().parse::<u32>().expect("a size") < 1 << 20,
            "{size}"
        );
        say(&["post", "family", "room again", "--wait", "0"]).check(0, &[]);
        assert!(say(&["read", "family"]).out.contains("stays"));
        disk.check_integrity();
    }
}

/// The log alone would fill this disk before SQLite first moves it into the file.
#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_a_topic_that_has_filled_the_disk_is_left_and_erased() {
    let disk = Disk::new();
    disk.remount("size=16m");
    let say = |args: &[&str]| run(&mut disk.inside(&disk.home.kukuri(args)), "");
    say(&["topic", "join", "other"]).check(0, &[]);
    let flood = format!("{}\n", "weave ".repeat(6_500)).repeat(3 * POSTS);
    run(&mut disk.join(), &flood).check(7, &["the disk is full"]);

    say(&["topic", "leave", "lobby"]).check(0, &[]);
    say(&["topic", "erase", "lobby", "--yes"]).check(0, &[]);
    disk.fill();
    // The erasure has set room aside again.
    say(&["topic", "leave", "other"]).check(0, &[]);
    disk.check_integrity();
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_a_file_that_is_mounted_by_itself_is_written_in_its_place() {
    let disk = Disk::new();
    disk.remount("size=64m");
    let script = "$0 topic join lobby; $0 kv put lobby door 1 --wait 0
        touch ../config ../cursor config.toml; mount --bind ../config config.toml
        $0 config set log.format json files.carry false; $0 config unset files.carry
        mkdir closed; touch closed/cursor; mount --bind -o ro closed closed; mount --bind ../cursor closed/cursor";
    run(&mut disk.shell(script), "").check(0, &[]);
    let read = |name| fs::read_to_string(disk.home.beside(name)).expect("readable");
    assert_eq!(read("config").trim_end(), "[log]\nformat = \"json\"");
    let watch = "exec $0 kv watch lobby --current --cursor closed/cursor";
    let _watch = Running::start(&mut disk.shell(watch));
    until("the value is recorded", || read("cursor").contains("door"));
    run(&mut disk.shell(watch), "").check(4, &["another process uses the cursor"]);
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_what_sudo_has_left_to_root_is_named_with_its_remedy() {
    let disk = Disk::new();
    disk.remount("size=64m");
    let shell = |line: &str| {
        run(
            disk.shell(line).env("KUKURI_STORAGE__DISK_FREE_MIN", "0"),
            "",
        )
    };
    let as_user = |words: &str| shell(&format!("setpriv --reuid 54321 ./program {words}"));
    // The user may not enter the folder of the build.
    let prepare = "$0 topic join lobby; echo 1 > ../note; touch program; chown -R 54321 ..; mount --bind $0 program";
    shell(prepare).check(0, &[]);
    let attach = "post lobby hi --attach ../note --wait 0";
    shell(&format!("$0 {attach}")).check(0, &["use sudo -u USER"]);
    as_user(attach).check(7, &["home/files", "sudo chown -R"]);
    let doctor = as_user("doctor");
    for part in ["home/files cannot be read or written", "sudo chown -R"] {
        assert!(doctor.out.contains(part), "{doctor:#?}");
    }
    shell("chown -R 54321 files").check(0, &[]);
    as_user(attach).check(0, &[]);
}

#[test]
#[ignore = "needs root and network namespaces: cargo xtask test netns"]
fn netns_a_full_or_read_only_disk_is_read_and_backed_up() {
    let fill = "! head -c 16M /dev/zero > ballast";
    let close = "mount -o remount,ro \"$PWD\"";
    // After a crash, only the log has the post.
    for (has_crashed, fault) in [
        (false, fill),
        (false, close),
        (true, close),
        (true, &format!("rm kukuri.db-shm; {close}")),
    ] {
        let disk = Disk::new();
        disk.remount("size=16m");
        let mut node = Running::start(&mut disk.join());
        node.type_text("heron\n");
        node.wait_for("heron");
        if has_crashed {
            drop(node);
        } else {
            node.end().check(0, &[]);
        }
        let script = format!(
            "{fault}; $0 status; $0 read lobby | grep heron; $0 search heron --json | grep content
            $0 backup ../backup --passphrase-file ../passphrase
            $0 --home ../new restore ../backup --passphrase-file ../passphrase
            $0 --home ../new read lobby | grep heron"
        );
        run(&mut disk.shell(&script), "").check(0, &[]);
    }
}

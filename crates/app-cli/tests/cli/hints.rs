//! Hints and columns, pasted into real shells: they do what they say, and run nothing of others.

use std::{fs, path::Path, process::Command};

use serde_json::json;

use crate::{
    commands::Scene,
    program::{Home, Said, run, says},
    terminal::Terminal,
};

/// Keys and names of topics, and whether a hint spells them out. Where one acts, it makes the file `x`.
const TEXTS: [(&str, bool); 15] = [
    ("a/$(touch x)", true),
    ("`touch x`", true),
    ("a;touch x", true),
    ("a|touch${ifs}x>x", true),
    ("(touch x)", true),
    ("it's *", true),
    ("\";touch x;\"", true),
    ("”;touch x;“", true),
    ("’;touch x;‘", true),
    ("a!!", true),
    ("@ken", true),
    ("~/{a,b}", true),
    (r"a\';touch x;#", false),
    (r#"\";touch x;'$(touch x)'#"#, false),
    ("’$(touch x)”;touch x;#", false),
];

/// A shell with a script in a file.
struct Shell {
    command: &'static [&'static str],
    prelude: &'static str,
}

impl Shell {
    /// Runs a line in the folder beside the home, with the variables of a `kukuri` of that home.
    #[track_caller]
    fn paste(&self, home: &Home, line: &str) -> Said {
        let script = home.beside("pasted.ps1");
        fs::write(&script, format!("{}\n{line}\n", self.prelude)).expect("written");
        let kukuri = home.kukuri(&[]);
        let folder = Path::new(kukuri.get_program()).parent().expect("a folder");
        let path = std::env::var("PATH").expect("a PATH");
        let mut shell = Command::new(self.command[0]);
        for (name, value) in kukuri.get_envs() {
            match value {
                Some(value) => shell.env(name, value),
                None => shell.env_remove(name),
            };
        }
        shell
            .args(&self.command[1..])
            .arg(&script)
            .current_dir(home.beside(""))
            .env("PATH", format!("{}:{path}", folder.display()))
            // Only the hint's own --home leads to the profile.
            .env("KUKURI_HOME", home.beside("elsewhere"))
            .env("POWERSHELL_TELEMETRY_OPTOUT", "1")
            .env("POWERSHELL_UPDATECHECK", "Off");
        let said = run(&mut shell, "");
        assert!(!home.beside("x").exists(), "it ran a command: {line}");
        said
    }

    fn check(&self) {
        let scene = Scene::with_node();
        // A name of the home that needs quotes.
        let home = scene.home.beside("my $home");
        std::os::unix::fs::symlink(scene.home.path(), &home).expect("a link");
        let home = home.to_str().expect("text");
        scene.json(&["topic", "join", "lobby"]);
        for (n, (text, is_spelt)) in (0u8..).zip(TEXTS) {
            self.check_key(&scene, home, text, &[0xff, n], is_spelt);
            // A name with an @ is a talk, which has another hint.
            if !text.starts_with('@') {
                self.check_topic(&scene, home, text, is_spelt);
            }
        }
        self.check_columns(&scene, home);
    }

    fn check_key(&self, scene: &Scene, home: &str, key: &str, value: &[u8], is_spelt: bool) {
        let file = scene.home.beside("value");
        fs::write(&file, value).expect("written");
        let file = file.to_str().expect("text");
        scene.json(&["kv", "put", "lobby", key, "--file", file, "--wait", "0"]);
        let get = ["--home", home, "kv", "get", "lobby", key];
        let mut terminal = Terminal::start(&mut scene.home.kukuri(&get));
        terminal.wait_for("to save them: ");
        let hint = terminal.wait_for("> FILE");
        assert_eq!(terminal.end(), Some(0));
        let said = self.paste(&scene.home, &hint);
        if is_spelt {
            let saved = fs::read(scene.home.beside("FILE")).expect("saved");
            assert_eq!(saved, value, "{hint}: {said:#?}");
        } else {
            assert!(hint.ends_with("kv get lobby KEY > FILE"), "{hint}")
        }
    }

    fn check_topic(&self, scene: &Scene, home: &str, name: &str, is_spelt: bool) {
        let said = scene.run(&["--home", home, "read", name]);
        let (_, hint) = said.err.split_once("join it first: ").expect("a hint");
        if !is_spelt {
            assert!(hint.ends_with("topic join TOPIC\n"), "{hint}");
            scene.json(&["topic", "join", name]);
            return;
        }
        let pasted = self.paste(&scene.home, hint);
        let shown = scene.run(&["topic", "show", name]);
        assert_eq!(shown.code, Some(0), "{hint}: {pasted:#?}");
    }

    /// Pastes the first column of `kv list` and `topic list`, and the hint for the next page.
    fn check_columns(&self, scene: &Scene, home: &str) {
        let kukuri = format!("kukuri --home '{home}' --json");
        let column = |args: &[&str]| -> Vec<String> {
            let listed = scene.run(args).out;
            let rows = listed.lines().skip(1);
            let cells = rows.map(|row| row.split("  ").next().expect("a cell").to_owned());
            cells.collect()
        };
        let mut texts = TEXTS;
        texts.sort_unstable();
        let keys = column(&["kv", "list", "lobby"]);
        assert_eq!(keys.len(), texts.len());
        for (cell, (key, is_spelt)) in keys.iter().zip(texts) {
            let said = self.paste(&scene.home, &format!("{kukuri} kv get lobby {cell}"));
            let is_found = said.out.contains(&format!("\"key\":{}", json!(key)));
            assert!(is_found || !is_spelt, "{cell}: {said:#?}");
        }
        for cell in column(&["topic", "list"]) {
            let name = cell.trim_start_matches('#');
            self.paste(&scene.home, &format!("{kukuri} read {name}"));
        }

        let page = scene.run(&["kv", "list", "lobby", "a", "--limit", "2"]);
        let (_, after) = page.err.split_once("there are more: ").expect("a hint");
        assert_eq!(after, "--after 'a/$(touch x)'\n");
        let next = format!("{kukuri} kv list lobby --limit 1 {after}");
        let next = self.paste(&scene.home, &next);
        assert!(next.out.contains("\"key\":\"a;touch x\""), "{next:#?}");
    }
}

#[test]
#[ignore = "needs bash"]
fn shells_bash_runs_hints_as_they_are_meant() {
    let bash = Shell {
        command: &["bash"],
        // As at a prompt.
        prelude: "set -o history -o histexpand\ntrue",
    };
    bash.check();
}

#[test]
#[ignore = "needs fish"]
fn shells_fish_runs_hints_as_they_are_meant() {
    let fish = Shell {
        command: &["fish", "--no-config"],
        prelude: "",
    };
    fish.check();
}

#[test]
#[ignore = "needs PowerShell 7.4 or newer"]
fn powershell_runs_hints_as_they_are_meant() {
    let powershell = Shell {
        command: &["pwsh", "-NoProfile", "-NonInteractive", "-File"],
        prelude: "",
    };
    powershell.check();
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_hints_repeat_the_profile_of_the_command_line_in_both_languages() {
    let home = Home::new();
    says(&home, &["topic", "join", "lobby"]).check(0, &[]);
    for language in ["C.UTF-8", "ja_JP.UTF-8"] {
        for (args, hint) in [
            (&["read", "nowhere"][..], "topic join nowhere"),
            (&["dm", "ken"], "talk PERSON"),
            (&["identity", "import"], "identity import -"),
        ] {
            let said = |flags: &[&str]| {
                let mut command = home.kukuri(&[flags, args].concat());
                let said = run(command.env("LANG", language), "");
                said.out + &said.err
            };
            let with = said(&["--profile", "work"]);
            let without = said(&[]);
            let expected = format!("kukuri --profile work {hint}");
            assert!(with.contains(&expected), "{with}");
            assert!(without.contains(&format!("kukuri {hint}")), "{without}");
        }
    }
}

#[test]
fn hints_name_the_topic_and_the_key_of_the_command() {
    let home = Home::new();
    for topic in ["lab", "shed"] {
        says(&home, &["topic", "join", topic]).check(0, &[]);
    }
    says(&home, &["kv", "get", "lab", "nothing"]).check(8, &["kukuri kv list lab\n"]);
    let put = ["kv", "put", "lab", "a b", "1", "--wait", "0"];
    says(&home, &put).check(0, &[]);
    let again = says(&home, &[&put[..], &["--if-revision", "none"]].concat());
    again.check(9, &["kukuri kv get lab \"a b\"\n"]);
    let shell = &mut home.kukuri(&["shell", "lab"]);
    run(shell, "use shed\nget nothing\n").check(8, &["kukuri kv list shed\n"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_guessed_command_leads_to_the_real_one() {
    let home = Home::new();
    for (line, hint) in [
        ("invite family", "kukuri topic invite TOPIC"),
        ("dm ken hello", "kukuri talk PERSON"),
        ("reply lobby last hi", "--reply-to ID"),
        ("ban ken", "kukuri mute PERSON"),
        ("--json send lobby hi", "kukuri post TOPIC TEXT\""),
        ("accept", "kukuri topic accept, kukuri device accept"),
        ("statsu", "'status'"),
        ("config put", "unrecognized subcommand 'put'"),
    ] {
        says(&home, &Vec::from_iter(line.split(' '))).check(2, &[hint]);
    }
    assert!(!home.path().join("kukuri.db").exists());
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_first_start_names_the_suggested_topics_as_open_to_all() {
    let home = Home::new();
    let mut first = Terminal::start(&mut home.kukuri(&["topic", "join", "lobby"]));
    first.wait_for("#global, #announcements. They are open to all");
    assert_eq!(first.end(), Some(0));
    let mut second = Terminal::start(&mut home.kukuri(&["topic", "join", "shed"]));
    let seen = second.wait_for("#shed");
    assert!(!seen.contains("#global"), "{seen}");
}

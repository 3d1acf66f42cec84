//! The commands and scripts of the guide's page "A fleet of machines", as they stand, on machines with a private DHT.
//!
//! The machines have no systemd. Their `systemctl` only records its calls, and the tests start the units' commands.

use std::{fs, path::Path, process::Command};

use kukuri_infra_iroh::testnet::PrivateDht;
use serde_json::{Map, json};

use crate::{
    following::write_script,
    program::{Home, Running, Said, run, until},
    samples::noise,
    scripts::{block_of, blocks_of, start_of_unit},
};

const PAGE: &str = "docs/guide/fleet.md";

// A part of each block of the page.
const PREPARE: &str = "jq -r .pubkey > trust";
const CONFIGURATION: &str = "Welcome to the lab";
const JOIN_SCRIPT: &str = "# join.sh:";
const APPLY_SCRIPT: &str = "# apply.sh:";
const START: &str = "loginctl";
const LIST_MEMBERS: &str = "topic members";
const PUT_TEXT: &str = "put lab config/motd";
const PUT_FILE: &str = "put lab config/tls.der";
const CRONTAB: &str = "*/15";
const REPAIR: &str = "--except";
const NEW_SECRET: &str = "--yes\n(umask";
const TAKE_NEW_SECRET: &str = "--user restart";
const INVITE: &str = "--if-missing";
const ACCEPT: &str = "topic accept";
const REMOVE: &str = "topic remove";
const MEND_CLONE: &str = "cloned-profile";

/// The whole of one block.
const IMPORT: &str = "kukuri kv import lab lab.json\n";

const UNTRUSTED: i32 = 9;

fn block(part: &str) -> String {
    block_of(PAGE, part)
}

/// The DHT on which the machines find each other.
struct Network {
    dht: PrivateDht,
    _runtime: tokio::runtime::Runtime,
}

impl Network {
    fn new() -> Self {
        let runtime = tokio::runtime::Runtime::new().expect("a runtime");
        let dht = runtime.block_on(PrivateDht::start(5, None)).expect("a DHT");
        Self {
            dht,
            _runtime: runtime,
        }
    }

    fn computer(&self, name: &str) -> Computer {
        let home = Home::at_full_cost();
        write_script(&home, "systemctl", "#!/bin/sh\necho \"$*\" >> ~/calls\n");
        write_script(&home, "loginctl", "#!/bin/sh\n");
        write_script(&home, "uname", &format!("#!/bin/sh\necho {name}\n"));
        let bootstrap = self.dht.bootstrap()[0].clone();
        Computer { home, bootstrap }
    }

    /// The admin's laptop, with a passphrase file in place of a keyring.
    fn laptop(&self) -> Computer {
        let laptop = self.computer("laptop");
        laptop.ok("kukuri config set keyring.store file keyring.passphrase_file ~/keys");
        fs::copy(laptop.home.passphrase(), laptop.home.beside("keys")).expect("copied");
        laptop.write("lab.json", block(CONFIGURATION));
        laptop
    }

    /// A machine with the page's image, and with the laptop's secret or invite.
    fn machine(&self, name: &str, laptop: &Computer, entry: &str) -> Computer {
        let machine = self.computer(name);
        machine.ok("mkdir -p lab state/kukuri-watch");
        let mut join = block(JOIN_SCRIPT);
        if entry == "lab.invite" {
            let (start, _last) = join.trim_end().rsplit_once('\n').expect("several lines");
            join = format!("{start}\n{}", block(ACCEPT));
        }
        write_script(&machine.home, "lab/join.sh", &join);
        write_script(&machine.home, "lab/apply.sh", &block(APPLY_SCRIPT));
        machine.receive("trust", laptop);
        machine.receive(entry, laptop);
        machine
    }
}

struct Computer {
    home: Home,
    bootstrap: String,
}

impl Computer {
    /// Lines of shell in the user's home folder, which stop at the first failure.
    fn shell(&self, lines: &str) -> Command {
        let kukuri = self.home.bare(&[]);
        let mut shell = Command::new("sh");
        for (name, value) in kukuri.get_envs() {
            match value {
                Some(value) => shell.env(name, value),
                None => shell.env_remove(name),
            };
        }
        for name in ["CONFIG_HOME", "DATA_HOME", "STATE_HOME", "RUNTIME_DIR"] {
            shell.env_remove(format!("XDG_{name}"));
        }
        let folder = self.home.beside("");
        let programs = Path::new(kukuri.get_program()).parent().expect("a folder");
        let path = std::env::var("PATH").expect("a PATH");
        let path = format!("{}:{}:{path}", folder.display(), programs.display());
        shell
            .args(["-ec", lines])
            .current_dir(folder)
            .env_remove("KUKURI_HOME")
            .env("PATH", path)
            .env("KUKURI_DISCOVERY__DHT__ENABLED", "true")
            .env("KUKURI_DISCOVERY__DHT__BOOTSTRAP", &self.bootstrap);
        shell
    }

    fn run(&self, lines: &str) -> Said {
        run(&mut self.shell(lines), "")
    }

    #[track_caller]
    fn ok(&self, lines: &str) -> String {
        let said = self.run(lines);
        said.check(0, &[]);
        said.out
    }

    fn up(&self) -> Running {
        let mut node = Running::start(&mut self.shell("exec kukuri up"));
        node.wait_for("Ctrl-C");
        node
    }

    fn watch(&self) -> Running {
        Running::start(&mut self.shell(&format!("exec {}", start_of_unit("lab"))))
    }

    fn write(&self, name: &str, bytes: impl AsRef<[u8]>) {
        fs::write(self.home.beside(name), bytes).expect("written");
    }

    fn receive(&self, name: &str, from: &Computer) {
        let target = self.home.beside("lab").join(name);
        fs::copy(from.home.beside(name), target).expect("copied");
    }

    fn config(&self, name: &str) -> Option<Vec<u8>> {
        fs::read(self.home.beside("lab/config").join(name)).ok()
    }

    #[track_caller]
    fn wait_for(&self, name: &str, value: impl AsRef<[u8]>) {
        until(name, || {
            self.config(name).as_deref() == Some(value.as_ref())
        });
    }

    fn reloads(&self) -> usize {
        let calls = fs::read_to_string(self.home.beside("calls")).unwrap_or_default();
        calls.matches("reload-or-restart my-app").count()
    }

    /// Writes a value as an intruder would, and waits until `other` has it.
    fn intrude(&self, other: &Computer) {
        self.ok("kukuri kv put lab config/extra x; kukuri kv put lab config/port 1");
        until("it has spread", || {
            other.run("kukuri kv get lab config/port").out == "1"
        });
    }
}

#[test]
fn the_tests_know_every_block_of_the_page() {
    let parts = [
        PREPARE,
        CONFIGURATION,
        JOIN_SCRIPT,
        APPLY_SCRIPT,
        START,
        LIST_MEMBERS,
        PUT_TEXT,
        PUT_FILE,
        CRONTAB,
        REPAIR,
        NEW_SECRET,
        TAKE_NEW_SECRET,
        INVITE,
        ACCEPT,
        REMOVE,
        MEND_CLONE,
    ];
    let known = parts.map(block);
    let mut others = blocks_of(PAGE);
    others.retain(|block| !known.contains(block));
    assert_eq!(others, [IMPORT]);
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_fleet_applies_values_of_every_kind_and_reloads_once_for_an_import() {
    let network = Network::new();
    let laptop = network.laptop();
    laptop.ok(&block(PREPARE));
    laptop.ok(&format!("{} --wait 0", IMPORT.trim()));
    let pi = network.machine("pi-1", &laptop, "lab.secret");
    pi.ok(&block(START));
    pi.ok("~/lab/join.sh");
    let node = pi.up();
    let watcher = pi.watch();
    assert!(laptop.ok(&block(LIST_MEMBERS)).contains("in sync"));
    pi.wait_for("port", "8080");

    let laptop_node = laptop.up();
    laptop.ok(&block(PUT_TEXT));
    pi.wait_for("motd", "Maintenance on Sunday");
    for bytes in [vec![0xff, 0, b'\n'], noise(135_000), Vec::new()] {
        laptop.write("tls.der", &bytes);
        laptop.ok(&block(PUT_FILE));
        pi.wait_for("tls.der", bytes);
    }

    let is_applied = |revision: &str| pi.run("cat lab/applied").out.contains(revision.trim());
    let revision = laptop.ok("kukuri kv get lab config/tls.der --revision");
    until("the service is reloaded", || is_applied(&revision));
    let before = pi.reloads();
    let keys = Map::from_iter((10..70).map(|n| (format!("config/../{n}"), json!(n))));
    laptop.write("lab.json", json!(keys).to_string());
    laptop.ok(IMPORT);
    pi.wait_for("..%2F69", "69");
    // The cursor has a key once the script has run for it.
    until("each change is handled", || {
        let cursor = pi.ok("cat state/kukuri-watch/lab.cursor");
        keys.keys().all(|key| cursor.contains(key))
    });
    assert_eq!(pi.reloads(), before + 1);

    // Under cron, the machine applies nothing while it cannot tell whether its values are fresh.
    drop(watcher);
    laptop.ok("kukuri kv put lab config/port 9090 --require-receipt");
    node.stop_cleanly();
    laptop_node.stop_cleanly();
    let crontab = block(CRONTAB);
    let (_, job) = crontab.split_once("* * * *").expect("a line of cron");
    let alone = pi.run(&job.replace("sync lab", "sync lab --wait 1"));
    assert_eq!(
        (alone.code, pi.config("port")),
        (Some(5), Some(b"8080".to_vec()))
    );
    let _laptop_node = laptop.up();
    pi.ok(job);
    assert_eq!(pi.config("port"), Some(b"9090".to_vec()));
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_fleet_mends_a_clone_and_moves_to_a_new_secret() {
    let network = Network::new();
    let laptop = network.laptop();
    laptop.ok(&block(PREPARE));
    let _laptop_node = laptop.up();
    laptop.ok(IMPORT);
    let pi = network.machine("pi-1", &laptop, "lab.secret");
    pi.ok(&block(START));

    let clone = network.machine("pi-2", &laptop, "lab.secret");
    let folder = pi.home.beside("");
    clone.ok(&format!(
        "cd '{}'; cp -a .local .config .kukuri-passphrase ~",
        folder.display()
    ));
    clone.ok(&block(MEND_CLONE));
    let key = "kukuri identity show --json | jq -r .pubkey";
    assert_ne!(clone.ok(key), pi.ok(key));
    let _clone_node = clone.up();
    let _node = pi.up();
    let mut watcher = pi.watch();
    pi.wait_for("port", "8080");
    until("the clone is in", || {
        clone.run("kukuri kv get lab config/port").code == Some(0)
    });

    clone.intrude(&laptop);
    assert_eq!(watcher.wait().code(), Some(UNTRUSTED));
    assert_eq!(pi.config("port"), Some(b"8080".to_vec()));

    laptop.write("lab.json", r#"{"config/port": "443"}"#);
    laptop.ok(&block(NEW_SECRET));
    pi.receive("lab.secret", &laptop);
    pi.ok(&block(TAKE_NEW_SECRET));
    // Until the new values are here, the unit would fail and start again.
    until("the values are in the new topic", || {
        pi.run("kukuri kv get lab config/port").out == "443"
    });
    let _watcher = pi.watch();
    pi.wait_for("port", "443");
    assert_eq!(clone.ok("kukuri kv get lab config/port"), "1");
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_fleet_with_invites_removes_a_machine_and_repairs_its_writes() {
    let network = Network::new();
    let laptop = network.laptop();
    laptop.ok(&block(INVITE));
    laptop.ok(&format!("{} --wait 0", IMPORT.trim()));

    // Nobody is online to let the first machine in.
    let pi = network.machine("pi-1", &laptop, "lab.invite");
    let join = "sed 's/--yes/--yes --wait 1/' lab/join.sh | sh";
    pi.run(join).check(5, &[]);
    let waiting = pi.run("lab/apply.sh");
    assert_ne!(waiting.code, Some(0), "{waiting:#?}");
    assert!(!pi.home.beside("lab/config").exists() && pi.reloads() == 0);

    let _laptop_node = laptop.up();
    let _node = pi.up();
    until("it is let in", || pi.run("lab/apply.sh").code == Some(0));
    assert_eq!(pi.config("port"), Some(b"8080".to_vec()));

    let intruder = network.machine("pi-3", &laptop, "lab.invite");
    intruder.ok(&block(START));
    let _intruder_node = intruder.up();
    until("it has the values", || {
        intruder.run("lab/apply.sh").code == Some(0)
    });
    intruder.intrude(&pi);
    pi.run("lab/apply.sh").check(UNTRUSTED, &["config/"]);
    until("the laptop knows its name", || {
        laptop.ok("kukuri topic members lab").contains("pi-3")
    });
    laptop.ok(&block(REMOVE));
    laptop.ok(&block(REPAIR));
    until("the keys are repaired", || {
        pi.run("lab/apply.sh").code == Some(0)
    });
    assert_eq!(
        (pi.config("port"), pi.config("extra")),
        (Some(b"8080".to_vec()), None)
    );
}

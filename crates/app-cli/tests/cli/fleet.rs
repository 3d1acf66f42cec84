//! The commands of the guide's page "A fleet of machines", as they stand, with a private DHT and Debian's nginx.
//!
//! The machines have no systemd. Their `systemctl` only starts or reloads nginx, and the tests start the unit's command.
//! Each machine has its `/etc` in its home folder, and its nginx listens on a socket there.

use std::{
    fs,
    io::{Read as _, Write as _},
    os::unix::net::{UnixDatagram, UnixStream},
    path::Path,
    process::Command,
};

use kukuri_application::testing::deadline;
use kukuri_infra_iroh::testnet::PrivateDht;
use serde_json::{Value, json};

use crate::{
    following::write_script,
    program::{Home, Running, Said, run, until},
    samples::noise,
    scripts::{block_of, blocks_of},
};

const PAGE: &str = "docs/guide/fleet.md";

// A part of each block of the page.
const PREPARE: &str = "identity show";
const CONFIGURATION: &str = "Welcome to the lab";
const UNIT: &str = "Type=notify";
const SET_UP: &str = "enable --now";
const PUSH: &str = "--dir site";
const TABLE: &str = "2 of 3";
const REVERT: &str = "kv revert";
const MAKE_AGE_KEY: &str = "age-keygen";
const ENCRYPT: &str = "age -r";
const DECRYPT: &str = "age -d";
const CRONTAB: &str = "*/15";
const REMOVE: &str = "topic remove";
const NEW_SECRET: &str = "--yes\n(umask";
const TAKE_NEW_SECRET: &str = "systemctl restart";
const INVITE: &str = "--if-missing";
const ACCEPT: &str = "topic accept";
const MEND_CLONE: &str = "cloned-profile";

const SYSTEMCTL: &str = r#"#!/bin/sh
[ "$1" = reload-or-restart ] || exit 0
if [ -s ~/nginx.pid ]; then nginx -s reload; else nginx; fi
"#;

/// The check lasts for as long as the file `hang` is there.
const NGINX: &str = r#"#!/bin/sh
cd
while [ "$1" = -t ] && [ -e hang ]; do touch hanging; sleep 0.1; done
exec /usr/sbin/nginx -p ~/ -c ~/nginx.conf -e ~/error.log "$@"
"#;

const NGINX_CONF: &str = "pid nginx.pid;
events {}
http {
    access_log off;
    client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp;
    uwsgi_temp_path temp; scgi_temp_path temp;
    include etc/nginx/conf.d/*.conf;
}";

const NETWORK: i32 = 5;
const REFUSED: i32 = 9;

fn block(part: &str) -> String {
    block_of(PAGE, part)
}

/// The page's configuration, with this answer.
fn site(answer: &str) -> String {
    let site = block(CONFIGURATION).replace("Welcome to the lab", answer);
    site.replace("8080", "unix:web.sock")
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

    fn computer(&self, name: &str, trusted: &str) -> Computer {
        let home = Home::at_full_cost();
        write_script(&home, "systemctl", SYSTEMCTL);
        write_script(&home, "nginx", NGINX);
        write_script(&home, "uname", &format!("#!/bin/sh\necho {name}\n"));
        fs::write(home.beside("nginx.conf"), NGINX_CONF).expect("written");
        fs::create_dir_all(home.beside("etc/nginx/conf.d")).expect("made");
        Computer {
            home,
            bootstrap: self.dht.bootstrap()[0].clone(),
            trusted: trusted.to_owned(),
        }
    }

    /// The admin's laptop after these commands, with a passphrase file in place of a keyring.
    fn laptop(&self, commands: &str) -> Computer {
        let mut laptop = self.computer("laptop", "admins");
        laptop.ok("kukuri config set keyring.store file keyring.passphrase_file ~/keys");
        fs::copy(laptop.home.passphrase(), laptop.home.beside("keys")).expect("copied");
        let said = laptop.ok(&block(commands));
        if let Some(key) = said.split_whitespace().find(|it| it.starts_with("npub1")) {
            key.clone_into(&mut laptop.trusted);
        }
        laptop.write("site/site.conf", site("one"));
        laptop
    }

    /// A machine that was set up with the laptop's secret or invite.
    fn machine(&self, name: &str, laptop: &Computer, entry: &str) -> Computer {
        let machine = self.computer(name, &laptop.trusted);
        machine.receive(entry, laptop);
        let mut commands = block(SET_UP);
        if entry == "lab.invite" {
            commands =
                commands.replace("kukuri topic join", &format!("{} #", block(ACCEPT).trim()));
        }
        machine.ok(&machine.adapt(&commands));
        machine
    }
}

struct Computer {
    home: Home,
    bootstrap: String,
    /// What stands for `YOUR_KEY`.
    trusted: String,
}

impl Drop for Computer {
    fn drop(&mut self) {
        self.run("[ ! -s nginx.pid ] || nginx -s stop");
    }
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

    /// Moves the paths of the page's commands into this machine's home folder.
    fn adapt(&self, commands: &str) -> String {
        let home = self.home.beside("").display().to_string();
        let commands = commands.replace("/root/", &home);
        let commands = commands.replace("/etc/", &format!("{home}etc/"));
        commands.replace("YOUR_KEY", &self.trusted)
    }

    /// The command of the page's unit, with this check in place of its own.
    fn unit(&self, check: Option<&str>) -> Command {
        let unit = block(UNIT);
        let start = unit.lines().find_map(|it| it.strip_prefix("ExecStart="));
        let usual = "--check 'nginx -t'";
        let start = start.expect("a command");
        let start = start.replace(usual, check.unwrap_or(usual).trim());
        self.shell(&format!("exec {}", self.adapt(&start)))
    }

    fn mirror(&self) -> Running {
        Running::start(&mut self.unit(None))
    }

    fn write(&self, name: &str, bytes: impl AsRef<[u8]>) {
        let path = self.home.beside(name);
        fs::create_dir_all(path.parent().expect("a folder")).expect("made");
        fs::write(path, bytes).expect("written");
    }

    fn receive(&self, name: &str, from: &Computer) {
        fs::copy(from.home.beside(name), self.home.beside(name)).expect("copied");
    }

    /// A file behind the link.
    fn file(&self, name: &str) -> Option<Vec<u8>> {
        fs::read(self.home.beside("etc/nginx/fleet").join(name)).ok()
    }

    /// Waits until nginx answers with this text.
    #[track_caller]
    fn wait_for(&self, answer: &str) {
        let ask = || {
            let mut stream = UnixStream::connect(self.home.beside("web.sock")).ok()?;
            stream.write_all(b"GET / HTTP/1.0\r\n\r\n").ok()?;
            let mut text = String::new();
            stream.read_to_string(&mut text).ok().map(|_| text)
        };
        let end = format!("\r\n\r\n{answer}\n");
        until(answer, || ask().is_some_and(|it| it.ends_with(&end)));
    }

    /// Pushes the folder, and waits for the machines for as long as a busy test may need.
    fn push(&self) -> Said {
        let secs = deadline().as_secs() / 2;
        self.run(&block(PUSH).replace("lab site", &format!("lab site --wait {secs}")))
    }

    /// Waits until `kv mirrors` lists these machines in these states.
    #[track_caller]
    fn wait_for_states(&self, expected: &Value) {
        until(&expected.to_string(), || {
            let said = self.run("kukuri kv mirrors lab site --wait 0 --json");
            let view: Value = serde_json::from_str(&said.out).unwrap_or_default();
            let mirrors = view["mirrors"].as_array().into_iter().flatten();
            let name = |it: &Value| it["author"]["name"].as_str().unwrap_or_default().to_owned();
            Value::from_iter(mirrors.map(|it| (name(it), it["state"].clone()))) == *expected
        });
    }

    fn revision(&self) -> String {
        let said = self.ok("kukuri kv get lab site --revision");
        said.trim().to_owned()
    }
}

#[test]
fn the_tests_know_every_block_of_the_page() {
    let parts = [
        PREPARE,
        CONFIGURATION,
        UNIT,
        SET_UP,
        PUSH,
        TABLE,
        REVERT,
        MAKE_AGE_KEY,
        ENCRYPT,
        DECRYPT,
        CRONTAB,
        REMOVE,
        NEW_SECRET,
        TAKE_NEW_SECRET,
        INVITE,
        ACCEPT,
        MEND_CLONE,
    ];
    assert_eq!(blocks_of(PAGE), parts.map(block));
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_nginx_outlasts_two_bad_pushes_a_kill_during_a_check_and_a_revert() {
    let network = Network::new();
    let laptop = network.laptop(PREPARE);
    let web = network.machine("web-1", &laptop, "lab.secret");
    let mut mirror = web.mirror();
    mirror.wait_for("no value here yet");
    laptop.write("site/large", noise(300_000));
    let pushed = laptop.push();
    pushed.check(0, &[]);
    assert!(pushed.out.contains("1 of 1 have applied"), "{pushed:#?}");
    web.wait_for("one");
    assert!(web.file("large") == Some(noise(300_000)));

    let _node = laptop.up();
    let good = laptop.revision();
    assert!(laptop.push().out.contains("has this folder already"));
    assert_eq!(laptop.revision(), good);
    for bad in ["lisen", "retrun"] {
        laptop.write("site/bad.conf", format!("{bad} 1;"));
        let pushed = laptop.push();
        pushed.check(REFUSED, &["refused"]);
        assert!(
            pushed.out.contains(&format!("unknown directive \"{bad}\"")),
            "{pushed:#?}"
        );
        assert_eq!(web.file("bad.conf"), None);
    }

    // The power fails during the check of a third bad folder.
    web.write("hang", "");
    laptop.write("site/bad.conf", "third 1;");
    laptop.ok("kukuri kv put lab site --dir site");
    until("the check runs", || web.home.beside("hanging").exists());
    drop(mirror);
    web.ok("nginx -s stop || kill $(cat nginx.pid); while [ -e nginx.pid ]; do sleep 0.1; done");
    assert!(web.file("bad.conf").is_some());
    let systemd = UnixDatagram::bind(web.home.beside("notify")).expect("bound");
    systemd.set_read_timeout(Some(deadline())).expect("set");
    // This reload holds the mirror up, so that the link is seen as the service would see it.
    let reload = "while [ -e ~/hang ]; do sleep 0.1; done\nif [";
    write_script(&web.home, "systemctl", &SYSTEMCTL.replace("if [", reload));
    let _mirror = Running::start(
        web.unit(None)
            .env("NOTIFY_SOCKET", web.home.beside("notify")),
    );
    let mut message = [0; 16];
    let len = systemd.recv(&mut message).expect("it is ready");
    assert_eq!(
        (&message[..len], web.file("bad.conf")),
        (&b"READY=1\n"[..], None)
    );
    web.ok("rm hang");
    web.wait_for("one");

    laptop.ok("rm site/bad.conf site/large");
    laptop.write("site/hosts/web-1/site.conf", site("two"));
    laptop.push().check(0, &[]);
    web.wait_for("two");
    assert_eq!(web.file("large"), None);
    // Another member deletes the key, which changes nothing on the machines.
    web.ok("kukuri kv delete lab site");
    laptop.wait_for_states(&json!({ "web-1": "refused" }));
    laptop.ok(&block(REVERT).replace("4efa9414", &good[..8]));
    web.wait_for("one");
    assert!(web.file("large") == Some(noise(300_000)));
    laptop.wait_for_states(&json!({ "web-1": "current" }));
    assert_eq!(web.ok("ls -d etc/nginx/fleet.??????* | wc -l").trim(), "2");
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_fleet_mends_a_clone_forgets_a_dead_machine_and_moves_to_a_new_secret() {
    let network = Network::new();
    let laptop = network.laptop(PREPARE);
    let laptop_node = laptop.up();
    laptop.ok("kukuri kv put lab site --dir site --wait 0");
    let web = network.machine("web-1", &laptop, "lab.secret");
    let clone = network.computer("web-3", &laptop.trusted);
    let folder = web.home.beside("");
    let folder = folder.display();
    clone.ok(&format!("cd '{folder}'; cp -a .local lab.secret ~"));
    clone.ok(&block(MEND_CLONE));
    clone.ok(&clone.adapt(&block(SET_UP)));

    // One machine has a secret of its own, and the other runs cron.
    let key = web.run(&block(MAKE_AGE_KEY)).err;
    let key = key.split_whitespace().last().expect("a public key");
    laptop.write("tls.key", "only for web-1");
    laptop.ok("mkdir -p site/hosts/web-1");
    laptop.ok(&block(ENCRYPT).replace("AGE_KEY", key));
    laptop.ok("kukuri kv put lab site --dir site");
    let mut mirror = Running::start(&mut web.unit(Some(&block(DECRYPT))));
    web.wait_for("one");
    assert_eq!(web.file("tls.key"), Some(b"only for web-1".to_vec()));
    let crontab = clone.adapt(&block(CRONTAB));
    let (_, job) = crontab.split_once("* * * *").expect("a line of cron");
    clone.ok("nginx");
    assert_eq!(clone.run(job).err, "");
    clone.wait_for("one");
    assert_eq!(clone.file("tls.key.age"), None);
    laptop.wait_for_states(&json!({ "web-1": "current", "web-3": "current" }));

    laptop.write("site/site.conf", site("two"));
    laptop.ok("kukuri kv put lab site --dir site");
    laptop.wait_for_states(&json!({ "web-1": "current", "web-3": "silent" }));
    laptop
        .run("kukuri kv mirrors lab site --wait 0")
        .check(NETWORK, &[]);
    laptop.ok(&block(REMOVE));
    laptop.wait_for_states(&json!({ "web-1": "current" }));

    laptop.ok(&block(NEW_SECRET));
    web.receive("lab.secret", &laptop);
    let commands = block(TAKE_NEW_SECRET);
    let (leave, rest) = commands.split_once('\n').expect("several lines");
    web.ok(leave);
    mirror.wait();
    web.ok(rest);
    let _mirror = web.mirror();
    assert_eq!(web.file("site.conf"), Some(site("two").into_bytes()));
    laptop.write("site/site.conf", site("three"));
    laptop.ok("kukuri kv put lab site --dir site --wait 0");
    web.wait_for("three");
    laptop_node.stop_cleanly();
}

#[test]
#[ignore = "slow: cargo xtask test slow"]
fn slow_a_fleet_with_invites_refuses_the_folder_of_a_machine() {
    let network = Network::new();
    let laptop = network.laptop(INVITE);
    let _node = laptop.up();
    laptop.ok("kukuri kv put lab site --dir site --wait 0");
    let web = network.machine("web-1", &laptop, "lab.invite");
    let mut mirror = web.mirror();
    web.wait_for("one");

    // The intruder stores the very folder that the laptop has, which must not keep the laptop from writing.
    web.ok(&format!(
        "cp -a '{}' .",
        laptop.home.beside("site").display()
    ));
    web.ok("kukuri kv put lab site --dir site");
    mirror.wait_for("whom you do not trust");
    laptop.wait_for_states(&json!({ "web-1": "refused" }));
    laptop.push().check(0, &[]);
    mirror.stop().check(130, &[]);
}

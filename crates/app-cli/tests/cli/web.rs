//! `kukuri web`: signing browsers in and out, with a browser that speaks plain HTTP on the loopback.

use std::{
    fs,
    io::{Read as _, Write as _},
    net::{TcpListener, TcpStream},
    process::Command,
};

#[cfg(unix)]
use rustix::process::Signal;
use serde_json::{Value, json};

#[cfg(unix)]
use crate::terminal::Terminal;
use crate::{
    family::{accept, create, named, ok},
    program::{Home, Running, json_of, run, says, until},
};

/// A command whose program has a page, however it was built.
fn with_page(home: &Home, args: &[&str]) -> Command {
    let page = home.beside("page");
    fs::create_dir_all(&page).expect("made");
    fs::write(page.join("index.html"), "<p>the page").expect("written");
    let mut command = home.kukuri(args);
    command.env("KUKURI_WEB__PAGE", page);
    command
}

pub fn serve(home: &Home) -> Running {
    let mut node = Running::start(&mut with_page(home, &["up", "--web", "localhost:0"]));
    node.wait_for("browsers at http://127.0.0.1:");
    node
}

#[derive(Default)]
pub struct Browser {
    address: String,
    cookie: String,
    token: String,
}

impl Browser {
    /// Opens a link. Returns the browser, and how far it has come.
    fn open(link: &str) -> (Self, Value) {
        let link = link
            .trim()
            .strip_prefix("http://")
            .expect("on the loopback");
        let (address, code) = link.split_once("/#code=").expect("a code");
        let mut browser = Self {
            address: address.to_owned(),
            ..Self::default()
        };
        let step = browser.post(
            "/api/sign-in",
            &json!({ "code": code, "agent": "Lynx\u{1b}[2J" }),
        );
        (browser, step)
    }

    pub fn signed_in(home: &Home, name: &str) -> Self {
        let offer = json_of(home, &["web", "add", name, "--yes"]);
        Self::open(offer["url"].as_str().expect("a link")).0
    }

    /// Follows the node to the port that it has now.
    pub fn follow(&mut self, home: &Home) {
        let url = json_of(home, &["web", "list"])["address"].take();
        self.address = url.as_str().expect("it is open").replace("http://", "");
    }

    fn call(&mut self, id: &str, method: &str, params: Value) -> Value {
        self.post(
            "/api",
            &json!({ "id": id, "method": method, "params": params }),
        )
    }

    fn post(&mut self, path: &str, body: &Value) -> Value {
        let Self {
            address,
            cookie,
            token,
        } = self;
        let body = body.to_string();
        let mut answer = String::new();
        let mut stream = TcpStream::connect(&*address).expect("it listens");
        let request = format!(
            "POST {path} HTTP/1.1\r\nHost: {address}\r\nCookie: {cookie}\r\nConnection: close\r\n\
             Kukuri-Token: {token}\r\nContent-Length: {}\r\n\r\n{body}",
            body.len()
        );
        stream.write_all(request.as_bytes()).expect("it reads");
        stream.read_to_string(&mut answer).expect("it answers");
        let (head, body) = answer.split_once("\r\n\r\n").expect("a body");
        let answer: Value = serde_json::from_str(body).expect("JSON");
        if let Some((_, set)) = head.split_once("set-cookie: ") {
            *cookie = set.split(';').next().expect("a pair").to_owned();
            *token = answer["result"]["token"]
                .as_str()
                .expect("a token")
                .to_owned();
        }
        answer
    }

    pub fn is_let_in(&mut self) -> bool {
        let answer = self.post("/api", &json!({ "method": "status" }));
        answer["error"]["problem"]["kind"] != "signed_out"
    }
}

#[test]
#[cfg(unix)]
fn the_user_compares_three_words_and_allows_or_refuses() {
    let home = named("mika");
    let _node = serve(&home);
    for (typed, exit) in [("\r", false), ("y\r", true)] {
        let mut terminal = Terminal::start(&mut home.kukuri(&["web", "add", "phone"]));
        let shown = terminal.wait_for("waiting for the browser");
        let link = shown
            .split_whitespace()
            .find(|word| word.contains("#code="));
        let (mut browser, step) = Browser::open(link.expect("a link"));
        let shown = terminal.wait_for("Allow this browser?");
        assert!(shown.contains(step["result"]["words"].as_str().expect("words")));
        assert!(!browser.is_let_in());
        terminal.press(typed);
        browser.post(
            "/api/sign-in/wait",
            &json!({ "claim": step["result"]["claim"] }),
        );
        assert_eq!(
            (terminal.end() == Some(0), browser.is_let_in()),
            (exit, exit)
        );
    }
    let list = ok(&home, &["web", "list"]).out;
    assert!(list.contains("phone") && !list.contains('\u{1b}'), "{list}");
    says(&home, &["web", "add", "tablet"]).check(2, &["web add --yes"]);
    says(&home, &["web", "remove", "tablet"]).check(8, &["kukuri web list"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_session_and_its_posts_outlive_a_crash_until_it_is_removed() {
    let home = named("mika");
    create(&home, "family");
    says(&home, &["web", "add", "--yes"]).check(5, &["kukuri up"]);
    let node = serve(&home);
    let mut phone = Browser::signed_in(&home, "phone");
    let post = json!({ "topic": "family", "text": "at six" });
    let first = phone.call("1", "post", post.clone());
    phone.call("2", "topic.invite", json!({ "topic": "family" }));
    // This kills it.
    drop(node);

    let node = serve(&home);
    phone.follow(&home);
    let again = phone.call("1", "post", post);
    assert_eq!(again["result"]["event"], first["result"]["event"]);
    let posts = json_of(&home, &["read", "family"])["posts"].take();
    assert_eq!(posts.as_array().map(Vec::len), Some(1));
    drop(node);

    ok(&home, &["web", "rename", "phone", "lost"]);
    let removed = json_of(&home, &["web", "remove", "lost", "--close-invites"]);
    assert_eq!(removed["closed_invites"], 1);
    assert_eq!(removed["unheard"], json!([]));
    let node = serve(&home);
    phone.follow(&home);
    assert!(!phone.is_let_in());
    drop(node);
    ok(&home, &["erase", "--yes"]);
    assert!(!home.path().join("web").exists());
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_whoever_signs_a_lost_phone_out_hides_neither_its_invites_nor_who_came() {
    let home = named("mika");
    create(&home, "family");
    let node = serve(&home);
    let mut phone = Browser::signed_in(&home, "phone");
    let [used, _unused] = ["1", "2"].map(|id| {
        let params = json!({ "topic": "family", "once": true });
        phone.call(id, "topic.invite", params)["result"]["ticket"].take()
    });
    phone.call("3", "sign_out", json!({}));
    assert!(!phone.is_let_in());
    let thief = named("eve");
    accept(&thief, used.as_str().expect("a ticket"), &[]).check(0, &[]);
    until("the name has come", || {
        ok(&home, &["web", "list"]).out.contains("eve ")
    });
    drop(node);

    let list = ok(&home, &["web", "list"]).out;
    let came = "joined #family by an invite of \"phone\"";
    assert!(list.contains("signed-out browser: 1;"), "{list}");
    assert!(list.contains(came), "{list}");
    let removed = ok(&home, &["web", "remove", "--all", "--close-invites"]).out;
    // Eve is away, and the only other member.
    for line in [
        "are closed on this device: 1",
        "no member has heard of it yet",
    ] {
        assert!(removed.contains(line), "{removed}");
    }
    assert!(removed.contains(came), "{removed}");
    let invites = json_of(&home, &["topic", "invites", "family"]);
    assert_eq!(invites["invites"], json!([]));
    assert_eq!(json_of(&home, &["web", "list"])["browsers"], json!([]));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_profile_draws_its_own_port_and_leaves_the_one_that_all_had() {
    let home = named("mika");
    let file = home.path().join("web/port");
    fs::create_dir_all(home.path().join("web")).expect("made");
    fs::write(&file, "4880\n").expect("written");
    let mut web = Running::start(&mut with_page(&home, &["web"]));
    let (browser, _) = Browser::open(&web.wait_for("#code="));
    let kept = fs::read_to_string(&file).expect("read");
    let port: u16 = kept.trim().parse().expect("a number");
    assert!((20_000..32_768).contains(&port), "{port}");
    assert_eq!(browser.address, format!("127.0.0.1:{port}"));
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_browser_is_started_without_the_code_and_is_redirected_to_it() {
    use std::os::unix::fs::PermissionsExt as _;
    let home = named("mika");
    let _node = serve(&home);
    let opener = home.beside("xdg-open");
    fs::write(&opener, "#!/bin/sh\necho \"$@\" > \"$0.arguments\"\n").expect("written");
    fs::set_permissions(&opener, fs::Permissions::from_mode(0o700)).expect("set");
    let mut web = home.kukuri(&["web", "--open"]);
    let mut web = Running::start(web.env("PATH", opener.parent().expect("a folder")));
    let link = web.wait_for("#code=");
    let read = || fs::read_to_string(home.beside("xdg-open.arguments")).unwrap_or_default();
    until("the browser is started", || read().ends_with('\n'));

    let arguments = read();
    let address = arguments.strip_prefix("http://");
    let address = address.and_then(|rest| rest.strip_suffix("/sign-in\n"));
    let address: std::net::SocketAddr = address.expect("no code").parse().expect("an address");
    let mut stream = TcpStream::connect(address).expect("connected");
    write!(stream, "GET /sign-in HTTP/1.1\r\nHost: {address}\r\n\r\n").expect("sent");
    let mut answer = String::new();
    stream.read_to_string(&mut answer).expect("answered");
    let location = format!("\r\nLocation: {}\r\n", link.trim());
    assert!(answer.contains(&location), "{answer}");
    assert!(web.wait().success());
    assert!(Browser::open(&link).0.is_let_in());
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_without_a_setting_the_port_opens_for_this_machine_and_keeps_its_number() {
    let home = named("mika");
    assert!(!home.path().join("web").exists());
    // Other tests draw no port of this range while this node restarts.
    drop(take_port(&home));
    let mut web = Running::start(&mut with_page(&home, &["web"]));
    let (mut browser, _) = Browser::open(&web.wait_for("#code="));
    assert!(browser.is_let_in());
    web.signal(Signal::INT);
    assert!(web.wait().success());

    let other_program = TcpListener::bind(&browser.address).expect("it is free");
    let mut node = Running::start(&mut with_page(&home, &["up"]));
    node.wait_for("Ctrl-C");
    assert!(says(&home, &["doctor"]).out.contains("in use"));
    node.signal(Signal::INT);
    node.end().check(0, &["something keeps browsers out"]);
    drop(other_program);

    let mut node = Running::start(&mut with_page(&home, &["up"]));
    node.wait_for(&format!("browsers at http://{}", browser.address));
    assert!(browser.is_let_in());
    let unused = format!("{}", json_of(&home, &["web"])["url"]);
    assert!(unused.contains("#code="), "{unused}");
    assert_eq!(
        json_of(&home, &["web", "remove", "--all"])["ended_codes"],
        1
    );
    assert_eq!(json_of(&home, &["web", "list"])["address"], Value::Null);
}

/// Makes a port the one that the profile keeps, and listens on it. It lies below those that the system hands out.
fn take_port(home: &Home) -> TcpListener {
    let mut ports = std::iter::repeat_with(|| rand::random_range(10_000..20_000));
    let listener = ports.find_map(|port| TcpListener::bind(("127.0.0.1", port)).ok());
    let listener = listener.expect("the ports never end");
    let port = listener.local_addr().expect("it is bound").port();
    fs::create_dir_all(home.path().join("web")).expect("made");
    fs::write(home.path().join("web/port"), port.to_string()).expect("written");
    listener
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_without_a_session_a_taken_port_is_given_up() {
    let home = named("mika");
    let taken = take_port(&home);
    let mut web = Running::start(&mut with_page(&home, &["web"]));
    let (mut browser, _) = Browser::open(&web.wait_for("#code="));
    assert_ne!(
        browser.address,
        taken.local_addr().expect("it is bound").to_string()
    );
    assert!(browser.is_let_in());
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_wrong_settings_are_refused_and_doctor_names_what_keeps_a_phone_out() {
    let home = named("mika");
    let up = |settings: &[&str]| {
        let mut command = with_page(&home, &["up", "--web", "127.0.0.1:0"]);
        command.args(settings.iter().flat_map(|setting| ["--set", setting]));
        command
    };
    for (settings, part) in [
        (
            &["web.public_url=https://home.test/aya"][..],
            "without a path",
        ),
        (&["web.public_url=http://home.test"], "https://host"),
        (&["web.app_url=https://a.test/kukuri"], "without a path"),
        (&["web.app_url=http://a.test"], "https://host"),
        (&["web.key=key.pem"], "web.certificate is missing"),
        (&["web.key=key.pem", "web.certificate=none.pem"], "none.pem"),
        (&["web.page=nowhere"], "index.html"),
    ] {
        run(&mut up(settings), "").check(3, &[part]);
    }
    let said = says(&home, &["--set", "web.page=nowhere", "doctor"]);
    assert!(said.out.contains("index.html"), "{said:#?}");
    says(&home, &["web", "site", "site"]).check(9, &["cargo xtask site"]);
    says(&home, &["up", "--web", "here"]).check(2, &["such as 127.0.0.1:4880"]);
    for (settings, part) in [
        (&[][..], "which no phone reaches"),
        (
            &["web.public_url=https://127.0.0.1:1"],
            "does not lead here",
        ),
    ] {
        let mut node = Running::start(&mut up(settings));
        node.wait_for("browsers at");
        let said = says(&home, &["doctor"]);
        assert!(said.out.contains(part), "{said:#?}");
        let added = ok(&home, &["web", "add", "--yes"]);
        assert_eq!(
            added.err.contains("kukuri doctor"),
            !settings.is_empty(),
            "{added:#?}"
        );
    }
}

/// A subscription with the keys of the example in RFC 8291.
fn subscription(endpoint: &str) -> Value {
    json!({ "subscription": {
        "endpoint": endpoint,
        "p256dh": "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4",
        "auth": "BTBZMqHH6r4Tts7J_aSIgg", "language": "en", "with_text": false,
    }})
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_failed_notification_and_a_missing_contact_are_shown() {
    let home = named("mika");
    let wrong = ["--set", "web.push_contact=mika@example.org", "doctor"];
    says(&home, &wrong).check(3, &["mailto:"]);
    let up = |contact: &[&str]| {
        let setting = "web.push_to_loopback=true";
        let args = ["up", "--web", "127.0.0.1:0", "--set", setting];
        let mut node = Running::start(with_page(&home, &args).args(contact));
        node.wait_for("browsers at");
        node
    };
    let node = up(&[]);
    let mut phone = Browser::signed_in(&home, "phone");
    // The node's own port takes no push message.
    let endpoint = format!("http://{}/push", phone.address);
    phone.call("1", "set_push", subscription(&endpoint));
    assert!(says(&home, &["doctor"]).out.contains("name no contact"));
    let answer = phone.call("2", "test_push", json!({}));
    let error = answer["result"]["error"].as_str().expect("it is refused");
    assert!(error.contains("405"), "{error}");
    drop(node);
    assert!(ok(&home, &["web", "list"]).out.contains(error));

    let _node = up(&["--set", "web.push_contact=mailto:mika@example.org"]);
    assert!(says(&home, &["doctor"]).out.contains(error));
    let mut tablet = Browser::signed_in(&home, "tablet");
    tablet.call("1", "set_push", subscription(&endpoint));
    ok(&home, &["web", "remove", "phone"]);
    assert!(
        says(&home, &["doctor"])
            .out
            .contains("notifications are on")
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_without_relays_a_host_is_not_used_and_both_commands_say_so() {
    let home = named("mika");
    let setting = "web.app_url=http://localhost:1";
    let args = ["--set", setting, "up", "--web", "127.0.0.1:0"];
    let mut node = Running::start(&mut with_page(&home, &args));
    node.wait_for("browsers at");
    let says_why = |args: &[&str]| says(&home, args).out.contains("web.app_url needs relays");
    assert!(says_why(&["web", "add", "--yes"]));
    assert!(!says_why(&["web", "add", "--yes", "--lan"]));
    assert!(says_why(&["--set", setting, "doctor"]));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_push_service_on_this_machine_needs_a_setting() {
    let home = named("mika");
    let subscription = subscription("http://127.0.0.1:1/push");
    for is_set in [false, true] {
        let setting = format!("web.push_to_loopback={is_set}");
        let args = ["--set", &setting, "up", "--web", "127.0.0.1:0"];
        let mut node = Running::start(&mut with_page(&home, &args));
        node.wait_for("browsers at");
        let mut phone = Browser::signed_in(&home, &setting);
        let answer = phone.call("1", "set_push", subscription.clone());
        assert_eq!(answer["error"].is_null(), is_set, "{answer}");
    }
}

/// Asks as a phone would: it prints the certificate's fingerprint, then the answers with and without TLS.
#[cfg(target_os = "linux")]
const PHONE: &str = r#"
import hashlib, http.client as h, ssl, sys
port = int(sys.argv[1])
tls = h.HTTPSConnection("192.0.2.1", port, context=ssl._create_unverified_context())
tls.connect()
print(hashlib.sha256(tls.sock.getpeercert(True)).digest().hex(":").upper())
for way in tls, h.HTTPConnection("192.0.2.1", port):
    way.request("GET", "/")
    answer = way.getresponse()
    print(answer.status, answer.getheader("location") or answer.read().decode())
"#;

#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs root, iproute2 and Python"]
fn netns_a_phone_gets_the_page_with_the_shown_certificate_and_never_without_tls() {
    let home = named("mika");
    let network = "ip link set lo up && ip link add lan type veth peer name other && ip link set other up \
        && ip address add 192.0.2.1/24 dev lan && ip link set lan up && exec \"$@\"";
    let mut unshare = Command::new("unshare");
    unshare.args(["--net", "sh", "-c", network, "sh"]);
    crate::program::append(&mut unshare, &with_page(&home, &["up"]));
    let mut node = Running::start(&mut unshare);
    node.wait_for("Ctrl-C");
    let offer = json_of(&home, &["web", "add", "--yes"]);
    let address = offer["address"].as_str().expect("an address");
    let port = address
        .strip_prefix("https://192.0.2.1:")
        .expect("with TLS");
    let mut phone = Command::new("nsenter");
    phone.args([
        "--net",
        "--target",
        &node.id().to_string(),
        "python3",
        "-c",
        PHONE,
        port,
    ]);
    let fingerprint = offer["fingerprint"].as_str().expect("self-signed");
    let expected = format!("{fingerprint}\n200 <p>the page\n307 {address}");
    assert_eq!(run(&mut phone, "").out, expected);
}

/// Asks from an address of the LAN, and from one of the internet.
#[cfg(target_os = "linux")]
const NEAR_AND_FAR: &str = r#"
import http.client as h, ssl, sys
for source in "2001:db8:1::1", "2001:db8:2::9":
    way = h.HTTPSConnection(sys.argv[1], source_address=(source, 0), context=ssl._create_unverified_context())
    try:
        way.request("GET", "/")
        print(way.getresponse().status)
    except OSError:
        print("refused")
"#;

#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs root, iproute2 and Python"]
fn netns_a_code_names_a_lan_of_ipv6_before_the_vpn_and_the_internet_stays_out() {
    let home = named("mika");
    let network = "ip link set lo up && ip link add lan type veth peer name wg9 \
        && ip link set lan up && ip link set wg9 up && ip address add 2001:db8:1::1/64 dev lan nodad \
        && ip address add 10.8.0.2/24 dev wg9 && ip route add default via 10.8.0.1 \
        && exec \"$@\"";
    let mut unshare = Command::new("unshare");
    unshare.args(["--net", "sh", "-c", network, "sh"]);
    crate::program::append(&mut unshare, &with_page(&home, &["up"]));
    let mut node = Running::start(&mut unshare);
    node.wait_for("Ctrl-C");
    let offer = json_of(&home, &["web", "add", "--yes"]);
    let address = offer["address"].as_str().expect("an address");
    let port = address.strip_prefix("https://[2001:db8:1::1]:");
    let port = port.expect("on the LAN");
    let vpn = format!("https://10.8.0.2:{port}");
    assert_eq!(offer["other_addresses"], json!([vpn]));
    let script = "ip address add 2001:db8:2::9/128 dev lo nodad && exec python3 -c \"$@\"";
    let mut phone = Command::new("nsenter");
    phone.args(["--net", "--target", &node.id().to_string()]);
    phone.args(["sh", "-c", script, "sh", NEAR_AND_FAR]);
    phone.arg(format!("[2001:db8:1::1]:{port}"));
    assert_eq!(run(&mut phone, "").out, "200\nrefused");
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs root and iproute2"]
fn netns_a_signed_in_browser_keeps_the_port_of_an_earlier_release() {
    let home = named("mika");
    let node = serve(&home);
    Browser::signed_in(&home, "phone");
    drop(node);
    fs::write(home.path().join("web/port"), "4880\n").expect("written");
    let mut unshare = Command::new("unshare");
    unshare.args([
        "--net",
        "sh",
        "-c",
        "ip link set lo up && exec \"$@\"",
        "sh",
    ]);
    crate::program::append(&mut unshare, &with_page(&home, &["up"]));
    Running::start(&mut unshare).wait_for("browsers at http://127.0.0.1:4880");
}

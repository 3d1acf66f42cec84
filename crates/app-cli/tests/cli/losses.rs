//! Lost devices of members of a private topic. The thief leaves their nodes running.

use serde_json::{Value, json};

use crate::{
    family::{
        accept, create, member, members, named, ok, owner, pair_with, standing, texts, ticket,
        topics, up_near, with_backup,
    },
    program::{Home, Running, json_of, says, until, up},
};

/// Pairs a device called "phone", and waits until it is in #family and `provider` knows its name.
fn phone_of(provider: &Home, kind: &str) -> (Home, Running) {
    device_of(provider, "phone", kind)
}

/// The same for a device of any name.
pub fn device_of(provider: &Home, name: &str, kind: &str) -> (Home, Running) {
    let device = Home::new();
    pair_with(provider, &device, &[kind]);
    let node = up(&device);
    ok(&device, &["device", "rename", name]);
    until("the device is in, and known by its name", || {
        topics(&device).contains(&"family private".to_owned())
            && standing(&device) == "in"
            && ok(provider, &["device", "list"]).out.contains(name)
    });
    (device, node)
}

/// Backs `device` up as soon as it has its member key, and restores that on a new one.
fn copy_of(device: &Home) -> (Home, Running) {
    until("the backup has the member key", || {
        // There is none at first.
        let _ = std::fs::remove_file(device.beside("backup"));
        let made = with_backup(device, &["backup"], device);
        !made.err.contains("member key")
    });
    let copy = Home::new();
    with_backup(&copy, &["restore"], device);
    let node = up(&copy);
    (copy, node)
}

fn devices(home: &Home) -> Value {
    json_of(home, &["device", "list"])
}

/// Gives the all-clear for the people whom the line of #family names, which in a young topic is everybody.
pub fn give_all_clear(home: &Home) {
    let lines = devices(home)["checklist"]["lines"].take();
    let mut lines = lines.as_array().expect("a list").iter();
    let line = lines.find(|line| line["topic"] == "family");
    let code = line.expect("a line")["all_clear"].as_str().expect("a code");
    ok(home, &["topic", "members", "family", "--all-clear", code]);
}

fn count(list: &Value) -> usize {
    list.as_array().expect("a list").len()
}

#[test]
fn the_backup_of_a_second_device_reads_and_invites() {
    let (mika, _mika) = owner();
    let (phone, _phone) = phone_of(&mika, "--full");
    let (restored, _restored) = copy_of(&phone);
    ok(&mika, &["post", "family", "hello"]);
    until("it reads", || texts(&restored, "family") == ["hello"]);
    let oma = member(&restored, "oma");
    until("its guest reads", || texts(&oma, "family") == ["hello"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_thief_does_not_come_back_with_the_person_who_was_robbed() {
    let (mika, _mika) = owner();
    let ken = member(&mika, "ken");
    let _ken = up(&ken);
    let (phone, _phone) = phone_of(&ken, "--full");
    let (copy, _copy) = copy_of(&phone);
    until("the copy acts as Ken", || {
        count(&devices(&ken)["devices"]) == 3
    });

    ok(&ken, &["device", "remove", "phone", "--yes"]);
    let checklist = devices(&ken)["checklist"].take();
    assert_eq!(checklist["lines"][0]["cure"]["what"], "ask_admin");
    assert_eq!(count(&checklist["unpaired"]), 1);
    ok(&mika, &["topic", "remove", "family", "ken", "--yes"]);
    accept(&ken, &ticket(&mika, &["--once"]), &[]).check(0, &[]);
    ok(&mika, &["post", "family", "safe again"]);
    until("Ken reads", || texts(&ken, "family") == ["safe again"]);

    give_all_clear(&ken);
    until("the line is ticked", || {
        devices(&ken)["checklist"]["lines"][0]["cure"]["what"] == "shut_out"
    });
    assert_eq!(count(&members(&mika)["members"][1]["devices"]), 1);
    for (what, stolen) in [("the phone is out", &phone), ("its copy is out", &copy)] {
        until(what, || standing(stolen) == "out");
        assert_eq!(texts(stolen, "family"), [""; 0]);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_five_words_replace_a_stolen_key() {
    let (mika, _mika) = owner();
    let ken = member(&mika, "ken");
    let node = up(&ken);
    let (phone, _phone) = phone_of(&ken, "--full");
    drop(node);

    let removed = ok(&ken, &["device", "remove", "phone", "--yes"]).out;
    let _ken = up(&ken);
    let line = || devices(&ken)["checklist"]["lines"][0].take();
    let words = line()["replacement"]["words"].take();
    let words = words.as_str().expect("five words");
    assert!(removed.contains(&format!("and say: {words}")), "{removed}");
    let status = || ok(&mika, &["status"]).out;
    until("Mika is told", || status().contains("ken lost a device"));
    assert!(!status().contains(words));
    let invites = ok(&mika, &["topic", "invites", "family", "--all"]).out;
    assert!(!invites.contains(words));

    let confirm = |words| ["topic", "confirm", "family", "ken", words];
    let wrong = confirm("able acorn actor adobe agent");
    let refused = says(&mika, &wrong);
    assert!(refused.err.contains("nothing was changed") && !refused.err.contains(words));
    let typed = words.to_uppercase();
    ok(&mika, &confirm(&typed));
    assert!(!status().contains("lost a device"));
    give_all_clear(&ken);
    until("the line is ticked", || {
        line()["cure"]["what"] == "shut_out"
    });
    ok(&mika, &["post", "family", "safe again"]);
    until("Ken reads", || texts(&ken, "family") == ["safe again"]);
    assert_eq!(texts(&phone, "family"), [""; 0]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_phone_that_is_newer_than_the_backup_stops_serving_the_lost_laptop() {
    let (mika, _mika) = owner();
    let laptop = member(&mika, "ken");
    let _laptop = up(&laptop);
    with_backup(&laptop, &["backup"], &laptop);
    let (phone, _phone) = phone_of(&laptop, "--full");

    let restored = Home::new();
    with_backup(&restored, &["restore", "--lost", "all"], &laptop);
    let _restored = up(&restored);
    until("the phone has heard", || {
        count(&devices(&phone)["checklist"]["removed"]) == 1
    });
    assert_eq!(devices(&phone)["is_closed"], true);
    create(&phone, "diary");
    ok(&mika, &["post", "family", "after"]);
    for home in [&phone, &restored] {
        until("it reads", || texts(home, "family") == ["after"]);
    }

    let diary = json_of(&phone, &["topic", "members", "diary"]);
    assert_eq!(count(&diary["members"][0]["devices"]), 1);
    assert_eq!(topics(&laptop), ["family private"]);
    assert_eq!(texts(&laptop, "family"), [""; 0]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_removed_device_gets_no_request_through_a_public_topic() {
    let (mika, _mika) = owner();
    let eri = member(&mika, "eri");
    for home in [&mika, &eri] {
        ok(home, &["topic", "join", "lobby", "--public"]);
    }
    let _eri = up_near(&eri, &mika);
    let (phone, node) = phone_of(&eri, "--limited");
    drop(node);
    ok(&phone, &["topic", "join", "lobby", "--public"]);
    let _phone = up_near(&phone, &mika);
    ok(&eri, &["device", "remove", "phone", "--yes"]);
    until("Mika has heard", || {
        count(&members(&mika)["members"][1]["devices"]) == 1
    });

    ok(&mika, &["talk", "eri"]);
    let requests = |home| json_of(home, &["inbox"])["requests"].take();
    until("Eri is asked", || count(&requests(&eri)) == 1);
    ok(&mika, &["post", "lobby", "later"]);
    until("the thief reads the lobby", || {
        texts(&phone, "lobby") == ["later"]
    });
    assert_eq!(requests(&phone), json!([]));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_script_removes_a_server_without_giving_up_the_topic() {
    let (mika, _mika) = owner();
    let ken = member(&mika, "ken");
    let _ken = up(&ken);
    ticket(&mika, &[]);
    let (_phone, node) = phone_of(&mika, "--limited");
    until("the phone has said what it holds", || {
        devices(&mika)["devices"][1]["has_no_owner_keys"] == true
    });
    drop(node);

    ok(&mika, &["device", "remove", "phone", "--yes"]);
    let list = || ok(&mika, &["device", "list"]).out;
    give_all_clear(&mika);
    until("an invite is still open", || {
        list().contains("[ ] #family: the thief may have read invites")
    });
    ok(&mika, &["topic", "invites", "revoke", "family", "all"]);
    until("Ken has heard", || {
        list().contains("[x] #family: shut out; ken has heard")
    });
    ok(
        &mika,
        &["device", "remove", "phone", "--yes", "--owner-keys"],
    );
    assert!(list().contains("[ ] #family"), "{}", list());
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_leaving_warns_of_an_invite_that_waits_there() {
    let (mika, _mika) = owner();
    let _baba = member(&mika, "baba");
    let from = ["topic", "create", "family2", "--from", "family"];
    ok(&mika, &from);
    let left = ok(&mika, &["topic", "leave", "family", "--yes"]);
    assert!(
        left.err.contains("baba lacks the invite to #family2"),
        "{left:?}"
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_family_moves_after_the_theft_of_the_owners_laptop() {
    let (laptop, _thief) = owner();
    let ken = member(&laptop, "ken");
    let _ken = up(&ken);
    ok(&laptop, &["post", "family", "before"]);
    until("Ken reads", || texts(&ken, "family") == ["before"]);
    with_backup(&laptop, &["backup"], &laptop);
    let mika = Home::new();
    with_backup(&mika, &["restore", "--lost", "all"], &laptop);
    let _mika = up(&mika);
    let remade = ok(&mika, &["topic", "recreate", "family"]).out;
    let invite = remade.lines().find(|line| line.starts_with("kukuri1"));
    let (_, words) = remade.split_once("safety words: ").expect("words");
    let words = words.lines().next().expect("a line");

    until("Ken is warned", || {
        ok(&ken, &["status"]).out.contains("mika has recreated it")
    });
    let post = ["post", "family", "after"];
    says(&ken, &post).check(9, &["nothing was written"]);
    accept(&ken, invite.expect("an invite"), &[]).check(0, &[]);
    says(&ken, &["topic", "move", "family"]).check(2, &[words, "--yes"]);
    ok(&ken, &["topic", "move", "family", "--yes"]);
    ok(&ken, &post);
    for home in [&ken, &mika] {
        until("it has the earlier posts and the new one", || {
            let texts = texts(home, "family");
            ["before", "after"]
                .iter()
                .all(|it| texts.iter().any(|text| text == it))
        });
    }
    assert!(!texts(&laptop, "family").contains(&"after".to_owned()));
    assert_eq!(topics(&ken), ["family private"]);
    let left = ok(&ken, &["topic", "list", "--left"]).out;
    assert!(left.contains("#family-old  (recreated;"), "{left}");
    says(&ken, &["topic", "erase", "family-old"]).check(2, &["loses its earlier messages"]);

    ok(&ken, &["topic", "move", "family", "--undo"]);
    assert!(!texts(&ken, "family").contains(&"after".to_owned()));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_one_command_begins_a_talk_anew_that_is_newer_than_the_backup() {
    let (oma, _oma) = owner();
    let laptop = member(&oma, "ken");
    let node = up(&laptop);
    with_backup(&laptop, &["backup"], &laptop);
    let is_asked = |home: &Home| count(&json_of(home, &["inbox"])["requests"]) == 1;
    ok(&oma, &["talk", "ken"]);
    until("the laptop is asked", || is_asked(&laptop));
    ok(&laptop, &["talk", "mika"]);
    drop(node);

    let ken = Home::new();
    with_backup(&ken, &["restore", "--lost", "all"], &laptop);
    let _ken = up(&ken);
    until("her talk waits for him", || {
        ok(&oma, &["topic", "list"])
            .out
            .contains("waits for ken's new device")
    });
    let read = ok(&oma, &["read", "@ken"]);
    assert!(read.err.contains("ken has removed the device"), "{read:?}");
    until("he finds her old request", || is_asked(&ken));
    let asked = says(&ken, &["talk", "mika"]);
    asked.check(0, &["begins a new direct message"]);
    assert!(asked.out.contains("leaves by itself"), "{asked:?}");

    // The thief reads #family until she has confirmed his new key.
    until("she is told", || {
        ok(&oma, &["status"]).out.contains("ken lost a device")
    });
    let lines = devices(&ken)["checklist"]["lines"].take();
    let mut lines = lines.as_array().expect("a list").iter();
    let line = lines
        .find(|line| line["topic"] == "family")
        .expect("a line");
    let words = line["replacement"]["words"].as_str().expect("five words");
    ok(&oma, &["topic", "confirm", "family", "ken", words]);
    give_all_clear(&ken);
    until("she is asked", || is_asked(&oma));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_move_forwards_messages_only_with_its_flag() {
    let (mika, _mika) = owner();
    let [ken, jun, _baba] = ["ken", "jun", "baba"].map(|name| member(&mika, name));
    for (home, name) in [(&ken, "ken"), (&jun, "jun")] {
        for n in [1, 2] {
            ok(home, &["post", "family", &format!("{name} {n}")]);
        }
    }
    let remade = ok(&mika, &["topic", "recreate", "family"]).out;
    let move_over = |home, name: &str, flags: &[&str]| {
        let (_, theirs) = remade.split_once(&format!("for {name}")).expect("named");
        let invite = theirs.lines().find(|line| line.starts_with("kukuri1"));
        accept(home, invite.expect("an invite"), &[]).check(0, &[]);
        ok(
            home,
            &[&["topic", "move", "family", "--yes"], flags].concat(),
        )
    };
    move_over(&jun, "jun", &[]).check(0, &["jun 1", "baba", "kukuri forward family ID"]);
    move_over(&ken, "ken", &["--forward"]);
    let new_texts = || {
        let page = json_of(&mika, &["read", "family"]);
        let posts = page["posts"].as_array().expect("a list").iter().rev();
        let new = posts.filter(|post| post.get("earlier_topic_id").is_none());
        Vec::from_iter(new.map(|post| post["text"].clone()))
    };
    until("Mika has Ken's two", || new_texts() == ["ken 1", "ken 2"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_after_a_theft_a_public_topic_carries_a_request_only_with_its_flag() {
    let [laptop, eri] = ["mika", "eri"].map(named);
    for home in [&laptop, &eri] {
        ok(home, &["topic", "join", "lobby"]);
    }
    // A backup names its devices by its private topics.
    ok(&laptop, &["topic", "create", "family"]);
    with_backup(&laptop, &["backup"], &laptop);
    let mika = Home::new();
    with_backup(&mika, &["restore", "--lost", "all"], &laptop);
    let _eri = up(&eri);
    let _mika = up_near(&mika, &eri);
    ok(&eri, &["post", "lobby", "hello"]);
    until("Mika knows her", || {
        ok(&mika, &["read", "lobby"]).out.contains("eri")
    });

    let create = ["topic", "create", "club", "--from", "lobby"];
    for args in [&["talk", "eri", "--yes"][..], &create] {
        let refused = says(&mika, args);
        assert!(
            refused.code != Some(0) && refused.err.contains("--through-public"),
            "{refused:?}"
        );
        ok(&mika, &[args, &["--through-public"]].concat());
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_checklist_names_a_thiefs_profile_and_waits_for_every_device() {
    let (mika, _mika) = owner();
    let laptop = member(&mika, "hana");
    let _laptop = up(&laptop);
    let _baba = member(&mika, "baba");
    ok(&mika, &["topic", "admin", "add", "family", "hana"]);
    let (hana, _hana) = phone_of(&laptop, "--full");
    ok(&laptop, &["device", "rename", "laptop"]);
    let oma = member(&laptop, "oma");
    let _oma = up(&oma);
    let list = || ok(&hana, &["device", "list"]).out;
    until("her phone knows the laptop, and has its key", || {
        list().contains("laptop") && members(&hana)["access"] == "admin"
    });

    ok(&hana, &["device", "remove", "laptop", "--yes"]);
    let line = || devices(&hana)["checklist"]["lines"][0].take();
    let words = line()["replacement"]["words"].take();
    until("Mika is told", || {
        ok(&mika, &["status"]).out.contains("hana lost a device")
    });
    let words = words.as_str().expect("five words");
    ok(&mika, &["topic", "confirm", "family", "hana", words]);
    until("the line names the thief's profile", || {
        let list = list();
        let is_named = |it: &str| it.contains("oma (") && it.contains("invited by hana");
        list.contains("[ ] #family: check who came in") && list.lines().any(is_named)
    });
    says(&hana, &["device", "list", "--end-line", "family"]).check(9, &["no line"]);

    ok(&mika, &["topic", "remove", "family", "oma", "--yes"]);
    until("the profile is gone", || !list().contains("oma ("));
    give_all_clear(&hana);
    until("the line waits for Baba", || {
        list().contains("[~] #family: the removed device is blocked by mika, but baba has not heard of the removal yet")
    });
    let ended = ok(&hana, &["device", "list", "--end-line", "family"]).out;
    assert!(ended.contains("#family: ended by you"), "{ended}");
    assert_eq!(count(&line()["unheard"]), 1);
    assert_eq!(line()["is_ended"], true);
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_warned_member_is_asked_once_to_join_and_move() {
    use crate::terminal::Terminal;

    let (mika, _mika) = owner();
    let ken = member(&mika, "ken");
    let _ken = up(&ken);
    let remade = ok(&mika, &["topic", "recreate", "family"]).out;
    let invite = remade.lines().find(|line| line.starts_with("kukuri1"));
    until("Ken is warned", || {
        ok(&ken, &["status"]).out.contains("mika has recreated it")
    });
    let file = ken.beside("invite");
    std::fs::write(&file, invite.expect("an invite")).expect("written");
    let file = file.display().to_string();
    let mut terminal = Terminal::start(&mut ken.kukuri(&["topic", "accept", &file]));
    terminal.wait_for("Join and move? [y/N] ");
    terminal.press("y\r");
    assert_eq!(terminal.end(), Some(0));
    until("Ken has moved", || topics(&ken) == ["family private"]);
    ok(&ken, &["post", "family", "after"]);
}

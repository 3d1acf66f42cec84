//! A private topic of three people, each with a process of their own and without a terminal.

use std::{path::Path, time::UNIX_EPOCH};

use serde_json::{Value, json};

use crate::{
    family::{named, texts},
    program::{Home, Running, Said, json_of, run, says, says_sealing, until, up, write_private},
};

/// Somebody with a node that stays up.
struct Person {
    home: Home,
    _node: Running,
}

impl Person {
    fn up(home: Home) -> Self {
        let node = up(&home);
        Self { home, _node: node }
    }

    /// Ends the node.
    fn down(self) -> Home {
        self.home
    }

    fn says(&self, args: &[&str]) -> Said {
        says(&self.home, args)
    }

    #[track_caller]
    fn json(&self, args: &[&str]) -> Value {
        json_of(&self.home, args)
    }

    fn texts(&self) -> Vec<String> {
        texts(&self.home, "family")
    }
}

/// Names and roles, sorted by name: people who join within one second are listed in any order.
fn names(members: &Value) -> Vec<(&str, &str)> {
    fn name(member: &Value) -> Option<(&str, &str)> {
        Some((member["author"]["name"].as_str()?, member["role"].as_str()?))
    }
    let members = members["members"].as_array().expect("members");
    let mut names = Vec::from_iter(members.iter().filter_map(name));
    names.sort_unstable();
    names
}

fn path(path: &Path) -> &str {
    path.to_str().expect("a plain path")
}

#[test]
fn three_people_share_a_private_topic_until_one_is_removed() {
    let mika = named("mika");
    let created = run(&mut mika.kukuri(&["topic", "create", "family"]), "");
    created.check(0, &[]);
    assert!(created.out.contains("you own it"), "{created:?}");
    let mika = Person::up(mika);

    // Standard output has the ticket alone.
    let invited = mika.says(&["topic", "invite", "family"]);
    invited.check(0, &["should see the same safety words"]);
    let ticket = invited.out.trim();
    assert!(ticket.starts_with("kukuri1") && !ticket.contains(char::is_whitespace));
    let ken = named("ken");
    let joined = run(
        &mut ken.kukuri(&["topic", "accept", "--yes", "-"]),
        &invited.out,
    );
    joined.check(0, &[]);
    let ken = Person::up(ken);

    let made = mika.json(&["topic", "invite", "family", "--once", "--expires", "2h"]);
    for field in ["ticket", "id", "once", "expires_at", "words"] {
        assert!(!made[field].is_null(), "{field}: {made}");
    }
    let words = made["words"].as_str().expect("a text");
    assert_eq!(words.split(' ').count(), 5);
    let aoi = named("aoi");
    let file = aoi.beside("family.ticket");
    write_private(&file, made["ticket"].as_str().expect("a text"));
    let accept = ["topic", "accept", path(&file), "--yes"];
    run(&mut aoi.kukuri(&accept), "").check(0, &[]);
    let aoi = Person::up(aoi);

    let all = [&mika, &ken, &aoi];
    until("all are connected", || {
        let status = |person: &&Person| person.json(&["topic", "show", "family"]);
        let neighbours = |view: Value| view["neighbours"].as_u64();
        all.iter()
            .all(|person| neighbours(status(person)) >= Some(1))
    });
    for (person, text) in all.iter().zip(["from mika", "from ken", "from aoi"]) {
        person.says(&["post", "family", text]).check(0, &[]);
    }
    until("all have all posts", || {
        all.iter().all(|person| person.texts().len() == 3)
    });
    until("everybody is known by name", || {
        let members = aoi.json(&["topic", "members", "family"]);
        names(&members) == [("aoi", "member"), ("ken", "member"), ("mika", "owner")]
    });
    let device = &aoi.json(&["topic", "members", "family"])["members"][0]["devices"][0];
    for field in ["peer_id", "since", "last_seen"] {
        assert!(!device[field].is_null(), "{field}: {device}");
    }

    // Who owns a topic that others use is told what to prepare for; nobody else is.
    let advised = mika.says(&["topic", "members", "family"]);
    advised.check(
        0,
        &["--output owner.key", "kukuri backup", "Name a second admin"],
    );
    assert_eq!(ken.says(&["topic", "members", "family"]).err, "");

    // Without the owner key nobody names an admin, and the file brings it back.
    let file = mika.home.beside("owner.key");
    let owner = |place: &str| {
        says_sealing(
            &mika.home,
            &["topic", "owner", "family", place, path(&file)],
        )
    };
    owner("--output").check(0, &[]);
    let add = ["topic", "admin", "add", "family", "aoi"];
    mika.says(&add)
        .check(9, &["needs the topic's owner key", "--from FILE"]);
    owner("--from").check(0, &[]);
    mika.says(&add).check(0, &[]);
    until("aoi is an admin", || {
        let members = ken.json(&["topic", "members", "family"]);
        names(&members).contains(&("aoi", "admin"))
    });

    ken.says(&["kv", "put", "family", "door", "open"])
        .check(0, &[]);

    // Who may not, is told so; nobody is asked where nobody can answer.
    let refused = ken.says(&["topic", "remove", "family", "mika", "--yes"]);
    refused.check(9, &["only an admin can do this"]);
    let unsure = mika.says(&["topic", "remove", "family", "ken"]);
    unsure.check(2, &["add --yes"]);
    let removed = mika.says(&["topic", "remove", "family", "ken", "--yes"]);
    removed.check(0, &[]);
    until("ken knows", || {
        ken.json(&["topic", "show", "family"])["standing"] == "out"
    });
    ken.says(&["post", "family", "still here?"])
        .check(9, &["you are not a member", "ask an admin"]);
    let removal = ["were removed from a private topic", "ask an admin"];
    ken.says(&["sync", "family"]).check(5, &removal);
    ken.says(&["kv", "get", "family", "door", "--fresh"])
        .check(5, &removal);
    until("the others go on", || {
        aoi.json(&["topic", "show", "family"])["neighbours"] == 1
    });
    mika.says(&["post", "family", "about ken"]).check(0, &[]);
    until("aoi has it", || aoi.texts().len() == 4);
    assert_eq!(ken.texts().len(), 3);

    let log = aoi.json(&["topic", "log", "family"]);
    let log = log["log"].as_array().expect("a log");
    let removal = log.iter().find(|entry| entry["what"] == "removed");
    let removal = removal.expect("it stands in the log");
    let by = &removal["by"]["name"];
    let whom = &removal["member"]["name"];
    assert_eq!((by, whom), (&json!("mika"), &json!("ken")));
    let told = aoi.says(&["topic", "log", "family"]);
    // Any device with her key may have signed it.
    assert_eq!(removal["device"], Value::Null);
    for line in ["mika removed ken", "the owner key made you an admin\n"] {
        assert!(told.out.contains(line), "{}", told.out);
    }
    assert_eq!(
        aoi.json(&["topic", "invites", "family"]),
        json!({ "invites": [] })
    );

    // Without a node, too, Ken learns why nothing comes.
    let ken = ken.down();
    let status = says(&ken, &["status", "--json"]).out;
    assert!(status.contains(r#""standing":"out""#), "{status}");
    let mut watch = Running::start(&mut ken.kukuri(&["kv", "watch", "family", "--current"]));
    watch.wait_for("open");
    let warned = watch.stop().err;
    assert!(
        warned.contains("gets no more changes: you are not a member"),
        "{warned}"
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_owners_file_alone_brings_a_topic_to_a_clean_machine() {
    let mika = Person::up(named("mika"));
    mika.says(&["topic", "create", "family"]).check(0, &[]);
    let ticket = mika.says(&["topic", "invite", "family"]).out;
    let ken = Person::up(named("ken"));
    run(
        &mut ken.home.kukuri(&["topic", "accept", "--yes", "-"]),
        &ticket,
    )
    .check(0, &[]);
    ken.says(&["post", "family", "hello"]).check(0, &[]);
    let new = named("mika again");
    let wrong = ["topic", "owner", "other", "--from"];
    let file = new.beside("owner.key");
    says_sealing(
        &mika.home,
        &["topic", "owner", "family", "--output", path(&file)],
    )
    .check(0, &[]);
    drop(mika);

    let empty = new.beside("empty.key");
    write_private(&empty, "");
    says(&new, &[&wrong[..], &[path(&empty)]].concat()).check(9, &["this is not an owner key"]);
    says_sealing(&new, &[&wrong[..], &[path(&file)]].concat()).check(8, &["other"]);
    says_sealing(&new, &["topic", "owner", "family", "--from", path(&file)]).check(0, &[]);
    let new = Person::up(new);
    until("she has the posts and the members", || {
        let members = new.json(&["topic", "members", "family"]);
        let all = [
            ("ken", "member"),
            ("mika", "owner"),
            ("mika again", "owner"),
        ];
        names(&members) == all && new.texts() == ["hello"]
    });
    new.says(&["topic", "remove", "family", "mika", "--yes"])
        .check(0, &[]);
    until("ken sees what happened", || {
        let log = ken.says(&["topic", "log", "family"]).out;
        log.contains("mika again joined by the owner key")
            && log.contains("the owner key removed mika")
    });
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_revoked_ticket_lets_nobody_in() {
    let mika = Person::up(named("mika"));
    mika.says(&["topic", "create", "family"]).check(0, &[]);
    assert!(
        mika.says(&["topic", "list"])
            .out
            .contains("#family (private)")
    );
    let invited = mika.says(&["topic", "invite", "family", "--qr"]);
    invited.check(0, &["▀"]);
    let open = mika.json(&["topic", "invites", "family"]);
    let id = &open["invites"][0]["id"].as_str().expect("an id")[..8];
    let revoke = ["topic", "invites", "revoke", "family", id];
    assert_eq!(mika.json(&revoke), json!({ "closed": 1, "heard": null }));
    mika.says(&revoke).check(8, &["there is no invite"]);
    let ken = named("ken");
    run(
        &mut ken.kukuri(&["topic", "accept", "--yes", "-"]),
        &invited.out,
    )
    .check(9, &["the invite was revoked"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_ticket_for_one_lets_no_second_person_in() {
    let mika = Person::up(named("mika"));
    mika.says(&["topic", "create", "family"]).check(0, &[]);
    let ticket = mika.says(&["topic", "invite", "family", "--once"]).out;
    let accept = || {
        run(
            &mut Home::new().kukuri(&["topic", "accept", "--yes", "-"]),
            &ticket,
        )
    };
    accept().check(0, &[]);
    accept().check(
        9,
        &["the invite was for one person, and has already been used"],
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_others_hear_of_somebody_who_leaves_without_a_node() {
    let mika = named("mika");
    let create = ["topic", "create", "family"];
    run(&mut mika.kukuri(&create), "").check(0, &[]);
    let mika = Person::up(mika);
    let invited = mika.says(&["topic", "invite", "family"]);
    let ken = named("ken");
    let accept = ["topic", "accept", "--yes", "-"];
    run(&mut ken.kukuri(&accept), &invited.out).check(0, &[]);
    let members = || {
        let members = &mika.json(&["topic", "members", "family"])["members"];
        members.as_array().map_or(0, Vec::len)
    };
    until("ken is in", || members() == 2);

    let leave = ["topic", "leave", "family"];
    assert_eq!(
        json_of(&ken, &leave),
        json!({ "left": true, "heard": true })
    );
    until("mika knows that he left", || members() == 1);
    run(&mut ken.kukuri(&leave), "").check(8, &["family"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_ticket_is_never_an_argument_and_says_what_is_wrong_with_it() {
    let home = Home::new();
    let accept = |args: &[&str], input: &str| {
        let args = [&["topic", "accept"], args].concat();
        run(&mut home.kukuri(&args), input)
    };
    accept(&["kukuri1abcdef", "--yes"], "").check(2, &["a pairing code on the command line"]);
    accept(&["--yes", "-"], "").check(2, &["there is no invite"]);
    accept(&["--yes", "-"], "hello").check(9, &["an invite begins with"]);
    accept(&["--yes", "-"], "kukuri1abcdef").check(9, &["damaged or incomplete"]);
    accept(&["--yes", "no-such-file"], "").check(2, &["no-such-file"]);
    let created = run(&mut home.kukuri(&["topic", "create", "lobby"]), "");
    assert!(created.out.contains("is a private topic"), "{created:#?}");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_post_that_arrives_after_the_removal_of_its_author_is_marked() {
    let mika = Person::up(named("mika"));
    mika.says(&["topic", "create", "family"]).check(0, &[]);
    until_the_next_second();
    let ticket = mika.says(&["topic", "invite", "family", "--many"]).out;
    let [ken, aoi] = ["ken", "aoi"].map(|name| {
        let person = Person::up(named(name));
        let accept = ["topic", "accept", "--yes", "-"];
        run(&mut person.home.kukuri(&accept), &ticket).check(0, &[]);
        person
    });
    until("ken has met both", || {
        ken.json(&["topic", "show", "family"])["neighbours"] == 2
    });
    ken.says(&["post", "family", "in time"]).check(0, &[]);
    until("mika has the post, and knows ken", || {
        let members = mika.json(&["topic", "members", "family"]);
        mika.texts().len() == 1 && names(&members).len() == 3
    });
    let address = mika.json(&["status"])["listen"][0].take();
    let mika = mika.down();
    ken.says(&["post", "family", "too late"]).check(0, &[]);
    until("aoi has both posts", || aoi.texts().len() == 2);
    ken.down();
    let aoi = aoi.down();

    // Aoi knows only this address.
    let bind = format!("network.bind={}", address.as_str().expect("an address"));
    let mut node = Running::start(&mut mika.kukuri(&["--set", &bind, "up"]));
    node.wait_for("Ctrl-C");
    let mika = Person {
        home: mika,
        _node: node,
    };
    mika.says(&["topic", "remove", "family", "ken", "--yes"])
        .check(0, &[]);
    until_the_next_second();
    let _aoi = Person::up(aoi);
    until("aoi brings the second post", || mika.texts().len() == 2);
    let with_node = mika.says(&["read", "family"]).out;
    for shown in [with_node, says(&mika.down(), &["read", "family"]).out] {
        let (above, below) = shown.split_once("too late").expect("it is shown");
        let has_mark = |part: &str| part.contains("arrived after the removal");
        assert!(!has_mark(above) && has_mark(below), "{shown}");
    }
}

/// Statements have only whole seconds.
fn until_the_next_second() {
    let second = || UNIX_EPOCH.elapsed().expect("after 1970").as_secs();
    let begun = second();
    until("the next second", || second() > begun);
}

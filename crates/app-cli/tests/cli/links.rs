//! Links to public topics: printing one, and joining by one.

use crate::{
    family::{Node, create, named, ok, topics},
    program::{Home, json_of, says},
};

const USAGE: i32 = 2;
const REFUSED: i32 = 9;

fn link_to(name: &str, args: &[&str]) -> String {
    let home = named("aoi");
    ok(&home, &["topic", "join", name]);
    ok(&home, &["post", name, "a heron", "--wait", "0"]);
    let said = ok(&home, &[&["topic", "link", name][..], args].concat());
    said.out.trim().to_owned()
}

fn join(home: &Home, link: &str) -> crate::program::Said {
    says(home, &["topic", "join", link])
}

#[test]
fn a_link_joins_its_topic_and_a_damaged_one_joins_nothing() {
    let link = link_to("Wild birds", &["--post", "last", "--qr"]);
    assert!(link.starts_with("kukuri:topic/wild%20birds/"), "{link}");
    assert!(link.contains("/note1"), "{link}");
    for node in [Node::PerCommand, Node::Running] {
        let home = named("ben");
        let _node = node.start(&home);
        for damaged in ["kukuri:birds", &link[..70], &link.replace("wild", "mild")] {
            join(&home, damaged).check(USAGE, &["not a whole link"]);
        }
        assert_eq!(topics(&home), [""; 0]);
        for form in [link.clone(), link.to_uppercase()] {
            join(&home, &form).check(0, &[]);
        }
        assert_eq!(topics(&home), ["wild birds public"]);
        let own = json_of(&home, &["topic", "link", "wild birds"]);
        assert!(link.starts_with(own["link"].as_str().expect("a link")));
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_private_topic_has_no_link_and_its_name_is_protected() {
    let link = link_to("family", &[]);
    let home = named("mika");
    create(&home, "family");
    says(&home, &["topic", "link", "family"]).check(REFUSED, &["topic invite family"]);
    join(&home, &link).check(REFUSED, &["is a private one", "--public"]);
    ok(&home, &["topic", "leave", "family"]);
    join(&home, &link).check(REFUSED, &["had a private topic", "--public"]);
    assert_eq!(topics(&home), [""; 0]);
    ok(&home, &["topic", "join", &link, "--public"]);
    join(&home, &link).check(0, &[]);
    assert_eq!(topics(&home), ["family public"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_link_chooses_its_founder_only_when_told_to() {
    let aoi = named("aoi");
    let ben = named("ben");
    ok(&aoi, &["topic", "join", "birds"]);
    let link = |home: &Home| json_of(home, &["topic", "link", "birds"])["link"].clone();
    let plain = link(&aoi);
    ok(&aoi, &["topic", "founder", "birds", "--me", "--yes"]);
    let founded = link(&aoi);
    let text = founded.as_str().expect("a link");
    assert!(text.starts_with("kukuri:topic/birds/npub1"), "{text}");

    join(&ben, text).check(0, &["founder is not followed", "add --yes"]);
    says(&ben, &["topic", "join", text, "--json"]).check(0, &["add --yes"]);
    assert_eq!(link(&ben), plain);
    says(&ben, &["topic", "join", text, "--yes"]).check(0, &["the founder of #birds is"]);
    ok(&ben, &["topic", "join", plain.as_str().expect("a link")]);
    assert_eq!(link(&ben), founded);
}

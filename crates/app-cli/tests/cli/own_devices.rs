//! After a theft, the checklist covers the victim's own devices and browsers. Mika owns #family, and Hana is robbed.

use crate::{
    family::{member, ok, owner, pair_with, standing, texts, up_near, with_backup},
    losses::{device_of, give_all_clear},
    program::{Home, Running, json_of, run, until, up},
    web::{Browser, serve},
};

const TICK: &str = "[x] #family: shut out";
const WAITS: &str = "[~] #family: waiting for your other devices";

fn laptop_of_hana(mika: &Home) -> (Home, Running) {
    let laptop = member(mika, "hana");
    let node = up(&laptop);
    ok(&laptop, &["device", "rename", "laptop"]);
    ok(mika, &["topic", "admin", "add", "family", "hana"]);
    ok(mika, &["topic", "invites", "revoke", "family", "all"]);
    (laptop, node)
}

/// Pairs a full device, and waits until it has the member key and knows the laptop. It is given Mika's address,
/// because these nodes have no DHT in which to look her up.
fn computer(laptop: &Home, mika: &Home, name: &str) -> (Home, Running) {
    let (home, node) = device_of(laptop, name, "--full");
    drop(node);
    let node = up_near(&home, mika);
    wait_for_list(&home, "laptop");
    until("it has the member key", || {
        json_of(&home, &["topic", "members", "family"])["access"] == "admin"
    });
    (home, node)
}

fn list(home: &Home) -> String {
    ok(home, &["device", "list"]).out
}

fn wait_for_list(home: &Home, part: &str) {
    until(part, || list(home).contains(part));
}

/// Mika confirms Hana's new key.
fn confirm(mika: &Home, hana: &Home) {
    until("Mika is told", || {
        ok(mika, &["status"]).out.contains("hana lost a device")
    });
    let list = json_of(hana, &["device", "list"]);
    let words = list["checklist"]["lines"][0]["replacement"]["words"].as_str();
    ok(
        mika,
        &[
            "topic",
            "confirm",
            "family",
            "hana",
            words.expect("five words"),
        ],
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_thief_who_swaps_the_names_of_two_devices_gets_no_tick() {
    let (mika, _mika) = owner();
    let (laptop, _laptop) = laptop_of_hana(&mika);
    let (_server, _node) = device_of(&laptop, "nas", "--limited");
    let (desktop, _desktop) = computer(&laptop, &mika, "desktop");
    ok(&laptop, &["device", "rename", "stolen"]);
    ok(&laptop, &["device", "rename", "laptop", "--device", "nas"]);
    ok(&laptop, &["device", "rename", "nas"]);
    let names = |home: &Home| {
        let devices = json_of(home, &["device", "list"])["devices"].take();
        let devices = devices.as_array().expect("a list").iter();
        std::collections::BTreeSet::from_iter(
            devices.map(|it| format!("{} {}", it["peer_id"], it["name"])),
        )
    };
    until("the desktop has the new names", || {
        names(&desktop) == names(&laptop)
    });

    ok(&desktop, &["device", "remove", "laptop", "--yes"]);
    give_all_clear(&desktop);
    wait_for_list(&desktop, WAITS);
    assert!(list(&desktop).contains("[ ] nas ("), "{}", list(&desktop));

    ok(&desktop, &["device", "remove", "nas", "--yes"]);
    confirm(&mika, &desktop);
    wait_for_list(&desktop, TICK);
    ok(&mika, &["post", "family", "safe again"]);
    until("Hana reads", || texts(&desktop, "family") == ["safe again"]);
    assert_eq!(texts(&laptop, "family"), [""; 0]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_tick_waits_for_a_computer_that_was_off_and_browsers_are_signed_out() {
    let (mika, _mika) = owner();
    let (laptop, _laptop) = laptop_of_hana(&mika);
    let (office, node) = computer(&laptop, &mika, "office");
    drop(node);
    let node = serve(&office);
    let mut at_office = Browser::signed_in(&office, "thief");
    assert!(at_office.is_let_in());
    drop(node);
    let (desktop, node) = computer(&laptop, &mika, "desktop");
    drop(node);
    let _desktop = serve(&desktop);
    let mut at_desktop = Browser::signed_in(&desktop, "thief");
    assert!(at_desktop.is_let_in());

    let removed = ok(&desktop, &["device", "remove", "laptop", "--yes"]);
    assert!(removed.out.contains("kukuri web add"), "{removed:?}");
    assert!(!at_desktop.is_let_in());
    confirm(&mika, &desktop);
    give_all_clear(&desktop);
    wait_for_list(&desktop, WAITS);
    assert!(
        list(&desktop).contains("[ ] office ("),
        "{}",
        list(&desktop)
    );

    pair_with(&desktop, &office, &["--full"]);
    let _office = serve(&office);
    // In the office's browser, the thief may have read an invite that Mika's device keeps.
    wait_for_list(&desktop, "invites that another device keeps");
    until("Mika's revocation ticks the line", || {
        ok(&mika, &["topic", "invites", "revoke", "family", "all"]);
        list(&desktop).contains(TICK)
    });
    at_office.follow(&office);
    assert!(!at_office.is_let_in());
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_code_of_a_computer_that_has_not_heard_is_refused_and_the_other_way_works() {
    let (mika, _mika) = owner();
    let (laptop, node) = laptop_of_hana(&mika);
    with_backup(&laptop, &["backup"], &laptop);
    let (office, office_node) = computer(&laptop, &mika, "office");
    let lost = json_of(&laptop, &["status"])["peer_id"].take();
    drop(node);
    let hana = Home::new();
    with_backup(
        &hana,
        &["restore", "--lost", lost.as_str().expect("an id")],
        &laptop,
    );

    let mut adding = Running::start(&mut office.kukuri(&["device", "add", "--full"]));
    let code = adding.wait_for("kukuridevice1");
    run(&mut hana.kukuri(&["device", "accept", "-"]), &code).check(9, &["the other way round"]);
    assert_ne!(adding.end().code, Some(0));
    assert!(!list(&office).contains("Checklist"), "{}", list(&office));

    drop(office_node);
    let _hana = up(&hana);
    pair_with(&hana, &office, &["--full"]);
    let _office = up_near(&office, &mika);
    confirm(&mika, &hana);
    give_all_clear(&hana);
    wait_for_list(&hana, TICK);
    until("the office is in", || standing(&office) == "in");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_computer_with_an_earlier_tick_names_the_one_that_has_the_checklist() {
    let (mika, _mika) = owner();
    let (laptop, _laptop) = laptop_of_hana(&mika);
    drop(device_of(&laptop, "dead", "--limited"));
    let (desktop, node) = computer(&laptop, &mika, "desktop");
    let (third, _third) = computer(&laptop, &mika, "third");
    ok(&desktop, &["device", "remove", "dead", "--wiped", "--yes"]);
    wait_for_list(&desktop, TICK);
    drop(node);

    ok(&third, &["device", "remove", "laptop", "--yes"]);
    confirm(&mika, &third);
    pair_with(&third, &desktop, &["--full"]);
    let _desktop = up_near(&desktop, &mika);
    give_all_clear(&third);
    wait_for_list(&third, TICK);
    wait_for_list(&desktop, "A theft was reported on third");
    assert!(
        !list(&desktop).contains("[x] #family"),
        "{}",
        list(&desktop)
    );
}

//! Scripts that keep no node running: `sync`, `kv get`, `--if-revision`, `kv import` and `kv delete`.

use serde_json::{Value, json};

use crate::{
    family::{Node, accept, create, named, near, ok, texts},
    program::{Home, Running, json_of, run, says, until, up},
};

const NETWORK: i32 = 5;

/// A server that stays up, and a machine without a node. Both are in #shed.
fn server_and_machine() -> (Home, Running, Home) {
    let server = named("server");
    let machine = named("machine");
    create(&server, "shed");
    let node = up(&server);
    accept(
        &machine,
        &ok(&server, &["topic", "invite", "shed"]).out,
        &[],
    )
    .check(0, &[]);
    (server, node, machine)
}

#[test]
fn sync_exchanges_in_both_directions_and_ends() {
    let (server, _server, machine) = server_and_machine();
    ok(&server, &["post", "shed", "from the server"]);
    ok(&machine, &["post", "shed", "from cron", "--wait", "0"]);
    let said = ok(&machine, &["sync"]);
    assert_eq!(
        (&*said.out, &*said.err),
        ("#shed: in sync with a member", "")
    );
    for home in [&server, &machine] {
        assert_eq!(texts(home, "shed").len(), 2);
    }

    let _machine = up(&machine);
    let synced = json_of(&machine, &["sync", "shed"]);
    assert_eq!(synced["met"], true);
    assert_eq!(synced["topics"][0]["complete"], true);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_without_a_member_sync_and_a_fresh_read_fail_and_a_write_goes_on() {
    for node in [Node::PerCommand, Node::Running] {
        let home = named("machine");
        ok(&home, &["topic", "join", "lobby"]);
        let _node = node.start(&home);
        let put = [
            "kv",
            "put",
            "lobby",
            "a",
            "1",
            "--if-revision",
            "none",
            "--wait",
            "1",
        ];
        says(&home, &put).check(0, &["what is stored here"]);

        let said = says(&home, &["sync", "--wait", "1", "--json"]);
        said.check(NETWORK, &["no member answered"]);
        let synced: Value = serde_json::from_str(&said.out).expect("one document");
        assert_eq!(synced["met"], false);
        let fresh = says(
            &home,
            &["kv", "get", "lobby", "a", "--fresh", "--wait", "1"],
        );
        fresh.check(NETWORK, &["no member answered"]);
        assert_eq!(fresh.out, "");
        says(&home, &["sync", "nowhere"]).check(8, &["nowhere"]);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_fresh_read_has_what_was_written_meanwhile() {
    let (server, _server, machine) = server_and_machine();
    let get = ["kv", "get", "shed", "motd", "--fresh"];
    ok(&server, &["kv", "put", "shed", "motd", "one"]);
    says(&machine, &get[..4]).check(8, &[]);
    assert_eq!(ok(&machine, &get).out, "one");

    ok(&server, &["kv", "put", "shed", "motd", "two"]);
    let shell = run(
        &mut machine.kukuri(&["shell", "shed"]),
        "get motd --fresh\nsync\n",
    );
    shell.check(0, &[]);
    assert_eq!(shell.out, "two\n#shed: in sync with a member");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_conditional_write_does_not_take_a_lock_that_a_member_holds() {
    let (server, _server, machine) = server_and_machine();
    ok(&server, &["kv", "put", "shed", "lock", "server"]);
    let take = [
        "kv",
        "put",
        "shed",
        "lock",
        "machine",
        "--if-revision",
        "none",
    ];
    says(&machine, &take).check(9, &["is at revision"]);

    ok(&server, &["kv", "delete", "shed", "lock"]);
    ok(&machine, &take);
    assert_eq!(ok(&server, &["kv", "get", "shed", "lock"]).out, "machine");
}

#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs faketime: cargo xtask test slow"]
fn slow_a_clock_that_is_days_off_is_named_until_it_is_set() {
    let (_server_home, _server, mut machine) = server_and_machine();
    machine.clock_shift = Some("+3d");
    // The remedy is the same whether or not the system vouches for its clock.
    let failed = says(&machine, &["sync", "shed"]);
    failed.check(NETWORK, &["clock", "network time"]);
    let dispute = |machine: &Home| json_of(machine, &["status"])["clock"]["dispute"].take();
    assert_eq!(dispute(&machine)["effect"], "refused");

    machine.clock_shift = None;
    assert_eq!(dispute(&machine), Value::Null);
    ok(&machine, &["sync", "shed"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_import_and_a_deletion_compare_with_what_a_member_has() {
    let (server, _server, laptop) = server_and_machine();
    let import = || {
        run(
            &mut laptop.kukuri(&["kv", "import", "shed"]),
            r#"{"port":"80"}"#,
        )
    };
    let get = |key| says(&server, &["kv", "get", "shed", key]);
    import().check(0, &[]);
    ok(&server, &["kv", "put", "shed", "port", "9001"]);
    let said = import();
    said.check(0, &[]);
    assert!(
        said.out
            .starts_with("1 written, 0 unchanged\nstored here · server (")
            && said.out.ends_with(") has it"),
        "{said:#?}"
    );
    assert_eq!(get("port").out, "80");

    ok(&server, &["kv", "put", "shed", "new", "1"]);
    ok(
        &laptop,
        &["kv", "delete", "shed", "new", "--require-receipt"],
    );
    get("new").check(8, &[]);
    ok(&server, &["kv", "put", "shed", "tmp/a", "1"]);
    let deleted = json_of(&laptop, &["kv", "delete", "shed", "--prefix", "tmp/"]);
    assert_eq!(
        (&deleted["deleted"], &deleted["confirmed"]),
        (&json!(1), &json!(true))
    );
    get("tmp/a").check(8, &[]);
    ok(&server, &["kv", "put", "shed", "typed", "1"]);
    run(&mut laptop.kukuri(&["shell", "shed"]), "delete typed\n").check(0, &[]);
    get("typed").check(8, &[]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_import_that_reached_nobody_says_so_and_its_repetition_delivers_it() {
    let (server, node, laptop) = server_and_machine();
    node.stop_cleanly();
    let import = |options: &[&str]| {
        let args = [&["kv", "import", "shed"], options].concat();
        run(&mut laptop.kukuri(&args), r#"{"port":"80"}"#)
    };
    let said = import(&["--wait", "1"]);
    said.check(0, &["no member answered"]);
    assert!(said.out.ends_with("no member has confirmed all of it yet"));
    import(&["--wait", "1", "--require-receipt"]).check(NETWORK, &["no member answered"]);
    let delete = [
        "kv",
        "delete",
        "shed",
        "a",
        "--wait",
        "1",
        "--require-receipt",
    ];
    says(&laptop, &delete).check(NETWORK, &["the members may have other values"]);
    let warning = "exist only on this device, as far as it knows: #shed (1)";
    says(&laptop, &["erase"]).check(2, &[warning]);

    let _node = up(&server);
    let peers = near(&server);
    let said = import(&["--require-receipt", "--json", "--set", &peers]);
    said.check(0, &[]);
    let form: Value = serde_json::from_str(&said.out).expect("one document");
    assert_eq!(
        (&form["unchanged"], &form["held_by"][0]["name"]),
        (&json!(1), &json!("server"))
    );
    assert_eq!(ok(&server, &["kv", "get", "shed", "port"]).out, "80");
    assert_eq!(
        json_of(&laptop, &["erase", "--yes"])["undelivered"],
        json!([])
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_read_without_a_node_says_how_old_the_last_sync_is() {
    let (server, _server, machine) = server_and_machine();
    ok(&server, &["kv", "put", "shed", "motd", "one"]);
    let get = ["kv", "get", "shed", "motd"];
    assert_eq!(ok(&server, &get).err, "");
    ok(&machine, &["sync"]);
    let said = ok(&machine, &get);
    said.check(0, &["the last sync of #shed was ", " s ago"]);
    assert_eq!(said.out, "one");
    says(&machine, &["kv", "get", "shed", "other"]).check(8, &["the last sync of #shed"]);
    assert_eq!(ok(&machine, &["kv", "export", "shed"]).err, "");

    ok(&machine, &["topic", "join", "lobby", "--public"]);
    ok(&machine, &["kv", "export", "lobby"]).check(0, &["no sync of #lobby is on record"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_newcomer_reads_no_value_that_its_writer_deleted_or_that_has_expired() {
    let (server, _server, machine) = server_and_machine();
    ok(&machine, &["kv", "put", "shed", "colour", "indigo"]);
    ok(&server, &["kv", "put", "shed", "code", "4711-secret"]);
    let expiring = ["kv", "put", "shed", "token", "0815-secret", "--ttl", "1s"];
    ok(&server, &expiring);
    for key in ["code", "colour"] {
        ok(&server, &["kv", "delete", "shed", key]);
    }
    let has_expired = || says(&server, &["kv", "get", "shed", "token"]).code != Some(0);
    until("the token has expired", has_expired);

    let newcomer = named("newcomer");
    let invite = ok(&server, &["topic", "invite", "shed"]).out;
    accept(&newcomer, &invite, &[]).check(0, &[]);
    for home in [&newcomer, &machine] {
        ok(home, &["sync", "shed"]);
        let values = |key| {
            let history = json_of(home, &["kv", "history", "shed", key]);
            let writes = history["history"].as_array().expect("a list").iter();
            Vec::from_iter(writes.filter_map(|it| it["value"].as_str().map(str::to_owned)))
        };
        assert_eq!(values("code"), [""; 0]);
        assert_eq!(values("token"), [""; 0]);
        assert_eq!(values("colour"), ["indigo"]);
    }
}

//! A script makes a backup and adds a device through the control socket, as the window does.

use std::{
    collections::VecDeque,
    io::{BufRead as _, BufReader, Write as _},
    os::unix::net::UnixStream,
};

use kukuri_application::testing::deadline;
use serde_json::{Value, json};

use crate::program::{Home, json_of, run, says, up, write_private};

const PASSPHRASE: &str = "correct horse battery";

pub struct Script {
    stream: BufReader<UnixStream>,
    events: VecDeque<Value>,
}

impl Script {
    pub fn subscribed(home: &Home, params: &Value) -> Self {
        let stream = UnixStream::connect(home.path().join("control.sock")).expect("a node runs");
        stream.set_read_timeout(Some(deadline())).expect("set");
        let stream = BufReader::new(stream);
        let events = VecDeque::new();
        let mut script = Self { stream, events };
        let hello = json!({ "protocol": 1, "program": "script" });
        script.call("hello", &hello).expect("greeted");
        script.call("subscribe", params).expect("subscribed");
        script
    }

    fn read(&mut self) -> Value {
        let mut line = String::new();
        self.stream.read_line(&mut line).expect("the node speaks");
        serde_json::from_str(&line).expect("JSON")
    }

    /// The result, or the code of the failure.
    pub fn call(&mut self, method: &str, params: &Value) -> Result<Value, Value> {
        let request = json!({ "jsonrpc": "2.0", "id": 1, "method": method, "params": params });
        writeln!(self.stream.get_mut(), "{request}").expect("the node reads");
        loop {
            let mut message = self.read();
            match (message.get("id"), message.get("error")) {
                (None, _) => self.events.push_back(message["params"]["event"].take()),
                (_, Some(error)) => return Err(error["data"]["code"].clone()),
                (_, None) => return Ok(message["result"].take()),
            }
        }
    }

    pub fn event(&mut self) -> Value {
        let queued = self.events.pop_front();
        queued.unwrap_or_else(|| self.read()["params"]["event"].take())
    }

    /// Waits for the event that says that an operation has finished, and fetches its result.
    fn result(&mut self, id: &Value) -> Result<Value, Value> {
        let is_end = |one: &Value| one["id"] == *id && one["is_finished"] == true;
        while !is_end(&self.event()["operation"]) {}
        self.call("operation.result", &json!({ "id": id }))
    }
}

fn author(home: &Home) -> Value {
    json_of(home, &["identity", "show"])["pubkey"].clone()
}

#[test]
fn a_script_makes_a_backup_that_restores() {
    let laptop = Home::new();
    let new = Home::new();
    says(&laptop, &["topic", "create", "family"]).check(0, &[]);
    let _node = up(&laptop);
    let mut released = Script::subscribed(&laptop, &json!({}));
    let mut script = Script::subscribed(&laptop, &json!({ "operations": true }));
    let file = laptop.beside("kukuri.backup");
    let params = json!({ "file": file, "passphrase": PASSPHRASE });
    let started = script.call("backup.start", &params).expect("it starts");
    let made = script.result(&started["id"]).expect("it is made");
    assert_eq!(made["backup"]["file"], json!(file));
    assert_eq!(script.call("backup.start", &params), Err(json!("usage")));

    // A client that did not ask for operations would fail on their events.
    let join = script.call("topic.join", &json!({ "topic": "lobby" }));
    join.expect("joined");
    loop {
        let event = released.event();
        assert_ne!(event["type"], "operation");
        if event["topic"] == "lobby" {
            break;
        }
    }

    let passphrase = new.beside("passphrase-of-the-backup");
    write_private(&passphrase, PASSPHRASE);
    let [file, passphrase] = [&file, &passphrase].map(|path| path.to_str().expect("a text"));
    let restore = ["restore", file, "--passphrase-file", passphrase];
    assert_eq!(json_of(&new, &restore)["topics"], json!(["family"]));
    assert_eq!(author(&new), author(&laptop));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_script_adds_a_device_or_cancels_that() {
    let laptop = Home::new();
    let phone = Home::new();
    says(&laptop, &["topic", "create", "family"]).check(0, &[]);
    let _node = up(&laptop);
    let mut script = Script::subscribed(&laptop, &json!({ "operations": true }));
    let first = script.call("pairing.start", &json!({})).expect("a ticket");
    let cancel = json!({ "id": first["operation"] });
    script.call("operation.cancel", &cancel).expect("known");
    assert_eq!(
        script.result(&first["operation"]),
        Err(json!("interrupted"))
    );

    let offer = script.call("pairing.start", &json!({})).expect("a ticket");
    let ticket = offer["ticket"].as_str().expect("a text");
    run(&mut phone.kukuri(&["device", "accept", "-"]), ticket).check(0, &[]);
    let added = script.result(&offer["operation"]).expect("it is added");
    assert_eq!(added["peer_id"], json_of(&phone, &["status"])["peer_id"]);
    assert_eq!(author(&phone), author(&laptop));
}

//! The marked message: after its end, its mark is in no file of two real profiles, in no backup and in no answer.

use std::{
    fs,
    path::{Path, PathBuf},
};

use kukuri_application::client::Request;
use serde_json::{Value, json};

use crate::{
    family::{member, ok, owner, texts, up_near, with_backup},
    program::{Home, Running, json_of, until, up},
    samples,
    socket::Script,
};

/// A rare Han character. The index stores Latin words in pieces, which a search of bytes would miss.
const MARK: &str = "𠮷";

/// Parts of the names of requests that would take away what is looked at, or use the network.
const SKIPPED: &str =
    "delete remove erase leave forget remake draft.set sync doctor mailbox web. pairing backup";

fn list_files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let paths = entries.map(|entry| entry.path());
    let below = |path: PathBuf| {
        if path.is_dir() {
            list_files(&path)
        } else {
            vec![path]
        }
    };
    paths.flat_map(below).collect()
}

/// The stored files of a profile, and their previews.
fn list_attachments(home: &Home) -> Vec<PathBuf> {
    ["files", "previews", "opened"]
        .map(|folder| list_files(&home.path().join(folder)))
        .concat()
}

/// Whether a file of the profile has the mark, in a text or as a word of the index.
fn has_mark(home: &Home) -> bool {
    list_files(&home.path()).iter().any(|path| {
        // The socket cannot be read, and a running node removes files.
        let bytes = fs::read(path).unwrap_or_default();
        String::from_utf8_lossy(&bytes).contains(MARK)
    })
}

/// Calls every request that takes these values, and returns those whose answer has the mark.
fn list_marked_answers(home: &Home, id: &str) -> Vec<&'static str> {
    let mut script = Script::subscribed(home, &json!({}));
    let values = json!({ "topic": "family", "id": id, "ids": [id], "limit": 50, "text": "door" });
    let mut names = Vec::from_iter(Request::METHODS.iter().map(|method| method.name));
    names.retain(|name| !SKIPPED.split(' ').any(|part| name.contains(part)));
    let mut answers = 0;
    names.retain(|name| {
        let answer = script
            .call(name, &values)
            .or_else(|_| script.call(name, &Value::Null));
        answers += usize::from(answer.is_ok());
        answer.is_ok_and(|answer| answer.to_string().contains(MARK))
    });
    assert!(answers > 50, "only {answers} requests were answered");
    names
}

/// Mika and Ken in #family.
struct Family {
    nodes: Vec<Running>,
    mika: Home,
    ken: Home,
}

impl Family {
    fn new() -> Self {
        let (mika, node) = owner();
        let ken = member(&mika, "ken");
        let nodes = vec![node, up_near(&ken, &mika)];
        ok(&mika, &["post", "family", "this stays"]);
        let mut script = Script::subscribed(&mika, &json!({}));
        for text in [MARK, ""] {
            let draft = json!({ "topic": "family", "text": text });
            script.call("draft.set", &draft).expect("saved");
        }
        Self { nodes, mika, ken }
    }

    /// Exchanges a message with a photo, an edit and a reaction. Returns the ids of the message and the reaction.
    fn exchange_marked_message(&self) -> [String; 2] {
        let photo = self.mika.beside(&format!("{MARK}.png"));
        fs::write(&photo, samples::picture(false)).expect("written");
        let photo = photo.to_str().expect("a plain path");
        let text = format!("door {MARK}");
        ok(&self.mika, &["post", "family", &text, "--attach", photo]);
        let read = json_of(&self.mika, &["read", "family"]);
        let id = read["posts"][0]["event"]["id"].as_str().expect("an id");
        ok(&self.mika, &["edit", "family", id, &format!("back {text}")]);
        until("Ken has the photo", || {
            json_of(&self.ken, &["read", "family"])["posts"][0]["files"][0]["state"] == "here"
        });
        ok(&self.ken, &["bookmark", "family", id]);
        let reaction = json_of(&self.ken, &["react", "family", id, MARK]);
        for home in [&self.mika, &self.ken] {
            assert!(has_mark(home) && !list_attachments(home).is_empty());
        }
        [id, reaction["sent"]["id"].as_str().expect("an id")].map(str::to_owned)
    }

    fn restart_after(&mut self, shift: &'static str) {
        for node in self.nodes.drain(..) {
            node.stop_cleanly();
        }
        self.mika.clock_shift = Some(shift);
        self.ken.clock_shift = Some(shift);
        self.nodes = vec![up(&self.mika), up_near(&self.ken, &self.mika)];
    }

    fn check_backup(&self) {
        with_backup(&self.ken, &["backup", "--all-files"], &self.ken);
        let restored = Home::new();
        with_backup(&restored, &["restore"], &self.ken);
        assert!(!has_mark(&restored));
        assert_eq!(list_attachments(&restored), Vec::<PathBuf>::new());
        assert!(texts(&restored, "family").contains(&"this stays".to_owned()));
    }

    fn wait_until_erased(&self) {
        for home in [&self.mika, &self.ken] {
            until("the mark is in no file", || !has_mark(home));
            until("the photo is gone", || list_attachments(home).is_empty());
            assert!(texts(home, "family").contains(&"this stays".to_owned()));
        }
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_deleted_message_is_in_no_file() {
    let mut family = Family::new();
    let [id, reaction] = family.exchange_marked_message();
    let undone = json!({ "topic": "family", "id": reaction });
    Script::subscribed(&family.ken, &json!({}))
        .call("delete", &undone)
        .expect("deleted");
    until("Mika has that", || {
        json_of(&family.mika, &["read", "family"])["posts"][0]["reactions"] == json!([])
    });
    ok(&family.mika, &["delete", "family", &id]);
    until("Ken has the deletion", || {
        json_of(&family.ken, &["read", "family"])["posts"][0]["deleted_at"].is_string()
    });
    family.check_backup();
    family.restart_after("+21m");
    family.wait_until_erased();
    let post = json_of(&family.ken, &["read", "family"])["posts"][0].take();
    assert_eq!(
        (&post["is_erased"], &post["event"]["content"]),
        (&json!(true), &json!(""))
    );
    assert_eq!(list_marked_answers(&family.ken, &id), [""; 0]);

    // An erased row does not verify, and is no damage.
    family.nodes.clear();
    assert_eq!(json_of(&family.mika, &["rescue"])["rescued"], Value::Null);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_deleted_first_line_is_in_no_file() {
    let mut family = Family::new();
    ok(&family.mika, &["talk", "ken", "--yes"]);
    ok(
        &family.mika,
        &["post", "@ken", &format!("door {MARK}"), "--wait", "0"],
    );
    let is_shown = || json_of(&family.ken, &["inbox"]).to_string().contains(MARK);
    until("Ken sees the line", is_shown);
    ok(&family.mika, &["delete", "@ken", "last", "--wait", "0"]);
    until("he no longer does", || !is_shown());
    family.restart_after("+21m");
    family.wait_until_erased();
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_expired_message_is_in_no_file() {
    let mut family = Family::new();
    ok(&family.mika, &["topic", "timer", "family", "1d"]);
    let [id, _] = family.exchange_marked_message();
    family.check_backup();
    family.restart_after("+25h");
    family.wait_until_erased();
    assert_eq!(list_marked_answers(&family.ken, &id), [""; 0]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_draft_with_a_timer_outlasts_a_restart_and_is_in_no_backup() {
    let mut family = Family::new();
    let set_draft = |home: &Home, text: &str| {
        let draft = json!({ "topic": "family", "text": text });
        let saved = Script::subscribed(home, &json!({})).call("draft.set", &draft);
        saved.expect("saved");
    };
    ok(&family.ken, &["topic", "timer", "family", "1d"]);
    set_draft(&family.ken, MARK);
    family.restart_after("+1m");
    let topic = json!({ "topic": "family" });
    let draft = Script::subscribed(&family.ken, &json!({})).call("draft.get", &topic);
    assert_eq!(draft.expect("read"), MARK);
    family.check_backup();
    assert!(has_mark(&family.ken));
    set_draft(&family.ken, "");
    until("the mark is in no file", || !has_mark(&family.ken));
}

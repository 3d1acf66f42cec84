//! A backup and the way back: three people, a lost machine, and what the others see of it.

use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

use kukuri_application::ports::{BackupContents, SecretBytes};
use kukuri_domain::{DeviceId, UnixMs};
use kukuri_infra_keyring::{KdfCost, Passphrase, write_backup};
use serde_json::{Value, json};

use crate::{
    family::{pair_with, up_near},
    program::{Home, Running, Said, json_of, run, says, says_sealing, until, up, write_private},
};

fn path(path: &Path) -> &str {
    path.to_str().expect("a plain path")
}

/// Makes a backup beside the home, with the passphrase of its vault.
#[track_caller]
fn back_up(home: &Home, args: &[&str]) -> PathBuf {
    let file = home.beside("kukuri.backup");
    let passphrase = home.passphrase();
    let backup = path(&file);
    let backup = ["backup", backup, "--passphrase-file", path(&passphrase)];
    says(home, &[&backup, args].concat()).check(0, &[]);
    file
}

fn restore(home: &Home, file: &Path, args: &[&str]) -> Said {
    let passphrase = home.passphrase();
    let restore = [
        "restore",
        path(file),
        "--passphrase-file",
        path(&passphrase),
    ];
    says(home, &[&restore, args].concat())
}

/// What the topic holds, as members compare it.
fn fingerprint(home: &Home) -> Value {
    json_of(home, &["topic", "show", "family"])["fingerprint"].clone()
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_quotas_that_the_user_has_set_survive_a_restore() {
    const FILES: &str = "storage.files_bytes_max";
    const TOPIC: &str = "storage.topic_bytes_max";
    let quotas = |home: &Home| [FILES, TOPIC].map(|key| says(home, &["config", "get", key]).out);
    let mika = Home::new();
    says(&mika, &["topic", "create", "family"]).check(0, &[]);
    says(&mika, &["config", "set", FILES, "20 GB", TOPIC, "0"]).check(0, &[]);
    let file = back_up(&mika, &[]);
    let new = Home::new();
    says(&new, &["config", "set", TOPIC, "2 GB"]).check(0, &[]);
    restore(&new, &file, &["--lost", "none"]).check(0, &[]);
    assert_eq!(quotas(&new), ["20 GB", "2 GB"]);

    // The next backup has the quotas of its own time, and not those that came with the database.
    says(&new, &["config", "unset", FILES, TOPIC]).check(0, &[]);
    let file = back_up(&new, &[]);
    let third = Home::new();
    restore(&third, &file, &["--lost", "none"]).check(0, &[]);
    assert_eq!(quotas(&third), ["", ""]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_lost_machine_comes_back_and_its_keys_are_shut_out() {
    let mika = Home::new();
    says(&mika, &["identity", "name", "mika"]).check(0, &[]);
    says(&mika, &["topic", "create", "family"]).check(0, &[]);
    says(&mika, &["topic", "join", "lobby", "--public"]).check(0, &[]);
    says(&mika, &["post", "lobby", "hello", "--wait", "0"]).check(0, &[]);
    let node = up(&mika);
    let ticket = says(&mika, &["topic", "invite", "family", "--many"]).out;
    let others = ["ken", "aoi"].map(|name| {
        let home = Home::new();
        says(&home, &["identity", "name", name]).check(0, &[]);
        run(
            &mut home.kukuri(&["topic", "accept", "--yes", "-"]),
            &ticket,
        )
        .check(0, &[]);
        let node = up(&home);
        (home, node)
    });
    let [(ken, _ken), (aoi, _aoi)] = &others;
    says(ken, &["post", "family", "from ken"]).check(0, &[]);
    let posts = |home: &Home| json_of(home, &["topic", "show", "family"])["posts"].clone();
    until("mika has it", || posts(&mika) == 1);

    // While the node runs. It is read back, and only its user can read it.
    let file = back_up(&mika, &[]);
    let again = path(&file);
    says(&mika, &["backup", again]).check(2, &["already exists", "--yes"]);
    back_up(&mika, &["--yes"]);
    #[cfg(unix)]
    {
        use std::os::unix::fs::PermissionsExt as _;
        let mode = fs::metadata(&file)
            .expect("it is there")
            .permissions()
            .mode();
        assert_eq!(mode & 0o777, 0o600);
    }
    let names = fs::read_dir(mika.path()).expect("a folder");
    let names: Vec<String> = names
        .map(|entry| entry.expect("readable").file_name().display().to_string())
        .collect();
    assert!(!names.iter().any(|name| name.contains("copy")), "{names:?}");
    let before = json_of(&mika, &["identity", "show"]);

    // The machine is gone. What a thief has of it is kept for later.
    drop(node);
    let stolen = Home::new();
    fs::rename(mika.path(), stolen.path()).expect("moved");
    says(aoi, &["post", "family", "where is mika?"]).check(0, &[]);

    let back = Home::new();
    let restored = restore(&back, &file, &["--lost", "all", "--json"]);
    restored.check(0, &[]);
    let restored: Value = serde_json::from_str(&restored.out).expect("one document");
    assert_eq!(restored["author"]["name"], "mika");
    assert_eq!(restored["topics"], json!(["family"]));
    assert_eq!(restored["closed"], json!([]));
    assert_eq!(restored["lost"], json!([before["peer_id"]]));
    let after = json_of(&back, &["identity", "show"]);
    assert_eq!(after["pubkey"], before["pubkey"]);
    for key in ["device", "peer_id"] {
        assert_ne!(after[key], before[key], "{key} must be a new one");
    }
    let lobby = json_of(&back, &["read", "lobby"]);
    assert_eq!(lobby["posts"][0]["event"]["content"], "hello");

    // A private topic works again, and all hold the same.
    let _node = up(&back);
    until("mika has what she missed", || posts(&back) == 2);
    says(&back, &["post", "family", "I am back"]).check(0, &[]);
    until("all hold the same", || {
        let own = fingerprint(&back);
        posts(&back) == 3 && [ken, aoi].iter().all(|other| fingerprint(other) == own)
    });
    let members = json_of(ken, &["topic", "members", "family"]);
    let members = members["members"].as_array().expect("members");
    let mika = members
        .iter()
        .find(|member| member["author"]["name"] == "mika");
    let devices = mika.expect("she is in")["devices"]
        .as_array()
        .expect("devices");
    assert_eq!(devices.len(), 1);
    assert_eq!(devices[0]["peer_id"], after["peer_id"]);

    // The thief's machine has all the old keys, and learns only that it is out.
    let _thief = up(&stolen);
    until("the lost device is told", || {
        json_of(&stolen, &["topic", "show", "family"])["standing"] == "out"
    });
    says(ken, &["post", "family", "only for us"]).check(0, &[]);
    until("mika has it", || posts(&back) == 4);
    let stolen = json_of(&stolen, &["topic", "show", "family"]);
    assert_eq!(
        (&stolen["posts"], &stolen["neighbours"]),
        (&json!(1), &json!(0))
    );
}

/// The bytes of the test's file of this size.
fn bytes(size: usize) -> Vec<u8> {
    (0..size).map(|n| (n % 251) as u8).collect()
}

/// The files in the store of a home, smallest first, without their outlines.
fn stored_files(home: &Home) -> Vec<PathBuf> {
    let entries = |folder: PathBuf| {
        let entries = fs::read_dir(folder).into_iter().flatten();
        entries.map(|entry| entry.expect("readable").path())
    };
    let files = entries(home.path().join("files")).flat_map(entries);
    let mut files = Vec::from_iter(files.filter(|file| file.extension().is_none()));
    files.sort_by_key(|file| file.metadata().expect("it is there").len());
    files
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_own_kept_and_private_files_come_back_and_go_with_the_profile() {
    const DAMAGED: usize = 100;
    const KEPT: usize = 2_000;
    const OTHER: usize = 30_000;
    const OWN: usize = 300_000;
    let attach = |home: &Home, sizes: [usize; 2]| {
        let mut post = home.kukuri(&["post", "family", "--wait", "0"]);
        for size in sizes {
            let file = home.beside(&format!("{size}.bin"));
            fs::write(&file, bytes(size)).expect("written");
            post.arg("--attach").arg(file);
        }
        run(&mut post, "").check(0, &[]);
    };
    let mika = Home::new();
    let ken = Home::new();
    says(&ken, &["topic", "create", "family"]).check(0, &[]);
    let kens_node = up(&ken);
    let ticket = says(&ken, &["topic", "invite", "family"]).out;
    let mut accept = mika.kukuri(&["topic", "accept", "--yes", "-"]);
    run(&mut accept, &ticket).check(0, &[]);
    let node = up(&mika);
    attach(&ken, [KEPT, OTHER]);
    until("mika has the post", || {
        json_of(&mika, &["topic", "show", "family"])["posts"] == 1
    });
    let saved = mika.beside("saved");
    fs::create_dir(&saved).expect("made");
    says(
        &mika,
        &["file", "get", "family", "last", "-o", path(&saved)],
    )
    .check(0, &[]);
    says(&mika, &["file", "keep", "family", "last/1"]).check(0, &[]);
    drop(kens_node);
    attach(&mika, [OWN, DAMAGED]);
    fs::write(&stored_files(&mika)[0], [0; DAMAGED]).expect("written");
    let file = back_up(&mika, &[]);
    drop(node);

    // The files are at the end, so the others are staged when the damage shows.
    let back = Home::new();
    let mut changed = fs::read(&file).expect("read");
    *changed.last_mut().expect("not empty") ^= 1;
    fs::write(back.beside("changed"), changed).expect("written");
    restore(&back, &back.beside("changed"), &[]).check(7, &["have changed"]);
    assert!(!back.path().join("files").exists());

    let stale = back.path().join(format!("files/00/{}-1", "0".repeat(64)));
    fs::create_dir_all(back.path().join("files/00")).expect("made");
    fs::write(stale, "x").expect("written");
    let restored = restore(&back, &file, &["--json"]);
    restored.check(0, &[]);
    let restored: Value = serde_json::from_str(&restored.out).expect("one document");
    let expected = json!({
        "included": { "count": 2, "bytes": OWN + KEPT },
        "others": { "count": 1, "bytes": OTHER },
        "left_out": { "count": 0, "bytes": 0 },
        "missing": { "count": 1, "bytes": DAMAGED },
    });
    assert_eq!(restored["files"], expected);
    let stored = stored_files(&back).into_iter();
    let stored = Vec::from_iter(stored.map(|file| fs::read(file).expect("read")));
    assert!(
        stored == [KEPT, OTHER, OWN].map(bytes),
        "only these came back"
    );
    let own = back.beside("own");
    says(
        &back,
        &["file", "get", "family", "last/1", "-o", path(&own)],
    )
    .check(0, &[]);
    assert!(fs::read(own).expect("read") == bytes(OWN));

    for home in [&mika, &back] {
        assert_eq!(json_of(home, &["erase", "--yes"])["kept"], json!([]));
        assert_eq!(fs::read_dir(home.path()).expect("a folder").count(), 0);
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_backup_says_what_is_wrong_and_leaves_everything_as_it_is() {
    let home = Home::new();
    says(&home, &["backup", path(&home.beside("x"))]).check(8, &["has no account"]);
    says(&home, &["topic", "join", "lobby"]).check(0, &[]);
    says(&home, &["backup", path(&home.beside("x"))]).check(6, &["--passphrase-file"]);
    let nowhere = says(&home, &["backup", "/no/such/folder/x"]);
    nowhere.check(7, &["folder that you can write to"]);
    assert!(!nowhere.err.contains(".part"), "{}", nowhere.err);
    // No node runs.
    let file = back_up(&home, &[]);

    let new = Home::at_full_cost();
    let nobody = new.path();
    restore(&new, &new.beside("missing"), &[]).check(8, &["missing", "do: name a file"]);
    let folder = new.beside("folder");
    fs::create_dir(&folder).expect("made");
    restore(&new, &folder, &[]).check(8, &["there is no backup in"]);
    let rubbish = new.beside("rubbish");
    fs::write(&rubbish, "rubbish").expect("written");
    restore(&new, &rubbish, &[]).check(7, &["not a backup made by kukuri"]);
    fs::remove_file(new.passphrase()).expect("removed");
    restore(&new, &file, &[]).check(
        6,
        &["could not read the passphrase", "file of --passphrase-file"],
    );
    write_private(&new.passphrase(), "wrong\n");
    restore(&new, &file, &[]).check(6, &["the passphrase does not open"]);
    let lost = ["--lost", "3f3f3f3f"];
    write_private(&new.passphrase(), "correct horse\n");
    restore(&new, &file, &lost).check(8, &["none of your earlier devices"]);
    let left = fs::read_dir(&nobody).expect("a folder");
    let left: Vec<String> = left
        .map(|entry| entry.expect("readable").file_name().display().to_string())
        .filter(|name| !["lock", "logs"].contains(&name.as_str()))
        .collect();
    assert!(left.is_empty(), "{left:?}");

    // After all of that it still works, once.
    restore(&new, &file, &[]).check(0, &[]);
    restore(&new, &file, &[]).check(9, &["already exists", "--profile"]);
    assert_eq!(
        json_of(&new, &["identity", "show"])["pubkey"],
        json_of(&home, &["identity", "show"])["pubkey"]
    );
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_device_can_be_shut_out_later() {
    let old = Home::new();
    says(&old, &["topic", "create", "family"]).check(0, &[]);
    let file = back_up(&old, &[]);
    let new = Home::new();
    // Nobody can be asked, and nobody was named.
    restore(&new, &file, &[]).check(0, &["can still read your private topics"]);
    let devices = || json_of(&new, &["device", "list"])["devices"].clone();
    let both = devices();
    assert_eq!(both[0]["is_this"], true, "{both}");
    assert_eq!(both[1]["topics"], json!(["family"]), "{both}");
    let lost = both[1]["peer_id"].as_str().expect("a text").to_owned();
    assert_eq!(lost, json_of(&old, &["identity", "show"])["peer_id"]);

    // The backup has brought the owner key along, until it is moved away.
    let remove = || says(&new, &["device", "remove", &lost[..8]]);
    let warning = "The owner keys of #family may exist only on";
    assert!(!remove().err.contains(warning));
    let key = new.beside("owner.key");
    says_sealing(&new, &["topic", "owner", "family", "--output", path(&key)]).check(0, &[]);
    remove().check(
        2,
        &[warning, "topic owner TOPIC --output FILE", "add --yes"],
    );
    says(&new, &["device", "remove", "00000000", "--yes"]).check(8, &["device list"]);
    let own = both[0]["peer_id"].as_str().expect("a text");
    says(&new, &["device", "remove", own, "--yes"]).check(9, &["the device that you are using"]);
    let removed = says(&new, &["device", "remove", &lost[..8], "--wiped", "--yes"]);
    removed.check(0, &[]);
    assert!(
        removed.out.contains("#family: no member has answered"),
        "{removed:?}"
    );
    assert_eq!(devices().as_array().map(Vec::len), Some(1));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_restore_assumes_a_thief_unless_the_lost_device_was_wiped() {
    let old = Home::new();
    says(&old, &["topic", "create", "family"]).check(0, &[]);
    let file = back_up(&old, &[]);
    restore(&Home::new(), &file, &["--wiped"]).check(2, &["--lost"]);
    for (args, cure) in [
        (&["--lost", "all"][..], "found_anew"),
        (&["--lost", "all", "--wiped"][..], "keep_running"),
        (&["--lost", "all", "--no-owner-keys"][..], "return_as_owner"),
    ] {
        let new = Home::new();
        let restored = restore(&new, &file, args);
        assert!(restored.out.contains("kukuri device list"), "{restored:?}");
        let list = json_of(&new, &["device", "list"]);
        assert_eq!(
            list["checklist"]["lines"][0]["cure"]["what"], cure,
            "{list}"
        );
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_theft_is_explained_also_without_a_private_topic() {
    let home = Home::new();
    says(&home, &["topic", "join", "lobby"]).check(0, &[]);
    let file = back_up(&home, &[]);
    for (args, is_theft) in [
        (&["--lost", "all"][..], true),
        (&["--lost", "all", "--wiped"], false),
    ] {
        let said = restore(&Home::new(), &file, args);
        said.check(0, &[]);
        assert_eq!(
            said.err.contains("can still write as you"),
            is_theft,
            "{said:?}"
        );
    }
}

/// Never make this file again: it stands for the backups that people have.
#[test]
fn a_backup_of_the_first_version_opens_whole() {
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/fixtures/backup-1.bin");
    let home = Home::new();
    let passphrase = home.beside("of-the-backup");
    write_private(&passphrase, "correct horse battery");
    let restore = [
        "restore",
        path(&file),
        "--passphrase-file",
        path(&passphrase),
    ];
    let restored = json_of(&home, &[&restore[..], &["--lost", "all"]].concat());
    assert_eq!(restored["author"]["name"], "mika");
    for (topic, text) in [("lobby", "hello"), ("family", "ただいま")] {
        let posts = json_of(&home, &["read", topic]);
        assert_eq!(posts["posts"][0]["event"]["content"], text);
    }
    assert_eq!(
        says(&home, &["kv", "get", "family", "colour"]).out.trim(),
        "indigo"
    );
    // The member key and the owner key came back, too.
    says(&home, &["topic", "invite", "family"]).check(0, &[]);
    let owner = home.beside("owner.key");
    says_sealing(
        &home,
        &["topic", "owner", "family", "--output", path(&owner)],
    )
    .check(0, &[]);
}

/// The guide's "Sell a device", with a file from each of two devices and one of another person.
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_device_is_sold_and_its_backup_has_the_files_of_all_devices() {
    let attach = |home: &Home, size: usize| {
        let file = home.beside(&format!("{size}.bin"));
        fs::write(&file, bytes(size)).expect("written");
        let post = ["post", "family", "--wait", "0", "--attach", path(&file)];
        says(home, &post).check(0, &[]);
    };
    let total = |count: usize, bytes: usize| json!({ "count": count, "bytes": bytes });
    let laptop = Home::new();
    let sold = Home::new();
    let ken = Home::new();
    says(&laptop, &["topic", "create", "family"]).check(0, &[]);
    let laptops_node = up(&laptop);
    pair_with(&laptop, &sold, &["--full"]);
    let ticket = says(&laptop, &["topic", "invite", "family"]).out;
    let mut accept = ken.kukuri(&["topic", "accept", "--yes", "-"]);
    run(&mut accept, &ticket).check(0, &[]);
    let nodes = [laptops_node, up(&sold), up(&ken)];
    attach(&laptop, 1_000);
    attach(&ken, 2_000);
    until("both files are here", || {
        let posts = &json_of(&sold, &["file", "list", "family"])["posts"];
        (0..2).all(|n| posts[n]["files"][0]["state"] == "here")
    });
    drop(nodes);
    attach(&sold, 4_000);

    let file = sold.beside("kukuri.backup");
    let passphrase = sold.passphrase();
    let backup = ["backup", path(&file), "--yes"];
    let backup = [&backup[..], &["--passphrase-file", path(&passphrase)]].concat();
    let files = json_of(&sold, &backup)["files"].clone();
    assert_eq!(files["included"], total(2, 5_000), "{files}");
    assert_eq!(files["others"], total(1, 2_000), "{files}");

    // The laptop hears of the last post, and does not fetch its file.
    let asked = [
        "up",
        "--set",
        "files.fetch=asked",
        "--set",
        "files.carry=false",
    ];
    let mut laptops_node = Running::start(&mut laptop.kukuri(&asked));
    laptops_node.wait_for("Ctrl-C");
    let node = up_near(&sold, &laptop);
    until("the laptop has all posts", || {
        json_of(&laptop, &["topic", "show", "family"])["posts"] == 3
    });
    drop(node);
    says(&sold, &["erase"]).check(2, &["only on this device, as far as it knows"]);
    let erased = json_of(&sold, &["erase", "--yes"]);
    assert!(erased["files_only_here"]["bytes"].as_u64() >= Some(4_000));
    let device = erased["peer_id"].as_str().expect("a text");
    let removed = says(&laptop, &["device", "remove", device, "--wiped", "--yes"]);
    removed.check(0, &["may exist only on", "1 (4 kB)"]);

    let new = Home::new();
    restore(&new, &file, &[]).check(0, &[]);
    let stored = stored_files(&new).into_iter();
    let stored = Vec::from_iter(stored.map(|file| fs::read(file).expect("read")));
    assert!(stored == [1_000, 2_000, 4_000].map(bytes));
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_erasing_a_topic_counts_its_files_and_the_backup_that_has_them_stays() {
    let home = Home::new();
    says(&home, &["topic", "create", "family"]).check(0, &[]);
    let photo = home.beside("photo.bin");
    fs::write(&photo, bytes(3_000)).expect("written");
    let post = ["post", "family", "--wait", "0", "--attach", path(&photo)];
    says(&home, &post).check(0, &[]);
    let file = back_up(&home, &[]);
    let before = fs::read(&file).expect("read");
    says(&home, &["topic", "leave", "family", "--yes"]).check(0, &[]);
    says(&home, &["topic", "erase", "family"]).check(2, &["as far as it knows: 1 (3 kB)"]);
    let erased = json_of(&home, &["topic", "erase", "family", "--yes"]);
    let expected = json!({ "count": 1, "bytes": 3_000 });
    assert_eq!(erased["files_only_here"], expected);

    let other = home.beside("other-passphrase");
    write_private(&other, "another long passphrase\n");
    for (passphrase, why) in [(home.passphrase(), "1 (3 kB)"), (other, "cannot see")] {
        let backup = ["backup", path(&file), "--yes", "--passphrase-file"];
        let backup = [&backup[..], &[path(&passphrase)]].concat();
        says(&home, &backup).check(2, &[why, "it is not replaced"]);
    }
    assert!(fs::read(&file).expect("read") == before);
    back_up(&home, &["--yes", "--allow-fewer-files"]);
    assert!(fs::read(&file).expect("read") != before);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_old_backup_is_checked_and_exported_without_a_trace_and_then_replaced() {
    let home = Home::new();
    says(&home, &["topic", "create", "family"]).check(0, &[]);
    let photo = home.beside("photo.bin");
    fs::write(&photo, bytes(3_000)).expect("written");
    let post = [
        "post",
        "family",
        "the heron",
        "--wait",
        "0",
        "--attach",
        path(&photo),
    ];
    says(&home, &post).check(0, &[]);
    let file = back_up(&home, &[]);
    says(&home, &["delete", "family", "last", "--wait", "0"]).check(0, &[]);

    // This works beside a profile, and on a computer that has none.
    for home in [&home, &Home::at_full_cost()] {
        let entries = || {
            let entries = fs::read_dir(home.path()).into_iter().flatten();
            BTreeSet::from_iter(entries.map(|entry| entry.expect("readable").file_name()))
        };
        let before = entries();
        let checked = says_sealing(home, &["backup", "--check", path(&file)]);
        checked.check(0, &[]);
        assert!(checked.out.contains("1 message in 1 topic"), "{checked:?}");
        let pages = home.beside("pages");
        let export = [
            "export",
            "family",
            path(&pages),
            "--backup",
            path(&file),
            "--json",
        ];
        let exported = says_sealing(home, &export);
        exported.check(0, &[]);
        let exported: Value = serde_json::from_str(&exported.out).expect("one document");
        assert_eq!(exported["files"], 1, "{exported}");
        let messages = fs::read_to_string(pages.join("messages.jsonl")).expect("written");
        assert!(messages.contains("the heron"), "{messages}");
        assert_eq!(entries(), before);
    }

    // The file of the deleted message does not stand in the way.
    let with_photo = fs::read(&file).expect("written");
    back_up(&home, &["--yes"]);
    assert_ne!(fs::read(&file).expect("replaced"), with_photo);
    // Nor does one of which the profile has no record left.
    says(&home, &post).check(0, &[]);
    back_up(&home, &["--yes"]);
    says(&home, &["file", "forget", "family", "last/1", "--yes"]).check(0, &[]);
    back_up(&home, &["--yes"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_short_passphrase_seals_nothing_new_and_still_replaces_its_backup() {
    let home = Home::new();
    says(&home, &["topic", "create", "family"]).check(0, &[]);
    let short = home.beside("short");
    write_private(&short, "elevenchars\n");
    let with_short = |args: &[&str]| {
        says(
            &home,
            &[args, &["--passphrase-file", path(&short)]].concat(),
        )
    };
    let file = back_up(&home, &[]);
    let disk = home.beside("disk");
    fs::create_dir(&disk).expect("made");
    let new = home.beside("new");
    for args in [
        &["backup", path(&new)][..],
        &["backup", path(&file), "--yes"],
        &["backup", "--auto", path(&disk)],
        &["identity", "export"],
        &["topic", "owner", "family", "--output", path(&new)],
    ] {
        with_short(args).check(2, &["fewer than 12 characters"]);
    }
    assert!(!new.exists());

    seal_as_earlier_version(&file, b"elevenchars");
    with_short(&["backup", path(&file), "--yes"]).check(0, &[]);
    with_short(&["backup", "--check", path(&file)]).check(0, &[]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_passphrase_of_random_bytes_seals_nothing_new_and_still_replaces_its_backup() {
    const BYTES: &[u8] = b"\x80\xff\x01 twenty more characters";
    let home = Home::new();
    says(&home, &["topic", "create", "family"]).check(0, &[]);
    let random = home.beside("random");
    write_private(&random, "");
    fs::write(&random, BYTES).expect("written");
    let with_random = |args: &[&str]| {
        says(
            &home,
            &[args, &["--passphrase-file", path(&random)]].concat(),
        )
    };
    let file = back_up(&home, &[]);
    let disk = home.beside("disk");
    fs::create_dir(&disk).expect("made");
    for args in [
        ["backup", path(&file), "--yes"],
        ["backup", "--auto", path(&disk)],
    ] {
        let said = with_random(&args);
        assert!(
            said.code != Some(0) && said.err.contains("not UTF-8 text"),
            "{said:?}"
        );
    }

    seal_as_earlier_version(&file, BYTES);
    with_random(&["backup", path(&file), "--yes"]).check(0, &[]);
    with_random(&["backup", "--check", path(&file)]).check(0, &[]);
}

/// Writes a backup with a passphrase that only an earlier version took as a new one.
fn seal_as_earlier_version(file: &Path, passphrase: &[u8]) {
    let contents = BackupContents {
        made_at: UnixMs(1),
        device: DeviceId([2; 32]),
        identity: SecretBytes::new([3; 32]),
        groups: Vec::new(),
    };
    let passphrase = Passphrase::new(passphrase).expect("not empty");
    let mut out = fs::File::create(file).expect("made");
    let sealing = (&passphrase, KdfCost::WORTHLESS);
    let database = (&mut &b"database"[..], 8);
    let files = (&mut std::io::empty(), 0);
    write_backup(&mut out, sealing, &contents, database, files, &mut |_| {
        Ok(())
    })
    .expect("written");
}

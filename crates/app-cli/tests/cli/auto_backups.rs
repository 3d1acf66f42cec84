//! `kukuri backup --auto`, with real disks and nodes.

use std::{
    collections::{BTreeMap, BTreeSet},
    fs,
    path::{Path, PathBuf},
    time::SystemTime,
};

use serde_json::{Value, json};

use crate::{
    family::{create, member, named, ok, owner},
    program::{Home, Said, json_of, says, until, up},
    samples::{noise, picture},
};

fn text(path: &Path) -> &str {
    path.to_str().expect("a plain path")
}

/// Runs a command that takes the passphrase of the home for its backup.
fn sealed(home: &Home, args: &[&str]) -> Said {
    let passphrase = home.passphrase();
    says(
        home,
        &[args, &["--passphrase-file", text(&passphrase)]].concat(),
    )
}

/// Switches automatic backups on, and returns the answer.
#[track_caller]
fn switch_on(home: &Home) -> Value {
    let disk = home.beside("disk");
    fs::create_dir_all(&disk).expect("made");
    let said = sealed(home, &["backup", "--auto", text(&disk), "--json"]);
    said.check(0, &[]);
    serde_json::from_str(&said.out).expect("one document")
}

fn path_of(value: &Value) -> PathBuf {
    value.as_str().expect("a path").into()
}

fn state(home: &Home) -> Value {
    json_of(home, &["status"])["auto_backup"].clone()
}

/// The files two levels below `files`, with the time at which each was written.
fn files_in(folder: &Path) -> BTreeMap<PathBuf, SystemTime> {
    let list = |folder: PathBuf| {
        let entries = fs::read_dir(folder).into_iter().flatten();
        entries.map(|entry| entry.expect("listed").path())
    };
    let folders = list(folder.join("files"));
    let folders = folders.filter(|path| path.file_name().is_some_and(|name| name.len() == 2));
    let with_time = |path: PathBuf| {
        let at = path.metadata().and_then(|found| found.modified());
        (path, at.expect("a time"))
    };
    let files = folders.flat_map(list);
    let files = files.filter(|path| !text(path).ends_with(".outline"));
    files.map(with_time).collect()
}

fn contents(folder: &Path) -> BTreeSet<Vec<u8>> {
    let files = files_in(folder).into_keys();
    files.map(|path| fs::read(path).expect("read")).collect()
}

fn attach(home: &Home, name: &str, bytes: &[u8]) {
    let file = home.beside(name);
    fs::write(&file, bytes).expect("written");
    ok(
        home,
        &["post", "family", "--attach", text(&file), "--wait", "0"],
    );
}

/// Restores the newest backup in a folder.
fn restore(folder: &Path) -> (Home, Value) {
    let home = Home::new();
    let said = sealed(&home, &["restore", text(folder), "--json"]);
    said.check(0, &[]);
    (home, serde_json::from_str(&said.out).expect("one document"))
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_second_backup_writes_no_file_twice_and_restores_every_photo() {
    let (mika, _node) = owner();
    let ken = member(&mika, "ken");
    let _ken = up(&ken);
    attach(&ken, "heron.png", &picture(false));
    attach(&mika, "film.bin", &noise(300_000));
    until("she has his photo", || files_in(&mika.path()).len() == 2);
    until("it is recorded", || {
        json_of(&mika, &["status"])["files"]["files"] == 2
    });
    let first = switch_on(&mika);
    let folder = path_of(&first["auto"]["folder"]);
    let written = files_in(&folder);
    assert_eq!(written.len(), 2);
    assert!(contents(&folder).is_disjoint(&contents(&mika.path())));

    // A new owner key makes the node replace the backup.
    attach(&mika, "more.bin", &noise(70_000));
    create(&mika, "club");
    until("the node has made the second", || {
        let now = state(&mika);
        now["made_at"] != first["auto"]["made_at"] && now["is_complete"] == true
    });
    let mut now = files_in(&folder);
    assert_eq!(now.len(), 3);
    now.retain(|path, _| written.contains_key(path));
    assert_eq!(now, written);

    let (back, restored) = restore(&folder);
    assert_eq!(restored["topics"], json!(["club", "family"]));
    assert!(contents(&back.path()) == contents(&mika.path()));
    assert_eq!(json_of(&back, &["status"])["files"]["files"], 3);
    assert_eq!(state(&back), Value::Null);

    // A damaged file costs only itself.
    let damaged = written.keys().next().expect("there is one");
    fs::write(damaged, noise(100)).expect("written");
    assert_eq!(files_in(&restore(&folder).0.path()).len(), 2);
}

#[test]
fn a_folder_that_is_gone_is_reported_and_never_made_again() {
    let mika = named("mika");
    let disk = mika.beside("disk");
    sealed(&mika, &["backup", "--auto", text(&disk)]).check(8, &["there is no folder"]);
    sealed(&mika, &["backup", "--auto", text(&mika.path())]).check(2, &["own folder"]);
    assert_eq!(state(&mika), Value::Null);

    let folder = path_of(&switch_on(&mika)["auto"]["folder"]);
    let line = format!("automatic backups go to {}", folder.display());
    assert!(ok(&mika, &["status"]).out.contains(&line));
    // What a crash leaves goes, and a file of the user stays.
    let [part, notes] = [".kukuri-x.part", "notes.backup"].map(|name| folder.join(name));
    for file in [&part, &notes] {
        fs::write(file, "text").expect("written");
    }
    switch_on(&mika);
    assert!(!part.exists() && notes.exists());

    fs::rename(&folder, mika.beside("unmounted")).expect("moved");
    let _node = up(&mika);
    create(&mika, "club");
    until("the node has tried", || !state(&mika)["failure"].is_null());
    assert!(!folder.exists());
    let warning = "the last automatic backup failed: there is no folder";
    assert!(ok(&mika, &["status"]).out.contains(warning));
    assert!(says(&mika, &["doctor"]).out.contains(warning));

    for _ in 0..2 {
        let said = ok(&mika, &["backup", "--auto", "--undo"]);
        assert!(said.out.contains("automatic backups are off"));
    }
    assert_eq!(state(&mika), Value::Null);
}

fn archives_in(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("listed");
    let paths = paths.map(|entry| entry.expect("listed").path());
    let mut archives = Vec::from_iter(paths.filter(|path| text(path).ends_with(".backup")));
    archives.sort();
    archives
}

/// A profile without a node that has a private topic with one file, and the folder of its backups.
fn backed_up() -> (Home, PathBuf) {
    let home = Home::new();
    create(&home, "family");
    attach(&home, "film.bin", &noise(300_000));
    let folder = path_of(&switch_on(&home)["auto"]["folder"]);
    (home, folder)
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_backup_harms_nothing_that_others_have_put_into_its_folder() {
    let (home, folder) = backed_up();
    let today = archives_in(&folder).remove(0);
    let sealed_file = files_in(&folder).into_keys().next().expect("one file");
    // A copy keeps the folder's key in use while today's name is a link.
    fs::copy(&today, folder.join("mine.backup")).expect("copied");
    let victim = home.beside("thesis.txt");
    fs::write(&victim, "my thesis").expect("written");
    for path in [&today, &sealed_file, &folder.join(".kukuri.lock")] {
        fs::remove_file(path).expect("removed");
        std::os::unix::fs::symlink(&victim, path).expect("linked");
    }
    for day in 1..=8 {
        for year in [2001, 2099] {
            fs::write(folder.join(format!("{year}-01-0{day}.backup")), "").expect("written");
        }
    }
    let answer = switch_on(&home);
    assert_eq!(path_of(&answer["auto"]["folder"]), folder);
    assert_eq!(fs::read(&victim).expect("read"), b"my thesis");
    assert_eq!(archives_in(&folder).len(), 18);
    assert_eq!(restore(&folder).1["files"]["included"]["count"], 1);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_switching_on_again_keeps_the_key_and_mends_a_file_that_was_cut() {
    let (home, folder) = backed_up();
    let before = Vec::from_iter(files_in(&folder).into_keys());
    fs::write(&before[0], "").expect("cut");
    ok(&home, &["backup", "--auto", "--undo"]);
    let disk = home.beside("disk");
    let said = sealed(&home, &["backup", "--auto", text(&disk)]);
    said.check(0, &["is on the same disk as your profile"]);
    assert_eq!(Vec::from_iter(files_in(&folder).into_keys()), before);
    assert_eq!(restore(&disk).1["files"]["included"]["count"], 1);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_restore_takes_the_newest_backup_of_a_folder_that_opens() {
    let (home, folder) = backed_up();
    let disk = home.beside("disk");
    let older = folder.join("z.backup");
    fs::copy(&archives_in(&folder)[0], &older).expect("copied");
    create(&home, "club");
    let newer = path_of(&switch_on(&home)["backup"]["file"]);
    assert_eq!(restore(&disk).1["topics"], json!(["club", "family"]));

    let mut bytes = fs::read(&newer).expect("read");
    *bytes.last_mut().expect("it is not empty") ^= 1;
    fs::write(&newer, bytes).expect("damaged");
    let (restored, answer) = restore(&disk);
    assert_eq!(path_of(&answer["file"]), older);

    sealed(&restored, &["backup", "--auto", text(&disk)]).check(0, &[]);
    let refused = sealed(&Home::new(), &["restore", text(&disk)]);
    assert!(refused.err.contains("several devices"), "{}", refused.err);
    let empty = home.beside("empty");
    fs::create_dir(&empty).expect("made");
    let refused = sealed(&Home::new(), &["restore", text(&empty)]);
    assert!(refused.err.contains("no backup in"), "{}", refused.err);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_status_and_doctor_warn_of_a_missing_backup_until_the_user_wants_none() {
    let (_earlier, folder) = backed_up();
    let (home, _) = restore(&folder);
    let warnings = || {
        let status = says(&home, &["status"]).out;
        let doctor = says(&home, &["doctor"]).out;
        [status, doctor].map(|out| out.contains("has made no backup of"))
    };
    assert_eq!(warnings(), [true, true]);
    assert_eq!(
        json_of(&home, &["status"])["not_backed_up"],
        json!(["family"])
    );
    ok(&home, &["backup", "--no-reminders"]);
    assert_eq!(warnings(), [false, false]);
}

#[cfg(unix)]
#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_backup_follows_the_link_that_the_user_names_and_none_below_it() {
    use std::os::unix::fs::symlink;

    let mika = named("mika");
    create(&mika, "family");
    attach(&mika, "film.bin", &noise(70_000));
    let disk = mika.beside("disk");
    fs::create_dir(mika.beside("mounted")).expect("made");
    symlink(mika.beside("mounted"), &disk).expect("linked");
    let folder = path_of(&switch_on(&mika)["auto"]["folder"]);
    let file = files_in(&folder).into_keys().next().expect("one is sealed");
    let inner = file.parent().expect("a folder").to_owned();
    fs::remove_file(&file).expect("removed");
    // It looks like the remains of a crash, which a backup deletes.
    let bait = inner.join(".kukuri-bait.part");

    let outside = mika.beside("outside");
    for link in [inner.clone(), folder.join("files"), folder.clone()] {
        fs::write(&bait, "another's").expect("written");
        fs::rename(&link, &outside).expect("moved");
        symlink(&outside, &link).expect("linked");
        let said = sealed(&mika, &["backup", "--auto", text(&disk)]);
        said.check(9, &[&format!("{} is a link", text(&link))]);
        assert!(bait.exists() && !file.exists(), "{}", text(&link));
        fs::remove_file(&link).expect("removed");
        fs::rename(&outside, &link).expect("moved");
    }
    switch_on(&mika);
    assert!(file.exists() && !bait.exists());
}

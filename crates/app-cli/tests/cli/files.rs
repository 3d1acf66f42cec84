//! Files that a user names: links, pipes, devices, standard streams and unusual disks.

use std::{
    fs,
    os::unix::fs::{FileTypeExt as _, symlink},
    path::{Path, PathBuf},
    process::Command,
    thread,
};

use crate::program::{
    Home, Said, append, json_of, run, says, says_sealing, through_shell, up, write_private,
};

fn text(path: &Path) -> &str {
    path.to_str().expect("a plain path")
}

/// A home that owns the private topic `family`, with one entry in it.
fn owner() -> Home {
    let home = Home::new();
    says(&home, &["topic", "create", "family"]).check(0, &[]);
    says(
        &home,
        &["kv", "put", "family", "door", "1234", "--wait", "0"],
    )
    .check(0, &[]);
    home
}

/// A command that takes the passphrase of the home for its backup.
fn sealed(home: &Home, args: &[&str]) -> Command {
    let mut command = home.kukuri(args);
    command.arg("--passphrase-file").arg(home.passphrase());
    command
}

fn back_up(home: &Home, file: &Path, more: &[&str]) -> Said {
    run(
        &mut sealed(home, &[&["backup", text(file)], more].concat()),
        "",
    )
}

#[track_caller]
fn check_restores(file: &Path) {
    let home = Home::new();
    run(&mut sealed(&home, &["restore", text(file)]), "").check(0, &[]);
    assert_eq!(says(&home, &["kv", "get", "family", "door"]).out, "1234");
}

fn named_pipe(home: &Home) -> PathBuf {
    let pipe = home.beside("pipe");
    let made = Command::new("mkfifo").arg(&pipe).status();
    assert!(made.expect("mkfifo runs").success());
    pipe
}

#[test]
fn a_backup_goes_through_links_and_leaves_them() {
    let home = owner();
    let [link, middle, file] =
        ["link", "stick/middle", "stick/backup"].map(|name| home.beside(name));
    fs::create_dir(home.beside("stick")).expect("made");
    symlink("stick/middle", &link).expect("linked");
    symlink("backup", &middle).expect("linked");
    // The chain leads to no file yet, so there is nothing to ask.
    back_up(&home, &link, &[]).check(0, &[]);
    fs::write(&file, "old").expect("written");
    back_up(&home, &link, &[]).check(2, &["already exists"]);
    back_up(&home, &link, &["--yes"]).check(0, &[]);
    assert!(link.is_symlink() && middle.is_symlink());
    check_restores(&file);

    let ring = home.beside("ring");
    let own = home.beside("own");
    symlink("ring", &ring).expect("linked");
    back_up(&home, &ring, &["--yes"]).check(7, &["symbolic links"]);
    symlink(home.path().join("kukuri.db"), &own).expect("linked");
    back_up(&home, &own, &["--yes"]).check(2, &["a part of the profile"]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_backup_is_restored_through_a_named_pipe() {
    let home = owner();
    let pipe = named_pipe(&home);
    let reader = thread::spawn({
        let pipe = pipe.clone();
        move || check_restores(&pipe)
    });
    back_up(&home, &pipe, &["--yes"]).check(0, &[]);
    assert!(pipe.metadata().expect("it stays").file_type().is_fifo());
    reader.join().expect("restored");
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_dash_is_a_standard_stream_that_holds_the_backup_alone() {
    let home = owner();
    let _node = up(&home);
    let backup = sealed(&home, &["backup", "-", "--json"])
        .output()
        .expect("it runs");
    let answer: serde_json::Value = serde_json::from_slice(&backup.stderr).expect("JSON");
    assert_eq!(answer["file_bytes"], backup.stdout.len());

    let new = Home::new();
    let restore = |bytes: &[u8]| {
        let file = new.beside("stream");
        fs::write(&file, bytes).expect("written");
        let line = format!("cat '{}' | \"$0\" \"$@\"", text(&file));
        run(
            &mut through_shell(&sealed(&new, &["restore", "-"]), &line),
            "",
        )
    };
    restore(&backup.stdout[..70_000]).check(7, &["ends too early, after 70000 bytes"]);
    restore(&backup.stdout).check(0, &[]);
    assert_eq!(says(&new, &["kv", "get", "family", "door"]).out, "1234");

    for (home, command) in [(&home, "backup"), (&Home::new(), "restore")] {
        let mut terminal = crate::terminal::Terminal::start(&mut home.kukuri(&[command, "-"]));
        terminal.wait_for("name a file, or use a pipe");
        assert_eq!(terminal.end(), Some(2));
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_tickets_keys_and_reports_go_through_links_and_pipes() {
    let home = owner();
    let pipe = named_pipe(&home);
    let passphrase = home.passphrase();
    let commands: [(&[&str], &str); 3] = [
        (&["topic", "invite", "family", "--output"], "kukuri1"),
        (
            &[
                "topic",
                "owner",
                "family",
                "--passphrase-file",
                text(&passphrase),
                "--copy",
                "--output",
            ],
            "kukuriowner1",
        ),
        (&["doctor", "--bundle"], "kukuri"),
    ];
    for (args, part) in commands {
        let write = |to: &Path| says(&home, &[args, &[text(to)]].concat());
        let link = home.beside(&format!("{part}.link"));
        let file = home.beside(&format!("{part}.txt"));
        symlink(&file, &link).expect("linked");
        write(&link);
        assert!(fs::read_to_string(&file).expect("written").contains(part));

        let from = pipe.clone();
        let reader = thread::spawn(move || fs::read_to_string(from));
        let said = write(&pipe);
        assert!(!said.err.contains("error"), "{said:?}");
        assert!(
            reader
                .join()
                .expect("it ends")
                .expect("read")
                .contains(part)
        );

        assert!(write(Path::new("-")).out.contains(part));
        #[cfg(target_os = "linux")]
        write(Path::new("/dev/full")).check(7, &["make room"]);
    }
    // A key that cannot be read back is not deleted.
    says(
        &home,
        &["topic", "owner", "family", "--output", "/dev/null"],
    )
    .check(2, &["--copy"]);
    says_sealing(
        &home,
        &[
            "topic",
            "owner",
            "family",
            "--output",
            text(&home.beside("key")),
        ],
    )
    .check(0, &[]);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_blanks_around_a_passphrase_get_a_hint_and_still_count() {
    let home = owner();
    let file = home.beside("backup");
    back_up(&home, &file, &[]).check(0, &[]);
    let new = Home::at_full_cost();
    let restore = ["restore", text(&file), "--json"];
    for padded in [
        "correct horse \n",
        "correct horse\t\r\n",
        "correct horse\u{3000}",
    ] {
        write_private(&new.passphrase(), padded);
        run(&mut sealed(&new, &restore), "").check(6, &["wrong_passphrase", "blanks"]);
    }
    write_private(&home.passphrase(), "correct horse \n");
    says(&home, &["topic", "invite", "family"]).check(6, &["blanks", text(&home.passphrase())]);

    // A vault that was sealed with the blanks opens with them.
    says(&new, &["topic", "create", "family"]).check(0, &[]);
    assert_eq!(json_of(&new, &["topic", "invite", "family"])["once"], true);
}

#[test]
#[ignore = "needs strace"]
fn strace_a_backup_needs_neither_hard_links_nor_rename_noreplace() {
    let home = owner();
    let file = home.beside("backup");
    // The answers of exFAT on FUSE.
    let mut strace = Command::new("strace");
    strace.args([
        "-f",
        "-o",
        text(&home.beside("trace")),
        "-e",
        "trace=renameat2,linkat",
    ]);
    strace.args([
        "-e",
        "inject=renameat2:error=EINVAL",
        "-e",
        "inject=linkat:error=EPERM",
    ]);
    append(&mut strace, &sealed(&home, &["backup", text(&file)]));
    run(&mut strace, "").check(0, &[]);
    let trace = fs::read_to_string(home.beside("trace")).expect("a trace");
    assert!(trace.contains("INJECTED"), "{trace}");
    check_restores(&file);
}

/// Runs a command with a disk of 128 KiB at `folder`, of which `used_kib` are taken. Standard output
/// ends with the names of the files that are on the disk afterwards.
fn on_small_disk(folder: &Path, used_kib: u32, command: &Command) -> Said {
    fs::create_dir_all(folder).expect("made");
    let script = format!(
        "mount -t tmpfs -o size=128k,mode=0700 kukuri-test '{folder}' || exit 99
         head -c {used_kib}k /dev/zero > '{folder}/used'
         \"$0\" \"$@\"; code=$?; ls -A '{folder}'; exit $code",
        folder = text(folder)
    );
    let mut unshare = Command::new("unshare");
    unshare.args(["--mount", "--propagation", "private", "sh", "-c", &script]);
    append(&mut unshare, command);
    run(&mut unshare, "")
}

#[test]
#[ignore = "needs root to mount a disk"]
fn netns_a_full_disk_is_named_and_keeps_no_empty_file() {
    let home = owner();
    let stick = home.beside("stick");
    let file = home.beside("stick/file");
    for command in [
        sealed(
            &home,
            &["topic", "owner", "family", "--output", text(&file)],
        ),
        home.kukuri(&["topic", "invite", "family", "--output", text(&file)]),
        home.kukuri(&["doctor", "--json", "--bundle", text(&file)]),
        sealed(&home, &["backup", text(&file)]),
    ] {
        let said = on_small_disk(&stick, 128, &command);
        said.check(7, &["make room on this disk"]);
        assert_eq!(said.out, "used");
    }
    says_sealing(
        &home,
        &[
            "topic",
            "owner",
            "family",
            "--output",
            text(&home.beside("key")),
        ],
    )
    .check(0, &[]);

    back_up(&home, &file, &[]).check(0, &[]);
    let new = Home::at_full_cost();
    let said = on_small_disk(
        &new.path(),
        0,
        &sealed(&new, &["restore", text(&file), "--json"]),
    );
    said.check(7, &["disk_full", "the disk of the profile"]);
    assert!(
        !said.err.contains(text(&file)) && !said.out.contains(".db"),
        "{said:?}"
    );
}

/// Closing any descriptor of a file drops the POSIX locks of the whole process on it.
#[cfg(target_os = "linux")]
mod locks {
    use std::{os::unix::fs::MetadataExt as _, sync::Arc};

    use kukuri_application::{backup, operations::Progress, ports::EventStore as _};
    use kukuri_infra_db::{Database, OpenOptions};
    use kukuri_infra_keyring::PassphraseSource;
    use kukuri_node::platform::SystemClock;
    use kukuri_wiring::{
        archive::{BackupInput, BackupOutput},
        checks, report, secret_file,
    };

    use super::*;

    /// Whether this process holds a POSIX lock on the file.
    fn is_locked(file: &Path) -> bool {
        let inode = format!(":{} ", file.metadata().expect("a file").ino());
        let process = format!(" {} ", std::process::id());
        // The kernel may skip a line while other processes take and drop locks.
        (0..5).any(|_| {
            let locks = fs::read_to_string("/proc/locks").expect("readable");
            locks.lines().any(|lock| {
                lock.contains("POSIX") && lock.contains(&process) && lock.contains(&inode)
            })
        })
    }

    #[tokio::test(flavor = "multi_thread")]
    #[ignore = "starts the program: cargo xtask test slow"]
    async fn slow_the_open_database_stays_locked_whatever_else_its_process_does() {
        let home = tokio::task::block_in_place(owner);
        let place = home.place();
        let files = [place.home.database(), home.path().join("kukuri.db-shm")];
        let open = async |read_only| {
            let options = OpenOptions {
                read_only,
                ..OpenOptions::default()
            };
            let opened = Database::open(&files[0], options, Arc::new(SystemClock::start())).await;
            opened.expect("it opens")
        };
        let check = |step: &str| {
            for file in &files {
                assert!(is_locked(file), "{step} unlocked {}", file.display());
            }
        };
        let live = open(false).await;
        check("opening");
        for read_only in [true, false] {
            open(read_only).await.close().await.expect("closed");
            check("opening it again");
        }
        let source = PassphraseSource::File(home.passphrase());
        let archive = BackupOutput::new(&place.home, home.beside("backup"), false, source);
        let profile = Arc::new(place.clone());
        let clock = Arc::new(SystemClock::start());
        let made = backup::make(
            profile,
            Box::new(archive),
            Default::default(),
            clock,
            &Progress::default(),
        )
        .await;
        made.expect("a backup");
        check("a backup");
        let found = checks::run(&place, |_| Ok(())).await.expect("checks");
        check("the doctor");
        report::of_profile(&place, &found, &[]).await;
        check("a report");
        for file in &files {
            BackupInput::open(file).expect_err("it is no backup");
            secret_file::read_key_text(file).expect_err("it is no owner key");
            check("choosing the wrong file");
        }
        live.close().await.expect("closed");
    }
}

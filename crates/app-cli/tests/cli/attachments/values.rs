//! Entries that hold a file.

use std::fs;

use super::{ONLY_ASKED, command, configure, give, in_lobby, json, printed, says};
use crate::{
    family::{member, ok, owner},
    program::{Running, run},
    samples::noise,
};

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_large_value_comes_to_another_member_byte_for_byte() {
    let (mika, _node) = owner();
    let ken = member(&mika, "ken");
    configure(&ken, ONLY_ASKED);
    let mut watch = Running::start(&mut command(&mika, "kv watch family --current"));
    let manual = give(&mika, "manual.pdf", noise(600_000));
    let written = json(&mika, "kv put family manual --file manual.pdf --ttl 1h");
    assert_eq!(written["file"]["size"], 600_000);
    assert!(written["expires_at"].is_string(), "{written}");
    watch.wait_for("manual = (file, 600 kB");
    let log = "a line\r\n".repeat(10_000);
    run(&mut command(&mika, "kv put family log -"), &log).check(0, &[]);
    says(
        &mika,
        "kv put family manual --file manual.pdf --if-revision none --wait 0",
    )
    .check(9, &[]);
    let mut left = fs::read_dir(mika.path()).expect("the profile").flatten();
    assert!(!left.any(|found| found.file_name().to_string_lossy().starts_with('.')));

    // Ken has no node.
    assert!(printed(&ken, "kv get family log --fresh") == log.as_bytes());
    assert!(says(&ken, "kv list family").out.contains("(file, 600 kB)"));
    assert_eq!(
        written["value"],
        says(&ken, "kv get family manual --reference").out
    );
    #[cfg(unix)]
    {
        let mut terminal =
            crate::terminal::Terminal::start(&mut command(&ken, "kv get family manual"));
        terminal
            .wait_for("a file of 600 kB; to save it: kukuri file get family --key manual -o FILE");
        assert_eq!(terminal.end(), Some(0));
    }
    assert_eq!(
        json(&ken, "kv get family manual")["file"]["state"],
        "absent"
    );
    assert!(printed(&ken, "kv get family manual") == manual);
    assert!(printed(&ken, "file get family --key manual -o -") == manual);
    assert!(
        says(&ken, "kv history family manual")
            .out
            .contains("(file, 600 kB")
    );

    // Any member can delete the key, and both can still read the value back.
    json(&ken, "kv delete family manual");
    let revision = written["revision"].as_str().expect("a revision");
    for reader in [&mika, &ken] {
        assert!(
            printed(
                reader,
                &format!("kv get family manual --revision {revision}")
            ) == manual
        );
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_export_takes_its_files_along_or_says_that_it_does_not() {
    let mika = in_lobby("mika");
    ok(&mika, &["topic", "join", "shed"]);
    let manual = give(&mika, "manual.pdf", noise(100_000));
    for (key, value) in [("a", "1"), ("m", "--file=manual.pdf"), ("z", "2")] {
        json(&mika, &format!("kv put lobby {key} {value} --wait 0"));
    }
    let lines = says(&mika, "kv export lobby");
    lines.check(0, &["keys that hold a file: 1", "--files DIR"]);
    give(&mika, "lines", lines.out.into_bytes());
    assert_eq!(
        json(&mika, "kv import lobby lines --wait 0")["unchanged"],
        3
    );
    says(&mika, "kv import shed lines").check(2, &["'m' holds a file", "nothing was written"]);
    let import = "kv import shed lines --files out --wait 0";
    let missing = format!("the file of 'm' is not at out{}", std::path::MAIN_SEPARATOR);
    says(&mika, import).check(8, &[&missing]);

    let exported = says(&mika, "kv export lobby --files out");
    assert!(!exported.err.contains("--files"), "{exported:#?}");
    let imported = says(&mika, import);
    imported.check(0, &["Nobody has manual.pdf yet"]);
    assert_eq!(imported.out.lines().next(), Some("3 written, 0 unchanged"));
    assert!(printed(&mika, "kv get shed m") == manual);
    assert_eq!(json(&mika, import)["unchanged"], 3);
}

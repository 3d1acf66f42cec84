//! `--attach *.txt`, as a shell expands it.

use std::fs;

use crate::program::{Home, json_of, run, says};

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_further_files_after_one_attach_are_refused_and_never_the_text() {
    let home = Home::new();
    says(&home, &["topic", "join", "lobby"]).check(0, &[]);
    for name in ["a.txt", "b.txt", "c.txt"] {
        fs::write(home.beside(name), name).expect("written");
    }
    let post = |args: &[&str]| {
        let mut command = home.kukuri(&[&["post", "lobby", "--wait", "0"], args].concat());
        run(command.current_dir(home.beside("")), "")
    };
    for args in [
        &["--attach", "a.txt", "b.txt"][..],
        &["--attach", "a.txt", "b.txt", "c.txt"],
        &["look", "--attach", "a.txt", "b.txt"],
    ] {
        post(args).check(2, &["'b.txt'", "--attach FILE --attach FILE"]);
    }
    let read = json_of(&home, &["read", "lobby"]);
    assert_eq!(read["posts"].as_array().map(Vec::len), Some(0), "{read}");

    post(&["--attach", "a.txt", "no file"]).check(0, &[]);
    post(&["b.txt", "--attach", "a.txt"]).check(0, &[]);
}

//! `kukuri demo`: three nodes meet by the DHT alone and agree.

use crate::program::{Home, run};

#[test]
fn three_nodes_find_each_other_and_hold_the_same_posts() {
    check(&Home::new());
}

pub fn check(home: &Home) {
    let said = run(&mut home.bare(&["demo"]), "");
    assert!(said.out.contains("by DHT in"), "{said:#?}");
    assert!(said.out.contains("150 posts, 300 deliveries"), "{said:#?}");
    let row = |name: &str| {
        let row = said.out.lines().find(|line| line.starts_with(name));
        row.unwrap_or_else(|| panic!("{name} is missing: {said:#?}"))
    };
    assert!(row("every node found").ends_with("ok"), "{said:#?}");
    assert!(
        row("posts on each node").contains("aoi 150, taro 150, mika 150"),
        "{said:#?}"
    );
    assert!(
        row("all nodes hold the same posts").contains("yes"),
        "{said:#?}"
    );
    // A busy machine may miss the timings; then the exit code says so, and nothing else is wrong.
    let missed = ["99 % of the posts", "half of the posts"]
        .iter()
        .any(|name| row(name).ends_with("missed"));
    assert_eq!(said.code, Some(i32::from(missed)), "{said:#?}");
    assert!(!home.path().exists(), "no profile was made");
}

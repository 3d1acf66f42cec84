//! `kukuri demo`: three nodes meet by the DHT alone and agree.

use crate::program::{Home, run};

#[test]
fn three_nodes_find_each_other_and_hold_the_same_posts() {
    let out = check(&Home::new());
    assert_eq!(out.contains("unoptimised"), cfg!(debug_assertions), "{out}");
}

/// Runs the demo, and returns its output.
pub fn check(home: &Home) -> String {
    let said = run(&mut home.bare(&["demo"]), "");
    said.check(0, &[]);
    assert!(said.out.contains("by DHT in"), "{said:#?}");
    let meetings = said.out.lines().filter(|line| {
        line.starts_with("  ") && (line.contains(" found ") || line.contains(" told "))
    });
    assert!(
        matches!(meetings.count(), 2 | 3),
        "one line for each pair: {said:#?}"
    );
    assert!(
        said.out.contains("150 messages, 300 deliveries"),
        "{said:#?}"
    );
    for (label, end) in [
        ("every node found", "s"),
        ("half of the messages", "s"),
        ("99 % of the messages", "s"),
        ("messages on each node", "aoi 150, taro 150, mika 150"),
        ("all nodes hold all messages", "yes"),
    ] {
        let mut lines = said.out.lines();
        let has_row = lines.any(|line| line.starts_with(label) && line.ends_with(end));
        assert!(has_row, "{label}: {said:#?}");
    }
    assert!(!home.path().exists(), "no profile was made");
    said.out
}

//! What the rules mean for people, in short stories.

use rstest::rstest;

use crate::histories::History;

/// A and B are admins, C and D are members, and a device of A began an epoch.
const START: [&str; 8] = [
    "A join -/a1",
    "owner admin A",
    "A invite link",
    "B join link/b1",
    "owner admin B",
    "C join link/c1",
    "D join link/d1",
    "a1 epoch -",
];

/// Tells a story behind the start. Each act knows the start alone, as if all happened at the same
/// time; after "then" it knows everything before it. Returns who is in, and whether a new epoch is
/// due.
fn told(story: &str) -> (String, bool) {
    let mut history = History::new();
    let story = story.split(';').map(str::trim);
    let start = START.iter().map(|act| ("then", *act));
    let acts = story.map(|act| match act.strip_prefix("then ") {
        Some(act) => ("then", act),
        None => ("meanwhile", act),
    });
    for (when, act) in start.chain(acts) {
        let known = match when {
            "then" => history.len(),
            _ => START.len(),
        };
        let words: Vec<&str> = act.split(' ').collect();
        let [by, op, what] = words[..] else {
            panic!("{act:?} is not an act");
        };
        let known: Vec<String> = (0..known).map(|number| number.to_string()).collect();
        let parents = if op == "join" || known.is_empty() {
            "-".to_owned()
        } else {
            known.join(",")
        };
        history.add(by, op, what, &parents);
    }
    let state = history.state();
    let words = history.words(&state);
    let (members, _) = words.split_once(';').expect("members come first");
    (members.to_owned(), state.epochs.is_empty())
}

#[rstest]
#[case::two_admins_remove_one_each("A remove C; B remove D", "A* B*", true)]
#[case::two_admins_remove_each_other("A remove B; B remove A", "A* B* C D", false)]
#[case::an_admin_is_removed_while_removing("owner remove B; B remove C", "A* C D", true)]
#[case::the_owner_knew_what_the_admin_did("B remove C; then owner remove B", "A* D", true)]
#[case::the_owner_undoes_what_an_admin_did(
    "B remove C; B invite x; F join x/f1; owner remove B",
    "A* C D",
    true
)]
#[case::a_removed_admin_invites_a_friend(
    "owner remove B; then B invite x; F join x/f1",
    "A* C D",
    true
)]
#[case::the_owner_names_whom_an_admin_removes("B remove C; owner admin C", "A* B* C* D", false)]
#[case::what_somebody_said_before_being_admin(
    "C remove D; then owner admin C",
    "A* B* C* D",
    false
)]
#[case::somebody_comes("F join link/f1", "A* B* C D F", false)]
#[case::all_invites_are_withdrawn("A withdraw -", "A* B* C D", false)]
#[case::somebody_comes_by_an_invite_that_is_withdrawn(
    "A withdraw -; F join link/f1",
    "A* B* C D",
    true
)]
#[case::they_come_again_by_a_new_one(
    "A withdraw -; F join link/f1; then A invite new; G join new/f1; then a1 epoch -",
    "A* B* C D G",
    false
)]
#[case::a_removed_member_brings_a_device(
    "A remove C; then a1 epoch -; then C device c2; then c2 epoch -",
    "A* B* D",
    false
)]
#[case::a_member_leaves("C putout c1", "A* B* C D", true)]
fn the_story_ends_well(#[case] story: &str, #[case] members: &str, #[case] is_epoch_due: bool) {
    assert_eq!(told(story), (members.to_owned(), is_epoch_due));
}

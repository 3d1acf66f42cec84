//! The kinds of events, as live SQL names them.
//!
//! SQLite uses a partial index only if the query repeats the index's condition, so the kinds must stand in the text and
//! cannot be parameters. The test below holds each list to the domain's rule. Migrations keep their own numbers, because
//! they never change.

/// A kind, or a list of kinds for `IN`.
macro_rules! kinds {
    (posts) => {
        "(1, 9)"
    };
    // The index `events_expiring` has the same list, so a further kind needs a migration.
    (other_erasable) => {
        "(7, 1010, 9479, 9481)"
    };
    (message_parts_and_deletions) => {
        "(1, 5, 7, 9, 1010)"
    };
    (deletion) => {
        "5"
    };
    (small_copy) => {
        "9481"
    };
    (entry) => {
        "30078"
    };
}

pub(crate) use kinds;

#[cfg(test)]
mod tests {
    use kukuri_domain::{
        entry::ENTRY_KIND,
        event::{
            ERASABLE_KINDS, SMALL_COPY_KIND, is_message_part, is_post, membership::is_deletion,
        },
    };

    #[track_caller]
    fn check(sql: &str, is_meant: impl Fn(u16) -> bool) {
        let listed = sql.trim_matches(['(', ')']).split(", ");
        let listed = Vec::from_iter(listed.map(|kind| kind.parse::<u16>().expect("a kind")));
        assert_eq!(
            listed,
            Vec::from_iter((0..=u16::MAX).filter(|kind| is_meant(*kind)))
        );
    }

    #[test]
    fn each_list_has_exactly_the_kinds_of_the_domains_rule() {
        check(kinds!(posts), is_post);
        check(kinds!(other_erasable), |kind| {
            ERASABLE_KINDS.contains(&kind) && !is_post(kind)
        });
        check(kinds!(posts), |kind| {
            ERASABLE_KINDS.contains(&kind) && is_post(kind)
        });
        check(kinds!(message_parts_and_deletions), |kind| {
            is_message_part(kind) || is_deletion(kind)
        });
        check(kinds!(deletion), is_deletion);
        check(kinds!(small_copy), |kind| kind == SMALL_COPY_KIND);
        check(kinds!(entry), |kind| kind == ENTRY_KIND);
    }
}

//! The lines of `kukuri sync`.

use kukuri_application::views::SyncView;

use crate::language::say;

/// What came of one topic's sync.
pub fn synced(view: &SyncView) -> String {
    match (view.met, view.complete) {
        (true, true) => say!("#{topic}: in step with a member", topic = view.topic),
        (true, false) => say!(
            "#{topic}: met a member, but the exchange is not complete",
            topic = view.topic
        ),
        (false, _) => say!("#{topic}: no member answered", topic = view.topic),
    }
}

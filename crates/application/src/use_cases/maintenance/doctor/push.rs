//! The check of `doctor` for push notifications: whether the browsers' push services accept what the node sends.

use super::Outcome;
use crate::{
    catalogue::{causes::Cause, findings::Finding},
    use_cases::maintenance::doctor::NodeReports,
    views::PushObservation,
};

/// Checks the push notifications. Returns `None` if no browser has subscribed to them.
pub(super) async fn check(client: &dyn NodeReports) -> Option<Outcome> {
    // A failure is ignored here, because the check in `web` reports it.
    judge(client.check_push().await.ok()?)
}

fn judge(observed: PushObservation) -> Option<Outcome> {
    let count = observed.subscribed;
    let lacks_contact = count > 0 && !observed.has_contact;
    // `has_contact` says whether the node has a contact address to give the push services, which some of them require.
    let failed = observed.failed.into_iter().next();
    let failed = failed.map(|(browser, text)| Outcome::warn(Finding::PushFailed { browser, text }));
    Some(match (failed, lacks_contact) {
        (Some(failed), true) => failed.with_cause(Cause::PushContact),
        (Some(failed), false) => failed.with_cause(Cause::PushFailed),
        (None, true) => Outcome::warn(Finding::NoPushContact).with_cause(Cause::PushContact),
        (None, false) if count == 0 => return None,
        (None, false) => Outcome::ok(Finding::PushOn { count }),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_missing_contact_and_a_refusal_have_their_causes() {
        let cause = |subscribed, has_contact, has_failed: bool| {
            let failed = has_failed.then(|| ("phone".to_owned(), "403".to_owned()));
            let outcome = judge(PushObservation {
                subscribed,
                has_contact,
                failed: Vec::from_iter(failed),
            });
            outcome.map(|it| it.diagnosis.map(|found| found.cause))
        };
        assert_eq!(cause(0, false, false), None);
        assert_eq!(cause(1, true, false), Some(None));
        assert_eq!(cause(1, false, false), Some(Some(Cause::PushContact)));
        assert_eq!(cause(1, false, true), Some(Some(Cause::PushContact)));
        assert_eq!(cause(0, true, true), Some(Some(Cause::PushFailed)));
    }
}

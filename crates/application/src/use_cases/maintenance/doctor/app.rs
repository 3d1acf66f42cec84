//! The check of `doctor` for a phone that reaches its node from anywhere.
//!
//! Such a phone loads the web app from a static host, and then connects to the node through a relay. Both must work.

use super::Outcome;
use crate::{
    catalogue::{
        causes::Cause,
        findings::Finding,
        problems::{BrowserProblem, Problem},
    },
    views::SiteObservation,
};

/// Judges what the probe saw at the static `host`. `has_relay` says whether the check of the relays has passed.
pub(super) fn judge(host: Result<SiteObservation, BrowserProblem>, has_relay: bool) -> Outcome {
    let unusable = |problem: BrowserProblem| Finding::AppUnusable {
        why: Problem::from(problem).words(),
    };
    match host {
        Err(problem @ (BrowserProblem::PublicUrlFirst | BrowserProblem::ModeWithoutRelays)) => {
            Outcome::skipped(unusable(problem))
        }
        // No cause is named here, because the check of the relays has named it.
        _ if !has_relay => Outcome::fails(unusable(BrowserProblem::NoRelayForPhones)),
        Err(problem) => Outcome::fails(unusable(problem)).with_cause(Cause::WebApp),
        Ok(host) if host.is_behind => Outcome::warn(Finding::AppBehind { url: host.url }),
        Ok(SiteObservation { url, files, .. }) => Outcome::ok(Finding::AppServed { url, files }),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::views::CheckResult;

    #[test]
    fn a_host_that_is_behind_still_works_and_none_does_without_a_relay() {
        let url = || "https://app.example".to_owned();
        let host = |is_behind| SiteObservation {
            url: url(),
            files: 3,
            is_behind,
        };
        let too_old = BrowserProblem::HostTooOld { url: url() };
        let unused = BrowserProblem::ModeWithoutRelays;
        for (host, has_relay, result, cause) in [
            (Ok(host(false)), true, CheckResult::Ok, None),
            (Ok(host(true)), true, CheckResult::Warn, None),
            (Ok(host(false)), false, CheckResult::Fails, None),
            (Err(too_old), true, CheckResult::Fails, Some(Cause::WebApp)),
            (Err(unused), false, CheckResult::Skipped, None),
        ] {
            let outcome = judge(host, has_relay);
            let found = outcome.diagnosis.map(|found| found.cause);
            assert_eq!((outcome.result, found), (result, cause));
        }
    }
}

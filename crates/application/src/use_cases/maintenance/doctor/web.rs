//! The check of `doctor` for the web server that browsers and phones use: its port, certificate and public address.

use kukuri_domain::UnixMs;

use super::Outcome;
use crate::{
    Failure,
    catalogue::{causes::Cause, findings::Finding},
    use_cases::maintenance::doctor::{NodeReports, Probe},
    views::WebObservation,
};

/// Checks the web server of a running node. Returns `None` if no browser needs it.
pub(super) async fn check(client: &dyn NodeReports) -> Option<Outcome> {
    match client.check_web().await {
        Ok(observed) => observed.map(|observed| judge(observed, client.now())),
        Err(failure) => Some(closed(&failure)),
    }
}

/// Checks the web settings while no node runs. Returns `None` if a node could serve with them.
pub(super) async fn check_settings(probe: &dyn Probe) -> Option<Outcome> {
    probe.web_settings().await.err().as_ref().map(closed)
}

impl WebObservation {
    /// Whether its certificate or its public address keeps browsers out.
    pub fn has_obstacle(&self, now: UnixMs) -> bool {
        self.ended_at(now).is_some() || self.public_url_error.is_some()
    }

    /// When the certificate expired, if it has.
    fn ended_at(&self, now: UnixMs) -> Option<UnixMs> {
        self.certificate_ends_at.filter(|end| *end < now)
    }
}

fn closed(failure: &Failure) -> Outcome {
    let code = failure.code.as_str().to_owned();
    let text = failure.in_one_line();
    Outcome::fails(Finding::Failed { code, text }).with_cause(Cause::WebClosed)
}

fn judge(observed: WebObservation, now: UnixMs) -> Outcome {
    let ended_at = observed.ended_at(now);
    let WebObservation { listen, url, .. } = observed;
    if let Some(end) = ended_at {
        let end = chrono::DateTime::from_timestamp_millis(end.0.cast_signed());
        let date = end.unwrap_or_default().date_naive().to_string();
        Outcome::fails(Finding::CertificateEnded { date }).with_cause(Cause::WebCertificate)
    } else if let Some(cause) = observed.public_url_error {
        Outcome::fails(Finding::PublicUrlWrong { url, cause }).with_cause(Cause::WebPublicUrl)
    } else if observed.asks_for_password {
        Outcome::skipped(Finding::PublicUrlLocked { url })
    } else if observed.is_confined {
        let address = listen.to_string();
        Outcome::warn(Finding::WebOnLoopback { address }).with_cause(Cause::WebLoopback)
    } else {
        Outcome::ok(Finding::WebServed { url })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_obstacle_has_its_cause() {
        let cause = |change: fn(&mut WebObservation)| {
            let mut observed = WebObservation {
                listen: ([0, 0, 0, 0], 4880).into(),
                url: "https://home.example".to_owned(),
                is_confined: false,
                certificate_ends_at: Some(UnixMs(9_000)),
                public_url_error: None,
                asks_for_password: false,
            };
            change(&mut observed);
            let outcome = judge(observed, UnixMs(5_000));
            outcome.diagnosis.map(|found| found.cause)
        };
        assert_eq!(cause(|_| {}), None);
        assert_eq!(cause(|it| it.is_confined = true), Some(Cause::WebLoopback));
        let ended = cause(|it| it.certificate_ends_at = Some(UnixMs(4_000)));
        assert_eq!(ended, Some(Cause::WebCertificate));
        let wrong = cause(|it| it.public_url_error = Some("refused".to_owned()));
        assert_eq!(wrong, Some(Cause::WebPublicUrl));
    }
}

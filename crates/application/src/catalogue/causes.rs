//! The causes that `kukuri doctor` and `kukuri explain` can name as the first thing to mend.
//!
//! Several checks may fail for one reason, so the causes are ordered from the most basic to the most remote, and only
//! the first is reported. Programs know each cause by its code, which must never be renamed. `table` lists them.

mod table;

use serde::{Deserialize, Serialize};

use crate::catalogue::{Remedy, Words};

pub use table::Cause;

/// The result of a diagnosis, as JSON carries it. All fields are empty if nothing has to be mended.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Conclusion {
    /// The first thing that has to be mended, in English; `None` if nothing has to.
    pub cause: Option<String>,
    /// How to mend it, in English.
    pub remedy: Option<String>,
    /// The code of the cause, for programs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub cause_code: Option<String>,
    /// The cause and its remedy as data. `None` if the node names a cause that this program does not know.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "kukuri_protocol::json::known"
    )]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub diagnosis: Option<Diagnosis>,
    /// The cause in every language. `None` if there is none, and in the form that `--json` prints.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub cause_words: Option<Words>,
    /// The remedy in every language, without commands. `None` whenever `cause_words` is.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub remedy_words: Option<Words>,
}

impl Conclusion {
    /// Picks, of all that was found, the cause that has to be mended first.
    pub fn of(found: impl IntoIterator<Item = Diagnosis>) -> Self {
        let mut found: Vec<Diagnosis> = found.into_iter().collect();
        // A network without UDP (`RelayOnly`) or without IPv4 (`OnlyIpv6`) explains why the DHT is silent, so drop
        // `Dht` if either was found. They cannot simply rank before it, because they would then also hide the causes
        // that rank in between.
        let explains_dht = |it: &Diagnosis| matches!(it.cause, Cause::RelayOnly | Cause::OnlyIpv6);
        if found.iter().any(explains_dht) {
            found.retain(|found| found.cause != Cause::Dht);
        }
        let first = found.into_iter().min_by_key(|found| found.cause);
        first.into()
    }

    /// Removes the translations and the structured diagnosis, which gives the form that `--json` prints.
    pub fn in_english(self) -> Self {
        Self {
            diagnosis: None,
            cause_words: None,
            remedy_words: None,
            ..self
        }
    }
}

impl From<Option<Diagnosis>> for Conclusion {
    fn from(diagnosis: Option<Diagnosis>) -> Self {
        let found = diagnosis.as_ref();
        Self {
            cause: found.map(|found| found.cause.to_string()),
            remedy: found.map(|found| found.remedy(Cause::remedy_with_command).en),
            cause_code: found.map(|found| found.cause.code().to_owned()),
            cause_words: found.map(|found| found.cause.words()),
            remedy_words: found.map(|found| found.remedy(Cause::remedy)),
            diagnosis,
        }
    }
}

/// The first thing that has to be mended, and how.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Diagnosis {
    /// What does not work.
    pub cause: Cause,
    /// The remedy of the specific error that a check ran into. It is shown in place of the cause's general remedy.
    #[serde(default, deserialize_with = "kukuri_protocol::json::known")]
    #[cfg_attr(feature = "typescript", ts(type = "{ kind: string } | null"))]
    pub advice: Option<Box<Remedy>>,
}

impl Diagnosis {
    /// The text of `advice` if there is one. Otherwise the cause's remedy, in the form that `of_cause` returns.
    fn remedy(&self, of_cause: fn(Cause) -> Words) -> Words {
        let advice = self.advice.as_deref();
        advice.map_or_else(|| of_cause(self.cause), Remedy::words)
    }
}

impl From<Cause> for Diagnosis {
    fn from(cause: Cause) -> Self {
        let advice = None;
        Self { cause, advice }
    }
}

impl Cause {
    /// Whether this may be only the symptom of another problem, which a check of the machine and its network could
    /// find.
    pub fn is_effect(self) -> bool {
        matches!(
            self,
            Cause::NoNetwork
                | Cause::Dht
                | Cause::RelayDown
                | Cause::NoWayThrough
                | Cause::SearchTimedOut
                | Cause::NoAddress
                | Cause::NameOrClock
                | Cause::TimeLimit
                | Cause::Multicast
                | Cause::NobodyWithSecret
                | Cause::Unanswered
                | Cause::MembersOffline
                | Cause::NobodyElse
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_cause_has_its_own_code() {
        for cause in Cause::ALL {
            let same = Cause::ALL.iter().filter(|other| {
                other.code() == cause.code() || other.to_string() == cause.to_string()
            });
            assert_eq!(same.count(), 1, "{cause:?}");
            let json = serde_json::to_string(cause).expect("JSON");
            assert_eq!(json, format!("\"{}\"", cause.code()));
        }
    }

    #[test]
    fn of_several_causes_the_one_that_may_explain_the_others_is_named() {
        let check = |found: &[Cause], expected: Option<Cause>| {
            let found = found.iter().map(|cause| Diagnosis::from(*cause));
            let conclusion = Conclusion::of(found);
            assert_eq!(conclusion.cause, expected.map(|cause| cause.to_string()));
        };
        check(&[], None);
        let table: [(&[Cause], Cause); 11] = [
            (&[Cause::Dht, Cause::RelayOnly], Cause::RelayOnly),
            (
                &[Cause::Dht, Cause::RelayOnly, Cause::Removed],
                Cause::Removed,
            ),
            (&[Cause::UdpBlocked, Cause::Proxy], Cause::Proxy),
            (&[Cause::Dht, Cause::UdpBlocked], Cause::UdpBlocked),
            (&[Cause::UdpBlocked, Cause::FalseNames], Cause::FalseNames),
            (&[Cause::NobodyElse, Cause::Multicast], Cause::Multicast),
            (&[Cause::NoWayThrough, Cause::RelayDown], Cause::RelayDown),
            (
                &[Cause::NoWayThrough, Cause::WrongInterface],
                Cause::WrongInterface,
            ),
            (&[Cause::Dht, Cause::KeyringLocked], Cause::KeyringLocked),
            (&[Cause::KeyringSlow, Cause::DiskFull], Cause::DiskFull),
            (&[Cause::Multicast, Cause::Removed], Cause::Removed),
        ];
        for (found, expected) in table {
            check(found, Some(expected));
        }
    }

    #[test]
    fn a_cause_of_a_later_version_stays_readable() {
        let said = r#"{"cause":"the moon is full","remedy":"wait","cause_code":"moon",
            "diagnosis":{"cause":"moon","advice":null}}"#;
        let read: Conclusion = serde_json::from_str(said).expect("a conclusion");
        assert_eq!(read.cause.as_deref(), Some("the moon is full"));
        assert_eq!(read.diagnosis, None);
    }
}

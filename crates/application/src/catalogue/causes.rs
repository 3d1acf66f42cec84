//! The causes that `kukuri doctor` and `kukuri explain` can name as the first thing to mend.
//!
//! Several checks may fail for one reason, so the causes are ordered from the most basic to the most remote, and only
//! the first is reported. Programs know each cause by its code, which must never be renamed. `words` has their texts.

mod words;

use serde::{Deserialize, Serialize};

use crate::catalogue::{Remedy, Words};

/// The result of a diagnosis, as JSON carries it. All fields are empty if nothing has to be mended.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Conclusion {
    /// The first thing that has to be mended, in English; `None` if nothing has to.
    #[serde(default)]
    pub cause: Option<String>,
    /// How to mend it, in English.
    #[serde(default)]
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
    /// The cause in every language. `None` from an older node.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub cause_words: Option<Words>,
    /// The remedy in every language, without commands. `None` from an older node.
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

macro_rules! causes {
    ($($(#[$doc:meta])* $name:ident = $code:literal,)*) => {
        /// Something that has to be mended. Of several causes the first in this list is reported, because the later
        /// ones may follow from it.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
        pub enum Cause {
            $($(#[$doc])* #[serde(rename = $code)] $name,)*
        }

        impl Cause {
            /// Every cause.
            pub const ALL: &[Cause] = &[$(Cause::$name),*];

            /// The word in JSON.
            pub fn code(self) -> &'static str {
                match self {
                    $(Cause::$name => $code,)*
                }
            }
        }
    };
}

causes! {
    /// The disk is full.
    DiskFull = "disk_full",
    /// The database cannot be written.
    ReadOnly = "read_only",
    /// The database is damaged.
    DatabaseDamaged = "database_damaged",
    /// A newer version made the database.
    OldProgram = "old_program",
    /// The database cannot be used.
    Database = "database",
    /// The disk has less free space than `storage.disk_free_min`.
    DiskLow = "disk_low",

    /// The keyring is locked.
    KeyringLocked = "keyring_locked",
    /// The keyring does not answer in time.
    KeyringSlow = "keyring_slow",
    /// There is no keyring.
    NoKeyring = "no_keyring",
    /// The keys cannot be read.
    Keys = "keys",

    /// Another program has the profile.
    ProfileInUse = "profile_in_use",
    /// The running node and this program are of different versions.
    NodeVersion = "node_version",
    /// The running node does not answer.
    Node = "node",
    /// Something killed the last node.
    NodeKilled = "node_killed",
    /// A configured port is taken.
    PortTaken = "port_taken",
    /// The node listens on an interface that does not lead to the others.
    WrongInterface = "wrong_interface",

    /// The clock is ahead: others refuse what is written here.
    ClockAhead = "clock_ahead",
    /// The clock is behind: what others write comes late.
    ClockBehind = "clock_behind",

    /// The DNS server gives an address for a name that does not exist.
    FalseNames = "false_names",
    /// The proxy does not open a tunnel to a relay.
    Proxy = "proxy",
    /// No relay answers directly, and the environment names a proxy that a node cannot use.
    ProxyIgnored = "proxy_ignored",
    /// The certificate of a relay is not trusted.
    RelayCertificate = "relay_certificate",
    /// There is no way to the internet.
    NoInternet = "no_internet",
    /// No interface is up but the loopback.
    NoNetwork = "no_network",
    /// The network lets no UDP through.
    UdpBlocked = "udp_blocked",
    /// The DHT cannot be reached.
    Dht = "dht",

    /// Somebody removed this device from a private topic.
    Removed = "removed",
    /// The invite to a private topic has expired.
    InviteEnded = "invite_ended",
    /// The invite was withdrawn.
    InviteWithdrawn = "invite_withdrawn",
    /// Somebody else has used the invite.
    InviteUsed = "invite_used",
    /// This device does not belong to a private topic.
    NotInTopic = "not_in_topic",
    /// A member's device refuses this one. It was restored from a backup, and its membership log does not list this
    /// device.
    UnknownToMember = "unknown_to_member",
    /// This device has joined by a shared secret, and only looks for the others in ways that cannot bring such machines
    /// together, such as `network.peers`.
    SecretNeedsDiscovery = "secret_needs_discovery",
    /// The members of a private topic encrypt with another secret than this device does.
    OtherSecret = "other_secret",
    /// This device belongs to a private topic, and lacks its secret.
    NoSecretYet = "no_secret_yet",
    /// A peer answers this device's request to enter, but sends no membership log: it is busy, has left, or does not
    /// know the invite.
    NoLogYet = "no_log_yet",
    /// No member of a private topic has answered yet.
    NoMemberOnline = "no_member_online",

    /// Members speak another version of the protocol.
    OtherVersion = "other_version",
    /// A peer answers, and is not in the topic.
    PeerElsewhere = "peer_elsewhere",
    /// The network lets no UDP through, and a relay works.
    RelayOnly = "relay_only",
    /// The network has only IPv6, and the DHT needs IPv4.
    OnlyIpv6 = "only_ipv6",
    /// A relay demands another version of its protocol.
    RelayVersion = "relay_version",
    /// A relay answers, and refuses the handshake.
    RelayRefuses = "relay_refuses",
    /// No relay can be reached.
    RelayDown = "relay_down",
    /// Members were found, and nothing gets through to them.
    NoWayThrough = "no_way_through",
    /// Members were found, and the search for their addresses ran out of time.
    SearchTimedOut = "search_timed_out",
    /// Members were found, and have published no address.
    NoAddress = "no_address",
    /// The LAN has nodes of kukuri, and none of them advertises the topic. Its name may be mistyped, or a clock may be
    /// wrong.
    NameOrClock = "name_or_clock",
    /// Every way of finding members is switched off.
    AllOff = "all_off",

    /// A check of `doctor` did not end.
    CheckHangs = "check_hangs",

    /// One of the user's devices was removed, and the checklist for shutting it out has open steps.
    LostDevice = "lost_device",

    /// Browsers are signed in, and their port cannot be opened.
    WebClosed = "web_closed",
    /// The certificate for browsers has expired.
    WebCertificate = "web_certificate",
    /// The public address for browsers does not lead to this node.
    WebPublicUrl = "web_public_url",
    /// The port for browsers is configured on the loopback, without a proxy.
    WebLoopback = "web_loopback",
    /// The host of the web app lacks a file, or has a version that does not fit.
    WebApp = "web_app",

    /// Browsers want notifications, and no contact address is configured for push services.
    PushContact = "push_contact",
    /// A push service did not take the last notification of a browser.
    PushFailed = "push_failed",

    /// The clock is wrong, but not by so much that others refuse this device's events.
    ClockOff = "clock_off",
    /// Some of the user's posts are dated in the future, and no member has them.
    DatedAhead = "dated_ahead",
    /// The DHT needs more time than it gets.
    TimeLimit = "time_limit",
    /// No configured Pkarr relay answers.
    PkarrRelayDown = "pkarr_relay_down",
    /// Multicast is not possible.
    Multicast = "multicast",
    /// A relay limits how fast this node sends.
    RelayLimits = "relay_limits",
    /// The clocks of this machine and of a member differ.
    ClocksDiffer = "clocks_differ",
    /// The clock of a member is wrong.
    ClockOfMember = "clock_of_member",
    /// This device has joined by a shared secret, and has never met anybody. The name or the secret may be mistyped.
    NobodyWithSecret = "nobody_with_secret",
    /// No member has answered since this device was restored from a backup, or joined with an owner key from a file.
    Unanswered = "unanswered",
    /// A private topic has other members, and none of them is online.
    MembersOffline = "members_offline",
    /// Nobody else is there.
    NobodyElse = "nobody_else",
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

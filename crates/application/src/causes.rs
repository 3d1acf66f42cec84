//! What has to be mended, as data: the one cause in which `doctor` and `explain` end.
//!
//! Owns the English of each cause and of what to do about it, and the words by which programs know
//! them. Other languages match the variants without a wildcard, so the compiler names a cause that has
//! no words. Must never rename one.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::advice::Advice;

/// What a diagnosis ends in. All of it is empty if nothing has to be mended.
#[derive(Debug, Clone, PartialEq, Eq, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Conclusion {
    /// The first thing that has to be mended, in English; `None` if nothing has to.
    #[serde(default)]
    pub cause: Option<String>,
    /// How, in English.
    #[serde(default)]
    pub remedy: Option<String>,
    /// The cause in a word, for programs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub cause_code: Option<String>,
    /// All of it as data. `None` from a node that knows causes which this program does not.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "crate::views::known"
    )]
    #[cfg_attr(feature = "typescript", ts(optional))]
    pub diagnosis: Option<Diagnosis>,
}

impl Conclusion {
    /// Of all that was found, what has to be mended first.
    pub fn of(found: impl IntoIterator<Item = Diagnosis>) -> Self {
        let mut found: Vec<Diagnosis> = found.into_iter().collect();
        // It explains why the DHT is silent, and is no reason to hide the causes in between.
        if found.iter().any(|found| found.cause == Cause::RelayOnly) {
            found.retain(|found| found.cause != Cause::Dht);
        }
        let first = found.into_iter().min_by_key(|found| found.cause);
        first.into()
    }

    /// The same in English only, which is the form that `--json` prints.
    pub fn in_english(self) -> Self {
        Self {
            diagnosis: None,
            ..self
        }
    }
}

impl From<Option<Diagnosis>> for Conclusion {
    fn from(diagnosis: Option<Diagnosis>) -> Self {
        let found = diagnosis.as_ref();
        Self {
            cause: found.map(|found| found.cause.to_string()),
            remedy: found.map(Diagnosis::remedy),
            cause_code: found.map(|found| found.cause.code().to_owned()),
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
    /// What to do, where the check knew better than [`Cause::remedy`].
    pub advice: Option<Advice>,
}

impl Diagnosis {
    /// What to do, in English.
    pub fn remedy(&self) -> String {
        match &self.advice {
            Some(advice) => advice.to_string(),
            None => self.cause.remedy().to_owned(),
        }
    }
}

impl From<Cause> for Diagnosis {
    fn from(cause: Cause) -> Self {
        let advice = None;
        Self { cause, advice }
    }
}

macro_rules! causes {
    ($($(#[$doc:meta])* $name:ident = $code:literal: $cause:literal, $remedy:literal;)*) => {
        /// Something that has to be mended. Of several the least is named: what is greater may follow
        /// from it.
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

            /// What to do about it.
            pub fn remedy(self) -> &'static str {
                match self {
                    $(Cause::$name => $remedy,)*
                }
            }
        }

        impl fmt::Display for Cause {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(match self {
                    $(Cause::$name => $cause,)*
                })
            }
        }
    };
}

causes! {
    /// The disk is full.
    DiskFull = "disk_full":
        "the disk is full, and kukuri can store nothing",
        "make room on this disk; kukuri goes on by itself";
    /// The database cannot be written.
    ReadOnly = "read_only":
        "the database cannot be written",
        "make the profile's folder and files writable for this user";
    /// The database is damaged.
    DatabaseDamaged = "database_damaged":
        "the database is damaged",
        "put a backup of kukuri.db in its place, or move it away: members send back what they hold";
    /// A newer version made the database.
    OldProgram = "old_program":
        "this version of kukuri is too old for the database, which a newer one made",
        "use the newer version of kukuri";
    /// The database cannot be used.
    Database = "database":
        "the database cannot be used",
        "put a backup of kukuri.db in its place, or move it away: members send back what they hold";

    /// The keyring is locked.
    KeyringLocked = "keyring_locked":
        "the keyring is locked, and without the keys in it no node starts",
        "unlock it, by logging in to the desktop or in its own program, and try again";
    /// The keyring does not answer in time.
    KeyringSlow = "keyring_slow":
        "the keyring does not answer, and without the keys in it no node starts",
        "look for a window of the keyring that waits for you, or restart the keyring";
    /// There is no keyring.
    NoKeyring = "no_keyring":
        "no keyring is available here, and without the keys in it no node starts",
        "start the keyring of this desktop session, or keep the keys of a new profile in a file";
    /// The keys cannot be read.
    Keys = "keys":
        "the keys cannot be read, and without them no node starts",
        "see where the keys of this profile are: kukuri status";

    /// Another program has the profile.
    ProfileInUse = "profile_in_use":
        "another program has this profile, and is no node that answers",
        "close that program, or use another profile with --profile NAME";
    /// The running node and this program are of different versions.
    NodeVersion = "node_version":
        "the running node is of another version than this program",
        "use the same version of kukuri for both, or stop that one first";
    /// The running node does not answer.
    Node = "node":
        "the running node does not answer",
        "stop that process and start it again: kukuri up";
    /// Something killed the last node.
    NodeKilled = "node_killed":
        "something killed the last node: a time limit of its service, a lack of memory, or a power cut",
        "start it again: kukuri up; if that repeats itself, raise the limits of the service";
    /// A configured port is taken.
    PortTaken = "port_taken":
        "another program has the port that kukuri is to use",
        "close that program, or choose another port in network.bind or metrics.addr";
    /// The node listens on an interface that does not lead to the others.
    WrongInterface = "wrong_interface":
        "the node listens on an interface by which nobody reaches it",
        "leave out network.bind to listen on every interface, or set it to an address of the right one";

    /// The clock is ahead: others refuse what is written here.
    ClockAhead = "clock_ahead":
        "this machine's clock is wrong, and others refuse its posts",
        "set the clock, best by switching on network time";
    /// The clock is behind: what others write comes late.
    ClockBehind = "clock_behind":
        "this machine's clock is wrong, and posts of others come late",
        "set the clock, best by switching on network time";

    /// The name server answers falsely.
    FalseNames = "false_names":
        "the name server of this network answers falsely, as before the login to a guest network",
        "log in to the network with a browser, or use another name server";
    /// The proxy does not open a tunnel to a relay, or is of a kind that a node cannot use.
    Proxy = "proxy":
        "no relay can be reached through the proxy",
        "check the address and the password in HTTPS_PROXY, and whether the proxy allows the relay; if the relay needs no proxy, name it in NO_PROXY";
    /// The certificate of a relay is not trusted.
    RelayCertificate = "relay_certificate":
        "the certificate of the relay is not trusted",
        "if a private CA signed it, set network.ca_file to that CA's certificate; otherwise check the relay's name and this machine's clock";
    /// There is no way to the internet.
    NoInternet = "no_internet":
        "this machine has no way to the internet",
        "check the network; behind a proxy set HTTPS_PROXY; on a LAN without internet set network.mode to lan";
    /// The network lets no UDP through.
    UdpBlocked = "udp_blocked":
        "UDP to the internet is blocked by this network (TCP works)",
        "allow outgoing UDP; or use a relay over HTTPS (network.mode = \"internet\", network.relays), and join by a ticket or by network.peers";
    /// The DHT cannot be reached.
    Dht = "dht":
        "the DHT cannot be reached",
        "set discovery.dht.bootstrap to nodes that answer, or name peers in network.peers";

    /// Somebody removed this device from a private topic.
    Removed = "removed":
        "you were removed from a private topic",
        "ask an admin for a ticket, and join with it: kukuri topic accept";
    /// The invite to a private topic has ended.
    InviteEnded = "invite_ended":
        "the invite to a private topic ended before a member let you in",
        "ask an admin for a new ticket, and join with it: kukuri topic accept";
    /// The invite was withdrawn.
    InviteWithdrawn = "invite_withdrawn":
        "the invite to a private topic was withdrawn",
        "ask an admin for a new ticket, and join with it: kukuri topic accept";
    /// Somebody else has used the invite.
    InviteUsed = "invite_used":
        "the invite to a private topic was for one person, and somebody else has used it",
        "tell the person who invited you, and ask for a new ticket";
    /// This device does not belong to a private topic.
    NotInTopic = "not_in_topic":
        "this device does not belong to one of your private topics",
        "ask an admin for a ticket, and join with it: kukuri topic accept";
    /// Members have another secret of a private topic than this device.
    OtherSecret = "other_secret":
        "members answer, and have another secret of this private topic",
        "leave kukuri running until a member sends the new one, or ask an admin for a ticket";
    /// This device belongs to a private topic, and lacks its secret.
    NoSecretYet = "no_secret_yet":
        "you are a member of a private topic, and its secret is not here yet",
        "leave kukuri running until a member who has the secret is online";
    /// A peer answers a newcomer without the log: it is busy, has left, or does not know the invite.
    NoLogYet = "no_log_yet":
        "a peer answers, and has not sent the log of the private topic yet",
        "leave kukuri running; if nothing changes, that peer has left or does not know the invite: ask for a new ticket";
    /// No member of a private topic has answered yet.
    NoMemberOnline = "no_member_online":
        "no member of a private topic has answered this device yet",
        "ask a member to start their node; yours goes on asking while it runs";

    /// Members speak another version of the protocol.
    OtherVersion = "other_version":
        "a member speaks another version of kukuri's protocol",
        "use the newest version of kukuri on both sides";
    /// A peer answers, and is not in the topic.
    PeerElsewhere = "peer_elsewhere":
        "a peer answers, and has not joined this topic",
        "join the topic there, by the same name letter by letter";
    /// The network lets no UDP through, and a relay works.
    RelayOnly = "relay_only":
        "UDP is blocked: a relay works, but members are not found by the name of a topic",
        "tickets and remembered members work; for a new public topic set network.peers to the peer that /status shows on a member's machine, or allow outgoing UDP";
    /// No relay can be reached.
    RelayDown = "relay_down":
        "no relay can be reached, and some members may need one",
        "see whether the relay in network.relays runs, or leave the setting out to use the public ones";
    /// Members were found, and nothing gets through to them.
    NoWayThrough = "no_way_through":
        "members were found, but no packet gets through: NATs or firewalls are on both sides, and no relay helps",
        "use relays (network.mode = \"internet\"), or open the UDP port that `kukuri status` shows on one side";
    /// The LAN has nodes of kukuri, and none of them shows the topic.
    NameOrClock = "name_or_clock":
        "kukuri runs on other machines of this network, and none of them is in this topic",
        "compare the name of the topic letter by letter, then the clocks";
    /// Every way of finding members is switched off.
    AllOff = "all_off":
        "every way of finding members is switched off",
        "switch one on, such as discovery.mdns.enabled, or name peers in network.peers";

    /// The clock is wrong by less than what others refuse.
    ClockOff = "clock_off":
        "this machine's clock is wrong, and posts stand in a wrong order",
        "set the clock, best by switching on network time";
    /// The DHT needs more time than it gets.
    TimeLimit = "time_limit":
        "the DHT does not answer within its time limit",
        "raise discovery.dht.timeout_ms, or see why this network is slow or loses packets";
    /// No configured Pkarr relay answers.
    PkarrRelayDown = "pkarr_relay_down":
        "no Pkarr relay answers, and members that need one do not find this node's address",
        "see whether the relay in network.pkarr_relays runs, and whether its address is right";
    /// Multicast is not possible.
    Multicast = "multicast":
        "members on the same LAN are not found by multicast",
        "connect to a network, or allow multicast on this one (guest networks often forbid it)";
    /// The clocks of this machine and of a member differ.
    ClocksDiffer = "clocks_differ":
        "the clocks of this machine and of a member differ",
        "look which of the two is wrong, and set it, best by switching on network time";
    /// The clock of a member is wrong.
    ClockOfMember = "clock_of_member":
        "the clock of a member is wrong; this machine's clock is right",
        "ask that member to set the clock, best by switching on network time";
    /// Nobody else is there.
    NobodyElse = "nobody_else":
        "everything works, and nobody else is in the topic now",
        "tell others the name of the topic, or invite them if it is private; leave kukuri running, and it connects when they come";
}

impl Cause {
    /// Whether a topic shows only what follows from it, so that a look at the machine and its network
    /// may find more.
    pub fn is_effect(self) -> bool {
        matches!(
            self,
            Cause::Dht
                | Cause::RelayDown
                | Cause::NoWayThrough
                | Cause::NameOrClock
                | Cause::TimeLimit
                | Cause::Multicast
                | Cause::NobodyElse
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_cause_has_a_word_of_its_own_and_says_what_to_do() {
        for cause in Cause::ALL {
            let same = Cause::ALL.iter().filter(|other| {
                other.code() == cause.code() || other.to_string() == cause.to_string()
            });
            assert_eq!(same.count(), 1, "{cause:?}");
            assert!(!cause.remedy().is_empty(), "{cause:?}");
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

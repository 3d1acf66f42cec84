//! Own requests and personal invites that have no receipt.

use kukuri_application::views::SentRequestView;

use super::devices::person_name;
use crate::{language::say, quoting::argument};

/// The warning of `kukuri status` for a request that the node does not send.
pub fn not_delivered(sent: &SentRequestView) -> String {
    if sent.waits_for_safe_topic {
        return waits_for_safe_topic(sent);
    }
    let person = person_name(&sent.to);
    let key = sent.to.pubkey.npub();
    if sent.is_talk {
        say!(
            "your request for a direct message with {person} was not delivered. To send it again: kukuri talk {key}; to give up: kukuri topic leave {name}",
            "{person} へのダイレクトメッセージのリクエストは届きませんでした。もう一度送るには: kukuri talk {key}、やめるには: kukuri topic leave {name}",
            person = person,
            key = key,
            name = argument(&sent.topic)
        )
    } else {
        say!(
            "the invite of {person} to #{topic} was not delivered. Send them one outside kukuri instead: kukuri topic invite {name}; or revoke it: kukuri topic invites {name} --all",
            "{person} への #{topic} の招待は届きませんでした。kukuri 以外の方法で招待を渡すには: kukuri topic invite {name}、取り消すには: kukuri topic invites {name} --all",
            person = person,
            topic = sent.topic,
            name = argument(&sent.topic)
        )
    }
}

/// Explains why a request has not been sent yet.
pub fn waits_for_safe_topic(sent: &SentRequestView) -> String {
    let person = person_name(&sent.to);
    if sent.is_talk {
        say!(
            "your request for a direct message with {person} waits, because a thief may read every topic that you two share. It leaves by itself when one is safe",
            "{person} さんと共通のトピックはどれも盗んだ人に読まれるおそれがあるため、ダイレクトメッセージのリクエストは待機しています。安全なトピックができしだい、自動で送られます",
            person = person
        )
    } else {
        say!(
            "the invite of {person} to #{topic} waits, because a thief may read every topic that you two share. It leaves by itself when one is safe. Or send one outside kukuri: kukuri topic invite {name}",
            "{person} さんと共通のトピックはどれも盗んだ人に読まれるおそれがあるため、#{topic} への招待は待機しています。安全なトピックができしだい、自動で送られます。kukuri 以外の方法で招待を渡すには: kukuri topic invite {name}",
            person = person,
            topic = sent.topic,
            name = argument(&sent.topic)
        )
    }
}

/// The warning of `kukuri topic leave` for a request that waits in that topic.
pub fn still_waits(sent: &SentRequestView) -> String {
    let person = person_name(&sent.to);
    if sent.is_talk {
        say!(
            "{person} lacks your request for a direct message, which waits in this topic. After you leave, it may never arrive.",
            "{person} は、このトピックで送ったダイレクトメッセージのリクエストをまだ受け取っていません。退出すると届かないことがあります。",
            person = person
        )
    } else {
        say!(
            "{person} lacks the invite to #{topic}, which waits in this topic. After you leave, it may never arrive; send one outside kukuri: kukuri topic invite {name}",
            "{person} は、このトピックで送った #{topic} への招待をまだ受け取っていません。退出すると届かないことがあるので、kukuri 以外の方法で招待を渡してください: kukuri topic invite {name}",
            person = person,
            topic = sent.topic,
            name = argument(&sent.topic)
        )
    }
}

//! What leaving or erasing a topic costs, and the topics that were left.

use kukuri_application::views::{
    LeavePreview, LeftTopicView, NamedTopic, TopicView, UnconfirmedMessage,
};
use kukuri_domain::TopicName;

use super::{
    counted,
    moves::{list_quotes, quote_unconfirmed},
};
use crate::{heard::Heard, language::say, quoting::column, text::with_sign};

/// Explains the consequences of leaving a private topic.
pub fn consequences(topic: &TopicView, preview: &LeavePreview) -> String {
    let mut lines = vec![say!(
        "You leave #{topic} on all your devices. You can still read its messages, but get no new ones.",
        "自分のすべてのデバイスで #{topic} から退出します。これまでのメッセージは読めますが、新しいメッセージは届きません。",
        topic = topic.name
    )];
    if topic.talk.is_some() {
        lines.push(say!(
            "This ends the direct message for both of you.",
            "このダイレクトメッセージは、相手の側でも終わります。"
        ));
    } else if !preview.has_owner_key {
        lines.push(say!(
            "To come back, you need a new invite.",
            "戻るには、新しい招待が必要です。"
        ));
    }
    if preview.needs_confirmation() {
        lines.push(losses(&topic.name, preview));
    }
    lines.join("\n")
}

/// The own messages that a member may lack at a leave.
pub fn unconfirmed(messages: &[UnconfirmedMessage]) -> Option<String> {
    let head = say!(
        "Not everybody has confirmed {posts} of yours. After you leave, only other members or the mailbox can pass them on:",
        "あなたの{posts}は、全員の受信を確認できていません。退出後は、ほかのメンバーかメールボックスからしか届きません:",
        posts = counted::posts(messages.len() as u64)
    );
    let quotes = Vec::from_iter(messages.iter().map(quote_unconfirmed));
    (!quotes.is_empty()).then(|| list_quotes(head, &quotes))
}

/// Returns the warning for an owner or a last admin who is about to leave.
pub fn losses(topic: &TopicName, preview: &LeavePreview) -> String {
    let mut lines = vec![if preview.is_owner {
        say!(
            "You own #{topic}.",
            "あなたは #{topic} の所有者です。",
            topic = topic
        )
    } else {
        say!(
            "You are the last admin of #{topic}.",
            "あなたは #{topic} の最後の管理者です。",
            topic = topic
        )
    }];
    lines.push(if preview.others == 0 && preview.has_owner_key {
        say!(
            "Nobody else is in it. Only the owner key can bring you back.",
            "ほかにメンバーはいません。戻るには所有者の鍵が必要です。"
        )
    } else if preview.others == 0 {
        say!(
            "Nobody else is in it, so nobody can let you in again.",
            "ほかにメンバーがいないので、招待し直してくれる人はいません。"
        )
    } else if preview.is_last_admin {
        say!(
            "Without you, none of the others can invite or remove anybody.",
            "あなたが退出すると、残るメンバーは誰も人を招待したり外したりできなくなります。"
        )
    } else {
        say!(
            "Without you, none of the others can name or remove an admin.",
            "あなたが退出すると、残るメンバーは誰も管理者を任命したり外したりできなくなります。"
        )
    });
    if preview.others > 0 && preview.is_last_admin && preview.has_owner_key {
        lines.push(say!(
            "To name an admin before you leave: kukuri topic admin add TOPIC PERSON",
            "退出する前に管理者を任命するには: kukuri topic admin add トピック 相手"
        ));
    }
    if preview.has_owner_key {
        lines.push(say!(
            "The owner key stays on this device. To keep it or pass it on: kukuri topic owner TOPIC --output FILE",
            "所有者の鍵はこのデバイスに残ります。保管したり渡したりするには: kukuri topic owner トピック --output ファイル"
        ));
    } else if preview.is_owner {
        lines.push(say!(
            "The owner key is not on this device, and stays where it is.",
            "所有者の鍵はこのデバイスにはなく、今ある場所にそのまま残ります。"
        ));
    }
    lines.join("\n")
}

/// What `kukuri topic erase` is about to delete.
pub fn erasure(topic: &NamedTopic, posts: u64, has_owner_key: bool, heard: &Heard) -> String {
    let mut lines = vec![say!(
        "This deletes #{topic} from this device for ever, with {posts}. Your other devices and your backups keep their copies.",
        "#{topic}（{posts}）をこのデバイスから完全に消去します。ほかのデバイスとバックアップには残ります。",
        topic = topic.name,
        posts = counted::posts(posts)
    )];
    if has_owner_key {
        lines.push(say!(
            "The owner key of #{topic} goes too. To keep it: kukuri topic owner id:{id} --output FILE",
            "#{topic} の所有者の鍵も消えます。残すには: kukuri topic owner id:{id} --output ファイル",
            topic = topic.name,
            id = topic.id.short()
        ));
    }
    if *heard == Heard::LeftToMailbox {
        lines.push(say!(
            "No member has confirmed yet that you left, and afterwards this device cannot tell them.",
            "あなたの退出を確認したメンバーはまだいません。消去すると、このデバイスからは伝えられなくなります。"
        ));
    }
    if *heard == Heard::NotYet {
        lines.push(say!(
            "No member has heard yet that you left, and afterwards this device cannot tell them.",
            "あなたが退出したことは、まだどのメンバーにも届いていません。消去すると、このデバイスからは伝えられなくなります。"
        ));
    }
    lines.join("\n")
}

/// Returns the extra warning for erasing the old topic after a move to a recreated one.
pub fn erasure_of_replaced() -> String {
    say!(
        "The topic that has replaced it loses its earlier messages and photos, and you can no longer move back.",
        "作り直したトピックから以前のメッセージと写真が消え、元に戻すこともできなくなります。"
    )
}

/// `kukuri topic list --left`
pub fn list(left: &[LeftTopicView]) -> String {
    if left.is_empty() {
        return say!(
            "you have left no private topic",
            "退出した非公開トピックはありません"
        );
    }
    let line = |topic: &LeftTopicView| {
        let name = column(&topic.name, topic.id);
        if topic.is_talk {
            let name = say!(
                "{topic} (direct message)",
                "{topic}（ダイレクトメッセージ）",
                topic = name
            );
            return format!("id:{}  {name}", topic.id.short());
        }
        let named = format!("id:{}  {}", topic.id.short(), with_sign(&name));
        let named = super::shared_texts::with_title(named, topic.shared_title.as_deref());
        if topic.is_replaced {
            return say!(
                "{topic}  (recreated; the new topic shows its messages)",
                "{topic}  （作り直し済み。メッセージは新しいトピックに表示されます）",
                topic = named
            );
        }
        if topic.has_owner_key {
            say!(
                "{topic}  (the owner key is on this device)",
                "{topic}  （所有者の鍵がこのデバイスにあります）",
                topic = named
            )
        } else {
            named
        }
    };
    left.iter().map(line).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use kukuri_application::views::SharedTextView;
    use kukuri_domain::{AuthorId, EventId, TopicId};

    use super::*;
    use crate::render::tests::topic;

    #[test]
    fn a_member_hears_of_the_ticket_and_the_owner_of_the_key() {
        let member = consequences(&topic(), &LeavePreview::default());
        assert!(member.contains("all your devices") && member.ends_with("a new invite."));
        let owner = LeavePreview {
            is_owner: true,
            has_owner_key: true,
            is_last_admin: true,
            others: 2,
        };
        let owner = consequences(&topic(), &owner);
        assert!(owner.contains("The owner key stays") && !owner.contains("a new invite"));
    }

    #[test]
    fn the_name_of_a_left_topic_is_safe_to_paste() {
        let left = LeftTopicView {
            name: "$(touch x)".parse().expect("a name"),
            id: TopicId([0xab; 32]),
            is_talk: false,
            has_owner_key: false,
            is_replaced: false,
            title: None,
            shared_title: None,
            description: None,
        };
        assert_eq!(list(&[left]), "id:abababab  #'$(touch x)'");
    }

    #[test]
    fn a_left_topic_has_its_title_after_its_name() {
        let title = SharedTextView {
            text: "The Satos".to_owned(),
            by: AuthorId([2; 32]).into(),
            revision: EventId([3; 32]),
        };
        let left = LeftTopicView {
            name: "family".parse().expect("a name"),
            id: TopicId([0xab; 32]),
            is_talk: false,
            has_owner_key: false,
            is_replaced: false,
            title: Some(title.text.clone()),
            shared_title: Some(Box::new(title)),
            description: None,
        };
        assert_eq!(list(&[left]), "id:abababab  #family \"The Satos\"");
    }

    #[test]
    fn erasing_names_the_owner_key_and_an_unheard_leave() {
        assert_eq!(
            erasure(&topic().named(), 2, false, &Heard::ByMember)
                .lines()
                .count(),
            1
        );
        let shown = erasure(&topic().named(), 2, true, &Heard::NotYet);
        assert!(shown.contains("The owner key of #") && shown.contains("cannot tell them"));
    }
}

//! The lines about replacing stolen member keys, for the victim and for the admin.

use kukuri_application::views::{
    AuthorView, ChecklistLine, Cure, KeyRequestView, RemadeView, Replacement,
};
use kukuri_domain::TopicName;

use crate::{language::say, quoting::argument, text};

/// What an admin reads while a member waits for a new key.
pub fn key_request(request: &KeyRequestView) -> String {
    say!(
        "{who} lost a device. Ask them for the five words of #{name}, by voice, then run: kukuri topic confirm {topic} {key}",
        "{who} さんがデバイスをなくしました。#{name} の照合ワード 5 つを電話などで本人の声から聞き、次を実行してください: kukuri topic confirm {topic} {key}",
        who = name_of(&request.person),
        name = request.topic,
        topic = argument(&request.topic),
        key = request.person.pubkey.short()
    )
}

/// Lists who has yet to join the topic that recreates `old`, and what to do next.
pub fn recreated(old: &TopicName, recreated: &RemadeView) -> String {
    let progress = progress(old, recreated);
    if recreated.removed.is_empty() {
        return progress;
    }
    let people = Vec::from_iter(recreated.removed.iter().map(super::devices::name_with_key));
    say!(
        "{progress}\n    These were members when you reported the theft, and are out now, perhaps by the thief: {people}. To invite one of them: kukuri topic invite {new}",
        "{progress}\n    次の人は盗難の報告時にはメンバーでしたが、今は外れています。盗んだ人が外したのかもしれません: {people}。招待するには: kukuri topic invite {new}",
        progress = progress,
        people = people.join(", "),
        new = argument(&recreated.topic)
    )
}

fn progress(old: &TopicName, recreated: &RemadeView) -> String {
    if recreated.is_finished {
        return say!(
            "recreated as #{new}, which waits for nobody. The old topic has stopped",
            "#{new} として作り直し、待っている人はもういません。元のトピックは止めました",
            new = recreated.topic
        );
    }
    if recreated.missing.is_empty() {
        return say!(
            "recreated as #{new}, which waits for nobody that this device knows. Tell the members to stop using the old topic, and leave it: kukuri topic leave {topic}",
            "#{new} として作り直しました。このデバイスの知るかぎり、待っている人はいません。元のトピックを使わないようメンバーに伝えてから、退出してください: kukuri topic leave {topic}",
            new = recreated.topic,
            topic = argument(old)
        );
    }
    say!(
        "recreated as #{new}, which waits for {people}. New invites: kukuri topic recreate {topic} (add --skip PERSON to go on without somebody)",
        "#{new} として作り直しました。{people} さんの参加を待っています。招待を作り直すには: kukuri topic recreate {topic}（待たない人には --skip 相手 を付けます）",
        new = recreated.topic,
        people = names(&recreated.missing, ", "),
        topic = argument(old)
    )
}

/// The step of a line whose key this device replaces.
pub(super) fn replacement(line: &ChecklistLine) -> Option<String> {
    let topic = argument(&line.topic);
    Some(match line.replacement.as_ref()? {
        Replacement::Remake { remade: Some(view) } => recreated(&line.topic, view),
        Replacement::Remake { remade: None } => say!(
            "the device had the owner key. Recreate the topic, with an invite for each member: kukuri topic recreate {topic}",
            "デバイスに所有者の鍵がありました。トピックを作り直し、メンバーそれぞれに招待を送ってください: kukuri topic recreate {topic}",
            topic = topic
        ),
        Replacement::Returning { is_alone: false } => say!(
            "your key is replaced as soon as a member answers. Keep your node running: kukuri up",
            "メンバーから応答がありしだい、鍵を取り替えます。ノードを動かしておいてください: kukuri up"
        ),
        Replacement::Returning { is_alone: true } => say!(
            "your key is replaced as soon as a member answers. Keep your node running. If nobody else ever joined: kukuri topic owner {topic} --return --alone",
            "メンバーから応答がありしだい、鍵を取り替えます。ノードを動かしておいてください。ほかに誰も参加したことがなければ: kukuri topic owner {topic} --return --alone",
            topic = topic
        ),
        Replacement::FetchOwnerKey => say!(
            "the device had your member key, and only the owner key replaces it. Bring that here: kukuri topic owner {topic} --from FILE\n    Or, on the device that has it: kukuri topic owner {topic} --return\n    If it is lost: kukuri topic recreate {topic}",
            "デバイスにあなたのメンバーの鍵がありました。取り替えるには所有者の鍵が必要です。ここに戻すには: kukuri topic owner {topic} --from ファイル\n    鍵のあるデバイスで取り替えるには: kukuri topic owner {topic} --return\n    鍵をなくした場合は: kukuri topic recreate {topic}",
            topic = topic
        ),
        Replacement::Phone { people, words } => {
            let call = say!(
                "phone {people} and say: {words}",
                "{people} さんに電話して、次の照合ワードを伝えてください: {words}",
                people = names(people, &say!(" or ", " さんか ")),
                words = super::safety_words(words)
            );
            format!("{call}\n    {}", without_request(line))
        }
    })
}

/// What helps if the request does not arrive, or the admin's version cannot show it.
fn without_request(line: &ChecklistLine) -> String {
    match line.cure {
        Cure::TalkAnew { with } => say!(
            "If they see no request while both nodes run, start again when all else is done: kukuri topic leave {topic}, then kukuri talk {person}",
            "両方のノードが動いていても相手にリクエストが表示されなければ、ほかがすべて済んでから始め直してください: kukuri topic leave {topic} の後に kukuri talk {person}",
            topic = argument(&line.topic),
            person = with.npub()
        ),
        _ => say!(
            "If they see no request while both nodes run, ask them to remove you, then for an invite by another way",
            "両方のノードが動いていても相手にリクエストが表示されなければ、あなたをいったん外してもらい、招待を別の方法で受け取ってください"
        ),
    }
}

fn names(people: &[AuthorView], between: &str) -> String {
    super::devices::list_names(people).join(between)
}

fn name_of(person: &AuthorView) -> String {
    let name = person.name.as_deref().map(text::one_line);
    name.unwrap_or_else(|| person.pubkey.short())
}

#[cfg(test)]
mod tests {
    use kukuri_domain::{AuthorId, TopicId};

    use super::*;

    fn person(name: &str) -> AuthorView {
        AuthorView {
            pubkey: AuthorId([0x3f; 32]),
            name: Some(name.to_owned()),
        }
    }

    #[test]
    fn a_line_names_whom_to_phone_and_what_helps_otherwise() {
        let with = AuthorId([1; 32]);
        for (cure, other_way) in [
            (Cure::AskAdmin, "ask them to remove you"),
            (Cure::TalkAnew { with }, "kukuri talk npub1"),
        ] {
            let topic = "family".parse().expect("a name");
            let mut line = ChecklistLine::new(topic, TopicId([1; 32]), cure);
            assert_eq!(replacement(&line), None);
            line.replacement = Some(Replacement::Phone {
                people: vec![person("jun"), person("ken")],
                words: "able acorn actor adobe agent".to_owned(),
            });
            let shown = replacement(&line).expect("a step");
            assert!(shown.starts_with("phone jun or ken and say: able acorn actor adobe agent\n"));
            assert!(shown.contains(other_way), "{shown}");
        }
    }

    #[test]
    fn the_command_of_a_notice_has_no_name_that_the_member_chose() {
        let shown = key_request(&KeyRequestView {
            topic: "family".parse().expect("a name"),
            topic_id: TopicId([1; 32]),
            person: person("hana; rm x\u{1b}[2J"),
        });
        assert!(
            shown.ends_with("kukuri topic confirm family 3f3f3f3f"),
            "{shown}"
        );
        assert!(!shown.contains('\u{1b}'));
    }
}

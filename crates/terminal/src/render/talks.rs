//! The lines about direct messages, and about other people's requests.
//!
//! Must never show more of strangers' requests than their number, unless the user asks for them.

use chrono::TimeZone;
use kukuri_application::views::{
    AuthorView, FirstLine, FoundedView, Hold, MemberWarning, RequestView, SentRequestView,
    Standing, TopicView,
};
use kukuri_domain::EventId;

use super::{Layout, NAME_COLUMNS, Render, layout::TextArea};
use crate::{
    delivery::in_the_mailbox,
    language::say,
    profile_flags::ProfileFlags,
    quoting::{column, name_or_id},
    text,
};

/// The width for which lines are laid out within another text.
const COLUMNS: usize = 80;

impl<Tz: TimeZone> Render<Tz> {
    /// Renders a first message like a post. Its post has not arrived yet, so it has no delivery
    /// state.
    pub fn first_message(&self, message: &FirstLine, columns: usize) -> String {
        let time = self.local(message.at).map_or_else(
            || "--:--".to_owned(),
            |at| at.naive_local().format("%H:%M").to_string(),
        );
        let head = if self.has_ids {
            // Only a message that waits on this device can be named.
            let id = self.seen.id_of(message.id.unwrap_or(EventId([0; 32])));
            let id = message.id.map_or(" ".repeat(id.len()), |_| id);
            format!("{id}  {time}")
        } else {
            time
        };
        let mut content = message.text.clone();
        if message.is_cut {
            content += &say!(
                "… (the rest comes when the direct message opens)",
                "…（続きはダイレクトメッセージが始まると届きます）"
            );
        }
        if message.is_in_mailbox {
            content += &format!(" · {}", in_the_mailbox());
        }
        if message.files > 0 {
            content += &say!(
                " (files come when the direct message opens)",
                "（ファイルはダイレクトメッセージが始まると届きます）"
            );
        }
        let name = text::padded(&self.name_of(&message.author), NAME_COLUMNS);
        let area = TextArea {
            below: head.len() + 2 + NAME_COLUMNS + 2,
            used: head.len() + 2 + text::width(&name) + 2,
            columns,
        };
        // Do not cut the text, because no command could show the rest.
        let layout = Layout {
            wraps: self.layout.wraps,
            rest: None,
        };
        let laid = layout.laid(&text::lines(&content), area);
        format!("{}  {name}  {}", self.dim(&head), laid.text)
    }

    /// `kukuri talk`, `kukuri topic accept --request`. `warnings` are those of the topic's members, and `waiting` is its
    /// request if that waits for a safe topic.
    pub fn talk(
        &self,
        topic: &TopicView,
        warnings: &[MemberWarning],
        waiting: &[SentRequestView],
    ) -> String {
        let name = &topic.name;
        let Some(talk) = &topic.talk else {
            return match topic.standing {
                Some(Standing::Waiting) => say!(
                    "#{topic} waits for a member who lets you in; keep your node running: kukuri up",
                    "#{topic} は、参加を受け付けるメンバーを待っています。ノードを動かし続けてください: kukuri up",
                    topic = name
                ),
                _ => say!(
                    "you are in #{topic}; chat: kukuri join {argument}",
                    "#{topic} に参加しました。チャット: kukuri join {argument}",
                    topic = name,
                    argument = name_or_id(topic)
                ),
            };
        };
        let who = self.name_within(&talk.with, super::PERSON_COLUMNS);
        let is_refusal = |one: &MemberWarning| matches!(one, MemberWarning::UnknownTo { .. });
        let state = match (topic.standing, talk.has_come) {
            _ if talk.with.pubkey == self.own => say!(
                "these are your notes to yourself; write one: kukuri note TEXT",
                "自分用のメモです。書くには: kukuri note TEXT"
            ),
            _ if talk.has_lost_device => talk_lost(&talk.with),
            _ if !waiting.is_empty() => super::waits_for_safe_topic(&waiting[0]),
            (Some(Standing::Waiting), _) => say!(
                "{who} lets you in as soon as both of your nodes run; keep yours running: kukuri up\n\
                 You can start writing: kukuri join {argument}",
                "両方のノードが動くと、{who} さんとのダイレクトメッセージに入れます。ノードを動かし続けてください: kukuri up\n\
                 メッセージは今から書けます: kukuri join {argument}",
                who = who,
                argument = name_or_id(topic)
            ),
            (_, Some(false)) => say!(
                "{who} has been asked. You can start writing: kukuri join {argument}\n\
                 Keep your node running, so that {who} can come in: kukuri up",
                "{who} さんにリクエストを送りました。メッセージを書くには: kukuri join {argument}\n\
                 {who} さんが入れるように、ノードを動かし続けてください: kukuri up",
                who = who,
                argument = name_or_id(topic)
            ),
            _ if warnings.iter().any(is_refusal) => super::unknown_to(&talk.with),
            _ if warnings.contains(&MemberWarning::Unanswered) => say!(
                "{who} has not answered since this device was restored. You can start writing: kukuri join {argument}\n\
                 Keep your node running, so that {who} finds it: kukuri up",
                "このデバイスを復元してから、{who} さんはまだ応答していません。メッセージを書くには: kukuri join {argument}\n\
                 {who} さんがこのデバイスを見つけられるように、ノードを動かし続けてください: kukuri up",
                who = who,
                argument = name_or_id(topic)
            ),
            _ => say!(
                "you have a direct message with {who}; chat: kukuri join {argument}",
                "{who} さんとのダイレクトメッセージです。チャット: kukuri join {argument}",
                who = who,
                argument = name_or_id(topic)
            ),
        };
        let lines = talk.lines.iter().map(|it| self.first_message(it, COLUMNS));
        let parts = lines.chain([state]).chain(talk.hold.map(hold));
        let parts = parts.chain(super::mailbox::opens_by_mailbox(topic));
        let state = parts.collect::<Vec<_>>().join("\n");
        let Some(words) = &talk.words else {
            return state;
        };
        let words = say!(
            "If you had a direct message before, {who} sees these safety words: {words}",
            "前にもダイレクトメッセージがあった場合、{who} さんには次の照合ワードが表示されます: {words}",
            who = who,
            words = super::safety_words(words)
        );
        format!("{state}\n{words}")
    }

    /// `kukuri inbox --not-now`
    pub fn declined(&self, request: &RequestView) -> String {
        let who = self.name_within(&request.by, super::PERSON_COLUMNS);
        let hidden = if request.anew_words.is_some() {
            say!(
                "only this request is hidden, because a thief may have sent it",
                "デバイスを盗んだ人が送った可能性があるため、このリクエストだけを非表示にします"
            )
        } else if request.invited_to.is_some() {
            say!(
                "their further invites to topics are hidden for 30 days",
                "この人からの新しいトピックへの招待は、30 日間表示されません"
            )
        } else {
            say!(
                "their requests and invites are hidden for 30 days, unless you begin a direct message with them",
                "この人からのリクエストと招待は、あなたからダイレクトメッセージを始めない限り、30 日間表示されません"
            )
        };
        say!(
            "not now; {who} is not told\n{hidden}",
            "いまはしません。{who} さんには伝わりません\n{hidden}",
            who = who,
            hidden = hidden
        )
    }

    /// The requests in the inbox. Those of strangers are only counted, unless `with_strangers`.
    pub fn requests(&self, requests: &[RequestView], with_strangers: bool) -> Vec<String> {
        let is_shown = |request: &&RequestView| request.is_known || with_strangers;
        let mut lines: Vec<String> = requests
            .iter()
            .filter(is_shown)
            .map(|request| self.request(request))
            .collect();
        let folded = requests.iter().filter(|request| !is_shown(request)).count();
        if folded > 0 {
            lines.push(say!(
                "requests from people you do not know: {n}; see them: kukuri inbox --requests",
                "やり取りしたことのない人からのリクエスト: {n} 件。表示する: kukuri inbox --requests",
                n = folded
            ));
        }
        lines
    }

    /// Explains a request to restart a direct message.
    pub fn begins_anew(&self, by: &AuthorView, words: &str) -> String {
        say!(
            "{who} wants to restart your direct message. Anybody who has one of their devices could ask this too.\n\
             Ask {who} for the safety words by another way: {words}\n\
             If you accept, the new direct message shows the earlier messages, read-only.",
            "{who} さんから、ダイレクトメッセージをやり直すリクエスト。本人のデバイスを持っていれば、誰でも同じリクエストを送れます。\n\
             別の手段で {who} さんに照合ワードを確かめてください: {words}\n\
             受けると新しいダイレクトメッセージが始まり、これまでのメッセージもそこで読めます。",
            who = self.name_within(by, super::PERSON_COLUMNS),
            words = super::safety_words(words)
        )
    }

    fn request(&self, request: &RequestView) -> String {
        let who = self.name_within(&request.by, super::PERSON_COLUMNS);
        let id = request.id.short();
        let flags = ProfileFlags::of_process();
        let talk = flags.command(&format!("talk {}", request.by.pubkey.short()));
        let (what, yes) = match (&request.invited_to, &request.anew_words) {
            (None, Some(words)) => (self.begins_anew(&request.by, words), talk),
            (None, None) => (
                say!(
                    "{who} wants to message you. You are both in #{topic}. Only the two of you can read this direct message.",
                    "{who} さんからダイレクトメッセージのリクエスト。二人とも #{topic} のメンバーです。内容は二人だけが読めます。",
                    who = who,
                    topic = request.topic
                ),
                talk,
            ),
            (Some(name), _) => (
                say!(
                    "{who} invites you to the private topic #{name}, through #{topic}.",
                    "{who} さんから非公開トピック #{name} への招待（#{topic} 経由）。",
                    who = who,
                    name = super::private::with_title(
                        name.as_str(),
                        request.invited_to_title.as_deref()
                    ),
                    topic = request.topic
                ),
                flags.command(&format!("topic accept --request {id}")),
            ),
        };
        let answers = say!(
            "yes: {yes}\nnot now, and {who} is not told: kukuri inbox --not-now {id}",
            "受ける: {yes}\n\
             いまはしない（{who} さんには伝わりません）: kukuri inbox --not-now {id}",
            yes = yes,
            who = who,
            id = id
        );
        let answers = answers.replace('\n', "\n  ");
        let lines = request.lines.iter();
        let lines = lines.map(|it| self.first_message(it, COLUMNS));
        let parts = [what].into_iter().chain(lines);
        format!("{}\n  {answers}", parts.collect::<Vec<_>>().join("\n"))
    }

    /// `kukuri topic create --from`. `waiting` are the invites that wait for a safe topic.
    pub fn founded(&self, founded: &FoundedView, waiting: &[SentRequestView]) -> String {
        let names = |is_here: bool| {
            let people = founded.invited.iter().filter(|one| one.is_here == is_here);
            let people =
                people.filter(|one| waiting.iter().all(|it| it.to.pubkey != one.author.pubkey));
            let names = people.map(|one| self.name_within(&one.author, super::PERSON_COLUMNS));
            names.collect::<Vec<_>>().join(", ")
        };
        let mut lines = vec![super::created(&founded.topic)];
        let here = names(true);
        let away = names(false);
        if !here.is_empty() {
            lines.push(say!(
                "invited: {people}",
                "招待しました: {people}",
                people = here
            ));
        }
        if !away.is_empty() {
            lines.push(say!(
                "invited, and not reached yet: {people}. They get the invite when they are back.",
                "招待しましたが、まだ届いていません: {people}。戻ったときに届きます。",
                people = away
            ));
        }
        lines.extend(waiting.iter().map(super::waits_for_safe_topic));
        lines.join("\n")
    }
}

/// Why own messages stay on this device.
pub fn hold(hold: Hold) -> String {
    match hold {
        Hold::NoPrivateTopic => say!(
            "your messages wait on this device until the direct message opens: you two share no private topic",
            "共通の非公開トピックがないため、書いた内容はダイレクトメッセージが始まるまでこのデバイスで待機します"
        ),
        Hold::Removed => say!(
            "your messages wait on this device until the direct message opens: one of you was removed from a private topic",
            "どちらかが非公開トピックから外されているため、書いた内容はダイレクトメッセージが始まるまでこのデバイスで待機します"
        ),
        Hold::LostDevice => say!(
            "your messages wait on this device until the direct message opens: a lost device of one of you could read them",
            "どちらかのなくしたデバイスに読まれるおそれがあるため、書いた内容はダイレクトメッセージが始まるまでこのデバイスで待機します"
        ),
        Hold::RequestEnded => say!(
            "the request has expired, and your messages wait on this device; `kukuri talk` asks again",
            "リクエストの期限が切れたため、メッセージはこのデバイスで待機しています。`kukuri talk` で送り直せます"
        ),
        Hold::OverLimit => say!(
            "only your first 20 messages go ahead, each up to 500 characters; the rest and files wait until the direct message opens",
            "先に送られるのは最初の 20 件（各 500 文字まで）です。残りとファイルはダイレクトメッセージが始まるまで待機します"
        ),
    }
}

/// Somebody sent a request.
pub fn invited(author: &AuthorView) -> String {
    let name = author.name.as_deref().map(text::one_line);
    say!(
        "{who} sent you a request; see it: kukuri inbox",
        "{who} さんからリクエストが届きました。表示する: kukuri inbox",
        who = name.unwrap_or_else(|| author.pubkey.short())
    )
}

/// Returns the name of a direct message for lists.
pub(super) fn name_of_talk(topic: &TopicView) -> Option<String> {
    let talk = topic.talk.as_ref()?;
    let name = column(&topic.name, topic.id);
    // The other person may have changed their name since the direct message was named.
    let now = talk.with.name.as_deref().map(text::one_line);
    Some(
        match now.filter(|now| !name.contains(&now.to_lowercase())) {
            Some(now) => format!("{name} = {now}"),
            None => name,
        },
    )
}

/// Says how to continue after a direct message has ended.
pub(super) fn after_talk(topic: &TopicView) -> Option<String> {
    let talk = topic.talk.as_ref().filter(|talk| talk.is_over)?;
    if talk.has_lost_device {
        return Some(waits_for_new_device(&talk.with));
    }
    Some(say!(
        "this direct message is over; begin a new one: kukuri talk {who}",
        "このダイレクトメッセージは終わりました。新しく始める: kukuri talk {who}",
        who = talk.with.pubkey.short()
    ))
}

/// Counts the unread first messages of a direct message that has not opened.
pub(super) fn new_lines(topic: &TopicView) -> u64 {
    let lines = topic.talk.iter().flat_map(|talk| &talk.lines);
    lines.filter(|line| line.is_new).count() as u64
}

/// Says that a direct message has ended, or for whom it is waiting.
pub(super) fn talk_state(topic: &TopicView) -> Option<String> {
    let talk = topic.talk.as_ref()?;
    if talk.has_lost_device {
        return Some(waits_for_new_device(&talk.with));
    }
    if talk.is_over {
        return Some(say!("direct message is over", "ダイレクトメッセージは終了"));
    }
    let name = talk.with.name.as_deref().map(text::one_line);
    let who = name.unwrap_or_else(|| talk.with.pubkey.short());
    (talk.has_come == Some(false)).then(|| say!("waits for {who}", "{who} さん待ち", who = who))
}

fn waits_for_new_device(with: &AuthorView) -> String {
    say!(
        "waits for {who}'s new device",
        "{who} さんの新しいデバイス待ち",
        who = super::devices::person_name(with)
    )
}

/// Returns the warning in a direct message whose other person has lost their devices. No log says
/// whether those were wiped.
pub fn talk_lost(with: &AuthorView) -> String {
    say!(
        "{who} has removed the device that was in this direct message. Run kukuri at the same time as {who}: a device restored from a backup then comes back in, and gets your messages. Until then the old device could read them, so write nothing secret.\n\
         If that does not help, begin a new direct message: kukuri talk {key}",
        "{who} さんは、このダイレクトメッセージに入っていたデバイスを外しました。{who} さんと同時に kukuri を動かしてください。バックアップから復元したデバイスなら、それでここに戻り、メッセージも届きます。それまでは古いデバイスから読めるため、秘密のことは書かないでください。\n\
         それでも戻らないときは、新しいダイレクトメッセージを始めてください: kukuri talk {key}",
        who = super::devices::person_name(with),
        key = with.pubkey.short()
    )
}

/// Returns the warning in a direct message while the other person asks to restart it.
pub fn talk_restarts(with: &AuthorView) -> String {
    say!(
        "{who} wants to restart this direct message, and may never get what you write in the old one. Answer first: kukuri talk {key}",
        "{who} さんから、このダイレクトメッセージをやり直すリクエストが届いています。今のまま書いても届かないおそれがあります。先に応答するには: kukuri talk {key}",
        who = super::devices::person_name(with),
        key = with.pubkey.short()
    )
}

#[cfg(test)]
mod tests {
    use kukuri_application::views::TalkView;
    use kukuri_domain::{AuthorId, EventId, UnixMs};

    use super::*;
    use crate::{console::Console, render::tests::topic};

    fn ken() -> AuthorView {
        AuthorView {
            pubkey: AuthorId([0x7e; 32]),
            name: Some("ken".to_owned()),
        }
    }

    #[test]
    fn a_request_to_begin_anew_shows_the_safety_words() {
        let request = RequestView {
            id: EventId([0x3f; 32]),
            by: ken(),
            topic: topic().name,
            topic_id: topic().id,
            invited_to: None,
            invited_to_title: None,
            at: UnixMs(0),
            expires_at: UnixMs(1),
            is_known: true,
            anew_words: Some("supper comic freckle flat travel".to_owned()),
            role: None,
            message: None,
            lines: Vec::new(),
        };
        let render = Console::of_process(true).render(AuthorId([1; 32]));
        let shown = render.requests(&[request], false).concat();
        for part in [
            "ken wants to restart",
            "freckle flat",
            "kukuri talk 7e7e7e7e",
        ] {
            assert!(shown.contains(part), "{shown}");
        }
    }

    #[test]
    fn a_talk_that_is_over_waits_for_nobody() {
        let talk = |is_over| TopicView {
            talk: Some(TalkView {
                with: ken(),
                has_come: Some(false),
                is_over,
                has_lost_device: false,
                words: None,
                message: None,
                lines: Vec::new(),
                earlier_lines: Vec::new(),
                hold: None,
                opens_by_mailbox: false,
            }),
            ..topic()
        };
        assert_eq!(talk_state(&talk(false)).as_deref(), Some("waits for ken"));
        assert_eq!(after_talk(&talk(false)), None);
        assert_eq!(
            talk_state(&talk(true)).as_deref(),
            Some("direct message is over")
        );
        assert!(after_talk(&talk(true)).is_some_and(|line| line.ends_with("talk 7e7e7e7e")));
    }

    #[test]
    fn a_talk_with_a_lost_device_advises_the_meeting_first() {
        let lost = TopicView {
            talk: Some(TalkView {
                with: ken(),
                has_come: Some(true),
                is_over: true,
                has_lost_device: true,
                words: None,
                message: None,
                lines: Vec::new(),
                earlier_lines: Vec::new(),
                hold: None,
                opens_by_mailbox: false,
            }),
            ..topic()
        };
        for state in [talk_state(&lost), after_talk(&lost)] {
            assert_eq!(state.as_deref(), Some("waits for ken's new device"));
        }
        let waiting = TopicView {
            standing: Some(Standing::Waiting),
            ..lost
        };
        let list = crate::render::topics(&[waiting], UnixMs(0));
        assert!(list.contains("waits for ken's new device"), "{list}");
        let shown = talk_lost(&ken());
        let (first, second) = shown.split_once('\n').expect("two steps");
        assert!(first.contains("at the same time as ken") && !first.contains("kukuri talk"));
        assert!(second.ends_with("kukuri talk 7e7e7e7e"), "{shown}");
        assert!(!shown.contains("thief"), "{shown}");
        let shown = crate::language::in_japanese(|| talk_lost(&ken()));
        assert!(shown.contains("同時に") && !shown.contains('盗'), "{shown}");
    }
}

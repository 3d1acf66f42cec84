//! The errors of direct messages (*talks*) and of the requests that begin them, with their remedies.
//!
//! The parent module explains the form of a row.

use kukuri_domain::TopicName;

use super::TopicRemedy;

problems! {
    /// A problem with a direct message, or with the request that begins one.
    TalkProblem {
        NoSharedTopic => NotFound,
            "you share no topic with this person, so your request cannot reach them",
            "この人と共通のトピックがないため、リクエストを届けられません",
            remedy = TalkRemedy::SendTicket;
        NoSafeTopic { topic: TopicName } => Refused,
            "after the loss of a device, a thief may read each topic that you share with this person, and would open your invite to #{topic}",
            "デバイスの紛失のため、この人と共通のトピックはどれも盗んだ人に読まれるおそれがあり、#{topic} への招待も開かれてしまいます",
            remedy = TalkRemedy::CopyInvite { topic: topic.clone() },
            note = ("nothing was sent", "何も送っていません");
        OnlyPublicAfterTheft => NotConfirmed,
            "the request would go through a public topic, where whoever has the stolen device can open it and come in",
            "リクエストは公開トピックを通ることになり、盗まれたデバイスを持つ人が開いて入り込むおそれがあります",
            remedy = TalkRemedy::SendTicketOrAgree,
            note = ("nothing was sent", "何も送っていません");
        TooManyRequests { limit: usize } => Refused,
            "you have asked {limit} people today",
            "今日はすでに {limit} 人にリクエストを送っています",
            remedy = TalkRemedy::AskTomorrow;
        NoRequest => NotFound,
            "there is no such request, or it has expired",
            "そのリクエストはないか、期限が切れています",
            remedy = TalkRemedy::OpenInbox;
        BeginsAnew => Refused,
            "this request would replace your direct message with this person; compare its safety words with them by another way first",
            "このリクエストを受けると、この人との今のダイレクトメッセージは新しいものに替わります。先に別の方法で照合ワードを確かめてください",
            remedy = TalkRemedy::BeginTalk;
        RequestGone => NotFound,
            "the request is not in the database any more",
            "そのリクエストはもうデータベースにありません",
            remedy = TalkRemedy::AskToBeInvited;
        TalkNotOpen { lines: usize, chars: usize } => Refused,
            "until this direct message opens, you can send {lines} messages of up to {chars} characters, without files, replies or quotes",
            "このダイレクトメッセージが始まるまでに送れるのは、{chars} 文字までのメッセージ {lines} 件です。ファイル、返信、引用は送れません";
        TalkIsOver { talk: TopicName } => Refused,
            "the direct message {talk} is over: one of you has left it, or somebody else has used its invite",
            "ダイレクトメッセージ {talk} は終わっています。どちらかが退出したか、別の人が招待を使いました",
            remedy = TalkRemedy::BeginTalk,
            note = ("nothing was sent", "何も送っていません");
        NotesAreNotSafe => Refused,
            "a lost device can still read your notes; first remove it on a full device",
            "なくしたデバイスがまだメモを読めます。先に全機能のデバイスでそのデバイスを外してください";
        NotesWaitForClock => Refused,
            "you removed a device at a time that this clock has not reached; try your notes again in a few minutes",
            "デバイスを外した時刻に、このデバイスの時計がまだ達していません。数分後にもう一度メモを試してください";
        NobodyToInvite { topic: TopicName } => NotFound,
            "you know nobody else in #{topic}",
            "#{topic} には、ほかに知っている人がいません",
            remedy = TopicRemedy::CreateTopicAlone;
        AlreadyMember { topic: TopicName } => Refused,
            "this person is in #{topic} already",
            "この人はすでに #{topic} のメンバーです";
        InviteToTalk { talk: TopicName } => Refused,
            "{talk} is for two people",
            "{talk} は二人だけのダイレクトメッセージです",
            remedy = TopicRemedy::CreateAnotherTopic;
    }
}

remedies! {
    /// A remedy that concerns direct messages or devices.
    TalkRemedy {
        BeginTalk => "begin a direct message", "ダイレクトメッセージを始めてください";
        WriteNote => "write your first note", "最初のメモを書いてください";
        SendTicket =>
            "make a private topic and send them an invite",
            "非公開トピックを作り、招待を送ってください";
        CopyInvite { topic: TopicName } =>
            "copy an invite, and send it outside kukuri",
            "招待をコピーして、kukuri 以外の方法で送ってください";
        SendTicketOrAgree =>
            "make a private topic and send the invite outside kukuri, or agree to the public way",
            "非公開トピックを作って招待を kukuri 以外の方法で送るか、公開トピックを通すことに同意してください";
        AskTomorrow => "ask again tomorrow", "明日もう一度試してください";
        OpenInbox => "check your inbox", "受信箱を確かめてください";
        AskToBeInvited => "ask this person to invite you again", "もう一度招待してもらってください";
        ListDevices => "see your devices", "自分のデバイスを確かめてください";
        UseAnotherDevice => "do this on another device of yours", "自分の別のデバイスで行ってください";
    }
}

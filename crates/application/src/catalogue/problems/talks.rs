//! Talks, requests, and a person's own devices.

use kukuri_domain::{PeerId, TopicName};

use super::TopicRemedy;

problems! {
    /// A problem with a talk, a request or a device.
    TalkProblem {
        TalkWithSelf => Refused,
            "you cannot talk with yourself",
            "自分自身とは会話できません",
            remedy = TalkRemedy::NameSomebodyElse;
        NoSharedTopic => NotFound,
            "you share no topic with this person, so nobody can bring them your request",
            "この人と共通のトピックがないため、申し込みを届けられません",
            remedy = TalkRemedy::SendTicket;
        TooManyRequests { limit: usize } => Refused,
            "you have asked {limit} people today",
            "今日はすでに {limit} 人に申し込んでいます",
            remedy = TalkRemedy::AskTomorrow;
        NoRequest => NotFound,
            "there is no such request, or it has ended",
            "その申し込みはないか、期限が切れています",
            remedy = TalkRemedy::OpenInbox;
        RequestGone => NotFound,
            "the request is not in the database any more",
            "その申し込みはもうデータベースにありません",
            remedy = TalkRemedy::AskToBeInvited;
        NobodyToInvite { topic: TopicName } => NotFound,
            "you know nobody else in #{topic}",
            "#{topic} には、ほかに知っている人がいません",
            remedy = TopicRemedy::CreateTopicAlone;
        InviteToTalk { talk: TopicName } => Refused,
            "{talk} is for two people",
            "{talk} は二人だけの会話です",
            remedy = TopicRemedy::CreateAnotherTopic;

        NoDevice { peer_id: PeerId } => NotFound,
            "you have no device {peer_id}",
            "{peer_id} という端末はありません",
            remedy = TalkRemedy::ListDevices;
        AddedByOtherDevice => Refused,
            "only the device that added it can remove it",
            "この端末を外せるのは、それを追加した端末だけです",
            remedy = TalkRemedy::UseAnotherDevice;
        OwnDevice => Refused,
            "this is the device that you are using",
            "これは今使っている端末です",
            remedy = TalkRemedy::UseAnotherDevice;
        DevicesSilent => Network,
            "none of your other devices answers for this topic",
            "このトピックについて、ほかのどの端末からも応答がありません";
    }
}

remedies! {
    /// A remedy that concerns talks or devices.
    TalkRemedy {
        BeginTalk => "begin a talk", "会話を始めてください";
        NameSomebodyElse =>
            "name somebody who shares a topic with you", "同じトピックにいる人を指定してください";
        SendTicket =>
            "make a private topic and send them a ticket",
            "非公開のトピックを作り、招待券を送ってください";
        AskTomorrow => "ask again tomorrow", "明日もう一度申し込んでください";
        OpenInbox => "see which there are", "受信箱を確かめてください";
        AskToBeInvited => "ask this person to invite you again", "もう一度招待してもらってください";
        ListDevices => "see your devices", "自分の端末を確かめてください";
        UseAnotherDevice => "do this on another device of yours", "自分の別の端末で行ってください";
    }
}

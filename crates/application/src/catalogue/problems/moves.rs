//! The errors of moving to a private topic that its owner has recreated after a theft, with their remedies.
//!
//! The parent module explains the form of a row.

use kukuri_domain::TopicName;

problems! {
    /// A problem with a move to a topic that was recreated.
    MoveProblem {
        NotMoved { topic: TopicName, new: TopicName } => NotConfirmed,
            "#{topic} was recreated as #{new}, and a thief may read what you write in the old one",
            "#{topic} は #{new} として作り直されました。元のトピックに書いたものは、盗んだ人に読まれるおそれがあります",
            remedy = MoveRemedy::Move { topic: topic.clone() },
            note = ("nothing was written", "何も書き込んでいません");
        NotInvitedAnew { topic: TopicName } => NotConfirmed,
            "the owner has recreated #{topic}, and a thief may read what you write in the old one",
            "#{topic} は所有者が作り直しました。元のトピックに書いたものは、盗んだ人に読まれるおそれがあります",
            remedy = MoveRemedy::AskOwnerOrStay { topic: topic.clone() },
            note = ("nothing was written", "何も書き込んでいません");
        WaitsForNewTopic { topic: TopicName, new: TopicName } => NotConfirmed,
            "the owner has recreated #{topic}, and a thief may read what you write in the old one. You have accepted the invite to #{new}, and wait to be let in",
            "#{topic} は所有者が作り直しました。元のトピックに書いたものは、盗んだ人に読まれるおそれがあります。#{new} への招待は受け済みで、参加の許可を待っています",
            remedy = MoveRemedy::WaitOrStay { topic: topic.clone() },
            note = ("nothing was written", "何も書き込んでいません");
        NoMoveOffered { topic: TopicName } => NotFound,
            "none of your topics replaces #{topic}, and it replaces none of them",
            "#{topic} の移動先も移動元も、参加しているトピックの中にありません",
            remedy = MoveRemedy::AcceptInviteFirst;
        SeveralMovesOffered { topic: TopicName, new: String } => Ambiguous,
            "several topics claim to replace #{topic}, and one may be a thief's: {new}",
            "#{topic} の移動先を名乗るトピックが複数あります。盗んだ人のものかもしれません: {new}",
            remedy = MoveRemedy::NameNewTopic;
        NoMoveToUndo { topic: TopicName } => NotFound,
            "you have not moved to #{topic} from another topic",
            "#{topic} には、ほかのトピックから移動していません";
        CannotMoveBack { topic: TopicName } => Refused,
            "this device is not in #{topic}, so the move cannot be undone here",
            "このデバイスは #{topic} に入っていないため、ここでは移動を取り消せません";
        MovedFromTopic { topic: TopicName } => Refused,
            "this invite leads to the topic from which you have moved to #{topic}",
            "この招待は、#{topic} へ移動する前のトピックのものです",
            remedy = MoveRemedy::MoveBack { topic: topic.clone() };
        SharedSecretNotRecreated { topic: TopicName } => Refused,
            "#{topic} cannot be recreated, because its machines join by a shared secret",
            "#{topic} には共有シークレットで参加しているため、作り直せません",
            remedy = MoveRemedy::ChangeSharedSecret;
        EarlierPost => Refused,
            "this message is from an earlier topic or direct message, and can only be read",
            "このメッセージは以前のトピックやダイレクトメッセージのものなので、読むことしかできません";
    }
}

remedies! {
    /// A remedy that concerns moves.
    MoveRemedy {
        Move { topic: TopicName } =>
            "move to the new topic",
            "新しいトピックへ移動してください";
        AskOwnerOrStay { topic: TopicName } =>
            "ask the owner for an invite outside kukuri. To write here all the same, choose to stay",
            "kukuri 以外の方法で所有者に招待を頼んでください。それでもここに書くなら、留まることを選んでください";
        WaitOrStay { topic: TopicName } =>
            "keep kukuri running until the owner's kukuri is running too. To write here all the same, choose to stay",
            "所有者の kukuri が動くまで、こちらも動かしておいてください。それでもここに書くなら、留まることを選んでください";
        AcceptInviteFirst =>
            "accept the owner's invite to the new topic first",
            "先に、所有者から届いた新しいトピックへの招待を受けてください";
        ChangeSharedSecret =>
            "on every machine, leave the topic and join with a new secret",
            "すべてのマシンで退出し、新しいシークレットで参加し直してください";
        NameNewTopic =>
            "compare the safety words of each with the owner, and name the new topic",
            "それぞれの照合ワードを所有者と確かめ、新しいほうのトピックを指定してください";
        MoveBack { topic: TopicName } => "to go back, undo the move", "戻るには、移動を取り消してください";
    }
}

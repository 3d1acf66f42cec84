//! The errors of naming, finding and joining topics, with their remedies.
//!
//! The parent module explains the form of a row.

use kukuri_domain::{
    TopicName, TopicRef,
    limits::{
        SHARED_SECRET_CHARS_MAX, SHARED_SECRET_CHARS_MIN, TOPIC_NAME_CHARS_MAX,
        TOPIC_TITLE_CHARS_MAX,
    },
};

use super::{MemberRemedy, MisplacedSecret, TalkRemedy};

problems! {
    /// A problem with a topic or its name.
    TopicProblem {
        EmptyTopicName => Usage,
            "a topic name needs at least one character",
            "トピックの名前には 1 文字以上が必要です",
            remedy = TopicRemedy::NameTopic;
        LongTopicName { chars: usize } => Usage,
            "a topic name has at most {TOPIC_NAME_CHARS_MAX} characters, this one has {chars}",
            "トピックの名前は {TOPIC_NAME_CHARS_MAX} 文字までですが、{chars} 文字あります",
            remedy = TopicRemedy::NameTopic;
        ControlInTopicName { character: String } => Usage,
            "a topic name must not contain the control character {character}",
            "トピックの名前に制御文字 {character} は使えません",
            remedy = TopicRemedy::NameTopic;
        SecretAsTopicName { found: MisplacedSecret } => Usage,
            "this is {found}, not a topic name",
            "これは{found}で、トピックの名前ではありません",
            remedy = MemberRemedy::for_secret(*found);
        BadTitle => Usage,
            "a title is one line of at most {TOPIC_TITLE_CHARS_MAX} characters",
            "タイトルは {TOPIC_TITLE_CHARS_MAX} 文字までの 1 行にしてください";
        TitleOfDirectMessage => Refused,
            "direct messages and notes cannot have a title or a description",
            "ダイレクトメッセージとメモには、タイトルや説明を付けられません";
        InvalidTopicId => Usage,
            "after 'id:' 8 to 64 hexadecimal digits are expected",
            "'id:' の後には 8 から 64 桁の 16 進数が必要です",
            remedy = TopicRemedy::ListTopicIds;
        DamagedLink => Usage,
            "this is not a whole link to a topic; nothing was joined",
            "トピックへのリンクとして正しくないため、参加しませんでした",
            remedy = TopicRemedy::CopyWholeLink;
        NoLink { topic: TopicName } => Refused,
            "#{topic} is a private topic and has no link; people join it by an invite",
            "#{topic} は非公開トピックなので、リンクはありません。参加には招待が必要です",
            remedy = TopicRemedy::InviteInstead { topic: topic.clone() };
        LinkToPrivateName { topic: TopicRef } => Refused,
            "the link leads to a public topic, and your {topic} is a private one; nothing was joined",
            "リンク先は公開トピックですが、あなたの {topic} は非公開トピックのため、参加しませんでした";
        TitleOfPrivateTopic { topic: TopicName, private: TopicName } => Refused,
            "'{topic}' is the title or nickname of your private #{private}, not its name; nothing was joined",
            "「{topic}」は非公開の #{private} のタイトルかニックネームで、名前ではないため、参加しませんでした",
            remedy = TopicRemedy::UseOwnTopic { similar: vec![private.clone()] };
        UnconfirmedPublicTopic { topic: TopicName } => NotConfirmed,
            "#{topic} is a public topic, not one of your private ones; nothing was joined",
            "#{topic} はあなたの非公開トピックではなく公開トピックのため、参加しませんでした",
            remedy = TopicRemedy::ListTopics;
        NotJoined { topic: TopicRef } => NotJoined,
            "you have not joined {topic}",
            "{topic} には参加していません",
            remedy = match topic {
                TopicRef::Name(name) => TopicRemedy::JoinTopic { topic: name.clone() },
                TopicRef::IdPrefix(_) => TopicRemedy::ListTopics,
            };
        AmbiguousTopic { topic: TopicRef } => Ambiguous,
            "{topic} matches more than one topic",
            "{topic} は複数のトピックに当てはまります",
            remedy = TopicRemedy::NameTopicById;
        StillJoined { topic: TopicName } => Refused,
            "you have not left #{topic}, so nothing was erased",
            "#{topic} にはまだ参加しているため、何も消去しませんでした";
        WasPrivate { topic: TopicRef } => Refused,
            "you had a private topic called {topic}, so kukuri did not join the public topic of that name",
            "以前 {topic} という名前の非公開トピックがあったため、同じ名前の公開トピックには参加しませんでした",
            remedy = TopicRemedy::AskToComeBack;
        PrivateInLostDatabase { topic: TopicRef } => Refused,
            "{topic} was a private topic in a database that this profile no longer has; nothing was joined",
            "{topic} は、このプロファイルの失われたデータベースでは非公開トピックだったため、参加しませんでした",
            remedy = TopicRemedy::RecoverDatabase;
        PrivateNamesLost { topic: TopicRef } => Refused,
            "this profile has lost its database, in which {topic} may have been a private topic; nothing was joined",
            "このプロファイルのデータベースは失われていて、{topic} は非公開トピックだったかもしれないため、参加しませんでした",
            remedy = TopicRemedy::RecoverDatabase;
        NoSuchTalk { topic: TopicRef } => Refused,
            "you have no direct message called {topic}, so nothing was joined",
            "{topic} というダイレクトメッセージはないため、参加しませんでした",
            remedy = TalkRemedy::BeginTalk;
        ReservedName { name: TopicName } => Refused,
            "kukuri itself uses the name #{name}",
            "#{name} という名前は kukuri 自身が使っています",
            remedy = TopicRemedy::ChooseAnotherName;
        NameOfTalk { name: TopicName } => Refused,
            "{name} begins with @, as only the names of direct messages do",
            "{name} は @ で始まっています。@ で始まる名前はダイレクトメッセージにしか使えません",
            remedy = TopicRemedy::ChooseAnotherName;
        NameTaken { name: TopicName } => Refused,
            "you have another private topic #{name}",
            "#{name} という非公開トピックがすでにあります",
            remedy = TopicRemedy::ChooseAnotherName;
        InvalidSharedSecret => Usage,
            "a shared secret is one line of {SHARED_SECRET_CHARS_MIN} to {SHARED_SECRET_CHARS_MAX} printable ASCII characters",
            "共有シークレットは、印字できる ASCII 文字 {SHARED_SECRET_CHARS_MIN}〜{SHARED_SECRET_CHARS_MAX} 文字の 1 行にしてください",
            remedy = TopicRemedy::MakeSharedSecret;
        NotSharedSecret { found: MisplacedSecret } => Usage,
            "this is {found}, not a shared secret",
            "これは{found}で、共有シークレットではありません",
            remedy = MemberRemedy::for_secret(*found);
        NameOfOtherTopic { name: TopicName } => Refused,
            "your #{name} is a private topic that does not have this secret; nothing was joined",
            "あなたの #{name} は、このシークレットのものとは別の非公開トピックのため、参加しませんでした",
            remedy = TopicRemedy::LeaveOrRename { topic: name.clone() };
        NotPrivate { topic: TopicName } => NotPrivate,
            "#{topic} is a public topic, and this works only in a private one",
            "#{topic} は公開トピックです。この操作は非公開トピックでのみ使えます",
            remedy = TopicRemedy::CreatePrivateTopic;
    }
}

remedies! {
    /// A remedy that concerns topics.
    TopicRemedy {
        NameTopic =>
            "name the topic with 1 to {TOPIC_NAME_CHARS_MAX} letters",
            "トピックの名前は 1 から {TOPIC_NAME_CHARS_MAX} 文字で指定してください";
        JoinTopic { topic: TopicName } =>
            "if you mean the public topic, which anybody can read, join it first",
            "誰でも読める公開トピックのことなら、先に参加してください";
        UseSimilarTopic { topic: TopicName, similar: Vec<TopicName> } =>
            "did you mean {similar}? If you mean the public topic, which anybody can read, join it first",
            "{similar} のことではありませんか。誰でも読める公開トピックのことなら、先に参加してください";
        UseOwnTopic { similar: Vec<TopicName> } => "did you mean {similar}?", "{similar} のことではありませんか。";
        CopyWholeLink =>
            "copy the whole link again, or join the public topic by its name",
            "リンク全体をコピーし直すか、公開トピックに名前で参加してください";
        InviteInstead { topic: TopicName } => "make an invite", "招待を作ってください";
        ListTopics => "see which topics are joined", "参加しているトピックを確かめてください";
        ListTopicIds => "see the ids", "ID を確かめてください";
        NameTopicById => "name one of them by its id", "どれか一つを ID で指定してください";
        AskToComeBack => "to come back, ask for an invite", "戻るには、招待を頼んでください";
        RecoverDatabase =>
            "put the database back and rescue its keys, restore a backup, or ask for an invite",
            "データベースを元の場所に戻して鍵を救出するか、バックアップから復元するか、招待を頼んでください";
        ReturnAsOwner { topic: TopicName } =>
            "you left it, and its owner key can bring you back",
            "退出済みです。所有者の鍵で戻れます";
        ChooseAnotherName => "choose another name", "別の名前を選んでください";
        MakeSharedSecret =>
            "make a random one, and give the same file to every machine",
            "ランダムなものを作り、すべてのマシンに同じファイルを置いてください";
        LeaveOrRename { topic: TopicName } =>
            "check the secret; if it is right, rename or leave that topic first",
            "シークレットを確かめてください。正しければ、先にそのトピックの名前を変えるか、退出してください";
        CreatePrivateTopic => "create a private topic", "非公開トピックを作ってください";
        CreateAnotherTopic => "make another topic", "別のトピックを作ってください";
        CreateTopicAlone => "make the topic alone", "誰も招待せずにトピックを作ってください";
    }
}

//! The errors of moderating a public topic as its founder or a moderator, with their remedies.
//!
//! The parent module explains the form of a row.

use kukuri_domain::{
    EventId, TopicName,
    limits::{PAGE_DESCRIPTION_CHARS_MAX, PAGE_PINS_MAX},
};

problems! {
    /// A problem with a public topic that has a founder, or needs one.
    CommunityProblem {
        NoFounder { topic: TopicName } => Refused,
            "you follow no founder in #{topic}",
            "#{topic} では創設者を選んでいません",
            remedy = CommunityRemedy::FoundCommunity { topic: topic.clone() };
        PrivateHasNoHosts { topic: TopicName } => Refused,
            "#{topic} is a private topic; only a public one has a founder and moderators",
            "#{topic} は非公開トピックです。創設者やモデレーターがいるのは公開トピックだけです";
        NotAHost { topic: TopicName } => Refused,
            "only the founder and the moderators of #{topic} can approve and hide",
            "#{topic} で承認や非表示ができるのは、創設者とモデレーターだけです",
            remedy = CommunityRemedy::MuteInstead;
        NotTheFounder { topic: TopicName } => Refused,
            "only the founder of #{topic} can do this",
            "この操作ができるのは #{topic} の創設者だけです";
        NotAModerator { topic: TopicName } => NotFound,
            "this person is not a moderator of #{topic}",
            "この人は #{topic} のモデレーターではありません";
        FounderStays { topic: TopicName } => Refused,
            "the founder of #{topic} cannot be hidden",
            "#{topic} の創設者は非表示にできません";
        ModeratorStays { topic: TopicName } => Refused,
            "a moderator of #{topic} cannot be hidden",
            "#{topic} のモデレーターは非表示にできません",
            remedy = CommunityRemedy::DismissModerator { topic: topic.clone() };
        LongTopicDescription { chars: usize } => TooLong,
            "a description has at most {PAGE_DESCRIPTION_CHARS_MAX} characters, this one has {chars}",
            "説明は {PAGE_DESCRIPTION_CHARS_MAX} 文字までですが、{chars} 文字あります";
        TooManyPins => Refused,
            "at most {PAGE_PINS_MAX} messages can be pinned; unpin one first",
            "ピン留めできるメッセージは {PAGE_PINS_MAX} 件までです。先にどれかを外してください";
        AuthorHidden => NoEvent,
            "a moderator has hidden the author of this message",
            "このメッセージを書いた人は、モデレーターが非表示にしています";
        PinNotShown { id: EventId } => Refused,
            "the message {id} cannot be pinned: it is hidden, or its author is not approved",
            "メッセージ {id} はピン留めできません。非表示になっているか、書いた人がまだ承認されていません";
    }
}

remedies! {
    /// A remedy that concerns founders and moderators.
    CommunityRemedy {
        FoundCommunity { topic: TopicName } =>
            "see who has started a community there",
            "コミュニティを作った人がいるか確かめてください";
        MuteInstead => "to hide somebody for yourself, mute them", "自分にだけ見えなくするには、ミュートしてください";
        DismissModerator { topic: TopicName } =>
            "the founder must end their role first",
            "先に創設者がモデレーターから外す必要があります";
    }
}

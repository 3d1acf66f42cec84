//! The errors of posts, searches, authors' names and the key-value store, with their remedies.
//!
//! The parent module explains the form of a row.

use kukuri_domain::{
    EntryKey, EventId, EventRef, TopicName,
    limits::{
        ENTRY_KEY_BYTES_MAX, ENTRY_VALUE_BYTES_MAX, EVENT_BYTES_MAX, EVENT_TAGS_MAX,
        PROFILE_ABOUT_CHARS_MAX, PROFILE_NAME_CHARS_MAX, REACTION_BYTES_MAX,
    },
    search::QUERY_CHARS_MAX,
};

problems! {
    /// A problem with a post, a search, an author profile or an entry.
    PostProblem {
        EmptyPost => Empty, "an empty message cannot be sent", "空のメッセージは送信できません";
        LongPost { bytes: usize } => TooLong,
            "the message is too long: it has {bytes} bytes, and the limit is {EVENT_BYTES_MAX}",
            "メッセージは {EVENT_BYTES_MAX} バイトまでですが、{bytes} バイトあります",
            remedy = PostRemedy::SplitPost;
        SecretInPost => Refused,
            "this line has an invite or a key in it, and was not sent",
            "招待か鍵が含まれているため、この行は送信しませんでした";
        PostForOtherTopic => Refused,
            "the message was refused: the event is for another topic",
            "別のトピック宛てのイベントは送信できません";
        PostFromFuture => Refused,
            "the message was refused: the event's time is more than 10 minutes in the future",
            "時刻が 10 分より先のイベントは送信できません";
        EphemeralPost => Refused,
            "the message was refused: events of this kind are not kept",
            "この種類のイベントは保存されないため、送信できません";
        MalformedPost { cause: String } => Refused,
            "the message was refused: not a Nostr event: {cause}",
            "Nostr のイベントではないため、送信できません: {cause}";
        TooManyTags { tags: usize } => Refused,
            "the message was refused: the event has {tags} tags, at most {EVENT_TAGS_MAX} are allowed",
            "メッセージのタグは {EVENT_TAGS_MAX} 個までですが、{tags} 個あります";
        EmptyTag => Refused,
            "the message was refused: the event has an empty tag",
            "空のタグがあるため、送信できません";
        PostNotSigned => Signing, "the message could not be signed", "メッセージに署名できませんでした";
        NoEvent { id: EventId } => NoEvent,
            "there is no event {id} here",
            "イベント {id} はここにありません",
            remedy = PostRemedy::NamePostOrTime;
        NoPost { topic: TopicName, post: EventRef } => NoEvent,
            "there is no message {post} in #{topic}",
            "#{topic} にメッセージ {post} はありません",
            remedy = PostRemedy::ListPosts { topic: topic.clone() };
        PostDeleted { id: EventId } => NoEvent,
            "the message {id} was deleted",
            "メッセージ {id} は削除されています";
        AmbiguousPost { post: EventRef } => Ambiguous,
            "{post} matches more than one message",
            "{post} は複数のメッセージに当てはまります",
            remedy = PostRemedy::GiveMoreDigits;
        NotYours => NotYours,
            "you can change only what you wrote yourself",
            "ほかの人が書いたものは変更できません",
            remedy = PostRemedy::MuteAuthor;
        InvalidReaction => Refused,
            "a reaction is one sign or word of at most {REACTION_BYTES_MAX} bytes",
            "リアクションに使えるのは、{REACTION_BYTES_MAX} バイトまでの記号か単語一つです";
        PrivateQuote { topic: TopicName } => Refused,
            "#{topic} is private, so its messages cannot be quoted or reposted in another topic",
            "#{topic} は非公開のため、メッセージをほかのトピックで引用したりリポストしたりできません",
            remedy = PostRemedy::QuoteInOwnTopic;
        ForwardToPublic { topic: TopicName, into: TopicName } => NotConfirmed,
            "#{topic} is private, and anyone can read #{into}",
            "#{topic} は非公開ですが、#{into} は誰でも読めます",
            note = ("nothing was forwarded", "何も転送していません");
        NoBookmark { post: EventRef } => NoEvent,
            "you have no bookmark {post}",
            "ブックマーク {post} はありません",
            remedy = PostRemedy::ListBookmarks;

        TimerNeedsPrivateTopic { topic: TopicName } => NotPrivate,
            "#{topic} is public, and only private topics, direct messages and notes have a timer",
            "#{topic} は公開トピックです。タイマーは非公開トピック、ダイレクトメッセージ、メモでのみ使えます";
        TimerNeedsOpenTalk => Refused,
            "a direct message can have a timer only when both people have joined it",
            "ダイレクトメッセージのタイマーは、二人とも参加してから設定できます";
        InvalidTimer => Usage,
            "a timer lasts from one day to four weeks, in whole seconds",
            "タイマーは 1 日から 4 週間まで、秒単位で指定してください";
        InvalidMute => Usage,
            "a timed mute must last more than 0 ms, and at most one week",
            "ミュートの期間は、0 ミリ秒より長く、1 週間以内で指定してください";
        TimerChanged => Conflict,
            "the timer for disappearing messages has changed, so this message was not sent",
            "消えるメッセージのタイマーが変更されたため、このメッセージは送信しませんでした";
        LateClock { topic: TopicName, clocks: String, their_date: String, own_date: String } => Refused,
            "this device's clock says {own_date}, but it is {their_date} for {clocks}; the message would have disappeared before it arrived in #{topic}",
            "このデバイスの時計は {own_date} ですが、{clocks} の時計は {their_date} です。メッセージは #{topic} に届く前に消えてしまいます",
            remedy = PostRemedy::SetOrTrustClock { topic: topic.clone() };
        CopyOfExpiringPost => Refused,
            "a disappearing message cannot be quoted, reposted or forwarded",
            "消えるメッセージは、引用、リポスト、転送ができません";

        EmptyQuery => Query,
            "a search needs at least one word",
            "検索できる言葉が含まれていません",
            remedy = PostRemedy::SearchForWords;
        LongQuery { chars: usize } => Query,
            "a search has at most {QUERY_CHARS_MAX} characters, this one has {chars}",
            "検索する言葉は {QUERY_CHARS_MAX} 文字までですが、{chars} 文字あります",
            remedy = PostRemedy::SearchForWords;

        AmbiguousAuthor { name: String } => Ambiguous,
            "'{name}' matches more than one author",
            "'{name}' は複数の人に当てはまります",
            remedy = PostRemedy::NameAuthorByKey;
        EmptyAuthorName => Profile,
            "a name has at least one character that can be seen",
            "名前には、見える文字が 1 文字以上必要です";
        LongAuthorName { chars: usize } => Profile,
            "a name has at most {PROFILE_NAME_CHARS_MAX} characters, this one has {chars}",
            "名前は {PROFILE_NAME_CHARS_MAX} 文字までですが、{chars} 文字あります";
        ControlInAuthorName => Profile,
            "a name has no line ends and no control characters",
            "名前に改行や制御文字は使えません";
        LongDescription { chars: usize } => Profile,
            "a description has at most {PROFILE_ABOUT_CHARS_MAX} characters, this one has {chars}",
            "自己紹介は {PROFILE_ABOUT_CHARS_MAX} 文字までですが、{chars} 文字あります";

        NoEntry { key: EntryKey } => NoEntry,
            "this device has no value for the key '{key}'",
            "このデバイスには、キー '{key}' の値がありません",
            remedy = PostRemedy::ListEntries;
        EntryChanged { key: EntryKey, revision: EventId } => Conflict,
            "the key '{key}' is at revision {revision}",
            "キー '{key}' はリビジョン {revision} に書き換えられています",
            remedy = PostRemedy::ReadEntry;
        EntryGone { key: EntryKey } => Conflict,
            "the key '{key}' has no value",
            "キー '{key}' には値がありません",
            remedy = PostRemedy::ReadEntry;
        BadLabel { limit: usize } => Usage,
            "a label is one line of 1 to {limit} characters",
            "ラベルは 1〜{limit} 文字の 1 行にしてください";
        BadNickname { limit: usize } => Usage,
            "a nickname is one line of at most {limit} characters",
            "呼び名は {limit} 文字までの 1 行にしてください";
        EmptyEntryKey => Empty, "a key has at least one character", "キーには 1 文字以上が必要です";
        LongEntryKey { bytes: usize } => TooLong,
            "a key has at most {ENTRY_KEY_BYTES_MAX} bytes in UTF-8, this one has {bytes}",
            "キーは UTF-8 で {ENTRY_KEY_BYTES_MAX} バイトまでですが、{bytes} バイトあります",
            remedy = PostRemedy::ShortenKey;
        LongEntryValue { bytes: usize } => TooLong,
            "a value has at most {ENTRY_VALUE_BYTES_MAX} bytes, this one has {bytes}",
            "値は {ENTRY_VALUE_BYTES_MAX} バイトまでですが、{bytes} バイトあります",
            remedy = PostRemedy::StoreValueElsewhere;
        ReservedKey { key: EntryKey } => Refused,
            "keys that begin with .kukuri/ hold the topic's own settings, so {key} cannot be written or deleted",
            ".kukuri/ で始まるキーにはトピックの設定が入っているため、{key} への書き込みや削除はできません";
        TwoValues { key: String } => Request,
            "'{key}' has a text and base64 at once",
            "'{key}' にテキストと base64 の両方が指定されています";
        InvalidBase64 { key: String, cause: String } => Request,
            "the value of '{key}' is no base64: {cause}",
            "'{key}' の値が base64 ではありません: {cause}";
        TooManyWrites { writes: usize, limit: usize } => Request,
            "at most {limit} writes at once, not {writes}",
            "一度に書き込めるのは {limit} 件までですが、{writes} 件あります";
    }
}

remedies! {
    /// A remedy that concerns posts or entries.
    PostRemedy {
        SplitPost => "split it into several messages", "いくつかのメッセージに分けてください";
        NamePostOrTime => "give the id of a message, or a time", "メッセージの ID か時刻を指定してください";
        ListPosts { topic: TopicName } =>
            "see the messages with their ids", "メッセージとその ID を確かめてください";
        SetOrTrustClock { topic: TopicName } =>
            "correct this device's clock; if it is right already, choose to trust it, and send the message again",
            "このデバイスの時計を合わせてください。時計が正しければ、そう指定してから送り直してください";
        GiveMoreDigits => "give more digits of the id", "ID の桁をもっと多く指定してください";
        MuteAuthor =>
            "to stop seeing it, mute its author", "見たくないときは、書いた人をミュートしてください";
        QuoteInOwnTopic => "quote the message in its own topic", "元のトピックで引用してください";
        ListBookmarks =>
            "see your bookmarks with their ids", "ブックマークとその ID を確かめてください";
        SearchForWords => "search for one or more words", "一つ以上の言葉で検索してください";
        NameAuthorByKey =>
            "give the first eight digits of the key, or npub1...",
            "鍵の先頭 8 桁か npub1... を指定してください";
        ListEntries => "list the keys", "どのキーがあるか確かめてください";
        ReadEntry => "the value has changed; read it again", "値が変わりました。読み直してください";
        ShortenKey => "choose a shorter key", "短いキーにしてください";
        StoreValueElsewhere =>
            "keep the data elsewhere, and store only a link to it here",
            "データは別の場所に置き、ここにはその場所だけを書いてください";
    }
}

//! The errors of mailboxes, the Nostr relays at which messages wait for members who are offline, with their remedies.
//!
//! The parent module explains the form of a row.

use kukuri_domain::TopicName;

use crate::ports::RelayError;

problems! {
    /// A problem with a topic's mailbox.
    MailboxProblem {
        MailboxNeedsPrivateTopic { topic: TopicName } => NotPrivate,
            "#{topic} is public, and only private topics and direct messages have a mailbox",
            "#{topic} は公開トピックです。メールボックスは非公開トピックとダイレクトメッセージでのみ使えます";
        NoMailboxForOneself => Refused,
            "your notes and your devices' own topic cannot have a mailbox",
            "自分用のメモとデバイス間の同期には、メールボックスを使えません";
        InvalidRelayUrl => Usage,
            "this is not the address of a mailbox server, such as wss://server.example",
            "メールボックスのサーバーのアドレスではありません。wss://server.example の形で指定してください";
        RelayUnfit { relay: String, why: RelayError } => Refused,
            "{relay} cannot hold the mailbox: {why}",
            "{relay} はメールボックスに使えません: {why}",
            remedy = MailboxRemedy::ChooseOtherRelay,
            note = ("nothing was changed", "何も変更していません");
        NoRelayFit { relay: String, why: RelayError } => Refused,
            "none of the suggested servers can hold the mailbox now. {relay}: {why}",
            "候補のサーバーは、いまはどれもメールボックスに使えません。{relay}: {why}",
            remedy = MailboxRemedy::ChooseOtherRelay,
            note = ("no server was added", "サーバーは追加していません");
        NoRelaySuggested => NotFound,
            "the setting `mailbox.suggested` names no server that this node can add",
            "設定 `mailbox.suggested` に、追加できるサーバーがありません",
            remedy = MailboxRemedy::NameRelay;
        TooManyRelays { in_topic: usize, in_all: usize } => Refused,
            "a topic can use {in_topic} mailbox servers, and all topics together {in_all}",
            "メールボックスのサーバーは、1 つのトピックで {in_topic} 台、全トピックで合わせて {in_all} 台までです",
            remedy = MailboxRemedy::DropRelayFirst,
            note = ("nothing was changed", "何も変更していません");
        NoMailboxProposal { topic: TopicName } => NotFound,
            "no member has suggested a mailbox for #{topic}",
            "#{topic} では、メールボックスは提案されていません",
            remedy = MailboxRemedy::SwitchMailboxOn { topic: topic.clone() };
        MailboxProposalChanged { topic: TopicName } => Refused,
            "other servers are suggested for #{topic} by now",
            "#{topic} で提案されているサーバーが変わりました",
            remedy = MailboxRemedy::ShowMailbox { topic: topic.clone() },
            note = ("nothing was changed", "何も変更していません");
        NoRelayToReplace { topic: TopicName } => NotFound,
            "no mailbox server of #{topic} has failed for a week while another one worked",
            "#{topic} のメールボックスには、ほかのサーバーが使える間に 1 週間エラーが続いたサーバーはありません",
            remedy = MailboxRemedy::ShowMailbox { topic: topic.clone() };
        NothingToRevert => NotFound,
            "this mailbox has no change left that a browser with this id has made",
            "このメールボックスには、この識別子のブラウザーによる変更は残っていません";
        RelayNotUsed { topic: TopicName, relay: String } => NotFound,
            "the mailbox of #{topic} does not use {relay}",
            "#{topic} のメールボックスは {relay} を使っていません",
            remedy = MailboxRemedy::ShowMailbox { topic: topic.clone() };
    }
}

remedies! {
    /// A remedy that concerns mailboxes.
    MailboxRemedy {
        ChooseOtherRelay =>
            "check the address and the connection, or name another server",
            "アドレスと接続を確かめるか、別のサーバーを指定してください";
        NameRelay =>
            "name a server yourself; none is suggested in the network mode `lan`",
            "サーバーを自分で指定してください。ネットワークのモードが `lan` のとき、候補はありません";
        DropRelayFirst =>
            "remove a server from a mailbox first",
            "先に、メールボックスからサーバーを 1 台外してください";
        SwitchMailboxOn { topic: TopicName } =>
            "switch the mailbox on yourself",
            "自分でメールボックスをオンにしてください";
        ShowMailbox { topic: TopicName } => "look at the mailbox", "メールボックスを確認してください";
    }
}

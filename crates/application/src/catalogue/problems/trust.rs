//! The errors of a reader who believes only some writers of the key-value store, with their remedies.
//!
//! The parent module explains the form of a row.

use kukuri_domain::{EntryKey, EventId, TopicName};

use super::MoveRemedy;

problems! {
    /// A problem with the writers whom a reader trusts.
    TrustProblem {
        UntrustedWrite { key: EntryKey, author: String } => Untrusted,
            "{key} was last written by {author}, whom you do not trust",
            "{key} に最後に書き込んだのは {author} で、信頼する相手ではありません",
            remedy = TrustRemedy::ExplainKey { key: key.clone() };
        UntrustedRevision { key: EntryKey, revision: EventId, author: String } => Untrusted,
            "revision {revision} of {key} was written by {author}, whom you do not trust",
            "{key} のリビジョン {revision} を書き込んだのは {author} で、信頼する相手ではありません",
            remedy = TrustRemedy::ExplainKey { key: key.clone() };
        UntrustedCopy { key: EntryKey } => Untrusted,
            "{key} was copied when the topic was recreated or a removed member's write was undone, and any member may have written it",
            "{key} は、トピックを作り直したときか、外されたメンバーの書き込みを取り消したときのコピーで、誰が書いたものか分かりません",
            remedy = TrustRemedy::WriteAgain;
        UntrustedKeys { count: usize, first: EntryKey, others: String } => Untrusted,
            "{count} keys were not last written by somebody whom you trust: {first}, {others}",
            "信頼する相手が最後に書き込んだのではないキーが {count} 件あります: {first}, {others}",
            remedy = TrustRemedy::ExplainKey { key: first.clone() };
        UntrustedTopic { topic: TopicName } => Untrusted,
            "the owner has recreated #{topic}, and a thief may write in the owner's name in the old one",
            "#{topic} は所有者が作り直しました。元のトピックでは、盗んだ人が所有者の名前で書き込むおそれがあります",
            remedy = MoveRemedy::Move { topic: topic.clone() };
        NoAdminsInPublicTopic { topic: TopicName } => Usage,
            "#{topic} is a public topic, and has no admins",
            "#{topic} は公開トピックなので、管理者はいません",
            remedy = TrustRemedy::NameWritersByKey;
        EverybodyIsAdmin { topic: TopicName } => Usage,
            "whoever has the shared secret of #{topic} is an admin, so trusting the admins would protect nothing",
            "#{topic} では共有シークレットを持つ全員が管理者なので、管理者を信頼しても何も守れません",
            remedy = TrustRemedy::NameWritersByKey;
    }
}

remedies! {
    /// A remedy that concerns trusted writers.
    TrustRemedy {
        ExplainKey { key: EntryKey } => "see who wrote what", "誰が何を書いたか確かめてください";
        WriteAgain =>
            "have a trusted person check the key, and write or delete it again",
            "信頼する相手に値を確かめてもらい、書き込むか削除し直してもらってください";
        NameWritersByKey =>
            "name each trusted writer by their public key",
            "信頼する相手を公開鍵で指定してください";
    }
}

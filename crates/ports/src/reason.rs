//! The reasons why an attempt on the network ended, as data and in words.

use std::fmt;

use kukuri_domain::{PeerId, language::Words, worded, words};
use serde::{Deserialize, Serialize};

worded! {
    /// The outcome of a step of discovery, such as a search, a dial or the publication of a record.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(tag = "kind", rename_all = "snake_case")]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum Reason {
        /// The search found `count` peers.
        Found { count: usize } => "{count} found", "{count} 件発見";
        /// The ticket names no member.
        EmptyTicket => "the invite names nobody", "招待に相手が書かれていません";
        /// This node remembers no member of the topic.
        NoneRemembered => "none remembered", "記録なし";
        /// Nobody on the local network advertises this topic.
        NobodyOnLan => "no one on this network", "このネットワークには誰もいません";
        /// The local network has nodes of kukuri, and none of them advertises this topic.
        StrangersOnLan =>
            "nodes of kukuri are here, none in this topic: check the name and the clock",
            "kukuri のノードはありますが、このトピックにはいません。名前と時計を確かめてください";
        /// The DHT has no record of another member.
        NoRecord => "nobody has published a record", "レコードを公開した人がいません";
        /// The configuration names no peers.
        NoneConfigured => "none configured", "設定なし";
        /// The source is switched off in the configuration.
        SwitchedOff => "switched off by the configuration", "設定で無効";
        /// Multicast DNS is switched off in the configuration.
        MdnsSwitchedOff =>
            "switched off by discovery.mdns.enabled",
            "discovery.mdns.enabled で無効";
        /// These members were reached.
        Reached { peers: Vec<PeerId> } as {
            let peers: Vec<String> = peers.iter().map(PeerId::short).collect();
            let peers = peers.join(", ");
            words!("reached {peers}", "{peers} に到達")
        };

        /// Our own record was published.
        Published => "own record published", "自分のレコードを公開";
        /// Our own record was first published, `after_ms` after the topic was joined.
        PublishedAt { after_ms: u64 } as {
            let secs = seconds(*after_ms);
            words!(
                "own record published at {secs} s",
                "自分のレコードを {secs} 秒に公開"
            )
        };
        /// Our own record is in the directory, but this minute's slot holds another node's record.
        SlotShowsAnother =>
            "the minute's slot shows another member",
            "この 1 分のスロットにはほかのメンバーが載っています";
        /// Our own record is in this minute's slot, but the directory does not list us.
        NotInDirectory =>
            "the directory does not list this node",
            "名簿にこのノードが載っていません";
        /// Our own record was first read back, `after_ms` after the topic was joined.
        ReadBackAt { after_ms: u64 } as {
            let secs = seconds(*after_ms);
            words!("read back at {secs} s", "{secs} 秒に読み戻し")
        };
        /// The source publishes nothing.
        NotNeeded => "not needed", "不要";
        /// The topic's rate limit for publishing is reached.
        RateLimited => "rate limit reached", "公開回数の上限に到達";
        /// Our own record was not published.
        NotPublished { why: Box<Reason> } as why.after(words!("own record", "自分のレコード"));

        /// The peer became a neighbour, `after_ms` after the topic was joined.
        Joined { after_ms: u64 } as {
            let secs = seconds(*after_ms);
            words!("neighbour after {secs} s", "{secs} 秒後に接続")
        };
        /// The peer answers, and did not become a neighbour.
        DidNotJoin => "answers, but did not join", "応答しましたが、つながりませんでした";
        /// The peer answers, and is not in this topic.
        NotInTopic => "is not in this topic", "このトピックにいません";

        /// The attempt timed out.
        TimedOut => "no answer in time", "時間内に応答なし";
        /// The source cannot be reached at the moment.
        Unreachable { why: Box<Reason> } as why.after(words!("not reachable", "到達不可"));
        /// The source failed.
        Failed { why: Box<Reason> } as why.after(words!("failed", "失敗"));

        /// The peer did not answer within `secs` seconds.
        NoAnswer { secs: u64 } => "no answer in {secs} s", "{secs} 秒以内に応答なし";
        /// The peer's id is not a public key.
        NotAKey => "its id is not a public key", "相手の ID が公開鍵ではありません";
        /// The peer is this node.
        ThisNode => "it is this node", "このノード自身です";
        /// Nobody knows an address of the peer.
        NoAddress => "no address is known", "アドレスがわかりません";
        /// The search for the peer's address ran out of time.
        AddressTimedOut =>
            "the search for its address timed out",
            "アドレスの検索が時間切れになりました";
        /// The peer refused the connection.
        ConnectionRefused => "it refused the connection", "相手が接続を断りました";
        /// The peer reset the connection, as a node does after a restart.
        Restarted => "it has just restarted", "相手が再起動した直後です";
        /// The peer does not speak the protocol.
        OtherProtocol =>
            "it does not speak this protocol",
            "相手がこのプロトコルに対応していません";
        /// The peer broke the protocol.
        ProtocolBroken { peer: PeerId, why: Box<Reason> } as {
            let peer = peer.short();
            why.after(words!(
                "{peer} broke the protocol",
                "{peer} がプロトコルに違反"
            ))
        };
        /// The peer could not be asked whether it is in the topic.
        MeetingFailed { why: Box<Reason> } as why.after(words!("the meeting failed", "相手の確認に失敗"));
        /// The peer sent a frame that the protocol does not allow at this point.
        OutOfTurn => "a frame out of turn", "相手のデータの順序が正しくありません";
        /// A frame is longer than the protocol allows.
        LongFrame { bytes: u64 } =>
            "a frame of {bytes} bytes, more than allowed",
            "相手のデータが {bytes} バイトあり、大きすぎます";
        /// The stream ended within a frame, or before an expected one.
        StreamEnded => "the stream ended too early", "通信が途中で切れました";
        /// The connection failed.
        ConnectionFailed { why: Box<Reason> } as why.after(words!("the connection failed", "接続の障害"));
        /// This node has not joined the topic.
        NotJoined => "the topic is not joined", "このトピックに参加していません";
        /// This node's network is closed.
        NetworkClosed => "the network is closed", "ネットワークは終了しています";

        /// No network interface carries packets.
        NoInterface =>
            "no network interface is up",
            "有効なネットワークインターフェースがありません";
        /// This machine can send no multicast.
        NoMulticast { why: Box<Reason> } as why.after(words!(
            "multicast is not possible here",
            "この環境ではマルチキャストを使えません"
        ));

        /// No node of the DHT answers.
        NoDhtNode => "no DHT node answers", "応答する DHT ノードがありません";
        /// No node of the DHT near the record's key answered.
        NoDhtNodeNear =>
            "no DHT node near the target answered",
            "探している場所に近い DHT ノードが応答しません";
        /// Another record is being stored under the same key.
        PlaceTaken =>
            "another item is being stored at the same place",
            "同じ場所に別のレコードを保存しています";
        /// The nodes of the DHT refused the record.
        RefusedByDht { why: Box<Reason> } as why.after(words!("the DHT refused the item", "DHT がレコードを拒否"));
        /// The DHT client is closed.
        DhtClosed => "the DHT client is closed", "DHT の利用は終了しています";

        /// A message of the system or of another program, verbatim.
        Other { text: String } as Words::new(text, text);
    }
}

impl Reason {
    /// Wraps a message of the system or of another program, verbatim.
    pub fn other(words: impl fmt::Display) -> Self {
        Self::Other {
            text: words.to_string(),
        }
    }

    /// Returns `lead`, followed by a colon and this reason.
    fn after(&self, lead: Words) -> Words {
        let why = self.words();
        Words::new(
            format!("{}: {}", lead.en, why.en),
            format!("{}: {}", lead.ja, why.ja),
        )
    }
}

/// Milliseconds as seconds: "7.9".
pub fn seconds(ms: u64) -> String {
    format!("{:.1}", ms as f64 / 1_000.0)
}

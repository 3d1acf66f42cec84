//! The wording of reasons.

use std::fmt;

use kukuri_domain::{PeerId, language::Words, words};

use super::{Reason, seconds};

impl Reason {
    /// The reason in every language.
    pub fn words(&self) -> Words {
        match self {
            Reason::Found { count } => words!("{count} found", "{count} 件発見"),
            Reason::EmptyTicket => {
                words!("the invite names nobody", "招待に相手が書かれていません")
            }
            Reason::NoneRemembered => words!("none remembered", "記録なし"),
            Reason::NobodyOnLan => {
                words!("no one on this network", "このネットワークには誰もいません")
            }
            Reason::StrangersOnLan => words!(
                "nodes of kukuri are here, none in this topic: check the name and the clock",
                "kukuri のノードはありますが、このトピックにはいません。名前と時計を確かめてください"
            ),
            Reason::NoRecord => words!(
                "nobody has published a record",
                "レコードを公開した人がいません"
            ),
            Reason::NoneConfigured => words!("none configured", "設定なし"),
            Reason::SwitchedOff => words!("switched off by the configuration", "設定で無効"),
            Reason::MdnsSwitchedOff => words!(
                "switched off by discovery.mdns.enabled",
                "discovery.mdns.enabled で無効"
            ),
            Reason::Reached { peers } => {
                let peers: Vec<String> = peers.iter().map(PeerId::short).collect();
                let peers = peers.join(", ");
                words!("reached {peers}", "{peers} に到達")
            }
            Reason::Published => words!("own record published", "自分のレコードを公開"),
            Reason::PublishedAt { after_ms } => {
                let secs = seconds(*after_ms);
                words!(
                    "own record published at {secs} s",
                    "自分のレコードを {secs} 秒に公開"
                )
            }
            Reason::SlotShowsAnother => words!(
                "the minute's slot shows another member",
                "この 1 分のスロットにはほかのメンバーが載っています"
            ),
            Reason::NotInDirectory => words!(
                "the directory does not list this node",
                "名簿にこのノードが載っていません"
            ),
            Reason::ReadBackAt { after_ms } => {
                let secs = seconds(*after_ms);
                words!("read back at {secs} s", "{secs} 秒に読み戻し")
            }
            Reason::NotNeeded => words!("not needed", "不要"),
            Reason::RateLimited => words!("rate limit reached", "公開回数の上限に到達"),
            Reason::NotPublished { why } => why.after(words!("own record", "自分のレコード")),
            Reason::Joined { after_ms } => {
                let secs = seconds(*after_ms);
                words!("neighbour after {secs} s", "{secs} 秒後に接続")
            }
            Reason::DidNotJoin => words!(
                "answers, but did not join",
                "応答しましたが、つながりませんでした"
            ),
            Reason::NotInTopic => words!("is not in this topic", "このトピックにいません"),
            Reason::TimedOut => words!("no answer in time", "時間内に応答なし"),
            Reason::Unreachable { why } => why.after(words!("not reachable", "到達不可")),
            Reason::Failed { why } => why.after(words!("failed", "失敗")),
            Reason::NoAnswer { secs } => words!("no answer in {secs} s", "{secs} 秒以内に応答なし"),
            Reason::NotAKey => words!(
                "its id is not a public key",
                "相手の ID が公開鍵ではありません"
            ),
            Reason::ThisNode => words!("it is this node", "このノード自身です"),
            Reason::NoAddress => words!("no address is known", "アドレスがわかりません"),
            Reason::AddressTimedOut => words!(
                "the search for its address timed out",
                "アドレスの検索が時間切れになりました"
            ),
            Reason::ConnectionRefused => {
                words!("it refused the connection", "相手が接続を断りました")
            }
            Reason::Restarted => words!("it has just restarted", "相手が再起動した直後です"),
            Reason::OtherProtocol => words!(
                "it does not speak this protocol",
                "相手がこのプロトコルに対応していません"
            ),
            Reason::ProtocolBroken { peer, why } => {
                let peer = peer.short();
                why.after(words!(
                    "{peer} broke the protocol",
                    "{peer} がプロトコルに違反"
                ))
            }
            Reason::MeetingFailed { why } => {
                why.after(words!("the meeting failed", "相手の確認に失敗"))
            }
            Reason::OutOfTurn => words!(
                "a frame out of turn",
                "相手のデータの順序が正しくありません"
            ),
            Reason::LongFrame { bytes } => words!(
                "a frame of {bytes} bytes, more than allowed",
                "相手のデータが {bytes} バイトあり、大きすぎます"
            ),
            Reason::StreamEnded => words!("the stream ended too early", "通信が途中で切れました"),
            Reason::ConnectionFailed { why } => {
                why.after(words!("the connection failed", "接続の障害"))
            }
            Reason::NotJoined => {
                words!("the topic is not joined", "このトピックに参加していません")
            }
            Reason::NetworkClosed => {
                words!("the network is closed", "ネットワークは終了しています")
            }
            Reason::NoInterface => words!(
                "no network interface is up",
                "有効なネットワークインターフェースがありません"
            ),
            Reason::NoMulticast { why } => why.after(words!(
                "multicast is not possible here",
                "この環境ではマルチキャストを使えません"
            )),
            Reason::NoDhtNode => words!("no DHT node answers", "応答する DHT ノードがありません"),
            Reason::NoDhtNodeNear => words!(
                "no DHT node near the target answered",
                "探している場所に近い DHT ノードが応答しません"
            ),
            Reason::PlaceTaken => words!(
                "another item is being stored at the same place",
                "同じ場所に別のレコードを保存しています"
            ),
            Reason::RefusedByDht { why } => {
                why.after(words!("the DHT refused the item", "DHT がレコードを拒否"))
            }
            Reason::DhtClosed => words!("the DHT client is closed", "DHT の利用は終了しています"),
            Reason::Other { text } => Words::new(text, text),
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

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words().en)
    }
}

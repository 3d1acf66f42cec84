//! The English and Japanese texts of each [`Finding`], the line that `doctor` prints for a check.

use std::fmt;

use kukuri_domain::{TopicName, limits::MAILBOX_DEVICES_MAX, words};
use kukuri_protocol::mailbox::Pause as MailboxPause;

use crate::{
    catalogue::{
        Words,
        findings::{Finding, TopicRoom},
    },
    ports::Reason,
};

/// The remedy for a profile that runs twice. A copy has the original's device key, so it can be neither paired nor
/// restored into until its profile is gone.
pub fn remedy_for_copy() -> Words {
    words!(
        "Stop kukuri on the copy, and move the profile's folder away there. Then join its topics again, or pair it as a device of yours",
        "コピーの側で kukuri を止め、プロファイルのフォルダーを別の場所へ移してください。その後、トピックに参加し直すか、自分のデバイスとしてペアリングします"
    )
}

/// Why the user's posts are not put into a mailbox, as a sentence without its full stop.
pub fn explain_pause(pause: MailboxPause) -> Words {
    let Words { en, ja } = match pause {
        MailboxPause::LostDevice => words!(
            "a lost device could read them there",
            "なくしたデバイスに読まれるおそれがあるため"
        ),
        MailboxPause::Restored => words!(
            "this device is new to the topic or was restored, and must first be online together with a member",
            "このデバイスは参加または復元のあと、まだメンバーと同時にオンラインになっていないため"
        ),
        MailboxPause::TooManyDevices => words!(
            "the topic has more than {MAILBOX_DEVICES_MAX} devices",
            "トピックのデバイスが {MAILBOX_DEVICES_MAX} 台を超えているため"
        ),
        MailboxPause::FloodedLog => words!(
            "a member has flooded the topic's log",
            "トピックの記録に大量の書き込みをしたメンバーがいるため"
        ),
    };
    words!(
        "your messages stay out of the mailbox: {en}",
        "{ja}、メッセージをメールボックスに入れていません"
    )
}

/// Formats an age that is given in seconds, as in "4 min ago".
fn time_ago(secs: u64) -> Words {
    let minutes = secs / 60;
    let hours = minutes / 60;
    let days = hours / 24;
    if secs < 90 {
        words!("{secs} s ago", "{secs} 秒前")
    } else if minutes < 90 {
        words!("{minutes} min ago", "{minutes} 分前")
    } else if hours < 48 {
        words!("{hours} h ago", "{hours} 時間前")
    } else {
        words!("{days} days ago", "{days} 日前")
    }
}

impl Finding {
    /// The finding in every language.
    pub fn words(&self) -> Words {
        match self {
            Finding::NodeRuns { version } => {
                words!("runs, version {version}", "動作中、バージョン {version}")
            }
            Finding::NoNode => words!(
                "none is running for this profile",
                "このプロファイルのノードは動いていません"
            ),
            Finding::NodeKilled => words!(
                "none is running, and the last one was killed",
                "動いているノードがなく、前のノードは強制終了されました"
            ),
            Finding::NodeStarts => words!("a node is starting", "ノードが起動中です"),
            Finding::NodeSilent => words!(
                "the node's control socket exists but did not reply",
                "制御ソケットはありますが、ノードが応答しません"
            ),
            Finding::NodeCopied { address } => {
                let Words { en, ja } = remedy_for_copy();
                words!(
                    "this profile runs a second time, at {address}: its folder was copied. {en}",
                    "フォルダーがコピーされ、このプロファイルが {address} でも動いています。{ja}"
                )
            }
            Finding::ProfileHeld { holder } => words!(
                "none answers, and {holder} has the profile",
                "{holder} がプロファイルを使っていて、応答しません"
            ),
            Finding::NetworkShare { file_system } => words!(
                "the profile is on a network file system ({file_system}), where the database's write-ahead log is not safe. That can damage the database; move the profile to a local disk",
                "プロファイルがネットワークファイルシステム（{file_system}）にあります。ここではデータベースのログ（WAL）が安全に動かず、データベースが壊れるおそれがあります。ローカルのディスクに移してください"
            ),
            Finding::LocalLocks { file_system } => words!(
                "the profile is on a file system without common locks ({file_system}). Using it from two sides loses messages and damages the database; move it to a local disk",
                "プロファイルが、ロックを共有しないファイルシステム（{file_system}）にあります。二か所から使うとメッセージが失われ、データベースが壊れます。ローカルのディスクに移してください"
            ),
            Finding::SecretFileReadable { file } => words!(
                "other users of this machine can read the secret in {file}. Give the file the mode 0400, or put it into a folder that only you can open",
                "このパソコンのほかのユーザーも {file} の秘密を読めます。ファイルのモードを 0400 にするか、自分だけが開けるフォルダーに置いてください"
            ),
            Finding::RootInProfile => words!(
                "the profile belongs to another user, who cannot open the files that root makes in it; use sudo -u USER",
                "このプロファイルはほかのユーザーのもので、root が作ったファイルをそのユーザーは開けません。sudo -u USER を使ってください"
            ),
            Finding::ProxyBypassed {
                variable,
                is_usable,
                by_dht,
                by_relays,
                by_mailboxes,
            } => {
                let mut words = words!(
                    "these go past the proxy in {variable}: name look-ups, direct connections to members",
                    "{variable} のプロキシを通らない通信: 名前解決、メンバーとの直接接続"
                );
                let parts = [
                    (*by_dht, ", the DHT", "、DHT"),
                    (*by_relays, ", relays", "、リレー"),
                    (
                        *by_mailboxes,
                        ", mailbox servers",
                        "、メールボックスのサーバー",
                    ),
                    (
                        !is_usable,
                        ". kukuri can use only an HTTP proxy",
                        "。kukuri が使えるのは HTTP プロキシだけです",
                    ),
                    (
                        !is_usable && !by_mailboxes,
                        ", and contacts no mailbox server unless NO_PROXY or mailbox.allow names it",
                        "。メールボックスのサーバーには、NO_PROXY か mailbox.allow にある場合だけ接続します",
                    ),
                ];
                for (_, en, ja) in parts.into_iter().filter(|(applies, ..)| *applies) {
                    words.en += en;
                    words.ja += ja;
                }
                words
            }
            Finding::BackupsOn { folder } => words!(
                "automatic backups go to {folder}",
                "自動バックアップの保存先は {folder} です"
            ),
            Finding::BackupFailed { why, days } => {
                let lead = match days {
                    Some(days) => words!(
                        "no automatic backup for {days} days",
                        "自動バックアップが {days} 日間できていません"
                    ),
                    None => Words::new(
                        "the last automatic backup failed",
                        "前回の自動バックアップに失敗しました",
                    ),
                };
                Words::new(
                    format!("{}: {}", lead.en, why.en),
                    format!("{}。{}", lead.ja, why.ja),
                )
            }
            Finding::BackupMissing { topics } => words!(
                "this device has made no backup of its keys (private topics: {topics}). Switch automatic backups on, or say that you want none",
                "このデバイスの鍵のバックアップがありません（非公開トピック {topics} 件）。自動バックアップをオンにするか、バックアップは不要と設定してください"
            ),
            Finding::BackupOverdue { days } => words!(
                "no automatic backup for {days} days; only a running node makes them",
                "自動バックアップが {days} 日間できていません。ノードが動いている間だけ作られます"
            ),
            Finding::Listens { port } => words!(
                "the node listens on UDP port {port}",
                "ノードは UDP ポート {port} で待ち受けています"
            ),
            Finding::PortFree => words!(
                "the configured port is free",
                "設定したポートは空いています"
            ),
            Finding::AnyPort => words!(
                "none is configured, any free one is taken",
                "設定なし。空いているポートを使います"
            ),
            Finding::PortTaken { port } => words!(
                "another program has port {port}",
                "ほかのプログラムがポート {port} を使っています"
            ),
            Finding::NoSuchAddress { address } => words!(
                "no interface of this machine has the address {address}",
                "このデバイスのどのインターフェースにも {address} がありません"
            ),
            Finding::BoundElsewhere { address, usual } => words!(
                "the node listens on {address} only, and this machine reaches others by {usual}",
                "{address} だけで待ち受けていますが、このデバイスは {usual} で外とつながっています"
            ),
            Finding::NoDatabase => words!("there is none yet", "まだありません"),
            Finding::DatabaseSound {
                size,
                largest: None,
            } => words!("{size}, no damage found", "{size}、破損なし"),
            Finding::DatabaseSound {
                size,
                largest:
                    Some(TopicRoom {
                        topic,
                        stored,
                        most,
                    }),
            } => words!(
                "{size}, no damage found; #{topic} takes {stored} of at most {most}",
                "{size}、破損なし。#{topic} は {stored}（上限 {most}）"
            ),
            Finding::DatabaseOpens { size, secs } => words!(
                "{size}, opens; looking through all of it takes more than {secs} s",
                "{size}、開けます。全体を調べるには {secs} 秒以上かかります"
            ),
            Finding::FilesFit { size, most: None } => {
                words!("{size}; no quota is set", "{size}（上限の設定なし）")
            }
            Finding::FilesFit {
                size,
                most: Some(most),
            } => words!("{size} of at most {most}", "{size}（上限 {most}）"),
            Finding::FilesAtCeiling {
                size,
                most,
                own,
                kept,
                private,
            } => words!(
                "{size}, and the limit is {most}: {own} are yours, {kept} kept, {private} from others in private topics. At the limit, files of others are removed or not fetched; yours and kept ones stay. Raise storage.files_bytes_max, or keep fewer files",
                "{size}（上限 {most}）。自分のファイルが {own}、残すファイルが {kept}、非公開トピックのほかの人のファイルが {private} です。上限に達すると、ほかの人のファイルは削除されるか、取得されなくなります。自分のファイルと残すファイルは消えません。storage.files_bytes_max を増やすか、残すファイルを減らしてください"
            ),
            Finding::LastCopiesAtRisk { size, most, last } => words!(
                "{size}, and the limit is {most}. {last} are from people who are no longer in their topic, and may be the last copies. What passes half of the limit is removed to make room: raise storage.files_bytes_max, or switch automatic backups on",
                "{size}（上限 {most}）。そのうち {last} はもうトピックにいない人のファイルで、ほかに残っていないかもしれません。上限の半分を超える分は、空きを作るために削除されます。storage.files_bytes_max を増やすか、自動バックアップをオンにしてください"
            ),
            Finding::DownloadsPaused { size } => words!(
                "{size}, and more would exceed the room that is left free on the disk. So kukuri downloads only the files that you ask for, until you make room on the disk",
                "{size}。これ以上増えるとディスクの空きを上回るため、自動ダウンロードを止めています。自分で選んだファイルは取得できます。ディスクに空きを作ると再開します"
            ),
            Finding::FilesDiskLow { size, free, least } => words!(
                "{size}; fetching waits, as the disk has {free} free and {least} must stay free: make room, or lower storage.disk_free_min",
                "{size}。ディスクの空きが {free} で、{least} は残す設定のため、取得を止めています。空きを作るか、storage.disk_free_min を減らしてください"
            ),
            Finding::KeyringWorks { took_ms } => words!(
                "the system's keyring, self-test {took_ms} ms",
                "システムのキーリング、自己テスト {took_ms} ms"
            ),
            Finding::SealedFile => words!(
                "a file encrypted with a passphrase, readable",
                "パスフレーズで暗号化したファイル、読み取り可"
            ),
            Finding::NoSealedFile => words!(
                "the encrypted file is made at the first start",
                "暗号化したファイルは最初の起動時に作られます"
            ),
            Finding::ClockNotCompared => words!(
                "no member has told its time yet",
                "まだ誰からも時刻を聞いていません"
            ),
            Finding::ClockAlone => words!(
                "no member has told its time yet, and the system follows no time server",
                "まだ誰からも時刻を聞いておらず、システムも時刻サーバーに合わせていません"
            ),
            Finding::DatedAhead { posts } => words!(
                "your messages that are dated in the future, and that no member has: {posts}",
                "日付が未来になっていて、どのメンバーにも届いていないあなたのメッセージ: {posts} 件"
            ),
            Finding::ClockSynchronised => words!(
                "the system follows a time server",
                "システムが時刻サーバーに合わせています"
            ),
            Finding::ClockAgrees { members: 1 } => {
                words!("agrees with 1 member", "メンバー 1 人の時計と合っています")
            }
            Finding::ClockAgrees { members } => words!(
                "agrees with {members} members",
                "メンバー {members} 人の時計と合っています"
            ),
            Finding::ClocksOfOthers { time, members, of } => words!(
                "the clock of {members} of {of} members is {time} off, probably not this one",
                "{of} 人のうち {members} 人の時計と {time} の差。ずれているのは相手の時計のようです"
            ),
            Finding::ClockAhead {
                time,
                members,
                of,
                is_wrong,
            } => {
                let Words { en, ja } = doubt(*is_wrong);
                words!(
                    "{time} ahead of {members} of {of} members{en}",
                    "{of} 人のうち {members} 人の時計より {time} 進んでいます{ja}"
                )
            }
            Finding::ClockBehind {
                time,
                members,
                of,
                is_wrong,
            } => {
                let Words { en, ja } = doubt(*is_wrong);
                words!(
                    "{time} behind {members} of {of} members{en}",
                    "{of} 人のうち {members} 人の時計より {time} 遅れています{ja}"
                )
            }
            Finding::SwitchedOff => words!("switched off by the configuration", "設定で無効"),
            Finding::DhtKnown { nodes } => words!(
                "{nodes} nodes in the table of the running node",
                "動作中のノードの表に {nodes} ノード"
            ),
            Finding::DhtAnswers { nodes } => words!(
                "answers, {nodes} nodes in the table",
                "応答あり、表に {nodes} ノード"
            ),
            Finding::OnlyBootstrapAnswers => words!(
                "only the bootstrap nodes answer; a firewall may block UDP to other hosts",
                "ブートストラップノードしか応答しません。ほかのホストへの UDP をファイアウォールが遮断している可能性があります"
            ),
            Finding::DhtSilent { asked, secs, why } => {
                let why = why.as_ref().map(|why| format!(" ({why})"));
                let why = why.unwrap_or_default();
                words!(
                    "no answer from any of {asked} bootstrap nodes in {secs} s{why}",
                    "{asked} 個のブートストラップノードから {secs} 秒以内に応答なし{why}"
                )
            }
            Finding::MulticastWorks => words!("multicast works", "マルチキャストが使えます"),
            Finding::NoMulticast { why } => {
                let why = Box::new(why.clone());
                Reason::NoMulticast { why }.words()
            }
            Finding::UdpWorks => words!(
                "packets go to the internet and come back",
                "インターネットとの間でパケットが往復します"
            ),
            Finding::UdpWorksToConfigured => words!(
                "packets go to the configured DHT nodes and come back",
                "設定した DHT ノードとの間でパケットが往復します"
            ),
            Finding::ConfiguredSilent => words!(
                "only the configured DHT nodes are asked, and none answers",
                "設定した DHT ノードだけに問い合わせ、どれも応答しません"
            ),
            Finding::InternetNotAsked => words!(
                "nothing on the internet is asked",
                "インターネットには問い合わせません"
            ),
            Finding::UdpWorksWithoutDht => words!(
                "packets come back, though not from the DHT",
                "DHT 以外とは往復できます"
            ),
            Finding::OnlyIpv6 => words!(
                "this network has only IPv6",
                "このネットワークは IPv6 だけです"
            ),
            Finding::UdpBlocked => words!("blocked; TCP works", "遮断されています。TCP は使えます"),
            Finding::FalseNames => words!(
                "the name server gives an address for a name that does not exist",
                "存在しない名前にネームサーバーがアドレスを返します"
            ),
            Finding::NoInternet { why } => words!(
                "nothing on the internet answers, TCP neither: {why}",
                "インターネットから応答がなく、TCP も使えません: {why}"
            ),
            Finding::RelayConnected => words!("the node is connected to one", "接続しています"),
            Finding::RelayLimits => words!(
                "a relay has limited this node's sending speed in the last five minutes",
                "この 5 分の間に、リレーがこのノードの送信速度を制限しました"
            ),
            Finding::RelayAnswers => words!("one answers", "応答します"),
            Finding::RelayRefuses { why } => words!(
                "one answers, and refuses the handshake: {why}",
                "応答しますが、ハンドシェイクを拒否します: {why}"
            ),
            Finding::NoRelay { why: Some(why) } => {
                words!("none answers: {why}", "応答しません: {why}")
            }
            Finding::NoRelay { why: None } => words!("none answers", "応答しません"),
            Finding::MembersHere { topics, of } => words!(
                "connected in {topics} of {of} topics",
                "{of} 個のトピックのうち {topics} 個でつながっています"
            ),
            Finding::StillLooking => words!(
                "nobody was found yet, kukuri is looking",
                "まだ誰も見つからず、探しています"
            ),
            Finding::TopicTrouble { cause, topic } => in_topic(topic, cause.words()),
            Finding::InPrivateTopics { topics: 1 } => words!(
                "you are a member of 1 topic",
                "1 個のトピックのメンバーです"
            ),
            Finding::InPrivateTopics { topics } => words!(
                "you are a member of {topics} topics",
                "{topics} 個のトピックのメンバーです"
            ),
            Finding::NotInTopic { topic, standing } => in_topic(topic, standing.words()),
            Finding::ChecklistOpen => words!(
                "a device that you removed is not shut out everywhere yet",
                "外したデバイスを、まだすべてのトピックからは締め出せていません"
            ),
            Finding::DeviceStillIn => words!(
                "a device that another member removed can still read one of your topics",
                "ほかのメンバーが外したデバイスが、あなたのトピックをまだ読めます"
            ),
            Finding::NoTopicSecret { topic } => words!(
                "#{topic}: its secret is not here yet",
                "#{topic}: 秘密がまだ届いていません"
            ),
            Finding::WebServed { url } => words!("served at {url}", "{url} で待ち受けています"),
            Finding::WebOnLoopback { address } => words!(
                "served at {address}, which no phone reaches",
                "{address} で待ち受けていますが、スマートフォンからは届きません"
            ),
            Finding::CertificateEnded { date } => words!(
                "the certificate expired on {date}",
                "証明書は {date} に期限が切れました"
            ),
            Finding::PublicUrlWrong { url, cause } => words!(
                "{url} does not lead here: {cause}",
                "{url} はこのノードにつながっていません: {cause}"
            ),
            Finding::PublicUrlLocked { url } => words!(
                "{url} asks for a password; open it in a browser to see whether it leads here",
                "{url} はパスワードを求めます。このノードにつながるかは、ブラウザーで開いて確かめてください"
            ),
            Finding::PushOn { count } => words!(
                "notifications are on in {count} of them",
                "{count} 件のブラウザーで通知がオンです"
            ),
            Finding::NoPushContact => words!(
                "notifications name no contact, which Apple may refuse",
                "通知に連絡先がなく、Apple に拒否されることがあります"
            ),
            Finding::PushFailed { browser, text } => words!(
                "the last notification to {browser} failed: {text}",
                "{browser} への最後の通知を送れませんでした: {text}"
            ),
            Finding::MailboxServerWorks { host, secs } => {
                let Words { en, ja } = time_ago(*secs);
                words!(
                    "the mailbox server {host} last answered {en}",
                    "メールボックスのサーバー {host} の最後の応答は {ja}です"
                )
            }
            Finding::MailboxServerUntried { host } => words!(
                "the mailbox server {host} has not answered yet",
                "メールボックスのサーバー {host} からは、まだ応答がありません"
            ),
            Finding::MailboxServerFailed { host, secs, error } => {
                let Words { en, ja } = time_ago(*secs);
                let Words {
                    en: why_en,
                    ja: why_ja,
                } = error.words();
                words!(
                    "the mailbox server {host} failed {en}: {why_en}",
                    "メールボックスのサーバー {host} で {ja}にエラー: {why_ja}"
                )
            }
            Finding::MailboxProposed { topic } => words!(
                "#{topic}: a member suggests a mailbox, and you have not answered",
                "#{topic}: メールボックスの提案に、まだ返事をしていません"
            ),
            Finding::MailboxPaused { topic, pause } => {
                let Words { en, ja } = explain_pause(*pause);
                words!("#{topic}: {en}", "#{topic}: {ja}")
            }
            Finding::MailboxUnused { topic, people } => {
                let people = people.join(", ");
                words!(
                    "#{topic}: there is no sign that the mailbox is used by {people}",
                    "#{topic}: メールボックスの利用を確認できていないメンバー: {people}"
                )
            }
            Finding::MailboxParcelsWait { count } => words!(
                "parcels that wait for a mailbox server: {count}",
                "メールボックスへの送信待ち: {count} 件"
            ),
            Finding::AppServed { url, files } => words!(
                "{url} has its {files} files intact, and a relay answers",
                "{url} の {files} 個のファイルは一覧どおりで、リレーも応答します"
            ),
            Finding::AppBehind { url } => words!(
                "{url} is behind this version; phones work, and get what is new once you upload its files",
                "{url} のアプリはこのバージョンより古いものです。そのまま使えますが、新しい機能を使うにはファイルをアップロードし直してください"
            ),
            Finding::AppUnusable {
                why: Words { en, ja },
            } => words!("not available: {en}", "使えません: {ja}"),
            Finding::Unfinished { secs } => words!(
                "the check did not end within {secs} s",
                "検査が {secs} 秒以内に終わりませんでした"
            ),
            Finding::Failed { code, text } => {
                Words::new(text, crate::Code::from(code.clone()).meaning().ja)
            }
        }
    }

    /// The finding for a narrow column: shorter, where a short form exists.
    pub fn brief(&self) -> Words {
        match self {
            Finding::NodeRuns { version } => words!("version {version}", "バージョン {version}"),
            Finding::Listens { port } => words!("UDP port {port}", "UDP ポート {port}"),
            Finding::DatabaseSound {
                size,
                largest: None,
            } => words!("{size}, sound", "{size}、破損なし"),
            Finding::KeyringWorks { took_ms } => {
                words!("answers in {took_ms} ms", "{took_ms} ms で応答")
            }
            Finding::SealedFile => words!("encrypted file, readable", "ファイル、読み出し可"),
            Finding::ClockNotCompared => words!("not compared yet", "まだ比べていません"),
            Finding::ClockSynchronised | Finding::ClockAgrees { .. } => {
                words!("right", "合っています")
            }
            Finding::ClockAhead {
                time,
                is_wrong: true,
                ..
            } => words!("{time} ahead", "{time} 進んでいます"),
            Finding::ClockBehind {
                time,
                is_wrong: true,
                ..
            } => words!("{time} behind", "{time} 遅れています"),
            Finding::DhtKnown { nodes } | Finding::DhtAnswers { nodes } => {
                words!("{nodes} nodes known", "{nodes} ノードを把握")
            }
            Finding::MulticastWorks => words!("works", "使えます"),
            Finding::UdpWorks => words!("works", "往復できます"),
            Finding::RelayConnected => words!("works", "接続しています"),
            Finding::RelayAnswers => words!("works", "応答します"),
            _ => self.words(),
        }
    }
}

impl fmt::Display for Finding {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words().en)
    }
}

fn in_topic(topic: &TopicName, Words { en, ja }: Words) -> Words {
    words!("#{topic}: {en}", "#{topic}: {ja}")
}

/// The suffix for two clocks that differ, unless ours is known to be the wrong one.
fn doubt(is_wrong: bool) -> Words {
    if is_wrong {
        Words::new("", "")
    } else {
        words!("; one of both is wrong", "。どちらかがずれています")
    }
}

//! The findings of `kukuri doctor`: what each of its checks saw, good or bad, as data.
//!
//! Each row has the line that `doctor` prints, in English and Japanese. For a problem, a check also names a
//! cause from `causes`, which has the remedy.

mod words;

use std::net::IpAddr;

use kukuri_domain::{TopicName, worded, words};
use kukuri_protocol::{mailbox::Pause as MailboxPause, membership::Standing};
use serde::{Deserialize, Serialize};

use crate::{
    catalogue::{Words, causes::Cause},
    ports::{Reason, RelayError},
};

use self::words::{doubt, in_topic, time_ago};
pub use self::words::{explain_pause, remedy_for_copy};

worded! {
    /// What a check found, or why it was skipped. Sizes and times are texts such as "1.2 MB" and "58 min", which are
    /// the same in every language.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[serde(tag = "kind", rename_all = "snake_case")]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum Finding {
        /// A node runs.
        NodeRuns { version: String } => "runs, version {version}", "動作中、バージョン {version}";
        /// No node runs for this profile.
        NoNode => "none is running for this profile", "このプロファイルのノードは動いていません";
        /// No node runs, and the last one did not shut down cleanly.
        NodeKilled =>
            "none is running, and the last one was killed",
            "動いているノードがなく、前のノードは強制終了されました";
        /// A node is coming up.
        NodeStarts => "a node is starting", "ノードが起動中です";
        /// A node has the control socket, and does not answer on it.
        NodeSilent =>
            "the node's control socket exists but did not reply",
            "制御ソケットはありますが、ノードが応答しません";
        /// The profile runs a second time, from a copy of its folder.
        NodeCopied { address: String } as {
            let Words { en, ja } = remedy_for_copy();
            words!(
                "this profile runs a second time, at {address}: its folder was copied. {en}",
                "フォルダーがコピーされ、このプロファイルが {address} でも動いています。{ja}"
            )
        };
        /// No node answers, and another process has the profile.
        ProfileHeld { holder: String } =>
            "none answers, and {holder} has the profile",
            "{holder} がプロファイルを使っていて、応答しません";

        /// Automatic backups are on, and nothing is wrong.
        BackupsOn { folder: String } =>
            "automatic backups go to {folder}",
            "自動バックアップの保存先は {folder} です";
        /// The last automatic backup failed.
        BackupFailed {
            why: Words,
            /// The number of days without a backup, if that is a week or more.
            days: Option<u64>,
        } as {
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
        };
        /// The keys of private topics are on this device only.
        BackupMissing { topics: usize } =>
            "this device has made no backup of its keys (private topics: {topics}). Switch automatic backups on, or say that you want none",
            "このデバイスの鍵のバックアップがありません（非公開トピック {topics} 件）。自動バックアップをオンにするか、バックアップは不要と設定してください";
        /// No automatic backup was tried for a week or more.
        BackupOverdue { days: u64 } =>
            "no automatic backup for {days} days; only a running node makes them",
            "自動バックアップが {days} 日間できていません。ノードが動いている間だけ作られます";

        /// The running node has its UDP port.
        Listens { port: u16 } =>
            "the node listens on UDP port {port}",
            "ノードは UDP ポート {port} で待ち受けています";
        /// A node can have the configured ports.
        PortFree => "the configured port is free", "設定したポートは空いています";
        /// Nothing is configured: a node takes any free port.
        AnyPort =>
            "none is configured, any free one is taken",
            "設定なし。空いているポートを使います";
        /// Another program has a configured port.
        PortTaken { port: u16 } =>
            "another program has port {port}",
            "ほかのプログラムがポート {port} を使っています";
        /// No interface of this machine has the configured address.
        NoSuchAddress { address: IpAddr } =>
            "no interface of this machine has the address {address}",
            "このデバイスのどのインターフェースにも {address} がありません";
        /// The node listens where others do not reach it.
        BoundElsewhere {
            address: IpAddr,
            /// The one by which this machine reaches others.
            usual: IpAddr,
        } =>
            "the node listens on {address} only, and this machine reaches others by {usual}",
            "{address} だけで待ち受けていますが、このデバイスは {usual} で外とつながっています";

        /// The profile has no database yet.
        NoDatabase => "there is none yet", "まだありません";
        /// The database is without damage.
        DatabaseSound {
            size: String,
            /// The topic that takes the most space, if topics have a quota.
            largest: Option<TopicRoom>,
        } as match largest {
            None => words!("{size}, no damage found", "{size}、破損なし"),
            Some(TopicRoom { topic, stored, most }) => words!(
                "{size}, no damage found; #{topic} takes {stored} of at most {most}",
                "{size}、破損なし。#{topic} は {stored}（上限 {most}）"
            ),
        };
        /// The database opens, but checking all of it for damage took too long.
        DatabaseOpens { size: String, secs: u64 } =>
            "{size}, opens; looking through all of it takes more than {secs} s",
            "{size}、開けます。全体を調べるには {secs} 秒以上かかります";
        /// The profile is on a network file system whose locks other machines do not see.
        LocalLocks {
            /// The type of the file system, and the mount option that keeps its locks local.
            file_system: String,
        } =>
            "the profile is on a file system without common locks ({file_system}). Using it from two sides loses messages and damages the database; move it to a local disk",
            "プロファイルが、ロックを共有しないファイルシステム（{file_system}）にあります。二か所から使うとメッセージが失われ、データベースが壊れます。ローカルのディスクに移してください";
        /// The profile is on a network file system, where SQLite's write-ahead log does not work.
        NetworkShare { file_system: String } =>
            "the profile is on a network file system ({file_system}), where the database's write-ahead log is not safe. That can damage the database; move the profile to a local disk",
            "プロファイルがネットワークファイルシステム（{file_system}）にあります。ここではデータベースのログ（WAL）が安全に動かず、データベースが壊れるおそれがあります。ローカルのディスクに移してください";
        /// Root uses another user's profile.
        RootInProfile =>
            "the profile belongs to another user, who cannot open the files that root makes in it; use sudo -u USER",
            "このプロファイルはほかのユーザーのもので、root が作ったファイルをそのユーザーは開けません。sudo -u USER を使ってください";
        /// Other users of this machine can read a file that holds a passphrase or a shared secret.
        SecretFileReadable { file: String } =>
            "other users of this machine can read the secret in {file}. Give the file the mode 0400, or put it into a folder that only you can open",
            "このパソコンのほかのユーザーも {file} の秘密を読めます。ファイルのモードを 0400 にするか、自分だけが開けるフォルダーに置いてください";

        /// There is enough disk space for files.
        FilesFit {
            size: String,
            /// The quota for files, if there is one.
            most: Option<String>,
        } as match most {
            None => words!("{size}; no quota is set", "{size}（上限の設定なし）"),
            Some(most) => words!("{size} of at most {most}", "{size}（上限 {most}）"),
        };
        /// The user's own files, those marked as kept, and those of private topics have filled the quota, or nearly so.
        FilesAtCeiling {
            size: String,
            most: String,
            /// The space that the user's own files take.
            own: String,
            kept: String,
            /// The space that the other files of private topics take.
            private: String,
        } =>
            "{size}, and the limit is {most}: {own} are yours, {kept} kept, {private} from others in private topics. At the limit, files of others are removed or not fetched; yours and kept ones stay. Raise storage.files_bytes_max, or keep fewer files",
            "{size}（上限 {most}）。自分のファイルが {own}、残すファイルが {kept}、非公開トピックのほかの人のファイルが {private} です。上限に達すると、ほかの人のファイルは削除されるか、取得されなくなります。自分のファイルと残すファイルは消えません。storage.files_bytes_max を増やすか、残すファイルを減らしてください";
        /// Files that may be on no other device will soon be evicted.
        LastCopiesAtRisk {
            size: String,
            most: String,
            /// The size of the files whose author has no device left in the topic.
            last: String,
        } =>
            "{size}, and the limit is {most}. {last} are from people who are no longer in their topic, and may be the last copies. What passes half of the limit is removed to make room: raise storage.files_bytes_max, or switch automatic backups on",
            "{size}（上限 {most}）。そのうち {last} はもうトピックにいない人のファイルで、ほかに残っていないかもしれません。上限の半分を超える分は、空きを作るために削除されます。storage.files_bytes_max を増やすか、自動バックアップをオンにしてください";
        /// Automatic downloads wait, because the files would exceed the room that is left free on the disk.
        DownloadsPaused { size: String } =>
            "{size}, and more would exceed the room that is left free on the disk. So kukuri downloads only the files that you ask for, until you make room on the disk",
            "{size}。これ以上増えるとディスクの空きを上回るため、自動ダウンロードを止めています。自分で選んだファイルは取得できます。ディスクに空きを作ると再開します";
        /// The disk has too little room to fetch files.
        FilesDiskLow {
            size: String,
            free: String,
            /// The free space that must remain. Below it, no file is fetched.
            least: String,
        } =>
            "{size}; fetching waits, as the disk has {free} free and {least} must stay free: make room, or lower storage.disk_free_min",
            "{size}。ディスクの空きが {free} で、{least} は残す設定のため、取得を止めています。空きを作るか、storage.disk_free_min を減らしてください";

        /// The system's keyring works.
        KeyringWorks { took_ms: u64 } =>
            "the system's keyring, self-test {took_ms} ms",
            "システムのキーリング、自己テスト {took_ms} ms";
        /// The encrypted file that holds the keys can be read.
        SealedFile =>
            "a file encrypted with a passphrase, readable",
            "パスフレーズで暗号化したファイル、読み取り可";
        /// The encrypted file for the keys does not exist yet.
        NoSealedFile =>
            "the encrypted file is made at the first start",
            "暗号化したファイルは最初の起動時に作られます";

        /// No member has reported the time of their clock.
        ClockNotCompared => "no member has told its time yet", "まだ誰からも時刻を聞いていません";
        /// No member has reported the time of their clock, and the system follows no time server.
        ClockAlone =>
            "no member has told its time yet, and the system follows no time server",
            "まだ誰からも時刻を聞いておらず、システムも時刻サーバーに合わせていません";
        /// The system follows a time server.
        ClockSynchronised =>
            "the system follows a time server",
            "システムが時刻サーバーに合わせています";
        /// The clock agrees with those of the members.
        ClockAgrees { members: u32 } as match members {
            1 => words!("agrees with 1 member", "メンバー 1 人の時計と合っています"),
            _ => words!(
                "agrees with {members} members",
                "メンバー {members} 人の時計と合っています"
            ),
        };
        /// Clocks of members differ, and are probably wrong.
        ClocksOfOthers { time: String, members: u32, of: u32 } =>
            "the clock of {members} of {of} members is {time} off, probably not this one",
            "{of} 人のうち {members} 人の時計と {time} の差。ずれているのは相手の時計のようです";
        /// Some of the user's posts are dated in the future, and no member has them.
        DatedAhead { posts: u64 } =>
            "your messages that are dated in the future, and that no member has: {posts}",
            "日付が未来になっていて、どのメンバーにも届いていないあなたのメッセージ: {posts} 件";
        /// The clock is ahead of those of members.
        ClockAhead {
            time: String,
            members: u32,
            of: u32,
            /// Whether this machine's clock is probably the wrong one.
            is_wrong: bool,
        } as {
            let Words { en, ja } = doubt(*is_wrong);
            words!(
                "{time} ahead of {members} of {of} members{en}",
                "{of} 人のうち {members} 人の時計より {time} 進んでいます{ja}"
            )
        };
        /// The clock is behind those of members.
        ClockBehind {
            time: String,
            members: u32,
            of: u32,
            /// Whether this machine's clock is probably the wrong one.
            is_wrong: bool,
        } as {
            let Words { en, ja } = doubt(*is_wrong);
            words!(
                "{time} behind {members} of {of} members{en}",
                "{of} 人のうち {members} 人の時計より {time} 遅れています{ja}"
            )
        };

        /// The subject of the check is switched off in the configuration.
        SwitchedOff => "switched off by the configuration", "設定で無効";
        /// The running node knows nodes of the DHT.
        DhtKnown { nodes: usize } =>
            "{nodes} nodes in the table of the running node",
            "動作中のノードの表に {nodes} ノード";
        /// The DHT answers.
        DhtAnswers {
            /// How many of its nodes the check has learnt of.
            nodes: usize,
        } => "answers, {nodes} nodes in the table", "応答あり、表に {nodes} ノード";
        /// The bootstrap nodes of the DHT answer, but none of the nodes that they name does.
        OnlyBootstrapAnswers =>
            "only the bootstrap nodes answer; a firewall may block UDP to other hosts",
            "ブートストラップノードしか応答しません。ほかのホストへの UDP をファイアウォールが遮断している可能性があります";
        /// No bootstrap node of the DHT answers.
        DhtSilent { asked: usize, secs: u64, why: Option<String> } as {
            let why = why.as_ref().map(|why| format!(" ({why})"));
            let why = why.unwrap_or_default();
            words!(
                "no answer from any of {asked} bootstrap nodes in {secs} s{why}",
                "{asked} 個のブートストラップノードから {secs} 秒以内に応答なし{why}"
            )
        };

        /// This machine sends and hears multicast.
        MulticastWorks => "multicast works", "マルチキャストが使えます";
        /// This machine can send no multicast.
        NoMulticast { why: Reason } as {
            let why = Box::new(why.clone());
            Reason::NoMulticast { why }.words()
        };

        /// UDP packets to the internet are answered.
        UdpWorks =>
            "packets go to the internet and come back",
            "インターネットとの間でパケットが往復します";
        /// UDP packets to the configured nodes of the DHT are answered.
        UdpWorksToConfigured =>
            "packets go to the configured DHT nodes and come back",
            "設定した DHT ノードとの間でパケットが往復します";
        /// The configured nodes of the DHT do not answer, and nobody else is asked.
        ConfiguredSilent =>
            "only the configured DHT nodes are asked, and none answers",
            "設定した DHT ノードだけに問い合わせ、どれも応答しません";
        /// The check contacted no host on the internet.
        InternetNotAsked =>
            "nothing on the internet is asked",
            "インターネットには問い合わせません";
        /// UDP packets are answered, although no node of the DHT answers.
        UdpWorksWithoutDht =>
            "packets come back, though not from the DHT",
            "DHT 以外とは往復できます";
        /// The internet answers, and this machine has no IPv4 address.
        OnlyIpv6 => "this network has only IPv6", "このネットワークは IPv6 だけです";
        /// The internet answers by TCP, and not by UDP.
        UdpBlocked => "blocked; TCP works", "遮断されています。TCP は使えます";
        /// The name server gives an address for a name that does not exist.
        FalseNames =>
            "the name server gives an address for a name that does not exist",
            "存在しない名前にネームサーバーがアドレスを返します";
        /// The internet answers neither by UDP nor by TCP.
        NoInternet { why: String } =>
            "nothing on the internet answers, TCP neither: {why}",
            "インターネットから応答がなく、TCP も使えません: {why}";

        /// The node is connected to a relay.
        RelayConnected => "the node is connected to one", "接続しています";
        /// A relay has lately limited how fast the node sends.
        RelayLimits =>
            "a relay has limited this node's sending speed in the last five minutes",
            "この 5 分の間に、リレーがこのノードの送信速度を制限しました";
        /// A relay answers.
        RelayAnswers => "one answers", "応答します";
        /// A relay answers, and refuses the handshake.
        RelayRefuses { why: String } =>
            "one answers, and refuses the handshake: {why}",
            "応答しますが、ハンドシェイクを拒否します: {why}";
        /// No relay answers.
        NoRelay {
            /// What the last attempt failed with, where that is known.
            why: Option<String>,
        } as match why {
            Some(why) => words!("none answers: {why}", "応答しません: {why}"),
            None => words!("none answers", "応答しません"),
        };
        /// The environment names a proxy. Name look-ups and direct connections to members always bypass it.
        ProxyBypassed {
            /// The variable. Its value may hold a password.
            variable: String,
            /// Whether a node can use such a proxy.
            is_usable: bool,
            by_dht: bool,
            by_relays: bool,
            by_mailboxes: bool,
        } as {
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
        };

        /// Members are connected.
        MembersHere { topics: usize, of: usize } =>
            "connected in {topics} of {of} topics",
            "{of} 個のトピックのうち {topics} 個でつながっています";
        /// No member was found yet, and the search is not finished.
        StillLooking =>
            "nobody was found yet, kukuri is looking",
            "まだ誰も見つからず、探しています";
        /// Something keeps a topic from working.
        TopicTrouble { cause: Cause, topic: TopicName } as in_topic(topic, cause.words());

        /// This device belongs to each private topic that the profile has joined.
        InPrivateTopics { topics: usize } as match topics {
            1 => words!("you are a member of 1 topic", "1 個のトピックのメンバーです"),
            _ => words!(
                "you are a member of {topics} topics",
                "{topics} 個のトピックのメンバーです"
            ),
        };
        /// This device is not a member of one of the joined private topics.
        NotInTopic {
            topic: TopicName,
            /// Its state there, such as waiting or removed.
            standing: Standing,
        } as in_topic(topic, standing.words());
        /// One of the user's devices was removed, and the checklist for shutting it out has open steps.
        ChecklistOpen =>
            "a device that you removed is not shut out everywhere yet",
            "外したデバイスを、まだすべてのトピックからは締め出せていません";
        /// Another member has removed one of their devices from one private topic, but it still has access to another.
        DeviceStillIn =>
            "a device that another member removed can still read one of your topics",
            "ほかのメンバーが外したデバイスが、あなたのトピックをまだ読めます";
        /// This device is in a private topic, but no member has given it the secret yet.
        NoTopicSecret { topic: TopicName } =>
            "#{topic}: its secret is not here yet",
            "#{topic}: 秘密がまだ届いていません";

        /// Browsers are served.
        WebServed { url: String } => "served at {url}", "{url} で待ち受けています";
        /// Browsers are served on the loopback only.
        WebOnLoopback { address: String } =>
            "served at {address}, which no phone reaches",
            "{address} で待ち受けていますが、スマートフォンからは届きません";
        /// The certificate for browsers has expired.
        CertificateEnded { date: String } =>
            "the certificate expired on {date}",
            "証明書は {date} に期限が切れました";
        /// The public address for browsers does not lead to this node.
        PublicUrlWrong {
            url: String,
            /// What went wrong with a request to it, in English.
            cause: String,
        } =>
            "{url} does not lead here: {cause}",
            "{url} はこのノードにつながっていません: {cause}";
        /// A proxy at the public address asks for a password.
        PublicUrlLocked { url: String } =>
            "{url} asks for a password; open it in a browser to see whether it leads here",
            "{url} はパスワードを求めます。このノードにつながるかは、ブラウザーで開いて確かめてください";
        /// Browsers have notifications switched on, and none has failed.
        PushOn { count: usize } =>
            "notifications are on in {count} of them",
            "{count} 件のブラウザーで通知がオンです";
        /// No contact address is configured for push services.
        NoPushContact =>
            "notifications name no contact, which Apple may refuse",
            "通知に連絡先がなく、Apple に拒否されることがあります";
        /// The last notification of a browser failed.
        PushFailed { browser: String, text: String } =>
            "the last notification to {browser} failed: {text}",
            "{browser} への最後の通知を送れませんでした: {text}";
        /// A Nostr relay of a mailbox, where messages wait for offline members, has answered and has not failed since.
        MailboxServerWorks {
            /// Its host. Its path may be a secret.
            host: String,
            secs: u64,
        } as {
            let Words { en, ja } = time_ago(*secs);
            words!(
                "the mailbox server {host} last answered {en}",
                "メールボックスのサーバー {host} の最後の応答は {ja}です"
            )
        };
        /// A relay of a mailbox has neither answered nor failed yet.
        MailboxServerUntried { host: String } =>
            "the mailbox server {host} has not answered yet",
            "メールボックスのサーバー {host} からは、まだ応答がありません";
        /// A relay of a mailbox has failed, and not recovered.
        MailboxServerFailed { host: String, secs: u64, error: RelayError } as {
            let Words { en, ja } = time_ago(*secs);
            let Words {
                en: why_en,
                ja: why_ja,
            } = error.words();
            words!(
                "the mailbox server {host} failed {en}: {why_en}",
                "メールボックスのサーバー {host} で {ja}にエラー: {why_ja}"
            )
        };
        /// A member proposes relays, and the user has not answered.
        MailboxProposed { topic: TopicName } =>
            "#{topic}: a member suggests a mailbox, and you have not answered",
            "#{topic}: メールボックスの提案に、まだ返事をしていません";
        /// The user's posts are not being uploaded to a mailbox.
        MailboxPaused { topic: TopicName, pause: MailboxPause } as {
            let Words { en, ja } = explain_pause(*pause);
            words!("#{topic}: {en}", "#{topic}: {ja}")
        };
        /// Some members use no relay of a mailbox.
        MailboxUnused {
            topic: TopicName,
            /// Their names, or the first digits of their keys.
            people: Vec<String>,
        } as {
            let people = people.join(", ");
            words!(
                "#{topic}: there is no sign that the mailbox is used by {people}",
                "#{topic}: メールボックスの利用を確認できていないメンバー: {people}"
            )
        };
        /// Encrypted messages wait to be uploaded to the relays of mailboxes.
        MailboxParcelsWait { count: usize } =>
            "parcels that wait for a mailbox server: {count}",
            "メールボックスへの送信待ち: {count} 件";
        /// The host serves the web app for phones, and a relay answers.
        AppServed {
            url: String,
            /// How many files were compared with the list that the host publishes.
            files: usize,
        } =>
            "{url} has its {files} files intact, and a relay answers",
            "{url} の {files} 個のファイルは一覧どおりで、リレーも応答します";
        /// The host has the app of an earlier version, which still works.
        AppBehind { url: String } =>
            "{url} is behind this version; phones work, and get what is new once you upload its files",
            "{url} のアプリはこのバージョンより古いものです。そのまま使えますが、新しい機能を使うにはファイルをアップロードし直してください";
        /// A new phone could not reach this node through the web app's host and a relay.
        AppUnusable { why: Words } as {
            let Words { en, ja } = why;
            words!("not available: {en}", "使えません: {ja}")
        };

        /// The check was given up.
        Unfinished { secs: u64 } =>
            "the check did not end within {secs} s",
            "検査が {secs} 秒以内に終わりませんでした";
        /// The check ran into an error, which a command would meet too.
        Failed {
            /// The code of the error, from which its text in other languages is chosen.
            code: String,
            text: String,
        } as {
            Words::new(text, crate::Code::from(code.clone()).meaning().ja)
        };
    }
}

/// The disk space that a topic takes, and its quota.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct TopicRoom {
    /// The name of the topic.
    pub topic: TopicName,
    /// The space that it takes.
    pub stored: String,
    /// Its quota.
    pub most: String,
}

//! The table of causes. Each row has a cause's code, and in English and Japanese what is wrong and what to do about
//! it. `remedy_of` takes the remedy of another row.
//!
//! A remedy has two forms. The page shows one without commands, and the terminal one with them.

use std::fmt;

use kukuri_domain::words;
use serde::{Deserialize, Serialize};

use crate::catalogue::Words;

macro_rules! causes {
    ($(
        $(#[$doc:meta])* $name:ident = $code:literal, en = $en:literal, ja = $ja:literal,
        $(remedy_en = $remedy_en:literal, remedy_ja = $remedy_ja:literal)? $(remedy_of = $other:ident)?;
    )*) => {
        /// Something that has to be mended. Of several causes the first in this list is reported, because the later
        /// ones may follow from it.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
        #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
        pub enum Cause {
            $($(#[$doc])* #[serde(rename = $code)] $name,)*
        }

        impl Cause {
            /// Every cause.
            pub const ALL: &[Cause] = &[$(Cause::$name),*];

            /// The word in JSON.
            pub fn code(self) -> &'static str {
                match self {
                    $(Cause::$name => $code,)*
                }
            }

            /// What is wrong.
            pub fn words(self) -> Words {
                match self {
                    $(Cause::$name => words!($en, $ja),)*
                }
            }

            /// What to do about it, without any command or flag.
            pub fn remedy(self) -> Words {
                match self {
                    $(Cause::$name => $(words!($remedy_en, $remedy_ja))? $(Cause::$other.remedy())?,)*
                }
            }
        }
    };
}

causes! {
    /// The disk is full.
    DiskFull = "disk_full",
        en = "the disk is full, and kukuri can store nothing",
        ja = "ディスクに空きがなく、何も保存できません",
        remedy_en = "make room on this disk; kukuri goes on by itself",
        remedy_ja = "ディスクに空きを作ってください。kukuri は自動で続けます";
    /// The database cannot be written.
    ReadOnly = "read_only",
        en = "a file of the profile cannot be written",
        ja = "プロファイルのファイルに書き込めません",
        remedy_en = "make the profile's folder and files writable for this user",
        remedy_ja = "プロファイルのフォルダーとファイルをこのユーザーが書き込めるようにしてください";
    /// The database is damaged.
    DatabaseDamaged = "database_damaged",
        en = "the database is damaged",
        ja = "データベースが壊れています",
        remedy_en = "do not delete kukuri.db, which holds the keys of your private topics and all messages; restore a backup into a new profile, or rescue what can still be read",
        remedy_ja = "kukuri.db は消さないでください。非公開トピックの鍵とすべてのメッセージが入っています。バックアップを新しいプロファイルに復元するか、まだ読めるものを救出してください";
    /// A newer version made the database.
    OldProgram = "old_program",
        en = "this version of kukuri is too old for the database, which a newer one made",
        ja = "データベースは新しいバージョンの kukuri のもので、このバージョンでは読めません",
        remedy_en = "use the newer version of kukuri",
        remedy_ja = "新しいバージョンの kukuri を使ってください";
    /// The database cannot be used.
    Database = "database",
        en = "the database cannot be used",
        ja = "データベースが使えません",
        remedy_of = DatabaseDamaged;
    /// The disk has less free space than `storage.disk_free_min`.
    DiskLow = "disk_low",
        en = "the disk is nearly full, so kukuri stores no messages of others in public topics, or in large private ones",
        ja = "ディスクの空きが少ないため、公開トピックと大きな非公開トピックでは、ほかの人のメッセージを保存していません",
        remedy_en = "make room on this disk, or lower storage.disk_free_min",
        remedy_ja = "ディスクに空きを作るか、storage.disk_free_min を小さくしてください";

    /// The keyring is locked.
    KeyringLocked = "keyring_locked",
        en = "the keyring is locked, and without the keys in it no node starts",
        ja = "キーリングがロックされています。中の鍵がないとノードは起動しません",
        remedy_en = "log in to the desktop, or unlock the keyring in your password manager, and try again",
        remedy_ja = "デスクトップにログインするか、パスワード管理アプリでキーリングのロックを解除して、もう一度試してください";
    /// The keyring does not answer in time.
    KeyringSlow = "keyring_slow",
        en = "the keyring does not answer, and without the keys in it no node starts",
        ja = "キーリングが応答しません。中の鍵がないとノードは起動しません",
        remedy_en = "look for a window of the keyring that waits for you, or restart the keyring",
        remedy_ja = "入力を待っているキーリングのウィンドウがないか探すか、キーリングを再起動してください";
    /// There is no keyring.
    NoKeyring = "no_keyring",
        en = "no keyring is available here; you need one only if your keys are already in a keyring",
        ja = "ここではキーリングが使えません。キーリングが必要なのは、鍵をすでにキーリングに保管している場合だけです",
        remedy_en = "start your desktop's keyring, or keep the keys of a new profile in a file",
        remedy_ja = "デスクトップのキーリングを起動するか、新しいプロファイルの鍵をファイルに保管してください";
    /// The keys cannot be read.
    Keys = "keys",
        en = "the keys cannot be read, and without them no node starts",
        ja = "鍵が読めません。鍵がないとノードは起動しません",
        remedy_en = "see where the keys of this profile are",
        remedy_ja = "このプロファイルの鍵の保存先を確認してください";

    /// Another program has the profile.
    ProfileInUse = "profile_in_use",
        en = "another program has this profile, and is no node that answers",
        ja = "応答するノードではないプログラムが、このプロファイルを使っています",
        remedy_en = "close that program, or use another profile",
        remedy_ja = "そのプログラムを終えるか、別のプロファイルを使ってください";
    /// The running node and this program are of different versions.
    NodeVersion = "node_version",
        en = "the running node is of another version than this program",
        ja = "動作中のノードとこのプログラムのバージョンが違います",
        remedy_en = "use the same version of kukuri for both, or stop that one first",
        remedy_ja = "両方に同じバージョンの kukuri を使うか、先に動いている方を止めてください";
    /// The running node does not answer.
    Node = "node",
        en = "the running node does not answer",
        ja = "動作中のノードが応答しません",
        remedy_en = "stop that process and start it again",
        remedy_ja = "そのプロセスを止めて、起動し直してください";
    /// Something killed the last node.
    NodeKilled = "node_killed",
        en = "something killed the last node: a time limit of its service, a lack of memory, or a power cut",
        ja = "前のノードが強制終了されました。サービスの時間制限、メモリー不足、停電などが考えられます",
        remedy_en = "start it again; if that repeats itself, raise the limits of the service",
        remedy_ja = "起動し直してください。繰り返すときは、サービスの制限を緩めてください";
    /// A configured port is taken.
    PortTaken = "port_taken",
        en = "another program has the port that kukuri is to use",
        ja = "kukuri が使うポートを、ほかのプログラムが使っています",
        remedy_en = "close that program, or choose another port in network.bind or metrics.addr",
        remedy_ja = "そのプログラムを終えるか、network.bind か metrics.addr で別のポートを選んでください";
    /// The node listens on an interface that does not lead to the others.
    WrongInterface = "wrong_interface",
        en = "the node listens on an interface by which nobody reaches it",
        ja = "ノードが待ち受けているインターフェースには、誰からも届きません",
        remedy_en = "leave out network.bind to listen on every interface, or set it to an address of the right one",
        remedy_ja = "network.bind を外してすべてのインターフェースで待ち受けるか、正しいもののアドレスを設定してください";

    /// The clock is ahead: others refuse what is written here.
    ClockAhead = "clock_ahead",
        en = "this machine's clock is wrong, and others refuse its messages",
        ja = "このデバイスの時計がずれていて、メッセージがほかのメンバーに拒否されます",
        remedy_en = "set the clock, best by switching on network time",
        remedy_ja = "時計を合わせてください。ネットワーク時刻を有効にするのが確実です";
    /// The clock is behind: what others write comes late.
    ClockBehind = "clock_behind",
        en = "this machine's clock is wrong, and messages of others come late",
        ja = "このデバイスの時計がずれていて、ほかのメンバーのメッセージが遅れて届きます",
        remedy_of = ClockAhead;

    /// The DNS server gives an address for a name that does not exist.
    FalseNames = "false_names",
        en = "the name server of this network answers falsely, as before the login to a guest network",
        ja = "このネットワークのネームサーバーは、ゲスト用ネットワークのログイン前のように、偽のアドレスを返します",
        remedy_en = "log in to the network with a browser, or use another name server",
        remedy_ja = "ブラウザーでネットワークにログインするか、別のネームサーバーを使ってください";
    /// The proxy does not open a tunnel to a relay.
    Proxy = "proxy",
        en = "no relay can be reached through the proxy",
        ja = "プロキシ経由でどのリレーにも届きません",
        remedy_en = "check the address and the password in HTTPS_PROXY, and whether the proxy allows the relay; if the relay needs no proxy, name it in NO_PROXY",
        remedy_ja = "HTTPS_PROXY のアドレスとパスワード、プロキシがリレーへの接続を許可しているかを確かめてください。プロキシが不要なリレーは NO_PROXY に書きます";
    /// No relay answers directly, and the environment names a proxy that a node cannot use.
    ProxyIgnored = "proxy_ignored",
        en = "no relay can be reached without a proxy, and kukuri cannot use the one that is set",
        ja = "プロキシなしではどのリレーにも届かず、設定されているプロキシは kukuri では使えません",
        remedy_en = "if this network needs a proxy, name an HTTP proxy in HTTPS_PROXY; otherwise check the network and the relay",
        remedy_ja = "このネットワークにプロキシが必要なら、HTTPS_PROXY に HTTP プロキシを指定してください。不要なら、ネットワークとリレーを確かめてください";
    /// The certificate of a relay is not trusted.
    RelayCertificate = "relay_certificate",
        en = "the certificate of the relay is not trusted",
        ja = "リレーの証明書を信頼できません",
        remedy_en = "if this network has a login page, log in with a browser first. If a private CA signed the certificate, set network.ca_file to that CA's certificate; otherwise check the relay's name and this machine's clock",
        remedy_ja = "ログインページのあるネットワークなら、まずブラウザーでログインしてください。プライベート CA が発行した証明書なら、その CA の証明書を network.ca_file に設定してください。そうでなければ、リレーの名前とこのデバイスの時計を確かめてください";
    /// There is no way to the internet.
    NoInternet = "no_internet",
        en = "this machine has no way to the internet",
        ja = "このデバイスからインターネットに届きません",
        remedy_en = "check the network; behind a proxy set HTTPS_PROXY; on a LAN without internet set network.mode to lan",
        remedy_ja = "ネットワークを確認してください。プロキシがあれば HTTPS_PROXY を設定します。インターネットのない LAN では network.mode を lan にします";
    /// No interface is up but the loopback.
    NoNetwork = "no_network",
        en = "this machine is not connected to any network",
        ja = "このデバイスはどのネットワークにも接続されていません",
        remedy_en = "switch on Wi-Fi or plug in the cable; kukuri then connects by itself",
        remedy_ja = "Wi-Fi をオンにするか、ケーブルをつないでください。kukuri は自動で再接続します";
    /// The network lets no UDP through.
    UdpBlocked = "udp_blocked",
        en = "UDP to the internet is blocked by this network (TCP works)",
        ja = "このネットワークはインターネットへの UDP を遮断しています（TCP は使えます）",
        remedy_en = "allow outgoing UDP; or use a relay over HTTPS (network.mode = \"internet\", network.relays), and join by an invite or by network.peers",
        remedy_ja = "外向きの UDP を許可してください。または HTTPS で届くリレーを使い（network.mode は internet、network.relays）、招待か network.peers で参加してください";
    /// The DHT cannot be reached.
    Dht = "dht",
        en = "the DHT cannot be reached",
        ja = "DHT に届きません",
        remedy_en = "set discovery.dht.bootstrap to nodes that answer, or name peers in network.peers",
        remedy_ja = "discovery.dht.bootstrap に応答するノードを設定するか、network.peers に相手を書いてください";

    /// Somebody removed this device from a private topic.
    Removed = "removed",
        en = "you or this device were removed from a private topic",
        ja = "あなたかこのデバイスが、ある非公開トピックから外されました",
        remedy_en = "ask an admin for an invite, and join with it",
        remedy_ja = "管理者に招待を頼み、それで参加してください";
    /// The invite to a private topic has expired.
    InviteEnded = "invite_ended",
        en = "the invite to a private topic expired before a member let you in",
        ja = "非公開トピックに入る前に、招待の期限が切れました",
        remedy_en = "ask an admin for a new invite, and join with it",
        remedy_ja = "管理者に新しい招待を頼み、それで参加してください";
    /// The invite was withdrawn.
    InviteWithdrawn = "invite_withdrawn",
        en = "the invite to a private topic was revoked",
        ja = "非公開トピックへの招待は取り消されました",
        remedy_of = InviteEnded;
    /// Somebody else has used the invite.
    InviteUsed = "invite_used",
        en = "the invite to a private topic was for one person, and somebody else has used it",
        ja = "非公開トピックへの招待は一人用で、ほかの人がすでに使いました",
        remedy_en = "tell the person who invited you, and ask for a new invite",
        remedy_ja = "招待した人にそのことを伝え、新しい招待を頼んでください";
    /// This device does not belong to a private topic.
    NotInTopic = "not_in_topic",
        en = "this device does not belong to one of your private topics",
        ja = "このデバイスは、ある非公開トピックのメンバーではありません",
        remedy_of = Removed;
    /// A member's device refuses this one. It was restored from a backup, and its membership log does not list this
    /// device.
    UnknownToMember = "unknown_to_member",
        en = "a member lost a device, and their remaining device does not know yet that you are a member",
        ja = "あるメンバーがデバイスをなくしました。その人の残りのデバイスは、あなたがメンバーであることをまだ知りません",
        remedy_en = "leave kukuri running; if this lasts, ask for a new invite",
        remedy_ja = "kukuri を動かしておいてください。この状態が続くときは、新しい招待を頼んでください";
    /// This device has joined by a shared secret, and only looks for the others in ways that cannot bring such machines
    /// together, such as `network.peers`.
    SecretNeedsDiscovery = "secret_needs_discovery",
        en = "machines with a shared secret need the DHT, a LAN or an invite to meet for the first time; configured peers are not enough",
        ja = "共有シークレットのマシンどうしが初めてつながるには、DHT、LAN、招待のどれかが必要です。相手を設定するだけではつながりません",
        remedy_en = "switch on discovery.dht.enabled on both machines, or discovery.mdns.enabled if they are on one LAN; or else accept an invite from the other machine",
        remedy_ja = "両方のマシンで discovery.dht.enabled を有効にしてください。同じ LAN にあれば discovery.mdns.enabled でもかまいません。または、相手のマシンからの招待を受けてください";
    /// The members of a private topic encrypt with another secret than this device does.
    OtherSecret = "other_secret",
        en = "members answer, and have another secret of this private topic",
        ja = "メンバーは応答しますが、この非公開トピックの別の秘密を使っています",
        remedy_en = "leave kukuri running until a member sends the new one, or ask an admin for an invite",
        remedy_ja = "メンバーが新しい秘密を送るまで kukuri を動かしておくか、管理者に招待を頼んでください";
    /// This device belongs to a private topic, and lacks its secret.
    NoSecretYet = "no_secret_yet",
        en = "you are a member of a private topic, and its secret is not here yet",
        ja = "非公開トピックのメンバーですが、その秘密がまだ届いていません",
        remedy_en = "leave kukuri running until a member who has the secret is online",
        remedy_ja = "秘密を持つメンバーがオンラインになるまで、kukuri を動かしておいてください";
    /// A peer answers this device's request to enter, but sends no membership log: it is busy, has left, or does not
    /// know the invite.
    NoLogYet = "no_log_yet",
        en = "a peer answers, and has not sent the log of the private topic yet",
        ja = "相手は応答しますが、非公開トピックの記録がまだ届いていません",
        remedy_en = "leave kukuri running; if nothing changes, that peer has left or does not know the invite: ask for a new invite",
        remedy_ja = "kukuri を動かしておいてください。変わらなければ、相手は退出したか招待を知らないので、新しい招待を頼んでください";
    /// No member of a private topic has answered yet.
    NoMemberOnline = "no_member_online",
        en = "no member of a private topic has answered this device yet",
        ja = "ある非公開トピックのメンバーから、まだ応答がありません",
        remedy_en = "ask a member to start kukuri, best the one who invited you; yours keeps trying while it runs",
        remedy_ja = "メンバー（できれば招待してくれた人）に kukuri の起動を頼んでください。こちらは動いている間、接続を試み続けます";

    /// Members speak another version of the protocol.
    OtherVersion = "other_version",
        en = "a member speaks another version of kukuri's protocol",
        ja = "あるメンバーの kukuri は、別のバージョンのプロトコルを使っています",
        remedy_en = "use the newest version of kukuri on both sides",
        remedy_ja = "双方で最新の kukuri を使ってください";
    /// A peer answers, and is not in the topic.
    PeerElsewhere = "peer_elsewhere",
        en = "a peer answers, and has not joined this topic",
        ja = "相手は応答しますが、このトピックに参加していません",
        remedy_en = "join the topic there, by the same name letter by letter",
        remedy_ja = "相手の側でも、一字一句同じ名前でこのトピックに参加してください";
    /// The network lets no UDP through, and a relay works.
    RelayOnly = "relay_only",
        en = "UDP is blocked: a relay works, but members are not found by the name of a topic",
        ja = "UDP が遮断されています。リレーは使えますが、トピックの名前ではメンバーを見つけられません",
        remedy_en = "invites and remembered members work; for a new public topic set network.peers to a member's endpoint id and address, or allow outgoing UDP",
        remedy_ja = "招待と、以前につながったメンバーは使えます。新しい公開トピックでは、メンバーのエンドポイント ID とアドレスを network.peers に設定するか、外向きの UDP を許可してください";
    /// The network has only IPv6, and the DHT needs IPv4.
    OnlyIpv6 = "only_ipv6",
        en = "this network has only IPv6, and the DHT needs IPv4, so members are not found by the name of a topic",
        ja = "このネットワークは IPv6 だけですが、DHT には IPv4 が必要です。そのため、トピックの名前ではメンバーを見つけられません",
        remedy_en = "join by an invite, or set network.peers to a member's endpoint id and address, or use a network that has IPv4",
        remedy_ja = "招待で参加するか、メンバーのエンドポイント ID とアドレスを network.peers に設定するか、IPv4 のあるネットワークを使ってください";
    /// A relay demands another version of its protocol.
    RelayVersion = "relay_version",
        en = "the relay does not accept this version of kukuri, and some members may need a relay",
        ja = "リレーがこのバージョンの kukuri を受け付けません。リレーがないとつながらないメンバーもいます",
        remedy_en = "upgrade kukuri, or name another relay in network.relays",
        remedy_ja = "kukuri を新しいバージョンにするか、network.relays に別のリレーを設定してください";
    /// A relay answers, and refuses the handshake.
    RelayRefuses = "relay_refuses",
        en = "the relay refuses the connection, and some members may need a relay",
        ja = "リレーが接続を拒否します。リレーがないとつながらないメンバーもいます",
        remedy_en = "ask the relay's operator to admit this node's peer id, or name another relay in network.relays. If it is admitted already, check again while the node runs: without a node, the check uses a throw-away id",
        remedy_ja = "リレーの運営者にこのノードのピア ID を許可してもらうか、network.relays に別のリレーを設定してください。許可済みなら、ノードを動かしたまま検査し直してください。ノードが止まっていると、検査は使い捨ての ID を使います";
    /// No relay can be reached.
    RelayDown = "relay_down",
        en = "no relay can be reached, and some members may need one",
        ja = "どのリレーにも届きません。リレーがないとつながらないメンバーもいます",
        remedy_en = "if network.relays names a relay, see whether it runs; if you use the public relays, name another one there",
        remedy_ja = "network.relays にリレーを設定している場合は、それが動いているか確かめてください。公開のリレーを使っている場合は、そこに別のリレーを設定してください";
    /// Members were found, and nothing gets through to them.
    NoWayThrough = "no_way_through",
        en = "members were found, but no packet gets through: NATs or firewalls are on both sides, and no relay helps",
        ja = "メンバーは見つかりましたが、パケットが届きません。双方が NAT やファイアウォールの内側にいて、助けるリレーもありません",
        remedy_en = "use relays, or open kukuri's UDP port on one side",
        remedy_ja = "リレーを使うか、どちらかの側で kukuri の UDP ポートを開けてください";
    /// Members were found, and the search for their addresses ran out of time.
    SearchTimedOut = "search_timed_out",
        en = "members were found, but the search for their addresses timed out",
        ja = "メンバーは見つかりましたが、そのアドレスの検索が時間切れになりました",
        remedy_en = "wait, because kukuri goes on searching; if this stays, raise discovery.dht.timeout_ms",
        remedy_ja = "検索は続いているので、しばらく待ってください。変わらなければ discovery.dht.timeout_ms を大きくしてください";
    /// Members were found, and have published no address.
    NoAddress = "no_address",
        en = "members were found, but they have published no address",
        ja = "メンバーは見つかりましたが、アドレスが公開されていません",
        remedy_en = "wait if they have just started; otherwise ask them to check network.publish_addresses, and to use relays if they are behind a NAT",
        remedy_ja = "相手が起動した直後なら、しばらく待ってください。そうでなければ、network.publish_addresses を確かめ、NAT の内側ではリレーを使うよう相手に頼んでください";
    /// The LAN has nodes of kukuri, and none of them advertises the topic. Its name may be mistyped, or a clock may be
    /// wrong.
    NameOrClock = "name_or_clock",
        en = "kukuri runs on other machines of this network, and none of them is in this topic",
        ja = "このネットワークのほかのデバイスで kukuri が動いていますが、どれもこのトピックにいません",
        remedy_en = "compare the name of the topic letter by letter, then the clocks",
        remedy_ja = "トピックの名前を一字ずつ比べ、次に時計を比べてください";
    /// Every way of finding members is switched off.
    AllOff = "all_off",
        en = "every way of finding members is switched off",
        ja = "メンバーを探す方法がすべて無効です",
        remedy_en = "switch one on, such as discovery.mdns.enabled, or name peers in network.peers",
        remedy_ja = "discovery.mdns.enabled などを有効にするか、network.peers に相手を書いてください";

    /// A check of `doctor` did not end.
    CheckHangs = "check_hangs",
        en = "a check did not end: the disk or the network of this machine does not respond",
        ja = "検査が終わりませんでした。このデバイスのディスクかネットワークが応答していません",
        remedy_en = "try again; if the same check hangs again, look at the disk or the name server that it needs",
        remedy_ja = "もう一度試してください。同じ検査がまた止まるなら、それが使うディスクかネームサーバーを調べてください";

    /// One of the user's devices was removed, and the checklist for shutting it out has open steps.
    LostDevice = "lost_device",
        en = "a removed device may still read private topics, or return to them",
        ja = "外したデバイスが、まだ非公開トピックを読めるか、戻ってこられる可能性があります",
        remedy_en = "follow the checklist in the list of your devices",
        remedy_ja = "デバイスの一覧にあるチェックリストに従ってください";

    /// Browsers are signed in, and their port cannot be opened.
    WebClosed = "web_closed",
        en = "the node cannot serve browsers",
        ja = "ノードはブラウザーからの接続を受け付けられません",
        remedy_en = "fix what the check of browsers reports, and check again",
        remedy_ja = "ブラウザーの項目に出ている問題を直して、もう一度調べてください";
    /// The certificate for browsers has expired.
    WebCertificate = "web_certificate",
        en = "the certificate has expired, and browsers refuse the page",
        ja = "証明書の期限が切れていて、ブラウザーがページを開けません",
        remedy_en = "renew the file that web.certificate names; without that setting, restart the node",
        remedy_ja = "web.certificate のファイルを更新してください。この設定がなければ、ノードを起動し直してください";
    /// The public address for browsers does not lead to this node.
    WebPublicUrl = "web_public_url",
        en = "the public address does not lead to this node",
        ja = "公開アドレスがこのノードにつながっていません",
        remedy_en = "correct web.public_url, or start the proxy and let it pass the Host header on unchanged",
        remedy_ja = "web.public_url を直すか、プロキシを起動して Host ヘッダーをそのまま渡すようにしてください";
    /// The port for browsers is configured on the loopback, without a proxy.
    WebLoopback = "web_loopback",
        en = "only browsers on this machine reach the node",
        ja = "このデバイスのブラウザーからしかノードに届きません",
        remedy_en = "for a phone, set web.listen to 0.0.0.0 with that port, or name your proxy in web.public_url",
        remedy_ja = "スマートフォンから使うには、web.listen を 0.0.0.0 と同じポートにするか、web.public_url にプロキシのアドレスを設定してください";
    /// The host of the web app lacks a file, or has a version that does not fit.
    WebApp = "web_app",
        en = "phones cannot get the app from its host",
        ja = "スマートフォンが配信元からアプリを取得できません",
        remedy_en = "correct web.app_url, or upload all files of this version's app there, unchanged",
        remedy_ja = "web.app_url を直すか、このバージョンのアプリのファイルをすべて、そのままアップロードしてください";

    /// Browsers want notifications, and no contact address is configured for push services.
    PushContact = "push_contact",
        en = "push services have no contact for this node, and may refuse its notifications",
        ja = "プッシュサービスにこのノードの連絡先が伝わらず、通知を拒否されることがあります",
        remedy_en = "set web.push_contact to an address of yours, such as mailto:you@example.org, and restart the node",
        remedy_ja = "web.push_contact に mailto:you@example.org のような自分の連絡先を設定して、ノードを起動し直してください";
    /// A push service did not take the last notification of a browser.
    PushFailed = "push_failed",
        en = "the last notification to a browser failed",
        ja = "ブラウザーへの最後の通知を送れませんでした",
        remedy_en = "send a test from the settings in that browser; if it fails, switch notifications off and on there",
        remedy_ja = "そのブラウザーの設定からテストを送ってください。失敗する場合は、そこで通知をいったんオフにして、もう一度オンにしてください";

    /// The clock is wrong, but not by so much that others refuse this device's events.
    ClockOff = "clock_off",
        en = "this machine's clock is wrong, and messages appear out of order",
        ja = "このデバイスの時計がずれていて、メッセージの順序が乱れます",
        remedy_of = ClockAhead;
    /// Some of the user's posts are dated in the future, and no member has them.
    DatedAhead = "dated_ahead",
        en = "some of your messages are dated in the future, and members refuse them",
        ja = "あなたのメッセージの一部は日付が未来になっていて、メンバーに拒否されます",
        remedy_en = "if this machine's clock is right now, send them again",
        remedy_ja = "このデバイスの時計が今は合っているなら、送り直してください";
    /// The DHT needs more time than it gets.
    TimeLimit = "time_limit",
        en = "the DHT does not answer within its time limit",
        ja = "DHT が制限時間内に応答しません",
        remedy_en = "raise discovery.dht.timeout_ms, or see why this network is slow or loses packets",
        remedy_ja = "discovery.dht.timeout_ms を大きくするか、ネットワークが遅い原因やパケットが失われる原因を調べてください";
    /// No configured Pkarr relay answers.
    PkarrRelayDown = "pkarr_relay_down",
        en = "no Pkarr relay answers, and members that need one do not find this node's address",
        ja = "どの Pkarr リレーも応答しません。それが必要なメンバーは、このノードのアドレスを見つけられません",
        remedy_en = "see whether the relay in network.pkarr_relays runs, and whether its address is right",
        remedy_ja = "network.pkarr_relays のリレーが動いているか、そのアドレスが正しいか確かめてください";
    /// Multicast is not possible.
    Multicast = "multicast",
        en = "members on the same LAN are not found by multicast",
        ja = "同じ LAN のメンバーをマルチキャストで見つけられません",
        remedy_en = "connect to a network, or allow multicast on this one (guest networks often forbid it)",
        remedy_ja = "ネットワークに接続するか、マルチキャストを許可してください（ゲスト用のネットワークでは禁止されていることがよくあります）";
    /// A relay limits how fast this node sends.
    RelayLimits = "relay_limits",
        en = "a relay limits how fast this node sends, so files and history are slow for members without a direct connection",
        ja = "リレーがこのノードの送信速度を制限しています。直接つながっていないメンバーには、ファイルや履歴が届くのが遅くなります",
        remedy_en = "wait, or open kukuri's UDP port on one side, or let all members name a relay without a limit in network.relays",
        remedy_ja = "そのまま待つか、どちらかの側で kukuri の UDP ポートを開けるか、メンバー全員が network.relays に制限のないリレーを設定してください";
    /// The clocks of this machine and of a member differ.
    ClocksDiffer = "clocks_differ",
        en = "the clocks of this machine and of a member differ",
        ja = "このデバイスの時計とメンバーの時計が合っていません",
        remedy_en = "look which of the two is wrong, and set it, best by switching on network time",
        remedy_ja = "どちらがずれているか確かめて合わせてください。ネットワーク時刻を有効にするのが確実です";
    /// The clock of a member is wrong.
    ClockOfMember = "clock_of_member",
        en = "the clock of a member is wrong; this machine's clock is right",
        ja = "あるメンバーの時計がずれています。このデバイスの時計は合っています",
        remedy_en = "ask that member to set the clock, best by switching on network time",
        remedy_ja = "その人に、時計を合わせるよう頼んでください。ネットワーク時刻を有効にするのが確実です";
    /// This device has joined by a shared secret, and has never met anybody. The name or the secret may be mistyped.
    NobodyWithSecret = "nobody_with_secret",
        en = "no other machine with this name and this secret has been found yet",
        ja = "この名前とシークレットを持つほかのマシンは、まだ見つかっていません",
        remedy_en = "if the secret is mistyped, leave the topic and join again. To find out, compare the eight digits beside its name with those on another machine",
        remedy_ja = "シークレットが間違っていれば、退出して参加し直してください。確かめるには、トピック名の横の 8 桁をほかのマシンと比べてください";
    /// No member has answered since this device was restored from a backup, or joined with an owner key from a file.
    Unanswered = "unanswered",
        en = "no member has answered since this device was restored",
        ja = "このデバイスを復元してから、まだどのメンバーも応答していません",
        remedy_en = "leave kukuri running: members who are online answer within half an hour, and with a mailbox the others answer when their kukuri next runs. If none does, ask them to update kukuri, or get together again with a new invite",
        remedy_ja = "kukuri を動かしておいてください。オンラインのメンバーは 30 分以内に応答します。メールボックスがあれば、ほかのメンバーも次に kukuri を起動したときに応答します。応答がなければ、kukuri を更新してもらうか、新しい招待でつながり直してください";
    /// A private topic has other members, and none of them is online.
    MembersOffline = "members_offline",
        en = "everything works, and no other member is online",
        ja = "すべて正常ですが、ほかのメンバーは誰もオンラインではありません",
        remedy_en = "leave kukuri running until a member comes; with a mailbox you need not be online together",
        remedy_ja = "メンバーが来るまで kukuri を動かしておいてください。メールボックスを使えば、同時にオンラインでなくても届きます";
    /// Nobody else is there.
    NobodyElse = "nobody_else",
        en = "everything works, and nobody else is in the topic now",
        ja = "すべて正常ですが、今このトピックにはほかに誰もいません",
        remedy_en = "tell others the name of the topic, or invite them if it is private; leave kukuri running, and it connects when they come",
        remedy_ja = "トピックの名前をほかの人に伝えてください。非公開トピックには招待が必要です。kukuri を動かしておけば、来た人と自動でつながります";
}

impl Cause {
    /// The remedy with its command or flag, if it has one. Terminals show it, and JSON carries its
    /// English.
    pub fn remedy_with_command(self) -> Words {
        let Words { en, ja } = self.remedy();
        let run = |command: &str| words!("{en}: {command}", "{ja}: {command}");
        match self {
            Cause::Keys => run("kukuri status"),
            Cause::DatabaseDamaged | Cause::Database => run("kukuri rescue"),
            Cause::Node => run("kukuri up"),
            Cause::DatedAhead => run("kukuri sync --resend"),
            Cause::WebApp => run("kukuri web site DIR"),
            Cause::LostDevice => run("kukuri device list"),
            Cause::NobodyWithSecret => run("kukuri topic show TOPIC"),
            Cause::MembersOffline => run("kukuri topic mailbox TOPIC"),
            Cause::Removed
            | Cause::InviteEnded
            | Cause::InviteWithdrawn
            | Cause::NotInTopic
            | Cause::UnknownToMember => run("kukuri topic accept"),
            Cause::ProfileInUse => words!(
                "close that program, or use another profile with --profile NAME",
                "そのプログラムを終えるか、--profile NAME で別のプロファイルを使ってください"
            ),
            Cause::NodeKilled => words!(
                "start it again: kukuri up; if that repeats itself, raise the limits of the service",
                "起動し直してください: kukuri up。繰り返すときは、サービスの制限を緩めてください"
            ),
            Cause::RelayOnly => words!(
                "invites and remembered members work; for a new public topic set network.peers to the peer that /status shows on a member's machine, or allow outgoing UDP",
                "招待と、以前につながったメンバーは使えます。新しい公開トピックでは、メンバーのデバイスで /status が示す相手を network.peers に設定するか、外向きの UDP を許可してください"
            ),
            Cause::NoWayThrough => words!(
                "use relays (network.mode = \"internet\"), or open the UDP port that `kukuri status` shows on one side",
                "リレーを使うか（network.mode = \"internet\"）、どちらかの側で `kukuri status` が示す UDP ポートを開けてください"
            ),
            _ => Words { en, ja },
        }
    }
}

impl fmt::Display for Cause {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words().en)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_terminal_is_told_commands_and_flags() {
        let commands = ["--", "`", ": kukuri ", " /"];
        for cause in Cause::ALL {
            let Words { en, ja } = cause.remedy();
            let names = |command: &&str| en.contains(command) || ja.contains(command);
            assert!(!commands.iter().any(names), "{en} {ja}");
        }
        assert_eq!(
            Cause::Node.remedy_with_command().en,
            "stop that process and start it again: kukuri up"
        );
        assert_eq!(Cause::Dht.remedy_with_command(), Cause::Dht.remedy());
    }
}

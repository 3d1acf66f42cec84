//! The English and Japanese texts of each [`Cause`]: what is wrong, and what to do about it.
//!
//! A remedy has two forms. The page shows one without commands, and the terminal one with them.

use std::fmt;

use kukuri_domain::words;

use crate::catalogue::{Words, causes::Cause};

impl Cause {
    /// What is wrong.
    pub fn words(self) -> Words {
        match self {
            Cause::DiskFull => words!(
                "the disk is full, and kukuri can store nothing",
                "ディスクに空きがなく、何も保存できません"
            ),
            Cause::DiskLow => words!(
                "the disk is nearly full, so kukuri stores no messages of others in public topics, or in large private ones",
                "ディスクの空きが少ないため、公開トピックと大きな非公開トピックでは、ほかの人のメッセージを保存していません"
            ),
            Cause::ReadOnly => words!(
                "a file of the profile cannot be written",
                "プロファイルのファイルに書き込めません"
            ),
            Cause::DatabaseDamaged => {
                words!("the database is damaged", "データベースが壊れています")
            }
            Cause::OldProgram => words!(
                "this version of kukuri is too old for the database, which a newer one made",
                "データベースは新しいバージョンの kukuri のもので、このバージョンでは読めません"
            ),
            Cause::Database => words!("the database cannot be used", "データベースが使えません"),
            Cause::KeyringLocked => words!(
                "the keyring is locked, and without the keys in it no node starts",
                "キーリングがロックされています。中の鍵がないとノードは起動しません"
            ),
            Cause::KeyringSlow => words!(
                "the keyring does not answer, and without the keys in it no node starts",
                "キーリングが応答しません。中の鍵がないとノードは起動しません"
            ),
            Cause::NoKeyring => words!(
                "no keyring is available here; you need one only if your keys are already in a keyring",
                "ここではキーリングが使えません。キーリングが必要なのは、鍵をすでにキーリングに保管している場合だけです"
            ),
            Cause::Keys => words!(
                "the keys cannot be read, and without them no node starts",
                "鍵が読めません。鍵がないとノードは起動しません"
            ),
            Cause::ProfileInUse => words!(
                "another program has this profile, and is no node that answers",
                "応答するノードではないプログラムが、このプロファイルを使っています"
            ),
            Cause::NodeVersion => words!(
                "the running node is of another version than this program",
                "動作中のノードとこのプログラムのバージョンが違います"
            ),
            Cause::Node => words!(
                "the running node does not answer",
                "動作中のノードが応答しません"
            ),
            Cause::NodeKilled => words!(
                "something killed the last node: a time limit of its service, a lack of memory, or a power cut",
                "前のノードが強制終了されました。サービスの時間制限、メモリー不足、停電などが考えられます"
            ),
            Cause::PortTaken => words!(
                "another program has the port that kukuri is to use",
                "kukuri が使うポートを、ほかのプログラムが使っています"
            ),
            Cause::WebClosed => words!(
                "the node cannot serve browsers",
                "ノードはブラウザーからの接続を受け付けられません"
            ),
            Cause::WebCertificate => words!(
                "the certificate has expired, and browsers refuse the page",
                "証明書の期限が切れていて、ブラウザーがページを開けません"
            ),
            Cause::PushContact => words!(
                "push services have no contact for this node, and may refuse its notifications",
                "プッシュサービスにこのノードの連絡先が伝わらず、通知を拒否されることがあります"
            ),
            Cause::PushFailed => words!(
                "the last notification to a browser failed",
                "ブラウザーへの最後の通知を送れませんでした"
            ),
            Cause::WebPublicUrl => words!(
                "the public address does not lead to this node",
                "公開アドレスがこのノードにつながっていません"
            ),
            Cause::WebApp => words!(
                "phones cannot get the app from its host",
                "スマートフォンが配信元からアプリを取得できません"
            ),
            Cause::WebLoopback => words!(
                "only browsers on this machine reach the node",
                "このデバイスのブラウザーからしかノードに届きません"
            ),
            Cause::WrongInterface => words!(
                "the node listens on an interface by which nobody reaches it",
                "ノードが待ち受けているインターフェースには、誰からも届きません"
            ),
            Cause::ClockAhead => words!(
                "this machine's clock is wrong, and others refuse its messages",
                "このデバイスの時計がずれていて、メッセージがほかのメンバーに拒否されます"
            ),
            Cause::ClockBehind => words!(
                "this machine's clock is wrong, and messages of others come late",
                "このデバイスの時計がずれていて、ほかのメンバーのメッセージが遅れて届きます"
            ),
            Cause::FalseNames => words!(
                "the name server of this network answers falsely, as before the login to a guest network",
                "このネットワークのネームサーバーは、ゲスト用ネットワークのログイン前のように、偽のアドレスを返します"
            ),
            Cause::Proxy => words!(
                "no relay can be reached through the proxy",
                "プロキシ経由でどのリレーにも届きません"
            ),
            Cause::ProxyIgnored => words!(
                "no relay can be reached without a proxy, and kukuri cannot use the one that is set",
                "プロキシなしではどのリレーにも届かず、設定されているプロキシは kukuri では使えません"
            ),
            Cause::RelayCertificate => words!(
                "the certificate of the relay is not trusted",
                "リレーの証明書を信頼できません"
            ),
            Cause::NoInternet => words!(
                "this machine has no way to the internet",
                "このデバイスからインターネットに届きません"
            ),
            Cause::NoNetwork => words!(
                "this machine is not connected to any network",
                "このデバイスはどのネットワークにも接続されていません"
            ),
            Cause::UdpBlocked => words!(
                "UDP to the internet is blocked by this network (TCP works)",
                "このネットワークはインターネットへの UDP を遮断しています（TCP は使えます）"
            ),
            Cause::Dht => words!("the DHT cannot be reached", "DHT に届きません"),
            Cause::Removed => words!(
                "you or this device were removed from a private topic",
                "あなたかこのデバイスが、ある非公開トピックから外されました"
            ),
            Cause::InviteEnded => words!(
                "the invite to a private topic expired before a member let you in",
                "非公開トピックに入る前に、招待の期限が切れました"
            ),
            Cause::InviteWithdrawn => words!(
                "the invite to a private topic was revoked",
                "非公開トピックへの招待は取り消されました"
            ),
            Cause::InviteUsed => words!(
                "the invite to a private topic was for one person, and somebody else has used it",
                "非公開トピックへの招待は一人用で、ほかの人がすでに使いました"
            ),
            Cause::NotInTopic => words!(
                "this device does not belong to one of your private topics",
                "このデバイスは、ある非公開トピックのメンバーではありません"
            ),
            Cause::SecretNeedsDiscovery => words!(
                "machines with a shared secret need the DHT, a LAN or an invite to meet for the first time; configured peers are not enough",
                "共有シークレットのマシンどうしが初めてつながるには、DHT、LAN、招待のどれかが必要です。相手を設定するだけではつながりません"
            ),
            Cause::OtherSecret => words!(
                "members answer, and have another secret of this private topic",
                "メンバーは応答しますが、この非公開トピックの別の秘密を使っています"
            ),
            Cause::NoSecretYet => words!(
                "you are a member of a private topic, and its secret is not here yet",
                "非公開トピックのメンバーですが、その秘密がまだ届いていません"
            ),
            Cause::NoLogYet => words!(
                "a peer answers, and has not sent the log of the private topic yet",
                "相手は応答しますが、非公開トピックの記録がまだ届いていません"
            ),
            Cause::NoMemberOnline => words!(
                "no member of a private topic has answered this device yet",
                "ある非公開トピックのメンバーから、まだ応答がありません"
            ),
            Cause::OtherVersion => words!(
                "a member speaks another version of kukuri's protocol",
                "あるメンバーの kukuri は、別のバージョンのプロトコルを使っています"
            ),
            Cause::PeerElsewhere => words!(
                "a peer answers, and has not joined this topic",
                "相手は応答しますが、このトピックに参加していません"
            ),
            Cause::RelayOnly => words!(
                "UDP is blocked: a relay works, but members are not found by the name of a topic",
                "UDP が遮断されています。リレーは使えますが、トピックの名前ではメンバーを見つけられません"
            ),
            Cause::OnlyIpv6 => words!(
                "this network has only IPv6, and the DHT needs IPv4, so members are not found by the name of a topic",
                "このネットワークは IPv6 だけですが、DHT には IPv4 が必要です。そのため、トピックの名前ではメンバーを見つけられません"
            ),
            Cause::RelayVersion => words!(
                "the relay does not accept this version of kukuri, and some members may need a relay",
                "リレーがこのバージョンの kukuri を受け付けません。リレーがないとつながらないメンバーもいます"
            ),
            Cause::RelayRefuses => words!(
                "the relay refuses the connection, and some members may need a relay",
                "リレーが接続を拒否します。リレーがないとつながらないメンバーもいます"
            ),
            Cause::RelayDown => words!(
                "no relay can be reached, and some members may need one",
                "どのリレーにも届きません。リレーがないとつながらないメンバーもいます"
            ),
            Cause::NoWayThrough => words!(
                "members were found, but no packet gets through: NATs or firewalls are on both sides, and no relay helps",
                "メンバーは見つかりましたが、パケットが届きません。双方が NAT やファイアウォールの内側にいて、助けるリレーもありません"
            ),
            Cause::SearchTimedOut => words!(
                "members were found, but the search for their addresses timed out",
                "メンバーは見つかりましたが、そのアドレスの検索が時間切れになりました"
            ),
            Cause::NoAddress => words!(
                "members were found, but they have published no address",
                "メンバーは見つかりましたが、アドレスが公開されていません"
            ),
            Cause::NameOrClock => words!(
                "kukuri runs on other machines of this network, and none of them is in this topic",
                "このネットワークのほかのデバイスで kukuri が動いていますが、どれもこのトピックにいません"
            ),
            Cause::AllOff => words!(
                "every way of finding members is switched off",
                "メンバーを探す方法がすべて無効です"
            ),
            Cause::CheckHangs => words!(
                "a check did not end: the disk or the network of this machine does not respond",
                "検査が終わりませんでした。このデバイスのディスクかネットワークが応答していません"
            ),
            Cause::ClockOff => words!(
                "this machine's clock is wrong, and messages appear out of order",
                "このデバイスの時計がずれていて、メッセージの順序が乱れます"
            ),
            Cause::DatedAhead => words!(
                "some of your messages are dated in the future, and members refuse them",
                "あなたのメッセージの一部は日付が未来になっていて、メンバーに拒否されます"
            ),
            Cause::TimeLimit => words!(
                "the DHT does not answer within its time limit",
                "DHT が制限時間内に応答しません"
            ),
            Cause::PkarrRelayDown => words!(
                "no Pkarr relay answers, and members that need one do not find this node's address",
                "どの Pkarr リレーも応答しません。それが必要なメンバーは、このノードのアドレスを見つけられません"
            ),
            Cause::RelayLimits => words!(
                "a relay limits how fast this node sends, so files and history are slow for members without a direct connection",
                "リレーがこのノードの送信速度を制限しています。直接つながっていないメンバーには、ファイルや履歴が届くのが遅くなります"
            ),
            Cause::Multicast => words!(
                "members on the same LAN are not found by multicast",
                "同じ LAN のメンバーをマルチキャストで見つけられません"
            ),
            Cause::ClocksDiffer => words!(
                "the clocks of this machine and of a member differ",
                "このデバイスの時計とメンバーの時計が合っていません"
            ),
            Cause::ClockOfMember => words!(
                "the clock of a member is wrong; this machine's clock is right",
                "あるメンバーの時計がずれています。このデバイスの時計は合っています"
            ),
            Cause::LostDevice => words!(
                "a removed device may still read private topics, or return to them",
                "外したデバイスが、まだ非公開トピックを読めるか、戻ってこられる可能性があります"
            ),
            Cause::UnknownToMember => words!(
                "a member lost a device, and their remaining device does not know yet that you are a member",
                "あるメンバーがデバイスをなくしました。その人の残りのデバイスは、あなたがメンバーであることをまだ知りません"
            ),
            Cause::NobodyWithSecret => words!(
                "no other machine with this name and this secret has been found yet",
                "この名前とシークレットを持つほかのマシンは、まだ見つかっていません"
            ),
            Cause::Unanswered => words!(
                "no member has answered since this device was restored",
                "このデバイスを復元してから、まだどのメンバーも応答していません"
            ),
            Cause::MembersOffline => words!(
                "everything works, and no other member is online",
                "すべて正常ですが、ほかのメンバーは誰もオンラインではありません"
            ),
            Cause::NobodyElse => words!(
                "everything works, and nobody else is in the topic now",
                "すべて正常ですが、今このトピックにはほかに誰もいません"
            ),
        }
    }

    /// What to do about it, without any command or flag.
    pub fn remedy(self) -> Words {
        match self {
            Cause::DiskFull => words!(
                "make room on this disk; kukuri goes on by itself",
                "ディスクに空きを作ってください。kukuri は自動で続けます"
            ),
            Cause::DiskLow => words!(
                "make room on this disk, or lower storage.disk_free_min",
                "ディスクに空きを作るか、storage.disk_free_min を小さくしてください"
            ),
            Cause::ReadOnly => words!(
                "make the profile's folder and files writable for this user",
                "プロファイルのフォルダーとファイルをこのユーザーが書き込めるようにしてください"
            ),
            Cause::DatabaseDamaged | Cause::Database => words!(
                "do not delete kukuri.db, which holds the keys of your private topics and all messages; restore a backup into a new profile, or rescue what can still be read",
                "kukuri.db は消さないでください。非公開トピックの鍵とすべてのメッセージが入っています。バックアップを新しいプロファイルに復元するか、まだ読めるものを救出してください"
            ),
            Cause::OldProgram => words!(
                "use the newer version of kukuri",
                "新しいバージョンの kukuri を使ってください"
            ),
            Cause::KeyringLocked => words!(
                "log in to the desktop, or unlock the keyring in your password manager, and try again",
                "デスクトップにログインするか、パスワード管理アプリでキーリングのロックを解除して、もう一度試してください"
            ),
            Cause::KeyringSlow => words!(
                "look for a window of the keyring that waits for you, or restart the keyring",
                "入力を待っているキーリングのウィンドウがないか探すか、キーリングを再起動してください"
            ),
            Cause::NoKeyring => words!(
                "start your desktop's keyring, or keep the keys of a new profile in a file",
                "デスクトップのキーリングを起動するか、新しいプロファイルの鍵をファイルに保管してください"
            ),
            Cause::Keys => words!(
                "see where the keys of this profile are",
                "このプロファイルの鍵の保存先を確認してください"
            ),
            Cause::ProfileInUse => words!(
                "close that program, or use another profile",
                "そのプログラムを終えるか、別のプロファイルを使ってください"
            ),
            Cause::NodeVersion => words!(
                "use the same version of kukuri for both, or stop that one first",
                "両方に同じバージョンの kukuri を使うか、先に動いている方を止めてください"
            ),
            Cause::Node => words!(
                "stop that process and start it again",
                "そのプロセスを止めて、起動し直してください"
            ),
            Cause::NodeKilled => words!(
                "start it again; if that repeats itself, raise the limits of the service",
                "起動し直してください。繰り返すときは、サービスの制限を緩めてください"
            ),
            Cause::PortTaken => words!(
                "close that program, or choose another port in network.bind or metrics.addr",
                "そのプログラムを終えるか、network.bind か metrics.addr で別のポートを選んでください"
            ),
            Cause::WebClosed => words!(
                "fix what the check of browsers reports, and check again",
                "ブラウザーの項目に出ている問題を直して、もう一度調べてください"
            ),
            Cause::WebCertificate => words!(
                "renew the file that web.certificate names; without that setting, restart the node",
                "web.certificate のファイルを更新してください。この設定がなければ、ノードを起動し直してください"
            ),
            Cause::PushContact => words!(
                "set web.push_contact to an address of yours, such as mailto:you@example.org, and restart the node",
                "web.push_contact に mailto:you@example.org のような自分の連絡先を設定して、ノードを起動し直してください"
            ),
            Cause::PushFailed => words!(
                "send a test from the settings in that browser; if it fails, switch notifications off and on there",
                "そのブラウザーの設定からテストを送ってください。失敗する場合は、そこで通知をいったんオフにして、もう一度オンにしてください"
            ),
            Cause::WebPublicUrl => words!(
                "correct web.public_url, or start the proxy and let it pass the Host header on unchanged",
                "web.public_url を直すか、プロキシを起動して Host ヘッダーをそのまま渡すようにしてください"
            ),
            Cause::WebApp => words!(
                "correct web.app_url, or upload all files of this version's app there, unchanged",
                "web.app_url を直すか、このバージョンのアプリのファイルをすべて、そのままアップロードしてください"
            ),
            Cause::WebLoopback => words!(
                "for a phone, set web.listen to 0.0.0.0 with that port, or name your proxy in web.public_url",
                "スマートフォンから使うには、web.listen を 0.0.0.0 と同じポートにするか、web.public_url にプロキシのアドレスを設定してください"
            ),
            Cause::WrongInterface => words!(
                "leave out network.bind to listen on every interface, or set it to an address of the right one",
                "network.bind を外してすべてのインターフェースで待ち受けるか、正しいもののアドレスを設定してください"
            ),
            Cause::DatedAhead => words!(
                "if this machine's clock is right now, send them again",
                "このデバイスの時計が今は合っているなら、送り直してください"
            ),
            Cause::ClockAhead | Cause::ClockBehind | Cause::ClockOff => words!(
                "set the clock, best by switching on network time",
                "時計を合わせてください。ネットワーク時刻を有効にするのが確実です"
            ),
            Cause::FalseNames => words!(
                "log in to the network with a browser, or use another name server",
                "ブラウザーでネットワークにログインするか、別のネームサーバーを使ってください"
            ),
            Cause::Proxy => words!(
                "check the address and the password in HTTPS_PROXY, and whether the proxy allows the relay; if the relay needs no proxy, name it in NO_PROXY",
                "HTTPS_PROXY のアドレスとパスワード、プロキシがリレーへの接続を許可しているかを確かめてください。プロキシが不要なリレーは NO_PROXY に書きます"
            ),
            Cause::ProxyIgnored => words!(
                "if this network needs a proxy, name an HTTP proxy in HTTPS_PROXY; otherwise check the network and the relay",
                "このネットワークにプロキシが必要なら、HTTPS_PROXY に HTTP プロキシを指定してください。不要なら、ネットワークとリレーを確かめてください"
            ),
            Cause::RelayCertificate => words!(
                "if this network has a login page, log in with a browser first. If a private CA signed the certificate, set network.ca_file to that CA's certificate; otherwise check the relay's name and this machine's clock",
                "ログインページのあるネットワークなら、まずブラウザーでログインしてください。プライベート CA が発行した証明書なら、その CA の証明書を network.ca_file に設定してください。そうでなければ、リレーの名前とこのデバイスの時計を確かめてください"
            ),
            Cause::NoInternet => words!(
                "check the network; behind a proxy set HTTPS_PROXY; on a LAN without internet set network.mode to lan",
                "ネットワークを確認してください。プロキシがあれば HTTPS_PROXY を設定します。インターネットのない LAN では network.mode を lan にします"
            ),
            Cause::NoNetwork => words!(
                "switch on Wi-Fi or plug in the cable; kukuri then connects by itself",
                "Wi-Fi をオンにするか、ケーブルをつないでください。kukuri は自動で再接続します"
            ),
            Cause::UdpBlocked => words!(
                "allow outgoing UDP; or use a relay over HTTPS (network.mode = \"internet\", network.relays), and join by an invite or by network.peers",
                "外向きの UDP を許可してください。または HTTPS で届くリレーを使い（network.mode は internet、network.relays）、招待か network.peers で参加してください"
            ),
            Cause::Dht => words!(
                "set discovery.dht.bootstrap to nodes that answer, or name peers in network.peers",
                "discovery.dht.bootstrap に応答するノードを設定するか、network.peers に相手を書いてください"
            ),
            Cause::Removed | Cause::NotInTopic => words!(
                "ask an admin for an invite, and join with it",
                "管理者に招待を頼み、それで参加してください"
            ),
            Cause::InviteEnded | Cause::InviteWithdrawn => words!(
                "ask an admin for a new invite, and join with it",
                "管理者に新しい招待を頼み、それで参加してください"
            ),
            Cause::InviteUsed => words!(
                "tell the person who invited you, and ask for a new invite",
                "招待した人にそのことを伝え、新しい招待を頼んでください"
            ),
            Cause::SecretNeedsDiscovery => words!(
                "switch on discovery.dht.enabled on both machines, or discovery.mdns.enabled if they are on one LAN; or else accept an invite from the other machine",
                "両方のマシンで discovery.dht.enabled を有効にしてください。同じ LAN にあれば discovery.mdns.enabled でもかまいません。または、相手のマシンからの招待を受けてください"
            ),
            Cause::OtherSecret => words!(
                "leave kukuri running until a member sends the new one, or ask an admin for an invite",
                "メンバーが新しい秘密を送るまで kukuri を動かしておくか、管理者に招待を頼んでください"
            ),
            Cause::NoSecretYet => words!(
                "leave kukuri running until a member who has the secret is online",
                "秘密を持つメンバーがオンラインになるまで、kukuri を動かしておいてください"
            ),
            Cause::NoLogYet => words!(
                "leave kukuri running; if nothing changes, that peer has left or does not know the invite: ask for a new invite",
                "kukuri を動かしておいてください。変わらなければ、相手は退出したか招待を知らないので、新しい招待を頼んでください"
            ),
            Cause::NoMemberOnline => words!(
                "ask a member to start kukuri; yours keeps trying while it runs. If your invite never expires, that must be the person who made it, or a member who was connected then; otherwise ask for an invite that expires",
                "メンバーに kukuri の起動を頼んでください。こちらは動いている間、接続を試み続けます。期限のない招待では、作った人か、そのとき接続していたメンバーの起動が必要です。それが無理なら、期限のある招待を頼んでください"
            ),
            Cause::OtherVersion => words!(
                "use the newest version of kukuri on both sides",
                "双方で最新の kukuri を使ってください"
            ),
            Cause::PeerElsewhere => words!(
                "join the topic there, by the same name letter by letter",
                "相手の側でも、一字一句同じ名前でこのトピックに参加してください"
            ),
            Cause::RelayOnly => words!(
                "invites and remembered members work; for a new public topic set network.peers to a member's endpoint id and address, or allow outgoing UDP",
                "招待と、以前につながったメンバーは使えます。新しい公開トピックでは、メンバーのエンドポイント ID とアドレスを network.peers に設定するか、外向きの UDP を許可してください"
            ),
            Cause::OnlyIpv6 => words!(
                "join by an invite, or set network.peers to a member's endpoint id and address, or use a network that has IPv4",
                "招待で参加するか、メンバーのエンドポイント ID とアドレスを network.peers に設定するか、IPv4 のあるネットワークを使ってください"
            ),
            Cause::RelayVersion => words!(
                "upgrade kukuri, or name another relay in network.relays",
                "kukuri を新しいバージョンにするか、network.relays に別のリレーを設定してください"
            ),
            Cause::RelayRefuses => words!(
                "ask the relay's operator to admit this node's peer id, or name another relay in network.relays. If it is admitted already, check again while the node runs: without a node, the check uses a throw-away id",
                "リレーの運営者にこのノードのピア ID を許可してもらうか、network.relays に別のリレーを設定してください。許可済みなら、ノードを動かしたまま検査し直してください。ノードが止まっていると、検査は使い捨ての ID を使います"
            ),
            Cause::RelayDown => words!(
                "if network.relays names a relay, see whether it runs; if you use the public relays, name another one there",
                "network.relays にリレーを設定している場合は、それが動いているか確かめてください。公開のリレーを使っている場合は、そこに別のリレーを設定してください"
            ),
            Cause::NoWayThrough => words!(
                "use relays, or open kukuri's UDP port on one side",
                "リレーを使うか、どちらかの側で kukuri の UDP ポートを開けてください"
            ),
            Cause::SearchTimedOut => words!(
                "wait, because kukuri goes on searching; if this stays, raise discovery.dht.timeout_ms",
                "検索は続いているので、しばらく待ってください。変わらなければ discovery.dht.timeout_ms を大きくしてください"
            ),
            Cause::NoAddress => words!(
                "wait if they have just started; otherwise ask them to check network.publish_addresses, and to use relays if they are behind a NAT",
                "相手が起動した直後なら、しばらく待ってください。そうでなければ、network.publish_addresses を確かめ、NAT の内側ではリレーを使うよう相手に頼んでください"
            ),
            Cause::NameOrClock => words!(
                "compare the name of the topic letter by letter, then the clocks",
                "トピックの名前を一字ずつ比べ、次に時計を比べてください"
            ),
            Cause::AllOff => words!(
                "switch one on, such as discovery.mdns.enabled, or name peers in network.peers",
                "discovery.mdns.enabled などを有効にするか、network.peers に相手を書いてください"
            ),
            Cause::CheckHangs => words!(
                "try again; if the same check hangs again, look at the disk or the name server that it needs",
                "もう一度試してください。同じ検査がまた止まるなら、それが使うディスクかネームサーバーを調べてください"
            ),
            Cause::TimeLimit => words!(
                "raise discovery.dht.timeout_ms, or see why this network is slow or loses packets",
                "discovery.dht.timeout_ms を大きくするか、ネットワークが遅い原因やパケットが失われる原因を調べてください"
            ),
            Cause::PkarrRelayDown => words!(
                "see whether the relay in network.pkarr_relays runs, and whether its address is right",
                "network.pkarr_relays のリレーが動いているか、そのアドレスが正しいか確かめてください"
            ),
            Cause::RelayLimits => words!(
                "wait, or open kukuri's UDP port on one side, or let all members name a relay without a limit in network.relays",
                "そのまま待つか、どちらかの側で kukuri の UDP ポートを開けるか、メンバー全員が network.relays に制限のないリレーを設定してください"
            ),
            Cause::Multicast => words!(
                "connect to a network, or allow multicast on this one (guest networks often forbid it)",
                "ネットワークに接続するか、マルチキャストを許可してください（ゲスト用のネットワークでは禁止されていることがよくあります）"
            ),
            Cause::ClocksDiffer => words!(
                "look which of the two is wrong, and set it, best by switching on network time",
                "どちらがずれているか確かめて合わせてください。ネットワーク時刻を有効にするのが確実です"
            ),
            Cause::ClockOfMember => words!(
                "ask that member to set the clock, best by switching on network time",
                "その人に、時計を合わせるよう頼んでください。ネットワーク時刻を有効にするのが確実です"
            ),
            Cause::LostDevice => words!(
                "follow the checklist in the list of your devices",
                "デバイスの一覧にあるチェックリストに従ってください"
            ),
            Cause::UnknownToMember => words!(
                "leave kukuri running; if this lasts, ask for a new invite",
                "kukuri を動かしておいてください。この状態が続くときは、新しい招待を頼んでください"
            ),
            Cause::NobodyWithSecret => words!(
                "if the secret is mistyped, leave the topic and join again. To find out, compare the eight digits beside its name with those on another machine",
                "シークレットが間違っていれば、退出して参加し直してください。確かめるには、トピック名の横の 8 桁をほかのマシンと比べてください"
            ),
            Cause::Unanswered => words!(
                "leave kukuri running: members who are online answer within half an hour. If none does, ask them to update kukuri, or get together again with a new invite",
                "kukuri を動かしておいてください。オンラインのメンバーは 30 分以内に応答します。応答がなければ、kukuri を更新してもらうか、新しい招待でつながり直してください"
            ),
            Cause::MembersOffline => words!(
                "leave kukuri running until a member comes; with a mailbox you need not be online together",
                "メンバーが来るまで kukuri を動かしておいてください。メールボックスを使えば、同時にオンラインでなくても届きます"
            ),
            Cause::NobodyElse => words!(
                "tell others the name of the topic, or invite them if it is private; leave kukuri running, and it connects when they come",
                "トピックの名前をほかの人に伝えてください。非公開トピックには招待が必要です。kukuri を動かしておけば、来た人と自動でつながります"
            ),
        }
    }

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

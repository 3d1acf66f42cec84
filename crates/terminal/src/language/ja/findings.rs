//! What `kukuri doctor` finds, in Japanese.

use kukuri_application::{
    causes::Cause,
    findings::{Finding, TopicRoom},
};

use super::{CODES, reason};

/// What a check found, or why nothing was looked at.
pub fn finding(finding: &Finding) -> String {
    match finding {
        Finding::NodeRuns { version } => format!("動作中、バージョン {version}"),
        Finding::NoNode => "このプロファイルのノードは動いていない".to_owned(),
        Finding::NodeKilled => "動いているノードがなく、前のノードは強制終了された".to_owned(),
        Finding::NodeStarts => "ノードが起動中".to_owned(),
        Finding::NodeSilent => "制御ソケットはあるが、ノードが応答しない".to_owned(),
        Finding::NodeCopied { address } => {
            format!("フォルダーが複製され、このプロファイルが {address} でも動いている")
        }
        Finding::ProfileHeld { holder } => {
            format!("応答するノードがなく、{holder} がプロファイルを使っている")
        }
        Finding::Listens { port } => format!("ノードは UDP ポート {port} で待ち受けている"),
        Finding::PortFree => "設定したポートは空いている".to_owned(),
        Finding::AnyPort => "設定なし。空いているポートを使う".to_owned(),
        Finding::PortTaken { port } => format!("ほかのプログラムがポート {port} を使っている"),
        Finding::NoSuchAddress { address } => {
            format!("このマシンのどのインターフェースにも {address} がない")
        }
        Finding::BoundElsewhere { address, usual } => format!(
            "ノードは {address} だけで待ち受けているが、このマシンは {usual} で外とつながっている"
        ),
        Finding::NoDatabase => "まだない".to_owned(),
        Finding::DatabaseSound {
            size,
            largest: None,
        } => format!("{size}、調べて破損なし"),
        Finding::DatabaseSound {
            size,
            largest:
                Some(TopicRoom {
                    topic,
                    stored,
                    most,
                }),
        } => format!("{size}、全体を調べて破損なし、#{topic} は {stored}（上限 {most}）"),
        Finding::DatabaseOpens { size, secs } => {
            format!("{size}、開ける。全体を調べるには {secs} 秒以上かかる")
        }
        Finding::KeyringWorks { took_ms } => {
            format!("システムのキーリング、自己テスト {took_ms} ms")
        }
        Finding::SealedFile => "パスフレーズで封じたファイル、読み取り可".to_owned(),
        Finding::NoSealedFile => "封じたファイルは最初の起動時に作られる".to_owned(),
        Finding::ClockNotCompared => "まだ誰からも時刻を聞いていない".to_owned(),
        Finding::ClockAlone => {
            "まだ誰からも時刻を聞いておらず、システムも時刻サーバーに合わせていない".to_owned()
        }
        Finding::ClockSynchronised => "システムが時刻サーバーに合わせている".to_owned(),
        Finding::ClockAgrees { members } => format!("参加者 {members} 人の時計と合っている"),
        Finding::ClocksOfOthers { time, members, of } => format!(
            "参加者 {of} 人のうち {members} 人の時計と {time} の差。ずれているのは相手の時計らしい"
        ),
        Finding::ClockAhead {
            time,
            members,
            of,
            is_wrong,
        } => format!(
            "参加者 {of} 人のうち {members} 人の時計より {time} 進んでいる{}",
            unless_known(*is_wrong)
        ),
        Finding::ClockBehind {
            time,
            members,
            of,
            is_wrong,
        } => format!(
            "参加者 {of} 人のうち {members} 人の時計より {time} 遅れている{}",
            unless_known(*is_wrong)
        ),
        Finding::SwitchedOff => "設定で無効".to_owned(),
        Finding::DhtKnown { nodes } => format!("動作中のノードの表に {nodes} ノード"),
        Finding::DhtAnswers { nodes } => format!("応答あり、表に {nodes} ノード"),
        Finding::DhtSilent { asked, secs, why } => {
            let why = why.as_ref().map(|why| format!(" ({why})"));
            format!(
                "{asked} 個のブートストラップノードのどれからも {secs} 秒以内に応答なし{}",
                why.unwrap_or_default()
            )
        }
        Finding::MulticastWorks => "マルチキャストが使える".to_owned(),
        Finding::NoMulticast { why } => {
            format!("この環境ではマルチキャストが使えない: {}", reason(why))
        }
        Finding::UdpWorks => "インターネットとの間でパケットが往復する".to_owned(),
        Finding::UdpWorksToConfigured => "設定した DHT ノードとの間でパケットが往復する".to_owned(),
        Finding::ConfiguredSilent => {
            "設定した DHT ノードだけに問い合わせ、どれも応答しない".to_owned()
        }
        Finding::InternetNotAsked => "インターネットには何も問い合わせない".to_owned(),
        Finding::UdpWorksWithoutDht => "DHT 以外からはパケットが戻る".to_owned(),
        Finding::FalseNames => "存在しない名前にネームサーバーがアドレスを返す".to_owned(),
        Finding::UdpBlocked => "遮断されている。TCP は使える".to_owned(),
        Finding::NoInternet { why } => format!("インターネットから応答なし、TCP も不可: {why}"),
        Finding::RelayConnected => "ノードは一つに接続している".to_owned(),
        Finding::RelayAnswers => "一つが応答する".to_owned(),
        Finding::NoRelay { why: Some(why) } => format!("応答なし: {why}"),
        Finding::NoRelay { why: None } => "応答なし".to_owned(),
        Finding::MembersHere { topics, of } => {
            format!("{of} 個のトピックのうち {topics} 個でつながっている")
        }
        Finding::StillLooking => "まだ誰も見つからず、探している".to_owned(),
        Finding::TopicTrouble { cause: why, topic } => format!("#{topic}: {}", cause(*why)),
        Finding::InPrivateTopics { topics } => format!("{topics} 個のトピックのメンバー"),
        Finding::NotInTopic { topic, standing } => {
            format!("#{topic}: {}", super::standing(*standing))
        }
        Finding::NoTopicSecret { topic } => format!("#{topic}: 秘密がまだ届いていない"),
        Finding::Failed { code, text } => match CODES.iter().find(|(known, _)| known == code) {
            Some((_, meaning)) => format!("{meaning} ({text})"),
            None => text.clone(),
        },
    }
}

/// What stands behind two clocks that differ.
fn unless_known(is_wrong: bool) -> &'static str {
    match is_wrong {
        true => "",
        false => "。どちらかがずれている",
    }
}

/// Something that has to be mended.
pub fn cause(cause: Cause) -> &'static str {
    match cause {
        Cause::DiskFull => "ディスクに空きがなく、何も保存できません",
        Cause::ReadOnly => "データベースに書き込めません",
        Cause::DatabaseDamaged => "データベースが壊れています",
        Cause::OldProgram => {
            "データベースは新しいバージョンの kukuri のもので、このバージョンでは読めません"
        }
        Cause::Database => "データベースが使えません",
        Cause::KeyringLocked => {
            "キーリングがロックされています。中の鍵がないとノードは起動しません"
        }
        Cause::KeyringSlow => "キーリングが応答しません。中の鍵がないとノードは起動しません",
        Cause::NoKeyring => "ここにはキーリングがありません。中の鍵がないとノードは起動しません",
        Cause::Keys => "鍵が読めません。鍵がないとノードは起動しません",
        Cause::ProfileInUse => "応答するノードではないプログラムが、このプロファイルを使っています",
        Cause::NodeVersion => "動作中のノードとこのプログラムのバージョンが違います",
        Cause::Node => "動作中のノードが応答しません",
        Cause::NodeKilled => {
            "前のノードが強制終了されました。サービスの時間制限、メモリー不足、停電などが考えられます"
        }
        Cause::PortTaken => "kukuri が使うポートを、ほかのプログラムが使っています",
        Cause::WrongInterface => "ノードが待ち受けているインターフェースには、誰からも届きません",
        Cause::ClockAhead => "このマシンの時計がずれていて、投稿がほかの参加者に拒否されます",
        Cause::ClockBehind => "このマシンの時計がずれていて、ほかの参加者の投稿が遅れて届きます",
        Cause::FalseNames => {
            "このネットワークのネームサーバーは、来客用ネットワークのログイン前のように、偽のアドレスを返します"
        }
        Cause::NoInternet => "このマシンからインターネットに届きません",
        Cause::UdpBlocked => {
            "このネットワークはインターネットへの UDP を遮断しています（TCP は使えます）"
        }
        Cause::Proxy => "プロキシ経由でどのリレーにも届きません",
        Cause::RelayCertificate => "リレーの証明書を信頼できません",
        Cause::RelayOnly => {
            "UDP が遮断されています。リレーは使えますが、トピックの名前では参加者を見つけられません"
        }
        Cause::Dht => "DHT に届きません",
        Cause::Removed => "ある非公開のトピックから外されました",
        Cause::InviteEnded => "非公開のトピックに入る前に、招待の期限が切れました",
        Cause::InviteWithdrawn => "非公開のトピックへの招待は取り消されました",
        Cause::InviteUsed => "非公開のトピックへの招待は一人用で、ほかの人がすでに使いました",
        Cause::NotInTopic => "このマシンは、ある非公開のトピックのメンバーではありません",
        Cause::OtherSecret => {
            "メンバーは応答しますが、この非公開のトピックの別の秘密を使っています"
        }
        Cause::NoSecretYet => "非公開のトピックのメンバーですが、その秘密がまだ届いていません",
        Cause::NoLogYet => "相手は応答しますが、非公開のトピックの記録がまだ届いていません",
        Cause::NoMemberOnline => "ある非公開のトピックのメンバーから、まだ応答がありません",
        Cause::OtherVersion => "ある参加者の kukuri は、別のバージョンのプロトコルを使っています",
        Cause::PeerElsewhere => "相手は応答しますが、このトピックに参加していません",
        Cause::RelayDown => "どのリレーにも届きません。リレーがないとつながらない参加者もいます",
        Cause::NoWayThrough => {
            "参加者は見つかりましたが、パケットが届きません。双方が NAT やファイアウォールの内側にいて、助けるリレーもありません"
        }
        Cause::NameOrClock => {
            "このネットワークのほかのマシンで kukuri が動いていますが、どれもこのトピックにいません"
        }
        Cause::AllOff => "参加者を探す方法がすべて無効です",
        Cause::ClockOff => "このマシンの時計がずれていて、投稿の順序が乱れます",
        Cause::TimeLimit => "DHT が制限時間内に応答しません",
        Cause::PkarrRelayDown => {
            "どの Pkarr リレーも応答しません。それが必要な参加者は、このノードのアドレスを見つけられません"
        }
        Cause::Multicast => "同じ LAN の参加者をマルチキャストで見つけられません",
        Cause::ClocksDiffer => "このマシンの時計と参加者の時計が合っていません",
        Cause::ClockOfMember => "ある参加者の時計がずれています。このマシンの時計は合っています",
        Cause::NobodyElse => "すべて正常ですが、今このトピックにはほかに誰もいません",
    }
}

/// What to do about it.
pub fn remedy(cause: Cause) -> &'static str {
    match cause {
        Cause::DiskFull => "ディスクに空きを作ってください。kukuri は自動で続けます",
        Cause::ReadOnly => {
            "プロファイルのフォルダーとファイルをこのユーザーが書き込めるようにしてください"
        }
        Cause::DatabaseDamaged => {
            "kukuri.db をバックアップから戻すか、別の場所に移してください。参加者が持っている投稿は送り直されます"
        }
        Cause::OldProgram => "新しいバージョンの kukuri を使ってください",
        Cause::Database => {
            "kukuri.db をバックアップから戻すか、別の場所に移してください。参加者が持っている投稿は送り直されます"
        }
        Cause::KeyringLocked => {
            "デスクトップにログインするか、キーリングのプログラムでロックを解除して、もう一度試してください"
        }
        Cause::KeyringSlow => {
            "入力を待っているキーリングのウィンドウがないか探すか、キーリングを再起動してください"
        }
        Cause::NoKeyring => {
            "このデスクトップのキーリングを起動するか、新しいプロファイルの鍵をファイルに保管してください"
        }
        Cause::Keys => "このプロファイルの鍵の保存先を確認してください: kukuri status",
        Cause::ProfileInUse => {
            "そのプログラムを終えるか、--profile NAME で別のプロファイルを使ってください"
        }
        Cause::NodeVersion => {
            "両方に同じバージョンの kukuri を使うか、先に動いている方を止めてください"
        }
        Cause::Node => "そのプロセスを止めて、起動し直してください: kukuri up",
        Cause::NodeKilled => {
            "起動し直してください: kukuri up。繰り返すときは、サービスの制限を緩めてください"
        }
        Cause::PortTaken => {
            "そのプログラムを終えるか、network.bind か metrics.addr で別のポートを選んでください"
        }
        Cause::WrongInterface => {
            "network.bind を外してすべてのインターフェースで待ち受けるか、正しいもののアドレスを設定してください"
        }
        Cause::ClockAhead | Cause::ClockBehind | Cause::ClockOff => {
            "時計を合わせてください。ネットワーク時刻を有効にするのが確実です"
        }
        Cause::FalseNames => {
            "ブラウザーでネットワークにログインするか、別のネームサーバーを使ってください"
        }
        Cause::NoInternet => {
            "ネットワークを確認してください。プロキシがあれば HTTPS_PROXY を設定します。インターネットのない LAN では network.mode を lan にします"
        }
        Cause::UdpBlocked => {
            "外向きの UDP を許可してください。または HTTPS で届くリレーを使い（network.mode は internet、network.relays）、チケットか network.peers で参加してください"
        }
        Cause::Proxy => {
            "HTTPS_PROXY のアドレスとパスワード、プロキシがリレーへの接続を許可しているかを確かめてください。プロキシが不要なリレーは NO_PROXY に書きます"
        }
        Cause::RelayCertificate => {
            "プライベート CA が発行した証明書なら、その CA の証明書を network.ca_file に設定してください。そうでなければ、リレーの名前とこのマシンの時計を確かめてください"
        }
        Cause::RelayOnly => {
            "チケットと、以前につながった参加者は使えます。新しい公開トピックでは、参加者のマシンで /status が示す相手を network.peers に設定するか、外向きの UDP を許可してください"
        }
        Cause::Dht => {
            "discovery.dht.bootstrap に応答するノードを設定するか、network.peers に相手を書いてください"
        }
        Cause::Removed => "管理者に招待券を頼み、それで参加してください: kukuri topic accept",
        Cause::InviteEnded => {
            "管理者に新しい招待券を頼み、それで参加してください: kukuri topic accept"
        }
        Cause::InviteWithdrawn => {
            "管理者に新しい招待券を頼み、それで参加してください: kukuri topic accept"
        }
        Cause::InviteUsed => "招待した人にそのことを伝え、新しい招待券を頼んでください",
        Cause::NotInTopic => "管理者に招待券を頼み、それで参加してください: kukuri topic accept",
        Cause::OtherSecret => {
            "メンバーが新しい秘密を送るまで kukuri を動かしておくか、管理者に招待券を頼んでください"
        }
        Cause::NoSecretYet => {
            "秘密を持つメンバーがオンラインになるまで、kukuri を動かしておいてください"
        }
        Cause::NoLogYet => {
            "kukuri を動かしておいてください。変わらなければ、相手は退出したか招待を知らないので、新しい招待券を頼んでください"
        }
        Cause::NoMemberOnline => {
            "メンバーにノードの起動を頼んでください。あなたのノードは動いている間、頼み続けます"
        }
        Cause::OtherVersion => "双方で最新の kukuri を使ってください",
        Cause::PeerElsewhere => "相手の側でも、一字一句同じ名前でこのトピックに参加してください",
        Cause::RelayDown => {
            "network.relays のリレーが動いているか確かめるか、設定を外して公開のリレーを使ってください"
        }
        Cause::NoWayThrough => {
            "リレーを使うか（network.mode = \"internet\"）、どちらかの側で `kukuri status` が示す UDP ポートを開けてください"
        }
        Cause::NameOrClock => "トピックの名前を一字ずつ比べ、次に時計を比べてください",
        Cause::AllOff => {
            "discovery.mdns.enabled などを有効にするか、network.peers に相手を書いてください"
        }
        Cause::TimeLimit => {
            "discovery.dht.timeout_ms を大きくするか、ネットワークが遅い原因やパケットが失われる原因を調べてください"
        }
        Cause::PkarrRelayDown => {
            "network.pkarr_relays のリレーが動いているか、そのアドレスが正しいか確かめてください"
        }
        Cause::Multicast => {
            "ネットワークに接続するか、マルチキャストを許可してください（来客用のネットワークでは禁止されていることがよくあります）"
        }
        Cause::ClocksDiffer => {
            "どちらがずれているか確かめて合わせてください。ネットワーク時刻を有効にするのが確実です"
        }
        Cause::ClockOfMember => {
            "その人に、時計を合わせるよう頼んでください。ネットワーク時刻を有効にするのが確実です"
        }
        Cause::NobodyElse => {
            "トピックの名前をほかの人に伝えてください。非公開のトピックには招待が必要です。kukuri を動かしておけば、来た人と自動でつながります"
        }
    }
}

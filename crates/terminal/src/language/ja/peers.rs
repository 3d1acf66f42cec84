//! `kukuri peers` and `explain`, and the lines about members that come and go.

use super::Pairs;

pub const HELP: Pairs = &[
    ("List the connected members", "接続中の参加者を表示する"),
    (
        "Show how kukuri looked for members of a topic, and what it found",
        "参加者をどう見つけたか、何を試して何がうまくいかなかったか",
    ),
    (
        "Meet a member, exchange posts, values and files, and end",
        "参加者に会い、投稿、値、ファイルを交換して終了する",
    ),
    (
        "Meet a member of the topic, and exchange posts, values and files",
        "トピックの参加者に会い、投稿、値、ファイルを交換する",
    ),
    (
        "Seconds to look for members and to exchange, at most",
        "参加者を探して交換するのにかける最長の秒数",
    ),
    (
        "Use it where no node keeps running, for example from cron. The exit code is 0 if kukuri met a member\n\
         in at least one of the topics, and 5 if it met none.",
        "cron など、ノードを動かし続けない場所で使う。どれか一つのトピックで参加者に会えたら終了コードは 0、\n\
         誰にも会えなければ 5 になる。",
    ),
];

pub const SAID: Pairs = &[
    ("{claim}; {effect}", "{claim}。{effect}"),
    (
        "{claim}; {effect}; see which of the clocks is wrong",
        "{claim}。{effect}。どの時計がずれているか確かめてください",
    ),
    (
        "the clock of 1 member is {time} behind yours",
        "参加者 1 人の時計が、あなたの時計より {time}遅れています",
    ),
    (
        "the clock of 1 member is {time} ahead of yours",
        "参加者 1 人の時計が、あなたの時計より {time}進んでいます",
    ),
    (
        "the clocks of {n} members are {time} behind yours",
        "参加者 {n} 人の時計が、あなたの時計より {time}遅れています",
    ),
    (
        "the clocks of {n} members are {time} ahead of yours",
        "参加者 {n} 人の時計が、あなたの時計より {time}進んでいます",
    ),
    (
        "1 member says that your clock is {time} ahead",
        "1 人の参加者によると、あなたの時計は {time}進んでいます",
    ),
    (
        "1 member says that your clock is {time} behind",
        "1 人の参加者によると、あなたの時計は {time}遅れています",
    ),
    (
        "{n} members say that your clock is {time} ahead",
        "{n} 人の参加者によると、あなたの時計は {time}進んでいます",
    ),
    (
        "{n} members say that your clock is {time} behind",
        "{n} 人の参加者によると、あなたの時計は {time}遅れています",
    ),
    (
        "it does not take your posts",
        "その人はあなたの投稿を受け取りません",
    ),
    (
        "they do not take your posts",
        "あなたの投稿は受け取られません",
    ),
    (
        "its posts come here that much later",
        "その人の投稿は、ここにはその分だけ遅れて届きます",
    ),
    (
        "their posts come here that much later",
        "その人たちの投稿は、ここにはその分だけ遅れて届きます",
    ),
    (
        "posts stand in a wrong order",
        "投稿の順番が入れ替わることがあります",
    ),
    (
        "the system does not know whether its clock is right: it follows no time server",
        "システムの時計は時刻サーバーに合わせていないため、正しいかどうか分かりません",
    ),
    (
        "looking for members   {asked}",
        "参加者を探しています   {asked}",
    ),
    (
        "kukuri cannot find anybody: every way of looking for members is switched off",
        "参加者を見つけられません。探す方法がすべて無効になっています",
    ),
    (
        "nobody here yet   {asked}\n\
         kukuri keeps looking; it stores your posts, and sends them when somebody comes",
        "まだ誰もいません   {asked}\n\
         引き続き探します。投稿は保存し、誰かが来たときに送ります",
    ),
    ("ticket", "チケット"),
    ("known peers", "以前の相手"),
    ("configured peers", "設定した相手"),
    ("bootstrap", "ブートストラップ"),
    ("by ticket", "チケット"),
    ("known from before", "以前の相手"),
    ("by LAN", "LAN"),
    ("by DHT", "DHT"),
    ("configured", "設定した相手"),
    ("by bootstrap", "ブートストラップ"),
    ("told by a member", "参加者の紹介"),
    ("it found us", "相手から"),
    (
        "{peer} found us after {took}",
        "{took}後に {peer} がこちらを発見",
    ),
    (
        "found {peer} after {took}, told by a member",
        "{took}後に {peer} を発見（参加者の紹介）",
    ),
    (
        "found {peer} in {took}, known from before",
        "{took}で {peer} を発見（以前の相手）",
    ),
    (
        "found {peer} in {took}, a configured peer",
        "{took}で {peer} を発見（設定した相手）",
    ),
    (
        "found {peer} {by} in {took}",
        "{took}で {peer} を発見（{by}）",
    ),
    (", direct connection", "、直接接続"),
    (", through a relay", "、リレー経由"),
    (", direct connection on the LAN", "、LAN で直接接続"),
    (", {rtt}", "、{rtt}"),
    (
        "{peer} left, nobody else is here now; kukuri keeps looking",
        "{peer} が退出しました。今は誰もいません。引き続き探します",
    ),
    ("{peer} left", "{peer} が退出しました"),
    ("{name} is here", "{name} さんがいます"),
    ("a member", "参加者"),
    ("another node of yours", "自分の別のノード"),
    ("{peer} is {name}", "{peer} は {name} さんです"),
    ("fetched {posts} from {peer}", "{peer} から{posts}を取得"),
    (
        "fetching missed posts from {peer}  [{bar}] {fetched}/{of}",
        "{peer} から未取得の投稿を取得中  [{bar}] {fetched}/{of}",
    ),
    ("no member is connected", "接続している参加者はいません"),
    ("peer", "相手"),
    ("path", "経路"),
    ("rtt", "往復時間"),
    ("found by", "見つけた方法"),
    ("since", "接続時間"),
    ("source", "方法"),
    ("result", "結果"),
    ("at", "時点"),
    ("took", "所要"),
    (
        "#{topic}: in step with a member",
        "#{topic}: 参加者と同じ内容になりました",
    ),
    (
        "#{topic}: met a member, but the exchange is not complete",
        "#{topic}: 参加者に会えましたが、交換は終わっていません",
    ),
    (
        "#{topic}: no member answered",
        "#{topic}: 応答する参加者がいません",
    ),
];

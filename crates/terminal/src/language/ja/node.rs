//! `kukuri up`, `status`, `top`, `doctor` and `config`.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Run a node in the foreground; the other commands use it",
        "ノードを動かし続ける。ほかのコマンドがこれを使う",
    ),
    (
        "The node connects to the members of all your topics. It prints a line when a member comes or goes,\n\
         when the state of a topic changes, and when it has fetched missed posts. Ctrl-C stops it.",
        "ノードは、参加しているすべてのトピックの参加者とつながる。参加者の出入り、トピックの状態の変化、\n\
         取得した投稿を一行ずつ表示する。Ctrl-C で止まる。",
    ),
    (
        "Tell a monitoring system what the node does, over HTTP at this ip:port",
        "ノードの動作を、この ip:port の HTTP で監視システムに伝える",
    ),
    (
        "UDP port to listen on, on all interfaces",
        "待ち受ける UDP ポート。すべてのインターフェースで使う",
    ),
    (
        "Show the state of the node and its topics",
        "ノードとトピックの状態を表示する",
    ),
    (
        "Watch what the running node does: topics, members, delivery, DHT, traffic, what waits",
        "動作中のノードを見る: トピック、参加者、配送、DHT、通信量、待っているもの",
    ),
    (
        "Print the figures once; so it is also in a pipe and with --json",
        "数値を一度だけ表示する。パイプと --json でも同じ",
    ),
    (
        "Keys: q ends, s changes the order of the topics, r reverses it, the arrows move in a long list.",
        "キー: q で終了、s でトピックの並べ方を変更、r で逆順、矢印で長い一覧を移動。",
    ),
    (
        "Check what a node needs, and say what is wrong and what to do",
        "ノードに必要なものを調べ、問題と対処を示す",
    ),
    (
        "Also write a report to this new file, which is safe to post in public",
        "公開しても安全な報告を、この新しいファイルにも書く",
    ),
    (
        "Replace the file if there is one",
        "ファイルがあれば置き換える",
    ),
    (
        "It changes nothing and asks for no passphrase. The exit code is 1 if something does not work.",
        "何も変更せず、パスフレーズも尋ねない。動かないものがあれば終了コードは 1 になる。",
    ),
    (
        "Show the configuration and the path of its file",
        "設定の内容と、設定ファイルの場所を表示する",
    ),
    (
        "Show every key with its value and the place that sets it",
        "すべてのキーの値と、設定元を表示する",
    ),
    (
        "Show every key with its meaning and default, in the form of a config.toml",
        "すべてのキーの意味と既定値を config.toml の形で表示する",
    ),
    (
        "Show the path of the configuration file, even if there is none yet",
        "設定ファイルの場所を表示する。ファイルがまだなくてもよい",
    ),
];

pub const SAID: Pairs = &[
    (
        "#{topic}: {state}, {members} connected, {posts}",
        "#{topic}: {state}、{members}と接続、{posts}",
    ),
    (
        "you are {npub}, keys in {store}, up {time}",
        "あなたは {npub}、鍵の場所: {store}、稼働 {time}",
    ),
    (
        "since the start: {stored} stored, {known} known already, {forged} forged, {refused} refused, {malformed} malformed, {foreign} of other programs",
        "起動から: 保存 {stored}、既知 {known}、偽造 {forged}、拒否 {refused}、不正な形式 {malformed}、ほかのプログラム {foreign}",
    ),
    (
        "profile {profile}: the node runs in process {pid}, up {time}",
        "プロファイル {profile}: ノードはプロセス {pid} で動作中、稼働 {time}",
    ),
    (
        "profile {profile}: no node is running",
        "プロファイル {profile}: ノードは動いていません",
    ),
    (
        "you are {npub}, keys in {store}",
        "あなたは {npub}、鍵の場所: {store}",
    ),
    (
        "this node is {peer}, no address is known yet",
        "このノードは {peer}、アドレスはまだわかりません",
    ),
    (
        "others can set this node as a peer: {own}",
        "ほかのノードに相手として設定できる値: {own}",
    ),
    ("listening on {listen}", "待ち受け: {listen}"),
    ("no node has answered yet", "まだ応答なし"),
    (
        "{nodes}, {sent} sent, {received} received",
        "{nodes}、送信 {sent}、受信 {received}",
    ),
    ("on", "オン"),
    ("off", "オフ"),
    (
        "you have joined no topic; join one from another terminal: kukuri topic join lobby",
        "参加しているトピックはまだありません。別の端末から参加するには: kukuri topic join lobby",
    ),
    (
        "profile {profile}, you are {npub}",
        "プロファイル {profile}、あなたは {npub}",
    ),
    ("Ctrl-C stops the node", "Ctrl-C でノードを止めます"),
    ("key", "キー"),
    ("value", "値"),
    ("set by", "設定元"),
    ("default", "既定値"),
    (
        "\nkukuri wrote a report to {path}\n\
         It has the version, the system, the settings, these checks, how members were looked for, and\n\
         the end of the log. Names, ids, addresses and paths have stand-ins such as topic-1.\n\
         Read it before you post it.",
        "\n{path} に報告を書きました\n\
         バージョン、システム、設定、この検査、参加者の探し方、ログの終わりが入っています。\n\
         名前、ID、アドレス、パスは topic-1 のような仮の名前に置き換えてあります。\n\
         公開する前に読んでください。",
    ),
    ("profile {profile}", "プロファイル {profile}"),
    ("up {time}", "稼働 {time}"),
    ("{n} peer", "接続 {n}"),
    ("memory {size}", "メモリー {size}"),
    ("processor {n} %", "プロセッサー {n} %"),
    ("DHT off", "DHT オフ"),
    ("DHT does not answer", "DHT 応答なし"),
    ("DHT {n} nodes", "DHT {n} ノード"),
    ("relay connected", "リレー接続中"),
    ("no relay", "リレーなし"),
    (
        "in {received}/s, out {sent}/s",
        "受信 {received}/s、送信 {sent}/s",
    ),
    (
        "delivery {median}, slow {slowest}",
        "配送 {median}、遅いもの {slowest}",
    ),
    ("waiting: {n}", "待ち {n} 件"),
    ("name", "名前"),
    ("new/min", "新着/分"),
    ("delivery", "配送"),
    ("waiting", "待ち"),
    ("size", "大きさ"),
    ("same", "同じ"),
    ("cannot store", "保存不可"),
    (
        "q end · s order: {order} · r reverse",
        "q 終了 · s 並べ方: {order} · r 逆順",
    ),
    (
        " · ↑↓ topics {first}-{last} of {all}",
        " · ↑↓ トピック {first}-{last} / {all}",
    ),
    (
        "nobody is found in this topic; kukuri looks at the network of this machine",
        "このトピックでは誰も見つかりません。このマシンのネットワークを調べます",
    ),
    (
        "no node is running; kukuri started one, which looks for members for up to {n} s",
        "ノードが動いていないので起動しました。最長 {n} 秒、参加者を探します",
    ),
    ("stopping", "停止しています"),
    (
        "metrics at http://{addr}/metrics",
        "メトリクス: http://{addr}/metrics",
    ),
    ("all topics", "すべてのトピック"),
    ("you joined the topic", "トピックに参加しました"),
    ("you left the topic", "トピックから退出しました"),
    (
        "some events were not shown, the output was too slow",
        "出力が追いつかず、一部の出来事を表示していません",
    ),
    ("ok", "正常"),
    ("warn", "注意"),
    ("fails", "異常"),
    ("cause  {cause}", "原因   {cause}"),
    ("do     {remedy}", "対処   {remedy}"),
    ("nothing is wrong", "問題はありません"),
];

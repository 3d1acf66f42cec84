//! The program as a whole: the parser's own words, global options, errors, times and numbers.

use super::Pairs;

pub const HELP: Pairs = &[
    ("Print help", "ヘルプを表示する"),
    (
        "Print help (see more with '--help')",
        "ヘルプを表示する（詳しくは '--help'）",
    ),
    (
        "Print help (see a summary with '-h')",
        "ヘルプを表示する（短いものは '-h'）",
    ),
    ("Print version", "バージョンを表示する"),
    (
        "Print this message or the help of the given subcommand(s)",
        "この説明、または指定したコマンドのヘルプを表示する",
    ),
    ("Usage:", "使い方:"),
    ("Commands:", "コマンド:"),
    ("Arguments:", "引数:"),
    ("Options:", "オプション:"),
    ("Possible values:", "指定できる値:"),
    ("[possible values: ", "[指定できる値: "),
    ("[default: ", "[既定値: "),
    ("[env: ", "[環境変数: "),
    ("For more information, try ", "詳しい使い方: "),
    ("Examples:\n", "例:\n"),
    (
        "Talk in topics without a server: members find each other by the topic's name",
        "サーバーなしでトピックごとに語り合う。参加者はトピックの名前で互いを見つける",
    ),
    (
        "Examples:\n\
         \x20 kukuri demo                          # three nodes on this machine find each other and talk\n\
         \x20 kukuri join lobby                    # chat in the topic #lobby\n\
         \x20 echo hello | kukuri join lobby       # post a line and end\n\
         \x20 kukuri --profile work join team      # as another person, with another database\n\
         \x20 kukuri --set network.mode=lan join lobby",
        "例:\n\
         \x20 kukuri demo                          # このマシンの三つのノードが互いを見つけて話す\n\
         \x20 kukuri join lobby                    # トピック #lobby でチャットする\n\
         \x20 echo hello | kukuri join lobby       # 一行を投稿して終わる\n\
         \x20 kukuri --profile work join team      # 別の人として、別のデータベースで参加する\n\
         \x20 kukuri --set network.mode=lan join lobby",
    ),
    (
        "Exit codes: 0 done, 1 unexpected, 2 usage, 3 configuration, 4 profile in use, 5 network,\n\
         6 keyring, 7 database or disk, 8 not found, 9 refused, 130 interrupted.",
        "終了コード: 0 成功、1 予期しないエラー、2 使い方、3 設定、4 プロファイルが使用中、5 ネットワーク、\n\
         6 キーリング、7 データベースかディスク、8 見つからない、9 拒否、130 中断。",
    ),
    (
        "Folder that holds everything of the profile, configuration included",
        "設定も含め、プロファイルのすべてを置くフォルダー",
    ),
    (
        "Profile: its own identity, database and port",
        "プロファイル。本人を表す鍵、データベース、ポートを別に持つ",
    ),
    (
        "Show the log on standard error: error, warn, info, debug, trace, or a filter",
        "ログを標準エラーに表示する。error、warn、info、debug、trace、またはフィルター",
    ),
    (
        "Without it the log goes to the file logs/kukuri.log of the profile, at the level of KUKURI_LOG, else RUST_LOG, else info.",
        "指定しなければ、ログはプロファイルの logs/kukuri.log に書かれる。詳しさは KUKURI_LOG、RUST_LOG、info の順に決まる。",
    ),
    (
        "Print one JSON document instead of words; errors too, on standard error",
        "言葉の代わりに JSON を一つ出力する。エラーも標準エラーに JSON で出す",
    ),
    (
        "Set a configuration key for this run; it overrides the file and the environment",
        "今回だけ設定を変える。ファイルや環境変数より優先する",
    ),
    ("Print the completions of a shell", "シェルの補完を出力する"),
    ("Which shell", "シェルの種類"),
    (
        "Write the manual pages into a folder, one for each command",
        "コマンドごとのマニュアルページをフォルダーに書き出す",
    ),
    (
        "The folder; kukuri makes it if there is none",
        "書き出すフォルダー。なければ作る",
    ),
];

pub const SAID: Pairs = &[
    ("{n} s", "{n} 秒"),
    ("{n} min", "{n} 分"),
    ("{n} h", "{n} 時間"),
    ("{n} days", "{n} 日"),
    ("{n} ms", "{n} ミリ秒"),
    ("< 1 ms", "1 ミリ秒未満"),
    ("{time} ago", "{time}前"),
    ("never", "なし"),
    ("{n} file", "ファイル {n} 件"),
    ("{n} post", "投稿 {n} 件"),
    ("{n} missed post", "未取得の投稿 {n} 件"),
    ("{n} member", "参加者 {n} 人"),
    ("{n} node", "{n} ノード"),
    ("{n} topic", "トピック {n} 個"),
    ("error: {message}", "エラー: {message}"),
    ("warning: {message}", "警告: {message}"),
    ("do: {hint}", "対処: {hint}"),
    (
        "waiting for {holder}, which uses this profile for a moment",
        "このプロファイルを使っている {holder} が終わるのを待っています",
    ),
];

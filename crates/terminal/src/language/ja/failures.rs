//! The hints of failures that only the terminal has. Problems and remedies are worded in the catalogue of
//! `application`.

/// What to do.
pub const FAILURES: &[(&str, &str)] = &[
    ("see kukuri --help", "kukuri --help をご覧ください"),
    (
        "name a file by its post and its number, such as 3fa2bb01/2",
        "3fa2bb01/2 のように、投稿と番号でファイルを指定してください",
    ),
    (
        "see the files of a topic: kukuri file list TOPIC",
        "トピックのファイルの一覧: kukuri file list TOPIC",
    ),
    (
        "name a folder, or one file by its number, such as 3fa2bb01/2",
        "フォルダーを指定するか、3fa2bb01/2 のように番号でファイルを一つ選んでください",
    ),
    (
        "the log says why; kukuri config path shows where it is",
        "原因はログにあります。ログの場所は kukuri config path で確認できます",
    ),
    (
        "join the topic again, or ask a member for the file",
        "トピックにもう一度参加するか、メンバーにファイルを送ってもらってください",
    ),
    (
        "make room on the disk, or raise storage.files_bytes_max; then try again",
        "ディスクに空きを作るか storage.files_bytes_max を大きくして、もう一度実行してください",
    ),
    (
        "try again on another network, or when another member who has the file is online",
        "別のネットワークから、またはファイルを持っている別の参加者がオンラインのときに、もう一度実行してください",
    ),
    (
        "try again when a member who has the file is online",
        "ファイルを持っている参加者がオンラインのときに、もう一度実行してください",
    ),
    (
        "print its value: kukuri kv get TOPIC KEY",
        "値を表示するには: kukuri kv get TOPIC KEY",
    ),
    (
        "name a file with -o FILE, or send the output to a file or a program",
        "-o FILE でファイルを指定するか、出力をファイルやプログラムに渡してください",
    ),
    (
        "add --yes to forget it all the same",
        "ほかに誰も持っていないファイルです。それでも破棄するには --yes を付けてください",
    ),
    (
        "give the digits that `kukuri file forgotten` shows",
        "`kukuri file forgotten` に出る桁を指定してください",
    ),
    (
        "name another file with -o FILE, or replace it with -o FILE --overwrite",
        "-o FILE で別のファイルを指定するか、-o FILE --overwrite で上書きしてください",
    ),
    (
        "repeat the flag, and put a text before it: kukuri post TOPIC TEXT --attach FILE --attach FILE",
        "ファイルごとに --attach を付け、本文はその前に書いてください: kukuri post TOPIC TEXT --attach FILE --attach FILE",
    ),
    (
        "write the options after their file: --attach FILE --alt TEXT --original",
        "オプションはファイルの後に書いてください: --attach FILE --alt TEXT --original",
    ),
    (
        "kukuri cannot take the place out of this file; add --with-location to send the place too",
        "このファイルの撮影場所は kukuri では取り除けません。撮影場所ごと送るなら --with-location を付けてください",
    ),
    (
        "leave out --original, or add --with-location to send the place too",
        "--original なしで送るか、撮影場所ごと送るなら --with-location を付けてください",
    ),
    (
        "give --files DIR to both kv export and kv import",
        "kv export と kv import の両方に --files DIR を付けてください",
    ),
    (
        "add --yes to remove the device",
        "端末を外すには --yes を付けてください",
    ),
    (
        "add --yes to erase the profile",
        "プロファイルを消去するには --yes を付けてください",
    ),
    (
        "give the digits that `kukuri device list` shows",
        "`kukuri device list` に出る桁を指定してください",
    ),
    (
        "add --yes if you trust the ticket",
        "招待券を信頼できるなら、--yes を付けてください",
    ),
    (
        "add --yes to remove them",
        "外すには --yes を付けてください",
    ),
    (
        "give at least the first 8 digits that are shown",
        "表示された ID の最初の 8 桁以上を指定してください",
    ),
    (
        "give its name, or at least the first 8 digits that are shown",
        "名前か、表示された ID の最初の 8 桁以上を指定してください",
    ),
    (
        "add --yes to erase it",
        "消去するには --yes を付けてください",
    ),
    (
        "leave it first: kukuri topic leave TOPIC",
        "先に抜けてください: kukuri topic leave トピック",
    ),
    (
        "try again when a member is online, or see why none is found: kukuri explain TOPIC",
        "メンバーがオンラインのときにやり直すか、見つからない理由を調べてください: kukuri explain トピック",
    ),
    ("give more digits", "もっと多くの桁を指定してください"),
    (
        "give the first digits of the key",
        "鍵の最初の数桁を指定してください",
    ),
    (
        "add --private for one that only invited people join; a public one needs only its name",
        "招待した人だけのトピックなら --private を付けてください。公開トピックは名前だけで参加できます",
    ),
    (
        "keep your node running, it goes on asking: kukuri up",
        "ノードを動かし続けてください。頼み続けます: kukuri up",
    ),
    (
        "name another file, or replace it with --overwrite",
        "別のファイルを指定するか、--overwrite で置き換えてください",
    ),
    (
        "use it with the other commands, or run another profile with --profile NAME",
        "ほかのコマンドからこのノードを使うか、--profile NAME で別のプロファイルを動かしてください",
    ),
    (
        "run it again with the release build on a machine that is otherwise idle",
        "ほかに何も動いていないマシンで、リリースビルドを使ってもう一度実行してください",
    ),
    (
        "a new profile gets its keys in the store that keyring.store names",
        "新しいプロファイルの鍵は、keyring.store の場所に作られます",
    ),
    (
        "make a copy first (kukuri identity export), then add --yes",
        "先に写しを作り（kukuri identity export）、それから --yes を付けてください",
    ),
    (
        "leave out --nsec to get a copy that is sealed with a passphrase, or add --yes",
        "パスフレーズで封じた写しにするなら --nsec を外し、このまま続けるなら --yes を付けてください",
    ),
    (
        "give it on standard input (cat FILE | kukuri identity import -), or type it when kukuri asks; if this was your key, others may know it now",
        "標準入力で渡すか（cat FILE | kukuri identity import -）、尋ねられたときに入力してください。これが本当の鍵なら、もうほかの人に知られているかもしれません",
    ),
    (
        "give it on standard input: cat FILE | kukuri identity import -",
        "標準入力で渡してください: cat FILE | kukuri identity import -",
    ),
    (
        "give the digits that `kukuri read` shows before a post, or a time such as 2026-11-21T09:00:00Z",
        "`kukuri read` で投稿の前に表示される桁か、2026-11-21T09:00:00Z のような時刻を指定してください",
    ),
    (
        "give a name that only one author has, the first eight digits of a key, or npub1...",
        "一人だけの名前、鍵の先頭 8 桁、または npub1... を指定してください",
    ),
    (
        "give the digits that stand before the post",
        "投稿の前にある文字を指定してください",
    ),
    (
        "see how to use each command: /help",
        "各コマンドの使い方は /help で見られます",
    ),
    (
        "check the name of the file",
        "ファイルの名前を確かめてください",
    ),
    (
        "each line is an object with 'key', and 'value' or 'value_base64'; \
         jq -c . FILE writes each object on a line",
        "一行は key と、value か value_base64 を持つオブジェクトです。\
         jq -c . FILE で一行に一つずつになります",
    ),
    (
        "choose one of your topics ('topics' lists them): use TOPIC",
        "参加しているトピック（topics で表示）から選んでください: use TOPIC",
    ),
    (
        "write the value after the key ('' is an empty one), or name a file: --file FILE",
        "値をキーの後に書くか（'' で空の値）、ファイルを指定してください: --file FILE",
    ),
    (
        "'help' lists the commands, 'help COMMAND' explains one",
        "help でコマンドの一覧、help COMMAND で使い方がわかります",
    ),
    (
        "if the text contains quotes, put it in quotes of the other kind",
        "本文に引用符があるときは、もう一方の引用符で囲んでください",
    ),
    (
        "put bytes into a file, and add it with --file",
        "バイト列はファイルに入れ、--file で指定してください",
    ),
    (
        "posts are text; convert the input to UTF-8",
        "投稿は文字です。入力を UTF-8 に変換してください",
    ),
    (
        "make room, or set TMPDIR to a folder that can be written",
        "空きを作るか、TMPDIR に書き込めるフォルダーを設定してください",
    ),
    (
        "to show the post without any: kukuri repost TOPIC ID",
        "言葉を添えずに紹介するには: kukuri repost TOPIC ID",
    ),
    (
        "give the digits that `kukuri read` shows before the post",
        "`kukuri read` で投稿の前に表示される桁を指定してください",
    ),
    (
        "name the reaction to remove: kukuri react TOPIC ID SIGN --undo",
        "取り消す反応を指定してください: kukuri react トピック ID 記号 --undo",
    ),
    (
        "give both: kukuri identity name NAME --about TEXT",
        "両方を指定してください: kukuri identity name 名前 --about 自己紹介",
    ),
];

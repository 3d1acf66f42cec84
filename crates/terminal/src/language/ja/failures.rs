//! Errors: what each code means, and what to do.
//!
//! The exact words of an error stay English below its meaning, so that they can be found in the
//! log, in the documentation and by others.

/// What an error of this code means.
pub const CODES: &[(&str, &str)] = &[
    ("usage", "コマンドの使い方が違います"),
    ("query", "この言葉では検索できません"),
    ("ambiguous", "複数のトピックか投稿に当てはまります"),
    ("config", "設定に誤りがあります"),
    ("in_use", "このプロファイルはほかのプロセスが使っています"),
    ("protocol", "動いているノードのバージョンが違います"),
    ("port_taken", "UDP ポートがほかで使われています"),
    ("network", "ネットワークが使えません"),
    ("no_node", "動いているノードがありません"),
    ("vault", "鍵を使えません"),
    ("no_keyring", "ここではキーリングが使えません"),
    ("vault_locked", "鍵の保管場所がロックされています"),
    ("vault_refused", "キーリングが要求を拒否しました"),
    ("vault_slow", "キーリングが応答しません"),
    ("vault_unreachable", "キーリングに接続できません"),
    ("vault_damaged", "鍵のファイルが壊れています"),
    ("not_a_key", "キーリングの項目が鍵ではありません"),
    ("missing_passphrase", "パスフレーズが必要です"),
    ("wrong_passphrase", "パスフレーズが違います"),
    ("keys_missing", "このプロファイルの鍵が見つかりません"),
    ("profile_damaged", "プロファイルのファイルが壊れています"),
    ("signing", "投稿に署名できません"),
    ("database", "データベースかディスクで問題が起きました"),
    ("disk_full", "ディスクに空きがありません"),
    ("read_only", "ファイルかフォルダーに書き込めません"),
    ("corrupt", "データベースが壊れています"),
    ("cut_short", "ファイルの終わりが欠けています"),
    (
        "newer_schema",
        "データベースは新しいバージョンで作られています",
    ),
    ("not_joined", "このトピックには参加していません"),
    ("not_yours", "ほかの人の投稿は削除できません"),
    ("profile", "名前か自己紹介に使えないところがあります"),
    ("no_event", "その投稿はここにありません"),
    ("no_entry", "そのキーには値がありません"),
    ("conflict", "キーの値が予想と違います"),
    ("not_found", "見つかりません"),
    ("no_identity", "このプロファイルにはまだ鍵がありません"),
    ("empty", "中身が空です"),
    ("too_long", "長すぎます"),
    ("lines_refused", "投稿できなかった行があります"),
    ("refused", "許可されていません"),
    ("ticket", "招待券を使えません"),
    ("not_private", "公開トピックではできません"),
    ("not_confirmed", "確認されませんでした"),
    ("profile_exists", "このプロファイルはもうあります"),
    ("store_occupied", "移す先に別の鍵があります"),
    ("busy", "ノードへの接続が多すぎます"),
    ("closed", "ノードが止まりました"),
    ("request", "ノードへの要求が正しくありません"),
    ("interrupted", "中断されました"),
    ("output_gone", "出力を読む相手がいません"),
    ("unexpected", "予期しない問題が起きました"),
];

/// What to do.
pub const FAILURES: &[(&str, &str)] = &[
    ("see kukuri --help", "kukuri --help をご覧ください"),
    (
        "add --yes to shut it out",
        "締め出すには --yes を付けてください",
    ),
    (
        "run the command on the device that added this one",
        "この端末を追加した端末で実行してください",
    ),
    (
        "make another one: kukuri device add",
        "新しい券を作る: kukuri device add",
    ),
    (
        "make a new ticket on your other device: kukuri device add",
        "もう一方の端末で新しい券を作ってください: kukuri device add",
    ),
    (
        "use a new profile: kukuri --profile NAME device accept",
        "新しいプロファイルを使ってください: kukuri --profile NAME device accept",
    ),
    (
        "run `kukuri device accept` alone and paste it, or give the name of a file",
        "`kukuri device accept` だけを実行して貼り付けるか、ファイルの名前を指定してください",
    ),
    ("connect it to a network", "ネットワークにつないでください"),
    ("choose another name", "別の名前を選んでください"),
    (
        "run the command on another device of yours",
        "別の自分の端末で実行してください",
    ),
    (
        "see your devices: kukuri device list",
        "自分の端末を見る: kukuri device list",
    ),
    (
        "copy your key alone: kukuri identity export",
        "鍵だけを写してください: kukuri identity export",
    ),
    (
        "name a file on another disk",
        "別のディスクのファイルを指定してください",
    ),
    (
        "name a new file, or add --yes to replace this one",
        "新しいファイルの名前を指定するか、--yes を付けて置き換えてください",
    ),
    (
        "make room on this disk, or name a file on another one",
        "このディスクに空きを作るか、別のディスクのファイルを指定してください",
    ),
    (
        "name a file in a folder that you can write to",
        "書き込めるフォルダーのファイルを指定してください",
    ),
    (
        "make room on the disk of the profile: a backup needs as much as the database for a moment",
        "プロファイルのあるディスクに空きを作ってください。バックアップには一時的にデータベースと同じ大きさが要ります",
    ),
    (
        "name a file that `kukuri backup` made",
        "`kukuri backup` が作ったファイルを指定してください",
    ),
    (
        "use another copy of the backup, or an older one",
        "バックアップの別の写しか、前のものを使ってください",
    ),
    (
        "copy the whole file again, or use an older backup",
        "ファイル全体をもう一度写すか、前のバックアップを使ってください",
    ),
    (
        "restore into a new profile: kukuri --profile NAME restore FILE",
        "新しいプロファイルに復元してください: kukuri --profile 名前 restore ファイル",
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
        "ask an admin for a ticket",
        "管理者に招待券を頼んでください",
    ),
    ("ask for another ticket", "別の招待券を頼んでください"),
    (
        "copy the whole ticket, or ask for another one",
        "招待券を全部写すか、別の招待券を頼んでください",
    ),
    (
        "give at least the first 8 digits that are shown",
        "表示された ID の最初の 8 桁以上を指定してください",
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
        "make a private one: kukuri topic create NAME --private",
        "非公開のトピックを作る: kukuri topic create 名前 --private",
    ),
    (
        "to join the topic, run this and paste the ticket: kukuri topic accept",
        "トピックに参加するには、次を実行して招待券を貼り付けてください: kukuri topic accept",
    ),
    (
        "on the new device, run this and paste the ticket: kukuri device accept",
        "新しい端末で次を実行して、招待券を貼り付けてください: kukuri device accept",
    ),
    (
        "to use the owner key, run: kukuri topic owner NAME --from FILE",
        "所有者の鍵を使う: kukuri topic owner 名前 --from ファイル",
    ),
    (
        "copy only the one that you want to use",
        "使いたいものを一つだけコピーしてください",
    ),
    (
        "look for the file that has the owner key",
        "所有者の鍵のあるファイルを探してください",
    ),
    (
        "name a file on a disk",
        "ディスク上のファイルを指定してください",
    ),
    ("name a new file", "新しいファイルの名前を指定してください"),
    (
        "run `kukuri topic accept` alone and paste it, or give the name of a file",
        "`kukuri topic accept` だけを実行して貼り付けるか、ファイルの名前を指定してください",
    ),
    (
        "name another file, or replace it with --overwrite",
        "別のファイルを指定するか、--overwrite で置き換えてください",
    ),
    (
        "name a file on a disk, or add --copy to keep the key on this device too",
        "ディスク上のファイルを指定するか、--copy を付けて鍵をこの端末にも残してください",
    ),
    (
        "name a file, or use a pipe",
        "ファイルを指定するか、パイプを使ってください",
    ),
    (
        "check the program that reads from the pipe",
        "パイプから読むプログラムを確かめてください",
    ),
    (
        "make room on the disk of the profile, then restore the same backup again",
        "プロファイルのディスクに空きを作ってから、同じバックアップをもう一度復元してください",
    ),
    (
        "the first line of {file} begins or ends with blanks, which count as part of the passphrase: remove them",
        "{file} の最初の行の先頭か末尾に空白があります。空白もパスフレーズの一部になるので、取り除いてください",
    ),
    (
        "see what is wrong: kukuri doctor",
        "原因を調べる: kukuri doctor",
    ),
    (
        "see what there is: kukuri topic log TOPIC",
        "あるものを見る: kukuri topic log トピック",
    ),
    (
        "see who is in: kukuri topic members TOPIC",
        "メンバーを見る: kukuri topic members トピック",
    ),
    (
        "see who may: kukuri topic members TOPIC",
        "誰ができるかを見る: kukuri topic members トピック",
    ),
    (
        "mute its author to see it no more: kukuri mute AUTHOR",
        "見たくないときは、書いた人をミュートしてください: kukuri mute AUTHOR",
    ),
    (
        "name the topic with 1 to 64 letters, for example: kukuri join lobby",
        "トピックの名前は 1 から 64 文字で指定してください。例: kukuri join lobby",
    ),
    (
        "use the same version of kukuri for both, or stop that one first",
        "両方に同じバージョンの kukuri を使うか、先に動いている方を止めてください",
    ),
    (
        "close that program, or use another profile with --profile NAME",
        "そのプログラムを終えるか、--profile NAME で別のプロファイルを使ってください",
    ),
    (
        "use it with the other commands, or run another profile with --profile NAME",
        "ほかのコマンドからこのノードを使うか、--profile NAME で別のプロファイルを動かしてください",
    ),
    (
        "make the profile's folder writable, and move away any other file at the socket's path",
        "プロファイルのフォルダーを書き込めるようにし、ソケットの場所に別のファイルがあれば移してください",
    ),
    (
        "see the ids: kukuri topic list --json",
        "ID の一覧: kukuri topic list --json",
    ),
    (
        "make the folder writable for this user, or name another with --home DIR",
        "フォルダーをこのユーザーが書き込めるようにするか、--home DIR で別のフォルダーを指定してください",
    ),
    (
        "make it writable for this user, or name another folder with --home DIR",
        "このユーザーが書き込めるようにするか、--home DIR で別のフォルダーを指定してください",
    ),
    (
        "make room on this disk; nothing was half written",
        "ディスクに空きを作ってください。書きかけのものは残っていません",
    ),
    (
        "make room on this disk, or name a folder on another with --home DIR",
        "ディスクに空きを作るか、--home DIR で別のディスクのフォルダーを指定してください",
    ),
    (
        "make the profile's folder and files writable for this user",
        "プロファイルのフォルダーとファイルをこのユーザーが書き込めるようにしてください",
    ),
    (
        "make the profile's folder and files readable and writable for this user",
        "プロファイルのフォルダーとファイルをこのユーザーが読み書きできるようにしてください",
    ),
    (
        "make the profile's folder readable and writable for this user",
        "プロファイルのフォルダーをこのユーザーが読み書きできるようにしてください",
    ),
    (
        "put a backup in its place, or move it away: members send back the posts that they hold",
        "バックアップから戻すか、別の場所に移してください。参加者が持っている投稿は送り直されます",
    ),
    (
        "use the newer version of kukuri",
        "新しいバージョンの kukuri を使ってください",
    ),
    (
        "run any command that writes, such as `kukuri up`: it brings the database up to date",
        "`kukuri up` など書き込みをするコマンドを実行してください。データベースが新しい形になります",
    ),
    (
        "close the program that uses it, or choose another port in network.bind (KUKURI_NETWORK__BIND=0.0.0.0:PORT)",
        "使っているプログラムを終えるか、network.bind（KUKURI_NETWORK__BIND=0.0.0.0:PORT）で別のポートを選んでください",
    ),
    (
        "put the passphrase into a file that only you can read, and set \
         KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file (or keyring.passphrase_file in config.toml)",
        "自分だけが読めるファイルにパスフレーズを書き、KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file \
         を設定してください（config.toml では keyring.passphrase_file）",
    ),
    (
        "put it into a file that only you can read, and name it with --passphrase-file FILE",
        "自分だけが読めるファイルに書き、--passphrase-file FILE で指定してください",
    ),
    (
        "try again, or check the file that keyring.passphrase_file names",
        "もう一度試すか、keyring.passphrase_file のファイルを確かめてください",
    ),
    (
        "check that the file in keyring.passphrase_file exists, and that only you can read it",
        "keyring.passphrase_file のファイルがあり、自分だけが読めることを確かめてください",
    ),
    (
        "check that the file of --passphrase-file exists, and that only you can read it",
        "--passphrase-file のファイルがあり、自分だけが読めることを確かめてください",
    ),
    (
        "use the same version of kukuri for both",
        "両方に同じバージョンの kukuri を使ってください",
    ),
    (
        "put a backup of the file 'vault' in its place",
        "ファイル 'vault' をバックアップから戻してください",
    ),
    (
        "put a backup of the file in its place",
        "ファイルをバックアップから戻してください",
    ),
    (
        "put the profile's 'vault' file back beside its database, or use another profile with --profile NAME",
        "プロファイルの 'vault' ファイルをデータベースの隣に戻すか、--profile NAME で別のプロファイルを使ってください",
    ),
    (
        "log in to the desktop whose keyring has these keys, as the same user, or use another profile with --profile NAME",
        "鍵のあるキーリングのユーザーとデスクトップでログインするか、--profile NAME で別のプロファイルを使ってください",
    ),
    (
        "start the keyring of this desktop session (the Secret Service on the bus that \
         DBUS_SESSION_BUS_ADDRESS names) and try again",
        "このデスクトップのキーリング（DBUS_SESSION_BUS_ADDRESS のバスにある Secret Service）を起動して、もう一度試してください",
    ),
    (
        "unlock it, by logging in to the desktop or in its own program, and try again",
        "デスクトップにログインするか、キーリングのプログラムでロックを解除して、もう一度試してください",
    ),
    (
        "look into the keyring's own program (for example Passwords and Keys), and try again",
        "キーリングのプログラム（「パスワードと鍵」など）を確かめて、もう一度試してください",
    ),
    (
        "look for a window of the keyring that waits for you, or restart the keyring, and try again",
        "入力を待っているキーリングのウィンドウがないか探すか、キーリングを再起動して、もう一度試してください",
    ),
    (
        "open the keyring's own program, look at the entry of the service 'kukuri', \
         and put back the right one or remove it",
        "キーリングのプログラムでサービス 'kukuri' の項目を開き、正しいものに戻すか削除してください",
    ),
    (
        "search for one or more words, for example: kukuri search 東京",
        "一つ以上の言葉で検索してください。例: kukuri search 東京",
    ),
    (
        "run it again with the release build on a machine that is otherwise idle",
        "ほかに何も動いていないマシンで、リリースビルドを使ってもう一度実行してください",
    ),
    ("try again", "もう一度試してください"),
    (
        "to keep them in a file sealed with a passphrase, {settings}",
        "パスフレーズで封じたファイルに保管するには、{settings}",
    ),
    (
        "{hint}; or to do without the keyring, {settings}",
        "{hint}。キーリングを使わないなら、{settings}",
    ),
    (
        "to do without the keyring, {settings}",
        "キーリングを使わないなら、{settings}",
    ),
    (
        "set KUKURI_KEYRING__STORE=file and KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file, a file \
         with a passphrase that only you can read (in config.toml: keyring.store and keyring.passphrase_file)",
        "KUKURI_KEYRING__STORE=file と KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file を設定してください。\
         ファイルには自分だけが読めるようにパスフレーズを書きます（config.toml では keyring.store と keyring.passphrase_file）",
    ),
    (
        "this may be the only copy of another identity: move it away before you try again",
        "別の人の唯一の鍵かもしれません。別の場所に移してから、もう一度試してください",
    ),
    (
        "join a topic to make one (kukuri join lobby), or import your own key (kukuri identity import)",
        "トピックに参加すると作られます（kukuri join lobby）。手持ちの鍵も取り込めます（kukuri identity import）",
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
        "give it on standard input (kukuri identity import - < FILE), or type it when kukuri asks; if this was your key, others may know it now",
        "標準入力で渡すか（kukuri identity import - < FILE）、尋ねられたときに入力してください。これが本当の鍵なら、もうほかの人に知られているかもしれません",
    ),
    (
        "give it on standard input: kukuri identity import - < FILE",
        "標準入力で渡してください: kukuri identity import - < FILE",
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
        "give the first eight digits of the key, or npub1...",
        "鍵の先頭 8 桁か npub1... を指定してください",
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
    ("choose a shorter key", "短いキーにしてください"),
    (
        "keep the bytes elsewhere, and here what leads to them",
        "データは別の場所に置き、ここにはその場所だけを書いてください",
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
        "see which there are: kukuri kv list TOPIC",
        "どのキーがあるか確かめてください: kukuri kv list TOPIC",
    ),
    (
        "the value has changed; see it with: kukuri kv get TOPIC KEY",
        "値が変わりました。次で確かめてください: kukuri kv get TOPIC KEY",
    ),
    (
        "save it as UTF-8, or convert it: iconv -f UTF-16 -t UTF-8 FILE",
        "UTF-8 で保存し直すか、変換してください: iconv -f UTF-16 -t UTF-8 FILE",
    ),
    ("convert it to UTF-8", "UTF-8 に変換してください"),
    (
        "posts are text; convert the input to UTF-8",
        "投稿は文字です。入力を UTF-8 に変換してください",
    ),
    (
        "join a topic first: kukuri topic join lobby",
        "先にトピックに参加してください: kukuri topic join lobby",
    ),
    (
        "start its node once: kukuri up",
        "一度ノードを起動してください: kukuri up",
    ),
    (
        "make room, or set TMPDIR to a folder that can be written",
        "空きを作るか、TMPDIR に書き込めるフォルダーを設定してください",
    ),
    // Of the node.
    (
        "join it first: kukuri topic join {topic}",
        "先に参加してください: kukuri topic join {topic}",
    ),
    (
        "see which topics are joined: kukuri topic list",
        "参加しているトピックの一覧: kukuri topic list",
    ),
    (
        "name one of them by its id",
        "どれか一つを ID で指定してください",
    ),
    (
        "see your topics: kukuri topic list; to come back, ask for a ticket: kukuri topic accept",
        "トピックの一覧: kukuri topic list。戻るには、チケットをもらって: kukuri topic accept",
    ),
    (
        "begin a talk: kukuri talk PERSON",
        "会話を始めるには: kukuri talk 相手",
    ),
    ("start one: kukuri up", "起動してください: kukuri up"),
    (
        "start it again: kukuri up",
        "起動し直してください: kukuri up",
    ),
    (
        "split it into several posts",
        "いくつかの投稿に分けてください",
    ),
    (
        "give the id of a post that `kukuri read` shows, or a time",
        "`kukuri read` で見られる投稿の ID か、時刻を指定してください",
    ),
    (
        "see the posts with their ids: kukuri read {topic}",
        "投稿とその ID を見るには: kukuri read {topic}",
    ),
    (
        "give more digits of the id",
        "ID の桁をもっと多く指定してください",
    ),
    (
        "quote the post in its own topic, without --into",
        "--into を付けずに、元のトピックで引用してください",
    ),
    (
        "to show the post without any: kukuri repost TOPIC ID",
        "言葉を添えずに紹介するには: kukuri repost TOPIC ID",
    ),
    (
        "see your bookmarks with their ids: kukuri bookmark list",
        "ブックマークとその ID を確認してください: kukuri bookmark list",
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
    (
        "set HOME, or name a folder with --home DIR",
        "HOME を設定するか、--home DIR でフォルダーを指定してください",
    ),
    (
        "choose another address for metrics.addr, or leave it out",
        "metrics.addr に別のアドレスを設定するか、設定を外してください",
    ),
    (
        "choose another name with --profile NAME",
        "--profile NAME で別の名前を選んでください",
    ),
    (
        "move it away, or name another folder with --home DIR",
        "それを移すか、--home DIR で別のフォルダーを指定してください",
    ),
    ("end one of them", "どれか一つの接続を終えてください"),
    (
        "remove the setting, or move the keys with: kukuri identity move --to {store}",
        "設定を削除するか、次のコマンドで鍵を移してください: kukuri identity move --to {store}",
    ),
    ("did you mean `{similar}`?", "`{similar}` のことですか"),
    (
        "remove it, or see the list of keys in docs/reference/configuration.md",
        "削除するか、docs/reference/configuration.md でキーの一覧を確かめてください",
    ),
    (
        "correct the value, or remove it to use the default",
        "値を直すか、削除して既定値を使ってください",
    ),
    (
        "correct the file, or move it away to use the defaults",
        "ファイルを直すか、別の場所に移して既定値を使ってください",
    ),
    (
        "for example --set discovery.mdns.enabled=false",
        "例: --set discovery.mdns.enabled=false",
    ),
    (
        "remove it, or choose another network.mode",
        "それを削除するか、network.mode を変えてください",
    ),
    (
        "name somebody who shares a topic with you",
        "同じトピックにいる人を指定してください",
    ),
    (
        "make a private topic and send them a ticket: kukuri topic create NAME --private",
        "非公開のトピックを作り、招待券を送る: kukuri topic create 名前 --private",
    ),
    ("ask again tomorrow", "明日もう一度申し込んでください"),
    (
        "see which there are: kukuri inbox",
        "どれがあるかを見る: kukuri inbox",
    ),
    (
        "make the topic alone: kukuri topic create NAME --private",
        "トピックだけを作る: kukuri topic create 名前 --private",
    ),
    (
        "ask this person to invite you again",
        "もう一度招待してもらってください",
    ),
    (
        "make another topic: kukuri topic create NAME --private",
        "別のトピックを作る: kukuri topic create 名前 --private",
    ),
];

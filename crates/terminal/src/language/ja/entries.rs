//! Entries and the shell: the help by paragraph, and what the commands say.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Values under keys, which the members of a topic share",
        "キーと値。トピックの参加者みんなで共有する",
    ),
    (
        "Every member of a topic can write every key, and anyone who knows the name of a public topic can\n\
         join it. If two members write to a key, the later write counts for everybody; 'why' shows both.",
        "トピックの参加者は、どのキーにも書き込める。公開トピックには、名前を知っている人なら誰でも参加できる。\n\
         二人が同じキーに書き込むと、後の書き込みが全員で有効になる。両方の書き込みは why で見られる。",
    ),
    ("Store a value under a key", "キーに値を保存する"),
    (
        "When the command ends, the value is on the disk. If no member has received it yet, kukuri will send\n\
         it when your node runs and another member is online.",
        "コマンドが終わるとき、値はディスクに保存されている。まだ誰も受け取っていなければ、\n\
         自分のノードが動き、ほかの参加者がオンラインになったときに送られる。",
    ),
    (
        "The key: 1 to 256 bytes of UTF-8",
        "キー。UTF-8 で 1 から 256 バイト",
    ),
    ("The key", "キー"),
    (
        "The value, up to 64 KiB ('' is an empty one); leave it out or write - to read standard input, byte for byte",
        "値。64 KiB まで。'' で空の値。- または省略で、標準入力をそのまま読む",
    ),
    (
        "Take the value from this file, byte for byte; - is standard input",
        "このファイルの中身をそのまま値にする。- は標準入力",
    ),
    (
        "Write only if the key is at this revision here; 'none' means that the key holds nothing here",
        "ここでキーがこのリビジョンのときだけ書き込む。none は、ここでキーに値がないことを表す",
    ),
    (
        "The value expires after this time: 90s, 15m, 12h or 30d",
        "この時間がたつと値の期限が切れる。90s、15m、12h、30d のように書く",
    ),
    (
        "Print the value of a key, byte for byte",
        "キーの値をそのまま出力する",
    ),
    ("Print the value of a key", "キーの値を表示する"),
    (
        "On a terminal, kukuri shows control characters by their numbers, and ends the line. A file or a pipe\n\
         gets the exact bytes. The exit code is 8 if the key holds nothing.",
        "端末では、kukuri は制御文字を番号で表示し、行を終える。ファイルやパイプには元のバイトをそのまま出す。\n\
         キーに値がなければ終了コードは 8 になる。",
    ),
    (
        "List the keys that have a value, with their values",
        "値のあるキーと、その値",
    ),
    (
        "Only keys that begin with this text",
        "この文字で始まるキーだけ",
    ),
    ("How many at most", "多くて何件か"),
    (
        "How many keys at most; without it 100 on a terminal, and all in a file or pipe",
        "多くて何件か。省略すると、端末では 100 件、ファイルやパイプではすべて",
    ),
    ("Only keys after this one", "このキーより後だけ"),
    ("Delete a key", "キーを削除する"),
    (
        "kukuri deletes the key for all members. A later write brings it back. The exit code is 8 if the key\n\
         holds nothing.",
        "キーは全員から削除される。後の書き込みで戻る。キーに値がなければ終了コードは 8 になる。",
    ),
    (
        "Delete only if the key is at this revision here: at least the first 8 digits",
        "ここでキーがこのリビジョンのときだけ削除する。リビジョンの先頭 8 桁以上",
    ),
    (
        "Print changes as they happen",
        "変わったキーをそのつど表示する",
    ),
    (
        "Print changes as they happen, until Ctrl-C",
        "Ctrl-C まで、変わったキーをそのつど表示する",
    ),
    (
        "kukuri prints a line when a key gets a new value, is deleted, or expires. If several writes to one\n\
         key follow each other quickly, it may skip the earlier ones. Ctrl-C ends the command.",
        "キーの値が変わるか、削除されるか、期限が切れると、一行ずつ表示する。一つのキーに続けて書かれたときは、\n\
         先のものを省くことがある。Ctrl-C で終わる。",
    ),
    (
        "Print the present values first",
        "はじめに今ある値を表示する",
    ),
    (
        "List the writes to a key; the one that counts comes first",
        "キーへの書き込み。有効なものが先頭",
    ),
    (
        "kukuri keeps all writes for at least 30 days.",
        "kukuri はすべての書き込みを少なくとも 30 日間残す。",
    ),
    (
        "Explain the value of a key: the write that counts, and why the others lost",
        "キーの値の理由を説明する。有効な書き込みと、ほかの書き込みが負けた理由",
    ),
    (
        "Each write has a clock: milliseconds, and a counter after +. It is always later than the clocks of\n\
         all writes that its author had seen. The write with the latest clock counts. If two clocks are\n\
         equal, the write of the author with the greater public key counts.",
        "どの書き込みにも時計がある。ミリ秒と、+ の後のカウンターである。時計は、書いた人が見たどの書き込みの\n\
         時計よりも必ず後になる。時計が最も後の書き込みが有効になる。時計が同じなら、公開鍵の大きい人の\n\
         書き込みが有効になる。",
    ),
    (
        "Write the entries of a file of JSON lines",
        "一行に一つの JSON を読み、書き込む",
    ),
    (
        "The file; leave it out or write - to read standard input",
        "ファイル。- または省略で標準入力を読む",
    ),
    (
        "Seconds to wait for a member to receive them, if no node is running",
        "ノードが動いていないとき、受け取る人を待つ秒数",
    ),
    (
        "Each line is an object with 'key', and 'value' or 'value_base64'. It may have 'expires_at'; kukuri\n\
         ignores other fields. The file may also hold an array of such objects. kukuri checks all lines\n\
         before it writes the first entry, and skips keys that have the same value already. After Ctrl-C, run\n\
         the same command again to write the rest.",
        "一行は key と、value か value_base64 を持つオブジェクト。expires_at もあってよく、ほかの項目は無視する。\n\
         そのようなオブジェクトの配列でもよい。\n\
         すべての行を確かめてから書き始める。同じ値がすでにあるキーには書かない。Ctrl-C の後は、\n\
         同じコマンドをもう一度実行すると残りを書く。",
    ),
    (
        "Print the entries as JSON lines",
        "キーと値を一行に一つの JSON で出力する",
    ),
    (
        "If somebody changes an entry during the export, you get either the old or the new value.",
        "出力している間に誰かが値を変えると、古い値か新しい値のどちらかが出る。",
    ),
    (
        "Type commands in a topic, with completion and history; from a pipe one command per line",
        "トピックでコマンドを打つ。補完と履歴が使える。パイプからは一行に一つのコマンド",
    ),
    (
        "Name of the topic, or id: and the beginning of its id; you need none if you have joined only one topic",
        "トピックの名前、または id: と ID の先頭。参加しているトピックが一つだけなら省略できる",
    ),
    (
        "Seconds to wait at the end for a member to receive your posts and values, if no node is running",
        "ノードが動いていないとき、投稿と値を受け取る人を最後に待つ秒数",
    ),
    (
        "Commands: add, get, list, delete, watch, history, why, post, read, sync, topics, use, status, peers,\n\
         info, explain, help, exit. 'help COMMAND' explains a command. Put a value with spaces in quotes:\n\
         'single' quotes take it as it is, \"double\" quotes understand \\n, \\t, \\\\, \\\" and \\u{1f411}. Tab\n\
         completes commands, topics and keys, Ctrl-C clears the line, Ctrl-D ends the shell. New posts of\n\
         others appear above the line.",
        "コマンドは add、get、list、delete、watch、history、why、post、read、sync、topics、use、status、peers、info、\n\
         explain、help、exit。詳しくは help COMMAND。空白を含む値は引用符で囲む。'単引用符' はそのまま、\n\
         \"二重引用符\" では \\n、\\t、\\\\、\\\"、\\u{1f411} が使える。Tab でコマンド、トピック、キーを補完し、\n\
         Ctrl-C で行を消し、Ctrl-D で終わる。ほかの人の投稿は行の上に表示される。",
    ),
    (
        "If standard input is a pipe, each line is a command. The shell skips lines that begin with #. It\n\
         ends at the first command that fails, with the exit code of that command.",
        "標準入力がパイプなら、一行が一つのコマンドになる。# で始まる行は読み飛ばす。\n\
         コマンドが失敗すると、そこで、そのコマンドの終了コードで終わる。",
    ),
    ("Commands that you can type here", "ここで使えるコマンド"),
    ("Post a text", "投稿する"),
    (
        "The text: the rest of the line as it is, or in quotes",
        "本文。行の残りをそのまま、または引用符で囲んで書く",
    ),
    (
        "Print the newest posts, oldest first",
        "新しい投稿を古い順に表示する",
    ),
    (
        "Go to another of your topics",
        "参加している別のトピックに移る",
    ),
    (
        "List the connected members of the topic",
        "このトピックの接続中の参加者を表示する",
    ),
    (
        "Show your public key and the topic",
        "自分の公開鍵とトピックを表示する",
    ),
    (
        "How members of the topic were found, what was tried and what failed",
        "トピックの参加者をどう見つけたか。何を試し、何が失敗したか",
    ),
    (
        "Leave the shell (also Ctrl-D)",
        "シェルを終わる（Ctrl-D でも）",
    ),
    (
        "kukuri first syncs with a member, if one answers within the time of --wait. It is no lock: another member may write to the same key at the same time; then the later write counts for everybody, and 'why' shows both.",
        "--wait の時間内に応答する参加者がいれば、先に同期してから確かめる。ロックではない。ほかの参加者が同時に同じキーに書くこともあり、そのときは後の書き込みが全員で有効になる。両方の書き込みは why で見られる。",
    ),
    (
        "Sync with a member first; fail with the exit code 5 if none answers",
        "先に参加者と同期する。誰も応答しなければ終了コード 5 で失敗する",
    ),
];

pub const SAID: Pairs = &[
    (
        "{key} is at revision {revision}",
        "{key} はリビジョン {revision} になりました",
    ),
    (
        "{key} is deleted, by revision {revision}",
        "{key} を削除しました（リビジョン {revision}）",
    ),
    ("by", "書いた人"),
    ("written", "書かれた時刻"),
    ("revision", "リビジョン"),
    ("lost", "負け"),
    ("expired", "期限切れ"),
    ("counts", "有効"),
    ("by {name}", "{name} による"),
    (
        "{key} has expired, written by {name}",
        "{key} は期限が切れました（書いた人 {name}）",
    ),
    (
        "{key} was deleted by {name}",
        "{key} は {name} が削除しました",
    ),
    ("by {name}, {time}", "{name}、{time}"),
    ("(expired {time} ago)", "（{time}前に期限切れ）"),
    ("  lost: {value}", "  負け: {value}"),
    ("({n} bytes)", "（{n} バイト）"),
    ("(deleted)", "（削除）"),
    ("{time} older", "{time}古い"),
    (
        "same millisecond, lower counter",
        "同じミリ秒でカウンターが小さい",
    ),
    ("same clock, lower author", "同じ時計で書いた人の鍵が小さい"),
    (
        "same clock and author, lower revision",
        "同じ時計と人でリビジョンが小さい",
    ),
    ("1 entry", "値 1 件"),
    ("{n} entries", "値 {n} 件"),
    (
        "{written} written, {unchanged} unchanged",
        "{written} 件を書き込み、{unchanged} 件は変わらず",
    ),
    (", {n} expired", "、{n} 件は期限切れ"),
    (
        "type the value, then press {key}:",
        "値を入力し、{key} で終えてください:",
    ),
    (
        "kukuri has read {n} bytes from standard input; if you meant this, add - to the command",
        "標準入力から {n} バイトを読みました。そのつもりなら、コマンドに - を付けてください",
    ),
    (
        "two different keys look the same: {one} and {other}",
        "見た目が同じでも別のキーが二つあります: {one} と {other}",
    ),
    (
        "and {n} more such pairs",
        "このような組がほかに {n} あります",
    ),
    (
        "kukuri did not paste {n} bytes: a line has room for {most}",
        "貼り付けませんでした。{n} バイトあり、一行に入るのは {most} バイトまでです",
    ),
    (
        "type JSON lines, then press {key}:",
        "一行に一つの JSON を入力し、{key} で終えてください:",
    ),
    (
        "{n} bytes that are not text; to save them: kukuri kv get {topic} {key} > FILE",
        "文字ではない {n} バイトです。保存するには: kukuri kv get {topic} {key} > FILE",
    ),
    (
        "run that in cmd: PowerShell before 7.4 damages bytes",
        "cmd で実行してください。7.4 より前の PowerShell ではバイト列が壊れます",
    ),
    ("no entries in #{topic}", "#{topic} に値はありません"),
    (
        "no such entries in #{topic}",
        "#{topic} に当てはまる値はありません",
    ),
    (
        "there are more: --after {key}",
        "続きがあります: --after {key}",
    ),
    (
        "watching #{topic}, {entries} now; Ctrl-C ends it",
        "#{topic} を見ています（今は{entries}）。Ctrl-C で終わります",
    ),
    (
        "{n} of {all} written",
        "{all} 件のうち {n} 件を書き込みました",
    ),
    (
        "interrupted: {words}; to write the other {left}, run the same command again",
        "中断しました: {words}。残りの {left} 件を書くには、同じコマンドをもう一度実行してください",
    ),
    (
        "you have chosen no topic; choose one: use TOPIC",
        "トピックが選ばれていません。use TOPIC で選びます",
    ),
    (
        "'help' lists the commands, Ctrl-D leaves",
        "help でコマンドの一覧、Ctrl-D で終わります",
    ),
    (
        "kukuri cannot keep a history of your lines: {why}",
        "行の履歴を保存できません: {why}",
    ),
    ("(search: {term}) ", "（検索: {term}）"),
    (
        "no member answered, so kukuri compares with the revision that is stored here",
        "応答する参加者がいないので、ここに保存されているリビジョンと比べます",
    ),
];

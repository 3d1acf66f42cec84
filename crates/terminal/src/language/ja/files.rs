//! Pictures and files: `kukuri file`, `--attach`, large values and photos.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "The text; write - to read standard input, or leave it out if you attach no file",
        "本文。- で標準入力から読む。ファイルを添付しないときは、省略しても標準入力から読む",
    ),
    (
        "Add a picture or another file, up to 10 times",
        "画像やファイルを添付する。10 回まで指定できる",
    ),
    (
        "Describe the file of the --attach before it",
        "直前の --attach のファイルに説明を付ける",
    ),
    (
        "Send the file of the --attach before it unchanged, with its metadata",
        "直前の --attach のファイルを、メタデータも含めてそのまま送る",
    ),
    (
        "Do not ask whether to send a file that says where it was taken",
        "撮影場所の入ったファイルを送るかどうか確認しない",
    ),
    (
        "Seconds to wait for a member to receive it, if no node is running: by default 10, with files 30",
        "ノードが動いていないとき、受け取る相手を待つ秒数。既定は 10、ファイルがあれば 30",
    ),
    (
        "kukuri scales a large picture down, and takes out where, when and with which camera it was\n\
         taken. A HEIC loses only the place. kukuri asks before any file leaves with a place. Members fetch\n\
         files from your node, so keep it running until somebody has them. A file has up to 4 GiB.",
        "大きい画像は縮小し、撮影場所、日時、カメラの情報を取り除く。HEIC からは撮影場所だけを\n\
         取り除く。撮影場所が残るファイルは、送る前に確認する。参加者はファイルを自分の\n\
         ノードから取得するので、誰かが受け取るまでノードを動かしておく。ファイルは一つ 4 GiB まで。",
    ),
    (
        "The pictures and files of a topic: list, save, keep and forget them",
        "トピックの画像とファイル。一覧、保存、保持、破棄",
    ),
    (
        "Files travel from member to member. If you fetch a file, your node also gives it to members who ask.",
        "ファイルは参加者どうしで直接やり取りする。取得したファイルは、自分のノードからほかの参加者にも渡る。",
    ),
    (
        "List the files of a topic's posts, oldest first; with --json newest first",
        "トピックに投稿されたファイルを古い順に表示する。--json では新しい順",
    ),
    (
        "Only posts before this one: at least the first 8 digits of its id",
        "この投稿より前だけ。ID の先頭 8 桁以上",
    ),
    (
        "The other commands take the first column. 'copies' counts the other devices that have said that they\n\
         have the file.",
        "ほかのコマンドには最初の列を指定する。「コピー」は、そのファイルを持っていると知らせてきた\n\
         ほかの端末の数。",
    ),
    (
        "Show a file, and who has it",
        "ファイルの情報と、持っている人を表示する",
    ),
    (
        "Save a file; fetch it first if it is not here",
        "ファイルを保存する。この端末になければ先に取得する",
    ),
    (
        "Without /N, kukuri saves all files of the post. A file appears only when it is whole and checked.\n\
         After Ctrl-C or a crash, the same command fetches only the rest. The exit code is 5 if no member who\n\
         has the file can be reached.",
        "/N を付けなければ、投稿のファイルをすべて保存する。保存先にファイルができるのは、全体がそろって検証が\n\
         済んでから。Ctrl-C やクラッシュの後は、同じコマンドで残りだけを取得する。持っている参加者に\n\
         つながらなければ終了コードは 5 になる。",
    ),
    (
        "Keep a file, or all files of a topic, on this device when kukuri makes room, and in backups",
        "ファイル、またはトピックの全ファイルを保持する。空きを作るときも消さず、バックアップにも入れる",
    ),
    (
        "Without a post, kukuri keeps all files that the topic has now, except those of muted people. For the files\n\
         that come later, run it again.",
        "投稿を指定しないと、トピックに今あるファイルをすべて保持する（ミュートした人のものは除く）。後から\n\
         届くファイルも保持するには、もう一度実行する。",
    ),
    ("Keep it no longer", "保持をやめる"),
    (
        "When files reach storage.files_bytes_max, kukuri removes other people's files, those of public\n\
         topics first, but never a kept one. If the file is not here, your node fetches it.",
        "ファイルの合計が storage.files_bytes_max に達すると、ほかの人のファイルが公開トピックのものから消える。\n\
         保持したファイルは消えない。この端末になければ、ノードが取得する。",
    ),
    (
        "Remove a file from this device, and never fetch, show or serve it again",
        "ファイルをこの端末から破棄する。以後は取得も表示も配布もしない",
    ),
    (
        "Allow the file again",
        "破棄を取り消し、また取得できるようにする",
    ),
    (
        "Do not ask whether to forget a file of yours that nobody else has",
        "ほかに誰も持っていない自分のファイルでも、破棄するかどうか確認しない",
    ),
    (
        "It stays forgotten, whoever posts it again. Other members keep their copies, and the post stays.",
        "誰かがまた投稿しても、破棄したままになる。ほかの参加者のコピーと、投稿そのものは残る。",
    ),
    (
        "List the files that you have forgotten",
        "破棄したファイルを表示する",
    ),
    (
        "Allow this file again: at least the first 8 digits of its id in the list, or 'all'",
        "このファイルの破棄を取り消す。一覧にある ID の先頭 8 桁以上、または 'all'（すべて）",
    ),
    (
        "The post: at least the first 8 digits of its id, or 'last' for the newest with files; /N is one of its files",
        "投稿。ID の先頭 8 桁以上、または 'last'（ファイルのある最新の投稿）。/N でその N 番目のファイル",
    ),
    (
        "The file that this key holds, instead of a post's",
        "投稿ではなく、このキーに入っているファイル",
    ),
    (
        "Save it as this file or in this folder; - is standard output; by default under its name in the current folder",
        "保存先のファイルかフォルダー。- は標準出力。省略すると、今のフォルダーに元の名前で保存する",
    ),
    (
        "Give up after this many seconds in which nothing of the file has come",
        "この秒数のあいだ何も届かなければあきらめる",
    ),
    (
        "Also remove the files that they have posted from this device, as 'kukuri file forget' does",
        "その人が投稿したファイルも、'kukuri file forget' と同じようにこの端末から破棄する",
    ),
    (
        "Set or remove your photo",
        "自分の写真を設定する、または外す",
    ),
    (
        "Set or remove the photo of a private topic",
        "非公開トピックの写真を設定する、または外す",
    ),
    (
        "The picture: JPEG, PNG, GIF or WebP",
        "画像。JPEG、PNG、GIF、WebP のいずれか",
    ),
    ("Remove the photo", "写真を外す"),
    (
        "kukuri cuts a square of 256 pixels from the middle. Only the members of your private topics and talks\n\
         get it.",
        "中央を 256 ピクセルの正方形に切り抜く。写真が届くのは、非公開トピックのメンバーと会話の相手だけ。",
    ),
    (
        "kukuri cuts a square of 256 pixels from the middle. Only an admin can choose it.",
        "中央を 256 ピクセルの正方形に切り抜く。写真を選べるのは管理者だけ。",
    ),
    (
        "More than 64 KiB from a file or from standard input become a file of up to 4 GiB. Members fetch it from\n\
         your node, so keep that running until somebody has it.",
        "ファイルや標準入力の値が 64 KiB を超えると、ファイル（4 GiB まで）として保存する。参加者は自分の\n\
         ノードから取得するので、誰かが受け取るまでノードを動かしておく。",
    ),
    (
        "If the key holds a file that is not here, kukuri fetches it first; the exit code is 5 if no member who\n\
         has it can be reached. --json only describes the file.",
        "キーの値がファイルで、この端末になければ、先に取得する。持っている参加者につながらなければ終了コードは\n\
         5 になる。--json はファイルの情報だけを出力する。",
    ),
    (
        "If the key holds a file, print its URL and not its bytes",
        "キーの値がファイルなら、中身ではなく URL を出力する",
    ),
    (
        "Seconds to wait for a member with --fresh, and for the next piece of a file",
        "--fresh で参加者を待つ秒数。ファイルの続きを待つ秒数でもある",
    ),
    (
        "Take the files of entries from this folder, which 'kv export --files' has filled",
        "値のファイルを、'kv export --files' で保存したこのフォルダーから読む",
    ),
    (
        "Save the files that entries hold in this folder; fetch them first if they are not here",
        "値のファイルをこのフォルダーに保存する。この端末になければ先に取得する",
    ),
];

pub const SAID: Pairs = &[
    ("attached:", "添付:"),
    ("picture", "画像"),
    ("video", "動画"),
    ("sound", "音声"),
    ("plain text", "テキスト"),
    ("a file on another server", "ほかのサーバーにあるファイル"),
    ("here", "取得済み"),
    ("here, kept", "取得済み・保持"),
    ("{n} % here", "{n} % 取得済み"),
    ("not here", "未取得"),
    ("to be fetched", "取得待ち"),
    ("nobody online has it", "持っている人がオフライン"),
    ("too large for a relay", "リレーには大きすぎる"),
    ("no room for it", "空き不足"),
    ("storing it failed", "保存に失敗"),
    ("not here any more", "この端末にはもうない"),
    ("forgotten", "破棄済み"),
    ("copies", "コピー"),
    ("description: {alt}", "説明: {alt}"),
    (
        "no other device is known to have it",
        "持っていると分かっている端末は、ほかにありません",
    ),
    (
        "{claim} (not confirmed since {time})",
        "{claim}（{time} 以降は未確認）",
    ),
    ("files take {finding}", "ファイルの使用量は {finding}"),
    (
        "#{topic}: exchanged all posts and entries with a member, but not all files",
        "#{topic}: 投稿とエントリーは参加者と同じになりましたが、届いていないファイルがあります",
    ),
    (
        "files of yours that no other device has: {n}",
        "ほかのどの端末にもない自分のファイル: {n} 件",
    ),
    (
        "files that have not come yet: {n}",
        "まだ届いていないファイル: {n} 件",
    ),
    ("1 other device has it", "ほかの端末 1 台が持っています"),
    (
        "{n} other devices have it",
        "ほかの端末 {n} 台が持っています",
    ),
    ("no files in #{topic}", "#{topic} にファイルはありません"),
    (
        "there are older ones: kukuri file list {topic} --before {id}",
        "これより前のファイルを見るには: kukuri file list {topic} --before {id}",
    ),
    (
        "looking for a member who has {name}",
        "{name} を持っている参加者を探しています",
    ),
    (
        "looking for a direct path to a member who has {name}",
        "{name} を持っている参加者への直接の経路を探しています",
    ),
    ("fetching {name}  {progress}", "{name} を取得中  {progress}"),
    ("checking {name}", "{name} を検証中"),
    ("saving {name}  {progress}", "{name} を保存中  {progress}"),
    ("saved {path} ({size})", "{path} に保存しました（{size}）"),
    (
        "copying {size} into the profile, for {time} now",
        "{size} をプロファイルにコピー中（{time}経過）",
    ),
    (
        "interrupted; the same command fetches only the rest",
        "中断しました。同じコマンドで残りだけを取得します",
    ),
    (
        "waiting for a member to fetch the files (Ctrl-C leaves, nothing is lost)",
        "参加者がファイルを取得するのを待っています（Ctrl-C で終了しても何も失われません）",
    ),
    (
        "Nobody has {name} yet. Keep `kukuri up` running until others have it.",
        "{name} はまだ誰も持っていません。ほかの人に届くまで `kukuri up` を動かしておいてください。",
    ),
    (
        "Nobody has {n} of the files yet. Keep `kukuri up` running until others have them.",
        "{n} 個のファイルはまだ誰も持っていません。ほかの人に届くまで `kukuri up` を動かしておいてください。",
    ),
    (
        "{name} says where it was taken, and would be sent unchanged. Send it with the place? [y/N] ",
        "{name} には撮影場所が入っていて、そのまま送られます。撮影場所ごと送りますか？ [y/N] ",
    ),
    (
        "{name} is sent without the place where it was taken. Its camera and time stay",
        "{name} は撮影場所を取り除いて送ります。カメラと日時の情報は残ります",
    ),
    (
        "{name} says where it was taken, and kukuri cannot take that out. To post it all the same, send the line again",
        "{name} には撮影場所が入っていて、kukuri では取り除けません。それでも投稿するには、同じ行をもう一度送ってください",
    ),
    (
        "copying {name}; the post follows when that is done",
        "{name} をコピーしています。終わったら投稿します",
    ),
    (
        "an /attach or a /save was not finished",
        "終わっていない /attach か /save がありました",
    ),
    (
        "no file of #{topic} was kept",
        "#{topic} に保持しているファイルはありません",
    ),
    (
        "keeping {files} of #{topic} on this device ({size})",
        "#{topic} の{files}（{size}）をこの端末に保持します",
    ),
    (
        "no longer keeping {files} of #{topic} ({size})",
        "#{topic} の{files}（{size}）の保持をやめました",
    ),
    (
        "not here yet: {n}; your node fetches them while it runs",
        "{n} 件はまだこの端末にありません。ノードが動いている間に取得します",
    ),
    (
        "not here: {n}; your node fetches nothing in a topic that you have left",
        "{n} 件はこの端末にありません。抜けたトピックのファイルは取得できません",
    ),
    (
        "{name} stays on this device",
        "{name} をこの端末に保持します",
    ),
    (
        "{name} will stay on this device; your node fetches it when it runs",
        "{name} をこの端末に保持します。ノードが動いているときに取得します",
    ),
    (
        "{name} may go when kukuri makes room",
        "{name} の保持をやめました。空きを作るときに消えることがあります",
    ),
    (
        "{name} is forgotten on this device; to undo that: kukuri file forgotten --undo {id}",
        "{name} をこの端末から破棄しました。取り消すには: kukuri file forgotten --undo {id}",
    ),
    (
        "Nobody else has {name}, so the members will never get it. Forget it? [y/N] ",
        "{name} はほかに誰も持っていないため、破棄すると参加者には届きません。破棄しますか？ [y/N] ",
    ),
    ("{name} can be fetched again", "{name} はまた取得できます"),
    ("{name} was not forgotten", "{name} は破棄していません"),
    ("no file is forgotten", "破棄したファイルはありません"),
    (
        "files of theirs that are forgotten now: {n}",
        "この人のファイルを {n} 個破棄しました",
    ),
    (
        "to remove their files from this device too: kukuri mute {key} --forget-files",
        "この人のファイルもこの端末から破棄するには: kukuri mute {key} --forget-files",
    ),
    ("the photo is set", "写真を設定しました"),
    ("the photo is removed", "写真を外しました"),
    (
        "{done}; members learn of it when your node runs: kukuri up",
        "{done}。ノードが動いているときにメンバーに伝わります: kukuri up",
    ),
    (
        "a file of {size}; to save it: kukuri file get {topic} --key {key} -o FILE",
        "{size} のファイルです。保存するには: kukuri file get {topic} --key {key} -o FILE",
    ),
    (
        "entries that hold a file: {n}. The lines only name the files; to save them too, add --files DIR",
        "値がファイルのキーが {n} 件あります。出力にファイルの中身は入りません。中身も保存するには --files DIR を付けてください",
    ),
];

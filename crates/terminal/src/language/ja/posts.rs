//! The commands that write and read posts.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Post a text, pictures or files in a joined topic",
        "参加しているトピックに文章、画像、ファイルを投稿する",
    ),
    (
        "When the command ends, the post is on the disk. If no member has received it yet, kukuri will send\n\
         it when your node runs and another member is online.",
        "コマンドが終わるとき、投稿はディスクに保存されている。まだ誰も受け取っていなければ、\n\
         自分のノードが動き、ほかの参加者がオンラインになったときに送られる。",
    ),
    (
        "The text; leave it out or write - to read standard input",
        "本文。- か省略で標準入力から読む",
    ),
    (
        "Answer this post: at least the first 8 digits of its id, note1..., nevent1... or 'last'",
        "この投稿に返信する。ID の先頭 8 桁以上、note1...、nevent1...、または 'last'（最新の投稿）",
    ),
    (
        "Before each post, kukuri prints the first digits of its id, which other commands take. The oldest\n\
         post comes first, so that the newest stands above the prompt; with --json, the newest comes first.\n\
         You can still read a topic that you have left.",
        "投稿の前には ID の先頭が表示される。ほかのコマンドではこれで投稿を指定する。古い投稿から順に表示し、\n\
         最新の投稿がプロンプトのすぐ上に来る。--json では新しい順になる。抜けたトピックも読める。",
    ),
    (
        "Print a post with its answers, oldest first",
        "投稿とその返信を古い順に表示する",
    ),
    (
        "Any post of the thread: at least the first 8 digits of its id, note1..., nevent1... or 'last'",
        "スレッドの中の投稿どれか。ID の先頭 8 桁以上、note1...、nevent1...、または 'last'（最新の投稿）",
    ),
    (
        "Before each post, kukuri prints the first digits of its id. If a post answers another answer, it\n\
         also names the author of that answer.",
        "投稿の前には ID の先頭が表示される。返信への返信には、誰への返信かも表示される。",
    ),
    (
        "Edit one of your posts; members can still see the first text",
        "自分の投稿を編集する。参加者は最初の本文も見られる",
    ),
    (
        "The new text; leave it out or write - to read standard input",
        "新しい本文。- か省略で標準入力から読む",
    ),
    (
        "Members see the new text and the word 'edited'; `kukuri thread` also shows the first text. Versions\n\
         of kukuri without this command show only the first text. 'last' is your newest post in the topic.",
        "参加者には新しい本文と「編集済み」の印が表示される。最初の本文は `kukuri thread` で見られる。\n\
         このコマンドのない版の kukuri には最初の本文が表示される。'last' はこのトピックの自分の最新の投稿を指す。",
    ),
    (
        "React to a post with a sign or a short word",
        "記号か短い言葉で投稿に反応する",
    ),
    (
        "The post: at least the first 8 digits of its id, note1..., nevent1... or 'last'",
        "投稿。ID の先頭 8 桁以上、note1...、nevent1...、または 'last'（最新の投稿）",
    ),
    ("The sign or word, + by default", "記号か言葉。省略すると +"),
    ("Remove your reaction", "自分の反応を取り消す"),
    (
        "Seconds to wait for a member to receive it, if no node is running",
        "ノードが動いていないとき、受け取る相手を待つ秒数",
    ),
    (
        "If you give the same reaction again, nothing changes. If you gave only one reaction, --undo needs\n\
         no sign.",
        "同じ反応を二度しても何も変わらない。自分の反応が一つだけなら、--undo に記号は要らない。",
    ),
    (
        "Delete one of your posts, and ask everybody who has it to hide it",
        "自分の投稿を削除し、持っている人全員に、隠すように頼む",
    ),
    (
        "kukuri hides the text here, and asks everybody who has the post to hide it too (NIP-09). It cannot\n\
         force them to, and others may have read the post already. 'last' is your newest post in the topic.",
        "kukuri はここで本文を隠し、投稿を持っている人全員に、隠すように頼む（NIP-09）。強制はできず、\n\
         すでに読んだ人もいるかもしれない。'last' はこのトピックの自分の最新の投稿を指す。",
    ),
    (
        "Print the posts of a topic, oldest first; with --json newest first",
        "トピックの投稿を古い順に表示する。--json では新しい順",
    ),
    (
        "How many of the newest posts to print",
        "新しいものから何件か",
    ),
    (
        "Only posts before this one (its id or the first 8 digits, note1..., nevent1...) or this time (RFC 3339)",
        "この投稿（ID かその先頭 8 桁、note1...、nevent1...）か時刻（RFC 3339）より前の投稿だけ",
    ),
    (
        "Only posts of this author: a name that only one author has, at least 8 digits of the key, npub1... or 'you'",
        "この投稿者の投稿だけ。一人だけの名前、鍵の先頭 8 桁以上、npub1...、自分なら 'you'",
    ),
    (
        "Keep running, and print new posts as they arrive",
        "動き続けて、新しい投稿が届くたびに表示する",
    ),
    (
        "How many of the newest to print",
        "表示する件数（新しい順）",
    ),
    (
        "An answer is here also where it answers somebody else in a thread of yours. Reactions to one post\n\
         are one item. Muted authors are left out.",
        "あなたのいるスレッドで、ほかの人への返信も表示する。一つの投稿へのリアクションは 1 件にまとめる。\n\
         ミュートした投稿者は表示しない。",
    ),
    (
        "Show a post again with words of yours, in its topic or in another one",
        "自分の言葉を添えて投稿を引用する。ほかのトピックにも出せる",
    ),
    (
        "Members see the post below your words, as its author has edited it since. A post of a public topic can\n\
         also go into another topic of yours; a post of a private topic stays there.",
        "参加者には、あなたの言葉の下に元の投稿が見える。あとで編集されれば、その内容になる。公開トピックの\n\
         投稿は、参加しているほかのトピックにも出せる。非公開トピックの投稿は、外に出せない。",
    ),
    (
        "Your words; leave them out or write - to read standard input",
        "添える言葉。省略するか - なら標準入力から読む",
    ),
    (
        "Show a post again without words of yours, in its topic or in another one",
        "投稿をそのままリポストする。ほかのトピックにも出せる",
    ),
    (
        "Members see the post again, with your name above it. A post of a private topic stays there.",
        "参加者には、あなたの名前とともに投稿がもう一度見える。非公開トピックの投稿は、外に出せない。",
    ),
    (
        "Show it in this topic of yours, not in its own",
        "元のトピックではなく、参加しているこのトピックに出す",
    ),
    (
        "Find posts by their words, in Japanese and English",
        "日本語や英語の言葉で投稿を探す",
    ),
    (
        "kukuri finds a Japanese word inside a sentence, but an English word only as a whole. It ignores the\n\
         difference between capital and small letters.",
        "日本語は文の中の言葉も見つかる。英語は単語ごとに探し、大文字と小文字は区別しない。",
    ),
    (
        "The words to find; a post must contain all of them",
        "探す言葉。すべてを含む投稿が見つかる",
    ),
    ("Only in this topic", "このトピックだけ"),
];

pub const SAID: Pairs = &[
    ("you", "自分"),
    ("(deleted by its author)", "（本人が削除しました）"),
    ("to {name}: ", "{name} へ: "),
    ("to {name} {id}: ", "{name} {id} へ: "),
    ("to {id}, which is not here: ", "{id}（ここにない投稿）へ: "),
    ("{reaction} with yours", "{reaction}（自分も）"),
    ("no reaction any more", "反応はなくなりました"),
    (
        "{id}  {name} deleted this post",
        "{id}  {name} がこの投稿を削除しました",
    ),
    (
        "… {n} more lines: kukuri thread {topic} {id}",
        "… 続き {n} 行: kukuri thread {topic} {id}",
    ),
    ("… {n} more lines: /show {id}", "… 続き {n} 行: /show {id}"),
    ("{n} other reactions", "ほかの反応 {n} 種類"),
    ("{n} answer", "返信 {n} 件"),
    ("{n} answers or more", "返信 {n} 件以上"),
    (
        "the first post of this thread is not here",
        "このスレッドの最初の投稿はここにありません",
    ),
    (
        "only the newest {n} answers are shown",
        "新しい返信 {n} 件だけを表示します",
    ),
    (
        "you have reacted to {id} with {sign} already",
        "{id} にはすでに {sign} で反応しています",
    ),
    (
        "you have not given this reaction to {id}",
        "{id} にそのような反応はしていません",
    ),
    (
        "{state}\n\
         kukuri asks everybody who has the post to hide it (NIP-09), but cannot force them to",
        "{state}\n持っている人に、隠すように頼みます（NIP-09）。強制はできません",
    ),
    ("edited", "編集済み"),
    ("before it was edited:", "編集前:"),
    (
        "{id}  {name} edited this post: ",
        "{id}  {name} がこの投稿を編集しました: ",
    ),
    ("{id} has this text already", "{id} はすでにその本文です"),
    ("{id} was deleted already", "{id} はすでに削除しています"),
    ("today", "今日"),
    ("yesterday", "昨日"),
    ("stored here", "保存済み"),
    ("somebody has it", "誰かに届きました"),
    ("1 of {people} has it", "{people} 人中 1 人に届きました"),
    (
        "{n} of {people} have it",
        "{people} 人中 {n} 人に届きました",
    ),
    ("everybody has it", "全員に届きました"),
    (
        "{state}; nobody has confirmed it yet",
        "{state}。受け取りの確認はまだありません",
    ),
    (
        "{state}; so far only another device of yours has it",
        "{state}。今のところ自分の別の端末にだけ届いています",
    ),
    (
        "stored here; looking for a member to receive it (Ctrl-C leaves, nothing is lost)",
        "保存しました。受け取る相手を探しています（Ctrl-C で終えても失われません）",
    ),
    (
        "{state}; it will be sent when another member is online",
        "{state}。ほかの参加者がオンラインになると送られます",
    ),
    (
        "type the text, then press {key}:",
        "本文を入力し、最後に {key} を押してください:",
    ),
    ("no posts in #{topic}", "#{topic} に投稿はありません"),
    (
        "some posts were skipped because the output was too slow",
        "出力が追いつかず、一部の投稿を飛ばしました",
    ),
    ("you left #{topic}", "#{topic} から抜けました"),
    ("nothing was found", "見つかりませんでした"),
    ("reposted:", "リポスト:"),
    (
        "(a post of somebody whom you have muted)",
        "（ミュートした人の投稿）",
    ),
    (
        "(a post that is not here: {id})",
        "（ここにない投稿: {id}）",
    ),
    (
        "{name} reposted your post",
        "{name} さんがあなたの投稿をリポストしました",
    ),
    (
        "{name} quoted your post",
        "{name} さんがあなたの投稿を引用しました",
    ),
    (
        "nothing for you yet; mentions, answers, reactions and requests come here",
        "まだ何もありません。メンション、返信、リアクション、申し込みがここに届きます",
    ),
    ("{name} mentioned you", "{name} さんがメンションしました"),
    ("{name} answered you", "{name} さんが返信しました"),
    (
        "{name} answered in a thread of yours",
        "{name} さんがあなたのいるスレッドに返信しました",
    ),
    (
        "{name} reacted to your post",
        "{name} さんがあなたの投稿に反応しました",
    ),
    (
        "{name} and {n} more reacted to your post",
        "{name} さんほか {n} 人があなたの投稿に反応しました",
    ),
];

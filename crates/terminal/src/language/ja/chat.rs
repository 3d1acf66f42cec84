//! `kukuri join`.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Chat in a topic: past posts, new posts and the connected members",
        "トピックでチャットする。これまでの投稿、新しい投稿、接続中の参加者を表示する",
    ),
    (
        "In the chat, /help lists the commands, such as /reply, /react and /search. To post a line that\n\
         begins with /, type //. Ctrl-C or Ctrl-D ends the chat, and you stay a member. /leave, or kukuri\n\
         topic leave, leaves the topic. If standard input is a pipe, each line becomes a post.",
        "チャットでは /help でコマンドの一覧が見られる。/reply、/react、/search など。/ で始まる行を投稿するには\n\
         // と書く。Ctrl-C か Ctrl-D でチャットを終えても、参加は続く。抜けるには /leave か\n\
         kukuri topic leave を使う。標準入力がパイプなら、一行が一つの投稿になる。",
    ),
];

pub const SAID: Pairs = &[
    (
        "public topic: anyone who knows the name can join, members see each other's addresses",
        "公開トピック: 名前を知っていれば誰でも参加でき、参加者どうしは互いのアドレスが見えます",
    ),
    (
        "private topic: only invited people can join",
        "非公開トピック: 招待された人だけが参加できます",
    ),
    (
        "you are {name} ({npub}), home {home}",
        "あなたは {name}（{npub}）、フォルダー {home}",
    ),
    (
        "/reply ID TEXT   answer a post; its ID stands before it\n\
         /react ID SIGN   react to a post with a sign or a short word\n\
         /edit ID TEXT    edit one of your posts\n\
         /delete ID       delete one of your posts\n\
         /attach PATH     post a picture or a file; a description may follow the path\n\
         /save ID[/N]     save the files of a post, or one of them; a path may follow\n\
         /show ID         show all of a long post\n\
         /older           show older posts\n\
         /search WORDS    find posts of this topic\n\
         /bookmark ID     keep a post for yourself, or keep it no longer\n\
         /name NAME       set your name\n\
         /mute WHO        hide the posts of an author: a name, or eight digits of the key\n\
         /unmute WHO      show them again\n\
         /peers           list the connected members, and how kukuri found them\n\
         /explain         show how kukuri looked for members, and what it found\n\
         /status          show the state of this topic and this node\n\
         /leave           leave the topic; its posts stay here\n\
         /quit            end the chat and stay a member (also Ctrl-D and Ctrl-C)\n\
         /help            show this list\n\
         //text           post a line that begins with /",
        "/reply ID 本文   投稿に返信する。ID は投稿の前にある文字\n\
         /react ID 記号   記号か短い言葉で投稿に反応する\n\
         /edit ID 本文    自分の投稿を編集する\n\
         /delete ID       自分の投稿を削除する\n\
         /attach パス     画像やファイルを投稿する。パスの後に説明を書ける\n\
         /save ID[/N]     投稿のファイルを保存する。後に保存先を書ける\n\
         /show ID         長い投稿をすべて表示する\n\
         /older           前の投稿を表示する\n\
         /search 言葉     このトピックの投稿を探す\n\
         /bookmark ID     投稿をブックマークする。もう一度で外す\n\
         /name 名前       自分の名前を決める\n\
         /mute 相手       投稿者の投稿を隠す。名前か、鍵の先頭 8 桁で指定する\n\
         /unmute 相手     また表示する\n\
         /peers           接続中の参加者と、見つけた方法を表示する\n\
         /explain         参加者を探すために何を試し、どうなったか\n\
         /status          このトピックとノードの状態を表示する\n\
         /leave           トピックから抜ける。投稿はここに残る\n\
         /quit            チャットを終える。参加は続く（Ctrl-D、Ctrl-C でも）\n\
         /help            この一覧を表示する\n\
         //本文           / で始まる行を投稿する",
    ),
    (
        "you stay a member of #{topic}; to leave it: kukuri topic leave {argument}",
        "#{topic} への参加は続きます。抜けるには: kukuri topic leave {argument}",
    ),
    (
        "you left #{topic}; its posts stay here: kukuri read {argument}",
        "#{topic} から抜けました。投稿はここに残り、読めます: kukuri read {argument}",
    ),
    (
        "{name} is muted: you no longer see their posts",
        "{name} さんをミュートしました。これからの投稿は表示しません",
    ),
    (
        "you see the posts of {name} again",
        "{name} さんの投稿をまた表示します",
    ),
    (
        "there is no older post here",
        "これより前の投稿はここにありません",
    ),
    (
        "you have no name yet; set one: /name NAME",
        "まだ名前がありません。付けるには: /name 名前",
    ),
    ("{n} older post", "前の投稿 {n} 件"),
    ("{n} other post", "ほかの投稿 {n} 件"),
    (
        "{posts} came as well; /older shows them",
        "{posts}も届きました。/older で表示します",
    ),
    (
        "{posts} came as well: kukuri read {topic}",
        "{posts}も届きました: kukuri read {topic}",
    ),
    (
        "{posts} changed as well: kukuri read {topic}",
        "{posts}も変わりました: kukuri read {topic}",
    ),
    (
        "there is no command {other}; /help lists them, and //text posts text that begins with /",
        "{other} というコマンドはありません。/help で一覧を表示します。/ で始まる文は //text と書くと投稿できます",
    ),
    (
        "{posts} stored here, not sent yet; kukuri tries again when it finds a member",
        "{posts}を保存しました。まだ送っていません。次に参加者が見つかったときに送ります",
    ),
    (
        "{posts} sent, but no member has confirmed the receipt yet",
        "{posts}を送りましたが、受け取ったという確認はまだありません",
    ),
];

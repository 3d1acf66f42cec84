//! `kukuri topic`. The commands for private topics are in `members`.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Name of the topic, with or without #",
        "トピックの名前。# はあってもなくてもよい",
    ),
    (
        "Name of the topic, or id: and the beginning of its id",
        "トピックの名前、または id: と ID の先頭",
    ),
    (
        "List the topics that you have joined",
        "参加しているトピックの一覧",
    ),
    ("Show one of your topics", "参加しているトピック一つの詳細"),
    (
        "Print the values that a program with the standard topic tracker needs to join",
        "標準のトピックトラッカーを使うプログラムが参加するための値を表示する",
    ),
    (
        "Join a topic; you stay a member until you leave it",
        "トピックに参加する。抜けるまで参加は続く",
    ),
    (
        "List the private topics that you have left, and whether their owner keys are here",
        "抜けた非公開トピックと、その所有者の鍵がここにあるかどうかを表示する",
    ),
    (
        "Join the public topic of this name, also if the name is or was private here, or has an @",
        "非公開トピックに使った名前や @ を含む名前でも、その名前の公開トピックに参加する",
    ),
    (
        "Give a private topic another name, for you alone",
        "非公開トピックに、自分だけの別の名前を付ける",
    ),
    ("Its new name", "新しい名前"),
    (
        "Your other devices get the new name. The other members keep theirs, and tickets carry the name that\n\
         the founder gave.",
        "自分のほかの端末でも新しい名前になります。ほかのメンバーの側では変わりません。\n\
         チケットには、作った人が付けた名前が入ります。",
    ),
    (
        "Your own name for the topic; by default its name, with a number if you have another of that name",
        "自分だけが使うトピックの名前。既定は元の名前で、同じ名前のトピックがあれば番号が付く",
    ),
    (
        "Leave a topic; you can still read its posts",
        "トピックから抜ける。投稿は引き続き読める",
    ),
    (
        "Do not ask whether to leave a private topic",
        "非公開トピックでも、確認せずに抜ける",
    ),
    (
        "Also list the private topics that you have left",
        "抜けた非公開トピックも表示する",
    ),
    (
        "Delete the posts and keys of a topic that you are not in from this device",
        "参加していないトピックの投稿と鍵を、この端末から消去する",
    ),
    (
        "Do not ask whether to erase the topic",
        "確認せずにトピックを消去する",
    ),
    (
        "You leave on all your devices, and nothing is deleted: 'kukuri read' still shows the posts, and an\n\
         owner key stays. To come back to a private topic you need a new ticket, or its owner key.",
        "自分のすべての端末で抜けます。何も消えません。投稿は kukuri read で読め、所有者の鍵も残ります。\n\
         非公開トピックに戻るには、新しい招待券か所有者の鍵が必要です。",
    ),
    (
        "It deletes the posts, the log and the keys, also an owner key, and cannot be undone. Nobody is told,\n\
         and your other devices keep their copies. Leave the topic first.",
        "投稿、メンバーの記録、鍵（所有者の鍵も）を消去します。元には戻せません。誰にも通知されず、\n\
         自分のほかの端末には残ります。先にトピックから抜けてください。",
    ),
];

pub const SAID: Pairs = &[
    ("paste the owner key: ", "所有者の鍵を貼り付けてください: "),
    (
        "asking the other members who has joined, for up to 10 seconds",
        "誰が参加したかをほかのメンバーに確認しています（最長 10 秒）",
    ),
    (
        "#{old} is #{new} now, for you alone",
        "#{old} の名前を #{new} にしました。変わるのは自分の側だけです",
    ),
    (
        "you have another #{taken}, so this one is #{name} for you; change that: kukuri topic rename",
        "#{taken} はすでにあるので、こちらは #{name} と呼びます。変えるには: kukuri topic rename",
    ),
    (
        "#{topic} still means your private topic; name the public one as id:{id}",
        "#{topic} は引き続き非公開トピックを指します。公開トピックは id:{id} で指定してください",
    ),
    (
        "take care: #{topic} now means the public topic that you have joined, which strangers can read",
        "注意: これからは #{topic} は参加中の公開トピックを指します。知らない人も読めます",
    ),
    ("You own #{topic}.", "あなたは #{topic} の所有者です。"),
    (
        "You are the last admin of #{topic}.",
        "あなたは #{topic} の最後の管理者です。",
    ),
    (
        "Nobody else is in it. Only the owner key can bring you back.",
        "ほかにメンバーはいません。戻るには所有者の鍵が必要です。",
    ),
    (
        "Nobody else is in it, so nobody can let you in again.",
        "ほかにメンバーがいないので、招待し直してくれる人はいません。",
    ),
    (
        "Without you, none of the others can invite or remove anybody.",
        "あなたが抜けると、残るメンバーは誰も人を招待したり外したりできなくなります。",
    ),
    (
        "Without you, none of the others can name or remove an admin.",
        "あなたが抜けると、残るメンバーは誰も管理者を任命したり外したりできなくなります。",
    ),
    (
        "To name an admin before you leave: kukuri topic admin add TOPIC PERSON",
        "抜ける前に管理者を任命するには: kukuri topic admin add トピック 相手",
    ),
    (
        "The owner key stays on this device. To keep it or pass it on: kukuri topic owner TOPIC --to FILE",
        "所有者の鍵はこの端末に残ります。保管したり渡したりするには: kukuri topic owner トピック --to ファイル",
    ),
    (
        "The owner key is not on this device, and stays where it is.",
        "所有者の鍵はこの端末にはなく、今ある場所にそのまま残ります。",
    ),
    ("Leave #{topic}? [y/N] ", "#{topic} から抜けますか？ [y/N] "),
    (
        "To leave all the same: /leave yes",
        "それでも抜けるには: /leave yes",
    ),
    (
        "you have left no private topic",
        "抜けた非公開トピックはありません",
    ),
    (
        "{topic}  (the owner key is on this device)",
        "{topic}  （所有者の鍵がこの端末にあります）",
    ),
    (
        "to give it to everybody in #{topic}, send the same line again",
        "#{topic} の全員に渡してよければ、同じ行をもう一度送ってください",
    ),
    (
        "{stands}, complete: the same as {members}",
        "{stands}、{members}と同じ内容で揃っています",
    ),
    (
        "{stands}, complete since {date}: the same as {members}",
        "{stands}、{date} 以降は{members}と同じ内容で揃っています",
    ),
    ("kept here: {used}", "保存量: {used}"),
    (
        "kept here: {used}, and {spared} of posts from before {date}",
        "保存量: {used}、ほかに {date} より前の投稿が {spared}",
    ),
    (
        "entries and profiles: {size}",
        "エントリとプロフィール: {size}",
    ),
    (
        "this machine keeps only some posts from before {date}: storage.topic_bytes_max is {most}",
        "{date} より前の投稿は、このマシンには一部だけ保存されています（storage.topic_bytes_max は {most}）",
    ),
    (
        "kept here: {used}, nothing from before {date}",
        "保存量: {used}、{date} より前は保存していません",
    ),
    ("{stored} of at most {most}", "{stored}（上限 {most}）"),
    (
        "this machine keeps no posts from before {date}: storage.topic_bytes_max is {most}",
        "{date} より前の投稿はこのマシンに保存されていません（storage.topic_bytes_max は {most}）",
    ),
    (
        "{why}: kukuri fetches no posts until you fix this, and then goes on by itself",
        "{why}。解消するまで、ほかの参加者の投稿は取得しません（解消すると自動で再開します）",
    ),
    (
        "kukuri can store posts again, and goes on fetching them",
        "保存できるようになったので、取得を再開します",
    ),
    (
        "{why}: kukuri has fetched no posts for {time}; it goes on by itself when you fix this",
        "{why}。{time}前から取得を止めています（解消すると自動で再開します）",
    ),
    ("the disk is full", "ディスクに空きがありません"),
    (
        "the disk has less free room than storage.disk_free_min",
        "ディスクの空きが storage.disk_free_min を下回っています",
    ),
    (
        "the database cannot be written",
        "データベースに書き込めません",
    ),
    (
        "the database fails (the log says more)",
        "データベースで問題が起きています（詳細はログ）",
    ),
    (
        "in step with {peer} for {time}, seen {ago} ago",
        "{peer} と{time}前から同じ内容（{ago}前に確認）",
    ),
    (
        "you have joined no topic; join one: kukuri topic join lobby",
        "参加しているトピックはありません。参加するには: kukuri topic join lobby",
    ),
    (
        "Topics to begin with: {topics}. They are open to all: anybody can post there,\n\
         and nothing there is official. To join one: kukuri join {first}",
        "はじめに参加できるトピック: {topics}。誰でも投稿できる場所で、公式の情報ではありません。\n\
         参加するには: kukuri join {first}",
    ),
    ("topic", "トピック"),
    ("state", "状態"),
    ("members", "参加者"),
    ("posts", "投稿"),
    ("unread", "未読"),
    ("last post", "最後の投稿"),
    ("{state}, {members} connected", "{state}、{members}と接続"),
    ("no node is running", "ノードは動いていません"),
    (
        "{posts}, {unread} unread, last one {time}",
        "{posts} 件、未読 {unread} 件、最後は {time}",
    ),
    (
        "looking for members; see how: kukuri explain {topic}",
        "参加者を探しています。経過を見るには: kukuri explain {topic}",
    ),
    (
        "no node is running; the next one looks for members: kukuri up",
        "ノードは動いていません。次に動くノードが参加者を探します: kukuri up",
    ),
    ("joined {topic}\n{next}", "参加しました: {topic}\n{next}"),
    (
        "topic hash      {id}\ntracker secret  {secret}\nBoth follow from the name #{name}; neither is secret.",
        "トピックのハッシュ  {id}\nトラッカーの値      {secret}\nどちらも名前 #{name} から決まり、秘密ではありません。",
    ),
    (
        "left {topic}; you can still read its posts",
        "{topic} から抜けました。投稿は引き続き読めます",
    ),
    (
        "You leave #{topic} on all your devices. You can still read its posts, but get no new ones.",
        "自分のすべての端末で #{topic} から抜けます。これまでの投稿は読めますが、新しい投稿は届きません。",
    ),
    (
        "This ends the talk for both of you.",
        "この会話は、相手の側でも終わります。",
    ),
    (
        "To come back, you need a new ticket.",
        "戻るには、新しい招待券が必要です。",
    ),
    (
        "private topics that you have left:",
        "抜けた非公開トピック:",
    ),
    (
        "This deletes #{topic} from this device for ever, with {posts}. Your other devices and your backups keep their copies.",
        "#{topic}（{posts}）をこの端末から完全に消去します。ほかの端末とバックアップには残ります。",
    ),
    (
        "The owner key of #{topic} goes too. To keep it: kukuri topic owner id:{id} --to FILE",
        "#{topic} の所有者の鍵も消えます。残すには: kukuri topic owner id:{id} --to ファイル",
    ),
    (
        "No member has heard yet that you left, and afterwards this device cannot tell them.",
        "あなたが抜けたことは、まだどのメンバーにも届いていません。消去すると、この端末からは伝えられなくなります。",
    ),
    ("Erase #{topic}? [y/N] ", "#{topic} を消去しますか？ [y/N] "),
    (
        "#{topic} is erased from this device",
        "#{topic} をこの端末から消去しました",
    ),
    (
        "#{topic} and its owner key are erased from this device",
        "#{topic} とその所有者の鍵をこの端末から消去しました",
    ),
];

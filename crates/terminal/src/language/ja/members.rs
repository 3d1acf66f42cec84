//! Private topics: the help by paragraph, and what the commands say.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Join, leave and list topics; make private ones and decide who belongs to them",
        "トピックに参加する、退出する、一覧を表示する。非公開のトピックを作り、メンバーを決める",
    ),
    (
        "Make a private topic: only people with a ticket of yours can find it, read it and post in it",
        "非公開のトピックを作る。見つけて、読んで、投稿できるのは、あなたの招待券を持つ人だけ",
    ),
    (
        "Only invited people can join",
        "招待された人だけが参加できる",
    ),
    (
        "You own the topic. Only members can find it, read it and post in it. A member can copy what they\n\
         read, and their database is not encrypted.",
        "トピックの所有者はあなたです。見つけて、読んで、投稿できるのはメンバーだけです。メンバーは読んだものを\n\
         写せます。メンバーのデータベースは暗号化されません。",
    ),
    (
        "Print a ticket with which somebody can join a private topic",
        "非公開のトピックに参加するための招待券を表示する",
    ),
    (
        "The ticket is for one person",
        "招待券を一人だけのものにする",
    ),
    (
        "The ticket ends after this time: 90s, 15m, 12h or 30d; 'never' for no end",
        "招待券の有効期間。90s、15m、12h、30d など。never で期限なし",
    ),
    (
        "Also show the ticket as a QR code, on standard error",
        "招待券を QR コードでも標準エラー出力に表示する",
    ),
    (
        "Write the ticket into this new file, which only you can read",
        "招待券を、自分だけが読める新しいファイルに書く",
    ),
    (
        "Anybody who sees the ticket can join, so send it only to the person whom you invite. Read the five\n\
         words to each other: if they are the same on both sides, nobody has exchanged the ticket. One member\n\
         must be online when somebody joins.",
        "招待券を見た人は誰でも参加できます。招待する相手だけに送ってください。五つの言葉を互いに読み上げて、\n\
         両方で同じなら、招待券はすり替えられていません。参加するときは、メンバーが一人オンラインでいる必要が\n\
         あります。",
    ),
    (
        "Join a private topic with a ticket",
        "招待券で非公開のトピックに参加する",
    ),
    (
        "File with the ticket; - is standard input; without it, kukuri asks on the terminal",
        "招待券のファイル。- は標準入力。省略すると端末で尋ねる",
    ),
    ("Do not ask whether to join", "参加するかどうかを尋ねない"),
    (
        "Seconds to wait for a member who lets you in",
        "入れてくれるメンバーを待つ秒数",
    ),
    (
        "kukuri shows the topic, who invites you and five words, and asks before it joins. If no member is\n\
         online, your node asks again whenever it runs.",
        "kukuri はトピック、招待した人、五つの言葉を示し、参加する前に尋ねます。オンラインのメンバーがいなければ、\n\
         ノードが動いているときに何度でも頼みます。",
    ),
    (
        "List the open invites of a private topic, or close them",
        "非公開のトピックの有効な招待を一覧にする、または取り消す",
    ),
    (
        "Close an invite, so that nobody else can join by it",
        "招待を取り消し、もう誰もそれで参加できないようにする",
    ),
    (
        "At least the first 8 digits of its id, or 'all'",
        "ID の最初の 8 桁以上、または all",
    ),
    (
        "People who have joined by an invite stay members when you close it.",
        "招待を取り消しても、それで参加した人はメンバーのままです。",
    ),
    (
        "List the members of a private topic with their devices",
        "非公開のトピックのメンバーと端末を一覧にする",
    ),
    (
        "Remove somebody from a private topic, and give the others a new secret",
        "非公開のトピックから人を外し、ほかのメンバーに新しい秘密を渡す",
    ),
    (
        "Also undo what they did as an admin after this line of 'kukuri topic log': at least 8 digits",
        "kukuri topic log のこの行より後に管理者としてしたことも取り消す。8 桁以上",
    ),
    (
        "Do not ask whether to remove them",
        "外すかどうかを尋ねない",
    ),
    (
        "They keep what they have read, and can read nothing new. kukuri also closes all open invites. Only\n\
         the owner can remove an admin.",
        "外された人は、読んだものを持ち続けますが、新しいものは読めません。有効な招待もすべて取り消されます。\n\
         管理者を外せるのは所有者だけです。",
    ),
    (
        "Decide who may invite and remove people in a private topic",
        "非公開のトピックで人を招待し外せる人を決める",
    ),
    (
        "Let a member invite and remove people",
        "メンバーが人を招待し外せるようにする",
    ),
    (
        "Only the owner can name admins, and only the owner can remove them.",
        "管理者を決められるのも、管理者を外せるのも、所有者だけです。",
    ),
    (
        "Move the owner key of a private topic to a file or back, or join again with it",
        "非公開のトピックの所有者の鍵をファイルに移す、戻す、またはその鍵で参加し直す",
    ),
    (
        "Move the owner key into this new file, which only you can read",
        "所有者の鍵を、自分だけが読める新しいファイルに移す",
    ),
    ("Also leave the key on this device", "鍵をこの端末にも残す"),
    (
        "Bring the owner key from this file to this device",
        "所有者の鍵をこのファイルからこの端末に戻す",
    ),
    (
        "The holder of the owner key decides for ever who is an admin of the topic, and who is not. Keep the\n\
         file away from your devices, so that a thief of one of them cannot take the topic. Give a copy to one\n\
         person whom you trust. To name or remove an admin, bring the key back.",
        "所有者の鍵を持つ人は、誰が管理者かをいつまでも決められます。ファイルは端末とは別の場所に置いてください。\n\
         端末を盗まれても、トピックは奪われません。信頼できる一人に写しを渡してください。管理者を決めたり外したり\n\
         するときは、鍵を戻してください。",
    ),
    (
        "Give a private topic a new secret",
        "非公開のトピックに新しい秘密を作る",
    ),
    (
        "kukuri does this by itself each week, and when somebody is removed. Do it yourself if you think that\n\
         somebody has copied the secret.",
        "kukuri は毎週、また人が外されたときに、自動でこれをします。誰かが秘密を写したと思うときは、自分で実行\n\
         してください。",
    ),
    (
        "Show the log of a private topic: who joined, was removed or became an admin",
        "非公開のトピックで、誰がいつ、誰を入れ、外し、管理者にしたかを表示する",
    ),
    (
        "Each line is signed, and kukuri has checked it.",
        "どの行にも署名があり、kukuri が確かめています。",
    ),
    (
        "Show what others wrote for you in all topics: mentions, answers, reactions and requests",
        "全トピックであなた宛てに届いたものを表示する（メンション、返信、リアクション、申し込み）",
    ),
    (
        "Show only the requests, also those of people with whom you never wrote",
        "申し込みだけを表示する。やり取りしたことのない人のものも含む",
    ),
    (
        "Decline a request: at least the first 8 digits of its id. The sender is not told",
        "申し込みを「いまはしない」にする。ID の先頭 8 桁以上を指定。相手には伝わらない",
    ),
    (
        "Talk with one person: ask them, or accept their request",
        "一人の相手と会話する。会話を申し込む、または相手の申し込みを受ける",
    ),
    (
        "kukuri makes a private topic for the two of you, and sends a request through a topic that you share.\n\
         The others there can see that you asked somebody, but not whom. The request ends after 14 days.",
        "二人だけの非公開トピックを作り、共通のトピックを通して申し込みを送ります。そのトピックのほかの人には、\n\
         誰かに申し込んだことは見えますが、相手は分かりません。申し込みは 14 日で終わります。",
    ),
    (
        "Invite everybody who is in this topic",
        "このトピックにいる全員を招待する",
    ),
    (
        "Do not invite this person; may be given several times",
        "この人は招待しない。複数回指定できる",
    ),
    (
        "Join by a request in your inbox: at least the first 8 digits of its id",
        "受信箱の申し込みで参加する。ID の先頭 8 桁以上を指定",
    ),
    (
        "With --from, everybody in the other topic gets a request: all its members, or in a public topic those who\n\
         wrote there lately or are connected. Use it if you lost the owner key, or if somebody stole it.",
        "--from を付けると、元のトピックの全員に招待が届きます。公開トピックでは、最近書いた人と接続中の人に\n\
         届きます。所有者の鍵をなくしたときや盗まれたときに使ってください。",
    ),
    (
        "Also list the invites that are used up, ended or closed",
        "使用済み、期限切れ、取り消し済みの招待も表示する",
    ),
    (
        "A note for 'kukuri topic invites', such as whom it is for; only your devices see it",
        "kukuri topic invites に表示するメモ。誰宛てかなど。自分の端末でだけ見える",
    ),
    (
        "Join again with the owner key on this device, and remove your earlier member keys",
        "この端末にある所有者の鍵で参加し直し、以前の自分のメンバーの鍵を外す",
    ),
    (
        "Use --return after you left, or after you lost a device that had your member key. Once your node has\n\
         met another member, it closes all invites and removes your earlier member keys.",
        "--return は、抜けたあとや、メンバーの鍵が入った端末をなくしたあとに使います。ノードがほかのメンバーに\n\
         会うと、招待をすべて取り消し、以前の自分のメンバーの鍵を外します。",
    ),
    (
        "If they have asked you, you accept. If the talk is there already, it stays the same one, unless one of\n\
         you has left it, or they ask to begin anew.",
        "相手から申し込みが届いていれば、それを受けます。会話がすでにあれば、同じ会話のままです。ただし、\n\
         どちらかが抜けたときや、相手が新しく始めたいと申し込んだときは、新しい会話になります。",
    ),
    (
        "Do not ask whether to begin anew, if they want to",
        "相手が会話を新しく始めたいときも、確認しない",
    ),
];

pub const SAID: Pairs = &[
    ("arrived after the removal", "外されたあとに届いた投稿"),
    (
        "the owner key is on this device and in {file}",
        "所有者の鍵はこの端末と {file} にあります",
    ),
    (
        "the owner key is in {file} and not on this device any more",
        "所有者の鍵は {file} に移り、この端末にはもうありません",
    ),
    (
        "{topic} is a private topic, and you own it\n\
         Only people whom you invite can find it, read it and post in it.\n\
         Members can copy what they read, and their database is not encrypted.\n\
         This part of kukuri is new, and nobody outside has reviewed it.\n\
         invite somebody: kukuri topic invite {name}",
        "{topic} は非公開のトピックで、所有者はあなたです\n\
         見つけて、読んで、投稿できるのは、あなたが招待した人だけです。\n\
         メンバーは読んだものを写せます。メンバーのデータベースは暗号化されません。\n\
         この機能は新しく、外部の人による検証はまだ受けていません。\n\
         招待する: kukuri topic invite {name}",
    ),
    (
        "This ticket is for one person.",
        "この招待券は一人だけのものです。",
    ),
    (
        "Everybody who has this ticket can join.",
        "この招待券を持つ人は誰でも参加できます。",
    ),
    ("It ends in {time}.", "あと {time} で期限が切れます。"),
    ("It has no end.", "期限はありません。"),
    (
        "They see these words if nobody has exchanged it: {words}",
        "すり替えられていなければ、相手にも同じ言葉が見えます: {words}",
    ),
    ("it has no end", "期限なし"),
    ("it has ended", "期限切れ"),
    ("it ends in {time}", "あと {time} で期限切れ"),
    (
        "ticket for the private topic #{topic}\n\
         invited by {by}\n\
         {end}\n\
         safety words: {words}\n\
         Ask the person who invites you for the words. If their words differ, do not join.",
        "非公開のトピック #{topic} の招待券\n\
         招待した人: {by}\n\
         {end}\n\
         確認の言葉: {words}\n\
         招待した人に言葉を尋ねてください。違っていたら参加しないでください。",
    ),
    ("#{topic} (private)", "#{topic}（非公開）"),
    (
        "{standing}: kukuri goes on asking while your node runs",
        "{standing}。ノードが動いている間、kukuri は頼み続けます",
    ),
    (
        "{standing}: ask an admin for a ticket, unless you removed only this device",
        "{standing}。この端末だけを外したのでなければ、管理者に招待券を頼んでください",
    ),
    (
        "{standing}: ask an admin for a ticket",
        "{standing}。管理者に招待券を頼んでください",
    ),
    (
        "the secret of the topic is not here yet: a member who has it must be online",
        "トピックの秘密がまだ届いていません。持っているメンバーがオンラインになる必要があります",
    ),
    ("owner", "所有者"),
    ("admin", "管理者"),
    ("member", "メンバー"),
    ("role", "役割"),
    ("came", "参加した時"),
    (
        "Without this device nobody can name admins. Keep the owner key in a file elsewhere: kukuri topic owner {topic} --to owner.key",
        "この端末がないと、誰も管理者を決められません。所有者の鍵をファイルに移し、別の場所に置いてください: kukuri topic owner {topic} --to owner.key",
    ),
    (
        "Only you can invite and remove people. Name a second admin: kukuri topic admin add {topic} PERSON",
        "人を招待したり外したりできるのは、あなただけです。二人目の管理者を決めてください: kukuri topic admin add {topic} 人",
    ),
    ("private topics", "非公開のトピック"),
    ("devices", "端末"),
    ("last seen", "最後に見えた時"),
    ("now", "今"),
    ("no invite is open", "有効な招待はありません"),
    ("invite", "招待"),
    ("for", "対象"),
    ("ends", "期限"),
    ("used by", "使った人"),
    ("one person", "一人"),
    ("everybody with the ticket", "招待券を持つ全員"),
    ("has ended", "期限切れ"),
    ("in {time}", "あと {time}"),
    ("{who} founded the topic", "{who} がトピックを作りました"),
    (
        "{who} made {member} an admin",
        "{who} が {member} を管理者にしました",
    ),
    ("{who} removed {member}", "{who} が {member} を外しました"),
    (
        "{who} made a ticket for one person",
        "{who} が一人用の招待券を作りました",
    ),
    ("{who} made a ticket", "{who} が招待券を作りました"),
    (
        "{who} closed all invites",
        "{who} がすべての招待を取り消しました",
    ),
    (
        "{who} closed the invite {invite}",
        "{who} が招待 {invite} を取り消しました",
    ),
    (
        "{who} joined by the invite {invite}",
        "{who} が招待 {invite} で参加しました",
    ),
    (
        "{who} joined by the owner key",
        "{who} が所有者の鍵で参加しました",
    ),
    (
        "You joined by the owner key. Keep your node running until a member is online: kukuri up",
        "所有者の鍵で参加しました。メンバーがオンラインになるまでノードを動かしておいてください: kukuri up",
    ),
    ("the owner key", "所有者の鍵を持つ人"),
    ("{what} (device {device})", "{what}（端末 {device}）"),
    ("does not count: {what}", "無効: {what}"),
    (
        "A backup brings your keys back if this device breaks: kukuri backup FILE",
        "この端末が壊れても、バックアップがあれば鍵を戻せます: kukuri backup FILE",
    ),
    (
        "{who} wrote more changes to the list of members than one may. A removal ends that.",
        "{who} がメンバーの記録を上限より多く変更しました。メンバーから外すと止まります。",
    ),
    (
        "Several people came by a ticket for one: {names}. Remove those whom you did not invite.",
        "一人用の招待券で複数の人が参加しました（{names}）。心当たりのない人は外してください。",
    ),
    (
        "The device {device} is no member, but found where this topic meets. kukuri then changes the secret.",
        "メンバーではない端末 {device} が、このトピックの接続先を見つけました。この場合、kukuri は秘密を替えます。",
    ),
    (
        "{who} added the device {device}",
        "{who} が端末 {device} を加えました",
    ),
    (
        "{who} removed the device {device}",
        "{who} が端末 {device} を外しました",
    ),
    (
        "{who} gave the topic a new secret",
        "{who} がトピックに新しい秘密を作りました",
    ),
    ("{who} is a member now", "{who} がメンバーになりました"),
    (
        "{who} is not a member any more",
        "{who} はもうメンバーではありません",
    ),
    ("{who} is an admin now", "{who} が管理者になりました"),
    (
        "you are in #{topic}, with {members}; chat: kukuri join {argument}",
        "#{topic} に参加しました（ほかに {members}）。会話する: kukuri join {argument}",
    ),
    ("somebody", "誰か"),
    ("the ticket is in {file}", "招待券を {file} に書きました"),
    ("Join? [y/N] ", "参加しますか? [y/N] "),
    (
        "looking for another member, for up to {n} seconds",
        "ほかのメンバーを探しています（最長 {n} 秒）",
    ),
    (
        "looking for a member who lets you in (Ctrl-C leaves; your node goes on asking whenever it runs)",
        "入れてくれるメンバーを探しています（Ctrl-C で終了。ノードは動くたびに頼み続けます）",
    ),
    ("paste the ticket: ", "招待券を貼り付けてください: "),
    (
        "paste the ticket, then press {key}:",
        "招待券を貼り付けて、{key} を押してください:",
    ),
    (
        "closed: {n}; nobody can join by them",
        "取り消した招待: {n}。もう誰もそれで参加できません",
    ),
    (
        "Remove {who} from {topic}? They keep what they have read. [y/N] ",
        "{topic} から {who} を外しますか? 読んだものは相手に残ります。[y/N] ",
    ),
    (
        "{who} is removed; all invites are closed, and the others get a new secret",
        "{who} を外しました。招待はすべて取り消され、ほかのメンバーに新しい秘密が渡ります",
    ),
    (
        "{who} can invite and remove people now",
        "{who} は人を招待し外せるようになりました",
    ),
    (
        "{topic} has a new secret",
        "{topic} の秘密が新しくなりました",
    ),
    (
        "#{topic} waits for a member who lets you in; keep your node running: kukuri up",
        "#{topic} は、参加を受け付けるメンバーを待っています。ノードを動かし続けてください: kukuri up",
    ),
    (
        "you are in #{topic}; chat: kukuri join {argument}",
        "#{topic} に参加しました。チャット: kukuri join {argument}",
    ),
    (
        "{who} lets you in as soon as both of your nodes run; keep yours running: kukuri up",
        "両方のノードが動くと、{who} さんとの会話に入れます。ノードを動かし続けてください: kukuri up",
    ),
    (
        "{who} is asked. You can write already: kukuri join {argument}\n\
         Keep your node running, so that {who} can come in: kukuri up",
        "{who} さんに申し込みました。もう書き始められます: kukuri join {argument}\n\
         {who} さんが入れるように、ノードを動かし続けてください: kukuri up",
    ),
    (
        "you talk with {who}; chat: kukuri join {argument}",
        "{who} さんとの会話です。チャット: kukuri join {argument}",
    ),
    (
        "not now; {who} is not told",
        "いまはしません。{who} さんには伝わりません",
    ),
    (
        "requests of people with whom you never wrote: {n}; see them: kukuri inbox --requests",
        "やり取りしたことのない人からの申し込み: {n} 件。表示する: kukuri inbox --requests",
    ),
    (
        "{who} asks to talk. You are both in #{topic}. Only the two of you could read it.",
        "{who} さんから会話の申し込み。#{topic} で一緒です。読めるのは二人だけです。",
    ),
    (
        "{who} invites you to the private topic #{name}, through #{topic}.",
        "{who} さんから非公開トピック #{name} への招待（#{topic} 経由）。",
    ),
    (
        "yes: {yes}\n\
         not now, and {who} is not told: kukuri inbox --not-now {id}",
        "受ける: {yes}\n\
         いまはしない（{who} さんには伝わりません）: kukuri inbox --not-now {id}",
    ),
    ("invited: {people}", "招待しました: {people}"),
    (
        "invited, and not reached yet: {people}. They get the invite when they are back.",
        "招待しましたが、まだ届いていません: {people}。戻ったときに届きます。",
    ),
    (
        "{who} sent you a request; see it: kukuri inbox",
        "{who} さんから申し込みが届きました。表示する: kukuri inbox",
    ),
    ("waits for {who}", "{who} さん待ち"),
    ("{topic} (talk)", "{topic}（会話）"),
    (
        "private topic: only the two of you can read it",
        "非公開トピック: 読めるのは二人だけ",
    ),
    (
        "another member has heard of it",
        "ほかのメンバーに届きました",
    ),
    (
        "no member has heard of it yet; your device {device} has it, and passes it on while it runs",
        "まだどのメンバーにも届いていません。あなたの端末 {device} には届いていて、動いている間にメンバーへ伝えます",
    ),
    (
        "no member has heard of it yet; keep your node running: kukuri up",
        "まだどのメンバーにも届いていません。ノードを動かし続けてください: kukuri up",
    ),
    (
        "#{topic}: your latest removal, invite or leave: {heard}",
        "#{topic}: 最後に行った除外・招待・退出: {heard}",
    ),
    (
        "#{topic}: no backup of this device knows its members yet; make one: kukuri backup FILE",
        "#{topic}: メンバーを含む、この端末のバックアップがまだありません。作成してください: kukuri backup FILE",
    ),
    (
        "Only the devices that the ticket names can let them in: this one, and members who are connected now.",
        "参加を受け付けられるのは、招待券に書かれた端末（この端末と、いま接続中のメンバー）だけです。",
    ),
    (
        "Nobody else is in the topic yet, so one of your devices must run when they join.",
        "ほかのメンバーがまだいないので、相手が参加するときは自分の端末を動かしておいてください。",
    ),
    ("has left", "退出済み"),
    ("label", "メモ"),
    ("closed", "終了"),
    (
        "Somebody who has left can return with a backup. An admin ends that: kukuri topic remove TOPIC PERSON",
        "退出した人は、バックアップを使って戻れることがあります。管理者が外すと戻れなくなります: kukuri topic remove トピック 相手",
    ),
    (
        "the invite {invite} is used up",
        "招待 {invite} は使用済みになりました",
    ),
    (
        "{who} tried to join, and was refused",
        "{who} が参加しようとしましたが、断られました",
    ),
    (
        "you are in #{topic} already",
        "#{topic} にはすでに参加しています",
    ),
    (
        "{who} is removed on this device, but still gets posts from members who have not heard of it",
        "この端末では {who} を外しました。まだ知らないメンバーからは、引き続き投稿が届きます",
    ),
    (
        "closed on this device: {n}; members who have not heard of it still let people in",
        "この端末で取り消した招待: {n}。まだ知らないメンバーは、引き続き参加を受け付けます",
    ),
    (
        "{who} wants to begin your talk anew. Somebody who stole their device could ask this too.\n\
         Ask {who} for the safety words by another way: {words}\n\
         If you accept, you leave the old talk, and can still read it.",
        "{who} さんから、会話を新しく始めたいという申し込み。端末を盗んだ人も同じ申し込みができます。\n\
         別の手段で {who} さんに照合ワードを確かめてください: {words}\n\
         受けると前の会話から抜けます。前の会話は引き続き読めます。",
    ),
    ("Begin anew? [y/N] ", "新しく始めますか？ [y/N] "),
    (
        "If you had a talk before, {who} sees these safety words: {words}",
        "前にも会話があった場合、{who} さんには次の照合ワードが表示されます: {words}",
    ),
    (
        "this talk is over; begin a new one: kukuri talk {who}",
        "この会話は終わりました。新しく始める: kukuri talk {who}",
    ),
    ("talk is over", "会話は終了"),
    (
        "you are in #{topic} with a new member key",
        "新しいメンバーの鍵で #{topic} に参加しました",
    ),
    (
        "All invites are closed, and your earlier member keys are removed.",
        "招待をすべて取り消し、以前のメンバーの鍵を外しました。",
    ),
    (
        "Once your node has met another member, it closes all invites and removes your earlier member keys.",
        "ノードがほかのメンバーに会うと、招待をすべて取り消し、以前のメンバーの鍵を外します。",
    ),
];

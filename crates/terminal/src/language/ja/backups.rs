//! Backups, devices and erasing: the help by paragraph, and what the commands say.

use super::Pairs;

pub const HELP: Pairs = &[
    (
        "Make a backup: your identity, your topics and all posts in one sealed file",
        "バックアップを作る。身元、トピック、すべての投稿を一つの封じたファイルに入れる",
    ),
    (
        "Restore a profile from a backup, on this or another machine",
        "バックアップからプロファイルを復元する。このマシンでも別のマシンでもよい",
    ),
    (
        "The file to write, which only you can read; - is standard output",
        "書き出すファイル。自分だけが読める。- は標準出力",
    ),
    (
        "Replace the file if it exists, without a question",
        "ファイルがあれば、尋ねずに置き換える",
    ),
    (
        "Include everybody's files that are on this device, not only your own and the kept ones",
        "自分のファイルと残すファイルだけでなく、この端末にある全員のファイルを入れる",
    ),
    (
        "Replace an earlier backup even if it holds files that the new one lacks",
        "新しいバックアップに入らないファイルが以前のバックアップにあっても、置き換える",
    ),
    (
        "File whose first line is the passphrase of the backup; without it, kukuri asks on the terminal",
        "最初の行がバックアップのパスフレーズであるファイル。省略すると端末で尋ねる",
    ),
    (
        "Each of your devices is you: with the same name, topics and muted people.",
        "どの端末もあなたとして使えます。名前、トピック、隠した人は共通です。",
    ),
    (
        "Make a ticket for another device that is to be you, and wait for it",
        "自分の別の端末のための券を作り、その端末を待つ",
    ),
    (
        "On the other device, run 'kukuri device accept' and paste the ticket. The first device that uses it becomes you:\n\
         show it to nobody. It is for one device, and ends after 10 minutes or with this command. Both devices need\n\
         a common network or the internet.",
        "もう一方の端末で kukuri device accept を実行し、券を貼り付けてください。最初に使った人が、あなたとして\n\
         扱われます。ほかの人には見せないでください。券は端末 1 台のためのもので、10 分後か、このコマンドと共に\n\
         終わります。両方の端末に、共通のネットワークかインターネットが必要です。",
    ),
    (
        "List your devices with the private topics that they can read",
        "自分の端末と、それぞれが読める非公開のトピックを一覧にする",
    ),
    (
        "The backup; - is standard input",
        "バックアップのファイル。- は標準入力",
    ),
    (
        "The file holds your identity, the keys of your private topics, the whole database, and those files on\n\
         this device that you posted from any device or keep. A passphrase seals it. You can make a backup while\n\
         your node runs. kukuri reads the file back before it says that it is done, names each key that the file\n\
         lacks, and counts the files that it leaves out. The file does not hold config.toml.",
        "バックアップには、あなたの身元、非公開のトピックの鍵、データベース全体と、この端末にあるファイルのうち\n\
         自分が投稿したもの（どの端末からでも）と残すと決めたものが入り、パスフレーズで封じられます。ノードが動いて\n\
         いる間も作れます。kukuri は読み返してから、できたと伝えます。入っていない鍵と、入れなかったファイルの数も\n\
         知らせます。config.toml は入りません。",
    ),
    (
        "kukuri never replaces a profile: the profile that you name must be a new one. It gets the identity, the\n\
         topics and the posts of the backup, and device keys of its own. A lost device can still read your\n\
         private topics until you remove it with --lost; on a terminal, kukuri asks. Then follow the checklist\n\
         of 'kukuri device list'.",
        "kukuri はプロファイルを上書きしません。新しいプロファイルを指定してください。バックアップの身元、トピック、\n\
         投稿を受け継ぎ、端末の鍵は新しくなります。なくした端末は、--lost で外すまで非公開のトピックを読めます。\n\
         ターミナルで実行すると kukuri が尋ねます。その後は kukuri device list のチェックリストに従ってください。",
    ),
    (
        "Remove this lost device from your private topics for ever: its name, at least 8 digits of its key, 'all' or 'none'",
        "なくした端末を非公開のトピックから永久に外す。端末の名前、鍵の 8 桁以上、all、または none",
    ),
    (
        "Nobody can get into the lost devices: they were erased or destroyed",
        "なくした端末は消去済みか壊れていて、誰にも中を見られない",
    ),
    (
        "Your devices: add one, list them, remove a lost one",
        "自分の端末を追加し、一覧にし、なくしたものを外す",
    ),
    (
        "A full device can invite, remove, add devices and make a complete backup. A limited one reads, writes and\n\
         lets invited people in. On a terminal, kukuri asks; a script gets a limited one.",
        "全機能の端末は、招待する、外す、端末を追加する、完全なバックアップを作ることができます。制限付きの端末は、\n\
         読み書きと、招待された人の受け入れだけができます。ターミナルでは kukuri が尋ね、スクリプトでは制限付きになります。",
    ),
    (
        "Add a full device, which can invite, remove and make a complete backup",
        "全機能の端末を追加する。招待する、外す、完全なバックアップを作ることができる",
    ),
    (
        "Add a limited device, for example a server",
        "制限付きの端末を追加する。サーバーなどに向く",
    ),
    (
        "Make this device you, with a ticket from another one of yours",
        "自分の別の端末の券を使い、この端末をあなたの端末にする",
    ),
    (
        "Make the ticket on a full device with 'kukuri device add'. The profile here is a new one, or one with the\n\
         same identity, which keeps all its data. Stop its node first.",
        "券は全機能の端末で kukuri device add を実行して作ります。ここでは新しいプロファイルか、同じ身元の\n\
         プロファイルを使います。後者のデータはすべて残ります。先にそのノードを止めてください。",
    ),
    (
        "After you have removed a device, this also shows the checklist of what is left to do.",
        "端末を外した後は、残っている作業のチェックリストも表示します。",
    ),
    (
        "Name this device, or another one of yours",
        "この端末か、自分の別の端末に名前を付ける",
    ),
    (
        "Only your own devices see the name.",
        "名前が見えるのは自分の端末だけです。",
    ),
    ("The new name of the device", "端末の新しい名前"),
    (
        "Another device than this one, by its name or its first 8 digits",
        "対象にする別の端末。名前か最初の 8 桁",
    ),
    (
        "Remove a device from all private topics for ever",
        "端末をすべての非公開のトピックから永久に外す",
    ),
    (
        "Its name, or at least the first 8 digits that 'kukuri device list' shows",
        "端末の名前か、kukuri device list に出る最初の 8 桁以上",
    ),
    (
        "Nobody can get into the device: it was erased or destroyed",
        "端末は消去済みか壊れていて、誰にも中を見られない",
    ),
    ("Remove the device without a question", "尋ねずに端末を外す"),
    (
        "The device keeps what it has read, and your identity key. Somebody who gets into it may also find keys\n\
         of your private topics, so kukuri shows a checklist of what is left to do. Without --wiped, it asks\n\
         whether that is possible; with --yes, it assumes so.",
        "端末には、読んだものとあなたの身元の鍵が残ります。中を見られると非公開のトピックの鍵も渡るおそれがあるので、\n\
         kukuri は残っている作業のチェックリストを表示します。--wiped がなければ、そのおそれがあるかを尋ねます。\n\
         --yes を付けると、あるものとして扱います。",
    ),
    (
        "Save the keys and posts that can still be read from a damaged database",
        "壊れたデータベースから、まだ読める鍵と投稿を救出する",
    ),
    (
        "The database holds the keys of your private topics, their owner keys and all posts. kukuri copies what\n\
         it can still read into a new database, keeps the damaged one beside it, and says what is missing. It\n\
         changes nothing if it finds no damage. Stop the node first. The disk needs room for two copies.",
        "データベースには、非公開のトピックの鍵、所有者の鍵、すべての投稿が入っています。kukuri はまだ読めるものを\n\
         新しいデータベースに写し、壊れたものはその横に残して、足りないものを知らせます。壊れていなければ何も\n\
         変更しません。先にノードを止めてください。ディスクにはデータベース 2 つ分の空きが要ります。",
    ),
    (
        "Delete this profile and its keys from this device",
        "このプロファイルとその鍵を、この端末から消去する",
    ),
    (
        "kukuri deletes your identity key, the keys of your private topics and all posts from this device, and\n\
         tells nobody. Make a backup first, and stop the node. Your settings stay, and so does every file that\n\
         kukuri did not make. If something interrupts the command, run it again.",
        "身元の鍵、非公開のトピックの鍵、すべての投稿をこの端末から消します。ほかの人には知らせません。先に\n\
         バックアップを作り、ノードを止めてください。設定と、kukuri が作っていないファイルは残ります。途中で\n\
         止まったときは、もう一度実行してください。",
    ),
    (
        "Erase the profile without a question",
        "尋ねずにプロファイルを消去する",
    ),
];

pub const SAID: Pairs = &[
    (
        "kukuri seals the backup with a passphrase that you choose. Write it down and keep it apart\n\
         from the backup: without it nobody can open the file, not even you.",
        "kukuri はバックアップを、あなたが決めるパスフレーズで封じます。書き留めて、バックアップとは別の場所に\n\
         置いてください。これがないと、あなた自身を含め、誰もファイルを開けません。",
    ),
    (
        "the backup is in {file} ({size}); kukuri has read it back",
        "バックアップを {file} に書き（{size}）、読み返して確かめました",
    ),
    (
        "Keep it on another disk, and keep its passphrase: without it nobody can open the file.",
        "別のディスクに置き、パスフレーズも保管してください。これがないと誰もファイルを開けません。",
    ),
    (
        "{file} is there already. Replace it? [y/N] ",
        "{file} はもうあります。置き換えますか? [y/N] ",
    ),
    (
        "the backup went to {file}; kukuri cannot read it back from there",
        "バックアップを {file} に送りました。ここからは読み返して確かめることができません",
    ),
    (
        "paste the rest, or press Enter: ",
        "続きを貼り付けるか、Enter を押してください: ",
    ),
    ("copying the database", "データベースを写しています"),
    ("writing the backup", "バックアップを書いています"),
    ("reading the backup", "バックアップを読み返しています"),
    ("restoring the profile", "プロファイルを戻しています"),
    (
        "your own and kept files: {count} ({size})",
        "自分のファイルと残すファイル: {count} 件（{size}）",
    ),
    (
        "other files in the backup: {count} ({size})",
        "バックアップに入っているほかのファイル: {count} 件（{size}）",
    ),
    (
        "To have the other files in it too, add --all-files.",
        "ほかのファイルも入れるには --all-files を付けてください。",
    ),
    (
        "Files that exist only on this device, as far as it knows: {count} ({size}). To save them first: kukuri backup FILE --all-files",
        "この端末の知るかぎり、ここにしかないファイル: {count} 件（{size}）。先に保存するには: kukuri backup FILE --all-files",
    ),
    (
        "Your files that may exist only on {device}: {count} ({size}). This device lacks them, and knows of no other that has them.",
        "{device} にしかないかもしれない自分のファイル: {count} 件（{size}）。この端末にはなく、ほかに持っている端末も分かりません。",
    ),
    (
        "the profile has a new database; posts: {posts}, files: {files}",
        "プロファイルのデータベースを作り直しました。投稿: {posts} 件、ファイル: {files} 件",
    ),
    (
        "owner keys that were rescued: {topics}",
        "救出できた所有者の鍵: {topics}",
    ),
    (
        "your member key of #{topic} is not on this device; a backup or another device may have it",
        "#{topic} のメンバーの鍵はこの端末にありません。バックアップかほかの端末にあるかもしれません",
    ),
    (
        "the owner key of #{topic} is not on this device; a backup, a file or another device may have it",
        "#{topic} の所有者の鍵はこの端末にありません。バックアップ、ファイル、ほかの端末のどれかにあるかもしれません",
    ),
    (
        "come back with the owner key: kukuri topic owner {topic} --return",
        "所有者の鍵で戻れます: kukuri topic owner {topic} --return",
    ),
    (
        "not rescued: {topics}. Restore a backup, pair this device again, or ask an admin to remove you and for a ticket",
        "救出できなかったトピック: {topics}。バックアップから復元するか、この端末をもう一度ペアリングするか、管理者にいったん外してもらって招待券を頼んでください",
    ),
    (
        "an owner key was rescued into {file}; on a device that is in its topic: {command}",
        "所有者の鍵を {file} に救出しました。そのトピックに入っている端末で: {command}",
    ),
    (
        "files whose posts or records were lost: {count}; they are in {folder}",
        "投稿か記録が失われたファイル: {count} 件。{folder} にあります",
    ),
    (
        "your last backup is {file}; if something is missing: kukuri --profile NAME restore FILE",
        "最後のバックアップは {file} です。足りないものがあれば: kukuri --profile NAME restore FILE",
    ),
    (
        "the damaged database is now {file}; delete it when you miss nothing",
        "壊れたデータベースは {file} に移しました。足りないものがないと分かったら消してください",
    ),
    (
        "start your node, and members send back the posts that they hold: kukuri up",
        "ノードを起動すると、メンバーが持っている投稿は送り直されます: kukuri up",
    ),
    (
        "the database is not damaged; nothing was changed",
        "データベースは壊れていません。何も変更していません",
    ),
    (
        "other files, not in the backup: {count} ({size}); members who still have them can give them again",
        "バックアップに入っていないほかのファイル: {count} 件（{size}）。まだ持っているメンバーから取得し直せます",
    ),
    (
        "own or kept files that were missing or damaged, not in the backup: {count} ({size})",
        "見つからないか壊れていたため入っていない、自分のファイルと残すファイル: {count} 件（{size}）",
    ),
    ("device", "端末"),
    ("made this backup", "このバックアップを作った端末"),
    (
        "These devices of yours can read your private topics:",
        "あなたの次の端末が、非公開のトピックを読めます:",
    ),
    (
        "you are {who} again, with everything up to {time}",
        "{who} に戻りました。{time} までのすべてがあります",
    ),
    (
        "this device belongs to {topics}",
        "この端末は次のトピックに入っています: {topics}",
    ),
    (
        "the backup cannot open {topics}: ask an admin for a ticket",
        "このバックアップでは {topics} に入れません。管理者に招待券を頼んでください",
    ),
    (
        "this profile runs a second time, at {address}: its folder was copied. Both disturb each other. Stop one of them; for a second machine, use kukuri backup and {restore}",
        "このプロファイルは {address} でも動いています。フォルダーが写されたためで、互いに邪魔をします。どちらかを止めてください。二台目には kukuri backup と {restore} を使ってください",
    ),
    (
        "On your other device, run '{command}' and paste this ticket. The first device that uses it becomes you: show it to nobody.",
        "もう一方の端末で {command} を実行し、この券を貼り付けてください。最初に使った人が、あなたとして扱われます。ほかの人には見せないでください。",
    ),
    (
        "waiting for the other device, for 10 minutes (Ctrl-C ends the ticket)",
        "もう一方の端末を 10 分間待っています (Ctrl-C で券を無効にします)",
    ),
    (
        "waiting until the other device has your topics",
        "もう一方の端末がトピックを受け取るのを待っています",
    ),
    (
        "fetching the posts of your private topics",
        "非公開トピックの投稿を取得しています",
    ),
    (
        "looking for your other device",
        "もう一方の端末を探しています",
    ),
    (
        "its topics follow while the nodes of both devices run: kukuri up",
        "トピックは、両方の端末のノードが動いている間に届きます: kukuri up",
    ),
    ("topics: {here} of {all}", "トピック: {all} 件中 {here} 件"),
    (
        "you are {who} on this device, too",
        "この端末でもあなたは {who} です",
    ),
    ("topics: {n}", "トピック: {n} 件"),
    (
        "{device} is none of your devices any more",
        "{device} はもうあなたの端末ではありません",
    ),
    ("this device", "この端末"),
    (
        "you are in no private topic, so no device of yours is known to others",
        "非公開のトピックに入っていないので、ほかの人はあなたの端末を知りません",
    ),
    ("start your node: kukuri up", "ノードを起動する: kukuri up"),
    (
        "Which of them are lost? They are removed for ever. Type their digits, 'all', or nothing for none: ",
        "なくしたのはどれですか? 永久に外されます。桁か all を入力。なければそのまま Enter: ",
    ),
    (
        "earlier devices can still read your private topics: {devices}\n\
         remove a lost one: kukuri device remove DEVICE",
        "以前の端末はまだ非公開のトピックを読めます: {devices}\n\
         なくした端末を外す: kukuri device remove DEVICE",
    ),
    (
        "lost: {devices}; no member has heard of that yet. See what is left to do: kukuri device list",
        "なくした端末: {devices}。まだどのメンバーにも伝わっていません。残っている作業を見る: kukuri device list",
    ),
    (
        "The backup lacks your member key of {topics}, so a restored device needs a new ticket there. A full device makes a complete backup.",
        "このバックアップには {topics} のメンバーの鍵がないため、復元した端末には新しい招待券が要ります。全機能の端末なら完全なバックアップを作れます。",
    ),
    (
        "The backup lacks the owner key of {topics}. Keep the file or a backup of the device that has it.",
        "このバックアップには {topics} の所有者の鍵がありません。鍵のファイルか、鍵のある端末のバックアップを保管してください。",
    ),
    (
        "no backup knows the device that you paired last; make one: kukuri backup FILE",
        "最後に追加した端末は、まだバックアップに記録されていません。作ってください: kukuri backup FILE",
    ),
    (
        "make a new backup, which knows both devices: kukuri backup FILE",
        "両方の端末が記録されるよう、バックアップを作り直してください: kukuri backup FILE",
    ),
    (
        "This deletes the profile \"{profile}\" in {folder}: its identity key, the keys of its private topics, all posts and their files. Only a backup brings them back.",
        "{folder} のプロファイル「{profile}」を消します。身元の鍵、非公開のトピックの鍵、すべての投稿とそのファイルがなくなり、バックアップがなければ戻せません。",
    ),
    (
        "The owner keys of {topics} go with it. Your other devices do not have them, unless you copied them.",
        "{topics} の所有者の鍵も消えます。自分で写していなければ、ほかの端末にはありません。",
    ),
    (
        "kukuri cannot open the profile to see which owner keys go with it.",
        "プロファイルを開けないため、どの所有者の鍵が消えるかは分かりません。",
    ),
    (
        "Erase this profile for ever? [y/N] ",
        "このプロファイルを完全に消去しますか? [y/N] ",
    ),
    ("the profile is erased", "プロファイルを消去しました"),
    (
        "kukuri left these, which are settings or not its own:",
        "次のものは、設定か、kukuri が作ったものではないため残しました:",
    ),
    (
        "if you have other devices, remove this one there: {command}",
        "ほかの端末があれば、そちらでこの端末を外してください: {command}",
    ),
    (
        "A full device can invite, remove, add devices and make a complete backup. A limited one only reads,\n\
         writes and lets invited people in, which suits a server. Add a full device? [Y/n] ",
        "全機能の端末は、招待する、外す、端末を追加する、完全なバックアップを作ることができます。制限付きの端末は\n\
         読み書きと招待された人の受け入れだけができ、サーバーに向いています。全機能の端末にしますか? [Y/n] ",
    ),
    (
        "{device} is you now, too, as a full device",
        "{device} もあなたの端末になりました（全機能）",
    ),
    (
        "{device} is you now, too, as a limited device",
        "{device} もあなたの端末になりました（制限付き）",
    ),
    ("kind", "種類"),
    ("full", "全機能"),
    ("limited", "制限付き"),
    (
        "the device {device} is called {name} now",
        "端末 {device} の名前を {name} にしました",
    ),
    (
        "Remove the device {device} for ever? It keeps what it has read. [y/N] ",
        "端末 {device} を永久に外しますか? 読んだものは端末に残ります。[y/N] ",
    ),
    (
        "Could somebody get into the device? Say no only if it was erased or destroyed. [Y/n] ",
        "誰かに端末の中を見られるおそれはありますか? 消去済みか壊れている場合だけ n と答えてください。[Y/n] ",
    ),
    (
        "Were owner keys on it? They are on the device on which you made a private topic, unless you moved them. [Y/n] ",
        "その端末に所有者の鍵はありましたか? 鍵は、移していなければ、非公開のトピックを作った端末にあります。[Y/n] ",
    ),
    (
        "{device} is removed from {topics}",
        "{device} を {topics} から外しました",
    ),
    (
        "{device} is noted as lost, but no key here can remove it",
        "{device} をなくした端末として記録しましたが、この端末の鍵では外せません",
    ),
    (
        "A thief could still read {topics}: ask an admin there to remove you and invite you again",
        "盗んだ人はまだ {topics} を読めるおそれがあります。管理者に頼んで、あなたをいったん外し、もう一度招待してもらってください",
    ),
    (
        "another device of yours has removed this one; to use it again, run 'kukuri erase' here and add it anew",
        "この端末は、あなたの別の端末から外されました。また使うには、ここで kukuri erase を実行してから追加し直してください",
    ),
    (
        "Your devices have stopped syncing, because a full one was removed. Pair each of the others again: kukuri device add",
        "全機能の端末が外されたため、端末間の同期を止めました。残りの端末をそれぞれ追加し直してください: kukuri device add",
    ),
    (
        "the checklist for a removed device is not done: kukuri device list",
        "外した端末のチェックリストが終わっていません: kukuri device list",
    ),
    (
        "Checklist after the removal of {devices}:",
        "{devices} を外した後のチェックリスト:",
    ),
    (
        "{device} acts as you and is not paired: pair it again or remove it, before you accept a ticket",
        "{device} はあなたとして動いていますが、この端末と同期していません。招待券を使う前に、追加し直すか外してください",
    ),
    (
        "A removed device could still accept the open requests of {people}: ask them to revoke these.",
        "{people} からの申し込みは、外した端末でもまだ受けられます。相手に取り消してもらってください。",
    ),
    (
        "This list lacks topics that only a removed device knew. A thief can still post as you in public topics; only a new identity ends that.",
        "外した端末だけが知っていたトピックは、このリストに載りません。盗んだ人は公開トピックにあなたとして投稿できます。これを止めるには身元を作り直すしかありません。",
    ),
    (
        "the device had a key of this talk. When all else is done, leave it and begin anew: kukuri topic leave {topic}, then kukuri talk {person}",
        "端末にこの会話の鍵がありました。ほかがすべて済んだら、退出して始め直してください: kukuri topic leave {topic} の後に kukuri talk {person}",
    ),
    (
        "the device had the owner key. Make a new topic, send its tickets by another way, and leave this one",
        "端末に所有者の鍵がありました。新しいトピックを作って招待券を別の方法で送り、このトピックからは退出してください",
    ),
    (
        "the device had your member key. Replace that key: kukuri topic owner {topic} --return",
        "端末にあなたのメンバーの鍵がありました。鍵を取り替えてください: kukuri topic owner {topic} --return",
    ),
    (
        "the device had your member key. Ask the owner to remove you, then for a ticket by another way",
        "端末にあなたのメンバーの鍵がありました。所有者にあなたをいったん外してもらい、招待券を別の方法で受け取ってください",
    ),
    (
        "the device had your member key. Ask an admin to remove you, then for a ticket by another way",
        "端末にあなたのメンバーの鍵がありました。管理者にあなたをいったん外してもらい、招待券を別の方法で受け取ってください",
    ),
    (
        "the device is still in. Remove it on a full device, or ask an admin to remove you",
        "端末はまだ入っています。全機能の端末で外すか、管理者にあなたを外してもらってください",
    ),
    (
        "removed, but no member has heard of it yet. Keep your node running: kukuri up",
        "外しましたが、まだどのメンバーにも伝わっていません。ノードを動かしておいてください: kukuri up",
    ),
    ("shut out", "締め出し済み"),
];

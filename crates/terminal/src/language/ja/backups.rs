//! Backups: the help by paragraph, and what the commands say.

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
        "The file holds your identity, the keys of your private topics and the whole database. A passphrase\n\
         seals it. You can make a backup while your node runs. kukuri reads the file back before it says that\n\
         it is done. It does not hold config.toml, nor an owner key that you have moved to a file.",
        "ファイルには、あなたの身元、非公開のトピックの鍵、データベース全体が入り、パスフレーズで封じられます。\n\
         ノードが動いている間も作れます。kukuri はファイルを読み返してから、できたと伝えます。config.toml と、\n\
         ファイルに移した所有者の鍵は入りません。",
    ),
    (
        "kukuri never replaces a profile: the profile that you name must be a new one. It gets the identity, the\n\
         topics and the posts of the backup, and device keys of its own. A lost device can still read your\n\
         private topics until you shut it out with --lost; on a terminal, kukuri asks. If a thief has your first\n\
         device, also ask an admin to remove you and invite you again.",
        "kukuri はプロファイルを上書きしません。新しいプロファイルを指定してください。バックアップの身元、トピック、\n\
         投稿を受け継ぎ、端末の鍵は新しくなります。なくした端末は、--lost で締め出すまで非公開のトピックを読めます。\n\
         端末で実行すると kukuri が尋ねます。最初の端末を盗まれたときは、管理者に頼んで、あなたをいったん外し、\n\
         もう一度招待してもらってください。",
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
        "File whose first line is the passphrase of the backup; without it, kukuri asks on the terminal",
        "最初の行がバックアップのパスフレーズであるファイル。省略すると端末で尋ねる",
    ),
    (
        "Your devices: add one, list them, shut out a lost one",
        "自分の端末を追加し、一覧にし、なくしたものを締め出す",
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
        "Make this device you, with a ticket from your first device",
        "最初の端末の券を使い、この端末をあなたの端末にする",
    ),
    (
        "Make the ticket on your first device with 'kukuri device add'. The profile here must be a new one.",
        "券は最初の端末で kukuri device add を実行して作ります。ここでは新しいプロファイルを使ってください。",
    ),
    (
        "List your devices with the private topics that they can read",
        "自分の端末と、それぞれが読める非公開のトピックを一覧にする",
    ),
    (
        "Shut a device out of all private topics for ever",
        "端末をすべての非公開のトピックからずっと締め出す",
    ),
    (
        "At least the first 8 digits that 'kukuri device list' shows",
        "kukuri device list に出る最初の 8 桁以上",
    ),
    (
        "Do not ask whether to shut it out",
        "締め出すかどうかを尋ねない",
    ),
    (
        "The device keeps what it has read, and can read nothing new in your private topics. It still has your\n\
         identity key. If a thief has it, also ask an admin to remove you and invite you again.",
        "端末は読んだものを持ち続けますが、非公開のトピックの新しいものは読めません。あなたの身元の鍵は残ります。\n\
         盗まれたときは、管理者に頼んで、あなたをいったん外し、もう一度招待してもらってください。",
    ),
    (
        "The backup; - is standard input",
        "バックアップのファイル。- は標準入力",
    ),
    (
        "Shut this lost device out of your private topics for ever: at least 8 digits of its key, 'all' or 'none'",
        "なくした端末を非公開のトピックからずっと締め出す。鍵の 8 桁以上、all、または none",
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
    ("restoring the database", "データベースを戻しています"),
    ("device", "端末"),
    ("made this backup", "このバックアップを作った端末"),
    (
        "These devices of yours can read your private topics:",
        "あなたの次の端末が、非公開のトピックを読めます:",
    ),
    (
        "Which of them are lost? They are shut out for ever. Type their digits, 'all', or nothing for none: ",
        "なくしたのはどれですか? ずっと締め出されます。桁か all を入力。なければそのまま Enter: ",
    ),
    (
        "earlier devices can still read your private topics: {devices}\n\
         shut a lost one out: kukuri device remove DEVICE",
        "以前の端末はまだ非公開のトピックを読めます: {devices}\n\
         なくした端末を締め出す: kukuri device remove DEVICE",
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
        "shut out: {devices}; this counts as soon as your node reaches a member",
        "締め出した端末: {devices}。ノードがメンバーの一人に届くと有効になります",
    ),
    (
        "this profile runs a second time, at {address}: its folder was copied. Both disturb each other. Stop one of them; for a second machine, use kukuri backup and kukuri restore",
        "このプロファイルは {address} でも動いています。フォルダーが写されたためで、互いに邪魔をします。どちらかを止めてください。二台目には kukuri backup と kukuri restore を使ってください",
    ),
    (
        "On your other device, run 'kukuri device accept' and paste this ticket. The first device that uses it becomes you: show it to nobody.",
        "もう一方の端末で kukuri device accept を実行し、この券を貼り付けてください。最初に使った人が、あなたとして扱われます。ほかの人には見せないでください。",
    ),
    (
        "waiting for the other device, for 10 minutes (Ctrl-C ends the ticket)",
        "もう一方の端末を 10 分間待っています (Ctrl-C で券を無効にします)",
    ),
    (
        "{device} is you now, too",
        "{device} もあなたの端末になりました",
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
    (
        "Shut out {device} for ever? It keeps what it has read. [y/N] ",
        "{device} をずっと締め出しますか? 読んだものは端末に残ります。[y/N] ",
    ),
    (
        "{device} is shut out of {topics}, and the others get a new secret",
        "{device} を {topics} から締め出しました。ほかの人に新しい秘密が渡ります",
    ),
    (
        "{device} is still in {topics}: the device that joined there first shuts it out when it is online. If that was {device} and somebody else has it now, ask an admin there to remove you and invite you again",
        "{device} はまだ {topics} に入っています。そこに最初に参加した端末がオンラインになると締め出します。それが {device} で、いまほかの人の手にあるなら、管理者に頼んで、あなたをいったん外し、もう一度招待してもらってください",
    ),
    (
        "{device} has your key for {topics}. If it was stolen, ask an admin there to remove you and invite you again",
        "{device} には {topics} のあなたの鍵が残っています。盗まれた場合は、管理者に頼んで、あなたをいったん外し、もう一度招待してもらってください",
    ),
    ("start your node: kukuri up", "ノードを起動する: kukuri up"),
];

//! `kukuri identity`, and the questions about keys and passphrases.

use super::Pairs;

pub const HELP: Pairs = &[
    ("The system's keyring", "システムのキーリング"),
    (
        "A file sealed with a passphrase",
        "パスフレーズで封じたファイル",
    ),
    (
        "Your identity: show it, set your name, copy or replace your key, move your keys",
        "自分の名前と鍵。表示、名前の設定、鍵の書き出しと入れ替え、保管場所の移動",
    ),
    (
        "kukuri takes no secret key as an argument. It asks for the key and does not show it, or reads it\n\
         from standard input.",
        "秘密鍵は引数では渡せない。kukuri は画面に出さずに尋ねるか、標準入力から読む。",
    ),
    (
        "Show your public keys, and where your keys are stored",
        "自分の公開鍵と、鍵の保管場所を表示する",
    ),
    (
        "Show or set your name",
        "自分の名前を表示する、または決める",
    ),
    (
        "Every member of your topics sees your name. Names are not unique: if two authors have the same name,\n\
         kukuri adds the beginning of their keys. The description has at most 500 characters, in one line or\n\
         several. An empty --about removes it.",
        "名前は、参加しているトピックの全員に見える。同じ名前の人が二人いれば、kukuri は鍵の先頭も\n\
         表示する。自己紹介は 500 文字まで、何行でも書ける。空の --about で消せる。",
    ),
    (
        "Your new name; without it and --about, the command shows the present one",
        "新しい名前。--about もなければ、今の名前を表示する",
    ),
    (
        "A few lines about you; - reads them from standard input",
        "短い自己紹介。- なら標準入力から読む",
    ),
    (
        "Print the secret key of the author, sealed with a passphrase",
        "投稿者の秘密鍵をパスフレーズで封じて出力する",
    ),
    (
        "Without --nsec, kukuri seals the key with a passphrase (NIP-49, ncryptsec1...). Many Nostr programs\n\
         can open such a key.",
        "--nsec がなければ、kukuri は鍵をパスフレーズで封じる（NIP-49、ncryptsec1...）。\n\
         多くの Nostr プログラムで開ける。",
    ),
    (
        "Print the key in the clear (nsec1...): anyone who sees it can post as you for ever",
        "鍵をそのまま出力する（nsec1...）。見た人はずっとあなたとして投稿できる",
    ),
    (
        "Do not ask whether the key may be shown in the clear",
        "鍵をそのまま表示してよいか尋ねない",
    ),
    (
        "File whose first line is the passphrase of the copy; without it, kukuri asks on the terminal",
        "一行目が写しのパスフレーズであるファイル。省略すると端末で尋ねる",
    ),
    (
        "Make another key the author of this profile",
        "別の鍵をこのプロファイルの投稿者にする",
    ),
    (
        "The key may be nsec1..., ncryptsec1... or 64 hexadecimal digits. The profile keeps its device keys.",
        "nsec1...、ncryptsec1...、64 桁の 16 進数を受け付ける。プロファイルのデバイス鍵は変わらない。",
    ),
    (
        "- reads the key from standard input; without it, kukuri asks on the terminal",
        "- なら鍵を標準入力から読む。省略すると端末で尋ねる",
    ),
    (
        "Do not ask whether the present identity may be replaced",
        "今の鍵を入れ替えてよいか尋ねない",
    ),
    (
        "File whose first line is the passphrase of an ncryptsec1... key; without it, kukuri asks on the terminal",
        "一行目が ncryptsec1... の鍵のパスフレーズであるファイル。省略すると端末で尋ねる",
    ),
    (
        "Move the keys of this profile to another store",
        "このプロファイルの鍵を別の置き場所に移す",
    ),
    (
        "kukuri writes the keys to the new store, reads them back, and only then removes them from the old\n\
         one. If something interrupts the move, run the same command again.",
        "kukuri は鍵を新しい場所に書き、読み戻して確かめてから、古い場所から消す。\n\
         途中で止まったときは、同じコマンドをもう一度実行する。",
    ),
    (
        "The store: the system's keyring, or a file sealed with a passphrase",
        "置き場所。システムのキーリングか、パスフレーズで封じたファイル",
    ),
];

pub const SAID: Pairs = &[
    (
        "waiting for the keyring; it may be asking for its password in a window of its own",
        "キーリングを待っています。別のウィンドウでパスワードを尋ねているかもしれません",
    ),
    (
        "No keyring is available here, so there is no safe place for the keys of this profile yet.\n\
         kukuri can keep them in {file}, sealed with a passphrase that you choose.\n\
         Keep the keys in that file? [y/N] ",
        "ここではキーリングが使えないため、このプロファイルの鍵を安全に置く場所がまだありません。\n\
         {file} に、あなたが決めるパスフレーズで封じて保管できます。\n\
         このファイルに鍵を保管しますか？ [y/N] ",
    ),
    ("passphrase: ", "パスフレーズ: "),
    (
        "wrong passphrase, try again: ",
        "パスフレーズが違います。もう一度: ",
    ),
    (
        "This profile has no keys yet. kukuri makes them now and keeps them in {vault}, sealed with a\n\
         passphrase that you choose. Without it nobody can open them, not even you.",
        "このプロファイルにはまだ鍵がありません。これから作り、あなたが決めるパスフレーズで封じて\n\
         {vault} に保管します。パスフレーズがなければ、あなたを含め誰も開けません。",
    ),
    (
        "kukuri moves the keys of this profile to {vault}, sealed with a passphrase that you\n\
         choose. Without it nobody can open them, not even you.",
        "このプロファイルの鍵を、あなたが決めるパスフレーズで封じて {vault} に移します。\n\
         パスフレーズがなければ、あなたを含め誰も開けません。",
    ),
    (
        "kukuri seals the copy with a passphrase that you choose. Without it nobody can open the\n\
         copy, not even you.",
        "kukuri は写しを、あなたが決めるパスフレーズで封じます。パスフレーズがなければ、\n\
         あなたを含め誰も開けません。",
    ),
    ("new passphrase: ", "新しいパスフレーズ: "),
    (
        "empty, or not the same twice; new passphrase: ",
        "空か、二回の入力が一致しません。新しいパスフレーズ: ",
    ),
    ("the same again: ", "もう一度: "),
    ("in the system's keyring", "システムのキーリング"),
    (
        "in {home}/vault, sealed with a passphrase",
        "{home}/vault（パスフレーズで封じたファイル）",
    ),
    ("in memory", "メモリー"),
    (
        "you are  {npub}\npubkey   {pubkey}\ndevice   {device}\npeer id  {peer}\nkeys     {keys}",
        "あなた    {npub}\n公開鍵    {pubkey}\nデバイス  {device}\nノード ID {peer}\n鍵の場所  {keys}",
    ),
    ("name     {name}\n", "名前      {name}\n"),
    (
        "kukuri could not read the name: {why}",
        "名前を読めませんでした: {why}",
    ),
    ("your name is {name}", "名前は {name} です"),
    (
        "you have no name yet; set one: kukuri identity name NAME",
        "名前はまだありません。決めるには: kukuri identity name 名前",
    ),
    (
        "kukuri has told the members of your topics",
        "参加しているトピックの参加者に知らせました",
    ),
    (
        "no node is running; the next one tells the members of your topics",
        "ノードは動いていません。次に動くノードが、参加しているトピックの参加者に知らせます",
    ),
    ("Type yes to go on: ", "続けるには yes と入力してください: "),
    (
        "This prints the secret key in the clear. Anyone who sees it can post as you for ever, and\n\
         nobody can undo that. Without --nsec, kukuri seals the key with a passphrase.",
        "秘密鍵をそのまま表示します。見た人はずっとあなたとして投稿でき、取り消すことはできません。\n\
         --nsec を付けなければ、パスフレーズで封じられます。",
    ),
    ("you are {npub}", "あなたは {npub} です"),
    (
        "Your name in kukuri is a Nostr profile, signed with this key. It is marked as protected (NIP-70),\n\
         so Nostr relays should refuse it from others. At a relay that ignores the mark, it can replace\n\
         your profile there. Anybody can copy your public posts to relays.",
        "kukuri での名前は、この鍵で署名した Nostr のプロフィールです。保護の印（NIP-70）が付くので、\n\
         ほかの人が Nostr リレーに送っても通常は拒否されます。印を無視するリレーでは、そこにあるあなたの\n\
         プロフィールが置き換わることがあります。公開の投稿は、誰でもリレーに転載できます。",
    ),
    ("you are {npub} now", "あなたは {npub} になりました"),
    (
        "you are {npub} already; nothing was changed",
        "あなたはすでに {npub} です。何も変更していません",
    ),
    (
        "This profile is {who}.\n\
         The import replaces this key. Without a copy (kukuri identity export), nobody can post\n\
         with it any more.",
        "このプロファイルは {who} です。\n取り込むと、写し（kukuri identity export）がない限り、\n\
         今の鍵では誰も投稿できなくなります。",
    ),
    (
        "secret key (nsec1..., ncryptsec1... or hex): ",
        "秘密鍵（nsec1...、ncryptsec1...、16 進数）: ",
    ),
    (
        "{left}\n\
         kukuri uses the keys in the new store from now on. To remove the old copy, run the same command again.",
        "{left}\n\
         kukuri はこれから新しい場所の鍵を使います。残った古い写しを消すには、同じコマンドをもう一度実行してください。",
    ),
    (
        "keyring.store ({origin}) still says '{store}': remove it, or the next command fails",
        "keyring.store（{origin}）はまだ '{store}' です。削除しないと、次のコマンドは失敗します",
    ),
    ("the system's keyring", "システムのキーリング"),
    (
        "{home}/vault, sealed with a passphrase",
        "{home}/vault（パスフレーズで封じたファイル）",
    ),
    ("the keys are in {place} now", "鍵を移しました: {place}"),
    (
        "the keys are in {place} already",
        "鍵はすでにここにあります: {place}",
    ),
];

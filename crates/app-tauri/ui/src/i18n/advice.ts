// What Rust advises when something fails. English comes from there, as a text with named places and
// what stands in them; the text is the key of its Japanese.
import type { Advice, Language } from "../ipc/bindings";
import { phrased } from "./phrased";

/** An advice in the language of the window. One that has no Japanese stays English. */
export function adviceIn({ text, values }: Advice, language: Language): string {
  const said = language === "ja" ? phrased(JAPANESE.get(text) ?? text) : text;
  return said.replace(/\{(\w+)\}/g, (open, place: string) => {
    const value = values[place];
    if (value === undefined) return open;
    return typeof value === "string" ? value : adviceIn(value, language);
  });
}

/** English with places in braces, and its Japanese, which need not have all of them. */
export const JAPANESE: ReadonlyMap<string, string> = new Map([
  ["run the command on another device of yours", "別の自分の端末で実行してください"],
  ["run the command on the device that added this one", "この端末を追加した端末で実行してください"],
  ["make another one: kukuri device add", "新しい券を作る: kukuri device add"],
  [
    "make a new ticket on your other device: kukuri device add",
    "もう一方の端末で新しい券を作ってください: kukuri device add",
  ],
  [
    "use a new profile: kukuri --profile NAME device accept",
    "新しいプロファイルを使ってください: kukuri --profile NAME device accept",
  ],
  ["connect it to a network", "ネットワークにつないでください"],
  ["choose another name", "別の名前を選んでください"],
  ["see your devices: kukuri device list", "自分の端末を見る: kukuri device list"],
  [
    "put it into a file that only you can read, and name it with --passphrase-file FILE",
    "自分だけが読めるファイルに書き、--passphrase-file FILE で指定してください",
  ],
  ["copy your key alone: kukuri identity export", "鍵だけを写してください: kukuri identity export"],
  ["name a file on a disk", "ディスク上のファイルを指定してください"],
  ["name a file on another disk", "別のディスクのファイルを指定してください"],
  [
    "name a new file, or add --yes to replace this one",
    "新しいファイルの名前を指定するか、--yes を付けて置き換えてください",
  ],
  [
    "make room on this disk, or name a file on another one",
    "このディスクに空きを作るか、別のディスクのファイルを指定してください",
  ],
  [
    "name a file in a folder that you can write to",
    "書き込めるフォルダーのファイルを指定してください",
  ],
  [
    "make room on the disk of the profile: a backup needs as much as the database for a moment",
    "プロファイルのあるディスクに空きを作ってください。バックアップには一時的にデータベースと同じ大きさが要ります",
  ],
  ["name a file that `kukuri backup` made", "`kukuri backup` が作ったファイルを指定してください"],
  [
    "use another copy of the backup, or an older one",
    "バックアップの別の写しか、前のものを使ってください",
  ],
  [
    "copy the whole file again, or use an older backup",
    "ファイル全体をもう一度写すか、前のバックアップを使ってください",
  ],
  [
    "restore into a new profile: kukuri --profile NAME restore FILE",
    "新しいプロファイルに復元してください: kukuri --profile 名前 restore ファイル",
  ],
  ["ask an admin for a ticket", "管理者に招待券を頼んでください"],
  ["ask for another ticket", "別の招待券を頼んでください"],
  [
    "copy the whole ticket, or ask for another one",
    "招待券を全部写すか、別の招待券を頼んでください",
  ],
  [
    "make a private one: kukuri topic create NAME --private",
    "非公開のトピックを作る: kukuri topic create 名前 --private",
  ],
  ["name somebody who shares a topic with you", "同じトピックにいる人を指定してください"],
  [
    "make a private topic and send them a ticket: kukuri topic create NAME --private",
    "非公開のトピックを作り、招待券を送る: kukuri topic create 名前 --private",
  ],
  ["ask again tomorrow", "明日もう一度申し込んでください"],
  ["see which there are: kukuri inbox", "どれがあるかを見る: kukuri inbox"],
  [
    "make the topic alone: kukuri topic create NAME --private",
    "トピックだけを作る: kukuri topic create 名前 --private",
  ],
  ["ask this person to invite you again", "もう一度招待してもらってください"],
  [
    "make another topic: kukuri topic create NAME --private",
    "別のトピックを作る: kukuri topic create 名前 --private",
  ],
  ["look for the file that has the owner key", "所有者の鍵のあるファイルを探してください"],
  ["see what is wrong: kukuri doctor", "原因を調べる: kukuri doctor"],
  ["see what there is: kukuri topic log TOPIC", "あるものを見る: kukuri topic log トピック"],
  ["see who is in: kukuri topic members TOPIC", "メンバーを見る: kukuri topic members トピック"],
  ["see who may: kukuri topic members TOPIC", "誰ができるかを見る: kukuri topic members トピック"],
  ["choose a shorter key", "短いキーにしてください"],
  [
    "close that program, or use another profile with --profile NAME",
    "そのプログラムを終えるか、--profile NAME で別のプロファイルを使ってください",
  ],
  [
    "choose another address for metrics.addr, or leave it out",
    "metrics.addr に別のアドレスを設定するか、設定を外してください",
  ],
  [
    "close the program that uses it, or choose another port in network.bind (KUKURI_NETWORK__BIND=0.0.0.0:PORT)",
    "使っているプログラムを終えるか、network.bind（KUKURI_NETWORK__BIND=0.0.0.0:PORT）で別のポートを選んでください",
  ],
  ["end one of them", "どれか一つの接続を終えてください"],
  ["give more digits of the id", "ID の桁をもっと多く指定してください"],
  ["name one of them by its id", "どれか一つを ID で指定してください"],
  ["name a new file", "新しいファイルを指定してください"],
  ["name a file, or use a pipe", "ファイルを指定するか、パイプを使ってください"],
  [
    "name a file on a disk, or add --copy to keep the key on this device too",
    "ディスク上のファイルを指定するか、--copy を付けて鍵をこの端末にも残してください",
  ],
  ["check the program that reads from the pipe", "パイプから読むプログラムを確かめてください"],
  [
    "make room on the disk of the profile, then restore the same backup again",
    "プロファイルのディスクに空きを作ってから、同じバックアップをもう一度復元してください",
  ],
  [
    "the first line of {file} begins or ends with blanks, which count as part of the passphrase: remove them",
    "{file} の最初の行の先頭か末尾に空白があります。空白もパスフレーズの一部になるので、取り除いてください",
  ],
  [
    "give the id of a post that `kukuri read` shows, or a time",
    "`kukuri read` で見られる投稿の ID か、時刻を指定してください",
  ],
  [
    "give the first eight digits of the key, or npub1...",
    "鍵の先頭 8 桁か npub1... を指定してください",
  ],
  [
    "this may be the only copy of another identity: move it away before you try again",
    "別の人の唯一の鍵かもしれません。別の場所に移してから、もう一度試してください",
  ],
  [
    "join a topic first: kukuri topic join lobby",
    "先にトピックに参加してください: kukuri topic join lobby",
  ],
  [
    "keep the bytes elsewhere, and here what leads to them",
    "データは別の場所に置き、ここにはその場所だけを書いてください",
  ],
  [
    "log in to the desktop whose keyring has these keys, as the same user, or use another profile with --profile NAME",
    "鍵のあるキーリングのユーザーとデスクトップでログインするか、--profile NAME で別のプロファイルを使ってください",
  ],
  [
    "look for a window of the keyring that waits for you, or restart the keyring, and try again",
    "入力を待っているキーリングのウィンドウがないか探すか、キーリングを再起動して、もう一度試してください",
  ],
  [
    "look into the keyring's own program (for example Passwords and Keys), and try again",
    "キーリングのプログラム（「パスワードと鍵」など）を確かめて、もう一度試してください",
  ],
  [
    "make it writable for this user, or name another folder with --home DIR",
    "このユーザーが書き込めるようにするか、--home DIR で別のフォルダーを指定してください",
  ],
  [
    "join a topic to make one (kukuri join lobby), or import your own key (kukuri identity import)",
    "トピックに参加すると作られます（kukuri join lobby）。手持ちの鍵も取り込めます（kukuri identity import）",
  ],
  [
    "make room on this disk, or name a folder on another with --home DIR",
    "ディスクに空きを作るか、--home DIR で別のディスクのフォルダーを指定してください",
  ],
  [
    "make the folder writable for this user, or name another with --home DIR",
    "フォルダーをこのユーザーが書き込めるようにするか、--home DIR で別のフォルダーを指定してください",
  ],
  [
    "make the profile's folder and files readable and writable for this user",
    "プロファイルのフォルダーとファイルをこのユーザーが読み書きできるようにしてください",
  ],
  [
    "make the profile's folder and files writable for this user",
    "プロファイルのフォルダーとファイルをこのユーザーが書き込めるようにしてください",
  ],
  [
    "make the profile's folder readable and writable for this user",
    "プロファイルのフォルダーをこのユーザーが読み書きできるようにしてください",
  ],
  [
    "make the profile's folder writable, and move away any other file at the socket's path",
    "プロファイルのフォルダーを書き込めるようにし、ソケットの場所に別のファイルがあれば移してください",
  ],
  [
    "move it away, or name another folder with --home DIR",
    "それを移すか、--home DIR で別のフォルダーを指定してください",
  ],
  [
    "name the topic with 1 to 64 letters, for example: kukuri join lobby",
    "トピックの名前は 1 から 64 文字で指定してください。例: kukuri join lobby",
  ],
  [
    "open the keyring's own program, look at the entry of the service 'kukuri', and put back the right one or remove it",
    "キーリングのプログラムでサービス 'kukuri' の項目を開き、正しいものに戻すか削除してください",
  ],
  [
    "put a backup in its place, or move it away: members send back the posts that they hold",
    "バックアップから戻すか、別の場所に移してください。メンバーが持っている投稿は送り直されます",
  ],
  [
    "put a backup of the file 'vault' in its place",
    "ファイル 'vault' をバックアップから戻してください",
  ],
  ["put a backup of the file in its place", "ファイルをバックアップから戻してください"],
  [
    "put the passphrase into a file that only you can read, and set KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file (or keyring.passphrase_file in config.toml)",
    "自分だけが読めるファイルにパスフレーズを書き、KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file を設定してください（config.toml では keyring.passphrase_file）",
  ],
  [
    "put the profile's 'vault' file back beside its database, or use another profile with --profile NAME",
    "プロファイルの 'vault' ファイルをデータベースの隣に戻すか、--profile NAME で別のプロファイルを使ってください",
  ],
  [
    "the value has changed; see it with: kukuri kv get TOPIC KEY",
    "値が変わりました。次で確かめてください: kukuri kv get TOPIC KEY",
  ],
  [
    "run any command that writes, such as `kukuri up`: it brings the database up to date",
    "`kukuri up` など書き込みをするコマンドを実行してください。データベースが新しい形になります",
  ],
  [
    "check that the file in keyring.passphrase_file exists, and that only you can read it",
    "keyring.passphrase_file のファイルがあり、自分だけが読めることを確かめてください",
  ],
  [
    "check that the file of --passphrase-file exists, and that only you can read it",
    "--passphrase-file のファイルがあり、自分だけが読めることを確かめてください",
  ],
  ["see the ids: kukuri topic list --json", "ID の一覧: kukuri topic list --json"],
  [
    "quote the post in its own topic, without --into",
    "--into を付けずに、元のトピックで引用してください",
  ],
  [
    "see your bookmarks with their ids: kukuri bookmark list",
    "ブックマークとその ID を確認してください: kukuri bookmark list",
  ],
  [
    "see the posts with their ids: kukuri read {topic}",
    "投稿とその ID を見るには: kukuri read {topic}",
  ],
  [
    "see which there are: kukuri kv list TOPIC",
    "どのキーがあるか確かめてください: kukuri kv list TOPIC",
  ],
  [
    "see which topics are joined: kukuri topic list",
    "参加しているトピックの一覧: kukuri topic list",
  ],
  [
    "set KUKURI_KEYRING__STORE=file and KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file, a file with a passphrase that only you can read (in config.toml: keyring.store and keyring.passphrase_file)",
    "KUKURI_KEYRING__STORE=file と KUKURI_KEYRING__PASSPHRASE_FILE=/path/to/file を設定してください。ファイルには自分だけが読めるようにパスフレーズを書きます（config.toml では keyring.store と keyring.passphrase_file）",
  ],
  ["split it into several posts", "いくつかの投稿に分けてください"],
  ["start it again: kukuri up", "起動し直してください: kukuri up"],
  ["start its node once: kukuri up", "一度ノードを起動してください: kukuri up"],
  ["start one: kukuri up", "起動してください: kukuri up"],
  [
    "start the keyring of this desktop session (the Secret Service on the bus that DBUS_SESSION_BUS_ADDRESS names) and try again",
    "このデスクトップのキーリング（DBUS_SESSION_BUS_ADDRESS のバスにある Secret Service）を起動して、もう一度試してください",
  ],
  ["to do without the keyring, {settings}", "キーリングを使わないなら、{settings}"],
  [
    "to keep them in a file sealed with a passphrase, {settings}",
    "パスフレーズで封じたファイルに保管するには、{settings}",
  ],
  ["did you mean `{similar}`?", "`{similar}` のことですか"],
  [
    "remove the setting, or move the keys with: kukuri identity move --to {store}",
    "設定を削除するか、次のコマンドで鍵を移してください: kukuri identity move --to {store}",
  ],
  ["try again", "もう一度試してください"],
  [
    "try again, or check the file that keyring.passphrase_file names",
    "もう一度試すか、keyring.passphrase_file のファイルを確かめてください",
  ],
  [
    "unlock it, by logging in to the desktop or in its own program, and try again",
    "デスクトップにログインするか、キーリングのプログラムでロックを解除して、もう一度試してください",
  ],
  ["use the newer version of kukuri", "新しいバージョンの kukuri を使ってください"],
  ["use the same version of kukuri for both", "両方に同じバージョンの kukuri を使ってください"],
  [
    "use the same version of kukuri for both, or stop that one first",
    "両方に同じバージョンの kukuri を使うか、先に動いている方を止めてください",
  ],
  [
    "{hint}; or to do without the keyring, {settings}",
    "{hint}。キーリングを使わないなら、{settings}",
  ],
  ["join it first: kukuri topic join {topic}", "先に参加してください"],
  [
    "mute its author to see it no more: kukuri mute AUTHOR",
    "見たくないときは、書いた人をミュートしてください",
  ],
  [
    "make room on this disk; nothing was half written",
    "ディスクに空きを作ってください。書きかけのものは残っていません",
  ],
]);

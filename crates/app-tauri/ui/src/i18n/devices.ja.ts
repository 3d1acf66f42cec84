// What the window says about one's own devices and about backups, in Japanese.
import { grouped } from "../domain/time";
import type { devicesEn } from "./devices.en";

export const devicesJa: typeof devicesEn = {
  title: "あなたの端末",
  help: "どの端末もあなたとして使えます。",
  thisDevice: "この端末",
  named: (peer) => `端末 ${peer.slice(0, 8)}`,
  since: ({ date }) => `${date}から非公開トピックに参加`,
  seen: ({ date, clock, isToday }) => `最終確認 ${isToday ? "今日" : date} ${clock}`,
  topics: (names) =>
    names.length === 0
      ? "非公開トピックには参加していません。"
      : `${names.join("、")} を読めます。`,
  only: "ほかの端末は見つかっていません。",
  arrive: (here, all) => `トピックを受け取っています（${grouped(all)} 件中 ${grouped(here)} 件）。`,
  add: "端末を追加",
  addElsewhere: "端末の追加と取り外しは、最初の端末で行ってください。",
  chooseThere: "もう一方の端末で「別の端末で kukuri を使っている」を選びます。",
  scanThere: "そこでこのコードを読み取るか、文字列を貼り付けます。",
  ticket: "もう一方の端末に渡す文字列",
  becomesYou: "最初に使った人が、あなたとして扱われます。ほかの人には見せないでください。",
  endsWhen: "一度使うか、10 分たつか、このページを離れると無効になります。",
  waits: (minutes) => `もう一方の端末を待っています（あと ${String(minutes)} 分）`,
  notAdded: "端末を追加できませんでした",
  nobodyCame:
    "時間内に端末が来なかったか、接続が切れました。両方の端末にネットワークが必要です。同じ Wi-Fi で十分です。",
  added: "もう一方の端末もあなたとして使えるようになりました。",
  remove: "外す",
  removeOf: (name) => `${name}を外す`,
  removes: "非公開トピックの新しい投稿は届かなくなります。元には戻せません。",
  keeps:
    "読んだ内容とあなたの鍵は端末に残ります。盗まれた場合は、管理者に、あなたを一度外して招待し直すよう頼んでください。",
  keep: "外さない",
  removed: (n) => `非公開トピック ${grouped(n)} 件から外しました。`,
  kept: (names) => `${names.join("、")} には残っています。参加させた端末だけが外せます。`,
  hasKeyOf: (names) =>
    `${names.join("、")} の鍵は端末に残ります。盗まれた場合は、管理者に、あなたを一度外して招待し直すよう頼んでください。`,
  notRemoved: "端末を外せませんでした",
  backup: "バックアップ",
  noBackup: "バックアップがありません。端末をすべて失うと、この名前には戻れません。",
  old: (n) => (n === 0 ? "今日" : `${grouped(n)} 日前`),
  made: ({ date, clock }, file) => `${date} ${clock} に作成・確認済み：${file}`,
  means: "ファイルとパスフレーズがあれば、どの端末でもあなたとして再開できます。",
  make: "バックアップを作る",
  file: "新しいファイル",
  fileHelp: "別のディスクがおすすめです。すでにあるファイルは置き換えません。",
  notChosen: "ファイルを選べませんでした",
  again: "もう一度入力",
  different: "二つが一致しません。",
  steps: {
    waiting: "始めています",
    copying: "データベースをコピーしています",
    writing: "ファイルに書き込んでいます",
    checking: "ファイルを読み直しています",
    restoring: "データベースを戻しています",
  },
  done: "バックアップを作りました。パスフレーズも保管してください。",
  notMade: "バックアップを作れませんでした",
  lacks: (topics, posts) =>
    `未収録：${[...topics, ...(posts === 0 ? [] : [`投稿 ${grouped(posts)} 件以上`])].join("、")}`,
  copied: ({ date, clock, isToday }) =>
    `このプロファイルは別の端末でも動いています（${isToday ? "今日" : date} ${clock} に確認）。フォルダーをコピーせず、端末を追加してください。`,
  firstMember: (name) =>
    `${name}\u00a0さんが参加しました。バックアップ、二人目の管理者、所有者の鍵のファイルを用意しておきましょう。`,
  hideAdvice: "この案内を隠す",
  owner: {
    title: "所有者の鍵",
    help: "この鍵を持つ人は、いつまでもトピックの所有者です。",
    here: "この端末にあります。端末を盗んだ人がトピックの所有者になれます。",
    left: "この端末にあります。トピックからは退出済みです。",
    inFileSince: (day) => `${day}からファイルだけにあります。バックアップには入りません。`,
    elsewhere: "ファイルか別の端末にあります。今後のバックアップには入りません。",
    move: "ファイルに移す",
    moves:
      "ファイルを読み出して確かめてから、この端末の鍵を削除します。ファイルにパスフレーズはなく、読める人は誰でも所有者になれます。以前のバックアップには鍵が残ります。",
    moved: "所有者の鍵をファイルに移しました。ファイルを保管してください。",
    notMoved: "鍵を移せませんでした",
    use: "ファイルを使う",
    file: "所有者の鍵のファイル",
    ifInFile:
      "何も変更していません。所有者の鍵がファイルにある場合は、設定の「端末とバックアップ」で「ファイルを使う」を選んでください。",
    borrowed: "鍵はこの操作にだけ使い、この端末には残しません。",
    whom: "メンバーを管理者にする、または管理者を外す",
    nobody: "このトピックには、ほかに誰もいません。",
    fileWrong: {
      not_found: "ファイルが見つからないか、読み込めません。",
      ticket: "このトピックの所有者の鍵のファイルではありません。",
    },
  },
  other: "別の端末で kukuri を使っている",
  otherMore: "どちらでも同じあなたです。",
  otherTicket: "もう一方の端末に表示された文字列",
  otherTicketHelp:
    "その端末の設定の「端末とバックアップ」で「端末を追加」を押すと表示されます。ターミナルでは kukuri device add です。",
  becomeYou: "この文字列を使う",
  noAnswer:
    "もう一方の端末が応答しません。両方の端末にネットワークが必要です。同じ Wi-Fi で十分です。使用済みの文字列なら、作り直してください。",
  looking: "もう一方の端末を探しています。",
  arriveHere: (here, all) =>
    `この端末でもあなたになりました。トピックを受け取っています（${grouped(all)} 件中 ${grouped(here)} 件）。`,
  restore: "バックアップから戻す",
  restoreMore: "保存したファイルを使います。",
  backupFile: "バックアップファイル",
  backupFileHelp: "ファイルの場所です。例：~/Documents/kukuri.backup",
  fileWrong: {
    not_found: "ファイルが見つかりません。",
    corrupt: "kukuri のバックアップではないか、壊れています。",
    database: "このファイルを読み込めません。",
    newer_schema: "新しいバージョンの kukuri で作られたバックアップです。",
  },
  open: "バックアップを開く",
  opened: "開きました。この端末ではまだ何も変更していません。",
  holds: ({ topics, private_topics, posts }, age) =>
    [
      `トピック ${grouped(topics)} 件${private_topics === 0 ? "" : `（非公開 ${grouped(private_topics)} 件）`}`,
      `投稿 ${grouped(posts)} 件`,
      age === 0 ? "今日作成" : `${grouped(age)} 日前に作成`,
    ].join("・"),
  whichGone: "手元にない端末はどれですか？",
  lockedOut: "選んだ端末は非公開トピックから締め出します。元には戻せません。",
  madeIt: "このバックアップを作った端末",
  stolen:
    "盗まれた場合は、各非公開トピックの管理者に、あなたを一度外して招待し直すよう頼んでください。鍵も盗まれています。",
  chooseAnother: "別のファイル",
  bringBack: (name) => `${name} を戻す`,
};

// What the window says about a private topic that takes the place of another, in Japanese.
import type { movesEn } from "./moves.en";

export const movesJa: typeof movesEn = {
  recreated: (name) =>
    `${name} さんがこのトピックを作り直しました。ここに書いたものは、盗んだ人に読まれるおそれがあります。`,
  askForInvite: (name) => `${name} さんから、kukuri 以外の方法で招待をもらってください。`,
  waitsToBeLetIn: (name) =>
    `招待は受け済みで、参加の許可を待っています。${name} さんの kukuri が動くまで、こちらも動かしておいてください。`,
  hasMoved: "これは元のトピックです。全員が新しいトピックに参加すると止まります。",
  hasStopped: "これは元のトピックです。すでに止まっています。",
  openNew: "新しいトピックを開く",
  move: "移動する",
  stay: "移動しない",
  link: "元のトピックからここへ移動",
  title: "新しいトピックに移動しますか？",
  does: (name, topic) =>
    `${name} さんが ${topic} を作り直しました。新しいトピックが名前を引き継ぎ、以前のメッセージも表示します。元のトピックは止まります。`,
  compare: (name) =>
    `盗んだ人も ${name} さんの名前で書けます。次の照合ワードを本人の声で聞いた場合だけ、移動してください。`,
  leftBehind: (count) =>
    `次の ${count} 件のメッセージは、一部のメンバーに届いていないかもしれません。移動しても引き継がれません。`,
  lacking: (names) => `未確認：${names.join("、")}`,
  forward: "新しいトピックに転送する（すでに届いている人には二重に表示されます）",
  notForwarded: (count) =>
    `${count} 件のメッセージを転送できませんでした。以前のメッセージの中に残っています。`,
  missing: (date) => `${date}以降の元のトピックのメッセージは、欠けているかもしれません`,
  doubtful: "盗難の報告より後に届いたため、盗んだ人が書いたものかもしれません",
  doubtfulName: (name) => `${name}（盗んだ人のおそれあり）`,
  noSafeTopic: (name) =>
    `${name} さんと共通のトピックはどれも盗んだ人に読まれるおそれがあるため、この招待を kukuri 以外の方法で送ってください。`,
  requestWaits: {
    sign: (name) => `${name} さんへのリクエストは待機中です`,
    text: (name) =>
      `${name} さんと共通のトピックはどれも盗んだ人に読まれるおそれがあるため、リクエストは待機しています。安全なトピックができしだい、自動で送られます。`,
  },
  throughPublic: {
    title: "公開トピックを通してリクエストを送りますか？",
    risk: (name) =>
      `${name} さんと共通の非公開トピックがありません。公開トピックを通すと、盗まれたデバイスを持つ人がリクエストを開いて入り込むおそれがあります。非公開トピックを作り、招待を kukuri 以外の方法で送るほうが安全です。`,
    send: "それでも送る",
  },
  done: "新しいトピックに移動しました。",
  undo: {
    link: "移動を取り消す",
    title: "元のトピックに戻りますか？",
    does: "元のトピックが再び動き、名前も戻ります。新しいトピックにも参加したままです。盗んだ人が作ったものなら、退出してください。",
    risk: "所有者本人が作り直したのなら、元のトピックに書いたものは盗んだ人に読まれるおそれがあります。",
    done: "元のトピックに戻りました。",
  },
};

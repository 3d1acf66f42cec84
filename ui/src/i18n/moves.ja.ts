// What the window says about a private topic that takes the place of another, in Japanese.
import type { movesEn } from "./moves.en";

export const movesJa: typeof movesEn = {
  recreated: (name) =>
    `${name} さんがこのトピックを作り直しました。ここに書いたものは、盗んだ人に読まれるおそれがあります。`,
  askForInvite: (name) => `${name} さんから、kukuri 以外の方法で招待をもらってください。`,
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
    `元のトピックに書いたメッセージと値のうち ${count} 件は、誰も受け取りを確認していません。移動後にもう一度書いてください。新しい順：`,
  done: "新しいトピックに移動しました。",
  undo: {
    link: "移動を取り消す",
    title: "元のトピックに戻りますか？",
    does: "元のトピックが再び動き、名前も戻ります。新しいトピックにも参加したままです。盗んだ人が作ったものなら、退出してください。",
    risk: "所有者本人が作り直したのなら、元のトピックに書いたものは盗んだ人に読まれるおそれがあります。",
    done: "元のトピックに戻りました。",
  },
};

// What the window says in a conversation, in Japanese: delivery, replies, typing and emoji.
import { grouped } from "../domain/time";
import type { conversationEn } from "./conversation.en";

const others = (more: number) => (more === 0 ? "" : `ほか ${grouped(more)} 人`);
const politely = (names: readonly string[], more: number) =>
  names.map((name) => `${name} さん`).join("、") + others(more);

export const conversationJa: typeof conversationEn = {
  today: "今日",
  yesterday: "昨日",
  unread: (n) => `新着 ${grouped(n)} 件`,
  emptyTalk: (name) => `${name} さんとのやり取りはまだありません`,
  writeToPerson: (name) => `${name} さんにメッセージ`,
  you: "あなた",
  among: (names, more) => [...names, ...(more === 0 ? [] : [others(more)])].join("、"),
  typing: (names, more) => `${politely(names, more)}が入力中…`,
  notTheOne: (name) => `知り合いの ${name} さんとは別人`,

  waiting: "接続待ち",
  onOwnDevice: "自分の別のデバイスに届きました",
  somebodyHasIt: "誰かに届きました",
  someHaveIt: (n, of) => `${grouped(of)} 人中 ${grouped(n)} 人に届きました`,
  everybodyHasIt: "全員に届きました",
  whoHasIt: "届いた人",
  hasIt: "届きました",
  personHasIt: (name) => `${name} さんに届きました`,
  waitsFor: (name) => `${name} さんの受信待ち`,
  getsItFromAny: (names, more) =>
    `${politely(names, more)}には、あとでオンラインのメンバーから届きます。`,
  whyWaiting: {
    ownDevice:
      "そのデバイスからほかの人に届きます。届いたかどうかは、相手がこのデバイスとつながったときに分かります。",
    talk: "二人が同時につながると届きます。kukuri は起動したままにしてください。",
    private: "ほかのメンバーと同時につながると届きます。kukuri は起動したままにしてください。",
    public: "このトピックに誰かが来ると届きます。kukuri は起動したままにしてください。",
  },
  nobodyElse: "このトピックには、まだほかに誰もいません。",
  passedOn: "受け取った人から、ほかの人にも届きます。",
  holdersUnknown: "誰に届いたかを読み込めませんでした。",
  tryAgain: "再試行",

  cancelReply: "返信をやめる",
  inReplyTo: "返信先：",
  parentMissing: "元のメッセージはここにありません。",
  parentDeleted: "このメッセージは削除されました。",

  reactWith: (emoji) => `${emoji} でリアクション`,
  emoji: {
    search: "絵文字を検索",
    results: "検索結果",
    none: "該当する絵文字がありません。",
    failed: "絵文字を読み込めませんでした。",
    tone: (n, of) => (n === 0 ? "肌の色：指定なし" : `肌の色：${String(n)} / ${String(of)}`),
    pages: {
      recent: "最近使った絵文字",
      0: "顔と感情",
      1: "人",
      3: "動物と自然",
      4: "食べ物と飲み物",
      5: "旅行と場所",
      6: "アクティビティ",
      7: "もの",
      8: "記号",
      9: "旗",
    },
  },
};

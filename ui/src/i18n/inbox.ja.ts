// What the window says in Home and in the inbox, in Japanese. Names come in isolated.
import { grouped } from "../domain/time";
import type { homeEn, inboxEn } from "./inbox.en";

export const inboxJa: typeof inboxEn = {
  title: "受信箱",
  news: (n) => `新着 ${grouped(n)} 件`,
  isNew: "新着",
  show: "表示するもの",
  filters: {
    all: "すべて",
    mention: "メンション",
    answer: "返信",
    reaction: "リアクション",
    request: "リクエスト",
  },
  what: {
    mention: "さんがメンションしました",
    answer: "さんが返信しました",
    thread: "さんがあなたのいるスレッドに返信しました",
    quote: "さんがあなたの投稿を引用しました",
  },
  reacted: (n) =>
    n === 0 ? "さんがリアクションしました" : `さんほか ${grouped(n)} 人がリアクションしました`,
  reactedWith: (n, reaction) =>
    `さんが ${reaction} でリアクションしました${n === 0 ? "" : `（ほか ${grouped(n)} 人もリアクション）`}`,
  reposted: "さんがあなたの投稿をリポストしました",
  joined: "さんが招待で参加しました",
  joinedMeans: (once) => `${once ? "招待は使用済みになりました。" : ""}以前の投稿も読めます。`,
  readAll: "すべて既読にする",
  empty: "まだ何もありません。メンション、返信、引用、リクエストがここに届きます。",
  asksToTalk: "さんから会話のリクエスト",
  invitesYou: "さんからの招待",
  asksAnew: "さんから会話をやり直すリクエスト",
  anewMeans: (name) =>
    `${name} さんの端末を盗んだ人も、同じリクエストを送れます。先にこの照合ワードを声で確かめてください。受けると以前の会話から退出します（読むことはできます）。`,
  beginAnew: "一致したので始める",
  answerFirst: (name) =>
    `${name} さんから会話をやり直すリクエストがあります。先に受信箱で答えてください。`,
  talkIsOver: "この会話は終わりました。どちらかが退出したか、別の人が招待を使いました。",
  talkIsLost: (name) =>
    `${name} さんは、この会話に入っていた端末をなくしました。ここに書いても届かず、盗んだ人に読まれるおそれがあります。`,
  newTalk: "新しい会話を始める",
  readWords: (name) => `${name} さんに照合ワードを聞かれたら、これを声で伝えてください：`,
  bothIn: (topic) => `二人とも ${topic} のメンバーです。この会話は二人だけが読めます。`,
  toTopic: (name, shared) =>
    `非公開トピック ${name} への招待です。${shared === null ? "" : `二人とも ${shared} のメンバーです。`}`,
  talk: "話す",
  join: "参加",
  notNow: "今はしない",
  notTold: () => "相手には伝わりません。",
  strangers: (n) => `ほかに、やり取りしたことのない人から ${grouped(n)} 件のリクエストがあります。`,
  notAnswered: "リクエストに応答できませんでした。",
  talkTo: (name) => `${name} さんと話す`,
  sayHello: (name) => `${name} さんに話しかけましょう`,
  sayHelloText: "相手がこの会話を開くと、すべてのメッセージが届きます。",
  onlyTwo: (name) => `非公開：読めるのはあなたと ${name} さんだけです`,
  notAsked: (name) => `${name} さんとの会話を始められませんでした。`,
  reactionsAreQuiet: "リアクションはここに表示するだけで、通知はしません。",
};

export const homeJa: typeof homeEn = {
  title: "ホーム",
  note: (n) => `全 ${grouped(n)} トピック・新しい順`,
  public: "公開",
  private: "非公開",
  show: "表示するトピック",
  newIn: (n) => `新着 ${grouped(n)} 件：`,
  open: "開く",
  openTopic: (name) => `${name} を開く`,
  readUpTo: (clock) => `ここまで既読・${clock}`,
  newAbove: (n) => `上に新着 ${grouped(n)} 件`,
  emptyTitle: "まだ何もありません",
  empty: "すべてのトピックの新しい投稿がここに届きます。",
};

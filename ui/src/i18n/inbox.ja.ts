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
    request: "申し込み",
  },
  what: {
    mention: "さんがメンションしました",
    answer: "さんが返信しました",
    thread: "さんがあなたのいるスレッドに返信しました",
    quote: "さんがあなたの投稿を引用しました",
  },
  reacted: (n) => (n === 0 ? "さんが反応しました" : `さんほか ${grouped(n)} 人が反応しました`),
  reactedWith: (n, reaction) =>
    `さんが ${reaction} で反応しました${n === 0 ? "" : `（ほか ${grouped(n)} 人も反応）`}`,
  reposted: "さんがあなたの投稿をリポストしました",
  joined: "さんが招待で参加しました",
  joinedMeans: (once) => `${once ? "招待は終わりました。" : ""}以前の投稿も読めます。`,
  readAll: "すべて既読にする",
  empty: "まだ何もありません。メンション、返信、引用、申し込みがここに届きます。",
  asksToTalk: "さんから会話の申し込み",
  invitesYou: "さんからの招待",
  asksAnew: "さんから会話を新しく始める申し込み",
  anewMeans: (name) =>
    `${name} さんの端末を盗んだ人も、同じ申し込みができます。先にこの照合ワードを声で確かめてください。受けると以前の会話から退出します（読むことはできます）。`,
  beginAnew: "一致したので始める",
  answerFirst: (name) =>
    `${name} さんから会話を新しく始める申し込みがあります。先に受信箱で答えてください。`,
  talkIsOver: "この会話は終わりました。どちらかが退出したか、別の人が招待を使いました。",
  newTalk: "新しい会話を始める",
  readWords: (name) => `${name} さんに照合ワードを聞かれたら、これを声で伝えてください：`,
  bothIn: (topic) => `${topic} で一緒です。読めるのは二人だけです。`,
  toTopic: (name, topic) => `非公開トピック ${name} への招待です。${topic} で一緒です。`,
  talk: "話す",
  join: "参加",
  notNow: "いまはしない",
  notTold: () => "相手には伝わりません。",
  strangers: (n) => `ほかに、やり取りしたことのない人から ${grouped(n)} 件の申し込みがあります。`,
  notAnswered: "申し込みに答えられませんでした。",
  talkTo: (name) => `${name} さんと話す`,
  askedIn: (name) => `${name} さんを招待しました。もう書き始められます。`,
  waitsFor: (name) => `${name} さんの返事を待っています`,
  waitsForText: "もう書き始められます。投稿はこの端末に保存し、返事が来たら渡します。",
  onlyTwo: (name) => `非公開：読めるのはあなたと ${name} さんだけです`,
  notAsked: (name) => `${name} さんに申し込めませんでした。`,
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

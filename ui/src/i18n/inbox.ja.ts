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
    quote: "さんがあなたのメッセージを引用しました",
  },
  reacted: (n) =>
    n === 0 ? "さんがリアクションしました" : `さんほか ${grouped(n)} 人がリアクションしました`,
  reactedWith: (n, reaction) =>
    `さんが ${reaction} でリアクションしました${n === 0 ? "" : `（ほか ${grouped(n)} 人もリアクション）`}`,
  reposted: "さんがあなたのメッセージをリポストしました",
  joined: "さんが招待で参加しました",
  joinedMeans: (once) =>
    `${once ? "招待は使用済みになりました。" : ""}以前のメッセージも読めます。`,
  readAll: "すべて既読にする",
  empty: "まだ何もありません。メンション、返信、引用、リクエストがここに届きます。",
  asksToTalk: "さんからメッセージリクエスト",
  invitesYou: "さんからの招待",
  asksAnew: "さんからダイレクトメッセージをやり直すリクエスト",
  anewMeans: (name) =>
    `${name} さんのデバイスを持っていれば、誰でも同じリクエストを送れます。先にこの照合ワードを声で確かめてください。受けると新しいダイレクトメッセージが始まり、これまでのメッセージもそこで読めます。`,
  beginAnew: "一致したので始める",
  answerFirst: (name) =>
    `${name} さんからダイレクトメッセージをやり直すリクエストがあります。先に受信箱で答えてください。`,
  talkIsOver:
    "このダイレクトメッセージは終わりました。どちらかが退出したか、別の人が招待を使いました。",
  talkRestarts: (name) =>
    `${name} さんから、このダイレクトメッセージをやり直すリクエストが届いています。ここに書いても届かないおそれがあります。先にリクエストに応答してください。`,
  talkIsLost: (name) =>
    `${name} さんは、このダイレクトメッセージに入っていたデバイスを外しました。${name} さんと同時に kukuri を動かしてください。バックアップから復元したデバイスなら、それでここに戻り、メッセージも届きます。それまでは古いデバイスから読めるため、秘密のことは書かないでください。`,
  ifNoMeeting:
    "それでも戻らないときは、新しく始めてください。これまでのメッセージもそこで読めます。",
  meetFirst: (name) =>
    `${name} さんがデバイスを外しました。先にダイレクトメッセージのお知らせを読んでください。`,
  waitsForDevice: "相手の新しいデバイス待ち",
  undelivered: "届いたことを確認できていません。送り直すには転送してください。",
  newTalk: "新しいダイレクトメッセージを始める",
  readWords: (name) => `${name} さんに照合ワードを聞かれたら、これを声で伝えてください：`,
  bothIn: (topic) =>
    `二人とも ${topic} のメンバーです。このダイレクトメッセージは二人だけが読めます。`,
  toTopic: (name, shared) =>
    `非公開トピック ${name} への招待です。${shared === null ? "" : `二人とも ${shared} のメンバーです。`}`,
  talk: "メッセージ",
  directMessage: "ダイレクトメッセージ",
  unreachable: (name) => `共通のトピックがないため、${name} さんにはメッセージを送れません。`,
  accept: "承諾",
  join: "参加",
  notNow: "今はしない",
  hides: {
    all: "この人からのリクエストと招待は、30 日間表示されなくなります。",
    invites: "この人からの新しい招待は、30 日間表示されなくなります。",
    one: "非表示になるのは、このリクエストだけです。",
  },
  notTold: () => "相手には伝わりません。",
  strangers: (n) => `ほかに、やり取りしたことのない人から ${grouped(n)} 件のリクエストがあります。`,
  notAnswered: "リクエストに応答できませんでした。",
  talkTo: (name) => `${name} さんにメッセージを送る`,
  sayHello: (name) => `${name} さんに話しかけましょう`,
  sayHelloText: "相手が参加すると、すべてのメッセージが届きます。",
  onlyTwo: (name) => `非公開：読めるのはあなたと ${name} さんだけです`,
  notAsked: (name) => `${name} さんとのダイレクトメッセージを始められませんでした。`,
  reactionsAreQuiet: "リアクションはここに表示するだけで、通知はしません。",
};

export const homeJa: typeof homeEn = {
  title: "ホーム",
  remark: (n) => `全 ${grouped(n)} トピック・新しい順`,
  public: "公開",
  private: "非公開",
  show: "表示するトピック",
  newIn: (n) => `新着 ${grouped(n)} 件：`,
  open: "開く",
  openTopic: (name) => `${name} を開く`,
  readUpTo: (clock) => `ここまで既読・${clock}`,
  newAbove: (n) => `上に新着 ${grouped(n)} 件`,
  emptyTitle: "まだ何もありません",
  empty: "すべてのトピックの新しいメッセージがここに届きます。",
};

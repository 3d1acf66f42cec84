// What the window says around a conversation, in Japanese. Names come in isolated.
import { grouped } from "../domain/time";
import type { frameEn } from "./frame.en";

/** "さん" is never parted from its name. */
const san = (name: string) => `${name}\u00a0さん`;

export const frameJa: typeof frameEn = {
  talks: "ダイレクトメッセージ",
  you: "あなた",
  lineBy: (name) => `${name}：`,
  typing: "入力中…",
  typingBy: (name) => `${san(name)}が入力中…`,
  noPosts: "まだメッセージはありません",
  listWithUnread: (n) => `トピック一覧（ほかに未読 ${grouped(n)} 件）`,
  network: { connected: "接続済み", searching: "接続待ち", offline: "オフライン" },
  openConnection: "接続の状況を開く",

  online: "オンライン",
  away: "離席中",
  offline: (since) =>
    since === null
      ? "オフライン"
      : `オフライン・最終接続 ${since.isToday ? since.clock : since.day}`,
  areOnline: (names) => `${names.map(san).join("、")}がオンライン`,
  manyOnline: (n) => `${grouped(n)} 人がオンライン`,
  nobodyOnline: "ほかにオンラインの人はいません",
  searching: "メンバーを探しています",
  notOpened: "リクエスト送信済み",
  talkEnded: "終了したダイレクトメッセージ",

  details: "詳細パネル",
  backToPosts: "メッセージに戻る",
  shortcuts: "キーボードショートカット",
  publicTopic: "公開トピック",
  privateTopic: (n) => (n === null ? "非公開トピック" : `非公開トピック・${grouped(n)} 人`),
  originalName: (name) => `元の名前：${name}`,
  ownName: (name) => `本人の表示名：${name}`,
  invite: "招待",
  notify: "通知オン",
  silent: "通知オフ",
  onlineTitle: "オンライン",
  yourself: "あなた",
  sharedTopics: "共通のトピック",
  inStep: "同期済み",
  catchingUp: "同期中",

  shared: {
    edit: "タイトルと説明を編集",
    title: "タイトル",
    help: "タイトルと説明は、メンバー全員に表示されます。",
    helpWithNickname: (name) =>
      `タイトルと説明は、メンバー全員に表示されます。自分の画面では、呼び名の ${name} のままです。`,
    description: "説明",
    tooLong: (n, most) =>
      `長すぎます。${grouped(most)}文字までのところ、${grouped(n)}文字あります。`,
    staysWithTimer: "メッセージが消えても、タイトルと説明は消えません。",
    titleBy: (name) => `${name} さんがタイトルを設定しました。`,
    changed: (name, title) => `${name} さんがタイトルを「${title}」に変更しました。`,
    descriptionBy: (name) => `${name} さんが説明を書きました。`,
    failed: "変更を保存できませんでした",
  },

  rename: {
    do: "呼び名を変更",
    forMe: "自分用の呼び名を変更",
    title: (name) => `${name} の呼び名を変更`,
    label: "新しい呼び名",
    help: "この名前は自分だけに表示されます。",
    reset: "元の名前に戻す",
    failed: "呼び名を変更できませんでした",
    taken: (name) => `${name} という名前のトピックがすでにあります。別の呼び名を付けてください。`,
  },

  known: {
    title: "知り合いを招待",
    help: "招待は相手の受信箱に届きます。",
    invite: (name) => `${san(name)}を招待`,
    invited: "招待済み",
    invitedPerson: (name) => `${san(name)}を招待済み`,
    failed: (name) => `${san(name)}を招待できませんでした`,
  },
};

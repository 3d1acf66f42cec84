// What the window says about quotes and reposts, in Japanese.
import type { quoteEn } from "./quote.en";

export const quoteJa: typeof quoteEn = {
  item: "引用・リポスト",
  title: "引用・リポスト",
  words: "コメント",
  wordsHelp: "空のままなら、メッセージをそのままリポストします。",
  into: "トピック",
  staysPrivate: "非公開トピックのメッセージは、そのトピックの中でだけ引用できます。",
  readByMembers: "この非公開トピックのメンバーだけが読めます。",
  quote: "引用する",
  repost: "リポストする",
  reposted: "リポスト",
  missing: "引用元のメッセージは表示できません。",
  muted: "ミュートした人のメッセージです。",
  sentTo: (topic) => `${topic} に送信しました。`,
  notSent: "送信できませんでした",
};

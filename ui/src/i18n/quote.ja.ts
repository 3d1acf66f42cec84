// What the window says about quotes and reposts, in Japanese.
import type { quoteEn } from "./quote.en";

export const quoteJa: typeof quoteEn = {
  item: "引用・リポスト",
  title: "引用・リポスト",
  words: "添える言葉",
  wordsHelp: "空のままなら、投稿をそのままリポストします。",
  into: "トピック",
  staysPrivate: "非公開トピックの投稿は、外に出せません。",
  readByMembers: "この非公開トピックのメンバーだけが読めます。",
  quote: "引用する",
  repost: "リポストする",
  reposted: "リポスト",
  missing: "引用元の投稿はこの端末にありません。",
  muted: "ミュートした人の投稿です。",
  sentTo: (topic) => `${topic} に投稿しました。`,
  notSent: "投稿できませんでした",
};

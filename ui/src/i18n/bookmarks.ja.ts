// What the window says about bookmarks, in Japanese. Names come in isolated.
import type { bookmarksEn } from "./bookmarks.en";

export const bookmarksJa: typeof bookmarksEn = {
  title: "ブックマーク",
  remark: "あなただけに見えます",
  add: "ブックマークする",
  remove: "ブックマークから外す",
  removeOf: (name) => `${name} さんのメッセージをブックマークから外す`,
  isKept: "ブックマーク済み",
  keptOn: (day) => `${day}にブックマーク`,
  missing: "このメッセージは表示できません。",
  emptyTitle: "ブックマークはまだありません",
  empty: "メッセージのメニューで「ブックマークする」を選ぶと、ここでいつでも読み返せます。",
  notKept: "ブックマークできませんでした",
  notRemoved: "ブックマークから外せませんでした",
};

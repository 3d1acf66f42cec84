// What the window says on the card of a person, in Japanese. Names come in isolated.
import { grouped } from "../domain/time";
import type { personEn } from "./person.en";

export const personJa: typeof personEn = {
  open: (name) => `${name} さんについて`,
  noAbout: "自己紹介はありません。",
  notRead: "プロフィールを読み込めませんでした",
  shares: "一緒に参加しているトピック",
  sharesNothing: "いまはありません。",
  mute: "ミュート",
  isMuted: "この人のメッセージは表示しません。",
  aboutLeft: (n) => `あと ${grouped(n)} 文字書けます。`,
  aboutTooLong: (n) => `長すぎます（${grouped(n)} 文字）。500 文字まで書けます。`,
};

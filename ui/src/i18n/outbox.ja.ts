// What the page says about drafts, waiting messages and shares, in Japanese.
import { grouped } from "../domain/time";
import type { outboxEn } from "./outbox.en";

export const outboxJa: typeof outboxEn = {
  caption: "コメントを追加",
  camera: "写真を撮る",
  asPosts: (n) => `${grouped(n)} 件のメッセージに分けて送ります。`,
  leftOut: (n, most) =>
    `一度に送れるファイルは ${grouped(most)} 件までです。${grouped(n)} 件は追加されませんでした。`,
  cancel: "送信をやめる",
  edit: "送信前に編集",
  discard: "破棄",
  waiting: "送信待ち",
  draft: "下書き",
  notSent: "未送信",
  failed: "送信できなかったメッセージがあります",
  share: {
    title: "共有先を選ぶ",
    help: "下書きに入ります。送信するまで、相手には届きません。",
  },
};

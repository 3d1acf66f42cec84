// What the page says about forwarding, pins and notes to oneself, in Japanese.
import type { messagesEn } from "./messages.en";

export const messagesJa: typeof messagesEn = {
  forward: {
    item: "転送",
    photo: "この写真を転送",
    file: "このファイルを転送",
    title: "転送先を選ぶ",
    find: "検索",
    nothing: "見つかりませんでした。",
    asYours: "あなたのメッセージとして送ります。",
    isPublic: "公開：誰でも読めます",
    publicTitle: "公開トピックに転送しますか？",
    publicText: (from, into) =>
      `非公開の ${from} のメッセージです。${into} に転送すると、誰でも読んだり保存したりできます。`,
    publicDo: "公開して転送",
    locationTitle: "撮影場所ごと転送しますか？",
    locationText: "このメッセージのファイルには、撮影場所が記録されています。",
    locationDo: "このまま転送",
    fetching: "先にダウンロードしています。この画面を開いたままにすると、終わりしだい転送します。",
    partly: (sent, all) =>
      `${String(all)} 件のファイルのうち、転送できたのはまだ ${String(sent)} 件です。`,
    sent: (into) => `${into} に転送しました`,
    failed: "転送できませんでした",
  },
  pins: {
    pin: "ピン留め",
    unpin: "ピン留めを外す",
    title: (nth, of) => (of === 1 ? "ピン留め" : `ピン留め ${String(nth)}/${String(of)}`),
    all: "ピン留めの一覧",
    failed: "ピン留めを変更できませんでした",
  },
  notes: {
    title: "自分用メモ",
    readers: "あなただけが読めます",
    write: "メモを書く",
    empty: "メモや写真、ファイルを残せます。自分のどのデバイスからでも見られます。",
    failed: "メモを開けませんでした",
  },
  details: { title: "詳細", id: "メッセージの ID", key: "送信者の鍵" },
};

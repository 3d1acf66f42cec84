// How somebody begins, in Japanese.
import type { startEn } from "./start.en";

export const startJa: typeof startEn = {
  purpose: "まず何をしますか？",
  purposeMissing: "1 つ選んでください。ほかのことは、あとからでもできます。",
  purposes: {
    invite: { name: "招待で参加する", help: "届いた招待や QR コードを使います。" },
    private: { name: "非公開トピックを作る", help: "家族や友だちだけの場所です。" },
    public: { name: "見てまわる", help: "誰でも読める公開トピックに参加します。" },
  },

  pencil: "新しいメッセージ・トピック",
  find: "人やトピックを検索",
  notFound: (words) => `${words} という人やトピックはありません。`,
  ways: { private: "非公開トピックを作る", invite: "招待を使う", public: "公開トピック" },
  firstMessage: (name) => `書いた内容は、メッセージリクエストとして ${name} さんに届きます。`,
  joinPublic: (name) => `公開トピック ${name} に参加`,
  nothingYet: "トピックはまだありません",
  nothingYetMore: "非公開トピックを作るか、招待を使うか、公開トピックに参加しましょう。",

  scan: {
    open: "QR コードを読み取る",
    stop: "読み取りをやめる",
    aim: "QR コードにカメラを向けてください。",
    noInvite: "この QR コードは、招待でもトピックへのリンクでもありません。",
    refused: "ブラウザーの設定でこのページにカメラを許可するか、招待を貼り付けてください。",
    failed: "カメラを使えません。招待を貼り付けるか、QR コードの写真を選んでください。",
  },

  accept: {
    from: (name) => `この招待には、${name} さんからと書かれています。`,
    fromKey: "この招待には名前が書かれていません。差出人のアカウントの公開鍵：",
    why: "言葉が違うときは参加しないでください。偽の招待かもしれません。",
    seen: "メンバーには、あなたの名前と IP アドレスが見えます。",
  },
};

// The same in Japanese.
import type { reachEn } from "./reach.en";

export const reachJa: typeof reachEn = {
  steps: [
    "スマホとパソコンをネットにつなぎます。",
    "カメラでコードを読み取ります。",
    "3 語を見比べて、ここで許可します。",
  ],
  host: (host) =>
    `アプリは ${host} から配信されます。このアドレスを管理する人は、あなたとして読み書きできてしまいます。`,
  selfSigned: "スマートフォンのブラウザーに証明書の警告が出ます。この方法では通知は届きません。",
  address: {
    label: "スマホ用アプリのアドレス",
    help: "通知と外出先での利用に必要です。用意する手順:",
  },
  onlyLan: "この Wi-Fi でだけ使う",
  onlyLanHelp: "スマートフォンはこのパソコンに直接つながります。ほかの場所からは使えません。",
  notAnywhere: (why) => `どこからでも使えるコードは作れませんでした: ${why}`,
  otherAddress: "つながらないときは、別のアドレスを試してください",
  anywhere: "どこからでも",
};

// What only the layout of a phone says, in Japanese.
import { grouped } from "../domain/time";
import type { phoneEn } from "./phone.en";

export const phoneJa: typeof phoneEn = {
  tabs: "メインページ",
  you: "自分",
  topicExample: "トピック名を入力",
  chooseTopic: "一覧からトピックを選んでください。",
  backWithUnread: (n) => `戻る（ほかに未読 ${grouped(n)} 件）`,
  headcount: (people, online) =>
    `メンバー ${grouped(people)} 人${online === 0 ? "" : `（${grouped(online)} 人がオンライン）`}`,
  readers: {
    public: "公開：誰でも読めます",
    talk: (name) => `${name} さんに届きます`,
    members: (n) => (n < 2 ? "メンバーに届きます" : `${grouped(n)} 人が読めます`),
  },
  waitsFor: (names) => `接続待ち：${names}`,
  save: { loading: "ダウンロード中…", ready: "保存の準備ができました" },
  largeVideo: (size) =>
    `この動画は ${size} あります。読み込みに時間がかかり、メッセージが遅れることがあります。`,
  playAnyway: "再生する",
};

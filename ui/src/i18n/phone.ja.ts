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
    `${grouped(people)} 人${online === 0 ? "" : `・${grouped(online)} 人がオンライン`}`,
  readers: {
    public: "公開：誰でも読めます",
    talk: (name) => `${name} さんに届きます`,
    members: (n) => (n < 2 ? "メンバーに届きます" : `${grouped(n)} 人が読めます`),
  },
  waitsFor: (names) => `接続待ち：${names}`,
  inviteMeans: "1 人用です。最初に使った人が参加し、過去のメッセージも含めてすべて読めます。",
  getsRequest: "受信箱に届きます",
  shareInvite: "招待を共有",
  showCode: "コードを表示",
};

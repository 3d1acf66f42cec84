// Disappearing messages.
import type { timerEn } from "./timer.en";

const time = (days: number) => (days % 7 === 0 ? `${String(days / 7)} 週間` : `${String(days)} 日`);

export const timerJa: typeof timerEn = {
  title: "消えるメッセージ",
  choose: "新しいメッセージが消えるまでの時間",
  time,
  off: "オフ",
  recommended: "（おすすめ）",
  about:
    "時間は送信時から数え、どのメンバーでも変更できます。これまでのメッセージは残ります。読んだ人によるコピーや撮影は防げません。",
  risk: (days) => `${time(days)}以内に受信しなかった人には届きません。`,
  dayRisk: "メールボックスか常時稼働のパソコンがないと、多くのメッセージが間に合いません。",
  save: "保存",
  notSet: "タイマーを変更できませんでした",
  composer: (days) => `送信から ${time(days)}で消えます`,
  noMessages: "現在、メッセージはありません",
  whyEmpty: (days) => `ここのメッセージは、送信から ${time(days)}で消えます。`,
  mark: (when) => `${when} に消えます`,
  missed: "タイマーなしで書かれたため、消えません。",
  ownMissed: (n) =>
    `自分のメッセージ ${String(n)} 件は、タイマーなしで書かれたため消えません。必要なら削除してください。`,
  showMissed: "表示",
  person: (name) => `${name} さん`,
  ownDevice: "自分の別のデバイス",
  changed: (name, days) => `${name}が消えるメッセージを ${time(days)}に設定しました。`,
  turnedOff: (name) => `${name}が消えるメッセージをオフにしました。`,
  unconfirmed: (n) => `${String(n)} 件のメッセージが、全員の受信を確認できないまま消えました。`,
  sendAnyway: "このまま送信",
  notTrusted: "メッセージを送信できませんでした",
  dismiss: "閉じる",
  notDismissed: "お知らせを閉じられませんでした",
  stillDisappears: "この操作をしても、メッセージとファイルは期限が来ると消えます。",
};

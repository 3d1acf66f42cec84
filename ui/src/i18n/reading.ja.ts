// What the window says about read marks and first messages, in Japanese.
import { grouped } from "../domain/time";
import type { readingEn } from "./reading.en";

export const readingJa: typeof readingEn = {
  read: "既読",
  readBy: (n) => `既読 ${grouped(n)}`,
  markRead: "既読にする",
  notMarked: "既読にできませんでした",
  late: (n) => `遅れて届いたメッセージ ${grouped(n)} 件`,
  dismissLate: "既読にして閉じる",
  datedAhead: (n) =>
    `${grouped(n)} 件のメッセージは日付が未来になっているため、誰にも届きません。このコンピューターの時計が正しいことを確かめてから、再送信してください。`,
  resend: "再送信",
  notResent: "再送信できませんでした",
  setting: "既読の表示",
  settingHelp:
    "非公開トピックと会話で、ここで読んだことを相手に知らせます。オフにすると、相手の既読も表示されません。",
  sentFiles: () => "写真またはファイルが届いています",
  wantsToTalk: "会話のリクエストが届いています",
};

// What the window says about read marks and first messages, in Japanese.
import { grouped } from "../domain/time";
import type { readingEn } from "./reading.en";

export const readingJa: typeof readingEn = {
  read: "既読",
  readBy: (n) => `既読 ${grouped(n)}`,
  markRead: "既読にする",
  notMarked: "既読にできませんでした",
  markUnread: "未読にする",
  markedUnread: "未読の印あり",
  notMarkedUnread: "未読にできませんでした",
  late: (n) => `遅れて届いたメッセージ ${grouped(n)} 件`,
  dismissLate: "既読にして閉じる",
  datedAhead: (n) =>
    `${grouped(n)} 件のメッセージは日付が未来になっているため、誰にも届きません。このパソコンの時計が合っていると確認できしだい、自動で再送信します。`,
  resend: "今すぐ再送信",
  notResent: "再送信できませんでした",
  setting: "既読の表示",
  settingHelp:
    "非公開トピックとダイレクトメッセージで、ここで読んだことを相手に知らせます。オフにすると、相手の既読も表示されません。",
  sentFiles: () => "写真またはファイルが届いています",
  wantsToTalk: "メッセージリクエストが届いています",
  firstMessages: "最初のメッセージ",
  earlierFirstMessages: "やり直す前のメッセージ",
  opensLater: (name) =>
    `メッセージは今から書けます。${name} さんと同時にオンラインになると、ダイレクトメッセージが始まります。`,
  onlyYouTwo: (name) => `読めるのは、あなたと ${name} さんだけです。`,
  restFollows: "続きは相手とつながると届きます。",
  filesFollow: "写真とファイルは相手とつながると届きます。",
  notChanged: "メッセージを変更できませんでした。",
  askAgain: "もう一度リクエスト",
  holds: {
    no_private_topic:
      "共通の非公開トピックがないため、メッセージは相手とつながるまでこのデバイスで待機します。",
    removed:
      "どちらかが非公開トピックから外されているため、メッセージは相手とつながるまでこのデバイスで待機します。",
    lost_device:
      "どちらかのなくしたデバイスに読まれるおそれがあるため、メッセージは相手とつながるまでこのデバイスで待機します。",
    request_ended: "リクエストの期限が切れました。メッセージはこのデバイスで待機しています。",
    over_limit:
      "先に送られるのは最初の 20 件（各 500 文字まで）です。残りと写真、ファイルは相手とつながるまで待機します。",
  },
};

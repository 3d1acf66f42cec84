// What the window says about the desktop around it, in Japanese.
import type { desktopEn } from "./desktop.en";

export const desktopJa: typeof desktopEn = {
  notificationText: "通知に本文を表示する",
  notificationTextHelp: "画面を見た人にも読めます。ロック中の画面に出ることもあります。",
  typing: "入力中の表示",
  typingHelp:
    "非公開トピックとダイレクトメッセージに適用されます。オフにすると、相手の入力中も表示されません。",
  showEntries: "キーと値を常に表示する",
  showEntriesHelp: "オフのときは、値のあるトピックにだけ表示します。",
  closing: {
    title: "kukuri を動かしておきますか？",
    why: "メッセージを預かるサーバーはありません。送受信できるのは、kukuri が動いている間だけです。",
    inTray: "トレイで動かしておくと、新しいメッセージをお知らせします。",
    noTray: "このデスクトップにはトレイがありません。最小化しておくと、メッセージを受け取れます。",
    later: "この確認は一度だけです。あとから設定の「通知」で変更できます。",
    once: "この確認は一度だけです。次からは、ウィンドウを閉じると終了します。",
    keepRunning: "動かしておく",
    minimize: "最小化",
    quit: "kukuri を終了",
    failed: "ウィンドウを閉じられませんでした",
  },
  forgot: {
    open: "パスフレーズを忘れた場合",
    title: "このデバイスで最初からやり直しますか？",
    noReset: "パスフレーズは誰にも再設定できません。パスフレーズがないと、鍵は開けません。",
    deletes: "やり直すと、このデバイスにあるあなたの鍵、メッセージ、トピックを削除します。",
    returns: "バックアップ、ほかのデバイス、鍵のコピーのどれかがあれば、アカウントを復元できます。",
    newcomer:
      "どれもない場合は新しいアカウントで始めます。非公開トピックには招待し直してもらいます。",
    do: "消去してやり直す",
  },
  keyFile: "鍵は暗号化したファイルに保管します",
  keyFileMore: "暗号化に使うパスフレーズを選んでください。",
};

// What the page says about video, sound and voice messages, in Japanese.
import type { mediaEn } from "./media.en";

export const mediaJa: typeof mediaEn = {
  play: "再生",
  pause: "一時停止",
  cancel: "読み込みを中止",
  position: "再生位置",
  fast: "1.5 倍速",
  playGif: "GIF を再生",
  noCodec: "再生に必要なコーデックがありません。ほかのアプリで開いてください。",
  noCodecInBrowser: "このブラウザーでは再生できない形式です。ほかのアプリで開いてください。",
  onlySound: "ここでは音声だけを再生します。",
  voice: "ボイスメッセージ",
  record: "ボイスメッセージを録音",
  stop: "録音を停止",
  discard: "録音を削除",
  send: "ボイスメッセージを送信",
  microphoneRefused: "マイクを使えません。ブラウザーかデバイスの設定で許可してください。",
  noMicrophone: "使えるマイクが見つかりません。",
};

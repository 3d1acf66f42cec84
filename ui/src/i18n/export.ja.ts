// What the window says about exporting a topic, in Japanese.
import { grouped } from "../domain/time";
import type { exportEn } from "./export.en";

export const exportJa: typeof exportEn = {
  do: "エクスポート",
  title: (topic) => `${topic} をエクスポート`,
  means:
    "メッセージ、画像、ファイルを、kukuri がなくてもブラウザーで読めるページとして保存します。削除済みや非表示のメッセージと、消えるメッセージは含めません。",
  folder: "新しいフォルダー",
  notEncrypted: "このフォルダーは暗号化されません。手にした人は誰でも中身を読めます。",
  cancelled: "エクスポートを中止しました。",
  failed: "エクスポートできませんでした",
  done: (messages, files) =>
    `メッセージ ${grouped(messages)} 件とファイル ${grouped(files)} 件をエクスポートしました。次のページをブラウザーで開いてください。`,
  copyPath: "パスをコピー",
  incomplete_topics: () => "このデバイスにないため、欠けているメッセージがあるかもしれません。",
  missing_files: (count) => `このデバイスにないため含めなかったファイル: ${count} 件`,
  expiring_messages: (count) => `含めなかった消えるメッセージ: ${count} 件`,
  secrets: (count) =>
    `招待や鍵が入っていたテキストとファイル（招待や鍵は含めていません）: ${count} 件`,
};

import { expect, it } from "vitest";
import { withPhraseBreaks } from "./phrased";

it.each([
  "この|端末の|ファイルを|読める人は、|あなたとして|投稿できます。|鍵が|必要です。",
  "読み込みと|書き込み（「確認。」）",
  "\u2068木の葉\u2069 さんが #本の虫 に|参加しました。",
  "鍵は /home/私の書類/鍵 にあります。|移せます。",
  "English has spaces: it needs none.",
])("breaks between the phrases of %s", (marked) => {
  const once = withPhraseBreaks(marked.replaceAll("|", ""));
  expect(once.replaceAll("\u200b", "|")).toBe(marked);
  expect(withPhraseBreaks(once)).toBe(once);
});

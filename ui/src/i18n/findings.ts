// Findings, reasons and causes in the window's language. Rust's catalogue words them. Where a view
// has no words, such as an attempt that still runs, its English is shown.
import type { AttemptView, CheckView, Conclusion, Language, Words } from "../ipc/bindings";
import { phrased } from "./phrased";

const pick = (words: Words | undefined, english: string, language: Language) =>
  words === undefined ? english : phrased(words[language]);

/** What a check found, for the narrow column of the panel. */
export const findingOf = ({ words, detail }: CheckView, language: Language): string =>
  pick(words, detail, language);

/** Why an attempt ended as it did. */
export const detailOf = (attempt: AttemptView, language: Language): string =>
  pick(attempt.words, attempt.detail, language);

/** What has to be mended, and how; null if nothing has to. */
export function diagnosisOf(
  found: Conclusion,
  language: Language,
): { cause: string; remedy: string | null } | null {
  if (found.cause === null) return null;
  const cause = pick(found.cause_words, found.cause, language);

  return {
    cause,
    remedy: found.remedy === null ? null : pick(found.remedy_words, found.remedy, language),
  };
}

// A text that stands for itself. Pure.
import type { Language } from "../ipc/bindings";

/** The text, in English with a capital letter. The program's name keeps its small one. */
export const capitalised = (text: string, language: Language): string =>
  language === "ja" || text.startsWith("kukuri")
    ? text
    : `${text.charAt(0).toUpperCase()}${text.slice(1)}`;

/** The text as a sentence: with a full stop, and in English with a capital letter. */
export function sentence(text: string, language: Language): string {
  if (text === "" || /[.!?。]$/u.test(text)) return text;
  return language === "ja" ? `${text}。` : `${capitalised(text, language)}.`;
}

// The texts of each language. The Japanese ones are a script of their own, which an English window
// never reads.
import type { Language } from "../ipc/bindings";
import { en, type Text } from "./en";
import { tied } from "./tied";

const catalogues: Partial<Record<Language, Text>> = {};

export async function loadLanguage(language: Language): Promise<void> {
  catalogues[language] ??= tied(language === "ja" ? (await import("./ja")).ja : en);
}

/** The texts of a language; the English ones until it is loaded. */
export function textOf(language: Language): Text {
  return catalogues[language] ?? (catalogues.en ??= tied(en));
}

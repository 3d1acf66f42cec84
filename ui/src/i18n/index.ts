// The language in use. Owns no text; chooses between the catalogues.
import type { Language } from "../ipc/bindings";
import { useSettings } from "../stores/app/settings";
import { textOf } from "./catalogues";
import type { Text } from "./en";

export { textOf, type Text };

/** The catalogue of the language in use. */
export function useText(): Text {
  return textOf(useSettings((state) => state.settings.language));
}

export function useLanguage(): Language {
  return useSettings((state) => state.settings.language);
}

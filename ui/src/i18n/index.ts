// The language in use. Owns no text; chooses between the catalogues.
import type { Language } from "../ipc/bindings";
import { useSettings } from "../stores/app/settings";
import { useTimeZone } from "../stores/app/time-zone";
import { textOf } from "./catalogues";
import type { Text } from "./en";

export { textOf, type Text };

/** The catalogue of the language in use. */
export function useText(): Text {
  return textOf(useSettings((state) => state.settings.language));
}

/** Every time on the screen is formatted with this, so its users also follow the time zone. */
export function useLanguage(): Language {
  useTimeZone();
  return useSettings((state) => state.settings.language);
}

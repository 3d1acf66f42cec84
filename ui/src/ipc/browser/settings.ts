// The settings of a browser. They are in its storage, and the node knows none of them.
import { DEFAULT_SETTINGS, TEXT_SIZES } from "../../stores/app/settings";
import { keep, kept } from "../../stores/app/storage";
import type { SettingsChange, SettingsView } from "../bindings";

const SWITCH = [true, false];

/** The settings that a browser has, and their values. */
const CHOICES: Readonly<Record<string, readonly unknown[]>> = {
  theme: ["light", "dark", "system"],
  language: ["en", "ja"],
  text_size: TEXT_SIZES,
  enter_posts: SWITCH,
  single_keys: SWITCH,
  show_entries: SWITCH,
  notifications: SWITCH,
  notification_text: SWITCH,
};

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

const valid = (values: object): SettingsChange =>
  Object.fromEntries(
    Object.entries(values).filter(
      ([name, value]) => Object.hasOwn(CHOICES, name) && CHOICES[name]?.includes(value),
    ),
  );

const chosen = () => valid(kept("settings", isObject, {}));

export const readSettings = (): SettingsView => ({ ...DEFAULT_SETTINGS, ...chosen() });

export function changeSettings(change: SettingsChange): SettingsView {
  const all = { ...chosen(), ...valid(change) };
  keep("settings", all);
  return { ...DEFAULT_SETTINGS, ...all };
}

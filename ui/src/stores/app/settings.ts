// Settings as Rust keeps them, and what follows from them for the page: theme and language.
import { create } from "zustand";
import { loadLanguage } from "../../i18n/catalogues";
import * as ipc from "../../ipc";
import type { AppError, Language, SettingsChange, SettingsView, Theme } from "../../ipc/bindings";
import { keepWord } from "./storage";

/** How large the text can be, in percent, as browsers have it. */
export const TEXT_SIZES = [50, 67, 80, 90, 100, 110, 125, 150, 175, 200];

type SettingsStore = {
  settings: SettingsView;
  error: AppError | null;
  load: () => Promise<void>;
  change: (change: SettingsChange) => Promise<void>;
};

const languageOfSystem = (): Language => (navigator.language.startsWith("ja") ? "ja" : "en");

/** What holds until Rust has answered, or if it cannot. */
export const DEFAULT_SETTINGS: SettingsView = {
  theme: "system",
  language: languageOfSystem(),
  notifications: false,
  enter_posts: true,
  text_size: 100,
  single_keys: true,
  notification_text: false,
  show_entries: false,
  was_asked_before_closing: false,
  keep_running: false,
  is_started: true,
  network_mode: "internet",
  dht: true,
  mdns: true,
  known_peers: true,
  files_fetch: "auto",
  files_carry: true,
  files_bytes_max: 0,
  files_quota_is_default: true,
  app_url: "",
  bootstrap: [],
  peers: [],
  fixed: [],
  needs_restart: false,
  has_tray: false,
  start_at_login: null,
  config_path: "",
  log_dir: "",
  data_dir: "",
  version: "",
};

export const useSettings = create<SettingsStore>((set, get) => ({
  settings: DEFAULT_SETTINGS,
  error: null,
  load: async () => {
    try {
      const settings = await ipc.settings();
      await loadLanguage(settings.language);
      set({ settings, error: null });
    } catch (thrown) {
      set({ error: ipc.errorOf(thrown) });
    }
    show(get().settings);
  },
  change: async (change) => {
    if (change.language !== undefined) await loadLanguage(change.language);
    const before = get().settings;
    set({ settings: { ...before, ...change }, error: null });
    show(get().settings);
    try {
      set({ settings: await ipc.changeSettings(change) });
    } catch (thrown) {
      set({ settings: before, error: ipc.errorOf(thrown) });
    }
    show(get().settings);
  },
}));

function show(settings: { theme: Theme; language: Language }): void {
  document.documentElement.lang = settings.language;
  keepWord("theme", settings.theme);
  window.dispatchEvent(new Event("kukuri:theme"));
}

// Stand-ins for the screens of secondary.ts. The window shows its first posts before it reads that
// script.
import { loadComponents } from "../components/deferred";
import { deferScript } from "../components/deferScript";

const { load, deferred } = deferScript(async () => {
  const [screens] = await Promise.all([import("./secondary"), loadComponents()]);
  return screens;
});

/** From its end on, the stand-ins of screens and of components show at once. */
export const loadScreens = load;

export const AdvicePanel = deferred((screens) => screens.AdvicePanel);
export const Blocked = deferred((screens) => screens.Blocked);
export const BookmarksView = deferred((screens) => screens.BookmarksView);
export const ConnectionView = deferred((screens) => screens.ConnectionView);
export const EntriesView = deferred((screens) => screens.EntriesView);
export const EntryPanel = deferred((screens) => screens.EntryPanel);
export const FirstStart = deferred((screens) => screens.FirstStart);
export const Gallery = deferred((screens) => screens.Gallery);
export const HomeView = deferred((screens) => screens.HomeView);
export const InboxPanel = deferred((screens) => screens.InboxPanel);
export const Overlays = deferred((screens) => screens.Overlays);
export const SearchView = deferred((screens) => screens.SearchView);
export const SettingsView = deferred((screens) => screens.SettingsView);
export const ThreadView = deferred((screens) => screens.ThreadView);
export const TopicPanel = deferred((screens) => screens.TopicPanel);
export const WaitingView = deferred((screens) => screens.WaitingView);

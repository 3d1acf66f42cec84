// The screens that the first posts do not need. They are a script of their own: see deferred.ts.
export { BookmarksView } from "./bookmarks/BookmarksView";
export { AdvicePanel } from "./connection/AdvicePanel";
export { ConnectionView } from "./connection/ConnectionView";
export { EntriesView } from "./entries/EntriesView";
export { EntryPanel } from "./entries/EntryPanel";
export { Gallery } from "./files/Gallery";
export { HomeView } from "./home/HomeView";
export { InboxPanel } from "./inbox/InboxPanel";
export { Overlays } from "./overlays/Overlays";
export { SearchView } from "./search/SearchView";
export { SettingsView } from "./settings/SettingsView";
export { Blocked } from "./start/Blocked";
export { FirstStart } from "./start/FirstStart";
export { ThreadView } from "./thread/ThreadView";
export { TopicPanel } from "./panel/TopicPanel";
export { WaitingView } from "./private/WaitingView";

// The pages of the app in a browser: their addresses, and the trail that Back follows. Pure.

/** What is on screen, without dialogs and sheets. */
export type Page = {
  screen: "topic" | "home" | "bookmarks" | "search" | "settings";
  topic: string | null;
  tab: "timeline" | "entries" | "connection";
  thread: { topic: string; root: string } | null;
  /** False where the panel stands beside the posts. */
  isPanelOver: boolean;
  isInboxOpen: boolean;
};

/** The list of topics: the first page of a phone. */
export const LIST: Page = {
  screen: "topic",
  topic: null,
  tab: "timeline",
  thread: null,
  isPanelOver: false,
  isInboxOpen: false,
};

export const isSamePage = (a: Page, b: Page): boolean =>
  a.screen === b.screen &&
  a.topic === b.topic &&
  a.tab === b.tab &&
  a.thread?.root === b.thread?.root &&
  a.isPanelOver === b.isPanelOver &&
  a.isInboxOpen === b.isInboxOpen;

/** Whether the tab bar of a phone leads to this page. */
export const isTabPage = ({ screen, topic, thread }: Page): boolean =>
  topic === null && thread === null && screen !== "search" && screen !== "bookmarks";

/** The trail after the user went to `page`. A return to an earlier page drops those behind it. */
export function extended(trail: readonly Page[], page: Page, isPhone: boolean): readonly Page[] {
  const last = trail.at(-1) ?? LIST;
  if (isSamePage(last, page)) return trail;
  if (isPhone && isTabPage(page)) return isSamePage(page, LIST) ? [LIST] : [LIST, page];
  // A wide screen opens a topic by itself, beside its list or behind another page.
  const isFirstTopic = isSamePage(last, LIST) || isSamePage(last, { ...page, topic: null });
  if (!isPhone && isFirstTopic) return [...trail.slice(0, -1), page];
  // Back leads from a result to the search.
  if (isPhone && last.screen === "search") return [...trail, page];
  const earlier = trail.findLastIndex((one) => isSamePage(one, page));
  // On a wide screen, a change of topic is always a step forward, as between the pages of a site.
  const isReturn = earlier >= 0 && (isPhone || last.topic === page.topic);
  return isReturn ? trail.slice(0, earlier + 1) : [...trail, page];
}

export function addressOf({ screen, topic, thread, isInboxOpen }: Page): string {
  if (isInboxOpen) return "#/inbox";
  if (thread !== null) return `#/topic/${thread.topic}/post/${thread.root}`;
  if (screen !== "topic") return `#/${screen}`;
  return topic === null ? "#/" : `#/topic/${topic}`;
}

const SCREENS = ["home", "bookmarks", "search", "settings"] as const;

/** The page that an address names, and the post to show there. Null for any other text. */
export function parseAddress(hash: string): { page: Page; post: string | null } | null {
  if (["", "#", "#/"].includes(hash)) return { page: LIST, post: null };
  if (hash === "#/inbox") return { page: { ...LIST, isInboxOpen: true }, post: null };
  const screen = SCREENS.find((one) => hash === `#/${one}`);
  if (screen !== undefined) return { page: { ...LIST, screen }, post: null };
  const [, topic, post] = /^#\/topic\/([0-9a-f]{64})(?:\/post\/([0-9a-f]{64}))?$/.exec(hash) ?? [];
  return topic === undefined ? null : { page: { ...LIST, topic }, post: post ?? null };
}

// What the window says about bookmarks, in English. Names come in isolated.
export const bookmarksEn = {
  title: "Bookmarks",
  remark: "only you see them",
  add: "Bookmark",
  remove: "Remove bookmark",
  /** For readers: whose post it is. */
  removeOf: (name: string) => `Remove the bookmark of the message by ${name}`,
  isKept: "bookmarked",
  /** Above the posts that were kept on one day. */
  keptOn: (day: string) => `bookmarked ${day}`,
  missing: "This message is not available.",
  emptyTitle: "No bookmarks yet",
  empty: "Choose “Bookmark” in the menu of a message, to keep it here.",
  notKept: "Could not add the bookmark",
  notRemoved: "Could not remove the bookmark",
};

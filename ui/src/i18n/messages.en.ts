// What the page says about forwarding, pins and notes to oneself, in English.
export const messagesEn = {
  forward: {
    item: "Forward",
    photo: "Forward this photo",
    file: "Forward this file",
    title: "Forward to…",
    find: "Search",
    nothing: "No results.",
    asYours: "It is sent as your own message.",
    isPublic: "Public: anyone can read it",
    publicTitle: "Forward to a public topic?",
    publicText: (from: string, into: string) =>
      `This is from ${from}, which is private. Anyone can read ${into}, and keep a copy.`,
    publicDo: "Forward publicly",
    locationTitle: "Forward with the location?",
    locationText: "A file in this message includes its location.",
    locationDo: "Forward anyway",
    fetching: "Downloading the files. Keep this open until they are forwarded.",
    partly: (sent: number, all: number) =>
      `Only ${String(sent)} of the ${String(all)} files have been forwarded so far.`,
    sent: (into: string) => `Forwarded to ${into}`,
    failed: "Could not forward it",
  },
  pins: {
    pin: "Pin",
    unpin: "Unpin",
    title: (nth: number, of: number) =>
      of === 1 ? "Pinned message" : `Pinned message ${String(nth)} of ${String(of)}`,
    all: "All pinned messages",
    failed: "Could not change the pin",
  },
  notes: {
    title: "Notes to self",
    readers: "Only you can read this",
    write: "Write a note",
    empty: "Keep notes, photos and files here. They appear on all your devices.",
    failed: "Could not open your notes",
  },
  details: { title: "Details", id: "Message ID", key: "Author’s key" },
};

// What the window says about quotes and reposts, in English.
export const quoteEn = {
  /** In the menu of a post. */
  item: "Quote or repost",
  title: "Quote or repost",
  words: "Your comment",
  wordsHelp: "Leave it empty to repost.",
  into: "Topic",
  staysPrivate: "A message from a private topic can be quoted only there.",
  readByMembers: "Only the members of this private topic can read it.",
  quote: "Quote",
  repost: "Repost",
  reposted: "reposted",
  missing: "The quoted message is not available.",
  muted: "A message from somebody you have muted.",
  sentTo: (topic: string) => `Sent to ${topic}.`,
  notSent: "Could not send",
};

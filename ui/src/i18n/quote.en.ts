// What the window says about quotes and reposts, in English.
export const quoteEn = {
  /** In the menu of a post. */
  item: "Quote or repost",
  title: "Quote or repost",
  words: "Your words",
  wordsHelp: "Without words, the post is shown again under your name.",
  into: "Topic",
  staysPrivate: "A post of a private topic stays there.",
  readByMembers: "Only the members of this private topic can read it.",
  quote: "Quote",
  repost: "Repost",
  reposted: "reposted",
  missing: "The quoted post is not on this device.",
  muted: "A post of somebody whom you have muted.",
  sentTo: (topic: string) => `The post is in ${topic} now.`,
  notSent: "Not posted",
};

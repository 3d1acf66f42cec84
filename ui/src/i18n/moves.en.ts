// What the window says about a private topic that takes the place of another, in English.
export const movesEn = {
  recreated: (name: string) =>
    `${name} has recreated this topic. A thief may read what you write here.`,
  askForInvite: (name: string) => `Ask ${name} for an invite outside kukuri.`,
  hasMoved: "This is the old topic. It only runs until everybody has come to the new one.",
  hasStopped: "This is the old topic. It has stopped.",
  openNew: "Open the new topic",
  move: "Move",
  stay: "Stay",
  link: "Move here from the old topic",
  title: "Move to the new topic?",
  does: (name: string, topic: string) =>
    `${name} has recreated ${topic}. The new topic gets its name and shows the earlier messages. The old one stops.`,
  compare: (name: string) =>
    `A thief can write as ${name} too. Move only if ${name} has told you these words by voice.`,
  leftBehind: (count: number) =>
    `Nobody has confirmed ${count} of your messages and values in the old topic. Write them again after the move. The newest:`,
  done: "You have moved to the new topic.",
  undo: {
    link: "Undo the move",
    title: "Go back to the old topic?",
    does: "The old topic runs again and gets its name back. You stay in the new one too; leave it if it is a thief’s.",
    risk: "If the owner has recreated the topic, a thief may read what you write in the old one.",
    done: "You are back in the old topic.",
  },
};

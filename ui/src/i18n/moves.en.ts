// What the window says about a private topic that takes the place of another, in English.
export const movesEn = {
  recreated: (name: string) =>
    `${name} has recreated this topic. A thief may read what you write here.`,
  askForInvite: (name: string) => `Ask ${name} for an invite outside kukuri.`,
  waitsToBeLetIn: (name: string) =>
    `You have accepted the invite, and wait to be let in. Keep kukuri running until ${name}’s kukuri is running too.`,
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
  eachDevice: "If you use kukuri on several computers, move on each of them.",
  inYourName:
    "That was done in your name. Move only if you recreated the topic yourself. Otherwise a thief has one of your devices: remove it in the settings.",
  pairAgain: "The new topic arrives here once this device is paired with the one that made it.",
  alsoMoves: (name: string, topic: string) =>
    `${name} has recreated ${topic}. If this invite is to the new topic, you join it and then move. The new topic gets the name and shows the earlier messages. The old one stops.`,
  heardWords: (name: string) => `${name} has told me these five words by voice`,
  joinAndMove: "Join and move",
  notAgreed: "You have accepted the invite, but kukuri will ask again before it moves.",
  leftBehind: (count: number) =>
    `Some members may lack ${count === 1 ? "a message" : `${count} messages`} of yours, and the move does not bring ${count === 1 ? "it" : "them"}:`,
  lacking: (people: string) => `not confirmed by ${people}`,
  forward: "Forward them into the new topic. Whoever has them already sees them twice.",
  notForwarded: (count: number) =>
    `Could not forward ${count} of your messages. They are among the earlier ones.`,
  missing: (date: string) => `Earlier messages from ${date} on may be missing`,
  doubtful: "May be the thief’s: it was edited, or came after the theft was reported",
  doubtfulName: (name: string) => `${name} (may be the thief)`,
  noSafeTopic: (name: string) =>
    `A thief may read every topic that you share with ${name}, so send this invite outside kukuri.`,
  requestWaits: {
    sign: (name: string) => `Your request to ${name} waits`,
    text: (name: string) =>
      `Your request to ${name} waits, because a thief may read every topic that you two share. It leaves by itself when one is safe.`,
  },
  throughPublic: {
    title: "Send the request through a public topic?",
    risk: (name: string) =>
      `You share no private topic with ${name}. In a public one, whoever has the stolen device can open the request and come in. It is safer to make a private topic, and send its invite outside kukuri.`,
    send: "Send anyway",
  },
  done: "You have moved to the new topic.",
  undo: {
    link: "Undo the move",
    title: "Go back to the old topic?",
    does: "The old topic runs again and gets its name back. You stay in the new one too; leave it if it is a thief’s.",
    risk: "If the owner has recreated the topic, a thief may read what you write in the old one.",
    done: "You are back in the old topic.",
  },
};

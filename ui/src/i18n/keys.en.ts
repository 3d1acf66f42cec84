// What the window says about new member keys after a theft, in English.
const either = (names: readonly string[]) =>
  new Intl.ListFormat("en-GB", { type: "disjunction" }).format(names);

export const keysEn = {
  phone: (names: readonly string[]) => `Phone ${either(names)} and say these words.`,
  orTicket:
    "If they see no request while you are both online, ask them to remove you, then for an invite by another way.",
  orAnew:
    "If they see no request while you are both online, restart the direct message when the other steps are done.",
  returning: "Your key is replaced as soon as a member answers. Keep kukuri running.",
  alone:
    "Your key is replaced as soon as a member answers. If nobody else ever joined, end the wait.",
  fetchOwnerKey:
    "The removed device had your member key, and only the owner key replaces it. Bring that to this device, or replace the key on the device that has it. If it is lost, recreate the topic.",
  recreate: {
    why: "The removed device had the owner key, which cannot be revoked. Recreate the topic.",
    do: "Recreate it",
    send: "Recreated. Send each person their invite outside kukuri, and tell them its words by voice. The thief can open whatever you send in kukuri.",
    invite: (name: string) => `Make an invite for ${name}`,
    copy: (name: string) => `Copy the invite for ${name}`,
    skip: (name: string) => `Continue without ${name}`,
    newcomer: (name: string, key: string) =>
      `This device did not know ${name} (${key}) when you reported the theft. They may have joined after your backup, or be the thief. Ask by voice.`,
    removed: (name: string, key: string) =>
      `${name} (${key}) was a member when you reported the theft, and is out now. The thief may have removed them. Invite them unless you wanted them out.`,
    joined: (name: string) => `${name} has joined, and needs these words to move:`,
    doubtful:
      "Changes to these values reached this device after you reported the theft. They may be the thief’s, and are not in the new topic. A member’s own change comes when they move.",
    showOld: "Show the old values",
    complete: "Recreated. It waits for nobody, and the old topic has stopped.",
    nobodyKnown:
      "Recreated. Keep kukuri running until it has met the members. If there are none, leave the old topic.",
    leaveOld: "Leave the old topic",
  },
  confirm: {
    sign: (name: string, topic: string) => `${name} lost a device, and needs your help in ${topic}`,
    open: "Confirm",
    title: (name: string) => `A new key for ${name}`,
    ask: (name: string, topic: string) =>
      `Ask ${name} for the five words of ${topic}, by voice. A thief can write in their name.`,
    does: (name: string) => `${name} stays a member. The keys of the lost device are removed.`,
    invites: "All open invites are revoked.",
    label: "The five words",
    help: "Capitals and spaces do not matter.",
    do: "Confirm the key",
    done: (name: string) => `${name} has a new key.`,
  },
};

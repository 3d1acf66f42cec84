// What Connection says of devices and of what waits, in English.
import { grouped } from "../domain/time";

export const connectionEn = {
  devices: "Devices",
  /** Devices are "connected". Only a person who uses kukuri now is "online". */
  connected: "connected",
  throughOthers: "connected through other members",
  lastInStep: (day: string, time: string) => `Last known to be up to date on ${day} at ${time}`,
  fetching: (n: number) =>
    `${grouped(n)} ${n === 1 ? "update is" : "updates are"} on the way here.`,
  lastMessageUnsent: "Your last message has not been sent yet.",
  lastMessage: {
    waiting: "Your last message waits on this device.",
    mailbox: "Your last message waits in the mailbox.",
    somebody: "Your last message has reached somebody.",
    everybody: "Your last message has reached everybody.",
  },
  noNetwork: "No network",
  noNetworkText: "What you write is sent when you are back online.",
};

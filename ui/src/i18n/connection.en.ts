// The devices in Connection, in English.
export const connectionEn = {
  devices: "Devices",
  throughOthers: "online, through other members",
  away: "away",
  lastInStep: (day: string, time: string) => `Last known to be up to date on ${day} at ${time}`,
  noNetwork: "No network",
  noNetworkText: "What you write is sent when you are back online.",
};

// What the window says about the ways from a phone to this computer, in English.
export const reachEn = {
  steps: [
    "Keep the phone and this computer online.",
    "Scan the code with the phone’s camera.",
    "Compare three words, then allow it here.",
  ],
  host: (host: string) =>
    `The app comes from ${host}. Whoever controls that address could read and write as you.`,
  selfSigned: "The phone’s browser will warn of the certificate, and this way cannot notify you.",
  address: {
    label: "Address of the phone app",
    help: "Needed for notifications, and away from home. To get one:",
  },
  onlyLan: "Only on this Wi-Fi",
  onlyLanHelp: "The phone then connects straight to this computer, and not from anywhere else.",
  notAnywhere: (why: string) => `Could not make a code that works from anywhere: ${why}`,
  otherAddress: "If the phone does not get in, try another address",
  anywhere: "from anywhere",
};

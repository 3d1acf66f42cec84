// What the window says about browsers, and what a browser says about its node, in English. `node` is the
// isolated name of the device that runs the node, or null if it has none.
const invites = (n: number) => (n === 1 ? "the open invite" : `the ${String(n)} open invites`);

export const browsersEn = {
  title: "Use kukuri on your phone",
  steps: [
    "Join the same Wi-Fi as this computer.",
    "Scan the code with the phone’s camera.",
    "Compare three words, then allow it here.",
  ],
  warning: "A browser that you allow reads and writes as you. Do not show the code to anyone.",
  showCode: "Show code",
  showNewCode: "Show a new code",
  closedSoFar: "No browser can reach kukuri before you show a code.",
  codeEnded: "The code has expired.",
  noCode: "Could not make a code",
  worksFor: (minutes: number) =>
    `Works once, for ${String(minutes)} more ${minutes === 1 ? "minute" : "minutes"}`,
  copyLink: "Copy link",
  qr: "The sign-in link as a QR code",
  withoutCamera: "Without a camera, open this address and type the code",
  selfSigned:
    "The browser warns of an unknown certificate. Continue if it has this SHA-256 fingerprint:",
  onlyHere: "Only this computer reaches this address. Check the network, and web.listen.",
  whileAwake: "The phone works only while this computer is awake. Your account stays here.",
  question: "Does your phone show these words?",
  asks: (agent: string) => `A browser asks to sign in. It calls itself ${agent}.`,
  otherWords: "If the words differ or this is not you, refuse. The code then stops working.",
  allow: "Allow this browser",
  refuse: "Refuse",
  signedInAs: (name: string) => `${name} is signed in.`,
  list: "Signed-in browsers",
  lastUsed: (day: string) => `last used ${day}`,
  name: "Name of the browser",
  rename: "Rename",
  renameOf: (name: string) => `Rename ${name}`,
  signOut: "Sign out",
  signOutOf: (name: string) => `Sign out ${name}`,
  remove: "Remove",
  removeOf: (name: string) => `Remove ${name}`,
  isSignedOut: (n: number) => (n === 0 ? "signed out" : `signed out; open invites: ${String(n)}`),
  newcomer: (name: string, key: string, topic: string) =>
    `${name} (${key}) joined ${topic} by an invite made there`,
  openInLeft: (name: string, topic: string) =>
    `${name} made an invite to ${topic}, which you are no longer in. This device cannot revoke it, or see who has used it. Tell an admin there.`,
  mailbox: {
    changed: (name: string, topic: string) =>
      `${name} changed the mailbox of ${topic}. Direct messages that use its servers changed with it.`,
    switchedOff: "Switched it off.",
    dropped: (hosts: string) => `Removed ${hosts}.`,
    added: (hosts: string) => `Added ${hosts}.`,
    declined: (hosts: string) => `Said no to ${hosts}.`,
    proposed: (hosts: string) => `Suggested ${hosts} to the members.`,
    withdrew: "Withdrew your suggestion to the members.",
    tellMembers: "Members who accepted its suggestion keep those servers until they remove them.",
    undo: "Undo",
    undoOf: (topic: string) => `Undo the changes to the mailbox of ${topic}`,
    undone: (topic: string) => `The browser's changes to the mailbox of ${topic} are undone.`,
  },
  closeInvites: (n: number) => `Also revoke ${invites(n)} made there`,
  signOutAll: "Sign out all and switch off",
  signOutAllAsk: "Each browser then needs a new code.",
  done: "Done",
  signIn: {
    title: "Sign in to your kukuri",
    signedOut: "This browser is signed out",
    otherNode: "A different kukuri is at this address",
    waitsForOwn:
      "Your unsent messages and drafts are kept until your own kukuri is back. Signing in here deletes them.",
    scanAgain: "Scan a new code, or type it here.",
    how: "On your computer, choose “Use kukuri on your phone”. Scan the code, or type it here.",
    onServer: "On a server, this command shows a code:",
    code: "Code",
    do: "Sign in",
    checking: "Checking the code…",
    look: "Look at your computer",
    compare: "If it shows the same three words, allow this browser there.",
    waits: "Waiting for your computer",
    onlyShows: "Your account stays on your computer. This browser only shows what is there.",
    wrong: "This code is wrong, used or expired. Check it, or show a new one.",
    refused: "This browser was not allowed. Show a new code to try again.",
    tooMany: "Too many tries. Wait a minute, and show a new code.",
    unreachable: "Your computer cannot be reached. Is kukuri running there?",
  },
  first: {
    title: "Welcome to kukuri",
    haveAccount: "Already have an account?",
    comeBack:
      "On your computer, stop kukuri with Ctrl-C. Then restore a backup, or pair with your other device, by one of these commands:",
  },
  away: {
    title: "Your computer cannot be reached",
    why: "It may be asleep, or you may be on another network. kukuri keeps trying.",
    tryNow: "Try now",
    asOf: (time: string) => `as of ${time}`,
    onlyHere: "Not sent yet. Waiting for your computer.",
    sending: "Sending…",
    waiting: "Unsent messages",
    drafts: "Saved drafts",
  },
  newVersion: "A new version of kukuri is available.",
  reload: "Reload",
  settings: {
    title: "This browser",
    shows: (node: string | null) =>
      `It shows what is on your computer${node === null ? "" : ` (${node})`}, where your account is stored.`,
    staysThere:
      "Backups, devices and network settings are on your computer. You can rename this browser there, too.",
    tasks: {
      export: {
        title: "Export a topic",
        inApp: "In the desktop app, choose “Export” in the topic’s ⋯ menu.",
      },
      phone: {
        title: "Add a phone",
        inApp: "In the desktop app, press “Use kukuri on your phone” at the bottom left.",
      },
      computer: {
        title: "Add a computer",
        inApp: "In the desktop app’s settings, open “Devices and backup” and press “Add a device”.",
      },
    },
    inTerminal: "Or run this in a terminal on your computer:",
    signOutHelp:
      "Deletes the kept messages, drafts and settings of this browser. To come back you need a new code.",
    signOutWaiting: "Unsent messages will be lost.",
    textSizeHelp: "For this browser only.",
  },
  push: {
    background: {
      label: "Notify me while this page is in the background",
      help: "The page must stay open. No notification service is involved.",
    },
    label: "Notify me while this page is closed",
    help: "Messages go through the service of this browser’s maker. It learns when a message came, and cannot read it.",
    failed: "Could not change notifications",
    hindrance: {
      certificate:
        "Browsers allow notifications only with a certificate that they trust, and this address has a self-signed one. Serve kukuri through Caddy or tailscale serve.",
      install:
        "On an iPhone or iPad, first choose Share, then “Add to Home Screen”, and open kukuri from there.",
      denied: "This browser blocks notifications from kukuri. Allow them in its site settings.",
      unsupported: "This browser offers no notifications here. A private window never does.",
    },
  },
};
